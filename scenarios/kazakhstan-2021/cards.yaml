# yaml-language-server: $schema=../scenario.schema.json
# The dated occasions are real. The answers, their sizes and all other scenes are invented, and no line is a quotation.
# A logit costs about 3 points, or 5 with Russia. Few answers gain points on balance, so that selling goodwill is no recipe.
# The cards with `at` announce the great events. The rates of the others deal about three of them in a game.
# The answers that ministers give roughly cancel out over a game.
cards:
  batken:
    bookmark: two-presidents
    seats: [KAZ]
    at: 2021-05-03
    if: "fired(kyrgyz_tajik_2021) and not pledge_owed(side-with-dushanbe)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "Two allies go to war"
    text: >-
      A quarrel over a sluice has become three days of war between Kyrgyzstan and Tajikistan. Villages have burned, most of
      them Kyrgyz. Each capital now sorts its allies by what they send. You have one train of flour and cement ready.
    stake: "One train, or two?"
    answers:
      batken:
        title: "Send it to the Kyrgyz"
        works:
          says: &batken "Bishkek speaks of one people in two states. Dushanbe had always suspected it."
          narrative: "Kazakhstan sent relief to the Kyrgyz side alone"
          do: [shift: {stance: [KGZ, me], by: 1}, shift: {stance: [TJK, me], by: -1}]
      both:
        title: "Load a second, for the Tajiks"
        works:
          says: "Both thank you. In your own west, people ask what they must burn to get cement."
          narrative: "Kazakhstan sent relief to both Kyrgyzstan and Tajikistan"
          do: [shift: {office: me, by: -5}, shift: {stance: [KGZ, me], by: 0.8}, shift: {stance: [TJK, me], by: 0.8}]
    leave: {answer: batken, says: *batken}

  black-lake:
    bookmark: two-presidents
    seats: [KAZ]
    at: 2021-05-17
    if: "fired(syunik_2021) and not pledge_owed(border-vote)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "Baku crosses into Armenia"
    text: >-
      Azerbaijani soldiers have moved into Armenia's mountains, and Yerevan has appealed to the alliance. It will remember the
      answer when others appeal. Minsk, which arms Baku, wants no answer given. Your own public is with its Turkic cousins.
    stake: "An ally, or a cousin?"
    answers:
      consult:
        title: "Back Armenia's appeal"
        works:
          says: "Yerevan had not counted on you. Neither had your nationalists."
          narrative: "Kazakhstan backed Armenia's appeal against Azerbaijan"
          do: [shift: {office: me, by: -4}, shift: {stance: [ARM, me], by: 1.4}]
      surveyors:
        title: "Call it a matter for surveyors"
        works:
          says: &black-lake "Minsk admires the phrase. Yerevan keeps it, to use on you."
          narrative: "Kazakhstan dismissed Azerbaijan's incursion into Armenia as a matter for surveyors"
          do: [shift: {stance: [BLR, me], by: 1}, shift: {stance: [ARM, me], by: -1}]
    leave: {answer: surveyors, says: *black-lake}

  kabul:
    bookmark: two-presidents
    seats: [KAZ]
    at: 2021-08-17
    if: "fired(taliban_2021)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "Kabul has fallen"
    text: >-
      The Taliban have taken Kabul, and the Americans are leaving from its airport. Dushanbe fears that it is next, and wants
      the ranks closed. Moscow wants no American back in the region. Washington asks you to house the Afghans who worked for
      it.
    stake: "Close ranks, or open a door?"
    answers:
      close:
        title: "Let the alliance answer for you"
        works:
          says: &kabul "The refusal is drafted in Moscow, and applauded in Dushanbe. Washington calls less often."
          narrative: "Kazakhstan followed the alliance in refusing to house America's Afghan staff"
          do: [shift: {independence: me, by: -5}, shift: {stance: [RUS, me], by: 0.6}, shift: {stance: [TJK, me], by: 0.7}]
      open:
        title: "Open Almaty to the airlift"
        works:
          says: "Washington owes you a favour. Moscow and Dushanbe ask who else is on the aircraft."
          narrative: "Kazakhstan opened Almaty to the American airlift from Kabul"
          do: [shift: {independence: me, by: 4}, shift: {stance: [RUS, me], by: -0.4}, shift: {stance: [TJK, me], by: -0.7}]
    leave: {answer: close, says: *kabul}

  a-gift:
    bookmark: two-presidents
    seats: [KAZ]
    since: 2021-02-01
    rate: 0.1
    if: "today < '2021-03-15'"
    place: capital
    speaker: {office: foreign minister}
    title: "The north is called a gift"
    text: >-
      This winter, deputies in Moscow explained on television that your northern provinces were a gift from Russia. The clip
      is still on every telephone in Almaty. People want to know whether their president has seen it.
    stake: "Will you answer Moscow?"
    answers:
      answer:
        title: "Answer in print"
        works:
          says: &a-gift "You write that nobody gave you anything. It is read aloud in schools, and underlined in Moscow."
          narrative: "{leader} publicly rebutted Russian deputies who had called northern Kazakhstan a gift"
          do: [shift: {office: me, by: 3}, shift: {stance: [RUS, me], by: -0.6}]
      ignore:
        title: "Call it a private opinion"
        works:
          says: "Moscow values your maturity. In Almaty they have another word for it."
          narrative: "{leader} let it pass when Russian deputies called northern Kazakhstan a gift"
          do: [shift: {office: me, by: -4}, shift: {stance: [RUS, me], by: 0.8}]
    leave: {answer: answer, says: *a-gift}

  language-patrols:
    bookmark: two-presidents
    seats: [KAZ]
    since: 2021-08-01
    rate: 0.09
    if: "today < '2021-10-15' and not pledge_kept(language) and not pledge_owed(language)"
    place: capital
    speaker: {office: minister}
    title: "The language patrols"
    text: >-
      A blogger walks into shops and films cashiers apologising for their Russian. Moscow's channels show him every evening,
      and its embassy has sent the article of your criminal code under which he should be charged.
    stake: "Who instructs your prosecutors?"
    answers:
      charge:
        title: "Charge him"
        works:
          says: "He is charged under the article suggested. Moscow will have further suggestions."
          narrative: "Kazakhstan, at Moscow's request, charged a blogger who had harassed Russian speakers"
          do: [shift: {independence: me, by: -5}, shift: {stance: [RUS, me], by: 1}]
      return:
        title: "Return the note"
        works:
          says: &language-patrols "You reply that Kazakhstan can read its own code. The evening programmes grow longer."
          narrative: "Kazakhstan rejected Moscow's demand to charge a blogger who had harassed Russian speakers"
          do: [shift: {independence: me, by: 3}, shift: {stance: [RUS, me], by: -0.6}]
    leave: {answer: return, says: *language-patrols}

  the-party:
    bookmark: two-presidents
    seats: [KAZ]
    since: 2021-12-01
    rate: 0.25
    if: "today < '2021-12-15'"
    place: capital
    speaker: {office: minister}
    title: "The first president's party"
    text: >-
      The first president says that he will hand you the party, at some suitable time. You could take him at his word this
      week. The other presidents have known him for decades, and are watching how one treats an old man.
    stake: "How long will you be the second president?"
    answers:
      take:
        title: "Take it now"
        works:
          says: &the-party "The governors begin to return your calls. Two ageing presidents think about their own heirs."
          narrative: "{leader} took the ruling party over from Kazakhstan's first president"
          do: [shift: {office: me, by: 3}, shift: {stance: [BLR, me], by: -0.5}, shift: {stance: [TJK, me], by: -0.5}]
      wait:
        title: "Beg him to stay"
        works:
          says: "You unveil another statue of him. Minsk and Dushanbe are moved, and your own people are not."
          narrative: "{leader} begged Kazakhstan's first president to keep the ruling party"
          do: [shift: {office: me, by: -5}, shift: {stance: [BLR, me], by: 0.8}, shift: {stance: [TJK, me], by: 0.9}]
    leave: {answer: take, says: *the-party}

  oil-strikes:
    bookmark: two-presidents
    seats: [KAZ]
    since: 2021-07-01
    rate: 0.07
    if: "office(me) < 76"
    place: capital
    speaker: {office: minister}
    title: "Strikes in Zhanaozen"
    text: >-
      The oilmen are out again, in the town where the police shot them ten years ago. They do not believe that you can help.
      The contractors belong to the old guard, which has friends in Minsk and Dushanbe.
    stake: "The oilmen, or the owners?"
    answers:
      pay:
        title: "Make the owners pay"
        works:
          says: "Wages rise. The old guard telephones its friends, to say that you give in to crowds."
          narrative: "{leader} made the old guard's contractors pay their striking oilmen more"
          do: [shift: {office: me, by: 3}, shift: {stance: [BLR, me], by: -0.5}, shift: {stance: [TJK, me], by: -0.5}]
      arrest:
        title: "Arrest the organisers"
        works:
          says: &oil-strikes "The pumps start again, and the town remembers. Minsk and Dushanbe find you sound."
          narrative: "Kazakhstan broke a strike of oilmen by arresting its organisers"
          do: [shift: {office: me, by: -5}, shift: {stance: [BLR, me], by: 0.8}, shift: {stance: [TJK, me], by: 0.8}]
    leave: {answer: arrest, says: *oil-strikes}

  the-square:
    bookmark: two-presidents
    seats: [KAZ]
    rate: 0.1
    if: >-
      pledge_kept(reactor) or pledge_kept(data-for-moscow) or pledge_kept(sputnik) or pledge_kept(language) or
      pledge_kept(crimea) or pledge_kept(laboratory)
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
          says: &the-square "You tell them that Kazakhstan is nobody's province. Moscow has it translated."
          narrative: "{leader} told protesters in Almaty that Kazakhstan was nobody's province"
          do: [shift: {office: me, by: 3}, shift: {stance: [RUS, me], by: -0.6}]
      disperse:
        title: "Switch off the internet"
        works:
          says: "The crowd goes home to find out why. Moscow sees that its gains are safe with you."
          narrative: "the government dispersed a protest in Almaty by switching off the internet"
          do: [shift: {office: me, by: -5}, shift: {stance: [RUS, me], by: 1}]
    leave: {answer: speak, says: *the-square}

  repairs:
    bookmark: two-presidents
    seats: [KAZ]
    rate: 0.3
    if: >-
      pledge_broken(reactor) or pledge_broken(data-for-moscow) or pledge_broken(sputnik) or pledge_broken(language) or
      pledge_broken(crimea) or pledge_broken(laboratory)
    place: capital
    speaker: {office: minister of energy}
    title: "Repairs at Novorossiysk"
    text: >-
      Since you broke your word to Moscow, the terminal that loads most of your oil has needed repairs. The engineers cannot
      say for how long. They think that a Russian share in your newest field would speed up the parts.
    stake: "What is Moscow's forgiveness worth?"
    answers:
      share:
        title: "Offer the share"
        works:
          says: "The parts turn up the same afternoon. Moscow now sits on the board of your future."
          narrative: "Kazakhstan gave Russia a share of an oilfield to get its exports moving again"
          do: [shift: {independence: me, by: -7}, shift: {stance: [RUS, me], by: 1.5}]
      caspian:
        title: "Ship it over the Caspian"
        works:
          says: &repairs "You have a second route. The tankers are small and dear, and the pensions pay for them."
          narrative: "Kazakhstan answered Russian obstruction by shipping its oil across the Caspian"
          do: [shift: {office: me, by: -4}, shift: {independence: me, by: 4}]
    leave: {answer: caspian, says: *repairs}

  the-barrier:
    bookmark: two-presidents
    seats: [KAZ]
    rate: 0.3
    if: >-
      pledge_broken(side-with-bishkek) or pledge_broken(winter-fuel) or pledge_broken(lorries) or pledge_broken(kumtor) or
      pledge_broken(kambarata)
    place: capital
    speaker: {office: minister}
    title: "Bishkek turns off the river"
    text: >-
      Since you broke your word, the Kyrgyz have been repairing the sluices on the Talas, and your farmers are worried.
      Bishkek would forget everything for a payment for its water. Dushanbe would enjoy seeing it taught a lesson.
    stake: "Make up, or get even?"
    answers:
      pay:
        title: "Pay for the water"
        works:
          says: "The sluices recover. Your deputies ask whether rain will be next."
          narrative: "Kazakhstan made up with Kyrgyzstan by paying for its water"
          do: [shift: {office: me, by: -6}, shift: {stance: [KGZ, me], by: 2}]
      shut:
        title: "Inspect every Kyrgyz lorry"
        works:
          says: &the-barrier "The queue reaches Bishkek. Dushanbe sends you a crate of lemons."
          narrative: "Kazakhstan answered a Kyrgyz threat to its water by holding up lorries"
          do: [shift: {stance: [KGZ, me], by: -1}, shift: {stance: [TJK, me], by: 1}]
    leave: {answer: shut, says: *the-barrier}

  baikonur:
    bookmark: two-presidents
    seats: [KAZ]
    since: 2021-03-01
    rate: 0.06
    if: "stance(RUS, me) < 2.3"
    place: capital
    speaker: {office: foreign minister}
    title: "A word from Baikonur"
    text: >-
      Russia's space agency has a small request. It wants more of the steppe to drop rocket
      stages on, and no Kazakh inspectors. The herdsmen there have views on rocket fuel.
    stake: "Is there a side door to the Kremlin?"
    answers:
      lease:
        title: "Lease them the steppe"
        works:
          says: "You are asked to a launch, and seated where your predecessor used to sit."
          narrative: "Kazakhstan leased Russia more of the steppe for its falling rocket stages"
          do: [shift: {independence: me, by: -7}, shift: {stance: [RUS, me], by: 1.4}]
      clean:
        title: "Buy out the pastures yourself"
        works:
          says: &baikonur "No new lease is needed, and your inspectors stay. The herdsmen are moved, and say so online."
          narrative: "Kazakhstan bought out the pastures around Baikonur rather than widen Russia's lease"
          do: [shift: {office: me, by: -3}, shift: {independence: me, by: 3}]
    leave: {answer: clean, says: *baikonur}

  the-listeners:
    bookmark: two-presidents
    seats: [KAZ]
    since: 2021-04-01
    rate: 0.04
    if: >-
      pledge_owed(reactor) or pledge_owed(data-for-moscow) or pledge_owed(sputnik) or pledge_owed(language) or
      pledge_owed(crimea) or pledge_owed(laboratory)
    place: capital
    speaker: {office: minister}
    title: "Somebody was listening"
    text: >-
      What you promised Moscow was said in a room with two people in it. The old guard's newspapers have it word for word. You
      could dismiss the general who looks after your telephones, if he agrees to go. Or Moscow could look after them.
    stake: "Who may listen to the president?"
    answers:
      sack:
        title: "Dismiss the general"
        chance: 0.5
        works:
          says: "He goes. All over the capital, officials move your portrait to the middle."
          narrative: "{leader} dismissed the general who had been tapping the presidential telephones"
          do: [shift: {office: me, by: 7}]
        fails:
          says: "The first president declines to countersign. The general sends you his regards, by telephone."
          narrative: "Kazakhstan's first president blocked the dismissal of a general who tapped his successor's telephones"
          do: [shift: {office: me, by: -7}]
      carry:
        title: "Ask Moscow for technicians"
        works:
          says: &the-listeners "The old guard hears nothing more. Moscow hears everything, and is reassured."
          narrative: "{leader} put the presidential telephones into the hands of Russian technicians"
          do: [shift: {independence: me, by: -5}, shift: {stance: [RUS, me], by: 1}]
    leave: {answer: carry, says: *the-listeners}

  a-loan:
    bookmark: two-presidents
    seats: [KAZ]
    rate: 0.09
    if: "independence(me) < 66"
    presumes: "fact(allies)"
    place: capital
    speaker: {office: foreign minister}
    title: "Beijing offers a counterweight"
    text: >-
      China has noticed how much you have signed away, and that none of it went to China. It offers credit enough to make your
      allies polite again. It asks only that the families who picket its consulate, about their relatives in Xinjiang, be sent
      home.
    stake: "What does a second patron cost?"
    answers:
      borrow:
        title: "Take the credit"
        works:
          says: &a-loan "You have somebody to play against Moscow. The grandmothers are carried to a police bus."
          narrative: "Kazakhstan took Chinese credit, and silenced those who protested over Xinjiang"
          do: [shift: {independence: me, by: 6}, shift: {office: me, by: -6}]
      families:
        title: "Receive the families"
        works:
          says: "The country is proud of you. Beijing withdraws the offer, and leaves you to your allies."
          narrative: "{leader} received the families of prisoners in Xinjiang, and lost a Chinese loan"
          do: [shift: {office: me, by: 4}, shift: {independence: me, by: -4}]
    leave: {answer: borrow, says: *a-loan}

  the-list:
    bookmark: two-presidents
    seats: [KAZ]
    rate: 0.04
    if: "motion_passed(watch-list)"
    presumes: "fact(allies)"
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
          narrative: "Kazakhstan signed an allied list of agitators that named eleven of its own journalists"
          do: [shift: {office: me, by: -5}, shift: {stance: [BLR, me], by: 0.8}, shift: {stance: [TJK, me], by: 0.8}]
      strike:
        title: "Strike out your own"
        works:
          says: &the-list "You will choose your own enemies. Minsk and Dushanbe wonder whether you have any."
          narrative: "{leader} struck Kazakh journalists from the allies' list of agitators"
          do: [shift: {independence: me, by: 3}, shift: {stance: [BLR, me], by: -0.5}, shift: {stance: [TJK, me], by: -0.5}]
    leave: {answer: strike, says: *the-list}
