# yaml-language-server: $schema=../scenario.schema.json
# A start with summits: Nicaragua in the fourteen months before the rebels of Nicoya return. See README.md.
format: 9
id: nicaragua-2012
title: "Nicaragua: twenty-five days"
premise: >-
  In September 1983 a false alarm set off a nuclear war. What remained of the Soviet Union regrouped in Siberia, and in 2010 it
  formed an alliance with Cuba, Nicaragua and the Dominican Republic, which lived on its oil. By 2012 rebels based in Nicoya
  were preparing to return to Nicaragua, whose treaty promised it troops against invaders but not against a revolt.
summary: >-
  The joint force has gone home, and the rebels will be back with next year's rains. There are 14 months to win three allies.
briefing: >-
  In May 2013 the rebels of Nicoya will march on Rivas. They were born in Nicaragua, and the treaty promises no troops against a
  revolt. Your allies may come only if they rule that a foreign hand is behind it, and any one of them can veto that.
extends: siberia
history: scripted
span: {from: 2012-03-12, to: 2013-10-31}
diverges: 2012-03-12
# The campaign's turning points would contradict the calendar, so its events make way for those of border.yaml.
replace: [events, templates, bookmarks, cards, indicators, endings, measures, expect]
remove:
  - reference
  - clauses
  - office_risks
  - bases.garrison-rivas
  - bases.penas-blancas
  - bases.limon-station
  - supplies.rivas-stores
  - states.SIB.goals
  - states.CUB.goals
  - states.DOM.goals
  - states.NIC.goals
  - states.CRI.goals
include: [border.yaml, calendar.yaml, cards.yaml]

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
      in_case_of: {meddling: [consultation, statement, mission, aid, defence]}  # proven meddling counts as an attack
      votes: {use_of_force: {binds: willing}}  # an ally may abstain and stay out

parameters:
  calendar_rebuff: 3
  calendar_safe: 60
  calendar_temptation: 1.5
  calendar_linkage: 0.5
  calendar_call: 0.6
  calendar_plot: 1.5
  calendar_pledge: 2.3
  calendar_rival: 0.6
  calendar_phone: 0.8
  calendar_warning: 0.2
  calendar_resolve: 36
  calendar_call_up: 14
  calendar_spread: 0.6
  calendar_abroad: 2
  calendar_defeat: 1.6  # a revolution that loses a province to the Contras' sons has little left to say
  review_weeks: 26  # the attacker has planned a whole season's campaign
  planned_collective_defence: 7000  # what the islands' coasters and one convoy carry

flags: {appealed: false}  # in the announced crisis

events:
  allies-called:
    on: {what: appeal_made, crisis: rivas-2013, organisation: CSTO}
    do: [{set: {flag: appealed, to: true}}]

bookmarks:
  before-the-rains:
    day: 2012-03-19
    until: 2013-10-31
    title: "Before the Rains"
    summary: "Your ally is 25 days away. The rebels need only walk."
    briefing: >-
      The joint force is back in Cuba. In May 2013 the sons of the Contras will walk out of Nicoya to seize Rivas, and their
      junta in exile is already touring your allies. Siberia is 25 days away, Cuba four and the Dominicans five. Each can veto.
    picture: jungle
    difficulty: middling
    generic_cards: false
    places:
      Peñas Blancas: [-85.62, 11.21]
      Corinto: [-87.17, 12.48]
    seats:
      NIC:
        summary: "Little to give, and three allies who want it."
        goals:
          security:
            title: "Security"
            text: "How little land and life the rebels' offensive costs."
            score: "security(NIC) / 100"
            at: 2013-10-31
            won: "The junta has not got the country that it had printed stamps for."
            lost: "The south has paid for everything that the treaty left unsaid."
          office:
            title: "Office"
            text: "What is left of your standing with the Front and the villages."
            score: "office(NIC) / 100"
            at: 2013-10-31
            won: "The square still fills on the nineteenth of July, without lorries."
            lost: "The murals of you are not being touched up."
          independence:
            title: "Independence"
            text: "How little you have signed away."
            score: "independence(NIC) / 100"
            at: 2013-10-31
            won: "Sandino would have grumbled, and kept his hat on."
            lost: "Sandino went into the hills over less than you have signed."

endings:
  own-machetes:
    title: "With What We Had"
    narrative: "Nicaragua held out against the rebels without any troops from its allies."
    if: 'security(NIC) >= 50 and granted(rivas-2013) < "peacekeepers"'
    text: >-
      The rebels have not won, and no ally was voted to stop them. The telegrams of congratulation take less than twenty-five
      days.
  free-country:
    title: "A Free Country"
    narrative: "The council stood by Nicaragua, which held out against the rebels and kept its independence."
    if: "security(NIC) >= 50 and office(NIC) >= 50 and independence(NIC) >= 50"
    text: >-
      The council stood by its poorest member, and the junta is still in exile. Nicaragua has had foreign help and remained
      Nicaragua, which its historians had thought impossible.
  new-marines:
    title: "The New Marines"
    narrative: "Nicaragua held out against the rebels, but had signed much of its sovereignty away to its allies."
    if: "security(NIC) >= 50 and independence(NIC) < 50"
    text: "The junta is still in exile. It says that you have sold the country to foreigners, and for once it has the documents."
  empty-square:
    title: "The Empty Square"
    narrative: "Nicaragua held out against the rebels, but the price of the allies' votes had cost the government its popularity."
    if: "security(NIC) >= 50"
    text: "The junta is still in exile. The villages paid for the allies' votes, and stay away from your rallies."
  rebels-walk:
    title: "The Rebels Walked Faster"
    narrative: "The council voted troops, but the offensive still cost Nicaragua's south dearly."
    if: 'granted(rivas-2013) >= "peacekeepers"'
    text: >-
      The council voted troops, and the south has still paid dearly. It is thirty-five kilometres from the border to Rivas, and
      a good deal more from anywhere else.
  family-quarrel:
    title: "A Family Quarrel"
    narrative: "Nicaragua called on its allies, who treated the offensive as a quarrel among Nicaraguans."
    if: "flag(appealed)"
    text: >-
      You called, and no ally sent troops. The alliance hopes that Nicaraguans will settle their differences, and asks to which
      of them it should address the oil.
  no-call:
    title: "Nobody's Marines"
    narrative: "Nicaragua never called on its allies, and the offensive cost its south dearly."
    text: "You would not ask foreigners to fight Nicaraguans. It will make a fine poem, and the south has paid for the paper."

measures:
  troops_granted: {title: "The council grants troops", unit: share, expression: 'granted(rivas-2013) >= "peacekeepers"'}
  security: {title: "Nicaragua's security", unit: points, expression: "security(NIC)"}
  office: {title: "The government's hold on office", unit: points, expression: "office(NIC)"}
  independence: {title: "Nicaragua's independence", unit: points, expression: "independence(NIC)"}

expect:
  vote_is_open: {measure: troops_granted, at_least: 0.2, at_most: 0.85}
  troops_matter:
    mean: "security(NIC)"
    if: 'granted(rivas-2013) >= "peacekeepers"'
    at_least: 65
    runs: 1000
    because: "with troops the line usually holds; security is near 90 or below 50, so its mean needs many runs"
  alone_is_costly: {mean: "security(NIC)", if: 'granted(rivas-2013) < "peacekeepers"', at_most: 40}
