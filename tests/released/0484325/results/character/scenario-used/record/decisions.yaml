# Research record for an alternate-history CSTO simulation. See README.md for layout, sources and disagreements.
title: Occasions on which the CST/CSTO was asked, could have been asked, or decided to act or change, 1992-2024
historical: true
conventions:
  dates: ISO strings; month or year alone where the day is not known
  cause_kinds:
  - external state
  - internal unrest
  - non-state
  - trade dispute
  - dispute between members
  outcomes:
  - none
  - statement
  - mission
  - material aid
  - deployment
  - exercise
  - rules
  - charter
  - treaty
  - accession
  - renewal
  - suspension
  - freeze
  - arrears
  - limited format
  - status
  - compromise
  - pending
  positions:
  - for
  - against
  - abstain
  - absent
  - reluctant
  - neutral
  - unknown
  position_basis: for without a note is read from signature, contribution or adoption by all; reluctant or neutral
    without a note is read from the joint outcome; a note means the stand itself is reported
  position_on: what a reported stand is on - an instrument or recognition; coded in 2026 by a language model from these
    records. Belarus in April 2010 counts as for help, since it blamed the alliance for its silence
  end_date: last day of the fighting or of the alarm; those of nakhchivan_1992, tajik_border_1993, troika_1998,
    batken_1999, georgia_war_2008, the three of Kyrgyzstan in 2010, rasht_2010, syria_2017, syunik_2021 and
    tajik_afghan_2021 are background, with medium confidence; null for one that goes on
  ended: how the fight ended for the target - held, settled, frozen_line, territory_lost or government_fallen; coded
    in 2026 by a language model from these records and general knowledge
  troops_total: upper figure of the sources; see notes
  exercises: listed by year in ksor.yaml; only boycotts, cancellations and one snap check are here
  background: facts under background_facts, and records whose only source is background, come from general knowledge
    and carry a confidence
records:
- id: karabakh_1992_94
  date: '1992'
  end_date: '1994-05-12'
  ended: held
  type: crisis
  title: First Karabakh war
  target: ARM
  cause:
    kind: external state
    aggressor: AZE
  on_treaty_territory: false
  requested_by: null
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - https://jamestown.org/program/deadlock-in-abkhazia-illustrates-legal-vacuum-in-cis/ (Jamestown Monitor 5/66,
    April 1999)
  - Wikipedia (page on the CSTO)
  confidence: low
  notes: From 1993-09-24 both sides were parties to the Treaty. The end was first coded as a frozen line, which it was for
    Azerbaijan, whose land stayed occupied; the Armenian side, the target here, had lost none of the places fought over.
  background_facts:
  - fact: No use of the Treaty is recorded; the ceasefire of 1994-05-12 was brokered by Russia.
    source: background
    confidence: high
- id: nakhchivan_1992
  date: 1992-05
  end_date: '1992-06-10'
  ended: settled
  type: crisis
  title: Fighting at Nakhchivan; CIS commander warns Turkey
  target: ARM
  cause:
    kind: external state
    aggressor: TUR (threat), AZE
  on_treaty_territory: true
  requested_by: null
  requested: null
  instrument: statement
  decision:
    outcome: statement
    date: null
    text: CIS commander Shaposhnikov warned that outside armed entry could bring a world war.
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Time (1992-06-01)
  confidence: medium
  notes: Treaty days old and not in force.
- id: tajik_civil_war
  date: 1992-05
  end_date: '2000'
  ended: settled
  type: crisis
  title: Tajik civil war and CIS collective peacekeepers
  target: TJK
  cause:
    kind: internal unrest
    aggressor: United Tajik Opposition; Afghan-based groups
  on_treaty_territory: true
  requested_by: TJK
  requested: null
  instrument: peacekeeping (CIS)
  decision:
    outcome: deployment
    date: '1993-09-24'
    text: CIS collective peacekeeping forces built on the Russian 201st division, with small allied shares.
  troops:
    total: 25000
    contributors:
      RUS: 201st division and border troops; about 25,000 mainly Russian in all (1995); about 8,000 peacekeepers
        in 1999
      TJK: 10 percent of peacekeepers in 1999
      UZB: agreed battalion absent by 1999; 15 percent cost share unpaid
      KGZ: agreed battalion absent by 1999; 10 percent cost share unpaid
      KAZ: battalion in the first years (background)
  positions:
    RUS:
      position: for
    TJK:
      position: for
    UZB:
      position: for
      on: peacekeepers
      note: left in practice by 1999
    KAZ:
      position: for
    KGZ:
      position: reluctant
      on: peacekeepers
      note: troops withdrawn
  sources:
  - https://essay.ua-referat.com/Russian_And_CIS_Interventions (Neumann and Solodovnik, 1995, Tajikistan)
  - https://en.wps.ru/archive/military-1999-08-02/ (1999-08-02, peacekeepers in Tajikistan and Abkhazia)
  - https://www.rferl.org/a/1081969.html (RFE/RL, 1996-10-02)
  - https://jamestown.org/program/why-would-russia-beef-up-troops-in-tajikistan/ (Monitor 7/49, March 2001)
  confidence: medium
  background_facts:
  - fact: CIS heads of state decision on the force dated 1993-09-24; mandate ended in 2000 after the 1997 peace
      accord.
    source: background
    confidence: medium
  - fact: Kazakh battalion on the Afghan border lost 17 dead in April 1995.
    source: background
    confidence: medium
- id: cst_signed_1992
  date: '1992-05-15'
  end_date: null
  type: membership
  title: Treaty signed at Tashkent by six states
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: treaty
  decision:
    outcome: treaty
    date: '1992-05-15'
    text: Collective Security Treaty signed; five year term.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    UZB:
      position: for
  sources:
  - Wikipedia (page on the CSTO)
  - Clipper Media News (2022-03-25)
  - https://jamestown.org/program/collective-security-treaty-shrinks-guam-set-to-grow (Jamestown Monitor 5/79, April
    1999)
  confidence: high
  notes: Ukraine, Moldova and Turkmenistan never signed (Jamestown 5/79).
- id: tajik_border_1993
  date: '1993-07-13'
  end_date: '1993-08-07'
  ended: held
  type: crisis
  title: Attack on the 12th border post from Afghanistan
  target: TJK
  cause:
    kind: non-state
    aggressor: Tajik opposition and Afghan fighters
  on_treaty_territory: true
  requested_by: TJK
  requested: null
  instrument: statement
  decision:
    outcome: statement
    date: '1993-08-07'
    text: Leaders at Moscow declared the Tajik-Afghan border a shared concern; no Treaty action.
  troops:
    total: null
    contributors: {}
  positions:
    RUS:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    UZB:
      position: for
    TJK:
      position: for
  sources:
  - background
  confidence: low
  background_facts:
  - fact: About 25 Russian border guards killed 1993-07-13; Moscow meeting of five states 1993-08-07.
    source: background
    confidence: medium
- id: aze_accession_1993
  date: '1993-09-24'
  end_date: null
  type: membership
  title: Azerbaijan accedes
  target: AZE
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: accession
  decision:
    outcome: accession
    date: '1993-09-24'
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  - >-
    https://amansaja.com/index.php?q=Mfv0Kfa6bO9BLE53MqTXKgrCMqiSL3dZb3KRMq5CnpGSKgFQx3vXJgPBxszRLgPBo3vXJArHs2rDJpdXJfBHrfdBopv5p09On2hSMpXFJgBRLEnFLpm7L2PCMqw9zts1zNoNzNe%3D
    (mirror of a 2006-05-28 Wikipedia revision on the CSTO; accession dates)
  - https://www.alliansfriheten.se/telephone-conversation-with-president-of-belarus-alexander-lukashenko-en-kremlin-ru/
    (Kremlin background note with accession dates)
  - https://jamestown.org/program/collective-security-treaty-shrinks-guam-set-to-grow (Jamestown Monitor 5/79, April
    1999)
  confidence: high
  notes: Jamestown says Azerbaijan and Georgia were pressed into it.
- id: geo_accession_1993
  date: '1993-12-09'
  end_date: null
  type: membership
  title: Georgia accedes
  target: GEO
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: accession
  decision:
    outcome: accession
    date: '1993-12-09'
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  - >-
    https://amansaja.com/index.php?q=Mfv0Kfa6bO9BLE53MqTXKgrCMqiSL3dZb3KRMq5CnpGSKgFQx3vXJgPBxszRLgPBo3vXJArHs2rDJpdXJfBHrfdBopv5p09On2hSMpXFJgBRLEnFLpm7L2PCMqw9zts1zNoNzNe%3D
    (mirror of a 2006-05-28 Wikipedia revision on the CSTO; accession dates)
  - https://www.alliansfriheten.se/telephone-conversation-with-president-of-belarus-alexander-lukashenko-en-kremlin-ru/
    (Kremlin background note with accession dates)
  - https://jamestown.org/program/collective-security-treaty-shrinks-guam-set-to-grow (Jamestown Monitor 5/79, April
    1999)
  confidence: medium
  notes: 'Date disputed: Wikipedia (2024) and the Kremlin note give 1993-09-09, the 2006 Wikipedia text 1993-12-09.'
  background_facts:
  - fact: 9 December 1993 fits the politics better (after the fall of Sukhumi and Georgian CIS entry).
    source: background
    confidence: medium
