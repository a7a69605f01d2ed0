# yaml-language-server: $schema=../scenario.schema.json
# "A Telephone in Conakry": Sierra Leone, May 1997 to May 1999, governed from a hotel. Occasions are from the history of these
# months (background);
# people, words and numbers on the cards are invented. Meter changes are estimates.

bookmarks:
  telephone-in-conakry:
    day: 1997-05-26
    until: 1999-04-30
    title: "A Telephone in Conakry"
    summary: "Your army has your capital. You have a hotel room."
    briefing: >-
      They opened the prison first and the bank second. You left with a suitcase and a radio. The neighbours have a treaty about
      tariffs, with soldiers on its last page. The one who has the soldiers is a dictator, and would love to restore your
      democracy.
    picture: night
    difficulty: hard
    places:
      Lungi: [-13.2, 8.62]
      Kono: [-10.97, 8.64]
      Kenema: [-11.19, 7.88]
      Conakry: [-13.71, 9.51]
    seats:
      SLE:
        summary: "You were elected. It says so on the letter paper."
        goals:
          state-house:
            title: "You sleep in State House"
            text: "The junta is defeated, or agrees to a settlement."
            condition: 'outcome(freetown-1997) == "government_fallen" or outcome(freetown-1997) == "settled"'
            by: 1999-04-30
            won: "The junta no longer has the house to itself. The furniture has gone."
            lost: "The junta was not driven out. You know Conakry quite well by now."
            headline: "Back in State House"
            missed: "Still in Conakry"
          january:
            title: "Not Nigeria alone"
            text: "Nigerian, Ghanaian and Guinean troops serve in the country at the same time."
            condition: 'troops_sent(NGA, SLE) > 0 and troops_sent(GHA, SLE) > 0 and troops_sent(GIN, SLE) > 0'
            by: 1997-12-31
            won: "Three armies came, so it was not an occupation."
            lost: "The three armies never stood side by side."
          law:
            title: "The treaty forbids the next coup"
            text: "The treaty allows troops against a coup."
            condition: 'troops_allowed(ECOWAS, coup)'
            at: 1999-04-30
            won: "The next major will have to read the treaty first."
            lost: "A coup is still an internal affair."

