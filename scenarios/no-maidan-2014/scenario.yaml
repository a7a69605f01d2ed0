# yaml-language-server: $schema=../scenario.schema.json
# One change: Ukraine's government does not fall in February 2014.
format: 9
id: no-maidan-2014
title: "2014 without the Maidan"
summary: "The protests of November 2013 die down, and Viktor Yanukovych stays in office."
extends: real-timeline
diverges: 2013-11-30
replace: [expect]
briefing: >-
  As the real timeline until November 2013. Then the square in Kyiv empties. Russia's allies may never have to take a side over
  Ukraine.
events:
  protests_fade_2013:
    title: "The protests in Kyiv die down; Viktor Yanukovych stays in office"
    narrative: "the protests in Kyiv died down, and Viktor Yanukovych stayed in office"
    presumes: "recorded_leader(UKR)"
    plain_title: "The protests in Kyiv die down; the president stays in office"
    at: 2013-11-30
    do:
      - cancel: {event: maidan_2014}
    source: >-
      this scenario's change; the date, on which the police cleared the square and the protest grew, is model-labelled from memory
measures:
  crimea_taken: {title: "Russia takes Crimea, in 2014 or later", unit: share, expression: "fired(crimea_2014)"}
  invasion_of_2022: {title: "Russia invades Ukraine, in 2022 or later", unit: share, expression: "fired(ukraine_2022)"}
  armenia_attacked_by_2022:
    title: "Azerbaijan attacks Armenia itself by the end of 2022"
    unit: share
    expression: "fired(armenia_sept_2022)"
    at: 2022-12-31
  ukraine_affinity: {title: "Affinity of Russia and Ukraine at the end", unit: index, expression: "affinity(RUS, UKR)"}
  ukraine_army: {title: "Ukraine's armed forces at the end", unit: persons, expression: "active_military(UKR)"}

# In the real timeline each of these wars comes in nearly every run, and Ukraine ends with an army of over 600,000.
expect:
  crimea_stays_ukrainian: {measure: crimea_taken, at_most: 0.35}
  no_invasion: {measure: invasion_of_2022, at_most: 0.15}
  no_rearmament: {share: "active_military(UKR) <= 200000", if: "not fired(crimea_2014)", at_least: 0.95}
  no_enmity: {measure: ukraine_affinity, at_least: -0.30}
  azerbaijan_more_cautious: {measure: armenia_attacked_by_2022, at_most: 0.88}
