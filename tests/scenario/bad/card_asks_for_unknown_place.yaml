# expect: card_asks_for_unknown_place.yaml:54:11: error: no crisis is fought over a place "atlantis" [unknown-place]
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
bookmarks:
  spring:
    day: 2000-03-01
    until: 2001-02-28
    title: Spring
    line: It thaws.
    story: It thaws, and somebody has counted the bridges.
    seats:
      ALF:
        line: You have four bridges.
        begins: {threat: 50, home: 50, trust: 50}
        drawn_to: {threat: 80, home: 20, trust: 20}
        treasury: 3
        income: 1
        aims: {bridge: {title: A bridge, day: 2000-12-01, level: threat, at_most: 50, won: It stands., lost: It fell.}}
cards:
  bridge:
    bookmark: spring
    seats: [ALF]
    calls: threat
    past: {stands: [atlantis]}
    place: A
    speaker: {office: commander, line: "It shakes."}
    title: The old bridge
    text: It shakes when a lorry comes. Nobody has told the lorries.
    stake: The road to the south
    answers:
      guard: {title: Guard it, act: arms, costs: {}, days: 7, works: {says: It is guarded., threat: -3}}
      build:
        title: Build a new one
        act: money
        costs: {treasury: 2}
        days: 60
        chance: 0.8
        works: {says: A new bridge., threat: -10}
        fails: {says: Half a bridge., threat: 2}
    leave: {answer: guard, says: Somebody stands there.}
