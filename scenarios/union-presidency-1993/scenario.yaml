# yaml-language-server: $schema=../scenario.schema.json
# A start with summits of the preserved Union: its presidency in the nine months before the army mutinies. See README.md.
format: 9
id: union-presidency-1993
title: "The Union: who pays the army?"
summary: >-
  Russia has walked out, and its garrisons are unpaid. You have nine months to find five republics that would defend the
  Kremlin.
briefing: >-
  Yeltsin has left the council and keeps back a quarter of Russia's money, so the army goes short. In October 3,000 men will
  march on Moscow, and the rest will wait to see who wins. At most 1,250 will fight for you, and fewer for each month unpaid.
  The republics can send troops, but each has a veto, and what they want comes out of the same budget.
premise: >-
  The Soviet Union survived 1991 as a looser Union, with Mikhail Gorbachev as its president, an army and no taxes. Within a year
  Azerbaijan and Turkmenistan had left, and Boris Yeltsin's Russia had walked out of the council and cut its payments. The
  garrisons in Russia were the first to go unpaid.
extends: preserved-ussr
diverges: 1993-01-02
span: {from: 1993-01-02, to: 1993-12-31}
focus: USS
history: scripted  # no other crisis comes between the player and the announced one
replace: [events, templates, bookmarks, cards, endings, measures, expect, indicators, garrisons]
remove:
  - reference
  - units
  - office_risks
  - facts
  - organisations.CSTO
  - organisations.USS.charter.exit_months
  - states.TAT
  - states.RUS.goals
  - map.pieces.AZ-AROUND-KARABAKH.control
include: [union.yaml, calendar.yaml, cards.yaml]

parameters:
  calendar_defeat: 0.6
  calendar_call: 0.6
  calendar_rebuff: 3
  calendar_safe: 55
  calendar_temptation: 1.5
  calendar_linkage: 0.5
  calendar_plot: 1.5
  calendar_pledge: 3.2
  calendar_rival: 1.1
  calendar_outbid: 2.5
  calendar_phone: 1.2
  calendar_warning: 0.3
  calendar_resolve: 40
  calendar_call_up: 10
  calendar_spread: 0.6
  calendar_abroad: 2
  planned_collective_defence: 16000
  planned_odds: 4
  army_at_home: 0.1  # only the Moscow district is within reach; the reserves are in proportion to this share
  lift_others: 700  # the Union's transport aircraft fly the republics' troops, as a leading power's would
  vote_unbound: 0  # nobody can sit out a fight for the capital more easily than any other vote
  security_dead: 0.1  # the presidency's population is its 60,000 officials, so 6,000 dead halve its security
  occasion_days: 30  # no government reconsiders its membership in these months
  finance_rate: 0  # other governments touch the budget and the garrisons only through the calendar
  garrison_rate: 0
  stop_dues_rate: 0.1  # the Union has contributions instead
  thaw_rate: 0  # Russia stays away

flags: {appealed: false}  # in the announced crisis

events:
  mutiny:
    title: "Unpaid regiments march on Moscow"
    narrative: "unpaid regiments in central Russia mutinied and marched on Moscow"
    at: 1993-10-03
    crisis:
      kind: insurgency
      target: UNI
      intensity: 0.7
      clarity: 0.8
      external: 0.0
      aim: power
      men: 3000
      troops: militia
      cause: 0.45
      holders: 1250  # if the army is paid: back pay keeps its share of them in barracks
      loyalty: 0.8
      places:
        tula: {kind: town, name: "Tula", at: [37.6, 54.2], worth: 0.15, cover: 1.0, people: 0.2, status: contested}
        naro-fominsk: {kind: town, name: "Naro-Fominsk", at: [36.7, 55.4], worth: 0.2, cover: 1.0, people: 0.1, status: held}
        chkalovsky: {kind: airport, name: "Chkalovsky airfield", at: [38.1, 55.9], worth: 0.15, status: held}
        kremlin: {kind: capital, name: "The Kremlin", at: [37.6, 55.75], worth: 0.25, cover: 1.4, people: 0.2, status: held}
    source: "invented; the day is that of the real fighting in Moscow in 1993"
  allies-called:
    on: {what: appeal_made, crisis: mutiny, organisation: USS}
    do: [{set: {flag: appealed, to: true}}]

