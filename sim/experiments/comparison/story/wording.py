"""The titles and figures of a story in a language. Results store English; another language needs the scenario's copy."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from sim.experiments.batch.measures import explain_ending, in_language
from sim.experiments.comparison.milestones import (
    CRISIS,
    DEFEAT,
    EVENT,
    GENERATED_MARK,
    GOVERNMENT,
    HELP,
    MEMBERSHIP,
    MOVED,
    SEAT_CHANGES,
)
from sim.experiments.formatting.numbers import percentage
from sim.narration.names import sentence_case
from sim.narration.phrases import with_article
from sim.narration.sentences import EventContext, Row, format_event
from sim.rules.vocab import kinds
from sim.scenario.build import Start
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import translatable
from sim.utils.language.translation import ENGLISH, format_number, names_in, translate

Data = Mapping[str, Any]
RECORDED = " than its recorded date, "
"""What stands before the date in the title of a moved war."""
GRANTS = translatable({
    "troops": "{council} approves troops: {crisis}", "material aid": "{council} approves material aid: {crisis}",
    "sanctions": "{council} approves sanctions: {crisis}", "a mission": "{council} approves a mission: {crisis}",
    "mediation": "{council} approves mediation: {crisis}", "an award": "{council} approves an award: {crisis}",
}, context="answer")  # fmt: skip


def reaction_text(reaction: Data, names: Names, language: str) -> str:
    """Return a stored reaction as the chronicle words it, which includes its cause."""
    who = tuple(map(names.state, reaction["who"]))
    whom, subject = (names.state(reaction[key]) if reaction[key] else -1 for key in ("whom", "subject"))
    group = names.organisation(reaction["organisation"]) if reaction["organisation"] else -1
    kind, day = kinds.EVENT_KINDS.index(reaction["kind"]), date.fromisoformat(reaction["date"]).toordinal()
    context = EventContext(Row(0, day, kind, who[0], whom, group, subject, reaction["detail"], 0.0), names, language=language)
    if kind == kinds.E_RISK_CAUSE:
        state = context.state(who[0])
        return translate("Rebels rise in {state}, because its government was imposed", language, context="answer", state=state)
    return format_event(context._replace(group=who))


class Wording:
    """Words the stored parts of a story.

    Args:
        language: The code of the language.
        starts: The compared scenarios, as far as their copies can be read. What none of them has stays in English.
    """

    def __init__(self, language: str = ENGLISH, starts: Sequence[Start] = ()) -> None:
        self.language = language
        self._worlds = [(one.scenario, one.names.in_language(language, names_in(language))) for one in starts]

    def in_runs(self, share: float) -> str:
        """Return a share of runs as a phrase."""
        if share in (0.0, 1.0):
            return translate("in every run" if share else "in no run", self.language, context="answer")
        return translate("in {share} % of runs", self.language, context="answer", share=percentage(share))

    def instead(self, before: float, after: float) -> str:
        """Return a share of runs with the one that it replaces."""
        was = f"{percentage(before)} %"
        if before in (0.0, 1.0):
            was = translate("all" if before else "none", self.language, context="instead of")
        return translate("{runs} instead of {before}", self.language, context="answer", runs=self.in_runs(after), before=was)

    def members(self, mean: float) -> str:
        """Return a mean number of members. It has a decimal unless it is a whole number above 1, and so is always plural."""
        return format_number(mean, self.language, int(round(mean, 1) % 1 > 0 or mean < 1.5))

    def text(self, section: str, name: str, english: str) -> str:
        """Return the title of an event, question or ending, or the name of a state or organisation."""
        for scenario, names in self._worlds:
            if (entry := getattr(scenario, section).get(name)) is not None:
                if section in ("states", "organisations"):
                    return names.words(section, name)
                title = in_language(getattr(entry, "plain_title", None) or entry.title or {ENGLISH: english}, self.language)
                return title + entry.time_note(scenario.span.last, self.language) if section == "questions" else title
        return with_article(english) if section == "states" else english

    def scenario(self, english: str) -> str:
        """Return a scenario's title."""
        titles = (scenario.title for scenario, _ in self._worlds if in_language(scenario.title) == english)
        return in_language(next(titles, {ENGLISH: english}), self.language)

    def ending(self, entry: Data) -> tuple[str, str]:
        """Return the title of a compared ending, and what it means."""
        own = (explain_ending(one, entry["name"], self.language) for one, _ in self._worlds if entry["name"] in one.endings)
        return self.text("endings", entry["name"], entry["meaning"]), next(own, entry.get("explanation", ""))

    def reaction(self, reaction: Data) -> str:
        """Return a stored reaction."""
        known = (names for _, names in self._worlds if all(names.knows("states", one) for one in reaction["who"]))
        return next((reaction_text(reaction, names, self.language) for names in known), reaction["text"])

    def milestone(self, entry: Data) -> str:
        """Return the title of an item of a chain. That of a moved war is the war's."""
        english = entry["title"].replace(GENERATED_MARK, "")
        english = english.rpartition(": ")[0] if entry["category"] == MOVED else english
        day = date.fromisoformat(entry["date"]).toordinal()
        titles = (self._from_key(entry["key"], day, names) for _, names in self._worlds)
        return sentence_case(next(filter(None, titles), english))

    def _from_key(self, key: Sequence[str], day: int, names: Names) -> str:
        """Return a milestone's title, or "" if this scenario lacks one of its parties."""
        language, row = self.language, Row(0, day, kinds.E_CRISIS_OPENED, -1, -1, -1, 0, 0, 0.0)
        if key[0] in (EVENT, MOVED):
            return self.text("events", key[1], "")
        if key[0] == DEFEAT and (crisis := self._from_key(key[1:], day, names)):
            return translate("Land is lost: {crisis}", language, context="answer", crisis=crisis)
        if key[0] == HELP and names.knows("organisations", key[1]) and (crisis := self._from_key(key[3:], day, names)):
            return translate(GRANTS[key[2]], language, council=names.called(names.organisation(key[1]), day), crisis=crisis)
        if key[0] == CRISIS and all(names.knows("states", one) for one in filter(None, key[2:])):
            who, whom = (names.state(one) if one else -1 for one in key[2:])
            row = row._replace(who=who, whom=whom, detail=kinds.CRISIS_KINDS.index(key[1]))
        elif key[0] == MEMBERSHIP and names.knows("states", key[1]) and names.knows("organisations", key[2]):
            kind = next(kind for kind, verb in SEAT_CHANGES.items() if verb == key[3])
            row = row._replace(kind=kind, who=names.state(key[1]), organisation=names.organisation(key[2]))
        elif key[0] == GOVERNMENT and key[2] == "fall" and names.knows("states", key[1]):
            state = EventContext(row, names, language=language).state(names.state(key[1]))
            return translate("The government of {state} is overthrown", language, context="answer", state=state)
        else:
            return ""
        return format_event(EventContext(row, names, language=language))
