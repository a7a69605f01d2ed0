# yaml-language-server: $schema=../scenario.schema.json
# Playable states and goals, the measures of each run, and expected outcomes. The lines under `expect` were written before
# the
# first batch was run and stay as they were written: README.md says which hold.

states:

  NGA:
    playable: true
    difficulty: middling
    briefing: >-
      You have half of the people, half of the soldiers and most of the money. When the others write for help they write to you,
      and when it is over they complain about you. Lead without being feared, pay without being ruined, and mind your own house:
      it has generals in it too.
    goals:
      monrovia:
        title: "Troops in Monrovia by the spring of 1991"
        condition: "granted(liberia-1990) >= 'peacekeepers'"
        by: 1991-03-31
        weight: 2
      believed: {title: "A Community that is believed", score: "credibility(ECOWAS)", at: end, weight: 2}
      whole: {title: "Fifteen members at the end", condition: "members(ECOWAS) >= 15", at: end, weight: 2}
      liked: {title: "Liked by those whom you lead", score: "0.5 + mean(members(ECOWAS), affinity(it, NGA))", at: end}
  SEN:
    playable: true
    difficulty: easy
    briefing: >-
      A republic that has never had a coup, wrapped around a neighbour that has. France is your friend, Nigeria your rival in
      manners. The Gambia is your back door: it is two hours wide, and somebody else has the key.
    goals:
      gambia: {title: "A friendly Gambia by the end of 2018", condition: "affinity(SEN, GMB) > 0.2", by: 2018-12-31, weight: 2}
      word: {title: "A word that counts", score: "reputation(SEN)", at: end}
      home: {title: "A firm republic", score: "stability(SEN)", at: end}
      chairs:
        title: "No empty chair at the last summit"
        condition: "count(states, status(it, ECOWAS) == 'suspended') == 0"
        at: end
  SLE:
    playable: true
    difficulty: hard
    briefing: >-
      You have diamonds, an army that has not been paid, and a neighbour who would like to look after the one with the help of the
      other. Ask in time, and ask for enough. The law only helps who can show a foreign hand; fortunately it waves.
    goals:
      helped:
        title: "Troops against the rebels, or to bring you back"
        condition: "granted(sierra-leone-1991) >= 'peacekeepers' or granted(freetown-1997) >= 'peacekeepers'"
        by: 2001-12-31
        weight: 2
      over:
        title: "The war is over by the end of 2001"
        condition: "not crisis_open(sierra-leone-1991) and year >= 1992"
        by: 2001-12-31
        weight: 2
      home: {title: "A country again", score: "stability(SLE)", at: end}
  MLI:
    playable: true
    difficulty: hard
    briefing: >-
      Two thirds of your land is desert, and what comes out of it has no visa. Paris, Abuja, Algiers and Moscow each have an
      offer. Your colonels have read all four, and have ideas of their own.
    goals:
      north:
        title: "Troops for the north by the end of 2013"
        condition: "granted(mali-north) >= 'peacekeepers'"
        by: 2013-12-31
        weight: 2
      seat: {title: "A member in good standing at the end", condition: "status(MLI, ECOWAS) == 'member'", at: end}
      home: {title: "A firm country", score: "stability(MLI)", at: end, weight: 2}

measures:
  monrovia:
    title: "Troops for Liberia in 1990"
    unit: share
    expression: "granted(liberia-1990) >= 'peacekeepers'"
    if: "fired(liberia-1990)"
    at: 1991-06-30
  freetown:
    title: "Troops to bring the president of Sierra Leone back"
    unit: share
    expression: "granted(freetown-1997) >= 'peacekeepers'"
    if: "fired(freetown-1997)"
  banjul:
    title: "Troops for The Gambia in 2017"
    unit: share
    expression: "granted(banjul-siege) >= 'peacekeepers'"
    if: "fired(banjul-siege)"
  niamey:
    title: "Troops for Niger in 2023"
    unit: share
    expression: "granted(niger-2023) >= 'peacekeepers'"
    if: "fired(niger-2023)"
  empty-chairs: {title: "Governments suspended after 1999", unit: times, expression: "variable(late-suspensions)"}
  early-chairs: {title: "Governments suspended before 1999", unit: times, expression: "variable(early-suspensions)"}
  members: {title: "Members at the end of 2024", unit: members, expression: "members(ECOWAS)"}
  sahel: {title: "The Alliance of Sahel States in force", unit: share, expression: "in_force(AES)"}
  belief: {title: "Credibility of the Community, mean of the years", unit: index, expression: "credibility(ECOWAS)", at: mean}
  most-troops: {title: "Most troops under way at once", unit: persons, expression: "deployed(ECOWAS)", at: highest}

