"""How a war on a front ends. The peace follows the line: an invader gives back ground only if it has a reason to."""

from sim.rules.compiler import rule
from sim.rules.fights.axes import fallen_places, has_lost_capital, is_engaged, main_line, worth_occupied
from sim.rules.fights.entry_points import is_stranded
from sim.rules.fights.front.combat import cover_against, share_at_front
from sim.rules.fights.front.plans import is_held_back, strength_by
from sim.rules.fights.front.staff import CONFIDENT, has_halted
from sim.rules.fights.front_setup import is_first_onslaught, is_gathering
from sim.rules.fights.outcome import DRAW_TALKS, ended_by_others, ripe_for_talks
from sim.rules.fights.prospects import is_advancing, is_border_village, is_outmatched, is_spent, withdraws
from sim.rules.fights.standoff import awaits_allies, has_enough, is_relieved
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER, WEEK
from sim.rules.world.rng import uniform_for_key
from sim.rules.world.row_types import SettingRows, WorldRows

LULL = 56
"""The days for which the line stands still before the war ends there. An assumption."""


@rule
def has_its_aim(world: WorldRows, theatre: int) -> bool:
    """Return True if the invader holds its objective, or as much as its limited offensive was to take."""
    return world.theatre_places[theatre, world.theatres[theatre].objective].has_fallen == 1 or has_enough(world.theatres[theatre])


@rule
def is_reinforcing(world: WorldRows, theatre: int) -> bool:
    """Return True while the holder's army is still gathering, or allies that may attack are still landing or marching up."""
    if world.theatre_sides[theatre, words.HOLDER].distant > 0.0:
        return True
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.men > 0.0 and guest.guest == 1 and guest.may_assault == 1 and guest.side == words.HOLDER:
            is_landing = world.now[0].day <= guest.complete < NEVER or guest.en_route > 0.0
            is_landing = is_landing and not is_stranded(world, theatre, guest) and not is_held_back(guest)
            is_sent_up = guest.ordered == 0 and guest.task == words.GUARD and guest.arrives <= world.now[0].day
            if is_landing or (is_sent_up and not is_engaged(guest, world.theatre_places[theatre, guest.stood])):
                return is_relieved(world, theatre)
    return False


@rule
def fights_on(world: WorldRows, setting: SettingRows, theatre: int) -> bool:
    """Return True if the holder will not stop along the line.

    It fights on while it regains ground or its strength grows. If it is the stronger side, it also waits out a lull.
    """
    contest, today = world.theatres[theatre], world.now[0].day
    if contest.offer & 1 << words.HOLDER != 0 or has_lost_capital(world, theatre):
        return False
    if today - contest.regained_on < WEEK or is_reinforcing(world, theatre):
        return True
    own, enemy = strength_by(world, setting, theatre, words.HOLDER, 0), strength_by(world, setting, theatre, words.CHALLENGER, 0)
    return own > enemy and today - contest.moved_on < LULL


@rule
def cannot_hold(world: WorldRows, setting: SettingRows, theatre: int) -> bool:
    """Return True if the invader is being pushed back by a force that can expect to drive it out.

    A setback on its flank is not enough while its main force advances.
    """
    main = main_line(world, theatre)
    if world.now[0].day - world.theatres[theatre].regained_on >= WEEK or world.theatre_places[theatre, main].advance > 0.0:
        return False
    invader = strength_by(world, setting, theatre, words.CHALLENGER, 0) * share_at_front(world, theatre, main)
    cover = cover_against(setting, world.theatre_places[theatre, main], words.HOLDER)
    return strength_by(world, setting, theatre, words.HOLDER, 0) > CONFIDENT * cover * invader


@rule
def terms_of_peace(world: WorldRows, setting: SettingRows, theatre: int) -> int:
    """Return the outcome if the fighting stopped today.

    The invader leaves if it cannot hold its gains, or if they include no town and it has no claim to them. A state cedes land
    only to another state that has taken its objective.
    """
    contest, is_state = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER].state >= 0
    if contest.taken <= 0.0:
        return words.HELD_OUT
    if cannot_hold(world, setting, theatre):
        return words.SETTLED
    if fallen_places(world, theatre) == 0 and not has_enough(contest) and (not is_state or withdraws(world, theatre)):
        return words.SETTLED
    has_objective = world.theatre_places[theatre, contest.objective].has_fallen == 1
    return words.TERRITORY_LOST if has_objective and is_state else words.FROZEN_LINE


