# yaml-language-server: $schema=../../../scenario.schema.json
# A fourth sixteen, drawn from the same lists (lists.md) after the rules had been revised after what drawn_third.yaml showed,
# coded as those, and
# before any of them was run. Their outcomes are in record/drawn_fourth.yaml. Numbers are background: no page was looked up for
# them.
states:
  TCD:
    name: {en: Chad}
    capital: {name: "N'Djamena", at: [15.0, 12.1]}
    population: 4100000
    gdp: 860000000
    active_military: 5000
    stability: 0.35
    readiness: 0.3
  PRT:
    name: {en: Portugal}
    capital: {name: Lisbon, at: [-9.1, 38.7]}
    population: 9100000
    gdp: 19000000000
    active_military: 130000
    stability: 0.35
    readiness: 0.35
  BFA:
    name: {en: Burkina Faso}
    capital: {name: Ouagadougou, at: [-1.5, 12.4]}
    population: 17500000
    gdp: 14000000000
    active_military: 11200
    democracy: 0.4
    stability: 0.5
    readiness: 0.22
  UGA:
    name: {en: Uganda}
    capital: {name: Kampala, at: [32.6, 0.3]}
    population: 12700000
    gdp: 1300000000
    active_military: 10000
    stability: 0.2
    readiness: 0.3
  SAU:
    name: {en: Saudi Arabia}
    capital: {name: Riyadh, at: [46.7, 24.7]}
    population: 5600000
    gdp: 4200000000
    active_military: 34000
    stability: 0.65
    readiness: 0.45
  RAK:
    name: {en: Ras al-Khaimah}
    capital: {name: Ras al-Khaimah, at: [55.95, 25.8]}
    population: 24000
    gdp: 20000000
    active_military: 300
    stability: 0.65
    readiness: 0.2

actors:
  URNG:
    name: {en: Guerrillas of Guatemala}
    sponsor: CUB
    men: 6000
    source: "background: six to eight thousand at their height"
  CPN-M: {name: {en: Maoists of Nepal}, men: 300, source: "background: a few hundred with old rifles"}
  SNM:
    name: {en: Somali National Movement}
    sponsor: ETH
    base: ETH
    homeland: true
    men: 3000
    source: "background: some three thousand came back from Ethiopia"
  NRA: {name: {en: National Resistance Army}, men: 200, source: "background: forty at first, a few hundred in the first months"}

