- id: RR.1-aggression
  name: the force repels aggression
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: rapid_reaction_force, seats: {RUS: {signed_force: 1}}, live: 3}
  expect: {granted: rapid_reaction_force, deployment: {task: repel_aggression}}
- id: RR.1-terror
  name: the force fights terror, though no state attacks and the scope is not widened
  given: {crisis: {kind: terror, target: KGZ}, appeal: rapid_reaction_force, seats: {RUS: {signed_force: 1}}, live: 3}
  expect: {granted: rapid_reaction_force, deployment: {task: counter_terror}}
- id: RR.1-terror-is-for-this-force-only
  name: where the scope is not widened, terror at home is a task of this force and of no other troops
  given: {crisis: {kind: terror, target: KGZ}}
  expect: {admissible: {rapid_reaction_force: true, peacekeepers: domestic affair, collective_defence: domestic affair}}
- id: RR.1-drugs
  name: the force fights the drug trade
  given: {crisis: {kind: trafficking, target: TJK}, appeal: rapid_reaction_force, seats: {RUS: {signed_force: 1}}, live: 3}
  expect: {deployment: {task: crime_and_drugs, planned: 960.0}}
- id: RR.1-disaster
  name: the force helps in disasters
  given: {crisis: {kind: disaster, target: ARM}, appeal: rapid_reaction_force, seats: {RUS: {signed_force: 1}}, live: 3}
  expect: {deployment: {task: disaster_relief, planned: 960.0}}
- id: RR.1-task-taken-away
  name: a force that was not given a task is not used for it
  given: {law: {in_case_of: {trafficking: aid, disaster: aid, meddling: [consultation, statement, mission, aid, peacekeepers, defence], terror: [consultation, statement, aid]}}, crisis: {kind: terror, target: KGZ, external: 0.9}}
  expect: {admissible: {rapid_reaction_force: task not among those of the force (Charter 7)}}
- id: RR.1-drugs-and-disasters-taken-away
  name: nor for drugs and disasters, and it is the missing task that is told
  given: {law: {in_case_of: {trafficking: aid, disaster: aid, meddling: [consultation, statement, mission, aid, peacekeepers, defence], terror: [consultation, statement, aid]}}, crisis: {kind: trafficking, target: TJK}}
  expect: {admissible: {rapid_reaction_force: task not among those of the force (Charter 7), peacekeepers: no armed attack (Treaty 4)}}
- id: RR.1-terror-at-home-taken-away
  name: nor against terror at home, for the same reason
  given: {law: {in_case_of: {trafficking: aid, disaster: aid, meddling: [consultation, statement, mission, aid, peacekeepers, defence], terror: [consultation, statement, aid]}}, crisis: {kind: terror, target: KGZ}}
  expect: {admissible: {rapid_reaction_force: task not among those of the force (Charter 7)}}
- id: RR.1-only-against-aggression
  name: a force only against aggression (Uzbekistan's wish of 2009) still repels one
  given: {law: {in_case_of: {trafficking: aid, disaster: aid, meddling: [consultation, statement, mission, aid, peacekeepers, defence], terror: [consultation, statement, aid]}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {admissible: {rapid_reaction_force: true}}
- id: RR.1-no-task-against-unrest
  name: unrest is none of the four tasks, even where the scope is widened
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}}, crisis: {kind: unrest, target: KAZ}}
  expect: {admissible: {rapid_reaction_force: task not among those of the force, peacekeepers: true}}
- id: RR.1-guard-as-a-fifth-task
  name: a force that may guard can be used in unrest
  given:
    law: {in_case_of: {revolt: [consultation, statement, aid, peacekeepers, force], trafficking: aid, disaster: aid, meddling: [consultation, statement, mission, aid, peacekeepers, defence], terror: [consultation, statement, aid, peacekeepers]}}
    crisis: {kind: unrest, target: KAZ}
  expect: {admissible: {rapid_reaction_force: true}}
- id: RR.1-no-task-against-pressure
  name: no task fits a gas cut
  given: {crisis: {kind: pressure, target: ARM, aggressor: AZE}}
  expect: {admissible: {rapid_reaction_force: no armed attack (Treaty 4)}}
- id: RR.2-signers-are-asked
  name: only members that signed the agreement are asked, by their units
  given:
    seats: {RUS: {signed_force: 1}, KAZ: {signed_force: 1}}
    units: {rapid_reaction_force: {RUS: 8000, KAZ: 4000, BLR: 2000}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: 0.75}
    appeal: rapid_reaction_force
    live: 3
  expect: {asked: {RUS: 4000.0, KAZ: 2000.0, BLR: false, KGZ: false}, deployment: {planned: 6000.0}}
- id: RR.2-nobody-signed
  name: a force that nobody signed up to comes to nothing
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: rapid_reaction_force, live: 4}
  expect: {deployment: {stage: gone}, granted: statement}
