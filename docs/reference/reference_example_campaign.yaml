# A whole campaign for an invented alliance, with the mappings that only a calendar with plates has.

format: 9
id: every-plate
title: Two rivers and a charter
span: {from: 2001-01-01, to: 2001-12-31}
focus: PACT
history: scripted
map: {shown_as: {NRD: [SWE], WST: [LTU], OST: [LVA], SUD: [BLR]}}
parameters: {own_help: 0}  # no patron comes alone, so that the charter decides

states:
  NRD: {name: Nordland, capital: {name: Nordby, at: [18, 59]}, population: 30000000, gdp: 600000000000, active_military: 150000}
  WST: {name: Westmark, capital: {name: Westby, at: [24, 55.3]}, population: 6000000, gdp: 90000000000, active_military: 30000}
  OST:
    name: Ostia
    capital: {name: Ostby, at: [24, 57]}
    population: 9000000
    gdp: 50000000000
    active_military: 60000
    neighbours: [WST]
  SUD:
    name: Sudia
    capital: {name: Sudby, at: [27.6, 53.9]}
    population: 4000000
    gdp: 20000000000
    active_military: 12000
    neighbours: [OST, WST]
    playable: true
organisations:
  PACT:
    name: The River Pact
    leading: NRD
    members: {NRD: {signed_force: true}, WST: {signed_force: true}, SUD: {signed_force: true}}
    charter:
      ladder: [consultation, statement, force]
      in_case_of: {attack: force, border: statement, otherwise: statement}
      contestable: []
      days: 2
      votes: {use_of_force: {binds: willing}, amendment: unanimity}
force: {men: 9000, readiness: 0.2}

events:
  raid:
    title: Ostia raids Westmark
    at: 2001-02-05
    crisis: {kind: aggression, target: WST, by: OST, men: 3000}
  crossing:
    title: Ostia crosses the river
    at: 2001-06-04
    crisis: {kind: aggression, target: SUD, by: OST, delimited: false, intensity: 0.6, men: 6000, holders: 3000}
  rising:
    title: The hills rise
    at: 2001-07-02
    crisis: {kind: insurgency, target: SUD, aim: land, intensity: 0.6, men: 6000, troops: regulars, holders: 3000}

calendar:
  state: SUD
  opens: 2001-01-01
  tokens: {title: Battalions at home, one: one battalion, count: 4, share: 0.2}
  plates:
    covers:
      title: What is covered
      plain: Invasions
      any_order: true
      steps:
        border: {label: Border wars, title: Cover border wars too, covers: [border], ties: 1}
        rebels: {label: Rebels, title: Cover rebels too, covers: [revolt, terror], ties: 1}
    voting:
      title: Who decides
      plain: Any can veto
      steps:
        majority: {label: Majority, title: Let the majority decide, voting: ballot}
  acts:
    - steps:
        - summit: {day: 2001-01-01, title: The winter summit}
        - appeal: {event: raid, label: Westby, title: Westmark is attacked, text: It needs men.}
        - summit: {day: 2001-04-02, title: The spring summit}
      crises:
        - event: crossing
          label: The river
          title: Ostia will cross in June
          text: It calls the river its own.
        - event: rising
          label: The hills
          title: The hills will rise in July
          text: The clans are buying rifles.

bookmarks:
  charter:
    day: 2001-01-01
    until: 2001-12-31
    title: A new charter
    summary: Reform the Pact before it is tested.
    briefing: A crisis is coming, and the Pact does not cover it.
    seats:
      SUD:
        summary: Two summits, one appeal and one crisis.
        goals:
          kept: {title: Keep your land, score: "security(SUD) / 100", at: 2001-12-31, won: It holds., lost: It is lost.}