- id: blr_accession_1993
  date: '1993-12-31'
  end_date: null
  type: membership
  title: Belarus accedes
  target: BLR
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: accession
  decision:
    outcome: accession
    date: '1993-12-31'
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  - >-
    https://amansaja.com/index.php?q=Mfv0Kfa6bO9BLE53MqTXKgrCMqiSL3dZb3KRMq5CnpGSKgFQx3vXJgPBxszRLgPBo3vXJArHs2rDJpdXJfBHrfdBopv5p09On2hSMpXFJgBRLEnFLpm7L2PCMqw9zts1zNoNzNe%3D
    (mirror of a 2006-05-28 Wikipedia revision on the CSTO; accession dates)
  - https://www.alliansfriheten.se/telephone-conversation-with-president-of-belarus-alexander-lukashenko-en-kremlin-ru/
    (Kremlin background note with accession dates)
  confidence: high
- id: cst_in_force_1994
  date: '1994-04-20'
  end_date: null
  type: membership
  title: Treaty enters into force for nine states
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: treaty
  decision:
    outcome: treaty
    date: '1994-04-20'
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    AZE:
      position: for
    BLR:
      position: for
    GEO:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    UZB:
      position: for
  sources:
  - https://zakonpravo.kz/en/on-ratification-of-the-protocol-on-amendments-to-the-collective-security-treaty-of-may-15-1992
    (Kazakh ratification law with text of the 2010 treaty protocol)
  - >-
    https://amansaja.com/index.php?q=Mfv0Kfa6bO9BLE53MqTXKgrCMqiSL3dZb3KRMq5CnpGSKgFQx3vXJgPBxszRLgPBo3vXJArHs2rDJpdXJfBHrfdBopv5p09On2hSMpXFJgBRLEnFLpm7L2PCMqw9zts1zNoNzNe%3D
    (mirror of a 2006-05-28 Wikipedia revision on the CSTO; accession dates)
  - Wikipedia (page on the CSTO)
  confidence: high
- id: abkhazia_1994
  date: '1994-05-15'
  end_date: '2008'
  ended: frozen_line
  type: crisis
  title: Peacekeepers for Abkhazia
  target: GEO
  cause:
    kind: internal unrest
    aggressor: Abkhaz forces
  on_treaty_territory: true
  requested_by: GEO
  requested: collective force after the 1994-05-14 ceasefire
  instrument: peacekeeping (CIS)
  decision:
    outcome: deployment
    date: '1994-08-22'
    text: 'CIS Council: 2,000 to 3,000 troops on the base of the Russian contingent already there from 1994-06-24.'
  troops:
    total: 3000
    contributors:
      RUS: 'only contributor: about 3,000 (1996), 1,600 (1999), 1,500 (2002)'
  positions:
    RUS:
      position: for
    GEO:
      position: for
      note: later unhappy
  sources:
  - http://www.rrc.ge/law/gad_1994_08_22_e.htm?lawid=1139&lng_3=en (CIS decision on forces for Abkhazia)
  - https://english.pravda.ru/news/world/47442-n (2002, Abkhazia mandate; force introduced 1994-06-24)
  - https://jamestown.org/program/cis-summit-ostracizes-abkhazian-separatism/ (Monitor 2/16, 1996)
  - https://jamestown.org/program/deadlock-in-abkhazia-illustrates-legal-vacuum-in-cis/ (Jamestown Monitor 5/66,
    April 1999)
  - https://en.wps.ru/archive/military-1999-08-02/ (1999-08-02, peacekeepers in Tajikistan and Abkhazia)
  confidence: high
  notes: Done under the CIS, not the Treaty. Decision signed June to August 1994; the day is read from the address
    of the stored text.
- id: troika_1998
  date: 1998-10
  end_date: 1998-12
  ended: held
  type: crisis
  title: Russia, Uzbekistan and Tajikistan sign a mutual help declaration outside the Treaty
  target: UZB
  cause:
    kind: external state
    aggressor: AFG (Taliban)
  on_treaty_territory: true
  requested_by: UZB
  requested: null
  instrument: separate declaration
  decision:
    outcome: statement
    date: 1998-10
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - https://jamestown.org/program/central-asia-10/ (Russia, Uzbekistan and Tajikistan declaration, 1998)
  confidence: medium
  background_facts:
  - fact: Signed in Tashkent on about 1998-10-12.
    source: background
    confidence: medium
- id: renewal_1999
  date: '1999-04-02'
  end_date: '1999-04-20'
  type: membership
  title: Five year renewal; Azerbaijan, Georgia and Uzbekistan do not renew
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: protocol
  decision:
    outcome: renewal
    date: '1999-04-02'
    text: Protocol prolongs the Treaty for the six signers; it lapsed for the other three on 1999-04-20. Protocol
      in force 2000-03-22.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
      note: asked in public for the treaty to be revised
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    AZE:
      position: against
      note: cited Russian arms in Armenia
    GEO:
      position: against
      note: wanted help over Abkhazia; none offered
    UZB:
      position: against
      note: joined GUAM on 1999-04-24
  sources:
  - Wikipedia (page on the CSTO)
  - Clipper Media News (2022-03-25)
  - https://jamestown.org/program/collective-security-treaty-shrinks-guam-set-to-grow (Jamestown Monitor 5/79, April
    1999)
  - https://jamestown.org/?p=47522 (Jamestown Monitor 5/65, April 1999)
  - https://jamestown.org/program/deadlock-in-abkhazia-illustrates-legal-vacuum-in-cis/ (Jamestown Monitor 5/66,
    April 1999)
  - https://jamestown.org/program/guam-grows-to-guuam/ (Jamestown Monitor 5/81)
  - https://zakonpravo.kz/en/on-ratification-of-the-protocol-on-amendments-to-the-collective-security-treaty-of-may-15-1992
    (Kazakh ratification law with text of the 2010 treaty protocol)
  confidence: high
- id: batken_1999
  date: 1999-08
  end_date: '1999-10-25'
  ended: held
  type: crisis
  title: IMU fighters enter Batken
  target: KGZ
  cause:
    kind: non-state
    aggressor: Islamic Movement of Uzbekistan (from Tajik territory)
  on_treaty_territory: true
  requested_by: KGZ
  requested: military help
  instrument: article 4 (first use claimed)
  decision:
    outcome: material aid
    date: '1999-10-02'
    text: Arms, equipment and advisers agreed; no troops.
  troops:
    total: null
    contributors:
      RUS: arms and equipment
  positions:
    RUS:
      position: for
    BLR:
      position: unknown
      note: expected to sign
    ARM:
      position: unknown
      note: expected to sign
    KAZ:
      position: reluctant
      on: material_aid
      note: acted bilaterally
    TJK:
      position: reluctant
      on: material_aid
      note: acted bilaterally
    UZB:
      position: for
      note: not a party; own air strikes
  sources:
  - https://jamestown.org/program/cis-affairs-3/ (October 1999, treaty invoked)
  - https://jamestown.org/program/the-warsaw-pact-a-model-for-the-cis-collective-security-treaty/ (Monitor 5/182,
    October 1999)
  - http://cacianalyst.org/publications/field-reports/item/7359-field-reports-caci-analyst-2001-6-20-art-7359.html
    (2001-06-20)
  confidence: high
- id: minsk_memorandum_2000
  date: '2000-05-24'
  end_date: null
  type: charter_change
  title: 'Minsk session: memorandum on adapting the Treaty and procedure for decisions on use of force'
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: council session
  decision:
    outcome: rules
    date: '2000-05-24'
    text: Memorandum adopted; provisions on defence ministers, security secretaries and on making and carrying out
      collective decisions on forces debated and approved.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - https://en.wps.ru/archive/military-2000-06-02/ (Minsk session 2000-05-24)
  confidence: high
  notes: Military cooperation agreement dated 2000-06-20 followed.
- id: crdf_2001
  date: '2001-05-25'
  end_date: null
  type: charter_change
  title: Collective Rapid Deployment Forces for Central Asia
  target: KGZ, TJK, KAZ
  cause:
    kind: non-state
    aggressor: IMU, Taliban
  on_treaty_territory: true
  requested_by: null
  requested: null
  instrument: rapid deployment forces
  decision:
    outcome: rules
    date: '2001-05-25'
    text: One battalion each from Russia, Kazakhstan, Kyrgyzstan and Tajikistan; headquarters at Bishkek.
  troops:
    total: 2000
    contributors:
      RUS: 1 battalion (201st)
      KAZ: 1 battalion
      KGZ: 1 battalion
      TJK: 1 battalion
  positions:
    RUS:
      position: for
    KAZ:
      position: for
      note: unwilling to host troops, March 2001
    KGZ:
      position: for
      note: unwilling to host troops, March 2001
    TJK:
      position: for
    ARM:
      position: for
    BLR:
      position: for
  sources:
  - https://jamestown.org/program/collective-antiterrorism-troops-for-central-asia/ (Monitor 7/104, May 2001)
  - https://jamestown.org/program/why-would-russia-beef-up-troops-in-tajikistan/ (Monitor 7/49, March 2001)
  - https://afnfn.com/news/i/8423 (May 2001)
  - https://www.armenianclub.com/2004/07/12/csto-to-hold-mil-exercise-in-kazakhstan-and-kyrgyzstan-2-6-august/ (Interfax-AVN,
    2004-07-09)
  - http://en.kremlin.ru/events/president/news/15667 (Kremlin on the 2010-12-10 agreement on forces and means)
  confidence: high
