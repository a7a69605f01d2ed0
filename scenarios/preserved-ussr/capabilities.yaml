# yaml-language-server: $schema=../scenario.schema.json
# What the alliance is made of: its law as it widens, one sky, exercises, forces for four tasks, and operations that never end.
# The charter, the peacekeepers and the antiterrorist centre wait for their causes. Other dates follow the real steps, and come
# sooner
# where one army made them easier. Every amount is a judgement.

events:

  # --- the law

  joint_border_service_1992:
    title: "One border service guards the outer frontier from now on"
    narrative: "the outer frontier was placed under a single border service"
    at: 1992-10-01
    if: "fact(union)"
    do:
      - set: {flag: border_service, to: true}
    source: "record/preserved_ussr.yaml initiatives; GlobalSecurity.org names a large contingent of border guards in Tajikistan"

  peacekeepers_1993:
    title: "The alliance gives itself peacekeepers"
    narrative: "the members of the security treaty set up a peacekeeping force"
    when: "fact(alliance) and (any(members(CSTO), crises(it) > 0) or year >= 1996)"
    do:
      - amend: {organisation: CSTO, set: {mandate_days: 180}}
      - force: {organisation: CSTO, kind: peacekeepers}
    source: "decisions.yaml tajik_civil_war: collective force decided on 1993-09-24, then of the Commonwealth"

  minsk_procedures_1996:
    title: "A request for force is answered within a week from now on"
    in_article: false
    at: 1996-05-17
    if: "fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {days: 7}}
    source: "judgement: four years before minsk_memorandum_2000 of decisions.yaml"

  treaty_prolongs_itself_1997:
    title: "From now on the treaty prolongs itself"
    in_article: false
    at: 1997-06-15
    if: "fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {term: {renewed_by: itself}}}
    source: "charter.yaml Treaty 11; dated after the first renewal, which is by signature (as in renewal_protocol_1999)"

  organisation_2002:
    title: "The allies adopt a charter, with dues, observers and penalties for breaking the treaty"
    narrative: "the security treaty became a standing body, the Collective Security Treaty Organization (CSTO)"
    when: "fact(alliance) and fired(treaty_prolongs_itself_1997) and members(CSTO) >= 4 and cohesion(CSTO) >= 0.62"
    do:
      - amend:
          organisation: CSTO
          set:
            in_case_of: {breach: [suspension, expulsion]}
            friends: {observer: mission}
            ratification: {months: 4}
            arrears_years: 2
            days: 3
      - shift: {cohesion: CSTO, by: 0.05}
      - shift: {credibility: CSTO, by: 0.03}
    source: "decisions.yaml csto_created_2002, procedures_2004; that it takes four members who act together is a judgement"

  widen_scope_2005:
    title: "Russia proposes that the alliance also answer threats from within"
    in_article: false
    at: 2005-06-23
    if: "status(RUS, CSTO) == 'member' and hardness(RUS) > -0.5 and fact(alliance)"
    do:
      - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {revolt: force}}}
    source: >-
      decisions.yaml amendments_2010; that the question is put after the revolutions of 2005 is a judgement. The council decides

  limited_format_2005:
    title: "Moscow proposes that those who are willing may act for all"
    in_article: false
    at: 2005-06-24
    if: "status(RUS, CSTO) == 'member' and hardness(RUS) > -0.5 and fact(alliance)"
    do:
      - propose_amendment: {organisation: CSTO, by: RUS, set: {votes: {use_of_force: {binds: willing}}}}
    source: "decisions.yaml amendments_2010; the council decides"

  widen_scope_2010:
    title: "Russia asks again for troops against threats from within"
    in_article: false
    at: 2010-12-10
    if: "status(RUS, CSTO) == 'member' and hardness(RUS) > -0.5 and fact(alliance) and not troops_allowed(CSTO, revolt)"
    do:
      - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {revolt: force}}}
    source: "decisions.yaml amendments_2010"

  base_consent_2011:
    title: "Foreign bases on the land of a member need the consent of all members from now on"
    in_article: false
    at: 2011-12-20
    if: "fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {votes: {foreign_base: unanimity}}}
    source: "decisions.yaml bases_rule_2011"

  # --- one sky

  joint_air_defence_1995:
    title: "Joint air defence gives one picture from Brest to Khorog"
    narrative: "a joint air defence system began to watch the skies from Brest to Khorog"
    presumes: "member(TJK, CSTO) and loyalty(BLR) > -0.5"
    plain_title: "The allies join their air defences"
    at: 1995-02-10
    if: "fact(alliance) and status(BLR, CSTO) == 'member' and status(KAZ, CSTO) == 'member'"
    do:
      - shift: {air_defence: CSTO, by: 0.15}
    source: "ksor.yaml other: agreement of 10 February 1995"

  joint_command_2001:
    title: "One command post directs the joint sky"
    in_article: false
    at: 2001-04-01
    if: "fact(alliance) and fired(joint_air_defence_1995)"
    do:
      - shift: {air_defence: CSTO, by: 0.15}
      - shift: {interoperability: CSTO, by: 0.03}
    source: "judgement"

  regional_air_defence_2013:
    title: "Belarus, Kazakhstan and Armenia get regional systems of air defence"
    in_article: false
    at: 2013-01-30
    if: >-
      fired(joint_command_2001) and status(BLR, CSTO) == 'member' and status(KAZ, CSTO) == 'member'
      and status(ARM, CSTO) == 'member'
    do:
      - shift: {air_defence: CSTO, by: 0.10}
    source: "background, confidence high for the treaty with Kazakhstan of 30 January 2013"

  # --- forces

  rapid_reaction_1996:
    title: "The alliance founds a rapid reaction force, for anything from earthquakes to war"
    narrative: "the members of the security treaty founded a rapid reaction force, for anything from earthquakes to war"
    at: 1996-05-17
    if: "fact(alliance)"
    do:
      - force: {organisation: CSTO, kind: force, signed_by: [RUS, ARM, BLR, KAZ, KGZ, TJK], case_by_case: [UZB]}
      - shift: {interoperability: CSTO, by: 0.05}
    source: >-
      decisions.yaml ksor_signed_2009, thirteen years sooner: judgement, since the Union's army stands above it
      (record/preserved_ussr.yaml rules)

  arms_programme_2014:
    title: "New arms are bought for the rapid reaction force"
    in_article: false
    at: 2014-01-01
    if: "fact(alliance) and fired(rapid_reaction_1996)"
    do:
      - shift: {interoperability: CSTO, by: 0.04}
    source: "ksor.yaml history 2013-12-26"

  home_prices_1994:
    title: "Russia sells its allies arms at its own prices"
    in_article: false
    at: 1994-01-01
    if: "fact(alliance) and status(RUS, CSTO) == 'member' and loyalty(RUS) > -1"
    do:
      - set: {arms_discount: CSTO, to: 0.4}
    source: "decisions.yaml arms_prices_2004; 0.4 against 0.3 is a judgement: one arms industry"

  # --- operations that never end

  channel_1998:
    title: "Operation Channel against the drug trade begins"
    in_article: false
    at: 1998-06-01
    if: "fact(alliance)"
    do:
      - set: {channel: CSTO, to: 0.5}
    source: "decisions.yaml channel_2005; five years sooner: judgement"

  antiterror_centre_2000:
    title: "An antiterrorist centre opens, and the services begin to share what they know"
    narrative: "the republics' security services opened a joint antiterrorist centre"
    when: "fact(alliance) and (fired(mountain-raid) or year >= 2004)"
    do:
      - set: {flag: intelligence_shared, to: true}
    source: "background, confidence high: the Commonwealth's centre was set up in December 2000"

  sharing_breaks_down:
    title: "The services stop trusting each other"
    in_article: false
    when: "flag(intelligence_shared) and cohesion(CSTO) < 0.60"
    once: false
    cooldown: 730
    do:
      - set: {flag: intelligence_shared, to: false}
    source: "judgement"

  sharing_resumes:
    title: "The antiterrorist centre works again"
    in_article: false
    when: "fact(alliance) and fired(sharing_breaks_down) and not flag(intelligence_shared) and cohesion(CSTO) > 0.63"
    once: false
    cooldown: 730
    do:
      - set: {flag: intelligence_shared, to: true}
    source: "judgement"

  # --- exercises, every other year; whether the host holds it and who comes is decided in the run

  shield_1994:
    title: "Shield-1994"
    at: 1994-09-07
    if: "status(RUS, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 3000}}]
    source: "judgement after the exercises of ksor.yaml"

  shield_1996:
    title: "Shield-1996"
    at: 1996-09-02
    if: "status(KAZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 2500}}]
    source: "judgement after the exercises of ksor.yaml"

  shield_1998:
    title: "Shield-1998"
    at: 1998-09-04
    if: "status(BLR, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: BLR, troops: 3000}}]
    source: "judgement after the exercises of ksor.yaml"

  shield_2000:
    title: "Shield-2000"
    at: 2000-09-06
    if: "status(KGZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 2000}}]
    source: "judgement after the exercises of ksor.yaml"

  shield_2001:
    title: "Shield-2001"
    at: 2001-09-07
    if: "status(TJK, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 2000}}]
    source: "judgement after the exercises of ksor.yaml"

  shield_2002:
    title: "Shield-2002"
    at: 2002-09-01
    if: "status(KAZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 3000}}]
    source: "judgement after the exercises of ksor.yaml"

  shield_2004:
    title: "Shield-2004"
    at: 2004-09-03
    if: "status(KGZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 2500}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2005:
    title: "Shield-2005"
    at: 2005-09-04
    if: "status(RUS, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 3500}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2006:
    title: "Shield-2006"
    at: 2006-09-05
    if: "status(BLR, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: BLR, troops: 3000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2007:
    title: "Shield-2007"
    at: 2007-09-06
    if: "status(TJK, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 2500}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2008:
    title: "Shield-2008"
    at: 2008-09-07
    if: "status(ARM, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: ARM, troops: 4000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2009:
    title: "Shield-2009"
    at: 2009-09-01
    if: "status(KAZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 7000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2010:
    title: "Shield-2010"
    at: 2010-09-02
    if: "status(RUS, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 4000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2011:
    title: "Shield-2011"
    at: 2011-09-03
    if: "status(RUS, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 10000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2012:
    title: "Shield-2012"
    at: 2012-09-04
    if: "status(ARM, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: ARM, troops: 2500}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2013:
    title: "Shield-2013"
    at: 2013-09-05
    if: "status(BLR, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: BLR, troops: 3000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2014:
    title: "Shield-2014"
    at: 2014-09-06
    if: "status(KAZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 3000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2015:
    title: "Shield-2015"
    at: 2015-09-07
    if: "status(RUS, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 5000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2016:
    title: "Shield-2016"
    at: 2016-09-01
    if: "status(KGZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 2500}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2017:
    title: "Shield-2017"
    at: 2017-09-02
    if: "status(TJK, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 5000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2018:
    title: "Shield-2018"
    at: 2018-09-03
    if: "status(KAZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 3500}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2019:
    title: "Shield-2019"
    at: 2019-09-04
    if: "status(TJK, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 3500}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2021:
    title: "Shield-2021"
    at: 2021-09-06
    if: "status(KGZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 4000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2022:
    title: "Shield-2022"
    at: 2022-09-07
    if: "status(KAZ, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 3000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2023:
    title: "Shield-2023"
    at: 2023-09-01
    if: "status(BLR, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: BLR, troops: 2500}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"

  shield_2024:
    title: "Shield-2024"
    at: 2024-09-02
    if: "status(TJK, CSTO) == 'member' and fact(alliance)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 3000}}]
    source: "ksor.yaml exercises, in name and host freely; size within its range"
