- id: 21.1-observer-by-decision
  name: the council makes a state an observer on its request
  given: {motion: {matter: membership, subject: observer, target: UZB}, live: 0}
  expect: {seats: {UZB: {status: observer}}, told: {became observer: 1}}
- id: 21.1-observer-objected-to
  name: an objection keeps it from that too
  given: {answers: {votes: {ARM: "no"}}, motion: {matter: membership, subject: observer, target: AZE}, live: 0}
  expect: {seats: {AZE: {status: outside}}}
- id: 21.1-status-ends
  name: the council ends the status
  given: {seats: {UZB: {status: observer}}, motion: {matter: membership, subject: outside, target: UZB, proposer: RUS}, live: 0}
  expect: {seats: {UZB: {status: outside}}, told: {status lapsed: 1}}
- id: 21.1-charter-without-observers
  name: a charter that knows no observers cannot make any
  given: {law: {friends: {observer: nothing}}, motion: {matter: membership, subject: observer, target: UZB}, live: 0}
  expect: {ruling: {reason: unknown to the charter, article: Charter 21}, seats: {UZB: {status: outside}}}
- id: 21.2-no-partners-before-2018
  name: before the protocols of 2018 there were no partners
  given: {day: 2015-01-01, law: {friends: {partner: nothing}}, motion: {matter: membership, subject: partner, target: UZB}, live: 0}
  expect: {ruling: {reason: unknown to the charter, article: Charter 21}}
- id: 21.2-partners-since
  name: since then there may be
  given: {day: 2021-06-01, motion: {matter: membership, subject: partner, target: UZB}, live: 0}
  expect: {seats: {UZB: {status: partner}}, told: {became partner: 1}}
- id: 21.2-partner-has-no-vote
  name: a partner has no vote
  given: {seats: {UZB: {status: partner}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {"yes": 6, votes: {UZB: none}}}
- id: 21.3-partner-may-be-given-aid
  name: a partner may be given words, a mission and material aid, but it is not protected
  given: {seats: {UZB: {status: partner}}, crisis: {kind: insurgency, target: UZB, external: 0.9}}
  expect: {admissible: {material_aid: true, mission: true, statement: true, collective_defence: not a member (Charter 21)}}
- id: 21.3-observer-may-be-given-words
  name: an observer may be given words and a mission
  given: {seats: {UZB: {status: observer}}, crisis: {kind: insurgency, target: UZB, external: 0.9}}
  expect: {admissible: {material_aid: not a member (Charter 21), mission: true, statement: true}}
- id: 21.3-peacekeepers-to-an-observer
  name: peacekeepers on an observer's land need mandate and consent, as off any member's land
  given: {seats: {UZB: {status: observer}}, crisis: {kind: insurgency, target: UZB, host_consents: true}}
  expect: {admissible: {peacekeepers: no mandate of the arbiter}}
- id: 21.3-observer-with-mandate
  name: with both they may come
  given: {seats: {UZB: {status: observer}}, crisis: {kind: insurgency, target: UZB, host_consents: true, mandated: true}}
  expect: {admissible: {peacekeepers: true}}
- id: 21.3-observer-s-appeal-comes-down-to-a-mission
  name: an observer's appeal for aid is refused by this article, and comes down to a mission
  given: {seats: {UZB: {status: observer}}, crisis: {kind: trafficking, target: UZB, external: 0.9}, appeal: material_aid, live: 4}
  expect: {rulings: ["material_aid: not a member", "mission: adopted"], granted: mission}
- id: 21.3-outsider-has-not-even-words
  name: a state with no status at all is refused even words, by the treaty
  given: {crisis: {kind: insurgency, target: UZB, external: 0.9}}
  expect: {admissible: {statement: not a member (Treaty 4), mission: not a member (Treaty 4)}}
- id: 21.1-observer-has-no-vote
  name: an observer has no vote, and is not missed
  given: {council: {statement: {quorum: 1.0}}, seats: {UZB: {status: observer}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted, "yes": 6, votes: {UZB: none}}}
- id: 21.2-partner-owes-no-troops
  name: a partner has no duties of security, and is not asked for troops
  given: {seats: {UZB: {status: partner}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: collective_defence, live: 3}
  expect: {asked: {UZB: false, BLR: 1090.9}}
