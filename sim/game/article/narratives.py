"""What a scenario's author has written for the article: the premise, and the past-tense clauses of events, options and cards."""

import re
from collections.abc import Mapping
from typing import Any

import numpy as np

from sim.game.article.timeline import CardAnswer, Timeline
from sim.game.core.objectives import localised_text
from sim.game.core.story_readings import NamedEnding
from sim.narration.phrases import with_article
from sim.rules.vocab import kinds
from sim.scenario.models.effects import choice_in
from sim.scenario.models.schema import EventEntry
from sim.utils.language.translation import ENGLISH

LEADING_ARTICLE = re.compile(r"^(The|An?) ")


class Narratives:
    """Looks up the narratives of a timeline.

    A game that was saved before its scenario had any borrows those of the installed version, where the titles still agree.
    """

    def __init__(self, timeline: Timeline) -> None:
        """Prepare for the language of the timeline."""
        self.timeline, self.language = timeline, timeline.language
        self.installed = timeline.installed or timeline.scenario
        names = (timeline.state(state, timeline.first_day) for state in range(len(timeline.names.states)))
        self.with_article = [name for name in names if self.language == ENGLISH and with_article(name) == f"the {name}"]

    @property
    def premise(self) -> str:
        """How the world came about, or ""."""
        return localised_text(self.timeline.scenario.premise or self.installed.premise, "", self.language)

    def of_ending(self, ending: NamedEnding) -> str:
        """Return the sentences that sum up a named ending, or ""."""
        entries = (scenario.endings.get(ending.name) for scenario in (self.timeline.scenario, self.installed))
        written = next((one.narrative for one in entries if one is not None and one.narrative), ending.text)
        return localised_text(written, "", self.language)

    def entry(self, event: int) -> EventEntry | None:
        """Return the definition of a scripted event, or None for one that the engine has added."""
        events = self.timeline.names.events
        return self.timeline.scenario.events[events[event]] if 0 <= event < len(events) else None

    def _versions(self, event: int) -> list[EventEntry]:
        """Return an event's definition, and the installed one if it has the same title."""
        if (own := self.entry(event)) is None:
            return []
        later = self.installed.events.get(self.timeline.names.events[event])
        return [own, later] if later is not None and _english(later.title) == _english(own.title) else [own]

    def is_left_out(self, event: int) -> bool:
        """Return whether the author keeps an event out of the article."""
        return any(not one.in_article for one in self._versions(event))

    def of_event(self, row: np.record) -> str:
        """Return the clause of an `E_HAPPENED` row. Like the title, it is not used if what the event presumes was false."""
        written = (one.narrative for one in self._versions(int(row["subject"])) if one.narrative and not row["detail"])
        return self._clause(next(written, None))

    def of_choice(self, row: np.record) -> str:
        """Return the clause of an `E_CHOSEN` row, with its placeholders, or ""."""
        choices = [choice for one in self._versions(int(row["subject"])) if (choice := choice_in(one.do)) is not None]
        if not choices:
            return ""
        name = list(choices[0].options)[row["detail"]]
        options = (one.options[name] for one in choices if name in one.options)
        return self._clause(next((one.narrative for one in options if one.narrative), None))

    def of_card(self, given: CardAnswer) -> str:
        """Return the clause for the result of a card's answer, with its placeholders, or ""."""
        later = self.installed.cards.get(given.card)
        for answer in (given.entry, later.answers.get(given.answer) if later is not None else None):
            if answer is not None and _english(answer.title) == _english(given.entry.title):
                outcome = answer.works if given.has_worked else answer.fails
                if outcome is not None and outcome.narrative:
                    return self._clause(outcome.narrative)
        return ""

    def of_calendar(self, row: np.record) -> str:
        """Return what a row of the calendar is about, as an infinitive: a pledge, a summit's motion or an ally's price, or ""."""
        if (calendar := self.timeline.scenario.calendar) is None:
            return ""
        if row["kind"] == kinds.E_PRICE_PAID:
            ally = calendar.allies.get(self.timeline.names.states[row["whom"]])
            written = ally.phone.narrative if ally is not None and ally.phone is not None else None
        elif row["kind"] in (kinds.E_SUMMIT_PASSED, kinds.E_SUMMIT_FAILED):
            written = [*calendar.motions.values()][row["subject"]].narrative
        else:
            written = [*calendar.asks.values()][row["subject"]].narrative
        return localised_text(written, "", self.language)

    def trigger(self, event: int) -> int | None:
        """Return the scripted event that directly sets off another, or None."""
        if (entry := self.entry(event)) is None:
            return None
        name = entry.on.crisis if entry.on is not None and entry.on.what == "option_chosen" else entry.after
        return self.timeline.names.event(name) if name else None

    def _clause(self, written: Mapping[Any, str] | None) -> str:
        text = localised_text(written, "", self.language)
        if self.language != ENGLISH:
            return text
        for name in self.with_article:  # a template fills in the bare name
            text = re.sub(rf"(?<![Tt]he ){re.escape(name)}", r"the \g<0>", text)
        return LEADING_ARTICLE.sub(lambda found: found[0].lower(), text)


def _english(text: Mapping[Any, str] | None) -> str:
    return localised_text(text, "")
