"""Read a timeline into items, each of which can become a sentence, and note who held office at the time."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import groupby

import numpy as np

from sim.game.article.narratives import Narratives
from sim.game.article.timeline import CardAnswer, Timeline
from sim.game.article.words import year_of
from sim.narration.chronicle import Chronicler, Line
from sim.narration.matters import Matter
from sim.narration.script import BRINGS
from sim.rules.vocab import deals, kinds

LEADER_CHANGES = (kinds.E_LEADER, kinds.E_LEADER_LEFT)
AUTHORED = (kinds.E_HAPPENED, kinds.E_MESSAGE, kinds.E_CHOSEN)
"""Kinds whose subject is a scripted event, and whose words are its author's."""
MINOR_EFFECTS = frozenset({
    kinds.E_AMENDED, kinds.E_BASE_OPENED, kinds.E_BASE_CLOSED, kinds.E_OBSERVER, kinds.E_PARTNER, kinds.E_FORCE_CREATED,
})  # fmt: skip
"""Kinds that stay out of the article together with the event that brought them."""


@dataclass
class Item:
    """A matter of the chronicle, or a player's answer to a card."""

    matter: Matter
    rows: list[np.record]
    """All the rows that it reports; the first one gives its kind. A card's answer has none."""
    serial: float
    """Its place in the chronicle. A card's answer falls between two rows."""
    narrative: str = ""
    """The author's past-tense clause, with its placeholders."""
    card: CardAnswer | None = None
    echoes: list["Item"] = field(default_factory=list)
    """Later items that its sentence covers: other states' same decision, or the same appeal with the same result."""
    is_repeat: bool = False
    covered: list[np.record] = field(default_factory=list)
    """The rows of other items whose sentences would only repeat its own."""

    @property
    def first(self) -> np.record:
        """The row with which it began."""
        return self.rows[0]

    @property
    def kind(self) -> int:
        """The kind of its first row. A card's answer counts as a choice."""
        return int(self.first["kind"]) if self.rows else kinds.E_CHOSEN

    @property
    def day(self) -> int:
        """The day on which it began."""
        return self.matter.day

    @property
    def who(self) -> int:
        """The state that it is mainly about, or -1."""
        return self.card.state if self.card is not None else int(self.first["who"])

    @property
    def states(self) -> list[int]:
        """All the states that did what it reports."""
        return [int(row["who"]) for row in self.rows if row["kind"] == self.kind] or [self.who]

    @property
    def is_bought_vote(self) -> bool:
        """Whether it is a deal for a vote."""
        return self.kind == kinds.E_DEAL and self.first["detail"] % deals.TERM_BASE in (deals.YES, deals.NO)

    @property
    def event(self) -> int:
        """The scripted event that it reports, or -1."""
        return int(self.first["subject"]) if self.rows and self.kind in AUTHORED else -1


