# yaml-language-server: $schema=../../../scenario.schema.json
# Twenty-four more, half of them crowds and risings of which the rules knew least: drawn from what was left of the lists
# (lists.md) after the
# rules had been revised after what all earlier fights showed, coded as those, and before any of them was run. Their outcomes are
# in
# record/drawn_sixth.yaml. Numbers are background: no page was looked up for them.
#
# New is `united`: whether several parties, or one with unions or churches, had called people out together before that day; and
# `party_army`: since when the army is that of a party that took the country by arms, for the regimes that Lachapelle, Levitsky,
# Way and
# Casey count as revolutionary (Social Revolution and Authoritarian Durability, 2020). Where a state stands in an earlier file as
# it was
# at another time, it has an id of its own here, so that nothing that was coded before changes.
states:
  BO3:
    name: {en: Bolivia in 2003}
    capital: {name: La Paz, at: [-68.1, -16.5]}
    population: 9000000
    gdp: 8100000000
    active_military: 31500
    democracy: 0.6
    stability: 0.5
    readiness: 0.23
  CHL:
    name: {en: Chile}
    capital: {name: Santiago, at: [-70.65, -33.45]}
    population: 19000000
    gdp: 279000000000
    active_military: 77000
    democracy: 0.85
    stability: 0.8
    readiness: 0.24
  HKG:
    name: {en: Hong Kong}
    capital: {name: Hong Kong, at: [114.2, 22.3]}
    population: 7500000
    gdp: 363000000000
    active_military: 36000
    democracy: 0.3
    stability: 0.65
    readiness: 0.2
    party_army: 1997-07-01
  MEX:
    name: {en: Mexico}
    capital: {name: Mexico City, at: [-99.1, 19.4]}
    population: 46000000
    gdp: 29000000000
    active_military: 62000
    democracy: 0.2
    stability: 0.65
    readiness: 0.19
    party_army: 1920-12-01
  FRY:
    name: {en: Serbia and Montenegro}
    capital: {name: Belgrade, at: [20.5, 44.8]}
    population: 10500000
    gdp: 17000000000
    active_military: 113900
    democracy: 0.3
    stability: 0.35
    readiness: 0.45
  SD8:
    name: {en: Sudan in 1985}
    capital: {name: Khartoum, at: [32.5, 15.6]}
    population: 22000000
    gdp: 12400000000
    active_military: 56600
    democracy: 0.1
    stability: 0.35
    readiness: 0.3
  VEN:
    name: {en: Venezuela}
    capital: {name: Caracas, at: [-66.9, 10.5]}
    population: 30000000
    gdp: {2014: 482000000000, 2017: 144000000000}
    active_military: {2014: 115000, 2017: 123000}
    democracy: {2014: 0.4, 2017: 0.25}
    stability: 0.5
    readiness: 0.21
  MY9:
    name: {en: Burma in 2009}
    capital: {name: Naypyidaw, at: [96.1, 19.75]}
    population: 50000000
    gdp: 37000000000
    active_military: 406000
    stability: 0.5
    readiness: 0.35
  DJI:
    name: {en: Djibouti}
    capital: {name: Djibouti, at: [43.15, 11.6]}
    population: 590000
    gdp: 460000000
    active_military: 3500
    stability: 0.5
    readiness: 0.45
  KEN:
    name: {en: Kenya}
    capital: {name: Nairobi, at: [36.8, -1.3]}
    population: 37000000
    gdp: 26000000000
    active_military: 24000
    stability: 0.65
    readiness: 0.23
  NER:
    name: {en: Niger}
    capital: {name: Niamey, at: [2.1, 13.5]}
    population: 14000000
    gdp: 5700000000
    active_military: 5300
    stability: 0.5
    readiness: 0.2
  PE6:
    name: {en: Peru in 1965}
    capital: {name: Lima, at: [-77.0, -12.0]}
    population: 11500000
    gdp: 5200000000
    active_military: 60000
    stability: 0.35
    readiness: 0.28
  SD6:
    name: {en: Sudan in 1963}
    capital: {name: Khartoum, at: [32.5, 15.6]}
    population: 12500000
    gdp: 1300000000
    active_military: 12000
    stability: 0.35
    readiness: 0.25
  DOM:
    name: {en: Dominican Republic}
    capital: {name: Santo Domingo, at: [-69.9, 18.5]}
    population: 3500000
    gdp: 940000000
    active_military: 18000
    stability: 0.35
    readiness: 0.35
  IS3:
    name: {en: Israel in 1973}
    capital: {name: Jerusalem, at: [35.2, 31.8]}
    population: 3300000
    gdp: 9400000000
    active_military: 115000
    stability: 0.8
    readiness: 0.45
  EG3:
    name: {en: Egypt in 1973}
    capital: {name: Cairo, at: [31.2, 30.0]}
    population: 35000000
    gdp: 9000000000
    active_military: 400000
    stability: 0.5
    readiness: 0.45
  KW3:
    name: {en: Kuwait in 1973}
    capital: {name: Kuwait City, at: [48.0, 29.4]}
    population: 900000
    gdp: 5400000000
    active_military: 10000
    stability: 0.8
    readiness: 0.3
  IR3:
    name: {en: Iraq in 1973}
    capital: {name: Baghdad, at: [44.4, 33.3]}
    population: 10500000
    gdp: 5100000000
    active_military: 102000
    stability: 0.35
    readiness: 0.45

