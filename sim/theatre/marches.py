"""How far men get by the next turn: a crowd stays where it lives, who has lorries and arms makes a day's march."""

from sim.compiler import rule, seldom
from sim.words import theatre as words
from sim.words.arithmetic import cosine

UNARMED = 0.1
"""Skill below which men are a crowd: between rioters (0.04) and police (0.3), whatever luck makes of either."""
NEXT_DOOR = 50.0
"""As far as a crowd goes (km): to the airport, a suburb or the next town, on foot or in its own cars. Judgement: in January 2022
each city of Kazakhstan had protesters of its own."""
RADIANS_A_DEGREE = 0.017453292519943295


@seldom
@rule
def is_within(first, second, most):
    """True for two places that lie no further apart than so many km, as the crow flies; exact enough within a country."""
    north = words.KM_A_DEGREE * (second.latitude - first.latitude)
    middle = RADIANS_A_DEGREE * 0.5 * (first.latitude + second.latitude)
    east = words.KM_A_DEGREE * (second.longitude - first.longitude) * cosine(middle)
    return north * north + east * east <= most * most


@rule
def is_in_reach(world, theatre, formation, index):
    """True for a place where a formation can be by the next turn. Guests are flown; in a week armed men get anywhere."""
    if formation.place == index or formation.guest == 1:
        return True
    is_crowd = formation.skill < UNARMED
    if not is_crowd and world.theatres[theatre].turn >= words.DAILY:
        return True
    here, there = world.theatre_places[theatre, formation.place], world.theatre_places[theatre, index]
    return is_within(here, there, NEXT_DOOR if is_crowd else words.MARCH)
