# yaml-language-server: $schema=../scenario.schema.json
# The North Atlantic Treaty. Sources: tests/rules/charter/clauses.yaml, NATO. door.yaml changes which states may join.

organisations:

  NATO:
    name: "North Atlantic Treaty Organization"
    short: {1990: "NATO"}
    treaty: "the North Atlantic Treaty"
    kind: alliance
    leading: USA
    in_force: 1949-08-24
    credibility: 0.8
    cohesion: 0.7
    interoperability: 0.7
    air_defence: 0.7
    members:   # shares of the common budget, rounded background
      USA: {dues_share: 0.22, opinion: 0.65, signed_force: true}
      DEU: {dues_share: 0.16, opinion: 0.65, signed_force: true, case_by_case: true}
      GBR: {dues_share: 0.12, opinion: 0.7, signed_force: true}
      FRA: {dues_share: 0.11, opinion: 0.5, signed_force: true}
      ITA: {dues_share: 0.08, opinion: 0.55, signed_force: true}
      CAN: {dues_share: 0.06, opinion: 0.65, signed_force: true}
      ESP: {dues_share: 0.05, opinion: 0.45, signed_force: true}
      NLD: {dues_share: 0.03, opinion: 0.7, signed_force: true}
      BEL: {dues_share: 0.02, opinion: 0.6, signed_force: true}
      DNK: {dues_share: 0.01, opinion: 0.7, signed_force: true}
      NOR: {dues_share: 0.01, opinion: 0.75, signed_force: true}
      GRC: {dues_share: 0.01, opinion: 0.4, signed_force: true}
      TUR: {dues_share: 0.03, opinion: 0.5, signed_force: true}
      PRT: {dues_share: 0.01, opinion: 0.6, signed_force: true}
      LUX: {dues_share: 0.002, opinion: 0.65}
      ISL: {dues_share: 0.001, opinion: 0.5}
    charter:
      articles:
        consultation: North Atlantic Treaty 4
        pressure: North Atlantic Treaty 4
        attack: North Atlantic Treaty 5
        other_alliances: North Atlantic Treaty 8
        votes: North Atlantic Treaty 9
        accession: North Atlantic Treaty 10
        exit: North Atlantic Treaty 13
      peace: true
      other_alliances: not_against_members
      ladder: [consultation, statement, mission, aid, peacekeepers, force, defence]
      in_case_of:
        attack: defence
        border: force   # as Turkey was given air defence in 2012, without Article 5
        meddling: defence
        pressure: force   # who is threatened may be given aeroplanes before anything happens
        quarrel: mission
        disaster: aid
        abroad: [peacekeepers, force]
        otherwise: statement
      contestable: [border, terror]   # practice: the council says what an armed attack is, as in 2001
      votes: {default: silence, accession: silence}
      organs: {secretary: {months: 48, may: [statement, mediation]}}
      open_to: nobody
      exit_months: 12
      ratification: {months: 12}
      evidence: 0.8
      days: 2
      mandate_days: 3650
      session_month: 6

units:
  spearhead: {organisation: NATO, owner: USA, name: "American brigades in Europe", force: force, personnel: 20000, readiness: 0.8}
  british-battlegroup:
    organisation: NATO
    owner: GBR
    name: "British battlegroups"
    force: force
    personnel: 6000
    readiness: 0.7
  german-battlegroup: {organisation: NATO, owner: DEU, name: "German battlegroups", force: force, personnel: 5000, readiness: 0.5}
  french-battlegroup: {organisation: NATO, owner: FRA, name: "French battlegroups", force: force, personnel: 5000, readiness: 0.7}
  canadian-battlegroup:
    organisation: NATO
    owner: CAN
    name: "Canadian battlegroup"
    force: force
    personnel: 1500
    readiness: 0.6
  dutch-patriots: {organisation: NATO, owner: NLD, name: "Dutch Patriot batteries", force: force, personnel: 400, readiness: 0.8}
  american-blue:
    organisation: NATO
    owner: USA
    name: "First Armoured Division"
    force: peacekeepers
    personnel: 18000
    readiness: 0.8
  british-blue: {organisation: NATO, owner: GBR, name: "British division", force: peacekeepers, personnel: 12000, readiness: 0.8}
  french-blue: {organisation: NATO, owner: FRA, name: "French division", force: peacekeepers, personnel: 8000, readiness: 0.7}
  german-blue: {organisation: NATO, owner: DEU, name: "German contingent", force: peacekeepers, personnel: 4000, readiness: 0.5}
  italian-blue: {organisation: NATO, owner: ITA, name: "Italian brigade", force: peacekeepers, personnel: 3000, readiness: 0.6}

bases:   # the battalions that stay where they were promised, background
  tapa: {name: "British battalion at Tapa", host: EST, holder: GBR, since: 2017-04-20, personnel: 900}
  adazi: {name: "Canadian battalion at Ādaži", host: LVA, holder: CAN, since: 2017-06-19, personnel: 1200}
  rukla: {name: "German battalion at Rukla", host: LTU, holder: DEU, since: 2017-02-07, personnel: 1200}
  orzysz: {name: "American battalion at Orzysz", host: POL, holder: USA, since: 2017-04-13, personnel: 1100}
