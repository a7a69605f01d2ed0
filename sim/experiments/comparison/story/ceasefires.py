"""Whether a ceasefire that an author has added lasts. No difference shows that, since the baseline has none."""

from collections.abc import Collection, Iterator, Sequence
from typing import Any

from sim.experiments.batch.measures import in_language
from sim.experiments.comparison.chain import Pair
from sim.experiments.comparison.milestones import CRISIS, EVENT, Key
from sim.scenario.attack_obstacles import crises_of
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.crises import Ceasefire
from sim.scenario.models.schema import Scenario


def added_ceasefires(scenario: Scenario, events: Collection[str], pairs: Sequence[Pair]) -> Iterator[dict[str, Any]]:
    """Yield each dated ceasefire of some events, with the `share` of runs in which its `states` begin no war until `year`."""
    for event in (scenario.events[name] for name in sorted(events) if name in scenario.events):
        for body in bodies(event.do):
            if isinstance(body, Ceasefire) and event.at is not None and body.ends != "government_fallen":  # that is a conquest
                wars, day = _wars_between(scenario, *body.between), event.at.toordinal()
                broken = sum(any(one.key in wars and one.day > day for one in pair.second) for pair in pairs)
                states = {state: in_language(scenario.states[state].name) for state in body.between}
                yield {"states": states, "year": scenario.span.last.year, "share": 1.0 - broken / len(pairs)}


def _wars_between(scenario: Scenario, first: str, second: str) -> set[Key]:
    """Return the keys of the generated and the scripted wars of two states."""
    scripted = (
        (EVENT, name)
        for name, event in scenario.events.items()
        for _, crisis in crises_of(event)
        if crisis.kind == "aggression" and {crisis.target, attacker_of(scenario, crisis)} == {first, second}
    )
    return {(CRISIS, "aggression", first, second), (CRISIS, "aggression", second, first), *scripted}
