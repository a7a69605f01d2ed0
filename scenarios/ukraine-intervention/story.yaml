# yaml-language-server: $schema=../scenario.schema.json
# Goals, the measures of each run, and expected outcomes.

states:

  RUS:
    playable: true
    difficulty: hard
    briefing: >-
      You are at war and would rather not be alone in it. Ask for guards, not for soldiers; ask each by himself, not the council;
      pay or press. Each ally who says no in public costs you more than his battalion was worth.
    goals:
      company:
        title: "Guards of at least two allies behind the lines"
        condition: "variable(guards_abroad) >= 2"
        by: 2025-12-31
        weight: 2
      six: {title: "No member leaves", condition: "members(CSTO) >= 6", at: end}
      friends: {title: "Kazakhstan stays a friend", condition: "affinity(KAZ, RUS) > 0.6", at: end}
      believed: {title: "The alliance is believed", score: "credibility(CSTO)", at: end}

  KAZ:
    playable: true
    difficulty: hard
    briefing: >-
      In January their soldiers saved your government. In March they ask for yours. You fear for your north, where Moscow counts
      voters, and for the pipelines to Europe. Refuse without an insult; be paid without a uniform.
    goals:
      nobody_sent: {title: "No soldier of yours behind that war", condition: "not flag(guards_KAZ)", always: true, weight: 2}
      friends: {title: "Moscow does not turn on you", condition: "grievance(RUS, KAZ) < 0.06", at: end}
      many_vectors: {title: "Closer to Beijing and Ankara", score: "min(affinity(KAZ, CHN), affinity(KAZ, TUR))", at: end}
      standing: {title: "Standing with your own people", score: "legitimacy(KAZ)", at: end}

  ARM:
    playable: true
    difficulty: hard
    briefing: >-
      The Russians who stand between you and Azerbaijan are called to another front. You are in the chair of an alliance that may
      be asked to fight for them. Fear Baku, and fear the day when you need the rule that you have just bent.
    goals:
      not_in_it: {title: "Out of the war in Ukraine", condition: "not flag(guards_ARM)", always: true}
      heard:
        title: "September 2022 brings more than words"
        condition: "granted(armenia_attacked_2022) >= \"mission\""
        by: 2022-12-31
        weight: 2
      firm: {title: "The republic stands firm", score: "stability(ARM)", at: end}
      friend_in_the_west: {title: "A friend in the west", score: "0.5 + 0.5 * affinity(ARM, USA)", at: end}

  BLR:
    playable: true
    difficulty: hard
    briefing: >-
      You lend the land; your army stays home; so you say. Moscow would like brigades. You fear a front of your own and the
      squares of 2020.
    goals:
      not_at_war: {title: "Your army does not cross the border", condition: "not flag(belarus_at_war)", always: true, weight: 2}
      firm: {title: "The squares stay empty", score: "stability(BLR)", at: end}
      fed: {title: "On good terms with Moscow", condition: "grievance(RUS, BLR) < 0.04", at: end}

  KGZ:
    playable: true
    difficulty: middling
    briefing: >-
      A million of your people work in Russia; the draft board knows where they sleep. You have a border war of your own to lose.
      A battalion is small change to Moscow and a fortune to you.
    goals:
      workers: {title: "No quarrel with Moscow", condition: "grievance(RUS, KGZ) < 0.06", at: end}
      no_coffins: {title: "No guards behind that war at the end", condition: "not flag(guards_KGZ)", at: end, weight: 2}
      firm: {title: "A government that stays", score: "stability(KGZ)", at: end}

  UKR:
    playable: true
    difficulty: hard
    briefing: >-
      They say that peacekeepers of your enemy's allies could help you. Without your leave nobody may stand on your land in law.
      Keep the other five out of the war, and choose with care who watches the line when it is over.
    goals:
      alone_against_you:
        title: "No ally of the enemy sends guards"
        condition: "variable(guards_abroad) < 1"
        at: end
        weight: 2
      north_quiet: {title: "Belarus stays out", condition: "not flag(belarus_at_war)", always: true}
      steppe: {title: "Kazakhstan respects you", condition: "affinity(UKR, KAZ) > 0", at: end}

