# The even numbers of ../lists.md, as the papers of their first days had them. What came of them stands in record.yaml.
actors:
  ichkeria:
    name: {en: "Forces of Dudayev"}
    men: 13000
    troops: militia
    homeland: true
    source: "background: 10,000 to 15,000 by the estimates of December 1994"
  first-brigade-1996:
    name: {en: "First brigade of Colonel Khudoiberdiyev"}
    men: 1500
    troops: regulars
    source: "background: 1,000 to 2,000 with tanks, and some 300 at Tursunzade"
  first-brigade-1997:
    name: {en: "Brigade of Khudoiberdiyev and its allies"}
    men: 2000
    troops: regulars
    source: "background: 1,500 to 2,000 with armour"
  khudoiberdiyev-1998:
    name: {en: "Men of Khudoiberdiyev"}
    men: 1000
    troops: militia
    base: UZB
    source: "en.wps.ru/archive/military-1999-01-06: about a thousand"
  basayev-khattab:
    name: {en: "Fighters of Basayev and Khattab"}
    men: 1500
    troops: militia
    source: "background: 1,200 to 2,000 by the first reports"
  islamic-state-sinai:
    name: {en: Islamic State in Sinai}
    men: 1000
    source: "background: 1,000 to 1,500; it claimed the deed on the day"
  islamic-state-khorasan:
    name: {en: Islamic State in Afghanistan}
    men: 3000
    base: AFG
    source: "background: 2,000 to 4,000 by reports to the United Nations"
  russian-volunteers:
    name: {en: Russian Volunteer Corps and Freedom of Russia Legion}
    men: 500
    troops: regulars
    sponsor: UKR
    base: UKR
    source: "background, low confidence: some hundreds"

