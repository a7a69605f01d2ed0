# yaml-language-server: $schema=../scenario.schema.json
# What the Community may do, and who decides it. In 1990 a coup was nobody's business; ten years later it was everybody's.

events:

  mechanism-1999:
    title: >-
      Lomé: where a state falls apart or is overthrown, the neighbours may come uninvited, if two thirds of a small council agree
    narrative: "the members agreed at Lomé that they could intervene uninvited in a state that collapsed or was overthrown"
    at: 1999-12-10
    do:
      - amend:
          organisation: ECOWAS
          set:
            in_case_of: {revolt: force, quarrel: force, coup: force, atrocities: force, breach: suspension}
            needs: nothing
            votes:
              use_of_force: {rule: 2/3, quorum: 2/3, by: msc}
              sanctions: {rule: 2/3, quorum: 2/3, by: msc}
              suspension: {rule: 2/3, quorum: 2/3, by: msc}
            days: 3
      - shift: {credibility: ECOWAS, by: 0.05}
    source: "tests/rules/charter/clauses.yaml, ECOWAS: Mechanism of 10 December 1999, articles 8 to 10, 25 and 26"

  democracy-2001:
    title: "Dakar: no more soldiers in politics, on paper"
    narrative: "the members agreed at Dakar to suspend any government that took power by force"
    at: 2001-12-21
    do:
      - shift: {cohesion: ECOWAS, by: 0.05}
      - message:
          text: >-
            No election law is changed in the last six months before a vote, and whoever takes power by force loses his chair.
    source: "tests/rules/charter/clauses.yaml, ECOWAS: Democracy Protocol 45; the rest is background"

  mauritania-1999:
    title: "Nouakchott looks north"
    at: 1999-12-26
    if: "member(MRT, ECOWAS)"
    do:
      - choice:
          state: MRT
          title: "Leave the Community?"
          text: "The others want one currency and open borders. You have a currency of your own, and the borders are long enough."
          options:
            leave:
              title: "Give notice"
              narrative: "Mauritania, which wanted neither a common currency nor open borders, gave notice to the Community"
              weight: "3 - 4 * affinity(MRT, NGA)"
              do: [{leave: {organisation: ECOWAS, state: MRT}}]
            stay:
              title: "Stay"
              narrative: "Mauritania stayed in the Community despite its doubts about a common currency"
              weight: 1
              do: [{shift: {opinion: [MRT, ECOWAS], by: 0.05}}]
    source: "background: announced in December 1999, out at the end of 2000"

  chair-lost-early:
    title: "A government loses its chair before the law knows why"
    in_article: false
    on: {what: suspended, organisation: ECOWAS}
    once: false
    if: "not fired(mechanism-1999)"
    do: [shift: {variable: early-suspensions, by: 1}]
  chair-lost:
    title: "An empty chair at the summit"
    in_article: false
    on: {what: suspended, organisation: ECOWAS}
    once: false
    if: "fired(mechanism-1999)"
    do: [shift: {variable: late-suspensions, by: 1}]
