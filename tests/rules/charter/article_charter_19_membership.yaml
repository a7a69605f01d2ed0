- id: 19.1-application-admitted
  name: a state that applies is put to the vote, signs and ratifies (Uzbekistan 2006)
  given:
    day: 2006-06-01
    law: {ratification_months: 2}
    parameters: {ratification_spread: 0.0}
    seats: {UZB: {status: left}}
    moves: {UZB: apply}
    live: 2006-12-31
  expect:
    rulings: ["membership: adopted"]
    seats: {UZB: {status: member, joined: 2006-08-03}}
    told: {applied to join: 1, signed: 1, joined: 1}
- id: 19.1-application-objected-to
  name: one objection keeps an applicant out
  given: {answers: {votes: {ARM: "no"}}, moves: {AZE: apply}, live: 5}
  expect: {rulings: ["membership: objection"], seats: {AZE: {status: outside}}, told: {status lapsed: 1, signed: 0}}
- id: 19.1-closed-organisation
  name: a closed organisation takes no applications
  given: {law: {open_to_others: 0}, moves: {UZB: apply}, live: 5}
  expect: {ruling: {reason: not open to this state, article: Charter 19}, seats: {UZB: {status: outside}}, told: {applied to join: 0}}
- id: 19.1-member-cannot-apply
  name: who is a member cannot apply
  given: {moves: {KGZ: apply}, live: 0}
  expect: {ruling: {reason: not open to this state}, seats: {KGZ: {status: member}}}
- id: 19.1-who-stays-out
  name: a state that was invited and stays out changes nothing (Iran 2007)
  given: {moves: {UZB: stay}, live: 0}
  expect: {rulings: [], seats: {UZB: {status: outside}}}
- id: 19.2-signing-before-entry-into-force
  name: before the treaty is in force an applicant signs without a vote (1993)
  given: {day: 1993-09-24, members: [ARM, RUS, TJK], moves: {AZE: apply}, live: 0}
  expect: {seats: {AZE: {status: signatory}}, rulings: [], told: {signed: 1}}
- id: 19.2-admitted-but-not-ratified
  name: a state admitted is a signatory, not a member, until it has ratified
  given: {moves: {UZB: apply}, live: 10}
  expect: {seats: {UZB: {status: signatory}}, told: {joined: 0}}
- id: 19.3-notice-runs
  name: a member under notice stays a member for the stated time
  given: {day: 2024-06-12, moves: {ARM: give_notice}, live: 2024-12-11}
  expect: {seats: {ARM: {status: leaving, leaves_on: 2024-12-12}}, told: {notice of withdrawal: 1, left: 0}}
- id: 19.3-notice-runs-out
  name: when the notice has run out it has left
  given: {day: 2024-06-12, moves: {ARM: give_notice}, live: 2024-12-12}
  expect: {seats: {ARM: {status: left, since: 2024-12-12}}, told: {left: 1}}
- id: 19.3-longer-notice
  name: a charter with a year's notice holds a year
  given: {day: 2024-06-12, law: {exit_months: 12}, moves: {ARM: give_notice}, live: 2024-12-31}
  expect: {seats: {ARM: {status: leaving, leaves_on: 2025-06-12}}}
- id: 19.3-clock-knows-the-day
  name: the clock knows the day on which a notice runs out
  given:
    day: 2024-06-12
    organisations: {CSTO: {chair: KAZ, chair_until: 2026-01-01, next_session: 2025-11-15}}
    moves: {ARM: give_notice}
    live: 0
  expect: {due: 2024-12-12}
- id: 19.3-member-under-notice-votes
  name: a member under notice still has its vote
  given: {seats: {ARM: {status: leaving, leaves_on: 2015-12-01}}, answers: {votes: {ARM: "no"}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: objection, votes: {ARM: "no"}}}
- id: 19.3-notice-cannot-be-given-twice
  name: a notice cannot be given twice
  given: {seats: {ARM: {status: leaving, leaves_on: 2015-12-01}}, moves: {ARM: give_notice}, live: 0}
  expect: {ruling: {reason: notice has not run out, article: Charter 19}, seats: {ARM: {leaves_on: 2015-12-01}}}
- id: 19.3-bound-until-the-notice-has-run-out
  name: until then it may not enter what its duties bar
  given: {affinity: {RUS-USA: -0.6}, seats: {ARM: {status: leaving, leaves_on: 2015-12-01}}, moves: {ARM in NATO: apply}, live: 0}
  expect: {ruling: {reason: notice has not run out, article: Charter 19}, seats: {ARM in NATO: {status: outside}}}
- id: 19.3-free-afterwards
  name: afterwards it may
  given: {affinity: {RUS-USA: -0.6}, seats: {ARM: {status: left}}, moves: {ARM in NATO: apply}, live: 0}
  expect: {seats: {ARM in NATO: {status: applicant}}}
