# Estaria seizes a village across a border that was never agreed. Dunia belongs to two alliances; the Pact may rule on the case.
format: 3
id: contested
title: A contested border
span: {from: 2000-01-01, to: 2000-06-30}
focus: PACT
states:
  ARD:
    name: {en: Ardia, ru: Ардия}
    capital: {name: Ard, latitude: 42.0, longitude: 68.0}
    neighbours: [BOR, DUN]
    population: 140000000
    gdp: 900000000000
    active_military: 900000
    readiness: 0.6
    great_power: true
    playable: true
  BOR:
    name: {en: Borland, ru: Борландия}
    capital: {name: Bor, latitude: 41.0, longitude: 72.0}
    neighbours: [ARD]
    population: 10000000
    gdp: 20000000000
    active_military: 70000
  DUN:
    name: {en: Dunia, ru: Дуния}
    capital: {name: Dun, latitude: 38.5, longitude: 68.8}
    neighbours: [ARD, EST]
    population: 6500000
    gdp: 5000000000
    active_military: 8000
    playable: true
  EST:
    name: {en: Estaria, ru: Эстария}
    capital: {name: Est, latitude: 34.5, longitude: 69.2}
    neighbours: [DUN]
    population: 25000000
    gdp: 40000000000
    active_military: 60000
    playable: true
pairs:
  ARD-DUN: {affinity: 0.5}
  DUN-EST: {affinity: -0.5}
disputes:
  river: {between: [EST, DUN], over: the river, delimited: false}
organisations:
  PACT:
    name: {en: The Pact, ru: Пакт}
    kind: alliance
    leading: ARD
    credibility: 0.7
    habits: {appeal: 10, help: 10}
    members: {ARD: {dues_share: 0.7}, BOR: {dues_share: 0.2}, DUN: {dues_share: 0.1}}
    charter:
      other_alliances: free
      # article4: ignore[no-units, clause-without-use] its troops come from the members' armies
      ladder: [consultation, statement, aid, peacekeepers, force, defence]
      in_case_of: {attack: defence, border: aid, otherwise: statement}
      contestable: [border]
      needs: request
      votes: {use_of_force: {binds: willing}}
  LEAGUE:
    name: {en: The League, ru: Лига}
    kind: alliance
    leading: BOR
    habits: {appeal: 10}
    members: {BOR: {dues_share: 0.9}, DUN: {dues_share: 0.1}}
    charter: {other_alliances: free, ladder: [consultation, statement], in_case_of: {otherwise: statement}, needs: request}
events:
  raid:
    title: Estaria attacks Dunia
    at: 2000-01-10
    crisis:
      kind: aggression
      target: DUN
      by: EST
      intensity: 0.8
      external: 1.0
      clarity: 0.6
      delimited: false
      enough: 0.1
      men: 9000
      troops: modern
      holders: 1500
      places:
        ford: {kind: villages, name: Ford, at: [69.0, 37.2], worth: 0.4, status: held, inhabitants: 1000}
        town: {kind: town, name: Town, at: [68.8, 37.6], worth: 0.6, status: held, inhabitants: 4000}
bookmarks:
  winter:
    day: 2000-01-09
    until: 2000-06-30
    title: Winter
    line: A border that was never agreed.
    story: Troops gather on the river.
    more: false
    seats:
      DUN: &seat
        line: The river is frozen.
        aims:
          member:
            {title: Keep the Pact, text: Ardia is a member., day: 2000-06-30, condition: "member(ARD, PACT)",
             won: It stayed., lost: It left.}
      ARD: *seat
      EST: *seat
