"""A fight that ends while another war between the same two states goes on is one front of that war, and no peace."""

import numpy as np

from sim.narration.sentences import EventContext, Row
from sim.rules.vocab import kinds, theatre
from sim.rules.world.layout import World
from sim.utils.language.translation import translate

Wars = dict[int, frozenset[int]]
"""The two parties of each open war, by the serial of its crisis."""


def open_wars(world: World) -> Wars:
    """Return the wars between two states that are being fought."""
    crises = world.crises
    rows = crises[(crises["stage"] == kinds.CRISIS_OPEN) & (crises["kind"] == kinds.AGGRESSION) & (crises["aggressor"] >= 0)]
    return {int(row["serial"]): frozenset((int(row["target"]), int(row["aggressor"]))) for row in rows}


def follow_wars(wars: Wars, row: np.record) -> None:
    """Update the open wars with the next row of the chronicle."""
    if row["kind"] == kinds.E_CRISIS_OPENED and row["detail"] == kinds.AGGRESSION and row["whom"] >= 0:
        wars[int(row["subject"])] = frozenset((int(row["who"]), int(row["whom"])))
    elif row["kind"] in (kinds.E_OUTCOME, kinds.E_CRISIS_ENDED):
        wars.pop(int(row["subject"]), None)


def has_other_war(wars: Wars, row: np.record | Row) -> bool:
    """Return whether the two states of a row about one crisis are also fighting another of the `wars`."""
    return any(pair == {int(row.who), int(row.whom)} and serial != row.subject for serial, pair in wars.items())


def front_words(wars: Wars, context: EventContext) -> str:
    """Return the clause for the end of a fight that would read as peace although one of the `wars` goes on; otherwise ""."""
    row = context.row
    is_peace = row.kind == kinds.E_OUTCOME and row.detail in (theatre.HELD_OUT, theatre.SETTLED, theatre.FROZEN_LINE)
    if not is_peace or not has_other_war(wars, row):
        return ""
    who, whom = context.state(row.who), context.state(row.whom)
    return translate("one battle ends in the war between {whom} and {who}", context.language, who=who, whom=whom)
