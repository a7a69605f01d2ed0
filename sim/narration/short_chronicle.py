"""The chronicle that `article4 run` prints: routine is folded into one line a year, and a short crisis takes one line."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date

import numpy as np

from sim.narration.appeals import format_delay
from sim.narration.chronicle import Chronicler, Line
from sim.narration.events import VOTE_RESULTS
from sim.narration.front_captures import CAPTURES
from sim.narration.matters import Matter
from sim.narration.names import sentence_case
from sim.narration.script import WITHOUT_FIGHT
from sim.narration.year_summary import Routine, summarise_year
from sim.rules.vocab import deals, kinds, theatre
from sim.scenario.models.name_index import Names
from sim.scenario.start import Start
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import translate

MINOR_DEATHS = 25.0
"""Deaths below which a generated fight is routine. It is the threshold of an armed conflict in the Uppsala data."""
A_YEAR, SHORT = 365, 61
"""Days within which a routine fight has ended, and within which a crisis and its end share a line."""
MAY_BE_MINOR = (kinds.BORDER_CLASH, kinds.INSURGENCY, kinds.TERROR)
ENDS = (kinds.E_CRISIS_ENDED, kinds.E_OUTCOME)
WORDS_ONLY = (kinds.E_NO_APPEAL, kinds.E_SPOKE, kinds.E_MEDIATED)
OF_A_CRISIS = (kinds.E_CRISIS_OPENED, kinds.E_CEASEFIRE, *ENDS, *WORDS_ONLY)
"""Kinds whose subject is the serial of a crisis, and which are folded with it."""
OF_A_PRICE = (kinds.E_HELP_BOUGHT, kinds.E_PRICE_REFUSED, kinds.E_CAVEAT_BOUGHT, kinds.E_ALLY_KEPT, kinds.E_ALLY_UNPAID)
OF_A_ROUND = (kinds.E_WAVE_ARRIVED, kinds.E_CALLED_UP, kinds.E_CEASEFIRE_OFFERED, kinds.E_PEACE_SOUGHT, kinds.E_FIGHTS_ON)
"""Kinds that a long war repeats. Only the first of each is reported."""
ANSWERS = {kinds.E_CEASEFIRE_OFFERED: (kinds.E_FIGHTS_ON,), kinds.E_CEASEFIRE: ENDS, kinds.E_YIELDED: ENDS}
"""For a step towards the end of a war, the kinds that say what came of it. On the same day, the two share a line."""
GRAVE = (
    kinds.E_RUPTURE, kinds.E_STANDOFF, kinds.E_UPHELD, kinds.E_TROOPS_SENT, kinds.E_TROOPS_STAY, kinds.E_OWN_HELP_REFUSED,
    *CAPTURES, *OF_A_PRICE, *OF_A_ROUND, kinds.E_YIELDED, kinds.E_REFUSED_AGAIN, kinds.E_GAVE_UP,
    kinds.E_LEFT_FORCE, kinds.E_SEPARATE_PEACE,
)  # fmt: skip
"""Kinds that, like an escalation, make a crisis more than routine, however few die."""
BEGAN = Message("{text}; the fighting began in {year}")
"""The template for the end of a long fight, whose first line the reader has left far behind."""
REPETITIONS = translatable((
    (" between {whom} and {who}", ""), (" in {who}", ""), ("government of {who}", "government"), ("leader of {who}", "leader"),
    ("border of {who}", "border"),
), context="shortened when the parties have been named")  # fmt: skip
"""Words that a clause need not repeat, each with what replaces them."""


@dataclass(eq=False)
class Entry:
    """A finished matter, its uncapitalised line, and the serial of the untitled crisis that it is about, or 0."""

    matter: Matter
    line: Line
    crisis: int

    @property
    def first(self) -> np.record:
        """The row with which it began."""
        return self.matter.rows[0]


class ShortChronicler(Chronicler):
    """A chronicler that holds each year back until it is known which of its crises stayed minor."""

    def __init__(self, start: Start, names: Names, language: str, seed: int, last_day: int) -> None:
        """Prepare the chronicle of a run from `start` to `last_day`."""
        super().__init__(start.scenario, names, language, seed, start.space.world)
        self.last_day, self.focus = last_day, int(start.space.world.now["focus"][0])
        self.held: list[Entry] = []
        self.untitled: set[int] = set()
        self.grave: set[int] = set()
        self.outcomes: dict[int, np.record] = {}
        self.minor: dict[int, bool] = {}
        """Whether each untitled crisis is routine. It is decided once, so all of its lines fare alike."""

    def take(self, row: np.record) -> None:
        """Process a row, and note what decides whether its crisis is routine."""
        kind, subject = int(row.kind), int(row.subject)
        if kind == kinds.E_WAVE_GATHERS or (kind in OF_A_ROUND and (kind, subject) in self.said):
            return
        if kind == kinds.E_ESCALATED:
            if (kind, subject) in self.said:  # a war that grows week by week is said to do so once
                return
            self.grave.add(subject)
        elif kind == kinds.E_OUTCOME:
            self.outcomes[subject] = row.copy()
        elif kind == kinds.E_DISPUTE_OPENED:  # the clash that opens a dispute has changed something
            self.minor[int(row.crisis)] = False
        elif kind in GRAVE or (kind in (kinds.E_APPEAL, kinds.E_ANSWERED) and row.detail in kinds.TROOPS):
            self.grave.add(int(row.crisis))
        if kind == kinds.E_REELECTED:
            self.add(row)
        else:
            super().take(row)
        if self.is_unannounced(row) and (name := self.narrator.leaders.name_of(int(row.who), self.language)):
            self.add(row, f"{name} ({self.names.text('states', int(row.who), self.language)})")

    def lines(self, matters: Iterable[Matter]) -> Iterator[Line]:
        """Hold the finished matters, and yield the lines of each year that is more than a year past."""
        for matter in matters:
            first = matter.rows[0]
            if first.kind == kinds.E_CRISIS_OPENED:
                self.untitled.add(int(first.subject))
            crisis = int(first.crisis) if matter.appeal or first.kind in OF_A_CRISIS else 0
            if text := self.describe(matter):
                self.held.append(Entry(matter, Line(matter.day, text), crisis if crisis in self.untitled else 0))
            while self.held and _year_of(self.held[0].line.day) + 1 < _year_of(matter.day):
                yield from self._first_year()

    def rest(self) -> Iterator[Line]:
        """Yield all remaining lines."""
        yield from super().rest()
        while self.held:
            yield from self._first_year()

    def _first_year(self) -> Iterator[Line]:
        """Yield the lines of the earliest year that is held, and the summary of its routine."""
        year, routine = _year_of(self.held[0].line.day), Routine()
        while self.held and _year_of(self.held[0].line.day) == year:
            entry = self.held.pop(0)
            if self._is_routine(entry):
                self._count(entry, routine)
            else:
                yield Line(entry.line.day, sentence_case(self._tell(entry) + self._take_answer(entry)))
        day = min(date(year, 12, 31).toordinal(), self.last_day)
        if text := summarise_year(routine, year, self.names.on(day + 1), self.language):
            yield Line(day, text)

    def _is_minor(self, crisis: int) -> bool:
        """Return whether an untitled crisis is a disaster, drug trafficking, or a small fight that changed nothing."""
        if crisis not in self.minor:
            opened, outcome = self.crises[crisis], self.outcomes.get(crisis)
            is_small = (
                opened.detail in MAY_BE_MINOR
                and outcome is not None
                and outcome.day - opened.day <= A_YEAR
                and outcome.value < MINOR_DEATHS
                and outcome.detail not in (theatre.TERRITORY_LOST, theatre.GOVERNMENT_FALLEN)
            )
            self.minor[crisis] = crisis not in self.grave and (opened.detail in WITHOUT_FIGHT or bool(is_small))
        return self.minor[crisis]

    def _is_routine(self, entry: Entry) -> bool:
        first, appeal = entry.first, entry.matter.appeal
        if entry.crisis:
            if appeal is not None and not {appeal.asked, appeal.granted}.isdisjoint(kinds.TROOPS):
                return False
            if self.crises[entry.crisis].detail == kinds.AGGRESSION:
                return first.kind == kinds.E_SPOKE
            if appeal is None:
                return self._is_minor(entry.crisis) or first.kind in WORDS_ONLY
            is_talk = max(appeal.asked, appeal.granted) <= kinds.STATEMENT
            return self._is_minor(entry.crisis) or is_talk or appeal.organisation != self.focus
        if first.kind in VOTE_RESULTS and appeal is None and (ruling := self.rulings.get(int(first.subject))) is not None:
            return self._is_routine_motion(ruling.ruling)
        if first.kind == kinds.E_DEAL and first.motion and (ruling := self.rulings.get(int(first.motion))) is not None:
            return self._is_routine_motion(ruling.ruling)
        if first.kind == kinds.E_LEADER:
            return bool(entry.matter.text)
        return _is_remark(first) or first.kind in (kinds.E_EXERCISE, kinds.E_EXERCISE_BOYCOTTED, kinds.E_REELECTED)

    def _is_routine_motion(self, ruling: np.record) -> bool:
        if ruling.crisis > 0:
            return int(ruling.crisis) in self.untitled and self._is_minor(int(ruling.crisis))
        return ruling.business not in (deals.NO_BUSINESS, deals.AMENDMENT)

    def _count(self, entry: Entry, routine: Routine) -> None:
        """Add a folded matter to its year's routine. A crisis counts in the year in which it began."""
        first, appeal, counts = entry.first, entry.matter.appeal, routine.counts
        if appeal is not None and appeal.asked:
            counts += Counter(appeals=1, helped=int(appeal.granted > kinds.STATEMENT))
        elif appeal is not None or first.kind in (kinds.E_SPOKE, kinds.E_MEDIATED):
            counts["initiatives"] += 1
        elif first.kind == kinds.E_CRISIS_OPENED:
            is_pair = first.detail == kinds.BORDER_CLASH and first.whom >= 0
            parties = tuple(sorted((int(first.who), int(first.whom)))) if is_pair else (int(first.who),)
            routine.places.setdefault(kinds.CRISIS_KINDS[first.detail], []).append(parties)
            counts["dead"] += round(float(self.outcomes[entry.crisis].value)) if entry.crisis in self.outcomes else 0
        elif first.kind in VOTE_RESULTS:
            counts["motions"] += 1
        elif first.kind == kinds.E_DEAL:
            counts["deals"] += 1
        elif first.kind == kinds.E_LEADER:
            routine.leaders.append(entry.matter.text)
        elif _is_remark(first):
            routine.remarks[int(first.kind), int(first.who), int(first.organisation)] = entry.line.text
        elif not entry.crisis:
            for row in entry.matter.rows:
                key = {kinds.E_EXERCISE: "exercise", kinds.E_REELECTED: "re-elected"}.get(int(row.kind), "absent")
                routine.places.setdefault(key, []).append((int(row.who),))

    def _tell(self, entry: Entry) -> str:
        """Return the text of a line, with what is taken into it from the entries that follow."""
        text = entry.line.text
        if not entry.crisis or entry.first.kind not in (kinds.E_CRISIS_OPENED, *ENDS):
            return text
        opened = self.crises[entry.crisis]
        if entry.first.kind in ENDS and entry.line.day - opened.day > A_YEAR:
            text = translate(BEGAN, self.language, text=text, year=_year_of(opened.day))
        elif entry.first.kind == kinds.E_CRISIS_OPENED:
            text += self._take_sequel(entry, kinds.E_DISPUTE_OPENED)
            if (end := self._take_end(entry)) is None:
                return text
            text += f"; {format_delay(end.line.day - entry.line.day, self.language)} {self._as_clause(end, opened)}"
            entry = end
        return text + self._take_sequel(entry, kinds.E_LEADER)

    def _take_answer(self, entry: Entry) -> str:
        """Remove the next entry if it is one of this one's `ANSWERS`, and return it as a clause."""
        if not self.held or self.held[0].first.kind not in ANSWERS.get(int(entry.first.kind), ()):
            return ""
        if (self.held[0].line.day, self.held[0].first.subject) != (entry.line.day, entry.first.subject):
            return ""
        return f"; {self._tell(self.held.pop(0))}"

    def _take_end(self, opening: Entry) -> Entry | None:
        """Remove and return the end of a crisis, if it follows soon and nothing about the crisis is reported in between."""
        end = next((entry for entry in self.held if entry.crisis == opening.crisis and not self._is_routine(entry)), None)
        if end is None or end.first.kind not in ENDS or end.matter.is_folded or opening.crisis in self.grave:
            return None
        if end.line.day - opening.line.day > SHORT:
            return None
        self.held.remove(end)
        return end

    def _take_sequel(self, entry: Entry, kind: int) -> str:
        """Remove the entry of a kind that follows from the same crisis on the line's day, and return it as a clause."""
        opened = self.crises[entry.crisis]
        for other in self.held:
            first = other.first
            if (first.kind, first.crisis, first.who, other.line.day) == (kind, entry.crisis, opened.who, entry.line.day):
                self.held.remove(other)
                return f"; {self._as_clause(other, opened)}"
        return ""

    def _as_clause(self, entry: Entry, opened: np.record) -> str:
        """Return an entry's text for the middle of a line that has already named the parties to a crisis."""
        self.names = self.names.on(entry.line.day, entry.first.serial)
        text, parties = entry.line.text, {"who": self.state(opened.who), "whom": self.state(opened.whom)}
        for repeated, short in REPETITIONS:
            words = re.escape(translate(repeated, self.language, **parties))
            text = re.sub(rf"{words}(?![\w-])", translate(short, self.language).replace("\\", r"\\"), text, count=1)
        return text


def _is_remark(row: np.record) -> bool:
    """Return whether a row is a poll, or the extension of a treaty that nobody had to sign."""
    return bool(row.kind == kinds.E_POLL or (row.kind == kinds.E_RENEWED and row.who < 0))


def _year_of(day: int) -> int:
    return date.fromordinal(day).year