cards:
  the-last-page:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: threat
    until: 1997-06-30
    if: 'crisis_open(freetown-1997)'
    opens: true
    presumes: "fact(community)"
    place: Lungi
    speaker: {office: commander, title: "Commander, Lungi airport", line: "We hold half of the runway. It is the better half."}
    title: "A letter from exile"
    text: >-
      Soldiers have overthrown you and invited the rebels into Freetown. You are in Guinea. Nigeria holds the airport and wants to
      fight; Ghana and Ivory Coast prefer talks. The Community is waiting to hear what you ask for.
    stake: "Whether anybody fights for you"
    answers:
      force:
        title: "Ask the Community for troops"
        icon: appeal
        costs: {}
        days: 0
        chance: judged
        order: {kind: appeal, option: "force"}
        works:
          says: "The council has voted for your request."
        fails:
          says: "The council has not granted the troops."
      envoys:
        title: "Ask for no troops, and try talks"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The fighting has eased. Ghana and Ivory Coast are closer to you; Nigeria is annoyed."
          narrative: "{leader} tried talks with the junta instead of asking for troops"
          do:
            - intensify: {of: freetown-1997, by: -0.1}
            - shift: {affinity: [SLE, GHA], by: 0.12, lasting: true}
            - shift: {affinity: [SLE, CIV], by: 0.12, lasting: true}
            - shift: {grievance: [NGA, SLE], by: 0.1}
      hunters:
        title: "Rely on the hunters' militias"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "1,500 hunters have joined the fight against the junta."
          narrative: "{leader} raised 1,500 hunters against the junta"
          do:
            - enlist: {of: freetown-1997, side: challenger, men: 1500}
    leave: {answer: force, says: "Ask the Community for troops."}

  radio-in-a-tent:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: home
    until: 1998-02-28
    if: 'crisis_open(freetown-1997)'
    place: Lungi
    speaker: {office: minister, title: "Minister of Information", line: "We have a mast, a tent, and one cassette."}
    title: "A radio station in a tent"
    text: >-
      Britain has given you a transmitter at Lungi airport, and all Freetown listens in secret. You can call on people to rise,
      and the junta will take revenge on them. Or you can promise its soldiers an amnesty.
    stake: "Your supporters' lives"
    answers:
      rise:
        title: "Call for a rising"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "1,000 people have joined your side. The fighting is fiercer."
          narrative: "{leader} called on Freetown by radio to rise against the junta"
          do:
            - enlist: {of: freetown-1997, side: challenger, men: 1000}
            - intensify: {of: freetown-1997, by: 0.08}
      amnesty:
        title: "Promise an amnesty"
        icon: pledge
        costs: {}
        days: 0
        works:
          says: "500 soldiers have come over to you. The junta's victims are bitter."
          narrative: "{leader} won over 500 of the junta's soldiers with an amnesty"
          home: -4
          do:
            - enlist: {of: freetown-1997, side: challenger, men: 500}
    leave: {answer: amnesty, says: "Promise an amnesty."}

  a-ship-from-freetown:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: trust
    since: 1997-07-01
    until: 1998-01-31
    if: 'crisis_open(freetown-1997)'
    place: Conakry
    speaker: {office: ambassador, line: "They say: an embargo. I say: that is my cousin's rice."}
    title: "A blockade of your own country"
    text: >-
      Nigeria wants to blockade Freetown until the junta runs out of fuel. The rice would stop too, and your voters would starve
      first. Ghana asks you to insist that food gets through.
    stake: "The junta's fuel, and your people's rice"
    answers:
      total:
        title: "Back a total blockade"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The junta's army is less ready, and Nigeria owes you. Hungry people blame you."
          narrative: "{leader} backed a total blockade of Freetown"
          home: -7
          do:
            - shift: {readiness: SLE, by: -0.1}
            - shift: {debt: [NGA, SLE], by: 0.2}
      rice:
        title: "Insist that food gets through"
        icon: aid
        costs: {}
        days: 0
        works:
          says: "People are grateful, and Ghana is closer. Nigeria resents your softness."
          narrative: "{leader} insisted that food pass the blockade of Freetown"
          home: 5
          do:
            - shift: {affinity: [SLE, GHA], by: 0.12, lasting: true}
            - shift: {grievance: [NGA, SLE], by: 0.12}
    leave: {answer: rice, says: "Insist that food gets through."}

  colonel-from-london:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: threat
    since: 1997-09-01
    until: 1998-02-28
    if: 'crisis_open(freetown-1997)'
    place: Conakry
    speaker: {office: envoy, title: "A retired colonel", line: "Thirty-five tons. I can do Thursday."}
    title: "Rifles from a London firm"
    text: >-
      A retired British colonel offers thirty tons of rifles for your militias, to be paid for in diamond concessions. A UN
      embargo forbids arms for either side. If the story gets out, it will embarrass London, your best friend.
    stake: "Weapons now, or Britain's help later"
    answers:
      buy:
        title: "Buy the rifles"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "2,500 more militiamen are armed against the junta. Relations with London are worse."
          narrative: "Sierra Leone's government broke an embargo to buy rifles with diamond concessions"
          home: -3
          do:
            - enlist: {of: freetown-1997, side: challenger, men: 2500}
            - shift: {affinity: [SLE, GBR], by: -0.15, lasting: true}
      refuse:
        title: "Respect the embargo"
        icon: law
        costs: {}
        days: 0
        works:
          says: "London is closer and owes you. Your militias feel abandoned."
          narrative: "{leader} refused rifles that would have broken the embargo"
          home: -3
          do:
            - shift: {affinity: [SLE, GBR], by: 0.1, lasting: true}
            - shift: {debt: [GBR, SLE], by: 0.15}
    leave: {answer: refuse, says: "Respect the embargo."}

  bill-from-abuja:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: trust
    since: 1997-08-01
    until: 1998-05-31
    place: Abuja
    speaker: {office: president, of: NGA, title: "A general in sunglasses", line: "I am very fond of democracy. Abroad."}
    title: "Nigeria names its price"
    text: >-
      Nigeria's military ruler has hanged a writer and jailed the winner of an election. His army is your best hope. He wants you
      to praise him at the Commonwealth summit, where Britain wants him condemned.
    stake: "Nigeria's soldiers, or Britain's respect"
    answers:
      praise:
        title: "Praise him"
        icon: pledge
        costs: {}
        days: 0
        works:
          says: "Nigeria owes you a large favour. London and Washington have cooled."
          narrative: "{leader} praised Nigeria's military ruler in return for his army's help"
          home: -3
          do:
            - shift: {debt: [NGA, SLE], by: 0.35}
            - shift: {affinity: [SLE, GBR], by: -0.1, lasting: true}
            - shift: {affinity: [SLE, USA], by: -0.1, lasting: true}
      silent:
        title: "Be ill on the day"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "London is friendlier. Nigeria resents your ingratitude."
          narrative: "{leader} avoided praising Nigeria's military ruler"
          do:
            - shift: {affinity: [SLE, GBR], by: 0.08, lasting: true}
            - shift: {grievance: [NGA, SLE], by: 0.15}
    leave: {answer: silent, says: "Be ill on the day."}

  four-hundred-thousand:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: trust
    since: 1997-07-01
    until: 1999-04-30
    place: Conakry
    speaker: {office: envoy, title: "Doctor in a camp", line: "They ask when. I say: soon. Since June."}
    title: "Refugees in Guinea"
    text: >-
      Hundreds of thousands of your people live in camps in Guinea, which is running out of patience and firewood. Your commanders
      want to recruit there. Guinea fears that this will bring the war across its border.
    stake: "Recruits, or your host's goodwill"
    answers:
      pay:
        title: "Pay towards the camps"
        icon: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: "Guinea is steadier and owes you a large favour."
          narrative: "Sierra Leone began to pay for its refugees' camps in Guinea"
          home: 3
          do:
            - shift: {stability: GIN, by: 0.03}
            - shift: {debt: [GIN, SLE], by: 0.3}
      recruit:
        title: "Recruit in the camps"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your forces are stronger. Guinea is less stable and resents you."
          narrative: "Sierra Leone recruited fighters in its refugees' camps in Guinea"
          do:
            - shift: {readiness: SLE, by: 0.06}
            - shift: {stability: GIN, by: -0.03}
            - shift: {grievance: [GIN, SLE], by: 0.2}
      thank:
        title: "Thank Guinea warmly"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Guinea would have preferred firewood, and resents it."
          narrative: "{leader} offered Guinea only thanks for sheltering the refugees"
          do:
            - shift: {grievance: [GIN, SLE], by: 0.08}
    leave: {answer: thank, says: "Thank Guinea warmly."}

  man-from-antwerp:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: home
    since: 1997-10-01
    until: 1999-04-30
    if: 'crisis_open(sierra-leone-1991)'
    presumes: "fact(community)"
    place: Kono
    speaker: {office: envoy, title: "A man from Antwerp", line: "I pay today. You may dig when you are back."}
    title: "Diamonds through Liberia"
    text: >-
      The rebels pay for their war with your diamonds, sold through Liberia with help from Burkina Faso. You can accuse both
      governments before the Community, where both have votes. A dealer from Antwerp offers cash for the same mines.
    stake: "The rebels' income, or two votes"
    answers:
      accuse:
        title: "Ask the council to name Liberia"
        icon: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: "Your statement is before the council. Liberia and Burkina Faso resent you."
          narrative: "{leader} accused Liberia of trading in the rebels' diamonds"
          home: 4
          do:
            - propose: {organisation: ECOWAS, by: SLE, about: SLE, names: LBR}
            - shift: {grievance: [LBR, SLE], by: 0.2}
            - shift: {grievance: [BFA, SLE], by: 0.2}
      sell:
        title: "Sell the concession"
        icon: money
        costs: {treasury: -3}
        days: 0
        works:
          says: "You have money. The fight for the mines is fiercer, and people call you a thief."
          narrative: "Sierra Leone sold its contested diamond mines to a dealer from Antwerp"
          home: -6
          do:
            - intensify: {of: sierra-leone-1991, by: 0.08}
      quiet:
        title: "Complain in private"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Liberia owes you for your discretion. 500 more rebels have been armed."
          narrative: "{leader} complained only in private of Liberia's trade in the rebels' diamonds"
          do:
            - shift: {debt: [LBR, SLE], by: 0.15}
            - enlist: {of: sierra-leone-1991, side: challenger, men: 500}
    leave: {answer: quiet, says: "Complain in private."}

  paymaster:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: threat
    since: 1997-09-01
    until: 1999-04-30
    if: 'outcome(freetown-1997) == "government_fallen"'
    opens: true
    place: Freetown
    speaker: {office: chief of staff, line: "We pay fourteen thousand soldiers. I have met three."}
    title: "What to do with the army"
    text: >-
      You are back in Freetown. The army that overthrew you expects to be paid as before. Nigeria offers to build you a new one,
      slowly. Dismissed soldiers know the way to the rebels' camps.
    stake: "The next coup, or the next offensive"
    answers:
      disband:
        title: "Disband it"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "The state is steadier and closer to Nigeria. Your own forces are much weaker."
          narrative: "{leader} disbanded the army that had staged the coup"
          home: 4
          do:
            - shift: {stability: SLE, by: 0.06}
            - shift: {affinity: [SLE, NGA], by: 0.1, lasting: true}
            - shift: {readiness: SLE, by: -0.12}
      retrain:
        title: "Vet it and retrain it"
        icon: arms
        costs: {treasury: 3}
        days: 0
        works:
          says: "Your army is readier, and the state a little steadier."
          narrative: "{leader} had the army that had staged the coup vetted and retrained"
          do:
            - shift: {readiness: SLE, by: 0.1}
            - shift: {stability: SLE, by: 0.03}
      keep:
        title: "Pay it and hope"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The plotters keep their rifles. The state is less stable, and voters are dismayed."
          narrative: "{leader} kept on the army that had staged the coup"
          home: -4
          do:
            - shift: {stability: SLE, by: -0.05}
    leave: {answer: keep, says: "Pay it and hope."}

  corporal-in-a-cell:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: threat
    since: 1998-07-01
    until: 1999-04-30
    if: 'crisis_open(sierra-leone-1991) and not crisis_open(freetown-1997)'
    place: Freetown
    speaker: {office: minister, title: "Attorney General", line: "He asks for a lawyer, a camera and a ministry."}
    title: "The rebel leader in your prison"
    text: >-
      The corporal who began the war is your prisoner, and the crowds want him hanged. His commanders offer peace if he gets a
      pardon, a place in the government and the diamond mines. Otherwise they will come for him.
    stake: "Justice, or an end to the war"
    answers:
      pardon:
        title: "Pardon him and share power"
        icon: pledge
        costs: {influence: 3, treasury: 2}
        days: 0
        works:
          says: "The war with the rebels is over. Its victims will never forgive you, and London has cooled."
          narrative: "{leader} ended the war by pardoning the rebel leader and sharing power"
          home: -14
          do:
            - end_crisis: {of: sierra-leone-1991}
            - shift: {affinity: [SLE, GBR], by: -0.1, lasting: true}
            - shift: {stability: SLE, by: -0.04}
      hang:
        title: "Sentence him to death"
        icon: law
        costs: {}
        days: 0
        works:
          says: "The sentence is popular. 2,000 more rebels have joined a fiercer war."
          narrative: "the rebel leader was sentenced to death, and the war grew fiercer"
          home: 8
          do:
            - enlist: {of: sierra-leone-1991, side: challenger, men: 2000}
            - intensify: {of: sierra-leone-1991, by: 0.15}
      hold:
        title: "Keep him as a hostage"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The war is a little fiercer. Nigeria is tired of waiting for your decision."
          narrative: "{leader} kept the captured rebel leader as a hostage"
          do:
            - intensify: {of: sierra-leone-1991, by: 0.05}
            - shift: {grievance: [NGA, SLE], by: 0.08}
    leave: {answer: hold, says: "Keep him as a hostage."}

  three-hundred-dollars:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: home
    since: 1998-04-01
    until: 1999-04-30
    if: 'crisis_open(sierra-leone-1991) and not crisis_open(freetown-1997)'
    place: Kenema
    speaker: {office: minister, title: "Head of the camp", line: "He is eleven. He has been a major."}
    title: "Three hundred dollars a gun"
    text: >-
      Donors propose paying each rebel who hands in a gun, with a course in carpentry. You must pay a share. The people whom those
      rebels mutilated get nothing, and your hunters' militias want the money for ammunition.
    stake: "Buying peace, or fighting for it"
    answers:
      buy:
        title: "Pay for the guns"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "The war has eased, and the country is steadier. The victims are bitter."
          narrative: "{leader} began to pay rebels for handing in their guns"
          home: -3
          do:
            - intensify: {of: sierra-leone-1991, by: -0.15}
            - shift: {stability: SLE, by: 0.04}
      hunters:
        title: "Arm the hunters instead"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "2,000 hunters have joined your side. Private armies make the country less stable."
          narrative: "{leader} armed 2,000 hunters instead of paying the rebels to disarm"
          do:
            - enlist: {of: sierra-leone-1991, men: 2000}
            - shift: {stability: SLE, by: -0.04}
    leave: {answer: hunters, says: "Arm the hunters instead."}

  a-rule-for-the-next-coup:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: trust
    since: 1998-05-01
    until: 1999-04-30
    if: 'member(SLE, ECOWAS) and not fired(mechanism-1999)'
    place: Abuja
    speaker: {office: foreign minister}
    title: "A rule for the next coup"
    text: >-
      Ministers are drafting a new security treaty for West Africa. You can propose that the Community may send troops whenever
      soldiers overthrow a government. The French-speaking states fear that this means Nigerian troops.
    stake: "What happens after the next coup"
    answers:
      coups:
        title: "Propose troops against coups"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your amendment is before the council. Nigeria owes you; Ivory Coast and Burkina Faso resent it."
          narrative: "{leader} proposed that the Community be allowed to send troops against coups"
          do:
            - propose_amendment: {organisation: ECOWAS, by: SLE, set: {in_case_of: {coup: force}}}
            - shift: {debt: [NGA, SLE], by: 0.15}
            - shift: {grievance: [CIV, SLE], by: 0.12}
            - shift: {grievance: [BFA, SLE], by: 0.12}
      wait:
        title: "Side with the cautious"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Ivory Coast and Senegal owe you a favour. Nigeria resents it."
          narrative: "{leader} sided with those who opposed troops against coups"
          do:
            - shift: {debt: [CIV, SLE], by: 0.15}
            - shift: {debt: [SEN, SLE], by: 0.15}
            - shift: {grievance: [NGA, SLE], by: 0.1}
    leave: {answer: wait, says: "Side with the cautious."}

  lights-in-the-hills:
    bookmark: telephone-in-conakry
    seats: [SLE]
    meter: threat
    since: 1998-11-01
    until: 1999-02-28
    if: 'crisis_open(sierra-leone-1991) and not crisis_open(freetown-1997)'
    place: Freetown
    speaker: {office: commander, title: "Commander of the force", line: "Those lights were not there on Monday."}
    title: "Fires above Freetown"
    text: >-
      Refugees say that the rebels are gathering in the hills above the capital. Nigeria's new government is tired of paying for
      your war. It will send another brigade only if you meet the cost. Otherwise you can arm the townspeople.
    stake: "The defence of the capital"
    answers:
      brigade:
        title: "Pay for a Nigerian brigade"
        icon: arms
        costs: {treasury: 3}
        days: 0
        promise: {to: NGA, give: support, months: 12}
        works:
          says: "3,000 Nigerian soldiers have joined your side. You owe Nigeria."
          narrative: "{leader} paid for 3,000 more Nigerian soldiers to defend Freetown"
          do:
            - enlist: {of: sierra-leone-1991, men: 3000}
            - shift: {debt: [SLE, NGA], by: 0.15}
      town:
        title: "Arm the townspeople"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "1,000 townspeople have taken up arms. The capital is frightened and less stable."
          narrative: "{leader} armed the people of Freetown against the rebels"
          home: -3
          do:
            - enlist: {of: sierra-leone-1991, men: 1000}
            - shift: {stability: SLE, by: -0.04}
    leave: {answer: town, says: "Arm the townspeople."}
