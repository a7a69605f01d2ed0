# yaml-language-server: $schema=../scenario.schema.json
# Endings, the measures of each run, and the targets. The targets were written before the scenario was tuned.

endings:
  war-of-the-garrisons:
    title: "The War of the Garrisons"
    narrative: "The rivalry between the Union and Russian presidents culminated in a war between units of the former Soviet Army."
    text: >-
      Men in the same uniform killed each other over which president paid them. Whatever flag flies now, that is what the Union is
      remembered for.
    if: "flag(garrisons-fought)"
  russia-divided:
    title: "Russia Divided"
    narrative: "Russia's claim to sovereignty set a precedent for its own autonomous republics, and Tatarstan separated from it."
    text: >-
      Russia claimed sovereignty from the Union, and Kazan used the same words on Russia. The train to Siberia now stops at two
      borders.
    if: "present(TAT)"
  late-divorce:
    title: "A Late Divorce"
    narrative: "The treaty of 1991 only postponed the break-up of the Union. A military alliance of former republics outlived it."
    text: "The Union outlived 1991, but not its own accounts. The republics parted, but some of them kept the security treaty."
    if: "flag(union-ended) and fact(working-alliance)"
  separate-ways:
    title: "Separate Ways"
    narrative: "The Union eventually broke up, and no broad alliance of its former republics took its place."
    text: "The Union is gone, and hardly anybody stayed for the alliance. The old internal borders have watchtowers."
    if: "flag(union-ended)"
  marshals:
    title: "The Marshals"
    narrative: "The contest for power in Moscow ended in military rule, and the Union is governed by its officers."
    text: "The army has settled the question of who pays it. The Union stands, and the evening news is read in uniform."
    if: "flag(marshals) or fact(junta)"
  greater-russia:
    title: "Greater Russia"
    narrative: >-
      Dual power in Moscow ended with the merger of the two presidencies. The Union keeps its name, but is run by the Russian
      government.
    text: >-
      Moscow had one president too many. The Union keeps its name and its anthem, and is run from a department of the Russian
      government.
    if: "flag(merged)"
  renewed-federation:
    title: "A Renewed Federation"
    narrative: >-
      The Union has since developed into a federation, with its own tax, a single army and a directly elected president.
    text: "One tax, one army and a president whom the voters chose. The treaty of 1991 has become a country."
    if: >-
      count(members(USS), population(it) > 1000000) >= 6 and variable(tax-clause) == 2 and variable(army-clause) == 2 and
      variable(presidency-clause) == 1
  russias-six:
    title: "Russia's Six"
    narrative: >-
      The Union survives alongside a military alliance of Russia, Armenia, Belarus, Kazakhstan, Kyrgyzstan and Tajikistan.
    text: >-
      The Union survives. What counts is the alliance: Russia, Armenia, Belarus, Kazakhstan, Kyrgyzstan and Tajikistan.
    if: >-
      members(CSTO) == 6 and member(RUS, CSTO) and member(ARM, CSTO) and member(BLR, CSTO) and member(KAZ, CSTO) and member(KGZ,
      CSTO) and member(TJK, CSTO) and fact(working-alliance)
  common-market:
    title: "A Common Market"
    narrative: "The Union has become mainly an economic association, with a common currency but no single army."
    text: >-
      The Union has a common rouble and no single army. Nobody would die for this Union, and few want to leave it.
    if: >-
      count(members(USS), population(it) > 1000000) >= 5 and variable(currency-clause) == 2 and variable(army-clause) < 2 and
      commands(RUS, russian-districts)
  permanent-negotiation:
    title: "The Permanent Negotiation"
    narrative: "The Union has endured without a final settlement of the division of powers between the centre and the republics."
    text: "Nothing has been settled, and the Union is still there. The presidents meet again in spring."

