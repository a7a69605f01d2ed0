"""Find where two scenarios first diverge: the first day on which, for the same seed, an event occurs in only one.

Random numbers are keyed to events rather than to draw order (`sim.rules.world.rng`), so both runs are identical until the change
between the scenarios matters. The change itself is not a consequence, and is ignored: the events that the scenarios define
differently with their direct effects, and all scripted amendments and messages.
"""

import datetime
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from heapq import merge
from itertools import chain, groupby, islice, repeat
from typing import NamedTuple

import numpy as np

from sim.experiments.comparison.changes import changed_events
from sim.narration.motions import motion_descriptions
from sim.narration.script import BRINGS, effects_of
from sim.narration.sentences import sentence
from sim.rules.engine.run import Drained, Run
from sim.rules.vocab import kinds
from sim.rules.vocab.events import EVENTS
from sim.scenario.build import Start
from sim.scenario.models.name_index import Names, Renaming

WRITTEN = (kinds.E_AMENDED, kinds.E_MESSAGE, kinds.E_EDIT)
"""Event kinds that come directly from the scenario, and so are not consequences of a change."""
LINES = 12
"""The number of differing events shown in each example."""
STORIES = 3
STRIDE = 730
"""The days that are simulated at a time."""

Happened = tuple[str, str, str, str, str]
"""The identity of an event: kind, who, whom, organisation and the name of its detail or scripted event."""


class Difference(NamedTuple):
    """An event that occurs in only one of two scenarios."""

    day: int
    kind: str
    text: str
    in_second: bool

    @property
    def date(self) -> datetime.date:
        """The day as a date."""
        return datetime.date.fromordinal(self.day)


class Divergence(NamedTuple):
    """The differences between two runs of one seed on the first day that has any; empty if they never diverge."""

    seed: int
    first: tuple[Difference, ...]

    @property
    def day(self) -> int | None:
        """The day of the first divergence, or None."""
        return self.first[0].day if self.first else None

    @property
    def sign(self) -> tuple[str, str, bool] | None:
        """The grouping key: the kind and text of the first difference, and which scenario it occurred in."""
        return (self.first[0].kind, self.first[0].text, self.first[0].in_second) if self.first else None


class DivergenceExample(NamedTuple):
    """An example of one kind of divergence: a seed, the number of seeds like it, and its first differing events."""

    seed: int
    seeds: int
    lines: tuple[Difference, ...]


class ComparedEvent(NamedTuple):
    """An event's identity, with a reference to its row for formatting."""

    day: int
    identity: Happened
    part: Drained
    place: int
    renames: tuple[Renaming, ...] = ()

    def text(self, names: Names) -> str:
        """Return the event as a sentence."""
        names = replace(names, renames=self.renames) if self.renames else names
        return sentence(self.part.events[self.place], names, motion_descriptions(self.part.rulings, names))


def chronicle(start: Start, seed: int, changed: Mapping[str, frozenset[int]]) -> Iterator[ComparedEvent]:
    """Yield a run's events, except quiet and untitled ones, those in `WRITTEN`, and the `changed` ones with their effects.

    The run is simulated only as far as it is read.
    """
    names, run = start.names, Run(start, seed)
    script, script_day, direct = "", 0, frozenset[int]()
    ends = [run.last_day + 1] if start.agents else range(run.day + STRIDE, run.last_day + STRIDE + 1, STRIDE)
    for part in (part for end in ends for part in run.live(min(end, run.last_day + 1))):
        names = names.with_renames(part.events)
        for place, (_, day, number, who, whom, organisation, subject, detail, *_) in enumerate(part.events.tolist()):
            kind = EVENTS[number]
            if number in (kinds.E_HAPPENED, kinds.E_CHOSEN):
                script, script_day = names.events[subject] if subject < len(names.events) else "", day
                direct = changed.get(script, frozenset())
                if script in changed or (number == kinds.E_HAPPENED and not names.words("events", script)):
                    continue
            if kind.is_quiet or number in WRITTEN or (day == script_day and number in direct):
                continue
            words = kinds.DETAILS.get(kind.detail, ())
            identity = (
                kind.name,
                names.states[who] if who >= 0 else "",
                names.states[whom] if whom >= 0 else "",
                names.organisations[organisation] if organisation >= 0 else "",
                script if number == kinds.E_HAPPENED else words[detail] if 0 <= detail < len(words) else "",
            )
            yield ComparedEvent(day, identity, part, place, names.renames)


