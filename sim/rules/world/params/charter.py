"""Parameters of `sim.rules.charter`: values that the legal texts leave open. The law itself is in each organisation's charter."""

from sim.rules.world.params.definition import Parameter, assumed

CHARTER_PARAMETERS: tuple[Parameter, ...] = (
    assumed(
        "planned_peacekeepers", 3000.0, 500.0, 10000.0, "persons", "peacekeepers planned at intensity 1, without places",
        "Kazakhstan, January 2022: 2,000 to 2,500 at an intensity of about 0.8",
    ),
    assumed(
        "planned_rapid_reaction", 8000.0, 1000.0, 20000.0, "persons",
        "rapid reaction troops planned at intensity 1 in a crisis without places",
        "judgement: somewhat less than half of the 17,000 to 20,000 nominally assigned to the force",
    ),
    assumed(
        "planned_collective_defence", 30000.0, 5000.0, 150000.0, "persons",
        "troops for collective defence at intensity 1, and the planning maximum",
        "judgement: a corps; the collective force of 1993 in Tajikistan had about 25,000",
    ),
    assumed(
        "planned_odds", 2.0, 1.0, 6.0, "factor",
        "planned defence of a place, relative to even assault odds; at 2, one assault in five succeeds",
        "judgement: an assault that fails four times in five is rarely attempted (`assault_dare`)",
    ),
    assumed(
        "planned_between", 0.25, 0.05, 1.0, "share", "peacekeepers between two armies, as a share of both sides' personnel",
        "Abkhazia, 1994: 2,000 to 3,000 between some 11,000",
    ),
    assumed("planned_battalion", 300.0, 0.0, 1000.0, "persons", "troops left at every place that is not the most exposed"),
    assumed("planned_relief_share", 0.15, 0.02, 0.5, "share", "share of the rapid reaction plan required for disaster relief"),
    assumed(
        "ad_hoc_contingent", 0.05, 0.0, 0.2, "share", "share of the plan requested from a member that has assigned no units",
        "Kazakhstan, January 2022: Armenia 100, Kyrgyzstan 150, Tajikistan 200 of 2,000 to 2,500",
    ),
    assumed(
        "mobilisation_cost", 0.004, 0.0005, 0.02, "million USD/person", "cost of deploying and returning one soldier",
        "judgement: some 4,000 USD, airlift and supply",
    ),
    assumed(
        "organisation_budget", 6.0, 1.0, 20.0, "million USD/year", "yearly budget of an organisation that collects dues",
        "record: about 532 million rubles in 2024, from Armenia's share of 53.22 million",
    ),
    assumed(
        "rival_affinity", -0.4, -1.0, 0.0, "index", "affinity of leading powers at which alliances are rivals",
    ),
    assumed("ballot_rounding", 0.001, 0.0, 0.01, "share",
           "rounding tolerance for a majority or quorum, so that 0.667 counts as two thirds"),
    assumed("strength_of_recall", 0.1, 0.0, 0.5, "index", "pressure on a state from which a member recalls its envoy"),
    assumed("strength_of_travel_ban", 0.2, 0.0, 0.6, "index", "pressure of a travel ban on government officials"),
    assumed("strength_of_arms_ban", 0.3, 0.0, 0.8, "index", "pressure of an arms embargo"),
    assumed("strength_of_trade_ban", 0.6, 0.1, 1.0, "index", "pressure of a trade embargo"),
    assumed("settlement_months", 6.0, 0.0, 24.0, "months",
           "how long outstanding obligations bind a member beyond its notice period"),
    assumed(
        "boycott_months", 6.0, 1.0, 24.0, "months", "duration of a member's absence from sessions",
        "record: Belarus from June to October 2009",
    ),
    assumed("session_month_day", 15.0, 1.0, 28.0, "day of the month", "day of the yearly session within its month"),
)  # fmt: skip
