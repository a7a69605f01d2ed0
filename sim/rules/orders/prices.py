"""The cost of initiatives, and the influence and money a state has left after today's orders.

Also contains lookups of open motions, open crises and decisions by kind.
"""

import math

import numpy as np

from sim.rules.compiler import entry
from sim.rules.dynamics.diplomacy import reward_price
from sim.rules.orders.edits import Refusal
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting, World
from sim.utils.language.messages import Message


def today(space: StateBuffer) -> int:
    """Return the ordinal of the next day to be simulated."""
    return space.world.now["day"].item(0)


def open_motion_index(space: StateBuffer, serial: int) -> int:
    """Return the index of the open motion with this serial, or -1."""
    return _find_open_row(space.world.proposals, serial, kinds.PROPOSAL_OPEN)


def open_crisis_index(space: StateBuffer, serial: int) -> int:
    """Return the index of the open crisis with this serial, or -1."""
    return _find_open_row(space.world.crises, serial, kinds.CRISIS_OPEN)


def _find_open_row(rows: np.ndarray, serial: int, open_stage: int) -> int:
    for index in (rows["serial"] == serial).nonzero()[0].tolist():
        if serial > 0 and rows["stage"].item(index) == open_stage:
            return index
    return -1


def rows_of(space: StateBuffer, kind: int) -> np.ndarray:
    """Return a boolean mask of the decision rows of this kind."""
    rows = space.world.decisions
    return (rows["serial"] > 0) & (rows["kind"] == kind)


def pending(space: StateBuffer, state: int, kind: int) -> np.ndarray:
    """Return the amounts of a state's recorded but not yet applied initiatives of one kind."""
    rows = space.world.decisions
    return rows["value"][rows_of(space, kind) & (rows["state"] == state) & (rows["option"] > 0)]


def free_influence(space: StateBuffer, setting: Setting, state: int) -> float:
    """Return the influence points a state has left after today's orders."""
    bound = float(pending(space, state, kinds.LOBBY).sum())
    bound += len(pending(space, state, kinds.MEDIATE)) * float(setting.parameters["mediation_cost"][0])
    bound += len(pending_postponements(space, state)) * float(setting.parameters["postponement_cost"][0])
    return float(space.world.states["influence"][state]) - bound


def free_money(space: StateBuffer, setting: Setting, state: int) -> float:
    """Return the money a state has left after today's orders, in million USD."""
    rows = space.world.decisions
    given = (rows["state"] == state) & (rows["serial"] > 0) & (rows["option"] > 0)
    bound = float(rows["value"][given & (rows["kind"] == kinds.BUDGET)].sum())
    for index in (given & (rows["kind"] == kinds.PAY)).nonzero()[0]:
        bound += price_of_reward(space, setting, int(rows["whom"][index]), float(rows["value"][index]))
    return float(space.world.states["treasury"][state]) - bound


def price_of_reward(space: StateBuffer, setting: Setting, whom: int, strength: float) -> float:
    """Return today's cost in million USD of a reward with `strength` in (0, 1]. See `diplomacy.reward_price`."""
    return float(priced_reward(space.world, setting, whom, strength))


REWARD_STEP = 0.05
"""The step size of the rewards offered."""


def affordable_reward(space: StateBuffer, setting: Setting, state: int, whom: int, most: float) -> float:
    """Return `most` if a state can afford that reward today, else the largest affordable multiple of `REWARD_STEP`."""
    price = price_of_reward(space, setting, whom, 1.0)
    within = free_money(space, setting, state) / price if price > 0.0 else most
    return most if within >= most else math.floor(within / REWARD_STEP) * REWARD_STEP


@entry
def priced_reward(world: World, setting: Setting, whom: int, strength: float) -> float:
    """Return the cost of a reward in million USD; the entry point for Python callers."""
    return reward_price(world, setting, whom, strength)


def refuse_if_unaffordable(price: float, free: float, unit: str) -> Refusal | None:
    """Refuse a price that exceeds the available amount."""
    return Refusal(None, Message("it costs {:,.1f} {}; only {:,.1f} available", price, unit, free)) if price > free else None


def pending_postponements(space: StateBuffer, state: int) -> np.ndarray:
    """Return the lengths in days of a state's pending postponements."""
    rows = space.world.decisions
    return rows["value"][rows_of(space, kinds.AMEND) & (rows["state"] == state) & (rows["option"] == kinds.POSTPONE)]
