"""Give a government interests, which enter its votes, its wants and the motions that it tables."""

from collections.abc import Sequence
from typing import NamedTuple

from sim.vocab import deals
from sim.world.buffer import StateBuffer


class Interest(NamedTuple):
    """Something that a government works for, or against if `weight` (in logits) is negative.

    `kind` is one of `deals.TERMS`. `subject` is the number of a clause, or the index of a state or a base. `value` is the value
    that the clause should have.
    """

    kind: int
    subject: int = 0
    value: float = 0.0
    weight: float = 2.0


def set_interests(space: StateBuffer, state: int, interests: Sequence[Interest]) -> None:
    """Replace the interests of the state with this index.

    Raises:
        ValueError: There are more than `deals.INTEREST_ROWS`.
    """
    if len(interests) > deals.INTEREST_ROWS:
        raise ValueError(f"a government can have {deals.INTEREST_ROWS} interests, not {len(interests)}")
    unused = [Interest(deals.NOTHING, weight=0.0)] * (deals.INTEREST_ROWS - len(interests))
    for slot, interest in enumerate([*interests, *unused]):
        space.world.interests[state, slot] = tuple(interest)
