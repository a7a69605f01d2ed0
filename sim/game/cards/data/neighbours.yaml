# Generic cards about other states: rivals, neighbours, patrons and the holders of bases.

the-line-heats-up:
  whom: flashpoint
  if: not at_war(me, whom)
  rate: 0.2
  meter: threat
  place: edge
  speaker: {office: chief of staff, line: "We can see what they have for breakfast."}
  title: "Tension with {whom}"
  text: >-
    Your dispute with {whom} is tense, and both sides are digging. More readiness makes an attack dearer. Restraint makes one less
    likely, and looks weak at home.
  stake: "The next clash"
  again:
    - text: >-
        A shepherd has been shot between your posts and those of {whom}, and each side has a witness. The commanders ask for
        orders before the funeral.
  answers:
    arm:
      title: &readiness "Spend on readiness"
      icon: arms
      order: {kind: budget, value: 2}
      works:
        says: "The army has its money. {whom} has noticed."
        do: [shift: {grievance: [whom, me], by: 0.03}]
    restrain:
      title: "Forbid your posts to answer fire"
      works:
        says: "The line is calmer. The opposition calls you a coward."
        threat: -8
        do: [shift: {boldness: me, by: -0.1}, shift: {legitimacy: me, by: -0.03}]
    hotline:
      title: "Propose a hotline"
      costs: {influence: 2}
      days: 20
      chance: judged
      works:
        says: "The commanders now telephone before they shoot."
        if: not at_war(me, whom)
        threat: -12
        do: [shift: {grievance: [whom, me], by: -0.08}]
      fails: {says: "Nobody picks up."}
  leave: &nothing {says: "You do nothing about it."}

two-maps:
  whom: disputant
  if: not at_war(me, whom) and affinity(me, whom) > -0.4
  meter: threat
  peacetime: true
  place: edge
  speaker: {office: foreign minister, line: "Both maps are official."}
  title: "Two maps of one border"
  text: >-
    Your dispute with {whom} could be ended by a compromise. Talks take months, may fail, and any concession will be called
    treason at home.
  stake: "An end to the dispute"
  again:
    - text: >-
        Surveyors from both sides have met by accident on the line that you dispute with {whom}, and shared a lunch. They say that
        the matter could be settled in a summer.
  answers:
    settle:
      title: "Offer a final settlement"
      icon: law
      costs: {influence: 3, treasury: 2}
      days: 120
      chance: judged
      works:
        says: "The dispute with {whom} is settled. You pay for it at home."
        if: disputed(me, whom)
        do: [settle: {between: [me, whom]}, shift: {legitimacy: me, by: -0.1}, shift: {stability: me, by: -0.04}]
      fails:
        says: "The talks have failed, and your concessions have leaked."
        do: [shift: {legitimacy: me, by: -0.04}]
    market:
      title: "Open a market on the border"
      icon: money
      costs: {treasury: 1}
      days: 30
      works:
        says: "Both sides trade there. Your ties with {whom} are closer."
        if: not at_war(me, whom)
        do: [shift: {affinity: [me, whom], by: 0.08, lasting: true}]
    claim:
      title: "Print your map in the schoolbooks"
      icon: home
      works:
        says: "It is popular at home. {whom} resents it."
        threat: 6
        do: [shift: {legitimacy: me, by: 0.04}, shift: {grievance: [whom, me], by: 0.1}]
  leave: {says: "Both maps stay official."}

