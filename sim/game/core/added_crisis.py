"""The bookmark that a what-if gets for its author's crisis: it starts on that day, and its briefing and goals are about it.

It is written as an author would write it, so the engine judges its goals and a save holds it like any other.
"""

import json
from collections.abc import Callable, Iterable
from datetime import date
from typing import Any

from sim.game.core.scripted_crises import ScriptedCrisis, plain_title, scripted_crises
from sim.narration.names import sentence_case, state_in_sentence
from sim.narration.script import WITHOUT_FIGHT
from sim.rules.vocab import kinds
from sim.scenario.load import LoadedScenario
from sim.scenario.models.bookmarks import ADDED_CRISIS, BookmarkEntry
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.models.short_text import LINE_LETTERS, SAID_LETTERS, STORY_LETTERS
from sim.scenario.own_entries import own_entries, written_paths
from sim.utils.language.messages import translatable
from sim.utils.language.translation import languages, names_in, translate

DAYS, DAYS_OF_WAR = 120, 1095
"""How long its shortest game lasts. That of an invasion ends with its war, and after three years at the latest."""
TRUST_OF_FAVOUR = 8.0
"""The points of trust for one favour in the ledger. A full contingent is worth two favours."""
SCORES = {
    "security": "security({target}) / 100", "office": "office({state}) / 100", "independence": "independence({state}) / 100",
    "trust": f"0.5 + debt({{target}}, {{state}}) * {TRUST_OF_FAVOUR / 100:g}",
    "prevail": "(fight_ground_lost + fight_ground_taken) / 2", "seize": "fight_ground_taken",
}  # fmt: skip
"""The gauges of a fight, as graded goals."""
CONDITIONS = {
    "isolate": 'granted({event}) < "peacekeepers"', "aid": 'granted({event}) >= "material_aid"',
    "survive": "not overthrown({state})",
}  # fmt: skip
"""The goals of a crisis without a fight."""
TEXTS = {
    "security": translatable((
        "Security", "How little land and life the fight costs {target}. Land that is won back counts half.",
        "The fight has not broken {target}.", "The fight has cost {target} more than it could afford.",
    )),
    "office": translatable((
        "Office", "Your standing at home. Call-ups and promises lower it, as does a defeat at home or a costly fight abroad.",
        "Your government has kept its standing.", "Your government has lost much of its standing.",
    )),
    "independence": translatable((
        "Independence", "How little you have signed away for help.",
        "Your country still decides for itself.", "Too much is now decided in other capitals.",
    )),
    "trust": translatable((
        "Trust", "What {target} feels that it owes you. Troops raise it, and a refusal or a price lowers it.",
        "You have not let {target} down.", "You have let {target} down.",
    )),
    "prevail": translatable((
        "Gains", "The ground that your side takes. What it loses again counts half.",
        "Your side took most of the ground at stake.", "Your side holds less than half of the ground at stake.",
    )),
    "seize": translatable((
        "Gains", "The ground that your side holds at its furthest advance.",
        "Your side took most of the ground at stake.", "Your side holds less than half of the ground at stake.",
    )),
    "isolate": translatable((
        "Keep the alliances out", "No council votes troops for this crisis.", "No council voted troops.", "Troops were voted.",
    )),
    "aid": translatable((
        "More than words for {target}", "A council votes supplies or troops for this crisis.",
        "Help was voted.", "No council voted supplies or troops.",
    )),
    "survive": translatable((
        "Stay in power", "Your government is not overthrown.", "Your government still stands.", "Your government was overthrown.",
    )),
}  # fmt: skip
"""Each goal's title, its condition in words, and its closing texts if it is won and lost."""
HEADLINES = translatable({"headline": "The worst is averted", "missed": "A defeat for {target}"})
ROLES = translatable({
    "target": "It is your crisis. Will your allies come?", "attacker": "It is your doing. Will their allies come?",
    "other": "It is not your crisis. Will you help?",
})  # fmt: skip


def added_crisis(loaded: LoadedScenario) -> ScriptedCrisis | None:
    """Return the first crisis that a what-if adds for certain on a date. None if its author has written a game instead."""
    scenario, own = loaded.scenario, own_entries(loaded).get("events", ())
    if not own or scenario.calendar is not None or ADDED_CRISIS in scenario.bookmarks:
        return None
    if any(written_paths(loaded, files, ("bookmarks", "cards")) for files in loaded.written.variants):
        return None
    certain = {name for name in own if scenario.events[name].requires is None and scenario.events[name].occurs == "fixed"}
    crises = (one for one in scripted_crises(scenario) if one.event in certain)
    dated = (one for one in crises if one.day is not None and scenario.first_day <= one.day < scenario.span.last)
    return min(dated, key=lambda one: one.day or date.max, default=None)


