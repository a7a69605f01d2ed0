- id: 4.1-attack-from-outside
  name: an attack by an outsider on a member's land is an attack on all
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {casus_foederis: true, admissible: {collective_defence: true, rapid_reaction_force: true, peacekeepers: true, material_aid: true}}
- id: 4.1-clash-on-an-agreed-border
  name: a clash on an agreed border is an attack
  given: {crisis: {kind: border_clash, target: TJK, aggressor: UZB}}
  expect: {casus_foederis: true, admissible: {collective_defence: true}}
- id: 4.1-outsider-is-not-protected
  name: a state that never joined is not protected
  given: {crisis: {kind: aggression, target: UZB, aggressor: UKR}}
  expect:
    casus_foederis: false
    admissible: {collective_defence: not a member (Treaty 4), statement: not a member, consultation: not a member}
- id: 4.1-state-that-has-left-is-not-protected
  name: a state that has left is not protected
  given: {seats: {KGZ: {status: left}}, crisis: {kind: aggression, target: KGZ, aggressor: UZB}}
  expect: {admissible: {collective_defence: not a member}}
- id: 4.1-signatory-is-not-yet-protected
  name: a signatory that has not ratified is not yet protected
  given: {seats: {UZB: {status: signatory}}, crisis: {kind: aggression, target: UZB, aggressor: UKR}}
  expect: {admissible: {collective_defence: not a member}}
- id: 4.1-member-under-notice-is-still-protected
  name: a member under notice is protected until the notice has run out
  given: {seats: {ARM: {status: leaving, leaves_on: 2015-12-01}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {admissible: {collective_defence: true}}
- id: 4.1-pressure-is-no-armed-attack
  name: a gas cut from outside is no armed attack
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}}, crisis: {kind: pressure, target: ARM, aggressor: AZE}}
  expect: {casus_foederis: false, admissible: {collective_defence: no armed attack (Treaty 4), peacekeepers: no armed attack, material_aid: true}}
- id: 4.1-charter-without-collective-defence
  name: a pact that promises no collective defence has no such instrument
  given: {law: {ladder: [consultation, statement, mission, aid, peacekeepers, force, suspension, expulsion], in_case_of: {attack: force}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {admissible: {collective_defence: no such instrument (Charter 7), peacekeepers: true}}
- id: 4.2-internal-unrest-before-2010
  name: before the amendment, unrest without an outside hand is a domestic affair
  given: {day: 2010-06-11, crisis: {kind: unrest, target: KGZ, external: 0.1}}
  expect: {casus_foederis: false, admissible: {peacekeepers: domestic affair (Treaty 4), collective_defence: domestic affair}}
- id: 4.2-internal-unrest-after-2010
  name: after the amendment the same unrest admits peacekeepers
  given: {day: 2022-01-05, law: {in_case_of: {revolt: peacekeepers, terror: force}}, crisis: {kind: unrest, target: KAZ, external: 0.1}}
  expect: {admissible: {peacekeepers: true}}
- id: 4.2-internal-threat-brings-no-collective-defence
  name: even after the amendment a threat from within is not met by collective defence
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}}, crisis: {kind: unrest, target: KAZ, external: 0.1}}
  expect: {casus_foederis: false, admissible: {collective_defence: domestic affair (Treaty 4)}}
- id: 4.2-insurgency-before-and-after
  name: an insurgency without an outside hand is domestic before the amendment
  given: {crisis: {kind: insurgency, target: TJK, external: 0.2}}
  expect: {admissible: {peacekeepers: domestic affair, rapid_reaction_force: domestic affair, material_aid: true}}
- id: 4.2-insurgency-after-the-amendment
  name: after the amendment the rapid reaction force may meet the same insurgency
  given: {law: {in_case_of: {revolt: force, terror: force}}, crisis: {kind: insurgency, target: TJK, external: 0.2}}
  expect: {admissible: {peacekeepers: true, rapid_reaction_force: true}}
