# The mappings that reference_example.yaml cannot have, because a calendar has either summits or appeals.

format: 9
id: every-appeal
title: Two rivers and a brigade
extends: reference_example.yaml
replace: [calendar]

organisations:
  PACT:
    members:
      SUD: {signed_force: true}
units:
  sappers: {organisation: PACT, owner: SUD, name: Sappers, force: force, personnel: 1200}
events:
  dykes-break:
    title: The dykes break in Westmark
    at: 2001-03-05
    crisis: {kind: disaster, target: WST, intensity: 0.7}
calendar:
  state: SUD
  opens: 2001-01-01
  rival: {name: Ostia, state: OST}
  crisis:
    event: crossing
    title: Ostia will cross in June
    ruling: send troops
    measure: force
    until: 2001-10-01
  brigade:
    unit: sappers
    share: 0.5
    wear: 0.3
    leaves: [{shift: {readiness: SUD, by: -0.05}}]
  acts:
    - appeal:
        event: dykes-break
        label: The flood
        title: Westmark is under water
        text: It asks for every sapper that the Pact has.
        objectors: {NRD: Wants the force kept ready}
        bills: [-4, 4, 12]
        tours: [short, long]
      visits: [2001-05-07]
