# The worked example of docs/how-to/make-a-mod.md. Its figures are round illustrations, not data.
format: 3
id: warsaw-pact
title: The Pact that stayed
summary: The Berlin Wall did not fall in 1989. Six reluctant allies and a patron short of money have to decide what their treaty is for.
span: {from: 1990-01-01, to: 1999-12-31}
focus: WTO
include: [states.yaml, story.yaml, game.yaml]

groups:
  allies: [POL, DDR, CSK, HUN, ROU, BGR]

pairs:
  allies: {affinity: 0.25}
  SUN-POL: {affinity: 0.2, dependence_back: 0.6, grievance_back: 0.5}
  SUN-DDR: {affinity: 0.6, dependence_back: 0.8}
  SUN-CSK: {affinity: 0.3, dependence_back: 0.6, grievance_back: 0.4}
  SUN-HUN: {affinity: 0.2, dependence_back: 0.5, grievance_back: 0.4}
  SUN-ROU: {affinity: 0.1, dependence_back: 0.3}
  SUN-BGR: {affinity: 0.7, dependence_back: 0.8}
  HUN-ROU: {affinity: -0.4, grievance: 0.5}
  DDR-DEU: {affinity: -0.2, dependence: 0.3}
  HUN-DEU: {affinity: 0.5, dependence: 0.2}
  SUN-USA: {affinity: -0.4}
  USA-DEU: {affinity: 0.8}

organisations:
  WTO:
    name: Warsaw Treaty Organization
    short: the Pact
    leading: SUN
    credibility: 0.7
    interoperability: 0.8
    members:
      SUN: {dues_share: 0.7, signed_force: true}
      allies: {dues_share: 0.05, signed_force: true}
    charter:
      articles: {attack: Warsaw Treaty 4, consultation: Warsaw Treaty 3, revolt: Brezhnev Doctrine}
      ladder: [consultation, statement, mission, aid, force, defence]
      in_case_of: {attack: defence, revolt: force, meddling: force, otherwise: aid}
      needs: nothing
      other_alliances: none
      votes: {default: consensus, use_of_force: {rule: 2/3, binds: willing, veto: [SUN]}}
      open_to: everyone
      exit_months: 12
  NATO:
    name: NATO
    leading: USA
    credibility: 0.9
    members: {USA: {}, DEU: {}}
    charter:
      ladder: [consultation, statement, aid, defence]
      in_case_of: {attack: defence, otherwise: statement}

units:
  soviet-corps: {organisation: WTO, owner: SUN, name: Soviet airborne corps, force: rapid_reaction_force, personnel: 20000}
  polish-brigade: {organisation: WTO, owner: POL, name: Polish airborne brigade, force: rapid_reaction_force, personnel: 4000}
  bulgarian-regiment: {organisation: WTO, owner: BGR, name: Bulgarian parachute regiment, force: rapid_reaction_force, personnel: 1500}

bases:
  legnica: {name: Legnica, host: POL, holder: SUN, at: [16.16, 51.21], since: 1945-06-10, personnel: 56000}
  wuensdorf: {name: Wünsdorf, host: DDR, holder: SUN, at: [13.47, 52.17], since: 1953-01-01, personnel: 340000}

map:
  longitude: 20
  latitude: 50
  extent: {west: 5, south: 41, east: 36, north: 57}
  borders: borders.geojson
  shown_as:
    SUN: [RUS, UKR, BLR, MDA, EST, LVA, LTU, GEO, ARM, AZE, KAZ, UZB, TKM, KGZ, TJK]
    CSK: [CZE, SVK]
    YUG: [SRB, HRV, SVN, BIH, MNE, MKD, XKX]
  pieces:
    CZE: {name: The Czech lands}
    SVK: {name: Slovakia}
