# yaml-language-server: $schema=../scenario.schema.json
# One thing changed: in September 2020 the attack falls on the recognised land of Armenia too, so that Article 4 has to be read.
format: 9
id: karabakh-2020-article-4
title: "Karabakh 2020 as a case of Article 4"
summary: >-
  The war of 44 days does not stop at the line: it is fought on Armenia's own land from the first morning. Nobody can say that the
  treaty does not reach there.
extends: real-timeline
watch: {seed: 24}  # one member vetoes troops for Armenia, and a majority vote would send them
diverges: 2020-09-27
replace: [expect]
briefing: >-
  As the real timeline until 27 September 2020. That morning the guns reach Vardenis and Goris as well, on land that every member
  recognises as Armenian. The law has no way out; its members may have.
events:
  karabakh_2020:
    title: "The war of 44 days, on Armenian land too"
    narrative: "Azerbaijan launched a war for Nagorno-Karabakh, and carried it onto Armenia's own soil"
    occurs: fixed  # the attack is the premise; left to its decision, Azerbaijan is mostly deterred
    crisis: {treaty_territory: true, delimited: true, clarity: 0.75}
    source: >-
      decisions.yaml karabakh_2020 with the territory changed: strikes near Vardenis in September and October 2020 are background,
      confidence high; that they are a war on the land of Armenia, and on a line nobody disputes, is this world's
measures:
  asked_for_defence:
    title: "Something was granted in 2020"
    unit: share
    expression: "granted(karabakh_2020) >= \"consultation\""
    if: "fired(karabakh_2020)"
  attacked_by_2022:
    title: "Azerbaijan attacks again by the end of 2022"
    unit: share
    expression: "fired(armenia_sept_2022)"
    at: 2022-12-31
  aid_in_2020:
    title: "Material aid or more in 2020"
    unit: share
    expression: "granted(karabakh_2020) >= \"aid\""
    if: "fired(karabakh_2020)"
  troops_in_2020:
    title: "Troops in 2020"
    unit: share
    expression: "granted(karabakh_2020) >= \"peacekeepers\""
    if: "fired(karabakh_2020)"
  armenia_2021:
    title: "Armenia a member, not frozen, at the end of 2021"
    unit: share
    expression: "status(ARM, CSTO) == \"member\""
    at: 2021-12-31
  armenian_bitterness_2021:
    title: "Armenia's disappointment at the end of 2021"
    unit: index
    expression: "grievance_with(ARM, CSTO)"
    at: 2021-12-31
  credibility_2021: {title: "Credibility at the end of 2021", unit: index, expression: "credibility(CSTO)", at: 2021-12-31}
  boldness_2021: {title: "Azerbaijan's boldness at the end of 2021", unit: index, expression: "boldness(AZE)", at: 2021-12-31}

# Found in 1,000 runs: real timeline in brackets.
expect:
  some_answer:  {measure: asked_for_defence, at_least: 0.75}                                           # 0.98 (0.63)
  # 0.95 (0): no quarrel between members, Azerbaijan is out
  troops_come: {measure: troops_in_2020, at_least: 0.60, at_most: 0.97}
  # 0.05: words or nothing, on clear land
  but_not_surely: {share: "granted(karabakh_2020) < \"aid\"", at_least: 0.03}
  believed: {measure: credibility_2021, at_least: 0.40}                                                # 0.61 (0.52)
  baku_less_bold: {measure: boldness_2021, at_most: 0.15}                                              # -0.06 (0.21)
  helped_is_not_bitter: {measure: armenian_bitterness_2021, at_most: 0.18, if: "granted(karabakh_2020) >= \"defence\""}
  refused_is_bitter: {measure: armenian_bitterness_2021, at_least: 0.20, if: "granted(karabakh_2020) < \"peacekeepers\""}
  # A Russia that has fought Azerbaijan is no longer its friend, and Baku expects it to come again. That deters most attacks, but
  # not those after a refusal. A bound of 0.40 held only while fighting a state left relations with it unchanged.
  attacked_again_in_2022: {measure: attacked_by_2022, at_least: 0.10, at_most: 0.50}
