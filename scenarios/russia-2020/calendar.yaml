# yaml-language-server: $schema=../scenario.schema.json
# The asks, their bills and their scenes are invented, and so is the summit of April 2021. No line is a quotation.
calendar:
  state: RUS
  opens: 2020-12-07
  office: 90
  independence: 76
  rival: {name: "The West"}
  crisis:
    event: valuyki_2022
    title: "Kyiv strikes back by autumn 2022"
    ruling: "call it an attack on Russia"
    until: 2023-01-30
  acts:
    - {visits: [2020-12-07, 2021-02-22], summit: {day: 2021-04-05, title: "The spring summit"}}
    - {visits: [2021-06-28, 2021-08-09], summit: {day: 2021-09-16, title: "The Dushanbe summit"}}
    - {visits: [2022-03-14, 2022-04-18], summit: {day: 2022-05-16, title: "The Moscow summit"}}
  abroad:
    to: CHN
    title: "Fly to Beijing"
    text: "A buyer for your gas who asks no favours yet. Your allies read about it in the papers."
  last_night: >-
    Kyiv's brigades have left their woods, and the road to Valuyki is open. It will be tomorrow. Your allies are making up
    their minds tonight, and you have time for two telephone calls.
  allies:
    BLR:
      lean: 0.2
      picture: pipes
      sways: KAZ
      line: "I am with you to the end, elder brother! My soldiers, however, are needed for the potatoes."
      hopeful: "You promised, elder brother. I have witnesses, and I have spent it."
      friend: "That is how brothers behave! The potatoes can wait."
      betrayed: "I am still with you to the end. I only wonder whose."
      phone:
        title: "All its debts, written off"
        narrative: "to write off all its debts"
        text: >-
          I was just about to ring you! I cannot sleep for worry. It is the debts, you know. A man who owed nothing could
          think about your border all night.
        bill: {office: 9}
        paid: "Eight billion dollars vanish. Your finance minister asks for a glass of water."
        favour: "For once he asks for nothing. He rings Astana, and is not diplomatic."
    ARM:
      lean: 3
      picture: market
      sways: KGZ
      line: "You told us that the treaty stops at the recognised border. We wrote it down."
      hopeful: "We have written this promise down too, under the other one."
      friend: "You did what you said. We had stopped expecting it."
      betrayed: "There is a French delegation in the next room. Was there anything else?"
      phone:
        title: "Its railways and its grid, handed back"
        narrative: "to hand back its railways and power grid"
        text: >-
          So an unmarked border can be attacked after all. How interesting. We might agree, as a sovereign state. Sovereign
          states own their railways and their power lines.
        bill: {independence: 9}
        paid: "Twenty years of patient acquisition are undone by fax."
        favour: "Yerevan pays its debts. It tells Bishkek that small states must stick to the treaty."
    KAZ:
      lean: 1.9
      picture: steppe
      sways: TJK
      line: "We follow with interest any theory by which a neighbour's provinces become yours."
      hopeful: "We welcome your assurance, and have deposited a copy in Beijing."
      friend: "You have delivered. We know what that cost you."
      betrayed: "We do not recognise quasi-states, or quasi-promises."
      phone:
        title: "Baikonur, handed back"
        narrative: "to hand back Baikonur"
        text: >-
          We are glad that borders matter to you again. There is a piece of ours on which you launch rockets. Its return
          would illustrate the principle.
        bill: {office: 4, independence: 6}
        paid: "Gagarin's launch pad is now abroad in every sense."
        favour: "Astana finds a formula, and lends it to Dushanbe."
    KGZ:
      lean: 2.4
      picture: lake
      sways: ARM
      line: "A million of ours sweep your streets. Must they dig your trenches too?"
      hopeful: "It was on the news here. People have started to believe it."
      friend: "Every village here has heard what you did. Ask, and we shall see."
      betrayed: "The Chinese promise less, and then they build it."
      phone:
        title: "No call-up papers for its migrants"
        narrative: "to exempt its migrants from the call-up"
        text: >-
          Your recruiters are taking our boys off the building sites. Send them home tonight, with their wages. Then we can
          talk about soldiers who have volunteered.
        bill: {office: 5}
        paid: "Two battalions lose every third man. Russian mothers ask why theirs must stay."
        favour: "Bishkek has not forgotten. It tells Yerevan that you can keep a promise."
    TJK:
      lean: 2.6
      picture: column
      sways: BLR
      line: "We are a small nation, but an old one. You send us deputy ministers."
      hopeful: "A promise from the president himself. That is the proper level."
      friend: "You have shown respect. It was all that we ever asked, apart from the rest."
      betrayed: "You treat us as the Soviet Union did. Remember what became of it."
      phone:
        title: "Rent for your base, backdated"
        narrative: "to pay back rent for the Russian base"
        text: >-
          You ring in person. At last. Your largest base abroad has stood on our soil since before you were president, and
          we have never seen a rouble of rent.
        bill: {office: 4, independence: 4}
        paid: "You are now a tenant in Dushanbe. Your other landlords take note."
        favour: "He speaks for twenty minutes on respect, and agrees. Then he repeats it all to Minsk."
  motions:
    joint-staff:
      title: "Allied officers on your western border"
      narrative: "to post allied officers on the western border"
      text: "An attack becomes harder to deny"
      ease: 0.9
      stance: 0.8
      bill: {independence: 2}
      passed: "Five flags go up over a barracks near Belgorod. Whoever shells it will have hit them all."
    one-veto:
      title: "One veto cannot stop a ruling"
      narrative: "to stop a lone veto from blocking a ruling"
      text: "You keep your veto, and they will resent it"
      ease: 0.7
      dissent: 1
      stance: -1.6
      bill: {independence: 4}
      passed: "They sign, in exchange for committees. Each has understood that it may be the one outvoted."
    borders-of-1991:
      title: "The members' borders are final"
      narrative: "to declare the members' borders final"
      text: "Two of them have been wondering"
      ease: 0.9
      interests: {KAZ: 2.2, BLR: 1.4}
      bill: {office: 6}
      passed: "Two neighbours breathe out. Your patriots ask who allowed you to give away their provinces."
    unmarked-borders:
      title: "The treaty covers disputed borders"
      narrative: "to extend the treaty to disputed borders"
      text: "Yours will not be the only one"
      ease: 0.9
      interests: {ARM: 2.2, KGZ: 1.4, TJK: -0.8}
      passed: "Yerevan has asked for this for years, and wonders aloud why you want it now."
    rotating-command:
      title: "The command rotates among the members"
      narrative: "to rotate the command among the members"
      text: "It has always been a Russian's"
      ease: 0.9
      interests: {TJK: 1.8, KGZ: 1.0, BLR: 1.0}
      bill: {independence: 6}
      passed: "A Tajik general orders a larger cap. Your own must now salute it."
    hotline:
      title: "A hotline between the six leaders"
      narrative: "to link the leaders by a hotline"
      text: "They have begun to miss your calls"
      ease: 1.3
      strengthens_phone: 0.4
      passed: "Your technicians install five telephones that cannot be unplugged."
    foreign-agents:
      title: "A common law on foreign agents"
      narrative: "to adopt a common law on foreign agents"
      text: "Western money must wear a label"
      acts: [1, 2]
      ease: 0.9
      weakens_rival: 0.35
      interests: {ARM: -0.8}
      passed: "The foundations pack their files. Half of Armenia's cabinet used to work for them."
    own-payments:
      title: "A fund for allies under sanctions"
      narrative: "to set up a fund for allies under sanctions"
      text: "You would cover their losses"
      acts: [3]
      ease: 1.3
      stance: 0.2
      bill: {office: 3}
      passed: "The bankers stay, and begin to find remarkable losses."
      plot:
        title: "Sanctions on those who help you"
        text: "An American is touring Kazakh and Armenian banks. He asks how they would manage without dollars."
        targets: [KAZ, ARM]
        succeeded: "Your bank cards stop working in two allied capitals. So do your arguments."
    no-foreign-bases:
      title: "No foreign troops, even in transit"
      narrative: "to bar foreign troops, even in transit"
      text: "The Americans are looking for a room"
      acts: [1, 2]
      ease: 1.3
      stance: 0.2
      bill: {office: 2}
      passed: "The Pentagon is told that the airfields are being repainted."
      plot:
        title: "American airfields in Central Asia"
        text: "Leaving Afghanistan, the Pentagon wants to stay nearby. Unlike you, it pays rent."
        targets: [KGZ, TJK]
        succeeded: "No base opens, but Bishkek and Dushanbe have learned what yours should cost."
    no-separate-peace:
      title: "No separate talks on sanctions"
      narrative: "to ban separate talks on sanctions"
      text: "Minsk has changed sides before"
      ease: 1.3
      stance: 0.2
      bill: {independence: 2}
      passed: "Minsk denounces the Western offer with passion, and keeps a copy."
      plot:
        title: "A door to Europe, ajar"
        text: "Brussels hints at fewer sanctions for Minsk, and Yerevan will carry the letters in return for visas."
        targets: [BLR, ARM]
        succeeded: "Nothing is signed. Two allies merely take care not to be photographed with you."
    common-transit:
      title: "Allied freight crosses Russia freely"
      narrative: "to open Russia to allied freight"
      text: "You lose a lever, and keep the road"
      ease: 1.3
      stance: 0.2
      bill: {independence: 2}
      passed: "The European study of the Caspian route is extended by five years."
      plot:
        title: "A trade route around you"
        text: "Europe offers to pay for railways and ferries from China to Turkey. You are not on the map."
        targets: [KAZ, KGZ]
        succeeded: "The first train goes round you, with two presidents waving from it."
    safe-deposits:
      title: "A haven for allied fortunes"
      narrative: "to shelter allied fortunes in Russian banks"
      text: "Your banks will ask no questions"
      acts: [2, 3]
      ease: 1.3
      stance: 0.2
      bill: {office: 3}
      passed: "Several heavy aircraft land in Moscow. A blogger has their numbers."
      plot:
        title: "A list of the presidents' villas"
        text: "Western lawyers have traced what two ruling families own abroad. They have not yet decided to freeze it."
        targets: [TJK, BLR]
        succeeded: "Two presidents hear from their children, and begin to speak of peace."
  asks:
    gas-for-minsk:
      holder: BLR
      thing: gas
      title: "Gas at the price of Smolensk"
      narrative: "to sell it gas at Russian prices"
      text: >-
        We rotted in the same trenches, and I pay twice what Smolensk pays! Is it a different gas? Does it get tired on the way?
        Gazprom has room for one discount. I have room for it too.
      bill: {office: 8}
      occasions:
        - day: 2021-11-30
          text: >-
            Europe is paying a thousand dollars for what Minsk wants at seventy. Its president has come to Sochi with a sack of
            his own potatoes, and shows no sign of leaving.
        - day: 2022-09-26
          text: >-
            Gazprom has lost its European customers, and the treasury is paying for a war. Minsk feels that this is the moment to
            settle the price for three years.
      kept: "Minsk gets its price. Smolensk, where the villages burn wood, hears of it."
      broken: "You refer it to a commission. Minsk begins to speak of its European heritage."
      taken: "The West hints at a port for Belarusian potash"
    iskanders:
      holder: BLR
      thing: missiles
      title: "Your spare missiles, under its command"
      narrative: "to give it missiles under its own command"
      text: >-
        Give me Iskanders. Not your crews with my flag on the door: mine, with my own button. I shall not press it. I only want
        the Poles to wonder, and perhaps you a little.
      bill: {independence: 17}
      occasions:
        - day: 2021-11-15
          text: >-
            Minsk has driven migrants at the Polish wire, and now feels threatened by the Poles. It wants the launchers this
            month. Your general staff asks who will be deciding when Russia goes to war with NATO.
        - day: 2022-06-25
          if: "fired(ukraine_2022)"
          text: >-
            Your army went to Kyiv through his country, and came back through it too. He has come to St Petersburg for the rent.
            He has brought drivers for the launchers.
      kept: "The launchers go west. Your next war can now be started in Minsk."
      broken: "You send a model, in a walnut case. He shows it on television."
      taken: "The West opens a quiet channel to Minsk"
    union-state:
      holder: BLR
      title: "No more talk of one state"
      narrative: "to drop all plans for a single state"
      text: >-
        Your people keep bringing me road maps, and every road ends in the Kremlin. One currency, one parliament, and I am what,
        a governor? Burn the last map, and I am your brother for life.
      bill: {office: 5, independence: 9}
      occasions:
        - day: 2021-11-04
          text: >-
            The union programmes are to be signed today. He has never been weaker, and your staff has waited twenty years for
            this morning. His copy has come back with the political chapter torn out.
        - day: 2022-10-10
          text: >-
            Minsk will discuss a joint army group, once it has a letter saying that Belarus will never be asked to join Russia.
            It has noticed that you have been adding provinces.
      kept: "You sign away the union. Twenty years of subsidies have bought a neighbour."
      broken: "The chapter stays in. He develops a cold that lasts through three meetings."
      taken: "The West calls him president again, once, by telephone"
    name-baku:
      holder: ARM
      title: "Your word against Baku"
      narrative: "to name Azerbaijan if it attacked"
      text: >-
        You are our ally, and you call yourself a mediator. Can a man be both? When they cross our border, say who crossed
        it. One sentence, with a subject and a verb.
      bill: {independence: 5}
      offends: KAZ
      occasions:
        - day: 2021-05-17
          if: "fired(syunik_2021)"
          text: >-
            Azerbaijani soldiers are camped inside Syunik, and Yerevan is waiting for its sentence. Ankara would take it
            personally. So would Kazakhstan, whose other road to the sea runs through Baku.
        - day: 2022-09-14
          if: "fired(armenia_sept_2022)"
          text: >-
            Shells have fallen on Jermuk, and Yerevan has telephoned three times in one night. Half of what you can still import
            comes through Turkey and Azerbaijan. The Turkic capitals are listening.
      kept: "You name Azerbaijan. Your lorries begin to wait at its border."
      broken: "You urge both sides to show restraint. Yerevan invites the American ambassador to dinner."
      taken: "The West says the sentence that Yerevan wanted"
    arms-for-yerevan:
      holder: ARM
      thing: missiles
      title: "Your spare missiles, already paid for"
      narrative: "to deliver the missiles that it had paid for"
      text: >-
        Our air defence lies in a scrapyard in Baku, where they show it to schoolchildren. We will pay for more in advance. We
        ask for something unusual: that it then arrives.
      bill: {office: 9}
      occasions:
        - day: 2021-11-17
          text: >-
            Armenia lost more posts yesterday, and asks where its batteries are. They are on a train, with their instructors.
            Your general staff has pencilled the same train in for Belgorod.
        - day: 2022-09-19
          text: >-
            Armenia's defence minister has come with the receipt. The batteries that he paid for exist, and are at present all
            that covers the railway at Valuyki.
      kept: "The batteries go south with their crews. There is a gap in the sky over Valuyki."
      broken: "You keep the missiles and the money. Yerevan sends a buyer to Delhi."
      taken: "The West offers Yerevan French radars"
    guards-for-syunik:
      holder: ARM
      thing: brigade
      title: "Your last reserve, on its border"
      narrative: "to station a brigade on its border"
      text: >-
        You have had a base with us for a quarter of a century, and it has watched two wars from the window. Put a brigade where
        the shooting is. They would not dare, if it were you.
      bill: {office: 16}
      occasions:
        - day: 2021-08-26
          text: >-
            Baku has closed Armenia's road to Iran for two days, to see what you would do. Yerevan has marked out posts for a
            brigade. The only one to spare is the reserve of your western border.
        - day: 2022-09-20
          text: >-
            Yerevan expects another attack before the snow, and asks for the brigade. After the retreat from Kharkiv it is the
            only one behind Valuyki that still has its lorries.
      kept: "The brigade flies to Syunik. Its trenches at home are handed to cadets."
      broken: "You send a fact-finding mission. Yerevan already had the facts."
      taken: "The West offers Yerevan monitors with binoculars"
    gas-for-yerevan:
      holder: ARM
      thing: gas
      title: "Cheap gas after its defeat"
      narrative: "to sell it cheap gas"
      text: >-
        You own our pipes, our railway and the meter on my wall. We have lost a war and have refugees in every school. Could the
        ally have a word with the owner?
      bill: {office: 4}
      occasions:
        - day: 2021-12-13
          text: >-
            Gazprom's contract with Armenia runs out this month, and it wants more. It has one discount in its budget. Yerevan
            has already announced who is getting it.
        - day: 2022-10-03
          text: >-
            Yerevan is full of your own young men, who have doubled the rents. Its government asks whether, as it is heating
            them, it might have the discount.
      kept: "Armenia gets the discount. Your talk shows ask what it has done to deserve it."
      broken: "You explain that Gazprom is a private company. Yerevan laughs for some time."
      taken: "The West pledges Armenia two billion euros"
    pipeline:
      holder: KAZ
      title: "Hands off its pipeline"
      narrative: "not to interfere with its oil pipeline"
      text: >-
        Four fifths of our oil exports cross your land to Novorossiysk. We have observed that the weather there depends on our
        statements. A treaty might improve the climate.
      bill: {independence: 14}
      occasions:
        - day: 2021-08-12
          text: >-
            Some oil has been spilt at Novorossiysk, and your inspectors could close the terminal for as long as you like.
            Kazakhstan has sent over the treaty under which they could not.
        - day: 2022-07-06
          if: "fired(ukraine_2022)"
          text: >-
            Kazakhstan's president has declined to recognise your Donbas republics, on your own stage. A district judge is ready
            to close his pipeline for a month. You did promise.
      kept: "The oil flows whatever Kazakhstan says. It begins to say more."
      broken: "The terminal closes over its paperwork. Kazakhstan orders tankers for the Caspian."
      taken: "The West pays for a route across the Caspian"
    northern-border:
      holder: KAZ
      title: "Silence about its north"
      narrative: "to silence claims to its northern provinces"
      text: >-
        Certain of your deputies describe our northern provinces as a gift from Russia. We are sure that they speak only for
        themselves. It would be reassuring to see one of them lose something.
      bill: {office: 10}
      occasions:
        - day: 2021-08-18
          text: >-
            Your talk shows have spent a week on the sufferings of Russians in Kazakhstan, with maps. The ratings are splendid,
            and the Duma election is next month. Kazakhstan asks you to switch it off.
        - day: 2022-08-02
          text: >-
            A post under the name of one of your highest officials calls Kazakhstan an artificial state. He says that he was
            hacked. Kazakhstan would like him dismissed, for carelessness with passwords.
      kept: "You disown your patriots in public. They have long memories, and channels."
      broken: "You speak of freedom of opinion. Kazakhstan raises its defence budget."
      taken: "The West and Ankara vouch for Kazakhstan's borders"
    gas-for-the-north:
      holder: KAZ
      thing: gas
      title: "Cheap gas for its northern towns"
      narrative: "to supply its northern towns with cheap gas"
      text: >-
        Our north burns coal, and your pipes end just across the border. We would welcome them at a friendly price, provided that
        the pipes became ours. We mention that China has also called.
      bill: {office: 4, independence: 4}
      offends: BLR
      occasions:
        - day: 2021-10-07
          text: >-
            The contract for northern Kazakhstan is ready, at a price below what Belarus pays. Minsk has obtained a copy, and its
            president is said to have broken a hockey stick.
        - day: 2022-10-13
          text: >-
            You are in Astana, where nobody met you at the aircraft but the prime minister. The gas contract is on the table.
            Minsk has asked to be told the figure.
      kept: "Kazakhstan gets the discount and the pipes. Minsk gets the news."
      broken: "You insist on owning the pipes. Kazakhstan thanks you, and returns China's call."
      taken: "The West's oil firms promise Kazakhstan a gas plant"
    side-with-bishkek:
      holder: KGZ
      thing: side
      title: "Your side against Dushanbe"
      narrative: "to take Bishkek's side against Dushanbe"
      text: >-
        You arm us, you arm them, and then you are sorry for our loss. The maps of that border are in your archive. Take them
        out, and say who is standing on whose land.
      bill: {independence: 4}
      offends: TJK
      occasions:
        - day: 2021-05-04
          if: "fired(kyrgyz_tajik_2021)"
          text: >-
            Batken is burying its dead. Tajikistan's president is to be your only foreign guest on Victory Day, and Bishkek asks
            whether you will say it before the parade or after.
        - day: 2022-09-18
          if: "fired(kyrgyz_tajik_sept_2022)"
          text: >-
            Rockets have hit Batken, and more than a hundred thousand people have fled. Both armies fired your ammunition.
            Bishkek wants the archive opened today.
      kept: "You find for Bishkek. Dushanbe shows a Chinese general the land next to your base."
      broken: "The maps turn out to be under restoration. Bishkek cancels your exercise."
      taken: "The West sends Bishkek aid for Batken"
    migrants:
      holder: KGZ
      title: "An amnesty for its migrants"
      narrative: "to grant its migrants an amnesty"
      text: >-
        A third of our economy is sent home from your building sites. Your police treat our boys as a cash machine, then ban
        them for five years. Tear up the blacklist. It costs you nothing.
      bill: {office: 10}
      occasions:
        - day: 2021-09-06
          text: >-
            The amnesty for seventy thousand Kyrgyz is ready to sign, two weeks before the Duma election. There has just been a
            brawl in Moscow, and every party is against migrants.
        - day: 2022-09-27
          if: "fired(mobilisation_2022)"
          text: >-
            Your recruiters have set up a desk in Moscow's migration centre. Bishkek wants its citizens pardoned and left alone,
            in the week in which you are calling up your own.
      kept: "The blacklist is torn up. Your patriots ask whose president you are."
      broken: "The raids go on. Every village in Kyrgyzstan has the video."
      taken: "The West offers the Kyrgyz visas to pick fruit"
    missiles-for-bishkek:
      holder: KGZ
      thing: missiles
      title: "Your spare missiles for Batken"
      narrative: "to supply missiles for the defence of Batken"
      text: >-
        You have had an air base with us for years, rent free, more or less. We have an air defence too: he is called Bakyt, and
        he has binoculars. Give us something that goes up.
      bill: {office: 4}
      offends: TJK
      occasions:
        - day: 2021-05-24
          if: "fired(kyrgyz_tajik_2021)"
          text: >-
            Tajik helicopters flew over Batken in April, and nothing could be done about it. Kyrgyzstan's president has come to
            Sochi for the missiles. Dushanbe asks against whom an ally needs them.
        - day: 2022-08-22
          text: >-
            Both sides are digging in at Batken. Bishkek has poured the concrete for your launchers, and it faces south, towards
            another member of the alliance.
      kept: "One ally can now shoot down another, with your compliments."
      broken: "You send a catalogue. Bishkek buys Turkish drones."
      taken: "The West lets Ankara sell Bishkek drones"
    side-with-dushanbe:
      holder: TJK
      thing: side
      title: "Your side against Bishkek"
      narrative: "to take Dushanbe's side against Bishkek"
      text: >-
        I have been your friend through five Kyrgyz presidents. They come, they shout, they flee to Minsk or go to prison. When
        there is trouble at Vorukh, consider which of us will still be here.
      bill: {independence: 4}
      offends: KGZ
      occasions:
        - day: 2021-05-08
          if: "fired(kyrgyz_tajik_2021)"
          text: >-
            He has come for Victory Day, the only president who did, a week after his army burned Kyrgyz villages. He would like
            to stand next to you, and to hear you call it self-defence.
        - day: 2022-10-04
          text: >-
            Tajikistan's president turns seventy tomorrow. He expects an order for strengthening regional peace, with a citation
            that mentions Vorukh. In Batken they are still clearing the rubble.
      kept: "You honour him as a peacemaker. Bishkek sends a deputy minister to your birthday."
      broken: "You send a vase. It is displayed in a corridor."
      taken: "The West builds Dushanbe new border posts"
    base-201:
      holder: TJK
      thing: brigade
      title: "Your last reserve, on the Panj"
      narrative: "to reinforce the Afghan border"
      text: >-
        I gave you a base until 2042 and asked no rent. I do count the men in it. When the Afghans come to the river, I wish to
        count more of them, and not fewer.
      bill: {office: 14}
      occasions:
        - day: 2021-08-24
          if: "fired(taliban_2021)"
          text: >-
            Kabul has fallen, and the Taliban are taking photographs on the bridges of the Panj. Dushanbe wants a brigade, for
            good. Your general staff had been keeping that one for the west.
        - day: 2022-09-08
          if: "fired(ukraine_2022)"
          text: >-
            You have quietly taken fifteen hundred men from the base for Ukraine, and Dushanbe has counted. It wants them
            replaced from the only reserve that you have, which is at Valuyki.
      kept: "The brigade watches an empty river, three thousand kilometres from Valuyki."
      broken: "The barracks stay half empty. Dushanbe holds an exercise with the Americans."
      taken: "The West sends Dushanbe drones for the river"
    respect:
      holder: TJK
      title: "To be consulted, as an equal"
      narrative: "to consult it on Afghanistan"
      text: >-
        You receive the Taliban in Moscow, and I learn of it from television. I do not ask for money. I ask that on Afghanistan
        you do nothing until you have heard me, to the end.
      bill: {independence: 9}
      occasions:
        - day: 2021-10-19
          if: "fired(taliban_2021)"
          text: >-
            A Taliban delegation lands in Moscow tomorrow. Your diplomats have worked on it for seven years. Dushanbe has been
            consulted, as you promised, and says no.
        - day: 2022-10-14
          text: >-
            At the table in Astana, Tajikistan's president has been lecturing you on respect for seven minutes, on camera. He
            wants your oil deal with the Taliban cancelled. He has paused for your answer.
      kept: "You give way. Your Afghan policy is now made in Dushanbe."
      broken: "You thank him for his frankness, and go ahead. He tells the story to every visitor."
      taken: "The West receives him in Paris, with the horse guards"
    seat-for-minsk:
      holder: BLR
      thing: seat
      title: "The spare Soyuz seat, for Minsk"
      narrative: "to fly a Belarusian into space"
      text: >-
        They keep closing countries to me. So we shall go over the top! Give me a seat in your rocket. I have picked the
        girl, and the potato.
      bill: {office: 8}
      occasions:
        - day: 2021-12-29
          text: >-
            A Japanese billionaire has just shown what a seat is worth. Minsk offers condensed milk.
        - day: 2022-07-12
          text: >-
            The crew list closes today. Minsk has already printed the stamp.
      kept: "A Russian who trained for eleven years gives up his seat, and gives an interview."
      broken: "You offer to take the potato."
      taken: "The West hints at spare parts for Minsk's airline"
    seat-for-kazakhstan:
      holder: KAZ
      thing: seat
      title: "The spare Soyuz seat, for a Kazakh"
      narrative: "to fly a Kazakh into space"
      text: >-
        For sixty years we have received the parts of your rockets that come down. We would be interested in the part that
        goes up.
      bill: {office: 8}
      occasions:
        - day: 2021-10-05
          text: >-
            You have found room in orbit for an actress. Kazakhstan asks whether its colonel should audition.
        - day: 2022-09-21
          text: >-
            An American flies from Baikonur today. The landlord asks how hostile one must be to qualify.
      kept: "You pay for the seat. The cosmonaut thanks all partners equally."
      broken: "Kazakh bailiffs take an interest in your launch pad."
      taken: "The West shows the Kazakhs round Cape Canaveral"
    oysters:
      holder: BLR
      title: "No questions about its oysters"
      narrative: "to overlook its smuggling of European food"
      text: >-
        Your inspectors say that Belarus has no sea. Is that brotherly? If you must catch a smuggler, the papers all say
        Kazakhstan.
      bill: {office: 5}
      offends: KAZ
      occasions:
        - day: 2021-12-20
          text: >-
            Forty lorries of Belarusian oysters are held at Smolensk. Minsk advises you to decide before they thaw.
        - day: 2022-06-06
          text: >-
            Belarus has had a record harvest of kiwis. Your customs need somebody to blame.
      kept: "You fine the Kazakhs, who never got a bite."
      broken: "You send a bulldozer. Minsk mourns the labour of its peasants."
      taken: "The West waves Minsk's lorries through"
    alphabet:
      holder: KAZ
      title: "Your blessing on its Latin alphabet"
      narrative: "to approve its change to the Latin alphabet"
      text: >-
        We are leaving only your alphabet, and very slowly. It would be helpful to hear from you that the letter Q is not a
        NATO base.
      bill: {office: 6, independence: 5}
      occasions:
        - day: 2021-11-10
          text: >-
            The Kazakhs have a primer for their fourth draft alphabet. You are to write the preface.
        - day: 2022-06-16
          text: >-
            A delegation has come to your forum from Qazaqstan. It will sit down when the nameplate agrees.
      kept: "Your patriots report forty-two letters surrendered without a fight."
      broken: "You object. The reply comes in English."
      taken: "The West prints Kazakhstan's new primers"
    prisoners:
      holder: ARM
      title: "Its prisoners, fetched from Baku"
      narrative: "to bring its prisoners back from Baku"
      text: >-
        Point eight of your ceasefire says that the prisoners come home. You often quote point nine, so you must have passed
        it on the way.
      bill: {independence: 9}
      occasions:
        - day: 2021-11-26
          text: >-
            Both leaders are in Sochi. Yerevan has a list of names, and Baku a list of prices.
        - day: 2022-08-31
          text: >-
            The prisoners' mothers are at the gate of your base in Gyumri. They have brought your signature.
      kept: "The aircraft lands full. Baku will tell you later what you owe."
      broken: "The aircraft lands empty, in front of the families."
      taken: "The West brings fifteen Armenians home"
    no-rockets:
      holder: ARM
      title: "No more allied rockets for Baku"
      narrative: "to stop allied sales of rockets to Baku"
      text: >-
        We collect what falls on us, and the labels need no translation. Could the alliance stop supplying us by that route?
        Begin with Minsk.
      bill: {independence: 5}
      offends: BLR
      occasions:
        - day: 2021-10-12
          text: >-
            A train from Minsk is crossing Russia to Baku. Its tractors have a range of two hundred kilometres.
        - day: 2022-07-20
          text: >-
            Baku's freighters are loading in Belarus. Yerevan reminds you whose sky lies between.
      kept: "The cargo goes back. Minsk has already spent the deposit."
      broken: "You call it business. Yerevan expects delivery shortly."
      taken: "The West blacklists Baku's arms dealers"
    kambarata:
      holder: KGZ
      thing: dam
      title: "Your dam fund, for Kambarata"
      narrative: "to finance the Kambarata dam"
      text: >-
        You promised us a dam in 2009, and again in 2012. We have enough foundation stones to block the river. This time send
        money.
      bill: {office: 9}
      occasions:
        - day: 2021-10-25
          text: >-
            Bishkek is rationing power, and wants the loan. It asks you not to bring up the last one.
        - day: 2022-06-08
          text: >-
            Work has begun at Kambarata again. The excavator is hired until Friday.
      kept: "You pay. To save time, the treasury writes it off the same day."
      broken: "You send another foundation stone."
      taken: "The West's bankers measure a Kyrgyz gorge"
    rogun:
      holder: TJK
      thing: dam
      title: "Your dam fund, for Rogun"
      narrative: "to finance the Rogun dam"
      text: >-
        Your engineers once proposed to make my dam fifty metres lower. I have decided to forgive them. You may pay for those
        fifty metres.
      bill: {office: 9}
      occasions:
        - day: 2021-12-27
          text: >-
            He has brought a model of Rogun to St Petersburg. Your part lifts off.
        - day: 2022-06-28
          text: >-
            You are in Dushanbe, before a pyramid of melons. The estimate for Rogun is under your plate.
      kept: "The dam rises on your money, under his portrait."
      broken: "Your base begins to share in the national power cuts."
      taken: "The West calls Rogun green, and offers a loan"
    customs-share:
      holder: KGZ
      title: "A slice of the Kazakhs' customs money"
      narrative: "to raise its share of customs duties at Kazakhstan's expense"
      text: >-
        We get 1.9 per cent of the union's duties. In a restaurant that would be an insult. Take some from the Kazakhs: they
        get it back at the border anyway.
      bill: {office: 4}
      offends: KAZ
      occasions:
        - day: 2021-12-10
          text: >-
            The union is dividing its duties. Bishkek has brought its own calculator.
        - day: 2022-08-26
          text: >-
            The premiers are at Issyk-Kul. Their boat will return to shore when the shares are agreed.
      kept: "Bishkek gets three per cent. Kazakhstan admires your generosity with its money."
      broken: "Kyrgyz customs stop noticing China."
      taken: "The West drops its duties on Kyrgyz goods"
    pamiris:
      holder: TJK
      title: "Its Pamiris, with your passports"
      narrative: "to hand over its Pamiri critics"
      text: >-
        Certain Pamiris criticise me from Moscow, in the belief that they are your citizens. Any office can make a clerical
        error.
      bill: {office: 8, independence: 3}
      occasions:
        - day: 2022-01-12
          text: >-
            Pamiris have picketed the Tajik embassy. Dushanbe has booked their seats, one way.
        - day: 2022-07-29
          text: >-
            Dushanbe wants two brothers from Moscow. Their sentences are typed already.
      kept: "They vanish at Domodedovo. Everybody learns what your passport is worth."
      broken: "You cite human rights. Dushanbe asks the interpreter to repeat it."
      taken: "The West deports a critic to Dushanbe"
