# The same votes under different procedures: four say yes, Kazakhstan abstains, Armenia says no.
- id: 12.1-same-votes-consensus
  name: under consensus one no blocks
  given:
    council: {statement: {rule: consensus}}
    answers: {votes: {KAZ: abstain, ARM: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: objection, "yes": 4, "no": 1, abstain: 1, article: Charter 12}}
- id: 12.1-same-votes-unanimity
  name: under unanimity it blocks too
  given: {council: {statement: {rule: unanimity}}, answers: {votes: {KAZ: abstain, ARM: "no"}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: objection}}
- id: 12.3-same-votes-simple-majority
  name: under a simple majority the motion carries
  given:
    council: {statement: {rule: simple_majority, majority: 0.5}}
    answers: {votes: {KAZ: abstain, ARM: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted}}
- id: 12.3-same-votes-two-thirds
  name: four of five are more than two thirds
  given:
    council: {statement: {rule: qualified_majority, majority: 0.667}}
    answers: {votes: {KAZ: abstain, ARM: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted}}
- id: 12.4-same-votes-limited-format
  name: in limited format a no is an objection to the format too
  given:
    council: {statement: {rule: consensus, limited_format: 1}}
    answers: {votes: {KAZ: abstain, ARM: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: objection}}
- id: 12.1-abstention-is-no-objection
  name: under consensus an abstention does not block
  given: {answers: {votes: {KAZ: abstain}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted, "yes": 5, abstain: 1}}
- id: 12.1-abstention-breaks-unanimity
  name: under unanimity it does
  given: {council: {statement: {rule: unanimity}}, answers: {votes: {KAZ: abstain}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: not_enough_yes}}
- id: 12.1-unanimity-reached
  name: unanimity is reached when every member says yes
  given: {council: {statement: {rule: unanimity}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted, "yes": 6}}
- id: 12.1-nobody-in-favour
  name: a motion that nobody supports is not adopted, though nobody objects
  given: {answers: {votes: {others: abstain}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: not_enough_yes, abstain: 6}}
- id: 12.1-refusal-to-sign-blocks
  name: a refusal to sign blocks the declaration (Yerevan, November 2022)
  given:
    day: 2022-11-23
    answers: {votes: {ARM: "no"}}
    motion: {matter: statement, proposer: RUS}
    live: 0
  expect: {ruling: {verdict: objection, votes: {ARM: "no", RUS: "yes", AZE: none}}}
- id: 12.2-one-member-one-vote
  name: in a ballot each member has one vote, whatever its weight
  given:
    council: {statement: {rule: qualified_majority, majority: 0.5}}
    seats: {RUS: {weight: 10.0}}
    answers: {votes: {RUS: "yes", others: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: not_enough_yes}}
- id: 12.2-weighted-ballot
  name: in a weighted ballot the same votes carry by weight
  given:
    council: {statement: {rule: weighted_majority, majority: 0.5}}
    seats: {RUS: {weight: 10.0}}
    answers: {votes: {RUS: "yes", others: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted, "yes": 1, "no": 5}}
- id: 12.3-simple-majority-needs-more-than-half
  name: three of six are no simple majority
  given:
    council: {statement: {rule: simple_majority, majority: 0.5}}
    answers: {votes: {ARM: "no", BLR: "no", KAZ: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: not_enough_yes}}
- id: 12.3-qualified-majority-is-at-least
  name: three of six are a qualified majority of one half
  given:
    council: {statement: {rule: qualified_majority, majority: 0.5}}
    answers: {votes: {ARM: "no", BLR: "no", KAZ: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted}}
- id: 12.3-two-thirds-exactly
  name: four of six reach a majority written as 0.667
  given:
    council: {statement: {rule: qualified_majority, majority: 0.667}}
    answers: {votes: {ARM: "no", BLR: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted}}
