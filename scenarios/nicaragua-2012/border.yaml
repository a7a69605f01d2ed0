# yaml-language-server: $schema=../scenario.schema.json
# The fight for Rivas, and how the campaign's own things bear on it. All is invented, and every number is a judgement.
# Fuel in store brings the militia south, trust in Nicoya keeps rebels at home, and Siberian troops need the spare convoy.

stocks:
  nicaragua-fuel: {amount: 2, capacity: 6}  # the joint force burned the rest, and left its tanks

supplies:
  force-stores: {name: "Stores for the force in Cuba", from: SIB, to: CUB, lift: 1}
  # Siberia keeps to its plan, so that its troops get the spare convoy, or Nicaragua's own tankers, or none.
  cuba-oil: {assignable: false}
  nicaragua-oil: {assignable: true}
  dominican-oil: {assignable: false}

indicators:
  fuel:
    label: "Months of fuel"
    expression: "stock(nicaragua-fuel)"
    out_of: "stock_capacity(nicaragua-fuel)"
    states: [NIC]
    warn_below: 1
    text: >-
      Siberia's convoy brings a little more than you burn. When the rebels come, lorries bring 300 militia south for each of 3,
      4 and 5 months in store. Below one month the lights go out, and you lose 5 office.
  nicoya-trust:
    label: "Trust in Nicoya"
    expression: "variable(nicoya-trust)"
    states: [NIC]
    text: "Below 5 points, 700 more rebels will march. Another 700 will below 3, and another 700 below 1."
  spare-convoy:
    label: "Convoys for Siberian troops"
    expression: "lift_free(SIB)"
    states: [NIC]
    warn_below: 1
    text: >-
      Siberia sends most of the troops. Without a free convoy they can sail only on your own tankers, and only if you have more
      than three months of fuel in store.

templates:
  militia:
    on: {what: crisis_opened, crisis: rivas-2013}
    if: "stock(nicaragua-fuel) >= months"
    do: [{enlist: {of: rivas-2013, men: 300}}]
  column:
    on: {what: crisis_opened, crisis: rivas-2013}
    if: "variable(nicoya-trust) < points"
    do: [{enlist: {of: rivas-2013, side: challenger, men: 700}}]

events:
  good-offices:
    title: "Costa Rica carries Managua's word to the camps in Nicoya"
    narrative: "Costa Rica carried an overture from Managua to the camps in Nicoya"
    on: {what: went_abroad, state: NIC}
    once: false
    do: [{shift: {variable: nicoya-trust, by: 1}}]
  blackout-nicaragua:
    title: "The lights go out in Nicaragua"
    narrative: "Nicaragua ran out of fuel and was blacked out"
    when: "stock(nicaragua-fuel) < 1 and not fired(rivas-2013)"
    once: false
    cooldown: 180
    do: [{shift: {office: NIC, by: -5}}]

  rivas-2013:
    title: "The rebels of Nicoya march on Rivas"
    narrative: "the rebels of Nicoya crossed the border and marched on Rivas"
    at: 2013-05-13
    crisis:
      kind: insurgency
      target: NIC
      by: NCY
      aim: land  # a strip from lake to sea, which the Confederation could recognise
      intensity: 0.65
      external: 0.35
      clarity: 0.6
      enough: 0.75
      men: 2100
      troops: regulars
      cause: 0.48
      holders: 900
      loyalty: 0.85
      fire: 0.8
      places:
        sapoa: {kind: crossing, name: "Sapoá", at: [-85.62, 11.24], worth: 0.2, status: held}
        cardenas: {kind: villages, name: "Cárdenas", at: [-85.5, 11.2], worth: 0.2, status: held}
        san-juan: {kind: town, name: "San Juan del Sur", at: [-85.87, 11.25], worth: 0.25, status: held}
        rivas-town: {kind: town, name: "Rivas", at: [-85.83, 11.44], worth: 0.35, status: held}
    source: "the campaign's returning rebels, with southern arms and recruits; the sizes are assumptions"

  granada-militia:
    like: militia
    with: {months: 3}
    title: "Lorries bring the Granada militia to Rivas"
    narrative: "stored fuel let lorries bring the Granada militia to the front"
  leon-militia:
    like: militia
    with: {months: 4}
    title: "There is diesel enough for the students of León"
    narrative: "students from León were driven south to join the defence"
  esteli-militia:
    like: militia
    with: {months: 5}
    title: "The veterans of Estelí ride south in buses"
    narrative: "veterans from Estelí reached the front in buses"
  ranchers-column:
    like: column
    with: {points: 5}
    title: "The exiled ranchers join the rebels' march"
    narrative: "exiled ranchers joined the offensive"
  camps-column:
    like: column
    with: {points: 3}
    title: "The camps at Liberia empty, expecting no pardon"
    narrative: "the men of the Liberia camps, who expected no pardon, marched as well"
  villages-column:
    like: column
    with: {points: 1}
    title: "The border villages go over to the rebels"
    narrative: "the border villages went over to the rebels"
