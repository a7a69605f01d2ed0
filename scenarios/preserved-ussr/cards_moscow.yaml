# yaml-language-server: $schema=../scenario.schema.json
# Cards of the two governments in Moscow. They prepare what the turning points test: cash, back pay, support and friends in the
# council.

cards:

  nuclear-briefcase:
    bookmark: the-union-that-stayed
    seats: [UNI]
    opens: true
    meter: threat
    if: "commands(UNI, rocket-forces)"
    place: capital
    speaker: {office: chief of staff}
    title: "The second briefcase"
    text: >-
      There is one briefcase with the launch codes, and you have it. Russia's president asks for a copy, since the silos are in
      his forests. Washington asks for one telephone number.
    stake: "Russia's goodwill or America's money"
    answers:
      share:
        title: "Give Russia a copy"
        icon: pledge
        works:
          says: "Russia's president has a briefcase too, and thinks better of you. You look smaller."
          narrative: "{leader} gave Russia's president a copy of the nuclear codes"
          do:
            - shift: {affinity: [RUS, UNI], by: 0.2, lasting: true}
            - shift: {legitimacy: UNI, by: -0.05}
      keep:
        title: "Keep the only one"
        icon: law
        works:
          says: "America pays to guard the warheads. Russia resents being left out."
          narrative: "{leader} refused to share the nuclear codes with Russia"
          do:
            - shift: {balance: union, by: 300}
            - shift: {grievance: [RUS, UNI], by: 0.15}
    leave:
      says: "The question stays open."

  diamond-fund:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.3
    if: "balance(union) < 500"
    presumes: "fact(union-army) and fact(union-short)"
    place: capital
    speaker: {office: minister}
    title: "What is left in the vault"
    text: >-
      The state bank has counted the gold, and there is less than anybody thought. Sold in Zurich, it would help to pay the army.
      The republics consider it theirs.
    stake: "Cash now, or the republics' trust"
    answers:
      sell:
        title: "Sell the gold"
        icon: money
        works:
          says: "The till holds 700 million more. The republics learn of it from the Swiss press."
          narrative: "{leader} sold the Union's gold in Zurich without telling the republics"
          do:
            - shift: {balance: union, by: 700}
            - shift: {variable: goodwill, by: -0.03}
      audit:
        title: "Let the republics count it"
        icon: law
        costs: {influence: 1}
        works:
          says: "All the auditors sign one page. The Union is poor, and believed."
          narrative: "{leader} let the republics audit the Union's depleted gold reserve"
          do: [{shift: {variable: goodwill, by: 0.03}}]
    leave:
      says: "The gold stays where it is."

  officers-in-tents:
    bookmark: the-union-that-stayed
    seats: [UNI]
    meter: home
    rate: 0.08
    if: "commands(UNI, moscow-district)"
    presumes: "year <= 1996"
    place: capital
    speaker: {office: commander}
    title: "Home from Germany"
    text: >-
      The divisions withdrawn from Germany are living in tents near Smolensk with their families. Bonn has sent money for flats.
      Your finance minister has other plans for it.
    stake: "The loyalty of the Moscow district"
    answers:
      flats:
        title: "Build the flats"
        icon: aid
        costs: {treasury: 1}
        works:
          says: "The officers move in, and Russians give the Union the credit."
          narrative: "{leader} built flats for the officers who had been withdrawn from Germany"
          do:
            - set: {back_pay: moscow-district, to: 0}
            - shift: {opinion: [RUS, USS], by: 0.03}
      till:
        title: "Put the money in the till"
        icon: money
        works:
          says: "The till holds 600 million more. The Moscow district counts two months as owed."
          narrative: "{leader} diverted German money for officers' housing into the Union's budget"
          do:
            - shift: {balance: union, by: 600}
            - shift: {back_pay: moscow-district, by: 2}
    leave:
      says: "The tents stay, and Russian television films them."
      do: [{shift: {opinion: [RUS, USS], by: -0.02}}]

  channel-one:
    bookmark: the-union-that-stayed
    seats: [UNI]
    meter: home
    since: 1992-09-01
    rate: 0.08
    presumes: "member(BLR, USS)"
    place: capital
    speaker: {office: minister}
    title: "Whose evening news?"
    text: >-
      Ostankino still reaches every kitchen from Brest to Kamchatka. Russia's government wants the tower, which stands in its
      capital. The other republics want an hour each.
    stake: "Who hears the Union's case"
    answers:
      hours:
        title: "Give each republic an hour"
        icon: talk
        costs: {treasury: 1}
        works:
          says: "The Union gains everywhere but in Russia, which has lost its serials."
          narrative: "{leader} gave each republic an hour on Union television"
          do:
            - shift: {variable: goodwill, by: 0.04}
            - shift: {opinion: [RUS, USS], by: -0.05}
      russia:
        title: "Give Russia the tower"
        icon: pledge
        works:
          says: "Russia's government is obliged to you. The others switch to their own channels."
          narrative: "{leader} handed the Ostankino television tower to Russia"
          do:
            - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: "Ostankino shows ballet."

  washington-terms:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    rate: 0.02
    since: 1993-01-01
    if: "flag(western-loans) and variable(inflation) > 0.25"
    place: capital
    picture: masts
    speaker: {office: ambassador, of: USA}
    title: "The Fund's conditions"
    text: >-
      The International Monetary Fund will lend a billion if the Union stops subsidising bread. Its mission has asked three times
      which of the governments should sign.
    stake: "A billion dollars against the price of bread"
    answers:
      sign:
        title: "Sign for all of them"
        icon: money
        works:
          says: "The loan arrives and inflation eases. Dear bread is blamed on the Union."
          narrative: "{leader} ended the bread subsidy in return for a loan from the International Monetary Fund"
          do:
            - shift: {balance: union, by: 1000}
            - shift: {variable: inflation, by: -0.15}
            - shift: {variable: goodwill, by: -0.04}
      refuse:
        title: "Keep bread cheap"
        icon: home
        works:
          says: "People are grateful, and the subsidy costs 20 million more each month."
          narrative: "{leader} turned down a loan from the International Monetary Fund to keep bread cheap"
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {spending: union, by: 20}
    leave:
      says: "The mission flies home."
    again:
      - text: >-
          The Fund's mission is back. Whatever the decrees say, bread is so cheap that farmers feed it to their pigs. A billion is
          on the table, on the old condition.

  regional-governors:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    rate: 0.4
    if: "withheld(RUS, union) >= 0.5"
    place: capital
    speaker: {office: envoy}
    title: "The governors telephone"
    text: >-
      Three Siberian governors offer to send their taxes straight to the Kremlin, past the Russian government. They would like
      export licences in return.
    stake: "Money, at the price of Russia's unity"
    answers:
      take:
        title: "Take their money"
        icon: money
        works:
          says: "The till holds 500 million more. Russia is furious, and Kazan takes note."
          narrative: "{leader} infuriated Russia by taking taxes directly from three Siberian governors"
          do:
            - shift: {balance: union, by: 500}
            - shift: {grievance: [RUS, UNI], by: 0.2}
            - shift: {variable: tatar-ambition, by: 0.2}
      tell:
        title: "Tell Russia's president"
        icon: talk
        costs: {influence: 2}
        works:
          says: "He knows now who was disloyal, and that you were not."
          narrative: "{leader} warned Russia's president that three Siberian governors had offered the Union their taxes"
          do:
            - shift: {affinity: [RUS, UNI], by: 0.2, lasting: true}
            - shift: {grievance: [RUS, UNI], by: -0.15}
    leave:
      says: "You do not return the calls."
    again:
      - text: >-
          Russia is holding back your money again, and the governor of Tyumen is in your anteroom with a suitcase. He speaks for
          three provinces, and would like a receipt and an oil quota.

  carrier-for-sale:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.3
    if: "most_back_pay(UNI) >= 2 and commands(UNI, black-sea-fleet) and back_pay(black-sea-fleet) >= 1"
    presumes: "year < 2002"
    place: capital
    picture: harbour
    speaker: {office: commander}
    title: "A carrier, nearly finished"
    text: >-
      The Varyag lies two-thirds built at Mykolaiv while the fleet goes unpaid. A company from Macau says that it needs a floating
      casino.
    stake: "The fleet's wages or its pride"
    answers:
      sell:
        title: "Sell her"
        icon: money
        works:
          says: "The fleet's back pay is cleared. Russians take the sale badly."
          narrative: "the Union sold the unfinished carrier Varyag to pay its fleet"
          do:
            - set: {back_pay: black-sea-fleet, to: 0}
            - shift: {balance: union, by: 200}
            - shift: {opinion: [RUS, USS], by: -0.03}
            - shift: {affinity: [UNI, CHN], by: 0.1}
      own:
        title: "Pay the fleet from your own funds"
        icon: money
        costs: {treasury: 3}
        works:
          says: "The fleet's back pay is cleared, and the hull goes on rusting."
          narrative: "{leader} paid the fleet's arrears rather than sell the carrier Varyag"
          do: [{set: {back_pay: black-sea-fleet, to: 0}}]
    leave:
      says: "The sailors sell the brass fittings themselves."

  fewer-divisions:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1994-01-01
    rate: 0.08
    if: "commands(UNI, russian-districts)"
    place: capital
    picture: column
    speaker: {office: chief of staff}
    title: "An army for another war"
    text: >-
      The districts still stand ready to reach the Rhine in a week. Retiring three officers in ten would free equipment for sale.
      Each of them has a pistol and a vote.
    stake: "The budget or the officers"
    answers:
      cut:
        title: "Retire them"
        icon: money
        costs: {influence: 2}
        works:
          says: "The districts shrink, and sales of surplus bring 50 million a month. The officers blame you."
          narrative: "{leader} retired a third of the officers of the military districts to balance the budget"
          do:
            - garrison: {id: russian-districts, troops: 350000}
            - shift: {revenue: union, by: 50}
            - shift: {opinion: [RUS, USS], by: -0.04}
            - shift: {legitimacy: UNI, by: -0.04}
      keep:
        title: "Promise to keep every division"
        icon: arms
        works:
          says: "The garrison towns are yours. It costs 25 million a month."
          narrative: "{leader} promised the army that no division would be cut"
          do:
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {spending: union, by: 25}
    leave:
      says: "A commission is appointed."

  union-passport:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1996-01-01
    rate: 0.08
    if: "count(members(USS), population(it) > 1000000) >= 4"
    presumes: "member(TJK, USS) and fact(union)"
    place: capital
    speaker: {office: minister}
    title: "The red passport"
    text: >-
      The old passports have run out. A Union one would let any citizen work in any republic. Tajikistan has a million men ready
      to go. Moscow's mayor has heard.
    stake: "The south's support or Russia's"
    answers:
      one:
        title: "One passport, work anywhere"
        icon: law
        costs: {influence: 1}
        works:
          says: "The trains north are full. The south warms to the Union, and Russia cools."
          narrative: "the Union issued a single passport, which let its citizens work in any republic"
          do:
            - shift: {opinion: [UZB, USS], by: 0.08}
            - shift: {opinion: [TJK, USS], by: 0.08}
            - shift: {opinion: [KGZ, USS], by: 0.08}
            - shift: {opinion: [AZE, USS], by: 0.08}
            - shift: {opinion: [RUS, USS], by: -0.04}
      own:
        title: "Let each republic set quotas"
        icon: home
        works:
          says: "Russians approve. The south queues for permits."
          narrative: "{leader} let each republic set quotas for workers from the others"
          do:
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {opinion: [UZB, USS], by: -0.05}
            - shift: {opinion: [TJK, USS], by: -0.05}
    leave:
      says: "The old passports are extended by a stamp."

  summer-tour:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    rate: 0.06
    if: "(opinion(RUS, USS) + variable(goodwill)) < 0.5 and member(RUS, USS)"
    presumes: "fact(south)"
    place: capital
    speaker: {office: envoy}
    title: "Russia is tired of you"
    text: >-
      In the Urals they think that the Union is an office which sends their money south. You could go and argue, or make it less
      true.
    stake: "Russia's support for the Union"
    answers:
      tour:
        title: "Tour the factory towns"
        icon: talk
        costs: {influence: 2, treasury: 2}
        chance: 0.65
        days: 30
        works:
          says: "They shout, and then they listen. Russia's support rises."
          narrative: "{leader} won support for the Union on a tour of the factory towns of the Urals"
          do: [{shift: {opinion: [RUS, USS], by: 0.05}}]
        fails:
          says: "You are whistled off the stage at Nizhny Tagil."
          narrative: "{leader} was whistled off the stage at Nizhny Tagil while defending the Union"
          do: [{shift: {legitimacy: UNI, by: -0.04}}]
      cut:
        title: "Send less to Tashkent"
        icon: money
        if: "transfer(UZB, union) >= 30 and member(UZB, USS)"
        works:
          says: "The Urals approve. Uzbekistan does not."
          narrative: "{leader} cut Uzbekistan's transfers to appease the Urals"
          do:
            - shift: {transfer: [UZB, union], by: -20}
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {opinion: [UZB, USS], by: -0.07}
    leave:
      says: "You stay in Moscow."
    again:
      - text: >-
          A factory in the Urals has hung out a banner with the sum that each worker pays for the Union. It is nearly right. The
          director invites you to come and explain the rest.
      - text: >-
          Asked what the Union does, most Russians now tick the box marked other. Your staff have drawn up a month of factory
          canteens, and a list of savings in the south.

  tax-bargain:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    rate: 0.05
    since: 1993-06-01
    if: "variable(tax-clause) < 2 and withheld(RUS, union) == 0 and affinity(RUS, UNI) > 0.25"
    presumes: "variable(resources-clause) > 0"
    place: capital
    picture: hall
    speaker: {office: minister}
    title: "A price for the tax"
    text: >-
      Russia's finance minister is in a good mood. He might put a Union tax to his government if Russia got the oil for good. He
      promises only to ask.
    stake: "An income of your own"
    answers:
      offer:
        title: "Make the offer"
        icon: law
        costs: {influence: 3}
        works:
          says: "Your offer goes to the Russian government."
          narrative: "{leader} offered Russia its oil for good in exchange for a Union tax"
          do: [{set: {flag: tax-offered, to: true}}]
      favour:
        title: "Ask for nothing yet"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Russia's government finds you easy to live with."
          narrative: "{leader} passed up a chance to bargain with Russia for a Union tax"
          do: [{shift: {affinity: [RUS, UNI], by: 0.06, lasting: true}}]
    leave:
      says: "The mood passes."
    again:
      - text: >-
          Russia's prime minister has stayed behind after the council. His oilmen are tired of needing two signatures, and might
          think a Union tax cheap at the price.

  mir-station:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1998-01-01
    meter: home
    rate: 0.08
    presumes: "member(KAZ, USS) and year < 2005"
    place: capital
    speaker: {office: minister}
    title: "The station is getting old"
    text: >-
      Mir is built in Russia, launched from Kazakhstan and guided from Crimea. It is the one thing that every republic calls ours.
      It also leaks.
    stake: "A shared pride and its monthly cost"
    answers:
      build:
        title: "Build a second station"
        icon: aid
        works:
          says: "Children in every republic know the crew's names. It costs 40 million a month."
          narrative: "the Union began a second space station to follow Mir"
          do:
            - shift: {spending: union, by: 40}
            - shift: {variable: goodwill, by: 0.04}
            - shift: {opinion: [KAZ, USS], by: 0.04}
      rent:
        title: "Rent the seats to Americans"
        icon: money
        works:
          says: "The rent brings 25 million a month. The labels are now in English."
          narrative: "the Union rented out the space station Mir to the Americans"
          do:
            - shift: {revenue: union, by: 25}
            - shift: {variable: goodwill, by: -0.02}
            - shift: {affinity: [UNI, USA], by: 0.1}
    leave:
      says: "The crew patches it again."

  marshals-timetable:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    rate: 0.1
    meter: home
    if: "flag(marshals)"
    place: capital
    picture: hall
    speaker: {office: chief of staff}
    title: "The committee's timetable"
    text: >-
      The marshals are tired of reading harvest reports. Some would go back to barracks for an amnesty and a pension. The others
      want a longer curfew.
    stake: "Who governs the Union"
    answers:
      amnesty:
        title: "Offer the amnesty"
        icon: law
        costs: {influence: 3}
        works:
          says: "Civilians govern again, and pay the marshals' pensions."
          narrative: "the marshals accepted an amnesty and pensions as the price of giving up power"
          do:
            - set: {flag: marshals, to: false}
            - shift: {spending: union, by: 30}
            - shift: {variable: goodwill, by: 0.05}
            - leader: {state: UNI, regime: party}
      curfew:
        title: "Extend the curfew"
        icon: arms
        works:
          says: "The taxes come in on time. The republics hate it."
          narrative: "the marshals extended the curfew"
          do:
            - shift: {balance: union, by: 500}
            - shift: {variable: goodwill, by: -0.04}
    leave:
      says: "The committee sits on."
    again:
      - text: >-
          The oldest marshal has died at a sitting, and nobody noticed until the vote. The younger ones ask again about an
          amnesty. The rest blame the lax curfew.

  born-after:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2012-01-01
    meter: home
    rate: 0.08
    presumes: "fact(south)"
    place: capital
    picture: square
    speaker: {office: minister}
    title: "Born after the treaty"
    text: >-
      This year's students never lived in the Soviet Union. In the south half of them cannot read your speeches. Scholarships
      might keep a few.
    stake: "The next generation"
    answers:
      grants:
        title: "Pay for a year in another republic"
        icon: aid
        works:
          says: "They come home with friends and spouses. It costs 35 million a month."
          narrative: "the Union began to pay for its students to spend a year in another republic"
          do:
            - shift: {spending: union, by: 35}
            - shift: {variable: goodwill, by: 0.05}
      languages:
        title: "Make every language official"
        icon: law
        costs: {influence: 2}
        works:
          says: "The south is pleased. Russians object to the new banknotes."
          narrative: "the Union made the languages of all its republics official"
          do:
            - shift: {opinion: [AZE, USS], by: 0.08}
            - shift: {opinion: [UZB, USS], by: 0.08}
            - shift: {opinion: [KAZ, USS], by: 0.06}
            - shift: {opinion: [TKM, USS], by: 0.08}
            - shift: {opinion: [RUS, USS], by: -0.04}
    leave:
      says: "They learn English and Turkish."
      do: [{shift: {variable: goodwill, by: -0.02}}]


  free-prices:
    bookmark: the-union-that-stayed
    seats: [RUS]
    opens: true
    meter: home
    presumes: "fact(union)"
    place: capital
    speaker: {office: minister}
    title: "Prices, on 2 January"
    text: >-
      Your economists want to free prices at New Year. If the other republics keep theirs fixed, their shops will be emptied into
      yours. They ask for six months.
    stake: "Russia's reform or the Union's pace"
    answers:
      alone:
        title: "Free them now, alone"
        icon: home
        works:
          says: "Russian shops fill and prices leap. The other republics feel robbed."
          narrative: "{leader} freed Russia's prices without waiting for the other republics"
          do:
            - shift: {variable: inflation, by: 0.15}
            - shift: {variable: goodwill, by: -0.03}
            - shift: {stability: RUS, by: 0.04}
            - shift: {affinity: [RUS, USA], by: 0.1}
      together:
        title: "Wait for the others"
        icon: talk
        works:
          says: "The republics are grateful. Russians queue through another winter."
          narrative: "{leader} postponed free prices until the other republics were ready"
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {legitimacy: RUS, by: -0.04}
            - shift: {debt: [KAZ, RUS], by: 0.15}
    leave:
      says: "The decree stays in the drawer."

  moscow-wages:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.1
    meter: threat
    if: "present(UNI) and pays(UNI, moscow-district) and commands(UNI, moscow-district) and variable(army-clause) < 2"
    place: capital
    speaker: {office: commander}
    title: "A bonus for the Taman Division"
    text: >-
      The tanks nearest to your office belong to the Union. Their commander mentions that Russia could pay them directly, and that
      soldiers remember who does.
    stake: "Whom the capital's garrison obeys"
    answers:
      pay:
        title: "Take over their wages"
        icon: money
        costs: {influence: 1, treasury: 3}
        works:
          says: "Russia now pays the Moscow district. In six months it will obey you."
          narrative: "Russia began to pay the Union's troops around Moscow, in order to win their loyalty"
          do:
            - garrison: {id: moscow-district, payer: RUS}
            - shift: {grievance: [UNI, RUS], by: 0.3}
            - shift: {variable: goodwill, by: -0.02}
      report:
        title: "Report him to the Kremlin"
        icon: talk
        works:
          says: "The Union's president is in your debt."
          narrative: "{leader} reported to the Kremlin a Union general who had offered Russia his troops"
          do:
            - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
            - shift: {debt: [UNI, RUS], by: 0.3}
    leave:
      says: "You did not hear him."

  rocket-wages:
    bookmark: the-union-that-stayed
    seats: [RUS]
    once: false
    rate: 0.06
    meter: threat
    if: >-
      present(UNI) and commands(UNI, rocket-forces) and pays(UNI, rocket-forces) and commands(RUS, moscow-district) and
      variable(tax-clause) < 2
    place: capital
    picture: steppe
    speaker: {office: chief of staff}
    title: "The lights go out at the silos"
    text: >-
      A Russian power company has cut off the rocket forces' headquarters for unpaid bills. You could take over their whole
      budget. Washington would want to know who has the codes.
    stake: "The nuclear command"
    answers:
      pay:
        title: "Pay the rocket forces yourself"
        icon: money
        costs: {influence: 2, treasury: 4}
        works:
          says: "In nine months they will obey you. The West stops lending to the Union."
          narrative: "Russia took over the budget of the rocket forces, and the West stopped lending to the Union"
          do:
            - garrison: {id: rocket-forces, payer: RUS}
            - set: {flag: western-loans, to: false}
            - shift: {grievance: [UNI, RUS], by: 0.4}
            - shift: {variable: goodwill, by: -0.04}
      bill:
        title: "Settle the electricity bill"
        icon: aid
        costs: {treasury: 1}
        works:
          says: "The lights are on, and the Kremlin owes you a favour."
          narrative: "Russia settled the electricity bill of the Union's rocket forces"
          do:
            - shift: {debt: [UNI, RUS], by: 0.2}
            - shift: {affinity: [RUS, UNI], by: 0.1}
    leave:
      says: "The generators run on diesel."
    again:
      - text: >-
          Officers of the rocket forces have been found picking mushrooms for the mess, on watch. Their commander has sent you the
          electricity bill, with his whole budget pinned behind it.

  tatar-treaty:
    bookmark: the-union-that-stayed
    seats: [RUS]
    once: false
    rate: 0.08
    meter: home
    if: "variable(tatar-ambition) > 0.3 and not present(TAT)"
    place: Kazan
    speaker: {office: envoy}
    title: "Kazan copies your homework"
    text: >-
      Tatarstan has passed your own declaration of sovereignty, with the names changed. It has stopped forwarding taxes, citing
      your example.
    stake: "Russia's own unity"
    answers:
      oil:
        title: "Let it keep its oil"
        icon: money
        costs: {treasury: 3}
        works:
          says: "Kazan is quieter, and other provinces are jealous."
          narrative: "{leader} appeased Tatarstan by letting it keep its oil"
          do:
            - shift: {variable: tatar-ambition, by: -0.25}
            - shift: {legitimacy: RUS, by: -0.02}
      squeeze:
        title: "Close its pipeline for repairs"
        icon: arms
        costs: {influence: 1}
        chance: 0.55
        days: 45
        works:
          says: "The taxes arrive again."
          narrative: "{leader} forced Tatarstan to pay its taxes by closing its pipeline"
          do: [{shift: {variable: tatar-ambition, by: -0.3}}]
        fails:
          says: "Kazan fills with green flags."
          narrative: "{leader} closed Tatarstan's pipeline, which only brought separatists into the streets of Kazan"
          do:
            - shift: {variable: tatar-ambition, by: 0.2}
            - shift: {stability: RUS, by: -0.03}
    leave:
      says: "Bashkiria asks for a copy."
      do: [{shift: {variable: tatar-ambition, by: 0.08}}]
    again:
      - text: >-
          Kazan has printed its own passports, without the eagle, and keeps its conscripts at home. Its oil still leaves by your
          pipe. Its taxes do not leave at all.

  tyumen-decree:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1993-01-01
    rate: 0.08
    if: "present(UNI) and variable(resources-clause) == 1"
    place: Tyumen
    speaker: {office: minister of energy}
    title: "The Tyumen decree"
    text: >-
      The Union ministry still signs the export contracts for Siberian oil. A decree on your desk would transfer the wells to
      Russia. Every republic with a well would copy it.
    stake: "The resources clause"
    answers:
      sign:
        title: "Sign it"
        icon: law
        costs: {influence: 3}
        works:
          says: "Oil and gas now belong to the republics. The Kremlin will remember."
          narrative: "{leader} seized Siberia's oil wells from the Union by decree"
          do:
            - set: {variable: resources-clause, to: 0}
            - shift: {grievance: [UNI, RUS], by: 0.25}
            - shift: {variable: goodwill, by: -0.03}
      trade:
        title: "Shelve it for a lower contribution"
        icon: money
        if: "contribution(RUS, union) > 60"
        works:
          says: "Russia pays the Union 50 million less each month."
          narrative: "{leader} won a lower contribution by threatening to seize Siberia's oil from the Union"
          do:
            - shift: {contribution: [RUS, union], by: -50}
            - shift: {legitimacy: RUS, by: 0.03}
    leave:
      says: "The decree is not signed."

  two-parliaments:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1993-03-01
    until: 1999-12-31
    meter: home
    rate: 0.08
    if: "present(UNI)"
    presumes: "fact(presidency)"
    place: capital
    speaker: {office: minister}
    title: "Your deputies go to the Kremlin"
    text: >-
      Russia's parliament has turned against your reforms and has asked the Union's president to arbitrate. He would be delighted
      to.
    stake: "Who is master in Russia"
    answers:
      arbiter:
        title: "Accept his arbitration"
        icon: talk
        works:
          says: "There is a compromise and no shooting. Russians see a use for the Union."
          narrative: "{leader} let the Union's president arbitrate a quarrel with Russia's parliament, and no shots were fired"
          do:
            - shift: {opinion: [RUS, USS], by: 0.06}
            - shift: {legitimacy: RUS, by: -0.04}
            - shift: {stability: RUS, by: 0.04}
      dissolve:
        title: "Dissolve parliament"
        icon: home
        costs: {influence: 2}
        chance: 0.65
        days: 20
        works:
          says: "The deputies go home, and you govern by decree."
          narrative: "{leader} dissolved Russia's parliament and ruled by decree"
          do:
            - shift: {legitimacy: RUS, by: 0.08}
            - shift: {opinion: [RUS, USS], by: -0.04}
        fails:
          says: "The deputies barricade themselves in, and the Kremlin sends them food."
          narrative: >-
            {leader} tried to dissolve Russia's parliament, whose deputies barricaded themselves in with the Kremlin's help
          do:
            - shift: {legitimacy: RUS, by: -0.08}
            - shift: {stability: RUS, by: -0.06}
            - shift: {grievance: [RUS, UNI], by: 0.2}
    leave:
      says: "Two sets of laws are in force."
      do: [{shift: {stability: RUS, by: -0.03}}]

  sevastopol-day:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1994-01-01
    rate: 0.08
    if: "not member(UKR, USS) and not flag(crimea-lost)"
    presumes: "disputed(RUS, UKR)"
    place: Sevastopol
    picture: harbour
    speaker: {office: commander}
    title: "Navy Day in Sevastopol"
    text: >-
      Moscow's mayor is building flats for sailors in a Ukrainian city and calling it Russian. He invites you to the parade. Kyiv
      invites you to sign a border treaty instead.
    stake: "Crimea or Kyiv"
    answers:
      parade:
        title: "Take the salute"
        icon: home
        works:
          says: "Russia cheers, and so does Crimea. Kyiv does not."
          narrative: "{leader} angered Kyiv by taking the salute at a parade in Sevastopol"
          do:
            - shift: {legitimacy: RUS, by: 0.05}
            - shift: {variable: crimean-unrest, by: 0.2}
            - shift: {grievance: [UKR, RUS], by: 0.2}
      border:
        title: "Recognise the border"
        icon: law
        costs: {influence: 1}
        works:
          says: "The dispute with Ukraine is settled. Your nationalists are livid."
          narrative: "{leader} recognised Ukraine's borders, to the fury of Russia's nationalists"
          do:
            - settle: {between: [RUS, UKR]}
            - shift: {variable: crimean-unrest, by: -0.2}
            - shift: {legitimacy: RUS, by: -0.05}
            - shift: {variable: goodwill, by: 0.02}
    leave:
      says: "You send a telegram to both."

  grozny-rebuilt:
    bookmark: the-union-that-stayed
    seats: [RUS]
    once: false
    rate: 0.02
    since: 1997-01-01
    if: "fired(chechnya) and not flag(chechnya-lost) and not crisis_open(chechen-war)"
    presumes: "fact(presidency) and contribution(RUS, union) > 0"
    place: Grozny
    speaker: {office: envoy}
    title: "The Chechen bill"
    text: >-
      Grozny will stay in Russia for a yearly sum and no auditors. Your finance minister suggests taking the sum out of what
      Russia sends to the Union.
    stake: "Quiet in the Caucasus"
    answers:
      own:
        title: "Pay it from Russia's budget"
        icon: money
        costs: {treasury: 3}
        works:
          says: "The Caucasus is quieter. Kazan has seen the sum."
          narrative: "Russia bought quiet in Chechnya with a yearly subsidy"
          do:
            - shift: {stability: RUS, by: 0.06}
            - shift: {variable: tatar-ambition, by: 0.08}
      union:
        title: "Deduct it from the Union"
        icon: money
        if: "present(UNI) and contribution(RUS, union) > 50"
        works:
          says: "The Caucasus is quieter. The Union gets 40 million less each month."
          narrative: "Russia bought quiet in Chechnya with money withheld from the Union"
          do:
            - shift: {stability: RUS, by: 0.06}
            - shift: {contribution: [RUS, union], by: -40}
            - shift: {grievance: [UNI, RUS], by: 0.1}
    leave:
      says: "The trains through Gudermes are robbed again."
      do: [{shift: {stability: RUS, by: -0.03}}]
    again:
      - text: >-
          Grozny has a new mosque, a stadium and no sewers, and asks for the next instalment. Your finance minister again looks
          thoughtfully at the cheque for the Union.

  feeding-the-south:
    bookmark: the-union-that-stayed
    seats: [RUS]
    once: false
    since: 2003-01-01
    rate: 0.03
    meter: home
    if: "present(UNI) and member(UZB, USS) and transfer(UZB, union) > 40"
    place: capital
    speaker: {office: minister}
    title: "Stop feeding Asia"
    text: >-
      A march in Moscow carries the Union budget on placards, line by line. The figures are correct. They leave out the cotton,
      the uranium and the men who sweep the street.
    stake: "Your popularity or the Union's"
    answers:
      join:
        title: "Say that they have a point"
        icon: home
        works:
          says: "You are more popular. The Union is less so, in Russia and in Tashkent."
          narrative: "{leader} sided with marchers in Moscow who objected to feeding the south"
          do:
            - shift: {legitimacy: RUS, by: 0.06}
            - shift: {opinion: [RUS, USS], by: -0.05}
            - shift: {opinion: [UZB, USS], by: -0.05}
      answer:
        title: "Publish the other column"
        icon: talk
        costs: {influence: 1}
        works:
          says: "Some are persuaded. Nobody thanks you."
          narrative: "{leader} answered marchers in Moscow by publishing what Russia received from the south"
          do:
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {legitimacy: RUS, by: -0.03}
    leave:
      says: "They will march again next year."
      do: [{shift: {opinion: [RUS, USS], by: -0.02}}]
    again:
      - text: >-
          A lawyer with a following has posted a counter that shows Russian money going south by the second. Ten million people
          have watched it run. You are asked to comment.

  minsk-refineries:
    bookmark: the-union-that-stayed
    seats: [RUS]
    once: false
    rate: 0.02
    since: 2000-01-01
    if: "member(BLR, USS)"
    place: Minsk
    speaker: {office: minister of energy}
    title: "Belarus, oil exporter"
    text: >-
      Belarus has almost no oil, and exports a great deal. It buys yours at the Union price and sells it to Poland at the world's.
    stake: "Money or your most loyal neighbour"
    answers:
      charge:
        title: "Charge the world price"
        icon: money
        costs: {treasury: -2}
        works:
          says: "Your treasury gains. Belarus wonders what the Union is for."
          narrative: "Russia began to charge Belarus the world price for oil"
          do:
            - shift: {opinion: [BLR, USS], by: -0.1}
            - shift: {grievance: [BLR, RUS], by: 0.2}
      allow:
        title: "Call it the price of friendship"
        icon: pledge
        costs: {treasury: 1}
        works:
          says: "Belarus is content, and owes you a favour."
          narrative: "Russia let Belarus go on reselling its cheap oil to Poland"
          do:
            - shift: {opinion: [BLR, USS], by: 0.08}
            - shift: {debt: [BLR, RUS], by: 0.3}
    leave:
      says: "The tankers roll west."
    again:
      - text: >-
          Belarus has become Europe's largest exporter of paint thinner, which pays no duty. Under analysis it is your oil. Minsk
          says that brothers do not analyse.

  one-desk:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.1
    if: "flag(merged) and member(KAZ, USS)"
    place: capital
    speaker: {office: minister}
    title: "Two offices, one desk"
    text: >-
      Since you took the Union presidency, the other presidents wait in your anteroom like governors. Kazakhstan's has started to
      send a deputy.
    stake: "Whether they stay"
    answers:
      premier:
        title: "Make a Kazakh the Union's premier"
        icon: pledge
        costs: {influence: 2}
        works:
          says: "The republics feel less like provinces. Russians grumble."
          narrative: "{leader} reassured the republics by making a Kazakh the Union's premier"
          do:
            - shift: {variable: goodwill, by: 0.06}
            - shift: {opinion: [KAZ, USS], by: 0.06}
            - shift: {legitimacy: RUS, by: -0.04}
      governors:
        title: "Treat them as governors"
        icon: home
        works:
          says: "Russians like it. The republics look for the door."
          narrative: "{leader} took to treating the presidents of the republics as governors"
          do:
            - shift: {legitimacy: RUS, by: 0.07}
            - shift: {variable: goodwill, by: -0.05}
    leave:
      says: "The anteroom empties."
      do: [{shift: {variable: goodwill, by: -0.02}}]

  stranded-russians:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.1
    if: "not member(KAZ, USS) or not member(UZB, USS)"
    place: capital
    speaker: {office: envoy}
    title: "Foreigners since Tuesday"
    text: >-
      Millions of Russians now live outside the Union without having moved. Some ask for a railway container. Others ask for
      Russian passports, where they are.
    stake: "Compatriots and neighbours"
    answers:
      settle:
        title: "Bring them to Russia"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "Empty villages fill again, and the neighbours relax."
          narrative: "Russia began to resettle the Russians who had been left outside the Union"
          do:
            - shift: {legitimacy: RUS, by: 0.04}
            - shift: {affinity: [KAZ, RUS], by: 0.08}
            - shift: {affinity: [UZB, RUS], by: 0.08}
      passports:
        title: "Hand out passports"
        icon: law
        works:
          says: "It is popular at home, and alarms Kazakhstan and Ukraine."
          narrative: "Russia alarmed its neighbours by handing out passports to their Russians"
          do:
            - shift: {legitimacy: RUS, by: 0.06}
            - shift: {grievance: [KAZ, RUS], by: 0.2}
            - shift: {variable: crimean-unrest, by: 0.15}
    leave:
      says: "They manage by themselves."
      do: [{shift: {legitimacy: RUS, by: -0.02}}]
