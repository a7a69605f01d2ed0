- id: 7.1-no-peacekeepers-before-they-exist
  name: before the agreement of 2007 there were no peacekeepers to ask for
  given:
    day: 2005-05-13
    law: {ladder: [consultation, statement, mission, aid, defence, suspension, expulsion], in_case_of: {trafficking: aid, disaster: aid, terror: [consultation, statement, aid]}}
    crisis: {kind: unrest, target: KGZ}
  expect: {admissible: {peacekeepers: no such instrument (Charter 7), rapid_reaction_force: no such instrument, material_aid: true}}
- id: 7.1-ladder-skips-what-does-not-exist
  name: a rung that does not exist is passed over in silence, except the one asked for
  given:
    law: {ladder: [consultation, statement, mission, aid, suspension, expulsion], in_case_of: {attack: aid, trafficking: aid, disaster: aid, terror: [consultation, statement, aid]}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: collective_defence
    live: 4
  expect: {rulings: ["collective_defence: no such instrument", "material_aid: adopted"]}
- id: 7.1-missing-instrument-outranks-a-domestic-affair
  name: what does not exist is refused as such before anything else is asked
  given: {law: {ladder: [consultation, suspension, expulsion], in_case_of: {attack: consultation, quarrel: consultation, revolt: consultation, trafficking: consultation, disaster: consultation, pressure: consultation, border: consultation, terror: consultation}, friends: {observer: consultation, partner: consultation}}, crisis: {kind: unrest, target: KGZ}}
  expect: {admissible: {peacekeepers: no such instrument}}
- id: 7.2-before-2011-the-host-decides
  name: before 2011 the host alone decided on a foreign base (Manas 2001)
  given: {day: 2001-12-01, law: {base_consent: 0}, base: {host: KGZ, holder: USA}, base_request: true, live: 5}
  expect: {base: open, told: {base opened: 1, proposal opened: 0}}
- id: 7.2-host-that-refuses
  name: a host that refuses ends the matter
  given: {law: {base_consent: 1}, base: {host: KGZ, holder: USA}, base_request: false, live: 5}
  expect: {base: refused, told: {base refused: 1, proposal opened: 0}}
- id: 7.3-all-consent
  name: since 2011 a foreign base opens when all members consent
  given: {law: {base_consent: 1}, base: {host: KGZ, holder: USA}, base_request: true, live: 5}
  expect: {base: open, rulings: ["foreign_base: adopted"], ruling: {article: Charter 7, "yes": 6}}
- id: 7.3-one-objection-blocks
  name: one objection blocks it
  given:
    law: {base_consent: 1}
    answers: {votes: {RUS: "no"}}
    base: {host: KGZ, holder: USA}
    base_request: true
    live: 5
  expect: {base: refused, rulings: ["foreign_base: objection"], ruling: {article: Charter 7}}
- id: 7.3-a-ballot-does-not-help
  name: a base that needs the consent of all is never put to a ballot, whatever the procedure says
  given:
    law: {base_consent: 1}
    council: {foreign_base: {rule: simple_majority}}
    answers: {votes: {RUS: "no"}}
    base: {host: KGZ, holder: USA}
    base_request: true
    live: 5
  expect: {base: refused, rulings: ["foreign_base: objection"]}
- id: 7.3-nor-does-the-limited-format
  name: nor does a limited format, when unanimity is asked and one abstains
  given:
    law: {base_consent: 1}
    council: {foreign_base: {rule: unanimity, limited_format: 1}}
    answers: {votes: {ARM: abstain}}
    base: {host: KGZ, holder: USA}
    base_request: true
    live: 5
  expect: {base: refused, rulings: ["foreign_base: not_enough_yes"]}
- id: 7.3-rule-binds-members-only
  name: a state that is no member hosts whom it likes (Karshi-Khanabad)
  given: {law: {base_consent: 1}, base: {host: UZB, holder: USA}, base_request: true, live: 5}
  expect: {base: open, told: {proposal opened: 0}}
- id: 7.3-host-that-has-left
  name: a state that has left is free of the rule
  given: {law: {base_consent: 1}, seats: {KGZ: {status: left}}, base: {host: KGZ, holder: USA}, base_request: true, live: 5}
  expect: {base: open, told: {proposal opened: 0}}
- id: 7.4-base-of-a-member
  name: a member's base on a member's land needs no consent of the others (Kant 2003)
  given: {law: {base_consent: 1}, answers: {votes: {others: "no"}}, base: {host: KGZ, holder: RUS}, base_request: true, live: 5}
  expect: {base: open, told: {proposal opened: 0}}
- id: 7.4-base-of-the-organisation
  name: a base of the organisation itself is no third state's base
  given: {law: {base_consent: 1}, base: {host: KGZ, holder: -2}, base_request: true, live: 5}
  expect: {base: open}
- id: 7.3-other-matters-go-to-the-ballot
  name: the consent of all is for bases; on other matters the same council may vote by ballot
  given:
    law: {base_consent: 1}
    council: {statement: {rule: simple_majority}}
    answers: {votes: {RUS: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted}}
- id: 7.3-ballot-on-bases-before-2011
  name: before 2011 a base put to the council by a member met the procedure, ballot or not
  given:
    law: {base_consent: 0}
    council: {foreign_base: {rule: simple_majority}}
    answers: {votes: {RUS: "no"}}
    base: {host: KGZ, holder: USA}
    motion: {matter: foreign_base, target: KGZ, subject: 0}
    live: 0
  expect: {base: open, ruling: {verdict: adopted, article: Charter 7}}
- id: 7.3-silence-under-consensus
  name: under consensus who abstains or stays away lets a foreign base pass
  given:
    law: {base_consent: 1}
    council: {foreign_base: {rule: consensus}}
    answers: {votes: {ARM: abstain, TJK: absent}}
    base: {host: KGZ, holder: USA}
    base_request: true
    live: 5
  expect: {base: open, ruling: {verdict: adopted, article: Charter 7, abstain: 1, absent: 1}}
- id: 7.3-silence-under-unanimity
  name: under unanimity the same silence keeps it out
  given:
    law: {base_consent: 1}
    council: {foreign_base: {rule: unanimity}}
    answers: {votes: {ARM: abstain, TJK: absent}}
    base: {host: KGZ, holder: USA}
    base_request: true
    live: 5
  expect: {base: refused, ruling: {verdict: not_enough_yes, article: Charter 7}}
- id: 7.3-debtor-has-no-say
  name: a member that lost its vote by arrears cannot keep a foreign base out either
  given:
    law: {base_consent: 1}
    seats: {ARM: {arrears: 2.0, vote_lost: 1}}
    answers: {votes: {ARM: "no"}}
    base: {host: KGZ, holder: USA}
    base_request: true
    live: 5
  expect: {base: open, ruling: {barred: 1}}
- id: 7.4-holder-that-has-left
  name: a state that has left is a third state, and its new base needs the consent of all
  given:
    law: {base_consent: 1}
    seats: {UZB: {status: left}}
    answers: {votes: {RUS: "no"}}
    base: {host: KGZ, holder: UZB}
    base_request: true
    live: 5
  expect: {base: refused, rulings: ["foreign_base: objection"]}
- id: 7.6-bases-that-stand
  name: the rule of 2011 does not touch a base that stands (Manas)
  given:
    day: 2011-12-20
    law: {base_consent: 0}
    answers: {votes: {KGZ: "yes", others: "yes"}}
    base: {host: KGZ, holder: USA, status: 1}
    motion: {matter: amendment, subject: base_consent, value: 1}
    live: 30
  expect: {law: {base_consent: 1}, base: open, told: {proposal opened: 1, base refused: 0}}
- id: 7.6-new-base-afterwards
  name: a new one meets it
  given:
    day: 2011-12-20
    law: {base_consent: 0}
    base: {host: KGZ, holder: USA}
    motion: {matter: amendment, subject: base_consent, value: 1}
    live: 0
    and_then: {answers: {votes: {RUS: "no"}}, base_request: true, live: 5}
  expect: {base: refused, ruling: {verdict: objection, article: Charter 7}}
- id: 7.1-created-by-amendment
  name: a measure that the members put on their ladder can be asked for from that day on
  given:
    law: {ladder: [consultation, statement]}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    motion: {matter: amendment, subject: ladder.collective_defence.rung, value: 3}
    live: 0
  expect: {admissible: {peacekeepers: no such instrument (Charter 7), collective_defence: true}}
- id: 7.1-force-asleep
  name: a force that is on the ladder and was never founded cannot be sent
  given: {organisations: {CSTO: {force_created: 0}}, crisis: {kind: terror, target: KGZ}}
  expect: {admissible: {rapid_reaction_force: no such instrument (Charter 7), material_aid: true}}
- id: 7.1-peacekeepers-asleep
  name: nor can peacekeepers that nobody has founded
  given: {organisations: {CSTO: {peacekeepers_created: 0}}, law: {in_case_of: {revolt: peacekeepers}}, crisis: {kind: unrest, target: KGZ}}
  expect: {admissible: {peacekeepers: no such instrument (Charter 7)}}
