# How the fights of drawn_third.yaml ended; coded as decisions.yaml, from background. In a coup, the government that falls is that
# of the plotters.
records:
- id: addis_ababa_1960
  date: 1960-12-13
  end_date: 1960-12-17
  type: crisis
  target: ETH
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the bodyguard was beaten"
- id: khartoum_1964
  date: 1964-10-21
  end_date: 1964-10-30
  type: crisis
  target: SDN
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the junta dissolved itself"
- id: ussuri_1969
  date: 1969-03-02
  end_date: 1969-09-11
  type: crisis
  target: SUN
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: Kosygin and Zhou agree to leave things as they are"
- id: khartoum_1969
  date: 1969-05-25
  end_date: 1969-05-25
  type: crisis
  target: SDN
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Nimeiry governs until 1985"
- id: amman_1970
  date: 1970-09-17
  end_date: 1971-07-19
  type: crisis
  target: JOR
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: the fedayeen are driven out"
- id: skhirat_1971
  date: 1971-07-10
  end_date: 1971-07-11
  type: crisis
  target: MAR
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the cadets were beaten on the same day"
- id: agacher_1974
  date: 1974-11-25
  end_date: 1975-06-18
  type: crisis
  target: HVO
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: mediated at Lome"
- id: chittagong_hills_1977
  date: 1977-02-05
  end_date: 1997-12-02
  type: crisis
  target: BGD
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: peace accord"
- id: grenada_1983
  date: 1983-10-25
  end_date: 1983-11-02
  type: crisis
  target: GRD
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the military council was overthrown"
- id: haiti_1986
  date: 1986-01-27
  end_date: 1986-02-07
  type: crisis
  target: HTI
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Duvalier flies out"
- id: jvp_1987
  date: 1987-07-29
  end_date: 1989-12-29
  type: crisis
  target: LKA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: its leaders were killed"
- id: bougainville_1989
  date: 1989-05-15
  end_date: 2001-08-30
  type: crisis
  target: PNG
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: peace agreement of Arawa"
- id: dhaka_1990
  date: 1990-10-10
  end_date: 1990-12-06
  type: crisis
  target: BGD
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Ershad resigns"
- id: buenos_aires_1990
  date: 1990-12-03
  end_date: 1990-12-03
  type: crisis
  target: ARG
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: they surrendered on the same day"
- id: kathmandu_2006
  date: 2006-04-06
  end_date: 2006-04-24
  type: crisis
  target: NPL
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the king gives power back to parliament"
- id: preah_vihear_2011
  date: 2011-02-04
  end_date: 2011-05-05
  type: crisis
  target: KHM
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: a ceasefire, and both withdraw in 2012"
