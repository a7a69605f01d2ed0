# yaml-language-server: $schema=../scenario.schema.json
# Random crises (--crises drawn, or both). Rates are judgements: some twenty wars and risings in sixteen states in thirty-four
# years.

hazards:
  rising: {kind: unrest, rate: 0.03, range: [0.015, 0.06], intensity: 0.5, source: "judgement"}
  rebels: {kind: insurgency, rate: 0.02, range: [0.01, 0.04], intensity: 0.55, external: 0.45, source: "judgement"}
  jihad: {kind: terror, rate: 0.03, range: [0.01, 0.06], intensity: 0.45, external: 0.3, since: 2012-04-01, source: "judgement"}
  flood: {kind: disaster, rate: 0.03, range: [0.01, 0.06], intensity: 0.4, source: "judgement"}
