# yaml-language-server: $schema=../../../scenario.schema.json
# Sixteen more, drawn from the same lists (lists.md) after the rules had been revised after what drawn_again.yaml showed, coded as
# those, and
# before any of them was run. Their outcomes are in record/drawn_third.yaml. Numbers are background: no page was looked up for
# them.
states:
  ARG:
    name: {en: Argentina}
    capital: {name: Buenos Aires, at: [-58.4, -34.6]}
    population: 32600000
    gdp: 141000000000
    active_military: 83000
    stability: 0.5
    readiness: 0.22
  ETH:
    name: {en: Ethiopia}
    capital: {name: Addis Ababa, at: [38.7, 9.0]}
    population: 22000000
    gdp: 900000000
    active_military: 30000
    stability: 0.65
    readiness: 0.25
  BGD:
    name: {en: Bangladesh}
    capital: {name: Dhaka, at: [90.4, 23.7]}
    population: 105000000
    gdp: 31000000000
    active_military: {1977: 71000, 1990: 103000}
    democracy: 0.2
    stability: {1978: 0.35, 1990: 0.5}
    readiness: 0.2
  HTI:
    name: {en: Haiti}
    capital: {name: Port-au-Prince, at: [-72.3, 18.5]}
    population: 6400000
    gdp: 2300000000
    active_military: 6900
    democracy: 0.1
    stability: 0.5
    readiness: 0.2
  NPL:
    name: {en: Nepal}
    capital: {name: Kathmandu, at: [85.3, 27.7]}
    population: 26000000
    gdp: 9000000000
    active_military: 69000
    democracy: 0.15
    stability: 0.35
    readiness: 0.25
  PNG:
    name: {en: Papua New Guinea}
    capital: {name: Port Moresby, at: [147.2, -9.4]}
    population: 4100000
    gdp: 3500000000
    active_military: 3500
    stability: 0.65
    readiness: 0.22
  SUN:
    name: {en: Soviet Union}
    capital: {name: Moscow, at: [37.6, 55.8]}
    population: 240000000
    gdp: 400000000000
    active_military: 3300000
    stability: 0.8
    readiness: 0.45
    great_power: true
  GRD:
    name: {en: Grenada}
    capital: {name: "St. George's", at: [-61.75, 12.05]}
    population: 95000
    gdp: 90000000
    active_military: 1500
    stability: 0.35
    readiness: 0.3
  MLI:
    name: {en: Mali}
    capital: {name: Bamako, at: [-8.0, 12.6]}
    population: 6300000
    gdp: 540000000
    active_military: 4000
    democracy: 0.1
    stability: 0.5
    readiness: 0.25
  HVO:
    name: {en: Upper Volta}
    capital: {name: Ouagadougou, at: [-1.5, 12.4]}
    population: 5900000
    gdp: 750000000
    active_military: 3000
    stability: 0.5
    readiness: 0.22

