# yaml-language-server: $schema=../scenario.schema.json
# The tests of 2012 and 2013, when the founding is over and each seat must choose between its goals. Siberia's comes just before
# the Emperor's campaign in home-front.yaml. All are invented, and all numbers are judgements.

events:

  managua-price:
    title: "Nicaragua asks what the treaty is still worth"
    at: 2012-07-16
    if: >-
      fact(alliance) and fact(siberia-active) and fact(nicaragua-active) and not flag(rebels-govern) and not flag(manchuria-lost)
      and fact(confederation) and not at_war(BRA, NIC) and loyalty(NIC) < 0.5
    do:
      - choice:
          state: SIB
          picture: jungle
          title: "Managua's price"
          presumes: "fact(alliance) and member(NIC, CSTO)"
          text: >-
            The Confederation offers to guarantee Nicaragua's southern border if it turns neutral. Managua would stay for two
            brigades, or for oil that it can sell for arms. The only brigades to spare face the Emperor on the Songhua.
          days: 14
          options:
            railway:
              title: "Remind it who sends the rails"
              narrative: "{leader} kept Nicaragua from turning neutral by threatening to stop the rails for its railway"
              text: "Nicaragua stays, and resents it."
              if: "flag(railway-siberian) and not flag(railway-open)"
              weight: "8 * (1 + 0.6 * hardness(SIB))"
              do: [{shift: {grievance: [NIC, SIB], by: 0.1}}]
            oil:
              title: "Promise another oil convoy"
              narrative: "{leader} kept Nicaragua from turning neutral with the promise of an extra oil convoy for a year"
              text: "For a year. Nicaragua will count the tankers."
              if: "supply(nicaragua-oil) >= 1"
              weight: "(2 + 2 * lift_free(SIB)) * (1 + 0.8 * loyalty(SIB))"
              do: [{shift: {supply: nicaragua-oil, by: 1}}, {shift: {variable: politburo, by: -6}}]
            brigades:
              title: "Send brigades from the Songhua"
              narrative: "{leader} kept Nicaragua from turning neutral with two brigades taken from Manchuria"
              text: "Unless you have bought peace, expect war this autumn."
              weight: "readiness(SIB) / 2 * (1 + 0.9 * hardness(SIB))"
              do: [{shift: {variable: brigades-overseas, by: 2}}, {shift: {readiness: NIC, by: 0.1}}]
            refuse:
              title: "Offer nothing"
              narrative: "{leader} refused to outbid the South American Confederation for Nicaragua's loyalty"
              text: "Nicaragua will probably leave, and need no more of your oil."
              weight: "max(0.1, (55 - variable(politburo)) / 30) * max(0.1, 1 - 3 * loyalty(SIB))"
              do: [{shift: {grievance_with: [NIC, CSTO], by: 0.3}}]
  managua-paid:
    after: managua-price
    delay: 365
    if: "chosen(managua-price) == 'oil' and supply(nicaragua-oil) >= 2"
    do: [{shift: {supply: nicaragua-oil, by: -1}}]
  managua-decides:
    title: "Nicaragua weighs the Confederation's guarantee"
    when: >-
      member(NIC, CSTO) and (chosen(managua-price) == 'refuse' or days_since(managua-paid) < 7 and shipped(nicaragua-oil) < 1.3)
    if: "fact(confederation) and not at_war(BRA, NIC)"
    do:
      - choice:
          state: NIC
          title: "A guarantee from next door"
          presumes: "fact(alliance)"
          text: >-
            Krasnoyarsk has not paid your price. The Confederation's offer stands: its oil and its word for your border, if you
            leave the alliance and send the Siberians home.
          days: 14
          options:
            neutral:
              title: "Turn neutral"
              narrative: >-
                Nicaragua, disappointed in Siberia, turned neutral in return for South American oil and a guarantee of its border
              text: "Siberia's soldiers, oil and rails all stop."
              weight: "(1 + 6 * grievance_with(NIC, CSTO)) * (1 - 0.9 * loyalty(NIC))"
              do:
                - leave: {organisation: CSTO, state: NIC}
                - base: {base: garrison-rivas, state: close}
                - base: {base: advisers-nicaragua, state: close}
                - base: {base: penas-blancas, state: close}
                - set: {flag: railway-siberian, to: false}
                - set: {supply: nicaragua-oil, to: 0}
                - set: {stock_use: nicaragua-fuel, to: 0}
                - shift: {dependence: [NIC, BRA], by: 0.25, lasting: true}
            stay:
              title: "Stay all the same"
              narrative: "Nicaragua stayed with Siberia although its price had not been paid"
              text: "Everybody has seen your bluff called."
              weight: "dependence(NIC, SIB) / 2 * (1 + 0.9 * loyalty(NIC))"
              do: [{shift: {legitimacy: NIC, by: -0.05}}]

  turbines-crack:
    title: "Engineers give Cuba's pre-war turbines one more year"
    narrative: "engineers warned that Cuba's pre-war turbines would last only one more year"
    at: 2012-01-09
    do:
      - message:
          text: "The turbines at Cienfuegos will fail within a year. Only full tanks and a thrifty island can bridge the repairs."
  turbines-fail:
    title: "The turbines at Cienfuegos fail"
    after: turbines-crack
    delay: 330
    if: "stock_use(cuba-fuel) > 0 and fact(one-party)"
    do:
      - choice:
          state: CUB
          picture: night
          title: "The turbines stop"
          presumes: "fact(one-party)"
          text: >-
            Repairs will take half a year, and the army's generators burn far more oil. The Confederation has new turbines on the
            quay, for any country that allows an opposition.
          days: 14
          options:
            generators:
              title: "Run the generators"
              narrative: "Cuba ran on army generators while the turbines at Cienfuegos were repaired"
              text: "For half a year you burn six more weeks' fuel each month."
              weight: "stock(cuba-fuel) / 2 * (1 + 0.6 * hardness(CUB))"
              do: [{shift: {stock_use: cuba-fuel, by: 1.5}}]
            southern:
              title: "Take the southern turbines"
              narrative: "Cuba legalised other parties in return for South American turbines"
              text: "The lights stay on. One-party rule ends."
              if: "fact(confederation) and not at_war(BRA, CUB)"
              weight: "max(0.2, 0.4 + affinity(CUB, BRA)) * (1 - 0.9 * hardness(CUB))"
              do:
                - {set: {flag: cuba-opened, to: true}}
                - {shift: {legitimacy: CUB, by: 0.1}}
                - {shift: {affinity: [CUB, BRA], by: 0.2, lasting: true}}
                - {shift: {affinity: [CUB, SIB], by: -0.15}}
            brigades:
              title: "Burn the brigades' fuel"
              narrative: "Cuba kept its lights on with the fuel of the brigades at Nueva Gerona, and lost their command"
              text: "The lights stay on. Cuba loses the command."
              if: "variable(command-clause) == 1"
              weight: "0.4 * (1 - 0.8 * loyalty(CUB))"
              do:
                - {set: {variable: command-clause, to: 0}}
                - {shift: {interoperability: CSTO, by: -0.08}}
                - {shift: {grievance: [SIB, CUB], by: 0.15}}
  turbines-repaired:
    title: "The turbines at Cienfuegos turn again"
    in_article: false
    after: turbines-fail
    delay: 182
    if: "chosen(turbines-fail) == 'generators' and stock_use(cuba-fuel) > 1.5"
    do: [{shift: {stock_use: cuba-fuel, by: -1.5}}]
  santiago-crowds:
    title: "Crowds fill the waterfront of Santiago de Cuba"
    after: turbines-fail
    delay: 280
    if: "fact(one-party) and stock_use(cuba-fuel) > 0 and not fired(cuban-congress)"
    do:
      - choice:
          state: CUB
          picture: bay
          title: "The waterfront at Santiago"
          presumes: "fact(one-party)"
          text: >-
            The buses and fishing boats gave up their fuel while the turbines were down, and never got it back. The crowd wants
            diesel, a vote or a way out. The nearest coast with work is Dominican.
          days: 14
          options:
            diesel:
              title: "Hand out the reserve"
              narrative: "Cuba calmed the crowds in Santiago by handing out its fuel reserve"
              text: "With under 4.5 months in the tanks, you risk a blackout."
              weight: "max(0.1, stock(cuba-fuel) - 3)"
              do: [{shift: {stock: cuba-fuel, by: -3.5}}, {shift: {legitimacy: CUB, by: 0.08}}]
            vote:
              title: "Promise a free election"
              narrative: "Cuba calmed the crowds in Santiago by legalising other parties"
              text: "The lights stay on. One-party rule ends."
              weight: "max(0.2, 0.4 + affinity(CUB, BRA)) * max(0.1, 1 - 2 * hardness(CUB))"
              do: [{set: {flag: cuba-opened, to: true}}, {shift: {legitimacy: CUB, by: 0.1}}]
            rafts:
              title: "Let them take to the rafts"
              narrative: "Cuba let the discontented of Santiago sail for the Dominican Republic on rafts"
              text: "Your neighbours will not serve under a Cuban general."
              weight: "max(0.2, 1 - affinity(CUB, DOM)) * (1 + 0.8 * hardness(CUB))"
              do: [{shift: {affinity: [CUB, DOM], by: -0.3}}, {shift: {grievance: [DOM, CUB], by: 0.2}}]
  general-withdrawn:
    title: "The rafts cost Cuba its command"
    narrative: "the outcry over the rafts forced the Cuban commander of the brigades to resign"
    on: {what: option_chosen, crisis: santiago-crowds}
    if: "chosen(santiago-crowds) == 'rafts' and variable(command-clause) == 1"
    do: [{set: {variable: command-clause, to: 0}}]

  secretary-challenged:
    title: "Krasnoyarsk asks what the secretary general's country has given"
    hazard: 6
    when: >-
      year >= 2013 and fact(alliance) and fact(siberia-active) and member(DOM, CSTO) and heads(DOM, CSTO)
      and (stock_use(dominican-fuel) == 0 or soldiers_lost(DOM) < 1)
    once: false
    cooldown: 1400
    do:
      - choice:
          state: DOM
          picture: hall
          title: "Whose secretary general?"
          presumes: "fact(alliance)"
          text: >-
            A Dominican signs the orders that send other people's sons and oil across the ocean. The Politburo says that the
            office belongs to those who make the sacrifices, and wants it back.
          days: 14
          options:
            favours:
              title: "Call in your favours"
              narrative: "the Dominican Republic called in its favours to keep the post of secretary general"
              text: "You keep the office, and nobody owes you anything."
              if: "debt(SIB, DOM) + debt(CUB, DOM) + debt(NIC, DOM) >= 0.75 and fact(dominican-active)"
              weight: "3 * (1 + 0.5 * loyalty(DOM))"
              do: [{set: {debt: [SIB, DOM], to: 0}}, {set: {debt: [CUB, DOM], to: 0}}, {set: {debt: [NIC, DOM], to: 0}}]
            cancel:
              title: "Cancel the southern contract"
              narrative: "the Dominican Republic gave up southern oil to keep the post of secretary general"
              text: "You keep the office, and queue for Siberian oil again."
              if: "stock_use(dominican-fuel) == 0 and not flag(subsidies-ended) and fact(dominican-active)"
              weight: "affinity(DOM, SIB) * (1 + 0.8 * loyalty(DOM))"
              do:
                - {set: {stock_use: dominican-fuel, to: 1}}
                - {set: {supply: dominican-oil, to: 1}}
                - {shift: {dependence: [DOM, BRA], by: -0.2, lasting: true}}
                - {shift: {dependence: [DOM, SIB], by: 0.2, lasting: true}}
            resign:
              title: "Hand the office to Siberia"
              narrative: "the Dominican secretary general gave way to a Siberian"
              text: "Siberia owes you a favour."
              weight: "1 - 0.4 * turn(DOM)"
              do: [{office: {organisation: CSTO, office: secretary, to: SIB}}, {shift: {debt: [SIB, DOM], by: 0.2}}]
            chair:
              title: "Leave it to the charter"
              narrative: "the Dominican secretary general resigned, and left the post to the state in the chair"
              text: "He resigns, and the state in the chair fills the post."
              weight: "1 - 0.8 * loyalty(DOM)"
              do: [{vacancy: {organisation: CSTO, office: secretary}}, {shift: {grievance: [SIB, DOM], by: 0.1}}]
  haina-seized:
    title: "Pirates seize the oil terminal at Haina"
    at: 2013-10-07
    if: "fact(alliance) and member(DOM, CSTO)"
    do:
      - choice:
          state: DOM
          picture: bay
          title: "Pirates at Haina"
          presumes: "fact(alliance) and member(DOM, CSTO)"
          text: >-
            Men from the Florida Keys hold your oil terminal. Only the veterans of your peacekeeping company could starve them
            out, if Congress has brought them home. Conscripts would have to storm the place. Any foreign help has a price.
          days: 14
          options:
            siege:
              title: "Starve them out"
              narrative: "Dominican troops starved out the pirates who had seized the oil terminal at Haina"
              text: "The veterans whom you brought home do it without a shot."
              if: "not formed(dominican-company)"
              weight: "4 * (1 - 0.5 * hardness(DOM))"
            storm:
              title: "Send in the conscripts"
              narrative: "{leader} sent conscripts against the pirates who had seized the oil terminal at Haina"
              text: "You owe nobody. Expect soldiers to die."
              weight: "(1 + readiness(DOM)) * (1 + 0.8 * hardness(DOM))"
              do:
                - crisis:
                    kind: insurgency
                    target: DOM
                    aim: raid
                    intensity: 0.45
                    external: 0.6
                    clarity: 0.8
                    men: 600
                    holders: 1500
                    fire: 1.0
                    places: {haina: {kind: port, name: "Haina", at: [-70.02, 18.42], status: contested}}
            cubans:
              title: "Ask for Cuban marines"
              narrative: "Cuban marines cleared the pirates from Haina, and Cuba took the post of secretary general as its reward"
              text: "Cuba's price is the post of secretary general."
              if: "heads(DOM, CSTO) and fact(cuba-active) and not at_war(CUB, DOM)"
              weight: "max(0, affinity(DOM, CUB)) * (1 + 0.8 * loyalty(DOM))"
              do: [{office: {organisation: CSTO, office: secretary, to: CUB}}]
            south:
              title: "Ask for the southern navy"
              narrative: "the Dominican Republic broke with Siberia to have the South American navy clear the pirates from Haina"
              text: "The Confederation's price is that you leave the alliance."
              if: "fact(confederation) and not at_war(BRA, DOM)"
              weight: "dependence(DOM, BRA) / 3 * (1 + 0.4 * turn(DOM)) * (1 - 0.9 * loyalty(DOM))"
              do: [{leave: {organisation: CSTO, state: DOM}}, {shift: {dependence: [DOM, BRA], by: 0.15, lasting: true}}]

  arenal-seized:
    title: "Raiders from Nicoya seize the Arenal dam"
    hazard:
      per_year: 2
      if: >-
        year >= 2011 and year <= 2014 and present(NCY) and variable(nicoya-trust) < 4 and not flag(nicoya-recognised) and not
        member(CRI, CSTO) and not base_open(limon-station) and troops_hosted(CRI) == 0
      times: "(1 + hardness(NCY)) * (0.25 if lost_land(NCY) else 1)"
    once: false
    cooldown: 365
    do:
      - choice:
          state: CRI
          picture: jungle
          title: "The hand on the sluice"
          presumes: "fact(free-nicoya)"
          text: >-
            Two hundred men hold the dam that lights San José, and want to be paid for leaving. You have police, not an army. The
            Confederation's marines could come tomorrow, and would stay.
          days: 14
          options:
            marines:
              title: "Call in southern marines"
              narrative: "Costa Rica called in South American marines to retake the Arenal dam, and gave them a station at Limón"
              text: "The dam is safe. Foreign troops stay at Limón."
              if: "fact(confederation) and not at_war(BRA, CRI)"
              weight: "max(0.1, affinity(CRI, BRA)) * (1 + 0.4 * turn(CRI))"
              do:
                [{base: {base: limon-station, state: open}}, {shift: {stability: CRI, by: 0.05}},
                 {shift: {variable: nicoya-trust, by: -1}}]
            storm:
              title: "Send the police in"
              narrative: "Costa Rican police stormed the Arenal dam, and killed many of the raiders"
              text: "Nicoya will not forgive its dead."
              weight: "stability(CRI) / 2 * max(0.1, 1 + 2 * hardness(CRI))"
              do: [{shift: {variable: nicoya-trust, by: -2}}, {shift: {legitimacy: CRI, by: 0.03}}]
            ransom:
              title: "Pay them to leave"
              narrative: "Costa Rica paid raiders from Nicoya to leave the Arenal dam"
              text: "They will be back, unless Nicoya comes to trust you."
              weight: "1.5 * (1 - 0.8 * hardness(CRI))"
              do: [{shift: {legitimacy: CRI, by: -0.06}}]

  coffee-rust:
    title: "Leaf rust ruins Costa Rica's coffee"
    narrative: "leaf rust ruined the coffee harvest with which Costa Rica paid its debts"
    at: 2012-10-15
    do:
      - message:
          text: "Costa Rica's loans fall due in a year. Only a popular government will be able to repay them without a patron."
  coffee-debt:
    title: "Costa Rica's loans fall due"
    after: coffee-rust
    delay: 350
    if: "not member(CRI, SAC) and not member(CRI, CSTO)"
    do:
      - choice:
          state: CRI
          picture: office
          title: "The price of neutrality"
          text: >-
            There is no coffee to pay the banks in São Paulo. Either bloc would settle the debts of a member. The Assembly will
            vote a levy only for a president whom the country still trusts.
          days: 14
          options:
            levy:
              title: "Ask the country to pay"
              narrative: "Costa Rica repaid its debts with a levy on its own citizens, and stayed neutral"
              text: "You owe nobody, and spend the trust that you have earned."
              if: "legitimacy(CRI) >= 0.6"
              weight: "6 * (1 - 0.5 * loyalty(CRI))"
              do: [{shift: {legitimacy: CRI, by: -0.1}}]
            lease:
              title: "Lease Limón to the creditors"
              narrative: "Costa Rica settled its debts by leasing a naval station at Limón to the South American Confederation"
              text: "You join nobody. Foreign troops stay at Limón."
              if: "not base_open(limon-station) and fact(confederation) and not at_war(BRA, CRI)"
              weight: "3 * (1 + 0.4 * turn(CRI))"
              do: [{base: {base: limon-station, state: open}}]
            south:
              title: "Join the Confederation"
              narrative: "Costa Rica joined the South American Confederation to have its debts forgiven"
              text: "The debt is gone, and so is your neutrality."
              if: "fact(confederation) and not at_war(BRA, CRI)"
              weight: "max(0.1, affinity(CRI, BRA)) * (1 + 0.4 * turn(CRI))"
              do: [{sign: {organisation: SAC, states: [CRI]}}]
            north:
              title: "Join Siberia"
              narrative: "Costa Rica signed Siberia's treaty in return for the gold to pay its debts"
              text: "Siberian gold pays the banks. Your neutrality is gone."
              if: "fact(alliance) and fact(siberia-active) and not at_war(SIB, CRI)"
              weight: "max(0, affinity(CRI, SIB)) * max(0.1, 1 + 2 * loyalty(CRI))"
              do: [{sign: {organisation: CSTO, states: [CRI]}}, {shift: {dependence: [CRI, SIB], by: 0.3, lasting: true}}]
