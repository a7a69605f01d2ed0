"""The troops that a state keeps facing the enemy of a past war. They count as tied down, except against that enemy."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.disputes import dispute_between
from sim.rules.world.row_types import DisputeRow, WorldRows

MOST_GUARDING = 0.5
"""The largest share of an army that guards hostile borders in peacetime. An assumption."""


@rule
def guards_of(dispute: DisputeRow, state: int) -> float:
    """Return the troops that one side of a dispute keeps facing the other."""
    return dispute.first_guards if dispute.first == state else dispute.second_guards


@rule
def post_guards(world: WorldRows, state: int, enemy: int, troops: float) -> None:
    """Let a state keep at least so many troops facing another, if the two have an open dispute."""
    dispute = dispute_between(world, state, enemy)
    if dispute >= 0:
        record = world.disputes[dispute]
        troops = max(guards_of(record, state), min(troops, MOST_GUARDING * world.states[state].active_military))
        if record.first == state:
            record.first_guards = troops
        else:
            record.second_guards = troops
        count_guards(world, state)


@rarely_called
@rule
def count_guards(world: WorldRows, state: int) -> None:
    """Tie down the share of a state's army that its open disputes keep on guard. Those no longer needed begin to go home."""
    record, troops = world.states[state], 0.0
    for index in range(world.disputes.shape[0]):
        dispute = world.disputes[index]
        if dispute.first < 0:
            break
        troops += guards_of(dispute, state) if state in (dispute.first, dispute.second) else 0.0
    guarding = min(MOST_GUARDING, ratio(troops, record.active_military))
    record.engaged = max(record.engaged, guarding)
    record.demobilising = min(record.engaged - guarding, record.demobilising + max(0.0, record.guarding - guarding))
    record.guarding = guarding


@rarely_called
@rule
def share_facing(world: WorldRows, state: int, enemy: int) -> float:
    """Return the share of a state's army that is on guard against one enemy."""
    record, dispute = world.states[state], dispute_between(world, state, enemy)
    troops = guards_of(world.disputes[dispute], state) if dispute >= 0 else 0.0
    return min(ratio(troops, record.active_military), min(record.guarding, record.engaged))


@rule
def engaged_elsewhere(world: WorldRows, state: int, enemy: int) -> float:
    """Return the share of a state's army that is tied down, and so cannot fight an enemy. `enemy` may be -1."""
    record = world.states[state]
    return record.engaged - share_facing(world, state, enemy) if record.guarding > 0.0 and enemy >= 0 else record.engaged


@rule
def edge_over(world: WorldRows, state: int, enemy: int) -> float:
    """Return what a past deadlock adds to the logarithm of a state's odds against an enemy, which may be -1."""
    dispute = dispute_between(world, state, enemy) if world.states[state].guarding > 0.0 and enemy >= 0 else -1
    if dispute < 0:
        return 0.0
    return world.disputes[dispute].first_edge if world.disputes[dispute].first == state else -world.disputes[dispute].first_edge
