# yaml-language-server: $schema=../scenario.schema.json
# Random crises (`--crises drawn` or `both`): yearly rates with 90 percent intervals from record/hazards.yaml.
# A rate holds for a state of middling stability, or for a dispute of severity 1. Typical intensity and outside hand are
# judgements.

hazards:

  border-clash:
    kind: border_clash
    by_dispute: true
    rate: 0.0369
    range: [0.0229, 0.057]
    intensity: 0.3
    external: 1.0
    source: "hazards.yaml member_outsider_land_without_russia use_of_force_onset: 13 in 352 pair-years"

  interstate-war:
    kind: aggression
    by_dispute: true
    rate: 0.0142
    range: [0.0065, 0.028]
    intensity: 0.6
    external: 1.0
    source: "hazards.yaml member_outsider_land_without_russia known_fatal_onset: 5 in 352 pair-years"

  large-protest:
    kind: unrest
    rate: 0.0776
    range: [0.0513, 0.1137]
    intensity: 0.35
    external: 0.05
    source: "hazards.yaml in_member_years large_protest: 17 in 219 member-years (background, incomplete)"

  rising:
    kind: unrest
    rate: 0.0183
    range: [0.0076, 0.0386]
    intensity: 0.65
    external: 0.15
    source: "hazards.yaml in_member_years revolution: 4 in 219 member-years"

  insurgency:
    kind: insurgency
    rate: 0.0561
    range: [0.0334, 0.0897]
    intensity: 0.4
    external: 0.3
    source: "hazards.yaml onset_present_six_members: 11 in 196 member-years (UCDP)"

  incursion-tajikistan:
    kind: insurgency
    state: TJK
    aggressor: AFG
    rate: 0.0455
    range: [0.0164, 0.1066]
    intensity: 0.4
    external: 0.85
    source: "hazards.yaml insurgent_entry_from_abroad: 3 years in 165 for five states, half of it laid on Tajikistan: judgement"

  incursion-kyrgyzstan:
    kind: insurgency
    state: KGZ
    aggressor: AFG
    rate: 0.0303
    range: [0.011, 0.0711]
    intensity: 0.4
    external: 0.85
    source: "hazards.yaml insurgent_entry_from_abroad: as above, a third laid on Kyrgyzstan: judgement"

  terror:
    kind: terror
    rate: 0.0202
    range: [0.0109, 0.0348]
    intensity: 0.4
    external: 0.4
    source: "hazards.yaml terror_events_in_regimes_yaml: 8 in 396 state-years, large attacks only (confidence low)"

  trafficking-tajikistan:
    kind: trafficking
    state: TJK
    aggressor: AFG
    rate: 1.0
    range: [0.5, 2.0]
    intensity: 0.25
    external: 0.9
    source: >-
      judgement: of some 30 border clashes a year, mostly with smugglers (hazards.yaml tajik_afghan_border_clashes), one that
      governments speak of

  trafficking-kyrgyzstan:
    kind: trafficking
    state: KGZ
    rate: 0.4
    range: [0.15, 1.0]
    intensity: 0.2
    external: 0.8
    source: "judgement: the route goes on through Osh"

  disaster-kyrgyzstan:
    kind: disaster
    state: KGZ
    rate: 1.176
    range: [0.804, 1.675]
    intensity: 0.2
    source: "hazards.yaml disasters kyrgyzstan_large: 20 in 17 years"

  disaster-tajikistan:
    kind: disaster
    state: TJK
    rate: 1.5
    range: [0.8, 2.5]
    intensity: 0.2
    source: "judgement: more than in Kyrgyzstan (hazards.yaml disasters: 189 events in 2009, most small)"

  disaster-elsewhere:
    kind: disaster
    rate: 0.1
    range: [0.04, 0.25]
    intensity: 0.25
    source: "judgement: floods, fires and earthquakes that neighbours help with; no complete set was read"
