# yaml-language-server: $schema=../scenario.schema.json
# A short start: Siberia answers three allies' appeals with its spare convoy, and then asks for help in Manchuria. See README.md.
format: 9
id: siberia-convoy
title: "Siberia: the spare convoy"
summary: "One convoy can supply your brigade in the Caribbean, or fill the depots in Manchuria."
briefing: >-
  The alliance, its force at Nueva Gerona and its tasks against rebels, drugs and disasters come from an alternate history. The
  three appeals, the objectors, the convoys and the war of 2013 are invented for this start.
extends: siberia-2012
replace: [bookmarks, calendar, endings, measures, expect, indicators]
remove:
  - cards
  - flags.appealed
  - templates.reserve
  - templates.upriver
  - events.cuban-tankers
  - events.nicaraguan-tankers
  - events.dominican-tankers
  - events.allies-called
  - events.australian-stores
  - events.first-reserve
  - events.second-reserve
  - events.third-reserve
  - events.fourth-reserve
include: [crises.yaml, calendar.yaml]

organisations:
  CSTO:
    charter:
      in_case_of:  # invented: the force may go into every crisis of a member
        attack: [consultation, statement, force]
        border: [consultation, statement, force]
        revolt: [consultation, statement, force]
        meddling: [consultation, statement, force]
        terror: [consultation, statement, force]
      contestable: []

parameters:
  calendar_rival: 0.6
  calendar_resolve: 40
  calendar_troops_bill: 40
  calendar_call_up: 36  # about what reserves gain in this fight
  calendar_safe: 80
  security_war: 0.72  # losing the whole province leaves a fifth of the country's security
  calendar_defeat: 0.5
  calendar_objection: 1.2
  calendar_applause: 0.4
  hidden_spread: 0.1  # the attack is long expected, so each side knows the other fairly well
  talks_offered: 1  # suing for peace does not replace the allies
  favour_of_troops: 2.5
  slight_of_standing_aside: 0.6
  debt_half_life: 20  # no deed is forgotten in these months
  vote_disaffection: 0  # an ally that is refused blames the members that refused it, and not the alliance
  freeze_grievance: 0.95  # nor does it leave the council
  vote_unbound: 0  # a member that is against troops says so
  talks_of_others: 0  # this world has nobody to mediate
  talks_ripe: 0.1
  war_recruits: 0.09  # the Emperor's levies keep coming, so no line holds for ever without help
  war_stake: 30  # and he does not count their cost
  occasion_days: 30
  planned_odds: 6  # a force takes every brigade that is offered
  patience: 0.5  # no government takes its brigade out of a fight of a few weeks

supplies:
  tour-stores: {name: "Stores for the brigade's tour", from: SIB, lift: 0}

indicators:
  idle-convoys:
    label: "Supply convoys"
    expression: "lift_free(SIB)"
    states: [SIB]
    text: >-
      A tour of your brigade takes the spare convoy. While it is idle, it supplies 75 more reserves every four weeks.
      If it is idle when the war begins, it brings 500 marines.
  depots:
    label: "Reserves supplied"
    expression: "75 * stock(depots)"
    states: [SIB]
    text: "They join the war, as do 500 marines if the convoy is idle."

bookmarks:
  one-convoy:
    day: 2012-02-06
    until: 2014-02-28
    title: "One Convoy"
    summary: "Three allies want your brigade, and it needs your ships."
    briefing: >-
      Imperial China will cross the Songhua in September 2013. Before that, your three allies will ask for your brigade. Each tour
      takes the convoy that would fill your depots, and each ally can veto help for you. All four crises are invented.
    picture: ice
    difficulty: middling
    generic_cards: false
    places:
      Sovetskaya Gavan: [140.29, 48.97]
    seats:
      SIB:
        summary: "Three allies, one spare convoy and one river to hold."
        goals:
          security:
            title: "Security"
            text: "How little of Manchuria the war costs."
            score: "security(SIB) / 100"
            at: 2014-02-28
            won: "The Emperor has not got the province that he came for."
            lost: "Manchuria has paid for this war, in land or in lives."
          office:
            title: "Office"
            text: "What is left of your standing at home."
            score: "office(SIB) / 100"
            at: 2014-02-28
            won: "The Politburo applauds, standing."
            lost: "The Politburo is having a dacha aired for you."
          independence:
            title: "Independence"
            text: "How little you have signed away."
            score: "independence(SIB) / 100"
            at: 2014-02-28
            won: "Siberia still signs for itself."
            lost: "Too much is now decided in the tropics."

endings:
  they-came:
    title: "They Came"
    if: 'security(SIB) >= 50 and granted(songhua-2013) >= "peacekeepers"'
    text: "The council voted troops, and the worst was averted."
    narrative: "The council voted troops for Siberia, and the worst was averted."
  own-hands:
    title: "With Our Own Hands"
    if: "security(SIB) >= 50"
    text: "No ally sent troops, yet the worst was averted."
    narrative: "No ally sent troops to Siberia, yet the worst was averted."
  too-late:
    title: "Too Little, Too Late"
    if: 'granted(songhua-2013) >= "peacekeepers"'
    text: "The council voted troops, but Manchuria paid dearly."
    narrative: "The council voted troops for Siberia, but Manchuria paid dearly."
  alone:
    title: "Nobody Came"
    text: "No ally sent troops, and Manchuria paid dearly."
    narrative: "No ally sent troops to Siberia, and Manchuria paid dearly."

measures:
  troops_granted: {title: "The council grants troops", unit: share, expression: 'granted(songhua-2013) >= "peacekeepers"'}
  security: {title: "Security", unit: points, expression: "security(SIB)"}
  office: {title: "Office", unit: points, expression: "office(SIB)"}
  independence: {title: "Independence", unit: points, expression: "independence(SIB)"}

expect:
  vote_is_open: {measure: troops_granted, at_least: 0.25, at_most: 0.85}
  troops_matter: {mean: "security(SIB)", if: 'granted(songhua-2013) >= "peacekeepers"', at_least: 55}
  alone_is_costly: {mean: "security(SIB)", if: 'granted(songhua-2013) < "peacekeepers"', at_most: 55}
