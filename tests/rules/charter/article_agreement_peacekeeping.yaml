- id: PK.1-on-member-land-by-request
  name: on member land peacekeepers need the member's request and the council's decision (January 2022)
  given:
    day: 2022-01-05
    law: {in_case_of: {revolt: peacekeepers, terror: force}, days: 1, mandate_days: 14}
    crisis: {kind: unrest, target: KAZ, intensity: 0.8}
    appeal: peacekeepers
    live: 2022-01-08
  expect: {granted: peacekeepers, deployment: {stage: moving, task: guard, planned: 2400.0, troops: 2400.0, peak: 0.0}}
- id: PK.1-without-a-request
  name: without a request there is nothing to decide
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}}, crisis: {kind: unrest, target: KAZ, asked: false}}
  expect: {admissible: {peacekeepers: no request by the victim}}
- id: PK.1-who-accepts-an-offer-has-asked
  name: a member that accepts an offer of peacekeepers has asked for them (Abkhazia 1994)
  given:
    law: {in_case_of: {revolt: peacekeepers, terror: force}}
    crisis: {kind: unrest, target: KAZ, asked: false}
    offer: true
    live: 5
  expect: {granted: peacekeepers, rulings: ["peacekeepers: adopted"], told: {force mobilised: 1}}
- id: PK.1-who-accepts-an-offer-has-asked-for-nothing-else
  name: it has not asked for what was not offered
  given:
    law: {in_case_of: {revolt: peacekeepers, terror: force}}
    answers: {votes: {ARM: "no"}}
    crisis: {kind: unrest, target: KAZ, asked: false}
    offer: true
    live: 5
  expect: {admissible: {peacekeepers: true, material_aid: no request by the victim}}
- id: PK.1-who-refuses-an-offer-has-not-asked
  name: nor has a member that refuses the offer
  given:
    law: {in_case_of: {revolt: peacekeepers, terror: force}}
    crisis: {kind: unrest, target: KAZ, asked: false}
    offer: false
    live: 5
  expect: {admissible: {peacekeepers: no request by the victim}, told: {force mobilised: 0}}
- id: PK.1-mandate-ends
  name: a force begins to leave on the last day of its mandate
  given: {day: 2022-01-10, deployment: {host: KAZ, mandate_until: 2022-01-13}, live: 2022-01-13}
  expect: {deployment: {stage: leaving, leaves: 2022-01-13}, told_on: {force began to leave: 2022-01-13}}
- id: PK.1-mandate-runs
  name: until then it stays
  given: {day: 2022-01-10, deployment: {host: KAZ, mandate_until: 2022-01-13}, live: 2022-01-12}
  expect: {deployment: {stage: in_place}}
- id: PK.1-clock-knows-the-mandate
  name: the clock knows the end of a mandate
  given:
    day: 2022-01-10
    organisations: {CSTO: {chair: ARM, chair_until: 2022-09-16, next_session: 2022-11-23}}
    deployment: {host: KAZ, mandate_until: 2022-01-13}
  expect: {due: 2022-01-13}
- id: PK.1-smaller-motion
  name: a motion cut to half asks for half the troops and half the time
  given:
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: 0.8}
    motion: {matter: use_of_force, instrument: peacekeepers, target: ARM, burden: 0.5}
    live: 0
  expect: {deployment: {planned: 1200.0, mandate_until: 2015-06-16}}
- id: PK.2-elsewhere-only-with-a-mandate
  name: elsewhere the host's consent is not enough
  given: {crisis: {kind: insurgency, target: UKR, asked: false, host_consents: true}}
  expect: {admissible: {peacekeepers: no mandate of the arbiter (Treaty 6)}}
- id: PK.3-host-does-not-consent
  name: with a mandate but without the host's consent they do not come
  given: {crisis: {kind: insurgency, target: UKR, asked: false, mandated: true}}
  expect: {admissible: {peacekeepers: host does not consent (Peacekeeping Agreement)}}
- id: PK.3-who-asks-for-troops-consents
  name: whoever asks for troops consents to them
  given: {law: {in_case_of: {abroad: {may: peacekeepers, needs: consent}}}, crisis: {kind: insurgency, target: UKR, asked: true}}
  expect: {admissible: {peacekeepers: true}}
