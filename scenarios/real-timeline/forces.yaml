# yaml-language-server: $schema=../scenario.schema.json
# Units of collective forces, and bases on foreign land. Strengths from record/ksor.yaml unless marked.

parameters:
  ad_hoc_contingent:
    value: 0.0
    source: "decisions.yaml tajik_civil_war, kazakhstan_2022: only those served who had assigned units"

units:

  # Collective Rapid Reaction Force (KSOR), June 2009. Total reported 17,000 to 20,000, half of it Russian; what is listed here is
  # what is
  # named with its strength. Readiness: judgement, from "on permanent alert" (2022).
  ksor-98th-division:
    organisation: CSTO
    owner: RUS
    name: "98th Guards airborne division, Ivanovo"
    force: force
    personnel: 5500
    since: 2009-06-14
    readiness: 0.65
    source: "ksor.yaml: 8,000 for division and brigade; split by background"
  ksor-31st-brigade:
    organisation: CSTO
    owner: RUS
    name: "31st Guards air assault brigade, Ulyanovsk"
    force: force
    personnel: 2500
    since: 2009-06-14
    readiness: 0.65
    source: "ksor.yaml: background, 2,000 to 2,500"
  ksor-37th-brigade:
    organisation: CSTO
    owner: KAZ
    name: "37th air assault brigade, Taldykorgan"
    force: force
    personnel: 2500
    since: 2009-06-14
    readiness: 0.55
    source: "ksor.yaml: 4,000 in all; split is a judgement"
  ksor-kazakh-marines:
    organisation: CSTO
    owner: KAZ
    name: "marine battalion, with interior and security units"
    force: force
    personnel: 1500
    since: 2009-06-14
    readiness: 0.50
    source: "ksor.yaml: 4,000 in all; split is a judgement"
  ksor-belarus:
    organisation: CSTO
    owner: BLR
    name: "special forces brigade with interior, security and emergency teams"
    force: force
    personnel: 2140
    since: 2009-10-20
    readiness: 0.55
    source: "ksor.yaml: 2,140; another report says 5,000"
  ksor-armenia:
    organisation: CSTO
    owner: ARM
    name: "infantry battalion"
    force: force
    personnel: 400
    since: 2009-06-14
    readiness: 0.55
    source: "ksor.yaml: a battalion is 300 to 500"
  ksor-kyrgyzstan:
    organisation: CSTO
    owner: KGZ
    name: "infantry battalion"
    force: force
    personnel: 400
    since: 2009-06-14
    readiness: 0.45
    source: "ksor.yaml: a battalion is 300 to 500"
  ksor-tajikistan:
    organisation: CSTO
    owner: TJK
    name: "infantry battalion"
    force: force
    personnel: 400
    since: 2009-06-14
    readiness: 0.45
    source: "ksor.yaml: a battalion is 300 to 500"

  # Collective Peacekeeping Forces: 3,600 to 4,000 in all (2011 to 2022). The split is a judgement, after who sent what in January
  # 2022.
  peace-russia:
    organisation: CSTO
    owner: RUS
    name: "peacekeeping brigade of the Central Military District"
    force: peacekeepers
    personnel: 1900
    since: 2007-10-06
    readiness: 0.75
    source: "judgement within the total of ksor.yaml"
  peace-kazakhstan:
    organisation: CSTO
    owner: KAZ
    name: "Kazbrig"
    force: peacekeepers
    personnel: 600
    since: 2007-10-06
    readiness: 0.60
    source: "judgement within the total of ksor.yaml"
  peace-belarus:
    organisation: CSTO
    owner: BLR
    name: "peacekeeping company of the 103rd brigade"
    force: peacekeepers
    personnel: 300
    since: 2007-10-06
    readiness: 0.65
    source: "ksor.yaml: one company in 2022; the rest is a judgement"
  peace-armenia:
    organisation: CSTO
    owner: ARM
    name: "peacekeeping brigade"
    force: peacekeepers
    personnel: 250
    since: 2007-10-06
    readiness: 0.60
    source: "ksor.yaml: 100 in 2022; the rest is a judgement"
  peace-kyrgyzstan:
    organisation: CSTO
    owner: KGZ
    name: "peacekeeping company"
    force: peacekeepers
    personnel: 200
    since: 2007-10-06
    readiness: 0.55
    source: "ksor.yaml: 150 in 2022; the rest is a judgement"
  peace-tajikistan:
    organisation: CSTO
    owner: TJK
    name: "peacekeeping battalion"
    force: peacekeepers
    personnel: 300
    since: 2007-10-06
    readiness: 0.55
    source: "ksor.yaml: about 200 in 2022; the rest is a judgement"

  # Peacekeepers of the CIS, 1992 to 2008 (decisions.yaml tajik_civil_war, abkhazia_1994). The three Central Asian battalions were
  # named at
  # the turn to 1993, when the council had decided; here they stand ready from the first day, since a run may decide sooner.
  cis-russia-tajikistan:
    organisation: CIS
    owner: RUS
    name: "201st division as collective peacekeepers"
    force: peacekeepers
    personnel: 8000
    since: 1992-05-15
    until: 2000-09-15
    readiness: 0.70
    source: "decisions.yaml: about 8,000 peacekeepers in 1999"
  cis-russia-abkhazia:
    organisation: CIS
    owner: RUS
    name: "Russian contingent for Abkhazia"
    force: peacekeepers
    personnel: 3000
    since: 1994-06-01
    until: 2008-10-15
    readiness: 0.70
    source: "decisions.yaml: 3,000 (1996), 1,500 (2002)"
  cis-kazakhstan:
    organisation: CIS
    owner: KAZ
    name: "battalion on the Tajik border"
    force: peacekeepers
    personnel: 500
    since: 1992-05-15
    until: 2001-02-28
    readiness: 0.45
    source: "decisions.yaml: background, a battalion in the first years"
  cis-kyrgyzstan:
    organisation: CIS
    owner: KGZ
    name: "battalion on the Tajik border"
    force: peacekeepers
    personnel: 300
    since: 1992-05-15
    until: 1999-01-31
    readiness: 0.35
    source: "decisions.yaml: agreed battalion absent by 1999"
  cis-uzbekistan:
    organisation: CIS
    owner: UZB
    name: "battalion in Tajikistan"
    force: peacekeepers
    personnel: 500
    since: 1992-05-15
    until: 1998-11-30
    readiness: 0.45
    source: "decisions.yaml: agreed battalion absent by 1999"

