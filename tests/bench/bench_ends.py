"""Would fitted numbers end more fights as history did? Each set of documented fights is forecast by a fit to all the others.

    python tests/bench/bench_ends.py

The numbers that decide a fight once it has begun are moved around their values, an emulator joins what the runs show, and the
fit makes the Brier score least. The share of runs that end rightly is no aim for a fit: who is always sure has the best.
"""

import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

import numpy as np
from rules.fights.rollouts import COLUMNS, foresee
from scipy.optimize import minimize
from scipy.stats import norm, qmc

from sim.experiments.calibration.emulator import chances, fit_emulator
from sim.experiments.hindcast.conditional_forecasts import crisis_now, forecast_origins
from sim.experiments.hindcast.conflict_outcomes import LONGEST, YEAR
from sim.experiments.hindcast.questions import FURTHER, questions_of, record_of, world_with
from sim.experiments.hindcast.scores import scored
from sim.rules.vocab.theatre import OUTCOMES
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.rules.world.params.theatre import ENDS
from sim.scenario.build import build
from sim.scenario.record.late_start import history_with
from sim.scenario.record.recorded_decisions import read_occasions

POINTS, RUNS, MANY_RUNS = 256, 24, 400
SPREAD, FAR = 0.3, 2.3
"""How far a number may lie from its value, as a natural logarithm, and how many such spreads it is moved at most."""
FIRMNESS = (2.0, 0.5)
"""How firmly two fits are held to the numbers as they are."""
NEWEST = ("drawn_tenth", "further")
"""The sets that no rule of fights was set against."""


class Fight(NamedTuple):
    """A documented fight on its first evening, with the name of its set and its end (a place in `OUTCOMES`)."""

    among: str
    ended: int
    space: StateBuffer
    setting: Setting
    theatre: int


def fights() -> Iterator[Fight]:
    """Those of other regions, of the real timeline, and the further ones that a calibration may see."""
    own = record_of("real-timeline")
    others, further = own.parent / "other-fights", own.parent / FURTHER
    for world, events, records in (
        (str(others), None, {file.stem: file for file in sorted((others / "record").glob("*.yaml"))}),
        ("real-timeline", None, {"own": own}),
        ("real-timeline", further / "events.yaml", {"further": further / "record.yaml"}),
    ):
        start = build(world_with(world, events, ()))
        for name, file in records.items():
            occasions = read_occasions(file)
            for eve in forecast_origins(start, history_with(world, occasions), questions_of(start, occasions, file)):
                crisis, ended = crisis_now(eve.space, eve.crisis), eve.question.occasion.ended
                if ended and crisis is not None and crisis.theatre >= 0:
                    yield Fight(name, OUTCOMES.index(ended), eve.space, start.setting, int(crisis.theatre))


def lived(some: list[Fight], point: np.ndarray, runs: int, seed: int = 1) -> np.ndarray:
    """The share of runs with each end, a row a fight, with the numbers so many spreads from their values."""
    for setting in {id(fight.setting): fight.setting for fight in some}.values():
        for one, away in zip(ENDS, point, strict=True):
            setting.parameters[one.name][0] = np.clip(one.default * np.exp(SPREAD * away), one.low, one.high)
    lives, rows = np.zeros((runs, len(COLUMNS))), []
    for fight in some:
        foresee(fight.space.world, fight.setting, fight.theatre, seed, LONGEST * YEAR, 1.0, lives)
        rows.append(np.bincount(lives[:, 0].astype(int), minlength=len(OUTCOMES)) / runs)
    return np.array(rows)


def fitted(emulator: np.ndarray, came: np.ndarray, firmness: float) -> np.ndarray:
    """The point at which an emulator has the least Brier score on the ends that came (a row of 0 and 1 a fight)."""

    def loss(point: np.ndarray) -> tuple[float, np.ndarray]:
        shown = chances(emulator, point[None])[:, 0]
        away = shown - came
        slope = 2.0 * shown * (away - (away * shown).sum(axis=1, keepdims=True))
        value = (away**2).sum() + 0.5 * firmness * point @ point
        return float(value), np.einsum("qc,qcf->f", slope, emulator[:, :, :-1]) + firmness * point

    return minimize(loss, np.zeros(len(ENDS)), jac=True, method="L-BFGS-B", bounds=[(-FAR, FAR)] * len(ENDS)).x


def main() -> None:
    """Live, fit, and print a line for each way of forecasting, over all fights and over the newest."""
    every = [*fights()]
    ended, among = np.array([fight.ended for fight in every]), np.array([fight.among for fight in every])
    points = np.clip(norm.ppf(qmc.Sobol(len(ENDS), seed=1).random(POINTS)), -FAR, FAR)
    shares = np.stack([lived(every, point, RUNS, 1 + RUNS * place) for place, point in enumerate(points)], axis=1)
    emulator, came = fit_emulator(points, shares, RUNS), np.eye(len(OUTCOMES))[ended]
    ways = {"as they are": lived(every, np.zeros(len(ENDS)), MANY_RUNS)}
    for firmness in FIRMNESS:
        told = ways[f"fitted, held by {firmness:g}"] = np.zeros_like(came)
        for name in dict.fromkeys(among.tolist()):
            out = among == name
            point = fitted(emulator[~out], came[~out], firmness)
            told[out] = lived([fight for fight in every if fight.among == name], point, MANY_RUNS)
    for title, part in (("all", np.ones(len(every), bool)), (" and ".join(NEWEST), np.isin(among, NEWEST))):
        print(f"{title}: {part.sum()} fights")
        for name, told in ways.items():
            scores = scored(name, told[part], ended[part], (), among[part].tolist(), ranks=False)
            print(
                f"  {name:22} {(told * came).sum(axis=1)[part].mean():.0%} of runs right, the likeliest end in "
                f"{scores.hit.value:.0%}; log {scores.log.value:.2f}, Brier {scores.brier.value:.2f}"
            )


if __name__ == "__main__":
    main()
