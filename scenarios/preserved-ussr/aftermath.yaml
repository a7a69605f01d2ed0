# yaml-language-server: $schema=../scenario.schema.json
# The year after the crash of reckoning.yaml: Russia's regions go unpaid, and the south threatens to leave. Each answer gives up
# one of the seat's goals, unless it has saved cash, popularity or favours. All is invented, and the numbers are judgements.

events:

  regions-unpaid:
    title: "Russia cannot pay its regions"
    after: crash
    delay: 75
    if: "present(UNI) and member(RUS, USS) and not flag(marshals) and variable(resources-clause) < 2"
    do:
      - choice:
          state: RUS
          picture: office
          title: "Nothing for the regions"
          presumes: "fact(presidency)"
          text: >-
            Subsidies hold Russia together, and since the crash you cannot borrow them. The Kremlin would guarantee a loan, for a
            share of the oil. Only a popular government could raise taxes this winter.
          days: 14
          recorded: oil
          options:
            taxes:
              title: "Raise taxes"
              narrative: "{leader} raised taxes after the crash to keep up the subsidies to Russia's regions"
              text: "You spend the trust that you have earned."
              if: "legitimacy(RUS) >= 0.55 or fact(hostile-russia)"
              weight: 4
              do: [{shift: {legitimacy: RUS, by: -0.1}}]
            oil:
              title: "Pledge the oil to the Union"
              narrative: "Russia pledged a share of its oil to the Union in return for a loan to pay its regions"
              text: "The regions are paid. The oil is not yours alone."
              if: "not fact(hostile-russia)"
              weight: "(2 + affinity(RUS, UNI)) * (1 + 0.9 * loyalty(RUS))"
              do: [{set: {variable: resources-clause, to: 1}}, {shift: {revenue: union, by: 40}}]
            rockets:
              title: "Give the rockets back"
              narrative: "Russia, unable to pay both its regions and its rocket forces, returned the rockets to the Union"
              text: "The Union takes their payroll and the nuclear briefcase."
              if: "commands(RUS, rocket-forces)"
              weight: "max(0, affinity(RUS, UNI) - variable(nationalists)) * (1 + 0.9 * loyalty(RUS)) * (1 - 0.9 * hardness(RUS))"
              do: [{garrison: {id: rocket-forces, commander: UNI}}, {set: {variable: army-clause, to: 1}}]
            caucasus:
              title: "Stop paying for Chechnya"
              narrative: "Russia stopped the subsidies that had kept Chechnya in the federation, and Grozny went its own way"
              text: "The others are paid. Chechnya goes, and Kazan takes note."
              if: "fired(chechnya) and not flag(chechnya-lost) and not crisis_open(chechen-war)"
              weight: "0.1 * (1 - 0.9 * hardness(RUS))"
              do:
                - set: {flag: chechnya-lost, to: true}
                - occupy: {piece: RU-CE, by: null}
                - shift: {variable: tatar-ambition, by: 0.2}

  # A refusal costs 30 points of support, so a republic with 70 stays above the 40 at which it considers leaving.
  southern-ultimatum:
    title: "The south asks the Union to make good its losses"
    after: crash
    delay: 200
    if: >-
      present(UNI) and not flag(marshals) and (member(AZE, USS) and opinion(AZE, USS) + variable(goodwill) < 0.7
      or member(TKM, USS) and opinion(TKM, USS) + variable(goodwill) < 0.7
      or member(UZB, USS) and opinion(UZB, USS) + variable(goodwill) < 0.7)
    do:
      - choice:
          state: UNI
          picture: hall
          title: "The south's ultimatum"
          presumes: "fact(presidency)"
          text: >-
            The exporters of oil, gas and cotton kept their earnings in Moscow's banks, and lost them in the crash. They want 900
            million, or a looser Union. If you refuse, any of them whose support is now under 70 may leave by summer.
          days: 14
          recorded: refuse
          options:
            pay:
              title: "Make good their losses"
              narrative: "{leader} repaid what the south had lost in Moscow's banks"
              text: "They drop the threat, and you give up nothing but cash."
              if: "balance(union) >= 900"
              weight: "balance(union) / 200 * (1 - 0.5 * hardness(UNI)) * (1 + 0.5 * loyalty(UNI))"
              do: [{shift: {balance: union, by: -900}}]
            tax:
              title: "Give up the Union tax"
              narrative: "{leader} gave up the Union's tax to keep the south from leaving"
              text: "They drop the threat. You live on contributions again."
              if: "variable(tax-clause) == 2"
              weight: "0.2 * (1 - 0.9 * hardness(UNI))"
              do: [{set: {variable: tax-clause, to: 1}}, {shift: {variable: goodwill, by: 0.02}}]
            army:
              title: "Pay them with the army"
              narrative: "{leader} shared out the armed forces to keep the south from leaving"
              text: "They relent. The army is shared out, the rockets to Russia."
              if: "variable(army-clause) > 0 and commands(UNI, rocket-forces)"
              weight: "0.5 * (2 - variable(army-clause)) * (1 - 0.9 * hardness(UNI)) * (1 - 0.5 * loyalty(UNI))"
              do: [{set: {variable: army-clause, to: 0}}, {shift: {variable: goodwill, by: 0.02}}]
            refuse:
              title: "Refuse"
              narrative: "{leader} refused to repay what the south had lost in Moscow's banks"
              text: "Russians approve. You may lose up to three republics."
              weight: "1 + 0.9 * hardness(UNI)"
              do:
                - shift: {opinion: [AZE, USS], by: -0.3}
                - shift: {opinion: [TKM, USS], by: -0.3}
                - shift: {opinion: [UZB, USS], by: -0.3}
                - shift: {opinion: [RUS, USS], by: 0.05}
  kazakh-mediation:
    title: "Kazakhstan is asked to keep the south in the Union"
    after: southern-ultimatum
    delay: 25
    if: "present(UNI) and member(KAZ, USS) and chosen(southern-ultimatum) == 'refuse'"
    do:
      - choice:
          state: KAZ
          picture: hall
          title: "Empty chairs"
          presumes: "fact(presidency)"
          text: >-
            The Kremlin will not repay what the south lost in the crash, and your neighbours are drafting their farewells. Russia
            could find the money. It would do so for a friend whom Moscow owes favours, or for a price.
          days: 14
          recorded: aside
          options:
            favours:
              title: "Call in your favours"
              narrative: "{leader} called in Kazakhstan's favours in Moscow to have the south repaid"
              text: "The south is repaid, and Moscow owes you nothing."
              if: "debt(RUS, KAZ) + debt(UNI, KAZ) >= 0.3"
              weight: "3 * (1 + 0.9 * loyalty(KAZ))"
              do: [{set: {debt: [RUS, KAZ], to: 0}}, {set: {debt: [UNI, KAZ], to: 0}}]
            pipeline:
              title: "Sell Russia your pipeline"
              narrative: "Kazakhstan sold its eastern pipeline to Russia to have the south repaid"
              text: "The south is repaid. Your own route is gone."
              if: "flag(kazakh-oil)"
              weight: "opinion(KAZ, USS) * (1 + 0.9 * loyalty(KAZ))"
              do: [{set: {flag: kazakh-oil, to: false}}, {shift: {opinion: [RUS, USS], by: 0.05}}]
            turn:
              title: "Give up the rotation"
              narrative: "Kazakhstan agreed to end the rotating presidency, which was Russia's price for repaying the south"
              text: "The south is repaid. The presidency no longer rotates."
              if: "variable(presidency-clause) == 2"
              weight: "opinion(KAZ, USS) * (1 + 0.9 * loyalty(KAZ))"
              do: [{set: {variable: presidency-clause, to: 0}}, {shift: {opinion: [RUS, USS], by: 0.04}}]
            aside:
              title: "Stand aside"
              narrative: "Kazakhstan stayed out of the quarrel between Moscow and the south"
              text: "You keep what you have, in what may be a smaller Union."
              weight: "(1 - 0.9 * loyalty(KAZ))"
  south-repaid:
    on: {what: option_chosen, crisis: kazakh-mediation}
    if: "chosen(kazakh-mediation) != 'aside'"
    do:
      - shift: {opinion: [AZE, USS], by: 0.3}
      - shift: {opinion: [TKM, USS], by: 0.3}
      - shift: {opinion: [UZB, USS], by: 0.3}
  ultimatum-expires:
    for: [AZE, TKM, UZB]
    title: "{it} has had no money from Moscow"
    after: southern-ultimatum
    delay: 70
    if: >-
      member(it, USS) and chosen(southern-ultimatum) == 'refuse' and not fired(south-repaid) and opinion(it, USS) +
      variable(goodwill) < 0.4 and not flag(marshals)
    do:
      - choice:
          state: it
          title: "The ultimatum expires"
          presumes: "fact(union) and member(it, USS)"
          text: >-
            Your export earnings vanished in Moscow's banks, and nobody will repay them. Parliament has a declaration of
            independence before it, and waits to see which way you nod.
          days: 14
          recorded: stay
          options:
            leave:
              title: "Leave the Union"
              narrative: "{state}, whose losses in the crash nobody would repay, declared its independence"
              text: "You take the garrison. Payments end in both directions."
              weight: "(0.8 + 6 * (0.4 - (opinion(it, USS) + variable(goodwill)))) * (1 - 0.9 * loyalty(it))"
              do: [{leave: {organisation: USS, state: it}}]
            stay:
              title: "Back down"
              narrative: "{state} let its ultimatum lapse and wrote off its losses"
              text: "You stay, against your own streets."
              weight: "dependence(it, UNI) * (1 + 0.9 * loyalty(it))"
              do: [{shift: {legitimacy: it, by: -0.06}}, {shift: {opinion: [it, USS], by: 0.1}}]

  officers-leave:
    title: "Uzbekistan's Russian officers resign as exiles arm across the border"
    after: crash
    delay: 350
    if: "commands(UZB, turkestan-district)"
    do:
      - choice:
          state: UZB
          picture: column
          title: "An army without colonels"
          text: >-
            Most of your senior officers are Russians, and since the crash their pay buys nothing. They will stay for hard
            currency, or under Russia's flag. Exiles from Namangan wait in Afghanistan for them to go.
          days: 14
          recorded: russia
          options:
            dollars:
              title: "Pay them in dollars"
              narrative: "Uzbekistan kept its Russian officers by paying them with the dollars from its cotton"
              text: "The cotton that you sold abroad keeps the army yours."
              if: "chosen(sowing-plan) == 'export'"
              weight: 8
            transfers:
              title: "Sign your transfers over to them"
              narrative: "Uzbekistan kept its Russian officers by signing its transfers from Moscow over to them"
              text: "The army stays yours. You will pay in more than you receive."
              if: "present(UNI) and member(UZB, USS) and transfer(UZB, union) > contribution(UZB, union)"
              weight: 4
              do: [{set: {transfer: [UZB, union], to: 0}}, {shift: {spending: union, by: 60}}]
            russia:
              title: "Accept a Russian command"
              narrative: "Uzbekistan, unable to pay its Russian officers, accepted a Russian command while it trained its own"
              text: "For two years Russia pays the army, and it obeys Russia."
              if: "not at_war(UZB, RUS)"
              weight: "(1 + affinity(UZB, RUS)) * (1 + 0.9 * loyalty(UZB))"
              do: [{garrison: {id: turkestan-district, commander: RUS}}]
            promote:
              title: "Promote your lieutenants"
              narrative: "{leader} let the Russian officers go and gave their regiments to Uzbek lieutenants"
              text: "The army stays yours. The exiles will attack, and may win."
              weight: "readiness(UZB) / 2 * (1 - 0.9 * loyalty(UZB))"
              do: [{shift: {readiness: UZB, by: -0.2}}]
  exiles-attack:
    title: "Exiles from Afghanistan invade Uzbekistan"
    narrative: "armed exiles crossed from Afghanistan to overthrow the government in Tashkent"
    hazard: 6
    when: "chosen(officers-leave) == 'promote'"
    crisis:
      kind: insurgency
      target: UZB
      aggressor: AFG
      aim: power
      intensity: 0.65
      external: 0.6
      clarity: 0.6
      loyalty: 0.4
  officers-trained:
    title: "Uzbek officers take back the Turkestan district"
    narrative: "newly trained Uzbek officers took back the command of their army"
    after: officers-leave
    delay: 730
    if: "chosen(officers-leave) == 'russia' and commands(RUS, turkestan-district)"
    do: [{garrison: {id: turkestan-district, commander: UZB}}]
