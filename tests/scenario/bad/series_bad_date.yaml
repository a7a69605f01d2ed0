# expect: series_bad_date.yaml:15:28: error: "2001-02-30" is not allowed here: day 30 must be in range 1..28 for month 2 in year 2001 [bad-key]
format: 2
id: broken
title: {en: "Broken"}
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
states:
  ALF:
    name: {en: "Alfa"}
    capital: {name: "A", latitude: 55.0, longitude: 37.0}
    neighbours: [BET]
    population: 100000000
    gdp: 1000000000
    active_military: 8000
    stability: {2000: 0.7, 2001-02-30: 0.6}
  BET:
    name: {en: "Beta"}
    capital: {name: "B", latitude: 50.0, longitude: 40.0}
    neighbours: [ALF]
    population: 10000000
    gdp: 500000000
    active_military: 600
pairs:
  ALF-BET: {affinity: 0.6}
organisations:
  PACT:
    name: {en: "The Pact"}
    leading: ALF
    members:
      ALF: {dues_share: 0.7}
      BET: {dues_share: 0.3}
    charter:
      ladder: [statement]
events:
  raid:
    at: 2000-05-04
    crisis: {kind: unrest, target: BET}
