- id: 1.1-attack-on-a-member-is-a-breach
  name: a member that attacks another has it held against it
  given: {crisis: {kind: aggression, target: KGZ, aggressor: TJK}, appeal: statement, live: 0}
  expect: {seats: {TJK: {breaches: 1}, KGZ: {breaches: 0}}}
- id: 1.1-breach-counts-once-for-each-crisis
  name: a second appeal in the same crisis counts no second breach
  given: {crisis: {kind: border_clash, target: KGZ, aggressor: TJK, appeals: 2}, appeal: statement, live: 0}
  expect: {seats: {TJK: {breaches: 0}}}
- id: 1.1-breach-also-when-nobody-asks
  name: the breach does not hang on an appeal
  given: {crisis: {kind: aggression, target: KGZ, aggressor: TJK}, appeal: none, live: 0}
  expect: {seats: {TJK: {breaches: 1}}, appeal: not_asked}
- id: 1.1-outsider-breaks-no-charter
  name: an attack by an outsider is no breach of the charter
  given: {crisis: {kind: aggression, target: ARM, aggressor: AZE}, appeal: statement, live: 0}
  expect: {seats: {AZE: {breaches: 0}, ARM: {breaches: 0}}}
- id: 1.1-pressure-is-no-force
  name: a gas cut between members is a quarrel but no use of force
  given: {crisis: {kind: pressure, target: BLR, aggressor: RUS}, appeal: statement, live: 0}
  expect: {seats: {RUS: {breaches: 0}}}
- id: 1.1-without-the-clause-no-breach
  name: a charter without the renunciation of force counts no breaches
  given: {law: {peace: 0}, crisis: {kind: aggression, target: KGZ, aggressor: TJK}, appeal: statement, live: 0}
  expect: {seats: {TJK: {breaches: 0}}}
- id: 1.2-member-attacks-member-no-troops
  name: when one member attacks another, the alliance takes no side with troops or arms
  given: {crisis: {kind: aggression, target: KGZ, aggressor: TJK, external: 1.0}}
  expect:
    casus_foederis: false
    admissible:
      collective_defence: quarrel between members (Treaty 1)
      rapid_reaction_force: quarrel between members (Treaty 1)
      peacekeepers: quarrel between members (Treaty 1)
      material_aid: quarrel between members (Treaty 1)
- id: 1.2-member-attacks-member-peaceful-means
  name: consultation, a statement and a mission are peaceful means
  given: {crisis: {kind: aggression, target: KGZ, aggressor: TJK}}
  expect: {admissible: {mission: true, statement: true, consultation: true}}
- id: 1.2-ladder-ends-in-a-mission
  name: an appeal for defence against a member comes down to a mission
  given: {crisis: {kind: aggression, target: KGZ, aggressor: TJK}, appeal: collective_defence, live: 4}
  expect:
    rulings:
      - "collective_defence: quarrel between members"
      - "rapid_reaction_force: quarrel between members"
      - "peacekeepers: quarrel between members"
      - "material_aid: quarrel between members"
      - "mission: adopted"
    granted: mission
- id: 1.2-quarrel-outranks-border-incident
  name: on an undelimited border between members, the quarrel is the reason given
  given: {crisis: {kind: border_clash, target: KGZ, aggressor: TJK, delimited: false}}
  expect: {admissible: {peacekeepers: quarrel between members (Treaty 1), mission: true}}
- id: 1.2-switched-off-an-attack-is-an-attack
  name: a charter that protects members from each other admits defence against a member
  given: {law: {in_case_of: {quarrel: defence}}, crisis: {kind: aggression, target: KGZ, aggressor: TJK}}
  expect: {admissible: {collective_defence: true, material_aid: true}, casus_foederis: true}
