# The course that the source tells, for `article4 run preserved-ussr --as-recorded`. It is fiction.
#
# The source's: a reformed Soviet state survives; six states sign the treaty in 1992; the members are later Russia, Armenia,
# Belarus,
# Kazakhstan, Kyrgyzstan and Tajikistan; peacekeepers go to regional conflicts; a rapid reaction force for disasters and wars is
# deployed
# several times; rights groups criticise the alliance for suppressing unrest in member states.
# Invented: every date but the year 1992, and every crisis with its place, contributors and outcome. The source names no occasion.
# Each row says which statement it illustrates. The options taken in choices are marked `recorded` in the events, and are invented
# too.
records:
- id: signatures
  type: membership
  date: 1992-05-15
  decision: {outcome: treaty}
  positions: {ARM: for, KAZ: for, KGZ: for, RUS: for, TJK: for, UZB: for}
  source: "The source's six signatories and year. The day is that of the real treaty."
- id: ratification
  type: membership
  date: 1993-04-20
  decision: {outcome: treaty}
  positions: {ARM: for, KAZ: for, KGZ: for, RUS: for, TJK: for, UZB: for}
  source: "Invented."
- id: belarus-accedes
  type: membership
  date: 1993-08-09
  target: BLR
  decision: {outcome: accession}
  source: "The source has Belarus among the members, but not the signatories. The date is invented."
- id: tajik-war
  date: 1993-11-08
  end_date: 1994-06-27
  target: TJK
  requested_by: TJK
  decision: {outcome: deployment, date: 1993-11-24}
  troops: {force: peacekeepers, contributors: [RUS, KAZ, KGZ]}
  source: "Invented, for the source's peacekeepers in regional conflicts."
- id: kabul-falls
  type: other
  date: 1996-09-02
  source: "Invented, as the cause of the raid."
- id: mountain-raid
  date: 1998-07-20
  end_date: 1998-10-12
  target: KGZ
  requested_by: KGZ
  decision: {outcome: deployment, date: 1998-07-28}
  troops: {force: rapid_reaction_force}
  source: "Invented, for the source's rapid reaction force in armed conflict."
- id: terror_alone
  date: 2000-05-22
  end_date: 2000-06-30
  target: KGZ
  requested_by: KGZ
  decision: {outcome: material aid, date: 2000-05-30}
  source: "Invented, as the cause of the source's counter-terrorism and shared intelligence."
- id: opium-route
  date: 2003-08-11
  end_date: 2003-12-15
  target: TJK
  requested_by: TJK
  decision: {outcome: deployment, date: 2003-08-15}
  troops: {force: rapid_reaction_force}
  source: "Invented, for the source's border security and organised crime."
- id: fergana-rising
  date: 2006-03-13
  end_date: 2006-04-24
  target: UZB
  requested_by: UZB
  decision: {outcome: deployment, date: 2006-03-17}
  troops: {force: rapid_reaction_force}
  source: "Invented, for the source's suppression of unrest and the criticism of it."
- id: uzbekistan-leaves
  type: other
  event: tashkent-treaty
  date: 2007-09-17
  source: "The source has Uzbekistan among the signatories, but not the members. How and when it leaves is invented."
- id: nura_2008
  date: 2008-10-05
  end_date: 2008-11-17
  target: KGZ
  requested_by: KGZ
  decision: {outcome: deployment, date: 2008-10-09}
  troops: {force: rapid_reaction_force}
  source: "Invented, for the source's rapid reaction force in natural disasters. The earthquake is real."
- id: terror_in_spite
  date: 2016-02-08
  end_date: 2016-03-21
  target: KAZ
  requested_by: KAZ
  decision: {outcome: deployment, date: 2016-02-12}
  troops: {force: rapid_reaction_force}
  source: "Invented, for the source's counter-terrorism."
- id: six-members
  type: other
  date: 2024-12-31
  source: "The source's six members, on the scenario's last day. It gives no date."
