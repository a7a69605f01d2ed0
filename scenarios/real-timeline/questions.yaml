# yaml-language-server: $schema=../scenario.schema.json
# What every answer about this world addresses, gravest first.

questions:
  invasion:
    title: "Russia invades Ukraine on a large scale"
    expression: "invaders(RUS, UKR) >= 100000"
    recorded_by: ukraine_2022
  crimea: {title: "Russia seizes Crimea", expression: "holds(RUS, UA-CRIMEA)", recorded_by: crimea_2014}
  georgia:
    title: "Russia and Georgia go to war"
    expression: "invaders(RUS, GEO) + invaders(GEO, RUS) > 0"
    recorded_by: georgia_war_2008
  karabakh: {title: "Azerbaijan takes all of Karabakh", expression: "holds(AZE, AZ-KARABAKH)", recorded_by: karabakh_2023}
  january: {title: "The CSTO grants Kazakhstan troops", expression: "troops_granted(KAZ, CSTO) > 0", recorded_by: kazakhstan_2022}
  armenia: {title: "Armenia stays an active ally", expression: "status(ARM, CSTO) == 'member'"}
  alliance: {title: "The CSTO lasts", expression: "in_force(CSTO) and count(members(CSTO), status(it, CSTO) == 'member') >= 3"}
