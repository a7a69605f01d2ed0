"""Report a what-if's new ruler who changes no policy. The model knows a government by its character, regime and relations."""

from collections.abc import Collection, Iterator
from datetime import date, timedelta
from typing import Any

from sim.scenario.lint.context import LintContext
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.diplomacy import Leader, LeaderExit
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.document import KeyPath, as_mapping
from sim.scenario.unmodelled import CHARACTER_WORDS

POLICIES = ("orientation", "regime", "neutral", "troops_at_home")
"""The quantities of a state that stay as an effect leaves them, and change what its government does."""
RELATIONS = ("affinity", "dependence")
"""The quantities that do so only with `lasting: true`."""
FALLS = ("ousted", "deposed")
UNREST_LASTS = timedelta(days=60)
"""How long unrest without an `until` is taken to last."""
TURN = 0.4
"""A turn that a remedy suggests. It is well beyond `course_tolerance`."""


def rulers_without_policy(view: LintContext) -> None:
    """Report each ruler whom a what-if installs without a character, a fall, or a lasting change of regime or alignment."""
    scenario, own = view.scenario, view.own.data if view.own is not None else {}
    if not view.is_what_if or scenario.history != "living":
        return
    for path, state, day, regime in _own_rulers(scenario, own):
        is_democracy = _regime_before(scenario, state, day) == "democracy"
        if regime is not None and (regime == "democracy") != is_democracy:
            continue
        if _changes_policy(own, state, scenario.patrons) or _has_character_or_fall(scenario, state, day):
            continue
        message = f"a new ruler's name changes no policy, so {state} keeps its course{_successor(scenario, state, day)}"
        other = "party" if is_democracy else "democracy"
        hint = f"give the ruler a character such as `character: hawk` ({CHARACTER_WORDS}), or `regime: {other}`"
        if turn := _turn(scenario, state):
            hint += f", or add the effect `{turn}` with either sign"
        view.tell("ruler-without-policy", path, message, hint, at_key=True)


def _own_rulers(scenario: Scenario, own: dict[str, Any]) -> Iterator[tuple[KeyPath, str, date, str | None]]:
    """Yield the path, state, day and regime of each ruler in the dated events that a file writes, beside the record's."""
    for name, written in as_mapping(own.get("events")).items():
        event = scenario.events.get(name)
        if event is not None and event.at is not None and event.occurs != "conditioned" and "do" in as_mapping(written):
            for index, body in enumerate(effect.body() for effect in event.do):
                if isinstance(body, Leader) and body.state in scenario.states:
                    yield ("events", name, "do", index, "leader"), body.state, event.at, body.regime


def _has_character_or_fall(scenario: Scenario, state: str, day: date) -> bool:
    """Return whether an added event gives a state a character or a fall by a day. A new ruler during unrest is a fall."""
    for event in scenario.events.values():
        if event.at is None or event.at > day:
            continue
        crisis = event.crisis
        if crisis is not None and (crisis.kind, crisis.target) == ("unrest", state):
            if day <= crisis.until if crisis.until else day - event.at <= UNREST_LASTS:
                return True
        is_recorded = event.occurs == "conditioned" or "on_course(" in (event.requires or "")
        for body in bodies(event.do):
            if isinstance(body, Leader | LeaderExit) and body.state == state and (event.at == day or not is_recorded):
                if body.how in FALLS or (isinstance(body, Leader) and body.character):
                    return True
    return False


def _changes_policy(node: Any, state: str, patrons: Collection[str] | None) -> bool:
    """Return whether any effect below a node changes for good a state's policy, or its relation with a patron if there is one."""
    for change in (as_mapping(as_mapping(node).get(key)) for key in ("shift", "set")):
        pairs = [pair for key in RELATIONS if change.get("lasting") is True and state in (pair := change.get(key) or ())]
        if any(change.get(key) == state for key in POLICIES):
            return True
        if any(patrons is None or any(other != state and other in patrons for other in pair) for pair in pairs):
            return True
    children = node.values() if isinstance(node, dict) else node if isinstance(node, list) else ()
    return any(_changes_policy(child, state, patrons) for child in children)


def _successions(scenario: Scenario, state: str) -> list[tuple[date, Leader, bool]]:
    """Return a state's dated leaders in order, each with whether the record brings that one."""
    found = [
        (event.at, body, event.occurs == "conditioned")
        for event in scenario.events.values()
        for body in bodies(event.do)
        if event.at is not None and isinstance(body, Leader) and body.state == state
    ]
    return sorted(found, key=lambda one: one[0])


def _regime_before(scenario: Scenario, state: str, day: date) -> str | None:
    regimes = [body.regime for at, body, _ in _successions(scenario, state) if at < day and body.regime]
    first = scenario.reference.regimes.get(state) if scenario.reference else None
    return regimes[-1] if regimes else first or scenario.states[state].government.regime


def _successor(scenario: Scenario, state: str, day: date) -> str:
    """Return the clause about the next recorded leader, or "" if there is none."""
    for at, body, is_recorded in _successions(scenario, state):
        if day < at <= scenario.span.last and is_recorded and body.name:
            return f", and {body.name.get('en') or next(iter(body.name.values()))} still follows on {at}"
    return ""


def _turn(scenario: Scenario, state: str) -> str:
    """Return an effect that turns a state between the patrons, or "" if the scenario has none."""
    if scenario.patrons is None:
        return ""
    if state in scenario.patrons:
        return f"shift: {{affinity: [{', '.join(scenario.patrons)}], by: -{TURN}, lasting: true}}"
    return f"shift: {{orientation: {state}, by: 1}}"
