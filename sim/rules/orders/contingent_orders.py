"""Orders that arrange a contingent between a vote for troops and its departure: unit, caveat and lift.

They take effect at once and can be changed until the members' answers are due. `sim.rules.vocab.contingents.ORDERS` lists them.
"""

import numpy as np

from sim.rules.compiler import call
from sim.rules.orders.edits import Refusal
from sim.rules.orders.initiatives import Ask
from sim.rules.vocab import contingents, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.rules.world.military.assigned_troops import available_men
from sim.rules.world.queries import is_member
from sim.utils.language.messages import Message


def force_being_raised(space: StateBuffer, serial: int) -> int:
    """Return the index of the deployment with this serial if it has not set out yet, else -1."""
    rows = space.world.deployments
    found = np.flatnonzero((rows["serial"] == serial) & (rows["serial"] > 0) & (rows["stage"] == kinds.MOBILISING))
    return int(found[0]) if len(found) else -1


def check_arrangement(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Return a `Refusal` if a state may not arrange a contingent in this way today, else None."""
    force = force_being_raised(space, ask.subject)
    if force < 0:
        return Refusal(None, Message("no force with the number {} is being raised", ask.subject))
    if ask.option >= contingents.OFFER_LIFT:
        return check_lift(space, setting, force, ask)
    if space.world.contingents["asked"][force, ask.state] <= 0.0:
        return Refusal(None, "this state has not been asked for troops")
    if ask.option == contingents.UNIT and ask.value != 0.0:
        is_unit = ask.value == int(ask.value) and 1 <= ask.value <= len(space.world.units)
        if not is_unit or call(available_men, space.world, force, ask.state, int(ask.value) - 1) <= 0.0:
            return Refusal(None, Message("unit {:g} is not one that this state can send to this force", ask.value))
    return None


def check_lift(space: StateBuffer, setting: Setting, force: int, ask: Ask) -> Refusal | None:
    """Refuse an offer of lift that has no passenger or cannot be paid for, and the withdrawal of one that was not made."""
    world = space.world
    if ask.whom < 0 or ask.whom == ask.state or world.contingents["asked"][force, ask.whom] <= 0.0:
        return Refusal(None, "lift is offered to another state that has been asked for troops")
    lifter = int(world.contingents["lifter"][force, ask.whom])
    if ask.option == contingents.WITHDRAW_LIFT:
        return None if lifter == ask.state else Refusal(None, "we have not offered to fly these troops")
    if not call(is_member, world, int(world.deployments["organisation"][force]), ask.state):
        return Refusal(None, "only a member of the alliance can fly its troops")
    if lifter >= 0:
        return Refusal(None, "these troops already have an offer of lift")
    flown = world.contingents["asked"][force, ask.whom] + world.contingents["asked"][force][
        world.contingents["lifter"][force] == ask.state
    ].sum()  # fmt: skip
    cost, money = float(setting.parameters["lift_cost"][0] * flown), float(world.states["treasury"][ask.state])
    if cost > money:
        return Refusal(None, Message("the flights cost {:.1f} million USD, and the treasury holds {:.1f}", cost, money))
    return None


def arrange_contingent(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Apply an arrangement, or return its `Refusal` with the world state unchanged."""
    refusal = check_arrangement(space, setting, ask)
    if refusal is not None:
        return refusal
    rows = space.world.contingents[force_being_raised(space, ask.subject)]
    if ask.option == contingents.UNIT:
        rows["unit"][ask.state] = int(ask.value) - 1
    elif ask.option >= contingents.OFFER_LIFT:
        rows["lifter"][ask.whom] = ask.state if ask.option == contingents.OFFER_LIFT else -1
    else:
        rows["caveat"][ask.state], rows["caveat_ordered"][ask.state] = ask.option - contingents.FIRST_CAVEAT, 1
    space.world.now["orders"][0] += 1
    return None
