# yaml-language-server: $schema=../scenario.schema.json
# Who may be played and for what; what each run leaves; the story as a test.

states:

  VAL:
    playable: true
    difficulty: easy
    briefing: "A sound, a treaty, and somebody across it who has read it. Nothing can be lost that cannot be taken back."
    goals:
      answered:
        title: "Troops against the bands in the valleys"
        condition: 'granted(valley-bands) >= "peacekeepers"'
        by: 2001-02-28
        weight: 2
      no-airfield:
        title: "No Foylish airfield in Costerra"
        condition: "days_since(foyle-wants-an-airfield) < 4000 and affinity(COS, FOY) < 0.6"
        at: end
      firm: {title: "A firm state", score: "stability(VAL)", at: end, weight: 2}
      trusted: {title: "Your people stand by the Compact", score: "opinion(VAL, COMPACT)", at: end}
      defended:
        title: "If you are attacked, somebody comes"
        condition: 'not fired(examination) or granted(examination) >= "aid"'
        at: end
        weight: 2

  BRE:
    playable: true
    difficulty: middling
    briefing: "You lead. The others look at your vote before they give theirs, and at your purse before they look at your vote."
    goals:
      believed: {title: "A Compact that is believed", score: "credibility(COMPACT)", at: end, weight: 2}
      wider: {title: "Eskaria is a member", condition: "member(ESK, COMPACT)", at: end}
      deterred: {title: "Foyle does not dare", condition: "not fired(examination)", at: end}
      dunmark: {title: "Dunmark has not left", condition: "member(DUN, COMPACT)", at: end}

  COS:
    playable: true
    difficulty: hard
    briefing: "Earthquake, rising, a suitor with money: you need everybody, and everybody wants something."
    goals:
      standing: {title: "The government stands", condition: "stability(COS) > 0.15", always: true, weight: 2}
      helped: {title: "Troops against the rising", condition: 'granted(costerra-rising) >= "peacekeepers"', by: 2001-03-31}
      firm: {title: "A firm state", score: "stability(COS)", at: end, weight: 2}
      both:
        title: "On terms with Brenna and with Foyle"
        condition: "affinity(COS, BRE) > 0.3 and affinity(COS, FOY) > 0.15"
        at: end

measures:
  troops-for-valden:
    title: "Troops against the bands"
    unit: share
    expression: 'granted(valley-bands) >= "peacekeepers"'
    if: "fired(valley-bands)"
  troops-for-costerra:
    title: "Troops against the rising"
    unit: share
    expression: 'granted(costerra-rising) >= "peacekeepers"'
    if: "fired(costerra-rising)"
  attacked: {title: "Foyle attacks", unit: share, expression: "fired(examination)"}
  defended:
    title: "Troops of the allies after the attack"
    unit: share
    expression: 'granted(examination) >= "peacekeepers"'
    if: "fired(examination)"
  eskaria-in: {title: "Eskaria is a member at the end", unit: share, expression: "member(ESK, COMPACT)"}
  belief: {title: "Credibility at the end", unit: index, expression: "credibility(COMPACT)"}
  disappointment:
    title: "Disappointment of Valden with the Compact at the end of 2000"
    unit: index
    expression: "grievance_with(VAL, COMPACT)"
    at: 2000-12-31
  opinion-valden: {title: "Support in Valden at the end", unit: share, expression: "opinion(VAL, COMPACT)"}

expect:
  consultation-granted:
    title: "The shots on the sound are consulted on, or go further"
    share: 'granted(shots) >= "consultation"'
    at_least: 0.75
    margin: 0.05
  aid-for-the-earthquake:
    title: "The earthquake brings material aid"
    share: 'granted(costerra-earthquake) >= "aid"'
    at_least: 0.75
    margin: 0.05
  bands-are-in-doubt:
    title: "The rapid reaction force against the bands is possible and not certain"
    share: 'granted(valley-bands) >= "force"'
    at_least: 0.2
    at_most: 0.95
    margin: 0.03
  rising-brings-troops:
    title: "The rising brings troops in most runs"
    measure: troops-for-costerra
    at_least: 0.4
    at_most: 0.98
    margin: 0.03
  examination-mostly:
    title: "The examination comes in most runs and not in all"
    measure: attacked
    at_least: 0.5
    at_most: 0.95
    margin: 0.03
  eskaria-wants-in:
    title: "Eskaria is in at the end of most runs"
    measure: eskaria-in
    at_least: 0.5
    at_most: 0.98
    margin: 0.03
  dunmark-votes-no-more:
    title: "Dunmark is still frozen"
    share: 'status(DUN, COMPACT) == "frozen" or status(DUN, COMPACT) == "leaving" or status(DUN, COMPACT) == "left"'
    at_least: 0.9
    margin: 0.03
  help-raises-belief:
    title: "Where troops came, the Compact is believed"
    mean: "credibility(COMPACT)"
    if: 'granted(valley-bands) >= "peacekeepers"'
    at_least: 0.5
    margin: 0.02
  refusal-costs:
    title: "Where less than troops came, Valden is disappointed in the winter"
    measure: disappointment
    if: 'granted(valley-bands) < "peacekeepers"'
    at_least: 0.1
    margin: 0.03
    runs: 400
  help-does-not:
    title: "... and where the force came, it is not"
    measure: disappointment
    if: 'granted(valley-bands) >= "force"'
    at_most: 0.12
    margin: 0.03
