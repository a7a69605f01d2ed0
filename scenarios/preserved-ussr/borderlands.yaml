# yaml-language-server: $schema=../scenario.schema.json
# Ukraine, the Caspian, the Caucasus and Russia's own republics: turning points and crises that arise from the state of the Union.

events:

  # Ukraine

  warheads:
    title: "Moscow and Washington ask Kyiv about the missiles on its soil"
    hazard: 2
    when: "(not present(UNI) or (fired(taxes) and days_since(taxes) > 330)) and not member(UKR, USS) and not at_war(RUS, UKR)"
    do:
      - choice:
          state: UKR
          picture: steppe
          title: "Warheads and gas"
          presumes: "garrison_troops(ukrainian-rockets) > 0"
          text: >-
            You host 176 missiles that you cannot fire, and burn gas that you cannot pay for. Moscow offers to settle both
            matters. The Americans offer to settle one.
          days: 14
          recorded: disarm
          options:
            associate:
              title: "Associate with the Union"
              narrative: >-
                Ukraine gave up the nuclear warheads on its soil and became an associate of the Union, in return for cheap gas
              text: "Cheap gas and a shared fleet. The warheads leave."
              if: "fact(union)"
              weight: "(0.2 + variable(gas-debt) + variable(goodwill)) * (1 + 0.9 * loyalty(UKR))"
              do:
                - observer: {organisation: USS, state: UKR}
                - garrison: {id: ukrainian-rockets, troops: 0}
                - set: {variable: gas-debt, to: 0}
                - shift: {variable: crimean-unrest, by: -0.2}
                - shift: {opinion: [RUS, USS], by: 0.12}
                - shift: {variable: goodwill, by: 0.03}
                - shift: {revenue: union, by: 40}
                - shift: {affinity: [UKR, RUS], by: 0.25, lasting: true}
                - shift: {legitimacy: UKR, by: -0.08}
            trade:
              title: "Trade them to Russia for gas"
              narrative: "Ukraine traded the nuclear warheads on its soil for the cancellation of its gas debt to Russia"
              text: "The warheads leave, and the debt is cancelled."
              if: "flag(union-ended)"
              weight: "(0.5 + variable(gas-debt)) * (1 - 0.45 * turn(UKR))"
              do:
                - garrison: {id: ukrainian-rockets, troops: 0}
                - set: {variable: gas-debt, to: 0}
                - shift: {affinity: [UKR, RUS], by: 0.15, lasting: true}
                - shift: {dependence: [UKR, RUS], by: 0.1, lasting: true}
                - shift: {legitimacy: UKR, by: -0.05}
            disarm:
              title: "Disarm for Western guarantees"
              narrative: "Ukraine gave up the nuclear warheads on its soil for Western money and guarantees"
              text: "Warheads leave, dollars come, and gas is at world prices."
              weight: "(1.2 + affinity(UKR, USA)) * (1 + 0.45 * turn(UKR)) * (1 - 0.6 * hardness(UKR))"
              do:
                - garrison: {id: ukrainian-rockets, troops: 0}
                - {set: {flag: western-loans, to: true}, if: "not fired(western-sanctions)"}
                - shift: {affinity: [UKR, USA], by: 0.25, lasting: true}
                - shift: {variable: gas-debt, by: -0.1}
                - shift: {opinion: [RUS, USS], by: -0.02}
            keep:
              title: "Keep the warheads"
              narrative: "Ukraine defied both Moscow and Washington and kept the nuclear warheads on its soil"
              text: "Nobody will back a rising against you, or lend to you."
              weight: "(0.25 + grievance(UKR, RUS)) * (1 + 0.9 * hardness(UKR)) * (1 - 0.7 * loyalty(UKR))"
              do:
                - garrison: {id: ukrainian-rockets, commander: UKR}
                - shift: {legitimacy: UKR, by: 0.05}
                - shift: {variable: gas-debt, by: 0.2}
                - shift: {affinity: [UKR, RUS], by: -0.2, lasting: true}

  loose-warheads:
    title: "Loose warheads: the 43rd Rocket Army swears an oath to Kyiv, and Washington stops all lending"
    narrative: "the 43rd Rocket Army swore an oath to Kyiv, and Washington stopped all lending"
    when: >-
      (present(UNI) or chosen(warheads) == 'keep') and commands(UKR, ukrainian-rockets) and garrison_troops(ukrainian-rockets) > 0
    do:
      - set: {flag: western-loans, to: false}
      - shift: {affinity: [UKR, USA], by: -0.35, lasting: true}
      - shift: {opinion: [RUS, USS], by: -0.07}
      - shift: {legitimacy: UNI, by: -0.08}

  ukraine-accedes:
    title: "Eastern Ukraine petitions for full membership of the Union"
    hazard: 0.1
    when: >-
      present(UNI) and status(UKR, USS) == 'observer' and variable(goodwill) > -0.03 and not flag(marshals) and not fact(junta)
      and not at_war(RUS, UKR) and not at_war(UNI, UKR)
    once: false
    cooldown: 2500
    do:
      - choice:
          state: UKR
          title: "A chair at the table"
          presumes: "fact(union)"
          text: >-
            Donetsk and Kharkiv sell everything that they make to the Union and have no vote in it. Lviv promises a general strike
            if you sign.
          days: 14
          recorded: wait
          options:
            join:
              title: "Join"
              narrative: "Ukraine, urged on by its industrial east, opted for full membership of the Union"
              text: "You get a vote and pay a contribution."
              weight: "(0.4 + 0.2 * variable(currency-clause)) * (1 + 0.9 * loyalty(UKR))"
              do:
                - join: {organisation: USS, state: UKR}
                - shift: {opinion: [UKR, USS], by: 0.1}
                - shift: {opinion: [RUS, USS], by: 0.06}
                - shift: {stability: UKR, by: -0.06}
            wait:
              title: "Stay an associate"
              narrative: "Ukraine remained an associate, disappointing the eastern cities that had petitioned for full membership"
              text: "The east is disappointed."
              weight: "(1 - 0.9 * loyalty(UKR))"
              do: [{shift: {variable: crimean-unrest, by: 0.1}}]

  black-sea-settled:
    title: "With Ukraine in the Union, the quarrel over Crimea and the fleet ends"
    narrative: "Ukraine's accession ended the quarrel over Crimea and the fleet"
    when: "fact(union) and member(UKR, USS) and member(RUS, USS) and disputed(RUS, UKR) and not at_war(RUS, UKR)"
    if: "not flag(crimea-lost)"
    do: [{settle: {between: [RUS, UKR]}}]

  gas-bill:
    hazard: 0.3
    when: "status(UKR, USS) != 'observer' and not member(UKR, USS) and variable(gas-debt) < 1"
    once: false
    do: [{shift: {variable: gas-debt, by: 0.08}}]

  # What Kyiv buys off returns, so a few good years do not settle the next thirty.
  gas-paid-off: {when: "variable(gas-debt) < 0", once: false, do: [{set: {variable: gas-debt, to: 0}}]}
  crimea-calm: {when: "variable(crimean-unrest) < 0", once: false, do: [{set: {variable: crimean-unrest, to: 0}}]}
  gas-debt-returns:
    when: "month == 1 and not member(UKR, USS) and variable(gas-debt) < 0.25"
    once: false
    do: [{shift: {variable: gas-debt, by: 0.1}}]
  crimea-stirs:
    when: "month == 1 and not member(UKR, USS) and variable(crimean-unrest) < 0.3"
    once: false
    do: [{shift: {variable: crimean-unrest, by: 0.08}}]

  gas-valve:
    title: "Ukraine's gas debt falls due in midwinter"
    hazard: 12   # only January counts, so this is two winters in three
    when: "month == 1 and variable(gas-debt) > 0.5 and not member(UKR, USS) and not at_war(RUS, UKR) and present(UKR)"
    once: false
    cooldown: 1400
    do:
      - choice:
          state: RUS
          title: "The valve"
          text: "Kyiv has not paid for a year. The same pipe carries your gas to Germany, and the Germans will notice."
          days: 14
          options:
            cut:
              title: "Close the valve"
              narrative: "{leader} cut off Ukraine's gas over a year of unpaid bills"
              text: "Ukraine freezes and pays. The West takes its side."
              weight: "(0.8 + variable(nationalists)) * (1 + 0.9 * hardness(RUS))"
              do:
                - set: {flag: gas-cut, to: true}
                - set: {variable: gas-debt, to: 0.2}
                - shift: {affinity: [RUS, USA], by: -0.1}
            wait:
              title: "Reschedule the debt"
              narrative: "{leader} rescheduled Ukraine's gas debt rather than close the valve"
              text: "Kyiv owes you a favour, and your voters notice."
              if: "not fact(hostile-russia)"
              weight: "(0.8 + affinity(RUS, UKR)) * (1 - 0.9 * hardness(RUS))"
              do:
                - shift: {variable: gas-debt, by: -0.2}
                - shift: {debt: [UKR, RUS], by: 0.2}
                - shift: {legitimacy: RUS, by: -0.02}

  gas-stops:
    on: {what: option_chosen, crisis: gas-valve}
    once: false
    if: "chosen(gas-valve) == 'cut'"
    do: [{pressure: {kind: gas_cut, from: RUS, on: UKR, strength: 0.6, days: 40}}]

  crimea:
    title: "Crimea's parliament asks to join Russia"
    hazard: 0.15
    when: >-
      variable(nationalists) == 1 and variable(crimean-unrest) > 0.4 and not member(UKR, USS) and not flag(crimea-lost) and not
      (commands(UKR, ukrainian-rockets) and garrison_troops(ukrainian-rockets) > 0) and present(UKR)
    once: false
    cooldown: 2500
    do:
      - choice:
          state: RUS
          title: "An appeal from Simferopol"
          presumes: "variable(nationalists) == 1"
          text: >-
            Your coalition has promised to protect Russians everywhere, and Crimea has taken it at its word. Kazakhstan is
            listening as closely as Ukraine.
          days: 14
          recorded: refuse
          options:
            back:
              title: "Send arms and volunteers"
              narrative: >-
                Russia answered an appeal from Crimea's parliament with arms and volunteers, at the cost of its Western loans
              text: "A rising begins. Western loans stop. Republics draw away."
              weight: "(0.4 + variable(crimean-unrest) + boldness(RUS)) * (1 + 0.9 * hardness(RUS))"
              do:
                - set: {flag: western-loans, to: false}
                - shift: {variable: goodwill, by: -0.05}
                - shift: {opinion: [KAZ, USS], by: -0.08}
                - shift: {affinity: [RUS, UKR], by: -0.4, lasting: true}
                - shift: {affinity: [RUS, USA], by: -0.25}
                - shift: {legitimacy: RUS, by: 0.06}
            refuse:
              title: "Respect the border"
              narrative: "{leader} turned down Crimea's request to join Russia, which the nationalists called treason"
              text: "The nationalists call it treason."
              if: "not fact(hostile-russia)"
              weight: "(1.0 + affinity(RUS, UKR)) * (1 - 0.9 * hardness(RUS))"
              do:
                - shift: {legitimacy: RUS, by: -0.05}
                - shift: {variable: crimean-unrest, by: -0.2}
  crimean-rising:
    title: "Armed men seize Crimea's airfields"
    narrative: "armed men backed by Russia seized Crimea's airfields"
    on: {what: option_chosen, crisis: crimea}
    once: false
    if: "chosen(crimea) == 'back'"
    crisis:
      kind: insurgency
      target: UKR
      aggressor: RUS
      aim: land
      intensity: 0.6
      external: 0.8
      clarity: 0.7
      men: 14000
      holders: 18000
      troops: regulars
      places:
        simferopol: {kind: town, name: "Simferopol", at: [34.1, 44.95], worth: 0.6, piece: UA-CRIMEA}
        sevastopol: {kind: town, name: "Sevastopol", at: [33.5, 44.6], worth: 0.4}
  crimea-lost:
    title: "Ukraine has lost Crimea"
    narrative: "Crimea came under Russian control"
    when: "not place_held(simferopol) and not crisis_open(crimean-rising)"
    do:
      - set: {flag: crimea-lost, to: true}
      - occupy: {piece: UA-CRIMEA, by: RUS}

  # Kazakhstan and Uzbekistan

  caspian-oil:
    title: "The Tengiz field is ready to export, and has no pipeline"
    hazard: 0.5
    when: "year >= 1996"
    do:
      - choice:
          state: KAZ
          title: "Which way does the oil go?"
          text: >-
            A pipe to the north is cheap, pays Moscow a fee, and has a Russian hand on the valve. A pipe to China means five years
            of debt, and then you need nobody.
          days: 14
          recorded: north
          options:
            north:
              title: "North, through Russia"
              narrative: "{leader} chose to pipe the oil of Tengiz north through Russia"
              text: "Moscow earns the fees, and Russia has a stake in it."
              weight: "(0.3 + (opinion(KAZ, USS) + variable(goodwill)) + affinity(KAZ, RUS)) * (1 + 0.9 * loyalty(KAZ))"
              do:
                - shift: {revenue: union, by: 50}
                - shift: {opinion: [RUS, USS], by: 0.07}
                - shift: {opinion: [KAZ, USS], by: 0.05}
                - shift: {dependence: [KAZ, RUS], by: 0.1, lasting: true}
            east:
              title: "East, to China"
              narrative: "{leader} chose to pipe the oil of Tengiz east to China, out of Moscow's reach"
              text: "The oil is yours. People ask what Moscow is for."
              if: "not disputed(KAZ, CHN)"
              weight: "(0.7 + affinity(KAZ, CHN) + grievance(KAZ, RUS)) * (1 - 0.9 * loyalty(KAZ))"
              do:
                - set: {flag: kazakh-oil, to: true}
                - shift: {legitimacy: KAZ, by: -0.04}
                - shift: {opinion: [RUS, USS], by: -0.07}
                - shift: {affinity: [KAZ, CHN], by: 0.2, lasting: true}
                - shift: {grievance: [RUS, KAZ], by: 0.15}
  eastern-pipeline:
    title: "Kazakh oil reaches China, and the debt is paid"
    narrative: "Kazakh oil reached China and paid off the debt for the pipeline"
    after: caspian-oil
    delay: 1825
    if: "chosen(caspian-oil) == 'east' and flag(kazakh-oil)"
    do:
      - shift: {opinion: [KAZ, USS], by: -0.18}
      - shift: {dependence: [KAZ, RUS], by: -0.2, lasting: true}
      - shift: {legitimacy: KAZ, by: 0.08}

  northern-rising:
    title: "Cossacks proclaim a republic in northern Kazakhstan"
    narrative: "Cossacks proclaimed a republic in northern Kazakhstan"
    hazard: 0.06
    when: "variable(nationalists) == 1 and not member(KAZ, USS) and affinity(KAZ, RUS) < 0.35 and hardness(RUS) > -0.5"
    crisis:
      kind: insurgency
      target: KAZ
      aggressor: RUS
      aim: land
      intensity: 0.5
      external: 0.6
      clarity: 0.7
      places:
        petropavl: {kind: town, name: "Petropavl", at: [69.15, 54.87], worth: 0.5}
        oskemen: {kind: town, name: "Ust-Kamenogorsk", at: [82.6, 49.95], worth: 0.5}

  uzbek-army-bill:
    title: "The Union deducts Uzbekistan's new army from its transfers"
    narrative: "the Union deducted the cost of Uzbekistan's new army from its transfers"
    when: "present(UNI) and member(UZB, USS) and commands(UZB, turkestan-district)"
    do: [{shift: {transfer: [UZB, union], by: -30}}]
  tashkent-treaty:
    title: "Uzbekistan, with an army of its own, doubts the security treaty"
    hazard: 0.12
    when: "year >= 1997 and member(UZB, CSTO) and commands(UZB, turkestan-district)"
    once: false
    cooldown: 3000
    do:
      - choice:
          state: UZB
          title: "A treaty named for your capital"
          presumes: "fact(alliance) and member(UZB, CSTO)"
          text: >-
            You have the strongest army in Central Asia, and the treaty would send it to other people's wars. It would also bring
            other people's armies to yours.
          days: 14
          recorded: quit
          options:
            stay:
              title: "Stay in the alliance"
              narrative: "Uzbekistan, which now had an army of its own, reviewed the security treaty and stayed in it"
              text: "The guarantee stands."
              weight: "(0.3 + affinity(UZB, RUS) + crises(UZB)) * (1 + 0.9 * loyalty(UZB))"
              do: [{shift: {debt: [RUS, UZB], by: 0.1}}]
            quit:
              title: "Leave the alliance"
              narrative: "Uzbekistan, which now had an army of its own, renounced the security treaty"
              text: "Washington is pleased. Nobody is bound to help you."
              weight: "(0.9 + grievance(UZB, RUS)) * (1 - 0.9 * loyalty(UZB)) * (1 + 0.3 * turn(UZB))"
              do:
                - leave: {organisation: CSTO, state: UZB}
                - shift: {affinity: [UZB, RUS], by: -0.2, lasting: true}
                - shift: {affinity: [UZB, USA], by: 0.2}
                - shift: {grievance_with: [UZB, CSTO], by: 0.3}
                - shift: {legitimacy: UZB, by: 0.04}

  unpaid-pensions:
    title: "Pensioners block the road to Andijan"
    hazard: {per_year: 0.07, times: "2.2 - 2.5 * legitimacy(UZB)"}
    when: "not member(UZB, USS) or transfer(UZB, union) <= 55"
    once: false
    cooldown: 3600
    do:
      - choice:
          state: UZB
          picture: market
          title: "Five months without pensions"
          text: >-
            Moscow's money used to pay the valley's pensions. Now the old sit on the road, and their sons stand behind them. The
            police doubt that they could hold Andijan. The cotton barons have money, and you govern through them.
          days: 14
          recorded: barons
          options:
            barons:
              title: "Make the cotton barons pay"
              narrative: "{leader} made the cotton barons pay the Fergana valley's overdue pensions"
              text: "The road clears. Your hold on the provinces weakens."
              weight: "3 * (1 - stability(UZB)) * (1 - 0.8 * hardness(UZB))"
              do: [{shift: {stability: UZB, by: -0.05}}]
            police:
              title: "Clear the road"
              narrative: "{leader} sent the police against unpaid pensioners near Andijan"
              text: "The valley will rise, and you may fall."
              weight: "max(0.1, 4 * (stability(UZB) - 0.4)) * (1 + 0.9 * hardness(UZB))"
              do: [{shift: {legitimacy: UZB, by: -0.03}}]
  fergana-rising:
    title: "The Fergana valley rises over unpaid pensions"
    narrative: "the Fergana valley in Uzbekistan rose over unpaid pensions"
    on: {what: option_chosen, crisis: unpaid-pensions}
    if: "chosen(unpaid-pensions) == 'police'"
    once: false
    crisis: {kind: unrest, target: UZB, intensity: 0.6, external: 0.2, clarity: 0.4, decay: 0.3}

  # Karabakh

  karabakh-war:
    title: "Azerbaijan opens an offensive in Karabakh"
    narrative: "Azerbaijan opened an offensive against the Armenians of Karabakh"
    hazard: 4
    when: "fired(treaty_signed_1992) and year < 1995 and affinity(ARM, AZE) < 0.2 and disputed(ARM, AZE)"
    crisis:
      kind: aggression
      target: ARM
      aggressor: AZE
      intensity: 0.5
      external: 1.0
      clarity: 0.4
      treaty_territory: false
      delimited: false
      men: 20000
      holders: 18000
      troops: militia
      loyalty: 0.8
      places:
        martakert: {kind: town, name: "Martakert", at: [46.8, 40.2], worth: 0.25}
        lachin: {kind: corridor, name: "Lachin corridor", at: [46.5, 39.6], worth: 0.25}
        stepanakert: {kind: capital, name: "Stepanakert", at: [46.75, 39.82], worth: 0.5, cover: 2.0, piece: AZ-KARABAKH}
  two-guarantees:
    title: "Baku and Yerevan both call on the Union's army"
    after: karabakh-war
    delay: 20
    if: "present(UNI) and member(AZE, USS) and crisis_open(karabakh-war)"
    do:
      - choice:
          state: UNI
          title: "Two guarantees"
          presumes: "fact(union-army) and member(AZE, USS) and crisis_open(karabakh-war)"
          text: >-
            The Union treaty promises Azerbaijan its borders. Armenia says that Moscow has promised it help. Both capitals have
            written to the same general.
          days: 14
          recorded: between
          options:
            baku:
              title: "Stand by the Union's republic"
              narrative: "{leader}, called on by both Baku and Yerevan, lent Azerbaijan 5,000 men of the Union's 4th Army"
              text: "The 4th Army lends Azerbaijan 5,000 men."
              if: "commands(UNI, baku-army)"
              weight: "0.8 * (1 + 0.8 * hardness(UNI))"
              do:
                - enlist: {of: karabakh-war, side: challenger, men: 5000}
                - shift: {opinion: [AZE, USS], by: 0.1}
                - shift: {grievance_with: [ARM, CSTO], by: 0.2}
                - shift: {grievance: [ARM, UNI], by: 0.3}
            between:
              title: "Pay for posts between them"
              narrative: "{leader}, called on by both Baku and Yerevan, placed Union posts between their armies"
              text: "The fighting slackens, and the posts stay in the budget."
              weight: 1.0
              do:
                - intensify: {of: karabakh-war, by: -0.3}
                - shift: {spending: union, by: 15}
                - shift: {opinion: [AZE, USS], by: -0.05}
            neither:
              title: "Stay out"
              narrative: "{leader}, called on by both Baku and Yerevan, kept the Union's army out of their war"
              text: "Azerbaijan asks what the Union is for."
              weight: "0.8 * (1 - 0.5 * hardness(UNI)) * (1 - 0.5 * loyalty(UNI))"
              do:
                - shift: {opinion: [AZE, USS], by: -0.15}
                - shift: {credibility: USS, by: -0.08}

  railway-talks:
    title: "Mediators in Moscow offer Armenia a way out of the blockade"
    hazard: 0.15
    when: "year >= 1995 and not flag(railway-open) and not flag(karabakh-lost) and not at_war(AZE, ARM) and disputed(ARM, AZE)"
    once: false
    cooldown: 1800
    do:
      - choice:
          state: ARM
          title: "Districts for a railway"
          text: >-
            You would return the districts around Karabakh, and Azerbaijan would reopen the railway. Those districts are
            Karabakh's trenches. Your generals come from there.
          days: 14
          recorded: dig
          options:
            offer:
              title: "Offer the districts"
              narrative: "Armenia offered to return the districts around Karabakh if Azerbaijan reopened the railway"
              text: "Baku will decide. Your veterans are outraged either way."
              weight: "(1.0 - stability(ARM)) * (1 - 0.9 * hardness(ARM))"
              do: [{shift: {legitimacy: ARM, by: -0.05}}]
            dig:
              title: "Dig in instead"
              narrative: "Armenia rejected a plan to trade the districts around Karabakh for an end to the blockade, and dug in"
              text: "The line is stronger, and Baku angrier."
              weight: "(0.5 + grievance(ARM, AZE)) * (1 + 0.9 * hardness(ARM))"
              do:
                - shift: {variable: karabakh-defences, by: 0.1}
                - shift: {grievance: [AZE, ARM], by: 0.1}
  railway-offer:
    title: "Armenia offers the districts around Karabakh for an open railway"
    on: {what: option_chosen, crisis: railway-talks}
    if: "chosen(railway-talks) == 'offer'"
    once: false
    do:
      - choice:
          state: AZE
          title: "Districts for a railway"
          text: "Half a million refugees could go home. Karabakh itself would stay as it is."
          days: 14
          options:
            accept:
              title: "Accept"
              narrative: "Azerbaijan accepted the districts and reopened the railway to Armenia"
              text: "The trains run. Karabakh loses its buffer."
              weight: "(0.5 + (opinion(AZE, USS) + variable(goodwill)) + variable(karabakh-defences)) * (1 - 0.9 * hardness(AZE))"
              do:
                - set: {flag: railway-open, to: true}
                - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
                - shift: {variable: karabakh-defences, by: -0.25}
                - shift: {affinity: [ARM, AZE], by: 0.3, lasting: true}
                - shift: {stability: ARM, by: 0.08}
                - shift: {legitimacy: AZE, by: 0.05}
            refuse:
              title: "All or nothing"
              narrative: "Azerbaijan refused any deal that left out Karabakh itself, and the blockade went on"
              text: "The blockade goes on."
              weight: "(0.6 + variable(oil-price) + grievance(AZE, ARM)) * (1 + 0.9 * hardness(AZE))"
              do: [{shift: {grievance: [ARM, AZE], by: 0.1}}]

  baku-decides:
    title: "Oil has bought Azerbaijan a new army"
    hazard: 0.15
    when: >-
      variable(oil-price) == 1 and commands(AZE, baku-army) and disputed(ARM, AZE) and not flag(karabakh-lost) and not at_war(AZE,
      ARM)
    once: false
    cooldown: 2500
    do:
      - choice:
          state: AZE
          picture: column
          title: "Karabakh, again"
          presumes: "fact(armenian-karabakh)"
          text: "The general staff says that it can be done in six weeks, if nobody comes to Armenia's help."
          days: 14
          recorded: wait
          options:
            attack:
              title: "Attack"
              narrative: "Azerbaijan resolved to retake Karabakh with the army that its oil had bought"
              text: "It is war."
              weight: "(1.6 - variable(karabakh-defences) - credibility(CSTO) + boldness(AZE)) * (1 + 0.9 * hardness(AZE))"
              do: [{shift: {opinion: [AZE, USS], by: -0.1}}]
            wait:
              title: "Wait"
              narrative: "Azerbaijan, rearmed with its oil money, decided against a new war for Karabakh"
              text: "The refugees wait too."
              weight: "(0.3 + (opinion(AZE, USS) + variable(goodwill))) * (1 - 0.9 * hardness(AZE))"
              do: [{shift: {legitimacy: AZE, by: -0.03}}]
  karabakh_again:
    title: "Azerbaijan goes to war for Karabakh once more"
    narrative: "Azerbaijan went to war for Karabakh once more"
    on: {what: option_chosen, crisis: baku-decides}
    once: false
    if: "chosen(baku-decides) == 'attack'"
    crisis:
      kind: aggression
      target: ARM
      aggressor: AZE
      intensity: 0.75
      external: 1.0
      clarity: 0.6
      treaty_territory: false
      delimited: false
      men: 45000
      holders: 25000
      places:
        fuzuli: {kind: town, name: "Fuzuli", at: [47.15, 39.6], worth: 0.25}
        shusha: {kind: town, name: "Shusha", at: [46.75, 39.76], worth: 0.35}
        stepanakert: {kind: capital, name: "Stepanakert", at: [46.75, 39.82], worth: 0.4, piece: AZ-KARABAKH}
  karabakh-falls:
    title: "Azerbaijan takes Karabakh, and its Armenians flee"
    narrative: "Azerbaijan took Karabakh, and its Armenians fled"
    when: "not place_held(stepanakert) and not crisis_open(karabakh-war) and not crisis_open(karabakh_again)"
    do:
      - set: {flag: karabakh-lost, to: true}
      - occupy: {piece: AZ-KARABAKH, by: AZE}
      - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
      - shift: {legitimacy: ARM, by: -0.1}
      - shift: {grievance_with: [ARM, CSTO], by: 0.2}
  karabakh-manned:
    title: "Armenia's reservists man the prepared lines"
    narrative: "Armenia's reservists manned the lines that it had prepared"
    after: karabakh_again
    delay: 1
    once: false
    if: "variable(karabakh-defences) > 0.6 and crisis_open(karabakh_again)"
    do: [{enlist: {of: karabakh_again, men: 15000}}]

  # Russia's own republics

  chechnya:
    title: "Chechnya declares that it is no part of Russia"
    hazard: 0.35
    when: "year >= 1993"
    do:
      - choice:
          state: RUS
          picture: night
          title: "Grozny"
          text: >-
            Chechnya says that if Russia could claim sovereignty from the Soviet Union, it can claim the same from Russia.
            Tatarstan is waiting to hear your answer.
          days: 14
          recorded: treaty
          options:
            treaty:
              title: "Sign a treaty of autonomy"
              narrative: "{leader} answered Chechnya's declaration of independence with a treaty of autonomy"
              text: "No war, and Kazan will want more."
              weight: "1.2 * (1 - 0.9 * hardness(RUS))"
              do:
                - shift: {variable: tatar-ambition, by: 0.15}
                - shift: {legitimacy: RUS, by: -0.04}
            war:
              title: "Send troops"
              narrative: "{leader} answered Chechnya's declaration of independence by sending in troops"
              text: "Kazan takes the warning. The war may be lost."
              weight: "(0.5 + variable(nationalists) + troops_commanded(RUS) / 1000000) * (1 + 0.9 * hardness(RUS))"
              do:
                - shift: {variable: tatar-ambition, by: -0.15}
                - shift: {variable: goodwill, by: -0.03}
                - shift: {variable: nato_weight, by: 0.04}
            release:
              title: "Let Chechnya go"
              narrative: "{leader} accepted Chechnya's declaration of independence"
              text: "Russia is smaller, and others have seen it."
              weight: "0.07 * (1 - 0.9 * hardness(RUS))"
              do:
                - set: {flag: chechnya-lost, to: true}
                - occupy: {piece: RU-CE, by: null}
                - shift: {variable: tatar-ambition, by: 0.5}
  chechen-war:
    title: "Battle for Grozny"
    narrative: "Russian troops began the battle for Grozny"
    on: {what: option_chosen, crisis: chechnya}
    if: "chosen(chechnya) == 'war'"
    crisis:
      kind: insurgency
      target: RUS
      aim: land
      intensity: 0.6
      external: 0.0
      clarity: 0.7
      men: 25000
      troops: regulars
      cause: 0.8
      holders: 32000
      loyalty: 0.4
      places:
        grozny: {kind: town, name: "Grozny", at: [45.7, 43.3], worth: 0.6, piece: RU-CE}
        gudermes: {kind: town, name: "Gudermes", at: [46.1, 43.35], worth: 0.4}
  chechnya-lost:
    title: "Russia withdraws from Chechnya, which now governs itself"
    narrative: "Russia withdrew from Chechnya and left it to govern itself"
    when: "not place_held(grozny) and not crisis_open(chechen-war)"
    do:
      - set: {flag: chechnya-lost, to: true}
      - occupy: {piece: RU-CE, by: null}
      - shift: {variable: tatar-ambition, by: 0.3}

  kazan:
    title: "Tatarstan votes to become a republic of the Union"
    hazard: 0.15
    when: "present(UNI) and year >= 1993 and variable(tatar-ambition) > 0.55 and not present(TAT)"
    once: false
    cooldown: 1800
    do:
      - choice:
          state: RUS
          picture: masts
          title: "Kazan"
          presumes: "fact(presidency)"
          text: >-
            Tatarstan has its own oil, its own flag and an invitation from the Kremlin. It lies across your railways to Siberia.
          days: 14
          recorded: buy
          options:
            buy:
              title: "Let it keep all its taxes"
              narrative: >-
                Russia kept Tatarstan, which had voted to become a republic of the Union, by letting it keep all its taxes
              text: "It stays in Russia. Russians blame the Union for the price."
              weight: "(0.5 + variable(oil-price)) * (1 + 0.5 * hardness(RUS))"
              do:
                - shift: {variable: tatar-ambition, by: -0.25}
                - shift: {legitimacy: RUS, by: -0.05}
                - shift: {opinion: [RUS, USS], by: -0.05}
            release:
              title: "Accept the vote"
              narrative: "Russia accepted Tatarstan's vote to become a republic of the Union in its own right"
              text: "Tatarstan leaves Russia and takes a seat in the Union."
              weight: "(0.4 + variable(tatar-ambition)) * (1 - 0.9 * hardness(RUS)) * (1 + 0.5 * loyalty(RUS))"
              do:
                - split: {state: RUS, into: {RUS: 0.975, TAT: 0.025}, pieces: {TAT: [RU-TA]}}
                - join: {organisation: USS, state: TAT}
                - shift: {legitimacy: RUS, by: -0.08}
                - shift: {opinion: [RUS, USS], by: -0.05}
