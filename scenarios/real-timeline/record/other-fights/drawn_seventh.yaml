# yaml-language-server: $schema=../../../scenario.schema.json
# A seventh and last draw (lists.md): twenty-four fights, coded as those of drawn_sixth.yaml after the rules had been revised
# after what these
# showed, and before any of them was run; no rule was changed afterwards. Their outcomes are in record/drawn_seventh.yaml. Numbers
# are
# background: no page was looked up for them.
states:
  BGR:
    name: {en: Bulgaria}
    capital: {name: Sofia, at: [23.3, 42.7]}
    population: 8300000
    gdp: 11300000000
    active_military: 101500
    democracy: 0.65
    stability: 0.5
    readiness: 0.28
  EC9:
    name: {en: Ecuador in 2019}
    capital: {name: Quito, at: [-78.5, -0.2]}
    population: 17300000
    gdp: 108000000000
    active_military: 41000
    democracy: 0.68
    stability: 0.65
    readiness: 0.27
  GRC:
    name: {en: Greece}
    capital: {name: Athens, at: [23.7, 38.0]}
    population: 8900000
    gdp: 22000000000
    active_military: 160000
    democracy: 0.05
    stability: 0.35
    readiness: 0.35
  IR9:
    name: {en: Iran in 2009}
    capital: {name: Tehran, at: [51.4, 35.7]}
    population: 73000000
    gdp: 414000000000
    active_military: 523000
    democracy: 0.2
    stability: 0.65
    readiness: 0.3
    party_army: 1979-02-11
  KE9:
    name: {en: Kenya in 1990}
    capital: {name: Nairobi, at: [36.8, -1.3]}
    population: 23000000
    gdp: 8600000000
    active_military: 23000
    democracy: 0.2
    stability: 0.5
    readiness: 0.3
  ZAF:
    name: {en: South Africa}
    capital: {name: Pretoria, at: [28.2, -25.75]}
    population: 25000000
    gdp: 36000000000
    active_military: 51500
    democracy: 0.25
    stability: 0.65
    readiness: 0.35
    party_army: 1948-05-26
  UG1:
    name: {en: Uganda in 2011}
    capital: {name: Kampala, at: [32.6, 0.3]}
    population: 33000000
    gdp: 21000000000
    active_military: 45000
    democracy: 0.35
    stability: 0.65
    readiness: 0.25
  BO6:
    name: {en: Bolivia in 1967}
    capital: {name: La Paz, at: [-68.1, -16.5]}
    population: 4000000
    gdp: 760000000
    active_military: 17000
    stability: 0.35
    readiness: 0.25
  EG9:
    name: {en: Egypt in 1992}
    capital: {name: Cairo, at: [31.2, 30.0]}
    population: 58000000
    gdp: 42000000000
    active_military: 410000
    stability: 0.5
    readiness: 0.35
  KE6:
    name: {en: Kenya in 1963}
    capital: {name: Nairobi, at: [36.8, -1.3]}
    population: 8900000
    gdp: 930000000
    active_military: 2700
    stability: 0.5
    readiness: 0.2
  MO3:
    name: {en: Mozambique in 2013}
    capital: {name: Maputo, at: [32.6, -26.0]}
    population: 26000000
    gdp: 17000000000
    active_military: 11200
    stability: 0.65
    readiness: 0.2
    party_army: 1975-06-25
  NG9:
    name: {en: Nigeria in 2009}
    capital: {name: Abuja, at: [7.5, 9.05]}
    population: 154000000
    gdp: 295000000000
    active_military: 85000
    stability: 0.5
    readiness: 0.2
  SD3:
    name: {en: Sudan in 2003}
    capital: {name: Khartoum, at: [32.5, 15.6]}
    population: 29000000
    gdp: 21000000000
    active_military: 104500
    stability: 0.35
    readiness: 0.35
  COG:
    name: {en: Congo-Brazzaville}
    capital: {name: Brazzaville, at: [15.25, -4.25]}
    population: 1200000
    gdp: 250000000
    active_military: 2000
    stability: 0.35
    readiness: 0.25
  LSO:
    name: {en: Lesotho}
    capital: {name: Maseru, at: [27.5, -29.3]}
    population: 1600000
    gdp: 300000000
    active_military: 2000
    stability: 0.35
    readiness: 0.3
  SO6:
    name: {en: Somalia in 1969}
    capital: {name: Mogadishu, at: [45.3, 2.0]}
    population: 3000000
    gdp: 300000000
    active_military: 12000
    stability: 0.5
    readiness: 0.35
  TGO:
    name: {en: Togo}
    capital: {name: Lome, at: [1.2, 6.15]}
    population: 1800000
    gdp: 230000000
    active_military: 1200
    stability: 0.35
    readiness: 0.2
  TC7:
    name: {en: Chad in 1987}
    capital: {name: "N'Djamena", at: [15.0, 12.1]}
    neighbours: [LB7]
    population: 5200000
    gdp: 1100000000
    active_military: 17000
    stability: 0.2
    readiness: 0.45
  LB7:
    name: {en: Libya in 1987}
    capital: {name: Tripoli, at: [13.2, 32.9]}
    population: 3900000
    gdp: 21000000000
    active_military: 76500
    stability: 0.65
    readiness: 0.45
  TLS:
    name: {en: East Timor}
    capital: {name: Dili, at: [125.6, -8.55]}
    population: 650000
    gdp: 100000000
    active_military: 2500
    stability: 0.35
    readiness: 0.2
  QAT:
    name: {en: Qatar}
    capital: {name: Doha, at: [51.5, 25.3]}
    population: 480000
    gdp: 7600000000
    active_military: 7500
    stability: 0.8
    readiness: 0.35
  SA9:
    name: {en: Saudi Arabia in 1992}
    capital: {name: Riyadh, at: [46.7, 24.7]}
    population: 17000000
    gdp: 137000000000
    active_military: 157000
    stability: 0.8
    readiness: 0.45

