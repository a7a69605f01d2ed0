# yaml-language-server: $schema=../scenario.schema.json
# The dated occasions are real. The answers, their sizes and all other scenes are invented, and no line is a quotation.
# The answers that ministers give roughly cancel out over a game.
cards:
  a-gift:
    bookmark: two-presidents
    seats: [KAZ]
    since: 2021-02-01
    rate: 0.25
    once: true
    when: "today < '2021-03-15'"
    place: capital
    speaker: {office: foreign minister}
    title: "The north is called a gift"
    text: >-
      This winter, deputies in Moscow explained on television that your northern provinces were a gift from Russia. The clip is
      still on every telephone in Almaty. People want to know whether their president has seen it.
    stake: "Will you answer Moscow?"
    answers:
      answer:
        title: "Answer in print"
        works:
          says: &a-gift "You write that nobody gave you anything. It is read aloud in schools, and underlined in Moscow."
          do: [shift: {office: me, by: 2}, shift: {stance: [RUS, me], by: -0.6}]
      ignore:
        title: "Call it a private opinion"
        works:
          says: "Moscow values your maturity. In Almaty they have another word for it."
          do: [shift: {office: me, by: -2}, shift: {stance: [RUS, me], by: 0.7}]
    leave: {answer: answer, says: *a-gift}

  oil-strikes:
    bookmark: two-presidents
    seats: [KAZ]
    since: 2021-07-01
    rate: 0.25
    once: true
    when: "office(me) < 68"
    place: capital
    speaker: {office: minister}
    title: "Strikes in Zhanaozen"
    text: >-
      The oilmen are out again, in the town where the police shot them ten years ago. They do not believe that you can help. The
      contractors belong to the old guard, which has friends in Minsk and Dushanbe.
    stake: "The oilmen, or the owners?"
    answers:
      pay:
        title: "Make the owners pay"
        works:
          says: "Wages rise. The old guard telephones its friends, to say that you give in to crowds."
          do: [shift: {office: me, by: 3}, shift: {stance: [BLR, me], by: -0.7}, shift: {stance: [TJK, me], by: -0.7}]
      arrest:
        title: "Arrest the organisers"
        works:
          says: &oil-strikes "The pumps start again, and the town remembers. Minsk and Dushanbe find you sound."
          do: [shift: {office: me, by: -2}, shift: {stance: [BLR, me], by: 0.7}, shift: {stance: [TJK, me], by: 0.7}]
    leave: {answer: arrest, says: *oil-strikes}

  language-patrols:
    bookmark: two-presidents
    seats: [KAZ]
    since: 2021-08-01
    rate: 0.3
    once: true
    when: "today < '2021-10-15' and not pledge_kept(language)"
    place: capital
    speaker: {office: minister}
    title: "The language patrols"
    text: >-
      A blogger walks into shops and films cashiers apologising for their Russian. Moscow's channels show him every evening, and
      its embassy has sent the article of your criminal code under which he should be charged.
    stake: "Who instructs your prosecutors?"
    answers:
      charge:
        title: "Charge him"
        works:
          says: &language-patrols "He is charged under the article suggested. Moscow will have further suggestions."
          do: [shift: {independence: me, by: -2}, shift: {stance: [RUS, me], by: 0.6}]
      return:
        title: "Return the note"
        works:
          says: "You reply that Kazakhstan can read its own code. The evening programmes grow longer."
          do: [shift: {independence: me, by: 3}, shift: {stance: [RUS, me], by: -0.7}]
    leave: {answer: charge, says: *language-patrols}

  the-party:
    bookmark: two-presidents
    seats: [KAZ]
    comes: 2021-11-23
    place: capital
    speaker: {office: minister}
    title: "The first president's party"
    text: >-
      The first president says that he will hand you the party, at some suitable time. You could take him at his word this week.
      The other presidents have known him for decades, and are watching how one treats an old man.
    stake: "How long will you be the second president?"
    answers:
      take:
        title: "Take it now"
        works:
          says: &the-party "The governors begin to return your calls. Two ageing presidents think about their own heirs."
          do: [shift: {office: me, by: 2}, shift: {stance: [BLR, me], by: -0.4}, shift: {stance: [TJK, me], by: -0.5}]
      wait:
        title: "Beg him to stay"
        works:
          says: "You unveil another statue of him. Minsk and Dushanbe are moved, and your own people are not."
          do: [shift: {office: me, by: -2}, shift: {stance: [BLR, me], by: 0.6}, shift: {stance: [TJK, me], by: 0.6}]
    leave: {answer: take, says: *the-party}

  the-square:
    bookmark: two-presidents
    seats: [KAZ]
    rate: 0.6
    once: true
    when: "pledge_kept(reactor) or pledge_kept(language) or pledge_kept(crimea) or pledge_kept(laboratory)"
    place: capital
    speaker: {office: minister}
    title: "Not a province"
    text: >-
      You kept your word to Moscow, and Almaty has noticed. Several thousand people stand under the independence monument,
      asking whether it is still needed. The old guard's police are being unusually gentle with them.
    stake: "The square, or Moscow?"
    answers:
      speak:
        title: "Speak to them in Kazakh"
        works:
          says: "You tell them that Kazakhstan is nobody's province. Moscow has it translated."
          do: [shift: {office: me, by: 2}, shift: {independence: me, by: 1}, shift: {stance: [RUS, me], by: -0.7}]
      disperse:
        title: "Switch off the internet"
        works:
          says: &the-square "The crowd goes home to find out why. Moscow sees that its gains are safe with you."
          do: [shift: {office: me, by: -2}, shift: {stance: [RUS, me], by: 0.4}]
    leave: {answer: disperse, says: *the-square}

  repairs:
    bookmark: two-presidents
    seats: [KAZ]
    rate: 0.6
    once: true
    when: "pledge_broken(reactor) or pledge_broken(language) or pledge_broken(crimea) or pledge_broken(laboratory)"
    place: capital
    speaker: {office: minister of energy}
    title: "Repairs at Novorossiysk"
    text: >-
      Since you broke your word to Moscow, the terminal that loads most of your oil has needed repairs. The engineers cannot say
      for how long. They think that a Russian share in your newest field would speed up the parts.
    stake: "What is Moscow's forgiveness worth?"
    answers:
      share:
        title: "Offer the share"
        works:
          says: "The parts turn up the same afternoon. Moscow now sits on the board of your future."
          do: [shift: {independence: me, by: -3}, shift: {stance: [RUS, me], by: 0.9}]
      caspian:
        title: "Ship it over the Caspian"
        works:
          says: &repairs "You have a second route. The tankers are small and dear, and the pensions pay for them."
          do: [shift: {office: me, by: -3}, shift: {independence: me, by: 3}]
    leave: {answer: caspian, says: *repairs}

  the-list:
    bookmark: two-presidents
    seats: [KAZ]
    rate: 0.1
    once: true
    when: "motion_passed(watch-list)"
    place: capital
    speaker: {office: foreign minister}
    title: "Names for the watch list"
    text: >-
      The joint watch that you won at the summit has produced its first list of foreign agitators. Your allies have been
      generous: it names their own exiles, and eleven of your best-known journalists. It needs your signature.
    stake: "Whose agitators are they?"
    answers:
      sign:
        title: "Sign it"
        works:
          says: "Eleven columns appear about you, from abroad. Minsk and Dushanbe see a man who means it."
          do: [shift: {office: me, by: -1}, shift: {stance: [BLR, me], by: 0.6}, shift: {stance: [TJK, me], by: 0.6}]
      strike:
        title: "Strike out your own"
        works:
          says: &the-list "You will choose your own enemies. Minsk and Dushanbe wonder whether you have any."
          do: [shift: {independence: me, by: 1}, shift: {stance: [BLR, me], by: -0.3}, shift: {stance: [TJK, me], by: -0.3}]
    leave: {answer: strike, says: *the-list}
