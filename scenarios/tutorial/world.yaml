# yaml-language-server: $schema=../scenario.schema.json
# Invented lands. Every number here is a judgement: chosen so that on each occasion there is something to decide. Capitals are
# those of the lands
# whose place on the map they take.

states:

  BRE:
    name: "Brenna"
    flag: {bands: [dark-blue, white, gold]}
    capital: {name: "Brennhold", at: [18.07, 59.33]}
    towns:
      kaldvik: {name: "Kaldvik", at: [17.6, 59.9]}
      ostrand: {name: "Ostrand", at: [16.5, 58.6]}
    neighbours: [VAL, COS]
    population: 60000000
    gdp: 900000000000
    active_military: 400000
    democracy: 0.45
    stability: 0.75
    readiness: 0.4
    opinion: 0.65
    great_power: true

  VAL:
    name: "Valden"
    flag: {bands: [green, white, green], upright: true}
    capital: {name: "Valdenport", at: [24.94, 60.17]}
    towns:
      rivermouth: {name: "Rivermouth", at: [25.7, 60.5]}
      the-valleys: {name: "Upper Vale", at: [27.0, 61.1]}
      stonebridge: {name: "Stonebridge", at: [26.0, 60.2]}
    neighbours: [BRE, COS]
    population: 9000000
    gdp: 60000000000
    active_military: 45000
    democracy: 0.6
    stability: 0.5
    readiness: 0.35
    opinion: 0.6

  COS:
    name: "Costerra"
    flag: {bands: [orange, white, light-blue]}
    capital: {name: "Costa Alta", at: [10.75, 59.91]}
    towns:
      monte-verro: {name: "Monte Verro", at: [9.6, 60.8]}
      porto-sal: {name: "Porto Sal", at: [10.2, 59.1]}
    neighbours: [BRE, VAL]
    population: 5000000
    gdp: 12000000000
    active_military: 15000
    democracy: 0.4
    stability: 0.3
    readiness: 0.25
    opinion: 0.55

  DUN:
    name: "Dunmark"
    flag: {bands: [black, yellow]}
    capital: {name: "Dunhaven", at: [21.13, 55.71]}
    neighbours: [ESK]
    population: 7000000
    gdp: 30000000000
    active_military: 30000
    democracy: 0.5
    stability: 0.6
    readiness: 0.3
    opinion: 0.3

  ESK:
    name: "Eskaria"
    flag: {bands: [dark-red, white, white, dark-red]}
    capital: {name: "Eskar", at: [24.11, 56.95]}
    neighbours: [DUN, FOY]
    population: 4000000
    gdp: 10000000000
    active_military: 12000
    democracy: 0.55
    stability: 0.4
    readiness: 0.3
    opinion: 0.75

  FOY:
    name: "Foyle"
    flag: {bands: [violet, yellow, violet], upright: true}
    capital: {name: "Foylegrad", at: [24.8, 59.4]}
    towns:
      drazhno: {name: "Drazhno", at: [26.7, 58.4]}
      velgrad: {name: "Velgrad", at: [24.6, 58.4]}
    neighbours: [ESK]
    population: 30000000
    gdp: 250000000000
    active_military: 180000
    democracy: 0.2
    stability: 0.65
    readiness: 0.4

pairs:
  BRE-VAL: {affinity: 0.55, dependence: 0.05, dependence_back: 0.45}
  BRE-COS: {affinity: 0.35, dependence_back: 0.4}
  BRE-DUN: {affinity: -0.05, dependence_back: 0.3, grievance_back: 0.3}
  BRE-ESK: {affinity: 0.5, dependence_back: 0.4}
  BRE-FOY: {affinity: -0.4, grievance: 0.2, grievance_back: 0.2}
  VAL-COS: {affinity: -0.1, grievance: 0.1, grievance_back: 0.25}
  VAL-DUN: {affinity: 0.15}
  VAL-ESK: {affinity: 0.2}
  VAL-FOY: {affinity: -0.35, grievance: 0.2, grievance_back: 0.2}
  COS-DUN: {affinity: 0.05}
  COS-FOY: {affinity: 0.6, dependence: 0.25}
  DUN-ESK: {affinity: -0.2, grievance: 0.1, grievance_back: 0.1}
  DUN-FOY: {affinity: 0.2, dependence: 0.15}
  ESK-FOY: {affinity: -0.45, grievance: 0.3}

