# yaml-language-server: $schema=../scenario.schema.json
# All scenes are invented, and no line is a quotation. A logit or a month of back pay costs about 3 points.
# Two cards come on their dates. Most of the others follow a pledge, a breach or a motion.
# The answers that ministers give roughly cancel out over a game.
cards:
  army-day:
    bookmark: nine-months-pay
    seats: [UNI]
    at: 1993-02-23
    picture: square
    place: capital
    speaker: {office: commander}
    title: "Army Day"
    text: >-
      The officers have come to the wreath-laying with their wives, and the wives with empty saucepans. There is one sum in the
      treasury. It is this quarter's transfer to the two mountain republics.
    stake: "Who goes without?"
    answers:
      army:
        title: "Give it to the army"
        works:
          says: "The saucepans go home. Bishkek and Dushanbe learn how one gets paid."
          narrative: "Gorbachev paid the army with the mountain republics' transfers"
          do:
            - shift: {back_pay: russian-districts, by: -1}
            - shift: {stance: [KGZ, me], by: -0.6}
            - shift: {stance: [TJK, me], by: -0.6}
      south:
        title: "Send it south, as the law says"
        works:
          says: &army-day "You speak on the rule of law. The saucepans can be heard on the recording."
          narrative: "Gorbachev paid the southern transfers, despite a protest by officers' wives"
          do:
            - shift: {office: me, by: -2}
            - shift: {stance: [KGZ, me], by: 0.3}
            - shift: {stance: [TJK, me], by: 0.3}
    leave: {answer: south, says: *army-day}

  old-notes:
    bookmark: nine-months-pay
    seats: [UNI]
    at: 1993-07-26
    picture: market
    place: capital
    speaker: {office: minister}
    title: "Russia changes its money"
    text: >-
      On Saturday Russia's shops stopped taking notes with Lenin on them. The worthless paper is heading for Kazakhstan and
      Uzbekistan by the trainload. You could honour it, with what you had set aside for the army.
    stake: "Is it still the Union's rouble?"
    answers:
      honour:
        title: "Honour the old notes"
        works:
          says: "Two republics are spared a panic. The army is paid in a commemorative stamp."
          narrative: "the Union honoured the banknotes that Russia had cancelled"
          do:
            - shift: {back_pay: russian-districts, by: 1}
            - shift: {stance: [KAZ, me], by: 0.6}
            - shift: {stance: [UZB, me], by: 0.6}
      blame:
        title: "Let them see what Russia is like"
        works:
          says: &old-notes "You are proved right on television. Alma-Ata and Tashkent would have preferred cash."
          narrative: "the Union left the republics to bear Russia's cancellation of the old banknotes"
          do:
            - shift: {office: me, by: 3}
            - shift: {stance: [KAZ, me], by: -0.4}
            - shift: {stance: [UZB, me], by: -0.4}
    leave: {answer: blame, says: *old-notes}

  the-offer:
    bookmark: nine-months-pay
    seats: [UNI]
    since: 1993-04-01
    rate: 0.12
    if: "back_pay(russian-districts) >= 4 and today < '1993-09-15'"
    picture: office
    place: capital
    speaker: {office: envoy}
    title: "An offer from across town"
    text: >-
      Yeltsin's chief of staff has called, by the kitchen entrance. Russia will pay its garrisons for two months. It wants only
      the Union's television tower, and the embassies in the better climates.
    stake: "What is the Union without them?"
    answers:
      sell:
        title: "Take the money"
        works:
          says: "The army eats. The evening news now begins with the other president."
          narrative: "Gorbachev ceded the Union's television to Russia for two months of the army's wages"
          do:
            - shift: {back_pay: russian-districts, by: -2}
            - shift: {independence: me, by: -7}
      refuse:
        title: "Show him the front door"
        works:
          says: &the-offer "The photographers get him on the steps. It is your best day for months."
          narrative: "Gorbachev refused to sell Russia the Union's television"
          do:
            - shift: {office: me, by: 1}
    leave: {answer: refuse, says: *the-offer}

  inspectors:
    bookmark: nine-months-pay
    seats: [UNI]
    since: 1993-03-20
    rate: 0.3
    if: "motion_passed(union-tax) and today < '1993-09-15'"
    picture: office
    place: capital
    speaker: {office: minister}
    title: "The first tax return"
    text: >-
      Your new inspectors have opened the books of Tashkent's cotton trust. It has been exporting a fifth of the crop through a
      kindergarten. The arrears would pay the army for a month. The director is somebody's brother.
    stake: "Is it a tax, or a request?"
    answers:
      collect:
        title: "Collect it"
        works:
          says: "The kindergarten pays. Tashkent had understood that the tax was for others."
          narrative: "the Union collected back taxes from Uzbekistan's cotton trust"
          do:
            - shift: {back_pay: russian-districts, by: -1}
            - shift: {stance: [UZB, me], by: -1}
      close:
        title: "Close the books"
        works:
          says: &inspectors "Tashkent sends melons. Every other taxpayer opens a kindergarten."
          narrative: "the Union dropped a tax case against Uzbekistan's cotton trust"
          do:
            - shift: {independence: me, by: -3}
            - shift: {stance: [UZB, me], by: 0.9}
    leave: {answer: close, says: *inspectors}

  the-oath:
    bookmark: nine-months-pay
    seats: [UNI]
    since: 1993-06-20
    rate: 0.4
    if: "motion_passed(one-army) and today < '1993-09-28'"
    picture: blocks
    place: capital
    speaker: {office: commander}
    title: "A regiment will not swear"
    text: >-
      A regiment at Vitebsk has refused the new oath. Its men say that they will serve Belarus, where their mothers are. The
      general staff wants a court martial. Minsk wants it not to have happened.
    stake: "One army, or nearly one?"
    answers:
      try:
        title: "Try the colonel"
        works:
          says: "The other regiments swear promptly. Minsk names a street after him."
          narrative: "a Belarusian colonel was tried for refusing the Union's oath"
          do:
            - shift: {independence: me, by: 3}
            - shift: {stance: [BLR, me], by: -1}
      mumble:
        title: "Let them mumble it"
        works:
          says: &the-oath "The oath is taken, in a manner of speaking. Minsk is obliged to you."
          narrative: "a Belarusian regiment's refusal of the Union's oath was hushed up"
          do:
            - shift: {independence: me, by: -3}
            - shift: {stance: [BLR, me], by: 0.9}
    leave: {answer: mumble, says: *the-oath}

  wives:
    bookmark: nine-months-pay
    seats: [UNI]
    since: 1993-03-25
    rate: 0.3
    if: "(pledge_kept(chernobyl) or pledge_kept(bread) or pledge_kept(test-site)) and today < '1993-09-28'"
    picture: airfield
    place: capital
    speaker: {office: commander}
    title: "The wives on the runway"
    text: >-
      The officers at Ryazan have found out where their wages went. Their wives are sitting on the runway with the children, and
      will move when you have come to explain it. The republics will be listening to what you say.
    stake: "Whose fault is it?"
    answers:
      blame:
        title: "Say that the republics made you"
        works:
          says: "The wives cheer, and go in. Your words reach three capitals before you reach Moscow."
          narrative: "Gorbachev blamed the republics for the army's missing wages"
          do:
            - shift: {office: me, by: 4}
            - shift: {stance: [BLR, me], by: -0.5}
            - shift: {stance: [KAZ, me], by: -0.5}
            - shift: {stance: [TJK, me], by: -0.5}
      own:
        title: "Say that you would do it again"
        works:
          says: &wives "You are hit by a boiled potato. In three capitals it is thought to suit you."
          narrative: "Gorbachev told officers' wives that the republics had needed their wages more"
          do:
            - shift: {office: me, by: -4}
            - shift: {stance: [BLR, me], by: 0.4}
            - shift: {stance: [KAZ, me], by: 0.4}
            - shift: {stance: [TJK, me], by: 0.4}
    leave: {answer: own, says: *wives}

  lame-duck:
    bookmark: nine-months-pay
    seats: [UNI]
    since: 1993-06-10
    rate: 0.35
    if: "(pledge_kept(rotation) or pledge_kept(deputy)) and today < '1993-09-28'"
    picture: hall
    place: capital
    speaker: {office: chief of staff}
    title: "The heir's anteroom"
    text: >-
      Since you settled the succession, your anteroom has been empty. The three small republics fear a Union run by one of their
      large neighbours. They ask for a veto on whatever your successor does.
    stake: "Will you tie the next man's hands?"
    answers:
      tie:
        title: "Give them the veto"
        works:
          says: "The small republics are reassured. Your successor will inherit a very fine pen."
          narrative: "Gorbachev gave the small republics a veto over his successor"
          do:
            - shift: {independence: me, by: -5}
            - shift: {stance: [BLR, me], by: 0.5}
            - shift: {stance: [KGZ, me], by: 0.6}
            - shift: {stance: [TJK, me], by: 0.6}
      keep:
        title: "Leave the office whole"
        works:
          says: &lame-duck "You defend the presidency for somebody else. People are surprised that you still can."
          narrative: "Gorbachev denied the small republics a veto over his successor"
          do:
            - shift: {office: me, by: 2}
            - shift: {stance: [KGZ, me], by: -0.4}
            - shift: {stance: [TJK, me], by: -0.4}
    leave: {answer: keep, says: *lame-duck}

  amends:
    bookmark: nine-months-pay
    seats: [UNI]
    since: 1993-04-10
    rate: 0.3
    if: >-
      (pledge_broken(rotation) or pledge_broken(tengiz) or pledge_broken(test-site) or pledge_broken(second-key)) and today <
      '1993-09-28'
    picture: hall
    place: capital
    speaker: {office: foreign minister}
    title: "Alma-Ata has a new plan"
    text: >-
      Since you broke your word, Alma-Ata has been circulating a plan for a Eurasian union. It is exactly like yours, without
      the post of president. You could still be seen to have thought of it together.
    stake: "Will you praise your own abolition?"
    answers:
      praise:
        title: "Write the preface"
        works:
          says: "You call it a valuable contribution. Alma-Ata prints that on the cover."
          narrative: "Gorbachev endorsed a Kazakh plan for a union without a president"
          do:
            - shift: {independence: me, by: -4}
            - shift: {stance: [KAZ, me], by: 1.3}
      mock:
        title: "Ask who would pay for it"
        works:
          says: &amends "It gets a laugh in Moscow, where few things do."
          narrative: "Gorbachev ridiculed a Kazakh plan for a union without a president"
          do:
            - shift: {office: me, by: 2}
            - shift: {stance: [KAZ, me], by: -0.6}
    leave: {answer: mock, says: *amends}

  auction:
    bookmark: nine-months-pay
    seats: [UNI]
    since: 1993-05-10
    rate: 0.3
    if: "(pledge_kept(turkestan) or pledge_kept(division)) and today < '1993-09-28'"
    picture: blocks
    place: capital
    speaker: {office: commander}
    title: "Officers without a country"
    text: >-
      The Russian officers of the garrison that you gave away have been asked to pass a language test by Friday. They are
      arriving at the Kazan station with their furniture. Tashkent and Dushanbe both say that it is a local matter.
    stake: "Are they still your men?"
    answers:
      protest:
        title: "Protest, and meet the train"
        works:
          says: "You carry a colonel's standard lamp. The south dislikes the photograph."
          narrative: "Gorbachev protested at the dismissal of Russian officers in the south"
          do:
            - shift: {office: me, by: 4}
            - shift: {stance: [UZB, me], by: -0.7}
            - shift: {stance: [TJK, me], by: -0.6}
      silent:
        title: "Respect local customs"
        works:
          says: &auction "The south values your tact. The officers camp at the station, where everyone sees them."
          narrative: "Gorbachev kept silent on the dismissal of Russian officers in the south"
          do:
            - shift: {office: me, by: -3}
            - shift: {stance: [UZB, me], by: 0.5}
            - shift: {stance: [TJK, me], by: 0.5}
    leave: {answer: silent, says: *auction}

  the-fleet:
    bookmark: nine-months-pay
    seats: [UNI]
    since: 1993-03-15
    rate: 0.1
    if: "today < '1993-09-15'"
    picture: harbour
    place: capital
    speaker: {office: minister}
    title: "A buyer for the cruiser"
    text: >-
      A company from Macao will buy an unfinished aircraft carrier, for use as a casino. It offers a month of the army's wages.
      The admirals say that they would rather be shot, and some of them have said by whom.
    stake: "What is not for sale?"
    answers:
      sell:
        title: "Sell it"
        works:
          says: "It is towed away at night. The infantry is paid, and despises you on a full stomach."
          narrative: "the Union sold an unfinished aircraft carrier to pay its soldiers"
          do:
            - shift: {back_pay: russian-districts, by: -1}
            - shift: {office: me, by: -3}
      keep:
        title: "Let it rust under the flag"
        works:
          says: &the-fleet "The admirals drink your health. Minsk had been promised the order for its fittings."
          narrative: "the Union refused to sell an unfinished aircraft carrier"
          do:
            - shift: {office: me, by: 2}
            - shift: {stance: [BLR, me], by: -0.4}
    leave: {answer: keep, says: *the-fleet}
