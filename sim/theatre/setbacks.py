"""Record what a fight has cost its sides, for the conditions that ask about it later."""

from sim.compiler import rule
from sim.theatre.consequences import final_status
from sim.vocab import theatre as words
from sim.vocab.arithmetic import ratio
from sim.world.facts import is_same_place
from sim.world.row_types import WorldRows


@rule
def record_setbacks(world: WorldRows, theatre: int) -> None:
    """Record the places, land and government that the holder has lost when a theatre closes."""
    contest, holder = world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER].state
    for index in range(words.PLACES):
        for location in range(world.places.shape[0]):
            if is_same_place(world, location, theatre, index):
                world.places[location].lost = 1 if final_status(world, theatre, index) != words.HELD else 0
    if holder < 0:
        return
    has_gained = contest.outcome == words.FROZEN_LINE and ratio(contest.taken, contest.wanted) > contest.begun
    if contest.outcome == words.TERRITORY_LOST or has_gained:
        world.setbacks[holder].lost_land = 1
    if contest.outcome == words.GOVERNMENT_FALLEN:
        world.setbacks[holder].overthrown = 1
