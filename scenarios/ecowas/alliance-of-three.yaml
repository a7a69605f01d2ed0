# yaml-language-server: $schema=../scenario.schema.json
# Suspended members form their own alliance.

groups: {sahel: [MLI, BFA, NER]}

events:
  brothers-in-arms:
    title: "Bamako and Ouagadougou find a common language, and new friends"
    narrative: "the juntas of Mali and Burkina Faso drew together, and found new patrons"
    when: "flag(soldiers-in-bamako) and flag(soldiers-in-ouagadougou)"
    do:
      - shift: {affinity: [MLI, BFA], by: 0.35}
      - shift: {affinity: [MLI, FRA], by: -0.5}
      - shift: {affinity: [BFA, FRA], by: -0.5}
      - shift: {affinity: [MLI, RUS], by: 0.5}
    source: "background"
  sahel-charter:
    title: "Three colonels sign a charter: an attack on one is an attack on all"
    narrative: "the juntas of Mali, Burkina Faso and Niger signed a defence pact of their own"
    at: 2023-09-16
    if: "flag(soldiers-in-bamako) and flag(soldiers-in-ouagadougou) and flag(soldiers-in-niamey)"
    do: [found: {organisation: AES, signatories: [MLI, BFA, NER], days: 30}]
    source: "background: charter of Liptako-Gourma"
  farewell:
    for: sahel
    title: "Does {it} leave the Community?"
    at: 2024-01-28
    if: "member(it, AES) and status(it, ECOWAS) != 'left'"
    do:
      - choice:
          state: it
          title: "Leave the Community for good?"
          text: "The treaty asks for a year's notice. You have a television station."
          options:
            leave:
              title: "Read it out on the evening news"
              narrative: "{state} announced on the evening news that it was leaving the Community"
              weight: "1 + 6 * grievance_with(it, ECOWAS)"
              do: [{leave: {organisation: ECOWAS, state: it}}]
            stay:
              title: "Stay, with a chair or without"
              narrative: "{state} weighed leaving the Community, but stayed"
              weight: 1
              do: [{shift: {opinion: [it, ECOWAS], by: 0.05}}]
    source: "background: all three announced it on 28 January 2024"
