"""Layout of a scenario's material resources: lift, routes, stocks, supply lines, budgets and garrisons."""

from sim.rules.world.fields import UNIT, Table, flag, index, integer, real

MONEY = "million USD"

# Mutable state (World)

RESOURCES = Table(
    "resources",
    ("S",),
    "A state's lift, and the garrisons that it commands.",
    (
        real("lift", "units", "0..", "the state's pool of lift, such as convoys"),
        real("lift_used", "units", "0..", "lift assigned to supply lines and forces"),
        real("lift_free", "units", "0..", "lift that is not assigned"),
        real("lift_wanted", "units", "0..", "lift that all supply lines and forces would need"),
        real("lift_for_troops", "units", "0..", "lift that carries forces"),
        real("lift_reserved", "units", "0..", "lift that the state has ordered to be kept for forces"),
        real("lift_held", "units", "0..", "the part of the free lift that the reserve keeps from supply lines"),
        real("troops_commanded", "persons", "0..", "troops of the garrisons that the state commands"),
        real("most_back_pay", "months", "0..", "the longest back pay among the garrisons that the state commands"),
    ),
)

ROUTES = Table(
    "routes",
    ("routes",),
    "The current state of a route.",
    (real("days", "days", "1..3650", "the time that the route takes"), flag("is_open", "whether the route is open")),
)

STOCKS = Table(
    "stocks",
    ("stocks",),
    "A store, such as fuel, that is used up and refilled.",
    (
        real("amount", "", "0..", "what the stock holds, at most its capacity"),
        real("capacity", "", "0..", "the most that the stock can hold"),
        real("use", "", "0..", "how much of the stock is used in a month"),
        flag("is_empty", "whether it has run out and has not recovered since"),
    ),
)

SUPPLIES = Table(
    "supplies",
    ("supplies",),
    "The current state of a supply line.",
    (
        real("lift", "units", "0..", "lift promised to the supply line, before its route's factor"),
        real("served", "share", UNIT, "share of its assigned lift that the supply line gets"),
        flag("is_active", "whether its condition holds and its states exist"),
        flag("is_assignable", "whether its sender may reassign its lift today"),
        flag("is_manual", "whether a player has taken it over from the ministers"),
        real("extra", "units", "-1e12..1e12", "lift that its sender assigns beyond the promise; negative if some is withheld"),
        real("assigned", "units", "0..", "lift that its sender assigns to the supply line, before its route's factor"),
        real("promised", "units", "0..", "`lift` at the last review, by which a change of the promise is noticed"),
        real("shipped", "units", "0..", "lift that moved on the supply line, as the mean of the past 52 weeks"),
        integer("committed_until", "0..", "the day from which ministers may change the assignment again"),
        integer("ordered_until", "0..", "the day from which a player may change it again"),
    ),
)

SHIPMENTS = Table(
    "shipments",
    ("supplies", "52"),
    "The weeks of a supply line's past year, as a ring buffer.",
    (real("load", "units", "0..", "lift that moved in the week"),),
)

VOYAGES = Table(
    "voyages",
    ("voyage_forces", "voyage_states"),
    "The contingents that travel by a route, as rows of `contingents`.",
    (
        integer("deployment", "0..", "serial of the deployment; the row is stale if that has another"),
        index("origin", "the state from which it sets out"),
        index("route", "the route that last carried it; -1 for none"),
        real("troops", "persons", "0..", "troops that need lift"),
        real("waiting", "persons", "0..", "troops of a contingent that has not yet found lift"),
    ),
)

BUDGETS = Table(
    "budgets",
    ("budgets",),
    "The current state of a budget.",
    (
        real("balance", MONEY, "0..", "the budget's cash"),
        real("revenue", MONEY, "0..", "the budget's own monthly revenue"),
        real("spending", MONEY, "0..", "the budget's monthly spending on other things than garrisons and transfers"),
        real("income", MONEY, "0..", "the budget's monthly income at present"),
        real("outlays", MONEY, "0..", "the budget's monthly outlays at present"),
        real("funded", "share", UNIT, "share of the budget's outlays that was paid last month"),
        real("goodwill", "share", "-1..1", "what is added to each state's opinion of the organisation to give its support"),
        flag("may_withhold", "whether a state can withhold its contribution"),
        flag("may_hand_over", "whether the holder can hand a garrison to its host"),
    ),
)

