"""Forecast a crisis from its origin: replay recorded history to the crisis's first day, then simulate many possible futures.

At the forecast origin all later scripted events and the documented ends of all open crises are erased, so that no recorded
outcome or response leaks into a forecast.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial

import numpy as np

from sim.experiments.batch.failed_runs import require_sound
from sim.experiments.hindcast.conflict_outcomes import end_in, fight_on
from sim.experiments.hindcast.questions import Question
from sim.rules.engine.crisis_rollouts import ASKED, count_futures, draw_hidden
from sim.rules.engine.day import OF_NOBODY, TO_BE_DRAINED, begin_if_new, simulate_until
from sim.rules.engine.pool_growth import with_enough_rows
from sim.rules.engine.run import Ruling, drain
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import OUTCOMES, RUNNING
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.build import Start
from sim.scenario.record.recorded_decisions import ANSWERS, NONE, Occasion
from sim.scenario.record.replay_record import ANSWER_AT, PAST, HistoryReplay, as_documented

HORIZON = 460
"""Days within which a response counts. The slowest on record, for Tajikistan in 1993, took 454."""


@dataclass(frozen=True)
class ForecastOrigin:
    """A forecast origin: the world state at the end of the first day of a crisis."""

    question: Question
    space: StateBuffer
    crisis: int
    """Serial number of the crisis in question, or 0 if the simulation had none."""
    about: int
    """The event that opened the crisis. This is the question's event, unless that is an offer made in an older crisis."""
    can_ask: bool
    """Whether the target has an organisation to appeal to."""
    asked: bool
    """Whether the target appealed according to the record."""


@dataclass(frozen=True)
class Forecast:
    """The aggregated results of many runs for one question."""

    eve: ForecastOrigin
    runs: int
    answers: np.ndarray
    """The share of runs that ended with each of `ANSWERS`."""
    appeal: float | None
    """The share of runs in which the target appealed, or None if it had no organisation to appeal to."""
    ends: np.ndarray
    """The share of runs with each conflict outcome in `sim.rules.vocab.theatre.OUTCOMES`; index 0 means still running.

    A conflict with a recorded outcome is simulated to its end (`sim.experiments.hindcast.conflict_outcomes`), others only for
    `HORIZON` days.
    """
    days: tuple[float, ...]
    """Days until the response, for each run that had one."""
    troops: tuple[float, ...]
    """Total troops that arrived, for each run in which any did."""


FACTS = (
    "a state attacks",
    "a member attacks",
    "on treaty territory",
    "against a member",
    "against the leading power",
    "intensity",
    "outside hand",
)
"""Names of the covariates that are publicly known on the first day of a crisis."""


def facts_of(eve: ForecastOrigin) -> list[float]:
    """Return the covariates (`FACTS`) of a crisis, or all zeros if the simulation has no such crisis."""
    world = eve.space.world
    crisis, focus = crisis_now(eve.space, eve.crisis), int(world.now["focus"][0])
    if crisis is None:
        return [0.0] * len(FACTS)
    is_in = np.isin(world.seats["status"][focus], kinds.IN)
    is_attack = crisis.aggressor >= 0 and int(crisis.kind) in (kinds.AGGRESSION, kinds.BORDER_CLASH)
    return [
        float(is_attack),
        float(crisis.aggressor >= 0 and is_in[crisis.aggressor]),
        float(crisis.treaty_territory),
        float(is_in[crisis.target]),
        float(crisis.target == world.organisations["leading"][focus]),
        float(crisis.intensity),
        float(crisis.external),
    ]


def forecast_origins(start: Start, occasions: Sequence[Occasion], questions: Sequence[Question]) -> list[ForecastOrigin]:
    """Return the forecast origin of each question from one replay of history. `questions` must be sorted by day."""
    past, found = HistoryReplay(start, occasions), list[ForecastOrigin]()
    for question in questions:
        past.live_to(question.day + 1)
        found.append(_eve(past.space, question, start.names.states))
    return found


def origin_without_record(start: Start, question: Question) -> ForecastOrigin:
    """Return the forecast origin of a question in a scenario without a record, by simulating from its first day."""
    first, setting = start.world(PAST), as_documented(start.setting, [])
    begin_if_new(first.world, setting)
    ((space, _),) = futures(first, setting, question.day + 1, [PAST])
    return _eve(space, question, start.names.states)


