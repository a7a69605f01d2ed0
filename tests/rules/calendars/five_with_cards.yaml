# The small calendar with a dated card, one that answers a kept pledge, and one that would come during the crisis.
format: 4
id: five-with-cards
title: "Five allies, with cards"
extends: five.yaml
cards:
  march:
    bookmark: eve
    seats: [CEL]
    at: 2000-02-10
    place: capital
    speaker: {office: minister}
    title: "A march"
    text: "Students march on the embassy."
    stake: "Whose street is it?"
    answers:
      ban: {title: "Ban it", works: {says: Banned., do: [shift: {office: me, by: -1}, shift: {stance: [ARD, me], by: 3}]}}
      allow:
        title: "Allow it"
        chance: 0.5
        works: {says: Allowed., do: [shift: {independence: me, by: 2}, shift: {stance: [BOR, me], by: -0.5}]}
        fails: {says: "Windows break.", do: [shift: {office: me, by: -4}]}
    leave: {says: "It rains.", do: [shift: {office: me, by: -2}]}
  square:
    bookmark: eve
    seats: [CEL]
    if: pledge_kept(base)
    rate: 1
    place: capital
    speaker: {office: minister}
    title: "The square"
    text: "It has heard of the base."
    stake: "Your name"
    answers:
      speak: {title: Speak, works: {says: Spoken., do: [shift: {office: me, by: 3}, shift: {stance: [ARD, me], by: -0.5}]}}
      hide: {title: Hide, works: {says: Hidden., do: [shift: {office: me, by: -3}]}}
    leave: {says: Hidden., answer: hide}
  late:
    bookmark: eve
    seats: [CEL]
    at: 2000-12-05
    place: capital
    speaker: {office: minister}
    title: "Too late"
    text: "The war has begun."
    stake: "Your name"
    answers:
      speak: {title: Speak, works: {says: Spoken., do: [shift: {office: me, by: 1}]}}
      hide: {title: Hide, works: {says: Hidden., do: [shift: {independence: me, by: 1}]}}
    leave: {says: Hidden., answer: hide}
