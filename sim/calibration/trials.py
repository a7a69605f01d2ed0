"""The questions of both records, each ready to be lived thousands of times with other weights."""

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cached_property
from itertools import compress
from pathlib import Path

import numpy as np

from sim.hindcast import eves, rivals
from sim.hindcast.alliances import eve_of
from sim.hindcast.cases import Case
from sim.hindcast.eves import Eve, Progress, counted
from sim.hindcast.questions import history_with, questions_of
from sim.history.occasions import ANSWERS, MISSION, read_occasions
from sim.scenario.build import Start
from sim.world.buffer import Space
from sim.world.layout import Setting
from sim.world.parameters_judgement import JUDGEMENT_PARAMETERS, MEMBERSHIP_WEIGHTS

HORIZON = 90
"""Days in which an answer counts in a fit: nearly all come in the first month, and a year costs four times as much."""
COLUMNS = len(ANSWERS) + 1
"""What is kept of the runs of a trial: the share with each of `ANSWERS`, and the share in which the target asked."""


@dataclass(frozen=True)
class Trial:
    """A crisis in its own world. A `sim.calibration.subject.Question`."""

    id: str
    organisation: str
    crisis: str
    year: int
    answer: int
    asked: bool | None
    """None where the target had nobody to ask."""
    eve: Eve
    setting: Setting
    """Its own, since its weights change from point to point."""

    @cached_property
    def room(self) -> Space:
        """Where its runs are lived."""
        return self.eve.space.fork()

    def live(self, rows: np.ndarray, seeds: range, horizon: int = HORIZON) -> np.ndarray:
        """What the runs of each row of parameters say (`COLUMNS`)."""
        told = np.empty((len(rows), COLUMNS))
        for place, row in enumerate(rows):
            self.setting.parameters[0] = row
            answers, asked = counted(self.eve, self.setting, seeds, horizon, self.room)
            told[place] = (*answers, asked)
        return told


def own_trials(world: str, start: Start, record: Path) -> list[Trial]:
    """The crises of a record of the organisation in focus, from history as recorded until their eves.

    `start` is the first day of `world`, with the events that the record is about. Raises RecordFault, Trouble, OSError.
    """
    occasions = read_occasions(record)
    return [
        Trial(
            id=eve.question.id,
            organisation=start.scenario.focus,
            crisis=eve.question.id,
            year=eve.question.occasion.first.year,
            answer=eve.question.occasion.answer,
            asked=eve.asked if eve.can_ask else None,
            eve=eve,
            setting=Setting(*(table.copy() for table in start.setting)),
        )
        for eve in eves.eves(start, history_with(world, occasions), questions_of(start, occasions, record))
    ]


def other_trials(cases: Sequence[Case], parameters: np.ndarray, progress: Progress) -> list[Trial]:
    """The occasions of other organisations, in small worlds."""
    made = []
    for case in cases:
        start, eve = eve_of(case, parameters)
        asked = case.asked_for != "none" if eve.can_ask else None
        made.append(Trial(case.id, case.organisation, case.crisis, case.year, case.answer, asked, eve, start.setting))
        progress(len(made), len(cases), "small worlds")
    return made


class Answers:
    """Crises, and what was asked and done about them. A `sim.calibration.subject.Subject`."""

    name, yes = "answers", range(MISSION, len(ANSWERS))
    weights = tuple(one for one in JUDGEMENT_PARAMETERS if one not in MEMBERSHIP_WEIGHTS)

    def __init__(self, trials: Sequence[Trial]) -> None:
        """Take the trials of all records."""
        self.trials = trials

    def worlds(self) -> list[np.ndarray]:
        """The eve of each crisis."""
        return [trial.eve.space.buffer for trial in self.trials]

    def lived(self, rows: np.ndarray, seeds: range, jobs: int) -> np.ndarray:
        """What every trial says at each row of parameters: trials, rows, `COLUMNS`."""
        with ThreadPoolExecutor(jobs) as crew:
            return np.array(list(crew.map(lambda trial: trial.live(rows, seeds), self.trials)))

    def forecast(self, part: np.ndarray, row: np.ndarray, seeds: range) -> np.ndarray:
        """The share of runs with each of `ANSWERS` in the time of a hindcast, a row for each of some trials."""
        return np.array([trial.live(row, seeds, eves.HORIZON)[0, :-1] for trial in compress(self.trials, part)])

    def usual(self, part: np.ndarray, groups: Sequence[str]) -> np.ndarray:
        """How often each answer came in the other groups."""
        asked = list(compress(self.trials, part))
        return rivals.base_rate(np.array([one.answer for one in asked]), len(ANSWERS), groups, [one.crisis for one in asked])
