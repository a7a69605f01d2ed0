"""Planning for the next turn: each side's target, the opponent's intelligence on it, and the automatic orders."""

from sim.rules.compiler import rule
from sim.rules.fights.battle import chance, cover_of, is_kept, is_unopposed, power_of
from sim.rules.fights.insurgency import is_rebel_terrain
from sim.rules.fights.marches import is_in_reach
from sim.rules.fights.standoff import is_on_defensive
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.rng import uniform_for_key
from sim.rules.world.row_types import WorldRows
from sim.rules.world.troops import count_down_order, side_helped

DRAW_TARGET, DRAW_SIGHT = 16, 32
"""First RNG indices, within a turn, for target selection and for intelligence reports."""
AWE = 200.0
"""Number of allied troops that gives half of the maximum deterrent effect."""


@rule
def find_gap(world, theatre, side):
    """Return the most valuable contested location where a side has no troops, or -1."""
    worth, gap = 0.0, -1
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        own, enemies = (place.men1, place.men0) if side == words.CHALLENGER else (place.men0, place.men1)
        if place.status == words.CONTESTED and place.worth > worth and (own == 0.0 or is_unopposed(enemies, own)):
            worth, gap = place.worth, index
    return gap


@rule
def is_in_rear(world, theatre, index):
    """Return True for a location behind the challenger's lines, because it also holds a location further forward."""
    for lost in range(words.PLACES):
        place = world.theatre_places[theatre, lost]
        if place.worth > 0.0 and place.status == words.LOST:
            before = place.behind
            for _ in range(words.PLACES):
                if before == index:
                    return True
                if before < 0:
                    break
                before = world.theatre_places[theatre, before].behind
    return False


@rule
def is_open(world, theatre, side, index):
    """Return True if a side may assault a location: it is not yet its own, is reachable, and is not fixed by the record."""
    place = world.theatre_places[theatre, index]
    if place.worth <= 0.0 or is_kept(world.theatres[theatre], place):
        return False
    if side == words.HOLDER:
        is_taken = place.status < (words.CONTESTED if is_rebel_terrain(world.theatres[theatre], place) else words.HELD)
        return is_taken and not is_in_rear(world, theatre, index)
    reached = place.behind < 0 or world.theatre_places[theatre, place.behind].status < words.HELD
    return place.wanted == 1 and place.status > words.LOST and reached


@rule
def strike_at(world, setting, theatre, side, index):
    """Return the power with which a side can assault a location: its ready formations that are within reach."""
    strike = world.theatre_sides[theatre, side].strike
    for row in range(words.FIRST[side], words.FIRST[side + 1]):
        formation = world.formations[theatre, row]
        if formation.men > 0.0 and not is_in_reach(world, theatre, formation, index):
            if formation.ready >= setting.parameters[0].assault_ready and formation.garrison == 0:
                strike -= power_of(setting, formation)
    return max(0.0, strike)


@rule
def odds_of(world, setting, theatre, side, index):
    """Return the probability that a side's full assault on a location succeeds."""
    place = world.theatre_places[theatre, index]
    against = place.guard0 + place.strike0 if side == words.CHALLENGER else place.guard1 + place.strike1
    return chance(setting, cover_of(setting, place), strike_at(world, setting, theatre, side, index), against + place.between)


@rule
def fear_of_guests(world, setting, theatre, side, index):
    """Return the share of an assault's value that allied troops at a location deter. They do not deter the side they help."""
    contest, place = world.theatres[theatre], world.theatre_places[theatre, index]
    if side == side_helped(contest) and place.between == 0.0:
        return 0.0
    return setting.parameters[0].fear_of_guests * contest.shield * ratio(place.guests, place.guests + AWE)


@rule
def plan(world, setting, theatre, key, side):
    """Choose a side's next assault, if any. The opponent's report of it is correct with base probability `reports_right`."""
    p, contest, record = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, side]
    record.target, record.shown, record.odds = -1, -1, 0.0
    record.gap = find_gap(world, theatre, side)
    if record.strike <= 0.0 or (side == words.CHALLENGER and is_on_defensive(world, theatre)):
        return
    best, second = 0.0, 0.0
    for index in range(words.PLACES):
        if is_open(world, theatre, side, index):
            place, odds = world.theatre_places[theatre, index], odds_of(world, setting, theatre, side, index)
            fear = fear_of_guests(world, setting, theatre, side, index)
            luck = 1.0 - p.target_spread * uniform_for_key(key, DRAW_TARGET + index, side)
            value = (odds * (1.0 - fear) - p.assault_dare) * place.worth * luck
            if value > best:
                second, record.shown = best, record.target
                best, record.target, record.odds = value, index, odds
            elif value > second:
                second, record.shown = value, index
    if uniform_for_key(key, DRAW_SIGHT, side) < p.reports_right + p.reports_watched * contest.mediation:
        record.shown = record.target


@rule
def threatened(world, theatre, side):
    """Return where a side's reserve is needed: the enemy's reported target, else its own most valuable location."""
    seen = world.theatre_sides[theatre, 1 - side].shown
    if seen >= 0:
        return seen
    best, chosen = -1.0, 0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        ours = place.status < words.HELD if side == words.CHALLENGER else place.status > words.LOST
        if ours and place.worth > best:
            best, chosen = place.worth, index
    return chosen


@rule
def is_surprised(world, theatre, side):
    """Return True for the holder on the first day of an attack by another state, before it can move any troops."""
    return (
        side == words.HOLDER and world.theatres[theatre].turn == 0 and world.theatre_sides[theatre, words.CHALLENGER].state >= 0
    )


@rule
def left_exposed(world: WorldRows, theatre: int, side: int) -> int:
    """Return the enemy's reported target if, in a fight for land, an army's assault would leave it without a garrison, or -1."""
    record, seen = world.theatre_sides[theatre, side], world.theatre_sides[theatre, 1 - side].shown
    if record.state < 0 or record.target < 0 or seen < 0 or seen == record.target or world.theatres[theatre].aim != words.LAND:
        return -1
    return -1 if world.formations[theatre, words.FIRST[side]].place == seen else seen


@rule
def command(world, setting, theatre, side):
    """Order a side's free formations to assault its target or to guard where needed. The last one fills a gap.

    It also stays out of an assault that would leave a threatened location undefended.
    Formations that are surprised or out of range stay put. Those with government orders follow them for a few turns.
    """
    p, record = setting.parameters[0], world.theatre_sides[theatre, side]
    is_awake = not is_surprised(world, theatre, side)
    there = record.target if record.target >= 0 else threatened(world, theatre, side)
    exposed = left_exposed(world, theatre, side)
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.side != side:
            continue
        if formation.ordered > 0:
            count_down_order(world, theatre, formation)
            if formation.task == words.ASSAULT and formation.ready < p.assault_ready:
                formation.task, formation.ordered = words.GUARD, 0  # the attack is over; the troops must rest
        elif formation.men > 0.0 and is_awake and formation.garrison == 0:
            fit = formation.ready >= p.assault_ready and (formation.guest == 0 or formation.may_assault == 1)
            fills = record.target < 0 and index == words.FIRST[side] + 2 and record.gap >= 0
            goal = record.gap if fills else there
            if formation.stationed == 1 or (index == words.FIRST[side] + 2 and exposed >= 0):
                goal, fit = threatened(world, theatre, side), False
            comes = is_in_reach(world, theatre, formation, goal)
            formation.place = goal if comes else formation.place
            formation.task = words.ASSAULT if record.target >= 0 and fit and comes else words.GUARD
