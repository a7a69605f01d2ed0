# yaml-language-server: $schema=../scenario.schema.json
# The four crises. Dates and parties follow the record, except for the Afghan incursion; all sizes are assumptions.
# Each place has more cover than the one before it, so that more defenders stop an attack sooner.
# Each ally's case is just clear enough that its council agrees about four times in five, unless Armenia says no.

events:
  kyrgyz_tajik_2021:
    title: "Fighting on the border of Kyrgyzstan and Tajikistan"
    narrative: "two allies, Kyrgyzstan and Tajikistan, fought on their common border"
    at: 2021-04-28
    crisis:
      kind: border_clash
      target: KGZ
      by: TJK
      aim: land
      intensity: 0.55
      external: 1.0
      clarity: 0.85
      delimited: true
      enough: 1.0
      fire: 0.6
      men: 2600
      troops: regulars
      holders: 1400
      loyalty: 0.9
      places:
        golovnoi: {kind: water_intake, name: Golovnoi, at: [70.6, 39.9], worth: 0.3, cover: 1.0, status: held}
        kok-tash: {kind: villages, name: Kok-Tash, at: [70.65, 39.95], worth: 0.3, cover: 1.5, status: held, behind: golovnoi}
        batken: {kind: town, name: Batken, at: [70.8, 40.1], worth: 0.4, cover: 2.2, status: held, behind: kok-tash}
    source: "real-timeline's clash of April 2021, enlarged"

  tajik_afghan_2021:
    title: "Armed bands cross the Afghan border"
    narrative: "armed bands from Afghanistan crossed into Tajikistan"
    at: 2021-07-06
    crisis:
      kind: insurgency
      target: TJK
      by: AFG
      aim: land
      intensity: 0.6
      external: 0.6
      clarity: 0.45
      fire: 0.6
      enough: 1.0
      men: 2600
      troops: regulars
      cause: 0.5
      holders: 1400
      loyalty: 0.9
      places:
        panj: {kind: crossing, name: Panj, at: [69.1, 37.3], worth: 0.3, cover: 1.0, status: held}
        ishkoshim: {kind: villages, name: Ishkoshim, at: [71.6, 36.8], worth: 0.3, cover: 1.5, status: held, behind: panj}
        khorugh: {kind: town, name: Khorugh, at: [71.6, 37.5], worth: 0.4, cover: 2.2, status: held, behind: ishkoshim}
    source: "invented: on record the Taliban reached the border, and nobody attacked"

  kazakhstan_2022:
    title: "January unrest in Kazakhstan"
    narrative: "protests over the price of fuel grew into riots across Kazakhstan"
    at: 2022-01-04
    crisis:
      kind: unrest
      target: KAZ
      aim: power
      intensity: 0.8
      external: 0.2
      clarity: 0.4
      men: 4500
      troops: militia
      cause: 0.45
      holders: 1400
      loyalty: 0.8
      places:
        almaty: {kind: city, name: Almaty, at: [76.9, 43.2], worth: 0.3, cover: 1.0, status: held}
        almaty-airport: {kind: airport, name: Almaty airport, at: [77.0, 43.4], worth: 0.15, status: held}
        astana: {kind: capital, name: Astana, worth: 0.2, cover: 3.0, people: 0.4, status: held}
        taraz: {kind: town, name: Taraz, at: [71.4, 42.9], worth: 0.15, cover: 1.0, people: 0.3, status: contested}
    source: "real-timeline's unrest of January 2022, with an open end"

  armenia_sept_2022:
    title: "Azerbaijan attacks Armenia"
    narrative: "Azerbaijan attacked the territory of Armenia itself"
    at: 2022-09-12
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity: 0.65
      external: 1.0
      clarity: 0.6
      delimited: false
      enough: 1.0
      men: 4900
      troops: regulars
      cause: 0.55  # allied troops can break it, unless offers of terms encourage it
      holders: 2650
      loyalty: 0.7  # refused offers can break an army that is losing
      places:
        sotk: {kind: villages, name: Sotk, at: [45.9, 40.2], worth: 0.2, cover: 1.0, status: held}
        jermuk: {kind: town, name: Jermuk, at: [45.7, 39.8], worth: 0.2, cover: 1.3, status: held, behind: sotk}
        goris: {kind: town, name: Goris, at: [46.3, 39.5], worth: 0.2, cover: 1.7, status: held, behind: jermuk}
        kapan: {kind: town, name: Kapan, at: [46.4, 39.2], worth: 0.2, cover: 2.2, status: held, behind: goris}
        meghri: {kind: town, name: Meghri, at: [46.2, 38.9], worth: 0.2, cover: 3.0, status: held, behind: kapan}
    source: "real-timeline's attack of September 2022, enlarged to an attempt on the corridor"
  moscow_needs_friends:
    title: "Short of friends, Moscow thinks twice about losing Armenia"
    narrative: "Moscow, short of friends, began to think twice about losing Armenia"
    after: ukraine_2022
    do:
      - shift: {stance: [RUS, ARM], by: 3.5}
      - shift: {stance: [BLR, ARM], by: 0.1}
      - shift: {stance: [KAZ, ARM], by: 0.1}
      - shift: {stance: [KGZ, ARM], by: 0.1}
      - shift: {stance: [TJK, ARM], by: 0.1}
    source: "assumption: it offsets what the war takes from the allies' will to help, so that the odds shown before it stay true"
  allies_called:
    on: {what: appeal_made, crisis: armenia_sept_2022, organisation: CSTO}
    do: [{set: {flag: appealed, to: true}}]