- id: PK.3-mandate-is-missed-first
  name: where both are missing the mandate is named first
  given: {crisis: {kind: insurgency, target: UKR, asked: false}}
  expect: {admissible: {peacekeepers: no mandate of the arbiter}}
- id: PK.3-offer-refused-by-the-host
  name: an offer that the host refuses never reaches the arbiter (Donbas 2014)
  given: {day: 2014-08-29, crisis: {kind: insurgency, target: UKR, asked: false}, offer: false, live: 5}
  expect: {mandates_sought: 0, granted: none, told: {host refused: 1, proposal opened: 0}}
- id: PK.3-on-member-land-the-request-is-the-consent
  name: on member land the request is the consent
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}}, crisis: {kind: unrest, target: KAZ, host_consents: false}}
  expect: {admissible: {peacekeepers: true}}
- id: PK.4-contribution-is-voluntary
  name: a member may refuse to contribute, and the leading power makes up for it
  given:
    law: {in_case_of: {revolt: peacekeepers, terror: force}}
    answers: {contributes: {KGZ: false}}
    crisis: {kind: unrest, target: KAZ, intensity: 0.8}
    appeal: peacekeepers
    live: 5
  expect: {told: {contribution refused: 1}, deployment: {stage: moving, troops: 2400.0, planned: 2400.0}}
- id: PK.4-nobody-contributes
  name: a decision to which nobody sends troops was words
  given:
    law: {in_case_of: {revolt: peacekeepers, terror: force}}
    answers: {contributes: {others: false}}
    crisis: {kind: unrest, target: KAZ}
    appeal: peacekeepers
    live: 5
  expect: {deployment: {stage: gone, troops: 0.0}, granted: statement, told: {contribution refused: 5, force gone: 1}}
- id: PK.4-shares-follow-the-assigned-units
  name: where units are assigned, shares follow them, and who assigned none is asked for a small contingent
  given:
    law: {in_case_of: {revolt: peacekeepers, terror: force}}
    parameters: {ad_hoc_contingent: 0.05}
    units: {peacekeepers: {RUS: 2000, KAZ: 900, BLR: 500}}
    crisis: {kind: unrest, target: KAZ, intensity: 0.8}
    appeal: peacekeepers
    live: 3
  expect: {asked: {RUS: 1920.0, BLR: 480.0, ARM: 120.0, TJK: 120.0, KAZ: false}}
- id: PK.4-no-contingents-of-the-moment
  name: where the alliance knows no such contingents, who assigned no units is not asked
  given:
    law: {in_case_of: {revolt: peacekeepers, terror: force}}
    parameters: {ad_hoc_contingent: 0.0}
    units: {peacekeepers: {RUS: 2000, KAZ: 900, BLR: 500}}
    crisis: {kind: unrest, target: KAZ, intensity: 0.8}
    appeal: peacekeepers
    live: 3
  expect: {asked: {RUS: 1920.0, BLR: 480.0, ARM: false, TJK: false, KAZ: false}}
- id: PK.5-arbiter-is-told
  name: the arbiter is told of an operation on member land too
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}}, crisis: {kind: unrest, target: KAZ}, appeal: peacekeepers, live: 3}
  expect: {told: {casus foederis: 2}}
- id: PK.1-council-that-objects
  name: the request alone does not bring them, the council decides
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}}, answers: {votes: {ARM: "no"}}, crisis: {kind: unrest, target: KAZ}, appeal: peacekeepers, live: 3}
  expect: {rulings: ["peacekeepers: objection"], told: {force mobilised: 0}}
- id: PK.2-elsewhere-with-a-mandate
  name: with a mandate and the host's consent they may go elsewhere
  given: {crisis: {kind: insurgency, target: UKR, asked: false, host_consents: true, mandated: true}}
  expect: {admissible: {peacekeepers: true}}
- id: PK.5-no-arbiter-nobody-to-tell
  name: where the charter names no arbiter, nobody is told
  given: {law: {in_case_of: {revolt: peacekeepers, terror: force}, arbiter: -1}, crisis: {kind: unrest, target: KAZ}, appeal: peacekeepers, live: 3}
  expect: {told: {casus foederis: 1, force mobilised: 1}}
