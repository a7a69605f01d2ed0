# yaml-language-server: $schema=../scenario.schema.json
# The real timeline with a longer span, and a game that starts where its record ends. README.md describes the setting.
format: 3
id: present
title: {en: "The present, 2026 to 2035", ru: "Наши дни, 2026-2035"}
summary:
  en: "The real timeline as recorded until 10 March 2026. From there history runs free: the war in Ukraine has not ended, and Armenia has not left."
  ru: "Реальная история до 10 марта 2026 года. Дальше она не предопределена: война на Украине не окончена, Армения не вышла из союза."
extends: real-timeline
include: [bookmarks.yaml, cards.yaml]
span: {from: 1992-05-15, to: 2035-12-31}
replace: [measures, expect, bookmarks, cards]

briefing:
  en: "The record ends on 10 March 2026. After that day, wars, risings and changes of government come from the model and from your decisions."
  ru: "Известная история заканчивается 10 марта 2026 года. Дальше войны, восстания и смены власти зависят от модели и от ваших решений."

measures:
  russian_chair_2026: {title: {en: "Russia chairs in 2026", ru: "Россия председательствует в 2026 году"}, unit: share, expression: "chairs(RUS, CSTO)", when: 2026-07-01}
  war_2026: {title: {en: "Russia and Ukraine at war on 10 March 2026", ru: "Россия и Украина воюют 10 марта 2026 года"}, unit: share, expression: "at_war(RUS, UKR)", when: 2026-03-10}
  armenia_out_2030: {title: {en: "Armenia out at the end of 2030", ru: "Армения вне союза в конце 2030 года"}, unit: share, expression: "not member(ARM, CSTO)", when: 2030-12-31}
  members_2035: {title: {en: "Members at the end of 2035", ru: "Членов в конце 2035 года"}, unit: count, expression: "members(CSTO)"}

expect:
  russia_chairs: {measure: russian_chair_2026, at_least: 0.9}
  the_war_goes_on: {measure: war_2026, at_least: 0.7}