a-note-with-a-date:
  whom: rival
  if: >-
    threat(me, whom) > 0.4 and grievance(whom, me) > 0.2 and not at_war(me, whom) and active_military(whom) > active_military(me)
  rate: 0.12
  meter: threat
  speaker: {office: envoy, of: whom, line: "It is not an ultimatum. It merely has a date."}
  title: "Demands from {whom}"
  text: >-
    {whom} has the larger army and a list of grievances. It wants an apology and compensation. Giving way would calm it and
    humiliate you.
  stake: "Peace or pride"
  answers:
    yield:
      title: "Apologise and pay"
      icon: money
      costs: {treasury: 2}
      works:
        says: "{whom} has less against you. Your people have more."
        threat: -10
        do: [shift: {grievance: [whom, me], by: -0.2}, shift: {legitimacy: me, by: -0.07}]
    defy:
      title: "Reject it, and arm"
      icon: arms
      order: {kind: budget, value: 2}
      works:
        says: "The country rallies behind you. {whom} is angrier."
        threat: 6
        do: [shift: {legitimacy: me, by: 0.05}, shift: {grievance: [whom, me], by: 0.08}]
    protector:
      title: "Show the note to your protector"
      if: member(me, alliance) and not leads(me, alliance) and not leads(whom, alliance)
      costs: {influence: 2}
      works:
        says: "The leading power is cooler towards {whom}. You owe it a favour."
        do: [shift: {affinity: [leader, whom], by: -0.1}, shift: {debt: [me, leader], by: 0.2}]
  leave:
    says: "The date passes. The grievance grows."
    do: [shift: {grievance: [whom, me], by: 0.04}]

the-generals-have-a-plan:
  whom: disputant
  if: >-
    active_military(me) > 1.3 * active_military(whom) and affinity(me, whom) < -0.3 and not at_war(me, whom) and not allied(me,
    whom)
  meter: threat
  peacetime: true
  place: edge
  speaker: {office: chief of staff, line: "Two weeks. Three if it rains."}
  title: "The generals have a plan"
  text: >-
    Your army is larger than that of {whom}, and the staff would settle your dispute by force. Its allies may see it differently,
    and yours owe an attacker nothing.
  stake: "War or peace"
  answers:
    squeeze:
      title: "Try a blockade instead"
      icon: law
      order: {kind: press, option: trade_ban}
      works: {says: "You have banned trade with {whom}."}
    attack:
      title: "Attack"
      button: "Go to war"
      icon: arms
      costs: {influence: 2, treasury: 3}
      works:
        says: "You have attacked {whom}."
        do: [war: {from: me, "on": whom, intensity: 0.6}]
    retire:
      title: "Retire the author of the plan"
      icon: home
      works:
        says: "The staff is more cautious, and less loyal."
        do: [shift: {boldness: me, by: -0.2}, shift: {stability: me, by: -0.02}, shift: {affinity: [me, whom], by: 0.05}]
  leave: {says: "The plan goes back into the safe."}

people-at-the-bridge:
  whom: neighbour
  if: crises(whom) > 0 and stability(whom) < 0.3 and not at_war(me, whom)
  meter: home
  peacetime: true
  place: edge
  speaker: {office: commander, line: "They have brought the children and the door keys."}
  title: "People at the border"
  text: >-
    {trouble}. Families from {whom} are waiting at your border. Taking them in costs money and strains your towns. Turning them
    back will not be forgotten there.
  stake: "A neighbour's gratitude"
  answers:
    open:
      title: "Let them in"
      icon: aid
      costs: {treasury: 1}
      works:
        says: "They sleep in your schools. {whom} owes you for it."
        do: [shift: {affinity: [me, whom], by: 0.1}, shift: {debt: [whom, me], by: 0.15}, shift: {stability: me, by: -0.02}]
    close:
      title: "Close the border"
      icon: law
      works:
        says: "Your towns stay quiet. {whom} resents it."
        do: [shift: {stability: me, by: 0.02}, shift: {grievance: [whom, me], by: 0.1}]
  leave: {says: "Each border post decides for itself."}

