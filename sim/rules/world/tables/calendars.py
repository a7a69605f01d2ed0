"""Layout of a scenario's calendar: its steps, asks and motions, and what it has done to the state that follows it."""

from sim.rules.vocab import calendars
from sim.rules.world.fields import UNIT, Table, day, flag, identity, index, integer, real
from sim.rules.world.tables.polity import MOST_RIDERS

POINTS = "0..100"

CALENDAR = Table(
    "calendar",
    ("1",),
    "The progress of the scenario's calendar.",
    (
        integer("stage", "0..4", "`calendars.STAGES`"),
        index("state", "the state that follows it"),
        day("due", "next day on which it has something to do"),
        integer("next_step", "0..", "the first of `calendar_steps` that has not begun"),
        integer("pending", "0..", "serial of its open decision; 0 for none"),
        index("defender", "the member that defends its veto at summits"),
        index("courted", "the member to which the rival goes after the open visit or telephone call"),
        index("plot", "the motion against the plot that the rival has announced"),
        real("plot_effort", "logit", "0..", "the rival's effort in that plot, which is fixed when the summit opens"),
        flag("has_flown", "whether the state has visited the outside power in this act"),
        flag("is_rebuffed", "whether it has paid for a rejected ruling"),
        real("chance", "share", UNIT, "the chance of allied troops on the morning of the crisis"),
        index("chapter", "the chapter whose appeal is open"),
        index("tour", "the chapter in which the brigade left, while it is away"),
        real("wear", "share", UNIT, "the share of the brigade that is unfit"),
        integer("announced", "0..", "the row of `crisis_definitions` that is coming, or has come"),
        integer("act", "0..", "in a campaign, the act, counted from 0"),
        index("tabled", "in a campaign, the step that is chosen at the open summit"),
        integer("motion", "0..", "the serial of the motion on that step until it is counted; otherwise 0"),
    ),
)

ACTS = Table(
    "acts",
    ("acts",),
    "The acts of a campaign.",
    (
        index("crisis", "its row of `crisis_definitions`, once that is announced"),
        real("kept", "points", POINTS, "the security that this crisis left"),
    ),
)

PLATE_STEPS = Table(
    "plate_steps",
    ("plate_steps",),
    "The steps of a campaign's plates.",
    (flag("in_force", "whether the charter has it"),),
)

FIRST_CLAUSES = Table(
    "first_clauses",
    ("plate_steps", str(1 + MOST_RIDERS)),
    "The charter on a campaign's first day.",
    (real("value", "", "", "the value of the clause in the same place of `step_clauses`"),),
)

KNOWN_RISKS = Table(
    "known_risks",
    (str(2 + calendars.MOST_STEPS),),
    "The crises that a campaign has announced to the members. The first row without a case ends the list.",
    (
        integer("legal_case", "0..13", "its case (`law.CASES`, counted from 1); 0 for an unused row"),
        index("event", "the event that will open it"),
        index("target", "the member that it will strike"),
        index("foe", "the state that will attack"),
    ),
)

CHAPTERS = Table(
    "chapters",
    ("appeals",),
    "The terms of each ally's appeal, which are dealt when it begins, and what came of it.",
    (
        index("objector", "the member that wants the troops stopped"),
        real("bill", "points", "", "office that sending the brigade costs; negative if the cause is popular"),
        flag("is_long", "whether the brigade must stay on"),
        flag("is_pledged", "whether the brigade was pledged beforehand"),
        integer("choice", "0..5", "the state's position (`kinds.CHOICES`)"),
        real("sent", "persons", "0..", "the troops that it sent"),
        real("earned", "index", "0..3", "the favour that they earned"),
        flag("is_forfeited", "whether they left early"),
        real("dead_before", "persons", "0..", "the state's `soldiers_lost` when they left"),
        real("casualties", "persons", "0..", "their losses"),
        real("ground_lost", "share", UNIT, "the share of the contested ground that the appellant lost"),
    ),
)

ASKS = Table(
    "asks",
    ("asks",),
    "What has become of each ask.",
    (
        integer("status", f"0..{len(calendars.ASK_STATUSES) - 1}", "`calendars.ASK_STATUSES`"),
        integer("since", "0..", "day on which it got that status; 0 while unseen", "day"),
        flag("is_outbid", "whether it was pledged while the rival courted its holder, which raises its bill"),
        real("won", "logit", "0..10", "the stance that pledging it won"),
    ),
)

