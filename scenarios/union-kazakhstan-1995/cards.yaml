# yaml-language-server: $schema=../scenario.schema.json
# All scenes are invented, and no line is a quotation. A logit or a month of back pay costs about 3 points.
# Two cards come on their dates. Most of the others follow a pledge, a breach or a motion.
# The answers that ministers give roughly cancel out over a game.
cards:
  victory-day:
    bookmark: the-north
    seats: [KAZ]
    at: 1995-05-10
    picture: square
    place: capital
    speaker: {office: minister}
    title: "An extra column"
    text: >-
      At yesterday's victory parade in Petropavl, four hundred Cossacks marched behind the veterans, with sabres that they call
      theatrical. Your police chief has their names. So has Russian television.
    stake: "Is it folklore?"
    answers:
      arrest:
        title: "Arrest the front rank"
        works:
          says: "The south is delighted. In two Slav capitals there are vigils, with candles."
          narrative: "Kazakhstan arrested Cossacks who had paraded under arms"
          do:
            - shift: {office: me, by: 4}
            - shift: {stance: [RUS, me], by: -0.7}
            - shift: {stance: [BLR, me], by: -0.5}
      grant:
        title: "Give them a grant for dancing"
        works:
          says: &victory-day "Russia admires your patience. The Cossacks buy a lorry with it."
          narrative: "Kazakhstan treated an armed Cossack parade as folklore"
          do:
            - shift: {office: me, by: -3}
            - shift: {stance: [RUS, me], by: 0.6}
            - shift: {stance: [BLR, me], by: 0.3}
    leave: {answer: grant, says: *victory-day}

  the-capital:
    bookmark: the-north
    seats: [KAZ]
    at: 1995-07-06
    picture: steppe
    place: capital
    speaker: {office: chief of staff}
    title: "A capital in the north"
    text: >-
      Your planners have an idea: move the capital to Akmola, among the Russians, and dare them to secede with the government
      inside. It has mosquitoes in summer and forty degrees of frost. Your southern neighbours would be a long way off.
    stake: "Will you go and live there?"
    answers:
      move:
        title: "Announce the move"
        works:
          says: "Nobody can now think that you would give up the north. Your officials weep openly."
          narrative: "Kazakhstan announced that its capital would move north to Akmola"
          do:
            - shift: {office: me, by: -4}
            - shift: {independence: me, by: 6}
            - shift: {stance: [KGZ, me], by: -0.5}
      stay:
        title: "Stay among the apple trees"
        works:
          says: &the-capital "The government is grateful. The Kremlin wonders how much you want the place."
          narrative: "Kazakhstan shelved a plan to move its capital north"
          do:
            - shift: {office: me, by: 3}
            - shift: {stance: [UNI, me], by: -0.4}
    leave: {answer: stay, says: *the-capital}

  the-armoury:
    bookmark: the-north
    seats: [KAZ]
    since: 1995-04-01
    rate: 0.14
    if: "back_pay(steppe-army) >= 3 and today < '1995-10-09'"
    picture: border
    place: capital
    speaker: {office: commander}
    title: "The quartermaster's price"
    text: >-
      An unpaid quartermaster of the 40th Army has had an offer for his rifles, and thought it right to let you bid. Two months'
      wages for the army would close the shop. The only cash in the country is the pension fund.
    stake: "Soldiers, or pensioners?"
    answers:
      pay:
        title: "Pay the army yourself"
        works:
          says: "The garrison drinks your health. The pensioners block the avenue, slowly."
          narrative: "Kazakhstan paid the 40th Army out of its pension fund"
          do:
            - shift: {back_pay: steppe-army, by: -2}
            - shift: {office: me, by: -6}
      report:
        title: "Report him to the Kremlin"
        works:
          says: &the-armoury "He is reprimanded by post. The Kremlin likes to be treated as the employer."
          narrative: "Kazakhstan reported to the Kremlin that the 40th Army was selling its rifles"
          do:
            - shift: {stance: [UNI, me], by: 0.2}
    leave: {answer: report, says: *the-armoury}

  surveyors:
    bookmark: the-north
    seats: [KAZ]
    since: 1995-02-01
    rate: 0.2
    if: "fired(chinese-advance) and today < '1995-10-09'"
    picture: pipes
    place: capital
    speaker: {office: foreign minister}
    title: "Chinese surveyors"
    text: >-
      The men who are pegging out your pipeline have been photographed forty kilometres from its route, near a Union radar.
      Beijing says that they were looking at tulips. Both governments in Moscow want them sent home.
    stake: "Whose guests are they?"
    answers:
      expel:
        title: "Send them home"
        works:
          says: "Moscow is soothed, twice. Beijing adds a point to the interest."
          narrative: "Kazakhstan expelled Chinese surveyors at Moscow's request"
          do:
            - shift: {independence: me, by: -4}
            - shift: {stance: [UNI, me], by: 0.4}
            - shift: {stance: [RUS, me], by: 0.6}
      tulips:
        title: "Praise the tulips"
        works:
          says: &surveyors "The pegs go on eastwards. The radar is turned a little, to watch you."
          narrative: "Kazakhstan refused to expel Chinese surveyors"
          do:
            - shift: {independence: me, by: 3}
            - shift: {stance: [UNI, me], by: -0.3}
            - shift: {stance: [RUS, me], by: -0.4}
    leave: {answer: tulips, says: *surveyors}

  whose-turn:
    bookmark: the-north
    seats: [KAZ]
    since: 1995-03-20
    rate: 0.3
    if: "motion_passed(rotation) and today < '1995-10-09'"
    picture: hall
    place: capital
    speaker: {office: foreign minister}
    title: "Who goes first?"
    text: >-
      The presidency will rotate, but nobody has said from where. By the Russian alphabet Belarus is first, and by population
      Uzbekistan comes before you. Your own newspapers have already described your study in the Kremlin.
    stake: "Can you wait?"
    answers:
      wait:
        title: "Offer to go last"
        works:
          says: "Two presidents call you a statesman. At home they work out how old you will be."
          narrative: "Kazakhstan offered to take the last turn in the presidency"
          do:
            - shift: {office: me, by: -4}
            - shift: {stance: [BLR, me], by: 0.7}
            - shift: {stance: [UZB, me], by: 0.7}
      first:
        title: "Remind them whose idea it was"
        works:
          says: &whose-turn "Your people like it. The others recall that you have always been like this."
          narrative: "Kazakhstan claimed the first turn in the presidency"
          do:
            - shift: {office: me, by: 3}
            - shift: {stance: [BLR, me], by: -0.5}
            - shift: {stance: [UZB, me], by: -0.5}
    leave: {answer: first, says: *whose-turn}

  december-veterans:
    bookmark: the-north
    seats: [KAZ]
    since: 1995-04-15
    rate: 0.35
    if: "(pledge_kept(language) or pledge_kept(two-passports) or pledge_kept(test-site)) and today < '1995-10-09'"
    picture: square
    place: capital
    speaker: {office: minister}
    title: "The other square"
    text: >-
      Those who stood against Moscow's troops in December 1986 are back on the same square. They say that you have given the
      Russians everything but the country, and that the Cossacks have only to ask.
    stake: "Which crowd do you fear more?"
    answers:
      join:
        title: "Go out and speak Kazakh to them"
        works:
          says: "They carry you round the square. Moscow has the speech translated, unkindly."
          narrative: "Kazakhstan's president joined a rally against his own concessions"
          do:
            - shift: {office: me, by: 5}
            - shift: {stance: [UNI, me], by: -0.4}
            - shift: {stance: [RUS, me], by: -0.7}
      clear:
        title: "Have the square washed"
        works:
          says: &december-veterans "It is done with fire engines, as it was then. Moscow finds you even-handed."
          narrative: "Kazakhstan dispersed a rally against its concessions"
          do:
            - shift: {office: me, by: -4}
            - shift: {stance: [UNI, me], by: 0.3}
            - shift: {stance: [RUS, me], by: 0.5}
    leave: {answer: clear, says: *december-veterans}

  blackout:
    bookmark: the-north
    seats: [KAZ]
    since: 1995-04-01
    rate: 0.35
    if: "(pledge_broken(north-pipe) or pledge_broken(two-passports) or pledge_broken(rebate)) and today < '1995-10-09'"
    picture: office
    place: capital
    speaker: {office: minister}
    title: "The lights go out"
    text: >-
      Since you broke your word, Russia has discovered that your north owes it for electricity. Three provinces are dark. The
      ataman is handing out candles with his portrait on the box. Russia would take a power station in settlement.
    stake: "What will you pay for light?"
    answers:
      cede:
        title: "Give it Ekibastuz"
        works:
          says: "The lights come on. You now buy your own coal back as current."
          narrative: "Kazakhstan ceded a power station to Russia to end a blackout"
          do:
            - shift: {independence: me, by: -5}
            - shift: {stance: [RUS, me], by: 1.5}
      dark:
        title: "Sit it out"
        works:
          says: &blackout "You are filmed signing decrees by a paraffin lamp. It plays well where there is television."
          narrative: "Kazakhstan sat out a Russian power cut in its north"
          do:
            - shift: {independence: me, by: 2}
            - shift: {office: me, by: -2}
    leave: {answer: dark, says: *blackout}

  mushrooms:
    bookmark: the-north
    seats: [KAZ]
    since: 1995-05-05
    rate: 0.35
    if: >-
      (pledge_kept(combines) or pledge_kept(manas) or pledge_kept(your-transfer) or pledge_kept(clinics)) and today < '1995-10-09'
    picture: steppe
    place: capital
    speaker: {office: commander}
    title: "The army goes harvesting"
    text: >-
      The 40th Army knows where its money went. Its general has hired out two regiments to the northern farms, for food. The
      farms belong to Cossacks, and the men are getting on very well. Bishkek and Dushanbe could repay you early.
    stake: "Will you dun your friends?"
    answers:
      dun:
        title: "Call in the old debts"
        works:
          says: "The regiments go back to barracks. Two poor neighbours sell something to pay you."
          narrative: "Kazakhstan called in its neighbours' debts to pay the 40th Army"
          do:
            - shift: {back_pay: steppe-army, by: -1}
            - shift: {stance: [KGZ, me], by: -0.6}
            - shift: {stance: [TJK, me], by: -0.6}
      leave:
        title: "Call it help with the harvest"
        works:
          says: &mushrooms "The neighbours bless you. There are several weddings in the north."
          narrative: "Kazakhstan let unpaid regiments work on Cossack farms"
          do:
            - shift: {office: me, by: -2}
            - shift: {stance: [KGZ, me], by: 0.3}
            - shift: {stance: [TJK, me], by: 0.3}
    leave: {answer: leave, says: *mushrooms}

  coffins:
    bookmark: the-north
    seats: [KAZ]
    since: 1995-04-20
    rate: 0.4
    if: "pledge_kept(battalion) and today < '1995-10-09'"
    picture: airfield
    place: capital
    speaker: {office: commander}
    title: "Seventeen coffins"
    text: >-
      Your battalion has been caught in a gorge above the Panj. The mothers are at the airport, and so is the opposition.
      Dushanbe's guides had gone home an hour before the shooting, and it would prefer that not to be mentioned.
    stake: "What do you say at the airport?"
    answers:
      truth:
        title: "Mention the guides"
        works:
          says: "The mothers have somebody to blame. Dushanbe had thought you a friend."
          narrative: "Kazakhstan blamed Tajik guides for the ambush of its battalion"
          do:
            - shift: {office: me, by: 3}
            - shift: {stance: [TJK, me], by: -1}
      union:
        title: "Say that they fell for the Union"
        works:
          says: &coffins "The mothers turn their backs. The Kremlin and Dushanbe will remember it."
          narrative: "Kazakhstan honoured its dead on the Panj as soldiers of the Union"
          do:
            - shift: {office: me, by: -4}
            - shift: {stance: [UNI, me], by: 0.4}
            - shift: {stance: [TJK, me], by: 0.6}
    leave: {answer: union, says: *coffins}

  the-writer:
    bookmark: the-north
    seats: [KAZ]
    since: 1995-02-20
    rate: 0.1
    if: "today < '1995-09-15'"
    picture: square
    place: capital
    speaker: {office: foreign minister}
    title: "A great writer's advice"
    text: >-
      A great Russian writer has explained in a pamphlet that your north is southern Siberia. It has sold nine million copies.
      Your students want to burn it outside the Russian mission, and have asked the ministry for paraffin.
    stake: "How does one review it?"
    answers:
      burn:
        title: "Let them have the paraffin"
        works:
          says: "It burns well. The southern republics, which are also in it, warm their hands."
          narrative: "Kazakhstan let students burn a pamphlet that claimed its north for Russia"
          do:
            - shift: {office: me, by: 2}
            - shift: {stance: [RUS, me], by: -0.9}
            - shift: {stance: [UZB, me], by: 0.4}
      invite:
        title: "Invite him to see for himself"
        works:
          says: &the-writer "He declines, as he knows already. Russia's government thinks it well played."
          narrative: "Kazakhstan invited a Russian writer who had claimed its north to visit it"
          do:
            - shift: {stance: [RUS, me], by: 0.4}
            - shift: {office: me, by: -1}
    leave: {answer: invite, says: *the-writer}
