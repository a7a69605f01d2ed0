# yaml-language-server: $schema=../scenario.schema.json
# The real timeline: the Collective Security Treaty and its Organization, 1992 to 2024. README.md describes the setting and the
# files.
format: 9
id: real-timeline
title: "The Collective Security Treaty, 1992 to 2024"
premise: >-
  The Soviet Union dissolved in December 1991, leaving its successor states with the fragments of one army, unsettled borders and
  several wars already under way. Most of them looked to Russia for protection, while fearing for their new independence.
summary: >-
  Six states sign at Tashkent, nine are in by 1994, three do not renew in 1999. What happened to them is scripted as fact; what
  they and their council made of it is not.
include:
  - facts.yaml
  - threads.yaml
  - questions.yaml
  - states.yaml
  - towns.yaml
  - pairs.yaml
  - disputes.yaml
  - organisations.yaml
  - forces.yaml
  - charter.yaml
  - memberships.yaml
  - observers.yaml
  - nato.yaml
  - fronts.yaml   # after all states are declared, since their first mention sets their order
  - crises.yaml
  - pressures.yaml
  - hindsight.yaml
  - leaders.yaml
  - portraits.yaml
  - exercises.yaml
  - polls.yaml
  - hazards.yaml
  - after_2024.yaml
  - causes.yaml
  - reference.yaml
  - story.yaml
  - endings.yaml
  - weights-2026-12-25.yaml
  - bookmarks.yaml
  - cards_1992.yaml
  - cards_1999.yaml
  - cards_2008.yaml
  - cards_2010.yaml
  - cards_2020.yaml
  - cards_2022.yaml
  - cards_great_days.yaml
  - cards_guests.yaml
  - cards_allies.yaml
  - map.yaml
span: {from: 1992-05-15, to: 2024-12-31}
focus: CSTO
watch:
  seed: 6998
  variant: karabakh-2020-article-4
  course: >-
    granted(kyrgyz_june_2010) < "peacekeepers" and granted(kazakhstan_2022) >= "peacekeepers" and fired(armenia_sept_2022)
    and granted(armenia_sept_2022) < "peacekeepers" and status(ARM, CSTO) == "frozen" and not member(UZB, CSTO)
history: living
capacity: {crises: 48, proposals: 24, decisions: 256, deployments: 8}
