"""What a theatre takes from the rest of the world before a turn, and what stands in for that world during a forecast."""

import numpy as np

from sim.rules.compiler import entry, rule
from sim.rules.fights.allied_forces import call_guests, call_stationed, has_lost_patience
from sim.rules.fights.commitment import hear_answer
from sim.rules.fights.entry_points import delayed, is_cut_off
from sim.rules.fights.front.patron import expect_raise, note_patron
from sim.rules.fights.front.weariness import is_expected_to_give_up
from sim.rules.fights.setup import clear_formation
from sim.rules.fights.turn import days_ahead
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.military.belligerents import demand_of_war, held_in_reserve
from sim.rules.world.pools import help_received
from sim.rules.world.row_types import SettingRows, WorldRows

WATCHED = 0.5
"""Minimum mediation level under an observer mission. It helps both talks and intelligence."""


@entry
def brief(world: WorldRows, setting: SettingRows, theatre: int, crisis: int) -> None:
    """Update a theatre with the alliance's credibility, answer, aid, mission and contingents as they are today."""
    contest, record = world.theatres[theatre], world.crises[crisis]
    if record.organisation >= 0:
        contest.shield = world.organisations[record.organisation].credibility
    is_aided = kinds.MATERIAL_AID <= help_received(record) <= kinds.COLLECTIVE_DEFENCE
    contest.supplied = 1 if is_aided and not is_cut_off(world, theatre) else 0
    if record.granted == kinds.MISSION or record.granted == kinds.MEDIATION:
        contest.mediation = max(contest.mediation, WATCHED)
    if record.stationed_by >= 0 and record.kind == kinds.AGGRESSION and record.against == 0:
        call_stationed(world, setting, theatre, record)
    call_guests(world, setting, theatre)
    hear_answer(world, setting, theatre, crisis)
    if has_rounds(contest):
        note_other_wars(world, setting, theatre, crisis)
        if contest.need > 0.0:
            note_patron(world, setting, theatre, crisis)


@rule
def note_other_wars(world: WorldRows, setting: SettingRows, theatre: int, crisis: int) -> None:
    """Note how much of each side's army its other wars tie down. It is never less than on the first day."""
    for side in range(2):
        army = world.theatre_sides[theatre, side]
        army.away = world.crises[crisis].target_away if side == words.HOLDER else world.crises[crisis].aggressor_away
        for index in range(world.now[0].crises_used if army.state >= 0 else 0):
            other = world.crises[index]
            if index != crisis and other.stage == kinds.CRISIS_OPEN:
                demand = max(demand_of_war(world, setting, other, army.state), held_in_reserve(world, setting, other, army.state))
                army.away = max(army.away, demand)


@rule
def move_guests_alone(world: WorldRows, setting: SettingRows, theatre: int, seed: int | np.uint64) -> None:
    """Before a turn of a forecast, do to the allied formations what the law and logistics do to their contingents in a run.

    They wait or divert while no airhead is open, and leave when their term or their government's patience ends. A council is
    expected to renew their mandate, unless `sim.rules.engine.council_days.renew_ahead` has dated their departure.
    """
    today = world.now[0].day
    expect_raise(world, setting, theatre, seed)
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.guest == 1 and guest.men > 0.0:
            is_tired = has_lost_patience(world, setting, theatre, index) or is_expected_to_give_up(
                world, setting, theatre, index, seed
            )
            if guest.leaves <= today or is_tired:
                clear_formation(guest)
            elif guest.arrives >= today and guest.opposes == 0 and is_cut_off(world, theatre):
                delay = delayed(guest.arrives, guest.by_road, today, days_ahead(world.theatres[theatre])) - guest.arrives
                guest.arrives, guest.complete = guest.arrives + delay, guest.complete + delay