pressure:
  whom: presser
  rate: 0.4
  meter: home
  speaker: {office: envoy, of: whom, line: "We have nothing against you. It is about the beetle."}
  title: "{whom} turns the screw"
  text: >-
    The inspectors of {whom} have found a beetle in your fruit, and your trade is suffering. Nobody says why. Everybody knows. The
    pressure bites as long as you depend on it.
  stake: "Your freedom to say no"
  answers:
    elsewhere:
      title: "Find other markets"
      icon: money
      costs: {treasury: 2}
      days: 45
      works:
        says: &less "You depend less on {whom}."
        do: [shift: {dependence: [me, whom], by: -0.12, lasting: true}]
    yield:
      title: "Ring up and say sorry"
      works:
        says: "{whom} has less against you. At home it looks like kneeling."
        do:
          [shift: {grievance: [whom, me], by: -0.15}, shift: {affinity: [me, whom], by: 0.08}, shift: {legitimacy: me, by: -0.04}]
    tat:
      title: "Find a beetle in their fruit, too"
      icon: law
      order: {kind: press, option: trade_ban}
      works:
        says: "You have banned their goods. It is popular at home."
        do: [shift: {legitimacy: me, by: 0.03}]
  leave: {says: "Your fruit stands at the border, and ripens."}

one-pipe:
  whom: leader
  if: dependence(me, whom) > 0.35 and not at_war(me, whom) and not answered(one-pipe, sell)
  meter: home
  peacetime: true
  speaker: {office: minister of energy, line: "We have one pipe, and they have the tap."}
  title: "One supplier"
  text: >-
    Your energy, arms and wages from abroad come largely from {whom}. It would pay well for your grid. A second supplier would be
    dear, and would make its pressure weaker.
  stake: "Money now or freedom later"
  again:
    - text: >-
        A clerk's error in {whom} has stopped your deliveries for two days, and the country has learned how little it stores. The
        offer for your grid stands. So does the price of a second supplier.
    - text: >-
        Your grid needs repairs, and the only bidder is from {whom}, which already sells you most of what you need. Engineers have
        drawn a second route, and the treasury has hidden the drawing.
  answers:
    sell:
      title: "Sell it your grid"
      icon: money
      costs: {treasury: -3}
      works:
        says: "You have the money. You depend more on {whom}, and your people mind."
        do:
          - shift: {dependence: [me, whom], by: 0.1, lasting: true}
          - shift: {affinity: [me, whom], by: 0.04}
          - shift: {legitimacy: me, by: -0.04}
    second:
      title: "Pay for a second supplier"
      icon: money
      costs: {treasury: 3}
      days: 90
      works:
        says: *less
        do: [shift: {dependence: [me, whom], by: -0.12, lasting: true}, shift: {affinity: [me, whom], by: -0.03}]
  leave: *nothing

another-suitor:
  whom: patron
  if: member(me, alliance) and not leads(me, alliance) and affinity(whom, leader) < 0.3 and not at_war(me, whom)
  peacetime: true
  speaker: {office: envoy, of: whom, line: "We do not ask you to choose. Not this year."}
  title: "{whom} comes courting"
  text: >-
    {whom} offers grants, or training for your officers. It is no friend of your alliance's leading power, which will hear of your
    answer the same day.
  stake: "A second friend, or the first"
  again:
    - text: >-
        The ambassador of {whom} has opened a language school opposite your defence ministry, and renews the offer of grants or
        training. Your alliance's leading power counts who goes in.
  answers:
    money:
      title: "Take the grants"
      icon: money
      costs: {treasury: -2}
      works:
        says: "You are closer to {whom}. The leading power is cooler."
        do:
          - shift: {affinity: [me, whom], by: 0.1, lasting: true}
          - shift: {dependence: [me, whom], by: 0.05, lasting: true}
          - shift: {affinity: [me, leader], by: -0.08}
    officers:
      title: "Take the training"
      icon: arms
      days: 60
      works:
        says: "Your army is readier. The leading power resents its teachers."
        do: [shift: {readiness: me, by: 0.08}, shift: {affinity: [me, whom], by: 0.06}, shift: {grievance: [leader, me], by: 0.1}]
    refuse:
      title: "Refuse, and let it be known"
      icon: pledge
      works:
        says: "The leading power owes you a favour. {whom} is cooler."
        do: [shift: {debt: [leader, me], by: 0.2}, shift: {affinity: [me, whom], by: -0.1}]
  leave: {says: "The offer is being studied."}

