# yaml-language-server: $schema=../scenario.schema.json
# Cards of Kazakhstan and Uzbekistan, and those that any republic of the Union may be dealt.

cards:

  steppe-missiles:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    opens: true
    meter: threat
    presumes: "fact(presidency)"
    place: Semipalatinsk
    speaker: {office: chief of staff}
    title: "A hundred and four missiles"
    text: >-
      They stand in your steppe, point at America and obey the Kremlin. The test site next door has poisoned three generations.
      You can ask for rent, or for them to go.
    stake: "What the Union owes the steppe"
    answers:
      rent:
        title: "Charge the Union rent"
        icon: money
        works:
          says: "The Union pays you 20 million more each month, out of a short budget."
          narrative: "Kazakhstan began to charge the Union rent for its missile silos"
          do:
            - shift: {transfer: [KAZ, union], by: 20}
            - shift: {opinion: [KAZ, USS], by: 0.03}
      remove:
        title: "Have them removed"
        icon: law
        costs: {influence: 1}
        works:
          says: "The silos are emptied. Your people and Washington approve."
          narrative: "{leader} had the Union's missiles removed from Kazakhstan"
          do:
            - shift: {legitimacy: KAZ, by: 0.05}
            - shift: {affinity: [KAZ, USA], by: 0.15, lasting: true}
            - shift: {opinion: [KAZ, USS], by: -0.03}
    leave:
      says: "The missiles stay."

  go-between:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    once: false
    rate: 0.6
    if: "present(UNI) and member(KAZ, USS) and withheld(RUS, union) >= 0.5"
    presumes: "fact(union-army)"
    place: capital
    speaker: {office: foreign minister}
    title: "Both of them have telephoned"
    text: >-
      The two presidents in Moscow are not speaking, and each has asked you to explain the other's folly. The army's wages are
      due.
    stake: "Whether the Union is paid"
    answers:
      mediate:
        title: "Invite both to Medeo"
        icon: talk
        costs: {influence: 3}
        works:
          says: "After two days in the mountains they are speaking again."
          narrative: "{leader} reconciled Moscow's two presidents at a meeting in the mountains at Medeo"
          do:
            - shift: {affinity: [RUS, UNI], by: 0.2, lasting: true}
            - shift: {grievance: [UNI, RUS], by: -0.3}
            - shift: {grievance: [RUS, UNI], by: -0.2}
            - shift: {opinion: [RUS, USS], by: 0.03}
      lend:
        title: "Pay a year's contribution early"
        icon: money
        costs: {treasury: 3}
        works:
          says: "The Union has 400 million more, and owes you for it."
          narrative: "Kazakhstan paid a year's contribution early, so that the Union could pay its army"
          do:
            - shift: {balance: union, by: 400}
            - shift: {debt: [UNI, KAZ], by: 0.3}
      russia:
        title: "Side with Russia"
        icon: pledge
        works:
          says: "Russia owes you a favour. The Union looks finished."
          narrative: "{leader} sided with Russia in the quarrel between Moscow's two presidents"
          do:
            - shift: {debt: [RUS, KAZ], by: 0.3}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: "You are out hunting."
    again:
      - text: >-
          Moscow's two presidents have fallen out over money again, and now write to each other through the newspapers. Both still
          take your calls. The garrisons are counting the days.

  state-language:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1992-06-01
    meter: home
    rate: 0.08
    presumes: "member(KAZ, USS) and year < 2000"
    place: capital
    speaker: {office: minister}
    title: "The language law"
    text: >-
      Kazakhs are two fifths of Kazakhstan, and many of your ministers cannot read the bill in Kazakh. The writers' union wants
      one state language. The northern mines want two.
    stake: "The south's pride or the north's loyalty"
    answers:
      one:
        title: "Kazakh alone"
        icon: home
        works:
          says: "The south cheers. Russia takes offence, and the Union loses ground."
          narrative: "Kazakhstan made Kazakh its only state language"
          do:
            - shift: {legitimacy: KAZ, by: 0.06}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {opinion: [KAZ, USS], by: -0.05}
            - shift: {opinion: [RUS, USS], by: -0.02}
      two:
        title: "Both languages"
        icon: law
        works:
          says: "The north is reassured, and so is Russia. The writers call you Moscow's man."
          narrative: "Kazakhstan made both Kazakh and Russian state languages"
          do:
            - shift: {legitimacy: KAZ, by: -0.03}
            - shift: {stability: KAZ, by: 0.04}
            - shift: {opinion: [RUS, USS], by: 0.03}
    leave:
      says: "The bill goes back for translation."

  baikonur-rent:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    once: false
    rate: 0.02
    since: 1993-06-01
    if: "present(UNI) and member(KAZ, USS)"
    place: Baikonur
    picture: steppe
    speaker: {office: minister}
    title: "A rocket in the pasture"
    text: >-
      Another Proton stage has come down among the sheep, with its fuel. The cosmodrome is Union property and pays nothing. You
      could close it for a month.
    stake: "Compensation or influence"
    answers:
      close:
        title: "Close it until they pay"
        icon: money
        costs: {treasury: -2}
        works:
          says: "The Union pays from its till, and resents it."
          narrative: "Kazakhstan closed Baikonur until the Union paid for a rocket that had fallen on its pastures"
          do:
            - shift: {balance: union, by: -200}
            - shift: {grievance: [UNI, KAZ], by: 0.15}
            - shift: {legitimacy: KAZ, by: 0.03}
      favour:
        title: "Let it pass, and say so in Moscow"
        icon: talk
        works:
          says: "The Kremlin and Russia both owe you. The herdsmen get nothing."
          narrative: "Kazakhstan overlooked the fall of a Union rocket on its pastures, as a favour to Moscow"
          do:
            - shift: {debt: [UNI, KAZ], by: 0.25}
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {legitimacy: KAZ, by: -0.02}
    leave:
      says: "The herdsmen sell the titanium."
    again:
      - text: >-
          A rocket has turned over on the launch pad and burned, and an orange cloud is drifting towards the villages. Moscow
          advises people to close their windows.

  take-turns:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    once: false
    since: 1995-06-01
    rate: 0.05
    if: "present(UNI) and member(KAZ, USS) and variable(presidency-clause) == 0 and not flag(marshals)"
    presumes: "fact(south)"
    place: capital
    speaker: {office: foreign minister}
    title: "Why always a Russian?"
    text: >-
      Nothing in the treaty says that the Union's president must come from Russia. The southern republics would back a rotation.
      Russia can veto it, and Russians would like the Union less.
    stake: "A turn in the Kremlin"
    answers:
      table:
        title: "Propose a rotating presidency"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the Union's council."
          narrative: "{leader} proposed that the Union presidency pass from republic to republic"
          do: [{propose_clause: {clause: presidency-clause, level: rotating, by: KAZ}}]
      court:
        title: "Win Russia over first"
        icon: talk
        costs: {treasury: 2}
        works:
          says: "Cheap Kazakh grain goes north. Russia owes you a favour."
          narrative: "{leader} sent cheap grain to Russia to prepare the ground for a rotating presidency"
          do:
            - shift: {debt: [RUS, KAZ], by: 0.3}
            - shift: {affinity: [KAZ, RUS], by: 0.08}
    leave:
      says: "You keep the thought to yourself."
    again:
      - text: >-
          The council's protocol office has ordered next year's portraits, and again they are of a Russian. Two southern
          presidents have asked when you will say something.

  wavering-neighbour:
    bookmark: the-union-that-stayed
    seats: [KAZ, RUS, UNI]
    once: false
    whom: TKM
    rate: 0.07
    if: "member(me, USS) and member(TKM, USS) and (opinion(TKM, USS) + variable(goodwill)) < 0.48"
    place: capital
    speaker: {office: envoy}
    title: "An empty chair from Ashgabat"
    text: >-
      Turkmenistan's president has missed three councils. He has worked out what his gas would fetch in dollars, and is having a
      new flag embroidered.
    stake: "A republic's seat"
    answers:
      buy:
        title: "Pay dollars for his gas"
        icon: money
        costs: {treasury: 3}
        works:
          says: "He is back in his chair, and Turkmen support for the Union rises."
          narrative: "{leader} brought Turkmenistan back to the council by paying dollars for its gas"
          do: [{shift: {opinion: [TKM, USS], by: 0.14}}]
      visit:
        title: "Go and admire his horses"
        icon: talk
        costs: {influence: 2}
        works:
          says: "It takes three days. He thinks a little better of the Union."
          narrative: "{leader} spent three days in Turkmenistan to dissuade its president from leaving the Union"
          do:
            - shift: {opinion: [TKM, USS], by: 0.07}
            - shift: {affinity: [me, TKM], by: 0.08}
    leave:
      says: "The embroidery goes on."
    again:
      - text: >-
          Turkmenistan's president has renamed a month after himself and asked Iran what a pipeline would cost. He sent his
          dentist to the last council.

  baku-wavers:
    bookmark: the-union-that-stayed
    seats: [KAZ, RUS, UNI]
    once: false
    whom: AZE
    rate: 0.07
    if: "member(me, USS) and member(AZE, USS) and (opinion(AZE, USS) + variable(goodwill)) < 0.48"
    presumes: "fact(armenian-karabakh) and fired(karabakh-war) and member(ARM, CSTO)"
    place: Baku
    picture: steppe
    speaker: {office: envoy}
    title: "Baku asks what it gets"
    text: >-
      Azerbaijan has refugees in railway wagons, and a Union whose members are allied with Armenia. It wants somebody to say aloud
      that Karabakh is Azerbaijani.
    stake: "Azerbaijan's seat or Armenia's trust"
    answers:
      say:
        title: "Say it"
        icon: pledge
        costs: {influence: 1}
        works:
          says: "Baku's support for the Union rises. Armenia is bitter."
          narrative: "{leader} declared that Karabakh was Azerbaijani, to keep Baku in the Union"
          do:
            - shift: {opinion: [AZE, USS], by: 0.13}
            - shift: {grievance: [ARM, me], by: 0.25}
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
      houses:
        title: "Build houses for the refugees"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "Families move in, and the Union gets some credit."
          narrative: "{leader} built houses for Azerbaijan's refugees, to keep Baku in the Union"
          do: [{shift: {opinion: [AZE, USS], by: 0.09}}]
    leave:
      says: "Ankara says it instead."
      do: [{shift: {opinion: [AZE, USS], by: -0.02}}]
    again:
      - text: >-
          Azerbaijan's refugees still cannot go home. Its deputies have walked out of the Union's parliament until somebody says
          whose Karabakh is.

  tengiz-contract:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1993-01-01
    until: 1999-12-31
    rate: 0.08
    if: "present(UNI) and member(KAZ, USS) and variable(resources-clause) > 0"
    place: Tengiz
    speaker: {office: minister of energy}
    title: "Who signs for Tengiz?"
    text: >-
      An American oil company has a contract ready and two lines for signatures. The Union's ministry says that the second line is
      its own.
    stake: "The first oil money"
    answers:
      alone:
        title: "Sign alone"
        icon: money
        costs: {influence: 2, treasury: -3}
        works:
          says: "The bonus is yours. The Kremlin and Russia are both offended."
          narrative: "Kazakhstan signed the Tengiz oil contract with the Americans without the Union"
          do:
            - shift: {grievance: [UNI, KAZ], by: 0.2}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {variable: goodwill, by: -0.02}
            - shift: {affinity: [KAZ, USA], by: 0.1, lasting: true}
      joint:
        title: "Sign together"
        icon: pledge
        works:
          says: "The Union earns 30 million a month, and looks like a going concern."
          narrative: "Kazakhstan shared the Tengiz oil contract with the Union"
          do:
            - shift: {revenue: union, by: 30}
            - shift: {variable: goodwill, by: 0.02}
    leave:
      says: "The Americans wait in their hotel."

  capital-north:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1996-01-01
    meter: home
    rate: 0.08
    presumes: "member(KAZ, USS)"
    place: capital
    picture: masts
    speaker: {office: minister}
    title: "A capital in the north"
    text: >-
      The northern provinces watch Russian television and set their clocks by Moscow. Moving the government there would hold them.
      The Union, for its part, is looking for a seat outside Russia.
    stake: "The north, and where the Union meets"
    answers:
      build:
        title: "Build your own ministries there"
        icon: home
        costs: {treasury: 4}
        works:
          says: "Cranes stand over the steppe, and the north is firmly yours."
          narrative: "{leader} moved Kazakhstan's government north, to hold its Russian-speaking provinces"
          do:
            - shift: {stability: KAZ, by: 0.08}
            - shift: {legitimacy: KAZ, by: 0.03}
      host:
        title: "Offer the site to the Union"
        icon: pledge
        if: "present(UNI) and member(KAZ, USS)"
        costs: {influence: 1, treasury: 2}
        works:
          says: "The Union's court moves to the steppe. It looks less Russian, to Russians too."
          narrative: "the Union's court moved to northern Kazakhstan"
          do:
            - shift: {variable: goodwill, by: 0.04}
            - shift: {opinion: [RUS, USS], by: -0.05}
    leave:
      says: "The ministers keep their apple orchards."

  oil-fund:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    rate: 0.1
    if: "variable(oil-price) == 1 and present(UNI) and member(KAZ, USS)"
    presumes: "transfer(KAZ, union) > 0 and member(KGZ, USS)"
    place: capital
    speaker: {office: minister}
    title: "From recipient to donor"
    text: "With oil this dear, the Kremlin has noticed that Kazakhstan still draws transfers. Kyrgyzstan has noticed too."
    stake: "What the Union is worth to you"
    answers:
      pay:
        title: "Give up the transfers"
        icon: aid
        works:
          says: "Russians see that somebody else pays too. Kazakhs are less pleased."
          narrative: "Kazakhstan, enriched by oil, gave up its Union transfers"
          do:
            - set: {transfer: [KAZ, union], to: 0}
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {opinion: [KAZ, USS], by: -0.05}
      hide:
        title: "Keep the oil money abroad"
        icon: money
        costs: {treasury: -2}
        works:
          says: "Your fund grows out of the Union's sight. The others draw conclusions."
          narrative: "Kazakhstan put its oil money abroad, out of the Union's sight"
          do:
            - shift: {variable: goodwill, by: -0.03}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
    leave:
      says: "Your accounts are late this year."

  latin-alphabet:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    since: 2006-01-01
    meter: home
    rate: 0.08
    if: "member(me, USS)"
    place: capital
    speaker: {office: minister}
    title: "Which alphabet?"
    text: >-
      Your language has been written in three alphabets within a century. The young text in Latin letters already. Their
      grandparents' pensions come in Cyrillic.
    stake: "Which way the young will look"
    answers:
      latin:
        title: "Change to Latin"
        icon: home
        costs: {treasury: 1}
        works:
          says: "The signs are repainted. Moscow seems further away."
          narrative: "{state} changed to the Latin alphabet"
          do:
            - shift: {legitimacy: me, by: 0.05}
            - shift: {opinion: [me, USS], by: -0.07}
            - shift: {affinity: [me, TUR], by: 0.1, lasting: true}
      keep:
        title: "Keep Cyrillic"
        icon: pledge
        works:
          says: "Russia is pleased, and the students mock you."
          narrative: "{state} decided to keep the Cyrillic alphabet"
          do:
            - shift: {legitimacy: me, by: -0.03}
            - shift: {opinion: [me, USS], by: 0.04}
            - shift: {debt: [RUS, me], by: 0.15}
    leave:
      says: "Both are used, often in one word."

  water-for-coal:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    once: false
    whom: KGZ
    since: 1994-01-01
    rate: 0.02
    if: "member(me, USS) and member(KGZ, USS) and present(UNI)"
    place: capital
    speaker: {office: minister of energy}
    title: "Water in January"
    text: >-
      Kyrgyzstan is emptying the Toktogul reservoir to heat its flats. Your fields flood in winter and dry out in July. The old
      plan paid it in coal to wait.
    stake: "The summer's water"
    answers:
      coal:
        title: "Send the fuel yourself"
        icon: aid
        costs: {treasury: 2}
        works:
          says: "The water waits for summer, and Bishkek owes you."
          narrative: "{state} sent Kyrgyzstan fuel in return for saving its water for the summer"
          do:
            - shift: {debt: [KGZ, me], by: 0.2}
            - shift: {legitimacy: me, by: 0.03}
      union:
        title: "Have the Union pay"
        icon: law
        costs: {influence: 2}
        works:
          says: "The water waits. It costs the Union 10 million a month, and both of you value it more."
          narrative: "{state} had the Union pay Kyrgyzstan to save its water for the summer"
          do:
            - shift: {transfer: [KGZ, union], by: 10}
            - shift: {opinion: [me, USS], by: 0.04}
            - shift: {opinion: [KGZ, USS], by: 0.04}
    leave:
      says: "The harvest is poor."
      do: [{shift: {legitimacy: me, by: -0.03}}]
    again:
      - text: >-
          After a hard winter the Toktogul reservoir is a third full, and Bishkek means to run the turbines until spring. It would
          stop for fuel, from whoever sends it.

  conscripts-abroad:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    meter: home
    rate: 0.08
    if: "present(UNI) and member(me, USS) and commands(UNI, russian-districts)"
    presumes: "fact(union-army)"
    place: capital
    picture: column
    speaker: {office: commander}
    title: "The soldiers' mothers"
    text: >-
      Your conscripts serve in Union construction battalions in the Arctic, and eleven came home in zinc this year. Their mothers
      are outside, and want sons to serve at home.
    stake: "Your sons or the Union's army"
    answers:
      home:
        title: "Keep the conscripts at home"
        icon: home
        works:
          says: "The mothers thank you. The Kremlin calls it desertion by decree."
          narrative: "{state} stopped sending conscripts to the Union after eleven had died in the Arctic"
          do:
            - shift: {legitimacy: me, by: 0.05}
            - shift: {opinion: [me, USS], by: -0.04}
            - shift: {grievance: [UNI, me], by: 0.15}
      inspect:
        title: "Send your own inspectors north"
        icon: talk
        costs: {influence: 2}
        works:
          says: "The barracks improve, and the Union's name with them."
          narrative: "{state} sent inspectors to the Union's Arctic barracks, where eleven of its conscripts had died"
          do:
            - shift: {opinion: [me, USS], by: 0.04}
            - shift: {legitimacy: me, by: 0.01}
    leave:
      says: "The mothers stay at the gate."
      do: [{shift: {legitimacy: me, by: -0.03}}]

  outside-now:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    rate: 0.2
    if: "not member(me, USS)"
    presumes: "fact(union)"
    place: capital
    speaker: {office: foreign minister}
    title: "The morning after"
    text: >-
      You are outside the Union. Your railway timetable is made in Moscow, your air traffic is guided from Rostov, and you have
      eleven diplomats.
    stake: "On whom to lean"
    answers:
      russia:
        title: "Ask Russia to keep things running"
        icon: pledge
        promise: {to: RUS, give: support, months: 24}
        works:
          says: "The trains run, and Russia has your word on its next motion."
          narrative: "{state}, now outside the Union, asked Russia to keep its railways and airspace running"
          do:
            - shift: {affinity: [me, RUS], by: 0.15, lasting: true}
            - shift: {stability: me, by: 0.04}
      china:
        title: "Borrow from China and build your own"
        icon: money
        costs: {treasury: -2}
        works:
          says: "You depend less on Russia, and more on China."
          narrative: "{state}, now outside the Union, built its own institutions with Chinese loans"
          do:
            - shift: {dependence: [me, RUS], by: -0.1, lasting: true}
            - shift: {dependence: [me, CHN], by: 0.12, lasting: true}
            - shift: {affinity: [me, CHN], by: 0.1, lasting: true}
    leave:
      says: "The trains are late."
      do: [{shift: {stability: me, by: -0.03}}]


  cotton-price:
    bookmark: the-union-that-stayed
    seats: [UZB]
    opens: true
    presumes: "fact(union)"
    place: capital
    picture: steppe
    speaker: {office: minister}
    title: "The price of cotton"
    text: >-
      The Union takes your cotton at a third of the world price, and sends transfers that it calls generosity. A broker from
      Liverpool is in town.
    stake: "Dollars or transfers"
    answers:
      sell:
        title: "Sell it abroad"
        icon: money
        costs: {treasury: -3}
        works:
          says: "You have dollars. The Union cuts your transfers by 20 million a month."
          narrative: "Uzbekistan sold its cotton abroad, and the Union cut its transfers"
          do:
            - shift: {transfer: [UZB, union], by: -20}
            - shift: {opinion: [UZB, USS], by: -0.03}
            - shift: {grievance: [RUS, UZB], by: 0.1}
      bargain:
        title: "Show Moscow the broker's offer"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Your transfers rise by 20 million a month. Russians read about it."
          narrative: "Uzbekistan won larger transfers by threatening to sell its cotton abroad"
          do:
            - shift: {transfer: [UZB, union], by: 20}
            - shift: {opinion: [RUS, USS], by: -0.02}
    leave:
      says: "The cotton goes to Ivanovo, as always."

  namangan-vigilantes:
    bookmark: the-union-that-stayed
    seats: [UZB]
    rate: 0.2
    until: 1996-12-31
    meter: home
    place: Namangan
    speaker: {office: minister}
    title: "Order in Namangan"
    text: >-
      Young men from the mosques patrol Namangan, and theft has stopped. They have now occupied the party building and ask you to
      come and hear their terms.
    stake: "Who rules the valley"
    answers:
      arrest:
        title: "Arrest them all"
        icon: arms
        works:
          says: "The town is quiet and sullen. The leaders have fled to Afghanistan."
          narrative: "Uzbekistan crushed the Islamist vigilantes of Namangan, whose leaders fled to Afghanistan"
          do:
            - shift: {stability: UZB, by: 0.07}
            - shift: {legitimacy: UZB, by: -0.05}
            - shift: {boldness: AFG, by: 0.1}
      jobs:
        title: "Open a factory there"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "Most of the patrols go to work."
          narrative: "{leader} dispersed the Islamist vigilantes of Namangan by opening a factory there"
          do: [{shift: {legitimacy: UZB, by: 0.06}}]
    leave:
      says: "The patrols spread to Andijan."
      do: [{shift: {stability: UZB, by: -0.04}}]

  turkestan-officers:
    bookmark: the-union-that-stayed
    seats: [UZB]
    once: false
    rate: 0.05
    meter: threat
    if: "present(UNI) and commands(UNI, turkestan-district) and pays(UNI, turkestan-district)"
    presumes: "member(UZB, USS)"
    place: capital
    picture: column
    speaker: {office: commander}
    title: "The district's paymaster"
    text: >-
      The largest army in Central Asia has its headquarters across the square and takes its orders from Moscow. Its officers like
      your climate and need flats.
    stake: "An army of your own, or your transfers"
    answers:
      pay:
        title: "Put them on your payroll"
        icon: money
        costs: {influence: 1, treasury: 4}
        works:
          says: "In six months the district will obey you. The Kremlin will cut your transfers for it."
          narrative: "Uzbekistan began to pay the Turkestan Military District, in order to win its loyalty"
          do:
            - garrison: {id: turkestan-district, payer: UZB}
            - shift: {grievance: [UNI, UZB], by: 0.25}
      rent:
        title: "Bill the Union for their barracks"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Your transfers rise by 10 million a month."
          narrative: "Uzbekistan billed the Union for the barracks of its troops"
          do:
            - shift: {transfer: [UZB, union], by: 10}
            - shift: {opinion: [RUS, USS], by: -0.01}
    leave:
      says: "The district stays Moscow's."
    again:
      - text: >-
          The district has a new commander, who was born in Samarkand and has bought a plot for his retirement. He asks, in Uzbek,
          whether you have thought about his payroll.

  aral-sea:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1993-01-01
    rate: 0.08
    if: "present(UNI) and member(UZB, USS)"
    place: Muynak
    speaker: {office: minister}
    title: "Ships in the sand"
    text: >-
      The port of Muynak is a hundred kilometres from the water. The Union's planners drained the sea for cotton, so you could
      send them the bill. You could also grow less cotton.
    stake: "Who pays for the Aral Sea"
    answers:
      bill:
        title: "Send the Union the bill"
        icon: law
        costs: {influence: 3}
        works:
          says: "Your transfers rise by 30 million a month. Russia resents it."
          narrative: "Uzbekistan made the Union pay for the draining of the Aral Sea"
          do:
            - shift: {transfer: [UZB, union], by: 30}
            - shift: {opinion: [RUS, USS], by: -0.03}
      wheat:
        title: "Plant wheat instead"
        icon: home
        costs: {treasury: 3}
        works:
          says: "You feed yourself, and need Russia less."
          narrative: "Uzbekistan began to plant wheat in place of the cotton that had drained the Aral Sea"
          do:
            - shift: {legitimacy: UZB, by: 0.05}
            - shift: {dependence: [UZB, RUS], by: -0.08, lasting: true}
    leave:
      says: "The salt blows over Nukus."
      do: [{shift: {legitimacy: UZB, by: -0.02}}]

  union-prosecutor:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1995-01-01
    meter: home
    rate: 0.08
    if: "present(UNI) and member(UZB, USS)"
    place: capital
    picture: office
    speaker: {office: envoy}
    title: "A prosecutor from Moscow"
    text: >-
      Your opposition has fled to Moscow and petitioned the Union's court. A prosecutor wants to see your prisons. The last one
      who came, about cotton, jailed half the government.
    stake: "Your grip or your transfers"
    answers:
      admit:
        title: "Let him in"
        icon: law
        works:
          says: "Some prisoners go free. People think better of you and of the Union; your police do not."
          narrative: "{leader} admitted a Union prosecutor to Uzbekistan's prisons, and some prisoners were freed"
          do:
            - shift: {legitimacy: UZB, by: 0.05}
            - shift: {stability: UZB, by: -0.06}
            - shift: {opinion: [UZB, USS], by: 0.05}
      refuse:
        title: "Turn his plane round"
        icon: arms
        works:
          says: "Your officials feel safe. The Union withholds 15 million a month."
          narrative: "Uzbekistan turned back a Union prosecutor who had come to inspect its prisons"
          do:
            - shift: {stability: UZB, by: 0.05}
            - shift: {transfer: [UZB, union], by: -15}
            - shift: {opinion: [UZB, USS], by: -0.04}
    leave:
      says: "He is shown Samarkand."

  khujand-asks:
    bookmark: the-union-that-stayed
    seats: [UZB]
    rate: 0.5
    meter: threat
    if: "crisis_open(tajik-war)"
    place: edge
    picture: column
    speaker: {office: commander}
    title: "The war next door"
    text: >-
      The Tajik government is fighting for its life, and has telephoned twice today. Your guard could be there in two days. So
      could the war, here.
    stake: "Your southern border"
    answers:
      send:
        title: "Send the guard"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "3,000 men join the Tajik government's side. Dushanbe is in your debt."
          narrative: "Uzbekistan sent 3,000 men to fight for the Tajik government"
          do:
            - enlist: {of: tajik-war, men: 3000}
            - shift: {debt: [TJK, UZB], by: 0.4}
            - shift: {legitimacy: UZB, by: -0.02}
      seal:
        title: "Seal the border"
        icon: home
        works:
          says: "Your side is quiet. Tajikistan will remember the closed bridges."
          narrative: "Uzbekistan sealed its border against the war in Tajikistan"
          do:
            - shift: {stability: UZB, by: 0.04}
            - shift: {grievance: [TJK, UZB], by: 0.25}
    leave:
      says: "The refugees come over the hills."
      do: [{shift: {stability: UZB, by: -0.03}}]

  termez-bridge:
    bookmark: the-union-that-stayed
    seats: [UZB]
    rate: 0.15
    meter: threat
    if: "fired(kabul-falls) and present(UNI) and member(UZB, USS)"
    place: Termez
    picture: border
    speaker: {office: foreign minister}
    title: "The bridge at Termez"
    text: >-
      The Taliban have reached the far end of the Friendship Bridge. You now guard the whole Union's frontier, and could say so in
      Moscow. Washington would like an airfield.
    stake: "Who pays for the frontier"
    answers:
      union:
        title: "Ask the Union for a frontier allowance"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Your transfers rise by 25 million a month."
          narrative: "Uzbekistan obtained a Union allowance for guarding the frontier against the Taliban"
          do:
            - shift: {transfer: [UZB, union], by: 25}
            - shift: {opinion: [UZB, USS], by: 0.04}
            - shift: {opinion: [RUS, USS], by: -0.01}
      america:
        title: "Talk to the Americans"
        icon: arms
        costs: {treasury: -2}
        works:
          says: "They pay and train your guard. Russia is angry."
          narrative: "Uzbekistan turned to the Americans for help against the Taliban"
          do:
            - shift: {readiness: UZB, by: 0.08}
            - shift: {affinity: [UZB, USA], by: 0.2, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.2}
            - shift: {opinion: [UZB, USS], by: -0.04}
    leave:
      says: "You put concrete blocks on the bridge."

  valley-bazaars:
    bookmark: the-union-that-stayed
    seats: [UZB]
    once: false
    rate: 0.02
    meter: home
    if: "not member(UZB, USS) or transfer(UZB, union) <= 65"
    place: Namangan
    picture: market
    speaker: {office: minister}
    title: "No pensions in the valley"
    text: >-
      Without the Union's money, Andijan's pensions are paid in cooking oil. The traders who lend to everybody have started a
      charity, and it has more members than your party.
    stake: "The next rising"
    answers:
      pay:
        title: "Pay the pensions yourself"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "The valley is calmer."
          narrative: "Uzbekistan paid Andijan's pensions out of its own budget"
          do: [{shift: {legitimacy: UZB, by: 0.07}}]
      jail:
        title: "Put the traders on trial"
        icon: arms
        works:
          says: "Nobody dares to speak, and nobody forgives."
          narrative: "Uzbekistan put on trial the traders whose charity had replaced the state in Andijan"
          do:
            - shift: {stability: UZB, by: 0.07}
            - shift: {legitimacy: UZB, by: -0.04}
      beg:
        title: "Warn Moscow of what is coming"
        icon: talk
        if: "present(UNI) and member(UZB, USS)"
        costs: {influence: 3}
        works:
          says: "Your transfers rise by 25 million a month. Russians object."
          narrative: "{leader} won larger transfers by warning Moscow of a revolt in the Fergana valley"
          do:
            - shift: {transfer: [UZB, union], by: 25}
            - shift: {opinion: [RUS, USS], by: -0.03}
    leave:
      says: "The charity opens a school."
      do: [{shift: {legitimacy: UZB, by: -0.03}}]
    again:
      - text: >-
          The traders' charity now runs clinics and settles lawsuits in three districts. Pensioners go to it first, since the post
          office has had no money since March.

  moscow-markets:
    bookmark: the-union-that-stayed
    seats: [UZB]
    once: false
    rate: 0.02
    since: 2004-01-01
    meter: home
    if: "member(UZB, USS) and member(RUS, USS)"
    place: capital
    speaker: {office: ambassador}
    title: "Two million in Russia"
    text: >-
      Your young men build Moscow, and send home more than the Union does. Last week a mob wrecked the market where they sleep.
      They carry the same passport as the mob.
    stake: "Dignity or remittances"
    answers:
      sue:
        title: "Take Russia to the Union's court"
        icon: law
        costs: {influence: 1}
        works:
          says: "Your people are proud of you. Russians ask why there is such a court."
          narrative: "Uzbekistan took Russia to the Union's court after a mob had attacked its migrants in Moscow"
          do:
            - shift: {legitimacy: UZB, by: 0.06}
            - shift: {opinion: [RUS, USS], by: -0.04}
            - shift: {grievance: [RUS, UZB], by: 0.1}
      quiet:
        title: "Ask quietly for more work permits"
        icon: money
        costs: {treasury: -1}
        works:
          says: "More money comes home, and you depend more on Russia."
          narrative: "Uzbekistan kept quiet about an attack on its migrants in Moscow, in return for more work permits"
          do:
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
            - shift: {legitimacy: UZB, by: -0.03}
    leave:
      says: "Your television reports on the harvest."
    again:
      - text: >-
          Moscow's police have penned a thousand of your citizens in a tent camp before the mayor's election. All of them have the
          right to be there, and none has been asked.

  clans-and-heirs:
    bookmark: the-union-that-stayed
    seats: [UZB, KAZ]
    since: 2010-01-01
    meter: home
    rate: 0.08
    if: "present(UNI) and member(me, USS)"
    place: capital
    speaker: {office: minister}
    title: "Heirs fly to Moscow"
    text: >-
      Three men expect to follow you, and each has been seen at the Kremlin. In the old days Moscow chose. Some of your ministers
      would find that restful.
    stake: "Who settles the succession"
    answers:
      kremlin:
        title: "Let the Union guarantee the handover"
        icon: pledge
        works:
          says: "The clans stop arming. People say that nothing has changed since 1985."
          narrative: "{leader} asked the Union to guarantee the succession at home"
          do:
            - shift: {stability: me, by: 0.08}
            - shift: {legitimacy: me, by: -0.04}
            - shift: {opinion: [me, USS], by: 0.03}
      ground:
        title: "Dismiss all three"
        icon: home
        costs: {influence: 2}
        works:
          says: "It is popular, and their clans are restless."
          narrative: "{leader} dismissed three would-be successors who had been courting the Kremlin"
          do:
            - shift: {legitimacy: me, by: 0.06}
            - shift: {stability: me, by: -0.05}
            - shift: {opinion: [me, USS], by: -0.03}
    leave:
      says: "The flights continue."
      do: [{shift: {stability: me, by: -0.02}}]
