# Generic cards about one's own government, army and treasury.

an-army-on-paper:
  whom: rival
  if: readiness(me) < 0.45 and threat(me, whom) > 0.15
  meter: threat
  peacetime: true
  speaker: {office: chief of staff, line: "All the tanks are there. Some of them start."}
  title: "An army on paper"
  text: >-
    Less than half of your army could move today, and {whom} can count. Readiness can be bought with money, or with your young
    men's time.
  stake: "What an attack on you would cost"
  again:
    - text: >-
        A surprise alert has brought one battalion in three to the gate, and the attaché of {whom} was there with a watch. Money
        would mend it, or longer service.
    - text: >-
        This year's manoeuvres were held on a map, to save fuel. Those of {whom} were not. The staff asks for money, or for
        conscripts who stay long enough to learn.
  answers:
    pay:
      title: "Spend on readiness"
      icon: arms
      order: {kind: budget, value: 3}
      works: {says: "The army has its money."}
    draft:
      title: "Lengthen military service"
      icon: law
      days: 60
      works:
        says: "The army is readier. The mothers are not with you."
        do: [shift: {readiness: me, by: 0.1}, shift: {legitimacy: me, by: -0.05}]
  leave: &nothing {says: "You do nothing about it."}

loan:
  whom: patron
  if: treasury(me) < gdp(me) / 1000000000 and not at_war(me, whom)
  rate: 0.2
  meter: home
  speaker: {office: minister, line: "We have enough for this month, if it is February."}
  title: "The treasury is nearly empty"
  text: >-
    There is little left for anything that was not planned. {whom} would lend, and would remember it. Otherwise the money has to
    come from your people or your army.
  stake: "Who pays"
  answers:
    borrow:
      title: "Borrow abroad"
      icon: money
      costs: {treasury: -3}
      works:
        says: "You have the money. You depend more on {whom}, and owe it a favour."
        do: [shift: {dependence: [me, whom], by: 0.1, lasting: true}, shift: {debt: [me, whom], by: 0.3}]
    tax:
      title: "Raise the price of fuel"
      icon: home
      costs: {treasury: -3}
      works:
        says: "You have the money. Every driver knows where from."
        do: [shift: {legitimacy: me, by: -0.06}]
    army:
      title: "Cancel this year's manoeuvres"
      icon: arms
      if: readiness(me) > 0.15
      costs: {treasury: -2}
      works:
        says: "You have the money. The army is less ready."
        do: [shift: {readiness: me, by: -0.1}]
  leave: *nothing

the-square-fills:
  if: crises(me) == 0 and (protest(me) > 0.2 or legitimacy(me) < 0.38)
  rate: 0.15
  meter: home
  peacetime: true
  place: capital
  speaker: {office: minister, line: "We counted two thousand. So there were ten."}
  title: "The square is filling"
  text: >-
    Your government is unpopular, and people have begun to say so together. You can buy time, give ground, or clear the square.
  stake: &office "Your hold on power"
  again:
    - text: >-
        The crowd is back, and has brought tents and its grandmothers. Pensions might send the grandmothers home, and a dismissal
        the students. The police have their own plan.
  answers:
    pensions:
      title: "Raise pensions"
      icon: money
      costs: {treasury: 3}
      works:
        says: "Your government is more popular."
        do: [shift: {legitimacy: me, by: 0.08}]
    dismiss:
      title: "Dismiss the interior minister"
      icon: home
      works:
        says: "The square cheers. The police do not."
        do: [shift: {legitimacy: me, by: 0.07}, shift: {stability: me, by: -0.04}]
    clear:
      title: "Clear the square"
      icon: arms
      chance: 0.75
      works:
        says: "The square is empty. You are obeyed more, and liked less."
        do: [shift: {stability: me, by: 0.08}, shift: {legitimacy: me, by: -0.04}]
      fails:
        says: "Somebody fired. There is unrest in the capital."
        do: [crisis: {kind: unrest, target: me, intensity: 0.35, external: 0.0, clarity: 0.7}, shift: {legitimacy: me, by: -0.06}]
  leave: {says: "You hope for rain."}

the-colonels-dine:
  if: stability(me) < 0.35 and democracy(me) < 0.7
  meter: home
  peacetime: true
  speaker: {office: minister, line: "Six colonels, one table, no wives."}
  title: "The colonels dine together"
  text: >-
    Your control of the country is weak, and the officers have noticed. You can pay for their loyalty, or replace them with men
    who are loyal and nothing else.
  stake: *office
  answers:
    pay:
      title: "Give the officers flats"
      icon: money
      costs: {treasury: 2}
      works:
        says: "Your control of the country is firmer."
        do: [shift: {stability: me, by: 0.06}]
    purge:
      title: "Replace them with your own people"
      icon: law
      works:
        says: "Your control is firmer. The army is less ready."
        do: [shift: {stability: me, by: 0.07}, shift: {readiness: me, by: -0.1}]
    advisers:
      title: "Borrow your protector's bodyguards"
      icon: pledge
      if: member(me, alliance) and not leads(me, alliance) and affinity(me, leader) > 0.4
      works:
        says: "Your control is firmer. You depend more on the leading power."
        do:
          - shift: {stability: me, by: 0.06}
          - shift: {dependence: [me, leader], by: 0.08, lasting: true}
          - shift: {debt: [me, leader], by: 0.2}
  leave: *nothing

