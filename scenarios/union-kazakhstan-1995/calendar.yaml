# yaml-language-server: $schema=../scenario.schema.json
# Everything here is invented. The members speak as governments, and no line is a quotation.
calendar:
  state: KAZ
  opens: 1995-01-16
  office: 92
  independence: 72
  rival: {name: "The Soyuz bloc"}
  crisis:
    event: northern-rising
    title: "The north rises in October"
    ruling: "call it foreign meddling"
    until: 1995-12-04
  acts:
    - {visits: [1995-01-16, 1995-02-13], summit: {day: 1995-03-15, title: "The Minsk summit"}}
    - {visits: [1995-04-17, 1995-05-15], summit: {day: 1995-06-21, title: "The Issyk-Kul summit"}}
    - {visits: [1995-07-10, 1995-08-07], summit: {day: 1995-10-04, title: "The Orenburg summit"}}
  abroad:
    to: CHN
    title: "Fly to Beijing"
    text: "Talk of a pipeline. Your first visit earns a month's pay for the 40th Army."
  last_night: >-
    The harvest is in, and the grain lorries are coming back from Omsk riding low. In Petropavl somebody has set the station
    clock to Moscow time. It will be tomorrow. You have time for two telephone calls.
  allies:
    UNI:
      lean: 1.7
      picture: blocks
      sways: BLR
      line: "We sent troops to Tbilisi, Baku and Vilnius. Ask us which of them thanked us."
      hopeful: "A process has begun between us. We must now deepen it."
      friend: "You are the one republic that treats the Union as a fact."
      betrayed: "We have been let down by closer friends than you. Not by many."
      phone:
        title: "Direct rule in the north"
        narrative: "to accept direct rule in its north"
        text: >-
          We must look at this in all its complexity. Troops, yes, perhaps. But under a governor from the centre, for a
          transitional period. It is too early to say to what.
        bill: {independence: 13}
        paid: "Five of your provinces get a viceroy. He asks about the schools for his grandchildren."
        favour: "The Kremlin agrees in under an hour, and then explains it to Minsk for two."
    RUS:
      lean: 0.4
      picture: pipes
      sways: TJK
      line: "Call them Transnistrians if you like. Our voters will see Russians being shot."
      hopeful: "Give us something to show the voters, and we may start searching the trains."
      friend: "If borders start moving, Kazan will want one. We prefer you where you are."
      betrayed: "We cannot be expected to search every train from Tiraspol."
      phone:
        title: "A quarter of Tengiz"
        narrative: "to cede a quarter of the Tengiz oilfield"
        text: >-
          The border can be closed by morning. It is seven thousand kilometres long, so that is a considerable service. Our
          oilmen have worked out how considerable.
        bill: {office: 2, independence: 10}
        paid: "A firm that was founded on Friday now owns a quarter of your future."
        favour: "Russia discovers that it has a border, and reminds Dushanbe who guards its own."
    BLR:
      lean: 0.2
      picture: steppe
      sways: RUS
      line: "Half of your virgin lands were ploughed by our uncles. Which side are they on?"
      hopeful: "We have written to the uncles that you seem a serious person."
      friend: "The uncles say that you keep your word. They also ask for sausage."
      betrayed: "The uncles told us so."
      phone:
        title: "An amnesty, signed in advance"
        narrative: "to pardon the rebels in advance"
        text: >-
          Some of those fools will have our surnames. We can vote to stop them, but not to hang them. Sign the pardon tonight,
          and leave the names blank.
        bill: {office: 8}
        paid: "You pardon a rising that has not begun. Your own police hear of it first."
        favour: "Minsk will vote with you, and tells Russia so as one Slav to another."
    UZB:
      lean: -0.1
      picture: market
      sways: KGZ
      line: "A smaller Kazakhstan would be a tragedy. We would be the largest mourner."
      hopeful: "It is pleasant to be visited by the leader of Central Asia. Do tell him so."
      friend: "Better a boastful neighbour than Cossacks on the Syr Darya."
      betrayed: "Nomads. One makes an agreement, and in the morning the tent has gone."
      phone:
        title: "Two cotton districts"
        narrative: "to cede two cotton districts"
        text: >-
          Since you are reviewing your borders, there are two districts near Shymkent that were lent to you in 1971. It would
          look better if they came back before the trouble.
        bill: {office: 7, independence: 2}
        paid: "To keep your north, you begin by giving away some of your south."
        favour: "Tashkent enjoys being needed. It mentions the winter's gas to Bishkek."
    KGZ:
      lean: -1.0
      picture: lake
      sways: UZB
      line: "We have Russians too, and they mend our power stations. Please do not upset them."
      hopeful: "Between kin a promise needs no paper. We have kept a copy."
      friend: "When your yurt is on fire, ours is downwind. We shall bring a bucket."
      betrayed: "We have the same proverbs as you. We know which one this is."
      phone:
        title: "Return the lake's sanatoria"
        narrative: "to return the sanatoria on Issyk-Kul"
        text: >-
          Of course, of course. It is only that your ministers own the best four beaches on our lake, and our deputies have to
          bathe next to the cement works.
        bill: {office: 7}
        paid: "On the eve of a war, your whole cabinet loses its summer holidays."
        favour: "Bishkek is already looking for its boots, and tells Tashkent that it would be noticed."
    TJK:
      lean: -0.2
      picture: pass
      sways: UNI
      line: "Only one province in revolt? We congratulate you."
      hopeful: "We are promised many things. Yours came with a date, which is new."
      friend: "We have men who have done this before. They need only warmer coats."
      betrayed: "You will find that one can govern quite well with half a country."
      phone:
        title: "Take in its refugees"
        narrative: "to take in Tajik refugees"
        text: >-
          You are about to have a great many empty houses in the north. We have sixty thousand people in tents. We merely put
          the two facts side by side.
        bill: {office: 7}
        paid: "The first train is announced. The ataman has the timetable printed as a leaflet."
        favour: "Dushanbe tells the Kremlin how these things go on if nobody comes."
  motions:
    rotation:
      title: "The presidency goes round"
      narrative: "to let the presidency rotate"
      text: "Four small republics would each get a turn"
      ease: 1.0
      interests: {BLR: 1.0, UZB: 1.0, KGZ: 1.0, TJK: 1.0, UNI: -0.4}
      passed: "Each will have two years in the Kremlin. Each now cares whether the Union lasts."
    union-tax:
      title: "A Union tax on fuel"
      narrative: "to levy a Union tax on fuel"
      text: "The deficit falls by 20 million a month"
      acts: [1, 2]
      ease: 1.0
      interests: {UNI: 1.2, TJK: 0.8, RUS: -0.4}
      bill: {office: 4}
      passed: "The Kremlin has an income of its own. Your drivers know whose idea it was."
    one-army:
      title: "One army, under the council"
      narrative: "to put one army under the council"
      text: "Only the Kremlin could veto troops alone"
      acts: [2, 3]
      ease: 1.0
      dissent: 1
      stance: -0.6
      bill: {independence: 6}
      passed: "No single republic can now stop the army. That includes you."
    borders:
      title: "The borders of 1991 are final"
      narrative: "to declare the borders of 1991 final"
      text: "Everybody has a north of some kind"
      ease: 1.0
      stance: 0.7
      bill: {office: 2}
      passed: "All sign, thinking of their own minorities. Your poets give up Orenburg."
    one-passport:
      title: "One passport for the Union"
      narrative: "to issue one passport for the Union"
      text: "No Russian would be living abroad"
      ease: 1.0
      interests: {RUS: 2.0, BLR: 1.6}
      bill: {independence: 5}
      passed: "Your new passports are pulped. They had a very fine eagle."
    canal-fund:
      title: "A fund for the Aral Sea"
      narrative: "to set up a fund for the Aral Sea"
      text: "The south would spend it, and you would fill it"
      ease: 1.0
      interests: {UZB: 1.8, KGZ: 1.2, TJK: 1.2}
      bill: {office: 4}
      passed: "The fund opens three offices, each with a fountain."
    night-duty:
      title: "A council that can meet by night"
      narrative: "to let the council meet by night"
      text: "Somebody must be sober in each capital"
      ease: 1.4
      strengthens_phone: 0.4
      passed: "Seven duty officers are appointed, and given the presidents' real numbers."
    no-private-armies:
      title: "No party money from state factories"
      narrative: "to bar state factories from funding parties"
      text: "Your Russians will take it personally"
      acts: [1, 2]
      ease: 1.0
      weakens_rival: 0.35
      bill: {office: 4}
      passed: "The bloc's directors must now be generous with their own money."
    observers:
      title: "Union observers in the north"
      narrative: "to send observers to northern Kazakhstan"
      text: "They would see that nobody is fleeing"
      ease: 1.4
      stance: 0.2
      bill: {independence: 6}
      passed: "The observers find the refugees at home, having lunch."
      plot:
        title: "A train of refugees"
        text: "The bloc has hired a train, and grandmothers to weep in it at the stations of two capitals."
        targets: [RUS, BLR]
        succeeded: "The train is on every news programme. One grandmother is on three of them."
    officers:
      title: "Officers stay out of politics"
      narrative: "to bar officers from politics"
      text: "The Kremlin has had two lessons in this"
      ease: 1.4
      stance: 0.2
      bill: {office: 5}
      passed: "The letter is found in a safe, and its author in a new post in Chukotka."
      plot:
        title: "A letter from forty colonels"
        text: "The bloc is collecting officers' signatures. They will tell the Kremlin that they would not march."
        targets: [UNI]
        succeeded: "The Kremlin dislikes giving orders that may not be obeyed. It has tried it."
    railways:
      title: "Union guards on the railways"
      narrative: "to put Union guards on the railways"
      text: "Every line to the south crosses your north"
      ease: 1.4
      stance: 0.2
      bill: {independence: 5}
      passed: "The pickets find a sentry on each set of points, and go fishing."
      plot:
        title: "Pickets on the grain line"
        text: "Cossacks will stop the mountain republics' grain, and let it go to those who stay neutral."
        targets: [KGZ, TJK]
        succeeded: "Two republics learn who really decides whether they eat."
    one-atlas:
      title: "One atlas for the Union's schools"
      narrative: "to withdraw all maps but the Union's"
      text: "Other maps would be withdrawn"
      acts: [2, 3]
      ease: 1.4
      stance: 0.2
      bill: {office: 5}
      passed: "The bloc's edition is seized. It turns out to have Australia upside down."
      plot:
        title: "A map with something for all"
        text: "The bloc has drawn your country in three colours. It is showing your southern neighbours theirs."
        targets: [UZB, KGZ]
        succeeded: "Both call it outrageous. Both ask whether they may keep the copy."
  asks:
    contribution:
      holder: UNI
      title: "A larger contribution"
      narrative: "to raise its contribution"
      text: >-
        You ask why the 40th Army is not paid. It is a fair question, and we put it back to you. Fifteen million more a month,
        and most of it would come straight home in the soldiers' pockets.
      bill: {office: 16}
      occasions:
        - day: 1995-04-03
          text: >-
            The Union's finance minister has come to Alma-Ata by ordinary train, to make a point. Your miners in Karaganda have
            not been paid either, and have come to meet it.
        - day: 1995-08-14
          text: >-
            The Kremlin has put your fifteen million into the budget, and has spent it. It now asks, as a formality, for the
            money.
      kept: "The money goes to Moscow. Your teachers are paid in vodka, by the crate."
      broken: "You offer wheat instead. The Kremlin has nowhere to put it."
      taken: "The bloc votes the Kremlin's budget through"
      do: [{shift: {contribution: [KAZ, union], by: 15}}]
    oil-duty:
      holder: UNI
      thing: oil
      title: "The duties on Tengiz"
      narrative: "to give the Union the duties on its oil"
      text: >-
        The whole country drilled that field, and the whole country put out the fire. It burned for four hundred days. We do not
        say that it is ours. We say that it is common.
      bill: {office: 4, independence: 17}
      occasions:
        - day: 1995-05-29
          text: >-
            Two Union inspectors have arrived at Tengiz with a meter. The Americans who run the field ask whether they should
            let them attach it.
        - day: 1995-09-11
          text: >-
            The Union's parliament is about to vote on oil duties. The Kremlin has told it that you will speak in favour, and
            has had the speech typed.
      kept: "The meter turns for Moscow. Some of it reaches the garrison."
      broken: "The meter is found to be of the wrong thread."
      taken: "The bloc tables the Kremlin's oil duty"
      do: [{set: {variable: resources-clause, to: 2}}, {shift: {revenue: union, by: 20}}]
    second-term:
      holder: UNI
      thing: vote
      title: "Your vote for a second term"
      narrative: "to back a second term for the Union's president"
      text: >-
        The president does not cling to office. He merely feels that the reforms are at a decisive stage, as they have been
        since 1985. It would come best from you, since you want the job.
      bill: {office: 6}
      offends: RUS
      occasions:
        - day: 1995-06-12
          text: >-
            It is Russia's national day, and the Kremlin would like it spoiled. It has booked you ten minutes of television in
            which to call for continuity.
        - day: 1995-09-25
          text: >-
            Nominations close on Friday. So far the president has been proposed by a collective farm and by his own foundation.
            He is waiting by the telephone.
      kept: "You call him irreplaceable. Russia's president had been hoping to replace him."
      broken: "You say that it is for history to judge. He asks when it sits."
      taken: "The bloc drops its motion to impeach"
    test-site:
      holder: UNI
      title: "One more test at Semipalatinsk"
      narrative: "to allow one more nuclear test"
      text: >-
        When you closed the test site, there was a device already down the shaft. The physicists say that the safest way to
        remove it is to set it off. They would naturally take readings.
      bill: {office: 18}
      occasions:
        - day: 1995-05-31
          text: >-
            The cables are laid on Degelen mountain. Two million of your citizens once signed against this, and the first
            signature was yours.
        - day: 1995-08-29
          text: "Four years ago today you closed the test site. The Kremlin had not noticed the date, and asks only for the key."
      kept: "The crockery rattles in Semipalatinsk. Everybody there knows what it is."
      broken: "The shaft is filled with concrete. The physicists send a wreath."
      taken: "The bloc finds money for Novaya Zemlya"
    north-pipe:
      holder: RUS
      thing: oil
      title: "Your oil goes north, for good"
      narrative: "to export its oil only through Russia"
      text: >-
        There is a perfectly good pipe to Samara. We cannot think why you keep looking at China. A country with one pipe has one
        friend, and that is so much simpler.
      bill: {independence: 19}
      occasions:
        - day: 1995-04-24
          text: >-
            Russia has found too much sulphur in your oil, and closed the valve. Its chemists think that a contract for forty
            years would remove the sulphur.
        - day: 1995-09-18
          text: "The contract for the northern route is on your desk. Clause nine forbids you to own, plan or depict any other."
      kept: "There will be one valve, and it will be in Samara. The Union gets a fee."
      broken: "You speak of many vectors. The sulphur gets worse."
      taken: "The bloc stops the credit for other pipelines"
      do: [{shift: {revenue: union, by: 10}}]
    two-passports:
      holder: RUS
      title: "Russian passports for the north"
      narrative: "to allow Russian passports in its north"
      text: >-
        Six million of your people would feel calmer with a second passport. They would keep it in a drawer. We should hardly
        ever need to protect them.
      bill: {office: 7, independence: 10}
      occasions:
        - day: 1995-03-27
          text: >-
            A Russian consul has arrived in Petropavl with eleven crates of blank forms. The queue formed before he had found an
            office.
        - day: 1995-08-30
          text: >-
            Your new constitution goes to the voters today. Russia has noticed that it allows one citizenship, and assumes that
            this is a misprint.
      kept: "The north has two passports. It shows yours at the clinic."
      broken: "You answer that a man has one mother. Russia says that it knows which."
      taken: "The bloc backs Russia's citizenship law"
    rebate:
      holder: RUS
      thing: vote
      title: "Your vote for Russia's rebate"
      narrative: "to vote for a cut in Russia's contribution"
      text: >-
        We pay three fifths of this Union and get one chair. We want twenty million a month back. It will come off the end of
        the payroll, wherever that is. Oh, is it?
      bill: {office: 4}
      offends: UNI
      occasions:
        - day: 1995-05-22
          text: >-
            The budget committee is tied, and your delegate has been hiding in the buffet. Russia has found him. He asks for
            instructions.
        - day: 1995-08-21
          text: >-
            Russia's government has already printed the rebate on its election posters. It would be awkward if you now failed to
            vote for it.
      kept: "Russia pays less. The paymaster of the 40th Army takes down his sign."
      broken: "Your delegate abstains, with his mouth full."
      taken: "The bloc's deputies vote Russia its rebate"
      do: [{shift: {contribution: [RUS, union], by: -20}}]
    language:
      holder: BLR
      title: "No language test for officials"
      narrative: "to put off the language test for officials"
      text: >-
        Our people went out to you at twenty, with a song and a tent. They are sixty now, and you want them to learn the dative
        in Kazakh. We have not managed it in Belarusian.
      bill: {office: 12}
      occasions:
        - day: 1995-04-10
          text: >-
            The chief engineer of a Kustanay elevator has failed the language test, and nobody else knows how to turn it on.
            Minsk wants the law repealed. Your writers' union is on hunger strike for it.
        - day: 1995-09-01
          text: >-
            It is the first day of school, and of the new language rules. Minsk has received four thousand letters from your
            north, and forwards them unopened.
      kept: "The test is put off for fifteen years. The south asks whose country this is."
      broken: "You offer evening classes. Minsk sends the uncles railway tickets."
      taken: "The bloc moves to protect Russian at work"
    combines:
      holder: BLR
      thing: fund
      title: "The garrison fund, for tractors"
      narrative: "to buy tractors with the garrison's wages"
      text: >-
        We hear that you have put something aside for the 40th Army. A soldier eats it and it is gone. A tractor lasts for
        years, if you buy a second one for parts.
      bill: {office: 4}
      occasions:
        - day: 1995-05-03
          text: >-
            Nine hundred tractors have been unloaded at Akmola, in time for the sowing. Minsk regards your promise as an order,
            and the railway regards them as delivered.
        - day: 1995-08-17
          text: >-
            The harvest has begun, and Minsk's salesman is following your combines through the fields, waiting for them to stop.
            He has the invoice with him.
      kept: "The tractors are blue and handsome. The garrison watches them go by."
      broken: "You buy American ones, on credit. Minsk hopes that they like your diesel."
      taken: "The bloc's farm chairmen order in Minsk"
      do: [{shift: {back_pay: steppe-army, by: 1}}]
    no-warheads:
      holder: BLR
      title: "Give up the missiles together"
      narrative: "to give up the missiles on its soil"
      text: >-
        We are sending our warheads back to Russia, and feel foolish doing it alone. You say that yours are the Union's. Then
        why do you mention them in every speech?
      bill: {independence: 11}
      occasions:
        - day: 1995-04-26
          text: >-
            Minsk has hired a hall in Geneva and two pens. Your generals point out that nobody has ever redrawn the borders of a
            country with a hundred missiles.
        - day: 1995-09-28
          text: >-
            The last Belarusian warhead leaves today, with a band. There is room on the train for yours, and the band has
            learned your anthem.
      kept: "The silos are empty. You have a letter of assurance, with a nice seal."
      broken: "You say that the missiles are too heavy to move."
      taken: "The bloc's generals pay for Minsk's silos"
    your-transfer:
      holder: UZB
      title: "Your vote for its transfer"
      narrative: "to vote for a larger Uzbek transfer"
      text: >-
        You have oil, and we have children. The Union should recognise which is the greater expense. Twenty million more a
        month. You need not pay it; you need only not be paid.
      bill: {office: 5}
      occasions:
        - day: 1995-03-20
          text: >-
            Tashkent has counted its population again, and found a further million. It moves that the transfers be adjusted, and
            has put you down as seconder.
        - day: 1995-08-24
          text: >-
            The autumn budget is open for one afternoon. The Uzbek delegate has moved his chair next to yours, and is holding
            your pen for you.
      kept: "Tashkent gets a new metro station. The 40th Army gets a circular."
      broken: "You ask to see the million."
      taken: "The bloc's mills pay more for Uzbek cotton"
      do: [{shift: {transfer: [UZB, union], by: 20}}]
    first-turn:
      holder: UZB
      title: "Tashkent speaks for the region"
      narrative: "to let Tashkent speak for Central Asia"
      text: >-
        Foreigners are confused about who leads Central Asia. We had observatories when you had sheep. It would be a kindness to
        the foreigners if you told them.
      bill: {office: 6, independence: 6}
      occasions:
        - day: 1995-06-05
          text: >-
            The American secretary of state has time for one capital in the region, and has chosen yours. Tashkent suggests that
            your runway needs repair.
        - day: 1995-10-09
          text: >-
            Central Asia has been given one speech at the United Nations' jubilee. You have written it. Tashkent asks for the
            text, in large type.
      kept: "You are seen in the second row, applauding."
      broken: "You take the floor, and mention Tashkent among other towns."
      taken: "The bloc gives Tashkent a committee chair"
    lower-river:
      holder: UZB
      thing: river
      title: "Your side on the Syr Darya"
      narrative: "to refuse payment for Kyrgyz water"
      text: >-
        We both live downstream of the Kyrgyz, who have begun to speak of water as a product. If we two refuse to pay, they can
        hardly keep it.
      bill: {office: 4}
      offends: KGZ
      occasions:
        - day: 1995-06-26
          text: >-
            Bishkek has sent its first bill for the river. Tashkent has torn its copy in half, and sends you the pieces as a
            pattern.
        - day: 1995-09-05
          text: >-
            The water ministers have been locked in a sanatorium for a week. Tashkent's has a joint ultimatum in his dressing
            gown, and needs your initials.
      kept: "You declare that water comes from God. Bishkek says that He may deliver it, then."
      broken: "You pay Bishkek quietly. Tashkent hears it from the bank."
      taken: "The bloc revives the Siberian canal"
    upper-river:
      holder: KGZ
      thing: river
      title: "Coal in payment for its water"
      narrative: "to pay for Kyrgyz water in coal"
      text: >-
        You sell what is under your ground, and call it trade. We give away what falls on ours, and you call it nature. If you
        paid a little, Tashkent would be ashamed not to. Well, it would be alone.
      bill: {office: 5}
      offends: UZB
      occasions:
        - day: 1995-06-28
          text: >-
            The rice fields of Kzyl-Orda need flooding, and Bishkek has its hand on the wheel. It asks, very gently, whether the
            coal has been loaded.
        - day: 1995-09-07
          text: "Bishkek's power station has swept its coal yard, and sent you a photograph of how clean it is."
      kept: "The coal goes, and water has a price. Tashkent calls you a strike-breaker."
      broken: "You send thanks for the river."
      taken: "The bloc's directors send Bishkek coal"
    manas:
      holder: KGZ
      thing: fund
      title: "The garrison fund, for a jubilee"
      narrative: "to pay for a Kyrgyz jubilee with the garrison's wages"
      text: >-
        Our epic is a thousand years old this summer, approximately. We have invited sixty countries, and have since looked in
        the treasury. The hero's mother was very nearly a Kazakh.
      bill: {office: 4}
      occasions:
        - day: 1995-07-17
          text: >-
            A yurt of three storeys is going up at Talas, and has stopped at two. Bishkek asks for the money that you were
            keeping for the soldiers.
        - day: 1995-08-28
          text: >-
            The guests have eaten four thousand sheep and gone home. The owners of the sheep are standing outside the
            government. Bishkek has told them that you are on your way.
      kept: "You are added to the epic. The garrison would have preferred its wages."
      broken: "You send a horse. You are added to the epic, among the enemies."
      taken: "The bloc votes a grant for the jubilee"
      do: [{shift: {back_pay: steppe-army, by: 1}}]
    open-road:
      holder: KGZ
      title: "No customs on the Chu"
      narrative: "to lift the customs posts on the Chu"
      text: >-
        It is three hours from our capital to yours, and nine posts. Each takes a melon. By Alma-Ata we are exporting the lorry.
        Could we not be one country, for vegetables?
      bill: {office: 5, independence: 5}
      occasions:
        - day: 1995-07-24
          text: >-
            The melons are ripe, and so is the smell at the Korday bridge. Your customs officers paid a good deal for their
            posts, and ask who will refund them.
        - day: 1995-10-02
          text: "Bishkek has taken down its own barrier, and made a bench of it. Its farmers are sitting there, looking at yours."
      kept: "The road is open. Everything that China makes comes down it, labelled as melons."
      broken: "You merge two of the posts. It takes two melons."
      taken: "The bloc's governors open Siberia's markets"
    battalion:
      holder: TJK
      title: "Your battalion on the Panj"
      narrative: "to send a battalion to the Afghan border"
      text: >-
        Everybody has voted to defend our border, and we have the minutes to prove it. We have tried showing them to the
        Afghans. Might we have one battalion as well?
      bill: {office: 5, troops: 0.2}
      occasions:
        - day: 1995-04-07
          text: >-
            A convoy has been ambushed in a Pamir gorge. Dushanbe asks for your battalion. It is the only one that you have in
            which the officers are Kazakhs.
        - day: 1995-09-14
          text: >-
            The posts on the Panj must be relieved before the snow. Whoever goes up now will come down in May, and Dushanbe has
            your name on the rota.
      kept: "Your surest men are guarding somebody else's south."
      broken: "You send felt boots. Dushanbe asks who is to stand in them."
      taken: "The bloc's colonels reinforce the Panj"
    wheat:
      holder: TJK
      title: "Northern wheat, on credit"
      narrative: "to supply wheat on credit"
      text: "We should like to borrow three hundred thousand tonnes of wheat. We say borrow because both of us have parliaments."
      bill: {office: 11}
      occasions:
        - day: 1995-03-22
          text: >-
            Dushanbe's bakeries are mixing in bran, and then less bran. The wheat must come from your northern farms, which have
            not been paid for last year's.
        - day: 1995-09-21
          text: >-
            The harvest is the worst in thirty years. Dushanbe is sorry to hear it, and has sent the wagons anyway. They are
            standing in full view of the Cossacks.
      kept: "The wagons go south. The north chalks its opinion on them."
      broken: "The wagons go back empty. Dushanbe is charged for the journey."
      taken: "The bloc opens the grain reserve to Dushanbe"
    clinics:
      holder: TJK
      title: "Your vote for its hospitals"
      narrative: "to vote for a larger Tajik transfer"
      text: >-
        We have a war, and a transfer that was calculated for a peace. Fifteen million more would buy bandages. Nobody will
        propose it, because nobody needs our vote. Do you?
      bill: {office: 5}
      occasions:
        - day: 1995-06-14
          text: >-
            There is typhoid in Kulob. The Union's treasury says that the money can be found, at the end of the army's payroll,
            if a member insists.
        - day: 1995-08-10
          text: >-
            Dushanbe's surgeons are operating by the headlamps of a lorry. Its delegate has your promise in his pocket, and
            keeps taking it out to look at it.
      kept: "The bandages are bought. You know whose wages they were."
      broken: "You are called away before the vote."
      taken: "The bloc gets Dushanbe an army hospital"
      do: [{shift: {transfer: [TJK, union], by: 15}}]
