# yaml-language-server: $schema=../scenario.schema.json
# The cards of "Who Renews?": Kyrgyzstan, Uzbekistan and Georgia, April 1999 to March 2001.
# The occasions are historical. The offers, the alternatives and the sizes of all effects are assumptions.

cards:
  asked-renew-bishkek:
    bookmark: who-renews
    seats: [KGZ]
    meter: trust
    until: 1999-12-31
    opens: true
    if: "fact(alliance) and fact(allies)"
    place: Bishkek
    speaker: {office: commander, line: "They send what fits into a crate. Men do not."}
    title: "Five more years?"
    text: >-
      The treaty expires unless you sign again. It has never sent anybody a soldier, but it sells you cheap arms, and armed bands
      are gathering beyond your southern passes. Tashkent suggests that you rely on Uzbekistan instead.
    stake: "Whom you can call this summer"
    answers:
      sign:
        title: "Sign"
        icon: pledge
        costs: {}
        days: 0
        order: {kind: renew, option: "yes"}
        later: "You can ask the council for troops."
        works:
          says: "You have signed, and Moscow owes you a favour. Tashkent resents it."
          do:
            - shift: {debt: [RUS, KGZ], by: 0.15}
            - shift: {grievance: [UZB, KGZ], by: 0.06}
      instructors:
        title: "Sign, and ask for instructors"
        icon: arms
        costs: {influence: 2}
        days: 0
        order: {kind: renew, option: "yes"}
        later: "Better soldiers, but less credit in Moscow."
        works:
          says: "You have signed, and your army is better trained. You owe Moscow for it."
          do:
            - shift: {readiness: KGZ, by: 0.08}
            - shift: {debt: [KGZ, RUS], by: 0.1}
            - shift: {debt: [RUS, KGZ], by: -0.1}
      silence:
        title: "Let the treaty lapse"
        icon: talk
        costs: {}
        days: 0
        order: {kind: renew, option: "no"}
        later: "No ally is obliged to help you."
        works:
          says: "You have not signed. You are further from Moscow and closer to Washington."
          home: 4
          do:
            - shift: {affinity: [KGZ, RUS], by: -0.12, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
      tashkent:
        title: "Leave, and rely on Uzbekistan"
        icon: pledge
        costs: {influence: 1}
        days: 0
        order: {kind: renew, option: "no"}
        later: "A calmer border, and no council to call."
        works:
          says: "You have not signed. You are much closer to Tashkent, and further from Moscow."
          home: -4
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.25, lasting: true}
            - shift: {affinity: [KGZ, RUS], by: -0.15, lasting: true}
    leave: {answer: sign, says: "Sign."}

  asked-renew-tashkent:
    bookmark: who-renews
    seats: [UZB]
    meter: trust
    until: 1999-12-31
    opens: true
    if: "fact(alliance) and fact(allies)"
    place: Tashkent
    speaker: {office: foreign minister, line: "Two invitations. Both want an answer in April."}
    title: "Five more years?"
    text: >-
      The treaty expires unless you sign again. Inside it you get cheap arms and a veto over what Russia does in Central Asia.
      Outside it you are free to deal with Washington, which offers instructors but no guarantee.
    stake: "A veto inside, or a free hand outside"
    answers:
      sign:
        title: "Sign"
        icon: pledge
        costs: {}
        days: 0
        order: {kind: renew, option: "yes"}
        later: "You keep your vote and your veto."
        works:
          says: "You have signed. Moscow owes you a favour. At home it looks like a retreat."
          home: -5
          do:
            - shift: {debt: [RUS, UZB], by: 0.25}
            - shift: {affinity: [UZB, RUS], by: 0.08, lasting: true}
      helicopters:
        title: "Sign, in return for helicopters"
        icon: arms
        costs: {influence: 2}
        days: 0
        order: {kind: renew, option: "yes"}
        later: "You keep your veto. Moscow supplies the spare parts."
        works:
          says: "You have signed, and your army is stronger. You depend more on Russia."
          home: -5
          do:
            - shift: {readiness: UZB, by: 0.1}
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
      silence:
        title: "Let the treaty lapse quietly"
        icon: talk
        costs: {}
        days: 0
        order: {kind: renew, option: "no"}
        later: "You lose your vote in the council."
        works:
          says: "You have not signed. Relations with Moscow are a little worse."
          home: 4
          do:
            - shift: {affinity: [UZB, RUS], by: -0.08, lasting: true}
      aloud:
        title: "Leave loudly, and call Washington"
        icon: talk
        costs: {influence: 1}
        days: 0
        order: {kind: renew, option: "no"}
        later: "Washington may ask for an airfield."
        works:
          says: "You have not signed. You are much closer to Washington and further from Moscow."
          home: 6
          do:
            - shift: {affinity: [UZB, USA], by: 0.2, lasting: true}
            - shift: {affinity: [UZB, RUS], by: -0.2, lasting: true}
    leave: {answer: silence, says: "Let the treaty lapse quietly."}

  asked-renew-tbilisi:
    bookmark: who-renews
    seats: [GEO]
    meter: trust
    until: 1999-12-31
    opens: true
    if: "fact(alliance) and fact(allies)"
    place: Tbilisi
    speaker: {office: foreign minister, line: "Four bases. Nobody has asked them to sign."}
    title: "Five more years?"
    text: >-
      The treaty expires unless you sign again. In five years it has not returned Abkhazia or South Ossetia to you. Moscow offers
      cheap gas if you stay, and its four bases remain either way. Washington offers ten old helicopters.
    stake: "Peace with Russia, or a road to the West"
    answers:
      sign:
        title: "Sign, and take the gas"
        icon: pledge
        costs: {}
        days: 0
        order: {kind: renew, option: "yes"}
        later: "A settlement with Russia stays within reach."
        works:
          says: "You have signed. Gas is cheaper and Moscow friendlier. Your voters are angry."
          home: -8
          do:
            - pressure: {kind: price_discount, from: RUS, on: GEO, strength: 0.3}
            - shift: {affinity: [GEO, RUS], by: 0.15, lasting: true}
      date:
        title: "Sign, and ask a favour for it"
        icon: talk
        costs: {influence: 2}
        days: 0
        order: {kind: renew, option: "yes"}
        later: "Moscow is likelier to back you in the council."
        works:
          says: "You have signed, and Moscow owes you a large favour. Your voters are uneasy."
          home: -4
          do:
            - shift: {debt: [RUS, GEO], by: 0.35}
      silence:
        title: "Let the treaty lapse quietly"
        icon: talk
        costs: {}
        days: 0
        order: {kind: renew, option: "no"}
        later: "You lose your vote in the council."
        works:
          says: "You have not signed. Relations with Moscow are a little worse."
          home: 5
          do:
            - shift: {affinity: [GEO, RUS], by: -0.08, lasting: true}
      aloud:
        title: "Leave loudly, and take the helicopters"
        icon: talk
        costs: {influence: 1}
        days: 0
        order: {kind: renew, option: "no"}
        later: "A step towards NATO, and towards a quarrel with Russia."
        works:
          says: "You have not signed. Your army is stronger and Washington closer. Moscow has turned cold."
          home: 6
          do:
            - shift: {affinity: [GEO, USA], by: 0.15, lasting: true}
            - shift: {affinity: [GEO, RUS], by: -0.2, lasting: true}
            - shift: {readiness: GEO, by: 0.04}
    leave: {answer: silence, says: "Let the treaty lapse quietly."}

  asked-membership-guam:
    bookmark: who-renews
    seats: [UZB]
    meter: trust
    until: 1999-06-30
    opens: true
    place: Tashkent
    speaker: {office: foreign minister, of: UKR, line: "We have kept you the seat beside the host."}
    title: "An invitation to GUAM"
    text: >-
      Georgia, Ukraine, Azerbaijan and Moldova invite you into their group, GUAM. It has no army, no budget and no office. Joining
      would please Washington and annoy Moscow, which buys your cotton.
    stake: "Washington's smile, or Moscow's custom"
    answers:
      smile:
        title: "Apply to join"
        icon: pledge
        costs: {}
        days: 0
        order: {kind: membership, option: "apply"}
        later: "The four members vote on your application."
        works:
          says: "You have applied. You are closer to Washington and further from Moscow."
          do:
            - shift: {affinity: [UZB, USA], by: 0.08, lasting: true}
            - shift: {affinity: [UZB, RUS], by: -0.08, lasting: true}
      call:
        title: "Apply, but warn Moscow first"
        icon: talk
        costs: {influence: 2}
        days: 0
        order: {kind: membership, option: "apply"}
        later: "The four members vote on your application."
        works:
          says: "You have applied, and Washington is a little friendlier."
          do:
            - shift: {affinity: [UZB, USA], by: 0.05, lasting: true}
      cotton:
        title: "Decline, and tell Moscow so"
        icon: talk
        costs: {}
        days: 0
        order: {kind: membership, option: "stay"}
        later: "You stay outside GUAM."
        works:
          says: "You have declined. Moscow owes you a favour. Kyiv and Washington have cooled."
          do:
            - shift: {debt: [RUS, UZB], by: 0.15}
            - shift: {affinity: [UZB, UKR], by: -0.08, lasting: true}
            - shift: {affinity: [UZB, USA], by: -0.05, lasting: true}
    leave: {answer: smile, says: "Apply to join."}

  eleven-paths:
    bookmark: who-renews
    seats: [KGZ]
    meter: threat
    since: 1999-05-01
    until: 1999-07-31
    if: 'not fired(batken_1999)'
    opens: true
    place: Batken
    speaker: {office: commander, line: "In winter there are two. In August there are eleven."}
    title: "Eleven paths into Batken"
    text: >-
      Shepherds report armed men from the Islamic Movement of Uzbekistan on the passes from Tajikistan. Eleven paths lead into
      Batken, and you have boots for the guards of two. Tashkent offers its own border troops.
    stake: "How ready you are in August"
    answers:
      train:
        title: "Raise a mountain battalion"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Your army is much readier for a fight."
          narrative: "Kyrgyzstan raised a mountain battalion to guard the passes into Batken"
          do:
            - shift: {readiness: KGZ, by: 0.12}
      uzbek:
        title: "Let Uzbek guards help"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "Your forces are readier, and Tashkent is closer. The south fears that the guards will stay."
          narrative: "Kyrgyzstan let Uzbek border troops guard the passes into Batken"
          home: -5
          do:
            - shift: {readiness: KGZ, by: 0.06}
            - shift: {affinity: [KGZ, UZB], by: 0.08, lasting: true}
      wait:
        title: "Spend the money on pensions"
        icon: home
        costs: {treasury: -1}
        days: 0
        works:
          says: "Pensioners are grateful. Your army is less ready, and Tashkent calls you careless."
          narrative: "{leader} put pensions before the defence of the passes into Batken"
          home: 3
          do:
            - shift: {readiness: KGZ, by: -0.04}
            - shift: {grievance: [UZB, KGZ], by: 0.08}
    leave: {answer: wait, says: "Spend the money on pensions."}

  four-geologists:
    bookmark: who-renews
    seats: [KGZ]
    meter: threat
    at: 1999-08-24
    if: 'crisis_open(batken_1999)'
    place: Batken
    speaker: {office: envoy, flag: jp, title: "Ambassador from Tokyo", line: "They were looking for gold. They are geologists."}
    title: "Hostages in Batken"
    text: >-
      Fighters have crossed from Tajikistan and seized four Japanese geologists and one of your generals. They want money and free
      passage to Uzbekistan. Tashkent demands that you attack them instead.
    stake: "Five lives, and Tashkent's anger"
    answers:
      ransom:
        title: "Pay a ransom"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "The fighting has eased. Tashkent is furious that you have financed its enemies."
          narrative: "Kyrgyzstan infuriated Tashkent by ransoming the raiders' hostages"
          home: 2
          do:
            - intensify: {of: batken_1999, by: -0.2}
            - shift: {grievance: [UZB, KGZ], by: 0.2}
      fight:
        title: "Call up the hunters and reservists"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "1,200 men have joined the fighting. Tashkent owes you. The hostages' families blame you."
          narrative: "Kyrgyzstan refused a ransom and sent 1,200 hunters and reservists against the raiders"
          home: -4
          do:
            - enlist: {of: batken_1999, men: 1200}
            - shift: {debt: [UZB, KGZ], by: 0.15}
      pass:
        title: "Let them pass into Uzbekistan"
        icon: talk
        costs: {influence: 2}
        days: 0
        works:
          says: "The fighting in Batken is over. Uzbekistan is shaken and now treats you as an enemy."
          narrative: "Kyrgyzstan rid itself of the raiders by letting them through to Uzbekistan"
          do:
            - end_crisis: {of: batken_1999}
            - shift: {stability: UZB, by: -0.06}
            - shift: {affinity: [KGZ, UZB], by: -0.35, lasting: true}
            - shift: {grievance: [UZB, KGZ], by: 0.35}
            - shift: {grievance: [RUS, KGZ], by: 0.1}
    leave: {answer: fight, says: "Call up the hunters and reservists."}

  the-wrong-village:
    bookmark: who-renews
    seats: [KGZ]
    meter: threat
    since: 1999-09-01
    until: 1999-10-31
    if: 'crisis_open(batken_1999)'
    opens: true
    place: Batken
    speaker: {office: envoy, title: "Mayor of a mountain village", line: "We waved. We thought they were ours."}
    title: "Bombs on the wrong village"
    text: >-
      Uzbek aircraft hunting the fighters have bombed one of your villages and killed four people. Tashkent speaks of a technical
      fault and offers to go on flying. You have almost no air force of your own.
    stake: "Air support, or control of your own sky"
    answers:
      fly:
        title: "Let them keep flying"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The raid is losing force, and Tashkent owes you for your silence. The south is outraged."
          narrative: "{leader} let Uzbek aircraft go on flying after they had bombed a Kyrgyz village"
          home: -7
          do:
            - intensify: {of: batken_1999, by: -0.12}
            - shift: {debt: [UZB, KGZ], by: 0.15}
      protest:
        title: "Close your airspace"
        icon: law
        costs: {}
        days: 0
        works:
          says: "The protest is popular. Tashkent resents it."
          narrative: "Kyrgyzstan closed its airspace after Uzbek aircraft had bombed a village"
          home: 5
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.15}
    leave: {answer: protest, says: "Close your airspace."}

  they-were-given-a-lift:
    bookmark: who-renews
    seats: [KGZ]
    meter: trust
    since: 1999-11-01
    until: 2000-07-31
    if: 'fired(batken_1999) and not crisis_open(batken_1999)'
    presumes: "fact(alliance)"
    place: Dushanbe
    speaker: {office: minister, of: TJK, title: "Minister of Emergencies of Tajikistan"}
    title: "The raiders' winter quarters"
    text: >-
      The men who raided Batken are wintering in Tajikistan, in a valley that Dushanbe hardly governs. Tashkent wants you to join
      it in accusing the Tajik government. Dushanbe asks for patience and petrol.
    stake: "Which neighbour you side with"
    answers:
      accuse:
        title: "Accuse Dushanbe"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "You are closer to Tashkent. Dushanbe resents you, and the alliance is more divided."
          narrative: "Kyrgyzstan joined Uzbekistan in accusing Tajikistan of sheltering the raiders"
          home: 3
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
            - shift: {grievance: [TJK, KGZ], by: 0.2}
            - shift: {cohesion: CSTO, by: -0.03}
      help:
        title: "Send Dushanbe the petrol"
        icon: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: "Tajikistan is steadier and closer to you. Tashkent resents it."
          narrative: "Kyrgyzstan sent Tajikistan petrol to help it police the raiders' valley"
          do:
            - shift: {stability: TJK, by: 0.04}
            - shift: {affinity: [KGZ, TJK], by: 0.15, lasting: true}
            - shift: {grievance: [UZB, KGZ], by: 0.08}
    leave: {answer: accuse, says: "Accuse Dushanbe."}

  southern-shield:
    bookmark: who-renews
    seats: [KGZ, UZB]
    meter: trust
    since: 1999-11-01
    until: 2000-10-31
    if: fired(batken_1999) and member(me, CSTO) and in_alliance(me)
    presumes: "fact(alliance)"
    place: Osh
    speaker: {office: chief of staff, of: RUS, line: "The enemy is imaginary. The mud will be real."}
    title: "Southern Shield"
    text: >-
      After the raid on Batken, Moscow proposes a joint exercise in the Fergana Valley, with Russian radios and Russian
      commanders. The host pays for the fuel. Washington offers a smaller exercise and pays for everything.
    stake: "Whose army yours learns to fight beside"
    answers:
      host:
        title: "Host the alliance's exercise"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "You have called an exercise of 4,000 troops. Moscow owes you a favour."
          narrative: "{state} offered to host an allied exercise in the Fergana valley"
          do:
            - exercise: {organisation: CSTO, host: me, troops: 4000}
            - shift: {debt: [RUS, me], by: 0.15}
      west:
        title: "Train with the Americans"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your army is readier and Washington friendlier. Moscow resents it."
          narrative: "{state} chose to train with the Americans rather than with its allies"
          do:
            - shift: {readiness: me, by: 0.05}
            - shift: {affinity: [me, USA], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.1}
    leave: {answer: west, says: "Train with the Americans."}

  the-second-page:
    bookmark: who-renews
    seats: [KGZ, UZB, GEO]
    meter: trust
    since: 1999-11-01
    until: 2001-03-31
    if: >-
      member(me, CSTO) and in_force(CSTO) and fired(batken_1999) and not by_ballot(CSTO, use_of_force) and not
      troops_allowed(CSTO, revolt) and in_alliance(me)
    presumes: "fact(alliance)"
    place: Moscow
    speaker: {office: foreign minister}
    title: "One veto stops all help"
    text: >-
      Since the raid on Batken, members are asking how help could come faster. Any one of them can block the sending of troops.
      You can propose majority voting, which also ends your own veto, or that troops may be sent against a revolt at home.
    stake: "How the alliance decides on troops"
    answers:
      majority:
        title: "Propose majority voting"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your amendment is before the council. At home it is called a loss of sovereignty."
          narrative: "{leader} proposed that troops be sent by majority vote"
          home: -4
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {votes: {use_of_force: majority}}}
      revolts:
        title: "Propose troops against revolts"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your amendment is before the council. The opposition says that it is aimed at them."
          narrative: "{leader} proposed that allied troops be allowed against revolts"
          home: -3
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {in_case_of: {revolt: force}}}
      veto:
        title: "Defend the veto"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Your stand is popular. The alliance looks less credible."
          narrative: "{leader} defended each member's veto on troops"
          home: 2
          do:
            - shift: {credibility: CSTO, by: -0.03}
    leave: {answer: veto, says: "Defend the veto."}

  a-runway-at-kant:
    bookmark: who-renews
    seats: [KGZ]
    meter: trust
    since: 2000-03-01
    until: 2001-03-31
    if: member(KGZ, CSTO) and fired(batken_1999) and not base_open(kant) and in_alliance(me)
    place: Bishkek
    speaker: {office: ambassador, of: RUS}
    title: "A Russian airfield at Kant"
    text: >-
      Russia offers to station aircraft at Kant, near Bishkek, in case the raiders return. It will pay no rent. Uzbekistan does
      not want Russian aircraft so near the Fergana Valley, and Washington would prefer you unattached.
    stake: "A Russian base in your country"
    answers:
      open:
        title: "Give Russia the airfield"
        icon: pledge
        costs: {influence: 2}
        days: 0
        works:
          says: "The base at Kant is open. Moscow owes you a large favour. Tashkent resents it."
          narrative: "Kyrgyzstan gave Russia the airfield at Kant"
          do:
            - base: {base: kant, state: open}
            - shift: {debt: [RUS, KGZ], by: 0.35}
            - shift: {grievance: [UZB, KGZ], by: 0.15}
            - shift: {affinity: [KGZ, USA], by: -0.06, lasting: true}
      never:
        title: "Rule out a Russian base"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "There will be no base at Kant. Tashkent and Washington are closer; Moscow resents it."
          narrative: "{leader} ruled out a Russian base at Kant"
          do:
            - cancel: {event: kant_2003}
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.2}
      later:
        title: "Ask for time"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The airfield stays empty for now. Moscow is a little impatient."
          narrative: "{leader} put off Russia's request for the airfield at Kant"
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.05}
    leave: {answer: later, says: "Ask for time."}

  gas-for-water:
    bookmark: who-renews
    seats: [KGZ]
    meter: home
    since: 1999-10-01
    until: 2001-02-28
    if: 'month >= 10 or month <= 2'
    place: Tashkent
    speaker:
      office: minister
      of: UZB
      title: "Minister of Energy of Uzbekistan"
      line: "You owe us a winter. We shall take a summer."
    title: "Gas for water"
    text: >-
      Uzbekistan has cut your gas over unpaid bills. You can make electricity by emptying the Toktogul reservoir this winter, but
      then Uzbek and Kazakh cotton will have no water in summer.
    stake: "A warm winter, or two friendly neighbours"
    answers:
      dam:
        title: "Open the dam"
        icon: home
        costs: {}
        days: 0
        works:
          says: "Your people are warm and grateful. Tashkent and Astana resent you."
          narrative: "Kyrgyzstan, cut off from Uzbek gas, drained the reservoir that watered its neighbours' cotton"
          home: 5
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.2}
            - shift: {grievance: [KAZ, KGZ], by: 0.1}
      pay:
        title: "Pay the gas bill"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Relations with Tashkent are better, and Astana owes you for the water."
          narrative: "Kyrgyzstan paid its gas debt to Uzbekistan"
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.12, lasting: true}
            - shift: {debt: [KAZ, KGZ], by: 0.12}
    leave: {answer: dam, says: "Open the dam."}

  mines-without-a-map:
    bookmark: who-renews
    seats: [KGZ]
    meter: threat
    since: 2000-03-01
    until: 2001-03-31
    if: 'disputed(KGZ, UZB) and fired(batken_1999)'
    place: Batken
    speaker: {office: envoy, title: "Shepherd with one boot", line: "Nobody told the sheep, either."}
    title: "Mines without a map"
    text: >-
      Uzbekistan has mined the undefined border against raiders, and your shepherds are dying on the mines. Tashkent offers to
      clear them and fix the whole border if you grant it a road to Sokh, its enclave in Batken.
    stake: "A settled border, at the price of a road"
    answers:
      road:
        title: "Grant the road and fix the border"
        icon: pledge
        costs: {influence: 3}
        days: 0
        works:
          says: "The border dispute with Uzbekistan is settled. The south says that you have sold its land."
          narrative: "Kyrgyzstan settled its border with Uzbekistan by granting a road to the enclave of Sokh"
          home: -10
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [KGZ, UZB], by: 0.2, lasting: true}
            - shift: {stability: KGZ, by: -0.05}
      clear:
        title: "Clear the mines yourself"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "The south is grateful. Tashkent says that you have opened the way for its enemies."
          narrative: "Kyrgyzstan cleared the mines that Uzbekistan had laid on their border"
          home: 5
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.15}
      signs:
        title: "Put up warning signs"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Tashkent owes you for your silence. The south feels abandoned."
          narrative: "Kyrgyzstan put up with the Uzbek mines that were killing its shepherds"
          home: -4
          do:
            - shift: {debt: [UZB, KGZ], by: 0.1}
    leave: {answer: signs, says: "Put up warning signs."}

  half-a-glacier:
    bookmark: who-renews
    seats: [KGZ]
    meter: home
    since: 1999-08-01
    until: 2000-12-31
    if: 'disputed(KGZ, CHN)'
    peacetime: true
    place: Karakol
    speaker: {office: envoy, of: CHN, title: "Envoy from Peking", line: "It is only ice. We should like it in writing."}
    title: "A border with China"
    text: >-
      China offers to end an old border dispute if it gets a third of the contested land, most of it ice and wild sheep. It would
      add military aid. The opposition has discovered a deep love of that glacier.
    stake: "A quiet border and a second friend"
    answers:
      sign:
        title: "Sign the border treaty"
        icon: pledge
        costs: {influence: 1, treasury: -1}
        days: 0
        works:
          says: "The dispute with China is settled, and your army is better equipped. Protests have begun."
          narrative: "{leader} ceded a stretch of mountains to China to settle the border, which set off protests"
          home: -8
          do:
            - settle: {between: [KGZ, CHN]}
            - shift: {affinity: [KGZ, CHN], by: 0.15, lasting: true}
            - shift: {readiness: KGZ, by: 0.04}
      refuse:
        title: "Give up nothing"
        icon: home
        costs: {}
        days: 0
        works:
          says: "The refusal is popular. Relations with China are worse."
          narrative: "{leader} refused China any of the disputed mountains"
          home: 4
          do:
            - shift: {affinity: [KGZ, CHN], by: -0.15, lasting: true}
    leave: {answer: refuse, says: "Give up nothing."}

  biscuits-at-kordai:
    bookmark: who-renews
    seats: [KGZ]
    meter: trust
    since: 1999-05-01
    until: 2001-03-31
    peacetime: true
    place: Almaty
    speaker: {office: minister, of: KAZ, title: "Minister of Trade of Kazakhstan", line: "We are allies. Your biscuits are not."}
    title: "A tariff on your biscuits"
    text: >-
      You joined the World Trade Organization before your neighbours, and Kazakhstan has answered with a tariff of 200 per cent.
      It will relent if you cede four holiday resorts on Lake Issyk-Kul that it has long claimed.
    stake: "Kazakhstan's market, and its vote"
    answers:
      resorts:
        title: "Hand over the resorts"
        icon: talk
        costs: {influence: 1, treasury: -1}
        days: 0
        works:
          says: "Kazakhstan is closer and owes you a favour. Parliament is indignant."
          narrative: "Kyrgyzstan ceded four resorts on Issyk-Kul to end a Kazakh tariff"
          home: -5
          do:
            - shift: {affinity: [KGZ, KAZ], by: 0.1, lasting: true}
            - shift: {debt: [KAZ, KGZ], by: 0.2}
      refuse:
        title: "Keep the beaches"
        icon: home
        costs: {}
        days: 0
        works:
          says: "The refusal is popular. Kazakhstan's tariff stays and hurts your trade."
          narrative: "Kyrgyzstan endured a Kazakh tariff rather than cede its resorts on Issyk-Kul"
          home: 3
          do:
            - pressure: {kind: trade_ban, from: KAZ, on: KGZ, strength: 0.3}
            - shift: {grievance: [KAZ, KGZ], by: 0.1}
    leave: {answer: refuse, says: "Keep the beaches."}

  seven-hundred-in-a-cupboard:
    bookmark: who-renews
    seats: [KGZ]
    meter: home
    at: 2000-10-12
    place: Jalal-Abad
    speaker: {office: envoy, title: "Headmistress with a key", line: "I was looking for chalk."}
    title: "Ballots in a cupboard"
    text: >-
      Two weeks before the election, a headmistress looking for chalk has found 700 ballots already marked for you. Western
      observers want an inquiry. Moscow's observers have already drafted their praise.
    stake: "Your officials, or your reputation"
    answers:
      inquiry:
        title: "Dismiss the governor"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "Voters and Washington respect you more. Your officials are less loyal, and the state is shakier."
          narrative: "{leader} dismissed a governor after forged ballots had been found"
          home: 7
          do:
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
            - shift: {stability: KGZ, by: -0.04}
      governor:
        title: "Transfer the headmistress"
        icon: home
        costs: {}
        days: 0
        works:
          says: "You owe Moscow for its praise. Washington has cooled, and so have the voters."
          narrative: "the Kyrgyz government hushed up the discovery of forged ballots"
          home: -5
          do:
            - shift: {debt: [KGZ, RUS], by: 0.1}
            - shift: {debt: [RUS, KGZ], by: -0.1}
            - shift: {affinity: [KGZ, USA], by: -0.1, lasting: true}
            - shift: {stability: KGZ, by: 0.03}
    leave: {answer: governor, says: "Transfer the headmistress."}

  the-country-knits:
    bookmark: who-renews
    seats: [KGZ]
    meter: home
    since: 1999-09-01
    until: 1999-12-31
    if: 'fired(batken_1999)'
    peacetime: true
    minor: true
    place: Bishkek
    speaker: {office: minister, title: "Woman who reads the news", line: "He stood on a glacier, in galoshes. We showed it."}
    title: "The country knits"
    text: >-
      Television has shown your soldiers on the passes, some in galoshes and one in his mother's scarf. Since then the whole
      country has been knitting. Nine tons of socks are waiting in Bishkek.
    stake: "Nine tons of goodwill"
    answers:
      fly:
        title: "Fly the socks south"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "Every soldier has eleven pairs, and your government is more popular."
          narrative: "Kyrgyzstan flew nine tons of home-knitted socks to its soldiers on the passes"
          home: 5
      knit:
        title: "Knit a pair on television"
        icon: home
        costs: {influence: 1}
        days: 0
        works:
          says: "They are of different lengths. People like you for it."
          narrative: "{leader} joined a national campaign to knit socks for the soldiers"
          home: 3
    leave: {answer: knit, says: "Knit a pair on television."}

  he-still-rings-at-nine:
    bookmark: who-renews
    seats: [KGZ, UZB, GEO]
    meter: trust
    since: 1999-10-01
    until: 2001-03-31
    if: >-
      in_force(CSTO) and not member(me, CSTO) and status(me, CSTO) != "applicant" and status(me, CSTO) != "signatory" and
      left_alliance(me)
    presumes: "fact(alliance)"
    place: Moscow
    speaker: {office: commander, of: RUS, title: "Duty officer of the alliance", line: "Testing the line. How do you hear me?"}
    title: "The door is still open"
    text: >-
      The alliance's duty officer still rings every evening to test the line; nobody has told him that you left. Now Moscow rings
      too. Since you left you pay full price for spare parts. It suggests that you apply again.
    stake: "Returning to the alliance"
    answers:
      apply:
        title: "Apply to rejoin"
        icon: pledge
        costs: {influence: 1}
        days: 0
        order: {kind: membership, option: "apply"}
        works:
          says: "You have applied. Moscow is friendlier and Washington cooler. At home it looks like defeat."
          home: -6
          do:
            - shift: {affinity: [me, RUS], by: 0.12, lasting: true}
            - shift: {affinity: [me, USA], by: -0.1, lasting: true}
      west:
        title: "Buy Western equipment instead"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "You depend less on Russia and are closer to Washington."
          narrative: "{state}, now outside the alliance, began to buy Western equipment"
          do:
            - shift: {dependence: [me, RUS], by: -0.08, lasting: true}
            - shift: {affinity: [me, USA], by: 0.1, lasting: true}
            - shift: {readiness: me, by: 0.03}
      out:
        title: "Stay out and make do"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Your army is short of spare parts and less ready."
          narrative: "{state} ignored Moscow's hints that it should rejoin the alliance"
          do:
            - shift: {readiness: me, by: -0.05}
    leave: {answer: out, says: "Stay out and make do."}

  six-bombs-in-february:
    bookmark: who-renews
    seats: [UZB]
    meter: home
    until: 1999-07-31
    if: 'fired(tashkent_1999)'
    place: Tashkent
    speaker: {office: minister, title: "Head of your security"}
    title: "After the February bombs"
    text: >-
      Six car bombs in Tashkent nearly killed you. Your security service wants to arrest thousands of devout Muslims. Washington
      warns that mass arrests will cost you its friendship and send young men to the rebels.
    stake: "Order now, or fewer enemies later"
    answers:
      sweep:
        title: "Order mass arrests"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The country is quiet and resentful. Washington has cooled; Moscow approves."
          narrative: "Uzbekistan answered the bombings with mass arrests of devout Muslims"
          home: -6
          do:
            - shift: {stability: UZB, by: 0.05}
            - shift: {affinity: [UZB, USA], by: -0.1, lasting: true}
            - shift: {affinity: [UZB, RUS], by: 0.05, lasting: true}
      trial:
        title: "Try only the suspects"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "People and Washington respect your restraint. Your grip on the country is looser."
          narrative: "{leader} refused mass arrests after the bombings, and tried only the suspects"
          home: 5
          do:
            - shift: {stability: UZB, by: -0.03}
            - shift: {affinity: [UZB, USA], by: 0.08, lasting: true}
    leave: {answer: sweep, says: "Order mass arrests."}

  the-general-next-door:
    bookmark: who-renews
    seats: [UZB]
    meter: threat
    since: 1999-06-01
    until: 2001-03-31
    if: 'fired(taliban_1998)'
    place: Termez
    speaker: {office: armed, title: "General on the other bank", line: "They are at my gate. Then they are at yours."}
    title: "The Taliban at the bridge"
    text: >-
      The Taliban hold the far end of the bridge at Termez and shelter your Islamist rebels. Russia and Iran ask you to help arm
      their Afghan opponents. The Taliban offer a quiet border if you stay out.
    stake: "A common front, or a separate peace"
    answers:
      arm:
        title: "Arm the Northern Alliance"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "The Taliban are more tied down and more hostile. Moscow and Dushanbe are closer."
          narrative: "Uzbekistan began to arm the Taliban's Afghan opponents"
          do:
            - shift: {engaged: AFG, by: 0.15}
            - shift: {affinity: [UZB, AFG], by: -0.1, lasting: true}
            - shift: {affinity: [UZB, RUS], by: 0.1, lasting: true}
            - shift: {affinity: [UZB, TJK], by: 0.1, lasting: true}
      deal:
        title: "Talk to the Taliban"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The Taliban are less hostile. Moscow and Dushanbe feel betrayed."
          narrative: "Uzbekistan opened talks with the Taliban"
          do:
            - shift: {affinity: [UZB, AFG], by: 0.25, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.12}
            - shift: {grievance: [TJK, UZB], by: 0.12}
    leave: {answer: deal, says: "Talk to the Taliban."}

  he-has-your-number:
    bookmark: who-renews
    seats: [UZB]
    meter: threat
    at: 1999-09-09
    if: 'crisis_open(batken_1999)'
    place: Batken
    speaker: {office: minister, of: KGZ, title: "Minister of Defence in Bishkek"}
    title: "Your rebels are in Batken"
    text: >-
      Uzbek Islamists hold villages in Kyrgyzstan and want to march on to you. Bishkek's army is struggling and asks for help.
      Your air force would rather bomb their camps in Tajikistan, without asking Dushanbe.
    stake: "Helping a neighbour, or acting alone"
    answers:
      troops:
        title: "Send troops under Kyrgyz command"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "1,500 of your soldiers have joined the defence. Bishkek is closer and owes you."
          narrative: "Uzbekistan placed 1,500 soldiers under Kyrgyz command against the raiders"
          do:
            - enlist: {of: batken_1999, men: 1500}
            - shift: {debt: [KGZ, UZB], by: 0.3}
            - shift: {affinity: [UZB, KGZ], by: 0.12, lasting: true}
      bomb:
        title: "Bomb the camps in Tajikistan"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "The raid is losing force. Dushanbe is outraged, and Moscow resents it."
          narrative: "Uzbekistan bombed the raiders' camps in Tajikistan without asking Dushanbe"
          home: 4
          do:
            - intensify: {of: batken_1999, by: -0.2}
            - shift: {affinity: [UZB, TJK], by: -0.2, lasting: true}
            - shift: {grievance: [TJK, UZB], by: 0.25}
            - shift: {grievance: [RUS, UZB], by: 0.1}
      seal:
        title: "Seal your own border"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The closed border hurts Kyrgyz trade. Bishkek resents being left alone."
          narrative: "Uzbekistan sealed its border and left Kyrgyzstan to face the raiders alone"
          home: 2
          do:
            - pressure: {kind: trade_ban, from: UZB, on: KGZ, strength: 0.3}
            - shift: {grievance: [KGZ, UZB], by: 0.15}
    leave: {answer: seal, says: "Seal your own border."}

  a-border-drawn-with-a-plough:
    bookmark: who-renews
    seats: [UZB]
    meter: threat
    since: 1999-10-01
    until: 2000-10-31
    if: 'fired(batken_1999) and disputed(KGZ, UZB)'
    place: Andijan
    speaker: {office: minister, of: KGZ, title: "Governor of Osh"}
    title: "Mines along the border"
    text: >-
      Your generals want to mine the mountain borders before the raiders return. Nobody has agreed where those borders run, so
      some mines would lie in Kyrgyz and Tajik pastures. Joint patrols would be slower and dearer.
    stake: "Your safety, at your neighbours' expense"
    answers:
      mines:
        title: "Lay the mines"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your country is more secure. Both neighbours resent you deeply."
          narrative: "Uzbekistan mined its unmarked mountain borders"
          do:
            - shift: {stability: UZB, by: 0.04}
            - shift: {grievance: [KGZ, UZB], by: 0.2}
            - shift: {grievance: [TJK, UZB], by: 0.2}
      patrols:
        title: "Pay for joint patrols"
        icon: talk
        costs: {influence: 1, treasury: 1}
        days: 0
        works:
          says: "Bishkek and Dushanbe are closer, and a border treaty with Kyrgyzstan is now possible."
          narrative: "Uzbekistan paid for joint patrols of its borders instead of mining them"
          do:
            - shift: {affinity: [UZB, KGZ], by: 0.12, lasting: true}
            - shift: {affinity: [UZB, TJK], by: 0.1, lasting: true}
            - shift: {engaged: UZB, by: 0.04}
    leave: {answer: mines, says: "Lay the mines."}

  an-island-in-their-mountains:
    bookmark: who-renews
    seats: [UZB]
    meter: trust
    since: 2000-06-01
    until: 2001-03-31
    if: 'disputed(KGZ, UZB)'
    place: Batken
    speaker: {office: commander, line: "We are surrounded by a friendly country. And by others."}
    title: "A road to Sokh"
    text: >-
      Your enclave of Sokh lies wholly inside Kyrgyzstan, and you want a road to it. Bishkek will trade land for one and fix the
      whole border, but only if you chose joint patrols over mines. You could also turn off its gas.
    stake: "A settled border, or a frightened neighbour"
    answers:
      swap:
        title: "Trade good land for the road"
        icon: pledge
        costs: {influence: 2, treasury: 1}
        days: 0
        if: answered(a-border-drawn-with-a-plough, patrols)
        works:
          says: "The border dispute with Kyrgyzstan is settled. Your farmers resent the lost land."
          narrative: "Uzbekistan settled its border with Kyrgyzstan by trading land for a road to Sokh"
          home: -6
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [UZB, KGZ], by: 0.2, lasting: true}
      gas:
        title: "Turn off Kyrgyzstan's gas"
        icon: money
        costs: {treasury: -1}
        days: 0
        works:
          says: "Kyrgyzstan is without your gas. It resents you and moves closer to Moscow."
          narrative: "Uzbekistan cut off Kyrgyzstan's gas to extract a road to its enclave of Sokh"
          home: 3
          do:
            - pressure: {kind: gas_cut, from: UZB, on: KGZ, strength: 0.6}
            - shift: {grievance: [KGZ, UZB], by: 0.2}
            - shift: {affinity: [KGZ, RUS], by: 0.08, lasting: true}
      drop:
        title: "Drop the demand"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Bishkek owes you a favour. The people of Sokh feel forgotten."
          narrative: "Uzbekistan dropped its demand for a road to its enclave of Sokh"
          home: -3
          do:
            - shift: {debt: [KGZ, UZB], by: 0.1}
    leave: {answer: drop, says: "Drop the demand."}

  a-colonel-takes-the-waters:
    bookmark: who-renews
    seats: [UZB]
    meter: trust
    since: 1999-05-01
    until: 2001-03-31
    if: 'disputed(TJK, UZB) and fired(khujand_1998)'
    place: Samarkand
    speaker: {office: ambassador, of: TJK, line: "He took our north for a week. He is said to have a cough."}
    title: "A Tajik colonel in hiding"
    text: >-
      A rebel colonel raided northern Tajikistan last year and then vanished in your direction. Officially you have never heard of
      him. Dushanbe offers to settle all its quarrels with you if you hand him over and reopen the railway.
    stake: "A hold on Tajikistan, or peace with it"
    answers:
      hand:
        title: "Hand him over"
        icon: pledge
        costs: {influence: 3}
        days: 0
        works:
          says: "The dispute with Tajikistan is settled. Your security service feels betrayed."
          narrative: "Uzbekistan made peace with Tajikistan by handing over a rebel colonel"
          home: -5
          do:
            - settle: {between: [TJK, UZB]}
            - shift: {affinity: [UZB, TJK], by: 0.25, lasting: true}
            - shift: {stability: UZB, by: -0.04}
      keep:
        title: "Keep him in reserve"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Tajikistan is less stable, resents you, and moves closer to Moscow."
          narrative: "Uzbekistan went on sheltering a rebel Tajik colonel"
          do:
            - shift: {stability: TJK, by: -0.03}
            - shift: {grievance: [TJK, UZB], by: 0.15}
            - shift: {affinity: [TJK, RUS], by: 0.06, lasting: true}
    leave: {answer: keep, says: "Keep him in reserve."}

  almaty-is-cold:
    bookmark: who-renews
    seats: [UZB]
    meter: trust
    since: 1999-11-01
    until: 2001-02-28
    if: 'month >= 11 or month <= 2'
    place: Almaty
    speaker: {office: minister of energy, of: KAZ, line: "We shall pay. We only need to be warm enough to count."}
    title: "Kazakhstan has not paid"
    text: >-
      Southern Kazakhstan runs on your gas and has not paid since summer. It is twenty below in Almaty. Your treasury wants the
      valve shut. Astana asks for credit until spring, as one regional leader to another.
    stake: "Money now, or a friend in the region"
    answers:
      shut:
        title: "Shut the valve until they pay"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "You have cut the gas. Kazakhstan resents it."
          narrative: "Uzbekistan cut off southern Kazakhstan's gas in midwinter"
          do:
            - pressure: {kind: gas_cut, from: UZB, on: KAZ, strength: 0.4}
            - shift: {grievance: [KAZ, UZB], by: 0.15}
      credit:
        title: "Give credit until spring"
        icon: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: "Kazakhstan is closer and owes you a favour."
          narrative: "Uzbekistan supplied Kazakhstan with gas on credit until spring"
          do:
            - shift: {affinity: [UZB, KAZ], by: 0.1, lasting: true}
            - shift: {debt: [KAZ, UZB], by: 0.25}
    leave: {answer: shut, says: "Shut the valve until they pay."}

  a-guest-with-spare-parts:
    bookmark: who-renews
    seats: [UZB]
    meter: trust
    at: 2000-05-18
    if: 'fired(putin_2000)'
    place: Tashkent
    speaker: {office: ambassador, of: RUS, line: "He will not mention the treaty. He will mention rotors."}
    title: "Russia's new president calls"
    text: >-
      Russia's new president has made Tashkent one of his first visits. He offers helicopters and ammunition at Russian prices. He
      wants joint air defence in return, and no American soldiers on your soil.
    stake: "Moscow's arms, or Washington's interest"
    answers:
      accept:
        title: "Accept his terms"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "Your army is stronger, and Moscow much closer. You have ruled out an American base."
          narrative: "{leader} ruled out an American base in return for cheap Russian arms"
          do:
            - shift: {readiness: UZB, by: 0.08}
            - shift: {affinity: [UZB, RUS], by: 0.2, lasting: true}
            - shift: {affinity: [UZB, USA], by: -0.1, lasting: true}
            - base: {base: k2, state: close}
            - cancel: {event: us_bases_uzbekistan_2001}
      buy:
        title: "Pay full price, without conditions"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Your army is stronger, and you have promised nothing."
          narrative: "Uzbekistan paid full price for Russian arms, to avoid Moscow's conditions"
          do:
            - shift: {readiness: UZB, by: 0.07}
      decline:
        title: "Give him dinner and nothing else"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Moscow resents the refusal. Washington is friendlier."
          narrative: "{leader} turned down Russia's offer of arms and joint air defence"
          do:
            - shift: {grievance: [RUS, UZB], by: 0.12}
            - shift: {affinity: [UZB, USA], by: 0.06, lasting: true}
    leave: {answer: decline, says: "Give him dinner and nothing else."}

  a-man-with-a-tape-measure:
    bookmark: who-renews
    seats: [UZB]
    meter: trust
    since: 2000-07-01
    until: 2001-03-31
    if: 'not base_open(k2) and affinity(UZB, USA) > 0'
    place: Tashkent
    speaker:
      office: envoy
      of: USA
      title: "Man with a tape measure"
      line: "Just out of interest. How long is it when it rains?"
    title: "Americans at Khanabad"
    text: >-
      An American in shorts is measuring your runway at Khanabad. Washington wants to watch Afghanistan from there, and will pay
      and train your troops. Moscow regards any American base in Central Asia as a hostile act.
    stake: "The first American base in Central Asia"
    answers:
      open:
        title: "Lease the airfield"
        icon: pledge
        costs: {influence: 2, treasury: -2}
        days: 0
        works:
          says: "The American base is open, and your army is readier. Relations with Moscow are much worse."
          narrative: "Uzbekistan leased the airfield at Khanabad to the United States"
          do:
            - base: {base: k2, state: open}
            - shift: {affinity: [UZB, USA], by: 0.2, lasting: true}
            - shift: {readiness: UZB, by: 0.05}
            - shift: {affinity: [UZB, RUS], by: -0.2, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.15}
      refuse:
        title: "Refuse, and tell Moscow"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Moscow owes you a favour. Washington has cooled."
          narrative: "Uzbekistan refused the United States the airfield at Khanabad"
          do:
            - shift: {debt: [RUS, UZB], by: 0.2}
            - shift: {affinity: [UZB, USA], by: -0.08, lasting: true}
    leave: {answer: refuse, says: "Refuse, and tell Moscow."}

  the-best-school-in-samarkand:
    bookmark: who-renews
    seats: [UZB]
    meter: home
    since: 1999-06-01
    until: 2000-12-31
    peacetime: true
    place: Samarkand
    speaker: {office: ambassador, of: TUR, line: "They win your physics olympiads. Is that the charge?"}
    title: "The Turkish schools"
    text: >-
      Turkey shelters your best-known opponent and refuses to extradite him. Your security service wants to close the Turkish
      schools in reply. They are the best in the country, and your ministers' children attend them.
    stake: "A friend outside Moscow's circle"
    answers:
      close:
        title: "Close the schools"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Your grip is firmer. Relations with Turkey are much worse, and parents are angry."
          narrative: "Uzbekistan closed its Turkish schools because Ankara sheltered an opposition leader"
          home: -3
          do:
            - shift: {affinity: [UZB, TUR], by: -0.2, lasting: true}
            - shift: {stability: UZB, by: 0.03}
      keep:
        title: "Keep them, and ask for army training"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "Turkey is closer, and your army better trained. Moscow resents it."
          narrative: "Uzbekistan overlooked Turkey's shelter of an opposition leader, and asked it to train the army"
          do:
            - shift: {affinity: [UZB, TUR], by: 0.12, lasting: true}
            - shift: {readiness: UZB, by: 0.04}
            - shift: {grievance: [RUS, UZB], by: 0.06}
    leave: {answer: close, says: "Close the schools."}

  the-cabinet-plays-tennis:
    bookmark: who-renews
    seats: [UZB]
    meter: home
    since: 1999-06-01
    until: 2001-03-31
    peacetime: true
    minor: true
    place: Tashkent
    speaker:
      office: minister
      title: "Minister of Agriculture, in shorts"
      line: "I have a backhand. I no longer have any wheat."
    title: "The cabinet plays tennis"
    text: >-
      You play tennis, so the whole government does. Every governor has built a floodlit court, in some towns next to a school
      without a roof. The newspapers may not mention it, but everybody does.
    stake: "What people say at the bazaar"
    answers:
      roofs:
        title: "Pay for the school roofs"
        icon: money
        costs: {treasury: 1}
        days: 0
        works:
          says: "The schools have roofs, and your government is more popular."
          narrative: "{leader} paid to roof the schools that governors had neglected for tennis courts"
          home: 5
      children:
        title: "Open the courts to schoolchildren"
        icon: home
        costs: {influence: 1}
        days: 0
        works:
          says: "Parents are pleased. Governors now lose to twelve-year-olds."
          narrative: "{leader} opened the governors' tennis courts to schoolchildren"
          home: 3
    leave: {answer: children, says: "Open the courts to schoolchildren."}

  a-mistake-over-omalo:
    bookmark: who-renews
    seats: [GEO]
    meter: threat
    at: 1999-08-11
    place: Omalo
    speaker: {office: envoy, title: "Shepherd from Omalo", line: "If it was not there, who pays for the cheese?"}
    title: "Russian bombs near Omalo"
    text: >-
      Russian aircraft on their way to Dagestan have dropped mines on a Georgian village. Moscow first denied it and now offers a
      quiet apology. Parliament wants you to take the fragments to Washington.
    stake: "A favour in Moscow, or sympathy in the West"
    answers:
      quiet:
        title: "Accept the apology"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Moscow owes you a favour. At home you look weak."
          narrative: "Georgia accepted a quiet apology after Russian aircraft had mined one of its villages"
          home: -4
          do:
            - shift: {debt: [RUS, GEO], by: 0.15}
            - shift: {affinity: [GEO, RUS], by: 0.05, lasting: true}
      protest:
        title: "Make it an international case"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "Washington is friendlier, and so are your voters. Moscow resents it."
          narrative: "Georgia protested abroad after Russian aircraft had mined one of its villages"
          home: 4
          do:
            - shift: {affinity: [GEO, USA], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, GEO], by: 0.12}
    leave: {answer: quiet, says: "Accept the apology."}

  seven-thousand-guests:
    bookmark: who-renews
    seats: [GEO]
    meter: threat
    since: 1999-10-01
    until: 2000-09-30
    if: 'fired(chechnya_1999)'
    place: Pankisi
    speaker: {office: envoy, title: "Head of a village school", line: "We had forty pupils. Some of the new ones shave."}
    title: "Chechens in the Pankisi Gorge"
    text: >-
      Seven thousand Chechen refugees have crossed into the Pankisi Gorge, with some hundreds of fighters among them. Moscow
      demands that you clear the gorge. Your police have not dared to enter it for months.
    stake: "Whether Russia has a reason to cross the border"
    answers:
      clear:
        title: "Send in the army"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Relations with Moscow are much better. Part of your army is tied down in the gorge."
          narrative: "Georgia sent its army against Chechen fighters in the Pankisi Gorge"
          home: -3
          do:
            - shift: {affinity: [GEO, RUS], by: 0.15, lasting: true}
            - shift: {engaged: GEO, by: 0.08}
      monitors:
        title: "Invite Western border monitors"
        icon: talk
        costs: {influence: 2}
        days: 0
        works:
          says: "Washington is closer, and Moscow is less ready to use force, though it resents the witnesses."
          narrative: "Georgia invited Western monitors to its Chechen border"
          do:
            - shift: {affinity: [GEO, USA], by: 0.08, lasting: true}
            - shift: {boldness: RUS, by: -0.06}
            - shift: {grievance: [RUS, GEO], by: 0.05}
      deny:
        title: "Deny that there are any fighters"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Moscow's anger is growing, and your country is less stable."
          narrative: "Georgia denied that there were Chechen fighters in the Pankisi Gorge"
          do:
            - shift: {grievance: [RUS, GEO], by: 0.2}
            - shift: {stability: GEO, by: -0.03}
    leave: {answer: deny, says: "Deny that there are any fighters."}

  one-road-please:
    bookmark: who-renews
    seats: [GEO]
    meter: trust
    at: 1999-11-06
    if: 'fired(chechnya_1999) and base_open(georgian-bases)'
    place: Kazbegi
    speaker: {office: ambassador, of: RUS, line: "Only through. We would wipe our boots."}
    title: "Moscow asks for a road"
    text: >-
      Russia wants to attack Chechnya from the south, using its bases in Georgia and one of your mountain roads. It offers cheap
      gas and a new attitude to Abkhazia. The Chechens would treat you as an enemy.
    stake: "Russia's friendship, at the price of its war"
    answers:
      road:
        title: "Open the road"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "Moscow is much closer, and gas is cheaper. Georgia is less stable, and Washington has cooled."
          narrative: "Georgia opened a road for Russia's attack on Chechnya"
          home: -7
          do:
            - shift: {affinity: [GEO, RUS], by: 0.3, lasting: true}
            - pressure: {kind: price_discount, from: RUS, on: GEO, strength: 0.3}
            - shift: {stability: GEO, by: -0.06}
            - shift: {affinity: [GEO, USA], by: -0.1, lasting: true}
      refuse:
        title: "Refuse"
        icon: law
        costs: {}
        days: 0
        works:
          says: "The refusal is popular, and Washington approves. Moscow will not forget it."
          narrative: "Georgia refused Russia a road into Chechnya"
          home: 5
          do:
            - shift: {grievance: [RUS, GEO], by: 0.2}
            - shift: {affinity: [GEO, USA], by: 0.06, lasting: true}
    leave: {answer: refuse, says: "Refuse."}

  walnuts-at-vaziani:
    bookmark: who-renews
    seats: [GEO]
    meter: trust
    since: 1999-12-01
    until: 2000-10-31
    if: 'base_open(georgian-bases)'
    opens: true
    place: Vaziani
    speaker: {office: commander, of: RUS, line: "We are leaving. These bear fruit in ten years."}
    title: "Four Russian bases"
    text: >-
      At the Istanbul summit Russia agreed to negotiate on its four bases in Georgia. You can insist that all of them close now,
      and Moscow says that you will pay for it in gas. It offers to write off your debts for a long lease.
    stake: "Russian troops on your soil"
    answers:
      close:
        title: "Close all four now"
        icon: law
        costs: {influence: 3, treasury: 1}
        days: 0
        works:
          says: "The bases are closed. Moscow has cut your gas, and relations are much worse."
          narrative: "Georgia closed all four Russian bases, and Moscow cut off its gas"
          home: 9
          do:
            - base: {base: georgian-bases, state: close}
            - pressure: {kind: gas_cut, from: RUS, on: GEO, strength: 0.5}
            - shift: {affinity: [GEO, RUS], by: -0.2, lasting: true}
            - shift: {affinity: [GEO, USA], by: 0.1, lasting: true}
      lease:
        title: "Grant a long lease"
        icon: pledge
        costs: {influence: 1, treasury: -3}
        days: 0
        works:
          says: "The bases stay for good, and Moscow is much closer. Your voters are furious."
          narrative: "Georgia granted Russia a long lease on its four bases"
          home: -10
          do:
            - cancel: {event: georgian_bases_close_2007}
            - shift: {affinity: [GEO, RUS], by: 0.25, lasting: true}
            - shift: {debt: [RUS, GEO], by: 0.2}
      talks:
        title: "Let the talks take years"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The bases stay for now. Washington is disappointed, and so are your voters."
          narrative: "Georgia let the talks on Russia's bases drag on"
          home: -2
          do:
            - shift: {affinity: [GEO, USA], by: -0.05, lasting: true}
    leave: {answer: talks, says: "Let the talks take years."}

  pipe-past-the-spring:
    bookmark: who-renews
    seats: [GEO]
    meter: trust
    since: 1999-10-01
    until: 2000-12-31
    place: Tbilisi
    speaker: {office: envoy, of: USA, title: "Envoy from Washington", line: "It is signed. Now we need somewhere to put it."}
    title: "A pipeline around Russia"
    text: >-
      Washington, Baku and Ankara want to pipe Caspian oil through Georgia to the Mediterranean, avoiding Russia. You would earn
      fees and powerful friends. Moscow asks you to refuse, and Armenia fears being left out.
    stake: "A Western stake in your survival"
    answers:
      sign:
        title: "Sign for the pipeline"
        icon: pledge
        costs: {treasury: -2}
        days: 0
        works:
          says: "You are closer to Washington and Baku and depend less on Russia, which resents it."
          narrative: "Georgia signed up to an oil pipeline from Baku that would bypass Russia"
          do:
            - shift: {affinity: [GEO, USA], by: 0.12, lasting: true}
            - shift: {affinity: [GEO, AZE], by: 0.12, lasting: true}
            - shift: {dependence: [GEO, RUS], by: -0.08, lasting: true}
            - shift: {grievance: [RUS, GEO], by: 0.15}
      refuse:
        title: "Refuse the route"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "Moscow and Yerevan are closer. Washington has turned away."
          narrative: "Georgia, at Moscow's request, turned down an oil pipeline from Baku"
          do:
            - shift: {affinity: [GEO, RUS], by: 0.15, lasting: true}
            - shift: {affinity: [GEO, ARM], by: 0.1, lasting: true}
            - shift: {affinity: [GEO, USA], by: -0.15, lasting: true}
    leave: {answer: sign, says: "Sign for the pipeline."}

  a-knock-in-five-years:
    bookmark: who-renews
    seats: [GEO]
    meter: trust
    since: 2001-01-01
    until: 2001-03-31
    if: 'not member(GEO, CSTO) and not member(GEO, NATO) and status(GEO, NATO) != "applicant"'
    place: Tbilisi
    speaker: {office: envoy, flag: be, title: "Envoy from Brussels"}
    title: "Knocking on NATO's door"
    text: >-
      You told a newspaper that Georgia would knock on NATO's door in 2005. Parliament asks why not now. NATO will not consider a
      country with Russian bases or an open dispute over its land. Moscow would take even an application as a threat.
    stake: "A guarantee, or a quarrel without one"
    answers:
      apply:
        title: "Apply now"
        icon: pledge
        costs: {influence: 2}
        days: 0
        if: 'not base_open(georgian-bases) and not disputed(RUS, GEO)'
        order: {kind: membership, option: "apply", organisation: NATO}
        works:
          says: "You have applied to NATO. Relations with Moscow are much worse."
          home: 6
          do:
            - shift: {affinity: [GEO, RUS], by: -0.2, lasting: true}
            - shift: {grievance: [RUS, GEO], by: 0.15}
      reform:
        title: "Reform the army first"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Your army is readier, and Washington is closer."
          narrative: "Georgia began to reform its army with NATO in view"
          do:
            - shift: {readiness: GEO, by: 0.08}
            - shift: {affinity: [GEO, USA], by: 0.1, lasting: true}
      neutral:
        title: "Speak of neutrality instead"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Moscow is friendlier. Washington and your voters are disappointed."
          narrative: "{leader} began to speak of Georgian neutrality"
          home: -4
          do:
            - shift: {affinity: [GEO, RUS], by: 0.12, lasting: true}
            - shift: {affinity: [GEO, USA], by: -0.08, lasting: true}
    leave: {answer: neutral, says: "Speak of neutrality instead."}

  half-a-million-stamps:
    bookmark: who-renews
    seats: [GEO]
    meter: home
    since: 2000-11-01
    until: 2001-03-31
    if: 'affinity(GEO, RUS) < 0.2'
    place: Moscow
    speaker:
      office: minister
      of: RUS
      title: "Head of the visa office"
      line: "It is not against you. The form is the same for all. Nearly."
    title: "Visas for Georgians"
    text: >-
      Half a million Georgians work in Russia and send home more than you collect in taxes. Moscow will require visas of them,
      though not of Abkhazians, unless you accept Russian guards on the Chechen border.
    stake: "Your people's income, or your own border"
    answers:
      guards:
        title: "Accept joint border posts"
        icon: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: "Moscow is closer, and you depend on it more. The opposition calls it surrender."
          narrative: "Georgia accepted Russian guards on its Chechen border to spare its migrants visas"
          home: -6
          do:
            - shift: {affinity: [GEO, RUS], by: 0.15, lasting: true}
            - shift: {dependence: [GEO, RUS], by: 0.06, lasting: true}
      visas:
        title: "Refuse, and bear the visas"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Russia's restrictions are hurting your economy. Washington sympathises."
          narrative: "Georgia refused Russian border guards, and Russia imposed visas"
          home: 2
          do:
            - pressure: {kind: trade_ban, from: RUS, on: GEO, strength: 0.4}
            - shift: {affinity: [GEO, USA], by: 0.05, lasting: true}
    leave: {answer: visas, says: "Refuse, and bear the visas."}

  light-from-seven-to-nine:
    bookmark: who-renews
    seats: [GEO]
    meter: home
    since: 1999-11-01
    until: 2001-02-28
    if: 'month >= 11 or month <= 2'
    place: Tbilisi
    speaker: {office: minister of energy, line: "They have sent bills. People are beside themselves."}
    title: "Light from seven to nine"
    text: >-
      Tbilisi has electricity for two hours a day, and you owe Russia for last winter's gas. A Russian company will forgive the
      debt in return for your gas network. The American owners of the grid want you to make people pay their bills.
    stake: "Who owns your winter"
    answers:
      sell:
        title: "Hand over the gas network"
        icon: money
        costs: {treasury: -1}
        days: 0
        works:
          says: "Gas is cheaper, and people are grateful. You depend much more on Russia."
          narrative: "Georgia handed its gas network to a Russian company to clear its debt"
          home: 5
          do:
            - pressure: {kind: price_discount, from: RUS, on: GEO, strength: 0.3}
            - shift: {dependence: [GEO, RUS], by: 0.12, lasting: true}
            - shift: {affinity: [GEO, USA], by: -0.05, lasting: true}
      bills:
        title: "Make everybody pay"
        icon: law
        costs: {}
        days: 0
        works:
          says: "You depend less on Russia, and Washington approves. People are burning tyres in the streets."
          narrative: "Georgia made its people pay their energy bills, which set off riots"
          home: -7
          do:
            - shift: {dependence: [GEO, RUS], by: -0.06, lasting: true}
            - shift: {affinity: [GEO, USA], by: 0.06, lasting: true}
    leave: {answer: bills, says: "Make everybody pay."}

  the-lord-of-the-harbour:
    bookmark: who-renews
    seats: [GEO]
    meter: home
    since: 1999-05-01
    until: 2001-03-31
    peacetime: true
    place: Batumi
    speaker: {office: envoy, title: "The lord of the harbour", line: "I would visit you. I have heard about your roads."}
    title: "The lord of Batumi"
    text: >-
      The ruler of Adjara keeps Batumi's customs revenue, a private army and forty dogs. He is on good terms with Moscow. He
      offers you his region's votes if you leave him alone. Your treasury needs his customs.
    stake: "Revenue, or quiet"
    answers:
      customs:
        title: "Take over the customs"
        icon: law
        costs: {influence: 2, treasury: -3}
        days: 0
        works:
          says: "The treasury is fuller. The country is less stable, and Moscow resents the blow to its friend."
          narrative: "{leader} took Batumi's customs away from the ruler of Adjara"
          home: 3
          do:
            - shift: {stability: GEO, by: -0.05}
            - shift: {grievance: [RUS, GEO], by: 0.1}
      deal:
        title: "Leave him alone"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The country is steadier. Voters see that the law stops at Batumi."
          narrative: "{leader} left the ruler of Adjara alone in return for its votes"
          home: -4
          do:
            - shift: {stability: GEO, by: 0.04}
    leave: {answer: deal, says: "Leave him alone."}

  a-legion-that-is-not-there:
    bookmark: who-renews
    seats: [GEO]
    meter: threat
    since: 1999-05-01
    until: 2000-10-31
    if: 'disputed(RUS, GEO)'
    place: Zugdidi
    speaker: {office: armed, title: "Commander of a legion", line: "We do not exist. We need batteries."}
    title: "Partisans across the Inguri"
    text: >-
      Georgian partisans are mining roads in Abkhazia and have killed Russian peacekeepers. You tell the United Nations that you
      do not know them, but your interior ministry pays them. Moscow will not discuss Abkhazia until they stop.
    stake: "Whether a settlement is possible"
    answers:
      disband:
        title: "Disband them"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Moscow is friendlier, and a settlement is now possible. The refugees feel abandoned."
          narrative: "Georgia disbanded its partisans in Abkhazia"
          home: -5
          do:
            - shift: {affinity: [GEO, RUS], by: 0.12, lasting: true}
            - shift: {boldness: GEO, by: -0.1}
      pay:
        title: "Go on not knowing them"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The refugees are with you. Moscow's anger grows, and your own hawks are bolder."
          narrative: "Georgia went on secretly paying partisans in Abkhazia"
          home: 3
          do:
            - shift: {grievance: [RUS, GEO], by: 0.15}
            - shift: {boldness: GEO, by: 0.1}
    leave: {answer: pay, says: "Go on not knowing them."}

  eight-sentences:
    bookmark: who-renews
    seats: [GEO]
    meter: threat
    since: 2000-11-01
    until: 2001-03-31
    if: 'disputed(RUS, GEO)'
    opens: true
    place: Sukhumi
    speaker: {office: ambassador, of: RUS}
    title: "A plan for Abkhazia"
    text: >-
      A UN envoy proposes that Abkhazia be a self-governing state within Georgia. It needs Moscow to press the Abkhaz. Moscow will
      consider it only if you have disbanded the partisans, and its answer depends on your relations.
    stake: "Ending the dispute that leads to war"
    answers:
      offer:
        title: "Offer a federation"
        icon: pledge
        costs: {influence: 3}
        days: 14
        chance: judged
        if: answered(a-legion-that-is-not-there, disband)
        works:
          says: "The dispute with Russia is settled. Nationalists say that you have given Abkhazia away."
          narrative: "{leader} settled with Russia by offering Abkhazia a federation"
          home: -10
          do:
            - settle: {between: [RUS, GEO]}
            - shift: {affinity: [GEO, RUS], by: 0.35, lasting: true}
        fails:
          says: "The dispute remains open, and nationalists know what you offered."
          narrative: "{leader} offered Abkhazia a federation, in vain"
          home: -6
          do:
            - shift: {affinity: [GEO, RUS], by: 0.04, lasting: true}
      army:
        title: "Build an army to retake it"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Your army is readier and your government bolder. Moscow resents it."
          narrative: "Georgia began to build an army to retake Abkhazia"
          home: 4
          do:
            - shift: {readiness: GEO, by: 0.1}
            - shift: {boldness: GEO, by: 0.15}
            - shift: {grievance: [RUS, GEO], by: 0.12}
      wait:
        title: "Send the plan to a commission"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "The dispute stays frozen. Washington is disappointed."
          narrative: "Georgia shelved a United Nations plan for Abkhazia"
          do:
            - shift: {affinity: [GEO, USA], by: -0.05, lasting: true}
    leave: {answer: wait, says: "Send the plan to a commission."}

  ankara-mends-your-runway:
    bookmark: who-renews
    seats: [GEO]
    meter: trust
    since: 2000-01-01
    until: 2001-03-31
    peacetime: true
    place: Tbilisi
    speaker: {office: ambassador, of: TUR, line: "It had grass on it. And two cows, from the Soviet Union."}
    title: "Turkey offers a runway"
    text: >-
      Hay has been made on your airfield at Marneuli for eight years. Turkey will rebuild it for nothing if its own aircraft may
      land there. Armenia, a short flight away, asks you to refuse.
    stake: "Turkey's help, or Armenia's trust"
    answers:
      accept:
        title: "Accept the offer"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "Your forces are readier and Turkey is closer. Yerevan and Moscow resent it."
          narrative: "Georgia let Turkey rebuild and use the airfield at Marneuli"
          do:
            - shift: {readiness: GEO, by: 0.06}
            - shift: {affinity: [GEO, TUR], by: 0.15, lasting: true}
            - shift: {grievance: [ARM, GEO], by: 0.15}
            - shift: {grievance: [RUS, GEO], by: 0.08}
      refuse:
        title: "Keep the hay"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Armenia is closer and owes you a favour. Turkey has cooled."
          narrative: "Georgia, at Armenia's request, refused Turkey the airfield at Marneuli"
          do:
            - shift: {affinity: [GEO, ARM], by: 0.1, lasting: true}
            - shift: {debt: [ARM, GEO], by: 0.2}
            - shift: {affinity: [GEO, TUR], by: -0.08, lasting: true}
    leave: {answer: accept, says: "Accept the offer."}

  seven-dollars:
    bookmark: who-renews
    seats: [GEO]
    meter: home
    since: 1999-05-01
    until: 2001-03-31
    peacetime: true
    minor: true
    place: Tbilisi
    speaker:
      office: envoy
      title: "Retired conductor of an orchestra"
      line: "It was paid in March. It was the one for November."
    title: "Seven dollars a month"
    text: >-
      Six hundred pensioners are sitting on the tramlines in Tbilisi. They are owed five months' pension, at seven dollars a
      month. No policeman dares to move them: each has recognised a former teacher.
    stake: "The patience of the old"
    answers:
      pay:
        title: "Pay the arrears"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "The pensions are paid, and your government is more popular."
          narrative: "Georgia paid its pension arrears after pensioners had blocked Tbilisi's trams"
          home: 7
      sit:
        title: "Go and sit with them"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "They scolded you for two hours and think a little better of you."
          narrative: "{leader} went to sit with unpaid pensioners on Tbilisi's tramlines"
          home: 3
    leave: {answer: sit, says: "Go and sit with them."}