- id: 4.3-every-other-member-is-asked
  name: every member but the victim is asked for its share of the defence
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: 1.0}, appeal: collective_defence, live: 3}
  expect:
    granted: collective_defence
    asked: {ARM: false, RUS: 24545.5, BLR: 1363.6, KAZ: 1363.6, KGZ: 1363.6, TJK: 1363.6, AZE: false, USA: false}
    deployment: {stage: mobilising, task: repel_aggression, planned: 30000.0}
- id: 4.3-shares-follow-what-is-free
  name: a member whose forces are bound elsewhere is asked for less
  given:
    states: {RUS: {engaged: 0.9}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: 1.0}
    appeal: collective_defence
    live: 3
  expect: {asked: {RUS: 9310.3, BLR: 5172.4}}
- id: 4.4-no-request-no-help
  name: without the victim's own request the law refuses help of every kind beyond words
  given: {crisis: {kind: aggression, target: RUS, aggressor: UKR, asked: false}}
  expect:
    admissible:
      collective_defence: no request by the victim (Treaty 4)
      material_aid: no request by the victim
      mission: no request by the victim
      statement: true
- id: 4.4-with-the-request
  name: with it, the same attack admits collective defence
  given: {crisis: {kind: aggression, target: RUS, aggressor: UKR, asked: true}}
  expect: {admissible: {collective_defence: true}}
- id: 4.4-victim-that-does-not-ask
  name: a victim that does not ask gets nothing, and no motion is tabled (Kursk 2024)
  given: {day: 2024-08-06, crisis: {kind: aggression, target: RUS, aggressor: UKR, self_inflicted: true}, appeal: none, live: 4}
  expect: {granted: none, appeal: not_asked, rulings: [], told: {no appeal made: 1, proposal opened: 0}}
- id: 4.4-unasked-where-no-request-is-needed
  name: under the words of 1992 the council may defend a victim that did not ask
  given: {law: {needs: []}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: none, live: 3}
  expect: {rulings: ["collective_defence: adopted"], granted: collective_defence, appeal: not_asked}
- id: 4.4-unasked-as-far-as-the-case-allows
  name: where no request is needed, the council takes up unrest unasked, as far as the case allows
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}, needs: []}, crisis: {kind: unrest, target: KAZ}, appeal: none, live: 4}
  expect: {rulings: ["peacekeepers: adopted"], granted: peacekeepers}
- id: 4.4-request-to-another-organisation
  name: a request to another organisation is no request to this one
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE, asked: true, in: UN}}
  expect: {admissible: {collective_defence: no request by the victim}}
- id: 4.4-appeal-is-counted
  name: an appeal is counted, and so is help beyond words
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: mission, live: 4}
  expect: {seats: {ARM: {asked: 1, helped: 1}}, appeal: answered}
- id: 4.4-words-are-no-help
  name: a statement is an answer, but it does not count as help
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: statement, live: 4}
  expect: {seats: {ARM: {asked: 1, helped: 0}}, granted: statement}
- id: 4.5-off-treaty-territory
  name: fighting off a member's recognised land is no attack on the alliance (Karabakh 2020)
  given: {day: 2020-09-27, crisis: {kind: aggression, target: ARM, aggressor: AZE, treaty_territory: false}}
  expect: {casus_foederis: false, admissible: {collective_defence: outside treaty territory (Treaty 4), statement: true}}
- id: 4.5-on-treaty-territory
  name: the same attack on recognised land is one (Syunik 2021, Jermuk 2022)
  given: {day: 2022-09-13, crisis: {kind: aggression, target: ARM, aggressor: AZE, treaty_territory: true}}
  expect: {casus_foederis: true, admissible: {collective_defence: true}}
- id: 4.5-aid-off-territory
  name: material aid is not tied to the map
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE, treaty_territory: false}}
  expect: {admissible: {material_aid: true, mission: true}}
- id: 4.6-outside-hand-below-the-measure
  name: evidence below the measure leaves an insurgency domestic
  given: {law: {evidence: 0.5}, crisis: {kind: insurgency, target: KGZ, external: 0.49}}
  expect: {admissible: {collective_defence: domestic affair}}
- id: 4.6-outside-hand-at-the-measure
  name: evidence at the measure makes it an attack from outside (Batken 1999)
  given: {law: {evidence: 0.5}, crisis: {kind: insurgency, target: KGZ, external: 0.5}}
  expect: {casus_foederis: true, admissible: {collective_defence: true, peacekeepers: true}}
