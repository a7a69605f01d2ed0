# yaml-language-server: $schema=../scenario.schema.json
# The Union that was signed after all. README.md describes the setting, the files and the sources.
format: 9
id: preserved-ussr
title: "The preserved Union, 1991 to 2024"
premise: >-
  The Soviet Union survived the failed coup of August 1991 in a looser form: that December eight republics, without Ukraine or
  Armenia, signed a new Union treaty. It left two presidents in Moscow. Mikhail Gorbachev's Union commanded the army but had no
  taxes, and Boris Yeltsin's Russia collected most of the money.
summary: >-
  In December 1991 eight republics sign a Union instead of ending one. It has a president, an army and no taxes. Who pays the
  army, and whom does it obey?
briefing: >-
  There are two presidents in Moscow. Mikhail Gorbachev, the Union's, commands the army; Boris Yeltsin, Russia's, collects the
  money. Tax, army, currency, resources and exit are shared for now, and each can move to the Union or to the republics. A
  garrison that goes unpaid will obey whoever feeds it.
extends: real-timeline
replace:
  [reference, map.place_names, events, units, measures, expect, endings, questions, threads, states.RUS.goals,
   states.RUS.active_military, pairs.RUS-UKR, pairs.RUS-USA]
remove:
  - states.ARM.goals
  - states.KAZ.goals
  - states.KGZ.goals
  - states.BLR.goals
  - states.TJK.goals
  - states.KAZ.towns.almaty
  - states.KAZ.front_towns.astana
  - map.former_capitals
  - states.SRB
  - pairs.RUS-SRB
  - pairs.SRB-USA
  - pairs.BLR-SRB
  - organisations.UN.members.SRB
  - organisations.UNION_STATE
  - organisations.CIS
  - organisations.GUAM
  # Disputes that came of the dissolution, and bases that are Union garrisons here.
  - disputes.crimea-donbas
  - disputes.belarus-ukraine
  - disputes.vorukh
  - disputes.fergana-kyrgyz-uzbek
  - disputes.fergana-tajik-uzbek
  - disputes.caspian-field
  - disputes.uzbek-turkmen-border
  - disputes.kazakh-chinese-border
  - disputes.kyrgyz-chinese-border
  - disputes.pamir-border
  - disputes.kazakh-uzbek-border
  - disputes.david-gareja
  - disputes.palanca
  - bases.sevastopol
  - bases.hantsavichy
  - bases.gyumri-before
  - bases.belarus-staging
  - bases.karabakh-peacekeepers
  - bases.transit-2021
  - bases.k2
  - bases.kant
  - bases.manas
  - bases.georgian-bases.until
  - bases.gabala.until
include:
  - union.yaml
  - facts.yaml
  - threads.yaml
  - questions.yaml
  - leaders.yaml
  - founding.yaml
  - treaty.yaml
  - clauses.yaml
  - turning_points.yaml
  - republics.yaml
  - borderlands.yaml
  - reckoning.yaml
  - aftermath.yaml
  - crises.yaml
  - powers.yaml
  - capabilities.yaml
  - forces.yaml
  - story.yaml
  - bookmarks.yaml
  - cards_moscow.yaml
  - cards_republics.yaml
  - cards_outside.yaml
  - cards_presidency.yaml
  - cards_decades.yaml
  - reference.yaml
history: living
span: {from: 1991-12-09, to: 2024-12-31}
focus: CSTO
watch:
  seed: 5350
  news: [empty-till, "*-mutiny", second-putsch, national-armies, one-army, rouble-zone-ends, election-held, union-ends]
  course: >-
    not flag(union-ended) and variable(deployments) >= 2 and members(CSTO) == 6 and member(RUS, CSTO) and member(ARM, CSTO)
    and member(BLR, CSTO) and member(KAZ, CSTO) and member(KGZ, CSTO) and member(TJK, CSTO)
capacity: {crises: 64, proposals: 32, decisions: 384, deployments: 12}
parameters:
  affinity_pull:
    value: 0.10
    range: [0.05, 0.25]
    source: "judgement: the real course of relations is a weak guide to this world"
  stability_pull: {value: 0.30, range: [0.15, 0.50], source: "judgement: as above; wealth and habit still draw governments back"}
  routine_business: 0   # the councils meet only when something is at stake, so that 33 years fit into an evening
  election_share: 0.05  # the least allowed: a seat is the government of the day, and should outlast its elections
# What earlier versions had. A scenario that extends this one and names any of them gets a warning.
retired:
  events: [
    baltic_exit_1991, initialled_1991, ukraine_votes_1991, uzbekistan_invited_2006, claim_BLR, centre_tightens_BLR,
    unrest_over_room_BLR, votes_itself_out_BLR, parts_in_peace_BLR, claim_KAZ, centre_tightens_KAZ, unrest_over_room_KAZ,
    votes_itself_out_KAZ, parts_in_peace_KAZ, claim_KGZ, centre_tightens_KGZ, unrest_over_room_KGZ, votes_itself_out_KGZ,
    parts_in_peace_KGZ, claim_TJK, centre_tightens_TJK, unrest_over_room_TJK, votes_itself_out_TJK, parts_in_peace_TJK,
    claim_UZB, centre_tightens_UZB, unrest_over_room_UZB, votes_itself_out_UZB, parts_in_peace_UZB, claim_TKM,
    centre_tightens_TKM, unrest_over_room_TKM, votes_itself_out_TKM, parts_in_peace_TKM, claim_AZE, centre_tightens_AZE,
    unrest_over_room_AZE, votes_itself_out_AZE, parts_in_peace_AZE, nato_2017, kosovo_1999, bucharest_2008, black_sea_war,
    black_sea_peace, turkic_council_2019, china_offers_KAZ, china_offers_KGZ, china_offers_TJK, china_offers_UZB,
    china_offers_BLR, china_offers_TKM, china_offers_ARM, turkey_offers_KAZ, turkey_offers_KGZ, turkey_offers_UZB,
    turkey_offers_AZE, turkey_offers_TKM, turkey_over_karabakh, karabakh_1992, karabakh_peacekeepers_1994, karabakh_calm_1994,
    karabakh_spills_over, tajik_war_1992, tajik_peacekeepers_1993, panj_1993, abkhazia_1992, chechnya_1994,
    chechnya_ends_1996, taliban_1996, batken_1999, batken_lighter_1999, panj_2000, kabul_2001, manas_2001, manas_closes_2014,
    taliban_2021, tajik_border_2021, vorukh_2021, traffic_1995, traffic_2005, mailuu_suu_1998, floods_2024, bishkek_2005,
    andijan_2005, osh_2010, zhanaozen_2011, minsk_2020, almaty_2022, rights_after_bishkek_2005, rights_after_osh_2010,
    rights_after_zhanaozen_2011, rights_after_minsk_2020, rights_after_almaty_2022, rights_after_andijan_2005,
    election-motion, election-refused,
    russia-takes-districts, russia-takes-moscow, russia-takes-rockets, russia-takes-districts-returned,
    russia-takes-moscow-returned, russia-takes-rockets-returned
  ]
  variables: [
    own_BLR, own_KAZ, own_KGZ, own_TJK, own_UZB, own_TKM, own_AZE
  ]
  flags: [election-tabled, elected]
