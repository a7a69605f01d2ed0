# yaml-language-server: $schema=../scenario.schema.json
# All scenes, answers and sizes are invented, and no line is a quotation.
# A logit costs about 4 points, or 5 with Siberia. A month of fuel or a point of trust costs about 2.
# The answers that ministers give roughly cancel out over a game.
cards:
  lake-boats:
    bookmark: before-the-rains
    seats: [NIC]
    at: 2012-05-14
    place: Rivas
    picture: lake
    speaker: {office: commander}
    title: "What the fishermen saw"
    text: >-
      The fishermen of Solentiname have seen crates landed by night, with Portuguese lettering. Given petrol for their
      outboards, they could bring you one to show the allies. They would also like to know who is paying for last year's nets.
    stake: "Proof, or petrol?"
    answers:
      fetch:
        title: "Fuel the boats"
        works:
          says: "The crate tours three capitals. It holds mortars, and an invoice."
          narrative: "Nicaragua showed its allies a crate of the rebels' Brazilian mortars"
          do:
            - shift: {stock: nicaragua-fuel, by: -1}
            - shift: {office: me, by: -2}
            - shift: {stance: [SIB, me], by: 0.3}
            - shift: {stance: [CUB, me], by: 0.3}
            - shift: {stance: [DOM, me], by: 0.4}
      nets:
        title: "Pay for the nets instead"
        works:
          says: &lake-boats "The lake drinks your health. The allies file the crates under fishermen's stories."
          narrative: "Nicaragua let reports of Brazilian arms for the rebels go unproven"
          do: [shift: {office: me, by: 2}, shift: {stance: [DOM, me], by: -0.4}]
    leave: {answer: nets, says: *lake-boats}

  flood:
    bookmark: before-the-rains
    seats: [NIC]
    at: 2012-10-22
    place: Corinto
    picture: pipes
    speaker: {office: minister of energy}
    title: "The river takes the tanks"
    text: >-
      Nine days of rain have floated a month's fuel out to sea at Corinto. Siberia will replace it at once, if its own men may
      run your depots from now on. It has read the report, which blames the Virgin.
    stake: "Who holds the key to the fuel?"
    answers:
      accept:
        title: "Hand over the depots"
        works:
          says: "The fuel is replaced, and then some. You apply for it in triplicate."
          narrative: "Nicaragua, after a flood, put its fuel depots under Siberian management"
          do: [shift: {stock: nicaragua-fuel, by: 1}, shift: {independence: me, by: -6}, shift: {stance: [SIB, me], by: 0.5}]
      oxen:
        title: "Bring out the ox carts"
        works:
          says: &flood "The country slows to the pace of 1900, and is rather proud of it."
          narrative: "Nicaragua bore the loss of a month's fuel in a flood rather than hand its depots to Siberia"
          do: [shift: {stock: nicaragua-fuel, by: -1}, shift: {independence: me, by: 2}]
    leave: {answer: oxen, says: *flood}

  christmas:
    bookmark: before-the-rains
    seats: [NIC]
    at: 2012-12-20
    place: Peñas Blancas
    picture: border
    speaker: {office: commander}
    title: "Christmas at the barrier"
    text: >-
      Two thousand mothers have come to the border with pots of food, and their sons have come down from the camps, unarmed.
      They ask for three days. The Cuban adviser says that every pot will go back with a map of your trenches in it.
    stake: "Are they enemies, or sons?"
    answers:
      open:
        title: "Raise the barrier"
        works:
          says: "Some of the sons forget to go back. Cuba's adviser eats nothing, and takes notes."
          narrative: "Nicaragua let rebels visit their families for Christmas"
          do: [shift: {variable: nicoya-trust, by: 2}, shift: {stance: [CUB, me], by: -0.8}]
      shut:
        title: "Keep it down"
        works:
          says: &christmas "The food goes cold on the road. Cuba says that you are learning."
          narrative: "Nicaragua refused a Christmas truce at the border"
          do: [shift: {office: me, by: -2}, shift: {stance: [CUB, me], by: 0.5}]
    leave: {answer: shut, says: *christmas}

  sandinos-hat:
    bookmark: before-the-rains
    seats: [NIC]
    rate: 0.3
    if: >-
      today < '2013-05-01' and (pledge_kept(corinto) or pledge_kept(bluefields) or pledge_kept(advisers) or
      pledge_kept(railway))
    place: León
    picture: plaza
    speaker: {office: minister}
    title: "Sandino's hat"
    text: >-
      Since your last concession, somebody has been painting Sandino's hat on the walls of León, with nobody under it. The
      students say that he has left the country. Your allies' embassies ask what you intend to do about the insult.
    stake: "Whitewash, or a speech?"
    answers:
      whitewash:
        title: "Whitewash the walls"
        works:
          says: "León has never been so clean, or so silent. Two embassies are satisfied."
          narrative: "the government suppressed student protests in León against its concessions"
          do: [shift: {office: me, by: -5}, shift: {stance: [SIB, me], by: 0.5}, shift: {stance: [CUB, me], by: 0.5}]
      wear:
        title: "Go there, wearing the hat"
        works:
          says: &sandinos-hat "You say that guests are guests, and leave. The students cheer, and the guests take it down."
          narrative: "the government assured the students of León that no ally would stay for good"
          do: [shift: {office: me, by: 3}, shift: {stance: [SIB, me], by: -0.3}, shift: {stance: [CUB, me], by: -0.3}]
    leave: {answer: wear, says: *sandinos-hat}

  paperwork:
    bookmark: before-the-rains
    seats: [NIC]
    rate: 0.35
    if: >-
      today < '2013-05-01' and (pledge_broken(corinto) or pledge_broken(railway) or pledge_broken(coffee-for-siberia) or
      pledge_broken(manchuria) or pledge_broken(tankers-back))
    place: Corinto
    picture: bay
    speaker: {office: minister of energy}
    title: "A tanker lacks a stamp"
    text: >-
      Since you broke your word, the Siberian tanker has been lying off Corinto in plain view, waiting for a document. The
      embassy believes that the document is a self-criticism, by you, on the radio.
    stake: "Pride, or diesel?"
    answers:
      confess:
        title: "Read the self-criticism"
        works:
          says: "You confess to petty-bourgeois spontaneity. The tanker is alongside before you finish."
          narrative: "Managua broadcast an apology to Siberia, which had been holding back a tanker"
          do: [shift: {independence: me, by: -6}, shift: {stance: [SIB, me], by: 1.3}]
      wave:
        title: "Let the children wave at it"
        works:
          says: &paperwork "After a month it sails away, full. The country feels poor and magnificent."
          narrative: "Nicaragua lost a cargo of oil rather than apologise to Siberia"
          do: [shift: {stock: nicaragua-fuel, by: -1}, shift: {independence: me, by: 2}]
    leave: {answer: wave, says: *paperwork}

  teachers:
    bookmark: before-the-rains
    seats: [NIC]
    rate: 0.35
    if: >-
      today < '2013-05-01' and (pledge_broken(advisers) or pledge_broken(bluefields) or pledge_broken(cuban-general) or
      pledge_broken(fuel-for-cuba) or pledge_broken(clean-land))
    place: Bluefields
    picture: harbour
    speaker: {office: minister}
    title: "The teachers are recalled"
    text: >-
      Cuba is not angry about your broken word. It merely needs its nine hundred teachers back, in the middle of the alphabet.
      They might stay if the new schoolbook were the Cuban one, in which your revolution is a chapter of theirs.
    stake: "Whose history will the children read?"
    answers:
      book:
        title: "Adopt the Cuban book"
        works:
          says: "Sandino is now a forerunner. The elder brother is willing to start again."
          narrative: "Nicaragua made amends to Cuba by adopting its history textbook"
          do: [shift: {independence: me, by: -6}, shift: {stance: [CUB, me], by: 1.5}]
      students:
        title: "Send your own students"
        works:
          says: &teachers "The villages will be taught by Nicaraguans, aged fifteen. Their parents want a word with you."
          narrative: "Nicaragua let an offended Cuba withdraw its teachers"
          do: [shift: {office: me, by: -4}, shift: {independence: me, by: 4}]
    leave: {answer: students, says: *teachers}

  newspaper:
    bookmark: before-the-rains
    seats: [NIC]
    rate: 0.35
    if: >-
      today < '2013-05-01' and (pledge_broken(election) or pledge_broken(amnesty) or pledge_broken(sugar) or
      pledge_broken(coffee-for-dominicans) or pledge_broken(the-colonel))
    place: capital
    picture: office
    speaker: {office: foreign minister}
    title: "A ship full of newsprint"
    text: >-
      The Dominicans no longer believe what you say, and would like a second source. They have sent forty tonnes of paper for
      the opposition daily, which you closed for lack of paper. Its editor is eighty, and has been saving things up.
    stake: "Can you bear to be read about?"
    answers:
      print:
        title: "Let her print"
        works:
          says: "It is all true, and sells out in Nicoya too. Santo Domingo takes out a subscription."
          narrative: "Nicaragua let the opposition daily reopen, to regain Dominican trust"
          do: [shift: {office: me, by: -7}, shift: {stance: [DOM, me], by: 1.4}, shift: {variable: nicoya-trust, by: 1}]
      damp:
        title: "Store it in the rain"
        works:
          says: &newspaper "The paper becomes a small hill. Cuba admires the technique."
          narrative: "Nicaragua kept the opposition daily closed, despite Dominican pressure"
          do: [shift: {stance: [DOM, me], by: -0.6}, shift: {stance: [CUB, me], by: 0.6}]
    leave: {answer: damp, says: *newspaper}

  comandante:
    bookmark: before-the-rains
    seats: [NIC]
    rate: 0.3
    if: "today < '2013-05-01' and variable(nicoya-trust) >= 3"
    place: Peñas Blancas
    picture: jungle
    speaker: {office: commander}
    title: "A rebel wants his farm"
    text: >-
      A rebel commander has heard that you can be dealt with. He will keep his column at home in return for his father's farm.
      It has been a cooperative since 1980, and is named after a man whom his father killed.
    stake: "What is a column worth?"
    answers:
      farm:
        title: "Give him the farm"
        works:
          says: "He hangs up his rifle over his father's door. Sixty families load a cart."
          narrative: "Nicaragua bought off a rebel commander with his father's confiscated farm"
          do: [shift: {variable: nicoya-trust, by: 2}, shift: {office: me, by: -4}]
      publish:
        title: "Read his letter on the radio"
        works:
          says: &comandante "The cooperatives are reassured, and his friends shoot him. Nobody else writes."
          narrative: "Nicaragua exposed a rebel commander who had offered to make peace"
          do: [shift: {variable: nicoya-trust, by: -1}, shift: {office: me, by: 2}]
    leave: {answer: publish, says: *comandante}

  strike-first:
    bookmark: before-the-rains
    seats: [NIC]
    since: 2013-01-14
    rate: 0.3
    if: "today < '2013-05-01' and variable(nicoya-trust) < 3"
    place: Rivas
    picture: jungle
    speaker: {office: commander}
    title: "The camp at La Cruz"
    text: >-
      Your general could raid the nearest camp in one night, and bring back its Brazilian instructor alive. That would settle
      the question of a foreign hand. The camp also has a school, and it is on land that Costa Rica calls its own.
    stake: "Will you cross first?"
    answers:
      raid:
        title: "Fetch the instructor"
        works:
          says: "He talks, and two allies are convinced. Santo Domingo has seen the photographs of the school."
          narrative: "Nicaragua raided a camp in Nicoya and captured its Brazilian instructor"
          do:
            - shift: {stance: [SIB, me], by: 0.7}
            - shift: {stance: [CUB, me], by: 0.7}
            - shift: {stance: [DOM, me], by: -0.6}
            - shift: {variable: nicoya-trust, by: -1}
      wait:
        title: "Let them fire the first shot"
        works:
          says: &strike-first "Congress notes your restraint. Your officers have another word for it."
          narrative: "Nicaragua decided against a raid on the camps in Nicoya"
          do: [shift: {office: me, by: -2}, shift: {stance: [DOM, me], by: 0.5}]
    leave: {answer: wait, says: *strike-first}

  southern-diesel:
    bookmark: before-the-rains
    seats: [NIC]
    rate: 0.4
    if: "today < '2013-05-01' and stock(nicaragua-fuel) < 2 and today > '2012-06-01'"
    place: Corinto
    picture: bay
    speaker: {office: minister of energy}
    title: "A trader from Caracas"
    text: >-
      Your tanks are so low that the militia would have to walk to the war. A Venezuelan has a cargo off Corinto, and asks no
      questions. He supplies the rebels too, and can recommend what they take. The treaty forbids it.
    stake: "Will Siberia smell it?"
    answers:
      buy:
        title: "Buy the cargo"
        works:
          says: "The lorries run sweetly, which is how the Siberian attaché knows."
          narrative: "Nicaragua bought Venezuelan diesel in breach of the treaty"
          do: [shift: {stock: nicaragua-fuel, by: 2}, shift: {independence: me, by: 2}, shift: {stance: [SIB, me], by: -0.9}]
      report:
        title: "Report him to Krasnoyarsk"
        works:
          says: &southern-diesel "You are commended for vigilance. The bus queues hear what you turned down."
          narrative: "Nicaragua, though short of fuel, turned down Venezuelan diesel"
          do: [shift: {office: me, by: -3}, shift: {stance: [SIB, me], by: 0.6}]
    leave: {answer: report, says: *southern-diesel}

  observer:
    bookmark: before-the-rains
    seats: [NIC]
    rate: 0.3
    if: "today < '2013-05-01' and fired(good-offices)"
    place: San José
    picture: hall
    speaker: {office: foreign minister}
    title: "Costa Rica names its fee"
    text: >-
      San José has carried your messages, and could do more. It could close the road by which the rebels are paid. It asks only
      that you stop colouring Nicoya Nicaraguan in your schoolbooks. The Dominicans would applaud.
    stake: "A claim, or a quiet border?"
    answers:
      renounce:
        title: "Reprint the map"
        works:
          says: "Pay is late in the camps. Your veterans ask what they were shot at for."
          narrative: "Nicaragua dropped Nicoya from its maps, and Costa Rica cut off the rebels' pay"
          do: [shift: {office: me, by: -6}, shift: {variable: nicoya-trust, by: 2}, shift: {stance: [DOM, me], by: 0.6}]
      keep:
        title: "Plead a shortage of ink"
        works:
          says: &observer "The map stays as it is, and the Front is relieved. So is the rebels' paymaster."
          narrative: "Nicaragua kept its claim to Nicoya, at the cost of Costa Rican help"
          do: [shift: {office: me, by: 2}, shift: {stance: [DOM, me], by: -0.4}]
    leave: {answer: keep, says: *observer}
