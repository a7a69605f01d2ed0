"""The weights that a world has for itself, fitted to the votes of its history of which each stand is on record.

    python tests/bench/bench_own_weights.py [--runs 200]

`article4 calibrate` needs 20 crises; these worlds have a roll call or two. The belief is that of a weight whose size is open,
the likelihood that of all stands together, averaged over runs. Printed are mean and standard deviation of the posterior.
"""

import argparse
import sys
from pathlib import Path
from typing import NamedTuple

import numpy as np
import polars as pl

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

from sim import lab
from sim.experiments.calibration.fit import LAPSE
from sim.experiments.calibration.priors import WIDE
from sim.rules.world.parameters import PARAMETERS

GRID = 13
"""Values in the range of a weight at which runs are lived."""


class RollCall(NamedTuple):
    """A vote on record: which ruling of a run it is, who said yes, and who said no or abstained."""

    ruling: pl.Expr
    yes: str
    others: str


ON_CUBA = pl.col("target") == "CUB"
ROLL_CALLS = {
    ("fourteen-votes", "vote_next_in_line"): (  # island.yaml: January 1962, July 1964
        RollCall(
            ON_CUBA & (pl.col("matter") == "suspension"),
            "USA COL CRI DOM SLV GTM HTI HND NIC PAN PRY PER URY VEN", "ARG BOL BRA CHL ECU MEX",
        ),
        RollCall(
            ON_CUBA & (pl.col("matter") == "sanctions"),
            "USA ARG BRA COL CRI DOM ECU SLV GTM HTI HND NIC PAN PRY PER", "BOL CHL MEX URY",
        ),
    ),
    ("ecowas", "vote_ties_to_aggressor"): (  # alliances.yaml, liberia_1990
        RollCall((pl.col("event") == "liberia-1990") & (pl.col("matter") == "use_of_force"), "NGA GHA GIN SLE GMB", "CIV BFA"),
    ),
}  # fmt: skip
"""By world and weight, the votes that speak of it."""


def chance_of(call: RollCall, rulings: pl.DataFrame) -> float:
    """The chance of all its stands together, in the runs in which the vote is taken."""
    first = rulings.filter(call.ruling & (pl.col("yes") > 0)).unique("seed", keep="first")
    yes, others = (first.select(f"p_{state}" for state in states.split()).to_numpy() for states in (call.yes, call.others))
    chances = np.nan_to_num(np.hstack([yes, 1.0 - others]), nan=0.5)  # who has no vote in a run tells nothing
    return float(((1.0 - LAPSE) * chances + LAPSE / 2.0).prod(axis=1).mean())


def main() -> None:
    """Print a line for each weight."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--runs", type=int, default=200)
    runs = parser.parse_args().runs
    for (world, weight), calls in ROLL_CALLS.items():
        low, high = next((one.low, one.high) for one in PARAMETERS if one.name == weight)
        values = np.linspace(low, high, GRID)
        lived = (lab.batch(world, runs, change=[f"parameters.{weight}={value}"]).decisions for value in values.tolist())
        believed = np.exp(-0.5 * ((values - values.mean()) / ((high - low) / WIDE)) ** 2)
        posterior = believed * [np.prod([chance_of(call, rulings) for call in calls]) for rulings in lived]
        mean = np.average(values, weights=posterior)
        spread = np.sqrt(np.average((values - mean) ** 2, weights=posterior))
        print(f"{world}: {weight} {mean:.1f} ({spread:.1f})")


if __name__ == "__main__":
    main()
