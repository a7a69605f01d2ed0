# How the fights of drawn_ninth.yaml ended; coded as decisions.yaml, from background. In a coup, the government that falls is that
# of the plotters.
records:
- id: dschang_1960
  date: 1960-01-02
  end_date: 1971-01-15
  type: crisis
  target: CM0
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: beaten, its last leader shot"
- id: khartoum_1971
  date: 1971-07-19
  end_date: 1971-07-22
  type: crisis
  target: SD1
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: loyal tanks free Nimeiry on the third day"
- id: rabat_1972
  date: 1972-08-16
  end_date: 1972-08-17
  type: crisis
  target: MAR
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the king lands, and General Oufkir dies"
- id: mutukula_1972
  date: 1972-09-17
  end_date: 1972-09-20
  type: crisis
  target: UG2
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: driven back within days"
- id: marawi_1972
  date: 1972-10-21
  end_date: 1996-09-02
  type: crisis
  target: PH2
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: final peace agreement, after that of Tripoli in 1976"
- id: sanandaj_1979
  date: 1979-03-18
  end_date: 1983-12-31
  type: crisis
  target: IR7
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: driven over the border"
- id: bangui_1981
  date: 1981-09-01
  end_date: 1981-09-01
  type: crisis
  target: CAF
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Kolingba governs until 1993"
- id: santiago_1983
  date: 1983-05-11
  end_date: 1984-11-06
  type: crisis
  target: CL3
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: a state of siege ends the days of protest"
- id: panama_1987
  date: 1987-06-09
  end_date: 1987-07-31
  type: crisis
  target: PA7
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down; an invasion two and a half years later is another matter"
- id: seoul_1987
  date: 1987-06-10
  end_date: 1987-06-29
  type: crisis
  target: KR7
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: the government grants the election, and its candidate wins it"
- id: bocay_1988
  date: 1988-03-15
  end_date: 1988-03-28
  type: crisis
  target: HND
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: back over the border"
- id: shire_1989
  date: 1989-02-19
  end_date: 1991-05-28
  type: crisis
  target: ET9
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Addis Ababa is taken"
- id: jalalabad_1989
  date: 1989-03-06
  end_date: 1992-04-28
  type: crisis
  target: AF9
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Kabul is taken"
- id: lusaka_1990
  date: 1990-06-25
  end_date: 1990-06-30
  type: crisis
  target: ZM0
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down, and the price stays; parties were allowed some months later"
- id: belgrade_1991
  date: 1991-03-09
  end_date: 1991-03-14
  type: crisis
  target: YU1
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: both heads go, the prisoners are freed, and Milosevic stays"
- id: yeonpyeong_1999
  date: 1999-06-15
  end_date: 1999-06-16
  type: crisis
  target: KOR
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: both stay behind their lines"
- id: katima_mulilo_1999
  date: 1999-08-02
  end_date: 1999-08-26
  type: crisis
  target: NAM
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down within days"
- id: pyrdiwah_2001
  date: 2001-04-16
  end_date: 2001-04-20
  type: crisis
  target: IND
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: both go back to where they had been"
- id: caracas_2002
  date: 2002-04-11
  end_date: 2002-04-14
  type: crisis
  target: VE2
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Chavez is back on the third day"
- id: addis_ababa_2005
  date: 2005-06-08
  end_date: 2005-11-10
  type: crisis
  target: ET5
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
- id: niger_delta_2006
  date: 2006-01-11
  end_date: 2009-10-04
  type: crisis
  target: NG6
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: amnesty, accepted by its leaders"
- id: nahr_al_bared_2007
  date: 2007-05-20
  end_date: 2007-09-02
  type: crisis
  target: LBN
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: the army takes the camp"
- id: algiers_2019
  date: 2019-02-22
  end_date: 2019-04-02
  type: crisis
  target: DZ9
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Bouteflika resigns"
- id: tehran_2019
  date: 2019-11-15
  end_date: 2019-11-21
  type: crisis
  target: IR0
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
