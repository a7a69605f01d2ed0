# yaml-language-server: $schema=../scenario.schema.json
# Cards for a Caribbean government that stays outside the treaty or leaves it, and so has no council to attend. All are invented.
cards:
  raiders-from-the-keys:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC, CRI]
    once: false
    since: 2011-01-01
    rate: 0.25
    meter: threat
    if: "fact(outsider)"
    place: capital
    picture: bay
    speaker: {office: commander}
    title: "Raiders from the Keys"
    text: >-
      Men from the Florida Keys have taken six fishing boats, using a Coast Guard cutter whose papers expired in 1983. Brazil has
      a frigate to spare, and would like a berth for it.
    stake: "Who guards your coast"
    answers:
      boats:
        title: "Arm your own boats"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "The fishermen go out again, with a gun under the nets."
          narrative: "{state} armed its fishing boats against pirates from the Florida Keys"
          do: [{shift: {stability: me, by: 0.04}}, {shift: {readiness: me, by: 0.05}}]
      frigate:
        title: "Invite the frigate"
        icon: talk
        works:
          says: "The raids stop. Krasnoyarsk moves a pin on its map."
          narrative: "{state} gave a Brazilian frigate a berth to stop pirates from the Florida Keys"
          do:
            [{shift: {stability: me, by: 0.05}}, {shift: {dependence: [me, BRA], by: 0.05}},
             {shift: {affinity: [me, SIB], by: -0.08}}]
    leave: {says: "The fleet stays in harbour.", do: [{shift: {stability: me, by: -0.03}}]}
    again:
      - text: >-
          The raiders have a second cutter, and now sell licences to fish in your own waters. The Brazilian frigate is still to be
          had, for a berth.

  members-first:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC, CRI]
    since: 2011-09-01
    rate: 0.25
    meter: home
    if: "fact(outsider)"
    presumes: "fact(alliance) and member(SIB, CSTO)"
    place: capital
    picture: pipes
    speaker: {office: minister of energy}
    title: "Members first"
    text: >-
      Your largest power station needs a rotor that only Siberia makes. Members of the treaty are served first, and others pay in
      gold. São Paulo would rather sell you a whole new station, on credit.
    stake: "Light, and whom you owe for it"
    answers:
      gold:
        title: "Pay in gold"
        icon: money
        costs: {treasury: 3}
        works:
          says: "The rotor comes. The Politburo is pleased to have a customer."
          narrative: "{state} paid Siberia in gold to repair its largest power station"
          do:
            [{shift: {legitimacy: me, by: 0.04}}, {shift: {affinity: [me, SIB], by: 0.08}}, {shift: {variable: politburo, by: 3}}]
      credit:
        title: "Take Brazil's credit"
        icon: pledge
        works:
          says: "The lights come on. The manuals and the debt are in Portuguese."
          narrative: "{state} bought a new power station from Brazil on credit"
          do:
            [{shift: {legitimacy: me, by: 0.04}}, {shift: {dependence: [me, BRA], by: 0.08}},
             {shift: {affinity: [me, SIB], by: -0.08}}]
    leave: {says: "The capital has light on alternate days.", do: [{shift: {legitimacy: me, by: -0.03}}]}

  after-the-hurricane:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC, CRI]
    once: false
    since: 2012-09-01
    rate: 0.25
    meter: home
    if: "fact(outsider)"
    place: capital
    picture: harbour
    speaker: {office: minister}
    title: "After the hurricane"
    text: >-
      The east coast has no roofs. Brazilian engineers can be there in four days, if they may run the port while they work. Your
      own builders need the year's reserve.
    stake: "A coast without roofs"
    answers:
      own:
        title: "Rebuild it yourselves"
        icon: money
        costs: {treasury: 3}
        works:
          says: "It is slow, and every roof is yours."
          narrative: "{state} spent a year's reserve on rebuilding its coast after a hurricane"
          do: [{shift: {legitimacy: me, by: 0.05}}]
      port:
        title: "Hand over the port"
        icon: talk
        works:
          says: "The roofs are on by Christmas. The harbour master stays."
          narrative: "{state} handed a port to Brazil in return for rebuilding after a hurricane"
          do:
            [{shift: {stability: me, by: 0.04}}, {shift: {dependence: [me, BRA], by: 0.06}},
             {shift: {variable: canal-quarrel, by: 1}}]
    leave: {says: "The coast moves to the capital.", do: [{shift: {stability: me, by: -0.04}}]}
    again:
      - text: >-
          This storm has taken the bridges and left the roofs, and three provinces are eating their seed. Brazil has pontoons, and
          asks for the port in which to unload them.

  an-empty-chair:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC]
    once: false
    since: 2013-04-01
    rate: 0.25
    if: "fact(outsider)"
    presumes: "fact(alliance) and member(SIB, CSTO) and not member(me, SAC)"
    place: capital
    picture: hall
    speaker: {office: foreign minister}
    title: "A chair under a dust sheet"
    text: >-
      The alliance keeps a chair for you, and its envoy has brought a photograph of it. Inside, you could ask for troops and be
      asked for them. Brasília would reward a public no.
    stake: "Whether you stay outside"
    answers:
      apply:
        title: "Apply to join"
        icon: pledge
        order: {kind: membership, option: apply}
        works:
          says: "Your application is on its way."
      refuse:
        title: "Say no in public"
        icon: talk
        works:
          says: "Brasília sends a trade mission. Krasnoyarsk asks for the photograph back."
          narrative: "{leader} publicly refused a seat in the alliance, and Brazil sent a trade mission"
          do:
            [{shift: {affinity: [me, BRA], by: 0.12}}, {shift: {affinity: [me, SIB], by: -0.1}},
             {shift: {legitimacy: me, by: 0.02}}]
    leave: {says: "The envoy leaves the photograph."}
    again:
      - text: >-
          Your officers have watched the alliance's manoeuvres from a fishing boat, and want to know why they were not in them.
          The chair is still free, and Brasília still pays for a no.

  the-black-leaf:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC, CRI]
    since: 2014-02-01
    rate: 0.25
    meter: home
    if: "fact(outsider)"
    place: capital
    picture: jungle
    speaker: {office: minister}
    title: "The black leaf"
    text: >-
      A fungus is killing the plantains, and the sprays were made in Delaware. Canberra has a strain that resists it, free to any
      country that lets the League's reporters travel.
    stake: "Food, and what the world sees"
    answers:
      open:
        title: "Let the reporters in"
        icon: law
        works:
          says: "The seedlings take. So do the articles about your prisons."
          narrative: "{state} admitted the League's reporters in return for plantains that resisted a blight"
          do: [{shift: {affinity: [me, ANZ], by: 0.15}}, {shift: {stability: me, by: 0.04}}, {shift: {legitimacy: me, by: -0.03}}]
      rice:
        title: "Buy rice until it passes"
        icon: money
        costs: {treasury: 2}
        works:
          says: "Nobody starves, and nobody takes notes."
          narrative: "{state} bought rice during a blight rather than admit foreign reporters"
          do: [{shift: {legitimacy: me, by: 0.03}}]
    leave: {says: "The markets sell cassava.", do: [{shift: {legitimacy: me, by: -0.04}}]}

  the-boat-on-the-reef:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC, CRI]
    since: 2015-03-01
    rate: 0.25
    meter: threat
    if: "fact(outsider)"
    place: capital
    picture: bay
    speaker: {office: commander}
    title: "The boat on the reef"
    text: >-
      Sponge divers have found a Soviet submarine off your coast, with fourteen of its sixteen hatches shut. Siberia claims it as
      a grave. The League would rather count what is inside.
    stake: "Fourteen missiles"
    answers:
      siberia:
        title: "Let Siberia raise it"
        icon: talk
        works:
          says: "The crew goes home with honours. The South wonders where the rest went."
          narrative: "{leader} let Siberia raise a Soviet missile submarine found off the coast"
          do:
            [{shift: {affinity: [me, SIB], by: 0.15}}, {shift: {affinity: [me, BRA], by: -0.1}},
             {shift: {variable: politburo, by: 4}}, {shift: {variable: canal-quarrel, by: 1}}]
      league:
        title: "Call in the League"
        icon: law
        works:
          says: "Australian divers fill the tubes with concrete. Krasnoyarsk calls it grave robbery."
          narrative: "{leader} angered Krasnoyarsk by having the League seal a sunken Soviet missile submarine"
          do:
            [{shift: {affinity: [me, ANZ], by: 0.15}}, {shift: {affinity: [me, BRA], by: 0.08}},
             {shift: {affinity: [me, SIB], by: -0.12}}]
    leave: {says: "The divers sell the brass.", do: [{shift: {stability: me, by: -0.02}}]}

  the-last-dollars:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC, CRI]
    since: 2016-04-01
    rate: 0.25
    meter: home
    if: "fact(outsider)"
    place: capital
    picture: market
    speaker: {office: minister}
    title: "The last dollars"
    text: >-
      Your markets still trust only American banknotes, and the newest is over thirty years old. They are now mostly sticking
      tape. You could back your own money with gold, or use Brazil's.
    stake: "Whose money you use"
    answers:
      gold:
        title: "Back your own with gold"
        icon: money
        costs: {treasury: 4}
        works:
          says: "People hold the new notes up to the light, and keep them."
          narrative: "{state} replaced its crumbling pre-war dollars with a currency backed by gold"
          do: [{shift: {legitimacy: me, by: 0.06}}, {shift: {stability: me, by: 0.03}}]
      brazil:
        title: "Use Brazil's"
        icon: law
        works:
          says: "Prices settle. Your interest rate is now set in Brasília."
          narrative: "{state} replaced its crumbling pre-war dollars with Brazil's currency"
          do:
            [{shift: {stability: me, by: 0.05}}, {shift: {dependence: [me, BRA], by: 0.1}}, {shift: {legitimacy: me, by: -0.02}}]
    leave: {says: "Eggs become small change.", do: [{shift: {stability: me, by: -0.03}}]}

  two-hundred-places:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC, CRI]
    since: 2017-06-01
    rate: 0.25
    if: "fact(outsider)"
    place: capital
    picture: office
    speaker: {office: minister}
    title: "Two hundred places"
    text: >-
      The last engineers who trained before the war are retiring. Tomsk and São Paulo each offer two hundred places. Students come
      back from Tomsk. From São Paulo they send money.
    stake: "Who teaches the next generation"
    answers:
      tomsk:
        title: "Send them to Tomsk"
        icon: talk
        costs: {influence: 1}
        works:
          says: "They sail with borrowed overcoats."
          narrative: "{state} sent 200 students to train as engineers in Tomsk"
          do:
            [{shift: {affinity: [me, SIB], by: 0.12}}, {shift: {readiness: me, by: 0.05}},
             {shift: {affinity: [me, BRA], by: -0.05}}]
      south:
        title: "Send them to São Paulo"
        icon: talk
        works:
          says: "Their parents are delighted, and let their rooms."
          narrative: "{state} sent 200 students to train as engineers in São Paulo"
          do:
            [{shift: {affinity: [me, BRA], by: 0.12}}, {shift: {legitimacy: me, by: 0.03}},
             {shift: {affinity: [me, SIB], by: -0.08}}]
    leave: {says: "The old engineers are asked to stay on.", do: [{shift: {readiness: me, by: -0.03}}]}

  a-ship-without-a-flag:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC, CRI]
    since: 2018-05-01
    rate: 0.25
    meter: home
    if: "fact(outsider)"
    place: capital
    picture: harbour
    speaker: {office: foreign minister}
    title: "A ship without a flag"
    text: >-
      Nine hundred people from the ruins of Galveston have anchored off your coast in a grain barge. Three ports have turned them
      away. Canberra will remember who takes them, and so will your unemployed.
    stake: "Nine hundred Texans"
    answers:
      land:
        title: "Let them land"
        icon: home
        works:
          says: "They include a dentist and eleven welders. The town counts the others."
          narrative: "{state} took in 900 refugees from the ruins of Galveston"
          do: [{shift: {affinity: [me, ANZ], by: 0.15}}, {shift: {readiness: me, by: 0.03}}, {shift: {legitimacy: me, by: -0.03}}]
      tow:
        title: "Feed them and tow them south"
        icon: money
        costs: {treasury: 1}
        works:
          says: "The barge becomes Brazil's problem, as Brasília notes."
          narrative: "{state} towed a barge with 900 refugees from Galveston on to Brazil"
          do: [{shift: {legitimacy: me, by: 0.03}}, {shift: {affinity: [me, BRA], by: -0.08}}]
    leave: {says: "They swim ashore by night.", do: [{shift: {stability: me, by: -0.03}}]}

  a-league-of-the-small:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC, CRI]
    since: 2019-06-01
    rate: 0.25
    if: "fact(outsider)"
    place: capital
    picture: hall
    speaker: {office: foreign minister}
    title: "A league of the small"
    text: >-
      Seven island governments propose to set one harbour fee for Siberian and Brazilian ships alike. They want you to host the
      meeting, since you have a hall with a roof.
    stake: "Standing up to both powers"
    answers:
      host:
        title: "Host it"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Both powers pay, and both protest in the same words."
          narrative: "{state} led seven island states in charging Siberia and Brazil one harbour fee"
          do:
            [{shift: {legitimacy: me, by: 0.06}}, {shift: {affinity: [me, BRA], by: -0.06}},
             {shift: {affinity: [me, SIB], by: -0.06}}]
      undercut:
        title: "Undercut the islands"
        icon: money
        works:
          says: "The ships come to you. The islands stop answering your letters."
          narrative: "{state} undercut the common harbour fee of seven island states"
          do:
            [{shift: {affinity: [me, BRA], by: 0.08}}, {shift: {affinity: [me, SIB], by: 0.08}},
             {shift: {legitimacy: me, by: -0.03}}]
    leave: {says: "They meet under a tree, without you."}
