"""Move a recorded war to the day on which its causes suffice, with its places, its length and its sequels.

Each recorded war has one threshold for the whole run: its reference chance times its random number. On its date it happens if its
yearly chance reaches that. It comes later if the chance does so then, and earlier if the chance exceeds that year's reference by
as much, for the record shows that the reference alone was not enough.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.living_history.attack import assess, assess_allies, attack_chance, means_for
from sim.rules.living_history.outbreaks import may_attack
from sim.rules.living_history.reference import reference_of_attack, reference_of_recorded
from sim.rules.script.due_days import make_due
from sim.rules.vocab import history, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.disputes import dispute_between
from sim.rules.world.queries import can_attack
from sim.rules.world.rng import L_RECORD, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def draw_of(world: WorldRows, setting: SettingRows, event: int) -> float:
    """Return a conditioned event's random number, which is the same on whatever day it is weighed."""
    return random_uniform(world.now[0].seed, L_RECORD, setting.script[event].number, 0, 0)


@rule
def is_pending(world: WorldRows, setting: SettingRows, event: int) -> bool:
    """Return True for a recorded war of a computer state that has not happened and is neither due nor cancelled."""
    recorded, status = setting.recorded[event], world.events[event]
    if recorded.risk != history.WAR or recorded.chance == 0.0 or status.fired > 0 or status.cancelled == 1:
        return False
    is_due = world.due_days[event].day < NEVER or setting.script[event].at == world.now[0].day
    return not is_due and world.states[recorded.first].played == 0 and setting.script[event].at >= world.now[0].first_day


@rule
def reaches_threshold(world: WorldRows, setting: SettingRows, event: int) -> bool:
    """Return whether today's chance of a recorded war is enough for it to break out on another day than its own."""
    recorded, today = setting.recorded[event], world.now[0].day
    attacker, target = recorded.first, recorded.second
    dispute = dispute_between(world, attacker, target)
    is_able = can_attack(world, setting, attacker, kinds.AGGRESSION, 1.0)
    if not is_able or not may_attack(world, setting, attacker, target, dispute):
        return False
    assess(world, setting, attacker, target, dispute)
    threshold = reference_of_recorded(world, setting, event) * draw_of(world, setting, event)
    means = means_for(world, setting, event)
    undeterred = means * attack_chance(world.situation[0], setting, history.WAR)
    if undeterred > threshold and setting.script[event].at > today:
        threshold += reference_of_attack(world, setting, attacker, target)[1]
    if undeterred <= threshold or draw_of(world, setting, event) >= means:
        return False
    assess_allies(world, setting, attacker, target, dispute, event=event)
    return means * attack_chance(world.situation[0], setting, history.WAR) > threshold


@rule
def move_event(world: WorldRows, setting: SettingRows, event: int, days: int) -> None:
    """Make a dated event due `days` days after its date, whatever came of it on that date."""
    status = world.events[event]
    status.moved_by, status.averted, status.fell_away = days, 0, 0
    world.now[0].events_moved += 1
    world.due_days[event].day = NEVER
    make_due(world, event, setting.script[event].at + days)


@rarely_called
@rule
def move_sequels(world: WorldRows, setting: SettingRows, event: int) -> None:
    """After a moved event has fired, move its sequels as far, and open the disputes that it explains."""
    for other in range(setting.script.shape[0]):
        if setting.recorded[other].sequel_of == event and world.events[other].fired == 0:
            move_event(world, setting, other, world.events[event].moved_by)
    for row in range(setting.consequences.shape[0]):
        consequence = setting.consequences[row]
        if consequence.event == event and consequence.kind == history.OF_DISPUTE:
            world.disputes[consequence.row].since, world.disputes[consequence.row].until = world.now[0].day + 1, NEVER
