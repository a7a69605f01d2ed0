"""Detect events and map dates that presume how a crisis ends, although the simulation can end it otherwise."""

import re
from collections.abc import Iterator
from datetime import date

from sim.scenario.lint.context import LintContext, conditions_of
from sim.scenario.lint.passes.scripted_ends import AFTERMATH_DAYS
from sim.scenario.lint.reachability import Reachability
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.common import first_day_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.crises import OpenEnd
from sim.scenario.models.effects.diplomacy import Leader, LeaderExit, WarEffort
from sim.scenario.models.effects.world import Cede, Occupy
from sim.scenario.models.schema import EventEntry

CODE = "presumed-outcome"
WITHOUT_OUTCOME = ("trafficking", "disaster", "pressure")
AT_WAR = 0.5
"""The share of its forces from which a state is taken to be still at war."""


def presumed_outcomes(view: LintContext) -> None:
    """Report the events and dated map pieces that can contradict the simulated outcome of a crisis."""
    dead = Reachability.of(view).dead
    events = {name: event for name, event in view.scenario.events.items() if name not in dead}
    reopened = {body.of for event in events.values() for body in bodies(event.do) if isinstance(body, OpenEnd)}
    for name, event in events.items():
        crisis = event.crisis
        if crisis is None or crisis.kind in WITHOUT_OUTCOME:
            continue
        may_outlast = crisis.unless is not None or (event.occurs != "fixed" and view.scenario.history == "living")
        is_open = crisis.ends is None or may_outlast or name in reopened
        if is_open or event.requires is not None or event.at is None:
            _check_map(view, name, event, crisis)
        for other, follower in events.items() if is_open else ():
            deed = None if other == name else _presumption(name, event, crisis, follower, may_outlast)
            if deed is not None:
                ends = crisis.ends or ("territory_lost" if crisis.kind == "aggression" else "government_fallen")
                hint = f'add a condition such as if: outcome({name}) == "{ends}"'
                view.tell(CODE, ("events", other), f"it {deed}, however {name} ends in the simulation", hint, at_key=True)


def _reads(event: EventEntry, name: str) -> set[str]:
    """Return the functions that an event's conditions apply to another event."""
    call = re.compile(rf"(\w+)\s*\(\s*{re.escape(name)}\s*[,)]")
    return {function for _, text in conditions_of(event) if text and name in text for function in call.findall(text)}


def _presumption(name: str, event: EventEntry, crisis: CrisisEffect, follower: EventEntry, may_outlast: bool) -> str | None:
    """Describe what `follower` does that only the outcome of the event's crisis can decide, or return None."""
    reads = _reads(follower, name)
    follows = follower.after == name or "fired" in reads
    is_last_day = crisis.until is not None and follower.at == crisis.until
    if reads & {"outcome", "crisis_open"} or not (follows or is_last_day):
        return None
    is_soon = follower.delay <= AFTERMATH_DAYS
    if follower.at is not None and event.at is not None:
        is_soon = (follower.at - (crisis.until or event.at)).days <= AFTERMATH_DAYS
    pieces = {place.piece for place in crisis.places.values()}
    for body in bodies(follower.do):
        if isinstance(body, Leader | LeaderExit) and body.state == crisis.target and is_soon:
            return f"changes the leader of {crisis.target}"
        if isinstance(body, Cede | Occupy) and body.piece in pieces:
            return f"hands over {body.piece}"
        is_peace = isinstance(body, WarEffort) and body.state == crisis.target and _is_lowered(body)
        if is_peace and is_last_day and may_outlast:
            return f"ends the war effort of {crisis.target} on the day of the recorded end"
    return "happens on the day of the recorded end" if follows and is_last_day and may_outlast else None


def _is_lowered(effort: WarEffort) -> bool:
    """Return False for a war effort so large that it ends nothing."""
    return not isinstance(effort.engaged, float) or effort.engaged < AT_WAR


def _check_map(view: LintContext, name: str, event: EventEntry, crisis: CrisisEffect) -> None:
    """Report map dates that give a contested piece to the attacker, although the attack can fail or never happen."""
    attacker = attacker_of(view.scenario, crisis)
    for piece, day, holder in _dated_control(view, crisis):
        if attacker is not None and holder == attacker and day >= (event.at or view.scenario.span.first):
            message = f"{piece} goes to {attacker} on {day}, even if {name} fails or does not happen"
            hint = f'move the date to an event with an `occupy` effect and if: outcome({name}) == "territory_lost"'
            view.tell(CODE, ("map", "pieces", piece, "control"), message, hint, at_key=True)


def _dated_control(view: LintContext, crisis: CrisisEffect) -> Iterator[tuple[str, date, str | None]]:
    """Yield (piece, day, holder) for each dated change of control over the pieces that a crisis is fought over."""
    contested = {place.piece for place in crisis.places.values()}
    for piece, entry in view.scenario.map.pieces.items():
        for moment, holder in (entry.control or {}).items() if piece in contested else ():
            yield piece, first_day_of(moment), holder
