# yaml-language-server: $schema=../scenario.schema.json
# ECOWAS, 1990 to 2024. README.md describes the setting, what is scripted and what is simulated, the sources and the weak points.
# `alliances.yaml` in a source means the record of other alliances (scenarios/real-timeline/record/alliances); "background" is
# general
# knowledge that nobody looked up; every index from 0 to 1 is a judgement.
format: 9
id: ecowas
title: "Who keeps order in West Africa? ECOWAS, 1990 to 2024"
premise: >-
  Sixteen West African states had signed a treaty on tariffs, and beside it a protocol on defence that nobody expected to use.
  That changed in 1990, when rebels reached Monrovia. Nigeria had the soldiers to intervene, but many of its neighbours feared it
  more than the rebels.
summary: >-
  An economic community becomes a policeman. Rebels before a capital, soldiers in palaces, presidents who lose elections and stay:
  who sends troops, who is shown the door, and who slams it?
briefing: >-
  Sixteen states signed a treaty on tariffs, and beside it a protocol on defence that nobody expected to read again. In July 1990
  rebels stand before Monrovia, and the president of Liberia writes to his neighbours. Nigeria has the soldiers. Half of the
  others fear Nigeria more than the rebels, and France is never far. What is answered now will be asked again at every coup and
  every lost election for thirty-four years: do the neighbours come, and by what right?
span: {from: 1990-01-01, to: 2024-12-31}
focus: ECOWAS
include:
  [facts.yaml, states.yaml, pairs.yaml, organisations.yaml, law.yaml, forces.yaml, wars.yaml, palaces.yaml, elections.yaml,
   leaders.yaml, portraits.yaml, alliance-of-three.yaml, chances.yaml, map.yaml, story.yaml, cards.yaml, causes.yaml,
   reference.yaml]
history: living
flags: {soldiers-in-bamako: false, soldiers-in-ouagadougou: false, soldiers-in-niamey: false}
variables: {early-suspensions: 0, late-suspensions: 0}
parameters:
  exit_rate: {value: 0.002, source: "in 34 years nobody but Mauritania and the three of the Sahel ever left"}
  vote_ties_to_aggressor:
    value: 4.2
    range: [2.4, 6.0]
    source: "fitted to the stands of 1990, when Abidjan and Ouagadougou armed Taylor (tests/bench/bench_own_weights.py)"
  tie_patron: {value: 0, source: "judgement: a friend of France is no enemy of the Community"}
