"""Find where two scenarios first diverge: the first day on which, for the same seed, an event occurs in only one.

Random numbers are keyed to events rather than to draw order (`sim.rules.world.rng`), so both runs are identical until the change
between the scenarios matters. The change itself is not a consequence, and is ignored: the events that the scenarios define
differently with their direct effects, and all scripted amendments and messages.
"""

import datetime
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice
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


def chronicle(start: Start, seed: int, changed: frozenset[str] = frozenset()) -> Iterator[ComparedEvent]:
    """Yield a run's events, except quiet and untitled ones, those in `WRITTEN`, and the `changed` ones with their effects."""
    names = start.names
    effects = effects_of(start.scenario, names) if changed else []
    script, script_day, direct = "", 0, set()
    for part in Run(start, seed).live():
        names = names.with_renames(part.events)
        for place, (_, day, number, who, whom, organisation, subject, detail, _) in enumerate(part.events.tolist()):
            kind = EVENTS[number]
            if number in (kinds.E_HAPPENED, kinds.E_CHOSEN):
                script, script_day = names.events[subject] if subject < len(names.events) else "", day
                direct = {brought for key in effects[subject] for brought in BRINGS.get(key, ())} if script in changed else set()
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


def differences(first: Start, second: Start, seed: int) -> Iterator[Difference]:
    """Yield the events that occur in only one scenario for a seed, by day, with the first scenario's first within a day."""
    starts = (first, second)
    changed = changed_events(first.scenario, second.scenario)
    sides = [_by_day(chronicle(start, seed, changed)) for start in starts]
    for day in sorted({*sides[0], *sides[1]}):
        counted = [Counter(event.identity for event in side.get(day, ())) for side in sides]
        for place, side in enumerate(sides):
            alone = counted[place] - counted[1 - place]
            for event in side.get(day, ()) if alone else ():
                if alone[event.identity] > 0:
                    alone[event.identity] -= 1
                    yield Difference(day, event.identity[0], event.text(starts[place].names), place == 1)


def _by_day(events: Iterable[ComparedEvent]) -> Mapping[int, list[ComparedEvent]]:
    """Group events by day, preserving their order."""
    days = defaultdict(list)
    for event in events:
        days[event.day].append(event)
    return days


def first_divergence(first: Start, second: Start, seed: int) -> Divergence:
    """Return the first divergence of two scenarios for a seed."""
    found: list[Difference] = []
    for difference in differences(first, second, seed):
        if found and difference.day != found[0].day:
            break
        found.append(difference)
    return Divergence(seed, tuple(found))


def first_divergences(
    first: Start, second: Start, seeds: Iterable[int], go_on: Callable[[int], bool] = lambda _done: True
) -> list[Divergence]:
    """Return the first divergence for each seed. `go_on` receives the number done and returns False to stop."""
    found: list[Divergence] = []
    for seed in seeds:
        found.append(first_divergence(first, second, seed))
        if not go_on(len(found)):
            break
    return found


def stories(first: Start, second: Start, found: Sequence[Divergence], most: int = STORIES) -> list[DivergenceExample]:
    """Return the `most` commonest kinds of divergence, each illustrated by its first seed."""
    ways = Counter(parting.sign for parting in found if parting.first)
    by_sign = {parting.sign: parting.seed for parting in reversed(found)}
    return [
        DivergenceExample(by_sign[sign], count, tuple(islice(differences(first, second, by_sign[sign]), LINES)))
        for sign, count in ways.most_common(most)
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