- id: 12.3-two-thirds-missed
  name: three of six do not
  given:
    council: {statement: {rule: qualified_majority, majority: 0.667}}
    answers: {votes: {ARM: "no", BLR: "no", KAZ: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: not_enough_yes}}
- id: 12.4-limited-format-after-2010
  name: since 2010 a member may keep out of a decision (Armenia, 2023)
  given:
    council: {statement: {rule: consensus, limited_format: 1, absence_blocks: 1}}
    answers: {votes: {ARM: absent}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted_limited, "yes": 5, absent: 1}, told: {proposal passed: 1}}
- id: 12.4-without-the-limited-format
  name: the same absence blocked before
  given:
    council: {statement: {rule: consensus, limited_format: 0, absence_blocks: 1}}
    answers: {votes: {ARM: absent}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: objection}}
- id: 12.4-limited-format-needs-two
  name: one willing member is no format
  given:
    council: {statement: {rule: unanimity, limited_format: 1}}
    answers: {votes: {RUS: "yes", others: abstain}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: not_enough_yes}}
- id: 12.4-limited-format-binds-only-the-willing
  name: troops decided in limited format are asked only of those that said yes
  given:
    council: {use_of_force: {rule: consensus, limited_format: 1}}
    answers: {votes: {KAZ: abstain, ARM: absent}}
    crisis: {kind: aggression, target: TJK, aggressor: UZB}
    appeal: peacekeepers
    live: 3
  expect: {rulings: ["peacekeepers: adopted_limited"], asked: {KAZ: false, ARM: false, BLR: 120.0, KGZ: 120.0, RUS: 2160.0}}
- id: 12.5-full-format-binds-all
  name: without the limited format the same votes bind the abstainer and the absent as well
  given:
    council: {use_of_force: {rule: consensus, limited_format: 0}}
    answers: {votes: {KAZ: abstain, ARM: absent}}
    crisis: {kind: aggression, target: TJK, aggressor: UZB}
    appeal: peacekeepers
    live: 3
  expect: {rulings: ["peacekeepers: adopted"], asked: {KAZ: 109.1, ARM: 109.1, BLR: 109.1, RUS: 1963.6}}
- id: 12.5-ballot-binds-the-outvoted
  name: a ballot binds those that were outvoted
  given:
    council: {use_of_force: {rule: simple_majority}}
    answers: {votes: {KAZ: "no"}}
    crisis: {kind: aggression, target: TJK, aggressor: UZB}
    appeal: peacekeepers
    live: 3
  expect: {rulings: ["peacekeepers: adopted"], asked: {KAZ: 109.1}}
- id: 12.5-recognition-binds-nobody
  name: a request for recognition is followed by those that say yes and by nobody else, whatever the verdict (2008)
  given:
    day: 2008-09-05
    answers: {votes: {RUS: "yes", TJK: "yes", ARM: "no", others: abstain}}
    motion: {matter: recognition, target: RUS, proposer: RUS}
    live: 0
  expect: {ruling: {verdict: objection}, recognised_by: {RUS: [RUS, TJK]}}
- id: 12.5-recognition-evaded-by-all
  name: a request that all members evade is followed by none
  given:
    answers: {votes: {others: abstain}}
    motion: {matter: recognition, target: RUS, proposer: RUS}
    live: 0
  expect: {recognised_by: {RUS: []}}
- id: 12.6-quorum-broken-by-absence
  name: with a quorum of two thirds three absences break it
  given:
    council: {statement: {rule: consensus, quorum: 0.667}}
    answers: {votes: {ARM: absent, KAZ: absent, KGZ: absent}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: no_quorum, "yes": 3, absent: 3}}
- id: 12.6-quorum-just-reached
  name: two absences do not
  given:
    council: {statement: {rule: consensus, quorum: 0.667}}
    answers: {votes: {ARM: absent, KAZ: absent}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted, "yes": 4, absent: 2}}
- id: 12.6-abstainers-are-present
  name: who abstains is there and makes the quorum
  given:
    council: {statement: {rule: consensus, quorum: 0.667}}
    answers: {votes: {ARM: abstain, KAZ: abstain, KGZ: abstain}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted}}
