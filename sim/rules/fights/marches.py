"""How far formations can move by the next turn: crowds stay near home, and armed troops make a day's march."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import cosine
from sim.rules.world.row_types import BaseRow, TheatrePlaceRow, TraitRow

UNARMED = 0.1
"""Skill below which a formation is a crowd. It separates rioters (0.04) from police (0.3), even after random variation."""
NEXT_DOOR = 50.0
"""The range of a crowd in km: to the airport, a suburb or the next town.

An assumption: in January 2022 each city of Kazakhstan had its own protesters.
"""
RADIANS_A_DEGREE = 0.017453292519943295


@rule
def squared_distance(first: BaseRow | TheatrePlaceRow | TraitRow, second: TheatrePlaceRow) -> float:
    """Return the square of the km between two locations in a straight line. Accurate enough within a country."""
    north = words.KM_A_DEGREE * (second.latitude - first.latitude)
    middle = RADIANS_A_DEGREE * 0.5 * (first.latitude + second.latitude)
    east = words.KM_A_DEGREE * (second.longitude - first.longitude) * cosine(middle)
    return north * north + east * east


@rarely_called
@rule
def is_within(first, second, most):
    """Return True if two locations are at most `most` km apart."""
    return squared_distance(first, second) <= most * most


@rule
def is_in_reach(world, theatre, formation, index):
    """Return True if a formation can reach a location by the next turn.

    Allied troops are airlifted, and armed troops can reach any location once turns last a week. On a front, any location
    can be the goal of a march.
    """
    if formation.place == index or formation.guest == 1 or world.theatres[theatre].is_front == 1:
        return True
    is_crowd = formation.skill < UNARMED
    if not is_crowd and world.theatres[theatre].turn >= words.DAILY:
        return True
    here, there = world.theatre_places[theatre, formation.place], world.theatre_places[theatre, index]
    return is_within(here, there, NEXT_DOOR if is_crowd else words.MARCH)
