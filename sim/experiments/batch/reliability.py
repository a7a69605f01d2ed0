"""Alliance reliability as the literature measures it: the proportion of invoked commitments that are honoured.

A commitment is *invoked* if help was requested and the charter admits some answer. It is *honoured* if the result was material
aid or troops; observers do not honour a guarantee. Real alliances honoured 75 % of wartime commitments from 1816 to 1944 (Leeds,
Long and Mitchell 2000; Leeds 2003); newer data give 66 % before 1945 and 22 % from 1945 to 2003 (Berkemeier and Fuhrmann 2018).
Those figures cover wars with a treaty obligation. A batch also has other crises, and reports each kind separately.
"""

import math
from typing import Any, NamedTuple

import numpy as np
import polars as pl

from sim.rules.vocab import kinds
from sim.utils.intervals import Z95, Estimate, share

REAL_HELP = kinds.INSTRUMENTS[kinds.MATERIAL_AID : kinds.COLLECTIVE_DEFENCE + 1]


class Promise(NamedTuple):
    """The grouping key of a commitment: an organisation and a kind of crisis."""

    organisation: str
    crisis_kind: str


class ReliabilitySums:
    """Sums for a ratio estimator and its interval. Runs are the independent unit; appeals within a run are not independent."""

    def __init__(self) -> None:
        self._sums = np.zeros(6, np.int64)

    def add(self, invoked: np.ndarray, honoured: np.ndarray) -> None:
        """Add the invoked and honoured counts of some runs."""
        i, h = invoked.astype(np.int64), honoured.astype(np.int64)
        self._sums += np.array([len(i), i.sum(), h.sum(), (i * i).sum(), (h * h).sum(), (i * h).sum()])

    @property
    def invoked(self) -> int:
        """The number of invocations over all runs."""
        return int(self._sums[1])

    def honoured(self, runs: int) -> Estimate:
        """Return the proportion of invocations honoured, with an interval based on `runs` runs."""
        asked_in, i, h, ii, hh, ih = (int(part) for part in self._sums)
        if h in (0, i) or runs < 2:
            return share(asked_in if h else 0, asked_in)
        ratio = h / i
        squares = hh - 2 * ratio * ih + ratio * ratio * ii
        error = Z95 * math.sqrt(squares * runs / (runs - 1)) / i
        return Estimate(i, ratio, max(0.0, ratio - error), min(1.0, ratio + error))


def promises(decisions: pl.DataFrame) -> pl.DataFrame:
    """Count invoked and honoured commitments in rows of `decisions`, by run, organisation and kind of crisis."""
    final = decisions.filter(~pl.col("faulted") & pl.col("last") & (pl.col("crisis") > 0) & pl.col("reason").is_null())
    final = final.filter(pl.col("asked") != "none")  # an official's remark invokes nothing
    helped = pl.col("granted").is_in(REAL_HELP).fill_null(False)
    by_crisis = final.group_by("seed", "crisis", *Promise._fields).agg(helped=helped.any())
    return by_crisis.group_by("seed", *Promise._fields).agg(invoked=pl.len(), honoured=pl.col("helped").sum())


def summary(kept: dict[Promise, ReliabilitySums], runs: int) -> list[dict[str, Any]]:
    """Return the reliability rows of the summary, most often invoked first."""
    ranked = sorted(kept.items(), key=lambda pair: (-pair[1].invoked, pair[0]))
    return [{**promise._asdict(), "invoked": one.invoked, "honoured": one.honoured(runs)._asdict()} for promise, one in ranked]
