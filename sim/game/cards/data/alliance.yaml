# Generic cards about the alliance in focus: its dues, its charter, its members and one's own seat.

the-dues:
  if: member(me, alliance) and arrears(me, alliance) > 0.1
  rate: 0.2
  peacetime: true
  speaker: {office: secretary general, line: "I do not wish to mention money. How much is it?"}
  title: "The alliance sends a bill"
  text: >-
    You are behind with your dues. The secretary general never mentions it. He only seats you next to the kitchen. A member that
    owes too much can lose its vote.
  stake: "Your vote in the council"
  answers:
    full:
      title: "Pay it all"
      icon: money
      order: {kind: membership, option: pay_dues}
      works: {says: "You have ordered the debt paid."}
    stop:
      title: "Stop paying altogether"
      icon: home
      order: {kind: membership, option: stop_dues}
      works:
        says: "You pay no more dues, and say so on television."
        do: [shift: {legitimacy: me, by: 0.02}, shift: {opinion: [me, alliance], by: -0.04}]
  leave: {says: "The bill stays in the drawer."}

what-is-it-for:
  if: member(me, alliance) and not leads(me, alliance) and 0.3 <= opinion(me, alliance) < 0.48
  meter: home
  peacetime: true
  speaker: {office: minister, line: "They ask what we get for the money. So do I."}
  title: "What is the alliance for?"
  text: >-
    Less than half of your people support the alliance, and the opposition has noticed. You can spend your standing on defending
    it, or gain some by staying away from its sessions.
  stake: "Your public or your allies"
  answers:
    defend:
      title: "Defend it in parliament"
      costs: {influence: 1}
      works:
        says: "The alliance is more popular. You are less so."
        do: [shift: {opinion: [me, alliance], by: 0.08}, shift: {legitimacy: me, by: -0.02}]
    boycott:
      title: "Stay away from its sessions"
      icon: home
      order: {kind: membership, option: boycott}
      works:
        says: "You have announced a boycott. It is popular at home."
        do: [shift: {legitimacy: me, by: 0.04}]
  leave: &nothing {says: "You do nothing about it."}

the-way-out:
  if: >-
    status(me, alliance) == "member" and not leads(me, alliance) and (opinion(me, alliance) < 0.3 or grievance_with(me, alliance)
    > 0.45)
  rate: 0.2
  speaker: {office: foreign minister, line: "I have drafted three letters. One is polite."}
  title: "Stay or go"
  text: >-
    The country has lost faith in the alliance. You can freeze your seat and keep the treaty, give notice, or stay and take the
    blame. Outside, nobody is bound to help you.
  stake: &seat "Your membership"
  answers:
    freeze:
      title: "Freeze your participation"
      icon: law
      order: {kind: membership, option: freeze}
      works:
        says: "You have frozen your participation."
        do: [shift: {legitimacy: me, by: 0.03}]
    notice: &notice
      title: "Give notice"
      icon: law
      order: {kind: membership, option: give_notice}
      works:
        says: "You have given notice. The leading power takes it badly."
        do: [shift: {legitimacy: me, by: 0.05}, shift: {affinity: [me, leader], by: -0.12}]
    stay:
      title: "Stay, and draw a line under it"
      icon: pledge
      works:
        says: "You have let the matter rest. It has cost you support at home."
        do:
          - shift: {grievance_with: [me, alliance], by: -0.15}
          - shift: {affinity: [me, leader], by: 0.05}
          - shift: {legitimacy: me, by: -0.04}
  leave: *nothing

the-empty-chair:
  if: status(me, alliance) == "frozen" and not leads(me, alliance)
  rate: 0.15
  speaker: {office: secretary general, line: "We dust your chair every month."}
  title: "The empty chair"
  text: "Your seat is frozen, and the council meets without you. The secretary general asks whether you are coming back or going."
  stake: *seat
  answers:
    return:
      title: "Take your seat again"
      icon: pledge
      order: {kind: membership, option: unfreeze}
      works:
        says: "You take part again. Some at home call it a surrender."
        do: [shift: {legitimacy: me, by: -0.03}, shift: {affinity: [me, leader], by: 0.06}]
    notice: *notice
  leave: {says: "The chair stays empty."}

