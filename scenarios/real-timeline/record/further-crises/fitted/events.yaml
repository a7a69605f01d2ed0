# The odd numbers of ../lists.md, as the papers of their first days had them. What came of them stands in record.yaml.
actors:
  opon:
    name: {en: "Special police of Rovshan Javadov"}
    men: 700
    troops: militia
    source: "Los Angeles Times, 18 March 1995"
  eliava:
    name: {en: "Mutineers of Akaki Eliava"}
    men: 200
    troops: conscripts
    source: "Reuters, 20 October 1998"
  khorog-commanders:
    name: {en: Men of the field commanders of Khorog}
    men: 300
    homeland: true
    source: "background, low confidence: some hundreds of armed townsmen"
  caucasus-emirate:
    name: {en: Caucasus Emirate}
    men: 600
    source: "background, low confidence: some hundreds in all republics"
  nazarzoda-men:
    name: {en: Men of General Nazarzoda}
    men: 135
    source: "background: about 135 by the count of the authorities"
  sasna-tsrer:
    name: {en: Daredevils of Sassoun}
    men: 31
    source: "background: about thirty, many of them veterans"
  islamic-state-khorasan:
    name: {en: Islamic State in Afghanistan}
    men: 3000
    base: AFG
    source: "background: 2,000 to 4,000 by reports to the United Nations"