- id: 12.6-barred-seats-do-not-count-for-the-quorum
  name: a seat without a vote is not missed at the count
  given:
    council: {statement: {rule: consensus, quorum: 0.8}}
    seats: {ARM: {vote_lost: 1}, KAZ: {vote_lost: 1}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted, "yes": 4, barred: 2, absent: 0}}
- id: 12.6-limited-format-does-not-cure-a-quorum
  name: the limited format does not make up for a missing quorum
  given:
    council: {statement: {rule: consensus, quorum: 0.667, limited_format: 1}}
    answers: {votes: {ARM: absent, KAZ: absent, KGZ: absent}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: no_quorum}}
- id: 12.6-empty-chamber
  name: a council to which nobody comes decides nothing
  given: {answers: {votes: {others: absent}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: no_quorum, absent: 6}}
- id: 12.7-absence-is-no-objection
  name: absence does not block where the procedure does not say so (Minsk's claim of 2009 refused)
  given: {day: 2009-06-14, answers: {votes: {BLR: absent}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted, absent: 1}}
- id: 12.7-absence-blocks
  name: it blocks where the procedure says so (Minsk's claim of 2009 accepted)
  given: {day: 2009-06-14, council: {statement: {absence_blocks: 1}}, answers: {votes: {BLR: absent}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: objection}}
- id: 12.7-absence-counts-against-in-a-ballot
  name: in a ballot an absence that blocks counts like a no
  given:
    council: {statement: {rule: simple_majority, absence_blocks: 1}}
    answers: {votes: {ARM: absent, BLR: absent, KAZ: absent}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: not_enough_yes, "yes": 3}}
- id: 12.8-parties-do-not-vote
  name: where parties to the dispute do not vote, neither side of a quarrel between members does
  given:
    council: {statement: {parties_vote: 0}}
    crisis: {kind: aggression, target: KGZ, aggressor: TJK}
    answers: {votes: {TJK: "no"}}
    appeal: statement
    live: 3
  expect: {ruling: {verdict: adopted, barred: 2, votes: {TJK: barred, KGZ: barred, RUS: "yes"}}}
- id: 12.8-parties-vote
  name: where they do, the aggressor's no blocks a statement on its own attack
  given:
    council: {statement: {parties_vote: 1}}
    crisis: {kind: aggression, target: KGZ, aggressor: TJK}
    answers: {votes: {TJK: "no"}}
    appeal: statement
    live: 3
  expect: {rulings: ["statement: objection", "consultation: adopted"]}
- id: 12.8-victim-of-an-outsider-votes
  name: a member attacked from outside is no party to a dispute between members, and votes
  given:
    council: {statement: {parties_vote: 0}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: statement
    live: 3
  expect: {ruling: {barred: 0, votes: {ARM: "yes"}}}
- id: 12.9-abstention-leaves-the-base
  name: an abstention leaves the base of a ballot smaller
  given:
    council: {statement: {rule: simple_majority, abstention_counts: 0}}
    answers: {votes: {RUS: "yes", BLR: "yes", ARM: "no", others: abstain}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted, "yes": 2, "no": 1, abstain: 3}}
- id: 12.9-abstention-counts-in-the-base
  name: where it counts in the base the same votes do not carry
  given:
    council: {statement: {rule: simple_majority, abstention_counts: 1}}
    answers: {votes: {RUS: "yes", BLR: "yes", ARM: "no", others: abstain}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: not_enough_yes}}
- id: 12.10-veto
  name: a state with a veto blocks what a ballot would carry
  given:
    council: {statement: {rule: simple_majority, veto: RUS}}
    answers: {votes: {RUS: "no"}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: vetoed, "yes": 5}}
- id: 12.10-no-veto
  name: without the veto the same no is outvoted
  given: {council: {statement: {rule: simple_majority}}, answers: {votes: {RUS: "no"}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted}}
