# yaml-language-server: $schema=../scenario.schema.json
# Every crisis of record/decisions.yaml, under the record's id, as exogenous fact: who did what to whom, when, how hard and how
# clearly;
# one that Georgia remembered when the treaty ran out (gali_1998); and the seizure of Crimea, so that a guarantee can be invoked
# against it.
# Never here: what the target asked for, what the council decided, who went. Intensity, external hand and clarity are judgements
# made
# from the record's text before any tuning; each intensity has its range. `if` says what must hold for the event to make
# sense.
#
# Scales. Intensity: 0.2 shooting across a line, 0.4 a rising in a valley or a city, 0.6 a war of two brigades or a state losing a
# region, 0.8 a capital in flames or a war of two armies, 0.9 an invasion. External: 0 home-grown, 0.5 as likely as not, 1 a
# state's army.
# Clarity: 0.3 each side tells its own story, 0.6 facts agreed and blame disputed, 0.9 nobody doubts it.
#
# Day: an appeal is decided on the day after the event and counted after the charter's days of consideration; an event whose
# request
# is documented therefore is dated just before the request.

actors:
  UTO:
    name: United Tajik Opposition
    sponsor: AFG
    base: AFG
    men: 10000
    troops: militia
    cause: 0.8
    source: >-
      background: 10,000 to 15,000 fighters of all groups, with camps in northern Afghanistan; a party from the accord of 1997 on
  abkhaz-forces:
    name: Abkhaz forces
    men: 5000
    troops: militia
    cause: 0.85
    homeland: true
    source: "background; help came from the North Caucasus and from Russian units, whom nobody named as a sponsor"
  IMU:
    name: Islamic Movement of Uzbekistan
    sponsor: AFG
    base: AFG
    men: 1500
    troops: militia
    cause: 0.5
    source: "background: some 800 came in 1999, up to 2,000 in all under the Taliban"
  wagner:
    name: Wagner
    men: 8000
    troops: regulars
    cause: 0.45
    since: 2014-05-01
    source: "background: 25,000 by its own word, 8,000 by the count of others"

# Russia's player is asked in February 2022 (cards_2022.yaml); without one, it happens as recorded.
# So is Armenia's player in October 2020 (cards_2020_terms.yaml).
flags: {no-order-of-february: false, line-of-october: false, no-walk-in-crimea: false}
labels:
  no-order-of-february: "No order to attack Ukraine"
  no-walk-in-crimea: "Moscow's sailors stay in their harbour in Crimea"
  line-of-october: "A ceasefire in Karabakh on the lines of October 2020"

