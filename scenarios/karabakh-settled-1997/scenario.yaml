# yaml-language-server: $schema=../scenario.schema.json
# One change: the peace plan of 1997 is signed, and the president who accepted it stays in office.
format: 9
id: karabakh-settled-1997
title: "Karabakh settled in 1997"
summary: >-
  Armenia and Azerbaijan sign the Minsk Group's peace plan, Turkey opens its border, and Levon Ter-Petrosyan is not forced out.
extends: real-timeline
diverges: 1997-12-18
replace: [expect]
briefing: >-
  As the real timeline until December 1997. Then Armenia and Azerbaijan make peace. If it lasts, the alliance is spared the war
  that it failed to answer.
events:
  karabakh_peace_1997:
    title: "Armenia and Azerbaijan sign a peace over Karabakh; Turkey opens its border"
    narrative: "Armenia and Azerbaijan signed a peace over Karabakh, and Turkey opened its border"
    at: 1997-12-18
    do:
      - settle: {between: [ARM, AZE]}
      - settle: {between: [ARM, TUR]}
      - cancel: {event: kocharian_1998}
    source: >-
      this scenario's change; the plan of 1997 and the OSCE meeting in Copenhagen on this date are model-labelled from memory
measures:
  war_of_2020: {title: "The war of 2020 over Karabakh, on any date", unit: share, expression: "fired(karabakh_2020)"}
  attack_of_2022: {title: "The attack of 2022 on Armenia, on any date", unit: share, expression: "fired(armenia_sept_2022)"}
  armenia_takes_part:
    title: "Armenia takes full part in the alliance at the end"
    unit: share
    expression: "status(ARM, CSTO) == \"member\""

# Found in 400 runs: real timeline in brackets.
expect:
  no_war_in_2020: {measure: war_of_2020, at_most: 0.15}                    # 0 (1)
  no_attack_in_2022: {measure: attack_of_2022, at_most: 0.15}              # 0 (0.97)
  armenia_stays: {measure: armenia_takes_part, at_least: 0.85}             # 1 (0.32)
  armenians_still_support: {measure: armenian_support_2024, at_least: 0.33}  # 0.43 (0.22)
  azerbaijan_leaves_as_before: {measure: azerbaijan_2000, at_most: 0.25}   # 0.03 (0.01)
  almaty_as_before: {measure: troops_to_almaty, at_least: 0.50}            # 0.85 (0.84)
