"""Hindcast conflict outcomes: simulate each conflict to its end and count the runs that match the recorded outcome."""

from collections.abc import Sequence
from typing import NamedTuple, Protocol

import numpy as np

from sim.experiments.batch.failed_runs import require_sound
from sim.experiments.hindcast.baselines import Sample, fit_baselines
from sim.experiments.hindcast.questions import Question
from sim.experiments.hindcast.scores import Baseline, ScoredQuestion, score_question
from sim.rules.engine.day import OF_NOBODY, TO_BE_DRAINED, simulate_until
from sim.rules.engine.pool_growth import with_enough_rows
from sim.rules.engine.run import drain
from sim.rules.vocab import kinds
from sim.rules.vocab.theatre import GOVERNMENT_FALLEN, OUTCOMES, RUNNING, TERRITORY_LOST
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting

FROM_THE_EVE = "simulation, as recorded until the eve"
YEAR = 365
LONGEST = 20
"""Years after which a conflict counts as unending."""


class Fight(NamedTuple):
    """The forecast for a conflict with a recorded outcome."""

    id: str
    ended: int
    """The recorded outcome, as an index into `sim.rules.vocab.theatre.OUTCOMES`. `shares` is indexed in the same way."""
    shares: np.ndarray
    """The share of runs with each outcome; index 0 means that the conflict did not end."""
    usual: np.ndarray
    """The base rate of each outcome among the training conflicts or, without any, among the other conflicts."""

    @property
    def right(self) -> float:
        """The share of runs with the recorded outcome."""
        return float(self.shares[self.ended])

    @property
    def guessed(self) -> float:
        """The base rate of the recorded outcome."""
        return float(self.usual[self.ended])


def end_in(events: np.ndarray, crisis: int) -> int:
    """Return the outcome of a crisis reported in `events`, or `RUNNING` if there is none."""
    ended = events["detail"][(events["kind"] == kinds.E_OUTCOME) & (events["subject"] == crisis)]
    return int(ended[-1]) if len(ended) else RUNNING


def fight_on(space: StateBuffer, setting: Setting, crisis: int) -> int:
    """Simulate until a crisis ends, for at most `LONGEST` years. Return its outcome, or `RUNNING` if it does not end."""
    space, outcome = with_enough_rows(space.fork(), space, lambda own: _outcome(own, setting, crisis))
    require_sound(space)
    return outcome


def _outcome(space: StateBuffer, setting: Setting, crisis: int) -> int:
    first = int(space.world.now["day"][0])
    for end in range(first + YEAR, first + LONGEST * YEAR + 1, YEAR):
        why = TO_BE_DRAINED
        while why == TO_BE_DRAINED:
            why = int(simulate_until(space.world, setting, end, OF_NOBODY))
            outcome = end_in(drain(space)[0], crisis)
            if outcome != RUNNING:
                return outcome
    return RUNNING


class ForecastOrigin(Protocol):
    """The start of a forecast (`sim.experiments.hindcast.conditional_forecasts.ForecastOrigin`)."""

    @property
    def question(self) -> Question: ...


class OutcomeForecast(Protocol):
    """The forecast shares of conflict outcomes for one question (`sim.experiments.hindcast.conditional_forecasts.Forecast`)."""

    @property
    def eve(self) -> ForecastOrigin: ...
    @property
    def ends(self) -> np.ndarray: ...


def fights_of(made: Sequence[OutcomeForecast], training: Sequence[ForecastOrigin] = ()) -> tuple[Fight, ...]:
    """Return the forecasts of conflicts with a recorded outcome, or an empty tuple if there are fewer than two."""
    rows = [one for one in made if one.eve.question.occasion.ended is not None]
    if len(rows) < 2:
        return ()
    came, ids = _recorded_ends([one.eve for one in rows]), [one.eve.question.id for one in rows]
    usual = _base_rate(came, ids, training).chances
    return tuple(Fight(name, int(end), one.ends, rates) for name, end, one, rates in zip(ids, came, rows, usual, strict=True))


def ends_scored(fights: Sequence[Fight], training: Sequence[ForecastOrigin] = ()) -> ScoredQuestion:
    """Score the outcome forecasts and the base rate. For the AUC, lost territory or a fallen government counts as positive."""
    if not fights:
        return ScoredQuestion()
    came, ids, lost = np.array([one.ended for one in fights]), [one.id for one in fights], (TERRITORY_LOST, GOVERNMENT_FALLEN)
    shares = {FROM_THE_EVE: np.array([one.shares for one in fights])}
    return score_question("ends", shares, [_base_rate(came, ids, training)], came, lost, ids)


def _recorded_ends(origins: Sequence[ForecastOrigin]) -> np.ndarray:
    """Return the outcomes of the conflicts that have a recorded one."""
    return np.array([OUTCOMES.index(end) for one in origins if (end := one.question.occasion.ended) is not None], int)


def _base_rate(ends: np.ndarray, ids: Sequence[str], training: Sequence[ForecastOrigin]) -> Baseline:
    """Return the base rate of the outcomes. It may assume that the conflicts ended."""
    [rate] = fit_baselines(Sample(ends - 1), Sample(_recorded_ends(training) - 1), len(OUTCOMES) - 1, ids, "conflicts")
    return rate._replace(chances=np.column_stack([np.zeros(len(ends)), rate.chances]))
