# yaml-language-server: $schema=../../../scenario.schema.json
# A ninth draw (lists.md): twenty-four fights, coded as those of drawn_eighth.yaml after the rules had been revised after what
# these showed, and
# before any of them was run. Their outcomes are in record/drawn_ninth.yaml. Numbers are background: no page was looked up for
# them.
#
# New are `minority` (an elected government without a majority in parliament) and `homeland` (an armed group that fights for a
# people with a
# land of its own).
states:
  DZ9:
    name: {en: Algeria in 2019}
    capital: {name: Algiers, at: [3.1, 36.8]}
    population: 43000000
    gdp: 171000000000
    active_military: 130000
    democracy: 0.3
    stability: 0.65
    readiness: 0.45
    party_army: 1962-07-05
  CL3:
    name: {en: Chile in 1983}
    capital: {name: Santiago, at: [-70.65, -33.45]}
    population: 11700000
    gdp: 20000000000
    active_military: 96000
    democracy: 0.08
    stability: 0.5
    readiness: 0.4
  ET5:
    name: {en: Ethiopia in 2005}
    capital: {name: Addis Ababa, at: [38.7, 9.0]}
    population: 76000000
    gdp: 12400000000
    active_military: 182500
    democracy: 0.25
    stability: 0.5
    readiness: 0.28
    party_army: 1991-05-28
  IR0:
    name: {en: Iran in 2019}
    capital: {name: Tehran, at: [51.4, 35.7]}
    population: 83000000
    gdp: 290000000000
    active_military: 610000
    democracy: 0.22
    stability: 0.65
    readiness: 0.27
    party_army: 1979-02-11
  PA7:
    name: {en: Panama in 1987}
    capital: {name: Panama City, at: [-79.5, 9.0]}
    population: 2250000
    gdp: 5600000000
    active_military: 12000
    democracy: 0.25
    stability: 0.5
    readiness: 0.22
  KR7:
    name: {en: South Korea in 1987}
    capital: {name: Seoul, at: [127.0, 37.6]}
    population: 41600000
    gdp: 147000000000
    active_military: 629000
    democracy: 0.2
    stability: 0.5
    readiness: 0.38
  YU1:
    name: {en: Yugoslavia in March 1991}
    capital: {name: Belgrade, at: [20.5, 44.8]}
    population: 23000000
    gdp: 80000000000
    active_military: 169000
    democracy: 0.3
    stability: 0.35
    readiness: 0.35
    party_army: 1945-11-29
  ZM0:
    name: {en: Zambia in 1990}
    capital: {name: Lusaka, at: [28.3, -15.4]}
    population: 8000000
    gdp: 3300000000
    active_military: 16000
    democracy: 0.2
    stability: 0.5
    readiness: 0.25
  AF9:
    name: {en: Afghanistan in 1989}
    capital: {name: Kabul, at: [69.2, 34.5]}
    population: 12000000
    gdp: 3000000000
    active_military: 150000
    stability: 0.2
    readiness: 0.45
  CM0:
    name: {en: Cameroon in 1960}
    capital: {name: Yaounde, at: [11.5, 3.9]}
    population: 5000000
    gdp: 620000000
    active_military: 3000
    stability: 0.35
    readiness: 0.2
  ET9:
    name: {en: Ethiopia in 1989}
    capital: {name: Addis Ababa, at: [38.7, 9.0]}
    population: 47000000
    gdp: 11500000000
    active_military: 250000
    stability: 0.2
    readiness: 0.45
  IR7:
    name: {en: Iran in 1979}
    capital: {name: Tehran, at: [51.4, 35.7]}
    population: 38000000
    gdp: 90000000000
    active_military: 300000
    stability: 0.35
    readiness: 0.35
    party_army: 1979-02-11
  LBN:
    name: {en: Lebanon}
    capital: {name: Beirut, at: [35.5, 33.9]}
    population: 4100000
    gdp: 24800000000
    active_military: 56000
    stability: 0.35
    readiness: 0.3
  NAM:
    name: {en: Namibia}
    capital: {name: Windhoek, at: [17.1, -22.55]}
    population: 1800000
    gdp: 3400000000
    active_military: 9000
    stability: 0.65
    readiness: 0.27
  NG6:
    name: {en: Nigeria in 2006}
    capital: {name: Abuja, at: [7.5, 9.05]}
    population: 140000000
    gdp: 236000000000
    active_military: 85000
    stability: 0.5
    readiness: 0.18
  PH2:
    name: {en: Philippines in 1972}
    capital: {name: Manila, at: [121.0, 14.6]}
    population: 38000000
    gdp: 8000000000
    active_military: 55000
    stability: 0.35
    readiness: 0.22
  CAF:
    name: {en: Central African Republic}
    capital: {name: Bangui, at: [18.6, 4.4]}
    population: 2400000
    gdp: 700000000
    active_military: 2300
    stability: 0.35
    readiness: 0.2
  SD1:
    name: {en: Sudan in 1971}
    capital: {name: Khartoum, at: [32.5, 15.6]}
    population: 14000000
    gdp: 2200000000
    active_military: 36000
    stability: 0.35
    readiness: 0.35
  VE2:
    name: {en: Venezuela in 2002}
    capital: {name: Caracas, at: [-66.9, 10.5]}
    population: 25000000
    gdp: 93000000000
    active_military: 82000
    stability: 0.5
    readiness: 0.21
  BD1:
    name: {en: Bangladesh in 2001}
    capital: {name: Dhaka, at: [90.4, 23.7]}
    population: 130000000
    gdp: 54000000000
    active_military: 137000
    stability: 0.5
    readiness: 0.2
  NI8:
    name: {en: Nicaragua in 1988}
    capital: {name: Managua, at: [-86.3, 12.1]}
    population: 3900000
    gdp: 2600000000
    active_military: 77000
    stability: 0.2
    readiness: 0.45
  TZA:
    name: {en: Tanzania}
    capital: {name: Dar es Salaam, at: [39.3, -6.8]}
    population: 14000000
    gdp: 1900000000
    active_military: 11000
    stability: 0.65
    readiness: 0.25
  UG2:
    name: {en: Uganda in 1972}
    capital: {name: Kampala, at: [32.6, 0.3]}
    population: 10000000
    gdp: 1500000000
    active_military: 12000
    stability: 0.35
    readiness: 0.3