SUMMIT_MOTIONS = Table(
    "summit_motions",
    (str(calendars.MOST_MOTIONS),),
    "What has become of each motion.",
    (
        flag("passed", "whether a summit adopted it"),
        flag("is_on_agenda", "whether it can be tabled at the next summit"),
        integer("dealings", "0..", "how often it has been put on an agenda"),
    ),
)

OUTCOMES = Table(
    "outcomes",
    ("S",),
    "The gauges of a calendar or of a what-if's fight, which are 0 elsewhere, and a calendar's notes on each member.",
    (
        real("security", "points", POINTS, "in a calendar or a what-if, how little land and life the state has lost in fights"),
        real("office", "points", POINTS, "in a calendar or a what-if, the government's political capital"),
        real("independence", "points", POINTS, "in a calendar or a what-if, how little sovereignty the state has signed away"),
        real("troops_away", "share", "0..0.9", "in a calendar, the share of its defenders that serve elsewhere"),
        real("change_of_mind", "logit", "", "how its stance on the calendar's state moved in the last night"),
        flag("has_spoken", "whether the calendar's state has telephoned it in the last night"),
        flag("has_heard_rival", "whether the rival has telephoned it in the last night"),
        real("saved_stance", "logit", "", "its stance on the calendar's state, while a move is being weighed"),
        real("saved_debt", "index", "-3..3", "the favours that it owes that state, likewise"),
        real("cost_of_war", "points", POINTS, "in a what-if, the office that the course of the fight has cost it so far"),
        real("tokens", "", "0..12", "in a campaign, its tokens at home; those that an effect moves are back when the act ends"),
        flag("was_ally", "whether it was an ally when the campaign opened"),
        real("assent", "share", UNIT, "the chance of its yes to the step that a campaign's summit weighed last"),
        integer("demand", "0..2", "what it wants for that yes (`calendars.DEMANDS`)"),
        flag("is_paid", "whether it gets that if the step passes"),
    ),
)

CALENDAR_PLAN = Table(
    "calendar_plan",
    ("1",),
    "The fixed facts of the calendar.",
    (
        index("rival", "the rival, if it is a state"),
        index("outsider", "the outside power that can be visited"),
        integer("measure", "0..15", "the troops that the state will ask for (`kinds.INSTRUMENTS`)"),
        real("office", "points", POINTS, "initial office"),
        real("independence", "points", POINTS, "initial independence"),
        index("brigade", "the unit that answers appeals; -1 in a calendar of summits"),
        real("brigade_men", "persons", "0..", "its full strength"),
        real("brigade_share", "share", UNIT, "its share of the defenders"),
        real("tour_wear", "share", UNIT, "the share of it that a tour wears out"),
        integer("on_leaving", "0..", "first instruction of the effects of its leaving; 0 for none"),
        integer("on_return", "0..", "the same for its return"),
        integer("on_rest", "0..", "the same for its rest"),
        integer("tokens", "0..12", "a campaign's tokens; 0 in any other calendar"),
        real("token_share", "share", UNIT, "each token's share of the defenders"),
    ),
)

CRISIS_DEFINITIONS = Table(
    "crisis_definitions",
    ("announced_crises",),
    "The crisis that ends the calendar or, in a campaign, the pools of all acts in order.",
    (
        index("event", "the event that opens it"),
        day("day", "its first day"),
        day("last_day", "day on which it is counted if the fighting goes on"),
        integer("act", "0..", "its act, counted from 0"),
    ),
)

STEP_DEFINITIONS = Table(
    "step_definitions",
    ("plate_steps",),
    "The steps of a campaign's plates, plate by plate.",
    (
        index("needs", "the step on which it rests"),
        integer("ties", "0..1", "the tokens that it ties while it is in force"),
        integer("clauses", f"0..{1 + MOST_RIDERS}", "how many of its `step_clauses` are used"),
    ),
)

STEP_CLAUSES = Table(
    "step_clauses",
    ("plate_steps", str(1 + MOST_RIDERS)),
    "What each step writes into the charter.",
    (integer("clause", "0..", "the clause's number (`sim.rules.world.law`)"), real("value", "", "", "its new value")),
)

CALENDAR_STEPS = Table(
    "calendar_steps",
    ("calendar_steps",),
    "The steps of the calendar in order. A crisis is the last. A campaign skips those that it has not drawn.",
    (
        day("day", "its day"),
        integer("kind", f"0..{len(calendars.STEPS) - 1}", "`calendars.STEPS`"),
        integer("subject", "0..", "the ask of a call; the day of an act's last visit; the number of a chapter or crisis"),
        integer("when", "0..", "first instruction of a call's condition; 0 for none"),
    ),
)

