# yaml-language-server: $schema=../scenario.schema.json
# The war in Ukraine, as a fact that the player can neither prevent nor command, and the invented attack that it brings home.

events:
  donbas_line_freezes:
    title: "The ceasefire of July 2020 stills the line in the Donbas"
    narrative: "a new ceasefire stilled the front in the Donbas"
    at: 2020-07-27
    if: "crisis_open(donbas_2014)"
    do: [{end_crisis: {of: donbas_2014}}]
    source: "assumption: it ends the fight, so that the player has no orders to give there"
  ukraine_2022:
    title: "Russia invades Ukraine"
    narrative: "Russia launched a full-scale invasion of Ukraine"
    at: 2022-02-24
    do:
      - war_effort: {state: RUS, engaged: 0.6}
      - war_effort: {state: UKR, engaged: 0.95}
      - shift: {affinity: [RUS, UKR], by: -0.2}
      - shift: {affinity: [BLR, UKR], by: -0.3}
    source: "real-timeline's invasion"
  # article4: ignore[seizure-without-crisis] the invasion is not fought on the map
  luhansk_2022:
    title: "Russia takes the last large town of the Luhansk region"
    narrative: "Russia took the last large town of the Luhansk region"
    at: 2022-07-03
    do: [{occupy: {piece: UA-LUHANSK, by: RUS}}]
    source: "as in real-timeline"
  mobilisation_2022: {if: "fired(ukraine_2022)"}
  wagner_2023: {if: "fired(ukraine_2022) and engaged(RUS) > 0.3"}
  # article4: ignore[seizure-without-crisis] the invasion is not fought on the map
  donetsk_2022:
    title: "Russia declares four regions of Ukraine annexed"
    narrative: "Russia declared four regions of Ukraine annexed"
    at: 2022-09-30
    do: [{occupy: {piece: UA-DONETSK, by: RUS}}]
    source: "as in real-timeline"
  moscow_needs_friends:
    do:
      - shift: {stance: [RUS, ARM], by: 6.0}
      - shift: {stance: [ARM, RUS], by: 0.3}
      - shift: {stance: [BLR, RUS], by: 0.35}
      - shift: {stance: [KAZ, RUS], by: 0.1}
      - shift: {stance: [KGZ, RUS], by: 0.55}
      - shift: {stance: [TJK, RUS], by: 0.5}
  allies_fear_defeat:
    title: "Russia's allies begin to fear its defeat"
    narrative: "Russia's allies began to fear its defeat"
    after: mobilisation_2022
    do:
      - shift: {stance: [ARM, RUS], by: 0.2}
      - shift: {stance: [BLR, RUS], by: 0.2}
      - shift: {stance: [KAZ, RUS], by: 0.2}
      - shift: {stance: [KGZ, RUS], by: 0.2}
      - shift: {stance: [TJK, RUS], by: 0.2}
    source: "assumption: it offsets what the autumn takes from their will to help, so that the odds shown before it stay true"
  armenia_sept_2022:
    crisis: {men: 4200, clarity: 1.0}
  prague_ceasefire: {at: 2022-10-06, source: "invented, on the day of the Prague meeting"}  # before Russia's own war
  valuyki_2022:
    title: "Ukraine strikes back towards Valuyki"
    narrative: "Ukraine struck back across the Russian border, towards Valuyki"
    at: 2022-11-07
    crisis:
      kind: aggression
      target: RUS
      by: UKR
      intensity: 0.6
      external: 1.0
      clarity: 0.6
      delimited: false
      self_inflicted: true
      enough: 1.0
      men: 5000
      troops: conscripts
      cause: 0.75
      holders: 1400
      loyalty: 0.75  # refused offers can break an army that is losing
      places:  # one junction: the roads fork at Valuyki, so its fall doubles the front
        urazovo: {kind: town, name: Urazovo, at: [38.05, 50.08], worth: 0.15, cover: 1.2, km: 12}
        valuyki: {kind: town, name: Valuyki, at: [38.10, 50.21], worth: 0.4, cover: 1.4, behind: urazovo}
        volokonovka: {kind: town, name: Volokonovka, at: [37.86, 50.48], worth: 0.15, cover: 1.6, behind: valuyki}
        novy-oskol: {kind: town, name: Novy Oskol, at: [37.87, 50.76], worth: 0.2, cover: 2.5, behind: volokonovka}
        veydelevka: {kind: town, name: Veydelevka, at: [38.45, 50.15], worth: 0.1, cover: 1.3, behind: valuyki}
    source: "invented, after the Kharkiv offensive of September 2022 and the Kursk incursion of 2024; the sizes are assumptions"
  valuyki_mud:
    title: "Mud ends the fighting around Valuyki"
    narrative: "mud ended the fighting around Valuyki"
    at: 2022-12-26
    if: "crisis_open(valuyki_2022)"
    do: [{end_crisis: {of: valuyki_2022}}]
    source: "invented"
