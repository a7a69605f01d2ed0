# yaml-language-server: $schema=../scenario.schema.json
# The alliance in May 2011, when its three brigades are ready, with a plainer law than the source gives it.

parameters:
  own_help: 0  # no patron comes alone, so that the charter decides
  vote_idle: 0  # Siberia's own army cannot leave the border, so help against its rebels is of use
  mobilisation_days: 4  # troops that are to fight need longer than peacekeepers do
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
  advance_speed: 8  # armies without fuel, on roads that nobody has mended since 1983
  war_wave: 0  # an attacker has no second army with which to answer the ships
  treaty_bill: 0.7  # chosen for balance, so that the allies feel what a ready or a distant force costs them

routes:  # a convoy carries a battalion and its stores
  pacific: {carries: 800}
  canal: {carries: 800}
  horn: {carries: 800}

organisations:
  CSTO:
    in_force: 2010-03-02
    chair: DOM
    interoperability: 0.45
    members:
      SIB: {status: member, signed_force: true}
      DOM: {status: member, signed_force: true}
      CUB: {status: member, signed_force: true}
      NIC: {status: member, signed_force: true}
      CRI: {status: outside}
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
        breach: statement
        otherwise: statement
      contestable: []
      days: 2
      leader_pays: 0  # each member keeps its own men, wherever they stand
      term: {renewed_by: itself}
      force: {readiness: 0.2}
      votes:
        use_of_force: {binds: willing}
        amendment: unanimity
      open_to: nobody
      friends: {observer: statement, partner: statement}