def _eve(past: StateBuffer, question: Question, states: Sequence[str]) -> ForecastOrigin:
    """Copy the world state at the end of a crisis's first day and erase the scripted future."""
    space = past.fork()
    world = space.world
    serial = _crisis_of(space, question)
    asking = (world.decisions["kind"] == kinds.APPEAL) & (world.decisions["subject"] == serial) & (world.decisions["serial"] > 0)
    world.crises["until"][world.crises["stage"] == kinds.CRISIS_OPEN] = NEVER
    world.theatres["until"][world.theatres["crisis"] > 0] = NEVER
    world.theatres["ends"] = RUNNING
    world.events["cancelled"] = 1
    crisis = crisis_now(space, serial)
    if crisis is None:
        return ForecastOrigin(question, space, 0, question.event, can_ask=False, asked=False)
    asked = states[int(crisis.target)] in question.occasion.asked_by
    return ForecastOrigin(question, space, serial, int(crisis.event), bool(asking.any()), asked)


def crisis_now(space: StateBuffer, serial: int) -> np.record | None:
    """Return the crisis with this serial number, or None if it no longer exists."""
    rows = space.world.crises
    found = np.flatnonzero(rows["serial"] == serial)
    return rows[found[0]] if serial > 0 and len(found) else None


def _crisis_of(space: StateBuffer, question: Question) -> int:
    """Return the serial number of the crisis that the event opened, or in which it offered peacekeepers; 0 if there is none."""
    world = space.world
    opened = int(world.events["crisis"][question.event])
    if opened:
        return opened
    rows = world.decisions
    offered = (rows["serial"] > 0) & (rows["kind"] == kinds.CONSENT) & (rows["organisation"] >= 0)
    offered &= rows["opened"] == question.day
    return int(rows["subject"][offered][0]) if offered.any() else 0


def forecast(eve: ForecastOrigin, setting: Setting, seeds: range) -> Forecast:
    """Simulate from a forecast origin once per seed and aggregate the results."""
    told = ForecastAccumulator(eve)
    for space, parts in futures(eve.space, setting, eve.question.day + 1 + HORIZON, seeds, eve.crisis):
        for events, rulings in parts:
            told.hear(events, rulings)
        told.close_answer(space)
        told.close_run(fight_on(space, setting, eve.crisis) if eve.question.occasion.ended and told.is_fighting else RUNNING)
    return told.forecast()


Part = tuple[np.ndarray, list[Ruling]]
"""Events and rulings of a part of a run, in order."""


def futures(
    origin: StateBuffer, setting: Setting, end: int, seeds: Iterable[int], crisis: int = 0
) -> Iterator[tuple[StateBuffer, list[Part]]]:
    """Simulate from `origin` up to but excluding day `end`, and yield the final state and the output for each seed.

    The yielded state buffer is overwritten by the next run. `crisis` is the serial number of a crisis that has just begun; its
    hidden values are sampled again for each run.
    """

    def future(seed: int, space: StateBuffer) -> list[Part]:
        space.world.now["seed"] = np.uint64(seed)
        draw_hidden(space.world, setting, crisis)
        parts, why = list[Part](), TO_BE_DRAINED
        while why == TO_BE_DRAINED:
            why = int(simulate_until(space.world, setting, end, OF_NOBODY))
            parts.append(drain(space))
        return parts

    own = origin.fork()
    for seed in seeds:
        np.copyto(own.buffer, origin.buffer)
        space, parts = with_enough_rows(origin, own, partial(future, seed))
        require_sound(space)
        yield space, parts