- id: RR.2-committed-units-must-march
  name: units of a member that signed and voted for the use must march
  given:
    seats: {RUS: {signed_force: 1}}
    answers: {contributes: {RUS: false}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: rapid_reaction_force
    live: 5
  expect: {deployment: {stage: moving}, told: {contribution refused: 0}}
- id: RR.3-reservation
  name: a member that reserved the decision may refuse (Belarus)
  given:
    seats: {RUS: {signed_force: 1}, BLR: {signed_force: 1, case_by_case: 1}}
    answers: {contributes: {BLR: false}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: rapid_reaction_force
    live: 5
  expect: {told: {contribution refused: 1}, deployment: {stage: moving}}
- id: RR.3-case-by-case
  name: a member that contributes case by case is asked without having signed (Uzbekistan 2009)
  given:
    members: [ARM, RUS, UZB]
    seats: {UZB: {case_by_case: 1}}
    units: {rapid_reaction_force: {UZB: 6400}}
    crisis: {kind: terror, target: ARM}
    appeal: rapid_reaction_force
    live: 3
  expect: {asked: {UZB: 6400.0, RUS: false}}
- id: RR.4-leading-power-bears-its-share
  name: the leading power bears its share of the cost, the others the rest by their dues
  given:
    law: {leader_pays: 0.5}
    parameters: {mobilisation_cost: 0.01, planned_rapid_reaction: 1000.0}
    seats: {RUS: {signed_force: 1}, KAZ: {signed_force: 1, dues_share: 0.3}, BLR: {signed_force: 1, dues_share: 0.1}}
    units: {rapid_reaction_force: {RUS: 600, KAZ: 200, BLR: 200}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: 1.0}
    appeal: rapid_reaction_force
    live: 5
  expect:
    deployment: {troops: 1000.0, cost: 10.0}
    states: {RUS: {treasury: 495.0}, KAZ: {treasury: 496.25}, BLR: {treasury: 498.75}, KGZ: {treasury: 500.0}}
- id: RR.4-alone-it-bears-all
  name: when it goes alone it bears all
  given:
    parameters: {mobilisation_cost: 0.01, planned_rapid_reaction: 1000.0}
    seats: {RUS: {signed_force: 1}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: 1.0}
    appeal: rapid_reaction_force
    live: 5
  expect: {states: {RUS: {treasury: 490.0}, KAZ: {treasury: 500.0}}}
- id: RR.3-without-reservation-it-may-not
  name: without the reservation the same member's refusal counts for nothing
  given:
    seats: {RUS: {signed_force: 1}, BLR: {signed_force: 1}}
    answers: {contributes: {BLR: false}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: rapid_reaction_force
    live: 5
  expect: {told: {contribution refused: 0}}
- id: RR.2-signed-but-abstained
  name: a member that signed and did not vote for the use may refuse
  given:
    seats: {RUS: {signed_force: 1}, KAZ: {signed_force: 1}}
    answers: {votes: {KAZ: abstain}, contributes: {KAZ: false}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: rapid_reaction_force
    live: 5
  expect: {told: {contribution refused: 1}}
- id: RR.4-leading-power-that-sends-nobody
  name: the leading power bears its share though it sends nobody
  given:
    law: {leader_pays: 0.5}
    parameters: {mobilisation_cost: 0.01, planned_rapid_reaction: 1000.0}
    seats: {KAZ: {signed_force: 1, dues_share: 0.1}}
    units: {rapid_reaction_force: {KAZ: 1000}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: 1.0}
    appeal: rapid_reaction_force
    live: 5
  expect: {states: {RUS: {treasury: 495.0}, KAZ: {treasury: 495.0}}}
- id: RR.4-nobody-leads
  name: where nobody leads the contributors bear all
  given:
    organisations: {CSTO: {leading: -1}}
    parameters: {mobilisation_cost: 0.01, planned_rapid_reaction: 1000.0}
    seats: {KAZ: {signed_force: 1, dues_share: 0.3}, BLR: {signed_force: 1, dues_share: 0.1}}
    units: {rapid_reaction_force: {KAZ: 500, BLR: 500}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: 1.0}
    appeal: rapid_reaction_force
    live: 5
  expect: {states: {KAZ: {treasury: 492.5}, BLR: {treasury: 497.5}, RUS: {treasury: 500.0}}}
- id: RR.2-force-of-the-charter
  name: where the charter fixes the force, a member that signed nothing is asked too
  given:
    law: {force_men: 9000, force_readiness: 0.9, force_station: -1}
    crisis: {kind: terror, target: KGZ}
    appeal: rapid_reaction_force
    live: 3
  expect: {granted: rapid_reaction_force, deployment: {task: counter_terror}}
- id: RR.2-force-abolished
  name: a charter that gives the force no men has none to send
  given: {law: {force_men: 0}, crisis: {kind: terror, target: KGZ}, appeal: rapid_reaction_force, seats: {RUS: {signed_force: 1}}, live: 3}
  expect: {told: {force mobilised: 0}}
