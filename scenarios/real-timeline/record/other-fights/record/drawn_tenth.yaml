# How the fights of drawn_tenth.yaml ended; coded as decisions.yaml, from background. In a coup, the government that falls is that
# of the plotters.
records:
- id: kasese_1962
  date: 1962-08-15
  end_date: 1982-08-15
  type: crisis
  target: UG6
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: its king lays down arms for offices and schools"
- id: seoul_1964
  date: 1964-06-03
  end_date: 1964-07-29
  type: crisis
  target: KR4
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: martial law; the treaty is signed a year later"
- id: nakae_1965
  date: 1965-08-07
  end_date: 1982-12-01
  type: crisis
  target: TH5
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: dissolved by amnesty and lost sponsors, without a treaty"
- id: montevideo_1972
  date: 1972-04-14
  end_date: 1972-09-01
  type: crisis
  target: URY
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: beaten within months, its leader caught"
- id: bangkok_1977
  date: 1977-10-20
  end_date: 1977-10-20
  type: crisis
  target: THA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Kriangsak governs until 1980"
- id: phnom_penh_1978
  date: 1978-12-25
  end_date: 1979-01-07
  type: crisis
  target: KH8
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Phnom Penh is taken"
- id: lang_son_1979
  date: 1979-02-17
  end_date: 1979-03-16
  type: crisis
  target: VN8
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: China withdraws"
- id: khorramshahr_1979
  date: 1979-05-30
  end_date: 1979-07-15
  type: crisis
  target: IR7
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
- id: mecca_1979
  date: 1979-11-20
  end_date: 1979-12-04
  type: crisis
  target: SA7
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: retaken"
- id: ouagadougou_1983
  date: 1983-08-04
  end_date: 1983-08-05
  type: crisis
  target: BF3
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Sankara governs until 1987"
- id: busia_1987
  date: 1987-12-14
  end_date: 1987-12-28
  type: crisis
  target: KE7
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: both presidents agree"
- id: manila_1989
  date: 1989-12-01
  end_date: 1989-12-09
  type: crisis
  target: PH9
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the rebels go back to barracks"
- id: port_au_prince_1991
  date: 1991-09-30
  end_date: 1991-10-08
  type: crisis
  target: HT1
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Cedras governs until American troops come in 1994"
- id: karachi_1992
  date: 1992-06-19
  end_date: 1996-12-31
  type: crisis
  target: PK2
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: broken by police and rangers"
- id: sao_paulo_1992
  date: 1992-08-16
  end_date: 1992-10-02
  type: crisis
  target: BR2
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Collor is impeached and leaves office"
- id: kassala_1995
  date: 1995-06-20
  end_date: 2006-10-14
  type: crisis
  target: SD5
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: agreement of Asmara"
- id: sake_2006
  date: 2006-11-25
  end_date: 2009-03-23
  type: crisis
  target: CD6
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: agreement of Goma, and its men join the army"
- id: ulan_bator_2008
  date: 2008-07-01
  end_date: 2008-07-05
  type: crisis
  target: MNG
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: a state of emergency"
- id: blantyre_2011
  date: 2011-07-20
  end_date: 2011-09-21
  type: crisis
  target: MWI
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
- id: amman_2012
  date: 2012-11-13
  end_date: 2012-11-30
  type: crisis
  target: JO2
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: the prices stay"
- id: islamabad_2014
  date: 2014-08-14
  end_date: 2014-12-17
  type: crisis
  target: PK4
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: both camps go home with nothing"
- id: chaman_2017
  date: 2017-05-05
  end_date: 2017-05-27
  type: crisis
  target: PK1
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: a ceasefire, and the crossing opens again"
- id: harare_2019
  date: 2019-01-14
  end_date: 2019-01-21
  type: crisis
  target: ZW9
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down, and the price stays"
- id: port_au_prince_2019
  date: 2019-02-07
  end_date: 2019-12-31
  type: crisis
  target: HT9
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Moise stays in office"