an-open-door:
  whom: leader
  if: >-
    in_force(alliance) and not member(me, alliance) and affinity(me, whom) > 0.15 and status(me, alliance) != "applicant" and
    status(me, alliance) != "signatory"
  peacetime: true
  speaker: {office: foreign minister, line: "They have not asked. They would like to be asked."}
  title: "Join the alliance?"
  text: >-
    You are on good terms with {whom}, but you have no claim on its allies. Members may call the council, and are called on in
    turn. Every application is voted on.
  stake: "Protection or a free hand"
  again:
    - text: >-
        Your officers have watched the alliance's exercise from the guests' stand, and liked what they saw. The ambassador of
        {whom} has left an application form on your desk.
    - text: >-
        Parliament has spent three days on whether to join the alliance, deal with {whom} alone or stay out of every bloc. It has
        resolved that you should decide.
  answers:
    apply:
      title: "Apply for membership"
      icon: pledge
      order: {kind: membership, option: apply}
      works: {says: "You have applied."}
    closer:
      title: "Deal with the leading power alone"
      costs: {influence: 1}
      works:
        says: "You are closer to {whom}, and depend on it more."
        do: [shift: {affinity: [me, whom], by: 0.1}, shift: {dependence: [me, whom], by: 0.05, lasting: true}]
    neutral:
      title: "Declare that you join no bloc"
      icon: home
      works:
        says: "Your people like it. {whom} does not."
        do:
          [shift: {legitimacy: me, by: 0.03}, shift: {opinion: [me, alliance], by: -0.08},
           shift: {affinity: [me, whom], by: -0.08}]
  leave: *nothing

one-no-is-enough:
  if: status(me, alliance) == "member" and members(alliance) > 2
  peacetime: true
  speaker: {office: foreign minister, line: "Every veto is somebody's. One of them is ours."}
  title: "Who decides?"
  text: >-
    Under consensus one member can block help for you, and you can block any war that you dislike. Under a majority neither is
    possible. Any member may propose a change.
  stake: "Your protection or your veto"
  answers:
    force:
      title: "Propose a majority for sending troops"
      icon: law
      costs: {influence: 1}
      works:
        says: &tabled "Your amendment is before the council."
        do: [propose_amendment: {organisation: alliance, by: me, set: {votes: {use_of_force: majority}}}]
    aid:
      title: "Propose a majority for aid only"
      icon: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {votes: {aid: majority}}}]
    veto:
      title: "Propose consensus for sending troops"
      icon: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {votes: {use_of_force: consensus}}}]
  leave: &no-motion {says: "You propose nothing."}

enemies-within:
  if: status(me, alliance) == "member" and (stability(me) < 0.4 or democracy(me) > 0.6)
  meter: home
  peacetime: true
  speaker: {office: minister, line: "Governments here rarely fall to foreigners."}
  title: "Troops against a revolt?"
  text: >-
    Should the alliance be allowed to send troops against a member's own people? It could save your government one day. It could
    also send your soldiers to save another's.
  stake: "What the alliance is for"
  answers:
    allow:
      title: "Propose allowing force in a revolt"
      icon: law
      costs: {influence: 1}
      works:
        says: "Your amendment is before the council. Your people have read it too."
        do:
          - propose_amendment: {organisation: alliance, by: me, set: {in_case_of: {revolt: force}}}
          - shift: {legitimacy: me, by: -0.02}
    forbid:
      title: "Propose allowing only aid in a revolt"
      icon: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {in_case_of: {revolt: aid}}}]
  leave: *no-motion

