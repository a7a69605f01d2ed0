# yaml-language-server: $schema=../scenario.schema.json
# The allies' crises, which are the force's three tasks in the source: rebels, drugs and disasters. All is invented.
# The war on the Songhua, the depots and the release of the oil convoys are those of siberia-2012/front.yaml.

templates:
  release: {on: {measure: force}}

events:
  songhua-2013:
    crisis:
      delimited: true
      clarity: 0.1  # the charter covers the war, so the allies' doubt is about who began it
      enough: 1.0
      men: 19500
      troops: militia
      cause: 0.9
      holders: 3000
      loyalty: 0.7  # refused offers of terms can break an army that is losing
      places:  # depth to give: the road from the bridge at Zhaoyuan crosses empty country, and marshes guard the oil
        songhua: {at: [125.05, 45.47], worth: 0.04, cover: 1.8, km: 10}
        anda: {worth: 0.08, cover: 1.6, behind: songhua, km: 125}
        daqing: {worth: 0.5, cover: 2.6, behind: anda}
        qiqihar: {worth: 0.38, cover: 3.0, behind: daqing}
  manchurian-winter:
    title: "Winter ends the war in Manchuria"
    narrative: "winter ended the war in Manchuria"
    at: 2013-11-15
    if: "crisis_open(songhua-2013)"
    do: [{end_crisis: {of: songhua-2013}}]
    source: "invented"
  spare-convoy-sails: {do: [{enlist: {of: songhua-2013, men: 500}}]}
  supplied-reserves:
    title: "The Songhua depots feed reserves from Chita"
    narrative: "stores laid up on the Songhua let reserves from Chita join the defence"
    on: {what: crisis_opened, crisis: songhua-2013}
    if: "stock(depots) >= 1"
    do: [{enlist: {of: songhua-2013, men: "75 * stock(depots)"}}]
  border-rebels:
    title: "Rebels cross into Nicaragua from Costa Rica"
    narrative: "rebels crossed into Nicaragua from Costa Rica"
    at: 2012-02-06
    crisis:
      kind: insurgency
      target: NIC
      aim: land
      intensity: 0.55
      external: 0.6
      clarity: 0.6
      enough: 1.0
      fire: 0.6
      men: 1600
      troops: regulars
      cause: 0.5
      holders: 1400
      loyalty: 0.9
      places:
        cardenas: {kind: villages, name: Cárdenas, at: [-85.5, 11.2], worth: 0.3, cover: 1.0, status: held}
        san-juan:
          {kind: town, name: San Juan del Sur, at: [-85.87, 11.25], worth: 0.3, cover: 1.5, status: held, behind: cardenas}
        rivas: {kind: town, name: Rivas, at: [-85.83, 11.44], worth: 0.4, cover: 2.2, status: held, behind: san-juan}
    source: "invented"
  coast-cartels:
    title: "Cartels take over the Dominican coast"
    narrative: "cartels took over the Dominican coast"
    at: 2012-07-09
    crisis:
      kind: trafficking
      target: DOM
      intensity: 0.7
      external: 0.6
      clarity: 0.7
    source: "invented"
  cuban-hurricane:
    title: "A hurricane strikes Cuba"
    narrative: "a hurricane struck Cuba"
    at: 2012-11-05
    crisis:
      kind: disaster
      target: CUB
      intensity: 0.8
      external: 0.0
      clarity: 0.7
    source: "invented"