# What the Soviet army left stands since before the first day of any scenario that begins here.
# The `combat` shares are judgements: ground troops count, and the staff of airfields, ships, radars and ranges does not.
bases:

  gyumri:
    name: "102nd base, Gyumri and Yerevan"
    host: ARM
    holder: RUS
    since: 1995-03-16
    personnel: 3500
    combat: 0.5
    source: "ksor.yaml: 3,083 to 10,000 by source; day by background"
  gyumri-before:
    name: "Russian garrison at Gyumri"
    host: ARM
    holder: RUS
    since: 1991-08-01
    until: 1995-03-16
    personnel: 3500
    combat: 0.5
    source: "states.yaml: border guards from 1992; judgement: the division that became the base"
  base-201:
    name: "Russian garrison in Tajikistan"  # the 201st division, from 2004 a base, at Dushanbe, Bokhtar and Kulob
    host: TJK
    holder: RUS
    since: 1991-08-01
    personnel: 6000
    combat: 0.7
    source: "ksor.yaml: 5,500 or 7,000"
  kant:
    name: "Kant air base (999th)"
    host: KGZ
    holder: RUS
    since: 2003-10-23
    personnel: 500
    combat: 0
    source: "ksor.yaml: 400 or 700"
  baikonur:
    name: "Baikonur and Sary-Shagan ranges"
    host: KAZ
    holder: RUS
    since: 1991-08-01
    personnel: 1500
    combat: 0
    source: "states.yaml (lease of 1994); the strength is a judgement"
  hantsavichy:
    name: "Hantsavichy radar and Vileyka station"
    host: BLR
    holder: RUS
    since: 1995-01-06
    personnel: 1500
    combat: 0
    source: "states.yaml: about 1,500; day by background"
  belarus-staging:
    name: "Russian forces staged for the invasion of Ukraine"
    host: BLR
    holder: RUS
    since: 2022-02-10
    until: 2023-07-31
    personnel: 30000
    source: "states.yaml; decisions.yaml ukraine_2022; strength and days by background"
  gabala:
    name: "Gabala radar"
    host: AZE
    holder: RUS
    since: 1991-08-01
    until: 2012-12-10
    personnel: 900
    combat: 0
    source: "states.yaml; strength and day by background"
  karabakh-peacekeepers:
    name: "Russian peacekeepers in Karabakh, outside the Organization"
    host: AZE
    holder: RUS
    since: 2020-11-10
    until: 2024-06-12
    personnel: 1960
    source: "states.yaml; decisions.yaml karabakh_2020"
  georgian-bases:
    name: "bases at Batumi, Akhalkalaki, Vaziani and Gudauta"
    host: GEO
    holder: RUS
    since: 1991-08-01
    until: 2007-11-13
    personnel: 8000
    combat: 0.5
    source: "states.yaml; strength and day by background"
  sevastopol:
    name: "Black Sea Fleet at Sevastopol"
    host: UKR
    holder: RUS
    piece: UA-CRIMEA
    since: 1991-08-01
    until: 2014-03-18
    personnel: 15000
    combat: 0.15
    source: "states.yaml; strength by background"
  incirlik:
    name: "Incirlik"
    host: TUR
    holder: USA
    since: 1954-12-01
    personnel: 1500
    combat: 0
    source: "states.yaml; strength by background"
  manas:
    name: "Manas air base"
    host: KGZ
    holder: USA
    since: 2001-12-16
    until: 2014-06-03
    personnel: 1200
    combat: 0
    source: "ksor.yaml; days and strength by background"
  k2:
    name: "Karshi-Khanabad air base"
    host: UZB
    holder: USA
    since: 2001-11-01
    until: 2005-11-21
    personnel: 1500
    combat: 0
    source: "ksor.yaml; days and strength by background"
  transit-2021:
    name: "airfield for flights over Afghanistan"
    host: TJK
    holder: USA
    since: 2024-12-31
    personnel: 800
    combat: 0
    source: "background, confidence medium: talks of spring 2021. It never opened: the day is the end of the span"
