"""Measures against a government: recall of envoys, travel, arms and trade bans, suspension and expulsion.

Such a motion needs no crisis or request. Any member may propose it, and the target has no vote. Each bound member applies an
adopted ban as bilateral pressure, which decays and takes effect like any other pressure.
"""

from sim.rules.charter.charter_12_decisions import is_bound
from sim.rules.charter.charter_20_suspension import allows_against_a_government
from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.vocab.arithmetic import clamp
from sim.rules.world.chronicle import log_event
from sim.rules.world.memberships import move_affinity, register_for_decay
from sim.rules.world.queries import is_member


@rule
def sanction_refusal(world, motion):
    """Return (reason, legal function) if the organisation may not take this measure against a government, else zeros."""
    proposal = world.proposals[motion]
    organisation = proposal.organisation
    if not allows_against_a_government(world, organisation, proposal.instrument):
        return kinds.NO_SUCH_INSTRUMENT, law.LADDER
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def strength_of(setting, measure):
    """Return the pressure that a sanction exerts, from 0 to 1."""
    p = setting.parameters[0]
    if measure == kinds.ENVOYS_RECALLED:
        return p.strength_of_recall
    if measure == kinds.TRAVEL_BAN:
        return p.strength_of_travel_ban
    return p.strength_of_arms_ban if measure == kinds.ARMS_BAN else p.strength_of_trade_ban


@rule
def impose(world, setting, motion):
    """Apply pressure on the target from every member that an adopted sanction binds."""
    p, proposal = setting.parameters[0], world.proposals[motion]
    target, strength = proposal.target, strength_of(setting, proposal.instrument)
    for state in range(world.states.shape[0]):
        if (
            state != target
            and is_member(world, proposal.organisation, state)
            and is_bound(world, motion, state, proposal.verdict)
        ):
            pair = world.pairs[target, state]
            pair.pressure = clamp(pair.pressure - strength, -1.0, 1.0)
            pair.grievance = clamp(pair.grievance + p.pressure_grievance * strength, 0.0, 1.0)
            move_affinity(world, state, target, -p.pressure_affinity * strength)
            register_for_decay(world, target, state)
            log_event(
                world,
                kinds.E_PRESSURE,
                who=state,
                whom=target,
                organisation=proposal.organisation,
                detail=kinds.TRADE_BAN,
                value=strength,
            )
