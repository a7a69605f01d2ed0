"""A priori voting power of each member under a council's rules.

The Shapley-Shubik index (1954) is the proportion of voter orderings in which a member is pivotal. The Banzhaf index (1965) counts
the coalitions of the others in which a member is decisive, normalised over all members. Both are computed with the council's
actual decision rule (`sim.rules.charter.voting_power`).
"""

from collections.abc import Sequence
from math import factorial
from typing import NamedTuple

import numpy as np

from sim.rules.charter.charter_12_decisions import vote_bar
from sim.rules.charter.voting_power import note_carried
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.pools import open_proposal
from sim.rules.world.queries import is_in_voting_body
from sim.scenario.build import Start

EXACT = 20
"""The maximum number of voters for exact enumeration. Beyond it, orderings and coalitions are sampled."""
DRAWN = 20_000
"""The sample size, which gives an index within 0.7 percentage points in 95 % of cases."""


class Power(NamedTuple):
    """One member's voting power."""

    state: str
    shapley: float
    """Index of Shapley and Shubik; those of all members add up to 1."""
    banzhaf: float
    """Normalised index of Banzhaf; those of all members add up to 1."""
    blocks: bool
    """Whether it can veto a motion that all others support."""


class Council(NamedTuple):
    """Matters on which the same members vote with the same power."""

    matters: tuple[str, ...]
    members: tuple[Power, ...]


def councils(start: Start, organisation: str) -> list[Council]:
    """Return an organisation's voting power on the first day of `start`, grouping matters with identical results."""
    found: dict[tuple[Power, ...], list[str]] = {}
    for matter, name in enumerate(kinds.MATTERS):
        members = tuple(voting_power(start, organisation, matter))
        if members:
            found.setdefault(members, []).append(name)
    return [Council(tuple(matters), members) for members, matters in found.items()]


def is_at_work(start: Start, organisation: str) -> bool:
    """Return whether an organisation's treaty is in force, and some member can vote, on the first day of `start`."""
    world = start.space.world
    since = world.organisations["in_force"][start.names.organisation(organisation)]
    return bool(since <= world.now["day"][0] and councils(start, organisation))


def voting_power(start: Start, organisation: str, matter: int) -> list[Power]:
    """Return each member's power on one of `kinds.MATTERS`, strongest first; empty if no state can vote."""
    space = start.world(1)
    place = [*start.names.organisations].index(organisation)
    day = int(space.world.now["day"][0])
    motion = call(open_proposal, space.world, place, matter, 0, 0, 0, -1, -1, 0, 0.0, day + 1, np.uint64(0), 1)
    voters = [
        state
        for state in range(len(start.names.states))
        if call(is_in_voting_body, space.world, motion, state)
        and call(vote_bar, space.world, motion, state)[0] == kinds.NO_REASON
    ]
    if not voters:
        return []

    def carried(coalitions: np.ndarray) -> np.ndarray:
        return _carried(space, start, motion, voters, coalitions)

    shapley, banzhaf = _exact(carried, len(voters)) if len(voters) <= EXACT else _drawn(carried, len(voters))
    everybody = (1 << len(voters)) - 1
    alone = carried(np.array([everybody & ~(1 << voter) for voter in range(len(voters))], np.int64))
    names = [*start.names.states]
    found = [
        Power(names[state], float(shapley[voter]), float(banzhaf[voter]), not alone[voter]) for voter, state in enumerate(voters)
    ]
    return sorted(found, key=lambda one: (-one.shapley, one.state))


def _carried(space: StateBuffer, start: Start, motion: int, voters: Sequence[int], coalitions: np.ndarray) -> np.ndarray:
    """Return whether each coalition (one bit per voter) carries the motion."""
    result = np.zeros(len(coalitions))
    note_carried(space.world, start.setting, motion, np.array(voters, np.int64), coalitions, result)
    return result > 0.0


def _exact(carried, voters: int) -> tuple[np.ndarray, np.ndarray]:
    """Compute both indices by enumerating all coalitions."""
    coalitions = np.arange(1 << voters, dtype=np.int64)
    wins = carried(coalitions)
    sizes = np.zeros(1 << voters, np.int64)
    for voter in range(voters):
        sizes += (coalitions >> voter) & 1
    weights = np.array([factorial(size) * factorial(voters - size - 1) / factorial(voters) for size in range(voters)])
    shapley, swings = np.zeros(voters), np.zeros(voters)
    for voter in range(voters):
        without = coalitions[(coalitions >> voter) & 1 == 0]
        decides = wins[without | (1 << voter)] & ~wins[without]
        shapley[voter] = weights[sizes[without[decides]]].sum()
        swings[voter] = np.count_nonzero(decides)
    return shapley, swings / max(1.0, swings.sum())


def _drawn(carried, voters: int) -> tuple[np.ndarray, np.ndarray]:
    """Estimate both indices from sampled orderings and coalitions, with a fixed seed."""
    luck = np.random.default_rng(voters)
    bits = np.int64(1) << np.arange(voters, dtype=np.int64)
    orders = np.argsort(luck.random((DRAWN, voters)), axis=1)
    joined = np.cumsum(bits[orders], axis=1)
    wins = carried(np.ascontiguousarray(joined.ravel())).reshape(joined.shape)
    decisive = wins.any(axis=1)
    pivots = orders[np.arange(DRAWN), wins.argmax(axis=1)][decisive]
    shapley = np.bincount(pivots, minlength=voters) / DRAWN
    coalitions = luck.integers(0, 1 << voters, DRAWN, dtype=np.int64)
    swings = np.array(
        [np.count_nonzero(carried(coalitions | bit) & ~carried(coalitions & ~bit)) for bit in bits], dtype=np.float64
    )
    return shapley, swings / max(1.0, swings.sum())
