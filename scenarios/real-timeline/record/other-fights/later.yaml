# yaml-language-server: $schema=../../../scenario.schema.json
# Ten more fights, coded as those of scenario.yaml after the rules had been revised after what these showed, and before any of the
# ten was run.
# Their outcomes are in record/later.yaml.
states:
  HYD:
    name: {en: Hyderabad}
    capital: {name: Hyderabad, at: [78.5, 17.4]}
    population: 17000000
    gdp: 1000000000
    active_military: 22000
    stability: 0.35
    readiness: 0.25
  NGA:
    name: {en: Nigeria}
    capital: {name: Lagos, at: [3.4, 6.5]}
    population: 52000000
    gdp: 5200000000
    active_military: {1968: 100000, 1980: 146000}
    stability: {1968: 0.2, 1980: 0.35}
    readiness: 0.25
  KHM:
    name: {en: Khmer Republic}
    capital: {name: Phnom Penh, at: [104.9, 11.6]}
    population: 7000000
    gdp: 600000000
    active_military: 60000
    stability: 0.2
    readiness: 0.45
  THA:
    name: {en: Thailand}
    capital: {name: Bangkok, at: [100.5, 13.8]}
    population: 50000000
    gdp: 40000000000
    active_military: 235000
    democracy: {1992: 0.3, 2010: 0.4}
    stability: 0.5
    readiness: 0.35
  LAO:
    name: {en: Laos}
    capital: {name: Vientiane, at: [102.6, 18.0]}
    population: 3900000
    gdp: 1000000000
    active_military: 55000
    stability: 0.5
    readiness: 0.45
    party_army: 1975-12-02
  IDN:
    name: {en: Indonesia}
    capital: {name: Jakarta, at: [106.8, -6.2]}
    population: 210000000
    gdp: 200000000000
    active_military: 300000
    democracy: 0.2
    stability: {1998: 0.5, 2003: 0.35}
    readiness: 0.2
  TUR:
    name: {en: Turkey}
    capital: {name: Ankara, at: [32.9, 39.9]}
    population: 44000000
    gdp: 69000000000
    active_military: 570000
    stability: 0.35
    readiness: 0.38

actors:
  biafra:
    name: {en: Biafra}
    homeland: true
    men: 30000
    source: "piglix.com, Biafran War: 10,000 to 100,000 in 1967, possibly 30,000"
  khmer-rouge: {name: {en: Khmer Rouge}, sponsor: CHN, men: 40000, source: "Wikipedia, Fall of Phnom Penh: 40,000"}
  GAM: {name: {en: Free Aceh Movement}, homeland: true, men: 5000, source: "Jakarta Post, 28 August 2003: 5,000"}

