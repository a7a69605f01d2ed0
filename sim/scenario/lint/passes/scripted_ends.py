"""Detect scripted losses of land that transfer nothing. The model leaves their transfers to the script."""

from collections.abc import Iterator
from datetime import date

from sim.scenario.lint.context import LintContext
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import EffectBody, bodies
from sim.scenario.models.effects.crises import War
from sim.scenario.models.effects.world import Cede, Occupy
from sim.scenario.models.schema import Scenario

CODE = "end-without-consequence"
AFTERMATH_DAYS = 90
"""What happens this soon after a crisis is taken to be its result."""


def ends_without_consequence(view: LintContext) -> None:
    """Report a scripted loss after which the land may stay with the loser."""
    scenario = view.scenario
    for name, event in view.events.items():
        for crisis in (body.as_crisis() if isinstance(body, War) else body for body in (event.crisis, *bodies(event.do))):
            if not isinstance(crisis, CrisisEffect) or crisis.until is None or crisis.target not in scenario.states:
                continue
            sequel = f"add an event with `on: {{what: {crisis.ends}, crisis: {name}}}` and the effect"
            for message, effect in _find_gaps(scenario, crisis, event.at or crisis.until, crisis.until):
                view.tell(CODE, ("events", name), message, f"{sequel} `{effect}`", at_key=True)


def _find_gaps(scenario: Scenario, crisis: CrisisEffect, first: date, last: date) -> Iterator[tuple[str, str]]:
    """Yield each missing consequence of a crisis that lasts from `first` to `last`, with the effect that brings it."""
    target, attacker = crisis.target, attacker_of(scenario, crisis)
    if crisis.ends == "territory_lost" and attacker is not None:
        moved = {one.piece for one in _effects_near(scenario, first, last) if isinstance(one, Cede | Occupy)}
        moved |= {name for name, piece in scenario.map.pieces.items() if len(piece.control or ()) > 1}
        places = [place for place in crisis.places.values() if place.piece and not place.kept]
        if places and not any(place.piece in moved or place.status == "lost" for place in places):
            message = f"a scripted end transfers only what has been captured, so {target} may keep {places[0].piece}"
            yield message, f"occupy: {{piece: {places[0].piece}, by: {attacker}}}"


def _effects_near(scenario: Scenario, first: date, last: date) -> Iterator[EffectBody]:
    """Yield the effects that can come during a period or soon after it."""
    for event in scenario.events.values():
        if event.at is None or (first <= event.at and (event.at - last).days <= AFTERMATH_DAYS):
            yield from bodies(event.do)
