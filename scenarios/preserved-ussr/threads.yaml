# yaml-language-server: $schema=../scenario.schema.json
# The subjects by which the article groups events. An id belongs to the first thread that matches it.

threads:
  minor:
    minor: true
    includes: ["china-offers-*", "turkey-offers-*", pensions-rise, arms-orders, uzbek-army-bill, suusamyr_1992, nura_2008,
      opium-route]
  budget:
    title: "the struggle over the budget"
    includes: [union_signed_1991, "tax*", "union-tax*", voluntary-contributions, "*-till", sequester, budget-day, defiance,
      emergency, "garrison-war*"]
  debt:
    title: "the Soviet debt"
    includes: [debt-called, crash, soviet-debt, default, loans-resume]
  army:
    title: "the question of the army"
    includes: [oath, "army-*", one-army, national-armies, divided-army, bankrupt-arsenal, "*-mutiny", second-putsch,
      "marshals-*"]
  rouble:
    title: "the rouble zone"
    includes: ["rouble*", currency-clause, one-bank, year-of-inflation, "*-money"]
  oil:
    title: "the politics of oil"
    includes: ["oil-*", whose-oil, resources-clause, caspian-oil, eastern-pipeline, pipeline-debt]
  constitution:
    title: "the constitutional debate"
    includes: ["presidenc*", election-held, rotation, new-treaty]
  russia:
    title: "Russia's course"
    includes: [heir, russia-alone, union-ends, estate, "separate-ways-*"]
  separatism:
    title: "separatism"
    includes: ["*-referendum", "*-secession", "*-walks-out", kazan, "chech*", northern-rising]
  ukraine:
    title: "relations with Ukraine"
    includes: ["*warheads", "ukraine-*", "gas-*", "crimea*"]
  karabakh:
    title: "the Karabakh question"
    includes: ["karabakh*", two-guarantees, "railway-*", baku-decides]
  south:
    title: "Central Asian security"
    includes: ["tajik-*", kabul-falls, mountain-raid, raid-met, panj-crossing, "terror_*", fergana-rising, hungry-valley,
      valley-rises, tashkent-treaty]
  alliance:
    title: "common defence"
    includes: [treaty_signed_1992, "joint_*", peacekeepers_1993, organisation_2002, rapid_reaction_1996,
      antiterror_centre_2000, "nato_*", ranks_close]