events:

  nakhchivan_1992:
    title: "Fighting on the border of Nakhchivan"
    in_article: false
    at: 1992-05-18
    if: "affinity(ARM, AZE) < 0.2"
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      intensity: {value: 0.35, range: [0.25, 0.5]}
      external: 1.0
      clarity: 0.5
      delimited: false
      until: 1992-06-10
      ends: settled
      fire: 0.3  # shelling, and dozens of dead
      men: 2500
      places:
        sadarak: {kind: villages, name: Sadarak, at: [44.9, 39.7], worth: 0.6, status: contested}
        yeraskh: {kind: crossing, name: Yeraskh, at: [44.8, 39.7], worth: 0.4}
    do:
      - shift: {grievance: [ARM, TUR], by: 0.05}
    source: "decisions.yaml nakhchivan_1992 (May 1992; day by background). Turkey threatened; Azerbaijan fought"

  karabakh_1992_94:
    title: "First war over Nagorno-Karabakh"
    in_article: false
    presumes: "month >= 6 and month <= 8"
    plain_title: "Azerbaijani offensive in the war over Nagorno-Karabakh"
    at: 1992-06-12
    if: "affinity(ARM, AZE) < 0.2"
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity: {value: 0.65, range: [0.5, 0.8]}
      external: 1.0
      clarity: 0.4
      treaty_territory: false
      delimited: false
      until: 1994-05-12
      ends: held
      men: 35000
      troops: militia
      cause: 0.6
      holders: 20000
      loyalty: 0.9
      places:
        stepanakert:
          kind: capital
          name: Stepanakert
          at: [46.75, 39.82]
          worth: 0.3
          people: 0.5
          status: held
          kept: true
          inhabitants: 55000
          piece: AZ-KARABAKH
        lachin: {kind: corridor, name: Lachin corridor, at: [46.5, 39.6], worth: 0.25, status: held, kept: true}
        mardakert: {kind: town, name: Martakert, at: [46.8, 40.2], worth: 0.2, cover: 1.0, status: contested, inhabitants: 13000}
        martuni: {kind: town, name: Martuni, at: [47.1, 39.8], worth: 0.15, cover: 1.2, status: held, inhabitants: 5000}
        agdam:
          kind: town
          name: Agdam
          at: [46.9, 40.0]
          worth: 0.1
          status: contested
          inhabitants: 28000
          piece: AZ-AROUND-KARABAKH
    source: >-
      decisions.yaml karabakh_1992_94 (1992 to 1994-05-12); the day is that of the Azerbaijani summer offensive (background)

  tajik_civil_war:
    title: "Civil war in Tajikistan"
    in_article: false
    at: 1992-06-27
    if: "stability(TJK) < 0.5"
    crisis:
      kind: insurgency
      target: TJK
      by: UTO
      aim: power
      intensity: {value: 0.75, range: [0.6, 0.9]}
      external: 0.4
      clarity: 0.5
      until: 1997-06-27
      ends: settled
      holders: 12000
      loyalty: 0.75
      places:
        dushanbe: {kind: capital, name: Dushanbe, worth: 0.35, status: contested, kept: true, inhabitants: 600000}
        kurgan-tyube:
          kind: city
          name: Kurgan-Tyube
          at: [68.8, 37.8]
          worth: 0.2
          cover: 1.0
          people: 1.0
          status: contested
          inhabitants: 60000
        nurek: {kind: dam, name: Nurek dam, at: [69.4, 38.4], worth: 0.15, status: held, kept: true}
        gharm: {kind: valley, name: Gharm valley, at: [70.3, 39.0], worth: 0.15, cover: 2.0, people: 0.6, status: lost}
        panj: {kind: crossing, name: Panj crossing, at: [69.1, 37.2], worth: 0.15, people: 0.3, status: contested}
    source: >-
      decisions.yaml tajik_civil_war (from May 1992; fighting at Kurgan-Tyube from the end of June and peace accord of 1997-06-27
      by background); Afghan-based groups took part. It fades by what is done about it, not by itself

  cis_offer_tajikistan_1993:
    title: "The Commonwealth offers Tajikistan peacekeepers"
    at: 1993-08-25
    if: 'crisis_open(tajik_civil_war) and granted(tajik_civil_war) < "peacekeepers" and member(TJK, CIS) and members(CIS) >= 2'
    do:
      - offer_peacekeepers: {organisation: CIS, crisis: tajik_civil_war}
    source: "decisions.yaml tajik_civil_war: decision dated 1993-09-24, a month after it was tabled"

  tajik_border_1993:
    title: "Attack from Afghanistan on a border post in Tajikistan"
    narrative: "fighters from Afghanistan attacked a border post in Tajikistan"
    at: 1993-07-13
    if: "crisis_open(tajik_civil_war)"
    crisis:
      kind: insurgency
      target: TJK
      by: UTO
      aim: raid
      intensity: {value: 0.45, range: [0.3, 0.6]}
      external: 0.8
      clarity: 0.8
      men: 250
      holders: 400
      places:
        post-12: {kind: barracks, name: 12th border post, at: [70.0, 37.6], worth: 0.6, status: contested}
        sari-gor: {kind: villages, name: Sari-Gor, at: [70.0, 37.7], worth: 0.4, people: 0.8, inhabitants: 2000}
    source: "decisions.yaml tajik_border_1993"

  abkhazia_1994:
    title: "Unquiet ceasefire in Abkhazia"
    in_article: false
    at: 1994-05-14
    if: "stability(GEO) < 0.7"
    crisis:
      kind: insurgency
      target: GEO
      by: abkhaz-forces
      aim: land
      intensity: {value: 0.45, range: [0.3, 0.6]}
      external: 0.45
      clarity: 0.5
      until: 1994-11-30
      ends: frozen_line
      fire: 0.05
      holders: 6000
      places:
        sukhumi:
          kind: capital
          name: Sukhumi
          at: [41.0, 43.0]
          worth: 0.4
          status: lost
          kept: true
          inhabitants: 120000
          piece: GE-ABKHAZIA
        gali: {kind: town, name: Gali, at: [41.7, 42.6], worth: 0.2, status: lost, inhabitants: 80000}
        inguri: {kind: bridge, name: Inguri bridge, at: [41.8, 42.5], worth: 0.2, status: contested}
        kodori: {kind: valley, name: Kodori gorge, at: [41.9, 43.1], worth: 0.1, status: contested, inhabitants: 2000}
        zugdidi: {kind: town, name: Zugdidi, at: [41.9, 42.5], worth: 0.1, status: held, kept: true}
    source: >-
      decisions.yaml abkhazia_1994: asked for after the ceasefire of 1994-05-14; the Abkhaz had help from the North Caucasus and
      from Russian units (background)

  cis_offer_abkhazia_1994:
    title: "The Commonwealth offers Georgia peacekeepers for Abkhazia"
    at: 1994-07-22
    if: 'crisis_open(abkhazia_1994) and member(GEO, CIS) and granted(abkhazia_1994) < "peacekeepers" and members(CIS) >= 2'
    do:
      - offer_peacekeepers: {organisation: CIS, crisis: abkhazia_1994}
    source: "decisions.yaml abkhazia_1994: decision of 1994-08-22, a month after it was tabled"

  gali_1998:
    title: "New fighting in the Gali district of Abkhazia"
    in_article: false
    at: 1998-05-20
    if: 'fired(abkhazia_1994) and outcome(abkhazia_1994) != "held"'
    crisis:
      kind: insurgency
      target: GEO
      by: abkhaz-forces
      aim: land
      intensity: {value: 0.3, range: [0.2, 0.45]}
      external: 0.4
      clarity: 0.5
      until: 1998-06-30
      ends: frozen_line
      men: 1500
      holders: 600
      places:
        gali: {kind: town, name: Gali, at: [41.7, 42.6], worth: 0.6, status: contested, inhabitants: 50000}
        inguri: {kind: bridge, name: Inguri bridge, at: [41.8, 42.5], worth: 0.4, status: held, kept: true}
    do:
      - shift: {grievance: [GEO, RUS], by: 0.10}
    source: >-
      background, confidence high (not a record of decisions.yaml; renewal_1999 says that Tbilisi wanted help over Abkhazia and
      none was offered); the shift is a judgement

  troika_1998:
    title: "Taliban on the border of Uzbekistan"
    narrative: "the Taliban threatened the border of Uzbekistan"
    at: 1998-10-11
    if: "affinity(UZB, AFG) < 0.4 and fired(taliban_1998)"
    crisis:
      kind: insurgency
      target: UZB
      aggressor: AFG
      intensity: {value: 0.25, range: [0.15, 0.4]}
      external: 0.9
      clarity: 0.7
      decay: 0.1
      fire: 0.0
    source: "decisions.yaml troika_1998: declaration of three at Tashkent about 1998-10-12. Nobody crossed the border"

  batken_1999:
    title: "Raid of the Islamic Movement of Uzbekistan on Batken in Kyrgyzstan"
    in_article: false
    at: 1999-08-22
    if: "stability(KGZ) < 0.8 and stability(TJK) < 0.7"
    crisis:
      kind: insurgency
      target: KGZ
      by: IMU
      aim: raid
      intensity: {value: 0.45, range: [0.3, 0.6]}
      external: 0.85
      clarity: 0.75
      until: 1999-10-25
      ends: held
      men: 800
      holders: 2500
      places:
        hodja-achkan: {kind: pass, name: Hodja-Achkan pass, at: [71.7, 39.7], worth: 0.3, cover: 2.0, status: contested}
        sokh:
          kind: villages
          name: Villages by Sokh
          at: [71.1, 39.9]
          worth: 0.3
          cover: 1.5
          people: 0.3
          status: contested
          inhabitants: 5000
        batken:
          kind: town
          name: Batken
          at: [70.8, 40.1]
          worth: 0.4
          cover: 1.2
          people: 0.3
          status: held
          inhabitants: 12000
    source: >-
      decisions.yaml batken_1999 (August 1999; days by background). The fighters came over Tajik land from bases under the Taliban

  channel_2005:
    title: "Drugs from Afghanistan cross Tajikistan"
    narrative: "the flow of Afghan drugs through Tajikistan swelled"
    at: 2005-10-03
    if: "in_force(CSTO)"
    crisis:
      kind: trafficking
      target: TJK
      aggressor: AFG
      intensity: {value: 0.35, range: [0.2, 0.5]}
      external: 0.9
      clarity: 0.8
      decay: 0.03
    source: >-
      decisions.yaml channel_2005 (October 2005; 9 tonnes in the year). The first stage was in Belarus; the route begins on the
      Tajik border

  georgia_war_2008:
    title: "War of Russia and Georgia over South Ossetia"
    in_article: false
    at: 2008-08-07
    if: "affinity(RUS, GEO) < 0.2 and not member(GEO, CSTO) and fired(saakashvili_2004)"
    crisis:
      kind: aggression
      target: RUS
      by: GEO
      intensity: {value: 0.55, range: [0.4, 0.7]}
      external: 1.0
      clarity: 0.4
      treaty_territory: false
      delimited: false
      until: 2008-08-16
      ends: held
      fire: 0.2   # a war of five days: some 850 dead
      men: 12000
      troops: conscripts
      cause: 0.6   # its army left Gori without a fight on the fifth day
      holders: 25000
      places:
        tskhinvali:
          kind: town
          name: Tskhinvali
          at: [44.0, 42.2]
          worth: 0.5
          cover: 1.0
          people: 0.6
          status: contested
          inhabitants: 30000
          piece: GE-SOUTH-OSSETIA
        roki: {kind: corridor, name: Roki tunnel, at: [44.1, 42.6], worth: 0.3, status: held, kept: true}
        kodori: {kind: valley, name: Kodori gorge, at: [41.9, 43.1], worth: 0.2, status: contested, inhabitants: 2000}
    do:
      - shift: {affinity: [RUS, GEO], by: -0.3}
      - shift: {affinity: [RUS, USA], by: -0.1}
      - shift: {boldness: RUS, by: 0.1}
    source: >-
      decisions.yaml georgia_war_2008: Georgia the aggressor as declared; the agreement of 2008-08-16 by background; shifts are
      judgements

  georgia_advance_2008:
    title: "Russian troops advance beyond South Ossetia and Abkhazia into Georgia"
    narrative: "Russian troops advanced beyond South Ossetia and Abkhazia into Georgia"
    at: 2008-08-11
    if: "crisis_open(georgia_war_2008) and place_held(roki) and not member(GEO, NATO) and hardness(RUS) > -0.5"
    do:
      - shift: {grievance: [GEO, RUS], by: 0.02}
    source: >-
      Reuters and Interfax on Senaki and Zugdidi, via http://www.finrosforum.fi/russian-forces-advanced-deeper-into-georgia/;
      the day by http://russiangeorgianwar.blogspot.com/2008/08/august-11th-latest-summary.html; the amount is a judgement

  russia_recognises_2008:
    title: "Russia recognises Abkhazia and South Ossetia and keeps its troops there"
    narrative: "Russia recognised Abkhazia and South Ossetia, and kept its troops in both"
    at: 2008-08-26
    if: 'outcome(georgia_war_2008) == "held" and hardness(RUS) > -0.5 and turn(RUS) < 0.5'
    do:
      - occupy: {piece: GE-ABKHAZIA, by: RUS}
      - occupy: {piece: GE-SOUTH-OSSETIA, by: RUS}
    source: "background"

  recognition_2008:
    title: "Moscow asks its allies to recognise Abkhazia and South Ossetia"
    narrative: "Moscow asked its allies to recognise the two territories as well"
    at: 2008-08-29
    if: "fired(russia_recognises_2008) and in_force(CSTO) and fact(alliance) and member(RUS, CSTO)"
    do:
      - recognition: {by_request_of: RUS, organisation: CSTO, of: "Abkhazia and South Ossetia"}
    source: "decisions.yaml georgia_war_2008: request of 29 August 2008"

  kyrgyz_april_2010:
    title: "Uprising in Bishkek"
    in_article: false
    at: 2010-04-06
    if: "stability(KGZ) < 0.65"
    crisis:
      kind: unrest
      target: KGZ
      intensity: {value: 0.65, range: [0.5, 0.8]}
      external: 0.05
      clarity: 0.6
      until: 2010-04-08
      ends: government_fallen
      men: 12000
      cause: 0.6
      holders: 2000
      loyalty: 0.25
      places:
        talas: {kind: town, name: Talas, at: [72.2, 42.5], worth: 0.2, cover: 1.0, people: 0.2, status: contested}
        television: {kind: television, name: State television, worth: 0.2, cover: 1.0}
        white-house: {kind: government_quarter, name: White House, worth: 0.6, people: 0.3}
    source: "decisions.yaml kyrgyz_april_2010: overthrown on 2010-04-07, about 90 dead (regimes.yaml)"

  kyrgyz_june_2010:
    title: "Ethnic violence in Osh and Jalal-Abad, Kyrgyzstan"
    narrative: "ethnic violence broke out in Osh and Jalal-Abad, in southern Kyrgyzstan"
    at: 2010-06-11
    if: 'outcome(kyrgyz_april_2010) == "government_fallen"'
    crisis:
      kind: unrest
      target: KGZ
      intensity: {value: 0.7, range: [0.55, 0.85]}
      external: 0.1
      clarity: 0.6
      until: 2010-06-15
      ends: held
      unless: "granted(kyrgyz_june_2010) >= \"peacekeepers\""
      aim: raid   # neighbours were driven out and killed; nobody marched on the government
      troops: crowd
      men: 15000
      cause: 0.35
      holders: 4000
      loyalty: 0.55
      places:
        osh:
          kind: city
          name: Osh
          at: [72.8, 40.5]
          worth: 0.5
          cover: 1.0
          people: 1.0
          status: contested
          inhabitants: 240000
        jalal-abad:
          kind: city
          name: Jalal-Abad
          at: [73.0, 40.9]
          worth: 0.3
          cover: 1.0
          people: 1.0
          status: contested
          inhabitants: 90000
        bishkek: {kind: capital, name: Bishkek, worth: 0.2, people: 0.5, wanted: false}
    source: >-
      decisions.yaml kyrgyz_june_2010: about 470 dead (regimes.yaml); all the roots internal, said Moscow, 'foreign mercenaries'
      said later

  kyrgyz_police_2010:
    title: "Lawlessness in the south of Kyrgyzstan"
    narrative: "the south of Kyrgyzstan slid into lawlessness"
    at: 2010-07-20
    if: "fired(kyrgyz_june_2010)"
    crisis:
      kind: unrest
      target: KGZ
      aim: raid
      men: 1500
      troops: crowd
      intensity: {value: 0.35, range: [0.2, 0.5]}
      external: 0.1
      clarity: 0.7
      decay: 0.15
      places:
        osh: {kind: city, name: Osh, at: [72.8, 40.5], worth: 0.5, cover: 1.0, people: 1.0, inhabitants: 240000}
        jalal-abad: {kind: city, name: Jalal-Abad, at: [73.0, 40.9], worth: 0.3, cover: 1.0, people: 1.0, inhabitants: 90000}
        uzgen: {kind: crossing, name: the road at Uzgen, at: [73.3, 40.77], worth: 0.2, people: 0.4}
    source: "decisions.yaml kyrgyz_police_2010: police asked for on 2010-07-21"

  rasht_2010:
    title: "Militants in the Rasht valley of Tajikistan"
    in_article: false
    at: 2010-09-19
    if: "stability(TJK) < 0.75"
    crisis:
      kind: insurgency
      target: TJK
      aim: raid
      intensity: {value: 0.4, range: [0.25, 0.55]}
      external: 0.3
      clarity: 0.6
      until: 2011-01-31
      ends: held
      men: 200
      holders: 1500
      places:
        kamarob:
          kind: valley
          name: Kamarob gorge
          at: [70.5, 39.2]
          worth: 0.6
          cover: 2.0
          people: 0.2
          status: contested
          inhabitants: 8000
        gharm: {kind: town, name: Gharm, at: [70.3, 39.0], worth: 0.4, status: held, inhabitants: 10000}
    source: "decisions.yaml rasht_2010; ambush of 2010-09-19, about 28 soldiers dead (regimes.yaml)"

  crimea_2014:
    title: "Russian troops seize Crimea"
    in_article: false
    at: 2014-02-27
    if: "affinity(RUS, UKR) < 0.8 and not holds(RUS, UA-CRIMEA) and not flag(no-walk-in-crimea)"
    crisis:
      kind: aggression
      target: UKR
      by: RUS
      intensity: {value: 0.6, range: [0.5, 0.7]}
      external: 0.9
      clarity: 0.8
      delimited: true
      until: 2014-03-18
      ends: frozen_line   # Ukraine has ceded nothing
      fire: 0.001   # some six dead
      men: 25000
      troops: regulars
      cause: 0.8
      holders: 19000
      loyalty: 0.3   # most of the garrison stayed or changed sides
      places:
        simferopol:
          kind: city
          name: Simferopol
          at: [34.1, 44.95]
          worth: 0.4
          status: lost
          kept: true
          inhabitants: 340000
          piece: UA-CRIMEA
        perekop: {kind: corridor, name: Perekop, at: [33.7, 46.15], worth: 0.2, status: lost, kept: true}
        sevastopol: {kind: port, name: Sevastopol, at: [33.5, 44.6], worth: 0.3, status: contested, inhabitants: 340000}
        feodosia: {kind: town, name: Feodosia, at: [35.4, 45.05], worth: 0.1, status: contested, inhabitants: 70000}
    do:
      - {war_effort: {state: RUS, engaged: 0.15}, if: "engaged(RUS) <= 0.15"}
      - war_effort: {state: UKR, engaged: 0.45}
      - shift: {affinity: [RUS, UKR], by: -0.60}
      - shift: {grievance: [UKR, RUS], by: 0.50}
      - shift: {affinity: [RUS, USA], by: -0.20}
      - shift: {boldness: RUS, by: 0.10}
    source: "states.yaml RUS, UKR; forces, places and deaths by background; shifts are judgements"

  sevastopol_2014:
    title: "Russia annexes Crimea with Sevastopol, the port of its Black Sea Fleet"
    narrative: "Russia annexed Crimea, and with it the naval port of Sevastopol"
    presumes: "base_open(sevastopol)"
    plain_title: "Russia annexes Crimea"
    at: 2014-03-18
    if: '(outcome(crimea_2014) == "frozen_line" or outcome(crimea_2014) == "territory_lost") and hardness(RUS) > -0.5'
    do:
      - base: {base: sevastopol, state: close}
      - occupy: {piece: UA-CRIMEA, by: RUS}
    source: "states.yaml UKR foreign presence"

  donbas_2014:
    title: "Russian regulars enter the war in the Donbas"
    in_article: false
    at: 2014-08-24
    if: 'fired(crimea_2014) and outcome(crimea_2014) != "held" and outcome(crimea_2014) != "settled"'
    crisis:
      kind: aggression
      target: UKR
      by: RUS
      intensity: {value: 0.55, range: [0.4, 0.7]}
      external: 0.8
      clarity: 0.5
      delimited: true
      until: 2022-02-24
      ends: frozen_line
      fire: 0.03  # some 14,000 dead until 2021
      decay: 0.01
      men: 38000
      troops: conscripts
      cause: 0.75
      holders: 40000
      loyalty: 0.75
      places:
        donetsk:
          kind: city
          name: Donetsk
          at: [37.8, 48.0]
          worth: 0.3
          cover: 1.4
          people: 0.7
          status: lost
          kept: true
          inhabitants: 950000
        luhansk:
          kind: city
          name: Luhansk
          at: [39.3, 48.6]
          worth: 0.2
          cover: 1.3
          people: 0.6
          status: lost
          kept: true
          inhabitants: 420000
        debaltseve:
          kind: town
          name: Debaltseve
          at: [38.4, 48.3]
          worth: 0.15
          cover: 1.0
          status: contested
          inhabitants: 25000
        sloviansk: {kind: town, name: Sloviansk, at: [37.6, 48.9], worth: 0.15, status: held, kept: true, inhabitants: 110000}
        mariupol:
          kind: port
          name: Mariupol
          at: [37.5, 47.1]
          worth: 0.2
          people: 0.6
          status: held
          kept: true
          inhabitants: 450000
    source: "decisions.yaml donbas_2014 (offer of 2014-08-29; Russian regulars at Ilovaisk from 24 August by background)"

  donbas_2014_offer:
    title: "The Secretary General says that peacekeepers could go to the Donbas"
    after: donbas_2014
    delay: 5
    if: "in_force(CSTO) and crisis_open(donbas_2014) and fact(alliance)"
    do:
      - offer_peacekeepers: {organisation: CSTO, crisis: donbas_2014}
    source: "decisions.yaml donbas_2014: offer of 2014-08-29"

  debaltseve_2015:
    title: "Russian regulars and separatists take Debaltseve"
    narrative: "Russian regulars and separatists took Debaltseve"
    at: 2015-02-18
    if: "crisis_open(donbas_2014) and hardness(RUS) > -0.5"
    do:
      - intensify: {of: donbas_2014, by: 0.15}
    source: >-
      Channel 4 News, 2015-02-18, https://www.channel4.com/news/ukraine-debaltseve-soldiers-withdraw-rebels-ceasefire; the amount
      is a judgement

  donbas_2015:
    title: "The Secretary General offers peacekeepers for the Donbas again"
    at: 2015-03-19
    if: "in_force(CSTO) and crisis_open(donbas_2014) and fact(alliance)"
    do:
      - offer_peacekeepers: {organisation: CSTO, crisis: donbas_2014}
    source: "decisions.yaml donbas_2015: ready if the United Nations decides"
    note: "The same war as donbas_2014: a second crisis would count it twice."

  syria_2017:
    title: "Moscow speaks of Kazakh and Kyrgyz troops for Syria"
    narrative: "Moscow raised the idea of sending Kazakh and Kyrgyz troops to Syria"
    at: 2017-06-21
    if: >-
      fired(syria_2015) and allied(KAZ, RUS) and allied(KGZ, RUS) and orientation(KAZ) < 0.5 and not disputed(KAZ, RUS)
      and not at_war(KAZ, RUS) and orientation(KGZ) < 0.5 and not disputed(KGZ, RUS) and not at_war(KGZ, RUS)
      and status(KAZ, CSTO) != 'frozen' and status(KGZ, CSTO) != 'frozen' and loyalty(KAZ) > -0.5 and loyalty(KGZ) > -0.5
    crisis:
      kind: insurgency
      target: RUS
      intensity: {value: 0.3, range: [0.2, 0.4]}
      external: 0.5
      clarity: 0.6
      treaty_territory: false
      decay: 0.1
    source: >-
      decisions.yaml syria_2017: Kazakh and Kyrgyz troops talked of on 2017-06-22. Syria is not among the states: it stands as a
      need of Russia off member land

  karabakh_2020:
    title: "War over Nagorno-Karabakh"
    in_article: false
    at: 2020-09-27
    if: 'affinity(ARM, AZE) < 0.2 and outcome(karabakh_1992_94) != "territory_lost"'
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity: {value: 0.85, range: [0.75, 0.95]}
      external: 1.0
      clarity: 0.6
      treaty_territory: false
      delimited: false
      until: 2020-11-10
      ends: territory_lost
      men: 45000
      troops: modern
      cause: 0.85
      holders: 35000
      loyalty: 0.95
      fire: 0.42   # fitted to the 7,000 dead on record
      places:
        jabrayil:
          kind: town
          name: Jabrayil
          at: [47.03, 39.4]
          worth: 0.15
          cover: 1.2
          people: 0.0
          status: contested
          inhabitants: 500
          piece: AZ-AROUND-KARABAKH
        hadrut:
          kind: town
          name: Hadrut
          at: [47.03, 39.52]
          worth: 0.2
          cover: 1.8
          people: 0.02
          status: held
          inhabitants: 4000
        lachin-road:
          kind: road
          name: Lachin road
          at: [46.6, 39.62]
          worth: 0.1
          cover: 2.0
          people: 0.02
          status: held
          behind: hadrut
        shusha:
          kind: town
          name: Shusha
          at: [46.75, 39.76]
          worth: 0.35
          cover: 3.0
          people: 0.02
          status: held
          behind: lachin-road
          inhabitants: 4000
        stepanakert:
          kind: capital
          name: Stepanakert
          at: [46.75, 39.82]
          worth: 0.2
          people: 0.04
          status: held
          wanted: false
          kept: true
          behind: shusha
          inhabitants: 55000
    do:
      - shift: {boldness: AZE, by: 0.1}
      - war_effort: {state: ARM, engaged: 0.8}
      - war_effort: {state: AZE, engaged: 0.7}
    source: >-
      decisions.yaml karabakh_2020; shifts are judgements. Men and ground are estimates, set so that the town falls in the sixth
      week where nobody does better: some 45,000 attacked in the south. Fixed: an outside power had armed and backed it, and the
      alliance's law did not reach there

  karabakh_2020_ends:
    title: "Armenia, Azerbaijan and Russia sign a ceasefire; Armenia gives up the land around Karabakh"
    narrative: "Armenia signed a ceasefire brokered by Russia, and gave up the land around Karabakh"
    at: 2020-11-10
    if: 'outcome(karabakh_2020) == "territory_lost" and not flag(line-of-october)'
    presumes: "present(RUS)"
    plain_title: "Armenia and Azerbaijan sign a ceasefire; Armenia gives up the land around Karabakh"
    do:
      - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
      - war_effort: {state: ARM, engaged: 0.25}
      - war_effort: {state: AZE, engaged: 0.15}
      - shift: {stability: ARM, by: -0.05}
      - shift: {boldness: AZE, by: 0.1}
    source: >-
      decisions.yaml karabakh_2020: statement of 2020-11-09/10, protests that night (regimes.yaml); amounts are judgements. Few
      civilians were near the fighting: some 170 of about 7,000 dead

  karabakh_2020_ends_otherwise:
    when: >-
      fired(karabakh_2020) and days_since(karabakh_2020) > 44 and not crisis_open(karabakh_2020) and not fired(karabakh_2020_ends)
    do:
      - war_effort: {state: ARM, engaged: 0.25}
      - war_effort: {state: AZE, engaged: 0.15}
    source: "judgement: both armies stand down, as in karabakh_2020_ends"

  kyrgyz_tajik_2021:
    title: "Fighting on the border of Kyrgyzstan and Tajikistan"
    in_article: false
    at: 2021-04-28
    if: "affinity(KGZ, TJK) < 0.6"
    crisis:
      kind: border_clash
      target: KGZ
      by: TJK
      intensity: {value: 0.4, range: [0.3, 0.55]}
      external: 1.0
      clarity: 0.35
      delimited: false
      until: 2021-05-03
      ends: settled
      men: 2000
      holders: 1500
      places:
        golovnoi: {kind: water_intake, name: Golovnoi water intake, at: [70.6, 39.9], worth: 0.4, status: contested}
        kok-tash: {kind: villages, name: Kok-Tash and Ak-Sai, at: [70.6, 39.9], worth: 0.6, status: held, inhabitants: 12000}
    source: >-
      decisions.yaml kyrgyz_tajik_2021: each blamed the other; about 55 dead, most of them Kyrgyz (regimes.yaml). The target is
      the side that lost more

  syunik_2021:
    title: "Azerbaijani troops in the Armenian borderland of Syunik"
    narrative: "Azerbaijani troops entered the Armenian borderland of Syunik"
    at: 2021-05-13
    if: >-
      (outcome(karabakh_2020) == "territory_lost" or outcome(karabakh_2020) == "frozen_line") and affinity(ARM, AZE) < 0.2
      and hardness(AZE) > -0.5
    occurs: decided
    decider: AZE
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      intensity: {value: 0.25, range: [0.15, 0.35]}
      external: 1.0
      clarity: 0.55
      delimited: false
      fire: 0.05
      men: 1000
      places:
        sev-lich:
          kind: villages
          name: Heights above Sev Lich
          at: [46.2, 39.6]
          worth: 0.7
          people: 0.0
          status: contested
          inhabitants: 0
        goris-road: {kind: road, name: Road from Goris to Kapan, at: [46.4, 39.4], worth: 0.3}
    source: >-
      decisions.yaml syunik_2021: entered on 2021-05-12, consultations asked for on 2021-05-14. Decided: a probe that a believed
      alliance might have deterred

  tajik_afghan_2021:
    title: "Taliban on the border of Tajikistan"
    narrative: "the advancing Taliban reached the border of Tajikistan"
    at: 2021-07-06
    if: "affinity(TJK, AFG) < 0.6 and fired(taliban_fall_2001)"
    crisis:
      kind: insurgency
      target: TJK
      aggressor: AFG
      intensity: {value: 0.35, range: [0.25, 0.5]}
      external: 0.8
      clarity: 0.75
      fire: 0.0
      until: 2021-12-31
      ends: held
    source: >-
      decisions.yaml tajik_afghan_2021: asked on 2021-07-07; Afghan soldiers fled over the border, 20,000 reservists called, and
      nobody was attacked; exercises on the border went on until the end of the year (background)

  kazakhstan_2022:
    title: "January unrest in Kazakhstan"
    in_article: false
    at: 2022-01-04
    if: "stability(KAZ) < 0.9"
    crisis:
      kind: unrest
      target: KAZ
      intensity: {value: 0.8, range: [0.7, 0.9]}
      external: 0.35
      clarity: 0.6
      until: 2022-01-11
      ends: held
      men: 20000
      cause: 0.43
      holders: 8000
      loyalty: 0.36
      places:
        almaty: {kind: city, name: Almaty, at: [76.9, 43.2], worth: 0.4, cover: 1.0, status: contested}
        almaty-airport: {kind: airport, name: Almaty airport, at: [77.0, 43.4], worth: 0.1, status: contested}
        # It was called Nur-Sultan from 2019 to September 2022; map and cards say Astana throughout.
        astana: {kind: capital, name: Astana, worth: 0.3, cover: 1.5, people: 0.4, status: held}
        taraz: {kind: town, name: Taraz, at: [71.4, 42.9], worth: 0.1, cover: 1.0, people: 0.3, status: contested}
    source: >-
      decisions.yaml kazakhstan_2022: Almaty out of hand on the night of 4 January, asked on the 5th; 238 dead (regimes.yaml); an
      outside hand claimed and not shown. Police left the streets of Almaty on the 5th, and the head of state security was
      arrested for treason: how far they obeyed is a judgement

  donbas_2022:
    title: "Shelling along the line in the Donbas"
    narrative: "shelling intensified along the front line in the Donbas"
    at: 2022-02-17
    if: >-
      (crisis_open(donbas_2014) or outcome(donbas_2014) == "frozen_line" or outcome(donbas_2014) == "territory_lost") and
      affinity(RUS, UKR) < 0.2 and disputed(RUS, UKR) and hardness(RUS) > -0.5 and loyalty(UKR) < 0.5
    crisis:
      kind: border_clash
      target: UKR
      by: RUS
      intensity: {value: 0.3, range: [0.2, 0.4]}
      external: 0.9
      clarity: 0.4
      delimited: true
      until: 2022-02-24
      ends: settled
      fire: 0.05
      places:
        stanytsia-luhanska:
          kind: villages
          name: Stanytsia Luhanska
          at: [39.5, 48.7]
          worth: 0.4
          status: held
          inhabitants: 12000
        avdiivka: {kind: town, name: Avdiivka, at: [37.7, 48.1], worth: 0.6, cover: 1.8, status: held, inhabitants: 32000}
    source: "decisions.yaml donbas_2022 (2022-02-19); the shelling by background. Nobody took a place before the 24th"

  donbas_2022_offer:
    title: "The Secretary General names the conditions for peacekeepers in the Donbas"
    after: donbas_2022
    delay: 2
    if: "in_force(CSTO) and crisis_open(donbas_2022) and fact(alliance)"
    do:
      - offer_peacekeepers: {organisation: CSTO, crisis: donbas_2022}
    source: "decisions.yaml donbas_2022: goodwill of Ukraine, mandate of the Security Council, support of all members"

  ukraine_2022:
    title: "Russia invades Ukraine"
    in_article: false
    at: 2022-02-24
    if: >-
      holds(RUS, UA-CRIMEA) and affinity(RUS, UKR) < 0.2 and
      not member(UKR, NATO) and not flag(no-order-of-february)
    crisis:
      kind: aggression
      target: UKR
      by: RUS
      intensity: {value: 0.9, range: [0.85, 0.95]}
      external: 1.0
      clarity: 0.9
      delimited: true
      until: 2026-03-11  # it still went on when the record ended; after_2024.yaml opens its end
      ends: frozen_line
      men: 190000
      troops: regulars
      cause: 0.8
      holders: 200000
      loyalty: 0.95
      places:
        mariupol: {kind: port, name: Mariupol, at: [37.5, 47.1], worth: 0.15, people: 1.0, status: contested, inhabitants: 430000}
        kherson: {kind: city, name: Kherson, at: [32.6, 46.6], worth: 0.15, status: contested, inhabitants: 280000}
        bakhmut: {kind: town, name: Bakhmut, at: [38.0, 48.6], worth: 0.1, cover: 1.4, status: held, inhabitants: 70000}
        kharkiv: {kind: city, name: Kharkiv, at: [36.2, 50.0], worth: 0.2, status: held, kept: true, inhabitants: 1400000}
        kyiv: {kind: capital, name: Kyiv, worth: 0.4, status: held, kept: true, inhabitants: 2900000}
    do:
      - war_effort: {state: RUS, engaged: 0.6}
      - war_effort: {state: UKR, engaged: 0.95}
      - shift: {affinity: [RUS, UKR], by: -0.2}
      - {shift: {affinity: [BLR, UKR], by: -0.3}, if: "base_open(belarus-staging)"}
    source: "decisions.yaml ukraine_2022; shares bound and shifts are judgements (ksor.yaml has no figure)"

  armenia_sept_2022:
    title: "Azerbaijan attacks Armenia"
    in_article: false
    at: 2022-09-12
    if: '(outcome(karabakh_2020) == "territory_lost" or outcome(karabakh_2020) == "frozen_line") and affinity(ARM, AZE) < 0.2'
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity: {value: 0.65, range: [0.55, 0.75]}
      external: 1.0
      clarity: 0.6
      delimited: false
      enough: 0.1
      men: 8000
      troops: modern
      holders: 6000
      places:
        jermuk: {kind: town, name: Jermuk, at: [45.7, 39.8], worth: 0.4, status: held, inhabitants: 4000}
        jermuk-heights: {kind: pass, name: Heights above Jermuk, at: [45.8, 39.9], worth: 0.3, gate: false, status: held}
        sotk: {kind: villages, name: Sotk, at: [45.9, 40.2], worth: 0.3, status: held, inhabitants: 1000}
    source: >-
      decisions.yaml armenia_sept_2022: in the night to 13 September; two days of fighting, then occupation; the border was never
      delimited

  yerevan_declaration_2022:
    title: "A declaration that names no attacker is put before the council at Yerevan"
    narrative: "a declaration on the attack on Armenia that named no attacker was put before the council at Yerevan"
    presumes: "chairs(ARM, CSTO)"
    plain_title: "A declaration that names no attacker is put before the council"
    at: 2022-11-22
    if: "fired(armenia_sept_2022) and member(ARM, CSTO) and member(RUS, CSTO) and in_force(CSTO) and fact(alliance)"
    do:
      - propose:
          organisation: CSTO
          by: RUS
          about: ARM
          falls_short: 0.9
          text: "Declaration on joint measures to help the Republic of Armenia"
    source: >-
      decisions.yaml armenia_sept_2022: at Yerevan on 2022-11-23 the declaration stayed unsigned, Armenia wanting a political
      assessment; how far it falls short is a judgement

  kyrgyz_tajik_sept_2022:
    title: "War on the border of Kyrgyzstan and Tajikistan"
    in_article: false
    at: 2022-09-14
    if: "affinity(KGZ, TJK) < 0.6"
    crisis:
      kind: border_clash
      target: KGZ
      by: TJK
      intensity: {value: 0.55, range: [0.4, 0.7]}
      external: 1.0
      clarity: 0.45
      delimited: false
      until: 2022-09-18
      ends: settled
      men: 4500
      troops: conscripts
      cause: 0.4
      holders: 3500
      loyalty: 0.5
      places:
        golovnoi: {kind: water_intake, name: Golovnoi water intake, at: [70.6, 39.9], worth: 0.2, status: contested}
        ak-sai:
          kind: villages
          name: Ak-Sai
          at: [70.6, 39.9]
          worth: 0.2
          cover: 1.3
          people: 0.3
          status: contested
          inhabitants: 8000
        vorukh-road: {kind: road, name: Road to Vorukh, at: [70.6, 39.9], worth: 0.2, cover: 1.3, status: held}
        batken:
          kind: town
          name: Batken
          at: [70.8, 40.1]
          worth: 0.4
          cover: 1.2
          people: 0.3
          status: held
          inhabitants: 27000
    source: >-
      decisions.yaml kyrgyz_tajik_sept_2022: about 140 dead (regimes.yaml); a truce on 2022-09-16 held from the 18th on
      (background)

  wagner_2023:
    title: "Mutiny of the Wagner company in Russia"
    narrative: "the mercenaries of the Wagner company mutinied and marched on Moscow"
    at: 2023-06-23
    if: "crisis_open(ukraine_2022) and engaged(RUS) > 0.3 and fired(putin_2000) and regime(RUS) == 'personal' and on_course(RUS)"
    crisis:
      kind: unrest
      target: RUS
      by: wagner
      intensity: {value: 0.45, range: [0.3, 0.6]}
      external: 0.0
      clarity: 0.8
      until: 2023-06-25
      ends: settled
      fire: 0.05
      places:
        rostov: {kind: city, name: Rostov-on-Don, at: [39.7, 47.2], worth: 0.3, status: lost}
        voronezh: {kind: city, name: Voronezh, at: [39.2, 51.7], worth: 0.2, status: contested}
        m4: {kind: road, name: M4 motorway, at: [38.4, 54.2], worth: 0.1, status: contested}
        moscow: {kind: capital, name: Moscow, worth: 0.4, status: held, kept: true}
    source: "decisions.yaml wagner_2023: began on the evening of the 23rd (regimes.yaml), over on the 24th"

  karabakh_2023:
    title: "Azerbaijan attacks Nagorno-Karabakh"
    in_article: false
    at: 2023-09-19
    if: '(outcome(karabakh_2020) == "territory_lost" or outcome(karabakh_2020) == "frozen_line") and affinity(ARM, AZE) < 0.2'
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity: {value: 0.6, range: [0.5, 0.7]}
      external: 1.0
      clarity: 0.7
      treaty_territory: false
      delimited: false
      until: 2023-09-21
      ends: territory_lost
      men: 40000
      troops: modern
      cause: 0.8
      holders: 6000
      loyalty: 0.3
      places:
        lachin: {kind: corridor, name: Lachin corridor, at: [46.5, 39.6], worth: 0.2, cover: 1.0, people: 0.0, status: lost}
        martakert:
          kind: town
          name: Martakert
          at: [46.8, 40.2]
          worth: 0.2
          cover: 1.2
          people: 0.2
          status: held
          inhabitants: 4500
        martuni:
          kind: town
          name: Martuni
          at: [47.1, 39.8]
          worth: 0.2
          cover: 1.2
          people: 0.2
          status: held
          inhabitants: 5500
        stepanakert:
          kind: capital
          name: Stepanakert
          at: [46.75, 39.82]
          worth: 0.4
          people: 0.5
          status: held
          inhabitants: 60000
          piece: AZ-KARABAKH
    do:
      - shift: {stability: ARM, by: -0.05}
    source: "decisions.yaml karabakh_2023; the shift stands for 100,000 refugees (background): judgement"

  karabakh_2023_ends:
    title: "Nagorno-Karabakh surrenders to Azerbaijan"
    narrative: "Nagorno-Karabakh surrendered"
    at: 2023-09-21
    if: 'outcome(karabakh_2023) == "territory_lost"'
    do:
      - occupy: {piece: AZ-KARABAKH, by: AZE}
    source: "background: one day of war ends the rule of Stepanakert; its forces agreed to disarm on 2023-09-20"

  luhansk_2022:
    title: "Russia takes the last large town of the Luhansk region"
    narrative: "Russia took the last large town of the Luhansk region"
    at: 2022-07-03
    if: 'crisis_open(ukraine_2022) and granted(ukraine_2022) < "peacekeepers"'
    do:
      - occupy: {piece: UA-LUHANSK, by: RUS}
    source: "background; a part was held by separatists since 2014"

  donetsk_2022:
    title: "Russia declares four regions of Ukraine annexed"
    narrative: "Russia declared four regions of Ukraine annexed"
    at: 2022-09-30
    if: 'crisis_open(ukraine_2022) and granted(ukraine_2022) < "peacekeepers" and hardness(RUS) > -0.5'
    do:
      - occupy: {piece: UA-DONETSK, by: RUS}
    source: >-
      Babel, 2022-10-05,
      https://babel.ua/en/news/85182-putin-signed-laws-on-the-annexation-of-four-ukrainian-regions-and-appointed-so-called-leaders
    note: "Donetsk, Luhansk, Kherson and Zaporizhzhia. Russia held over half of the first; the map has no piece for the last two."

  kursk_2024:
    title: "Ukrainian troops enter the Kursk region of Russia"
    narrative: "Ukrainian troops entered Russia's Kursk region"
    at: 2024-08-06
    if: 'crisis_open(ukraine_2022) and on_course(UKR)'
    crisis:
      kind: aggression
      target: RUS
      by: UKR
      intensity: {value: 0.5, range: [0.4, 0.6]}
      external: 1.0
      clarity: 0.8
      delimited: true
      self_inflicted: true
      until: 2025-04-26
      ends: held
      unless: 'not crisis_open(ukraine_2022) or granted(kursk_2024) >= "peacekeepers"'
      enough: 0.6
      men: 12000
      troops: regulars
      holders: 8000
      places:
        sudzha: {kind: town, name: Sudzha, at: [35.3, 51.2], worth: 0.5, status: contested, inhabitants: 5000}
        korenevo: {kind: town, name: Korenevo, at: [34.9, 51.4], worth: 0.2, status: held, inhabitants: 5000}
        kurchatov: {kind: town, name: Kurchatov, at: [35.7, 51.7], worth: 0.3, status: held, kept: true, inhabitants: 38000}
    source: "decisions.yaml kursk_2024; the end is that of kursk_retaken_2025 in after_2024.yaml"
