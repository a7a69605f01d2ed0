# yaml-language-server: $schema=../scenario.schema.json
# The CSTO and the Union's budget in May 1996. Amounts are invented, in million USD a month.

states:
  RUS: {neighbours: [BLR, KAZ, AZE, GEO, UKR, CHN]}

organisations:
  CSTO:  # the six of 1992, who have just founded their rapid reaction force
    in_force: 1993-04-20
    next_renewal: 2002-05-15
    members:
      RUS: {status: member, signed_force: true}
      ARM: {status: member, signed_force: true}
      KAZ: {status: member, signed_force: true}
      KGZ: {status: member, signed_force: true}
      TJK: {status: member, signed_force: true}
      UZB: {status: member, signed_force: true}
    charter:
      ladder: [consultation, statement, mission, aid, force]
      in_case_of:  # invented: the force may go into every crisis of a member
        attack: [consultation, statement, force]
        border: [consultation, statement, force]
        revolt: [consultation, statement, force]
        meddling: [consultation, statement, force]
        terror: [consultation, statement, force]
        abroad: {may: [consultation]}
      votes: {use_of_force: {binds: willing}}
      contestable: []
      days: 1  # the council votes before the first assault, as the forecast of its vote assumes
      open_to: nobody  # a newcomer would have a veto that no visit could win over
  USS:
    members:
      AZE: {status: left}
      TKM: {status: left}
    charter:  # it has handed the use of force to the CSTO
      ladder: [consultation, statement, mission, aid]
      in_case_of: {attack: aid, revolt: [consultation, statement, aid]}
      contestable: []

units:
  russian-brigade:
    {organisation: CSTO, owner: RUS, name: "Russian airborne brigades", force: force, personnel: 3200, readiness: 0.55}
  armenian-brigade:
    {organisation: CSTO, owner: ARM, name: "Armenian brigade", force: force, personnel: 1600, readiness: 0.55}
  kazakh-brigade:
    {organisation: CSTO, owner: KAZ, name: "Kazakh brigade", force: force, personnel: 1600, readiness: 0.55}
  kyrgyz-brigade:
    {organisation: CSTO, owner: KGZ, name: "Kyrgyz brigade", force: force, personnel: 1600, readiness: 0.55}
  tajik-brigade:
    {organisation: CSTO, owner: TJK, name: "Tajik brigade", force: force, personnel: 1600, readiness: 0.55}
  uzbek-brigade:
    {organisation: CSTO, owner: UZB, name: "Uzbek brigade", force: force, personnel: 1600, readiness: 0.55}

# Income and outlays are both 930, so there is nothing for a tour, and nothing to clear arrears with.
budgets:
  union: {balance: 0, may_withhold: "false"}

# In the order in which they are paid.
garrisons:
  russian-districts:
    {name: "Districts of Russia", location: RUS, commander: UNI, troops: 750000, pay: 405, deduction: 340, patience: 6}
  belarus-district:
    {name: "Belarusian Military District", location: BLR, commander: UNI, troops: 70000, pay: 50, deduction: 35, patience: 6}
  mountain-division:
    {name: "8th Guards Division", location: KGZ, commander: UNI, troops: 8000, pay: 10, deduction: 5, patience: 6}
  dushanbe-division: {name: "201st Division", location: TJK, commander: UNI, troops: 9000, pay: 15, deduction: 5, patience: 6}
  turkestan-district:
    {name: "Turkestan Military District", location: UZB, commander: UNI, troops: 45000, pay: 45, deduction: 5, patience: 6}
  steppe-army: {name: "40th Army", location: KAZ, commander: UNI, troops: 50000, pay: 40, deduction: 30, patience: 15}

indicators:
  back-pay:
    label: "Months unpaid"
    expression: "back_pay(steppe-army)"
    states: [KAZ]
    text: >-
      The back pay of the Union's 40th Army, which guards your north. Each month keeps more of its men in barracks. A tour of
      your brigade adds two months, and resting the brigade pays off two.
