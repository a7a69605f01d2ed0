"""The invader's and the defender's decision in a round: to call up troops, to hold, or to get out of the war.

Each takes the course that is worth most, counted in soldiers. Its *stake* is the army that it would keep at war for a sure
victory in place of a sure defeat. An armed group decides as a state does. Every number is an assumption.
"""

import numpy as np

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.axes import fallen_places, has_lost_capital, is_besieged, worth_occupied
from sim.rules.fights.commands import enlist, send_reserves
from sim.rules.fights.first_day import deliverable
from sim.rules.fights.front.comparison import (
    burden_of,
    chances_of,
    price_of_soldier,
    share_won,
    soldier_of,
    zeal_of,
)
from sim.rules.fights.front_setup import is_onslaught
from sim.rules.fights.governments import has_inherited, taste_for_war
from sim.rules.fights.losses import aid_of
from sim.rules.fights.standoff import awaits_allies
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.vocab.calendars import FULL
from sim.rules.world.calendars import has_calendar
from sim.rules.world.crises.rounds import CALL_UP, LULL, call_wave, is_round, rounds_of_lull
from sim.rules.world.gauges import cost_of_defeat
from sim.rules.world.row_types import SettingRows, TheatreSideRow, WorldRows
from sim.rules.world.troops import side_helped

WITH_RESERVISTS = 2.5
"""The men that a defender or an armed group could arm, relative to its army."""
MOST_IN_WAVE = 100_000.0
"""The troops that the roads to a front carry from one wave to the next. A wave also at most doubles the army there."""
LEAST_RAISE = 0.2
"""The smallest call-up that a government considers, relative to its troops."""
PLANNED = (0.5, 1.0, 3.0)
"""The troops that a side considers adding, in units of its largest call-up. It calls up at most one unit in a round."""
MODEST_ZEAL, MODEST_AIM = 0.55, 0.2
"""An invader with less zeal, which is one in four, has a limited aim: a town, and this share of the stake."""
DRAWS, APART = 40, 1000
"""The draws of a side's zeal that a forecast tries, and the distance of their RNG indices, which exceeds all states' numbers."""
RESUMING = 0.1
"""The share of its stake that a side must expect to gain before it takes back an offer of peace."""


@rule
def army_of(world: WorldRows, setting: SettingRows, theatre: int, side: int) -> float:
    """Return all the men on whom a side could draw, after its other wars and, for an invader, the distance."""
    record, country = world.theatre_sides[theatre, side], world.theatre_sides[theatre, words.HOLDER].state
    if record.state < 0:
        return WITH_RESERVISTS * record.start
    if side == words.HOLDER:
        return max(record.start, WITH_RESERVISTS * world.states[record.state].active_military * (1.0 - record.away))
    return max(1.0, deliverable(world, setting, record.state, country, record.away))


@rule
def spare_troops(world: WorldRows, setting: SettingRows, theatre: int, side: int) -> float:
    """Return the troops that a side could still call up. A state whose capital has fallen has none."""
    record = world.theatre_sides[theatre, side]
    if side == words.HOLDER:
        return 0.0 if has_lost_capital(world, theatre) else record.reserve
    room = army_of(world, setting, theatre, side) * (setting.parameters[0].army_at_front if record.state >= 0 else 1.0)
    room *= 1.0 + float(world.now[0].day - world.theatres[theatre].opened) / DAYS_IN_YEAR  # a state at war arms
    return max(0.0, min(record.reserve, room - record.men - record.called))


@rule
def largest_call_up(world: WorldRows, setting: SettingRows, theatre: int, side: int) -> float:
    """Return the most troops that a side can call up today. It waits for a round after those that it called last."""
    p, contest, record = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, side]
    if record.called > 0.0 or world.now[0].day < record.called_on + int(p.war_round):
        return 0.0
    most = CALL_UP * max(record.start, record.men + record.distant)
    if side == words.CHALLENGER and record.state >= 0:
        ready = army_of(world, setting, theatre, side) * world.states[record.state].readiness
        most = min(MOST_IN_WAVE, max(record.start, record.men), p.war_wave * ready)
    most *= (aid_of(contest) if side == side_helped(contest) else 1.0) * (contest.fed if side == words.CHALLENGER else 1.0)
    return min(most, spare_troops(world, setting, theatre, side))


