"""Add context that an event's row lacks: which measure was inadmissible, and whether a war continues.

An appeal can fall through several measures in one day, which would otherwise read as identical events. A fight absorbed by a
larger one between the same states should not be reported as ended.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence

import numpy as np

from sim.narration.events import ChronicleEvent, event_from_row
from sim.narration.motions import asked_words
from sim.narration.narrator import Narrator
from sim.narration.ruling_view import RulingView
from sim.narration.script import WITHOUT_FIGHT
from sim.rules.vocab import kinds
from sim.rules.vocab.events import EVENTS
from sim.scenario.models.name_index import Names

CRISIS_OPENED, CRISIS_ENDED = EVENTS[kinds.E_CRISIS_OPENED].name, EVENTS[kinds.E_CRISIS_ENDED].name


def events_with_context(
    rows: Iterable[np.record],
    names: Names,
    asked: Mapping[int, str],
    rulings: Sequence[RulingView],
    before: Sequence[ChronicleEvent],
    narrator: Narrator | None = None,
) -> Iterator[ChronicleEvent]:
    """Yield the events of whole days that follow `before`, naming the measure in each inadmissible request."""
    seen: dict[tuple[int, int], int] = {}
    for row in rows:
        motion = ""
        if row.kind == kinds.E_INADMISSIBLE:
            key = (int(row.day), int(row.subject))
            rung = rung_of(row, names, rulings, seen.get(key, 0))
            seen[key] = seen.get(key, 0) + 1
            motion = asked_words(kinds.AID, kinds.INSTRUMENTS.index(rung), int(row.who), names) if rung else ""
        one = event_from_row(row, names, asked, motion, narrator)
        ends = row.kind in (kinds.E_CRISIS_ENDED, kinds.E_OUTCOME)
        yield one._replace(is_quiet=True) if ends and one.whom is not None and fights_on(one, before) else one


def fights_on(ended: ChronicleEvent, before: Sequence[ChronicleEvent]) -> bool:
    """Return whether the two sides of an ending crisis have another one open."""
    both, over = {ended.who, ended.whom}, {ended.subject}
    for one in reversed(before):
        if one.kind == CRISIS_ENDED:
            over.add(one.subject)
        elif one.kind == CRISIS_OPENED and one.subject not in over and {one.who, one.whom} == both:
            if one.detail not in WITHOUT_FIGHT:
                return True
    return False


def rung_of(event: np.record, names: Names, rulings: Sequence[RulingView], before: int) -> str | None:
    """Return the measure of the day's refusal number `before` (from 0) on the same subject, or None if there is no ruling."""
    organisation, of_the_day = names.organisations[event.organisation], []
    for ruling in reversed(rulings):
        if ruling.day < event.day:
            break
        if ruling.day == event.day and ruling.refused is not None and ruling.organisation == organisation:
            of_the_day.append(ruling)
    about = [one for one in reversed(of_the_day) if event.subject > 0 and event.subject in (one.crisis, one.serial)]
    return about[before].instrument if before < len(about) and about[before].instrument != "none" else None
