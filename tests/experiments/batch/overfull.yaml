# Room for four crises, and a hazard that sometimes opens more: some runs outgrow the pool, others do not.
# Disasters, since they have no places to be fought over and so never end here: they do not fade, and nobody can win.
format: 2
id: overfull
title: {en: "Too many crises for the room there is"}
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
capacity: {crises: 4}

states:
  ALF:
    name: {en: "Alfa"}
    capital: {name: "Alfa City", latitude: 55.0, longitude: 37.0}
    population: 50000000
    gdp: 800000000000
    active_military: 300000
  BET:
    name: {en: "Beta"}
    capital: {name: "Beta City", latitude: 50.0, longitude: 40.0}
    population: 40000000
    gdp: 700000000000
    active_military: 200000

organisations:
  PACT:
    name: {en: "The Pact"}
    leading: ALF
    members:
      ALF: {dues_share: 0.5}
      BET: {dues_share: 0.5}
    charter:
      peace: true
      ladder: [consultation, statement, suspension, expulsion]
      in_case_of: {breach: [suspension, expulsion], otherwise: statement}
      needs: request
      votes: {default: consensus}
      organs: {chair: {months: 12}, secretary: {months: 36}}
      open_to: everyone
      friends: {observer: statement}
      exit_months: 6
      arrears_years: 2

events:
  trouble:
    hazard: 2.0
    once: false
    do:
      - crisis: {kind: disaster, target: BET, intensity: 0.9, decay: 0.0}
