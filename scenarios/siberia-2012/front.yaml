# yaml-language-server: $schema=../scenario.schema.json
# The war on the Songhua, and how the convoys bear on it. All is invented, and every number is a judgement.
# Idle convoys fill the depots, which feed more defenders. A vote for troops releases the oil convoys of each ally that has fuel
# in store.

stocks:
  depots: {name: "Loads in the Songhua depots", state: SIB, amount: 0, capacity: 32}

supplies:
  cuba-oil: {assignable: "not fired(cuba-releases)"}
  nicaragua-oil: {assignable: "not fired(nicaragua-releases)"}
  dominican-oil: {assignable: "stock_use(dominican-fuel) > 0 and not fired(dominicans-release)"}
  force-stores: {name: "Stores for the joint force", from: SIB, to: CUB, lift: 1}

indicators:
  idle-convoys:
    label: "Idle convoys"
    expression: "lift_free(SIB)"
    out_of: "lift(SIB)"
    states: [SIB]
    text: >-
      Up to three convoys that are not needed on the ocean each bring one load every four weeks to the Songhua depots. If one is
      idle when the war begins, it brings 1,500 marines.
  depots:
    label: "Songhua depots"
    expression: "stock(depots)"
    out_of: "stock_capacity(depots)"
    states: [SIB]
    text: "When the war begins, every 8 loads feed 1,500 more defenders."
  oil-convoys:
    label: "Oil convoys"
    expression: "assigned(cuba-oil) + assigned(nicaragua-oil) + assigned(dominican-oil)"
    states: [SIB]
    text: >-
      A convoy taken off the oil run fills the Songhua depots. If the council votes troops, an ally with two months of fuel
      releases its tankers to the war. Below one month its lights go out: it cools, and you lose 4 office.
  allied-fuel:
    label: "Lowest allied fuel"
    expression: "min(stock(cuba-fuel), min(stock(nicaragua-fuel), stock(dominican-fuel)))"
    unit: "mo."
    states: [SIB]
    warn_below: 2
    text: "With less than two months in store, an ally keeps its tankers even if the council votes troops."

templates:
  load:
    when: "lift_free(SIB) >= convoys and days_since(last) >= 28 and not fired(songhua-2013)"
    once: false
    do: [{shift: {stock: depots, by: 1}}]
  reserve:
    on: {what: crisis_opened, crisis: songhua-2013}
    if: "stock(depots) >= loads"
    do: [{enlist: {of: songhua-2013, men: 1500}}]
  blackout:
    when: "stock(tank) < 1 and stock_use(tank) > 0 and not fired(songhua-2013)"
    once: false
    cooldown: 180
    do: [{shift: {stance: [it, SIB], by: -1.5}}, {shift: {readiness: it, by: -0.15}}, {shift: {office: SIB, by: -4}}]
  release:
    on: {what: vote_passed, crisis: songhua-2013, measure: defence}
    if: "stock(tank) >= 2 and supply(oil) > 0"
    do: [{set: {supply: oil, to: 0}}]
  # Released ships in the Caribbean load the brigades. Those in home waters turn for the Amur.
  # It follows the vote and not the release, because forecasts of the war see hooks but no `after`.
  upriver:
    on: {what: vote_passed, crisis: songhua-2013, measure: defence}
    delay: 3
    if: "fired(released) and crisis_open(songhua-2013)"
    do: [{enlist: {of: songhua-2013, men: carried}}]

