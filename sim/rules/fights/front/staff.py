"""The staffs on a front: where each formation goes under the plan, and who attacks."""

from sim.rules.compiler import rule
from sim.rules.fights.axes import flank_line, is_besieged, is_engaged, main_line
from sim.rules.fights.front.combat import cover_against, fighting_power, power_against, with_support
from sim.rules.fights.front.plans import is_held_back, review_plan
from sim.rules.fights.front_setup import is_gathering, is_onslaught, is_sought
from sim.rules.fights.prospects import is_spent
from sim.rules.fights.standoff import has_enough
from sim.rules.vocab import contingents
from sim.rules.vocab import theatre as words
from sim.rules.world.row_types import FormationRow, SettingRows, WorldRows

CONFIDENT = 1.5
"""The odds, after cover, from which an attacker expects to win. An assumption."""
FLANK_SHARE = 0.4
"""The largest share of the allies that goes to the second axis. Contingents are not divided. An assumption."""
REARGUARD = 1
"""The formation that delays the invader while the others fall back."""


@rule
def sent_to_holder(formation: FormationRow) -> float:
    """Return the troops, before losses, of an allied formation that may defend the holder; 0 for any other."""
    is_ally = formation.guest == 1 and formation.side != words.CHALLENGER and formation.caveat != contingents.NO_COMBAT
    return formation.men + formation.lost if is_ally and not is_held_back(formation) else 0.0


@rule
def direct_troops(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Give a goal and a task to each formation that has no orders.

    A side's third formation has the flank, with those of the holder's allies that make up at most `FLANK_SHARE` of them.
    """
    contest, main = world.theatres[theatre], main_line(world, theatre)
    flank = flank_line(world, theatre, main)
    review_plan(world, setting, theatre, main)
    spare = 0.0
    for index in range(words.FIRST[2], words.FIRST[3]):
        spare += FLANK_SHARE * sent_to_holder(world.formations[theatre, index])
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.men <= 0.0 or formation.ordered > 0 or formation.arrives > world.now[0].day:
            continue
        if formation.caveat == contingents.NO_COMBAT:
            formation.task = words.RELIEF
            continue
        formation.place = flank if index < words.FIRST[2] and index % words.EACH_SIDE == 2 else main
        if 0.0 < sent_to_holder(formation) <= spare:
            formation.place, spare = flank, spare - sent_to_holder(formation)
        formation.task = words.SEPARATE if formation.side == words.BETWEEN else words.GUARD
        if formation.side == words.HOLDER and contest.rally >= 0:
            if index != REARGUARD:
                formation.place, formation.task = contest.rally, words.REST
            elif not is_besieged(world.theatre_places[theatre, contest.rally]):
                formation.task = words.PATROL


@rule
def has_halted(world: WorldRows, theatre: int) -> bool:
    """Return True if the invader has ended its offensive: it has what it came for, has stood down, or is spent.

    One that offers a ceasefire only for its odds or its costs fights on while the defender refuses it.
    """
    contest, invader = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    is_refused = invader.reason > words.HAS_AIM and world.theatre_sides[theatre, words.HOLDER].course < words.OFFERS
    return (contest.has_ceasefire == 1 and not is_refused) or has_enough(contest) or is_spent(invader)


@rule
def has_ground_to_take(world: WorldRows, theatre: int, index: int) -> bool:
    """Return True if the invader seeks any more of a sector, or of those behind it."""
    if world.theatre_places[theatre, index].gained < 1.0:
        return is_sought(world, theatre, index)
    for other in range(words.PLACES):
        if world.theatre_places[theatre, other].behind == index and is_sought(world, theatre, other):
            return True
    return False


@rule
def is_free_to_attack(world: WorldRows, theatre: int, formation: FormationRow, side: int, index: int) -> bool:
    """Return True for a side's formation that guards the line in a sector, and that its staff may send forward."""
    if formation.side != side or formation.stood != index or formation.men <= 0.0 or formation.arrives > world.now[0].day:
        return False
    is_free = formation.ordered == 0 and formation.task == words.GUARD and (formation.guest == 0 or formation.may_assault == 1)
    return is_free and is_engaged(formation, world.theatre_places[theatre, index])


@rule
def order_attack(world: WorldRows, setting: SettingRows, theatre: int, side: int, index: int) -> None:
    """Let a side's staff attack in a sector if the odds are better than even.

    An onslaught needs only to gain ground. A side that presses attacks at any odds, for half a round.
    """
    contest, place, is_invader = world.theatres[theatre], world.theatre_places[theatre, index], side == words.CHALLENGER
    strike, guard = (place.strike1, place.guard1) if is_invader else (place.strike0, place.guard0)
    defence, free = 1.0 + cover_against(setting, place, side) * power_against(place, side), 0.0
    needed = setting.parameters[0].assault_even * defence if is_invader and is_onslaught(world, theatre) else defence
    if world.theatre_sides[theatre, side].course == words.PRESSES:
        needed = 0.0 if contest.round_on - world.now[0].day >= 0.5 * setting.parameters[0].war_round else needed
    may_attack = strike + guard > needed and ((contest.offer | contest.held_fire) >> side) & 1 == 0
    if is_invader:
        may_attack = may_attack and not has_halted(world, theatre) and has_ground_to_take(world, theatre, index)
    if may_attack and (is_invader or not is_gathering(world, setting, theatre)):
        for row in range(words.FORMATIONS):
            if is_free_to_attack(world, theatre, world.formations[theatre, row], side, index):
                free += fighting_power(world, setting, theatre, world.formations[theatre, row])
    if free > 0.0 and with_support(strike + free, guard - free) > needed:
        strike, guard = strike + free, max(0.0, guard - free)
        for row in range(words.FORMATIONS):
            if is_free_to_attack(world, theatre, world.formations[theatre, row], side, index):
                world.formations[theatre, row].task = words.ASSAULT
    if is_invader:
        place.strike1, place.guard1 = strike, guard
    else:
        place.strike0, place.guard0 = strike, guard
    record, power = world.theatre_sides[theatre, side], with_support(strike, guard)
    odds = power / (power + CONFIDENT * defence)
    if odds > record.odds:
        record.target, record.shown, record.odds, contest.attacked_on = index, index, odds, world.now[0].day
