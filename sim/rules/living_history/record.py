"""Recorded history as conditioned chance.

The scenario's reference holds `p0`, the model's chance of each risk in the unchanged scenario. With today's chance `p`, a
recorded event happens with probability min(1, p / p0), and an unrecorded one with max(0, (p - p0) / (1 - p0)). So an unchanged
world repeats the record, and a changed one does not. A state that has left its course (`sim.rules.living_history.course`) has as
many crises at home as the record, on other dates.
"""

from sim.rules.compiler import rule
from sim.rules.living_history.attack import assess, assess_allies, attack_chance, log_motives, means_for
from sim.rules.living_history.course import has_record, leave_course, leave_series, review_course
from sim.rules.living_history.governments import chance_at_home
from sim.rules.living_history.reference import reference_at_home, reference_of_recorded, reference_year
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import log_event
from sim.rules.world.disputes import dispute_between
from sim.rules.world.lasting import hold_series
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def unrecorded_chance(world: WorldRows, setting: SettingRows, chance: float, reference: float) -> float:
    """Return the chance of an event that is not in the record, given its `reference` chance.

    With `--crises both`, the record does not suppress generated events.
    """
    if world.now[0].crises_mode == kinds.BOTH or not has_record(world, setting):
        return chance
    return max(0.0, ratio(chance - reference, 1.0 - reference))


@rule
def has_lost_its_war(world: WorldRows, setting: SettingRows, first: int, second: int) -> bool:
    """Return True for a changed pair that has missed a recorded war, and has fought none since its date.

    The record then no longer accounts for their chance of war. While its wars come, counting that chance in full would add a
    second set of wars to them.
    """
    if world.governments[first].on_course == 1 and world.governments[second].on_course == 1:
        return False
    ended = max(world.feuds[first, second].war_ended_on, world.feuds[second, first].war_ended_on)
    for event in range(setting.script.shape[0]):
        war = setting.recorded[event]
        if war.risk == history.WAR and first in (war.first, war.second) and second in (war.first, war.second):
            if ended < setting.script[event].at < world.now[0].day and world.events[event].fired == 0:
                return not is_replaced(world, setting, event)
    return False


@rule
def recorded_frequency(world: WorldRows, setting: SettingRows, state: int, risk: int) -> float:
    """Return the recorded crises that a state had ahead when it left its course, over the number that the model expected.

    The risk `FALL` counts falls, so an uprising that failed counts only as the share of uprisings that topple a government.
    """
    since, recorded, expected = world.governments[state].left_course_on, 0.0, 0.0
    for event in range(setting.script.shape[0]):
        if setting.recorded[event].risk == risk and setting.recorded[event].first == state and setting.script[event].at > since:
            recorded += setting.parameters[0].protest_topples if setting.recorded[event].is_survived == 1 else 1.0
    for year in range(reference_year(setting, since), reference_year(setting, setting.history[0].record_until) + 1):
        expected += reference_at_home(setting, state, risk, year)
    return ratio(recorded, expected)


@rule
def unrecorded_at_home(world: WorldRows, setting: SettingRows, state: int, risk: int) -> float:
    """Return a state's chance of a `FALL`, `RISING` or `COUP` this year that the record does not have."""
    chance = chance_at_home(world, setting, state, risk)
    reference = reference_at_home(setting, state, risk, reference_year(setting, world.now[0].day))
    unrecorded = unrecorded_chance(world, setting, chance, reference)
    if world.governments[state].on_course == 0 and has_record(world, setting):
        unrecorded += min(chance, reference) * recorded_frequency(world, setting, state, risk)
    return share(unrecorded)


@rule
def chance_of_recorded(world: WorldRows, setting: SettingRows, event: int) -> float:
    """Return and log today's yearly chance of the risk that a recorded event is an instance of. Log its reference too."""
    recorded = setting.recorded[event]
    if recorded.risk > history.WAR:
        chance = chance_at_home(world, setting, recorded.first, recorded.risk)
        log_event(world, kinds.E_RISK_WEIGHED, who=recorded.first, subject=event, detail=recorded.risk, value=chance)
    else:
        dispute = dispute_between(world, recorded.first, recorded.second)
        assess(world, setting, recorded.first, recorded.second, dispute)
        world.situation[0].friendship = 0.0  # the record shows that it did not hold this attacker back
        if recorded.risk == history.WAR:
            assess_allies(world, setting, recorded.first, recorded.second, dispute, event=event)
        log_motives(world, setting, recorded.first, recorded.second, risk=recorded.risk, event=event)
        chance = attack_chance(world.situation[0], setting, recorded.risk) * means_for(world, setting, event)
    reference = reference_of_recorded(world, setting, event)
    if reference != recorded.chance:
        log_event(world, kinds.E_REFERENCE_ADJUSTED, who=recorded.first, subject=event, value=reference)
    return chance


@rule
def chance_of_repeating(world: WorldRows, setting: SettingRows, event: int) -> float:
    """Return the chance that a conditioned event happens on its date."""
    recorded = setting.recorded[event]
    if world.now[0].crises_mode == kinds.DRAWN:
        return 0.0
    is_on_course = world.governments[recorded.first].on_course == 1
    if recorded.risk == history.SUCCESSION:
        return 1.0 if is_on_course else 0.0
    if recorded.risk > history.WAR and not is_on_course and has_record(world, setting):
        return 0.0
    chance = chance_of_recorded(world, setting, event)
    if setting.history[0].mode == history.REPLAYED or recorded.chance == 0.0:
        return 1.0
    most = means_for(world, setting, event)  # no grievance makes up for a missing army
    return min(most, chance / reference_of_recorded(world, setting, event)) if has_record(world, setting) else 0.0


@rule
def is_replaced(world: WorldRows, setting: SettingRows, event: int) -> bool:
    """Return True for a recorded war if the attacker has made another on the same target, and none that is recorded.

    What the recorded war explains then follows from the other.
    """
    war = setting.recorded[event]
    if war.risk != history.WAR or world.pairs[war.first, war.second].invaders == 0.0:
        return False
    for other in range(setting.script.shape[0]):
        recorded = setting.recorded[other]
        is_alike = recorded.risk == history.WAR and recorded.first == war.first and recorded.second == war.second
        if is_alike and world.events[other].fired > 0:
            return False
    return True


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
            stretch = world.pair_stretches[consequence.row]
            leave_series(setting, stretch, stretch.value + stretch.lasting)  # its last dated value
        else:
            world.disputes[consequence.row].since, world.disputes[consequence.row].until = NEVER, NEVER


@rule
def compare_leader(world: WorldRows, setting: SettingRows, event: int) -> None:
    """Compare a state's government with the one that a recorded change of leader, due today, brings in the record."""
    recorded, has_fired = setting.recorded[event], world.events[event].fired > 0
    state = recorded.leader_of
    if not has_fired:
        world.governments[state].on_record = 0
    if not has_record(world, setting):
        return
    if recorded.regime != history.NO_REGIME:
        world.governments[state].recorded_regime = recorded.regime
    if recorded.is_fall == 1 and not has_fired:
        leave_course(world, setting, state, history.MISSED_FALL, patron=-1)
    review_course(world, setting, state)


@rule
def note_missing(world: WorldRows, setting: SettingRows, begin: int, end: int) -> None:
    """Compare the dated events that were due today, with indices from `begin` up to `end`, with what has happened."""
    for event in range(begin, end):
        if world.events[event].fired == 0 and not is_replaced(world, setting, event):
            drop_consequences(world, setting, event)
        if setting.recorded[event].leader_of >= 0 and setting.recorded[event].risk != history.NO_RISK:
            compare_leader(world, setting, event)
