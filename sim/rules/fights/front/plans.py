"""The holder's two plans on a front, and its staff's choice between them.

To *fight forward* is to meet the invader on the line, and to counter-attack where the odds allow. To *fall back* is to leave a
rearguard on the main axis, while the rest of the army and its allies fortify a town behind it.
"""

from sim.rules.compiler import rule
from sim.rules.fights.axes import depth_held, is_besieged, main_line, next_inland
from sim.rules.fights.battle import DIGGING, troops_by
from sim.rules.fights.front.combat import share_at_front, spirit_of, terrain_of
from sim.rules.vocab import contingents
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import share
from sim.rules.vocab.calendar import WEEK
from sim.rules.world.row_types import FormationRow, SettingRows, TheatreRow, WorldRows

UNTENABLE = 1.2
"""The invader's odds, after cover, above which a staff falls back. It goes forward again at even odds. An assumption."""


@rule
def is_held_back(formation: FormationRow) -> bool:
    """Return True if its government keeps a formation out of the fight, so that no staff can count on it."""
    return formation.ordered > 0 and formation.task == words.REST


@rule
def strength_by(world: WorldRows, setting: SettingRows, theatre: int, side: int, days: int) -> float:
    """Return the power that a side will have in so many days, with the troops that are on their way and before any losses."""
    record = world.theatre_sides[theatre, side]
    brought_up = min(record.distant, setting.parameters[0].reinforcement * days)
    power = record.power * (1.0 + brought_up / max(1.0, record.men)) * spirit_of(setting, record)
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        is_known = guest.guest == 1 and guest.men > 0.0 and guest.promised <= world.now[0].day
        will_fight = guest.caveat != contingents.NO_COMBAT and not is_held_back(guest)
        if is_known and will_fight and (guest.side == words.CHALLENGER) == (side == words.CHALLENGER):
            power += guest.skill * troops_by(guest, world.now[0].day + days)
    return power


@rule
def expected_odds(world: WorldRows, setting: SettingRows, theatre: int, index: int, days: int) -> float:
    """Return the invader's odds in so many days, if both sides' whole forces met in a sector without fortifications."""
    enemy = strength_by(world, setting, theatre, words.CHALLENGER, days) * share_at_front(world, theatre, index)
    own = strength_by(world, setting, theatre, words.HOLDER, days) * terrain_of(world.theatre_places[theatre, index])
    return enemy / (1.0 + own)


@rule
def most_valuable_town(world: WorldRows, theatre: int, index: int) -> int:
    """Return the holder's most valuable town from a sector back to the objective. Of equal ones, it is the objective."""
    objective = best = world.theatres[theatre].objective
    while index >= 0:
        place = world.theatre_places[theatre, index]
        if place.has_fallen == 0 and place.worth > world.theatre_places[theatre, best].worth:
            best = index
        index = next_inland(world, theatre, index, objective)
    return best


@rule
def choose_rally(world: WorldRows, setting: SettingRows, theatre: int) -> int:
    """Return the first town that the holder could fortify in time and then hold, but none behind the most valuable one."""
    index, km = main_line(world, theatre), 0.0
    last = most_valuable_town(world, theatre, index)
    while index >= 0:
        place = world.theatre_places[theatre, index]
        km += depth_held(place)
        dug = share(place.dug + (words.EACH_SIDE - 1) * DIGGING * km / setting.parameters[0].advance_speed)
        tenable = UNTENABLE * (1.0 + setting.parameters[0].fortification * dug)
        if not is_besieged(place) and expected_odds(world, setting, theatre, index, WEEK) <= tenable:
            return index
        index = next_inland(world, theatre, index, last)
    return last


@rule
def plan_of(contest: TheatreRow) -> int:
    """Return the holder's plan: that of its government, or else that of its staff."""
    return contest.staff_plan if contest.plan == words.NO_PLAN else contest.plan


@rule
def review_plan(world: WorldRows, setting: SettingRows, theatre: int, main: int) -> None:
    """Choose the staff's plan and the town to fall back on.

    The staff stays forward for help that is a week away, but leaves its fortifications only for help that has landed. An order to
    fall back has done its work once the odds have turned, or the enemy stands before that town and the staff would fight.
    """
    contest, odds = world.theatres[theatre], expected_odds(world, setting, theatre, main, WEEK)
    has_turned = contest.staff_plan == words.FALL_BACK and max(odds, expected_odds(world, setting, theatre, main, 0)) < 1.0
    town = world.theatre_places[theatre, main]
    is_untenable = odds > UNTENABLE * (1.0 + setting.parameters[0].fortification * town.dug * (1 - town.has_fallen))
    if is_untenable and town.behind < 0 and main != contest.objective:  # a best town at the border leaves no depth to give
        is_untenable = most_valuable_town(world, theatre, main) != main
    contest.staff_plan = words.FALL_BACK if is_untenable else words.FORWARD if has_turned else contest.staff_plan
    is_at_bay = contest.rally >= 0 and is_besieged(world.theatre_places[theatre, contest.rally])
    if contest.plan == words.FALL_BACK and (has_turned or (is_at_bay and contest.staff_plan == words.FORWARD)):
        contest.plan = words.NO_PLAN
    if plan_of(contest) != words.FALL_BACK:
        contest.rally = -1
    elif contest.rally < 0 or world.theatre_places[theatre, contest.rally].has_fallen == 1:
        contest.rally = choose_rally(world, setting, theatre)