events:
  first-load: {like: load, with: {last: first-load, convoys: 1}}
  second-load: {like: load, with: {last: second-load, convoys: 2}}
  third-load: {like: load, with: {last: third-load, convoys: 3}}
  australian-stores:
    title: "Australian tinned mutton reaches the Songhua depots"
    narrative: "Australian provisions reached the depots on the Songhua"
    on: {what: went_abroad, state: SIB}
    once: false
    do: [{shift: {stock: depots, by: 2}}]

  blackout-cuba:
    like: blackout
    with: {it: CUB, tank: cuba-fuel}
    title: "The lights go out in Cuba"
    narrative: "Cuba ran out of fuel and was blacked out"
  blackout-nicaragua:
    like: blackout
    with: {it: NIC, tank: nicaragua-fuel}
    title: "The lights go out in Nicaragua"
    narrative: "Nicaragua ran out of fuel and was blacked out"
  blackout-dominican:
    like: blackout
    with: {it: DOM, tank: dominican-fuel}
    title: "The lights go out in Santo Domingo"
    narrative: "the Dominican Republic ran out of fuel and was blacked out"

  songhua-2013:
    title: "Imperial China crosses the Songhua"
    narrative: "Imperial China crossed the Songhua to retake northern Manchuria"
    at: 2013-09-02
    crisis:
      kind: aggression
      target: SIB
      by: IMC
      aim: land
      intensity: 0.65
      external: 1.0
      clarity: 0.6
      delimited: false
      enough: 0.75
      men: 9500
      troops: regulars
      cause: 0.55
      holders: 1500
      loyalty: 0.85
      fire: 0.8
      places:
        songhua: {kind: crossing, name: "Songhua Bridge", at: [126.0, 45.5], worth: 0.2, cover: 1.5, status: held}
        anda: {kind: town, name: "Anda", at: [125.3, 46.4], worth: 0.2, cover: 1.5, status: held}
        daqing: {kind: pipeline, name: "Daqing", at: [125.0, 46.6], worth: 0.3, cover: 1.5, status: held}
        qiqihar: {kind: city, name: "Qiqihar", at: [123.9, 47.35], worth: 0.3, cover: 1.5, status: held}
    source: "the campaign's Manchurian war, fought by as many as each side can feed; the sizes are assumptions"

  first-reserve:
    like: reserve
    with: {loads: 8}
    title: "The Songhua depots feed a regiment from Chita"
    narrative: "stores laid up on the Songhua let a regiment from Chita join the defence"
  second-reserve:
    like: reserve
    with: {loads: 16}
    title: "There are shells enough for the Irkutsk artillery"
    narrative: "there were shells enough to bring up the Irkutsk artillery"
  third-reserve:
    like: reserve
    with: {loads: 24}
    title: "Stored diesel brings the Omsk tanks to the front"
    narrative: "stored diesel brought tanks from Omsk to the front"
  fourth-reserve:
    like: reserve
    with: {loads: 32}
    title: "Full depots arm the settlers of Qiqihar"
    narrative: "the settlers of Qiqihar were armed from the depots"

  spare-convoy-sails:
    title: "The spare convoy brings the Pacific marines up the Amur"
    narrative: "Siberia's spare convoy carried marines up the Amur"
    on: {what: crisis_opened, crisis: songhua-2013}
    if: "lift_free(SIB) >= 1"
    do: [{enlist: {of: songhua-2013, men: 1500}}]

  cuba-releases:
    like: release
    with: {tank: cuba-fuel, oil: cuba-oil}
    title: "Cuba goes on rations and releases its tankers"
    narrative: "Cuba went on rations and released its tankers for the war"
  nicaragua-releases:
    like: release
    with: {tank: nicaragua-fuel, oil: nicaragua-oil}
    title: "Nicaragua gives up its oil convoy for the war"
    narrative: "Nicaragua gave up its oil convoy"
  dominicans-release:
    like: release
    with: {tank: dominican-fuel, oil: dominican-oil}
    title: "The Dominican Congress lends Siberia its own ships"
    narrative: "the Dominican Congress voted to do without Siberian oil"
  cuban-tankers:
    like: upriver
    with: {released: cuba-releases, carried: 3000}
    title: "Cuba's tankers bring two regiments up the Amur"
    narrative: "the ships of the Cuban run brought two regiments up the Amur"
  nicaraguan-tankers:
    like: upriver
    with: {released: nicaragua-releases, carried: 1500}
    title: "The Corinto convoy lands a regiment in Manchuria"
    narrative: "the Nicaraguan convoy landed a regiment in Manchuria"
  dominican-tankers:
    like: upriver
    with: {released: dominicans-release, carried: 1500}
    title: "Reservists reach the front on the Dominican tankers"
    narrative: "reservists reached the front on the Dominican tankers"
