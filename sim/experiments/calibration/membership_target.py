"""Membership questions for calibration: each state's status some years after a run leaves recorded history.

Runs start on the same days as in a hindcast. Starting every second year was too easy a test: with every recorded refusal of help
given, the best fit had weights that wait for all of them, and in free history, which has fewer refusals, Armenia then rarely
froze its participation.
"""

from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from itertools import compress
from typing import NamedTuple

import numpy as np

from sim.experiments.hindcast import baselines
from sim.experiments.hindcast.conditional_forecasts import futures
from sim.experiments.hindcast.members import STEP, years_asked
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.rules.world.params.judgement import MEMBERSHIP_WEIGHTS
from sim.scenario.build import Start
from sim.scenario.record.recorded_decisions import Occasion
from sim.scenario.record.replay_record import HistoryReplay, seat_changes

LOOKS = (STEP // 2, STEP)
"""Years after which the status is checked. The first check detects a change that comes too early."""
STANDINGS = ("outside", "frozen", "a member")
"""The possible outcomes: not a member, a member that has frozen its participation, any other member."""
OUT, FROZEN, MEMBER = range(len(STANDINGS))


class Stretch(NamedTuple):
    """A period of some years, simulated from the recorded state at the start of its first day."""

    origin: StateBuffer
    end: int
    """The day after the period, as an ordinal."""


class SeatTrial(NamedTuple):
    """A state's status at the end of a period. Implements `sim.experiments.calibration.fit_target.Observation`."""

    id: str
    organisation: str
    crisis: str
    year: int
    """The last year checked from the same origin. Trials with the same origin are held out together."""
    answer: int
    before: int
    """The status at the start of the period."""
    stretch: int
    state: int
    asked: None = None


def standings(space: StateBuffer) -> np.ndarray:
    """Return each state's current status in the focus organisation, as an index into `STANDINGS`."""
    world = space.world
    status = world.seats["status"][int(world.now["focus"][0])]
    return np.where(status == kinds.FROZEN, FROZEN, MEMBER * np.take(kinds.IS_IN, status))


class MembershipSubject:
    """Membership trials for every period and every state but the leading power. Implements
    `sim.experiments.calibration.fit_target.Subject`."""

    name, weights, yes = "membership", MEMBERSHIP_WEIGHTS, (FROZEN, MEMBER)

    def __init__(self, start: Start, occasions: Sequence[Occasion]) -> None:
        """Replay recorded history and build the trials.

        There are no trials if the record lists no membership change, since an omission is not evidence, or if the span is too
        short to hold out any years.

        Raises:
            RecordError: The record cannot be replayed in this scenario.
        """
        self._setting, self._stretches, self.trials = start.setting, list[Stretch](), list[SeatTrial]()
        if not seat_changes(occasions, start.names) or len(years_asked(start)) < 2:
            return
        past, span = HistoryReplay(start, occasions), start.scenario.span
        for last in years_asked(start):
            past.live_to(date(last - STEP + 1, 1, 1).toordinal())
            origin = past.space.fork()
            for year in (last - STEP + look for look in LOOKS):
                self._stretches.append(Stretch(origin, min(date(year, 12, 31), span.last).toordinal() + 1))
                past.live_to(self._stretches[-1].end)
                self.trials += self._asked(start, past.space, year, last)

    def _asked(self, start: Start, then: StateBuffer, year: int, last: int) -> Iterator[SeatTrial]:
        """Yield the trials of the newest period, which ends with `year`. `last` is the last year checked from its origin."""
        world, stretch = then.world, len(self._stretches) - 1
        before, after = standings(self._stretches[stretch].origin).tolist(), standings(then).tolist()
        for state in np.flatnonzero(world.states["present"]).tolist():
            if state != world.organisations["leading"][world.now["focus"][0]]:
                name = f"{start.names.states[state]} {STANDINGS[after[state]]} at the end of {year}"
                yield SeatTrial(name, start.scenario.focus, str(last), last, after[state], before[state], stretch, state)

    def worlds(self) -> list[np.ndarray]:
        """Return the initial state buffer of each period."""
        return [stretch.origin.buffer for stretch in self._stretches]

    def lived(self, rows: np.ndarray, seeds: range, jobs: int) -> np.ndarray:
        """Return shares indexed by trial, parameter row and outcome (`STANDINGS`), with a final appeal column of zeros."""
        with ThreadPoolExecutor(jobs) as crew:
            shares = list(crew.map(lambda stretch: self._shares(stretch, rows, seeds), self._stretches))
        return np.pad([shares[trial.stretch][:, trial.state] for trial in self.trials], ((0, 0), (0, 0), (0, 1)))

    def forecast(self, part: np.ndarray, row: np.ndarray, seeds: range) -> np.ndarray:
        """Return the share of runs with each of `STANDINGS`, with one row per trial in the mask `part`."""
        asked = list(compress(self.trials, part))
        shares = {place: self._shares(self._stretches[place], row, seeds) for place in {trial.stretch for trial in asked}}
        return np.array([shares[trial.stretch][0, trial.state] for trial in asked])

    def usual(self, part: np.ndarray, groups: Sequence[str]) -> np.ndarray:
        """Return the base rates in the other periods among states with the same initial status."""
        before, after = np.array([(trial.before, trial.answer) for trial in self.trials])[part].T
        chances = np.empty((len(after), len(STANDINGS)))
        for standing in set(before.tolist()):
            alike = before == standing
            chances[alike] = baselines.base_rate(after[alike], len(STANDINGS), np.array(groups)[alike].tolist())
        return chances

    def _shares(self, stretch: Stretch, rows: np.ndarray, seeds: range) -> np.ndarray:
        """Return the shares of runs at the end of a period, indexed by parameter row, state and status (`STANDINGS`)."""
        setting, told = Setting(*(table.copy() for table in self._setting)), []
        for row in rows:
            setting.parameters[0] = row
            ends = [standings(space) for space, _ in futures(stretch.origin, setting, stretch.end, seeds)]
            told.append(np.eye(len(STANDINGS))[ends].mean(axis=0))
        return np.array(told)
