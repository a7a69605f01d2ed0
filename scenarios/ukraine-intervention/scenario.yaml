# yaml-language-server: $schema=../scenario.schema.json
# What if the partners intervene in Ukraine? From just before the invasion, February 2022, to the end of 2025. README.md describes
# the setting.
format: 9
id: ukraine-intervention
title: "Would the partners go to Ukraine? 2022 to 2025"
summary: >-
  Five weeks after its only deployment the alliance is asked what it was never made for. Six roles stand open, from monitors on a
  quiet line to guards behind a war; each has its conditions, and each member something to fear.
briefing: >-
  It is February 2022. In January your alliance sent troops for the first time, stood guard for a week in Almaty and went home:
  everybody praised it. Now its leading power goes to war next door. The Secretary General has named the conditions under which
  peacekeepers could stand in Ukraine: Kyiv's leave, a mandate of the Security Council, a need, and the consent of every member.
  Moscow will ask for less law and more help. Beyond the border wait sanctions, funerals and precedents.
extends: real-timeline
diverges: 2022-02-10
replace:
  [reference, events, measures, expect, states.RUS.goals, states.ARM.goals, states.KAZ.goals, states.KGZ.goals, states.BLR.goals,
   organisations.CSTO, organisations.CIS, organisations.SCO, organisations.EU, organisations.UNION_STATE]
remove:
  [states.TJK.goals, organisations.GUAM, bases.gabala, bases.georgian-bases, bases.sevastopol, bases.k2, bases.manas,
   bases.transit-2021, bases.gyumri-before, disputes.fergana-tajik-uzbek, disputes.caspian-field, disputes.uzbek-turkmen-border,
   disputes.kazakh-chinese-border, disputes.kyrgyz-chinese-border, disputes.pamir-border, units.cis-russia-tajikistan,
   units.cis-russia-abkhazia, units.cis-kazakhstan, units.cis-kyrgyzstan, units.cis-uzbekistan]
include:
  - facts.yaml
  - alliance.yaml
  - war.yaml
  - roles.yaml
  - fears.yaml
  - story.yaml
  - bookmarks.yaml
  - cards.yaml
  - causes.yaml
  - reference.yaml
history: living
span: {from: 2022-02-10, to: 2025-12-31}
focus: CSTO
capacity: {crises: 32, proposals: 24, decisions: 256, deployments: 8}