- id: us_bases_2001
  date: 2001-11
  end_date: 2014-06
  type: membership
  title: Members and neighbours host US bases without any collective consent
  target: KGZ, UZB
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - https://www.upi.com/Top_News/Special/2011/12/22/Russia-led-alliance-limits-foreign-bases/UPI-25141324553700/
    (2011-12-22)
  - http://en.rian.ru/world/20061213/56848596.html (RIA, 2006-12-13)
  - http://www.thehindu.com/news/international/csto-tightens-foreign-base-norms/article2735791.ece (2011-12-21)
  confidence: medium
  notes: Manas (Kyrgyzstan) 2001 to 2014; Karshi-Khanabad (Uzbekistan) 2001 to 2005. Led to the 2011 rule.
- id: csto_created_2002
  date: '2002-05-14'
  end_date: null
  type: charter_change
  title: Treaty bodies turned into an organization; Charter signed
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: charter
  decision:
    outcome: charter
    date: '2002-10-07'
    text: Decision of 2002-05-14 at Moscow; Charter and legal status agreement signed 2002-10-07 at Chisinau, in
      force 2003-09-18.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - Wikipedia (page on the CSTO)
  - GlobalSecurity.org (page on the CSTO)
  - http://en.special.kremlin.ru/supplement/3506 (Charter, Kremlin copy; opening seen)
  - http://www.peacekeeper.ru/en/?module=news&action=view&id=7324 (2008-09-08, Moscow summit)
  - http://tass.com/archive/678014 (TASS, 2012-06-28, cites protocol of 2006-08-16)
  confidence: high
  notes: GlobalSecurity.org dates the renaming to May 2002; Wikipedia (2024) and the texts date the Charter to October 2002.
- id: arms_prices_2004
  date: 2004-06
  end_date: null
  type: charter_change
  title: Preferential arms prices inside the organization start to work
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: agreement of 2000-06-20 and Russian decree
  decision:
    outcome: rules
    date: 2004-06
    text: About a month before 2004-07-07 Russia issued a price decree; a later protocol widened it from treaty
      units to whole national forces.
  troops:
    total: null
    contributors: {}
  positions:
    RUS:
      position: for
    BLR:
      position: reluctant
      note: own decree missing in December 2004
    KAZ:
      position: reluctant
      note: own decree missing in December 2004
  sources:
  - https://www.armenianclub.com/2004/07/08/arms-trade-discounts-begin-for-cis-security-treaty-states/ (Interfax-AVN,
    2004-07-07)
  - https://armeniandiaspora.com/forum/2004/october-2004/10649-csto-to-ensure-russia-s-military-presence-in-cis
    (Interfax-AVN, 2004-10-01)
  - https://mkves.odkb-csto.org/en/news/regulations/soglashenie_ob_osnovnyh_principah_voenno-tehnicheskogo_sotrudnichestva_11/
    (agreement on military-technical cooperation)
  - https://mkves.odkb-csto.org/en/news/regulations/soglashenie_o_sotrudnichestve_gosudarstv-chlenov_5/ (dates the
    cooperation agreement 2000-06-20)
  - Wikipedia (page on the CSTO)
  confidence: medium
  notes: Wikipedia places the widening to equal prices on 2007-10-06. The day in June 2004 is not known.
- id: procedures_2004
  date: '2004-06-18'
  end_date: null
  type: charter_change
  title: 'Astana: rules of procedure, admission and withdrawal, suspension and expulsion rules'
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: council session
  decision:
    outcome: rules
    date: '2004-06-18'
    text: Council approved rules of procedure of bodies, regulation on admission and withdrawal, regulation on suspension
      or expulsion; also the peacekeeping concept and the infrastructure agreement.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - https://ealegislation.com/document.fwx?rgn=11816 (Council decision of 2004-06-18 approving rules of procedure
    and regulations)
  - >-
    https://zakonpravo.kz/en/zakony/zakon-o-ratifikatsii-soglasheniya-o-mirotvorcheskoy-deyatelnosti-organizatsii-dogovora-o-kollektivnoy-bezopasnosti
    (peacekeeping agreement of 2007-10-06; opening seen)
  - http://en.special.kremlin.ru/events/president/news/2188 (Kremlin, 2008-11-24, command system 2007 and infrastructure
    2004 agreements)
  confidence: high
- id: un_observer_2004
  date: '2004-12-02'
  end_date: null
  type: membership
  title: Observer in the UN General Assembly
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: UN resolution
  decision:
    outcome: status
    date: '2004-12-02'
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  - https://www.alliansfriheten.se/telephone-conversation-with-president-of-belarus-alexander-lukashenko-en-kremlin-ru/
    (Kremlin background note with accession dates)
  confidence: high
- id: channel_2005
  date: 2005-10
  end_date: null
  type: operation
  title: Anti-drug operation Channel 2005, first stage in Belarus
  target: null
  cause:
    kind: non-state
    aggressor: drug traffickers
  on_treaty_territory: true
  requested_by: null
  requested: null
  instrument: police operation
  decision:
    outcome: mission
    date: '2005'
    text: Over 80 kg seized in Belarus in October; about 9 tonnes in the year, of it more than 200 kg heroin.
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - GlobalSecurity.org (page on the CSTO)
  confidence: high
- id: bordyuzha_2006
  date: '2006-01-14'
  end_date: null
  type: statement
  title: Secretary General does not rule out force if Azerbaijan attacks Armenia
  target: ARM
  cause:
    kind: external state
    aggressor: AZE (hypothetical)
  on_treaty_territory: true
  requested_by: null
  requested: null
  instrument: Article 4
  decision:
    outcome: statement
    date: '2006-01-14'
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - GlobalSecurity.org (page on the CSTO)
  confidence: high
- id: uzb_return_2006
  date: '2006-08-16'
  end_date: null
  type: membership
  title: Uzbekistan returns
  target: UZB
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: UZB
  requested: null
  instrument: protocol
  decision:
    outcome: accession
    date: '2006-08-16'
    text: Return announced at Minsk 2006-06-23; protocol signed at Sochi 2006-08-16; law signed 2006-12-13; final
      ratification reported 2008-03-28.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    UZB:
      position: for
  sources:
  - Wikipedia (page on the CSTO)
  - https://panarmenian.net/m/eng/news/18523 (2006-06-24, Minsk summit)
  - https://asiaplustj.info/en/news/tajikistan/20060817/eaec-leaders-approve-uzbekistan-s-membership-csto
  - http://tass.com/archive/678014 (TASS, 2012-06-28, cites protocol of 2006-08-16)
  - http://en.rian.ru/world/20061213/56848596.html (RIA, 2006-12-13)
  - https://armeniandiaspora.com/forum/2008/march-2008/125487-uzbekistan-formalizes-return-to-post-soviet-security-group-csto
    (RIA, 2008-03-28)
  confidence: high
  notes: Kyrgyz president not listed among those at the Minsk session.
- id: iran_remark_2007
  date: 2007-05
  end_date: null
  type: membership
  title: Secretary General says Iran could apply
  target: IRN
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  confidence: high
  notes: No application followed.
- id: sco_memo_2007
  date: 2007-10
  end_date: null
  type: partnership
  title: Agreement with the SCO at Dushanbe
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: null
  decision:
    outcome: statement
    date: 2007-10
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  confidence: high
  background_facts:
  - fact: The memorandum between the two secretariats is usually dated 2007-10-05.
    source: background
    confidence: medium
- id: peacekeeping_agreement_2007
  date: '2007-10-06'
  end_date: null
  type: charter_change
  title: Peacekeeping agreement and command system agreement
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: agreement
  decision:
    outcome: rules
    date: '2007-10-06'
    text: 'On member territory: Council decision on official request, UN Security Council told at once. Elsewhere:
      UN Security Council decision needed. Contributing is voluntary for each state.'
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    UZB:
      position: for
  sources:
  - Wikipedia (page on the CSTO)
  - >-
    https://en.odkb-csto.org/news/news_odkb/kommentariy-sekretariata-odkb-v-svyazi-s-obrashcheniem-ryada-smi-o-pravovykh-osnovaniyakh-provedeniya/
    (CSTO Secretariat, 2023-02-02, legal basis of peacekeeping)
  - https://uzdaily.com/en/russian-parliament-ratifies-csto-peacemaking-activity-accord (2008-12-29)
  - https://armenianclub.com/2006/06/10/csto-peacekeeping-force-may-be-used-for-managing-conflicts (Interfax, 2006-06-09)
  - >-
    https://zakonpravo.kz/en/zakony/zakon-o-ratifikatsii-soglasheniya-o-mirotvorcheskoy-deyatelnosti-organizatsii-dogovora-o-kollektivnoy-bezopasnosti
    (peacekeeping agreement of 2007-10-06; opening seen)
  - http://en.special.kremlin.ru/events/president/news/2188 (Kremlin, 2008-11-24, command system 2007 and infrastructure
    2004 agreements)
  confidence: high
  background_facts:
  - fact: In force January 2009.
    source: background
    confidence: medium
