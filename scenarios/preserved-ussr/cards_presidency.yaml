# yaml-language-server: $schema=../scenario.schema.json
# The presidency's business over 33 years. Most answers trade the till, Russia's support and that of the other republics.

cards:

  soviet-debt:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1992-02-01
    rate: 0.3
    place: capital
    picture: office
    speaker: {office: minister}
    title: "The creditors' question"
    text: >-
      The Soviet Union borrowed about 70 billion dollars, and the banks would like to know who it is now. You can bear the cost
      alone, or bill each republic for its share. Either way, the banks will come to you.
    stake: "The Union's credit or its budget"
    answers:
      all:
        title: "Sign for the whole debt"
        icon: pledge
        works:
          says: "The republics are relieved. The interest costs 25 million a month."
          narrative: "{leader} took on the whole Soviet debt in the Union's name"
          do:
            - shift: {spending: union, by: 25}
            - shift: {variable: goodwill, by: 0.04}
            - shift: {affinity: [UNI, USA], by: 0.1, lasting: true}
      shares:
        title: "Bill each republic for its share"
        icon: money
        works:
          says: "They pay 15 million a month between them, and ask what else the Union is for."
          narrative: "{leader} billed the republics for their shares of the Soviet debt"
          do:
            - shift: {revenue: union, by: 15}
            - shift: {variable: goodwill, by: -0.03}
    leave:
      says: "The banks add the question to the interest."
      do: [{shift: {balance: union, by: -100}}]

  barcelona:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1992-04-01
    until: 1992-07-01
    rate: 0.4
    meter: home
    place: capital
    speaker: {office: minister}
    title: "One team for Barcelona"
    text: >-
      The Union could win more Olympic medals than America this summer. Its wrestlers and gymnasts have asked which anthem will be
      played for them.
    stake: "Whose victories they are"
    answers:
      red:
        title: "One flag and one anthem"
        icon: home
        costs: {treasury: 1}
        works:
          says: "Russians watch with pride. Baku and Tashkent notice whose anthem it is."
          narrative: "the Union's athletes were entered for the Olympics under one flag and one anthem"
          do:
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {opinion: [AZE, USS], by: -0.03}
            - shift: {opinion: [UZB, USS], by: -0.03}
      own:
        title: "Raise each winner's own flag"
        icon: talk
        works:
          says: "The small republics are delighted. Russians find it silly."
          narrative: "{leader} let Olympic winners raise the flags of their own republics"
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.05}
    leave:
      says: "The team marches under the five rings."

  baltic-barracks:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1992-09-01
    until: 1995-12-31
    rate: 0.15
    presumes: "fact(union-army) and commands(UNI, russian-districts)"
    place: capital
    speaker: {office: foreign minister}
    title: "The last trains from Riga"
    text: >-
      The Baltic states are gone, and your troops are still in them. The West will pay for a quick withdrawal. Russians in Narva
      and Riga, who have not been given citizenship, beg you to wait.
    stake: "Western money or Russian opinion"
    answers:
      leave:
        title: "Withdraw this year"
        icon: money
        works:
          says: "The till holds 400 million more. Russians feel that you sold their cousins."
          narrative: "{leader} agreed to a quick withdrawal from the Baltic states in return for Western money"
          do:
            - shift: {balance: union, by: 400}
            - shift: {opinion: [RUS, USS], by: -0.04}
            - shift: {affinity: [UNI, USA], by: 0.1, lasting: true}
      wait:
        title: "Wait for the citizenship laws"
        icon: arms
        works:
          says: "Russians approve. The West will not lend, and NATO gains friends."
          narrative: "{leader} kept troops in the Baltic states for the sake of their Russians, and the West refused to lend"
          do:
            - shift: {opinion: [RUS, USS], by: 0.06}
            - shift: {variable: nato_weight, by: 0.05}
            - set: {flag: western-loans, to: false}
    leave:
      says: "The trains leave when there are wagons."

  russia-at-the-door:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    rate: 0.5
    meter: threat
    if: "member(RUS, USS) and (opinion(RUS, USS) + variable(goodwill)) < 0.43 and not flag(marshals)"
    place: capital
    picture: square
    speaker: {office: envoy}
    title: "Russia is reaching for its coat"
    text: >-
      Signatures for leaving the Union are being collected outside every metro station. If Russia goes, there is no Union. Its
      government hints that it could be talked round, at a price.
    stake: "Whether there is a Union next year"
    answers:
      refund:
        title: "Cut Russia's contribution"
        icon: money
        works:
          says: "Russia owes 80 million less each month, and thinks again."
          narrative: "{leader} answered a Russian campaign to leave the Union by cutting Russia's contribution"
          do:
            - shift: {contribution: [RUS, union], by: -80}
            - shift: {opinion: [RUS, USS], by: 0.1}
        if: "contribution(RUS, union) >= 80"
      posts:
        title: "Give Russia more ministries"
        icon: pledge
        costs: {influence: 3}
        works:
          says: "Russians like the Union better. Everybody else likes it less."
          narrative: "{leader} answered a Russian campaign to leave the Union by giving Russia more ministries"
          do:
            - shift: {opinion: [RUS, USS], by: 0.13}
            - shift: {variable: goodwill, by: -0.04}
            - shift: {affinity: [RUS, UNI], by: 0.1, lasting: true}
      debate:
        title: "Debate its president on television"
        icon: talk
        costs: {influence: 1}
        chance: 0.5
        days: 30
        works:
          says: "You know the figures, and it shows."
          narrative: "{leader} won a televised debate with Russia's president on leaving the Union"
          do:
            - shift: {opinion: [RUS, USS], by: 0.08}
            - shift: {grievance: [RUS, UNI], by: 0.1}
        fails:
          says: "You talk for fifty minutes. The petition grows."
          narrative: "{leader} lost a televised debate with Russia's president on leaving the Union"
          do: [{shift: {opinion: [RUS, USS], by: -0.03}}]
    leave:
      says: "The tables stay outside the metro."
    again:
      - text: >-
          A party whose whole programme is leaving the Union leads the polls in Russia. Its government asks what it can show the
          voters.

  budget-round:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    since: 1993-10-01
    rate: 0.035
    if: "member(RUS, USS) and member(KAZ, USS) and withheld(RUS, union) < 0.5"
    presumes: "fact(union-short)"
    place: capital
    picture: hall
    speaker: {office: minister}
    title: "Budget night"
    text: >-
      The republics' finance ministers have been locked in since Friday. They agree that the Union needs more money, and each has
      brought a table showing who should pay it.
    stake: "Who pays for the next years"
    answers:
      russia:
        title: "Lean on Russia"
        icon: money
        costs: {influence: 2}
        works:
          says: "Russia pays 40 million more each month, and resents it."
          narrative: "{leader} pressed Russia into paying more to the Union"
          do:
            - shift: {contribution: [RUS, union], by: 40}
            - shift: {opinion: [RUS, USS], by: -0.04}
      oil:
        title: "Lean on the Caspian republics"
        icon: money
        costs: {influence: 1}
        works:
          says: "Oil and gas bring 25 million more each month. The Caspian cools."
          narrative: "{leader} pressed the Caspian republics into paying more to the Union"
          do:
            - shift: {revenue: union, by: 25}
            - shift: {opinion: [KAZ, USS], by: -0.04}
            - shift: {opinion: [AZE, USS], by: -0.05}
            - shift: {opinion: [TKM, USS], by: -0.05}
      own:
        title: "Start with your own office"
        icon: home
        costs: {influence: 2}
        works:
          says: "The Kremlin sells some dachas. It brings in little, and is noticed."
          narrative: "{leader} sold some of the Kremlin's dachas rather than ask the republics for more money"
          do:
            - shift: {balance: union, by: 150}
            - shift: {variable: goodwill, by: 0.02}
    leave:
      says: "Last year's budget is extended."
    again:
      - text: >-
          The budget is three months late. The donors have formed a club and the recipients another, and they now lunch
          separately.
      - text: >-
          The Union's auditors have published who pays and who receives, per head. Every republic has found a column in which it
          is robbed.

  payday:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    rate: 0.4
    meter: threat
    if: "most_back_pay(UNI) >= 2"
    place: capital
    speaker: {office: chief of staff}
    title: "Officers who drive taxis"
    text: >-
      The furthest garrisons have not been paid for months, and local ministers have started to visit them. The depots hold enough
      tanks for three wars, and there are buyers.
    stake: "Whom the garrisons will obey"
    answers:
      iran:
        title: "Sell tanks to Iran"
        icon: arms
        works:
          says: "The till holds 600 million more. The West will not lend."
          narrative: "the Union sold tanks to Iran to pay its garrisons, and the West refused to lend"
          do:
            - shift: {balance: union, by: 600}
            - shift: {affinity: [UNI, USA], by: -0.15, lasting: true}
            - set: {flag: western-loans, to: false}
      own:
        title: "Raid the ministries' reserves"
        icon: money
        costs: {influence: 3}
        works:
          says: "The till holds 300 million more."
          narrative: "{leader} raided the ministries' reserves to pay the garrisons"
          do: [{shift: {balance: union, by: 300}}]
    leave:
      says: "The officers keep their second jobs."
    again:
      - text: >-
          A regiment has paid its men in tinned peas, and its colonel has dined with the local president. An Iranian delegation is
          in Moscow to look at tractors, of the kind with turrets.
      - text: >-
          Officers' wives are blocking a runway, and the pilots bring them tea. The pay office has nothing. The depots still have
          tanks, and the ministries a last drawer.

  warhead-treaty:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    since: 1993-01-01
    rate: 0.02
    if: "commands(UNI, rocket-forces) and not flag(marshals)"
    place: capital
    picture: steppe
    speaker: {office: foreign minister}
    title: "Counting warheads"
    text: >-
      Washington offers deep cuts on both sides, and would pay for the scrapping. The missiles are the main reason why it still
      talks to you and not to Russia.
    stake: "Money or rank"
    answers:
      sign:
        title: "Sign"
        icon: law
        costs: {influence: 2}
        works:
          says: "The till holds 400 million more, and the West lends. Russians feel smaller."
          narrative: "{leader} signed a treaty with Washington on deep nuclear cuts"
          do:
            - shift: {balance: union, by: 400}
            - shift: {opinion: [RUS, USS], by: -0.03}
            - set: {flag: western-loans, to: true}
      parade:
        title: "Order a new missile instead"
        icon: arms
        works:
          says: "The Urals have work. It costs 25 million a month."
          narrative: "{leader} rejected nuclear cuts and ordered a new missile"
          do:
            - shift: {spending: union, by: 25}
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {affinity: [UNI, USA], by: -0.1, lasting: true}
    leave:
      says: "The delegations stay in Geneva."
    again:
      - text: >-
          The arms talks have opened again, and half of your missiles are older than their crews. Washington would pay to have
          fewer of them.

  one-tariff:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1994-06-01
    rate: 0.1
    if: "member(KGZ, USS) and member(KAZ, USS)"
    place: capital
    speaker: {office: minister}
    title: "The hole in the border"
    text: >-
      Chinese goods enter Kyrgyzstan free of duty and are in Moscow by Thursday. Russia's mills want one high tariff round the
      whole Union. Half of Bishkek lives on the trade.
    stake: "Russia's mills or the south's bazaars"
    answers:
      high:
        title: "One high tariff"
        icon: law
        costs: {influence: 2}
        works:
          says: "Customs bring 35 million a month. The south pays more for everything."
          narrative: "the Union adopted a high common tariff, which sheltered Russia's mills at the south's expense"
          do:
            - shift: {revenue: union, by: 35}
            - shift: {opinion: [RUS, USS], by: 0.02}
            - shift: {opinion: [KGZ, USS], by: -0.1}
            - shift: {opinion: [KAZ, USS], by: -0.05}
            - shift: {opinion: [UZB, USS], by: -0.04}
      low:
        title: "One low tariff"
        icon: talk
        works:
          says: "The bazaars thrive, and Ivanovo's mills close."
          narrative: "the Union adopted a low common tariff, which ruined the mills of Ivanovo"
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.06}
    leave:
      says: "The customs officers build large houses."

  court-rules:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1996-01-01
    rate: 0.1
    if: "member(KAZ, USS) and member(RUS, USS)"
    place: capital
    picture: masts
    speaker: {office: minister}
    title: "The court finds against Russia"
    text: >-
      The Union's court has ruled that Russia may not keep Kazakh coal off its railways. Russia has ignored it. The court has nine
      judges, and you are its only bailiff.
    stake: "Whether Union law binds Russia"
    answers:
      enforce:
        title: "Insist on the judgment"
        icon: law
        costs: {influence: 3}
        chance: 0.6
        days: 30
        works:
          says: "The coal moves. The republics have seen Russia lose a case."
          narrative: "{leader} made Russia obey the Union's court and let Kazakh coal onto its railways"
          do:
            - shift: {variable: goodwill, by: 0.05}
            - shift: {opinion: [RUS, USS], by: -0.06}
            - shift: {grievance: [RUS, UNI], by: 0.1}
        fails:
          says: "The coal stays in the sidings, and everybody has seen that too."
          narrative: "Russia defied the Union's court and kept Kazakh coal off its railways"
          do:
            - shift: {variable: goodwill, by: -0.03}
            - shift: {grievance: [RUS, UNI], by: 0.1}
      pay:
        title: "Compensate Kazakhstan yourself"
        icon: money
        works:
          says: "The till pays 250 million. Russia finds you reasonable."
          narrative: "{leader} compensated Kazakhstan for its coal rather than enforce a judgment against Russia"
          do:
            - shift: {balance: union, by: -250}
            - shift: {affinity: [RUS, UNI], by: 0.1, lasting: true}
    leave:
      says: "The judgment is printed and bound."
      do: [{shift: {opinion: [KAZ, USS], by: -0.04}}]

  mausoleum:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1997-06-01
    rate: 0.1
    meter: home
    place: capital
    speaker: {office: minister}
    title: "The tenant of Red Square"
    text: >-
      The Union pays for Lenin's upkeep, and Russia owns the ground under him. The Church offers a funeral. The pensioners who
      vote for the Union promise to lie down in front of the hearse.
    stake: "An old Union or a new one"
    answers:
      bury:
        title: "Bury him"
        icon: law
        costs: {influence: 2}
        works:
          says: "The Union looks less like its predecessor. Its oldest friends are hurt."
          narrative: "{leader} had Lenin buried"
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.05}
            - shift: {opinion: [BLR, USS], by: -0.07}
            - shift: {affinity: [UNI, USA], by: 0.1, lasting: true}
      keep:
        title: "Restore the mausoleum"
        icon: home
        works:
          says: "The old are grateful. In Baku and Tashkent it confirms a suspicion."
          narrative: "{leader} had Lenin's mausoleum restored"
          do:
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {opinion: [BLR, USS], by: 0.05}
            - shift: {opinion: [AZE, USS], by: -0.05}
            - shift: {opinion: [UZB, USS], by: -0.04}
    leave:
      says: "It is closed for repairs."

  submarine:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2000-01-01
    rate: 0.05
    meter: threat
    if: "commands(UNI, rocket-forces)"
    place: capital
    picture: ice
    speaker: {office: commander}
    title: "Knocking from the seabed"
    text: >-
      A submarine lies on the floor of the Barents Sea with men alive in her stern. The fleet's rescue craft were sold for wages
      years ago. Norway has divers, and the admirals have secrets.
    stake: "Lives and the navy's pride"
    answers:
      norway:
        title: "Call the Norwegians tonight"
        icon: aid
        chance: 0.6
        days: 30
        works:
          says: "Some of the crew come up alive. People remember who decided."
          narrative: "{leader} called in Norwegian divers, who saved some of the crew of a sunken submarine"
          do:
            - shift: {variable: goodwill, by: 0.04}
            - shift: {legitimacy: UNI, by: 0.05}
        fails:
          says: "The divers are too late, and film the state of your navy."
          narrative: "{leader} called in Norwegian divers to a sunken submarine, but they came too late"
          do: [{shift: {opinion: [RUS, USS], by: -0.03}}]
      fleet:
        title: "Refuse, and promise a new rescue service"
        icon: arms
        works:
          says: "Nobody is saved. Russia's shipyards get orders for 15 million a month."
          narrative: "{leader} refused foreign help for a sunken submarine, and its whole crew died"
          do:
            - shift: {spending: union, by: 15}
            - shift: {affinity: [RUS, UNI], by: 0.1, lasting: true}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: "The knocking stops while you are on holiday."
      do: [{shift: {variable: goodwill, by: -0.04}}]

  geneva-seat:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2002-01-01
    rate: 0.1
    presumes: "fact(south)"
    place: capital
    picture: masts
    speaker: {office: foreign minister}
    title: "One seat in Geneva"
    text: >-
      The World Trade Organization will admit the Union as one market, if you can answer for the tariffs of all its republics.
      Russia's car plants would not survive it. The south's cotton and metal would sell.
    stake: "Trade or Togliatti"
    answers:
      join:
        title: "Sign as one market"
        icon: law
        costs: {influence: 3}
        works:
          says: "Trade brings 30 million a month. The republics gain, and Russia's factory towns lose."
          narrative: "the Union joined the World Trade Organization as a single market"
          do:
            - shift: {revenue: union, by: 30}
            - shift: {variable: goodwill, by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.07}
      each:
        title: "Let each republic apply alone"
        icon: talk
        works:
          says: "Russia's government is obliged. The others learn to negotiate without you."
          narrative: "{leader} left the republics to apply to the World Trade Organization separately"
          do:
            - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {variable: goodwill, by: -0.03}
    leave:
      says: "The working party meets again next year."

  end-the-draft:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2005-01-01
    rate: 0.1
    meter: home
    if: "commands(UNI, moscow-district)"
    presumes: "member(TJK, USS) and member(BLR, USS)"
    place: capital
    picture: column
    speaker: {office: chief of staff}
    title: "The spring call-up"
    text: >-
      One young man in ten answers the Union's call-up, and the rest have a doctor's note. Volunteers would have to be paid. The
      barracks are also the last place where a Tajik meets a Belarusian.
    stake: "The cost of a willing army"
    answers:
      pay:
        title: "Pay volunteers"
        icon: money
        works:
          says: "Every mother in the Union approves. It costs 45 million a month."
          narrative: "the Union replaced its conscripts with paid volunteers"
          do:
            - shift: {spending: union, by: 45}
            - shift: {variable: goodwill, by: 0.05}
      sell:
        title: "Sell exemptions openly"
        icon: law
        works:
          says: "It brings 25 million a month. Only the poor south serves."
          narrative: "the Union began to sell exemptions from the call-up"
          do:
            - shift: {revenue: union, by: 25}
            - shift: {opinion: [TJK, USS], by: -0.07}
            - shift: {opinion: [KGZ, USS], by: -0.07}
            - shift: {opinion: [UZB, USS], by: -0.05}
    leave:
      says: "The doctors prosper."

  windfall:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    rate: 0.06
    if: "variable(oil-price) == 1 and balance(union) >= 600"
    presumes: "member(BLR, USS) and member(UZB, USS)"
    place: capital
    speaker: {office: minister}
    title: "Fat years"
    text: >-
      Oil is dear, and there is money in the till. The railways want a fast line from Minsk to Tashkent. Your finance minister
      wants to pay off the Western banks before the price falls.
    stake: "Something to show, or something saved"
    answers:
      build:
        title: "Build"
        icon: aid
        works:
          says: "It costs 600 million, and has the Union's name on every station."
          narrative: "{leader} spent an oil windfall on a fast railway"
          do:
            - shift: {balance: union, by: -600}
            - shift: {variable: goodwill, by: 0.04}
      repay:
        title: "Repay the banks"
        icon: money
        works:
          says: "It costs 600 million, and saves 15 million a month."
          narrative: "{leader} used an oil windfall to repay Western banks"
          do:
            - shift: {balance: union, by: -600}
            - shift: {spending: union, by: -15}
        if: "spending(union) >= 15"
      return:
        title: "Hand it back to Russia"
        icon: pledge
        works:
          says: "It costs 400 million. Russia's government is astonished."
          narrative: "{leader} handed an oil windfall back to Russia"
          do:
            - shift: {balance: union, by: -400}
            - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.03}
    leave:
      says: "The money stays in the till."
    again:
      - text: >-
          Oil is dear, and again every ministry has found a use for the money. The railways have a new line to propose, the
          treasury a debt, and Russia a simple question: whose is it?

  steppe-banks:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2007-01-01
    rate: 0.08
    if: "member(KAZ, USS) and variable(oil-price) == 0"
    place: capital
    speaker: {office: minister}
    title: "Queues in Alma-Ata"
    text: >-
      Kazakhstan's banks borrowed dollars and lent them for flats that nobody has finished. The savers' books have the Union's
      crest on the cover. Russians ask why that is their problem.
    stake: "What the crest is worth"
    answers:
      rescue:
        title: "Guarantee every deposit"
        icon: aid
        works:
          says: "It costs 700 million. Savers everywhere take note, and so do Russian taxpayers."
          narrative: "the Union guaranteed the deposits in Kazakhstan's failing banks"
          do:
            - shift: {balance: union, by: -700}
            - shift: {opinion: [KAZ, USS], by: 0.08}
            - shift: {variable: goodwill, by: 0.02}
            - shift: {opinion: [RUS, USS], by: -0.04}
      refuse:
        title: "Let Kazakhstan pay"
        icon: law
        works:
          says: "Russians approve. Kazakhstan borrows from China."
          narrative: "the Union refused to rescue Kazakhstan's banks, which drove the republic to borrow from China"
          do:
            - shift: {opinion: [RUS, USS], by: 0.03}
            - shift: {opinion: [KAZ, USS], by: -0.08}
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
    leave:
      says: "The queues go round the block."
      do: [{shift: {opinion: [KAZ, USS], by: -0.05}}]

  dot-su:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2010-01-01
    rate: 0.1
    meter: home
    presumes: "member(UZB, USS)"
    place: capital
    speaker: {office: minister}
    title: "Who holds the switch?"
    text: >-
      The Union's internet is one network, and the southern presidents are mocked on it daily from Moscow. They want a switch
      each. The young, who like little else about the Union, like this.
    stake: "The presidents or their young"
    answers:
      open:
        title: "Keep one open network"
        icon: law
        costs: {influence: 2}
        works:
          says: "The young are grateful. Tashkent is angry, and less secure."
          narrative: "{leader} refused to let the southern presidents censor the Union's internet"
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {stability: UZB, by: -0.05}
            - shift: {grievance: [UZB, UNI], by: 0.2}
            - shift: {grievance: [TKM, UNI], by: 0.2}
      switch:
        title: "Give each its switch"
        icon: pledge
        works:
          says: "The southern governments owe you. Their students do not."
          narrative: "{leader} let each republic censor its part of the internet"
          do:
            - shift: {debt: [UZB, UNI], by: 0.3}
            - shift: {debt: [TKM, UNI], by: 0.3}
            - shift: {debt: [TJK, UNI], by: 0.3}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: "The cable to Ashgabat is cut by a digger."

  world-cup:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2014-01-01
    rate: 0.1
    meter: home
    place: capital
    speaker: {office: envoy}
    title: "Eleven stadiums"
    text: >-
      The Union can have the football World Cup. Russia has the cities and the hotels. Every other republic has a president who
      has already chosen his seat.
    stake: "A month of being one country"
    answers:
      all:
        title: "A stadium in every republic"
        icon: aid
        works:
          says: "It costs 900 million, and for a month everybody waves the same flag."
          narrative: "the Union took on the football World Cup, with a stadium in every republic"
          do:
            - shift: {balance: union, by: -900}
            - shift: {variable: goodwill, by: 0.06}
      russia:
        title: "Let Russia host and pay"
        icon: talk
        works:
          says: "Russians enjoy it. The others watch on television."
          narrative: "{leader} left the football World Cup to Russia alone"
          do:
            - shift: {opinion: [RUS, USS], by: 0.06}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: "The bid arrives a day late."

  arctic-shelf:
    bookmark: the-union-that-stayed
    seats: [UNI, RUS]
    since: 2016-01-01
    rate: 0.1
    if: "present(UNI) and member(RUS, USS)"
    place: capital
    picture: ice
    speaker: {office: minister of energy}
    title: "Gas beyond the shore"
    text: >-
      The treaty deals with what lies under the republics, and says nothing of the seabed. The ice is retreating from a great deal
      of gas. Both governments in Moscow have drafted a licence.
    stake: "The last undivided property"
    answers:
      union:
        title: "Call the seabed the Union's"
        icon: law
        costs: {influence: 2}
        works:
          says: "The Union earns 60 million a month. Russians feel robbed."
          narrative: "{leader} assigned the gas of the Arctic seabed to the Union"
          do:
            - shift: {revenue: union, by: 60}
            - shift: {opinion: [RUS, USS], by: -0.07}
            - shift: {legitimacy: RUS, by: -0.03}
      russia:
        title: "Call it Russia's"
        icon: pledge
        works:
          says: "Russians are content. The republics without a coast are not."
          narrative: "{leader} assigned the gas of the Arctic seabed to Russia"
          do:
            - shift: {opinion: [RUS, USS], by: 0.07}
            - shift: {variable: goodwill, by: -0.03}
            - shift: {legitimacy: RUS, by: 0.03}
    leave:
      says: "Two licences are issued for the same field."
      do: [{shift: {grievance: [RUS, UNI], by: 0.1}}]

  vaccine:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2020-01-01
    rate: 0.15
    meter: home
    presumes: "fact(south)"
    place: capital
    speaker: {office: minister}
    title: "The first million doses"
    text: >-
      An epidemic has closed the borders between the republics for the first time. A Union institute in Moscow has a vaccine, and
      enough of it for one republic or for everybody's doctors.
    stake: "Who comes first"
    answers:
      heads:
        title: "Share it by population"
        icon: aid
        costs: {treasury: 2}
        works:
          says: "The republics will remember it. Muscovites wait, and complain."
          narrative: "the Union shared a scarce vaccine among the republics by population"
          do:
            - shift: {variable: goodwill, by: 0.05}
            - shift: {opinion: [RUS, USS], by: -0.07}
      russia:
        title: "Russia first, since it paid"
        icon: pledge
        works:
          says: "Russians approve. The south buys Chinese."
          narrative: "the Union gave a scarce vaccine to Russia first, and the south bought China's"
          do:
            - shift: {opinion: [RUS, USS], by: 0.08}
            - shift: {variable: goodwill, by: -0.04}
    leave:
      says: "It goes to those who know somebody."
      do: [{shift: {variable: goodwill, by: -0.02}}]

  tashkent-wavers:
    bookmark: the-union-that-stayed
    seats: [UNI, KAZ, RUS]
    once: false
    rate: 0.08
    if: "member(me, USS) and member(UZB, USS) and (opinion(UZB, USS) + variable(goodwill)) < 0.5"
    place: Tashkent
    picture: hall
    speaker: {office: envoy}
    title: "Tashkent does its sums"
    text: >-
      Uzbekistan's newspapers have started to print what its gold and cotton would earn abroad. Nothing appears in them by
      accident. If it leaves, the Union loses the heart of Central Asia.
    stake: "The largest republic of the south"
    answers:
      buy:
        title: "Buy its cotton at the world price"
        icon: money
        costs: {treasury: 3}
        works:
          says: "The articles stop."
          narrative: "{leader} kept a wavering Uzbekistan loyal by paying the world price for its cotton"
          do: [{shift: {opinion: [UZB, USS], by: 0.11}}]
      office:
        title: "Back an Uzbek as Union premier"
        icon: pledge
        costs: {influence: 2}
        works:
          says: "Tashkent is flattered. Russians are not."
          narrative: "{leader} courted a wavering Uzbekistan by backing an Uzbek as the Union's premier"
          do:
            - shift: {opinion: [UZB, USS], by: 0.12}
            - shift: {opinion: [RUS, USS], by: -0.03}
    leave:
      says: "The articles get longer."
    again:
      - text: >-
          Uzbek television has dropped Moscow's evening news for a series on Timur. The newspapers print the world price of cotton
          daily, beside the weather.

  kyiv-discount:
    bookmark: the-union-that-stayed
    seats: [UNI]
    once: false
    since: 1995-01-01
    rate: 0.015
    if: "status(UKR, USS) == 'outside' and variable(gas-debt) > 0.4"
    place: Kyiv
    speaker: {office: minister of energy}
    title: "Kyiv cannot pay"
    text: >-
      Ukraine is behind with its gas bill again, and asks the Kremlin to speak to Russia. The republics that stayed are watching
      to see whether leaving costs anything.
    stake: "The price of being outside"
    answers:
      cover:
        title: "Pay part of it"
        icon: aid
        works:
          says: "It costs 300 million. Ukrainians think better of the Union."
          narrative: "the Union paid part of Ukraine's gas bill"
          do:
            - shift: {balance: union, by: -300}
            - shift: {variable: gas-debt, by: -0.2}
            - shift: {opinion: [UKR, USS], by: 0.08}
            - shift: {debt: [UKR, UNI], by: 0.3}
      example:
        title: "Make an example of it"
        icon: law
        works:
          says: "The republics count their blessings. Kyiv will not forget."
          narrative: "{leader} refused to help Ukraine with its gas bill, as a lesson to the republics"
          do:
            - shift: {variable: goodwill, by: 0.02}
            - shift: {grievance: [UKR, UNI], by: 0.3}
            - shift: {variable: nato_weight, by: 0.04}
    leave:
      says: "You say that it is a commercial matter."
