"""Exact yearly sums over the runs of a batch.

Floating-point sums depend on the order of addition, and so on threading and interruptions. Quantities are summed as fixed-point
integers instead, which gives identical bytes in any order.
"""

from typing import NamedTuple

import numpy as np

from sim.experiments.batch.statistics import members_at_year_ends
from sim.results.raw import RunResults
from sim.rules.vocab import kinds
from sim.utils.intervals import Estimate, mean_of_sums, share

QUANTITIES = ("members", "credibility", "cohesion", "interoperability")
"""The fields of `sim.rules.world.tables.log.YEARS` that are summarised by year."""
GRAINS = np.array([1, 1_000_000, 1_000_000, 1_000_000], np.int64)
"""The fixed-point scale of each quantity.

An index is at most a million units, so the squares of `limits.MOST_RUNS` runs fit in 63 bits.
"""


class Tally(NamedTuple):
    """Sums over completed runs. Row y is the scenario's y-th year; `seats` counts the runs in which a state is a member."""

    years: np.ndarray  # (Y,) the year, 0 for a row that no run has reached
    runs: np.ndarray  # (Y,) runs that have reached its end
    totals: np.ndarray  # (Y, quantities) in fixed-point units
    squares: np.ndarray  # (Y, quantities) in fixed-point units squared
    seats: np.ndarray  # (Y, S)

    def plus(self, other: "Tally") -> "Tally":
        """Return the sum of two tallies."""
        sums = (mine + theirs for mine, theirs in zip(self[1:], other[1:], strict=True))
        return Tally(np.maximum(self.years, other.years), *sums)


def tally(lived: RunResults) -> Tally:
    """Return the sums over some runs, excluding failed ones."""
    sound = lived.runs["fault"] == kinds.NO_FAULT
    years = lived.years[sound]
    reached = years["year"] > 0
    values = np.stack([years[name].astype(np.float64) for name in QUANTITIES], axis=2)
    whole = np.where(reached[:, :, np.newaxis], np.rint(values * GRAINS).astype(np.int64), 0)
    inside = members_at_year_ends(lived)[sound]
    last = lived.years["year"].max(axis=0, initial=0)
    return Tally(last, reached.sum(axis=0), whole.sum(axis=0), (whole * whole).sum(axis=0), inside.sum(axis=0))


def membership(sums: Tally, year: int, state: int) -> Estimate:
    """Return the proportion of runs in which a state is a member at a year's end. Both arguments are indices."""
    return share(int(sums.seats[year, state]), int(sums.runs[year]))


def quantity(sums: Tally, year: int, name: str) -> Estimate:
    """Return the year-end mean of one of `QUANTITIES`."""
    place = QUANTITIES.index(name)
    grains = int(GRAINS[place])
    total, squares = int(sums.totals[year, place]), int(sums.squares[year, place])
    return mean_of_sums(int(sums.runs[year]), total / grains, squares / grains**2)
