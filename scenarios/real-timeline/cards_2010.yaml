# yaml-language-server: $schema=../scenario.schema.json
# The cards of "Four Nights in June": Kyrgyzstan, Uzbekistan and Russia, June 2010 to May 2012.
# The occasions are historical. The offers, the alternatives and the sizes of all effects are assumptions.

cards:
  osh-burns:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: threat
    until: 2010-06-30
    if: 'crisis_open(kyrgyz_june_2010)'
    opens: true
    presumes: "fact(alliance) and fact(allies)"
    place: Osh
    speaker: {office: commander, line: "I have one battalion, and two halves of a city."}
    title: "Osh burns"
    text: >-
      Kyrgyz and Uzbek crowds are killing each other in Osh, and your army cannot separate them. The treaty promises troops only
      against an attack from outside. You can ask for peacekeepers anyway, ask for equipment, or rely on your own reservists.
    stake: "Whether anybody comes to Osh"
    answers:
      call:
        title: "Ask the council for peacekeepers"
        icon: appeal
        costs: {}
        days: 0
        chance: judged
        order: {kind: appeal, option: "peacekeepers"}
        works:
          says: "The council has voted for your request."
        fails:
          says: "The council has not granted peacekeepers."
      aid:
        title: "Ask only for helicopters and fuel"
        icon: appeal
        costs: {}
        days: 0
        chance: judged
        order: {kind: appeal, option: "aid"}
        works:
          says: "The council has voted for your request."
        fails:
          says: "The council has not granted the aid."
      volunteers:
        title: "Call up reservists instead"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "2,000 reservists are in the streets. They are nearly all Kyrgyz, and Tashkent resents it."
          narrative: "Kyrgyzstan sent 2,000 reservists, nearly all ethnic Kyrgyz, into Osh"
          do:
            - enlist: {of: kyrgyz_june_2010, men: 2000}
            - shift: {grievance: [UZB, KGZ], by: 0.12}
    leave: {answer: call, says: "Ask the council for peacekeepers."}
    variants:
      - if: "troops_allowed(CSTO, revolt)"
        text: >-
          Kyrgyz and Uzbek crowds are killing each other in Osh, and your army cannot separate them. The amended charter allows
          troops in a crisis at home. You can ask for peacekeepers, ask for equipment, or rely on your own reservists.

  a-vote-in-the-ashes:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: home
    at: 2010-06-20
    if: 'outcome(kyrgyz_april_2010) == "government_fallen"'
    presumes: "fact(allies)"
    place: Bishkek
    speaker: {office: president, title: "Chair of the election board", line: "In the south we have ballot boxes, and no streets."}
    title: "A referendum in the ashes"
    text: >-
      Nobody elected your government. A referendum next week would make it lawful and create the region's first parliamentary
      republic. The south is still smoking. Moscow and Astana think that parliaments cause chaos, and advise you to wait.
    stake: "A lawful government, or your allies' approval"
    answers:
      hold:
        title: "Hold the referendum"
        icon: law
        costs: {treasury: 1}
        days: 0
        works:
          says: "Your government has gained authority and Washington's favour. Moscow and Astana disapprove."
          narrative: "{leader} held a referendum that made Kyrgyzstan a parliamentary republic"
          home: 10
          do:
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.08}
            - shift: {grievance: [KAZ, KGZ], by: 0.08}
      decree:
        title: "Postpone it and rule by decree"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Moscow and Astana are closer. Your government's authority is ebbing."
          narrative: "{leader} postponed a constitutional referendum and ruled by decree"
          home: -6
          do:
            - shift: {affinity: [KGZ, RUS], by: 0.08, lasting: true}
            - shift: {affinity: [KGZ, KAZ], by: 0.08, lasting: true}
    leave: {answer: hold, says: "Hold the referendum."}

  the-mayor-of-osh:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: home
    since: 2010-08-01
    until: 2011-06-30
    if: 'fired(kyrgyz_june_2010)'
    place: Osh
    speaker: {office: minister, title: "Mayor of Osh", line: "Your decrees have no force in the south."}
    title: "The mayor of Osh"
    text: >-
      The nationalist mayor of Osh has a boxing club, thousands of followers and no intention of obeying you. The city's Uzbeks
      are afraid of him, and Tashkent wants him gone. Removing him could set off new riots.
    stake: "Who governs the south"
    answers:
      dismiss:
        title: "Dismiss him"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Relations with Tashkent are much better. His followers make the south less stable."
          narrative: "{leader} dismissed the nationalist mayor of Osh"
          home: -3
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.18, lasting: true}
            - shift: {stability: KGZ, by: -0.05}
      keep:
        title: "Leave him in office"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The south is quieter. Tashkent resents it, and you look weak."
          narrative: "{leader} left the nationalist mayor of Osh in office"
          home: -3
          do:
            - shift: {stability: KGZ, by: 0.03}
            - shift: {grievance: [UZB, KGZ], by: 0.15}
    leave: {answer: keep, says: "Leave him in office."}

  roofs-before-october:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: home
    since: 2010-07-01
    until: 2010-12-31
    if: 'fired(kyrgyz_june_2010) and not crisis_open(kyrgyz_june_2010)'
    place: Jalal-Abad
    speaker: {office: minister, title: "Minister of Housing", line: "Two rooms each. They had eleven, and a courtyard."}
    title: "Two thousand roofs"
    text: >-
      Two thousand burnt houses, most of them Uzbek, have no roofs, and the frost comes in October. The mayor wants to clear them
      for blocks of flats. The owners sleep in the ruins to stop him. Tashkent is watching.
    stake: "Whether Osh's Uzbeks stay"
    answers:
      tents:
        title: "Hand out tents"
        icon: aid
        costs: {}
        days: 0
        works:
          says: "Families face the winter in tents. The south is less stable."
          narrative: "the burnt-out families of Osh were left to winter in tents"
          do:
            - shift: {stability: KGZ, by: -0.03}
      build:
        title: "Build two rooms for each family"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "The south is steadier, and relations with Tashkent are better."
          narrative: "Kyrgyzstan built houses for the burnt-out families of Osh"
          home: 3
          do:
            - shift: {stability: KGZ, by: 0.05}
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
      bank:
        title: "Ask Western donors to pay"
        icon: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: "The south is steadier. You are closer to Washington, which Moscow resents."
          narrative: "Kyrgyzstan rebuilt the burnt quarters of Osh with Western money"
          do:
            - shift: {stability: KGZ, by: 0.04}
            - shift: {affinity: [KGZ, USA], by: 0.06, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.06}
      flats:
        title: "Let the mayor build, for a share"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "The Uzbek quarters are being cleared. Tashkent is furious, and the south less stable."
          narrative: "the mayor of Osh was allowed to clear the burnt Uzbek quarters for blocks of flats"
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.25}
            - shift: {stability: KGZ, by: -0.04}
    leave: {answer: tents, says: "Hand out tents."}

  foreign-police-for-the-south:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: threat
    since: 2010-07-01
    until: 2010-09-30
    if: 'crisis_open(kyrgyz_police_2010)'
    opens: true
    place: Osh
    speaker: {office: commander}
    title: "Foreign police for the south?"
    text: >-
      Unrest is flaring again, and the south's Uzbeks do not trust your police. The OSCE offers 52 unarmed officers. Nationalists
      say that this is how Kosovo began. Moscow offers riot gear and instructors instead.
    stake: "Who keeps order in Osh"
    answers:
      osce:
        title: "Admit the OSCE police"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "The unrest has eased, and Washington is closer. Nationalists are marching against you."
          narrative: "Kyrgyzstan admitted unarmed OSCE police to its south"
          home: -6
          do:
            - intensify: {of: kyrgyz_police_2010, by: -0.15}
            - shift: {affinity: [KGZ, USA], by: 0.08, lasting: true}
      russia:
        title: "Take Russia's equipment"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "500 more police are equipped and on the streets. You owe Moscow a favour."
          narrative: "Kyrgyzstan took Russian riot gear instead of OSCE police"
          do:
            - enlist: {of: kyrgyz_police_2010, men: 500}
            - shift: {debt: [KGZ, RUS], by: 0.12}
            - shift: {debt: [RUS, KGZ], by: -0.12}
    leave: {answer: russia, says: "Take Russia's equipment."}

  june-arrives-in-october:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: trust
    since: 2010-09-01
    until: 2011-03-31
    if: >-
      fired(kyrgyz_june_2010) and granted(kyrgyz_june_2010) < "peacekeepers" and status(KGZ, CSTO) == "member" and in_alliance(me)
    presumes: "fact(alliance)"
    place: Bishkek
    speaker: {office: ambassador, of: RUS, line: "Better late. In Russian that is a whole sentence."}
    title: "What is the alliance for?"
    text: >-
      No allied soldier came when Osh burned. Parliament asks why you pay dues to such an alliance. Moscow, embarrassed, offers
      armoured cars if you let the matter rest. Washington suggests that you have other friends.
    stake: "Your place in the alliance"
    answers:
      cars:
        title: "Take the armoured cars"
        icon: aid
        costs: {}
        days: 0
        works:
          says: "Your forces are readier. Your public thinks less of you and of the alliance."
          narrative: "{leader} forgave the alliance its absence from Osh in return for Russian armoured cars"
          home: -3
          do:
            - shift: {readiness: KGZ, by: 0.08}
            - shift: {opinion: [KGZ, CSTO], by: -0.05}
      dues:
        title: "Stop paying dues"
        icon: law
        costs: {treasury: -1}
        days: 0
        order: {kind: membership, option: "stop_dues"}
        works:
          says: "You have stopped paying. It is popular. Moscow resents it."
          home: 5
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.15}
      leave:
        title: "Give notice to leave"
        icon: law
        costs: {influence: 3}
        days: 0
        order: {kind: membership, option: "give_notice"}
        works:
          says: "You have given notice. You are much further from Moscow and closer to Washington."
          do:
            - shift: {affinity: [KGZ, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.2, lasting: true}
            - shift: {stability: KGZ, by: -0.04}
    leave: {answer: cars, says: "Take the armoured cars."}

  the-small-print:
    bookmark: four-nights-in-june
    seats: [KGZ, RUS]
    meter: trust
    since: 2010-08-01
    until: 2010-11-30
    if: >-
      fired(kyrgyz_june_2010) and not fired(amendments_2010) and member(me, CSTO) and not by_ballot(CSTO, use_of_force) and not
      troops_allowed(CSTO, revolt) and in_alliance(me)
    opens: true
    presumes: "fact(alliance)"
    place: Yerevan
    speaker:
      office: secretary general
      title: "Secretary General of the alliance"
      line: "We were not idle in June. We were reading."
    title: "The gap in the treaty"
    text: >-
      When Osh burned, the treaty allowed no troops without proof of a foreign hand. A draft for the December summit would change
      that. You can put it to the vote now, or go further and propose to end the veto. Uzbekistan opposes both.
    stake: "Who comes next time, and who can stop them"
    answers:
      now:
        title: "Propose troops for internal crises"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "Your amendment is before the council. Tashkent resents it."
          narrative: "{leader} proposed that allied troops be allowed in internal crises"
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {in_case_of: {revolt: force}}}
            - shift: {grievance: [UZB, me], by: 0.1}
      majority:
        title: "Propose majority voting on troops"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your amendment is before the council. Uzbekistan is deeply disappointed in the alliance."
          narrative: "{leader} proposed that troops be sent by majority vote"
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {votes: {use_of_force: majority}}}
            - shift: {grievance_with: [UZB, CSTO], by: 0.2}
      wait:
        title: "Wait for December"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Tashkent is a little friendlier. The alliance looks less credible."
          narrative: "{leader} left the reform of the treaty to the December summit"
          do:
            - shift: {affinity: [me, UZB], by: 0.05, lasting: true}
            - shift: {credibility: CSTO, by: -0.03}
    leave: {answer: wait, says: "Wait for December."}

  a-president-in-minsk:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: trust
    since: 2010-08-01
    until: 2011-10-31
    if: member(BLR, CSTO) and outcome(kyrgyz_april_2010) == "government_fallen" and in_alliance(me)
    peacetime: true
    presumes: "fact(allies)"
    place: Minsk
    speaker: {office: ambassador, of: BLR, line: "He is our guest. He likes the potatoes."}
    title: "Your ex-president in Minsk"
    text: >-
      The president whom you overthrew lives in a villa in Belarus, your ally, which refuses to hand him over. The families of
      those shot in April demand that you expel its ambassador. Belarus has a veto on any help for you.
    stake: "Justice, or Minsk's vote"
    answers:
      expel:
        title: "Expel the ambassador"
        icon: law
        costs: {}
        days: 0
        works:
          says: "The families are with you. Relations with Minsk are much worse."
          narrative: "Kyrgyzstan expelled the ambassador of Belarus, which sheltered its ousted president"
          home: 7
          do:
            - shift: {affinity: [KGZ, BLR], by: -0.2, lasting: true}
            - shift: {grievance: [BLR, KGZ], by: 0.2}
      drop:
        title: "Try him in his absence"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Minsk owes you a favour. The families feel betrayed."
          narrative: "Kyrgyzstan tried its ousted president in his absence rather than quarrel with Belarus"
          home: -4
          do:
            - shift: {debt: [BLR, KGZ], by: 0.2}
    leave: {answer: drop, says: "Try him in his absence."}
    variants:
      - if: "by_ballot(CSTO, use_of_force) or by_ballot(CSTO, aid)"
        text: >-
          The president whom you overthrew lives in a villa in Belarus, your ally, which refuses to hand him over. The families of
          those shot in April demand that you expel its ambassador. Belarus can be outvoted now, but you may still need its vote.

  a-finn-counts-the-dead:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: home
    since: 2011-05-01
    until: 2011-10-31
    if: 'fired(kyrgyz_june_2010)'
    place: Osh
    speaker: {office: secretary general, title: "Head of the inquiry"}
    title: "The report on Osh"
    text: >-
      An international inquiry has found that most of June's dead were Uzbeks, and that some of your soldiers handed weapons to
      the crowds. Parliament wants its Finnish chairman banned. Tashkent wants prosecutions.
    stake: "Reconciliation, or the majority's pride"
    answers:
      accept:
        title: "Accept it and prosecute"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Tashkent and Washington are closer. Your army and the nationalists resent you."
          narrative: "Kyrgyzstan accepted an international inquiry into the killings in Osh, and began prosecutions"
          home: -7
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.2, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.08, lasting: true}
            - shift: {readiness: KGZ, by: -0.03}
      ban:
        title: "Ban the chairman"
        icon: home
        costs: {}
        days: 0
        works:
          says: "The ban is popular. Tashkent resents it, and Washington has cooled."
          narrative: "Kyrgyzstan banned the chairman of the international inquiry into the killings in Osh"
          home: 5
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.15}
            - shift: {affinity: [KGZ, USA], by: -0.08, lasting: true}
    leave: {answer: ban, says: "Ban the chairman."}

  fuel-for-the-other-base:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: trust
    since: 2010-11-01
    until: 2012-05-31
    if: 'base_open(manas)'
    place: Bishkek
    speaker: {office: envoy, of: USA, title: "Colonel from Manas", line: "We pay by the gallon. To whom, this time?"}
    title: "The American base at Manas"
    text: >-
      The American air base pays a good part of your budget. Moscow wants it closed and offers to write off your debts. Washington
      offers a higher rent for a longer lease. Your last president sold both answers at once, and is now in exile.
    stake: "Choosing between two patrons"
    answers:
      close:
        title: "Close the base"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Manas is closed. Moscow owes you a large favour and sends aid. Washington has turned away."
          narrative: "Kyrgyzstan closed the American base at Manas in return for Russian aid"
          do:
            - base: {base: manas, state: close}
            - shift: {debt: [RUS, KGZ], by: 0.35}
            - pressure: {kind: aid, from: RUS, on: KGZ, strength: 0.4}
            - shift: {affinity: [KGZ, USA], by: -0.25, lasting: true}
      extend:
        title: "Extend the lease"
        icon: money
        costs: {influence: 1, treasury: -3}
        days: 0
        works:
          says: "The base stays for good, and Washington is closer. Moscow is furious."
          narrative: "Kyrgyzstan infuriated Moscow by extending the American lease on Manas"
          do:
            - cancel: {event: manas_closes_2014}
            - shift: {affinity: [KGZ, USA], by: 0.15, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.25}
      fuel:
        title: "Give Russia the fuel contract"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The base stays, on Russian fuel. You depend more on Moscow."
          narrative: "Kyrgyzstan kept the American base at Manas, but gave Russia its fuel contract"
          do:
            - shift: {dependence: [KGZ, RUS], by: 0.06, lasting: true}
            - shift: {debt: [RUS, KGZ], by: 0.08}
            - shift: {affinity: [KGZ, USA], by: -0.05, lasting: true}
    leave: {answer: fuel, says: "Give Russia the fuel contract."}

  gas-is-turned-off:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: home
    since: 2010-11-01
    until: 2012-02-29
    if: 'month >= 11 or month <= 2'
    place: Osh
    speaker: {office: minister of energy, line: "Tashkent has closed it for repairs. It is repairing us."}
    title: "No gas in Osh"
    text: >-
      Uzbekistan has cut off the south's gas over unpaid bills, in the first frost. Gazprom offers to buy your whole gas network
      for one dollar, debts included, and to deal with Tashkent itself.
    stake: "Which neighbour holds the valve"
    answers:
      pay:
        title: "Pay Tashkent"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Relations with Tashkent are better, and the south is grateful."
          narrative: "Kyrgyzstan paid Uzbekistan to restore the south's gas"
          home: 4
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
      sell:
        title: "Sell the network for a dollar"
        icon: money
        costs: {}
        days: 0
        works:
          says: "Gas is cheaper. You depend much more on Russia, and Tashkent resents the deal."
          narrative: "Kyrgyzstan sold its indebted gas network to Gazprom for one dollar"
          home: 2
          do:
            - pressure: {kind: price_discount, from: RUS, on: KGZ, strength: 0.3}
            - shift: {dependence: [KGZ, RUS], by: 0.12, lasting: true}
            - shift: {grievance: [UZB, KGZ], by: 0.08}
      coal:
        title: "Tell people to burn coal"
        icon: home
        costs: {}
        days: 0
        works:
          says: "The south is without gas, and blames you."
          narrative: "southern Kyrgyzstan was left without gas over unpaid bills"
          home: -5
          do:
            - pressure: {kind: gas_cut, from: UZB, on: KGZ, strength: 0.4}
    leave: {answer: coal, says: "Tell people to burn coal."}

  forty-seconds:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: threat
    since: 2011-01-01
    until: 2011-05-31
    place: Bishkek
    speaker: {office: commander, line: "I am inside in forty seconds. She cannot be outside."}
    title: "A siege near Bishkek"
    text: >-
      Militants have shot three policemen in the capital. Your special unit has surrounded their house; the mother of one of them
      is inside, cooking. Moscow offers a permanent team of advisers if you treat this as international terrorism.
    stake: "A war on terror, or a police matter"
    answers:
      storm:
        title: "Storm it, and take the advisers"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Nobody inside survived. Your forces are better trained, and you owe Moscow."
          narrative: "Kyrgyz forces stormed a house of militants in Bishkek, and Russian advisers followed"
          home: -4
          do:
            - shift: {readiness: KGZ, by: 0.05}
            - shift: {debt: [KGZ, RUS], by: 0.1}
            - shift: {debt: [RUS, KGZ], by: -0.1}
      bread:
        title: "Negotiate through the mother"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "People respect your patience, and the country is calmer. Moscow thinks you soft."
          narrative: "the Kyrgyz government chose to negotiate with militants besieged in Bishkek"
          home: 3
          do:
            - shift: {stability: KGZ, by: 0.03}
            - shift: {grievance: [RUS, KGZ], by: 0.05}
    leave: {answer: storm, says: "Storm it, and take the advisers."}

  trousers-by-weight:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: trust
    since: 2011-04-01
    until: 2012-05-31
    peacetime: true
    place: Bishkek
    speaker: {office: envoy, title: "Woman in container 1142", line: "I was a physicist. Now I know what a zip weighs."}
    title: "The bazaar or the customs union"
    text: >-
      Half of Central Asia buys Chinese trousers at your Dordoi bazaar. Joining Russia's customs union would ruin that trade.
      Staying out puts at risk the work permits of half a million Kyrgyz in Russia.
    stake: "Traders, or migrants"
    answers:
      join:
        title: "Ask to join the union"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "Moscow and Astana are closer, and you depend more on Russia. The traders are protesting."
          narrative: "Kyrgyzstan applied to join Russia's customs union"
          home: -5
          do:
            - shift: {affinity: [KGZ, RUS], by: 0.1, lasting: true}
            - shift: {affinity: [KGZ, KAZ], by: 0.1, lasting: true}
            - shift: {dependence: [KGZ, RUS], by: 0.08, lasting: true}
      out:
        title: "Protect the bazaar"
        icon: money
        costs: {treasury: -1}
        days: 0
        works:
          says: "You are closer to China. Moscow's restrictions are hurting your migrants."
          narrative: "Kyrgyzstan stayed out of Russia's customs union to protect its trade with China"
          home: 2
          do:
            - shift: {affinity: [KGZ, CHN], by: 0.1, lasting: true}
            - pressure: {kind: trade_ban, from: RUS, on: KGZ, strength: 0.25}
    leave: {answer: out, says: "Protect the bazaar."}

  a-line-through-vorukh:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: threat
    since: 2011-03-01
    until: 2012-05-31
    if: 'disputed(KGZ, TJK) and not at_war(KGZ, TJK)'
    place: Batken
    speaker: {office: envoy, of: TJK}
    title: "A line through Vorukh"
    text: >-
      Kyrgyz and Tajik villagers are throwing stones over a canal near Vorukh. Half of the border is unmarked, and each side has
      its own Soviet map. You can offer to swap land and share the water. Batken's deputies would call it treason.
    stake: "Stones now, or artillery in ten years"
    answers:
      swap:
        title: "Offer a land swap"
        icon: pledge
        costs: {influence: 3, treasury: 1}
        days: 14
        chance: judged
        works:
          says: "The border dispute with Tajikistan is settled. Batken is in uproar."
          narrative: "Kyrgyzstan settled its border with Tajikistan by an exchange of land"
          home: -9
          do:
            - settle: {between: [KGZ, TJK]}
            - shift: {affinity: [KGZ, TJK], by: 0.3, lasting: true}
        fails:
          says: "The dispute remains open, and Batken knows what you offered."
          narrative: "Kyrgyzstan offered Tajikistan an exchange of land, in vain"
          home: -5
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.05, lasting: true}
      road:
        title: "Build a road around Vorukh"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "The road is popular, and your troops can move faster. Dushanbe resents it."
          narrative: "Kyrgyzstan built a road around the Tajik enclave of Vorukh"
          home: 5
          do:
            - shift: {readiness: KGZ, by: 0.04}
            - shift: {grievance: [TJK, KGZ], by: 0.2}
      commission:
        title: "Leave it to the commission"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The commission meets for the fortieth time. Relations with Dushanbe are a little worse."
          narrative: "Kyrgyzstan left a quarrel over the Tajik enclave of Vorukh to a commission"
          do:
            - shift: {affinity: [KGZ, TJK], by: -0.05, lasting: true}
    leave: {answer: commission, says: "Leave it to the commission."}

  a-rent-in-arrears:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: trust
    since: 2011-12-01
    until: 2012-05-31
    if: 'base_open(kant)'
    place: Kant
    speaker: {office: commander, of: RUS, line: "Money is a detail. We have defended you for eight years."}
    title: "Four years' rent for Kant"
    text: >-
      Russia has not paid for its military sites in your country for four years. It offers to settle up if the air base at Kant
      may stay until 2032. Some of your deputies ask what the base did for Osh.
    stake: "Russia's base in your country"
    answers:
      extend:
        title: "Extend the lease"
        icon: pledge
        costs: {treasury: -2}
        days: 0
        works:
          says: "Moscow has paid, and owes you a favour. Tashkent and Washington are uneasy."
          narrative: "Kyrgyzstan extended Russia's lease on Kant in return for its arrears of rent"
          do:
            - shift: {debt: [RUS, KGZ], by: 0.2}
            - shift: {grievance: [UZB, KGZ], by: 0.08}
            - shift: {affinity: [KGZ, USA], by: -0.05, lasting: true}
      demand:
        title: "Demand the money in public"
        icon: talk
        costs: {influence: 1, treasury: -1}
        days: 0
        works:
          says: "Your boldness is popular. Moscow has paid a part, and resents it."
          narrative: "{leader} publicly demanded Russia's arrears of rent for its bases"
          home: 5
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.15}
      close:
        title: "Close the base"
        icon: law
        costs: {influence: 3}
        days: 0
        works:
          says: "Kant is closed. Relations with Moscow are much worse, with Tashkent and Washington better."
          narrative: "Kyrgyzstan closed the Russian air base at Kant"
          do:
            - base: {base: kant, state: close}
            - shift: {affinity: [KGZ, RUS], by: -0.3, lasting: true}
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.15, lasting: true}
    leave: {answer: extend, says: "Extend the lease."}

  seven-rams:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: home
    since: 2011-04-01
    until: 2011-09-30
    peacetime: true
    minor: true
    place: Bishkek
    speaker: {office: president, title: "Speaker of the parliament", line: "We have tried everything else. Well, not work."}
    title: "Seven rams"
    text: >-
      After a spring of fistfights, the deputies have sacrificed seven rams outside parliament to drive out evil spirits. The
      public has suggestions about where the evil spirits sit. The meat is still on the lawn.
    stake: "The dignity of the republic"
    answers:
      feast:
        title: "Add rice and feed the orphanages"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "It is the first thing from this parliament that anybody has liked."
          narrative: "the rams that Kyrgyz deputies had sacrificed to calm their parliament went to feed orphans"
          home: 5
      fine:
        title: "Fine the deputies for each fight"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "The fines are popular."
          narrative: "{leader} introduced fines for fistfights in the Kyrgyz parliament"
          home: 3
    leave: {answer: fine, says: "Fine the deputies for each fight."}

  a-hundred-thousand-at-the-wire:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: threat
    until: 2010-06-30
    if: 'crisis_open(kyrgyz_june_2010)'
    opens: true
    place: Andijan
    speaker:
      office: minister
      title: "Minister of Emergencies"
      line: "We have beds for ten thousand. They say thank you for each."
    title: "Uzbeks are dying in Osh"
    text: >-
      Ethnic Uzbeks are being killed across the border, and 100,000 are at your fence. Your generals could be in Osh in two hours.
      That would be an attack on an ally. Opening the border brings in people whom your police do not know.
    stake: "A war between two allies"
    answers:
      open:
        title: "Take in the refugees, and stay out"
        icon: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: "The violence has eased. Bishkek and Washington are grateful. Your own valley is less calm."
          narrative: "Uzbekistan took in 100,000 refugees from Osh, and kept its army at home"
          do:
            - intensify: {of: kyrgyz_june_2010, by: -0.08}
            - shift: {debt: [KGZ, UZB], by: 0.25}
            - shift: {affinity: [UZB, USA], by: 0.1, lasting: true}
            - shift: {stability: UZB, by: -0.03}
      seal:
        title: "Seal the border"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your side of the valley is quiet. Your people are ashamed, and Washington has cooled."
          narrative: "Uzbekistan sealed its border against the refugees from Osh"
          home: -7
          do:
            - shift: {stability: UZB, by: 0.03}
            - shift: {affinity: [UZB, USA], by: -0.08, lasting: true}
      march:
        title: "Send the army into Osh"
        icon: arms
        costs: {influence: 2, treasury: 2}
        days: 0
        works:
          says: "You are at war with Kyrgyzstan. Your people cheer. Moscow and Astana have turned against you."
          narrative: "{leader} sent the Uzbek army into Osh"
          home: 12
          do:
            - war: {from: UZB, on: KGZ, intensity: 0.5}
            - shift: {affinity: [UZB, KGZ], by: -0.5, lasting: true}
            - shift: {affinity: [UZB, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [UZB, KAZ], by: -0.2, lasting: true}
    leave: {answer: open, says: "Take in the refugees, and stay out."}

  back-by-sunday:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: trust
    at: 2010-06-22
    if: not at_war(UZB, KGZ) and answered(a-hundred-thousand-at-the-wire, open)
    place: Andijan
    speaker: {office: ambassador, of: KGZ, line: "Until Sunday they are voters. After that, refugees."}
    title: "Buses at the border"
    text: >-
      Bishkek wants the refugees back before its referendum on Sunday, and has sent buses. Your police want them gone too. Many
      have no house to return to, and the United Nations asks you to let them stay.
    stake: "A calm valley, or a good name"
    answers:
      send:
        title: "Put them on the buses"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Your valley is calmer, and Bishkek owes you. Washington is disappointed."
          narrative: "Uzbekistan sent the refugees back to Osh"
          home: -3
          do:
            - shift: {stability: UZB, by: 0.03}
            - shift: {debt: [KGZ, UZB], by: 0.12}
            - shift: {affinity: [UZB, USA], by: -0.05, lasting: true}
      keep:
        title: "Let them stay until spring"
        icon: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: "Southern Kyrgyzstan is calmer. Washington and your own people approve."
          narrative: "Uzbekistan let the refugees from Osh stay until spring"
          home: 5
          do:
            - shift: {stability: KGZ, by: 0.04}
            - shift: {affinity: [UZB, USA], by: 0.1, lasting: true}
    leave: {answer: send, says: "Put them on the buses."}

  a-dam-that-would-drown-you:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: threat
    since: 2010-07-01
    until: 2011-10-31
    if: 'disputed(TJK, UZB) and not fired(rogun_2011)'
    place: Termez
    speaker: {office: chief of staff, line: "It would be the tallest in the world. We are below it."}
    title: "The Rogun dam"
    text: >-
      Tajikistan is building the world's tallest dam on the river that waters your cotton. All its cement arrives on your railway.
      You can stop the trains, or accept an independent study and the risk that it approves the dam.
    stake: "Your water, or peace with a neighbour"
    answers:
      trains:
        title: "Stop the trains"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Tajikistan is under blockade and resents you bitterly. Your farmers approve."
          narrative: "Uzbekistan blockaded Tajikistan's railway to stop the Rogun dam"
          home: 4
          do:
            - pressure: {kind: trade_ban, from: UZB, on: TJK, strength: 0.5}
            - shift: {grievance: [TJK, UZB], by: 0.25}
      study:
        title: "Accept an independent study"
        icon: talk
        costs: {influence: 2}
        days: 0
        works:
          says: "There will be no blockade. Dushanbe is friendlier, and a treaty is possible. Farmers are worried."
          narrative: "Uzbekistan agreed to an independent study of Tajikistan's Rogun dam"
          home: -4
          do:
            - cancel: {event: rogun_2011}
            - shift: {affinity: [UZB, TJK], by: 0.15, lasting: true}
    leave: {answer: trains, says: "Stop the trains."}

  a-smelter-goes-cold:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: trust
    since: 2012-01-01
    until: 2012-05-31
    if: 'disputed(TJK, UZB)'
    opens: true
    place: Dushanbe
    speaker: {office: ambassador, of: TJK, line: "One cannot warm up aluminium again. It is a statue then."}
    title: "Gas for Tajikistan"
    text: >-
      Your gas contract with Tajikistan is ending, and China pays more. Without it, Dushanbe's one big factory stops. If you
      accepted the study of its dam, Dushanbe will now trade water guarantees for gas and settle the border too.
    stake: "Ending a twenty-year feud"
    answers:
      treaty:
        title: "Sign a treaty on gas and water"
        icon: pledge
        costs: {influence: 2, treasury: 1}
        days: 0
        if: answered(a-dam-that-would-drown-you, study)
        works:
          says: "The dispute with Tajikistan is settled. Your hawks call it weakness."
          narrative: "Uzbekistan settled its quarrels with Tajikistan in a treaty on gas and water"
          home: -4
          do:
            - settle: {between: [TJK, UZB]}
            - shift: {affinity: [UZB, TJK], by: 0.25, lasting: true}
      renew:
        title: "Renew for one year"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "Dushanbe owes you a favour. Beijing is disappointed."
          narrative: "Uzbekistan renewed Tajikistan's gas contract for a year"
          do:
            - shift: {debt: [TJK, UZB], by: 0.2}
            - shift: {affinity: [UZB, CHN], by: -0.05, lasting: true}
      china:
        title: "Sell the gas to China"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "Tajikistan is without your gas and resents you. You are closer to China."
          narrative: "Uzbekistan sold to China the gas on which Tajikistan depended"
          do:
            - pressure: {kind: gas_cut, from: UZB, on: TJK, strength: 0.6}
            - shift: {grievance: [TJK, UZB], by: 0.2}
            - shift: {affinity: [UZB, CHN], by: 0.08, lasting: true}
    leave: {answer: china, says: "Sell the gas to China."}

  troops-for-internal-crises:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: trust
    since: 2010-10-01
    until: 2010-11-30
    if: member(UZB, CSTO) and not fired(amendments_2010) and in_alliance(me)
    opens: true
    presumes: "fact(alliance)"
    place: Moscow
    speaker: {office: ambassador, of: RUS}
    title: "Troops for internal crises"
    text: >-
      In December the allies mean to allow troops for crises inside a member state, and to act without those who object. You fear
      Russian soldiers in the Fergana Valley. Until then you still have a veto. Moscow will pay for your silence.
    stake: "The alliance's biggest reform"
    answers:
      veto:
        title: "Veto the reform"
        icon: law
        costs: {influence: 3}
        days: 0
        works:
          says: "The December reform is blocked. Moscow is furious, and Bishkek and Astana resent you."
          narrative: "Uzbekistan vetoed a reform that would have allowed troops in internal crises"
          home: 4
          do:
            - cancel: {event: amendments_2010}
            - shift: {grievance: [RUS, UZB], by: 0.3}
            - shift: {grievance: [KGZ, UZB], by: 0.15}
            - shift: {grievance: [KAZ, UZB], by: 0.1}
      price:
        title: "Accept it, for a better gas price"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "Moscow is closer and owes you. Your country is more reconciled to the alliance."
          narrative: "Uzbekistan accepted the use of troops in internal crises in return for a better gas price"
          home: -4
          do:
            - shift: {affinity: [UZB, RUS], by: 0.12, lasting: true}
            - shift: {debt: [RUS, UZB], by: 0.2}
            - shift: {grievance_with: [UZB, CSTO], by: -0.15}
      absent:
        title: "Neither sign nor block it"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "You stand aside. Moscow is irritated, and your public thinks less of the alliance."
          narrative: "Uzbekistan neither signed nor blocked the reform on internal crises"
          do:
            - shift: {grievance: [RUS, UZB], by: 0.06}
            - shift: {opinion: [UZB, CSTO], by: -0.05}
    leave: {answer: absent, says: "Neither sign nor block it."}
    variants:
      - if: "troops_allowed(CSTO, revolt)"
        text: >-
          The charter already allows troops for crises inside a member state. In December the allies mean to go further, and act
          without those who object. You fear Russian soldiers in the Fergana Valley, and can still veto that reform. Moscow will
          pay for your silence.

  twenty-five-men-in-uniform:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: threat
    since: 2010-09-01
    until: 2011-01-31
    if: 'crisis_open(rasht_2010)'
    place: Dushanbe
    speaker: {office: chief of staff}
    title: "Fighting in the Rasht Valley"
    text: >-
      Islamist fighters, some of them Uzbek, have ambushed the Tajik army in the Rasht Valley. Your intelligence service knows
      their camps. Sharing that would help a government that you would like to see weakened.
    stake: "A common enemy, or an old rival"
    answers:
      share:
        title: "Share what you know"
        icon: aid
        costs: {influence: 1}
        days: 0
        works:
          says: "The insurgency is losing force. Dushanbe is friendlier and owes you."
          narrative: "Uzbekistan gave Tajikistan its intelligence on the militants in Rasht"
          do:
            - intensify: {of: rasht_2010, by: -0.15}
            - shift: {affinity: [UZB, TJK], by: 0.1, lasting: true}
            - shift: {debt: [TJK, UZB], by: 0.2}
      seal:
        title: "Close the border and watch"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your own country is more secure. Dushanbe resents you."
          narrative: "Uzbekistan closed its border and withheld what it knew of the militants in Rasht"
          do:
            - shift: {stability: UZB, by: 0.02}
            - shift: {grievance: [TJK, UZB], by: 0.12}
    leave: {answer: seal, says: "Close the border and watch."}

  a-bride-in-a-washtub:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: home
    since: 2010-09-01
    until: 2011-12-31
    if: 'fired(kyrgyz_june_2010) and not at_war(UZB, KGZ)'
    peacetime: true
    place: Kara-Suu
    speaker: {office: commander, title: "Sergeant at the bridge", line: "I have confiscated the tub. They have more tubs."}
    title: "The bridge at Kara-Suu"
    text: >-
      The valley's largest bazaar lies on both banks of a border canal, and you have kept the bridge shut since Osh. Goods now
      cross on ropes, and last week a bride crossed in a washtub. Your police like the bridge shut.
    stake: "Trade, or control"
    answers:
      open:
        title: "Open the bridge"
        icon: talk
        costs: {influence: 1, treasury: -1}
        days: 0
        works:
          says: "Kyrgyzstan is steadier and friendlier, and a border treaty is possible. Your grip is looser."
          narrative: "Uzbekistan reopened the border bridge at Kara-Suu"
          home: 4
          do:
            - shift: {affinity: [UZB, KGZ], by: 0.15, lasting: true}
            - shift: {stability: KGZ, by: 0.03}
            - shift: {stability: UZB, by: -0.03}
      shut:
        title: "Dig a ditch as well"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your grip is firmer. The closure hurts Kyrgyzstan, which resents it."
          narrative: "Uzbekistan dug a ditch along its closed border with Kyrgyzstan"
          home: -3
          do:
            - shift: {stability: UZB, by: 0.03}
            - pressure: {kind: trade_ban, from: UZB, on: KGZ, strength: 0.3}
            - shift: {grievance: [KGZ, UZB], by: 0.12}
    leave: {answer: shut, says: "Dig a ditch as well."}

  an-island-without-a-sea:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: threat
    since: 2011-06-01
    until: 2012-05-31
    if: 'disputed(KGZ, UZB) and not at_war(UZB, KGZ)'
    place: Sokh
    speaker: {office: envoy, title: "Elder from Sokh", line: "We are Uzbekistan. On clear days one can see it."}
    title: "The enclave of Sokh"
    text: >-
      Sixty thousand of your citizens live in Sokh, surrounded by Kyrgyzstan, and villagers keep blocking their only road. If you
      have reopened the bridge at Kara-Suu, Bishkek will fix the whole border. Your generals prefer armoured cars.
    stake: "A settled border, or a show of force"
    answers:
      treaty:
        title: "Trade pastures for a border treaty"
        icon: pledge
        costs: {influence: 3}
        days: 0
        if: answered(a-bride-in-a-washtub, open)
        works:
          says: "The border dispute with Kyrgyzstan is settled. Your herders resent the lost land."
          narrative: "Uzbekistan traded pastures for a border treaty with Kyrgyzstan"
          home: -6
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [UZB, KGZ], by: 0.2, lasting: true}
      armour:
        title: "Send armour into Sokh"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "The move is popular, and your generals are bolder. Bishkek resents it deeply."
          narrative: "Uzbekistan sent armour into Sokh, its enclave in Kyrgyzstan"
          home: 5
          do:
            - shift: {boldness: UZB, by: 0.15}
            - shift: {grievance: [KGZ, UZB], by: 0.25}
      wait:
        title: "Send a note of protest"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Relations with Bishkek are a little worse, and Sokh feels forgotten."
          narrative: "Uzbekistan protested at the blocking of the road to its enclave of Sokh"
          home: -2
          do:
            - shift: {affinity: [UZB, KGZ], by: -0.05, lasting: true}
    leave: {answer: wait, says: "Send a note of protest."}

  turkeys-for-a-war:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: trust
    since: 2010-09-01
    until: 2011-09-30
    peacetime: true
    presumes: "fact(alliance)"
    place: Termez
    speaker: {office: envoy, of: USA, title: "Colonel with a timetable", line: "On your line we lose the fewest turkeys."}
    title: "The railway to Afghanistan"
    text: >-
      America supplies its war in Afghanistan through Termez: cement, fuel and frozen turkeys. It wants to double the traffic, and
      will stop mentioning Andijan if you agree. Moscow wants such deals to go through the alliance.
    stake: "Your own deal, or the alliance's"
    answers:
      alone:
        title: "Deal with Washington directly"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "You are much closer to Washington. Moscow resents being bypassed."
          narrative: "Uzbekistan bypassed the alliance to double American transit to Afghanistan"
          do:
            - shift: {affinity: [UZB, USA], by: 0.18, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.12}
      joint:
        title: "Go through the alliance"
        icon: talk
        costs: {treasury: -1}
        days: 0
        works:
          says: "Moscow owes you a favour, and the alliance is more united."
          narrative: "Uzbekistan referred an American request for transit to the alliance"
          do:
            - shift: {debt: [RUS, UZB], by: 0.2}
            - shift: {cohesion: CSTO, by: 0.04}
    leave: {answer: alone, says: "Deal with Washington directly."}

  the-second-pipe:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: home
    since: 2010-10-01
    until: 2012-03-31
    peacetime: true
    place: Tashkent
    speaker: {office: minister of energy, line: "It is cold in Tashkent, and warm in Shanghai. Same gas."}
    title: "Three buyers for your gas"
    text: >-
      You have promised gas to Russia and to China, and there is not enough for both. Your own villages, which were promised it
      first, are burning dung. Somebody must go without this winter.
    stake: "Which customer you disappoint"
    answers:
      china:
        title: "Put China first"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "You are closer to China and depend less on Russia, which resents it."
          narrative: "Uzbekistan, short of gas, supplied China ahead of Russia"
          home: -3
          do:
            - shift: {affinity: [UZB, CHN], by: 0.12, lasting: true}
            - shift: {dependence: [UZB, RUS], by: -0.08, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.1}
      russia:
        title: "Put Russia first"
        icon: money
        costs: {treasury: -1}
        days: 0
        works:
          says: "Moscow owes you a favour. The villages are cold and angry."
          narrative: "Uzbekistan, short of gas, supplied Russia ahead of its own villages"
          home: -3
          do:
            - shift: {debt: [RUS, UZB], by: 0.15}
      home:
        title: "Put the villages first"
        icon: home
        costs: {treasury: 1}
        days: 0
        works:
          says: "The country is steadier and grateful. Both customers have cooled."
          narrative: "Uzbekistan, short of gas, supplied its own villages ahead of its customers"
          home: 6
          do:
            - shift: {stability: UZB, by: 0.04}
            - shift: {affinity: [UZB, RUS], by: -0.05, lasting: true}
            - shift: {affinity: [UZB, CHN], by: -0.05, lasting: true}
    leave: {answer: russia, says: "Put Russia first."}

  a-host-needs-six-signatures:
    bookmark: four-nights-in-june
    seats: [UZB, KGZ]
    meter: trust
    since: 2011-10-01
    until: 2011-11-30
    if: member(me, CSTO) and not fired(bases_rule_2011) and in_alliance(me)
    opens: true
    place: Moscow
    speaker: {office: ambassador, of: RUS}
    title: "A veto on foreign bases"
    text: >-
      Moscow wants the December summit to rule that no member may host a foreign base without the consent of all. That gives
      Russia a veto over any deal that you make with Washington. You can still block the rule.
    stake: "Who decides on bases in your country"
    answers:
      block:
        title: "Block the rule"
        icon: law
        costs: {influence: 3}
        days: 0
        works:
          says: "The rule is blocked. Washington is closer. Moscow is furious."
          narrative: "{state} blocked a rule that would have given Russia a veto on foreign bases"
          home: 3
          do:
            - cancel: {event: bases_rule_2011}
            - shift: {affinity: [me, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.25}
      accept:
        title: "Accept the rule"
        icon: pledge
        costs: {}
        days: 0
        works:
          says: "Moscow owes you a favour. Washington has cooled."
          narrative: "{state} accepted an allied veto on foreign bases"
          home: -2
          do:
            - shift: {debt: [RUS, me], by: 0.2}
            - shift: {affinity: [me, USA], by: -0.08, lasting: true}
    leave: {answer: accept, says: "Accept the rule."}

  something-with-a-battery:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: trust
    since: 2011-09-01
    until: 2012-05-31
    if: 'not base_open(k2) and affinity(UZB, USA) > 0'
    presumes: "fact(alliance)"
    place: Tashkent
    speaker: {office: envoy, of: USA, line: "We may not sell you weapons. This is a pair of glasses."}
    title: "Washington wants to return"
    text: >-
      You expelled the Americans from Khanabad in 2005. Now they are leaving Afghanistan and want the airfield back, in return for
      armoured vehicles. If the alliance has adopted its rule on bases, every member must consent.
    stake: "An American base, and Moscow's anger"
    answers:
      base:
        title: "Invite a formal request"
        icon: pledge
        costs: {influence: 2, treasury: -1}
        days: 0
        works:
          says: "Washington has asked for the base and is much closer to you. Moscow is furious."
          narrative: "Uzbekistan invited the Americans to ask for their old airfield back"
          do:
            - ask_base: {base: k2}
            - shift: {affinity: [UZB, USA], by: 0.2, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.25}
      vehicles:
        title: "Buy the vehicles, and offer no base"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "Your army is stronger. Moscow is a little jealous."
          narrative: "Uzbekistan bought American armoured vehicles, but offered no base"
          do:
            - shift: {readiness: UZB, by: 0.07}
            - shift: {grievance: [RUS, UZB], by: 0.05}
      refuse:
        title: "Refuse, and tell Moscow"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Moscow owes you a favour. Washington has cooled."
          narrative: "Uzbekistan refused the Americans their old airfield"
          do:
            - shift: {debt: [RUS, UZB], by: 0.15}
            - shift: {affinity: [UZB, USA], by: -0.1, lasting: true}
    leave: {answer: refuse, says: "Refuse, and tell Moscow."}

  a-coat-on-your-chair:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: trust
    at: 2011-12-21
    if: status(UZB, CSTO) == "member" and in_alliance(me)
    presumes: "fact(alliance)"
    place: Moscow
    speaker: {office: secretary general, line: "There is a coat on your chair. Whose is it?"}
    title: "Sign, or go"
    text: >-
      You belong to the alliance but attend none of its exercises and have not joined its force. At today's summit Belarus said
      that those who sign nothing should leave. Moscow did not disagree. Washington is ready with aid.
    stake: "Your membership"
    answers:
      all:
        title: "Join the force in full"
        icon: pledge
        costs: {influence: 2}
        days: 0
        works:
          says: "You have joined the force. Moscow is much closer and owes you. At home it is unpopular."
          narrative: "Uzbekistan, accused of half-hearted membership, joined the alliance's force in full"
          home: -7
          do:
            - sign_force: {organisation: CSTO, state: UZB}
            - shift: {affinity: [UZB, RUS], by: 0.15, lasting: true}
            - shift: {debt: [RUS, UZB], by: 0.25}
            - shift: {grievance_with: [UZB, CSTO], by: -0.2}
      go:
        title: "Ask to suspend your membership"
        icon: law
        costs: {influence: 1}
        days: 0
        order: {kind: membership, option: "suspend"}
        works:
          says: "You have asked to be suspended. You are closer to Washington and further from Moscow."
          home: 5
          do:
            - shift: {affinity: [UZB, USA], by: 0.15, lasting: true}
            - shift: {affinity: [UZB, RUS], by: -0.15, lasting: true}
      one:
        title: "Sign the paper on floods"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "You remain half in. Moscow and Minsk resent it."
          narrative: "Uzbekistan, accused of half-hearted membership, signed only a paper on floods"
          do:
            - shift: {grievance: [RUS, UZB], by: 0.08}
            - shift: {grievance: [BLR, UZB], by: 0.12}
    leave: {answer: one, says: "Sign the paper on floods."}

  they-leave-in-2014:
    bookmark: four-nights-in-june
    seats: [KGZ, UZB, RUS]
    meter: threat
    since: 2011-07-01
    until: 2012-05-31
    if: member(me, CSTO) and member(TJK, CSTO) and in_alliance(me)
    presumes: "fact(alliance)"
    place: Termez
    speaker: {office: ambassador, of: AFG, line: "They have watches. The others have time."}
    title: "America is leaving Afghanistan"
    text: >-
      Washington will withdraw from Afghanistan by 2014. Everybody expects the Taliban back at the river. Tajikistan, with the
      longest border and the least money, asks its allies to share the cost of guarding it.
    stake: "A common border, or your own"
    answers:
      share:
        title: "Help guard the Tajik border"
        icon: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: "Tajikistan's forces are readier, and it owes you. The alliance is more credible."
          narrative: "{state} helped Tajikistan to guard its Afghan border"
          do:
            - shift: {readiness: TJK, by: 0.1}
            - shift: {debt: [TJK, me], by: 0.25}
            - shift: {credibility: CSTO, by: 0.03}
      own:
        title: "Strengthen your own forces"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "Your army is readier. Dushanbe resents being left alone."
          narrative: "{state} prepared for the American withdrawal from Afghanistan by strengthening only its own army"
          do:
            - shift: {readiness: me, by: 0.05}
            - shift: {grievance: [TJK, me], by: 0.08}
      wait:
        title: "Call a conference"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The conference has expressed concern. Tajikistan is disappointed in the alliance."
          narrative: "{state} answered Tajikistan's plea for help on the Afghan border with a conference"
          do:
            - shift: {grievance_with: [TJK, CSTO], by: 0.1}
    leave: {answer: wait, says: "Call a conference."}

  nine-hundred-guests:
    bookmark: four-nights-in-june
    seats: [UZB]
    meter: home
    since: 2010-09-01
    until: 2012-05-31
    peacetime: true
    minor: true
    place: Samarkand
    speaker: {office: envoy, title: "Father of four daughters", line: "For the first I sold the car. The fourth is nineteen."}
    title: "Nine hundred wedding guests"
    text: >-
      A respectable wedding means plov for nine hundred, three singers and five years of debt. Everybody longs to hold a smaller
      one, and nobody dares to be first. The elders beg you to forbid large weddings.
    stake: "Every father's savings"
    answers:
      limit:
        title: "Limit weddings to 200 guests"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "Fathers complain loudly, and are secretly grateful."
          narrative: "Uzbekistan limited weddings to 200 guests"
          home: 3
      halls:
        title: "Open free wedding halls"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "The halls are booked for two years, and your government is more popular."
          narrative: "Uzbekistan opened free wedding halls"
          home: 5
    leave: {answer: limit, says: "Limit weddings to 200 guests."}

  a-call-from-osh:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: threat
    until: 2010-06-30
    if: 'crisis_open(kyrgyz_june_2010)'
    opens: true
    presumes: "fact(alliance) and fact(allies)"
    place: Osh
    speaker: {office: ambassador, of: KGZ, line: "We ask for soldiers. It is a new sentence for us."}
    title: "Bishkek asks for paratroopers"
    text: >-
      Kyrgyzstan cannot stop the killing in Osh and asks for Russian troops. The treaty covers riots only if the council finds a
      foreign hand. You can ask it, or go alone. Uzbekistan wants no Russian soldiers on its border, and your public wants none in
      Osh.
    stake: "Whether the alliance is worth calling"
    answers:
      ring:
        title: "Call for alliance peacekeepers"
        icon: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: "You have called for peacekeepers. Bishkek owes you. Tashkent resents it."
          narrative: "Russia called for allied peacekeepers in Osh"
          do:
            - offer_peacekeepers: {organisation: CSTO, crisis: kyrgyz_june_2010}
            - shift: {debt: [KGZ, RUS], by: 0.15}
            - shift: {grievance: [UZB, RUS], by: 0.12}
      alone:
        title: "Send paratroopers on your own"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "2,000 paratroopers are in Osh. Bishkek owes you much. Uzbekistan is losing faith in the alliance."
          narrative: "Russia sent 2,000 paratroopers to Osh without asking its allies"
          home: -5
          do:
            - enlist: {of: kyrgyz_june_2010, men: 2000}
            - shift: {debt: [KGZ, RUS], by: 0.4}
            - shift: {grievance_with: [UZB, CSTO], by: 0.25}
      lawyers:
        title: "Call it an internal matter"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Tashkent owes you. Kyrgyzstan is disappointed in the alliance, which is less credible."
          narrative: "Russia called the killing in Osh an internal matter"
          do:
            - shift: {debt: [UZB, RUS], by: 0.12}
            - shift: {grievance_with: [KGZ, CSTO], by: 0.15}
            - shift: {credibility: CSTO, by: -0.05}
    leave: {answer: lawyers, says: "Call it an internal matter."}
    variants:
      - if: "troops_allowed(CSTO, revolt)"
        text: >-
          Kyrgyzstan cannot stop the killing in Osh and asks for Russian troops. The amended charter allows troops against riots.
          You can ask the council, or go alone. Uzbekistan wants no Russian soldiers on its border, and your public wants none in
          Osh.

  the-fence-at-kant:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: trust
    since: 2010-08-01
    until: 2011-08-31
    if: 'base_open(kant) and member(KGZ, CSTO) and member(UZB, CSTO)'
    presumes: "fact(alliance)"
    place: Osh
    speaker: {office: chief of staff}
    title: "More troops for Kyrgyzstan?"
    text: >-
      Bishkek invites you to keep a battalion in the south, as well as your aircraft at Kant. It would steady the country and let
      you act within hours. It would also stand at Uzbekistan's border, and Tashkent says that it would leave the alliance.
    stake: "Kyrgyzstan's safety, or Uzbekistan's membership"
    answers:
      send:
        title: "Station the battalion"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Kyrgyzstan is steadier and owes you. Uzbekistan is deeply disappointed in the alliance."
          narrative: "Russia stationed a battalion in southern Kyrgyzstan, over Uzbek objections"
          do:
            - shift: {stability: KGZ, by: 0.08}
            - shift: {debt: [KGZ, RUS], by: 0.25}
            - shift: {engaged: RUS, by: 0.02}
            - shift: {grievance_with: [UZB, CSTO], by: 0.25}
      decline:
        title: "Decline, and tell Tashkent"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Uzbekistan is closer and more content with the alliance. Bishkek looks to Washington."
          narrative: "Russia declined to station troops in southern Kyrgyzstan, for Uzbekistan's sake"
          do:
            - shift: {affinity: [RUS, UZB], by: 0.1, lasting: true}
            - shift: {grievance_with: [UZB, CSTO], by: -0.1}
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
    leave: {answer: decline, says: "Decline, and tell Tashkent."}

  one-customs-for-three:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: trust
    since: 2010-07-01
    until: 2010-12-31
    if: member(BLR, CSTO) and in_alliance(me)
    place: Minsk
    speaker:
      office: minister
      of: BLR
      title: "Minister of Finance of Belarus"
      line: "One union, one tariff. On oil there are two."
    title: "Minsk wants duty-free oil"
    text: >-
      Belarus will join your customs union only if it gets oil free of duty, which costs you four billion dollars. Its
      president faces an election in December. Your television has a hostile film about him ready.
    stake: "The price of Belarus's loyalty"
    answers:
      oil:
        title: "Give him the oil"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "Belarus has cheap oil, resents you less, and owes you a favour."
          narrative: "Russia bought Belarus into its customs union with duty-free oil"
          do:
            - pressure: {kind: price_discount, from: RUS, on: BLR, strength: 0.4}
            - shift: {grievance: [BLR, RUS], by: -0.15}
            - shift: {debt: [BLR, RUS], by: 0.2}
      film:
        title: "Show the film"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Belarus is less stable. Its president resents you and looks to the West."
          narrative: "Russian television turned on the president of Belarus ahead of his election"
          home: 2
          do:
            - shift: {stability: BLR, by: -0.04}
            - shift: {grievance: [BLR, RUS], by: 0.2}
            - shift: {affinity: [BLR, USA], by: 0.08, lasting: true}
    leave: {answer: film, says: "Show the film."}

  grain-with-your-stamp:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: home
    since: 2010-08-01
    until: 2010-12-31
    presumes: "fact(alliance) and fact(allies)"
    place: Rostov-on-Don
    speaker: {office: ambassador, of: ARM, line: "We can pay. We cannot eat the contract."}
    title: "Drought and bread"
    text: >-
      Drought and fires have destroyed a third of your harvest. Banning grain exports would hold down the price of bread at home.
      Armenia, Kyrgyzstan and Tajikistan live on that grain and ask to be exempted.
    stake: "Your bread prices, or your allies'"
    answers:
      ban:
        title: "Ban all exports"
        icon: law
        costs: {}
        days: 0
        works:
          says: "The ban is popular. Kyrgyzstan and Tajikistan are less stable, and Armenia resents you."
          narrative: "Russia banned grain exports after a drought, even to its allies"
          home: 5
          do:
            - shift: {stability: KGZ, by: -0.04}
            - shift: {stability: TJK, by: -0.04}
            - shift: {grievance: [ARM, RUS], by: 0.1}
      exempt:
        title: "Exempt the allies"
        icon: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: "All three owe you a favour. Bread is dearer at home."
          narrative: "Russia exempted its allies from a ban on grain exports"
          home: -4
          do:
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [KGZ, RUS], by: 0.15}
            - shift: {debt: [TJK, RUS], by: 0.15}
    leave: {answer: ban, says: "Ban all exports."}

  gyumri-until-2044:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: trust
    since: 2010-08-01
    until: 2011-04-30
    if: 'base_open(gyumri) and member(ARM, CSTO) and disputed(ARM, AZE)'
    presumes: "fact(alliance)"
    place: Gyumri
    speaker: {office: ambassador, of: ARM}
    title: "Gyumri until 2044"
    text: >-
      Armenia will extend your base at Gyumri to 2044 if you pledge to defend all its borders, not only the Turkish one.
      Azerbaijan is about to place a large order for your missiles, and would cancel it.
    stake: "A real guarantee, or a good customer"
    answers:
      pledge:
        title: "Give the guarantee"
        icon: pledge
        costs: {influence: 1}
        days: 0
        promise: {to: ARM, give: troops, months: 24}
        works:
          says: "You have promised Armenia troops, and it trusts the alliance more. Baku is more cautious, and colder."
          narrative: "Russia guaranteed all of Armenia's borders in return for a longer lease on Gyumri"
          do:
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {opinion: [ARM, CSTO], by: 0.08}
            - shift: {boldness: AZE, by: -0.15}
            - shift: {affinity: [RUS, AZE], by: -0.15, lasting: true}
      both:
        title: "Sign vaguely, and sell the missiles"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "Azerbaijan is stronger and bolder. Armenia is losing faith in the alliance."
          narrative: "Russia gave Armenia a vague guarantee and sold missiles to Azerbaijan"
          do:
            - shift: {readiness: AZE, by: 0.08}
            - shift: {boldness: AZE, by: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
    leave: {answer: both, says: "Sign vaguely, and sell the missiles."}

  a-summit-in-kazan:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: threat
    at: 2011-06-24
    if: 'disputed(ARM, AZE) and not at_war(ARM, AZE)'
    place: Kazan
    speaker: {office: foreign minister}
    title: "A Karabakh summit in Kazan"
    text: >-
      The Armenian and Azerbaijani presidents are closer to a deal than ever, and each wants the other to move first. Armenia
      would risk it only with your guarantee for Gyumri behind it. A settlement would also leave both needing you less.
    stake: "Preventing the next Karabakh war"
    answers:
      press:
        title: "Press both sides for a treaty"
        icon: pledge
        costs: {influence: 3, treasury: 2}
        days: 0
        if: answered(gyumri-until-2044, pledge)
        chance: 0.35
        works:
          says: "The dispute is settled. Armenia is shaken and depends less on you."
          narrative: "{leader} pressed Armenia and Azerbaijan into a peace treaty at Kazan"
          home: 4
          do:
            - settle: {between: [ARM, AZE]}
            - shift: {affinity: [ARM, AZE], by: 0.4, lasting: true}
            - shift: {stability: ARM, by: -0.06}
            - shift: {dependence: [ARM, RUS], by: -0.1, lasting: true}
        fails:
          says: "The dispute remains open, and both sides resent your pressure."
          narrative: "{leader} failed to press Armenia and Azerbaijan into a peace treaty at Kazan"
          do:
            - shift: {grievance: [ARM, RUS], by: 0.1}
            - shift: {grievance: [AZE, RUS], by: 0.1}
      snipers:
        title: "Settle for a pullback of snipers"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "The two are a little less hostile. The dispute remains."
          narrative: "a summit at Kazan agreed only to pull snipers back in Karabakh"
          do:
            - shift: {affinity: [ARM, AZE], by: 0.06, lasting: true}
      photo:
        title: "Settle for a photograph"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Baku concludes that talks are useless, and grows bolder."
          narrative: "a summit on Karabakh at Kazan produced nothing"
          do:
            - shift: {boldness: AZE, by: 0.1}
    leave: {answer: photo, says: "Settle for a photograph."}

  boots-for-the-panj:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: threat
    since: 2011-02-01
    until: 2011-10-31
    if: member(TJK, CSTO) and base_open(base-201) and in_alliance(me)
    peacetime: true
    place: Panj
    speaker:
      office: envoy
      of: TJK
      title: "Sergeant on the Panj"
      line: "In spring we were given boots. All of them left ones."
    title: "Back to the Panj?"
    text: >-
      Afghan heroin crosses Tajikistan on its way to your cities. You want your border guards back on the river. Dushanbe refuses,
      and asks for rent for your base instead. A million Tajiks work in Russia.
    stake: "Paying an ally, or squeezing it"
    answers:
      equip:
        title: "Equip the Tajik guards"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Joint work against drugs has improved. Tajikistan's forces are readier, and it owes you."
          narrative: "Russia equipped Tajikistan's border guards against the heroin trade"
          do:
            - shift: {channel: CSTO, by: 0.1}
            - shift: {readiness: TJK, by: 0.08}
            - shift: {debt: [TJK, RUS], by: 0.2}
      squeeze:
        title: "Start deporting Tajik workers"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "The deportations are popular. Tajikistan is hurting, resents you, and turns to China."
          narrative: "Russia began to deport Tajik workers to put pressure on Dushanbe"
          home: 5
          do:
            - pressure: {kind: trade_ban, from: RUS, on: TJK, strength: 0.4}
            - shift: {grievance: [TJK, RUS], by: 0.2}
            - shift: {affinity: [TJK, CHN], by: 0.1, lasting: true}
      drop:
        title: "Let the matter drop"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Joint work against drugs is slipping, and your public notices."
          narrative: "Russia gave up trying to return its border guards to Tajikistan"
          home: -2
          do:
            - shift: {channel: CSTO, by: -0.05}
    leave: {answer: drop, says: "Let the matter drop."}

  would-you-abstain:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: trust
    since: 2011-04-01
    until: 2011-11-30
    if: member(KAZ, CSTO) and member(BLR, CSTO) and in_alliance(me)
    presumes: "fact(alliance) and fact(allies)"
    place: Astana
    speaker: {office: foreign minister, of: KAZ, line: "He had a tent. We have palaces. Is that safer?"}
    title: "After the Arab Spring"
    text: >-
      Arab presidents are falling, and you did not veto the bombing of Libya. Your allies' presidents have been in office about as
      long. Minsk and Astana want your word that you would save them from their own crowds.
    stake: "An alliance of states, or of presidents"
    answers:
      word:
        title: "Give them your word"
        icon: pledge
        costs: {influence: 1}
        days: 0
        promise: {to: KAZ, give: troops, months: 24}
        works:
          says: "You owe both your support, and the alliance is more credible. Washington has cooled."
          narrative: "{leader} promised the rulers of Belarus and Kazakhstan protection from their own crowds"
          do:
            - shift: {debt: [RUS, BLR], by: 0.25}
            - shift: {debt: [RUS, KAZ], by: 0.25}
            - shift: {credibility: CSTO, by: 0.06}
            - shift: {affinity: [RUS, USA], by: -0.1, lasting: true}
      reform:
        title: "Advise them to reform"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Washington is friendlier. Minsk and Astana are disappointed in the alliance."
          narrative: "{leader} answered the allies' fear of an Arab Spring by advising reform"
          do:
            - shift: {affinity: [RUS, USA], by: 0.08, lasting: true}
            - shift: {grievance_with: [BLR, CSTO], by: 0.12}
            - shift: {grievance_with: [KAZ, CSTO], by: 0.1}
    leave: {answer: reform, says: "Advise them to reform."}

  a-pipe-from-minsk:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: trust
    since: 2011-06-01
    until: 2011-12-31
    if: 'member(BLR, CSTO)'
    place: Minsk
    speaker:
      office: minister
      of: BLR
      title: "Minister of Finance of Belarus"
      line: "It is our last silver. Please use it carefully."
    title: "Belarus runs out of money"
    text: >-
      The Belarusian rouble has collapsed, and people are buying refrigerators as savings. Minsk asks for a rescue. You can make
      it a gift, or demand the rest of its gas pipelines, its last hold over you.
    stake: "A grateful ally, or a dependent one"
    answers:
      gift:
        title: "Lend without conditions"
        icon: aid
        costs: {treasury: 3}
        days: 0
        works:
          says: "Belarus is steadier and owes you a large favour."
          narrative: "Russia rescued Belarus from a currency crisis without conditions"
          do:
            - shift: {stability: BLR, by: 0.06}
            - shift: {debt: [BLR, RUS], by: 0.35}
      pipes:
        title: "Buy the pipelines"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Belarus is steadier, depends much more on you, and resents it."
          narrative: "Russia took Belarus's gas pipelines as the price of a rescue"
          do:
            - shift: {stability: BLR, by: 0.04}
            - shift: {dependence: [BLR, RUS], by: 0.15, lasting: true}
            - shift: {grievance: [BLR, RUS], by: 0.12}
      wait:
        title: "Let it wait"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Belarus is less stable and turns to China."
          narrative: "Russia left Belarus to face a currency crisis alone"
          do:
            - shift: {stability: BLR, by: -0.06}
            - shift: {affinity: [BLR, CHN], by: 0.12, lasting: true}
            - shift: {grievance: [BLR, RUS], by: 0.1}
    leave: {answer: wait, says: "Let it wait."}

  an-ally-who-signs-nothing:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: trust
    since: 2011-09-01
    until: 2012-05-31
    if: status(UZB, CSTO) == "member" and in_alliance(me)
    presumes: "fact(alliance)"
    place: Tashkent
    speaker: {office: foreign minister}
    title: "An ally who signs nothing"
    text: >-
      Uzbekistan skips the exercises, signs no decisions and is talking to Washington. Minsk wants it pushed out. Keeping it would
      take arms at Russian prices and your opposition to Tajikistan's dam.
    stake: "A larger alliance, or a more united one"
    answers:
      keep:
        title: "Pay to keep Uzbekistan"
        icon: money
        costs: {influence: 1, treasury: 3}
        days: 0
        works:
          says: "Uzbekistan is much closer and more content with the alliance. Tajikistan resents it."
          narrative: "Russia paid to keep Uzbekistan in the alliance"
          do:
            - shift: {affinity: [RUS, UZB], by: 0.2, lasting: true}
            - shift: {grievance_with: [UZB, CSTO], by: -0.25}
            - pressure: {kind: price_discount, from: RUS, on: UZB, strength: 0.4}
            - shift: {grievance: [TJK, RUS], by: 0.2}
      push:
        title: "Tell it to sign or go"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "The others are more united. Uzbekistan is bitterly disappointed in the alliance."
          narrative: "Russia told Uzbekistan to sign the alliance's decisions or go"
          do:
            - shift: {grievance_with: [UZB, CSTO], by: 0.35}
            - shift: {cohesion: CSTO, by: 0.06}
            - shift: {debt: [BLR, RUS], by: 0.1}
      wait:
        title: "Leave its chair empty"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Uzbekistan drifts towards Washington, and the alliance is less united."
          narrative: "Russia let Uzbekistan drift away from the alliance"
          do:
            - shift: {affinity: [UZB, USA], by: 0.08, lasting: true}
            - shift: {cohesion: CSTO, by: -0.03}
    leave: {answer: wait, says: "Leave its chair empty."}

  they-practise-june:
    bookmark: four-nights-in-june
    seats: [KGZ, RUS]
    meter: threat
    since: 2011-06-01
    until: 2011-10-31
    if: member(me, CSTO) and member(KGZ, CSTO) and fired(kyrgyz_june_2010) and in_alliance(me)
    place: Balykchy
    speaker: {office: secretary general, line: "In the plan it is over by breakfast."}
    title: "Rehearsing for another Osh"
    text: >-
      The staff wants to rehearse in Kyrgyzstan what it could not do in 2010: separating crowds in a burning town. You would pay
      for it. Uzbekistan regards the exercise as practice for entering its side of the valley.
    stake: "A force that is ready next time"
    answers:
      hold:
        title: "Hold the exercise"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "You have called an exercise of 3,000 troops. Tashkent resents it."
          narrative: "{state} called an exercise in separating crowds, to rehearse what had not been done in Osh"
          do:
            - exercise: {organisation: CSTO, host: KGZ, troops: 3000}
            - shift: {grievance: [UZB, me], by: 0.1}
      maps:
        title: "Rehearse on maps only"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Tashkent is reassured. The allied armies work together less well."
          narrative: "{state} confined a rehearsal for another Osh to maps, to reassure Uzbekistan"
          do:
            - shift: {affinity: [me, UZB], by: 0.05, lasting: true}
            - shift: {interoperability: CSTO, by: -0.03}
    leave: {answer: maps, says: "Rehearse on maps only."}

  a-hundred-and-forty-six-per-cent:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: home
    at: 2011-12-11
    presumes: "fact(allies)"
    place: Moscow
    speaker: {office: envoy, title: "Teacher with a calculator", line: "I have told them for thirty years: one hundred."}
    title: "146 per cent"
    text: >-
      State television showed election results that added up to 146 per cent. Tens of thousands are protesting in Moscow. You can
      offer reforms, or blame Washington and make arrests. Your allies' presidents are watching for a sign of weakness.
    stake: "Russia's course for a decade"
    answers:
      reform:
        title: "Offer reforms"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Voters and Washington respect you more. Your grip is looser, and Minsk is alarmed."
          narrative: "{leader} answered protests over a rigged election with reforms"
          home: 8
          do:
            - shift: {affinity: [RUS, USA], by: 0.12, lasting: true}
            - shift: {stability: RUS, by: -0.03}
            - shift: {grievance_with: [BLR, CSTO], by: 0.08}
      blame:
        title: "Blame Washington"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your grip is firmer, and Russia readier to use force. Relations with Washington are much worse."
          narrative: "the Kremlin blamed protests over a rigged election on Washington, and made arrests"
          home: -4
          do:
            - shift: {affinity: [RUS, USA], by: -0.2, lasting: true}
            - shift: {stability: RUS, by: 0.04}
            - shift: {boldness: RUS, by: 0.1}
    leave: {answer: blame, says: "Blame Washington."}

  a-uniform-by-a-couturier:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: home
    since: 2010-12-01
    until: 2011-03-31
    peacetime: true
    minor: true
    place: Saint Petersburg
    speaker: {office: envoy, title: "Mother of a recruit", line: "I have knitted him something. It is against regulations."}
    title: "A uniform by a couturier"
    text: >-
      The army's new uniform was drawn by a fashion designer and looks splendid. It is thirty below, and half a regiment is in
      hospital with pneumonia. The soldiers' mothers have brought a uniform to your office, with a thermometer in it.
    stake: "The soldiers' mothers"
    answers:
      coats:
        title: "Reissue the old sheepskins"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "The army looks like 1941 and is warm. The mothers thank you."
          narrative: "the Russian army went back to sheepskins after a designer uniform had given soldiers pneumonia"
          home: 5
      generals:
        title: "Make the generals wear it"
        icon: home
        costs: {influence: 1}
        days: 0
        works:
          says: "The order is popular. A warmer design was ready within a week."
          narrative: "{leader} made the generals wear the thin new uniform that had given soldiers pneumonia"
          home: 3
    leave: {answer: generals, says: "Make the generals wear it."}

  a-duty-on-kyrgyz-fuel:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: trust
    since: 2010-11-01
    until: 2012-03-31
    if: 'base_open(manas) and member(KGZ, CSTO)'
    presumes: "fact(allies)"
    place: Bishkek
    speaker: {office: ambassador, of: KGZ}
    title: "The Americans at Manas"
    text: >-
      Kyrgyzstan's new leaders have kept the American air base, whose aircraft fly on Russian fuel. You can offer to write off
      their debts if they close it. Whether they agree depends on your relations. A duty on fuel would hurt them and the base
      alike.
    stake: "An American base inside your alliance"
    answers:
      offer:
        title: "Offer debt relief for its closure"
        icon: money
        costs: {influence: 2, treasury: 3}
        days: 14
        chance: judged
        works:
          says: "The base at Manas is closed. Relations with Washington are worse."
          narrative: "Russia had the American base at Manas closed by writing off Kyrgyzstan's debts"
          do:
            - base: {base: manas, state: close}
            - shift: {affinity: [RUS, USA], by: -0.12, lasting: true}
            - shift: {affinity: [KGZ, USA], by: -0.15, lasting: true}
        fails:
          says: "The base stays open, and Bishkek is a little friendlier for your money."
          narrative: "Russia offered Kyrgyzstan debt relief to close the American base at Manas, in vain"
          home: -3
          do:
            - shift: {affinity: [RUS, KGZ], by: 0.05, lasting: true}
      duty:
        title: "Put a duty on fuel"
        icon: money
        costs: {treasury: -1}
        days: 0
        works:
          says: "Kyrgyzstan is less stable and resents you. The base stays."
          narrative: "Russia put a duty on Kyrgyzstan's fuel for keeping an American base"
          home: 2
          do:
            - pressure: {kind: trade_ban, from: RUS, on: KGZ, strength: 0.3}
            - shift: {stability: KGZ, by: -0.05}
            - shift: {grievance: [KGZ, RUS], by: 0.15}
      leave:
        title: "Tolerate the base"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Washington is friendlier, and Bishkek moves closer to it."
          narrative: "Russia decided to tolerate the American base at Manas"
          do:
            - shift: {affinity: [RUS, USA], by: 0.08, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.08, lasting: true}
    leave: {answer: leave, says: "Tolerate the base."}
