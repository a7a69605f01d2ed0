# yaml-language-server: $schema=../scenario.schema.json
# The premise: the Union treaty and the security treaty are signed. What each state later makes of them is decided in the run.

events:

  union_signed_1991:
    title: >-
      Eight republics sign the Union of Sovereign States, with Mikhail Gorbachev as its president. Ukraine and Armenia stay
      outside
    narrative: "eight republics signed the treaty of the Union of Sovereign States, and Mikhail Gorbachev became its president"
    at: 1991-12-09
    do:
      - shift: {grievance: [RUS, UKR], by: 0.10}
      - shift: {grievance: [UKR, RUS], by: 0.10}

  treaty_signed_1992:
    title: "The Collective Security Treaty is signed at Tashkent"
    narrative: "a separate Collective Security Treaty was signed at Tashkent"
    at: 1992-05-15
    do:
      # article4: ignore[change-undone] Uzbekistan leaves in the source too
      - sign: {organisation: CSTO, states: [ARM, KAZ, KGZ, RUS, TJK, UZB]}
      - amend: {organisation: CSTO, set: {ratification: {months: 5}}}

  belarus_invited_1993:
    title: "Belarus is asked to accede to the security treaty"
    in_article: false
    at: 1993-03-18
    if: "not member(BLR, CSTO) and status(BLR, CSTO) != 'signatory' and members(CSTO) > 0"
    do: [{invite: {organisation: CSTO, state: BLR}}]

  treaty_in_force_1993:
    title: "The Collective Security Treaty takes effect"
    at: 1993-04-20
    if: "members(CSTO) >= 3"
    do: [{in_force: {organisation: CSTO}}]

  force-deployed:   # counted because the source has the alliance deploy on several occasions
    on: {what: deployment_sent, organisation: CSTO}
    once: false
    do: [{shift: {variable: deployments, by: 1}}]
