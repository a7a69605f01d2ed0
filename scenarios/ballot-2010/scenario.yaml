# yaml-language-server: $schema=../scenario.schema.json
# One thing changed: the amendments of December 2010 are in force a month before Osh, and the council counts votes.
format: 9
id: ballot-2010
title: "June 2010 under a ballot"
summary: >-
  From May 2010, a month before the violence in Osh, the CSTO may act against unrest at home, by a ballot of two thirds.
extends: real-timeline
diverges: 2010-05-08
remove: [events.amendments_2010]
replace: [expect]

briefing: >-
  As the real timeline until the spring of 2010. Then the presidents, with Bishkek's April before their eyes, open the treaty to
  threats from within and agree that two thirds are enough. Five weeks later a member asks.
events:
  new_law_2012: {if: "fired(ballot_2010)"}  # this law has to be ratified too, on the same day
  ballot_2010:
    title: "Amended in May 2010: threats to stability, and a ballot of two thirds"
    narrative: "the members amended the charter to allow troops against threats to stability, by a vote of two thirds"
    at: 2010-05-08
    if: "in_force(CSTO)"
    do:
      - amend:  # article4: ignore[change-undone] the session moves to November in 2017, as in the real timeline
          organisation: CSTO
          set:
            in_case_of: {revolt: force, terror: force}
            votes:
              use_of_force: {rule: 2/3, quorum: 0.667, binds: willing}
              aid: {rule: 2/3, quorum: 0.667, binds: willing}
              statement: {rule: 2/3, quorum: 0.667, binds: willing}
            days: 1
            session_month: 12
      - shift: {grievance_with: [UZB, CSTO], by: 0.10}
    source: >-
      GlobalSecurity.org reports a ballot among members in place of consensus for December 2010; the Secretariat (2024) says
      consensus. Date: the informal meeting in Moscow of 8 May 2010 (background); two thirds is a judgement
measures:
  osh_troops:
    title: "Troops of the alliance for Osh"
    unit: share
    expression: "granted(kyrgyz_june_2010, CSTO) >= \"peacekeepers\""
    if: "fired(kyrgyz_june_2010)"
  uzbekistan_2013: {title: "Uzbekistan a member at the end of 2013", unit: share, expression: "member(UZB, CSTO)", at: 2013-12-31}
  kyrgyz_bitterness_2011:
    title: "Kyrgyzstan's disappointment at the end of 2011"
    unit: index
    expression: "grievance_with(KGZ, CSTO)"
    at: 2011-12-31
  credibility_2011: {title: "Credibility at the end of 2011", unit: index, expression: "credibility(CSTO)", at: 2011-12-31}

# Found in 1,000 runs: real timeline in brackets.
expect:
  osh_gets_troops: {measure: osh_troops, at_least: 0.70}                                               # 0.96 (0)
  kyrgyzstan_less_bitter: {measure: kyrgyz_bitterness_2011, at_most: 0.25}                              # 0.00 (0.09)
  believed_after_osh: {measure: credibility_2011, at_least: 0.52}                                      # 0.60 (0.55)
  tashkent_goes_as_before: {measure: uzbekistan_2013, at_most: 0.10}          # 0.08 (0.06): it does not ratify
  # 0.78 (0.77): Kazakhstan does not always ask for troops
  almaty_surer: {measure: troops_to_almaty, at_least: 0.70}
  no_money_for_armenia: {share: "granted(armenia_sept_2022) >= \"aid\"", at_most: 0.10}          # 0 (0): not even under a ballot
  # 0: most members are unwilling
  no_troops_for_armenia: {share: "granted(armenia_sept_2022) >= \"peacekeepers\"", at_most: 0.02}
  armenia_cools_all_the_same: {share: "status(ARM, CSTO) != \"member\"", at_least: 0.45}              # 0.76 (0.71)
