# yaml-language-server: $schema=../scenario.schema.json
# A campaign: Siberia reforms an alliance across the Pacific at six summits, and three crises test the result. See README.md.
format: 9
id: siberia-campaign
title: "Siberia: six convoys"
summary: "Your allies are five weeks away by sea. Your enemies are not."
briefing: >-
  After a nuclear war, Siberia leads an alliance with Cuba, Nicaragua and the Dominican Republic. The treaty covers only
  invasions, and its joint force stands in Cuba. Every summit and every crisis is invented.
extends: siberia
diverges: 2011-05-02
history: scripted  # no other crisis comes between the calendar's
span: {from: 2011-05-02, to: 2020-12-31}
replace: [events, bookmarks, measures, expect]
remove:
  - reference
  - cards
  - templates
  - clauses
  - office_risks
  - facts
  - threads
  - questions
  - endings
  - indicators
  - supplies
  - stocks
  - bases.garrison-rivas
  - bases.limon-station
  - states.SIB.goals
  - states.CUB.goals
  - states.DOM.goals
  - states.NIC.goals
  - states.CRI.goals
include: [alliance.yaml, crises.yaml, calendar.yaml, story.yaml]

bookmarks:
  six-convoys:
    day: 2011-05-02
    until: 2020-12-31
    title: "Six Convoys"
    summary: "Bring the alliance closer before Manchuria needs it."
    briefing: >-
      A crisis is coming, and you know which. At each summit you may change one thing in the alliance's charter. Six convoys
      stock your front and fetch your allies. Any that you lend, or tie to the alliance, is missing on the day.
    picture: ice
    difficulty: middling
    generic_cards: false
    seats:
      SIB:
        summary: "Three acts end in three crises. All of them are invented."
        goals:
          kept:
            title: "Keep your land in three crises"
            text: "The mean of three crises, less five points for each ally lost."
            score: "security(SIB) / 100"
            at: 2020-12-31
            won: "The ships came in time."
            lost: "The ocean was too wide."

measures:
  score: {title: "Siberia's score", unit: points, expression: "security(SIB)"}
  members: {title: "Members at the end", unit: states, expression: "members(CSTO)"}

expect:
  crises_cost: {mean: "security(SIB)", at_least: 30, at_most: 75}
