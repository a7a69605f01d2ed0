# yaml-language-server: $schema=../scenario.schema.json
# The clauses of the Union treaty that its council can amend, and what each member has at stake. clauses.yaml says what follows.
# Interests are in logits, and are judgements. A member needs a gain of 2 to prefer a change to the treaty as it is.
# A loyal government gains from a stronger Union, and a hard president loses from having a successor chosen.
# The notice of exit is the charter's own `exit_months`.

clauses:
  tax-clause:
    organisation: USS
    title: "Union tax"
    if: "present(UNI) and not flag(marshals)"
    initiative: 0.04
    pause: 730
    levels:
      voluntary:
        title: "contributions to the Union are voluntary"
        interests:   # net payers gain from paying less, and net receivers lose
          UNI: -6
          RUS: "3 + 2 * variable(nationalists) - 4 * affinity(RUS, UNI) - 4 * loyalty(RUS)"
          others: "(contribution(me, union) - transfer(me, union)) / 30 - 4 * loyalty(me)"
      contributions:
        title: "the republics owe the Union fixed contributions"
      union:
        title: "the Union levies its own tax"
        interests:   # a tax secures the transfers, and ends a payer's threat to withhold
          UNI: 6
          RUS: "-2 - 2 * variable(nationalists) + 5 * affinity(RUS, UNI) + 4 * loyalty(RUS)"
          others: "1 + 2 * (1 - funded(union)) + (transfer(me, union) - contribution(me, union)) / 35 + 4 * loyalty(me)"

  army-clause:
    organisation: USS
    title: "Army"
    if: "present(UNI) and not flag(marshals) and variable(army-clause) > 0"   # an army that was shared out stays so
    initiative: 0.03
    pause: 730
    levels:
      national:
        title: "each republic has its own army"
        interests:
          UNI: -6
          RUS: "2 + 2 * variable(nationalists) + most_back_pay(UNI) / 2 - 3 * affinity(RUS, UNI) - 4 * loyalty(RUS)"
          UZB: "3 - 4 * loyalty(UZB)"
          UKR: "4 - 4 * loyalty(UKR)"
          others: "3 * stability(me) - 4 * dependence(me, UNI) - 4 * loyalty(me)"
      shared:
        title: "the Union and the republics share the army"
        votable: false
      union:
        title: "one army obeys the Union"
        interests:   # weak governments want its protection, and nobody wants it unpaid
          UNI: 5
          RUS: "variable(tax-clause) + 4 * affinity(RUS, UNI) - 2 * variable(nationalists) + 4 * loyalty(RUS)"
          UZB: "-2 + 4 * loyalty(UZB)"
          UKR: "-3 + 4 * loyalty(UKR)"
          others: "2.5 - 3 * stability(me) + 2 * affinity(me, UNI) - most_back_pay(UNI) / 3 + 4 * loyalty(me)"

  currency-clause:
    organisation: USS
    title: "Currency"
    if: "present(UNI) and not flag(marshals) and variable(currency-clause) > 0"   # the rouble zone cannot be rebuilt
    initiative: 0.03
    pause: 730
    levels:
      national:
        title: "each republic issues its own money"
        interests:
          UNI: -5
          RUS: "5 * variable(inflation) + variable(nationalists) - 1 - 4 * loyalty(RUS)"
          UKR: "3 - 4 * loyalty(UKR)"
          others: "2 - 5 * dependence(me, RUS) - 4 * loyalty(me)"
      shared:
        title: "every republic's bank issues roubles"
        votable: false
      union:
        title: "one Union bank issues the rouble"
        interests:   # it ends inflation, and the credit on which subsidised republics live
          UNI: 5
          RUS: "5 * variable(inflation) - 1 - 2 * variable(nationalists) + 4 * loyalty(RUS)"
          UKR: "-2 + 4 * loyalty(UKR)"
          others: "0.5 + 3 * variable(inflation) - transfer(me, union) / 35 + 4 * loyalty(me)"

  resources-clause:
    organisation: USS
    title: "Oil and gas"
    if: "present(UNI) and not flag(marshals)"
    initiative: 0.03
    pause: 730
    levels:
      national:
        title: "oil and gas belong to the republics"
        interests:
          UNI: -3
          RUS: "3 + 2 * variable(oil-price) - 4 * loyalty(RUS)"
          KAZ: "3 + 2 * variable(oil-price) - 4 * loyalty(KAZ)"
          AZE: "4 + 2 * variable(oil-price) - 4 * loyalty(AZE)"
          TKM: "4 + 2 * variable(oil-price) - 4 * loyalty(TKM)"
          UZB: "2 - 4 * loyalty(UZB)"
          others: -1
      shared:
        title: "the Union has a share of oil and gas"
        if: "variable(resources-clause) == 2"
      union:
        title: "oil and gas duties go to the Union"
        interests:
          UNI: 5
          RUS: "-3 - variable(oil-price) + 3 * affinity(RUS, UNI) + 4 * loyalty(RUS)"
          KAZ: "-1 - variable(oil-price) + 4 * loyalty(KAZ)"
          AZE: "-2 - variable(oil-price) + 4 * loyalty(AZE)"
          TKM: "-2 - variable(oil-price) + 4 * loyalty(TKM)"
          UZB: "1 + 4 * loyalty(UZB)"
          others: 3

  presidency-clause:
    organisation: USS
    title: "Union presidency"
    # The first term runs out in 1994, and a junta allows no vote on its successor.
    if: "present(UNI) and not flag(marshals) and year >= 1994 and not (regime(UNI) == 'military' and hardness(UNI) > 0.5)"
    initiative: 0.03
    pause: 730
    levels:
      appointed:
        title: "the council appoints the Union's president"
        votable: false
      elected:
        title: "the citizens elect the Union's president"
        interests:   # Russians would always win. The others accept that as far as they need and trust the Kremlin
          UNI: "5 - 8 * hardness(UNI)"
          RUS: "2.5 + 2 * affinity(RUS, UNI)"
          BLR: 2
          UKR: 0
          others: "2.5 * affinity(me, UNI) + 2 * dependence(me, UNI) - 1.3"
      rotating:
        title: "the Union's presidency rotates among the republics"
        interests:
          UNI: "1 - 4 * max(0, hardness(UNI))"
          RUS: "2 * affinity(RUS, KAZ) - 0.3 - 2 * variable(nationalists)"
          KAZ: 4.5
          others: 3

office_risks:
  russia-leaves:
    state: UNI
    title: "Russia may leave or take over the Union"
    event: russia-alone
    options: [absorb, leave]
  putsch:
    state: UNI
    title: "unpaid generals may take power"
    event: second-putsch
    options: [sign]
  garrisons:
    state: UNI
    title: "Russia leaves unless its garrisons are beaten"
    # The Union's generals lost 37 of 57 such wars in 1,000 runs. Once Russia has left, the Union ends within days.
    chance: "(0.65 if crisis_open(garrison-war) else 0) if member(RUS, USS) else 1"
  succession:
    state: UNI
    title: "the presidency may pass to Russia's president"
    event: presidency
    options: [merge]
