"""Forecasts from free history: complete runs from the scenario's first day, constrained only by the script."""

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

import numpy as np

from sim.experiments.batch.failed_runs import require_sound
from sim.experiments.hindcast.conditional_forecasts import ForecastOrigin, Progress, answer_now
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import Start
from sim.scenario.record.recorded_decisions import ANSWERS


class FreeHistoryForecast(NamedTuple):
    """Results of complete runs: one row per question, and membership by year."""

    answers: np.ndarray
    """The share of each response among the runs in which the crisis occurred; uniform if it never occurred."""
    appeals: np.ndarray
    """The share of those runs in which the target appealed."""
    members: np.ndarray
    """The share of runs in which a state (column) was a member on the last day of a year (row, from the first year)."""


class _Lived(NamedTuple):
    """The results of one run."""

    fired: np.ndarray
    answers: np.ndarray
    asked: np.ndarray
    members: np.ndarray


def forecast_free_history(
    start: Start, found: Sequence[ForecastOrigin], seeds: range, jobs: int, progress: Progress
) -> FreeHistoryForecast:
    """Simulate one complete run per seed and aggregate the results for the crises of the forecast origins in `found`."""
    total: _Lived | None = None
    with ThreadPoolExecutor(jobs) as crew:
        for done, one in enumerate(crew.map(lambda seed: _lived(start, found, seed), seeds), 1):
            total = one if total is None else _Lived(*(kept + new for kept, new in zip(total, one, strict=True)))
            progress(done, len(seeds), "whole runs")
    assert total is not None  # there is at least one seed
    came = np.maximum(total.fired, 1.0)
    answers = np.where(total.fired[:, None] > 0, total.answers / came[:, None], 1.0 / len(ANSWERS))
    return FreeHistoryForecast(answers, total.asked / came, total.members / len(seeds))


def _lived(start: Start, found: Sequence[ForecastOrigin], seed: int) -> _Lived:
    """Simulate one run from the first day to the last."""
    run, asked = Run(start, seed), set()
    for part in run.live():
        asked.update(part.events["subject"][part.events["kind"] == kinds.E_APPEAL].tolist())
    require_sound(run.space)
    world = run.space.world
    fired = np.array([world.events["fired"][eve.question.event] > 0 for eve in found], float)
    answers = np.eye(len(ANSWERS))[[answer_now(run.space, eve.about) for eve in found]] * fired[:, None]
    appeals = np.array([int(world.events["crisis"][eve.about]) in asked for eve in found], float) * fired
    members = np.isin(world.year_seats["status"], kinds.IN).astype(float)
    return _Lived(fired, answers, appeals, members)