alone-in-the-world:
  whom: patron
  if: not member(me, alliance) and affinity(me, whom) > 0.05 and not at_war(me, whom)
  meter: threat
  speaker: {office: envoy, of: whom, line: "We do not sign guarantees. We do sell things."}
  title: "A partner, not an ally"
  text: "{whom} will not promise to defend you. It would equip your army on credit, or simply be seen with you more often."
  stake: "Whom you lean on"
  again:
    - text: >-
        A delegation from {whom} has brought a catalogue of arms and a draft partnership. Your lawyers have searched both for the
        word defence, and found it in the catalogue.
  answers:
    credit: &credit
      title: "Take equipment on credit"
      icon: arms
      days: 20
      works:
        says: "Your army is readier. You depend on {whom}, and owe it a favour."
        do:
          - shift: {readiness: me, by: 0.1}
          - shift: {dependence: [me, whom], by: 0.1, lasting: true}
          - shift: {debt: [me, whom], by: 0.25}
    seen:
      title: "Sign a partnership"
      costs: {influence: 2}
      works:
        says: "Your ties with {whom} are closer for good."
        do: [shift: {affinity: [me, whom], by: 0.12, lasting: true}]
  leave: *nothing

the-lease:
  whom: guest
  if: base_open(base) and not at_war(me, whom)
  peacetime: true
  place: capital
  speaker: {office: minister, line: "They pay less for it than I do for my flat."}
  title: "The price of a base"
  text: >-
    {whom} holds a base on your land: {base}. It gives its holder a reason to defend you, and the opposition a subject. You can
    charge more for it, confirm it or close it.
  stake: "A garrison on your land"
  answers:
    rent:
      title: "Charge it for land and water"
      icon: money
      costs: {treasury: -2}
      works:
        says: "You have the money. {whom} resents the bill."
        do: [shift: {grievance: [whom, me], by: 0.1}, shift: {affinity: [me, whom], by: -0.04}]
    confirm:
      title: "Confirm the lease, free of charge"
      icon: pledge
      works:
        says: "{whom} owes you a favour. The opposition has its subject."
        do: [shift: {debt: [whom, me], by: 0.25}, shift: {legitimacy: me, by: -0.03}]
    close:
      title: "Close the base"
      icon: home
      costs: {influence: 2}
      days: 90
      works:
        says: "The base is closed. You are more popular. {whom} will not forget it."
        do:
          [base: {base: base, state: close}, shift: {legitimacy: me, by: 0.07}, shift: {affinity: [me, whom], by: -0.2},
           shift: {grievance: [whom, me], by: 0.15}]
  leave: {says: "The lease runs on."}

trouble-at-the-gate:
  whom: host
  if: >-
    base_open(base) and allied(me, whom) and not at_war(me, whom) and (opinion(whom, alliance) < 0.55 or affinity(me, whom) < 0.5)
  peacetime: true
  speaker: {office: commander, line: "They come every Sunday. They bring their own eggs."}
  title: "A crowd at your base"
  text: "Your base in {whom} is unpopular there: {base}. Its government asks what it gets for the trouble."
  stake: "Your foothold there"
  answers:
    pay:
      title: "Pay the host more"
      icon: aid
      order: {kind: pay, option: aid}
      works:
        says: "You have sent aid to {whom}. The crowd is smaller."
        do: [shift: {opinion: [whom, alliance], by: 0.04}]
    close:
      title: "Close the base, and save the money"
      icon: home
      costs: {treasury: -1}
      works:
        says: "The base is closed. {whom} depends on you less."
        do: [base: {base: base, state: close}, shift: {dependence: [whom, me], by: -0.08, lasting: true}]
  leave: {says: "The gate is washed on Mondays."}

