# How the fights of later.yaml ended; coded as decisions.yaml.
records:
- id: hyderabad_1948
  date: 1948-09-13
  end_date: 1948-09-17
  type: crisis
  target: HYD
  requested_by: null
  decision: {outcome: none}
  ended: territory_lost
  source: "news9live.com, 14 September 2023: surrendered after five days"
- id: biafra_1967
  date: 1967-07-06
  end_date: 1970-01-15
  type: crisis
  target: NGA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, Nigerian Civil War"
- id: phnom_penh_1975
  date: 1975-03-31
  end_date: 1975-04-17
  type: crisis
  target: KHM
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "Wikipedia, Fall of Phnom Penh"
- id: ankara_1980
  date: 1980-09-12
  end_date: 1980-09-13
  type: crisis
  target: TUR
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background; in a coup, who holds is who took power"
- id: bangkok_1981
  date: 1981-04-01
  end_date: 1981-04-03
  type: crisis
  target: THA
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "Time, 13 April 1981: the plotters fled after two days"
- id: ban_romklao_1987
  date: 1987-12-15
  end_date: 1988-02-19
  type: crisis
  target: LAO
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "AP, 19 February 1988: a truce, and troops apart"
- id: beijing_1989
  date: 1989-05-20
  end_date: 1989-06-05
  type: crisis
  target: CHN
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, 1989 Tiananmen Square protests and massacre"
- id: jaffna_1995
  date: 1995-04-19
  end_date: 2002-02-22
  type: crisis
  target: LKA
  requested_by: null
  decision: {outcome: none}
  ended: frozen_line
  source: "Wikipedia, Eelam War III: a ceasefire, with nearly a third of the island in the Tigers' hands"
- id: jakarta_1998
  date: 1998-05-13
  end_date: 1998-05-21
  type: crisis
  target: IDN
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "Irish Times: Suharto resigned"
- id: aceh_2003
  date: 2003-05-19
  end_date: 2005-08-15
  type: crisis
  target: IDN
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "memorandum of Helsinki, 15 August 2005"