events:
  prigorodny_1992:
    title: {en: "Ingush and Ossetians fight over the Prigorodny district"}
    at: 1992-10-31
    crisis:
      kind: unrest
      target: RUS
      aim: land
      intensity: 0.45
      external: 0.05
      clarity: 0.35
      troops: militia
      places:
        chermen: {kind: villages, at: [44.71, 43.15], status: contested}
        kartsa: {kind: villages, at: [44.73, 43.05], status: contested}
        vladikavkaz: {kind: city, at: [44.68, 43.02], status: held}
    source: "background: armed villagers on both sides, dozens of dead in the first two days, each side blaming the other"

  zangilan_1993:
    title: {en: "Armenian forces attack Horadiz and Zangilan in Azerbaijan"}
    at: 1993-10-23
    crisis:
      kind: aggression
      target: AZE
      by: ARM
      aim: land
      intensity: 0.6
      external: 0.8
      clarity: 0.6
      delimited: true
      places:
        horadiz: {kind: town, at: [47.03, 39.45], status: contested}
        zangilan: {kind: town, at: [46.65, 39.08], status: held}
        beylagan: {kind: town, at: [47.62, 39.77], status: held}
    source: >-
      background: a truce broke on 21 October; tens of thousands fled to Iran; Yerevan said that only Karabakh forces fought. Baku
      had signed on 24 September

  ganja_1994:
    title: {en: "Special police and men of the prime minister move against Aliyev"}
    at: 1994-10-04
    crisis:
      kind: coup
      target: AZE
      intensity: 0.25
      external: 0.35
      clarity: 0.45
      places:
        ganja: {kind: city, at: [46.36, 40.68], status: held}
        ganja-airport: {kind: airport, at: [46.32, 40.74], status: held}
        baku-police-base: {kind: barracks, at: [49.93, 40.41], status: contested}
    source: >-
      background: the prosecutor general was seized on 2 October, buildings at Ganja on the 4th; Aliyev called it a coup and
      hinted at Moscow. Status is that for the plotters

  baku_1995:
    title: {en: "Mutiny of the special police in Azerbaijan"}
    at: 1995-03-13
    crisis:
      kind: unrest
      target: AZE
      by: opon
      aim: power
      intensity: 0.35
      external: 0.2
      clarity: 0.6
      places:
        qazax: {kind: town, at: [45.37, 41.09], status: contested}
        police-base: {kind: barracks, at: [49.93, 40.41], status: lost}
        baku: {kind: government_quarter, at: [49.83, 40.37], status: held}
    source: >-
      Los Angeles Times, 18 March 1995: about 700 mutinous police. A mutiny against a government that stayed in its seat, so coded
      like wagner_2023

  kizlyar_1996:
    title: {en: "Chechen raid on Kizlyar in Dagestan"}
    at: 1996-01-09
    crisis:
      kind: terror
      target: RUS
      aim: raid
      intensity: 0.45
      external: 0.1
      clarity: 0.85
      men: 300
      troops: militia
      places:
        kizlyar: {kind: town, at: [46.71, 43.85], status: contested}
        pervomayskoye: {kind: villages, at: [46.35, 43.42], status: contested}
    source: >-
      background: airfield attacked, some 2,000 hostages in the hospital; the column was stopped at Pervomayskoye on the next day

  yerevan_1996:
    title: {en: "A crowd storms parliament after the election in Armenia"}
    at: 1996-09-23
    crisis:
      kind: unrest
      target: ARM
      intensity: 0.3
      external: 0.0
      clarity: 0.55
      men: 50000
      troops: crowd
      fire: 0.02
      united: true
    source: >-
      background: rallies for the joint candidate Manukyan from 23 September, by counts of 40,000 to over 100,000; the speaker
      beaten on the 25th

  senaki_1998:
    title: {en: "Soldiers from Senaki march on Kutaisi"}
    at: 1998-10-19
    crisis:
      kind: unrest
      target: GEO
      by: eliava
      aim: power
      intensity: 0.25
      external: 0.2
      clarity: 0.7
      places:
        senaki: {kind: barracks, at: [42.06, 42.27], status: lost}
        kutaisi: {kind: city, at: [42.70, 42.27], status: held}
        tbilisi: {kind: capital, at: [44.80, 41.70], status: held}
    source: "asbarez.com/37867 (RFE/RL, Reuters): about 200 soldiers with tanks"

  tashkent_1999_crisis:
    title: {en: "Car bombs at the seat of government in Tashkent"}
    at: 1999-02-16
    crisis: {kind: terror, target: UZB, intensity: 0.3, external: 0.45, clarity: 0.45}
    source: "background: six bombs, over a dozen dead, called an attempt on Karimov; Islamists trained abroad were blamed"

  apartment_bombs_1999:
    title: {en: "Blocks of flats are blown up in Russia"}
    at: 1999-09-09
    crisis: {kind: terror, target: RUS, intensity: 0.5, external: 0.35, clarity: 0.45}
    source: >-
      background: some 90 dead in Moscow on 9 September and some 120 on the 13th, after some 60 at Buynaksk on the 4th; nobody
      owned to it

  batken_2000:
    title: {en: "Second raid of the Islamic Movement of Uzbekistan on Batken"}
    at: 2000-08-11
    crisis:
      kind: insurgency
      target: KGZ
      by: IMU
      aim: raid
      intensity: 0.4
      external: 0.85
      clarity: 0.75
      men: 300
      places:
        toro-pass: {kind: pass, at: [70.6, 39.6], status: contested}
        lyailyak: {kind: villages, at: [69.9, 39.75], status: held}
        batken: {kind: town, at: [70.82, 40.06], status: held}
    source: "background: groups of 40 to 100 cross from Tajikistan, some hundreds in all; a dozen soldiers dead in the first days"

  nazran_2004:
    title: {en: "Night raid of rebels on Nazran in Ingushetia"}
    at: 2004-06-21
    crisis:
      kind: insurgency
      target: RUS
      aim: raid
      intensity: 0.4
      external: 0.15
      clarity: 0.8
      men: 200
      troops: militia
      places:
        nazran: {kind: city, at: [44.77, 43.23], status: contested}
        karabulak: {kind: town, at: [44.91, 43.31], status: contested}
        sleptsovskaya: {kind: villages, at: [45.05, 43.32], status: contested}
    source: "background: some 200 fighters attack the interior ministry and police posts; dozens dead"

  tulip_2005_crisis:
    title: {en: "Protesters take the south of Kyrgyzstan after a disputed election"}
    at: 2005-03-20
    crisis:
      kind: unrest
      target: KGZ
      intensity: 0.45
      external: 0.15
      clarity: 0.6
      men: 15000
      troops: crowd
      fire: 0.02
      united: true
      places:
        jalal-abad: {kind: city, at: [73.0, 40.93], status: lost}
        osh: {kind: city, at: [72.8, 40.53], status: contested}
        white-house: {kind: government_quarter, at: [74.6, 42.88], status: held}
    source: >-
      agency report of 22 March 2005 (girodivite.it): police headquarters burnt at Jalal-Abad, 15,000 in the street, police fled
      at Osh, nobody killed

  bishkek_2006:
    title: {en: "The opposition camps in Bishkek for a new constitution or the resignation of Bakiyev"}
    at: 2006-11-02
    crisis:
      kind: unrest
      target: KGZ
      intensity: 0.25
      external: 0.0
      clarity: 0.7
      men: 15000
      troops: crowd
      fire: 0.01
      united: true
      modest: true
    source: >-
      registan.net, 6 November 2006: about 10,000 on that day; some 15,000 on the first (background); reform was the first demand

  minsk_metro_2011:
    title: {en: "A bomb in the metro of Minsk"}
    at: 2011-04-11
    crisis: {kind: terror, target: BLR, intensity: 0.25, external: 0.1, clarity: 0.4}
    source: "RFE/RL, April 2011: 12 dead and some 200 hurt; nobody owned to it"

  khorog_2012:
    title: {en: "Fighting in Khorog in the Pamirs of Tajikistan"}
    at: 2012-07-24
    crisis:
      kind: insurgency
      target: TJK
      by: khorog-commanders
      aim: land
      intensity: 0.4
      external: 0.2
      clarity: 0.45
      men: 300
      places:
        khorog: {kind: town, at: [71.55, 37.49], status: contested}
        pamir-highway: {kind: road, at: [71.53, 37.6], status: held}
    source: "rus.azattyk.org/a/24655529.html: 42 dead on the first day; men and the talk of Afghan fighters by background"

  karabakh_august_2014:
    title: {en: "Raids across the line of contact in Karabakh"}
    at: 2014-07-31
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      aim: clash
      external: 1.0
      delimited: false
      intensity: 0.25
      clarity: 0.3
      treaty_territory: false
      places:
        agdam-line: {kind: villages, at: [46.95, 40.05], status: contested}
        martakert-line: {kind: villages, at: [46.9, 40.25], status: held}
    source: >-
      background, confidence high: about twenty soldiers dead in the first days, most of them Azerbaijani; each blamed the other

  grozny_2014:
    title: {en: "Gunmen of the Caucasus Emirate fight in the centre of Grozny"}
    at: 2014-12-04
    crisis:
      kind: insurgency
      target: RUS
      by: caucasus-emirate
      aim: raid
      intensity: 0.3
      external: 0.1
      clarity: 0.8
      men: 15
      places:
        grozny: {kind: city, at: [45.69, 43.32], status: contested}
    source: "background, confidence high: the press house and a school seized; 14 policemen and about 11 gunmen dead"

  nazarzoda_2015:
    title: {en: "Mutiny of a deputy defence minister in Tajikistan"}
    at: 2015-09-04
    crisis:
      kind: insurgency
      target: TJK
      by: nazarzoda-men
      aim: power
      intensity: 0.35
      external: 0.1
      clarity: 0.45
      men: 135
      places:
        vahdat: {kind: town, at: [69.02, 38.56], status: contested}
        romit: {kind: valley, at: [69.33, 38.73], status: lost}
        dushanbe: {kind: capital, at: [68.78, 38.56], status: held}
    source: >-
      blogs.blouinnews.com, 2015-09-14: 17 dead on the first day, an arms store raided, flight to the Romit gorge; men by
      background

  su24_2015:
    title: {en: "Turkey shoots down a Russian bomber on the border of Syria"}
    at: 2015-11-24
    crisis:
      kind: border_clash
      target: RUS
      by: TUR
      aim: clash
      intensity: 0.2
      external: 1.0
      clarity: 0.6
      delimited: true
      treaty_territory: false
      fire: 0.02
      places:
        yayladagi-border: {kind: pass, at: [36.0, 35.85], status: contested}
    source: "belvpo.com/61187.html; two dead by background; the sides disputed whether it had crossed the border"

  karabakh_april_2016:
    title: {en: "Azerbaijan attacks along the line of contact in Karabakh"}
    at: 2016-04-02
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      aim: land
      intensity: 0.5
      external: 1.0
      clarity: 0.5
      treaty_territory: false
      delimited: false
      places:
        talish: {kind: villages, at: [46.75, 40.38], status: contested}
        lele-tepe: {kind: villages, at: [47.33, 39.45], status: contested}
        martakert: {kind: town, at: [46.82, 40.21], status: held}
    source: "news.am/eng/news/324611.html; dozens dead on the first day, tanks, helicopters and drones by background"

  yerevan_police_2016:
    title: {en: "Armed men seize a police regiment in Yerevan and call for a rising"}
    at: 2016-07-17
    crisis:
      kind: insurgency
      target: ARM
      by: sasna-tsrer
      aim: power
      intensity: 0.25
      external: 0.0
      clarity: 0.8
      men: 31
      fire: 0.05
      places:
        erebuni-police: {kind: barracks, at: [44.52, 40.15], status: lost}
        government-quarter: {kind: government_quarter, at: [44.51, 40.19], status: held}
    source: >-
      background, confidence high: a colonel killed, hostages taken, the resignation of the president demanded; crowds in support

  yerevan_protests_2018:
    title: {en: "Crowds block Yerevan against Serzh Sargsyan"}
    at: 2018-04-13
    crisis:
      kind: unrest
      target: ARM
      aim: protest
      intensity: 0.25
      external: 0.05
      clarity: 0.85
      men: 15000
      troops: crowd
      fire: 0.01
    source: >-
      background, confidence high: thousands at first, some tens of thousands by 17 April; called by one small party; stun
      grenades, nobody dead

  korday_2020:
    title: {en: "Crowds burn Dungan villages in the Korday district of Kazakhstan"}
    at: 2020-02-07
    crisis:
      kind: unrest
      target: KAZ
      aim: raid
      intensity: 0.3
      external: 0.0
      clarity: 0.6
      men: 1000
      troops: crowd
      places:
        masanchi: {kind: villages, at: [75.3, 42.93], status: contested}
        sortobe: {kind: villages, at: [75.27, 42.86], status: contested}
    source: >-
      background, confidence high: about a thousand rioters, eight dead by the first count and eleven later; thousands fled to
      Kyrgyzstan

  belarus_protests_2020:
    title: {en: "Mass protests against the election result in Belarus"}
    at: 2020-08-09
    crisis:
      kind: unrest
      target: BLR
      aim: protest
      intensity: 0.35
      external: 0.2
      clarity: 0.55
      men: 100000
      troops: crowd
      fire: 0.02
      united: true
    source: >-
      tass.com/world/1190077; crowds of the first week, three campaigns joined, strikes and a foreign hand claimed by the
      president by background

  yerevan_riots_2020:
    title: {en: "Crowds storm parliament in Yerevan after the ceasefire"}
    at: 2020-11-10
    crisis:
      kind: unrest
      target: ARM
      aim: protest
      intensity: 0.25
      external: 0.05
      clarity: 0.8
      men: 5000
      troops: crowd
      fire: 0.01
      united: true
    source: >-
      background, confidence high: government house and parliament overrun for a night, the speaker beaten; seventeen parties
      demand resignation

  syunik_november_2021:
    title: {en: "Battle on the eastern border of Armenia"}
    at: 2021-11-16
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      aim: clash
      external: 1.0
      delimited: false
      intensity: 0.3
      clarity: 0.5
      places:
        ishkhanasar: {kind: villages, at: [46.2, 39.62], status: contested}
        sisian: {kind: town, at: [46.03, 39.52], status: held}
    source: >-
      english.pravda.ru, 2021-11-16: artillery and armour, twelve Armenians taken prisoner; 13 or more dead and two posts lost by
      background

  badakhshan_2022:
    title: {en: "Protests and fighting in Khorog and Rushan in Tajikistan"}
    at: 2022-05-16
    crisis:
      kind: unrest
      target: TJK
      aim: protest
      intensity: 0.35
      external: 0.1
      clarity: 0.35
      men: 1000
      troops: crowd
      modest: true
      places:
        khorog: {kind: town, at: [71.55, 37.49], status: contested}
        rushan: {kind: road, at: [71.56, 37.94], status: contested}
    source: >-
      background, confidence medium: they asked for a governor to go and a killing to be looked into; nine dead by the first
      official count, 25 to 40 by others

  belgorod_shelling_2023:
    title: {en: "Rockets from Ukraine hit the centre of Belgorod"}
    at: 2023-12-30
    crisis:
      kind: aggression
      target: RUS
      by: UKR
      aim: raid
      intensity: 0.25
      external: 1.0
      clarity: 0.6
      delimited: true
      self_inflicted: true
      places:
        belgorod: {kind: city, at: [36.59, 50.6], status: held}
    source: "dixinews.ru, 2024-01-03: 25 dead; a day after a great Russian air raid on Ukraine (background); no troops crossed"

  crocus_2024_crisis:
    title: {en: "Massacre in the Crocus concert hall near Moscow"}
    at: 2024-03-22
    crisis:
      kind: terror
      target: RUS
      by: islamic-state-khorasan
      intensity: 0.45
      external: 0.6
      clarity: 0.65
      men: 4
    source: >-
      background, confidence high: over 130 dead by the second day; the Islamic State claimed it, Moscow pointed to Ukraine
