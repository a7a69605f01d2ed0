# yaml-language-server: $schema=../scenario.schema.json
# The first day: the presidency, the Union's charter, its budget and garrisons, and the numbers that events read.
# Amounts are invented unless a source is named. Money is million USD a month.

groups:
  republics: [RUS, BLR, KAZ, KGZ, TJK, UZB, TKM, AZE]

states:
  UNI:
    name: "The Union presidency"
    territory: false
    capital: {name: "The Kremlin", at: [37.617, 55.752]}
    flag:
      picture: >-
        <svg viewBox="0 0 4 3"><rect width="4" height="3" fill="#c8102e"/><polygon points="1,0.35 1.12,0.73 1.52,0.73 1.2,0.97
        1.32,1.35 1,1.11 0.68,1.35 0.8,0.97 0.48,0.73 0.88,0.73" fill="#ffd100"/></svg>
    population: 60000   # its officials; conditions count the republics as the members with more than a million people
    gdp: 60000000000    # sets only the president's own funds
    active_military: 0
    democracy: 0.45
    stability: 0.50
  TAT:
    name: "Tatarstan"
    capital: {name: "Kazan", at: [49.12, 55.79]}
    front_towns:
      zelenodolsk: {name: "Zelenodolsk", at: [48.52, 55.84], inhabitants: 99000}
      buinsk: {name: "Buinsk", at: [48.29, 54.97], inhabitants: 20000}
    approaches:
      RUS: [{km: 5, via: [zelenodolsk, capital]}, {km: 30, via: [buinsk]}]
    flag: {bands: [green, green, green, white, red, red, red]}
    neighbours: [RUS]
    population: 3700000
    gdp: 14000000000
    active_military: 8000
    appears: 1992-06-01
  # Forces outside the garrisons below: guards, police troops and whatever a republic raises for itself.
  RUS:
    active_military: 350000
    neighbours: [BLR, KAZ, AZE, GEO, UKR, CHN, TAT]
    front_towns:   # with the sources of the real timeline's fronts.yaml
      kanash: {name: "Kanash", at: [47.49, 55.51], inhabitants: 50000}
      cheboksary: {name: "Cheboksary", at: [47.25, 56.13], inhabitants: 490000, airfield: true}
      ulyanovsk: {name: "Ulyanovsk", at: [48.39, 54.33], inhabitants: 630000, airfield: true}
    approaches:
      TAT: [{km: 25, via: [kanash, cheboksary]}, {km: 35, via: [ulyanovsk]}]
  BLR: {active_military: 12000}
  KAZ:
    active_military: 12000
    capital: {name: "Alma-Ata", at: [76.95, 43.24]}
    towns:
      tselinograd: {name: "Tselinograd", at: [71.47, 51.12], inhabitants: 280000, airfield: true}
      shymkent: {name: "Chimkent"}
      aktobe: {name: "Aktyubinsk"}
      taraz: {name: "Dzhambul"}
      kyzylorda: {name: "Kzyl-Orda"}
    front_towns:
      almaty: {name: "Alma-Ata", at: [76.95, 43.24], inhabitants: 1100000, terrain: rugged}
      petropavl: {name: "Petropavlovsk"}
      kokshetau: {name: "Kokchetav"}
      zhanaozen: {name: "Novy Uzen"}
      dostyk: {name: "Druzhba"}
    approaches:
      RUS: [{km: 47, via: [petropavl, kokshetau, tselinograd]}, {km: 108, via: [pavlodar, ekibastuz]}]
  KGZ: {active_military: 4000}
  TJK: {active_military: 4000, government: {regime: party, born: 1930, successors: generated}}
  UZB: {active_military: 15000}
  TKM:
    active_military: 5000
    towns:
      turkmenabat: {name: "Chardzhou"}
      dashoguz: {name: "Tashauz"}
      serhetabat: {name: "Kushka"}
    front_towns:
      turkmenbashi: {name: "Krasnovodsk"}
      garabogaz: {name: "Bekdash"}

