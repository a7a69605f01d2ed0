"""Rough terrain, which soldiers can never fully take from rebels.

Insurgencies last because of rough terrain and weak state reach, not because of grievances (Fearon and Laitin, Ethnicity,
Insurgency, and Civil War, 2003). Towns offer no such shelter.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import exp, log
from sim.rules.world.row_types import TheatreRow

A_FRONT = 3000.0
"""Minimum number of rebels that can hold a front line.

An assumption: Krajina, Abkhazia and the Sahara had twice as many; the Chittagong Hills and Bougainville had fewer.
"""
ROUGH = 1.5
"""Cover at or above which a location can hide rebels: hills and woods, not streets or fields."""
WIDELY, NARROWLY = 3.0, 1.25
"""The largest factors by which a fight's threshold differs from the usual one: for a head count, and for a ratio of armies."""


@rule
def around(contest: TheatreRow, usual: float, spread: float) -> float:
    """Return this fight's own value of a threshold of numbers. Over many fights, one more soldier then changes nothing."""
    return usual * exp(log(spread) * (2.0 * contest.margin - 1.0)) if contest.margin > 0.0 else usual


@rule
def is_wild(place):
    """Return True for hills and woods, excluding supply gates such as passes, which an army must hold."""
    return place.cover >= ROUGH and place.use != words.GATE


@rule
def is_rebel_terrain(contest, place):
    """Return True for rough terrain in an insurgency, which the government can never fully control."""
    return contest.kind == kinds.INSURGENCY and contest.aim != words.RAID and is_wild(place)


@rule
def can_hide(world, theatre):
    """Return True if rebels have a foothold in rough terrain where they can hide."""
    contest = world.theatres[theatre]
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.wanted == 1 and place.worth > 0.0 and place.status < words.HELD and is_rebel_terrain(contest, place):
            return True
    return False


@rule
def has_front(world, theatre):
    """Return True if the challenger is an army that fully holds a defensible location. Guerrillas have no front."""
    contest, challenger = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    if challenger.state < 0 and challenger.men < around(contest, A_FRONT, WIDELY):
        return False
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.wanted == 1 and place.worth > 0.0 and place.status == words.LOST and not is_rebel_terrain(contest, place):
            return True
    return False
