# yaml-language-server: $schema=../scenario.schema.json
# The law of the alliance changes on these days, as documented. How a change was voted is in record/decisions.yaml; here it is a
# fact.

parameters:
  session_month_day:
    value: 23
    range: [8, 28]
    source: "decisions.yaml: Minsk on 2006-06-23, Yerevan on 2022-11-23, Minsk on 2023-11-23"

events:

  renewal_protocol_1999:
    title: "From now on the Collective Security Treaty prolongs itself every five years for those who have renewed it"
    narrative: "the remaining members made the treaty renew itself every five years"
    at: 1999-05-15
    if: "present(CSTO) and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {term: {renewed_by: itself}}}
    source: "decisions.yaml renewal_1999; charter.yaml Treaty 11 (background, medium: five more years each time)"
    note: "Dated after the term has run out, so that the renewal of April 1999 is by signature."

  minsk_memorandum_2000:
    title: "The members agree at Minsk on a procedure for the use of force"
    narrative: "the members agreed at Minsk on a procedure for the use of force"
    presumes: "status(BLR, CSTO) == 'member'"
    plain_title: "The members agree on a procedure for the use of force"
    at: 2000-05-24
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {days: 7}}
      - shift: {cohesion: CSTO, by: 0.03}
    source: "decisions.yaml minsk_memorandum_2000; the days are a judgement"

  crdf_2001:
    title: "Rapid deployment forces are formed for Central Asia"
    narrative: "the allies formed a rapid deployment force for Central Asia"
    at: 2001-05-25
    if: "in_force(CSTO) and status(KAZ, CSTO) == 'member' and status(KGZ, CSTO) == 'member' and status(TJK, CSTO) == 'member'"
    do:
      - shift: {interoperability: CSTO, by: 0.04}
      - shift: {credibility: CSTO, by: 0.02}
    source: "decisions.yaml crdf_2001; amounts are judgements"
    note: >-
      Not given as a rung of the ladder: the charter has no regional force, and no use before 2009 is recorded. The rapid reaction
      force of 2009 takes its place.

  csto_created_2002:
    title: "The members of the treaty found the Collective Security Treaty Organization, the CSTO, at Chisinau"
    narrative: >-
      the members met at Chisinau and turned their treaty into a standing body, the Collective Security Treaty Organization
    at: 2002-10-07
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - shift: {cohesion: CSTO, by: 0.05}
      - shift: {credibility: CSTO, by: 0.03}
      - amend: {organisation: CSTO, set: {ratification: {months: 4}}}
    source: "decisions.yaml csto_created_2002; amounts are judgements"

  charter_in_force_2003:
    title: "The Charter of the CSTO takes effect, with rules on dues, suspension, observers and withdrawal"
    narrative: "the CSTO's charter took effect, with rules on dues, suspension and withdrawal"
    at: 2003-09-18
    if: "fired(csto_created_2002) and in_force(CSTO) and fact(alliance)"
    do:
      - amend:
          organisation: CSTO
          set: {in_case_of: {breach: [suspension, expulsion]}, friends: {observer: mission}, exit_months: 6, arrears_years: 2}
    source: "charter.yaml Articles 19, 20, 21, 25; no text names a number of breaches after which a motion comes by itself"

  channel_begins_2003:
    title: "The CSTO begins its operation Channel against the drug trade"
    in_article: false
    at: 2003-11-01
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - set: {channel: CSTO, to: 0.5}
    source: >-
      decisions.yaml channel_2005 (9 tonnes in the year sets the strength); first stage in 2003 is background, confidence medium

  procedures_2004:
    title: "The CSTO adopts rules of procedure at Astana: urgent requests are considered within three days"
    in_article: false
    presumes: "status(KAZ, CSTO) == 'member'"
    plain_title: "The CSTO adopts rules of procedure: urgent requests are considered within three days"
    at: 2004-06-18
    if: "fired(charter_in_force_2003) and in_force(CSTO) and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {days: 3, session_month: 6}}
    source: >-
      decisions.yaml procedures_2004; charter.yaml time limit: a request is considered within three days; sessions of 2004 to 2009
      fell from June to October

  arms_prices_2004:
    title: "Russia sells arms to its allies at home prices"
    narrative: "Russia began to sell arms to its allies at domestic prices"
    at: 2004-06-07
    if: "in_force(CSTO) and member(RUS, CSTO) and fact(alliance) and loyalty(RUS) > -0.5"
    do:
      - set: {arms_discount: CSTO, to: 0.3}
      - {pressure: {kind: price_discount, from: RUS, on: ARM, strength: 0.15, days: 365}, if: "member(ARM, CSTO)"}
      - {pressure: {kind: price_discount, from: RUS, on: TJK, strength: 0.10, days: 365}, if: "member(TJK, CSTO)"}
    source: "decisions.yaml arms_prices_2004: a month before 7 July 2004; strengths are judgements"
    note: >-
      Armenia and Tajikistan bought nearly all their arms from Russia (dyads.yaml); Belarus and Kazakhstan had no decree of their
      own by December 2004.

  peacekeeping_agreement_2007:
    title: "The CSTO gives itself peacekeepers"
    narrative: "the CSTO created a peacekeeping force"
    at: 2007-10-06
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {mandate_days: 30}}
      - force: {organisation: CSTO, kind: peacekeepers}
    source: >-
      decisions.yaml peacekeeping_agreement_2007; charter.yaml peacekeeping. A mandate of 30 days is a judgement: 'for a limited
      time' in January 2022

  ksor_signed_2009:
    title: "The CSTO founds a rapid reaction force"
    narrative: "the CSTO founded a rapid reaction force"
    at: 2009-06-14
    if: >-
      in_force(CSTO) and members(CSTO) >= 5 and member(RUS, CSTO) and active_military(RUS) * (1 - engaged(RUS)) > 550000
      and loyalty(RUS) > -0.5
    do:
      - force: {organisation: CSTO, kind: force, signed_by: [ARM, KAZ, KGZ, RUS, TJK], case_by_case: [UZB]}
      - shift: {interoperability: CSTO, by: 0.05}
      - shift: {grievance_with: [UZB, CSTO], by: 0.10}
    source: >-
      decisions.yaml ksor_decided_2009, ksor_signed_2009: Uzbekistan wanted external threats only, and no use between members;
      amounts are judgements
    note: >-
      Five members signed, and Russia gave an airborne division, a brigade and the airlift. That it needs over half of its
      recorded army free for this is a judgement.

  blr_signs_ksor_2009:
    title: "Belarus joins the rapid reaction force, each use to be decided by its president"
    narrative: "Belarus joined the rapid reaction force, on condition that its president approve each use"
    at: 2009-10-20
    if: "fired(ksor_signed_2009) and status(BLR, CSTO) == 'member' and in_force(CSTO) and fact(alliance) and loyalty(BLR) > -0.5"
    do:
      - sign_force: {organisation: CSTO, state: BLR, case_by_case: true}
    source: "decisions.yaml blr_signs_ksor_2009; ksor.yaml belarus_reservation"

  amendments_2010:
    title: "The CSTO may from now on help against threats to stability at home, and with those members alone that agree"
    narrative: >-
      the members amended the charter so that the CSTO could act against unrest at home, and without those that objected
    at: 2010-12-10
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - amend:
          organisation: CSTO
          set:
            in_case_of: {revolt: force, terror: force}   # threats to stability
            needs: request   # restated
            votes: {use_of_force: {binds: willing}, aid: {binds: willing}, statement: {binds: willing}}
            days: 1
            session_month: 12
      - shift: {grievance_with: [UZB, CSTO], by: 0.10}
    source: >-
      decisions.yaml amendments_2010 (the treaty protocol in force 2012-12-19, applied from the signing on); charter.yaml Charter
      12 (2010); one day for urgent requests is read from January and September 2022; the Uzbek reserve: it did not sign the
      papers on forces

  bases_rule_2011:
    title: "Foreign bases on the land of a member need the consent of all members from now on"
    narrative: "the allies agreed that none of them would admit a foreign base without the consent of all"
    at: 2011-12-20
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {votes: {foreign_base: unanimity}}}
    source: "decisions.yaml bases_rule_2011"

  ksor_arms_2013:
    title: "An arms programme of 33 billion rubles for the rapid reaction force begins"
    in_article: false
    at: 2014-01-01
    if: "fired(ksor_signed_2009) and in_force(CSTO) and member(RUS, CSTO) and fact(alliance) and loyalty(RUS) > -0.5"
    do:
      - shift: {interoperability: CSTO, by: 0.04}
      - shift: {credibility: CSTO, by: 0.01}
    source: "ksor.yaml history 2013-12-26: to start in 2014; amounts are judgements"

  sessions_from_2017:
    title: "The office of Secretary General of the CSTO goes round the members from now on, for three years each"
    in_article: false
    at: 2017-01-01
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {organs: {secretary: {months: 36}}, session_month: 11}}
    source: >-
      decisions.yaml: sessions of November 2018, 2022, 2023 and 2024; charter.yaml secretary_general: rotation by alphabet since
      2017, three years

  partner_status_2018:
    title: "The CSTO may have observers and partners of its own from now on"
    in_article: false
    at: 2021-01-19
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {friends: {partner: aid}}}
    source: "decisions.yaml partner_status_2018: signed 2018-11-08, in force 2021-01-19"

  kaz_status_proposal_2024:
    title: "Kazakhstan proposes to narrow when troops may enter another member"
    narrative: "Kazakhstan proposed to narrow the grounds on which troops could enter another member"
    at: 2024-10-22
    if: "status(KAZ, CSTO) == 'member' and fact(alliance) and loyalty(KAZ) < 0.5"
    do:
      - propose_amendment: {organisation: CSTO, by: KAZ, set: {mandate_days: 14}}
    source: >-
      decisions.yaml kaz_status_proposal_2024, outcome pending; that it is a shorter mandate is a judgement, since the text is not
      known
