# yaml-language-server: $schema=../scenario.schema.json
# Troubles in the south, and what troops sent against a crowd cost. Only the two earthquakes keep their real dates.
# Living history adds the wars, risings and coups that follow from each state's own situation.

events:

  tajik-war:
    title: {en: "Civil war in Tajikistan", ru: "Гражданская война в Таджикистане"}
    hazard: {per_year: 0.2, times: "1 + back_pay(dushanbe-division) + 3 * variable(inflation)"}
    when: "year < 2000 and stability(TJK) < 0.6 and (not commands(UNI, dushanbe-division) or funded(union) < 0.95)"
    crisis: {kind: insurgency, target: TJK, aggressor: AFG, intensity: 0.5, external: 0.4, clarity: 0.5, men: 4000, decay: 0.02}

  tajik-peace:
    title: {en: "Exhausted, the Tajik sides sign a peace", ru: "Измотанные таджикские стороны подписывают мир"}
    after: tajik-war
    delay: 1800
    requires: "crisis_open(tajik-war)"
    do: [{end_crisis: {of: tajik-war}}]

  kabul-falls:
    title: {en: "The Taliban take Kabul", ru: "Талибы берут Кабул"}
    hazard: 0.25
    when: "year >= 1995"
    do:
      - shift: {affinity: [AFG, RUS], by: -0.4}
      - shift: {affinity: [AFG, TJK], by: -0.5}
      - shift: {affinity: [AFG, UZB], by: -0.4}
      - shift: {affinity: [AFG, KGZ], by: -0.3}
      - shift: {boldness: AFG, by: 0.25}
      - shift: {variable: goodwill, by: 0.03}

  mountain-raid:
    title: {en: "Fighters from Afghanistan cross the passes into Batken", ru: "Боевики из Афганистана идут через перевалы в Баткен"}
    hazard: 0.15
    when: "fired(kabul-falls) and month >= 6 and month <= 9"
    once: false
    cooldown: 3000
    crisis: {kind: insurgency, target: KGZ, aggressor: AFG, aim: raid, men: 1000, intensity: 0.58, external: 0.85, clarity: 0.75, decay: 0.05}
  raid-met:
    title: {en: "The border service meets them in the passes", ru: "Их встречает на перевалах пограничная служба"}
    after: mountain-raid
    delay: 3
    once: false
    requires: "flag(border_service) and crisis_open(mountain-raid)"
    do: [{intensify: {of: mountain-raid, by: -0.10}}]

  panj-crossing:
    title: {en: "Taliban regulars cross the Panj", ru: "Регулярные части талибов переходят Пяндж"}
    hazard: 0.1
    when: "fired(kabul-falls) and days_since(kabul-falls) < 3000 and not commands(UNI, dushanbe-division)"
    occurs: decided
    decider: AFG
    crisis: {kind: aggression, target: TJK, aggressor: AFG, intensity: 0.6, external: 0.95, clarity: 0.85, decay: 0.10}

  opium-route:
    title: {en: "A record opium harvest moves north over the Pamirs", ru: "Небывалый урожай опиума идёт на север через Памир"}
    hazard: 0.1
    when: "year >= 1997 and in_force(CSTO)"
    crisis: {kind: trafficking, target: TJK, aggressor: AFG, intensity: 0.6, external: 0.9, clarity: 0.8, decay: 0.03}

  terror_alone:
    title: {en: "Bombs in Osh: the security services had not shared their files", ru: "Взрывы в Оше: спецслужбы не поделились сведениями"}
    hazard: 0.06
    when: "not flag(intelligence_shared)"
    once: false
    cooldown: 900
    crisis: {kind: terror, target: KGZ, aggressor: AFG, intensity: 0.5, external: 0.6, clarity: 0.7, decay: 0.35}
  terror_in_spite:
    title: {en: "Bombs in Kazakhstan, despite the allies' shared intelligence", ru: "Взрывы в Казахстане, несмотря на обмен разведданными"}
    hazard: 0.02
    when: "flag(intelligence_shared)"
    once: false
    cooldown: 900
    crisis: {kind: terror, target: KAZ, aggressor: AFG, intensity: 0.4, external: 0.5, clarity: 0.7, decay: 0.35}

  suusamyr_1992:
    title: {en: "Earthquake in the Suusamyr valley", ru: "Землетрясение в Суусамырской долине"}
    at: 1992-08-19
    crisis: {kind: disaster, target: KGZ, intensity: 0.45, clarity: 0.9, decay: 0.15}
  nura_2008:
    title: {en: "Earthquake at Nura in the Alay", ru: "Землетрясение в Нуре на Алае"}
    at: 2008-10-05
    crisis: {kind: disaster, target: KGZ, intensity: 0.58, clarity: 0.9, decay: 0.12}

  rights-groups:
    for: [BLR, KAZ, KGZ, TJK, UZB]
    title: {en: "Rights groups accuse the allies' troops in {it} of guarding a government against its people", ru: "{it}: правозащитники обвиняют союзные войска в том, что те охраняют власть от народа"}
    on: {what: crisis_ended, state: it, kind: unrest}
    once: false
    requires: "troops_hosted(it) > 0"
    do:
      - shift: {legitimacy: it, by: -0.08}
      - shift: {opinion: [it, CSTO], by: -0.06}
      - shift: {opinion: [it, USS], by: -0.04}
      - shift: {affinity: [it, USA], by: -0.05}
      - shift: {variable: domestic_interventions, by: 1}
