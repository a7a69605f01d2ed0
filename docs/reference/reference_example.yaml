# An invented scenario that uses every kind of mapping. The format reference shows the first use of each.

format: 9
id: every-section
title: Two rivers and a treaty
span: {from: 2000-01-01, to: 2003-12-31}
focus: PACT
history: living
groups: {allies: [NRD, SUD, WST]}
flags: {bridge-mined: false}
variables: {tax: 0}
watch: {seed: 7, course: "member(SUD, PACT)"}

states:
  SUD:
    name: Sudia
    capital: {name: Sud, at: [42, 45]}
    population: {2000: 8000000, 2003: 8200000}
    gdp: 20000000000
    active_military: 40000
    playable: true
    goals:
      seat: {title: Stay in the Pact, condition: "member(SUD, PACT)", always: true}
  NRD:
    name: Norland
    capital: {name: Nor, at: [37, 55]}
    population: 90000000
    gdp: 900000000000
    active_military: 600000
    stability: {value: 0.6, range: [0.5, 0.7], source: "judgement: a calm decade"}
    lift: 4
    towns:
      millford: {name: Millford, at: [39, 52], restive: true}
    front_towns:
      saltby: {name: Saltby, at: [38, 51.5], inhabitants: 40000, terrain: rolling, airfield: true}
    approaches:
      SUD: [{km: 20, via: [saltby, millford, capital]}]
    flag: {bands: [white, light-blue, white]}
    government:
      regime: democracy
      leader: Anna Berg
      born: 1950
      elections: {years: 5, term_limit: 2, next: 2002-05-01}
  WST:
    name: Westmark
    capital: {name: West, at: [28, 54]}
    population: 9000000
    gdp: 30000000000
    active_military: 50000
  OST:
    name: Ostia
    capital: {name: Ost, at: [53, 44]}
    neighbours: [SUD]
    population: 15000000
    gdp: 80000000000
    active_military: 120000
  FAR:
    name: Farland
    capital: {name: Far, at: [33, 40]}
    population: 60000000
    gdp: 400000000000
    active_military: 300000
portraits:
  Anna Berg: {sex: female, hair: bun, glasses: round}
pairs:
  SUD-OST: {affinity: {2000: -0.3, 2002: -0.7}, grievance: 0.4}
  allies: {affinity: 0.4}
disputes:
  river: {between: [SUD, OST], over: the water of the river, tension: 0.5}
capacity: {crises: 60}

organisations:
  PACT:
    name: The River Pact
    short: the Pact
    leading: NRD
    habits: {appeal: 1, help: 0.5}
    members:
      NRD: {dues_share: 0.6, signed_force: true}
      allies: {dues_share: 0.2}
    charter:
      ladder: [consultation, statement, aid, force, defence]
      in_case_of:
        attack: defence
        disaster: {may: force, needs: [request, consent]}
        otherwise: aid
      votes:
        default: consensus
        aid: {rule: 2/3, veto: [NRD]}
      organs:
        chair: {months: 12, may: [statement]}
      term: {years: 5, renewed_by: signature}
      ratification: {months: 6}
      exit_months: 6
      force: {readiness: 0.8}
clauses:
  tax:
    organisation: PACT
    title: Common tax
    levels:
      none: {title: each member keeps its revenue, interests: {NRD: 2}}
      levied:
        title: the Pact levies its own tax
        interests: {others: "1 + 4 * dependence(me, NRD)"}
units:
  guards: {organisation: PACT, owner: NRD, name: Guards, force: force, personnel: 4000}
bases:
  fort: {name: River Fort, host: SUD, holder: NRD, since: 1998-01-01, personnel: 2000}
routes:
  canal: {name: The canal, from: NRD, to: [SUD], days: 9, if: not flag(bridge-mined)}
stocks:
  fuel: {name: Fuel, state: SUD, amount: 4, capacity: 4, use: 1}
supplies:
  oil: {name: Oil, from: NRD, to: SUD, lift: 2, stock: fuel, delivers: 0.5}
budgets:
  fund: {name: Defence fund, payer: NRD, contributions: {WST: 20, SUD: 15}}
garrisons:
  south: {name: Southern Army, location: SUD, commander: NRD, troops: 9000, pay: 30}
actors:
  front: {name: The Marsh Front, sponsor: OST, men: 3000}
hazards:
  floods: {kind: disaster, state: SUD, rate: 0.2, intensity: 0.4}

facts:
  dry: {condition: stock(fuel) < 1, wording: [empty tanks]}
events:
  shortage:
    title: Sudia runs out of fuel
    when: fact(dry)
    if: member(SUD, PACT)
    do:
      - shift: {opinion: [SUD, PACT], by: -0.1}
  crossing:
    title: Ostia crosses the river
    at: 2001-06-20
    crisis:
      kind: aggression
      target: SUD
      aggressor: OST
      intensity: 0.8
      external: 1
      places:
        weir: {kind: dam, name: The Weir, at: [47, 46]}
  rising:
    title: The marshes rise
    hazard: {per_year: 0.2, if: fact(dry), times: 2 - stability(SUD)}
    crisis: {kind: insurgency, target: SUD, by: front}
  shots:
    title: Shots at the ferry
    at: 2001-12-01
    occurs: conditioned
    risk: {kind: clash, target: SUD, by: OST}
    explains: {affinity: [[SUD, OST]]}
    do:
      - shift: {grievance: [SUD, OST], by: 0.1}
  left-alone:
    on: {what: appeal_refused, state: SUD}
    do:
      - choice:
          state: SUD
          title: Blame the allies?
          options:
            blame:
              title: Blame them in public
              weight: 1 + grievance(SUD, NRD)
              do:
                - shift: {affinity: [SUD, NRD], by: -0.1}
            wait: {title: Say nothing}
