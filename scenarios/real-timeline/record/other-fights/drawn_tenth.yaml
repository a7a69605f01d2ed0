# yaml-language-server: $schema=../../../scenario.schema.json
# A tenth and last draw (lists.md): twenty-four fights, coded as those of drawn_ninth.yaml after the rules had been revised after
# what these
# showed, and before any of them was run; no rule was changed afterwards. Their outcomes are in record/drawn_tenth.yaml. Numbers
# are
# background: no page was looked up for them.
states:
  BR2:
    name: {en: Brazil in 1992}
    capital: {name: Brasilia, at: [-47.9, -15.8]}
    population: 153000000
    gdp: 330000000000
    active_military: 296000
    democracy: 0.85
    stability: 0.65
    readiness: 0.22
  HT9:
    name: {en: Haiti in 2019}
    capital: {name: Port-au-Prince, at: [-72.3, 18.5]}
    population: 11200000
    gdp: 15000000000
    active_military: 500
    democracy: 0.45
    stability: 0.5
    readiness: 0.15
  JO2:
    name: {en: Jordan in 2012}
    capital: {name: Amman, at: [35.9, 31.9]}
    population: 7900000
    gdp: 31000000000
    active_military: 100500
    democracy: 0.25
    stability: 0.65
    readiness: 0.4
  MWI:
    name: {en: Malawi}
    capital: {name: Lilongwe, at: [33.8, -13.95]}
    population: 15000000
    gdp: 8000000000
    active_military: 5300
    democracy: 0.5
    stability: 0.65
    readiness: 0.2
  MNG:
    name: {en: Mongolia}
    capital: {name: Ulan Bator, at: [106.9, 47.9]}
    population: 2700000
    gdp: 5600000000
    active_military: 10000
    democracy: 0.68
    stability: 0.65
    readiness: 0.2
  PK4:
    name: {en: Pakistan in 2014}
    capital: {name: Islamabad, at: [73.1, 33.7]}
    population: 195000000
    gdp: 244000000000
    active_military: 644000
    democracy: 0.45
    stability: 0.35
    readiness: 0.33
  KR4:
    name: {en: South Korea in 1964}
    capital: {name: Seoul, at: [127.0, 37.6]}
    population: 28000000
    gdp: 3400000000
    active_military: 600000
    democracy: 0.35
    stability: 0.35
    readiness: 0.35
  ZW9:
    name: {en: Zimbabwe in 2019}
    capital: {name: Harare, at: [31.0, -17.8]}
    population: 15000000
    gdp: 21000000000
    active_military: 29000
    democracy: 0.3
    stability: 0.5
    readiness: 0.25
    party_army: 1980-04-18
  CD6:
    name: {en: Congo-Kinshasa in 2006}
    capital: {name: Kinshasa, at: [15.3, -4.3]}
    population: 56000000
    gdp: 14000000000
    active_military: 120000
    stability: 0.2
    readiness: 0.25
  PK2:
    name: {en: Pakistan in 1992}
    capital: {name: Islamabad, at: [73.1, 33.7]}
    population: 113000000
    gdp: 49000000000
    active_military: 580000
    stability: 0.5
    readiness: 0.45
  SA7:
    name: {en: Saudi Arabia in 1979}
    capital: {name: Riyadh, at: [46.7, 24.7]}
    population: 9300000
    gdp: 112000000000
    active_military: 79000
    stability: 0.8
    readiness: 0.45
  SD5:
    name: {en: Sudan in 1995}
    capital: {name: Khartoum, at: [32.5, 15.6]}
    population: 25000000
    gdp: 13800000000
    active_military: 89000
    stability: 0.2
    readiness: 0.3
  TH5:
    name: {en: Thailand in 1965}
    capital: {name: Bangkok, at: [100.5, 13.8]}
    population: 31000000
    gdp: 4400000000
    active_military: 132000
    stability: 0.65
    readiness: 0.28
  UG6:
    name: {en: Uganda in 1962}
    capital: {name: Kampala, at: [32.6, 0.3]}
    population: 7200000
    gdp: 450000000
    active_military: 1500
    stability: 0.5
    readiness: 0.18
  URY:
    name: {en: Uruguay}
    capital: {name: Montevideo, at: [-56.2, -34.9]}
    population: 2800000
    gdp: 2200000000
    active_military: 16000
    stability: 0.35
    readiness: 0.27
  BF3:
    name: {en: Upper Volta in 1983}
    capital: {name: Ouagadougou, at: [-1.5, 12.4]}
    population: 7200000
    gdp: 1600000000
    active_military: 4000
    stability: 0.35
    readiness: 0.28
  HT1:
    name: {en: Haiti in 1991}
    capital: {name: Port-au-Prince, at: [-72.3, 18.5]}
    population: 7100000
    gdp: 3500000000
    active_military: 7400
    stability: 0.35
    readiness: 0.22
  PH9:
    name: {en: Philippines in 1989}
    capital: {name: Manila, at: [121.0, 14.6]}
    population: 61000000
    gdp: 43000000000
    active_military: 112000
    stability: 0.35
    readiness: 0.22
  AF7:
    name: {en: Afghanistan in 2017}
    capital: {name: Kabul, at: [69.2, 34.5]}
    population: 36000000
    gdp: 19000000000
    active_military: 174000
    stability: 0.2
    readiness: 0.3
  PK1:
    name: {en: Pakistan in 2017}
    capital: {name: Islamabad, at: [73.1, 33.7]}
    population: 208000000
    gdp: 305000000000
    active_military: 654000
    stability: 0.5
    readiness: 0.33
  KH8:
    name: {en: Democratic Kampuchea}
    capital: {name: Phnom Penh, at: [104.9, 11.6]}
    population: 6500000
    gdp: 500000000
    active_military: 70000
    stability: 0.35
    readiness: 0.4
    party_army: 1975-04-17
  VN8:
    name: {en: Vietnam in 1978}
    capital: {name: Hanoi, at: [105.8, 21.0]}
    population: 52000000
    gdp: 8000000000
    active_military: 615000
    stability: 0.65
    readiness: 0.45
    party_army: 1945-09-02
  CN9:
    name: {en: China in 1979}
    capital: {name: Beijing, at: [116.4, 39.9]}
    population: 970000000
    gdp: 178000000000
    active_military: 4360000
    stability: 0.5
    readiness: 0.4
    party_army: 1949-10-01
  KE7:
    name: {en: Kenya in 1987}
    capital: {name: Nairobi, at: [36.8, -1.3]}
    population: 21000000
    gdp: 8000000000
    active_military: 23000
    stability: 0.65
    readiness: 0.28
  UG7:
    name: {en: Uganda in 1987}
    capital: {name: Kampala, at: [32.6, 0.3]}
    population: 15500000
    gdp: 6300000000
    active_military: 35000
    stability: 0.2
    readiness: 0.3