- id: georgia_war_2008
  date: '2008-08-08'
  end_date: '2008-08-16'
  ended: held
  type: crisis
  title: Russia-Georgia war
  target: RUS
  cause:
    kind: external state
    aggressor: GEO (as declared)
  on_treaty_territory: false
  requested_by: RUS
  requested: support, and recognition of Abkhazia and South Ossetia
  instrument: statement
  decision:
    outcome: statement
    date: '2008-09-05'
    text: Moscow summit blamed Georgia and backed the Russian role; no member recognised the two regions.
  troops:
    total: null
    contributors: {}
  positions:
    RUS:
      position: for
    ARM:
      position: reluctant
      on: recognition
      note: statement only, no recognition
    BLR:
      position: reluctant
      on: recognition
      note: no recognition
    KAZ:
      position: reluctant
      on: recognition
      note: no recognition
    KGZ:
      position: reluctant
      on: recognition
      note: no recognition
    TJK:
      position: reluctant
      on: recognition
      note: no recognition
    UZB:
      position: reluctant
      on: recognition
      note: no recognition
  sources:
  - Wikipedia (page on the CSTO)
  - http://www.peacekeeper.ru/en/?module=news&action=view&id=7324 (2008-09-08, Moscow summit)
  - http://inforos.ru/en/?action=view&id=22070&module=news (September 2008)
  confidence: high
  background_facts:
  - fact: War of 2008-08-07/08 to 12.
    source: background
    confidence: high
- id: ksor_decided_2009
  date: '2009-02-04'
  end_date: null
  type: charter_change
  title: Extraordinary session decides to create KSOR
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: KSOR
  decision:
    outcome: rules
    date: '2009-02-04'
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    UZB:
      position: reluctant
      note: would send units case by case
  sources:
  - Wikipedia (page on the CSTO)
  - GlobalSecurity.org (page on the CSTO)
  - https://uzdaily.com/en/conflict-tendencies-prompt-creation-of-csto-rapid-reaction-force (2009-02)
  - http://cctv.com/english/20090205/107238.shtml (2009-02-05)
  - https://cis-legislation.com/document.fwx?rgn=29645 (Agreement on the collective rapid reaction forces; opening
    and Article 1)
  confidence: high
  notes: Wikipedia says five of seven reached the agreement on this date; reports of the day say all seven leaders
    approved a draft.
- id: ksor_signed_2009
  date: '2009-06-14'
  end_date: null
  type: charter_change
  title: KSOR agreement signed by five; Belarus boycotts, Uzbekistan refuses
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: KSOR
  decision:
    outcome: rules
    date: '2009-06-14'
    text: Five presidents signed. Minsk called the result illegitimate. Chair meant for Belarus went to Russia for
      the time being.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    BLR:
      position: absent
      note: milk ban; note said absence meant no consensus
    UZB:
      position: against
      note: wanted external threats only, consensus, national law first, no use between members, ratification first
  sources:
  - Wikipedia (page on the CSTO)
  - http://en.kremlin.ru/events/president/news/44970 (Kremlin, KSOR agreement signed without Belarus and Uzbekistan)
  - https://defencetalk.com/russian-agreement-with-security-group-deepens-belarus-rift-19778 (2009-06-14)
  - https://armeniandiaspora.com/forum/2009/june-2009/170814-belarus-and-uzbekistan-do-not-sign-agreement-on-creating-a-joint-rap
    (2009-06-15)
  - https://uzdaily.com/en/crrf-should-be-used-only-to-repulse-aggression-uzbek-foreign-ministry (2009-06)
  - https://argumenti.ru/politics/n188/40587 (2009-06, Karimov special opinion)
  confidence: high
- id: blr_boycott_2009
  date: '2009-06-14'
  end_date: null
  type: boycott
  title: Belarus stays away from the Moscow summit
  target: RUS
  cause:
    kind: trade dispute
    aggressor: null
  on_treaty_territory: null
  requested_by: BLR
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    BLR:
      position: absent
  sources:
  - Wikipedia (page on the CSTO)
  - https://defencetalk.com/russian-agreement-with-security-group-deepens-belarus-rift-19778 (2009-06-14)
  - https://armeniandiaspora.com/forum/2009/june-2009/170814-belarus-and-uzbekistan-do-not-sign-agreement-on-creating-a-joint-rap
    (2009-06-15)
  confidence: high
- id: blr_signs_ksor_2009
  date: '2009-10-20'
  end_date: null
  type: charter_change
  title: Belarus signs the KSOR papers
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: KSOR
  decision:
    outcome: rules
    date: '2009-10-20'
    text: Signed papers reached the Secretariat by 2009-10-20; parliament ratified in May 2010; each use to be decided
      by the Belarusian president.
  troops:
    total: null
    contributors: {}
  positions:
    BLR:
      position: for
    UZB:
      position: against
  sources:
  - Wikipedia (page on the CSTO)
  - https://charter97.org/en/news/2009/10/20/22952/ (2009-10-20)
  - http://data.minsk.by/belarusnews/102009/112.html (RIA, October 2009)
  - http://data.minsk.by/belarusnews/112009/11.html (Bruce Jones, November 2009, contributions)
  - >-
    https://www.atlanticcouncil.org/blogs/natosource/more-than-2000-belarusian-soldiers-to-participate-in-cstos-rapid-reaction-force/
    (RIA, May 2010)
  confidence: high
- id: un_csto_2010
  date: '2010-03-18'
  end_date: null
  type: partnership
  title: Joint declaration of the UN and CSTO secretariats
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: null
  decision:
    outcome: statement
    date: '2010-03-18'
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Clipper Media News (2022-03-25)
  confidence: high
- id: kyrgyz_april_2010
  date: '2010-04-07'
  end_date: '2010-05-15'
  ended: government_fallen
  type: crisis
  title: President Bakiyev overthrown
  target: KGZ
  cause:
    kind: internal unrest
    aggressor: null
  on_treaty_territory: true
  requested_by: Bakiyev (ousted)
  requested: null
  instrument: consultation
  decision:
    outcome: statement
    date: '2010-05-08'
    text: Informal Moscow summit spoke of an unconstitutional change of power; no force.
  troops:
    total: null
    contributors: {}
  positions:
    BLR:
      position: for
      on: peacekeepers
      note: called the alliance silent; gave asylum to Bakiyev
    RUS:
      position: against
      on: peacekeepers
      note: internal matter
    KAZ:
      position: against
      on: peacekeepers
      note: helped take Bakiyev out
    UZB:
      position: unknown
    ARM:
      position: unknown
    TJK:
      position: unknown
  sources:
  - Wikipedia (page on the CSTO)
  - https://udf.by/english/main-story/30670-bakiyev-asks-csto-via-lukashenka-to-bring-troops.html (2010-05)
  - http://data.minsk.by/belarusnews/052010/114.html (2010-05-14)
  - https://eurasianhome.org/xml/t/digest.xml?lang=en&nic=digest&pid=4303 (EurasiaNet, 2010)
  confidence: high
- id: kyrgyz_june_2010
  date: '2010-06-11'
  end_date: '2010-06-30'
  ended: held
  type: crisis
  title: Osh and Jalal-Abad clashes
  target: KGZ
  cause:
    kind: internal unrest
    aggressor: null
  on_treaty_territory: true
  requested_by: KGZ
  requested: Russian troops (written appeal 2010-06-11/12), then CSTO measures
  instrument: consultation of security secretaries
  decision:
    outcome: material aid
    date: '2010-06-14'
    text: 'Plan of first measures: helicopters, vehicles, fuel, specialists; no troops. Russia sent paratroopers
      only to guard Kant.'
  troops:
    total: null
    contributors:
      RUS: helicopters, equipment; paratroopers to Kant for base guard
      KAZ: helicopters
      others: armoured vehicles and special means
  positions:
    RUS:
      position: against
      on: peacekeepers
      note: internal; only foreign attack would count
    KAZ:
      position: for
    ARM:
      position: for
    TJK:
      position: for
    KGZ:
      position: for
      note: interim leader said on 2010-06-15 that foreign peacekeepers did not look useful
    BLR:
      position: reluctant
      on: material_aid
      note: last to approve the plan, promised 2010-06-17
    UZB:
      position: against
      on: peacekeepers
      note: said later that units there would have made it worse
  sources:
  - Wikipedia (page on the CSTO)
  - Clipper Media News (2022-03-25)
  - GlobalSecurity.org (page on the CSTO)
  - https://asbarez.com/csto-not-to-send-peacekeepers-to-kyrgyzstan-official (Xinhua, 2010-06-17)
  - http://en.people.cn/90001/90777/90856/7041532.html (Xinhua, 2010-06-26)
  - http://en.people.cn/90001/90777/90853/7024515.html (Xinhua, 2010-06-12)
  - http://en.special.kremlin.ru/catalog/persons/147/events/8043 (Kremlin, 2010-06-14)
  - https://eurasianet.org/csto-indecisive-on-kyrgyzstan-intervention (2010-06-14)
  - https://eurasianet.org/russia-turns-down-kyrgyzstans-plea-for-military-support (2010-06-12)
  - https://jamestown.org/program/russia-csto-sco-struggle-to-settle-kyrgyz-unrest (EDM 7/124)
  - https://24.hu/kulfold/2010/06/15/otunbajeva-nincs-szukseg-bekefenntartokra-kirgizisztanban (2010-06-15)
  - https://armeniandiaspora.com/forum/2010/december-2010/230592-achilles-heel-of-collective-defense (WPS, 2010-12-13)
  confidence: high
  notes: Positions are on the aid plan except RUS and UZB, which are on troops.