@rule
def imposed_end(world: WorldRows, setting: SettingRows, theatre: int) -> int:
    """Return the outcome of any fight that is ended from outside."""
    contest = world.theatres[theatre]
    if contest.is_front == 1 and contest.ends == words.RUNNING and contest.standoff == words.RUNNING:
        return terms_of_peace(world, setting, theatre)
    return ended_by_others(world, theatre)


@rule
def is_repulsed(world: WorldRows, setting: SettingRows, theatre: int) -> bool:
    """Return True if the invader has no army left, has been driven out, or holds no town and has no hope of one."""
    contest, invader = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    if invader.men + invader.allied < 1.0:
        return True
    if invader.target >= 0 or fallen_places(world, theatre) != 0 or is_first_onslaught(world, theatre):
        return False
    if is_gathering(world, setting, theatre):
        return False
    is_out = contest.taken <= 0.0
    return is_out or is_spent(invader) or is_outmatched(contest, world.theatre_sides[theatre, words.HOLDER], invader)


@rule
def chance_of_settling(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the chance that an invader settles for the towns that it has taken, when the holder sues for peace.

    It is the square of the share of the stake that it holds, so that a few border towns do not buy it off. An assumption. The
    first days are too early for such talks, a war for power cannot be divided, and only a state can be bargained with over land.
    """
    contest = world.theatres[theatre]
    if contest.offer != 1 << words.HOLDER or contest.aim != words.LAND or contest.turn < words.DAILY:
        return 0.0
    if world.theatre_sides[theatre, words.CHALLENGER].state < 0:
        return 0.0
    keeps_towns = fallen_places(world, theatre) != 0 and not cannot_hold(world, setting, theatre)
    held = worth_occupied(world, theatre)
    return held * held if keeps_towns and not is_border_village(world, theatre) else 0.0


@rule
def do_talks_succeed(world: WorldRows, setting: SettingRows, theatre: int, key: int) -> bool:
    """Sample whether this turn's talks bring both sides to the table. An advancing invader comes only if either side offers."""
    chance = chance_of_settling(world, setting, theatre)
    if not is_advancing(world, theatre) or world.theatres[theatre].offer & 1 << words.CHALLENGER != 0:
        chance = max(chance, float(ripe_for_talks(world, setting, theatre, 1.0)))
    return float(uniform_for_key(key, DRAW_TALKS, 0)) < chance


@rule
def front_verdict(world: WorldRows, setting: SettingRows, theatre: int, key: int, is_turn: bool) -> int:
    """Return the outcome after a day on a front, or `RUNNING`. Talks are held on the day of a turn."""
    contest, today = world.theatres[theatre], world.now[0].day
    if contest.until < NEVER:  # the scenario has dated its end
        return imposed_end(world, setting, theatre) if today >= contest.until else words.RUNNING
    if is_repulsed(world, setting, theatre):
        return words.HELD_OUT
    is_agreed = contest.offer == words.BOTH_OFFER or (is_turn and do_talks_succeed(world, setting, theatre, key))
    has_stopped = world.theatre_sides[theatre, words.CHALLENGER].target < 0 and contest.turn > 0
    has_won = has_enough(contest) or has_lost_capital(world, theatre) or (has_stopped and has_its_aim(world, theatre))
    if not (is_agreed or has_won or today - contest.moved_on >= LULL or (is_turn and has_halted(world, theatre))):
        return words.RUNNING
    terms = terms_of_peace(world, setting, theatre)
    if terms in (words.HELD_OUT, words.SETTLED):
        return terms
    if is_agreed and not has_its_aim(world, theatre) and is_border_village(world, theatre):
        return words.SETTLED  # so small a force cannot defy the states that insist on a withdrawal
    return words.RUNNING if fights_on(world, setting, theatre) or (not has_won and awaits_allies(world, theatre)) else terms
