# How the fights of drawn_again.yaml ended; coded as decisions.yaml.
records:
- id: sarawak_1963
  date: 1963-04-12
  end_date: 1966-08-11
  type: crisis
  target: MYS
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "Wikipedia, Indonesia-Malaysia confrontation: peace treaty, Malaysia accepted"
- id: damascus_1966
  date: 1966-02-23
  end_date: 1966-02-25
  type: crisis
  target: SYR
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, 1966 Syrian coup d'etat; in a coup, who holds is who took power"
- id: panama_1968
  date: 1968-10-11
  end_date: 1968-10-12
  type: crisis
  target: PAN
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, 1968 Panamanian coup d'etat"
- id: tananarive_1972
  date: 1972-05-13
  end_date: 1972-05-18
  type: crisis
  target: MDG
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "agenceanta.com: full powers to a general on 18 May"
- id: mozambique_1977
  date: 1977-05-30
  end_date: 1992-10-04
  type: crisis
  target: MOZ
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: Rome General Peace Accords"
- id: hama_1982
  date: 1982-02-02
  end_date: 1982-02-28
  type: crisis
  target: SYR
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, 1982 Hama massacre"
- id: guatemala_1982
  date: 1982-03-23
  end_date: 1982-03-23
  type: crisis
  target: GTM
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background; in a coup, who holds is who took power"
- id: bujumbura_1987
  date: 1987-09-03
  end_date: 1987-09-03
  type: crisis
  target: BDI
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background; in a coup, who holds is who took power"
- id: johnson_reef_1988
  date: 1988-03-14
  end_date: 1988-03-14
  type: crisis
  target: VNM
  requested_by: null
  decision: {outcome: none}
  ended: territory_lost
  source: "background: China kept the reef"
- id: rangoon_1988
  date: 1988-08-08
  end_date: 1988-09-21
  type: crisis
  target: MMR
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "handwiki.org, 8888 Uprising: violently suppressed by the military"
- id: krajina_1991
  date: 1991-05-02
  end_date: 1992-01-02
  type: crisis
  target: HRV
  requested_by: null
  decision: {outcome: none}
  ended: frozen_line
  source: "background: armistice of Sarajevo, with a third of the land in the hands of the Serbs"
- id: bakassi_1994
  date: 1994-02-18
  end_date: 1994-03-29
  type: crisis
  target: CMR
  requested_by: null
  decision: {outcome: none}
  ended: frozen_line
  source: "defensenigeria.blog, 4 February 2018: troops separated by a creek, and the case before the Court at The Hague"
- id: manila_2001
  date: 2001-01-17
  end_date: 2001-01-20
  type: crisis
  target: PHL
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "Wikipedia, Second EDSA Revolution: the armed forces withdrew their support"
- id: perejil_2002
  date: 2002-07-11
  end_date: 2002-07-20
  type: crisis
  target: ESP
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: retaken on 17 July, and empty as before"
- id: bangkok_2010
  date: 2010-03-14
  end_date: 2010-05-19
  type: crisis
  target: THA
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "en.vietnamplus.vn: troops ended it"
- id: zamboanga_2013
  date: 2013-09-09
  end_date: 2013-09-28
  type: crisis
  target: PHL
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "Wikipedia, Zamboanga City crisis"
