"""An order with its names resolved to indices, as the checks see it."""

from typing import NamedTuple

from sim.rules.orders.edits import Refusal
from sim.rules.world.buffer import StateBuffer


class Ask(NamedTuple):
    """A requested initiative."""

    state: int
    kind: int
    subject: int
    option: int
    value: float
    whom: int
    organisation: int


def check_whom(space: StateBuffer, ask: Ask) -> Refusal | None:
    """Refuse an action directed at no state, at the acting state, or at a state that does not exist yet."""
    if ask.whom < 0:
        return Refusal(None, "another state must be chosen")
    if ask.whom == ask.state:
        return Refusal(None, "a state cannot do this to itself")
    if space.world.states["ended"][ask.whom]:
        return Refusal(None, "the other state no longer exists")
    if space.world.states["present"][ask.whom] == 0:
        return Refusal(None, "the other state does not exist yet")
    return None
