"""What a motion would require of the members: troops by state, duration and cost."""

from typing import NamedTuple

import numpy as np

from sim.game.diplomacy.motion_view import MotionFork
from sim.rules.engine import motions
from sim.rules.orders.prices import open_motion_index
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message
from sim.utils.language.translation import translate

CUT = Message("a shorter mandate and a smaller force (about {after:,.0f} troops instead of {before:,.0f})")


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


def describe_cut(space: StateBuffer, setting: Setting, names: Names, serial: int, burden: float) -> str:
    """Return what a lower burden does to a motion's force; "" if the motion is not open, or its force would stay as it is."""
    if (slot := open_motion_index(space, serial)) < 0 or space.world.proposals["burden"][slot] <= burden:
        return ""
    cut = space.fork()
    cut.world.proposals["burden"][slot] = burden
    before, after = (float(f"{task_of(one, setting, names, serial).troops:.2g}") for one in (space, cut))
    return translate(CUT, names.language, before=before, after=after) if after < before else ""
