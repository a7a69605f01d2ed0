# yaml-language-server: $schema=../scenario.schema.json
# A campaign: Kyrgyzstan reforms the CSTO at six summits, and three crises test the result. See README.md.
format: 9
id: kyrgyzstan-campaign
title: "Kyrgyzstan: six battalions"
summary: "Rebuild the alliance at six summits. Three crises will test it."
briefing: >-
  The summits are real, but your proposals are not. Most crises are invented, and the others are resized; each says which it is.
  Uzbekistan has already left, the treaty covers only invasions, and no other war distracts the allies.
extends: real-timeline
history: scripted  # no other crisis comes between the calendar's
span: {from: 2009-06-14, to: 2022-12-31}
replace: [events, bookmarks, measures, expect]
remove: [reference, cards, facts, threads, questions, endings, hazards, states.UZB.troops_at_home]
include: [alliance.yaml, crises.yaml, calendar.yaml, story.yaml]

bookmarks:
  six-battalions:
    day: 2009-06-14
    until: 2022-12-31
    title: "Six Battalions"
    summary: "Rebuild the alliance before rebels and neighbours test it."
    briefing: >-
      A crisis is coming, and you know which. At each summit you may change one thing in the alliance's charter. Those who oppose
      it have a price. You have six battalions. Any that you lend, or tie to the alliance, is missing on the day.
    picture: pass
    difficulty: middling
    generic_cards: false
    seats:
      KGZ:
        summary: "Three acts end in three crises. Most of them are invented."
        goals:
          kept:
            title: "Keep your land in three crises"
            text: "The mean of three crises, less five points for each ally lost."
            score: "security(KGZ) / 100"
            at: 2022-12-31
            won: "The republic has come through."
            lost: "The republic has paid dearly."

measures:
  score: {title: "Kyrgyzstan's score", unit: points, expression: "security(KGZ)"}
  members: {title: "Members at the end", unit: states, expression: "members(CSTO)"}

expect:
  crises_cost: {mean: "security(KGZ)", at_least: 30, at_most: 75}
