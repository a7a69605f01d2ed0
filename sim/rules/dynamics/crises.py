"""Weekly update of open crises: their effects, renewed decisions, and the decay of crises without a theatre.

Attacks, uprisings, unrest and coups are fought in theatres (`sim.rules.fights`). Trafficking, disasters and pressure have none
and only decay, faster with help. A crisis that the script opened as a fixed fact is never escalated by a decision.
"""

from sim.rules.compiler import rule
from sim.rules.dynamics.escalation import ask_attacker, carry_out_escalations, is_attack
from sim.rules.dynamics.rupture import split_alliances
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import share
from sim.rules.world.crises.appeals import has_force, is_losing_rising, is_second_appeal
from sim.rules.world.memberships import move_affinity, register_for_decay
from sim.rules.world.military.belligerents import fighters_sent, is_joined
from sim.rules.world.pools import ask_for_appeal, end_crisis, help_received
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def wound(world: WorldRows, setting: SettingRows, state: int, enemy: int, intensity: float) -> None:
    """Apply a week of fighting: raise a state's grievance against its enemy, and lower their affinity."""
    p, pair = setting.parameters[0], world.pairs[state, enemy]
    is_registered = pair.grievance != 0.0
    pair.grievance = share(pair.grievance + p.wound_grievance * intensity)
    if not is_registered:
        register_for_decay(world, state, enemy)
    move_affinity(world, state, enemy, -p.wound_affinity * intensity)


@rule
def embitter(world, setting, crisis):
    """Apply a week of interstate war to the victim, and to each third state whose troops fight."""
    wound(world, setting, crisis.target, crisis.aggressor, crisis.intensity)
    for state in range(world.states.shape[0] if is_joined(world, crisis) else 0):
        _, enemy = fighters_sent(world, crisis, state)
        if enemy >= 0 and state != crisis.target and state != crisis.aggressor:
            wound(world, setting, state, enemy, crisis.intensity)


@rule
def decay_theatre_intensity(world, crisis):
    """Apply a week of decay to a theatre's intensity as perceived elsewhere, however long the fighting lasts."""
    world.theatres[crisis.theatre].level *= 1.0 - crisis.decay
    crisis.intensity *= 1.0 - crisis.decay


@rule
def fade(world, setting, crisis):
    """Apply a week of decay to a crisis without a theatre; aid speeds it up. The effect of troops is in `operations`."""
    record = world.crises[crisis]
    helped = setting.parameters[0].aid_relief if help_received(record) >= kinds.MATERIAL_AID else 0.0
    record.intensity = share(record.intensity * max(0.0, 1.0 - record.decay - helped))


@rule
def advance_crisis(world, setting, crisis):
    """Advance one crisis by a week: update its intensity, the target's stability and, for unrest, protest."""
    record = world.crises[crisis]
    if record.theatre < 0:
        fade(world, setting, crisis)
    else:
        decay_theatre_intensity(world, record)
    if is_attack(record.kind) and record.aggressor >= 0:
        embitter(world, setting, record)
        if record.settled == 1:  # a clash may have grown into a war, or one side may have joined since
            split_alliances(world, setting, record)
    target = world.states[record.target]
    target.stability = share(target.stability - setting.parameters[0].stability_crisis * record.intensity)
    if record.kind == kinds.UNREST:
        target.protest = max(target.protest, record.intensity)
    if record.theatre < 0 and record.intensity < setting.parameters[0].crisis_over:
        end_crisis(world, crisis)


@rule
def is_desperate_to_ask(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True once in each `losing_appeal_days` for a government that is losing a rising with no allied troops."""
    p, days = setting.parameters[0], world.now[0].day - crisis.opened
    is_due = days >= int(p.losing_appeal_days) and days % int(p.losing_appeal_days) < 7  # the check is weekly
    if not is_due or crisis.appeals >= int(p.appeals_most + p.losing_appeals):
        return False
    return is_losing_rising(world, setting, crisis) and not has_force(world, crisis.serial)


@rule
def ask_target(world, setting, crisis):
    """Let a target appeal again if the crisis is intense and near its peak, it got no troops, and enough time has passed.

    A government that is losing a rising may ask sooner and more often, also after a force has gone home. An outsider asks once.
    `sim.rules.dynamics.second_appeal` has the appeal that follows the loss of a place.
    """
    p = setting.parameters[0]
    record = world.crises[crisis]
    has_asked = record.organisation >= 0 and record.sought != kinds.NO_INSTRUMENT
    if (has_asked and not is_member(world, record.organisation, record.target)) or is_second_appeal(record):
        return
    if record.settled == 1 and is_desperate_to_ask(world, setting, record):
        ask_for_appeal(world, crisis)
        return
    if record.settled == 0 or help_received(record) >= kinds.PEACEKEEPERS or record.appeals >= int(p.appeals_most):
        return
    if record.intensity < p.appeal_again_intensity or record.intensity < p.appeal_again_rising * record.peak:
        return
    if world.now[0].day - record.opened >= record.appeals * int(p.appeal_again_days):
        ask_for_appeal(world, crisis)


@rule
def unfold(world, setting):
    """Advance all open crises that began before today by a week. Called on Mondays."""
    today = world.now[0].day
    reviewed = False
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        reviewed = reviewed or (record.serial > 0 and record.reviewed > record.opened)
    if reviewed:
        carry_out_escalations(world, setting)
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.opened < today:
            advance_crisis(world, setting, crisis)
            if record.stage == kinds.CRISIS_OPEN:
                ask_attacker(world, setting, crisis)
                ask_target(world, setting, crisis)