def _changed_by_side(starts: Sequence[Start]) -> list[dict[str, frozenset[int]]]:
    """Return for each scenario the events that the two define differently, with the kinds of event that they bring."""
    changed = changed_events(*(start.scenario for start in starts))
    return [
        {
            name: frozenset(kind for effect in effects for kind in BRINGS.get(effect, ()))
            for name, effects in zip(start.names.events, effects_of(start.scenario, start.names), strict=True)
            if name in changed
        }
        for start in starts
    ]


def _differing_days(
    starts: Sequence[Start], changed: Sequence[Mapping[str, frozenset[int]]], seed: int
) -> Iterator[list[Difference]]:
    """Yield, for each day that has any, the events that occur in only one scenario, the first scenario's first."""
    sides = (
        zip(chronicle(start, seed, own), repeat(side)) for side, (start, own) in enumerate(zip(starts, changed, strict=True))
    )
    for day, group in groupby(merge(*sides, key=lambda one: one[0].day), key=lambda one: one[0].day):
        events, found = [*group], []
        surplus = Counter((event.identity, side) for event, side in events)
        surplus -= Counter((event.identity, 1 - side) for event, side in events)
        for event, side in events if surplus else ():
            if surplus[event.identity, side] > 0:
                surplus[event.identity, side] -= 1
                found.append(Difference(day, event.identity[0], event.text(starts[side].names), side == 1))
        if found:
            yield found


def differences(first: Start, second: Start, seed: int) -> Iterator[Difference]:
    """Yield the events that occur in only one scenario for a seed, by day."""
    return chain.from_iterable(_differing_days((first, second), _changed_by_side((first, second)), seed))


def first_divergences(
    first: Start, second: Start, seeds: Iterable[int], progress: Callable[[int], None] = lambda _done: None
) -> list[Divergence]:
    """Return the first divergence for each seed. `progress` receives the number done."""
    found: list[Divergence] = []
    changed = _changed_by_side((first, second))
    for seed in seeds:
        found.append(Divergence(seed, tuple(next(_differing_days((first, second), changed, seed), ()))))
        progress(len(found))
    return found


def stories(first: Start, second: Start, found: Sequence[Divergence]) -> list[DivergenceExample]:
    """Return the `STORIES` commonest kinds of divergence, each illustrated by its first seed."""
    ways = Counter(parting.sign for parting in found if parting.first)
    by_sign = {parting.sign: parting.seed for parting in reversed(found)}
    return [
        DivergenceExample(by_sign[sign], count, tuple(islice(differences(first, second, by_sign[sign]), LINES)))
        for sign, count in ways.most_common(STORIES)
    ]


class DivergenceDates(NamedTuple):
    """The number of seeds that diverge, and the dates by which 10 %, 50 % and 90 % of those have."""

    seeds: int
    parted: int
    early: datetime.date | None
    middle: datetime.date | None
    late: datetime.date | None


def when(found: Sequence[Divergence]) -> DivergenceDates:
    """Return the distribution of the date of first divergence."""
    days = sorted(parting.day for parting in found if parting.day is not None)
    if not days:
        return DivergenceDates(len(found), 0, None, None, None)
    quantiles = np.quantile(days, (0.1, 0.5, 0.9), method="lower")
    return DivergenceDates(len(found), len(days), *(datetime.date.fromordinal(int(day)) for day in quantiles))
