# yaml-language-server: $schema=../scenario.schema.json
# Who watches from the Parliamentary Assembly: Serbia, the Afghan parliament until 2021, the assembly of the Union State. Serbia
# is no state
# of the record (record/states.yaml) and not coded by the rule: its numbers are model-labelled, from memory.

states:

  SRB:
    name: "Serbia"  # Yugoslavia until 2003, Serbia and Montenegro until 2006
    capital: {name: "Belgrade", at: [20.4681, 44.8186]}
    neutral: true  # resolution of parliament of 26 December 2007 on military neutrality (background, confidence high)
    # background after World Bank, confidence medium, without Kosovo
    population: {1992-05-15: 7600000, 2002-01-01: 7500000, 2010-01-01: 7291000, 2022-01-01: 6660000}
    # background after World Bank, confidence medium; 1992 is a judgement
    gdp: {1992-05-15: 15000000000, 2002-01-01: 16100000000, 2010-01-01: 41800000000, 2022-01-01: 63500000000}
    # background after The Military Balance, confidence medium
    active_military: {1992-05-15: 135000, 2002-01-01: 74000, 2010-01-01: 29000, 2022-01-01: 28000}
    democracy:
      1992-05-15: {value: 0.28, range: [0.20, 0.38], source: "background after V-Dem, confidence low"}
      2002-01-01: {value: 0.55, range: [0.45, 0.62], source: "background after V-Dem, confidence low"}
      2020-01-01: {value: 0.35, range: [0.28, 0.45], source: "background after V-Dem, confidence low"}
    stability:
      1992-05-15: {value: 0.40, range: [0.25, 0.55], source: "judgement: wars next door"}
      2002-01-01: {value: 0.48, range: [0.35, 0.60], source: "judgement: two years after October 2000"}
      2010-01-01: {value: 0.60, range: [0.48, 0.72], source: "judgement: the base of the coding rule"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "the coding rule for states that were never asked to join (CODING.md)"}
    government: {regime: personal, leader: Slobodan Milosevic, born: 1941, elections: {years: 5}}
    source: "model-labelled, see the head of the file"

pairs:
  RUS-SRB:
    affinity: {value: 0.35, range: [0.15, 0.55], source: "judgement: strategic partnership of 2013, votes in the UN apart"}
    dependence_back: {value: 0.15, range: [0.05, 0.25], source: "judgement: gas"}
  SRB-USA: {affinity: {value: -0.10, range: [-0.35, 0.15], source: "judgement: 1999 and since"}}
  BLR-SRB: {affinity: {value: 0.25, range: [0.05, 0.45], source: "judgement"}}

events:

  kostunica_2000:
    title: "Slobodan Milosevic is overthrown in Belgrade; Vojislav Kostunica takes office"
    presumes: "recorded_leader(SRB)"
    plain_title: "The government in Belgrade is overthrown; Vojislav Kostunica takes office"
    occurs: conditioned
    risk: {kind: succession, target: SRB}  # its causes, the wars in the Balkans, are outside the scenario
    at: 2000-10-07
    do:
      - leader: {state: SRB, stability: 0, how: ousted, regime: democracy, born: 1944, name: Vojislav Kostunica}
    source: "background, confidence high"

  tadic_2004:
    at: 2004-07-11
    occurs: conditioned
    do: [{leader: {state: SRB, stability: 0, born: 1958, name: Boris Tadic}}]
    source: "background, confidence high"
  nikolic_2012:
    at: 2012-05-31
    occurs: conditioned
    do: [{leader: {state: SRB, stability: 0, born: 1952, name: Tomislav Nikolic}}]
    source: "background, confidence high"
  vucic_2017:
    at: 2017-05-31
    occurs: conditioned
    do: [{leader: {state: SRB, stability: 0, regime: personal, born: 1970, name: Aleksandar Vucic}}]
    source: "background, confidence high; the regime is a judgement after V-Dem"

  union_state_observes_2010:
    title: "The assembly of the Union State becomes an observer in the Parliamentary Assembly of the CSTO"
    in_article: false
    at: 2010-05-13
    if: "in_force(CSTO) and member(BLR, UNION_STATE) and member(RUS, UNION_STATE) and fact(alliance)"
    do:
      - shift: {cohesion: CSTO, by: 0.005}
    source: >-
      decisions.yaml pa_observers_2013: Union State from 2010; the day and the amount are judgements. A body of two members has no
      seat of its own: it is told, and counts a little

  serbia_observes_2013:
    title: "The parliament of Serbia becomes an observer in the Parliamentary Assembly of the CSTO"
    in_article: false
    at: 2013-04-11
    if: "in_force(CSTO) and affinity(SRB, RUS) > 0 and on_course(SRB) and fact(alliance)"
    do:
      - shift: {affinity: [SRB, RUS], by: 0.02}
    source: "decisions.yaml pa_observers_2013: of the Assembly only; the amount is a judgement"

  slavic_brotherhood_2015:
    title: "Serbian paratroopers train with Russians and Belarusians"
    in_article: false
    at: 2015-09-02
    if: "fired(serbia_observes_2013) and turn(RUS) < 0.5 and on_course(BLR) and on_course(SRB) and not at_war(BLR, RUS)"
    do:
      - shift: {affinity: [SRB, BLR], by: 0.02}
      - shift: {affinity: [SRB, RUS], by: 0.02}
    source: "background, confidence high; amounts are judgements"

  belgrade_stops_exercises_2020:
    title: "Serbia stops exercises with everybody"
    in_article: false
    at: 2020-09-09
    if: "fired(serbia_observes_2013) and fired(minsk_2020)"
    do:
      - shift: {affinity: [SRB, BLR], by: -0.04}
    source: "background, confidence high: moratorium of September 2020; the amount is a judgement"
