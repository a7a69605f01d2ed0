"""How often the motions on a scenario's own clauses pass, and whether its risks to office come true as often as Home says.

    python tests/bench/bench_clauses.py SCENARIO [RUNS]

A government counts as lost if its state ends, it is overthrown, or officers take it over.
"""

import sys
from collections import Counter
from itertools import pairwise

import numpy as np

from sim.rules.engine.run import Run
from sim.rules.vocab import history, kinds
from sim.rules.world.law import FIRST_DECLARED
from sim.scenario.build import Start, build
from sim.scenario.load import load

QUARTER, YEAR = 91, 4
"""Days between two samples, and samples in a year."""
BANDS = (0.0, 0.02, 0.05, 0.1, 0.2, 0.5, 1.01)


def count_votes(start: Start, runs: int) -> None:
    """Print the number of motions and the share adopted, by clause, level and sponsor."""
    names, tabled, adopted = start.names, Counter(), Counter()
    for seed in range(1, runs + 1):
        events, rulings = Run(start, seed).finish()
        sponsors = {int(row["subject"]): names.states[row["who"]] for row in events[events["kind"] == kinds.E_PROPOSAL_OPENED]}
        for row, _ in rulings:
            if row["matter"] == kinds.AMENDMENT and row["subject"] >= FIRST_DECLARED:
                clause = names.clauses[row["subject"] - FIRST_DECLARED]
                key = clause, [*start.scenario.clauses[clause].levels][int(row["value"])], sponsors[int(row["serial"])]
                tabled[key] += 1
                adopted[key] += row["verdict"] in (kinds.ADOPTED, kinds.ADOPTED_LIMITED)
    for key in sorted(tabled):
        print(f"{' '.join(key):44} {tabled[key]:5} motions, {adopted[key] / tabled[key]:4.0%} adopted")


def sample_risks(start: Start, state: int, runs: int) -> np.ndarray:
    """Return a row for each quarter of a state's life: its declared risk, and whether it lost office within a year."""
    samples = []
    for seed in range(1, runs + 1):
        run, risks, marks = Run(start, seed), [], []
        world = run.space.world
        while run.day <= run.last_day:
            for _ in run.live(min(run.day + QUARTER, run.last_day + 1)):
                pass
            government, own = world.governments[state], world.office_risks[world.office_risks["state"] == state]
            risks.append(1.0 - np.prod(1.0 - own["chance"]) if world.states["present"][state] else np.nan)
            is_military = history.REGIMES[government["regime"]] == "military"
            marks.append((int(world.states["present"][state]), int(government["lost_on"]), is_military))
        samples += [(risk, _is_lost(marks[at], marks[at + YEAR])) for at, risk in enumerate(risks[:-YEAR]) if not np.isnan(risk)]
    return np.array(samples)


def _is_lost(before: tuple[int, int, bool], after: tuple[int, int, bool]) -> bool:
    return after[:2] != before[:2] or after[2] > before[2]


def main(scenario: str, runs: int = 500) -> None:
    """Print both tables."""
    start = build(load(scenario))
    count_votes(start, runs)
    for state in dict.fromkeys(risk.state for risk in start.scenario.office_risks.values()):
        samples = sample_risks(start, start.names.state(state), runs)
        for low, high in pairwise(BANDS):
            if len(band := samples[(samples[:, 0] >= low) & (samples[:, 0] < high)]):
                print(
                    f"{state}: {len(band):6} quarters with a risk of {band[:, 0].mean():5.1%}; lost in {band[:, 1].mean():5.1%}"
                )


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
