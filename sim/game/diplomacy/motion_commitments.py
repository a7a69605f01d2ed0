"""What a motion would require of the members: troops by state, duration and cost."""

from typing import NamedTuple

import numpy as np

from sim.game.diplomacy.motion_view import MotionFork
from sim.rules.engine import motions
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names


class Task(NamedTuple):
    """Troops (persons), days of the mandate and million USD; zeros where a motion asks for none."""

    troops: float
    days: float
    money: float
    sent: tuple[tuple[str, float], ...]
    """The troops requested from each state, largest first."""


def task_of(space: StateBuffer, setting: Setting, names: Names, serial: int) -> Task:
    """Return an open motion's requirements if all members agreed today. Raises ValueError for an unknown serial."""
    reading = MotionFork(space, setting, serial)
    world = reading.space.world
    task, asked = np.zeros(3), np.zeros(world.states.shape[0])
    if not reading.proposal.claim:  # a ruling asks nothing of anyone
        motions.read_task(world, setting, reading.slot, task, asked)
    sent = tuple(
        (names.states[int(state)], float(asked[state])) for state in np.argsort(-asked, kind="stable") if asked[state] >= 1.0
    )
    return Task(float(task[0]), float(task[1]), float(task[2]), sent)
