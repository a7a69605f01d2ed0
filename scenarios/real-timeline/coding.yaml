# The numbers of the coding rule. CODING.md says in words what each is for; `assets.recipe.coding` reads both this file and
# record/ and writes states.yaml, pairs.yaml and disputes.yaml. Written down before any tuning. Change a number here, run
# `python -m assets.recipe.coding`, and say why in the changelog.
#
# Every number below that has no source beside it is a model-labelled judgement, made from the meaning of the scale.

states: [RUS, ARM, BLR, KAZ, KGZ, TJK, UZB, AZE, GEO, TKM, UKR, MDA, AFG, TUR, CHN, IRN, USA]

# A knot is a day on which a coded value stands. It uses only what was dated before it; between knots values move in a
# straight line; after the last knot the value is held. The days lie just before what the simulation has to explain:
# the renewal of 1999, the Uzbek return of 2006, the Kyrgyz summer of 2010, the Uzbek suspension of 2012, and 2020 to 2024.
knots:
  pairs: [1992-05-15, 1999-04-01, 2001-01-01, 2006-06-01, 2010-06-01, 2011-01-01, 2012-06-01, 2016-01-01, 2020-01-01]
  states:
    [1992-05-15, 1994-01-01, 1997-01-01, 1999-04-01, 2002-01-01, 2005-01-01, 2008-01-01, 2010-04-01, 2012-06-01, 2016-01-01,
     2020-01-01, 2022-01-01]
  readiness: [1996-01-01, 2001-01-01, 2006-01-01, 2011-01-01, 2016-01-01, 2020-01-01]

affinity:
  voting: 0.30            # weight of closeness in the UN: 1 at no distance of ideal points, 0 at `voting_scale`, -1 at twice it
  voting_scale: 1.5       # distance of ideal points at which closeness is nought (members of opposite blocs stand 2 to 3 apart)
  key_votes: 0.25         # weight of the mean agreement in the key votes of dyads.yaml (same 1, opposite -1, else 0)
  rivalry: -0.45          # a strategic rivalry listed for the year before the knot
  dispute_contested: -0.30  # an open dispute over rule of a territory, with force used or garrisons against the host's will
  dispute_border: -0.10   # an open question of where a border runs, of water or of passage
  militarised: -0.04      # each militarised dispute begun in the ten years before the knot ...
  militarised_most: -0.32 # ... down to this
  militarised_years: 10
  war: -0.20              # an interstate war of the Correlates of War list in the same ten years
  # a bilateral neutrality pact in ATOP (its defence, consultation and non-aggression entries repeat the treaty of 1992)
  neutrality: 0.10
  garrison: 0.10          # a base or garrison of one on the other's land, while no dispute between them is open
  most: 0.90              # no pair is coded closer, or further apart, than this
  half_range: 0.15        # half width of the range
  half_range_thin: 0.25   # where the voting record is missing or thin
  thin: [TKM, AFG]        # states that miss many votes or were voted for by a government that did not rule

# Ties by their names in states.yaml. The treaty of 1992 and its organisation are left out: membership is what has to be
# explained.
ties:
  left_out:
    - CST
    - CST/CSTO
    - CSTO
    - "observer in the CSTO Parliamentary Assembly"
    - "permanent neutrality (UN resolution)"
    - "treaty with North Korea"
  groups:                 # both states belong to it at the knot
    CIS: {names: [CIS, "CIS (associate from 2005)", "CIS (never ratified Charter)"], weight: 0.05}
    SCO: {names: [SCO], weight: 0.05}
    GUAM: {names: [GUAM, GUUAM], weight: 0.10}
    NATO: {names: [NATO], weight: 0.35}
    Turkic States: {names: ["Organization of Turkic States"], weight: 0.10}
  pairs:                  # a bilateral treaty
    "Union State with Belarus": {with: BLR, weight: 0.30}
    "Union State with Russia": {with: RUS, weight: 0.30}
    "1997 mutual help treaty with Armenia": {with: ARM, weight: 0.25}
    "1997 mutual help treaty with Russia": {with: RUS, weight: 0.25}
    "allied relations treaty with Uzbekistan": {with: UZB, weight: 0.20}
    "allied relations treaty with Russia": {with: RUS, weight: 0.20}
    "alliance treaty with Uzbekistan": {with: UZB, weight: 0.20}
    "alliance treaty with Kazakhstan": {with: KAZ, weight: 0.20}
    "alliance with Turkey (strategic treaty 2010, Shusha 2021)": {with: TUR, weight: 0.20}

