"""How fast the model brings a force to Kazakhstan in January 2022, beside the real airlift."""

from datetime import date

import numpy as np
from bench.measures.figure import Figure, number, scaled, table

from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load_text

SCENARIO = "format: 6\nextends: real-timeline\nstart: 2022-01-01\n"
LAST_DAY = date(2022, 1, 31).toordinal()
RUNS = 200
RECORD = {
    "Troops that arrive": "2,030",
    "Days from the decision to the first arrival": "0",
    "Days until half have arrived": "not known",
    "Days until the last arrival": "at most 4",
}
"""The manual gives the sources."""


def build_up_in(run: Run, host: int) -> tuple[float, ...] | None:
    """Return the values of `RECORD` for a run's first force that reaches half strength in a state, or None if none does."""
    events = np.concatenate([drained.events for drained in run.live(LAST_DAY)])
    for half in events[(events["kind"] == kinds.E_HALF_STRENGTH) & (events["who"] == host)]:
        own = events[events["subject"] == half["subject"]]
        arrivals = own[own["kind"] == kinds.E_ARRIVED]
        days = arrivals["day"] - own["day"][own["kind"] == kinds.E_MOBILISED][0]
        return arrivals["value"].sum(), days.min(), half["value"], days.max()
    return None


def measure_build_up(scale: float) -> dict[str, Figure]:
    """Run January 2022, and compare the forces that reach Kazakhstan with the record."""
    start, runs = build(load_text(SCENARIO)), scaled(RUNS, scale, 10)
    forces = [force for seed in range(1, runs + 1) if (force := build_up_in(Run(start, seed), start.names.state("KAZ")))]
    rows = [
        (*recorded, number(median), f"{number(low)} to {number(high)}")
        for recorded, (low, median, high) in zip(RECORD.items(), np.quantile(forces, (0.1, 0.5, 0.9), axis=0).T, strict=True)
    ]
    method = f"The {len(forces)} of {runs} runs from 1 January 2022 in which at least half of a force arrives."
    return {"build-up": Figure(table(("Measure", "Record", "Model's median", "Middle 80 % of runs"), rows), method)}
