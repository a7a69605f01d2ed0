# yaml-language-server: $schema=../scenario.schema.json
# The tutorial: one ally's appeal, then your own. Its texts do the teaching. See README.md.
format: 9
id: first-appeal
title: "Tutorial: one good turn"
summary: "Five minutes: an ally asks for your troops, and then you ask for its."
briefing: >-
  On record, Armenia sent 100 soldiers to Kazakhstan in January 2022, and got no troops when it was attacked that September.
  Invented here: the allies' moods, the objector, the brigades, the size of the attack, and a law that allows troops in
  both.
extends: armenia-2021
diverges: 2021-04-26
replace: [bookmarks, calendar, expect]

parameters:
  appeals_most: 1  # the lesson is the council's first answer
  calendar_moods: 0  # every game begins alike
  calendar_objection: 0.8
  favour_of_troops: 3.0
  slight_of_standing_aside: 1.0

events:
  armenia_sept_2022: {crisis: {men: 4300}}
  prague_ceasefire: {at: 2022-10-06, source: "invented, on the day of the Prague meeting"}  # before any vote on renewal

bookmarks:
  one-good-turn:
    day: 2022-01-04
    until: 2022-10-31
    title: "One Good Turn"
    summary: "Answer an ally's appeal, and see who answers yours."
    briefing: >-
      You govern Armenia. Troops go to a member only if nobody says no, and Moscow is too busy to come alone. Baku will attack you
      in September, and Kazakhstan is likely to say no. But first it needs you. The moods and the brigades are invented.
    picture: drones
    difficulty: easy
    generic_cards: false
    seats:
      ARM:
        summary: "One vote for an ally, and one for you."
        goals:
          security:
            title: "Security"
            text: "How little land and life the attack costs."
            score: "security(ARM) / 100"
            at: 2022-10-31
            won: "Baku has not got the border that it came for."
            lost: "The south has paid more than the country could afford."
          office:
            title: "Office"
            text: "What is left of your standing at home."
            score: "office(ARM) / 100"
            at: 2022-10-31
            won: "The square grumbles, and goes home."
            lost: "The square has not forgiven you."
          independence:
            title: "Independence"
            text: "How little you have signed away."
            score: "independence(ARM) / 100"
            at: 2022-10-31
            won: "Armenia's decisions are still made in Yerevan."
            lost: "Too much is now decided in other capitals."

calendar:
  state: ARM
  opens: 2022-01-04
  office: 74
  independence: 74
  rival: {name: "Baku", state: AZE}
  brigade: {unit: armenian-brigade, share: 0.6, wear: 0.1}
  crisis:
    event: armenia_sept_2022
    title: "Baku attacks in September 2022"
    label: "Your war"
    supposed: "If Baku attacked today"
    ruling: "call it aggression"
    measure: force
    until: 2022-10-06
  acts:
    - appeal:
        event: kazakhstan_2022
        label: "Almaty"
        title: "Almaty is burning"
        text: "Kazakhstan asks for troops. It will remember your answer when you ask. Point at an answer for its figures."
        objectors: {KGZ: "Its people back the crowds"}
        bills: [6]
        tours: [short]
  allies:
    RUS: {lean: 3.0}
    BLR: {lean: 3.0}
    KAZ: {lean: -1.9}
    KGZ: {lean: 3.0}
    TJK: {lean: 3.0}

expect:
  a_good_turn_is_repaid: {measure: troops_granted, at_least: 0.6}
