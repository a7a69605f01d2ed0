# yaml-language-server: $schema=../scenario.schema.json
# The dated occasions are real. The answers, their sizes and all other scenes are invented, and no line is a quotation.
# The answers that ministers give roughly cancel out over a game.
cards:
  the-airliner:
    bookmark: first-among-equals
    seats: [RUS]
    since: 2021-06-01
    rate: 0.4
    once: true
    when: "today < '2021-07-15'"
    place: capital
    speaker: {office: foreign minister}
    title: "An airliner lands in Minsk"
    text: >-
      In May, Minsk forced down an airliner to arrest one blogger, and Europe has closed its skies to it. Its president wants a
      loan, and to be seen on your yacht. After that, whatever he does next will be your doing too.
    stake: "Will you answer for Minsk?"
    answers:
      yacht:
        title: "Take him on the yacht"
        works:
          says: &the-airliner "He swims, and takes the loan. His quarrels are now yours."
          do: [shift: {independence: me, by: -2}, shift: {stance: [BLR, me], by: 0.8}]
      inquiry:
        title: "Support an inquiry"
        works:
          says: "You keep your hands free. He tells a tractor factory what he thinks of elder brothers."
          do: [shift: {independence: me, by: 2}, shift: {stance: [BLR, me], by: -0.7}]
    leave: {answer: yacht, says: *the-airliner}

  the-election:
    bookmark: first-among-equals
    seats: [RUS]
    comes: 2021-09-01
    when: "office(me) < 72"
    place: capital
    speaker: {office: minister}
    title: "A theme for the election"
    text: >-
      The Duma election is this month, and the party's real figures are kept in a safe. Your advisers have found one theme that
      works: raids on migrants' hostels, with cameras. The migrants' presidents watch the same channels.
    stake: "Votes at home, or votes in the council?"
    answers:
      raids:
        title: "Order the raids"
        works:
          says: "The figures improve. Bishkek and Dushanbe meet the deported at the airport."
          do: [shift: {office: me, by: 2}, shift: {stance: [KGZ, me], by: -0.3}, shift: {stance: [TJK, me], by: -0.3}]
      friendship:
        title: "Praise the guest workers"
        works:
          says: &the-election "It is shown twice in Bishkek and Dushanbe. At home, the count needs more help than usual."
          do: [shift: {office: me, by: -3}, shift: {stance: [KGZ, me], by: 0.5}, shift: {stance: [TJK, me], by: 0.5}]
    leave: {answer: friendship, says: *the-election}

  sugar:
    bookmark: first-among-equals
    seats: [RUS]
    since: 2022-04-01
    rate: 0.35
    once: true
    when: "fired(ukraine_2022) and today < '2022-05-15'"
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
          do:
            - shift: {office: me, by: 3}
            - shift: {stance: [ARM, me], by: -0.5}
            - shift: {stance: [KAZ, me], by: -0.5}
            - shift: {stance: [KGZ, me], by: -0.5}
      exempt:
        title: "Exempt the allies"
        works:
          says: &sugar "The wagons roll south, and somebody in a queue films them."
          do:
            - shift: {office: me, by: -2}
            - shift: {stance: [ARM, me], by: 0.4}
            - shift: {stance: [KAZ, me], by: 0.4}
            - shift: {stance: [KGZ, me], by: 0.4}
    leave: {answer: exempt, says: *sugar}

  the-exodus:
    bookmark: first-among-equals
    seats: [RUS]
    comes: 2022-09-29
    when: "fired(mobilisation_2022)"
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
          do:
            - shift: {office: me, by: 2}
            - shift: {stance: [ARM, me], by: -0.3}
            - shift: {stance: [KAZ, me], by: -0.3}
            - shift: {stance: [KGZ, me], by: -0.3}
      thank:
        title: "Thank their hosts"
        works:
          says: "Three allies are relieved. Your patriots ask whether the war is voluntary."
          do:
            - shift: {office: me, by: -3}
            - shift: {stance: [ARM, me], by: 0.4}
            - shift: {stance: [KAZ, me], by: 0.5}
            - shift: {stance: [KGZ, me], by: 0.4}
    leave: {answer: demand, says: *the-exodus}

  stop-feeding-them:
    bookmark: first-among-equals
    seats: [RUS]
    rate: 0.4
    once: true
    when: >-
      pledge_kept(gas-for-minsk) or pledge_kept(gas-for-yerevan) or pledge_kept(gas-for-the-north) or pledge_kept(migrants)
    place: capital
    speaker: {office: minister}
    title: "Stop feeding them"
    text: >-
      A village near Smolensk, which still burns logs, has recorded an appeal. It has heard what you gave your allies, and asks
      to be admitted to the alliance. Twenty million people have watched it.
    stake: "Your own people, or your allies?"
    answers:
      scold:
        title: "Call the allies spongers"
        works:
          says: "You read out the allies' debts on television. The country loves it, and they do not."
          do:
            - shift: {office: me, by: 4}
            - shift: {stance: [BLR, me], by: -0.3}
            - shift: {stance: [ARM, me], by: -0.3}
            - shift: {stance: [KGZ, me], by: -0.3}
      defend:
        title: "Say that friends cost money"
        works:
          says: &stop-feeding-them "The allies quote you warmly. The village records a second appeal."
          do:
            - shift: {office: me, by: -3}
            - shift: {stance: [BLR, me], by: 0.2}
            - shift: {stance: [ARM, me], by: 0.2}
            - shift: {stance: [KGZ, me], by: 0.2}
    leave: {answer: defend, says: *stop-feeding-them}

  other-callers:
    bookmark: first-among-equals
    seats: [RUS]
    rate: 0.4
    once: true
    when: >-
      pledge_broken(pipeline) or pledge_broken(northern-border) or pledge_broken(gas-for-the-north) or
      pledge_broken(side-with-bishkek) or pledge_broken(migrants) or pledge_broken(missiles-for-bishkek) or
      pledge_broken(side-with-dushanbe) or pledge_broken(base-201) or pledge_broken(respect)
    place: capital
    speaker: {office: foreign minister}
    title: "Central Asia has visitors"
    text: >-
      You broke your word in Central Asia, and all its capitals know. Now an American general is touring them with a catalogue.
      Their presidents hint that a written promise to consult them would make him less interesting.
    stake: "What is your word worth now?"
    answers:
      write:
        title: "Put it in writing"
        works:
          says: "The general gets tea, and nothing else. You have three more people to ask before you act."
          do:
            - shift: {independence: me, by: -2}
            - shift: {stance: [KAZ, me], by: 0.5}
            - shift: {stance: [KGZ, me], by: 0.5}
            - shift: {stance: [TJK, me], by: 0.5}
      remind:
        title: "Remind them who is near"
        works:
          says: &other-callers "You sign nothing, and mention that America is far away. They keep the catalogue."
          do:
            - shift: {independence: me, by: 2}
            - shift: {stance: [KAZ, me], by: -0.3}
            - shift: {stance: [KGZ, me], by: -0.3}
            - shift: {stance: [TJK, me], by: -0.3}
    leave: {answer: remind, says: *other-callers}

  a-seat-on-the-staff:
    bookmark: first-among-equals
    seats: [RUS]
    rate: 0.08
    once: true
    when: "motion_passed(joint-staff)"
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
          do:
            - shift: {independence: me, by: -2}
            - shift: {stance: [ARM, me], by: 0.4}
            - shift: {stance: [KAZ, me], by: 0.4}
            - shift: {stance: [TJK, me], by: 0.4}
      ballet:
        title: "Take them to the ballet"
        works:
          says: "Your plans stay your own. The officers report that they have seen Swan Lake twice."
          do:
            - shift: {independence: me, by: 2}
            - shift: {stance: [ARM, me], by: -0.4}
            - shift: {stance: [KAZ, me], by: -0.4}
            - shift: {stance: [TJK, me], by: -0.4}
    leave: {answer: show, says: *a-seat-on-the-staff}