- id: 12.10-abstention-is-no-veto
  name: who could veto and abstains lets it pass
  given:
    council: {statement: {rule: simple_majority, veto: RUS}}
    answers: {votes: {RUS: abstain}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted}}
- id: 12.10-great-powers-have-no-veto-in-an-alliance
  name: a great power's no is no veto outside an arbiter's council
  given: {council: {statement: {rule: qualified_majority, majority: 0.5}}, answers: {votes: {RUS: "no"}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted}}
- id: 12.4-ballot-that-carries-is-no-limited-decision
  name: a ballot that carries binds all, limited format or not
  given:
    council: {statement: {rule: simple_majority, limited_format: 1}}
    answers: {votes: {KAZ: abstain}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted}}
- id: 12.4-ballot-that-fails-for-want-of-yes
  name: a ballot that fails for want of support may still be taken by those that want it, when nobody objects
  given:
    council: {statement: {rule: qualified_majority, majority: 0.8, abstention_counts: 1, limited_format: 1}}
    answers: {votes: {RUS: "yes", BLR: "yes", others: abstain}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted_limited, "yes": 2}}
- id: 12.4-all-in-favour-is-the-full-format
  name: when all say yes the decision is a full one
  given: {council: {statement: {limited_format: 1}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted, "yes": 6}}
- id: 12.6-state-that-left-before-the-vote
  name: a state whose notice runs out before the vote is neither counted nor missed
  given:
    day: 2015-06-01
    law: {days: 5}
    council: {statement: {absence_blocks: 1}}
    seats: {TJK: {status: leaving, leaves_on: 2015-06-03, since: 2014-12-03}}
    answers: {votes: {TJK: "no"}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: statement
    live: 6
  expect: {ruling: {verdict: adopted, "yes": 5, "no": 0, absent: 0, votes: {TJK: none}}}
- id: 12.7-no-answer-is-absence
  name: a member that gives no answer by the day of the vote is absent
  given: {answers: {votes: {KAZ: none}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted, absent: 1, votes: {KAZ: absent}}}
- id: 12.7-absence-leaves-the-base-of-a-ballot
  name: where absence is no objection it does not count in a ballot either
  given:
    council: {statement: {rule: simple_majority, absence_blocks: 0, abstention_counts: 1}}
    answers: {votes: {RUS: "yes", BLR: "yes", ARM: "no", others: absent}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted, absent: 3}}
- id: 12.9-abstention-is-no-absence
  name: where absence counts against, an abstention still does not
  given:
    council: {statement: {rule: simple_majority, absence_blocks: 1, abstention_counts: 0}}
    answers: {votes: {RUS: "yes", BLR: "yes", ARM: "no", others: abstain}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted, abstain: 3}}
- id: 12.2-each-motion-has-its-own-votes
  name: two councils that vote on the same day do not mix their votes
  given:
    answers: {votes: {others: "yes"}, votes in UN: {USA: "no", RUS: "no"}}
    motion: {matter: statement}
    and_then: {motion: {matter: statement, organisation: UN}, live: 0}
  expect: {rulings: ["statement: adopted", "statement: vetoed"]}
- id: 12.8-party-is-told-why
  name: a party to the dispute is told by which article it has no vote; the others have theirs
  given:
    council: {statement: {parties_vote: 0}}
    crisis: {kind: aggression, target: KGZ, aggressor: TJK}
    motion: {matter: statement, instrument: statement, target: KGZ}
  expect: {no_vote: {TJK: no vote for a party to the dispute (Charter 12), KGZ: no vote for a party to the dispute, RUS: true}}
- id: 12.4-one-objection-to-the-format
  name: where one member objects there is no limited format, however many are willing
  given:
    council: {use_of_force: {rule: consensus, limited_format: 1}}
    answers: {votes: {ARM: "no"}}
    crisis: {kind: aggression, target: TJK, aggressor: UZB}
    appeal: peacekeepers
    live: 3
  expect: {rulings: ["peacekeepers: objection"], ruling: {article: Charter 12}, told: {force mobilised: 0}}
