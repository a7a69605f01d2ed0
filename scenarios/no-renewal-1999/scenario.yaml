# yaml-language-server: $schema=../scenario.schema.json
# One thing changed: in April 1999 nobody has to sign again.
format: 9
id: no-renewal-1999
title: "1999 without a renewal"
summary: >-
  The protocol that prolongs the treaty for all its parties takes effect before the first term runs out, not after. Whoever wants
  to go has to say so.
extends: real-timeline
diverges: 1999-03-20
replace: [expect]
briefing: >-
  As the real timeline until March 1999. Three of nine members are about to let their signature lapse. Here there is nothing to
  lapse: the treaty goes on until someone gives notice, with six months to think about it.
events:
  renewal_protocol_1999:
    title: "The treaty prolongs itself for all its parties"
    narrative: "the treaty was made to renew itself for all its parties"
    at: 1999-03-20
    source: "decisions.yaml renewal_1999, with the day put before the end of the term (1999-04-20): the one change of this world"
measures:
  members_2000: {title: "Members at the end of 2000", unit: count, expression: "members(CSTO)", at: 2000-12-31}
  members_2008: {title: "Members at the end of July 2008", unit: count, expression: "members(CSTO)", at: 2008-07-31}
  uzbekistan_2005: {title: "Uzbekistan a member at Andijan", unit: share, expression: "member(UZB, CSTO)", at: 2005-05-12}
  azerbaijan_2005: {title: "Azerbaijan a member in 2005", unit: share, expression: "member(AZE, CSTO)", at: 2005-05-12}
  georgia_2008:
    title: "Georgia a member on the eve of August 2008"
    unit: share
    expression: "member(GEO, CSTO)"
    at: 2008-08-06
  war_of_2008:
    title: "Russia and Georgia at war by the end of 2008"
    unit: share
    expression: "fired(georgia_war_2008)"
    at: 2008-12-31
  cohesion_2005: {title: "Cohesion at the end of 2005", unit: index, expression: "cohesion(CSTO)", at: 2005-12-31}

# Found in 1,000 runs: real timeline in brackets.
expect:
  nine_in_2000: {measure: members_2000, at_least: 8.5}                                                 # 8.9 (6.1)
  uzbekistan_in_at_andijan: {measure: uzbekistan_2005, at_least: 0.85}                                 # 1.0 (0.03)
  azerbaijan_in: {measure: azerbaijan_2005, at_least: 0.85}                                            # 0.99 (0.01)
  georgia_in_half_the_time: {measure: georgia_2008, at_least: 0.35, at_most: 0.65}                     # 0.48 (0.03)
  the_war_of_2008_is_often_postponed: {measure: war_of_2008, at_most: 0.65}                            # 0.52 (0.97)
  but_comes_once_georgia_has_left: {share: "fired(georgia_war_2008)", if: "not member(GEO, CSTO)", at_least: 0.85}
  a_looser_company: {measure: cohesion_2005, at_most: 0.66}                                            # 0.64 (0.70)
  georgia_gone_in_the_end: {share: "member(GEO, CSTO)", at_most: 0.20}                                 # 0 (0)
  azerbaijan_mostly_gone_in_the_end: {share: "member(AZE, CSTO)", at_most: 0.42}                       # 0.05 (0)
  # 0.00 (0.66 without it): where the attacker sits in the same council
  less_for_armenia: {share: "granted(armenia_sept_2022) >= \"mission\"", if: "member(AZE, CSTO)", at_most: 0.20}
