# yaml-language-server: $schema=../../../scenario.schema.json
# Sixteen fights drawn from the lists of lists.md, and coded before any of them was run, when the rules had been revised after
# what the 26 of
# scenario.yaml and later.yaml show. Their outcomes are in record/drawn.yaml.
#
# Intensity is the highest line that the papers of the first days would have borne out: 0.15 a palace taken without a shot, 0.25
# clubs and
# gas, 0.3 dozens dead, 0.4 a rising in a valley or a city, 0.5 hundreds dead, 0.75 a capital in flames. `men` and `holders` are
# given where
# a source counts those of the first days; "thousands" in the streets are what kind and intensity give.
states:
  LBR:
    name: {en: Liberia}
    capital: {name: Monrovia, at: [-10.8, 6.3]}
    population: 2200000
    gdp: 850000000
    active_military: 6800
    stability: 0.35
    readiness: 0.27
  SOM:
    name: {en: Somalia}
    capital: {name: Mogadishu, at: [45.3, 2.0]}
    population: 4000000
    gdp: 1000000000
    active_military: 51500
    stability: 0.35
    readiness: 0.45
  TTO:
    name: {en: Trinidad and Tobago}
    capital: {name: Port of Spain, at: [-61.5, 10.7]}
    population: 1200000
    gdp: 5000000000
    active_military: 2600
    stability: 0.65
    readiness: 0.2
  BOL:
    name: {en: Bolivia}
    capital: {name: La Paz, at: [-68.1, -16.5]}
    population: 11500000
    gdp: 41000000000
    active_military: 34000
    democracy: 0.55
    stability: 0.65
    readiness: 0.22
  IRN:
    name: {en: Iran}
    capital: {name: Tehran, at: [51.4, 35.7]}
    population: 36000000
    gdp: 78000000000
    active_military: 415000
    democracy: 0.1
    stability: 0.5
    readiness: 0.45
    party_army: 1979-02-11
  SDN:
    name: {en: Sudan}
    capital: {name: Khartoum, at: [32.5, 15.6]}
    population: 37000000
    gdp: 53000000000
    active_military: 244000
    democracy: {1964: 0.1, 2013: 0.15}
    stability: 0.5
    readiness: 0.35
  SSD:
    name: {en: South Sudan}
    capital: {name: Juba, at: [31.6, 4.9]}
    population: 11000000
    gdp: 18000000000
    active_military: 150000
    stability: 0.35
    readiness: 0.45
  LBY:
    name: {en: Libya}
    capital: {name: Tripoli, at: [13.2, 32.9]}
    population: 2600000
    gdp: 19000000000
    active_military: 30000
    stability: 0.65
    readiness: 0.35
  ISR:
    name: {en: Israel}
    capital: {name: Jerusalem, at: [35.2, 31.8]}
    population: 2800000
    gdp: 4600000000
    active_military: 75000
    stability: 0.8
    readiness: 0.45
  JOR:
    name: {en: Jordan}
    capital: {name: Amman, at: [35.9, 31.9]}
    population: 1500000
    gdp: 560000000
    active_military: 55000
    stability: 0.35
    readiness: 0.45
  YAR:
    name: {en: North Yemen}
    capital: {name: Sanaa, at: [44.2, 15.4]}
    population: 6400000
    gdp: 600000000
    active_military: 21000
    stability: 0.35
    readiness: 0.4
  PDY:
    name: {en: South Yemen}
    capital: {name: Aden, at: [45.0, 12.8]}
    population: 1500000
    gdp: 200000000
    active_military: 11000
    stability: 0.35
    readiness: 0.45

