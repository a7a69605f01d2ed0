# yaml-language-server: $schema=../scenario.schema.json
# A short start of the preserved Union: Kazakhstan answers three appeals to the CSTO, and then its north rises. See README.md.
format: 9
id: union-1996
title: "Kazakhstan: who pays the soldiers?"
summary: "Every tour of your brigade comes out of the wages of the army that guards your north."
briefing: >-
  The Union, its budget and its CSTO come from an alternate history. On record there were wars in Tajikistan, on Armenia's border
  and in Batken, and the CSTO sent no force to any. The dates, the appeals, the objectors and the northern rising are invented.
premise: >-
  The Soviet Union survived 1991 as a looser Union, and six states signed a Collective Security Treaty beside it. By 1996 the
  Union could barely pay its army. In Kazakhstan's north, where Russians were the majority, Cossack hosts were preparing to
  secede.
extends: preserved-ussr
diverges: 1996-05-20
span: {from: 1996-05-20, to: 1997-12-31}
history: scripted  # no other crisis comes between the four
replace: [events, units, bookmarks, endings, measures, expect, indicators, garrisons]
remove:
  - reference
  - cards
  - templates
  - clauses
  - office_risks
  - facts
  - threads
  - bases.gyumri
  - organisations.USS.charter.exit_months
  - states.TAT
  - states.RUS.goals
  - map.pieces.AZ-AROUND-KARABAKH.control
include: [union.yaml, crises.yaml, calendar.yaml]

parameters:
  mobilisation_days: 6  # the force is new, and short of fuel
  calendar_rival: 0.6
  calendar_outbid: 1
  calendar_resolve: 50
  calendar_troops_bill: 40
  calendar_call_up: 42  # about what reserves gain in this fight
  calendar_safe: 80
  war_stake: 30  # the rebels do not bargain early
  security_war: 0.78  # losing the whole province leaves a fifth of the country's security
  calendar_defeat: 0.5
  calendar_objection: 1.2
  calendar_gift: 1.2
  calendar_applause: 0.4
  hidden_spread: 0.2  # the attack is long expected, so each side knows the other fairly well
  talks_offered: 1  # suing for peace does not replace the allies
  favour_of_troops: 2.5
  slight_of_standing_aside: 0.6
  debt_half_life: 20  # no deed is forgotten in these months
  vote_disaffection: 0  # an ally that is refused blames the members that refused it, and not the alliance
  freeze_grievance: 0.95  # nor does it leave the council
  occasion_days: 30
  planned_odds: 6  # a force takes every brigade that is offered
  patience: 0.5  # no government takes its brigade out of a fight of a few weeks
  vote_unbound: 0  # a member that is against troops says so
  clash_to_war: 1  # Tavush stays a border clash
  press_rate: 0  # the leading power drives nobody into a boycott
  finance_rate: 0  # other governments leave the budget and the garrisons alone
  garrison_rate: 0

bookmarks:
  back-pay:
    day: 1996-06-03
    until: 1997-11-30
    title: "Back Pay"
    summary: "Three allies want your brigade. Your army pays for it."
    briefing: >-
      The Cossacks of your north will rise in October 1997. Before that, three allies will ask the CSTO for your brigade. The
      Union pays for each tour out of its garrison's wages, and unpaid men stay in barracks. All four crises are invented.
    picture: square
    difficulty: middling
    generic_cards: false
    seats:
      KAZ:
        summary: "One brigade, and an army that is last on the payroll."
        goals:
          security:
            title: "Security"
            text: "How little land and life the rising costs."
            score: "security(KAZ) / 100"
            at: 1997-11-30
            won: "The rising has not taken the whole north."
            lost: "The north has paid more than the country could afford."
          office:
            title: "Office"
            text: "What is left of your standing at home."
            score: "office(KAZ) / 100"
            at: 1997-11-30
            won: "The clans still come to your table."
            lost: "The clans are looking for another host."
          independence:
            title: "Independence"
            text: "How little you have signed away."
            score: "independence(KAZ) / 100"
            at: 1997-11-30
            won: "Kazakhstan still signs for itself."
            lost: "Too much is now decided in other capitals."

endings:
  they-came:
    title: "They Came"
    if: 'security(KAZ) >= 50 and granted(northern-rising) >= "peacekeepers"'
    text: "The council voted troops, and the worst was averted."
    narrative: "The council voted troops for Kazakhstan, and the worst was averted."
  own-hands:
    title: "With Our Own Hands"
    if: "security(KAZ) >= 50"
    text: "No ally sent troops, yet the worst was averted."
    narrative: "No ally sent troops to Kazakhstan, yet the worst was averted."
  too-late:
    title: "Too Little, Too Late"
    if: 'granted(northern-rising) >= "peacekeepers"'
    text: "The council voted troops, but the north paid dearly."
    narrative: "The council voted troops for Kazakhstan, but the north paid dearly."
  alone:
    title: "Nobody Came"
    text: "No ally sent troops, and the north paid dearly."
    narrative: "No ally sent troops to Kazakhstan, and the north paid dearly."

measures:
  troops_granted: {title: "The council grants troops", unit: share, expression: 'granted(northern-rising) >= "peacekeepers"'}
  security: {title: "Security", unit: points, expression: "security(KAZ)"}
  office: {title: "Office", unit: points, expression: "office(KAZ)"}
  independence: {title: "Independence", unit: points, expression: "independence(KAZ)"}

expect:
  vote_is_open: {measure: troops_granted, at_least: 0.25, at_most: 0.85}
  troops_matter: {mean: "security(KAZ)", if: 'granted(northern-rising) >= "peacekeepers"', at_least: 55}
  alone_is_costly: {mean: "security(KAZ)", if: 'granted(northern-rising) < "peacekeepers"', at_most: 55}