office_risks:
  queues: {state: SUD, title: fuel queues may topple you, chance: 0.2 if fact(dry) else 0}
threads:
  river: {title: the struggle for the river, includes: [crossing, shots]}
endings:
  broken: {title: The Pact breaks, if: members(PACT) < 3}
  whole: {title: The Pact holds}
indicators:
  fuel: {label: Fuel, expression: stock(fuel), states: [SUD], warn_below: 1}
questions:
  lasts: {title: The Pact lasts, expression: in_force(PACT), at: end}
measures:
  belief: {title: Mean credibility, unit: index, expression: credibility(PACT), at: mean}
expect:
  survives: {title: The Pact mostly holds, share: ending(whole), at_least: 0.5}

calendar:
  state: SUD
  opens: 2001-01-01
  rival: {name: Ostia, state: OST}
  crisis:
    event: crossing
    title: Ostia will cross in June
    ruling: send troops
    until: 2001-10-01
  acts:
    - visits: [2001-01-15, 2001-02-15]
      summit: {day: 2001-03-15, title: The spring summit}
  abroad: {to: FAR, title: Visit Farland, text: Farland opens a line of credit.}
  last_night: The boats are in the water. There is time for two calls.
  allies:
    NRD:
      lean: -1
      line: We sell grain to Ostia too.
      phone:
        title: The river tolls
        text: Let our barges pass for free.
        bill: {office: 3, independence: 5}
        paid: The toll houses close.
        favour: Norland asks for nothing.
  motions:
    observers:
      title: Send observers to the river
      text: The allies will see who starts it.
      stance: 0.5
      plot:
        title: A forged map
        text: Ostia is printing maps that give it the weir.
        targets: [WST]
        succeeded: Westmark doubts your border.
  asks:
    port:
      holder: NRD
      title: A lease on your port
      text: Our barges need a winter harbour.
      bill: {independence: 8}
      occasions:
        - {day: 2001-04-10, text: The lease is ready to sign.}
      kept: Norland's barges move in.
      broken: The lease stays unsigned.
      taken: Ostia offers its own port
    dykes:
      holder: WST
      title: Sappers for our dykes
      text: We cannot hold the spring flood alone.
      bill: {troops: 0.1}
      occasions:
        - {day: 2001-05-02, text: The water is rising.}
      kept: Your sappers go west.
      broken: Your sappers stay at home.
      taken: Ostia sends pumps

bookmarks:
  thaw:
    day: 2001-01-01
    until: 2001-10-01
    title: Before the thaw
    summary: The river rises, and so do the neighbours.
    briefing: Ostia is building boats. Your allies have yet to notice.
    difficulty: hard
    seats:
      SUD:
        summary: You have the weir. They want it.
        goals:
          land:
            title: Lose no land
            condition: not lost_land(SUD)
            at: 2001-10-01
            won: The border stands.
            lost: The border has moved.
  truce:
    day: 2002-01-01
    until: 2002-12-31
    title: An uneasy year
    summary: Both banks are digging in.
    briefing: Your fuel comes by canal, and the canal runs under one bridge.
    seats:
      SUD:
        summary: You need the barges.
        goals:
          tax: {title: A common tax, condition: variable(tax) == 1, by: 2002-12-31, won: All pay., lost: None pay.}
cards:
  bridge:
    bookmark: truce
    seats: [SUD]
    if: not at_war(me, OST)
    place: capital
    speaker: {office: commander, line: It would carry a tank.}
    title: The old bridge
    text: Strangers have been measuring the bridge.
    stake: The only road east
    answers:
      mine:
        title: Mine it
        costs: {treasury: 1}
        days: 10
        works:
          says: The bridge is mined.
          do:
            - set: {flag: bridge-mined, to: true}
      arm:
        title: Spend on readiness
        order: {kind: budget, value: 2}
        works: {says: The army has its money.}
    leave: {says: You give no order.}
  barges:
    bookmark: truce
    seats: [SUD]
    after: {card: bridge, answers: [mine], delay: 30}
    if: in_alliance(me)
    once: false
    place: capital
    speaker: {office: ambassador, of: NRD}
    title: The barges wait
    text: No captain will pass under a mined bridge.
    stake: Your fuel
    variants:
      - {if: fact(dry), text: "Your fuel is gone, and the barges still wait."}
    again:
      - {text: The captains have dropped anchor again.}
    answers:
      clear:
        title: Lift the mines
        works: {says: The barges sail., do: [set: {flag: bridge-mined, to: false}]}
      soothe:
        title: Promise Norland your vote
        promise: {to: NRD, give: support, months: 12}
        works: {says: You have given your word.}
    leave: {says: The barges stay where they are.}

map:
  extent: {west: 22, south: 36, east: 62, north: 58}
  shown_as:
    NRD: [RU-MOW, RU-MOS, RU-TUL, RU-LIP, RU-VOR]
    SUD: [RU-STA, RU-KL, RU-AST]
    WST: [BLR]
    OST: [KAZ]
    FAR: [TUR]
  pieces:
    RU-AST: {name: The Delta, owner: SUD, control: {2000: OST, 2000-09-01: SUD}}
  borders:
    salt-flats: {owner: OST, outline: "POLYGON ((45 46, 46 46, 46 47, 45 47, 45 46))"}
  lands:
    highlands: {name: The Highlands, pieces: [GEO, ARM]}
  background:
    PACT: {accessions: {2002: [MDA]}}
  former_capitals:
    Ost: {name: Old Ost, at: [57, 50], until: 2001-01-01}
