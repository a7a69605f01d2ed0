# A month with three cards, for tests of the card screens that must not depend on shipped cards.
format: 3
id: three-cards
title: Three cards
extends: tutorial
bookmarks:
  spring:
    day: 2001-03-01
    until: 2001-06-30
    title: Spring
    line: Three matters.
    story: Three matters wait.
    more: false
    seats:
      VAL:
        line: You govern Valden.
        aims:
          member:
            {title: Stay in the Compact, text: Valden is a member., day: 2001-06-30, condition: "member(VAL, COMPACT)",
             won: You stayed., lost: You left.}
cards:
  border:
    bookmark: spring
    seats: [VAL]
    opens: true
    place: capital
    speaker: {office: minister}
    title: The border post
    text: The post is weak.
    stake: The border
    answers:
      talk: {title: Talk, chance: 0.5, works: {says: It is calm., threat: -9}, fails: {says: It is worse., threat: 9}}
      speech: {title: Make a speech, works: {says: People agree., do: [{shift: {legitimacy: VAL, by: 0.05}}]}}
    leave: {says: People are angry., do: [{shift: {legitimacy: VAL, by: -0.1}}]}
  loan:
    bookmark: spring
    seats: [VAL]
    opens: true
    place: Monte Verro
    speaker: {office: ambassador, of: COS}
    title: A loan for Costerra
    text: Costerra asks for a loan.
    stake: An ally
    answers:
      lend: {title: Lend, costs: {treasury: 1}, works: {says: It is glad., do: [{shift: {affinity: [COS, VAL], by: 0.2}}]}}
      keep: {title: Refuse, works: {says: People agree., do: [{shift: {legitimacy: VAL, by: 0.02}}]}}
    leave: {says: It is offended., do: [{shift: {grievance: [COS, VAL], by: 0.5}}]}
  strike:
    bookmark: spring
    seats: [VAL]
    opens: true
    place: capital
    speaker: {office: minister}
    since: 2001-03-01
    title: A strike
    text: The ports are idle.
    stake: Order
    answers:
      pay: {title: Raise wages, costs: {treasury: 1}, works: {says: It ends., do: [{shift: {stability: VAL, by: 0.05}}]}}
      ban: {title: Ban it, works: {says: People resent it., do: [{shift: {legitimacy: VAL, by: -0.02}}]}}
    leave: {says: It spreads., do: [{shift: {stability: VAL, by: -0.2}}]}
