# yaml-language-server: $schema=../scenario.schema.json
# The setting of 1983: Doomsday, from the day on which a new alliance is proposed at Krasnoyarsk. README.md describes the setting
# and the files.
format: 9
id: siberia
title: "The alliance of Krasnoyarsk, 2009 to 2020 (1983: Doomsday)"
premise: >-
  In September 1983 a false alarm set off a nuclear war. What remained of the Soviet Union regrouped in Siberia and was governed
  from Krasnoyarsk. Its surviving allies lay in the Caribbean, a month away by sea, and depended on a few convoys of Siberian oil,
  while the South American Confederation held the Panama Canal.
summary: >-
  A quarter of a century after the bombs, Siberia proposes a treaty to allies an ocean away. Who signs, who comes when rebels
  cross a border in Central America, and who is left in the room in 2020?
briefing: >-
  In September 1983 a false alarm became a war. What was left of the Soviet Union gathered in Siberia; its allies survived
  scattered, most of them in the Caribbean, each with a few Siberian advisers and no way to be reached in less than a month. On 12
  December 2009 Aman Tuleyev proposes to bind them together: no force between us, no other alliances, an attack on one is an
  attack on all. Nobody has signed yet. Rebels hold the land between Nicaragua and Costa Rica, Costa Rica is being courted from
  the south as well, and the League of Nations watches.
credit: >-
  Adapted, with changes, from 1983: Doomsday by the Alternative History Wiki contributors (althistory.fandom.com), under CC BY-SA
  3.0 (creativecommons.org/licenses/by-sa/3.0).
include:
  - facts.yaml
  - threads.yaml
  - questions.yaml
  - states.yaml
  - fronts.yaml
  - pairs.yaml
  - organisations.yaml
  - forces.yaml
  - sealift.yaml
  - founding.yaml
  - command.yaml
  - isthmus.yaml
  - courtship.yaml
  - home-front.yaml
  - reckoning.yaml
  - offices.yaml
  - chances.yaml
  - endings.yaml
  - story.yaml
  - map.yaml
  - bookmarks.yaml
  - cards-siberia.yaml
  - cards-cuba.yaml
  - cards-dominican.yaml
  - cards-nicaragua.yaml
  - cards-costa-rica.yaml
  - cards-allies.yaml
  - cards-outside.yaml
  - causes.yaml
  - people.yaml
  - reference.yaml
history: living
span: {from: 2009-12-12, to: 2020-12-31}
focus: CSTO
watch:
  seed: 7363
  at: 2012-01-01
  course: >-
    members(CSTO) == 4 and member(SIB, CSTO) and member(CUB, CSTO) and member(NIC, CSTO) and member(DOM, CSTO)
    and status(CRI, CSTO) == "observer" and granted(rebels-nicaragua) >= "peacekeepers" and fired(hand-over) and heads(DOM, CSTO)
# What earlier versions had. A scenario that extends this one and names any of them gets a warning.
retired:
  events: [cuban-candidate, cuban-own-bid, cuban-bid-fails, troops-or-oil, cuban-tankers-return, dominican-tankers-return]
  flags: [cuban-command, cuban-bid, cuba-asks-command, siberian-command, cuban-tankers-taken, dominican-tankers-taken]
parameters:
  business_rate:
    value: 1.0
    range: [0.5, 2.0]
    source: "judgement: a council spread over twelve time zones does routine business once a year"
  invite_threshold:
    value: 2.2
    range: [1.0, 3.0]
    source: "judgement: an alliance whose help is a month away is worth less than one next door"
  apply_threshold: {value: 3.8, range: [2.8, 4.8], source: "as invite_threshold"}
  lift_speed:
    value: 400
    range: [300, 480]
    source: >-
      siberian.yaml, reasonable_invention: sealift from Siberia to Nueva Gerona takes 25 to 40 days; the great circle is some
      12,000 km
  distance_scale:
    value: 2800
    range: [2000, 4000]
    source: "judgement: for an alliance across oceans a thousand kilometres are a small part of the way"
  exercise_distance:
    value: 0.9
    range: [0.5, 1.3]
    source: "siberian.yaml, charter: joint shows of force are hard since members are far apart; the weight is a judgement"
  under_control:
    value: 0.12
    range: [0.06, 0.2]
    source: >-
      judgement: who has come across an ocean does not go home before the work is done; Siberian troops were in Nicaragua until
      May 2011
  planned_rapid_reaction:
    value: 6000
    range: [3000, 9000]
    source: "judgement: three brigades of 2,500 to 3,500 (siberian.yaml, reasonable_invention), of which two may move at once"
  planned_relief_share:
    value: 0.5
    range: [0.3, 0.5]
    source: "judgement: this force was made for crime and drugs as much as for war (siberian.yaml, ksor tasks)"
