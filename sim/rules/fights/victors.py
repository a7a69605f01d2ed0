"""Rebels who overthrow a government become the government, and so do not rise against it."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.pools import crisis_slot, end_crisis
from sim.rules.world.row_types import WorldRows


@rule
def install_victors(world: WorldRows, theatre: int) -> None:
    """Record who governs after a theatre toppled a government, and end the victors' other uprisings against it.

    A named armed group is retired by `consequences.go_home`. Unnamed rebels are identified by the state that sponsors them. They
    govern until the next government falls.
    """
    won = world.crises[crisis_slot(world, world.theatres[theatre].crisis)]
    actor = world.theatre_sides[theatre, words.CHALLENGER].actor
    is_sponsored = won.kind == kinds.INSURGENCY and actor < 0 and won.aggressor >= 0
    is_conquered = won.kind == kinds.AGGRESSION and world.theatre_sides[theatre, words.CHALLENGER].state >= 0
    world.states[won.target].victors_sponsor = world.states[won.aggressor].number if is_sponsored or is_conquered else 0
    if actor < 0 and not is_sponsored:
        return
    for crisis in range(world.now[0].crises_used):
        other = world.crises[crisis]
        is_rising = other.stage == kinds.CRISIS_OPEN and other.kind == kinds.INSURGENCY and other.theatre >= 0
        if is_rising and other.target == won.target and other.aggressor == won.aggressor:
            if world.theatre_sides[other.theatre, words.CHALLENGER].actor == actor:
                world.theatres[other.theatre].ends = words.SETTLED
                end_crisis(world, crisis)
