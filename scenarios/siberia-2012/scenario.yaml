# yaml-language-server: $schema=../scenario.schema.json
# A start with summits: Siberia in the twenty months before Imperial China attacks Manchuria. See README.md.
format: 9
id: siberia-2012
title: "Siberia: who will die for Manchuria?"
premise: >-
  In September 1983 a false alarm set off a nuclear war. What remained of the Soviet Union regrouped in Siberia, and in 2010 it
  formed an alliance with Cuba, Nicaragua and the Dominican Republic, which lived on its oil. By 2012 Imperial China was
  preparing to retake northern Manchuria, which Siberia could defend only with the ships that it had pledged to those allies.
summary: "Your ships light the Caribbean, and your army needs them on the Amur. There are 20 months to win three allies."
briefing: >-
  Imperial China will cross the Songhua in September 2013. Four of your six convoys carry the allies' oil, and a fifth supplies
  the joint force. You get its veterans and the tankers only if the council rules that Manchuria is Siberia. Any ally can veto,
  and Brazil's South American Confederation is courting all three.
extends: siberia
history: scripted
span: {from: 2012-01-01, to: 2014-02-28}
diverges: 2012-01-01
# The campaign's turning points would contradict the calendar, so its events make way for those of front.yaml.
replace: [events, templates, bookmarks, cards, indicators, endings, measures, expect]
remove:
  - reference
  - clauses
  - office_risks
  - bases.garrison-rivas
  - bases.limon-station
  - supplies.rivas-stores
  - states.SIB.goals
  - states.CUB.goals
  - states.DOM.goals
  - states.NIC.goals
  - states.CRI.goals
include: [front.yaml, calendar.yaml, cards.yaml]

organisations:
  CSTO:  # as the source leaves it at the end of 2011
    in_force: 2010-03-02
    chair: CUB
    secretary: DOM
    interoperability: 0.45
    members:
      SIB: {status: member, signed_force: true}
      DOM: {status: member, signed_force: true}
      CUB: {status: member, signed_force: true}
      NIC: {status: member, signed_force: true}
      CRI: {status: observer}
    charter:
      in_case_of: {attack: [consultation, statement, mission, aid, defence]}  # no half measures against an invasion
      votes: {use_of_force: {binds: willing}}  # an ally may abstain and stay out

parameters:
  calendar_rebuff: 3
  calendar_safe: 60
  calendar_temptation: 1.5
  calendar_linkage: 0.5
  calendar_call: 0.6
  calendar_plot: 1.5
  calendar_pledge: 3.2  # with only three allies, a pledge to each must not settle the vote
  calendar_rival: 0.85
  calendar_phone: 1.0
  calendar_warning: 0.3
  calendar_resolve: 36
  calendar_call_up: 10
  calendar_spread: 0.6
  calendar_abroad: 2
  calendar_jealousy: 1.5  # shared among the three
  calendar_defeat: 1.6  # the Politburo does not forgive a lost province
  review_weeks: 26  # the attacker has planned a whole season's campaign
  planned_collective_defence: 16000  # at this war's intensity, about what four convoys carry

flags: {appealed: false}  # in the announced crisis

events:
  allies-called:
    on: {what: appeal_made, crisis: songhua-2013, organisation: CSTO}
    do: [{set: {flag: appealed, to: true}}]

bookmarks:
  the-spare-convoy:
    day: 2012-01-16
    until: 2014-02-28
    title: "The Spare Convoy"
    summary: "You keep their lights on. Will they give the ships back?"
    briefing: >-
      The Emperor wants Manchuria back, and only ships can feed that front. Four of your convoys carry oil to three allies, a
      fifth supplies their veterans, and each wants the sixth. Each can veto, and Brazil's South American Confederation is
      courting them.
    picture: ice
    difficulty: middling
    generic_cards: false
    places:
      Sovetskaya Gavan: [140.29, 48.97]
    seats:
      SIB:
        summary: "Three allies, six convoys and one river to hold."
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
            text: "What is left of your support in the Politburo."
            score: "office(SIB) / 100"
            at: 2014-02-28
            won: "Of the eleven hands in the Politburo, you can still count on six."
            lost: "The Politburo has begun to ask after your health."
          independence:
            title: "Independence"
            text: "How little you have signed away."
            score: "independence(SIB) / 100"
            at: 2014-02-28
            won: "Orders still travel from Krasnoyarsk outwards."
            lost: "The heir of a superpower now waits for answers in Spanish."

endings:
  own-strength:
    title: "By Our Own Ships"
    narrative: "Siberia still held most of Manchuria, without any troops from its allies."
    if: 'security(SIB) >= 50 and granted(songhua-2013) < "peacekeepers"'
    text: "Most of Manchuria is still yours, and the council had no part in that. The Politburo asks to see the oil bill again."
  palm-on-the-songhua:
    title: "Cedar and Palm"
    narrative: "The council voted to defend Manchuria, most of which Siberia still held."
    if: "security(SIB) >= 50 and office(SIB) >= 50 and independence(SIB) >= 50"
    text: >-
      The council voted to defend a river that most of its members had to look up, and the Emperor has not got his province. You
      still have the Politburo, and the last word.
  tail-wags:
    title: "Governed from the Tropics"
    narrative: "Siberia still held most of Manchuria, but had signed much of its freedom away to its allies."
    if: "security(SIB) >= 50 and independence(SIB) < 50"
    text: >-
      The Emperor has not got his province. To get the vote you signed so much that Siberia is now the alliance's largest
      dependency.
  pension:
    title: "A Dacha on the Mana"
    narrative: >-
      Siberia still held most of Manchuria, but the price of the allies' votes had turned the Politburo against its leader.
    if: "security(SIB) >= 50"
    text: >-
      The Emperor has not got his province. The Politburo has added up what the Caribbean charged for it, and is having a dacha
      aired for you.
  thirty-five-days:
    title: "An Ocean Too Wide"
    narrative: "The council voted troops, but the war still cost Manchuria dearly."
    if: 'granted(songhua-2013) >= "peacekeepers"'
    text: >-
      The council voted troops, and Manchuria has still paid dearly. The allies were willing. They were also on the other side
      of the world.
  lights-on:
    title: "One-Way Traffic"
    narrative: "Siberia called on the allies that it had kept supplied, and they released neither ships nor troops."
    if: "flag(appealed)"
    text: "You called, and the council released no ship and no soldier. The refugees from the Songhua have learnt where Cuba is."
  too-proud:
    title: "Too Proud to Ask"
    narrative: "Siberia never called on the alliance that it had founded, and the war cost Manchuria dearly."
    text: >-
      You founded an alliance and did not ask it for help. The Caribbean is grateful for your tact, and Manchuria has paid for
      it.

measures:
  troops_granted: {title: "The council grants troops", unit: share, expression: 'granted(songhua-2013) >= "peacekeepers"'}
  security: {title: "Siberia's security", unit: points, expression: "security(SIB)"}
  office: {title: "The leader's support in the Politburo", unit: points, expression: "office(SIB)"}
  independence: {title: "Siberia's independence", unit: points, expression: "independence(SIB)"}

expect:
  vote_is_open: {measure: troops_granted, at_least: 0.2, at_most: 0.85}
  troops_matter: {mean: "security(SIB)", if: 'granted(songhua-2013) >= "peacekeepers"', at_least: 65}
  alone_is_costly: {mean: "security(SIB)", if: 'granted(songhua-2013) < "peacekeepers"', at_most: 40}
