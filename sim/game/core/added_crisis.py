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

DAYS = 120
"""How long its shortest game lasts. Most fights are over by then."""
GROUND = "(fight_ground_lost + fight_ground_taken) / 2"
SCORES = {
    "hold": f"1 - {GROUND}", "prevail": GROUND, "seize": "fight_ground_taken", "army": "1 - fight_army_lost",
    "lives": "1 - fight_deaths / (fight_deaths + fight_troops / 10)",
    "spare": "1 - fight_soldiers_lost({state}) / (fight_soldiers_lost({state}) + fight_troops / 10)",
}  # fmt: skip
"""The graded goals of a fight. Deaths halve a score when they reach a tenth of both sides' fighters (a judgement).

Without `army`, a defender would earn points for lives by sending its soldiers home and leaving the war to its allies.
"""
GROUND_WEIGHT = 2.0
"""The weight of the ground, relative to all other goals of a fight together (a judgement)."""
CONDITIONS = {
    "isolate": 'granted({event}) < "peacekeepers"', "aid": 'granted({event}) >= "material_aid"',
    "office": "not overthrown({state})",
}  # fmt: skip
"""The goals of a crisis without a fight."""
TEXTS = {
    "hold": translatable((
        "Hold the ground in {target}", "Your main goal. Lost ground costs points, and half as many if it is won back.",
        "The defenders kept or won back half or more of the ground.",
        "Most of the ground at stake fell, and not all was won back.",
    )),
    "prevail": translatable((
        "Take ground and keep it", "Your main goal. Captured ground earns points, and half as many if it is lost again.",
        "Your side took most of the ground at stake.", "Your side holds less than half of the ground at stake.",
    )),
    "seize": translatable((
        "Take ground", "Your main goal. Your side's furthest advance counts.",
        "Your side took most of the ground at stake.", "Your side holds less than half of the ground at stake.",
    )),
    "army": translatable((
        "Keep your army in the field", "Soldiers who are killed, wounded or sent home cost points.",
        "Most of your army stayed in the field.", "Most of your army was killed, wounded or sent home.",
    )),
    "lives": translatable((
        "Save your people", "Your soldiers and civilians who die in this fight cost points.",
        "Your losses were limited for a fight of this size.", "Your losses were heavy for a fight of this size.",
    )),
    "spare": translatable((
        "Spare your soldiers", "Your soldiers who die in this fight cost points.",
        "Your losses were limited for a fight of this size.", "Your losses were heavy for a fight of this size.",
    )),
    "isolate": translatable((
        "Keep the alliances out", "No council votes troops for this crisis.", "No council voted troops.", "Troops were voted.",
    )),
    "aid": translatable((
        "More than words for {target}", "A council votes supplies or troops for this crisis.",
        "Help was voted.", "No council voted supplies or troops.",
    )),
    "office": translatable((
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
        self.until = date.fromordinal(min(self.day.toordinal() + DAYS, self.scenario.span.last.toordinal())).isoformat()

    def bookmark(self, states: Iterable[str]) -> dict[str, Any]:
        return {
            "day": self.day.isoformat(), "until": self.until, "title": self._text(translatable("What if")),
            "summary": self._each(self._title, LINE_LETTERS), "briefing": self._each(self._story, STORY_LETTERS),
            "picture": "column" if self.crisis.kind == kinds.AGGRESSION else "night",
            "seats": {state: self._seat(state) for state in states}, "fight": self.crisis.event,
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
        goals = {name: self._goal(name, state, weight) for name, weight in self._weights(role).items()}
        return {"summary": self._text(ROLES[role]), "goals": goals}

    def _weights(self, role: str) -> dict[str, float]:
        """Return the goals of a role with their weights."""
        kind = self.crisis.kind
        if kind in (*WITHOUT_FIGHT, kinds.PRESSURE):
            return {"isolate" if role == "attacker" else "aid": 1.0, "office": 1.0}
        if role == "target":
            others = ("lives", "army") if kind in (kinds.AGGRESSION, kinds.BORDER_CLASH) else ("lives",)
            return {"hold": GROUND_WEIGHT, **dict.fromkeys(others, 1.0 / len(others))}
        if role == "attacker":  # raiders and border patrols go home in the end
            return {"prevail" if kind == kinds.AGGRESSION else "seize": GROUND_WEIGHT, "spare": 1.0}
        return {"prevail" if self.crisis.is_against_government else "hold": GROUND_WEIGHT, "spare": 1.0}

    def _goal(self, name: str, state: str, weight: float) -> dict[str, Any]:
        title, text, won, lost = TEXTS[name]
        key, expression = ("score", SCORES[name]) if name in SCORES else ("condition", CONDITIONS[name])
        return {
            "title": self._text(title), "text": self._text(text, STORY_LETTERS),
            "won": self._text(won, SAID_LETTERS), "lost": self._text(lost, SAID_LETTERS),
            key: expression.format(event=self.crisis.event, state=state), "at": self.until, "weight": weight,
            **{key: self._text(line) for key, line in HEADLINES.items() if name == "hold"},
        }  # fmt: skip
