# yaml-language-server: $schema=../scenario.schema.json
# The turning points between the two presidents in Moscow. `recorded` marks the course of the source, in which the Union survives.
# In all files, a weight's factors lean it by the chooser's character. They are model-labelled, and 1 on the recorded course.

events:

  # Taxes

  taxes:
    title: "Russia's parliament takes up the Union's first budget"
    hazard: 12
    when: "present(UNI) and variable(tax-clause) > 0 and fired(union_signed_1991) and days_since(union_signed_1991) > 20"
    do:
      - choice:
          state: RUS
          title: "Who pays for the Union?"
          presumes: "fact(presidency)"
          text: >-
            Russia collects the taxes and forwards three fifths of the Union's income. The Kremlin asks for a tax of its own. Your
            deputies ask why you pay at all.
          days: 14
          recorded: contribute
          options:
            concede:
              title: "Concede a Union tax"
              narrative: "{leader} offered the Union a tax of its own, which would end Russia's power to withhold its money"
              text: "The council votes. If it agrees, you can no longer withhold."
              weight: "(0.5 + affinity(RUS, UNI)) * (1 + 0.9 * loyalty(RUS))"
              do:
                - propose_clause: {clause: tax-clause, level: union, by: RUS}
                - shift: {legitimacy: RUS, by: -0.06}
                - shift: {affinity: [RUS, UNI], by: 0.25, lasting: true}
            contribute:
              title: "Keep paying contributions"
              narrative: "{leader} denied the Union a tax of its own, but agreed that Russia would go on paying contributions"
              text: "The money passes through your hands every year."
              weight: "2.0 * (1 + 0.7 * loyalty(RUS))"
              do: [{set: {variable: tax-clause, to: 1}}]
            stop:
              title: "Stop paying"
              narrative: "{leader} answered the Union's first budget by stopping Russia's payments, three fifths of its income"
              text: "The Union has cash for two months. Then it must act."
              weight: "(0.7 + grievance(RUS, UNI)) * (1 - 0.9 * loyalty(RUS))"
              do:
                - set: {variable: tax-clause, to: 1}
                - set: {withheld: [RUS, union], to: 1}
                - shift: {legitimacy: RUS, by: 0.05}
                - shift: {opinion: [RUS, USS], by: -0.05}

  budget-day:
    title: "Russia's deputies move to stop the payments to the Union"
    hazard: 0.14
    when: >-
      present(UNI) and variable(tax-clause) == 1 and fired(taxes) and days_since(taxes) > 400 and withheld(RUS, union) == 0 and
      not flag(marshals)
    once: false
    cooldown: 1100
    do:
      - choice:
          state: RUS
          title: "The cheque for the Kremlin"
          presumes: "fact(presidency)"
          text: >-
            Miners in the Kuzbass have not been paid, and the transfer to the Union is due on Friday. The deputies want the money
            kept at home.
          days: 14
          recorded: pay
          options:
            pay:
              title: "Pay"
              narrative: "{leader} overrode Russia's deputies and paid the Union, while the miners of the Kuzbass went unpaid"
              text: "The garrisons are fed, and the miners are not."
              weight: "(2 * (opinion(RUS, USS) + variable(goodwill)) + affinity(RUS, UNI)) * (1 + 0.9 * loyalty(RUS))"
              do: [{shift: {legitimacy: RUS, by: -0.03}}]
            stop:
              title: "Keep the money"
              narrative: "{leader} sided with Russia's deputies and stopped the payments to the Union"
              text: "The Union's president must yield or fight."
              weight: "(0.7 + variable(nationalists) + grievance(RUS, UNI) + variable(inflation)) * (1 - 0.9 * loyalty(RUS))"
              do:
                - set: {withheld: [RUS, union], to: 1}
                - shift: {legitimacy: RUS, by: 0.05}
                - shift: {opinion: [RUS, USS], by: -0.03}

  tax-offer:
    title: "The Kremlin offers Russia the oil in exchange for a Union tax"
    when: "present(UNI) and flag(tax-offered)"
    once: false
    do:
      - set: {flag: tax-offered, to: false}
      - choice:
          state: RUS
          title: "Oil for a tax"
          presumes: "fact(union)"
          text: "The Union would give up every claim to Siberia's wells, and collect its own income from your citizens."
          days: 14
          options:
            accept:
              title: "Accept"
              narrative: "{leader} accepted a Union tax in exchange for Russia's sole title to Siberian oil"
              text: "You can no longer withhold."
              weight: "(0.3 + affinity(RUS, UNI) + 0.3 * variable(resources-clause)) * (1 + 0.9 * loyalty(RUS))"
              do:
                - set: {variable: tax-clause, to: 2}
                - set: {variable: resources-clause, to: 0}
                - shift: {legitimacy: RUS, by: -0.03}
            refuse:
              title: "Refuse"
              narrative: "{leader} refused the Kremlin's offer of Siberian oil in exchange for a Union tax"
              text: "The money still passes through your hands."
              weight: "(0.8 + variable(nationalists) + grievance(RUS, UNI)) * (1 - 0.9 * loyalty(RUS))"
              do: [{shift: {grievance: [UNI, RUS], by: 0.05}}]

  russia-withholds:
    when: "present(UNI) and withheld(RUS, union) >= 0.5"
    once: false
    do:
      - set: {flag: russia-withheld, to: true}
      - shift: {grievance: [UNI, RUS], by: 0.15}

  defiance:
    title: "Russia withholds its payments for a second month"
    after: russia-withholds
    delay: 60
    once: false
    if: "present(UNI) and withheld(RUS, union) >= 0.5"
    do:
      - choice:
          state: UNI
          title: "Russia defies the treaty"
          text: >-
            The Russian government sits three kilometres from your office and holds back what it owes you. Your ministers ask how
            the Union is to pay its way.
          days: 14
          recorded: bargain
          options:
            yield:
              title: "Make contributions voluntary"
              narrative: "{leader} gave in to Russia's boycott of the budget and made contributions voluntary"
              text: "Russia pays again, but less, and only as long as it likes."
              weight: "(1 - 0.9 * hardness(UNI)) * (1 - 0.5 * loyalty(UNI))"
              do:
                - set: {variable: tax-clause, to: 0}
                - set: {withheld: [RUS, union], to: 0}
                - shift: {legitimacy: UNI, by: -0.08}
                - shift: {variable: goodwill, by: -0.03}
            bargain:
              title: "Trade the oil for the money"
              narrative: "{leader} ended Russia's boycott of the budget by ceding oil and gas to the republics"
              text: "Russia pays in full. Oil and gas belong to the republics."
              if: "variable(resources-clause) > 0"
              weight: "1.2 * (1 - 0.7 * hardness(UNI))"
              do:
                - set: {variable: resources-clause, to: 0}
                - set: {withheld: [RUS, union], to: 0}
            tatarstan:
              title: "Deal with Tatarstan directly"
              narrative: "{leader} broke Russia's boycott of the budget by dealing directly with Tatarstan"
              text: "Kazan pays directly. Russia pays too, and does not forgive."
              if: "not present(TAT)"
              weight: "(0.15 + grievance(UNI, RUS)) * (1 + 0.5 * hardness(UNI))"
              do:
                - set: {withheld: [RUS, union], to: 0}
                - shift: {revenue: union, by: 30}
                - shift: {variable: tatar-ambition, by: 0.6}
                - shift: {grievance: [RUS, UNI], by: 0.3}
                - shift: {opinion: [RUS, USS], by: -0.06}
            emergency:
              title: "Declare emergency rule"
              narrative: "{leader} answered Russia's boycott of the budget with emergency rule, and sent troops for its treasury"
              text: "Troops go for Russia's treasury. It may submit, or fight."
              if: "commands(UNI, moscow-district) and variable(presidency-clause) != 2"
              weight: "(0.1 + 0.35 * variable(army-clause) + grievance(UNI, RUS)) * (1 + 0.9 * hardness(UNI))"
              do:
                - set: {flag: western-loans, to: false}
                - shift: {variable: goodwill, by: -0.06}
                - shift: {grievance: [RUS, UNI], by: 0.3}
                - shift: {variable: nato_weight, by: 0.08}

  emergency:
    title: "Tanks of the Moscow district surround the Russian parliament"
    on: {what: option_chosen, crisis: defiance}
    once: false
    if: "present(UNI) and chosen(defiance) == 'emergency'"
    do:
      - choice:
          state: RUS
          title: "Tanks at the White House"
          presumes: "fact(union)"
          text: >-
            The Union demands your tax offices by morning. Its officers have not all been paid, and some have sent word that they
            would rather obey you.
          days: 14
          recorded: submit
          options:
            submit:
              title: "Submit"
              narrative: "{leader}, besieged by tanks in the Russian parliament, submitted to a Union tax"
              text: "The Union gets its tax, and the generals get the Kremlin."
              weight: "(0.6 + 0.4 * variable(army-clause)) * (1 + 0.9 * loyalty(RUS)) * (1 - 0.5 * hardness(RUS))"
              do:
                - set: {variable: tax-clause, to: 2}
                - set: {withheld: [RUS, union], to: 0}
                - set: {flag: marshals, to: true}
                - shift: {legitimacy: RUS, by: -0.10}
            buy:
              title: "Pay the tank crews"
              narrative: "{leader} paid the crews of the tanks around the Russian parliament, and the Union's army was shared out"
              text: "The army is shared out, and paying becomes voluntary."
              if: "back_pay(moscow-district) >= 1"
              weight: "(1.0 + back_pay(moscow-district)) * (1 - 0.5 * loyalty(RUS))"
              do:
                - set: {variable: army-clause, to: 0}
                - set: {variable: tax-clause, to: 0}
                - set: {withheld: [RUS, union], to: 0}
                - shift: {legitimacy: UNI, by: -0.2}
                - shift: {opinion: [RUS, USS], by: -0.12}
            resist:
              title: "Call on the districts to fight"
              narrative: >-
                {leader}, besieged by tanks in the Russian parliament, called on the provincial garrisons to fight the Union
              text: "The provinces' garrisons side with you. It is civil war."
              weight: "(0.8 + variable(nationalists)) * (1 - 0.9 * loyalty(RUS)) * (1 + 0.7 * hardness(RUS))"
              do: [{garrison: {id: russian-districts, commander: RUS}}]

  garrison-war:
    title: "Union and Russian troops open fire on each other"
    narrative: "Union and Russian troops opened fire on each other"
    on: {what: option_chosen, crisis: emergency}
    if: "present(UNI) and chosen(emergency) == 'resist'"
    crisis:
      kind: insurgency
      target: RUS
      aggressor: UNI   # a quarrel between members, so the Union cannot vote troops against its own
      aim: power
      intensity: 0.8
      clarity: 0.3
      external: 0.0
      men: 60000
      holders: 90000
      troops: conscripts
      cause: 0.6
      loyalty: 0.6
      places:
        tula: {kind: town, name: "Tula", at: [37.6, 54.2], worth: 0.2}
        ryazan: {kind: town, name: "Ryazan", at: [39.7, 54.6], worth: 0.2}
        nizhny: {kind: town, name: "Nizhny Novgorod", at: [44.0, 56.3], worth: 0.2}
        yekaterinburg: {kind: capital, name: "Yekaterinburg", at: [60.6, 56.8], worth: 0.4}
    do:
      - set: {flag: garrisons-fought, to: true}
      - war_effort: {state: RUS, engaged: 0.6}
      - shift: {variable: goodwill, by: -0.15}
      - shift: {stability: RUS, by: -0.15}
      - shift: {variable: tatar-ambition, by: 0.2}
  garrison-war-won:
    title: "The Union's generals hold Russia"
    narrative: "the Union's generals took control of Russia's garrisons"
    when: >-
      present(UNI) and fired(garrison-war) and not crisis_open(garrison-war) and outcome(garrison-war) == 'government_fallen'
    do:
      - set: {flag: marshals, to: true}
      - set: {variable: tax-clause, to: 2}
      - set: {withheld: [RUS, union], to: 0}
      - garrison: {id: russian-districts, commander: UNI}
      - war_effort: {state: RUS, engaged: 0.05}
  garrison-war-lost:
    title: "Russia has beaten off the Union's troops, and leaves the Union"
    narrative: "Russia, having beaten off the Union's troops, left the Union"
    when: "fired(garrison-war) and not crisis_open(garrison-war) and outcome(garrison-war) != 'government_fallen'"
    presumes: "member(RUS, USS)"
    plain_title: "The war of the garrisons ends"
    do:
      - leave: {organisation: USS, state: RUS}
      - war_effort: {state: RUS, engaged: 0.05}

  # The oath

  oath:
    title: "The defence minister asks to whom the next conscripts will swear"
    hazard: 5
    when: >-
      present(UNI) and fired(taxes) and days_since(taxes) > 90 and variable(army-clause) == 1 and not flag(marshals) and
      withheld(RUS, union) < 0.5
    do:
      - choice:
          state: UNI
          picture: column
          title: "The oath"
          text: >-
            The text names a country that no longer exists. One army would obey you, and you would have to pay all of it. The
            republics would each like their own.
          days: 14
          recorded: divide
          options:
            one:
              title: "Ask the council for one army"
              narrative: "{leader} asked the council for a single army, sworn to the Union"
              text: "A majority could send troops. Needs Russia and two thirds."
              weight: "(0.6 + 0.5 * variable(tax-clause)) * (1 + 0.9 * hardness(UNI)) * (1 + 0.5 * loyalty(UNI))"
              do: [{propose_clause: {clause: army-clause, level: union, by: UNI}}]
            divide:
              title: "Keep the rockets and Moscow"
              narrative: "{leader} handed the ground forces to the republics, keeping the rockets and the Moscow district"
              text: "The republics take the ground forces and most of their cost."
              weight: "1 - 0.7 * hardness(UNI)"
              do: [{shift: {variable: goodwill, by: 0.02}}]
            national:
              title: "Let each republic have its army"
              narrative: "{leader} let each republic have its own army, which left the Union almost without soldiers"
              text: "You lose nearly all your soldiers, and their wage bill."
              weight: "(0.5 + 0.3 * most_back_pay(UNI)) * (1 - 0.9 * hardness(UNI)) * (1 - 0.7 * loyalty(UNI))"
              do:
                - set: {variable: army-clause, to: 0}
                - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
                - shift: {variable: goodwill, by: 0.02}

  # The rouble

  rouble:
    title: "Eight banks issue the same rouble"
    hazard: 3
    when: "present(UNI) and fired(taxes) and days_since(taxes) > 240 and variable(currency-clause) == 1"
    do:
      - choice:
          state: RUS
          title: "Whose rouble?"
          presumes: "fact(union)"
          text: >-
            Any republic can write itself a credit and spend it in Russian shops. You can put all the banks under the Union, print
            faster than the others, or issue a rouble of your own.
          days: 14
          recorded: credit
          options:
            bank:
              title: "Accept one Union bank"
              narrative: "Russia proposed a single Union bank in place of the republican banks that had all been issuing roubles"
              text: "The council votes. Inflation and transfers would fall."
              weight: "(0.9 + affinity(RUS, UNI) + variable(inflation)) * (1 + 0.9 * loyalty(RUS))"
              do:
                - propose_clause: {clause: currency-clause, level: union, by: RUS}
                - shift: {legitimacy: RUS, by: -0.05}
            credit:
              title: "Keep the credit flowing"
              narrative: "Russia kept its factories open on rouble credit, and the whole Union shared the inflation"
              text: "Your factories stay open. Everybody shares the inflation."
              weight: 1.0
              do:
                - shift: {variable: printers, by: 1}
                - shift: {variable: inflation, by: 0.2}
                - shift: {legitimacy: RUS, by: 0.03}
            own:
              title: "Issue a Russian rouble"
              narrative: "Russia issued a rouble of its own, which ended the common currency"
              text: "The rouble zone ends, and with it a reason for the Union."
              weight: "(0.5 + grievance(RUS, UNI)) * (1 - 0.9 * loyalty(RUS))"
              do:
                - set: {variable: currency-clause, to: 0}
                - shift: {opinion: [RUS, USS], by: -0.06}
                - shift: {legitimacy: RUS, by: 0.04}

  rouble-panic:
    title: "Rouble panic: the shops empty in a weekend"
    when: "present(UNI) and variable(currency-clause) == 1 and variable(printers) >= 3 and fired(rouble)"
    do:
      - shift: {variable: goodwill, by: -0.05}
      - shift: {variable: inflation, by: 0.2}
      - shift: {stability: RUS, by: -0.04}
      - choice:
          state: RUS
          picture: market
          title: "A run on the rouble"
          text: "Three republics are printing. Trainloads of banknotes come north and leave with whatever is for sale."
          days: 14
          recorded: bank
          options:
            bank:
              title: "Hand the presses to the Union"
              narrative: "a run on the rouble led Russia to hand the printing presses to the Union"
              text: "One bank, and no more credit for anybody."
              weight: "(0.8 + affinity(RUS, UNI)) * (1 + 0.9 * loyalty(RUS))"
              do:
                - set: {variable: currency-clause, to: 2}
                - shift: {legitimacy: RUS, by: -0.04}
            expel:
              title: "Cancel the old banknotes"
              narrative: >-
                a run on the rouble led Russia to cancel the old banknotes, leaving the other republics with worthless paper
              text: "Russia has its own money by Monday. The rest hold paper."
              weight: "(1.0 + variable(nationalists)) * (1 - 0.9 * loyalty(RUS)) * (1 + 0.4 * hardness(RUS))"
              do:
                - set: {variable: currency-clause, to: 0}
                - shift: {variable: goodwill, by: -0.03}

  # The presidency

  presidency:
    title: "The Union president's term is running out, and the treaty names no successor"
    hazard: 1.5
    when: >-
      present(UNI) and year >= 1994 and variable(presidency-clause) == 0 and not flag(marshals) and withheld(RUS, union) < 0.5
      and hardness(UNI) < 1
    do:
      - choice:
          state: UNI
          title: "Who follows you?"
          text: >-
            No voter has ever chosen a Union president. An election would give the office a mandate, and Russians would always win
            it. The smaller republics would rather take turns.
          days: 14
          recorded: rotation
          options:
            election:
              title: "Propose a direct election"
              narrative: "{leader} proposed that the next Union president be elected directly"
              text: "If it passes, a Union without a tax can ask voters for one."
              weight: >-
                (0.6 + 0.3 * variable(tax-clause) * variable(army-clause) + variable(goodwill) + 0.2 * variable(tax-clause))
                * (1 - 0.9 * hardness(UNI))
              do: [{propose_clause: {clause: presidency-clause, level: elected, by: UNI}}]
            rotation:
              title: "Propose a rotating presidency"
              narrative: "{leader} proposed that the Union presidency rotate among the republics"
              text: "If it passes, small republics gain. It bars emergency rule."
              weight: "1 - 0.9 * hardness(UNI)"
              do: [{propose_clause: {clause: presidency-clause, level: rotating, by: UNI}}]
            merge:
              title: "Hand it to Russia's president"
              narrative: "{leader} handed the Union presidency to the president of Russia, to the alarm of the other republics"
              text: "Your government ends, and the other republics take fright."
              weight: >-
                (0.5 - 0.2 * variable(tax-clause) + 0.5 * (1 - funded(union))) * (1 - 0.9 * hardness(UNI))
                * (1 - 0.9 * loyalty(UNI))
              do: [{set: {flag: merged, to: true}}]

  election-held:
    title: "The Union's citizens elect its president"
    narrative: "the Union's citizens elected its president for the first time"
    when: "present(UNI) and variable(presidency-clause) == 1"
    once: false
    do:
      - shift: {legitimacy: UNI, by: 0.15}
      - shift: {opinion: [RUS, USS], by: 0.08}
      - shift: {opinion: [UZB, USS], by: -0.08}
      - shift: {opinion: [AZE, USS], by: -0.08}
      - shift: {opinion: [TKM, USS], by: -0.08}
      - shift: {opinion: [KAZ, USS], by: -0.04}
  presidency-outvoted:
    title: "The Union's president loses a vote on the treaty, and some authority with it"
    in_article: false
    on: {what: vote_failed, organisation: USS, other: UNI, matter: amendment}
    once: false
    if: "fact(union) and fact(presidency)"
    do: [{shift: {legitimacy: UNI, by: -0.06}}]
  rotation:
    title: "The Union presidency will pass from republic to republic"
    narrative: "it was settled that the Union presidency would pass from republic to republic"
    when: "present(UNI) and variable(presidency-clause) == 2"
    once: false
    do:
      - amend: {organisation: USS, set: {organs: {chair: {months: 24}}}}
      - shift: {variable: goodwill, by: 0.05}
      - shift: {opinion: [RUS, USS], by: -0.08}
      - shift: {opinion: [KAZ, USS], by: 0.04}
      - shift: {opinion: [UZB, USS], by: 0.04}
  rotation-ends:
    when: "present(UNI) and variable(presidency-clause) != 2 and fired(rotation)"
    once: false
    do:
      - amend: {organisation: USS, set: {organs: {chair: {months: 0}}}}
      - office: {organisation: USS, office: chair, to: UNI}
  presidencies-merge:
    title: "Russia's president moves into the Kremlin as president of the Union too"
    narrative: "Russia's president moved into the Kremlin as president of the Union too"
    when: "present(UNI) and flag(merged)"
    do:
      - shift: {variable: goodwill, by: -0.15}
      - shift: {opinion: [RUS, USS], by: 0.35}
      - merge: {state: UNI, into: RUS, drop_later: true}

  # The heirs

  union-term-ends:
    hazard: 0.6
    when: "present(UNI) and leader_days(UNI) > 1900 and not flag(marshals) and not fact(junta)"
    once: false
    do: [{leader_exit: {state: UNI, how: term_ended, vacancy: 1}}]
  russian-term-ends:
    hazard: 0.5
    when: "leader_days(RUS) > 1900"
    once: false
    do: [{leader_exit: {state: RUS, how: term_ended, vacancy: 1}}]

  heir:
    title: "Russia's new president forms a government"
    on: {what: leader_changed, state: RUS}
    once: false
    cooldown: 1400
    do:
      - choice:
          state: RUS
          title: "The heir"
          text: >-
            A new president needs a majority. Reformers offer Western credit, factory directors want their old suppliers, and
            nationalists ask what the other republics have ever done for Russia.
          days: 14
          recorded: industrialist
          options:
            reformer:
              title: "Govern with the reformers"
              narrative: "Russia's new president formed a government of reformers, and the West began to lend again"
              text: "The West lends again. Reformers count the republics' cost."
              if: "not fact(hostile-russia)"
              weight: "(0.8 + affinity(RUS, USA)) * (1 - 0.9 * hardness(RUS)) * (1 + 0.45 * turn(RUS))"
              do:
                - set: {variable: nationalists, to: 0}
                - set: {flag: western-loans, to: true}
                - shift: {affinity: [RUS, USA], by: 0.15}
                - shift: {opinion: [RUS, USS], by: -0.03}
            industrialist:
              title: "Govern with the factory bosses"
              narrative: "Russia's new president formed a government with the factory directors, who needed the Union's market"
              text: "They need the republics' markets, and cheap credit."
              weight: "(0.4 + 0.4 * variable(currency-clause)) * (1 + 0.9 * loyalty(RUS)) * (1 - 0.7 * max(0, hardness(RUS)))"
              do:
                - set: {variable: nationalists, to: 0}
                - shift: {opinion: [RUS, USS], by: 0.05}
                - shift: {affinity: [RUS, UNI], by: 0.15}
                - shift: {variable: inflation, by: 0.1}
            nationalist:
              title: "Govern with the nationalists"
              narrative: "Russia's new president formed a government with the nationalists, which alarmed its neighbours"
              text: "Popular at home. Neighbours eye their Russian minorities."
              weight: >-
                (0.5 + variable(inflation) + variable(nato_weight) + grievance(RUS, UNI) - (opinion(RUS, USS) +
                variable(goodwill))) * (1 - 0.9 * loyalty(RUS)) * (1 + 0.9 * hardness(RUS))
              do:
                - set: {variable: nationalists, to: 1}
                - shift: {opinion: [RUS, USS], by: -0.08}
                - shift: {variable: goodwill, by: -0.02}
                - shift: {legitimacy: RUS, by: 0.06}
                - shift: {variable: crimean-unrest, by: 0.2}

  whose-oil:
    title: "Oil money reopens the Union treaty"
    after: oil-boom
    delay: 200
    once: false
    if: "present(UNI) and not flag(marshals)"
    do:
      - choice:
          state: RUS
          title: "Whose oil?"
          presumes: "fact(presidency)"
          text: >-
            Siberian oil now earns more in a month than the Union spends in a year. The Kremlin asks for a share. Your finance
            minister says that Russia could afford to do without the Union.
          days: 14
          recorded: keep
          options:
            share:
              title: "Pool the duties"
              narrative: "{leader} proposed to pool the duties from the oil boom with the other republics"
              text: "The council votes. The republics with oil will resist."
              if: "variable(resources-clause) < 2 and not fact(hostile-russia)"
              weight: "(0.2 + affinity(RUS, UNI) + 0.3 * variable(tax-clause)) * (1 + 0.9 * loyalty(RUS))"
              do: [{propose_clause: {clause: resources-clause, level: union, by: RUS}}]
            keep:
              title: "Leave the treaty as it is"
              narrative: "{leader} left the Union treaty as it was, although the oil boom had reopened the quarrel over money"
              text: "Russians grumble at the cost."
              weight: "1.3 * (1 + 0.5 * loyalty(RUS))"
              do: [{shift: {opinion: [RUS, USS], by: -0.02}}]
            claim:
              title: "Take back the oil and the tax"
              narrative: "{leader}, emboldened by the oil boom, claimed both the wells and the taxes for Russia"
              text: "The wells are Russia's. The Union lives on contributions."
              if: "variable(resources-clause) > 0 or variable(tax-clause) == 2"
              weight: "(0.7 + variable(nationalists) - 1.5 * affinity(RUS, UNI)) * (1 - 0.9 * loyalty(RUS))"
              do:
                - set: {variable: resources-clause, to: 0}
                - set: {variable: tax-clause, to: 1}
                - shift: {legitimacy: RUS, by: 0.05}
                - shift: {variable: goodwill, by: -0.04}

  new-treaty:
    title: "The Union presidency drafts a new treaty"
    hazard: 0.2
    when: "present(UNI) and year >= 1996 and not flag(marshals) and withheld(RUS, union) < 0.5"
    once: false
    cooldown: 1100
    do:
      - choice:
          state: UNI
          picture: hall
          title: "Back to Novo-Ogaryovo"
          text: >-
            The presidents will give you one weekend at the old dacha, and time for one clause. Whatever you ask for, somebody
            will go home and campaign against it.
          days: 14
          recorded: nothing
          options:
            referendum:
              title: "Put a Union tax to the voters"
              narrative: "{leader} reopened the Union treaty to put a Union tax to the voters"
              text: "Russian voters will pass it, and their government resent it."
              if: >-
                variable(presidency-clause) == 1 and variable(tax-clause) < 2 and (opinion(RUS, USS) + variable(goodwill)) > 0.5
              weight: "4 * (opinion(RUS, USS) + variable(goodwill)) * (1 - 0.9 * hardness(UNI))"
              do:
                - set: {variable: tax-clause, to: 2}
                - shift: {grievance: [RUS, UNI], by: 0.15}
                - shift: {opinion: [RUS, USS], by: -0.04}
            army:
              title: "Ask for one army"
              narrative: "{leader} reopened the Union treaty to ask for a single army"
              text: "The council votes. The Union would pay every garrison."
              if: "variable(army-clause) == 1 and variable(tax-clause) > 0"
              weight: "(0.1 + 0.4 * variable(tax-clause)) * (1 + 0.9 * hardness(UNI))"
              do:
                - propose_clause: {clause: army-clause, level: union, by: UNI}
                - shift: {variable: goodwill, by: -0.01}
            election:
              title: "Ask for a direct election"
              narrative: "{leader} reopened the Union treaty to ask for a directly elected president"
              text: "The council votes."
              if: "variable(presidency-clause) != 1"
              weight: "(0.2 + 0.2 * variable(tax-clause) * (2 + variable(army-clause))) * (1 - 0.95 * hardness(UNI))"
              do: [{propose_clause: {clause: presidency-clause, level: elected, by: UNI}}]
            lock:
              title: "Ask five years' notice of exit"
              narrative: "{leader} reopened the Union treaty to ask for five years' notice of any secession"
              text: "The council votes. Referendums on leaving would be rarer."
              if: "clause(USS, exit_months) < 60"
              weight: "(0.2 + 0.3 * variable(left_the_union)) * (1 + 0.9 * hardness(UNI)) * (1 + 0.5 * loyalty(UNI))"
              do:
                - propose_amendment: {organisation: USS, by: UNI, set: {exit_months: 60}}
                - shift: {variable: goodwill, by: -0.02}
            disband:
              title: "Trade the army for the market"
              narrative: "{leader} gave up the Union's army to save its common market, leaving the rockets to Russia"
              text: "You keep no rockets, and Russia likes the Union better."
              if: "variable(army-clause) > 0"
              weight: >-
                (2.2 - 3 * (opinion(RUS, USS) + variable(goodwill))) * (1 - 0.9 * hardness(UNI)) * (1 - 0.7 * loyalty(UNI))
              do:
                - set: {variable: army-clause, to: 0}
                - shift: {opinion: [RUS, USS], by: 0.07}
                - shift: {variable: goodwill, by: 0.02}
            nothing:
              title: "Sign a declaration of friendship"
              narrative: "talks on a new Union treaty at Novo-Ogaryovo produced only a declaration of friendship"
              text: "No clause moves."
              weight: 1.0

  # How it can end

  russia-tires:   # the other republics drift in republics.yaml
    hazard:
      per_year: 0.1
      times: "(12 if loyalty(RUS) < -0.5 else 1 - 0.9 * loyalty(RUS))"
    when: "present(UNI) and member(RUS, USS) and variable(tax-clause) < 2"
    once: false
    do: [{shift: {opinion: [RUS, USS], by: -0.05}}]

  russia-alone:
    title: "A million sign a petition for Russia to leave the Union"
    hazard: 0.35
    when: >-
      member(RUS, USS) and (opinion(RUS, USS) + variable(goodwill)) < 0.42 and not flag(marshals) and not flag(merged) and year >=
      1993
    once: false
    cooldown: 1100
    do:
      - choice:
          state: RUS
          picture: masts
          title: "Does Russia need the Union?"
          presumes: "fact(union)"
          text: >-
            Most Russians now say that they feed the other republics and get nothing back. One decree would end the Union. Another
            would put you in charge of it.
          days: 14
          recorded: stay
          options:
            stay:
              title: "Defend the Union"
              narrative: "{leader} defended the Union against a petition, signed by a million Russians, to leave it"
              text: "You spend your own popularity on it."
              weight: >-
                (0.25 + 0.4 * variable(tax-clause) * variable(tax-clause) + 0.35 * variable(tax-clause) + 0.3 *
                variable(currency-clause) + affinity(RUS, UNI)) * (1 + 0.9 * loyalty(RUS))
              do:
                - shift: {opinion: [RUS, USS], by: 0.06}
                - shift: {legitimacy: RUS, by: -0.05}
            absorb:
              title: "Take over the Union presidency"
              narrative: "{leader} answered a mass petition to leave the Union by taking over its presidency instead"
              text: "Moscow has one president. The other republics take fright."
              if: "present(UNI) and variable(presidency-clause) != 1 and commands(RUS, russian-districts)"
              weight: "(0.15 + 0.4 * variable(nationalists)) * (1 + 0.9 * hardness(RUS))"
              do: [{set: {flag: merged, to: true}}]
            leave:
              title: "Leave the Union"
              narrative: "{leader} yielded to a petition with a million signatures and decreed Russia's exit from the Union"
              text: "It cannot survive without Russia."
              weight: >-
                (0.5 + 0.5 * variable(nationalists) + 5 * (0.42 - (opinion(RUS, USS) + variable(goodwill))))
                * (1 - 0.9 * loyalty(RUS))
              do:
                - leave: {organisation: USS, state: RUS}
                - shift: {legitimacy: RUS, by: 0.05}

  second-putsch:
    title: "Unpaid generals bring the Union president a decree to sign"
    hazard: 0.8
    when: >-
      present(UNI) and commands(UNI, moscow-district) and most_back_pay(UNI) >= 3 and variable(tax-clause) +
      variable(currency-clause) + variable(resources-clause) <= 2 and not flag(marshals)
    cooldown: 2500
    once: false
    do:
      - choice:
          state: UNI
          picture: column
          title: "The second putsch"
          text: >-
            Your telephones have gone dead, as they did in August 1991. The generals say that you have given away the country
            clause by clause. They offer to take it back in your name.
          days: 14
          recorded: refuse
          options:
            sign:
              title: "Sign"
              narrative: >-
                {leader} signed a decree brought by unpaid generals, who took over the government and levied a Union tax
              text: "Officers rule and levy a Union tax. The West will not lend."
              weight: "(0.5 + grievance(UNI, RUS)) * (1 + 0.9 * hardness(UNI))"
              do:
                - set: {flag: marshals, to: true}
                - set: {variable: tax-clause, to: 2}
                - set: {withheld: [RUS, union], to: 0}
            refuse:
              title: "Refuse, and call Russia for help"
              narrative: >-
                {leader} defied a second putsch and called on Russia, which arrested the generals and kept their divisions
              text: "Russia arrests the generals and keeps their divisions."
              weight: "(1.0 + legitimacy(UNI)) * (1 - 0.9 * hardness(UNI))"
              do:
                - set: {variable: army-clause, to: 0}
                - shift: {opinion: [RUS, USS], by: -0.04}
                - shift: {legitimacy: UNI, by: -0.05}

  marshals-govern:
    title: "A committee of marshals governs the Union"
    narrative: "a committee of marshals took over the government of the Union"
    when: "present(UNI) and flag(marshals)"
    once: false
    do:
      - set: {flag: western-loans, to: false}
      - set: {variable: presidency-clause, to: 0}
      - shift: {variable: goodwill, by: -0.10}
      - shift: {variable: nato_weight, by: 0.1}
      - shift: {affinity: [UNI, USA], by: -0.5}
      - leader: {state: UNI, regime: military}
  marshals-retire:
    title: "The marshals hand the Kremlin back to civilians"
    narrative: "the marshals handed the Kremlin back to civilians"
    hazard: 0.03
    when: "present(UNI) and flag(marshals) and days_since(marshals-govern) > 1500"
    once: false
    do:
      - set: {flag: marshals, to: false}
      - shift: {variable: goodwill, by: 0.04}
      - leader: {state: UNI, regime: party}

  union-ends:
    title: "The red flag comes down over the Kremlin, and the last republics go their own ways"
    narrative: "the red flag came down over the Kremlin, and the last republics went their own ways"
    when: "not member(RUS, USS) or count(members(USS), population(it) > 1000000) < 3"
    do:
      - set: {flag: union-ended, to: true}
      - set: {flag: marshals, to: false}
      - leave: {organisation: USS, state: RUS}
      - leave: {organisation: USS, state: BLR}
      - leave: {organisation: USS, state: KAZ}
      - leave: {organisation: USS, state: KGZ}
      - leave: {organisation: USS, state: TJK}
      - leave: {organisation: USS, state: UZB}
      - leave: {organisation: USS, state: TKM}
      - leave: {organisation: USS, state: AZE}
      - leave: {organisation: USS, state: UKR}
      - leave: {organisation: USS, state: TAT}
      - dissolve: {state: UNI, drop_later: true}

  estate:
    title: "The republics meet to divide the Union's estate"
    after: union-ends
    delay: 30
    do:
      - choice:
          state: RUS
          title: "The estate"
          text: >-
            The embassies, the gold and the fleet are in Russian hands. The others ask for their share, and hint that the security
            treaty depends on it.
          days: 14
          recorded: share
          options:
            share:
              title: "Share it out"
              narrative: "Russia shared the Union's embassies, gold and fleet with the other republics"
              text: "It is costly, and the republics part as friends."
              weight: "1.6 * (1 - 0.8 * hardness(RUS)) * (1 + 0.5 * loyalty(RUS))"
              do:
                - shift: {legitimacy: RUS, by: -0.04}
                - shift: {cohesion: CSTO, by: 0.04}
            seize:
              title: "Keep everything"
              narrative: "Russia kept the Union's embassies, gold and fleet for itself"
              text: "Each ally will reconsider the security treaty."
              weight: "(0.7 + variable(nationalists)) * (1 + 0.8 * hardness(RUS)) * (1 - 0.5 * loyalty(RUS))"
              do:
                - set: {flag: bitter-end, to: true}
                - shift: {legitimacy: RUS, by: 0.06}
                - shift: {cohesion: CSTO, by: -0.15}
                - shift: {credibility: CSTO, by: -0.1}

  separate-ways:
    for: [BLR, KAZ, KGZ, TJK, UZB, AZE, ARM]
    title: "{it} reconsiders the security treaty"
    hazard: 2
    when: "flag(bitter-end) and member(it, CSTO) and days_since(estate) < 900"
    do:
      - choice:
          state: it
          title: "An ally that kept the silver"
          presumes: "fact(alliance)"
          text: >-
            Russia has kept everything that the Union owned. Parliament asks why your soldiers should still be promised to it.
          days: 14
          options:
            stay:
              title: "Stay in the alliance"
              narrative: "{state} swallowed the loss of its share and stayed in the security treaty"
              text: "You keep the guarantee and swallow the insult."
              weight: "0.5 * dependence(it, RUS) * (1 + 0.9 * loyalty(it))"
              do: [{shift: {legitimacy: it, by: -0.04}}]
            quit:
              title: "Leave the alliance"
              narrative: "{state}, denied its share of the Union's estate, renounced the security treaty"
              text: "You are on your own."
              weight: "(1.2 + grievance(it, RUS)) * (1 - 0.9 * loyalty(it)) * (1 + 0.3 * turn(it))"
              do:
                - leave: {organisation: CSTO, state: it}
                - shift: {affinity: [it, RUS], by: -0.35, lasting: true}
                - shift: {grievance_with: [it, CSTO], by: 0.4}
                - shift: {legitimacy: it, by: 0.04}
