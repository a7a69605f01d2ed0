"""Events for a searchable log: the day, the kind, the states concerned and a sentence."""

import datetime
from typing import NamedTuple

import numpy as np

from sim.narration.names import sentence_case
from sim.narration.narrator import Narrator
from sim.narration.sentences import NOTHING_KNOWN, Asked, sentence
from sim.rules.vocab import kinds
from sim.rules.vocab.events import EVENTS
from sim.scenario.models.name_index import Names

VOTE_RESULTS = (kinds.E_PASSED, kinds.E_UPHELD, kinds.E_FAILED, kinds.E_REJECTED)
"""The kinds of event that report the count on a motion, whose serial is their subject."""
COUNTED = tuple(EVENTS[kind].name for kind in VOTE_RESULTS)
"""The names of those kinds."""


class ChronicleEvent(NamedTuple):
    """An event of the chronicle. States and organisations are ids; `subject` and `detail` depend on the kind."""

    serial: int
    day: int
    kind: str
    lane: str
    who: str | None
    whom: str | None
    organisation: str | None
    subject: int
    detail: int
    value: float
    text: str
    is_quiet: bool

    @property
    def date(self) -> datetime.date:
        """The day as a date."""
        return datetime.date.fromordinal(self.day)

    @property
    def states(self) -> tuple[str, ...]:
        """The states concerned, each once."""
        return tuple(dict.fromkeys(state for state in (self.who, self.whom) if state is not None))


def event_from_row(
    row: np.record, names: Names, asked: Asked = NOTHING_KNOWN, motion: str = "", narrator: Narrator | None = None
) -> ChronicleEvent:
    """Convert a chronicle row to a `ChronicleEvent`. For `asked` and `motion`, see `sim.narration.sentences.sentence`.

    A `narrator` that has followed all earlier rows adds the names of leaders, and the places and motives of crises.
    """
    serial, day, kind, who, whom, organisation, subject, detail, value, *_ = row.item()
    is_nameless = kind == kinds.E_HAPPENED and not names.title(subject, is_plain=bool(detail))  # an internal event
    is_repeat = kind == kinds.E_HAPPENED and narrator is not None and narrator.repeats_headline(row, names)
    # The line about the exit already says that there is a successor.
    is_successor = kind == kinds.E_LEADER and detail in (kinds.DIED, kinds.RESIGNED, kinds.TERM_ENDED, kinds.VOTED_OUT)
    return ChronicleEvent(
        serial,
        day,
        EVENTS[kind].name,
        EVENTS[kind].lane,
        names.states[who] if who >= 0 else None,
        names.states[whom] if whom >= 0 else None,
        names.organisations[organisation] if organisation >= 0 else None,
        subject,
        detail,
        value,
        (narrator and narrator.follow(row, names)) or sentence_case(sentence(row, names, asked, of_hundred=True, motion=motion)),
        EVENTS[kind].is_quiet or is_nameless or is_repeat or is_successor,
    )