events:
  baghdad_1968:
    title: {en: "The Baath party and some generals take Baghdad"}
    at: 1968-07-17
    crisis: {kind: coup, target: IRQ, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: nobody was hurt"

  wadiah_1969:
    title: {en: "South Yemenis take the fort of Al-Wadiah"}
    at: 1969-11-26
    crisis:
      kind: aggression
      target: SAU
      by: PDY
      intensity: 0.3
      external: 1.0
      clarity: 0.7
      delimited: false
      places: {wadiah: {kind: villages, at: [47.1, 17.3], status: lost}, sharurah: {kind: town, at: [47.1, 17.5], status: held}}
    source: "background"

  tunb_1971:
    title: {en: "Iran lands on the Tunbs"}
    at: 1971-11-30
    crisis:
      kind: aggression
      target: RAK
      by: IRN
      intensity: 0.2
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 500
      holders: 6
      places: {greater-tunb: {kind: villages, at: [55.3, 26.25], status: contested}}
    source: "background: six policemen, seven dead"

  ndjamena_1975:
    title: {en: "Soldiers kill the president of Chad"}
    at: 1975-04-13
    crisis: {kind: coup, target: TCD, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: a few dead at the palace"

  lisbon_1975:
    title: {en: "Paratroopers of the left occupy air bases around Lisbon"}
    at: 1975-11-25
    crisis: {kind: coup, target: PRT, intensity: 0.25, external: 0.0, clarity: 0.7, holders: 1500}
    source: "background: some 1,500, three dead"

  paquisha_1981:
    title: {en: "Peru finds Ecuadorian posts in the Cordillera del Condor"}
    at: 1981-01-22
    crisis: {kind: border_clash, target: ECU, by: PER, intensity: 0.3, external: 1.0, clarity: 0.7, delimited: false}
    source: "background"

  luwero_1981:
    title: {en: "Museveni's men raid a barracks in Uganda"}
    at: 1981-02-06
    crisis:
      kind: insurgency
      target: UGA
      by: NRA
      aim: power
      intensity: 0.4
      external: 0.1
      clarity: 0.7
      places:
        luwero: {kind: valley, at: [32.5, 0.85], status: contested}
        mubende: {kind: town, at: [31.4, 0.55], status: held}
        masaka: {kind: city, at: [31.7, -0.35], status: held}
        kampala: {kind: capital, status: held}
    source: "background"

  guatemala_1981:
    title: {en: "Guatemala's army goes into the highlands"}
    at: 1981-11-15
    crisis:
      kind: insurgency
      target: GTM
      by: URNG
      aim: power
      intensity: 0.6
      external: 0.3
      clarity: 0.7
      places:
        quiche: {kind: valley, at: [-91.0, 15.5], status: lost}
        huehuetenango: {kind: valley, at: [-91.5, 15.5], status: contested}
        chimaltenango: {kind: town, at: [-90.8, 14.7], status: contested}
        guatemala-city: {kind: capital, status: held}
    source: "background"

  lake_chad_1983:
    title: {en: "Chadians and Nigerians fight over islands that have fallen dry"}
    at: 1983-04-18
    crisis: {kind: border_clash, target: NGA, by: TCD, intensity: 0.3, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: some dozens dead"

  bangkok_1985:
    title: {en: "Tanks on a Monday morning in Bangkok"}
    at: 1985-09-09
    crisis: {kind: coup, target: THA, intensity: 0.25, external: 0.0, clarity: 0.7, holders: 500}
    source: "background: 500 men, 22 tanks, five dead"

  manila_1986:
    title: {en: "Two ministers in a barracks, and Manila around it"}
    at: 1986-02-22
    crisis: {kind: unrest, united: true, target: PHL, aged_ruler: true, intensity: 0.15,
             external: 0.0, clarity: 0.7, men: 50000, troops: crowd}
    source: "background: tens of thousands on the first night"

  hargeisa_1988:
    title: {en: "The Somali National Movement takes Burao"}
    at: 1988-05-27
    crisis:
      kind: insurgency
      target: SOM
      by: SNM
      aim: power
      intensity: 0.6
      external: 0.5
      clarity: 0.7
      places:
        burao: {kind: town, at: [45.5, 9.5], status: lost}
        hargeisa: {kind: city, at: [44.1, 9.6], status: contested}
        berbera: {kind: port, at: [45.0, 10.4], status: held}
        mogadishu: {kind: capital, status: held}
    source: "background"

  tananarive_1991:
    title: {en: "White hats before the palace of Tananarive"}
    at: 1991-06-10
    crisis: {kind: unrest, united: true, target: MDG, intensity: 0.2, external: 0.0, clarity: 0.7, men: 100000, troops: crowd}
    source: "background: a hundred thousand, nobody dead before August"

  bangkok_1992:
    title: {en: "Bangkok marches against a general who had promised not to govern"}
    at: 1992-05-17
    crisis: {kind: unrest, united: true, target: THA, intensity: 0.3, external: 0.0, clarity: 0.7, men: 200000, troops: crowd}
    source: "background: 200,000, dozens dead in three nights"

  rolpa_1996:
    title: {en: "Maoists attack police posts in the hills of Nepal"}
    at: 1996-02-13
    crisis:
      kind: insurgency
      target: NPL
      by: CPN-M
      aim: power
      intensity: 0.3
      external: 0.1
      clarity: 0.7
      places:
        rolpa: {kind: valley, at: [82.6, 28.3], status: contested}
        rukum: {kind: valley, at: [82.5, 28.6], status: contested}
        gorkha: {kind: town, at: [84.6, 28.0], status: held}
        kathmandu: {kind: capital, status: held}
    source: "background"

  ouagadougou_2014:
    title: {en: "Parliament burns in Ouagadougou"}
    at: 2014-10-30
    crisis: {kind: unrest, united: true, target: BFA, intensity: 0.3, external: 0.0, clarity: 0.7, men: 100000, troops: crowd}
    source: "background: more than a hundred thousand, some dead on the first day"
