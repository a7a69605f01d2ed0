# How the fights of drawn.yaml ended; coded as decisions.yaml.
records:
- id: karameh_1968
  date: 1968-03-21
  end_date: 1968-03-21
  type: crisis
  target: JOR
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, Battle of Karameh: Israel withdrew on the same day"
- id: yemens_1972
  date: 1972-09-26
  end_date: 1972-10-28
  type: crisis
  target: PDY
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "Wikipedia, Yemenite War of 1972: Cairo Agreement, no territorial changes"
- id: egypt_libya_1977
  date: 1977-07-21
  end_date: 1977-07-24
  type: crisis
  target: EGY
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "Wikipedia, Libyan-Egyptian War: ceasefire mediated by Algeria, return to how it was"
- id: mogadishu_1978
  date: 1978-04-09
  end_date: 1978-04-09
  type: crisis
  target: SOM
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: >-
    Foreign Relations of the United States 1977-80, XVII 1, 80: routed by loyal forces; in a coup, the government that falls is
    that of the plotters
- id: tehran_1978
  date: 1978-09-08
  end_date: 1979-02-11
  type: crisis
  target: IRN
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "ifpnews.com, Iran's Black Friday: the monarchy fell within a year"
- id: san_salvador_1979
  date: 1979-10-15
  end_date: 1979-10-15
  type: crisis
  target: SLV
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, 1979 Salvadoran coup d'etat; in a coup, who holds is who took power"
- id: kano_1980
  date: 1980-12-18
  end_date: 1980-12-29
  type: crisis
  target: NGA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "E. Isichei, The Maitatsine Risings in Nigeria: 4,177 dead, their leader among them"
- id: punjab_1984
  date: 1984-06-03
  end_date: 1984-06-10
  type: crisis
  target: IND
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, Operation Blue Star"
- id: monrovia_1985
  date: 1985-11-12
  end_date: 1985-11-15
  type: crisis
  target: LBR
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "Los Angeles Times, 14 November 1985: Doe in full control; in a coup, the government that falls is that of the plotters"
- id: port_of_spain_1990
  date: 1990-07-27
  end_date: 1990-08-01
  type: crisis
  target: TTO
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: >-
    Wikipedia, Jamaat al Muslimeen coup attempt: they surrendered; in a coup, the government that falls is that of the plotters
- id: saada_2004
  date: 2004-06-18
  end_date: 2004-09-10
  type: crisis
  target: YEM
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "globalsecurity.org, Houthis, six wars: their leader killed on 10 September; the later wars were others"
- id: khartoum_2013
  date: 2013-09-23
  end_date: 2013-10-04
  type: crisis
  target: SDN
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: put down within two weeks"
- id: south_sudan_2013
  date: 2013-12-15
  end_date: 2020-02-22
  type: crisis
  target: SSD
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "wikizero.net, South Sudanese Civil War: a government of both"
- id: managua_2018
  date: 2018-04-18
  end_date: 2018-07-17
  type: crisis
  target: NIC
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, 2018 Nicaraguan protests"
- id: la_paz_2019
  date: 2019-10-21
  end_date: 2019-11-10
  type: crisis
  target: BOL
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "Wikipedia, 2019 Bolivian protests: police and army ask the president to go"
- id: galwan_2020
  date: 2020-06-15
  end_date: 2020-07-06
  type: crisis
  target: IND
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "Hindustan Times, 16 June 2020, and background: both sides disengage in the valley"
