# yaml-language-server: $schema=../scenario.schema.json
# The real timeline with a longer span, whose runs and games start where its record ends. README.md describes the setting.
format: 9
id: present
title: "The present, 2026 to 2035"
summary: >-
  The real timeline as recorded until 10 March 2026. From there history runs free: the war in Ukraine has not ended, and Armenia
  has not left.
extends: real-timeline
diverges: 2026-03-11
include: [bookmarks.yaml, cards.yaml]
span: {from: 1992-05-15, to: 2035-12-31}
replace: [measures, expect, bookmarks, cards]

briefing: >-
  The record ends on 10 March 2026. After that day, wars, risings and changes of government come from the model and from your
  decisions.

questions:
  war: {title: "Russia and Ukraine are at war in 2035", expression: "at_war(RUS, UKR)", at: end}
  alliance: {title: "Five allies stay active", expression: "count(members(CSTO), status(it, CSTO) == 'member') >= 5"}

measures:
  russian_chair_2026: {title: "Russia chairs in 2026", unit: share, expression: "chairs(RUS, CSTO)", at: 2026-07-01}
  war_2026: {title: "Russia and Ukraine at war on 10 March 2026", unit: share, expression: "at_war(RUS, UKR)", at: 2026-03-10}
  armenia_out_2030: {title: "Armenia out at the end of 2030", unit: share, expression: "not member(ARM, CSTO)", at: 2030-12-31}
  members_2035: {title: "Members at the end of 2035", unit: count, expression: "members(CSTO)"}

expect:
  russia_chairs: {measure: russian_chair_2026, at_least: 0.9}
  the_war_goes_on: {measure: war_2026, at_least: 0.7}
