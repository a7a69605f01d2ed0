"""The vocabulary of calendars (`sim.rules.calendars`). Numbers are stored in saves, so append and never reorder."""

STAGES = ("none", "waiting", "open", "crisis", "closed")
"""none: the scenario has no calendar. waiting: its first day has not come. crisis: the announced crisis has begun."""
NO_CALENDAR, WAITING, OPEN, IN_CRISIS, CLOSED = range(5)

STEPS = ("none", "act", "visit", "call", "summit", "crisis", "night", "phone", "chapter")
"""night: the members make up their minds on the eve of the crisis. phone: one telephone call in that night.
chapter: an ally appeals for troops."""
NO_STEP, ACT, VISIT, CALL, SUMMIT, CRISIS, NIGHT, PHONE, CHAPTER = range(9)

MOST_ACTS = 4
MOST_STEPS = 6
"""The most summits and appeals in one act of a campaign."""
MOST_TERMS = 8
"""The most objectors, bills or tours from which an appeal's are dealt."""

ASK_STATUSES = ("unseen", "offered", "owed", "kept", "broken", "taken", "withdrawn", "released")
"""taken: the rival has met it. withdrawn: its act ended without a pledge. released: its holder voted no at a summit."""
UNSEEN, OFFERED, OWED, KEPT, BROKEN, TAKEN, WITHDRAWN, RELEASED = range(8)

VISITS = ("stay", "abroad", "pledge", "recall", "pay")
"""The options of a visit. A pledge or a payment names the member as `whom`. Only a calendar of appeals has the last two."""
STAY, ABROAD, PLEDGE, RECALL, PAY = range(5)

CALLS = ("break", "keep")
BREAK, KEEP = range(2)

PHONES = ("wait", "dial")
"""The options of a telephone call in the last night. `dial` names the member as `whom`."""
WAIT, DIAL = range(2)
PHONE_CALLS = 2
"""The calls that a state can make in the last night. A choice of game design."""

RELATIONS = ("neutral", "friend", "betrayed")
"""What a member remembers. friend: the last pledge to it that fell due was kept, and its red line has not been crossed since.
betrayed: that pledge was broken."""
NEUTRAL, FRIEND, BETRAYED = range(3)

MOST_MOTIONS = 16
AGENDA = 3
"""The most motions on one summit's agenda."""
SUMMITS = ("nothing", *(f"motion_{number}" for number in range(1, MOST_MOTIONS + 1)), "call_vote", "pay_some", "pay_all")
"""The options of a summit: table nothing, or one of the calendar's motions. In a campaign those are the steps of its plates,
and a second decision says which opponents are paid: none, the firmer half, or all."""
NOTHING = 0
CALL_VOTE, PAY_SOME, PAY_ALL = range(MOST_MOTIONS + 1, MOST_MOTIONS + 4)

DEMANDS = ("none", "token", "vote")
"""What an opponent wants at a campaign's summit: a token, or the state's vote at its appeal later in the act."""
NO_DEMAND, TOKEN_WANTED, VOTE_WANTED = range(3)

OUTCOMES = ("security", "office", "independence")
"""What a calendar scores, each from 0 to `FULL`."""
FULL = 100.0
