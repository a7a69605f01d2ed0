# A sound world for the broken ones beside this folder to extend.
format: 2
id: small
title: Two states and an alliance
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
states:
  ALF: {name: Alfa, capital: {name: A, latitude: 50, longitude: 20}, population: 9000000, gdp: 5.0e+10, active_military: 40000}
  BET: {name: Beta, capital: {name: B, latitude: 51, longitude: 24}, population: 4000000, gdp: 1.0e+10, active_military: 20000}
organisations:
  PACT: {name: The Pact, leading: ALF, members: {ALF: {dues_share: 0.6}, BET: {dues_share: 0.4}}}
events:
  raid: {at: 2000-03-01, crisis: {kind: border_clash, target: BET}}
  riots: {at: 2000-06-01, crisis: {kind: unrest, target: BET}}