- id: 4.6-stricter-measure
  name: a stricter measure refuses the same facts
  given: {law: {evidence: 0.8}, crisis: {kind: insurgency, target: KGZ, external: 0.5}}
  expect: {admissible: {collective_defence: domestic affair}}
- id: 4.6-unrest-with-an-outside-hand-before-2010
  name: unrest steered from outside admitted peacekeepers before the amendment too
  given: {crisis: {kind: unrest, target: KGZ, external: 0.7}}
  expect: {admissible: {peacekeepers: true}}
- id: 4.7-undelimited-border
  name: fighting on a border that was never agreed is a border incident (September 2022)
  given: {day: 2022-09-13, crisis: {kind: aggression, target: ARM, aggressor: AZE, delimited: false}}
  expect: {casus_foederis: false, admissible: {collective_defence: border incident (Treaty 4), peacekeepers: border incident, mission: true}}
- id: 4.7-delimited-border
  name: on an agreed border the same fighting is an attack
  given: {day: 2022-09-13, crisis: {kind: aggression, target: ARM, aggressor: AZE, delimited: true}}
  expect: {admissible: {collective_defence: true}}
- id: 4.7-practice-given-up
  name: an alliance that gives up the practice looks only at the attack
  given: {law: {in_case_of: {border: defence}}, crisis: {kind: aggression, target: ARM, aggressor: AZE, delimited: false}}
  expect: {casus_foederis: true, admissible: {collective_defence: true}}
- id: 4.7-september-2022-ends-in-a-mission
  name: Armenia's appeal of September 2022 comes down to a mission when aid finds no consent
  given:
    day: 2022-09-13
    law: {ladder: [consultation, statement, mission, peacekeepers, defence, suspension, expulsion], in_case_of: {revolt: peacekeepers, trafficking: mission, disaster: mission, pressure: mission, border: mission, terror: peacekeepers}, friends: {partner: mission}}
    crisis: {kind: border_clash, target: ARM, aggressor: AZE, delimited: false}
    appeal: collective_defence
    live: 4
  expect:
    rulings: ["collective_defence: border incident", "peacekeepers: border incident", "mission: adopted"]
    granted: mission
    ruling: {sought: collective_defence, last: 1}
- id: 4.7-terror-has-no-border
  name: an undelimited border does not matter where no state attacks
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}}, crisis: {kind: terror, target: KGZ, delimited: false}}
  expect: {admissible: {peacekeepers: true}}
- id: 4.8-aggressor-abroad
  name: a member that fights abroad in a war that it began is no victim
  given: {crisis: {kind: aggression, target: RUS, aggressor: UKR, treaty_territory: false, self_inflicted: true}}
  expect: {admissible: {collective_defence: target took part as aggressor (Treaty 4)}}
- id: 4.8-aggressor-abroad-even-without-the-map
  name: nor where the charter looks at no map
  given:
    crisis: {kind: aggression, target: RUS, aggressor: UKR, treaty_territory: false, self_inflicted: true}
  expect: {casus_foederis: false, admissible: {collective_defence: target took part as aggressor}}
- id: 4.8-attack-on-own-land-in-an-own-war
  name: an attack on its own land is an attack, whoever began the war (Kursk 2024)
  given: {crisis: {kind: aggression, target: RUS, aggressor: UKR, treaty_territory: true, self_inflicted: true}}
  expect: {casus_foederis: true, admissible: {collective_defence: true}}
- id: 4.9-arbiter-is-told
  name: a decision to send troops is told to the arbiter on the same day
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: collective_defence, live: 3}
  expect: {told: {casus foederis: 2, force mobilised: 1}}
- id: 4.9-no-arbiter-nobody-to-tell
  name: without an arbiter the alliance alone declares the case
  given: {law: {arbiter: -1}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: collective_defence, live: 3}
  expect: {told: {casus foederis: 1}}