@rule
def stake_of(world: WorldRows, setting: SettingRows, theatre: int, side: int) -> float:
    """Return a side's stake before its zeal. It follows from the first force and the government, and a homeland adds to it."""
    p, army = setting.parameters[0], army_of(world, setting, theatre, side)
    is_at_home = side == words.HOLDER and not has_lost_capital(world, theatre)
    record = world.theatre_sides[theatre, side]
    stake = p.war_stake * burden_of(record.start, army) * taste_for_war(world, setting, record.state)
    return stake + (p.war_homeland * army if is_at_home else 0.0)


@rule
def share_of_bill(world: WorldRows, setting: SettingRows, theatre: int, side: int) -> float:
    """Return the office that a calendar charges for doubling a side's troops, relative to the points that a defeat would cost."""
    p = setting.parameters[0]
    if not has_calendar(world, world.theatre_sides[theatre, side].state):
        return 0.0
    gravity = share(world.theatres[theatre].level / p.security_war)
    at_stake = FULL * gravity * gravity
    return ratio(p.calendar_call_up, at_stake + cost_of_defeat(setting, FULL - at_stake))


@rule
def best_plan(
    world: WorldRows, setting: SettingRows, theatre: int, side: int, stake: float, won: float
) -> tuple[float, float, float]:
    """Return what the best way to fight on is worth, its prospects, and the troops to call up for it today."""
    record, army = world.theatre_sides[theatre, side], army_of(world, setting, theatre, side)
    price = price_of_soldier(world, setting, theatre, record.state, ratio(record.lost, record.lost + record.men))
    price += world.theatres[theatre].mediation
    troops, step = record.men + record.called, largest_call_up(world, setting, theatre, side)
    spare, soldier = spare_troops(world, setting, theatre, side), soldier_of(world, setting, theatre, side)
    bill = stake * share_of_bill(world, setting, theatre, side) / max(1.0, record.start)
    best, outlook, added = 0.0, 0.0, 0.0
    for option in range(1 + len(PLANNED)):
        more = 0.0 if option == 0 else min(spare, PLANNED[option - 1] * step)
        if option == 0 or min(more, step) >= LEAST_RAISE * max(troops, 1.0):
            gain, loss = chances_of(world, setting, theatre, side, more * soldier)
            prospects = gain * (1.0 - won) - loss * won
            worth = stake * prospects - price * burden_of(troops + more, army) - bill * more
            if option == 0 or worth > best:
                best, outlook, added = worth, prospects, min(more, step)
    return best, outlook, added


@rule
def is_refused(world: WorldRows, theatre: int, side: int) -> bool:
    """Return True if a side's enemy would not stop on the line."""
    contest = world.theatres[theatre]
    if (contest.offer >> (1 - side)) & 1 == 1:
        return False
    return (
        contest.has_ceasefire == 0 if side == words.HOLDER else world.theatre_sides[theatre, words.HOLDER].course < words.OFFERS
    )


@rule
def may_give_in(world: WorldRows, theatre: int) -> bool:
    """Return True for a defender that has a state's army at the gates of its capital, and that no ally will save."""
    contest, invader = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    objective = world.theatre_places[theatre, contest.objective]
    is_marching = invader.state >= 0 and invader.target >= 0 and contest.enough >= 1.0 and is_besieged(objective)
    is_alone = world.theatre_sides[theatre, words.HOLDER].allied == 0.0 and not awaits_allies(world, theatre)
    return is_marching and is_alone and objective.kind == words.CAPITAL


@rule
def fitting_zeal(world: WorldRows, theatre: int, side: int, seed: int | np.uint64) -> float:
    """Return the first draw of a side's zeal that fits its choices so far.

    In a run that is always the first draw. A forecast has other random numbers, and thus learns from what the side has done.
    """
    record = world.theatre_sides[theatre, side]
    for draw in range(DRAWS):
        zeal = zeal_of(world, theatre, side + draw * APART, seed)
        if record.least_zeal <= zeal and (zeal <= record.most_zeal or record.most_zeal == 0.0):
            return zeal
    return record.most_zeal if record.most_zeal > 0.0 else record.least_zeal


@rule
def reveal_zeal(record: TheatreSideRow, zeal: float, limit: float) -> None:
    """Note that a side's choice shows on which side of a limit its zeal lies."""
    if limit <= zeal:
        record.least_zeal = max(record.least_zeal, limit)
    elif record.most_zeal == 0.0 or limit < record.most_zeal:
        record.most_zeal = limit