- id: 12.7-minsk-2023
  name: decisions taken without Armenia in Minsk were held valid, and would not have been where absence objects
  given:
    day: 2023-11-23
    answers: {votes: {ARM: absent}}
    motion: {matter: statement}
    and_then: {live: 0, and_then: {council: {statement: {absence_blocks: 1}}, motion: {matter: statement}, live: 0}}
  expect: {rulings: ["statement: adopted", "statement: objection"]}
- id: 12.10-no-veto-by-the-leading-power
  name: the leading power's no is one objection like any other, and none in a ballot
  given: {council: {use_of_force: {rule: simple_majority}}, answers: {votes: {RUS: "no"}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: peacekeepers, live: 3}
  expect: {rulings: ["peacekeepers: adopted"]}
- id: 12.11-aid-that-nobody-pays
  name: a council that agrees on aid for which nobody pays has given none, and looks for something cheaper
  given:
    answers: {pays: {others: false}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: material_aid
    live: 5
  expect: {rulings: ["material_aid: nobody_pays", "mission: adopted"], granted: mission, told: {aid given: 0}}
- id: 12.11-one-payer-is-enough
  name: it is enough that one of them pays, and the receiver owes it a favour
  given:
    answers: {pays: {RUS: true, others: false}}
    states: {RUS: {treasury: 500.0}}
    crisis: {kind: aggression, target: ARM, aggressor: AZE}
    appeal: material_aid
    live: 5
  expect: {rulings: ["material_aid: adopted"], states: {RUS: {treasury: 400.0}, KAZ: {treasury: 500.0}}}
- id: 12.13-one-no-is-tolerated
  name: with a dissent of one, a single no counts as an abstention
  given:
    law: {dissent: 1}
    council: {use_of_force: {rule: consensus, limited_format: 1}}
    answers: {votes: {BLR: "no"}}
    crisis: {kind: aggression, target: TJK, aggressor: UZB}
    appeal: peacekeepers
    live: 3
  expect: {rulings: ["peacekeepers: adopted_limited"]}
- id: 12.13-second-no-blocks
  name: a second no blocks
  given:
    law: {dissent: 1}
    council: {use_of_force: {rule: consensus, limited_format: 1}}
    answers: {votes: {BLR: "no", KAZ: "no"}}
    crisis: {kind: aggression, target: TJK, aggressor: UZB}
    appeal: peacekeepers
    live: 3
  expect: {rulings: ["peacekeepers: objection"]}
- id: 12.13-two-noes-are-tolerated
  name: with a dissent of two, it does not
  given:
    law: {dissent: 2}
    council: {use_of_force: {rule: consensus, limited_format: 1}}
    answers: {votes: {BLR: "no", KAZ: "no"}}
    crisis: {kind: aggression, target: TJK, aggressor: UZB}
    appeal: peacekeepers
    live: 3
  expect: {rulings: ["peacekeepers: adopted_limited"]}
- id: 12.13-leading-power-still-blocks
  name: the leading power's no blocks under any dissent
  given:
    law: {dissent: 2}
    council: {use_of_force: {rule: consensus, limited_format: 1}}
    answers: {votes: {RUS: "no"}}
    crisis: {kind: aggression, target: TJK, aggressor: UZB}
    appeal: peacekeepers
    live: 3
  expect: {rulings: ["peacekeepers: objection"]}
- id: 12.13-only-the-use-of-force
  name: on any other matter one no still blocks
  given: {law: {dissent: 2}, council: {statement: {rule: consensus}}, answers: {votes: {ARM: "no"}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: objection}}
- id: 12.8-occupied
  name: a member whose whole country is occupied has no vote
  given: {states: {ARM: {occupied: 1}}, motion: {matter: statement}}
  expect: {no_vote: {ARM: no vote under occupation (Charter 12), KGZ: true}}
