# yaml-language-server: $schema=../scenario.schema.json
# One thing changed: the council counts votes a month before Osh. What the treaty covers stays as it was until December.
format: 9
id: ballot-only-2010
title: "June 2010 with a ballot and the old law"
summary: "Two thirds are enough from May 2010 on, but trouble at home is still a domestic affair. Then Osh burns."
extends: real-timeline
diverges: 2010-05-08
replace: [expect]

briefing: >-
  As the real timeline until the spring of 2010. Then the presidents agree that two thirds are enough. What a member may ask for
  stays as it was until December.
events:
  ballot_only_2010:
    title: "Amended in May 2010: two thirds are enough"
    narrative: "the members amended the charter so that two thirds of them could send troops"
    at: 2010-05-08
    if: "in_force(CSTO)"
    do:
      - amend:
          organisation: CSTO
          set:
            votes:
              use_of_force: {rule: 2/3, quorum: 0.667, binds: willing}
              aid: {rule: 2/3, quorum: 0.667, binds: willing}
              statement: {rule: 2/3, quorum: 0.667, binds: willing}
    source: "half of the change in ballot-2010, which names its sources; which half does the work is the question of this world"
measures:
  osh_troops:
    title: "Troops of the alliance for Osh"
    unit: share
    expression: "granted(kyrgyz_june_2010, CSTO) >= \"peacekeepers\""
    if: "fired(kyrgyz_june_2010)"
  kyrgyz_bitterness_2011:
    title: "Kyrgyzstan's disappointment at the end of 2011"
    unit: index
    expression: "grievance_with(KGZ, CSTO)"
    at: 2011-12-31

expect:
  no_troops_for_osh: {measure: osh_troops, at_most: 0.05}