# Ties that states.yaml does not list (background, confidence high for the fact and the year).
further_ties:
  - {between: [AZE, KAZ, KGZ, TUR], since: 2009-10-03, weight: 0.10, name: Organization of Turkic States}
  - between: [UZB, AZE, KAZ, KGZ, TUR]
    of: UZB
    since: 2019-10-15
    weight: 0.10
    name: Uzbekistan joins the Organization of Turkic States
  - {between: [RUS, BLR, KAZ], since: 2010-01-01, weight: 0.10, name: Customs Union and then Eurasian Economic Union}
  - {between: [ARM, RUS, BLR, KAZ], of: ARM, since: 2015-01-02, weight: 0.10, name: Armenia in the Eurasian Economic Union}
  - between: [KGZ, RUS, BLR, KAZ, ARM]
    of: KGZ
    since: 2015-08-12
    weight: 0.10
    name: Kyrgyzstan in the Eurasian Economic Union
  - {between: [RUS, KAZ], since: 1992-05-25, weight: 0.20, name: treaty of friendship and mutual help of 1992}
  - {between: [RUS, KGZ], since: 1992-06-10, weight: 0.15, name: treaty of friendship and mutual help of 1992}
  - {between: [RUS, TJK], since: 1993-05-25, weight: 0.15, name: "treaty of friendship of 1993, of alliance 1999"}
  - {between: [RUS, UZB], since: 1992-05-30, until: 1999-12-31, weight: 0.10, name: treaty of friendship of 1992}
  - {between: [RUS, BLR], since: 1995-02-21, until: 1999-12-07, weight: 0.20, name: treaty of friendship of 1995}
  - {between: [RUS, UKR], since: 1997-05-31, until: 2014-03-17, weight: 0.10, name: treaty of friendship of 1997}
  - {between: [RUS, AZE], since: 1997-07-03, weight: 0.10, name: treaty of friendship of 1997}
  - {between: [RUS, CHN], since: 2001-07-16, weight: 0.20, name: treaty of good neighbourhood of 2001}
  - between: [AZE, TUR]
    since: 1994-02-09
    until: 2010-08-15
    weight: 0.25
    name: treaty of friendship and mutual help of 1994 (ATOP lists it as defence)
  - between: [KGZ, KAZ, UZB]
    since: 1997-01-10
    until: 2006-01-25
    weight: 0.05
    name: treaty of eternal friendship and Central Asian Union
  - {between: [GEO, USA], since: 1996-01-01, weight: 0.15, name: "aid, training, charter of 2009"}
  - {between: [AZE, USA], since: 1997-08-01, weight: 0.15, name: oil contracts and the visit of 1997}
  - between: [UZB, USA]
    since: 1996-06-25
    until: 2005-05-12
    weight: 0.20
    name: "partnership until Andijan, declaration of 2002"
  - {between: [UKR, USA], since: 2014-02-22, weight: 0.15, name: aid after 2014}
  - {between: [AFG, USA], since: 2001-12-22, until: 2021-08-15, weight: 0.30, name: the Republic's patron}
  - {between: [ARM, USA], since: 1992-05-15, weight: 0.10, name: aid and diaspora}

dependence:
  trade: 0.80             # weight of the share of the first state's trade that is with the second
  remittances: 1.00       # weight of remittances from the second as a share of GDP ...
  remittances_most: 0.40  # ... up to this
  gas: 0.15               # weight of the share of gas needs
  arms: 0.10              # weight of the share of arms imports
  loans: 0.15             # weight of the share of external public debt
  garrison: 0.05          # the second's base or garrison on the first's land, by its will
  most: 0.95
  half_range: 0.10

# Share of a state's remittances that comes from Russia.
remittances_from_russia:
  ARM: {share: 0.40, source: "dyads.yaml RUS-ARM, 2013"}
  GEO: {share: 0.40, source: "dyads README, 2013"}
  MDA: {share: 0.40, source: "dyads.yaml RUS-MDA, 2013"}
  UKR: {share: 0.40, source: "dyads.yaml RUS-UKR, 2013"}
  KGZ: {share: 0.85, source: "dyads README: background 75 to 95 percent"}
  TJK: {share: 0.85, source: "dyads README: background 75 to 95 percent"}
  UZB: {share: 0.75, source: "dyads README: background 75 to 95 percent"}
  AZE: {share: 0.50, source: "judgement: large diaspora in Russia"}
  BLR: {share: 0.60, source: "judgement: open labour market"}
  KAZ: {share: 0.30, source: "judgement; the sum is small"}

# Shares of gas, arms and loans, each from a day on. `of` depends on `on`.
supplies:
  - {kind: gas, of: BLR, on: RUS, share: 1.00, since: 1992-01-01, source: "dyads.yaml RUS-BLR: 98 to 100 percent (2004)"}
  - kind: gas
    of: ARM
    on: RUS
    share: 0.90
    since: 1992-01-01
    source: "dyads.yaml RUS-ARM: sole supplier from 2003; judgement before"
  - {kind: gas, of: MDA, on: RUS, share: 1.00, since: 1992-01-01, source: "dyads.yaml RUS-MDA: 98 to 100 percent (2004)"}
  - kind: gas
    of: GEO
    on: RUS
    share: 0.98
    since: 1992-01-01
    until: 2007-06-30
    source: "dyads.yaml RUS-GEO: 98 to 100 percent (2004); judgement: Azerbaijani gas from 2007"
  - kind: gas
    of: UKR
    on: RUS
    share: 0.38
    since: 1992-01-01
    until: 2015-11-25
    source: "dyads.yaml RUS-UKR: about 35 to 40 percent (2006); background: no purchases after November 2015"
  - kind: gas
    of: KGZ
    on: RUS
    share: 0.84
    since: 2014-04-10
    source: "dyads.yaml RUS-KGZ: 84 percent (2021); judgement: since Gazprom took the network"
  - {kind: gas, of: KGZ, on: UZB, share: 0.70, since: 1992-01-01, until: 2014-04-09, source: "judgement: Uzbek gas before"}
  - {kind: gas, of: TJK, on: UZB, share: 0.90, since: 1992-01-01, until: 2012-12-31, source: "judgement: Uzbek gas until 2012"}
  - {kind: arms, of: ARM, on: RUS, share: 0.94, since: 1992-01-01, source: "dyads.yaml RUS-ARM: 94 percent (2016-20)"}
  - {kind: arms, of: KAZ, on: RUS, share: 0.85, since: 1992-01-01, source: "dyads.yaml RUS-KAZ: 85 percent (1991-2020)"}
  - {kind: arms, of: TJK, on: RUS, share: 0.94, since: 1992-01-01, source: "dyads.yaml RUS-TJK: 110 of 117 units (1991-2020)"}
  - kind: arms
    of: KGZ
    on: RUS
    share: 0.90
    since: 1992-01-01
    source: "dyads.yaml RUS-KGZ: leading supplier; the figure is a judgement"
  - {kind: arms, of: BLR, on: RUS, share: 0.95, since: 1992-01-01, source: "judgement: no share found (dyads README)"}
  - {kind: arms, of: UZB, on: RUS, share: 0.60, since: 1992-01-01, source: "judgement: no share found (dyads README)"}
  - kind: arms
    of: AZE
    on: RUS
    share: 0.85
    since: 2007-01-01
    until: 2014-12-31
    source: "dyads.yaml RUS-AZE: 85 percent (2010-14); judgement: since the large orders began"
  - kind: arms
    of: AZE
    on: RUS
    share: 0.51
    since: 2015-01-01
    until: 2018-12-31
    source: "dyads.yaml RUS-AZE: 51 percent (2014-18)"
  - {kind: arms, of: AZE, on: RUS, share: 0.31, since: 2019-01-01, source: "dyads.yaml RUS-AZE: 31 percent (2015-19)"}
  - {kind: loans, of: BLR, on: RUS, share: 0.50, since: 2009-01-01, source: "dyads.yaml RUS-BLR: 50.4 percent (2009)"}
  - {kind: loans, of: KGZ, on: CHN, share: 0.41, since: 2012-01-01, source: "dyads.yaml KGZ-CHN: 41 percent (2017)"}
  - {kind: loans, of: TJK, on: CHN, share: 0.53, since: 2012-01-01, source: "dyads.yaml TJK-CHN: 53 percent (2017)"}

stability:
  base: 0.62              # a state of middling wealth with nothing wrong for six years
  wealth: 0.15            # added per tenfold of GDP a head over `wealth_middle`
  wealth_middle: 3000.0   # USD a head
  war: -0.30              # 1,000 or more battle deaths in a year on its own land, in the three years before the knot
  conflict: -0.15         # 25 or more, likewise
  fallen: -0.12           # each revolution, coup, mutiny or forced exit in the six years before ...
  fallen_most: -0.24      # ... down to this
  protest: -0.05          # each mass protest, ethnic clash or political killing in the six years before ...
  protest_most: -0.10     # ... down to this
  years_conflict: 3
  years_event: 6
  least: 0.10
  most: 0.90
  half_range: 0.12
  fallen_kinds: [coup_or_mutiny, revolution, forced_exit]
  protest_kinds: [mass_protest, ethnic_violence, mass_shooting_politics, constitutional_crisis]

readiness:
  base: 0.15              # share of the forces fit to move when next to nothing is spent
  burden: 0.05            # added per percent of GDP spent on the forces
  most: 0.45
  judged: {TKM: {value: 0.20, why: spending is known for two years only}}
  half_range: 0.10

democracy: {half_range: 0.05}

# Support at home for the organisation in focus. A knot is the plain mean of its readings (shares of 1). A reading names a
# poll of opinion.yaml by its state and question and the way to the number in `results_pct`; with `against` it is for / (for +
# against). `factor` scales what was asked (approval of a customs union by a bank of its members says less). A knot without
# readings is a judgement. Cut-off: 1 January 2020 (Kazakhstan and Belarus: no earlier number on the alliance exists).
opinion:
  half_range: 0.15
  factor_union: 0.75      # approval of the Customs Union or Eurasian Economic Union
  factor_friend: 0.90     # Russia named as friend, partner or as playing a good part
  knots:
    RUS:
      1992-05-15: {judgement: 0.60, why: no poll}
      2016-01-01:
        - {poll: ten states, question: approve of, for: [RUS, 2014], factor: union}
        - {poll: ten states, question: approve of, for: [RUS, 2015], factor: union}
      2020-01-01:
        - {poll: ten states, question: approve of, for: [RUS, 2016], factor: union}
        - {poll: ten states, question: approve of, for: [RUS, 2017], factor: union}
    ARM:
      1992-05-15: {judgement: 0.70, why: war with Azerbaijan under way; no poll}
      2009-01-01:
        - {poll: "KGZ, ARM, GEO, UZB, TJK, KAZ", question: ties with Russia, for: [ARM, russia], factor: friend}
      2014-01-01:
        - {poll: ARM, question: main friend, for: [2013], factor: friend}
      2016-01-01:
        - {poll: ARM, question: main friend, for: [2015], factor: friend}
        - {poll: ten states, question: approve of, for: [ARM, 2015], factor: union}
      2018-01-01:
        - {poll: ARM, question: main friend, for: [2017], factor: friend}
        - {poll: ARM, question: does the CSTO, for: ["yes"], against: ["no"]}
        - {poll: ARM, question: would the CSTO, for: ["yes"], against: ["no"]}
        - {poll: ARM, question: is Russia an ally, for: ["yes"], against: ["no"]}
        - {poll: ten states, question: approve of, for: [ARM, 2017], factor: union}
    BLR:
      1992-05-15: {judgement: 0.45, why: neutrality stood in the declaration of sovereignty of 1990; no poll}
      2009-01-01:
        - {poll: BLR, question: referendum on union, for: [2007-09, for], against: [2007-09, against]}
        - {poll: BLR, question: referendum on union, for: [2008-12, for], against: [2008-12, against]}
      2014-01-01:
        - {poll: BLR, question: referendum on union, for: [2012-12, for], against: [2012-12, against]}
        - {poll: BLR, question: join the EU, for: [2013-12, russia], against: [2013-12, eu]}
      2016-01-01:
        - {poll: BLR, question: join the EU, for: [2014-03, russia], against: [2014-03, eu]}
        - {poll: ten states, question: approve of, for: [BLR, 2015], factor: union}
      2020-01-01:
        - {poll: ten states, question: approve of, for: [BLR, 2016], factor: union}
    KAZ:
      1992-05-15: {judgement: 0.60, why: no poll}
      2013-01-01:
        - {poll: "KAZ, KGZ", question: Russia plays, for: [KAZ], factor: friend}
      2016-01-01:
        - {poll: ten states, question: approve of, for: [KAZ, 2014], factor: union}
        - {poll: ten states, question: approve of, for: [KAZ, 2015], factor: union}
      2020-01-01:
        - {poll: ten states, question: approve of, for: [KAZ, 2016], factor: union}
        - {poll: KAZ, question: support for staying, for: [stay]}
    KGZ:
      1992-05-15: {judgement: 0.60, why: no poll}
      2009-01-01:
        - {poll: "KGZ, ARM, GEO, UZB, TJK, KAZ", question: ties with Russia, for: [KGZ, russia], factor: friend}
      2013-01-01:
        - {poll: "KAZ, KGZ", question: Russia plays, for: [KGZ], factor: friend}
        - {poll: ten states, question: approve of, for: [KGZ, 2012], factor: union}
      2016-01-01:
        - {poll: ten states, question: approve of, for: [KGZ, 2014], factor: union}
        - {poll: ten states, question: approve of, for: [KGZ, 2015], factor: union}
      2020-01-01:
        - {poll: ten states, question: approve of, for: [KGZ, 2016], factor: union}
        - {poll: ten states, question: approve of, for: [KGZ, 2017], factor: union}
    TJK:
      1992-05-15: {judgement: 0.55, why: civil war; Russia's division takes a side}
      2016-01-01:
        - {poll: TJK, question: confidence in Putin, for: [join], factor: union}
        - {poll: ten states, question: approve of, for: [TJK, 2014], factor: union}
        - {poll: ten states, question: approve of, for: [TJK, 2015], factor: union}
    UZB:
      1992-05-15: {judgement: 0.45, why: no poll; a regional power with doubts of its own}
      2016-01-01:
        - {poll: ten states, question: approve of, for: [UZB, 2014], factor: union}
    AZE: {1992-05-15: {judgement: 0.25, why: "Russian arms in Armenia; more benefit than harm from the end of the USSR (2013)"}}
    GEO:
      1992-05-15: {judgement: 0.30, why: war over Abkhazia with Russian help to the other side}
      2009-01-01:
        - {poll: "KGZ, ARM, GEO, UZB, TJK, KAZ", question: ties with Russia, for: [GEO, russia], factor: friend}
      2016-01-01:
        - {poll: GEO, question: support joining, for: [2015, eaeu], factor: union}
    UKR:
      2006-06-01:
        - {poll: UKR, question: orientation, for: [with_russia_cis], factor: union}
      2012-06-01:
        - {poll: UKR, question: best security option, for: [2012-04, union_with_russia]}
      2016-01-01:
        - {poll: UKR, question: best security option, for: ["2015", union_with_russia]}
    MDA:
      2018-01-01:
        - {poll: MDA, question: EU or Eurasian, when: 2016, for: [eurasian], factor: union}
  elsewhere: {judgement: 0.20, why: never asked to join}

# Grievances on the first day: what the first holds against the second, and back.
grievance:
  fighting: 0.60          # a dispute fought over in 1992 (listed below)
  contested: 0.35         # a dispute over rule of a territory open on the first day
  border: 0.10            # a border question open on the first day
  fighting_in_1992: [[ARM, AZE]]

# Disputes of states.yaml. `over` must be found in the record's wording. Contested: over rule of land; border: over its line;
# policy: no land is in question (left out of the declared disputes, counted in affinity).
disputes:
  base_rate: [disputes_per_pair_year_1992_2014, rates, member_outsider_land_without_russia, use_of_force_onset]
  years: 23               # the span of the dispute data, 1992 to 2014
  tension: 0.30
  tension_fighting: 0.35
  tension_rivalry: 0.10
  listed:
    - id: karabakh
      between: [AZE, ARM]
      over: Nagorno-Karabakh
      class: contested
      piece: AZ-KARABAKH
      delimited: false
      first_initiates: true
      why: "Azerbaijan is the side that wants the line moved; the common border was never delimited"
    - {id: armenia-turkey, between: [TUR, ARM], over: closed border, class: border, delimited: true}
    - {id: abkhazia-ossetia, between: [RUS, GEO], over: Abkhazia, class: contested, delimited: false}
    - id: transnistria
      between: [RUS, MDA]
      over: Transnistria
      class: contested
      delimited: true
      first_initiates: true
      why: Moldova has not sought it by force since 1992
    - id: crimea-donbas
      between: [RUS, UKR]
      over: Crimea
      class: contested
      piece: UA-CRIMEA
      delimited: true
      arose: {day: 1992-05-21, over: "Crimea, Sevastopol and the Kerch Strait"}
      why: >-
        Russia's parliament declared the transfer of Crimea void on 21 May 1992. The treaties of 1997 and 2003 left the Kerch
        Strait undivided, so by the rule they did not end the quarrel; coded with hindsight
    - {id: belarus-ukraine, between: [BLR, UKR], over: Russian use, class: border, delimited: true}
    - {id: vorukh, between: [KGZ, TJK], over: undemarcated, class: border, delimited: false}
    - {id: fergana-kyrgyz-uzbek, between: [KGZ, UZB], over: Fergana, class: border, delimited: false}
    - {id: fergana-tajik-uzbek, between: [TJK, UZB], over: mines, class: border, delimited: false}
    - id: afghan-border
      between: [AFG, TJK]
      over: Taliban
      class: border
      delimited: true
      first_initiates: true
      why: the danger crosses from the south
    - {id: zangezur-iran, between: [AZE, IRN], over: Zangezur, class: border, delimited: true}
    - {id: caspian-field, between: [AZE, TKM], over: Caspian, class: border, delimited: false}
    - {id: uzbek-turkmen-border, between: [UZB, TKM], over: border, class: border, delimited: false}
    - {id: kazakh-chinese-border, between: [KAZ, CHN], over: border settled, class: border, delimited: false}
    - {id: kyrgyz-chinese-border, between: [KGZ, CHN], over: border, class: border, delimited: false}
    - {id: pamir-border, between: [TJK, CHN], over: Pamir, class: border, delimited: false}
  # Quarrels that meet the rule of CODING.md and are not in states.yaml. Unless `why` names a source, they are background.
  quiet:
    - id: kazakh-uzbek-border
      between: [KAZ, UZB]
      over: Bagys, Arnasai and the lead in Central Asia
      since: 1991-12-16
      until: 2003-09-05
      why: "a rivalry over territory from 1991 (Thompson, Sakuwa and Suhas); the border treaties came into force in 2003"
    - {id: amur-islands, between: [CHN, RUS], over: islands in the Amur and the Argun, since: 1991-12-25, until: 2005-06-02}
    - {id: david-gareja, between: [GEO, AZE], over: the monastery of David Gareja, since: 1991-12-25}
    - {id: palanca, between: [MDA, UKR], over: Palanca and the bank of the Danube, since: 1991-12-25, until: 2001-11-18}
    - id: termez-border
      between: [AFG, UZB]
      over: shelter for the Islamic Movement of Uzbekistan
      since: 1998-08-08
      until: 2001-11-13
      first_initiates: true
    - id: helmand
      between: [IRN, AFG]
      over: the water of the Helmand, and Taliban rule
      since: 1996-09-27
      until: 2001-11-13
      why: "a rivalry over territory from 1996 to 2001 (Thompson, Sakuwa and Suhas)"
  policy:
    - {between: [RUS, USA], over: enlargement}
    - {between: [CHN, USA], over: Taiwan}
    - {between: [IRN, USA], over: nuclear}

# What the scenario adds to the record's states.
additions:
  RUS: {great_power: true, playable: true}
  ARM: {playable: true, engaged: 0.50, why: Karabakh war}
  BLR: {playable: true}
  KAZ: {playable: true}
  KGZ: {playable: true}
  TJK: {playable: true, engaged: 0.60, why: civil war}
  UZB:
    playable: true
    troops_at_home: 2012-09-10
    doctrine: "concept of foreign policy of 2012: no troops abroad (background, confidence high)"
  AZE: {playable: true, engaged: 0.50, why: Karabakh war}
  GEO: {playable: true, engaged: 0.40, why: South Ossetia and then Abkhazia}
  TKM: {neutral: true}
  UKR: {}
  MDA: {neutral: true, engaged: 0.30, why: Transnistria}
  AFG: {engaged: 0.70, why: civil war, gdp_1992: 3000000000.0}
  TUR: {engaged: 0.15, why: Kurdish insurgency}
  CHN: {great_power: true}
  IRN: {gdp_1992: 110000000000.0}
  USA: {great_power: true, engaged: 0.05, why: Gulf}