who-pays:
  if: status(me, alliance) == "member" and deployed(alliance) > 0
  rate: 0.15
  speaker: {office: minister, line: "Solidarity is billed by the day."}
  title: "Who pays for the force?"
  text: >-
    The alliance has troops in the field, and the bills have begun to arrive. The charter says how long a mandate runs and how
    much of it the leading power pays. Both can be amended.
  stake: "The price of the next deployment"
  answers:
    leader:
      title: "Propose that the leader pays 80 %"
      icon: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {leader_pays: 0.8}}]
    shorter:
      title: "Propose mandates of 90 days"
      icon: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {mandate_days: 90}}]
  leave: *no-motion

six-kinds-of-radio:
  if: status(me, alliance) == "member" and in_force(alliance) and interoperability(alliance) < 0.7
  meter: threat
  peacetime: true
  speaker: {office: chief of staff, line: "Last time we spoke to each other by mobile phone."}
  title: "Armies that cannot talk"
  text: >-
    The allied armies have different radios, maps and habits. Somebody has to pay for practice, or for the common radar. Whoever
    pays, pays for all.
  stake: "How well your allies fight for you"
  answers:
    exercise:
      title: "Pay for joint staff training"
      icon: arms
      costs: {treasury: 1}
      days: 30
      works:
        says: "The allied staffs have trained together, at your expense."
        if: member(me, alliance)
        do: [shift: {interoperability: alliance, by: 0.06}, shift: {readiness: me, by: 0.03}]
    radar:
      title: "Pay into the joint air defence"
      icon: money
      costs: {treasury: 2}
      days: 60
      works:
        says: "Your radars are part of the joint air defence."
        if: member(me, alliance)
        do: [shift: {air_defence: alliance, by: 0.08}, shift: {credibility: alliance, by: 0.02}]
  leave: *nothing

say-it-aloud:
  whom: rival
  if: status(me, alliance) == "member" and threat(me, whom) > 0.35 and not allied(me, whom)
  meter: threat
  speaker: {office: foreign minister, line: "They are all with us, in private."}
  title: "Will they say it aloud?"
  text: >-
    You fear {whom}, and some of your allies trade with it. You can ask the council for a statement of support. One that names
    {whom} says more, and is harder to pass.
  stake: "Where your allies stand"
  answers:
    name:
      title: "Table a statement that names it"
      icon: law
      costs: {influence: 1}
      works:
        says: "Your text is before the council. {whom} resents it."
        do:
          - propose: {organisation: alliance, by: me, about: me, names: whom}
          - shift: {grievance: [whom, me], by: 0.04}
          - shift: {legitimacy: me, by: 0.02}
    mild:
      title: "Table a statement that names nobody"
      icon: law
      works:
        says: &text "Your text is before the council."
        do: [propose: {organisation: alliance, by: me, about: me}]
  leave: *no-motion

nobody-came:
  if: >-
    member(me, alliance) and not leads(me, alliance) and grievance_with(me, alliance) > 0.15 and denied_troops(me) and not
    hosts_allies(me)
  rate: 0.25
  meter: home
  speaker: {office: minister, line: "People want a name. It need not be yours."}
  title: "Somebody must be to blame"
  text: >-
    You have asked the alliance for more than it gave, and your people know it. You can blame your allies in public, or swallow it
    and let the leading power feel that it owes you.
  stake: "Your next appeal"
  answers:
    blame:
      title: "Blame the alliance"
      icon: home
      works:
        says: "Your people blame the alliance instead of you. Its word is worth less."
        do:
          [shift: {legitimacy: me, by: 0.05}, shift: {opinion: [me, alliance], by: -0.1},
           shift: {credibility: alliance, by: -0.04}, shift: {affinity: [me, leader], by: -0.06}]
    swallow:
      title: "Thank them for their efforts"
      works:
        says: "The leading power owes you a favour. Your people are not grateful."
        do:
          - shift: {debt: [leader, me], by: 0.25}
          - shift: {grievance_with: [me, alliance], by: -0.08}
          - shift: {legitimacy: me, by: -0.04}
  leave: *nothing

