# The course that the source tells, for `--from DATE --as-recorded`. It is fiction. The source gives 2 March 2010 and May 2011; the other
# days, the votes and the contributors are judgements. The options taken in choices are marked `recorded` in the events.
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
