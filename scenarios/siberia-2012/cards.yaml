# yaml-language-server: $schema=../scenario.schema.json
# All scenes, answers and sizes are invented, and no line is a quotation.
# A logit costs about 4 points, a load in the depots about 1, and a month of an ally's fuel about 2.
# The answers that ministers give roughly cancel out over a game.
cards:
  harvest:
    bookmark: the-spare-convoy
    seats: [SIB]
    at: 2012-08-13
    if: "assigned(cuba-oil) > 0"
    place: Abakan
    picture: steppe
    speaker: {office: minister of energy}
    title: "Wheat under the snow"
    text: >-
      Summers have been short since the war. The combines in Khakassia have diesel for nine days, and the harvest takes twenty.
      A full tanker is about to leave for Cuba, which will need fuel in store if it is ever to lend you its ships.
    stake: "Bread here, or light there?"
    answers:
      unload:
        title: "Pump it back ashore"
        works:
          says: "The harvest is in. Cuba's harbour master reports one tanker, riding very high."
          narrative: "Siberia saved its harvest with diesel that had been loaded for Cuba"
          do: [shift: {office: me, by: 5}, shift: {stock: cuba-fuel, by: -1.5}, shift: {stance: [CUB, me], by: -0.5}]
      scythes:
        title: "Send students with scythes"
        works:
          says: &harvest "The tanker sails. Cuban papers print the students' blisters, and so do yours."
          narrative: "Siberia had its harvest cut by hand rather than keep back Cuba's diesel"
          do: [shift: {office: me, by: -3}, shift: {stance: [CUB, me], by: 0.6}]
    leave: {answer: scythes, says: *harvest}

  hurricane:
    bookmark: the-spare-convoy
    seats: [SIB]
    at: 2012-11-05
    if: "stock_use(dominican-fuel) > 0"
    place: Santo Domingo
    picture: pipes
    speaker: {office: foreign minister}
    title: "The tanks at Haina"
    text: >-
      A late hurricane has opened the Dominican oil terminal like a tin. Two months of fuel are in the sea. The only diesel that
      is not spoken for is the army's reserve, meant for the Songhua depots.
    stake: "Whose reserve is it?"
    answers:
      replace:
        title: "Make good the loss"
        works:
          says: "Congress votes you its thanks. The quartermaster asks whether tanks will run on them."
          narrative: "Siberia drew on its army's reserve to replace Dominican fuel lost in a hurricane"
          do: [shift: {stock: depots, by: -4}, shift: {office: me, by: -1}, shift: {stance: [DOM, me], by: 0.9}]
      condole:
        title: "Send a telegram"
        works:
          says: &hurricane "The marshals approve. In Santo Domingo your sympathy is read by candlelight."
          narrative: "Siberia sent only condolences when a hurricane wrecked the Dominican oil terminal"
          do: [shift: {stock: dominican-fuel, by: -2}, shift: {office: me, by: 3}, shift: {stance: [DOM, me], by: -0.3}]
    leave: {answer: condole, says: *hurricane}

  envoy:
    bookmark: the-spare-convoy
    seats: [SIB]
    at: 2013-02-11
    place: Qiqihar
    picture: hall
    speaker: {office: foreign minister}
    title: "An envoy in yellow"
    text: >-
      The Emperor's envoy has brought a bowl of Manchurian earth, and asks when he may collect the rest. Nothing that you say
      will stop the war. But the Caribbean attachés are in the room, and will report who wanted it.
    stake: "For whom do you answer?"
    answers:
      court:
        title: "Offer to go to the League's court"
        works:
          says: "He declines, in front of witnesses. You have admitted that there is a question."
          narrative: "Siberia offered to take the Manchurian dispute to court, and Imperial China declined"
          do: [shift: {independence: me, by: -6}, shift: {stance: [DOM, me], by: 0.8}, shift: {stance: [NIC, me], by: 0.5}]
      plant:
        title: "Plant a cedar in the bowl"
        works:
          says: &envoy "The Politburo tells the story for weeks. The attachés report that you seem to be looking forward to it."
          narrative: "Siberia publicly snubbed an imperial envoy who had come to claim Manchuria"
          do: [shift: {office: me, by: 3}, shift: {stance: [DOM, me], by: -0.4}, shift: {stance: [NIC, me], by: -0.3}]
    leave: {answer: plant, says: *envoy}

  frozen-fleet:
    bookmark: the-spare-convoy
    seats: [SIB]
    since: 2012-03-12
    rate: 0.12
    if: "today < '2013-03-01' and (pledge_owed(third-tanker) or pledge_owed(rails) or pledge_owed(sugar) or lift_free(SIB) < 1)"
    place: Sovetskaya Gavan
    picture: ice
    speaker: {office: minister}
    title: "Hulls in the ice"
    text: >-
      You are about to be short of ships. Nine freighters have lain in the Sea of Okhotsk since 1983, with their crews. The yard
      could make a convoy of them, with the steel that was promised for Krasnoyarsk's housing.
    stake: "A seventh convoy?"
    answers:
      refit:
        title: "Refit them"
        works:
          says: "The crews are buried, and their ships go back to work. Ten thousand families stay in barracks."
          narrative: "Siberia made a seventh convoy of freighters that had been icebound since 1983"
          do: [shift: {lift: SIB, by: 1}, shift: {office: me, by: -8}]
      scrap:
        title: "Cut them up for housing"
        works:
          says: &frozen-fleet "The flats have portholes. The allies had been counting those hulls too."
          narrative: "Siberia scrapped its icebound freighters to build flats"
          do: [shift: {office: me, by: 3}, shift: {stance: [NIC, me], by: -0.3}, shift: {stance: [DOM, me], by: -0.3}]
    leave: {answer: scrap, says: *frozen-fleet}

  bare-shelves:
    bookmark: the-spare-convoy
    seats: [SIB]
    rate: 0.3
    if: "today < '2013-08-20' and (pledge_kept(third-tanker) or pledge_kept(rails) or pledge_kept(sugar))"
    place: Qiqihar
    picture: column
    speaker: {office: commander}
    title: "The general's inventory"
    text: >-
      Since you gave away the spare convoy, the Manchurian commander has sent each member of the Politburo a daily list of what
      has not arrived. He could haul it by sledge and cart, if he may take the collective farms' horses.
    stake: "Who carries what the ships do not?"
    answers:
      horses:
        title: "Let him have the horses"
        works:
          says: "The depots fill at a walk. In Transbaikalia, women pull the ploughs again."
          narrative: "Siberia, short of ships, requisitioned farm horses to supply the Manchurian front"
          do: [shift: {stock: depots, by: 8}, shift: {office: me, by: -5}]
      silence:
        title: "Tell him that the allies will come"
        works:
          says: &bare-shelves "The allies are touched. You have now said aloud that you cannot do without them."
          narrative: "Krasnoyarsk told its Manchurian commander to rely on the allies"
          do: [shift: {independence: me, by: -3}, shift: {stance: [CUB, me], by: 0.3}, shift: {stance: [NIC, me], by: 0.3}]
    leave: {answer: silence, says: *bare-shelves}

  dark-island:
    bookmark: the-spare-convoy
    seats: [SIB]
    rate: 0.6
    if: "today < '2013-08-20' and stock(cuba-fuel) < 2 and stock_use(cuba-fuel) > 0"
    place: Nueva Gerona
    picture: night
    speaker: {office: foreign minister}
    title: "Cuba dips its tanks"
    text: >-
      Cuba has less than two months of fuel, and has sent you the dipstick. It points out that a country in this state could not
      release one tanker for Manchuria, however it voted. Caracas would deliver next week, for gold and a polite letter.
    stake: "Will you buy from the rival?"
    answers:
      buy:
        title: "Write the polite letter"
        works:
          says: "The tanks are filled. The Confederation has your letter framed."
          narrative: "Siberia bought oil from the Confederation to refill Cuba's tanks"
          do: [shift: {stock: cuba-fuel, by: 2}, shift: {independence: me, by: -5}]
      endure:
        title: "Praise Cuban endurance"
        works:
          says: &dark-island "The Politburo likes the speech. Cuba did not have the current to hear it."
          narrative: "Siberia answered Cuba's fuel shortage with a speech"
          do: [shift: {office: me, by: 2}, shift: {stance: [CUB, me], by: -0.5}]
    leave: {answer: endure, says: *dark-island}

  winter-drill:
    bookmark: the-spare-convoy
    seats: [SIB]
    rate: 0.25
    if: "today < '2013-08-20' and (pledge_kept(cuban-general) or pledge_kept(managua-command) or pledge_kept(civilian-command))"
    place: Qiqihar
    picture: border
    speaker: {office: commander}
    title: "The new chief inspects"
    text: >-
      The joint force's new chief has toured the Songhua line, and reports that its commander has sited the bunkers for the
      view. He wants the man dismissed. The man's father-in-law sits in the Politburo.
    stake: "Did you mean it about the command?"
    answers:
      dismiss:
        title: "Dismiss him"
        works:
          says: "He is sent to guard Lake Baikal. The Caribbean sees that its word counts in Siberia."
          narrative: "Siberia dismissed its Manchurian commander at the demand of the joint force's new chief"
          do:
            - shift: {office: me, by: -5}
            - shift: {stance: [CUB, me], by: 0.4}
            - shift: {stance: [NIC, me], by: 0.4}
            - shift: {stance: [DOM, me], by: 0.4}
      keep:
        title: "Explain that the post is ceremonial"
        works:
          says: &winter-drill "Your army is your own again. The explanation is translated with great care."
          narrative: "Siberia overruled the joint force's new chief, and called his post ceremonial"
          do:
            - shift: {independence: me, by: 4}
            - shift: {stance: [CUB, me], by: -0.3}
            - shift: {stance: [NIC, me], by: -0.3}
            - shift: {stance: [DOM, me], by: -0.3}
    leave: {answer: keep, says: *winter-drill}

  doctors:
    bookmark: the-spare-convoy
    seats: [SIB]
    rate: 0.35
    if: >-
      today < '2013-08-20' and (pledge_broken(third-tanker) or pledge_broken(cuban-general) or pledge_broken(juragua) or
      pledge_broken(apology) or pledge_broken(coast-guns) or pledge_broken(only-cuban-sugar))
    place: Irkutsk
    picture: ward
    speaker: {office: minister}
    title: "The Cuban doctors pack"
    text: >-
      Since you broke your word, Cuba has found that it needs its doctors. Four hundred of them treat the thyroids of the
      children downwind of Novosibirsk. They would stay if their hospitals flew the Cuban flag, under Cuban law.
    stake: "What does Cuba's pardon cost?"
    answers:
      flag:
        title: "Let them raise the flag"
        works:
          says: "There are now nine small Cubas in Siberia. The large one is somewhat mollified."
          narrative: "Siberia kept its Cuban doctors by putting their hospitals under Cuban law"
          do: [shift: {independence: me, by: -6}, shift: {stance: [CUB, me], by: 1.5}]
      go:
        title: "Train your own"
        works:
          says: &doctors "You will owe nobody, in six years. The parents cannot wait that long, and say so."
          narrative: "Siberia let an offended Cuba withdraw its doctors"
          do: [shift: {office: me, by: -4}, shift: {independence: me, by: 4}]
    leave: {answer: go, says: *doctors}

  corinto:
    bookmark: the-spare-convoy
    seats: [SIB]
    rate: 0.35
    if: >-
      today < '2013-08-20' and (pledge_broken(rails) or pledge_broken(managua-command) or pledge_broken(momotombo) or
      pledge_broken(helicopters) or pledge_broken(nicoya) or pledge_broken(old-debt))
    place: Managua
    picture: harbour
    speaker: {office: foreign minister}
    title: "A poem from León"
    text: >-
      Your broken promise has become a poem of forty stanzas, and the dockers at Corinto sing it while not unloading your ships.
      Managua says that it cannot censor art. It thinks that a gift of diesel might inspire a sequel.
    stake: "Can a review be bought?"
    answers:
      diesel:
        title: "Send the army's diesel"
        works:
          says: "In the forty-first stanza you turn out to have been misunderstood."
          narrative: "Siberia made amends to Nicaragua with its army's diesel"
          do:
            - shift: {stock: depots, by: -4}
            - shift: {stock: nicaragua-fuel, by: 1}
            - shift: {office: me, by: -2}
            - shift: {stance: [NIC, me], by: 1.4}
      protest:
        title: "Lodge a protest"
        works:
          says: &corinto "The Politburo admires your firmness. Your note is set to the same tune."
          narrative: "Siberia protested to Nicaragua over a satirical poem"
          do: [shift: {office: me, by: 2}, shift: {stance: [NIC, me], by: -0.5}]
    leave: {answer: protest, says: *corinto}

  hearing:
    bookmark: the-spare-convoy
    seats: [SIB]
    rate: 0.35
    if: >-
      today < '2013-08-20' and (pledge_broken(sugar) or pledge_broken(civilian-command) or pledge_broken(southern-oil) or
      pledge_broken(plebiscite) or pledge_broken(prisoners) or pledge_broken(gold))
    place: Santo Domingo
    picture: hall
    speaker: {office: foreign minister}
    title: "Summoned by Congress"
    text: >-
      The Dominican Congress has opened an inquiry into your broken promise, and invites your ambassador to testify. No Soviet
      official has ever answered a question from an opposition. He asks whether he is allowed to know things.
    stake: "Does Siberia answer questions?"
    answers:
      testify:
        title: "Let him testify"
        works:
          says: "He tells the truth for five hours, and has to be helped to his car. Congress is disarmed."
          narrative: "Siberia's ambassador testified before the Dominican Congress about a broken promise"
          do: [shift: {independence: me, by: -6}, shift: {stance: [DOM, me], by: 1.5}]
      refuse:
        title: "Plead immunity"
        works:
          says: &hearing "Congress questions an empty chair. Cuba, which has been that chair, sends cigars."
          narrative: "Siberia refused to answer a Dominican inquiry into a broken promise"
          do: [shift: {stance: [DOM, me], by: -0.6}, shift: {stance: [CUB, me], by: 0.6}]
    leave: {answer: refuse, says: *hearing}

  six-hands:
    bookmark: the-spare-convoy
    seats: [SIB]
    rate: 0.2
    if: "today < '2013-08-20' and office(me) < 62"
    place: capital
    picture: office
    speaker: {office: minister}
    title: "Five at a dacha"
    text: >-
      Five of the eleven have been to the same dacha, and none of them fishes. They have a list of what you have given the
      Caribbean. They would settle for a speech on Siberia First, and a month of everybody's oil for the Kuzbass.
    stake: "The Politburo, or the council?"
    answers:
      speech:
        title: "Make the speech"
        works:
          says: "The hall rises. Three ambassadors stay seated, working out their reserves."
          narrative: "Krasnoyarsk appeased the Politburo by keeping back a month of the allies' oil"
          do:
            - shift: {office: me, by: 8}
            - shift: {stock: cuba-fuel, by: -1}
            - shift: {stock: nicaragua-fuel, by: -1}
            - shift: {stock: dominican-fuel, by: -1}
            - shift: {stance: [CUB, me], by: -0.3}
            - shift: {stance: [NIC, me], by: -0.3}
            - shift: {stance: [DOM, me], by: -0.3}
      face:
        title: "Face them down"
        works:
          says: &six-hands "You win the vote by one hand, your own. The allies hear what you risked for them."
          narrative: "the Politburo upheld the concessions to the Caribbean by one vote"
          do:
            - shift: {office: me, by: -3}
            - shift: {stance: [CUB, me], by: 0.3}
            - shift: {stance: [NIC, me], by: 0.3}
            - shift: {stance: [DOM, me], by: 0.3}
    leave: {answer: face, says: *six-hands}

  attu:
    bookmark: the-spare-convoy
    seats: [SIB]
    rate: 0.3
    if: "today < '2013-08-20' and fired(australian-stores)"
    place: Sovetskaya Gavan
    picture: ice
    speaker: {office: foreign minister}
    title: "Australia asks about Attu"
    text: >-
      Your hosts enjoyed your visit, and have a further thought. Alaska misses the western Aleutians. For one island, with its
      weather station, they would deliver a year's stores to the Amur in their own ships. Cuba calls them pirates.
    stake: "An island for a province?"
    answers:
      sell:
        title: "Sell the island"
        works:
          says: "The stores come, neatly labelled. It is the second time that Russia has sold Alaska."
          narrative: "Siberia traded the island of Attu for Australian military stores"
          do: [shift: {stock: depots, by: 12}, shift: {independence: me, by: -5}, shift: {stance: [CUB, me], by: -0.5}]
      refuse:
        title: "Refuse, and tell Cuba"
        works:
          says: &attu "Cuba forgives you the trip. The marshals would have preferred the stores."
          narrative: "Siberia refused to trade the island of Attu for Australian military stores"
          do: [shift: {office: me, by: -2}, shift: {stance: [CUB, me], by: 0.6}]
    leave: {answer: refuse, says: *attu}
