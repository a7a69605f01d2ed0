- id: 25.1-two-years-cost-the-vote
  name: arrears of two years cost the vote (Armenia by 1 January 2026)
  given: {day: 2024-05-08, moves: {ARM: stop_dues}, live: 2026-01-01, and_then: {motion: {matter: statement}, live: 0}}
  expect: {seats: {ARM: {arrears: 2.0, vote_lost: 1}}, ruling: {barred: 1, votes: {ARM: barred}}, told: {vote lost: 1}, told_on: {vote lost: 2026-01-01}}
- id: 25.1-one-year-does-not
  name: one year does not
  given: {day: 2024-05-08, moves: {ARM: stop_dues}, live: 2025-12-30, and_then: {motion: {matter: statement}, live: 0}}
  expect: {seats: {ARM: {arrears: 1.0, vote_lost: 0}}, ruling: {"yes": 6, barred: 0}}
- id: 25.1-stricter-charter
  name: a stricter charter takes it after one
  given: {day: 2024-05-08, law: {arrears_years: 1}, moves: {ARM: stop_dues}, live: 2025-01-01}
  expect: {seats: {ARM: {vote_lost: 1}}}
- id: 25.1-charter-without-the-clause
  name: a charter without the clause never does
  given: {day: 2024-05-08, law: {arrears_years: 0}, moves: {ARM: stop_dues}, live: 2028-02-01}
  expect: {seats: {ARM: {arrears: 4.0, vote_lost: 0}}}
- id: 25.1-lost-vote-cannot-block
  name: a member without a vote cannot block what it objects to
  given: {seats: {ARM: {arrears: 2.0, vote_lost: 1}}, answers: {votes: {ARM: "no"}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted, "no": 0, barred: 1}}
- id: 25.1-same-objection-with-the-vote
  name: with its vote the same member blocks
  given: {seats: {ARM: {arrears: 1.0}}, answers: {votes: {ARM: "no"}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: objection, "no": 1}}
- id: 25.1-debtor-is-still-protected
  name: a debtor without a vote is still protected
  given: {seats: {ARM: {arrears: 5.0, vote_lost: 1}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {admissible: {collective_defence: true}}
- id: 25.2-paid-in-full
  name: the vote comes back when the debt is paid in full
  given:
    parameters: {organisation_budget: 6.0}
    seats: {ARM: {arrears: 2.0, vote_lost: 1, pays: 0}}
    moves: {ARM: pay_dues}
    live: 0
    and_then: {motion: {matter: statement}, live: 0}
  expect:
    seats: {ARM: {arrears: 0.0, vote_lost: 0, pays: 1}}
    ruling: {"yes": 6}
    states: {ARM: {treasury: 498.8}}
    told: {vote regained: 1}
- id: 25.2-not-before
  name: a year that is paid does not bring the vote back while the debt stands
  given: {day: 2026-12-01, seats: {ARM: {arrears: 2.0, vote_lost: 1, pays: 1}}, live: 2027-01-01}
  expect: {seats: {ARM: {arrears: 2.0, vote_lost: 1}}, told: {vote regained: 0}}
- id: 25.1-debtor-is-told-why
  name: a debtor is told by which article it has no vote; who owes less has it
  given: {seats: {ARM: {arrears: 2.0, vote_lost: 1}, KGZ: {arrears: 1.0}}, motion: {matter: statement}}
  expect: {no_vote: {ARM: vote lost by arrears (Charter 25), KGZ: true}}
- id: 25.1-on-every-matter
  name: the vote is lost on every matter, an amendment of this very clause among them
  given:
    seats: {ARM: {arrears: 2.0, vote_lost: 1}}
    answers: {votes: {ARM: "no"}}
    motion: {matter: amendment, subject: arrears_years, value: 1}
    live: 0
  expect: {ruling: {verdict: adopted, barred: 1}, law: {arrears_years: 1.0}}
