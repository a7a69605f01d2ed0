# yaml-language-server: $schema=../scenario.schema.json
# The cards of "Six Signatures": Armenia, Russia and Tajikistan, September 1992 to August 1994.
# The occasions are historical. The offers, the alternatives and the sizes of all effects are assumptions.

cards:
  the-road-through-lachin:
    bookmark: six-signatures
    seats: [ARM]
    meter: threat
    until: 1992-11-30
    if: 'crisis_open(karabakh_1992_94)'
    opens: true
    place: Lachin
    speaker: {office: chief of staff, line: "Who has the heights in October has them in April."}
    title: "The road through Lachin"
    text: >-
      Azerbaijan is attacking the only road to Karabakh. Whoever holds the heights when the snow comes holds the road until April.
      You can send your last reserve, or take the fuel and shells that Russian officers are offering.
    stake: "Your own men, or a debt to Moscow"
    answers:
      reserve:
        title: "Send the reserve"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "3,000 reservists have gone to the front, in summer boots. Their families blame you."
          narrative: "{leader} sent 3,000 reservists to hold the Lachin road"
          home: -4
          do:
            - enlist: {of: karabakh_1992_94, men: 3000}
      allies:
        title: "Take the Russian supplies"
        icon: aid
        costs: {influence: 1}
        days: 0
        works:
          says: "Your army is better supplied. You owe Moscow, and Baku resents Moscow for it."
          narrative: "Armenia took Russian fuel and shells to hold the Lachin road"
          do:
            - shift: {readiness: ARM, by: 0.08}
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [RUS, ARM], by: -0.15}
            - shift: {grievance: [AZE, RUS], by: 0.1}
      hold:
        title: "Hold with what is there"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The garrison is using up its stores. Baku grows bolder."
          narrative: "{leader} left the garrison of the Lachin road to hold out unaided"
          do:
            - shift: {readiness: ARM, by: -0.03}
            - shift: {boldness: AZE, by: 0.05}
    leave: {answer: hold, says: "Hold with what is there."}

  a-winter-without-gas:
    bookmark: six-signatures
    seats: [ARM]
    meter: home
    since: 1992-10-01
    until: 1993-02-28
    place: Yerevan
    speaker: {office: minister of energy, line: "I can offer four hours of light. Which four?"}
    title: "A winter without gas"
    text: >-
      Your only gas pipe runs through Georgia and keeps being blown up. In Yerevan, professors are burning the park benches.
      Moscow offers fuel oil on credit. Tbilisi would guard the pipe, for a fee.
    stake: "Who keeps Yerevan warm"
    answers:
      credit:
        title: "Take Moscow's fuel on credit"
        icon: aid
        costs: {}
        days: 0
        works:
          says: "Russian fuel is arriving. You depend more on Moscow, and you owe it."
          narrative: "Armenia, freezing without gas, took Russian fuel on credit"
          home: 4
          do:
            - pressure: {kind: aid, from: RUS, on: ARM, strength: 0.3}
            - shift: {dependence: [ARM, RUS], by: 0.06, lasting: true}
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [RUS, ARM], by: -0.15}
      guard:
        title: "Pay Georgia to guard the pipe"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "The country is calmer, and relations with Georgia are better."
          narrative: "Armenia paid Georgia to guard its only gas pipeline"
          home: 4
          do:
            - shift: {affinity: [ARM, GEO], by: 0.12, lasting: true}
            - shift: {stability: ARM, by: 0.03}
      ration:
        title: "Ration light to two hours a day"
        icon: home
        costs: {}
        days: 0
        works:
          says: "You owe nobody anything. The country is cold, angry and less stable."
          narrative: "Armenia rationed electricity to two hours a day rather than borrow fuel"
          home: -5
          do:
            - shift: {stability: ARM, by: -0.04}
    leave: {answer: ration, says: "Ration light to two hours a day."}

  a-garrison-for-gyumri:
    bookmark: six-signatures
    seats: [ARM]
    meter: trust
    since: 1992-11-01
    until: 1994-08-31
    if: 'base_open(gyumri-before) and not base_open(gyumri)'
    place: Gyumri
    speaker: {office: ambassador, of: RUS, line: "Twenty-five years. It passes quickly."}
    title: "A garrison for Gyumri"
    text: >-
      The Russian division at Gyumri has no legal status. Moscow wants a lease of 25 years, rent free. Its troops face the Turkish
      border and tie Russia to your defence. Ankara and Washington would rather see them go.
    stake: "A protector, or an open door to the West"
    answers:
      lease:
        title: "Sign for 25 years"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "Gyumri is now a Russian base by treaty. Moscow owes you. Relations with Turkey are worse."
          narrative: "{leader} leased the base at Gyumri to Russia for 25 years"
          home: -4
          do:
            - base: {base: gyumri-before, state: close}
            - base: {base: gyumri, state: open}
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {affinity: [ARM, TUR], by: -0.1, lasting: true}
      close:
        title: "Send the division home"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "The garrison is closed. You are further from Moscow and closer to Ankara. Baku grows bolder."
          narrative: "{leader} sent the Russian division home from Gyumri"
          home: 5
          do:
            - base: {base: gyumri-before, state: close}
            - cancel: {event: gyumri_1995}
            - shift: {affinity: [ARM, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [ARM, TUR], by: 0.25, lasting: true}
            - shift: {boldness: AZE, by: 0.15}
      wait:
        title: "Put off the answer"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The division stays without a treaty. Moscow resents the delay."
          narrative: "{leader} put off Moscow's request for a lease on Gyumri"
          do:
            - shift: {grievance: [RUS, ARM], by: 0.08}
    leave: {answer: wait, says: "Put off the answer."}

  who-signed-for-you:
    bookmark: six-signatures
    seats: [ARM, TJK]
    meter: trust
    since: 1992-10-01
    until: 1993-03-31
    if: 'status(me, CSTO) == "signatory"'
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "The treaty awaits ratification"
    text: >-
      Your country signed the Collective Security Treaty in May, but parliament has not ratified it. Moscow wants a quick vote.
      The opposition says that you have only just left one union, and wants the signature withdrawn.
    stake: "Whether you join the alliance at all"
    answers:
      ratify:
        title: "Push the ratification through"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "You have ratified the treaty early. Moscow owes you a favour. The opposition is angry."
          narrative: "{leader} pushed the treaty through a reluctant parliament"
          home: -4
          do:
            - join: {organisation: CSTO, state: me}
            - shift: {debt: [RUS, me], by: 0.2}
            - shift: {credibility: CSTO, by: 0.03}
      withdraw:
        title: "Withdraw the signature"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "You are outside the treaty. Relations with Moscow are much worse, and with Washington better."
          narrative: "{state} withdrew its signature from the treaty"
          home: 6
          do:
            - lapse: {organisation: CSTO, state: me}
            - shift: {affinity: [me, RUS], by: -0.2, lasting: true}
            - shift: {affinity: [me, USA], by: 0.1, lasting: true}
      wait:
        title: "Let parliament take its time"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Your signature stands. Moscow resents your lack of haste."
          narrative: "{leader} irritated Moscow by letting the treaty languish in parliament"
          do:
            - shift: {grievance: [RUS, me], by: 0.05}
    leave: {answer: wait, says: "Let parliament take its time."}

  tashkent-asks-who-pays:
    bookmark: six-signatures
    seats: [ARM, TJK]
    meter: trust
    since: 1993-02-01
    until: 1994-08-31
    if: in_alliance(me)
    place: Tashkent
    speaker: {office: secretary general, of: UZB, line: "Six flags. One of them is on loan."}
    title: "Who pays for the joint staff?"
    text: >-
      The treaty's joint staff has six floors, no troops and no money. Russia and Uzbekistan ask you to pay a share and to send
      officers. You need both the money and the officers at home.
    stake: "Goodwill that you may need in a vote"
    answers:
      pay:
        title: "Pay your share"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Moscow and Tashkent each owe you a favour."
          narrative: "{state} agreed to pay its share of the treaty's joint staff"
          do:
            - shift: {debt: [RUS, me], by: 0.12}
            - shift: {debt: [UZB, me], by: 0.15}
      officers:
        title: "Send officers instead of money"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The allied armies work together better. Your own is less ready."
          narrative: "{state} sent the joint staff officers instead of money"
          do:
            - shift: {interoperability: CSTO, by: 0.04}
            - shift: {readiness: me, by: -0.04}
            - shift: {debt: [RUS, me], by: 0.08}
      refuse:
        title: "Plead poverty"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "You keep your money and your officers. Moscow and Tashkent resent it."
          narrative: "{state} refused the joint staff both money and officers"
          do:
            - shift: {grievance: [RUS, me], by: 0.05}
            - shift: {grievance: [UZB, me], by: 0.08}
    leave: {answer: refuse, says: "Plead poverty."}

  dushanbe-asks-for-a-company:
    bookmark: six-signatures
    seats: [ARM]
    meter: trust
    since: 1993-01-01
    until: 1994-06-30
    if: crisis_open(tajik_civil_war) and in_alliance(me)
    place: Dushanbe
    speaker: {office: foreign minister, of: TJK, line: "You will want our vote one day."}
    title: "Dushanbe asks for a company"
    text: >-
      Tajikistan asks every ally for troops against its rebels. Even 120 men would be noticed in Central Asia, whose votes you
      will need for Karabakh. You need the same 120 men at your own front.
    stake: "Central Asia's votes"
    answers:
      send:
        title: "Send the company"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "120 of your men have joined the Tajik army's fight. Dushanbe and Tashkent owe you."
          narrative: "Armenia sent 120 men to help the Tajik government"
          home: -4
          do:
            - enlist: {of: tajik_civil_war, men: 120}
            - shift: {debt: [TJK, ARM], by: 0.3}
            - shift: {debt: [UZB, ARM], by: 0.15}
      refuse:
        title: "Say that you have a war of your own"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Your men stay at home. Dushanbe will remember it when you ask for help."
          narrative: "Armenia, at war itself, refused Tajikistan troops"
          home: 2
          do:
            - shift: {grievance: [TJK, ARM], by: 0.12}
    leave: {answer: refuse, says: "Say that you have a war of your own."}

  volunteers-want-rifles:
    bookmark: six-signatures
    seats: [ARM]
    meter: threat
    since: 1992-10-01
    until: 1994-03-31
    if: 'crisis_open(karabakh_1992_94)'
    place: Goris
    speaker: {office: armed, title: "Leader of the volunteers", line: "We go anyway. With rifles we come back."}
    title: "Volunteers want rifles"
    text: >-
      Volunteers in every sort of trousers have gathered at Goris. They know each path in the mountains and obey only their own
      commanders. You can arm them as they are, or make soldiers of those who accept orders.
    stake: "More fighters now, or one army later"
    answers:
      arm:
        title: "Arm them as they are"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "2,000 volunteers have joined the fighting. Private armies make the country less stable."
          narrative: "Armenia armed 2,000 volunteers under their own commanders"
          do:
            - enlist: {of: karabakh_1992_94, men: 2000}
            - shift: {stability: ARM, by: -0.05}
      drill:
        title: "Put them under army command"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Only 800 have joined on those terms, but your army is better organised."
          narrative: "Armenia put its volunteers under army command, and only 800 stayed"
          do:
            - enlist: {of: karabakh_1992_94, men: 800}
            - shift: {readiness: ARM, by: 0.06}
    leave: {answer: arm, says: "Arm them as they are."}

  wheat-from-ankara:
    bookmark: six-signatures
    seats: [ARM]
    meter: home
    since: 1992-10-01
    until: 1993-03-31
    place: Gyumri
    speaker: {office: envoy, of: TUR, line: "It is only wheat. History is another department."}
    title: "Wheat through Turkey"
    text: >-
      Europe has given you 100,000 tons of wheat, and Turkey is willing to carry it by rail. Ankara expects you to drop the
      campaign for recognition of the genocide. The diaspora would call that treason.
    stake: "Bread and a neighbour, or national memory"
    answers:
      accept:
        title: "Take the wheat on Ankara's terms"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "Bread calms the country, and relations with Turkey are better. Nationalists turn against you."
          narrative: "{leader} dropped the campaign for recognition of the genocide so that wheat could cross Turkey"
          home: -6
          do:
            - shift: {affinity: [ARM, TUR], by: 0.2, lasting: true}
            - shift: {stability: ARM, by: 0.04}
      refuse:
        title: "Refuse the condition"
        icon: home
        costs: {}
        days: 0
        works:
          says: "People are proud of you, and hungry. The country is less stable, and Ankara is offended."
          narrative: "{leader} went without wheat rather than drop the campaign for recognition of the genocide"
          home: 4
          do:
            - shift: {grievance: [TUR, ARM], by: 0.1}
            - shift: {stability: ARM, by: -0.03}
    leave: {answer: refuse, says: "Refuse the condition."}

  kelbajar:
    bookmark: six-signatures
    seats: [ARM]
    meter: threat
    at: 1993-03-27
    if: 'crisis_open(karabakh_1992_94)'
    place: Kelbajar
    speaker: {office: commander, line: "It is one valley. It would take a week."}
    title: "Kelbajar"
    text: >-
      Karabakh's commanders want your troops for an attack on Kelbajar, an Azerbaijani district of 60,000 people. It would give
      them a second road to Armenia. Turkey says that it will close its border if you attack.
    stake: "A stronger front, or a chance of peace"
    answers:
      take:
        title: "Commit the troops"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "5,000 men have joined a fiercer war. Turkey has cut off trade. Baku will not forgive this."
          narrative: "{leader} committed 5,000 men to an attack on Kelbajar, and Turkey cut off trade"
          home: 6
          do:
            - enlist: {of: karabakh_1992_94, men: 5000}
            - intensify: {of: karabakh_1992_94, by: 0.1}
            - pressure: {kind: trade_ban, from: TUR, on: ARM, strength: 0.5}
            - shift: {grievance: [AZE, ARM], by: 0.25}
      forbid:
        title: "Forbid the attack"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Relations with Baku and Ankara are less bitter. Your own commanders call you a coward."
          narrative: "{leader} forbade Karabakh's commanders to attack Kelbajar"
          home: -7
          do:
            - shift: {affinity: [ARM, AZE], by: 0.12, lasting: true}
            - shift: {affinity: [ARM, TUR], by: 0.12, lasting: true}
    leave: {answer: forbid, says: "Forbid the attack."}

  stepanakert-says-no:
    bookmark: six-signatures
    seats: [ARM]
    meter: threat
    since: 1993-06-01
    until: 1993-10-31
    if: 'crisis_open(karabakh_1992_94) and at_war(ARM, AZE)'
    opens: true
    place: Stepanakert
    speaker: {office: armed, title: "Chairman in Stepanakert"}
    title: "Stepanakert says no"
    text: >-
      Russia, Turkey and the United States propose a ceasefire. Baku has accepted. Karabakh's leaders refuse, because they think
      that they are winning. Only you can make them sign, by threatening to cut off their fuel.
    stake: "Ending the war a year early"
    answers:
      force:
        title: "Make them sign"
        icon: pledge
        costs: {influence: 3}
        days: 0
        works:
          says: "The war has stopped on today's lines. Baku is less hostile. At home you are called a traitor."
          narrative: "{leader} forced Karabakh's leaders to sign a ceasefire"
          home: -12
          do:
            - ceasefire: {between: [ARM, AZE]}
            - shift: {affinity: [ARM, AZE], by: 0.2, lasting: true}
            - shift: {affinity: [ARM, USA], by: 0.1, lasting: true}
            - shift: {stability: ARM, by: -0.04}
      back:
        title: "Stand by Stepanakert"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The war grows fiercer. Moscow resents the snub, and Washington has cooled."
          narrative: "{leader} backed Karabakh's leaders in rejecting a ceasefire"
          home: 4
          do:
            - intensify: {of: karabakh_1992_94, by: 0.08}
            - shift: {grievance: [RUS, ARM], by: 0.08}
            - shift: {affinity: [ARM, USA], by: -0.08, lasting: true}
    leave: {answer: back, says: "Stand by Stepanakert."}

  the-reactor:
    bookmark: six-signatures
    seats: [ARM]
    meter: home
    since: 1993-03-01
    until: 1994-08-31
    place: Metsamor
    speaker: {office: minister of energy, line: "It is safe, as far as anybody has looked."}
    title: "The reactor at Metsamor"
    text: >-
      The nuclear plant was shut after the earthquake of 1988. Restarting it would end the blackouts. Only Russia will lend the
      money and supply the fuel. Washington offers aid if the plant stays shut.
    stake: "Light from Moscow, or aid from Washington"
    answers:
      restart:
        title: "Restart it with a Russian loan"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Work has begun, and the country is calmer. You depend more on Russia and are in its debt."
          narrative: "Armenia began to restart its nuclear plant with a Russian loan"
          home: 7
          do:
            - shift: {dependence: [ARM, RUS], by: 0.1, lasting: true}
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [RUS, ARM], by: -0.15}
            - shift: {stability: ARM, by: 0.05}
      shut:
        title: "Keep it shut and take the aid"
        icon: aid
        costs: {treasury: -1}
        days: 0
        works:
          says: "Relations with Washington are better. People blame you for the dark evenings."
          narrative: "Armenia kept its nuclear plant shut in return for American aid"
          home: -5
          do:
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
    leave: {answer: shut, says: "Keep it shut and take the aid."}

  a-bridge-at-meghri:
    bookmark: six-signatures
    seats: [ARM]
    meter: trust
    since: 1993-01-01
    until: 1994-08-31
    place: Meghri
    speaker: {office: envoy, of: IRN, line: "We are neighbours. You have few of those who trade."}
    title: "A bridge to Iran"
    text: >-
      Of your four neighbours only Iran has both peace and an open border. Tehran offers a permanent bridge over the Araks if you
      share the cost. Washington, which sends you wheat, asks you not to build it.
    stake: "A trade route that Moscow does not control"
    answers:
      build:
        title: "Build the bridge"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "You are closer to Iran and depend less on Russia. Washington has cooled."
          narrative: "Armenia built a bridge to Iran over American objections"
          do:
            - shift: {affinity: [ARM, IRN], by: 0.2, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.06, lasting: true}
            - shift: {affinity: [ARM, USA], by: -0.08, lasting: true}
            - shift: {stability: ARM, by: 0.03}
      decline:
        title: "Keep Washington happy"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Relations with Washington are better, with Tehran worse. Traders are disappointed."
          narrative: "Armenia gave up a bridge to Iran to please Washington"
          home: -2
          do:
            - shift: {affinity: [ARM, USA], by: 0.08, lasting: true}
            - shift: {affinity: [ARM, IRN], by: -0.1, lasting: true}
    leave: {answer: decline, says: "Keep Washington happy."}

  the-enemy-has-joined:
    bookmark: six-signatures
    seats: [ARM]
    meter: trust
    since: 1993-10-01
    until: 1994-08-31
    if: (member(AZE, CSTO) or status(AZE, CSTO) == "signatory") and disputed(ARM, AZE) and in_alliance(me)
    presumes: "fact(alliance) and fact(allies)"
    place: Moscow
    speaker: {office: secretary general}
    title: "Your enemy has signed too"
    text: >-
      Azerbaijan has signed the same treaty as you, so your allies are now its allies too. Moscow asks you to accept this quietly,
      and offers arms in return. Your parliament wants a public protest.
    stake: "What the treaty is still worth to you"
    answers:
      arms:
        title: "Keep quiet and take the arms"
        icon: aid
        costs: {}
        days: 0
        works:
          says: "Your army is stronger. Baku resents Moscow, and your public thinks less of the treaty."
          narrative: "Armenia accepted Azerbaijan's signature of the treaty in return for Russian arms"
          home: -3
          do:
            - shift: {readiness: ARM, by: 0.08}
            - shift: {grievance: [AZE, RUS], by: 0.2}
            - shift: {opinion: [ARM, CSTO], by: -0.08}
      protest:
        title: "Protest in public"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "The protest is popular. Moscow resents it, and the alliance is more divided."
          narrative: "Armenia protested against the admission of its enemy to the treaty"
          home: 6
          do:
            - shift: {grievance: [RUS, ARM], by: 0.12}
            - shift: {cohesion: CSTO, by: -0.04}
      leave:
        title: "Walk out of the treaty"
        icon: law
        costs: {influence: 3}
        days: 0
        works:
          says: "You have left the treaty. Relations with Moscow are much worse, and Baku grows bolder."
          narrative: "Armenia walked out rather than share a treaty with Azerbaijan"
          home: 4
          do:
            - leave: {organisation: CSTO, state: ARM}
            - shift: {affinity: [ARM, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
            - shift: {boldness: AZE, by: 0.15}
    leave: {answer: arms, says: "Keep quiet and take the arms."}

  men-in-between:
    bookmark: six-signatures
    seats: [ARM]
    meter: trust
    since: 1994-01-01
    until: 1994-04-30
    if: 'crisis_open(karabakh_1992_94) and member(ARM, CIS) and granted(karabakh_1992_94) < "peacekeepers"'
    presumes: "fact(alliance)"
    place: Moscow
    speaker: {office: chief of staff, of: RUS, line: "Eighteen hundred men, in between. Ours, of course."}
    title: "Peacekeepers for Karabakh"
    text: >-
      Moscow wants to place Commonwealth troops between the two armies, and asks you to support the plan. It would need a vote of
      the council. Washington wants an international force instead, but has no soldiers to offer.
    stake: "Whose troops stand on the line"
    answers:
      cis:
        title: "Back Moscow's plan"
        icon: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: "You have backed Commonwealth peacekeepers. Moscow owes you. Washington has cooled."
          narrative: "{leader} backed Moscow's plan for Commonwealth peacekeepers in Karabakh"
          do:
            - offer_peacekeepers: {organisation: CIS, crisis: karabakh_1992_94}
            - shift: {debt: [RUS, ARM], by: 0.15}
            - shift: {affinity: [ARM, USA], by: -0.08, lasting: true}
      west:
        title: "Wait for an international force"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Relations with Washington are better. Moscow resents your choice."
          narrative: "{leader} held out for an international force in Karabakh instead of Moscow's"
          do:
            - shift: {affinity: [ARM, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.12}
    leave: {answer: west, says: "Wait for an international force."}

  four-signatures-by-fax:
    bookmark: six-signatures
    seats: [ARM]
    meter: threat
    at: 1994-05-09
    if: 'crisis_open(karabakh_1992_94) and at_war(ARM, AZE)'
    place: Moscow
    speaker: {office: envoy, of: RUS, title: "Envoy from Moscow", line: "Nobody has to meet anybody. It goes by fax."}
    title: "A ceasefire by fax"
    text: >-
      Both armies are exhausted. Moscow has drafted a ceasefire, and Baku has signed its copy and sent it by fax. It freezes the
      front and settles nothing. Your generals want one more summer of fighting.
    stake: "A frozen front, or a war with no end date"
    answers:
      sign:
        title: "Sign"
        icon: pledge
        costs: {}
        days: 0
        works:
          says: "The guns are silent. The dispute remains, and you owe Moscow for its mediation."
          narrative: "{leader} signed Moscow's ceasefire for Karabakh"
          home: 5
          do:
            - ceasefire: {between: [ARM, AZE]}
            - shift: {debt: [ARM, RUS], by: 0.1}
            - shift: {debt: [RUS, ARM], by: -0.1}
      fight:
        title: "Fight on"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "The war goes on with 4,000 more of your men. Moscow is angry, and so are their mothers."
          narrative: "{leader} rejected Moscow's ceasefire and sent 4,000 more men to Karabakh"
          home: -7
          do:
            - open_end: {of: karabakh_1992_94}
            - enlist: {of: karabakh_1992_94, men: 4000}
            - shift: {grievance: [RUS, ARM], by: 0.2}
    leave: {answer: sign, says: "Sign."}

  land-for-peace:
    bookmark: six-signatures
    seats: [ARM]
    meter: threat
    since: 1993-11-01
    until: 1994-08-31
    if: 'disputed(ARM, AZE) and not at_war(ARM, AZE)'
    place: Stepanakert
    speaker: {office: envoy, of: AZE}
    title: "Land for peace"
    text: >-
      With the guns silent, mediators propose a treaty: the districts around Karabakh for Azerbaijan, self-rule and a guarded road
      for Karabakh. Baku will listen only if you showed restraint at Kelbajar. Your veterans oppose any deal.
    stake: "Whether the next generation fights again"
    answers:
      treaty:
        title: "Offer the treaty"
        icon: pledge
        costs: {influence: 3}
        days: 14
        chance: judged
        if: answered(kelbajar, forbid)
        works:
          says: "The dispute with Azerbaijan is settled. The veterans are in the streets against you."
          narrative: "{leader} defied the veterans and made peace with Azerbaijan, trading land for Karabakh's self-rule"
          home: -14
          do:
            - settle: {between: [ARM, AZE]}
            - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
            - shift: {affinity: [ARM, AZE], by: 0.4, lasting: true}
            - shift: {stability: ARM, by: -0.08}
        fails:
          says: "The dispute remains open. Your offer has leaked, and the veterans are furious."
          narrative: "{leader} offered Azerbaijan land for peace, in vain, and the offer leaked"
          home: -8
          do:
            - shift: {affinity: [ARM, AZE], by: 0.05, lasting: true}
      prisoners:
        title: "Begin with an exchange of prisoners"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "Relations with Baku are a little less bitter. The dispute remains."
          narrative: "Armenia exchanged prisoners with Azerbaijan"
          threat: -5
          do:
            - shift: {affinity: [ARM, AZE], by: 0.08, lasting: true}
      dig:
        title: "Dig in"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "Your army is better prepared. Baku's resentment grows."
          narrative: "Armenia rejected a trade of land for peace, and dug in"
          home: 3
          do:
            - shift: {readiness: ARM, by: 0.06}
            - shift: {grievance: [AZE, ARM], by: 0.12}
    leave: {answer: dig, says: "Dig in."}

  two-hundred-and-fifty-grams:
    bookmark: six-signatures
    seats: [ARM]
    meter: home
    since: 1992-12-01
    until: 1994-03-31
    if: 'month >= 11 or month <= 3'
    minor: true
    place: Yerevan
    speaker: {office: envoy, title: "Woman at the bakery", line: "I have numbers on both hands. This one is for my neighbour."}
    title: "250 grams a day"
    text: >-
      Bread is rationed to a quarter of a kilo a head. People queue from four in the morning, with their number inked on the back
      of a hand. The bakers' cellars hold more flour than their books do.
    stake: "Who eats, and who sells"
    answers:
      cellars:
        title: "Search the bakers' cellars"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "The raid is popular. It found nine hundred sacks and one member of parliament."
          narrative: "Armenian police searched the bakers' cellars for hoarded flour"
          home: 4
      double:
        title: "Double the ration until spring"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "The ration is half a kilo, and your government is more popular."
          narrative: "{leader} doubled Armenia's bread ration"
          home: 7
    leave: {answer: cellars, says: "Search the bakers' cellars."}

  two-armies-one-square:
    bookmark: six-signatures
    seats: [TJK]
    meter: threat
    until: 1992-11-30
    if: 'crisis_open(tajik_civil_war)'
    opens: true
    place: Dushanbe
    speaker: {office: commander, line: "On the left square they pray. On the right one they load."}
    title: "Two halves of one country"
    text: >-
      The rival rallies in Dushanbe have become a civil war, and you have hardly any army. The Kulob militia will fight for you if
      you arm it. The opposition would lower its guns for a share of the ministries.
    stake: "Win the war, or limit it"
    answers:
      militia:
        title: "Arm the Kulob militia"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "3,000 militiamen have joined your side. The war is fiercer."
          narrative: "the Tajik government armed 3,000 militiamen from Kulob"
          do:
            - enlist: {of: tajik_civil_war, men: 3000}
            - intensify: {of: tajik_civil_war, by: 0.08}
      share:
        title: "Give the opposition ministries"
        icon: talk
        costs: {influence: 2}
        days: 0
        works:
          says: "The fighting has eased. Your own camp feels betrayed, and Tashkent is alarmed."
          narrative: "{leader} eased the fighting by giving the opposition ministries"
          home: -5
          do:
            - intensify: {of: tajik_civil_war, by: -0.15}
            - shift: {affinity: [TJK, UZB], by: -0.1, lasting: true}
    leave: {answer: militia, says: "Arm the Kulob militia."}

  a-palace-on-a-cotton-farm:
    bookmark: six-signatures
    seats: [TJK]
    meter: home
    at: 1992-11-16
    if: 'crisis_open(tajik_civil_war)'
    place: Khujand
    speaker: {office: envoy, title: "Chairman of a cotton farm", line: "I had it built from a postcard of Peterhof."}
    title: "Parliament meets on a farm"
    text: >-
      The capital is unsafe, so parliament meets in a collective farm's palace near Khujand. Kulob has the guns and wants the key
      posts. Khujand has the factories and Tashkent's support, and wants the same posts.
    stake: "Which region your government rests on"
    answers:
      kulob:
        title: "Give the posts to Kulob"
        icon: home
        costs: {}
        days: 0
        works:
          says: "2,000 more fighters are on your side. Tashkent resents the snub to its friends."
          narrative: "{leader} gave Tajikistan's key posts to the armed faction of Kulob"
          do:
            - enlist: {of: tajik_civil_war, men: 2000}
            - shift: {grievance: [UZB, TJK], by: 0.15}
      khujand:
        title: "Give the posts to Khujand"
        icon: home
        costs: {influence: 1}
        days: 0
        works:
          says: "Tashkent owes you a favour. The armed south is restless."
          narrative: "{leader} gave Tajikistan's key posts to Tashkent's friends in Khujand"
          do:
            - shift: {debt: [UZB, TJK], by: 0.25}
            - shift: {affinity: [TJK, UZB], by: 0.1, lasting: true}
            - shift: {stability: TJK, by: -0.04}
      both:
        title: "Invent enough posts for both"
        icon: home
        costs: {influence: 2, treasury: 1}
        days: 0
        works:
          says: "You have eleven deputy prime ministers, and the country is a little steadier."
          narrative: "{leader} appeased the Tajik factions by appointing eleven deputy prime ministers"
          home: 2
          do:
            - shift: {stability: TJK, by: 0.05}
    leave: {answer: kulob, says: "Give the posts to Kulob."}

  your-sons-his-boots:
    bookmark: six-signatures
    seats: [TJK]
    meter: trust
    since: 1992-10-01
    until: 1994-08-31
    if: 'base_open(base-201) and crisis_open(tajik_civil_war)'
    place: Kulob
    speaker: {office: commander, of: RUS}
    title: "The 201st Division"
    text: >-
      Russia's 201st Division is the only real army in the country. It will guard your dams and airport if it may stay for good
      and recruit your young men. Tehran, which has the opposition's ear, wants it gone.
    stake: "Russian protection, at Russia's price"
    answers:
      stay:
        title: "Accept its terms"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "2,500 of its men guard your side. Moscow owes you, but your own army has fewer recruits."
          narrative: "Tajikistan let Russia's 201st Division stay for good in return for its protection"
          home: -3
          do:
            - enlist: {of: tajik_civil_war, men: 2500}
            - shift: {debt: [RUS, TJK], by: 0.2}
            - shift: {readiness: TJK, by: -0.05}
      go:
        title: "Order the division out"
        icon: law
        costs: {influence: 3}
        days: 0
        works:
          says: "The base is closed, and the fighting eases. You have lost Moscow's friendship and gained Tehran's."
          narrative: "{leader} ordered Russia's 201st Division out of Tajikistan"
          home: 4
          do:
            - base: {base: base-201, state: close}
            - intensify: {of: tajik_civil_war, by: -0.15}
            - shift: {affinity: [TJK, RUS], by: -0.3, lasting: true}
            - shift: {affinity: [TJK, IRN], by: 0.25, lasting: true}
      wait:
        title: "Sign nothing"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The division stays in its barracks. Moscow resents your silence."
          narrative: "{leader} left the status of Russia's 201st Division unsettled, and it stayed in its barracks"
          do:
            - shift: {grievance: [RUS, TJK], by: 0.08}
    leave: {answer: wait, says: "Sign nothing."}

  helicopters-of-no-country:
    bookmark: six-signatures
    seats: [TJK]
    meter: threat
    since: 1992-12-01
    until: 1993-09-30
    if: 'crisis_open(tajik_civil_war)'
    place: Gharm
    speaker: {office: commander, of: UZB, title: "Colonel from Tashkent", line: "They are not ours. They will need our kerosene."}
    title: "Unmarked helicopters"
    text: >-
      Uzbekistan offers helicopters and troops, without markings, against the rebels in Gharm. It wants you to win before the
      passes open. In return it expects a say in who your ministers are.
    stake: "A quicker victory, and a second patron"
    answers:
      accept:
        title: "Accept the help"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "1,500 Uzbek soldiers fight on your side. You owe Tashkent, and your people dislike it."
          narrative: "Tajikistan brought in 1,500 Uzbek soldiers without markings"
          home: -6
          do:
            - enlist: {of: tajik_civil_war, men: 1500}
            - shift: {debt: [TJK, UZB], by: 0.25}
            - shift: {debt: [UZB, TJK], by: -0.25}
            - shift: {affinity: [TJK, UZB], by: 0.08, lasting: true}
      refuse:
        title: "Decline politely"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "You choose your own ministers. Tashkent resents the refusal."
          narrative: "{leader} declined Uzbek troops, whose price was a say in the government"
          home: 3
          do:
            - shift: {grievance: [UZB, TJK], by: 0.15}
    leave: {answer: refuse, says: "Decline politely."}

  he-has-won-your-war:
    bookmark: six-signatures
    seats: [TJK]
    meter: home
    since: 1993-02-01
    until: 1994-08-31
    if: 'crisis_open(tajik_civil_war)'
    place: Kulob
    speaker: {office: armed, title: "A man with a people's front", line: "I learned to govern in prison. It is a good school."}
    title: "The warlord's list"
    text: >-
      Your strongest field commander has 8,000 fighters and a list of demands: the interior ministry and the cotton trade. You can
      pay his price, or pay his men to join the regular army.
    stake: "Who commands your forces"
    answers:
      ministry:
        title: "Give him the ministry"
        icon: home
        costs: {}
        days: 0
        works:
          says: "He has sent 2,000 more men to the front. The state is weaker and less respected."
          narrative: "{leader} gave the interior ministry to the strongest Tajik warlord"
          home: -3
          do:
            - enlist: {of: tajik_civil_war, men: 2000}
            - shift: {stability: TJK, by: -0.05}
      army:
        title: "Buy his men for the army"
        icon: arms
        costs: {influence: 1, treasury: 2}
        days: 0
        works:
          says: "Your army is better organised, and the country is more stable."
          narrative: "{leader} paid the men of the strongest Tajik warlord to join the regular army"
          do:
            - shift: {readiness: TJK, by: 0.08}
            - shift: {stability: TJK, by: 0.04}
    leave: {answer: ministry, says: "Give him the ministry."}

  over-the-panj:
    bookmark: six-signatures
    seats: [TJK]
    meter: threat
    since: 1992-12-01
    until: 1994-02-28
    if: 'crisis_open(tajik_civil_war)'
    place: Panj
    speaker: {office: commander, of: RUS, line: "They swim over at night, on inner tubes. With their cows."}
    title: "Refugees across the Panj"
    text: >-
      Some 60,000 people have fled to Afghanistan, where the rebels recruit their sons. An amnesty would bring many home and
      prepare the ground for peace talks. Your fighters have moved into their houses.
    stake: "Whether peace is possible later"
    answers:
      word:
        title: "Declare an amnesty"
        icon: pledge
        costs: {influence: 1, treasury: 1}
        days: 0
        works:
          says: "The fighting has eased, and a peace treaty is now possible. Your fighters are angry."
          narrative: "{leader} declared an amnesty for the Tajiks who had fled to Afghanistan"
          home: -5
          do:
            - intensify: {of: tajik_civil_war, by: -0.12}
            - shift: {affinity: [TJK, AFG], by: 0.08, lasting: true}
      seal:
        title: "Seal the river"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your own camp approves. 1,500 refugees have joined the rebels."
          narrative: "Tajikistan sealed the Panj against its own refugees, and 1,500 of them joined the rebels"
          home: 4
          do:
            - enlist: {of: tajik_civil_war, side: challenger, men: 1500}
    leave: {answer: seal, says: "Seal the river."}

  a-child-on-a-fish-scale:
    bookmark: six-signatures
    seats: [TJK]
    meter: home
    since: 1992-12-01
    until: 1994-03-31
    if: 'crisis_open(tajik_civil_war)'
    place: Khorog
    speaker: {office: envoy, title: "Doctor in Khorog", line: "The scale is for trout. It is accurate."}
    title: "Hunger in the Pamirs"
    text: >-
      The Pamirs sided with the opposition, and your commanders have closed the road there. Now 200,000 people are running out of
      flour. Kyrgyzstan offers its own road for relief convoys if you agree.
    stake: "Feeding a province that opposed you"
    answers:
      open:
        title: "Let the convoys through"
        icon: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: "The fighting has eased, and relations with Bishkek are better. Your commanders grumble."
          narrative: "{leader} let relief convoys into the starving Pamirs"
          home: -2
          do:
            - intensify: {of: tajik_civil_war, by: -0.08}
            - shift: {affinity: [TJK, KGZ], by: 0.12, lasting: true}
      closed:
        title: "Keep the blockade"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "800 Pamiris have joined the rebels. Bishkek is appalled."
          narrative: "the Tajik government kept the Pamirs under blockade"
          home: 2
          do:
            - enlist: {of: tajik_civil_war, side: challenger, men: 800}
            - shift: {grievance: [KGZ, TJK], by: 0.12}
    leave: {answer: closed, says: "Keep the blockade."}

  four-flags-for-the-river:
    bookmark: six-signatures
    seats: [TJK]
    meter: trust
    since: 1992-10-01
    until: 1993-07-31
    if: 'crisis_open(tajik_civil_war) and member(TJK, CIS) and granted(tajik_civil_war) < "peacekeepers"'
    opens: true
    place: Tashkent
    speaker: {office: secretary general, line: "Four states will send a battalion. Two have found it."}
    title: "Four flags for the river"
    text: >-
      Russia, Uzbekistan, Kazakhstan and Kyrgyzstan are discussing a Commonwealth force for your country. Tashkent is eager;
      Almaty and Bishkek hesitate. You can press for a decision now, or first win over the doubters.
    stake: "Peacekeepers soon, or surer votes later"
    answers:
      now:
        title: "Press for a decision now"
        icon: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: "You have raised the question of peacekeepers. The opposition says that you have sold the country."
          narrative: "{leader} pressed the Commonwealth for peacekeepers"
          home: -3
          do:
            - offer_peacekeepers: {organisation: CIS, crisis: tajik_civil_war}
      court:
        title: "Send aluminium to the doubters"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Almaty and Bishkek each owe you a favour."
          narrative: "Tajikistan courted Kazakh and Kyrgyz support for peacekeepers with aluminium"
          do:
            - shift: {debt: [KAZ, TJK], by: 0.25}
            - shift: {debt: [KGZ, TJK], by: 0.25}
      wait:
        title: "Leave it to them"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "You look independent. Tashkent resents doing your lobbying for you."
          narrative: "{leader} left it to Tashkent to lobby for peacekeepers"
          home: 2
          do:
            - shift: {grievance: [UZB, TJK], by: 0.08}
    leave: {answer: wait, says: "Leave it to them."}

  paid-in-cartridges:
    bookmark: six-signatures
    seats: [TJK]
    meter: home
    since: 1993-08-01
    until: 1994-08-31
    place: Dushanbe
    speaker:
      office: minister
      title: "Head of the central bank"
      line: "Moscow has called in the rouble. We have kept the old ones."
    title: "The last Soviet roubles"
    text: >-
      Your neighbours are printing their own money, and their old roubles arrive here by the wagon. Moscow will supply its new
      rouble if you pledge your dams and factories as security. A currency of your own would be costly.
    stake: "Stable prices, or economic independence"
    answers:
      rouble:
        title: "Take the Russian rouble"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "The country is steadier. You depend much more on Moscow and are in its debt."
          narrative: "Tajikistan pledged its dams and factories to keep the Russian rouble"
          do:
            - shift: {dependence: [TJK, RUS], by: 0.12, lasting: true}
            - shift: {debt: [TJK, RUS], by: 0.2}
            - shift: {debt: [RUS, TJK], by: -0.2}
            - shift: {stability: TJK, by: 0.04}
      own:
        title: "Print your own money"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "You depend less on Moscow. People like the notes, but the economy is shaken."
          narrative: "Tajikistan issued its own currency"
          home: 6
          do:
            - shift: {dependence: [TJK, RUS], by: -0.1, lasting: true}
            - shift: {stability: TJK, by: -0.03}
    leave: {answer: rouble, says: "Take the Russian rouble."}

  a-battalion-would-like-to-know:
    bookmark: six-signatures
    seats: [TJK]
    meter: trust
    since: 1993-03-01
    until: 1994-08-31
    if: 'crisis_open(tajik_civil_war) and affinity(TJK, KGZ) > 0'
    presumes: "fact(alliance)"
    place: Khorog
    speaker:
      office: commander
      of: KGZ
      title: "Captain of the battalion from Bishkek"
      line: "We hold the road. For whom, may I ask?"
    title: "A battalion without coats"
    text: >-
      Kyrgyzstan offers 300 men to guard the Pamir road. They have summer tents and one warm coat for every two soldiers.
      Bishkek's parliament will let them go only if you house and feed them.
    stake: "A small ally's willingness to help"
    answers:
      supply:
        title: "House and feed them"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "300 Kyrgyz soldiers have joined your side, and relations with Bishkek are better."
          narrative: "Tajikistan housed and fed 300 Kyrgyz soldiers to guard the Pamir road"
          do:
            - enlist: {of: tajik_civil_war, men: 300}
            - shift: {affinity: [TJK, KGZ], by: 0.12, lasting: true}
      no:
        title: "Say that allies pay their own way"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "You have saved the money. Bishkek resents you and thinks less of the alliance."
          narrative: "Tajikistan refused to feed the Kyrgyz battalion that it had been offered"
          do:
            - shift: {grievance: [KGZ, TJK], by: 0.1}
            - shift: {opinion: [KGZ, CSTO], by: -0.05}
    leave: {answer: no, says: "Say that allies pay their own way."}

  a-train-at-termez:
    bookmark: six-signatures
    seats: [TJK]
    meter: home
    since: 1993-04-01
    until: 1994-08-31
    place: Tashkent
    speaker:
      office: minister
      of: UZB
      title: "Minister of Railways of Uzbekistan"
      line: "Your only railway is a branch of mine."
    title: "Your wheat is stuck at Termez"
    text: >-
      All your food comes by rail through Uzbekistan. Forty wagons of wheat have stood at Termez for two weeks. Tashkent wants a
      transit fee, and wants you to stop speaking of Samarkand as a Tajik city.
    stake: "Bread, pride and a neighbour's vote"
    answers:
      pay:
        title: "Pay, and drop the subject"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "Relations with Tashkent are better. Your poets are outraged."
          narrative: "Tajikistan freed its wheat trains by paying Uzbekistan and falling silent about Samarkand"
          home: -3
          do:
            - shift: {affinity: [TJK, UZB], by: 0.12, lasting: true}
      moscow:
        title: "Complain to Moscow"
        icon: appeal
        costs: {influence: 1}
        days: 0
        works:
          says: "You have used up a favour in Moscow. Tashkent resents both of you."
          narrative: "Tajikistan complained to Moscow that Uzbekistan was holding its wheat trains"
          home: 4
          do:
            - shift: {debt: [TJK, RUS], by: 0.1}
            - shift: {debt: [RUS, TJK], by: -0.1}
            - shift: {grievance: [UZB, TJK], by: 0.1}
            - shift: {grievance: [UZB, RUS], by: 0.08}
    leave: {answer: pay, says: "Pay, and drop the subject."}

  you-know-the-man-opposite:
    bookmark: six-signatures
    seats: [TJK]
    meter: threat
    at: 1994-04-05
    if: 'crisis_open(tajik_civil_war)'
    place: Moscow
    speaker: {office: armed, title: "Man from the other bank", line: "You printed my first poem. You cut the last verse."}
    title: "Peace talks in Moscow"
    text: >-
      After two years of war you face the opposition across a table. It asks for a third of all government posts. It will trust a
      treaty only if you have already declared an amnesty for the refugees. Tashkent opposes any deal.
    stake: "Ending the civil war three years early"
    answers:
      peace:
        title: "Share power"
        icon: pledge
        costs: {influence: 3}
        days: 0
        if: answered(over-the-panj, word)
        works:
          says: "The civil war is over. Your commanders feel robbed, and Tashkent is angry."
          narrative: "{leader} agreed to share power with the Tajik opposition"
          home: -10
          do:
            - end_crisis: {of: tajik_civil_war}
            - shift: {stability: TJK, by: 0.08}
            - shift: {grievance: [UZB, TJK], by: 0.25}
      truce:
        title: "Offer only a truce"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "The fighting has eased, but the war goes on."
          narrative: "{leader} offered the Tajik opposition a truce, but no share of power"
          home: -2
          do:
            - intensify: {of: tajik_civil_war, by: -0.12}
      walk:
        title: "Walk out"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The war is fiercer. Moscow resents the wasted effort; Tashkent approves."
          narrative: "{leader} walked out of peace talks with the Tajik opposition"
          home: 3
          do:
            - intensify: {of: tajik_civil_war, by: 0.1}
            - shift: {grievance: [RUS, TJK], by: 0.12}
            - shift: {affinity: [TJK, UZB], by: 0.08, lasting: true}
    leave: {answer: walk, says: "Walk out."}

  the-lion-of-dushanbe:
    bookmark: six-signatures
    seats: [TJK]
    meter: home
    until: 1993-06-30
    if: 'crisis_open(tajik_civil_war)'
    minor: true
    place: Dushanbe
    speaker: {office: envoy, title: "Keeper at the zoo", line: "He is called Murad. He eats what I eat. It is not much."}
    title: "The lion of Dushanbe"
    text: >-
      The zoo lies between the front lines. The deer have been eaten, by both sides. Only the lion is left, with a keeper who
      brings him half of his own ration. The whole city asks after the lion each morning.
    stake: "The one thing on which the city agrees"
    answers:
      ration:
        title: "Put the lion on army rations"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "He is listed as a captain. It is your most popular decree."
          narrative: "the last lion of Dushanbe's zoo was put on army rations, as a captain"
          home: 4
      hour:
        title: "Arrange a daily truce for feeding"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "Nobody shoots at noon, and you get the credit."
          narrative: "the two sides in Dushanbe agreed on a daily truce to feed the zoo's last lion"
          home: 3
    leave: {answer: hour, says: "Arrange a daily truce for feeding."}

  an-army-without-a-country:
    bookmark: six-signatures
    seats: [RUS]
    meter: threat
    until: 1993-03-31
    opens: true
    place: Gyumri
    speaker: {office: minister, title: "Minister of Defence"}
    title: "An army stranded abroad"
    text: >-
      Half a million of your soldiers woke up in foreign countries, with their tanks and families. Keeping them there costs money
      and keeps the neighbours dependent. Bringing those in Georgia home would end a quarrel and a hold on Tbilisi.
    stake: "Your military presence in the south"
    answers:
      stay:
        title: "Pay to keep them all in place"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Armenia and Tajikistan owe you for the protection. Georgia resents the garrisons."
          narrative: "{leader} decided to keep the former Soviet garrisons abroad at Russia's expense"
          do:
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [TJK, RUS], by: 0.15}
            - shift: {grievance: [GEO, RUS], by: 0.1}
      home:
        title: "Withdraw from Georgia"
        icon: arms
        costs: {influence: 1}
        days: 0
        works:
          says: "Your bases in Georgia are closed, and relations are much better. The officers are bitter."
          narrative: "{leader} withdrew Russia's garrisons from Georgia"
          home: -6
          do:
            - base: {base: georgian-bases, state: close}
            - shift: {affinity: [RUS, GEO], by: 0.3, lasting: true}
            - shift: {dependence: [GEO, RUS], by: -0.1, lasting: true}
      drift:
        title: "Let them fend for themselves"
        icon: home
        costs: {}
        days: 0
        works:
          says: "Unpaid garrisons sell their weapons. Your army is less ready, and Baku is bolder."
          narrative: "Russia left its garrisons abroad unpaid, and they began to sell their weapons"
          do:
            - shift: {readiness: RUS, by: -0.06}
            - shift: {boldness: AZE, by: 0.08}
    leave: {answer: drift, says: "Let them fend for themselves."}

  four-lines:
    bookmark: six-signatures
    seats: [RUS]
    meter: trust
    since: 1992-10-01
    until: 1993-08-31
    if: crisis_open(karabakh_1992_94) and in_alliance(me)
    place: Yerevan
    speaker: {office: foreign minister, of: ARM, line: "It is four lines long. We have read them to the soldiers."}
    title: "Does Article 4 cover Karabakh?"
    text: >-
      The treaty that you drafted says that an attack on one is an attack on all. Armenia is at war and asks whether you meant it.
      Azerbaijan, which you hope to bring into the treaty, is waiting for the same answer.
    stake: "An ally you have, or one you want"
    answers:
      armenia:
        title: "Arm Armenia"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "Armenia's army is stronger, and the treaty more credible. Baku has turned away from you."
          narrative: "Russia armed Armenia for the war in Karabakh"
          do:
            - shift: {readiness: ARM, by: 0.1}
            - shift: {credibility: CSTO, by: 0.05}
            - shift: {debt: [ARM, RUS], by: 0.2}
            - shift: {affinity: [RUS, AZE], by: -0.2, lasting: true}
      neutral:
        title: "Say that Karabakh is not covered"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Relations with Baku are better. Armenia is disappointed in the treaty, which is less credible."
          narrative: "{leader} declared that the treaty did not cover Karabakh"
          do:
            - shift: {affinity: [RUS, AZE], by: 0.15, lasting: true}
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
            - shift: {credibility: CSTO, by: -0.05}
      both:
        title: "Sell arms to both"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "The war is fiercer and profitable. Both sides resent you."
          narrative: "Russia sold arms to both sides in Karabakh"
          do:
            - intensify: {of: karabakh_1992_94, by: 0.1}
            - shift: {grievance: [ARM, RUS], by: 0.12}
            - shift: {grievance: [AZE, RUS], by: 0.12}
    leave: {answer: neutral, says: "Say that Karabakh is not covered."}

  one-rouble-fifteen-hands:
    bookmark: six-signatures
    seats: [RUS]
    meter: home
    since: 1993-02-01
    until: 1993-11-30
    place: Moscow
    speaker: {office: minister, title: "Head of the central bank", line: "I print the money. Fourteen others lend it out."}
    title: "One rouble, many central banks"
    text: >-
      The former republics issue credit in your roubles, and your prices rise by a quarter each month. Your bankers want to push
      them out of the rouble zone. Kazakhstan and Uzbekistan ask to stay in.
    stake: "Your inflation, or their loyalty"
    answers:
      expel:
        title: "End the rouble zone"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "Russia is steadier. Almaty and Tashkent resent being pushed out."
          narrative: "Russia pushed the other republics out of the rouble zone"
          home: 3
          do:
            - shift: {stability: RUS, by: 0.04}
            - shift: {grievance: [KAZ, RUS], by: 0.15}
            - shift: {grievance: [UZB, RUS], by: 0.2}
      keep:
        title: "Keep them in, at your expense"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "Kazakhstan and Uzbekistan are closer to you. Your pensioners pay for it."
          narrative: "Russia kept Kazakhstan and Uzbekistan in the rouble zone at its own expense"
          home: -6
          do:
            - shift: {affinity: [RUS, KAZ], by: 0.12, lasting: true}
            - shift: {affinity: [RUS, UZB], by: 0.15, lasting: true}
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
    leave: {answer: expel, says: "End the rouble zone."}

  peacekeepers-with-an-interest:
    bookmark: six-signatures
    seats: [RUS]
    meter: threat
    since: 1992-10-01
    until: 1993-08-31
    if: 'fired(abkhazia_1992) and not fired(sukhumi_1993)'
    place: Sukhumi
    speaker: {office: envoy, of: GEO, line: "Your peacekeepers shoot very well. That is our complaint."}
    title: "Whose aircraft over Abkhazia?"
    text: >-
      Unmarked aircraft from your airfield have bombed Georgian positions. Your generals are helping the Abkhaz without orders. A
      beaten Georgia would need you, and hate you. Stopping the generals means a fight with your own army.
    stake: "Georgia as a friend, or as a dependant"
    answers:
      stop:
        title: "Ground the aircraft"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Georgia is steadier and much friendlier. Your nationalists are furious."
          narrative: "{leader} stopped Russia's generals from bombing for the Abkhaz"
          home: -6
          do:
            - cancel: {event: sukhumi_1993}
            - shift: {stability: GEO, by: 0.08}
            - shift: {affinity: [RUS, GEO], by: 0.2, lasting: true}
      allow:
        title: "Look the other way"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Georgia is weaker, more dependent on you and more resentful."
          narrative: "Moscow let its generals go on helping the Abkhaz"
          home: 2
          do:
            - shift: {stability: GEO, by: -0.06}
            - shift: {dependence: [GEO, RUS], by: 0.1, lasting: true}
            - shift: {grievance: [GEO, RUS], by: 0.15}
    leave: {answer: allow, says: "Look the other way."}

  three-hundred-ships:
    bookmark: six-signatures
    seats: [RUS]
    meter: trust
    since: 1992-11-01
    until: 1994-08-31
    if: 'base_open(sevastopol)'
    place: Sevastopol
    speaker: {office: commander, title: "Captain of half a frigate", line: "The bow has sworn to Kyiv. I sleep astern."}
    title: "Who owns the Black Sea Fleet?"
    text: >-
      Russia and Ukraine both claim the fleet at Sevastopol. Kyiv offers to divide the ships and lease you the port if you write
      off its gas debt. Your parliament wants to declare the city Russian.
    stake: "Relations with Ukraine for decades"
    answers:
      lease:
        title: "Divide the fleet and lease the port"
        icon: money
        costs: {influence: 1, treasury: 2}
        days: 0
        works:
          says: "Relations with Ukraine are much better. Parliament accuses you of selling Sevastopol."
          narrative: "Russia agreed to divide the Black Sea Fleet with Ukraine and to lease Sevastopol"
          home: -6
          do:
            - shift: {affinity: [RUS, UKR], by: 0.25, lasting: true}
            - shift: {debt: [UKR, RUS], by: 0.15}
      yours:
        title: "Let parliament claim the city"
        icon: home
        costs: {}
        days: 0
        works:
          says: "The claim is popular. Ukraine has turned away, and Kazakhstan fears for its own north."
          narrative: "{leader} let Russia's parliament lay claim to Sevastopol"
          home: 6
          do:
            - shift: {affinity: [RUS, UKR], by: -0.2, lasting: true}
            - shift: {grievance: [UKR, RUS], by: 0.15}
            - shift: {grievance: [KAZ, RUS], by: 0.1}
    leave: {answer: yours, says: "Let parliament claim the city."}

  a-general-on-the-radio:
    bookmark: six-signatures
    seats: [RUS]
    meter: threat
    since: 1993-01-01
    until: 1994-08-31
    if: 'disputed(RUS, MDA)'
    place: Tiraspol
    speaker: {office: commander, title: "General on the Dniester", line: "I obey Moscow. I am waiting for it to say something."}
    title: "The 14th Army on the Dniester"
    text: >-
      Your general in Transnistria stopped a war without asking you and is now more popular than you are. Moldova offers a full
      settlement if his army leaves. He says on the radio that it will not.
    stake: "A settled dispute, or a foothold"
    answers:
      withdraw:
        title: "Recall him and settle with Moldova"
        icon: law
        costs: {influence: 2, treasury: 1}
        days: 0
        works:
          says: "The dispute with Moldova is settled, and relations are much better. The army resents you."
          narrative: "{leader} recalled Russia's general from Transnistria and settled with Moldova"
          home: -8
          do:
            - settle: {between: [RUS, MDA]}
            - shift: {affinity: [RUS, MDA], by: 0.3, lasting: true}
      keep:
        title: "Promote him and keep the army there"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The decision is popular. Moldova and Ukraine resent it."
          narrative: "{leader} promoted Russia's general in Transnistria and kept his army there"
          home: 3
          do:
            - shift: {grievance: [MDA, RUS], by: 0.15}
            - shift: {grievance: [UKR, RUS], by: 0.06}
    leave: {answer: keep, says: "Promote him and keep the army there."}

  twenty-five-on-the-panj:
    bookmark: six-signatures
    seats: [RUS]
    meter: threat
    at: 1993-07-14
    if: 'fired(tajik_border_1993) and crisis_open(tajik_civil_war)'
    place: Panj
    speaker: {office: commander, line: "They came at four, over the river. We had sixty rounds each."}
    title: "Border post 12"
    text: >-
      Fighters from Afghanistan have attacked a Russian border post in Tajikistan and killed 25 men. Your public asks why its sons
      guard another country's river. Central Asia is watching whether you stay.
    stake: "Whether Russia defends Central Asia"
    answers:
      reinforce:
        title: "Send 4,000 more troops"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "4,000 troops have joined the Tajik government's side. The treaty is more credible."
          narrative: "Russia answered the killing of 25 border guards by sending 4,000 troops to Tajikistan"
          home: -4
          do:
            - enlist: {of: tajik_civil_war, men: 4000}
            - shift: {credibility: CSTO, by: 0.06}
            - shift: {debt: [TJK, RUS], by: 0.25}
            - shift: {engaged: RUS, by: 0.05}
      share:
        title: "Ask the Commonwealth to share the load"
        icon: appeal
        costs: {influence: 1}
        days: 0
        works:
          says: "You have proposed a joint force. Almaty and Bishkek resent being pressed."
          narrative: "Russia, having lost 25 border guards in Tajikistan, asked the Commonwealth for a joint force"
          do:
            - offer_peacekeepers: {organisation: CIS, crisis: tajik_civil_war}
            - shift: {grievance: [KAZ, RUS], by: 0.06}
            - shift: {grievance: [KGZ, RUS], by: 0.06}
      leave:
        title: "Bring everybody home"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your base in Tajikistan is closed. Dushanbe and Tashkent have lost faith in the treaty."
          narrative: "Russia pulled out of Tajikistan after losing 25 border guards"
          home: 8
          do:
            - base: {base: base-201, state: close}
            - shift: {grievance_with: [TJK, CSTO], by: 0.35}
            - shift: {grievance_with: [UZB, CSTO], by: 0.2}
            - shift: {credibility: CSTO, by: -0.1}
    leave: {answer: share, says: "Ask the Commonwealth to share the load."}

  a-price-for-baku:
    bookmark: six-signatures
    seats: [RUS]
    meter: trust
    since: 1993-07-01
    until: 1993-09-30
    if: 'status(AZE, CSTO) == "outside" and fired(aliyev_1993)'
    opens: true
    place: Baku
    speaker: {office: ambassador, of: AZE}
    title: "Baku names its price"
    text: >-
      Azerbaijan's new leader is considering your treaty, and you plan to invite him in September. He wants Russia to stop
      supplying Armenia. Yerevan asks you not to invite its enemy at all.
    stake: "Azerbaijan's signature"
    answers:
      court:
        title: "Cut supplies to Armenia"
        icon: pledge
        costs: {influence: 2}
        days: 0
        works:
          says: "Baku is much friendlier. Armenia's army is weaker, and Yerevan resents you."
          narrative: "Russia cut its supplies to Armenia to draw Azerbaijan into the treaty"
          do:
            - shift: {affinity: [RUS, AZE], by: 0.25, lasting: true}
            - shift: {readiness: ARM, by: -0.08}
            - shift: {grievance: [ARM, RUS], by: 0.2}
      drop:
        title: "Withdraw the invitation"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Baku will not be invited, and moves closer to Turkey. Armenia owes you."
          narrative: "Russia yielded to Armenia and decided not to invite Azerbaijan into the treaty"
          do:
            - cancel: {event: aze_invited_1993}
            - shift: {affinity: [AZE, TUR], by: 0.15, lasting: true}
            - shift: {affinity: [RUS, AZE], by: -0.12, lasting: true}
            - shift: {debt: [ARM, RUS], by: 0.25}
      plain:
        title: "Invite him, and promise nothing"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Both Baku and Yerevan are a little disappointed in you."
          narrative: "Russia decided to invite Azerbaijan into the treaty without promising it anything"
          do:
            - shift: {grievance: [AZE, RUS], by: 0.06}
            - shift: {grievance: [ARM, RUS], by: 0.06}
    leave: {answer: plain, says: "Invite him, and promise nothing."}

  a-signature-from-tbilisi:
    bookmark: six-signatures
    seats: [RUS]
    meter: trust
    since: 1993-10-01
    until: 1993-11-30
    if: 'status(GEO, CSTO) == "outside"'
    opens: true
    place: Tbilisi
    speaker:
      office: president
      of: GEO
      title: "Envoy from Tbilisi"
      line: "We are on our knees. From here one sees your boots."
    title: "Georgia asks for rescue"
    text: >-
      Rebels loyal to Georgia's ousted president have cut the railway to Tbilisi. The government asks for your marines, and hints
      that it could sign your treaty. Washington is watching what you charge.
    stake: "Georgia's signature, and how long it lasts"
    answers:
      help:
        title: "Help first, then invite"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Georgia is steadier and friendlier, and has your invitation to the treaty."
          narrative: "Russia helped Georgia against its rebels, and then invited it into the treaty"
          do:
            - shift: {stability: GEO, by: 0.08}
            - shift: {affinity: [RUS, GEO], by: 0.2, lasting: true}
            - invite: {organisation: CSTO, state: GEO}
      terms:
        title: "Demand the signature first"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "Georgia has your invitation. It depends on you more and resents it. Washington has cooled."
          narrative: "Russia made its help against Georgia's rebels depend on a signature under the treaty"
          do:
            - shift: {dependence: [GEO, RUS], by: 0.2, lasting: true}
            - shift: {grievance: [GEO, RUS], by: 0.12}
            - shift: {affinity: [RUS, USA], by: -0.08, lasting: true}
            - invite: {organisation: CSTO, state: GEO}
      refuse:
        title: "Stay out of it"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Georgia is less stable, and will not be invited this winter."
          narrative: "Russia refused to help Georgia against its rebels"
          home: 2
          do:
            - shift: {stability: GEO, by: -0.06}
            - cancel: {event: geo_invited_1993}
    leave: {answer: refuse, says: "Stay out of it."}

  minsk-waits-for-an-answer:
    bookmark: six-signatures
    seats: [RUS]
    meter: trust
    since: 1993-04-01
    until: 1993-12-31
    if: 'status(BLR, CSTO) == "outside"'
    place: Minsk
    speaker: {office: foreign minister, of: BLR}
    title: "Belarus wants to stay neutral"
    text: >-
      Belarus has declared neutrality and has not signed your treaty. Its prime minister would sign to get cheap gas for the
      factories; the head of its parliament is against. Belarus is already behind with its gas bill.
    stake: "Belarus's signature"
    answers:
      gas:
        title: "Offer cheap gas and invite it"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Belarus has cheap gas and your invitation to the treaty."
          narrative: "Russia offered Belarus cheap gas for joining the treaty"
          do:
            - pressure: {kind: price_discount, from: RUS, on: BLR, strength: 0.4}
            - shift: {affinity: [RUS, BLR], by: 0.1, lasting: true}
            - invite: {organisation: CSTO, state: BLR}
      bill:
        title: "Collect the gas debt"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "You have cut the gas. Minsk resents it."
          narrative: "Russia cut off Belarus's gas over its debts"
          do:
            - pressure: {kind: gas_cut, from: RUS, on: BLR, strength: 0.4}
            - shift: {grievance: [BLR, RUS], by: 0.15}
    leave: {answer: bill, says: "Collect the gas debt."}

  the-parliament-has-a-kitchen:
    bookmark: six-signatures
    seats: [RUS]
    meter: home
    at: 1993-09-23
    place: Moscow
    speaker:
      office: president
      title: "Speaker of the parliament"
      line: "You have dissolved us. We have dissolved you. It is raining."
    title: "Two governments in Moscow"
    text: >-
      You have dissolved parliament, and parliament has deposed you. Its defenders are armed. The army will act only on a written
      order. The regions propose early elections for both sides.
    stake: "What you will owe the generals"
    answers:
      tanks:
        title: "Give the army its written order"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The generals now have a say, and Russia is readier to use force. Many voters will not forgive you."
          narrative: "{leader} ordered the army to move against Russia's parliament"
          home: -8
          do:
            - shift: {boldness: RUS, by: 0.2}
            - shift: {stability: RUS, by: 0.04}
      vote:
        title: "Accept elections for both"
        icon: law
        costs: {influence: 3}
        days: 0
        works:
          says: "You have gained respect at home and in Washington. The state is weaker for now."
          narrative: "{leader} ended the confrontation with Russia's parliament by accepting early elections"
          home: 8
          do:
            - cancel: {event: moscow_1993}
            - shift: {stability: RUS, by: -0.04}
            - shift: {boldness: RUS, by: -0.1}
            - shift: {affinity: [RUS, USA], by: 0.1, lasting: true}
    leave: {answer: tanks, says: "Give the army its written order."}

  rent-for-the-sky:
    bookmark: six-signatures
    seats: [RUS]
    meter: trust
    since: 1993-09-01
    until: 1994-08-31
    if: 'base_open(baikonur)'
    presumes: "fact(alliance) and fact(allies)"
    place: Baikonur
    speaker: {office: envoy, of: KAZ, title: "Envoy from Almaty", line: "The steppe is ours. Your sky begins at the gate."}
    title: "Rent for Baikonur"
    text: >-
      Your spaceport is now in Kazakhstan, which asks for 115 million dollars in rent. You could pay, or set the rent against
      Kazakhstan's debts and pay nothing. Almaty is your most important vote in the council.
    stake: "Kazakhstan's goodwill"
    answers:
      pay:
        title: "Pay the rent"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Kazakhstan is closer to you and owes you a favour."
          narrative: "Russia agreed to pay Kazakhstan rent for Baikonur"
          do:
            - shift: {affinity: [RUS, KAZ], by: 0.12, lasting: true}
            - shift: {debt: [KAZ, RUS], by: 0.2}
      offset:
        title: "Set it against their debts"
        icon: money
        costs: {}
        days: 0
        works:
          says: "You pay nothing. Kazakhstan resents it and looks to Washington."
          narrative: "Russia set the rent for Baikonur against Kazakhstan's debts"
          do:
            - shift: {grievance: [KAZ, RUS], by: 0.15}
            - shift: {affinity: [KAZ, USA], by: 0.08, lasting: true}
    leave: {answer: offset, says: "Set it against their debts."}

  a-marshal-without-an-army:
    bookmark: six-signatures
    seats: [RUS]
    meter: trust
    since: 1993-06-01
    until: 1994-03-31
    if: in_alliance(me)
    place: Moscow
    speaker: {office: commander, title: "Marshal of the Commonwealth", line: "I command everybody. Please tell somebody."}
    title: "A marshal without an army"
    text: >-
      The Commonwealth's joint command has a marshal, a building and no troops. He asks for a real joint staff, paid for by
      Russia. Your own defence ministry wants the money and the building. Tashkent distrusts any command in Moscow.
    stake: "A joint army, or a Russian one"
    answers:
      staff:
        title: "Pay for a joint staff"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "The allied armies work together better, and the treaty is more credible. Tashkent is uneasy."
          narrative: "Russia paid for a joint staff of the allied armies"
          do:
            - shift: {interoperability: CSTO, by: 0.1}
            - shift: {credibility: CSTO, by: 0.05}
            - shift: {grievance_with: [UZB, CSTO], by: 0.08}
      abolish:
        title: "Abolish the command"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Your own army is readier. The allied armies are drifting apart."
          narrative: "Russia abolished the Commonwealth's joint command"
          do:
            - shift: {readiness: RUS, by: 0.04}
            - shift: {interoperability: CSTO, by: -0.08}
            - shift: {cohesion: CSTO, by: -0.04}
    leave: {answer: abolish, says: "Abolish the command."}

  who-may-say-no:
    bookmark: six-signatures
    seats: [RUS, ARM, TJK]
    meter: trust
    since: 1994-05-01
    until: 1994-08-31
    if: 'in_force(CSTO) and member(me, CSTO) and not by_ballot(CSTO, use_of_force)'
    presumes: "fact(alliance)"
    place: Moscow
    speaker: {office: foreign minister}
    title: "The treaty is in force"
    text: >-
      The treaty now binds its members, but any one of them can block the sending of troops. You could propose majority voting.
      Every member would lose its veto, including you, and Uzbekistan values its veto most.
    stake: "Whether one member can block all help"
    answers:
      majority:
        title: "Propose majority voting"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your amendment is before the council. Tashkent resents it."
          narrative: "{leader} proposed that troops be sent by majority vote"
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {votes: {use_of_force: majority}}}
            - shift: {grievance: [UZB, me], by: 0.1}
      veto:
        title: "Speak up for the veto"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Tashkent owes you a favour. The treaty looks less credible."
          narrative: "{leader} defended each member's veto on troops"
          do:
            - shift: {debt: [UZB, me], by: 0.12}
            - shift: {credibility: CSTO, by: -0.03}
    leave: {answer: veto, says: "Speak up for the veto."}
