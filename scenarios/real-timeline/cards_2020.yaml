# yaml-language-server: $schema=../scenario.schema.json
# Cards of the start of September 2020: Armenia, Russia and Belarus. Those of 2022 that list it under `also` continue it.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  # Armenia
  asked-appeal-yerevan:
    bookmark: forty-four-days
    seats: [ARM]
    meter: threat
    until: 2020-09-30
    if: "crisis_open(karabakh_2020) and member(ARM, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: Stepanakert
    speaker: {office: foreign minister, line: "Our allies ask for the coordinates. To the second."}
    title: "Does the treaty cover Karabakh?"
    text: >-
      Azerbaijan has attacked in Karabakh, which no ally recognises as yours. The treaty covers only Armenia itself, and several
      allies are friends of Baku. You can ask for troops and risk a refusal, ask for less, or fight alone.
    stake: "Help, or proof that there is none"
    answers:
      troops:
        title: "Ask for peacekeepers"
        icon: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: peacekeepers}
        works:
          says: "The council has granted your request."
          home: 3
        fails:
          says: "The council has not granted peacekeepers."
          home: -3
      aid:
        title: "Ask only for supplies"
        icon: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: aid}
        works:
          says: "The council has granted supplies."
          home: 1
        fails:
          says: "The council has not granted even supplies."
          home: -2
      alone:
        title: "Ask nobody, and mobilise"
        icon: arms
        costs: {treasury: 2}
        order: {kind: appeal, option: none}
        works:
          says: "8,000 reservists go to the front. The council is not called."
          home: -2
          do:
            - enlist: {of: karabakh_2020, men: 8000}
    leave: {says: "The foreign minister decides whom to ask.", threat: 3}

  sixteen-year-olds-at-the-station:
    bookmark: forty-four-days
    seats: [ARM]
    meter: threat
    until: 2020-11-09
    opens: true
    if: "crisis_open(karabakh_2020)"
    place: Yerevan
    speaker:
      office: envoy
      title: "Grandmother at the station"
      line: "He is sixteen. He says eighteen, and stands on his toes."
    title: "What to tell the country"
    text: >-
      Drones are destroying your armour, while television says that you are winning. Good news brings volunteers. The truth would
      bring fewer, but it would prepare people for a peace that you may have to sign.
    stake: "Volunteers now, or forgiveness later"
    answers:
      cheer:
        title: "Say that you are winning"
        icon: home
        works:
          says: "5,000 volunteers go to the front. A defeat would now shake the country harder."
          narrative: "the Armenian government claimed to be winning, and 5,000 volunteers went to the front"
          home: 4
          do:
            - enlist: {of: karabakh_2020, men: 5000}
            - shift: {stability: ARM, by: -0.04}
      truth:
        title: "Say how it stands"
        icon: home
        works:
          says: "1,500 volunteers still come. The country is sobered, and could bear a compromise."
          narrative: "{leader} told Armenians how badly the war was going"
          home: -5
          do:
            - enlist: {of: karabakh_2020, men: 1500}
            - shift: {stability: ARM, by: 0.05}
    leave: {says: "Ministers will say that you are winning.", answer: cheer}

  a-timetable-please:
    bookmark: forty-four-days
    seats: [ARM]
    meter: threat
    at: 2020-10-05
    if: "crisis_open(karabakh_2020)"
    place: Baku
    speaker: {office: envoy, of: AZE}
    title: "Baku wants a timetable"
    text: >-
      Baku says it will stop if you give dates for leaving the seven districts around Karabakh, held since the 1990s. It may not
      keep its word while it is winning. Your generals would rather bring down the troops who guard the north.
    stake: "Land now, or lives later"
    answers:
      seven:
        title: "Offer the seven districts"
        icon: talk
        costs: {influence: 2}
        chance: 0.5
        works:
          says: "The war is over. The districts pass to Azerbaijan, and Karabakh itself is spared."
          narrative: "{leader} ended the war by giving up the seven districts around Karabakh"
          home: -16
          do:
            - open_end: {of: karabakh_2020}
            - ceasefire: {between: [ARM, AZE]}
            - set: {flag: line-of-october, to: true}
            - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
            - shift: {affinity: [ARM, AZE], by: 0.3, lasting: true}
        fails:
          says: "Baku now wants more. The war goes on, and your offer has leaked."
          narrative: "{leader} offered the seven districts around Karabakh, but Baku now wanted more"
          home: -6
          do:
            - shift: {affinity: [ARM, AZE], by: 0.1}
      north:
        title: "Refuse, and bring down the northern corps"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "9,000 men join the front. The rest of your army is stretched thin."
          narrative: "{leader} refused to give up the districts around Karabakh, and sent 9,000 more men"
          do:
            - enlist: {of: karabakh_2020, men: 9000}
            - shift: {readiness: ARM, by: -0.05}
    leave: {says: "Ministers will refuse, and bring down the northern corps.", answer: north}

  a-ceasefire-at-noon:
    bookmark: forty-four-days
    seats: [ARM]
    meter: threat
    at: 2020-10-10
    if: "crisis_open(karabakh_2020)"
    presumes: "fact(allies)"
    place: Moscow
    speaker: {office: foreign minister, of: RUS}
    title: "A ceasefire of five minutes"
    text: >-
      The truce signed in Moscow last night broke down at five past noon. Your generals want to answer with missiles on Ganja, a
      city far from the front. Holding fire would cost you at home, but allies help a victim more readily.
    stake: "Revenge, or sympathy"
    answers:
      dead:
        title: "Keep the truce for a day, alone"
        icon: talk
        works:
          says: "The fighting slackens. Moscow owes you for honouring its truce, and other allies are warmer."
          narrative: "Armenia kept a broken truce for a day on its own"
          home: -4
          do:
            - intensify: {of: karabakh_2020, by: -0.1}
            - shift: {debt: [RUS, ARM], by: 0.25}
            - shift: {affinity: [ARM, KAZ], by: 0.08}
            - shift: {affinity: [ARM, BLR], by: 0.08}
      strike:
        title: "Strike Ganja"
        icon: arms
        works:
          says: "Civilians are killed in their beds. The war grows fiercer, and your allies recoil."
          narrative: "Armenian missiles killed civilians in Ganja after a truce had broken down"
          home: 5
          do:
            - intensify: {of: karabakh_2020, by: 0.1}
            - shift: {readiness: AZE, by: -0.03}
            - shift: {affinity: [ARM, AZE], by: -0.1, lasting: true}
            - shift: {affinity: [ARM, KAZ], by: -0.12}
            - shift: {affinity: [ARM, KGZ], by: -0.12}
            - shift: {grievance: [RUS, ARM], by: 0.12}
      film:
        title: "Complain to Paris and Washington"
        icon: talk
        works:
          says: "Washington sympathises. Moscow dislikes the competition."
          narrative: "Armenia complained to Paris and Washington of a broken truce"
          do:
            - shift: {affinity: [ARM, USA], by: 0.05}
            - shift: {grievance: [RUS, ARM], by: 0.05}
    leave: {says: "Ministers will complain to Paris and Washington.", answer: film}

  stop-where-you-stand:
    bookmark: forty-four-days
    seats: [ARM]
    meter: threat
    at: 2020-10-19
    if: crisis_open(karabakh_2020) and not place_lost(shusha)
    place: Stepanakert
    speaker: {office: envoy, of: RUS, title: "Envoy from Moscow", line: "He would stop tonight. Tomorrow he will not."}
    title: "Moscow's plan for a ceasefire"
    text: >-
      Moscow has a plan that Baku would accept: both armies stop where they stand, Russian peacekeepers come in, and Azerbaijani
      refugees return to Shusha. You still hold the town. Accepting would be called treason.
    stake: "Shusha, and your government"
    answers:
      accept:
        title: "Accept: the country knows the truth"
        if: answered(sixteen-year-olds-at-the-station, truth)
        icon: law
        costs: {influence: 1}
        works:
          says: "The war stops on today's line. People grieve, but they understand. You depend more on Russia."
          narrative: "{leader} accepted Moscow's plan to stop both armies where they stood"
          home: -9
          do:
            - open_end: {of: karabakh_2020}
            - ceasefire: {between: [ARM, AZE]}
            - set: {flag: line-of-october, to: true}
            - shift: {dependence: [ARM, RUS], by: 0.08}
      shock:
        title: "Accept, after promising victory"
        if: answered(sixteen-year-olds-at-the-station, cheer)
        icon: law
        costs: {influence: 2}
        works:
          says: "The war stops on today's line. People who were told of victory fill the square."
          narrative: "{leader}, having promised victory, accepted a halt on the front line, and crowds filled Yerevan"
          home: -20
          do:
            - open_end: {of: karabakh_2020}
            - ceasefire: {between: [ARM, AZE]}
            - set: {flag: line-of-october, to: true}
            - shift: {dependence: [ARM, RUS], by: 0.08}
            - shift: {stability: ARM, by: -0.05}
      refuse:
        title: "Refuse, and fight on"
        icon: arms
        works:
          says: "2,000 more men go to the front. Moscow resents the fate of its plan."
          narrative: "{leader} rejected Moscow's plan to stop both armies where they stood"
          home: 3
          do:
            - enlist: {of: karabakh_2020, men: 2000}
            - shift: {grievance: [RUS, ARM], by: 0.15}
    leave: {says: "Ministers will refuse, and fight on.", answer: refuse}

  nine-points-at-midnight:
    bookmark: forty-four-days
    seats: [ARM]
    meter: threat
    at: 2020-11-09
    if: "crisis_open(karabakh_2020)"
    place: Yerevan
    speaker: {office: envoy, of: RUS, title: "Envoy from Moscow", line: "Nine points. You may change the commas."}
    title: "Nine points at midnight"
    text: >-
      Moscow has drafted nine points, and Baku will sign. You would give up the districts around Karabakh and all that you have
      lost in it; Russian peacekeepers would guard the rest. If you refuse, the armies will decide.
    stake: "A defeat now, or the risk of a worse one"
    answers:
      sign:
        title: "Sign"
        icon: law
        works:
          says: "The war is over and the land is lost. You depend on Russia more than ever."
          narrative: "{leader} accepted Moscow's nine points, which ended the war at the price of the lost land"
          home: -10
          do:
            - ceasefire: {between: [ARM, AZE], ends: territory_lost}
            - shift: {dependence: [ARM, RUS], by: 0.08}
      wait:
        title: "Refuse, and fight to the end"
        icon: arms
        works:
          says: "There is no ceasefire. The fighting will decide, and Moscow resents your refusal."
          narrative: "{leader} rejected Moscow's nine points and fought on"
          home: 3
          do:
            - open_end: {of: karabakh_2020}
            - shift: {grievance: [RUS, ARM], by: 0.2}
    leave: {says: "Ministers will sign.", answer: sign}

  visitors-in-your-office:
    bookmark: forty-four-days
    seats: [ARM]
    meter: home
    since: 2020-11-10
    until: 2021-02-28
    opens: true
    if: 'outcome(karabakh_2020) == "territory_lost" or flag(line-of-october)'
    presumes: "fact(alliance) and fact(allies)"
    place: capital
    speaker: {office: minister}
    title: "Somebody must be to blame"
    text: >-
      A crowd has broken into your office and wants to know who gave the land away. You can take the blame, put it on the
      generals, or put it on your allies. Whichever you choose, people will believe it for years.
    stake: "What Armenia learns from the war"
    answers:
      own:
        title: "Take the blame, and thank Russia"
        icon: home
        works:
          says: "The country is calmer and you are less loved. Moscow owes you."
          narrative: "{leader} took the blame for the defeat, and thanked Russia"
          home: -6
          do:
            - shift: {stability: ARM, by: 0.05}
            - shift: {debt: [RUS, ARM], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: 0.05}
      generals:
        title: "Blame the generals"
        icon: arms
        works:
          says: "Your standing recovers. The army is demoralised."
          narrative: "{leader} blamed the defeat on the generals"
          home: 4
          do:
            - shift: {readiness: ARM, by: -0.07}
            - shift: {stability: ARM, by: -0.02}
      allies:
        title: "Blame the allies"
        icon: talk
        works:
          says: "The anger turns on the alliance. Moscow resents it."
          narrative: "{leader} blamed the defeat on Armenia's allies"
          home: 7
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.2}
            - shift: {opinion: [ARM, CSTO], by: -0.12}
            - shift: {grievance: [RUS, ARM], by: 0.15}
    leave: {says: "Ministers will blame the generals.", answer: generals}

  letters-from-baku:
    bookmark: forty-four-days
    seats: [ARM]
    meter: home
    since: 2020-12-01
    until: 2021-10-31
    if: "fired(karabakh_2020) and not crisis_open(karabakh_2020) and disputed(ARM, AZE)"
    place: capital
    speaker: {office: minister}
    title: "Prisoners and minefields"
    text: >-
      Azerbaijan still holds your prisoners of war. You hold the maps of the minefields in the districts that it claims, where its
      people are being killed. Your generals call the maps their last card.
    stake: "A first step towards peace"
    answers:
      maps:
        title: "Hand over the maps"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Relations with Baku improve a little. Some call you naive."
          narrative: "Armenia gave Azerbaijan its maps of the minefields"
          home: -2
          threat: -3
          do:
            - shift: {affinity: [ARM, AZE], by: 0.18, lasting: true}
            - shift: {boldness: AZE, by: -0.05}
      moscow:
        title: "Ask Moscow to plead for the prisoners"
        icon: pledge
        works:
          says: "The families are grateful that you tried. You owe Moscow a favour."
          narrative: "Armenia asked Moscow to plead for its prisoners of war"
          home: 3
          do:
            - shift: {debt: [ARM, RUS], by: 0.25}
            - shift: {dependence: [ARM, RUS], by: 0.03}
      keep:
        title: "Keep the maps"
        icon: arms
        works:
          says: "Baku is angrier, and readier to use force."
          narrative: "Armenia refused Azerbaijan its maps of the minefields"
          do:
            - shift: {affinity: [ARM, AZE], by: -0.08, lasting: true}
            - shift: {boldness: AZE, by: 0.08}
    leave: {says: "Ministers will keep the maps.", answer: keep}

  forty-generals:
    bookmark: forty-four-days
    seats: [ARM]
    meter: home
    at: 2021-02-25
    if: 'outcome(karabakh_2020) == "territory_lost" or flag(line-of-october)'
    place: capital
    speaker: {office: commander}
    title: "Forty officers sign a letter"
    text: >-
      The chief of the general staff and some forty senior officers demand your resignation. They have moved no tanks yet. You can
      dismiss them, let the voters decide between you, or ask Moscow to have a word with them.
    stake: "Who commands the army"
    answers:
      dismiss:
        title: "Dismiss them all"
        icon: law
        costs: {influence: 1}
        works:
          says: "The army obeys you, and has lost its most experienced officers."
          narrative: "{leader} dismissed forty senior officers who had demanded the government's resignation"
          do:
            - shift: {stability: ARM, by: 0.05}
            - shift: {readiness: ARM, by: -0.08}
      election:
        title: "Appeal to the voters"
        icon: home
        costs: {treasury: 2, influence: 2}
        works:
          says: "The campaign restores your standing. Baku sees a country busy with itself."
          narrative: "{leader} answered the generals' demand for a resignation by going to the voters"
          home: 8
          do:
            - shift: {stability: ARM, by: 0.03}
            - shift: {boldness: AZE, by: 0.08}
      moscow:
        title: "Ask Moscow to call them off"
        icon: pledge
        works:
          says: "The barracks are calmer. You owe Moscow, and depend on it more."
          narrative: "{leader} asked Moscow to restrain Armenia's rebellious generals"
          do:
            - shift: {stability: ARM, by: 0.04}
            - shift: {debt: [ARM, RUS], by: 0.25}
            - shift: {dependence: [ARM, RUS], by: 0.06}
    leave: {says: "Ministers will ask Moscow to call them off.", answer: moscow}

  a-road-through-the-south:
    bookmark: forty-four-days
    seats: [ARM]
    meter: threat
    since: 2021-01-01
    until: 2021-05-10
    opens: true
    if: 'outcome(karabakh_2020) == "territory_lost" and disputed(ARM, AZE)'
    place: edge
    speaker: {office: foreign minister}
    title: "A road through Syunik"
    text: >-
      Azerbaijan demands a road to Nakhchivan across your southern province, without your customs, and hints that it could take
      one. Russia offers to guard the road. Your border there has never been marked or fortified.
    stake: "Whether Baku tries force this spring"
    answers:
      open:
        title: "Offer the road, under your own law"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Baku has less reason to use force. The opposition says that you are selling Syunik."
          narrative: "Armenia offered Azerbaijan a road to Nakhchivan, under Armenian law"
          home: -8
          do:
            - shift: {affinity: [ARM, AZE], by: 0.25, lasting: true}
            - shift: {boldness: AZE, by: -0.2}
            - shift: {affinity: [ARM, TUR], by: 0.1}
      russians:
        title: "Invite Russian border guards"
        icon: pledge
        works:
          says: "Baku is warier and Moscow owes you. You depend on it much more."
          narrative: "Armenia invited Russian border guards into Syunik"
          home: -3
          do:
            - shift: {dependence: [ARM, RUS], by: 0.1}
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {boldness: AZE, by: -0.12}
      fortify:
        title: "Refuse, and fortify the border"
        icon: arms
        costs: {treasury: 3}
        works:
          says: "Your army is readier. Baku is impatient."
          narrative: "Armenia refused Azerbaijan a road to Nakhchivan, and fortified Syunik"
          home: 3
          do:
            - shift: {readiness: ARM, by: 0.08}
            - shift: {boldness: AZE, by: 0.05}
    leave:
      says: "Baku takes your silence for weakness."
      do:
        - shift: {boldness: AZE, by: 0.1}

  asked-appeal-black-lake:
    bookmark: forty-four-days
    seats: [ARM]
    meter: threat
    since: 2021-05-12
    until: 2021-05-20
    if: "crisis_open(syunik_2021) and member(ARM, CSTO)"
    presumes: "fact(alliance)"
    place: Jermuk
    speaker: {office: commander, line: "They have put up tents. On our side of the lake."}
    title: "Soldiers at the Black Lake"
    text: >-
      Azerbaijani troops have walked three kilometres into Armenia and pitched tents. This time it is your own soil. But the
      border was never marked, so troops can come only if the council first rules that this is an attack.
    stake: "A test of the treaty"
    answers:
      soldiers:
        title: "Ask for peacekeepers"
        icon: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: peacekeepers}
        works:
          says: "The council has granted your request."
          home: 3
        fails:
          says: "The council has not granted peacekeepers."
          home: -3
      observers:
        title: "Ask only for observers"
        icon: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: mission}
        works:
          says: "The council has agreed to send observers."
          home: 1
        fails:
          says: "The council has not granted even observers."
          home: -2
      stand:
        title: "Ask nobody, and send your own men"
        icon: arms
        costs: {treasury: 1}
        order: {kind: appeal, option: none}
        works:
          says: "600 men take up positions by the lake. The council is not called."
          do:
            - enlist: {of: syunik_2021, men: 600}
    leave: {says: "The foreign minister decides whom to ask.", threat: 3}
    variants:
      - if: "troops_allowed(CSTO, border)"
        text: >-
          Azerbaijani troops have walked three kilometres into Armenia and pitched tents. This time it is your own soil. The
          border was never marked, but the amended charter allows troops even there. Now the council must vote to send them.

  a-third-friend:
    bookmark: forty-four-days
    seats: [ARM]
    meter: trust
    since: 2021-09-01
    until: 2021-12-31
    opens: true
    if: >-
      status(ARM, CSTO) == "member" and fired(karabakh_2020) and not crisis_open(karabakh_2020) and not troops_allowed(CSTO,
      border)
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "What Armenia wants changed"
    text: >-
      This autumn is your best chance to set the alliance's agenda. Troops for an unmarked border need a ruling of the council,
      and you could propose to drop it. Or you could stop hoping, and spend the year on Paris, Delhi and Washington.
    stake: "Mend the alliance, or replace it"
    answers:
      clause:
        title: "Propose troops for border attacks"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council."
          narrative: "Armenia proposed that attacks on unmarked borders qualify for allied troops"
          do:
            - propose_amendment: {organisation: CSTO, by: ARM, set: {in_case_of: {border: force}}}
      court:
        title: "Do favours for the smaller allies first"
        icon: talk
        costs: {treasury: 2, influence: 1}
        works:
          says: "Four allies owe you a favour, which counts when you next need their votes."
          narrative: "Armenia set about collecting favours from the smaller allies"
          do:
            - shift: {debt: [KAZ, ARM], by: 0.2}
            - shift: {debt: [KGZ, ARM], by: 0.2}
            - shift: {debt: [BLR, ARM], by: 0.2}
            - shift: {debt: [TJK, ARM], by: 0.2}
      west:
        title: "Look for other friends"
        icon: talk
        works:
          says: "You are closer to the West and freer of Russia, which resents it."
          narrative: "Armenia began to look for friends in Paris, Delhi and Washington"
          home: 3
          do:
            - shift: {affinity: [ARM, USA], by: 0.18, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.06}
            - shift: {grievance: [RUS, ARM], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.06}
    leave: {says: "The autumn passes in ceremonies."}

  # Russia
  both-are-your-customers:
    bookmark: forty-four-days
    seats: [RUS]
    meter: trust
    until: 2020-11-08
    opens: true
    if: "crisis_open(karabakh_2020) and member(ARM, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: capital
    speaker: {office: foreign minister}
    title: "Both are your customers"
    text: >-
      Armenia, your ally, is losing a war in Karabakh to Azerbaijan, which pays full price for your weapons and has Turkey behind
      it. The treaty does not cover Karabakh. Armenia will judge the alliance by what you do all the same.
    stake: "An ally, or a partner"
    answers:
      arm:
        title: "Fly in jammers and air defence"
        icon: arms
        costs: {treasury: 2, influence: 1}
        works:
          says: "Armenia's army is much stronger, and its people grateful. Baku and Ankara are angry."
          narrative: "Russia flew air defence and jammers to Armenia"
          do:
            - shift: {readiness: ARM, by: 0.15}
            - shift: {debt: [ARM, RUS], by: 0.3}
            - shift: {opinion: [ARM, CSTO], by: 0.12}
            - shift: {affinity: [RUS, AZE], by: -0.2, lasting: true}
            - shift: {affinity: [RUS, TUR], by: -0.1}
      neutral:
        title: "Say that the treaty does not apply"
        icon: talk
        works:
          says: "Baku is grateful. Armenia begins to doubt the alliance."
          narrative: "{leader} declared that the treaty did not cover Karabakh"
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.12}
            - shift: {opinion: [ARM, CSTO], by: -0.08}
            - shift: {affinity: [RUS, AZE], by: 0.12, lasting: true}
      mediate:
        title: "Summon both to Moscow"
        icon: talk
        order: {kind: mediate, of: karabakh_2020}
        works:
          says: "You have offered to mediate. Armenia had hoped for an ally, not a referee."
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.05}
    leave: {says: "Ministers will say that the treaty does not apply.", answer: neutral}

  a-helicopter-over-the-wrong-valley:
    bookmark: forty-four-days
    seats: [RUS]
    meter: threat
    at: 2020-10-28
    if: "crisis_open(karabakh_2020) and base_open(gyumri) and member(ARM, CSTO)"
    presumes: "fact(alliance)"
    place: edge
    speaker: {office: commander}
    title: "The war nears Armenia's border"
    text: >-
      Azerbaijan's advance has reached Armenia's own border, where the treaty does apply. Yerevan asks what you will do if it is
      crossed. A few tents under your flag would deter Baku, and commit you if it is not deterred.
    stake: "Where your red line runs"
    answers:
      posts:
        title: "Put Russian posts on the border"
        icon: arms
        costs: {treasury: 1, influence: 1}
        works:
          says: "Baku is much warier of Armenia itself. The alliance is more credible."
          narrative: "Russia placed its own posts on Armenia's border to deter Azerbaijan"
          do:
            - shift: {boldness: AZE, by: -0.25}
            - shift: {credibility: CSTO, by: 0.05}
            - shift: {opinion: [ARM, CSTO], by: 0.06}
            - shift: {engaged: RUS, by: 0.03}
            - shift: {affinity: [RUS, AZE], by: -0.1}
      vague:
        title: "Promise all necessary assistance"
        icon: talk
        works:
          says: "Nobody knows what that means. Baku is bolder, and Armenia doubtful."
          narrative: "Russia gave Armenia only a vague promise to defend its border"
          do:
            - shift: {boldness: AZE, by: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: 0.08}
    leave: {says: "Ministers will promise all necessary assistance.", answer: vague}

  two-thousand-men-by-morning:
    bookmark: forty-four-days
    seats: [RUS]
    meter: trust
    at: 2020-11-09
    if: "crisis_open(karabakh_2020) and member(ARM, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: Stepanakert
    speaker: {office: chief of staff, line: "They sit in the aircraft. They have done so since Monday."}
    title: "Who will keep the peace?"
    text: >-
      A ceasefire in Karabakh is near, and somebody must guard it. Your own 2,000 men would give you a hold on both sides, and the
      blame for whatever follows. You could offer the task to the alliance instead, or stay out.
    stake: "A foothold in Karabakh"
    answers:
      alone:
        title: "Ready your own brigade"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "Your brigade stands by. Both sides depend more on you; your allies were not asked."
          narrative: "Russia readied a brigade for Karabakh without consulting its allies"
          home: 3
          do:
            - shift: {dependence: [ARM, RUS], by: 0.08}
            - shift: {dependence: [AZE, RUS], by: 0.05}
            - shift: {engaged: RUS, by: 0.03}
            - shift: {cohesion: CSTO, by: -0.03}
      centre:
        title: "Offer the alliance's peacekeepers"
        icon: law
        costs: {influence: 2}
        works:
          says: "The offer goes to Armenia and the council. Baku dislikes it."
          narrative: "Russia offered the alliance's peacekeepers for Karabakh"
          do:
            - offer_peacekeepers: {organisation: CSTO, crisis: karabakh_2020}
            - shift: {opinion: [ARM, CSTO], by: 0.08}
            - shift: {affinity: [RUS, AZE], by: -0.15}
      wait:
        title: "Send nobody"
        icon: talk
        works:
          says: "There will be no Russian peacekeepers. Baku is bolder, and Armenia feels abandoned."
          narrative: "Russia declined to guard a ceasefire in Karabakh"
          home: -3
          do:
            - cancel: {event: karabakh_peacekeepers_2020}
            - shift: {grievance_with: [ARM, CSTO], by: 0.2}
            - shift: {affinity: [AZE, TUR], by: 0.1, lasting: true}
            - shift: {boldness: AZE, by: 0.15}
    leave: {says: "Ministers will ready your own brigade.", answer: alone}

  a-protest-with-a-long-breath:
    bookmark: forty-four-days
    seats: [RUS]
    meter: trust
    until: 2021-01-31
    opens: true
    if: "member(BLR, CSTO) and fired(minsk_2020)"
    presumes: "fact(alliance)"
    place: Minsk
    speaker: {office: ambassador}
    title: "The price of saving Minsk"
    text: >-
      Belarus's president has faced mass protests since his rigged election, and has nobody left but you. You can save him and
      collect, or press him to hand over power to someone whom Belarusians would not hate you for.
    stake: "A ruler's loyalty, or a people's"
    answers:
      save:
        title: "Send money and a police reserve"
        icon: aid
        costs: {treasury: 2}
        works:
          says: "His rule is steadier and he owes you everything. Belarusians like the alliance less."
          narrative: "Russia propped up the president of Belarus with money and a police reserve"
          do:
            - shift: {stability: BLR, by: 0.08}
            - shift: {debt: [BLR, RUS], by: 0.35}
            - shift: {dependence: [BLR, RUS], by: 0.05}
            - shift: {opinion: [BLR, CSTO], by: -0.1}
            - shift: {affinity: [RUS, USA], by: -0.05}
      press:
        title: "Press him to share power"
        icon: talk
        costs: {influence: 2}
        works:
          says: "He resents it. Belarusians think better of the alliance."
          narrative: "Russia pressed the president of Belarus to share power"
          do:
            - shift: {grievance: [BLR, RUS], by: 0.25}
            - shift: {opinion: [BLR, CSTO], by: 0.12}
            - shift: {stability: BLR, by: 0.03}
            - shift: {affinity: [RUS, USA], by: 0.05}
      wait:
        title: "Wait and see who wins"
        icon: talk
        works:
          says: "Belarus is less stable, and its president will remember your silence."
          narrative: "Russia waited to see who would prevail in Belarus"
          do:
            - shift: {stability: BLR, by: -0.05}
            - shift: {grievance: [BLR, RUS], by: 0.1}
    leave: {says: "Ministers will wait and see who wins.", answer: wait}

  a-coup-in-bishkek:
    bookmark: forty-four-days
    seats: [RUS]
    meter: trust
    since: 2020-10-17
    until: 2021-02-28
    if: "fired(japarov_2020) and member(KGZ, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: Bishkek
    speaker: {office: ambassador}
    title: "From prison to the presidency"
    text: >-
      A crowd in Bishkek has freed a politician from prison, and ten days later he runs Kyrgyzstan. He says that he is your
      friend. His treasury is empty. Rewarding him buys a vote; it also tells every ally how power can be won.
    stake: "A vote in the council"
    answers:
      pay:
        title: "Fund his budget"
        icon: aid
        order: {kind: pay, option: aid, whom: KGZ, value: 0.5}
        works:
          says: "Kyrgyzstan is in your debt. Its neighbours dislike the example."
          do:
            - shift: {grievance: [KAZ, RUS], by: 0.05}
            - shift: {grievance: [TJK, RUS], by: 0.08}
      freeze:
        title: "Freeze your aid"
        icon: talk
        costs: {treasury: -1}
        works:
          says: "You save money. Bishkek resents it and turns towards China."
          narrative: "Russia froze its aid to Kyrgyzstan's new rulers"
          do:
            - shift: {grievance: [KGZ, RUS], by: 0.15}
            - shift: {affinity: [KGZ, CHN], by: 0.08, lasting: true}
            - shift: {affinity: [TJK, RUS], by: 0.05}
    leave: {says: "Ministers will freeze your aid.", answer: freeze}

  the-second-ampoule:
    bookmark: forty-four-days
    seats: [RUS]
    meter: trust
    since: 2021-01-01
    until: 2021-09-30
    if: "members(CSTO) >= 4 and member(RUS, CSTO)"
    place: capital
    speaker: {office: minister}
    title: "Who gets the vaccine?"
    text: >-
      Your vaccine works, and your factories make far too little of it. Your own regions are waiting. So are your allies, to whom
      China is offering its own, with a photographer at the airport.
    stake: "Your clinics, or your allies"
    answers:
      allies:
        title: "Supply the allies first"
        icon: aid
        costs: {treasury: 1}
        works:
          says: "Four allies owe you a favour. Your own governors are furious."
          narrative: "Russia supplied its scarce vaccine to its allies first"
          home: -5
          do:
            - shift: {debt: [KAZ, RUS], by: 0.15}
            - shift: {debt: [KGZ, RUS], by: 0.15}
            - shift: {debt: [TJK, RUS], by: 0.15}
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: 0.05}
      home:
        title: "Keep it for Russia"
        icon: home
        works:
          says: "Russians are served first. Central Asia moves towards China."
          narrative: "Russia kept its scarce vaccine, and Central Asia turned to China"
          home: 4
          do:
            - shift: {affinity: [KGZ, CHN], by: 0.08, lasting: true}
            - shift: {affinity: [TJK, CHN], by: 0.08, lasting: true}
            - shift: {affinity: [KAZ, CHN], by: 0.06, lasting: true}
    leave: {says: "Ministers will keep it for Russia.", answer: home}

  a-camera-on-a-pole:
    bookmark: forty-four-days
    seats: [RUS]
    meter: trust
    at: 2021-04-29
    if: "crisis_open(kyrgyz_tajik_2021) and member(KGZ, CSTO) and member(TJK, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: Batken
    speaker: {office: foreign minister}
    title: "Two allies and a sluice"
    text: >-
      Kyrgyzstan and Tajikistan are fighting over a water intake, while the alliance's security chiefs meet in Dushanbe. The
      border was never drawn. Your archives hold the Soviet maps, and a serious effort now might prevent a larger war.
    stake: "The next war between your allies"
    answers:
      maps:
        title: "Fund a border commission, and chair it"
        icon: talk
        costs: {influence: 3, treasury: 2}
        works:
          says: "The fighting slackens and their relations improve greatly. Each suspects you of bias."
          narrative: "Russia funded and chaired a commission on the Kyrgyz-Tajik border"
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.4, lasting: true}
            - intensify: {of: kyrgyz_tajik_2021, by: -0.2}
            - shift: {grievance: [TJK, RUS], by: 0.1}
            - shift: {grievance: [KGZ, RUS], by: 0.05}
      clause:
        title: "Propose peacekeepers for such quarrels"
        if: "not troops_allowed(CSTO, quarrel)"
        icon: law
        costs: {influence: 1}
        works:
          says: "Your amendment is before the council. Dushanbe is offended."
          narrative: "Russia proposed peacekeepers for quarrels between members"
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {quarrel: peacekeepers}}}
            - shift: {grievance: [TJK, RUS], by: 0.1}
      theirs:
        title: "Leave it to them"
        icon: talk
        works:
          says: "Bishkek doubts the alliance. Dushanbe is bolder."
          narrative: "Russia left Kyrgyzstan and Tajikistan to settle their own quarrel"
          do:
            - shift: {grievance_with: [KGZ, CSTO], by: 0.1}
            - shift: {boldness: TJK, by: 0.1}
    leave: {says: "Ministers will leave it to them.", answer: theirs}

  a-map-from-your-archive:
    bookmark: forty-four-days
    seats: [RUS]
    meter: trust
    at: 2021-05-14
    if: "crisis_open(syunik_2021) and member(ARM, CSTO)"
    presumes: "fact(alliance)"
    place: edge
    speaker: {office: foreign minister}
    title: "Tents inside Armenia"
    text: >-
      Azerbaijani troops have camped three kilometres inside Armenia. Your general staff's Soviet maps show the ground as
      Armenian. Saying so would commit the alliance. If you call the border unclear, Baku will try again, further in.
    stake: "Whether the treaty has a border"
    answers:
      publish:
        title: "Publish the maps, and name the intruder"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your text is before the council. Armenia is reassured; Baku is warier, and offended."
          narrative: "Russia published Soviet maps showing that Azerbaijani troops stood inside Armenia"
          do:
            - propose: {organisation: CSTO, by: RUS, about: ARM, names: AZE, falls_short: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: -0.15}
            - shift: {boldness: AZE, by: -0.15}
            - shift: {affinity: [RUS, AZE], by: -0.2, lasting: true}
      unclear:
        title: "Call the border unclear"
        icon: talk
        works:
          says: "Baku is grateful, and bolder. Armenia doubts the alliance."
          narrative: "Russia called the border that Azerbaijani troops had crossed unclear"
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
            - shift: {boldness: AZE, by: 0.12}
            - shift: {affinity: [RUS, AZE], by: 0.1}
    leave: {says: "Ministers will call the border unclear.", answer: unclear}

  a-thousand-over-the-river:
    bookmark: forty-four-days
    seats: [RUS]
    meter: threat
    at: 2021-07-07
    if: "crisis_open(tajik_afghan_2021) and member(TJK, CSTO) and base_open(base-201)"
    presumes: "fact(alliance)"
    place: Dushanbe
    speaker: {office: commander}
    title: "The Taliban reach the river"
    text: >-
      A thousand Afghan soldiers have fled into Tajikistan, and the Taliban hold the far bank of the Panj. Dushanbe asks what your
      base is for. Washington, on its way out of Kabul, is asking Dushanbe for an airfield.
    stake: "Who protects Central Asia"
    answers:
      division:
        title: "Move your troops to the river"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "Tajikistan is safer and owes you. The alliance looks useful, even from Tashkent."
          narrative: "Russia moved its troops in Tajikistan up to the Afghan border"
          do:
            - shift: {readiness: TJK, by: 0.08}
            - shift: {engaged: RUS, by: 0.04}
            - shift: {credibility: CSTO, by: 0.05}
            - shift: {debt: [TJK, RUS], by: 0.3}
            - shift: {opinion: [UZB, CSTO], by: 0.06}
      post:
        title: "Call an allied exercise on the border"
        icon: arms
        costs: {treasury: 1, influence: 1}
        works:
          says: "The exercise is called. Each ally decides whether to come."
          narrative: "Russia called an allied exercise on the Afghan border"
          do:
            - exercise: {organisation: CSTO, host: TJK, troops: 2500}
            - intensify: {of: tajik_afghan_2021, by: -0.05}
      guests:
        title: "Receive the Taliban in Moscow"
        icon: talk
        works:
          says: "The border is calmer. Dushanbe resents it and turns towards China."
          narrative: "Russia received the Taliban in Moscow, to the anger of Dushanbe"
          do:
            - intensify: {of: tajik_afghan_2021, by: -0.15}
            - shift: {affinity: [RUS, AFG], by: 0.15}
            - shift: {grievance: [TJK, RUS], by: 0.2}
            - shift: {affinity: [TJK, CHN], by: 0.08, lasting: true}
    leave: {says: "Ministers will receive the Taliban in Moscow.", answer: guests}

  a-base-in-belarus:
    bookmark: forty-four-days
    seats: [RUS]
    meter: trust
    since: 2021-10-01
    until: 2022-02-09
    if: "member(BLR, CSTO) and affinity(BLR, RUS) > 0.4 and holds(RUS, UA-CRIMEA)"
    place: Minsk
    speaker: {office: commander}
    title: "Calling in Minsk's debt"
    text: >-
      Belarus's president owes you his office. Your staff wants his territory for an exercise in February, a short drive from
      Kyiv. Your economists would rather take his refineries. Your diplomats would save the debt for a vote.
    stake: "What you use Belarus for"
    answers:
      staging:
        title: "Plan on using his territory"
        icon: arms
        works:
          says: "Your army is better placed. Minsk's debt is largely spent, and Belarusians are uneasy."
          narrative: "Russia called in Belarus's debt by claiming its territory as a staging ground"
          do:
            - shift: {readiness: RUS, by: 0.05}
            - shift: {debt: [BLR, RUS], by: -0.25}
            - shift: {opinion: [BLR, CSTO], by: -0.08}
            - shift: {affinity: [BLR, UKR], by: -0.2}
      refineries:
        title: "Take the refineries instead"
        icon: money
        costs: {treasury: -2}
        works:
          says: "No troops will be staged in Belarus. It depends on you more, and resents it."
          narrative: "Russia called in Belarus's debt by taking its refineries"
          do:
            - cancel: {event: belarus_staging_2022}
            - shift: {dependence: [BLR, RUS], by: 0.08}
            - shift: {grievance: [BLR, RUS], by: 0.2}
      save:
        title: "Ask for nothing yet"
        icon: talk
        works:
          says: "No troops will be staged in Belarus. Minsk owes you all the more."
          narrative: "Russia asked nothing yet of the Belarusian president whom it had saved"
          home: -2
          do:
            - cancel: {event: belarus_staging_2022}
            - shift: {debt: [BLR, RUS], by: 0.2}
            - shift: {opinion: [BLR, CSTO], by: 0.05}
    leave: {says: "Ministers will plan on using his territory.", answer: staging}

  # Belarus
  sunday-in-minsk:
    bookmark: forty-four-days
    seats: [BLR]
    meter: home
    until: 2020-12-31
    opens: true
    if: "fired(minsk_2020)"
    place: Minsk
    speaker: {office: envoy, title: "Woman with a flower", line: "I have counted your police. I have more neighbours."}
    title: "Sunday, at two o'clock"
    text: >-
      Every Sunday a hundred thousand people march against your rigged election. They take off their shoes before standing on a
      bench. Crushing them would leave you no friend but Moscow. Talking to them might be the beginning of your end.
    stake: "Your power, and your room to manoeuvre"
    answers:
      vans:
        title: "Arrest them by the thousand"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "The streets are quieter. The West is closed to you, and you depend more on Russia."
          narrative: "Belarusian police arrested protesters by the thousand"
          home: -5
          do:
            - shift: {stability: BLR, by: 0.08}
            - shift: {affinity: [BLR, USA], by: -0.2, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.06}
      count:
        title: "Free the prisoners, and open talks"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Your grip is looser and your standing higher. The West is listening; Moscow is suspicious."
          narrative: "{leader} freed the arrested protesters and opened talks"
          home: 9
          do:
            - shift: {stability: BLR, by: -0.06}
            - shift: {affinity: [BLR, USA], by: 0.25, lasting: true}
            - shift: {dependence: [BLR, RUS], by: -0.05}
            - shift: {grievance: [RUS, BLR], by: 0.15}
      constitution:
        title: "Promise a new constitution, some day"
        icon: law
        costs: {influence: 1}
        works:
          says: "It buys a little calm. The idea was Moscow's, and you owe it for that."
          narrative: "{leader} answered the protests with the promise of a new constitution"
          home: 2
          do:
            - shift: {stability: BLR, by: 0.02}
            - shift: {debt: [BLR, RUS], by: 0.1}
    leave: {says: "Ministers will arrest them by the thousand.", answer: vans}

  a-hand-from-the-east:
    bookmark: forty-four-days
    seats: [BLR]
    meter: trust
    until: 2021-01-31
    opens: true
    if: "member(BLR, CSTO) and affinity(BLR, RUS) > 0.3"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: ambassador, of: RUS}
    title: "A reserve that waits at Smolensk"
    text: >-
      Russia has a reserve of riot police ready for you, and will roll over your debts. In return it expects your vote when it
      next needs one. You could rely on the whole alliance instead, but its troops may stay for only a month.
    stake: "Who guarantees your rule"
    answers:
      accept:
        title: "Accept, and promise Moscow your vote"
        icon: pledge
        costs: {treasury: -2}
        promise: {to: RUS, give: support, months: 12}
        works:
          says: "Your rule is steadier. You have promised to back Russia's next motion."
          narrative: "{leader} promised Moscow a vote in return for its police reserve and its loans"
          home: -3
          do:
            - shift: {stability: BLR, by: 0.06}
            - shift: {dependence: [BLR, RUS], by: 0.05}
      clause:
        title: "Propose mandates of half a year"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council."
          narrative: "Belarus proposed that allied troops be allowed to stay for half a year"
          do:
            - propose_amendment: {organisation: CSTO, by: BLR, set: {mandate_days: 180}}
      alone:
        title: "Pay your own police and your own debts"
        icon: money
        costs: {treasury: 2}
        works:
          says: "It is expensive. You owe Moscow less, and depend on it less."
          narrative: "Belarus declined Russia's police and loans"
          home: 2
          do:
            - shift: {dependence: [BLR, RUS], by: -0.05}
            - shift: {debt: [BLR, RUS], by: -0.15}
    leave: {says: "Ministers will accept, and promise Moscow your vote.", answer: accept}

  rockets-for-baku:
    bookmark: forty-four-days
    seats: [BLR]
    meter: trust
    since: 2020-10-01
    until: 2020-11-09
    opens: true
    if: "crisis_open(karabakh_2020) and member(BLR, CSTO) and member(ARM, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: capital
    speaker: {office: ambassador, of: ARM}
    title: "Your rockets, your ally"
    text: >-
      Azerbaijan is at war with your ally Armenia, and some of its rocket launchers were made in Belarus. Baku pays on time and
      sends oil when Moscow will not. It has ordered spare parts. Armenia's ambassador has the order form.
    stake: "A customer, or an ally"
    answers:
      deliver:
        title: "Deliver"
        icon: money
        costs: {treasury: -2}
        works:
          says: "Baku pays and is your friend. Armenia resents you, and the alliance with you."
          narrative: "Belarus went on supplying Azerbaijan in its war with Armenia"
          do:
            - shift: {readiness: AZE, by: 0.03}
            - shift: {affinity: [BLR, AZE], by: 0.15, lasting: true}
            - shift: {grievance: [ARM, BLR], by: 0.3}
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
      halt:
        title: "Halt deliveries"
        icon: pledge
        costs: {treasury: 1}
        works:
          says: "Armenia owes you a favour. You have lost a good customer."
          narrative: "Belarus halted its arms deliveries to Azerbaijan"
          do:
            - shift: {debt: [ARM, BLR], by: 0.3}
            - shift: {affinity: [BLR, AZE], by: -0.2, lasting: true}
            - shift: {grievance_with: [ARM, CSTO], by: -0.05}
    leave: {says: "Ministers will deliver.", answer: deliver}

  two-thousand-desks:
    bookmark: forty-four-days
    seats: [BLR]
    meter: home
    since: 2020-12-01
    until: 2021-08-31
    if: "fired(minsk_2020)"
    place: capital
    speaker: {office: minister}
    title: "The programmers are leaving"
    text: >-
      Software is your one export that does not go through Russia, and the people who write it marched against you. They are
      moving to Vilnius, an office at a time. They would stay if your police left them alone.
    stake: "An economy of your own"
    answers:
      amnesty:
        title: "Call off the police"
        icon: law
        costs: {influence: 1}
        works:
          says: "You depend less on Russia. Your opponents have jobs and time."
          narrative: "{leader} called off the police to keep Belarus's programmers from emigrating"
          home: 3
          do:
            - shift: {dependence: [BLR, RUS], by: -0.06}
            - shift: {stability: BLR, by: -0.03}
            - shift: {affinity: [BLR, USA], by: 0.08}
      raid:
        title: "Let them go, and search their offices"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "The country is quieter and poorer. You depend more on Russia."
          narrative: "police raids drove Belarus's software firms abroad"
          do:
            - shift: {dependence: [BLR, RUS], by: 0.05}
            - shift: {stability: BLR, by: 0.03}
    leave: {says: "Ministers will let them go, and search their offices.", answer: raid}

  a-lecture-on-bees:
    bookmark: forty-four-days
    seats: [BLR]
    meter: home
    since: 2021-03-01
    until: 2021-09-30
    minor: true
    if: "fired(minsk_2020)"
    place: Minsk
    speaker:
      office: envoy
      title: "Mistress of a dance group in a courtyard"
      line: "We only danced. They filmed it from a helicopter."
    title: "Spring in the courtyards"
    text: >-
      The great marches are over, but neighbours still meet in their courtyards for tea, a concert or a lecture on bees. Your
      security service calls it preparatory activity. The lecture on bees was very well attended.
    stake: "How afraid you are of bees"
    answers:
      bees:
        title: "Fine the whole courtyard"
        icon: law
        costs: {treasury: -1}
        works:
          says: "The treasury gains. The lecturer has moved on to wasps."
          narrative: "Belarusian police began to fine neighbours for gathering in their courtyards"
          home: -3
      official:
        title: "Pay for official courtyard festivals"
        icon: home
        costs: {treasury: 1}
        works:
          says: "There is a stage, a mascot and free sausage."
          narrative: "Belarus countered the opposition's courtyard gatherings with official festivals"
          home: 3
    leave: {says: "The service opens a file on bees.", home: -1}

  an-aeroplane-lands-in-minsk:
    bookmark: forty-four-days
    seats: [BLR]
    meter: home
    at: 2021-05-23
    if: "fired(minsk_2020)"
    place: capital
    speaker: {office: commander}
    title: "An airliner overhead"
    text: >-
      An opposition journalist is aboard a flight from Athens to Vilnius, now crossing your airspace. Your service proposes a
      false bomb warning to make it land. Europe would close its skies to you, leaving only the road to Moscow.
    stake: "One arrest, and your last door west"
    answers:
      land:
        title: "Force it down"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "Your opponents are frightened. You are an outcast in the West, and depend more on Russia."
          narrative: "Belarus forced down an airliner to arrest an opposition journalist"
          do:
            - shift: {stability: BLR, by: 0.06}
            - shift: {affinity: [BLR, USA], by: -0.25, lasting: true}
            - shift: {affinity: [BLR, UKR], by: -0.15, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.08}
      pass:
        title: "Let it fly on"
        icon: talk
        works:
          says: "He goes on writing, and your service sulks. The door west stays ajar."
          narrative: "{leader} rejected a plan to force down an airliner carrying an opposition journalist"
          home: -2
          do:
            - shift: {stability: BLR, by: -0.03}
            - shift: {affinity: [BLR, USA], by: 0.05}
    leave: {says: "Ministers will let it fly on.", answer: pass}

  tents-in-the-forest:
    bookmark: forty-four-days
    seats: [BLR]
    meter: threat
    since: 2021-08-01
    until: 2021-12-31
    if: "affinity(BLR, USA) < 0 and member(BLR, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: edge
    speaker: {office: commander}
    title: "Migrants as a weapon"
    text: >-
      To punish Europe for its sanctions, your service proposes to fly in migrants from Iraq and lead them to the Polish fence.
      Winter is coming. If Poland sends its army, you could ask your allies to call that a threat to them all.
    stake: "Dragging the alliance into your quarrel"
    answers:
      push:
        title: "Do it, and ask the allies to back you"
        icon: arms
        costs: {influence: 1}
        works:
          says: "People freeze at the fence. Your text is before the council, and two allies resent it."
          narrative: "Belarus drove migrants against the Polish border, and asked its allies for support"
          home: 2
          do:
            - propose: {organisation: CSTO, by: BLR, about: BLR, names: USA, falls_short: 0.2}
            - shift: {affinity: [BLR, USA], by: -0.2, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.04}
            - shift: {grievance: [KAZ, BLR], by: 0.1}
            - shift: {grievance: [ARM, BLR], by: 0.1}
      bargain:
        title: "Offer Europe a quiet border instead"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Relations with the West thaw a little. Moscow is suspicious."
          narrative: "Belarus offered Europe a quiet border instead of a migrant crisis"
          home: -2
          do:
            - shift: {affinity: [BLR, USA], by: 0.2, lasting: true}
            - shift: {dependence: [BLR, RUS], by: -0.04}
            - shift: {grievance: [RUS, BLR], by: 0.1}
    leave: {says: "The plan stays in a drawer."}

  twenty-eight-programmes:
    bookmark: forty-four-days
    seats: [BLR]
    meter: trust
    since: 2021-09-01
    until: 2022-01-31
    opens: true
    if: "affinity(BLR, RUS) > 0.3"
    place: capital
    speaker: {office: envoy, of: RUS}
    title: "Twenty-eight programmes"
    text: >-
      Moscow offers cheap gas if you sign 28 programmes that merge your taxes, customs and energy markets with Russia's. You have
      dodged this for twenty years. After it you would hardly be able to refuse Moscow anything.
    stake: "A partner, or a province"
    answers:
      sign:
        title: "Sign all twenty-eight"
        icon: pledge
        costs: {treasury: -3}
        works:
          says: "The money is here, and the country is steadier. You depend on Russia for almost everything."
          narrative: "Belarus merged its taxes, customs and energy markets with Russia's in return for cheap gas"
          home: -2
          do:
            - shift: {dependence: [BLR, RUS], by: 0.1}
            - shift: {grievance: [RUS, BLR], by: -0.15}
            - shift: {stability: BLR, by: 0.03}
      stall:
        title: "Sign, and lose them in committees"
        icon: talk
        costs: {influence: 2}
        works:
          says: "You have kept your freedom for now. Moscow knows this trick."
          narrative: "Belarus signed Russia's programmes of integration, and buried them in committees"
          do:
            - shift: {grievance: [RUS, BLR], by: 0.1}
            - shift: {dependence: [BLR, RUS], by: -0.02}
      china:
        title: "Refuse, and borrow from China"
        icon: money
        costs: {treasury: 3}
        works:
          says: "It is costly, and you depend much less on Russia. Moscow resents it."
          narrative: "Belarus refused integration with Russia and borrowed from China"
          home: 2
          do:
            - shift: {dependence: [BLR, RUS], by: -0.12}
            - shift: {affinity: [BLR, CHN], by: 0.15, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.25}
    leave: {says: "Ministers will sign all twenty-eight.", answer: sign}

  a-call-from-almaty:
    bookmark: forty-four-days
    seats: [BLR]
    meter: trust
    at: 2022-01-05
    if: "crisis_open(kazakhstan_2022) and member(BLR, CSTO) and member(KAZ, CSTO)"
    presumes: "fact(alliance)"
    place: Almaty
    speaker: {office: ambassador, of: KAZ}
    title: "Another president in trouble"
    text: >-
      Kazakhstan's government faces the kind of rising that you faced in 2020. If the alliance saves it, there is a precedent for
      saving you. If you speak first and loudest, Kazakhstan will owe you as well as Moscow.
    stake: "A precedent that you may need"
    answers:
      alert:
        title: "Put your peacekeepers on alert"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "Your troops are readier to move. Kazakhstan owes you a favour."
          narrative: "Belarus put its peacekeepers on alert for Kazakhstan"
          home: -2
          do:
            - shift: {debt: [KAZ, BLR], by: 0.3}
            - shift: {readiness: BLR, by: 0.04}
      plot:
        title: "Move a statement that blames the West"
        icon: law
        costs: {influence: 1}
        works:
          says: "Your text is before the council. Moscow is obliged to you, and Washington colder."
          narrative: "Belarus moved a statement blaming the West for the unrest in Kazakhstan"
          home: 2
          do:
            - propose: {organisation: CSTO, by: BLR, about: KAZ, names: USA, falls_short: 0.2}
            - shift: {affinity: [BLR, USA], by: -0.1, lasting: true}
            - shift: {debt: [RUS, BLR], by: 0.15}
    leave: {says: "You leave the talking to Moscow."}

  other-peoples-tanks:
    bookmark: forty-four-days
    seats: [BLR]
    meter: threat
    at: 2022-01-18
    if: "affinity(BLR, RUS) > 0.4 and holds(RUS, UA-CRIMEA) and not fired(belarus_staging_2022)"
    place: Gomel
    speaker: {office: chief of staff}
    title: "Thirty thousand guests"
    text: >-
      Russia wants to bring 30,000 troops to your border with Ukraine for an exercise, with bridges and field hospitals. If they
      march on Kyiv from your land, you will share the blame. You can refuse only if you can live without Moscow's money.
    stake: "Whether Belarus becomes a launching pad"
    answers:
      exercise:
        title: "Let them come"
        icon: pledge
        works:
          says: "Moscow owes you a great deal. Kyiv and Washington treat you as its accomplice."
          narrative: "Belarus admitted 30,000 Russian troops to its border with Ukraine"
          home: -4
          do:
            - shift: {debt: [RUS, BLR], by: 0.35}
            - shift: {affinity: [BLR, UKR], by: -0.3, lasting: true}
            - shift: {affinity: [BLR, USA], by: -0.15, lasting: true}
            - shift: {opinion: [BLR, CSTO], by: -0.06}
      refuse:
        title: "Refuse: you can afford to"
        if: "dependence(BLR, RUS) < 0.8"
        icon: law
        costs: {influence: 2}
        works:
          says: "No Russian army will be staged in Belarus. Kyiv is grateful, and Moscow furious."
          narrative: "{leader} refused to let Russia stage an army in Belarus"
          home: 7
          do:
            - cancel: {event: belarus_staging_2022}
            - shift: {grievance: [RUS, BLR], by: 0.35}
            - shift: {affinity: [BLR, UKR], by: 0.25, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.2, lasting: true}
      defy:
        title: "Refuse, though you live on its money"
        if: "dependence(BLR, RUS) >= 0.8"
        icon: law
        costs: {influence: 3, treasury: 3}
        works:
          says: "No Russian army will be staged in Belarus. Moscow is furious, and your rule is shaken."
          narrative: "{leader}, though dependent on Moscow's money, refused to let it stage an army in Belarus"
          home: 4
          do:
            - cancel: {event: belarus_staging_2022}
            - shift: {grievance: [RUS, BLR], by: 0.5}
            - shift: {stability: BLR, by: -0.1}
            - shift: {affinity: [BLR, UKR], by: 0.25, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.2, lasting: true}
    leave: {says: "Ministers will let them come.", answer: exercise}

  a-sentence-is-taken-out:
    bookmark: forty-four-days
    seats: [BLR]
    meter: trust
    since: 2022-02-01
    until: 2022-06-30
    if: "member(BLR, CSTO) and base_open(hantsavichy)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: minister}
    title: "Neutral and non-nuclear?"
    text: >-
      Your constitution says that Belarus aims to be neutral and free of nuclear weapons. Moscow would like that sentence gone
      from the new draft. You could also take it seriously: the leases of Russia's two stations are up for renewal.
    stake: "What kind of ally you are"
    answers:
      delete:
        title: "Delete the sentence"
        icon: pledge
        works:
          says: "Moscow owes you, and the joint air defence is stronger. The West is alarmed."
          narrative: "Belarus struck neutrality from its constitution"
          home: -3
          do:
            - shift: {debt: [RUS, BLR], by: 0.25}
            - shift: {dependence: [BLR, RUS], by: 0.04}
            - shift: {air_defence: CSTO, by: 0.05}
            - shift: {affinity: [BLR, USA], by: -0.1, lasting: true}
      keep:
        title: "Keep the sentence"
        icon: law
        costs: {influence: 1}
        works:
          says: "Belarusians are relieved. Moscow is annoyed."
          narrative: "Belarus kept neutrality in its constitution, against Moscow's wishes"
          home: 3
          do:
            - shift: {grievance: [RUS, BLR], by: 0.12}
            - shift: {affinity: [BLR, USA], by: 0.08}
      close:
        title: "Close the Russian stations"
        icon: law
        costs: {influence: 3, treasury: 2}
        works:
          says: "The stations are closed. Much less now ties you to the alliance, and Moscow is furious."
          narrative: "Belarus closed Russia's two military stations"
          home: 5
          do:
            - base: {base: hantsavichy, state: close}
            - shift: {grievance: [RUS, BLR], by: 0.5}
            - shift: {affinity: [BLR, RUS], by: -0.3, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.25, lasting: true}
            - shift: {dependence: [BLR, RUS], by: -0.1}
            - shift: {opinion: [BLR, CSTO], by: -0.1}
    leave: {says: "Ministers will delete the sentence.", answer: delete}

  the-river-wants-two-regiments:
    bookmark: forty-four-days
    seats: [BLR]
    meter: threat
    since: 2022-03-01
    opens: true
    if: "crisis_open(ukraine_2022) and member(BLR, CSTO)"
    presumes: "fact(allies)"
    place: Mozyr
    speaker: {office: commander}
    title: "Moscow wants your army"
    text: >-
      Russia's war is going badly, and it would like your brigades to join in. Your officers say that the men would not go, and
      somebody is already burning railway signals. You could offer a negotiating table instead.
    stake: "Belarusian lives in Russia's war"
    answers:
      join:
        title: "Send the brigades"
        icon: arms
        works:
          says: "10,000 Belarusians join the war. Moscow is in your debt; your country and your allies are appalled."
          narrative: "Belarus sent 10,000 men into Russia's war in Ukraine"
          home: -14
          do:
            - enlist: {of: ukraine_2022, men: 10000, side: challenger}
            - shift: {engaged: BLR, by: 0.4}
            - shift: {debt: [RUS, BLR], by: 0.5}
            - shift: {stability: BLR, by: -0.08}
            - shift: {affinity: [BLR, UKR], by: -0.5, lasting: true}
            - shift: {grievance_with: [KAZ, CSTO], by: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
      shells:
        title: "Send shells, but no men"
        icon: aid
        costs: {treasury: 1}
        works:
          says: "Moscow owes you a little. Your own depots are empty."
          narrative: "Belarus sent Russia shells for its war, but no men"
          do:
            - shift: {readiness: BLR, by: -0.06}
            - shift: {debt: [RUS, BLR], by: 0.15}
            - shift: {affinity: [BLR, UKR], by: -0.1}
      talks:
        title: "Refuse, and offer to host talks"
        icon: talk
        order: {kind: mediate, of: ukraine_2022}
        works:
          says: "You have offered to mediate. Moscow had asked for soldiers."
          home: 4
          do:
            - shift: {grievance: [RUS, BLR], by: 0.15}
            - shift: {affinity: [BLR, UKR], by: 0.1}
    leave: {says: "Ministers will send shells, but no men.", answer: shells}
