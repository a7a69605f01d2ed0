"""The crises that an event opens, and what in a scenario's data keeps a state from making one of those attacks."""

from collections.abc import Iterator
from datetime import date

from sim.rules.world.parameters import PARAMETERS
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects.crises import War, bounds_of
from sim.scenario.models.schema import EventEntry, Scenario
from sim.scenario.models.series import knots, value_on
from sim.scenario.reader.document import KeyPath

ATTACKS = ("aggression", "border_clash")


def crises_of(event: EventEntry) -> Iterator[tuple[KeyPath, CrisisEffect]]:
    """Yield the crises that an event opens directly, each with its path inside the event."""
    if event.crisis is not None:
        yield ("crisis",), event.crisis
    for place, effect in enumerate(event.do):
        body = effect.body()
        if isinstance(body, CrisisEffect | War):
            yield ("do", place, effect.key()), body.as_crisis() if isinstance(body, War) else body


def obstacle_of_state(
    scenario: Scenario, event: str, crisis: CrisisEffect, first: date, last: date, garrisoned: float = 0.0
) -> str | None:
    """Return why a state cannot make this attack between two days (`sim.rules.world.queries.can_attack`), or None.

    `garrisoned` is the most troops that it can command in garrisons.
    """
    name = attacker_of(scenario, crisis)
    if crisis.kind not in ATTACKS or name not in scenario.states:
        return None
    state, begin, end = scenario.states[name], first.toordinal(), last.toordinal()
    army = knots(state.active_military, scenario.span.first.toordinal())
    days = (begin, end, *(knot.day for knot in army if begin < knot.day < end))
    if all(value_on(army, day) <= 0 for day in days) and garrisoned <= 0:
        return f"{name} has no army"
    is_war = crisis.kind == "aggression" or bounds_of(crisis.intensity)[1] >= highest_value(scenario, "clash_to_war")
    script = scenario.reference.script if scenario.reference is not None and scenario.history == "living" else None
    is_above_law = crisis.kind == "aggression" and script is not None and event not in script
    if is_war and not is_above_law and state.troops_at_home is not None and state.troops_at_home <= first:
        return f"{name} keeps its troops at home from {state.troops_at_home}, and this is a war"
    return None


def highest_value(scenario: Scenario, name: str) -> float:
    """Return a parameter's value in this scenario, or the top of its range."""
    given = scenario.parameters.get(name)
    return next(one.default for one in PARAMETERS if one.name == name) if given is None else bounds_of(given)[1]