class Collector(Chronicler):
    """A chronicler that keeps its matters as items instead of printing them."""

    def __init__(self, timeline: Timeline) -> None:
        """Read the whole timeline into `items`, in the order of the chronicle."""
        super().__init__(timeline.scenario, timeline.names, timeline.language, timeline.seed, timeline.first_world)
        self.narratives = Narratives(timeline)
        self.items: list[Item] = []
        self.reigns = [[(-1, self._leader(state))] for state in range(len(timeline.names.states))]
        """For each state, its leaders by name, each with the serial of the row that installed them."""
        self.focus = timeline.focus
        self.secretaries = [(-1, self.narrator.secretaries.name_of(self.focus, self.language))]
        """The same for the organisation's secretaries general."""
        self.weighed: dict[int, list[np.record]] = {}
        """By the serial of a generated crisis, the risk that was weighed for it, followed by its motives or its cause."""
        self.ratification_days: set[int] = set()
        """The days on which members answered a demand to ratify a new charter."""
        self.tell((), timeline.rulings)
        for _, rows in groupby(timeline.rows, key=lambda row: year_of(row["day"])):
            self.tell(rows, ())
        self.rest()
        for given in timeline.answers:
            serial = max((float(row["serial"]) for row in timeline.rows if self._precedes(row, given)), default=-0.5) + 0.5
            self.items.append(Item(Matter(given.day, []), [], serial, self.narratives.of_card(given), given))
        self.items.sort(key=lambda item: (item.day, item.serial))

    def _precedes(self, row: np.record, given: CardAnswer) -> bool:
        """Return whether a row comes before a card's answer. On the same day, only a new crisis and a dated event do."""
        if row["day"] != given.day:
            return bool(row["day"] < given.day)
        entry = self.narratives.entry(int(row["subject"])) if row["kind"] == kinds.E_HAPPENED else None
        return row["kind"] == kinds.E_CRISIS_OPENED or (entry is not None and entry.at is not None)

    def _leader(self, state: int) -> str:
        return self.narrator.leaders.name_of(state, self.language)

    def leader(self, state: int, serial: float) -> str:
        """Return the name of a state's leader just after a row of the chronicle, or "" if it is not known."""
        return next(name for since, name in reversed(self.reigns[state]) if since <= serial)

    def secretary(self, serial: float) -> str:
        """Return the name of the secretary general just after a row of the chronicle, or "" if it is not known."""
        return next(name for since, name in reversed(self.secretaries) if since <= serial)

    def take(self, row: np.record) -> None:
        """Process a row, and note what the narrator knows only at this moment."""
        weighed = self.narrator.weighed
        if row.kind == kinds.E_CRISIS_OPENED and weighed and weighed[0].subject < 0:
            if (weighed[0].day, {weighed[0].who, weighed[0].whom}) == (row.day, {row.who, row.whom}):
                self.weighed[int(row.subject)] = list(weighed)
        super().take(row)
        if row.kind in LEADER_CHANGES:
            name = self._leader(int(row.who))
            if name or row.kind == kinds.E_LEADER or row.detail != kinds.TERM_ENDED:  # otherwise the successor is yet to come
                self.reigns[row.who].append((int(row.serial), name))
        elif row.kind in (kinds.E_HAPPENED, kinds.E_SECRETARY):
            self.secretaries.append((int(row.serial), self.narrator.secretaries.name_of(self.focus, self.language)))

    def take_event(self, row: np.record, sentence: str = "") -> None:
        """Let an event stand for its effects only if it has a narrative. Otherwise the engine's rows tell them."""
        super().take_event(row, sentence)
        effects = self.effects[row.subject] if row.subject < len(self.effects) else frozenset()
        self.ratification_days.add(self.ratified_on)
        if self.narratives.of_event(row):
            self.event = self.event or self.add(row)
            self.brought = frozenset(kind for effect in effects if "choice" not in effects for kind in BRINGS.get(effect, ()))
            self.brought -= {kinds.E_CRISIS_ENDED, kinds.E_OUTCOME}  # no author knows the toll
        else:
            self.brought &= {kinds.E_CRISIS_OPENED, *(MINOR_EFFECTS if self.narratives.is_left_out(int(row.subject)) else ())}
        if self.event is not None:
            self.event.is_open = False

    def take_choice(self, row: np.record) -> bool:
        """Keep a choice apart from the title of its event, on the day on which it was made."""
        return False

    def is_unannounced(self, row: np.record) -> bool:
        """Keep every change of leader, since later sentences may name the newcomer."""
        return False

    def lines(self, matters: Iterable[Matter]) -> Iterator[Line]:
        """Keep the finished matters, and return no lines."""
        for matter in matters:
            row, read = matter.rows[0], {kinds.E_HAPPENED: self.narratives.of_event, kinds.E_CHOSEN: self.narratives.of_choice}
            narrative = read[int(row.kind)](row) if int(row.kind) in read else ""
            self.items.append(Item(matter, list(matter.rows), float(row.serial), narrative))
        return iter(())
