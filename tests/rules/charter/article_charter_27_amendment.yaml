- id: 27.1-amendment-adopted
  name: the council widens the scope to threats from within (December 2010)
  given: {day: 2010-12-10, motion: {matter: amendment, subject: in_case_of.revolt.measures, value: 127}, live: 0}
  expect: {in_case_of: {revolt: force}, told: {charter amended: 1}}
- id: 27.1-amendment-objected-to
  name: one objection keeps the law as it was
  given: {answers: {votes: {UZB: "no", TJK: "no"}}, motion: {matter: amendment, subject: in_case_of.revolt.measures, value: 127}, live: 0}
  expect: {in_case_of: {revolt: aid}, ruling: {verdict: objection}, told: {charter amended: 0}}
- id: 27.1-amendment-by-ballot
  name: under a ballot the same vote amends it
  given:
    council: {amendment: {rule: qualified_majority, majority: 0.667}}
    answers: {votes: {TJK: "no"}}
    motion: {matter: amendment, subject: in_case_of.revolt.measures, value: 127}
    live: 0
  expect: {in_case_of: {revolt: force}}
- id: 27.1-no-such-clause
  name: a clause that does not exist cannot be amended
  given: {motion: {matter: amendment, subject: 9999, value: 1}, live: 0}
  expect: {ruling: {reason: unknown to the charter, article: Charter 27}, told: {charter amended: 0}}
- id: 27.2-takes-effect-at-once
  name: what was refused in the morning is admissible after the amendment
  given: {crisis: {kind: unrest, target: KGZ}, motion: {matter: amendment, subject: in_case_of.revolt.measures, value: 127}, live: 0}
  expect: {admissible: {peacekeepers: true}}
- id: 27.2-measure-with-a-fraction
  name: a clause that holds a measure takes fractions
  given: {motion: {matter: amendment, subject: evidence, value: 0.35}, live: 0}
  expect: {law: {evidence: 0.35}}
- id: 27.2-base-rule-of-2011
  name: the consent to foreign bases came in by amendment
  given: {day: 2011-12-20, motion: {matter: amendment, subject: base_consent, value: 1}, live: 0}
  expect: {law: {base_consent: 1}}
- id: 27.2-notice
  name: a longer notice binds those that leave later
  given: {motion: {matter: amendment, subject: exit_months, value: 12}, live: 0, and_then: {moves: {ARM: give_notice}, live: 0}}
  expect: {law: {exit_months: 12.0}, seats: {ARM: {leaves_on: 2016-06-02}}}
- id: 27.3-council-amends-its-own-procedure
  name: the council replaces consensus by a ballot on the use of force
  given: {motion: {matter: amendment, subject: council.use_of_force.rule, value: 3}, live: 0}
  expect: {council: {use_of_force: {rule: qualified_majority}, statement: {rule: consensus}}}
- id: 27.3-and-the-next-motion-meets-it
  name: and the next motion meets the new procedure
  given:
    motion: {matter: amendment, subject: council.statement.rule, value: 2}
    live: 0
    and_then: {answers: {votes: {ARM: "no"}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted, "no": 1}}
- id: 27.1-first-clause
  name: the first clause can be amended like any other
  given: {motion: {matter: amendment, subject: other_alliances, value: 2}, live: 0}
  expect: {law: {other_alliances: none}}
- id: 27.1-last-clause
  name: and so can the last one, the veto on foreign bases
  given: {motion: {matter: amendment, subject: council.foreign_base.veto, value: 5}, live: 0}
  expect: {council: {foreign_base: {veto: RUS}}}
- id: 27.2-not-before-it-is-adopted
  name: until the vote the old text holds
  given:
    crisis: {kind: unrest, target: KGZ}
    motion: {matter: amendment, subject: in_case_of.revolt.measures, value: 127}
  expect: {in_case_of: {revolt: aid}, admissible: {peacekeepers: domestic affair (Treaty 4)}}
- id: 27.3-amendment-of-the-way-to-amend
  name: a council that amended how it amends by ballot may outvote a member on the next clause
  given:
    motion: {matter: amendment, subject: council.amendment.rule, value: 2}
    live: 0
    and_then: {answers: {votes: {ARM: "no"}}, motion: {matter: amendment, subject: exit_months, value: 12}, live: 0}
  expect: {law: {exit_months: 12.0}, ruling: {verdict: adopted, "no": 1}}
- id: 27.3-and-cannot-while-it-is-by-consensus
  name: while amendments need consensus it cannot
  given: {answers: {votes: {ARM: "no"}}, motion: {matter: amendment, subject: council.amendment.rule, value: 2}, live: 0}
  expect: {council: {amendment: {rule: consensus}}, ruling: {verdict: objection, article: Charter 27}}
- id: 27.4-who-refuses-leaves
  name: an amendment that adds obligations must be ratified, and a member that refuses leaves
  given:
    answers: {renews: {KAZ: false}}
    motion: {matter: amendment, subject: exit_months, value: 60, obliges: [KAZ]}
    live: 1
  expect:
    law: {exit_months: 60.0}
    seats: {KAZ: {status: left}, KGZ: {status: member}}
    told: {ratification opened: 1, ratification refused: 1, renewed: 0}
- id: 27.4-harmless
  name: an amendment that adds none is not put to the members again
  given: {answers: {renews: {KAZ: false}}, motion: {matter: amendment, subject: session_month, value: 3}, live: 1}
  expect: {seats: {KAZ: {status: member}}, told: {charter amended: 1, ratification opened: 0}}
- id: 27.5-abstention-defeats-it
  name: an abstention defeats an amendment that adds obligations
  given:
    answers: {votes: {KAZ: abstain}}
    motion: {matter: amendment, subject: exit_months, value: 60, obliges: [ARM]}
    live: 0
  expect: {told: {charter amended: 0}}
- id: 27.5-and-no-other
  name: but not one that adds none
  given: {answers: {votes: {KAZ: abstain}}, motion: {matter: amendment, subject: session_month, value: 3}, live: 0}
  expect: {told: {charter amended: 1}}
- id: 27.5-abstentions-in-a-ballot
  name: in a ballot, it needs a majority of those that abstain too
  given:
    council: {amendment: {rule: simple_majority, majority: 0.5}}
    answers: {votes: {RUS: "yes", BLR: "yes", others: abstain}}
    motion: {matter: amendment, subject: exit_months, value: 60, obliges: [ARM]}
    live: 0
  expect: {told: {charter amended: 0}}