actors:
  MNDAA: {name: {en: Kokang's army}, homeland: true, men: 1500, source: "background: a thousand or more"}
  FRUD:
    name: {en: Front for the Restoration of Unity and Democracy}
    homeland: true
    men: 3000
    source: "background: some three thousand"
  MNF:
    name: {en: Mizo National Front}
    sponsor: PAK
    base: PAK
    homeland: true
    men: 1500
    source: "background: one to two thousand, with camps in East Pakistan"
  SLDF: {name: {en: Sabaot Land Defence Force}, homeland: true, men: 500, source: "background: some hundreds"}
  cabanas: {name: {en: Party of the Poor}, men: 50, source: "background: some dozens"}
  MNJ: {name: {en: Niger Movement for Justice}, homeland: true, men: 500, source: "background: some hundreds at first"}
  MIR: {name: {en: Movement of the Revolutionary Left}, men: 100, source: "background: some hundred in three places"}
  anyanya:
    name: {en: Anyanya}
    base: UGA
    homeland: true
    men: 500
    source: "background: some hundreds at first, with camps over the border"

events:
  santo_domingo_1963:
    title: {en: "The generals put the president of the Dominican Republic on a ship"}
    at: 1963-09-25
    crisis: {kind: coup, target: DOM, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  seoul_1961:
    title: {en: "Paratroopers and marines cross the Han into Seoul"}
    at: 1961-05-16
    crisis: {kind: coup, target: KOR, intensity: 0.25, external: 0.0, clarity: 0.7, holders: 3600}
    source: "background: 3,600 men, some shots on the bridge"

  anyanya_1963:
    title: {en: "Anyanya attacks police posts in the south of Sudan"}
    at: 1963-09-19
    crisis:
      kind: insurgency
      target: SD6
      by: anyanya
      aim: land
      intensity: 0.4
      external: 0.2
      clarity: 0.7
      places:
        imatong: {kind: valley, at: [32.7, 4.0], status: contested}
        torit: {kind: town, at: [32.6, 4.4], status: contested}
        juba: {kind: town, at: [31.6, 4.85], status: held}
        wau: {kind: town, at: [28.0, 7.7], status: held}
    source: "background"

  mesa_pelada_1965:
    title: {en: "Guerrillas of the MIR attack a mine and police in the Andes"}
    at: 1965-06-09
    crisis:
      kind: insurgency
      target: PE6
      by: MIR
      aim: power
      intensity: 0.25
      external: 0.2
      clarity: 0.7
      places:
        mesa-pelada: {kind: valley, at: [-72.8, -12.5], status: lost}
        pucuta: {kind: valley, at: [-74.7, -11.6], status: contested}
        huancayo: {kind: city, at: [-75.2, -12.1], status: held}
        lima: {kind: capital, status: held}
    source: "background: seven policemen dead in an ambush"

  mizoram_1966:
    title: {en: "The Mizo National Front takes towns in the Mizo Hills"}
    at: 1966-02-28
    crisis:
      kind: insurgency
      target: IND
      by: MNF
      aim: land
      intensity: 0.4
      external: 0.5
      clarity: 0.7
      places:
        aizawl: {kind: town, at: [92.7, 23.7], status: contested}
        lunglei: {kind: town, at: [92.7, 22.9], status: lost}
        champhai: {kind: valley, at: [93.3, 23.5], status: lost}
    source: "background"

  guerrero_1967:
    title: {en: "A teacher flees into the mountains of Guerrero after police have fired at parents"}
    at: 1967-05-18
    crisis:
      kind: insurgency
      target: MEX
      by: cabanas
      aim: power
      intensity: 0.25
      external: 0.0
      clarity: 0.7
      places:
        sierra-de-atoyac: {kind: valley, at: [-100.3, 17.4], status: contested}
        atoyac: {kind: town, at: [-100.4, 17.2], status: held}
        acapulco: {kind: port, at: [-99.9, 16.85], status: held}
        mexico-city: {kind: capital, status: held}
    source: "background: some dead on the square"

  nathu_la_1967:
    title: {en: "Indians and Chinese fight over a fence at Nathu La"}
    at: 1967-09-11
    crisis: {kind: border_clash, target: IND, by: CHN, intensity: 0.5, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: more than a hundred dead in four days"

  mexico_1968:
    title: {en: "Riot police beat students in Mexico City"}
    at: 1968-07-26
    crisis: {kind: unrest, target: MEX, modest: true, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands, clubs and gas"

  bamako_1968:
    title: {en: "Lieutenants arrest the president of Mali on his way home"}
    at: 1968-11-19
    crisis: {kind: coup, target: MLI, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  samita_1973:
    title: {en: "Iraqis occupy the Kuwaiti post of Samita"}
    at: 1973-03-20
    crisis:
      kind: aggression
      target: KW3
      by: IR3
      intensity: 0.25
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 3000
      holders: 100
      places:
        samita: {kind: villages, at: [47.9, 29.95], status: lost}
        bubiyan: {kind: villages, at: [48.2, 29.8], status: held}
    source: "background: two border guards dead"

  suez_1973:
    title: {en: "Egypt crosses the Suez Canal"}
    at: 1973-10-06
    crisis:
      kind: aggression
      target: IS3
      by: EG3
      intensity: 0.85
      external: 1.0
      clarity: 0.7
      delimited: false
      treaty_territory: false
      men: 100000
      holders: 18000
      places:
        bar-lev-line: {kind: crossing, at: [32.4, 30.4], status: contested}
        tasa: {kind: road, at: [32.8, 30.5], status: held}
        mitla: {kind: pass, at: [32.9, 30.0], status: held, behind: bar-lev-line}
        sharm-el-sheikh: {kind: port, at: [34.3, 27.9], status: held}
    source: "background: 100,000 in the first day, against one division"

  khartoum_1985:
    title: {en: "Khartoum riots over the price of bread"}
    at: 1985-03-26
    crisis: {kind: unrest, target: SD8, modest: true, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands, some dead; unions joined later"

  kampala_1985:
    title: {en: "A brigade from the north drives into Kampala"}
    at: 1985-07-27
    crisis: {kind: coup, target: UGA, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: little resistance, and looting"

  djibouti_1991:
    title: {en: "Afar rebels take the north of Djibouti"}
    at: 1991-11-12
    crisis:
      kind: insurgency
      target: DJI
      by: FRUD
      aim: power
      intensity: 0.5
      external: 0.1
      clarity: 0.7
      places:
        goda: {kind: valley, at: [42.6, 11.8], status: lost}
        obock: {kind: port, at: [43.3, 11.95], status: contested}
        tadjoura: {kind: town, at: [42.9, 11.8], status: contested}
        djibouti: {kind: capital, status: held}
    source: "background"

  belgrade_1996:
    title: {en: "Belgrade marches every evening for an election that was stolen"}
    at: 1996-11-21
    crisis: {kind: unrest, target: FRY, modest: true, intensity: 0.15,
             external: 0.0, clarity: 0.7, men: 30000, troops: crowd, united: true}
    source: "background: tens of thousands, called by a coalition of parties"

  el_alto_2003:
    title: {en: "El Alto closes the road to La Paz over the export of gas"}
    at: 2003-10-08
    crisis: {kind: unrest, target: BO3, modest: true, aged_ruler: true, intensity: 0.3, external: 0.0, clarity: 0.7, united: true}
    source: "background: thousands, called by unions, neighbourhoods and the party of the coca growers; dozens dead within days"

  mount_elgon_2006:
    title: {en: "Armed men drive families from the slopes of Mount Elgon"}
    at: 2006-10-15
    crisis:
      kind: insurgency
      target: KEN
      by: SLDF
      aim: land
      intensity: 0.3
      external: 0.0
      clarity: 0.7
      places:
        elgon-forest: {kind: valley, at: [34.6, 0.95], status: lost}
        kopsiro: {kind: villages, at: [34.7, 0.9], status: contested}
        kapsokwony: {kind: town, at: [34.7, 0.85], status: held}
    source: "background: dozens dead in the first months"

  air_2007:
    title: {en: "Tuareg attack soldiers at Iferouane"}
    at: 2007-02-08
    crisis:
      kind: insurgency
      target: NER
      by: MNJ
      aim: land
      intensity: 0.3
      external: 0.1
      clarity: 0.7
      places:
        air: {kind: valley, at: [8.5, 18.8], status: lost}
        iferouane: {kind: town, at: [8.4, 19.1], status: contested}
        arlit: {kind: depot, at: [7.4, 18.7], status: held}
        agadez: {kind: city, at: [8.0, 17.0], status: held}
    source: "background"

  kokang_2009:
    title: {en: "Burma's army marches into Kokang"}
    at: 2009-08-08
    crisis:
      kind: insurgency
      target: MY9
      by: MNDAA
      aim: land
      intensity: 0.4
      external: 0.1
      clarity: 0.7
      places:
        laukkai: {kind: town, at: [98.75, 23.7], status: lost}
        kokang-hills: {kind: valley, at: [98.6, 23.8], status: lost}
    source: "background"

  heglig_2012:
    title: {en: "South Sudan takes the oil field of Heglig"}
    at: 2012-04-10
    crisis:
      kind: aggression
      target: SDN
      by: SSD
      intensity: 0.5
      external: 1.0
      clarity: 0.7
      delimited: false
      places:
        heglig: {kind: depot, at: [29.4, 10.0], status: lost}
        kharasana: {kind: road, at: [29.3, 10.4], status: held}
        abyei: {kind: town, at: [28.4, 9.6], status: held}
    source: "background"

  caracas_2014:
    title: {en: "Students and three opposition leaders march in Caracas"}
    at: 2014-02-12
    crisis: {kind: unrest, target: VEN, intensity: 0.25, external: 0.0, clarity: 0.7, united: true}
    source: "background: thousands, called by several parties of the opposition, though not by all; three dead"

  caracas_2017:
    title: {en: "Venezuela's court takes over the powers of parliament"}
    at: 2017-04-01
    crisis: {kind: unrest, target: VEN, minority: true, intensity: 0.25, external: 0.0, clarity: 0.7, united: true}
    source: "background: thousands at first, called by the alliance of the opposition; gas"

  hong_kong_2019:
    title: {en: "Hong Kong marches against a law on extradition"}
    at: 2019-06-09
    crisis: {kind: unrest, target: HKG, modest: true, intensity: 0.15,
             external: 0.0, clarity: 0.7, men: 240000, troops: crowd, united: true}
    source: "background: 240,000 by the count of the police, called by a front of parties and groups"

  santiago_2019:
    title: {en: "Metro stations burn in Santiago over thirty pesos"}
    at: 2019-10-18
    crisis: {kind: unrest, target: CHL, modest: true, minority: true, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "background: thousands; some twenty dead within days"
