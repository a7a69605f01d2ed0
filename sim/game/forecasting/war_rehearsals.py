"""What an answer to one of a war's questions leads to: the whole world is simulated from today until the fight has ended.

Unlike the forecasts of `crisis_outcomes`, these include the council's votes, and an order that is given again in every turn.
"""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from sim.compiler import call
from sim.engine.calendar_forecasts import force_votes
from sim.engine.day import AT_AN_ERROR, OF_NOBODY, simulate_until
from sim.game.core.forks import fork_with_orders, give_order
from sim.game.forecasting.crisis_rehearsals import FIRST_SEED
from sim.game.forecasting.hidden_information import MaskedWorld, fork_without_script
from sim.orders.order import Order
from sim.orders.order_log import Desk, Orders
from sim.orders.troop_orders import theatre_of
from sim.scenario.models.name_index import Names
from sim.theatre.consequences import final_status
from sim.vocab import calendars
from sim.vocab import theatre as words
from sim.world.buffer import StateBuffer
from sim.world.layout import Setting

REHEARSALS = 128
"""Fights for each plan. All plans meet the same seeds."""
HORIZON = 365
"""The days after which a fight that still goes on is counted as it stands."""
MOST_DAYS, FEWEST = 20_000, 32
"""A long fight is rehearsed only until this many days have been simulated for all plans together, but at least `FEWEST` times."""


class WarPlan(NamedTuple):
    """Orders that are given today, and the seat's and the enemy's that are given before every turn.

    Attributes:
        is_helped: Whether the council is made to vote troops or to refuse them, as in `crisis_rehearsals`. None leaves it free.
    """

    orders: tuple[Order, ...] = ()
    standing: Order | None = None
    theirs: Order | None = None
    is_helped: bool | None = None


class WarEnds(NamedTuple):
    """The end of each rehearsal of a plan.

    Attributes:
        outcome: An index into `theatre.OUTCOMES`.
        ground: The holder's share of the locations' worth, from 0 to 1.
        dead: The deaths from today on.
        granted: The highest instrument granted in a calendar's announced crisis. It and the rest mean nothing in another fight.
    """

    outcome: np.ndarray
    ground: np.ndarray
    dead: np.ndarray
    granted: np.ndarray
    security: np.ndarray
    office: np.ndarray
    independence: np.ndarray


def is_announced(space: StateBuffer, setting: Setting, crisis: int) -> bool:
    """Return whether the crisis with this serial is the one that a calendar has announced, and that calendar is still open."""
    if space.world.calendar["stage"].item(0) != calendars.IN_CRISIS:
        return False
    return crisis == int(space.world.events["crisis"][setting.calendar_plan["event"].item(0)])


def rehearse_war(masked: MaskedWorld, names: Names, crisis: int, plans: Sequence[WarPlan]) -> list[WarEnds]:
    """Return how a crisis ends under each plan, with all other decisions left to the model. The plans' orders must be valid."""
    origins = [fork_with_orders(masked.space, masked.setting, names, plan.orders) for plan in plans]
    scratch, slot = masked.space.fork(), theatre_of(masked.space, crisis)
    is_scored, today = is_announced(*masked, crisis), masked.space.world.now["day"].item(0)
    desk, rows, days = Desk(scratch, masked.setting, names, Orders()), [], 0
    dead = _count_dead(masked.space, slot)
    while len(rows) < REHEARSALS and (is_scored or len(rows) < FEWEST or days < MOST_DAYS):
        ends = []
        for origin, plan in zip(origins, plans, strict=True):
            np.copyto(scratch.buffer, origin.buffer)
            scratch.world.now["seed"] = FIRST_SEED + len(rows)
            _simulate(scratch, masked.setting, desk, crisis, slot, plan)
            days += scratch.world.now["day"].item(0) - today
            ends.append(
                (*_read_fight(scratch, slot), _count_dead(scratch, slot) - dead, *_read_calendar(scratch, masked.setting))
            )
        rows.append(ends)
    return [WarEnds(*columns) for columns in np.array(rows, dtype=float).transpose(1, 2, 0)]


def troops_before_turn(space: StateBuffer, setting: Setting, slot: int) -> np.ndarray:
    """Return the formations of a theatre after today's orders and the known rules of its fight, but before any fighting."""
    fork, known = fork_without_script(space, setting)
    now, tomorrow = fork.world.now, space.world.now["day"].item(0) + 1
    now["seed"], now["chronicle_drained"], now["rulings_drained"] = FIRST_SEED, now["chronicle_written"], now["rulings_written"]
    fork.world.theatres["next_turn"][slot] = tomorrow
    simulate_until(fork.world, known, tomorrow, OF_NOBODY)
    return fork.world.formations[slot].copy()


def _simulate(space: StateBuffer, setting: Setting, desk: Desk, crisis: int, slot: int, plan: WarPlan) -> None:
    """Simulate until a fight's theatre closes or, if the crisis is announced, until its calendar does."""
    world, is_scored = space.world, is_announced(space, setting, crisis)
    now, stage, fights, turns = world.now, world.calendar["stage"], world.theatres["crisis"], world.theatres["next_turn"]
    day, written, drained = now["day"], now["chronicle_written"], now["chronicle_drained"]
    last, standing = day.item(0) + HORIZON, [*filter(None, (plan.standing, plan.theirs))]
    while day.item(0) < last and (stage.item(0) == calendars.IN_CRISIS if is_scored else fights.item(slot) == crisis):
        drained[0], now["rulings_drained"] = written[0], now["rulings_written"]
        if standing and slot >= 0 and fights.item(slot) == crisis and turns.item(slot) <= day.item(0):
            for order in standing:
                give_order(desk, order)  # it is refused if it has been given for this turn already
        if plan.is_helped is not None:
            call(force_votes, world, setting, crisis, plan.is_helped)
        if simulate_until(world, setting, day.item(0) + 1, OF_NOBODY) == AT_AN_ERROR:
            return


def _count_dead(space: StateBuffer, slot: int) -> float:
    theatres = space.world.theatres
    return theatres["dead"].item(slot) + theatres["civilians"].item(slot) if slot >= 0 else 0.0


def _read_fight(space: StateBuffer, slot: int) -> tuple[int, float]:
    """Return the outcome of a theatre and the holder's share of it. A crisis without one takes nothing."""
    if slot < 0:
        return words.HELD_OUT, 1.0
    world = space.world
    worths = world.theatre_places["worth"][slot].tolist()
    held = sum(worth * int(call(final_status, world, slot, place)) for place, worth in enumerate(worths) if worth > 0.0)
    return world.theatres["outcome"].item(slot), held / (words.HELD * sum(worths))


def _read_calendar(space: StateBuffer, setting: Setting) -> tuple[float, ...]:
    world = space.world
    if world.calendar["stage"].item(0) < calendars.IN_CRISIS:
        return (0.0,) * (1 + len(calendars.OUTCOMES))
    state, event = world.calendar["state"].item(0), setting.calendar_plan["event"].item(0)
    return world.events["granted"].item(event), *(world.outcomes[name].item(state) for name in calendars.OUTCOMES)
