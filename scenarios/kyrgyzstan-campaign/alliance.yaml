# yaml-language-server: $schema=../scenario.schema.json
# The alliance on the day on which KSOR is founded, with a plainer law than the recorded one, and its members' leaders.

parameters:
  own_help: 0  # no patron comes alone, so that the charter decides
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

states:
  RUS: {government: {regime: personal, born: 1965, leader: Dmitry Medvedev}}
  ARM: {government: {born: 1954, leader: Serzh Sargsyan}}
  BLR: {government: {regime: personal, born: 1954, leader: Alexander Lukashenko}}
  KGZ: {government: {born: 1949, leader: Kurmanbek Bakiyev}}
  TJK: {government: {born: 1952, leader: Emomali Rahmon}}

organisations:
  CSTO:
    in_force: 2009-06-14
    next_renewal: null
    members:
      RUS: {status: member, signed_force: true}
      ARM: {status: member, signed_force: true}
      BLR: {status: member, signed_force: true}
      KAZ: {status: member, signed_force: true}
      KGZ: {status: member, signed_force: true}
      TJK: {status: member, signed_force: true}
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
      force: {readiness: 0.2}
      votes:
        use_of_force: {binds: willing, without: aggressor}
        amendment: unanimity

units:
  ksor-belarus: {since: 2009-06-14}  # on record, Belarus signed four months later

bases:
  kant: {combat: 0}  # an air base, so all help has to be flown in

events:
  putin_2012:
    title: "Vladimir Putin returns as president of Russia"
    at: 2012-05-07
    do: [{leader: {state: RUS, stability: 0, born: 1952, name: Vladimir Putin}}]
  pashinyan_2018:
    title: "Nikol Pashinyan becomes prime minister of Armenia"
    at: 2018-05-08
    do: [{leader: {state: ARM, stability: 0, regime: democracy, born: 1975, name: Nikol Pashinyan}}]
  tokayev_2019:
    title: "Kassym-Jomart Tokayev becomes president of Kazakhstan"
    at: 2019-03-20
    do: [{leader: {state: KAZ, stability: 0, born: 1953, name: Kassym-Jomart Tokayev}}]
