"""Word a finished matter as one sentence of the chronicle."""

import numpy as np

from sim.narration.appeals import format_delay, vote_words
from sim.narration.history_phrases import ALIENATED
from sim.narration.matters import A_WEEK, Matter, MatterGrouper
from sim.narration.narrator import with_new_course
from sim.narration.outcomes import TOPPLED
from sim.narration.phrases import BETWEEN, FOLDED, OWN_TALKS, RATIFIED, WITHIN_WAR
from sim.narration.script import outcome_to_tell, recognitions
from sim.narration.sentences import EventContext, describe_event, fill_first_complete
from sim.rules.vocab import kinds
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.utils.language.translation import format_number, list_names, translate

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
        """Return the text of a matter's line, without a capital letter of its own, or "" if it has none."""
        return self.words(matter) + self.motive_words(matter)

    def words(self, matter: Matter) -> str:
        """Format a matter as a sentence."""
        if matter.appeal is not None:
            return matter.appeal.words(self.grouper.over.get(matter.appeal.crisis))
        first = matter.rows[0]
        if matter.text:
            states = [self.state(place) for place in matter.states]
            unnamed = len(states) > 1 and not all(name.casefold() in matter.text.casefold() for name in states)
            return f"{matter.text}: {list_names(states, self.language)}" if unnamed else matter.text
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
            return fill_first_complete(FOLDED, EventContext(first, self.names, language=self.language))
        if matter.is_within_war and int(first.detail) in WITHIN_WAR:
            return fill_first_complete((WITHIN_WAR[int(first.detail)],), EventContext(first, self.names, language=self.language))
        if first.kind == kinds.E_SPOKE and begun is not None and begun.detail == kinds.INSURGENCY:
            first = first.copy()
            first.whom = -1  # a state that shelters rebels is not a party
        if first.kind == kinds.E_MEDIATED and begun is not None and begun.whom >= 0 and begun.detail != kinds.INSURGENCY:
            broker, whom, who = (self.state(place) for place in (first.who, begun.whom, begun.who))
            if first.who in (begun.who, begun.whom):
                return translate(OWN_TALKS, self.language, broker=broker, other=whom if first.who == begun.who else who)
            return translate(BETWEEN, self.language, broker=broker, whom=whom, who=who)
        if first.kind in RATIFIED and first.day == self.grouper.ratified_on:
            context = EventContext(first, self.names, language=self.language, group=group)
            return fill_first_complete((RATIFIED[int(first.kind)],), context)
        if first.kind == kinds.E_OUTCOME and begun is not None:
            first = outcome_to_tell(begun, first, is_open_land=int(first.subject) in self.grouper.fought_over)
            first.detail = TOPPLED if int(first.subject) in self.grouper.fallen else first.detail
        return describe_event(EventContext(first, self.names, "", False, self.language, group))

    def motive_words(self, matter: Matter) -> str:
        """Return the clauses that give the strongest motive of each member that goes."""
        weighty = sorted((row for row in matter.motives if -row.value >= LEAST_ALIENATION), key=lambda row: -row.value)
        clauses = (
            translate(ALIENATED[int(row.detail)], self.language, who=self.state(row.who), whom=self.state(row.whom))
            for row in {int(row.who): row for row in weighty}.values()
        )
        return "".join(f"; {clause}" for clause in dict.fromkeys(clauses))

    def force_words(self, matter: Matter) -> str:
        """Describe a force, and how long it took to reach half strength if that is over a week."""
        if matter.days_to_half <= A_WEEK:
            return self.contingent_words(matter)
        delay = format_delay(matter.days_to_half, self.language)
        return translate(
            "{force}; half of them are there {delay}", self.language, force=self.contingent_words(matter), delay=delay
        )

    def contingent_words(self, matter: Matter) -> str:
        """Describe a force and its contingents, largest first."""
        first = matter.rows[0]
        came: dict[str, float] = {}
        for row in matter.rows[1:]:
            sender = self.sender(row, matter.unions.get(int(row.who)))
            came[sender] = came.get(sender, 0.0) + round(float(row.value))  # so that the parts add up to the total
        language, whose = self.language, self.grouper.called(first)
        total = format_number(sum(came.values()) or float(first.value), language)
        text = translate("{whose} sends {troops} troops to {who}", language, whose=whose, troops=total, who=self.state(first.who))
        if len(came) == 1:
            return text if whose in came else translate("{force}, all from {state}", language, force=text, state=next(iter(came)))
        contingents = [
            translate("{state} {troops:,.0f}", language, context="contingent", state=sender, troops=troops)
            for sender, troops in sorted(came.items(), key=lambda one: -one[1])
            if troops >= A_MAN
        ]
        return f"{text}: {list_names(contingents, language)}" if contingents else text

    def sender(self, row: np.record, union: int | None) -> str:
        """Return the name of the contributing state, or of the union whose single army its troops belong to."""
        return self.state(row.who) if union is None else self.names.called(union, int(row.day), self.language)

    def exercise_words(self, matter: Matter) -> str:
        """Describe an exercise that some members did not attend."""
        held = next((row for row in matter.rows if row.kind == kinds.E_EXERCISE), None)
        absent = tuple(int(row.who) for row in matter.rows if row.kind == kinds.E_EXERCISE_BOYCOTTED)
        if held is None:
            return describe_event(EventContext(matter.rows[0], self.names, "", False, self.language, absent))
        whole = describe_event(EventContext(held, self.names, "", False, self.language))
        states = list_names(map(self.state, absent), self.language)
        return translate("{exercise}; {states} {states:sg=stays|pl=stay} away", self.language, exercise=whole, states=states)