- id: 1.2-karabakh-while-both-are-members
  name: Armenia and Azerbaijan, both parties from 1993 to 1999, have a quarrel between members
  given: {day: 1994-05-01, members: [ARM, AZE, RUS], crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {admissible: {collective_defence: quarrel between members (Treaty 1)}}
- id: 1.2-karabakh-after-azerbaijan-has-left
  name: once Azerbaijan is out, the same attack on Armenian land is an attack from outside
  given: {day: 2000-05-01, crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {admissible: {collective_defence: true}, casus_foederis: true}
- id: 1.2-frozen-aggressor-is-still-a-member
  name: a member that froze its part is still a member that attacks a member
  given: {seats: {TJK: {status: frozen}}, crisis: {kind: aggression, target: KGZ, aggressor: TJK}}
  expect: {admissible: {peacekeepers: quarrel between members}}
- id: 1.3-grouping-in-dispute-with-a-member
  name: GUAM is directed against Armenia while Azerbaijan, in dispute with it, is in GUAM
  given: {seats: {AZE in GUAM: {status: member}}, dispute: {first: ARM, second: AZE}}
  expect: {barred_from: {KGZ in GUAM: alliance directed against a member (Treaty 1)}}
- id: 1.3-no-dispute-no-bar
  name: without the dispute the same grouping is open to a member
  given: {seats: {AZE in GUAM: {status: member}}}
  expect: {barred_from: {KGZ in GUAM: true}}
- id: 1.3-dispute-that-has-ended
  name: a dispute settled in the past directs nothing against anybody
  given: {seats: {AZE in GUAM: {status: member}}, dispute: {first: ARM, second: AZE, until: 2010-01-01}}
  expect: {barred_from: {KGZ in GUAM: true}}
- id: 1.3-grouping-at-war-with-a-member
  name: a grouping whose member fights a member is directed against it
  given: {seats: {AZE in GUAM: {status: member}}, crisis: {kind: aggression, target: ARM, aggressor: AZE}}
  expect: {barred_from: {KGZ in GUAM: alliance directed against a member}}
- id: 1.3-war-that-has-ended
  name: a war that has ended directs nothing against anybody
  given: {seats: {AZE in GUAM: {status: member}}, crisis: {kind: aggression, target: ARM, aggressor: AZE, ended: true}}
  expect: {barred_from: {KGZ in GUAM: true}}
- id: 1.3-own-dispute-is-not-against-another
  name: a state's own dispute with a member of the grouping is not directed against another member
  given: {seats: {AZE in GUAM: {status: member}}, dispute: {first: ARM, second: AZE}}
  expect: {barred_from: {ARM in GUAM: true}}
- id: 1.3-rival-leading-powers
  name: an alliance led by the rival of the leading power is directed against it
  given: {affinity: {RUS-USA: -0.6}}
  expect: {barred_from: {KGZ in NATO: alliance directed against a member}}
- id: 1.3-friendly-leading-powers
  name: while the leading powers are on good terms the words of 1992 leave the other alliance open
  given: {affinity: {RUS-USA: 0.2}}
  expect: {barred_from: {KGZ in NATO: true}}
- id: 1.3-forum-is-no-alliance
  name: a forum is never barred, whoever is in it
  given: {affinity: {RUS-USA: -0.9}, law: {other_alliances: none}}
  expect: {barred_from: {KGZ in SCO: true}}
- id: 1.4-strict-reading
  name: the strict reading bars every other alliance, however friendly
  given: {law: {other_alliances: none}, affinity: {RUS-USA: 0.9}}
  expect: {barred_from: {KGZ in NATO: not open to this state (Treaty 1), KGZ in GUAM: not open to this state}}
- id: 1.4-narrow-and-strict-on-the-same-facts
  name: what the narrow reading admits is exactly what the strict one refuses
  given: {law: {other_alliances: not_against_members}, affinity: {RUS-USA: 0.9}}
  expect: {barred_from: {KGZ in NATO: true}}
- id: 1.4-any-other-alliance
  name: a charter without the clause bars nothing
  given: {law: {other_alliances: free}, affinity: {RUS-USA: -0.9}}
  expect: {barred_from: {KGZ in NATO: true}, alliance_barred: {KGZ in NATO: true}}
- id: 1.4-outsider-owes-nothing
  name: a state that is in no alliance is barred by nobody
  given: {law: {other_alliances: none}}
  expect: {barred_from: {UZB in GUAM: true}}
- id: 1.4-bid-for-nato-is-refused
  name: a member's bid for a rival alliance is refused and logged, and nothing is tabled
  given: {affinity: {RUS-USA: -0.6}, moves: {KGZ in NATO: apply}, live: 0}
  expect:
    ruling: {reason: alliance directed against a member, article: Treaty 1, last: 1}
    seats: {KGZ in NATO: {status: outside}}
    told: {appeal inadmissible: 1, applied to join: 0}
- id: 1.4-another-charter-excludes-too
  name: a state in an alliance with a strict charter cannot join this one
  given: {law: {other_alliances: free}, law elsewhere: {of: GUAM, other_alliances: none}, seats: {UZB in GUAM: {status: member}}}
  expect: {barred_from: {UZB in CSTO: not open to this state (Treaty 1)}}
- id: 1.2-whoever-the-member-is
  name: it does not matter which member attacks
  given: {crisis: {kind: aggression, target: KGZ, aggressor: ARM}, appeal: statement, live: 0}
  expect: {admissible: {collective_defence: quarrel between members}, seats: {ARM: {breaches: 1}}}
- id: 1.3-dispute-named-the-other-way-round
  name: a dispute counts whichever side is named first
  given: {seats: {AZE in GUAM: {status: member}}, dispute: {first: AZE, second: ARM}}
  expect: {barred_from: {KGZ in GUAM: alliance directed against a member}}
- id: 1.3-dispute-with-a-third-state
  name: a dispute of the grouping's member with a third state is not directed against a member
  given: {seats: {AZE in GUAM: {status: member}}, dispute: {first: AZE, second: UKR}}
  expect: {barred_from: {KGZ in GUAM: true}}
- id: 1.3-dispute-of-a-member-with-a-third-state
  name: nor is a member's dispute with a state outside the grouping
  given: {seats: {AZE in GUAM: {status: member}}, dispute: {first: UKR, second: ARM}}
  expect: {barred_from: {KGZ in GUAM: true}}
- id: 1.3-rivals-at-the-measure
  name: leading powers are rivals at the measure itself, and not above it
  given: {parameters: {rival_affinity: -0.5}, affinity: {RUS-USA: -0.5}}
  expect: {barred_from: {KGZ in NATO: alliance directed against a member}}
- id: 1.3-above-the-measure
  name: just above the measure they are not
  given: {parameters: {rival_affinity: -0.5}, affinity: {RUS-USA: -0.49}}
  expect: {barred_from: {KGZ in NATO: true}}
- id: 1.3-grouping-without-a-leading-power
  name: a grouping that nobody leads has no rival by leadership
  given: {affinity: {RUS-USA: -1.0}, seats: {USA in GUAM: {status: member}}}
  expect: {barred_from: {KGZ in GUAM: true}}
- id: 1.1-suspended-member-that-attacks
  name: a suspended member that goes on attacking members has it held against it
  given: {seats: {TJK: {status: suspended}}, crisis: {kind: aggression, target: KGZ, aggressor: TJK}, appeal: statement, live: 0}
  expect: {seats: {TJK: {breaches: 1}}}
- id: 1.1-state-that-has-left-breaks-nothing
  name: a state that has left owes the members nothing that could be held against it
  given: {seats: {TJK: {status: left}}, crisis: {kind: aggression, target: KGZ, aggressor: TJK}, appeal: statement, live: 0}
  expect: {seats: {TJK: {breaches: 0}}}
- id: 1.1-attack-on-an-observer
  name: an attack on an observer is none on a member, and is not held against the attacker
  given: {seats: {UZB: {status: observer}}, crisis: {kind: aggression, target: UZB, aggressor: KGZ}, appeal: statement, live: 0}
  expect: {seats: {KGZ: {breaches: 0}}}
