"""The vocabulary of a crisis that is fought over places: what is wanted, how it ends, who stands where and does what.

Numbers are written into worlds and saves: append, never reorder.
"""

OUTCOMES = ("running", "held", "settled", "frozen_line", "territory_lost", "government_fallen")
"""held: the challenger gives way; settled: talks end it, or both go home; frozen_line: it stops where the troops stand;
territory_lost: the holder gives up land; government_fallen: the holder gives up power."""
RUNNING, HELD_OUT, SETTLED, FROZEN_LINE, TERRITORY_LOST, GOVERNMENT_FALLEN = range(6)

AIMS = ("none", "raid", "clash", "land", "power", "protest")
"""raid: to strike and be gone; clash: to have the better of a border incident, then go home; land: to keep what is taken;
power: the government; protest: to be heard, or the government too."""
NO_AIM, RAID, CLASH, LAND, POWER, PROTEST = range(6)

BY_KIND = -1.0
"""In place of how far weapons are used: kind and intensity of the crisis decide."""

STATUSES = ("lost", "contested", "held")
"""Of a place, as its holder sees it."""
LOST, CONTESTED, HELD = range(3)

SIDES = ("holder", "challenger", "between")
HOLDER, CHALLENGER, BETWEEN = range(3)

PLACE_KINDS = (
    "none", "capital", "city", "town", "villages", "airport", "port", "crossing", "corridor", "pass", "valley", "dam", "bridge",
    "road", "depot", "pipeline", "television", "government_quarter", "water_intake", "barracks",
)  # fmt: skip
(
    NO_PLACE, CAPITAL, CITY, TOWN, VILLAGES, AIRPORT, PORT, CROSSING, CORRIDOR, PASS, VALLEY, DAM, BRIDGE,
    ROAD, DEPOT, PIPELINE, TELEVISION, GOVERNMENT_QUARTER, WATER_INTAKE, BARRACKS,
) = range(20)  # fmt: skip

USES = ("none", "gate", "landing")
"""gate: the challenger's recruits and supplies come through it; landing: guests land there."""
NO_USE, GATE, LANDING = range(3)

FORMATION_TASKS = ("rest", "guard", "patrol", "separate", "assault", "evacuate", "relief", "train")
REST, GUARD, PATROL, SEPARATE, ASSAULT, EVACUATE, RELIEF, TRAIN = range(8)

COMMANDS = (
    "none", "rest", "guard", "patrol", "separate", "assault", "evacuate", "relief", "train", "reinforce", "withdraw", "extend",
    "talks", "assign", "recall", "lead", "staff", "stand",
)  # fmt: skip
"""What may be ordered in a crisis: a task for a formation at a place; reserves; an end or a longer stay of troops; talks; a
brigade from the barracks to a place; a formation of one's own out of the fight. `lead`: a government takes command itself;
`staff`: it leaves the fight to its General Staff. `stand`: the staff drops its plan, and all stay, or go to guard
the place before the one that the order names (0 for none)."""
FIRST_TASK, LAST_TASK = 1, 8
REINFORCE, WITHDRAW, EXTEND, TALKS, ASSIGN, RECALL, LEAD, STAFF, STAND = range(9, 18)
ORDERS_STAND = 3
"""Turns for which a person's order to a formation stands before the computer's command takes over."""
FREE_COMMANDS = 2
"""Orders a turn that cost no influence."""
PACKED = 10
"""An order to a formation has it and its place in one number: so many times the formation, and the place."""

TROOPS = ("crowd", "police", "militia", "conscripts", "regulars", "modern")
SKILLS = (0.04, 0.3, 0.5, 0.7, 1.0, 1.5)
"""What one man is worth in a fight, by `TROOPS`: 1 is a trained regular with artillery."""

BRIGADES = 9
"""The end of the rows in which brigades from the barracks may stand, from those of guests on: the last is left to guests."""

PLACES, FORMATIONS = 5, 10
"""Places of a theatre, and formations in it."""
FIRST = (0, 3, 6, 10)
"""Where the formations of the holder, of the challenger and of guests begin, and the end."""
EACH_SIDE = 3
"""Formations of the holder, and of the challenger."""
DAILY, WEEKLY = 6, 12
"""Turns of a day, and those of a day or a week; later ones are four weeks long."""
LONG_TURN = 28
"""Days of a turn once a crisis has slowed down: what happens "in four weeks" is given for them."""

MARCH = 200.0
"""As far as armed men get in a day on roads (km): what field manuals plan for a motorised column."""
KM_A_DEGREE = 111.2
"""Along a meridian."""

LAYOUTS = 5
LAYOUT_OF = (0, 0, 1, 2, 3, 3, 0, 0, 0, 4, 3)
"""Which of the layouts of places each of `kinds.CRISIS_KINDS` has where its scenario names none: a war, a border, the streets, a
rising; the last is that of a coup."""
