# yaml-language-server: $schema=../scenario.schema.json
# Who signed, was asked to join, watched and was elsewhere. A state's own answer (to accede, to renew, to come back, to suspend,
# to
# freeze) is never here: it is decided in the run. Memberships of other organisations are scripted.

events:

  cst_signed_1992:
    title: "The Collective Security Treaty is signed at Tashkent"
    at: 1992-05-15
    do:
      - sign: {organisation: CSTO, states: [ARM, KAZ, KGZ, RUS, TJK, UZB]}
    source: "decisions.yaml cst_signed_1992"

  aze_invited_1993:
    title: "Moscow presses Azerbaijan to accede to the Collective Security Treaty"
    narrative: "Moscow pressed Azerbaijan to accede to the treaty"
    at: 1993-09-21
    if: >-
      not member(AZE, CSTO) and affinity(AZE, RUS) > -0.5 and present(RUS) and loyalty(RUS) > -0.5 and loyalty(AZE) > -0.5
      and not at_war(AZE, RUS) and fact(alliance) and status(AZE, CSTO) != 'signatory'
    do:
      - pressure: {kind: aid, from: RUS, on: AZE, strength: 0.5, days: 240}
      - invite: {organisation: CSTO, state: AZE}
    source: >-
      decisions.yaml aze_accession_1993: acceded 1993-09-24, pressed into it (Jamestown). The reward stands for mediation in a war
      it was losing: judgement

  geo_invited_1993:
    title: "After the fall of Sukhumi Moscow presses Georgia to accede to the Collective Security Treaty"
    narrative: "Moscow pressed Georgia, weakened by the fall of Sukhumi, to accede to the treaty"
    presumes: "fired(sukhumi_1993)"
    plain_title: "Moscow presses Georgia to accede to the Collective Security Treaty"
    at: 1993-12-06
    if: >-
      not member(GEO, CSTO) and affinity(GEO, RUS) > -0.6 and present(RUS) and loyalty(RUS) > -0.5 and loyalty(GEO) > -0.5
      and not at_war(GEO, RUS) and fact(alliance) and status(GEO, CSTO) != 'signatory'
    do:
      - pressure: {kind: aid, from: RUS, on: GEO, strength: 0.6, days: 240}
      - invite: {organisation: CSTO, state: GEO}
    source: >-
      decisions.yaml geo_accession_1993: acceded 1993-12-09 by the later of two dates. The reward stands for Russian help against
      the rebels of that autumn: judgement

  blr_invited_1993:
    title: "Belarus is asked to accede to the Collective Security Treaty"
    in_article: false
    at: 1993-12-28
    if: >-
      not member(BLR, CSTO) and loyalty(BLR) > -0.5 and not at_war(BLR, RUS) and fact(alliance)
      and status(BLR, CSTO) != 'signatory'
    do:
      - invite: {organisation: CSTO, state: BLR}
    source: "decisions.yaml blr_accession_1993: acceded 1993-12-31"

  protocol_1993:
    title: "A protocol lets late signatories of the Collective Security Treaty ratify quickly"
    in_article: false
    at: 1993-09-20
    do:
      - amend: {organisation: CSTO, set: {ratification: {months: 3}}}
    source: >-
      charter.yaml treaty sources: protocol of 1993-12-24. Set before the accessions, so that all nine are in by April 1994 as
      documented

  cst_in_force_1994:
    title: "The Collective Security Treaty takes effect"
    at: 1994-04-20
    if: "members(CSTO) >= 5"
    do:
      - in_force: {organisation: CSTO}
    source: "decisions.yaml cst_in_force_1994"

  uzb_invited_2006:
    title: "At Minsk Moscow asks Uzbekistan back into the CSTO"
    narrative: "Moscow invited Uzbekistan back into the alliance"
    presumes: "status(BLR, CSTO) == 'member'"
    plain_title: "Moscow asks Uzbekistan back into the CSTO"
    at: 2006-06-23
    if: >-
      not member(UZB, CSTO) and affinity(UZB, RUS) > 0.2 and in_force(CSTO) and member(RUS, CSTO) and fact(alliance)
      and loyalty(RUS) > -0.5 and loyalty(UZB) > -0.5 and not at_war(UZB, RUS)
    do:
      - invite: {organisation: CSTO, state: UZB}
    source: "decisions.yaml uzb_return_2006: announced at Minsk 2006-06-23"

  iran_remark_2007:
    title: "The Secretary General says that Iran could apply to join; nobody invites it"
    in_article: false
    at: 2007-05-14
    if: >-
      in_force(CSTO) and not member(IRN, CSTO) and not disputed(IRN, RUS) and not at_war(IRN, RUS) and fact(alliance)
      and turn(RUS) < 0.5 and turn(IRN) < 0.5
    do:
      - shift: {affinity: [RUS, IRN], by: 0.01}
    source: "decisions.yaml iran_remark_2007 (May 2007): a remark, and no invitation; the amount is a judgement"

  new_law_2012:
    title: "The members have to ratify the amendments of 2010"
    narrative: "the members were required to ratify the amendments of 2010"
    at: 2012-06-20
    if: "fired(amendments_2010) and in_force(CSTO) and fact(alliance)"
    do:
      - renewal: {organisation: CSTO}
    source: >-
      charter.yaml: the protocol of December 2010 took effect on 2012-12-19, when all had ratified; decisions.yaml: Uzbekistan did
      not sign it and left on 2012-06-28. Who does not take the new law is out

  pa_observers_2013:
    title: "The Afghan parliament becomes an observer in the Parliamentary Assembly of the CSTO"
    in_article: false
    at: 2013-04-11
    if: "in_force(CSTO) and regime(AFG) != 'party' and fact(alliance)"
    do:
      - shift: {affinity: [RUS, AFG], by: 0.02}
    source: >-
      decisions.yaml pa_observers_2013: of the Assembly only, so that it brings no seat in the Organization; the amount is a
      judgement

  afghan_seat_lapses_2021:
    title: "With the Afghan parliament goes its place in the Parliamentary Assembly"
    in_article: false
    after: taliban_2021
    delay: 1
    if: "fired(pa_observers_2013)"
    do:
      - shift: {affinity: [RUS, AFG], by: -0.02}
    source: "decisions.yaml pa_observers_2013: ended 2021"

  un_observer_2004:
    title: "The CSTO becomes an observer in the General Assembly of the United Nations"
    in_article: false
    at: 2004-12-02
    if: "fired(csto_created_2002) and in_force(CSTO) and fact(alliance)"
    do:
      - shift: {credibility: CSTO, by: 0.01}
    source: "decisions.yaml un_observer_2004; the amount is a judgement"

  sco_memo_2007:
    title: "The CSTO and the Shanghai Cooperation Organisation sign a memorandum at Dushanbe"
    in_article: false
    at: 2007-10-05
    if: "in_force(CSTO) and members(SCO) >= 2 and fact(alliance) and not any(members(CSTO), at_war(it, CHN))"
    do:
      - shift: {affinity: [RUS, CHN], by: 0.01}
    source: "decisions.yaml sco_memo_2007; the amount is a judgement"

  un_csto_2010:
    title: "The secretariats of the United Nations and the CSTO sign a joint declaration"
    in_article: false
    at: 2010-03-18
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - shift: {credibility: CSTO, by: 0.01}
    source: "decisions.yaml un_csto_2010; the amount is a judgement"

  # --- the Commonwealth and the Union State

  aze_in_cis_1993:
    title: "Azerbaijan joins the Commonwealth of Independent States"
    in_article: false
    at: 1993-09-24
    if: "on_course(AZE) and members(CIS) >= 2"
    do:
      - join: {organisation: CIS, state: AZE}
    source: "states.yaml AZE"

  geo_in_cis_1993:
    title: "Georgia joins the Commonwealth of Independent States"
    in_article: false
    at: 1993-12-03
    if: "on_course(GEO) and members(CIS) >= 2"
    do:
      - join: {organisation: CIS, state: GEO}
    source: "states.yaml GEO (December 1993); day by background"

  geo_leaves_cis_2009:
    title: "Georgia leaves the Commonwealth of Independent States"
    in_article: false
    at: 2009-08-18
    if: "fired(georgia_war_2008) and member(GEO, CIS) and orientation(GEO) > -0.1"
    do:
      - leave: {organisation: CIS, state: GEO}
    source: "states.yaml GEO"

  ukr_leaves_cis_2018:
    title: "Ukraine recalls its representatives from the Commonwealth of Independent States"
    in_article: false
    at: 2018-05-19
    if: "fired(donbas_2014) and status(UKR, CIS) != 'outside' and status(UKR, CIS) != 'left' and orientation(UKR) > -0.1"
    do:
      - lapse: {organisation: CIS, state: UKR}
    source: "states.yaml UKR (May 2018); day by background"

  union_state_1999:
    title: "Russia and Belarus found a Union State"
    narrative: "Russia and Belarus founded a Union State"
    at: 1999-12-08
    if: >-
      affinity(RUS, BLR) > 0.2 and loyalty(RUS) > -0.5 and on_course(BLR) and present(RUS) and present(BLR)
      and not at_war(BLR, RUS)
    do:
      - create: {organisation: UNION_STATE}
      - join: {organisation: UNION_STATE, state: RUS}
      - join: {organisation: UNION_STATE, state: BLR}
    source: "states.yaml RUS, BLR"

  # --- GUAM

  guam_1997:
    title: "Georgia, Ukraine, Azerbaijan and Moldova found GUAM"
    narrative: "Georgia, Ukraine, Azerbaijan and Moldova founded GUAM, a grouping without Russia"
    at: 1997-10-10
    presumes: >-
      present(GEO) and present(UKR) and present(AZE) and present(MDA) and orientation(GEO) > -0.1 and orientation(UKR) > -0.1 and
      orientation(AZE) > -0.1 and orientation(MDA) > -0.1
    plain_title: "GUAM is founded"
    if: "orientation(UKR) > -0.1 and (orientation(GEO) > -0.1 or orientation(AZE) > -0.1 or orientation(MDA) > -0.1)"
    do:
      - create: {organisation: GUAM}
      - {join: {organisation: GUAM, state: GEO}, if: "orientation(GEO) > -0.1"}
      - {join: {organisation: GUAM, state: UKR}, if: "orientation(UKR) > -0.1"}
      - {join: {organisation: GUAM, state: AZE}, if: "orientation(AZE) > -0.1"}
      - {join: {organisation: GUAM, state: MDA}, if: "orientation(MDA) > -0.1"}
    source: "states.yaml AZE, GEO, UKR, MDA"

  uzb_invited_to_guam_1999:
    title: "GUAM asks Uzbekistan to join"
    in_article: false
    at: 1999-04-23
    if: "members(GUAM) >= 2 and orientation(UZB) > -0.1"
    do:
      - invite: {organisation: GUAM, state: UZB}
    source: "decisions.yaml renewal_1999: joined on 1999-04-24"

  uzb_leaves_guam_2005:
    title: "Uzbekistan leaves GUAM"
    in_article: false
    at: 2005-05-05
    if: "member(UZB, GUAM) and on_course(UZB)"
    do:
      - leave: {organisation: GUAM, state: UZB}
    source: "states.yaml UZB (May 2005); day by background"

  # --- Shanghai

  sco_2001:
    title: "The Shanghai Cooperation Organisation is founded"
    in_article: false
    at: 2001-06-15
    if: "not at_war(RUS, CHN)"
    do:
      - create: {organisation: SCO}
      - join: {organisation: SCO, state: RUS}
      - join: {organisation: SCO, state: CHN}
      - join: {organisation: SCO, state: KAZ}
      - join: {organisation: SCO, state: KGZ}
      - join: {organisation: SCO, state: TJK}
      - join: {organisation: SCO, state: UZB}
    source: "states.yaml"

  sco_observers_2005:
    title: "Iran becomes an observer of the Shanghai Cooperation Organisation"
    in_article: false
    at: 2005-07-05
    if: "members(SCO) >= 2 and turn(IRN) < 0.5"
    do:
      - observer: {organisation: SCO, state: IRN}
    source: "background, confidence high"

  sco_partners_2010:
    title: "Afghanistan becomes an observer of the Shanghai Cooperation Organisation, Belarus and Turkey its partners"
    in_article: false
    at: 2012-06-07
    if: "members(SCO) >= 2"
    presumes: "present(AFG) and present(BLR) and present(TUR) and turn(BLR) < 0.5"
    plain_title: "The Shanghai Cooperation Organisation widens its circle"
    do:
      - {partner: {organisation: SCO, state: BLR}, if: "turn(BLR) < 0.5"}
      - partner: {organisation: SCO, state: TUR}
      - observer: {organisation: SCO, state: AFG}
    source: "background, confidence high (Belarus a partner from 2010)"

  iran_in_sco_2023:
    title: "Iran joins the Shanghai Cooperation Organisation"
    in_article: false
    at: 2023-07-04
    if: "members(SCO) >= 2 and on_course(IRN)"
    do:
      - join: {organisation: SCO, state: IRN}
    source: "states.yaml IRN"

  belarus_in_sco_2024:
    title: "Belarus joins the Shanghai Cooperation Organisation"
    in_article: false
    at: 2024-07-04
    if: "members(SCO) >= 2 and on_course(BLR)"
    do:
      - join: {organisation: SCO, state: BLR}
    source: "states.yaml BLR"

  # --- the West. A government that has turned to Moscow becomes NATO's partner only after Russia has.

  ukraine_partner_1994:
    title: "Ukraine joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-02-08
    if: "fact(nato) and not member(UKR, NATO) and not at_war(UKR, USA) and (turn(UKR) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: UKR}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  moldova_partner_1994:
    title: "Moldova joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-03-16
    if: "fact(nato) and not member(MDA, NATO) and not at_war(MDA, USA) and (turn(MDA) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: MDA}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  georgia_partner_1994:
    title: "Georgia joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-03-23
    if: "fact(nato) and not member(GEO, NATO) and not at_war(GEO, USA) and (turn(GEO) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: GEO}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  azerbaijan_partner_1994:
    title: "Azerbaijan joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-05-04
    if: "fact(nato) and not member(AZE, NATO) and not at_war(AZE, USA) and (turn(AZE) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: AZE}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  turkmenistan_partner_1994:
    title: "Turkmenistan joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-05-10
    if: "fact(nato) and not member(TKM, NATO) and not at_war(TKM, USA) and (turn(TKM) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: TKM}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  kazakhstan_partner_1994:
    title: "Kazakhstan joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-05-27
    if: "fact(nato) and not member(KAZ, NATO) and not at_war(KAZ, USA) and (turn(KAZ) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: KAZ}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  kyrgyzstan_partner_1994:
    title: "Kyrgyzstan joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-06-01
    if: "fact(nato) and not member(KGZ, NATO) and not at_war(KGZ, USA) and (turn(KGZ) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: KGZ}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  russia_partner_1994:
    title: "Russia joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-06-22
    if: "fact(nato) and not member(RUS, NATO) and turn(RUS) > -0.5 and not disputed(RUS, USA) and not at_war(RUS, USA)"
    do:
      - partner: {organisation: NATO, state: RUS}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  uzbekistan_partner_1994:
    title: "Uzbekistan joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-07-13
    if: "fact(nato) and not member(UZB, NATO) and not at_war(UZB, USA) and (turn(UZB) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: UZB}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  armenia_partner_1994:
    title: "Armenia joins NATO's Partnership for Peace"
    in_article: false
    at: 1994-10-05
    if: "fact(nato) and not member(ARM, NATO) and not at_war(ARM, USA) and (turn(ARM) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: ARM}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  belarus_partner_1995:
    title: "Belarus joins NATO's Partnership for Peace"
    in_article: false
    at: 1995-01-11
    if: "fact(nato) and not member(BLR, NATO) and not at_war(BLR, USA) and (turn(BLR) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: BLR}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  tajikistan_partner_2002:
    title: "Tajikistan joins NATO's Partnership for Peace"
    in_article: false
    at: 2002-02-20
    if: "fact(nato) and not member(TJK, NATO) and not at_war(TJK, USA) and (turn(TJK) > -0.5 or status(RUS, NATO) == 'partner')"
    do:
      - partner: {organisation: NATO, state: TJK}
    source: "the list of signatures of the Partnership for Peace (background, confidence high)"

  nato_suspends_russia_2014:
    title: "NATO ends practical cooperation with Russia"
    in_article: false
    at: 2014-04-01
    if: "fact(nato) and fired(crimea_2014) and status(RUS, NATO) == 'partner'"
    do:
      - lapse: {organisation: NATO, state: RUS}
    source: "states.yaml blocs NATO: suspended practical ties in 2014"

  bucharest_2008:
    title: "NATO promises Georgia and Ukraine at Bucharest that they will be members, some day"
    narrative: "NATO promised Georgia and Ukraine that they would one day be members"
    presumes: "not member(UKR, NATO) and present(UKR) and not member(UKR, CSTO) and orientation(UKR) > -0.1"
    plain_title: "NATO promises Georgia at Bucharest that it will be a member, some day"
    at: 2008-04-03
    if: >-
      fact(nato) and affinity(GEO, USA) > 0 and not member(GEO, NATO) and not member(GEO, CSTO) and member(USA, NATO)
      and turn(USA) < 0.5 and present(GEO) and not member(RUS, NATO) and orientation(GEO) > -0.1
    do:
      - shift: {grievance: [RUS, GEO], by: 0.10}
      - {shift: {grievance: [RUS, UKR], by: 0.10}, if: "orientation(UKR) > -0.1"}
      - shift: {grievance: [RUS, USA], by: 0.05}
      - shift: {boldness: RUS, by: 0.05}
    source: "background, confidence high for the fact; amounts are judgements"

  eu_founded_1993:
    title: "The European Union comes into being"
    in_article: false
    at: 1993-11-01
    do:
      - create: {organisation: EU}
    source: "background, confidence high"

  eu_association_2014:
    title: "Georgia, Moldova and Ukraine sign association agreements with the European Union"
    in_article: false
    at: 2014-06-27
    if: "present(EU) and fired(maidan_2014) and (orientation(GEO) > -0.1 or orientation(MDA) > -0.1 or orientation(UKR) > -0.1)"
    presumes: >-
      present(GEO) and present(MDA) and present(UKR) and orientation(GEO) > -0.1 and orientation(MDA) > -0.1 and orientation(UKR)
      > -0.1
    plain_title: "The European Union signs association agreements in the east"
    do:
      - {partner: {organisation: EU, state: UKR}, if: "orientation(UKR) > -0.1"}
      - {partner: {organisation: EU, state: MDA}, if: "orientation(MDA) > -0.1"}
      - {partner: {organisation: EU, state: GEO}, if: "orientation(GEO) > -0.1"}
    source: "background, confidence high"

  eu_association_without_ukraine_2014:
    title: "Georgia and Moldova sign association agreements with the European Union"
    in_article: false
    at: 2014-06-27
    if: "present(EU) and not fired(maidan_2014) and (orientation(GEO) > -0.1 or orientation(MDA) > -0.1)"
    presumes: "present(GEO) and present(MDA) and orientation(GEO) > -0.1 and orientation(MDA) > -0.1"
    plain_title: "The European Union signs association agreements in the east"
    do:
      - {partner: {organisation: EU, state: MDA}, if: "orientation(MDA) > -0.1"}
      - {partner: {organisation: EU, state: GEO}, if: "orientation(GEO) > -0.1"}
    source: "judgement: both initialled theirs in November 2013, when Yanukovych refused to sign"

  eu_armenia_2017:
    title: "Armenia signs a partnership agreement with the European Union"
    in_article: false
    at: 2017-11-24
    if: "present(EU) and turn(ARM) > -0.5"
    do:
      - partner: {organisation: EU, state: ARM}
    source: "background, confidence high"
