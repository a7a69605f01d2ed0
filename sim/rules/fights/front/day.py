"""One day on a front. Troops march and fight daily, while talks and the orders of governments keep the dates of the turns."""

import numpy as np

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.axes import fallen_places, is_besieged, is_on_line
from sim.rules.fights.commitment import weigh_commitment
from sim.rules.fights.front.combat import fight_on_line, form_line, move_line
from sim.rules.fights.front.movement import follow_line, move_troops
from sim.rules.fights.front.peace import front_verdict
from sim.rules.fights.front.rounds import bring_wave, hold_round
from sim.rules.fights.front.staff import direct_troops, order_attack
from sim.rules.fights.front_setup import cross_border, is_onslaught
from sim.rules.fights.losses import reckon
from sim.rules.fights.outcome import count_places, feel, shock_of_losses
from sim.rules.fights.standoff import sample_reaction
from sim.rules.fights.turn import days_of, weigh_refused_offer
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import share
from sim.rules.world.crises.rounds import has_rounds, is_round
from sim.rules.world.rng import L_COURSE, derive_key, partial_key
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.troops import count_down_order


@rule
def fight_along_front(world: WorldRows, setting: SettingRows, theatre: int, key: int) -> None:
    """Fight in each sector of the line. Losses come before any move, because they fall on the troops that stood there."""
    holder, invader = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    holder.target, holder.shown, holder.odds, invader.target, invader.shown, invader.odds = -1, -1, 0.0, -1, -1, 0.0
    for index in range(words.PLACES):
        world.theatre_places[theatre, index].advance = 0.0
        if is_on_line(world, theatre, index):
            order_attack(world, setting, theatre, words.CHALLENGER, index)
            order_attack(world, setting, theatre, words.HOLDER, index)
            world.theatre_places[theatre, index].advance = fight_on_line(world, setting, theatre, key, index)
    lost0, lost1 = holder.lost, invader.lost
    reckon(world, setting, theatre, 1.0)
    for side in range(2):
        record = world.theatre_sides[theatre, side]
        shock = shock_of_losses(world, setting, theatre, side, lost0 if side == words.HOLDER else lost1)
        record.will, record.moved_by_losses = record.will - shock, record.moved_by_losses - shock
    for index in range(words.PLACES):
        if world.theatre_places[theatre, index].advance != 0.0:
            move_line(world, setting, theatre, index, world.theatre_places[theatre, index].advance)
    holder.will, invader.will = share(holder.will), share(invader.will)
    for index in range(words.FORMATIONS):
        if world.formations[theatre, index].men > 0.0:
            follow_line(world, theatre, world.formations[theatre, index])
    count_places(world, theatre)


@rule
def count_turn(world: WorldRows, theatre: int) -> None:
    """Count a turn, whose offers lapse."""
    contest, today = world.theatres[theatre], world.now[0].day
    contest.quiet = 0 if today - contest.moved_on < days_of(contest.turn - 1) else contest.quiet + 1
    contest.held_fire, contest.commands, contest.offer, contest.turn = contest.offer, 0, 0, contest.turn + 1


@rarely_called
@rule
def simulate_front_day(world: WorldRows, setting: SettingRows, theatre: int, seed: int | np.uint64) -> None:
    """Simulate today on a front, which may set its outcome. `seed` is the run's seed, or that of a forecast rollout."""
    contest, today = world.theatres[theatre], world.now[0].day
    key, is_turn = partial_key(seed, L_COURSE, derive_key(contest.occasion, contest.turn, 0)), today >= contest.next_turn
    contest.held_fire, fallen = 0 if is_turn else contest.held_fire, fallen_places(world, theatre)
    objective = world.theatre_places[theatre, contest.objective]
    is_capital_free = objective.kind == words.CAPITAL and not is_besieged(objective)
    weigh_commitment(world, setting, theatre)
    sample_reaction(world, setting, theatre, key)
    if contest.standoff in (words.HELD_OUT, words.SETTLED):  # the attacker has withdrawn after the council's answer
        contest.outcome, contest.next_step = contest.standoff, today + 1
        return
    contest.standoff = words.RUNNING  # a save may hold a pause, which fronts no longer have
    if bring_wave(world, theatre) or is_onslaught(world, theatre):
        cross_border(world, theatre)
    direct_troops(world, setting, theatre)
    move_troops(world, setting, theatre)
    form_line(world, setting, theatre)
    fight_along_front(world, setting, theatre, key)
    for side in range(2 if is_turn else 0):
        lost, days = world.theatre_sides[theatre, side].lost, float(days_of(contest.turn - 1))
        feel(world, setting, theatre, side, lost_before=lost, days=days)
    if has_rounds(contest):
        hold_round(world, setting, theatre, seed)
    contest.outcome = front_verdict(world, setting, theatre)
    if is_turn:
        weigh_refused_offer(world, theatre)
    if today + 1 == (today + days_of(contest.turn) if is_turn else contest.next_turn):  # orders last to the eve of a turn
        for index in range(words.FORMATIONS):
            count_down_order(world, theatre, world.formations[theatre, index])
    if is_turn:
        count_turn(world, theatre)
    if is_round(contest, today):
        contest.round_on = today + int(setting.parameters[0].war_round)
    if fallen_places(world, theatre) != fallen or (is_capital_free and is_besieged(objective)):
        contest.round_on = today + 1
    contest.next_step = today + 1
