"""Orders that only a user's agent needs: its own motive in a vote, and answers given in advance (`sim.rules.engine.look_ahead`).

An advance answer applies if its occasion arises today, and expires otherwise.
"""

import numpy as np

from sim.rules.orders.ask import Ask, check_whom
from sim.rules.orders.edits import Refusal, field_value_error
from sim.rules.orders.prices import open_motion_index, today
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.tables.polity import VOTES
from sim.utils.language.messages import Message

KINDS = (kinds.ATTACK, kinds.REPLY, kinds.MOTIVE)
OWN_MOTIVE = next(field for field in VOTES.fields if field.name == "own_motive")


def take_agent_order(space: StateBuffer, ask: Ask) -> Refusal | None:
    """Check and apply an order of one of `KINDS`. Return None if it is accepted, else a `Refusal`."""
    refusal = set_motive(space, ask) if ask.kind == kinds.MOTIVE else answer_in_advance(space, ask)
    if refusal is None:
        space.world.now["orders"][0] += 1
    return refusal


def set_motive(space: StateBuffer, ask: Ask) -> Refusal | None:
    """Set a state's own motive in its vote on a pending motion, in logits."""
    if ask.option == 0:
        return Refusal(None, Message("{} is not a valid option; expected one of: {}", "none", "add"))
    motion = open_motion_index(space, ask.subject)
    if motion < 0:
        return Refusal(None, Message("there is no pending motion {}", ask.subject))
    if error := field_value_error(OWN_MOTIVE, ask.value):
        return Refusal(None, error)
    space.world.votes["own_motive"][motion, ask.state] = ask.value
    return None


def answer_in_advance(space: StateBuffer, ask: Ask) -> Refusal | None:
    """Record or replace today's answer to an occasion for an attack on `ask.whom`, or to an offer from that state."""
    if refusal := check_whom(space, ask):
        return refusal
    rows, occasion = space.world.advance_answers, (today(space), ask.kind, ask.state, ask.subject, ask.whom)
    for place, row in enumerate(rows.tolist()):
        if row[0] != occasion[0] or row[:-1] == occasion:
            rows[place] = np.array((*occasion, ask.option), np.int64).view(rows.dtype)[0]
            return None
    return Refusal(None, "too many decisions are pending")
