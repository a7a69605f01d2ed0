# expect: split_into_existing_state.yaml:26:64: error: events.secession.do.0.split.into.BET: BET is not declared as a successor: it exists from the first day [undeclared-successor]
format: 3
id: broken
title: {en: "Broken"}
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
states:
  ALF:
    name: {en: "Alfa"}
    capital: {name: "A", latitude: 55.0, longitude: 37.0}
    population: 10000000
    gdp: 1000000000
    active_military: 8000
  BET:
    name: {en: "Beta"}
    capital: {name: "B", latitude: 50.0, longitude: 37.0}
    population: 10000000
    gdp: 1000000000
    active_military: 8000
organisations:
  PACT:
    name: {en: "The Pact"}
    leading: ALF
    members: {ALF: {}, BET: {}}
events:
  secession: {at: 2000-06-01, do: [{split: {state: ALF, into: {BET: 0.2}}}]}
