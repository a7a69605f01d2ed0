# yaml-language-server: $schema=../scenario.schema.json
# The asks, their bills and their scenes are invented, and so is the summit of March 2021. No line is a quotation.
calendar:
  state: ARM
  opens: 2020-11-16
  office: 84
  independence: 74
  rival: {name: "Baku", state: AZE}
  crisis:
    event: armenia_sept_2022
    title: "Baku attacks by autumn 2022"
    ruling: "call it aggression"
    until: 2023-01-30
  acts:
    - {visits: [2020-11-16, 2021-01-18], summit: {day: 2021-03-15, title: "The spring summit"}}
    - {visits: [2021-06-28, 2021-08-09], summit: {day: 2021-09-16, title: "The Dushanbe summit"}}
    - {visits: [2022-02-07, 2022-03-21], summit: {day: 2022-05-16, title: "The Moscow summit"}}
  abroad:
    to: USA
    title: "Fly to Washington"
    text: "Warm words, a grant and a photograph. Moscow studies the photograph."
  last_night: >-
    Baku's guns have moved up, and its field hospitals are unpacked. It will be tomorrow. Your allies are making up their
    minds tonight, and you have time for two telephone calls.
  allies:
    RUS:
      lean: 0.3
      picture: blocks
      sways: TJK
      line: "We have two partners in the Caucasus. Do not make us count to one."
      hopeful: "We have your promise on file. We keep excellent files."
      friend: "You have behaved like an ally. It has been noticed at the highest level."
      betrayed: "We are not offended. We simply draw conclusions."
      phone:
        title: "Your air defence, under its command"
        narrative: "to put its air defence under Russian command"
        text: >-
          At this hour? Then it is serious. It is hard to defend a sky that we do not command. Sign that over tonight, and
          we shall look at your map in the morning.
        bill: {independence: 14}
        paid: "By dawn a Russian major sits at your radar screen."
        favour: "Moscow remembers what you signed. It also wakes Dushanbe, which lives on its remittances."
    BLR:
      lean: 0.2
      picture: pipes
      sways: RUS
      line: "I sell tractors to Baku, and Baku pays on time. What do you buy?"
      hopeful: "You promised! I have already told the whole country, on television."
      friend: "I always said that there was a real man under that rucksack."
      betrayed: "I knew it. Whoever comes from the street goes back to the street."
      phone:
        title: "Call him the lawful president, on air"
        narrative: "to call its ruler the lawful president on air"
        text: >-
          Ah, now you have my number! Say on your own television that I won my election. Say the eighty per cent. Slowly, so
          that your students can write it down.
        bill: {office: 9}
        paid: "You say it, slowly. Two of your ministers resign by text message."
        favour: "He shouts that he never forgets a friend, then rings Moscow and shouts it again."
    KAZ:
      lean: 0.2
      picture: steppe
      sways: KGZ
      line: "Our oil goes west through Baku. We favour dialogue in all its forms."
      hopeful: "We have taken note of your assurance, with cautious satisfaction."
      friend: "A debt is a debt. We shall find a suitably balanced way to repay it."
      betrayed: "We regret that our expectations proved to be premature."
      phone:
        title: "Your railways, on a long lease"
        narrative: "to lease out the Armenian railways"
        text: >-
          We are following events with concern. Our concern would be more concrete if we owned something in the area. Your
          railways come to mind.
        bill: {office: 3, independence: 6}
        paid: "The lease arrives within ten minutes. It was dated last week."
        favour: "For once the answer has no subordinate clause. Bishkek gets a call as well."
    KGZ:
      lean: 0.2
      picture: lake
      sways: KAZ
      line: "We have an unmarked border too. Nobody ever came for ours."
      hopeful: "Everybody promises us things. We shall see which kind you are."
      friend: "You came when nobody else did. In the mountains that is remembered."
      betrayed: "So you are like the others, only smaller."
      phone:
        title: "Your drones, sent tonight"
        narrative: "to hand over Armenia's drones"
        text: >-
          Bad timing, friend: we expect a war of our own this week. We could think of you more calmly if we had your drones.
          And pay for the flight.
        bill: {office: 6}
        paid: "The crates leave Erebuni as the first shells are being fused."
        favour: "Bishkek says yes before you have finished, and goes to work on its Kazakh cousins."
    TJK:
      lean: 0.2
      picture: column
      sways: BLR
      line: "The Taliban are across the river. Your mountains are a long way off."
      hopeful: "Your promise has been entered in the annals. Ours go back a long way."
      friend: "Two ancient peoples understand each other. I have had a poem written."
      betrayed: "We have been let down by greater empires than yours."
      phone:
        title: "A loan for its dam, never to be repaid"
        narrative: "to lend money for its dam"
        text: >-
          The Leader of the Nation is asleep. He might be woken for a friend of the highest dam in the world. Friends of the
          dam subscribe in dollars.
        bill: {office: 8}
        paid: "The money was meant for the refugees from Karabakh. It will be in the papers."
        favour: "He is woken, and is gracious. He will speak to Minsk, as one veteran to another."
  motions:
    observers:
      title: "Observers on the border"
      narrative: "to post observers on the border"
      text: "An attack becomes harder to deny"
      ease: 0.9
      stance: 0.8
      passed: "Twelve colonels arrive with binoculars. Whatever happens now, somebody will have seen it."
    one-veto:
      title: "One veto cannot stop a ruling"
      narrative: "to stop a lone veto from blocking a ruling"
      text: "Russia keeps its veto. You give up yours"
      ease: 0.7
      dissent: 1
      stance: -0.6
      bill: {independence: 6}
      passed: "Five small states have each lost a veto, and four of them know whose idea it was."
    joint-command:
      title: "A Russian general for the Caucasus"
      narrative: "to put the Caucasus under a Russian general"
      text: "Moscow defends what it commands"
      ease: 0.9
      interests: {RUS: 2.2, KAZ: -0.4}
      bill: {independence: 5}
      passed: "He takes the office above your defence minister's. Your defeat would now be on his record."
    unmarked-borders:
      title: "The Soviet maps shall count"
      narrative: "to treat the Soviet maps as binding"
      text: "Others have unmarked borders too"
      ease: 0.9
      interests: {KGZ: 2.2, KAZ: 1.4, TJK: -0.8}
      passed: "Bishkek has the maps framed. Dushanbe prefers an earlier edition."
    no-revolutions:
      title: "A declaration against revolutions"
      narrative: "to condemn revolutions"
      text: "You came to power by one"
      ease: 0.9
      interests: {BLR: 2.2, TJK: 2.2}
      bill: {office: 4}
      passed: "You condemn the seizure of power from the street. Yerevan replays the film of you doing it."
    hotline:
      title: "A hotline between the six leaders"
      narrative: "to link the leaders by a hotline"
      text: "No aide can say that he is asleep"
      ease: 1.3
      strengthens_phone: 0.4
      passed: "An ivory telephone without a dial is installed beside your bed."
    open-books:
      title: "Deals with outsiders must be declared"
      narrative: "to make members declare their deals with outsiders"
      text: "Baku's gifts become public. So do yours"
      acts: [1, 2]
      ease: 0.9
      weakens_rival: 0.35
      bill: {independence: 3}
      passed: "The secretariat opens a register. Several crates of caviar go back unopened."
    no-second-bloc:
      title: "No military pacts outside the alliance"
      narrative: "to ban military pacts outside the alliance"
      text: "Brotherhood must stay cultural"
      ease: 1.3
      stance: 0.2
      bill: {independence: 3}
      passed: "The Turkic summit adopts a common alphabet, and nothing else."
      plot:
        title: "A Turkic defence pact"
        text: "Baku has invited its Turkic cousins to Shusha. The draft communiqué has a military annex."
        targets: [KAZ, KGZ]
        succeeded: "Two of your allies plant a tree in Shusha, and call your enemy their brother."
    no-arms-sales:
      title: "No arms for a member's enemy"
      narrative: "to ban arms sales to a member's enemy"
      text: "It had not occurred to anybody"
      ease: 1.3
      stance: 0.2
      bill: {office: 2}
      passed: "The contract is postponed. Minsk asks who will now buy all these rockets."
      plot:
        title: "A billion for allied arms factories"
        text: "Baku is ordering Belarusian rockets and Kazakh armoured cars. It will pay on delivery, in 2023."
        targets: [BLR, KAZ]
        succeeded: "Two of your allies now have a billion reasons to wish Baku good health."
    allies-first:
      title: "The treaty outranks all others"
      narrative: "to rank the treaty above all others"
      text: "Moscow cannot be everybody's ally"
      acts: [2, 3]
      ease: 1.3
      stance: 0.2
      bill: {independence: 3}
      passed: "Moscow's lawyers change one word. Baku will be a valued partner."
      plot:
        title: "An alliance with Moscow"
        text: "Baku has drafted a declaration of alliance with Russia. It is longer than yours, and mentions gas."
        targets: [RUS]
        succeeded: "Russia is now allied to both sides of your border, and sees no difficulty."
    one-voice:
      title: "No votes against an ally abroad"
      narrative: "to forbid votes against an ally in other bodies"
      text: "They need only be out of the room"
      ease: 1.3
      stance: 0.2
      bill: {independence: 2}
      passed: "When the resolution is called, two ambassadors are found to be at lunch."
      plot:
        title: "A resolution of the Islamic states"
        text: "Baku is collecting signatures that call you the aggressor. Each comes with a loan from the Gulf."
        targets: [KGZ, TJK]
        succeeded: "Bishkek and Dushanbe sign. They assure you that they did not read it."
    joint-inquiry:
      title: "A joint inquiry into forgeries"
      narrative: "to hold a joint inquiry into forged documents"
      text: "Let their own experts look"
      ease: 1.3
      stance: 0.2
      bill: {office: 2}
      passed: "The experts find that your secret letters were typed on an Azerbaijani keyboard."
      plot:
        title: "A dossier on your revolution"
        text: "Baku is showing two old presidents letters in which you offer to train their students."
        targets: [BLR, TJK]
        succeeded: "Minsk and Dushanbe believe every word. They had always thought so."
  asks:
    road-guards:
      holder: RUS
      thing: road
      title: "Russian guards on the Meghri road"
      narrative: "to admit Russian guards to the Meghri road"
      text: >-
        You signed for a road to Nakhchivan. Somebody must stand on it whom both sides fear. Our border guards are already in
        the district, and need only your checkpoints.
      bill: {independence: 20}
      occasions:
        - day: 2021-11-15
          text: >-
            A colonel of the border service has arrived in Meghri with a list of your checkpoints and a box of new padlocks.
            He asks on which day your own men will be leaving.
        - day: 2022-09-05
          text: >-
            Baku's columns are gathering, and Moscow has chosen this week to remember the road. The protocol is two pages
            long. It has no end date.
      kept: "You need a Russian stamp to drive to your own southern border."
      broken: "The road stays yours. Moscow notes that it is now your problem too."
      taken: "Baku offers Moscow the road's other end"
      do: [{shift: {dependence: [ARM, RUS], by: 0.04}}]
    un-vote:
      holder: RUS
      thing: voice
      title: "Your vote at the United Nations"
      narrative: "to vote with Moscow at the United Nations"
      text: >-
        A day may come when many hands are raised against us in New York. We shall not count those. We shall count the ones
        that stay down, and look for yours.
      bill: {office: 3, independence: 10}
      occasions:
        - day: 2022-04-07
          if: "fired(ukraine_2022)"
          text: >-
            After Bucha, the General Assembly votes on suspending Russia from the Human Rights Council. Moscow's note says
            that an abstention will be taken as an unfriendly act.
      kept: "Your ambassador votes no. Three Western ministers cancel their visits."
      broken: "Your ambassador is at lunch during the vote. Moscow has the seating plan."
      taken: "Baku promises Moscow its silence in New York"
    syria:
      holder: RUS
      thing: brigade
      title: "Your brigade for Syria"
      narrative: "to send a brigade to Syria"
      text: >-
        You sent doctors and sappers to Aleppo, and we were touched. A coalition looks better with infantry in it. Yours
        would guard a few roads.
      bill: {office: 6, independence: 7}
      occasions:
        - day: 2021-04-20
          text: >-
            Two Ilyushins stand at Erebuni with their ramps down. Your chief of staff points out that the brigade is the only
            one that came back from Karabakh with its vehicles.
        - day: 2022-04-18
          text: >-
            Russia needs its own battalions nearer home, and somebody must take over their posts around Aleppo. The aircraft
            come on Thursday.
      kept: "Your best brigade guards a road in Syria. The one at Sotk has conscripts."
      broken: "The aircraft fly back empty. The bill for their fuel arrives by post."
      taken: "Baku pays for Russian works in Syria"
    second-base:
      holder: RUS
      title: "A second base, in Syunik"
      narrative: "to host a second Russian base, in Syunik"
      text: >-
        Gyumri faces Turkey. Your trouble faces the other way. Give us the airfield at Sisian for forty-nine years, and we
        shall be near when you need us.
      bill: {independence: 14}
      occasions:
        - day: 2022-01-24
          text: >-
            The lease for Sisian has come back from Moscow's lawyers. It now includes the airfield, the hill above it, and
            immunity for whatever happens on either.
        - day: 2022-08-29
          text: >-
            Surveyors are pacing out the airfield at Sisian. Their general would like the lease signed before the autumn,
            when, he hears, you may be busy.
      kept: "A second Russian flag goes up, for forty-nine years."
      broken: "The lease goes to a committee of parliament, and Moscow knows what that means."
      taken: "Baku hints at a radar station for Moscow"
      do: [{shift: {dependence: [ARM, RUS], by: 0.04}}]
    sanctions:
      holder: BLR
      thing: voice
      title: "Your vote against sanctions"
      narrative: "to oppose the sanctions on Minsk"
      text: >-
        They call me a dictator and you a democrat. Good! Then they will listen when you tell them to leave my potash alone.
        You have one speech in you. Save it for me.
      bill: {office: 4, independence: 4}
      occasions:
        - day: 2021-11-15
          text: >-
            Migrants are camped at the Polish wire, and Brussels is drafting new sanctions. Minsk has sent you a speech to
            read out. It has underlined the insults.
        - day: 2022-09-05
          text: >-
            Belarus is on the agenda in Geneva again. Its president telephones in person, to ask about your health, your
            border and your speech, in that order.
      kept: "You defend Minsk in public. Your own voters post the clip with comments."
      broken: "You say nothing. Minsk says a great deal, on television, for two hours."
      taken: "Baku lends Minsk money, and buys its rockets"
    post-for-minsk:
      holder: BLR
      thing: post
      title: "The secretary general's post"
      narrative: "to back a Belarusian as secretary general"
      text: >-
        Your man left that office early, under a cloud, and you say you are owed the rest of his term. Forget it. Give your
        claim to my man, and I shall forget the quarrel.
      bill: {office: 7}
      occasions:
        - day: 2022-09-01
          text: >-
            The next secretary general is being agreed this week. Minsk wants your letter withdrawing Armenia's claim. The
            opposition has already seen a copy.
      kept: "Armenia gives up its claim to the post. The papers call it another surrender."
      broken: "You withhold the letter. Minsk calls you a street politician."
      taken: "Baku promises Minsk oil for its refineries"
    belarusian-exiles:
      holder: BLR
      thing: exiles
      title: "Its exiles handed over"
      narrative: "to extradite Belarusian exiles"
      text: >-
        Some of my citizens have taken a long holiday in Yerevan. They write a lot. We have a convention on extradition, you
        and I. I may send a list.
      bill: {office: 9}
      occasions:
        - day: 2021-05-25
          text: >-
            The list from Minsk has eleven names. One is a nurse who bandaged protesters. Students are already standing
            outside the building where she lives.
        - day: 2022-04-11
          text: >-
            Minsk wants the programmers who map its troop trains from a flat in Yerevan. You came to power on the shoulders
            of people just like them.
      kept: "The flight leaves at four in the morning. Somebody films it."
      broken: "Your courts find a flaw in every warrant. Minsk finds one in you."
      taken: "Baku puts two Belarusian bloggers on a plane"
    almaty:
      holder: KAZ
      thing: brigade
      title: "Your troops if my square fills"
      narrative: "to send troops in case of unrest in Kazakhstan"
      text: >-
        Our country is entirely stable. Should that ever change, it would be valuable to have among the first arrivals a
        leader who was himself brought in by a crowd.
      bill: {office: 13}
      occasions:
        - day: 2022-01-06
          if: "crisis_open(kazakhstan_2022)"
          text: >-
            Almaty's city hall is burning. You are asked to send soldiers against a crowd, and to say that it is run from
            abroad. Four years ago the same was said of yours.
      kept: "Your soldiers guard a bread factory in Almaty. Yerevan calls you a hypocrite."
      broken: "You offer medicines. Kazakhstan thanks you in one sentence."
      taken: "Baku pledges its help as a Turkic brother"
    transit:
      holder: KAZ
      thing: road
      title: "Free transit on the Meghri road"
      narrative: "to open the Meghri road to Kazakh freight"
      text: >-
        Our containers would like a way to Europe that does not pass through Russia. We say this with the greatest respect
        for Russia. Your road, without anybody's guards, would do.
      bill: {office: 7}
      offends: RUS
      occasions:
        - day: 2021-11-22
          text: >-
            The first Kazakh lorries are waiting, with Azerbaijani drivers. The mayors of Syunik threaten to lie down in the
            road. The Russian ambassador asks to be kept informed.
        - day: 2022-09-06
          text: >-
            Russia has twice closed Kazakhstan's pipeline this summer for repairs. The transit agreement has become urgent,
            and Moscow will understand exactly why.
      kept: "The lorries roll, and Moscow has lost a toll gate."
      broken: "The road stays shut. Kazakhstan regrets the missed opportunity for dialogue."
      taken: "Baku gives Kazakh tankers its best berths"
    post-for-kazakhstan:
      holder: KAZ
      thing: post
      title: "The secretary general's post"
      narrative: "to back a Kazakh as secretary general"
      text: >-
        We have a distinguished statesman who would be happier in Moscow than at home. Armenia has an old claim to the
        secretariat. It would be gracious to let it lapse.
      bill: {office: 7}
      occasions:
        - day: 2022-09-02
          text: >-
            The distinguished statesman has already chosen a flat in Moscow. All that is missing is Armenia's signature under
            somebody else's candidate.
      kept: "You sign. Your foreign ministry learns of it from the news."
      broken: "You do not sign. The statesman stays at home, and so may his country's troops."
      taken: "Baku hosts Kazakhstan's president for a week"
    side-with-bishkek:
      holder: KGZ
      thing: side
      title: "Your side against Dushanbe"
      narrative: "to take Bishkek's side against Dushanbe"
      text: >-
        You want us to say who shot first on an unmarked border. Fine. You go first. When it starts at Batken, say the word
        Tajikistan out loud.
      bill: {office: 1}
      offends: TJK
      occasions:
        - day: 2021-04-30
          if: "fired(kyrgyz_tajik_2021)"
          text: >-
            A quarrel over a camera on a water gate has become a war, and villages in Batken are burning. Bishkek wants one
            ally to name the attacker. Dushanbe is listening.
        - day: 2022-06-15
          text: >-
            Mortars again at Batken. Bishkek has drafted a statement that blames Tajikistan, and has left a line for your
            signature. The other lines are empty.
      kept: "You name Tajikistan. Bishkek prints it on the front page, and so does Dushanbe."
      broken: "You call on both sides to show restraint. Bishkek saves the sentence for later."
      taken: "Baku backs Bishkek, and builds it a school"
    post-for-bishkek:
      holder: KGZ
      thing: post
      title: "The secretary general's post"
      narrative: "to back a Kyrgyz as secretary general"
      text: >-
        All these years in this alliance, and we get the exercises and the dust. Give us your claim to the top job. We have a
        general who needs to be out of town.
      bill: {office: 7}
      occasions:
        - day: 2022-08-31
          text: >-
            Bishkek has announced that Armenia backs its general for the secretariat. It would now like Armenia to announce
            it too.
      kept: "You back the general. At home they ask what else you have given away."
      broken: "You call it a misunderstanding. Bishkek understood very well."
      taken: "Baku opens an investment fund for Kyrgyzstan"
    batken:
      holder: KGZ
      thing: brigade
      title: "Your brigade for Batken"
      narrative: "to send a brigade to Batken"
      text: >-
        We need somebody to stand between us and the Tajiks who is not Russian and not a cousin of either. Your men know
        mountains. They would hardly have to shoot.
      bill: {office: 10}
      occasions:
        - day: 2021-05-03
          if: "fired(kyrgyz_tajik_2021)"
          text: >-
            The truce at Batken needs a buffer by the weekend. The mothers of your conscripts have buried enough sons
            already, and have come to tell you so.
        - day: 2022-08-22
          text: >-
            Both sides are digging in at Batken, and Bishkek wants your brigade now. Your own scouts count new tents behind
            Baku's lines every morning.
      kept: "Your brigade watches a canal, two thousand kilometres from Syunik."
      broken: "You need your men at home. Bishkek says that it knows the feeling."
      taken: "Baku finds drones for Bishkek"
    side-with-dushanbe:
      holder: TJK
      thing: side
      title: "Your side against Bishkek"
      narrative: "to take Dushanbe's side against Bishkek"
      text: >-
        Vorukh is no enclave. It was joined to us on the maps of 1924, as I shall now show you. When the Kyrgyz start
        something, a friend would remember those maps.
      bill: {office: 1}
      offends: KGZ
      occasions:
        - day: 2021-05-01
          if: "fired(kyrgyz_tajik_2021)"
          text: >-
            There are dead on both sides of the Isfara, most of them Kyrgyz. Dushanbe expects you to say that it was
            provoked. It has sent the maps again.
        - day: 2022-06-16
          text: >-
            A Tajik border guard has been killed near Vorukh. Dushanbe wants your condolences, in a wording that says who is
            to blame.
      kept: "You speak of Kyrgyz provocations. Bishkek recalls its envoy for consultations."
      broken: "You regret all loss of life. Dushanbe finds that insufficiently specific."
      taken: "Baku buys a year of Tajik aluminium"
    afghan-border:
      holder: TJK
      thing: brigade
      title: "Your brigade on the Afghan border"
      narrative: "to send a brigade to the Afghan border"
      text: >-
        I guard thirteen hundred kilometres of river for all of you. In 2013 this alliance promised me help, and I am still
        being sent resolutions. Send me soldiers.
      bill: {office: 10}
      occasions:
        - day: 2021-10-18
          if: "fired(taliban_2021)"
          text: >-
            The Taliban hold the far bank of the Panj. Dushanbe has marked a sector for your brigade, and says that it will
            be needed for a year or two.
        - day: 2022-05-09
          text: >-
            Rockets have come over the Panj. Dushanbe reminds you of the sector that bears Armenia's name on its maps, and
            has nobody in it.
      kept: "Your brigade digs in above the Panj, facing the wrong enemy."
      broken: "You send blankets. They are acknowledged by a deputy minister."
      taken: "Baku pays for Tajik border posts"
    tajik-exiles:
      holder: TJK
      thing: exiles
      title: "Its exiles handed over"
      narrative: "to extradite Tajik exiles"
      text: >-
        Certain Pamiris have found that Yerevan needs no visa. They call themselves journalists. A stable country, like a
        good family, settles such things at home.
      bill: {office: 9}
      occasions:
        - day: 2021-04-12
          text: >-
            Dushanbe asks for three men who run a channel from Yerevan. The last one who was sent back from anywhere got
            twenty years, in a trial that took a morning.
        - day: 2022-05-30
          text: >-
            Troops have crushed the protests in the Pamirs. Those who filmed it have reached Yerevan, and Dushanbe has sent
            an aircraft for them.
      kept: "They are driven to the airport. Your ombudsman resigns."
      broken: "They turn out to have left for Warsaw, on documents that look very new."
      taken: "Baku deports the Tajiks that Dushanbe names"
    russian-schools:
      holder: RUS
      title: "Russian as an official language"
      narrative: "to make Russian an official language"
      text: >-
        You have a lovely alphabet. Our duty officer cannot read it. Think how that might delay an appeal for help.
      bill: {office: 6, independence: 9}
      occasions:
        - day: 2021-09-01
          text: >-
            Term has begun, and Moscow has sent the textbooks. Your language law is in the top box.
        - day: 2022-08-15
          text: >-
            Yerevan's cafés are full of Russians. Moscow calls them traitors, and demands their language rights.
      kept: "The law passes. Teachers lay a wreath at the alphabet's monument."
      broken: "You decline, in faultless Russian."
      taken: "Baku opens more Russian schools"
    gold-for-moscow:
      holder: RUS
      thing: gold
      title: "The Amulsar gold, for Moscow"
      narrative: "to give Russian firms the Amulsar gold mine"
      text: >-
        You have a mountain of gold with ecologists sitting on it. We have experience of both.
      bill: {office: 4, independence: 10}
      occasions:
        - day: 2021-10-04
          text: >-
            A Russian firm wants the Amulsar licence. It has been in mining since Tuesday.
        - day: 2022-07-11
          text: >-
            Moscow has gone off dollars, and asks after its mountain.
      kept: "The gold goes north. You keep the cyanide."
      broken: "You find a rare butterfly on the site. Moscow asks to see it."
      taken: "Baku sells Moscow a share of a gas field"
    gold-for-kazakhstan:
      holder: KAZ
      thing: gold
      title: "The Amulsar gold, for the Kazakhs"
      narrative: "to give Kazakh investors the Amulsar gold mine"
      text: >-
        Certain of our families wish to keep their savings abroad, ideally under a mountain. You have one at Amulsar.
      bill: {office: 9}
      occasions:
        - day: 2021-10-11
          text: >-
            Kazakh bulldozers have reached the pickets at Amulsar. The pickets all voted for you.
        - day: 2022-07-18
          text: >-
            The Kazakh bid for Amulsar is back. Only the name of the nephew has changed.
      kept: "Your police carry your voters off the mountain."
      broken: "You order another audit. The savings go to Dubai."
      taken: "Baku finds Kazakh savings a quiet bank"
    only-trade:
      holder: KAZ
      title: "Your veto on a political union"
      narrative: "to veto a political union with Russia"
      text: >-
        We joined an economic union, and are attached to the adjective. Somebody should tell Moscow. Ideally somebody with no
        common border.
      bill: {office: 4}
      offends: RUS
      occasions:
        - day: 2021-10-25
          text: >-
            Moscow proposes a Eurasian parliament. The Kazakh delegate passes you the microphone.
        - day: 2022-06-20
          text: >-
            Moscow wants the whole union to answer Western sanctions. The Kazakhs have typed out your objection.
      kept: "You object. Kazakhstan offers to mediate between you and Moscow."
      broken: "Kazakhstan has to say it itself. It takes forty minutes."
      taken: "Baku says aloud what the Kazakhs think"
    empty-chair:
      holder: BLR
      title: "Your chair in Brussels, left empty"
      narrative: "to boycott the European Union's Eastern Partnership"
      text: >-
        Eastern Partnership! Six partners, and they count the spoons only after me. If I do not dine there, neither do you.
      bill: {office: 3, independence: 7}
      occasions:
        - day: 2021-12-13
          text: >-
            Brussels expects you this week, with billions on the table. Minsk has sent you a sick note.
        - day: 2022-05-23
          text: >-
            Europe has invited its eastern partners again. Minsk offers you a tour of a dairy on the same day.
      kept: "You stay away. Baku kindly explains your position."
      broken: "You stand at the back of the photograph. Minsk enlarges it."
      taken: "Baku puts in a word for Minsk in Brussels"
    minsk-guest:
      holder: BLR
      thing: guest
      title: "Bishkek's fugitive, as your guest"
      narrative: "to receive Kyrgyzstan's fugitive president as a guest"
      text: >-
        I have kept a Kyrgyz president since 2010. He is looking pale! Give him a month on Lake Sevan, and return him as you
        found him.
      bill: {office: 3}
      offends: KGZ
      occasions:
        - day: 2021-08-23
          text: >-
            Minsk's lodger has packed his fishing rods. Bishkek reminds you of his sentence.
        - day: 2022-06-06
          text: >-
            Minsk wants a villa for its Kyrgyz lodger, with two exits.
      kept: "He catches a trout. All Bishkek sees the photograph."
      broken: "You say that the lake is fully booked."
      taken: "Baku lends Minsk a villa by the sea"
    fugitive:
      holder: KGZ
      thing: guest
      title: "Bishkek's fugitive, under arrest"
      narrative: "to arrest its fugitive president"
      text: >-
        We collect former presidents, and Minsk has one of the set. If he ever lands in Yerevan, lock the door.
      bill: {office: 3}
      offends: BLR
      occasions:
        - day: 2021-08-30
          text: >-
            The fugitive's jet is refuelling in Yerevan. Bishkek asks you to mislay the hose.
        - day: 2022-06-09
          text: >-
            The fugitive is at a Yerevan dentist's. Bishkek says that you have forty minutes.
      kept: "You arrest him. Minsk is shocked that a traveller can be treated so."
      broken: "Your police are held up in traffic."
      taken: "Baku traces Bishkek's stolen millions"
    kumtor:
      holder: KGZ
      title: "Your word against the Canadians"
      narrative: "to defend the seizure of the Kumtor gold mine"
      text: >-
        At Kumtor, Canada got the gold and we got the hole. When the lawyers come, we need a democrat to say that taking it
        back is reform.
      bill: {office: 3, independence: 6}
      occasions:
        - day: 2021-09-20
          text: >-
            Bishkek has seized Kumtor and is being sued. You are its character witness.
        - day: 2022-04-04
          text: >-
            The Canadians are about to settle. Bishkek wants one more insult, from you.
      kept: "You speak up. The Armenians of Montreal put away their chequebooks."
      broken: "You praise the rule of law. Bishkek takes it personally."
      taken: "Baku pays Bishkek's London lawyers"
    the-heir:
      holder: TJK
      title: "A state welcome for his son"
      narrative: "to give its president's son a state welcome"
      text: >-
        I searched the whole nation for a mayor and a speaker of the senate. Both proved to be my son. Receive him as what he
        may next prove to be.
      bill: {office: 9}
      occasions:
        - day: 2021-11-01
          text: >-
            The son lands tomorrow. Dushanbe has sent the length of the carpet.
        - day: 2022-06-27
          text: >-
            The son is ready to address your parliament, on opportunities for the young.
      kept: "The leader of a revolution toasts a dynasty, on live television."
      broken: "The mayor is met by a mayor. His father will not forget it."
      taken: "Baku shows Dushanbe how a son succeeds"
    aluminium:
      holder: TJK
      title: "Its aluminium for your foil mill"
      narrative: "to buy its aluminium"
      text: >-
        Your mill rolls Siberian metal, which has no history. Mine costs a little more, because the invoice travels by the
        Virgin Islands.
      bill: {office: 4}
      offends: RUS
      occasions:
        - day: 2021-12-06
          text: >-
            The Tajik ingots have come. Somebody must tell the mill's Russian owners.
        - day: 2022-07-25
          text: >-
            Aluminium has fallen by a third since March. Dushanbe, true to tradition, offers the old price.
      kept: "You make the world's dearest foil. The owners ring the Kremlin."
      broken: "You buy one ingot, for a museum."
      taken: "Baku ships ore to the Tajik smelter for nothing"
