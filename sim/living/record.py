"""Recorded history as conditioned chance.

The scenario's reference holds `p0`, the model's chance of each risk in the unchanged scenario. With today's chance `p`, a
recorded event happens with probability min(1, p / p0), and an unrecorded one with max(0, (p - p0) / (1 - p0)). So an unchanged
world repeats the record, and a changed one does not. Once a state has left the record, its fidelity decays, and the conditioning
with it.
"""

from sim.compiler import rule
from sim.living.attack import assess, assess_allies, attack_chance, log_motives
from sim.living.governments import chance_at_home
from sim.vocab import history, kinds
from sim.vocab.arithmetic import exp, ratio
from sim.vocab.calendar import DAYS_IN_YEAR, NEVER, year_of
from sim.world.chronicle import log_event
from sim.world.disputes import dispute_between
from sim.world.lasting import hold_series
from sim.world.row_types import SettingRows, WorldRows

LN_2 = 0.6931471805599453


@rule
def fidelity(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the weight of the record for a state: 1 until it diverges, then halving; 0 without a record."""
    now, diverged_on = world.now[0], world.governments[state].diverged_on
    if now.crises_mode == kinds.DRAWN or now.day > setting.history[0].record_until:
        return 0.0
    if diverged_on >= now.day:
        return 1.0
    return exp(-LN_2 * float(now.day - diverged_on) / (DAYS_IN_YEAR * setting.parameters[0].fidelity_half_life))


@rule
def joint_fidelity(world: WorldRows, setting: SettingRows, first: int, second: int) -> float:
    """Return the lower fidelity of two states. `second` may be -1."""
    own = fidelity(world, setting, first)
    return own if second < 0 else min(own, fidelity(world, setting, second))


@rule
def unrecorded_chance(world: WorldRows, weight: float, chance: float, reference: float) -> float:
    """Return the chance of an event that is not in the record, given the record's `weight` and the `reference` chance.

    With `--crises both`, the record does not suppress generated events.
    """
    if world.now[0].crises_mode == kinds.BOTH:
        return chance
    return weight * max(0.0, ratio(chance - reference, 1.0 - reference)) + (1.0 - weight) * chance


@rule
def reference_year(world: WorldRows, setting: SettingRows) -> int:
    """Return this year's index in the reference tables. Beyond them the fidelity is 0, so the last row does no harm."""
    return min(setting.state_reference.shape[1] - 1, max(0, year_of(world.now[0].day) - setting.history[0].first_year))


@rule
def diverge(world: WorldRows, state: int) -> None:
    """Note that a state has left the record, unless it has already. `state` may be -1."""
    if state >= 0:
        world.governments[state].diverged_on = min(world.governments[state].diverged_on, world.now[0].day)


@rule
def chance_of_recorded(world: WorldRows, setting: SettingRows, event: int) -> float:
    """Return and log today's yearly chance of the risk that a recorded event is an instance of."""
    recorded = setting.recorded[event]
    if recorded.risk > history.WAR:
        chance = chance_at_home(world, setting, recorded.first, recorded.risk)
        log_event(world, kinds.E_RISK_WEIGHED, who=recorded.first, subject=event, detail=recorded.risk, value=chance)
        return chance
    dispute = dispute_between(world, recorded.first, recorded.second)
    assess(world, setting, recorded.first, recorded.second, dispute)
    if recorded.risk == history.WAR:
        assess_allies(world, setting, recorded.first, recorded.second, dispute, event=event)
    log_motives(world, setting, recorded.first, recorded.second, risk=recorded.risk, event=event)
    return attack_chance(world.situation[0], setting, recorded.risk)


@rule
def chance_of_repeating(world: WorldRows, setting: SettingRows, event: int) -> float:
    """Return the chance that a conditioned event happens on its date."""
    recorded, is_free = setting.recorded[event], world.now[0].crises_mode == kinds.DRAWN
    is_replayed = setting.history[0].mode == history.REPLAYED
    if recorded.risk == history.SUCCESSION:
        return 1.0 if is_replayed or (world.governments[recorded.first].on_record == 1 and not is_free) else 0.0
    if is_free:
        return 0.0
    chance = chance_of_recorded(world, setting, event)
    if is_replayed or recorded.chance == 0.0:
        return 1.0
    return joint_fidelity(world, setting, recorded.first, recorded.second) * min(1.0, chance / recorded.chance)


@rule
def drop_consequences(world: WorldRows, setting: SettingRows, event: int) -> None:
    """Stop the series and disputes that an event explains from following the record."""
    for row in range(setting.consequences.shape[0]):
        consequence = setting.consequences[row]
        if consequence.event != event:
            continue
        if consequence.kind == history.OF_STATE:
            hold_series(world.stretches[consequence.row, consequence.quantity])
        elif consequence.kind == history.OF_PAIR:
            hold_series(world.pair_stretches[consequence.row])
        else:
            world.disputes[consequence.row].since, world.disputes[consequence.row].until = NEVER, NEVER


@rule
def note_missing(world: WorldRows, setting: SettingRows, begin: int, end: int) -> None:
    """Apply the consequences of those dated events, with indices from `begin` up to `end`, that were due and did not happen."""
    for event in range(begin, end):
        if world.events[event].fired > 0:
            continue
        recorded = setting.recorded[event]
        drop_consequences(world, setting, event)
        if recorded.leader_of >= 0 and recorded.risk != history.NO_RISK:
            world.governments[recorded.leader_of].on_record = 0
            diverge(world, recorded.leader_of)
        if recorded.risk == history.WAR or recorded.risk == history.FALL:
            diverge(world, recorded.first)
            diverge(world, recorded.second)
