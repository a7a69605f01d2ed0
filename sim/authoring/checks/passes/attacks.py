"""Detect attacks that can never begin, or that the attacker cannot deliver in the size that is written."""

import math
from collections.abc import Iterator
from datetime import date

from sim.authoring.checks.context import LintContext
from sim.authoring.checks.finding import LIKELY
from sim.authoring.checks.reachability import Reachability
from sim.rules.compiler.decorators import uncompiled
from sim.rules.world.military.at_hand import reach_at
from sim.rules.world.military.reach import reach_under_fire
from sim.rules.world.parameters import PARAMETERS
from sim.scenario.build import great_circle
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects.crises import War, bounds_of
from sim.scenario.models.schema import EventEntry, Scenario
from sim.scenario.models.series import knots, value_on
from sim.scenario.reader.document import KeyPath

ATTACKS = ("aggression", "border_clash")
LAST_FIGHTS = ("settled", "government_fallen")
"""Outcomes after which an armed group becomes a political party or the government."""
NOTICEABLE = 0.8
"""The share of an attacking force below which the author is told what arrives."""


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
    """Return why a state cannot make this attack between two days (`sim.rules.world.queries.can_attack`), or None."""
    scenario, name = view.scenario, attacker_of(view.scenario, crisis)
    if view.may_change("active_military", name) or view.may_change("troops_at_home", name):
        return None
    if crisis.kind not in ATTACKS or name not in scenario.states:
        return None
    state, begin, end = scenario.states[name], first.toordinal(), last.toordinal()
    army = knots(state.active_military, scenario.span.first.toordinal())
    days = (begin, end, *(knot.day for knot in army if begin < knot.day < end))
    if all(value_on(army, day) <= 0 for day in days) and most_garrisoned(view, name) <= 0:
        return f"{name} has no army"
    is_war = crisis.kind == "aggression" or bounds_of(crisis.intensity)[1] >= _parameter(scenario, "clash_to_war")
    if is_war and state.troops_at_home is not None and state.troops_at_home <= first:
        return f"{name} keeps its troops at home from {state.troops_at_home}, and this is a war"
    return None


def most_garrisoned(view: LintContext, state: str) -> float:
    """Return the most troops that a state can command in garrisons: those that it commands, pays or hosts at some time."""
    effects = [effect["garrison"] for _, effect in view.gathered.effects if isinstance(effect.get("garrison"), dict)]
    total = 0.0
    for name, garrison in view.scenario.garrisons.items():
        changes = [one for one in effects if one.get("id") == name]
        if state in (garrison.commander, garrison.payer, garrison.location) or any(state in one.values() for one in changes):
            sizes = (one["troops"] for one in changes if one.get("troops") is not None)
            total += max([garrison.troops, *(size if isinstance(size, int | float) else math.inf for size in sizes)])
    return total


def _parameter(scenario: Scenario, name: str) -> float:
    """Return a parameter's value in this scenario, or the top of its range."""
    given = scenario.parameters.get(name)
    return next(one.default for one in PARAMETERS if one.name == name) if given is None else bounds_of(given)[1]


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


def attacks_that_cannot_be_delivered(view: LintContext) -> None:
    """Report attacks with more men than the attacker has, or can bring to a country that it does not border."""
    scenario = view.scenario
    for name, event in scenario.events.items():
        for path, crisis in crises_of(event) if event.occurs != "conditioned" else ():
            state, day = attacker_of(scenario, crisis), (event.at or Reachability.of(view).earliest(name)).toordinal()
            country = crisis.country or crisis.target
            is_by_army = crisis.kind == "aggression" and crisis.ends is None and crisis.by not in scenario.actors
            if not is_by_army or state not in scenario.states or country not in scenario.states or state == country:
                continue
            if not view.may_change("active_military", state) and (found := _shortfall(view, crisis, state, country, day)):
                place = ("events", name, *path, *(("men",) if crisis.men else ()))
                view.tell("attack-not-delivered", place, *found, confidence=LIKELY, at_key=not crisis.men)


def _shortfall(view: LintContext, crisis: CrisisEffect, state: str, country: str, day: int) -> tuple[str, str] | None:
    """Return a message and a remedy if `sim.rules.fights.first_day.limit_attacker` cuts an attack noticeably."""
    scenario, garrisoned = view.scenario, most_garrisoned(view, state)
    attacker, target = scenario.states[state], scenario.states[country]
    army, other = (value_on(knots(one.active_military, scenario.span.first.toordinal()), day) for one in (attacker, target))
    army += garrisoned
    usual = _parameter(scenario, "army_at_front") * min(army, _parameter(scenario, "attack_odds") * other)
    wanted, most, cause = crisis.men or usual, army, f"{state} has an army of {army:,.0f} on that day"
    cause += ", with every garrison that it could command" if garrisoned else ""
    remedy = f"lower `men`, or raise the `active_military` of {state}"
    if country not in attacker.neighbours and state not in target.neighbours:
        ends = (math.radians(angle) for one in (attacker, target) for angle in (one.capital.latitude, one.capital.longitude))
        distance = great_circle(*ends)
        reach = uncompiled(reach_at)(distance, _parameter(scenario, "lift_range"))
        most *= uncompiled(reach_under_fire)(reach, attacker.great_power)
        cause += f", and no land border with {country}, which is {distance:,.0f} km away"
        remedy = (
            f"set `men` to at most {math.floor(most)}, or list {country} under the `neighbours` of {state} if they share a border"
        )
    if army <= 0.0 or most >= NOTICEABLE * wanted:
        return None
    return f"at most {math.floor(most):,} of the {wanted:,.0f} attackers will arrive: {cause}", remedy
