# yaml-language-server: $schema=../scenario.schema.json
# NATO, 1990 to 2024. README.md describes the setting and what is simulated. `alliances.yaml` in a source means the record of
# other alliances
# (scenarios/real-timeline/record/alliances); "background" is general knowledge that nobody looked up.
format: 9
id: nato
title: "One for all, all for lunch: NATO, 1990 to 2024"
premise: >-
  For forty years the Western allies had agreed on who might attack them. The end of the Cold War left them with a guarantee that
  had never been invoked, and with former adversaries asking to join.
summary: >-
  The enemy has gone home, and the alliance does not. Who may still come in, what is owed to whom when nobody invades anybody, and
  what does one signature cost when thirty others have signed?
briefing: >-
  For forty years sixteen states agreed on who would attack them. Now he has withdrawn, and sends a greeting card. There is a
  building in Brussels, a secretary general, and a rule that nobody has ever used: an attack on one is an attack on all. In the
  waiting room sit eleven countries that used to be on the other side. Everything is decided by silence: a draft goes round, and
  who says nothing has said yes. It takes only one to clear his throat.
span: {from: 1990-01-01, to: 2024-12-31}
focus: NATO
include:
  [facts.yaml, states.yaml, pairs.yaml, law.yaml, door.yaml, crises.yaml, story.yaml, habits-nato-2026-12-25.yaml, cards.yaml]
variables: {article-five: 0}
parameters:
  vote_habit:
    value: 3
    range: [2, 4]
    source: "judgement: a draft goes round until nobody objects, so that what comes to the vote is mostly agreed"
  vote_cost:
    value: 0.3
    range: [0, 0.9]
    source: >-
      judgement: by article 5 each does what it deems necessary (tests/rules/charter/clauses.yaml, NATO), so that a yes is
      cheaper than elsewhere
  exit_rate: {value: 0.002, source: "background: in 75 years nobody has left the treaty"}
map:
  projection: albers
  longitude: 15
  latitude: 50
  extent: {west: -12, south: 30, east: 46, north: 66}
