# yaml-language-server: $schema=../scenario.schema.json
# What happens to the six in a year: each event is one of the occasions that an alliance is for.

events:

  shots:
    title: "Shots from Foyle across the sound"
    narrative: "Foyle fired on Valden across the sound"
    at: 2000-10-09
    crisis:
      kind: border_clash
      target: VAL
      aggressor: FOY
      intensity: 0.35
      external: 1.0
      clarity: 0.8
      delimited: true
      until: 2000-10-27
      ends: settled

  costerra-earthquake:
    title: "Earthquake in Costerra"
    narrative: "an earthquake struck Costerra"
    at: 2000-10-30
    crisis: {kind: disaster, target: COS, intensity: 0.54, clarity: 1.0, external: 0.0, decay: 0.1}

  valley-bands:
    title: "Armed bands in the valleys of Valden"
    narrative: "armed bands backed by Foyle appeared in the valleys of Valden"
    at: 2000-11-13
    crisis:
      kind: insurgency
      target: VAL
      aggressor: FOY
      intensity: 0.7
      external: 0.75
      clarity: 0.45
      aim: raid
      men: 2000
      troops: militia
      cause: 0.7
      holders: 1800
      loyalty: 0.5
      places:
        upper-vale: {kind: valley, name: Upper Vale, at: [27.0, 61.1], worth: 0.4, status: contested}
        stonebridge: {kind: bridge, name: Stonebridge, at: [26.0, 60.7], worth: 0.3, status: held}
        rivermouth: {kind: port, name: Rivermouth, at: [25.2, 60.3], worth: 0.3, status: held}

  costerra-rising:
    title: "A rising in the mountains of Costerra"
    narrative: "a rising began in the mountains of Costerra"
    at: 2000-12-04
    crisis: {kind: insurgency, target: COS, intensity: 0.72, external: 0.55, clarity: 0.7, decay: 0.02}

  eskaria-is-invited:
    title: "Eskaria is asked whether it would like to join"
    at: 2001-01-22
    do: [invite: {organisation: COMPACT, state: ESK}]

  foyle-wants-an-airfield:
    title: "Foyle asks Costerra for an airfield"
    narrative: "Foyle asked Costerra for an airfield"
    at: 2001-02-19
    do: [ask_base: {base: foyle-airfield}]

  winter-exercise:
    title: "Winter Guard"
    at: 2001-04-09
    do: [exercise: {organisation: COMPACT, host: VAL, troops: 3000}]

  pressure-from-foyle:
    title: "Foyle closes its market to Valden"
    narrative: "Foyle closed its market to Valden"
    at: 2001-05-14
    crisis: {kind: pressure, target: VAL, aggressor: FOY, intensity: 0.4, external: 1.0, clarity: 0.9, decay: 0.04}

  examination:
    title: "Foyle attacks"
    narrative: "Foyle's army crossed the sound into Valden"
    at: 2001-07-09
    occurs: decided
    decider: FOY
    do:
      - crisis: {kind: aggression, target: VAL, aggressor: FOY, intensity: 0.75, external: 1.0, clarity: 0.95,
                 delimited: true, decay: 0.03}
      - message:
          text: >-
            Before dawn Foyle's army crosses the sound. An attack on one is an attack on all: now you will see what your year was
            worth.

  no-examination:
    title: "The attack that did not come"
    narrative: "Foyle withdrew its divisions from the shore without a shot"
    at: 2001-07-16
    if: "not fired(examination)"
    do: [message: {text: "Foyle's divisions leave the shore again. What the Compact is worth was seen, and nobody fired a shot."}]

  doubt-at-home:
    title: "Voices at home"
    narrative: "people in Valden began to ask what the Compact was for"
    when: "opinion(VAL, COMPACT) < 0.45"
    do:
      - message:
          text: >-
            In the squares of Valdenport people ask what the Compact is for. Opinion follows how appeals were answered, yours most
            of all.
