# The five allies again, with two appeals in place of the summits. Nothing is dealt, so that tests know the course.
format: 6
id: appeals
title: "Two appeals"
extends: five.yaml
replace: [calendar, organisations.PACT.charter]
remove: [events.leak, flags]
parameters: {calendar_moods: 0, calendar_rival: 0.6, calendar_outbid: 1, planned_odds: 6, debt_half_life: 20, patience: 0.5}
variables: {tours: 0, homecomings: 0, rests: 0}
organisations:
  PACT:
    members: {ARD: {signed_force: true}, BOR: {signed_force: true}, CEL: {signed_force: true}, DUN: {signed_force: true},
              EST: {signed_force: true}}
    charter:
      ladder: [consultation, statement, force]
      in_case_of: {attack: force, border: force, revolt: force, meddling: force, otherwise: statement}
      needs: request
      days: 2
      votes: {default: consensus, use_of_force: {binds: willing}}
units:
  ardian: {organisation: PACT, owner: ARD, name: Ardians, force: force, personnel: 3000}
  celian: {organisation: PACT, owner: CEL, name: Celians, force: force, personnel: 1000}
  dunian: {organisation: PACT, owner: DUN, name: Dunians, force: force, personnel: 1000}
templates:
  raid:
    at: day
    crisis:
      {kind: insurgency, target: host, aim: land, intensity: 0.6, external: 0.9, clarity: 0.9, enough: 1.0, men: 3000,
       troops: regulars, holders: 600, places: {ford: {kind: crossing, name: The ford, at: [70, 40], worth: 1.0, status: held}}}
    do:
      - shift: {stance: [ARD, host], by: 10}
      - shift: {stance: [BOR, host], by: 10}
      - shift: {stance: [other, host], by: 10}
events:
  dunian-raid: {like: raid, title: "Raiders in Dunia", with: {day: 2000-02-01, host: DUN, other: EST}}
  estarian-raid: {like: raid, title: "Raiders in Estaria", with: {day: 2000-06-05, host: EST, other: DUN}}
calendar:
  state: CEL
  opens: 2000-02-01
  rival: {name: Fenland, state: FEN}
  crisis: {event: war, title: "Fenland attacks", ruling: "send the force", measure: force, until: 2001-01-15}
  brigade:
    unit: celian
    share: 0.5
    wear: 0.2
    leaves: [{shift: {variable: tours, by: 1}}]
    returns: [{shift: {variable: homecomings, by: 1}}]
    rests: [{shift: {variable: rests, by: 1}}]
  acts:
    - appeal: {event: dunian-raid, label: Dunia, title: Raiders, text: They ask., objectors: {BOR: Trades}, bills: [8]}
      visits: [2000-04-03]
    - appeal: {event: estarian-raid, label: Estaria, title: More raiders, text: They ask too., preview: They gather., bills: [-4]}
      visits: [2000-11-06]
  asks:
    base: {holder: ARD, title: A base, text: It wants one., bill: {independence: 10}, kept: It is built.}
    exiles: {holder: BOR, title: The exiles, text: It wants them., bill: {office: 5}, kept: They go.}
