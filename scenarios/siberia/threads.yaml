# yaml-language-server: $schema=../scenario.schema.json
# The subjects by which the article groups events. An id belongs to the first thread that matches it.

threads:
  minor:
    minor: true
    includes: [hulls-rot, war-in-sudan, drug-route, cartels-dominican, "hurricane-*", "flood-*", idle-hulls]
  treaty:
    includes: [announced, terms, guarantee, "*-demand", oil-clause, sugar-clause, rebel-clause, "visit-*", second-thoughts,
      second-round, treaty-lapses, fireworks, observer-question, partner-africa]
  force:
    title: "the joint force"
    includes: [force-created, brigades-complete, command, command-clause, "*-general"]
  oil:
    title: "the struggle for fuel"
    includes: [southern-offer, sugar-price,
      oil-clause-broken, overstretch, moa-works, "turbines-*", "blackout-*", "unrest-*", cuban-congress, "plenum-*",
      politburo-votes, "breach-*", embargo-cuba]
  canal:
    title: "the canal question"
    includes: ["canal-*", "railway*"]
  isthmus:
    title: "the Nicoya question"
    includes: ["rebel*", "nicoya-*", pursuit, league-truce, hand-over, election, autonomy-rejected, "guanacaste-*",
      court-ruling, "*-invades", arenal-seized, chose-the-north]
  south:
    title: "rivalry with South America"
    includes: [southern-trade, "sac-*", chose-the-south, "courted-*", ally-lost]
  manchuria:
    title: "the threat to Manchuria"
    includes: [emperor-vows, "manchuria*", "tribute-*", amur-convoys, "songhua-*", defence-invoked, council-refuses]
  aleutians:
    title: "the Aleutian crisis"
    includes: ["bering*", frigates-leave]
  subsidies:
    title: "the question of the subsidies"
    includes: [succession, economic-union, last-tanker, caribbean-question, members-reconsider]
  secretariat:
    includes: [head-dies, secretary-challenged]
