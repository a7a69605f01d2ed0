"""Legal vocabulary: the cases, the matters voted on, members' duties, and how compiled code cites them.

Code refers to *legal functions*, never to articles. Each organisation maps functions to its own dated articles under `articles`
(`sim.scenario.models.name_index`). A function's number is its position in `FUNCTIONS`, counted from 1. Numbers are stored in
world states and saves, so append and never reorder.
"""

from sim.rules.compiler import rule

CASES = (
    "attack", "border", "quarrel", "meddling", "revolt", "terror", "trafficking", "disaster", "pressure", "abroad", "coup",
    "atrocities", "breach",
)  # fmt: skip
"""The legal classification of a crisis.

- attack: an outside state attacks a member on its territory.
- border: the same, on a border that was never agreed.
- quarrel: one member attacks another.
- meddling: internal violence with foreign involvement.
- revolt: internal unrest or insurgency.
- abroad: troops would be deployed outside member territory, whatever the cause.
- coup, atrocities, breach (of the charter): acts of a member's own government.
"""

POWERS = (*CASES, "otherwise")
"""The cases for which a charter lists permitted measures. `otherwise` covers any other harm to a member."""
OTHERWISE = len(POWERS)

DUTIES = (
    "use_of_force", "aid", "statement", "sanctions", "accession", "suspension", "amendment", "procedure", "recognition",
    "foreign_base", "votes", "peace", "other_alliances", "consultation", "request", "consent", "mandate", "ladder", "term",
    "exit", "ratification", "arrears", "friends", "chair", "secretary", "session", "budget",
)  # fmt: skip
"""The matters voted on, and the other subjects that a charter regulates."""

FUNCTIONS = (*CASES, *DUTIES)
NO_FUNCTION = 0
(
    ATTACK, BORDER, QUARREL, MEDDLING, REVOLT, TERROR, TRAFFICKING, DISASTER, PRESSURE, ABROAD, COUP, ATROCITIES, BREACH,
    USE_OF_FORCE, AID, STATEMENT, SANCTIONS, ACCESSION, SUSPENSION, AMENDMENT, PROCEDURE, RECOGNITION, FOREIGN_BASE,
    VOTES, PEACE,
    OTHER_ALLIANCES, CONSULTATION, REQUEST, CONSENT, MANDATE, LADDER, TERM, EXIT, RATIFICATION, ARREARS, FRIENDS, CHAIR,
    SECRETARY, SESSION, BUDGET,
) = range(1, len(FUNCTIONS) + 1)  # fmt: skip

OF_MATTER = (
    USE_OF_FORCE, AID, STATEMENT, ACCESSION, AMENDMENT, PROCEDURE, RECOGNITION, FOREIGN_BASE, SANCTIONS, SUSPENSION,
)  # fmt: skip
"""The legal function of each matter on which a council votes (`kinds.MATTERS`)."""

BROADER = {
    **dict.fromkeys(DUTIES[: DUTIES.index("votes")], "votes"),
    **dict.fromkeys(("border", "meddling", "revolt", "trafficking", "disaster", "pressure", "request"), "attack"),
    "terror": "revolt",
    "suspension": "breach",
    "breach": "votes",
    "quarrel": "peace",
    "consent": "abroad",
    "mandate": "abroad",
}
"""The broader function whose article is cited when an organisation names none for a function."""

NEEDS = ("request", "consent", "mandate")
"""Possible preconditions of help beyond a statement: the state's request, its consent to troops, the arbiter's mandate."""
NEEDS_REQUEST, NEEDS_CONSENT, NEEDS_MANDATE, NEEDS_AS_USUAL = 1, 2, 4, 8
"""`NEEDS` as bits. The last selects the charter's general preconditions."""

WIDER = {"border": "attack", "meddling": "attack", "terror": "revolt"}
"""The case whose powers apply when a charter does not mention a case."""
WIDER_CASE = tuple(0 if name not in WIDER else POWERS.index(WIDER[name]) + 1 for name in ("", *POWERS))

GRAVER = {"border": "attack", "revolt": "meddling", "terror": "meddling"}
"""The cases that a charter can make contestable, each with the case that a council may rule it to be."""
GRAVER_CASE = tuple(CASES.index(GRAVER[name]) + 1 if name in GRAVER else 0 for name in ("", *CASES))
RULINGS = ("none", "upheld", "rejected")
"""What a council has ruled on the claim that a crisis is the graver case."""
UNRULED, UPHELD, REJECTED = range(3)

AS_LISTED = -1.0
"""The men or the readiness of a rapid reaction force whose charter leaves them to its units."""
AT_OWNERS, AT_HOMES = -1, -2
"""The station of a force whose units stand in their owners' countries, and of one whose charter leaves that to its units."""

ELSEWHERE = 64
"""Multiplier used by `under_law_of`; greater than the number of legal functions."""


@rule
def under_law_of(organisation, function):
    """Encode a legal function of another organisation, for example when its charter bars a member from joining this one."""
    return function + ELSEWHERE * (organisation + 1)
