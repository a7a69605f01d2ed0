# yaml-language-server: $schema=../scenario.schema.json
# The Union in January 1995, and what the calendar does to its treaty and its money. Amounts are invented, in million USD a month.

states:
  RUS: {neighbours: [BLR, KAZ, AZE, GEO, UKR, CHN]}

organisations:
  USS:
    members:
      AZE: {status: left}
      TKM: {status: left}
    charter:
      ladder: [consultation, statement, mission, aid, defence]
      in_case_of: {attack: defence, meddling: defence, revolt: aid}
      contestable: [revolt]
      evidence: 0.5
      days: 2

clauses:  # they change only at summits and by pledges
  tax-clause: {initiative: 0}
  army-clause: {initiative: 0}
  currency-clause: {initiative: 0}
  resources-clause: {initiative: 0}
  presidency-clause: {initiative: 0}

# Income is 930 against outlays of 965. The shortfall adds half a month to the 40th Army's back pay every month.
budgets:
  union: {balance: 0, may_withhold: "false"}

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
    patience: 6
  steppe-army: {name: "40th Army", location: KAZ, commander: UNI, troops: 50000, pay: 40, deduction: 30, patience: 15}

indicators:
  back-pay:
    label: "Months unpaid"
    expression: "back_pay(steppe-army)"
    states: [KAZ]
    text: >-
      The back pay of the 40th Army, most of which guards the Chinese border. Each month leaves fewer of its 4,500 men in the
      north willing to fight, and from the fourth costs 2 office. From the second, you can pay it yourself in the ledger.
  deficit:
    label: "Union deficit"
    expression: "outlays(union) - income(union)"
    unit: "million"
    states: [KAZ]
    text: "What the Union lacks each month, in USD. Most of it comes out of the 40th Army's wages."

events:
  last-on-the-payroll:
    title: "The 40th Army in Kazakhstan is put last on the Union's payroll"
    narrative: "the Union put its 40th Army, in Kazakhstan, last on the payroll"
    at: 1995-01-02
    do: [{set: {back_pay: steppe-army, to: 1}}]
  union-tax:
    title: "Union inspectors begin to collect a Union tax"
    when: "motion_passed(union-tax)"
    do:
      - set: {variable: tax-clause, to: 2}
      - shift: {revenue: union, by: 20}
  one-army:
    when: "motion_passed(one-army)"
    do: [{set: {variable: army-clause, to: 2}}]
  rotation:
    when: "motion_passed(rotation)"
    do: [{set: {variable: presidency-clause, to: 2}}]
  chinese-advance:
    title: "Beijing's advance on a pipeline pays the 40th Army for a month"
    narrative: "Kazakhstan paid the 40th Army for a month with a Chinese advance on a pipeline"
    on: {what: went_abroad, state: KAZ}
    do: [{shift: {back_pay: steppe-army, by: -1}}]

  # Kazakhstan has no spare cash, so both orders of the ledger are paid for at home.
  pay-advanced:
    title: "The teachers' wages go to the 40th Army, and the Kremlin is grateful"
    narrative: "Kazakhstan cleared the 40th Army's back pay with its teachers' wages"
    when: "debt(UNI, KAZ) > 0.1 and back_pay(steppe-army) == 0"
    once: false
    do:
      - set: {debt: [UNI, KAZ], to: 0}  # the favour is returned as stance
      - shift: {stance: [UNI, KAZ], by: 0.6}
      - shift: {office: KAZ, by: -8}
  army-bought:
    title: "Kazakhstan puts the 40th Army on its own payroll"
    narrative: "Kazakhstan put the 40th Army on its own payroll, to the Kremlin's anger"
    when: "pays(KAZ, steppe-army)"
    do:
      - shift: {stance: [UNI, KAZ], by: -1.5}
      - shift: {office: KAZ, by: -16}
      - shift: {independence: KAZ, by: 6}

  # From the fourth, each month of back pay costs the president office, once.
  unpaid-4:
    title: "Four months unpaid: soldiers beg at the bazaar. Office −2"
    narrative: "the 40th Army's pay was four months late"
    when: "back_pay(steppe-army) >= 4 and not fired(northern-rising)"
    do: [{shift: {office: KAZ, by: -2}}]
  unpaid-5:
    title: "Five months unpaid: the garrison sells its diesel. Office −2"
    narrative: "the unpaid 40th Army began to sell its fuel"
    when: "back_pay(steppe-army) >= 5 and not fired(northern-rising)"
    do: [{shift: {office: KAZ, by: -2}}]
  unpaid-6:
    title: "Six months unpaid: the Cossacks open a soldiers' canteen. Office −2"
    narrative: "the Cossacks began to feed the unpaid garrisons"
    when: "back_pay(steppe-army) >= 6 and not fired(northern-rising)"
    do: [{shift: {office: KAZ, by: -2}}]
  unpaid-7:
    title: "Seven months unpaid: a regiment sets up a toll on the highway. Office −2"
    narrative: "an unpaid regiment levied tolls on the road to Akmola"
    when: "back_pay(steppe-army) >= 7 and not fired(northern-rising)"
    do: [{shift: {office: KAZ, by: -2}}]
  unpaid-8:
    title: "Eight months unpaid: officers are seen in Cossack trousers. Office −2"
    narrative: "unpaid officers began to join the Cossacks"
    when: "back_pay(steppe-army) >= 8 and not fired(northern-rising)"
    do: [{shift: {office: KAZ, by: -2}}]
  unpaid-9:
    title: "Nine months unpaid: the general stops taking your calls. Office −2"
    narrative: "the 40th Army's pay was nine months late"
    when: "back_pay(steppe-army) >= 9 and not fired(northern-rising)"
    do: [{shift: {office: KAZ, by: -2}}]
