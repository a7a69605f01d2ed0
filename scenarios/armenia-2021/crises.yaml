# yaml-language-server: $schema=../scenario.schema.json
# The four crises. Dates and parties follow the record, except for the Afghan incursion; all sizes are assumptions.
# In the allies' crises each place has more cover than the one before it, so that more defenders stop an attack sooner.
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
        ishkoshim: {kind: crossing, name: Ishkoshim, at: [71.6, 36.8], worth: 0.3, cover: 1.0, status: held}
        khorugh: {kind: town, name: Khorugh, at: [71.6, 37.5], worth: 0.4, cover: 1.5, status: held, behind: ishkoshim, km: 105}
        rushon: {kind: town, name: Rushon, at: [71.56, 37.95], worth: 0.3, cover: 2.2, status: held, behind: khorugh, km: 65}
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
      men: 4000
      troops: conscripts
      cause: 0.7
      holders: 2000
      loyalty: 0.7  # refused offers can break an army that is losing
      places:  # no depth: the province is two towns deep, and the larger ones stand at the border
        goris: {kind: town, name: Goris, at: [46.34, 39.51], worth: 0.38, cover: 1.8, km: 15}
        sisian: {kind: town, name: Sisian, at: [46.03, 39.52], worth: 0.22, cover: 2.5, behind: goris, km: 36}
        kapan: {kind: town, name: Kapan, at: [46.41, 39.21], worth: 0.28, cover: 2.0, km: 8}
        kajaran: {kind: town, name: Kajaran, at: [46.15, 39.15], worth: 0.12, cover: 3.0, behind: kapan, km: 26}
    source: "real-timeline's attack of September 2022, enlarged to an attempt to cut off the south"
  prague_ceasefire:
    title: "Mediators stop the war in Armenia"
    narrative: "mediators stopped the war in Armenia"
    at: 2022-10-31
    if: "crisis_open(armenia_sept_2022)"
    do: [{end_crisis: {of: armenia_sept_2022}}]
    source: "invented, on the day of the Sochi meeting; on record the fighting stopped after two days"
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
