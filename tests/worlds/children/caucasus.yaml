# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
format: 2
id: caucasus
title: The Caucasus, otherwise
extends: [real-timeline, ballot-2010]
remove: [events.georgia_war_2008]
span: {from: 1992-05-15, to: 2012-12-31}
states:
  GEO: {stability: {value: 0.6, range: [0.5, 0.7], source: "judgement: no civil war"}, playable: true}
organisations:
  CSTO:
    charter:
      votes: {use_of_force: majority}  # article4: ignore[change-undone] two thirds from May 2010, as in ballot-2010
events:
  quake:
    hazard: {per_year: 0.2, times: 1 + stability(ARM)}
    once: false
    cooldown: 500
    crisis: {kind: disaster, target: ARM, intensity: 0.5}
expect:
  mine: {title: Georgia stays, share: "member(GEO, CSTO)", at_least: 0.1, runs: 30}
