# yaml-language-server: $schema=../scenario.schema.json
# The Community with the law of its first day; law.yaml changes it as it was changed. The alliance of those who left, and the
# council in New York.

groups: {west-africa: [BEN, BFA, CPV, CIV, GMB, GHA, GIN, GNB, LBR, MLI, MRT, NER, NGA, SEN, SLE, TGO]}

organisations:

  ECOWAS:
    name: "Economic Community of West African States"
    short: {1990: "the Community"}
    kind: alliance
    leading: NGA
    chair: GMB             # Jawara presided when Liberia asked
    in_force: 1986-09-30   # the protocol of 1981 on mutual assistance in defence
    credibility: 0.3       # nobody had ever asked
    cohesion: 0.4
    interoperability: 0.1
    members:               # shares of the budget are rounded background
      BEN: {dues_share: 0.04, opinion: 0.6}
      BFA: {dues_share: 0.04}
      CPV: {dues_share: 0.01}
      CIV: {dues_share: 0.13}
      GMB: {dues_share: 0.01, opinion: 0.6, signed_force: true}
      GHA: {dues_share: 0.14, opinion: 0.6, signed_force: true}
      GIN: {dues_share: 0.03, signed_force: true}
      GNB: {dues_share: 0.01}
      LBR: {dues_share: 0.02, opinion: 0.6}
      MLI: {dues_share: 0.04}
      MRT: {dues_share: 0.02, opinion: 0.3}
      NER: {dues_share: 0.03}
      NGA: {dues_share: 0.35, opinion: 0.55, signed_force: true}
      SEN: {dues_share: 0.09, signed_force: true, case_by_case: true}
      SLE: {dues_share: 0.02, signed_force: true}
      TGO: {dues_share: 0.02}
    charter:
      articles:
        attack: Defence Protocol 4
        meddling: Defence Protocol 4
        request: Defence Protocol 16
        use_of_force: {1981: Defence Protocol 6, 1999-12-10: Mechanism 10}
        revolt: {1981: Defence Protocol 18, 1999-12-10: Mechanism 25}
        coup: Mechanism 25
        atrocities: Mechanism 25
        suspension: Democracy Protocol 45
        sanctions: Democracy Protocol 45
        accession: Treaty of 1993 2
        exit: Treaty of 1993 91
      ladder: [consultation, statement, mediation, travel_ban, trade_ban, suspension, mission, peacekeepers, force]
      in_case_of: {attack: force, meddling: force, revolt: peacekeepers, quarrel: mission, otherwise: statement}
      # background: the protocol of 1981 covers a revolt supported from outside, and in 1990 the members disputed that
      contestable: [revolt]
      needs: request
      arbiter: UN
      votes: {default: majority, accession: consensus}   # judgement: in 1990 a committee of five acted for all, and most let it
      organs:
        msc: {name: "Mediation and Security Council", seats: 10, months: 24, always: [chair]}
        chair: {months: 12}
        secretary: {months: 48, may: [mediation]}
      open_to: west-africa
      exit_months: 12
      ratification: {months: 24}
      evidence: 0.4
      days: 7
      mandate_days: 3000   # the force stayed in Liberia for eight years
      session_month: 7
      leader_pays: 0.7     # judgement: Nigeria bore most of it

  AES:
    name: "Alliance of Sahel States"
    short: {2023: "the three of the Sahel"}
    treaty: "the charter of Liptako-Gourma"
    kind: alliance
    leading: MLI
    appears: 2023-09-16
    credibility: 0.5
    cohesion: 0.7
    charter:   # an attack on one, from without or within, binds all
      ladder: [consultation, statement, aid, defence]
      in_case_of: {attack: defence, revolt: aid, otherwise: aid}
      contestable: [revolt]   # judgement: the three say when a rising is an attack
      ratification: {months: 1, needed: 2}
      exit_months: 12

  UN:
    name: "United Nations Security Council"
    short: {1990: "the Security Council"}
    kind: arbiter
    members: {FRA: {}, GBR: {}, RUS: {}, USA: {}, MAR: {}, DZA: {}}   # judgement: two neighbours stand for the elected ten
    charter: {votes: {use_of_force: 3/5}}
