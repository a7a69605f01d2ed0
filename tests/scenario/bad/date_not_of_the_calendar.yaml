# expect: date_not_of_the_calendar.yaml:36:9: error: events.raid.at: 2000-02-30 is not a day of the Gregorian calendar (day 30 must be in range 1..29 for month 2 in year 2000) [bad-value]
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
    stability: 0.7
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
    at: 2000-02-30
    crisis: {kind: unrest, target: BET}
