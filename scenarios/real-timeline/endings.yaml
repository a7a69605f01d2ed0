# yaml-language-server: $schema=../scenario.schema.json
# The first match on the last day names a run. The conditions name no event and no date, so that variants can inherit them.
# A game that ends earlier than `games_from` takes its headline from the player's goals.

endings:
  treaty-lapses:
    title: "The Treaty Lapses"
    games_from: 2024-01-01
    if: "not in_force(CSTO) or members(CSTO) < 3 or not member(RUS, CSTO)"
    text: >-
      Russia no longer leads a working alliance. The former republics look after their own security: with what is left of the
      treaty, by bilateral agreements or alone.
  wider-alliance:
    title: "The Wider Alliance"
    games_from: 2024-01-01
    if: "members(CSTO) >= 7"
    text: >-
      At least seven states are in the treaty. The alliance covers more of the former Union than it did in our history, and has
      more quarrels inside it.
    narrative: "The alliance covers much of the former Union, and contains many of its quarrels."
  inner-circle:
    title: "The Inner Circle"
    games_from: 2024-01-01
    if: "members(CSTO) <= 4"
    narrative: "Successive departures have reduced the alliance to Russia and a few close allies."
    text: "Russia is left with two or three allies. The others have concluded that the treaty costs more than it gives."
  armenia-leaves:
    title: "Without Armenia"
    games_from: 2024-01-01
    if: "not member(ARM, CSTO)"
    text: "The alliance goes on without Armenia, which looks for its security elsewhere."
  empty-chair:
    title: "The Empty Chair"
    games_from: 2024-01-01
    if: 'any(members(CSTO), status(it, CSTO) != "member")'
    text: >-
      A member has frozen its participation or given notice. It is still named in the treaty, but the others no longer count on
      it.
    narrative: "The alliance is no longer whole: not all of the states that are named in the treaty still count on it."
  guarantee-believed:
    title: "A Guarantee Believed"
    games_from: 2024-01-01
    # Disappointment fades, so it shows who was let down lately, even if that state has left since. A member drifts away above
    # 0.25 (`press_grievance`), and land that is lost without help adds 0.1 (`mark_grievance`).
    if: >-
      credibility(CSTO) >= 0.5 and not any(states, grievance_with(it, CSTO) > 0.25 or lost_land(it) and grievance_with(it, CSTO) >
      0.1)
    text: "The alliance is small, but its members take part and its neighbours expect it to act."
  uneven-guarantee:
    title: "A Guarantee for Some"
    games_from: 2024-01-01
    if: "credibility(CSTO) >= 0.5"
    text: "Its neighbours expect the alliance to act, but at least one state bears it a grudge, old or new."
  paper-alliance:
    title: "An Alliance on Paper"
    games_from: 2024-01-01
    narrative: "The organisation continues to meet, but its guarantee of mutual defence is widely doubted."
    text: "The summits meet and the exercises are held. Whatever came of past appeals, few expect troops next time."