ally-in-trouble:
  whom: ally_in_crisis
  rate: 0.5
  peacetime: true
  speaker: {office: foreign minister, line: "They are counting who calls."}
  title: "{whom} is in trouble"
  text: >-
    {trouble}: it is on every screen. Whatever the council does, {whom} counts who calls, who sends something, and who has a long
    weekend.
  stake: &who-comes "Who comes when you call"
  answers:
    aid:
      title: &send-aid "Send aid of your own"
      icon: aid
      order: {kind: pay, option: aid}
      works:
        says: "You have sent aid. {whom} owes you a favour."
        do: [shift: {debt: [whom, me], by: 0.15}]
    words:
      title: "Table a statement of support"
      icon: law
      costs: {influence: 1}
      works:
        says: *text
        do: [propose: {organisation: alliance, by: me, about: whom}, shift: {affinity: [me, whom], by: 0.05}]
  leave:
    says: "You have a long weekend. It is noticed."
    do: [shift: {affinity: [me, whom], by: -0.03}]

cool-ally:
  whom: ally
  if: affinity(me, whom) - grievance(whom, me) < 0.3 and not at_war(me, whom)
  peacetime: true
  speaker: {office: ambassador, of: whom, line: "We are not angry. We are taking notes."}
  title: "{whom} keeps its distance"
  text: "Three invitations, three regrets. {whom} is your ally on paper only, and it has a vote like everybody else."
  stake: &a-vote "A vote that you may need"
  answers:
    visit:
      title: "Go there yourself"
      button: "Book the flight"
      costs: {influence: 2}
      days: 21
      chance: judged
      works:
        says: "The visit went well. Your ties with {whom} are closer for good."
        do: [shift: {affinity: [me, whom], by: 0.15, lasting: true}, shift: {grievance: [whom, me], by: -0.05}]
      fails: {says: "{whom} gave you a state dinner, and nothing else."}
    trade:
      title: &discount "Sell to it at a discount"
      icon: money
      order: {kind: pay, option: price_discount}
      works: &discounted {says: "You have granted {whom} a discount."}
    word:
      title: &unread "Promise it your vote, unread"
      icon: pledge
      promise: &support {to: whom, give: support, months: 12}
      works:
        says: "{whom} has written down your promise, and underlined it."
        do: [shift: {affinity: [me, whom], by: 0.1}]
  leave: {says: "The fourth invitation is not written."}

one-foot-outside:
  whom: ally
  if: >-
    not leads(whom, alliance) and not at_war(me, whom) and (grievance_with(whom, alliance) > 0.3 or opinion(whom, alliance) <
    0.35)
  rate: 0.12
  peacetime: true
  speaker: {office: foreign minister, line: "They have asked for a copy of the exit clause."}
  title: "{whom} may leave"
  text: >-
    {whom} is disappointed with the alliance. If it leaves, there is one army less on your side and one veto less in your way.
  stake: "A member of the alliance"
  answers:
    listen:
      title: "Take up its complaints"
      costs: {influence: 2}
      days: 20
      works:
        says: "You spoke for {whom} among the allies. It is less bitter."
        if: member(whom, alliance)
        do: [shift: {grievance_with: [whom, alliance], by: -0.15}, shift: {debt: [whom, me], by: 0.1}]
    pay:
      title: "Send aid in the alliance's name"
      icon: aid
      order: {kind: pay, option: aid}
      works:
        says: "You have sent aid. The alliance is better liked in {whom}."
        do: [shift: {opinion: [whom, alliance], by: 0.06}]
    door:
      title: "Say that nobody is kept by force"
      works:
        says: "{whom} has understood. It thinks even less of the alliance, and of you."
        do: [shift: {grievance_with: [whom, alliance], by: 0.15}, shift: {affinity: [me, whom], by: -0.08}]
  leave: *nothing

