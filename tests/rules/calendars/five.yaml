# Five invented allies and a calendar of two acts. Stances are not drawn and every pledge is called, so that tests know the course.
format: 4
id: five
title: "Five allies"
span: {from: 2000-01-01, to: 2001-06-30}
focus: PACT
parameters: {calendar_spread: 0, calendar_call: 1, calendar_rival: 0}
flags: {is_delivered: false, is_known: false}
states:
  ARD: {name: Ardia, capital: {name: A, at: [42, 45]}, population: 100000000, gdp: 500000000000,
        active_military: 900000, readiness: 0.6, great_power: true, neighbours: [CEL]}
  BOR: {name: Borland, capital: {name: B, at: [27, 54]}, population: 10000000, gdp: 20000000000, active_military: 70000}
  CEL: {name: Celia, capital: {name: C, at: [44, 40]}, population: 3000000, gdp: 9000000000, active_military: 20000,
        neighbours: [ARD, FEN], playable: true}
  DUN: {name: Dunia, capital: {name: D, at: [68, 38]}, population: 6000000, gdp: 5000000000, active_military: 9000}
  EST: {name: Estaria, capital: {name: E, at: [74, 43]}, population: 6000000, gdp: 5000000000, active_military: 9000}
  FEN: {name: Fenland, capital: {name: F, at: [49, 40]}, population: 10000000, gdp: 50000000000,
        active_military: 70000, neighbours: [CEL]}
  GAR: {name: Garland, capital: {name: G, at: [-77, 39]}, population: 90000000, gdp: 900000000000, active_military: 90000}
pairs:
  ARD-CEL: {affinity: 0.5}
  CEL-FEN: {affinity: -0.8}
organisations:
  PACT:
    name: The Pact
    leading: ARD
    in_force: 1994-04-20
    members: {ARD: {}, BOR: {}, CEL: {}, DUN: {}, EST: {}}
    charter:
      ladder: [consultation, statement, defence]
      in_case_of: {attack: defence, otherwise: statement}
      contestable: [border]
      needs: request
      votes: {default: consensus}
events:
  war:
    title: "Fenland attacks"
    at: 2000-12-04
    crisis:
      kind: aggression
      target: CEL
      by: FEN
      intensity: 0.65
      external: 1.0
      clarity: 0.1
      men: 11000
      troops: modern
      holders: 6000
      places:
        pass: {kind: pass, name: The pass, at: [45.8, 39.9], worth: 0.5, status: held}
        road: {kind: road, name: The road, at: [46.2, 38.9], worth: 0.5, status: held}
  leak: {on: pledge_broken, do: [{set: {flag: is_known, to: true}}]}
bookmarks:
  eve:
    day: 2000-02-01
    until: 2001-06-30
    title: "The eve"
    summary: "Will they come?"
    briefing: "Fenland will attack in December."
    seats:
      CEL:
        summary: "Win four allies."
        goals:
          security: {title: Security, score: "security(CEL) / 100", at: 2001-06-30, won: Won., lost: Lost.}
          office: {title: Office, score: "office(CEL) / 100", at: 2001-06-30, won: Won., lost: Lost.}
          independence: {title: Independence, score: "independence(CEL) / 100", at: 2001-06-30, won: Won., lost: Lost.}
calendar:
  state: CEL
  opens: 2000-02-01
  office: 70
  independence: 60
  rival: {name: Fen, state: FEN}
  crisis: {event: war, title: "Fenland will attack", ruling: "call it an attack", until: 2001-03-01}
  acts:
    - {visits: [2000-02-01, 2000-03-01], summit: {day: 2000-04-03, title: "The spring summit"}}
    - {visits: [2000-07-03], summit: {day: 2000-09-04, title: "The autumn summit"}}
  abroad: {to: GAR, title: "Fly to Garland", text: "Warm words."}
  motions:
    observers: {title: Observers, text: "They see it", ease: 1, stance: 0.8}
    one-veto: {title: "One no", text: "It does not block", dissent: 1}
    two-vetoes: {title: "Two noes", text: "They do not block", dissent: 2}
  asks:
    base:
      {holder: ARD, title: "A base", text: "Lease it.", bill: {independence: 20}, kept: Leased., broken: Refused., taken: "Fen leases one",
       occasions: [{day: 2000-05-01, text: "The lease has come."}], do: [{set: {flag: is_delivered, to: true}}]}
    side:
      {holder: BOR, title: "Your side", text: "Take it.", bill: {office: 2}, offends: DUN, kept: Taken., broken: Refused.,
       taken: "Fen takes it", occasions: [{day: 2000-05-08, text: "Speak now."}]}
    river:
      {holder: DUN, thing: brigade, title: "A brigade for the river", text: "Send it.", bill: {office: 4, troops: 0.5}, kept: Sent.,
       broken: Refused., taken: "Fen sends one", occasions: [{day: 2000-05-15, text: "The river is crossed."}]}
    hills:
      {holder: EST, thing: brigade, title: "A brigade for the hills", text: "Send it.", bill: {troops: 0.5}, kept: Sent.,
       broken: Refused., taken: "Fen sends one", occasions: [{day: 2000-05-22, text: "The hills burn."}]}
    silence:
      {holder: BOR, title: "Your silence", text: "Keep it.", if: "today > '2000-04-01'", bill: {office: 8}, kept: Kept.,
       broken: Refused., taken: "Fen says nothing", occasions: [{day: 2000-10-02, if: "flag(is_known)", text: "Say nothing."}]}