organisations:
  CSTO:
    short: "the CSTO"   # its source gives it this name from 1992
    credibility: 0.50
    cohesion: 0.50
    interoperability: 0.65   # armies cut from one; real-timeline has 0.55 for those that were divided in haste
    air_defence: 0.40
    next_renewal: 1997-05-15
  USS:
    name: "Union of Sovereign States"
    short: "the Union"
    kind: union
    headquarters: "Moscow"
    leading: UNI
    in_force: 1991-12-09
    credibility: 0.45
    cohesion: 0.45
    interoperability: 0.65
    members:   # opinion: the yes vote of March 1991 (model-labelled from memory), less 20 points
      UNI: {opinion: 0.95}
      # article4: ignore[stray-key] the weight is for variants with weighted votes
      RUS: {opinion: 0.51, weight: 5.0}
      BLR: {opinion: 0.63}
      KAZ: {opinion: 0.74}
      KGZ: {opinion: 0.76}
      TJK: {opinion: 0.76}
      UZB: {opinion: 0.74}
      TKM: {opinion: 0.78}
      AZE: {opinion: 0.73}
      UKR: {status: outside, opinion: 0.50}
    charter:
      peace: true
      ladder: [consultation, statement, mission, aid, peacekeepers]
      in_case_of:
        attack: peacekeepers
        border: aid
        quarrel: mission
        revolt: [consultation, statement, aid, peacekeepers]
        otherwise: aid
      contestable: [border]   # judgement: as in the CIS, whose place it takes
      needs: request
      arbiter: UN
      evidence: 0.3
      votes:   # changes need Russia and two thirds of the council
        amendment: {rule: 2/3, veto: [RUS], against: [abstaining]}
        statement: {rule: 2/3, veto: [RUS], against: [abstaining]}
        use_of_force: {rule: consensus, binds: willing}
      organs: {chair: {months: 0}}
      open_to: nobody
      exit_months: 12
      days: 14
      mandate_days: 90
      leader_pays: 0.6
    chair: UNI
  TURKIC:
    name: "Turkic Council"
    kind: forum
    leading: TUR
    appears: 2009-10-03
    in_force: 2009-10-03
    credibility: 0.30
    cohesion: 0.50
    charter:
      peace: true
      ladder: [consultation, statement, suspension, expulsion]
      in_case_of: {breach: [suspension, expulsion], otherwise: statement}
      needs: request
      votes: {default: consensus}
      open_to: everyone
      friends: {observer: statement}
      exit_months: 6
      ratification: {months: 6}
      arrears_years: 2

# Affinity with Russia: the coded value of May 1992 with the coding rule's term for a union state. Dependence: four fifths of the
# share of
# trade that went through Russia in 1990, falling by 2024. The poorer a republic, the more it depends on the presidency and likes
# it.
pairs:
  RUS-BLR: {affinity: 0.52, dependence_back: {1991-08-20: 0.80, 2024-12-31: 0.75}}
  RUS-KAZ: {affinity: 0.44, dependence_back: {1991-08-20: 0.60, 2024-12-31: 0.45}}
  RUS-KGZ: {affinity: 0.51, dependence_back: {1991-08-20: 0.60, 2024-12-31: 0.50}}
  RUS-TJK: {affinity: 0.54, dependence_back: {1991-08-20: 0.60, 2024-12-31: 0.50}}
  RUS-UZB: {affinity: 0.30, dependence_back: {1991-08-20: 0.45, 2024-12-31: 0.25}}
  RUS-AZE: {affinity: 0.23, dependence_back: {1991-08-20: 0.50, 2024-12-31: 0.25}}
  RUS-TKM: {affinity: 0.30, dependence_back: {1991-08-20: 0.50, 2024-12-31: 0.20}}
  RUS-ARM: {affinity: 0.35, dependence_back: {1991-08-20: 0.55, 2024-12-31: 0.52}}
  RUS-UKR: {affinity: 0.15, dependence_back: {1991-08-20: 0.55, 2024-12-31: 0.40}}
  RUS-USA: {affinity: 0.0}
  UNI-RUS: {affinity: 0.0, dependence: 0.60}
  UNI-BLR: {affinity: 0.35, dependence_back: 0.15}
  UNI-KAZ: {affinity: 0.45, dependence_back: 0.15}
  UNI-KGZ: {affinity: 0.45, dependence_back: 0.40}
  UNI-TJK: {affinity: 0.45, dependence_back: 0.45}
  UNI-UZB: {affinity: 0.15, dependence_back: 0.30}
  UNI-TKM: {affinity: 0.10, dependence_back: 0.10}
  UNI-AZE: {affinity: 0.05, dependence_back: 0.10}
  UNI-ARM: {affinity: 0.0}
  UNI-UKR: {affinity: 0.0}
  UNI-USA: {affinity: 0.30}

