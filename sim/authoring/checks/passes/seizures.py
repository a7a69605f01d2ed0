"""Detect land that one state takes from another without a crisis, so that the victim cannot appeal to its allies."""

import re
from collections.abc import Iterator
from datetime import date

from sim.scenario.attack_obstacles import crises_of
from sim.scenario.lint.context import LintContext, conditions_of
from sim.scenario.lint.finding import POSSIBLE
from sim.scenario.lint.passes.lands import owner_of
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.common import first_day_of
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.choices import Choice
from sim.scenario.models.effects.world import Cede, Occupy
from sim.scenario.models.schema import EventEntry

CODE = "seizure-without-crisis"
AGREEMENTS = ("settle", "ceasefire")
"""Effects that mark their event as a treaty."""
ENDS_OF_FIGHTS = ("territory_lost", "line_frozen", "government_fallen", "crisis_ended")
"""Hooks that follow a crisis even if they name none."""
_NAME = re.compile(r"[A-Za-z][A-Za-z0-9_-]*")


def seizures_without_crisis(view: LintContext) -> None:
    """Report `occupy` effects and dates of `control` that give a state's land to another with no crisis between the two."""
    scenario = view.scenario
    for name, event in scenario.events.items():
        for body in bodies(event.do):
            if isinstance(body, Occupy) and (owner := _victim(view, body.piece, body.by, event.at)) is not None:
                earlier = list(_lead_up(view, name))
                if view.written.never.intersection(earlier):  # its cause was removed, and may have been the crisis
                    continue
                if not any(_explains(view, scenario.events[one], body.piece, owner, str(body.by)) for one in earlier):
                    _tell(view, ("events", name), body.piece, owner, str(body.by))
    for piece, entry in scenario.map.pieces.items():
        for moment, holder in (entry.control or {}).items():
            day = first_day_of(moment)
            if scenario.span.first < day <= scenario.span.last and (owner := _victim(view, piece, holder, day)) is not None:
                earlier = [one for one in scenario.events.values() if one.at is None or one.at <= day]
                if not any(_is_fought_over(view, one, piece, owner, str(holder)) for one in earlier):
                    _tell(view, ("map", "pieces", piece, "control"), piece, owner, str(holder))


def _tell(view: LintContext, path: tuple[str, ...], piece: str, owner: str, taker: str) -> None:
    message = f"{taker} takes {piece} from {owner} without a crisis, so {owner} cannot appeal to its allies"
    hint = (
        f"open `crisis: {{kind: aggression, target: {owner}, by: {taker}}}` with a place that has `piece: {piece}`; "
        "for a treaty, use `cede` or add `settle`"
    )
    view.tell(CODE, path, message, hint, confidence=POSSIBLE, at_key=True)


def _victim(view: LintContext, piece: str, taker: str | None, day: date | None) -> str | None:
    """Return the state that owns a piece on a day, or None if it is no state of the scenario or the taker may be the owner."""
    scenario = view.scenario
    if taker not in scenario.states:
        return None
    cessions = (body for event in scenario.events.values() for body in bodies(event.do) if isinstance(body, Cede))
    if any(body.piece == piece and body.to == taker for body in cessions):
        return None
    entry = scenario.map.pieces.get(piece)
    if day is None and taker in ((entry and entry.owner) or {}).values():
        return None
    owner = owner_of(view, piece, day)
    return owner if owner in scenario.states and owner != taker else None


def _lead_up(view: LintContext, name: str) -> Iterator[str]:
    """Yield the ids of an event and of all that it depends on, through `after`, hooks, conditions, flags and places."""
    events, seen, waiting = view.scenario.events, {name}, [name]
    while waiting:
        yield waiting[-1]
        event = events[waiting.pop()]
        words = {word for _, text in conditions_of(event) for word in _NAME.findall(text or "")}
        causes = {*words, event.after, event.on and event.on.crisis}
        causes |= {use.event for (_, flag), uses in view.writings.items() if flag in words for use in uses}
        causes |= {other for other, one in events.items() if any(words & set(crisis.places) for _, crisis in crises_of(one))}
        waiting += (new := [cause for cause in events if cause in causes and cause not in seen])
        seen.update(new)


def _explains(view: LintContext, event: EventEntry, piece: str, owner: str, taker: str) -> bool:
    """Return whether an event accounts for a change of control: by a fight, a treaty, or a choice of the owner."""
    if event.on is not None and event.on.what in ENDS_OF_FIGHTS:
        return True
    for body in bodies(event.do):
        if body.key in AGREEMENTS and {owner, taker} == set(getattr(body, "between", ())):
            return True
        if isinstance(body, Choice) and body.state == owner:
            return True
    return _is_fought_over(view, event, piece, owner, taker)


def _is_fought_over(view: LintContext, event: EventEntry, piece: str, owner: str, taker: str) -> bool:
    """Return whether an event opens a crisis over a piece, or between its owner and its taker."""
    return any(
        {crisis.target, attacker_of(view.scenario, crisis)} == {owner, taker}
        or any(place.piece == piece for place in crisis.places.values())
        for _, crisis in crises_of(event)
    )
