# yaml-language-server: $schema=../../../scenario.schema.json
# A fifth and last sixteen, drawn from the same lists (lists.md) after the rules had been revised after what drawn_fourth.yaml
# showed, coded as
# those, and before any of them was run; no rule was changed afterwards. Their outcomes are in record/drawn_fifth.yaml. Numbers
# are
# background: no page was looked up for them.
states:
  GNQ:
    name: {en: Equatorial Guinea}
    capital: {name: Malabo, at: [8.8, 3.75]}
    population: 250000
    gdp: 50000000
    active_military: 2000
    stability: 0.35
    readiness: 0.25
  MRT:
    name: {en: Mauritania}
    capital: {name: Nouakchott, at: [-16.0, 18.1]}
    population: 3000000
    gdp: 2200000000
    active_military: 15700
    stability: 0.35
    readiness: 0.3
  AGO:
    name: {en: Angola}
    capital: {name: Luanda, at: [13.2, -8.8]}
    population: 12700000
    gdp: 8300000000
    active_military: 60000
    stability: 0.2
    readiness: 0.45
    party_army: 1975-11-11
  ZAR:
    name: {en: Zaire}
    capital: {name: Kinshasa, at: [15.3, -4.3]}
    population: 38000000
    gdp: 8200000000
    active_military: 50000
    stability: 0.35
    readiness: 0.25
  AFG:
    name: {en: Afghanistan}
    capital: {name: Kabul, at: [69.2, 34.5]}
    population: 12000000
    gdp: 1700000000
    active_military: 80000
    stability: 0.5
    readiness: 0.25
  SVN:
    name: {en: South Vietnam}
    capital: {name: Saigon, at: [106.7, 10.8]}
    population: 19000000
    gdp: 5000000000
    active_military: 700000
    stability: 0.2
    readiness: 0.45
  PRK:
    name: {en: North Korea}
    capital: {name: Pyongyang, at: [125.8, 39.0]}
    population: 24500000
    gdp: 14000000000
    active_military: 1190000
    stability: 0.65
    readiness: 0.45