disputes:
  black-sea:
    between: [RUS, UKR]
    over: "the fleet at Sevastopol, Crimea, and the vote of December 1991"
    since: 1991-12-01
    claim: land
    piece: UA-CRIMEA
    severity: 0.5
    delimited: true
    tension: 0.30
    first_initiates: true
    source: "invented, after the real quarrel of 1992"

# Income is 1,020 against outlays of 1,105, so the opening balance lasts about a year.
budgets:
  union:
    name: "Union budget"
    payer: UNI
    organisation: USS
    balance: 1000
    revenue: 60
    spending: 130
    contributions: {RUS: 580, BLR: 70, KAZ: 110, UZB: 80, AZE: 45, TKM: 45, KGZ: 15, TJK: 15, UKR: 190}
    transfers: {UZB: 110, KAZ: 40, KGZ: 40, TJK: 45, TKM: 15}
    goodwill: "variable(goodwill)"
    may_withhold: "variable(tax-clause) < 2"
    may_hand_over: "variable(army-clause) < 2"

# In the order in which they are paid: the last are the first to go without.
garrisons:
  rocket-forces:
    name: "Strategic Rocket Forces"
    location: RUS
    at: [55.1, 51.8]
    commander: UNI
    troops: 140000
    pay: 130
    deduction: 100
    patience: 9
  moscow-district:
    name: "Moscow Military District"
    location: RUS
    commander: UNI
    troops: 110000
    pay: 90
    deduction: 70
    patience: 6
  ukrainian-rockets:
    name: "43rd Rocket Army"
    location: UKR
    at: [28.5, 49.2]
    commander: UNI
    troops: 30000
    pay: 25
    patience: 9
  russian-districts:
    name: "Districts of Russia"
    location: RUS
    at: [82.9, 55.0]
    commander: UNI
    troops: 500000
    pay: 220
    deduction: 170
    patience: 6
  belarus-district:
    name: "Belarusian Military District"
    location: BLR
    commander: UNI
    troops: 70000
    pay: 50
    deduction: 35
    patience: 6
  steppe-army: {name: "40th Army", location: KAZ, commander: UNI, troops: 50000, pay: 40, deduction: 30, patience: 6}
  mountain-division:
    name: "8th Guards Division"
    location: KGZ
    commander: UNI
    troops: 8000
    pay: 10
    deduction: 5
    patience: 6
  dushanbe-division: {name: "201st Division", location: TJK, commander: UNI, troops: 9000, pay: 15, deduction: 5, patience: 6}
  desert-corps: {name: "36th Army Corps", location: TKM, commander: UNI, troops: 25000, pay: 20, deduction: 15, patience: 6}
  turkestan-district:
    name: "Turkestan Military District"
    location: UZB
    commander: UNI
    troops: 45000
    pay: 45
    deduction: 5
    patience: 6
  baku-army: {name: "4th Army", location: AZE, commander: UNI, troops: 25000, pay: 25, deduction: 15, patience: 6}
  black-sea-fleet:
    name: "Black Sea Fleet"
    location: UKR
    at: [33.5, 44.6]
    commander: UNI
    troops: 45000
    pay: 40
    deduction: 30
    patience: 9
  yerevan-army: {name: "7th Guards Army", location: ARM, commander: UNI, troops: 10000, pay: 15, patience: 9}

map:
  union: USS
  place_names:   # the renamings of 1992 were under way before the treaty; the later ones came with independence
    Tselinograd: {1992-07-06: "Akmola"}
    Chimkent: {1992-09-08: "Shymkent"}
  pieces:
    RU-TA: {name: "Tatarstan"}
    RU-CE: {name: "Chechnya"}
    UA-CRIMEA: {name: "Crimea"}

