"""The negotiation after a vote for troops: each member's contingent as it stands, and what a state can still arrange."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.game.core.position import GamePosition
from sim.rules.compiler import call
from sim.rules.dynamics.voyages import troops_carried
from sim.rules.judgement.contribution import willingness
from sim.rules.orders.contingent_orders import check_arrangement, force_being_raised
from sim.rules.orders.initiatives import Ask
from sim.rules.orders.order import Order
from sim.rules.vocab import contingents as words
from sim.rules.vocab import kinds
from sim.rules.world.journeys import days_to_first_echelon, days_to_half_strength, journey, main_source
from sim.rules.world.layout import Setting, World
from sim.rules.world.lift import quickest_route
from sim.rules.world.military.assigned_troops import available_men
from sim.rules.world.routes import closed_airspace
from sim.rules.world.units import unit_facts
from sim.utils.language.messages import Message

CAVEAT_TITLES = {"no_caveat": Message("No caveat"), "guard_only": Message("Guard only"), "no_combat": Message("No combat")}


class Contingent(NamedTuple):
    """What a member is asked for while a force is being raised, and how it would travel if it says yes."""

    state: str
    troops: float
    """The troops requested or, once a player has answered, offered. A single unit may be smaller than the request."""
    chance: float
    """The probability that the model's government sends them; 1 if the charter binds it. Players' answers are not revealed."""
    unit: str | None
    """The id of the unit, or None if the troops are drawn from the whole army."""
    caveat: str
    """One of `contingents.CAVEATS`. A computer state sets its caveat only when it answers."""
    lifter: str | None
    """The other state that has offered to fly it."""
    route: str
    """One of `contingents.ROUTES`."""
    closed_airspace: str | None
    """The state that its aircraft must fly around."""
    arrives: date
    """The day of arrival, provided that there is somewhere to land."""
    complete: date
    """The day on which the last troops arrive, which is later for a large contingent."""
    half_there: date
    """The day on which half of them have arrived."""
    carried: float | None = None
    """On a declared route, the troops that need no lift or have it today: 0 if all would wait. Otherwise None."""


class Arrangement(NamedTuple):
    """An order that arranges a contingent, with the reason why it is unavailable, if any."""

    order: Order
    label: str
    refusal: str


def contingents(game: GamePosition, serial: int) -> list[Contingent]:
    """Return the contingents of a force that is being raised, largest first. The list is empty once it has set out."""
    force = force_being_raised(game.space, serial)
    if force < 0:
        return []
    asked = game.space.world.contingents["asked"][force]
    return [contingent_of(game, force, int(state)) for state in np.argsort(-asked, kind="stable") if asked[state] > 0.0]


def contingent_of(
    game: GamePosition, force: int, state: int, troops: float | None = None, fork: World | None = None
) -> Contingent:
    """Return one contingent of the deployment with index `force`, with another number of `troops` or in a `fork` if given."""
    world, setting, states = fork or game.space.world, game.setting, game.names.states
    row, rows = world.contingents[force, state], world.decisions
    mine = (rows["serial"] > 0) & (rows["kind"] == kinds.CONTRIBUTE) & (rows["state"] == state)
    mine &= rows["subject"] == world.deployments["serial"][force]
    may_refuse, unit = bool((rows["legal"][mine] & 1).any()), int(row.unit)
    troops = float(rows["value"][mine].max(initial=0.0)) if troops is None else troops
    troops = min(troops, call(unit_facts, world, unit)[0]) if unit >= 0 else troops
    route, days = call(journey, world, setting, force, state, troops)
    origin, sailing, _ = call(main_source, world, setting, force, state, troops)
    closed = call(closed_airspace, world, setting, force, state, origin) if route == words.AIR else -1
    leaves = int(rows["deadline"][mine].max(initial=world.now["day"][0]))
    return Contingent(
        states[state],
        troops,
        float(call(willingness, world, setting, force, state)) if may_refuse else 1.0,
        game.names.units[unit] if unit >= 0 else None,
        words.CAVEATS[int(row.caveat)],
        states[int(row.lifter)] if row.lifter >= 0 else None,
        words.ROUTES[route],
        states[closed] if closed >= 0 else None,
        date.fromordinal(leaves + int(call(days_to_first_echelon, world, setting, force, state, troops))),
        date.fromordinal(leaves + int(days)),
        date.fromordinal(leaves + int(call(days_to_half_strength, world, setting, force, state, troops))),
        troops - sailing + carried_by_route(world, setting, origin, force, sailing) if route == words.SEA else None,
    )


def carried_by_route(world: World, setting: Setting, origin: int, force: int, troops: float) -> float:
    """Return how many of some troops could set out today by a declared route."""
    route = call(quickest_route, world, setting, origin, int(world.deployments["host"][force]))
    return float(call(troops_carried, world, setting, route, troops))


def available_units(game: GamePosition, serial: int, state: str) -> list[int]:
    """Return the indices of the units that a state could send to a force that is being raised."""
    force, owner, world = force_being_raised(game.space, serial), game.names.state(state), game.space.world
    own = np.flatnonzero(world.units["owner"] == owner) if force >= 0 else ()
    return [int(unit) for unit in own if call(available_men, world, force, owner, int(unit)) > 0.0]


def contingent_moves(game: GamePosition, serial: int, state: str) -> list[Arrangement]:
    """Return every change that a state could make to a force that is being raised. Giving one does not answer the request."""
    names, found = game.names, []
    for order, label in candidates(game, serial, state):
        option = words.ORDERS.index(order.option)
        ask = Ask(names.state(state), kinds.CONTRIBUTE, serial, option, order.value, names.state(order.whom), -1)
        refusal = check_arrangement(game.space, game.setting, ask)
        found.append(Arrangement(order, label, refusal.text if refusal is not None else ""))
    return found


def candidates(game: GamePosition, serial: int, state: str) -> Iterator[tuple[Order, str]]:
    """Yield the arrangements that would change something, with their labels."""
    names = game.names
    for one in contingents(game, serial):
        if one.state != state:
            name = names.text("states", names.state(one.state))
            if one.lifter == state:
                yield Order(state, "contribute", "withdraw_lift", serial, whom=one.state), Message("Do not fly {}", name)
            elif one.lifter is None and one.route not in ("in_country", "sea"):
                yield Order(state, "contribute", "offer_lift", serial, whom=one.state), Message("Offer to fly {}", name)
            continue
        for caveat, title in CAVEAT_TITLES.items():
            if caveat != one.caveat:
                yield Order(state, "contribute", caveat, serial), title
        if one.unit is not None:
            yield Order(state, "contribute", "unit", serial), Message("Troops from the whole army")
        for unit in available_units(game, serial, state):
            if names.units[unit] != one.unit:
                yield Order(state, "contribute", "unit", serial, unit + 1.0), names.text("units", unit)
