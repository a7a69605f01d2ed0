# yaml-language-server: $schema=../scenario.schema.json
# One thing changed: NATO accepts these applicants. Georgia is asked in 2004, Armenia after 2020.
format: 9
id: nato-georgia-armenia
title: "NATO asks Georgia and Armenia"
summary: >-
  At Istanbul in 2004 NATO asks Georgia, and after the war of 44 days it asks Armenia, a member of the other alliance. Both answer
  for themselves; Turkey votes.
extends: real-timeline
diverges: 2004-06-28
replace: [expect]
briefing: >-
  As the real timeline until June 2004. Then the western alliance asks where in fact it only promised. One of those asked sits in
  yours, and your treaty knows what it thinks of that.
events:
  nato_asks_georgia_2004:
    title: "At Istanbul NATO asks Georgia to join"
    narrative: "NATO invited Georgia to join"
    at: 2004-06-28
    if: "not member(GEO, NATO)"
    do:
      - shift: {affinity: [GEO, USA], by: 0.15}
      - shift: {grievance: [RUS, USA], by: 0.08}
      - shift: {grievance: [RUS, GEO], by: 0.10}
      - invite: {organisation: NATO, state: GEO}
    source: >-
      this world's change: in fact an Individual Partnership Action Plan in October 2004 and the promise of Bucharest in 2008
      (background); amounts are judgements

  nato_asks_armenia_2021:
    title: "At Brussels NATO asks Armenia to join"
    narrative: "NATO invited Armenia to join"
    at: 2021-06-14
    if: "fired(karabakh_2020) and not member(ARM, NATO)"
    do:
      - shift: {affinity: [ARM, USA], by: 0.15}
      - shift: {grievance: [RUS, ARM], by: 0.10}
      - invite: {organisation: NATO, state: ARM}
    source: "this world's change; amounts are judgements"

  nato_asks_armenia_2024:
    title: "At Washington NATO asks Armenia again to join"
    narrative: "NATO repeated its invitation to Armenia"
    at: 2024-07-09
    if: "fired(nato_asks_armenia_2021) and not member(ARM, NATO)"
    do:
      - shift: {affinity: [ARM, USA], by: 0.10}
      - invite: {organisation: NATO, state: ARM}
    source: "this world's change; 29 percent of Armenians were for NATO in July 2024 (opinion.yaml)"

  nato_asks_armenia_outside:
    title: "NATO asks Armenia to join, now that it has left the other alliance"
    narrative: "NATO invited Armenia, which had left its old alliance, to join"
    when: "fired(nato_asks_armenia_2021) and not member(ARM, CSTO) and not member(ARM, NATO)"
    do:
      - invite: {organisation: NATO, state: ARM}
    source: "this world's change"

  georgia_war_2008:
    if: "affinity(RUS, GEO) < 0.2 and not member(GEO, CSTO) and not member(GEO, NATO)"

  georgia_attacked_2008:
    title: "Russia attacks a member of NATO"
    narrative: "Russia attacked Georgia, now a member of NATO"
    at: 2008-08-08
    if: "affinity(RUS, GEO) < 0.2 and member(GEO, NATO) and hardness(RUS) > -0.5 and not fired(georgia_war_2008)"
    occurs: decided
    decider: RUS
    crisis:
      kind: aggression
      target: GEO
      aggressor: RUS
      intensity: {value: 0.63, range: [0.48, 0.78]}
      external: 1.0
      clarity: 0.5
      treaty_territory: true
      delimited: false
      until: 2008-08-20
      decay: 0.0
    do:
      - shift: {affinity: [RUS, GEO], by: -0.3}
      - shift: {affinity: [RUS, USA], by: -0.3}
    source: "judgement: the August war if Georgia is a member, decided by Moscow against NATO's name"
measures:
  georgia_in_nato_2008:
    title: "Georgia in NATO on the eve of August 2008"
    unit: share
    expression: "member(GEO, NATO)"
    at: 2008-08-06
  war_over_georgia:
    title: "War over Georgia, in or out of NATO"
    unit: share
    expression: "fired(georgia_war_2008) or fired(georgia_attacked_2008)"
  war_before_accession:
    title: "Russia goes to war by the end of 2005"
    unit: share
    expression: "fired(georgia_war_2008)"
    at: 2005-12-31
  attack_on_nato: {title: "Russia attacked Georgia as a member of NATO", unit: share, expression: "fired(georgia_attacked_2008)"}
  armenia_in_nato: {title: "Armenia in NATO at the end", unit: share, expression: "member(ARM, NATO)"}
  armenia_in_csto: {title: "Armenia in the alliance at the end, frozen or not", unit: share, expression: "member(ARM, CSTO)"}
  russia_and_america_2010:
    title: "Affinity of Russia and the United States at the end of 2010"
    unit: index
    expression: "affinity(RUS, USA)"
    at: 2010-12-31

# Found in 1,000 runs; the real timeline in brackets.
expect:
  georgia_mostly_joins:  {measure: georgia_in_nato_2008, at_least: 0.30, at_most: 0.75}                # 0.42 (0)
  attacked_all_the_same:
    share: "fired(georgia_attacked_2008)"
    if: "member(GEO, NATO) and not fired(georgia_war_2008)"
    at_least: 0.55
  war_still_mostly_comes: {measure: war_over_georgia, at_least: 0.55}
  # the invitation estranges before it protects
  often_before_accession: {measure: war_before_accession, at_least: 0.30, at_most: 0.65}
  # 0.55 of 209 attacks in 1,500 runs: the case is unclear
  nato_may_send_troops:
    share: "granted(georgia_attacked_2008) >= \"defence\""
    if: "fired(georgia_attacked_2008)"
    at_least: 0.50
    at_most: 0.85
  # 0: two treaties exclude each other
  armenia_is_barred: {measure: armenia_in_nato, at_most: 0.05}
  armenia_stays_on_paper: {measure: armenia_in_csto, at_least: 0.90}                                   # 1.0
  armenia_cools: {share: "status(ARM, CSTO) != \"member\"", at_least: 0.45}                           # 0.71 (0.71)
  moscow_and_washington: {measure: russia_and_america_2010, at_most: -0.80}                            # -0.89 (-0.87)
  almaty_as_ever: {measure: troops_to_almaty, at_least: 0.50}                                          # 0.82 (0.82)
