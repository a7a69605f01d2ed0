"""Membership duration by the Kaplan-Meier estimator (1958). Memberships still active at the end of a run are censored."""

from typing import NamedTuple

import numpy as np
import polars as pl

from sim.rules.vocab import kinds
from sim.utils.intervals import Z95

INSIDE = [word for word, is_in in zip(kinds.SEAT_STATUSES, kinds.IS_IN, strict=True) if is_in]


class Stay(NamedTuple):
    """A year of membership, counted from joining."""

    years: int
    at_risk: int
    """Memberships that had lasted so long and could still end."""
    left: int
    """Those that ended in this year."""
    share: float
    """The proportion of memberships that last longer, with its 95 % interval (Greenwood's formula)."""
    low: float
    high: float


def membership_survival(series: pl.DataFrame, state: str | None = None) -> list[Stay]:
    """Estimate membership survival from a batch's `series` table, for one state or all.

    A state that rejoins starts a new membership.

    Raises:
        ValueError: The state is not in the table.
    """
    columns = [name for name in series.columns if name.startswith("status_")]
    if state is not None:
        if f"status_{state}" not in columns:
            raise ValueError(f"no state is called {state}")
        columns = [f"status_{state}"]
    lasted, ended = [], []
    for _, run in series.sort("seed", "year").group_by("seed", maintain_order=True):
        for column in columns:
            inside = np.concatenate([[False], run[column].is_in(INSIDE).to_numpy(), [False]])
            joined, gone = np.flatnonzero(~inside[:-1] & inside[1:]), np.flatnonzero(inside[:-1] & ~inside[1:])
            lasted += (gone - joined).tolist()
            ended += (gone < run.height).tolist()
    return _survival(np.array(lasted, int), np.array(ended, bool))


def _survival(lasted: np.ndarray, ended: np.ndarray) -> list[Stay]:
    """Compute the estimator from each membership's duration in years and whether it ended or was censored."""
    found, share, spread = [], 1.0, 0.0
    for years in range(1, int(lasted.max(initial=0)) + 1):
        at_risk, left = int((lasted >= years).sum()), int(((lasted == years) & ended).sum())
        if left and left < at_risk:
            spread += left / (at_risk * (at_risk - left))
        share *= 1.0 - left / at_risk
        half = Z95 * share * spread**0.5
        found.append(Stay(years, at_risk, left, share, max(0.0, share - half), min(1.0, share + half)))
    return found
