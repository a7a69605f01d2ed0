# yaml-language-server: $schema=../scenario.schema.json
# The test that closes the first decade: the Soviet debt falls due in the crash of August 1998, and each seat gets its share of
# the bill.
# It is announced two years ahead. A seat that has prepared keeps everything; any other must give up a goal or risk one.
# The date is that of the real crash. The sums and weights are judgements.

events:

  debt-called:
    title: "Western banks give the Union until August 1998 to repay 1,500 million USD of Soviet debt"
    narrative: "Western banks gave the Union two years to repay the debts of the old Soviet state"
    at: 1996-08-19
    if: "present(UNI)"
    do:
      - message:
          text: >-
            The Union must find 1,500 million USD by August 1998. Economists expect a crash that summer, which would dry up
            transfers, pipeline loans and gas on credit.
      - message:
          text: >-
            After a crash, Russia's regions and the south would want their losses made good. That will take cash, popularity or
            favours.

  crash:
    title: "The markets crash, and credit dries up from Kyiv to Tashkent"
    narrative: "the markets crashed, and credit dried up from Kyiv to Tashkent"
    at: 1998-08-17
    do:
      - shift: {variable: gas-debt, by: 0.35}
      - shift: {variable: crimean-unrest, by: 0.15}
      - shift: {legitimacy: UZB, by: -0.05}

  soviet-debt:
    title: "The banks call in the Soviet debt"
    after: crash
    delay: 3
    if: "present(UNI) and fired(debt-called)"
    do:
      - choice:
          state: UNI
          picture: office
          title: "The Soviet debt"
          presumes: "fact(presidency)"
          text: >-
            The banks want 1,500 million by Friday, and nobody lends in a crash without security. Whoever finds the money will ask
            for something in return.
          days: 14
          recorded: south
          options:
            repay:
              title: "Pay from the reserve"
              narrative: "{leader} repaid the Soviet debt from the Union's reserve"
              text: "The banks are paid on time, and the republics notice."
              if: "balance(union) >= 1500"
              weight: 6
              do:
                - shift: {balance: union, by: -1500}
                - shift: {variable: goodwill, by: 0.03}
                - shift: {opinion: [RUS, USS], by: 0.08}   # Russians' savings survive the crash
            pledge:
              title: "Borrow against the Union tax"
              narrative: "{leader} refinanced the Soviet debt by pledging the Union's tax"
              text: "The interest stays in the budget."
              if: "variable(tax-clause) == 2"
              weight: 6
              do:
                - shift: {spending: union, by: 45}
                - shift: {variable: goodwill, by: 0.02}
                - shift: {opinion: [RUS, USS], by: 0.08}
            rockets:
              title: "Let Russia pay, for the rockets"
              narrative: "{leader} gave Russia the nuclear forces in return for paying the Soviet debt"
              text: "Russia takes the debt and the nuclear briefcase."
              if: "commands(UNI, rocket-forces) and variable(tax-clause) < 2"
              weight: "(2.2 - variable(army-clause)) * (1 - 0.9 * hardness(UNI)) * (1 - 0.5 * loyalty(UNI))"
              do:
                - garrison: {id: rocket-forces, commander: RUS}
                - shift: {opinion: [RUS, USS], by: 0.05}
            south:
              title: "Pay with Uzbekistan's transfers"
              narrative: "{leader} paid the Soviet debt with the money that had been promised to Uzbekistan"
              text: "Russians are pleased. The south asks why it stays."
              if: "transfer(UZB, union) >= 40 and member(UZB, USS)"
              weight: "1.4 * (1 - 0.5 * loyalty(UNI))"
              do:
                - shift: {transfer: [UZB, union], by: -40}
                - shift: {spending: union, by: 40}
                - shift: {opinion: [RUS, USS], by: 0.08}
                - shift: {opinion: [UZB, USS], by: -0.2}
                - shift: {opinion: [TKM, USS], by: -0.2}
                - shift: {opinion: [KGZ, USS], by: -0.1}
                - shift: {opinion: [TJK, USS], by: -0.1}
            refuse:
              title: "Default"
              narrative: "{leader} defaulted on the Soviet debt, and the banks seized the Union's accounts"
              text: "Accounts are seized. Any rockets you hold may be at risk."
              weight: "0.2 * (1 + 0.9 * hardness(UNI)) * (1 - 0.45 * turn(UNI))"
              do:
                - set: {balance: union, to: 0}
                - set: {flag: western-loans, to: false}
                - shift: {variable: goodwill, by: -0.06}
  bankrupt-arsenal:
    title: "Washington asks who pays the rocket forces of a bankrupt Union"
    hazard: 2
    when: >-
      present(UNI) and year >= 1994 and (funded(union) < 1 or chosen(soviet-debt) == 'refuse' and days_since(soviet-debt) < 365)
      and variable(tax-clause) < 2 and not flag(marshals) and commands(UNI, rocket-forces) and pays(UNI, rocket-forces)
    once: false
    cooldown: 900
    do:
      - choice:
          state: RUS
          title: "A bankrupt arsenal"
          presumes: "fact(presidency)"
          text: >-
            The Union cannot pay its bills, and the men in the silos know it. For once Washington would rather see them on your
            payroll.
          days: 14
          recorded: leave
          options:
            pay:
              title: "Take over their pay"
              narrative: "Russia took over the pay of the bankrupt Union's rocket forces"
              text: "In nine months they will obey you. Your voters pay."
              weight: >-
                (2 + variable(nationalists) - 3 * affinity(RUS, UNI)) * (1 - 0.9 * loyalty(RUS)) * (1 + 0.5 * hardness(RUS))
              do:
                - garrison: {id: rocket-forces, payer: RUS}
                - shift: {legitimacy: RUS, by: -0.04}
                - shift: {grievance: [UNI, RUS], by: 0.2}
            leave:
              title: "Leave them to the Kremlin"
              narrative: "Russia left the rocket forces to the bankrupt Union"
              text: "The Kremlin owes you a favour."
              weight: "(0.5 + affinity(RUS, UNI)) * (1 + 0.9 * loyalty(RUS))"
              do: [{shift: {debt: [UNI, RUS], by: 0.2}}]
  army-divided-again:
    title: "With the rockets in Russian hands, the Union no longer has one army"
    narrative: "Russia's command of the rockets put an end to the single army"
    on: {what: garrison_changed, state: RUS}
    once: false
    if: "present(UNI) and variable(army-clause) == 2 and commands(RUS, rocket-forces)"
    do:
      - set: {variable: army-clause, to: 1}
      - amend: {organisation: USS, set: {votes: {use_of_force: consensus}}}

  pipeline-debt:
    title: "The loans for Kazakhstan's eastern pipeline are called in"
    hazard: 12
    when: "days_since(crash) < 450 and flag(kazakh-oil) and days_since(caspian-oil) > 30 and not fired(eastern-pipeline)"
    do:
      - choice:
          state: KAZ
          picture: steppe
          title: "Half a pipeline"
          text: >-
            The pipe ends in the desert, and the banks want their money back. A Russian company would take over the debt and turn
            the line north. Otherwise somebody must go without.
          days: 14
          recorded: sell
          options:
            sell:
              title: "Sell it to the Russians"
              narrative: "Kazakhstan sold its unfinished eastern pipeline to a Russian company, which turned it north"
              text: "The debt is gone, and so is your own route."
              if: "not at_war(KAZ, RUS)"
              weight: "(0.4 + affinity(KAZ, RUS)) * (1 + 0.9 * loyalty(KAZ))"
              do:
                - set: {flag: kazakh-oil, to: false}
                - shift: {opinion: [RUS, USS], by: 0.05}
            keep-dues:
              title: "Stop paying the Union"
              narrative: "Kazakhstan paid for its pipeline with the money that it owed the Union"
              text: "Baku and Ashgabat have oil and gas too, and may leave."
              if: "present(UNI) and member(KAZ, USS) and contribution(KAZ, union) > 0"
              weight: "(1.1 - (opinion(KAZ, USS) + variable(goodwill))) * (1 - 0.9 * loyalty(KAZ))"
              do:
                - set: {contribution: [KAZ, union], to: 0}
                - shift: {opinion: [AZE, USS], by: -0.25}
                - shift: {opinion: [TKM, USS], by: -0.25}
            austerity:
              title: "Freeze wages and pensions"
              narrative: "Kazakhstan froze wages and pensions to finish its pipeline to China"
              text: "The pipe is yours. An unpopular government may not survive."
              weight: "2 * legitimacy(KAZ) * (1 + 0.5 * hardness(KAZ))"
              do:
                - shift: {legitimacy: KAZ, by: -0.15}
                - shift: {stability: KAZ, by: -0.08}

  sowing-plan:
    title: "Uzbekistan plans its harvests as cotton prices slide"
    at: 1997-02-17
    do:
      - choice:
          state: UZB
          picture: market
          title: "Cotton or bread"
          text: >-
            You grow cotton and buy bread. If the markets crash next year, only full granaries or a trusted president will keep
            the Fergana valley quiet, and only dollars will keep the officers of an army of your own. The fields cannot provide
            both.
          days: 14
          recorded: wheat
          options:
            wheat:
              title: "Sow wheat"
              narrative: "Uzbekistan turned cotton fields over to wheat and began to fill its granaries"
              text: "The granaries fill. Moscow pays less for less cotton."
              weight: "12 * (1 - stability(UZB))"
              do: [{shift: {transfer: [UZB, union], by: -20}}, {shift: {affinity: [UZB, RUS], by: -0.05}}]
            cotton:
              title: "Grow cotton for Moscow"
              narrative: "Uzbekistan promised Moscow more cotton in return for larger transfers"
              text: "Your transfers rise. The granaries stay empty."
              if: "present(UNI) and member(UZB, USS)"
              weight: "2 * dependence(UZB, UNI) * (1 + 0.9 * loyalty(UZB))"
              do: [{shift: {transfer: [UZB, union], by: 30}}]
            export:
              title: "Sell cotton for dollars"
              narrative: "Uzbekistan sold its cotton abroad and put the dollars aside for its army"
              text: "You can pay officers in a crash. The granaries stay empty."
              weight: "0.4 * (1 - 0.9 * loyalty(UZB))"
              do: [{shift: {grievance: [RUS, UZB], by: 0.1}}]
  hungry-valley:
    title: "The crash leaves the Fergana valley without wages"
    hazard: 3
    when: "days_since(crash) > 30 and days_since(crash) < 900"
    do:
      - choice:
          state: UZB
          picture: market
          title: "The hungry valley"
          text: >-
            Cotton fetches half its price, and preachers feed more people in Namangan than you do. The police expect a rising.
            Moscow's help has a price.
          days: 14
          recorded: granaries
          options:
            granaries:
              title: "Open the granaries"
              narrative: "Uzbekistan fed the Fergana valley through the crash from its own granaries"
              text: "The valley eats the wheat that you sowed."
              if: "chosen(sowing-plan) == 'wheat'"
              weight: 12
            talk:
              title: "Go to the valley yourself"
              narrative: "{leader} went to the hungry Fergana valley and persuaded it to wait for the harvest"
              text: "You spend the trust that you have earned."
              if: "legitimacy(UZB) >= 0.45"
              weight: "3 * (1 - 0.8 * hardness(UZB))"
              do: [{shift: {legitimacy: UZB, by: -0.1}}]
            advance:
              title: "Mortgage your transfers"
              narrative: "Uzbekistan fed the Fergana valley by mortgaging its transfers from the Union"
              text: "The valley eats. You will pay in more than you receive."
              if: "present(UNI) and member(UZB, USS) and transfer(UZB, union) > contribution(UZB, union)"
              weight: "1.5 * (1 + 0.7 * loyalty(UZB))"
              do: [{set: {transfer: [UZB, union], to: 0}}, {shift: {spending: union, by: 60}}]
            russia:
              title: "Put the army under Russia"
              narrative: "Uzbekistan placed its army under Russian command in return for grain and order in the Fergana valley"
              text: "Russia keeps order, and the Turkestan district."
              if: "commands(UZB, turkestan-district) and not at_war(UZB, RUS)"
              weight: "(0.5 + 2 * affinity(UZB, RUS)) * (1 + 0.9 * loyalty(UZB))"
              do:
                - garrison: {id: turkestan-district, commander: RUS}
                - shift: {dependence: [UZB, RUS], by: 0.1, lasting: true}
            stand:
              title: "Face the rising"
              narrative: "{leader} made no concession to the hungry Fergana valley"
              text: "You give up nothing, and may lose everything."
              # only a government in firm control takes the risk
              weight: "max(0.1, 4 * (stability(UZB) - 0.4)) * (1 + 0.9 * hardness(UZB))"
              do: [{shift: {legitimacy: UZB, by: -0.1}}, {shift: {stability: UZB, by: -0.05}}]
  valley-rises:
    title: "The Fergana valley rises and marches on Tashkent"
    narrative: "the Fergana valley rose and marched on Tashkent"
    hazard: 3
    when: "chosen(hungry-valley) == 'stand' and days_since(hungry-valley) < 730"
    crisis: {kind: unrest, target: UZB, intensity: {value: 0.62, range: [0.55, 0.7]}, external: 0.3, clarity: 0.4, decay: 0.15}

  gas-ultimatum:
    title: "Moscow demands Ukraine's gas debt by New Year"
    after: crash
    delay: 120
    if: "variable(gas-debt) > 0.5 and not member(UKR, USS) and not at_war(RUS, UKR) and hardness(RUS) > -0.5 and turn(RUS) < 0.5"
    do:
      - choice:
          state: UKR
          title: "Pay by New Year"
          presumes: "fact(gas-debt)"
          text: >-
            Since the crash Russia needs every dollar, and you have none. It would take payment in kind. If you offer nothing, the
            valve closes.
          days: 14
          recorded: ports
          options:
            associate:
              title: "Become the Union's associate"
              narrative: "Ukraine became an associate of the Union to have its gas debt written off"
              text: "The debt is written off. You have a chair in Moscow."
              if: "present(UNI) and status(UKR, USS) == 'outside'"
              weight: "0.2 * (1 + 0.9 * loyalty(UKR))"
              do:
                - observer: {organisation: USS, state: UKR}
                - set: {variable: gas-debt, to: 0}
                - shift: {legitimacy: UKR, by: -0.08}
            ports:
              title: "Pay with Crimea's ports"
              narrative: "Ukraine paid for its gas by handing Crimea's ports to Russian companies"
              text: "The gas flows. Crimea's wages come from Moscow."
              if: "not flag(crimea-lost) and variable(crimean-unrest) < 0.4"
              weight: "(1 + 0.7 * loyalty(UKR)) * (1 - 0.5 * hardness(UKR))"
              do:
                - shift: {variable: gas-debt, by: -0.4}
                - shift: {variable: crimean-unrest, by: 0.3}
            refuse:
              title: "Offer nothing"
              narrative: "Ukraine refused to pay for its gas in kind, and Russia closed the valve"
              text: "The gas stops. The West takes your side."
              weight: "(1 - 0.9 * loyalty(UKR)) * (1 + 0.3 * turn(UKR))"
              do:
                - set: {flag: gas-cut, to: true}
                - set: {variable: gas-debt, to: 0.2}
                - shift: {affinity: [UKR, USA], by: 0.1}
  cold-new-year:
    on: {what: option_chosen, crisis: gas-ultimatum}
    if: "chosen(gas-ultimatum) == 'refuse'"
    do: [{pressure: {kind: gas_cut, from: RUS, on: UKR, strength: 0.6, days: 40}}]
