# yaml-language-server: $schema=../scenario.schema.json
# The dated occasions are real. The answers, their sizes and all other scenes are invented, and no line is a quotation.
# A logit costs about 3 points. Few answers gain points on balance, so that selling goodwill is no recipe.
# The cards with `at` announce the great events. The rates of the others deal about three of them in a game.
# A card stays away while a pledge is owed that one of its answers would break.
# The answers that ministers give roughly cancel out over a game.
cards:
  almaty-burns:
    bookmark: first-among-equals
    seats: [RUS]
    at: 2022-01-10
    if: "fired(kazakhstan_2022) and not overthrown(KAZ)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "Almaty has burned"
    text: >-
      Protests over fuel became a rising across Kazakhstan, and its president is using it to destroy his predecessor's clan.
      Every ruler in the alliance has seen how fast a capital can go. Minsk and Dushanbe want to know whether you stand by old
      friends.
    stake: "The new president, or the old one?"
    answers:
      president:
        title: "Back him, and ask for nothing"
        works:
          says: &almaty-burns "He is now master at home, and owes you nothing in writing. You had a list of demands ready."
          narrative: "Russia backed Kazakhstan's president against his predecessor's clan, and asked for nothing"
          do: [shift: {independence: me, by: -4}, shift: {stance: [KAZ, me], by: 1.4}]
      elder:
        title: "Protect the old man's family"
        works:
          says: "The family keeps its heads and its villas. Two ageing presidents sleep better, and a third does not."
          narrative: "Russia protected the family of Kazakhstan's first president"
          do: [shift: {stance: [KAZ, me], by: -1.2}, shift: {stance: [BLR, me], by: 0.6}, shift: {stance: [TJK, me], by: 0.6}]
    leave: {answer: president, says: *almaty-burns}

  the-invasion:
    bookmark: first-among-equals
    seats: [RUS]
    at: 2022-02-25
    if: "fired(ukraine_2022)"
    presumes: "fact(alliance) and fact(allies)"
    place: capital
    speaker: {office: foreign minister}
    title: "The invasion has begun"
    text: >-
      Yesterday your army invaded Ukraine, and your missiles are falling on its cities. Minsk lent its land; the other allies
      learned of it from television. They fear the sanctions, and your reasons even more. From now on, helping you means
      sharing this war.
    stake: "What do you ask of your allies today?"
    answers:
      demand:
        title: "Demand their support"
        works:
          says: &the-invasion "Your channels report that the allies approve. Three of them issue corrections."
          narrative: "Russia demanded that its allies endorse the invasion, and three of them publicly demurred"
          do:
            - shift: {office: me, by: 4}
            - shift: {stance: [KAZ, me], by: -0.7}
            - shift: {stance: [ARM, me], by: -0.3}
            - shift: {stance: [KGZ, me], by: -0.3}
      neutral:
        title: "Let them stay neutral"
        works:
          says: "They keep their Western banks, and your trade now depends on their goodwill."
          narrative: "Russia let its allies stay neutral in the war"
          do:
            - shift: {independence: me, by: -6}
            - shift: {stance: [KAZ, me], by: 1}
            - shift: {stance: [ARM, me], by: 0.5}
            - shift: {stance: [KGZ, me], by: 0.5}
    leave: {answer: demand, says: *the-invasion}

  jermuk:
    bookmark: first-among-equals
    seats: [RUS]
    at: 2022-09-13
    if: "fired(armenia_sept_2022) and not pledge_owed(name-baku) and not pledge_owed(guards-for-syunik)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "Baku attacks Armenia"
    text: >-
      With your army in retreat from Kharkiv, Azerbaijan has shelled Jermuk and crossed into Armenia. Yerevan has invoked the
      treaty, and will answer your appeals as you answer this one. Minsk and the Kazakhs want no quarrel with Baku.
    stake: "Does Baku still fear you?"
    answers:
      warn:
        title: "Warn Baku off"
        chance: 0.6
        works:
          says: "Baku takes the call, and names a price for its restraint. Yerevan gives you the credit."
          narrative: "{leader} warned Azerbaijan off Armenia, and paid for its restraint"
          do: [shift: {independence: me, by: -4}, shift: {stance: [ARM, me], by: 2.4}]
        fails:
          says: "Baku's president is said to be at dinner. By morning all Moscow knows it."
          narrative: "Azerbaijan's president would not take Moscow's call about the attack on Armenia"
          do: [shift: {office: me, by: -4}]
      mission:
        title: "Propose to study the facts"
        works:
          says: &jermuk "Two allies are relieved. In Yerevan, a crowd demands to leave the alliance."
          narrative: "Russia answered the attack on Armenia by proposing to study the facts"
          do: [shift: {stance: [ARM, me], by: -1}, shift: {stance: [BLR, me], by: 0.5}, shift: {stance: [KAZ, me], by: 0.5}]
    leave: {answer: mission, says: *jermuk}

  the-airliner:
    bookmark: first-among-equals
    seats: [RUS]
    since: 2021-06-01
    rate: 0.12
    if: "today < '2021-07-15'"
    place: capital
    speaker: {office: foreign minister}
    title: "An airliner lands in Minsk"
    text: >-
      In May, Minsk forced down an airliner to arrest one blogger, and Europe has closed its skies to it. Its president wants
      a loan, and to be seen on your yacht. After that, whatever he does next will be your doing too.
    stake: "Will you answer for Minsk?"
    answers:
      yacht:
        title: "Take him on the yacht"
        works:
          says: "He swims, and takes the loan. His quarrels are now yours."
          narrative: "{leader} stood by Belarus after it had forced down an airliner"
          do: [shift: {independence: me, by: -5}, shift: {stance: [BLR, me], by: 1.6}]
      inquiry:
        title: "Support an inquiry"
        works:
          says: &the-airliner "You keep your hands free. He tells a tractor factory what he thinks of elder brothers."
          narrative: "Russia supported an inquiry into the forcing down of an airliner by Belarus"
          do: [shift: {independence: me, by: 3}, shift: {stance: [BLR, me], by: -1}]
    leave: {answer: inquiry, says: *the-airliner}

  kabul:
    bookmark: first-among-equals
    seats: [RUS]
    since: 2021-09-01
    rate: 0.15
    if: "fired(taliban_2021) and today < '2021-10-15' and not pledge_owed(respect)"
    place: capital
    speaker: {office: foreign minister}
    title: "Kabul has fallen"
    text: >-
      The Taliban have taken Kabul, and Central Asia remembers why it has an alliance. Dushanbe wants you to arm their enemies
      in the Panjshir. The Kazakhs and the Kyrgyz would rather sell them flour and fuel.
    stake: "Fight the Taliban, or do business?"
    answers:
      arm:
        title: "Arm the Panjshir"
        works:
          says: "The crates go through Dushanbe, which now decides how deep you are in."
          narrative: "Russia began to arm the Taliban's enemies through Tajikistan"
          do: [shift: {independence: me, by: -5}, shift: {stance: [TJK, me], by: 1.7}]
      talk:
        title: "Keep your embassy open"
        works:
          says: &kabul "The Taliban guard it very correctly. The flour goes south, and Dushanbe gives their dead enemy a medal."
          narrative: "Russia kept its embassy in Kabul open under the Taliban"
          do: [shift: {stance: [TJK, me], by: -1}, shift: {stance: [KAZ, me], by: 0.5}, shift: {stance: [KGZ, me], by: 0.5}]
    leave: {answer: talk, says: *kabul}

  the-election:
    bookmark: first-among-equals
    seats: [RUS]
    since: 2021-09-01
    rate: 0.25
    if: "today < '2021-09-15' and not pledge_owed(migrants)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: minister}
    title: "A theme for the election"
    text: >-
      The Duma election is this month, and the party's real figures are kept in a safe. Your advisers have found one theme
      that works: raids on migrants' hostels, with cameras. The migrants' presidents watch the same channels.
    stake: "Votes at home, or votes in the council?"
    answers:
      raids:
        title: "Order the raids"
        works:
          says: "The figures improve. Bishkek and Dushanbe meet the deported at the airport."
          narrative: "Russian police raided migrants' hostels ahead of the Duma election"
          do: [shift: {office: me, by: 4}, shift: {stance: [KGZ, me], by: -0.7}, shift: {stance: [TJK, me], by: -0.7}]
      friendship:
        title: "Praise the guest workers"
        works:
          says: &the-election "It is shown twice in Bishkek and Dushanbe. At home, the count needs more help than usual."
          narrative: "{leader} praised Central Asian workers ahead of the Duma election"
          do: [shift: {office: me, by: -5}, shift: {stance: [KGZ, me], by: 0.8}, shift: {stance: [TJK, me], by: 0.8}]
    leave: {answer: friendship, says: *the-election}

  sugar:
    bookmark: first-among-equals
    seats: [RUS]
    since: 2022-04-01
    rate: 0.12
    if: "fired(ukraine_2022) and today < '2022-05-15'"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: minister}
    title: "No sugar on the shelves"
    text: >-
      Since the invasion, pensioners have been fighting over sugar. The government has stopped its export, to allies too. They
      point out that they are in a common market with you, and that their pensioners also drink tea.
    stake: "Whose queues matter more?"
    answers:
      ban:
        title: "Keep the ban"
        works:
          says: "Your shelves fill. Three allies learn what the common market is worth."
          narrative: "Russia banned the export of sugar, even to its allies"
          do:
            - shift: {office: me, by: 4}
            - shift: {stance: [ARM, me], by: -0.4}
            - shift: {stance: [KAZ, me], by: -0.5}
            - shift: {stance: [KGZ, me], by: -0.4}
      exempt:
        title: "Exempt the allies"
        works:
          says: &sugar "The wagons roll south, and somebody in a queue films them."
          narrative: "Russia exempted its allies from a ban on sugar exports"
          do:
            - shift: {office: me, by: -4}
            - shift: {stance: [ARM, me], by: 0.4}
            - shift: {stance: [KAZ, me], by: 0.5}
            - shift: {stance: [KGZ, me], by: 0.4}
    leave: {answer: exempt, says: *sugar}

  the-exodus:
    bookmark: first-among-equals
    seats: [RUS]
    since: 2022-10-01
    rate: 0.25
    if: "fired(mobilisation_2022) and today < '2022-10-15'"
    presumes: "fact(allies)"
    place: capital
    speaker: {office: chief of staff}
    title: "The reservists drive south"
    text: >-
      A week after the mobilisation, the queue at the Kazakh border can be seen from orbit, and flights to Yerevan and Bishkek
      cost a year's pay. Those who stayed ask why. You could demand that your allies send the men back.
    stake: "Is this the week to press your allies?"
    answers:
      demand:
        title: "Demand them back"
        works:
          says: &the-exodus "Your patriots are pleased. Three allies resent being asked to act as your police."
          narrative: "Russia demanded that its allies send back the men who had fled the call-up"
          do:
            - shift: {office: me, by: 3}
            - shift: {stance: [ARM, me], by: -0.3}
            - shift: {stance: [KAZ, me], by: -0.4}
            - shift: {stance: [KGZ, me], by: -0.3}
      thank:
        title: "Thank their hosts"
        works:
          says: "Three allies are relieved. Your patriots ask whether the war is voluntary."
          narrative: "{leader} thanked the allies for hosting the men who had fled the call-up"
          do:
            - shift: {office: me, by: -5}
            - shift: {stance: [ARM, me], by: 0.5}
            - shift: {stance: [KAZ, me], by: 0.7}
            - shift: {stance: [KGZ, me], by: 0.5}
    leave: {answer: demand, says: *the-exodus}

  stop-feeding-them:
    bookmark: first-among-equals
    seats: [RUS]
    rate: 0.05
    if: >-
      pledge_kept(gas-for-minsk) or pledge_kept(gas-for-yerevan) or pledge_kept(gas-for-the-north) or pledge_kept(migrants)
      or pledge_kept(rogun) or pledge_kept(kambarata)
    presumes: "fact(alliance) and fact(allies)"
    place: capital
    speaker: {office: minister}
    title: "Stop feeding them"
    text: >-
      A village near Smolensk, which still burns logs, has recorded an appeal. It has heard what you gave your allies, and
      asks to be admitted to the alliance. Twenty million people have watched it.
    stake: "Your own people, or your allies?"
    answers:
      scold:
        title: "Call the allies spongers"
        works:
          says: "You read out the allies' debts on television. The country loves it, and they do not."
          narrative: "{leader} read out the allies' debts on television"
          do:
            - shift: {office: me, by: 4}
            - shift: {stance: [BLR, me], by: -0.5}
            - shift: {stance: [ARM, me], by: -0.4}
            - shift: {stance: [KGZ, me], by: -0.4}
      defend:
        title: "Say that friends cost money"
        works:
          says: &stop-feeding-them "The allies quote you warmly. The village records a second appeal."
          narrative: "{leader} told discontented Russians that allies cost money"
          do:
            - shift: {office: me, by: -4}
            - shift: {stance: [BLR, me], by: 0.5}
            - shift: {stance: [ARM, me], by: 0.4}
            - shift: {stance: [KGZ, me], by: 0.4}
    leave: {answer: defend, says: *stop-feeding-them}

  other-callers:
    bookmark: first-among-equals
    seats: [RUS]
    rate: 0.15
    if: >-
      pledge_broken(pipeline) or pledge_broken(pamiris) or pledge_broken(customs-share) or pledge_broken(alphabet) or
      pledge_broken(seat-for-kazakhstan) or pledge_broken(northern-border) or pledge_broken(gas-for-the-north) or
      pledge_broken(side-with-bishkek) or pledge_broken(migrants) or pledge_broken(rogun) or pledge_broken(kambarata) or
      pledge_broken(missiles-for-bishkek) or pledge_broken(side-with-dushanbe) or pledge_broken(base-201) or
      pledge_broken(respect)
    place: capital
    speaker: {office: foreign minister}
    title: "Central Asia has visitors"
    text: >-
      You broke your word in Central Asia, and all its capitals know. Now an American general is touring them with a
      catalogue. Their presidents hint that a written promise to consult them would make him less interesting.
    stake: "What is your word worth now?"
    answers:
      write:
        title: "Put it in writing"
        works:
          says: "The general gets tea, and nothing else. You have three more people to ask before you act."
          narrative: "Russia promised in writing to consult its Central Asian allies, to keep America out"
          do:
            - shift: {independence: me, by: -7}
            - shift: {stance: [KAZ, me], by: 0.8}
            - shift: {stance: [KGZ, me], by: 0.8}
            - shift: {stance: [TJK, me], by: 0.8}
      remind:
        title: "Remind them who is near"
        works:
          says: &other-callers "You sign nothing, and mention that America is far away. They keep the catalogue."
          narrative: "Russia reminded its Central Asian allies that America was far away"
          do:
            - shift: {independence: me, by: 3}
            - shift: {stance: [KAZ, me], by: -0.4}
            - shift: {stance: [KGZ, me], by: -0.3}
            - shift: {stance: [TJK, me], by: -0.3}
    leave: {answer: remind, says: *other-callers}

  minsk-sulks:
    bookmark: first-among-equals
    seats: [RUS]
    rate: 0.15
    if: >-
      pledge_broken(gas-for-minsk) or pledge_broken(iskanders) or pledge_broken(union-state) or pledge_broken(oysters) or
      pledge_broken(seat-for-minsk)
    place: capital
    speaker: {office: minister of energy}
    title: "Minsk looks at the valve"
    text: >-
      Since you broke your word, the president of Belarus has discovered that your oil pipeline crosses his country, and may
      need repairs. A port of his own on your Baltic coast would console him. Your oilmen say that they can go round him, at a
      price.
    stake: "Make up, or go round?"
    answers:
      port:
        title: "Give him the port"
        works:
          says: "He inspects it in a captain's cap, and calls you brother again."
          narrative: "Russia made up with Belarus by giving it a port on the Baltic"
          do: [shift: {independence: me, by: -6}, shift: {stance: [BLR, me], by: 2}]
      valve:
        title: "Send the oil by sea"
        works:
          says: &minsk-sulks "He has one valve fewer to turn. Your drivers pay for it at the pump."
          narrative: "Russia began to ship its oil around Belarus by sea"
          do: [shift: {independence: me, by: 4}, shift: {office: me, by: -4}]
    leave: {answer: valve, says: *minsk-sulks}

  the-general-staff:
    bookmark: first-among-equals
    seats: [RUS]
    rate: 0.035
    if: >-
      pledge_owed(iskanders) or pledge_owed(arms-for-yerevan) or pledge_owed(guards-for-syunik) or
      pledge_owed(missiles-for-bishkek) or pledge_owed(base-201)
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: chief of staff}
    title: "The generals have counted"
    text: >-
      The general staff has listed the men and missiles that you have promised to allies, and beside them what exists. It
      would like the factories to work nights. Otherwise the allies could be shown the parade models, which look the same from
      a distance.
    stake: "What will the attachés see?"
    answers:
      overrule:
        title: "Pay for the night shifts"
        works:
          says: &the-general-staff "The attachés see real missiles being built. The money was meant for hospitals."
          narrative: "Russia put its missile factories on night shifts to keep its promises to the allies"
          do: [shift: {office: me, by: -5}, shift: {stance: [BLR, me], by: 0.9}, shift: {stance: [ARM, me], by: 0.8}]
      models:
        title: "Show them the models"
        chance: 0.5
        works:
          says: "They write home that you have plenty for everybody."
          narrative: "Russia reassured its allies by showing them mock-ups of the promised missiles"
          do: [shift: {stance: [BLR, me], by: 0.9}, shift: {stance: [ARM, me], by: 0.8}]
        fails:
          says: "The Belarusian attaché leans on one, and it moves."
          narrative: "Russia was caught showing its allies mock-ups of the promised missiles"
          do: [shift: {stance: [BLR, me], by: -0.9}, shift: {stance: [ARM, me], by: -0.8}]
    leave: {answer: overrule, says: *the-general-staff}

  the-customs-desk:
    bookmark: first-among-equals
    seats: [RUS]
    since: 2021-03-01
    rate: 0.04
    if: "stance(KAZ, me) < 1"
    place: capital
    speaker: {office: foreign minister}
    title: "The Kazakhs want a say"
    text: >-
      Kazakhstan has asked for something dull. It wants the Eurasian commission to stop copying out
      your trade bans, and a Kazakh at its customs desk. Bishkek, whose lorries would pass that desk, begs you to refuse.
    stake: "Whose common market is it?"
    answers:
      share:
        title: "Give them the desk"
        works:
          says: "Your next embargo will need a Kazakh signature. Their statements about you gain an adjective."
          narrative: "Russia gave Kazakhstan a say over Eurasian trade bans"
          do: [shift: {independence: me, by: -6}, shift: {stance: [KAZ, me], by: 2}]
      keep:
        title: "Give it to a Kyrgyz"
        works:
          says: &the-customs-desk "Bishkek is astonished. Kazakhstan begins to speak of the limits of integration."
          narrative: "Russia passed over Kazakhstan and gave the Eurasian customs desk to Kyrgyzstan"
          do: [shift: {stance: [KGZ, me], by: 1}, shift: {stance: [KAZ, me], by: -1}]
    leave: {answer: keep, says: *the-customs-desk}

  a-seat-on-the-staff:
    bookmark: first-among-equals
    seats: [RUS]
    rate: 0.015
    if: "motion_passed(joint-staff)"
    presumes: "fact(allies)"
    place: capital
    speaker: {office: chief of staff}
    title: "The allied officers ask"
    text: >-
      The allied officers whom you won at the summit have been shown a canteen and a parade ground. They now ask to see the
      plans, and to be told before anything happens. Your generals do not tell even each other.
    stake: "How much may your allies see?"
    answers:
      show:
        title: "Open the map room"
        works:
          says: &a-seat-on-the-staff "They feel like allies, and write home to say so. Every plan now comes back with remarks."
          narrative: "Russia opened its war plans to allied officers"
          do:
            - shift: {independence: me, by: -5}
            - shift: {stance: [ARM, me], by: 0.6}
            - shift: {stance: [KAZ, me], by: 0.6}
            - shift: {stance: [TJK, me], by: 0.5}
      ballet:
        title: "Take them to the ballet"
        works:
          says: "Your plans stay your own. The officers report that they have seen Swan Lake twice."
          narrative: "Russia kept its war plans from allied officers"
          do:
            - shift: {independence: me, by: 3}
            - shift: {stance: [ARM, me], by: -0.4}
            - shift: {stance: [KAZ, me], by: -0.3}
            - shift: {stance: [TJK, me], by: -0.3}
    leave: {answer: show, says: *a-seat-on-the-staff}
