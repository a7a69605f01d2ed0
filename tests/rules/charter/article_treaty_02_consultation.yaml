- id: 2.1-an-office-speaks-unasked
  name: nobody has asked the council, and the secretary general calls for calm all the same (April 2021)
  given: {crisis: {kind: border_clash, target: KGZ, aggressor: TJK, asked: false}, appeal: none, office: statement, live: 1}
  expect: {rulings: ["statement: adopted"], ruling: {"yes": 0}, granted: statement, appeal: not_asked, told: {office spoke: 1}}
- id: 2.2-consultation-needs-no-vote
  name: a consultation is granted on the day it is asked for
  given: {crisis: {kind: border_clash, target: KGZ, aggressor: TJK}, appeal: consultation, live: 0}
  expect:
    rulings: ["consultation: adopted"]
    ruling: {article: Treaty 2, "yes": 0, last: 1}
    granted: consultation
    appeal: answered
    told: {proposal opened: 0}
- id: 2.2-foot-of-the-ladder
  name: whatever the council refuses, the threatened member still gets its consultation
  given: {answers: {votes: {RUS: "no"}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: statement, live: 4}
  expect: {rulings: ["statement: objection", "consultation: adopted"], granted: consultation}
- id: 2.2-any-threat-to-security
  name: pressure, trafficking and disasters are threats on which members consult
  given: {crisis: {kind: pressure, target: BLR, aggressor: RUS}}
  expect: {admissible: {consultation: true, statement: true, mission: true}}
- id: 2.2-treaty-not-in-force
  name: before the treaty is in force nothing can be asked of it, not even consultation
  given: {day: 1993-07-13, crisis: {kind: insurgency, target: TJK}}
  expect: {admissible: {consultation: not in force (Treaty 11), statement: not in force}}
- id: 2.3-mission-for-stability-after-2010
  name: since threats to stability are covered, a mission may go into a troubled member
  given: {law: {in_case_of: {revolt: aid, terror: [consultation, statement, mission, aid, force]}}, crisis: {kind: unrest, target: KGZ, external: 0.1}}
  expect: {admissible: {mission: true, material_aid: true}}
- id: 2.4-mission-for-unrest-before-2010
  name: before, a mission into a member's unrest was a domestic affair (the police of 2010)
  given: {day: 2010-07-20, crisis: {kind: unrest, target: KGZ, external: 0.1}}
  expect: {admissible: {mission: domestic affair (Treaty 4)}}
- id: 2.4-words-and-aid-before-2010
  name: before, unrest could still bring consultation, words and aid (June 2010)
  given: {day: 2010-06-11, crisis: {kind: unrest, target: KGZ, external: 0.1}}
  expect: {admissible: {consultation: true, statement: true, material_aid: true}}
- id: 2.4-june-2010-ends-in-aid
  name: the appeal of June 2010 for peacekeepers comes down to material aid
  given: {day: 2010-06-12, crisis: {kind: unrest, target: KGZ, external: 0.1}, appeal: peacekeepers, live: 4}
  expect: {rulings: ["peacekeepers: domestic affair", "material_aid: adopted"], granted: material_aid, told: {aid given: 1}}
- id: 2.4-outside-hand-opens-the-door
  name: with enough evidence of an outside hand the same mission was admissible before 2010
  given: {law: {evidence: 0.5}, crisis: {kind: insurgency, target: KGZ, external: 0.5}}
  expect: {admissible: {mission: true}}
- id: 2.4-attack-by-a-state-is-no-domestic-affair
  name: a mission after an attack by a state was never a domestic affair
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {admissible: {mission: true}}
- id: 2.3-stability-not-covered
  name: a charter that does not cover threats to stability sends no mission against terror at home
  given: {crisis: {kind: terror, target: KGZ, external: 0.1}}
  expect: {admissible: {mission: domestic affair (Treaty 4), consultation: true}}
- id: 2.3-amended-while-the-trouble-lasts
  name: the amendment of 2010 opens the same trouble to a mission
  given:
    crisis: {kind: unrest, target: KGZ, external: 0.1}
    motion: {matter: amendment, subject: in_case_of.revolt.measures, value: 31}
    live: 0
  expect: {admissible: {mission: true}}
