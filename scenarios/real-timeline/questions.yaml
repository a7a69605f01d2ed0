# yaml-language-server: $schema=../scenario.schema.json
# What every answer about this world addresses, gravest first.

questions:
  invasion: {title: "Russia invades Ukraine", expression: "fired(ukraine_2022)"}
  crimea: {title: "Russia seizes Crimea", expression: "fired(crimea_2014)"}
  georgia: {title: "The war over South Ossetia comes", expression: "fired(georgia_war_2008)"}
  karabakh: {title: "Azerbaijan takes all of Karabakh", expression: "outcome(karabakh_2023) == 'territory_lost'"}
  january: {title: "The CSTO grants Kazakhstan troops", expression: "granted(kazakhstan_2022, CSTO) >= 'peacekeepers'"}
  armenia: {title: "Armenia stays an active ally", expression: "status(ARM, CSTO) == 'member'"}
  alliance: {title: "The CSTO lasts", expression: "in_force(CSTO) and count(members(CSTO), status(it, CSTO) == 'member') >= 3"}