disputes:
  islands: {between: [FOY, VAL], over: "the islands in the sound", severity: 1.0, tension: 0.45, first_initiates: true}
  corridor: {between: [FOY, ESK], over: "the corridor to the sea", severity: 1.0, tension: 0.5, first_initiates: true}

organisations:

  COMPACT:
    name: "The Compact"
    kind: alliance
    leading: BRE
    in_force: 1995-05-01
    chair: COS
    secretary: BRE
    credibility: 0.5
    cohesion: 0.5
    interoperability: 0.3
    air_defence: 0.2
    members:
      BRE: {dues_share: 0.5, signed_force: true}
      VAL: {dues_share: 0.2, case_by_case: true}
      COS: {dues_share: 0.1, signed_force: true}
      DUN: {status: frozen, dues_share: 0.2, grievance: 0.6}
    charter:
      articles:
        peace: Compact 1
        other_alliances: Compact 1
        consultation: Compact 2
        attack: Compact 3
        abroad: Compact 4
        foreign_base: Compact 5
        votes: Compact 6
        session: Compact 7
        chair: Compact 7
        secretary: Compact 7
        accession: Compact 8
        exit: Compact 8
        suspension: Compact 9
        breach: Compact 9
        budget: Compact 10
        arrears: Compact 10
        amendment: Compact 11
      other_alliances: not_against_members
      peace: true
      ladder: [consultation, statement, mission, aid, peacekeepers, force, defence, suspension, expulsion]
      in_case_of:
        attack: defence
        border: aid
        quarrel: mission
        trafficking: [consultation, statement, mission, aid, force]
        disaster: [consultation, statement, mission, aid, force]
        pressure: aid
        abroad: {may: [peacekeepers], needs: [consent, mandate]}
        breach: [suspension, expulsion]
        otherwise: force
      needs: request
      arbiter: ASSEMBLY
      votes: {aid: majority, statement: majority, foreign_base: unanimity}
      organs: {chair: {months: 12}, secretary: {months: 36, may: [statement]}}
      open_to: everyone
      friends: {observer: mission}
      may_freeze: false
      exit_months: 6
      ratification: {months: 1}
      arrears_years: 1
      days: 3
      mandate_days: 90
      session_month: 4

  ASSEMBLY:
    name: "The Assembly"
    kind: arbiter
    members: {BRE: {}, VAL: {}, COS: {}, DUN: {}, ESK: {}, FOY: {}}
    charter:
      peace: true
      ladder: [consultation, suspension, expulsion]
      in_case_of: {breach: [suspension, expulsion], otherwise: consultation}
      needs: request
      votes: {use_of_force: 3/5}
      open_to: everyone
      friends: {observer: consultation}
      exit_months: 6
      arrears_years: 2

units:
  brennan-brigade:
    organisation: COMPACT
    owner: BRE
    name: "Brennan Guards Brigade"
    force: force
    personnel: 4000
    readiness: 0.7
  valden-battalion: {organisation: COMPACT, owner: VAL, name: "Valden Rifles", force: force, personnel: 800, readiness: 0.5}
  costerran-company:
    organisation: COMPACT
    owner: COS
    name: "Costerran Mountain Company"
    force: force
    personnel: 300
    readiness: 0.4
  brennan-peacekeepers:
    organisation: COMPACT
    owner: BRE
    name: "Brennan peacekeepers"
    force: peacekeepers
    personnel: 1500
    readiness: 0.6
  valden-peacekeepers:
    organisation: COMPACT
    owner: VAL
    name: "Valden peacekeepers"
    force: peacekeepers
    personnel: 400
    readiness: 0.5

bases:
  brennan-garrison: {name: "Brennan garrison at Costa Alta", host: COS, holder: BRE, since: 1996-01-01, personnel: 1200}
  foyle-airfield: {name: "Foylish airfield in Costerra", host: COS, holder: FOY, since: 2001-02-19, personnel: 600}
