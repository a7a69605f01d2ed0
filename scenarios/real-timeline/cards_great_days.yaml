# yaml-language-server: $schema=../scenario.schema.json
# Cards for events that a game reaches late, or only when it goes on beyond its two years.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  osh-has-burned-for-two-nights:
    bookmark: five-days-in-august
    seats: [RUS]
    meter: trust
    at: 2010-06-13
    if: "crisis_open(kyrgyz_june_2010) and member(KGZ, CSTO) and member(RUS, CSTO)"
    presumes: "fact(alliance)"
    place: Osh
    speaker: {office: commander}
    title: "Osh is burning"
    text: >-
      Mobs are killing Uzbeks in southern Kyrgyzstan, and its interim president asks you for troops. The treaty covers only
      attacks from outside. Your paratroopers could be there in six hours, without the council, and Uzbekistan would object.
    stake: "Lives, and a precedent"
    answers:
      paratroopers:
        title: "Send paratroopers without the council"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "1,500 Russians join the police. Bishkek owes you; Tashkent is closer to leaving the alliance."
          narrative: "Russia sent 1,500 paratroopers to Osh without asking the council"
          home: -2
          do:
            - enlist: {of: kyrgyz_june_2010, men: 1500}
            - shift: {debt: [KGZ, RUS], by: 0.3}
            - shift: {grievance: [UZB, RUS], by: 0.2}
            - shift: {grievance_with: [UZB, CSTO], by: 0.15}
            - shift: {cohesion: CSTO, by: -0.04}
      clause:
        title: "Propose troops for internal crises"
        if: "not troops_allowed(CSTO, revolt)"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council. Tashkent dislikes it."
          narrative: "Russia proposed that allied troops be allowed in internal crises"
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {revolt: force}}}
            - shift: {grievance_with: [UZB, CSTO], by: 0.1}
      lawyers:
        title: "Call it an internal affair"
        icon: talk
        works:
          says: "Bishkek thinks less of the alliance, and so do others."
          narrative: "Russia called the killing in Osh an internal matter"
          do:
            - shift: {grievance_with: [KGZ, CSTO], by: 0.1}
            - shift: {credibility: CSTO, by: -0.03}
    leave: {says: "Ministers will call it an internal affair.", answer: lawyers}
    variants:
      - if: "troops_allowed(CSTO, revolt)"
        text: >-
          Mobs are killing Uzbeks in southern Kyrgyzstan, and its interim president asks you for troops. The amended charter
          allows them, if the council agrees. Your paratroopers could be there in six hours, without the council, and Uzbekistan
          would object.

  men-without-badges:
    bookmark: five-days-in-august
    also: [four-nights-in-june, six-signatures]
    seats: [RUS]
    meter: threat
    at: 2014-02-26
    if: "fired(maidan_2014) and not fired(crimea_2014) and affinity(RUS, UKR) < 0.6"
    place: Sevastopol
    speaker: {office: chief of staff, line: "They have no badges. They are very polite."}
    title: "Crimea"
    text: >-
      Ukraine's president has fled, and your general has a plan to seize Crimea with unmarked troops. It would be wildly popular
      at home. In 1994 you guaranteed Ukraine's borders, and every ally with Russian speakers will think of its own.
    stake: "A peninsula, and everybody's trust"
    answers:
      go:
        title: "Approve the plan"
        icon: arms
        works:
          says: "You have approved the plan. Kazakhstan and Belarus are afraid of you."
          narrative: "{leader} approved a plan to seize Crimea with unmarked troops"
          home: 10
          do:
            - shift: {boldness: RUS, by: 0.1}
            - shift: {grievance: [KAZ, RUS], by: 0.1}
            - shift: {grievance: [BLR, RUS], by: 0.1}
      harbour:
        title: "Keep the troops in their base"
        icon: talk
        works:
          says: "Crimea stays Ukrainian. Your nationalists will not forgive you."
          narrative: "{leader} rejected a plan to seize Crimea"
          home: -8
          do:
            - set: {flag: no-walk-in-crimea, to: true}
            - shift: {affinity: [RUS, UKR], by: 0.1}
    leave: {says: "Ministers will approve the plan.", answer: go}

  a-peninsula-in-new-york:
    bookmark: five-days-in-august
    also: [four-nights-in-june, six-signatures]
    seats: [BLR, KAZ, KGZ, UZB, ARM, TJK]
    meter: trust
    at: 2014-03-27
    if: "fired(sevastopol_2014)"
    place: capital
    speaker: {office: ambassador}
    title: "A vote on Crimea"
    text: >-
      Russia has annexed Crimea, and the UN General Assembly is voting on whose it is. You have a border that somebody could
      redraw, and you need Moscow's goodwill.
    stake: "Moscow's favour, or the rule on borders"
    answers:
      red:
        title: "Vote with Russia"
        icon: pledge
        works:
          says: "Moscow owes you. Washington and Kyiv are colder."
          narrative: "{state} voted with Russia at the United Nations on Crimea"
          home: -2
          do:
            - shift: {debt: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: -0.12, lasting: true}
            - shift: {affinity: [me, UKR], by: -0.2, lasting: true}
      yellow:
        title: "Abstain"
        icon: talk
        works:
          says: "Moscow is a little disappointed."
          narrative: "{state} abstained at the United Nations on Crimea"
          do:
            - shift: {grievance: [RUS, me], by: 0.05}
      green:
        title: "Vote for Ukraine's borders"
        icon: law
        costs: {influence: 1}
        works:
          says: "Washington and Kyiv are warmer. Moscow resents it deeply."
          narrative: "{state} voted at the United Nations against the annexation of Crimea"
          home: 2
          do:
            - shift: {grievance: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: 0.15, lasting: true}
            - shift: {affinity: [me, UKR], by: 0.2}
    leave: {says: "Ministers will abstain.", answer: yellow}

  the-fleet-stays-a-tenant:
    bookmark: five-days-in-august
    also: [four-nights-in-june, six-signatures]
    seats: [RUS]
    meter: trust
    at: 2014-03-18
    if: "flag(no-walk-in-crimea)"
    place: Sevastopol
    speaker: {office: foreign minister}
    title: "The fleet stays a tenant"
    text: >-
      Crimea is still Ukrainian, and Kyiv's new government has not forgotten how close it came. The ministry sees a chance to buy
      some goodwill. Your hawks want the gas price raised instead.
    stake: "A neighbour's goodwill"
    answers:
      discount:
        title: "Keep the gas discount"
        icon: money
        costs: {treasury: 2}
        works:
          says: "Relations with Kyiv improve, and it depends on you more."
          narrative: "Russia kept its gas discount for Ukraine's new government"
          home: -3
          do:
            - {shift: {affinity: [RUS, UKR], by: 0.15, lasting: true}}
            - {shift: {dependence: [UKR, RUS], by: 0.08, lasting: true}}
      market:
        title: "Charge the market price"
        icon: money
        costs: {treasury: -1}
        works:
          says: "Kyiv resents you and depends on you less."
          narrative: "Russia charged Ukraine's new government the market price for gas"
          home: 3
          do: [{shift: {grievance: [UKR, RUS], by: 0.15}}, {shift: {dependence: [UKR, RUS], by: -0.08, lasting: true}}]
    leave: {says: "You leave the price as it is."}

  an-ambush-in-rasht:
    bookmark: four-nights-in-june
    seats: [RUS]
    meter: trust
    at: 2010-09-21
    if: "crisis_open(rasht_2010) and member(TJK, CSTO)"
    whom: TJK
    place: Dushanbe
    speaker: {office: commander}
    title: "An ambush in Rasht"
    text: >-
      Armed groups are fighting the Tajik army in the Rasht Valley. Your largest base abroad is a day's drive away. You can help
      Dushanbe now, or let it feel how much it needs you.
    stake: "An ally's gratitude or its need"
    answers:
      supply:
        title: "Send spares and instructors"
        icon: aid
        costs: {treasury: 1}
        works:
          says: "Tajikistan's army is readier, and Dushanbe owes you a favour."
          narrative: "Russia sent the Tajik army spares and instructors"
          do: [{shift: {readiness: TJK, by: 0.05}}, {shift: {debt: [TJK, RUS], by: 0.15}}]
      wait:
        title: "Let Dushanbe ask twice"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Dushanbe depends on you more, and resents it."
          narrative: "Russia kept Tajikistan waiting for help"
          do: [{shift: {dependence: [TJK, RUS], by: 0.05, lasting: true}}, {shift: {grievance: [TJK, RUS], by: 0.1}}]
    leave: {says: "You treat it as a domestic matter."}

  the-last-day-of-karabakh:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    meter: trust
    at: 2023-09-20
    if: "fired(karabakh_2023) and member(ARM, CSTO)"
    whom: ARM
    presumes: "fact(alliance)"
    place: Yerevan
    speaker: {office: foreign minister}
    title: "Baku strikes in Karabakh"
    text: >-
      Azerbaijan has attacked Nagorno-Karabakh. The treaty does not cover it, but every Armenian is watching what Moscow says. So
      is Baku.
    stake: "Yerevan or Baku"
    answers:
      condemn:
        title: "Condemn Baku in public"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Armenia resents the alliance less. Relations with Baku suffer."
          narrative: "Russia publicly condemned Azerbaijan's attack on Karabakh"
          do: [{shift: {grievance_with: [ARM, CSTO], by: -0.1}}, {shift: {affinity: [RUS, AZE], by: -0.15, lasting: true}}]
      blame:
        title: "Blame Yerevan's government"
        icon: talk
        works:
          says: "Baku is pleased. Armenia resents you and the alliance."
          narrative: "Russia blamed the attack on Karabakh on Armenia's government"
          do:
            - shift: {affinity: [RUS, AZE], by: 0.08}
            - shift: {grievance: [ARM, RUS], by: 0.2}
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
    leave: {says: "Moscow calls on both sides to stop."}
