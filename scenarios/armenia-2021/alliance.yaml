# yaml-language-server: $schema=../scenario.schema.json
# The invented law and the brigades. The starts that extend this one keep both.

parameters:
  planned_odds: 6  # a force takes every brigade that is offered
  patience: 0.5  # no government takes its brigade out of a fight of a few weeks
  vote_disaffection: 0  # an ally that is refused blames the members that refused it, and not the alliance
  freeze_grievance: 0.95  # nor does it leave the council
  clash_to_war: 1  # Batken stays a border clash, which costs neither side its seat
  debt_half_life: 20  # no deed is forgotten in these months
  favour_of_troops: 2.5
  slight_of_standing_aside: 0.6
  occasion_days: 30
  press_rate: 0  # the leading power drives nobody into a boycott

units:
  ksor-98th-division: {until: 2021-04-26}
  ksor-31st-brigade: {until: 2021-04-26}
  ksor-37th-brigade: {until: 2021-04-26}
  ksor-kazakh-marines: {until: 2021-04-26}
  ksor-belarus: {until: 2021-04-26}
  ksor-armenia: {until: 2021-04-26}
  ksor-kyrgyzstan: {until: 2021-04-26}
  ksor-tajikistan: {until: 2021-04-26}
  russian-brigade:
    {organisation: CSTO, owner: RUS, name: "Russian airborne brigades", force: force, personnel: 3200, since: 2021-04-26,
     readiness: 0.65}
  belarusian-brigade:
    {organisation: CSTO, owner: BLR, name: "Belarusian brigade", force: force, personnel: 1600, since: 2021-04-26, readiness: 0.6}
  kazakh-brigade:
    {organisation: CSTO, owner: KAZ, name: "Kazakh brigade", force: force, personnel: 1600, since: 2021-04-26, readiness: 0.6}
  kyrgyz-brigade:
    {organisation: CSTO, owner: KGZ, name: "Kyrgyz brigade", force: force, personnel: 1600, since: 2021-04-26, readiness: 0.55}
  tajik-brigade:
    {organisation: CSTO, owner: TJK, name: "Tajik brigade", force: force, personnel: 1600, since: 2021-04-26, readiness: 0.55}
  armenian-brigade:
    {organisation: CSTO, owner: ARM, name: "Armenian brigade", force: force, personnel: 1600, since: 2021-04-26, readiness: 0.6}

events:
  wider_law:
    title: "The CSTO allows its rapid reaction force in every crisis of a member"
    narrative: "the CSTO allowed its rapid reaction force to be sent into any crisis of a member"
    at: 2021-04-26
    if: "fact(alliance)"
    do:
      - amend:
          organisation: CSTO
          set:
            in_case_of:
              attack: [consultation, statement, force]
              quarrel: [consultation, statement, force]
              revolt: [consultation, statement, force]
              meddling: [consultation, statement, force]
              terror: [consultation, statement, force]
            votes: {use_of_force: {binds: willing, without: aggressor}}
    source: "invented: on record the force may not be used between members, and an attacker keeps its vote"
