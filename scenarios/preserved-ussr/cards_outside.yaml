# yaml-language-server: $schema=../scenario.schema.json
# Cards of Ukraine and Armenia, which have Union garrisons and no vote on them.

cards:

  fleet-oath:
    bookmark: the-union-that-stayed
    seats: [UKR]
    opens: true
    meter: threat
    if: "commands(UNI, black-sea-fleet)"
    presumes: "fact(gas-debt) and fact(presidency)"
    place: Sevastopol
    picture: harbour
    speaker: {office: commander}
    title: "Two oaths on one deck"
    text: >-
      The Black Sea Fleet lies in your harbours and obeys the Kremlin. A third of its officers would swear to Ukraine for a
      regular wage. Sevastopol would take it badly.
    stake: "A navy or a quiet Crimea"
    answers:
      pay:
        title: "Start paying the fleet"
        icon: money
        costs: {treasury: 3}
        works:
          says: "In nine months the fleet will obey you. Crimea and Russia are angry."
          narrative: "Ukraine began to pay the Black Sea Fleet, in order to win its loyalty"
          do:
            - garrison: {id: black-sea-fleet, payer: UKR}
            - shift: {variable: crimean-unrest, by: 0.15}
            - shift: {grievance: [RUS, UKR], by: 0.15}
            - shift: {legitimacy: UKR, by: 0.05}
      rent:
        title: "Set its rent against your gas bill"
        icon: talk
        works:
          says: "Your gas debt falls. Lviv calls it an occupation by lease."
          narrative: "Ukraine set the Black Sea Fleet's rent against its gas debt"
          do:
            - shift: {variable: gas-debt, by: -0.15}
            - shift: {legitimacy: UKR, by: -0.03}
    leave:
      says: "Each ship flies the flag that its captain prefers."

  crimean-autonomy:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    rate: 0.06
    meter: home
    if: "variable(crimean-unrest) > 0.35 and not flag(crimea-lost) and not crisis_open(crimean-rising)"
    place: Sevastopol
    speaker: {office: minister}
    title: "Crimea sets its clocks"
    text: >-
      Crimea's parliament has moved to Moscow time and wants a treaty of its own with Moscow. It also needs your water, your
      electricity and your tourists.
    stake: "The peninsula"
    answers:
      autonomy:
        title: "Grant a wider autonomy"
        icon: law
        costs: {influence: 2}
        works:
          says: "Crimea calms down. Your patriots do the opposite."
          narrative: "{leader} calmed Crimea with a wider autonomy"
          do:
            - shift: {variable: crimean-unrest, by: -0.2}
            - shift: {legitimacy: UKR, by: -0.04}
      dismiss:
        title: "Dissolve its parliament"
        icon: arms
        chance: 0.55
        days: 20
        works:
          says: "The deputies go home, and the clocks go back."
          narrative: "{leader} dissolved Crimea's separatist parliament"
          do:
            - shift: {variable: crimean-unrest, by: -0.25}
            - shift: {legitimacy: UKR, by: 0.04}
        fails:
          says: "The police in Simferopol refuse the order."
          narrative: "Crimea's police refused an order from Kyiv to dissolve its parliament"
          do:
            - shift: {variable: crimean-unrest, by: 0.2}
            - shift: {grievance: [RUS, UKR], by: 0.15}
    leave:
      says: "Crimea stays an hour ahead."
      do: [{shift: {variable: crimean-unrest, by: 0.05}}]
    again:
      - text: >-
          Crimea's parliament has written itself a constitution in which Ukraine is mentioned once, and has set the clocks forward
          again. Its budget still comes from Kyiv.

  gas-arrears:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    rate: 0.12
    if: "variable(gas-debt) > 0.4 and not member(UKR, USS)"
    presumes: "fact(ukrainian-crimea)"
    place: capital
    speaker: {office: minister of energy}
    title: "The gas bill"
    text: >-
      The neighbours that stayed with Moscow pay a third of what you do for the same gas. Your debt is growing, and Moscow has
      mentioned the winter.
    stake: "Heat in January"
    answers:
      pay:
        title: "Pay in cash"
        icon: money
        costs: {treasury: 4}
        works:
          says: "Much of the debt is paid."
          narrative: "Ukraine paid off much of its gas debt in cash"
          do: [{shift: {variable: gas-debt, by: -0.25}}]
      tariff:
        title: "Double household tariffs"
        icon: home
        works:
          says: "The debt falls, and so does your popularity."
          narrative: "{leader} doubled household tariffs to pay Ukraine's gas debt"
          do:
            - shift: {variable: gas-debt, by: -0.25}
            - shift: {legitimacy: UKR, by: -0.07}
      shares:
        title: "Pay with shares in the pipeline"
        icon: pledge
        works:
          says: "The debt falls. You depend more on Russia, and Crimea feels closer to it."
          narrative: "Ukraine paid for Russian gas with shares in its pipeline"
          do:
            - shift: {variable: gas-debt, by: -0.3}
            - shift: {dependence: [UKR, RUS], by: 0.1, lasting: true}
            - shift: {variable: crimean-unrest, by: 0.12}
    leave:
      says: "The debt grows."
      do: [{shift: {variable: gas-debt, by: 0.04}}]
    again:
      - text: >-
          Moscow's gas company has sent the bill by lorry, in forty boxes. It would take cash, or a share of the pipeline. Your
          households pay less for gas than for bottled water.
      - text: >-
          An arbitrator in Stockholm has added up your gas debt, and bailiffs have attached a Ukrainian aircraft in Brussels. The
          president's is the next to land there.

  donbas-miners:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    rate: 0.02
    since: 1993-01-01
    meter: home
    if: "present(UNI) and not member(UKR, USS)"
    place: Donetsk
    picture: square
    speaker: {office: minister}
    title: "Helmets on the pavement"
    text: >-
      The miners of Donetsk have marched to Kyiv. Across the border, their cousins' pits still have Union orders. They want wages,
      or a referendum on joining.
    stake: "The east's patience"
    answers:
      wages:
        title: "Find the wages"
        icon: money
        costs: {treasury: 3}
        works:
          says: "The miners go home, and stop talking about the Union."
          narrative: "{leader} paid the miners who had marched from Donetsk to demand wages or the Union"
          do:
            - shift: {stability: UKR, by: 0.05}
            - shift: {opinion: [UKR, USS], by: -0.05}
      trade:
        title: "Ask the Union for free trade"
        icon: talk
        costs: {influence: 1}
        works:
          says: "The pits have orders again, and you depend more on Russia."
          narrative: "{leader} answered a march of Donetsk miners by obtaining free trade with the Union"
          do:
            - shift: {stability: UKR, by: 0.05}
            - shift: {dependence: [UKR, RUS], by: 0.08, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.02}
            - shift: {variable: gas-debt, by: -0.05}
    leave:
      says: "The helmets go on banging."
      do:
        - shift: {stability: UKR, by: -0.05}
        - shift: {variable: crimean-unrest, by: 0.05}
    again:
      - text: >-
          The miners of Luhansk have sat down on the Moscow line, unpaid since spring. They have worked out what a shift earns
          forty kilometres to the east, inside the Union.

  rocket-factory:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1994-01-01
    rate: 0.08
    if: "present(UNI) and commands(UNI, rocket-forces)"
    presumes: "fact(gas-debt)"
    place: capital
    picture: steppe
    speaker: {office: minister}
    title: "The Union's missiles are yours"
    text: >-
      Only the engineers of Dnipropetrovsk can service the Union's heaviest missiles. The Kremlin needs them every year.
      Washington would pay them to build something else.
    stake: "Your one lever in Moscow"
    answers:
      service:
        title: "Service them in exchange for gas"
        icon: money
        works:
          says: "Your gas debt falls. Washington is cooler."
          narrative: "Ukraine agreed to service the Union's missiles in exchange for gas"
          do:
            - shift: {variable: gas-debt, by: -0.2}
            - shift: {affinity: [UKR, USA], by: -0.1}
      convert:
        title: "Build satellite launchers for America"
        icon: talk
        costs: {treasury: -2}
        works:
          says: "Dollars come in. The Union pays to train its own engineers."
          narrative: "Ukraine turned its missile factory over to American satellite launchers"
          do:
            - shift: {affinity: [UKR, USA], by: 0.15, lasting: true}
            - shift: {spending: union, by: 10}
            - shift: {grievance: [RUS, UKR], by: 0.1}
    leave:
      says: "The factory makes trolleybuses."

  tatars-return:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1993-06-01
    meter: home
    rate: 0.08
    if: "not flag(crimea-lost)"
    place: Sevastopol
    speaker: {office: envoy}
    title: "The Crimean Tatars come home"
    text: >-
      A quarter of a million deportees and their children have come from Uzbekistan, and live in huts beside their old villages.
      No one in Crimea wants Moscow less.
    stake: "Allies on the peninsula"
    answers:
      land:
        title: "Give them land and seats"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "Ukraine has a party in Crimea now."
          narrative: "Ukraine gave land and seats to the returning Crimean Tatars"
          do:
            - shift: {variable: crimean-unrest, by: -0.2}
            - shift: {affinity: [UKR, TUR], by: 0.1}
      union:
        title: "Make the Union pay for 1944"
        icon: talk
        if: "present(UNI)"
        costs: {influence: 2}
        works:
          says: "The Union pays for some houses. Russia resents the reminder."
          narrative: "Ukraine made the Union pay for housing the returning Crimean Tatars"
          do:
            - shift: {balance: union, by: -150}
            - shift: {variable: crimean-unrest, by: -0.1}
            - shift: {grievance: [RUS, UKR], by: 0.1}
    leave:
      says: "The huts stay."

  chornobyl-roof:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1996-01-01
    rate: 0.08
    presumes: "fact(gas-debt)"
    place: capital
    picture: blocks
    speaker: {office: minister of energy}
    title: "Whose reactor was it?"
    text: >-
      The shelter at Chornobyl is cracking. Moscow built the reactor and ran it, and says that it stands abroad. Europe will pay
      for a new roof if you close the other units.
    stake: "A roof, and more gas to buy"
    answers:
      europe:
        title: "Close the plant for Europe's money"
        icon: law
        works:
          says: "The West is pleased. You burn more gas."
          narrative: "Ukraine closed the Chornobyl plant in return for European money"
          do:
            - shift: {affinity: [UKR, USA], by: 0.12, lasting: true}
            - shift: {legitimacy: UKR, by: 0.04}
            - shift: {variable: gas-debt, by: 0.12}
      moscow:
        title: "Set the cost against your gas debt"
        icon: talk
        costs: {influence: 3}
        chance: 0.5
        days: 60
        works:
          says: "Moscow's accountants give way, and your debt falls."
          narrative: "Moscow agreed to set the cost of Chornobyl against Ukraine's gas debt"
          do: [{shift: {variable: gas-debt, by: -0.25}}]
        fails:
          says: "Moscow sends a bill for the helicopters."
          narrative: "Moscow refused to set the cost of Chornobyl against Ukraine's gas debt"
          do: [{shift: {grievance: [UKR, RUS], by: 0.15}}]
    leave:
      says: "The rain gets in."
      do: [{shift: {legitimacy: UKR, by: -0.02}}]

  reverse-flow:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2003-01-01
    rate: 0.08
    if: "not member(UKR, USS)"
    place: capital
    speaker: {office: minister of energy}
    title: "Gas from the wrong direction"
    text: >-
      Your engineers can make the pipe from Slovakia run backwards. The molecules would still be Siberian, but the invoice would
      not.
    stake: "Freedom from the valve"
    answers:
      build:
        title: "Build the compressors"
        icon: money
        costs: {influence: 1, treasury: 4}
        works:
          says: "You depend much less on Russia, which is annoyed."
          narrative: "Ukraine began to import gas through Slovakia"
          do:
            - shift: {dependence: [UKR, RUS], by: -0.2, lasting: true}
            - shift: {variable: gas-debt, by: -0.3}
            - shift: {grievance: [RUS, UKR], by: 0.1}
      threaten:
        title: "Only show Moscow the drawings"
        icon: talk
        costs: {influence: 2}
        works:
          says: "You get a discount, for now."
          narrative: "Ukraine won a discount from Russia by threatening to import gas through Slovakia"
          do: [{shift: {variable: gas-debt, by: -0.15}}]
    leave:
      says: "The drawings are filed."

  second-thoughts:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    since: 1998-01-01
    rate: 0.03
    if: "present(UNI) and status(UKR, USS) == 'outside' and variable(gas-debt) > 0.3 and chosen(warheads) == 'disarm'"
    presumes: "fact(ukrainian-crimea)"
    place: capital
    picture: office
    speaker: {office: foreign minister}
    title: "The Union is still there"
    text: >-
      You were told that it would not last five years. Its offer of association is still open: cheap gas, and a chair by the wall.
    stake: "Independence or cheap gas"
    answers:
      associate:
        title: "Take the chair by the wall"
        icon: pledge
        works:
          says: "You are an associate of the Union, and your gas debt is cancelled. Lviv is on strike."
          narrative: "Ukraine agreed to associate with the Union after all, and its gas debt was cancelled"
          do:
            - observer: {organisation: USS, state: UKR}
            - set: {variable: gas-debt, to: 0}
            - shift: {variable: crimean-unrest, by: -0.2}
            - shift: {opinion: [RUS, USS], by: 0.08}
            - shift: {legitimacy: UKR, by: -0.08}
      never:
        title: "Rule it out in a speech"
        icon: home
        costs: {influence: 1}
        works:
          says: "Kyiv applauds. Crimea does not."
          narrative: "{leader} ruled out any association of Ukraine with the Union"
          do:
            - shift: {legitimacy: UKR, by: 0.05}
            - shift: {variable: crimean-unrest, by: 0.1}
    leave:
      says: "You neither accept nor refuse."
    again:
      - text: >-
          The factory directors have brought you a petition and a gas bill. The chair by the wall has been kept for you in Moscow,
          and somebody has been seen dusting it.

  the-square:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    since: 2000-01-01
    rate: 0.04
    meter: home
    if: "present(UNI) and status(UKR, USS) == 'observer'"
    presumes: "fact(ukrainian-crimea)"
    place: capital
    speaker: {office: minister}
    title: "Tents on the square"
    text: >-
      Students who have never lived in the Union are camping in Kyiv against the association. They have worked out what the cheap
      gas costs.
    stake: "The association"
    answers:
      end:
        title: "End the association"
        icon: law
        costs: {influence: 2}
        works:
          says: "The square celebrates. The gas debt returns, and Crimea is restless."
          narrative: "{leader} yielded to students camped in Kyiv and ended the association with the Union"
          do:
            - lapse: {organisation: USS, state: UKR}
            - shift: {legitimacy: UKR, by: 0.1}
            - shift: {variable: gas-debt, by: 0.35}
            - shift: {variable: crimean-unrest, by: 0.2}
            - shift: {opinion: [RUS, USS], by: -0.06}
      heat:
        title: "Cut heating bills and wait"
        icon: money
        costs: {treasury: 2}
        works:
          says: "The parents call the students home."
          narrative: "{leader} outlasted student protests against the Union by cutting heating bills"
          do: [{shift: {stability: UKR, by: 0.04}}]
    leave:
      says: "The tents stay until spring."
      do: [{shift: {legitimacy: UKR, by: -0.04}}]
    again:
      - text: >-
          The tents are back, with a field kitchen and a piano. The students have read the annexes to the association, which is
          more than your ministers did.

  own-warheads:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    rate: 0.06
    meter: threat
    if: "chosen(warheads) == 'keep' and commands(UKR, ukrainian-rockets) and garrison_troops(ukrainian-rockets) > 0"
    place: capital
    picture: steppe
    speaker: {office: chief of staff}
    title: "Warheads do not keep"
    text: >-
      The warheads need servicing every few years, and the plant that does it is in the Urals. Building your own would cost more
      than the schools. Washington's offer stands.
    stake: "The deterrent"
    answers:
      plant:
        title: "Pay for their upkeep"
        icon: arms
        costs: {treasury: 4}
        works:
          says: "The deterrent works. The gas goes unpaid."
          narrative: "Ukraine built its own plant to maintain its nuclear warheads"
          do:
            - shift: {variable: gas-debt, by: 0.12}
            - shift: {legitimacy: UKR, by: 0.03}
      sell:
        title: "Give them up after all"
        icon: money
        costs: {treasury: -3}
        works:
          says: "The warheads leave, and the West lends again."
          narrative: "Ukraine gave up its nuclear warheads after all"
          do:
            - garrison: {id: ukrainian-rockets, troops: 0}
            - shift: {affinity: [UKR, USA], by: 0.4, lasting: true}
            - set: {flag: western-loans, to: true}
            - shift: {variable: gas-debt, by: -0.2}
    leave:
      says: "The storage bunkers grow warm."
      do: [{shift: {legitimacy: UKR, by: -0.03}}]
    again:
      - text: >-
          The tritium in a third of the warheads has decayed past its date. Your physicists can renew it, for the price of a
          winter's gas. The American ambassador has asked to call.


  seventh-army:
    bookmark: the-union-that-stayed
    seats: [ARM]
    opens: true
    meter: threat
    if: "commands(UNI, yerevan-army)"
    presumes: "fact(presidency) and fact(armenian-karabakh)"
    place: capital
    picture: column
    speaker: {office: commander}
    title: "The depots of the 7th Army"
    text: >-
      You did not sign the Union treaty, and a Union army is still in your barracks. It is last on Moscow's payroll. Its
      quartermasters are open to offers.
    stake: "Arms for Karabakh"
    answers:
      buy:
        title: "Buy what falls off the lorries"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "Karabakh has artillery. The Kremlin has the serial numbers."
          narrative: "Armenia bought artillery for Karabakh from the Union's unpaid quartermasters"
          do:
            - shift: {variable: karabakh-defences, by: 0.15}
            - shift: {grievance: [UNI, ARM], by: 0.2}
            - shift: {opinion: [AZE, USS], by: -0.03}
      pay:
        title: "Pay the whole army"
        icon: money
        costs: {treasury: 3}
        works:
          says: "In nine months the 7th Army will obey you."
          narrative: "Armenia began to pay the Union's 7th Army, in order to win its loyalty"
          do:
            - garrison: {id: yerevan-army, payer: ARM}
            - shift: {legitimacy: ARM, by: -0.02}
    leave:
      says: "Baku's buyers call on the 4th Army."
      do: [{shift: {variable: karabakh-defences, by: -0.05}}]

  dark-winter:
    bookmark: the-union-that-stayed
    seats: [ARM]
    rate: 0.2
    since: 1992-11-01
    meter: home
    if: "not flag(railway-open)"
    presumes: "member(AZE, USS)"
    place: capital
    picture: blocks
    speaker: {office: minister of energy}
    title: "One hour of electricity"
    text: >-
      Your gas came through Azerbaijan, a republic of the Union, which has shut it off. Yerevan is burning its park benches. The
      reactor at Metsamor has been closed since the earthquake.
    stake: "Getting through the winter"
    answers:
      reactor:
        title: "Restart the reactor with Russian fuel"
        icon: money
        costs: {treasury: 2}
        works:
          says: "The lights come on, and you depend more on Russia."
          narrative: "Armenia, cut off from gas by Azerbaijan, restarted its reactor with Russian fuel"
          do:
            - shift: {legitimacy: ARM, by: 0.06}
            - shift: {dependence: [ARM, RUS], by: 0.1, lasting: true}
      iran:
        title: "Build a bridge to Iran"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Lorries bring kerosene over the Araks. Washington frowns."
          narrative: "Armenia, cut off from gas by Azerbaijan, built a bridge to Iran"
          do:
            - shift: {legitimacy: ARM, by: 0.03}
            - shift: {affinity: [ARM, IRN], by: 0.15, lasting: true}
            - shift: {affinity: [ARM, USA], by: -0.1}
    leave:
      says: "Those who can leave do so."
      do: [{shift: {legitimacy: ARM, by: -0.05}}]

  diaspora-telethon:
    bookmark: the-union-that-stayed
    seats: [ARM]
    once: false
    since: 1993-06-01
    rate: 0.025
    if: "not flag(karabakh-lost)"
    place: capital
    speaker: {office: envoy}
    title: "A telethon in Los Angeles"
    text: >-
      The diaspora has raised more in a night than Moscow lends you in a year. It would like a road to Karabakh with its name on.
      Your teachers would like wages.
    stake: "Karabakh or Armenia"
    answers:
      road:
        title: "Build the road"
        icon: arms
        works:
          says: "Karabakh is easier to defend. Baku protests in Moscow."
          narrative: "Armenia built a road to Karabakh with the diaspora's money"
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {grievance: [AZE, ARM], by: 0.08}
      schools:
        title: "Pay the teachers"
        icon: home
        works:
          says: "Fewer of them emigrate. The donors are offended."
          narrative: "Armenia spent the diaspora's money on teachers instead of a road to Karabakh"
          do:
            - shift: {legitimacy: ARM, by: 0.05}
            - shift: {variable: karabakh-defences, by: -0.03}
    leave:
      says: "The money builds a cathedral."
    again:
      - text: >-
          A casino owner in Nevada has left Armenia a fortune. His executors favour a second road to Karabakh, over the northern
          pass. The schools of Gyumri have no glass in their windows.
      - text: >-
          Marseille and Los Angeles have competed to give the most, and you have won. The donors want a road that they can
          photograph. A third of your teachers now drive taxis.

  baku-at-the-door:
    bookmark: the-union-that-stayed
    seats: [ARM]
    once: false
    since: 1994-01-01
    rate: 0.03
    if: "member(ARM, CSTO) and member(AZE, USS) and not member(AZE, CSTO)"
    presumes: "fact(alliance) and fact(russian-ally)"
    place: capital
    speaker: {office: foreign minister}
    title: "Baku has read Article 4"
    text: >-
      Azerbaijan argues that a republic of the Union can hardly be kept out of the Union's alliance. In Moscow, several ministries
      agree.
    stake: "Whose alliance it is"
    again:
      - text: >-
          An Azerbaijani colonel has been seen at the treaty's staff, measuring an office. Moscow says that nothing has been
          decided, in the tone that it uses when something has.
    answers:
      lobby:
        title: "Remind Moscow of Baku's Turkish friends"
        icon: talk
        costs: {influence: 2, treasury: 1}
        works:
          says: "Russia and Azerbaijan draw apart."
          narrative: "Armenia lobbied in Moscow to keep Azerbaijan out of the security treaty"
          do:
            - shift: {affinity: [AZE, RUS], by: -0.12, lasting: true}
            - shift: {opinion: [AZE, USS], by: -0.04}
      loyal:
        title: "Promise Russia your vote"
        icon: pledge
        promise: {to: RUS, give: support, months: 24}
        works:
          says: "Russia values you more, and has your word."
          narrative: "{leader}, fearing Azerbaijan's entry into the security treaty, promised Russia Armenia's vote"
          do: [{shift: {affinity: [ARM, RUS], by: 0.08, lasting: true}}]
    leave:
      says: "Azerbaijan's envoy stays in Moscow."
      do: [{shift: {affinity: [AZE, RUS], by: 0.08}}]

  border-guards:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1993-01-01
    meter: threat
    rate: 0.08
    if: "member(ARM, CSTO)"
    presumes: "fact(armenian-karabakh) and fact(russian-ally)"
    place: capital
    speaker: {office: commander}
    title: "The fence on the Araks"
    text: >-
      Moscow's border guards still watch your frontier with Turkey. They will stay if you pay half. Your own men are all needed in
      the east.
    stake: "Men for Karabakh, or your own border"
    answers:
      stay:
        title: "Keep Moscow's guards"
        icon: pledge
        costs: {treasury: 1}
        works:
          says: "Your men go east, and you depend more on Russia."
          narrative: "Armenia paid to keep Moscow's guards on its Turkish border"
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {dependence: [ARM, RUS], by: 0.08, lasting: true}
      own:
        title: "Guard it yourself"
        icon: home
        costs: {treasury: 2}
        works:
          says: "Your flag stands opposite Ararat. The east is thinner."
          narrative: "Armenia took over its Turkish border from Moscow's guards"
          do:
            - shift: {legitimacy: ARM, by: 0.06}
            - shift: {variable: karabakh-defences, by: -0.05}
    leave:
      says: "The guards stay, unpaid."

  union-invites-yerevan:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1997-01-01
    rate: 0.08
    if: "present(UNI) and member(AZE, USS) and not flag(railway-open) and not at_war(AZE, ARM)"
    place: capital
    speaker: {office: ambassador}
    title: "The Union's freight"
    text: >-
      The Kremlin could label your imports as supplies for Union installations, which Azerbaijan is bound to let through. In
      return it wants your power stations.
    stake: "A way round the blockade"
    answers:
      accept:
        title: "Hand over the power stations"
        icon: pledge
        works:
          says: "A little freight gets through. Baku is furious with the Union."
          narrative: "Armenia gave the Union its power stations in return for a breach in Azerbaijan's blockade"
          do:
            - shift: {stability: ARM, by: 0.06}
            - shift: {dependence: [ARM, RUS], by: 0.12, lasting: true}
            - shift: {opinion: [AZE, USS], by: -0.08}
            - shift: {revenue: union, by: 5}
      georgia:
        title: "Mend the road through Georgia"
        icon: money
        costs: {treasury: 3}
        works:
          says: "It is slow and dear, and your own."
          narrative: "Armenia repaired the road through Georgia to get round the blockade"
          do:
            - shift: {stability: ARM, by: 0.03}
            - shift: {affinity: [ARM, GEO], by: 0.15, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.05, lasting: true}
    leave:
      says: "The wagons wait at the border."

  oil-buys-drones:
    bookmark: the-union-that-stayed
    seats: [ARM]
    once: false
    rate: 0.07
    meter: threat
    if: "variable(oil-price) == 1 and disputed(ARM, AZE) and not flag(karabakh-lost)"
    presumes: "fact(russian-ally)"
    place: capital
    speaker: {office: chief of staff}
    title: "Baku's defence budget"
    text: >-
      With oil so dear, Azerbaijan spends more on its army than you spend on everything. Much of it goes to factories in Russia,
      your ally.
    stake: "The next war"
    answers:
      arm:
        title: "Buy what you can"
        icon: arms
        costs: {treasury: 4}
        works:
          says: "Karabakh's defences are stronger. Pensions are frozen."
          narrative: "Armenia froze its pensions to keep up with Azerbaijan's rearmament"
          do:
            - shift: {variable: karabakh-defences, by: 0.15}
            - shift: {legitimacy: ARM, by: -0.02}
      credit:
        title: "Ask Russia for the same on credit"
        icon: pledge
        if: "member(ARM, CSTO)"
        costs: {influence: 2}
        works:
          says: "The arms come, and you owe Russia."
          narrative: "Armenia bought Russian arms on credit to keep up with Azerbaijan"
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {debt: [ARM, RUS], by: 0.3}
    leave:
      says: "The gap widens."
      do: [{shift: {variable: karabakh-defences, by: -0.08}}]
    again:
      - text: >-
          Baku has paraded drones and rocket launchers for two hours, with the Russian labels still on some. Your attaché ran out
          of film. Moscow says that it is only business.
      - text: >-
          Something small and unmanned has circled your posts for a week, and nothing that you own can reach it. Baku has bought
          forty. Moscow has the remedy in stock.

  azerbaijan-has-left:
    bookmark: the-union-that-stayed
    seats: [ARM]
    rate: 0.2
    if: "present(UNI) and not member(AZE, USS)"
    presumes: "fact(armenian-karabakh) and fact(union-army)"
    place: capital
    speaker: {office: foreign minister}
    title: "Baku has left the Union"
    text: >-
      The Kremlin no longer owes Azerbaijan anything, and no longer restrains it. Its ministers are suddenly friendly, and have
      surplus tanks.
    stake: "A friend gained, a restraint lost"
    answers:
      tanks:
        title: "Take the tanks"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "Karabakh's defences are stronger. Baku turns to Ankara."
          narrative: "Armenia accepted surplus tanks from a Kremlin that had lost Azerbaijan"
          do:
            - shift: {variable: karabakh-defences, by: 0.2}
            - shift: {affinity: [AZE, TUR], by: 0.15, lasting: true}
            - shift: {boldness: AZE, by: 0.05}
      direct:
        title: "Talk to Baku without Moscow"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Relations ease a little. Moscow is suspicious."
          narrative: "Armenia opened talks with Baku behind Moscow's back"
          do:
            - shift: {affinity: [ARM, AZE], by: 0.2, lasting: true}
            - shift: {grievance: [AZE, ARM], by: -0.2}
            - shift: {affinity: [ARM, RUS], by: -0.08}
    leave:
      says: "The tanks are scrapped."

  europe-calls:
    bookmark: the-union-that-stayed
    seats: [ARM, UKR]
    since: 2008-01-01
    rate: 0.08
    if: "present(UNI) and not member(me, USS)"
    place: capital
    speaker: {office: ambassador}
    title: "Two sets of standards"
    text: >-
      Brussels offers free trade if your sockets, sausages and courts meet its rules. The Union still uses the rules that your
      factories were built for. You cannot follow both.
    stake: "Which market"
    answers:
      europe:
        title: "Adopt Europe's"
        icon: law
        costs: {treasury: 2}
        works:
          says: "The young approve. Russia takes it as a slight."
          narrative: "{state} adopted Europe's standards in return for free trade"
          do:
            - partner: {organisation: EU, state: me}
            - shift: {legitimacy: me, by: 0.05}
            - shift: {dependence: [me, RUS], by: -0.08, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.2}
      union:
        title: "Keep the Union's"
        icon: pledge
        works:
          says: "The factories are safe, and Russia is friendlier. The young emigrate."
          narrative: "{state} turned down free trade with Europe to keep the Union's standards"
          do:
            - shift: {affinity: [me, RUS], by: 0.1, lasting: true}
            - shift: {stability: me, by: 0.03}
            - shift: {legitimacy: me, by: -0.03}
    leave:
      says: "Every appliance is sold with an adaptor."

  flag-comes-down:
    bookmark: the-union-that-stayed
    seats: [ARM, UKR]
    rate: 0.4
    if: "flag(union-ended)"
    presumes: "status(me, USS) != 'left'"
    place: capital
    speaker: {office: foreign minister}
    title: "You were right, too early"
    text: >-
      The Union that you refused to join is over. Its embassies, ships and debts are being divided among those who stayed. You
      once paid for a share of them too.
    stake: "A share of the estate"
    answers:
      claim:
        title: "Claim your share"
        icon: money
        costs: {influence: 2, treasury: -3}
        works:
          says: "You get some money and a building in Ulaanbaatar. Russia is irritated."
          narrative: "{state} claimed a share of the Union's estate"
          do: [{shift: {grievance: [RUS, me], by: 0.2}}]
      waive:
        title: "Waive it for Russia's goodwill"
        icon: pledge
        works:
          says: "Russia owes you a favour."
          narrative: "{state} waived its share of the Union's estate as a favour to Russia"
          do:
            - shift: {debt: [RUS, me], by: 0.3}
            - shift: {affinity: [me, RUS], by: 0.1, lasting: true}
    leave:
      says: "The lawyers will be busy for thirty years."