actors:
  UNITA:
    name: {en: UNITA}
    sponsor: ZAR
    base: ZAR
    homeland: true
    men: 40000
    source: "background: forty to fifty thousand still under arms"
  badr:
    name: {en: Risen Shia of southern Iraq}
    sponsor: IRN
    men: 10000
    source: "background: deserters and men of the Badr brigade, nobody counted them"
  baloch:
    name: {en: Balochistan People's Liberation Front}
    sponsor: AFG
    base: AFG
    homeland: true
    men: 10000
    source: "background: some ten thousand"
  JVP-71:
    name: {en: People's Liberation Front of 1971}
    men: 5000
    troops: police
    source: "background: some five thousand with shotguns and home-made bombs"

events:
  seoul_1960:
    title: {en: "Students march on the palace of Syngman Rhee"}
    at: 1960-04-19
    crisis: {kind: unrest, target: KOR, aged_ruler: true, intensity: 0.5, external: 0.0, clarity: 0.7, men: 100000, troops: crowd}
    source: "background: a hundred thousand, more than a hundred dead on the day"

  sand_war_1963:
    title: {en: "Algeria and Morocco fight over wells in the desert"}
    at: 1963-10-08
    crisis:
      kind: aggression
      target: DZA
      by: MAR
      intensity: 0.4
      external: 1.0
      clarity: 0.7
      delimited: false
      places:
        hassi-beida: {kind: villages, at: [-5.0, 30.2], status: contested}
        tinjoub: {kind: villages, at: [-5.6, 29.9], status: contested}
        tindouf: {kind: town, at: [-8.1, 27.7], status: held}
    source: "background"

  ogaden_1964:
    title: {en: "Ethiopia and Somalia fight along their border"}
    at: 1964-02-07
    crisis: {kind: border_clash, target: ETH, by: SOM, intensity: 0.5, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: hundreds dead in weeks"

  jvp_1971:
    title: {en: "Young men attack ninety police stations in Ceylon"}
    at: 1971-04-05
    crisis:
      kind: insurgency
      target: LKA
      by: JVP-71
      aim: power
      intensity: 0.5
      external: 0.0
      clarity: 0.7
      places:
        elpitiya: {kind: town, at: [80.15, 6.3], status: lost}
        kegalle: {kind: town, at: [80.35, 7.25], status: contested}
        anuradhapura: {kind: town, at: [80.4, 8.3], status: contested}
        colombo: {kind: capital, status: held}
    source: "background"

  balochistan_1973:
    title: {en: "Balochistan rises after its government is dismissed"}
    at: 1973-04-15
    crisis:
      kind: insurgency
      target: PAK
      by: baloch
      aim: land
      intensity: 0.5
      external: 0.4
      clarity: 0.7
      holders: 50000
      places:
        marri-hills: {kind: valley, at: [69.0, 29.7], status: lost}
        jhalawan: {kind: valley, at: [66.6, 27.8], status: contested}
        sibi-road: {kind: road, at: [67.9, 29.5], status: contested}
        quetta: {kind: city, at: [67.0, 30.2], status: held}
    source: "background: up to 80,000 soldiers later"

  paracels_1974:
    title: {en: "China and South Vietnam fight over the Crescent group of the Paracels"}
    at: 1974-01-19
    crisis:
      kind: aggression
      target: SVN
      by: CHN
      intensity: 0.3
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 600
      holders: 100
      places:
        duncan: {kind: villages, at: [111.7, 16.45], status: contested, people: 0.0}
        pattle: {kind: villages, at: [111.6, 16.5], status: held, people: 0.0}
    source: "background: eight ships, some seventy dead"

  buenos_aires_1976:
    title: {en: "The three commanders depose the president of Argentina"}
    at: 1976-03-24
    crisis: {kind: coup, target: ARG, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: the whole army, no shot"

  malabo_1979:
    title: {en: "A nephew rises against the president of Equatorial Guinea"}
    at: 1979-08-03
    crisis: {kind: coup, target: GNQ, intensity: 0.5, external: 0.0, clarity: 0.7}
    source: "background: two weeks of fighting, hundreds dead"

  seoul_1979:
    title: {en: "A general arrests the army's chief of staff in Seoul"}
    at: 1979-12-12
    crisis: {kind: coup, target: KOR, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: three dead in one night"

  algiers_1988:
    title: {en: "Algiers riots over prices"}
    at: 1988-10-05
    crisis: {kind: unrest, target: DZA, modest: true, intensity: 0.5, external: 0.0, clarity: 0.7}
    source: "background: thousands, hundreds dead in a week"

  basra_1991:
    title: {en: "Soldiers on their way home from Kuwait shoot at a portrait in Basra"}
    at: 1991-03-01
    crisis:
      kind: insurgency
      target: IRQ
      by: badr
      aim: power
      intensity: 0.7
      external: 0.3
      clarity: 0.7
      places:
        basra: {kind: city, at: [47.8, 30.5], status: lost}
        najaf: {kind: city, at: [44.3, 32.0], status: contested}
        karbala: {kind: city, at: [44.0, 32.6], status: contested}
        baghdad: {kind: capital, status: held}
    source: "background"

  bamako_1991:
    title: {en: "Soldiers shoot at students in Bamako"}
    at: 1991-03-22
    crisis: {kind: unrest, united: true, target: MLI, intensity: 0.4, external: 0.0, clarity: 0.7, men: 30000, troops: crowd}
    source: "background: tens of thousands, more than a hundred dead in three days"

  huambo_1992:
    title: {en: "UNITA does not accept an election"}
    at: 1992-10-30
    crisis:
      kind: insurgency
      target: AGO
      by: UNITA
      aim: power
      intensity: 0.75
      external: 0.4
      clarity: 0.7
      places:
        huambo: {kind: city, at: [15.7, -12.8], status: contested}
        cafunfo: {kind: depot, at: [18.0, -8.8], status: lost}
        kuito: {kind: city, at: [16.9, -12.4], status: contested}
        luanda: {kind: capital, status: contested}
    source: "background"

  quito_2005:
    title: {en: "Quito bangs its pots"}
    at: 2005-04-13
    crisis: {kind: unrest, target: ECU, minority: true, intensity: 0.2, external: 0.0, clarity: 0.7}
    source: "background: thousands, later tens of thousands"

  nouakchott_2005:
    title: {en: "The president of Mauritania is at a funeral abroad"}
    at: 2005-08-03
    crisis: {kind: coup, target: MRT, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  yeonpyeong_2010:
    title: {en: "North Korea shells Yeonpyeong"}
    at: 2010-11-23
    crisis: {kind: border_clash, target: KOR, by: PRK, intensity: 0.25, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: four dead in an hour"
