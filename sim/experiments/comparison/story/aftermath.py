"""Whether what an author has added lasts: a ceasefire or a seat. No difference shows that."""

from collections.abc import Collection, Iterator, Sequence
from typing import Any

from sim.experiments.batch.measures import in_language
from sim.experiments.comparison.chain import Pair
from sim.experiments.comparison.milestones import CRISIS, EVENT, MEMBERSHIP, SEAT_CHANGES, Key
from sim.scenario.attack_obstacles import crises_of
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.effects import unconditional
from sim.scenario.models.effects.base import EffectBody
from sim.scenario.models.effects.crises import Ceasefire
from sim.scenario.models.effects.seats import Join
from sim.scenario.models.schema import Scenario


def aftermath(scenario: Scenario, events: Collection[str], pairs: Sequence[Pair]) -> Iterator[dict[str, Any]]:
    """Yield the `code` and the `states` of each such effect, and the `share` of runs in which it lasts to the last `year`.

    Only dated events without a condition count, since the others may not happen.
    """
    for event in (scenario.events[name] for name in sorted(events) if name in scenario.events):
        for effect in unconditional(event.do) if not event.requires else ():
            code, states, ends = _undone_by(scenario, effect.body())
            if code and event.at is not None:
                day, names = event.at.toordinal(), {state: in_language(scenario.states[state].name) for state in states}
                undone = sum(any(one.key in ends and one.day > day for one in pair.second) for pair in pairs)
                yield {"code": code, "states": names, "year": scenario.span.last.year, "share": 1.0 - undone / len(pairs)}


def _undone_by(scenario: Scenario, body: EffectBody) -> tuple[str, Sequence[str], set[Key]]:
    """Return an effect's code and states, and the milestones that undo it. The code is empty for any other effect."""
    if isinstance(body, Ceasefire) and body.ends != "government_fallen":  # that is a conquest
        return "ceasefire", body.between, _wars_between(scenario, *body.between)
    if isinstance(body, Join) and body.organisation == scenario.focus:
        exits: set[Key] = {(MEMBERSHIP, body.state, body.organisation, verb) for verb in SEAT_CHANGES.values() if verb != "joins"}
        return "seat", [body.state], exits
    return "", (), set()


def _wars_between(scenario: Scenario, first: str, second: str) -> set[Key]:
    """Return the keys of the generated and the scripted wars of two states."""
    scripted = (
        (EVENT, name)
        for name, event in scenario.events.items()
        for _, crisis in crises_of(event)
        if crisis.kind == "aggression" and {crisis.target, attacker_of(scenario, crisis)} == {first, second}
    )
    return {(CRISIS, "aggression", first, second), (CRISIS, "aggression", second, first), *scripted}