a-new-face:
  whom: neighbour
  if: leader_days(whom) < 75 and not at_war(me, whom)
  rate: 0.3
  peacetime: true
  speaker: {office: foreign minister, line: "The first telegram is remembered. So is the last."}
  title: "A new leader in {whom}"
  text: "{whom} has a new government that is not yet sure of its friends. Help given now counts for more than it will next year."
  stake: "A fresh start with a neighbour"
  answers:
    visit:
      title: "Be the first to visit"
      costs: {influence: 1}
      works:
        says: "Old quarrels with {whom} count for less. The pictures go down well at home."
        do: [shift: {affinity: [me, whom], by: 0.08}, shift: {grievance: [whom, me], by: -0.1}, shift: {legitimacy: me, by: 0.02}]
    aid:
      title: "Help it through its first winter"
      icon: aid
      order: {kind: pay, option: aid}
      works:
        says: "You have sent aid. The new government is steadier, and owes you. Your border towns are calmer."
        do: [shift: {stability: whom, by: 0.03}, shift: {stability: me, by: 0.02}, shift: {debt: [whom, me], by: 0.2}]
  leave: {says: "You send the usual telegram."}

a-poet-in-exile:
  whom: neighbour
  if: democracy(whom) < 0.35 and legitimacy(whom) < 0.55 and not at_war(me, whom)
  rate: 0.04
  peacetime: true
  speaker: {office: ambassador, of: whom, line: "He is not even a good poet."}
  title: "A poet in exile"
  text: >-
    A critic of the government of {whom} lives in your capital and will not stop writing. The ambassador wants him back. Your
    students know his verses by heart.
  stake: "A neighbour or your good name"
  answers:
    hand:
      title: "Hand him over"
      icon: law
      works:
        says: "{whom} owes you a favour. Your students will not forgive it."
        do: [shift: {debt: [whom, me], by: 0.3}, shift: {legitimacy: me, by: -0.05}]
    asylum:
      title: "Grant him asylum"
      icon: home
      works:
        says: "You are better liked at home. {whom} resents it."
        do: [shift: {legitimacy: me, by: 0.04}, shift: {grievance: [whom, me], by: 0.12}]
  leave: {says: "His file is mislaid."}

shells-for-ten-days:
  whom: patron
  if: affinity(me, whom) > 0.0 and not at_war(me, whom) and fighting_at_home(me)
  rate: 0.6
  meter: threat
  speaker: {office: chief of staff, line: "I need shells. I do not mind what is written on them."}
  title: "The depots are emptying"
  text: >-
    The fighting uses more than the staff had planned for. You can pay for supplies yourself, or take them on credit from {whom}.
  stake: "How long your army can fight"
  answers:
    pay:
      title: *readiness
      icon: arms
      order: {kind: budget, value: 2}
      works: {says: "The army has its money."}
    credit: *credit
  leave: {says: "The army makes do."}

trading-with-the-enemy:
  whom: attacker
  rate: 0.5
  meter: threat
  speaker: {office: minister, line: "They shell us by day. The lorries cross by night."}
  title: "At war with {whom}"
  text: >-
    {whom} is attacking you. Your people want every tie cut. Your diplomats want one left, for the day when you have to talk.
  stake: "The war, and the peace after it"
  answers:
    cut:
      title: "Cut every tie"
      icon: law
      order: {kind: press, option: trade_ban, value: 0.8}
      works:
        says: "You have banned all trade with {whom}. The country approves."
        do: [shift: {legitimacy: me, by: 0.04}]
    channel:
      title: "Keep a back channel open"
      costs: {influence: 2}
      works:
        says: "The two governments still talk. There are rumours of it at home."
        threat: -6
        do: [shift: {grievance: [whom, me], by: -0.1}, shift: {legitimacy: me, by: -0.02}]
  leave: *nothing
