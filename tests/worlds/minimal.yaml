# Three states, one alliance, four events in two years: the smallest world in which the law is asked.
format: 2
id: minimal
title: {en: "Three states and an alliance"}
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT

states:
  ALF:
    name: {en: "Alfa"}
    capital: {name: "Alfa City", latitude: 55.0, longitude: 37.0}
    neighbours: [BET, GAM]
    population: 100000000
    gdp: 1000000000000
    active_military: 800000
    democracy: 0.4
    stability: 0.7
    readiness: 0.4
    opinion: 0.6
    great_power: true
  BET:
    name: {en: "Beta"}
    capital: {name: "Beta City", latitude: 50.0, longitude: 40.0}
    neighbours: [ALF, GAM]
    population: 10000000
    gdp: 50000000000
    active_military: 60000
    democracy: 0.6
    stability: 0.5
    opinion: {2000: 0.6, 2001-07-01: 0.4}
  GAM:
    name: {en: "Gamma"}
    capital: {name: "Gamma City", latitude: 52.0, longitude: 45.0}
    neighbours: [ALF, BET]
    population: 20000000
    gdp: 90000000000
    active_military: 150000
    stability: {value: 0.6, range: [0.5, 0.7], source: "judgement: a steady state"}

pairs:
  ALF-BET: {affinity: 0.6, dependence: 0.05, dependence_back: 0.6}
  ALF-GAM: {affinity: -0.1, dependence: 0.1, dependence_back: 0.2}
  BET-GAM: {affinity: -0.4, grievance: 0.3, grievance_back: 0.1}

disputes:
  hills: {between: [BET, GAM], over: "the hills", severity: 1.5, delimited: false, tension: 0.5, first_initiates: false}

organisations:
  PACT:
    name: {en: "The Pact"}
    kind: alliance
    leading: ALF
    chair: ALF
    secretary: BET
    credibility: 0.6
    members:
      ALF: {dues_share: 0.7, signed_force: true}
      BET: {dues_share: 0.3, opinion: 0.65, signed_force: true, case_by_case: true}
    charter:
      peace: true
      ladder: [consultation, statement, mission, aid, force, defence, suspension, expulsion]
      in_case_of:
        attack: defence
        border: aid
        quarrel: mission
        revolt: [consultation, statement, aid]
        terror: [consultation, statement, aid, force]
        breach: [suspension, expulsion]
        otherwise: aid
      needs: request
      votes:
        use_of_force: {rule: consensus, quorum: 0.66}
        aid: {rule: majority}
      organs: {chair: {months: 12}, secretary: {months: 36}}
      open_to: everyone
      friends: {observer: mission}
      exit_months: 6
      arrears_years: 2

units:
  alfa-brigade: {organisation: PACT, owner: ALF, name: "Alfa Brigade", force: rapid_reaction_force, personnel: 3000}
  beta-company: {organisation: PACT, owner: BET, name: "Beta Company", force: rapid_reaction_force, personnel: 200, since: 2000-06-01}

bases:
  alfa-in-beta: {name: "Beta Airfield", host: BET, holder: ALF, since: 1995-01-01, personnel: 1500}

events:
  raid:
    at: 2000-05-04
    crisis: {kind: border_clash, target: BET, aggressor: GAM, intensity: 0.5, external: 0.9, delimited: false}
  riots:
    at: 2000-10-01
    requires: "member(BET, PACT)"
    crisis: {kind: unrest, target: BET, intensity: 0.6, external: 0.1}
  elections:
    at: 2001-03-01
    do:
      - leader: {state: BET, stability: -0.05}
      - shift: {opinion: [BET, PACT], by: -0.05}
  invasion:
    at: 2001-06-01
    occurs: decided
    decider: GAM
    requires: "affinity(BET, GAM) < 0"
    crisis: {kind: aggression, target: BET, aggressor: GAM, intensity: 0.8, external: 1.0}
