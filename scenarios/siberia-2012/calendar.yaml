# yaml-language-server: $schema=../scenario.schema.json
# The asks, their bills and scenes, the summits and the plots are invented. The allies speak as governments, and no line is a
# quotation.
calendar:
  state: SIB
  opens: 2012-01-16
  office: 82
  independence: 78
  rival: {name: "The Confederation", state: BRA}
  crisis:
    event: songhua-2013
    title: "China attacks in September 2013"
    ruling: "call it an attack on Siberia"
    until: 2014-02-27
  acts:
    - {visits: [2012-01-16, 2012-03-05], summit: {day: 2012-04-23, title: "The Nueva Gerona summit"}}
    - {visits: [2012-07-02, 2012-09-03], summit: {day: 2012-10-29, title: "The Santo Domingo summit"}}
    - {visits: [2013-01-21, 2013-03-04], summit: {day: 2013-04-22, title: "The Managua summit"}}
  abroad:
    to: ANZ
    title: "Fly to Australia"
    text: "The old enemy sells you 2 loads of mutton for the Songhua depots. Your allies ask what else you discussed."
  last_night: >-
    Pontoons are being dragged down to the Songhua, and the imperial radio has gone silent. It will be at dawn. In the Caribbean
    it is broad day, and the short wave will hold for two calls.
  allies:
    CUB:
      lean: 0.4
      picture: harbour
      sways: NIC
      line: "We were in your last war. Havana is still warm."
      hopeful: "We had a promise from you in 1962, too. We shall file them together."
      friend: "We crossed an ocean for Angola, which had done less for us. Have the coats ready."
      betrayed: "First the missiles, now this. At least this time we did not hear it on the radio."
      phone:
        title: "A Cuban key to your last missiles"
        narrative: "to give Cuba a key to the last Soviet missiles"
        text: >-
          So it is war, and this time you ring beforehand. That is progress. You still have twelve missiles. Before our sons
          embark, we want a Cuban officer to hold the second key.
        bill: {independence: 11}
        paid: "The military attaché is woken, and handed something on a chain."
        favour: "Cuba asks only how cold it gets. Then it raises Managua on the other set."
    NIC:
      lean: 0.4
      picture: jungle
      sways: DOM
      line: "Our enemy is a day's walk away, brother. Yours is not even on our map."
      hopeful: "We have painted your promise on a wall in León. The rains come in May."
      friend: "We have little, and half of it is yours. Somebody is already rhyming Songhua."
      betrayed: "We have a hundred thousand poets, and they have all heard."
      phone:
        title: "This winter's wheat, for Managua"
        narrative: "to ship the Altai's wheat to Managua"
        text: >-
          Louder, brother, it is raining on the roof! The men that you want are the men who bring in the maize. If they go,
          somebody must feed their mothers. They say that you have wheat.
        bill: {office: 8}
        paid: "You sign for the Altai's harvest. The Altai has a seat in the Politburo."
        favour: "Managua sings you a verse through the static, and promises to shame Santo Domingo."
    DOM:
      lean: 0.4
      picture: bay
      sways: CUB
      line: "We have voters. Kindly explain Manchuria in a way that fits on a poster."
      hopeful: "We have entered your promise under receivables."
      friend: "Paid in full, and on time. Congress hardly knows what to say."
      betrayed: "We have written you off. Caracas is four days away, and answers letters."
      phone:
        title: "A share of the Daqing oilfield"
        narrative: "to cede a share of the Daqing oilfield"
        text: >-
          It is Sunday, and Congress is at the baseball. It could be fetched. But it will not defend somebody else's oilfield.
          Now, if a fifth of that oilfield were Dominican...
        bill: {office: 4, independence: 6}
        paid: "The deed is dictated twice, because of the static. The second time it is a quarter."
        favour: "Santo Domingo calls the account settled, and asks Cuba whether it means to be outdone."
  motions:
    treaty-map:
      title: "A map annexed to the treaty"
      narrative: "to annex to the treaty a map that showed Manchuria as Siberian"
      text: "Manchuria will be coloured red"
      ease: 0.9
      stance: 0.7
      passed: "The map has to be folded twice to get all four members on it. Manchuria is in the crease."
    one-veto:
      title: "One veto cannot stop a ruling"
      narrative: "to stop a lone veto from blocking a ruling"
      text: "Two allies could then overrule the third"
      ease: 0.3
      dissent: 1
      stance: -0.9
      bill: {independence: 9}
      passed: "Each ally has lost its veto, and looks at the other two as one looks at cellmates."
    shipping-board:
      title: "An allied board audits the fleet"
      narrative: "to let the allies audit the merchant fleet"
      text: "Those last in the queue want to see it"
      ease: 0.7
      interests: {DOM: 1.8, NIC: 0.8, CUB: -0.6}
      bill: {independence: 5}
      passed: "Dominican accountants find two ships that sank in 1991 and are still drawing fuel."
    old-borders:
      title: "Land held since 1983 stays held"
      narrative: "to recognise all land taken since 1983"
      text: "Guantánamo was somebody else's, too"
      ease: 0.7
      interests: {CUB: 1.8, NIC: 0.8, DOM: -0.6}
      passed: "Cuba and Nicaragua discover a principle. The Dominicans ask what Haiti will make of it."
    equal-pensions:
      title: "Siberian pensions for allied widows"
      narrative: "to pay Siberian pensions to the allies' war widows"
      text: "In Managua that is a minister's salary"
      ease: 0.9
      interests: {NIC: 1.8, DOM: 0.5}
      bill: {office: 4}
      passed: "Queues form at Nicaragua's recruiting offices. The wives have brought the men."
    relay:
      title: "A radio relay on Attu"
      narrative: "to link the leaders by a radio relay on Attu"
      text: "Nobody can blame the ionosphere any more"
      ease: 1.3
      strengthens_phone: 0.5
      passed: "For the first time since the war, the four leaders can hear each other sigh."
    declared-gifts:
      title: "Southern gifts must be declared"
      narrative: "to make members declare gifts from South America"
      text: "So must your own dealings"
      acts: [1, 2]
      ease: 0.9
      weakens_rival: 0.35
      bill: {independence: 3}
      passed: "Nine Brazilian refrigerators are declared in the first week. Eight are said to be for medicines."
    common-toll:
      title: "One canal toll for all four flags"
      narrative: "to pool the members' canal tolls"
      text: "Siberia pays the difference"
      ease: 1.3
      stance: 0.2
      bill: {office: 6}
      passed: "The alliance will be overcharged as one."
      plot:
        title: "A free canal for neutrals"
        text: "The Confederation will waive its tolls for any island that takes no side in Asia."
        targets: [CUB, DOM]
        succeeded: "Both islands now pass the locks for nothing, and have worked out what Manchuria would cost them."
    no-envoys:
      title: "No embassy for a member's enemy"
      narrative: "to bar the envoys of any member's enemy"
      text: "You may not talk to him either"
      ease: 1.3
      stance: 0.2
      bill: {independence: 6}
      passed: "The mandarin waits three weeks in Panama, and goes home with a hat."
      plot:
        title: "A mandarin tours the Caribbean"
        text: "A Brazilian liner is bringing the Emperor's envoy, with old maps and an order for sugar and coffee."
        targets: [DOM, NIC]
        succeeded: "His maps are older than yours, and he paid in silver."
    border-pledge:
      title: "The Nicoya border is never left bare"
      narrative: "to keep Siberian advisers on the Nicoya border"
      text: "Your own advisers will have to man it"
      ease: 1.3
      stance: 0.2
      bill: {office: 5}
      passed: "Two hundred Siberian advisers are issued with hammocks. The crates stay in Limón."
      plot:
        title: "Brazilian rifles for Nicoya"
        text: "Crates are on their way to the rebels, so that Managua will not dare to send a man abroad."
        targets: [NIC]
        succeeded: "The rebels parade their new rifles along the border. Managua counts its men again."
    open-archive:
      title: "The archives of 1983 go to the council"
      narrative: "to open the Soviet archives of 1983 to the council"
      text: "Better that they hear it from you"
      acts: [2, 3]
      ease: 1.3
      stance: 0.2
      bill: {office: 6}
      passed: "The allies read it in silence. By the time Brazil prints it, it is old news."
      plot:
        title: "The war plan of 1983, in Spanish"
        text: "Brazil has bought the old Soviet plan, and will print it. It lists Cuba and Nicaragua as expendable."
        targets: [CUB, NIC]
        succeeded: "The page is pinned up in every barracks. Both countries had been given a single line."
  asks:
    third-tanker:
      holder: CUB
      thing: convoy
      title: "The spare convoy, for its oil"
      narrative: "to put the spare convoy on Cuba's oil run"
      text: >-
        Two convoys give us light. A third would give us industry. We hear that you have one going up and down a river with
        boots. We have been patient since 1983, and we should like to make something again.
      bill: {office: 6}
      occasions:
        - day: 2012-11-12
          text: >-
            Cuba has rebuilt the nickel works at Moa by hand, and set a date for lighting the furnace. Your Manchurian command
            has booked the same ships for its winter shells.
        - day: 2013-05-06
          text: >-
            The cane is cut, and Cuba's mills have no oil to grind it. In ten days it will be sour. The spare convoy lies at
            Sovetskaya Gavan, and its commodore asks which way to point.
      kept: "The convoy goes over to Cuba's oil. On the Songhua they stop building shelves."
      broken: "You send a booklet on saving energy. Cuba wrote it."
      taken: "Caracas lends Cuba a tanker"
      do: [{shift: {supply: cuba-oil, by: 1}}]
    cuban-general:
      holder: CUB
      thing: command
      title: "The command, for a Cuban general"
      narrative: "to put a Cuban general over the joint force"
      text: >-
        Our generals won in Angola and the Ogaden. Yours have fought one war, which lasted an afternoon. The brigades live on
        our island and eat our rice. Let them take our orders, the Siberian one included.
      bill: {independence: 18}
      occasions:
        - day: 2012-09-17
          text: >-
            At the autumn exercise, an order from Krasnoyarsk arrived nine hours late, and a brigade stormed a beach that the
            umpires had left. Cuba has the decree typed, with a space for your name.
        - day: 2013-06-10
          text: >-
            The joint staff is drafting its plan for Manchuria. The Cuban general says that he will gladly read it when he has
            written it. Your marshals have asked to see you, all together.
      kept: "The brigades drill as never before. Your colonels learn the Spanish for yes."
      broken: "You make him an honorary Cossack. He sends back the hat."
      taken: "Brazil asks Cuba's generals to lecture"
      do: [{shift: {interoperability: CSTO, by: 0.25}}]
    juragua:
      holder: CUB
      thing: turbines
      title: "Your new turbines, for Juraguá"
      narrative: "to send turbines for the Juraguá power station"
      text: >-
        In 1983 you began a power station at Juraguá, and said that you would be back on Monday. We have kept the site swept.
        With turbines it could burn cane waste, and we would need fewer of your ships.
      bill: {office: 15}
      occasions:
        - day: 2012-06-11
          text: >-
            The first turbines built since the war stand crated in Krasnoyarsk. Irkutsk has been promised trams on the strength
            of them. A Cuban engineer is sitting on one of the crates.
        - day: 2013-05-13
          text: >-
            The last Soviet foreman at Juraguá has turned eighty, and Cuban radio asks him on air when the turbines will come.
            He says that Krasnoyarsk has never let him down.
      kept: "Cuba can now live on one convoy. Irkutsk walks to work, and its secretary to the Politburo."
      broken: "The turbines go to Irkutsk. At Juraguá they put away the brooms."
      taken: "Argentine engineers measure Juraguá"
      do: [{shift: {stock_use: cuba-fuel, by: -0.4}}]
    apology:
      holder: CUB
      title: "Your apology for 1983"
      narrative: "to apologise for the war of 1983"
      text: >-
        A machine near Moscow mistook a cloud for a rocket, and Havana died of it. Your textbooks call this an imperialist
        attack. We do not ask for it back. We ask for one accurate sentence.
      bill: {office: 16}
      occasions:
        - day: 2012-09-25
          text: >-
            On the anniversary, boats go out to lay flowers off Havana, as near as the counters allow. A microphone has been set
            up for your ambassador. Four members of your Politburo were on duty that night.
        - day: 2013-07-26
          text: >-
            Cuba is unveiling a wall with the names of Santiago's dead. It is nine hundred metres long. The last slab has been
            left blank, for whatever Siberia wishes to say.
      kept: "You say that it was a mistake, and yours. Cuba is silent for a minute, and the marshals for a month."
      broken: "You honour the victims of imperialism. Cuba notes the wording."
      taken: "Brazil lays a wreath off Havana"
    coast-guns:
      holder: CUB
      thing: guns
      title: "Your Songhua artillery, for its coast"
      narrative: "to move artillery from Manchuria to the Cuban coast"
      text: >-
        Australian frigates call at Barbados, and pirates come from what was Florida. If our army is to go to Asia, something
        must stay and face the sea. You have guns that merely look at a river.
      bill: {office: 6, troops: 0.2}
      occasions:
        - day: 2012-08-06
          text: >-
            Raiders from the Florida Keys have burned a fishing town, and carried off its doctor. Cuba asks for the guns, and
            for the gunners who understand them.
        - day: 2013-06-24
          text: >-
            An Australian frigate has spent a week off Nueva Gerona, surveying. Cuba has poured the emplacements. Your
            Manchurian commander asks whether he is to shout at the pontoons.
      kept: "The gunners get a tan. Logs are painted green and set up along the Songhua."
      broken: "You send the range tables. Cuba thanks you for the reading matter."
      taken: "The Confederation patrols the Florida Strait"
    only-cuban-sugar:
      holder: CUB
      title: "Cuban sugar, and no other"
      narrative: "to buy only Cuban sugar"
      text: >-
        We were sweetening your tea when Santo Domingo was still hunting communists. Now it joins the queue and undercuts us.
        Seniority should mean something, even after the end of the world.
      bill: {office: 6}
      offends: DOM
      occasions:
        - day: 2012-05-21
          text: >-
            Gosplan has tested both sugars, and finds that the Cuban kind makes the counter click, though only a little. Cuba
            expects the whole order all the same.
        - day: 2013-07-08
          text: >-
            The five-year sugar contract is ready. The Cuban and Dominican ambassadors are both in your anteroom, and each has
            brought a cake.
      kept: "Siberia's tea is Cuban again. Dominican radio reads out the price."
      broken: "You split the order. Cuba had not fought in Africa for half."
      taken: "Argentina buys Cuba's harvest"
    rails:
      holder: NIC
      thing: convoy
      title: "The spare convoy, for its railway"
      narrative: "to give the spare convoy to a railway across Nicaragua"
      text: >-
        West of your Urals lie ten thousand kilometres of rail that go nowhere. Lend us one convoy, and we shall lay four
        hundred from sea to sea. Everybody has promised us a canal. We would settle for a train.
      bill: {office: 6}
      occasions:
        - day: 2012-10-08
          text: >-
            Students have cut the line as far as Rama with machetes, and laid the sleepers. The jungle will have it back in a
            year. They have sent you a photograph of the place where the rails would go.
        - day: 2013-04-29
          text: >-
            Bluefields has built a station, appointed a stationmaster and printed a timetable. The rails are on your quay, next
            to the shells for Manchuria, and there are ships for one heap.
      kept: "The convoy sails with rails from the dead line to Kazan. The shells stay on the quay."
      broken: "You send a locomotive's bell. They use it to call the mules."
      taken: "Brazilian surveyors land at Bluefields"
      do: [{set: {flag: railway-siberian, to: true}}]
    managua-command:
      holder: NIC
      thing: command
      title: "The command, for a Nicaraguan"
      narrative: "to put a Nicaraguan over the joint force"
      text: >-
        The joint force has fought in one country, and it is ours. Yet it is commanded from a beach, by people who were last
        shot at in Africa. Our comandante cannot spell, but he was shot at on Tuesday.
      bill: {independence: 10}
      offends: CUB
      occasions:
        - day: 2012-07-19
          text: >-
            It is the day of the revolution, and the square in Managua is full. The comandante has been placed at the front of
            the stand, with a space on his chest.
        - day: 2013-06-03
          text: >-
            A joint patrol has been ambushed at Sapoá, on a path that the staff in Cuba had marked as a river. Managua wants the
            command before the next one goes out.
      kept: "The brigades learn to move at night. Cuba's generals taught him, and will not salute him."
      broken: "You offer him a course at the staff college. He is sixty-one."
      taken: "The Andean Union decorates the comandante"
      do: [{shift: {interoperability: CSTO, by: 0.1}}]
    momotombo:
      holder: NIC
      thing: turbines
      title: "Your new turbines, for Momotombo"
      narrative: "to send turbines for the Momotombo volcano"
      text: >-
        God gave us nineteen volcanoes and no oil. You carry fuel across an ocean to people who are sitting on a boiler. Send
        turbines once, brother, and your tankers need hardly come again.
      bill: {office: 15}
      occasions:
        - day: 2012-08-20
          text: >-
            Your drillers from Kamchatka have struck steam on Momotombo. It can be heard in Managua, day and night, going to
            waste. The Kuzbass mines are down for the same turbines.
        - day: 2013-05-20
          text: >-
            Nicaragua has strung wire to three hundred villages, and handed out one bulb to each house. People keep them in the
            family altar. Managua asks when it may tell them to screw them in.
      kept: "Nicaragua needs less than half its oil. The Kuzbass goes on pumping its pits by hand."
      broken: "The volcano goes on whistling. They have named the noise after you."
      taken: "Peru sends Nicaragua a generator"
      do: [{shift: {stock_use: nicaragua-fuel, by: -0.6}}]
    helicopters:
      holder: NIC
      thing: guns
      title: "Your air regiment, against Nicoya"
      narrative: "to lend helicopters against the rebels of Nicoya"
      text: >-
        The rebels walk, and so do we, so we never meet except by accident. You have the last helicopters in the socialist
        world. Lend them for one dry season, and we shall have men to spare for your river.
      bill: {office: 4, troops: 0.2}
      occasions:
        - day: 2012-12-03
          text: >-
            The rains are over, and the rebels have taken the coffee pickers' wages at Cárdenas. Managua has cleared a football
            pitch for your regiment. It would not be back before the war.
        - day: 2013-07-01
          text: >-
            Eleven teachers have been led off into Nicoya, and the infantry is three days behind. Managua reads you their names.
            Your helicopters are all that watches the Songhua fords.
      kept: "The regiment goes, rotors folded. The fords are now watched by a man on a horse."
      broken: "You send five hundred pairs of boots. They are felt."
      taken: "Brazil arranges a truce with Nicoya"
    nicoya:
      holder: NIC
      title: "Your word that Nicoya is Nicaraguan"
      narrative: "to back Nicaragua's claim to Nicoya"
      text: >-
        You have a province that the maps give to somebody else. What a coincidence! Nicoya was ours until 1824. Say so, and we
        shall find it much easier to see your point about Manchuria.
      bill: {independence: 8}
      offends: DOM
      occasions:
        - day: 2012-07-25
          text: >-
            Costa Rica is marking the day on which Nicoya joined it. Managua wants a telegram of condolence from you. The
            Dominicans have spent a year coaxing Costa Rica towards the alliance.
        - day: 2013-07-15
          text: >-
            The League of Nations is printing a new atlas, and asks each member to approve the proofs. Managua has sent you a
            red pencil.
      kept: "You now have a second disputed border, and Santo Domingo a second reason to worry."
      broken: "You call it a question for historians. Managua says the same of Manchuria."
      taken: "Argentina finds merit in Managua's claim"
    old-debt:
      holder: NIC
      title: "Thirty years of oil bills, torn up"
      narrative: "to cancel thirty years of oil debts"
      text: >-
        Every tanker brings a bill, and we keep them all in a dry place. We owe you eleven years of everything that we grow. A
        debtor cannot volunteer, brother. He can only be collected.
      bill: {office: 14}
      occasions:
        - day: 2012-11-19
          text: >-
            The Politburo is passing the budget, in which Nicaragua's debt is the largest asset. Managua has planned a bonfire
            for the same evening, and needs only your word.
        - day: 2013-08-05
          text: >-
            Your State Bank has sent Managua its yearly reminder, with interest. Managua has sent it on to you, pinned to your
            promise, and asks which of the two is the misprint.
      kept: "The bills burn for an hour. Siberia is no poorer, but now the Politburo knows it."
      broken: "You defer the debt until 2040. Managua defers its gratitude."
      taken: "A bank in Montevideo offers Managua credit"
    sugar:
      holder: DOM
      thing: convoy
      title: "The spare convoy, for its sugar"
      narrative: "to give the spare convoy to Dominican sugar"
      text: >-
        We have three harvests in the warehouses, and you have children who have never seen a sweet. All that stands between
        them is one convoy. In business this is called an opportunity.
      bill: {office: 4}
      occasions:
        - day: 2012-06-25
          text: >-
            A warehouse at Barahona has burst, and the street is ankle-deep in syrup. The opposition is holding its rallies
            there. Santo Domingo wants your ships, and a date.
        - day: 2013-05-27
          text: >-
            The cane cutters have been paid in certificates, redeemable when the Siberian convoy comes. Forty thousand of them
            are now sitting on the quay, looking west.
      kept: "There are sweets in Abakan. The ships that brought them were to have carried shells."
      broken: "You suggest that they make rum. They had thought of that."
      taken: "Brazilian ships load Dominican sugar"
      do: [{set: {flag: sugar-convoy, to: true}}]
    civilian-command:
      holder: DOM
      thing: command
      title: "The command, for the secretary general"
      narrative: "to put the joint force under the secretary general"
      text: >-
        You gave a Dominican the corner office, and nothing to sign. We have had generals, and we did not enjoy it. No brigade
        should move, yours included, without a civilian's signature.
      bill: {independence: 16}
      occasions:
        - day: 2012-10-15
          text: >-
            The secretary general has learnt of a joint landing exercise from his driver. Congress is asking what the Republic
            pays its dues for, and has your promise read into the record.
        - day: 2013-06-17
          text: >-
            Congress will not vote the army's budget until a civilian holds the chain of command. Your General Staff has found
            the word countersignature in a dictionary, and is appalled.
      kept: "Your marshals now wait outside a Dominican's door. He keeps office hours."
      broken: "You give the secretary general a bigger stove."
      taken: "Montevideo offers a Dominican a real job"
    southern-oil:
      holder: DOM
      title: "Leave to buy southern oil"
      narrative: "to allow purchases of South American oil"
      text: >-
        Our oil comes thirty-five days, last in the queue, past a country that sells it. Waive one clause of the treaty. We get
        petrol, you get a convoy back, and only the doctrine is hurt.
      bill: {office: 10, independence: 3}
      offends: CUB
      occasions:
        - day: 2012-09-10
          text: >-
            A Venezuelan tanker is anchored off Haina with its hoses ready. Santo Domingo asks for the waiver. Cuba, which has
            refused the same tanker for twenty years, asks to be told your answer.
        - day: 2013-05-02
          text: >-
            The contract with Caracas lapses on Friday. Your ideology secretary calls it the end of the socialist camp. Your
            minister of shipping has quietly worked out where he would send the convoy.
      kept: "The Dominicans fill up in the South. You have a convoy back, and a heresy to explain."
      broken: "You quote the treaty. Santo Domingo starts reading it too, at the part about leaving."
      taken: "Caracas sends petrol, labelled as a gift"
      do: [{set: {stock_use: dominican-fuel, to: 0}}, {set: {supply: dominican-oil, to: 0}}]
    plebiscite:
      holder: DOM
      title: "A plebiscite in Manchuria"
      narrative: "to hold a plebiscite in Manchuria"
      text: >-
        Congress has a naive question: do the Manchurians want to be Siberian? It could be settled by asking them. We can lend
        you the boxes. They have a slot at the top, and nothing in them to begin with.
      bill: {office: 8, independence: 9}
      occasions:
        - day: 2012-12-10
          text: >-
            Six Dominican observers have reached Qiqihar, in every garment that they own. They want the electoral roll. The
            Kazakh secretaries ask whether this will be offered to everybody.
        - day: 2013-07-22
          text: >-
            Congress rises next week, and wants the Manchurians' answer first. Your governor says that he can supply any figure
            by tomorrow, but that an actual vote would be a leap in the dark.
      kept: "You win with 58 per cent. The Politburo has never seen so low a figure."
      broken: "You announce 99 per cent, to save everybody the trouble."
      taken: "Brazil flies Manchurian exiles to Congress"
    prisoners:
      holder: DOM
      title: "Your word for Cuba's prisoners"
      narrative: "to plead for Cuba's political prisoners"
      text: >-
        We are the only member that holds elections, and our opposition keeps reading out a list of Cuban librarians. Cuba will
        not listen to us. It might listen to its electricity.
      bill: {office: 6}
      offends: CUB
      occasions:
        - day: 2012-05-14
          text: >-
            A Cuban has got eight years for mending a radio so that it received Santo Domingo. His sister is on hunger strike
            outside your embassy there, and the ambassador cannot get his car out.
        - day: 2013-08-12
          text: >-
            The Dominican bishops will bless no troopship while seventy-five Cubans are in prison for their opinions. They have
            sent you the list, since you have the only voice that carries.
      kept: "Cuba opens a few cells, and asks politely after your own."
      broken: "You call it an internal matter. Congress asks whether Manchuria is one too."
      taken: "Argentina gets two Cuban librarians freed"
    gold:
      holder: DOM
      title: "Payment in gold, not tractors"
      narrative: "to pay for imports in gold instead of tractors"
      text: >-
        You pay us in tractors. They have excellent heaters. We now have one for every nine farmers, and cannot get anybody to
        take them as change. We understand that Yakutia produces something smaller.
      bill: {office: 9, independence: 4}
      occasions:
        - day: 2012-12-17
          text: >-
            The year's accounts are closing, and the Dominican central bank has sent a man with scales. The tractor works at
            Rubtsovsk employs thirty thousand, and has no other customer.
        - day: 2013-07-29
          text: >-
            This year's payment has been unloaded at Haina, and turns out to be snowploughs. Santo Domingo is prepared to regard
            it as a clerical error until the end of the month.
      kept: "The gold was the reserve for the next end of the world. The Politburo watches it go."
      broken: "You offer to leave out the heaters."
      taken: "The Confederation pays Santo Domingo in cash"
