# yaml-language-server: $schema=../scenario.schema.json
# A start with summits of the preserved Union: Kazakhstan in the nine months before its north rises. See README.md.
format: 9
id: union-kazakhstan-1995
title: "Kazakhstan: whose north is it?"
summary: "The Union was your idea. In October you will learn whether it defends a republic against Russians."
briefing: >-
  The Cossacks of your north mean to secede after the harvest. Their rifles come from Transnistria, outside the Union, and their
  friends are the Soyuz bloc in its parliament. Troops come only if the council calls that foreign meddling, and Russia, whose
  voters side with them, has a veto. The 40th Army has 4,500 men in the north. Every favour that you vote for others comes out
  of their pay.
premise: >-
  The Soviet Union survived 1991 as a looser Union, for which Kazakhstan had pressed harder than any other republic. By 1995 it
  had six republics and could not pay all of its army. In Kazakhstan's north, where Russians were the majority, Cossack hosts
  were preparing to secede.
extends: preserved-ussr
diverges: 1995-01-02
span: {from: 1995-01-02, to: 1995-12-31}
focus: USS
history: scripted  # no other crisis comes between the player and the announced one
replace: [events, bookmarks, cards, endings, measures, expect, indicators, garrisons]
remove:
  - reference
  - templates
  - units
  - office_risks
  - facts
  - bases.gyumri
  - organisations.CSTO
  - organisations.USS.charter.exit_months
  - states.TAT
  - states.RUS.goals
  - map.pieces.AZ-AROUND-KARABAKH.control
include: [union.yaml, calendar.yaml, cards.yaml]

parameters:
  calendar_defeat: 1.9  # a president who loses the north stays in office, and answers for it
  calendar_call: 0.6
  calendar_rebuff: 3
  calendar_safe: 60
  calendar_temptation: 1.5
  calendar_linkage: 0.5
  calendar_plot: 1.5
  calendar_pledge: 3.2
  calendar_rival: 1.0
  calendar_outbid: 1.8
  calendar_phone: 1.2
  calendar_warning: 0.3
  calendar_resolve: 40
  calendar_call_up: 10
  calendar_spread: 0.6
  calendar_abroad: 2
  planned_collective_defence: 20000
  planned_odds: 4
  lift_others: 700  # the Union's transport aircraft fly the republics' troops
  occasion_days: 30  # no government reconsiders its membership in these months
  finance_rate: 0  # other governments touch the budget and the garrisons only through the calendar
  garrison_rate: 0

flags: {appealed: false}  # in the announced crisis

events:
  northern-rising:
    title: "Cossacks proclaim a republic in northern Kazakhstan"
    narrative: "Cossacks proclaimed a republic in northern Kazakhstan"
    at: 1995-10-16
    crisis:
      kind: insurgency
      target: KAZ
      intensity: 0.7
      external: 0.35
      clarity: 0.6
      aim: land
      men: 12000
      troops: militia
      cause: 0.62
      holders: 4500  # if the 40th Army is paid: back pay keeps its share of them in barracks
      loyalty: 0.95  # those who do turn out fight on
      places:
        petropavl: {kind: town, name: "Petropavl", at: [69.15, 54.87], worth: 0.25, cover: 1.0, status: contested}
        kokchetav: {kind: town, name: "Kokchetav", at: [69.4, 53.28], worth: 0.2, cover: 1.0, status: held}
        pavlodar: {kind: town, name: "Pavlodar", at: [76.95, 52.3], worth: 0.25, cover: 1.0, status: held}
        oskemen: {kind: town, name: "Ust-Kamenogorsk", at: [82.6, 49.95], worth: 0.3, cover: 1.0, status: held}
    source: "the campaign's rising, made certain; the sizes are assumptions"
  allies-called:
    on: {what: appeal_made, crisis: northern-rising, organisation: USS}
    do: [{set: {flag: appealed, to: true}}]

