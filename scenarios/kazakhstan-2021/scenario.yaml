# yaml-language-server: $schema=../scenario.schema.json
# A start with summits: Kazakhstan in the year before the rising of January 2022. See README.md.
format: 9
id: kazakhstan-2021
title: "Kazakhstan: whose side are they on?"
summary: "You have the title, and the old guard has the guns. There is one year to make five allies take your side."
briefing: >-
  The cap on fuel prices ends at the new year, and the old guard means to ride the riots. Your allies may send troops only if
  they rule that a foreign hand is behind it, and any one of them can veto that.
extends: real-timeline
diverges: 2021-01-18
replace: [bookmarks, cards, endings, measures, expect, events.kazakhstan_2022]
include: [calendar.yaml, cards.yaml, generals.yaml]

parameters:
  calendar_defeat: 1.3
  calendar_call: 0.6
  calendar_rebuff: 3
  calendar_safe: 55
  calendar_temptation: 1.5
  calendar_linkage: 0.5
  calendar_plot: 1.5
  calendar_pledge: 3.2
  calendar_rival: 1.2
  calendar_phone: 1.2
  calendar_warning: 0.3
  calendar_resolve: 40
  calendar_call_up: 10  # about what reserves gain in this fight
  calendar_spread: 0.6
  calendar_abroad: 2
  planned_collective_defence: 7500  # an airlift, not a corps, so the fight stays open after the vote; in 2022 some 2,500 came

flags: {appealed: false}  # in the announced crisis

events:
  riots_are_internal:
    title: "The allies agree that a riot is an internal affair, unless a foreign hand is behind it"
    narrative: "the allies agreed that a riot was an internal affair, unless a foreign hand was behind it"
    at: 2021-01-11
    if: "fact(alliance)"
    do: [{amend: {organisation: CSTO, set: {in_case_of: {revolt: aid, meddling: defence}}}}]
    source: "assumption: the amendments of 2010 are read narrowly; the appeal of January 2022 did plead a foreign hand"
  kazakhstan_2022:
    title: "January unrest in Kazakhstan"
    narrative: "protests over the price of fuel grew into riots across Kazakhstan"
    at: 2022-01-04
    crisis:
      kind: unrest
      target: KAZ
      intensity: 0.8
      external: 0.35
      clarity: 0.6
      aim: power  # a protest is won or lost whole, while a fight for power leaves each city to one side
      men: 6000
      troops: militia
      cause: 0.45
      holders: 1400
      loyalty: 0.8
      places:
        almaty: {kind: city, name: Almaty, at: [76.9, 43.2], worth: 0.3, cover: 1.0, status: held}
        almaty-airport: {kind: airport, name: Almaty airport, at: [77.0, 43.4], worth: 0.15, status: held}
        astana: {kind: capital, name: Astana, worth: 0.2, cover: 3.0, people: 0.4, status: held}
        taraz: {kind: town, name: Taraz, at: [71.4, 42.9], worth: 0.15, cover: 1.0, people: 0.3, status: contested}
    source: "real-timeline's rising of January 2022, as a fight between armed bands and a loyal guard; the sizes are assumptions"
  allies_called:
    on: {what: appeal_made, crisis: kazakhstan_2022, organisation: CSTO}
    do: [{set: {flag: appealed, to: true}}]

bookmarks:
  two-presidents:
    day: 2021-01-18
    until: 2022-02-22
    evening: 2025-12-31
    title: "Two Presidents"
    summary: "You have the title. Who has the allies?"
    briefing: >-
      The first president has retired, and kept the spies. His people await the fuel riots of the new year. Five allies can come,
      and each can veto. But your three generals watch what you pay: one deserts if your office is below 65, two below 55,
      all below 45.
    picture: square
    difficulty: middling
    generic_cards: false
    seats:
      KAZ:
        summary: "One year to become the president they would save."
        goals:
          security:
            title: "Security"
            text: "How few cities and lives the rising costs."
            score: "security(KAZ) / 100"
            at: 2022-02-22
            won: "The old guard reached for the country, and fell short."
            lost: "The cities took their orders from somebody else."
          office:
            title: "Office"
            text: "What is left of your standing at home."
            score: "office(KAZ) / 100"
            at: 2022-02-22
            won: "Your ministers still stand up when you enter."
            lost: "Few at home have a good word for you."
          independence:
            title: "Independence"
            text: "How little you have signed away."
            score: "independence(KAZ) / 100"
            at: 2022-02-22
            won: "Kazakhstan's foreign policy still has more than one vector."
            lost: "Your foreign policy had many vectors. One is left."

endings:
  one-president:
    title: "One President"
    if: "security(KAZ) >= 50 and office(KAZ) >= 50 and independence(KAZ) >= 50"
    text: "You are still president, the old guard has failed to remove you, and you owe no more than you can pay."
    narrative: "Kazakhstan's president outlasted the old guard, without falling too deeply into debt to the allies."
  governor-general:
    title: "The Governor-General"
    if: "security(KAZ) >= 50 and independence(KAZ) < 50"
    text: "One old man used to stand behind your chair. Several ambassadors stand there now."
    narrative: "Kazakhstan's president withstood his predecessor, but now depended on his allies."
  quiet-streets:
    title: "Closed Shutters"
    if: "security(KAZ) >= 50"
    text: "You are still president. Nobody thanks you for it, and nobody says so aloud."
    narrative: "Kazakhstan's president stayed in office, unloved and unopposed."
  too-late:
    title: "Guards for the Ashes"
    if: 'granted(kazakhstan_2022) >= "peacekeepers"'
    text: "The council voted troops, and the cities burned all the same."
    narrative: "The council voted troops for Kazakhstan, but they failed to restore the president's control."
  old-guard-returns:
    title: "The Old Guard Returns"
    if: "flag(appealed)"
    text: "You called, and no ally sent troops. Where the old guard rules, the portraits never had to be changed."
    narrative: "Kazakhstan called on its allies, and none of them sent troops."
  internal-affair:
    title: "An Internal Affair"
    text: "You never called your allies. They wish the brotherly people of Kazakhstan a speedy return to calm, under whomever."
    narrative: "Kazakhstan never called on its allies, who treated its unrest as an internal affair."

measures:
  troops_granted: {title: "The council grants troops", unit: share, expression: 'granted(kazakhstan_2022) >= "peacekeepers"'}
  security: {title: "Kazakhstan's security", unit: points, expression: "security(KAZ)"}
  office: {title: "The president's hold on office", unit: points, expression: "office(KAZ)"}
  independence: {title: "Kazakhstan's independence", unit: points, expression: "independence(KAZ)"}

expect:
  vote_is_open: {measure: troops_granted, at_least: 0.2, at_most: 0.85}
  troops_matter:
    {mean: "security(KAZ)", if: 'granted(kazakhstan_2022) >= "peacekeepers" and not fired(police-defect)', at_least: 65}
  alone_is_costly: {mean: "security(KAZ)", if: 'granted(kazakhstan_2022) < "peacekeepers"', at_most: 45}
