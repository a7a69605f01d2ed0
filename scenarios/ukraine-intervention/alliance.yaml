# yaml-language-server: $schema=../scenario.schema.json
# The alliance and its neighbours in February 2022: the law as amended in 2010 and 2011, the forces of 2007 and 2009.

organisations:

  CSTO:
    name: "Collective Security Treaty Organization"
    short: "the CSTO"
    treaty: "the Collective Security Treaty"
    kind: alliance
    rapid_force: KSOR
    leading: RUS
    in_force: 1994-04-20
    next_renewal: 2024-04-20
    chair: ARM             # decisions.yaml kazakhstan_2022: Armenia in the chair
    secretary: BLR         # Zas
    credibility: 0.60      # judgement: at its height, five weeks after Almaty
    cohesion: 0.62         # judgement
    interoperability: 0.55 # judgement: a dozen years of exercises
    channel: 0.5
    air_defence: 0.30
    arms_discount: 0.3
    members:
      # article4: ignore[stray-key] the weight is for variants with weighted votes
      RUS: {dues_share: 0.50, weight: 5.0, signed_force: true}
      ARM: {dues_share: 0.10, signed_force: true, grievance: 0.20}   # judgement: after 2020 and May 2021
      BLR: {dues_share: 0.10, signed_force: true, case_by_case: true}
      KAZ: {dues_share: 0.10, signed_force: true}
      KGZ: {dues_share: 0.10, signed_force: true, grievance: 0.05}   # judgement: after April 2021
      TJK: {dues_share: 0.10, signed_force: true, grievance: 0.05}   # judgement: Afghan border, July 2021
      AFG: {status: outside}
    charter:
      articles: {attack: Treaty 4}
      other_alliances: not_against_members
      peace: true
      ladder: [consultation, statement, mission, aid, peacekeepers, force, defence, suspension, expulsion]
      in_case_of:
        attack: defence
        border: aid
        quarrel: mission
        trafficking: [consultation, statement, mission, aid, force]
        disaster: [consultation, statement, mission, aid, force]
        pressure: aid
        abroad: {may: [peacekeepers], needs: [consent, mandate]}
        breach: [suspension, expulsion]
        otherwise: force
      contestable: [border, revolt, terror]   # as in the real timeline
      needs: request
      arbiter: UN
      evidence: 0.5
      votes:
        use_of_force: {binds: willing}
        aid: {binds: willing}
        statement: {binds: willing}
        procedure: majority
        recognition: {binds: willing}
        foreign_base: unanimity
      organs: {chair: {months: 12}, secretary: {months: 36, may: [statement]}}
      open_to: everyone
      friends: {observer: mission, partner: aid}
      may_freeze: false
      term: {years: 5}
      exit_months: 6
      ratification: {months: 4}
      arrears_years: 2
      days: 1
      mandate_days: 30
      session_month: 11
      leader_pays: 0.6
    source: "real-timeline/organisations.yaml and charter.yaml as of February 2022; numbers beside the seats are judgements"

  CIS:
    name: "Commonwealth of Independent States"
    kind: union
    leading: RUS
    in_force: 1991-12-21
    credibility: 0.25
    cohesion: 0.30
    members: {RUS: {}, ARM: {}, BLR: {}, KAZ: {}, KGZ: {}, TJK: {}, UZB: {}, AZE: {}, MDA: {}, TKM: {status: partner}}
    charter:
      peace: true
      ladder: [consultation, statement, suspension, expulsion]
      in_case_of: {breach: [suspension, expulsion], otherwise: statement}
      needs: request
      votes: {default: consensus}
      open_to: everyone
      friends: {observer: statement, partner: statement}
      exit_months: 6
      arrears_years: 2
    source: "states.yaml; credibility and cohesion are judgements"

  SCO:
    name: "Shanghai Cooperation Organisation"
    kind: forum
    leading: CHN
    in_force: 2001-06-15
    credibility: 0.30
    cohesion: 0.50
    members:
      {RUS: {}, CHN: {}, KAZ: {}, KGZ: {}, TJK: {}, UZB: {}, IRN: {status: applicant}, BLR: {status: partner},
       TUR: {status: partner}, AFG: {status: observer}}
    charter:
      peace: true
      ladder: [consultation, statement, suspension, expulsion]
      in_case_of: {breach: [suspension, expulsion], otherwise: statement}
      needs: request
      votes: {default: consensus}
      open_to: everyone
      friends: {observer: statement, partner: statement}
      exit_months: 6
      ratification: {months: 12, needed: 0}
      arrears_years: 2
    source: "states.yaml; credibility and cohesion are judgements"

  EU:
    name: "European Union"
    kind: bloc
    in_force: 1993-11-01
    credibility: 0.60
    cohesion: 0.65
    members: {UKR: {status: partner}, MDA: {status: partner}, GEO: {status: partner}, ARM: {status: partner}}
    charter:
      peace: true
      ladder: [consultation, statement, mission, aid, suspension, expulsion]
      in_case_of: {quarrel: mission, revolt: [consultation, statement, aid], breach: [suspension, expulsion], otherwise: aid}
      needs: request
      votes: {accession: unanimity}
      open_to: everyone
      friends: {observer: mission, partner: aid}
      exit_months: 6
      ratification: {months: 24}
      arrears_years: 2
    source: "states.yaml; no member is among the seventeen states"

  UNION_STATE:
    name: "Union State of Russia and Belarus"
    kind: union
    leading: RUS
    in_force: 1999-12-08
    credibility: 0.50
    cohesion: 0.60
    members: {RUS: {}, BLR: {}}
    charter:
      peace: true
      ladder: [consultation, statement, mission, aid, defence, suspension, expulsion]
      in_case_of:
        attack: defence
        border: aid
        quarrel: mission
        revolt: [consultation, statement, aid]
        breach: [suspension, expulsion]
        otherwise: aid
      contestable: [border, revolt]
      needs: request
      evidence: 0.3
      votes: {default: consensus}
      open_to: everyone
      friends: {observer: mission}
      exit_months: 6
      arrears_years: 2
    source: "states.yaml"

# The UN condemned nothing yet; Russia presides the Security Council in February 2022 and holds its veto (great_power in
# states.yaml).

variables:
  guards_abroad: 0.0         # members whose guards stand in held areas
  sanctions_on_members: 0.0  # members under sanctions for the war
  war_weariness: 0.0         # months of war, in tenths
labels:
  belarus_at_war: "Belarus is at war"
flags:
  truce: false               # an armistice holds along the line
  kyiv_open: false           # Kyiv would rather have monitors from the east than a war in the west
  belarus_at_war: false
  guards_KAZ: false
  guards_BLR: false
  guards_KGZ: false
  guards_TJK: false
  guards_ARM: false
