# How the fights of drawn_fifth.yaml ended; coded as decisions.yaml, from background.
records:
- id: seoul_1960
  date: 1960-04-19
  end_date: 1960-04-26
  type: crisis
  target: KOR
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Rhee resigns"
- id: sand_war_1963
  date: 1963-10-08
  end_date: 1963-10-30
  type: crisis
  target: DZA
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: ceasefire of Bamako, both withdraw"
- id: ogaden_1964
  date: 1964-02-07
  end_date: 1964-03-30
  type: crisis
  target: ETH
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: mediated at Khartoum, both withdraw"
- id: jvp_1971
  date: 1971-04-05
  end_date: 1971-06-30
  type: crisis
  target: LKA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: beaten within three months"
- id: balochistan_1973
  date: 1973-04-15
  end_date: 1977-11-30
  type: crisis
  target: PAK
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: the army had the province, then came an amnesty"
- id: paracels_1974
  date: 1974-01-19
  end_date: 1974-01-20
  type: crisis
  target: SVN
  requested_by: null
  decision: {outcome: none}
  ended: territory_lost
  source: "background: China kept the islands"
- id: buenos_aires_1976
  date: 1976-03-24
  end_date: 1976-03-24
  type: crisis
  target: ARG
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: the junta governs until 1983"
- id: malabo_1979
  date: 1979-08-03
  end_date: 1979-08-18
  type: crisis
  target: GNQ
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Obiang governs since"
- id: seoul_1979
  date: 1979-12-12
  end_date: 1979-12-13
  type: crisis
  target: KOR
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Chun governs until 1988"
- id: algiers_1988
  date: 1988-10-05
  end_date: 1988-10-12
  type: crisis
  target: DZA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down, with promises"
- id: basra_1991
  date: 1991-03-01
  end_date: 1991-04-05
  type: crisis
  target: IRQ
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
- id: bamako_1991
  date: 1991-03-22
  end_date: 1991-03-26
  type: crisis
  target: MLI
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the army arrests the president"
- id: huambo_1992
  date: 1992-10-30
  end_date: 1994-11-20
  type: crisis
  target: AGO
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: protocol of Lusaka"
- id: quito_2005
  date: 2005-04-13
  end_date: 2005-04-20
  type: crisis
  target: ECU
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the army withdraws its support"
- id: nouakchott_2005
  date: 2005-08-03
  end_date: 2005-08-03
  type: crisis
  target: MRT
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: a council governs until the elections of 2007"
- id: yeonpyeong_2010
  date: 2010-11-23
  end_date: 2010-11-23
  type: crisis
  target: KOR
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: both stop after an hour"