def with_added_crisis(loaded: LoadedScenario) -> Scenario:
    """Return a scenario for display, with `ADDED_CRISIS` as its first bookmark if it has such a crisis."""
    scenario, crisis = loaded.scenario, added_crisis(loaded)
    if crisis is None:
        return scenario
    states = dict.fromkeys((crisis.target, *scenario.organisations[scenario.focus].members, *scenario.states))
    mark = BookmarkEntry.model_validate(_Writer(loaded, crisis).bookmark(states))
    return scenario.model_copy(update={"bookmarks": {ADDED_CRISIS: mark, **scenario.bookmarks}})


def added_crisis_overrides(loaded: LoadedScenario, players: Iterable[str]) -> tuple[str, ...]:
    """Return the override that adds `ADDED_CRISIS` with seats for some players; none if there is no such crisis."""
    if (crisis := added_crisis(loaded)) is None:
        return ()
    states = [state for state in map(loaded.names.state_id, players) if state in loaded.scenario.states] or [crisis.target]
    return (f"bookmarks.{ADDED_CRISIS}={json.dumps(_Writer(loaded, crisis).bookmark(states), ensure_ascii=False)}",)


class _Writer:
    """Writes the bookmark of a crisis as plain data, in every language of the screens."""

    def __init__(self, loaded: LoadedScenario, crisis: ScriptedCrisis) -> None:
        self.scenario, self.crisis, self.day = loaded.scenario, crisis, crisis.day or loaded.scenario.first_day
        self.names = [loaded.names.in_language(language, names_in(language)) for language in languages()]
        days = DAYS_OF_WAR if crisis.kind == kinds.AGGRESSION else DAYS
        self.until = date.fromordinal(min(self.day.toordinal() + days, self.scenario.span.last.toordinal())).isoformat()

    def bookmark(self, states: Iterable[str]) -> dict[str, Any]:
        return {
            "day": self.day.isoformat(), "until": self.until, "title": self._text(translatable("What if")),
            "summary": self._each(self._title, LINE_LETTERS), "briefing": self._each(self._story, STORY_LETTERS),
            "picture": "column" if self.crisis.kind == kinds.AGGRESSION else "night",
            "seats": {state: self._seat(state) for state in states}, "fight": self.crisis.event,
            "ends_with_fight": self.crisis.kind == kinds.AGGRESSION,
        }  # fmt: skip

    def _each(self, write: Callable[[Names], str], letters: int) -> dict[str, str]:
        texts = {names.language: sentence_case(write(names)) for names in self.names}
        return {language: text if len(text) <= letters else f"{text[: letters - 1]}…" for language, text in texts.items()}

    def _text(self, template: str, letters: int = LINE_LETTERS) -> dict[str, str]:
        def write(names: Names) -> str:
            target = state_in_sentence(names, names.state(self.crisis.target), names.language)
            return translate(template, names.language, target=target)

        return self._each(write, letters)

    def _plain_title(self, names: Names) -> str:
        crisis = self.crisis
        return plain_title(names, crisis.kind, names.state(crisis.target), names.state(next(iter(crisis.attackers), None)))

    def _title(self, names: Names) -> str:
        return names.title(names.event(self.crisis.event)) or self._plain_title(names)

    def _story(self, names: Names) -> str:
        rule = translate("A member can appeal to its allies. They vote, and then each decides what to send.", names.language)
        titles = dict.fromkeys((self._title(names), self._plain_title(names)))
        return " ".join((*(f"{title}." if title[-1].isalnum() else title for title in titles), rule))

    def _seat(self, state: str) -> dict[str, Any]:
        crisis = self.crisis
        role = "target" if state == crisis.target else "attacker" if state in crisis.attackers else "other"
        return {"summary": self._text(ROLES[role]), "goals": self._goals(role, state)}

    def _goals(self, role: str, state: str) -> dict[str, Any]:
        """Return the goals of a role, which weigh the same."""
        if self.crisis.kind in (*WITHOUT_FIGHT, kinds.PRESSURE):
            aim = "isolate" if role == "attacker" else "aid"
            return {aim: self._goal(aim, state), "office": self._goal("survive", state)}
        names = ("security", "office", "independence" if role == "target" else "trust")
        if role == "attacker":  # raiders and border patrols go home in the end
            names = ("prevail" if self.crisis.kind == kinds.AGGRESSION else "seize", "office")
        elif role == "other" and self.crisis.is_against_government:
            names = ("prevail", "office")
        return {name: self._goal(name, state) for name in names}

    def _goal(self, name: str, state: str) -> dict[str, Any]:
        title, text, won, lost = TEXTS[name]
        key, expression = ("score", SCORES[name]) if name in SCORES else ("condition", CONDITIONS[name])
        return {
            "title": self._text(title), "text": self._text(text, STORY_LETTERS),
            "won": self._text(won, SAID_LETTERS), "lost": self._text(lost, SAID_LETTERS),
            key: expression.format(event=self.crisis.event, state=state, target=self.crisis.target), "at": self.until,
            **{key: self._text(line) for key, line in HEADLINES.items() if name == "security"},
        }  # fmt: skip
