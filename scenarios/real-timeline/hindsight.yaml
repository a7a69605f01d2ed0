# yaml-language-server: $schema=../scenario.schema.json
# Relations that the coding rule misses, corrected with hindsight (CODING.md). By the rule alone, Russia stands at 0.90 with
# Armenia and
# at 0.05 with Azerbaijan in September 2022, and Belarus at 0.08 with Azerbaijan. The amounts follow the rule's own weights for a
# treaty
# (0.25) and for lasting arms supplies (0.10), but the events were chosen knowing how the members then answered Armenia.

events:

  moscow_yerevan_2018:
    title: "Moscow distrusts the Armenian government that came from the street"
    in_article: false
    at: 2018-08-01
    if: "fired(pashinyan_2018) and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and loyalty(ARM) < 0.5"
    do:
      - shift: {affinity: [RUS, ARM], by: -0.25, lasting: true}
    source: "background: Moscow objected to the charges against Kocharyan and Khachaturov on 2018-07-31; corrected with hindsight"

  minsk_baku_2018:
    title: "Belarus sells Azerbaijan rocket launchers, and the two presidents draw close"
    narrative: "Belarus sold rocket launchers to Azerbaijan, Armenia's enemy"
    at: 2018-06-11
    if: "affinity(BLR, AZE) > -0.2 and on_course(BLR) and on_course(AZE)"
    do:
      - shift: {affinity: [BLR, AZE], by: 0.35, lasting: true}
    source: "background: Polonez launchers shown on 2018-06-11, state visit in November; corrected with hindsight"

  minsk_yerevan_2018:
    title: "Belarus and Armenia quarrel over the post of Secretary General"
    in_article: false
    at: 2018-11-08
    if: "fired(secgen_crisis_2018) and status(BLR, CSTO) == 'member' and on_course(BLR) and fact(alliance)"
    do:
      - shift: {affinity: [ARM, BLR], by: -0.25, lasting: true}
    source: "decisions.yaml secgen_crisis_2018; corrected with hindsight"

  moscow_baku_2022:
    title: "Russia and Azerbaijan declare themselves allies"
    narrative: "Russia and Azerbaijan declared themselves allies"
    at: 2022-02-22
    if: >-
      affinity(RUS, AZE) > -0.2 and turn(RUS) < 0.5 and on_course(AZE) and not at_war(ARM, AZE) and not disputed(AZE, RUS)
      and not at_war(AZE, RUS)
    do:
      - shift: {affinity: [RUS, AZE], by: 0.25, lasting: true}
    source: "background: declaration on allied interaction of 2022-02-22; corrected with hindsight"
