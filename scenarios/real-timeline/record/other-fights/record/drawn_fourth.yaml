# How the fights of drawn_fourth.yaml ended; coded as decisions.yaml, from background. In a coup, the government that falls is
# that of the plotters.
records:
- id: baghdad_1968
  date: 1968-07-17
  end_date: 1968-07-30
  type: crisis
  target: IRQ
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: the party governs until 2003"
- id: wadiah_1969
  date: 1969-11-26
  end_date: 1969-12-05
  type: crisis
  target: SAU
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: retaken"
- id: tunb_1971
  date: 1971-11-30
  end_date: 1971-11-30
  type: crisis
  target: RAK
  requested_by: null
  decision: {outcome: none}
  ended: territory_lost
  source: "background: Iran kept the islands"
- id: ndjamena_1975
  date: 1975-04-13
  end_date: 1975-04-13
  type: crisis
  target: TCD
  requested_by: null
  decision: {outcome: none}
  ended: held
  source: "background: a military council governs"
- id: lisbon_1975
  date: 1975-11-25
  end_date: 1975-11-26
  type: crisis
  target: PRT
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: the paratroopers gave up"
- id: paquisha_1981
  date: 1981-01-22
  end_date: 1981-02-21
  type: crisis
  target: ECU
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: both armies apart, by the four guarantors"
- id: luwero_1981
  date: 1981-02-06
  end_date: 1986-01-26
  type: crisis
  target: UGA
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Museveni takes Kampala"
- id: guatemala_1981
  date: 1981-11-15
  end_date: 1996-12-29
  type: crisis
  target: GTM
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: peace accords"
- id: lake_chad_1983
  date: 1983-04-18
  end_date: 1983-07-11
  type: crisis
  target: NGA
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: both withdraw, a commission draws the border"
- id: bangkok_1985
  date: 1985-09-09
  end_date: 1985-09-09
  type: crisis
  target: THA
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: they gave up within ten hours"
- id: manila_1986
  date: 1986-02-22
  end_date: 1986-02-25
  type: crisis
  target: PHL
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Marcos is flown out"
- id: hargeisa_1988
  date: 1988-05-27
  end_date: 1991-01-26
  type: crisis
  target: SOM
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Siad Barre flees"
- id: tananarive_1991
  date: 1991-06-10
  end_date: 1991-10-31
  type: crisis
  target: MDG
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: an agreement leaves the president his palace and little else"
- id: bangkok_1992
  date: 1992-05-17
  end_date: 1992-05-24
  type: crisis
  target: THA
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Suchinda resigns"
- id: rolpa_1996
  date: 1996-02-13
  end_date: 2006-11-21
  type: crisis
  target: NPL
  requested_by: null
  decision: {outcome: none}
  ended: settled
  source: "background: peace agreement"
- id: ouagadougou_2014
  date: 2014-10-30
  end_date: 2014-10-31
  type: crisis
  target: BFA
  requested_by: null
  decision: {outcome: none}
  ended: government_fallen
  source: "background: Compaore resigns"
