# yaml-language-server: $schema=../scenario.schema.json
# Whom the security forces obey in the rising. All is invented, and every number is a judgement.
# Office is what the allies' bills are paid in, so the president can win the council and lose his generals.

indicators:
  generals:
    label: "Loyal generals"
    expression: "3 if office(KAZ) >= 65 else 2 if office(KAZ) >= 55 else 1 if office(KAZ) >= 45 else 0"
    out_of: "3"
    states: [KAZ]
    warn_below: 2
    text: >-
      When the streets rise, the police desert you if your office is below 65, the national guard below 55 and the army below 45.
      What reserves cost counts too. Each brings the old guard 1,500 men.
      The spies add 6,000 if no ally is on its way after four days.

templates:
  defection:
    on: {what: crisis_opened, crisis: kazakhstan_2022}
    if: "office(KAZ) < needed"
    do: [{enlist: {of: kazakhstan_2022, side: challenger, men: 1500}}]

events:
  police-defect:
    like: defection
    with: {needed: 65}
    title: "The police think you weak, and open their armouries"
    narrative: "the police, who thought the president weak, left their armouries open to the rioters"
  guard-defects:
    like: defection
    with: {needed: 55}
    title: "The national guard takes the old man's orders"
    narrative: "the national guard went over to the old guard"
  army-defects:
    like: defection
    with: {needed: 45}
    title: "The southern army command declares against you"
    narrative: "the southern army command declared against the president"
  spies-defect:
    title: "No ally is coming, so the spies pick the other side"
    narrative: "the security committee, seeing that no ally was coming, sent its special forces to the old guard"
    on: {what: crisis_opened, crisis: kazakhstan_2022}
    delay: 4
    if: 'crisis_open(kazakhstan_2022) and granted(kazakhstan_2022) < "peacekeepers"'
    do: [{enlist: {of: kazakhstan_2022, side: challenger, men: 6000}}]
