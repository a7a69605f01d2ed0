"""Membership as questions for a fit: how each state stands some years after history was last as recorded.

Runs begin on the days on which those of a hindcast do. Begun every second year they asked too little: with every refusal given as
it was, weights that wait for all of them fitted best, and in free history, where fewer come, Armenia seldom froze its part.
"""

from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from itertools import compress
from typing import NamedTuple

import numpy as np

from sim.hindcast import rivals
from sim.hindcast.eves import futures
from sim.hindcast.members import STEP, years_asked
from sim.history.occasions import Occasion
from sim.history.recorded import Past, seat_changes
from sim.scenario.build import Start
from sim.words import kinds
from sim.world.buffer import Space
from sim.world.layout import Setting
from sim.world.parameters_judgement import MEMBERSHIP_WEIGHTS

LOOKS = (STEP // 2, STEP)
"""Years after which a state is looked at: the first look tells a move that comes too soon."""
STANDINGS = ("outside", "frozen", "a member")
"""The answers: no member, a member that has frozen its part, any other member."""
OUT, FROZEN, MEMBER = range(len(STANDINGS))


class Stretch(NamedTuple):
    """Some years, lived from history as recorded until their first morning."""

    origin: Space
    end: int
    """The day after their last, as an ordinal."""


class SeatTrial(NamedTuple):
    """How a state stood at the end of a stretch. A `sim.calibration.subject.Question`."""

    id: str
    organisation: str
    crisis: str
    year: int
    """The last of all that are asked from the same origin: they are left out together."""
    answer: int
    before: int
    """How it stood at its beginning."""
    stretch: int
    state: int
    asked: None = None


def standings(space: Space) -> np.ndarray:
    """How each state stands today to the organisation in focus, a place in `STANDINGS`."""
    world = space.world
    status = world.seats["status"][int(world.now["focus"][0])]
    return np.where(status == kinds.FROZEN, FROZEN, MEMBER * np.take(kinds.IS_IN, status))


class Seats:
    """Every state but the leading power, stretch by stretch. A `sim.calibration.subject.Subject`."""

    name, weights, yes = "membership", MEMBERSHIP_WEIGHTS, (FROZEN, MEMBER)

    def __init__(self, start: Start, occasions: Sequence[Occasion]) -> None:
        """Live history as recorded. A record that tells of no change of membership gives no trials: its silence is no evidence.

        Nor does a span so short that no years could be left out. Raises RecordFault when the world cannot be lived so.
        """
        self._setting, self._stretches, self.trials = start.setting, list[Stretch](), list[SeatTrial]()
        if not seat_changes(occasions, start.names) or len(years_asked(start)) < 2:
            return
        past, span = Past(start, occasions), start.scenario.span
        for last in years_asked(start):
            past.live_to(date(last - STEP + 1, 1, 1).toordinal())
            origin = past.space.fork()
            for year in (last - STEP + look for look in LOOKS):
                self._stretches.append(Stretch(origin, min(date(year, 12, 31), span.last).toordinal() + 1))
                past.live_to(self._stretches[-1].end)
                self.trials += self._asked(start, past.space, year, last)

    def _asked(self, start: Start, then: Space, year: int, last: int) -> Iterator[SeatTrial]:
        """The questions about the newest stretch, which ends with `year`; `last` is the year of the last one from its origin."""
        world, stretch = then.world, len(self._stretches) - 1
        before, after = standings(self._stretches[stretch].origin).tolist(), standings(then).tolist()
        for state in np.flatnonzero(world.states["present"]).tolist():
            if state != world.organisations["leading"][world.now["focus"][0]]:
                name = f"{start.names.states[state]} {STANDINGS[after[state]]} at the end of {year}"
                yield SeatTrial(name, start.scenario.focus, str(last), last, after[state], before[state], stretch, state)

    def worlds(self) -> list[np.ndarray]:
        """The first morning of each stretch."""
        return [stretch.origin.buffer for stretch in self._stretches]

    def lived(self, rows: np.ndarray, seeds: range, jobs: int) -> np.ndarray:
        """Trials, rows, the share of runs with each of `STANDINGS` and that of appeals, which is 0."""
        with ThreadPoolExecutor(jobs) as crew:
            shares = list(crew.map(lambda stretch: self._shares(stretch, rows, seeds), self._stretches))
        return np.pad([shares[trial.stretch][:, trial.state] for trial in self.trials], ((0, 0), (0, 0), (0, 1)))

    def forecast(self, part: np.ndarray, row: np.ndarray, seeds: range) -> np.ndarray:
        """The share of runs with each of `STANDINGS`, a row for each of some trials."""
        asked = list(compress(self.trials, part))
        shares = {place: self._shares(self._stretches[place], row, seeds) for place in {trial.stretch for trial in asked}}
        return np.array([shares[trial.stretch][0, trial.state] for trial in asked])

    def usual(self, part: np.ndarray, groups: Sequence[str]) -> np.ndarray:
        """What became in the other stretches of states that stood as this one did."""
        before, after = np.array([(trial.before, trial.answer) for trial in self.trials])[part].T
        chances = np.empty((len(after), len(STANDINGS)))
        for standing in set(before.tolist()):
            alike = before == standing
            chances[alike] = rivals.base_rate(after[alike], len(STANDINGS), np.array(groups)[alike].tolist())
        return chances

    def _shares(self, stretch: Stretch, rows: np.ndarray, seeds: range) -> np.ndarray:
        """Rows of parameters, states, the share of runs that end a stretch with each of `STANDINGS`."""
        setting, told = Setting(*(table.copy() for table in self._setting)), []
        for row in rows:
            setting.parameters[0] = row
            ends = [standings(space) for space, _ in futures(stretch.origin, setting, stretch.end, seeds)]
            told.append(np.eye(len(STANDINGS))[ends].mean(axis=0))
        return np.array(told)
