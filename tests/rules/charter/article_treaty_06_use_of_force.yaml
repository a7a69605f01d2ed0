- id: 6.1-force-is-for-the-council
  name: troops are a matter of the use of force, decided by that procedure and no other
  given:
    council: {use_of_force: {rule: simple_majority}, aid: {rule: unanimity}}
    answers: {votes: {KAZ: "no"}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: peacekeepers
    live: 3
  expect: {rulings: ["peacekeepers: adopted"]}
- id: 6.1-aid-is-another-matter
  name: the same votes on material aid meet the procedure on aid
  given:
    council: {use_of_force: {rule: simple_majority}, aid: {rule: unanimity}}
    answers: {votes: {KAZ: "no"}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: material_aid
    live: 3
  expect: {rulings: ["material_aid: objection"]}
- id: 6.1-motion-waits-for-its-day
  name: a request is voted on after the time to consider it
  given: {day: 2015-06-01, law: {days: 3}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: peacekeepers, live: 10}
  expect: {told_on: {appeal made: 2015-06-01, proposal opened: 2015-06-01, proposal passed: 2015-06-04, force mobilised: 2015-06-04}}
- id: 6.1-kazakhstan-asked-and-decided
  name: with a day to consider, what is asked on the 5th is decided on the 6th (January 2022)
  given:
    day: 2022-01-05
    law: {in_case_of: {revolt: peacekeepers, terror: force}, days: 1, mandate_days: 14}
    crisis: {kind: unrest, target: KAZ, intensity: 0.8}
    appeal: peacekeepers
    live: 20
  expect:
    told_on: {appeal made: 2022-01-05, proposal passed: 2022-01-06}
    deployment: {planned: 2400.0, task: guard, mandate_until: 2022-01-20}
- id: 6.2-off-member-land-without-a-mandate
  name: peacekeepers off member land need a mandate even when the host consents (Donbas 2015)
  given: {day: 2015-03-19, crisis: {kind: insurgency, target: UKR, asked: false, host_consents: true}}
  expect: {admissible: {peacekeepers: no mandate of the arbiter (Treaty 6)}}
- id: 6.2-off-member-land-with-a-mandate
  name: with mandate and consent they are admissible
  given: {crisis: {kind: insurgency, target: UKR, asked: false, host_consents: true, mandated: true}}
  expect: {admissible: {peacekeepers: true}}
- id: 6.2-charter-without-the-mandate-clause
  name: a charter that asks for no mandate needs only the host
  given: {law: {in_case_of: {abroad: {may: [peacekeepers], needs: [consent]}}}, crisis: {kind: insurgency, target: UKR, asked: false, host_consents: true}}
  expect: {admissible: {peacekeepers: true}}
- id: 6.2-on-member-land-no-mandate
  name: on member land no mandate is needed (Kazakhstan 2022)
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}}, crisis: {kind: unrest, target: KAZ}}
  expect: {admissible: {peacekeepers: true}}
- id: 6.2-only-peacekeepers-go-off-member-land
  name: a mandate opens the way to peacekeepers, not to other troops
  given: {crisis: {kind: insurgency, target: UKR, asked: false, host_consents: true, mandated: true}}
  expect: {admissible: {collective_defence: not a member, rapid_reaction_force: not a member}}
- id: 6.2-member-fighting-abroad
  name: peacekeepers on a member's front abroad need the mandate too (Syria 2017)
  given: {crisis: {kind: insurgency, target: RUS, treaty_territory: false, host_consents: true}}
  expect: {admissible: {peacekeepers: no mandate of the arbiter}}
- id: 6.3-mandate-is-asked-of-the-arbiter
  name: when the host consents, the mandate goes before the arbiter's council
  given: {crisis: {kind: insurgency, target: UKR, asked: false}, offer: true, live: 10}
  expect:
    mandates_sought: 1
    rulings: ["peacekeepers: adopted", "peacekeepers: adopted"]
    crisis: {mandated: 1}
    granted: peacekeepers
    told: {mandate granted: 1, host consented: 1, casus foederis: 1}
- id: 6.3-great-power-vetoes-the-mandate
  name: a great power's no in the arbiter's council is a veto, and the offer ends
  given:
    answers: {votes in UN: {USA: "no"}}
    crisis: {kind: insurgency, target: UKR, asked: false}
    offer: true
    live: 10
  expect:
    rulings:
      - "peacekeepers: vetoed"
      - "peacekeepers: no mandate of the arbiter"
      - "material_aid: not a member"
      - "statement: not a member"
      - "consultation: not a member"
    granted: none
    told: {mandate refused: 1, force mobilised: 0}
- id: 6.3-other-no-is-no-veto
  name: under a majority in the arbiter's council another state's no does not decide
  given:
    council elsewhere: {of: UN, use_of_force: {rule: qualified_majority, majority: 0.6}}
    answers: {votes in UN: {AZE: "no"}}
    crisis: {kind: insurgency, target: UKR, asked: false}
    offer: true
    live: 10
  expect: {crisis: {mandated: 1}, granted: peacekeepers}
- id: 6.3-no-arbiter-no-mandate
  name: without an arbiter nobody can give the mandate
  given: {law: {arbiter: -1}, crisis: {kind: insurgency, target: UKR, asked: false}, offer: true, live: 10}
  expect: {mandates_sought: 0, granted: none, told: {appeal inadmissible: 4}}
- id: 6.3-arbiter-without-members
  name: an arbiter without members cannot decide
  given: {law: {arbiter: SCO}, crisis: {kind: insurgency, target: UKR, asked: false}, offer: true, live: 10}
  expect: {mandates_sought: 0, granted: none}
- id: 6.1-mission-is-aid-not-a-statement
  name: a mission is decided as aid, a statement as a statement
  given:
    council: {aid: {rule: unanimity}, statement: {rule: consensus}}
    answers: {votes: {KAZ: abstain}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: mission
    live: 6
  expect: {rulings: ["mission: not_enough_yes", "statement: adopted"]}
- id: 6.3-arbiter-that-is-not-in-force
  name: an arbiter that does not exist yet cannot decide
  given: {organisations: {UN: {in_force: 2030-01-01}}, crisis: {kind: insurgency, target: UKR, asked: false}, offer: true, live: 10}
  expect: {mandates_sought: 0, granted: none}
- id: 6.3-arbiter-in-its-own-cause
  name: an organisation named as its own arbiter cannot give itself a mandate
  given: {law: {arbiter: CSTO}, crisis: {kind: insurgency, target: UKR, asked: false}, offer: true, live: 10}
  expect: {granted: none, told: {proposal opened: 0}}
- id: 6.1-one-objection-to-force
  name: under consensus one member's objection keeps the troops at home
  given: {answers: {votes: {KAZ: "no"}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: peacekeepers, live: 3}
  expect: {rulings: ["peacekeepers: objection"], ruling: {article: Charter 12, "no": 1, last: 0}, told: {force mobilised: 0}}