bookmarks:
  the-north:
    day: 1995-01-16
    until: 1995-12-05
    title: "After the Harvest"
    summary: "You wanted the Union most. Will it come?"
    briefing: >-
      Your north speaks Russian, and its Cossacks will rise after the harvest. The only army there is the Union's, and it is
      last on the payroll. Six governments can send help. Each has a veto, and the hardliners of the Soyuz bloc are lobbying
      them all.
    picture: square
    difficulty: middling
    generic_cards: false
    seats:
      KAZ:
        summary: "Oil, a long border and somebody else's army."
        goals:
          security:
            title: "Security"
            text: "How few towns and lives the rising costs."
            score: "security(KAZ) / 100"
            at: 1995-12-05
            won: "The Cossacks' republic is smaller than their map."
            lost: "Too much of the north has been lost or laid waste."
          office:
            title: "Office"
            text: "Your standing. Each unpaid month from the fourth costs 2."
            score: "office(KAZ) / 100"
            at: 1995-12-05
            won: "You are still toasted in both languages."
            lost: "Your two peoples have at last agreed on something."
          independence:
            title: "Independence"
            text: "How little you have signed away."
            score: "independence(KAZ) / 100"
            at: 1995-12-05
            won: "You are in the Union, and not inside it."
            lost: "You are a republic again, in the old sense."

endings:
  a-turn-in-the-kremlin:
    title: "A Turn in the Kremlin"
    narrative: "Kazakhstan held out against the rising, in a Union whose presidency would now rotate."
    if: "security(KAZ) >= 50 and office(KAZ) >= 50 and independence(KAZ) >= 50 and variable(presidency-clause) == 2"
    text: >-
      The worst was averted, and the Union's presidency will go round. One day a Kazakh will have to decide whether to send
      troops somewhere.
  two-pipes:
    title: "Two Pipes"
    narrative: "Kazakhstan held out against the rising, and had begun a pipeline to China."
    if: >-
      security(KAZ) >= 50 and office(KAZ) >= 50 and independence(KAZ) >= 50 and fired(chinese-advance) and not
      pledge_kept(north-pipe)
    text: "The worst was averted, and there is a line of pegs across the steppe towards China. Next time you may not need to ask."
  the-long-border:
    title: "The Long Border"
    narrative: "Kazakhstan held out against the rising without signing away its independence."
    if: "security(KAZ) >= 50 and office(KAZ) >= 50 and independence(KAZ) >= 50"
    text: "The worst was averted, and you are your own master. You still have a very long border, and the same neighbour."
  first-secretary:
    title: "First Secretary"
    narrative: "Kazakhstan held out against the rising, at the price of much of its independence."
    if: "security(KAZ) >= 50 and independence(KAZ) < 50"
    text: "You have kept the country, by handing it over in instalments. The work is familiar. You did it before 1991."
  both-languages:
    title: "Cursed in Both Languages"
    narrative: "Kazakhstan held out against the rising, but its president had lost his standing."
    if: "security(KAZ) >= 50"
    text: "The rising has not won. The north will not forgive you for resisting it, nor the south for what that cost."
  a-line-on-the-steppe:
    title: "A Line on the Steppe"
    narrative: "The Union voted troops, but the rising still cost Kazakhstan dearly."
    if: 'granted(northern-rising) >= "peacekeepers"'
    text: "The council voted troops, and the north has still paid dearly. The Union has a new kind of border, with trenches."
  southern-siberia:
    title: "Southern Siberia"
    narrative: "The Union sent no troops, and the rising cost Kazakhstan dearly."
    if: "flag(appealed)"
    text: >-
      You called on the Union that you had saved, and it sent no troops. It offers to mediate between you and your provinces.
  a-family-matter:
    title: "A Family Matter"
    narrative: "Kazakhstan never called on the Union, and the rising cost it dearly."
    text: >-
      You never called the council, so the Union has not failed you. It is a comfort, of a kind, when you read the news from the
      north.

measures:
  troops_granted: {title: "The council grants troops", unit: share, expression: 'granted(northern-rising) >= "peacekeepers"'}
  back_pay: {title: "Months of back pay at the rising", unit: count, expression: "back_pay(steppe-army)", at: 1995-10-16}
  security: {title: "Kazakhstan's security", unit: points, expression: "security(KAZ)"}
  office: {title: "The president's hold on office", unit: points, expression: "office(KAZ)"}
  independence: {title: "Kazakhstan's independence", unit: points, expression: "independence(KAZ)"}

expect:
  vote_is_open: {measure: troops_granted, at_least: 0.2, at_most: 0.85}
  troops_matter: {mean: "security(KAZ)", if: 'granted(northern-rising) >= "peacekeepers"', at_least: 65}
  alone_is_costly: {mean: "security(KAZ)", if: 'granted(northern-rising) < "peacekeepers"', at_most: 40}
  scarcity_lasts: {measure: back_pay, at_least: 2, because: "the 40th Army is still owed money when the north rises"}