actors:
  khalistan:
    name: {en: Armed Sikhs of Punjab}
    sponsor: PAK
    homeland: true
    men: 200
    source: "Wikipedia, Operation Blue Star: 80 to 200 in the temple; covert support of Pakistan"
  maitatsine:
    name: {en: Followers of Maitatsine}
    men: 2000
    troops: police
    source: "E. Isichei, The Maitatsine Risings in Nigeria: two thousand by one estimate, with bows, machetes and captured guns"
  SPLM-IO:
    name: {en: SPLM in Opposition}
    homeland: true
    men: 10700
    source: "military-history.fandom.com, South Sudanese Civil War: at least 10,700 defectors"
  houthi: {name: {en: Houthi}, homeland: true, men: 2000, source: "Wikipedia, Houthi insurgency: 2,000 in 2004"}

events:
  karameh_1968:
    title: {en: "Israel crosses the Jordan at Karameh"}
    at: 1968-03-21
    crisis:
      kind: aggression
      target: JOR
      by: ISR
      aim: raid
      intensity: 0.5
      external: 1.0
      clarity: 0.7
      delimited: true
      men: 15000
      places:
        karameh: {kind: town, at: [35.6, 31.95], status: contested}
        allenby-bridge: {kind: bridge, at: [35.5, 31.9], status: contested}
        safi: {kind: villages, at: [35.5, 31.0], status: held}
    source: "Wikipedia, Battle of Karameh: about 15,000; announced as a raid on camps"

  yemens_1972:
    title: {en: "North and South Yemen fight over their border"}
    at: 1972-09-26
    crisis:
      kind: aggression
      target: PDY
      by: YAR
      intensity: 0.5
      external: 1.0
      clarity: 0.7
      delimited: false
      places:
        qatabah-road: {kind: road, at: [44.7, 13.8], status: contested}
        dhala: {kind: town, at: [44.7, 13.7], status: held}
        kamaran: {kind: villages, at: [42.6, 15.3], status: held}
    source: "Wikipedia, Yemenite War of 1972: exiles with northern guns come over the border at Qatabah; Kamaran by background"

  egypt_libya_1977:
    title: {en: "Libyan tanks raid Sallum, and Egypt strikes back"}
    at: 1977-07-21
    crisis: {kind: border_clash, target: EGY, by: LBY, intensity: 0.5, external: 1.0,
             clarity: 0.7, delimited: true, men: 5000, holders: 40000}
    source: "Wikipedia, Egyptian-Libyan War: 5,000 and more than 40,000"

  mogadishu_1978:
    title: {en: "Officers back from the Ogaden march on Mogadishu"}
    at: 1978-04-09
    crisis: {kind: coup, target: SOM, intensity: 0.3, external: 0.0, clarity: 0.7, holders: 2000}
    source: "Wikipedia (Finnish), 1978 Somali coup attempt, after the CIA: twenty officers, 2,000 soldiers, 65 tanks"

  tehran_1978:
    title: {en: "Martial law in Tehran, and shots on Jaleh Square"}
    at: 1978-09-08
    crisis: {kind: unrest, united: true, target: IRN, intensity: 0.5, external: 0.0, clarity: 0.7, men: 60000, troops: crowd}
    source: >-
      onenewsbox.com, 8 September 2025: 60,000 marched on 4 September by the count of the secret police, others said half a
      million

  san_salvador_1979:
    title: {en: "Young officers take the barracks of El Salvador"}
    at: 1979-10-15
    crisis: {kind: coup, target: SLV, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "Foreign Relations of the United States 1977-80, XV, 389: all major garrisons, no resistance"

  kano_1980:
    title: {en: "The followers of Maitatsine rise in Kano"}
    at: 1980-12-18
    crisis:
      kind: insurgency
      target: NGA
      by: maitatsine
      aim: land
      intensity: 0.4
      external: 0.1
      clarity: 0.7
      places:
        yan-awaki: {kind: city, at: [8.5, 12.0], status: contested, people: 1.0}
        shahuci: {kind: town, at: [8.5, 12.0], status: contested}
    source: >-
      cluuex.com, Survivors relive Maitatsine violence: four units of police overwhelmed, close to 100 dead on the first night

  punjab_1984:
    title: {en: "The army surrounds the Golden Temple"}
    at: 1984-06-03
    crisis:
      kind: insurgency
      target: IND
      by: khalistan
      aim: land
      intensity: 0.5
      external: 0.4
      clarity: 0.7
      holders: 10000
      places:
        golden-temple: {kind: city, at: [74.9, 31.6], status: lost}
        tarn-taran: {kind: town, at: [74.9, 31.45], status: contested}
        moga: {kind: town, at: [75.2, 30.8], status: contested}
    source: "piglix.com, Siege of the Holy Sikh Temple: 10,000 soldiers and 200 militants; other temples by background"

  monrovia_1985:
    title: {en: "General Quiwonkpa is on the radio in Monrovia"}
    at: 1985-11-12
    crisis: {kind: coup, target: LBR, intensity: 0.3, external: 0.0, clarity: 0.7, holders: 550}
    source: "cryer.org.uk, 1985 Liberian coup attempt: 500 to 600; Los Angeles Times, 13 November 1985: at least 16 dead"

  port_of_spain_1990:
    title: {en: "Gunmen hold parliament and television in Port of Spain"}
    at: 1990-07-27
    crisis: {kind: coup, target: TTO, intensity: 0.3, external: 0.0, clarity: 0.7, holders: 114}
    source: "Wikipedia, Jamaat al Muslimeen coup attempt: 114"

  saada_2004:
    title: {en: "Yemen sends its army into the mountains of Saada"}
    at: 2004-06-18
    crisis:
      kind: insurgency
      target: YEM
      by: houthi
      aim: land
      intensity: 0.4
      external: 0.1
      clarity: 0.7
      places:
        marran: {kind: valley, at: [43.4, 17.0], status: lost}
        haydan: {kind: villages, at: [43.5, 16.8], status: contested}
        saada: {kind: town, at: [43.8, 16.9], status: held}
    source: "globalsecurity.org, Houthis, six wars: holed up in the mountains of Marran"

  khartoum_2013:
    title: {en: "Khartoum burns over the price of petrol"}
    at: 2013-09-23
    crisis: {kind: unrest, target: SDN, modest: true, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "Reuters, 25 and 26 September 2013: thousands, 29 dead in three days"

  south_sudan_2013:
    title: {en: "The guard splits in Juba"}
    at: 2013-12-15
    crisis:
      kind: insurgency
      target: SSD
      by: SPLM-IO
      aim: power
      intensity: 0.75
      external: 0.1
      clarity: 0.7
      places:
        juba: {kind: capital, status: contested}
        bor: {kind: city, at: [31.6, 6.2], status: contested}
        bentiu: {kind: town, at: [29.8, 9.2], status: held}
        malakal: {kind: city, at: [31.7, 9.5], status: held}
    source: "mapeastafrica.com, South Sudan Conflict, 18 and 19 December 2013"

  managua_2018:
    title: {en: "Nicaragua marches against its pensions law"}
    at: 2018-04-18
    crisis: {kind: unrest, target: NIC, modest: true, aged_ruler: true, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "owiki.org, 2018 Nicaraguan protests: nearly thirty dead in five days; thousands (eliktisad.com)"

  la_paz_2019:
    title: {en: "The count stops in Bolivia, and ballots burn"}
    at: 2019-10-21
    crisis: {kind: unrest, united: true, target: BOL, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "crisis24.garda.com, 22 October 2019: thousands in La Paz, tear gas, nobody dead"

  galwan_2020:
    title: {en: "Indians and Chinese fight with clubs in the Galwan valley"}
    at: 2020-06-15
    crisis: {kind: border_clash, target: IND, by: CHN, intensity: 0.3, external: 1.0, clarity: 0.7, delimited: false}
    source: "Deccan Herald, 17 June 2020: 20 Indian dead"
