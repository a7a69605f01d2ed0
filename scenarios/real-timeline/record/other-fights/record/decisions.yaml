# How the fights of scenario.yaml ended. `ended` is one of held, settled, frozen_line, territory_lost and government_fallen, as
# each stood
# on `end_date`; what courts, other armies or later wars made of it afterwards does not count. Coded by a model, from the named
# sources.
records:
- id: himalaya_1962
  date: 1962-10-20
  end_date: 1962-11-21
  type: crisis
  target: IND
  requested_by: null
  decision: {outcome: none}
  ended: frozen_line
  source: "Wikipedia, Sino-Indian War: China ceases fire and withdraws to its Line of Actual Control, with Aksai Chin behind it"
- id: kutch_1965
  date: 1965-04-09
  end_date: 1965-06-30
  type: crisis
  target: IND
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "agreement of 30 June 1965: both withdraw, a tribunal decides (awami-itlah.com, text)"
- id: sahara_1976
  date: 1976-02-27
  end_date: 1991-09-06
  type: crisis
  target: MAR
  requested_by: null
  decision: {outcome: none}
  ended: frozen_line
  source: "Wikipedia, Western Sahara War: a ceasefire along the wall"
- id: nicaragua_1979
  date: 1979-05-29
  end_date: 1979-07-19
  type: crisis
  target: NIC
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "compasnicaraguainfo.blogspot.com, Revolutionary Triumph"
- id: gwangju_1980
  date: 1980-05-18
  end_date: 1980-05-27
  type: crisis
  target: KOR
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Time, 9 June 1980"
- id: salvador_1981
  date: 1981-01-10
  end_date: 1992-01-16
  type: crisis
  target: SLV
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "Chapultepec Peace Accords (Wikipedia, Salvadoran Civil War)"
- id: madrid_1981
  date: 1981-02-23
  end_date: 1981-02-24
  type: crisis
  target: ESP
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: >-
    Wikipedia, 1981 Spanish coup attempt: who had seized the Congress gave up; in a coup, the government that falls is that of the
    plotters
- id: kuwait_1990
  date: 1990-08-02
  end_date: 1990-08-04
  type: crisis
  target: KWT
  requested_by: null
  decision: {outcome: none}
  ended: territory_lost
  source: "piglix.com, Invasion of Kuwait: overrun within two days, and annexed"
- id: los_angeles_1992
  date: 1992-04-29
  end_date: 1992-05-04
  type: crisis
  target: USA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "usdeadlyevents.com, Riots following Rodney King Verdict"
- id: cenepa_1995
  date: 1995-01-26
  end_date: 1995-02-28
  type: crisis
  target: ECU
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "Wikipedia, Cenepa War: declaration of Itamaraty, both withdraw before observers"
- id: hanish_1995
  date: 1995-12-15
  end_date: 1995-12-17
  type: crisis
  target: YEM
  requested_by: null
  decision: {outcome: none}
  ended: territory_lost
  source: "al-bab.com, Clash over islands: Eritrea took the island and its garrison"
- id: kargil_1999
  date: 1999-05-03
  end_date: 1999-07-26
  type: crisis
  target: IND
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, Kargil War: India regains Kargil"
- id: islamabad_1999
  date: 1999-10-12
  end_date: 1999-10-13
  type: crisis
  target: PAK
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "BBC News, 23 August 2007: over in 17 hours; in a coup, who holds is who took power"
- id: sri_lanka_2006
  date: 2006-07-26
  end_date: 2009-05-18
  type: crisis
  target: LKA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Sri Lanka Guardian, 20 May 2010: the Tigers capitulated"
- id: cairo_2011
  date: 2011-01-25
  end_date: 2011-02-11
  type: crisis
  target: EGY
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "jurist.org, Protests and Revolution"
- id: marawi_2017
  date: 2017-05-23
  end_date: 2017-10-23
  type: crisis
  target: PHL
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "kiwix copy of Wikipedia, Battle of Marawi"
