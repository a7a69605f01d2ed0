- id: 20.1-suspension-at-own-request
  name: a member asks for its suspension, and the council agrees (Uzbekistan 2012)
  given: {day: 2012-06-20, members: [ARM, BLR, KAZ, KGZ, RUS, TJK, UZB], moves: {UZB: suspend}, live: 5}
  expect: {rulings: ["membership: adopted"], ruling: {"yes": 7}, seats: {UZB: {status: suspended}}, told: {suspended: 1}}
- id: 20.1-request-refused
  name: the council may refuse
  given: {answers: {votes: {KAZ: "no"}}, moves: {KGZ: suspend}, live: 5}
  expect: {rulings: ["membership: objection"], seats: {KGZ: {status: member}}}
- id: 20.1-charter-without-suspension
  name: a charter that does not know suspension cannot grant it
  given: {law: {ladder: [consultation, statement, mission, aid, peacekeepers, force, defence], in_case_of: {breach: nothing}}, moves: {KGZ: suspend}, live: 5}
  expect: {ruling: {reason: unknown to the charter, article: Charter 20}, seats: {KGZ: {status: member}}, told: {proposal opened: 0}}
- id: 20.2-suspended-member-has-no-claim
  name: a suspended member has no claim to help
  given: {seats: {UZB: {status: suspended}}, crisis: {kind: insurgency, target: UZB, external: 0.9}}
  expect: {admissible: {collective_defence: participation suspended or frozen (Charter 20), peacekeepers: participation suspended or frozen, consultation: participation suspended or frozen}}
- id: 20.2-suspended-member-has-no-vote
  name: nor a vote
  given: {members: [ARM, RUS, KAZ], seats: {UZB: {status: suspended}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {"yes": 3, absent: 0, votes: {UZB: none}}}
- id: 20.2-suspended-member-is-not-asked-for-troops
  name: nor is it asked for troops
  given:
    seats: {TJK: {status: suspended}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: peacekeepers
    live: 3
  expect: {asked: {TJK: false}}
- id: 20.3-charter-that-never-expels
  name: a charter that never expels lets any number pass
  given: {organisations: {CSTO: {chair: RUS}}, seats: {TJK: {breaches: 9}}, live: 5}
  expect: {rulings: [], seats: {TJK: {status: member}}}
- id: 20.3-own-request-is-voted-on-by-all
  name: on its own request for suspension a member does vote
  given: {answers: {votes: {KGZ: "no"}}, moves: {KGZ: suspend}, live: 5}
  expect: {ruling: {verdict: objection, votes: {KGZ: "no"}}}
- id: 20.2-suspended-member-pays-no-dues
  name: a suspended member pays no dues and runs up no debt
  given: {day: 2012-12-20, seats: {KGZ: {status: suspended}, TJK: {pays: 0}, KAZ: {status: suspended, pays: 0}}, live: 2013-01-01}
  expect:
    states: {KGZ: {treasury: 500.0}, BLR: {treasury: 499.4}}
    seats: {KAZ: {arrears: 0.0}, TJK: {arrears: 1.0}}
- id: 20.2-member-in-good-standing-has-its-claim
  name: the same attack on a member whose part is not suspended gives it a claim
  given: {members: [ARM, RUS, KAZ, UZB], crisis: {kind: insurgency, target: UZB, external: 0.9}}
  expect: {admissible: {collective_defence: true, consultation: true}}
- id: 20.3-own-case-is-told
  name: a member is told by which article it has no vote on its own suspension; on another's it has one
  given: {motion: {matter: membership, subject: suspended, target: TJK, proposer: RUS}}
  expect: {no_vote: {TJK: no vote on its own case (Charter 20), KGZ: true}}
- id: 20.3-own-request-is-no-case-against-it
  name: on its own request it has its vote
  given: {motion: {matter: membership, subject: suspended, target: TJK, proposer: TJK}}
  expect: {no_vote: {TJK: true}}
- id: 20.6-notice-given-after-the-request
  name: a member that asks to be suspended and then gives notice keeps its notice
  given:
    day: 2012-06-28
    law: {days: 10}
    moves: {KGZ: suspend}
    live: 2
    and_then: {moves: {KGZ: give_notice}, live: 2012-07-20}
  expect:
    ruling: {reason: notice has not run out, article: Charter 19}
    seats: {KGZ: {status: leaving, leaves_on: 2013-01-01}}
- id: 20.6-state-that-has-left-is-not-suspended
  name: a state whose membership ended before the vote cannot be suspended any more
  given:
    seats: {KGZ: {status: left}}
    motion: {matter: membership, subject: suspended, target: KGZ, proposer: RUS}
    live: 0
  expect: {ruling: {reason: not a member, article: Charter 20, verdict: none}, seats: {KGZ: {status: left}}}
- id: 20.6-seat-that-has-not-changed
  name: where nothing has changed meanwhile the motion goes to the vote
  given: {motion: {matter: membership, subject: suspended, target: KGZ, proposer: RUS}, live: 0}
  expect: {ruling: {verdict: adopted, barred: 1}, seats: {KGZ: {status: suspended}}}
- id: 20.4-judged-and-done-with
  name: a motion that fails wipes out the breaches that it was about
  given:
    answers: {votes: {ARM: "no"}}
    seats: {KGZ: {breaches: 2}}
    motion: {matter: membership, subject: suspended, target: KGZ, proposer: RUS}
    live: 0
  expect: {seats: {KGZ: {breaches: 0, status: member}}}
- id: 20.7-junta-has-no-vote
  name: who has taken power by force has no vote on what is done about it; after an attack on it the same state has one
  given: {crisis: {kind: coup, target: TJK}, motion: {matter: statement, instrument: statement, target: TJK}}
  expect: {no_vote: {TJK: no vote on its own case (Charter 20), KGZ: true}}
- id: 20.6-what-a-government-did-goes-on-after-its-suspension
  name: a junta that has lost its seat may still be answered by graver measures
  given: {law: {in_case_of: {coup: mission}}, seats: {TJK: {status: suspended}}, crisis: {kind: coup, target: TJK}}
  expect: {admissible: {mission: true}}
