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
    refused = {one.serial: one.instrument for one in rulings if one.refused is not None and one.instrument != "none"}
    for row in rows:
        rung = refused.get(int(row.motion or row.subject)) if row.kind == kinds.E_INADMISSIBLE else None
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
