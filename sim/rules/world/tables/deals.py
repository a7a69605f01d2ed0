"""Layout of deals between states, their promises, and the interests that governments bargain for."""

from sim.rules.vocab import deals
from sim.rules.world.fields import UNIT, Table, day, index, integer, real

TERM_SPAN = f"0..{len(deals.TERMS) - 1}"

DEALS = Table(
    "deals",
    (str(deals.DEAL_ROWS),),
    "An offer or a deal between two states. A finished one stays until its row is needed.",
    (
        integer("number", "0..", "number of the deal in this run, from 1; 0 for a free slot"),
        integer("stage", "0..4", "`deals.STAGES`"),
        index("giver", "the state that pays"),
        index("taker", "the state that is paid"),
        index("proposer", "the one of the two that proposed it"),
        index("organisation", "the organisation concerned"),
        real("money", "million USD", "0..", "what the giver spends at once"),
        day("opened", "day on which it was proposed"),
        integer("finished", "0..", "day on which it was refused or closed; 0 before that", "day"),
        integer("first_serial", "0..", "a promised later vote applies to motions from this serial on"),
        real("probability", "share", UNIT, "estimated probability that it is accepted"),
        *(real(f"motive_{name}", "logit", "", f"the motive {name} of the state that answers") for name in deals.MOTIVES),
    ),
)

PROMISES = Table(
    "promises",
    (str(deals.DEAL_ROWS), "2"),
    "One side of a deal: what the giver owes, then what the taker owes.",
    (
        integer("term", TERM_SPAN, "`deals.TERMS`"),
        index("debtor", "the state that owes it"),
        index("creditor", "the state to which it is owed"),
        integer("subject", "0..", "serial of the motion or deployment, number of the clause, or index of the base"),
        real("value", "", "", "the new value of the clause"),
        integer("status", "0..4", "`deals.STATUSES`"),
        day("due", "last day on which it binds"),
        real("compensated", "logit", "0..", "the debtor's reluctance that the payment made up for"),
        real("worth", "logit", "0..", "the worth of the deal's payment, which limits the promise's weight; 0 for no limit"),
    ),
)

DEALINGS = Table(
    "dealings",
    ("S",),
    "A state's record of bargaining in this run.",
    (
        integer("made", "0..", "deals that it has made", "count"),
        integer("kept", "0..", "promises that it has kept since the run or game began", "count"),
        integer("broken", "0..", "promises that it has broken since then", "count"),
        real("paid", "million USD", "0..", "money that it has spent on deals"),
        real("received", "million USD", "0..", "money and goods that it has received in deals"),
        integer("tabled_on", "0..", "day on which it last tabled routine business; 0 before that", "day"),
        integer("visits_full_on", "0..", "day on which its stock of visits is full again; 0 before its first visit", "day"),
    ),
)

INTERESTS = Table(
    "interests",
    ("S", str(deals.INTEREST_ROWS)),
    "What a government's goals make it want. The rows in use come first.",
    (
        integer("kind", TERM_SPAN, "`deals.TERMS`; 0 for a free slot"),
        integer("subject", "0..", "number of the clause, or index of the state or base"),
        real("value", "", "", "the value that the clause should have"),
        real("weight", "logit", "-20..20", "how much it matters; negative if the government is against it"),
    ),
)

WORLD_TABLES = (DEALS, PROMISES, DEALINGS, INTERESTS)