events:
  moscow_1993_crisis:
    title: {en: "Supporters of the dissolved parliament rise in Moscow"}
    at: 1993-10-03
    crisis:
      kind: unrest
      target: RUS
      aim: power
      intensity: 0.55
      external: 0.0
      clarity: 0.6
      men: 15000
      troops: crowd
      united: true
      minority: true
    source: >-
      background: cordon broken, city hall stormed, dozens dead at the television centre; parliament had been dissolved on 21
      September

  terter_1994:
    title: {en: "Armenian offensive towards Terter in Azerbaijan"}
    at: 1994-04-14
    crisis:
      kind: aggression
      target: AZE
      by: ARM
      aim: land
      intensity: 0.6
      external: 0.8
      clarity: 0.45
      delimited: true
      places:
        agdam-villages: {kind: villages, at: [47.0, 40.15], status: contested}
        terter: {kind: town, at: [46.93, 40.34], status: held}
        barda: {kind: town, at: [47.13, 40.38], status: held}
    source: >-
      lib.aliyevheritage.org/en/8437237.html: attacks since 10 April towards Terter, Goranboy and Agdam; each side blamed the
      other (background)

  chechnya_1994_crisis:
    title: {en: "War with the separatists of Chechnya"}
    at: 1994-12-11
    crisis:
      kind: insurgency
      target: RUS
      by: ichkeria
      aim: land
      intensity: 0.7
      external: 0.1
      clarity: 0.65
      places:
        grozny: {kind: city, at: [45.69, 43.32], status: lost}
        gudermes: {kind: town, at: [46.10, 43.35], status: lost}
        vedeno: {kind: valley, at: [46.13, 42.96], status: lost}
        znamenskoye: {kind: villages, at: [45.13, 43.68], status: held}
    source: "background: three federal columns enter a republic outside the rule of Moscow since 1991"

  budyonnovsk_1995:
    title: {en: "Chechen gunmen seize the hospital of Budyonnovsk"}
    at: 1995-06-14
    crisis:
      kind: terror
      target: RUS
      aim: raid
      intensity: 0.45
      external: 0.1
      clarity: 0.85
      men: 150
      troops: militia
      places:
        budyonnovsk: {kind: town, at: [44.16, 44.78], status: contested}
    source: "background: 100 to 200 gunmen, dozens dead on the first day, over a thousand hostages"

  tajik_mutiny_1996:
    title: {en: "Two commanders mutiny at Kurgan-Tyube and Tursunzade"}
    at: 1996-01-27
    crisis:
      kind: unrest
      target: TJK
      by: first-brigade-1996
      aim: protest
      intensity: 0.35
      external: 0.3
      clarity: 0.65
      fire: 0.05
      modest: true
      places:
        kurgan-tyube: {kind: city, at: [68.78, 37.84], status: lost}
        tursunzade: {kind: town, at: [68.23, 38.51], status: lost}
        dushanbe: {kind: capital, at: [68.78, 38.56], status: held}
    source: >-
      background: Khudoiberdiyev and Boimatov demand the dismissal of ministers and profess loyalty to the president; an Uzbek
      hand suspected

  tajik_mutiny_1997:
    title: {en: "Commanders of the government fight the presidential guard in Tajikistan"}
    at: 1997-08-09
    crisis:
      kind: insurgency
      target: TJK
      by: first-brigade-1997
      aim: power
      intensity: 0.45
      external: 0.25
      clarity: 0.5
      places:
        kurgan-tyube: {kind: city, at: [68.78, 37.84], status: lost}
        fakhrabad: {kind: pass, at: [68.68, 38.30], status: contested}
        tursunzade: {kind: town, at: [68.23, 38.51], status: contested}
        dushanbe: {kind: capital, at: [68.78, 38.56], status: held}
    source: >-
      background: fighting in the north of Dushanbe, and the brigade of Khudoiberdiyev on the road from the south, six weeks after
      the peace accord

  khujand_1998_crisis:
    title: {en: "Rebels of Khudoiberdiyev seize Khujand"}
    at: 1998-11-04
    crisis:
      kind: insurgency
      target: TJK
      by: khudoiberdiyev-1998
      aim: power
      intensity: 0.5
      external: 0.65
      clarity: 0.6
      places:
        khujand: {kind: city, at: [69.62, 40.28], status: lost}
        chkalovsk: {kind: airport, at: [69.69, 40.22], status: contested}
        ayni: {kind: pass, at: [68.54, 39.39], status: contested}
        dushanbe: {kind: capital, at: [68.78, 38.56], status: held}
    source: >-
      Jamestown Monitor 4/205: rebels from Uzbekistan hold the second city and demand a share of the government; Tashkent denied
      any part

  dagestan_1999:
    title: {en: "Islamist fighters from Chechnya invade Dagestan"}
    at: 1999-08-07
    crisis:
      kind: insurgency
      target: RUS
      by: basayev-khattab
      aim: land
      intensity: 0.5
      external: 0.4
      clarity: 0.8
      places:
        ansalta: {kind: villages, at: [46.12, 42.69], status: lost}
        botlikh: {kind: town, at: [46.22, 42.67], status: held}
        agvali: {kind: villages, at: [46.12, 42.54], status: contested}
    source: >-
      background: villages of the Botlikh district taken and an Islamic state proclaimed; Moscow spoke of foreign money and
      fighters

  yerevan_1999_crisis:
    title: {en: "Gunmen kill the prime minister and the speaker in the Armenian parliament"}
    at: 1999-10-27
    crisis: {kind: terror, target: ARM, intensity: 0.35, external: 0.05, clarity: 0.6, men: 5}
    source: "IWPR, 29 October 1999: five gunmen, eight dead, deputies held hostage; they spoke of a coup, but no unit joined them"

  dubrovka_2002:
    title: {en: "Chechen gunmen seize a theatre in Moscow"}
    at: 2002-10-23
    crisis: {kind: terror, target: RUS, intensity: 0.45, external: 0.3, clarity: 0.85, men: 45}
    source: "background: 40 to 50 attackers with bombs and some 800 hostages; Putin said that it was planned abroad"

  beslan_2004:
    title: {en: "Gunmen seize a school at Beslan"}
    at: 2004-09-01
    crisis:
      kind: terror
      target: RUS
      intensity: 0.55
      external: 0.35
      clarity: 0.85
      men: 30
      places:
        beslan: {kind: town, at: [44.54, 43.19], status: contested}
    source: "background: hundreds of children held, a week after bombs in two airliners; Moscow spoke of international terrorism"

  nalchik_2005:
    title: {en: "Militants attack the police of Nalchik"}
    at: 2005-10-13
    crisis:
      kind: insurgency
      target: RUS
      aim: raid
      intensity: 0.4
      external: 0.15
      clarity: 0.75
      men: 200
      troops: militia
      places:
        nalchik: {kind: city, at: [43.61, 43.49], status: contested}
        nalchik-airport: {kind: airport, at: [43.64, 43.51], status: held}
    source: >-
      rferl.org/a/1062095.html, 13 October 2005: some 60 dead on the first day; 100 to 300 attackers by the first reports
      (background)

  yerevan_2008:
    title: {en: "Protests after the election in Armenia turn into street fighting"}
    at: 2008-03-01
    crisis: {kind: unrest, target: ARM, intensity: 0.35, external: 0.05, clarity: 0.5, men: 15000, troops: crowd, united: true}
    source: >-
      Wikinews and Reuters, 2 March 2008: 5,000 to 15,000 in the street, eight dead, state of emergency; peaceful rallies since 20
      February

  zhanaozen_2011:
    title: {en: "Police fire on striking oil workers at Zhanaozen"}
    at: 2011-12-16
    crisis:
      kind: unrest
      target: KAZ
      intensity: 0.3
      external: 0.05
      clarity: 0.45
      men: 3000
      troops: crowd
      modest: true
      aged_ruler: true
      places:
        zhanaozen: {kind: town, at: [52.86, 43.34], status: contested}
        shetpe: {kind: town, at: [52.12, 44.17], status: held}
        aktau: {kind: city, at: [51.17, 43.65], status: held}
    source: "Conway Bulletin, 18 December 2011; regionplus.az: up to 5,000; a strike over wages since May; Nazarbayev was 71"

  volgograd_2013:
    title: {en: "Suicide bombings in Volgograd"}
    at: 2013-12-29
    crisis:
      kind: terror
      target: RUS
      intensity: 0.3
      external: 0.15
      clarity: 0.85
    source: "bloknot.ru, December 2013: 33 dead at the station and in a trolleybus; nobody claimed it in the first days"

  karabakh_helicopter_2014:
    title: {en: "Azerbaijan shoots down an Armenian helicopter near Agdam"}
    at: 2014-11-12
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      aim: clash
      external: 1.0
      delimited: false
      intensity: 0.15
      clarity: 0.6
      treaty_territory: false
      fire: 0.05
      places:
        agdam-line: {kind: villages, at: [47.0, 40.03], status: contested}
    source: "background, confidence high: a crew of three dead; the wreck lay under fire between the lines"

  armenia_january_2015:
    title: {en: "Raids on the Armenian border and the line in Karabakh"}
    at: 2015-01-19
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      aim: clash
      external: 1.0
      delimited: false
      intensity: 0.2
      clarity: 0.35
      places:
        tavush-posts: {kind: villages, at: [45.5, 40.9], status: contested}
        martakert-line: {kind: villages, at: [46.9, 40.25], status: held}
    source: >-
      azatutyun.am/a/26831861.html; a dozen dead in the month and the first day of the worst week by background, confidence low

  sinai_airliner_2015:
    title: {en: "A Russian airliner is brought down over Sinai"}
    at: 2015-10-31
    crisis:
      kind: terror
      target: RUS
      by: islamic-state-sinai
      intensity: 0.45
      external: 0.6
      clarity: 0.4
      treaty_territory: false
    source: "background, confidence high: 224 dead; the Islamic State claimed it on the day, Moscow and Cairo doubted it"

  karabakh_december_2015:
    title: {en: "Tanks fire across the line of contact in Karabakh"}
    at: 2015-12-08
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      aim: clash
      external: 1.0
      delimited: false
      intensity: 0.2
      clarity: 0.35
      treaty_territory: false
      places:
        martakert-line: {kind: villages, at: [46.9, 40.25], status: contested}
        hadrut-line: {kind: villages, at: [47.25, 39.5], status: held}
    source: >-
      azatutyun.am/amp/27453365.html: at least a dozen dead, tanks used for the first time since 1994; the day by background,
      confidence low

  aktobe_2016:
    title: {en: "Islamist gunmen storm gun shops and a barracks in Aktobe"}
    at: 2016-06-05
    crisis:
      kind: insurgency
      target: KAZ
      aim: raid
      intensity: 0.25
      external: 0.25
      clarity: 0.55
      men: 25
      troops: police
      places:
        aktobe: {kind: city, at: [57.17, 50.28], status: contested}
        guard-barracks: {kind: barracks, at: [57.2, 50.28], status: contested}
    source: "novayagazeta-ug.ru, June 2016: 19 dead; the president spoke of orders from abroad (hromadske.ua); men by background"

  chinari_2016:
    title: {en: "Fight at an Armenian border post near Chinari"}
    at: 2016-12-29
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      aim: clash
      external: 1.0
      delimited: false
      intensity: 0.15
      clarity: 0.5
      places:
        chinari: {kind: villages, at: [45.58, 40.85], status: contested}
    source: "azatutyun.am/a/28204025.html: three Armenian soldiers dead; each side said that the other had crossed"

  ishkobod_2019:
    title: {en: "Gunmen attack the Ishkobod border post in Tajikistan"}
    at: 2019-11-06
    crisis:
      kind: insurgency
      target: TJK
      by: islamic-state-khorasan
      aim: raid
      intensity: 0.25
      external: 0.55
      clarity: 0.45
      men: 20
      places:
        ishkobod: {kind: barracks, at: [68.2, 38.35], status: contested}
    source: >-
      akipress.com, 2019-11-06: twenty attackers, 17 dead; the government said that they came from Afghanistan, which was doubted
      (background)

  tavush_2020:
    title: {en: "Artillery battle on the Armenian border in Tavush"}
    at: 2020-07-12
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      aim: clash
      external: 1.0
      delimited: false
      intensity: 0.3
      clarity: 0.35
      places:
        movses-heights: {kind: villages, at: [45.52, 40.92], status: contested}
        berd: {kind: town, at: [45.39, 40.88], status: held}
    source: "tass.com/world/1178427; some 16 dead in three days by background; each blamed the other"

  kyrgyz_october_2020:
    title: {en: "Crowds storm the White House in Bishkek after the election"}
    at: 2020-10-05
    crisis:
      kind: unrest
      target: KGZ
      aim: power
      intensity: 0.4
      external: 0.05
      clarity: 0.7
      men: 6000
      troops: crowd
      fire: 0.05
      united: true
      places:
        white-house: {kind: government_quarter, at: [74.6, 42.88], status: lost}
        state-residence: {kind: government_quarter, at: [74.58, 42.8], status: held}
        television: {kind: television, at: [74.6, 42.88], status: held}
    source: >-
      24.kg, 2020-10-06: the White House and the security committee seized in the first night; a dozen parties and the crowd by
      background

  armenia_generals_2021:
    title: {en: "The General Staff of Armenia demands that the government resign"}
    at: 2021-02-25
    crisis:
      kind: unrest
      target: ARM
      aim: power
      intensity: 0.25
      external: 0.1
      clarity: 0.65
      men: 10000
      troops: crowd
      fire: 0.0
      united: true
    source: >-
      en.armradio.am, 2021-02-25: some forty commanders signed; no troops moved and nothing was seized, hence unrest and not coup;
      crowd by background

  kyrgyz_tajik_january_2022:
    title: {en: "Shooting over a blocked road on the border of Kyrgyzstan and Tajikistan"}
    at: 2022-01-27
    crisis:
      kind: border_clash
      target: KGZ
      by: TJK
      aim: clash
      intensity: 0.2
      external: 1.0
      clarity: 0.3
      delimited: false
      places:
        tort-kocho: {kind: road, at: [70.6, 40.03], status: contested}
        chir-dobo: {kind: villages, at: [70.62, 40.05], status: held}
    source: >-
      tass.com/world/1394709: mortars, some hours of fire. The two dead were Tajik; the target is the side whose road was blocked
      and whose villages were emptied

  belgorod_raid_2023:
    title: {en: "Raid from Ukraine into the Belgorod region of Russia"}
    at: 2023-05-22
    crisis:
      kind: insurgency
      target: RUS
      by: russian-volunteers
      aim: raid
      intensity: 0.3
      external: 0.9
      clarity: 0.6
      self_inflicted: true
      men: 200
      places:
        kozinka: {kind: crossing, at: [35.6, 50.46], status: lost}
        graivoron: {kind: town, at: [35.67, 50.48], status: contested}
    source: "bfm.ru/news/525949: Moscow claimed 70 raiders dead, which they denied; men by background"

  border_raids_2024:
    title: {en: "Raids with tanks from Ukraine on the Belgorod and Kursk regions"}
    at: 2024-03-12
    crisis:
      kind: insurgency
      target: RUS
      by: russian-volunteers
      aim: raid
      intensity: 0.35
      external: 0.9
      clarity: 0.6
      self_inflicted: true
      men: 500
      places:
        tyotkino: {kind: villages, at: [34.28, 51.27], status: contested}
        kozinka: {kind: crossing, at: [35.6, 50.46], status: contested}
        graivoron: {kind: town, at: [35.67, 50.48], status: held}
    source: >-
      background, confidence medium: on the eve of the presidential election; Moscow claimed over 200 raiders dead on the first
      day

  dagestan_2024:
    title: {en: "Gunmen attack churches, synagogues and police in Dagestan"}
    at: 2024-06-23
    crisis:
      kind: terror
      target: RUS
      intensity: 0.3
      external: 0.25
      clarity: 0.75
      men: 6
    source: >-
      background, confidence high: Derbent and Makhachkala; about twenty dead, most of them policemen, and five or six gunmen
