# yaml-language-server: $schema=../scenario.schema.json
# A year among six invented states: every occasion that an alliance is for, once. README.md describes each.
format: 9
id: tutorial
title: "The Compact"
summary: >-
  Six invented states, one treaty, one year: shots, an earthquake, armed bands, a new member, a foreign base, and a neighbour who
  counts on none of it being meant.
briefing: >-
  You govern Valden, a middling member of the Compact. Brenna leads it, Costerra is your troubled neighbour, Dunmark sulks,
  Eskaria would like to come in, and Foyle, across the sound, would like all of you weaker.
include:
  - world.yaml
  - events.yaml
  - story.yaml
  - first-quarter.yaml
span: {from: 2000-10-01, to: 2001-12-31}
focus: COMPACT
map:
  projection: albers
  longitude: 20
  latitude: 61
  parallels: [55, 68]
  extent: {west: 2, south: 52, east: 36, north: 67}
  shown_as: {BRE: [SWE], VAL: [FIN], COS: [NOR], DUN: [LTU], ESK: [LVA], FOY: [EST]}
parameters:
  appeal_habit: {value: 1.5, source: "judgement: a world for learning, where governments in trouble ask"}
  script_decided_habit:
    value: 2.6
    source: "judgement: the examination comes in most runs; a believed alliance makes it less likely"
  stop_dues_rate: {value: 5.0, source: "judgement: the frozen member is to stop paying before the dues of the year are settled"}
  thaw_rate: {value: 0.0, source: "judgement: ... and to stay frozen until then"}