actors:
  CNDP:
    name: {en: "Nkunda's men"}
    base: RWA
    homeland: true
    men: 4000
    source: "background: some thousands of Tutsi, with a back door to Rwanda"
  khuzestan: {name: {en: Arabs of Khuzestan}, sponsor: IRQ, homeland: true, men: 1000, source: "background: nobody counted them"}
  MQM: {name: {en: Gunmen of the MQM}, men: 2000, troops: police, source: "background: some thousands with rifles"}
  juhayman: {name: {en: Followers of Juhayman}, men: 400, source: "background: some hundreds"}
  beja:
    name: {en: Beja Congress and Sudanese Alliance}
    sponsor: ERI
    base: ERI
    homeland: true
    men: 2000
    source: "background: some thousands, with camps in Eritrea"
  CPT: {name: {en: Communists of Thailand}, sponsor: CHN, men: 1000, source: "background: some hundreds to a thousand at first"}
  rwenzururu: {name: {en: Rwenzururu}, homeland: true, men: 500, source: "background: some hundreds with spears and a few rifles"}
  tupamaros: {name: {en: Tupamaros}, men: 1500, source: "background: one to two thousand"}

events:
  kasese_1962:
    title: {en: "The Bakonzo of the Rwenzori want a kingdom of their own"}
    at: 1962-08-15
    crisis:
      kind: insurgency
      target: UG6
      by: rwenzururu
      aim: land
      intensity: 0.25
      external: 0.0
      clarity: 0.7
      places:
        rwenzori: {kind: valley, at: [30.0, 0.4], status: lost}
        bundibugyo: {kind: villages, at: [30.05, 0.7], status: contested}
        kasese: {kind: town, at: [30.1, 0.2], status: held}
    source: "background: few dead at first"

  seoul_1964:
    title: {en: "Seoul's students march against a treaty with Japan"}
    at: 1964-06-03
    crisis: {kind: unrest, target: KR4, modest: true, intensity: 0.25, external: 0.0, clarity: 0.7, men: 15000, troops: crowd}
    source: "background: some ten to twenty thousand; gas"

  nakae_1965:
    title: {en: "A first shot in the north-east of Thailand"}
    at: 1965-08-07
    crisis:
      kind: insurgency
      target: TH5
      by: CPT
      aim: power
      intensity: 0.25
      external: 0.5
      clarity: 0.7
      places:
        phu-phan: {kind: valley, at: [103.9, 16.9], status: contested}
        nakhon-phanom: {kind: town, at: [104.8, 17.4], status: held}
        udon-thani: {kind: city, at: [102.8, 17.4], status: held}
        bangkok: {kind: capital, status: held}
    source: "background"

  montevideo_1972:
    title: {en: "The Tupamaros kill four officials in a morning"}
    at: 1972-04-14
    crisis:
      kind: insurgency
      target: URY
      by: tupamaros
      aim: power
      intensity: 0.3
      external: 0.0
      clarity: 0.7
      places:
        suburbs: {kind: city, at: [-56.15, -34.85], status: contested}
        paysandu: {kind: town, at: [-58.1, -32.3], status: held}
        montevideo: {kind: capital, status: held}
    source: "background: a dozen dead on the day"

  bangkok_1977:
    title: {en: "The generals of Thailand take back what they had given a judge"}
    at: 1977-10-20
    crisis: {kind: coup, target: THA, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  phnom_penh_1978:
    title: {en: "Vietnam marches into Cambodia"}
    at: 1978-12-25
    crisis:
      kind: aggression
      target: KH8
      by: VN8
      aim: power
      intensity: 0.9
      external: 1.0
      clarity: 0.7
      delimited: true
      men: 150000
      places:
        kratie: {kind: town, at: [106.0, 12.5], status: contested}
        kampong-cham: {kind: city, at: [105.45, 12.0], status: held}
        takeo: {kind: town, at: [104.8, 11.0], status: contested}
        phnom-penh: {kind: capital, status: held}
    source: "background: some 150,000"

  lang_son_1979:
    title: {en: "China marches into Vietnam to teach it a lesson"}
    at: 1979-02-17
    crisis:
      kind: aggression
      target: VN8
      by: CN9
      aim: raid
      intensity: 0.85
      external: 1.0
      clarity: 0.7
      delimited: true
      men: 200000
      holders: 70000
      places:
        lang-son: {kind: town, at: [106.75, 21.85], status: contested}
        cao-bang: {kind: town, at: [106.25, 22.65], status: contested}
        lao-cai: {kind: crossing, at: [103.95, 22.5], status: contested}
    source: "background: some 200,000, announced as a punishment that wants no land"

  khorramshahr_1979:
    title: {en: "Arabs and revolutionary guards fight in Khorramshahr"}
    at: 1979-05-30
    crisis:
      kind: insurgency
      target: IR7
      by: khuzestan
      aim: land
      intensity: 0.4
      external: 0.4
      clarity: 0.7
      places:
        khorramshahr: {kind: city, at: [48.2, 30.4], status: contested}
        abadan: {kind: city, at: [48.3, 30.35], status: held}
    source: "background: dozens to a hundred dead"

  mecca_1979:
    title: {en: "Armed men close the gates of the Great Mosque"}
    at: 1979-11-20
    crisis:
      kind: insurgency
      target: SA7
      by: juhayman
      aim: land
      intensity: 0.4
      external: 0.0
      clarity: 0.7
      places: {great-mosque: {kind: city, at: [39.8, 21.4], status: lost, people: 1.0}}
    source: "background"

  ouagadougou_1983:
    title: {en: "Paratroopers of Po drive to Ouagadougou"}
    at: 1983-08-04
    crisis: {kind: coup, target: BF3, intensity: 0.25, external: 0.0, clarity: 0.7, holders: 250}
    source: "background: two hundred and fifty men, about a dozen dead"

  busia_1987:
    title: {en: "Kenyans and Ugandans shoot at each other at Busia"}
    at: 1987-12-14
    crisis: {kind: border_clash, target: KE7, by: UG7, intensity: 0.25, external: 1.0, clarity: 0.7, delimited: true}
    source: "background: some dead in three days"

  manila_1989:
    title: {en: "Rebel soldiers take bases in Manila, and an aircraft bombs the palace"}
    at: 1989-12-01
    crisis: {kind: coup, target: PH9, intensity: 0.5, external: 0.0, clarity: 0.7, holders: 3000}
    source: "background: three thousand, dozens dead in the first days"

  port_au_prince_1991:
    title: {en: "Haiti's soldiers take their first elected president to the airport"}
    at: 1991-09-30
    crisis: {kind: coup, target: HT1, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "background: dozens dead in the first night"

  karachi_1992:
    title: {en: "Pakistan's army goes into Karachi"}
    at: 1992-06-19
    crisis:
      kind: insurgency
      target: PK2
      by: MQM
      aim: land
      intensity: 0.3
      external: 0.1
      clarity: 0.7
      places:
        korangi: {kind: city, at: [67.1, 24.85], status: contested}
        nazimabad: {kind: city, at: [67.03, 24.92], status: contested}
        port: {kind: port, at: [66.98, 24.83], status: held}
    source: "background"

  sao_paulo_1992:
    title: {en: "Brazil's pupils paint their faces against their president"}
    at: 1992-08-16
    crisis: {kind: unrest, target: BR2, intensity: 0.15,
             external: 0.0, clarity: 0.7, men: 50000, troops: crowd, united: true, minority: true}
    source: "background: tens of thousands, called by students, unions, lawyers and parties; no stone thrown"

  kassala_1995:
    title: {en: "Rebels come from Eritrea into the east of Sudan"}
    at: 1995-06-20
    crisis:
      kind: insurgency
      target: SD5
      by: beja
      aim: land
      intensity: 0.3
      external: 0.7
      clarity: 0.7
      places:
        red-sea-hills: {kind: valley, at: [36.8, 17.5], status: contested}
        hamesh-koreb: {kind: villages, at: [36.6, 16.95], status: contested}
        kassala: {kind: city, at: [36.4, 15.45], status: held}
    source: "background"

  sake_2006:
    title: {en: "General Nkunda's men march on Goma"}
    at: 2006-11-25
    crisis:
      kind: insurgency
      target: CD6
      by: CNDP
      aim: land
      intensity: 0.4
      external: 0.3
      clarity: 0.7
      places:
        masisi: {kind: valley, at: [28.8, -1.4], status: lost}
        sake: {kind: town, at: [29.05, -1.57], status: contested}
        goma: {kind: city, at: [29.2, -1.68], status: held}
    source: "background"

  ulan_bator_2008:
    title: {en: "The house of the ruling party burns in Ulan Bator"}
    at: 2008-07-01
    crisis: {kind: unrest, target: MNG, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands, called by some of the losers of an election; five dead"

  blantyre_2011:
    title: {en: "Malawi marches over fuel, prices and its president"}
    at: 2011-07-20
    crisis: {kind: unrest, target: MWI, modest: true, intensity: 0.3, external: 0.0, clarity: 0.7, united: true}
    source: "background: thousands, called by churches, unions and groups with a list of demands; some twenty dead in two days"

  amman_2012:
    title: {en: "Jordan's gas costs half as much again"}
    at: 2012-11-13
    crisis: {kind: unrest, target: JO2, modest: true, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands in many towns; gas, two dead"

  islamabad_2014:
    title: {en: "Two marches camp before Pakistan's parliament"}
    at: 2014-08-14
    crisis: {kind: unrest, target: PK4, intensity: 0.15, external: 0.0, clarity: 0.7, men: 40000, troops: crowd, united: true}
    source: "background: some tens of thousands, called by two parties; three dead two weeks later"

  chaman_2017:
    title: {en: "Pakistanis and Afghans shell each other at Chaman"}
    at: 2017-05-05
    crisis: {kind: border_clash, target: PK1, by: AF7, intensity: 0.3, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: a dozen dead, or dozens"

  harare_2019:
    title: {en: "Zimbabwe's petrol becomes the dearest in the world"}
    at: 2019-01-14
    crisis: {kind: unrest, target: ZW9, modest: true, aged_ruler: true, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "background: thousands, called by the unions; a dozen dead"

  port_au_prince_2019:
    title: {en: "Haiti asks where the money for petrol went"}
    at: 2019-02-07
    crisis: {kind: unrest, target: HT9, intensity: 0.25, external: 0.0, clarity: 0.7, united: true}
    source: "background: thousands, called by several parties of the opposition; some dead"
