# yaml-language-server: $schema=../scenario.schema.json
# The smallest calendar of summits: Kyrgyzstan between the two raids on Batken. See README.md.
format: 9
id: kyrgyzstan-2000
title: "Kyrgyzstan: before the snow melts"
summary: "Last summer's raiders will be back in August. You have two visits and one summit to win your allies."
briefing: >-
  The fighters who raided Batken in 1999 will return when the passes open. Your allies send troops only if they rule that
  the raid is directed from abroad, and any one of them can veto that.
extends: real-timeline
diverges: 2000-01-24
replace: [bookmarks, endings, measures, expect]
remove: [cards, events.minsk_memorandum_2000]  # here the procedure for troops is agreed in January
include: [calendar.yaml]

parameters:
  calendar_call: 1  # every pledge is called, so that no game skips that lesson
  calendar_spread: 0.4
  calendar_pledge: 3.4
  calendar_rival: 0.6
  calendar_resolve: 24

events:
  troops_procedure_2000:
    title: "The members agree on how to send troops to one another"
    narrative: "the members agreed on how to send troops to one another"
    at: 2000-01-17
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - force: {organisation: CSTO, kind: peacekeepers}
      # article4: ignore[change-undone] the game ends long before the procedures of 2004
      - amend: {organisation: CSTO, set: {days: 1, votes: {use_of_force: {binds: willing}}}}
    source: "assumption: the treaty had no force of its own, and no way of deciding on one within days"
  batken_2000:
    title: "The second raid on Batken"
    narrative: "Islamist fighters raided Batken for the second time"
    at: 2000-08-11
    crisis:
      kind: terror
      target: KGZ
      by: IMU
      aim: land
      intensity: 0.6
      external: 0.45
      clarity: 0.6
      men: 4400
      troops: regulars
      cause: 0.4
      holders: 1500
      places:
        hodja-achkan: {kind: pass, name: Hodja-Achkan pass, at: [71.7, 39.7], worth: 0.3, status: held}
        sokh: {kind: villages, name: Villages by Sokh, at: [71.1, 39.9], worth: 0.3, status: held, inhabitants: 5000}
        batken: {kind: town, name: Batken, at: [70.8, 40.1], worth: 0.4, status: held, inhabitants: 12000}
    source: >-
      background: the second raid began in August 2000. It is enlarged to an attempt on the district; the sizes are assumptions

bookmarks:
  snow:
    day: 2000-01-24
    until: 2000-11-30
    title: "Before the snow melts"
    summary: "What will you pledge, so that they come?"
    briefing: >-
      Last summer, raiders from across the border held villages in Batken for two months, and no ally sent a soldier. The raiders
      will be back in August. Uzbekistan has left the alliance, and its rulers in Tashkent want no allied troops next door.
    picture: pass
    difficulty: easy
    generic_cards: false
    seats:
      KGZ:
        summary: "Two visits, one summit, one vote that counts."
        goals:
          security:
            title: "Security"
            text: "How little land and life the attack costs."
            score: "security(KGZ) / 100"
            at: 2000-11-30
            won: "Batken brings in its apricots."
            lost: "The map still calls the valley yours."
          office:
            title: "Office"
            text: "What is left of your standing at home."
            score: "office(KGZ) / 100"
            at: 2000-11-30
            won: "Parliament complains, and passes your budget."
            lost: "The south no longer listens to Bishkek."
          independence:
            title: "Independence"
            text: "How little you have signed away."
            score: "independence(KGZ) / 100"
            at: 2000-11-30
            won: "Kyrgyzstan's decisions are still made in Bishkek."
            lost: "Too much is now decided in other capitals."

endings:
  they-came:
    title: "This Time They Came"
    if: 'security(KGZ) >= 50 and granted(batken_2000) >= "peacekeepers"'
    text: "The council voted troops, and the worst was averted."
    narrative: "The council voted troops for Kyrgyzstan, which withstood the raid."
  too-late:
    title: "Too Little, Too Late"
    if: 'granted(batken_2000) >= "peacekeepers"'
    text: "The council voted troops, and they did not save the valley."
    narrative: "The council voted troops for Kyrgyzstan, but they failed to save Batken."
  own-strength:
    title: "By Your Own Strength"
    if: "security(KGZ) >= 70"
    text: "No ally came, and your conscripts held on. Do not count on that twice."
    narrative: "No ally came to Batken, and Kyrgyzstan's conscripts held on alone."
  alone:
    title: "An Internal Matter"
    text: "No ally came. The council follows events in Batken with concern."
    narrative: "No ally sent troops to help Kyrgyzstan in Batken."

measures:
  troops_granted: {title: "The council grants troops", unit: share, expression: 'granted(batken_2000) >= "peacekeepers"'}
  security: {title: "Kyrgyzstan's security", unit: points, expression: "security(KGZ)"}
  office: {title: "The government's hold on office", unit: points, expression: "office(KGZ)"}
  independence: {title: "Kyrgyzstan's independence", unit: points, expression: "independence(KGZ)"}

expect:
  troops_can_be_won: {measure: troops_granted, at_least: 0.4}
  troops_matter: {mean: "security(KGZ)", if: 'granted(batken_2000) >= "peacekeepers"', at_least: 75}
  alone_is_costly: {mean: "security(KGZ)", if: 'granted(batken_2000) < "peacekeepers"', at_most: 55}
