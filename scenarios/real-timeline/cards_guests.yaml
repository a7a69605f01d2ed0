# yaml-language-server: $schema=../scenario.schema.json
# Cards that follow a fight in which allied troops took part.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  the-guests-have-packed:
    bookmark: bloody-january
    seats: [KAZ]
    meter: home
    after_fight: true
    if: "member(KAZ, CSTO)"
    place: Almaty
    speaker: {office: commander, of: RUS, line: "We can go on Thursday. We can also stay."}
    title: "Your guests have packed"
    text: >-
      The streets are quiet, and allied soldiers still guard your airport and bakeries. If they stay, they will help in the next
      fight, and every week your people will ask who governs. Their general can be gone by Thursday.
    stake: "Safety, or being master in your house"
    answers:
      airport:
        title: "Pay their bill, and hold a farewell parade"
        icon: talk
        costs: {treasury: 2}
        works:
          says: "They are asked to leave, with flowers. You owe Moscow a little less."
          narrative: "Kazakhstan paid the allied troops' bill and saw them off with a parade"
          home: 2
          do:
            - guests: {in: KAZ, do: leave}
            - shift: {debt: [KAZ, RUS], by: -0.1}
            - shift: {opinion: [KAZ, CSTO], by: 0.05}
      stay:
        title: "Ask them to stay out their mandate"
        icon: pledge
        works:
          says: "They stay. The country is steadier, and you depend more on Russia."
          narrative: "{leader} asked the allied troops to stay out their mandate"
          home: -5
          do:
            - guests: {in: KAZ, do: stay}
            - shift: {dependence: [KAZ, RUS], by: 0.08}
            - shift: {stability: KAZ, by: 0.05}
      tonight:
        title: "Send them home tonight"
        icon: home
        works:
          says: "They are told to leave. Your people cheer, and Moscow resents it."
          narrative: "{leader} told the allied troops to leave at once"
          home: 6
          do:
            - guests: {in: KAZ, do: leave}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
    leave: {says: "Ministers will pay their bill, and hold a farewell parade.", answer: airport}

  the-guests-of-osh:
    bookmark: four-nights-in-june
    seats: [KGZ]
    meter: home
    after_fight: true
    if: "member(KGZ, CSTO)"
    place: Osh
    speaker: {office: commander, of: RUS, line: "The old women bring us apricots. Both sorts."}
    title: "Soldiers between two streets"
    text: >-
      The killing has stopped, and allied soldiers stand between the Kyrgyz and Uzbek quarters. The Uzbeks do not trust your
      police. Nationalists in Bishkek want the foreigners out before the election.
    stake: "Calm in the south, or votes in the north"
    answers:
      stay:
        title: "Ask them to stay out their mandate"
        icon: pledge
        works:
          says: "They stay. The south is calmer and Tashkent relieved. You depend more on Russia."
          narrative: "{leader} asked the allied troops to stay in Osh"
          home: -5
          do:
            - guests: {in: KGZ, do: stay}
            - shift: {dependence: [KGZ, RUS], by: 0.05}
            - shift: {stability: KGZ, by: 0.05}
            - shift: {affinity: [KGZ, UZB], by: 0.08}
      tonight:
        title: "Send them home"
        icon: home
        works:
          says: "They are asked to leave. Bishkek applauds; the south and Tashkent do not."
          narrative: "{leader} asked the allied troops to leave Osh"
          home: 5
          do:
            - guests: {in: KGZ, do: leave}
            - shift: {stability: KGZ, by: -0.03}
            - shift: {grievance: [UZB, KGZ], by: 0.1}
    leave: {says: "Ministers will send them home.", answer: tonight}

  the-guests-of-batken:
    bookmark: who-renews
    seats: [KGZ]
    meter: threat
    after_fight: true
    if: "member(KGZ, CSTO)"
    place: Batken
    speaker: {office: commander, of: RUS, line: "Snow closes the passes in three weeks. Us in, or out."}
    title: "Allies on the passes"
    text: >-
      The raiders are gone, but they may be back when the snow melts. Allied troops could hold the passes until their mandate
      ends, if you feed them. Or you could use the winter to train your own.
    stake: "Who meets the next raid"
    answers:
      stay:
        title: "Ask them to stay"
        icon: pledge
        costs: {treasury: 1}
        works:
          says: "They stay. You depend more on Russia."
          narrative: "{leader} asked the allied troops to stay on the passes"
          home: -2
          do:
            - guests: {in: KGZ, do: stay}
            - shift: {dependence: [KGZ, RUS], by: 0.05}
      own:
        title: "Send them home, and train your own"
        icon: arms
        costs: {treasury: 3}
        works:
          says: "They are asked to leave. Your own army is readier."
          narrative: "{leader} sent the allied troops home, and trained Kyrgyz ones for the passes"
          home: 2
          do:
            - guests: {in: KGZ, do: leave}
            - shift: {readiness: KGZ, by: 0.08}
      down:
        title: "Send them home, and hope"
        icon: talk
        works:
          says: "They are asked to leave. The empty passes are noticed in Afghanistan."
          narrative: "{leader} sent the allied troops home, and left the passes unguarded"
          do:
            - guests: {in: KGZ, do: leave}
            - shift: {boldness: AFG, by: 0.05}
    leave: {says: "Ministers will send them home, and hope.", answer: down}

  the-guests-of-dushanbe:
    bookmark: six-signatures
    seats: [TJK]
    meter: home
    after_fight: true
    if: "present(TJK)"
    place: Dushanbe
    speaker: {office: commander, of: RUS, line: "My men have begun to marry here."}
    title: "Who holds the bridges?"
    text: >-
      The shooting has stopped. Foreign troops hold the bridges, the bakery and the only working petrol pump. Your government may
      not last without them, and will not be taken seriously with them.
    stake: "Survival, or independence"
    answers:
      stay:
        title: "Ask them to stay out their mandate"
        icon: pledge
        works:
          says: "They stay. The country is steadier, and you depend more on Russia."
          narrative: "{leader} asked the foreign troops to stay out their mandate"
          home: -4
          do:
            - guests: {in: TJK, do: stay}
            - shift: {dependence: [TJK, RUS], by: 0.08}
            - shift: {stability: TJK, by: 0.05}
      keys:
        title: "Ask for the keys back"
        icon: home
        works:
          says: "They are asked to leave. The peace is shakier, and Moscow resents it."
          narrative: "{leader} asked the foreign troops to leave"
          home: 5
          do:
            - guests: {in: TJK, do: leave}
            - shift: {stability: TJK, by: -0.03}
            - shift: {grievance: [RUS, TJK], by: 0.1}
    leave: {says: "Ministers will ask them to stay out their mandate.", answer: stay}

  everybody-is-back:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS, KGZ, ARM, BLR]
    meter: trust
    after_fight: true
    if: member(me, CSTO) and present(KAZ) and troops_came(me, KAZ)
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: commander, line: "Everybody is here. I have counted twice."}
    title: "Home from Kazakhstan"
    text: >-
      Your soldiers are back from Kazakhstan. For once the alliance was called and came. You can give it the credit, keep the
      glory for yourself, or make sure that Kazakhstan remembers who helped.
    stake: "What you make of a success"
    answers:
      allies:
        title: "Give the alliance the credit"
        icon: talk
        costs: {influence: 1}
        works:
          says: "The alliance is more credible, and more popular with your people."
          narrative: "{leader} gave the alliance the credit for restoring order in Kazakhstan"
          do:
            - shift: {credibility: CSTO, by: 0.04}
            - shift: {opinion: [me, CSTO], by: 0.06}
            - shift: {cohesion: CSTO, by: 0.04}
      medals:
        title: "Hand out medals at home"
        icon: home
        works:
          says: "Your people are proud. Kazakhs dislike being somebody's victory."
          narrative: "{leader} decorated the soldiers who had returned from Kazakhstan"
          home: 4
          do:
            - shift: {opinion: [KAZ, CSTO], by: -0.04}
      nothing:
        title: "Remind Kazakhstan of its debt"
        icon: talk
        works:
          says: "Kazakhstan owes you a favour, and dislikes being told so."
          narrative: "{leader} reminded Kazakhstan of what it owed its rescuers"
          do:
            - shift: {debt: [KAZ, me], by: 0.25}
            - shift: {grievance: [KAZ, me], by: 0.08}
    leave: {says: "Ministers will hand out medals at home.", answer: medals}