actors:
  mujahideen:
    name: {en: Afghan mujahideen}
    sponsor: PAK
    base: PAK
    men: 40000
    source: "background: ten thousand at Jalalabad, forty thousand and more in all"
  UPC: {name: {en: Union of the Peoples of Cameroon}, men: 1500, source: "background: one to two thousand"}
  EPRDF:
    name: {en: Tigray People's Liberation Front and its allies}
    base: SDN
    homeland: true
    men: 30000
    source: "background: twenty to forty thousand"
  KDPI: {name: {en: Kurds of Iran}, homeland: true, men: 10000, source: "background: some ten thousand of several parties"}
  fatah-al-islam: {name: {en: Fatah al-Islam}, men: 450, source: "background: some hundreds"}
  CLA: {name: {en: Caprivi Liberation Army}, homeland: true, men: 200, source: "background: one to three hundred"}
  MEND:
    name: {en: Movement for the Emancipation of the Niger Delta}
    homeland: true
    men: 1000
    source: "background: some hundreds to some thousands"
  MNLF-72:
    name: {en: Moro National Liberation Front}
    sponsor: LBY
    base: MYS
    homeland: true
    men: 5000
    source: "background: some thousands at first, armed by Libya, with camps in Sabah"

events:
  dschang_1960:
    title: {en: "Cameroon is independent, and the Bamileke highlands burn"}
    at: 1960-01-02
    crisis:
      kind: insurgency
      target: CM0
      by: UPC
      aim: power
      intensity: 0.4
      external: 0.1
      clarity: 0.7
      places:
        bamileke: {kind: valley, at: [10.1, 5.4], status: contested}
        bafoussam: {kind: town, at: [10.4, 5.5], status: contested}
        douala: {kind: port, at: [9.7, 4.05], status: held}
        yaounde: {kind: capital, status: held}
    source: "background"

  khartoum_1971:
    title: {en: "Officers near the communists arrest Nimeiry"}
    at: 1971-07-19
    crisis: {kind: coup, target: SD1, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot on the first day"

  rabat_1972:
    title: {en: "Fighters of Morocco's air force shoot at the king's aircraft"}
    at: 1972-08-16
    crisis: {kind: coup, target: MAR, intensity: 0.3, external: 0.0, clarity: 0.7, holders: 300}
    source: "background: an air base, some dead"

  mutukula_1972:
    title: {en: "Exiles cross from Tanzania into Amin's Uganda"}
    at: 1972-09-17
    crisis:
      kind: aggression
      target: UG2
      by: TZA
      aim: power
      intensity: 0.4
      external: 0.9
      clarity: 0.7
      delimited: true
      men: 1300
      places:
        mutukula: {kind: crossing, at: [31.4, -1.0], status: lost}
        masaka: {kind: town, at: [31.7, -0.35], status: contested}
        mbarara: {kind: town, at: [30.65, -0.6], status: contested}
        kampala: {kind: capital, status: held}
    source: "background: a thousand and more"

  marawi_1972:
    title: {en: "Moros attack Marawi a month after martial law"}
    at: 1972-10-21
    crisis:
      kind: insurgency
      target: PH2
      by: MNLF-72
      aim: land
      intensity: 0.5
      external: 0.4
      clarity: 0.7
      places:
        lanao: {kind: valley, at: [124.2, 7.9], status: lost}
        marawi: {kind: city, at: [124.3, 8.0], status: contested}
        jolo: {kind: town, at: [121.0, 6.05], status: contested}
        cotabato: {kind: city, at: [124.2, 7.2], status: held}
    source: "background"

  sanandaj_1979:
    title: {en: "Kurds and the revolution fight over the garrison of Sanandaj"}
    at: 1979-03-18
    crisis:
      kind: insurgency
      target: IR7
      by: KDPI
      aim: land
      intensity: 0.5
      external: 0.1
      clarity: 0.7
      places:
        mahabad: {kind: town, at: [45.7, 36.75], status: lost}
        sardasht: {kind: valley, at: [45.5, 36.15], status: lost}
        sanandaj: {kind: city, at: [47.0, 35.3], status: contested}
    source: "background: hundreds dead in days"

  bangui_1981:
    title: {en: "General Kolingba takes Bangui"}
    at: 1981-09-01
    crisis: {kind: coup, target: CAF, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  santiago_1983:
    title: {en: "Chile's copper workers call a day of protest"}
    at: 1983-05-11
    crisis: {kind: unrest, target: CL3, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands, pots and gas, two dead; parties were banned"

  panama_1987:
    title: {en: "A colonel accuses General Noriega, and Panama waves white handkerchiefs"}
    at: 1987-06-09
    crisis: {kind: unrest, target: PA7, intensity: 0.25, external: 0.0, clarity: 0.7, united: true}
    source: "background: thousands, called by a crusade of parties, business and churches; gas"

  seoul_1987:
    title: {en: "South Korea marches for the right to elect its president"}
    at: 1987-06-10
    crisis: {kind: unrest, target: KR7, intensity: 0.25, external: 0.0, clarity: 0.7, men: 50000, troops: crowd, united: true}
    source: "background: hundreds of thousands in the country, called by a coalition of opposition and churches; gas"

  bocay_1988:
    title: {en: "Nicaragua's army follows the contras into Honduras"}
    at: 1988-03-15
    crisis:
      kind: aggression
      target: HND
      by: NI8
      aim: raid
      intensity: 0.4
      external: 1.0
      clarity: 0.7
      delimited: true
      men: 2000
      places:
        bocay: {kind: valley, at: [-85.3, 14.35], status: contested}
        san-andres: {kind: villages, at: [-85.2, 14.4], status: held}
    source: "background: some two thousand, against camps"

  shire_1989:
    title: {en: "Tigrayans destroy an army at Shire"}
    at: 1989-02-19
    crisis:
      kind: insurgency
      target: ET9
      by: EPRDF
      aim: power
      intensity: 0.65
      external: 0.2
      clarity: 0.7
      places:
        tigray: {kind: valley, at: [38.3, 14.1], status: lost}
        mekelle: {kind: city, at: [39.5, 13.5], status: contested}
        dessie: {kind: city, at: [39.6, 11.1], status: held}
        addis-ababa: {kind: capital, status: held}
    source: "background"

  jalalabad_1989:
    title: {en: "The mujahideen attack Jalalabad three weeks after the last Soviet soldier left"}
    at: 1989-03-06
    crisis:
      kind: insurgency
      target: AF9
      by: mujahideen
      aim: power
      intensity: 0.7
      external: 0.7
      clarity: 0.7
      places:
        kunar: {kind: valley, at: [71.1, 34.9], status: lost}
        jalalabad: {kind: city, at: [70.45, 34.45], status: contested}
        khost: {kind: town, at: [69.95, 33.35], status: contested}
        kabul: {kind: capital, status: held}
    source: "background"

  lusaka_1990:
    title: {en: "Lusaka riots over the price of maize"}
    at: 1990-06-25
    crisis: {kind: unrest, target: ZM0, modest: true, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "background: thousands, some thirty dead in three days"

  belgrade_1991:
    title: {en: "Belgrade marches against its television"}
    at: 1991-03-09
    crisis: {kind: unrest, target: YU1, modest: true, intensity: 0.25,
             external: 0.0, clarity: 0.7, men: 70000, troops: crowd, united: true}
    source: >-
      background: forty to a hundred thousand, called by the opposition for the heads of television and police; two dead, tanks by
      night

  yeonpyeong_1999:
    title: {en: "Ships of both Koreas fight off Yeonpyeong"}
    at: 1999-06-15
    crisis: {kind: border_clash, target: KOR, by: PRK, intensity: 0.3, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: a torpedo boat sunk, dozens dead"

  katima_mulilo_1999:
    title: {en: "Separatists attack Katima Mulilo"}
    at: 1999-08-02
    crisis:
      kind: insurgency
      target: NAM
      by: CLA
      aim: land
      intensity: 0.3
      external: 0.1
      clarity: 0.7
      places:
        katima-mulilo: {kind: town, at: [24.27, -17.5], status: contested}
        mpacha: {kind: airport, at: [24.2, -17.63], status: held}
    source: "background: some fourteen dead"

  pyrdiwah_2001:
    title: {en: "Bangladesh takes a village on the border of Meghalaya"}
    at: 2001-04-16
    crisis: {kind: border_clash, target: IND, by: BD1, intensity: 0.3, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: some twenty dead in three days"

  caracas_2002:
    title: {en: "Shots at a march in Caracas, and generals who ask Chavez to go"}
    at: 2002-04-11
    crisis: {kind: coup, target: VE2, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "background: some nineteen dead"

  addis_ababa_2005:
    title: {en: "Police shoot in Addis Ababa while votes are counted"}
    at: 2005-06-08
    crisis: {kind: unrest, target: ET5, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "background: thousands, dozens dead"

  niger_delta_2006:
    title: {en: "Masked men take four workers from a platform in the Niger Delta"}
    at: 2006-01-11
    crisis:
      kind: insurgency
      target: NG6
      by: MEND
      aim: land
      intensity: 0.3
      external: 0.1
      clarity: 0.7
      places:
        creeks: {kind: valley, at: [5.5, 5.1], status: contested, people: 0.3}
        warri: {kind: city, at: [5.75, 5.5], status: held}
        bonny: {kind: port, at: [7.15, 4.45], status: held}
    source: "background: mangroves, in which nobody is found"

  nahr_al_bared_2007:
    title: {en: "Fatah al-Islam shoots soldiers at Nahr al-Bared"}
    at: 2007-05-20
    crisis:
      kind: insurgency
      target: LBN
      by: fatah-al-islam
      aim: land
      intensity: 0.4
      external: 0.2
      clarity: 0.7
      places:
        camp: {kind: city, at: [35.96, 34.5], status: lost, people: 1.0}
        tripoli: {kind: city, at: [35.85, 34.45], status: contested}
    source: "background: dozens dead on the first day"

  algiers_2019:
    title: {en: "Algiers marches against a fifth term"}
    at: 2019-02-22
    crisis: {kind: unrest, target: DZ9, aged_ruler: true, intensity: 0.15, external: 0.0, clarity: 0.7, men: 50000, troops: crowd}
    source: "background: tens of thousands in Algiers, called by nobody; no stone thrown"

  tehran_2019:
    title: {en: "Iran's petrol costs half as much again overnight"}
    at: 2019-11-15
    crisis: {kind: unrest, target: IR0, modest: true, aged_ruler: true, intensity: 0.5, external: 0.0, clarity: 0.7}
    source: "background: thousands in a hundred towns, more than a hundred dead in days"
