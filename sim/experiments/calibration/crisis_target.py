"""The crises of both records, prepared to be simulated thousands of times with different weights."""

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cached_property
from itertools import compress
from pathlib import Path

import numpy as np

from sim.experiments.hindcast import baselines, conditional_forecasts
from sim.experiments.hindcast.alliances import origin_of_case
from sim.experiments.hindcast.cases import Case
from sim.experiments.hindcast.conditional_forecasts import ForecastOrigin, Progress, count_outcomes
from sim.experiments.hindcast.questions import questions_of
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.rules.world.params.judgement import JUDGEMENT_PARAMETERS, MEMBERSHIP_WEIGHTS
from sim.scenario.build import Start
from sim.scenario.record.late_start import history_with
from sim.scenario.record.recorded_decisions import ANSWERS, MISSION, read_occasions

HORIZON = 90
"""Days within which a response counts in a fit. Nearly all come in the first month, and a year costs four times as much."""
COLUMNS = len(ANSWERS) + 1
"""Result columns of a trial: the share of runs with each of `ANSWERS`, then the share in which the target appealed."""


@dataclass(frozen=True)
class CrisisObservation:
    """A crisis with its own world state. Implements `sim.experiments.calibration.fit_target.Observation`."""

    id: str
    organisation: str
    crisis: str
    year: int
    answer: int
    asked: bool | None
    """None if the target had no organisation to appeal to."""
    eve: ForecastOrigin
    setting: Setting
    """A private copy, because its weights change from point to point."""

    @cached_property
    def room(self) -> StateBuffer:
        """The state buffer reused by this trial's runs."""
        return self.eve.space.fork()

    def live(self, rows: np.ndarray, seeds: range, horizon: int = HORIZON) -> np.ndarray:
        """Simulate the trial at each parameter row and return one row of `COLUMNS` shares for each."""
        told = np.empty((len(rows), COLUMNS))
        for place, row in enumerate(rows):
            self.setting.parameters[0] = row
            answers, asked = count_outcomes(self.eve, self.setting, seeds, horizon, self.room)
            told[place] = (*answers, asked)
        return told


def own_trials(world: str, start: Start, record: Path) -> list[CrisisObservation]:
    """Return a trial for each crisis in a record of the focus organisation, replaying history up to its forecast origin.

    `start` is `world` on its first day, including the events that the record refers to. Raises RecordError, BatchError or
    OSError.
    """
    occasions = read_occasions(record)
    return [
        CrisisObservation(
            id=eve.question.id,
            organisation=start.scenario.focus,
            crisis=eve.question.id,
            year=eve.question.occasion.first.year,
            answer=eve.question.occasion.answer,
            asked=eve.asked if eve.can_ask else None,
            eve=eve,
            setting=Setting(*(table.copy() for table in start.setting)),
        )
        for eve in conditional_forecasts.forecast_origins(
            start, history_with(world, occasions), questions_of(start, occasions, record)
        )
    ]


def other_trials(cases: Sequence[Case], parameters: np.ndarray, progress: Progress) -> list[CrisisObservation]:
    """Return a trial for each case of another organisation, in its own minimal scenario."""
    made = []
    for case in cases:
        start, eve = origin_of_case(case, parameters)
        asked = case.asked_for != "none" if eve.can_ask else None
        made.append(CrisisObservation(case.id, case.organisation, case.crisis, case.year, case.answer, asked, eve, start.setting))
        progress(len(made), len(cases), "case scenarios")
    return made


class ResponseSubject:
    """Crises with their appeals and responses. Implements `sim.experiments.calibration.fit_target.Subject`."""

    name, yes = "answers", range(MISSION, len(ANSWERS))
    weights = tuple(one for one in JUDGEMENT_PARAMETERS if one not in MEMBERSHIP_WEIGHTS)

    def __init__(self, trials: Sequence[CrisisObservation]) -> None:
        """Store the trials of all records."""
        self.trials = trials

    def worlds(self) -> list[np.ndarray]:
        """Return the state buffer at each crisis's forecast origin."""
        return [trial.eve.space.buffer for trial in self.trials]

    def lived(self, rows: np.ndarray, seeds: range, jobs: int) -> np.ndarray:
        """Simulate every trial at each parameter row. The result has the shape (trials, rows, `COLUMNS`)."""
        with ThreadPoolExecutor(jobs) as crew:
            return np.array(list(crew.map(lambda trial: trial.live(rows, seeds), self.trials)))

    def forecast(self, part: np.ndarray, row: np.ndarray, seeds: range) -> np.ndarray:
        """Return the share of runs with each of `ANSWERS` within the hindcast horizon, for each trial in the mask `part`."""
        return np.array([trial.live(row, seeds, conditional_forecasts.HORIZON)[0, :-1] for trial in compress(self.trials, part)])

    def usual(self, part: np.ndarray, groups: Sequence[str]) -> np.ndarray:
        """Return the base rate of each response in the other groups."""
        asked = list(compress(self.trials, part))
        return baselines.base_rate(np.array([one.answer for one in asked]), len(ANSWERS), groups, [one.crisis for one in asked])