- id: 4.1-disaster-is-no-attack
  name: a disaster is met with aid, not with a defence
  given: {crisis: {kind: disaster, target: ARM}}
  expect: {casus_foederis: false, admissible: {collective_defence: no armed attack (Treaty 4), material_aid: true, mission: true}}
- id: 4.3-amended-out
  name: a treaty from which the promise is taken defends nobody
  given:
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    motion: {matter: amendment, subject: ladder.collective_defence.rung, value: 0}
    live: 0
  expect: {admissible: {collective_defence: no such instrument (Charter 7)}}
# `contestable` is a bit mask: 2 for border, 16 for revolt.
- id: 4.11-upheld-claim-opens-the-vote-on-troops
  name: a border incident that the council rules an attack is met with a defence
  given: {law: {contestable: 2}, crisis: {target: ARM, aggressor: AZE, delimited: false}, appeal: collective_defence, live: 8}
  expect:
    rulings: ["use_of_force: adopted", "collective_defence: adopted"]
    casus_foederis: true
    granted: collective_defence
    told: {claim upheld: 1, proposal passed: 1}
- id: 4.11-rejected-claim-descends-the-ladder
  name: one objection leaves it a border incident, and the claim is not put again for lesser troops
  given:
    law: {contestable: 2}
    crisis: {target: ARM, aggressor: AZE, delimited: false}
    answers: {votes: {BLR: "no"}}
    appeal: collective_defence
    live: 4
  expect:
    casus_foederis: false
    admissible: {collective_defence: border incident, material_aid: true}
    told: {claim rejected: 1, claim upheld: 0, force mobilised: 0}
- id: 4.11-ballot-outvotes-the-objector
  name: a ruling follows the rule for the use of force
  given:
    law: {contestable: 2}
    council: {use_of_force: {rule: simple_majority, majority: 0.5}}
    crisis: {target: ARM, aggressor: AZE, delimited: false}
    answers: {votes: {BLR: "no"}}
    appeal: collective_defence
    live: 8
  expect: {rulings: ["use_of_force: adopted", "collective_defence: adopted"]}
- id: 4.11-no-limited-format
  name: a ruling holds for all, although the troops may then come from the willing alone
  given:
    law: {contestable: 2}
    council: {use_of_force: {limited_format: 1}}
    crisis: {target: ARM, aggressor: AZE, delimited: false}
    answers: {votes: {BLR: abstain}}
    appeal: collective_defence
    live: 8
  expect: {rulings: ["use_of_force: adopted", "collective_defence: adopted_limited"]}
- id: 4.11-revolt-ruled-meddling
  name: a rising that the council ascribes to a foreign hand counts as an attack
  given: {law: {contestable: 16}, crisis: {kind: insurgency, target: TJK, external: 0.2}, appeal: collective_defence, live: 8}
  expect: {granted: collective_defence, told: {claim upheld: 1}}
- id: 4.11-only-the-listed-cases
  name: a charter that leaves revolts open to a ruling does not leave borders open
  given: {law: {contestable: 16}, crisis: {target: ARM, aggressor: AZE, delimited: false}, appeal: collective_defence, live: 8}
  expect: {granted: material_aid, told: {claim upheld: 0, claim rejected: 0}}
- id: 4.11-territory-is-not-contestable
  name: no ruling brings land into the treaty
  given:
    law: {contestable: 2}
    crisis: {target: ARM, aggressor: AZE, delimited: false, treaty_territory: false}
    appeal: collective_defence
    live: 8
  expect: {told: {claim upheld: 0, claim rejected: 0, force mobilised: 0}}
- id: 4.11-no-ruling-for-aid
  name: a request that the case allows needs no ruling
  given: {law: {contestable: 2}, crisis: {target: ARM, aggressor: AZE, delimited: false}, appeal: material_aid, live: 8}
  expect: {rulings: ["material_aid: adopted"]}
- id: 4.11-no-ruling-after-the-end
  name: nobody rules on a crisis that is over
  given:
    law: {contestable: 2}
    crisis: {target: ARM, aggressor: AZE, delimited: false, ended: true}
    appeal: collective_defence
    live: 8
  expect: {told: {claim upheld: 0, claim rejected: 0, force mobilised: 0}}
