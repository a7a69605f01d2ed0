# yaml-language-server: $schema=../scenario.schema.json
# A short start: Russia answers three allies' appeals, and then makes its own. See README.md.
format: 9
id: russia-2021
title: "Russia: the last free brigade"
summary: "The army is bound for Ukraine. Three allies want the one brigade that is not, and then you want theirs."
briefing: >-
  On record, Russia sent troops to Kazakhstan, refused them to Armenia, and never appealed to the CSTO. Invented here: the Afghan
  incursion, the attack on Valuyki, the objectors, the brigades, and a law under which the council can vote troops.
extends: armenia-2021
diverges: 2021-04-26
replace: [bookmarks, calendar, endings, measures, expect, events.ukraine_2022, events.luhansk_2022, events.donetsk_2022]
remove:
  - flags.appealed
  - events.allies_called
  # The war in Ukraine is not fought on the map, and these events need it there.
  - events.donbas_2022
  - events.donbas_2022_offer
  - events.belarus_staging_ends_otherwise
  - events.kursk_2024
  - events.recruits_2022
  - events.recruits_2024
  - events.kursk_retaken_2025
  - events.ukraine_talks_postponed_2026
  - events.war_goes_on_2024
include: [war.yaml, calendar.yaml]

parameters:
  mobilisation_days: 5
  talks_offered: 1  # nobody mediates here
  calendar_resolve: 45
  calendar_call_up: 64  # a second mobilisation in two months; about what reserves gain in this fight
  calendar_safe: 80
  war_stake: 30  # Kyiv does not stop at the first town
  security_war: 0.67  # losing the whole province leaves a fifth of the country's security
  calendar_defeat: 0.9  # a ruler who began the war answers for a defeat at home

units:
  russian-brigade: {name: "Russian airborne brigade", personnel: 2400}

bookmarks:
  last-free-brigade:
    day: 2021-07-06
    until: 2022-12-31
    title: "The Last Free Brigade"
    summary: "For thirty years they have asked. Soon you will."
    briefing: >-
      The invasion of Ukraine is decided, and one brigade is left over. Three allies will ask for it before Kyiv strikes back
      across your border. On record, you helped only Kazakhstan and never appealed. That attack and the objectors are invented.
    picture: drones
    difficulty: middling
    generic_cards: false
    seats:
      RUS:
        summary: "Three appeals, three visits, and then your own border."
        goals:
          security:
            title: "Security"
            text: "How little land the attack costs."
            score: "security(RUS) / 100"
            at: 2022-12-31
            won: "Kyiv has not got all that it came for."
            lost: "The war has come home."
          office:
            title: "Office"
            text: "What is left of your standing at home."
            score: "office(RUS) / 100"
            at: 2022-12-31
            won: "The court still waits for your word."
            lost: "The court has begun to think of a successor."
          independence:
            title: "Independence"
            text: "How little you have signed away."
            score: "independence(RUS) / 100"
            at: 2022-12-31
            won: "Moscow still sets the terms."
            lost: "Your clients have learnt to name their price."

endings:
  they-came:
    title: "They Came"
    if: 'security(RUS) >= 50 and granted(valuyki_2022) >= "peacekeepers"'
    text: "The council voted troops, and the worst was averted."
    narrative: "The council voted troops for Russia, and the worst was averted."
  own-hands:
    title: "With Our Own Hands"
    if: "security(RUS) >= 50"
    text: "No ally sent troops, yet the worst was averted."
    narrative: "No ally sent troops to Russia, yet the worst was averted."
  too-late:
    title: "Too Little, Too Late"
    if: 'granted(valuyki_2022) >= "peacekeepers"'
    text: "The council voted troops, but the border towns paid dearly."
    narrative: "The council voted troops for Russia, but the border towns paid dearly."
  alone:
    title: "Nobody Came"
    text: "No ally sent troops, and the border towns paid dearly."
    narrative: "No ally sent troops to Russia, and the border towns paid dearly."

measures:
  troops_granted: {title: "The council grants troops", unit: share, expression: 'granted(valuyki_2022) >= "peacekeepers"'}
  security: {title: "Security", unit: points, expression: "security(RUS)"}
  office: {title: "Office", unit: points, expression: "office(RUS)"}
  independence: {title: "Independence", unit: points, expression: "independence(RUS)"}

expect:
  vote_is_open: {measure: troops_granted, at_least: 0.25, at_most: 0.85}
  troops_matter: {mean: "security(RUS)", if: 'granted(valuyki_2022) >= "peacekeepers"', at_least: 55}
  alone_is_costly: {mean: "security(RUS)", if: 'granted(valuyki_2022) < "peacekeepers"', at_most: 55}