who-comes-after:
  if: leader_days(me) > 4400 and democracy(me) < 0.5
  rate: 0.05
  once: true
  meter: home
  peacetime: true
  speaker: {office: minister, line: "Nobody is asking. That is what worries me."}
  title: "Who comes after you?"
  text: >-
    You have ruled for more than twelve years, and everybody in the palace is quietly choosing a successor. An heir would calm the
    palace. A promised election would please the street.
  stake: "The palace or the street"
  answers:
    heir:
      title: "Name an heir"
      icon: law
      works:
        says: "The palace is calm. The street has not been asked."
        do: [shift: {stability: me, by: 0.08}, shift: {legitimacy: me, by: -0.05}]
    open:
      title: "Say that the voters will decide"
      icon: home
      works:
        says: "You are more popular. The palace has begun to split."
        do: [shift: {legitimacy: me, by: 0.09}, shift: {stability: me, by: -0.05}]
  leave: {says: "You feel very well, thank you."}

the-first-visit:
  whom: patron
  if: leader_days(me) < 100 and member(me, alliance) and not leads(me, alliance)
  rate: 0.4
  peacetime: true
  speaker: {office: foreign minister, line: "It is only a flight. They will study it for years."}
  title: "Where do you fly first?"
  text: >-
    Your government is new, and its first visit will be read as its programme. The alliance's leading power expects you. So does
    {whom}.
  stake: "Which way the country faces"
  answers:
    leader:
      title: "To the leading power"
      works:
        says: "You are closer to the leading power, and further from {whom}."
        do: [shift: {affinity: [me, leader], by: 0.1, lasting: true}, shift: {affinity: [me, whom], by: -0.06}]
    patron:
      title: "To {whom}"
      works:
        says: "You are closer to {whom}, and further from the leading power."
        do: [shift: {affinity: [me, whom], by: 0.12, lasting: true}, shift: {affinity: [me, leader], by: -0.08}]
    provinces:
      title: "To your own provinces"
      icon: home
      costs: {influence: 1}
      works:
        says: "You are more popular at home."
        do: [shift: {legitimacy: me, by: 0.04}]
  leave: {says: "You stay at your desk."}

the-home-front:
  if: fighting_at_home(me)
  rate: 0.5
  meter: home
  speaker: {office: minister, line: "I can keep order, or keep them fond of you."}
  title: "The home front"
  text: >-
    {trouble}. Behind the fighting there are queues and rumours. Emergency rule would hold the country together by force; sharing
    power might do it by consent.
  stake: *office
  answers:
    emergency:
      title: "Declare a state of emergency"
      icon: law
      works:
        says: "Your control is firmer. Your government is less popular."
        do: [shift: {stability: me, by: 0.08}, shift: {legitimacy: me, by: -0.05}]
    unity:
      title: "Bring the opposition into government"
      icon: home
      costs: {influence: 2}
      works:
        says: "More of the country is behind your government."
        do: [shift: {legitimacy: me, by: 0.07}]
  leave: *nothing

after-the-defeat:
  if: just_lost(me)
  rate: 0.8
  meter: home
  speaker: {office: chief of staff, line: "My resignation is typed. The date is blank."}
  title: "After the defeat"
  text: >-
    You have lost. The country wants to know whose fault it was, and the army whether there will be a next time.
  stake: *office
  answers:
    generals:
      title: "Blame the generals"
      icon: home
      works:
        says: "The public accepts it. The officers do not."
        do: [shift: {legitimacy: me, by: 0.07}, shift: {stability: me, by: -0.04}, shift: {readiness: me, by: -0.04}]
    rebuild:
      title: "Take the blame, and rebuild the army"
      icon: arms
      order: {kind: budget, value: 2}
      works:
        says: "The army has its money, and stands by you. The public does not."
        do: [shift: {stability: me, by: 0.05}, shift: {legitimacy: me, by: -0.03}]
  leave: {says: "A commission is appointed."}

letters-from-the-front:
  if: troops_abroad(me) > 100 and member(me, alliance)
  rate: 0.2
  meter: home
  peacetime: true
  speaker: {office: minister, line: "The mothers have found the ministry on the map."}
  title: "Why are our sons there?"
  text: >-
    Your soldiers serve abroad in a collective force, and their families want to know why. You can pay them for it, or say that
    the alliance left you no choice.
  stake: "Support for the alliance"
  answers:
    pay:
      title: "Double their pay"
      icon: money
      costs: {treasury: 1}
      works:
        says: "The families think better of the alliance."
        do: [shift: {opinion: [me, alliance], by: 0.06}]
    blame:
      title: "Say that you had no choice"
      icon: home
      works:
        says: "They blame the alliance instead of you."
        do: [shift: {legitimacy: me, by: 0.03}, shift: {opinion: [me, alliance], by: -0.07}]
  leave: *nothing
