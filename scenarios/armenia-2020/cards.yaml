# yaml-language-server: $schema=../scenario.schema.json
# The dated occasions are real. The answers, their sizes and all other scenes are invented, and no line is a quotation.
# A logit costs about 3 points, or 5 with Russia. Few answers gain points on balance, so that selling goodwill is no recipe.
# The cards with `at` announce the great events. The rates of the others deal about three of them in a game.
# The answers that ministers give roughly cancel out over a game.
cards:
  black-lake:
    bookmark: ceasefire
    seats: [ARM]
    at: 2021-05-20
    if: "fired(syunik_2021)"
    presumes: "fact(allies)"
    place: capital
    speaker: {office: foreign minister}
    title: "Whose map is Black Lake on?"
    text: >-
      Baku's soldiers have climbed to Black Lake, three kilometres inside Armenia, and stayed. Your allies call it a border
      incident: they do not care to defend a line that nobody has drawn. Moscow has the Soviet maps, and offers to draw it.
    stake: "Who draws your border?"
    answers:
      moscow:
        title: "Use Moscow's maps"
        works:
          says: &black-lake "Your border now lies in a safe in Moscow, which feels a certain responsibility for it."
          narrative: "Armenia let Moscow draw its border with Azerbaijan from the Soviet maps"
          do: [shift: {independence: me, by: -5}, shift: {stance: [RUS, me], by: 1}]
      push:
        title: "Push them off, without a shot"
        chance: 0.5
        works:
          says: "Your men take back one hill with their fists. The country cheers, and Moscow puts away its maps."
          narrative: "Armenian soldiers retook a hill at Black Lake with their fists"
          do: [shift: {office: me, by: 6}, shift: {stance: [RUS, me], by: -0.3}]
        fails:
          says: "Six of your men are taken prisoner, and shown on television. Moscow says that it did offer."
          narrative: "six Armenian soldiers were captured while trying to retake a hill at Black Lake"
          do: [shift: {office: me, by: -5}, shift: {stance: [RUS, me], by: -0.3}]
    leave: {answer: moscow, says: *black-lake}

  almaty-burns:
    bookmark: ceasefire
    seats: [ARM]
    at: 2022-01-10
    if: "fired(kazakhstan_2022) and not overthrown(KAZ)"
    place: capital
    speaker: {office: foreign minister}
    title: "Almaty has burned"
    text: >-
      Protests over fuel became a rising across Kazakhstan. Its president blames foreign bandits, and will now judge allies by
      who agrees. Bishkek does not: one bandit, shown beaten on television, is a Kyrgyz jazz pianist. You chair today's
      session.
    stake: "Whose story do you read out?"
    answers:
      version:
        title: "Blame the foreign bandits"
        works:
          says: "You read it out without looking up. Kazakhstan is grateful, and Yerevan recalls your own days in the street."
          narrative: "{leader} endorsed Kazakhstan's claim that foreign bandits had led the unrest"
          do: [shift: {office: me, by: -3}, shift: {stance: [KAZ, me], by: 1.5}, shift: {stance: [KGZ, me], by: -0.5}]
      pianist:
        title: "Ask about the pianist"
        works:
          says: &almaty-burns "Bishkek plays your question on every channel. The Kazakh minutes leave it out."
          narrative: "{leader} pleased Bishkek by questioning Kazakhstan's story of foreign bandits"
          do: [shift: {stance: [KGZ, me], by: 1}, shift: {stance: [KAZ, me], by: -1}]
    leave: {answer: pianist, says: *almaty-burns}

  the-invasion:
    bookmark: ceasefire
    seats: [ARM]
    at: 2022-02-25
    if: "fired(ukraine_2022)"
    place: capital
    speaker: {office: foreign minister}
    title: "Russia invades Ukraine"
    text: >-
      Russia invaded Ukraine yesterday, and is shelling its cities. The army that was to protect you is now busy: Moscow has
      fewer soldiers to spare, but also fewer friends to lose. Today the Council of Europe votes on suspending it.
    stake: "Will you be seen at Moscow's side?"
    answers:
      moscow:
        title: "Vote with Moscow"
        works:
          says: "Two hands go up against, and one is Russia's own. Europe now files you under Moscow."
          narrative: "Armenia voted against Russia's suspension from the Council of Europe"
          do: [shift: {independence: me, by: -7}, shift: {stance: [RUS, me], by: 1.2}, shift: {stance: [BLR, me], by: 0.3}]
      abstain:
        title: "Abstain"
        works:
          says: &the-invasion "Russia votes alone. Western ministers find time for you, and Moscow finds less."
          narrative: "Armenia abstained on Russia's suspension from the Council of Europe"
          do: [shift: {independence: me, by: 4}, shift: {stance: [RUS, me], by: -0.8}]
    leave: {answer: abstain, says: *the-invasion}

  generals:
    bookmark: ceasefire
    seats: [ARM]
    since: 2021-03-01
    rate: 0.25
    if: "today < '2021-03-15'"
    place: capital
    speaker: {office: minister}
    title: "The generals want you out"
    text: >-
      You said on television that the Russian missiles had not exploded. The general staff, trained in Moscow to a man, has
      answered with a letter that demands your resignation. Your supporters are already walking to the square.
    stake: "Who commands your army?"
    answers:
      dismiss:
        title: "Sack the chief of staff"
        works:
          says: &generals "The square cheers. In Moscow, his classmates take it personally."
          narrative: "{leader} dismissed the chief of staff, who had demanded the government's resignation"
          do: [shift: {office: me, by: 3}, shift: {stance: [RUS, me], by: -0.6}]
      retract:
        title: "Apologise to the missiles"
        works:
          says: "You were misinformed: the missiles are excellent. Moscow is soothed, and the square laughs."
          narrative: "{leader} appeased the generals by withdrawing a complaint about Russian missiles"
          do: [shift: {office: me, by: -4}, shift: {stance: [RUS, me], by: 0.8}]
    leave: {answer: dismiss, says: *generals}

  washing-machines:
    bookmark: ceasefire
    seats: [ARM]
    since: 2022-05-01
    rate: 0.07
    if: "fired(ukraine_2022) and today < '2022-08-15'"
    place: capital
    speaker: {office: foreign minister}
    title: "A boom in washing machines"
    text: >-
      Since the sanctions on Russia, Armenia imports more washing machines than it has kitchens. They all drive on north,
      where somebody needs the chips. An American has come with a list, and asks you to look in the lorries.
    stake: "Are you Russia's back door?"
    answers:
      wave:
        title: "Wave them through"
        works:
          says: "Moscow is grateful. Western banks stop answering, so you will bank with Moscow."
          narrative: "Armenia let sanctioned goods pass through to Russia"
          do: [shift: {independence: me, by: -5}, shift: {stance: [RUS, me], by: 1}]
      inspect:
        title: "Open the lorries"
        works:
          says: &washing-machines >-
            The boom ends, and the traders blame you. The West notes that you have a policy of your own. So does Moscow.
          narrative: "Armenia stopped the flow of sanctioned goods to Russia"
          do: [shift: {independence: me, by: 5}, shift: {office: me, by: -4}, shift: {stance: [RUS, me], by: -0.3}]
    leave: {answer: inspect, says: *washing-machines}

  the-square:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.07
    if: "pledge_kept(belarusian-exiles) or pledge_kept(tajik-exiles) or pledge_kept(almaty) or pledge_kept(sanctions)"
    place: capital
    speaker: {office: minister}
    title: "The square remembers"
    text: >-
      The people who carried you to power are back in the square, with your old speeches on their placards. They have heard
      you defend Minsk, and ask which of its methods you admire most.
    stake: "Your old friends, or your new ones?"
    variants:
      - if: "pledge_kept(almaty)"
        text: >-
          The people who carried you to power are back in the square. You sent soldiers against a crowd in Almaty, and they
          would like to know whom you will invite against this one.
      - if: "pledge_kept(belarusian-exiles) or pledge_kept(tajik-exiles)"
        text: >-
          The people who carried you to power are back in the square. They hold up photographs of the exiles whom you put on
          the plane, and read out the names, and then begin again.
    answers:
      apologise:
        title: "Go out and apologise"
        works:
          says: &the-square "You say what you think of dictators, and the square forgives you. Three of them were watching."
          narrative: "{leader} won back the protesters in Yerevan by denouncing dictators"
          do:
            - shift: {office: me, by: 3}
            - shift: {stance: [BLR, me], by: -0.4}
            - shift: {stance: [KAZ, me], by: -0.3}
            - shift: {stance: [TJK, me], by: -0.3}
      clear:
        title: "Have the square cleared"
        works:
          says: "It takes the police an hour. Three presidents begin to see a colleague in you."
          narrative: "police cleared Yerevan's square of the government's former supporters"
          do:
            - shift: {office: me, by: -5}
            - shift: {stance: [BLR, me], by: 0.6}
            - shift: {stance: [KAZ, me], by: 0.6}
            - shift: {stance: [TJK, me], by: 0.5}
    leave: {answer: apologise, says: *the-square}

  the-embassy:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.06
    if: >-
      pledge_kept(road-guards) or pledge_kept(second-base) or pledge_kept(gold-for-moscow) or pledge_kept(russian-schools) or
      pledge_kept(syria) or pledge_kept(un-vote)
    place: capital
    speaker: {office: minister}
    title: "A march on the embassy"
    text: >-
      Students have added up what you have given Moscow, and painted the total on a bedsheet. On Saturday they will carry it
      to the Russian embassy. The ambassador has asked whether you still control your capital.
    stake: "Whose street is it?"
    answers:
      fence:
        title: "Ban the march"
        works:
          says: &the-embassy "The embassy has a quiet Saturday. The bedsheet now hangs opposite your own window."
          narrative: "Armenia banned a march on the Russian embassy"
          do: [shift: {office: me, by: -5}, shift: {stance: [RUS, me], by: 1}]
      allow:
        title: "Let them march"
        works:
          says: "The students go home hoarse and content. The embassy sends Moscow the photographs."
          narrative: "{leader} let students march on the Russian embassy"
          do: [shift: {office: me, by: 3}, shift: {stance: [RUS, me], by: -0.6}]
    leave: {answer: fence, says: *the-embassy}

  apricots:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.2
    if: >-
      pledge_broken(road-guards) or pledge_broken(second-base) or pledge_broken(gold-for-moscow) or
      pledge_broken(russian-schools) or pledge_broken(syria) or pledge_broken(un-vote)
    place: capital
    speaker: {office: minister}
    title: "A queue at Upper Lars"
    text: >-
      Since you broke your word to Moscow, its inspectors have found something wrong with every Armenian lorry. The drivers'
      families are outside your door. A Russian company mentions that it has always admired your copper mine.
    stake: "What is Moscow's forgiveness worth?"
    answers:
      sell:
        title: "Sell the mine"
        works:
          says: "The lorries are found to be in order. Your largest taxpayer now reports to Moscow."
          narrative: "Armenia sold its copper mine to a Russian company to end a blockade of its lorries"
          do: [shift: {independence: me, by: -7}, shift: {stance: [RUS, me], by: 1.5}]
      reroute:
        title: "Look for other markets"
        works:
          says: &apricots "The brandy goes south through Iran, at half the price. The growers know whom to thank."
          narrative: "Armenia answered a Russian blockade of its lorries by exporting through Iran"
          do: [shift: {office: me, by: -4}, shift: {independence: me, by: 4}]
    leave: {answer: reroute, says: *apricots}

  tractors:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.2
    if: >-
      pledge_broken(sanctions) or pledge_broken(post-for-minsk) or pledge_broken(minsk-guest) or pledge_broken(empty-chair)
      or pledge_broken(belarusian-exiles)
    place: capital
    speaker: {office: foreign minister}
    title: "Minsk has tractors to sell"
    text: >-
      Since you broke your word, the president of Belarus has mentioned you in every speech. His ambassador thinks that an
      order for five hundred tractors would change the subject. Your spies have the invoices for the rockets that he sold to
      Baku.
    stake: "Make up, or get even?"
    answers:
      buy:
        title: "Buy the tractors"
        works:
          says: "He calls you a sound farmer. The refugees, who were promised flats, can look at the tractors."
          narrative: "Armenia made up with Belarus by buying 500 tractors"
          do: [shift: {office: me, by: -6}, shift: {stance: [BLR, me], by: 2}]
      invoices:
        title: "Publish the invoices"
        works:
          says: &tractors "Yerevan agrees that such a man was owed nothing. His speeches get longer."
          narrative: "Armenia published the invoices for the rockets that Belarus had sold to Baku"
          do: [shift: {office: me, by: 3}, shift: {stance: [BLR, me], by: -1}]
    leave: {answer: invoices, says: *tractors}

  the-leak:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.02
    if: >-
      pledge_owed(road-guards) or pledge_owed(second-base) or pledge_owed(gold-for-moscow) or pledge_owed(russian-schools) or
      pledge_owed(syria) or pledge_owed(un-vote)
    place: capital
    speaker: {office: minister}
    title: "Your promise has leaked"
    text: >-
      An opposition paper has printed what you promised in Moscow, with your initials on it. So far it has only a photograph
      of a copy. The Russian embassy, which has the original, is waiting to hear what you will say.
    stake: "Is that your signature?"
    answers:
      own:
        title: "Stand by it in parliament"
        works:
          says: &the-leak "You defend it for three hours, among flying bottles. Moscow had not thought that you would."
          narrative: "{leader} defended a leaked promise to Moscow in parliament"
          do: [shift: {office: me, by: -4}, shift: {stance: [RUS, me], by: 0.8}]
      deny:
        title: "Call it a forgery"
        chance: 0.6
        works:
          says: "The paper apologises, and the opposition looks foolish. Moscow notes how well you lie."
          narrative: "{leader} passed off a leaked promise to Moscow as a forgery"
          do: [shift: {office: me, by: 5}, shift: {stance: [RUS, me], by: -0.3}]
        fails:
          says: "The original appears on a Russian channel the same evening."
          narrative: "{leader} called a leaked promise to Moscow a forgery, and Russian television showed the original"
          do: [shift: {office: me, by: -6}]
    leave: {answer: own, says: *the-leak}

  metsamor:
    bookmark: ceasefire
    seats: [ARM]
    since: 2021-04-01
    rate: 0.04
    if: "stance(RUS, me) < 1"
    place: capital
    speaker: {office: minister of energy}
    title: "Ten more years for Metsamor"
    text: >-
      Rosatom has come with a present. Your one reactor makes a third of your electricity, and is older than
      most of your ministers. Rosatom will nurse it on credit, if nobody else may bid for the next one.
    stake: "Is there a side door to the Kremlin?"
    answers:
      sign:
        title: "Sign with Rosatom"
        works:
          says: "Your lights will be Russian for sixty years. The Kremlin takes an interest in keeping them on."
          narrative: "Armenia tied its nuclear power to Rosatom for sixty years"
          do: [shift: {independence: me, by: -7}, shift: {stance: [RUS, me], by: 1.4}]
      tariff:
        title: "Pay for it from the tariff"
        works:
          says: &metsamor "The next reactor is yours to choose. Every household is reminded of it monthly."
          narrative: "Armenia raised its electricity tariff rather than depend on Rosatom"
          do: [shift: {office: me, by: -4}, shift: {independence: me, by: 4}]
    leave: {answer: tariff, says: *metsamor}

  the-tour:
    bookmark: ceasefire
    seats: [ARM]
    since: 2021-05-01
    rate: 0.025
    if: "stance(KAZ, me) < -1 or stance(KGZ, me) < -1 or stance(TJK, me) < -1"
    place: capital
    speaker: {office: foreign minister}
    title: "A week in Central Asia"
    text: >-
      Baku's envoys have been all over Central Asia, and yours have not. You could tour three capitals with brandy and
      contracts. But it is the week in which the mothers of the missing are camped at your door.
    stake: "Where are you needed this week?"
    answers:
      go:
        title: "Make the tour"
        works:
          says: "Three presidents, three banquets, three warm communiqués. The mothers see the photographs."
          narrative: "{leader} toured Central Asia to counter Baku's envoys"
          do:
            - shift: {office: me, by: -6}
            - shift: {stance: [KAZ, me], by: 0.7}
            - shift: {stance: [KGZ, me], by: 0.7}
            - shift: {stance: [TJK, me], by: 0.7}
      home:
        title: "Stay, and see the mothers"
        works:
          says: &the-tour "You listen for five hours. Three capitals note that you cancelled."
          narrative: "{leader} cancelled a tour of Central Asia to meet the mothers of missing soldiers"
          do:
            - shift: {office: me, by: 3}
            - shift: {stance: [KAZ, me], by: -0.4}
            - shift: {stance: [KGZ, me], by: -0.3}
            - shift: {stance: [TJK, me], by: -0.3}
    leave: {answer: home, says: *the-tour}

  observers-desk:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.012
    if: "motion_passed(observers)"
    presumes: "fact(allies)"
    place: capital
    speaker: {office: chief of staff}
    title: "The observers want a desk"
    text: >-
      The observers that you won at the summit have seen the border, and find it cold. They would rather observe from your
      general staff, with a key to the map room. Their capitals would believe what they wrote from there.
    stake: "How much may your allies see?"
    answers:
      key:
        title: "Give them the key"
        works:
          says: &observers-desk "Your allies now know how weak the line is. Some of them dine with Baku's attaché."
          narrative: "Armenia admitted the allies' observers to its general staff"
          do:
            - shift: {independence: me, by: -5}
            - shift: {stance: [BLR, me], by: 0.6}
            - shift: {stance: [KAZ, me], by: 0.6}
            - shift: {stance: [KGZ, me], by: 0.5}
      tents:
        title: "Send them warmer tents"
        works:
          says: "Your plans stay your own. The reports from the border are short, and mostly about the weather."
          narrative: "Armenia kept the allies' observers out of its general staff"
          do:
            - shift: {independence: me, by: 3}
            - shift: {stance: [BLR, me], by: -0.4}
            - shift: {stance: [KAZ, me], by: -0.3}
            - shift: {stance: [KGZ, me], by: -0.3}
    leave: {answer: key, says: *observers-desk}

  a-rich-friend:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.1
    if: "office(me) < 64"
    place: capital
    speaker: {office: minister}
    title: "A rich friend calls"
    text: >-
      Your deputies have begun to sit nearer the door. A billionaire who made his money in Moscow offers his television
      channel and his friends in parliament. He wants only the energy ministry, and to be consulted.
    stake: "What will you pay to stay in office?"
    answers:
      accept:
        title: "Give him the ministry"
        works:
          says: "The evening news discovers your virtues. The new minister spends his weekends in Moscow."
          narrative: "{leader} gave the energy ministry to a billionaire from Moscow in return for his support"
          do: [shift: {office: me, by: 7}, shift: {independence: me, by: -7}]
      audit:
        title: "Audit his companies"
        works:
          says: &a-rich-friend "He sells up and leaves. His channel spends its last month on your family."
          narrative: "{leader} drove a billionaire from Moscow out of Armenian politics with an audit"
          do: [shift: {office: me, by: -3}, shift: {independence: me, by: 3}]
    leave: {answer: audit, says: *a-rich-friend}
