# yaml-language-server: $schema=../scenario.schema.json
# One thing changed: after the fall of Kabul, armed groups cross the Panj. The incursion and its size are invented.
format: 9
title: "Across the Afghan border, 2021"
summary: >-
  A month after the fall of Kabul, 6,000 fighters cross into Tajikistan. This is the crisis for which KSOR was founded, and Russia
  still has troops to spare.
extends: real-timeline
start: 2021-09-01
play: TJK
events:
  incursion:
    title: "Armed groups from Afghanistan cross into Tajikistan"
    narrative: "armed groups from Afghanistan crossed into Tajikistan"
    at: 2021-09-20
    crisis:
      kind: insurgency
      target: TJK
      aim: land
      intensity: 0.7
      external: 0.9
      clarity: 0.9
      men: 6000
      decay: 0.1
      places:  # the usual layout of an insurgency, along the upper Panj
        darvoz-valley: {name: "Darvoz", kind: valley, at: [70.6, 38.4]}
        rushon-pass: {name: "Rushon", kind: pass, at: [71.6, 38.0]}
        kalaikhum-crossing: {name: "Kalaikhum", kind: crossing, at: [70.8, 38.5], worth: 0.15}
        khorog-city: {name: "Khorog", kind: city, at: [71.6, 37.5], worth: 0.2, people: 0.8}
        dushanbe-capital: {name: "Dushanbe", kind: capital, worth: 0.35, people: 0.7}
    source: "invented; on record nobody attacked (tajik_afghan_2021)"
measures:
  ksor_granted:
    title: "KSOR is granted against the incursion"
    unit: share
    expression: "granted(incursion) == \"force\""
    if: "fired(incursion)"
expect:
  ksor_comes: {measure: ksor_granted, at_least: 0.5}
