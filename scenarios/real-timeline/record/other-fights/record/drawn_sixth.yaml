# How the fights of drawn_sixth.yaml ended; coded as decisions.yaml, from background. In a coup, the government that falls is that
# of the plotters.
records:
- id: santo_domingo_1963
  date: 1963-09-25
  end_date: 1963-09-25
  type: crisis
  target: DOM
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: a triumvirate governs until 1965"
- id: seoul_1961
  date: 1961-05-16
  end_date: 1961-05-18
  type: crisis
  target: KOR
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Park governs until 1979"
- id: anyanya_1963
  date: 1963-09-19
  end_date: 1972-02-27
  type: crisis
  target: SD6
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: agreement of Addis Ababa"
- id: mesa_pelada_1965
  date: 1965-06-09
  end_date: 1966-01-07
  type: crisis
  target: PE6
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: their leaders were killed"
- id: mizoram_1966
  date: 1966-02-28
  end_date: 1986-06-30
  type: crisis
  target: IND
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: peace accord"
- id: guerrero_1967
  date: 1967-05-18
  end_date: 1974-12-02
  type: crisis
  target: MEX
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Lucio Cabanas was killed"
- id: nathu_la_1967
  date: 1967-09-11
  end_date: 1967-10-01
  type: crisis
  target: IND
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: both stop where they had been"
- id: mexico_1968
  date: 1968-07-26
  end_date: 1968-12-04
  type: crisis
  target: MEX
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: shot at on 2 October, and dissolved in December"
- id: bamako_1968
  date: 1968-11-19
  end_date: 1968-11-19
  type: crisis
  target: MLI
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Traore governs until 1991"
- id: samita_1973
  date: 1973-03-20
  end_date: 1973-04-05
  type: crisis
  target: KW3
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: Iraq withdraws after others have mediated"
- id: suez_1973
  date: 1973-10-06
  end_date: 1974-01-18
  type: crisis
  target: IS3
  requested_by: null
  decision: {outcome: none}
  ended: frozen_line
  source: "background: disengagement, with Egypt on the east bank and a buffer zone between"
- id: khartoum_1985
  date: 1985-03-26
  end_date: 1985-04-06
  type: crisis
  target: SD8
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the army deposes Nimeiry after a general strike"
- id: kampala_1985
  date: 1985-07-27
  end_date: 1985-07-29
  type: crisis
  target: UGA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: a military council governs until another army takes Kampala half a year later"
- id: djibouti_1991
  date: 1991-11-12
  end_date: 1994-12-26
  type: crisis
  target: DJI
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: peace accord with the larger part of the front"
- id: belgrade_1996
  date: 1996-11-21
  end_date: 1997-02-11
  type: crisis
  target: FRY
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: the elections are recognised by law, and Milosevic stays"
- id: el_alto_2003
  date: 2003-10-08
  end_date: 2003-10-17
  type: crisis
  target: BO3
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Sanchez de Lozada resigns"
- id: mount_elgon_2006
  date: 2006-10-15
  end_date: 2008-05-16
  type: crisis
  target: KEN
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down by the army, its leader killed"
- id: air_2007
  date: 2007-02-08
  end_date: 2009-10-06
  type: crisis
  target: NER
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: peace by mediation of Libya"
- id: kokang_2009
  date: 2009-08-08
  end_date: 2009-08-29
  type: crisis
  target: MY9
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: driven over the border into China"
- id: heglig_2012
  date: 2012-04-10
  end_date: 2012-04-22
  type: crisis
  target: SDN
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: South Sudan leaves the field again"
- id: caracas_2014
  date: 2014-02-12
  end_date: 2014-05-08
  type: crisis
  target: VEN
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
- id: caracas_2017
  date: 2017-04-01
  end_date: 2017-08-04
  type: crisis
  target: VEN
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down, and a constituent assembly of the government's sits"
- id: hong_kong_2019
  date: 2019-06-09
  end_date: 2020-06-30
  type: crisis
  target: HKG
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: one of five demands was met, and then came a security law"
- id: santiago_2019
  date: 2019-10-18
  end_date: 2019-11-15
  type: crisis
  target: CHL
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: the parties agree on a vote about a new constitution"
