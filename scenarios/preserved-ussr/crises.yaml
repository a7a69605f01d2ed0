# yaml-language-server: $schema=../scenario.schema.json
# Troubles in the south, and what troops sent against a crowd cost. Here only the two earthquakes keep their real dates.
# Living history adds the wars, risings and coups that follow from each state's own situation.

events:

  tajik-war:
    title: "Civil war in Tajikistan"
    narrative: "civil war broke out in Tajikistan, whose rebels were supplied from Afghanistan"
    hazard: {per_year: 0.2, times: "min(20, 1 + back_pay(dushanbe-division) + 3 * variable(inflation))"}
    when: "year < 2000 and stability(TJK) < 0.6 and (not commands(UNI, dushanbe-division) or funded(union) < 0.95)"
    crisis: {kind: insurgency, target: TJK, aggressor: AFG, intensity: 0.5, external: 0.4, clarity: 0.5, men: 4000, decay: 0.02}

  tajik-peace:
    title: "Exhausted, the Tajik sides sign a peace"
    narrative: "the exhausted sides in Tajikistan agreed to talk"
    after: tajik-war
    delay: 1800
    if: "crisis_open(tajik-war)"
    do: [{end_crisis: {of: tajik-war}}]

  kabul-falls:
    title: "The Taliban take Kabul"
    narrative: "the Taliban took Kabul, which brought a new threat to the southern frontier"
    hazard: 0.25
    when: "year >= 1995"
    do:
      - leader: {state: AFG, stability: 0, how: ousted, regime: party, born: 1960, name: Mullah Omar}
      - shift: {affinity: [AFG, RUS], by: -0.4}
      - shift: {affinity: [AFG, TJK], by: -0.5}
      - shift: {affinity: [AFG, UZB], by: -0.4}
      - shift: {affinity: [AFG, KGZ], by: -0.3}
      - shift: {boldness: AFG, by: 0.25}
      - shift: {variable: goodwill, by: 0.03}

  mountain-raid:
    title: "Fighters from Afghanistan cross the passes into Batken"
    narrative: "fighters from Afghanistan crossed the passes into Batken, in Kyrgyzstan"
    hazard: 0.15
    when: "fired(kabul-falls) and month >= 6 and month <= 9"
    once: false
    cooldown: 3000
    crisis:
      kind: insurgency
      target: KGZ
      aggressor: AFG
      aim: raid
      men: 1000
      intensity: 0.58
      external: 0.85
      clarity: 0.75
      decay: 0.05
  raid-met:
    title: "The border service meets them in the passes"
    narrative: "the border service met them in the passes"
    after: mountain-raid
    delay: 3
    once: false
    if: "flag(border_service) and (member(KGZ, USS) or allied(KGZ, RUS)) and crisis_open(mountain-raid)"
    do: [{intensify: {of: mountain-raid, by: -0.10}}]

  panj-crossing:
    title: "Taliban regulars cross the Panj"
    narrative: "Taliban regulars crossed the Panj into Tajikistan"
    hazard: 0.1
    when: >-
      fired(kabul-falls) and days_since(kabul-falls) < 3000 and not commands(UNI, dushanbe-division) and regime(AFG) == 'party'
      and hardness(AFG) > -0.5
    occurs: decided
    decider: AFG
    crisis: {kind: aggression, target: TJK, aggressor: AFG, intensity: 0.6, external: 0.95, clarity: 0.85,
             delimited: true, decay: 0.10}

  opium-route:
    title: "A record opium harvest moves north over the Pamirs"
    narrative: "a record opium harvest began to move north over the Pamirs"
    hazard: 0.1
    when: "year >= 1997 and in_force(CSTO)"
    crisis: {kind: trafficking, target: TJK, aggressor: AFG, intensity: 0.6, external: 0.9, clarity: 0.8, decay: 0.03}

  terror_alone:
    title: "Bombs in Kyrgyzstan: the security services had not shared their files"
    narrative: "bombs exploded in Kyrgyzstan, where the security services had failed to share their files"
    hazard: 0.06
    when: "not flag(intelligence_shared)"
    once: false
    cooldown: 900
    crisis: {kind: terror, target: KGZ, aggressor: AFG, intensity: 0.5, external: 0.6, clarity: 0.7, decay: 0.35}
  terror_in_spite:
    title: "Bombs in Kazakhstan, despite the allies' shared intelligence"
    narrative: "bombs exploded in Kazakhstan, although the allies had pooled their intelligence"
    presumes: "fact(alliance) and member(KAZ, CSTO)"
    plain_title: "Bombs in Kazakhstan"
    hazard: 0.02
    when: "flag(intelligence_shared)"
    once: false
    cooldown: 900
    crisis: {kind: terror, target: KAZ, aggressor: AFG, intensity: 0.4, external: 0.5, clarity: 0.7, decay: 0.35}

  suusamyr_1992:
    title: "Earthquake in the Suusamyr valley"
    narrative: "an earthquake struck the Suusamyr valley in Kyrgyzstan"
    at: 1992-08-19
    crisis: {kind: disaster, target: KGZ, intensity: 0.45, clarity: 0.9, external: 0.0, decay: 0.15}
  nura_2008:
    title: "Earthquake at Nura in the Alay"
    narrative: "an earthquake destroyed the Kyrgyz village of Nura"
    at: 2008-10-05
    crisis: {kind: disaster, target: KGZ, intensity: 0.58, clarity: 0.9, external: 0.0, decay: 0.12}

  rights-groups:
    for: [BLR, KAZ, KGZ, TJK, UZB]
    title: "Rights groups accuse the allies' troops in {it} of guarding a government against its people"
    narrative: "human rights groups accused the allied troops in {it} of guarding a government against its people"
    presumes: "fact(alliance)"
    plain_title: "Rights groups accuse foreign troops in {it} of guarding a government against its people"
    on: {what: crisis_ended, state: it, kind: unrest}
    once: false
    if: "troops_hosted(it) > 0"
    do:
      - shift: {legitimacy: it, by: -0.08}
      - shift: {opinion: [it, CSTO], by: -0.06}
      - shift: {opinion: [it, USS], by: -0.04}
      - shift: {affinity: [it, USA], by: -0.05}
      - shift: {variable: domestic_interventions, by: 1}
