"""The acts of a history, which a thread prepares ahead of the spectator: its opening, each crisis, and its ending."""

from collections.abc import Hashable, Iterable, Iterator
from functools import partial
from statistics import fmean
from typing import NamedTuple, TypeVar, cast

from sim.game.watch.history import History
from sim.game.watch.what_if import continuations, follows_source, others_follow_source, under_rule
from sim.gui.i18n import text_languages
from sim.gui.map.worker import Worker, raise_if_cancelled
from sim.gui.screens.watch.beats import Beat
from sim.gui.screens.watch.bridges import bridge_before, ending_of, opening_of
from sim.gui.screens.watch.episode_beats import EpisodeBeats
from sim.gui.screens.watch.fighting import LostLand
from sim.gui.screens.watch.timeline import Stop, stops_of
from sim.narration.crises import CrisisRecord
from sim.rules.vocab import kinds

T = TypeVar("T")
OPENING = -1
"""The number of a history's first act. The episodes count from 0, and the ending follows them."""


def beats_of(history: History, act: int, palette: str) -> tuple[Beat, ...]:
    """Return the beats of an act, beginning with its bridge if it has one."""
    if act == OPENING:
        return opening_of(history, palette)
    bridge = bridge_before(history, act, palette)
    own = EpisodeBeats(history, history.episodes[act], palette) if act < len(history.episodes) else [ending_of(history, palette)]
    beats, lost = _looking_ahead([*filter(None, [bridge]), *own], history.next_appeal(act + 1)), LostLand()
    return tuple(beat._replace(stage=lost.drawn_on(beat.stage, history, beat.day)) for beat in beats)


def _looking_ahead(beats: list[Beat], horizon: int) -> Iterator[Beat]:
    """Yield the beats of an act, and mark those that end after the day `horizon`, on which a later act begins."""
    shown = min(beats[0].day, horizon)
    for beat in beats:
        yield beat._replace(ahead=max(0, beat.day - shown)) if beat.last_day > horizon else beat
        shown = beat.last_day


def is_by_ballot(history: History, episode: CrisisRecord) -> bool:
    """Return whether a crisis's deciding vote, or else one on troops, counts votes instead of needing consensus."""
    vote = episode.roll_call
    day, matter = (episode.day, kinds.USE_OF_FORCE) if vote is None else (int(vote.ruling.day), int(vote.ruling.matter))
    return bool(history.morning_of(day + 1)[0].space.world.procedures["rule"][episode.council, matter] > kinds.UNANIMITY)


class Act(NamedTuple):
    """The beats of an act, whether its council decides by ballot and, outside a crisis, whether it follows the source."""

    beats: tuple[Beat, ...]
    is_by_ballot: bool = False
    follows_source: bool | None = None
    is_repeat: bool = False
    """Whether it is a replay whose war is left out, because nothing differs in it."""


class Replay(NamedTuple):
    """A crisis under the other voting rule: the history that follows, its act there, and the crisis in both.

    `after` is None if the crisis does not break out under that rule.
    """

    history: History
    act: int
    before: CrisisRecord
    after: CrisisRecord | None


def _act(history: History, act: int, palette: str) -> Act:
    if 0 <= act < len(history.episodes):
        return Act(beats_of(history, act, palette), is_by_ballot(history, history.episodes[act]))
    return Act(beats_of(history, act, palette), follows_source=follows_source(history))


def _replay(history: History, act: int) -> Replay:
    before = history.episodes[act]
    other, after = under_rule(history, before, is_ballot=not is_by_ballot(history, before))
    if after is None:
        return Replay(history, act, before, None)
    other.include(after)
    return Replay(other, [one.serial for one in other.episodes].index(after.serial), before, after)


def _giving_way(items: Iterable[T]) -> Iterator[T]:
    for item in items:
        raise_if_cancelled()
        yield item


def _samples(history: History, act: int) -> tuple[CrisisRecord, ...]:
    return tuple(_giving_way(continuations(history, history.episodes[act])))


def _share_of_source(history: History) -> float:
    return fmean(_giving_way(others_follow_source(history)))


class Programme:
    """Computes what a spectator is about to see. Each method returns None until its result is there."""

    def __init__(self, is_patient: bool) -> None:
        """With `is_patient`, the methods compute at once what is wanted now."""
        self._is_patient = is_patient
        self._stages, self._shares = Worker("queries: stages"), Worker("queries: shares")
        self._results: dict[Hashable, object] = {}

    def close(self) -> None:
        """Stop the threads."""
        self._stages.close()
        self._shares.close()

    def _result(self, worker: Worker, job: "partial[T]", key: Hashable = (), is_urgent: bool = True) -> T | None:
        key, is_idle = (job.func, job.args, key), worker.idle
        self._results |= worker.take() or {}
        if key not in self._results and self._is_patient and is_urgent:
            self._results[key] = job()
        elif key not in self._results and is_idle and not self._is_patient:
            worker.want(lambda: {key: job()})
        return cast(T | None, self._results.get(key))

    def act(self, history: History, act: int, palette: str, is_urgent: bool = True) -> Act | None:
        """Return an act in the language of the screens."""
        return self._result(self._stages, partial(_act, history, act, palette), text_languages(), is_urgent)

    def stops(self, history: History) -> tuple[Stop, ...] | None:
        """Return the timeline in the language of the screens."""
        return self._result(self._stages, partial(stops_of, history), text_languages())

    def replay(self, history: History, act: int) -> Replay | None:
        """Return an act's crisis under the other voting rule, with the same draws."""
        return self._result(self._stages, partial(_replay, history, act))

    def samples(self, history: History, act: int) -> tuple[CrisisRecord, ...] | None:
        """Return the continuations of an act's crisis with other draws."""
        return self._result(self._shares, partial(_samples, history, act))

    def share_of_source(self, history: History) -> float | None:
        """Return the share of the scenario's histories that follow its source, which must have a course."""
        return self._result(self._shares, partial(_share_of_source, history))
