# yaml-language-server: $schema=../scenario.schema.json
# The dated occasions are real. The answers, their sizes and all other scenes are invented, and no line is a quotation.
# The answers that ministers give roughly cancel out over a game.
cards:
  generals:
    bookmark: ceasefire
    seats: [ARM]
    comes: 2021-02-25
    when: "office(me) < 72"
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
          do: [shift: {office: me, by: 3}, shift: {stance: [RUS, me], by: -0.4}]
      retract:
        title: "Apologise to the missiles"
        works:
          says: "You were misinformed: the missiles are excellent. Moscow is soothed, and the square laughs."
          do: [shift: {office: me, by: -3}, shift: {stance: [RUS, me], by: 0.4}]
    leave: {answer: dismiss, says: *generals}

  black-lake:
    bookmark: ceasefire
    seats: [ARM]
    since: 2021-06-01
    rate: 0.4
    once: true
    when: "fired(syunik_2021) and today < '2021-07-15'"
    place: capital
    speaker: {office: foreign minister}
    title: "Whose map is Black Lake on?"
    text: >-
      In May, Baku's soldiers climbed to Black Lake and said that their map allowed it. Moscow has the Soviet originals, and
      offers to draw your border for you. Paris has satellite pictures, and would like to be asked.
    stake: "Who draws your border?"
    answers:
      moscow:
        title: "Use Moscow's maps"
        works:
          says: &black-lake "Your border now lies in a safe in Moscow, which feels a certain responsibility for it."
          do: [shift: {independence: me, by: -3}, shift: {stance: [RUS, me], by: 0.4}]
      paris:
        title: "Ask Paris"
        works:
          says: "You have pictures of your own. Moscow suggests that you ask Paris for troops too."
          do: [shift: {independence: me, by: 4}, shift: {stance: [RUS, me], by: -0.5}]
    leave: {answer: moscow, says: *black-lake}

  the-square:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.5
    once: true
    when: "pledge_kept(belarusian-exiles) or pledge_kept(tajik-exiles) or pledge_kept(almaty) or pledge_kept(sanctions)"
    place: capital
    speaker: {office: minister}
    title: "The square remembers"
    text: >-
      The people who carried you to power are back in the square, with your old speeches on their placards. They have heard you
      defend Minsk, and ask which of its methods you admire most.
    stake: "Your old friends, or your new ones?"
    variants:
      - when: "pledge_kept(almaty)"
        text: >-
          The people who carried you to power are back in the square. You sent soldiers against a crowd in Almaty, and they
          would like to know whom you will invite against this one.
      - when: "pledge_kept(belarusian-exiles) or pledge_kept(tajik-exiles)"
        text: >-
          The people who carried you to power are back in the square. They hold up photographs of the exiles whom you put on the
          plane, and read out the names, and then begin again.
    answers:
      apologise:
        title: "Go out and apologise"
        works:
          says: &the-square "You say what you think of dictators, and the square forgives you. Three of them were watching."
          do:
            - shift: {office: me, by: 4}
            - shift: {stance: [BLR, me], by: -0.3}
            - shift: {stance: [KAZ, me], by: -0.3}
            - shift: {stance: [TJK, me], by: -0.3}
      clear:
        title: "Have the square cleared"
        works:
          says: "It takes the police an hour. Three presidents begin to see a colleague in you."
          do:
            - shift: {office: me, by: -4}
            - shift: {stance: [BLR, me], by: 0.4}
            - shift: {stance: [KAZ, me], by: 0.4}
            - shift: {stance: [TJK, me], by: 0.4}
    leave: {answer: apologise, says: *the-square}

  the-embassy:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.5
    once: true
    when: "pledge_kept(road-guards) or pledge_kept(second-base) or pledge_kept(syria) or pledge_kept(un-vote)"
    place: capital
    speaker: {office: minister}
    title: "A march on the embassy"
    text: >-
      Students have added up what you have given Moscow, and painted the total on a bedsheet. On Saturday they will carry it to
      the Russian embassy. The ambassador has asked whether you still control your capital.
    stake: "Whose street is it?"
    answers:
      fence:
        title: "Ban the march"
        works:
          says: &the-embassy "The embassy has a quiet Saturday. The bedsheet now hangs opposite your own window."
          do: [shift: {office: me, by: -3}, shift: {stance: [RUS, me], by: 0.4}]
      allow:
        title: "Let them march"
        works:
          says: "The students go home hoarse and content. The embassy sends Moscow the photographs."
          do: [shift: {office: me, by: 3}, shift: {independence: me, by: 1}, shift: {stance: [RUS, me], by: -0.5}]
    leave: {answer: fence, says: *the-embassy}

  apricots:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.5
    once: true
    when: "pledge_broken(road-guards) or pledge_broken(second-base) or pledge_broken(syria) or pledge_broken(un-vote)"
    place: capital
    speaker: {office: minister}
    title: "A queue at Upper Lars"
    text: >-
      Since you broke your word to Moscow, its inspectors have found something wrong with every Armenian lorry. The drivers'
      families are outside your door. A Russian company mentions that it has always admired your power grid.
    stake: "What is Moscow's forgiveness worth?"
    answers:
      sell:
        title: "Sell the grid"
        works:
          says: "The lorries are found to be in order. Your lights are now switched on in Moscow."
          do: [shift: {independence: me, by: -5}, shift: {stance: [RUS, me], by: 0.8}]
      reroute:
        title: "Look for other markets"
        works:
          says: &apricots "The brandy goes south through Iran, at half the price. The growers know whom to thank."
          do: [shift: {office: me, by: -3}, shift: {independence: me, by: 3}]
    leave: {answer: reroute, says: *apricots}

  observers-desk:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.1
    once: true
    when: "motion_passed(observers)"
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
          do:
            - shift: {independence: me, by: -3}
            - shift: {stance: [BLR, me], by: 0.3}
            - shift: {stance: [KAZ, me], by: 0.3}
            - shift: {stance: [KGZ, me], by: 0.3}
      tents:
        title: "Send them warmer tents"
        works:
          says: "Your plans stay your own. The reports from the border are short, and mostly about the weather."
          do:
            - shift: {independence: me, by: 2}
            - shift: {stance: [BLR, me], by: -0.2}
            - shift: {stance: [KAZ, me], by: -0.2}
            - shift: {stance: [KGZ, me], by: -0.2}
    leave: {answer: key, says: *observers-desk}

  washing-machines:
    bookmark: ceasefire
    seats: [ARM]
    since: 2022-05-01
    rate: 0.2
    once: true
    when: "fired(ukraine_2022) and today < '2022-08-15'"
    place: capital
    speaker: {office: foreign minister}
    title: "A boom in washing machines"
    text: >-
      Since the sanctions on Russia, Armenia imports more washing machines than it has kitchens. They all drive on north, where
      somebody needs the chips. An American has come with a list, and asks you to look in the lorries.
    stake: "Are you Russia's back door?"
    answers:
      wave:
        title: "Wave them through"
        works:
          says: "Moscow is grateful. Western banks stop answering, so you will bank with Moscow."
          do: [shift: {independence: me, by: -4}, shift: {stance: [RUS, me], by: 0.5}]
      inspect:
        title: "Open the lorries"
        works:
          says: &washing-machines "The West notes that you have a policy of your own. So does Moscow."
          do: [shift: {independence: me, by: 3}, shift: {stance: [RUS, me], by: -0.3}]
    leave: {answer: inspect, says: *washing-machines}

  a-rich-friend:
    bookmark: ceasefire
    seats: [ARM]
    rate: 0.4
    once: true
    when: "office(me) < 58"
    place: capital
    speaker: {office: minister}
    title: "A rich friend calls"
    text: >-
      Your deputies have begun to sit nearer the door. A billionaire who made his money in Moscow offers his television channel
      and his friends in parliament. He wants only the energy ministry, and to be consulted.
    stake: "What will you pay to stay in office?"
    answers:
      accept:
        title: "Give him the ministry"
        works:
          says: "The evening news discovers your virtues. The new minister spends his weekends in Moscow."
          do: [shift: {office: me, by: 5}, shift: {independence: me, by: -5}]
      audit:
        title: "Audit his companies"
        works:
          says: &a-rich-friend "He sells up and leaves. His channel spends its last month on your family."
          do: [shift: {office: me, by: -2}, shift: {independence: me, by: 2}]
    leave: {answer: audit, says: *a-rich-friend}
