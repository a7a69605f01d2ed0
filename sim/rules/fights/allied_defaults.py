"""Default tasks of allied troops without orders: guard where an attack is expected, otherwise assist the host."""

from sim.rules.compiler import rule
from sim.rules.vocab import contingents
from sim.rules.vocab import theatre as words
from sim.rules.world.troops import side_helped

EXPOSED = 0.3
"""Civilian exposure at or above which allied troops evacuate a location before the fighting reaches it."""


@rule
def duty_at(world, theatre, index):
    """Return the best task for allied troops at a location: guard, evacuate, train (in a long war) or relief."""
    contest, place = world.theatres[theatre], world.theatre_places[theatre, index]
    expected = world.theatre_sides[theatre, 1 - side_helped(contest)].shown
    if expected == index or place.status != words.HELD:
        return words.GUARD
    if expected >= 0:
        return words.EVACUATE if place.people >= EXPOSED else words.GUARD
    return words.TRAIN if contest.turn >= words.WEEKLY else words.RELIEF


@rule
def employ(world, theatre):
    """Assign next turn's task to each allied formation that has no orders and may not attack. A caveat may bar guarding."""
    side = side_helped(world.theatres[theatre])
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.deployment > 0 and guest.men > 0.0 and guest.ordered == 0 and guest.side == side and guest.may_assault == 0:
            guest.task = duty_at(world, theatre, guest.place)
            if guest.task == words.GUARD and guest.caveat == contingents.NO_COMBAT:
                guest.task = words.RELIEF
