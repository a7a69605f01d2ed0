"""Military readiness, and the forces that a state's own wars tie down."""

from sim.rules.compiler import rule
from sim.rules.dynamics.after_war import recover
from sim.rules.dynamics.decay import MONTH
from sim.rules.dynamics.trends import documented
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp, ratio, share
from sim.rules.world.military.belligerents import demand_of_war, enemy_of, is_joined
from sim.rules.world.military.means import upkeep_left
from sim.rules.world.queries import is_member
from sim.rules.world.tables import setting as layout_setting


@rule
def readiness_due(world, setting, state):
    """Return the level towards which a state's readiness moves, from 0 to 1."""
    p = setting.parameters[0]
    record = world.states[state]
    due = documented(world, setting, state, layout_setting.T_READINESS, p.readiness_rest)
    focus = world.now[0].focus
    if is_member(world, focus, state):
        group = world.organisations[focus]
        due += p.readiness_discount * group.arms_discount + p.readiness_drill * group.interoperability
    due -= p.readiness_abroad * ratio(record.troops_abroad, record.active_military) + p.readiness_war * record.engaged
    return share(due) * upkeep_left(world, state)


@rule
def bind(world, setting, state, demand):
    """Raise the share of a state's forces that is tied down towards `demand`, by one month's step."""
    record = world.states[state]
    if demand > record.engaged:
        record.engaged += setting.parameters[0].engaged_pull * MONTH * (demand - record.engaged)


@rule
def bind_forces(world, setting):
    """Tie down the forces of belligerents, and of states with an insurgency."""
    for state in range(world.states.shape[0]):
        world.states[state].front = -1
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage != kinds.CRISIS_OPEN:
            continue
        if (record.kind == kinds.INSURGENCY or record.kind == kinds.AGGRESSION) and world.states[record.target].front < 0:
            world.states[record.target].front = record.target
        if record.kind == kinds.INSURGENCY:
            bind(world, setting, record.target, demand_of_war(world, setting, record, record.target))
        elif record.kind == kinds.AGGRESSION and record.aggressor >= 0:
            has_allies = is_joined(world, record)
            for state in range(world.states.shape[0]):
                if state == record.target or state == record.aggressor or (has_allies and enemy_of(world, record, state) >= 0):
                    bind(world, setting, state, demand_of_war(world, setting, record, state))
                    if state == record.aggressor or world.states[state].front < 0:
                        world.states[state].front = record.target


@rule
def fights(world, state):
    """Return True if a state is party to an open war or insurgency."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and (record.kind == kinds.AGGRESSION or record.kind == kinds.INSURGENCY):
            if record.target == state or record.aggressor == state or enemy_of(world, record, state) >= 0:
                return True
    return False


@rule
def monthly(world, setting):
    """Update every state's readiness for one month, and release tied-down forces of states at peace."""
    p = setting.parameters[0]
    pull = p.readiness_pull * MONTH
    bind_forces(world, setting)
    for state in range(world.states.shape[0]):
        record = world.states[state]
        if record.present == 1:
            if record.engaged > 0.0 and not fights(world, state):
                record.engaged = record.engaged * world.retention[0].engaged if record.engaged > p.engaged_floor else 0.0
            if record.demobilising + record.guarding + record.defeat > 0.0 or record.fell_on > 0:
                recover(world, setting, state)
            due = readiness_due(world, setting, state)
            record.readiness = clamp(record.readiness + pull * (due - record.readiness), 0.0, 1.0)
