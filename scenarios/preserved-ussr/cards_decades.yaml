# yaml-language-server: $schema=../scenario.schema.json
# The five states' own affairs over 33 years. Most of these cards are dealt whether or not the Union has lasted.

cards:

  vouchers:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1992-08-01
    rate: 0.2
    meter: home
    if: "present(UNI)"
    place: capital
    speaker: {office: minister}
    title: "Whose factories to sell?"
    text: >-
      You mean to give every Russian a voucher for a share of industry. The best plants belong to Union ministries, and
      Belarusians and Kazakhs helped to build them.
    stake: "Property, and who inherits it"
    answers:
      seize:
        title: "Sell the Union's plants too"
        icon: law
        costs: {influence: 2}
        works:
          says: "Russians get more. The Union loses 20 million a month."
          narrative: "{leader} included the Union's own factories in Russia's voucher privatisation"
          do:
            - shift: {legitimacy: RUS, by: 0.05}
            - shift: {revenue: union, by: -20}
            - shift: {grievance: [UNI, RUS], by: 0.2}
      share:
        title: "Honour every republic's vouchers"
        icon: pledge
        works:
          says: "The republics have a stake in Russia. Your voters have a smaller one."
          narrative: "{leader} opened Russia's voucher privatisation to the citizens of every republic"
          do:
            - shift: {variable: goodwill, by: 0.04}
            - shift: {legitimacy: RUS, by: -0.04}
    leave:
      says: "The directors privatise the plants themselves."
      do: [{shift: {legitimacy: RUS, by: -0.02}}]

  kuril-offer:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1993-06-01
    rate: 0.1
    if: "present(UNI)"
    place: capital
    picture: harbour
    speaker: {office: foreign minister}
    title: "Two islands"
    text: >-
      Japan would pay well for two small Kuril islands. The border is the Union's business and the islands are Russia's, so Tokyo
      has written to both of you.
    stake: "Money, and who speaks for Russia"
    answers:
      talk:
        title: "Take a loan and open talks"
        icon: money
        costs: {treasury: -3}
        works:
          says: "The loan arrives. Patriots look to the Kremlin to stop you."
          narrative: "{leader} took a Japanese loan and opened talks on two of the Kuril islands"
          do:
            - shift: {legitimacy: RUS, by: -0.06}
            - shift: {opinion: [RUS, USS], by: 0.03}
      veto:
        title: "Forbid the Kremlin to discuss it"
        icon: home
        costs: {influence: 1}
        works:
          says: "Russians cheer. The Union's foreign ministry is humiliated."
          narrative: "{leader} forbade the Union to discuss the Kuril islands with Japan"
          do:
            - shift: {legitimacy: RUS, by: 0.05}
            - shift: {grievance: [UNI, RUS], by: 0.15}
            - shift: {opinion: [RUS, USS], by: -0.02}
    leave:
      says: "Both letters go unanswered."

  loans-for-shares:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1995-01-01
    rate: 0.1
    meter: home
    presumes: "year < 2000 and variable(oil-price) == 0"
    place: capital
    picture: office
    speaker: {office: minister}
    title: "Seven bankers"
    text: >-
      The treasury is empty and an election is near. Seven bankers offer a loan and their television stations. As security they
      would like the nickel and the oil, and they do not expect to be repaid.
    stake: "This election or the next decade"
    answers:
      take:
        title: "Take the loan"
        icon: money
        costs: {treasury: -3}
        works:
          says: "Television adores you. The state is weaker."
          narrative: >-
            {leader} pledged Russia's oil and nickel to seven bankers, in return for a loan and their television stations
          do:
            - shift: {legitimacy: RUS, by: 0.05}
            - shift: {stability: RUS, by: -0.07}
      auction:
        title: "Hold an open auction"
        icon: law
        costs: {influence: 3}
        works:
          says: "The state keeps its authority. Television discovers your faults."
          narrative: "{leader} defied the bankers and sold Russia's oil and nickel at an open auction"
          do:
            - shift: {stability: RUS, by: 0.05}
            - shift: {legitimacy: RUS, by: -0.04}
            - shift: {affinity: [RUS, USA], by: 0.1, lasting: true}
    leave:
      says: "Wages are late again."
      do: [{shift: {legitimacy: RUS, by: -0.03}}]

  nato-answer:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1999-04-01
    rate: 0.1
    meter: threat
    presumes: "allied(RUS, BLR) or member(BLR, USS)"
    place: capital
    speaker: {office: chief of staff}
    title: "NATO at Brest"
    text: >-
      Poland is in NATO. The general staff wants missiles in Belarus. The foreign ministry has been offered a council in Brussels,
      with a chair but no vote.
    stake: "Deterrence or a hearing"
    answers:
      missiles:
        title: "Rearm the western border"
        icon: arms
        costs: {treasury: 3}
        works:
          says: "Your army is readier, and NATO closes ranks."
          narrative: "Russia answered Poland's entry into NATO by rearming the western border"
          do:
            - shift: {readiness: RUS, by: 0.06}
            - shift: {legitimacy: RUS, by: 0.03}
            - shift: {variable: nato_weight, by: 0.06}
            - shift: {affinity: [RUS, USA], by: -0.1, lasting: true}
      council:
        title: "Take the chair"
        icon: talk
        works:
          says: "Washington is friendlier. Your generals call it surrender."
          narrative: "Russia answered Poland's entry into NATO by accepting a seat, without a vote, in Brussels"
          do:
            - shift: {affinity: [RUS, USA], by: 0.15, lasting: true}
            - shift: {variable: nato_weight, by: -0.04}
            - shift: {legitimacy: RUS, by: -0.03}
    leave:
      says: "You protest."

  governors:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2001-01-01
    rate: 0.1
    meter: home
    if: "not present(TAT)"
    place: capital
    speaker: {office: minister}
    title: "Eighty-nine little presidents"
    text: >-
      Your governors have their own laws, police and foreign trips. You could appoint them instead. Kazan would call that what you
      once called the Kremlin's behaviour.
    stake: "Order or consent"
    answers:
      appoint:
        title: "Appoint them"
        icon: law
        costs: {influence: 3}
        works:
          says: "The provinces obey. Tatarstan resents it, and the neighbours take note."
          narrative: "{leader} began to appoint Russia's governors"
          do:
            - shift: {stability: RUS, by: 0.08}
            - shift: {variable: tatar-ambition, by: 0.15}
            - shift: {variable: goodwill, by: -0.02}
      treaties:
        title: "Sign a treaty with each"
        icon: talk
        costs: {treasury: 2}
        works:
          says: "Kazan is calmer. Russia is harder to govern."
          narrative: "{leader} signed a separate treaty with each of Russia's governors"
          do:
            - shift: {variable: tatar-ambition, by: -0.15}
            - shift: {stability: RUS, by: -0.04}
    leave:
      says: "Kalmykia opens an embassy."
      do: [{shift: {variable: tatar-ambition, by: 0.05}}]

  oil-baron:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2003-01-01
    rate: 0.1
    if: "present(UNI) and member(RUS, USS)"
    place: Tyumen
    speaker: {office: minister of energy}
    title: "An oilman changes address"
    text: >-
      Your richest oilman has registered his company under Union law, and pays for a party that wants a stronger Kremlin. His
      aircraft is refuelling in Siberia.
    stake: "Whose law protects property"
    answers:
      arrest:
        title: "Arrest him"
        icon: arms
        costs: {treasury: -3}
        works:
          says: "The company is yours. Investors and the Kremlin are appalled."
          narrative: "Russia arrested its richest oilman, who had sheltered under Union law, and took his company"
          do:
            - shift: {grievance: [UNI, RUS], by: 0.25}
            - shift: {affinity: [RUS, USA], by: -0.15, lasting: true}
            - shift: {variable: goodwill, by: -0.02}
      court:
        title: "Sue him in the Union's court"
        icon: law
        works:
          says: "The Union gains 20 million a month and some respect. You look weak."
          narrative: "Russia sued its richest oilman in the Union's court"
          do:
            - shift: {revenue: union, by: 20}
            - shift: {variable: goodwill, by: 0.03}
            - shift: {legitimacy: RUS, by: -0.04}
    leave:
      says: "The aircraft takes off."

  baltic-pipe:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2006-01-01
    rate: 0.1
    if: "not member(UKR, USS)"
    place: capital
    speaker: {office: minister of energy}
    title: "A pipe under the Baltic"
    text: >-
      Germany would take your gas by sea, past Ukraine and Belarus. Both live on the transit fees, and both have used the valve to
      argue with you.
    stake: "Freedom from your neighbours"
    answers:
      build:
        title: "Lay it"
        icon: money
        costs: {treasury: 4}
        works:
          says: "Ukraine's debt grows without the fees. Belarus feels betrayed."
          narrative: "Russia laid a gas pipeline under the Baltic, bypassing Ukraine and Belarus"
          do:
            - shift: {variable: gas-debt, by: 0.2}
            - shift: {grievance: [BLR, RUS], by: 0.15}
            - shift: {opinion: [BLR, USS], by: -0.06}
            - shift: {legitimacy: RUS, by: 0.04}
      land:
        title: "Repair the pipes on land"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Both neighbours are reassured, and owe you."
          narrative: "Russia repaired its pipelines through Ukraine and Belarus instead of bypassing them"
          do:
            - shift: {debt: [UKR, RUS], by: 0.2}
            - shift: {debt: [BLR, RUS], by: 0.2}
            - shift: {affinity: [UKR, RUS], by: 0.08, lasting: true}
    leave:
      says: "The survey ships go home."

  gas-for-china:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2012-01-01
    rate: 0.1
    place: capital
    picture: pipes
    speaker: {office: foreign minister}
    title: "Beijing names a price"
    text: >-
      China will buy Siberian gas for thirty years, cheaply. It has mentioned that Turkmenistan would sell for less, and that the
      pipe from there is shorter.
    stake: "A customer or a neighbour"
    answers:
      sign:
        title: "Undercut the Turkmens"
        icon: money
        costs: {treasury: -3}
        works:
          says: "The advance is paid. You need China more, and Ashgabat is bitter."
          narrative: "Russia undercut Turkmenistan to win a thirty-year gas contract with China"
          do:
            - shift: {dependence: [RUS, CHN], by: 0.1, lasting: true}
            - shift: {grievance: [TKM, RUS], by: 0.2}
            - shift: {opinion: [TKM, USS], by: -0.08}
      cartel:
        title: "Bargain together with them"
        icon: talk
        costs: {influence: 3}
        works:
          says: "Ashgabat sees a use for Moscow. Beijing is cooler."
          narrative: "Russia joined Turkmenistan in bargaining with China over gas"
          do:
            - shift: {opinion: [TKM, USS], by: 0.1}
            - shift: {affinity: [TKM, RUS], by: 0.1, lasting: true}
            - shift: {affinity: [RUS, CHN], by: -0.08, lasting: true}
    leave:
      says: "The talks enter their tenth year."

  pension-age:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2017-01-01
    rate: 0.1
    meter: home
    place: capital
    speaker: {office: minister}
    title: "Five more years of work"
    text: >-
      The pension fund is empty. You can raise the age, or let several million Central Asians work legally and pay in. Your voters
      have told pollsters that they want neither.
    stake: "Which anger to face"
    answers:
      age:
        title: "Raise the age"
        icon: money
        costs: {treasury: -3}
        works:
          says: "The fund is sound, and you are not forgiven."
          narrative: "{leader} raised Russia's pension age"
          do: [{shift: {legitimacy: RUS, by: -0.08}}]
      migrants:
        title: "Register the migrants"
        icon: law
        costs: {influence: 2}
        works:
          says: "The south is tied closer to you. Russians grumble about it."
          narrative: "{leader} filled Russia's pension fund by legalising millions of Central Asian workers"
          do:
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
            - shift: {dependence: [TJK, RUS], by: 0.08, lasting: true}
            - shift: {variable: goodwill, by: 0.02}
            - shift: {opinion: [RUS, USS], by: -0.06}
            - shift: {legitimacy: RUS, by: -0.02}
    leave:
      says: "Pensions fall behind prices."
      do: [{shift: {legitimacy: RUS, by: -0.04}}]

  minsk-proposes:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.1
    if: "flag(union-ended)"
    place: Minsk
    picture: office
    speaker: {office: envoy}
    title: "A Union for two"
    text: >-
      Belarus misses the Union, and proposes a small one with you. It has in mind Russian gas prices, Russian subsidies and an
      equal vote.
    stake: "A loyal neighbour and its upkeep"
    answers:
      pay:
        title: "Pay for the friendship"
        icon: pledge
        costs: {treasury: 3}
        works:
          says: "Belarus is bound closer to you, and nostalgic Russians are pleased."
          narrative: "Russia bound Belarus to itself with cheap gas and subsidies"
          do:
            - shift: {affinity: [BLR, RUS], by: 0.15, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.08, lasting: true}
            - shift: {legitimacy: RUS, by: 0.03}
      pipes:
        title: "Ask for its pipelines first"
        icon: money
        costs: {treasury: -2}
        works:
          says: "You get the transit fees. Minsk starts to learn Polish."
          narrative: "Russia demanded Belarus's pipelines as the price of a closer union"
          do:
            - shift: {grievance: [BLR, RUS], by: 0.25}
            - shift: {affinity: [BLR, USA], by: 0.1, lasting: true}
    leave:
      says: "A commission designs a flag."

  germans-leave:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1992-10-01
    rate: 0.15
    meter: home
    place: capital
    speaker: {office: minister}
    title: "The Germans are packing"
    text: >-
      Nearly a million Germans, deported here in 1941, have been offered passports by Bonn. They run your best farms. As many
      Kazakhs live in China and Mongolia, and would come if asked.
    stake: "Who will live on the steppe"
    answers:
      stay:
        title: "Give them land to stay"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "Many stay. The north is steadier, and trusts you."
          narrative: "{leader} gave Kazakhstan's Germans land to keep them from emigrating"
          do:
            - shift: {stability: KAZ, by: 0.06}
            - shift: {opinion: [KAZ, USS], by: 0.02}
      call:
        title: "Call the Kazakhs home"
        icon: home
        costs: {treasury: 1}
        works:
          says: "The south cheers. Russians in the north wonder whether they are next."
          narrative: "{leader} called the Kazakhs of China and Mongolia home to replace the departing Germans"
          do:
            - shift: {legitimacy: KAZ, by: 0.06}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
            - shift: {opinion: [KAZ, USS], by: -0.03}
    leave:
      says: "The villages empty."
      do: [{shift: {stability: KAZ, by: -0.03}}]

  cossack-circle:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    once: false
    since: 1994-01-01
    rate: 0.02
    meter: threat
    presumes: "not at_war(RUS, KAZ) and not fired(northern-rising)"
    place: edge
    picture: square
    speaker: {office: commander}
    title: "Cossacks on parade"
    text: >-
      Men in their grandfathers' uniforms are drilling in the northern towns, and say that the border was drawn by mistake. Their
      sabres are tin. Their friends in the Russian parliament are real.
    stake: "The north"
    answers:
      arrest:
        title: "Arrest the atamans"
        icon: arms
        works:
          says: "The drilling stops. Russia takes offence."
          narrative: "Kazakhstan arrested the leaders of the Cossacks who were drilling in its northern towns"
          do:
            - shift: {stability: KAZ, by: 0.05}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {opinion: [RUS, USS], by: -0.02}
      moscow:
        title: "Ask Moscow to disown them"
        icon: talk
        costs: {influence: 2}
        works:
          says: "It does, and you owe it a favour."
          narrative: "{leader} persuaded Moscow to disown the Cossacks of northern Kazakhstan"
          do:
            - shift: {stability: KAZ, by: 0.04}
            - shift: {debt: [KAZ, RUS], by: 0.2}
            - shift: {affinity: [KAZ, RUS], by: 0.05, lasting: true}
    leave:
      says: "They parade again on Sunday."
      do: [{shift: {stability: KAZ, by: -0.03}}]
    again:
      - text: >-
          A Russian deputy has called your northern provinces a gift that can be taken back. In Petropavl, the Cossack circle has
          had the speech framed.

  irtysh:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1999-01-01
    rate: 0.1
    presumes: "not at_war(RUS, KAZ) and not crisis_open(northern-rising)"
    place: capital
    speaker: {office: foreign minister}
    title: "A canal on the Black Irtysh"
    text: >-
      China is diverting the river that feeds your east and then flows on to Omsk. It will talk to you alone, pleasantly. With
      Russia at the table it would have to listen.
    stake: "Water, and whose help to need"
    answers:
      together:
        title: "Go to Beijing with Russia"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Both your peoples see the use of standing together. China is cooler."
          narrative: "Kazakhstan and Russia jointly opposed China's diversion of the Irtysh"
          do:
            - shift: {opinion: [KAZ, USS], by: 0.04}
            - shift: {opinion: [RUS, USS], by: 0.03}
            - shift: {affinity: [KAZ, RUS], by: 0.05, lasting: true}
            - shift: {affinity: [KAZ, CHN], by: -0.1, lasting: true}
      alone:
        title: "Take compensation"
        icon: money
        costs: {treasury: -2}
        works:
          says: "China pays. Your farmers and Omsk go short."
          narrative: "Kazakhstan accepted Chinese money for the diversion of the Irtysh"
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
            - shift: {legitimacy: KAZ, by: -0.03}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
    leave:
      says: "The river is lower each year."
      do: [{shift: {legitimacy: KAZ, by: -0.02}}]

  kashagan:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 2002-01-01
    rate: 0.1
    place: Tengiz
    speaker: {office: minister of energy}
    title: "Oil under the shallows"
    text: >-
      The largest field found in thirty years lies under your corner of the Caspian. Western firms can drill it. Russian firms
      cannot, and expect a share.
    stake: "The best price or the nearest partner"
    answers:
      west:
        title: "Sell to the highest bidder"
        icon: money
        costs: {treasury: -3}
        works:
          says: "The bonus is large. Russians ask what they get from you."
          narrative: "Kazakhstan sold the Kashagan oilfield to Western firms"
          do:
            - shift: {affinity: [KAZ, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {opinion: [RUS, USS], by: -0.03}
      russia:
        title: "Give Russia a quarter"
        icon: pledge
        works:
          says: "Russia has a stake in your quiet. Your patriots have a grievance."
          narrative: "Kazakhstan gave Russia a quarter of the Kashagan oilfield"
          do:
            - shift: {debt: [RUS, KAZ], by: 0.3}
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {legitimacy: KAZ, by: -0.04}
    leave:
      says: "The seals keep it for now."

  oil-strike:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    once: false
    since: 2008-01-01
    rate: 0.05
    meter: home
    if: "month >= 8"
    place: Aktau
    picture: pipes
    speaker: {office: minister}
    title: "The oilmen sit down"
    text: >-
      The men who pump the country's wealth have been on the square of their desert town since May. They earn a third of what the
      foreigners beside them do. The police have asked for live rounds.
    stake: "Wages or order"
    answers:
      pay:
        title: "Make up their wages"
        icon: money
        costs: {treasury: 4}
        works:
          says: "They go back to work, and think better of you."
          narrative: "{leader} ended a long strike of oil workers by raising their wages"
          do: [{shift: {legitimacy: KAZ, by: 0.06}}]
      clear:
        title: "Clear the square"
        icon: arms
        works:
          says: "It is cleared, and people are dead. Nobody strikes now."
          narrative: "Kazakh police broke a strike of oil workers with live fire"
          do:
            - shift: {stability: KAZ, by: 0.06}
            - shift: {legitimacy: KAZ, by: -0.09}
            - shift: {affinity: [KAZ, USA], by: -0.1, lasting: true}
    leave:
      says: "The strike spreads along the coast."
      do: [{shift: {stability: KAZ, by: -0.04}}]
    again:
      - text: >-
          The price of motor gas has doubled in the province that produces it. The oil towns have blocked the highway, and the
          slogans are no longer about gas.

  land-leases:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    since: 2015-01-01
    rate: 0.1
    meter: home
    place: capital
    picture: steppe
    speaker: {office: minister}
    title: "A million hectares"
    text: >-
      A Chinese company would rent idle land for twenty-five years and bring its own workers. The rumour has reached the bazaars,
      where it is a sale and for ever.
    stake: "Rent or calm"
    answers:
      lease:
        title: "Sign the lease"
        icon: money
        costs: {treasury: -3}
        works:
          says: "The rent is paid in advance. There are crowds in five towns."
          narrative: "{state} leased farmland to a Chinese company, which set off protests in five towns"
          do:
            - shift: {legitimacy: me, by: -0.07}
            - shift: {dependence: [me, CHN], by: 0.08, lasting: true}
      ban:
        title: "Ban foreign tenants"
        icon: law
        works:
          says: "It is popular, and Beijing is offended."
          narrative: "{state} offended Beijing by banning foreign leases of farmland"
          do:
            - shift: {legitimacy: me, by: 0.04}
            - shift: {affinity: [me, CHN], by: -0.12, lasting: true}
    leave:
      says: "The rumour grows."
      do: [{shift: {legitimacy: me, by: -0.02}}]

  union-dues:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    once: false
    since: 1994-01-01
    rate: 0.03
    if: "present(UNI) and member(me, USS) and contribution(me, union) >= 15"
    place: capital
    speaker: {office: minister}
    title: "Your line in the budget"
    text: >-
      The Union's budget is being drafted, and your vote is needed. You could sell it for a lower contribution. Russians read
      these tables more closely than anybody.
    stake: "Your money or Russia's patience"
    answers:
      less:
        title: "Hold out for a rebate"
        icon: money
        costs: {influence: 2}
        works:
          says: "Your contribution falls by 15 million a month. Russians notice."
          narrative: "{state} sold its vote on the Union's budget for a rebate"
          do:
            - shift: {contribution: [me, union], by: -15}
            - shift: {opinion: [me, USS], by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.03}
      more:
        title: "Offer to pay more"
        icon: pledge
        works:
          says: "Your contribution rises by 15 million a month. Russians notice that too."
          narrative: "{state} volunteered to pay more into the Union's budget"
          do:
            - shift: {contribution: [me, union], by: 15}
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {legitimacy: me, by: -0.02}
    leave:
      says: "You vote with the majority."
    again:
      - text: >-
          Russian television has worked out what each of your citizens costs each of its viewers. The new budget is due, and the
          Kremlin asks for a gesture.

  muruntau:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1992-09-01
    rate: 0.15
    if: "present(UNI) and member(UZB, USS)"
    place: capital
    speaker: {office: minister}
    title: "The gold flight"
    text: >-
      Every month an aircraft takes the gold of Muruntau to the Union's vault. Until recently your government was not told how
      much. It could be sent to Zurich instead.
    stake: "Gold or transfers"
    answers:
      keep:
        title: "Keep the gold"
        icon: money
        costs: {treasury: -3}
        works:
          says: "You have a reserve of your own. The Union cuts 20 million a month."
          narrative: "Uzbekistan stopped sending its gold to the Union, which cut its transfers in reply"
          do:
            - shift: {transfer: [UZB, union], by: -20}
            - shift: {opinion: [UZB, USS], by: -0.04}
            - shift: {legitimacy: UZB, by: 0.03}
      publish:
        title: "Send it, and publish the weight"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Russians learn that the south pays too."
          narrative: "Uzbekistan published how much gold it sent to the Union"
          do:
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {debt: [UNI, UZB], by: 0.2}
    leave:
      says: "The aircraft leaves on time."

  empty-plinth:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1994-01-01
    rate: 0.1
    meter: home
    place: capital
    speaker: {office: minister}
    title: "Who replaces Marx?"
    text: >-
      The plinth in Tashkent's central square has held a tsarist general, Stalin and Marx. Your historians propose Timur, on a
      horse. He is remembered less fondly by the neighbours.
    stake: "A nation of your own"
    answers:
      timur:
        title: "Timur"
        icon: home
        costs: {treasury: 1}
        works:
          says: "The country has a past that does not lead to Moscow."
          narrative: "Uzbekistan raised a statue of Timur where Marx had stood in Tashkent"
          do:
            - shift: {legitimacy: UZB, by: 0.06}
            - shift: {opinion: [UZB, USS], by: -0.05}
            - shift: {grievance: [TJK, UZB], by: 0.1}
      quake:
        title: "The rebuilders of 1966"
        icon: pledge
        works:
          says: "It honours all who rebuilt the city after the earthquake. Russia is touched."
          narrative: "Uzbekistan raised a monument to the Soviet workers who had rebuilt Tashkent in 1966"
          do:
            - shift: {affinity: [UZB, RUS], by: 0.08, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.02}
            - shift: {legitimacy: UZB, by: -0.02}
    leave:
      says: "A flower bed is planted."

  two-rates:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1997-01-01
    rate: 0.1
    meter: home
    place: capital
    speaker: {office: minister}
    title: "Two prices for a dollar"
    text: >-
      Dollars cost three times more in the bazaar than at the state bank. The difference keeps your ministers loyal and foreign
      investors away.
    stake: "The elite or the economy"
    answers:
      free:
        title: "Allow one price"
        icon: law
        costs: {influence: 3}
        works:
          says: "Traders bless you. Some powerful families do not."
          narrative: "{leader} freed Uzbekistan's exchange rate"
          do:
            - shift: {legitimacy: UZB, by: 0.07}
            - shift: {stability: UZB, by: -0.06}
            - shift: {affinity: [UZB, USA], by: 0.1, lasting: true}
      raid:
        title: "Raid the money changers"
        icon: arms
        costs: {treasury: -2}
        works:
          says: "The state has their dollars, and the bazaar has a grudge."
          narrative: "Uzbek police raided the money changers of the bazaars"
          do:
            - shift: {stability: UZB, by: 0.04}
            - shift: {legitimacy: UZB, by: -0.05}
    leave:
      says: "Wages are carried home in sacks."

  cotton-children:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 2005-01-01
    rate: 0.3
    if: "month >= 9 and month <= 11"
    place: capital
    picture: steppe
    speaker: {office: foreign minister}
    title: "School closes in September"
    text: >-
      A million pupils pick your cotton each autumn, and Western shops have begun a boycott. Paid pickers would eat the profit.
      Russian mills ask no questions, and pay less.
    stake: "The harvest and who gathers it"
    answers:
      pay:
        title: "Pay adults to pick"
        icon: aid
        costs: {treasury: 4}
        works:
          says: "Parents are grateful, and the boycott ends."
          narrative: "Uzbekistan ended a Western boycott by taking its schoolchildren out of the cotton fields"
          do:
            - shift: {legitimacy: UZB, by: 0.07}
            - shift: {affinity: [UZB, USA], by: 0.1, lasting: true}
      russia:
        title: "Sell it all to Russia"
        icon: pledge
        works:
          says: "The crop is sold, and you depend more on the buyer."
          narrative: "Uzbekistan answered a Western boycott over child labour by selling all its cotton to Russia"
          do:
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
            - shift: {affinity: [UZB, RUS], by: 0.06, lasting: true}
            - shift: {legitimacy: UZB, by: -0.02}
    leave:
      says: "The bales wait in the port."
      do: [{shift: {legitimacy: UZB, by: -0.02}}]

  rogun:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 2008-01-01
    rate: 0.1
    meter: threat
    place: Dushanbe
    speaker: {office: minister of energy}
    title: "The tallest dam in the world"
    text: "Tajikistan has resumed work on the Rogun dam, upstream of your cotton. Every sack of its cement crosses your railways."
    stake: "Your water and your neighbour"
    answers:
      block:
        title: "Hold the wagons"
        icon: arms
        works:
          says: "Your farmers approve. Tajikistan will not forget."
          narrative: "Uzbekistan held up the cement for Tajikistan's Rogun dam"
          do:
            - shift: {legitimacy: UZB, by: 0.04}
            - shift: {grievance: [TJK, UZB], by: 0.3}
            - shift: {opinion: [TJK, USS], by: -0.05}
      buy:
        title: "Buy a share in the dam"
        icon: money
        costs: {treasury: 3}
        works:
          says: "You have a say in the sluices, and a friend in Dushanbe."
          narrative: "Uzbekistan bought a share in Tajikistan's Rogun dam"
          do:
            - shift: {affinity: [TJK, UZB], by: 0.2, lasting: true}
            - shift: {stability: UZB, by: 0.03}
    leave:
      says: "The wall rises."
      do: [{shift: {legitimacy: UZB, by: -0.02}}]

  nukus:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 2018-01-01
    rate: 0.1
    meter: home
    place: Nukus
    speaker: {office: minister}
    title: "Nukus has read the constitution"
    text: >-
      Your constitution lets Karakalpakstan leave by referendum. Nobody minded until gas was found under the dry bed of the Aral
      Sea. Your lawyers suggest removing the clause quietly.
    stake: "A right of exit, at home"
    answers:
      strike:
        title: "Remove the clause"
        icon: law
        chance: 0.5
        days: 30
        works:
          says: "It passes unnoticed among two hundred amendments."
          narrative: "Uzbekistan quietly removed Karakalpakstan's right to secede"
          do: [{shift: {stability: UZB, by: 0.06}}]
        fails:
          says: "Nukus riots, and the clause is put back."
          narrative: "riots in Nukus defeated an attempt to remove Karakalpakstan's right to secede"
          do:
            - shift: {stability: UZB, by: -0.06}
            - shift: {legitimacy: UZB, by: -0.05}
      share:
        title: "Leave it a share of the gas"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "Nukus gets clean water, and forgets the clause."
          narrative: "Uzbekistan left Karakalpakstan a share of the gas found under the Aral Sea"
          do: [{shift: {legitimacy: UZB, by: 0.05}}]
    leave:
      says: "The clause stays."

  coupons:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1992-06-01
    until: 1997-12-31
    rate: 0.25
    meter: home
    place: capital
    picture: market
    speaker: {office: minister}
    title: "Coupons by the kilogram"
    text: >-
      Your temporary money loses a third of its value every month, because you print it to pay the mines and farms. Stopping would
      close them. Moscow still takes roubles for gas.
    stake: "Prices or jobs"
    answers:
      stop:
        title: "Stop the presses"
        icon: law
        costs: {influence: 2}
        works:
          says: "Prices steady, and the West approves. The east is out of work."
          narrative: "{leader} halted Ukraine's inflation at the price of mass unemployment in the east"
          do:
            - shift: {stability: UKR, by: 0.05}
            - shift: {legitimacy: UKR, by: -0.05}
            - shift: {affinity: [UKR, USA], by: 0.1, lasting: true}
      roubles:
        title: "Borrow roubles in Moscow"
        icon: pledge
        works:
          says: "Wages are paid, and the loan is added to your gas debt."
          narrative: "Ukraine borrowed roubles in Moscow to pay its wages"
          do:
            - shift: {legitimacy: UKR, by: 0.04}
            - shift: {variable: gas-debt, by: 0.12}
    leave:
      says: "Everybody is a millionaire."
      do: [{shift: {legitimacy: UKR, by: -0.04}}]

  two-languages:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    since: 1994-01-01
    rate: 0.02
    meter: home
    presumes: "fact(ukrainian-crimea)"
    place: capital
    speaker: {office: minister}
    title: "The language of the forms"
    text: >-
      Half of the country speaks Russian at home and fills in its forms in Ukrainian. An election is near, and each half has been
      told that it is about to be silenced.
    stake: "The west's votes or the south's calm"
    answers:
      regions:
        title: "Let each region choose"
        icon: law
        works:
          says: "Crimea and the east relax. Lviv does not."
          narrative: "{leader} let each region of Ukraine choose its language"
          do:
            - shift: {variable: crimean-unrest, by: -0.12}
            - shift: {legitimacy: UKR, by: -0.04}
      one:
        title: "One state language"
        icon: home
        works:
          says: "Your own voters are delighted. Crimea is not."
          narrative: "{leader} made Ukrainian the only state language, to the anger of Crimea"
          do:
            - shift: {legitimacy: UKR, by: 0.06}
            - shift: {variable: crimean-unrest, by: 0.12}
    leave:
      says: "Officials speak a mixture."
    again:
      - text: >-
          A bill would have every film dubbed into Ukrainian. The cinemas of Odesa and Simferopol say that they will close, and
          the writers that the language will die.
      - text: >-
          A court in Odesa has thrown out a case because nobody present could conduct it in the state language. Lviv is outraged,
          and so is Odesa. Both want a law.

  tanks-for-pakistan:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1996-01-01
    rate: 0.1
    presumes: "fact(gas-debt)"
    place: Kharkiv
    speaker: {office: minister}
    title: "Three hundred tanks"
    text: >-
      Pakistan wants to buy Kharkiv's tanks. Their guns are made in Russia, which sells to India and refuses to deliver. You could
      learn to make the guns.
    stake: "An industry of your own"
    answers:
      own:
        title: "Make the guns and sell"
        icon: arms
        costs: {influence: 2, treasury: -2}
        works:
          says: "Pakistan pays, and you need Russia less. It is annoyed."
          narrative: "Ukraine sold tanks to Pakistan over Russia's objections"
          do:
            - shift: {dependence: [UKR, RUS], by: -0.06, lasting: true}
            - shift: {grievance: [RUS, UKR], by: 0.15}
      drop:
        title: "Drop the order for a gas discount"
        icon: pledge
        works:
          says: "Your gas debt falls. Kharkiv works three days a week."
          narrative: "Ukraine gave up a sale of tanks to Pakistan for a discount on Russian gas"
          do:
            - shift: {variable: gas-debt, by: -0.18}
            - shift: {legitimacy: UKR, by: -0.03}
    leave:
      says: "Pakistan asks China."

  sevastopol-lease:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    since: 1997-01-01
    rate: 0.015
    if: "not commands(UKR, black-sea-fleet) and not flag(crimea-lost)"
    presumes: "fact(gas-debt) and not at_war(RUS, UKR) and not crisis_open(crimean-rising)"
    place: Sevastopol
    picture: harbour
    speaker: {office: foreign minister}
    title: "The lease on the bays"
    text: >-
      Moscow wants a long lease on Sevastopol's bays for its fleet, and would pay in gas. Every year of it is a year in which the
      city's wages come from Moscow.
    stake: "Gas now or Crimea later"
    answers:
      long:
        title: "Sign a long lease"
        icon: money
        works:
          says: "Your gas debt falls sharply. Sevastopol looks to Moscow."
          narrative: "Ukraine granted Moscow a long lease on Sevastopol, paid for in gas"
          do:
            - shift: {variable: gas-debt, by: -0.3}
            - shift: {variable: crimean-unrest, by: 0.1}
            - shift: {legitimacy: UKR, by: -0.03}
      short:
        title: "One year at a time"
        icon: law
        costs: {treasury: 2}
        works:
          says: "You start to find the city other work. Russia is offended."
          narrative: "Ukraine refused to lease Sevastopol for more than a year at a time"
          do:
            - shift: {variable: crimean-unrest, by: -0.08}
            - shift: {grievance: [RUS, UKR], by: 0.15}
    leave:
      says: "The fleet stays, and pays nothing."

  gas-middleman:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2000-01-01
    rate: 0.1
    meter: home
    if: "not member(UKR, USS)"
    presumes: "fact(gas-debt)"
    place: capital
    speaker: {office: minister of energy}
    title: "A company in Zug"
    text: >-
      All your gas is bought through a Swiss company with three employees. It keeps a fifth of the price, and pays for a third of
      your majority in parliament.
    stake: "The gas bill or your majority"
    answers:
      cut:
        title: "Buy directly"
        icon: law
        costs: {influence: 3}
        works:
          says: "Your gas debt falls. Your majority wobbles."
          narrative: "{leader} cut out the Swiss middleman that had kept a fifth of Ukraine's gas bill"
          do:
            - shift: {variable: gas-debt, by: -0.2}
            - shift: {stability: UKR, by: -0.05}
            - shift: {legitimacy: UKR, by: 0.03}
      share:
        title: "Ask for the state's share"
        icon: money
        costs: {treasury: -3}
        works:
          says: "The treasury gains, and the debt goes on growing."
          narrative: "Ukraine's treasury took a cut from the middleman that sold it gas"
          do:
            - shift: {variable: gas-debt, by: 0.12}
            - shift: {stability: UKR, by: 0.03}
    leave:
      says: "The company hires a fourth."
      do: [{shift: {variable: gas-debt, by: 0.05}}]

  tuzla:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2003-01-01
    rate: 0.1
    meter: threat
    if: "not flag(crimea-lost) and not at_war(RUS, UKR) and not member(UKR, USS)"
    presumes: "fact(gas-debt)"
    place: Sevastopol
    picture: harbour
    speaker: {office: commander}
    title: "A causeway in the strait"
    text: >-
      Russian lorries are tipping rock into the Kerch Strait, towards a sandbank that is yours. Whoever has the sandbank has the
      shipping channel. Moscow says that it is a local initiative.
    stake: "A sandbank and a precedent"
    answers:
      stand:
        title: "Put border guards on it"
        icon: arms
        chance: 0.7
        days: 30
        works:
          says: "The lorries stop a hundred metres short. The country is proud."
          narrative: "Ukrainian border guards stopped a Russian causeway just short of the island of Tuzla"
          do:
            - shift: {legitimacy: UKR, by: 0.07}
            - shift: {grievance: [RUS, UKR], by: 0.15}
        fails:
          says: "The lorries keep coming, and Crimea enjoys the sight."
          narrative: "Ukrainian border guards failed to stop a Russian causeway to the island of Tuzla"
          do:
            - shift: {variable: crimean-unrest, by: 0.12}
            - shift: {grievance: [RUS, UKR], by: 0.15}
      share:
        title: "Offer to share the channel"
        icon: talk
        works:
          says: "Russia is content, and lowers your debt. Kyiv calls it a retreat."
          narrative: "Ukraine agreed to share the Kerch Strait with Russia"
          do:
            - shift: {variable: gas-debt, by: -0.1}
            - shift: {affinity: [UKR, RUS], by: 0.06, lasting: true}
            - shift: {legitimacy: UKR, by: -0.05}
    leave:
      says: "The sandbank becomes a peninsula."
      do: [{shift: {legitimacy: UKR, by: -0.04}}]

  feodosia:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2006-01-01
    rate: 0.1
    meter: threat
    if: "not flag(crimea-lost) and not member(UKR, USS)"
    place: Sevastopol
    picture: harbour
    speaker: {office: chief of staff}
    title: "Marines at Feodosia"
    text: >-
      An American ship has come for an exercise, and Crimean pensioners have blocked the port gates. Your army learns more in
      these two weeks than in the rest of the year.
    stake: "Training or quiet"
    answers:
      hold:
        title: "Hold the exercise"
        icon: arms
        works:
          says: "Your army is readier, and Crimea angrier."
          narrative: "Ukraine held an exercise with the Americans in Crimea, despite local protests"
          do:
            - shift: {readiness: UKR, by: 0.07}
            - shift: {affinity: [UKR, USA], by: 0.1, lasting: true}
            - shift: {variable: crimean-unrest, by: 0.12}
      move:
        title: "Move it to the mainland"
        icon: talk
        costs: {treasury: 2}
        works:
          says: "It is smaller and dearer. Crimea feels heard."
          narrative: "protests made Ukraine move an exercise with the Americans out of Crimea"
          do:
            - shift: {readiness: UKR, by: 0.03}
            - shift: {variable: crimean-unrest, by: -0.05}
    leave:
      says: "The ship sails home unloaded."
      do: [{shift: {affinity: [UKR, USA], by: -0.05, lasting: true}}]

  shale:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2012-01-01
    rate: 0.1
    place: Donetsk
    speaker: {office: minister of energy}
    title: "Gas of your own"
    text: >-
      Western firms think that there is gas in the shale under the Donbas. The miners fear for their water. Insulating the
      country's flats would save as much, and bore everybody.
    stake: "A smaller gas bill"
    answers:
      drill:
        title: "Let them drill"
        icon: money
        costs: {influence: 2}
        chance: 0.45
        days: 30
        works:
          says: "There is gas, and you need much less of Russia's."
          narrative: "Western firms found shale gas in the Donbas, which lessened Ukraine's need for Russia's"
          do:
            - shift: {variable: gas-debt, by: -0.3}
            - shift: {dependence: [UKR, RUS], by: -0.12, lasting: true}
        fails:
          says: "The wells are dry, and the east is angry."
          narrative: "Western firms drilled for shale gas in the Donbas, and found none"
          do: [{shift: {stability: UKR, by: -0.04}}]
      insulate:
        title: "Insulate the flats"
        icon: aid
        costs: {treasury: 4}
        works:
          says: "The bill falls, a little and for certain."
          narrative: "Ukraine cut its gas bill by insulating its flats"
          do:
            - shift: {variable: gas-debt, by: -0.15}
            - shift: {dependence: [UKR, RUS], by: -0.05, lasting: true}
    leave:
      says: "People regulate the heat by opening windows."

  own-church:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2016-01-01
    rate: 0.1
    meter: home
    presumes: "fact(ukrainian-crimea)"
    place: capital
    speaker: {office: envoy}
    title: "A letter from Constantinople"
    text: >-
      The Ecumenical Patriarch would recognise a Ukrainian church independent of Moscow's. Twelve thousand parishes would have to
      choose, and those of Crimea have chosen already.
    stake: "The last tie to Moscow"
    answers:
      ask:
        title: "Ask for it"
        icon: home
        costs: {influence: 2}
        works:
          says: "Bells ring in Kyiv. Russia and Crimea are outraged."
          narrative: "{leader} sought a Ukrainian church independent of Moscow"
          do:
            - shift: {legitimacy: UKR, by: 0.08}
            - shift: {grievance: [RUS, UKR], by: 0.2}
            - shift: {variable: crimean-unrest, by: 0.12}
      neutral:
        title: "Keep the state out of it"
        icon: law
        works:
          says: "The south is reassured. Your patriots are disappointed."
          narrative: "{leader} kept the state out of the quarrel over an independent Ukrainian church"
          do:
            - shift: {variable: crimean-unrest, by: -0.08}
            - shift: {legitimacy: UKR, by: -0.03}
    leave:
      says: "The letter waits."

  black-earth:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2019-01-01
    rate: 0.1
    meter: home
    presumes: "fact(gas-debt)"
    place: capital
    picture: steppe
    speaker: {office: minister}
    title: "Black earth for sale"
    text: >-
      Seven million Ukrainians own farmland that they are forbidden to sell. Western lenders will clear much of your gas debt if
      the ban ends. The villages expect to be bought by foreigners.
    stake: "Credit or the villages"
    answers:
      open:
        title: "End the ban"
        icon: law
        costs: {influence: 2}
        works:
          says: "The loan arrives. Tractors block the road to parliament."
          narrative: "Ukraine allowed the sale of farmland in return for a Western loan"
          do:
            - shift: {variable: gas-debt, by: -0.25}
            - shift: {legitimacy: UKR, by: -0.06}
      keep:
        title: "Extend it again"
        icon: home
        works:
          says: "The villages are relieved, and the lenders leave."
          narrative: "Ukraine extended its ban on selling farmland, and lost a Western loan"
          do:
            - shift: {legitimacy: UKR, by: 0.04}
            - shift: {affinity: [UKR, USA], by: -0.08, lasting: true}
    leave:
      says: "The ban extends itself."

  earthquake-zone:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1993-01-01
    rate: 0.15
    meter: home
    if: "present(UNI)"
    presumes: "fact(armenian-karabakh)"
    place: Gyumri
    picture: blocks
    speaker: {office: minister}
    title: "The cranes have gone"
    text: >-
      Moscow promised to rebuild the earthquake zone in two years. Its builders left when you declined the Union treaty, and
      Gyumri still lives in shipping containers.
    stake: "Homes or trenches"
    answers:
      ask:
        title: "Hold the Union to the promise"
        icon: talk
        costs: {influence: 3}
        works:
          says: "Some cranes return, at the Union's expense. Baku objects."
          narrative: "{leader} made the Union resume the rebuilding of Armenia's earthquake zone"
          do:
            - shift: {balance: union, by: -150}
            - shift: {legitimacy: ARM, by: 0.05}
            - shift: {opinion: [AZE, USS], by: -0.03}
            - shift: {debt: [ARM, UNI], by: 0.2}
      own:
        title: "Use the army's cement"
        icon: aid
        works:
          says: "Gyumri gets flats, and Karabakh fewer bunkers."
          narrative: "Armenia rebuilt Gyumri with cement that had been meant for Karabakh's bunkers"
          do:
            - shift: {legitimacy: ARM, by: 0.07}
            - shift: {variable: karabakh-defences, by: -0.08}
    leave:
      says: "The containers rust."
      do: [{shift: {legitimacy: ARM, by: -0.03}}]

  veterans:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1995-01-01
    rate: 0.1
    meter: home
    presumes: "fact(armenian-karabakh) and fired(karabakh-war) and not at_war(AZE, ARM)"
    place: capital
    picture: column
    speaker: {office: chief of staff}
    title: "The veterans want ministries"
    text: >-
      The volunteers' commanders have come home with their rifles, and have taken over the petrol trade. They would now like the
      interior ministry. They are also your reserve.
    stake: "Who governs, and who fights"
    answers:
      admit:
        title: "Bring them into the government"
        icon: pledge
        works:
          says: "The front is well manned. Voters see who really rules."
          narrative: "{leader} brought the commanders of the Karabakh volunteers into the government"
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {legitimacy: ARM, by: -0.06}
      disarm:
        title: "Disarm them"
        icon: law
        costs: {influence: 3}
        chance: 0.65
        days: 30
        works:
          says: "They hand in most of it. The state is master again."
          narrative: "{leader} disarmed the veterans of Karabakh"
          do:
            - shift: {stability: ARM, by: 0.08}
            - shift: {legitimacy: ARM, by: 0.03}
        fails:
          says: "They refuse, and the police back down."
          narrative: "the veterans of Karabakh defied an order to disarm"
          do: [{shift: {stability: ARM, by: -0.07}}]
    leave:
      says: "Petrol is dear."
      do: [{shift: {stability: ARM, by: -0.03}}]

  snipers:
    bookmark: the-union-that-stayed
    seats: [ARM]
    once: false
    since: 1995-01-01
    rate: 0.025
    meter: threat
    if: "disputed(ARM, AZE) and not at_war(AZE, ARM) and not flag(karabakh-lost)"
    place: edge
    speaker: {office: commander}
    title: "A conscript a week"
    text: >-
      The trenches are fifty metres apart in places, and snipers kill a conscript most weeks. The commanders want to take the next
      hill. The mediators want both sides to pull the snipers back.
    stake: "A better line or a quieter one"
    answers:
      hill:
        title: "Take the hill"
        icon: arms
        costs: {treasury: 1}
        works:
          says: "The line is stronger, and Baku angrier."
          narrative: "Armenian troops seized a hill on the Karabakh front"
          do:
            - shift: {variable: karabakh-defences, by: 0.08}
            - shift: {grievance: [AZE, ARM], by: 0.15}
      back:
        title: "Pull yours back first"
        icon: talk
        costs: {influence: 2}
        works:
          says: "Fewer die, and tempers cool. The line is a little weaker."
          narrative: "Armenia pulled its snipers back from the Karabakh front"
          do:
            - shift: {grievance: [AZE, ARM], by: -0.15}
            - shift: {affinity: [ARM, AZE], by: 0.05, lasting: true}
            - shift: {variable: karabakh-defences, by: -0.04}
    leave:
      says: "The funerals go on."
      do: [{shift: {legitimacy: ARM, by: -0.02}}]
    again:
      - text: >-
          Azerbaijan has moved a post forward in the night, and it now overlooks a village school. The local commander has a plan.
          The mediators have a telephone line that nobody uses.
      - text: >-
          The two sides now know each other's names, and call them before they fire. A mother has come to the ministry with a
          list. The commanders have come with a map of the same hill.

  one-way-tickets:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1998-01-01
    rate: 0.1
    meter: home
    presumes: "fact(armenian-karabakh)"
    place: capital
    picture: airfield
    speaker: {office: minister}
    title: "One-way tickets"
    text: >-
      The census is late because nobody dares to publish it. A quarter of the country works in Russia. Their money keeps the
      villages alive, and their sons are not here for the call-up.
    stake: "Soldiers or remittances"
    answers:
      serve:
        title: "No passport before army service"
        icon: law
        works:
          says: "The trenches are manned. Families are furious."
          narrative: "Armenia refused passports to young men who had not served"
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {legitimacy: ARM, by: -0.05}
      permits:
        title: "Ask Russia for work permits"
        icon: talk
        costs: {influence: 1}
        works:
          says: "More money comes home, and you depend more on Russia."
          narrative: "Armenia obtained Russian work permits for its emigrants"
          do:
            - shift: {legitimacy: ARM, by: 0.05}
            - shift: {dependence: [ARM, RUS], by: 0.08, lasting: true}
    leave:
      says: "The flights are full."
      do: [{shift: {variable: karabakh-defences, by: -0.03}}]

  iranian-gas:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 2004-01-01
    rate: 0.1
    place: capital
    speaker: {office: minister of energy}
    title: "The width of a pipe"
    text: >-
      Iran will lay a gas pipe to Armenia. A wide one would free you from Russia and could go on to Europe. Russia offers a
      discount if it is narrow.
    stake: "A second supplier"
    answers:
      wide:
        title: "Build it wide"
        icon: money
        costs: {treasury: 3}
        works:
          says: "You depend less on Russia, which is displeased."
          narrative: "Armenia defied Russia and built a wide gas pipeline from Iran"
          do:
            - shift: {dependence: [ARM, RUS], by: -0.12, lasting: true}
            - shift: {affinity: [ARM, IRN], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.2}
      narrow:
        title: "Build it narrow"
        icon: pledge
        costs: {treasury: -2}
        works:
          says: "You have the discount and Russia's goodwill, and need both."
          narrative: "Armenia kept its gas pipeline from Iran narrow, in return for a Russian discount"
          do:
            - shift: {affinity: [ARM, RUS], by: 0.08, lasting: true}
            - shift: {dependence: [ARM, RUS], by: 0.06, lasting: true}
    leave:
      says: "The pipe stops at the river."

  football-visit:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 2008-01-01
    rate: 0.1
    place: capital
    speaker: {office: foreign minister}
    title: "A football match"
    text: >-
      Armenia has drawn Turkey in the World Cup qualifiers, and you could invite its president. Ankara might soften. The diaspora
      will ask what you said about 1915.
    stake: "A neighbour or the diaspora"
    answers:
      invite:
        title: "Invite him"
        icon: talk
        costs: {influence: 2}
        chance: 0.5
        days: 30
        works:
          says: "He comes. Turkey is friendlier, and Baku feels deserted."
          narrative: "Turkey's president came to a football match in Armenia, to the dismay of Baku"
          do:
            - shift: {affinity: [ARM, TUR], by: 0.25, lasting: true}
            - shift: {affinity: [AZE, TUR], by: -0.1, lasting: true}
            - shift: {legitimacy: ARM, by: -0.02}
        fails:
          says: "Baku objects, and he stays away. You are blamed for asking."
          narrative: "Turkey's president, under pressure from Baku, declined an invitation to a football match in Armenia"
          do: [{shift: {legitimacy: ARM, by: -0.05}}]
      diaspora:
        title: "Invite the diaspora instead"
        icon: home
        costs: {treasury: -2}
        works:
          says: "The donations are generous. Turkey is colder."
          narrative: "{leader} invited the diaspora, rather than Turkey's president, to a match between the two countries"
          do:
            - shift: {affinity: [ARM, TUR], by: -0.1, lasting: true}
            - shift: {legitimacy: ARM, by: 0.02}
    leave:
      says: "Armenia loses two-nil."

  electric-yerevan:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 2014-01-01
    rate: 0.1
    meter: home
    presumes: "fact(russian-ally)"
    place: capital
    picture: square
    speaker: {office: minister of energy}
    title: "The electricity bill"
    text: >-
      The Russian company that owns your grid has raised its prices to cover its managers' cars. Students are sitting on the
      avenue outside your office. Moscow television calls it a Western plot.
    stake: "Your street or your ally"
    answers:
      audit:
        title: "Audit the company"
        icon: law
        costs: {influence: 2}
        works:
          says: "The students go home pleased. Russia is not."
          narrative: "{leader} ended protests in Yerevan by auditing the Russian owner of the power grid"
          do:
            - shift: {legitimacy: ARM, by: 0.07}
            - shift: {grievance: [RUS, ARM], by: 0.2}
      subsidy:
        title: "Pay the difference yourself"
        icon: money
        costs: {treasury: 4}
        works:
          says: "Everybody is calm, and you are poorer."
          narrative: "{leader} ended protests in Yerevan by subsidising electricity"
          do:
            - shift: {legitimacy: ARM, by: 0.03}
            - shift: {stability: ARM, by: 0.03}
    leave:
      says: "The water cannon come at dawn."
      do: [{shift: {legitimacy: ARM, by: -0.05}}]

  programmers:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 2017-01-01
    rate: 0.1
    if: "not flag(karabakh-lost)"
    place: capital
    speaker: {office: chief of staff}
    title: "Programmers or infantry"
    text: >-
      Yerevan's software firms lose their best people to the call-up. They offer to build drones if the army leaves them alone.
      The generals say that hills are held by men.
    stake: "The next war's weapons"
    answers:
      drones:
        title: "Order the drones"
        icon: arms
        costs: {treasury: 3}
        chance: 0.6
        days: 30
        works:
          says: "They fly, and the line is much stronger."
          narrative: "Yerevan's software firms built drones for the Karabakh front"
          do: [{shift: {variable: karabakh-defences, by: 0.2}}]
        fails:
          says: "The prototypes look well at a parade, and nowhere else."
          narrative: "Armenia ordered drones from its software firms, but they proved useless"
          do: [{shift: {legitimacy: ARM, by: -0.02}}]
      draft:
        title: "End all exemptions"
        icon: law
        works:
          says: "The line has more men. The firms move to California."
          narrative: "Armenia ended all exemptions from the call-up, and its software firms emigrated"
          do:
            - shift: {variable: karabakh-defences, by: 0.08}
            - shift: {legitimacy: ARM, by: -0.04}
    leave:
      says: "The generals buy more boots."

  karabakh-refugees:
    bookmark: the-union-that-stayed
    seats: [ARM]
    rate: 0.5
    meter: home
    if: "flag(karabakh-lost)"
    place: capital
    picture: border
    speaker: {office: minister}
    title: "The road from Stepanakert"
    text: >-
      Karabakh's people have arrived with what fits on a car roof. They need homes, and their leaders want a government in exile,
      which Baku would call a claim.
    stake: "Peace or the hope of return"
    answers:
      settle:
        title: "House them for good"
        icon: aid
        costs: {treasury: 4}
        works:
          says: "They become citizens. Baku has less to complain of."
          narrative: "Armenia gave the refugees from Karabakh homes and citizenship"
          do:
            - shift: {stability: ARM, by: 0.06}
            - shift: {grievance: [AZE, ARM], by: -0.3}
      exile:
        title: "Recognise their government"
        icon: home
        works:
          says: "The country feels less beaten. Baku is enraged."
          narrative: "Armenia enraged Baku by recognising Karabakh's government in exile"
          do:
            - shift: {legitimacy: ARM, by: 0.07}
            - shift: {grievance: [AZE, ARM], by: 0.3}
    leave:
      says: "They winter in school gyms."
      do: [{shift: {legitimacy: ARM, by: -0.05}}]

  failed-harvest:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, UKR, ARM, RUS]
    once: false
    since: 1995-01-01
    rate: 0.04
    meter: home
    if: "month >= 7 and month <= 9"
    place: capital
    speaker: {office: minister}
    title: "No rain since April"
    text: >-
      The harvest has failed, and bread will double by winter. You can buy grain abroad, or forbid anybody to take food over the
      border, as your neighbours fear you will.
    stake: "Bread"
    answers:
      buy:
        title: "Buy grain abroad"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "Bread stays cheap, and people know why."
          narrative: "{state} bought grain abroad after a failed harvest"
          do: [{shift: {legitimacy: me, by: 0.04}}]
      ban:
        title: "Close the border to food exports"
        icon: law
        works:
          says: "Your shops are stocked. Across the border, they blame the open market."
          narrative: "{state} banned food exports after a failed harvest"
          do:
            - shift: {stability: me, by: 0.03}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: "Bread doubles."
      do: [{shift: {legitimacy: me, by: -0.05}}]
    again:
      - text: >-
          Locusts have eaten what the drought left, and the mills have grain until November. Canada has wheat for cash. Your
          governors would rather just stop the lorries at the border.
      - text: >-
          It rained through the whole of the harvest, and the wheat has sprouted in the ear. Traders are buying what is left for
          export. You can outbid them abroad, or stop them at the border.

  customs-posts:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, RUS]
    rate: 0.15
    if: "flag(union-ended)"
    place: capital
    speaker: {office: minister}
    title: "A border through the kitchen"
    text: >-
      The line between two republics was drawn by a surveyor who did not expect it to matter. It now runs through villages, and
      one railway crosses it four times.
    stake: "Revenue or neighbours"
    answers:
      fence:
        title: "Fence it and charge duty"
        icon: arms
        costs: {treasury: -2}
        works:
          says: "The duties come in. Families need visas for funerals."
          narrative: "{state} fenced its borders with the other republics and began to charge duty"
          do:
            - shift: {legitimacy: me, by: -0.04}
            - shift: {stability: me, by: 0.03}
      open:
        title: "Leave it open"
        icon: talk
        costs: {influence: 2}
        works:
          says: "People are grateful, and so are the smugglers."
          narrative: "{state} decided to leave its borders with the other republics open"
          do:
            - shift: {legitimacy: me, by: 0.05}
            - shift: {stability: me, by: -0.03}
    leave:
      says: "Each post makes its own rules."
      do: [{shift: {legitimacy: me, by: -0.02}}]

  nostalgia:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, RUS]
    once: false
    rate: 0.02
    meter: home
    if: "flag(union-ended) and days_since(union-ends) > 1500"
    place: capital
    speaker: {office: minister}
    title: "They miss it"
    text: >-
      Most of your people now tell pollsters that ending the Union was a mistake. A party has been founded to say so. You can
      borrow its songs, or open the archives.
    stake: "What the past is for"
    answers:
      songs:
        title: "Bring back the parades"
        icon: home
        works:
          says: "The old are happy. Washington and Kyiv are uneasy."
          narrative: "{leader} answered nostalgia for the Union by bringing back its parades"
          do:
            - shift: {legitimacy: me, by: 0.05}
            - shift: {affinity: [me, USA], by: -0.08, lasting: true}
            - shift: {affinity: [me, UKR], by: -0.05, lasting: true}
      archives:
        title: "Open the archives"
        icon: law
        costs: {influence: 2}
        works:
          says: "The party loses its voice. Some of your own officials are in the files."
          narrative: "{leader} answered nostalgia for the Union by opening its archives"
          do:
            - shift: {legitimacy: me, by: 0.03}
            - shift: {stability: me, by: -0.03}
            - shift: {affinity: [me, USA], by: 0.08, lasting: true}
    leave:
      says: "The party enters parliament."
      do: [{shift: {legitimacy: me, by: -0.03}}]

  phones-on-the-square:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, UKR, ARM, RUS]
    since: 2011-01-01
    rate: 0.1
    meter: home
    place: capital
    picture: square
    speaker: {office: minister}
    title: "Everybody has a camera"
    text: >-
      A film of your minister's palace, shot from a toy aircraft, has been watched by a third of the country. The security service
      has a Chinese catalogue of remedies.
    stake: "The minister or the network"
    answers:
      sack:
        title: "Put the minister on trial"
        icon: law
        costs: {influence: 2}
        works:
          says: "The public is delighted. Your other ministers are not."
          narrative: "{state} put a minister on trial after a film of his palace had spread online"
          do:
            - shift: {legitimacy: me, by: 0.07}
            - shift: {stability: me, by: -0.05}
      filter:
        title: "Buy the filter"
        icon: arms
        costs: {treasury: 2}
        works:
          says: "The film is hard to find, and everybody knows why."
          narrative: "{state} bought a Chinese internet filter after a film of a minister's palace had spread online"
          do:
            - shift: {stability: me, by: 0.06}
            - shift: {legitimacy: me, by: -0.04}
            - shift: {dependence: [me, CHN], by: 0.04, lasting: true}
    leave:
      says: "There is a second episode."
      do: [{shift: {legitimacy: me, by: -0.04}}]

  epidemic:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, UKR, ARM, RUS]
    since: 2020-01-01
    rate: 0.15
    meter: home
    place: capital
    speaker: {office: minister}
    title: "The wards are full"
    text: >-
      A new fever has come along the railways, and the hospitals are short of oxygen. Closing the cities would save lives, if
      people were paid to stay at home.
    stake: "Lives and livelihoods"
    answers:
      pay:
        title: "Close the cities and pay"
        icon: aid
        costs: {treasury: 4}
        works:
          says: "Fewer die, and people give you the credit."
          narrative: "{state} met an epidemic by closing its cities and paying people to stay at home"
          do: [{shift: {legitimacy: me, by: 0.06}}]
      china:
        title: "Ask China for help"
        icon: pledge
        works:
          says: "The oxygen comes with a camera crew. You owe Beijing."
          narrative: "{state} turned to China for help against an epidemic"
          do:
            - shift: {legitimacy: me, by: 0.02}
            - shift: {dependence: [me, CHN], by: 0.06, lasting: true}
            - shift: {debt: [me, CHN], by: 0.3}
    leave:
      says: "The statistics show pneumonia."
      do: [{shift: {legitimacy: me, by: -0.05}}]

  winter-contract:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    since: 1994-01-01
    rate: 0.25
    if: "month >= 11 and status(UKR, USS) == 'outside'"
    presumes: "fact(ukrainian-crimea) and not at_war(RUS, UKR) and not crisis_open(crimean-rising)"
    place: capital
    picture: pipes
    speaker: {office: minister of energy}
    title: "Next year's price"
    text: >-
      The gas contract ends on 31 December, and Moscow has doubled its price. It would keep the old one for a friend. It has a
      list of what friends do.
    stake: "What the gas is paid with"
    answers:
      market:
        title: "Pay what you can"
        icon: money
        costs: {treasury: 4}
        works:
          says: "You owe no favours, and a little more money."
          narrative: "Ukraine accepted a doubled price for gas rather than Moscow's political terms"
          do: [{shift: {variable: gas-debt, by: 0.08}}]
      friend:
        title: "Sign the list"
        icon: pledge
        works:
          says: "The price holds. Russian banks and broadcasters move into Crimea."
          narrative: "Ukraine kept its gas cheap by opening Crimea to Russian banks and broadcasters"
          do:
            - shift: {variable: crimean-unrest, by: 0.12}
            - shift: {dependence: [UKR, RUS], by: 0.04, lasting: true}
      siphon:
        title: "Take it from the transit pipe"
        icon: arms
        chance: 0.5
        days: 30
        works:
          says: "Europe complains to Moscow, which settles."
          narrative: "Ukraine took gas from the transit pipeline until Moscow gave way on the price"
          do:
            - shift: {grievance: [RUS, UKR], by: 0.1}
            - shift: {legitimacy: UKR, by: 0.03}
        fails:
          says: "The meters are read, and the gas is added to your debt."
          narrative: "Ukraine was caught taking gas from the transit pipeline, and was billed for it"
          do:
            - shift: {variable: gas-debt, by: 0.25}
            - shift: {affinity: [UKR, USA], by: -0.08, lasting: true}
    leave:
      says: "The new price applies."
      do: [{shift: {variable: gas-debt, by: 0.18}}]
    again:
      - text: >-
          Your delegation has been in Moscow for nine days. The price on the table rises every morning, and falls every evening
          when the talk turns to politics.
      - text: >-
          Russia's gas company has shown on television how it would close your valve. The contract has a week to run, and the
          forecast is for frost.
      - text: >-
          Moscow's gas company has invited television to watch a man stand by a valve. The contract has weeks to run, and the list
          of what friends do has gained a page.
      - text: >-
          Slovakia and Bulgaria have asked, politely, whether they should buy firewood this winter. Your contract with Moscow is
          running out again, and their gas passes through your pipe.

  crimea-votes:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    since: 1994-01-01
    rate: 0.025
    meter: home
    if: "not flag(crimea-lost) and not crisis_open(crimean-rising) and not member(UKR, USS)"
    place: Sevastopol
    picture: square
    speaker: {office: envoy}
    title: "Crimea goes to the polls"
    text: >-
      A bloc called Russia leads in Crimea, with money from across the strait. The only people who can beat it are the local
      bosses, who will want the coast in return.
    stake: "Who runs the peninsula"
    answers:
      bosses:
        title: "Back the bosses"
        icon: pledge
        works:
          says: "They win, and fence off the beaches. The country sees whom you deal with."
          narrative: "{leader} backed Crimea's local bosses to defeat the pro-Russian bloc"
          do:
            - shift: {variable: crimean-unrest, by: -0.04}
            - shift: {legitimacy: UKR, by: -0.06}
      roads:
        title: "Campaign with roads and water"
        icon: aid
        costs: {influence: 1, treasury: 4}
        works:
          says: "The separatists gain less than they hoped."
          narrative: "{leader} fought Crimea's separatists with spending on roads and water"
          do: [{shift: {variable: crimean-unrest, by: 0.04}}]
    leave:
      says: "The bloc wins."
      do: [{shift: {variable: crimean-unrest, by: 0.15}}]
    again:
      - text: >-
          Crimea's pensioners have compared their pensions with those across the strait, and an election is due. The separatists
          have printed the two figures on a poster.

  east-or-west:
    bookmark: the-union-that-stayed
    seats: [UKR]
    once: false
    since: 1998-01-01
    rate: 0.02
    meter: home
    presumes: "fact(ukrainian-crimea)"
    place: capital
    speaker: {office: minister}
    title: "A majority from somewhere"
    text: >-
      The election has split the map along the Dnipro again. The steel owners of the east offer you a quiet parliament. The
      reformers of the west offer a noisy one, and Western loans.
    stake: "Which half governs"
    answers:
      east:
        title: "Govern with the east"
        icon: pledge
        works:
          says: "Parliament and Crimea are quiet. The factories do not pay for their gas."
          narrative: "{leader} formed a government with the steel owners of eastern Ukraine"
          do:
            - shift: {stability: UKR, by: 0.04}
            - shift: {variable: crimean-unrest, by: -0.08}
            - shift: {variable: gas-debt, by: 0.12}
      west:
        title: "Govern with the west"
        icon: law
        works:
          says: "The bills are collected. Crimea feels occupied."
          narrative: "{leader} formed a government with the reformers of western Ukraine"
          do:
            - shift: {variable: gas-debt, by: -0.12}
            - shift: {variable: crimean-unrest, by: 0.1}
            - shift: {affinity: [UKR, USA], by: 0.05, lasting: true}
    leave:
      says: "The deputies fight with umbrellas."
      do: [{shift: {stability: UKR, by: -0.04}}]
    again:
      - text: >-
          Your coalition has collapsed over who gets the customs service. The east's party and the west's each have a list of
          ministers ready.
      - text: >-
          Parliament has elected its speaker at the ninth attempt, after a fight with umbrellas. The steel owners can still
          deliver a majority. The reformers can deliver a loan.

  ageing-guns:
    bookmark: the-union-that-stayed
    seats: [ARM]
    once: false
    since: 1997-01-01
    rate: 0.03
    meter: threat
    if: "not flag(karabakh-lost) and disputed(ARM, AZE)"
    place: capital
    picture: column
    speaker: {office: chief of staff}
    title: "The guns are wearing out"
    text: >-
      Karabakh is defended with what the Soviet Army left behind, and the shells are past their date. Russia would replace them
      for a factory or two.
    stake: "The line, and who owns Armenia"
    answers:
      tax:
        title: "Buy new ones"
        icon: money
        costs: {treasury: 4}
        works:
          says: "The line holds its strength. Schools go unheated."
          narrative: "Armenia bought new guns for Karabakh, and left its schools unheated"
          do:
            - shift: {variable: karabakh-defences, by: 0.02}
            - shift: {legitimacy: ARM, by: -0.02}
      assets:
        title: "Pay with factories"
        icon: pledge
        works:
          says: "The line is stronger, and Russia owns more of Armenia."
          narrative: "Armenia paid for Russian guns with its factories"
          do:
            - shift: {variable: karabakh-defences, by: 0.07}
            - shift: {dependence: [ARM, RUS], by: 0.06, lasting: true}
            - shift: {legitimacy: ARM, by: -0.04}
    leave:
      says: "One shell in three is a dud."
      do: [{shift: {variable: karabakh-defences, by: -0.1}}]
    again:
      - text: >-
          An inspection has found that a third of Karabakh's tanks cannot leave their sheds. Moscow has spares, and has asked
          about your railways.
      - text: >-
          A shell has burst in the barrel at a review, in front of the attachés. Russia's has sent his sympathy, a price list and
          the names of two factories that would do instead of money.

  the-count:
    bookmark: the-union-that-stayed
    seats: [ARM, KAZ, UZB, RUS]
    once: false
    since: 1996-01-01
    rate: 0.015
    meter: home
    place: capital
    speaker: {office: minister}
    title: "Election night"
    text: >-
      The first returns from the capital are worse than anybody dared to tell you. The governors are waiting by their telephones
      to hear what the provinces have voted.
    stake: "A weaker parliament or a weaker claim"
    answers:
      count:
        title: "Let them count"
        icon: law
        works:
          says: "The opposition has seats, and people believe the result."
          narrative: "{leader} allowed an honest count, which gave the opposition seats in parliament"
          do:
            - shift: {legitimacy: me, by: 0.06}
            - shift: {stability: me, by: -0.05}
      ring:
        title: "Telephone the governors"
        icon: home
        works:
          says: "Parliament is yours. Nobody believes it, at home or in Washington."
          narrative: "the government of {state} rigged a parliamentary election"
          do:
            - shift: {stability: me, by: 0.06}
            - shift: {legitimacy: me, by: -0.04}
            - shift: {affinity: [me, USA], by: -0.05, lasting: true}
    leave:
      says: "The governors guess, and overdo it."
      do: [{shift: {legitimacy: me, by: -0.04}}]
    again:
      - text: >-
          This time the opposition has put a student with a notebook in every polling station. Their sums will be ready by
          morning. The governors ask whether yours should be ready first.

  southern-border:
    bookmark: the-union-that-stayed
    seats: [UZB]
    once: false
    since: 1999-01-01
    rate: 0.025
    meter: threat
    if: "fired(kabul-falls)"
    place: Termez
    speaker: {office: commander}
    title: "Men in the mountains"
    text: >-
      Shepherds have seen armed men above the valley, some of them born in Namangan. The paths come through Tajikistan and
      Kyrgyzstan, whose posts are empty.
    stake: "Your border or your neighbours"
    answers:
      mine:
        title: "Mine the paths"
        icon: arms
        works:
          says: "Nobody crosses. The mines kill your neighbours' shepherds."
          narrative: "Uzbekistan mined the mountain paths above the Fergana valley"
          do:
            - shift: {stability: UZB, by: 0.06}
            - shift: {grievance: [TJK, UZB], by: 0.15}
            - shift: {grievance: [KGZ, UZB], by: 0.15}
      posts:
        title: "Pay for their border posts"
        icon: aid
        costs: {treasury: 3}
        works:
          says: "The posts are manned, and both neighbours owe you."
          narrative: "Uzbekistan paid for the border posts of Tajikistan and Kyrgyzstan"
          do:
            - shift: {stability: UZB, by: 0.03}
            - shift: {debt: [TJK, UZB], by: 0.15}
            - shift: {debt: [KGZ, UZB], by: 0.15}
    leave:
      says: "Leaflets appear in the bazaars."
      do: [{shift: {stability: UZB, by: -0.04}}]
    again:
      - text: >-
          A police post in the hills has been burned, and the tracks lead over the Tajik border. Dushanbe says that it has no men
          to follow them.

  transfers-reviewed:
    bookmark: the-union-that-stayed
    seats: [UZB]
    once: false
    since: 1996-01-01
    rate: 0.03
    if: "present(UNI) and member(UZB, USS) and transfer(UZB, union) >= 40"
    place: capital
    picture: office
    speaker: {office: envoy}
    title: "Auditors from Moscow"
    text: >-
      The Union's auditors have counted the clinics that its transfers built, and found about half. They propose a cut. They also
      have a list of names, most of them related to your ministers.
    stake: "The money or the families"
    answers:
      names:
        title: "Hand over some names"
        icon: law
        works:
          says: "The transfers are safe. The families are frightened, and talking to each other."
          narrative: "{leader} saved Uzbekistan's transfers by handing embezzlers over to the Union's auditors"
          do:
            - shift: {stability: UZB, by: -0.05}
            - shift: {legitimacy: UZB, by: 0.03}
      build:
        title: "Build the clinics by spring"
        icon: aid
        costs: {treasury: 4}
        works:
          says: "The auditors are satisfied, and so are the patients."
          narrative: "Uzbekistan hurriedly built the clinics that the Union's auditors had found missing"
          do: [{shift: {legitimacy: UZB, by: 0.03}}]
    leave:
      says: "Your transfers are cut by 15 million a month."
      do: [{shift: {transfer: [UZB, union], by: -15}}]
    again:
      - text: >-
          The auditors are back, with photographs taken from orbit. The hospital that opened last year has no roof in them. Its
          builder is married to a minister's daughter.

  samara-quota:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    once: false
    since: 1994-01-01
    rate: 0.025
    if: "not flag(kazakh-oil)"
    presumes: "member(KAZ, USS) or allied(KAZ, RUS)"
    place: Tengiz
    speaker: {office: minister of energy}
    title: "No room in the pipe"
    text: >-
      Russia has found too much sulphur in your oil, and has cut your share of its pipeline. The sulphur was first noticed on the
      day after you disagreed with it in council.
    stake: "Exports or a free hand"
    answers:
      yield:
        title: "Come round to Russia's view"
        icon: pledge
        works:
          says: "The sulphur goes away. Your ministers know why."
          narrative: "Kazakhstan fell into line after Russia had cut its share of a pipeline"
          do:
            - shift: {affinity: [KAZ, RUS], by: 0.05, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.02}
            - shift: {legitimacy: KAZ, by: -0.03}
      barges:
        title: "Ship it to Baku in barges"
        icon: money
        costs: {treasury: 3}
        works:
          says: "It is dear, and you need Russia a little less."
          narrative: "Kazakhstan, squeezed out of Russia's pipeline, began to ship its oil to Baku"
          do:
            - shift: {dependence: [KAZ, RUS], by: -0.05, lasting: true}
            - shift: {affinity: [KAZ, AZE], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.08}
    leave:
      says: "Wells are shut in, and wages are late."
      do: [{shift: {legitimacy: KAZ, by: -0.04}}]
    again:
      - text: >-
          The pipe to Samara is closed for repairs, in the stretch that carries your oil. Russia's ambassador thinks that the
          welders might hurry if you reread his last note.

  union-reform:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    once: false
    since: 2000-01-01
    rate: 0.025
    if: "present(UNI) and member(KAZ, USS)"
    presumes: "fact(south)"
    place: capital
    speaker: {office: foreign minister}
    title: "Your speech in Moscow"
    text: >-
      You are to address the Union's parliament, where you are the one president whom everybody still hears out. You can tell
      Russians what they gain, or say aloud what the south endures.
    stake: "Which end of the Union to hold"
    answers:
      russia:
        title: "Speak to Russians"
        icon: talk
        costs: {influence: 2}
        works:
          says: "They are moved. At home you are called more Soviet than Moscow."
          narrative: "{leader} told Russians, in a speech to the Union's parliament, what they gained from the Union"
          do:
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {legitimacy: KAZ, by: -0.03}
      south:
        title: "Speak for the south"
        icon: talk
        costs: {influence: 2}
        works:
          says: "The south feels heard. Russians feel lectured."
          narrative: "{leader} aired the grievances of the south in the Union's parliament"
          do:
            - shift: {opinion: [UZB, USS], by: 0.05}
            - shift: {opinion: [TKM, USS], by: 0.05}
            - shift: {opinion: [AZE, USS], by: 0.05}
            - shift: {opinion: [RUS, USS], by: -0.03}
    leave:
      says: "You speak about the harvest."
    again:
      - text: >-
          Central television has given you an hour on the treaty's anniversary, live. Your staff have written two speeches, one
          for viewers in Ryazan and one for those in Osh.
