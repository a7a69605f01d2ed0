"""Layout of a run's output tables: yearly statistics, rulings with their votes, and the event log."""

from sim.rules.vocab.events import EVENT_KINDS
from sim.rules.world.fields import UNIT, Table, day, index, integer, real
from sim.rules.world.tables.polity import VOTES

YEARS = Table(
    "years",
    ("Y",),
    "Statistics of the organisation in focus, one row per year.",
    (
        integer("year", "0..", "the year"),
        integer("crises", "0..", "crises that hit members", "count"),
        integer("appeals", "0..", "crises put before the council that received a response", "count"),
        integer("granted_words", "0..", "appeals answered by a statement, mediation or award", "count"),
        integer("granted_mission", "0..", "appeals answered by a mission", "count"),
        integer("granted_aid", "0..", "appeals answered by material aid", "count"),
        integer("granted_force", "0..", "appeals answered by troops", "count"),
        integer("refused", "0..", "appeals that brought no more than consultation", "count"),
        integer("deployments", "0..", "forces deployed", "count"),
        real("troops_peak", "persons", "0..", "most troops that had arrived with the forces out at one time"),
        real("deployment_days", "days", "0..", "days deployed until the order to withdraw, summed over forces"),
        real("credibility", "index", UNIT, "credibility on 31 December"),
        real("cohesion", "index", UNIT, "cohesion on 31 December"),
        real("interoperability", "index", UNIT, "interoperability on 31 December"),
        integer("members", "0..", "members on 31 December", "count"),
        real("drugs_seized", "tonnes", "0..", "seizures by the standing operation"),
        real("unit_cost", "million USD", "0..", "cost of keeping the assigned units"),
        real("deployment_cost", "million USD", "0..", "cost of its forces in the field, and of a patron's own help to a member"),
        integer("members_lost", "0..", "members that left, were suspended or were expelled", "count"),
    ),
)

YEAR_SEATS = Table(
    "year_seats",
    ("Y", "S"),
    "The membership of each state in the organisation in focus at the end of each year.",
    (
        integer("status", "0..11", "`kinds.SEAT_STATUSES`"),
        real("opinion", "share", UNIT, "domestic support"),
        real("grievance", "index", UNIT, "disappointment"),
        real("stability", "index", UNIT, "stability of the state"),
    ),
)

RULINGS = Table(
    "rulings",
    ("N",),
    "The log of council decisions: a ring buffer that the caller drains.",
    (
        integer("serial", "1..", "serial of the proposal"),
        day("day", "day of the ruling"),
        index("organisation", "the organisation whose council ruled"),
        integer("matter", "0..9", "`kinds.MATTERS`"),
        index("event", "scripted event behind it"),
        integer("crisis_kind", "0..10", "`kinds.CRISIS_KINDS`"),
        index("target", "the state concerned"),
        index("aggressor", "the aggressor named"),
        integer("sought", "0..15", "the instrument first asked for"),
        integer("instrument", "0..15", "the rung put to the vote"),
        integer("verdict", "0..8", "`kinds.VERDICTS`"),
        integer("reason", "0..", "why the motion is inadmissible; 0 if it is admissible"),
        integer("article", "0..", "the article that decided"),
        integer("yes", "0..", "votes in favour"),
        integer("no", "0..", "votes against"),
        integer("abstain", "0..", "abstentions"),
        integer("absent", "0..", "absent"),
        integer("barred", "0..", "members without a vote"),
        integer("attempt", "0..", "number of earlier votes on this rung"),
        integer("last", "0..1", "1 when the ladder ends here: this is the final response to the appeal"),
        integer("crisis", "0..", "serial of the crisis"),
        day("asked_on", "day on which the motion was tabled"),
        index("subject", "what the motion is about: the status of a member, a clause, a base, a state"),
        real("value", "", "", "the new text of a clause, or how far a statement falls short"),
        integer("business", "0..6", "its kind, if it is routine business or a renewal (`deals.BUSINESS`)"),
        integer("claim", "0..13", "in a ruling, the case that the crisis is claimed to be (`law.CASES`, from 1); otherwise 0"),
        integer("riders", "0..", "how many further clauses an amendment changes"),
        integer("holdout", "0..", "1 + the member for whose vote the request was reduced; 0 for none"),
    ),
)

RULING_VOTES = Table("ruling_votes", ("N", "S"), "The votes of a ruling with their reasons.", VOTES.fields)

CHRONICLE = Table(
    "chronicle",
    ("R",),
    "The chronicle: a ring buffer of events that the caller drains.",
    (
        integer("serial", "1..", "number of the event"),
        day("day", "when"),
        integer("kind", f"0..{len(EVENT_KINDS) - 1}", "`kinds.EVENT_KINDS`"),
        index("who", "the state that acts or is affected"),
        index("whom", "the other state"),
        index("organisation", "the organisation concerned"),
        integer("subject", "0..", "serial of the crisis, proposal or deployment, or the index of a base or event"),
        integer("detail", "", "a detail specific to the event kind: instrument, choice, reason or status"),
        real("value", "", "", "an amount: troops, support, intensity"),
        integer("crisis", "0..", "serial of the crisis that it is about, or that its motion, force or deal serves; 0 for none"),
        integer("motion", "0..", "for a deal on a vote, serial of the motion; otherwise 0"),
        index("event", "for the opening of a crisis or the mobilisation of a force, the scripted event of the crisis"),
    ),
)
