# yaml-language-server: $schema=../scenario.schema.json
# Cards of the start of March 2026: Armenia, Tajikistan and Kazakhstan.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  the-invoice:
    bookmark: the-empty-chair
    seats: [ARM]
    meter: trust
    opens: true
    if: 'status(ARM, CSTO) == "frozen" and arrears(ARM, CSTO) > 0'
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: secretary general}
    title: "The alliance sends its bill"
    text: >-
      You froze your membership in 2024 and have paid no dues since. The alliance has sent the bill again, and mentions the
      article on arrears twice. Paying would be a first step back. Publishing it would be a step out.
    stake: "Back in, or further out"
    answers:
      pay:
        title: "Pay two years' dues"
        icon: money
        costs: {treasury: 2}
        works:
          says: "Your arrears fall, and a return is easier. Your voters ask what they have bought."
          narrative: "Armenia paid two years of arrears to the alliance"
          home: -4
          do:
            - shift: {arrears: [ARM, CSTO], by: -2}
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {grievance: [RUS, ARM], by: -0.1}
      publish:
        title: "Publish it beside your appeal of 2022"
        icon: home
        works:
          says: "Armenians like the alliance even less. Moscow resents it."
          narrative: "Armenia published the alliance's bill beside its own unanswered appeal of 2022"
          home: 4
          do:
            - shift: {opinion: [ARM, CSTO], by: -0.06}
            - shift: {grievance_with: [ARM, CSTO], by: 0.08}
            - shift: {grievance: [RUS, ARM], by: 0.1}
    leave: {says: "Ministers will publish it beside your appeal of 2022.", answer: publish}

  an-invitation:
    bookmark: the-empty-chair
    seats: [ARM]
    meter: trust
    since: 2026-05-01
    if: "member(ARM, CSTO)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: foreign minister}
    title: "Two summits on one day"
    text: >-
      Moscow and Brussels have invited you for the same day, and both call it a coincidence. Moscow would talk about why the
      alliance failed you. Brussels would talk about visas and markets, but not about soldiers.
    stake: "Which way you face"
    answers:
      east:
        title: "Fly to Moscow"
        icon: talk
        costs: {influence: 1}
        works:
          says: "You are less bitter about the alliance, and a return is easier."
          narrative: "{leader}, invited to Moscow and Brussels for the same day, chose Moscow"
          home: -4
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {opinion: [ARM, CSTO], by: 0.06}
            - shift: {affinity: [ARM, RUS], by: 0.1, lasting: true}
      west:
        title: "Fly to Brussels"
        icon: talk
        costs: {influence: 1}
        works:
          says: "You are closer to the West and a little freer of Russia, which resents it."
          narrative: "{leader}, invited to Moscow and Brussels for the same day, chose Brussels"
          home: 4
          do:
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.05}
            - shift: {grievance: [RUS, ARM], by: 0.15}
    leave: {says: "You have a cold that day."}

  the-empty-chair:
    bookmark: the-empty-chair
    seats: [ARM]
    meter: trust
    since: 2026-11-01
    opens: true
    if: 'status(ARM, CSTO) == "frozen"'
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: secretary general}
    title: "The empty chair"
    text: >-
      The allies ask you to make up your mind before their summit. You can return only if your government has got over its
      grievance, and give notice only if it has not. Nobody else has offered you a guarantee.
    stake: "Your membership"
    answers:
      return:
        title: "Take your seat again"
        icon: pledge
        costs: {influence: 1}
        order: {kind: membership, option: unfreeze}
        works:
          says: "You are a full member again, and Moscow owes you for it."
          home: -7
          do:
            - shift: {debt: [RUS, ARM], by: 0.35}
            - shift: {boldness: AZE, by: -0.05}
      notice:
        title: "Give notice to leave"
        icon: law
        costs: {influence: 2}
        order: {kind: membership, option: give_notice}
        works:
          says: "You have given notice. Washington is interested, and Moscow is furious."
          home: 6
          do:
            - shift: {grievance: [RUS, ARM], by: 0.35}
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
      part:
        title: "Leave as friends: pay up, keep the base"
        if: "base_open(gyumri)"
        icon: law
        costs: {influence: 2, treasury: 3}
        order: {kind: membership, option: give_notice}
        works:
          says: "You have given notice. Moscow keeps its base, and takes it fairly well."
          home: 2
          do:
            - shift: {grievance: [RUS, ARM], by: 0.1}
            - shift: {dependence: [ARM, RUS], by: 0.05}
      wait:
        title: "Leave the chair empty"
        icon: talk
        works:
          says: "Nothing is decided. Moscow is losing patience."
          narrative: "Armenia again left its chair empty, neither returning nor leaving"
          home: -2
          do:
            - shift: {grievance: [RUS, ARM], by: 0.08}
            - shift: {cohesion: CSTO, by: -0.03}
    leave: {says: "Ministers will leave the chair empty.", answer: wait}

  the-lease:
    bookmark: the-empty-chair
    seats: [ARM]
    meter: trust
    since: 2026-08-01
    if: "base_open(gyumri)"
    place: Gyumri
    speaker: {office: minister}
    title: "The base at Gyumri"
    text: >-
      Your own deputies ask what the Russian base at Gyumri is for. Your generals say that it is there against Turkey, and that it
      should go only after peace with both neighbours. The lease runs until 2044.
    stake: "Your last tie to Moscow"
    answers:
      close:
        title: "Close the base"
        icon: law
        costs: {influence: 3}
        works:
          says: "The base is closed. You are far freer of Russia, and Baku is much bolder."
          narrative: "Armenia closed the Russian base at Gyumri"
          home: 6
          do:
            - base: {base: gyumri, state: close}
            - shift: {grievance: [RUS, ARM], by: 0.5}
            - shift: {affinity: [ARM, RUS], by: -0.3, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.15}
            - shift: {affinity: [ARM, USA], by: 0.15, lasting: true}
            - shift: {boldness: AZE, by: 0.2}
      disown:
        title: "Say that the lease stands"
        icon: pledge
        works:
          says: "Moscow is mollified. Your voters are not."
          narrative: "{leader} confirmed Russia's lease on Gyumri, despite calls to end it"
          home: -4
          do:
            - shift: {grievance: [RUS, ARM], by: -0.15}
            - shift: {debt: [RUS, ARM], by: 0.15}
            - shift: {grievance_with: [ARM, CSTO], by: -0.08}
    leave: {says: "Ministers will say that the lease stands.", answer: disown}

  the-road-south:
    bookmark: the-empty-chair
    seats: [ARM]
    meter: threat
    opens: true
    if: "disputed(ARM, AZE) and not at_war(ARM, AZE)"
    place: Meghri
    speaker: {office: envoy, of: USA}
    title: "The road to Nakhchivan"
    text: >-
      An American company is to run the road from Azerbaijan to Nakhchivan across your land. Baku wants its drivers never to meet
      your officers. Russia and Iran want no Americans on that border at all.
    stake: "A step towards peace, and who guards it"
    answers:
      scanners:
        title: "Accept, with scanners instead of officers"
        icon: talk
        costs: {treasury: 1}
        works:
          says: "Baku and Washington are warmer, and a treaty is nearer. Moscow and Tehran are not pleased."
          narrative: "Armenia accepted an American-run road to Nakhchivan without its own officers"
          home: -4
          do:
            - shift: {affinity: [ARM, AZE], by: 0.25, lasting: true}
            - shift: {affinity: [ARM, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.12}
            - shift: {affinity: [ARM, IRN], by: -0.15}
      russians:
        title: "Give Russia a share in the road"
        icon: pledge
        works:
          says: "Moscow owes you, and you depend on it more. Washington is annoyed."
          narrative: "Armenia gave Russia a share in the road to Nakhchivan"
          home: -3
          do:
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {grievance_with: [ARM, CSTO], by: -0.1}
            - shift: {dependence: [ARM, RUS], by: 0.06}
            - shift: {affinity: [ARM, USA], by: -0.15}
      flag:
        title: "Insist on your own checkpoint"
        icon: home
        works:
          says: "The flag looks well on television. Baku is losing patience."
          narrative: "Armenia insisted on its own checkpoint on the road to Nakhchivan"
          home: 4
          do:
            - shift: {affinity: [ARM, AZE], by: -0.12, lasting: true}
            - shift: {boldness: AZE, by: 0.1}
    leave: {says: "Ministers will insist on your own checkpoint.", answer: flag}

  the-preamble:
    bookmark: the-empty-chair
    seats: [ARM]
    meter: home
    since: 2026-09-01
    opens: true
    if: "disputed(ARM, AZE) and not at_war(ARM, AZE) and affinity(ARM, AZE) > -0.3"
    place: capital
    speaker: {office: foreign minister}
    title: "One line in the constitution"
    text: >-
      Baku will sign the peace treaty once your constitution no longer refers to union with Karabakh. Only a referendum can remove
      the line, and you might lose it. With peace you would hardly need an alliance.
    stake: "Peace with Azerbaijan"
    answers:
      campaign:
        title: "Call the referendum, and campaign hard"
        icon: law
        costs: {influence: 3, treasury: 3}
        chance: 0.75
        works:
          says: "The referendum passes, and the dispute with Azerbaijan is over. You need Russia less."
          narrative: "{leader} won a referendum that dropped Karabakh from the constitution, and made peace with Azerbaijan"
          home: -4
          do:
            - settle: {between: [ARM, AZE]}
            - shift: {affinity: [ARM, AZE], by: 0.2, lasting: true}
            - shift: {affinity: [ARM, TUR], by: 0.2, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.08}
        fails:
          says: "The voters say no. Baku is colder, and bolder."
          narrative: "{leader} lost a referendum on dropping Karabakh from the constitution"
          home: -10
          do:
            - shift: {affinity: [ARM, AZE], by: -0.2}
            - shift: {boldness: AZE, by: 0.1}
      draft:
        title: "Call it, and keep your distance"
        icon: law
        costs: {influence: 1}
        chance: 0.45
        works:
          says: "The referendum passes, and the dispute with Azerbaijan is over. You need Russia less."
          narrative: "Armenians voted to drop Karabakh from the constitution, which brought peace with Azerbaijan"
          home: -4
          do:
            - settle: {between: [ARM, AZE]}
            - shift: {affinity: [ARM, AZE], by: 0.2, lasting: true}
            - shift: {affinity: [ARM, TUR], by: 0.2, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.08}
        fails:
          says: "The voters say no. Baku is colder, and bolder."
          narrative: "Armenians voted to keep Karabakh in the constitution"
          home: -5
          do:
            - shift: {affinity: [ARM, AZE], by: -0.2}
            - shift: {boldness: AZE, by: 0.1}
      court:
        title: "Refuse to rewrite it for Baku"
        icon: home
        works:
          says: "Your people approve. Peace is further off."
          narrative: "{leader} refused to rewrite the constitution for Baku"
          home: 3
          do:
            - shift: {affinity: [ARM, AZE], by: -0.1, lasting: true}
            - shift: {boldness: AZE, by: 0.08}
    leave: {says: "Ministers will refuse to rewrite it for Baku.", answer: court}

  the-marker:
    bookmark: the-empty-chair
    seats: [ARM]
    meter: home
    if: "disputed(ARM, AZE) and not at_war(ARM, AZE)"
    place: edge
    speaker: {office: minister}
    title: "An orchard on the wrong side"
    text: >-
      The border commission has reached a village whose orchard lies on Azerbaijan's side of the Soviet map. The villagers are
      sitting in the orchard. Baku is watching to see whether you mean what you sign.
    stake: "Apricots, or a treaty"
    answers:
      yield:
        title: "Follow the map, and compensate them"
        icon: money
        costs: {treasury: 2}
        works:
          says: "Baku trusts you more, and a treaty is nearer."
          narrative: "Armenia gave up a village's orchard to Azerbaijan in marking the border"
          home: -3
          do:
            - shift: {affinity: [ARM, AZE], by: 0.18, lasting: true}
      stop:
        title: "Halt the commission"
        icon: home
        works:
          says: "The village keeps its apricots. Baku is colder."
          narrative: "Armenia halted the marking of its border over a village's orchard"
          home: 3
          do:
            - shift: {affinity: [ARM, AZE], by: -0.1, lasting: true}
            - shift: {boldness: AZE, by: 0.05}
    leave: {says: "Ministers will halt the commission.", answer: stop}

  the-reactor:
    bookmark: the-empty-chair
    seats: [ARM, KAZ]
    meter: home
    since: 2027-01-01
    peacetime: true
    if: "dependence(me, RUS) > 0.1"
    place: capital
    speaker: {office: minister of energy}
    title: "Who builds the reactor?"
    text: >-
      You need another nuclear power station. Russia would build it on credit and supply its fuel for sixty years. The Americans
      want cash. Either offer comes with sixty years of friendship.
    stake: "Sixty years of dependence"
    answers:
      repair:
        title: "Take the Russian offer"
        icon: pledge
        works:
          says: "Moscow is pleased. You depend on it much more."
          narrative: "{state} ordered a nuclear power station from Russia"
          home: 2
          do:
            - shift: {dependence: [me, RUS], by: 0.1}
            - shift: {grievance: [RUS, me], by: -0.15}
      tender:
        title: "Pay for the American one"
        icon: money
        costs: {treasury: 4}
        works:
          says: "You depend much less on Russia, which resents it."
          narrative: "{state} ordered a nuclear power station from the United States"
          do:
            - shift: {dependence: [me, RUS], by: -0.1}
            - shift: {affinity: [me, USA], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.15}
    leave: {says: "Ministers will take the Russian offer.", answer: repair}

  shots-across-the-panj:
    bookmark: the-empty-chair
    seats: [TJK]
    meter: threat
    opens: true
    if: "member(TJK, CSTO) and disputed(AFG, TJK)"
    presumes: "fact(alliance)"
    place: edge
    speaker: {office: commander}
    title: "Shots across the Panj"
    text: >-
      Gunmen from Afghanistan have killed Chinese workers on your side of the river. Beijing wants to guard its people itself. The
      alliance has promised you a fortified border since 2013, and has so far delivered a plan.
    stake: "Who guards your border"
    answers:
      china:
        title: "Let China man the posts"
        icon: pledge
        works:
          says: "Your border is better guarded. You depend on China, and Moscow resents it."
          narrative: "Tajikistan let China man posts on its Afghan border"
          home: -2
          do:
            - shift: {readiness: TJK, by: 0.08}
            - shift: {dependence: [TJK, CHN], by: 0.12}
            - shift: {affinity: [TJK, CHN], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, TJK], by: 0.18}
      allies:
        title: "Call the allies to exercise on the river"
        icon: appeal
        costs: {influence: 1, treasury: 1}
        works:
          says: "The exercise is called. Each ally decides whether to come."
          narrative: "Tajikistan called its allies to an exercise on the Afghan border"
          do:
            - exercise: {organisation: CSTO, host: TJK, troops: 3000}
            - shift: {dependence: [TJK, RUS], by: 0.04}
      clause:
        title: "Propose troops for border attacks"
        if: "not troops_allowed(CSTO, border)"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council. Kazakhstan fears the bill."
          narrative: "Tajikistan proposed that attacks on the border qualify for allied troops"
          do:
            - propose_amendment: {organisation: CSTO, by: TJK, set: {in_case_of: {border: force}}}
            - shift: {grievance: [KAZ, TJK], by: 0.05}
      taliban:
        title: "Talk to the Taliban at last"
        icon: talk
        works:
          says: "Relations with Kabul improve. You had sworn never to do this."
          narrative: "Tajikistan opened talks with the Taliban"
          home: -4
          do:
            - shift: {affinity: [TJK, AFG], by: 0.25, lasting: true}
            - shift: {boldness: AFG, by: -0.1}
    leave: {says: "Ministers will talk to the Taliban at last.", answer: taliban}

  raids-on-the-hostels:
    bookmark: the-empty-chair
    seats: [TJK]
    meter: home
    since: 2026-06-01
    if: "dependence(TJK, RUS) > 0.2 and base_open(base-201)"
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: ambassador}
    title: "Raids on the hostels"
    text: >-
      Russian police are raiding Tajik workers' hostels and offering a choice between deportation and the army. Their wages keep
      your country fed. Your one lever is Russia's largest base abroad, which stands on your soil.
    stake: "Your workers, and Russia's base"
    answers:
      protest:
        title: "Protest, and question the lease"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Your people are proud of you, and cooler towards the alliance. Moscow resents it."
          narrative: "Tajikistan answered raids on its workers in Russia by questioning the lease of the Russian base"
          home: 5
          do:
            - shift: {grievance: [RUS, TJK], by: 0.18}
            - shift: {opinion: [TJK, CSTO], by: -0.08}
            - shift: {grievance_with: [TJK, CSTO], by: 0.1}
      close:
        title: "Close the base"
        icon: law
        costs: {influence: 3, treasury: 2}
        works:
          says: "The base is closed and Moscow is furious. You face Afghanistan with fewer friends."
          narrative: "Tajikistan answered raids on its workers in Russia by closing the Russian base"
          home: 4
          do:
            - base: {base: base-201, state: close}
            - shift: {grievance: [RUS, TJK], by: 0.5}
            - shift: {affinity: [TJK, RUS], by: -0.3, lasting: true}
            - shift: {affinity: [TJK, CHN], by: 0.15, lasting: true}
            - shift: {stability: TJK, by: -0.05}
            - shift: {boldness: AFG, by: 0.2}
      quiet:
        title: "Say nothing"
        icon: pledge
        works:
          says: "Moscow owes you a favour. Every family has noticed your silence."
          narrative: "Tajikistan kept silent about raids on its workers in Russia"
          home: -5
          do:
            - shift: {debt: [RUS, TJK], by: 0.25}
    leave: {says: "Ministers will say nothing.", answer: quiet}

  before-the-succession:
    bookmark: the-empty-chair
    seats: [TJK, KAZ]
    meter: home
    since: 2026-10-01
    opens: true
    if: 'status(me, CSTO) == "member" and not by_ballot(CSTO, use_of_force)'
    presumes: "fact(alliance)"
    place: capital
    speaker: {office: minister}
    title: "Insurance for a succession"
    text: >-
      Power here will change hands before long, and that is when risings happen. Allied troops could come, unless one member
      objects. You can try to end that veto, yours included, or pay for a guard of your own.
    stake: "Who would save your heir"
    answers:
      troops:
        title: "Propose majority voting on troops"
        icon: law
        costs: {influence: 2}
        works:
          says: "Your amendment is before the council."
          narrative: "{leader}, with a succession near, proposed that troops be sent by majority vote"
          home: -3
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {votes: {use_of_force: majority}}}
      guard:
        title: "Build up your own guard"
        icon: arms
        costs: {treasury: 3}
        works:
          says: "Your rule is steadier, and your troops readier."
          narrative: "{leader} built up a personal guard ahead of the succession"
          do:
            - shift: {stability: me, by: 0.05}
            - shift: {readiness: me, by: 0.04}
    leave: {says: "You leave the succession to chance."}

  a-bridge-to-yerevan:
    bookmark: the-empty-chair
    seats: [KAZ, TJK]
    meter: trust
    since: 2026-04-01
    opens: true
    if: 'status(ARM, CSTO) == "frozen" and status(me, CSTO) == "member"'
    presumes: "fact(alliance)"
    place: Yerevan
    speaker: {office: secretary general}
    title: "What to do about Armenia"
    text: >-
      Armenia has not attended or paid for two years. It might return if an ally admitted that it was attacked in 2022 and left
      alone. Saying so would offend Azerbaijan, whose ports carry Central Asia's trade to the west.
    stake: "Six members, or five"
    answers:
      admit:
        title: "Say that the alliance failed Armenia"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Armenia is much less bitter. Baku is offended, and Moscow embarrassed."
          narrative: "{leader} admitted that the alliance had failed Armenia"
          home: -2
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.3}
            - shift: {opinion: [ARM, CSTO], by: 0.1}
            - shift: {debt: [ARM, me], by: 0.25}
            - shift: {affinity: [me, AZE], by: -0.25, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.08}
      push:
        title: "Tell it to pay or go"
        icon: talk
        works:
          says: "Baku is pleased. Armenia is closer to leaving."
          narrative: "{leader} told Armenia to pay its dues or leave"
          home: 2
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.05}
            - shift: {affinity: [me, AZE], by: 0.12, lasting: true}
            - shift: {grievance: [ARM, me], by: 0.2}
    leave: {says: "The chair stays empty."}

  an-army-of-turkic-states:
    bookmark: the-empty-chair
    seats: [KAZ]
    meter: trust
    since: 2026-07-01
    if: "member(KAZ, CSTO) and present(TUR)"
    place: capital
    speaker: {office: envoy, of: TUR}
    title: "An offer from Ankara"
    text: >-
      Turkey proposes joint exercises of the Turkic states, and a drone factory in Kazakhstan. It is a NATO member, and Moscow
      would see the beginnings of a rival alliance. Your generals have seen what those drones can do.
    stake: "A second alliance"
    answers:
      both:
        title: "Accept both"
        icon: arms
        costs: {treasury: 2, influence: 1}
        works:
          says: "Your army is much readier, and freer of Russia. Moscow resents it."
          narrative: "Kazakhstan accepted Turkic exercises and a Turkish drone factory"
          home: 3
          do:
            - shift: {readiness: KAZ, by: 0.1}
            - shift: {affinity: [KAZ, TUR], by: 0.2, lasting: true}
            - shift: {dependence: [KAZ, RUS], by: -0.07}
            - shift: {grievance: [RUS, KAZ], by: 0.22}
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
      factory:
        title: "Buy the factory, and skip the exercises"
        icon: money
        costs: {treasury: 3}
        works:
          says: "Your army is readier. Moscow grumbles."
          narrative: "Kazakhstan bought a Turkish drone factory, but stayed out of Turkic exercises"
          do:
            - shift: {readiness: KAZ, by: 0.06}
            - shift: {grievance: [RUS, KAZ], by: 0.06}
      decline:
        title: "Decline, and tell Moscow so"
        icon: talk
        works:
          says: "Moscow owes you a favour. Ankara is cooler."
          narrative: "Kazakhstan turned down military ties with Turkey, to please Moscow"
          home: -2
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {affinity: [KAZ, TUR], by: -0.1}
    leave: {says: "Ministers will decline, and tell Moscow so.", answer: decline}
