"""Detect attacks that can never begin, or that the attacker cannot deliver in the size that is written."""

import math
from datetime import date

from sim.rules.compiler.decorators import uncompiled
from sim.rules.world.military.at_hand import reach_at
from sim.rules.world.military.reach import reach_under_fire
from sim.scenario.attack_obstacles import crises_of, highest_value, obstacle_of_state
from sim.scenario.geography.distances import great_circle
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import LIKELY
from sim.scenario.lint.reachability import Reachability
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.series import knots, value_on

LAST_FIGHTS = ("settled", "government_fallen")
"""Outcomes after which an armed group becomes a political party or the government."""
NOTICEABLE = 0.8
"""The share of an attacking force below which the author is told what arrives."""


def crises_that_cannot_begin(view: LintContext) -> None:
    """Report crises whose attacker is unable to attack on any day on which the event can fire."""
    reach, scenario = Reachability.of(view), view.scenario
    for name, event in view.events.items():
        if name in reach.dead:
            continue
        for path, crisis in crises_of(event):
            first = reach.earliest(name)
            days = (first, event.at or scenario.span.last)
            reason = _of_a_group(view, crisis, *days) if crisis.by in scenario.actors else _of_a_state(view, name, crisis, *days)
            if reason is not None:
                message = f"this crisis cannot begin: {reason}"
                hint = "choose another attacker or day, or change its entry; an event none of whose crises can begin is skipped"
                view.tell("crisis-cannot-begin", ("events", name, *path), message, hint, confidence=LIKELY, at_key=True)


def _of_a_state(view: LintContext, event: str, crisis: CrisisEffect, first: date, last: date) -> str | None:
    """Return why a state cannot make this attack between two days (`sim.rules.world.queries.can_attack`), or None."""
    name = attacker_of(view.scenario, crisis)
    if name is None or view.may_change("active_military", name) or view.may_change("troops_at_home", name):
        return None
    return obstacle_of_state(view.scenario, event, crisis, first, last, most_garrisoned(view, name))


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
    for name, event in view.events.items():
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
    usual = highest_value(scenario, "army_at_front") * min(army, highest_value(scenario, "attack_odds") * other)
    wanted, most, cause = crisis.men or usual, army, f"{state} has an army of {army:,.0f} on that day"
    cause += ", with every garrison that it could command" if garrisoned else ""
    remedy = f"lower `men`, or raise the `active_military` of {state}"
    if country not in attacker.neighbours and state not in target.neighbours:
        ends = (math.radians(angle) for one in (attacker, target) for angle in (one.capital.latitude, one.capital.longitude))
        distance = great_circle(*ends)
        reach = uncompiled(reach_at)(distance, highest_value(scenario, "lift_range"))
        most *= uncompiled(reach_under_fire)(reach, attacker.great_power)
        cause += f", and no land border with {country}, which is {distance:,.0f} km away"
        remedy = (
            f"set `men` to at most {math.floor(most)}, or list {country} under the `neighbours` of {state} if they share a border"
        )
    if army <= 0.0 or most >= NOTICEABLE * wanted:
        return None
    return f"at most {math.floor(most):,} of the {wanted:,.0f} attackers will arrive: {cause}", remedy
