# yaml-language-server: $schema=../scenario.schema.json
# Everything here is invented. The republics speak as governments, and no line is a quotation.
# A sum that is paid at once comes out of the army's wages: a month of them is 220 million USD.
calendar:
  state: UNI
  opens: 1993-01-11
  office: 92
  independence: 78
  rival: {name: "Yeltsin", state: RUS}
  crisis:
    event: mutiny
    title: "A mutiny in October"
    ruling: "agree to defend the Kremlin"
    until: 1993-11-21
  acts:
    - {visits: [1993-01-11, 1993-02-08], summit: {day: 1993-03-10, title: "The Novo-Ogaryovo summit"}}
    - {visits: [1993-04-12, 1993-05-11], summit: {day: 1993-06-16, title: "The Alma-Ata summit"}}
    - {visits: [1993-07-05, 1993-08-02], summit: {day: 1993-09-21, title: "The Kremlin summit"}}
  abroad:
    to: DEU
    title: "Fly to Bonn"
    text: "They still cheer you there, and will pay the army for a month."
  last_night: >-
    Three regiments at Tula are unlocking their tank parks. Moscow's own district will stay in barracks, which leaves you the
    guard. Yeltsin is at his dacha, ringing everybody but you. You have time for two calls.
  allies:
    RUS: {picture: blocks}
    BLR:
      lean: -0.5
      picture: pipes
      sways: KAZ
      line: "We lost one in four in the last war. Explain slowly why we should join this one."
      hopeful: "Your promise has been referred to a committee. The committee is touched."
      friend: "Moscow said a thing and then did it. Our scientists are looking into how."
      betrayed: "In 1986 Moscow told us that the rain was safe. We recognise the voice."
      phone:
        title: "Neutrality, from tomorrow"
        narrative: "to exempt Belarusians from service abroad"
        text: >-
          Our deputies will vote for one war, if it is the last. Sign that no Belarusian will ever again serve outside Belarus.
          We have the text here. It is quite short.
        bill: {independence: 9}
        paid: "You sign by fax. The Union's western front now has its own foreign policy."
        favour: "Minsk has worked it through, and sends Alma-Ata the calculation."
    KAZ:
      lean: 0.5
      picture: steppe
      sways: UZB
      line: "We wanted this Union more than you did. We did not say that it needed you."
      hopeful: "You promised us the premiership once. We have kept the suit."
      friend: "So it can be a union of equals. It would be a pity to lose it now."
      betrayed: "We were the last to believe in you. Somebody had to be."
      phone:
        title: "The keys to Baikonur"
        narrative: "to hand over the Baikonur cosmodrome"
        text: >-
          Our brigade can be at the airfield by dawn. It will drive past a cosmodrome that we may not enter, on land that we may
          not graze. The men are bound to ask whose it is.
        bill: {office: 2, independence: 9}
        paid: "The Union will rent its own road to the stars, by the launch."
        favour: "Alma-Ata had its aircraft fuelled already, and lets Tashkent know who was first."
    UZB:
      lean: 0.3
      picture: market
      sways: TJK
      line: "Two Russians are quarrelling over a fortress. What is the price of cotton?"
      hopeful: "At the bazaar a promise is where the conversation starts."
      friend: "You paid the full price. We almost feel that we should have asked more."
      betrayed: "For years we reported cotton that did not exist. We know how it is done."
      phone:
        title: "Hand over its dissidents"
        narrative: "to hand over Uzbek dissidents"
        text: >-
          Disorder is a terrible thing. It begins with poets. Eleven of ours are living in Moscow, under your glasnost. The
          aircraft that bring our soldiers need not fly home empty.
        bill: {office: 9}
        paid: "Eleven doorbells ring before dawn. Your Nobel medal stays in its drawer."
        favour: "Tashkent does not like to be in debt. It tells Dushanbe what Dushanbe thinks."
    KGZ:
      lean: 0.0
      picture: lake
      sways: BLR
      line: "We are a small democracy, with a smaller army. Both would rather stay at home."
      hopeful: "We have put your promise in the budget, under revenue."
      friend: "Nobody remembers us, and you did. Our epics are long for less."
      betrayed: "We stood by you in August 1991, when it was dangerous. It was also unwise."
      phone:
        title: "Write off its debts"
        narrative: "to write off its debts"
        text: >-
          Forgive us for raising it at such an hour. We owe the Union's bank rather more than we produce. If you should fall,
          somebody less cultivated would inherit the claim.
        bill: {office: 7}
        paid: "The debt is gone. By morning Russia's radio has worked it out per pensioner."
        favour: "Bishkek would be honoured, and rings Minsk, as one physicist to another."
    TJK:
      lean: 1.0
      picture: pass
      sways: KGZ
      line: "You want our soldiers? We were about to ask for yours."
      hopeful: "We read your promise out in both squares. Both went quiet for a day."
      friend: "We are still here because of you. We should like you to be there too."
      betrayed: "We waited at the airport, with bread and salt. Then we ate the bread."
      phone:
        title: "Call its opposition bandits"
        narrative: "to denounce its opposition as bandits"
        text: >-
          If our guard flies to Moscow, who will keep us in Dushanbe? Say tonight that the people in the square are bandits.
          Then the police will feel able to deal with them.
        bill: {office: 6, independence: 2}
        paid: "You say it. Some of the bandits have your portrait at home."
        favour: "Dushanbe will send what it has, and asks Bishkek whether it can do less."
  motions:
    union-tax:
      title: "A Union tax"
      narrative: "to levy a Union tax"
      text: "The deficit falls by 110 million a month"
      acts: [1, 2]
      ease: 1.0
      interests: {KGZ: 1.4, TJK: 1.4, KAZ: -0.3, BLR: -0.3}
      bill: {office: 3}
      passed: "The Union has its first taxpayers. In Russia its inspectors are shown the lift, going down."
    one-army:
      title: "One army, one oath"
      narrative: "to swear the whole army to the Union"
      text: "No single republic could keep it at home"
      acts: [2, 3]
      ease: 1.0
      dissent: 1
      stance: -0.7
      bill: {office: 6}
      passed: "The spring conscripts swear to the Union. Five presidents count what they have left."
    one-bank:
      title: "One bank, with a seat for each"
      narrative: "to found one bank of issue"
      text: "Only Russia would lose a printing press"
      ease: 1.0
      stance: 0.8
      bill: {independence: 3}
      passed: "Each republic gets a key to the vault, and an interest in who holds the building."
    joint-command:
      title: "A marshal from the republics"
      narrative: "to draw the army's commander from the republics"
      text: "The two big ones each have a candidate"
      ease: 1.0
      interests: {KAZ: 1.8, UZB: 1.8}
      bill: {independence: 5}
      passed: "The post will alternate. The general staff begins to learn two new patronymics."
    volunteers:
      title: "No conscript serves far from home"
      narrative: "to let conscripts serve near home"
      text: "Two parliaments listen to soldiers' mothers"
      ease: 1.0
      interests: {BLR: 2.0, KGZ: 1.8}
      bill: {independence: 3}
      passed: "The mothers take their folding chairs home. Only volunteers will be sent to Moscow."
    borders:
      title: "The Union guarantees every government"
      narrative: "to guarantee every republic's government"
      text: "You used to talk of free elections"
      ease: 1.0
      interests: {UZB: 2.0, TJK: 2.2, KGZ: -0.4}
      bill: {office: 4}
      passed: "A mutiny anywhere is now a mutiny everywhere. So, it appears, is a demonstration."
    switchboard:
      title: "A switchboard outside Moscow"
      narrative: "to move the government switchboard out of Moscow"
      text: "In 1991 your telephones went dead first"
      ease: 1.6
      strengthens_phone: 0.4
      passed: "Your calls now go through Minsk, and nobody breathes on the line."
    no-side-deals:
      title: "No treaties behind the council"
      narrative: "to ban treaties made behind the council's back"
      text: "Russia would have to deal with all five at once"
      acts: [1, 2]
      ease: 1.0
      weakens_rival: 0.35
      bill: {office: 4}
      passed: "Yeltsin's envoys now come as tourists. His newspapers call you a jailer of nations."
    open-minutes:
      title: "Presidents meet only in council"
      narrative: "to let the presidents meet only in council"
      text: "Hunting trips included"
      ease: 1.4
      stance: 0.2
      bill: {office: 5}
      passed: "The lodge is aired for nothing. The bison have a quiet weekend."
      plot:
        title: "A weekend in the forest"
        text: "Yeltsin has invited two presidents to a hunting lodge near Brest. He is bringing a typist."
        targets: [BLR, KAZ]
        succeeded: "Nothing is signed. But two presidents have now seen how short the text would be."
    banknotes:
      title: "Banknotes by head of population"
      narrative: "to share out banknotes by population"
      text: "The mint is in Russia, but it is yours"
      ease: 1.4
      stance: 0.2
      bill: {independence: 5}
      passed: "The money trains leave with an escort from each republic, all watching each other."
      plot:
        title: "No cash for the mountains"
        text: "Russia's railways mean to mislay the banknotes for two republics, and say that you kept them."
        targets: [KGZ, TJK]
        succeeded: "Teachers in two republics are paid in galoshes, and told whom to thank."
    one-price:
      title: "One price for oil in the Union"
      narrative: "to set one price for oil"
      text: "A discount would have to be given to all"
      ease: 1.4
      stance: 0.2
      bill: {independence: 5}
      passed: "Russia finds that it cannot afford to be generous to everybody."
      plot:
        title: "Cheap oil for neutrals"
        text: "Siberian crude at half price, for any republic that keeps out of Moscow's quarrels."
        targets: [BLR, UZB]
        succeeded: "Two capitals have petrol again, and a new respect for Russia's internal affairs."
    archives:
      title: "The party archives stay sealed"
      narrative: "to keep the party archives sealed"
      text: "Most of those present are in them"
      acts: [2, 3]
      ease: 1.4
      stance: 0.2
      bill: {office: 5}
      passed: "History is postponed for seventy-five years."
      plot:
        title: "The Politburo's minutes"
        text: "Russia's archivists have found what you said in 1986 about the Kazakhs and the Uzbeks."
        targets: [KAZ, UZB]
        succeeded: "It is printed in both languages, with your corrections in the margin."
  asks:
    chernobyl:
      holder: BLR
      thing: credit
      title: "The Western loan, for Chernobyl"
      narrative: "to spend a Western loan on the victims of Chernobyl"
      text: >-
        A fifth of our land ticks. The reactor was the Union's, and so was the silence. You have a loan coming, which you mean
        to give to colonels. We have children who need to live somewhere else.
      bill: {office: 4}
      occasions:
        - day: 1993-04-26
          text: >-
            It is seven years today. The procession in Minsk carries a bell, and a list of villages. The loan has reached your
            account, and the paymaster is waiting in your outer office.
        - day: 1993-08-30
          text: >-
            School begins on Wednesday in forty villages that were to have been emptied by now. Minsk sends the dosimeter
            readings from the playgrounds, without a covering letter.
      kept: "Nine thousand families get new houses. The officers are told that it is a good cause."
      broken: "You send iodine and a message. Minsk returns the message."
      taken: "Yeltsin opens Russia's sanatoria to Gomel"
      do: [{shift: {back_pay: russian-districts, by: 1}}]
    pooled-oil:
      holder: BLR
      thing: oil
      title: "Oil belongs to the whole Union"
      narrative: "to declare oil the property of the whole Union"
      text: >-
        We built the lorries that built the oilfields. Now we are told that geology is destiny. Declare the wells common
        property. You would get the duties, and we would get through the winter.
      bill: {office: 10}
      offends: KAZ
      occasions:
        - day: 1993-05-24
          text: >-
            The Mozyr refinery has stopped, and the tractors stand in half-sown fields. Minsk has drafted your decree. Alma-Ata
            has seen the draft, and has underlined the word Tengiz.
        - day: 1993-09-06
          text: >-
            Minsk has fuel for nineteen days of heating. It asks for the decree on oil, and mentions that Siberia's governors
            have promised to burn you in effigy, having the means.
      kept: "The wells are the Union's. You collect from those that your inspectors can reach."
      broken: "You call for a market with a human face. Minsk puts on a second pullover."
      taken: "Yeltsin fills Minsk's tanks on credit"
      do: [{set: {variable: resources-clause, to: 2}}, {shift: {revenue: union, by: 40}}]
    capital:
      holder: BLR
      title: "The Union's ministries, in Minsk"
      narrative: "to move the Union's ministries to Minsk"
      text: >-
        One city cannot hold two governments. We have clean streets, and no ambitions. Send us the ministries. You could keep
        the Kremlin, for receptions.
      bill: {office: 5, independence: 10}
      occasions:
        - day: 1993-06-01
          text: >-
            Minsk has emptied the Higher Party School and hung new curtains. Your own officials have all been to their doctors,
            and have been forbidden to travel.
        - day: 1993-08-23
          text: >-
            A train of forty empty carriages stands at the Belorussky station. Minsk is paying for it by the day, and would like
            to know when the ministries will be packed.
      kept: "Half of your officials resign rather than move. It is the year's one real saving."
      broken: "You open a branch office. It has a brass plate and a cleaner."
      taken: "Yeltsin offers Minsk a commonwealth's capital"
      do: [{shift: {spending: union, by: -30}}]
    tractors:
      holder: BLR
      title: "An order for its tractor works"
      narrative: "to buy its unsold tractors"
      text: >-
        We were the Union's assembly shop. The parts still come, and the tractors still leave the line. They have filled the
        yard and the football ground. Somebody used to buy them. We think it was you.
      bill: {office: 7}
      occasions:
        - day: 1993-03-29
          text: >-
            Thirty thousand workers have walked from the tractor works to the government's door, in good order, and sat down.
            Minsk has told them that the Kremlin's order is in the post.
        - day: 1993-09-13
          text: >-
            The tractor works has begun to pay wages in tractors, one to every twelve men. Minsk wants your standing order
            signed before they all drive into town.
      kept: "The Union buys tractors every month. An unpaid regiment is sent to guard them."
      broken: "You recommend conversion. Minsk asks what a tractor should be converted to."
      taken: "Yeltsin swaps Siberian timber for tractors"
      do: [{shift: {transfer: [BLR, union], by: 40}}]
    rotation:
      holder: KAZ
      thing: succession
      title: "The presidency, in turns"
      narrative: "to let the presidency rotate"
      text: >-
        For seventy years the first man sat in Moscow and the second was sent to us. Let the presidency go round. We suggest
        beginning in the middle of the alphabet, at about K.
      bill: {office: 5, independence: 14}
      occasions:
        - day: 1993-06-07
          text: >-
            Alma-Ata is painting its kerbs for the summit, and wants the rotation announced before the guests land. Its protocol
            office has asked for the measurements of your desk.
        - day: 1993-09-15
          text: >-
            The Kazakh delegation has come early for the last summit, with a decree on the succession. It lacks only a date, and
            your name under the word outgoing.
      kept: "You name the year in which you will go. Your ministers begin to visit Alma-Ata."
      broken: "You say that the question needs to ripen. Alma-Ata knows about apples."
      taken: "Yeltsin toasts Alma-Ata as the heart of Eurasia"
      do: [{set: {variable: presidency-clause, to: 2}}]
    tengiz:
      holder: KAZ
      thing: oil
      title: "Each republic owns its oil"
      narrative: "to give up the Union's share of the oil"
      text: >-
        The Americans have come to sign for Tengiz, and ask who owns it. It is an embarrassing question to be asked at home.
        Give up the Union's share, and we can give them an answer.
      bill: {independence: 8}
      offends: BLR
      occasions:
        - day: 1993-04-06
          text: >-
            The oilmen from California are in Alma-Ata with a contract for forty years. There is a line on it for the Union's
            waiver. Minsk, which has no wells, begs you to lose your pen.
        - day: 1993-08-16
          text: >-
            The first tanker of Tengiz crude is loaded, and two customs services have sealed it. Alma-Ata asks you to take your
            seal off, and not to put it on anything again.
      kept: "The oil is theirs. Your finance minister crosses out the only line that was growing."
      broken: "You propose a joint commission. The Californians go to see the mountains."
      taken: "Yeltsin opens Russia's pipes to Tengiz"
      do: [{set: {variable: resources-clause, to: 0}}, {shift: {revenue: union, by: -40}}]
    test-site:
      holder: KAZ
      title: "Damages for the nuclear tests"
      narrative: "to pay damages for the nuclear tests"
      text: >-
        You set off four hundred and fifty bombs on our steppe, and told the shepherds to lie in a ditch. The army has had its
        use of us. It can wait a little for its money, as they did.
      bill: {office: 5}
      occasions:
        - day: 1993-05-17
          text: >-
            The doctors of Semipalatinsk have opened the registers in which they were told to write brucellosis. Alma-Ata has
            added them up, and sends the total to your defence ministry.
        - day: 1993-08-27
          text: >-
            Sunday is the anniversary of the first bomb. You are expected at the test site, with a cheque. The generals say that
            if there is money for that, there is money for them.
      kept: "The villages are paid out of the army's wages. Both think that it is too little."
      broken: "You unveil a monument. It is the one thing there that was built to last."
      taken: "Yeltsin apologises for the Union's bombs"
      do: [{shift: {back_pay: russian-districts, by: 1}}]
    second-key:
      holder: KAZ
      title: "A veto on the missiles"
      narrative: "to give it a veto on the missiles"
      text: >-
        A hundred of your largest missiles stand in our pastures. If they are ever fired, the answer will come to our address.
        We do not want the button. We want to be asked.
      bill: {independence: 17}
      occasions:
        - day: 1993-06-28
          text: >-
            Kazakh signalmen have laid a cable to the missile base at Derzhavinsk, and are standing at the fence with the end of
            it. The commander asks whether he is to let them in.
        - day: 1993-09-09
          text: >-
            Washington asks how many people must agree before the Union can fire. Alma-Ata has already told it two, and would be
            sorry to have misled a friendly power.
      kept: "A second briefcase is made. Yours feels lighter."
      broken: "You offer to ring them first, if there is time."
      taken: "Yeltsin promises Alma-Ata a share of the sky"
    cotton:
      holder: UZB
      title: "World prices for its cotton"
      narrative: "to pay world prices for its cotton"
      text: >-
        We dried up a sea to clothe you, and you paid in tractors that did not start. Liverpool has a price for cotton. It is
        printed every day. We can send you the newspaper.
      bill: {office: 8}
      occasions:
        - day: 1993-04-19
          text: >-
            It is time to sow, and Tashkent wonders aloud whether to sow wheat. The mills of Ivanovo have cotton for three
            weeks. The difference in price would come out of your budget.
        - day: 1993-09-17
          text: >-
            The schools have closed for the harvest, and the bales are piling up at Tashkent station. The wagons can go north or
            south. The stationmaster is waiting for your figure.
      kept: "Tashkent is paid in full every month. The pickers are paid as before."
      broken: "You speak of fraternal prices. The wagons go south."
      taken: "Yeltsin buys the cotton crop for dollars"
      do: [{shift: {transfer: [UZB, union], by: 40}}]
    turkestan:
      holder: UZB
      title: "Command of the Turkestan district"
      narrative: "to hand over the Turkestan Military District"
      text: >-
        There is a headquarters across the square from our government, and it does not return our calls. You cannot pay it, and
        we can. Think of it as a saving.
      if: "commands(UNI, turkestan-district)"
      bill: {independence: 13}
      occasions:
        - day: 1993-05-31
          text: >-
            Tashkent has had forty-five thousand new cap badges struck. They are in a warehouse opposite the district's
            headquarters, and the rent is being charged to you.
        - day: 1993-09-01
          text: >-
            Uzbekistan holds its parade today. The Turkestan district is drawn up on the square, and its general has rung to ask
            which way he should turn his head.
      kept: "The district changes its badges. You have fewer men to pay, and fewer to call."
      broken: "The district stays yours. Its water is cut off for repairs."
      taken: "Yeltsin sells Tashkent an army's worth of arms"
      do: [{garrison: {id: turkestan-district, commander: UZB}}]
    summer-water:
      holder: UZB
      thing: water
      title: "Kyrgyz water, in summer"
      narrative: "to release Kyrgyz water for its cotton"
      text: >-
        The Kyrgyz have a dam that we all built. They want to open it in winter, to warm themselves. Cotton does not grow in
        winter. There used to be a man in Moscow who explained this to them.
      bill: {office: 5}
      offends: KGZ
      occasions:
        - day: 1993-06-21
          text: >-
            The canals of Fergana are down to the mud. Tashkent wants your order to open the Toktogul dam, and is holding a
            parachute exercise within sight of it.
        - day: 1993-08-09
          text: >-
            The cotton needs its last watering this week. Tashkent has sent you a dead plant by government courier, with the
            text of your promise tied to the stem.
      kept: "The sluices open. Bishkek starts to count the trees in its parks."
      broken: "You say that water is a common treasure. None of it arrives."
      taken: "Yeltsin talks of turning a Siberian river south"
    deputy:
      holder: UZB
      thing: succession
      title: "An Uzbek as your heir"
      narrative: "to name an Uzbek as vice-president"
      text: >-
        We are twenty-one million, and we hear that the Kazakhs are measuring your office. Your last vice-president locked you
        in a villa. Take one of ours. He would ask us first.
      bill: {office: 6, independence: 8}
      occasions:
        - day: 1993-07-12
          text: >-
            Tashkent's candidate has arrived with two railway wagons of melons, one for each chamber. He would succeed you if
            anything happened. He asks after your health.
        - day: 1993-09-24
          text: >-
            With the army so restless, Tashkent feels that the succession should not be left to chance. Its man is in the
            corridor, and has brought his own chair.
      kept: "You have a vice-president. He reads your papers, and so does Tashkent."
      broken: "You leave the post empty, in memory of its last holder."
      taken: "Yeltsin receives Tashkent's man like a king"
    winter-water:
      holder: KGZ
      thing: water
      title: "Its dam stays shut until winter"
      narrative: "to let it save its water for the winter"
      text: >-
        We have no oil and no gas. We have a lake behind a wall, and if we keep it until December we have light. Our neighbours
        regard this as theft. Would you tell them that it is physics?
      bill: {independence: 5}
      offends: UZB
      occasions:
        - day: 1993-06-23
          text: >-
            Uzbek engineers have come to the Toktogul dam with a schedule from 1984 and a large spanner. The watchman has locked
            himself in, and is asking for the Union's ruling.
        - day: 1993-08-11
          text: >-
            Tashkent has cut off Bishkek's gas until it gets water. Bishkek is cooking in its courtyards, and would hold out
            longer with a telegram from you.
      kept: "The lake stays behind its wall. Tashkent enters the lost cotton under your name."
      broken: "You uphold the schedule of 1984. Bishkek orders candles."
      taken: "Yeltsin sends Bishkek Kuzbass coal"
    pensions:
      holder: KGZ
      title: "A larger transfer, for pensions"
      narrative: "to raise its transfer"
      text: >-
        We have done all that the Western economists advised, and they are very pleased with us. Our pensioners are selling
        their medals. It would be a small sum for you. Everything about us is small.
      bill: {office: 8}
      occasions:
        - day: 1993-05-04
          text: >-
            Bishkek has had a currency of its own printed in England, and would much rather not unpack it. It needs the larger
            transfer by Monday.
        - day: 1993-09-03
          text: >-
            The postmen of Naryn have stopped going out, since they have nothing to bring and are asked about it. Bishkek
            wonders whether your promise has gone astray.
      kept: "The pensions are paid. Russian television films each one being counted."
      broken: "You praise their reforms. They ask whether the praise is convertible."
      taken: "Yeltsin pays a month of Kyrgyz pensions"
      do: [{shift: {transfer: [KGZ, union], by: 30}}]
    osh:
      holder: KGZ
      thing: guard
      title: "Your interior troops, for Osh"
      narrative: "to send interior troops to Osh"
      text: >-
        Three summers ago neighbours in Osh killed each other over a field, until your troops came. The field is still there. We
        would sleep better with a regiment that is related to nobody.
      bill: {office: 5, troops: 0.2}
      occasions:
        - day: 1993-06-04
          text: >-
            It is the anniversary in Osh, and the ironmongers have sold out. Bishkek asks for the regiment. It is one of the few
            near Moscow whose colonel still salutes you.
        - day: 1993-09-10
          text: >-
            A fight at a wedding in Uzgen has gone into its third day. Bishkek has found barracks for your regiment until the
            spring, and apologises for the timing.
      kept: "Nothing happens in Osh. It takes your best regiment to see to that."
      broken: "You send a lecturer on the friendship of peoples."
      taken: "Yeltsin lends Osh his own riot police"
    gold:
      holder: KGZ
      title: "Its gold, sold without Moscow"
      narrative: "to let it sell its own gold"
      text: >-
        Some Canadians have found a mountain of ours to be partly gold. By law it must go to your vault, where it would be
        lonely. Might we sell it ourselves?
      bill: {independence: 11}
      occasions:
        - day: 1993-07-19
          text: >-
            A tonne and a half of Kyrgyz gold is on an aircraft for Zurich, and your customs officer is sitting on it. Bishkek
            asks you to tell him that he may get off.
        - day: 1993-09-27
          text: >-
            The Canadians will leave with the first snow unless the Union gives up its monopoly. In the mountains it has begun
            to snow.
      kept: "The monopoly ends. Yakutia writes the same day, about diamonds."
      broken: "The gold goes to Moscow. Bishkek gets a receipt."
      taken: "Yeltsin lets Kyrgyz gold through his airports"
    panj:
      holder: TJK
      thing: guard
      title: "Your interior troops, on the Panj"
      narrative: "to send interior troops to the Afghan border"
      text: >-
        You left Afghanistan, but it has not left us. It comes over the river every night, on inner tubes. It is the Union's
        border. We only live behind it.
      bill: {office: 4, troops: 0.2}
      occasions:
        - day: 1993-07-14
          text: >-
            A border post on the Panj was overrun yesterday, and half of its men are dead. Dushanbe asks for the regiment that
            you promised. It is the one that guards the Moscow ring road.
        - day: 1993-09-08
          text: >-
            The river is low enough to wade, and the far bank is full of campfires. Dushanbe has counted them for you, and asks
            when the regiment will land.
      kept: "The border holds. The men who hold it are three thousand kilometres from the Kremlin."
      broken: "You send barbed wire. It is on sale in Kunduz within the week."
      taken: "Yeltsin sends Cossack volunteers to the Panj"
    bread:
      holder: TJK
      thing: credit
      title: "The Western loan, for bread"
      narrative: "to spend a Western loan on its bread"
      text: >-
        The plan told us to grow cotton, and said that bread would be sent. We have kept our half of the plan. There are two
        crowds in Dushanbe, and the bakery is between them.
      bill: {office: 4}
      occasions:
        - day: 1993-03-22
          text: >-
            It is the new year in Dushanbe, and there is flour for four days. Canada will load wheat as soon as you sign over
            the loan. You had told the army that it was theirs.
        - day: 1993-09-20
          text: >-
            The Pamir road closes in a month, and nothing has gone up it. Dushanbe needs the loan this week. After that it will
            need only the number of the dead.
      kept: "The wheat arrives. In Tula, officers' wives read about it in the bread queue."
      broken: "You appeal to the world's conscience. It sends biscuits."
      taken: "Yeltsin sends Dushanbe a train of flour"
      do: [{shift: {back_pay: russian-districts, by: 1}}]
    division:
      holder: TJK
      title: "The 201st Division's tanks"
      narrative: "to hand over the 201st Division"
      text: >-
        Your division in Dushanbe is neutral. It sells to both sides at the same price. Put it under our orders, and at least
        there will be one customer.
      if: "commands(UNI, dushanbe-division)"
      bill: {office: 4, independence: 8}
      occasions:
        - day: 1993-05-06
          text: >-
            The opposition has borrowed three armoured cars from a museum. The government would like to borrow a division from
            you, and does not say until when.
        - day: 1993-08-25
          text: >-
            Men from Kulob and men from Gharm are digging in on either side of a cotton field. Dushanbe wants the division's
            keys while there is still a Dushanbe to hand them to.
      kept: "The division is theirs. You ask not to be told what it does."
      broken: "The division stays neutral. Its prices go up."
      taken: "Yeltsin finds Dushanbe some tanks of his own"
      do: [{garrison: {id: dushanbe-division, commander: TJK}}]
    smelter:
      holder: TJK
      title: "Your word against Tashkent"
      narrative: "to rebuke Uzbekistan in public"
      text: >-
        Every train that reaches us crosses Uzbekistan, and some of them come out again. Tashkent would like to choose our
        ministers. Tell it that they are chosen in Moscow, as they always were.
      bill: {office: 5}
      offends: UZB
      occasions:
        - day: 1993-07-26
          text: >-
            Two hundred wagons for the Tajik smelter have been standing at Termez since May. If the furnaces cool, they cannot
            be lit again. Dushanbe wants a reprimand, with a name in it.
        - day: 1993-09-28
          text: >-
            Uzbek aircraft have bombed a Tajik gorge, and Tashkent says that it was helping. Dushanbe asks you to say in public
            that it was not.
      kept: "You rebuke Tashkent. It has the text framed, so as not to forget."
      broken: "You urge restraint on both sides. Dushanbe asks what it should restrain."
      taken: "Yeltsin gets the Tajik trains moving"
