"""How a war on a front ends. The peace follows the line: an invader gives back ground only if it has a reason to."""

from sim.rules.compiler import rule
from sim.rules.fights.axes import fallen_places, is_engaged
from sim.rules.fights.entry_points import is_stranded
from sim.rules.fights.front.comparison import power_ahead
from sim.rules.fights.front.plans import is_held_back
from sim.rules.fights.front_setup import is_onslaught
from sim.rules.fights.outcome import ended_by_others
from sim.rules.fights.positional_war import is_positional
from sim.rules.fights.prospects import is_border_village, withdraws
from sim.rules.fights.standoff import awaits_allies, has_enough, is_relieved
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises.rounds import LULL, has_rounds, rounds_of_lull
from sim.rules.world.row_types import SettingRows, WorldRows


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
def is_outmatched(world: WorldRows, setting: SettingRows, theatre: int) -> bool:
    """Return True if the defence, with its allies, is stronger in the field today than the invader of a new war."""
    defence = power_ahead(world, setting, theatre, words.HOLDER, is_own=True, days=0)
    is_new = world.theatres[theatre].begun <= 0.0 and not is_positional(world, theatre)
    return is_new and defence > power_ahead(world, setting, theatre, words.CHALLENGER, is_own=True, days=0)


@rule
def terms_of_peace(world: WorldRows, setting: SettingRows, theatre: int) -> int:
    """Return the outcome if the fighting stopped today.

    The invader leaves if its gains include no town, and it has no claim to them or is outmatched. Otherwise a defence that
    stopped it sooner would lose the more often. A state cedes land only to another state that has taken its objective.
    """
    contest, is_state = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER].state >= 0
    if contest.taken <= 0.0:
        return words.HELD_OUT
    if fallen_places(world, theatre) == 0 and not has_enough(contest):
        if not is_state or withdraws(world, theatre) or is_outmatched(world, setting, theatre):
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
def is_driven_out(world: WorldRows, theatre: int) -> bool:
    """Return True if the invader has no army left, or holds no ground, makes no attack and expects no wave."""
    invader = world.theatre_sides[theatre, words.CHALLENGER]
    is_out = world.theatres[theatre].taken <= 0.0 and invader.target < 0 and not is_onslaught(world, theatre)
    will_return = invader.called > 0.0 and world.theatres[theatre].has_ceasefire == 0
    return invader.men + invader.allied < 1.0 or (is_out and not will_return)


@rule
def has_frozen(world: WorldRows, setting: SettingRows, theatre: int) -> bool:
    """Return True if no side has attacked although its time to do so has passed, and no troops are coming."""
    is_still = rounds_of_lull(setting, world.theatres[theatre], world.now[0].day) > LULL + 1
    return is_still and world.theatre_sides[theatre, words.CHALLENGER].called == 0.0 and not is_reinforcing(world, theatre)


@rule
def front_verdict(world: WorldRows, setting: SettingRows, theatre: int) -> int:
    """Return the outcome after a day on a front, or `RUNNING`. A war ends when a side yields, both would stop, or it freezes."""
    contest, today = world.theatres[theatre], world.now[0].day
    holder, invader = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    if not has_rounds(contest):  # the scenario has dated its end
        return imposed_end(world, setting, theatre) if today >= contest.until else words.RUNNING
    if is_driven_out(world, theatre):
        return words.HELD_OUT
    if holder.course == words.YIELDS:
        return words.TERRITORY_LOST
    terms, has_towns = terms_of_peace(world, setting, theatre), fallen_places(world, theatre) != 0
    if invader.course == words.YIELDS:
        return words.SETTLED if has_towns else words.HELD_OUT
    is_offered = contest.has_ceasefire == 1 or (contest.offer >> words.CHALLENGER) & 1 == 1
    if is_offered and terms in (words.HELD_OUT, words.SETTLED):  # it leaves, which needs nobody's consent
        return terms if contest.offer != 0 else words.HELD_OUT
    is_accepted = holder.course == words.OFFERS or (contest.offer >> words.HOLDER) & 1 == 1
    if not ((is_offered and is_accepted) or has_frozen(world, setting, theatre)):
        return words.RUNNING
    if (contest.offer >> words.HOLDER) & 1 == 0 and awaits_allies(world, theatre):
        return words.RUNNING
    if not has_its_aim(world, theatre) and invader.reason != words.HAS_AIM and is_border_village(world, theatre):
        return words.SETTLED  # so small a force cannot defy the states that insist on a withdrawal
    return terms
