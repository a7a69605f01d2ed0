"""Which governments the end of a fight removes, and who follows them."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.recorded_end import open_end
from sim.rules.fights.setup import DRAW_HIDDEN
from sim.rules.vocab import history, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER, WEEK
from sim.rules.world.crises.occupation import country_of
from sim.rules.world.crises.origin import has_written_successor
from sim.rules.world.memberships import move_affinity
from sim.rules.world.military.belligerents import is_open_war
from sim.rules.world.pools import crisis_slot
from sim.rules.world.rng import L_COURSE, derive_key, partial_key, uniform_for_key
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows
from sim.rules.world.succession import ONE_UPHEAVAL, install_leader, lose_office

DRAW_OUSTED = 3
"""RNG index, among the hidden values, for whether a leader who lost a war is ousted."""


@rule
def new_leader(world: WorldRows, theatre: int, state: int, is_imposed: bool) -> None:
    """Replace the leader of a state that lost a theatre. One whom the challenger imposes has its state or sponsor as backer."""
    contest, challenger, backer = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER], -1
    if is_imposed and challenger.state != state:
        backer = world.actors[challenger.actor].sponsor if challenger.actor >= 0 else challenger.state
    how = kinds.NO_EXIT if contest.kind == kinds.COUP else kinds.OUSTED  # a junta's defeat restores the old government
    install_leader(world, state, event=contest.event, how=how, backer=backer, stability=0.0)


@rule
def is_capital_captured(world: WorldRows, setting: SettingRows, theatre: int) -> bool:
    """Return True if the holder has lost or given up its own capital, and not that of a land which it occupies or protects."""
    crisis = crisis_slot(world, world.theatres[theatre].crisis)
    if crisis < 0:
        return False
    record = world.crises[crisis]
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        is_lost = place.status == words.LOST or world.theatre_sides[theatre, words.HOLDER].course == words.YIELDS
        if place.kind == words.CAPITAL and is_lost:
            return record.treaty_territory == 1 and country_of(setting, record) == record.target
    return False


@rule
def chance_of_ousting(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the chance that a fight's outcome costs the holder's leader the office.

    Under a written loss of land, the scenario decides that, unless the capital has really fallen on a front.
    """
    contest = world.theatres[theatre]
    if contest.outcome != words.TERRITORY_LOST and contest.outcome != words.FROZEN_LINE:
        return 1.0 if contest.outcome == words.GOVERNMENT_FALLEN else 0.0
    is_written = contest.ends == contest.outcome
    if (contest.is_front == 1 or not is_written) and is_capital_captured(world, setting, theatre):
        return 1.0
    return setting.parameters[0].mark_ousted if contest.outcome == words.TERRITORY_LOST and not is_written else 0.0


@rarely_called
@rule
def collapse_other_fronts(world: WorldRows, theatre: int, state: int) -> None:
    """Break the will of a conquered state's armies in its other wars, whose recorded ends no longer hold."""
    for index in range(world.now[0].crises_used):
        crisis = world.crises[index]
        if crisis.theatre >= 0 and crisis.theatre != theatre and is_open_war(crisis):
            for side in range(2):
                army = world.theatre_sides[crisis.theatre, side]
                if army.state == state:
                    open_end(world, crisis)
                    army.will, army.cause = 0.0, 0.0


@rule
def oust(world: WorldRows, setting: SettingRows, theatre: int, side: int, chance: float) -> None:
    """Sample whether the leader of a defeated side loses office.

    A successor is imposed only on a holder whose own capital the challenger has captured (`new_leader`).
    """
    key = partial_key(world.now[0].seed, L_COURSE, derive_key(world.theatres[theatre].occasion, DRAW_HIDDEN, 0))
    if uniform_for_key(key, DRAW_OUSTED, side) < chance:
        state, winner = world.theatre_sides[theatre, side].state, world.theatre_sides[theatre, 1 - side].state
        is_imposed = side == words.HOLDER and is_capital_captured(world, setting, theatre)
        lose_office(world, state, history.BY_DEFEAT)
        new_leader(world, theatre, state, is_imposed)
        if is_imposed and winner >= 0:
            world.states[state].victors_sponsor = world.states[winner].number
            collapse_other_fronts(world, theatre, state)


@rarely_called
@rule
def day_of_written_successor(world: WorldRows, setting: SettingRows, state: int) -> int:
    """Return the day by which the scenario may name a leader after today's fall, or 0. An undated event gets a week."""
    today, day = world.now[0].day, 0
    for event in range(setting.script.shape[0]):
        status = world.events[event]
        if setting.recorded[event].leader_of == state and status.fired == 0 and status.cancelled == 0:
            due = min(world.due_days[event].day, setting.script[event].at)
            due = today + WEEK if due == NEVER else due
            day = max(day, due) if today <= due <= today + ONE_UPHEAVAL else day
    return day


@rule
def follow_written_fall(world: WorldRows, setting: SettingRows, theatre: int, target: int) -> None:
    """Replace a leader whose fall the scenario has written, unless it has named a successor or is about to."""
    state, today = world.states[target], world.now[0].day
    if state.leader_since >= max(world.theatres[theatre].opened, today - WEEK):
        return
    state.successor_due = day_of_written_successor(world, setting, target)
    if state.successor_due > 0:
        state.fell_on = today  # `sim.rules.dynamics.after_war` names one if the scenario does not
    else:
        new_leader(world, theatre, target, True)


@rule
def change_government(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow, winner: int) -> None:
    """Replace a fallen government with a leader who favours the winner's backers and resents the loser's."""
    p, contest, target = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER].state
    if contest.kind != kinds.COUP:  # a junta's defeat restores the government
        lose_office(world, target, history.BY_OVERTHROW)
    has_stayed = contest.kind == kinds.COUP and not has_written_successor(setting, crisis)  # a junta has to hold out first
    if contest.ends != words.GOVERNMENT_FALLEN and not has_stayed:
        new_leader(world, theatre, target, True)
    elif contest.kind != kinds.COUP:
        follow_written_fall(world, setting, theatre, target)
    if winner >= 0 and winner != target:
        move_affinity(world, target, winner, p.mark_affinity)
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.owner >= 0 and guest.owner != target and guest.men > 0.0:
            move_affinity(world, target, guest.owner, p.mark_affinity if guest.side == words.CHALLENGER else -p.mark_affinity)