@rarely_called
@rule
def decide(world: WorldRows, setting: SettingRows, theatre: int, side: int, seed: int | np.uint64) -> None:
    """Choose a side's course for the next round, note its reason, and call up the troops that it needs."""
    contest, record = world.theatres[theatre], world.theatre_sides[theatre, side]
    zeal, won = fitting_zeal(world, theatre, side, seed), share_won(world, theatre, side)
    may_stop = side == words.CHALLENGER and record.state >= 0 and record.has_widened == 0 and contest.enough >= 1.0 and won < 1.0
    if may_stop and fallen_places(world, theatre) != 0 and worth_occupied(world, theatre) >= contest.begun + MODEST_AIM:
        reveal_zeal(record, zeal, MODEST_ZEAL)
        won = 1.0 if zeal < MODEST_ZEAL else won
    stake = zeal * stake_of(world, setting, theatre, side)
    worth, prospects, added = best_plan(world, setting, theatre, side, stake=stake, won=won)
    has_offered = contest.has_ceasefire == 1 if side == words.CHALLENGER else record.course >= words.OFFERS
    is_committed = side == words.CHALLENGER and is_onslaught(world, theatre) and won < 1.0
    is_committed = is_committed and not has_inherited(world, theatre, side, contest.opened)
    if not is_committed and prospects > 0.0 and (worth <= 0.0 or not has_offered):
        reveal_zeal(record, zeal, zeal * (1.0 - worth / (stake * prospects)))  # at that zeal, fighting on would be worth 0
    if is_committed or worth > (RESUMING * stake if has_offered else 0.0):
        record.course = words.PRESSES if rounds_of_lull(setting, contest, world.now[0].day) >= LULL else words.HOLDS
        record.reason = words.TO_WIN
    else:
        record.course = words.OFFERS
        record.reason = words.HAS_AIM if won >= 1.0 else words.POOR_ODDS if prospects <= 0.0 else words.TOO_COSTLY
        # Against an enemy that refuses the line, what the side can expect to keep must still pay for the war.
        is_hopeless = worth + stake * won < 0.0 and is_refused(world, theatre, side)
        if is_hopeless and (side == words.CHALLENGER or may_give_in(world, theatre)):
            record.course, record.reason, added = words.YIELDS, words.POOR_ODDS, 0.0
    if side == words.CHALLENGER:
        contest.has_ceasefire = 1 if record.course >= words.OFFERS else 0
    if added > 0.0 and side == words.CHALLENGER:
        call_wave(world, setting, theatre, added)
    elif added > 0.0:
        send_reserves(world, setting, theatre, side, added)


@rule
def bring_wave(world: WorldRows, theatre: int) -> bool:
    """Add the invader's wave to its army if it is due, and return True if so. Fresh troops have yet to share its despair."""
    invader = world.theatre_sides[theatre, words.CHALLENGER]
    if invader.called == 0.0 or world.now[0].day < invader.called_on:
        return False
    invader.will += max(0.0, invader.cause - invader.will) * ratio(invader.called, invader.called + invader.men)
    enlist(world, theatre, words.CHALLENGER, invader.called)
    invader.called, invader.announced = 0.0, 0.0
    return True


@rule
def must_decide(world: WorldRows, theatre: int) -> bool:
    """Return True in a round, on a player's offer, and when the invader reaches its aim. An offer that is accepted stands."""
    contest = world.theatres[theatre]
    if contest.offer != 0 and not is_refused(world, theatre, words.HOLDER) and not is_refused(world, theatre, words.CHALLENGER):
        return False
    has_arrived = contest.has_ceasefire == 0 and share_won(world, theatre, words.CHALLENGER) >= 1.0
    return is_round(contest, world.now[0].day) or has_arrived or (contest.offer != 0 and contest.turn >= words.DAILY)


@rule
def hold_round(world: WorldRows, setting: SettingRows, theatre: int, seed: int | np.uint64) -> None:
    """If they `must_decide` today, let the defender and then the invader do so, unless a player leads it.

    `seed` is that of the run or the rollout.
    """
    invader = world.theatre_sides[theatre, words.CHALLENGER]
    if invader.has_escalated == 1:
        invader.has_escalated = 0
        call_wave(world, setting, theatre, largest_call_up(world, setting, theatre, words.CHALLENGER))
    for side in range(2 if must_decide(world, theatre) else 0):
        if world.theatre_sides[theatre, side].is_led == 0:
            decide(world, setting, theatre, side, seed)
