# yaml-language-server: $schema=../scenario.schema.json
# The asks, their bills and scenes, the summits and the plots are invented. The allies speak as governments, and no line is a
# quotation.
calendar:
  state: NIC
  opens: 2012-03-19
  office: 82
  independence: 76
  rival: {name: "The exile junta"}
  crisis:
    event: rivas-2013
    title: "The rebels march in May 2013"
    ruling: "call it foreign meddling"
    until: 2013-10-30
  acts:
    - {visits: [2012-03-19, 2012-04-23], summit: {day: 2012-06-04, title: "The Nueva Gerona summit"}}
    - {visits: [2012-07-23, 2012-09-03], summit: {day: 2012-10-15, title: "The Krasnoyarsk summit"}}
    - {visits: [2012-11-26, 2013-01-07], summit: {day: 2013-02-11, title: "The Santo Domingo summit"}}
  abroad:
    to: CRI
    title: "Sail to Costa Rica"
    text: "San José will put in a word in the camps: trust in Nicoya +1. Siberia asks why you need a go-between."
  last_night: >-
    The first rain is falling, and the dogs are barking all along the border. The market women did not come over from La Cruz
    today. It will be tomorrow. The generator has diesel for two calls.
  allies:
    SIB:
      lean: 8.3  # offsets what the voyage costs it
      picture: ice
      sways: DOM
      line: "Your rebellion was concluded in 2011. We have the report."
      hopeful: "Your undertaking has been included in the plan. The plan is law."
      friend: "You have fulfilled a delivery. Older comrades were visibly moved."
      betrayed: "We have twelve thousand kilometres in which to think about this."
      phone:
        title: "Your army, under its adviser"
        narrative: "to put the army under a Siberian adviser"
        text: >-
          It is Monday here, comrade, so your war has technically begun. The Politburo does not send men to be lost by amateurs.
          Our senior adviser is in your corridor. Give him your chair.
        bill: {independence: 12}
        paid: "He moves the map to another wall, and asks for it in Russian."
        favour: "Krasnoyarsk finds your file, which is a good one, and reminds Santo Domingo who ships its oil."
    CUB:
      lean: -1.0
      picture: harbour
      sways: SIB
      line: "We taught you to make a revolution. We did mention keeping it."
      hopeful: "Good. You see how easy it is when you listen?"
      friend: "The little brother has grown up. Four days, and leave a light on at Bluefields."
      betrayed: "We have buried men in your mountains. We should like them back."
      phone:
        title: "Your secret files, shipped to Cuba"
        narrative: "to ship its secret files to Cuba"
        text: >-
          We knew on Thursday. Your own service will tell you about noon. It is full of cousins, and we are not sending men in
          behind it. Crate up its files tonight, including the one on you.
        bill: {office: 3, independence: 6}
        paid: "Thirty years of who said what leave Bluefields in banana boxes."
        favour: "The coasters already have steam up. Cuba will explain it to Krasnoyarsk, in short words."
    DOM:
      lean: -1.0
      picture: bay
      sways: CUB
      line: "Nicaraguans shooting at Nicaraguans. Where we come from, that is a party system."
      hopeful: "We have told Congress that you are improving. Please do."
      friend: "We can now defend you in public, which is the hard part."
      betrayed: "The junta also lies to us, but it books an appointment."
      phone:
        title: "The opposition, in your cabinet"
        narrative: "to take the opposition into the cabinet"
        text: >-
          We cannot ask Congress to save a party. We could ask it to save a country. If there were three people in your cabinet
          by morning who dislike you, that would be a country.
        bill: {office: 8}
        paid: "Three lawyers are fetched by the police, and astonished to be sworn in."
        favour: "Santo Domingo has the votes counted already, and tells Cuba that the democrats will be there first."
  motions:
    rifle-numbers:
      title: "A register of captured rifles"
      narrative: "to keep a register of captured rifles"
      text: "A foreign hand leaves serial numbers"
      ease: 0.9
      stance: 0.7
      passed: "The first hundred are Brazilian, and consecutive. The secretariat underlines this."
    one-veto:
      title: "One veto cannot stop a ruling"
      narrative: "to stop a lone veto from blocking a ruling"
      text: "Siberia keeps its veto. You give up yours"
      ease: 0.5
      dissent: 1
      stance: -0.7
      bill: {independence: 8}
      passed: "Siberia congratulates the Caribbean on this advance in equality among the others."
    islands-first:
      title: "Siberia sails last, and only if needed"
      narrative: "to call on Siberian troops only in the last resort"
      text: "It likes a war that is over when it lands"
      ease: 0.7
      interests: {SIB: 1.6, DOM: -0.6}
      passed: "Krasnoyarsk praises the principle of proximity. The Dominicans measure the map again."
    irreversible:
      title: "Revolutions are declared irreversible"
      narrative: "to declare the members' revolutions irreversible"
      text: "Cuba has one to think of, too"
      ease: 0.7
      interests: {CUB: 1.8, SIB: 0.5, DOM: -0.8}
      passed: "History is forbidden to go backwards. Santo Domingo adds a footnote about elections."
    inspectors:
      title: "Allied inspectors for prisoners of war"
      narrative: "to let allies inspect camps for prisoners of war"
      text: "Congress wants a war that it can visit"
      ease: 0.9
      interests: {DOM: 2.0}
      bill: {independence: 4}
      passed: "Your stockade gets a roof and a visitors' book. The guards ask to be moved into it."
    cable:
      title: "The old sea cable is repaired"
      narrative: "to repair the submarine telephone cable"
      text: "Your voice will arrive with its consonants"
      ease: 1.3
      strengthens_phone: 0.5
      passed: "Divers splice it off Bluefields. Krasnoyarsk learns that it has been misspelling you since 2010."
    no-visas:
      title: "No visas for a member's exiles"
      narrative: "to refuse visas to any member's exiles"
      text: "You must expel the others' exiles too"
      acts: [1, 2]
      ease: 0.9
      weakens_rival: 0.35
      bill: {office: 3}
      passed: "The junta must now do its lunching in Panama. León loses its two best Cuban poets."
    no-reinsurance:
      title: "No contracts with would-be governments"
      narrative: "to ban contracts with governments in exile"
      text: "You must guarantee the present ones"
      ease: 1.3
      stance: 0.2
      bill: {independence: 6}
      passed: "Gosplan withdraws its second Nicaragua from the tables."
      plot:
        title: "The same terms, from the other side"
        text: "The junta is offering Siberia every contract that you have signed, and five per cent off."
        targets: [SIB]
        succeeded: "Krasnoyarsk now regards the outcome of your war as a change of address."
    commission:
      title: "The council hears complaints first"
      narrative: "to have complaints against a member heard in the council first"
      text: "You will have to answer them"
      ease: 1.3
      stance: 0.2
      bill: {office: 6}
      passed: "You admit to the Río Coco in closed session. The widows' tour loses its point."
      plot:
        title: "Miskito widows before Congress"
        text: "The junta is taking twelve widows from the Río Coco to Santo Domingo. What they will say is true."
        targets: [DOM]
        succeeded: "Congress listens for two days. Your ambassador is no longer asked to dinner."
    no-ransom:
      title: "No separate deals over prisoners"
      narrative: "to ban separate deals over prisoners"
      text: "You will hand over yours in exchange"
      ease: 1.3
      stance: 0.2
      bill: {office: 5}
      passed: "The exchange is made on the bridge at Sapoá, under the alliance's flag. Nobody thanks the junta."
      plot:
        title: "The prisoners of 2010 go home"
        text: "The junta will free its Cuban and Dominican prisoners, well fed, with a letter for every mother."
        targets: [CUB, DOM]
        succeeded: "They tell everybody at home that the rebels are ordinary farmers, and cook better than you."
    joint-customs:
      title: "Allied customs men at Corinto"
      narrative: "to post allied customs officers at Corinto"
      text: "They will count every barrel"
      acts: [2, 3]
      ease: 1.3
      stance: 0.2
      bill: {independence: 6}
      passed: "The leak is found, and retired on full pension."
      plot:
        title: "Where the fraternal diesel goes"
        text: "The junta has receipts. It has been buying its fuel from your colonels, and means to show the donors."
        targets: [SIB, CUB]
        succeeded: "Two allies learn that they have been supplying both sides, and the rebels more punctually."
  asks:
    corinto:
      holder: SIB
      thing: port
      title: "Corinto, for ninety-nine years"
      narrative: "to lease the port of Corinto for ninety-nine years"
      text: >-
        The Pacific Fleet has no port that does not freeze. You have one that you cannot dredge. A lease is proposed. The term
        is the one that you gave the Americans in 1914, so it is traditional.
      bill: {independence: 14}
      occasions:
        - day: 2012-08-13
          text: >-
            A Siberian cruiser has come to Corinto for repairs, and its crew has planted potatoes. The admiral has brought the
            lease ashore. Every schoolchild knows what Sandino thought of leases.
        - day: 2013-02-25
          text: >-
            The ice has trapped two convoys at Sovetskaya Gavan, and the Politburo wants a warm harbour by Friday. The street
            signs for Corinto have already been cast, in Cyrillic.
      kept: "You now need a pass to visit your own chief port. It takes three weeks."
      broken: "You find that the constitution forbids it. Siberia had not known that you had one."
      taken: "The junta offers Siberia San Juan del Sur"
    railway:
      holder: SIB
      thing: convoy
      title: "A Siberian railway, from sea to sea"
      narrative: "to grant a concession for a railway between the oceans"
      text: >-
        We are tired of saying please at the canal. Give us a strip from Corinto to Bluefields, and we shall lay a railway on
        it. The rails will take our spare convoy. We do not foresee needing it for anything.
      bill: {independence: 8}
      occasions:
        - day: 2012-09-24
          text: >-
            The surveyors have drawn the line with a ruler, through a lake. Siberia is ready to load the rails. Your general
            points out that the same ships were to bring its marines.
        - day: 2013-03-11
          text: >-
            South America has raised the canal tolls, and Krasnoyarsk wants the concession signed. The spare convoy can sail
            this week with rails, or wait for your war.
      kept: "You will have a railway in 2015. The ships that might have brought marines are full of it."
      broken: "You ask for a study of the manatees. Siberia has to look them up."
      taken: "The junta offers Siberia a shorter route"
      do: [{set: {flag: railway-siberian, to: true}}]
    coffee-for-siberia:
      holder: SIB
      thing: coffee
      title: "The whole coffee harvest, at its price"
      narrative: "to sell the whole coffee harvest at the price of 1981"
      text: >-
        Since 1983 our people have drunk roasted acorns, and been told that it is coffee. A congress is coming, and the
        leadership wishes to surprise them. We shall take all of it. The price was fixed in 1981.
      bill: {office: 11}
      occasions:
        - day: 2012-12-10
          text: >-
            The first beans are drying in Matagalpa, and a Brazilian buyer is offering four times the Siberian price. The
            cooperatives have heard him. Siberia has sent sacks with its name on.
        - day: 2013-03-25
          text: >-
            The harvest is on the quay, and so are the growers, sitting on it. The Siberian captain has orders not to sail with
            less than all. He has brought payment, in skis.
      kept: "Siberia tastes coffee, and finds it inferior to acorns. Matagalpa goes barefoot."
      broken: "You report a blight. Siberia's attaché can smell it roasting."
      taken: "The junta sends the Politburo Costa Rican coffee"
    manchuria:
      holder: SIB
      title: "Your best battalion, for Manchuria"
      narrative: "to send a battalion to Manchuria"
      text: >-
        The Emperor believes that our allies are imaginary. It would be useful to show him some. One battalion will do, provided
        that it has seen action and can be made to look warm.
      bill: {office: 5, troops: 0.25}
      occasions:
        - day: 2012-10-01
          text: >-
            Siberia wants your jungle battalion on the Songhua in time for the November parade. The greatcoats have come, in one
            size. Nobody else knows the paths round Cárdenas.
        - day: 2013-03-04
          text: >-
            Imperial cavalry has been seen on the ice, and Krasnoyarsk invokes your promise. The ship leaves tomorrow. It is
            twenty-five days each way, and the rains are ten weeks off.
      kept: "The men who know every path in Rivas are learning to recognise frostbite."
      broken: "You send a marimba ensemble. The Emperor is not deterred."
      taken: "The junta promises Siberia volunteers"
    tankers-back:
      holder: SIB
      thing: fuel
      title: "Two months of your oil, forgone"
      narrative: "to do without two months of oil"
      text: >-
        The Politburo would like to hear, once, that an ally has asked for less. It would have a great effect. A letter has been
        drafted in which you discover a surplus.
      bill: {office: 6}
      occasions:
        - day: 2012-08-27
          text: >-
            The harvest is standing in Khakassia for want of diesel, and your tankers are the nearest to hand. The letter about
            your surplus lacks only a signature. Managua's buses run on alternate days.
        - day: 2013-02-18
          text: >-
            It is fifty below in Yakutsk, and the boilers are stopping. Siberia asks for the cargoes that you promised to do
            without. Your general had counted on them to move the militia.
      kept: "Your letter is read aloud in the Politburo. Your militia practises walking."
      broken: "You write that the surplus has evaporated. It is the climate."
      taken: "The junta says that it would need no oil"
      do: [{shift: {stock: nicaragua-fuel, by: -2}}]
    advisers:
      holder: CUB
      title: "Cuban officers in your police"
      narrative: "to admit Cuban officers to the police"
      text: >-
        We had rebels in our mountains once. You have never heard of them, and that is our method. Give us a desk in every
        police post in the south. You are too fond of people to do it properly.
      bill: {independence: 10}
      occasions:
        - day: 2012-06-25
          text: >-
            Sixty Cubans in new shirts have landed at Bluefields with a card index. Their first proposal is to move every family
            that has a son in Nicoya. That is most of Cárdenas.
        - day: 2013-03-18
          text: >-
            A rebel paymaster has been living for a year above the police station in Rivas. Cuba mentions this without comment,
            and asks whether the desks are ready.
      kept: "The south becomes very quiet. Its young men have gone to see their cousins in Nicoya."
      broken: "You put the Cubans in charge of traffic. There is none."
      taken: "The junta sells Cuba a list of its Florida friends"
      do: [{shift: {variable: nicoya-trust, by: -1}}]
    bluefields:
      holder: CUB
      thing: port
      title: "A Cuban base at Bluefields"
      narrative: "to allow a Cuban base at Bluefields"
      text: >-
        You want us in four days. Then we need a quay, a fuel tank and a fence. Your constitution allows one foreign base, and
        it had better go to somebody who can pronounce the place.
      bill: {independence: 8}
      offends: DOM
      occasions:
        - day: 2012-07-30
          text: >-
            Cuban engineers have chosen the only dry ground in Bluefields, where the Dominican lobster company has its ice
            house. They would like it cleared by the end of the week.
        - day: 2013-04-01
          text: >-
            A Cuban coaster has spent two days on the bar at Bluefields, as a rehearsal. Its captain wants the harbour handed
            over before the real thing. Dominican skippers have petitioned against it.
      kept: "Cuba has a Guantánamo of its own, and sees no resemblance."
      broken: "You offer a berth, to be shared with the lobsters."
      taken: "The junta promises Cuba the Corn Islands"
    cuban-general:
      holder: CUB
      title: "Your vote for a Cuban commander"
      narrative: "to back a Cuban as commander of the joint force"
      text: >-
        The joint force should be led by somebody who has seen a palm tree. We cannot say so, because we need the oil. It would
        come so naturally from you, who are known to be impulsive.
      bill: {office: 3}
      offends: SIB
      occasions:
        - day: 2012-09-10
          text: >-
            The autumn exercise has ended with a Siberian colonel ordering his men to dig in below the tide line. Cuba has
            written your speech about it, and marked where you lose your temper.
        - day: 2013-04-08
          text: >-
            The defence ministers are meeting, and Siberia has nominated a hero of the Arctic. The Cuban minister is studying
            the ceiling, and pressing your foot.
      kept: "You make the speech. Cuba deplores its tone, and accepts the command."
      broken: "You lose your voice. Cuba sends a doctor, to confirm that you had not."
      taken: "The junta calls Cuba the only army that it fears"
      do: [{shift: {interoperability: CSTO, by: 0.2}}]
    fuel-for-cuba:
      holder: CUB
      thing: fuel
      title: "Two months of your fuel, on loan"
      narrative: "to lend two months of fuel"
      text: >-
        Our oil must pass the canal, and yours need not. When the locks are next found to need paint, we shall ask for a loan.
        In 1979 we did not ask what you would give back.
      bill: {office: 5}
      occasions:
        - day: 2012-11-05
          text: >-
            Cuba's tankers have lain three weeks off Balboa, being inspected. Its hospitals are operating by daylight. A coaster
            has arrived at Bluefields, full of empty drums.
        - day: 2013-04-15
          text: >-
            Cuba says that its coasters cannot stand by for your war on empty bunkers. It wants the fuel now. It is the same
            fuel that was to take your militia south.
      kept: "Cuba's lights stay on. The receipt says Revolution, and gives no date."
      broken: "The drums go back full of your solidarity."
      taken: "The junta finds Cuba a cargo in Caracas"
      do: [{shift: {stock: nicaragua-fuel, by: -2}}]
    clean-land:
      holder: CUB
      title: "Clean land for Havana's survivors"
      narrative: "to settle survivors of Havana on Nicaraguan land"
      text: >-
        A third of our island still ticks. You have empty valleys where a child can drink the milk. We ask for room for twenty
        thousand. We sent you that many teachers, and did not count them at the time.
      bill: {office: 10}
      occasions:
        - day: 2012-07-09
          text: >-
            The first ship is at anchor, with six hundred families and their hens. The valley turns out not to be empty: you
            gave it to your own veterans, in a speech.
        - day: 2013-04-22
          text: >-
            The Cubans must sow before the rains or lose a year. The ranchers of Chontales have come to Managua on horseback, to
            ask whose land you are being generous with.
      kept: "They call it New Havana. The neighbours call it other things, and you too."
      broken: "You offer a swamp. Cuba says that it has those."
      taken: "The junta offers Cuba a valley in Nicoya"
    election:
      holder: DOM
      title: "Town elections, with two candidates"
      narrative: "to hold contested town elections"
      text: >-
        Congress will not send boys to die for a government that wins by ninety-four per cent. Lose something. A few town halls
        would do. You may find that people who can vote against you do not bother to walk.
      bill: {office: 13}
      occasions:
        - day: 2012-11-12
          text: >-
            The ballots are at the printer's, who asks how many lines to rule. Your own count says that you would lose Granada,
            Rivas and the whole coast. Dominican observers have booked the hotel.
        - day: 2013-03-06
          text: >-
            A dentist has announced that he is standing for mayor of León, and shows everybody your promise to Santo Domingo.
            The police ask whether to protect him or the usual.
      kept: "You lose eleven towns. In Nicoya, men ask whether one can register by post."
      broken: "There are two candidates everywhere, and they are both yours."
      taken: "The junta holds a primary, in a hotel"
      do: [{shift: {variable: nicoya-trust, by: 2}}]
    amnesty:
      holder: DOM
      title: "An amnesty for the Contras' sons"
      narrative: "to grant the rebels an amnesty"
      text: >-
        Most of your enemies were born in a camp, and are wanted for their surnames. Pardon them, and see who is left. Those we
        could call foreign agents with a straight face.
      bill: {office: 7}
      offends: CUB
      occasions:
        - day: 2012-07-16
          text: >-
            The anniversary of the revolution is the day for pardons. The decree is ready. The mothers of your own dead have
            asked for seats in the front row, and Cuba for a word beforehand.
        - day: 2013-03-27
          text: >-
            It is Holy Week, and a Dominican bishop has walked to the border with forty rebels who want to come home. One of
            them shot a Cuban teacher in 2010.
      kept: "They come in by ones and twos, and ask the way to villages that they have never seen."
      broken: "You pardon all those who have done nothing."
      taken: "The junta pardons you, in advance"
      do: [{shift: {variable: nicoya-trust, by: 2}}]
    sugar:
      holder: DOM
      thing: convoy
      title: "Your claim on the spare convoy, waived"
      narrative: "to release Siberia's spare convoy for Dominican sugar"
      text: >-
        Siberia keeps one convoy at anchor in case you are invaded, and our sugar rots. Tell them that you can manage. Their
        marines would be twenty-five days late in any case, and ours only five.
      bill: {office: 4, independence: 3}
      occasions:
        - day: 2012-06-18
          text: >-
            The grinding is over at Barahona, and they are storing sugar in the cinema. Krasnoyarsk will release the convoy on
            one line from you. Your general has hidden the telegraph forms.
        - day: 2013-04-03
          text: >-
            Congress debates your war next week, and the sugar provinces have a third of the seats. They would like to see the
            convoy first. It would be gone until the autumn.
      kept: "The sugar sails. If Siberia comes now, it will be on your own tankers."
      broken: "The convoy stays at anchor. Dominican ants are said to be enormous this year."
      taken: "The junta's friends buy Dominican sugar"
      do: [{set: {flag: sugar-convoy, to: true}}]
    coffee-for-dominicans:
      holder: DOM
      thing: coffee
      title: "The coffee harvest, sold through its brokers"
      narrative: "to sell the coffee harvest through Dominican brokers"
      text: >-
        You grow the best coffee left on earth, and swap it for spare parts. Let our brokers sell it in the South. They take
        only a third, and Congress is always tender towards a country that owes it commission.
      bill: {office: 4, independence: 7}
      occasions:
        - day: 2012-12-17
          text: >-
            The brokers have come to Jinotega in white suits, to look at the bushes. Their contract runs for twenty years, and
            lets them choose your minister of agriculture.
        - day: 2013-03-20
          text: >-
            The brokers have already sold your harvest in Buenos Aires, twice. They now need you to hand it over, and would
            rather that the cooperatives heard it from you.
      kept: "It sells very well, as Dominican coffee."
      broken: "The brokers bill you for the suits."
      taken: "The junta sells the brokers next year's crop"
    the-colonel:
      holder: DOM
      title: "Your border colonel, extradited"
      narrative: "to extradite a colonel accused of smuggling"
      text: >-
        The cocaine on our beaches comes wrapped in your army's newspaper. We know which colonel. We understand that he is your
        best, and a hero, but we should like to hear it from him, in court.
      bill: {office: 4, independence: 3, troops: 0.15}
      occasions:
        - day: 2012-08-20
          text: >-
            A Dominican judge has sent the warrant. The colonel says that he has paid his regiment out of his own pocket for two
            years, and asks where you thought the pocket came from.
        - day: 2013-04-29
          text: >-
            A senator's son has died of it in Santo Domingo. Congress will vote on nothing Nicaraguan until the colonel lands.
            He is at Sapoá, siting the machine guns.
      kept: "He goes in handcuffs and medals. His sergeants go home."
      broken: "You promote him to a rank that cannot be extradited."
      taken: "The junta hands over a smuggler of its own"
