"""A fight that ends while a civil war or another war of the same two states goes on is one front of that war, and no peace."""

import numpy as np

from sim.narration.sentences import EventContext, Row
from sim.rules.vocab import kinds, theatre
from sim.rules.world.layout import World
from sim.utils.language.translation import translate

Wars = dict[int, frozenset[int]]
"""The two parties of each open war, or the one state of a civil war, by the serial of its crisis."""


def open_wars(world: World) -> Wars:
    """Return the wars between two states that are being fought."""
    crises = world.crises
    rows = crises[(crises["stage"] == kinds.CRISIS_OPEN) & (crises["kind"] == kinds.AGGRESSION) & (crises["aggressor"] >= 0)]
    return {int(row["serial"]): frozenset((int(row["target"]), int(row["aggressor"]))) for row in rows}


def civil_wars(world: World) -> Wars:
    """Return the armed risings that are being fought."""
    rows = world.crises[(world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["kind"] == kinds.INSURGENCY)]
    return {int(row["serial"]): frozenset((int(row["target"]),)) for row in rows}


def follow_wars(wars: Wars, row: np.record) -> None:
    """Update the open wars with the next row of the chronicle."""
    if row["kind"] == kinds.E_CRISIS_OPENED and row["detail"] == kinds.AGGRESSION and row["whom"] >= 0:
        wars[int(row["subject"])] = frozenset((int(row["who"]), int(row["whom"])))
    elif row["kind"] == kinds.E_CRISIS_OPENED and row["detail"] == kinds.INSURGENCY:
        wars[int(row["subject"])] = frozenset((int(row["who"]),))
    elif row["kind"] in (kinds.E_OUTCOME, kinds.E_CRISIS_ENDED):
        wars.pop(int(row["subject"]), None)


def has_other_war(wars: Wars, row: np.record | Row) -> bool:
    """Return whether the two states of a row about one crisis are also fighting another of the `wars`."""
    return any(pair == {int(row.who), int(row.whom)} and serial != row.subject for serial, pair in wars.items())


def front_words(wars: Wars, context: EventContext) -> str:
    """Return the clause for the end of a fight that would read as peace although one of the `wars` goes on; otherwise ""."""
    row = context.row
    is_peace = row.kind == kinds.E_OUTCOME and row.detail in (theatre.HELD_OUT, theatre.SETTLED, theatre.FROZEN_LINE)
    is_civil_war = any(parties == {int(row.who)} and serial != row.subject for serial, parties in wars.items())
    if is_peace and row.detail == theatre.SETTLED and row.whom < 0 and is_civil_war:
        return translate(
            "one fight in {state} is settled, but its civil war goes on", context.language, state=context.state(row.who)
        )
    if not is_peace or not has_other_war(wars, row):
        return ""
    who, whom = context.state(row.who), context.state(row.whom)
    return translate("one battle ends in the war between {whom} and {who}", context.language, who=who, whom=whom)