- id: kyrgyz_police_2010
  date: '2010-07-21'
  end_date: '2010-09-30'
  ended: held
  type: crisis
  title: Kyrgyz call for CSTO police in the south
  target: KGZ
  cause:
    kind: internal unrest
    aggressor: null
  on_treaty_territory: true
  requested_by: KGZ
  requested: police units
  instrument: mission
  decision:
    outcome: none
    date: null
    text: No agreement at the Yerevan meeting attended by Otunbayeva and Lukashenko.
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  - http://m.oananews.org/node/142523 (TASS, 2010-09-17, crisis response)
  confidence: medium
  background_facts:
  - fact: The Yerevan informal meeting was about 2010-08-20.
    source: background
    confidence: medium
- id: rasht_2010
  date: 2010-09
  end_date: '2011-01-31'
  ended: held
  type: crisis
  title: Militancy in the Rasht valley
  target: TJK
  cause:
    kind: internal unrest
    aggressor: armed militants
  on_treaty_territory: true
  requested_by: null
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Clipper Media News (2022-03-25)
  confidence: medium
- id: amendments_2010
  date: '2010-12-10'
  end_date: null
  type: charter_change
  title: Treaty and Charter amended; agreement on forces and means
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: protocols
  decision:
    outcome: rules
    date: '2010-12-10'
    text: 'Treaty Articles 2, 3, 4, 5, 6 and 11 changed: threats to stability covered, armed attack added to aggression,
      help on request, use under Articles 2 and 4. Charter Articles 1, 7 and others changed; limited format decisions.
      Treaty protocol in force 2012-12-19.'
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    UZB:
      position: abstain
      note: did not sign the forces agreement and some other papers
  sources:
  - GlobalSecurity.org (page on the CSTO)
  - Wikipedia (page on the CSTO)
  - http://en.special.kremlin.ru/catalog/keywords/18/events/12507 (Kremlin, 2011-08-31, treaty protocol sent to
    the Duma)
  - https://zakonpravo.kz/en/on-ratification-of-the-protocol-on-amendments-to-the-collective-security-treaty-of-may-15-1992
    (Kazakh ratification law with text of the 2010 treaty protocol)
  - http://consultant.parus.ua/?abz=CP9W6&doc=07X5CE33EF (2010 protocol to the Treaty, Russian)
  - http://en.kremlin.ru/events/president/news/15667 (Kremlin on the 2010-12-10 agreement on forces and means)
  - http://businesspravo.ru/Docum/DocumShow_DocumID_180191.html (2010 protocol to the Charter; opening seen)
  - https://armeniandiaspora.com/forum/2010/december-2010/230592-achilles-heel-of-collective-defense (WPS, 2010-12-13)
  confidence: high
  notes: 'GlobalSecurity.org reports decision by ballot instead of full consensus. See charter.yaml: later practice still
    called consensus by the Secretariat (2024).'
- id: bases_rule_2011
  date: '2011-12-20'
  end_date: null
  type: charter_change
  title: Third country bases need consent of all members
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: protocol
  decision:
    outcome: rules
    date: '2011-12-20'
    text: New bases or infrastructure of non-members need consent of every member; existing ones not touched.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    UZB:
      position: for
  sources:
  - Wikipedia (page on the CSTO)
  - http://www.thehindu.com/news/international/csto-tightens-foreign-base-norms/article2735791.ece (2011-12-21)
  - http://tass.com/russianpress/666894 (TASS, 2011-12-21)
  - https://rferl.org/a/csto_wants_mutual_consent_foreign_military_bases/24429242.html (2011-12-20)
  - https://www.upi.com/Top_News/Special/2011/12/22/Russia-led-alliance-limits-foreign-bases/UPI-25141324553700/
    (2011-12-22)
  - https://forarmenians.com/news/4684 (Russian MFA on bases rule, suspension and expulsion)
  confidence: high
  notes: RFE/RL says nothing binding was signed that day; The Hindu and the Russian MFA (later) speak of a protocol.
    Wikipedia says 21 December.
- id: uzb_suspension_2012
  date: '2012-06-28'
  end_date: null
  type: membership
  title: Uzbekistan asks to suspend; Council agrees
  target: UZB
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: UZB
  requested: null
  instrument: council session
  decision:
    outcome: suspension
    date: '2012-12-19'
    text: Note of 2012-06-28; Council accepted on 2012-12-19 and said any return would be on full terms.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - Wikipedia (page on the CSTO)
  - http://tass.com/archive/678014 (TASS, 2012-06-28, cites protocol of 2006-08-16)
  - http://tass.com/russia/687141 (TASS, 2012-12-19, membership suspended)
  confidence: high
- id: pa_observers_2013
  date: '2013'
  end_date: null
  type: membership
  title: Serbia and Afghanistan observers in the Parliamentary Assembly
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: null
  decision:
    outcome: status
    date: '2013'
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  confidence: high
  notes: Afghan place ended 2021. Union State assembly since 2010.
- id: donbas_2014
  date: '2014-08-29'
  end_date: null
  ended: frozen_line
  type: crisis
  title: Offer of peacekeepers for Ukraine
  target: UKR
  cause:
    kind: external state
    aggressor: RUS and separatists
  on_treaty_territory: false
  requested_by: null
  requested: null
  instrument: peacekeeping
  decision:
    outcome: none
    date: null
    text: Secretary General said the force was ready if the heads of state decided.
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Clipper Media News (2022-03-25)
  - https://www.rt.com/russia/183644-russia-csto-peacekeepers-ukraine/ (2014-08-29)
  confidence: high
- id: donbas_2015
  date: '2015-03-19'
  end_date: null
  type: crisis
  title: Second offer of peacekeepers for Donbas
  target: UKR
  cause:
    kind: external state
    aggressor: RUS and separatists
  on_treaty_territory: false
  requested_by: null
  requested: null
  instrument: peacekeeping
  decision:
    outcome: none
    date: null
    text: Ready if the United Nations decides.
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  confidence: high
- id: ksor_check_2015
  date: '2015-05-13'
  end_date: null
  type: exercise
  title: Snap check of KSOR in Tajikistan
  target: TJK
  cause:
    kind: non-state
    aggressor: groups in Afghanistan
  on_treaty_territory: true
  requested_by: null
  requested: null
  instrument: KSOR
  decision:
    outcome: exercise
    date: null
    text: null
  troops:
    total: 2500
    contributors:
      RUS: '500'
      BLR: part of 103rd brigade
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - https://vz.ru/amp/news/2015/5/14/745129.html (2015-05-14)
  - https://euroradio.fm/en/belarusian-special-forces-parachute-dushanbe (May 2015)
  confidence: high
- id: syria_2017
  date: '2017-06-22'
  end_date: 2017-12
  ended: held
  type: crisis
  title: Russian idea of Kazakh and Kyrgyz troops in Syria
  target: SYR
  cause:
    kind: internal unrest
    aggressor: null
  on_treaty_territory: false
  requested_by: RUS
  requested: null
  instrument: peacekeeping
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    RUS:
      position: for
    KAZ:
      position: against
      on: peacekeepers
      note: UN mandate and parliament needed
    KGZ:
      position: against
      on: peacekeepers
      note: raised in CSTO, no formal proposal
  sources:
  - http://en.hdhod.com/C-Asian-states-downplay-Russia-proposal-to-send-troops-to-Syria_a17607.html (AFP, 2017-06)
  - https://en.inform.kz/amp/kazakhstan-may-send-peacekeepers-to-syria-if-un-makes-such-decision-nazarbayev_a3065000/
    (2017-09-14)
  confidence: high
- id: secgen_crisis_2018
  date: '2018-07-26'
  end_date: '2020-01-01'
  type: leadership
  title: Armenia charges and recalls its Secretary General; dispute on the seat
  target: ARM
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: ARM
  requested: null
  instrument: null
  decision:
    outcome: compromise
    date: '2019-05-22'
    text: Khachaturov relieved 2018-11-02; Semerikov acting; rotation by alphabet gave Belarus the seat; Zas in
      office from 2020.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: against
      note: wanted an Armenian to serve until 2020
    BLR:
      position: for
      note: put forward Zas
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - https://azatutyun.am/a/29583118.html (2018-11, Khachaturov relieved)
  - >-
    https://neweasternpolitics.com/internal-discord-in-csto-may-be-pushing-armenia-to-leave-russia-led-alliance-by-eduard-abrahamyan
    (2018-11)
  - http://www.panarmenian.net/eng/news/261931/ (2018-11-05, rotation by alphabet)
  - >-
    https://country.eiu.com/article.aspx?articleid=2028096586&Country=Armenia&topic=Politics&subtopic=Forecast&subsubtopic=International+relations
    (EIU, 2019-06-06, agreement on next head)
  - https://tass.com/world/1382261 (TASS, 2022-01-01, chairmanship by alphabet, Secretary General three years)
  - >-
    https://www.agenzianova.com/a/5ce56aac7f9a59.08413197/2453522/2019-05-22/csto-ministri-esteri-approvano-nomina-di-zas-bielorussia-a-segretario-generale-2
    (2019-05-22)
  confidence: high
  notes: Foreign ministers approved Zas on 2019-05-22.
