# yaml-language-server: $schema=../scenario.schema.json
# The scripted crises: those that had their own causes and would have happened with or without a Union:
# Karabakh, the Tajik war, Afghanistan, poor valleys, stolen elections, earthquakes. Their days are the real ones. What could only come of
# the dissolution is left out. Intensity, outside hand and clarity as in real-timeline/crises.yaml, on the same scales.
# An attack that depends on whether the alliance is believed is `decided` by its author.

events:

  # --- war and its neighbours

  karabakh_1992:
    title: {en: "War for Karabakh: a republic of the Union against a member of the alliance", ru: "Война за Карабах: республика Союза против участника военного союза"}
    at: 1992-06-12
    requires: "affinity(ARM, AZE) < 0.2"
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: {value: 0.6, range: [0.45, 0.75]}, external: 1.0, clarity: 0.4, treaty_territory: false, delimited: false, until: 1994-05-12, unless: 'granted(karabakh_1992) >= "rapid_reaction_force"', decay: 0.01}
    do:
      - war_effort: {state: ARM, engaged: 0.5}
      - war_effort: {state: AZE, engaged: 0.5}
    source: "decisions.yaml karabakh_1992_94; 0.6 against 0.65 is a judgement: the Union's depots do not fall to either side"

  karabakh_peacekeepers_1994:
    title: {en: "Peacekeepers for Karabakh are proposed", ru: "Для Карабаха предложены миротворцы"}
    at: 1994-05-05
    requires: "crisis_open(karabakh_1992) and in_force(CSTO)"
    do:
      - offer_peacekeepers: {organisation: CSTO, crisis: karabakh_1992}
    source: "background, confidence high: Russian and CSCE plans for a force in 1994"

  karabakh_calm_1994:
    title: {en: "Ceasefire in Karabakh", ru: "Перемирие в Карабахе"}
    at: 1994-05-12
    do:
      - war_effort: {state: ARM, engaged: 0.2}
      - war_effort: {state: AZE, engaged: 0.15}
    source: "decisions.yaml karabakh_1992_94; shares are judgements"

  karabakh_again:
    title: {en: "Azerbaijan goes to war for Karabakh once more", ru: "Азербайджан снова воюет за Карабах"}
    hazard: 0.08
    when: "year >= 2010 and affinity(ARM, AZE) < 0.15 and (not member(AZE, CSTO))"
    occurs: decided
    decider: AZE
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: {value: 0.75, range: [0.6, 0.9]}, external: 1.0, clarity: 0.6, treaty_territory: false, delimited: false, decay: 0.08}
    source: "decisions.yaml karabakh_2020; the rate is a judgement: oil has paid for arms by 2010, one war in a dozen years"

  karabakh_spills_over:
    title: {en: "The war comes over the border of Armenia proper", ru: "Война переходит границу самой Армении"}
    after: karabakh_again
    delay: 30
    requires: "crisis_open(karabakh_again) and credibility(CSTO) < 0.55"
    occurs: decided
    decider: AZE
    crisis: {kind: aggression, target: ARM, aggressor: AZE, intensity: {value: 0.6, range: [0.5, 0.7]}, external: 1.0, clarity: 0.7, treaty_territory: true, delimited: false, decay: 0.2}
    source: "decisions.yaml armenia_sept_2022; that it follows within a month is a judgement"

  tajik_war_1992:
    title: {en: "Civil war in Tajikistan", ru: "Гражданская война в Таджикистане"}
    at: 1992-06-27
    requires: "stability(TJK) < 0.6"
    crisis: {kind: insurgency, target: TJK, aggressor: AFG, intensity: {value: 0.65, range: [0.5, 0.8]}, external: 0.4, clarity: 0.5, until: 1997-06-27, unless: 'granted(tajik_war_1992) >= "rapid_reaction_force"', decay: 0.01}
    source: "decisions.yaml tajik_civil_war; 0.65 against 0.75: the garrisons of the Union stay under one command (judgement)"

  tajik_peacekeepers_1993:
    title: {en: "The alliance considers peacekeepers for Tajikistan", ru: "Союз думает о миротворцах для Таджикистана"}
    at: 1993-09-27
    requires: "crisis_open(tajik_war_1992) and in_force(CSTO) and granted(tajik_war_1992) < \"peacekeepers\""
    do:
      - offer_peacekeepers: {organisation: CSTO, crisis: tajik_war_1992}
    source: "decisions.yaml tajik_civil_war: decided on 1993-09-24, then by the Commonwealth"

  panj_1993:
    title: {en: "Attack on the border posts at the Panj", ru: "Нападение на заставы на Пяндже"}
    at: 1993-07-13
    requires: "crisis_open(tajik_war_1992)"
    crisis: {kind: insurgency, target: TJK, aggressor: AFG, intensity: {value: 0.45, range: [0.3, 0.6]}, external: 0.8, clarity: 0.8, decay: 0.15}
    source: "decisions.yaml tajik_border_1993"

  abkhazia_1992:
    title: {en: "War in Abkhazia, outside the Union", ru: "Война в Абхазии, вне Союза"}
    at: 1992-08-14
    requires: "stability(GEO) < 0.7"
    crisis: {kind: insurgency, target: GEO, intensity: {value: 0.5, range: [0.35, 0.65]}, external: 0.45, clarity: 0.5, until: 1994-05-14, decay: 0.01}
    do:
      - shift: {grievance: [GEO, RUS], by: 0.10}
    source: "regimes.yaml GEO 1992-08-14; amounts are judgements"

  chechnya_1994:
    title: {en: "War in Chechnya", ru: "Война в Чечне"}
    at: 1994-12-11
    requires: "stability(RUS) < 0.75"
    do:
      - war_effort: {state: RUS, engaged: 0.20}
      - shift: {stability: RUS, by: -0.08}
    source: "regimes.yaml RUS; 0.20 against 0.25: judgement"

  chechnya_ends_1996:
    title: {en: "An armistice in Chechnya", ru: "Перемирие в Чечне"}
    after: chechnya_1994
    delay: 629
    do: [{war_effort: {state: RUS, engaged: 0.05}}]
    source: "regimes.yaml RUS (to August 1996)"

  taliban_1996:
    title: {en: "The Taliban take Kabul", ru: "Талибы берут Кабул"}
    at: 1996-09-27
    do:
      - shift: {affinity: [AFG, RUS], by: -0.40}
      - shift: {affinity: [AFG, TJK], by: -0.50}
      - shift: {affinity: [AFG, UZB], by: -0.40}
      - shift: {affinity: [AFG, KGZ], by: -0.30}
      - shift: {affinity: [AFG, KAZ], by: -0.30}
      - shift: {affinity: [AFG, IRN], by: -0.50}
      - shift: {boldness: AFG, by: 0.25}
    source: "regimes.yaml AFG; amounts as in real-timeline/pressures.yaml"

  batken_1999:
    title: {en: "Fighters of the Islamic Movement of Uzbekistan enter Batken", ru: "Боевики Исламского движения Узбекистана входят в Баткен"}
    at: 1999-08-22
    requires: "stability(KGZ) < 0.8"
    crisis: {kind: insurgency, target: KGZ, aggressor: AFG, intensity: {value: 0.58, range: [0.4, 0.7]}, external: 0.85, clarity: 0.75, until: 1999-10-25, decay: 0.05}
    source: "decisions.yaml batken_1999; 0.58 against 0.45 is a judgement: raids on a frontier of the Union are larger"

  batken_lighter_1999:
    title: {en: "The border service meets them in the passes", ru: "Их встречает на перевалах пограничная служба"}
    after: batken_1999
    delay: 3
    requires: "flag(border_service) and crisis_open(batken_1999)"
    do: [{intensify: {of: batken_1999, by: -0.10}}]
    source: "judgement: what one border service is worth"

  panj_2000:
    title: {en: "Taliban regulars cross the Panj", ru: "Регулярные части талибов переходят Пяндж"}
    at: 2000-09-10
    requires: "affinity(AFG, TJK) < 0.2 and fired(taliban_1996)"
    occurs: decided
    decider: AFG
    crisis: {kind: aggression, target: TJK, aggressor: AFG, intensity: {value: 0.6, range: [0.45, 0.75]}, external: 0.95, clarity: 0.85, treaty_territory: true, decay: 0.10}
    source: "judgement: Taloqan fell on 5 September 2000 (background); that they went on is this world's, and depends on whether the alliance is believed"

  kabul_2001:
    title: {en: "The Taliban lose Kabul", ru: "Талибы теряют Кабул"}
    at: 2001-11-13
    do:
      - shift: {affinity: [AFG, RUS], by: 0.30}
      - shift: {affinity: [AFG, TJK], by: 0.40}
      - shift: {affinity: [AFG, UZB], by: 0.30}
      - shift: {boldness: AFG, by: -0.3}
      - war_effort: {state: USA, engaged: 0.15}
    source: "regimes.yaml AFG; amounts are judgements"

  manas_2001:
    title: {en: "The United States ask for the air base at Manas", ru: "Соединённые Штаты просят авиабазу в Манасе"}
    at: 2001-12-14
    requires: "not member(KGZ, USS) or affinity(RUS, USA) > -0.5"
    do:
      - ask_base: {base: manas}
    source: "decisions.yaml us_bases_2001: the host decides"

  manas_closes_2014:
    title: {en: "The United States hand Manas back", ru: "Соединённые Штаты возвращают Манас"}
    at: 2014-06-03
    do: [{base: {base: manas, state: close}}]
    source: "decisions.yaml us_bases_2001"

  taliban_2021:
    title: {en: "The Taliban take Kabul again", ru: "Талибы снова берут Кабул"}
    at: 2021-08-15
    do:
      - shift: {affinity: [AFG, TJK], by: -0.50}
      - shift: {affinity: [AFG, RUS], by: -0.10}
      - shift: {boldness: AFG, by: 0.15}
      - war_effort: {state: USA, engaged: 0.05}
    source: "regimes.yaml AFG; amounts are judgements"

  tajik_border_2021:
    title: {en: "Fugitives and fighters at the Tajik border", ru: "Беженцы и боевики у таджикской границы"}
    at: 2021-07-06
    requires: "affinity(TJK, AFG) < 0.7"
    crisis: {kind: insurgency, target: TJK, aggressor: AFG, intensity: {value: 0.4, range: [0.25, 0.55]}, external: 0.8, clarity: 0.75, decay: 0.05}
    source: "decisions.yaml tajik_afghan_2021"

  vorukh_2021:
    title: {en: "Kyrgyz and Tajik republics fight over the water of Vorukh", ru: "Кыргызская и таджикская республики дерутся за воду Воруха"}
    at: 2021-04-28
    requires: "affinity(KGZ, TJK) < 0.6"
    crisis: {kind: border_clash, target: KGZ, aggressor: TJK, intensity: {value: 0.35, range: [0.25, 0.5]}, external: 1.0, clarity: 0.35, treaty_territory: true, delimited: false, until: 2021-05-03, decay: 0.0}
    source: "decisions.yaml kyrgyz_tajik_2021; 0.35 against 0.40: judgement, the border is an inner one"

  # --- terror and traffic: rarer where intelligence is shared, lighter where the border is one

  terror_alone:
    title: {en: "Bombs in Tashkent's neighbourhood: the services had not talked to each other", ru: "Взрывы под Ташкентом: спецслужбы друг с другом не говорили"}
    hazard: 0.12
    when: "not flag(intelligence_shared)"
    once: false
    cooldown: 300
    crisis: {kind: terror, target: KGZ, aggressor: AFG, intensity: {value: 0.5, range: [0.3, 0.7]}, external: 0.6, clarity: 0.7, decay: 0.35}
    source: "hazards.yaml terror_events_in_regimes_yaml: 0.0202 a state-year for six states; doubling without sharing, and laid on one state, are judgements"

  terror_in_spite:
    title: {en: "A bomb that the shared files did not foresee", ru: "Взрыв, которого не предвидели и общие папки"}
    hazard: 0.05
    when: "flag(intelligence_shared)"
    once: false
    cooldown: 300
    crisis: {kind: terror, target: KAZ, aggressor: AFG, intensity: {value: 0.4, range: [0.2, 0.6]}, external: 0.5, clarity: 0.7, decay: 0.35}
    source: "as terror_alone: less than half as often (judgement)"

  traffic_1995:
    title: {en: "The northern route opens: opium over the Pamirs", ru: "Открывается северный путь: опиум через Памир"}
    at: 1995-04-10
    crisis: {kind: trafficking, target: TJK, aggressor: AFG, intensity: {value: 0.45, range: [0.3, 0.6]}, external: 0.9, clarity: 0.7, decay: 0.02}
    source: "decisions.yaml channel_2005; background for the route of the 1990s"

  traffic_2005:
    title: {en: "Record harvests: heroin on the northern route", ru: "Небывалый урожай: героин на северном пути"}
    at: 2005-10-03
    requires: "in_force(CSTO)"
    crisis: {kind: trafficking, target: TJK, aggressor: AFG, intensity: {value: 0.6, range: [0.45, 0.75]}, external: 0.9, clarity: 0.8, decay: 0.03}
    source: "decisions.yaml channel_2005: nine tonnes in the year; intensity is a judgement"

  # --- disasters

  suusamyr_1992:
    title: {en: "Earthquake in the Suusamyr valley", ru: "Землетрясение в Суусамырской долине"}
    at: 1992-08-19
    crisis: {kind: disaster, target: KGZ, intensity: {value: 0.45, range: [0.3, 0.6]}, clarity: 0.9, decay: 0.15}
    source: "background, confidence high: magnitude 7.3, some 75 dead; before there is a force"

  mailuu_suu_1998:
    title: {en: "Floods and slides above the uranium tailings of Mailuu-Suu", ru: "Паводки и оползни над урановыми хвостами Майлуу-Суу"}
    at: 1998-05-14
    crisis: {kind: disaster, target: KGZ, intensity: {value: 0.6, range: [0.45, 0.75]}, clarity: 0.9, decay: 0.12}
    source: "background, confidence medium; intensity is a judgement"

  nura_2008:
    title: {en: "Earthquake at Nura in the Alay", ru: "Землетрясение в Нуре на Алае"}
    at: 2008-10-05
    crisis: {kind: disaster, target: KGZ, intensity: {value: 0.58, range: [0.4, 0.7]}, clarity: 0.9, decay: 0.12}
    source: "background, confidence high: 75 dead; intensity is a judgement"

  floods_2024:
    title: {en: "The Ural and the Ishim burst their banks", ru: "Урал и Ишим выходят из берегов"}
    at: 2024-04-05
    crisis: {kind: disaster, target: KAZ, intensity: {value: 0.65, range: [0.5, 0.8]}, clarity: 0.95, decay: 0.12}
    source: "background, confidence high: more than 100,000 people moved; intensity is a judgement"

  # --- the street. Each lasts as long as it did on record: what this scenario asks is who comes, not whether a crowd wins in three days.

  bishkek_2005:
    title: {en: "The Tulip revolt in Kyrgyzstan", ru: "Тюльпановая революция в Кыргызстане"}
    at: 2005-03-20
    requires: "stability(KGZ) < 0.7"
    crisis: {kind: unrest, target: KGZ, intensity: {value: 0.55, range: [0.4, 0.7]}, external: 0.1, clarity: 0.6, until: 2005-03-27, decay: 0.3, fire: 0.02}
    source: "regimes.yaml KGZ events 2005-03-24: the president fled, and hardly anybody died"

  andijan_2005:
    title: {en: "Uprising in Andijan", ru: "Восстание в Андижане"}
    at: 2005-05-13
    crisis: {kind: unrest, target: UZB, intensity: {value: 0.6, range: [0.45, 0.75]}, external: 0.2, clarity: 0.4, until: 2005-05-20, decay: 0.35}
    do:
      - shift: {affinity: [UZB, USA], by: -0.30}
    source: "regimes.yaml UZB 2005-05-13; amounts are judgements"

  osh_2010:
    title: {en: "Ethnic violence in Osh and Jalal-Abad", ru: "Межэтническое насилие в Оше и Джалал-Абаде"}
    at: 2010-06-11
    requires: "stability(KGZ) < 0.7"
    crisis: {kind: unrest, target: KGZ, intensity: {value: 0.7, range: [0.55, 0.85]}, external: 0.1, clarity: 0.6, until: 2010-06-20, decay: 0.35}
    source: "decisions.yaml kyrgyz_june_2010: about 470 dead"

  zhanaozen_2011:
    title: {en: "Zhanaozen: oil workers shot on the square", ru: "Жанаозен: на площади застрелены нефтяники"}
    at: 2011-12-16
    requires: "stability(KAZ) < 0.9"
    crisis: {kind: unrest, target: KAZ, intensity: {value: 0.4, range: [0.25, 0.55]}, external: 0.05, clarity: 0.6, until: 2011-12-20, decay: 0.35}
    source: "regimes.yaml KAZ 2011"

  minsk_2020:
    title: {en: "Minsk fills with people after an election", ru: "После выборов Минск заполняется людьми"}
    at: 2020-08-09
    requires: "member(BLR, CSTO) or member(BLR, USS)"
    crisis: {kind: unrest, target: BLR, intensity: {value: 0.6, range: [0.45, 0.75]}, external: 0.15, clarity: 0.6, until: 2020-10-01, decay: 0.15, fire: 0.05}
    source: "regimes.yaml BLR events 2020-08-09: beatings and arrests, four dead"

  almaty_2022:
    title: {en: "Unrest in Almaty", ru: "Беспорядки в Алма-Ате"}
    at: 2022-01-04
    requires: "stability(KAZ) < 0.9"
    crisis: {kind: unrest, target: KAZ, intensity: {value: 0.8, range: [0.7, 0.9]}, external: 0.35, clarity: 0.6, until: 2022-01-19, decay: 0.35}
    source: "decisions.yaml kazakhstan_2022"

  rights_after_bishkek_2005:
    title: {en: "Lawyers and newspapers: foreign soldiers guarded Bishkek against its own people", ru: "Адвокаты и газеты: чужие солдаты охраняли Бишкек от его же жителей"}
    when: "granted(bishkek_2005) >= \"peacekeepers\""
    do:
      - shift: {legitimacy: KGZ, by: -0.08}
      - shift: {opinion: [KGZ, CSTO], by: -0.06}
      - shift: {opinion: [ARM, CSTO], by: -0.03}
      - shift: {opinion: [RUS, CSTO], by: -0.02}
      - shift: {affinity: [KGZ, RUS], by: 0.04}
      - shift: {affinity: [KGZ, USA], by: -0.05}
      - shift: {variable: own_KGZ, by: -0.06}
      - shift: {variable: domestic_interventions, by: 1}
    source: "an encyclopedia of alternate history: civil-society groups on help in suppressing dissent; amounts are judgements. The weekly cost in standing is the engine's own"

  rights_after_osh_2010:
    title: {en: "Lawyers and newspapers: foreign soldiers guarded Osh against its own people", ru: "Адвокаты и газеты: чужие солдаты охраняли Ош от его же жителей"}
    when: "granted(osh_2010) >= \"peacekeepers\""
    do:
      - shift: {legitimacy: KGZ, by: -0.08}
      - shift: {opinion: [KGZ, CSTO], by: -0.06}
      - shift: {opinion: [ARM, CSTO], by: -0.03}
      - shift: {opinion: [RUS, CSTO], by: -0.02}
      - shift: {affinity: [KGZ, RUS], by: 0.04}
      - shift: {affinity: [KGZ, USA], by: -0.05}
      - shift: {variable: own_KGZ, by: -0.06}
      - shift: {variable: domestic_interventions, by: 1}
    source: "an encyclopedia of alternate history: civil-society groups on help in suppressing dissent; amounts are judgements. The weekly cost in standing is the engine's own"

  rights_after_zhanaozen_2011:
    title: {en: "Lawyers and newspapers: foreign soldiers guarded Zhanaozen against its own people", ru: "Адвокаты и газеты: чужие солдаты охраняли Жанаозен от его же жителей"}
    when: "granted(zhanaozen_2011) >= \"peacekeepers\""
    do:
      - shift: {legitimacy: KAZ, by: -0.08}
      - shift: {opinion: [KAZ, CSTO], by: -0.06}
      - shift: {opinion: [ARM, CSTO], by: -0.03}
      - shift: {opinion: [RUS, CSTO], by: -0.02}
      - shift: {affinity: [KAZ, RUS], by: 0.04}
      - shift: {affinity: [KAZ, USA], by: -0.05}
      - shift: {variable: own_KAZ, by: -0.06}
      - shift: {variable: domestic_interventions, by: 1}
    source: "an encyclopedia of alternate history: civil-society groups on help in suppressing dissent; amounts are judgements. The weekly cost in standing is the engine's own"

  rights_after_minsk_2020:
    title: {en: "Lawyers and newspapers: foreign soldiers guarded Minsk against its own people", ru: "Адвокаты и газеты: чужие солдаты охраняли Минск от его же жителей"}
    when: "granted(minsk_2020) >= \"peacekeepers\""
    do:
      - shift: {legitimacy: BLR, by: -0.08}
      - shift: {opinion: [BLR, CSTO], by: -0.06}
      - shift: {opinion: [ARM, CSTO], by: -0.03}
      - shift: {opinion: [RUS, CSTO], by: -0.02}
      - shift: {affinity: [BLR, RUS], by: 0.04}
      - shift: {affinity: [BLR, USA], by: -0.05}
      - shift: {variable: own_BLR, by: -0.06}
      - shift: {variable: domestic_interventions, by: 1}
    source: "an encyclopedia of alternate history: civil-society groups on help in suppressing dissent; amounts are judgements. The weekly cost in standing is the engine's own"

  rights_after_almaty_2022:
    title: {en: "Lawyers and newspapers: foreign soldiers guarded Almaty against its own people", ru: "Адвокаты и газеты: чужие солдаты охраняли Алма-Ату от её же жителей"}
    when: "granted(almaty_2022) >= \"peacekeepers\""
    do:
      - shift: {legitimacy: KAZ, by: -0.08}
      - shift: {opinion: [KAZ, CSTO], by: -0.06}
      - shift: {opinion: [ARM, CSTO], by: -0.03}
      - shift: {opinion: [RUS, CSTO], by: -0.02}
      - shift: {affinity: [KAZ, RUS], by: 0.04}
      - shift: {affinity: [KAZ, USA], by: -0.05}
      - shift: {variable: own_KAZ, by: -0.06}
      - shift: {variable: domestic_interventions, by: 1}
    source: "an encyclopedia of alternate history: civil-society groups on help in suppressing dissent; amounts are judgements. The weekly cost in standing is the engine's own"

  rights_after_andijan_2005:
    title: {en: "Lawyers and newspapers: foreign soldiers guarded Andijan against its own people", ru: "Адвокаты и газеты: чужие солдаты охраняли Андижан от его же жителей"}
    when: "granted(andijan_2005) >= \"peacekeepers\""
    do:
      - shift: {legitimacy: UZB, by: -0.08}
      - shift: {opinion: [UZB, CSTO], by: -0.06}
      - shift: {opinion: [ARM, CSTO], by: -0.03}
      - shift: {opinion: [RUS, CSTO], by: -0.02}
      - shift: {affinity: [UZB, RUS], by: 0.04}
      - shift: {affinity: [UZB, USA], by: -0.05}
      - shift: {variable: own_UZB, by: -0.06}
      - shift: {variable: domestic_interventions, by: 1}
    source: "an encyclopedia of alternate history: civil-society groups on help in suppressing dissent; amounts are judgements. The weekly cost in standing is the engine's own"