actors:
  shanti-bahini:
    name: {en: Shanti Bahini}
    sponsor: IND
    base: IND
    homeland: true
    men: 2000
    source: "background: two to five thousand, with camps in Tripura"
  fedayeen:
    name: {en: Palestinian fedayeen}
    sponsor: SYR
    base: SYR
    men: 15000
    source: "background: fifteen to twenty thousand"
  BRA: {name: {en: Bougainville Revolutionary Army}, homeland: true, men: 500, source: "background: some hundreds at first"}
  JVP: {name: {en: People's Liberation Front}, men: 2000, source: "background: some two thousand under arms"}

events:
  addis_ababa_1960:
    title: {en: "The emperor is in Brazil, and his bodyguard holds his ministers"}
    at: 1960-12-13
    crisis: {kind: coup, target: ETH, intensity: 0.5, external: 0.0, clarity: 0.7, holders: 4000}
    source: "background: the Imperial Bodyguard against army and air force, hundreds dead in three days"

  khartoum_1964:
    title: {en: "Police shoot a student in Khartoum"}
    at: 1964-10-21
    crisis: {kind: unrest, target: SDN, intensity: 0.25, external: 0.0, clarity: 0.7, men: 30000, troops: crowd}
    source: "background: 30,000 at the burial"

  ussuri_1969:
    title: {en: "Chinese and Soviet soldiers fight over an island in the Ussuri"}
    at: 1969-03-02
    crisis: {kind: border_clash, target: SUN, by: CHN, intensity: 0.3, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: some thirty dead on the first day"

  khartoum_1969:
    title: {en: "Free officers take Khartoum"}
    at: 1969-05-25
    crisis: {kind: coup, target: SDN, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: nobody was hurt"

  amman_1970:
    title: {en: "King Hussein's army attacks the fedayeen in Amman"}
    at: 1970-09-17
    crisis:
      kind: insurgency
      target: JOR
      by: fedayeen
      aim: power
      intensity: 0.75
      external: 0.6
      clarity: 0.7
      places:
        irbid: {kind: city, at: [35.85, 32.55], status: lost}
        zarqa: {kind: city, at: [36.1, 32.1], status: contested}
        ajloun: {kind: valley, at: [35.75, 32.3], status: lost}
        amman: {kind: capital, status: contested}
    source: "background"

  skhirat_1971:
    title: {en: "Cadets storm the king's birthday party"}
    at: 1971-07-10
    crisis: {kind: coup, target: MAR, intensity: 0.5, external: 0.0, clarity: 0.7, holders: 1400}
    source: "background: 1,400 cadets, more than a hundred dead on the day"

  agacher_1974:
    title: {en: "Mali and Upper Volta shoot over a strip of desert"}
    at: 1974-11-25
    crisis: {kind: border_clash, target: HVO, by: MLI, intensity: 0.2, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: patrols, a few dead"

  chittagong_hills_1977:
    title: {en: "The Shanti Bahini ambush soldiers in the Chittagong Hills"}
    at: 1977-02-05
    crisis:
      kind: insurgency
      target: BGD
      by: shanti-bahini
      aim: land
      intensity: 0.4
      external: 0.5
      clarity: 0.7
      places:
        khagrachari: {kind: valley, at: [92.0, 23.1], status: contested}
        rangamati: {kind: town, at: [92.2, 22.6], status: held}
        bandarban: {kind: valley, at: [92.2, 22.2], status: contested}
    source: "background"

  grenada_1983:
    title: {en: "The United States land on Grenada"}
    at: 1983-10-25
    crisis:
      kind: aggression
      target: GRD
      by: USA
      aim: power
      intensity: 0.9
      external: 1.0
      clarity: 0.7
      delimited: true
      men: 7000
      holders: 2200
      places:
        point-salines: {kind: airport, at: [-61.8, 12.0], status: contested}
        pearls: {kind: airport, at: [-61.6, 12.15], status: lost}
        st-georges: {kind: capital, status: held}
    source: "background: 7,000 against 1,500 and some 700 Cubans"

  haiti_1986:
    title: {en: "Cap-Haitien marches against Duvalier"}
    at: 1986-01-27
    crisis:
      kind: unrest
      target: HTI
      intensity: 0.25
      external: 0.0
      clarity: 0.7
      men: 40000
      troops: crowd
      places:
        cap-haitien: {kind: city, at: [-72.2, 19.75], status: contested}
        gonaives: {kind: town, at: [-72.7, 19.45], status: contested}
        port-au-prince: {kind: capital, status: held}
    source: "background: some 40,000, three dead"

  jvp_1987:
    title: {en: "The People's Liberation Front rises in the south of Sri Lanka"}
    at: 1987-07-29
    crisis:
      kind: insurgency
      target: LKA
      by: JVP
      aim: power
      intensity: 0.4
      external: 0.0
      clarity: 0.7
      places:
        matara: {kind: town, at: [80.5, 5.95], status: contested}
        hambantota: {kind: villages, at: [81.1, 6.1], status: contested}
        kandy: {kind: city, at: [80.6, 7.3], status: held}
        colombo: {kind: capital, status: held}
    source: "background"

  bougainville_1989:
    title: {en: "The mine at Panguna is closed by its own explosives"}
    at: 1989-05-15
    crisis:
      kind: insurgency
      target: PNG
      by: BRA
      aim: land
      intensity: 0.4
      external: 0.1
      clarity: 0.7
      places:
        panguna: {kind: depot, at: [155.5, -6.3], status: contested}
        guava: {kind: valley, at: [155.45, -6.35], status: lost}
        arawa: {kind: port, at: [155.55, -6.2], status: held}
    source: "background"

  dhaka_1990:
    title: {en: "Bangladesh's students and both oppositions march together"}
    at: 1990-10-10
    crisis: {kind: unrest, united: true, target: BGD, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands, five dead"

  buenos_aires_1990:
    title: {en: "Painted faces hold the army's headquarters in Buenos Aires"}
    at: 1990-12-03
    crisis: {kind: coup, target: ARG, intensity: 0.3, external: 0.0, clarity: 0.7, holders: 600}
    source: "background: some hundreds, more than a dozen dead"

  kathmandu_2006:
    title: {en: "Seven parties call Nepal out against its king"}
    at: 2006-04-06
    crisis: {kind: unrest, united: true, target: NPL, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands in the first days, three dead"

  preah_vihear_2011:
    title: {en: "Thailand and Cambodia shell each other over a temple"}
    at: 2011-02-04
    crisis: {kind: border_clash, target: KHM, by: THA, intensity: 0.3, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: about ten dead in four days"