measures:
  peacekeepers_before:
    title: "Peacekeepers for the Donbas granted in February 2022"
    unit: share
    expression: "granted(donbas_line_2022) >= \"peacekeepers\""
    if: "fired(donbas_line_2022)"
  peacekeepers_istanbul:
    title: "Peacekeepers granted under the Istanbul draft"
    unit: share
    expression: "granted(invasion_2022) >= \"peacekeepers\""
    if: "fired(invasion_2022)"
  troops_for_kursk:
    title: "Troops for Russia after Kursk"
    unit: share
    expression: "granted(kursk_2024) >= \"peacekeepers\""
    if: "fired(kursk_2024)"
  troops_for_the_rear:
    title: "Collective troops against partisans in held areas"
    unit: share
    expression: "granted(partisans_2022) >= \"peacekeepers\""
    if: "fired(partisans_2022)"
  most_guards:
    title: "Most members with guards in held areas at once"
    unit: count
    expression: "variable(guards_abroad)"
    at: highest
  kazakh_guards: {title: "Kazakh guards in held areas at any time", unit: share, expression: "fired(sanctions_KAZ)"}
  belarus_enters: {title: "Belarus enters the war", unit: share, expression: "flag(belarus_at_war)"}
  armistice: {title: "An armistice by the end of 2025", unit: share, expression: "flag(truce)"}
  monitors:
    title: "Monitors of the alliance on the armistice line"
    unit: share
    expression: "granted(line_of_contact, CSTO) >= \"peacekeepers\""
    if: "fired(line_of_contact)"
  armenia_out: {title: "Armenia frozen, leaving or gone at the end", unit: share, expression: "status(ARM, CSTO) != \"member\""}
  sanctions: {title: "Members under sanctions", unit: count, expression: "variable(sanctions_on_members)"}
  belief: {title: "Credibility at the end", unit: index, expression: "credibility(CSTO)"}
  moscow_and_astana: {title: "Affinity of Kazakhstan and Russia at the end", unit: index, expression: "affinity(KAZ, RUS)"}

# Found in 1,000 runs.
expect:
  no_peacekeepers_in_february: {measure: peacekeepers_before, at_most: 0.05}                  # 0: no mandate, no leave
  none_under_the_istanbul_draft: {measure: peacekeepers_istanbul, at_most: 0.08}              # 0
  none_for_the_rear: {measure: troops_for_the_rear, at_most: 0.05}                            # 0: no member's land
  kursk_unanswered: {share: "granted(kursk_2024) == \"none\"", at_least: 0.90}                # 0.99
  no_troops_for_kursk: {measure: troops_for_kursk, at_most: 0.05}                             # 0
  kazakhstan_refuses: {measure: kazakh_guards, at_most: 0.25}                                 # 0.11
  belarus_mostly_stays_out: {measure: belarus_enters, at_least: 0.02, at_most: 0.25}          # 0.10
  hardly_anybody_comes: {measure: most_guards, at_least: 0.4, at_most: 1.5}                   # 0.81 of five
  nor_three_at_once: {share: "variable(guards_abroad) >= 3", at_most: 0.10}
  armenia_turns_away:
    measure: armenia_out
    at_least: 0.50
    runs: 1000
    because: "Armenia froze its membership in 2024; one case says that this is the likelier course, and no more"
  no_end_but_an_armistice: {share: "crisis_open(invasion_2022) or flag(truce)", at_least: 1.0}  # 1: in fact it went on
  no_monitors: {measure: monitors, at_most: 0.10}                                             # 0, with an armistice in 0.29
  paper_tiger: {measure: belief, at_least: 0.36, at_most: 0.55}                               # 0.46
