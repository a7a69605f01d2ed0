"""Layout of the questions to a user's agents, and of answers that are given in advance.

Questions are recorded only in the look-ahead copy of a world (`sim.rules.engine.look_ahead`). In a real run these tables stay
zero, so agents that leave everything to the built-in judgement do not change its digest.
"""

from sim.rules.vocab import kinds, questions
from sim.rules.world.fields import UNIT, Table, index, integer, real
from sim.rules.world.tables.deals import DEALS, PROMISES
from sim.rules.world.tables.polity import VOTES

ROWS = str(questions.ROWS)
KIND = integer("kind", f"0..{len(kinds.DECISION_KINDS) - 1}", "`kinds.DECISION_KINDS`")
COPY = "question_"
"""Prefix of the tables that hold, for each question, a copy of a row of another table."""

CONSULTED = Table(
    "consulted",
    ("S",),
    "Which decisions of a state are recorded as questions.",
    (integer("kinds", "0..", "bit i is set for decision kind i"),),
)

INQUIRY = Table(
    "inquiry",
    ("1",),
    "The progress of recording a day's questions.",
    (
        integer("count", "0..", "questions that have arisen", "count"),
        integer("skipped", "0..", "how many of them are left out, so that later ones find a row", "count"),
        integer("current", f"0..{ROWS}", "1 + the row of the question that is being judged; 0 for none"),
    ),
)

QUESTIONS = Table(
    "questions",
    (ROWS,),
    "A decision that the built-in judgement has taken for a consulted state.",
    (
        KIND,
        index("state", "who decides"),
        integer("subject", "0..", "as in `decisions`; for an attack, 1 + the recorded event, or 0 without one"),
        index("whom", "the other state concerned"),
        index("organisation", "the organisation concerned"),
        integer("serial", "0..", "serial of its row in `decisions`; 0 if it has none"),
        integer("legal", "0..", "bit i is set when option i is available"),
        real("value", "", "", "an amount that goes with it (troops, money)"),
    ),
)

CHANCES = Table(
    "chances",
    (ROWS, str(questions.OPTIONS)),
    "The built-in probability of each option of a question. What remains belongs to the option that does nothing.",
    (real("probability", "share", UNIT, "probability of the option"),),
)

MOTIVES = Table(
    "motives",
    (ROWS, str(len(questions.MOTIVES))),
    "The built-in motives of a question (`questions.MOTIVES`).",
    (real("weight", "logit", "", "what the motive adds in favour of acting"),),
)

ADVANCE_ANSWERS = Table(
    "advance_answers",
    (str(questions.ANSWER_ROWS),),
    "An answer, given at the start of a day, to an occasion for an attack or an offer that arises during that day.",
    (
        integer("day", "0..", "the day on which it applies; 0 for an unused row", "day"),
        KIND,
        index("state", "who answers"),
        integer("subject", "0..", "as in `questions`"),
        index("whom", "the target, or the state that makes the offer"),
        integer("option", "0..3", "the chosen option"),
    ),
)

WORLD_TABLES = (
    CONSULTED,
    INQUIRY,
    QUESTIONS,
    CHANCES,
    MOTIVES,
    Table(COPY + "votes", (ROWS,), "The vote that a question is about, as the built-in judgement weighed it.", VOTES.fields),
    Table(COPY + "deals", (ROWS,), "The deal that a question is about.", DEALS.fields),
    Table(COPY + "promises", (ROWS, "2"), "Both sides of that deal.", PROMISES.fields),
    ADVANCE_ANSWERS,
)
