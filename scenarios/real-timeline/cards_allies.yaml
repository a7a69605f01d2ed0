# yaml-language-server: $schema=../scenario.schema.json
# Cards that several members face, 2021 to 2023: the war in Ukraine, and a return of Uzbekistan.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  three-buttons-in-new-york:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [KAZ, KGZ, ARM, BLR]
    meter: trust
    since: 2022-03-01
    until: 2022-04-30
    opens: true
    if: "crisis_open(ukraine_2022) and member(me, CSTO) and member(RUS, CSTO)"
    presumes: "fact(allies)"
    place: capital
    speaker:
      office: ambassador
      title: "Your ambassador in New York"
      line: "I have three buttons, and two telephones that ring."
    title: "Three buttons in New York"
    text: >-
      The UN General Assembly is voting on a demand that Russia leave Ukraine. Russia is your ally and your largest market.
      Ukraine has done nothing to you, and you have borders of your own. Your ambassador has three buttons.
    stake: "Whose side you are seen on"
    answers:
      red:
        title: "Vote with Russia"
        icon: pledge
        works:
          says: "Moscow owes you. Washington and Kyiv count you on its side."
          narrative: "{state} voted with Russia at the United Nations on Ukraine"
          home: -4
          do:
            - shift: {debt: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: -0.15, lasting: true}
            - shift: {affinity: [me, UKR], by: -0.2, lasting: true}
      white:
        title: "Abstain"
        icon: talk
        works:
          says: "Nobody thanks you. Moscow is a little disappointed."
          narrative: "{state} abstained at the United Nations on Russia's invasion"
          do:
            - shift: {grievance: [RUS, me], by: 0.05}
      green:
        title: "Vote against Russia"
        icon: law
        costs: {influence: 1}
        works:
          says: "Washington and Kyiv are your friends now. Moscow resents it deeply."
          narrative: "{state} voted at the United Nations for Russia to leave Ukraine"
          home: 3
          do:
            - shift: {grievance: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: 0.2, lasting: true}
            - shift: {affinity: [me, UKR], by: 0.2}
            - shift: {cohesion: CSTO, by: -0.05}
    leave: {says: "Ministers will abstain.", answer: white}

  other-peoples-chips:
    bookmark: bloody-january
    seats: [KAZ, KGZ, ARM]
    meter: trust
    since: 2022-08-01
    if: "crisis_open(ukraine_2022)"
    place: edge
    speaker: {office: envoy, of: USA}
    title: "A boom in washing machines"
    text: >-
      Your exports of washing machines to Russia have soared, although you make none. Russia needs the chips inside, and the duty
      is good money. An American envoy has brought a list of the goods, and a second list with your banks on it.
    stake: "Easy money, and whose friend you are"
    answers:
      pass:
        title: "Let the lorries through"
        icon: money
        costs: {treasury: -2}
        works:
          says: "The treasury gains and Moscow owes you. Washington is much colder."
          narrative: "{state} let sanctioned goods pass through to Russia"
          do:
            - shift: {debt: [RUS, me], by: 0.2}
            - shift: {dependence: [me, RUS], by: 0.04}
            - shift: {affinity: [me, USA], by: -0.15, lasting: true}
      stop:
        title: "Enforce the sanctions"
        icon: law
        costs: {treasury: 1}
        works:
          says: "Washington is much warmer. Moscow resents it."
          narrative: "{state} enforced the Western sanctions on Russia"
          do:
            - shift: {grievance: [RUS, me], by: 0.18}
            - shift: {affinity: [me, USA], by: 0.15, lasting: true}
            - shift: {dependence: [me, RUS], by: -0.03}
    leave: {says: "Ministers will let the lorries through.", answer: pass}

  queue-at-the-border:
    bookmark: bloody-january
    seats: [KAZ, KGZ, ARM]
    meter: home
    since: 2022-10-01
    until: 2022-12-31
    if: "fired(mobilisation_2022) and crisis_open(ukraine_2022)"
    presumes: "fact(allies) and fact(russian-ally)"
    place: edge
    speaker: {office: minister}
    title: "Russians at the border"
    text: >-
      Russia has begun to mobilise, and tens of thousands of its young men are arriving with laptops and cats. They bring money
      and skills, and rents have doubled. Moscow would like a list of them.
    stake: "Guests whom your ally wants back"
    answers:
      welcome:
        title: "Let them stay and work"
        icon: aid
        costs: {treasury: -1}
        works:
          says: "The treasury gains and tenants grumble. Moscow resents it."
          narrative: "{state} took in Russians who were fleeing the call-up"
          home: -3
          do:
            - shift: {grievance: [RUS, me], by: 0.12}
            - shift: {affinity: [me, USA], by: 0.05}
            - shift: {opinion: [me, CSTO], by: -0.04}
      list:
        title: "Shorten their stay, and share the list"
        icon: law
        works:
          says: "Moscow owes you a favour. Washington disapproves."
          narrative: "{state} gave Moscow a list of the Russians who had fled the call-up"
          home: 2
          do:
            - shift: {debt: [RUS, me], by: 0.25}
            - shift: {affinity: [me, USA], by: -0.1}
    leave: {says: "Ministers will let them stay and work.", answer: welcome}

  a-chair-for-tashkent:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS, KAZ]
    meter: trust
    since: 2021-08-15
    until: 2023-06-30
    peacetime: true
    if: 'fired(taliban_2021) and status(me, CSTO) == "member" and not member(UZB, CSTO)'
    presumes: "fact(alliance)"
    place: Tashkent
    speaker: {office: foreign minister}
    title: "A chair for Uzbekistan"
    text: >-
      With the Taliban in Kabul, Uzbekistan is worried about its southern border. It has walked out of the alliance twice, and its
      law forbids military blocs. A long courtship might bring back the region's largest army.
    stake: "One more member"
    answers:
      court:
        title: "Offer arms at members' prices, and invite it"
        icon: money
        costs: {treasury: 3, influence: 2}
        chance: 0.3
        works:
          says: "The invitation has reached the president's desk. Whether to accept is up to Tashkent."
          narrative: "{state} invited Uzbekistan back into the alliance, with an offer of cheap arms"
          do:
            - shift: {opinion: [UZB, CSTO], by: 0.1}
            - shift: {affinity: [UZB, me], by: 0.15, lasting: true}
            - shift: {dependence: [UZB, RUS], by: 0.08}
            - invite: {organisation: CSTO, state: UZB}
        fails:
          says: "The talks never get as far as an invitation. Relations are a little warmer."
          narrative: "{state} courted Uzbekistan for the alliance, in vain"
          do:
            - shift: {affinity: [UZB, me], by: 0.08, lasting: true}
      drills:
        title: "Train with its army, outside the alliance"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "You are closer to Uzbekistan. Others see that one can have the benefits without joining."
          narrative: "{state} began to train with Uzbekistan's army outside the alliance"
          do:
            - shift: {affinity: [UZB, me], by: 0.1, lasting: true}
            - shift: {opinion: [UZB, CSTO], by: 0.05}
            - shift: {readiness: me, by: 0.02}
            - shift: {cohesion: CSTO, by: -0.02}
    leave: {says: "Uzbekistan stays where it is."}
