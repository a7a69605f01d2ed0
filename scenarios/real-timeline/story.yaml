# yaml-language-server: $schema=../scenario.schema.json
# What those who play are after, what each run leaves as numbers, and the story as a test: the shares that history's own
# simulation gives.
# The shares named beside the expectations were found in 1,000 runs; the bounds are older, and leave a margin for tuning.

briefing: >-
  One state has become fifteen, and six of them sign a treaty: an attack on one is an attack on all. You govern one of them for
  thirty-two years. The crises come as they came. Who asks, who votes how, who sends whom and who stays is yours and theirs.

states:

  RUS:
    difficulty: easy
    briefing: >-
      You lead: half the budget is yours, most of the lift, and every pair of eyes. Members who are refused remember you, not the
      article that refused them. Keep them in without buying each vote twice.
    goals:
      six_in: {title: "Six members at the end", condition: "members(CSTO) >= 6", at: end, weight: 2}
      believed: {title: "The alliance is believed", score: "credibility(CSTO)", at: end}
      no_rival_base: {title: "Armenia does not turn away", condition: "status(ARM, CSTO) == \"member\"", at: end}
      tashkent_back: {title: "Uzbekistan a member at the end", condition: "member(UZB, CSTO)", at: end}

  ARM:
    difficulty: hard
    briefing: >-
      Two borders are closed and a third is a front. You joined for Article 4; the land you fear for most is not covered by it.
      Make the alliance care about you before the day comes, or find someone else in time.
    goals:
      heard_in_2022:
        title: "Autumn 2022 brings more than words"
        condition: "granted(armenia_sept_2022) >= \"mission\""
        by: 2022-12-31
        weight: 2
      believed: {title: "Azerbaijan has to reckon with the alliance", score: "credibility(CSTO)", at: 2020-09-26}
      in_good_faith:
        title: "Still a member, and no bitterness left"
        condition: "status(ARM, CSTO) == \"member\" and grievance_with(ARM, CSTO) < 0.15"
        at: end
        weight: 2

  KAZ:
    difficulty: middling
    briefing: >-
      A long border to the north, another to the east, and friends in each direction. Be a good ally without becoming anyone's
      province; and one January you may need them all.
    goals:
      order_restored:
        title: "January 2022 brings troops"
        condition: "granted(kazakhstan_2022) >= \"peacekeepers\""
        by: 2022-12-31
        weight: 2
      own_support: {title: "The alliance has friends at home", condition: "opinion(KAZ, CSTO) > 0.55", at: end}
      own_people: {title: "Standing with your own people", score: "legitimacy(KAZ)", at: 2022-12-31}
      in: {title: "A member throughout", condition: "member(KAZ, CSTO) or year < 1994", always: true}

  KGZ:
    difficulty: hard
    briefing: >-
      A small state with a long memory of revolts, two foreign air bases to let and fighters in the passes. In 1999, in 2010, in
      2021 and 2022 you will want help. The law will say that some of it is your own affair.
    goals:
      helped_in_2010:
        title: "Osh 2010: material aid at least"
        condition: "granted(kyrgyz_june_2010) >= \"aid\""
        by: 2010-12-31
        weight: 2
      batken_1999: {title: "Batken 1999: material aid at least", condition: "granted(batken_1999) >= \"aid\"", by: 1999-12-31}
      tajik_border:
        title: "Tajik border, 2021 and 2022: heard at least once"
        condition: "granted(kyrgyz_tajik_2021) >= \"mission\" or granted(kyrgyz_tajik_sept_2022) >= \"mission\""
        by: 2022-12-31
        weight: 2
      good_terms:
        title: "A member without bitterness"
        condition: "member(KGZ, CSTO) and grievance_with(KGZ, CSTO) < 0.1"
        at: end

  BLR:
    difficulty: middling
    briefing: >-
      Moscow pays for your gas and wants to be thanked. Quarrel about milk, boycott a summit, come back: you are indispensable as
      long as you are not swallowed.
    goals:
      own_master:
        title: "Your army stays out of other people's wars"
        condition: "troops_abroad(BLR) < 1000 and engaged(BLR) < 0.2"
        always: true
      fed: {title: "An ally on good terms with Moscow", condition: "member(BLR, CSTO) and grievance(BLR, RUS) < 0.05", at: end}
      word_counts: {title: "A word that counts among the members", score: "reputation(BLR)", at: end}

  TJK:
    difficulty: hard
    briefing: >-
      You begin in a civil war, with an Afghan border and a Russian division on your soil. Everything that helps you also stays.
    goals:
      guarded:
        title: "Peacekeepers in the civil war"
        condition: "granted(tajik_civil_war) >= \"peacekeepers\""
        by: 1993-12-31
        weight: 2
      rasht: {title: "Rasht 2010: material aid at least", condition: "granted(rasht_2010) >= \"aid\"", by: 2010-12-31}
      border: {title: "Help against the Taliban in 2021", condition: "granted(tajik_afghan_2021) >= \"mission\"", by: 2021-12-31}
      not_in_debt: {title: "Not in Moscow's debt", score: "1 - 5 * debt(TJK, RUS)", at: end}

