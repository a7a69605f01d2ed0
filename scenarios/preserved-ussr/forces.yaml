# yaml-language-server: $schema=../scenario.schema.json
# Units assigned to the alliance's forces: those of real-timeline/forces.yaml, as early as this scenario has the forces.

units:
  crrf-airborne:
    organisation: CSTO
    owner: RUS
    name: "98th Guards airborne division, Ivanovo"
    force: force
    personnel: 5500
    since: 1996-05-17
    readiness: 0.60
    source: "ksor.yaml: 8,000 for division and brigade; split by background; readiness judgement"
  crrf-ulyanovsk:
    organisation: CSTO
    owner: RUS
    name: "31st Guards air assault brigade, Ulyanovsk"
    force: force
    personnel: 2500
    since: 1996-05-17
    readiness: 0.60
    source: "ksor.yaml"
  crrf-kazakhstan:
    organisation: CSTO
    owner: KAZ
    name: "37th air assault brigade and interior units"
    force: force
    personnel: 4000
    since: 1996-05-17
    readiness: 0.55
    source: "ksor.yaml: 4,000 in all"
  crrf-belarus:
    organisation: CSTO
    owner: BLR
    name: "special forces brigade with interior and emergency teams"
    force: force
    personnel: 2140
    since: 1996-05-17
    readiness: 0.55
    source: "ksor.yaml: 2,140"
  crrf-armenia:
    organisation: CSTO
    owner: ARM
    name: "infantry battalion"
    force: force
    personnel: 400
    since: 1996-05-17
    readiness: 0.55
    source: "ksor.yaml: a battalion is 300 to 500"
  crrf-kyrgyzstan:
    organisation: CSTO
    owner: KGZ
    name: "infantry battalion"
    force: force
    personnel: 400
    since: 1996-05-17
    readiness: 0.45
    source: "ksor.yaml"
  crrf-tajikistan:
    organisation: CSTO
    owner: TJK
    name: "infantry battalion"
    force: force
    personnel: 400
    since: 1999-01-01
    readiness: 0.45
    source: "ksor.yaml; after the civil war: judgement"
  guard-russia:
    organisation: CSTO
    owner: RUS
    name: "201st division as collective peacekeepers"
    force: peacekeepers
    personnel: 6000
    since: 1993-09-24
    readiness: 0.70
    source: "decisions.yaml tajik_civil_war: some 8,000; 6,000 in forces.yaml"
  guard-kazakhstan:
    organisation: CSTO
    owner: KAZ
    name: "peacekeeping battalion, later Kazbrig"
    force: peacekeepers
    personnel: 600
    since: 1993-09-24
    readiness: 0.55
    source: "ksor.yaml, within the total"
  guard-belarus:
    organisation: CSTO
    owner: BLR
    name: "peacekeeping company"
    force: peacekeepers
    personnel: 300
    since: 1996-01-01
    readiness: 0.60
    source: "ksor.yaml: one company in 2022; the rest is a judgement"
  guard-armenia:
    organisation: CSTO
    owner: ARM
    name: "peacekeeping battalion"
    force: peacekeepers
    personnel: 250
    since: 2001-01-01
    readiness: 0.60
    source: "ksor.yaml: 100 in 2022; the rest is a judgement"
  guard-kyrgyzstan:
    organisation: CSTO
    owner: KGZ
    name: "peacekeeping company"
    force: peacekeepers
    personnel: 250
    since: 1993-09-24
    readiness: 0.45
    source: "ksor.yaml: 150 in 2022; the rest is a judgement"
  guard-tajikistan:
    organisation: CSTO
    owner: TJK
    name: "peacekeeping battalion"
    force: peacekeepers
    personnel: 300
    since: 1999-01-01
    readiness: 0.50
    source: "ksor.yaml: 200 in 2022; the rest is a judgement"
  guard-uss-russia:
    organisation: USS
    owner: UNI
    name: "Union interior troops"
    force: peacekeepers
    personnel: 5000
    since: 1991-12-09
    readiness: 0.60
    source: "judgement: a division of the troops that were the Soviet interior ministry's"
  guard-uss-kazakhstan:
    organisation: USS
    owner: KAZ
    name: "Kazakh interior brigade"
    force: peacekeepers
    personnel: 600
    since: 1991-12-09
    readiness: 0.50
    source: "judgement"
