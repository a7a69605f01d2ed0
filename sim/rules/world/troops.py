"""The number of troops that a crisis requires for their task, and how long their orders stand."""

from sim.rules.compiler import rule
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.row_types import FormationRow, SettingRows, WorldRows

THIRD = 1.0 / 3.0
"""Share of a side's troops at any one location, since each side has three formations."""


@rule
def side_helped(contest):
    """Return the side that receives outside help: the government's, unless the government caused the crisis."""
    return words.CHALLENGER if contest.against == 1 else words.HOLDER


@rule
def commitment_under(setting: SettingRows, caveat: int) -> float:
    """Return how far troops under a caveat commit their government, where 1 is no caveat."""
    p = setting.parameters[0]
    return p.pledge_no_combat if caveat == contingents.NO_COMBAT else p.pledge_guard if caveat == contingents.GUARD_ONLY else 1.0


@rule
def interposition_troops(world, setting, theatre):
    """Return the peacekeepers needed to separate two armies, in proportion to their combined size."""
    men = world.theatre_sides[theatre, words.HOLDER].men + world.theatre_sides[theatre, words.CHALLENGER].men
    return setting.parameters[0].planned_between * men


@rule
def to_hold(world, setting, theatre):
    """Return the reinforcements, in regular soldiers, needed to deter an assault on every location.

    The most exposed location determines the number. One battalion is added for each other location.
    """
    p, record = setting.parameters[0], world.theatres[theatre]
    friend = side_helped(record)
    own, enemy = world.theatre_sides[theatre, friend].power, world.theatre_sides[theatre, 1 - friend].power
    odds = p.planned_odds / p.assault_even
    most, others = 0.0, -1.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.worth > 0.0:
            others += 1.0
            most = max(most, odds * enemy / place.cover - THIRD * own)
    return most + p.planned_battalion * max(0.0, others)


@rule
def troops_needed(world, setting, theatre, instrument):
    """Return the number of troops needed to carry out a mandate in a theatre."""
    aim = world.theatres[theatre].aim
    if instrument == kinds.PEACEKEEPERS and (aim == words.LAND or aim == words.CLASH):
        return interposition_troops(world, setting, theatre)
    return to_hold(world, setting, theatre)


@rule
def is_played(world: WorldRows, formation: FormationRow) -> bool:
    """Return True if a formation belongs to a player's state alone."""
    return formation.owner >= 0 and world.states[formation.owner].played == 1


@rule
def count_down_order(world: WorldRows, theatre: int, formation: FormationRow) -> None:
    """Count a turn against a formation's order.

    Two orders of a player stand until further orders: that a contingent rests, unless its place falls, and that a defender's own
    unit guards a sector of a front, for as long as that is contested.
    """
    if formation.ordered > 0:
        fallen = words.HELD if formation.side == words.CHALLENGER else words.LOST
        status = world.theatre_places[theatre, formation.place].status
        is_in_rear = formation.task == words.REST and status != fallen
        is_posted = formation.task == words.GUARD and formation.side == words.HOLDER and formation.ordered == words.ORDERS_STAND
        is_posted = is_posted and world.theatres[theatre].is_front == 1 and status == words.CONTESTED
        stands = is_in_rear if formation.guest == 1 else is_posted
        formation.ordered -= 0 if stands and is_played(world, formation) else 1
