"""The vocabulary of calendars (`sim.summits`). Numbers are stored in saves, so append and never reorder."""

STAGES = ("none", "waiting", "open", "crisis", "closed")
"""none: the scenario has no calendar. waiting: its first day has not come. crisis: the announced crisis has begun."""
NO_CALENDAR, WAITING, OPEN, IN_CRISIS, CLOSED = range(5)

STEPS = ("none", "act", "visit", "call", "summit", "crisis")
NO_STEP, ACT, VISIT, CALL, SUMMIT, CRISIS = range(6)

ASK_STATUSES = ("unseen", "offered", "owed", "kept", "broken", "taken", "withdrawn", "released")
"""taken: the rival has met it. withdrawn: its act ended without a pledge. released: its holder voted no at a summit."""
UNSEEN, OFFERED, OWED, KEPT, BROKEN, TAKEN, WITHDRAWN, RELEASED = range(8)

VISITS = ("stay", "abroad", "pledge")
"""The options of a visit. A pledge names the member as `whom`."""
STAY, ABROAD, PLEDGE = range(3)

CALLS = ("break", "keep")
BREAK, KEEP = range(2)

MOST_MOTIONS = 4
SUMMITS = ("nothing", *(f"motion_{number}" for number in range(1, MOST_MOTIONS + 1)))
"""The options of a summit: table nothing, or one of the calendar's motions."""
NOTHING = 0

OUTCOMES = ("security", "office", "independence")
"""What a calendar scores, each from 0 to `FULL`."""
FULL = 100.0