the-ally-who-does-not-pay:
  whom: ally
  if: arrears(whom, alliance) > 0.9 and gdp(me) > gdp(whom) and not at_war(me, whom)
  peacetime: true
  speaker: {office: secretary general, line: "Their cheque is in the post. It has been for a year."}
  title: "{whom} does not pay"
  text: >-
    {whom} owes the alliance about a year of dues or more. You could pay a year for it and be owed a favour, or make an example of
    it.
  stake: *a-vote
  answers:
    cover:
      title: "Pay a year of its dues"
      icon: money
      costs: {treasury: 1}
      works:
        says: "You have paid for {whom}. It owes you a favour."
        do: [shift: {arrears: [whom, alliance], by: -1}, shift: {debt: [whom, me], by: 0.3}]
    press:
      title: &ban "Stop its goods at your border"
      icon: law
      order: {kind: press, option: trade_ban, value: 0.3}
      works: {says: "You have banned goods from {whom}."}
  leave: *nothing

an-old-favour:
  whom: close_ally
  if: debt(me, whom) > 0.15 and debt(me, whom) > debt(whom, me) and not at_war(me, whom)
  rate: 0.12
  peacetime: true
  speaker: {office: ambassador, of: whom, line: "Between friends one does not count. I have the total."}
  title: "{whom} remembers"
  text: "You owe {whom} a favour, and its ambassador has come to mention it. As long as you owe it, you have less to ask for."
  stake: *who-comes
  answers:
    pay:
      title: "Settle it in money"
      icon: money
      order: {kind: pay, option: aid}
      works:
        says: "You have paid, and owe {whom} less."
        do: [shift: {debt: [me, whom], by: -0.15}]
    word:
      title: *unread
      icon: pledge
      promise: *support
      works:
        says: "You owe {whom} a vote instead of a favour."
        do: [shift: {debt: [me, whom], by: -0.15}]
    deny:
      title: "Remember nothing"
      icon: home
      works:
        says: "You owe nothing now. {whom} will remember that instead."
        do: [set: {debt: [me, whom], to: 0}, shift: {grievance: [whom, me], by: 0.15}]
  leave: {says: "The debt stands."}

the-leaders-war:
  whom: leader
  if: member(me, alliance) and engaged(whom) > 0.35 and not at_war(me, whom)
  rate: 0.12
  peacetime: true
  speaker: {office: ambassador, of: whom, line: "We ask for nothing. We notice everything."}
  title: "{whom} is busy"
  text: >-
    Much of the army of {whom} is tied down in its own war. It has less to spare for you, and more need of friends. Your people
    want no part in it.
  stake: "Your protector's goodwill"
  again:
    - text: >-
        The war of {whom} goes on, and its envoy has stopped giving a date for the victory. He asks for a few public words. Your
        ministers note that he is in no position to insist.
  answers:
    back:
      title: "Back it in public"
      icon: pledge
      works:
        says: "{whom} owes you a favour. You are less popular at home."
        do: [shift: {debt: [whom, me], by: 0.25}, shift: {affinity: [me, whom], by: 0.06}, shift: {legitimacy: me, by: -0.04}]
    loosen:
      title: "Use the moment to loosen your ties"
      costs: {treasury: 1}
      works:
        says: "You depend less on {whom}. It resents the timing."
        do:
          - shift: {dependence: [me, whom], by: -0.08, lasting: true}
          - shift: {grievance: [whom, me], by: 0.08}
          - shift: {legitimacy: me, by: 0.02}
  leave: {says: "You call for peace in general."}

the-guests:
  if: crises(me) == 0
  after_fight: true
  meter: home
  speaker: {office: commander, line: "We can stay. We have unpacked."}
  title: "The guests are still here"
  text: >-
    The fighting is over, and allied troops are still in your country. If they stay, they will be here for the next crisis. Your
    people will see them every day.
  stake: "Safety or sovereignty"
  answers:
    stay:
      title: "Ask them to stay"
      icon: pledge
      works:
        says: "The allied troops stay until their mandate ends."
        do: [guests: {in: me, do: stay}]
    leave:
      title: "Thank them, and send them home"
      icon: home
      works:
        says: "The allied troops have been ordered home."
        do: [guests: {in: me, do: leave}, shift: {legitimacy: me, by: 0.02}]
  leave: *nothing
