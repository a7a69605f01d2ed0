# How the fights of drawn_eighth.yaml ended; coded as decisions.yaml, from background. In a coup, the government that falls is
# that of the plotters.
records:
- id: kurdistan_1961
  date: 1961-09-11
  end_date: 1970-03-11
  type: crisis
  target: IQ6
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: agreement on autonomy"
- id: tehran_1963
  date: 1963-06-05
  end_date: 1963-06-07
  type: crisis
  target: IR6
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down"
- id: ankoko_1966
  date: 1966-10-14
  end_date: 1966-10-21
  type: crisis
  target: GUY
  requested_by: null
  decision: {outcome: none}
  ended: territory_lost
  source: "background: Venezuela has kept the island"
- id: centenary_1972
  date: 1972-12-21
  end_date: 1979-12-21
  type: crisis
  target: RH2
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: agreement of Lancaster House"
- id: kigali_1973
  date: 1973-07-05
  end_date: 1973-07-05
  type: crisis
  target: RWA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: Habyarimana governs until 1994"
- id: bangkok_1973
  date: 1973-10-09
  end_date: 1973-10-14
  type: crisis
  target: TH3
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Thanom resigns and flees"
- id: tucuman_1975
  date: 1975-02-09
  end_date: 1976-12-31
  type: crisis
  target: AR5
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: destroyed"
- id: non_mak_mun_1980
  date: 1980-06-23
  end_date: 1980-06-25
  type: crisis
  target: THA
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: they go back over the border"
- id: rio_coco_1981
  date: 1981-12-21
  end_date: 1990-04-19
  type: crisis
  target: NI1
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: ceasefire and demobilisation, after those of Sapoa and Tela"
- id: nairobi_1982
  date: 1982-08-01
  end_date: 1982-08-02
  type: crisis
  target: KE2
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the army retakes the city"
- id: three_villages_1984
  date: 1984-06-06
  end_date: 1984-10-15
  type: crisis
  target: LAO
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: Thailand withdraws its soldiers"
- id: suva_1987
  date: 1987-05-14
  end_date: 1987-05-19
  type: crisis
  target: FJI
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: the elected government does not come back"
- id: tine_1990
  date: 1990-11-10
  end_date: 1990-12-01
  type: crisis
  target: TC0
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Habre flees, Deby takes N'Djamena"
- id: bangkok_1991
  date: 1991-02-23
  end_date: 1991-02-23
  type: crisis
  target: THA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: a council of generals governs"
- id: quito_1997
  date: 1997-02-05
  end_date: 1997-02-06
  type: crisis
  target: EC7
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: parliament removes Bucaram"
- id: abidjan_2000
  date: 2000-10-24
  end_date: 2000-10-25
  type: crisis
  target: CIV
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Guei flees"
- id: mae_sai_2001
  date: 2001-02-09
  end_date: 2001-02-12
  type: crisis
  target: THA
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: a local ceasefire"
- id: tetovo_2001
  date: 2001-03-14
  end_date: 2001-08-13
  type: crisis
  target: MKD
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: agreement of Ohrid"
- id: buenos_aires_2001
  date: 2001-12-19
  end_date: 2001-12-20
  type: crisis
  target: AR1
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: De la Rua resigns"
- id: abole_2007
  date: 2007-04-24
  end_date: 2018-10-21
  type: crisis
  target: ET7
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: agreement of Asmara"
- id: swat_2007
  date: 2007-10-24
  end_date: 2009-07-15
  type: crisis
  target: PK7
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: driven out by the army, after an agreement that did not last"
- id: guatemala_2015
  date: 2015-04-25
  end_date: 2015-09-02
  type: crisis
  target: GT5
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Perez Molina resigns"
- id: lagos_2020
  date: 2020-10-08
  end_date: 2020-10-22
  type: crisis
  target: NG0
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: the squad was dissolved on the third day, and the marches went on until soldiers shot at Lekki"
- id: lima_2020
  date: 2020-11-10
  end_date: 2020-11-15
  type: crisis
  target: PE0
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Merino resigns"
