# yaml-language-server: $schema=../scenario.schema.json
# The second start of the preserved Union: no coup comes, and the tighter treaty of August 1991 is signed by nine.
format: 9
id: preserved-ussr-federation
title: "The preserved Union as a federation of nine, 1991 to 2024"
premise: >-
  No coup interrupted Mikhail Gorbachev's reform of the Soviet Union, and on 20 August 1991 nine republics signed his new Union
  treaty. It gave the centre a tax of its own and a single army, and required five years' notice of secession. Russia and Ukraine
  regretted it almost at once.
summary: >-
  No coup comes, and the treaty of 20 August 1991 is signed: nine republics, a Union tax, one army and five years' notice to
  leave. Russia and Ukraine already regret it.
briefing: >-
  The Union has its own tax and one army, and Ukraine is inside it. The republics signed under the eyes of that army, and each
  clause can still be taken back.
extends: preserved-ussr
diverges: 1991-08-20   # its parent's record is that of the confederation
replace: [reference, expect]
include: [reference.yaml]
remove: [disputes.black-sea]
span: {from: 1991-08-20, to: 2024-12-31}

# Who led these in August 1991, by background.
states:
  BLR: {government: {born: 1930, leader: Mikalai Dzemyantsei}}
  TJK: {government: {born: 1932, leader: Qahhor Mahkamov}}
  TUR: {government: {born: 1947, leader: Mesut Yilmaz, elections: {next: 1991-11-20}}}

organisations:
  USS:
    name: "Union of Soviet Sovereign Republics"
    in_force: 1991-08-20
    members: {UKR: {status: member}}

variables:
  tax-clause: 2
  army-clause: 2
  goodwill: -0.06   # the price of a treaty that the republics' parliaments did not write

events:
  union_signed_1991:
    title: "No coup comes. Nine republics sign the treaty of the Union of Soviet Sovereign Republics"
    narrative: "nine republics signed the treaty of the Union of Soviet Sovereign Republics"
    at: 1991-08-20
    do:
      - shift: {grievance: [RUS, UNI], by: 0.15}
      - amend: {organisation: USS, set: {votes: {use_of_force: majority}, exit_months: 60}}
  taxes:
    title: "Russia's parliament challenges the Union tax"
    do:
      - choice:
          state: RUS
          title: "The Union tax"
          presumes: "fact(union)"
          text: >-
            The treaty lets the Union tax your citizens. Your deputies never ratified that clause, and the tax offices are in
            Russian buildings.
          days: 14
          recorded: concede
          options:
            concede:
              title: "Honour the clause"
              narrative: "{leader} honoured the Union tax, although Russia's deputies had never ratified it"
              text: "The Union collects for itself."
              weight: "(2.5 + affinity(RUS, UNI)) * (1 + 0.9 * loyalty(RUS))"
              do:
                - shift: {legitimacy: RUS, by: -0.06}
                - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
            contribute:
              title: "Collect it and forward it"
              narrative: "{leader} took the collection of the Union tax into Russian hands, promising to forward the money"
              text: "The money passes through your hands every year."
              weight: 1.0
              do:
                - set: {variable: tax-clause, to: 1}
                - shift: {grievance: [UNI, RUS], by: 0.2}
            stop:
              title: "Seize the tax offices"
              narrative: "{leader} seized the Union's tax offices in Russia and cut off its income"
              text: "The Union gets nothing, and it commands the army."
              weight: "(0.4 + grievance(RUS, UNI)) * (1 - 0.9 * loyalty(RUS))"
              do:
                - set: {variable: tax-clause, to: 1}
                - set: {withheld: [RUS, union], to: 1}
                - shift: {legitimacy: RUS, by: 0.05}
                - shift: {opinion: [RUS, USS], by: -0.05}

bookmarks:
  the-union-that-stayed:
    day: 1991-08-20
    title: "The Treaty of August"
    summary: "No coup. Nine republics, one tax, one army."
    briefing: >-
      The radio plays no ballet this morning. Nine republics sign a federation with its own tax, one army and five years' notice
      to leave. Russia's deputies have not read the tax clause yet. Ukraine's have read the one about leaving.
    seats:
      UKR: {summary: "You signed. Half of your country did not."}

expect:
  it-mostly-holds: {share: "flag(union-ended)", at_most: 0.3}
  federation-is-likelier: {share: "ending(renewed-federation)", at_least: 0.1, at_most: 0.4}
  ukraine-is-the-weak-link: {share: "member(UKR, USS)", at_least: 0.1, at_most: 0.6}
# What earlier versions had. A scenario that extends this one and names any of them gets a warning.
retired:
  events: [
    claim_UKR, centre_tightens_UKR, unrest_over_room_UKR, votes_itself_out_UKR, parts_in_peace_UKR,
    seat_for_BLR_after_it_voted, seat_for_BLR_after_it_parted, seat_for_KAZ_after_it_voted, seat_for_KAZ_after_it_parted,
    seat_for_KGZ_after_it_voted, seat_for_KGZ_after_it_parted, seat_for_TJK_after_it_voted, seat_for_TJK_after_it_parted,
    seat_for_UZB_after_it_voted, seat_for_UZB_after_it_parted, seat_for_TKM_after_it_voted, seat_for_TKM_after_it_parted,
    seat_for_AZE_after_it_voted, seat_for_AZE_after_it_parted, seat_for_UKR_after_it_voted, seat_for_UKR_after_it_parted,
    no_coup_1991, union_signed_september_1991, union_signed_october_1991, mongolia_invited_1993, mongolia_invited_2001,
    georgia_invited_1993, door_opens, door_closes
  ]
  variables: [
    own_UKR
  ]
  flags: [
    door_open
  ]
