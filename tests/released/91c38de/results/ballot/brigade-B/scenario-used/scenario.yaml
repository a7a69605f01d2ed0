format: 5
id: brigade
title: Two appeals
span:
  from: '2000-01-01'
  to: '2001-06-30'
focus: PACT
play: CEL
watch:
  seed: 7
  course: member(CEL, PACT) and debt(DUN, CEL) > -3
  at: '2001-01-01'
parameters:
  calendar_moods: 0
  calendar_rival: 0.6
  calendar_outbid: 1
  planned_odds: 6
  debt_half_life: 20
  patience: 0.5
variables:
  tours: 0
  homecomings: 0
  rests: 0
  gifts: 0
states:
  ARD:
    name: Ardia
    capital:
      name: A
      at:
      - 42
      - 45
    population: 100000000
    gdp: 500000000000
    active_military: 900000
    readiness: 0.6
    great_power: true
    neighbours:
    - CEL
  BOR:
    name: Borland
    capital:
      name: B
      at:
      - 27
      - 54
    population: 10000000
    gdp: 20000000000
    active_military: 70000
  CEL:
    name: Celia
    capital:
      name: C
      at:
      - 44
      - 40
    population: 3000000
    gdp: 9000000000
    active_military: 20000
    neighbours:
    - ARD
    - FEN
    lift: 4
    playable: true
  DUN:
    name: Dunia
    capital:
      name: D
      at:
      - 68
      - 38
    population: 6000000
    gdp: 5000000000
    active_military: 9000
  EST:
    name: Estaria
    capital:
      name: E
      at:
      - 74
      - 43
    population: 6000000
    gdp: 5000000000
    active_military: 9000
  FEN:
    name: Fenland
    capital:
      name: F
      at:
      - 49
      - 40
    population: 10000000
    gdp: 50000000000
    active_military: 70000
    neighbours:
    - CEL
  GAR:
    name: Garland
    capital:
      name: G
      at:
      - -77
      - 39
    population: 90000000
    gdp: 900000000000
    active_military: 90000
pairs:
  ARD-CEL:
    affinity: 0.5
  CEL-FEN:
    affinity: -0.8
organisations:
  PACT:
    name: The Pact
    leading: ARD
    in_force: '1994-04-20'
    members:
      ARD:
        signed_force: true
      BOR:
        signed_force: true
      CEL:
        signed_force: true
      DUN:
        signed_force: true
      EST:
        signed_force: true
    charter:
      ladder:
      - consultation
      - statement
      - force
      in_case_of:
        attack: force
        border: force
        revolt: force
        meddling: force
        otherwise: statement
      needs: request
      days: 2
      votes:
        use_of_force:
          binds: willing
          rule: majority
        aid:
          rule: majority
        statement:
          rule: majority
        default: consensus
units:
  ardian:
    organisation: PACT
    owner: ARD
    name: Ardians
    force: force
    personnel: 3000
  celian:
    organisation: PACT
    owner: CEL
    name: Celians
    force: force
    personnel: 1000
  dunian:
    organisation: PACT
    owner: DUN
    name: Dunians
    force: force
    personnel: 1000
events:
  war:
    title: Fenland attacks
    at: '2000-12-04'
    crisis:
      kind: aggression
      target: CEL
      by: FEN
      intensity: 0.65
      external: 1.0
      clarity: 0.6
      delimited: false
      men: 11000
      troops: modern
      holders: 6000
      places:
        pass:
          kind: pass
          name: The pass
          at:
          - 45.8
          - 39.9
          worth: 0.5
          status: held
        road:
          kind: road
          name: The road
          at:
          - 46.2
          - 38.9
          worth: 0.5
          status: held
  paid:
    'on': ask_paid
    do:
    - shift:
        variable: gifts
        by: 1
  dunian-raid:
    at: '2000-02-01'
    crisis:
      kind: insurgency
      target: DUN
      aim: land
      intensity: 0.6
      external: 0.9
      clarity: 0.9
      enough: 1.0
      men: 3000
      troops: regulars
      holders: 600
      places:
        ford:
          kind: crossing
          name: The ford
          at:
          - 70
          - 40
          worth: 1.0
          status: held
    do:
    - shift:
        stance:
        - ARD
        - DUN
        by: 10
    - shift:
        stance:
        - BOR
        - DUN
        by: 10
    - shift:
        stance:
        - EST
        - DUN
        by: 10
    title: Raiders in Dunia
  estarian-raid:
    at: '2000-06-05'
    crisis:
      kind: insurgency
      target: EST
      aim: land
      intensity: 0.6
      external: 0.9
      clarity: 0.9
      enough: 1.0
      men: 3000
      troops: regulars
      holders: 600
      places:
        ford:
          kind: crossing
          name: The ford
          at:
          - 70
          - 40
          worth: 1.0
          status: held
    do:
    - shift:
        stance:
        - ARD
        - EST
        by: 10
    - shift:
        stance:
        - BOR
        - EST
        by: 10
    - shift:
        stance:
        - DUN
        - EST
        by: 10
    title: Raiders in Estaria
bases:
  radar:
    name: The radar
    host: CEL
    holder: ARD
    since: '1998-01-01'
    personnel: 300
    combat: 0
bookmarks:
  eve:
    day: '2000-02-01'
    until: '2001-06-30'
    title: The eve
    summary: Will they come?
    briefing: Fenland will attack in December.
    seats:
      CEL:
        summary: Win four allies.
        goals:
          security:
            title: Security
            score: security(CEL) / 100
            at: '2001-06-30'
            won: Won.
            lost: Lost.
          office:
            title: Office
            score: office(CEL) / 100
            at: '2001-06-30'
            won: Won.
            lost: Lost.
          independence:
            title: Independence
            score: independence(CEL) / 100
            at: '2001-06-30'
            won: Won.
            lost: Lost.
calendar:
  state: CEL
  opens: '2000-02-01'
  rival:
    name: Fenland
    state: FEN
  crisis:
    event: war
    title: Fenland attacks
    label: Your war
    supposed: If it came today
    ruling: send the force
    measure: force
    until: '2001-01-15'
  brigade:
    unit: celian
    share: 0.5
    wear: 0.2
    leaves:
    - shift:
        variable: tours
        by: 1
    returns:
    - shift:
        variable: homecomings
        by: 1
    rests:
    - shift:
        variable: rests
        by: 1
  acts:
  - appeal:
      event: dunian-raid
      label: Dunia
      title: Raiders
      text: They ask.
      objectors:
        BOR: Trades
      bills:
      - 8
      tours:
      - long
      days: 20
    visits:
    - '2000-04-03'
  - appeal:
      event: estarian-raid
      label: Estaria
      title: More raiders
      text: They ask too.
      preview: They gather.
      bills:
      - -4
    visits:
    - '2000-11-06'
  asks:
    base:
      holder: ARD
      title: A base
      text: It wants one.
      bill:
        independence: 10
      kept: It is built.
    exiles:
      holder: BOR
      title: The exiles
      text: It wants them.
      bill:
        office: 5
      kept: They go.
endings:
  busy:
    title: A busy year
    if: variable(tours) + variable(homecomings) + variable(gifts) > variable(rests)
  quiet:
    title: A quiet year