bookmarks:
  nine-months-pay:
    day: 1993-01-11
    until: 1993-11-22
    title: "Russia's Empty Chair"
    summary: "You have an army, a palace and no taxpayers."
    briefing: >-
      Yeltsin has walked out of the council, and taken a quarter of Russia's money with him. Half a million soldiers are two
      months unpaid, and their officers have given you until October. Five republics could defend you. Each has a veto, and a
      list.
    picture: square
    difficulty: middling
    generic_cards: false
    seats:
      UNI:
        summary: "Pay the army, or pay those who would stop it."
        goals:
          security:
            title: "Security"
            text: "How few towns and lives the mutiny costs."
            score: "security(UNI) / 100"
            at: 1993-11-22
            won: "The mutineers came for their wages, and have not got the Kremlin."
            lost: "The mutiny has left the roads to Moscow to whoever has diesel."
          office:
            title: "Office"
            text: "Your standing. Each unpaid month from the fourth costs 2."
            score: "office(UNI) / 100"
            at: 1993-11-22
            won: "When people say the president, some still mean you."
            lost: "You are much admired, abroad."
          independence:
            title: "Independence"
            text: "How few of the Union's powers you have signed away."
            score: "independence(UNI) / 100"
            at: 1993-11-22
            won: "There are still things that only the Union may decide."
            lost: "The Union keeps the anthem and the stationery."

endings:
  a-state-at-last:
    title: "A State at Last"
    narrative: "The Union held out against the mutiny, and had won a tax of its own."
    if: "security(UNI) >= 50 and office(UNI) >= 50 and independence(UNI) >= 50 and variable(tax-clause) == 2"
    text: >-
      The Union has held out against a mutiny, and it has a tax. Countries have been founded on less. Yeltsin asks for the date
      of the next council.
  next-payday:
    title: "Until Next Payday"
    narrative: "The Union held out against the mutiny, but still had no tax with which to pay its army."
    if: "security(UNI) >= 50 and office(UNI) >= 50 and independence(UNI) >= 50"
    text: "The Kremlin has held, and it is still yours. It still has no tax, and the first of the month is coming."
  hall-porter:
    title: "The Hall Porter"
    narrative: "The presidency held out against the mutiny, having signed most of its powers away."
    if: "security(UNI) >= 50 and independence(UNI) < 50"
    text: "The Kremlin is being held for the republics, which have had it valued. You may stay on, and show visitors round."
  president-of-nobody:
    title: "President of Nobody"
    narrative: "The Union held out against the mutiny, but its president had lost his standing."
    if: "security(UNI) >= 50"
    text: "The Union still stands, and nobody forgives you for how. The crowd that once chanted your name now saves its breath."
  war-of-the-garrisons:
    title: "The War of the Garrisons"
    narrative: "The republics voted troops, but the mutiny still cost the Union dearly."
    if: 'granted(mutiny) >= "peacekeepers"'
    text: >-
      The republics voted troops, and the mutiny has still cost you dearly. Men in one uniform have killed each other over a
      payslip.
  five-telegrams:
    title: "Five Telegrams"
    narrative: "The council sent no troops, and the mutiny cost the Union dearly."
    if: "flag(appealed)"
    text: >-
      You called, and the council sent no soldiers. Five presidents express their concern, and ask Yeltsin whether he has had a
      good holiday.
  foros-again:
    title: "Foros Again"
    narrative: "The Kremlin never called on the republics, and the mutiny cost it dearly."
    text: "You never called the council. As in August 1991, you waited to see who would come. This time it was the army."

measures:
  troops_granted: {title: "The council grants troops", unit: share, expression: 'granted(mutiny) >= "peacekeepers"'}
  back_pay: {title: "Months of back pay at the mutiny", unit: count, expression: "back_pay(russian-districts)", at: 1993-10-03}
  security: {title: "The presidency's security", unit: points, expression: "security(UNI)"}
  office: {title: "The president's hold on office", unit: points, expression: "office(UNI)"}
  independence: {title: "The presidency's independence", unit: points, expression: "independence(UNI)"}

expect:
  vote_is_open: {measure: troops_granted, at_least: 0.2, at_most: 0.85}
  troops_matter:
    mean: "security(UNI)"
    if: 'granted(mutiny) >= "peacekeepers"'
    at_least: 50
    because: "troops save the presidency, but most mutinies outlast this start, and an open fight scores just under 50"
  troops_save_the_presidency:
    share: 'outcome(mutiny) != "government_fallen"'
    if: 'granted(mutiny) >= "peacekeepers"'
    at_least: 0.85
  alone_is_costly: {mean: "security(UNI)", if: 'granted(mutiny) < "peacekeepers"', at_most: 40}
  scarcity_lasts: {share: "outlays(union) > income(union)", at_least: 0.9, because: "no single answer ends the deficit"}
