# yaml-language-server: $schema=../scenario.schema.json
# Cards of "Bloody January": Kazakhstan, Russia, Kyrgyzstan and Armenia, January 2022 to December 2023.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  # Kazakhstan
  the-airport-is-gone:
    bookmark: bloody-january
    seats: [KAZ]
    meter: threat
    until: 2022-01-31
    opens: true
    if: "crisis_open(kazakhstan_2022) and member(KAZ, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: Almaty
    speaker: {office: commander, line: "I have forty men, and a very large airport."}
    title: "The airport is gone"
    text: >-
      Protests over fuel prices have become a rising. Armed men are in Almaty's airport, and some police have gone home. The
      alliance has never sent troops to anyone. You can ask for them tonight, but you would owe your office to Moscow.
    stake: "Your government, or your independence"
    answers:
      call:
        title: "Call the council, ask for peacekeepers"
        icon: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: peacekeepers}
        works:
          says: "The council has granted your request. You owe Moscow a large favour."
          home: -3
          do:
            - shift: {debt: [KAZ, RUS], by: 0.25}
            - shift: {dependence: [KAZ, RUS], by: 0.04}
        fails:
          says: "The council has not granted peacekeepers. Your government will remember it."
          home: -3
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: 0.1}
      words:
        title: "Ask for a statement of support only"
        icon: appeal
        days: 2
        chance: judged
        order: {kind: appeal, option: statement}
        works:
          says: "The council has backed you in words. The rising has lost a little heat."
          do:
            - intensify: {of: kazakhstan_2022, by: -0.05}
        fails:
          says: "The council could not agree even on words."
          home: -2
      alone:
        title: "Call nobody, and send your own guard"
        icon: arms
        costs: {treasury: 2}
        order: {kind: appeal, option: none}
        works:
          says: "3,000 guardsmen join the fighting. You have asked nobody and owe nobody."
          home: 3
          do:
            - enlist: {of: kazakhstan_2022, men: 3000}
            - shift: {readiness: KAZ, by: -0.03}
    leave: {says: "The foreign minister decides whom to call.", threat: 4}

  the-order:
    bookmark: bloody-january
    seats: [KAZ]
    meter: home
    until: 2022-01-31
    opens: true
    if: "crisis_open(kazakhstan_2022)"
    place: Taraz
    speaker: {office: commander, line: "Three nights, if I may leave out the warning."}
    title: "Fire without warning?"
    text: >-
      Your commander wants an order to shoot without warning. It would empty the streets, and it would kill people who only went
      for bread. The protesters' first demand was cheap gas, and you could still pay for that.
    stake: "A quick end, and who pays for it"
    answers:
      hold:
        title: "Read out the order on television"
        icon: arms
        works:
          says: "The rising weakens sharply. Washington is appalled, and so are many of your people."
          narrative: "{leader} ordered troops to shoot without warning"
          home: -8
          do:
            - intensify: {of: kazakhstan_2022, by: -0.2}
            - shift: {affinity: [KAZ, USA], by: -0.1}
            - shift: {affinity: [KAZ, RUS], by: 0.04}
      speak:
        title: "Cap the price of gas, and offer an amnesty"
        icon: money
        costs: {treasury: 3}
        works:
          says: "Those who came for cheap gas are going home. Those with rifles are not."
          narrative: "{leader} capped the price of gas and offered the protesters an amnesty"
          home: 4
          do:
            - intensify: {of: kazakhstan_2022, by: -0.1}
      back:
        title: "Keep the rules, and double the patrols"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "1,500 soldiers join the patrols. The army is less ready for anything else."
          narrative: "{leader} refused an order to shoot, and sent 1,500 soldiers on patrol"
          home: -1
          do:
            - enlist: {of: kazakhstan_2022, men: 1500}
            - shift: {readiness: KAZ, by: -0.03}
    leave: {says: "Ministers will keep the rules, and double the patrols.", answer: back}

  the-service-that-slept:
    bookmark: bloody-january
    seats: [KAZ]
    meter: home
    at: 2022-01-06
    if: "crisis_open(kazakhstan_2022)"
    place: capital
    speaker: {office: minister}
    title: "The service that slept"
    text: >-
      Your security service left its armouries open and warned you of nothing. Its chiefs belong to the former president's circle.
      You can arrest them in mid-crisis and lose their officers, or buy their loyalty by leaving the family its fortune.
    stake: "Whose state it is afterwards"
    answers:
      arrest:
        title: "Arrest the chiefs for treason"
        icon: law
        costs: {influence: 1}
        works:
          says: "The state is more firmly yours. This week, with nobody in command, the rising grows."
          narrative: "{leader} had the chiefs of the security service arrested for treason"
          home: 6
          do:
            - shift: {stability: KAZ, by: 0.05}
            - intensify: {of: kazakhstan_2022, by: 0.06}
            - shift: {readiness: KAZ, by: -0.04}
      bargain:
        title: "Strike a bargain with the family"
        icon: talk
        works:
          says: "2,500 men of the service report for duty. The old clan keeps its hold on the state."
          narrative: "{leader} bought the security service's loyalty through a deal with the former president's family"
          home: -6
          do:
            - enlist: {of: kazakhstan_2022, men: 2500}
            - shift: {stability: KAZ, by: -0.04}
      vet:
        title: "Have Russian officers vet the service"
        icon: pledge
        works:
          says: "The service is more reliable. Moscow now has a copy of every file."
          narrative: "{leader} had Russian officers vet Kazakhstan's security service"
          home: -2
          do:
            - shift: {stability: KAZ, by: 0.05}
            - shift: {dependence: [KAZ, RUS], by: 0.06}
    leave: {says: "Ministers will strike a bargain with the family.", answer: bargain}

  nobody-came:
    bookmark: bloody-january
    seats: [KAZ]
    meter: trust
    since: 2022-02-01
    until: 2022-09-30
    opens: true
    if: >-
      fired(kazakhstan_2022) and granted(kazakhstan_2022) < "peacekeepers" and not by_ballot(CSTO, use_of_force) and
      in_alliance(me) and (asked_for_troops(me) and not troops_came(RUS, me)) and (asked_for_troops(me) and not troops_came(BLR,
      me))
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "Nobody came"
    text: >-
      In January you called the alliance, and no soldier came. Any one member can stop troops from being sent. You can try to end
      that veto, or conclude that the treaty is worth little and look to Beijing and Ankara.
    stake: "Mend the alliance, or outgrow it"
    answers:
      mend:
        title: "Propose majority voting on troops"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council."
          narrative: "Kazakhstan, left without help in January, proposed that troops be sent by majority vote"
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {votes: {use_of_force: majority}}}
      say:
        title: "Say it aloud, and find other friends"
        icon: talk
        works:
          says: "You are closer to Beijing and Ankara, and much closer to the door. Moscow resents it."
          narrative: "Kazakhstan, left without help in January, turned to Beijing and Ankara"
          home: 5
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: 0.3}
            - shift: {opinion: [KAZ, CSTO], by: -0.15}
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
            - shift: {affinity: [KAZ, TUR], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
      smile:
        title: "Smile for the photograph"
        icon: talk
        works:
          says: "You let it pass. Moscow owes you for your silence."
          narrative: "{leader} passed over the alliance's failure to help in silence"
          home: -3
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {grievance_with: [KAZ, CSTO], by: -0.1}
    leave: {says: "Ministers will smile for the photograph.", answer: smile}

  the-guests-have-gone:
    bookmark: bloody-january
    seats: [KAZ]
    meter: trust
    since: 2022-02-01
    until: 2022-12-31
    if: >-
      fired(kazakhstan_2022) and not crisis_open(kazakhstan_2022) and not by_ballot(CSTO, use_of_force) and in_alliance(me) and
      troops_came(RUS, me)
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: secretary general}
    title: "The January precedent"
    text: >-
      Allied troops came to you in January because every member agreed. Moscow would like a majority to be enough next time, which
      would end your veto too. Your diplomats fear the next visit, and would cut every mandate to two weeks.
    stake: "How easily troops come, and how soon they go"
    answers:
      rule:
        title: "Propose majority voting on troops"
        icon: law
        costs: {influence: 1}
        works:
          says: "Your amendment is before the council. It repays part of what you owe Moscow."
          narrative: "Kazakhstan repaid Moscow by proposing that troops be sent by majority vote"
          home: -4
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {votes: {use_of_force: majority}}}
            - shift: {debt: [KAZ, RUS], by: -0.2}
      limit:
        title: "Propose mandates of fourteen days"
        icon: law
        costs: {influence: 1}
        works:
          says: "Your amendment is before the council. Moscow finds it ungrateful."
          narrative: "Kazakhstan proposed to limit allied deployments to two weeks"
          home: 4
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {mandate_days: 14}}
            - shift: {grievance: [RUS, KAZ], by: 0.12}
      thanks:
        title: "Pay for the airlift, and change nothing"
        icon: money
        costs: {treasury: 1}
        works:
          says: "You have paid the bill, and owe Moscow a little less."
          narrative: "Kazakhstan paid for the allies' airlift"
          do:
            - shift: {debt: [KAZ, RUS], by: -0.1}
            - shift: {opinion: [KAZ, CSTO], by: 0.04}
    leave: {says: "Ministers will pay for the airlift, and change nothing.", answer: thanks}

  names-of-the-dead:
    bookmark: bloody-january
    seats: [KAZ]
    meter: home
    since: 2022-02-01
    until: 2022-10-31
    if: fired(kazakhstan_2022) and not crisis_open(kazakhstan_2022) and deaths(me) >= 30
    presumes: "fact(alliance)"
    place: Almaty
    speaker: {office: minister}
    title: "The names of the dead"
    text: >-
      {dead} people died in January, and their families want the list published. It would show that hardly any were foreign
      terrorists. That is awkward: you blamed an attack from abroad, and Moscow has repeated it ever since.
    stake: "The truth, or the official story"
    answers:
      read:
        title: "Publish every name"
        icon: home
        costs: {influence: 1}
        works:
          says: "The story of a foreign attack is dead. Your people think more of you and less of the alliance."
          narrative: "Kazakhstan published the names of January's dead, which disproved its story of a foreign attack"
          home: 7
          do:
            - shift: {opinion: [KAZ, CSTO], by: -0.1}
            - shift: {credibility: CSTO, by: -0.03}
            - shift: {affinity: [KAZ, USA], by: 0.06}
      sealed:
        title: "Keep to the story of foreign terrorists"
        icon: talk
        works:
          says: "Moscow is obliged to you. The families still come every Monday."
          narrative: "Kazakhstan withheld the names of January's dead, and kept to its story of foreign terrorists"
          home: -5
          do:
            - shift: {debt: [RUS, KAZ], by: 0.15}
            - shift: {opinion: [KAZ, CSTO], by: 0.03}
      pay:
        title: "Pay pensions, and publish nothing"
        icon: money
        costs: {treasury: 2}
        works:
          says: "Policemen's widows and rioters' mothers share a queue. The country is calmer."
          narrative: "Kazakhstan paid pensions to the families of January's dead, without naming them"
          home: 2
          do:
            - shift: {stability: KAZ, by: 0.03}
    leave: {says: "Ministers will keep to the story of foreign terrorists.", answer: sealed}

  an-empty-desk-in-taraz:
    bookmark: bloody-january
    seats: [KAZ]
    meter: home
    since: 2022-02-01
    until: 2022-08-31
    if: not crisis_open(kazakhstan_2022) and answered(the-order, hold)
    place: Taraz
    speaker: {office: envoy, title: "Teacher in Taraz", line: "He had gone for bread. It was his turn."}
    title: "An empty desk"
    text: >-
      Your order to fire without warning is still in force. A school class in Taraz has written to you about its empty desk.
      Putting the patrol on trial would satisfy them and the West. Your officers say that they only obeyed you.
    stake: "Justice, or an army that obeys next time"
    answers:
      court:
        title: "Put the patrol on trial"
        icon: law
        works:
          says: "Your order is read out in evidence. Washington approves; the army will be slower next time."
          narrative: "Kazakhstan put on trial a patrol that had fired on civilians in Taraz"
          home: 6
          do:
            - shift: {readiness: KAZ, by: -0.06}
            - shift: {affinity: [KAZ, USA], by: 0.08}
      answer:
        title: "Grant the soldiers an amnesty"
        icon: arms
        works:
          says: "The army trusts you more. The class has not written again."
          narrative: "Kazakhstan amnestied the soldiers who had fired on civilians"
          home: -5
          do:
            - shift: {readiness: KAZ, by: 0.04}
            - shift: {affinity: [KAZ, USA], by: -0.04}
    leave: {says: "Ministers will grant the soldiers an amnesty.", answer: answer}

  a-word-on-the-war:
    bookmark: bloody-january
    seats: [KAZ]
    meter: trust
    since: 2022-03-01
    until: 2022-08-31
    opens: true
    if: crisis_open(ukraine_2022) and in_alliance(me)
    presumes: "fact(allies) and fact(russian-ally)"
    place: Moscow
    speaker: {office: ambassador, of: RUS, line: "You were alone in January. We admired it. Now we call."}
    title: "Moscow wants a battalion"
    text: >-
      Russia has invaded Ukraine and would like five hundred of your engineers behind its front. The treaty does not oblige you.
      Sending them would put Moscow in your debt and cost you the West, which buys your oil.
    stake: "Your ally, or your customers"
    answers:
      battalion:
        title: "Send the battalion"
        icon: arms
        works:
          says: "Moscow owes you a great deal. Washington and Kyiv count you as its accomplice."
          narrative: "Kazakhstan sent a battalion of engineers to support Russia's war"
          home: -8
          do:
            - shift: {debt: [RUS, KAZ], by: 0.4}
            - shift: {affinity: [KAZ, USA], by: -0.25, lasting: true}
            - shift: {affinity: [KAZ, UKR], by: -0.4, lasting: true}
            - shift: {engaged: KAZ, by: 0.08}
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
      rations:
        title: "Send medicine to both sides instead"
        icon: aid
        costs: {treasury: 1}
        works:
          says: "Kyiv is grateful. Moscow had not asked for aspirin."
          narrative: "Kazakhstan answered Russia's request for troops by sending medicine to both sides"
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.06}
            - shift: {affinity: [KAZ, UKR], by: 0.05}
      form:
        title: "Refuse in public"
        icon: talk
        works:
          says: "Washington is warmer, and so are your people. Moscow resents it."
          narrative: "{leader} publicly refused Russia troops for its war"
          home: 5
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.2}
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
      january:
        title: "Remind Moscow that it did not come"
        if: asked_for_troops(me) and not troops_came(RUS, me)
        icon: talk
        costs: {influence: 1}
        works:
          says: "Moscow has no ground to resent this refusal. Washington is warmer."
          narrative: "{leader} refused Russia troops, reminding it that it had not come in January"
          home: 5
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: 0.1}
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
    leave: {says: "Ministers will send medicine to both sides instead.", answer: rations}
    variants:
      - {if: "troops_came(RUS, me)", stake: "What January cost you", line: "In January you called us. Now we call you."}
      - {if: "asked_for_troops(me) and not troops_came(RUS, me)", line: "In January we were in a meeting. That was January."}

  the-pipeline-is-shut:
    bookmark: bloody-january
    seats: [KAZ]
    meter: trust
    since: 2022-04-01
    until: 2023-06-30
    if: "crisis_open(ukraine_2022) and grievance(RUS, KAZ) > 0.03"
    place: Novorossiysk
    speaker: {office: minister of energy}
    title: "The pipeline is shut"
    text: >-
      Four fifths of your oil exports leave through Russia's port of Novorossiysk. Since you displeased Moscow, the port has
      suffered a storm, then old mines, then paperwork. A route across the Caspian would cost dearly, and free you for good.
    stake: "Who controls your income"
    answers:
      baku:
        title: "Build up the route through Baku"
        icon: money
        costs: {treasury: 4}
        works:
          says: "You depend much less on Russia, and are closer to Azerbaijan. Armenia has noticed."
          narrative: "Kazakhstan answered Russian obstruction of its oil by opening a route through Baku"
          do:
            - shift: {dependence: [KAZ, RUS], by: -0.1}
            - shift: {affinity: [KAZ, AZE], by: 0.12, lasting: true}
            - shift: {grievance: [ARM, KAZ], by: 0.08}
      moscow:
        title: "Promise Moscow your next vote"
        icon: talk
        promise: {to: RUS, give: support, months: 12}
        works:
          says: "Moscow's resentment fades, like the storm. You have promised to back its next motion."
          narrative: "Kazakhstan promised Moscow its vote to get its oil moving again"
          home: -4
          do:
            - shift: {grievance: [RUS, KAZ], by: -0.15}
      ahead:
        title: "Sell next year's oil to China"
        icon: money
        costs: {treasury: -1}
        works:
          says: "The money is here. You depend a little less on Russia, and more on China."
          narrative: "Kazakhstan, its oil held up in Russia, sold the next year's output to China"
          home: -3
          do:
            - shift: {dependence: [KAZ, CHN], by: 0.1}
            - shift: {dependence: [KAZ, RUS], by: -0.04}
            - shift: {affinity: [KAZ, CHN], by: 0.06}
    leave: {says: "Ministers will promise Moscow your next vote.", answer: moscow}

  a-question-on-a-stage:
    bookmark: bloody-january
    seats: [KAZ]
    meter: trust
    at: 2022-06-17
    if: "crisis_open(ukraine_2022)"
    place: capital
    speaker: {office: foreign minister}
    title: "A question on a stage"
    text: >-
      At a forum in St Petersburg, seated beside Russia's president, you are asked whether you will recognise the republics of
      Donetsk and Luhansk. Your own north has many Russian speakers, and the broadcast is live.
    stake: "Borders, including yours"
    answers:
      refuse:
        title: "Say no, to his face"
        icon: talk
        works:
          says: "The clip is on every phone at home. Beijing and Washington approve. Moscow resents it deeply."
          narrative: >-
            {leader} told Russia's president on live television that Kazakhstan would not recognise the Donbas republics
          home: 7
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.2}
            - shift: {affinity: [KAZ, CHN], by: 0.08, lasting: true}
            - shift: {affinity: [KAZ, USA], by: 0.08, lasting: true}
            - shift: {cohesion: CSTO, by: -0.04}
      evade:
        title: "Talk about something else for ten minutes"
        icon: talk
        works:
          says: "Moscow is mollified. Washington wonders where you stand."
          narrative: "{leader} evaded a public question on recognising the Donbas republics"
          home: -3
          do:
            - shift: {grievance: [RUS, KAZ], by: -0.05}
            - shift: {affinity: [KAZ, USA], by: -0.05}
      side:
        title: "Say that Russia has a case"
        icon: pledge
        works:
          says: "Moscow owes you a great deal. Your people and Washington are alarmed."
          narrative: "{leader} publicly allowed that Russia had a case in the Donbas"
          home: -9
          do:
            - shift: {debt: [RUS, KAZ], by: 0.35}
            - shift: {affinity: [KAZ, RUS], by: 0.08, lasting: true}
            - shift: {affinity: [KAZ, USA], by: -0.2, lasting: true}
    leave: {says: "Ministers will talk about something else for ten minutes.", answer: evade}

  water-for-taraz:
    bookmark: bloody-january
    seats: [KAZ]
    meter: home
    since: 2022-06-01
    until: 2023-09-30
    if: "present(KGZ) and month >= 5 and month <= 9"
    presumes: "fact(alliance) and fact(allies)"
    place: Taraz
    speaker: {office: minister}
    title: "Water for Taraz"
    text: >-
      The fields round Taraz are drying out, and the reservoir that waters them is in Kyrgyzstan. Bishkek is short of electricity
      and sends its lorries through your customs. You can pay for the water, or squeeze it out.
    stake: "A harvest, and a vote in the council"
    answers:
      light:
        title: "Offer electricity for water"
        icon: aid
        costs: {treasury: 2}
        works:
          says: "Bishkek owes you a favour, which counts when you need its vote."
          narrative: "Kazakhstan traded electricity for Kyrgyz water"
          home: 2
          do:
            - shift: {debt: [KGZ, KAZ], by: 0.3}
            - shift: {affinity: [KAZ, KGZ], by: 0.08}
      lorries:
        title: "Hold Kyrgyz lorries at the border"
        icon: law
        order: {kind: press, option: trade_ban, whom: KGZ, value: 0.3}
        works:
          says: "The queue is ten kilometres long. Your farmers cheer; Bishkek will remember it."
          home: 4
          do:
            - shift: {grievance: [KGZ, KAZ], by: 0.1}
    leave: {says: "The onions dry out, and the farmers blame you.", home: -4}

  two-allies-shoot:
    bookmark: bloody-january
    seats: [KAZ]
    meter: trust
    at: 2022-09-16
    if: >-
      crisis_open(kyrgyz_tajik_sept_2022) and member(KAZ, CSTO) and member(KGZ, CSTO) and member(TJK, CSTO) and not
      troops_allowed(CSTO, quarrel)
    presumes: "fact(alliance) and fact(allies)"
    place: Batken
    speaker: {office: foreign minister}
    title: "Two allies at war"
    text: >-
      Kyrgyzstan and Tajikistan, both your allies, are shelling each other's villages. For a quarrel between members the charter
      offers only observers. If Moscow does not lead, you could, and both would remember how.
    stake: "Who leads in Central Asia"
    answers:
      mediate:
        title: "Mediate, without Moscow"
        icon: talk
        costs: {influence: 2}
        works:
          says: "The fighting slackens. Both owe you a favour, and Moscow feels passed over."
          narrative: "Kazakhstan mediated between Kyrgyzstan and Tajikistan without Moscow"
          do:
            - intensify: {of: kyrgyz_tajik_sept_2022, by: -0.2}
            - shift: {debt: [KGZ, KAZ], by: 0.15}
            - shift: {debt: [TJK, KAZ], by: 0.15}
            - shift: {grievance: [RUS, KAZ], by: 0.05}
      clause:
        title: "Propose peacekeepers for such quarrels"
        icon: law
        costs: {influence: 1}
        works:
          says: "Your amendment is before the council. Dushanbe takes it personally."
          narrative: "Kazakhstan proposed peacekeepers for quarrels between members"
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {in_case_of: {quarrel: peacekeepers}}}
            - shift: {grievance: [TJK, KAZ], by: 0.1}
      quiet:
        title: "Call on both sides to show restraint"
        icon: talk
        works:
          says: "Bishkek had expected more of a neighbour. The alliance is looser."
          narrative: "Kazakhstan merely urged restraint on Kyrgyzstan and Tajikistan"
          do:
            - shift: {cohesion: CSTO, by: -0.04}
            - shift: {grievance: [KGZ, KAZ], by: 0.1}
    leave: {says: "Ministers will call on both sides to show restraint.", answer: quiet}

  yerevan-calls:
    bookmark: bloody-january
    seats: [KAZ, KGZ]
    meter: trust
    at: 2022-09-13
    if: "crisis_open(armenia_sept_2022) and member(ARM, CSTO) and member(me, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: Yerevan
    speaker: {office: ambassador, of: ARM}
    title: "An ally, and a brother nation"
    text: >-
      Azerbaijan is shelling towns inside Armenia. Armenia is your ally by treaty; Azerbaijan is your partner in the Organization
      of Turkic States. Both ambassadors are in your waiting room, at opposite ends of the sofa.
    stake: "Whether Armenia has a reason to stay"
    answers:
      ally:
        title: "Move a statement that names Azerbaijan"
        icon: pledge
        costs: {influence: 1}
        works:
          says: "Your text is before the council. Armenia owes you; Baku and Ankara are offended."
          narrative: "{state} moved a statement that named Azerbaijan as the attacker"
          home: -3
          do:
            - propose: {organisation: CSTO, by: me, about: ARM, names: AZE, falls_short: 0.1}
            - shift: {debt: [ARM, me], by: 0.3}
            - shift: {affinity: [me, AZE], by: -0.25, lasting: true}
            - shift: {affinity: [me, TUR], by: -0.1}
            - shift: {grievance_with: [ARM, CSTO], by: -0.08}
      brother:
        title: "Rule out sending troops, in public"
        icon: talk
        works:
          says: "Baku and Ankara are pleased. Armenia is a step closer to leaving."
          narrative: "{state} publicly ruled out sending troops to Armenia"
          home: 2
          do:
            - shift: {affinity: [me, AZE], by: 0.12, lasting: true}
            - shift: {affinity: [me, TUR], by: 0.08}
            - shift: {grievance: [ARM, me], by: 0.25}
            - shift: {grievance_with: [ARM, CSTO], by: 0.12}
      tents:
        title: "Send tents, and say nothing"
        icon: aid
        costs: {treasury: 1}
        works:
          says: "Armenia thanks you for the tents, and thinks a little less of the alliance."
          narrative: "{state} sent Armenia tents, and said nothing of the attack"
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.04}
            - shift: {debt: [ARM, me], by: 0.08}
    leave: {says: "Ministers will send tents, and say nothing.", answer: tents}

  a-guest-from-beijing:
    bookmark: bloody-january
    seats: [KAZ]
    meter: trust
    since: 2022-09-01
    until: 2023-06-30
    if: "affinity(KAZ, CHN) > 0"
    place: capital
    speaker: {office: envoy, of: CHN}
    title: "A guest from Beijing"
    text: >-
      China offers public support for your borders, which everyone will read as a warning to Moscow. It wants a second railway and
      long leases along the line. Your farmers have rioted over land leases before.
    stake: "A second protector"
    answers:
      lease:
        title: "Grant the railway and the leases"
        icon: pledge
        costs: {treasury: -2}
        works:
          says: "You lean on China now, and less on Russia. Moscow and your farmers both resent it."
          narrative: "Kazakhstan granted China a railway and land in return for support for its borders"
          home: -7
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.2, lasting: true}
            - shift: {dependence: [KAZ, CHN], by: 0.12}
            - shift: {dependence: [KAZ, RUS], by: -0.08}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
      rails:
        title: "Build the railway with your own money"
        icon: money
        costs: {treasury: 2}
        works:
          says: "You are closer to China and a little freer of Russia. The land stays yours."
          narrative: "Kazakhstan built a second railway to China with its own money"
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.08, lasting: true}
            - shift: {dependence: [KAZ, RUS], by: -0.04}
      tea:
        title: "Thank him, and show him the river"
        icon: talk
        works:
          says: "Beijing is cooler. Moscow is reassured."
          narrative: "Kazakhstan declined China's offer to stand behind its borders"
          do:
            - shift: {affinity: [KAZ, CHN], by: -0.06}
            - shift: {grievance: [RUS, KAZ], by: -0.08}
    leave: {says: "Ministers will thank him, and show him the river.", answer: tea}

  minus-thirty:
    bookmark: bloody-january
    seats: [KAZ]
    meter: home
    since: 2022-12-01
    until: 2023-03-31
    if: "affinity(KAZ, RUS) > 0.2"
    place: Ekibastuz
    speaker: {office: minister of energy}
    title: "Minus thirty"
    text: >-
      The heating plant at Ekibastuz has failed at thirty below zero, and the others are just as old. Russia, which has gas to
      spare, proposes a gas union. It would be cheap, and the tap would be in Moscow.
    stake: "Warm homes, and who holds the tap"
    answers:
      union:
        title: "Join the gas union"
        icon: pledge
        works:
          says: "The north is warm. You depend much more on Russia, and will feel it in every vote."
          narrative: "Kazakhstan joined a gas union with Russia after its heating had failed in midwinter"
          home: 5
          do:
            - shift: {dependence: [KAZ, RUS], by: 0.12}
            - shift: {grievance: [RUS, KAZ], by: -0.1}
      rebuild:
        title: "Rebuild the plants yourself"
        icon: money
        costs: {treasury: 4}
        works:
          says: "It costs a fortune. The country is steadier and a little freer of Russia."
          narrative: "Kazakhstan rebuilt its failing heating plants rather than join a gas union with Russia"
          home: 3
          do:
            - shift: {stability: KAZ, by: 0.03}
            - shift: {dependence: [KAZ, RUS], by: -0.03}
    leave: {says: "The governor is dismissed. It is no warmer.", home: -6}

  a-bailiff-at-the-launch-pad:
    bookmark: bloody-january
    seats: [KAZ]
    meter: trust
    since: 2023-03-01
    opens: true
    if: "base_open(baikonur)"
    place: Baikonur
    speaker: {office: minister}
    title: "A bailiff at the launch pad"
    text: >-
      Russia's space agency owes you two billion roubles, and your bailiff has impounded its property at Baikonur. The lease of
      the cosmodrome and the missile ranges is your strongest tie to Moscow. Your ministers ask how far you want to go.
    stake: "Russia's foothold in your country"
    answers:
      end:
        title: "End the lease"
        icon: law
        costs: {influence: 3, treasury: 2}
        works:
          says: "Russia's ranges are closed and the rent is lost. Moscow will not forgive it soon."
          narrative: "Kazakhstan ended Russia's lease on Baikonur and the missile ranges"
          home: 6
          do:
            - base: {base: baikonur, state: close}
            - shift: {grievance: [RUS, KAZ], by: 0.45}
            - shift: {affinity: [KAZ, RUS], by: -0.25, lasting: true}
            - shift: {dependence: [KAZ, RUS], by: -0.08}
      crane:
        title: "Auction what the bailiff has seized"
        icon: money
        costs: {treasury: -1}
        works:
          says: "You have your money, and somebody has a rocket crane. Moscow resents it."
          narrative: "Kazakhstan auctioned Russian property at Baikonur to recover a debt"
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.12}
      forgive:
        title: "Forgive the debt"
        icon: talk
        works:
          says: "Moscow owes you a favour instead of money."
          narrative: "Kazakhstan forgave the debt of Russia's space agency"
          home: -3
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
    leave: {says: "Ministers will forgive the debt.", answer: forgive}

  two-million-antelopes:
    bookmark: bloody-january
    seats: [KAZ]
    meter: home
    since: 2023-01-01
    minor: true
    place: Uralsk
    speaker: {office: minister, title: "Farmer in the west", line: "They eat standing. Then they lie down on what is left."}
    title: "Two million antelopes"
    text: >-
      Twenty years ago only twenty thousand saiga were left. Protection has worked: two million are now eating their way across
      the wheat of the west. The farmers want rifles or compensation.
    stake: "The price of a success"
    answers:
      shoot:
        title: "Sell hunting permits"
        icon: law
        costs: {treasury: -1}
        works:
          says: "The treasury gains. A film star has cried about you."
          narrative: "Kazakhstan allowed the hunting of saiga, whose herds were eating its wheat"
          home: -3
      pay:
        title: "Pay for the wheat"
        icon: money
        costs: {treasury: 1}
        works:
          says: "Going by the claims, the saiga ate more than was sown."
          narrative: "Kazakhstan compensated its farmers for wheat eaten by saiga"
          home: 4
    leave: {says: "The saiga go on eating.", home: -2}

  # Russia
  a-day-for-going-home:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: trust
    until: 2022-01-31
    opens: true
    if: "crisis_open(kazakhstan_2022) and member(KAZ, CSTO)"
    presumes: "fact(alliance)"
    place: Almaty
    speaker: {office: commander}
    title: "Your terms for Kazakhstan"
    text: >-
      Kazakhstan's government is fighting a rising and may need the alliance's troops. It fears that yours would never leave. You
      can reassure it, or name a price while it cannot refuse. Your general has packed for a whole season.
    stake: "Gratitude, or leverage"
    answers:
      day:
        title: "Offer help without conditions"
        icon: pledge
        costs: {influence: 1}
        works:
          says: "Kazakhs think better of Russia and of the alliance. You have asked for nothing."
          narrative: "Russia offered Kazakhstan help without conditions"
          do:
            - shift: {opinion: [KAZ, CSTO], by: 0.1}
            - shift: {affinity: [KAZ, RUS], by: 0.08, lasting: true}
            - shift: {credibility: CSTO, by: 0.03}
      stay:
        title: "Make clear that help has a price"
        icon: talk
        works:
          says: "Kazakhstan is in your debt, and resents it."
          narrative: "Russia made clear to Kazakhstan that its help would have a price"
          home: 3
          do:
            - shift: {debt: [KAZ, RUS], by: 0.3}
            - shift: {grievance: [KAZ, RUS], by: 0.15}
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
      needed:
        title: "Say nothing, and ready the aircraft"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "Your troops are ready to move sooner."
          narrative: "Russia quietly readied aircraft for Kazakhstan"
          do:
            - shift: {readiness: RUS, by: 0.04}
    leave: {says: "Ministers will say nothing, and ready the aircraft.", answer: needed}

  a-treaty-signed-by-one:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: threat
    since: 2022-01-01
    until: 2022-02-15
    opens: true
    if: "disputed(RUS, UKR) and holds(RUS, UA-CRIMEA) and not fired(ukraine_2022)"
    place: capital
    speaker: {office: foreign minister}
    title: "Talks in Geneva"
    text: >-
      You have demanded that NATO withdraw to where it stood in 1997. Washington refuses, but offers limits on missiles and
      exercises. Your army is gathering near Ukraine. A small bargain now would let you send it home without losing face.
    stake: "A way back from the brink"
    answers:
      second:
        title: "Take the talks on missiles"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Relations with Washington improve. In February you will have something to call a victory."
          narrative: "Russia, with its army massing near Ukraine, accepted talks with Washington on missiles"
          home: -3
          do:
            - shift: {affinity: [RUS, USA], by: 0.15, lasting: true}
            - shift: {boldness: RUS, by: -0.1}
      all:
        title: "Demand all of it or nothing"
        icon: talk
        works:
          says: "Relations with Washington worsen. Backing down will now cost you more."
          narrative: "Russia rejected a partial deal and insisted that NATO withdraw to its lines of 1997"
          home: 3
          do:
            - shift: {affinity: [RUS, USA], by: -0.1}
            - shift: {boldness: RUS, by: 0.1}
      exercise:
        title: "Drill the army while they read"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "Your army is readier. Ukraine, forewarned, is readier too."
          narrative: "Russia drilled its army near Ukraine while Washington studied its demands"
          do:
            - shift: {readiness: RUS, by: 0.06}
            - shift: {readiness: UKR, by: 0.04}
            - shift: {affinity: [RUS, USA], by: -0.1}
    leave: {says: "Ministers will demand all of it or nothing.", answer: all}

  a-date-without-a-year:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: threat
    at: 2022-02-21
    if: >-
      holds(RUS, UA-CRIMEA) and affinity(RUS, UKR) < 0.2 and
      not member(UKR, NATO) and not flag(no-order-of-february)
    presumes: "fact(alliance) and fact(allies)"
    place: Moscow
    speaker: {office: chief of staff, line: "Three days. A week, if they are rude."}
    title: "The order to invade"
    text: >-
      190,000 men stand at Ukraine's border. The plan ends with a parade and has no page for a long war. A war would tie down the
      army on which your allies rely, and none of them has been asked. Calling it off would humiliate you.
    stake: "A war, and the alliance behind you"
    answers:
      sign:
        title: "Sign the order"
        icon: arms
        works:
          says: "The invasion is set for 24 February. Your allies will learn of it from the news, and resent that."
          narrative: "{leader} signed the order to invade Ukraine, without telling the allies"
          home: 5
          do:
            - shift: {boldness: RUS, by: 0.1}
            - shift: {grievance: [KAZ, RUS], by: 0.1}
            - shift: {opinion: [KAZ, CSTO], by: -0.05}
            - shift: {opinion: [ARM, CSTO], by: -0.05}
            - shift: {cohesion: CSTO, by: -0.05}
      barracks:
        title: "Send the army back to barracks"
        icon: home
        works:
          says: "There will be no invasion. Your hawks call it surrender, and your hold on power is weaker."
          narrative: "{leader} called off the invasion of Ukraine"
          home: -14
          do:
            - set: {flag: no-order-of-february, to: true}
            - shift: {stability: RUS, by: -0.04}
            - shift: {boldness: RUS, by: -0.15}
            - shift: {affinity: [RUS, UKR], by: 0.1}
      letter:
        title: "Declare victory in Geneva, and stand down"
        if: answered(a-treaty-signed-by-one, second)
        icon: talk
        costs: {influence: 1}
        works:
          says: "There will be no invasion. Television explains that this was always the plan."
          narrative: "{leader} declared the talks in Geneva a victory, and called off the invasion of Ukraine"
          home: -4
          do:
            - set: {flag: no-order-of-february, to: true}
            - shift: {affinity: [RUS, USA], by: 0.1, lasting: true}
            - shift: {affinity: [RUS, UKR], by: 0.15}
    leave: {says: "Ministers will sign the order.", answer: sign}

  a-page-from-istanbul:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: threat
    at: 2022-03-30
    if: crisis_open(ukraine_2022) and not place_lost(kyiv)
    place: Istanbul
    speaker: {office: envoy, of: TUR, line: "I have ordered lunch for both. Neither has left yet."}
    title: "A draft from Istanbul"
    text: >-
      Kyiv has not fallen. In Istanbul its negotiators offer neutrality if you withdraw to the lines of February. Guarantees are
      still unsettled, so the draft may fail. Your generals ask for another month; your television has promised victory.
    stake: "The last cheap way out"
    answers:
      lines:
        title: "Accept the draft"
        icon: talk
        costs: {influence: 3}
        chance: 0.5
        works:
          says: "The war is over, and your army is freer to help allies. At home the hawks speak of treason."
          narrative: "{leader} accepted a peace drafted in Istanbul, which traded withdrawal for Ukraine's neutrality"
          home: -10
          do:
            - ceasefire: {between: [RUS, UKR], ends: settled}
            - shift: {engaged: RUS, by: -0.3}
            - shift: {opinion: [KAZ, CSTO], by: 0.05}
        fails:
          says: "The talks have failed over the guarantees. The war goes on."
          narrative: "peace talks in Istanbul failed over guarantees for Ukraine"
          home: -4
          do:
            - shift: {affinity: [RUS, TUR], by: 0.05}
      month:
        title: "Give the generals their month"
        icon: arms
        works:
          says: "More of your army is tied down. The generals have asked for a second month."
          narrative: "{leader} passed over a draft peace and gave the generals another month"
          home: 2
          do:
            - shift: {engaged: RUS, by: 0.1}
            - shift: {grievance: [UKR, RUS], by: 0.2}
    leave: {says: "Ministers will give the generals their month.", answer: month}

  a-street-in-a-suburb:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: trust
    at: 2022-04-04
    if: crisis_open(ukraine_2022) and member(KAZ, CSTO) and not place_lost(kyiv)
    presumes: "fact(allies)"
    place: Kyiv
    speaker: {office: foreign minister, of: KAZ, line: "We have seen it too. What shall I tell them at home?"}
    title: "The dead of Bucha"
    text: >-
      Your troops have left Bucha, near Kyiv. Civilians lie dead in the street, some with their hands tied. Your ministry calls it
      staged; satellite pictures show the bodies there while you held the town. Your allies are asked what they think.
    stake: "Whether allies can be seen with you"
    answers:
      actors:
        title: "Stand by the denial"
        icon: talk
        works:
          says: "In Kazakhstan, Armenia and Kyrgyzstan fewer people want to be your allies."
          narrative: "Russia denied that its troops had killed civilians in Bucha, despite the evidence"
          do:
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
            - shift: {opinion: [ARM, CSTO], by: -0.06}
            - shift: {opinion: [KGZ, CSTO], by: -0.04}
            - shift: {affinity: [RUS, USA], by: -0.1, lasting: true}
      court:
        title: "Recall the brigade and put it on trial"
        icon: law
        costs: {influence: 2}
        works:
          says: "The trial admits the crime. Your army is shaken; Kazakhstan finds it easier to stand beside you."
          narrative: "Russia put on trial the brigade that had killed civilians in Bucha"
          home: -7
          do:
            - shift: {readiness: RUS, by: -0.05}
            - shift: {grievance: [UKR, RUS], by: -0.1}
            - shift: {affinity: [KAZ, RUS], by: 0.04}
    leave: {says: "Ministers will stand by the denial.", answer: actors}

  the-lifts-of-kyiv:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: threat
    since: 2022-03-01
    if: crisis_open(ukraine_2022) and place_lost(kyiv)
    presumes: "fact(alliance) and fact(allies)"
    place: Kyiv
    speaker: {office: commander, title: "Colonel in the town hall", line: "I was trained for bridges. They ask me about lifts."}
    title: "Holding Kyiv"
    text: >-
      You hold Kyiv: two million people without water, and officials who have gone home with the keys. A garrison for the city
      must come from somewhere. The nearest spare troops are those that guard your allies.
    stake: "An occupation, or an alliance"
    answers:
      curfew:
        title: "Strip the southern garrisons"
        icon: arms
        works:
          says: "More of your army is tied down. The alliance is less credible, and Baku bolder."
          narrative: "Russia stripped its southern garrisons to hold Kyiv"
          do:
            - shift: {engaged: RUS, by: 0.15}
            - shift: {credibility: CSTO, by: -0.06}
            - shift: {boldness: AZE, by: 0.1}
      officials:
        title: "Recruit at home, at double pay"
        icon: money
        costs: {treasury: 3}
        works:
          says: "20,000 more men join the war. Their families had been told that it was over."
          narrative: "Russia recruited 20,000 men at double pay to hold Kyiv"
          home: -6
          do:
            - enlist: {of: ukraine_2022, men: 20000, side: challenger}
    leave: {says: "Ministers will strip the southern garrisons.", answer: curfew}

  he-speaks-from-another-city:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: threat
    since: 2022-03-01
    opens: true
    if: crisis_open(ukraine_2022) and place_lost(kyiv)
    presumes: "fact(alliance) and fact(allies)"
    place: Lviv
    speaker: {office: foreign minister}
    title: "The war goes on without Kyiv"
    text: >-
      You have taken Kyiv, but Ukraine's government has moved west and fights on. You could offer a ceasefire while you are ahead.
      Or you could install a government of your own, which would show your allies what can happen to theirs.
    stake: "An end to the war, or a warning to allies"
    answers:
      offer:
        title: "Offer a ceasefire on the present line"
        icon: talk
        costs: {influence: 3}
        chance: 0.4
        works:
          says: "The war stops on today's line, and your army is freer. Your hawks wanted more."
          narrative: "{leader}, holding Kyiv, obtained a ceasefire on the front line"
          home: -4
          do:
            - ceasefire: {between: [RUS, UKR]}
            - shift: {engaged: RUS, by: -0.2}
        fails:
          says: "There is no ceasefire. The war goes on."
          narrative: "{leader}, holding Kyiv, offered a ceasefire, which Ukraine refused"
          home: -2
          do:
            - shift: {affinity: [RUS, TUR], by: 0.05}
      other:
        title: "Appoint an occupation government"
        icon: law
        works:
          says: "Guarding it ties down more of your army. Kazakhs and Armenians fear the alliance more."
          narrative: "Russia installed an occupation government in Kyiv"
          home: 3
          do:
            - shift: {engaged: RUS, by: 0.1}
            - shift: {grievance: [KAZ, RUS], by: 0.2}
            - shift: {opinion: [KAZ, CSTO], by: -0.1}
            - shift: {opinion: [ARM, CSTO], by: -0.06}
    leave: {says: "Ministers will appoint an occupation government.", answer: other}

  an-aeroplane-one-may-not-keep:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: trust
    since: 2022-04-01
    until: 2022-12-31
    if: "crisis_open(ukraine_2022) and member(KAZ, CSTO) and member(ARM, CSTO)"
    presumes: "fact(allies)"
    place: capital
    speaker: {office: envoy, flag: ie, title: "Lessor from Dublin", line: "I have five hundred aeroplanes with you. I miss them."}
    title: "Five hundred leased airliners"
    text: >-
      Your airlines fly five hundred aircraft that belong to leasing firms, mostly in Dublin, and sanctions require their return.
      If you keep them, your allies must either impound them or risk sanctions by letting them land.
    stake: "Making your allies choose"
    answers:
      keep:
        title: "Keep them, by law"
        icon: law
        works:
          says: "Russians can still fly. Kazakhstan and Armenia resent being made accomplices."
          narrative: "Russia seized 500 leased airliners, which made its allies accomplices"
          home: 3
          do:
            - shift: {grievance: [KAZ, RUS], by: 0.12}
            - shift: {grievance: [ARM, RUS], by: 0.08}
            - shift: {affinity: [RUS, USA], by: -0.05, lasting: true}
      pay:
        title: "Buy out those that fly to your allies"
        icon: money
        costs: {treasury: 3}
        works:
          says: "Kazakhstan and Armenia are spared the choice, and owe you for it."
          narrative: "Russia bought out the leased airliners that flew to its allies, to spare them sanctions"
          do:
            - shift: {debt: [KAZ, RUS], by: 0.12}
            - shift: {debt: [ARM, RUS], by: 0.12}
    leave: {says: "Ministers will keep them, by law.", answer: keep}

  astana-has-a-cold:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: trust
    since: 2022-05-01
    until: 2023-06-30
    if: "crisis_open(ukraine_2022) and member(KAZ, CSTO)"
    place: Astana
    speaker: {office: ambassador}
    title: "Kazakhstan keeps its distance"
    text: >-
      Your war makes Kazakhstan nervous about its own north, and it is courting China and the West. Most of its oil leaves through
      your port at Novorossiysk, where an inspector can always find something.
    stake: "Obedience now, or an ally later"
    answers:
      port:
        title: "Close the port for inspection"
        icon: law
        order: {kind: press, option: trade_ban, whom: KAZ, value: 0.5}
        works:
          says: "Kazakhstan is losing money. It resents you and moves towards China."
          home: 2
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.08, lasting: true}
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
      border:
        title: "Reaffirm its borders, and curb your pundits"
        icon: pledge
        costs: {influence: 1}
        works:
          says: "Kazakhstan is reassured. Your nationalists are not."
          narrative: "{leader} reaffirmed Kazakhstan's borders and curbed Russia's pundits"
          home: -4
          do:
            - shift: {grievance: [KAZ, RUS], by: -0.15}
            - shift: {affinity: [KAZ, RUS], by: 0.06, lasting: true}
            - shift: {opinion: [KAZ, CSTO], by: 0.06}
      gas:
        title: "Sell it cheap gas"
        icon: money
        order: {kind: pay, option: price_discount, whom: KAZ, value: 0.3}
        works:
          says: "Kazakhstan depends more on you, and has more reason to vote your way."
          do:
            - shift: {dependence: [KAZ, RUS], by: 0.06}
    leave: {says: "Your pundits go on discussing its north.", trust: -4}

  jermuk-under-fire:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: trust
    at: 2022-09-13
    if: "crisis_open(armenia_sept_2022) and member(ARM, CSTO) and base_open(gyumri)"
    presumes: "fact(alliance) and fact(allies)"
    place: Jermuk
    speaker: {office: commander}
    title: "Article 4, by name"
    text: >-
      Azerbaijan is shelling Jermuk, Goris and Sotk: not disputed Karabakh, but Armenia itself. If the council calls it an attack,
      Article 4 binds you. You have a regiment at Gyumri, and you need Baku and Ankara for your trade. The other allies are
      watching.
    stake: "Armenia's faith in the treaty"
    answers:
      regiment:
        title: "Send the regiment from Gyumri"
        icon: arms
        costs: {treasury: 2, influence: 1}
        works:
          says: "2,500 Russians join the defence. Armenia believes in the treaty again; Baku and Ankara are furious."
          narrative: "Russia sent 2,500 men from Gyumri to defend Armenia"
          do:
            - enlist: {of: armenia_sept_2022, men: 2500}
            - shift: {engaged: RUS, by: 0.05}
            - shift: {grievance_with: [ARM, CSTO], by: -0.25}
            - shift: {opinion: [ARM, CSTO], by: 0.15}
            - shift: {credibility: CSTO, by: 0.08}
            - shift: {affinity: [RUS, AZE], by: -0.3, lasting: true}
            - shift: {affinity: [RUS, TUR], by: -0.15}
      baku:
        title: "Lean on Baku in private"
        icon: talk
        costs: {influence: 2}
        works:
          says: "The fighting slackens. You owe Baku a favour, and Armenia has seen nothing of your help."
          narrative: "Russia pressed Azerbaijan in private to ease its attack"
          do:
            - intensify: {of: armenia_sept_2022, by: -0.25}
            - shift: {debt: [RUS, AZE], by: 0.2}
            - shift: {grievance_with: [ARM, CSTO], by: 0.05}
      delegation:
        title: "Say that the border is unclear"
        icon: talk
        works:
          says: "Baku is grateful, and bolder. Armenia is much closer to leaving."
          narrative: "Russia answered the attack on Armenia by calling its border unclear"
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.1}
            - shift: {affinity: [RUS, AZE], by: 0.1}
            - shift: {boldness: AZE, by: 0.1}
    leave: {says: "Ministers will say that the border is unclear.", answer: delegation}

  both-of-them-are-yours:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: trust
    at: 2022-09-16
    if: "crisis_open(kyrgyz_tajik_sept_2022) and member(KGZ, CSTO) and member(TJK, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: Batken
    speaker: {office: foreign minister}
    title: "Both are your allies"
    text: >-
      Kyrgyz and Tajik troops are fighting over a road and a water intake. Both countries are your allies, and both presidents are
      at the same summit as you today. Forcing a truce would use up favours; taking a side would cost you the other.
    stake: "An alliance whose members shoot at each other"
    answers:
      table:
        title: "Put both at your table tonight"
        icon: talk
        costs: {influence: 2}
        works:
          says: "The fighting slackens, and Bishkek thinks better of the alliance. You owe Dushanbe."
          narrative: "{leader} brought the Kyrgyz and Tajik presidents to one table"
          do:
            - intensify: {of: kyrgyz_tajik_sept_2022, by: -0.3}
            - shift: {debt: [RUS, TJK], by: 0.15}
            - shift: {grievance_with: [KGZ, CSTO], by: -0.1}
            - shift: {cohesion: CSTO, by: 0.04}
      observers:
        title: "Propose peacekeepers for such quarrels"
        if: "not troops_allowed(CSTO, quarrel)"
        icon: law
        costs: {influence: 1}
        works:
          says: "Your amendment is before the council. Dushanbe thinks that you have taken sides."
          narrative: "Russia proposed peacekeepers for quarrels between members"
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {quarrel: peacekeepers}}}
            - shift: {grievance: [TJK, RUS], by: 0.12}
            - shift: {grievance_with: [KGZ, CSTO], by: -0.05}
      theirs:
        title: "Say that it is between the two of them"
        icon: talk
        works:
          says: "Bishkek asks what the alliance is for."
          narrative: "Russia left Kyrgyzstan and Tajikistan to settle their own quarrel"
          do:
            - shift: {grievance_with: [KGZ, CSTO], by: 0.15}
            - shift: {opinion: [KGZ, CSTO], by: -0.08}
            - shift: {credibility: CSTO, by: -0.03}
    leave: {says: "Ministers will say that it is between the two of them.", answer: theirs}

  men-from-osh-in-uniform:
    bookmark: bloody-january
    seats: [RUS]
    meter: threat
    since: 2022-10-01
    until: 2023-12-31
    if: "crisis_open(ukraine_2022) and fired(mobilisation_2022) and base_open(base-201)"
    presumes: "fact(allies)"
    place: capital
    speaker: {office: commander}
    title: "The front needs men"
    text: >-
      Mobilisation has not filled the ranks. The staff sees three sources: your garrisons in Tajikistan and Armenia, migrant
      workers from Central Asia who want a passport, or a second call-up in your own cities.
    stake: "Who pays for your war"
    answers:
      garrisons:
        title: "Thin out the bases abroad"
        icon: arms
        works:
          says: "4,000 men go to the front. Your allies feel unguarded, and Baku is bolder."
          narrative: "Russia thinned out its bases in allied states to fill the front"
          do:
            - enlist: {of: ukraine_2022, men: 4000, side: challenger}
            - shift: {credibility: CSTO, by: -0.08}
            - shift: {boldness: AZE, by: 0.12}
            - shift: {grievance_with: [TJK, CSTO], by: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: 0.08}
      migrants:
        title: "Press migrants to enlist"
        icon: law
        costs: {treasury: 1}
        works:
          says: "10,000 men go to the front. Kyrgyzstan and Tajikistan resent every one."
          narrative: "Russia pressed 10,000 Central Asian migrants into its army"
          do:
            - enlist: {of: ukraine_2022, men: 10000, side: challenger}
            - shift: {grievance: [KGZ, RUS], by: 0.2}
            - shift: {grievance: [TJK, RUS], by: 0.2}
            - shift: {opinion: [KGZ, CSTO], by: -0.08}
            - shift: {opinion: [TJK, CSTO], by: -0.08}
      cities:
        title: "Call up your own cities"
        icon: home
        costs: {treasury: 2}
        works:
          says: "40,000 men go to the front. The war has reached Moscow's kitchens."
          narrative: "Russia called up 40,000 more men from its cities"
          home: -9
          do:
            - enlist: {of: ukraine_2022, men: 40000, side: challenger}
            - shift: {stability: RUS, by: -0.03}
    leave: {says: "Ministers will thin out the bases abroad.", answer: garrisons}

  a-camera-on-the-lachin-road:
    bookmark: bloody-january
    seats: [RUS]
    meter: trust
    since: 2022-12-13
    until: 2023-09-01
    opens: true
    if: "base_open(karabakh-peacekeepers) and affinity(ARM, AZE) < 0.2 and member(ARM, CSTO) and not fired(karabakh_2023)"
    presumes: "fact(alliance)"
    place: Lachin
    speaker: {office: commander}
    title: "Your peacekeepers' road"
    text: >-
      Azerbaijani activists have blocked the only road to Karabakh, which your peacekeepers are there to keep open. Food is
      running short behind them. Clearing the road would be easy. Baku would treat it as a hostile act.
    stake: "Armenia, or Azerbaijan"
    answers:
      clear:
        title: "Clear the road"
        icon: arms
        costs: {influence: 2, treasury: 1}
        works:
          says: "Armenians trust the alliance more. Baku is more cautious, and no longer your friend."
          narrative: "Russian peacekeepers broke Azerbaijan's blockade of the Lachin road"
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {opinion: [ARM, CSTO], by: 0.15}
            - shift: {boldness: AZE, by: -0.2}
            - shift: {affinity: [RUS, AZE], by: -0.25, lasting: true}
            - shift: {engaged: RUS, by: 0.03}
      watch:
        title: "Stand by and watch"
        icon: talk
        works:
          says: "Baku is grateful, and bolder. Armenia blames you by name."
          narrative: "Russian peacekeepers stood by while Azerbaijan blockaded the Lachin road"
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.12}
            - shift: {grievance: [ARM, RUS], by: 0.2}
            - shift: {opinion: [ARM, CSTO], by: -0.08}
            - shift: {affinity: [RUS, AZE], by: 0.1}
            - shift: {boldness: AZE, by: 0.1}
      leave:
        title: "Withdraw the peacekeepers"
        icon: law
        works:
          says: "Your post in Karabakh is closed. Baku is delighted; Armenia feels betrayed."
          narrative: "Russia withdrew its peacekeepers from blockaded Karabakh"
          home: -3
          do:
            - base: {base: karabakh-peacekeepers, state: close}
            - shift: {engaged: RUS, by: -0.03}
            - shift: {grievance_with: [ARM, CSTO], by: 0.25}
            - shift: {grievance: [ARM, RUS], by: 0.3}
            - shift: {affinity: [RUS, AZE], by: 0.25, lasting: true}
    leave: {says: "Ministers will stand by and watch.", answer: watch}

  yerevan-asks-where-you-are:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: trust
    since: 2021-06-01
    opens: true
    if: "member(ARM, CSTO) and grievance_with(ARM, CSTO) > 0.42"
    presumes: "fact(alliance)"
    place: Yerevan
    speaker: {office: ambassador}
    title: "Armenia is slipping away"
    text: >-
      Your ambassador reports that Armenia may freeze its membership. It wants the treaty to cover its border without a ruling,
      and the weapons that it has paid for. You could also remind it who sells it gas.
    stake: "Six members, or five"
    answers:
      border:
        title: "Propose troops for border attacks"
        if: "not troops_allowed(CSTO, border)"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council. Armenia is less bitter; Baku is offended."
          narrative: "Russia tried to keep Armenia by proposing allied troops for border attacks"
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {border: force}}}
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {opinion: [ARM, CSTO], by: 0.08}
            - shift: {affinity: [RUS, AZE], by: -0.15, lasting: true}
      arms:
        title: "Deliver the weapons from your own stocks"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "Armenia is better armed and less bitter. Your own army goes short."
          narrative: "Russia tried to keep Armenia by delivering weapons from its own stocks"
          do:
            - shift: {readiness: ARM, by: 0.08}
            - shift: {readiness: RUS, by: -0.03}
            - shift: {grievance_with: [ARM, CSTO], by: -0.15}
            - shift: {dependence: [ARM, RUS], by: 0.05}
      gas:
        title: "Cut its gas"
        icon: money
        order: {kind: press, option: gas_cut, whom: ARM, value: 0.5}
        works:
          says: "Armenia learns what depending on you means, and resents it."
          home: 2
          do:
            - shift: {opinion: [ARM, CSTO], by: -0.1}
    leave: {says: "Your ambassador writes another report.", trust: -4}

  the-cook-turns-round:
    bookmark: bloody-january
    seats: [RUS]
    meter: home
    at: 2023-06-25
    if: "fired(wagner_2023)"
    presumes: "fact(alliance) and fact(allies)"
    place: Rostov-on-Don
    speaker: {office: chief of staff, line: "He had two hundred kilometres to go. The road is very good."}
    title: "After the mutiny"
    text: >-
      The Wagner mercenaries took Rostov and drove towards Moscow. Their chief, once your caterer, still has 25,000 men. Belarus
      is willing to take them off your hands, and will not let you forget it.
    stake: "Your authority, at home and among allies"
    answers:
      minsk:
        title: "Let them go to Belarus"
        icon: talk
        works:
          says: "Russia is calmer. You owe Minsk a great deal, and your allies have seen you bargain."
          narrative: "Russia let the Wagner mutineers go to Belarus"
          home: -4
          do:
            - shift: {debt: [RUS, BLR], by: 0.35}
            - shift: {credibility: CSTO, by: -0.04}
            - shift: {stability: RUS, by: 0.03}
      contract:
        title: "Buy his men, one contract at a time"
        icon: money
        costs: {treasury: 3}
        works:
          says: "Your army gains hardened soldiers, at their price."
          narrative: "Russia bought the Wagner mutineers over to its army"
          do:
            - shift: {readiness: RUS, by: 0.04}
            - shift: {stability: RUS, by: 0.02}
      clause:
        title: "Demand an end to the allies' veto on troops"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council. Kazakhstan does not want your quarrels."
          narrative: "Russia, shaken by the mutiny, demanded an end to the allies' veto on troops"
          home: 2
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {votes: {use_of_force: majority}}}
            - shift: {grievance: [KAZ, RUS], by: 0.08}
    leave: {says: "Ministers will let them go to Belarus.", answer: minsk}

  an-army-with-time:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: trust
    at: 2022-03-01
    if: "flag(no-order-of-february) and member(ARM, CSTO)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: commander}
    title: "An army with time to spare"
    text: >-
      The army that did not invade Ukraine is home, trained and idle. The staff proposes to use it on the alliance: a brigade on
      Armenia's border, or joint drills with everybody. The finance ministry proposes to stop paying for it.
    stake: "What peace is good for"
    answers:
      armenia:
        title: "Guard Armenia's border"
        icon: arms
        costs: {treasury: 3, influence: 1}
        works:
          says: "Armenia is readier and trusts the alliance more. Baku is warier, and hostile."
          narrative: "Russia sent a brigade of its idle army to guard Armenia's border"
          do:
            - shift: {boldness: AZE, by: -0.3}
            - shift: {readiness: ARM, by: 0.06}
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {credibility: CSTO, by: 0.06}
            - shift: {affinity: [RUS, AZE], by: -0.2, lasting: true}
            - shift: {engaged: RUS, by: 0.05}
      drills:
        title: "Train the joint force properly"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "The allied contingents work much better together."
          narrative: "Russia set its idle army to training the joint force"
          do:
            - shift: {interoperability: CSTO, by: 0.12}
            - shift: {credibility: CSTO, by: 0.04}
      save:
        title: "Cut the budget and raise pensions"
        icon: money
        costs: {treasury: -2}
        works:
          says: "Pensioners are pleased. The army is less ready."
          narrative: "Russia cut its army's budget to raise pensions"
          home: 4
          do:
            - shift: {readiness: RUS, by: -0.06}
    leave: {says: "Ministers will cut the budget and raise pensions.", answer: save}

  the-line-in-the-donbas:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: threat
    since: 2022-07-01
    if: "flag(no-order-of-february) and disputed(RUS, UKR) and not at_war(RUS, UKR)"
    presumes: "fact(alliance) and fact(allies)"
    place: edge
    speaker: {office: foreign minister}
    title: "The line in the Donbas"
    text: >-
      There was no invasion, but the old front in the Donbas still ties down your troops and worries your allies. Paris and Berlin
      propose a withdrawal of heavy guns. Your nationalists want the two republics recognised by the whole alliance.
    stake: "A frozen war, and nervous allies"
    answers:
      guns:
        title: "Pull back the guns"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Relations with Kyiv thaw a little. Your army is freer, and Kazakhstan calmer."
          narrative: "Russia pulled its heavy guns back from the front in the Donbas"
          home: -5
          do:
            - shift: {affinity: [RUS, UKR], by: 0.25, lasting: true}
            - shift: {engaged: RUS, by: -0.06}
            - shift: {opinion: [KAZ, CSTO], by: 0.06}
            - shift: {affinity: [KAZ, RUS], by: 0.05}
      recognise:
        title: "Ask the allies to recognise the republics"
        icon: law
        costs: {influence: 1}
        works:
          says: "Your request is before the council. Kazakhstan thinks of its own north."
          narrative: "Russia asked its allies to recognise the Donbas republics"
          home: 5
          do:
            - propose: {organisation: CSTO, by: RUS, about: RUS, names: UKR}
            - shift: {grievance: [KAZ, RUS], by: 0.15}
    leave: {says: "The line stays, and so does the shelling.", threat: 3}

  # Kyrgyzstan
  a-hundred-and-fifty-men:
    bookmark: bloody-january
    seats: [KGZ]
    meter: trust
    until: 2022-01-31
    opens: true
    if: "crisis_open(kazakhstan_2022) and member(KGZ, CSTO) and member(KAZ, CSTO)"
    presumes: "fact(alliance)"
    place: Bishkek
    speaker:
      office: president
      title: "Deputy of the opposition"
      line: "In June 2010 nobody flew. I was there. I have a question."
    title: "Soldiers against neighbours?"
    text: >-
      Kazakhstan is in revolt, and the alliance may want your soldiers there. Protesters outside parliament recall 2010, when you
      asked for help and got none. But your trade runs through Kazakhstan, and its government will remember this week.
    stake: "A favour from your richest neighbour"
    answers:
      station:
        title: "Put a company on alert, and tell Kazakhstan"
        icon: pledge
        works:
          says: "Your troops are readier to move. Kazakhstan owes you a favour."
          narrative: "Kyrgyzstan put a company on alert for Kazakhstan"
          home: -5
          do:
            - shift: {debt: [KAZ, KGZ], by: 0.3}
            - shift: {readiness: KGZ, by: 0.04}
      debate:
        title: "Let parliament debate it at length"
        icon: home
        works:
          says: "Your people approve. Kazakhstan resents the speeches, and your troops stand down."
          narrative: "Kyrgyzstan let its parliament talk out a request for troops for Kazakhstan"
          home: 4
          do:
            - shift: {grievance: [KAZ, KGZ], by: 0.2}
            - shift: {opinion: [KGZ, CSTO], by: -0.05}
            - shift: {readiness: KGZ, by: -0.03}
      buses:
        title: "Send buses for your own citizens"
        icon: aid
        costs: {treasury: 1}
        works:
          says: "Your people come home. Kazakhstan notes whom you chose to rescue."
          narrative: "Kyrgyzstan sent buses to Kazakhstan for its own citizens, instead of troops"
          home: 3
          do:
            - shift: {grievance: [KAZ, KGZ], by: 0.05}
            - shift: {stability: KGZ, by: 0.02}
    leave: {says: "Ministers will let parliament debate it at length.", answer: debate}

  a-pump-at-golovnoi:
    bookmark: bloody-january
    seats: [KGZ]
    meter: threat
    since: 2022-02-01
    until: 2022-08-31
    opens: true
    if: "disputed(KGZ, TJK) and not at_war(KGZ, TJK)"
    place: Batken
    speaker: {office: commander, line: "Four cameras, one pump. Each films the other camera."}
    title: "The water intake at Golovnoi"
    text: >-
      Last April dozens of your people died in a clash with Tajikistan over this sluice. Both sides are digging in again. Sharing
      it would anger Batken but open the way to a border treaty. Turkish drones would prepare you for the next round.
    stake: "Prepare for peace, or for war"
    answers:
      pump:
        title: "Offer to run the sluice jointly"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Relations with Dushanbe improve. A border treaty has become thinkable."
          narrative: "Kyrgyzstan offered to run a disputed sluice jointly with Tajikistan"
          home: -4
          threat: -4
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.22, lasting: true}
      drones:
        title: "Buy drones in Ankara"
        icon: arms
        costs: {treasury: 3}
        works:
          says: "Your army is much readier, and closer to Turkey. Dushanbe is alarmed."
          narrative: "Kyrgyzstan bought Turkish drones against Tajikistan"
          home: 3
          do:
            - shift: {readiness: KGZ, by: 0.12}
            - shift: {affinity: [KGZ, TUR], by: 0.12, lasting: true}
            - shift: {affinity: [KGZ, TJK], by: -0.1}
      fifth:
        title: "Ask Moscow to warn Dushanbe"
        icon: talk
        costs: {influence: 1}
        promise: {to: RUS, give: support, months: 12}
        works:
          says: "Dushanbe is more cautious. In return you have promised to back Russia's next motion."
          narrative: "Kyrgyzstan promised Moscow its vote in return for a warning to Tajikistan"
          do:
            - shift: {boldness: TJK, by: -0.15}
    leave: {says: "Both sides go on digging.", threat: 4}

  ninety-per-cent-of-a-border:
    bookmark: bloody-january
    seats: [KGZ]
    meter: threat
    since: 2022-06-01
    opens: true
    if: "disputed(KGZ, TJK) and affinity(KGZ, TJK) > 0.17 and not at_war(KGZ, TJK)"
    place: Batken
    speaker: {office: envoy, of: TJK}
    title: "A border treaty within reach"
    text: >-
      Relations with Tajikistan are good enough to draw the border at last. It would mean swapping villages and sharing the road
      to Vorukh. Governments here have fallen over less, and Dushanbe may still refuse.
    stake: "Peace, for a few villages"
    answers:
      half:
        title: "Offer the swap"
        icon: law
        costs: {influence: 2}
        chance: judged
        works:
          says: "The border is settled, and the dispute with Tajikistan is over. Batken calls you a traitor."
          narrative: "Kyrgyzstan settled its border with Tajikistan by an exchange of villages"
          home: -10
          do:
            - settle: {between: [KGZ, TJK]}
            - cancel: {event: kyrgyz_tajik_sept_2022}
            - shift: {affinity: [KGZ, TJK], by: 0.3, lasting: true}
            - shift: {cohesion: CSTO, by: 0.05}
        fails:
          says: "Dushanbe wants more. The dispute stays open."
          narrative: "Tajikistan rejected a Kyrgyz offer to exchange villages"
          home: -4
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.05}
      buy:
        title: "Offer it, and rehouse every family"
        icon: money
        costs: {influence: 2, treasury: 4}
        chance: judged
        works:
          says: "The dispute with Tajikistan is over. The families took their doors with them."
          narrative: "Kyrgyzstan settled its border with Tajikistan, and rehoused the families that had to move"
          home: -3
          do:
            - settle: {between: [KGZ, TJK]}
            - cancel: {event: kyrgyz_tajik_sept_2022}
            - shift: {affinity: [KGZ, TJK], by: 0.3, lasting: true}
            - shift: {cohesion: CSTO, by: 0.05}
        fails:
          says: "Dushanbe wants more. The dispute stays open, and the money is spent."
          narrative: "Tajikistan rejected a Kyrgyz offer to exchange villages and rehouse their people"
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.05}
      whole:
        title: "Give up not one metre"
        icon: home
        works:
          says: "Batken cheers. Dushanbe concludes that talking is useless."
          narrative: "{leader} refused to give Tajikistan a metre of the disputed border"
          home: 4
          do:
            - shift: {affinity: [KGZ, TJK], by: -0.15, lasting: true}
            - shift: {boldness: TJK, by: 0.08}
    leave: {says: "Ministers will give up not one metre.", answer: whole}

  a-classroom-without-a-wall:
    bookmark: bloody-january
    seats: [KGZ]
    meter: threat
    at: 2022-09-15
    if: "crisis_open(kyrgyz_tajik_sept_2022)"
    place: Batken
    speaker: {office: commander}
    title: "Batken under fire"
    text: >-
      Tajik armour has crossed the border, and Batken is being shelled. Volunteers are gathering in Bishkek and demanding rifles.
      They would strengthen the line and make the fighting harder to stop. Your villagers need buses.
    stake: "Villages, and the peace afterwards"
    answers:
      arm:
        title: "Arm the volunteers"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "2,000 volunteers join the line. The fighting grows fiercer."
          narrative: "Kyrgyzstan armed 2,000 volunteers for Batken"
          home: 4
          do:
            - enlist: {of: kyrgyz_tajik_sept_2022, men: 2000}
            - intensify: {of: kyrgyz_tajik_sept_2022, by: 0.1}
            - shift: {affinity: [KGZ, TJK], by: -0.15}
      evacuate:
        title: "Evacuate, and fire only in reply"
        icon: aid
        costs: {treasury: 1}
        works:
          says: "The fighting slackens, and talks stay possible. The volunteers call you a coward."
          narrative: "Kyrgyzstan evacuated the villages of Batken and fired only in reply"
          home: -4
          do:
            - intensify: {of: kyrgyz_tajik_sept_2022, by: -0.2}
            - shift: {affinity: [KGZ, TJK], by: 0.1}
    leave: {says: "Ministers will evacuate, and fire only in reply.", answer: evacuate}

  an-exercise-on-monday:
    bookmark: bloody-january
    seats: [KGZ]
    meter: trust
    at: 2022-10-07
    if: "fired(kyrgyz_tajik_sept_2022) and member(TJK, CSTO) and member(KGZ, CSTO)"
    presumes: "fact(alliance)"
    place: Balykchy
    speaker: {office: secretary general, line: "The exercise is called Indestructible Brotherhood."}
    title: "Indestructible Brotherhood"
    text: >-
      Next week you are to host the alliance's exercise, Indestructible Brotherhood. Among the guests is the Tajik army, which was
      here three weeks ago without an invitation. Batken is still burying its dead.
    stake: "Your place in the alliance"
    answers:
      cancel:
        title: "Refuse to host it"
        icon: home
        works:
          says: "Your people approve. You are further from the alliance, and Moscow resents it."
          narrative: "Kyrgyzstan refused to host an allied exercise that would include the Tajik army"
          home: 6
          do:
            - shift: {grievance_with: [KGZ, CSTO], by: 0.2}
            - shift: {opinion: [KGZ, CSTO], by: -0.1}
            - shift: {interoperability: CSTO, by: -0.04}
            - shift: {grievance: [RUS, KGZ], by: 0.1}
      host:
        title: "Offer to host it all the same"
        icon: pledge
        works:
          says: "Moscow owes you a favour, and Dushanbe is less hostile. Batken will not forgive it."
          narrative: "Kyrgyzstan agreed to host an allied exercise with the Tajik army that had just attacked it"
          home: -7
          do:
            - shift: {debt: [RUS, KGZ], by: 0.3}
            - shift: {interoperability: CSTO, by: 0.04}
            - shift: {affinity: [KGZ, TJK], by: 0.12}
      clause:
        title: "Demand peacekeepers for such quarrels"
        if: "not troops_allowed(CSTO, quarrel)"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council. Dushanbe knows whom you mean."
          narrative: "Kyrgyzstan demanded peacekeepers for quarrels between members"
          home: 2
          do:
            - propose_amendment: {organisation: CSTO, by: KGZ, set: {in_case_of: {quarrel: peacekeepers}}}
            - shift: {grievance: [TJK, KGZ], by: 0.1}
    leave: {says: "Ministers will refuse to host it.", answer: cancel}

  parcels-from-moscow:
    bookmark: bloody-january
    seats: [KGZ]
    meter: home
    since: 2022-04-01
    if: "crisis_open(ukraine_2022)"
    place: Osh
    speaker: {office: envoy, title: "Postwoman in a village", line: "I used to bring money. Now some of it comes with a uniform."}
    title: "Your workers in Russia's war"
    text: >-
      A million Kyrgyz work in Russia, and their wages are nearly a third of your economy. Russian recruiters now offer them a
      passport for a year at the front. The first coffin has come home as freight.
    stake: "Lives, or remittances"
    answers:
      warn:
        title: "Prosecute those who enlist"
        icon: law
        works:
          says: "Mothers thank you. Moscow resents it."
          narrative: "Kyrgyzstan began to prosecute citizens who enlisted in Russia's army"
          home: 4
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.18}
            - shift: {affinity: [KGZ, USA], by: 0.06}
            - shift: {opinion: [KGZ, CSTO], by: -0.04}
      work:
        title: "Pay for jobs in the south"
        icon: money
        costs: {treasury: 3}
        works:
          says: "Some workers come home. You depend less on Russia."
          narrative: "Kyrgyzstan paid for jobs at home to keep its migrants out of Russia's army"
          home: 2
          do:
            - shift: {dependence: [KGZ, RUS], by: -0.08}
            - shift: {stability: KGZ, by: 0.02}
      quiet:
        title: "Look the other way"
        icon: talk
        works:
          says: "Moscow owes you a favour. The families have noticed your silence."
          narrative: "Kyrgyzstan kept silent while Russia recruited its migrants for the front"
          home: -4
          do:
            - shift: {debt: [RUS, KGZ], by: 0.2}
    leave: {says: "Ministers will look the other way.", answer: quiet}

  a-lake-for-a-border:
    bookmark: bloody-january
    seats: [KGZ]
    meter: home
    since: 2022-10-15
    until: 2023-01-30
    opens: true
    if: "disputed(KGZ, UZB)"
    place: Uzgen
    speaker: {office: envoy, title: "Farmer by the reservoir", line: "We dug it. They drink from it. Now they own it?"}
    title: "A reservoir for a border"
    text: >-
      Uzbekistan offers to settle the whole border: it gets the Kempir-Abad reservoir, and you get four times as much pasture. The
      villages by the water are protesting, and the opposition has joined them.
    stake: "One neighbour fewer to fear"
    answers:
      jail:
        title: "Sign, and jail the protest leaders"
        icon: law
        works:
          says: "The dispute with Uzbekistan is over. Washington asks about the prisoners."
          narrative: "Kyrgyzstan ceded a reservoir to settle its border with Uzbekistan, and jailed those who protested"
          home: -8
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [KGZ, UZB], by: 0.2, lasting: true}
            - shift: {affinity: [KGZ, USA], by: -0.06}
      fish:
        title: "Sign, and compensate the villages"
        icon: money
        costs: {treasury: 3}
        works:
          says: "The dispute with Uzbekistan is over. Two inspectors will count the fish."
          narrative: "Kyrgyzstan ceded a reservoir to settle its border with Uzbekistan, and compensated the villages"
          home: -2
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [KGZ, UZB], by: 0.2, lasting: true}
      map:
        title: "Refuse to sign"
        icon: home
        works:
          says: "The villages cheer. Tashkent resents it."
          narrative: "Kyrgyzstan refused to cede a reservoir for a border treaty with Uzbekistan"
          home: 5
          do:
            - shift: {affinity: [KGZ, UZB], by: -0.25, lasting: true}
            - shift: {grievance: [UZB, KGZ], by: 0.25}
    leave: {says: "Ministers will sign, and jail the protest leaders.", answer: jail}

  who-opens-the-gate-at-kant:
    bookmark: bloody-january
    seats: [KGZ]
    meter: trust
    since: 2023-02-01
    opens: true
    if: "base_open(kant)"
    presumes: "fact(alliance)"
    place: Kant
    speaker: {office: ambassador, of: RUS}
    title: "The air base at Kant"
    text: >-
      Russia wants more land for its air base at Kant, and a joint air defence, and offers to write off debt. Some deputies ask
      what the base has ever done for Kyrgyzstan. Without it, much less would hold you in the alliance.
    stake: "Russia's foothold in your country"
    answers:
      enlarge:
        title: "Grant the land and the air defence"
        icon: pledge
        costs: {treasury: -2}
        works:
          says: "The joint air defence is stronger. You depend more on Moscow, and it owes you."
          narrative: "Kyrgyzstan let Russia enlarge its base at Kant"
          home: -3
          do:
            - shift: {dependence: [KGZ, RUS], by: 0.08}
            - shift: {air_defence: CSTO, by: 0.08}
            - shift: {debt: [RUS, KGZ], by: 0.2}
            - shift: {grievance_with: [KGZ, CSTO], by: -0.1}
      rent:
        title: "Triple the rent"
        icon: money
        costs: {treasury: -3}
        works:
          says: "You have the money. Moscow resents it."
          narrative: "Kyrgyzstan tripled Russia's rent for Kant"
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.2}
      close:
        title: "Close the base"
        icon: law
        costs: {influence: 3}
        works:
          says: "Kant is closed. You are freer of Russia, and can expect little from it."
          narrative: "Kyrgyzstan closed the Russian air base at Kant"
          home: 4
          do:
            - base: {base: kant, state: close}
            - shift: {grievance: [RUS, KGZ], by: 0.45}
            - shift: {affinity: [KGZ, RUS], by: -0.25, lasting: true}
            - shift: {dependence: [KGZ, RUS], by: -0.1}
            - shift: {affinity: [KGZ, CHN], by: 0.08, lasting: true}
    leave: {says: "Ministers will grant the land and the air defence.", answer: enlarge}

  a-railway-after-twenty-six-years:
    bookmark: bloody-january
    seats: [KGZ]
    meter: home
    since: 2022-09-01
    if: "affinity(KGZ, CHN) > 0"
    place: capital
    speaker: {office: envoy, of: CHN}
    title: "A railway from China"
    text: >-
      After a quarter of a century of talks, China is ready to build a railway across your mountains to Uzbekistan, bypassing
      Russia. You cannot afford your share. Beijing would lend it, and it already holds much of your debt.
    stake: "Which giant you depend on"
    answers:
      borrow:
        title: "Borrow, and build"
        icon: pledge
        works:
          says: "You depend less on Russia and much more on China. Moscow has noticed."
          narrative: "Kyrgyzstan borrowed from China to build a railway that bypassed Russia"
          home: 3
          do:
            - shift: {dependence: [KGZ, CHN], by: 0.15}
            - shift: {dependence: [KGZ, RUS], by: -0.1}
            - shift: {affinity: [KGZ, CHN], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.08}
      gold:
        title: "Pay your share from the gold mine"
        icon: money
        costs: {treasury: 4}
        works:
          says: "The treasury pays. You depend less on Russia, and owe China nothing new."
          narrative: "Kyrgyzstan paid with its gold for a railway to China that bypassed Russia"
          home: 2
          do:
            - shift: {dependence: [KGZ, RUS], by: -0.08}
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
      wait:
        title: "Order another feasibility study"
        icon: talk
        works:
          says: "Moscow is obliged to you. Beijing is tired of you."
          narrative: "Kyrgyzstan pleased Moscow by shelving a railway to China"
          home: -2
          do:
            - shift: {debt: [RUS, KGZ], by: 0.15}
            - shift: {affinity: [KGZ, CHN], by: -0.08}
    leave: {says: "Ministers will order another feasibility study.", answer: wait}

  the-sun-looks-like-a-sunflower:
    bookmark: bloody-january
    seats: [KGZ]
    meter: home
    since: 2023-09-01
    until: 2023-12-31
    minor: true
    place: Bishkek
    speaker: {office: president, title: "Speaker of the parliament", line: "A sunflower turns with the sun. We turn as well."}
    title: "The sun looks like a sunflower"
    text: >-
      On your flag the sun has wavy rays. A deputy has found that it looks like a sunflower, and that this is why the country
      always turns with somebody. With straight rays it would at last become independent. A tailor has offered to change all
      flags, at cost price.
    stake: "Forty rays"
    answers:
      straight:
        title: "Straighten the rays"
        icon: law
        costs: {treasury: 1}
        works:
          says: "They are straight. Strangers take it for a cogwheel."
          narrative: "Kyrgyzstan straightened the rays of the sun on its flag"
          home: 3
      tailor:
        title: "Sell the tailor the contract"
        icon: money
        costs: {treasury: -1}
        works:
          says: "The treasury gains. The tailor turns out to be the deputy's brother."
          narrative: "Kyrgyzstan sold the contract for its redesigned flag to a deputy's brother"
          home: -3
    leave: {says: "Parliament debates it until spring.", home: -1}

  # Armenia
  four-in-the-morning:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    meter: trust
    until: 2022-01-31
    opens: true
    if: "crisis_open(kazakhstan_2022) and member(ARM, CSTO) and member(KAZ, CSTO) and chairs(ARM, CSTO)"
    presumes: "fact(alliance)"
    place: Yerevan
    speaker: {office: secretary general, line: "You chair us. It is your signature, and their aircraft."}
    title: "You are in the chair"
    text: >-
      Kazakhstan is in revolt, and you chair the alliance. If Kazakhstan asks for troops, you must announce the answer. You came
      to power through street protests, and the alliance has never sent you a soldier. This is the moment to name a price.
    stake: "A favour to call in when you are attacked"
    answers:
      sign:
        title: "Sign a pledge of support to Kazakhstan"
        icon: pledge
        works:
          says: "Kazakhstan and Russia owe you a favour. Your own voters are ashamed of you."
          narrative: "{leader} pledged Armenia's support to Kazakhstan's government"
          home: -5
          do:
            - shift: {debt: [KAZ, ARM], by: 0.3}
            - shift: {debt: [RUS, ARM], by: 0.15}
      minutes:
        title: "Demand troops for border attacks too"
        if: "not troops_allowed(CSTO, border)"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council. Kazakhstan dislikes your timing."
          narrative: "Armenia used the crisis in Kazakhstan to demand allied troops for border attacks too"
          do:
            - propose_amendment: {organisation: CSTO, by: ARM, set: {in_case_of: {border: force}}}
            - shift: {grievance: [KAZ, ARM], by: 0.08}
      ask:
        title: "Call it Kazakhstan's internal affair"
        icon: talk
        works:
          says: "Armenians enjoy the revenge. Kazakhstan and Moscow will remember it."
          narrative: "{leader} called the unrest Kazakhstan's internal affair"
          home: 5
          do:
            - shift: {grievance: [KAZ, ARM], by: 0.25}
            - shift: {grievance: [RUS, ARM], by: 0.1}
            - shift: {opinion: [ARM, CSTO], by: -0.05}
    leave: {says: "Ministers will sign a pledge of support to Kazakhstan.", answer: sign}

  five-principles:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    meter: threat
    since: 2022-03-01
    until: 2022-08-31
    opens: true
    if: "disputed(ARM, AZE) and not crisis_open(karabakh_2020) and not crisis_open(armenia_sept_2022) and fired(karabakh_2020)"
    place: capital
    speaker: {office: foreign minister}
    title: "Baku's five principles"
    text: >-
      Azerbaijan proposes a peace in which each side recognises the other's territory. That means Karabakh is theirs. A border
      commission would be the first step. Your generals distrust Baku, and would rather deter it.
    stake: "Prepare for peace, or for war"
    answers:
      commission:
        title: "Accept them as a basis for talks"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Relations with Baku improve, and a treaty is thinkable. The opposition pitches tents."
          narrative: "{leader} accepted Azerbaijan's principles as a basis for peace talks"
          home: -6
          threat: -4
          do:
            - shift: {affinity: [ARM, AZE], by: 0.3, lasting: true}
            - shift: {boldness: AZE, by: -0.05}
      dig:
        title: "Refuse, and fortify the heights"
        icon: arms
        costs: {treasury: 3}
        works:
          says: "Your army is much readier for the attack that it expects."
          narrative: "Armenia rejected Azerbaijan's principles for peace, and fortified the heights"
          home: 2
          do:
            - shift: {readiness: ARM, by: 0.1}
            - shift: {affinity: [ARM, AZE], by: -0.05}
      moscow:
        title: "Leave the talks to Moscow"
        icon: pledge
        works:
          says: "Moscow is obliged to you, and you depend on it more. Baku is losing patience."
          narrative: "Armenia left its talks with Azerbaijan to Moscow"
          do:
            - shift: {debt: [RUS, ARM], by: 0.2}
            - shift: {dependence: [ARM, RUS], by: 0.06}
            - shift: {boldness: AZE, by: 0.05}
    leave: {says: "Ministers will leave the talks to Moscow.", answer: moscow}

  the-treaty-on-the-table:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    meter: threat
    since: 2022-08-01
    until: 2023-09-01
    opens: true
    if: >-
      disputed(ARM, AZE) and affinity(ARM, AZE) > -0.65 and not crisis_open(armenia_sept_2022) and not crisis_open(karabakh_2020)
    place: capital
    speaker: {office: foreign minister}
    title: "Peace, without Karabakh"
    text: >-
      The talks have produced a draft. Armenia's own border would be recognised; Karabakh would be Azerbaijan's, with promises for
      its Armenians. Signing could bring down your government, and Baku may yet raise its price.
    stake: "Your border, or Karabakh"
    answers:
      sign:
        title: "Offer to sign"
        icon: law
        costs: {influence: 3}
        chance: 0.6
        works:
          says: "The dispute is over, and Karabakh passes to Azerbaijan. You need Russia less. Yerevan is in uproar."
          narrative: "{leader} signed a peace that left Karabakh to Azerbaijan, and Yerevan erupted"
          home: -18
          do:
            - ceasefire: {between: [ARM, AZE]}
            - settle: {between: [ARM, AZE]}
            - cancel: {event: armenia_sept_2022}
            - cancel: {event: karabakh_2023}
            - occupy: {piece: AZ-KARABAKH, by: AZE}
            - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
            - shift: {affinity: [ARM, AZE], by: 0.4, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.12}
            - shift: {stability: ARM, by: -0.05}
        fails:
          says: "Baku now wants a corridor as well. There is no treaty, and your offer has leaked."
          narrative: "{leader} offered to give up Karabakh for peace, but Baku demanded a corridor as well"
          home: -7
          do:
            - shift: {boldness: AZE, by: 0.05}
      refuse:
        title: "Refuse to abandon Karabakh"
        icon: home
        works:
          says: "The country rallies to you. Baku concludes that force is quicker."
          narrative: "{leader} refused a peace that would have abandoned Karabakh"
          home: 5
          do:
            - shift: {affinity: [ARM, AZE], by: -0.2, lasting: true}
            - shift: {boldness: AZE, by: 0.1}
    leave: {says: "Ministers will refuse to abandon Karabakh.", answer: refuse}

  jermuk-in-the-night:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    meter: threat
    at: 2022-09-13
    if: "crisis_open(armenia_sept_2022)"
    presumes: "fact(alliance) and fact(allies)"
    place: Jermuk
    speaker: {office: commander}
    title: "Jermuk under fire"
    text: >-
      Azerbaijan is shelling three of your towns and advancing on the heights above Jermuk. This is not Karabakh: it is Armenia
      itself. Whatever your allies do will take days. Washington could lean on Baku tonight, and Moscow would take offence.
    stake: "The heights, and whom you rely on"
    answers:
      dig:
        title: "Call up the reserves"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "3,000 reservists join the defence."
          narrative: "Armenia called up 3,000 reservists to defend Jermuk"
          home: -2
          do:
            - enlist: {of: armenia_sept_2022, men: 3000}
      europe:
        title: "Ask Washington to lean on Baku"
        icon: talk
        costs: {influence: 2}
        works:
          says: "The fighting slackens. You are closer to Washington, and Moscow resents it."
          narrative: "Armenia had Washington press Baku to ease its attack"
          do:
            - intensify: {of: armenia_sept_2022, by: -0.25}
            - shift: {affinity: [ARM, USA], by: 0.15, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.15}
      tea:
        title: "Offer Moscow control of the southern road"
        icon: pledge
        costs: {influence: 1}
        works:
          says: "Moscow owes you, which counts in the council. You depend on it more."
          narrative: "Armenia offered Moscow control of its southern road in the hope of help"
          home: -3
          do:
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {dependence: [ARM, RUS], by: 0.08}
    leave: {says: "Ministers will call up the reserves.", answer: dig}

  a-declaration-without-an-attacker:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    meter: trust
    at: 2022-11-21
    if: 'fired(armenia_sept_2022) and status(ARM, CSTO) == "member" and granted(armenia_sept_2022) < "peacekeepers"'
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: secretary general}
    title: "A text without an attacker"
    text: >-
      The allies are coming to Yerevan for their summit. Their draft on September's attack offers you aid and does not say who
      attacked. You can swallow that, force a vote on a text that names Azerbaijan, or tell your people what you think.
    stake: "Whether you still belong here"
    answers:
      name:
        title: "Move a text that names Azerbaijan"
        icon: law
        costs: {influence: 1}
        works:
          says: "Your text is before the council. Kazakhstan and Minsk resent having to choose."
          narrative: "Armenia moved a declaration that named Azerbaijan as the attacker"
          home: 2
          do:
            - propose: {organisation: CSTO, by: ARM, about: ARM, names: AZE, falls_short: 0.0}
            - shift: {grievance: [KAZ, ARM], by: 0.08}
            - shift: {grievance: [BLR, ARM], by: 0.08}
      swallow:
        title: "Take the aid, and keep quiet"
        icon: talk
        works:
          says: "Your army gets some equipment, and Moscow owes you. Your people feel humiliated."
          narrative: "Armenia accepted the allies' aid, and their silence on who had attacked it"
          home: -6
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {debt: [RUS, ARM], by: 0.2}
            - shift: {readiness: ARM, by: 0.04}
      denounce:
        title: "Denounce the draft on television"
        icon: home
        works:
          says: "Armenians agree with you. You are a long step closer to leaving."
          narrative: "{leader} denounced the allies on television for not naming Armenia's attacker"
          home: 6
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.1}
            - shift: {grievance: [RUS, ARM], by: 0.12}
    leave: {says: "Ministers will denounce the draft on television.", answer: denounce}

  the-road-is-shut:
    bookmark: bloody-january
    seats: [ARM]
    meter: home
    since: 2022-12-13
    until: 2023-08-31
    opens: true
    if: "disputed(ARM, AZE) and base_open(karabakh-peacekeepers) and affinity(ARM, AZE) < 0.2"
    presumes: "fact(alliance)"
    place: Lachin
    speaker: {office: minister}
    title: "The Lachin road is shut"
    text: >-
      Azerbaijan has blocked the only road to Karabakh, and Russia's peacekeepers are standing by. Bread is rationed there. Baku
      would talk if you acknowledged its borders. Your people want somebody blamed.
    stake: "The people behind the roadblock"
    answers:
      blame:
        title: "Blame Russia in public"
        icon: talk
        works:
          says: "Armenians turn against the alliance. You and Moscow resent each other."
          narrative: "{leader} publicly blamed Russia for the blockade of Karabakh"
          home: 5
          do:
            - shift: {grievance: [ARM, RUS], by: 0.2}
            - shift: {grievance: [RUS, ARM], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.1}
      concede:
        title: "Acknowledge Azerbaijan's borders"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Relations with Baku improve, and a treaty is nearer. Karabakh feels abandoned."
          narrative: "{leader} acknowledged Azerbaijan's borders in the hope of ending the blockade of Karabakh"
          home: -8
          do:
            - shift: {affinity: [ARM, AZE], by: 0.3, lasting: true}
      convoys:
        title: "Pay the Russians to carry in food"
        icon: aid
        costs: {treasury: 2}
        works:
          says: "Moscow is mollified. You depend on it for every sack of flour."
          narrative: "Armenia paid Russian peacekeepers to carry food into blockaded Karabakh"
          home: 2
          do:
            - shift: {dependence: [ARM, RUS], by: 0.05}
            - shift: {grievance: [RUS, ARM], by: -0.1}
    leave: {says: "Ministers will blame Russia in public.", answer: blame}

  paid-and-not-delivered:
    bookmark: bloody-january
    seats: [ARM]
    meter: threat
    since: 2022-10-01
    if: "crisis_open(ukraine_2022) and dependence(ARM, RUS) > 0.3"
    place: Gyumri
    speaker: {office: minister, of: RUS}
    title: "Paid for, not delivered"
    text: >-
      You paid Russia 400 million dollars for weapons, and it now needs them for its own war. Every month it sends the same
      photograph of a crate. India would deliver, if you can pay a second time.
    stake: "Who arms you"
    answers:
      delhi:
        title: "Buy again, in India"
        icon: arms
        costs: {treasury: 4}
        works:
          says: "Your army is much readier, and you depend much less on Russia."
          narrative: "Armenia bought in India the weapons that Russia had failed to deliver"
          do:
            - shift: {readiness: ARM, by: 0.1}
            - shift: {dependence: [ARM, RUS], by: -0.12}
            - shift: {grievance: [RUS, ARM], by: 0.08}
      offset:
        title: "Deduct it from your debt to Russia"
        icon: money
        costs: {treasury: -2}
        works:
          says: "You have some money back, and no guns."
          narrative: "Armenia deducted undelivered Russian weapons from its debt to Moscow"
          do:
            - shift: {readiness: ARM, by: -0.04}
            - shift: {grievance: [ARM, RUS], by: 0.1}
      remind:
        title: "Wait, and keep the receipt"
        icon: talk
        works:
          says: "Moscow owes you a favour. Your army goes short."
          narrative: "Armenia went on waiting for Russian weapons that it had paid for"
          home: -2
          do:
            - shift: {debt: [RUS, ARM], by: 0.25}
            - shift: {readiness: ARM, by: -0.03}
    leave: {says: "Ministers will wait, and keep the receipt.", answer: remind}

  blue-waistcoats-at-the-pass:
    bookmark: bloody-january
    seats: [ARM]
    meter: threat
    since: 2023-01-01
    until: 2023-10-31
    if: "fired(armenia_sept_2022) and member(ARM, CSTO) and disputed(ARM, AZE)"
    presumes: "fact(alliance)"
    place: edge
    speaker: {office: foreign minister}
    title: "Whose observers?"
    text: >-
      The European Union would keep a hundred unarmed observers on your border. The alliance offers a mission of its own.
      Moscow warns that you cannot have both.
    stake: "Binoculars, and a direction"
    answers:
      europe:
        title: "Choose the Europeans"
        icon: pledge
        works:
          says: "Baku is a little warier. You are closer to the West, and Moscow resents it."
          narrative: "Armenia chose European observers for its border over the alliance's"
          home: 3
          do:
            - shift: {boldness: AZE, by: -0.08}
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.18}
            - shift: {opinion: [ARM, CSTO], by: -0.06}
      allies:
        title: "Give the alliance another chance"
        icon: pledge
        costs: {influence: 1}
        works:
          says: "You are more firmly in the alliance, and Moscow owes you. Your voters are doubtful."
          narrative: "Armenia chose the alliance's observers for its border over Europe's"
          home: -4
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {opinion: [ARM, CSTO], by: 0.06}
            - shift: {debt: [RUS, ARM], by: 0.2}
            - shift: {credibility: CSTO, by: 0.03}
    leave: {says: "Ministers will choose the Europeans.", answer: europe}

  a-court-that-would-arrest-your-ally:
    bookmark: bloody-january
    seats: [ARM]
    meter: trust
    since: 2023-04-01
    until: 2023-12-31
    if: "crisis_open(ukraine_2022) and member(ARM, CSTO)"
    place: Moscow
    speaker: {office: ambassador, of: RUS}
    title: "The court in The Hague"
    text: >-
      Joining the International Criminal Court would let you bring cases against Azerbaijan. But the court has issued a warrant
      for Russia's president, and every member must arrest him at the airport. He likes visiting you.
    stake: "A court, or an ally"
    answers:
      join:
        title: "Ratify the statute"
        icon: law
        costs: {influence: 1}
        works:
          says: "Moscow takes it as a hostile act. You are closer to the West, and Baku is slightly warier."
          narrative: "Armenia joined the International Criminal Court, which sought to arrest Russia's president"
          home: 4
          do:
            - shift: {grievance: [RUS, ARM], by: 0.3}
            - shift: {affinity: [ARM, RUS], by: -0.15, lasting: true}
            - shift: {affinity: [ARM, USA], by: 0.1, lasting: true}
            - shift: {boldness: AZE, by: -0.05}
      later:
        title: "Leave it in committee"
        icon: talk
        works:
          says: "Moscow is mollified, and owes you a favour."
          narrative: "Armenia put off joining the International Criminal Court, to please Moscow"
          home: -3
          do:
            - shift: {debt: [RUS, ARM], by: 0.2}
            - shift: {grievance: [RUS, ARM], by: -0.1}
    leave: {says: "Ministers will leave it in committee.", answer: later}

  a-hundred-thousand-in-a-week:
    bookmark: bloody-january
    seats: [ARM]
    meter: home
    at: 2023-09-28
    if: 'outcome(karabakh_2023) == "territory_lost"'
    presumes: "fact(alliance) and fact(allies)"
    place: edge
    speaker: {office: minister}
    title: "A hundred thousand in a week"
    text: >-
      Karabakh has fallen, and its entire Armenian population is on the road to Goris. They need homes before winter. Crowds in
      Yerevan want to know who is to blame: you, or the ally whose peacekeepers watched.
    stake: "Your government, or your alliance"
    answers:
      house:
        title: "House them all, and blame nobody"
        icon: money
        costs: {treasury: 4}
        works:
          says: "It takes all that you can spare. The country is steadier."
          narrative: "Armenia housed the entire population of Karabakh"
          home: 4
          do:
            - shift: {stability: ARM, by: 0.05}
      blame:
        title: "Say that Russia failed you"
        icon: talk
        works:
          says: "The anger turns on Moscow. Very little now holds you in the alliance."
          narrative: "{leader} blamed Russia for the exodus from Karabakh"
          home: 7
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.2}
            - shift: {opinion: [ARM, CSTO], by: -0.12}
            - shift: {grievance: [RUS, ARM], by: 0.2}
            - shift: {affinity: [ARM, RUS], by: -0.12, lasting: true}
      west:
        title: "Appeal to Western donors"
        icon: aid
        costs: {treasury: -1, influence: 1}
        works:
          says: "Aid arrives. You lean more on the West and less on Russia."
          narrative: "Armenia turned to Western donors to house the refugees from Karabakh"
          do:
            - shift: {affinity: [ARM, USA], by: 0.15, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.05}
            - shift: {grievance: [RUS, ARM], by: 0.1}
    leave: {says: "Ministers will say that Russia failed you.", answer: blame}

  the-lease-of-gyumri:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    meter: trust
    since: 2021-01-01
    if: 'base_open(gyumri) and (grievance(ARM, RUS) > 0.25 or status(ARM, CSTO) != "member")'
    place: Gyumri
    speaker: {office: minister}
    title: "The base at Gyumri"
    text: >-
      Deputies ask why 3,500 Russian soldiers are stationed at Gyumri if you cannot rely on Russia. Your generals answer that the
      base is there against Turkey, and that nobody has offered to replace it.
    stake: "Your last tie to Moscow"
    answers:
      close:
        title: "Close the base"
        icon: law
        costs: {influence: 3}
        works:
          says: "The base is closed. You are far freer of Russia, and Baku is much bolder."
          narrative: "Armenia closed the Russian base at Gyumri"
          home: 6
          do:
            - base: {base: gyumri, state: close}
            - shift: {grievance: [RUS, ARM], by: 0.5}
            - shift: {affinity: [ARM, RUS], by: -0.3, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.15}
            - shift: {affinity: [ARM, USA], by: 0.15, lasting: true}
            - shift: {boldness: AZE, by: 0.2}
      guards:
        title: "Keep it, but take over the border posts"
        icon: law
        costs: {influence: 1, treasury: 1}
        works:
          says: "Your own guards stamp the passports. You depend a little less on Russia."
          narrative: "Armenia took over its border posts from Russia"
          home: 3
          do:
            - shift: {dependence: [ARM, RUS], by: -0.06}
            - shift: {grievance: [RUS, ARM], by: 0.12}
      keep:
        title: "Say that the lease stands"
        icon: pledge
        works:
          says: "Moscow is mollified. Your voters are not."
          narrative: "{leader} confirmed Russia's lease on Gyumri, despite calls to end it"
          home: -4
          do:
            - shift: {grievance: [RUS, ARM], by: -0.2}
            - shift: {debt: [RUS, ARM], by: 0.15}
    leave: {says: "Ministers will say that the lease stands.", answer: keep}
