# yaml-language-server: $schema=../scenario.schema.json
# Cards of the start of February 2022: Kazakhstan. The requests for troops are choices in roles.yaml.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  a-favour-is-remembered:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: trust
    until: 2022-03-31
    opens: true
    if: "crisis_open(invasion_2022) and member(KAZ, CSTO)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: ambassador, of: RUS}
    title: "January's bill"
    text: >-
      In January Russian troops saved your government. Now Russia has invaded Ukraine, and its ambassador mentions January in
      every sentence. A request for soldiers is coming. You could settle the debt first, in another currency.
    stake: "What you owe, and how you pay"
    answers:
      kitchens:
        title: "Pay in fuel and field kitchens"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "You owe Moscow much less. Washington has counted the kitchens."
          narrative: "Kazakhstan repaid Russia for January with fuel and field kitchens"
          do:
            - shift: {debt: [KAZ, RUS], by: -0.3}
            - shift: {affinity: [KAZ, USA], by: -0.06}
      "no":
        title: "Say that you owe the alliance, not Russia"
        icon: talk
        works:
          says: "Your people and Washington approve. Moscow resents it."
          narrative: "{leader} told Moscow that Kazakhstan owed its rescue to the alliance, not to Russia"
          home: 5
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.2}
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
      lawyers:
        title: "Assure him of your gratitude"
        icon: pledge
        works:
          says: "Moscow is content for now. The debt has grown."
          narrative: "{leader} assured Moscow of Kazakhstan's gratitude for January"
          home: -3
          do:
            - shift: {debt: [KAZ, RUS], by: 0.15}
            - shift: {grievance: [RUS, KAZ], by: -0.08}
    leave: {says: "Ministers will assure him of your gratitude.", answer: lawyers}

  a-second-name-for-the-war:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: trust
    since: 2022-04-01
    opens: true
    if: 'crisis_open(invasion_2022) and status(KAZ, CSTO) == "member"'
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "A fence round the treaty"
    text: >-
      Moscow may try to bring the alliance into its war. Your lawyers suggest limiting every mandate to two weeks, so that no
      troops can be kept at a front. Your diplomats would rather agree quietly with the other small members to say no.
    stake: "Keeping the alliance out of the war"
    answers:
      limit:
        title: "Propose mandates of fourteen days"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council. Moscow knows why."
          narrative: "Kazakhstan proposed to limit allied deployments to two weeks"
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {mandate_days: 14}}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
      bloc:
        title: "Lend money to Bishkek and Dushanbe"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "Both owe you, and depend less on Moscow when they vote."
          narrative: "Kazakhstan lent money to Kyrgyzstan and Tajikistan, so that they could refuse Moscow"
          do:
            - shift: {debt: [KGZ, KAZ], by: 0.25}
            - shift: {debt: [TJK, KAZ], by: 0.25}
            - shift: {dependence: [KGZ, RUS], by: -0.08}
            - shift: {dependence: [TJK, RUS], by: -0.08}
    leave: {says: "You trust to luck."}

  blue-caps-for-kyiv:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: trust
    since: 2022-05-01
    if: "crisis_open(invasion_2022) and not flag(guards_KAZ) and not flag(truce)"
    place: capital
    speaker: {office: foreign minister}
    title: "A go-between"
    text: >-
      You are one of the few whom both Moscow and Kyiv still answer. If there is ever a truce, Ukraine might accept monitors from
      Central Asia, provided that it trusts you. Earning that trust will annoy Moscow.
    stake: "A role in the peace"
    answers:
      monitors:
        title: "Send Ukraine generators and doctors"
        icon: aid
        costs: {treasury: 2}
        works:
          says: "Kyiv trusts you much more. Moscow resents it."
          narrative: "Kazakhstan sent Ukraine generators and doctors"
          do:
            - shift: {affinity: [KAZ, UKR], by: 0.3, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.12}
      york:
        title: "Offer to mediate"
        icon: talk
        costs: {influence: 1}
        order: {kind: mediate, of: invasion_2022}
        works:
          says: "You have offered to mediate. An armistice is a little easier to imagine."
          do:
            - shift: {variable: war_weariness, by: 0.1}
      later:
        title: "Keep out of it"
        icon: talk
        works:
          says: "Moscow is content. Kyiv stops calling."
          narrative: "Kazakhstan declined to mediate between Moscow and Kyiv"
          do:
            - shift: {affinity: [KAZ, UKR], by: -0.1}
            - shift: {grievance: [RUS, KAZ], by: -0.05}
    leave: {says: "Ministers will keep out of it.", answer: later}

  the-pipe-through-the-war:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: trust
    since: 2022-04-01
    if: "crisis_open(invasion_2022) and grievance(RUS, KAZ) > 0.05"
    place: Atyrau
    speaker: {office: minister of energy}
    title: "The pipeline is shut"
    text: >-
      Most of your oil leaves through a Russian port, which has developed faults ever since you displeased Moscow. A route across
      the Caspian would cost dearly. The less you depend on Russia, the easier it is to refuse it soldiers.
    stake: "Who controls your income"
    answers:
      baku:
        title: "Build up the route through Baku"
        icon: money
        costs: {treasury: 4}
        works:
          says: "You depend much less on Russia, and are closer to Azerbaijan."
          narrative: "Kazakhstan answered Russian obstruction of its oil by opening a route through Baku"
          do:
            - shift: {dependence: [KAZ, RUS], by: -0.1}
            - shift: {affinity: [KAZ, AZE], by: 0.12, lasting: true}
      moscow:
        title: "Promise Moscow your next vote"
        icon: pledge
        promise: {to: RUS, give: support, months: 12}
        works:
          says: "Moscow's resentment fades. You have promised to back its next motion."
          narrative: "Kazakhstan promised Moscow its vote to get its oil moving again"
          home: -3
          do:
            - shift: {grievance: [RUS, KAZ], by: -0.15}
    leave: {says: "Ministers will promise Moscow your next vote.", answer: moscow}

  washing-machines-for-omsk:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: trust
    since: 2022-06-01
    if: "crisis_open(invasion_2022)"
    place: Petropavl
    speaker: {office: envoy, of: USA}
    title: "A boom in washing machines"
    text: >-
      Your exports of washing machines to Russia have soared, although you make none. Russia needs the chips inside. An American
      envoy has brought a list of the goods, and a second list with your banks on it.
    stake: "Easy money, and whose friend you are"
    answers:
      pass:
        title: "Let the lorries through"
        icon: money
        costs: {treasury: -2}
        works:
          says: "The treasury gains and Moscow owes you. Washington is much colder."
          narrative: "Kazakhstan let sanctioned goods pass through to Russia"
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {dependence: [KAZ, RUS], by: 0.04}
            - shift: {affinity: [KAZ, USA], by: -0.15, lasting: true}
      stop:
        title: "Enforce the sanctions"
        icon: law
        costs: {treasury: 1}
        works:
          says: "Washington is much warmer. Moscow resents it."
          narrative: "Kazakhstan enforced the Western sanctions on Russia"
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.18}
            - shift: {affinity: [KAZ, USA], by: 0.15, lasting: true}
    leave: {says: "Ministers will let the lorries through.", answer: pass}

  maps-on-television:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: threat
    since: 2022-05-01
    if: "crisis_open(invasion_2022) and grievance(RUS, KAZ) > 0.06"
    presumes: "fact(alliance)"
    place: Petropavl
    speaker: {office: minister}
    title: "Your north on their television"
    text: >-
      A deputy in Moscow has called northern Kazakhstan a gift that Russia might ask back. People in Petropavl watched it on the
      same channel as you. China would speak up for your borders, at a price.
    stake: "Protection from your protector"
    answers:
      brigade:
        title: "Station a brigade in the north"
        icon: arms
        costs: {treasury: 3}
        works:
          says: "Your army is readier. Officially it is there for floods."
          narrative: "Kazakhstan answered Russian claims to its north by stationing a brigade there"
          home: 2
          do:
            - shift: {readiness: KAZ, by: 0.08}
            - shift: {grievance: [RUS, KAZ], by: 0.06}
      guests:
        title: "Turn to Beijing"
        icon: pledge
        costs: {influence: 1}
        works:
          says: "You lean on China now, and less on Russia, which is a little warier."
          narrative: "Kazakhstan answered Russian claims to its north by turning to China"
          home: -2
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.18, lasting: true}
            - shift: {dependence: [KAZ, CHN], by: 0.1}
            - shift: {dependence: [KAZ, RUS], by: -0.06}
            - shift: {boldness: RUS, by: -0.05}
      note:
        title: "Pretend not to have heard"
        icon: talk
        works:
          says: "Moscow is mollified. Your people trust the alliance less."
          narrative: "Kazakhstan ignored a Russian deputy's claim to its north"
          home: -4
          do:
            - shift: {grievance: [RUS, KAZ], by: -0.1}
            - shift: {opinion: [KAZ, CSTO], by: -0.04}
    leave: {says: "Ministers will pretend not to have heard.", answer: note}

  a-company-of-volunteers:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: home
    since: 2022-07-01
    if: "crisis_open(invasion_2022) and not flag(guards_KAZ)"
    place: capital
    speaker: {office: minister}
    title: "Recruiters in the north"
    text: >-
      Russian recruiters are signing up young men in your northern towns, and the first has come home in a sealed coffin. Fighting
      abroad is a crime under your law. Moscow would count it as help if you did not enforce it.
    stake: "Soldiers by the back door"
    answers:
      law:
        title: "Prosecute the recruiters"
        icon: law
        works:
          says: "Mothers and Kyiv thank you. Moscow resents it."
          narrative: "Kazakhstan prosecuted those who recruited its citizens for Russia's war"
          home: 3
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {affinity: [KAZ, UKR], by: 0.1}
      quiet:
        title: "Look the other way"
        icon: talk
        works:
          says: "A thousand of your citizens join Russia's war. You owe Moscow less."
          narrative: "Kazakhstan let Russia recruit a thousand of its citizens"
          home: -4
          do:
            - enlist: {of: invasion_2022, men: 1000, side: challenger}
            - shift: {debt: [KAZ, RUS], by: -0.2}
            - shift: {affinity: [KAZ, UKR], by: -0.15}
    leave: {says: "Ministers will look the other way.", answer: quiet}

  a-coffin-with-your-flag:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: home
    opens: true
    if: "flag(guards_KAZ) and crisis_open(invasion_2022)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: commander}
    title: "Your battalion under fire"
    text: >-
      The battalion that you sent to guard Russia's rear has been shelled, and the coffins are arriving. Its commander asks for
      armour. The families ask why it is there.
    stake: "Deeper in, or towards the door"
    answers:
      armour:
        title: "Send the armour"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "More of your army is tied down. Moscow owes you; Washington is colder still."
          narrative: "Kazakhstan sent armour to its battalion behind Russia's front"
          home: -3
          do:
            - shift: {debt: [RUS, KAZ], by: 0.25}
            - shift: {engaged: KAZ, by: 0.08}
            - shift: {affinity: [KAZ, USA], by: -0.1, lasting: true}
      blame:
        title: "Blame the alliance in public"
        icon: home
        works:
          says: "The anger turns on the alliance. You are a long step closer to leaving."
          narrative: "{leader} blamed the alliance for Kazakhstan's dead in the war"
          home: 4
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: 0.25}
            - shift: {opinion: [KAZ, CSTO], by: -0.1}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
    leave: {says: "Ministers will blame the alliance in public.", answer: blame}

  trains-in-september:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: home
    since: 2022-10-01
    until: 2022-12-31
    if: "fired(mobilisation_2022) and crisis_open(invasion_2022)"
    presumes: "fact(allies)"
    place: Uralsk
    speaker: {office: minister}
    title: "Russians at the border"
    text: >-
      Russia has begun to mobilise, and its young men are arriving in Uralsk with laptops and cats. The cinema has let them sleep
      in the stalls. They bring money, and rents have doubled. Moscow would like a list of them.
    stake: "Guests whom your ally wants back"
    answers:
      welcome:
        title: "Let them stay and work"
        icon: aid
        costs: {treasury: -1}
        works:
          says: "The treasury gains and tenants grumble. Moscow, short of men, resents it."
          narrative: "Kazakhstan took in Russians who were fleeing the call-up"
          home: -3
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.12}
            - shift: {variable: war_weariness, by: 0.05}
      list:
        title: "Shorten their stay, and share the list"
        icon: law
        works:
          says: "Moscow owes you a favour. Washington disapproves."
          narrative: "Kazakhstan gave Moscow a list of the Russians who had fled the call-up"
          home: 2
          do:
            - shift: {debt: [RUS, KAZ], by: 0.25}
            - shift: {affinity: [KAZ, USA], by: -0.1}
    leave: {says: "Ministers will let them stay and work.", answer: welcome}

  a-call-from-yerevan:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: trust
    at: 2022-09-13
    if: "crisis_open(armenia_attacked_2022) and member(ARM, CSTO) and member(KAZ, CSTO)"
    presumes: "fact(alliance) and fact(allies)"
    place: Yerevan
    speaker: {office: ambassador, of: ARM}
    title: "An ally, and a brother nation"
    text: >-
      Azerbaijan is shelling towns inside Armenia, and Russia is busy in Ukraine. Armenia is your ally, and your best partner in
      keeping the alliance out of that war. Azerbaijan carries the oil that you send round Russia.
    stake: "Whether Armenia has a reason to stay"
    answers:
      ally:
        title: "Move a statement that names Azerbaijan"
        icon: pledge
        costs: {influence: 1}
        works:
          says: "Your text is before the council. Armenia owes you, and Baku is offended."
          narrative: "Kazakhstan moved a statement that named Azerbaijan as the attacker"
          home: -3
          do:
            - propose: {organisation: CSTO, by: KAZ, about: ARM, names: AZE, falls_short: 0.1}
            - shift: {debt: [ARM, KAZ], by: 0.3}
            - shift: {affinity: [KAZ, AZE], by: -0.25, lasting: true}
            - shift: {grievance_with: [ARM, CSTO], by: -0.1}
      brother:
        title: "Rule out sending troops"
        icon: talk
        works:
          says: "Baku is pleased. Armenia is a step closer to leaving."
          narrative: "Kazakhstan ruled out sending troops to Armenia"
          home: 2
          do:
            - shift: {affinity: [KAZ, AZE], by: 0.12, lasting: true}
            - shift: {grievance: [ARM, KAZ], by: 0.25}
            - shift: {grievance_with: [ARM, CSTO], by: 0.12}
    leave: {says: "Ministers will rule out sending troops.", answer: brother}

  a-bridge-for-tanks:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: trust
    since: 2023-01-01
    if: "crisis_open(invasion_2022) and base_open(baikonur)"
    place: edge
    speaker: {office: commander}
    title: "Missiles on your ranges"
    text: >-
      Russia tests on its leased ranges in Kazakhstan the missiles that it fires at Ukraine. Kyiv and Washington ask you to stop
      it. The lease, which includes Baikonur, is your strongest tie to Moscow.
    stake: "Russia's foothold in your country"
    answers:
      end:
        title: "End the lease"
        icon: law
        costs: {influence: 3, treasury: 2}
        works:
          says: "The ranges are closed. Washington applauds, and Moscow will not forgive it soon."
          narrative: "Kazakhstan closed the ranges on which Russia tested its missiles"
          home: 6
          do:
            - base: {base: baikonur, state: close}
            - shift: {grievance: [RUS, KAZ], by: 0.45}
            - shift: {affinity: [KAZ, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [KAZ, USA], by: 0.2, lasting: true}
            - shift: {grievance_with: [KAZ, CSTO], by: 0.15}
      rent:
        title: "Raise the rent"
        icon: money
        costs: {treasury: -2}
        works:
          says: "You have the money. Neither side thinks well of you."
          narrative: "Kazakhstan raised the rent for Russia's missile ranges"
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.12}
            - shift: {affinity: [KAZ, UKR], by: -0.1}
      keep:
        title: "Say that a lease is a lease"
        icon: pledge
        works:
          says: "Moscow owes you a favour. Washington is colder."
          narrative: "Kazakhstan refused to close Russia's missile ranges"
          home: -2
          do:
            - shift: {debt: [RUS, KAZ], by: 0.15}
            - shift: {affinity: [KAZ, USA], by: -0.08}
    leave: {says: "Ministers will say that a lease is a lease.", answer: keep}

  a-dinner-with-the-other-one:
    bookmark: behind-the-war
    seats: [KAZ]
    meter: trust
    since: 2023-04-01
    opens: true
    if: >-
      status(KAZ, CSTO) == "member" and (grievance_with(KAZ, CSTO) > 0.2 or grievance(RUS, KAZ) > 0.3) and
      crisis_open(invasion_2022)
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "Is the alliance worth it?"
    text: >-
      Your ministers say that the alliance now brings more danger than it keeps off. You could step back from it, as Uzbekistan
      did in 2012. The next time that Almaty rises, nobody would come.
    stake: "Your membership"
    answers:
      suspend:
        title: "Ask to suspend your membership"
        icon: law
        costs: {influence: 2}
        order: {kind: membership, option: suspend}
        works:
          says: "You have asked to step back. Washington and Beijing are warmer, and Moscow is furious."
          home: 4
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.35}
            - shift: {affinity: [KAZ, USA], by: 0.15, lasting: true}
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
      notice:
        title: "Give notice to leave"
        icon: law
        costs: {influence: 2}
        order: {kind: membership, option: give_notice}
        works:
          says: "You have given notice. Washington and Beijing are warmer, and Moscow is furious."
          home: 6
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.4}
            - shift: {affinity: [KAZ, USA], by: 0.15, lasting: true}
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
      stay:
        title: "Stay, and say so in Moscow"
        icon: pledge
        works:
          says: "Moscow is mollified. Washington is disappointed."
          narrative: "{leader} assured Moscow that Kazakhstan would stay in the alliance"
          home: -4
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: -0.15}
            - shift: {grievance: [RUS, KAZ], by: -0.15}
            - shift: {affinity: [KAZ, USA], by: -0.08}
    leave: {says: "Ministers will stay, and say so in Moscow.", answer: stay}