BUDGET_SHARES = Table(
    "budget_shares",
    ("budgets", "S"),
    "What a state pays into a budget and receives from it.",
    (
        real("contribution", MONEY, "0..", "what the state owes the budget each month"),
        real("withheld", "share", UNIT, "share of its contribution that the state withholds"),
        real("transfer", MONEY, "0..", "what the budget owes the state each month"),
        real("step", MONEY, "0..", "by how much an order changes the transfer"),
        integer("transfer_fixed_until", "0..", "first day on which an order can change the transfer again"),
        integer("payment_fixed_until", "0..", "first day on which the state can withhold again; 0 if it has never ordered that"),
    ),
)

GARRISONS = Table(
    "garrisons",
    ("garrisons",),
    "Troops whose location, commander and payer can be different states.",
    (
        index("location", "the state in which it stands"),
        index("commander", "the state that it obeys"),
        index("payer", "the state that owes its pay"),
        real("troops", "persons", "0..", "the garrison's troops"),
        real("pay", MONEY, "0..", "its monthly pay"),
        real("patience", "months", "0..", "back pay, or pay from another state, after which it changes sides"),
        real("back_pay", "months", "0..", "pay that the garrison is owed"),
        real("paid_by_other", "months", "0..", "how long another state than its commander has paid it"),
        integer("rank", "0..", "its place in the order in which garrisons are paid, from 0"),
        real("establishment", "persons", "0..", "its troops on the first day"),
        integer("fixed_until", "0..", "first day on which it can be reduced again"),
        index("budget", "the budget that paid it on the first day; -1 for none"),
        real("deduction", MONEY, "0..", "what a state that takes command deducts from its contribution to that budget"),
        real("deducted", MONEY, "0..", "what its present commander has deducted"),
    ),
)

# Static definitions (Setting)

RESOURCE_COUNTS = Table(
    "resource_counts",
    ("1",),
    "How many rows of the tables of resources are real, as opposed to placeholders.",
    (
        flag("is_used", "whether the scenario has any of them, or any lift"),
        *(integer(name, "0..", f"rows of `{name}`") for name in ("routes", "stocks", "supplies", "budgets", "garrisons")),
    ),
)

ROUTE_DEFINITIONS = Table(
    "route_definitions",
    ("routes",),
    "The static attributes of a route.",
    (
        index("carrier", "the state at one end, whose lift serves the route"),
        real("lift_factor", "factor", "0..", "multiplier of the lift that a load needs"),
        real("carries", "persons", "0..", "troops that a unit of lift carries and keeps supplied"),
        integer("condition", "0..", "first instruction of the condition for being open; 0 for none"),
    ),
)

ROUTE_STATES = Table(
    "route_states",
    ("routes", "S"),
    "The part that a state plays in a route.",
    (flag("is_end", "whether the route links it with the carrier"), flag("is_passed", "whether it controls a passage")),
)

STOCK_DEFINITIONS = Table("stock_definitions", ("stocks",), "The static attributes of a stock.", (index("owner", "its owner"),))

SUPPLY_DEFINITIONS = Table(
    "supply_definitions",
    ("supplies",),
    "The static attributes of a supply line.",
    (
        index("sender", "the state whose lift it uses"),
        index("receiver", "the state at the other end; -1 if it needs no route"),
        index("stock", "the stock that it fills; -1 for none"),
        real("delivers", "", "0..", "what a unit of lift delivers in a month"),
        integer("condition", "0..", "first instruction of the condition for being active; 0 for none"),
        integer("assignable", "0..", "first instruction of the condition under which it can be reassigned; 0 for never"),
        real("resentment", "index", UNIT, "the receiver's monthly grievance for each unit of lift withheld"),
    ),
)

BUDGET_DEFINITIONS = Table(
    "budget_definitions",
    ("budgets",),
    "The static attributes of a budget.",
    (
        index("payer", "the state that holds it"),
        index("organisation", "only its members pay and receive; -1 for any state"),
        integer("goodwill", "0..", "first instruction of the expression for its goodwill; 0 for none"),
        integer("may_withhold", "0..", "first instruction of the condition for withholding; 0 for none"),
        integer("may_hand_over", "0..", "first instruction of the condition for handing over a garrison; 0 for none"),
    ),
)

WORLD_TABLES = (RESOURCES, ROUTES, STOCKS, SUPPLIES, SHIPMENTS, VOYAGES, BUDGETS, BUDGET_SHARES, GARRISONS)
SETTING_TABLES = (RESOURCE_COUNTS, ROUTE_DEFINITIONS, ROUTE_STATES, STOCK_DEFINITIONS, SUPPLY_DEFINITIONS, BUDGET_DEFINITIONS)
