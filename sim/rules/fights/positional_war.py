"""Long wars between armies that are fought in turns: attrition without assaults, and the line that a recorded war leaves."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendar import DAYS_IN_YEAR, NEVER
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def is_war_in_turns(world: WorldRows, theatre: int) -> bool:
    """Return True for a fight between two states for land that is not simulated day by day on a front."""
    contest = world.theatres[theatre]
    return contest.is_front == 0 and contest.aim == words.LAND and world.theatre_sides[theatre, words.CHALLENGER].state >= 0


@rule
def is_long_war(world: WorldRows, theatre: int) -> bool:
    """Return True for such a war that has lasted over a year."""
    return world.now[0].day - world.theatres[theatre].opened > DAYS_IN_YEAR and is_war_in_turns(world, theatre)


@rule
def is_positional(world: WorldRows, theatre: int) -> bool:
    """Return True for a long war whose armies dug in under a recorded end, from which it has been released."""
    if world.theatres[theatre].until == NEVER and is_long_war(world, theatre):
        for index in range(words.PLACES):
            if world.theatre_places[theatre, index].dug > 0.0:
                return True
    return False


@rarely_called
@rule
def balance_armies(world: WorldRows, theatre: int) -> None:
    """Entrench the sides of a long war without a recorded winner, and divide their total power equally between them.

    Years without a decision say more about the balance than the first day's skills, which omit later arms, aid and learning.
    """
    ends = world.theatres[theatre].ends
    if not is_long_war(world, theatre) or not (ends == words.FROZEN_LINE or ends == words.SETTLED or ends == words.RUNNING):
        return
    mean = 0.5 * (world.theatre_sides[theatre, words.HOLDER].power + world.theatre_sides[theatre, words.CHALLENGER].power)
    for side in range(2):
        record = world.theatre_sides[theatre, side]
        factor = ratio(mean, record.power)
        record.power, record.strike = factor * record.power, factor * record.strike
        for index in range(words.FIRST[side], words.FIRST[side + 1]):
            world.formations[theatre, index].skill *= factor
    for index in range(words.PLACES):
        world.theatre_places[theatre, index].dug = 1.0 if world.theatre_places[theatre, index].worth > 0.0 else 0.0


@rarely_called
@rule
def man_line(world: WorldRows, theatre: int) -> None:
    """Defend each entrenched location with its side's whole power: trenches hold until reserves come from other sectors."""
    holder, challenger = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.status != words.LOST:
            place.guard0 = max(place.guard0, place.dug * (holder.power + holder.allied) - place.strike0)
        if place.status != words.HELD:
            place.guard1 = max(place.guard1, place.dug * (challenger.power + challenger.allied) - place.strike1)


@rule
def exchange_fire(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """If the armies met at no location in this turn, spread the losses of a skirmish between them over all their troops."""
    men0, men1 = 0.0, 0.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.toll0 * place.men0 + place.toll1 * place.men1 + place.between > 0.0:
            return
        men0, men1 = men0 + place.men0, men1 + place.men1
    rate = setting.parameters[0].skirmish_losses * setting.parameters[0].fight_losses
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        place.toll0 = rate * world.theatre_sides[theatre, words.CHALLENGER].power * ratio(place.men0, men0)
        place.toll1 = rate * world.theatre_sides[theatre, words.HOLDER].power * ratio(place.men1, men1)


@rule
def note_fallen_places(world: WorldRows, theatre: int) -> None:
    """Mark the captures that are news in a war with an open end: cities, and any location on an entrenched line."""
    if world.theatres[theatre].until < NEVER or not is_war_in_turns(world, theatre):
        return
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.worth > 0.0 and place.status != words.CONTESTED:
            if place.kind == words.CAPITAL or place.kind == words.CITY or is_positional(world, theatre):
                place.has_fallen = 1 if place.status == words.LOST else 0
