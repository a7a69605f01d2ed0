# yaml-language-server: $schema=../scenario.schema.json
# The Union in January 1993, and what the calendar does to its treaty and its money. Amounts are invented, in million USD a month.

states:
  UNI:  # repeated for the start screen, which reads only this folder
    flag:
      picture: >-
        <svg viewBox="0 0 4 3"><rect width="4" height="3" fill="#c8102e"/><polygon points="1,0.35 1.12,0.73 1.52,0.73 1.2,0.97
        1.32,1.35 1,1.11 0.68,1.35 0.8,0.97 0.48,0.73 0.88,0.73" fill="#ffd100"/></svg>
  RUS: {neighbours: [BLR, KAZ, AZE, GEO, UKR, CHN]}

organisations:
  USS:
    members:
      RUS: {status: frozen}
      AZE: {status: left}
      TKM: {status: left}
    charter:
      may_freeze: true
      ladder: [consultation, statement, mission, aid, defence]
      in_case_of: {attack: defence, revolt: defence}
      days: 2

clauses:  # they change only at summits and by pledges
  tax-clause: {initiative: 0}
  army-clause: {initiative: 0}
  currency-clause: {initiative: 0}
  resources-clause: {initiative: 0}
  presidency-clause: {initiative: 0, if: "present(UNI)"}

# Income is 785 against outlays of 965. The shortfall adds half a month to the back pay of Russia's districts every month.
budgets:
  union: {balance: 0, may_withhold: "true"}  # Russia keeps its quarter back even under a Union tax

# In the order in which they are paid. The garrisons outside the six republics have passed to their hosts.
garrisons:
  rocket-forces:
    name: "Strategic Rocket Forces"
    location: RUS
    at: [55.1, 51.8]
    commander: UNI
    troops: 140000
    pay: 130
    deduction: 100
    patience: 9
  moscow-district:
    name: "Moscow Military District"
    location: RUS
    commander: UNI
    troops: 110000
    pay: 90
    deduction: 70
    patience: 6
  belarus-district:
    name: "Belarusian Military District"
    location: BLR
    commander: UNI
    troops: 70000
    pay: 50
    deduction: 35
    patience: 6
  steppe-army: {name: "40th Army", location: KAZ, commander: UNI, troops: 50000, pay: 40, deduction: 30, patience: 6}
  mountain-division:
    name: "8th Guards Division"
    location: KGZ
    commander: UNI
    troops: 8000
    pay: 10
    deduction: 5
    patience: 6
  dushanbe-division: {name: "201st Division", location: TJK, commander: UNI, troops: 9000, pay: 15, deduction: 5, patience: 6}
  turkestan-district:
    name: "Turkestan Military District"
    location: UZB
    commander: UNI
    troops: 45000
    pay: 45
    deduction: 5
    patience: 6
  russian-districts:
    name: "Districts of Russia"
    location: RUS
    at: [82.9, 55.0]
    commander: UNI
    troops: 500000
    pay: 220
    deduction: 170
    patience: 12

indicators:
  back-pay:
    label: "Months unpaid"
    expression: "back_pay(russian-districts)"
    states: [UNI]
    text: >-
      The back pay of the garrisons in Russia. Some regiments will mutiny in October, long before a whole garrison defects, and
      no garrison will fight them. Each month leaves you fewer of your 1,250 guards, and from the fourth costs 2 office. The
      ledger can put other garrisons last. After two months unpaid their hosts turn against you, and losing one costs
      independence.
  deficit:
    label: "Deficit"
    expression: "outlays(union) - income(union)"
    unit: "million"
    states: [UNI]
    text: >-
      What the Union lacks each month, in USD. Most of it becomes back pay. The ledger can cut a republic's transfer, which
      turns that republic against you.

