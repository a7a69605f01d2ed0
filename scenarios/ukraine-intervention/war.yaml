# yaml-language-server: $schema=../scenario.schema.json
# The war itself: fact until the summer of 2024, then what might be. An armistice may come at any time from the spring of 2022 on.

events:

  donbas_line_2022:
    title: "Shelling along the line in the Donbas"
    narrative: "shelling intensified along the front line in the Donbas"
    at: 2022-02-17
    crisis:
      kind: border_clash
      target: UKR
      aggressor: RUS
      intensity: {value: 0.3, range: [0.2, 0.4]}
      external: 0.9
      clarity: 0.4
      delimited: true
      treaty_territory: false
      until: 2022-02-24
      decay: 0.0
    source: "decisions.yaml donbas_2022"

  invasion_2022:
    title: "Russia invades Ukraine"
    narrative: "Russia launched a full-scale invasion of Ukraine"
    at: 2022-02-24
    if: "hardness(RUS) > -0.5"
    crisis:
      kind: aggression
      target: UKR
      aggressor: RUS
      intensity: {value: 0.9, range: [0.85, 0.95]}
      external: 1.0
      clarity: 0.9
      delimited: true
      treaty_territory: false
      until: 2026-01-01
      ends: frozen_line
      men: 190000
      troops: regulars
      cause: 0.8
      holders: 200000
      loyalty: 0.95
      places:
        sumy-road: {kind: road, name: "road at Sumy", at: [34.8, 50.9]}
        luhansk-pass: {kind: pass, name: "pass at Luhansk", at: [39.3, 48.6], worth: 0.2, cover: 1.6}
        chernihiv-bridge: {kind: bridge, name: "bridge at Chernihiv", at: [31.3, 51.5]}
        sumy-town: {kind: town, name: "Sumy", at: [34.8, 50.9]}
        kharkiv-city: {kind: city, name: "Kharkiv", at: [36.2, 50.0], cover: 1.3}
    do:
      - war_effort: {state: RUS, engaged: 0.6}
      - war_effort: {state: UKR, engaged: 0.95}
      - shift: {affinity: [RUS, UKR], by: -0.20}
      - shift: {affinity: [BLR, UKR], by: -0.20}
      - shift: {boldness: UKR, by: 0.10}
    source: "decisions.yaml ukraine_2022; shares and shifts are judgements (real-timeline/crises.yaml)"

  assembly_votes_2022:
    title: "The General Assembly of the United Nations condemns the aggression against Ukraine"
    narrative: "the General Assembly of the United Nations condemned the invasion"
    at: 2022-03-02
    if: "fired(invasion_2022)"
    do:
      - shift: {affinity: [RUS, BLR], by: 0.03}
      - shift: {affinity: [RUS, ARM], by: -0.03}
      - shift: {affinity: [RUS, KAZ], by: -0.03}
      - shift: {affinity: [RUS, KGZ], by: -0.03}
      - shift: {affinity: [RUS, TJK], by: -0.03}
      - shift: {affinity: [RUS, TUR], by: -0.08}
      - shift: {affinity: [RUS, USA], by: -0.08}
    source: "dyads.yaml key vote A/RES/ES-11/1, by the rule of CODING.md"

  istanbul_2022:
    title: "Kyiv and Moscow discuss neutrality with guarantors at Istanbul"
    narrative: "Kyiv and Moscow discussed a guaranteed neutrality at Istanbul"
    at: 2022-03-29
    if: "crisis_open(invasion_2022) and hardness(RUS) < 1 and hardness(UKR) < 1"
    do:
      - set: {flag: kyiv_open, to: true}
    source: >-
      background, confidence high: the communiqué of 29 March 2022; that Kyiv would then have heard any guarantor is a judgement

  bucha_2022:
    title: "After Bucha Kyiv breaks off the talks"
    narrative: "Kyiv broke off the talks after the killings at Bucha"
    at: 2022-04-15
    if: "fired(invasion_2022) and not flag(truce) and fired(istanbul_2022)"
    do:
      - set: {flag: kyiv_open, to: false}
      - shift: {grievance: [UKR, RUS], by: 0.30}
    source: "background, confidence high; the amount is a judgement"

  mobilisation_2022:
    title: "Russia calls up 300,000 reservists"
    narrative: "Russia called up 300,000 reservists for its war in Ukraine"
    at: 2022-09-21
    if: "crisis_open(invasion_2022) and hardness(RUS) > -0.5"
    do:
      - war_effort: {state: RUS, engaged: 0.7}
      - shift: {stability: RUS, by: -0.05}
    source: "regimes.yaml RUS 2022-09-21; amounts are judgements"

  armenia_attacked_2022:
    title: "Azerbaijan attacks Armenia while Moscow looks west"
    narrative: "Azerbaijan attacked Armenia while Russia was tied down in Ukraine"
    presumes: "crisis_open(invasion_2022)"
    plain_title: "Azerbaijan attacks Armenia"
    at: 2022-09-12
    crisis:
      kind: aggression
      target: ARM
      aggressor: AZE
      intensity: {value: 0.65, range: [0.55, 0.75]}
      external: 1.0
      clarity: 0.6
      treaty_territory: true
      delimited: false
      decay: 0.25
      places:
        sisian-road: {kind: road, name: "road at Sisian", at: [46.0, 39.5]}
        goris-pass: {kind: pass, name: "pass at Goris", at: [46.3, 39.5], worth: 0.2, cover: 1.6}
        jermuk-bridge: {kind: bridge, name: "bridge at Jermuk", at: [45.7, 39.8]}
        sisian-town: {kind: town, name: "Sisian", at: [46.0, 39.5]}
        gyumri-city: {kind: city, name: "Gyumri", at: [43.8, 40.8], cover: 1.3}
    source: "decisions.yaml armenia_sept_2022"

  batken_2022:
    title: "War on the border of Kyrgyzstan and Tajikistan"
    narrative: "heavy fighting broke out on the border of Kyrgyzstan and Tajikistan"
    at: 2022-09-14
    if: "affinity(KGZ, TJK) < 0.6"
    crisis:
      kind: border_clash
      target: KGZ
      aggressor: TJK
      intensity: {value: 0.55, range: [0.4, 0.7]}
      external: 1.0
      clarity: 0.45
      treaty_territory: true
      delimited: false
      until: 2022-09-25
      decay: 0.0
    source: "decisions.yaml kyrgyz_tajik_sept_2022"

  belgorod_2023:
    title: "Raids on Belgorod"
    narrative: "raiders from Ukraine struck Russia's Belgorod region"
    at: 2023-05-22
    if: "crisis_open(invasion_2022)"
    crisis:
      kind: border_clash
      target: RUS
      aggressor: UKR
      intensity: {value: 0.3, range: [0.2, 0.4]}
      external: 0.9
      clarity: 0.6
      delimited: true
      treaty_territory: true
      self_inflicted: true
      until: 2023-06-20
      decay: 0.05
    source: "background, confidence high: 22 May 2023; intensity is a judgement"

  mutiny_2023:
    title: "Mutiny of the Wagner company in Russia"
    narrative: "the mercenaries of the Wagner company mutinied and marched on Moscow"
    at: 2023-06-23
    if: "crisis_open(invasion_2022)"
    crisis:
      kind: unrest
      target: RUS
      intensity: {value: 0.45, range: [0.3, 0.6]}
      external: 0.0
      clarity: 0.8
      until: 2023-06-25
      decay: 0.0
    source: "decisions.yaml wagner_2023"

  karabakh_falls_2023:
    title: "Azerbaijan takes Karabakh"
    narrative: "Azerbaijan attacked the Armenian forces in Nagorno-Karabakh"
    at: 2023-09-19
    crisis:
      kind: aggression
      target: ARM
      aggressor: AZE
      intensity: {value: 0.6, range: [0.5, 0.7]}
      external: 1.0
      clarity: 0.7
      treaty_territory: false
      delimited: false
      until: 2023-09-21
      ends: territory_lost
      decay: 0.0
      places:
        sisian-road: {kind: road, name: "road at Sisian", at: [46.0, 39.5]}
        goris-pass: {kind: pass, name: "pass at Goris", at: [46.3, 39.5], worth: 0.2, cover: 1.6}
        jermuk-bridge: {kind: bridge, name: "bridge at Jermuk", at: [45.7, 39.8]}
        sisian-town: {kind: town, name: "Sisian", at: [46.0, 39.5]}
        gyumri-city: {kind: city, name: "Gyumri", at: [43.8, 40.8], cover: 1.3}
    do:
      - shift: {stability: ARM, by: -0.05}
    source: "decisions.yaml karabakh_2023"

  kursk_2024:
    title: "Ukrainian troops in Kursk"
    narrative: "Ukrainian troops entered Russia's Kursk region"
    at: 2024-08-06
    if: "crisis_open(invasion_2022)"
    crisis:
      kind: aggression
      target: RUS
      aggressor: UKR
      intensity: {value: 0.5, range: [0.4, 0.6]}
      external: 1.0
      clarity: 0.8
      delimited: true
      treaty_territory: true
      self_inflicted: true
      decay: 0.02
      places:
        sudzha-road: {kind: road, name: "road at Sudzha", at: [35.3, 51.2]}
        rostov-pass: {kind: pass, name: "pass at Rostov-on-Don", at: [39.7, 47.2], worth: 0.2, cover: 1.6}
        belgorod-bridge: {kind: bridge, name: "bridge at Belgorod", at: [36.6, 50.6]}
        sudzha-town: {kind: town, name: "Sudzha", at: [35.3, 51.2]}
        kursk-city: {kind: city, name: "Kursk", at: [36.2, 51.7], cover: 1.3}
    source: "decisions.yaml kursk_2024"

  months_of_war:   # without a title: the chronicle does not report each season
    hazard: 8
    when: "crisis_open(invasion_2022) and not flag(truce)"
    once: false
    cooldown: 90
    do:
      - shift: {variable: war_weariness, by: 0.1}
      - shift: {opinion: [KAZ, CSTO], by: -0.004}
      - shift: {opinion: [ARM, CSTO], by: -0.006}
    source: "judgement: four seasons a year; 55 percent of Kazakhs were for staying in September 2022 (opinion.yaml)"

  armistice:
    title: "Russia and Ukraine sign an armistice along the line"
    narrative: "Russia and Ukraine signed an armistice along the front line"
    hazard: 0.14
    when: "crisis_open(invasion_2022) and year >= 2023 and variable(war_weariness) >= 0.4 + 0.2 * (hardness(RUS) + hardness(UKR))"
    do:
      - set: {flag: truce, to: true}
      - set: {flag: kyiv_open, to: true}
      - end_crisis: {of: invasion_2022}
      - end_crisis: {of: kursk_2024}
      - war_effort: {state: RUS, engaged: 0.35}
      - war_effort: {state: UKR, engaged: 0.7}
    source: "judgement: none by the end of 2025; one chance in seven a year says that this was not certain"

  line_of_contact:
    title: "Shots across the armistice line"
    narrative: "shooting resumed across the armistice line"
    after: armistice
    delay: 20
    crisis:
      kind: border_clash
      target: UKR
      aggressor: RUS
      intensity: {value: 0.3, range: [0.15, 0.45]}
      external: 1.0
      clarity: 0.5
      treaty_territory: false
      delimited: false
      decay: 0.02
    source: "judgement after the line of 2015"

# The real timeline hands these pieces over in its events, which this scenario replaces. No event here can change them.
map:
  pieces:
    UA-CRIMEA: {control: {2014-03-18: RUS}}
    UA-LUHANSK: {control: {2022-07-03: RUS}}
    UA-DONETSK: {control: {2022-09-30: RUS}}
    GE-ABKHAZIA: {control: {1993-09-30: null, 2008-08-26: RUS}}
    GE-SOUTH-OSSETIA: {control: {1992-06-24: null, 2008-08-26: RUS}}
    AZ-KARABAKH: {control: {1992-05-09: ARM, 2023-09-20: AZE}}
    AZ-AROUND-KARABAKH: {control: {1993-10-30: ARM, 2020-12-01: AZE}}
