# yaml-language-server: $schema=../scenario.schema.json
# The asks, their bills and their scenes are invented, and so is the summit of April 2021. No line is a quotation.
calendar:
  state: KAZ
  opens: 2021-01-18
  office: 86
  independence: 76
  rival: {name: "The old guard"}
  crisis:
    event: kazakhstan_2022
    title: "The streets rise in January 2022"
    ruling: "call it foreign meddling"
    until: 2022-02-21
  acts:
    - {visits: [2021-01-18, 2021-02-22], summit: {day: 2021-04-05, title: "The spring summit"}}
    - {visits: [2021-06-07, 2021-07-19], summit: {day: 2021-09-16, title: "The Dushanbe summit"}}
    - {visits: [2021-10-04, 2021-11-01], summit: {day: 2021-12-28, title: "The St Petersburg summit"}}
  abroad:
    to: TUR
    title: "Fly to Ankara"
    text: "Contracts, and a toast to the Turkic world. Moscow asks for a map of that world."
  last_night: >-
    The squares of the west are full, and Almaty's shops are boarding up. It will be tomorrow. Your allies are
    making up their minds tonight, and you have time for two telephone calls.
  allies:
    RUS:
      lean: 2.0
      picture: blocks
      sways: TJK
      line: "We have known your predecessor for thirty years. You, we are still reading."
      hopeful: "A promising first chapter. We shall read on."
      friend: "It appears that one can do business with you directly."
      betrayed: "Your predecessor also said no. He took care never to have said yes."
      phone:
        title: "Your uranium mines"
        narrative: "to sell Moscow the uranium mines"
        text: >-
          The aircraft could be ready by morning. But our people will ask what they are guarding. It would be simpler if the
          uranium were ours.
        bill: {independence: 14}
        paid: "The shares change hands at three in the morning, at a friendly price."
        favour: "Moscow has finished reading you, and approves. It tells Dushanbe which of you is the leader."
    BLR:
      lean: 1.8
      picture: pipes
      sways: RUS
      line: "I had a square full of them too. I took a rifle and flew over it. Did I call you?"
      hopeful: "A diplomat has promised me something! I shall frame it."
      friend: "You are one of us after all. If they come for you, do not run."
      betrayed: "Five languages, and you lie in all of them."
      phone:
        title: "Blame the West, by name"
        narrative: "to blame the unrest on the West"
        text: >-
          I told you so! It is the Poles, it is always the Poles. Say so tonight, and throw out their foundations. Then I
          shall know that you are serious.
        bill: {office: 2, independence: 7}
        paid: "You name three embassies. Thirty years of balancing end in one paragraph."
        favour: "He gives you an hour of advice on riot police, then gives Moscow another."
    ARM:
      lean: 3.5
      picture: market
      sways: KGZ
      line: "A crowd brought me to power. And when we were at war, this alliance consulted its map."
      hopeful: "We have heard fine words from this alliance before. Yours were finer."
      friend: "You stood by us when it cost you something. I shall tell my square that."
      betrayed: "I chair this council now. Do send your request in writing."
      phone:
        title: "Call Baku an aggressor"
        narrative: "to call Azerbaijan an aggressor"
        text: >-
          You want me to send soldiers against a crowd. Me. Then give me one sentence to take to my own: that Baku's troops
          stand on Armenian soil.
        bill: {office: 4, independence: 4}
        paid: "You say it. Ankara and Baku stop returning your calls."
        favour: "He sighs, and agrees. He will explain it to Bishkek, as one man of the street to another."
    KGZ:
      lean: 1.0
      picture: lake
      sways: ARM
      line: "We have thrown out three presidents, and nobody sent a soldier. You get used to it."
      hopeful: "The elder brother has promised. The younger has heard that before."
      friend: "For once you treated us as kin. Kin turn up."
      betrayed: "Our lorries have waited at your border for years. Now you can wait."
      phone:
        title: "Pay double for its water"
        narrative: "to pay double for its water"
        text: >-
          Our parliament will howl, and half of it sympathises with your crowd. It howls less when it hears about money. Our
          rivers have watered you free for long enough.
        bill: {office: 8}
        paid: "The farmers of the south will learn of it with their spring bills."
        favour: "Bishkek will come, and tells Yerevan that a revolutionary may do so with a clear conscience."
    TJK:
      lean: 0.7
      picture: column
      sways: BLR
      line: "A country should have one Leader of the Nation. Kindly tell me which of you it is."
      hopeful: "A promise from the younger leader. We shall see whether it is his to give."
      friend: "Now I know which of you it is."
      betrayed: "I shall take the matter up with your predecessor."
      phone:
        title: "Ban its opposition as terrorists"
        narrative: "to ban its opposition as terrorists"
        text: >-
          Bearded men, you say? I have warned of them for thirty years. Mine have cousins in Almaty. Put them on your list,
          and on my aircraft.
        bill: {office: 6, independence: 2}
        paid: "Forty families are woken before dawn. None of them was on a square."
        favour: "He recognises a colleague in need, and says so to Minsk."
  motions:
    watch-list:
      title: "A joint watch on foreign agitators"
      narrative: "to keep a joint watch on foreign agitators"
      text: "A foreign hand becomes easier to see"
      ease: 0.9
      stance: 0.8
      passed: "Six security services begin to look for a foreign hand. None has ever failed to find one."
    one-veto:
      title: "One veto cannot stop a ruling"
      narrative: "to stop a lone veto from blocking a ruling"
      text: "Russia keeps its veto. You give up yours"
      ease: 0.7
      dissent: 1
      stance: -0.6
      bill: {independence: 6}
      passed: "Five states have each lost a veto, and four of them know whose idea it was."
    open-airfields:
      title: "Allied aircraft may land unannounced"
      narrative: "to let allied aircraft land unannounced"
      text: "Only one ally has the aircraft"
      ease: 0.9
      interests: {RUS: 2.2, KGZ: -0.4}
      bill: {independence: 5}
      passed: "Russian officers measure your runways, including those that you had not mentioned."
    guard-duty:
      title: "Allied troops shall not fire on crowds"
      narrative: "to forbid allied troops to fire on crowds"
      text: "Two of your allies came from a crowd"
      ease: 0.9
      interests: {ARM: 2.0, KGZ: 1.6, BLR: -0.8}
      passed: "Yerevan and Bishkek can tell that to their parliaments. Minsk asks what the rifles are for."
    extradition:
      title: "Extradition without a court"
      narrative: "to allow extradition without a court"
      text: "You had promised a listening state"
      ease: 0.9
      interests: {BLR: 2.2, TJK: 2.2}
      bill: {office: 4}
      passed: "Two presidents send their lists that evening. Almaty's lawyers send you your own speeches."
    hotline:
      title: "A hotline between the six leaders"
      narrative: "to link the leaders by a hotline"
      text: "It bypasses the old guard's switchboard"
      ease: 1.3
      strengthens_phone: 0.4
      passed: "You now have one telephone that does not click."
    one-channel:
      title: "Allies deal only with heads of state"
      narrative: "to have allies deal only with heads of state"
      text: "The old guard will take it as a challenge"
      acts: [1, 2]
      ease: 0.9
      weakens_rival: 0.35
      bill: {office: 4}
      passed: "His envoys are now met by deputy ministers. At home, his newspapers discover your faults."
    no-honorary-chair:
      title: "One chair for each member"
      narrative: "to give each member only one seat at the table"
      text: "A small matter of furniture"
      ease: 1.3
      stance: 0.2
      bill: {office: 2}
      passed: "He is given a medal instead, by post."
      plot:
        title: "An honorary chair for the old man"
        text: "His two oldest colleagues are asked to seat him at the council for life. They like the precedent."
        targets: [BLR, TJK]
        succeeded: "He sits between Minsk and Dushanbe, and they talk of old times. You are handed the coats."
    shared-files:
      title: "Intelligence goes through the council"
      narrative: "to pass all intelligence through the council"
      text: "You would read what your spies send"
      ease: 1.3
      stance: 0.2
      bill: {independence: 3}
      passed: "The file reaches you first. You correct its Chinese, and pass it on."
      plot:
        title: "A file on your years in Beijing"
        text: "Your own spy chief is preparing a file for Moscow. It explains why your Chinese is so good."
        targets: [RUS]
        succeeded: "The Kremlin does not believe the file, and keeps it on the desk."
    free-transit:
      title: "Joint posts on allied borders"
      narrative: "to set up joint posts on allied borders"
      text: "The customs service is not yours yet"
      ease: 1.3
      stance: 0.2
      bill: {independence: 2}
      passed: "With allied inspectors watching, the scanners turn out to work."
      plot:
        title: "A blockade in your name"
        text: "The old guard runs the customs. It means to stop every lorry from the south, and say that you ordered it."
        targets: [KGZ, TJK]
        succeeded: "Two countries' exports rot at your border, under your portrait."
    no-foreign-funds:
      title: "No money for an ally's politicians"
      narrative: "to ban the funding of an ally's politicians"
      text: "It is awkward to oppose in public"
      ease: 1.3
      stance: 0.2
      bill: {independence: 2}
      passed: "Several deputies cancel their orders for cars."
      plot:
        title: "Two parliaments for sale"
        text: "Only two allies must ask a parliament before sending troops. The family's bankers are visiting both."
        targets: [ARM, KGZ]
        succeeded: "Deputies in Yerevan and Bishkek discover a deep belief in non-interference."
    sealed-records:
      title: "Leaders' conversations stay secret"
      narrative: "to keep the leaders' conversations secret"
      text: "Each of them has said worse"
      acts: [2, 3]
      ease: 1.3
      stance: 0.2
      bill: {office: 2}
      passed: "Everybody thinks of his own tapes. Yours is returned unplayed."
      plot:
        title: "A tape of you at dinner"
        text: "You once did impressions of the leaders of Belarus and Armenia. The old guard has the recording."
        targets: [BLR, ARM]
        succeeded: "Each thinks that you have caught the other perfectly. Neither will forgive you."
  asks:
    reactor:
      holder: RUS
      title: "Your first reactor, built by Rosatom"
      narrative: "to order a reactor from Rosatom"
      text: >-
        You dig two fifths of the world's uranium, and sit in the dark. Let us build you a reactor. We supply the loan, the fuel
        and the engineers. It is only for sixty years.
      bill: {independence: 20}
      occasions:
        - day: 2021-09-03
          text: >-
            The grid is groaning under the bitcoin miners, and Rosatom has brought a model of the plant, with little trees. The
            Koreans and the French have not been told that there is a tender.
        - day: 2021-12-14
          text: >-
            Almaty has had its power cut again. Russia can spare some current this winter, its minister says, for a customer who
            has chosen a site on Lake Balkhash.
      kept: "You sign. Your grandchildren will be buying the fuel rods."
      broken: "You announce a study of all bidders. Moscow raises the price of its current."
      taken: "The old guard offers Moscow a uranium mine"
      do: [{shift: {dependence: [KAZ, RUS], by: 0.04}}]
    language:
      holder: RUS
      title: "Russian stays on every signboard"
      narrative: "to keep Russian on every signboard"
      text: >-
        Three and a half million Russians live with you, mostly near us. We should hate them to feel abroad. Our deputies are
        excitable people, and some of them own old maps.
      bill: {office: 15, independence: 4}
      occasions:
        - day: 2021-08-16
          text: >-
            Young men are filming shop girls who cannot serve them in Kazakh, and Russian television shows it every hour. Moscow
            wants arrests. Half of your own voters think that the young men have a point.
        - day: 2021-12-20
          text: >-
            Parliament has passed a law that lets signboards do without Russian. It lies on your desk, beside a note from the
            Russian embassy that asks after your pen.
      kept: "Moscow has its way. On Kazakh channels you are called the viceroy."
      broken: "You side with the state language. Russian television discovers your north."
      taken: "The old guard tells Moscow that you are a nationalist"
    crimea:
      holder: RUS
      thing: voice
      title: "Your word that Crimea is Russian"
      narrative: "to call Crimea Russian"
      text: >-
        You once said that you would not call it an annexation. That was a sentence with a hole in it. We should like to hear
        what you would call it.
      bill: {office: 4, independence: 15}
      occasions:
        - day: 2021-08-23
          text: >-
            Forty-six delegations are meeting in Kyiv about Crimea. Moscow would like one ally to speak in Yalta on the same day.
            Your lawyers ask how the argument would sound if it were about Petropavl.
        - day: 2021-12-16
          text: >-
            The General Assembly votes on Crimea today. Your usual silent vote will not do this year: Moscow has sent a paragraph,
            and wants it read aloud.
      kept: "You say it. Kyiv recalls its ambassador, and your northern governors sleep badly."
      broken: "You speak warmly of the UN Charter. Moscow has read it, and was not moved."
      taken: "The old guard's envoy takes a holiday in Yalta"
    laboratory:
      holder: RUS
      title: "Russian officers in your laboratory"
      narrative: "to admit Russian officers to an American-built laboratory"
      text: >-
        The Pentagon has built you a house for plague in Almaty. We are sure that it is for the marmots. We would be surer with
        a desk there, and a key.
      bill: {independence: 16}
      occasions:
        - day: 2021-05-17
          text: >-
            Six Russian army doctors have landed in Almaty with a great deal of luggage. The American ambassador mentions, as if
            in passing, who owns half of your largest oilfield.
        - day: 2021-11-29
          text: >-
            Your ministry has published plans for a second laboratory. Moscow's memorandum now covers both, and any other
            building that its inspectors may find interesting.
      kept: "The Russians get their key. The Americans take their microscopes home."
      broken: "You offer a guided tour. Russian television reports on battle marmots."
      taken: "The old guard sends Moscow the laboratory's files"
    oil-for-minsk:
      holder: BLR
      thing: fuel
      title: "Your spare oil for its refineries"
      narrative: "to supply its refineries with oil"
      text: >-
        I have two fine refineries and one supplier, who turns the tap whenever I have an opinion. Sell me a million tonnes. Just
        so that he sees it go by in his own pipe.
      bill: {office: 4}
      offends: RUS
      occasions:
        - day: 2021-05-10
          text: >-
            Russian firms are cutting off the Naftan refinery for fear of American sanctions. Minsk wants your oil now. It would
            have to cross Russia, which has not been asked.
        - day: 2021-12-06
          text: >-
            Minsk is haggling with Moscow over next year's oil, and has told the press that yours is on its way. All that it
            lacks is the oil.
      kept: "The tank cars roll west. Moscow counts them at every station."
      broken: "You plead transit difficulties. Minsk says that it knows their surname."
      taken: "The old guard's traders find oil for Minsk"
    sanctions:
      holder: BLR
      thing: voice
      title: "Your voice against sanctions"
      narrative: "to speak against the sanctions on Minsk"
      text: >-
        You were a big man at the United Nations, you know which fork to use. So go and tell them that I am a legitimate
        president! From you it will sound like a foreign language.
      bill: {independence: 8}
      occasions:
        - day: 2021-05-28
          text: >-
            Belarus has forced down an airliner to arrest one passenger, and Europe has closed its skies. Minsk wants you to say
            that there really was a bomb threat. Europe buys most of your oil.
        - day: 2021-12-02
          text: >-
            Migrants are freezing at the Polish wire, and Brussels has passed its fifth list of sanctions. Minsk has drafted your
            protest. It is eleven pages long, and mentions the war.
      kept: "You defend Minsk. In Brussels, somebody opens a file on your banks."
      broken: "You oppose politicising trade in general. Minsk does not live in general."
      taken: "The old guard toasts Minsk as a fellow founder"
    western-drill:
      holder: BLR
      thing: brigade
      title: "Your paratroops on the Polish border"
      narrative: "to send paratroops to the Polish border"
      text: >-
        NATO is clanking its tracks under my window. Send me your paratroops, and let the Poles see some new faces. I shall feed
        them. They will come home fat!
      bill: {office: 4, troops: 0.2}
      occasions:
        - day: 2021-09-09
          text: >-
            The Zapad exercise begins tomorrow. You had thought of a platoon. Minsk has built barracks for a brigade, with stoves
            for the winter.
        - day: 2021-11-15
          text: >-
            Poland has fifteen thousand soldiers at the wire, and Minsk wants yours opposite them. It has asked for the one
            brigade whose commander you appointed yourself.
      kept: "Your most loyal brigade winters near Grodno, five days by rail from Almaty."
      broken: "You send a military band. Minsk does not let it play."
      taken: "The old guard orders a thousand Belarusian tractors"
    border-vote:
      holder: ARM
      thing: voice
      title: "Your vote on its border"
      narrative: "to name the attacker if its border was crossed"
      text: >-
        One day you will want us to see an attack where others see a muddle. So shall we, and sooner. When Baku's soldiers stand
        on our land, will you say whose land it is?
      bill: {independence: 7}
      offends: BLR
      occasions:
        - day: 2021-05-19
          if: "fired(syunik_2021)"
          text: >-
            Azerbaijani soldiers have pitched tents at a lake in Syunik. Yerevan is collecting signatures for the word incursion.
            Your tankers unload in Baku, and Minsk has rockets to sell there.
        - day: 2021-11-17
          text: >-
            There was a battle on Armenia's eastern border yesterday. Its prime minister is on the line. He has your promise in
            front of him, and reads it to you, with the date.
      kept: "You say that the land is Armenian. Baku finds a fault in your tankers' papers."
      broken: "You recommend demarcation. Yerevan says that it will remember the word."
      taken: "The old guard shows Yerevan your letters to Baku"
    no-toast:
      holder: ARM
      title: "No toast to Baku's victory"
      narrative: "not to celebrate Baku's victory"
      text: >-
        We buried four thousand boys, and our ally sent the winner congratulations. I do not ask you to weep. When the Turkic
        presidents raise their glasses, leave yours on the table.
      bill: {office: 9}
      occasions:
        - day: 2021-03-31
          text: >-
            The Turkic Council meets today, with your predecessor as its honorary chairman. The draft hails the liberation of
            Karabakh. To strike that out, you must contradict him in public.
        - day: 2021-11-12
          text: >-
            On an island off Istanbul, the Turkic presidents are giving Baku's leader a medal for the war. Everybody has stood
            up. The camera is moving along the row towards you.
      kept: "You withhold your applause. At home they ask what kind of Turk you are."
      broken: "You applaud, briefly. Armenian television plays it slowly."
      taken: "The old guard's friends in Moscow call on Yerevan"
    goris-road:
      holder: ARM
      thing: brigade
      title: "Your peacekeepers on the Goris road"
      narrative: "to send peacekeepers to the Goris road"
      text: >-
        Our road to Iran now runs through their checkpoints. You have a brigade with blue helmets and good English. Baku might
        fire on us, but would it fire on a brother?
      bill: {office: 4, troops: 0.2}
      occasions:
        - day: 2021-08-26
          text: >-
            Azerbaijani troops have closed the road from Goris to Kapan, and three villages have no bread. Yerevan asks how soon
            your brigade can fly. Your security chief is oddly keen that it should.
        - day: 2021-11-22
          text: >-
            Baku has put customs posts on Armenia's road south. Yerevan has found quarters for your brigade until spring, in a
            school that has no pupils left.
      kept: "Your steadiest soldiers will spend the winter escorting Iranian lorries."
      broken: "You offer to host talks. Yerevan has been to talks."
      taken: "The old guard promises Yerevan a loan"
    side-with-bishkek:
      holder: KGZ
      thing: side
      title: "Your side against Dushanbe"
      narrative: "to take Bishkek's side against Dushanbe"
      text: >-
        You call us your closest brothers at every wedding. Good. When it comes to blows at Batken, remember that a brother does
        not hold both coats.
      bill: {independence: 4}
      offends: TJK
      occasions:
        - day: 2021-04-30
          if: "fired(kyrgyz_tajik_2021)"
          text: >-
            Villages in Batken are burning, and Almaty's students are collecting blankets for the Kyrgyz. Bishkek wants a
            sentence with Tajikistan as its subject. You are due in Dushanbe next month.
        - day: 2021-12-08
          text: >-
            Lorries have been stoned on the Batken road again. Bishkek is taking the matter to the secretariat, and has left room
            on the complaint for an elder brother.
      kept: "You blame Tajikistan. Dushanbe takes your portrait out of the guest house."
      broken: "You grieve with both brotherly peoples. Bishkek asks how many brothers you have."
      taken: "The old guard pays for new roofs in Batken"
    winter-fuel:
      holder: KGZ
      thing: fuel
      title: "Your spare fuel for its winter"
      narrative: "to lend it fuel for the winter"
      text: >-
        The Toktogul reservoir is so low that you can see the old village. When Bishkek gets cold, it changes presidents. Lend
        us fuel. You do not want that habit to spread.
      bill: {office: 9}
      occasions:
        - day: 2021-09-27
          text: >-
            Bishkek wants its fuel before the frost. Your own farmers are queuing for diesel in the middle of the harvest, and
            can read the labels on the trains.
        - day: 2021-12-13
          text: >-
            Bishkek has switched off its street lamps, and asks for the trains that you promised. In Zhanaozen, where they pump
            the stuff, the price has gone up again.
      kept: "Bishkek will be warm. In your own west, the drivers start a chat group."
      broken: "You have none to spare. Bishkek burns coal, and coughs in your direction."
      taken: "The old guard sends Bishkek coal from its own mines"
    lorries:
      holder: KGZ
      title: "Its lorries waved through"
      narrative: "to let its lorries through customs"
      text: >-
        We joined a customs union with you, and the queue got longer. Our apricots turn to jam at your border. Somebody there is
        getting very rich. Is it you? No? Then open it.
      bill: {office: 8}
      occasions:
        - day: 2021-04-19
          text: >-
            Three hundred Kyrgyz lorries are standing at Ak-Tilek. You can clear them with one order. The men who lose by it were
            all at your predecessor's birthday.
        - day: 2021-11-25
          text: >-
            The queue at Ak-Tilek is nine kilometres long, and has its own barber. Your customs chief says that he needs to
            consult. He does not say whom.
      kept: "The barrier goes up. Several important families stop returning your calls."
      broken: "You set up a working group. The drivers name a stray dog after it."
      taken: "The old guard opens its own gate to Kyrgyz lorries"
    side-with-dushanbe:
      holder: TJK
      thing: side
      title: "Your side against Bishkek"
      narrative: "to take Dushanbe's side against Bishkek"
      text: >-
        We are the only Persians at a table of Turks, and we notice how the dishes are passed. When the Kyrgyz next provoke us,
        show me that this is an alliance and not a family.
      bill: {office: 4}
      offends: KGZ
      occasions:
        - day: 2021-05-19
          if: "fired(kyrgyz_tajik_2021)"
          text: >-
            You are in Dushanbe, three weeks after the fighting at Batken. Ten thousand children have been lined up to wave. The
            joint statement, which you are shown in the car, speaks of Kyrgyz aggression.
        - day: 2021-12-09
          text: >-
            Bishkek has bought Turkish drones. Dushanbe wants you to call that a threat to an ally, and encloses a history of the
            valley in six volumes, by its president.
      kept: "You take Dushanbe's part. In Bishkek they picket your embassy."
      broken: "You praise the ancient culture of both peoples. Dushanbe knows of only one."
      taken: "The old guard hunts ibex with Dushanbe's ruling family"
    afghan-border:
      holder: TJK
      thing: brigade
      title: "Your brigade on the Afghan border"
      narrative: "to send a brigade to the Afghan border"
      text: >-
        In the nineties a Kazakh battalion stood on my river, and seventeen of its sons fell in one gorge. I have not forgotten.
        The Americans will not guard it. I have kept your place for you.
      bill: {office: 4, troops: 0.2}
      occasions:
        - day: 2021-08-24
          if: "fired(taliban_2021)"
          text: >-
            Kabul has fallen, and white flags fly on the bridges of the Panj. Dushanbe asks for your mountain brigade. Its
            barracks are three hours from Almaty, which is why you like it there.
        - day: 2021-12-01
          if: "fired(taliban_2021)"
          text: >-
            The Taliban have moved a battalion of suicide bombers to the river, or say so. Dushanbe wants your brigade before the
            passes close. They open again in April.
      kept: "The brigade goes south. It will not be back before the spring."
      broken: "You send tents. Dushanbe has them counted, and publishes the number."
      taken: "The old guard's spies share their files with Dushanbe"
    no-wheat:
      holder: TJK
      title: "No wheat for the Taliban"
      narrative: "to sell the Taliban no wheat"
      text: >-
        Everybody is preparing to have tea with the Taliban. I alone have not forgotten what they are. They will eat your bread.
        When the day comes, let them ask my pardon for it first.
      bill: {office: 7, independence: 4}
      occasions:
        - day: 2021-09-28
          if: "fired(taliban_2021)"
          text: >-
            Your ambassador has been received in Kabul, and the Taliban will pay cash for flour. Dushanbe reminds you of your
            word. Afghanistan buys more of your flour than the rest of the world together.
        - day: 2021-12-21
          if: "fired(taliban_2021)"
          text: >-
            A Taliban trade mission wants to come and sign for the winter's wheat. The millers of Kostanay have booked the
            restaurant. Dushanbe asks whether you will be issuing the visas.
      kept: "The trains stay in Kostanay, and the millers lay off their night shift."
      broken: "You call it humanitarian wheat. Dushanbe asks why it has an invoice."
      taken: "The old guard's mills give Dushanbe a year's credit"
    sputnik:
      holder: RUS
      title: "No vaccine but Sputnik"
      narrative: "to buy no vaccine but Russia's"
      text: >-
        We hear that you are talking to Pfizer. Allies should have compatible antibodies.
      bill: {office: 7, independence: 11}
      occasions:
        - day: 2021-08-02
          text: >-
            Moscow wants its monopoly signed. The second doses will follow, some time.
        - day: 2021-11-08
          text: >-
            Pfizer's crates are on their way. Moscow suggests a warm warehouse.
      kept: "Your people are immune, and cannot prove it in Europe."
      broken: "Russians book vaccine tours to Almaty."
      taken: "The old guard takes Sputnik on camera"
    data-for-moscow:
      holder: RUS
      thing: data
      title: "Your state databases, run by Moscow"
      narrative: "to let Moscow run the state's databases"
      text: >-
        Our savings bank could run your whole government online. You would be given a password.
      bill: {office: 4, independence: 15}
      occasions:
        - day: 2021-09-13
          text: >-
            The bank's contract is ready. The form already has your details.
        - day: 2021-11-18
          text: >-
            Your programmers petition against the Russian platform. Moscow offers to host the petition.
      kept: "Moscow now hears of each Kazakh birth before the father."
      broken: "You decline the terms and conditions."
      taken: "The old guard brings Moscow a hard disk"
    data-for-minsk:
      holder: BLR
      thing: data
      title: "Your state databases, run by Minsk"
      narrative: "to let Minsk run the state's databases"
      text: >-
        I have the best programmers in the world, and some are still in the country! Give them work. I know exactly where
        they are.
      bill: {office: 5, independence: 4}
      occasions:
        - day: 2021-08-09
          text: >-
            Hackers have taken Minsk's passport register. It has room for yours.
        - day: 2021-11-10
          text: >-
            Minsk wants the contract signed before its engineer gets his Polish visa.
      kept: "The system shows your rating as eighty per cent. Nothing else works."
      broken: "You plead a technical fault. Minsk invented that one."
      taken: "The old guard's banks buy Minsk's software"
    salmon:
      holder: BLR
      title: "Your stamp on Belarusian oysters"
      narrative: "to cover for its smuggling of European food"
      text: >-
        Moscow bans Europe's food, so I send it to you, and it gets lost near Moscow. Just sign that it was tasty!
      bill: {office: 4}
      offends: RUS
      occasions:
        - day: 2021-07-26
          text: >-
            Russian customs ask whether Aktobe really ate ninety tonnes of oysters.
        - day: 2021-11-23
          text: >-
            Minsk needs receipts for its New Year parmesan.
      kept: "You sign. Moscow sends you a lemon."
      broken: "A Russian bulldozer gets the lot."
      taken: "The old guard lends Minsk a customs stamp"
    prisoners:
      holder: ARM
      title: "Your plea for its prisoners"
      narrative: "to plead in Baku for its prisoners"
      text: >-
        Baku calls our prisoners terrorists, and you its brother. Find out whether it means either.
      bill: {office: 4, independence: 5}
      occasions:
        - day: 2021-07-28
          text: >-
            Baku is sentencing prisoners by the dozen. Their mothers have written to you.
        - day: 2021-11-16
          text: >-
            Yerevan's list of prisoners has grown. It encloses Baku's telephone number.
      kept: "Five come home. Baku adds them to your port fees."
      broken: "You say that the line was busy."
      taken: "The old guard gets two Armenians freed"
    no-baku:
      holder: ARM
      title: "Your veto on a chair for Baku"
      narrative: "to keep Azerbaijan out of the economic union"
      text: >-
        Minsk wants Baku to observe our economic union. It observes us enough already, through sights.
      bill: {office: 4, independence: 3}
      offends: BLR
      occasions:
        - day: 2021-08-19
          text: >-
            The Eurasian premiers meet, and Minsk has brought an extra chair.
        - day: 2021-12-10
          text: >-
            Your predecessor wants Baku invited. Yerevan looks at you.
      kept: "The chair is removed. Minsk had already sold it."
      broken: "Armenia objects alone. It has had practice."
      taken: "The old guard mislays Baku's invitation"
    kambarata:
      holder: KGZ
      thing: dam
      title: "Your dam fund, for Kambarata"
      narrative: "to finance the Kambarata dam"
      text: >-
        We began a dam in 1986, and have opened the site several times. You can afford one dam. Pick the one upstream of you.
      bill: {office: 9}
      occasions:
        - day: 2021-08-05
          text: >-
            Drought is killing your herds, and Bishkek wants the relief money for concrete.
        - day: 2021-11-11
          text: >-
            Bishkek has put your dam money in its budget, twice.
      kept: "You have bought your neighbour a bigger tap to turn off."
      broken: "Bishkek puts the ribbon back in the drawer."
      taken: "The old guard sends Bishkek cement"
    kumtor:
      holder: KGZ
      title: "Your hallmark on Kumtor's gold"
      narrative: "to hallmark the disputed gold of Kumtor"
      text: >-
        The Canadians think that our gold is theirs. Melt it with yours, brother, and let them point out which.
      bill: {independence: 9}
      occasions:
        - day: 2021-08-30
          text: >-
            Bishkek has seized the mine. A very low minibus is at your border.
        - day: 2021-12-03
          text: >-
            London refuses Kyrgyz bars. Bishkek asks to borrow your stamp.
      kept: "Your output soars. London sends auditors."
      broken: "The gold goes home, or most of it."
      taken: "The old guard knows a jeweller for Bishkek"
    rogun:
      holder: TJK
      thing: dam
      title: "Your dam fund, for Rogun"
      narrative: "to finance the Rogun dam"
      text: >-
        Every Tajik has volunteered to buy shares in the world's highest dam. I extend the same freedom to you.
      bill: {office: 9}
      occasions:
        - day: 2021-09-07
          text: >-
            Tajikistan turns thirty, and would like ten metres of dam.
        - day: 2021-11-26
          text: >-
            Rogun's Italian builders have raised the subject of wages.
      kept: "You get a handsome certificate. Your oilmen get no rise."
      broken: "Your name is chiselled off a turbine."
      taken: "The old guard buys Rogun's bonds"
    the-heir:
      holder: TJK
      title: "A state welcome for his son"
      narrative: "to give its president's son a state welcome"
      text: >-
        My son chairs the senate, as you did. Show him how one succeeds a great man without disturbing him.
      bill: {office: 9}
      occasions:
        - day: 2021-08-11
          text: >-
            The son lands tomorrow. He asks how one renames a capital.
        - day: 2021-12-07
          text: >-
            Dushanbe has sent your toast to the son. It is about heredity.
      kept: "You bless a dynasty. Your predecessor's family takes heart."
      broken: "The son is shown the aquarium."
      taken: "The old guard gives Dushanbe's heir a falcon"
