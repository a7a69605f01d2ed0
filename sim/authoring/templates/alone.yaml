# yaml-language-server: $schema=scenario.schema.json
# A small working scenario. Edit its names, numbers, charter and events. The guide is docs/first-scenario.md#build-a-world.
#   article4 check NAME           report every error with its location
#   article4 run NAME             simulate one run and print its events
#   article4 check --expect NAME  check the expected outcomes (the `expect` block below)
format: 9
id: NAME
title: A treaty between neighbours
summary: Two states have a treaty. A third has a quarrel with the smaller one.
span: {from: 2000-01-01, to: 2005-12-31}
focus: PACT # the alliance that the scenario is about

# User-defined state: one event sets a flag, another reads it.
flags: {let-down: false}

states:
  BIG:
    name: Bigland
    capital: {name: Bigton, at: [37, 55]}
    neighbours: [MID, RIV]
    population: 90000000
    gdp: 900000000000 # USD a year
    active_military: 600000 # persons
    stability: 0.7 # the government's control of the country, 0 to 1
    great_power: true
  MID:
    name: Midland
    capital: {name: Midtown, at: [42, 45]}
    neighbours: [BIG, RIV]
    population: 8000000
    gdp: 20000000000
    active_military: 40000
    stability: {value: 0.5, range: [0.4, 0.6], source: "judgement: an election every four years"}
    playable: true # a player may govern it: article4 play
    briefing: You govern Midland. The river is low, and the neighbour upstream is not kind.
    goals:
      peace: {title: No attack, condition: not fired(attack), always: true, weight: 2}
      seat: {title: In the Pact at the end, condition: "member(MID, PACT)"}
  RIV:
    name: Rivalia
    capital: {name: Rivalon, at: [52, 44]}
    neighbours: [BIG, MID]
    population: 15000000
    gdp: {2000: 80000000000, 2005: 110000000000} # by year: interpolated linearly
    active_military: 120000
    democracy: 0.2

# Relations: how close the governments are (-1 to 1), and how much the first depends on the second and vice versa (0 to 1).
pairs:
  BIG-MID: {affinity: 0.5, dependence: 0.05, dependence_back: 0.5}
  MID-RIV: {affinity: -0.5, grievance: 0.4, grievance_back: 0.2}
  BIG-RIV: {affinity: -0.1}

disputes:
  river: {between: [MID, RIV], over: the water of the river, severity: 2, tension: 0.5, delimited: false}

organisations:
  PACT:
    name: The Pact
    leading: BIG
    chair: BIG
    members:
      BIG: {dues_share: 0.7, signed_force: true}
      MID: {dues_share: 0.3, signed_force: true}
    charter: # the organisation has only the powers listed here
      ladder: [consultation, statement, aid, force, defence] # what the Pact can do, mildest first
      in_case_of: {attack: defence, border: aid, disaster: force, otherwise: aid} # highest rung for each case
      needs: request # help requires a request
      votes: {default: {rule: consensus, quorum: 2/3}, aid: majority}
      organs: {chair: {months: 12}}
      peace: true # members use no force against each other
      open_to: everyone
      exit_months: 6

units:
  big-brigade: {organisation: PACT, owner: BIG, name: The Bigland Brigade, force: force, personnel: 4000}
  mid-company: {organisation: PACT, owner: MID, name: The Midland Company, force: force, personnel: 300}

# Crises that are randomly generated with --crises drawn or both.
hazards:
  clash: {kind: border_clash, by_dispute: true, rate: 0.15, intensity: 0.4, external: 0.9}

# Scripted events. The simulation decides how governments respond.
events:
  shots:
    title: Shots at the weir
    at: 2001-04-12
    crisis: {kind: border_clash, target: MID, aggressor: RIV, intensity: 0.5, external: 0.9, delimited: false}
  disappointment:
    after: shots
    delay: 60
    if: granted(shots) < 'aid'
    do:
      - set: {flag: let-down, to: true}
      - message: {text: In Midland they ask what the Pact is for.}
  doubt:
    when: flag(let-down) and opinion(MID, PACT) < 0.6
    do:
      - shift: {affinity: [MID, BIG], by: -0.1}
  attack:
    title: Rivalia crosses the river
    at: 2003-06-20
    occurs: decided # Rivalia may decide against it: the credibility of the Pact deters it
    decider: RIV
    crisis: {kind: aggression, target: MID, aggressor: RIV, intensity: 0.8, external: 1.0}

# Columns of the results of article4 batch.
measures:
  belief: {title: Mean credibility, unit: index, expression: credibility(PACT), at: mean}

# Expected outcomes, tested over `runs` seeds.
expect:
  seat: {title: Midland mostly stays, share: "member(MID, PACT)", at_least: 0.5, margin: 0.05, runs: 60}

# Each state's territory, as pieces of the present-day map. The reference lists them.
map:
  shown_as:
    BIG: [RU-MOW, RU-MOS, RU-TUL, RU-RYA, RU-LIP, RU-TAM, RU-VOR, RU-SAR, RU-VGG, RU-ROS]
    MID: [RU-STA, RU-KL, RU-AST]
    RIV: [KAZ]
