# yaml-language-server: $schema=../scenario.schema.json
# A short game: two months in which Valden answers cards, votes, buys a vote, fights and sends troops to an ally.

bookmarks:
  first-quarter:
    day: 2000-11-01
    until: 2000-12-31
    evening: 2004-12-31
    title: "A Favour for a Favour"
    summary: "Two months, three goals and a treaty."
    briefing: >-
      You govern Valden. Foyle, across the sound, is arming rebels in your valleys. Your allies in the Compact can send troops,
      but any one of them can block it. Brenna is strong, Costerra is poor and friendly with Foyle, and Dunmark keeps its
      distance.
    picture: night
    difficulty: easy
    generic_cards: false
    seats:
      VAL:
        summary: "You will need your allies, and they will need you."
        goals:
          help:
            title: "The Compact sends its best troops"
            text: "The council grants Valden the rapid reaction force against armed bands."
            condition: 'granted(valley-bands) >= "force"'
            at: 2000-11-30
            won: "The council granted you the rapid reaction force. Nobody used the veto."
            lost: "The council did not grant you the rapid reaction force."
            headline: "The treaty held"
            missed: "Less than you needed"
          valleys:
            title: "Hold Upper Vale"
            text: "Upper Vale is held, and the government has not been overthrown."
            condition: place_held(upper-vale) and not overthrown(VAL)
            at: 2000-12-31
            won: "Your government ends the year in control of Upper Vale."
            lost: "Your government ends the year without control of Upper Vale."
          word:
            title: "Give your word and keep it"
            text: "Valden has kept at least one promise to another state, and has broken none."
            condition: promises_kept(VAL) >= 1 and promises_broken(VAL) == 0
            at: 2000-12-31
            won: "You did what you had promised. Your allies will remember it."
            lost: "Your allies have not seen that they can rely on your word."

cards:
  half-a-town:
    bookmark: first-quarter
    seats: [VAL]
    meter: trust
    if: crisis_open(costerra-earthquake)
    opens: true
    place: Monte Verro
    speaker: {office: ambassador, of: COS}
    title: "Earthquake in Costerra"
    text: >-
      An earthquake has left half of Monte Verro homeless, and Costerra asks for your help. Foyle is courting it too. Costerra can
      veto any troops that you may need, and it will not act against a close friend.
    stake: "Costerra's vote when you need it"
    answers:
      home:
        title: "Say that Valden comes first"
        icon: home
        works:
          says: "Your government is more popular. Costerra turns to Foyle."
          narrative: "{leader} refused relief to Costerra after its earthquake"
          do: [{shift: {legitimacy: VAL, by: 0.04}}, {shift: {affinity: [COS, FOY], by: 0.25}}]
      relief:
        title: "Pay for tents and medicine"
        icon: money
        costs: {treasury: 1}
        works:
          says: "Your relief has reached Monte Verro. Costerra depends less on Foyle's friendship."
          narrative: "{leader} paid for tents and medicine after the earthquake at Monte Verro"
          do: [{shift: {affinity: [COS, FOY], by: -0.15}}, {shift: {stability: COS, by: 0.02}}]
    leave:
      says: "Costerra turns to Foyle."
      do: [{shift: {affinity: [COS, FOY], by: 0.25}}]

  new-boots:
    bookmark: first-quarter
    seats: [VAL]
    meter: threat
    if: not fired(valley-bands)
    opens: true
    place: Upper Vale
    speaker: {office: chief of staff}
    title: "Strangers in Upper Vale"
    text: >-
      Agents from Foyle are recruiting in Upper Vale, where the government is unpopular. The General Staff expects a raid within
      weeks. You can prepare the army, or try to win the valley over.
    stake: "Readiness or public support"
    answers:
      army:
        title: "Spend on the army's readiness"
        icon: arms
        order: {kind: budget, value: 2}
        works: {says: "The army has its money and is better prepared."}
      valley:
        title: "Repair the valley's roads"
        icon: home
        costs: {treasury: 2}
        days: 7
        works:
          says: "Work on the roads has begun. Your government is more popular."
          narrative: "{leader} tried to win over Upper Vale by repairing its roads"
          do: [{shift: {legitimacy: VAL, by: 0.06}}]
    leave: {says: "You give no order."}
