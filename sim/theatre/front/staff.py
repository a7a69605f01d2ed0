"""The staffs on a front: the holder's two plans, where each formation goes, and who attacks.

To *fight forward* is to meet the invader on the line, and to counter-attack where the odds allow. To *fall back* is to leave a
rearguard on the main axis, while the rest of the army and its allies fortify the objective. All constants are assumptions.
"""

from sim.compiler import rule
from sim.theatre.battle import troops_by
from sim.theatre.front.axes import flank_line, is_besieged, is_engaged, main_line
from sim.theatre.front.combat import cover_against, fighting_power, power_against, share_at_front, spirit_of, with_support
from sim.theatre.front.opening import is_sought
from sim.theatre.prospects import is_spent
from sim.theatre.standoff import has_enough
from sim.vocab import contingents
from sim.vocab import theatre as words
from sim.vocab.calendar import WEEK
from sim.world.row_types import FormationRow, SettingRows, TheatreRow, WorldRows

UNTENABLE, TENABLE = 2.0, 1.2
"""The invader's odds, after cover, above which a staff falls back, and below which it goes forward again."""
CONFIDENT = 1.5
"""The odds, after cover, from which an attacker expects to win."""
REARGUARD = 1
"""The formation that delays the invader while the others fall back."""


@rule
def strength_by(world: WorldRows, setting: SettingRows, theatre: int, side: int, days: int) -> float:
    """Return the power that a side will have in so many days, with the troops that are on their way and before any losses."""
    record = world.theatre_sides[theatre, side]
    brought_up = min(record.distant, setting.parameters[0].reinforcement * days)
    power = record.power * (1.0 + brought_up / max(1.0, record.men)) * spirit_of(record)
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        is_known = guest.guest == 1 and guest.men > 0.0 and guest.promised <= world.now[0].day
        if is_known and (guest.side == words.CHALLENGER) == (side == words.CHALLENGER) and guest.caveat != contingents.NO_COMBAT:
            power += guest.skill * troops_by(guest, world.now[0].day + days)
    return power


@rule
def review_plan(world: WorldRows, setting: SettingRows, theatre: int, main: int) -> None:
    """Choose the staff's plan by the odds in a week. When they have turned, an order to fall back has done its work."""
    contest = world.theatres[theatre]
    enemy = strength_by(world, setting, theatre, words.CHALLENGER, WEEK) * share_at_front(world, theatre, main)
    own = strength_by(world, setting, theatre, words.HOLDER, WEEK) * world.theatre_places[theatre, main].cover
    if enemy > UNTENABLE * own:
        contest.staff_plan = words.FALL_BACK
    elif enemy < TENABLE * own and contest.staff_plan == words.FALL_BACK:
        contest.staff_plan = words.FORWARD
        contest.plan = words.NO_PLAN if contest.plan == words.FALL_BACK else contest.plan


@rule
def plan_of(contest: TheatreRow) -> int:
    """Return the holder's plan: that of its government, or else that of its staff."""
    return contest.staff_plan if contest.plan == words.NO_PLAN else contest.plan


@rule
def direct_troops(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Give a goal and a task to each formation that has no orders. A side's third formation has the flank."""
    contest, main = world.theatres[theatre], main_line(world, theatre)
    flank = flank_line(world, theatre, main)
    review_plan(world, setting, theatre, main)
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.men <= 0.0 or formation.ordered > 0 or formation.arrives > world.now[0].day:
            continue
        if formation.caveat == contingents.NO_COMBAT:
            formation.task = words.RELIEF
            continue
        formation.place = flank if index < words.FIRST[2] and index % words.EACH_SIDE == 2 else main
        formation.task = words.SEPARATE if formation.side == words.BETWEEN else words.GUARD
        if formation.side == words.HOLDER and plan_of(contest) == words.FALL_BACK:
            if index != REARGUARD:
                formation.place, formation.task = contest.objective, words.REST
            elif not is_besieged(world.theatre_places[theatre, contest.objective]):
                formation.task = words.PATROL


@rule
def has_halted(world: WorldRows, theatre: int) -> bool:
    """Return True if the invader has ended its offensive: it has what it came for, has stood down, or is spent."""
    contest = world.theatres[theatre]
    return contest.has_ceasefire == 1 or has_enough(contest) or is_spent(world.theatre_sides[theatre, words.CHALLENGER])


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
    """Let a side's staff attack in a sector if the odds are better than even. In the first days, an invader needs only hope."""
    contest, place, is_invader = world.theatres[theatre], world.theatre_places[theatre, index], side == words.CHALLENGER
    strike, guard = (place.strike1, place.guard1) if is_invader else (place.strike0, place.guard0)
    defence, free = 1.0 + cover_against(place, side) * power_against(place, side), 0.0
    needed = setting.parameters[0].assault_even * defence if is_invader and contest.turn < words.DAILY else defence
    may_attack = strike + guard > needed and (contest.offer >> side) & 1 == 0
    if may_attack and (not is_invader or (not has_halted(world, theatre) and has_ground_to_take(world, theatre, index))):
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
        record.target, record.shown, record.odds = index, index, odds
