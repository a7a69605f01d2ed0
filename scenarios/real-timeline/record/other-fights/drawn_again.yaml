# yaml-language-server: $schema=../../../scenario.schema.json
# Sixteen more, drawn from the same lists (lists.md) after one rule had been revised after what drawn.yaml showed, coded as those,
# and before any
# of them was run. Their outcomes are in record/drawn_again.yaml.
states:
  SYR:
    name: {en: Syria}
    capital: {name: Damascus, at: [36.3, 33.5]}
    population: 5500000
    gdp: 1300000000
    active_military: {1966: 60000, 1982: 225000}
    stability: 0.35
    readiness: 0.45
  PAN:
    name: {en: Panama}
    capital: {name: Panama City, at: [-79.5, 9.0]}
    population: 1400000
    gdp: 900000000
    active_military: 5000
    stability: 0.5
    readiness: 0.17
  GTM:
    name: {en: Guatemala}
    capital: {name: Guatemala City, at: [-90.5, 14.6]}
    population: 7000000
    gdp: 8700000000
    active_military: 20000
    stability: 0.35
    readiness: 0.25
  BDI:
    name: {en: Burundi}
    capital: {name: Bujumbura, at: [29.4, -3.4]}
    population: 5000000
    gdp: 1100000000
    active_military: 7000
    stability: 0.5
    readiness: 0.3
  MDG:
    name: {en: Madagascar}
    capital: {name: Tananarive, at: [47.5, -18.9]}
    population: 7000000
    gdp: 1300000000
    active_military: {1973: 4100, 1991: 21000}
    democracy: {1972: 0.3, 1991: 0.25}
    stability: {1973: 0.35, 1991: 0.5}
    readiness: 0.2
  MMR:
    name: {en: Burma}
    capital: {name: Rangoon, at: [96.2, 16.8]}
    population: 39000000
    gdp: 10000000000
    active_military: 186000
    democracy: 0.05
    stability: 0.5
    readiness: 0.3
  RHO:
    name: {en: Rhodesia}
    capital: {name: Salisbury, at: [31.0, -17.8]}
    population: 6500000
    gdp: 4400000000
    active_military: 10000
    stability: 0.35
    readiness: 0.45
  MOZ:
    name: {en: Mozambique}
    capital: {name: Maputo, at: [32.6, -26.0]}
    population: 11000000
    gdp: 2500000000
    active_military: 21000
    stability: 0.35
    readiness: 0.35
    party_army: 1975-06-25
  HRV:
    name: {en: Croatia}
    capital: {name: Zagreb, at: [16.0, 45.8]}
    population: 4700000
    gdp: 18000000000
    active_military: 20000
    stability: 0.5
    readiness: 0.25
  YUG:
    name: {en: Yugoslavia}
    capital: {name: Belgrade, at: [20.5, 44.8]}
    population: 23000000
    gdp: 80000000000
    active_military: 169000
    stability: 0.35
    readiness: 0.35
    party_army: 1945-11-29
  CMR:
    name: {en: Cameroon}
    capital: {name: Yaounde, at: [11.5, 3.9]}
    population: 13000000
    gdp: 9000000000
    active_military: 14600
    stability: 0.5
    readiness: 0.23
  VNM:
    name: {en: Vietnam}
    capital: {name: Hanoi, at: [105.8, 21.0]}
    population: 64000000
    gdp: 25000000000
    active_military: 1100000
    stability: 0.5
    readiness: 0.45
    party_army: 1945-09-02
  MYS:
    name: {en: Malaya}
    capital: {name: Kuala Lumpur, at: [101.7, 3.1]}
    population: 8900000
    gdp: 2500000000
    active_military: 20000
    stability: 0.65
    readiness: 0.3

actors:
  RENAMO:
    name: {en: Mozambican National Resistance}
    sponsor: RHO
    base: RHO
    men: 500
    source: "background: some hundreds at first, raised and led by Rhodesia"
  brotherhood:
    name: {en: Fighters of the Muslim Brotherhood}
    men: 1500
    source: "Wikipedia, 1982 Hama massacre: fewer than 2,000"
  krajina:
    name: {en: Serbs of the Krajina}
    sponsor: YUG
    base: YUG
    homeland: true
    men: 6000
    source: "background; armed and shielded by the federal army"
  MNLF:
    name: {en: A faction of the Moro National Liberation Front}
    homeland: true
    men: 500
    source: "Wikipedia, Zamboanga City crisis: 500"