def count_outcomes(
    eve: ForecastOrigin, setting: Setting, seeds: range, horizon: int = HORIZON, space: StateBuffer | None = None
) -> tuple[np.ndarray, float]:
    """Return the share of runs with each of `ANSWERS` and the share in which the target appealed.

    About ten times faster than `forecast`. For repeated calls, pass a fork of the origin's state as `space` to reuse it.
    """
    own, counts = space or eve.space.fork(), np.zeros(ASKED + 1, np.int64)

    def count(seed: int, space: StateBuffer) -> np.ndarray:
        here, found = space.buffer.view(np.int64), np.zeros_like(counts)
        origin = eve.space.buffer.view(np.int64) if space is own else here
        count_futures(space.world, setting, here, origin, eve.question.day + 1 + horizon, seed, 1, eve.crisis, eve.about, found)
        return found

    for seed in seeds:
        lived, found = with_enough_rows(eve.space, own, partial(count, seed))
        require_sound(lived)
        counts += found
    answers, before = np.zeros(len(ANSWERS)), answer_now(eve.space, eve.about)
    for instrument, runs in enumerate(counts[:ASKED]):
        answer = ANSWER_AT[instrument]
        answers[answer if answer > before else NONE] += runs
    return answers / len(seeds), float(counts[ASKED]) / len(seeds)


class ForecastAccumulator:
    """Accumulates the results of successive runs from one forecast origin."""

    def __init__(self, eve: ForecastOrigin) -> None:
        """Start with empty counts."""
        self._eve = eve
        world = eve.space.world
        self._granted_before = answer_now(eve.space, eve.about)
        self._first_serial = int(world.now["next_serial"][0])
        self._answers = np.zeros(len(ANSWERS))
        self._asked = 0
        self._ends = np.zeros(len(OUTCOMES))
        self._days: list[float] = []
        self._troops: list[float] = []
        self._begin_run()

    def _begin_run(self) -> None:
        """Reset the per-run values."""
        self._has_asked = False
        self._granted, self._answered = 0, 0
        self._ended = RUNNING
        self._force = 0.0

    def hear(self, events: np.ndarray, rulings: list[Ruling]) -> None:
        """Process events and rulings drained from the current run's ring buffers."""
        kind, subject = events["kind"], events["subject"]
        self._has_asked |= bool(((kind == kinds.E_APPEAL) & (subject == self._eve.crisis)).any())
        self._force += float(events["value"][(kind == kinds.E_ARRIVED) & (subject >= self._first_serial)].sum())
        self._ended = end_in(events, self._eve.crisis) or self._ended
        for one in rulings:
            is_vote = int(one.ruling.crisis) == self._eve.crisis and int(one.ruling.verdict) != kinds.NO_VERDICT
            if is_vote and one.votes["choice"].any():
                passed = int(one.ruling.verdict) in (kinds.ADOPTED, kinds.ADOPTED_LIMITED)
                if passed and int(one.ruling.instrument) > self._granted:
                    self._granted, self._answered = int(one.ruling.instrument), int(one.ruling.day)

    @property
    def is_fighting(self) -> bool:
        """Whether the conflict is still running in the current run."""
        return self._ended == RUNNING

    def close_answer(self, space: StateBuffer) -> None:
        """Count the response at the end of the forecast horizon."""
        answer = answer_now(space, self._eve.about)
        self._answers[answer if answer > self._granted_before else NONE] += 1

    def close_run(self, ended: int) -> None:
        """Count the results of a finished run. `ended` is the conflict's outcome if it ended after the horizon."""
        self._asked += self._has_asked
        self._ends[self._ended or ended] += 1
        if self._answered:
            self._days.append(float(self._answered - self._eve.question.day))
        if self._force:
            self._troops.append(self._force)
        self._begin_run()

    def forecast(self) -> Forecast:
        """Return the forecast aggregated over all runs."""
        runs = int(self._answers.sum())
        appeal = self._asked / runs if self._eve.can_ask else None
        return Forecast(self._eve, runs, self._answers / runs, appeal, self._ends / runs, tuple(self._days), tuple(self._troops))


def answer_now(space: StateBuffer, event: int) -> int:
    """Return the response so far to the crisis of an event, as an index into `ANSWERS`."""
    return ANSWER_AT[int(space.world.events["granted"][event])]


Progress = Callable[[int, int, str], None]
"""Progress callback: (number done, total, name of the unit)."""


def forecasts(found: Sequence[ForecastOrigin], setting: Setting, seeds: range, jobs: int, progress: Progress) -> list[Forecast]:
    """Return the forecast for each origin, in order. The number of threads (`jobs`) does not affect the results."""
    made: list[Forecast] = []
    with ThreadPoolExecutor(jobs) as crew:
        for one in crew.map(lambda eve: forecast(eve, setting, seeds), found):
            made.append(one)
            progress(len(made), len(found), "crises")
    return made
