# How the fights of drawn_seventh.yaml ended; coded as decisions.yaml, from background. In a coup, the government that falls is
# that of the plotters.
records:
- id: garissa_1963
  date: 1963-12-25
  end_date: 1967-10-28
  type: crisis
  target: KE6
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Somalia gives its claim up, and the raids end"
- id: lome_1967
  date: 1967-01-13
  end_date: 1967-01-13
  type: crisis
  target: TGO
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Eyadema governs until 2005"
- id: nancahuazu_1967
  date: 1967-03-23
  end_date: 1967-10-09
  type: crisis
  target: BO6
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Guevara is shot"
- id: naxalbari_1967
  date: 1967-05-25
  end_date: 1967-08-10
  type: crisis
  target: IND
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down within weeks; what spread later were other risings"
- id: brazzaville_1968
  date: 1968-08-31
  end_date: 1968-09-04
  type: crisis
  target: COG
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: the president resigns, Ngouabi governs until 1977"
- id: rawalpindi_1968
  date: 1968-11-07
  end_date: 1969-03-25
  type: crisis
  target: PAK
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Ayub Khan resigns"
- id: mogadishu_1969
  date: 1969-10-21
  end_date: 1969-10-21
  type: crisis
  target: SO6
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Siad Barre governs until 1991"
- id: athens_1973
  date: 1973-11-14
  end_date: 1973-11-17
  type: crisis
  target: GRC
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: a tank at the gate"
- id: dili_1975
  date: 1975-12-07
  end_date: 1976-07-17
  type: crisis
  target: TLS
  requested_by: null
  decision: {outcome: none}
  ended: territory_lost
  source: "background: annexed"
- id: soweto_1976
  date: 1976-06-16
  end_date: 1976-12-31
  type: crisis
  target: ZAF
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
- id: siachen_1984
  date: 1984-04-13
  end_date: 2003-11-25
  type: crisis
  target: PAK
  requested_by: null
  decision: {outcome: none}
  ended: frozen_line
  source: "background: a ceasefire where both stand"
- id: maseru_1986
  date: 1986-01-20
  end_date: 1986-01-20
  type: crisis
  target: LSO
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Lekhanya governs until 1991"
- id: fada_1987
  date: 1987-01-02
  end_date: 1987-09-11
  type: crisis
  target: LB7
  requested_by: null
  decision: {outcome: none}
  ended: frozen_line
  source: "background: a ceasefire, with the north in Chad's hands and Aouzou in Libya's"
- id: nairobi_1990
  date: 1990-07-07
  end_date: 1990-07-10
  type: crisis
  target: KE9
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down; parties were allowed a year later"
- id: dairut_1992
  date: 1992-05-04
  end_date: 1999-03-25
  type: crisis
  target: EG9
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: beaten, and gives violence up"
- id: khafus_1992
  date: 1992-09-30
  end_date: 1992-12-20
  type: crisis
  target: QAT
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: agreement of Medina"
- id: sofia_1997
  date: 1997-01-10
  end_date: 1997-02-04
  type: crisis
  target: BGR
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: all parties agree on early elections"
- id: abubakar_2000
  date: 2000-03-21
  end_date: 2014-03-27
  type: crisis
  target: PHL
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: comprehensive agreement on the Bangsamoro"
- id: darfur_2003
  date: 2003-04-25
  end_date: 2020-10-03
  type: crisis
  target: SD3
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: agreement of Juba, with most of the rebels"
- id: tehran_2009
  date: 2009-06-13
  end_date: 2010-02-11
  type: crisis
  target: IR9
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
- id: maiduguri_2009
  date: 2009-07-26
  end_date: 2009-07-30
  type: crisis
  target: NG9
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down, Yusuf killed; what came later was another war"
- id: kampala_2011
  date: 2011-04-11
  end_date: 2011-05-12
  type: crisis
  target: UG1
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
- id: satunjira_2013
  date: 2013-10-21
  end_date: 2019-08-06
  type: crisis
  target: MO3
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: peace agreement of Maputo"
- id: quito_2019
  date: 2019-10-03
  end_date: 2019-10-13
  type: crisis
  target: EC9
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: the decree is taken back at a table with the indigenous leaders"