APPEAL_DEFINITIONS = Table(
    "appeal_definitions",
    ("appeals",),
    "The allies' appeals.",
    (
        index("event", "the event that opens the crisis"),
        index("host", "the member that appeals"),
        day("last_day", "day on which a truce ends the crisis if it goes on"),
        integer("objectors", f"0..{calendars.MOST_TERMS}", "how many of its `appeal_terms` have an objector"),
        integer("bills", f"0..{calendars.MOST_TERMS}", "how many have a bill"),
        integer("tours", f"0..{calendars.MOST_TERMS}", "how many have a tour"),
    ),
)

APPEAL_TERMS = Table(
    "appeal_terms",
    ("appeals", str(calendars.MOST_TERMS)),
    "The lists from which an appeal's terms are dealt. Each column is drawn separately.",
    (
        index("objector", "a member that may object"),
        real("bill", "points", "", "office that sending may cost"),
        flag("is_long", "whether the tour is long"),
    ),
)

ASK_DEFINITIONS = Table(
    "ask_definitions",
    ("asks",),
    "The asks of the calendar.",
    (
        identity("number", "stable hash of its id"),
        index("holder", "the member that asks"),
        identity("thing", "stable hash of what is asked for, which can be delivered to one member only"),
        real("office", "points", POINTS, "office that keeping it costs"),
        real("independence", "points", POINTS, "independence that keeping it costs"),
        real("troops", "share", UNIT, "share of the defenders that keeping it sends away"),
        index("offends", "the member whose red line keeping it crosses"),
        integer("effects", "0..", "first instruction of the further effects of keeping it; 0 for none"),
        integer("when", "0..", "first instruction of the condition under which it is shown; 0 for none"),
        integer("last_call", "0..", "the last day on which it can be called", "day"),
    ),
)

MOTION_DEFINITIONS = Table(
    "motion_definitions",
    (str(calendars.MOST_MOTIONS),),
    "The motions that can be tabled at the calendar's summits.",
    (
        flag("is_used", "whether the calendar has this motion"),
        real("ease", "logit", "", "what it adds to every vote on it"),
        real("stance", "logit", "", "what it adds to every member's stance"),
        integer("dissent", "0..2", "the charter's `dissent` after it; 0 if it leaves that alone"),
        real("weakens_rival", "share", UNIT, "the share of its effort that the rival loses"),
        real("strengthens_phone", "share", UNIT, "the share that it adds to the effect of a telephone call"),
        real("office", "points", POINTS, "office that its adoption costs"),
        real("independence", "points", POINTS, "independence that its adoption costs"),
        real("troops", "share", UNIT, "share of the defenders that its adoption sends away"),
        flag("has_plot", "whether it stops a plot of the rival"),
        integer("acts", "0..15", "bit i is set if it can be on the agenda of act i, counted from 0"),
        identity("number", "stable hash of its id"),
    ),
)

MOTION_INTERESTS = Table(
    "motion_interests",
    (str(calendars.MOST_MOTIONS), "S"),
    "What each motion means to each member.",
    (
        real("interest", "logit", "", "what it adds to the member's vote on the motion and, if that passes, to its stance"),
        flag("is_target", "whether the plot that the motion stops is aimed at the member"),
    ),
)

ALLY_DEFINITIONS = Table(
    "ally_definitions",
    ("S",),
    "The members as the calendar's state finds them.",
    (
        real("lean", "logit", "", "its mean stance when the calendar opens"),
        index("sways", "the member that listens to it"),
        flag("has_phone", "whether it can be telephoned in the last night"),
        real("office", "points", POINTS, "office that its price in that night costs"),
        real("independence", "points", POINTS, "independence that its price costs"),
        real("troops", "share", UNIT, "share of the defenders that its price sends away"),
    ),
)

WORLD_TABLES = (CALENDAR, ASKS, SUMMIT_MOTIONS, OUTCOMES, CHAPTERS, ACTS, PLATE_STEPS, FIRST_CLAUSES, KNOWN_RISKS)
SETTING_TABLES = (
    CALENDAR_PLAN, CALENDAR_STEPS, ASK_DEFINITIONS, MOTION_DEFINITIONS, MOTION_INTERESTS, ALLY_DEFINITIONS, APPEAL_DEFINITIONS,
    APPEAL_TERMS, CRISIS_DEFINITIONS, STEP_DEFINITIONS, STEP_CLAUSES,
)  # fmt: skip
