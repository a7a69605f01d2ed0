"""Vocabulary of theatres (crises fought over map locations): aims, outcomes, sides, locations and tasks.

Numbers are stored in world states and saves, so append and never reorder.
"""

OUTCOMES = ("running", "held", "settled", "frozen_line", "territory_lost", "government_fallen")
"""How a theatre ends.

- held: the challenger gives up.
- settled: talks end it, or both sides withdraw.
- frozen_line: fighting stops at the current positions.
- territory_lost: the holder cedes territory.
- government_fallen: the holder loses power.
"""
RUNNING, HELD_OUT, SETTLED, FROZEN_LINE, TERRITORY_LOST, GOVERNMENT_FALLEN = range(6)
LOST_OUTCOMES = (FROZEN_LINE, TERRITORY_LOST, GOVERNMENT_FALLEN)
"""The outcomes in which the target has lost land or its government."""

AIMS = ("none", "raid", "clash", "land", "power", "protest")
"""What the challenger wants.

- raid: to strike and leave.
- clash: to prevail in a border incident and then withdraw.
- land: to retain captured territory.
- power: to take over the government.
- protest: concessions, or the fall of the government.
"""
NO_AIM, RAID, CLASH, LAND, POWER, PROTEST = range(6)

GROUP_CAUSE = 0.8
"""The resolve of an armed group for which the scenario gives none."""
BY_KIND = -1.0
"""Placeholder for the level of fire, meaning that it follows from the kind and intensity of the crisis."""

STATUSES = ("lost", "contested", "held")
"""The status of a location, from the holder's point of view."""
LOST, CONTESTED, HELD = range(3)

SIDES = ("holder", "challenger", "between")
HOLDER, CHALLENGER, BETWEEN = range(3)
BOTH_OFFER = 3
"""A theatre's `offer`, which has one bit for each side, when both want talks. These then succeed."""

PLACE_KINDS = (
    "none", "capital", "city", "town", "villages", "airport", "port", "crossing", "corridor", "pass", "valley", "dam", "bridge",
    "road", "depot", "pipeline", "television", "government_quarter", "water_intake", "barracks",
)  # fmt: skip
(
    NO_PLACE, CAPITAL, CITY, TOWN, VILLAGES, AIRPORT, PORT, CROSSING, CORRIDOR, PASS, VALLEY, DAM, BRIDGE,
    ROAD, DEPOT, PIPELINE, TELEVISION, GOVERNMENT_QUARTER, WATER_INTAKE, BARRACKS,
) = range(20)  # fmt: skip

USES = ("none", "gate", "landing")
"""gate: the challenger's recruits and supplies pass through it. landing: allied troops (guests) arrive there."""
NO_USE, GATE, LANDING = range(3)

FORMATION_TASKS = ("rest", "guard", "patrol", "separate", "assault", "evacuate", "relief", "train")
REST, GUARD, PATROL, SEPARATE, ASSAULT, EVACUATE, RELIEF, TRAIN = range(8)

COMMANDS = (
    "none", "rest", "guard", "patrol", "separate", "assault", "evacuate", "relief", "train", "reinforce", "withdraw", "extend",
    "talks", "assign", "recall", "lead", "staff", "stand", "fight_forward", "fall_back",
)  # fmt: skip
"""The orders available in a theatre.

- `rest` to `train`: a task for a formation at a location.
- `reinforce`: commit reserves.
- `withdraw`, `extend`: end or prolong a deployment.
- `talks`: offer negotiations.
- `assign`, `recall`: send a brigade from the barracks to a location, or withdraw one's own formation.
- `lead`, `staff`: the government takes command itself, or leaves it to its General Staff.
- `stand`: the staff drops its plan. All formations stay (value 0), or guard the location with index value - 1.
- `fight_forward`, `fall_back`: the holder's plan on a front. The order `staff` leaves the choice to the staff again.
"""
FIRST_TASK, LAST_TASK = 1, 8
REINFORCE, WITHDRAW, EXTEND, TALKS, ASSIGN, RECALL, LEAD, STAFF, STAND, ORDER_FORWARD, ORDER_FALL_BACK = range(9, 20)
PLANS = ("none", "fight_forward", "fall_back")
"""The holder's plans on a front (`sim.rules.fights.front.staff`)."""
NO_PLAN, FORWARD, FALL_BACK = range(3)
ORDERS_STAND = 3
"""Turns for which a player's order to a formation lasts before automatic command resumes."""
FREE_COMMANDS = 2
"""Orders per turn that cost no influence."""
PACKED = 10
"""An order's value encodes its target as `PACKED * formation + location`."""

TROOPS = ("crowd", "police", "militia", "conscripts", "regulars", "modern")
SKILLS = (0.04, 0.3, 0.5, 0.7, 1.0, 1.5)
"""Combat value of one person for each of `TROOPS`; 1 is a trained regular with artillery."""

BRIGADES = 9
"""End of the formation rows available to new brigades. They share the guests' rows, except for the last."""

PLACES, FORMATIONS = 5, 10
"""Number of locations and of formations in a theatre."""
FIRST = (0, 3, 6, 10)
"""The first formation index of the holder, the challenger and the guests, followed by the end index."""
EACH_SIDE = 3
"""Number of formations of the holder and of the challenger."""
DAILY, WEEKLY = 6, 12
"""Turns before `DAILY` last a day, those before `WEEKLY` a week, and later ones four weeks."""
LONG_TURN = 28
"""Length in days of a late turn. Rates given "in 28 days" refer to it."""

MARCH = 200.0
"""Daily road march in km, as field manuals plan for a motorised column."""
KM_A_DEGREE = 111.2
"""Kilometres per degree of latitude."""

LAYOUTS = 5
RISING_SCENES = 6
"""The rows of `grounds` after a state's own layouts, among which the day chooses the scene of a generated rising."""
RISING_LAYOUT = 3
LAYOUT_OF = (0, 0, 1, 2, 3, 3, 0, 0, 0, 4, 3)
"""The default layout of locations for each of `kinds.CRISIS_KINDS`: 0 war, 1 border, 2 streets, 3 uprising, 4 coup."""
THOUSANDTHS = 1000.0
"""The scale on which an event stores odds as a whole number."""

COURSES = ("holds", "presses", "offers", "yields")
"""What a side chooses in a round. It fights on, attacks at any odds, would stop on the line, or gives up all."""
HOLDS, PRESSES, OFFERS, YIELDS = range(4)
WAR_REASONS = ("none", "to_win", "to_hold", "has_aim", "poor_odds", "too_costly")
"""Why it does so."""
TO_WIN, TO_HOLD, HAS_AIM, POOR_ODDS, TOO_COSTLY = range(1, 6)
WAVE_RANGE = 3.0
"""The ratio of the most to the fewest troops that a defender expects in a wave that it sees gathering."""
