# yaml-language-server: $schema=../scenario.schema.json
# What follows when a clause moves, whoever moved it, and what the Union's money does to its standing.

events:

  # Tax

  union-tax:
    title: "Union inspectors begin to collect a Union tax"
    narrative: "Union inspectors began to collect the Union's own tax"
    when: "present(UNI) and variable(tax-clause) == 2 and not flag(tax-levied)"
    once: false
    do:
      - set: {flag: tax-levied, to: true}
      - shift: {revenue: union, by: 160}
  union-tax-ends:
    title: "The Union's tax offices close"
    narrative: "the Union's tax offices closed"
    when: "present(UNI) and variable(tax-clause) < 2 and flag(tax-levied)"
    once: false
    do:
      - set: {flag: tax-levied, to: false}
      - shift: {revenue: union, by: -160}
  voluntary-contributions:
    title: "Contributions to the Union become voluntary, and Russia lowers its own"
    narrative: "Russia lowered its contribution, now that payments to the Union were voluntary"
    when: "present(UNI) and variable(tax-clause) == 0 and not flag(tax-voluntary)"
    once: false
    do:
      - set: {flag: tax-voluntary, to: true}
      - shift: {contribution: [RUS, union], by: -110}
      - set: {withheld: [RUS, union], to: 0}
  binding-contributions:
    when: "present(UNI) and variable(tax-clause) > 0 and flag(tax-voluntary)"
    once: false
    do:
      - set: {flag: tax-voluntary, to: false}
      - shift: {contribution: [RUS, union], by: 110}

  # Army. The garrisons outside Russia follow in republics.yaml.

  one-army:
    title: "The army swears one oath, to the Union"
    narrative: "the whole army swore a single oath, to the Union"
    when: "present(UNI) and variable(army-clause) == 2"
    once: false
    do:
      - amend: {organisation: USS, set: {votes: {use_of_force: majority}}}
      - garrison: {id: rocket-forces, commander: UNI}
      - garrison: {id: moscow-district, commander: UNI}
      - garrison: {id: russian-districts, commander: UNI}
      - shift: {credibility: USS, by: 0.1}
      - shift: {opinion: [RUS, USS], by: 0.03}
  national-armies:
    title: "The Soviet Army is shared out. Russia takes the nuclear forces"
    narrative: "the Soviet Army was shared out, and Russia took the nuclear forces"
    when: "present(UNI) and variable(army-clause) == 0"
    once: false
    do:
      - garrison: {id: rocket-forces, commander: RUS}
      - garrison: {id: moscow-district, commander: RUS}
      - garrison: {id: russian-districts, commander: RUS}
      - shift: {credibility: USS, by: -0.15}
  national-vetoes:
    after: national-armies
    once: false
    if: "by_ballot(USS, use_of_force)"
    do: [{amend: {organisation: USS, set: {votes: {use_of_force: consensus}}}}]
  divided-army:
    title: "The ground forces pass to the republics. The Union keeps the rockets and the Moscow district"
    narrative: "the regiments in the republics took the oath to their new governments"
    on: {what: option_chosen, crisis: oath}
    if: "chosen(oath) == 'divide' and present(UNI)"
    do: [{garrison: {id: russian-districts, commander: RUS}}]

  # Currency

  one-bank:
    title: "One bank issues the rouble. Prices steady, and transfers are cut"
    narrative: "a single bank took over the issue of roubles, which steadied prices but cut the transfers to the poorer republics"
    when: "present(UNI) and variable(currency-clause) == 2 and not flag(one-bank)"
    do:
      - set: {flag: one-bank, to: true}
      - set: {variable: inflation, to: 0.1}
      - set: {variable: printers, to: 0}
      - shift: {transfer: [UZB, union], by: -25}
      - shift: {transfer: [KGZ, union], by: -10}
      - shift: {transfer: [TJK, union], by: -10}
      - shift: {transfer: [KAZ, union], by: -15}
      - shift: {opinion: [RUS, USS], by: 0.06}
      - shift: {opinion: [UZB, USS], by: -0.04}
      - shift: {legitimacy: UZB, by: -0.03}
  rouble-zone-ends:
    title: "The rouble zone is gone. Customs posts appear between the republics"
    narrative: "customs posts appeared between the republics as the rouble zone broke up"
    when: "not flag(union-ended) and (variable(currency-clause) == 0 or variable(own-currencies) >= 4)"
    do:
      - set: {variable: currency-clause, to: 0}
      - set: {variable: inflation, to: 0.1}
      - shift: {variable: goodwill, by: -0.05}
      - shift: {opinion: [RUS, USS], by: -0.04}

  # Resources

  oil-pooled:
    title: "Oil and gas duties go to the Union"
    narrative: "the duties on oil and gas began to flow to the Union"
    when: "present(UNI) and variable(resources-clause) == 2 and not flag(oil-pooled)"
    once: false
    do:
      - set: {flag: oil-pooled, to: true}
      - shift: {revenue: union, by: 120}
      - shift: {opinion: [RUS, USS], by: -0.05}
      - shift: {opinion: [TKM, USS], by: -0.10}
      - shift: {opinion: [AZE, USS], by: -0.10}
      - shift: {opinion: [KAZ, USS], by: -0.05}
      - shift: {opinion: [KGZ, USS], by: 0.06}
      - shift: {opinion: [TJK, USS], by: 0.06}
      - shift: {opinion: [BLR, USS], by: 0.06}
  oil-unpooled:
    when: "present(UNI) and variable(resources-clause) < 2 and flag(oil-pooled)"
    once: false
    do:
      - set: {flag: oil-pooled, to: false}
      - shift: {revenue: union, by: -120}
  oil-devolved:
    title: "Each republic owns what lies under it"
    narrative: "each republic became the owner of its own oil and gas"
    when: "present(UNI) and variable(resources-clause) == 0 and not flag(oil-devolved)"
    do:
      - set: {flag: oil-devolved, to: true}
      - shift: {revenue: union, by: -40}
      - shift: {opinion: [RUS, USS], by: 0.05}
      - shift: {opinion: [TKM, USS], by: 0.08}
      - shift: {opinion: [AZE, USS], by: 0.08}
      - shift: {opinion: [KAZ, USS], by: 0.05}
      - shift: {opinion: [BLR, USS], by: -0.06}
      - shift: {opinion: [KGZ, USS], by: -0.04}
      - shift: {opinion: [TJK, USS], by: -0.04}

  # Each year

  year-of-inflation:
    title: "Prices double again, and people blame the Union's rouble"
    narrative: "prices doubled again, and people blamed the Union's rouble"
    when: "month == 1 and fact(union) and variable(currency-clause) > 0 and variable(inflation) > 0.5"
    once: false
    do:
      - shift: {variable: goodwill, by: -0.03}
      - shift: {stability: RUS, by: -0.02}
  prices-settle:
    when: "month == 2 and variable(inflation) > 0.15"
    once: false
    do: [{shift: {variable: inflation, by: -0.08}}]
  year-of-arrears:
    when: "month == 1 and present(UNI) and funded(union) < 0.9"
    once: false
    do:
      - shift: {variable: goodwill, by: -0.03}
      - shift: {legitimacy: UNI, by: -0.04}
  wounds-heal:
    when: "month == 1 and variable(goodwill) < -0.02 and variable(inflation) <= 0.5"
    once: false
    do: [{shift: {variable: goodwill, by: 0.015}}]
  gratitude-fades:
    # Pensions keep the goodwill that they won while they are paid: three of five rises of 30 are pensions, worth 0.01 each.
    when: "month == 1 and variable(goodwill) > 0.04 + 0.0002 * max(0, spending(union) - 130) * funded(union)"
    once: false
    do: [{shift: {variable: goodwill, by: -0.015}}]

  # The budget

  empty-till:
    title: "The Union cannot meet its payroll"
    on: {what: budget_short, state: UNI}
    if: "withheld(RUS, union) < 0.5"
    once: false
    cooldown: 900
    do:
      - choice:
          state: UNI
          picture: office
          title: "The till is empty"
          text: >-
            The Union owes more each month than it receives. Any garrisons at the end of the payroll go unpaid first, and in time
            they will obey whoever feeds them. You can also make cuts in the ledger.
          days: 14
          options:
            borrow:
              title: "Borrow in the West"
              narrative: "{leader} borrowed in the West to meet the Union's payroll"
              text: "The loan buys time. The interest stays in the budget."
              if: "flag(western-loans)"
              weight: "(1.5 + affinity(UNI, USA)) * (1 + 0.45 * turn(UNI)) * (1 - 0.5 * hardness(UNI))"
              do:
                - shift: {balance: union, by: 1100}
                - shift: {spending: union, by: 15}
                - shift: {opinion: [RUS, USS], by: -0.01}
            close:
              title: "Close Union ministries"
              narrative: "{leader} closed Union ministries for lack of money"
              text: "The Union costs less and does less."
              if: "spending(union) >= 70"
              weight: "1 - 0.5 * loyalty(UNI)"
              do:
                - shift: {spending: union, by: -60}
                - shift: {variable: goodwill, by: -0.02}
                - shift: {legitimacy: UNI, by: -0.03}
            print:
              title: "Print the money"
              narrative: "{leader} printed roubles to meet the Union's payroll"
              text: "Wages are paid, in roubles that buy less."
              if: "variable(currency-clause) == 1"
              weight: "1 + 0.5 * hardness(UNI)"
              do:
                - shift: {balance: union, by: 900}
                - shift: {variable: inflation, by: 0.25}
            wait:
              title: "Let the bills wait"
              narrative: "{leader}, faced with an empty treasury, left the Union's bills unpaid"
              text: "Nothing is cut, and some go unpaid."
              weight: "0.7 * (1 - 0.7 * hardness(UNI))"

  full-till:
    title: "The Union has money to spare"
    hazard: 3
    when: "present(UNI) and balance(union) > 2400"
    once: false
    cooldown: 365
    do:
      - set: {balance: union, to: 1200}
      - choice:
          state: UNI
          picture: office
          title: "A surplus"
          text: >-
            The Union has put billions aside, and the republics have taken back all but a reserve. They also have plans for next
            year's surplus. Whatever you promise now will still be owed in a bad year.
          days: 14
          options:
            refund:
              title: "Lower Russia's contribution"
              narrative: "{leader} used a budget surplus to lower Russia's contribution"
              text: "Russians see the Union give something back."
              if: "contribution(RUS, union) > 70"
              weight: "(1.6 - (opinion(RUS, USS) + variable(goodwill))) * (1 - 0.5 * hardness(UNI))"
              do:
                - shift: {contribution: [RUS, union], by: -60}
                - shift: {opinion: [RUS, USS], by: 0.04}
                - shift: {affinity: [RUS, UNI], by: 0.08}
            pensions:
              title: "Pay higher pensions"
              narrative: "{leader} used a budget surplus to raise pensions in every republic"
              text: "Every republic gains. The cost stays in the budget."
              weight: "1 + 0.5 * loyalty(UNI)"
              do:
                - shift: {spending: union, by: 70}
                - shift: {variable: goodwill, by: 0.04}

  # Claims on the budget come the faster the better it stands, and stop at a deficit of 10 a month. Together they use up about two
  # thirds of any gain in a year, so a tax or a saving buys time and cash, but not an end to scarcity. With an empty till they are
  # broken again, the faster the larger the deficit. That costs the goodwill that they won: 0.01 for the three in five that were
  # pensions. The rates are judgements.
  pensions-rise:
    title: "The Union's parliament raises pensions, at 30 million USD a month"
    narrative: "the Union's parliament spent a surplus on higher pensions"
    hazard: {per_year: 0.6, times: "min(20, max(0, income(union) - outlays(union) + 10) / 30)"}
    when: "present(UNI) and year >= 1992"
    once: false
    do: [{shift: {spending: union, by: 30}}, {shift: {variable: goodwill, by: 0.01}}]
  arms-orders:
    title: "The generals win new arms orders, at 30 million USD a month"
    narrative: "the generals won new orders for arms"
    hazard: {per_year: 0.4, times: "min(20, max(0, income(union) - outlays(union) + 10) / 30)"}
    when: "present(UNI) and year >= 1992 and commands(UNI, rocket-forces)"
    once: false
    do: [{shift: {spending: union, by: 30}}]
  sequester:
    title: "The Union's treasury withholds 30 million USD a month of what it has promised"
    narrative: "the Union's treasury began to withhold money that it had promised"
    hazard: {per_year: 1.5, times: "min(20, max(1, (outlays(union) - income(union)) / 30))"}
    when: "present(UNI) and funded(union) < 1 and spending(union) >= 160"
    once: false
    do:
      - shift: {spending: union, by: -30}
      - shift: {variable: goodwill, by: -0.006}

  oil-boom:
    title: "The price of oil triples"
    narrative: "the price of oil tripled"
    hazard: 0.14
    when: "year >= 1997 and variable(oil-price) == 0"
    once: false
    cooldown: 2900
    do:
      - set: {variable: oil-price, to: 1}
      - shift: {revenue: union, by: 70}
      - shift: {legitimacy: RUS, by: 0.04}
      - shift: {legitimacy: KAZ, by: 0.04}
      - shift: {opinion: [AZE, USS], by: -0.08}
      - shift: {opinion: [TKM, USS], by: -0.08}
      - shift: {variable: gas-debt, by: 0.2}
  oil-bust:
    title: "The price of oil collapses"
    narrative: "the price of oil collapsed"
    hazard: 0.25
    when: "variable(oil-price) == 1 and days_since(oil-boom) > 900"
    once: false
    do:
      - set: {variable: oil-price, to: 0}
      - shift: {revenue: union, by: -70}
      - shift: {balance: union, by: -900}
      - shift: {legitimacy: RUS, by: -0.05}
      - shift: {legitimacy: KAZ, by: -0.04}
  default:
    title: "With oil cheap and Western credit closed, the Union defaults"
    narrative: "the Union, cut off from Western credit, defaulted on its debts"
    after: oil-bust
    delay: 120
    once: false
    if: "present(UNI) and not flag(western-loans)"
    do:
      - set: {balance: union, to: 0}
      - shift: {variable: goodwill, by: -0.10}
      - shift: {variable: inflation, by: 0.35}
      - shift: {legitimacy: UNI, by: -0.10}
      - shift: {stability: RUS, by: -0.06}
  loans-resume:
    title: "Western banks lend to the Union again"
    narrative: "Western banks began to lend to the Union again"
    hazard: 0.12
    when: "present(UNI) and not flag(western-loans) and not flag(marshals) and not fact(junta)"
    once: false
    do: [{set: {flag: western-loans, to: true}}]
