"""Detect crises that can never begin: the attacker has no army, keeps its troops at home, or is a group that is absent."""

from collections.abc import Iterator
from datetime import date

from sim.lint.context import LintContext
from sim.lint.finding import LIKELY
from sim.lint.reachability import Reachability
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects.crises import War, bounds_of
from sim.scenario.models.schema import EventEntry, Scenario
from sim.scenario.models.series import knots, value_on
from sim.scenario.reader.document import KeyPath
from sim.world.parameters import PARAMETERS

ATTACKS = ("aggression", "border_clash")
LAST_FIGHTS = ("settled", "government_fallen")
"""Outcomes after which an armed group becomes a political party or the government."""


def crises_that_cannot_begin(view: LintContext) -> None:
    """Report crises whose attacker is unable to attack on any day on which the event can fire."""
    reach, scenario = Reachability.of(view), view.scenario
    for name, event in scenario.events.items():
        if name in reach.dead:
            continue
        for path, crisis in crises_of(event):
            first = reach.earliest(name)
            days = (first, event.at or scenario.span.last)
            reason = _of_a_group(view, crisis, *days) if crisis.by in scenario.actors else _of_a_state(view, crisis, *days)
            if reason is not None:
                message = f"this crisis cannot begin: {reason}"
                hint = "if none of an event's crises can begin, the event is skipped with all its effects"
                view.tell("crisis-cannot-begin", ("events", name, *path), message, hint, confidence=LIKELY, at_key=True)


def crises_of(event: EventEntry) -> Iterator[tuple[KeyPath, CrisisEffect]]:
    """Yield the crises that an event opens directly, each with its path inside the event."""
    if event.crisis is not None:
        yield ("crisis",), event.crisis
    for place, effect in enumerate(event.do):
        body = effect.body()
        if isinstance(body, CrisisEffect | War):
            yield ("do", place, effect.key()), body.as_crisis() if isinstance(body, War) else body


def _of_a_state(view: LintContext, crisis: CrisisEffect, first: date, last: date) -> str | None:
    """Return why a state cannot make this attack between two days (`sim.world.queries.can_attack`), or None."""
    scenario, name = view.scenario, attacker_of(view.scenario, crisis)
    if view.may_change("active_military", name) or view.may_change("troops_at_home", name):
        return None
    if crisis.kind not in ATTACKS or name not in scenario.states:
        return None
    state, begin, end = scenario.states[name], first.toordinal(), last.toordinal()
    army = knots(state.active_military, scenario.span.first.toordinal())
    if all(value_on(army, day) <= 0 for day in (begin, end, *(knot.day for knot in army if begin < knot.day < end))):
        return f"{name} has no army"
    is_war = crisis.kind == "aggression" or bounds_of(crisis.intensity)[1] >= _clash_to_war(scenario)
    if is_war and state.troops_at_home is not None and state.troops_at_home <= first:
        return f"{name} keeps its troops at home from {state.troops_at_home}, and this is a war"
    return None


def _clash_to_war(scenario: Scenario) -> float:
    """Return the intensity at which a clash counts as a war in this scenario."""
    given = scenario.parameters.get("clash_to_war")
    return next(one.default for one in PARAMETERS if one.name == "clash_to_war") if given is None else bounds_of(given)[1]


def _of_a_group(view: LintContext, crisis: CrisisEffect, first: date, last: date) -> str | None:
    """Return why an armed group does not exist between two days, or None if it may."""
    group, dead = view.scenario.actors[str(crisis.by)], Reachability.of(view).dead
    if group.since is not None and last < group.since:
        return f"{crisis.by} does not exist before {group.since}"
    if group.until is not None and group.until <= first:
        return f"{crisis.by} no longer exists from {group.until}"
    for name, event in view.scenario.events.items():
        for _, other in crises_of(event) if event.at is not None and name not in dead else ():
            if other.by == crisis.by and other.ends in LAST_FIGHTS and other.until is not None and other.until < first:
                return f"{crisis.by} no longer exists once {name} has ended as scripted, on {other.until}"
    return None