states:
  UNI: {playable: true, difficulty: hard, briefing: "You have the Kremlin, the army and the nuclear codes, and not one taxpayer."}
  RUS:
    playable: true
    difficulty: middling
    briefing: "You pay three fifths of a Union whose president gives orders from your capital."
    goals:
      whole: {title: "Tatarstan and Chechnya stay", condition: "not present(TAT) and not flag(chechnya-lost)", at: end}
      believed: {title: "The alliance is believed", score: "credibility(CSTO)", at: end}
  KAZ:
    playable: true
    difficulty: middling
    briefing: "Your north is Russian, your oil has no outlet, and the Union was your idea."
  UZB:
    playable: true
    difficulty: middling
    briefing: "Union money keeps the Fergana valley quiet. A Union army watches you spend it."
  UKR:
    playable: true
    difficulty: hard
    briefing: "The Union's fleet and missiles are on your land, and its gas is in your stoves."
  ARM: {playable: true, difficulty: hard, briefing: "You chose the alliance and not the Union. Your enemy did the reverse."}

measures:
  republics:
    title: "Republics in the Union at the end"
    unit: count
    expression: "count(members(USS), population(it) > 1000000)"
  left_the_union: {title: "Republics that left a standing Union", unit: count, expression: "variable(left_the_union)"}
  union_ended: {title: "The Union has ended", unit: share, expression: "flag(union-ended)"}
  first_exit: {title: "Days to the first exit from the Union", unit: days, expression: "variable(left_the_union) >= 1", at: first}
  members_1995: {title: "Members of the alliance at the end of 1995", unit: count, expression: "members(CSTO)", at: 1995-12-31}
  members_at_end: {title: "Members of the alliance at the end", unit: count, expression: "members(CSTO)"}
  deployments: {title: "Forces that the alliance deployed", unit: count, expression: "variable(deployments)"}
  interventions: {title: "Interventions in unrest", unit: count, expression: "variable(domestic_interventions)"}
  founders_gone:
    title: "Both founding presidents are gone by 2005"
    unit: share
    expression: "leader_days(RUS) < 4700 and (not present(UNI) or leader_days(UNI) < 4700)"
    at: 2005-01-01

expect:
  union-ends:
    share: "flag(union-ended)"
    at_least: 0.25
    at_most: 0.333
    margin: 0.04
    because: "the design asks for 25 to 40 %, and the source's course must hold in two runs of three"
  russia-withholds: {share: "flag(russia-withheld)", at_least: 0.5, at_most: 0.8}
  a-tax-holds-it-together:
    share: "flag(union-ended)"
    set: [choices.taxes=concede]
    at_most: 0.15
    margin: 0.03
    because: "15 points below the usual share"
  founders-go: {measure: founders_gone, at_least: 0.9}
  ukraine-comes-closer: {share: "chosen(warheads) == 'associate'", at_least: 0.15, at_most: 0.35}
  source-deployments:
    share: "variable(deployments) >= 2"
    at_least: 0.5
    runs: 1000
    because: "the source has the force deployed on several occasions"
  # No ending above 40 %, and these above 3 %.
  late-divorce: {share: "ending(late-divorce)", at_least: 0.03, at_most: 0.4}
  separate-ways: {share: "ending(separate-ways)", at_least: 0.03, at_most: 0.4, margin: 0.015}
  greater-russia: {share: "ending(greater-russia)", at_least: 0.03, at_most: 0.4}
  renewed-federation: {share: "ending(renewed-federation)", at_least: 0.03, at_most: 0.4}
  russias-six: {share: "ending(russias-six)", at_least: 0.03, at_most: 0.4}
  common-market: {share: "ending(common-market)", at_least: 0.03, at_most: 0.4}
  permanent-negotiation: {share: "ending(permanent-negotiation)", at_least: 0.03, at_most: 0.4}
  # The rare ones must still happen.
  war-of-the-garrisons: {share: "ending(war-of-the-garrisons)", at_least: 0.025, at_most: 0.075, margin: 0.015}
  russia-divided: {share: "ending(russia-divided)", at_least: 0.01, at_most: 0.08, margin: 0.01}
  marshals: {share: "ending(marshals)", at_least: 0.01, at_most: 0.08, margin: 0.01}