- id: partner_status_2018
  date: '2018-11-08'
  end_date: null
  type: charter_change
  title: Observer and partner status created
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: protocols 2 and 3
  decision:
    outcome: rules
    date: '2018-11-08'
    text: Charter amended; in force 2021-01-19.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - https://docs.cntd.ru/document/901868280 (Charter as amended to 2018-11-08; amendment history seen)
  - https://en.odkb-csto.org/institute/npb/regulation-on-the-status-of-partner-of-the-collective-security-treaty-organization/
  - https://en.odkb-csto.org/institute/npb/regulation-on-the-status-of-observer-at-the-collective-security-treaty-organization/
  - >-
    https://neweasternpolitics.com/internal-discord-in-csto-may-be-pushing-armenia-to-leave-russia-led-alliance-by-eduard-abrahamyan
    (2018-11)
  confidence: high
- id: karabakh_2020
  date: '2020-09-27'
  end_date: '2020-11-10'
  ended: territory_lost
  type: crisis
  title: 44 day Karabakh war
  target: ARM
  cause:
    kind: external state
    aggressor: AZE (with TUR support)
  on_treaty_territory: false
  requested_by: null
  requested: null
  instrument: statement
  decision:
    outcome: statement
    date: null
    text: Treaty held to cover Armenia proper only; calls for ceasefire.
  troops:
    total: null
    contributors: {}
  positions:
    RUS:
      position: against
      on: collective_defence
      note: not on Armenian territory
    ARM:
      position: neutral
      note: 'Secretary General: did not ask'
  sources:
  - >-
    https://eng.belta.by/politics/view/zas-csto-responded-to-nagorno-karabakh-conflict-in-line-with-its-founding-treaty-137089-2021
    (BelTA, 2021-02-02)
  - http://asbarez.com/197349/csto-will-intervene-only-if-territory-of-armenia-is-attacked/ (2020-10-08)
  - https://www.dailysabah.com/politics/diplomacy/defense-pact-with-armenia-does-not-apply-to-karabakh-moscow-says/amp
    (2020-10-07)
  - Clipper Media News (2022-03-25)
  confidence: high
  notes: Clipper Media News says Armenia appealed to no avail; the Secretary General says no military help was asked.
  background_facts:
  - fact: Russian peacekeepers (1,960) entered Karabakh under the trilateral statement of 2020-11-09/10, outside
      the CSTO.
    source: background
    confidence: high
- id: kyrgyz_tajik_2021
  date: '2021-04-28'
  end_date: '2021-05-01'
  ended: settled
  type: crisis
  title: Kyrgyz-Tajik border war
  target: KGZ, TJK
  cause:
    kind: external state
    aggressor: member against member (each blames the other)
  on_treaty_territory: true
  requested_by: null
  requested: null
  instrument: statement
  decision:
    outcome: statement
    date: '2021-04-30'
    text: Secretary General urged a ceasefire; Russia offered to mediate.
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - https://24.kg/english/192255_CSTO_Border_conflict_must_be_resolved_peacefully/ (2021-04-30)
  - https://www.urdupoint.com/en/world/csto-welcomes-kyrgyz-tajik-ceasefire-in-borde-1241902.html (2021-05-04)
  confidence: high
- id: syunik_2021
  date: '2021-05-12'
  end_date: '2021-11-16'
  ended: frozen_line
  type: crisis
  title: Azerbaijani forces enter Syunik and Gegharkunik
  target: ARM
  cause:
    kind: external state
    aggressor: AZE
  on_treaty_territory: true
  requested_by: ARM
  requested: Article 2 consultations (2021-05-14)
  instrument: consultation (Article 2)
  decision:
    outcome: none
    date: '2021-07-03'
    text: Foreign ministers voiced concern; Secretary General called it a border incident outside the Treaty.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    RUS:
      position: reluctant
      note: argued for demarcation
    BLR:
      position: reluctant
    KAZ:
      position: reluctant
    KGZ:
      position: reluctant
    TJK:
      position: reluctant
  sources:
  - Wikipedia (page on the CSTO)
  - https://aysor.am/en/news/2021/05/13/Փաշինյան-ՀԱՊԿ/1832879 (2021-05-13)
  - >-
    https://www.eurasiantimes.com/armenia-azerbaijan-conflict-armenia-requests-csto-intervention-over-border-tensions-with-azerbaijan/
    (2021-05-14)
  - https://azatutyun.am/amp/31275217.html (May-June 2021)
  - https://azatutyun.am/a/31903062.html (June 2022, review of the 2021 request)
  - https://karabakhspace.commonspace.eu/news/secretary-armenian-security-council-discusses-border-incident-csto-head
    (2021-07-06)
  confidence: high
  notes: A request must be considered within three days, says the Armenian side.
- id: tajik_afghan_2021
  date: '2021-07-07'
  end_date: '2021-09-15'
  ended: held
  type: crisis
  title: Tajikistan asks for help on the Afghan border
  target: TJK
  cause:
    kind: non-state
    aggressor: AFG (Taliban)
  on_treaty_territory: true
  requested_by: TJK
  requested: carry out the 2013 decision
  instrument: consultation, programme
  decision:
    outcome: statement
    date: '2021-09-15'
    text: Extraordinary session 2021-08-23 to speed the border programme; help promised if things worsen; exercises
      in Tajikistan.
  troops:
    total: null
    contributors:
      TJK: 20,000 reservists called
      RUS: 201st base on offer
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - Wikipedia (page on the CSTO)
  - Clipper Media News (2022-03-25)
  - https://nationalpost.com/pmn/news-pmn/tajikistan-asks-russia-led-bloc-for-help-on-afghan-border (Reuters, 2021-07-07)
  - https://kz.kursiv.media/en/2021-07-08/tajikistan-asks-csto-help/
  - https://english.pravda.ru/world/36683-taliban_afghanistan (July 2021)
  - >-
    https://www.studentdigitalus.org/studentdigitalus/tajikistan-calls-up-reservists-to-bolster-border-as-afghan-troops-flee-taliban-reuters/
    (Reuters, 2021-07-05)
  - https://www.urdupoint.com/en/world/csto-to-speed-up-adoption-of-strengthening-ta-1332812.html (2021-08-23)
  - https://tass.com/world/1337843 (TASS, 2021-09-15)
  confidence: high
- id: pk_coordinating_state_2021
  date: '2021-09-16'
  end_date: null
  type: charter_change
  title: Coordinating state for UN missions
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: protocol
  decision:
    outcome: rules
    date: '2021-09-16'
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - >-
    https://en.odkb-csto.org/news/news_odkb/kommentariy-sekretariata-odkb-v-svyazi-s-obrashcheniem-ryada-smi-o-pravovykh-osnovaniyakh-provedeniya/
    (CSTO Secretariat, 2023-02-02, legal basis of peacekeeping)
  - >-
    https://asiaplustj.info/en/news/centralasia/20230531/kazakhstan-ratifies-document-on-the-coordinating-state-concept-as-part-of-the-csto
  confidence: high