measures:
  members_2000: {title: "Members at the end of 2000", unit: count, expression: "members(CSTO)", at: 2000-12-31}
  uzbekistan_2000: {title: "Uzbekistan a member at the end of 2000", unit: share, expression: "member(UZB, CSTO)", at: 2000-12-31}
  georgia_2000: {title: "Georgia a member at the end of 2000", unit: share, expression: "member(GEO, CSTO)", at: 2000-12-31}
  azerbaijan_2000: {title: "Azerbaijan a member at the end of 2000", unit: share, expression: "member(AZE, CSTO)", at: 2000-12-31}
  troops_to_osh:
    title: "Troops of the alliance for Osh, June 2010"
    unit: share
    expression: "granted(kyrgyz_june_2010, CSTO) >= \"peacekeepers\""
    if: "fired(kyrgyz_june_2010)"
  troops_to_almaty:
    title: "Troops of the alliance for Kazakhstan, January 2022"
    unit: share
    expression: "granted(kazakhstan_2022, CSTO) >= \"peacekeepers\""
    if: "fired(kazakhstan_2022)"
  more_than_words_2022:
    title: "More than words for Armenia, September 2022"
    unit: share
    definition: "a mission or more was granted"
    expression: "granted(armenia_sept_2022) >= \"mission\""
    if: "fired(armenia_sept_2022)"
  credibility_2021: {title: "Credibility before January 2022", unit: index, expression: "credibility(CSTO)", at: 2021-12-31}
  credibility_mean: {title: "Credibility, mean over all weeks", unit: index, expression: "credibility(CSTO)", at: mean}
  armenian_support_2024:
    title: "Support in Armenia at the poll of July 2024"
    unit: share
    definition: "polled: 16.9 percent for membership"
    expression: "opinion(ARM, CSTO)"
    at: 2024-07-06
  armenian_bitterness:
    title: "Armenia's disappointment with the alliance at the end"
    unit: index
    expression: "grievance_with(ARM, CSTO)"

expect:
  almaty_sends:
    title: "January 2022 brings troops"
    measure: troops_to_almaty
    at_least: 0.50
    because: "found 0.82: asked for in 0.84, and seldom refused"
  osh_alone:
    title: "June 2010 brings no troops"
    measure: troops_to_osh
    at_most: 0.03
    because: "found 0; the law calls it a domestic affair"
  osh_aid:
    title: "June 2010 often brings material aid"
    share: "granted(kyrgyz_june_2010) == \"aid\""
    at_least: 0.30
    because: "found 0.35; else words: somebody has to pay"
  mission_for_armenia:
    title: "September 2022: whoever asked mostly gets a mission"
    share: "granted(armenia_sept_2022) == \"mission\""
    if: "granted(armenia_sept_2022) >= \"consultation\""
    at_least: 0.5
    at_most: 0.92
    because: "found 0.71; aid for which nobody pays is none"
  no_troops_for_armenia:
    title: "September 2022 brings no troops"
    share: "granted(armenia_sept_2022) >= \"peacekeepers\""
    at_most: 0.02
  uzbekistan_drops_out:
    title: "Uzbekistan is out by the end of 2000"
    measure: uzbekistan_2000
    at_most: 0.40
    because: "found 0.03"
  georgia_drops_out: {title: "Georgia is out by the end of 2000", measure: georgia_2000, at_most: 0.48, because: "found 0.08"}
  azerbaijan_drops_out:
    title: "Azerbaijan is out by the end of 2000"
    measure: azerbaijan_2000
    at_most: 0.58
    because: "found 0.01"
  the_others_stay:
    title: "Kazakhstan, Belarus, Kyrgyzstan and Tajikistan are in at the end"
    share: "member(KAZ, CSTO) and member(BLR, CSTO) and member(KGZ, CSTO) and member(TJK, CSTO)"
    at_least: 0.80
  armenia_cools:
    title: "Armenia's part is frozen, or it is on its way out"
    share: "status(ARM, CSTO) != \"member\""
    at_least: 0.42
    because: "found 0.71"
  armenians_turn_away:
    title: "Support in Armenia falls to a fifth or a quarter"
    measure: armenian_support_2024
    at_least: 0.12
    at_most: 0.34
    because: "found 0.21; polled 0.169"
  kursk_unanswered: {title: "Kursk: words at most", share: "granted(kursk_2024) < \"mission\"", at_least: 0.90}
  donbas_without_mandate:
    title: "No peacekeepers in the Donbas"
    share: "granted(donbas_2022) >= \"peacekeepers\""
    at_most: 0.03
