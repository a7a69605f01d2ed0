"""Word a finished matter as one sentence of the chronicle."""

import re

import numpy as np

from sim.report.appeals import vote_words
from sim.report.history_phrases import ALIENATED
from sim.report.matters import Matter, MatterGrouper
from sim.report.names import sentence_case
from sim.report.narrator import with_new_course
from sim.report.phrases import BETWEEN, FOLDED, OWN_TALKS, RATIFIED, TOPPLED, listed
from sim.report.script import ending_of, recognitions
from sim.report.sentences import EventContext, fill_first_complete, format_event
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.vocab import kinds

COMMA = re.compile(r"(?<=\d),(?=\d{3})")
"""The English thousands separator, which is replaced by a space in Russian."""
A_MAN = 0.5
"""Minimum size of a reported contingent. Shares of a small force can be less than one soldier."""
LEAST_ALIENATION = 0.25
"""Logits below which a motive does not explain why a member goes."""


class MatterWriter:
    """Words the matters of one run from what their `grouper` knows of its crises and rulings."""

    def __init__(self, scenario: Scenario, grouper: MatterGrouper) -> None:
        self.grouper, self.language, self.state = grouper, grouper.language, grouper.state
        self.wanted = recognitions(scenario, grouper.names, grouper.language)

    @property
    def names(self) -> Names:
        """The names on the day of the matter at hand."""
        return self.grouper.names

    def format_matter(self, matter: Matter) -> str:
        """Return the text of a matter's line, or "" if it has none."""
        text = self.words(matter) + self.motive_words(matter)
        return sentence_case(COMMA.sub("\u00a0", text) if self.language == "ru" else text)

    def words(self, matter: Matter) -> str:
        """Format a matter as a sentence."""
        if matter.appeal is not None:
            return matter.appeal.words(self.grouper.over.get(matter.appeal.crisis))
        first = matter.rows[0]
        if matter.text:
            states = [self.state(place) for place in matter.states]
            unnamed = len(states) > 1 and not all(name.casefold() in matter.text.casefold() for name in states)
            return f"{matter.text}: {listed(states, self.language)}" if unnamed else matter.text
        if matter.sentence:
            return with_new_course(matter.sentence, matter.rows[1:], EventContext(first, self.names, language=self.language))
        if first.kind == kinds.E_MOBILISED:
            return self.force_words(matter)
        if first.kind == kinds.E_EXERCISE_BOYCOTTED:
            return self.exercise_words(matter)
        if first.kind in (kinds.E_PASSED, kinds.E_FAILED) and int(first.subject) in self.grouper.rulings:
            ruling = self.grouper.rulings[int(first.subject)]
            what = self.wanted.get((int(ruling.ruling.organisation), int(ruling.ruling.target)), "")
            return vote_words(ruling, self.names, self.language, what)
        group = tuple(int(row.who) for row in matter.rows) if len(matter.rows) > 1 else ()
        begun = self.grouper.crises.get(int(first.subject))
        if matter.is_folded:
            return fill_first_complete(FOLDED[self.language], EventContext(first, self.names, language=self.language))
        if first.kind == kinds.E_SPOKE and begun is not None and begun.detail == kinds.INSURGENCY:
            first = first.copy()
            first.whom = -1  # a state that shelters rebels is not a party
        if first.kind == kinds.E_MEDIATED and begun is not None and begun.whom >= 0 and begun.detail != kinds.INSURGENCY:
            broker, whom, who = (self.state(place) for place in (first.who, begun.whom, begun.who))
            if first.who in (begun.who, begun.whom):
                return OWN_TALKS[self.language].format(broker=broker, other=whom if first.who == begun.who else who)
            return BETWEEN[self.language].format(broker=broker, whom=whom, who=who)
        if first.kind in RATIFIED["en"] and first.day == self.grouper.ratified_on:
            context = EventContext(first, self.names, language=self.language, group=group)
            return fill_first_complete((RATIFIED[self.language][int(first.kind)],), context)
        if first.kind == kinds.E_OUTCOME and begun is not None:
            first = first.copy()
            serial = int(first.subject)
            first.detail = (
                TOPPLED if serial in self.grouper.fallen else ending_of(begun, first, serial in self.grouper.fought_over)
            )
            if begun.detail not in (kinds.AGGRESSION, kinds.BORDER_CLASH):
                first.whom = -1  # an internal conflict, even if it had a foreign sponsor
        return format_event(EventContext(first, self.names, "", False, self.language, group))

    def motive_words(self, matter: Matter) -> str:
        """Return the clauses that give the strongest motive of each member that goes."""
        weighty = sorted((row for row in matter.motives if -row.value >= LEAST_ALIENATION), key=lambda row: -row.value)
        clauses = (
            ALIENATED[self.language][int(row.detail)].format(who=self.state(row.who), whom=self.state(row.whom))
            for row in {int(row.who): row for row in weighty}.values()
        )
        return "".join(f"; {clause}" for clause in dict.fromkeys(clauses))

    def force_words(self, matter: Matter) -> str:
        """Describe a force and its contingents, largest first."""
        first = matter.rows[0]
        came: dict[str, float] = {}
        for row in matter.rows[1:]:
            sender = self.sender(row, matter.unions.get(int(row.who)))
            came[sender] = came.get(sender, 0.0) + float(row.value)
        total = sum(came.values()) or float(first.value)
        parts = [f"{who} {troops:,.0f}" for who, troops in sorted(came.items(), key=lambda one: -one[1]) if troops >= A_MAN]
        whose, behind = self.grouper.called(first), f": {listed(parts, self.language)}" if parts else ""
        if len(came) == 1:
            only = next(iter(came))
            behind = "" if only == whose else f": только {only}" if self.language == "ru" else f", all from {only}"
        if self.language == "ru":
            return f"{whose}: {total:,.0f} военных отправляются на место ({self.state(first.who)}){behind}"
        return f"{whose} sends {total:,.0f} troops to {self.state(first.who)}{behind}"

    def sender(self, row: np.record, union: int | None) -> str:
        """Return the name of the contributing state, or of the union whose single army its troops belong to."""
        return self.state(row.who) if union is None else self.names.called(union, int(row.day), self.language)

    def exercise_words(self, matter: Matter) -> str:
        """Describe an exercise that some members did not attend."""
        held = next((row for row in matter.rows if row.kind == kinds.E_EXERCISE), None)
        absent = tuple(int(row.who) for row in matter.rows if row.kind == kinds.E_EXERCISE_BOYCOTTED)
        if held is None:
            return format_event(EventContext(matter.rows[0], self.names, "", False, self.language, absent))
        whole = format_event(EventContext(held, self.names, "", False, self.language))
        away = listed([self.state(place) for place in absent], self.language)
        if self.language == "ru":
            return f"{whole}; без участия: {away}"
        return f"{whole}; {away} {'stays' if len(absent) == 1 else 'stay'} away"