- id: kazakhstan_2022
  date: '2022-01-05'
  end_date: '2022-01-19'
  ended: held
  type: crisis
  title: 'Unrest in Kazakhstan: the only collective deployment'
  target: KAZ
  cause:
    kind: internal unrest
    aggressor: foreign trained terrorist gangs (as claimed)
  on_treaty_territory: true
  requested_by: KAZ
  requested: help against a terrorist threat (2022-01-05 evening)
  instrument: peacekeeping under Article 4
  decision:
    outcome: deployment
    date: '2022-01-06'
    text: Collective Peacekeeping Forces sent for a limited time to guard state and military sites; Russian commander
      (Serdyukov).
  troops:
    total: 2500
    contributors:
      RUS: parts of 45th spetsnaz brigade, 98th division, 31st brigade (the bulk)
      BLR: one company of the 103rd brigade
      KGZ: 150 and 19 vehicles
      TJK: about 200
      ARM: about 100
  positions:
    KAZ:
      position: for
    RUS:
      position: for
    BLR:
      position: for
    ARM:
      position: for
      on: peacekeepers
      note: chair; opened consultations at once
    TJK:
      position: for
      on: peacekeepers
      note: both chambers agreed
    KGZ:
      position: reluctant
      on: peacekeepers
      note: 39 of 90 deputies on 6 January, no quorum; approved 7 January; guard duty only
  sources:
  - Wikipedia (page on the CSTO)
  - Clipper Media News (2022-03-25)
  - https://en.armradio.am/2022/01/06/csto-peacekeeping-forces-deployed-to-kazakhstan/
  - https://en.armradio.am/2022/01/07/kyrgyzstan-to-send-150-peacekeepers-to-kazakhstan-as-part-of-csto-mission/
  - https://pledgetimes.com/csto-will-send-peacekeepers-to-kazakhstan/ (2022-01-05/06)
  - >-
    https://sputniknews.com/20220106/csto-to-dispatch-2500-peacekeepers-to-kazakhstan-number-can-be-increased-secretary-general-says-1092073012.html
  - https://qazaqtv.com/amp/en/news/society/16550-csto-peacekeepers-to-leave-kazakhstan-today (2022-01-13)
  - https://tvpworld.com/57934280/csto-forces-withdraw-from-kazakhstan-russian-def-min (2022-01-13)
  - https://en.armradio.am/2022/01/13/withdrawal-of-csto-peacekeepers-from-kazakhstan-to-be-completed-on-january-19/
  - https://rinj.press/2022-fpmag/february/ukraine-solution-csto-peacekeepers-to-eastern-regions-of-ukraine-now/
    (more than 2,000 and 250 units of equipment)
  - https://qazet.az/en/kyrgyz-parliament-fails-to-reach-quorum-for-sending-peacekeepers-to-kazakhstan (2022-01-06)
  - >-
    https://kloop.kg/blog/2022/01/06/odnim-kadrom-deputaty-zhogorku-kenesha-ne-smogli-sobratsya-na-chrezvychajnoe-zasedanie-po-situatsii-v-kazahstane/
    (Kloop, 39 deputies registered)
  - >-
    https://asiaplus.news/en/news/tajikistan/security/20220106/tajikistan-reportedly-intends-to-send-about-200-peacekeepers-to-kazakhstan
  - https://247newsagency.com/opinion/42055.html (Tajik and Kyrgyz parliaments; Serdyukov command)
  - https://tass.ru/armiya-i-opk/13368629/amp (2022-01-07, Russian units)
  - https://ria24.today/news/stalo-izvestno-kakih-belorusskih-voennyh/11447994 (Belarusian company of 103rd brigade)
  - https://www.primeminister.am/en/press-release/item/2022/01/10/Nikol-Pashinyan-CSTO/
  confidence: high
  notes: >-
    Totals differ: 2,000 (Wikipedia (2024)), about 2,000 (Kazakh TV), more than 2,000 with 250 vehicles, about 2,500 (Zas, J.
    Porteous, Clipper Media News, 25 March 2022). Withdrawal began 11 January (Wikipedia (2024)) or 13 January (Kazakh and Polish
    TV).
  background_facts:
  - fact: A figure of 2,030 troops and 250 items of equipment is often cited.
    source: background
    confidence: medium
- id: unsc_debate_2022
  date: '2022-02-16'
  end_date: null
  type: partnership
  title: UN Security Council debate on cooperation with the CSTO
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: RUS
  requested: null
  instrument: null
  decision:
    outcome: statement
    date: '2022-02-16'
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    RUS:
      position: for
  sources:
  - Clipper Media News (2022-03-25)
  confidence: high
  notes: Earlier debates 2016-10-28 and 2019-09-25. United States and United Kingdom sceptical.
- id: donbas_2022
  date: '2022-02-19'
  end_date: null
  type: crisis
  title: Secretary General names conditions for Donbas peacekeepers
  target: UKR
  cause:
    kind: external state
    aggressor: RUS and separatists
  on_treaty_territory: false
  requested_by: null
  requested: null
  instrument: peacekeeping
  decision:
    outcome: none
    date: null
    text: 'Conditions: Ukrainian goodwill, UN Security Council mandate, need, support of all member governments.'
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Clipper Media News (2022-03-25)
  - https://tass.com/world/1406467 (TASS, 2022-02-19, Zas interview)
  - https://www.rt.com/russia/549998-russian-led-military-bloc-donbass/ (2022-02-19)
  - https://gifizo.com/2022/02/19/collective-security-treaty-considers-sending-peacekeepers-to-ukraine/ (17,000
    and about 4,000 troops)
  confidence: high
- id: ukraine_2022
  date: '2022-02-24'
  end_date: null
  type: crisis
  title: Full invasion of Ukraine
  target: UKR
  cause:
    kind: external state
    aggressor: RUS
  on_treaty_territory: false
  requested_by: RUS (reported, bilateral)
  requested: null
  instrument: none
  decision:
    outcome: none
    date: null
    text: No CSTO part. Belarus let Russian forces use its land. Kazakhstan reported to have refused troops and
      denied any request.
  troops:
    total: null
    contributors: {}
  positions:
    RUS:
      position: for
    BLR:
      position: reluctant
      note: hosted Russian forces, sent none
    KAZ:
      position: against
      note: no request received; UN mandate needed
    ARM:
      position: neutral
      note: not an ally of Russia in this war
    KGZ:
      position: neutral
    TJK:
      position: neutral
  sources:
  - Wikipedia (page on the CSTO)
  - https://rebuildu.org/en/2022/02/27/kazakh-refuses-to-join-invasion-of-ukraine/ (reports NBC)
  - https://www.urdupoint.com/en/world/request-to-send-kazakh-military-to-ukraine-no-1497537.html (2022-04-15)
  confidence: high
- id: arm_skips_exercise_2022
  date: 2022-09
  end_date: null
  type: boycott
  title: Armenia skips the KSOR drill in Kazakhstan
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: ARM
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: absent
  sources:
  - https://whatsnew2day.com/kyrgyzstan-cancels-russian-led-military-drill-on-its-land/ (2022-10-09)
  - http://inozpress.kg/en/kyrgyzstan-complicates-situation-in-csto-and-relations-with-russia/ (October 2022)
  confidence: high
- id: armenia_sept_2022
  date: '2022-09-13'
  end_date: '2022-09-15'
  ended: frozen_line
  type: crisis
  title: Azerbaijani attack on Armenia
  target: ARM
  cause:
    kind: external state
    aggressor: AZE
  on_treaty_territory: true
  requested_by: ARM
  requested: military aid (Article 4)
  instrument: Article 4, mission
  decision:
    outcome: mission
    date: '2022-09-13'
    text: Fact finding missions (Secretary General, Joint Staff chief) from 2022-09-15; extraordinary session 2022-10-28;
      at Yerevan 2022-11-23 the aid decision and the declaration stayed unsigned.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: for
      note: then refused to sign texts with no naming of the aggressor
    BLR:
      position: against
      on: collective_defence
      note: Azerbaijan is no enemy
    KAZ:
      position: reluctant
      on: collective_defence
      note: no troops
    KGZ:
      position: reluctant
    TJK:
      position: reluctant
    RUS:
      position: reluctant
      on: collective_defence
      note: offered monitors, 2022-10-12
  sources:
  - Wikipedia (page on the CSTO)
  - https://azatutyun.am/a/32101839.html (October 2022)
  - https://azatutyun.am/amp/32113998.html (November 2022, Lukashenko)
  - https://jam-news.net/csto-decides-to-take-steps-to-help-armenia-but-which-steps-are-unknown/ (2022-10-29)
  - https://socialbites.ca/politics/119445 (2022-11-23 summit, 15 of 17 drafts agreed)
  - >-
    https://novayagazeta.eu/articles/2022/09/13/armenia-calls-for-help-from-russia-un-security-council-and-csto-after-hostilities-with-azerbaijan-news
  - https://azatutyun.am/amp/32693950.html (2023-11-21)
  confidence: high
- id: kyrgyz_tajik_sept_2022
  date: '2022-09-14'
  end_date: '2022-09-25'
  ended: settled
  type: crisis
  title: Kyrgyz-Tajik border war of September 2022
  target: KGZ, TJK
  cause:
    kind: external state
    aggressor: member against member
  on_treaty_territory: true
  requested_by: KGZ
  requested: mechanism against attacks between members; peacekeepers on the border (October)
  instrument: statement
  decision:
    outcome: statement
    date: '2022-09-16'
    text: Calls and offers of mediation only.
  troops:
    total: null
    contributors: {}
  positions:
    KGZ:
      position: for
    TJK:
      position: against
  sources:
  - https://tass.com/world/1508373 (TASS, 2022-09-16)
  - http://inozpress.kg/en/events-on-the-border-of-kyrgyzstan-and-tajikistan-csto-reaction/ (September 2022)
  - http://inozpress.kg/en/kyrgyzstan-complicates-situation-in-csto-and-relations-with-russia/ (October 2022)
  - http://inozpress.kg/en/kyrgyzstan-call-on-csto-to-change-statutory-documents-to-prevent-armed-incursions/ (2022-10-08)
  - https://newstopics.coron.tech/news/204704202236107140993 (bne IntelliNews headline, October 2022)
  - Wikipedia (page on the CSTO)
  confidence: high
- id: kgz_cancels_exercise_2022
  date: '2022-10-09'
  end_date: null
  type: boycott
  title: Kyrgyzstan calls off Indestructible Brotherhood 2022
  target: TJK
  cause:
    kind: dispute between members
    aggressor: null
  on_treaty_territory: null
  requested_by: KGZ
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    KGZ:
      position: absent
  sources:
  - https://whatsnew2day.com/kyrgyzstan-cancels-russian-led-military-drill-on-its-land/ (2022-10-09)
  - >-
    https://asiaplustj.info/en/news/tajikistan/security/20221010/kyrgyzstan-cancels-planned-military-exercise-for-csto-military-personnel
  - https://tass.com/world/1522533 (TASS, 2022-10-14)
  confidence: high