expect:
  monrovia-1990:
    title: "The letter from Monrovia is mostly answered by troops"
    share: "granted(liberia-1990) >= 'peacekeepers'"
    at_least: 0.6
    margin: 0.04
    because: "alliances.yaml liberia_1990: 3,500 men within six weeks"
  monrovia-disputed:
    title: "... against the will of Abidjan and Ouagadougou: if every head of state had to agree, they would come less often"
    share: "granted(liberia-1990) >= 'peacekeepers'"
    at_most: 0.45
    margin: 0.05
    set: [organisations.ECOWAS.charter.votes.default=consensus]
    runs: 1000
    because: "alliances.yaml liberia_1990, positions"
  freetown-1997:
    title: "An elected president in exile more often than not gets troops"
    share: "granted(freetown-1997) >= 'peacekeepers'"
    if: "fired(freetown-1997)"
    at_least: 0.5
    margin: 0.04
    because: "background: Nigerian troops retook Freetown in February 1998"
  no-law-no-empty-chair:
    title: "Before 1999 no coup costs a government its chair"
    share: "variable(early-suspensions) == 0"
    at_least: 1.0
    because: "alliances.yaml: six coups from 1992 to 1999 drew nothing, or words"
  empty-chairs:
    title: "After it a government is suspended again and again"
    measure: empty-chairs
    at_least: 5
    at_most: 11
    margin: 0.5
    because: "alliances.yaml and background: 2009, 2010, 2012 twice, 2020, 2021, 2022 and 2023 at least"
  monrovia-2003:
    title: "Troops land at Monrovia in 2003"
    share: "granted(monrovia-2003) >= 'peacekeepers'"
    if: "fired(monrovia-2003)"
    at_least: 0.6
    margin: 0.04
    because: "alliances.yaml liberia_2003"
  banjul-2017:
    title: "A force for The Gambia is more likely than not"
    share: "granted(banjul-siege) >= 'peacekeepers'"
    if: "fired(banjul-siege)"
    at_least: 0.5
    at_most: 0.97
    margin: 0.04
    because: "alliances.yaml gambia_2016"
  jammeh-goes:
    title: "... and where it comes, he goes"
    share: "fired(jammeh-leaves)"
    if: "granted(banjul-siege) >= 'peacekeepers'"
    at_least: 0.85
    margin: 0.04
    because: "alliances.yaml gambia_2016: without a shot"
  abidjan-2011:
    title: "None for Abidjan, mostly"
    share: "granted(abidjan-siege) >= 'peacekeepers'"
    if: "fired(abidjan-siege)"
    at_most: 0.4
    margin: 0.04
    because: "alliances.yaml cote_divoire_2010: threatened, not sent"
  niamey-2023:
    title: "None for Niamey, mostly"
    share: "granted(niger-2023) >= 'peacekeepers'"
    if: "fired(niger-2023)"
    at_most: 0.4
    margin: 0.04
    runs: 1000
    because: "background: activated, not sent"
  mali-north:
    title: "Mali's north more often than not gets troops"
    share: "granted(mali-north) >= 'peacekeepers'"
    if: "fired(mali-north)"
    at_least: 0.5
    margin: 0.04
    because: "alliances.yaml mali_2012_north"
  mauritania:
    title: "Mauritania mostly leaves"
    share: "not member(MRT, ECOWAS)"
    at_least: 0.6
    margin: 0.04
    because: "background"
  sahel-alliance:
    title: "Three juntas found an alliance"
    share: "in_force(AES)"
    if: "fired(sahel-charter)"
    at_least: 0.7
    margin: 0.04
    because: "background"
  sahel-leaves:
    title: "... and Mali mostly leaves the Community, though not always"
    share: "not member(MLI, ECOWAS)"
    if: "in_force(AES)"
    at_least: 0.5
    at_most: 0.95
    margin: 0.04
    because: "background"
  coast:
    title: "The coast stays together"
    share: "member(GHA, ECOWAS) and member(CIV, ECOWAS) and member(SEN, ECOWAS) and member(BEN, ECOWAS)"
    at_least: 0.9
    margin: 0.03
    because: "background"