events:
  russia-walks-out:
    title: "Russia leaves its chair empty, and keeps back a quarter of its contribution"
    narrative: "Russia left its chair in the Union's council empty and kept back a quarter of its contribution"
    at: 1993-01-02
    do:
      - set: {withheld: [RUS, union], to: 0.25}
      - set: {back_pay: russian-districts, to: 2}
  union-tax:
    title: "Union inspectors begin to collect a Union tax"
    when: "motion_passed(union-tax)"
    do:
      - set: {variable: tax-clause, to: 2}
      - shift: {revenue: union, by: 110}  # less than the campaign's 160, since Russia obstructs it
  one-army:
    when: "motion_passed(one-army)"
    do: [{set: {variable: army-clause, to: 2}}]
  one-bank:
    when: "motion_passed(one-bank)"
    do: [{set: {variable: currency-clause, to: 2}}]
  german-money:
    title: "Bonn pays the garrisons in Russia for a month"
    narrative: "Germany paid a month's wages to the Union's garrisons in Russia"
    on: {what: went_abroad, state: UNI}
    once: false
    do: [{shift: {back_pay: russian-districts, by: -1}}]

  # From the fourth, each month of back pay costs the president office, once.
  unpaid-4:
    title: "Four months unpaid: majors drive taxis in uniform. Office −2"
    narrative: "the army's pay was four months late"
    when: "back_pay(russian-districts) >= 4 and not fired(mutiny)"
    do: [{shift: {office: UNI, by: -2}}]
  unpaid-5:
    title: "Five months unpaid: pilots go on hunger strike. Office −2"
    narrative: "unpaid pilots went on hunger strike"
    when: "back_pay(russian-districts) >= 5 and not fired(mutiny)"
    do: [{shift: {office: UNI, by: -2}}]
  unpaid-6:
    title: "Six months unpaid: a tank is parked outside a bank. Office −2"
    narrative: "an unpaid major drove a tank to his regiment's bank"
    when: "back_pay(russian-districts) >= 6 and not fired(mutiny)"
    do: [{shift: {office: UNI, by: -2}}]
  unpaid-7:
    title: "Seven months unpaid: regiments elect committees. Office −2"
    narrative: "unpaid regiments elected committees"
    when: "back_pay(russian-districts) >= 7 and not fired(mutiny)"
    do: [{shift: {office: UNI, by: -2}}]
  unpaid-8:
    title: "Eight months unpaid: officers post their medals to the Kremlin. Office −2"
    narrative: "unpaid officers returned their medals to the Kremlin"
    when: "back_pay(russian-districts) >= 8 and not fired(mutiny)"
    do: [{shift: {office: UNI, by: -2}}]
  unpaid-9:
    title: "Nine months unpaid: your portrait is used on the firing range. Office −2"
    narrative: "the army's pay was nine months late"
    when: "back_pay(russian-districts) >= 9 and not fired(mutiny)"
    do: [{shift: {office: UNI, by: -2}}]

  # The ledger can shift the shortfall to other garrisons, or give them away. One that was pledged has had its bill.
  rockets-lost: {like: garrison-lost, with: {troops: rocket-forces, points: -20, pledged: false}}
  moscow-lost: {like: garrison-lost, with: {troops: moscow-district, points: -15, pledged: false}}
  districts-lost: {like: garrison-lost, with: {troops: russian-districts, points: -25, pledged: false}}
  belarus-lost: {like: garrison-lost, with: {troops: belarus-district, points: -9, pledged: false}}
  steppe-lost: {like: garrison-lost, with: {troops: steppe-army, points: -9, pledged: false}}
  mountain-lost: {like: garrison-lost, with: {troops: mountain-division, points: -5, pledged: false}}
  dushanbe-lost: {like: garrison-lost, with: {troops: dushanbe-division, points: -7, pledged: "pledge_kept(division)"}}
  turkestan-lost: {like: garrison-lost, with: {troops: turkestan-district, points: -11, pledged: "pledge_kept(turkestan)"}}

  belarus-unpaid: {like: host-burdened, with: {troops: belarus-district, republic: BLR}}
  steppe-unpaid: {like: host-burdened, with: {troops: steppe-army, republic: KAZ}}
  mountain-unpaid: {like: host-burdened, with: {troops: mountain-division, republic: KGZ}}
  dushanbe-unpaid: {like: host-burdened, with: {troops: dushanbe-division, republic: TJK}}
  turkestan-unpaid: {like: host-burdened, with: {troops: turkestan-district, republic: UZB}}

  # A transfer can be changed once in the ledger. It is compared with what is due: the first day's, or more after a kept pledge.
  belarus-cut: {like: transfer-cut, with: {republic: BLR, first: 0, promised: 40, pledged: "pledge_kept(tractors)"}}
  kazakh-cut: {like: transfer-cut, with: {republic: KAZ, first: 40, promised: 40, pledged: false}}
  uzbek-cut: {like: transfer-cut, with: {republic: UZB, first: 110, promised: 150, pledged: "pledge_kept(cotton)"}}
  kyrgyz-cut: {like: transfer-cut, with: {republic: KGZ, first: 40, promised: 70, pledged: "pledge_kept(pensions)"}}
  tajik-cut: {like: transfer-cut, with: {republic: TJK, first: 45, promised: 45, pledged: false}}
  belarus-raised: {like: transfer-raised, with: {republic: BLR, first: 0, promised: 40, pledged: "pledge_kept(tractors)"}}
  kazakh-raised: {like: transfer-raised, with: {republic: KAZ, first: 40, promised: 40, pledged: false}}
  uzbek-raised: {like: transfer-raised, with: {republic: UZB, first: 110, promised: 150, pledged: "pledge_kept(cotton)"}}
  kyrgyz-raised: {like: transfer-raised, with: {republic: KGZ, first: 40, promised: 70, pledged: "pledge_kept(pensions)"}}
  tajik-raised: {like: transfer-raised, with: {republic: TJK, first: 45, promised: 45, pledged: false}}

templates:
  transfer-cut:
    title: "A republic resents the cut in its transfer"
    in_article: false
    when: "transfer(republic, union) < first or (pledged and transfer(republic, union) < promised)"
    do: [{shift: {stance: [republic, UNI], by: -1.5}}]  # as for a crossed red line
  transfer-raised:
    title: "A republic pockets its larger transfer"
    in_article: false
    when: "transfer(republic, union) > promised or (not pledged and transfer(republic, union) > first)"
    do: [{shift: {stance: [republic, UNI], by: 0.3}}]  # a tenth of a pledge, so that money does not replace a visit
  garrison-lost:
    title: "The presidency has lost a garrison, and some of its independence with it"
    in_article: false
    when: "not commands(UNI, troops) and not pledged"
    do: [{shift: {independence: UNI, by: points}}]
  host-burdened:
    title: "An unpaid garrison lives off its host, which blames the Kremlin"
    in_article: false
    when: "pays(UNI, troops) and back_pay(troops) >= 2"
    do: [{shift: {stance: [republic, UNI], by: -0.8}}]