events:
  hyderabad_1948:
    title: {en: "India marches into Hyderabad"}
    at: 1948-09-13
    crisis:
      kind: aggression
      target: HYD
      by: IND
      intensity: 0.8
      external: 1.0
      clarity: 0.7
      delimited: true
      men: 36000
      holders: 42000
      places:
        naldurg: {kind: bridge, at: [76.3, 17.8], status: contested}
        aurangabad: {kind: town, at: [75.3, 19.9], status: contested}
        suryapet: {kind: town, at: [79.6, 17.1], status: held}
        hyderabad: {kind: capital, status: held}
    source: "news9live.com, 14 September 2023: 36,000; liberationhyderabad.org: 42,000 of the state's forces, and volunteers"

  biafra_1967:
    title: {en: "Nigeria marches against Biafra"}
    at: 1967-07-06
    crisis:
      kind: insurgency
      target: NGA
      by: biafra
      aim: land
      intensity: 0.7
      external: 0.2
      clarity: 0.7
      holders: 100000
      places:
        enugu: {kind: city, at: [7.5, 6.5], status: lost}
        nsukka: {kind: town, at: [7.4, 6.9], status: contested}
        onitsha: {kind: bridge, at: [6.8, 6.1], status: lost}
        port-harcourt: {kind: port, at: [7.0, 4.8], status: lost}
        ogoja: {kind: town, at: [8.8, 6.7], status: contested}
    source: "piglix.com, Biafran War: 85,000 to 150,000 Nigerian troops in 1967"

  phnom_penh_1975:
    title: {en: "The Khmer Rouge close in on Phnom Penh"}
    at: 1975-03-31
    crisis:
      kind: insurgency
      target: KHM
      by: khmer-rouge
      aim: power
      intensity: 0.8
      external: 0.3
      clarity: 0.7
      holders: 20000
      places:
        neak-luong: {kind: crossing, at: [105.3, 11.3], status: contested}
        pochentong: {kind: airport, at: [104.8, 11.5], status: contested}
        takhmau: {kind: town, at: [104.9, 11.5], status: held}
        phnom-penh: {kind: capital, status: held}
    source: "Wikipedia, Fall of Phnom Penh: some 20,000 left around the capital"

  ankara_1980:
    title: {en: "The army takes Ankara"}
    at: 1980-09-12
    crisis: {kind: coup, target: TUR, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: the whole army, and nobody resisted"

  bangkok_1981:
    title: {en: "Young colonels take Bangkok"}
    at: 1981-04-01
    crisis: {kind: coup, target: THA, intensity: 0.35, external: 0.0, clarity: 0.7}
    source: "Wikipedia, 1981 Thai military rebellion: 42 battalions, against the garrisons of the provinces"

  ban_romklao_1987:
    title: {en: "Thailand and Laos fight over a hill"}
    at: 1987-12-15
    crisis: {kind: border_clash, target: LAO, by: THA, intensity: 0.5, external: 1.0, clarity: 0.7, delimited: false}
    source: "military-history.fandom.com, Thai-Laotian Border War: Thai troops occupied the village first"

  beijing_1989:
    title: {en: "Martial law in Beijing"}
    at: 1989-05-20
    crisis: {kind: unrest, target: CHN, aged_ruler: true, intensity: 0.7,
             external: 0.0, clarity: 0.7, men: 200000, troops: crowd, holders: 150000}
    source: "englishballers103.blogspot.com: 200,000 marched, 150,000 troops were called in"

  jaffna_1995:
    title: {en: "The Tamil Tigers end a ceasefire"}
    at: 1995-04-19
    crisis:
      kind: insurgency
      target: LKA
      by: LTTE
      aim: land
      intensity: 0.65
      external: 0.1
      clarity: 0.7
      men: 13500
      holders: 50000
      places:
        jaffna: {kind: city, at: [80.0, 9.7], status: lost}
        elephant-pass: {kind: pass, at: [80.4, 9.5], status: held}
        kilinochchi: {kind: town, at: [80.4, 9.4], status: lost}
        mullaitivu: {kind: port, at: [80.8, 9.3], status: held}
        vavuniya: {kind: town, at: [80.5, 8.8], status: held}
    source: "Wikipedia, Eelam War III: 13,500 and, in all of the country, 130,000; who held what by background"

  jakarta_1998:
    title: {en: "Jakarta burns after students are shot"}
    at: 1998-05-13
    crisis: {kind: unrest, target: IDN, aged_ruler: true, intensity: 0.7, external: 0.0, clarity: 0.7, men: 30000, troops: crowd}
    source: "The Independent, 21 May 1998: tens of thousands"

  aceh_2003:
    title: {en: "Martial law and an offensive in Aceh"}
    at: 2003-05-19
    crisis:
      kind: insurgency
      target: IDN
      by: GAM
      aim: land
      intensity: 0.5
      external: 0.1
      clarity: 0.7
      holders: 35000
      places:
        lhokseumawe: {kind: port, at: [97.1, 5.2], status: held}
        bireuen: {kind: town, at: [96.7, 5.2], status: contested}
        pidie: {kind: valley, at: [96.0, 5.1], status: contested}
        takengon: {kind: valley, at: [96.8, 4.6], status: contested}
    source: "Jakarta Post, 28 August 2003: 35,000 troops"
