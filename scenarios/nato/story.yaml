# yaml-language-server: $schema=../scenario.schema.json
# Playable states and goals, the measures of each run, and expected outcomes. The lines under `expect` were written before
# the
# first batch was run and stay as they were written: README.md says which hold.

states:

  TUR:
    playable: true
    difficulty: middling
    briefing: >-
      You have the second largest army, the longest list of neighbours and the shortest list of friends. Nothing is decided here
      unless you say nothing. Saying nothing is worth a lot: ask for aeroplanes, batteries, respect. Only do not become the one
      who is consulted last.
    goals:
      helped:
        title: "Batteries on your border in 2003"
        condition: "granted(turkey-2003) >= 'peacekeepers'"
        by: 2003-12-31
        weight: 2
      friends: {title: "Good terms with Washington at the end", condition: "affinity(TUR, USA) > 0.2", at: end, weight: 2}
      word: {title: "A word that counts", score: "reputation(TUR)", at: end}
      home: {title: "A firm country", score: "stability(TUR)", at: end}
  EST:
    playable: true
    difficulty: hard
    briefing: >-
      There are one and a half million of you, and from the window of your second city one can wave to the other side. Get in
      while he is tired. Then find out what a treaty is worth that begins with the words: as it deems necessary.
    goals:
      in: {title: "A chair by the end of 2004", condition: "member(EST, NATO)", by: 2004-12-31, weight: 3}
      soldiers:
        title: "Allied soldiers in the east after Crimea"
        condition: "granted(east-2014) >= 'peacekeepers'"
        by: 2015-12-31
        weight: 2
      believed: {title: "An alliance that is believed", score: "credibility(NATO)", at: end}
  USA:
    playable: true
    difficulty: easy
    briefing: >-
      You pay for most of it, and are told so at home every four years. The others come when you call, if you call politely and in
      English. Keep the door open, keep the table whole, and try not to fight a war that half of the table calls yours.
    goals:
      east: {title: "Twenty-six members by the end of 2004", condition: "members(NATO) >= 26", by: 2004-12-31, weight: 2}
      five:
        title: "When it happens to you, they come"
        condition: "granted(september-2001) >= 'defence'"
        by: 2001-12-31
        weight: 2
      believed: {title: "An alliance that is believed", score: "credibility(NATO)", at: end, weight: 2}
      liked: {title: "Liked at the table", score: "0.4 + mean(members(NATO), affinity(it, USA))", at: end}

measures:
  five:
    title: "Article 5 after 11 September 2001"
    unit: share
    expression: "granted(september-2001) >= 'defence'"
    if: "fired(september-2001)"
  members-1999: {title: "Members at the end of 1999", unit: members, expression: "members(NATO)", at: 1999-12-31}
  members-2004: {title: "Members at the end of 2004", unit: members, expression: "members(NATO)", at: 2004-12-31}
  members-2010: {title: "Members at the end of 2010", unit: members, expression: "members(NATO)", at: 2010-12-31}
  members: {title: "Members at the end of 2024", unit: members, expression: "members(NATO)"}
  macedonia-2010: {title: "Macedonia in by the end of 2010", unit: share, expression: "member(MKD, NATO)", at: 2010-12-31}
  finland-2023: {title: "Finland in by the end of 2023", unit: share, expression: "member(FIN, NATO)", at: 2023-12-31}
  sweden-2023: {title: "Sweden in by the end of 2023", unit: share, expression: "member(SWE, NATO)", at: 2023-12-31}
  kosovo:
    title: "Force for Kosovo without a mandate"
    unit: share
    expression: "granted(kosovo) >= 'force'"
    if: "fired(kosovo)"
  belief: {title: "Credibility of NATO, mean of the years", unit: index, expression: "credibility(NATO)", at: mean}

expect:
  five:
    title: "After 11 September 2001 Article 5 is mostly invoked"
    measure: five
    at_least: 0.7
    margin: 0.04
    because: "alliances.yaml usa_2001_nato"
  only-once:
    title: "... and mostly never again"
    share: "variable(article-five) <= 1"
    at_least: 0.8
    margin: 0.04
    because: "background"
  three:
    title: "Nineteen members at the end of 1999"
    measure: members-1999
    at_least: 18
    at_most: 19
    margin: 0.2
    because: "background"
  seven:
    title: "Twenty-six at the end of 2004"
    measure: members-2004
    at_least: 24
    at_most: 26
    margin: 0.3
    because: "background"
  name:
    title: "Greece keeps Macedonia out over its name"
    measure: macedonia-2010
    at_most: 0.4
    margin: 0.05
    because: "background: vetoed in 2008, in since 2020"
  thirty-two:
    title: "Thirty to thirty-two at the end"
    measure: members
    at_least: 29.5
    at_most: 32
    margin: 0.3
    because: "background: 32"
  finns-first:
    title: "The Finns come in before the Swedes"
    share: "member(FIN, NATO)"
    at_least: 0.7
    margin: 0.05
    because: "background"
  swedes-wait:
    title: "Sweden is mostly still outside at the end of 2023"
    measure: sweden-2023
    at_most: 0.45
    margin: 0.05
    because: "background: 7 March 2024"
  promise:
    title: "Neither Georgia nor Ukraine comes in"
    share: "not member(GEO, NATO) and not member(UKR, NATO)"
    at_least: 0.98
    margin: 0.01
    because: "background: a promise without a date"
  imia:
    title: "No troops between two members"
    share: "granted(imia-1996) <= 'mission'"
    at_least: 1.0
    because: "alliances.yaml imia_1996"
  bosnia:
    title: "Peacekeepers for Bosnia, mostly"
    share: "granted(bosnia) >= 'peacekeepers'"
    at_least: 0.7
    margin: 0.05
    because: "background: 60,000 men"
  kosovo:
    title: "Force for Kosovo is more likely than not"
    measure: kosovo
    at_least: 0.5
    margin: 0.05
    because: "background: 78 days"
  patriots:
    title: "Turkey mostly gets its batteries"
    share: "granted(turkey-2003) >= 'peacekeepers'"
    at_least: 0.6
    margin: 0.05
    because: "alliances.yaml turkey_2003: after nine days"
  east-2014:
    title: "After Crimea soldiers go east"
    share: "granted(east-2014) >= 'peacekeepers'"
    if: "fired(east-2014)"
    at_least: 0.7
    margin: 0.05
    because: "alliances.yaml poland_2014"
  nobody-leaves:
    title: "Nobody leaves"
    share: "member(FRA, NATO) and member(TUR, NATO) and member(USA, NATO) and member(GRC, NATO)"
    at_least: 0.95
    margin: 0.03
    because: "background"