- id: 19.3-outsider-has-nothing-to-leave
  name: who is no member has nothing to give notice of
  given: {moves: {UZB: give_notice}, live: 0}
  expect: {ruling: {reason: not a member, article: Charter 19}, seats: {UZB: {status: outside}}}
- id: 19.4-obligations-hold-a-member
  name: arrears hold a member beyond its notice
  given: {day: 2024-06-12, seats: {ARM: {arrears: 1.0}}, moves: {ARM: give_notice}, live: 2024-12-20}
  expect:
    seats: {ARM: {status: leaving, leaves_on: 2025-06-12}}
    ruling: {reason: obligations not settled, article: Charter 19}
- id: 19.4-but-not-for-ever
  name: but not for ever
  given: {day: 2024-06-12, seats: {ARM: {arrears: 1.0}}, moves: {ARM: give_notice}, live: 2025-06-12}
  expect: {seats: {ARM: {status: left}}}
- id: 19.4-settled-obligations-do-not
  name: a member that pays in time leaves in time
  given:
    day: 2024-06-12
    seats: {ARM: {arrears: 1.0}}
    moves: {ARM: give_notice}
    live: 2024-08-01
    and_then: {moves: {ARM: pay_dues}, live: 2024-12-12}
  expect: {seats: {ARM: {status: left, since: 2024-12-12}}}
- id: 19.5-notice-taken-back
  name: a notice may be taken back while it runs
  given: {day: 2024-06-12, moves: {ARM: give_notice}, live: 2024-08-01, and_then: {moves: {ARM: unfreeze}, live: 2025-01-31}}
  expect: {seats: {ARM: {status: member, leaves_on: never}}, told: {returned to participation: 1, left: 0}}
- id: 19.6-freeze-known-to-the-charter
  name: where the charter knows it, a frozen member has no vote
  given: {law: {may_freeze: 1}, seats: {ARM: {status: frozen}}, motion: {matter: statement}, live: 0}
  expect: {ruling: {verdict: adopted, barred: 1, "yes": 5, votes: {ARM: barred}}}