actors:
  ELN-67: {name: {en: Guevara's guerrillas}, sponsor: CUB, men: 50, source: "background: some fifty"}
  gamaa: {name: {en: Gamaa al-Islamiya}, men: 1000, source: "background: some hundreds to some thousands"}
  naxalites:
    name: {en: Peasants of Naxalbari}
    men: 300
    troops: police
    source: "background: some hundreds with bows and a few guns"
  shifta:
    name: {en: Shifta}
    sponsor: SOM
    base: SOM
    homeland: true
    men: 1000
    source: "background: some hundreds to two thousand, armed and sheltered by Somalia"
  RENAMO-13: {name: {en: RENAMO's old fighters}, men: 500, source: "background: some hundreds"}
  yusuf:
    name: {en: Followers of Mohammed Yusuf}
    men: 1000
    troops: police
    source: "background: some hundreds with machetes, bottles and few guns"
  MILF: {name: {en: Moro Islamic Liberation Front}, homeland: true, men: 12000, source: "background: twelve to fifteen thousand"}
  SLA:
    name: {en: Rebels of Darfur}
    sponsor: ERI
    homeland: true
    men: 3000
    source: "background: some thousands, with money from Eritrea"

events:
  garissa_1963:
    title: {en: "Somalis in the north-east of Kenya attack police posts"}
    at: 1963-12-25
    crisis:
      kind: insurgency
      target: KE6
      by: shifta
      aim: land
      intensity: 0.4
      external: 0.6
      clarity: 0.7
      places:
        mandera: {kind: town, at: [41.85, 3.9], status: contested}
        wajir: {kind: villages, at: [40.05, 1.75], status: contested}
        garissa: {kind: town, at: [39.65, -0.45], status: held}
    source: "background"

  lome_1967:
    title: {en: "The army takes Lome four years after the first president was shot"}
    at: 1967-01-13
    crisis: {kind: coup, target: TGO, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  nancahuazu_1967:
    title: {en: "A patrol is ambushed at the Nancahuazu in Bolivia"}
    at: 1967-03-23
    crisis:
      kind: insurgency
      target: BO6
      by: ELN-67
      aim: power
      intensity: 0.25
      external: 0.5
      clarity: 0.7
      places:
        nancahuazu: {kind: valley, at: [-63.7, -19.6], status: contested}
        vallegrande: {kind: valley, at: [-64.1, -18.5], status: held}
        camiri: {kind: town, at: [-63.5, -20.0], status: held}
        la-paz: {kind: capital, status: held}
    source: "background: seven soldiers dead"

  naxalbari_1967:
    title: {en: "Peasants of Naxalbari shoot a policeman with arrows"}
    at: 1967-05-25
    crisis:
      kind: insurgency
      target: IND
      by: naxalites
      aim: land
      intensity: 0.25
      external: 0.1
      clarity: 0.7
      places:
        naxalbari: {kind: villages, at: [88.2, 26.7], status: contested}
        kharibari: {kind: villages, at: [88.2, 26.55], status: contested}
    source: "background: about ten dead"

  brazzaville_1968:
    title: {en: "Captain Ngouabi's soldiers fight the youth guard in Brazzaville"}
    at: 1968-08-31
    crisis: {kind: coup, target: COG, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "background: dozens dead"

  rawalpindi_1968:
    title: {en: "Police shoot a student in Rawalpindi"}
    at: 1968-11-07
    crisis: {kind: unrest, target: PAK, aged_ruler: true, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands"

  mogadishu_1969:
    title: {en: "The army takes Mogadishu on the day after the president's burial"}
    at: 1969-10-21
    crisis: {kind: coup, target: SO6, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  athens_1973:
    title: {en: "Students lock themselves into the Polytechnic of Athens"}
    at: 1973-11-14
    crisis: {kind: unrest, target: GRC, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands, gas"

  dili_1975:
    title: {en: "Indonesian paratroopers land on Dili"}
    at: 1975-12-07
    crisis:
      kind: aggression
      target: TLS
      by: IDN
      intensity: 0.85
      external: 1.0
      clarity: 0.7
      delimited: true
      men: 10000
      holders: 9500
      places:
        dili: {kind: capital, status: contested}
        baucau: {kind: airport, at: [126.4, -8.5], status: held}
        liquica: {kind: town, at: [125.35, -8.6], status: contested}
        matebian: {kind: valley, at: [126.6, -8.6], status: held}
    source: "background: 10,000 in the first weeks; 2,500 soldiers and 7,000 militia"

  soweto_1976:
    title: {en: "Police shoot at pupils in Soweto"}
    at: 1976-06-16
    crisis:
      kind: unrest
      target: ZAF
      modest: true
      intensity: 0.5
      external: 0.0
      clarity: 0.7
      men: 15000
      troops: crowd
      places:
        soweto: {kind: city, at: [27.9, -26.25], status: contested}
        alexandra: {kind: town, at: [28.1, -26.1], status: held}
    source: "background: more than a hundred dead in three days"

  siachen_1984:
    title: {en: "Indian soldiers land on the passes above the Siachen"}
    at: 1984-04-13
    crisis:
      kind: aggression
      target: PAK
      by: IND
      intensity: 0.15
      external: 1.0
      clarity: 0.7
      delimited: false
      treaty_territory: false
      men: 300
      holders: 100
      places:
        bilafond-la: {kind: pass, at: [76.95, 35.4], status: lost}
        sia-la: {kind: pass, at: [76.75, 35.6], status: lost}
        gyong-la: {kind: pass, at: [77.1, 35.15], status: held}
    source: "background: no shot before June"

  maseru_1986:
    title: {en: "Lesotho's soldiers surround the prime minister while South Africa holds the border closed"}
    at: 1986-01-20
    crisis: {kind: coup, target: LSO, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: hardly a shot"

  fada_1987:
    title: {en: "Chadians in pick-ups take Fada from a Libyan brigade"}
    at: 1987-01-02
    crisis:
      kind: aggression
      target: LB7
      by: TC7
      intensity: 0.6
      external: 1.0
      clarity: 0.7
      delimited: false
      treaty_territory: false
      men: 10000
      holders: 10000
      places:
        fada: {kind: town, at: [21.6, 17.2], status: contested}
        ouadi-doum: {kind: airport, at: [20.2, 18.5], status: held}
        faya: {kind: town, at: [19.1, 17.9], status: held}
        aouzou: {kind: valley, at: [17.4, 21.8], status: held}
    source: "background: some 10,000 on either side; the north was Chad's by law, and Libya's since 1983"

  nairobi_1990:
    title: {en: "Nairobi on the seventh of July"}
    at: 1990-07-07
    crisis: {kind: unrest, target: KE9, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: >-
      background: thousands, some twenty dead in three days; two former ministers had called for it, and no party but one was
      allowed

  dairut_1992:
    title: {en: "Thirteen Copts are shot near Dairut"}
    at: 1992-05-04
    crisis:
      kind: insurgency
      target: EG9
      by: gamaa
      aim: power
      intensity: 0.3
      external: 0.1
      clarity: 0.7
      places:
        dairut: {kind: town, at: [30.8, 27.55], status: contested}
        asyut: {kind: city, at: [31.2, 27.2], status: contested}
        minya: {kind: city, at: [30.75, 28.1], status: held}
        cairo: {kind: capital, status: held}
    source: "background"

  khafus_1992:
    title: {en: "Saudis and Qataris shoot at each other at Khafus"}
    at: 1992-09-30
    crisis: {kind: border_clash, target: QAT, by: SA9, intensity: 0.2, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: two or three dead"

  sofia_1997:
    title: {en: "Parliament is stormed in Sofia"}
    at: 1997-01-10
    crisis: {kind: unrest, target: BGR, intensity: 0.25, external: 0.0, clarity: 0.7, men: 30000, troops: crowd, united: true}
    source: "background: tens of thousands, called by an alliance of parties and a union"

  abubakar_2000:
    title: {en: "All-out war on the camps of the Moro Islamic Liberation Front"}
    at: 2000-03-21
    crisis:
      kind: insurgency
      target: PHL
      by: MILF
      aim: land
      intensity: 0.5
      external: 0.1
      clarity: 0.7
      places:
        camp-abubakar: {kind: valley, at: [124.35, 7.6], status: lost}
        narciso-ramos-road: {kind: road, at: [124.2, 7.6], status: contested}
        kauswagan: {kind: town, at: [124.1, 8.2], status: contested}
        cotabato: {kind: city, at: [124.2, 7.2], status: held}
    source: "background"

  darfur_2003:
    title: {en: "Rebels burn aircraft at El Fasher"}
    at: 2003-04-25
    crisis:
      kind: insurgency
      target: SD3
      by: SLA
      aim: land
      intensity: 0.5
      external: 0.3
      clarity: 0.7
      places:
        jebel-marra: {kind: valley, at: [24.3, 13.0], status: lost}
        golo: {kind: town, at: [24.2, 12.8], status: lost}
        el-fasher: {kind: city, at: [25.35, 13.6], status: contested}
        nyala: {kind: city, at: [24.9, 12.05], status: held}
    source: "background"

  tehran_2009:
    title: {en: "Tehran asks where its vote is"}
    at: 2009-06-13
    crisis: {kind: unrest, target: IR9, aged_ruler: true, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands on the first day, hundreds of thousands on the third"

  maiduguri_2009:
    title: {en: "The followers of Mohammed Yusuf attack police stations"}
    at: 2009-07-26
    crisis:
      kind: insurgency
      target: NG9
      by: yusuf
      aim: land
      intensity: 0.5
      external: 0.1
      clarity: 0.7
      places:
        railway-quarter: {kind: city, at: [13.15, 11.85], status: contested, people: 1.0}
        potiskum: {kind: town, at: [11.1, 11.7], status: contested}
    source: "background: more than a hundred dead on the first two days"

  kampala_2011:
    title: {en: "Uganda's opposition walks to work"}
    at: 2011-04-11
    crisis: {kind: unrest, target: UG1, modest: true, intensity: 0.25, external: 0.0, clarity: 0.7, united: true}
    source: "background: hundreds at first, called by the leaders of several parties; gas, some dead within weeks"

  satunjira_2013:
    title: {en: "Mozambique's army takes the camp of RENAMO's leader"}
    at: 2013-10-21
    crisis:
      kind: insurgency
      target: MO3
      by: RENAMO-13
      aim: power
      intensity: 0.3
      external: 0.0
      clarity: 0.7
      places:
        gorongosa: {kind: valley, at: [34.1, -18.5], status: contested}
        muxungue-road: {kind: road, at: [33.9, -20.4], status: contested}
        beira: {kind: port, at: [34.8, -19.8], status: held}
        maputo: {kind: capital, status: held}
    source: "background"

  quito_2019:
    title: {en: "Ecuador's lorries stop over the price of petrol"}
    at: 2019-10-03
    crisis: {kind: unrest, target: EC9, modest: true, minority: true, intensity: 0.25, external: 0.0, clarity: 0.7, united: true}
    source: "background: thousands, called by unions and the confederation of indigenous peoples, which has a party"
