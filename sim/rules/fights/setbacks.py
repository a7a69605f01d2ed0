"""Record what a fight has cost its sides, for the conditions that ask about it later."""

from sim.rules.compiler import rule
from sim.rules.fights.axes import TOWN_KM, depth_held, worth_occupied
from sim.rules.fights.consequences import final_status
from sim.rules.fights.losses import KILLED
from sim.rules.fights.prospects import share_taken
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.calendars import has_calendar
from sim.rules.world.facts import named_place
from sim.rules.world.gauges import has_gauges
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def record_setbacks(world: WorldRows, theatre: int) -> None:
    """Record the places, land and government that the holder has lost when a theatre closes."""
    contest, holder = world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER].state
    for index in range(words.PLACES):
        location = named_place(world, theatre, index)
        if location >= 0:
            status, place = final_status(world, theatre, index), world.theatre_places[theatre, index]
            is_spared = contest.is_front == 1 and status == words.CONTESTED and depth_held(place) > 0.5 * TOWN_KM
            world.places[location].lost = 0 if status == words.HELD or is_spared else 1
            world.places[location].fell_with_government = 1 if contest.outcome == words.GOVERNMENT_FALLEN else 0
    if holder < 0:
        return
    world.setbacks[holder].ground_lost = share_lost(world, theatre)
    has_gained = contest.outcome == words.FROZEN_LINE and ratio(contest.taken, contest.wanted) > contest.begun
    if contest.outcome == words.TERRITORY_LOST or has_gained:
        world.setbacks[holder].lost_land = 1
    if contest.outcome == words.GOVERNMENT_FALLEN:
        world.setbacks[holder].overthrown = 1


@rule
def count_invaders(world: WorldRows, theatre: int, crisis: CrisisRow) -> None:
    """Keep the size of the largest army with which one state has made war on another."""
    invader = world.theatre_sides[theatre, words.CHALLENGER]
    if crisis.kind == kinds.AGGRESSION and invader.state >= 0:
        pair = world.pairs[invader.state, crisis.target]
        pair.invaders = max(pair.invaders, invader.start, invader.men)


@rule
def shares_power(world: WorldRows, theatre: int) -> bool:
    """Return True if a fight for power was settled. The country is whole again, but the challenger has a share in ruling it."""
    return world.theatres[theatre].outcome == words.SETTLED and world.theatres[theatre].aim == words.POWER


@rule
def share_lost(world: WorldRows, theatre: int) -> float:
    """Return the share of the challenger's objectives that the holder is left without.

    The price of sharing power is what the challenger held when the fighting stopped.
    """
    if world.theatres[theatre].outcome == words.GOVERNMENT_FALLEN:
        return 1.0
    lost, wanted = 0.0, 0.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.wanted == 1:
            wanted += place.worth
            status = place.status if shares_power(world, theatre) else final_status(world, theatre, index)
            lost += place.worth * share_taken(world.theatres[theatre], place, status)
    return ratio(lost, wanted)


@rule
def stake_lost(world: WorldRows, theatre: int) -> float:
    """Return `share_lost` for a game's scores, in which a front's towns count for more than its roads."""
    contest, lost = world.theatres[theatre], share_lost(world, theatre)
    return worth_occupied(world, theatre) if contest.is_front == 1 and 0.0 < lost < 1.0 else lost


@rule
def security_kept(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the share of its security that a fight leaves a holder with gauges, by the ground lost and its own dead.

    Ground counts by the square of the intensity, which keeps a skirmish small beside a war. On a front, ground that was lost and
    won back counts half. Rebels are its own people.
    """
    p, contest, holder = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER].state
    if not has_gauges(world, holder):
        return 1.0
    gravity, dead = share(contest.level / p.security_war), contest.dead + contest.civilians
    if world.theatre_sides[theatre, words.CHALLENGER].state >= 0:
        dead = KILLED * world.theatre_sides[theatre, words.HOLDER].lost + contest.civilians
    spared = 1.0 - ratio(dead, dead + p.security_dead * world.states[holder].population)
    lost = stake_lost(world, theatre)
    won_back = max(0.0, contest.most_occupied - max(lost, contest.begun))
    return (1.0 - gravity * gravity * (lost + 0.5 * won_back)) * spared


@rule
def lose_security(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Lower the security of a holder that follows a calendar to `security_kept`."""
    holder = world.theatre_sides[theatre, words.HOLDER].state
    if holder >= 0 and has_calendar(world, holder):
        world.outcomes[holder].security *= security_kept(world, setting, theatre)