- id: 19.6-no-claim-while-frozen
  name: nor a claim to help
  given: {law: {may_freeze: 1}, seats: {ARM: {status: frozen}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {admissible: {collective_defence: participation suspended or frozen (Charter 19), consultation: participation suspended or frozen}}
- id: 19.6-return-to-participation
  name: after its return it has both again
  given: {law: {may_freeze: 1}, seats: {ARM: {status: frozen}}, moves: {ARM: unfreeze}, live: 0, and_then: {motion: {matter: statement}, live: 0}}
  expect: {seats: {ARM: {status: member}}, ruling: {"yes": 6, barred: 0}}
- id: 19.7-freeze-unknown-to-the-charter
  name: where the charter knows no frozen membership the frozen member keeps its vote (Armenia 2024)
  given: {day: 2024-02-23, law: {may_freeze: 0}, moves: {ARM: freeze}, live: 0, and_then: {motion: {matter: statement}, live: 0}}
  expect: {seats: {ARM: {status: frozen}}, ruling: {"yes": 6, barred: 0}, told: {froze participation: 1}}
- id: 19.7-frozen-and-absent
  name: and if it stays away, whether that blocks depends on the procedure alone
  given:
    day: 2024-11-28
    law: {may_freeze: 0}
    council: {statement: {absence_blocks: 1}}
    seats: {ARM: {status: frozen}}
    answers: {votes: {ARM: absent}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: objection, absent: 1}}
- id: 19.7-frozen-absence-in-a-charter-that-knows-it
  name: a charter that knows the status is not blocked by it
  given:
    law: {may_freeze: 1}
    council: {statement: {absence_blocks: 1}}
    seats: {ARM: {status: frozen}}
    answers: {votes: {ARM: absent}}
    motion: {matter: statement}
    live: 0
  expect: {ruling: {verdict: adopted}}
- id: 19.7-frozen-member-keeps-its-claim
  name: where the status is unknown, a frozen member is still protected
  given: {law: {may_freeze: 0}, seats: {ARM: {status: frozen}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {admissible: {collective_defence: true}}
- id: 19.8-return-of-a-suspended-member
  name: a member that was only suspended returns without ratifying again
  given: {seats: {UZB: {status: suspended}}, moves: {UZB: apply}, live: 5}
  expect: {rulings: ["membership: adopted"], seats: {UZB: {status: member}}, told: {signed: 0, returned to participation: 1}}
- id: 19.8-return-refused
  name: when the council refuses it, it stays suspended
  given: {answers: {votes: {KGZ: "no"}}, seats: {UZB: {status: suspended}}, moves: {UZB: apply}, live: 5}
  expect: {seats: {UZB: {status: suspended}}}
- id: 19.8-expelled-state-may-apply
  name: even an expelled state may ask
  given: {seats: {UZB: {status: expelled}}, moves: {UZB: apply}, live: 0}
  expect: {seats: {UZB: {status: applicant}}}
- id: 19.9-bound-elsewhere
  name: a member of a grouping directed against a member cannot join (Uzbekistan in GUAM, 1999 to 2005)
  given:
    day: 2003-01-01
    seats: {UZB in GUAM: {status: member}, AZE in GUAM: {status: member}}
    dispute: {first: ARM, second: AZE}
    law elsewhere: {of: GUAM, other_alliances: not_against_members}
    moves: {UZB: apply}
    live: 0
  expect: {ruling: {reason: alliance directed against a member, article: Treaty 1}, seats: {UZB: {status: outside}}}
- id: 19.9-after-leaving-the-other
  name: after leaving it, it can (2006)
  given:
    day: 2006-06-01
    seats: {UZB in GUAM: {status: left}, AZE in GUAM: {status: member}}
    dispute: {first: ARM, second: AZE}
    moves: {UZB: apply}
    live: 0
  expect: {seats: {UZB: {status: applicant}}}
- id: 19.6-frozen-member-is-not-asked-for-troops
  name: where the charter knows the status, a frozen member is asked for no troops
  given: {law: {may_freeze: 1}, seats: {TJK: {status: frozen}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: peacekeepers, live: 3}
  expect: {asked: {TJK: false, KGZ: 114.3}}
- id: 19.7-frozen-member-is-asked-for-troops
  name: where the charter does not know it, a frozen member is asked like any other
  given: {law: {may_freeze: 0}, seats: {TJK: {status: frozen}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: peacekeepers, live: 3}
  expect: {asked: {TJK: 109.1, KGZ: 109.1}}
- id: 19.2-new-signature-new-day
  name: a new signature begins a new time to ratify, whatever day stood there before
  given:
    day: 1993-09-24
    law: {ratification_months: 12}
    parameters: {ratification_spread: 0.0}
    members: [ARM, RUS, TJK]
    seats: {AZE: {ratify_on: 1999-01-01}}
    moves: {AZE: apply}
    live: 0
  expect: {seats: {AZE: {status: signatory, since: 1993-09-24, ratify_on: 1994-09-24}}}
- id: 19.3-day-of-the-move-is-kept
  name: the day of a government's last move is kept
  given: {day: 2024-06-12, moves: {ARM: give_notice}, live: 0}
  expect: {seats: {ARM: {moved_on: 2024-06-12}, KGZ: {moved_on: 0}}}
- id: 19.5-too-late
  name: once the notice has run out it cannot be taken back
  given: {day: 2024-06-12, moves: {ARM: give_notice}, live: 2024-12-12, and_then: {moves: {ARM: unfreeze}, live: 1}}
  expect: {seats: {ARM: {status: left}}, ruling: {reason: not a member, article: Charter 19}}
- id: 19.8-who-had-left-ratifies-again
  name: a state that had left and comes back signs and ratifies anew (Uzbekistan 2006 to 2008)
  given: {day: 2006-06-23, seats: {UZB: {status: left}}, moves: {UZB: apply}, live: 5}
  expect: {seats: {UZB: {status: signatory}}, told: {signed: 1, returned to participation: 0}}
- id: 19.6-frozen-member-is-told-why
  name: a frozen member is told by which article it has no vote, where the charter knows the status
  given: {law: {may_freeze: 1}, seats: {ARM: {status: frozen}}, motion: {matter: statement}}
  expect: {no_vote: {ARM: participation suspended or frozen (Charter 19), BLR: true}}
- id: 19.7-and-has-it-where-it-does-not
  name: where it does not know it, nothing keeps the same member from voting
  given: {law: {may_freeze: 0}, seats: {ARM: {status: frozen}}, motion: {matter: statement}}
  expect: {no_vote: {ARM: true}}
- id: 19.3-member-under-notice-is-asked-for-troops
  name: a member under notice is bound by decisions until it has left
  given: {seats: {TJK: {status: leaving, leaves_on: 2015-12-01}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: peacekeepers, live: 3}
  expect: {asked: {TJK: 109.1}}
- id: 19.1-admitted-twice
  name: a suspended member that asks twice to come back is admitted once, and stays a member
  given: {seats: {UZB: {status: suspended}}, moves: {UZB: apply}, live: 1, and_then: {moves: {UZB: apply}, live: 5}}
  expect:
    rulings: ["membership: adopted", "membership: not open to this state"]
    seats: {UZB: {status: member}}
    ruling: {article: Charter 19}
