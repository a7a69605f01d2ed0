# yaml-language-server: $schema=../scenario.schema.json
# One change: Ukraine's government does not fall in February 2014.
format: 3
id: no-maidan-2014
title: {en: "2014 without the Maidan", ru: "2014 год без Майдана"}
summary:
  en: "The protests of November 2013 die down, and Viktor Yanukovych stays in office."
  ru: "Протесты ноября 2013 года стихают, и Виктор Янукович остаётся у власти."
extends: real-timeline
replace: [expect]
briefing:
  en: "As the real timeline until November 2013. Then the square in Kyiv empties. Russia's allies may never have to take a side over Ukraine."
  ru: "Как в действительности до ноября 2013 года. Затем площадь в Киеве пустеет. Возможно, союзникам России не придётся выбирать сторону из-за Украины."
events:
  protests_fade_2013:
    title: {en: "The protests in Kyiv die down; Viktor Yanukovych stays in office", ru: "Протесты в Киеве стихают; Виктор Янукович остаётся у власти"}
    presumes: "recorded_leader(UKR)"
    plain_title: {en: "The protests in Kyiv die down; the president stays in office", ru: "Протесты в Киеве стихают; президент остаётся у власти"}
    at: 2013-11-30
    do:
      - cancel: {event: maidan_2014}
    source: "this scenario's change; the date, on which the police cleared the square and the protest grew, is model-labelled from memory"
measures:
  crimea_taken: {title: {en: "Russia takes Crimea in 2014", ru: "Россия захватывает Крым в 2014 году"}, unit: share, expression: "fired(crimea_2014)"}
  invasion_of_2022: {title: {en: "Russia invades Ukraine in 2022", ru: "Россия вторгается в Украину в 2022 году"}, unit: share, expression: "fired(ukraine_2022)"}
  ukraine_affinity: {title: {en: "Affinity of Russia and Ukraine at the end", ru: "Близость России и Украины в конце"}, unit: index, expression: "affinity(RUS, UKR)"}
  ukraine_army: {title: {en: "Ukraine's armed forces at the end", ru: "Численность армии Украины в конце"}, unit: persons, expression: "active_military(UKR)"}

# Found in 400 runs: real timeline in brackets.
expect:
  crimea_stays_ukrainian: {measure: crimea_taken, at_most: 0.02}           # 0 (0.98)
  no_invasion: {measure: invasion_of_2022, at_most: 0.02}                  # 0 (0.94)
  no_rearmament: {measure: ukraine_army, at_most: 200000}                  # 130,000 (674,000)
  no_enmity: {measure: ukraine_affinity, at_least: -0.30}                  # 0.05 (-0.97)
  azerbaijan_more_cautious: {share: "fired(armenia_sept_2022)", at_most: 0.85}  # 0.58 (0.97)