events:
  sarawak_1963:
    title: {en: "Raiders from Indonesia cross into Sarawak"}
    at: 1963-04-12
    crisis:
      kind: aggression
      target: MYS
      by: IDN
      intensity: 0.3
      external: 1.0
      clarity: 0.7
      delimited: true
      places:
        tebedu: {kind: villages, at: [110.4, 1.0], status: contested}
        kuching-road: {kind: road, at: [110.3, 1.3]}
        kuching: {kind: city, at: [110.3, 1.55]}
    source: >-
      Wikipedia, Indonesia-Malaysia confrontation: companies and platoons over the border of Borneo, to keep Malaysia from being
      founded

  damascus_1966:
    title: {en: "Tanks shell the president's house in Damascus"}
    at: 1966-02-23
    crisis: {kind: coup, target: SYR, intensity: 0.5, external: 0.0, clarity: 0.7}
    source: "Time, 4 March 1966: hours of battle, then risings in other garrisons; Wikipedia: 400 dead"

  panama_1968:
    title: {en: "The National Guard drives out the president of Panama"}
    at: 1968-10-11
    crisis: {kind: coup, target: PAN, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "Foreign Relations of the United States 1964-68, XXXI, 449: in control within several hours"

  tananarive_1972:
    title: {en: "Police shoot at students in Tananarive"}
    at: 1972-05-13
    crisis: {kind: unrest, target: MDG, modest: true, aged_ruler: true, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "briefly.co: 40 dead; agenceanta.com: thousands"

  mozambique_1977:
    title: {en: "Bands from Rhodesia raid Mozambique"}
    at: 1977-05-30
    crisis:
      kind: insurgency
      target: MOZ
      by: RENAMO
      aim: power
      intensity: 0.4
      external: 0.9
      clarity: 0.7
      places:
        gorongosa: {kind: valley, at: [34.1, -18.7], status: contested}
        manica: {kind: crossing, at: [32.9, -18.9], status: contested}
        beira: {kind: port, at: [34.8, -19.8], status: held}
        maputo: {kind: capital, status: held}
    source: "background"

  hama_1982:
    title: {en: "Hama rises against Damascus"}
    at: 1982-02-02
    crisis:
      kind: insurgency
      target: SYR
      by: brotherhood
      aim: land
      intensity: 0.5
      external: 0.2
      clarity: 0.7
      holders: 12000
      places:
        old-city: {kind: city, at: [36.75, 35.1], status: lost, people: 1.0}
        airfield: {kind: airport, at: [36.7, 35.1], status: held}
    source: "Wikipedia, 1982 Hama massacre: three brigades of 12,000 at first"

  guatemala_1982:
    title: {en: "Young officers surround the palace of Guatemala"}
    at: 1982-03-23
    crisis: {kind: coup, target: GTM, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: nobody was hurt"

  bujumbura_1987:
    title: {en: "The president of Burundi is abroad, and a major on the radio"}
    at: 1987-09-03
    crisis: {kind: coup, target: BDI, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: nobody was hurt"

  johnson_reef_1988:
    title: {en: "China and Vietnam fight over a reef"}
    at: 1988-03-14
    crisis:
      kind: aggression
      target: VNM
      by: CHN
      intensity: 0.3
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 300
      holders: 100
      places: {johnson-reef: {kind: villages, at: [114.3, 9.7], people: 0.0}}
    source: "background: three frigates against two transports, 64 dead"

  rangoon_1988:
    title: {en: "Burma's students call a general strike for the eighth of August"}
    at: 1988-08-08
    crisis: {kind: unrest, target: MMR, intensity: 0.5, external: 0.0, clarity: 0.7, men: 200000, troops: crowd}
    source: "wikizero.net, 8888 Uprising: hundreds of thousands"

  krajina_1991:
    title: {en: "Policemen are ambushed at Borovo Selo"}
    at: 1991-05-02
    crisis:
      kind: insurgency
      target: HRV
      by: krajina
      aim: land
      intensity: 0.4
      external: 0.6
      clarity: 0.7
      holders: 20000
      places:
        knin: {kind: town, at: [16.2, 44.0], status: lost}
        plitvice: {kind: road, at: [15.6, 44.9], status: contested}
        pakrac: {kind: town, at: [17.2, 45.4], status: contested}
        vukovar: {kind: city, at: [19.0, 45.35], status: held}
    source: "Wikipedia, Battle of Borovo Selo: twelve policemen dead, after Pakrac and Plitvice; 20,000 by background"

  bakassi_1994:
    title: {en: "Nigerian troops land on the islands of Bakassi"}
    at: 1994-02-18
    crisis:
      kind: aggression
      target: CMR
      by: NGA
      intensity: 0.3
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 1000
      places:
        diamond-island: {kind: villages, at: [8.5, 4.6]}
        jabane: {kind: villages, at: [8.6, 4.6]}
        idabato: {kind: town, at: [8.7, 4.5]}
    source: >-
      threadreaderapp.com, 1461303293750169608: 1,000 soldiers; defensenigeria.blog, 4 February 2018: three islands overrun

  manila_2001:
    title: {en: "An envelope stays closed, and Manila goes into the street"}
    at: 2001-01-17
    crisis: {kind: unrest, united: true, target: PHL, minority: true, intensity: 0.15,
             external: 0.0, clarity: 0.7, men: 100000, troops: crowd}
    source: "Wikipedia, Second EDSA Revolution: 100,000 to 250,000"

  perejil_2002:
    title: {en: "Moroccans raise their flag on a Spanish rock"}
    at: 2002-07-11
    crisis:
      kind: aggression
      target: ESP
      by: MAR
      intensity: 0.15
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 12
      holders: 28
      places: {perejil: {kind: villages, at: [-5.4, 35.9], status: lost, people: 0.0}}
    source: "background: twelve gendarmes, 28 commandos"

  bangkok_2010:
    title: {en: "Red shirts fill the old town of Bangkok"}
    at: 2010-03-14
    crisis: {kind: unrest, target: THA, intensity: 0.15, external: 0.0, clarity: 0.7, men: 55000, troops: crowd, holders: 50000}
    source: "AFP, 14 March 2010: 50,000 to 60,000 by the count of the police, which with the army had 50,000"

  zamboanga_2013:
    title: {en: "Gunmen land at Zamboanga"}
    at: 2013-09-09
    crisis:
      kind: insurgency
      target: PHL
      by: MNLF
      aim: land
      intensity: 0.4
      external: 0.1
      clarity: 0.7
      holders: 5000
      places:
        santa-catalina: {kind: city, at: [122.1, 6.9], status: contested, people: 1.0}
        city-hall: {kind: government_quarter, at: [122.1, 6.9], status: held}
    source: "Wikipedia, Zamboanga City crisis: 5,000 soldiers and police"
