# The course that the source tells, for `article4 run siberia --as-recorded`. It is fiction, and ends with 2011.
#
# The source's: the proposal of 12 December 2009; the visits in February; ratification and fireworks on 2 March 2010; the African
# partner on
# 13 April; Costa Rica as observer; help against rebels in Nicaragua and Costa Rica; three brigades, the first in October 2010,
# and their base;
# the relief of the Siberian troops in May 2011; the death of the head in September 2011, and Fernández as his successor.
# Invented: every other date, the votes, the contributors and the outcomes. The options taken in choices are marked `recorded` in
# the events.
records:
- id: signatures
  type: membership
  date: 2010-02-10
  decision: {outcome: treaty}
  positions: {CUB: for, DOM: for, NIC: for}
- id: ratification
  type: membership
  date: 2010-03-02
  decision: {outcome: treaty}
  positions: {SIB: for, CUB: for, DOM: for, NIC: for}
- id: fireworks
  type: other
  date: 2010-03-02
- id: rebels-nicaragua
  date: 2010-05-10
  end_date: 2010-09-30
  target: NIC
  requested_by: NIC
  decision: {outcome: deployment, date: 2010-05-14}
  troops: {contributors: [SIB, CUB, DOM]}
- id: rebels-costa-rica
  date: 2010-05-20
  end_date: 2010-08-31
  target: CRI
  requested_by: CRI
  decision: {outcome: deployment, date: 2010-05-31}
  troops: {contributors: [CUB, DOM]}
- id: drug-route
  date: 2011-04-11
  end_date: 2011-12-31
  target: NIC
  requested_by: NIC
  decision: {outcome: deployment, date: 2011-04-15}
  troops: {contributors: [SIB, CUB, DOM]}