- id: arm_recalls_2023
  date: '2023'
  end_date: null
  type: boycott
  title: Armenia recalls its envoy and leaves its deputy post empty
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: ARM
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: absent
  sources:
  - https://massispost.com/2024/05/foreign-ministry-armenia-will-not-finance-csto-activities/ (2024-05-09)
  - https://tass.com/world/1706045 (TASS, 2023-11-14)
  confidence: high
- id: arm_refuses_host_2023
  date: '2023-01-10'
  end_date: null
  type: boycott
  title: Armenia refuses to host the 2023 exercise
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: ARM
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: absent
  sources:
  - Wikipedia (page on the CSTO)
  - >-
    https://en.newizv.ru/news/2023-02-14/the-csto-indestructible-brotherhood-exercises-will-be-held-in-kyrgyzstan-instead-of-armenia-397305
  confidence: high
- id: lavrov_mission_2023
  date: '2023-02-02'
  end_date: null
  type: mission
  title: Mission to the Armenian border offered within one or two days
  target: ARM
  cause:
    kind: external state
    aggressor: AZE
  on_treaty_territory: true
  requested_by: RUS (offer)
  requested: null
  instrument: mission
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    RUS:
      position: for
    ARM:
      position: against
      note: wanted the aggressor named
  sources:
  - Wikipedia (page on the CSTO)
  - https://azatutyun.am/amp/32693950.html (2023-11-21)
  confidence: high
- id: blr_admits_2023
  date: '2023-06-20'
  end_date: null
  type: statement
  title: Lukashenko calls Armenian and Kyrgyz complaints justified
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: null
  decision:
    outcome: statement
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    BLR:
      position: for
  sources:
  - https://armenianclub.com/2023/06/21/yerevan-underscores-imperative-of-response-by-csto-to-bakus-aggression (2023-06-21)
  confidence: high
- id: wagner_2023
  date: '2023-06-24'
  end_date: '2023-06-24'
  ended: settled
  type: crisis
  title: Wagner mutiny
  target: RUS
  cause:
    kind: internal unrest
    aggressor: Wagner PMC
  on_treaty_territory: true
  requested_by: null
  requested: null
  instrument: none
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    KAZ:
      position: neutral
      on: peacekeepers
      note: internal affair of Russia
    BLR:
      position: for
      on: mediation
      note: brokered the end
  sources:
  - https://en.newizv.ru/news/2023-06-26/russia-did-not-ask-for-csto-assistance-during-the-wagner-pmcs-mutiny-411513
  - >-
    https://www.deccanherald.com/international/world-news-politics/kazakh-leader-speaks-to-putin-amid-wagner-groups-mutiny-1230821.html
    (Reuters, 2023-06-24)
  - https://sputnikglobe.com/20230624/foreign-leaders-express-solidarity-with-russia-amid-wagner-mutiny-1111445545.html
  confidence: high
- id: karabakh_2023
  date: '2023-09-19'
  end_date: '2023-09-20'
  ended: territory_lost
  type: crisis
  title: Azerbaijan takes Karabakh
  target: ARM
  cause:
    kind: external state
    aggressor: AZE
  on_treaty_territory: false
  requested_by: null
  requested: null
  instrument: none
  decision:
    outcome: none
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  - https://tass.com/world/1706045 (TASS, 2023-11-14)
  confidence: high
- id: crisis_rules_2023
  date: '2023-11-23'
  end_date: null
  type: charter_change
  title: New provision on crisis response and on collective decisions about forces
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: council session
  decision:
    outcome: rules
    date: '2023-11-23'
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
    ARM:
      position: absent
  sources:
  - https://www.azatutyun.am/a/32697910.html (2023-11-24)
  - https://rferl.org/amp/armenia-csto-summit-belarus-russia/32697282.html (2023-11-23)
  confidence: high
- id: arm_skips_minsk_2023
  date: '2023-11-23'
  end_date: null
  type: boycott
  title: Armenia stays away from the Minsk summit
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: ARM
  requested: null
  instrument: null
  decision:
    outcome: limited format
    date: '2023-11-23'
    text: Belarus admitted no quorum but held decisions valid after papers are passed to Armenia.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: absent
    BLR:
      position: for
    KAZ:
      position: for
    KGZ:
      position: for
    RUS:
      position: for
    TJK:
      position: for
  sources:
  - https://rferl.org/amp/armenia-csto-summit-belarus-russia/32697282.html (2023-11-23)
  - https://www.azatutyun.am/a/32697910.html (2023-11-24)
  - https://azatutyun.am/amp/32693950.html (2023-11-21)
  confidence: high
- id: arm_freeze_2024
  date: '2024-02-22'
  end_date: null
  type: membership
  title: Armenia freezes participation in practice
  target: ARM
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: ARM
  requested: null
  instrument: null
  decision:
    outcome: freeze
    date: '2024-02-23'
    text: No formal notice; the Kremlin says the Charter knows no frozen membership.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: absent
  sources:
  - Wikipedia (page on the CSTO)
  - https://fip.am/en/25696 (2024)
  - https://rferl.org/amp/armenia-csto-budget-russia-pashinian-putin/32938561.html (2024-05-08)
  confidence: high
- id: arm_no_dues_2024
  date: '2024-05-08'
  end_date: null
  type: membership
  title: Armenia stops paying
  target: ARM
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: ARM
  requested: null
  instrument: null
  decision:
    outcome: arrears
    date: '2024-05-08'
    text: Does not join the 2024 budget decision, does not object to its adoption in limited format. Contribution
      set at 53.22 million rubles.
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: abstain
  sources:
  - Wikipedia (page on the CSTO)
  - https://rferl.org/amp/armenia-csto-budget-russia-pashinian-putin/32938561.html (2024-05-08)
  - https://massispost.com/2024/05/foreign-ministry-armenia-will-not-finance-csto-activities/ (2024-05-09)
  - 'https://www.atelier-des-vignerons.fr/2024/trend/hsuses/Am18382KIN1914550273GAN/ (reprint: Armenian contribution
    2024 was 53.22 million rubles)'
  confidence: high
- id: arm_exit_words_2024
  date: '2024-06-12'
  end_date: '2024-12-04'
  type: membership
  title: Armenia says it will leave at an unnamed date
  target: ARM
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: ARM
  requested: null
  instrument: null
  decision:
    outcome: none
    date: null
    text: '2024-12-04: point of no return passed, says the prime minister. No Article 19 notice given.'
  troops:
    total: null
    contributors: {}
  positions: {}
  sources:
  - Wikipedia (page on the CSTO)
  - https://caucasuswatch.de/en/news/russian-mfa-comments-on-armenias-potential-csto-exit-cites-charter.html (Russian
    MFA on Charter Article 19)
  - https://panarmenian.net/m/eng/news/320153 (Pankin on arrears by 2026-01-01)
  confidence: high
- id: kursk_2024
  date: '2024-08-06'
  end_date: null
  type: crisis
  title: Ukrainian incursion into Kursk
  target: RUS
  cause:
    kind: external state
    aggressor: UKR
  on_treaty_territory: true
  requested_by: null
  requested: null
  instrument: none
  decision:
    outcome: none
    date: null
    text: 'Secretariat: no Russian request; a new stage in the zone of responsibility; decisions on collective forces
      are by consensus.'
  troops:
    total: null
    contributors: {}
  positions:
    RUS:
      position: neutral
      note: did not ask
    ARM:
      position: neutral
    BLR:
      position: neutral
    KAZ:
      position: neutral
    KGZ:
      position: neutral
    TJK:
      position: neutral
  sources:
  - Wikipedia (page on the CSTO)
  - https://newsukraine.rbc.ua/news/russia-did-not-request-csto-assistance-amid-1723653094.html (2024-08-14)
  - https://news.am/eng/news/838374.html (2024-08-16)
  - https://thediplomat.com/2024/08/a-coordinated-silence-in-central-asia-amid-ukraines-kursk-incursion
  confidence: high
- id: kaz_status_proposal_2024
  date: 2024-10
  end_date: null
  type: charter_change
  title: Kazakhstan proposes to narrow when formations may enter another member
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: KAZ
  requested: null
  instrument: null
  decision:
    outcome: pending
    date: null
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    KAZ:
      position: for
  sources:
  - >-
    https://www.asiaplustj.info/en/news/world/20241022/kazakhstan-offers-amendments-to-the-agreement-on-the-status-of-the-csto-formations
  confidence: medium
- id: astana_2024
  date: '2024-11-28'
  end_date: null
  type: statement
  title: 'Astana summit: Putin says no duty arose in Karabakh'
  target: null
  cause:
    kind: null
    aggressor: null
  on_treaty_territory: null
  requested_by: null
  requested: null
  instrument: null
  decision:
    outcome: statement
    date: '2024-11-28'
    text: null
  troops:
    total: null
    contributors: {}
  positions:
    ARM:
      position: absent
  sources:
  - https://caliber.az/en/post/putin-csto-not-obliged-to-intervene-in-nagorno-karabakh-conflict (2024-11-28)
  confidence: high
