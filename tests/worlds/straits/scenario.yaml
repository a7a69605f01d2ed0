# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
format: 2
id: straits
title: {en: The Straits League, ru: Лига проливов}
summary: {en: Five states around two straits., ru: Пять государств у двух проливов.}
briefing: {en: "Whoever holds the straits, holds the bread of the north.", ru: "Кто держит проливы, держит хлеб севера."}
span: {from: 1990-01-01, to: 1999-12-31}
focus: LEAGUE
include: [law.yaml, events.yaml, story.yaml]
capacity: {crises: 60}
parameters:
  lift_speed: 1500
flags: {lease: false, betrayed: false}
variables: {harvest: 1.0, insults: 0}

states:
  GAL:
    name: {en: Galia, ru: Галия}
    capital: {name: Gal, latitude: 50, longitude: 10}
    neighbours: [MIR, TOR]
    population: 60000000
    gdp: {1990: 500000000000, 1995: 620000000000, 1999: 700000000000}
    active_military: 400000
    great_power: true
    stability: 0.7
    playable: true
    difficulty: easy
    briefing: {en: You lead., ru: Вы ведёте.}
    objectives:
      lead: {title: Four members, condition: members(LEAGUE) >= 4}
      believed: {title: Believed, score: credibility(LEAGUE)}
  MIR:
    name: {en: Mira, ru: Мира}
    capital: {name: Mir, latitude: 46, longitude: 14}
    neighbours: [GAL, TOR, SAL]
    population: 9000000
    gdp: 30000000000
    active_military: 60000
    stability: {value: 0.5, range: [0.35, 0.65], source: "judgement: coalition of five parties"}
    playable: true
    difficulty: middling
    objectives:
      peace: {title: No war by 1996, condition: not fired(torian-war), at: 1996-01-01, weight: 2}
      firm: {title: Firm, score: stability(MIR)}
  TOR:
    name: {en: Toria, ru: Тория}
    capital: {name: Tor, latitude: 44, longitude: 20}
    neighbours: [GAL, MIR, SAL]
    population: 25000000
    gdp: 90000000000
    active_military: 200000
    democracy: 0.15
  SAL:
    name: {en: Salia, ru: Салия}
    capital: {name: Sal, latitude: 42, longitude: 15}
    neighbours: [MIR, TOR]
    population: 4000000
    gdp: 12000000000
    active_military: 15000
    playable: true
    difficulty: hard
    objectives:
      land: {title: The isle is ours, condition: "not holds(TOR, isle)", always: true}
      helped: {title: Help, condition: "helped(SAL, LEAGUE) >= 1", by: 1998-01-01}
  NES:
    name: {en: Nesos, ru: Несос}
    capital: {name: Nes, latitude: 38, longitude: 18}
    population: 1200000
    gdp: 5000000000
    active_military: 4000
    appears: 1993-01-01

pairs:
  GAL-MIR: {affinity: 0.5, dependence: 0.05, dependence_back: 0.4}
  GAL-SAL: {affinity: 0.4, dependence_back: 0.4}
  MIR-TOR: {affinity: -0.4, grievance: 0.3, grievance_back: 0.3}
  SAL-TOR: {affinity: -0.5, grievance: 0.5}
  GAL-TOR: {affinity: {value: -0.1, range: [-0.3, 0.1], source: "judgement: trade"}}

disputes:
  isle: {between: [SAL, TOR], over: the isle, severity: 2, tension: 0.5, delimited: false, first_initiates: false}

map:
  projection: natural_earth
  longitude: 15
  extent: {west: -5, south: 30, east: 40, north: 60}
  shown_as: {GAL: [AUT, CZE], MIR: [SVN], TOR: [SRB], SAL: [ITA], NES: [MLT]}
  pieces:
    # article4: ignore[undrawn-piece] an islet that the map leaves out
    isle: {name: The Isle, owner: {1990: SAL}, control: {1990: SAL}}