variables:
  # The levels of the clauses in treaty.yaml. For the first four: 0 the republics decide, 1 both, 2 the Union.
  tax-clause: 1
  army-clause: 1
  currency-clause: 1
  resources-clause: 1
  presidency-clause: 0   # 0 appointed, 1 elected, 2 rotating
  goodwill: 0.0        # added to every republic's own support for the Union
  inflation: 0.3       # 0 to 1; above 0.5 it costs goodwill every year
  printers: 0          # republics that have issued roubles on their own
  own-currencies: 0
  oil-price: 0         # 1 in a boom
  nationalists: 0      # 1 while nationalists govern Russia
  tatar-ambition: 0.1  # 0 to 1
  gas-debt: 0.3        # Ukraine's, 0 to 1
  crimean-unrest: 0.3  # 0 to 1
  karabakh-defences: 0.3
  forced-secessions: 0
  left_the_union: 0
  domestic_interventions: 0
  deployments: 0       # of the alliance
  nato_weight: 0.30

labels:
  merged: "Russia's president also heads the Union"
  goodwill: "support for the Union in every republic"
  inflation: "rouble inflation"
  printers: "republics that issue roubles"
  own-currencies: "republics with their own money"
  nationalists: "the nationalists' hold on Russia"
  tatar-ambition: "Tatarstan's wish to leave Russia"
  gas-debt: "Ukraine's gas debt"
  crimean-unrest: "separatism in Crimea"
  karabakh-defences: "the defences of Karabakh"
  forced-secessions: "secessions met with force"
  left_the_union: "republics that have left"
  nato_weight: "NATO's reach"

flags:
  tax-levied: false
  tax-voluntary: false
  oil-pooled: false
  oil-devolved: false
  one-bank: false
  russia-withheld: false
  merged: false
  garrisons-fought: false
  marshals: false
  union-ended: false
  bitter-end: false
  western-loans: true
  chechnya-lost: false
  crimea-lost: false
  karabakh-lost: false
  gas-cut: false
  kazakh-oil: false
  railway-open: false
  tax-offered: false
  intelligence_shared: false
  border_service: false

indicators:
  support:
    label: "Support for the Union"
    expression: "100 * min(1, max(0, (opinion(me, USS) + variable(goodwill))))"
    unit: "%"
    states: [RUS, KAZ, UZB]
    warn_below: 42
    text: "Below about 40, a republic considers leaving."
  republics-support:
    label: "Republics' support"
    expression: >-
      100 * sum(members(USS), min(1, population(it) / 1000000) * min(1, max(0, opinion(it, USS) + variable(goodwill))))
      / max(1, sum(members(USS), min(1, population(it) / 1000000)))
    unit: "%"
    states: [UNI]
    warn_below: 42
    text: "The mean of the republics. Below about 40, a republic considers leaving."
  russian-support:
    label: "Russia's support"
    expression: "100 * min(1, max(0, (opinion(RUS, USS) + variable(goodwill))))"
    unit: "%"
    states: [UNI]
    warn_below: 42
    text: "If Russia leaves, the Union ends."
  till:
    label: "Union cash"
    expression: "balance(union)"
    unit: "million USD"
    states: [RUS, KAZ, UZB]
    warn_below: 100
    text: "When it is empty, garrisons and transfers go unpaid."
  back-pay:
    label: "Back pay"
    expression: "most_back_pay(UNI)"
    unit: "mo."
    states: [UNI, UKR, ARM]
    text: "An unpaid Union garrison goes over to its host after six to nine months."
  republics:
    label: "Republics"
    expression: "count(members(USS), population(it) > 1000000)"
    states: [UNI, RUS, KAZ]
    warn_below: 6
  troops:
    label: "Garrisons that obey you"
    expression: "troops_commanded(me) / 1000"
    unit: "thousand"
    states: [RUS, KAZ, UZB, UKR, ARM]
  net-transfer:
    label: "Transfers less contribution"
    expression: "transfer(UZB, union) - contribution(UZB, union)"
    unit: "million USD"
    states: [UZB]
    warn_below: 1
  gas-debt:
    label: "Gas debt"
    expression: "100 * min(1, max(0, variable(gas-debt)))"
    out_of: "100"
    states: [UKR]
    text: "Above 50, Russia considers closing the valve."
  crimea:
    label: "Separatism in Crimea"
    expression: "100 * min(1, max(0, variable(crimean-unrest)))"
    out_of: "100"
    states: [UKR]
    text: "Above 40, nationalists in Moscow may back a rising."
  karabakh:
    label: "Defences of Karabakh"
    expression: "100 * min(1, max(0, variable(karabakh-defences)))"
    out_of: "100"
    states: [ARM]
    text: "Strong defences deter Baku, and above 60 add men to a war."
