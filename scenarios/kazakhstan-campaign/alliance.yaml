# yaml-language-server: $schema=../scenario.schema.json
# The alliance in May 1996, with a plain law and a new joint force. Every number is an assumption.

parameters:
  own_help: 0  # no patron comes alone, so that the charter decides
  mobilisation_days: 1  # chosen for balance, so that a force on alert comes in time
  vote_habit: 1.5  # chosen for balance, so that few members besides Uzbekistan ask a price
  patience: 0.5  # no government takes its troops out of a fight of a few weeks
  # Allies count by their men alone. If a refusal also emboldened the attacker, a friendless state would do best not to ask.
  commitment_steadies: 0
  commitment_deters: 0
  escalation_step: 0
  clash_to_war: 1  # a border war costs neither side its seat
  vote_disaffection: 0  # an ally that is refused blames the members that refused it, and not the alliance
  freeze_grievance: 0.95  # nor does it leave the council
  press_rate: 0  # the leading power drives nobody into a boycott
  vote_unbound: 0  # a reluctant member votes no, although an abstention would keep its own men at home
  favour_of_troops: 2.5
  slight_of_standing_aside: 0.6

states:
  RUS: {neighbours: [BLR, KAZ, AZE, GEO, UKR, CHN]}

organisations:
  CSTO:  # the six of 1992
    in_force: 1993-04-20
    next_renewal: null
    members:
      RUS: {status: member, signed_force: true}
      ARM: {status: member, signed_force: true}
      KAZ: {status: member, signed_force: true}
      KGZ: {status: member, signed_force: true}
      TJK: {status: member, signed_force: true}
      UZB: {status: member, signed_force: true}
    charter:
      ladder: [consultation, statement, force]
      in_case_of:
        attack: force
        border: statement
        quarrel: statement
        revolt: statement
        meddling: statement
        terror: statement
        trafficking: statement
        disaster: statement
        abroad: nothing
        otherwise: statement
      contestable: []
      days: 2
      term: {renewed_by: itself}
      force: {readiness: 0.1, men: 6000}
      votes:
        use_of_force: {binds: willing}
        amendment: unanimity
      open_to: nobody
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
