"""A state's observation as a fixed-length vector for learning policies: registered quantities, scaled to 0..1.

Each entry is named in the syntax of scenario conditions, such as `affinity(KGZ, RUS)`, and can be used in one.
"""

from typing import NamedTuple

import numpy as np

from sim.agents.protocols import ModelView
from sim.rules.world.tables.quantities import (
    A_NUMBER,
    A_TRUTH,
    ANY,
    OF_GOVERNMENTS,
    ORGANISATION,
    PAIR,
    REGISTER,
    SEAT,
    STATE,
    Quantity,
)
from sim.rules.world.tables.resources import WORLD_TABLES

LARGEST = 15.0
"""The number of decimal digits of the largest unbounded quantity (GDP in USD)."""
SEEN = tuple(
    row
    for row in REGISTER
    if row.gives in (A_NUMBER, A_TRUTH) and not row.names_first and row.table not in WORLD_TABLES and row not in OF_GOVERNMENTS
)
"""The quantities in a vector. Resources are left out, as most scenarios have none. Policies depend on its released length."""


class Observation(NamedTuple):
    """The entries of a vector and their names, in the same order for every state and day of a scenario."""

    names: tuple[str, ...]
    values: np.ndarray


def observe(model: ModelView, viewer: int) -> Observation:
    """Return the observation of the state with index `viewer`.

    It covers all states, the viewer's relation to each other state, the organisation in focus and every membership in it. Bounded
    quantities are scaled linearly; unbounded ones become `log10(1 + value) / LARGEST`.
    """
    states, focus = model.names.states, model.focus.index
    others = [place for place in range(len(states)) if place != viewer]
    names: list[str] = []
    values: list[np.ndarray] = []
    for row in SEEN:
        column, word = getattr(model.space.world, row.table.name)[row.column.name], row.word or row.name
        if row.takes == (STATE,):
            names += [f"{word}({state})" for state in states]
            values.append(scaled(row, column))
        elif row.takes == PAIR:
            names += [f"{word}({states[viewer]}, {states[place]})" for place in others]
            values.append(scaled(row, column[viewer, others]))
        elif row.takes == SEAT:
            names += [f"{word}({state}, {model.focus.code})" for state in states]
            values.append(scaled(row, column[focus]))
        elif row.takes == (ORGANISATION,):
            names.append(f"{word}({model.focus.code})")
            values.append(scaled(row, column[focus : focus + 1]))
    return Observation(tuple(names), np.concatenate(values))


def scaled(row: Quantity, column: np.ndarray) -> np.ndarray:
    """Scale the values of a quantity to 0..1."""
    low, high = row.range
    if high >= ANY:
        return np.clip(np.log10(1.0 + np.maximum(column, 0.0)) / LARGEST, 0.0, 1.0)
    return np.clip((column - low) / (high - low), 0.0, 1.0)
