# yaml-language-server: $schema=../scenario.schema.json
# One thing changed: the treaty covers threats from within a month before Osh. The council still decides by consensus.
format: 9
id: wider-law-2010
title: "June 2010 under the wider law"
summary: "The amendments of December 2010 come in May. Everybody must still agree. Then Osh burns."
extends: real-timeline
diverges: 2010-05-08
remove: [events.amendments_2010]
replace: [expect]

briefing: >-
  As the real timeline until the spring of 2010. Then the presidents, with Bishkek's April before their eyes, open the treaty to
  threats from within. How they vote stays as it was.
events:
  new_law_2012: {if: "fired(wider_law_2010)"}  # this law has to be ratified too, on the same day
  wider_law_2010:
    title: "Amended in May 2010: threats to stability, by consensus"
    narrative: "the members amended the charter to allow troops against threats to stability, if all agreed"
    at: 2010-05-08
    if: "in_force(CSTO)"
    do:
      - amend:  # article4: ignore[change-undone] the session moves to November in 2017, as in the real timeline
          organisation: CSTO
          set:
            in_case_of: {revolt: force, terror: force}
            votes: {use_of_force: {binds: willing}, aid: {binds: willing}, statement: {binds: willing}}
            days: 1
            session_month: 12
      - shift: {grievance_with: [UZB, CSTO], by: 0.10}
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
  osh_gets_troops: {measure: osh_troops, at_least: 0.5}
  kyrgyzstan_less_bitter: {measure: kyrgyz_bitterness_2011, at_most: 0.25}
