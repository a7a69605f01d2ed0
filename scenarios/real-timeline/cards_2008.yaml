# yaml-language-server: $schema=../scenario.schema.json
# The cards of "Five Days in August": Russia, Belarus and Kazakhstan, August 2008 to July 2010.
# The occasions are historical. The offers, the alternatives and the sizes of all effects are assumptions.

cards:
  forty-kilometres:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: threat
    until: 2008-08-31
    if: 'crisis_open(georgia_war_2008)'
    opens: true
    presumes: "fact(allies)"
    place: Gori
    speaker: {office: commander, line: "They found our column by its smoke. I mean the cigarettes."}
    title: "The road to Tbilisi"
    text: >-
      Your army is fighting Georgia in South Ossetia, and the generals want to drive on to Tbilisi. France brings a ceasefire that
      Georgia has accepted. Your allies have said nothing, and each of them is counting its own Russians.
    stake: "How much your allies fear you"
    answers:
      stop:
        title: "Accept the ceasefire today"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "The war is over. Astana and Minsk are relieved. Your generals feel cheated."
          narrative: "{leader} overruled the generals and accepted a French ceasefire in Georgia"
          home: -3
          do:
            - ceasefire: {between: [RUS, GEO], ends: held}
            - shift: {affinity: [RUS, KAZ], by: 0.06, lasting: true}
            - shift: {affinity: [RUS, BLR], by: 0.06, lasting: true}
      days:
        title: "Fight for a few more days"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Georgia's army is badly weakened. Washington has cooled."
          narrative: "Russia fought on for several days to cripple Georgia's army"
          home: 3
          do:
            - shift: {readiness: GEO, by: -0.15}
            - shift: {affinity: [RUS, USA], by: -0.08, lasting: true}
      on:
        title: "Send in every reserve"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "10,000 more troops are in a war with no end date. Washington is hostile; your allies are afraid."
          narrative: "{leader} rejected a ceasefire and sent 10,000 more troops into Georgia"
          home: 7
          do:
            - open_end: {of: georgia_war_2008}
            - enlist: {of: georgia_war_2008, men: 10000}
            - shift: {affinity: [RUS, USA], by: -0.25, lasting: true}
            - shift: {grievance: [KAZ, RUS], by: 0.15}
            - shift: {grievance: [BLR, RUS], by: 0.15}
            - shift: {grievance: [UZB, RUS], by: 0.15}
    leave: {answer: days, says: "Fight for a few more days."}

  two-new-countries:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    at: 2008-08-24
    if: 'outcome(georgia_war_2008) == "held" and not fired(russia_recognises_2008)'
    presumes: "fact(allies)"
    place: Tskhinvali
    speaker: {office: envoy, title: "President of a small place", line: "We have a flag. We lack only the others."}
    title: "Two new countries?"
    text: >-
      Parliament asks you to recognise Abkhazia and South Ossetia. You would then ask your allies to follow, and each of them has
      a province that it fears to lose. So has China. Holding back would anger your own public.
    stake: "A test of loyalty that your allies dread"
    answers:
      sign:
        title: "Recognise both"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Recognition will be announced this week. It is popular. Astana and Beijing are uneasy."
          narrative: "{leader} decided to recognise Abkhazia and South Ossetia"
          home: 6
          do:
            - shift: {grievance: [KAZ, RUS], by: 0.1}
            - shift: {affinity: [RUS, CHN], by: -0.06, lasting: true}
            - shift: {affinity: [RUS, USA], by: -0.08, lasting: true}
      hold:
        title: "Leave their status open"
        icon: talk
        costs: {influence: 2}
        days: 0
        works:
          says: "There will be no recognition. Astana and Minsk owe you for sparing them. Your public is angry."
          narrative: "{leader} declined to recognise Abkhazia and South Ossetia"
          home: -8
          do:
            - cancel: {event: russia_recognises_2008}
            - shift: {debt: [KAZ, RUS], by: 0.2}
            - shift: {debt: [BLR, RUS], by: 0.2}
            - shift: {affinity: [RUS, GEO], by: 0.15, lasting: true}
    leave: {answer: sign, says: "Recognise both."}

  a-word-of-support:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2008-09-01
    until: 2008-10-31
    if: fired(georgia_war_2008) and not crisis_open(georgia_war_2008) and in_alliance(me)
    opens: true
    presumes: "fact(alliance) and fact(allies)"
    place: Moscow
    speaker: {office: foreign minister, line: "They understand us completely. They will not say so."}
    title: "Six silent allies"
    text: >-
      None of your allies has spoken for your war in its own name. Armenia's only railway runs through Georgia, and Kazakhstan has
      investments there. You can ask the council to blame Georgia by name, or to pass a text that blames nobody.
    stake: "A strong text, or one that passes"
    answers:
      blame:
        title: "Ask them to condemn Georgia"
        icon: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: "Your statement is before the council. Yerevan resents being put on the spot."
          narrative: "Russia asked its allies to condemn Georgia by name"
          home: 3
          do:
            - propose: {organisation: CSTO, by: RUS, about: RUS, names: GEO}
            - shift: {grievance: [ARM, RUS], by: 0.08}
      mild:
        title: "Ask only for deep concern"
        icon: appeal
        costs: {influence: 1}
        days: 0
        works:
          says: "A mild statement is before the council. Your press calls it feeble."
          narrative: "Russia asked its allies only to express concern over the war in Georgia"
          home: -2
          do:
            - propose: {organisation: CSTO, by: RUS, about: RUS, falls_short: 0.6}
      spare:
        title: "Ask for nothing"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Yerevan and Astana owe you for it. The alliance looks less credible."
          narrative: "Russia spared its allies a statement on the war in Georgia"
          do:
            - shift: {debt: [ARM, RUS], by: 0.1}
            - shift: {debt: [KAZ, RUS], by: 0.1}
            - shift: {credibility: CSTO, by: -0.04}
    leave: {answer: spare, says: "Ask for nothing."}

  radios-from-the-shop:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: threat
    since: 2008-10-01
    until: 2009-09-30
    if: 'fired(georgia_war_2008) and not crisis_open(georgia_war_2008)'
    place: Vladikavkaz
    speaker: {office: chief of staff, line: "We led the column with a journalist's telephone."}
    title: "An army without radios"
    text: >-
      In Georgia your officers gave orders on journalists' mobile phones, and tanks broke down on the road. The defence minister
      wants to dismiss half the officers and build brigades that can move within a day. The generals object.
    stake: "How fast your troops can reach an ally"
    answers:
      reform:
        title: "Reform the army"
        icon: arms
        costs: {influence: 1, treasury: 3}
        days: 0
        works:
          says: "Your army is much readier. The dismissed officers are bitter."
          narrative: "{leader} answered the army's failures in Georgia with a sweeping reform"
          home: -5
          do:
            - shift: {readiness: RUS, by: 0.15}
      radios:
        title: "Just buy radios"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "Your army is a little readier."
          narrative: "Russia answered its army's failures in Georgia by buying radios"
          do:
            - shift: {readiness: RUS, by: 0.04}
      parade:
        title: "Hold a victory parade"
        icon: home
        costs: {}
        days: 0
        works:
          says: "The parade is popular. Your army's readiness is slipping."
          narrative: "Russia celebrated its war in Georgia with a parade, and left the army unreformed"
          home: 3
          do:
            - shift: {readiness: RUS, by: -0.04}
    leave: {answer: parade, says: "Hold a victory parade."}

  forty-dollars:
    bookmark: five-days-in-august
    seats: [RUS, KAZ]
    meter: home
    since: 2008-11-01
    until: 2009-05-31
    place: capital
    speaker: {office: minister, title: "Minister of Finance"}
    title: "Oil at forty dollars"
    text: >-
      Oil has fallen from 147 dollars a barrel to 40, and your reserves are melting. You cannot protect the banks, the pensions
      and the army all at once. China offers a large loan against twenty years of oil deliveries.
    stake: "Who pays for the crisis"
    answers:
      spend:
        title: "Spend the reserves"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "The country is steadier, and people are grateful."
          narrative: "{state} spent its reserves to ride out a collapse in the price of oil"
          home: 6
          do:
            - shift: {stability: me, by: 0.05}
      cut:
        title: "Cut the army's budget"
        icon: money
        costs: {treasury: -1}
        days: 0
        works:
          says: "You have saved money. Your army is less ready."
          narrative: "{state} met a collapse in the price of oil by cutting its army's budget"
          do:
            - shift: {readiness: me, by: -0.08}
      china:
        title: "Take the Chinese loan"
        icon: money
        costs: {influence: 1, treasury: -3}
        days: 0
        works:
          says: "You are closer to China and depend on it more. People fear that the oil has been sold cheaply."
          narrative: "{state} met a collapse in the price of oil by pledging future output for a Chinese loan"
          home: -5
          do:
            - shift: {affinity: [me, CHN], by: 0.12, lasting: true}
            - shift: {dependence: [me, CHN], by: 0.08, lasting: true}
    leave: {answer: cut, says: "Cut the army's budget."}

  three-presidents-in-a-castle:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2008-11-01
    until: 2010-06-30
    if: 'disputed(ARM, AZE) and not at_war(ARM, AZE)'
    presumes: "fact(alliance) and fact(allies) and fact(armenian-ally)"
    place: Moscow
    speaker: {office: foreign minister, of: AZE}
    title: "Both sides want your weapons"
    text: >-
      Azerbaijan offers billions for Russian tanks and missiles. Armenia, your ally, knows where they will be pointed. You could
      instead invite both presidents to a castle near Moscow and press them to talk.
    stake: "Profit, or Armenia's faith in the alliance"
    answers:
      sell:
        title: "Sell to Baku"
        icon: money
        costs: {treasury: -3}
        days: 0
        works:
          says: "Azerbaijan is stronger and bolder. Armenia is losing faith in the alliance."
          narrative: "Russia sold tanks and missiles to Azerbaijan, the enemy of its ally Armenia"
          do:
            - shift: {readiness: AZE, by: 0.1}
            - shift: {boldness: AZE, by: 0.1}
            - shift: {affinity: [RUS, AZE], by: 0.1, lasting: true}
            - shift: {grievance_with: [ARM, CSTO], by: 0.2}
      castle:
        title: "Refuse the sale and mediate"
        icon: talk
        costs: {influence: 2}
        days: 0
        works:
          says: "The two are a little less hostile, and Armenia owes you. Baku resents the refusal."
          narrative: "{leader} refused Azerbaijan arms and brought it to talks with Armenia"
          do:
            - shift: {affinity: [ARM, AZE], by: 0.1, lasting: true}
            - shift: {boldness: AZE, by: -0.08}
            - shift: {debt: [ARM, RUS], by: 0.2}
            - shift: {grievance: [AZE, RUS], by: 0.1}
    leave: {answer: sell, says: "Sell to Baku."}

  gas-in-january:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2008-12-01
    until: 2008-12-31
    opens: true
    place: Kyiv
    speaker: {office: minister of energy, line: "Somebody takes it out on the way. It is dark in a pipe."}
    title: "Ukraine's gas bill"
    text: >-
      Ukraine has not paid for its gas, and the contract ends on New Year's Day. If you close the valve, half of Europe freezes
      too. Minsk and Yerevan, which live on your gas, are watching how you treat a debtor.
    stake: "Revenue, or a name for reliability"
    answers:
      shut:
        title: "Close the valve in January"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "The cut is ordered. Ukraine has turned away, and Minsk trusts you less."
          narrative: "{leader} ordered Ukraine's gas to be cut off in January"
          home: 3
          do:
            - shift: {affinity: [RUS, UKR], by: -0.12, lasting: true}
            - shift: {grievance: [BLR, RUS], by: 0.08}
      credit:
        title: "Extend credit for a year"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "There will be no gas cut. Ukraine is friendlier and owes you."
          narrative: "Russia gave Ukraine another year of gas on credit"
          do:
            - cancel: {event: ukraine_gas_2009}
            - shift: {affinity: [RUS, UKR], by: 0.12, lasting: true}
            - shift: {debt: [UKR, RUS], by: 0.2}
    leave: {answer: shut, says: "Close the valve in January."}

  two-billion-for-a-gate:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2009-02-01
    until: 2009-12-31
    if: 'base_open(manas) and member(KGZ, CSTO)'
    presumes: "fact(alliance) and fact(allies)"
    place: Bishkek
    speaker: {office: president, of: KGZ, title: "Envoy from Bishkek"}
    title: "Two billion for Manas"
    text: >-
      Kyrgyzstan's president offers to close the American air base at Manas for two billion dollars. He is also talking to
      Washington about a higher rent. If you pay in advance, you have only his word.
    stake: "An American base inside your alliance"
    answers:
      pay:
        title: "Pay in advance"
        icon: money
        costs: {treasury: 3}
        days: 14
        chance: judged
        works:
          says: "The base at Manas is closed. Relations with Washington are worse."
          narrative: "Russia paid Kyrgyzstan two billion dollars to close the American base at Manas"
          do:
            - base: {base: manas, state: close}
            - shift: {affinity: [RUS, USA], by: -0.12, lasting: true}
            - shift: {affinity: [KGZ, USA], by: -0.15, lasting: true}
        fails:
          says: "The base stays open under a new name. Relations with Bishkek are much worse."
          narrative: "Russia paid Kyrgyzstan to close the American base at Manas, which stayed open under a new name"
          home: -3
          do:
            - shift: {affinity: [RUS, KGZ], by: -0.2, lasting: true}
      rule:
        title: "Propose a veto on foreign bases"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your amendment is before the council. Tashkent and Bishkek resent it."
          narrative: "Russia proposed that every ally have a veto on foreign bases"
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {votes: {foreign_base: consensus}}}
            - shift: {grievance_with: [UZB, CSTO], by: 0.12}
            - shift: {grievance: [KGZ, RUS], by: 0.08}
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

  a-force-with-teeth:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2009-02-01
    until: 2009-05-31
    if: member(UZB, CSTO) and not fired(ksor_signed_2009) and in_alliance(me)
    opens: true
    presumes: "fact(alliance)"
    place: Astana
    speaker: {office: secretary general}
    title: "A rapid reaction force"
    text: >-
      You want the June summit to create a rapid reaction force. Uzbekistan fears that it could be used inside a member state, and
      demands that every deployment need every member's consent. Overruling it may drive it out of the alliance.
    stake: "A usable force, or Uzbekistan's membership"
    answers:
      majority:
        title: "Propose deployment by majority"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your amendment is before the council. Uzbekistan is deeply disappointed in the alliance."
          narrative: "Russia proposed, over Uzbek objections, that troops be sent by majority vote"
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {votes: {use_of_force: majority}}}
            - shift: {grievance_with: [UZB, CSTO], by: 0.25}
      court:
        title: "Reassure Tashkent and buy its gas"
        icon: talk
        costs: {influence: 1, treasury: 2}
        days: 0
        works:
          says: "Uzbekistan is closer to you and more content with the alliance. Dushanbe is jealous."
          narrative: "Russia bought Uzbek gas to reconcile Tashkent to a rapid reaction force"
          do:
            - shift: {grievance_with: [UZB, CSTO], by: -0.2}
            - shift: {affinity: [RUS, UZB], by: 0.15, lasting: true}
            - shift: {grievance: [TJK, RUS], by: 0.08}
      ahead:
        title: "Go ahead without Tashkent"
        icon: law
        costs: {}
        days: 0
        works:
          says: "The other armies begin to train together. Uzbekistan resents being ignored."
          narrative: "Russia pressed ahead with a rapid reaction force without Uzbekistan"
          do:
            - shift: {interoperability: CSTO, by: 0.04}
            - shift: {grievance: [UZB, RUS], by: 0.12}
    leave: {answer: ahead, says: "Go ahead without Tashkent."}

  two-names-for-half-a-billion:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2009-04-01
    until: 2009-05-31
    if: 'fired(recognition_2008) and member(BLR, CSTO) and not fired(milk_war_2009)'
    opens: true
    place: Minsk
    speaker: {office: ambassador, of: BLR, line: "Parliament is ready. It only lacks half a billion."}
    title: "Minsk keeps postponing"
    text: >-
      Belarus took your loan and is courting Brussels instead of helping you over Abkhazia. Your chief sanitary inspector is ready
      to find fault with its milk. The summit that creates your new force is in June, and needs Minsk.
    stake: "Punishing an ally before a summit"
    answers:
      milk:
        title: "Withhold the loan and ban the milk"
        icon: money
        costs: {treasury: -1}
        days: 0
        works:
          says: "The ban is set for June. Minsk resents you and looks to the West."
          narrative: "Russia withheld a loan from Belarus for courting Brussels"
          home: 2
          do:
            - shift: {grievance: [BLR, RUS], by: 0.12}
            - shift: {affinity: [BLR, USA], by: 0.06, lasting: true}
      loan:
        title: "Pay the last half billion"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "There will be no milk ban. Minsk owes you a large favour."
          narrative: "Russia paid Belarus the rest of a promised loan, although it was courting Brussels"
          do:
            - cancel: {event: milk_war_2009}
            - shift: {debt: [BLR, RUS], by: 0.3}
    leave: {answer: milk, says: "Withhold the loan and ban the milk."}

  dushanbe-asks-for-rent:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2009-02-01
    until: 2010-06-30
    if: 'base_open(base-201) and member(UZB, CSTO)'
    peacetime: true
    place: Dushanbe
    speaker: {office: ambassador, of: TJK, line: "We accept brotherhood. The baker does not."}
    title: "Dushanbe asks for a dam"
    text: >-
      Tajikistan hosts your largest foreign base for nothing. In return it wants you to finance the Rogun dam, as you once
      promised. Uzbekistan says that the dam would dry out its cotton, and that you must choose.
    stake: "Tajikistan's loyalty, or Uzbekistan's"
    answers:
      dam:
        title: "Finance the dam"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "Tajikistan is closer and owes you. Uzbekistan is much more resentful."
          narrative: "Russia angered Uzbekistan by financing Tajikistan's Rogun dam"
          do:
            - shift: {affinity: [RUS, TJK], by: 0.12, lasting: true}
            - shift: {debt: [TJK, RUS], by: 0.3}
            - shift: {grievance: [UZB, RUS], by: 0.25}
      uzbek:
        title: "Say that all neighbours must agree"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Uzbekistan is closer to you. Tajikistan feels betrayed."
          narrative: "Russia sided with Uzbekistan against Tajikistan's Rogun dam"
          do:
            - shift: {affinity: [RUS, UZB], by: 0.12, lasting: true}
            - shift: {grievance: [TJK, RUS], by: 0.2}
    leave: {answer: uzbek, says: "Say that all neighbours must agree."}

  a-reset-button:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2009-03-01
    until: 2010-03-31
    if: 'fired(obama_2009)'
    peacetime: true
    presumes: "fact(allies)"
    place: Moscow
    speaker: {office: foreign minister, line: "It says overload. She thinks that it says reset."}
    title: "The reset button"
    text: >-
      Washington has presented you with a reset button, misspelt. It wants to supply its war in Afghanistan across Russia and
      Central Asia. Your allies would earn transit fees and get used to American money.
    stake: "Better relations, and a rival in your region"
    answers:
      transit:
        title: "Allow the transit"
        icon: talk
        costs: {treasury: -1}
        days: 0
        works:
          says: "Relations with Washington are much better. Tashkent and Bishkek are closer to it too."
          narrative: "Russia let America supply its Afghan war across Russian territory"
          do:
            - shift: {affinity: [RUS, USA], by: 0.2, lasting: true}
            - shift: {affinity: [UZB, USA], by: 0.12, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.06, lasting: true}
      refuse:
        title: "Refuse"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Washington has cooled. Tashkent resents the lost fees."
          narrative: "Russia refused America transit to Afghanistan"
          home: 3
          do:
            - shift: {affinity: [RUS, USA], by: -0.1, lasting: true}
            - shift: {grievance: [UZB, RUS], by: 0.08}
    leave: {answer: refuse, says: "Refuse."}

  ten-billion-for-friends:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2009-06-01
    until: 2010-03-31
    if: member(KGZ, CSTO) and member(ARM, CSTO) and not fired(kyrgyz_april_2010) and in_alliance(me)
    presumes: "fact(alliance) and fact(allies)"
    place: Moscow
    speaker: {office: minister, title: "Minister of Finance", line: "They want a loan. One has asked what the word means."}
    title: "A fund for friends"
    text: >-
      The crisis has hit your allies hard. Armenia's economy has shrunk by a seventh. In Kyrgyzstan, migrants' wages have stopped
      arriving and anger is rising. You can afford one serious rescue.
    stake: "Which ally stays on its feet"
    answers:
      bishkek:
        title: "Rescue Kyrgyzstan"
        icon: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: "Kyrgyzstan is much steadier, and owes you."
          narrative: "Russia rescued Kyrgyzstan from the financial crisis"
          do:
            - shift: {stability: KGZ, by: 0.12}
            - pressure: {kind: aid, from: RUS, on: KGZ, strength: 0.4}
            - shift: {debt: [KGZ, RUS], by: 0.2}
      yerevan:
        title: "Rescue Armenia"
        icon: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: "Armenia is steadier, owes you, and thinks better of the alliance."
          narrative: "Russia rescued Armenia from the financial crisis"
          do:
            - shift: {stability: ARM, by: 0.06}
            - shift: {debt: [ARM, RUS], by: 0.25}
            - shift: {opinion: [ARM, CSTO], by: 0.08}
      home:
        title: "Keep the money at home"
        icon: home
        costs: {}
        days: 0
        works:
          says: "Your public approves. Kyrgyzstan is less stable, and both allies resent you."
          narrative: "Russia left its allies to face the financial crisis alone"
          home: 3
          do:
            - shift: {stability: KGZ, by: -0.04}
            - shift: {grievance: [KGZ, RUS], by: 0.08}
            - shift: {grievance: [ARM, RUS], by: 0.08}
    leave: {answer: home, says: "Keep the money at home."}

  harbour-for-a-discount:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    since: 2010-04-01
    until: 2010-07-31
    if: 'base_open(sevastopol) and fired(yanukovych_2010)'
    presumes: "fact(belarusian-ally)"
    place: Sevastopol
    speaker: {office: ambassador, of: UKR, line: "A third off the gas, and you may stay."}
    title: "Sevastopol until 2042"
    text: >-
      Your lease on Sevastopol ends in 2017. Ukraine's new president offers 25 more years for a discount of 30 per cent on gas.
      Belarus, an actual ally, has just been refused a smaller discount.
    stake: "The fleet's harbour, and an ally's envy"
    answers:
      sign:
        title: "Pay with the discount"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "Ukraine has cheap gas and is much closer to you. Minsk resents it."
          narrative: "Russia gave Ukraine cheap gas for 25 more years in Sevastopol"
          home: 4
          do:
            - pressure: {kind: price_discount, from: RUS, on: UKR, strength: 0.5}
            - shift: {affinity: [RUS, UKR], by: 0.25, lasting: true}
            - shift: {grievance: [BLR, RUS], by: 0.1}
      refuse:
        title: "Refuse the price"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "You keep the money. Ukraine has cooled and looks to the West."
          narrative: "Russia refused Ukraine's price for a longer lease on Sevastopol"
          do:
            - shift: {affinity: [RUS, UKR], by: -0.12, lasting: true}
            - shift: {affinity: [UKR, USA], by: 0.08, lasting: true}
    leave: {answer: refuse, says: "Refuse the price."}

  a-word-for-revolts:
    bookmark: five-days-in-august
    seats: [RUS, KAZ, BLR]
    meter: trust
    since: 2010-04-01
    until: 2010-07-31
    if: >-
      fired(kyrgyz_april_2010) and not fired(amendments_2010) and member(me, CSTO) and not troops_allowed(CSTO, revolt) and
      in_alliance(me)
    opens: true
    presumes: "fact(alliance)"
    place: Bishkek
    speaker: {office: foreign minister}
    title: "The treaty and revolts"
    text: >-
      Crowds have risen against the government of Kyrgyzstan. The treaty allows troops only if the council finds a foreign hand.
      You can propose to drop that condition. Troops that could save your government could also be sent to your capital.
    stake: "Whether allies may intervene in a revolt"
    answers:
      amend:
        title: "Propose troops against revolts"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your amendment is before the council. Tashkent resents it."
          narrative: "{leader} proposed that allied troops be allowed against revolts"
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {in_case_of: {revolt: force}}}
            - shift: {grievance: [UZB, me], by: 0.12}
      oppose:
        title: "Defend non-interference"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Tashkent owes you a favour. The alliance looks less credible."
          narrative: "{leader} spoke against the use of allied troops in domestic unrest"
          do:
            - shift: {debt: [UZB, me], by: 0.15}
            - shift: {credibility: CSTO, by: -0.04}
    leave: {answer: oppose, says: "Defend non-interference."}

  eleven-thousand-lines:
    bookmark: five-days-in-august
    seats: [KAZ, BLR]
    meter: trust
    since: 2009-11-01
    until: 2010-06-30
    peacetime: true
    place: Moscow
    speaker: {office: minister, title: "Negotiator for line 8703", line: "We are at cars. We have been at cars since March."}
    title: "A customs union"
    text: >-
      Moscow wants one customs border for Russia, Belarus and Kazakhstan, with a tariff of 11,000 lines, nearly all of them
      Russia's. You would get its market and its goodwill. Imported cars would double in price.
    stake: "Russia's market, and dependence on it"
    answers:
      join:
        title: "Join"
        icon: pledge
        costs: {treasury: -1}
        days: 0
        works:
          says: "Moscow is closer and owes you. You depend on it more, and drivers are angry."
          narrative: "{state} joined Russia's customs union"
          home: -4
          do:
            - shift: {affinity: [me, RUS], by: 0.08, lasting: true}
            - shift: {debt: [RUS, me], by: 0.2}
            - shift: {dependence: [me, RUS], by: 0.1, lasting: true}
      out:
        title: "Stay out"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "You depend less on Russia and are closer to China. Moscow resents it."
          narrative: "{state} stayed out of Russia's customs union"
          home: 3
          do:
            - shift: {dependence: [me, RUS], by: -0.08, lasting: true}
            - shift: {affinity: [me, CHN], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.2}
    leave: {answer: join, says: "Join."}

  say-it-for-them:
    bookmark: five-days-in-august
    seats: [BLR, KAZ]
    meter: trust
    until: 2008-09-30
    if: 'fired(georgia_war_2008)'
    opens: true
    place: Moscow
    speaker: {office: ambassador, of: RUS, line: "One sentence. You may choose the adjective."}
    title: "Moscow wants a word"
    text: >-
      Russia has sent its army into Georgia, and its ambassador complains that you are silent. Washington hints that your silence
      will be rewarded. Whatever you say will be quoted if Russia ever comes to protect Russians in your country.
    stake: "Moscow's gratitude, or the West's"
    answers:
      back:
        title: "Back Russia in public"
        icon: pledge
        costs: {}
        days: 0
        works:
          says: "Moscow owes you a large favour. Washington and Tbilisi have turned away."
          narrative: "{leader} publicly backed Russia's war in Georgia"
          do:
            - shift: {debt: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: -0.1, lasting: true}
            - shift: {affinity: [me, GEO], by: -0.2, lasting: true}
      silent:
        title: "Express concern for all sides"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Washington is friendlier. Moscow resents your caution."
          narrative: "{leader} declined to take Russia's side over Georgia"
          do:
            - shift: {affinity: [me, USA], by: 0.06, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.1}
      borders:
        title: "Speak up for Georgia's borders"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "You are much closer to Washington. Moscow takes it as betrayal."
          narrative: "{leader} defied Moscow by speaking up for Georgia's borders"
          home: 3
          do:
            - shift: {affinity: [me, USA], by: 0.18, lasting: true}
            - shift: {affinity: [me, GEO], by: 0.15, lasting: true}
            - shift: {affinity: [me, RUS], by: -0.12, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.2}
    leave: {answer: silent, says: "Express concern for all sides."}

  a-letter-from-brussels:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: trust
    since: 2008-11-01
    until: 2009-12-31
    peacetime: true
    place: Minsk
    speaker: {office: envoy, flag: be, title: "Envoy from Brussels", line: "We have a programme. It has a logo already."}
    title: "An offer from the West"
    text: >-
      Since the war in Georgia the West is courting you. It offers loans and a place in the European Union's Eastern Partnership
      if you free your political prisoners. Moscow calls the partnership a hostile sphere of influence.
    stake: "A second door, and a looser grip"
    answers:
      accept:
        title: "Free them and join"
        icon: pledge
        costs: {influence: 2, treasury: -2}
        days: 0
        works:
          says: "You are a partner of the EU and closer to Washington. Moscow resents it. The opposition is bolder."
          narrative: "Belarus freed its political prisoners and joined the European Union's Eastern Partnership"
          home: 4
          do:
            - partner: {organisation: EU, state: BLR}
            - shift: {affinity: [BLR, USA], by: 0.15, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.15}
            - shift: {stability: BLR, by: -0.04}
      decline:
        title: "Show the letter to Moscow"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Moscow owes you a favour. Washington has cooled."
          narrative: "Belarus turned down the European Union's Eastern Partnership"
          do:
            - shift: {debt: [RUS, BLR], by: 0.15}
            - shift: {affinity: [BLR, USA], by: -0.08, lasting: true}
    leave: {answer: decline, says: "Show the letter to Moscow."}

  a-hundred-and-ten-to-nil:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: home
    at: 2008-09-17
    place: Minsk
    speaker: {office: minister, title: "Head of the election board", line: "The result is ready. May the voters come in?"}
    title: "An election with observers"
    text: >-
      You elect a parliament of 110 this month. The West will ease its sanctions if the count is honest and a few opponents win
      seats. Your officials have already prepared a result of 110 to nil.
    stake: "Sanctions, or an opposition with seats"
    answers:
      five:
        title: "Let five opponents win"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "Washington is friendlier, and voters respect you more. Your grip is a little looser."
          narrative: "{leader} let five opponents into the Belarusian parliament"
          home: 4
          do:
            - shift: {affinity: [BLR, USA], by: 0.12, lasting: true}
            - shift: {stability: BLR, by: -0.03}
      nil:
        title: "Keep the prepared result"
        icon: home
        costs: {}
        days: 0
        works:
          says: "Your grip is firm. Washington has cooled, and voters are cynical."
          narrative: "the Belarusian authorities kept every opponent out of parliament"
          home: -3
          do:
            - shift: {affinity: [BLR, USA], by: -0.08, lasting: true}
            - shift: {stability: BLR, by: 0.03}
    leave: {answer: nil, says: "Keep the prepared result."}

  on-the-second-of-january:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: home
    at: 2009-01-03
    place: Minsk
    speaker: {office: envoy, title: "Man with three refrigerators", line: "I live alone. But I know you."}
    title: "Two lenders"
    text: >-
      Your reserves are nearly gone. The International Monetary Fund will lend if you devalue the rouble by a fifth. Moscow will
      lend without a devaluation, if it can buy into your refineries.
    stake: "People's savings, or your refineries"
    answers:
      fund:
        title: "Devalue for the Fund's loan"
        icon: money
        costs: {treasury: -3}
        days: 0
        works:
          says: "You depend less on Russia and are closer to Washington. Savers are furious."
          narrative: "Belarus devalued its rouble in return for a Western loan"
          home: -8
          do:
            - shift: {dependence: [BLR, RUS], by: -0.05, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.08, lasting: true}
      moscow:
        title: "Take Moscow's loan"
        icon: money
        costs: {treasury: -3}
        days: 0
        promise: {to: RUS, give: support, months: 12}
        works:
          says: "Savings are safe. You depend more on Russia and owe it a large favour."
          narrative: "Belarus opened its refineries to Russian buyers in return for a loan"
          do:
            - shift: {dependence: [BLR, RUS], by: 0.1, lasting: true}
            - shift: {debt: [BLR, RUS], by: 0.25}
    leave: {answer: fund, says: "Devalue for the Fund's loan."}

  a-sky-with-two-keys:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: threat
    since: 2009-02-01
    until: 2010-03-31
    if: in_alliance(me)
    place: Minsk
    speaker: {office: chief of staff, of: RUS, line: "It is one sky. We have had it measured."}
    title: "One air defence for two"
    text: >-
      Moscow offers new missiles for a joint air defence system. In peacetime both of you would give the orders; in war, a general
      in Moscow would. Your own generals want the missiles, but not the general.
    stake: "Stronger defences, under Moscow's command"
    answers:
      sign:
        title: "Sign"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "Your forces and the joint air defence are stronger. Moscow owes you. Washington has cooled."
          narrative: "Belarus joined its air defence to Russia's"
          home: -2
          do:
            - shift: {air_defence: CSTO, by: 0.1}
            - shift: {readiness: BLR, by: 0.06}
            - shift: {debt: [RUS, BLR], by: 0.2}
            - shift: {affinity: [BLR, USA], by: -0.08, lasting: true}
      stall:
        title: "Keep your own sky"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Your ageing forces are less ready. Moscow resents the refusal."
          narrative: "Belarus refused a joint air defence with Russia"
          home: 2
          do:
            - shift: {readiness: BLR, by: -0.03}
            - shift: {grievance: [RUS, BLR], by: 0.1}
    leave: {answer: stall, says: "Keep your own sky."}

  nothing-is-connected:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: trust
    since: 2009-03-01
    until: 2009-05-31
    if: 'fired(recognition_2008) and not fired(milk_war_2009)'
    opens: true
    place: Minsk
    speaker: {office: ambassador, of: RUS, line: "There is no connection. When do you vote?"}
    title: "Half a billion for two names"
    text: >-
      Moscow is holding back half a billion dollars until you speak up for Abkhazia and South Ossetia, and its inspectors are
      taking an interest in your milk. The West says that doing so would end its courtship of you.
    stake: "Moscow's money, or the door to the West"
    answers:
      vote:
        title: "Take Moscow's side"
        icon: law
        costs: {influence: 1, treasury: -3}
        days: 0
        works:
          says: "Moscow owes you, and there will be no milk ban. Washington and Tbilisi have turned away."
          narrative: "Belarus gave in to Moscow and spoke up for Abkhazia and South Ossetia"
          do:
            - cancel: {event: milk_war_2009}
            - shift: {debt: [RUS, BLR], by: 0.3}
            - shift: {affinity: [BLR, USA], by: -0.2, lasting: true}
            - shift: {affinity: [BLR, GEO], by: -0.3, lasting: true}
      wait:
        title: "Postpone until after the haymaking"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Washington is friendlier. Moscow is losing patience."
          narrative: "Belarus stalled on Moscow's demand to support Abkhazia and South Ossetia"
          do:
            - shift: {affinity: [BLR, USA], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.12}
    leave: {answer: wait, says: "Postpone until after the haymaking."}

  milk-at-the-border:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: trust
    at: 2009-06-08
    if: fired(milk_war_2009) and status(BLR, CSTO) == "member" and in_alliance(me)
    presumes: "fact(alliance)"
    place: Minsk
    speaker: {office: president, title: "Director of a dairy", line: "It was healthy on Friday. What has it done?"}
    title: "The milk war"
    text: >-
      Russia has banned 500 Belarusian dairy products. In six days the alliance meets in Moscow to create its rapid reaction
      force, and you are due to take the chair. You can boycott the summit, or sell Russia the dairies that it wants.
    stake: "Your dairies, or your seat at the table"
    answers:
      boycott:
        title: "Boycott the alliance"
        icon: law
        costs: {}
        days: 0
        order: {kind: membership, option: "boycott"}
        works:
          says: "You are boycotting the council. It is popular at home. Moscow is furious."
          home: 7
          do:
            - shift: {grievance: [RUS, BLR], by: 0.2}
            - shift: {cohesion: CSTO, by: -0.05}
      sell:
        title: "Sell the dairies"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "Moscow is friendlier, and you depend on it more. Your farmers feel sold."
          narrative: "Belarus answered the milk ban by selling its dairies to Russia"
          home: -6
          do:
            - shift: {affinity: [BLR, RUS], by: 0.08, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.06, lasting: true}
      attend:
        title: "Attend and say nothing"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Moscow owes you a favour. Your public thinks less of you and of the alliance."
          narrative: "{leader} swallowed the milk ban and agreed to attend the summit in Moscow"
          home: -3
          do:
            - shift: {debt: [RUS, BLR], by: 0.15}
            - shift: {opinion: [BLR, CSTO], by: -0.06}
    leave: {answer: attend, says: "Attend and say nothing."}

  it-was-your-turn:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: trust
    since: 2009-07-01
    until: 2009-09-30
    if: fired(ksor_signed_2009) and not fired(blr_signs_ksor_2009) and in_alliance(me)
    opens: true
    presumes: "fact(alliance)"
    place: Moscow
    speaker: {office: secretary general}
    title: "Troops for the new force"
    text: >-
      Five allies have signed up to the rapid reaction force, and Moscow is waiting for your brigade. Belarusians remember their
      dead in Afghanistan, and you have promised that their sons will never fight abroad.
    stake: "Whether your soldiers can be sent abroad"
    answers:
      full:
        title: "Commit the brigade fully"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "You have joined the force without conditions. Moscow and Astana owe you. Mothers are angry."
          narrative: "Belarus committed a brigade to the rapid reaction force without conditions"
          home: -6
          do:
            - sign_force: {organisation: CSTO, state: BLR}
            - cancel: {event: blr_signs_ksor_2009}
            - shift: {debt: [RUS, BLR], by: 0.25}
            - shift: {debt: [KAZ, BLR], by: 0.15}
      case:
        title: "Join, but decide each case yourself"
        icon: law
        costs: {}
        days: 0
        works:
          says: "You have joined the force. Each deployment needs your approval. Moscow wanted more."
          narrative: "Belarus joined the rapid reaction force, but kept a veto on each use of its troops"
          do:
            - sign_force: {organisation: CSTO, state: BLR, case_by_case: true}
            - cancel: {event: blr_signs_ksor_2009}
            - shift: {grievance: [RUS, BLR], by: 0.04}
      never:
        title: "Stay out of the force"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "You stay out of the force. It is popular. Moscow resents it, and the alliance is less credible."
          narrative: "Belarus stayed out of the rapid reaction force"
          home: 6
          do:
            - cancel: {event: blr_signs_ksor_2009}
            - shift: {grievance: [RUS, BLR], by: 0.2}
            - shift: {credibility: CSTO, by: -0.04}
    leave: {answer: case, says: "Join, but decide each case yourself."}

  the-west-is-two-kilometres-away:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: threat
    at: 2009-09-18
    if: in_alliance(me)
    place: Brest
    speaker: {office: commander, of: RUS, title: "Umpire of the exercise", line: "The town has a code name. It is its name."}
    title: "Exercise West 2009"
    text: >-
      Moscow wants to rehearse a war against NATO on your western border, with 12,000 troops. Your army would learn a great deal.
      The Western governments that have just begun to talk to you would be watching from across the fence.
    stake: "A trained army, or a thaw with the West"
    answers:
      full:
        title: "Hold it at full size"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "Your army is readier, and Moscow owes you. Washington has cooled."
          narrative: "Belarus rehearsed a war against NATO with Russia on its western border"
          do:
            - shift: {readiness: BLR, by: 0.08}
            - shift: {interoperability: CSTO, by: 0.03}
            - shift: {debt: [RUS, BLR], by: 0.12}
            - shift: {affinity: [BLR, USA], by: -0.1, lasting: true}
      small:
        title: "Halve it and invite observers"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Washington is friendlier. Moscow resents it."
          narrative: "Belarus halved an exercise with Russia and invited Western observers"
          do:
            - shift: {affinity: [BLR, USA], by: 0.06, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.08}
    leave: {answer: small, says: "Halve it and invite observers."}

  a-third-of-the-budget:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: home
    since: 2010-01-01
    until: 2010-05-31
    place: Gomel
    speaker: {office: minister, title: "Director of a refinery", line: "We are not an industry. We are a difference."}
    title: "A duty on Russian oil"
    text: >-
      You bought Russian oil free of duty and sold petrol to Europe; the difference was a third of your budget. Moscow has ended
      that. It will relent if you sell it your pipelines. Venezuela offers oil by sea, at a painful price.
    stake: "Your last hold over Moscow"
    answers:
      sell:
        title: "Sell the pipelines"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "Oil is cheap again, and there will be no gas cut this summer. You depend much more on Russia."
          narrative: "Belarus sold its pipelines to Russia to keep its oil cheap"
          home: -4
          do:
            - pressure: {kind: price_discount, from: RUS, on: BLR, strength: 0.4}
            - shift: {dependence: [BLR, RUS], by: 0.12, lasting: true}
            - cancel: {event: gas_cut_2010}
      tankers:
        title: "Ship oil from Venezuela"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "You depend less on Russia and are closer to Ukraine, whose port you use. Moscow resents it."
          narrative: "Belarus answered a Russian duty by shipping oil from Venezuela"
          home: 3
          do:
            - shift: {dependence: [BLR, RUS], by: -0.12, lasting: true}
            - shift: {affinity: [BLR, UKR], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.1}
      pay:
        title: "Pay the duty and freeze wages"
        icon: home
        costs: {}
        days: 0
        works:
          says: "The country is less stable, and people think less of Russia's alliance."
          narrative: "Belarus froze wages to pay a new Russian duty on oil"
          home: -4
          do:
            - shift: {stability: BLR, by: -0.04}
            - shift: {opinion: [BLR, CSTO], by: -0.06}
    leave: {answer: pay, says: "Pay the duty and freeze wages."}

  a-president-needs-a-room:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: trust
    since: 2010-04-01
    until: 2010-07-31
    if: 'outcome(kyrgyz_april_2010) == "government_fallen"'
    place: Minsk
    speaker:
      office: envoy
      of: KGZ
      title: "Guest with a great deal of luggage"
      line: "Only until things have calmed down. Or I have."
    title: "A president needs a room"
    text: >-
      Kyrgyzstan's ousted president asks for asylum. His guards shot dozens of protesters, and the new government wants him for
      trial. Moscow was glad to see him fall. Other presidents would like to know that there is somewhere to go.
    stake: "Solidarity among presidents"
    answers:
      asylum:
        title: "Give him a villa"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "Astana and Dushanbe owe you a favour. Bishkek is furious, and Moscow annoyed."
          narrative: "Belarus gave asylum to Kyrgyzstan's ousted president"
          do:
            - shift: {debt: [KAZ, BLR], by: 0.2}
            - shift: {debt: [TJK, BLR], by: 0.12}
            - shift: {grievance: [KGZ, BLR], by: 0.3}
            - shift: {grievance: [RUS, BLR], by: 0.08}
      refuse:
        title: "Turn him away"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Bishkek owes you a favour. Astana, which must now house him, resents it."
          narrative: "Belarus refused asylum to Kyrgyzstan's ousted president"
          do:
            - shift: {debt: [KGZ, BLR], by: 0.2}
            - shift: {grievance: [KAZ, BLR], by: 0.1}
    leave: {answer: refuse, says: "Turn him away."}

  moscow-does-not-take-pies:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: trust
    since: 2010-06-01
    until: 2010-07-31
    if: fired(gas_cut_2010) and status(BLR, CSTO) == "member" and in_alliance(me)
    opens: true
    presumes: "fact(alliance)"
    place: Minsk
    speaker: {office: minister, title: "Minister of Energy"}
    title: "Moscow does not take pies"
    text: >-
      Russia has cut your gas over a debt of 200 million dollars. You offered to pay in machinery and cheese, and were refused in
      public. You can borrow the money from Azerbaijan, or ask what an alliance with such an ally is for.
    stake: "Paying up, or walking out"
    answers:
      baku:
        title: "Borrow from Baku and pay"
        icon: money
        costs: {}
        days: 0
        works:
          says: "You are closer to Azerbaijan and in its debt. Armenia resents it."
          narrative: "Belarus borrowed from Azerbaijan to pay its Russian gas debt"
          do:
            - shift: {affinity: [BLR, AZE], by: 0.15, lasting: true}
            - shift: {debt: [BLR, AZE], by: 0.2}
            - shift: {debt: [AZE, BLR], by: -0.2}
            - shift: {grievance: [ARM, BLR], by: 0.12}
      pay:
        title: "Pay from your reserves"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Moscow has less to hold against you. At home it looks like defeat."
          narrative: "Belarus paid its Russian gas debt out of its reserves"
          home: -2
          do:
            - shift: {grievance: [RUS, BLR], by: -0.1}
      notice:
        title: "Give notice to the alliance"
        icon: law
        costs: {influence: 2}
        days: 0
        order: {kind: membership, option: "give_notice"}
        works:
          says: "You have given notice to leave. Relations with Moscow are much worse, with Washington better."
          do:
            - shift: {affinity: [BLR, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.15, lasting: true}
            - shift: {stability: BLR, by: -0.05}
    leave: {answer: baku, says: "Borrow from Baku and pay."}

  the-ice-and-the-plaster:
    bookmark: five-days-in-august
    seats: [BLR]
    meter: home
    since: 2008-10-01
    until: 2010-06-30
    peacetime: true
    minor: true
    place: Vitebsk
    speaker: {office: envoy, title: "Goalkeeper of the other team", line: "I let in what I can."}
    title: "Another ice palace"
    text: >-
      You play ice hockey twice a week and have never lost, so every town gets an ice palace. The next is due in a town whose
      hospital ceiling has just fallen in. The chief doctor has written to you.
    stake: "What one town thinks of you"
    answers:
      both:
        title: "Repair the hospital too"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "The town has both, and your government is more popular."
          narrative: "{leader} paid to repair a hospital that had been passed over for an ice rink"
          home: 5
      scold:
        title: "Scold the governor on television"
        icon: home
        costs: {influence: 1}
        days: 0
        works:
          says: "Viewers enjoyed it. The governor is plastering the ceiling himself."
          narrative: "{leader} scolded a governor on television over a crumbling hospital"
          home: 3
    leave: {answer: scold, says: "Scold the governor on television."}

  a-queue-in-the-north:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: threat
    since: 2008-09-01
    until: 2009-08-31
    if: 'fired(georgia_war_2008)'
    place: Petropavl
    speaker: {office: envoy, title: "Headmaster in the north", line: "Half of my staff stood there. Only to ask, they say."}
    title: "Russian passports in the north"
    text: >-
      In South Ossetia, Moscow first handed out passports and then came to protect their holders. Now there is a queue at its
      consulate in your north, where most people are Russian. You can ban dual citizenship or compete for their loyalty.
    stake: "The loyalty of your north"
    answers:
      ban:
        title: "Punish dual citizenship"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Kazakhs approve. Moscow resents it, and the north is restless."
          narrative: "Kazakhstan punished dual citizenship, for fear of Russian passports in its north"
          home: 4
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {stability: KAZ, by: -0.02}
      invest:
        title: "Invest in the north and its schools"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "The country is steadier, and Moscow friendlier. Kazakh nationalists grumble."
          narrative: "Kazakhstan invested in its Russian-speaking north to keep it loyal"
          home: -2
          do:
            - shift: {stability: KAZ, by: 0.05}
            - shift: {affinity: [KAZ, RUS], by: 0.08, lasting: true}
    leave: {answer: ban, says: "Punish dual citizenship."}

  a-harbour-in-the-way:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: trust
    since: 2008-09-01
    until: 2009-06-30
    if: 'fired(georgia_war_2008)'
    place: Batumi
    speaker: {office: envoy, of: GEO, title: "Harbour master of Batumi", line: "The view is as it was. There is a warship in it."}
    title: "Your harbour in Georgia"
    text: >-
      You own the oil terminal at Batumi, your one export route that avoids Russia. Since the war Moscow has been asking you to
      drop your plans in Georgia. Washington and Baku want you to ship more through it.
    stake: "An export route that Moscow cannot close"
    answers:
      expand:
        title: "Expand the route"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "You depend less on Russia and are closer to Baku and Washington. Moscow resents it."
          narrative: "Kazakhstan defied Moscow and shipped more oil through Georgia"
          do:
            - shift: {dependence: [KAZ, RUS], by: -0.1, lasting: true}
            - shift: {affinity: [KAZ, AZE], by: 0.1, lasting: true}
            - shift: {affinity: [KAZ, USA], by: 0.06, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.12}
      drop:
        title: "Drop the plans"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Moscow owes you a favour, and you depend on it more."
          narrative: "Kazakhstan dropped its oil plans in Georgia at Moscow's request"
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {dependence: [KAZ, RUS], by: 0.05, lasting: true}
            - shift: {affinity: [KAZ, GEO], by: -0.1, lasting: true}
    leave: {answer: drop, says: "Drop the plans."}

  take-it-out-pass-it-on:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: home
    at: 2009-02-11
    place: Almaty
    speaker: {office: envoy, title: "Man with seven messages", line: "One is from my mother. One is from my bank."}
    title: "A run on the banks"
    text: >-
      Your largest bank is insolvent, and a text message telling everybody to withdraw their money is going round the country. You
      can rescue it from the oil fund, or make its Western creditors take the loss.
    stake: "Your savings, or your credit abroad"
    answers:
      rescue:
        title: "Rescue it from the oil fund"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "The country is steadier, and Washington approves."
          narrative: "Kazakhstan rescued its largest bank from its oil fund"
          home: 4
          do:
            - shift: {stability: KAZ, by: 0.05}
            - shift: {affinity: [KAZ, USA], by: 0.05, lasting: true}
      default:
        title: "Make foreign creditors pay"
        icon: law
        costs: {}
        days: 0
        works:
          says: "You keep the fund. Washington has cooled, and the economy is shaken."
          narrative: "Kazakhstan let Western creditors bear the failure of its largest bank"
          do:
            - shift: {affinity: [KAZ, USA], by: -0.12, lasting: true}
            - shift: {stability: KAZ, by: -0.04}
    leave: {answer: default, says: "Make foreign creditors pay."}

  a-brigade-in-new-uniforms:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: trust
    since: 2009-07-01
    until: 2010-03-31
    if: fired(ksor_signed_2009) and in_alliance(me)
    presumes: "fact(alliance)"
    place: Almaty
    speaker: {office: chief of staff}
    title: "Your share of the new force"
    text: >-
      You have promised an airborne brigade to the rapid reaction force. Equipping it properly would make you the alliance's
      second military power, and your neighbours would notice. The same money could train a battalion with NATO.
    stake: "Weight in the alliance, or a second option"
    answers:
      brigade:
        title: "Equip the brigade"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Your army is readier and the alliance more credible. Moscow and Bishkek owe you."
          narrative: "Kazakhstan equipped an airborne brigade for the rapid reaction force"
          do:
            - shift: {readiness: KAZ, by: 0.08}
            - shift: {credibility: CSTO, by: 0.04}
            - shift: {debt: [RUS, KAZ], by: 0.15}
            - shift: {debt: [KGZ, KAZ], by: 0.15}
      nato:
        title: "Train a battalion with NATO"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "Your army is a little readier, and Washington closer. Moscow resents it."
          narrative: "Kazakhstan trained a battalion with NATO instead of equipping its brigade for the alliance"
          do:
            - shift: {readiness: KAZ, by: 0.04}
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
      paper:
        title: "Leave the brigade on paper"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "You have saved the money. The allied armies work together less well."
          narrative: "Kazakhstan left its brigade for the rapid reaction force on paper"
          do:
            - shift: {interoperability: CSTO, by: -0.04}
            - shift: {grievance: [RUS, KAZ], by: 0.05}
    leave: {answer: paper, says: "Leave the brigade on paper."}

  five-presidents-one-river:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: trust
    at: 2009-04-28
    place: Almaty
    speaker: {office: minister of energy}
    title: "Five presidents, one river"
    text: >-
      You are hosting a summit on water. Kyrgyzstan and Tajikistan want new dams for winter electricity. Uzbekistan wants the
      water for its summer crops, as do your own farmers. A compromise needs somebody to pay for winter fuel.
    stake: "Peace among your southern allies"
    answers:
      pay:
        title: "Pay for the mountain states' fuel"
        icon: aid
        costs: {influence: 1, treasury: 3}
        days: 0
        works:
          says: "Uzbekistan is on better terms with both neighbours. Kyrgyzstan is steadier and owes you."
          narrative: "Kazakhstan brokered a deal on water by paying for Kyrgyz and Tajik fuel"
          do:
            - shift: {affinity: [UZB, TJK], by: 0.15, lasting: true}
            - shift: {affinity: [UZB, KGZ], by: 0.15, lasting: true}
            - shift: {stability: KGZ, by: 0.06}
            - shift: {debt: [KGZ, KAZ], by: 0.2}
      down:
        title: "Side with Uzbekistan"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Tashkent owes you a favour. Bishkek and Dushanbe resent you."
          narrative: "Kazakhstan sided with Uzbekistan against Kyrgyz and Tajik dams"
          home: 2
          do:
            - shift: {debt: [UZB, KAZ], by: 0.25}
            - shift: {grievance: [KGZ, KAZ], by: 0.12}
            - shift: {grievance: [TJK, KAZ], by: 0.12}
    leave: {answer: down, says: "Side with Uzbekistan."}

  a-judge-before-vienna:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: home
    since: 2009-09-01
    until: 2009-12-31
    peacetime: true
    place: Almaty
    speaker: {office: envoy, flag: at, title: "Envoy from Vienna", line: "We do not interfere. We are only counting the days."}
    title: "A trial before your presidency"
    text: >-
      In January you take the chair of the OSCE, having promised reforms. Your best-known human rights lawyer has just been given
      four years for a road accident. Washington asks for a pardon; your prosecutors want an example.
    stake: "Your standing in the West"
    answers:
      pardon:
        title: "Pardon him"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "Washington is friendlier. Your critics are bolder, and your grip a little looser."
          narrative: "{leader} pardoned Kazakhstan's best-known human rights lawyer"
          home: 3
          do:
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
            - shift: {stability: KAZ, by: -0.02}
      jail:
        title: "Let the sentence stand"
        icon: home
        costs: {}
        days: 0
        works:
          says: "Your grip is firmer. Washington has cooled."
          narrative: "Kazakhstan kept its best-known human rights lawyer in prison"
          home: -2
          do:
            - shift: {affinity: [KAZ, USA], by: -0.1, lasting: true}
            - shift: {stability: KAZ, by: 0.03}
    leave: {answer: jail, says: "Let the sentence stand."}

  a-million-hectares-of-beans:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: home
    since: 2009-12-01
    until: 2010-07-31
    peacetime: true
    place: Almaty
    speaker: {office: foreign minister, of: CHN, line: "You have steppe. We have people who know beans."}
    title: "A million hectares for China"
    text: >-
      China's new gas pipeline crosses your steppe, and now Beijing asks to lease a million hectares for soybeans. It pays well
      and would balance Russia. Nothing brings Kazakhs into the streets faster than land for China.
    stake: "A counterweight to Moscow"
    answers:
      lease:
        title: "Lease the land"
        icon: money
        costs: {treasury: -3}
        days: 0
        works:
          says: "You are much closer to China and depend less on Russia. Protests have begun."
          narrative: "Kazakhstan leased a million hectares to China, which set off protests"
          home: -8
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.2, lasting: true}
            - shift: {dependence: [KAZ, RUS], by: -0.06, lasting: true}
            - shift: {stability: KAZ, by: -0.04}
      refuse:
        title: "Refuse"
        icon: home
        costs: {}
        days: 0
        works:
          says: "The refusal is popular. Beijing has cooled."
          narrative: "Kazakhstan refused to lease farmland to China"
          home: 4
          do:
            - shift: {affinity: [KAZ, CHN], by: -0.1, lasting: true}
    leave: {answer: refuse, says: "Refuse."}

  day-nineteen:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: home
    since: 2010-03-01
    until: 2010-07-31
    place: Zhanaozen
    speaker: {office: envoy, title: "Drilling foreman", line: "We pump your oil. Our water comes by lorry."}
    title: "The strike at Zhanaozen"
    text: >-
      Thousands of oil workers in Zhanaozen have been on strike for nineteen days over their pay. The company wants the police to
      clear the square. The west of the country produces your wealth and sees little of it.
    stake: "Whether the oil towns rise again"
    answers:
      pay:
        title: "Meet their demands"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "The country is steadier, and your government more popular."
          narrative: "{leader} met the demands of striking oil workers in Zhanaozen"
          home: 4
          do:
            - shift: {stability: KAZ, by: 0.06}
      clear:
        title: "Clear the square"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The square is empty. The country is angrier and less stable, and Washington has cooled."
          narrative: "Kazakh police broke up a strike of oil workers in Zhanaozen"
          home: -5
          do:
            - shift: {stability: KAZ, by: -0.04}
            - shift: {affinity: [KAZ, USA], by: -0.05, lasting: true}
    leave: {answer: clear, says: "Clear the square."}

  cabbages-at-kordai:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: trust
    since: 2010-04-01
    until: 2010-05-31
    if: 'fired(kyrgyz_april_2010) and not fired(kyrgyz_june_2010)'
    opens: true
    place: Almaty
    speaker: {office: envoy, of: KGZ, title: "Envoy from Bishkek", line: "We have a revolution, and cabbages. The cabbages rot."}
    title: "The border at Kordai"
    text: >-
      You closed the border when Bishkek rose. Thousands of lorries are waiting, and Kyrgyzstan's economy is choking. Its south is
      close to violence. Your security service fears that open gates will let the unrest in.
    stake: "Your neighbour's stability, or your own"
    answers:
      open:
        title: "Open it, and send fuel and seed"
        icon: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: "Kyrgyzstan is much steadier and owes you. Your own country is a little less calm."
          narrative: "Kazakhstan reopened its border with Kyrgyzstan and sent fuel and seed"
          do:
            - pressure: {kind: aid, from: KAZ, on: KGZ, strength: 0.4}
            - shift: {stability: KGZ, by: 0.1}
            - shift: {debt: [KGZ, KAZ], by: 0.3}
            - shift: {stability: KAZ, by: -0.02}
      shut:
        title: "Keep it shut"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your country is calmer. Kyrgyzstan is less stable and resents you."
          narrative: "Kazakhstan kept its border with Kyrgyzstan shut"
          do:
            - shift: {stability: KAZ, by: 0.02}
            - shift: {stability: KGZ, by: -0.05}
            - shift: {grievance: [KGZ, KAZ], by: 0.2}
    leave: {answer: shut, says: "Keep it shut."}

  policemen-for-osh:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: trust
    at: 2010-06-13
    if: crisis_open(kyrgyz_june_2010) and in_alliance(me)
    presumes: "fact(alliance)"
    place: Astana
    speaker: {office: envoy, flag: at, title: "Envoy from Vienna"}
    title: "Osh is burning"
    text: >-
      Kyrgyz and Uzbeks are killing each other in Osh. You chair the OSCE and are Kyrgyzstan's richest neighbour. You can ask the
      alliance to send peacekeepers, or send your own police. Tashkent wants no foreign troops near its border.
    stake: "Whether anybody goes to Osh"
    answers:
      alliance:
        title: "Call for alliance peacekeepers"
        icon: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: "You have called for peacekeepers. Bishkek owes you. Tashkent resents it."
          narrative: "Kazakhstan called for allied peacekeepers in Osh"
          do:
            - offer_peacekeepers: {organisation: CSTO, crisis: kyrgyz_june_2010}
            - shift: {debt: [KGZ, KAZ], by: 0.15}
            - shift: {grievance: [UZB, KAZ], by: 0.12}
      police:
        title: "Send your own police"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "1,000 of your police are in Osh. Bishkek owes you a large favour. Your public is uneasy."
          narrative: "Kazakhstan sent 1,000 of its own police to Osh"
          home: -4
          do:
            - enlist: {of: kyrgyz_june_2010, men: 1000}
            - shift: {debt: [KGZ, KAZ], by: 0.3}
      envoy:
        title: "Send an envoy"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Your envoy has expressed concern. Bishkek resents how little you did."
          narrative: "Kazakhstan sent only an envoy to Osh"
          do:
            - shift: {grievance: [KGZ, KAZ], by: 0.12}
    leave: {answer: envoy, says: "Send an envoy."}

  the-grandfather-of-apples:
    bookmark: five-days-in-august
    seats: [KAZ]
    meter: home
    since: 2008-10-01
    until: 2010-06-30
    peacetime: true
    minor: true
    place: Almaty
    speaker: {office: envoy, title: "Botanist under a tree", line: "Every apple you have ever eaten comes from this slope."}
    title: "The grandfather of apples"
    text: >-
      All the world's apples descend from a wild forest above Almaty. Most of it has been cleared for villas, several of them your
      ministers'. A botanist of eighty has chained herself to one of the last trees.
    stake: "A forest, and a city's affection"
    answers:
      buy:
        title: "Buy the land for a reserve"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "The forest is safe, and your government is more popular."
          narrative: "{leader} made a reserve of the wild apple forest above Almaty"
          home: 5
      villa:
        title: "Pull down one minister's villa"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "Almaty came out to watch, and thinks better of you."
          narrative: "{leader} had a minister's villa pulled down in the wild apple forest above Almaty"
          home: 3
    leave: {answer: villa, says: "Pull down one minister's villa."}
