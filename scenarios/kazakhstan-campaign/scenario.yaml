# yaml-language-server: $schema=../scenario.schema.json
# A campaign of the preserved Union: Kazakhstan reforms the CSTO at six summits, and three crises test the result. See README.md.
format: 9
id: kazakhstan-campaign
title: "Kazakhstan: six months of pay"
summary: "The army that guards you is the Union's, and it fights only if it is paid."
briefing: >-
  The Soviet Union has survived, and six states have signed a security treaty beside it. The treaty covers only invasions. Every
  summit and every crisis is invented.
extends: preserved-ussr
diverges: 1996-05-20
history: scripted  # no other crisis comes between the calendar's
span: {from: 1996-05-20, to: 2005-12-31}
replace: [events, units, bookmarks, measures, expect]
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
  - hazards
  - indicators
  - garrisons
  - budgets
  - bases.gyumri
  - organisations.USS.charter.exit_months
  - states.TAT
  - states.RUS.goals
  - map.pieces.AZ-AROUND-KARABAKH.control
include: [alliance.yaml, crises.yaml, calendar.yaml, story.yaml]

bookmarks:
  six-months:
    day: 1996-05-20
    until: 2005-12-31
    title: "Six Months of Pay"
    summary: "Rebuild the alliance out of your own garrison's wages."
    briefing: >-
      A crisis is coming, and you know which. At each summit you may change one thing in the alliance's charter. The 40th Army
      guards you, and you have six months of its pay. For each that you spend elsewhere, more men stay in barracks.
    picture: square
    difficulty: middling
    generic_cards: false
    seats:
      KAZ:
        summary: "Three acts end in three crises. All of them are invented."
        goals:
          kept:
            title: "Keep your land in three crises"
            text: "The mean of three crises, less five points for each ally lost."
            score: "security(KAZ) / 100"
            at: 2005-12-31
            won: "The steppe is the size that it was."
            lost: "The atlas is being reprinted."

measures:
  score: {title: "Kazakhstan's score", unit: points, expression: "security(KAZ)"}
  members: {title: "Members at the end", unit: states, expression: "members(CSTO)"}

expect:
  crises_cost: {mean: "security(KAZ)", at_least: 30, at_most: 75}
