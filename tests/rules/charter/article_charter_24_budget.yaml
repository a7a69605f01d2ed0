- id: 24.1-dues-are-paid
  name: the dues of the past year are paid by share
  given:
    day: 2024-12-20
    parameters: {organisation_budget: 6.0}
    seats: {RUS: {dues_share: 0.5}}
    states: {RUS: {treasury: 100.0}, ARM: {treasury: 0.2}}
    live: 2025-01-01
  expect: {organisation: {budget_paid: 1.0}, states: {RUS: {treasury: 97.0}, ARM: {treasury: 0.0}, UZB: {treasury: 500.0}}}
- id: 24.1-outsiders-pay-nothing
  name: who has no share or no seat pays nothing
  given: {day: 2024-12-20, seats: {KGZ: {dues_share: 0.0}, UZB: {dues_share: 0.1}}, live: 2025-01-01}
  expect: {states: {KGZ: {treasury: 500.0}, UZB: {treasury: 500.0}, TJK: {treasury: 499.4}}}
- id: 24.2-part-of-the-budget
  name: what was paid is a share of the whole
  given: {day: 2024-12-20, seats: {RUS: {dues_share: 0.5}, ARM: {pays: 0}}, live: 2025-01-01}
  expect: {organisation: {budget_paid: 0.9}}
- id: 24.2-only-once-a-year
  name: dues are settled once a year
  given: {day: 2024-01-02, parameters: {organisation_budget: 10.0}, live: 2025-12-31}
  expect: {states: {KAZ: {treasury: 499.0}}}
- id: 24.3-a-year-of-arrears
  name: a year without paying is a year of arrears
  given: {day: 2024-05-08, moves: {ARM: stop_dues}, live: 2025-01-01}
  expect: {seats: {ARM: {arrears: 1.0, pays: 0, vote_lost: 0}}, told: {stopped dues: 1}}
- id: 24.3-stopping-twice
  name: who has stopped cannot stop again
  given: {day: 2024-05-08, seats: {ARM: {pays: 0}}, moves: {ARM: stop_dues}, live: 0}
  expect: {told: {stopped dues: 0}}
- id: 24.3-not-in-force
  name: a treaty that is not in force has no dues
  given: {day: 1993-06-01, seats: {ARM: {pays: 0}}, live: 1994-02-01}
  expect: {seats: {ARM: {arrears: 0.0}}}
- id: 24.3-frozen-member-owes-its-dues
  name: a member that froze its part, or has given notice, still owes its dues
  given:
    day: 2024-12-20
    seats: {ARM: {status: frozen, pays: 0}, KGZ: {status: leaving, leaves_on: 2025-05-01, pays: 0}}
    live: 2025-01-01
  expect: {seats: {ARM: {arrears: 1.0}, KGZ: {arrears: 1.0}}, organisation: {budget_paid: 0.666667}}
- id: 24.3-who-pays-owes-nothing
  name: who pays owes nothing
  given: {day: 2024-12-20, live: 2026-01-01}
  expect: {seats: {ARM: {arrears: 0.0, vote_lost: 0}}, told: {vote lost: 0}}
