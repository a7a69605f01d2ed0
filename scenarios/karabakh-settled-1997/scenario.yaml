# yaml-language-server: $schema=../scenario.schema.json
# One change: the peace plan of 1997 is signed, and the president who accepted it stays in office.
format: 3
id: karabakh-settled-1997
title: {en: "Karabakh settled in 1997", ru: "Карабахский мир 1997 года"}
summary:
  en: "Armenia and Azerbaijan sign the Minsk Group's peace plan, Turkey opens its border, and Levon Ter-Petrosyan is not forced out."
  ru: "Армения и Азербайджан подписывают мирный план Минской группы, Турция открывает границу, а Левон Тер-Петросян остаётся у власти."
extends: real-timeline
replace: [expect]
briefing:
  en: "As the real timeline until December 1997. Then Armenia and Azerbaijan make peace. If it lasts, the alliance is spared the war that it failed to answer."
  ru: "Как в действительности до декабря 1997 года. Затем Армения и Азербайджан заключают мир. Если он устоит, союзу не придётся отвечать на их войну."
events:
  karabakh_peace_1997:
    title: {en: "Armenia and Azerbaijan sign a peace over Karabakh; Turkey opens its border", ru: "Армения и Азербайджан подписывают мир по Карабаху; Турция открывает границу"}
    at: 1997-12-18
    do:
      - settle: {between: [ARM, AZE]}
      - settle: {between: [ARM, TUR]}
      - cancel: {event: kocharian_1998}
    source: "this scenario's change; the plan of 1997 and the OSCE meeting in Copenhagen on this date are model-labelled from memory"
measures:
  war_of_2020: {title: {en: "The war of 2020 over Karabakh, on any date", ru: "Война 2020 года за Карабах, в любой срок"}, unit: share, expression: "fired(karabakh_2020)"}
  attack_of_2022: {title: {en: "The attack of 2022 on Armenia, on any date", ru: "Нападение 2022 года на Армению, в любой срок"}, unit: share, expression: "fired(armenia_sept_2022)"}
  armenia_takes_part: {title: {en: "Armenia takes full part in the alliance at the end", ru: "Армения полноценно участвует в союзе в конце"}, unit: share, expression: "status(ARM, CSTO) == \"member\""}

# Found in 400 runs: real timeline in brackets.
expect:
  no_war_in_2020: {measure: war_of_2020, at_most: 0.15}                    # 0 (1)
  no_attack_in_2022: {measure: attack_of_2022, at_most: 0.15}              # 0 (0.97)
  armenia_stays: {measure: armenia_takes_part, at_least: 0.85}             # 1 (0.32)
  armenians_still_support: {measure: armenian_support_2024, at_least: 0.33}  # 0.43 (0.22)
  azerbaijan_leaves_as_before: {measure: azerbaijan_2000, at_most: 0.25}   # 0.03 (0.01)
  almaty_as_before: {measure: troops_to_almaty, at_least: 0.50}            # 0.85 (0.84)
