"""Domestic politics: public support for the focus organisation, grievance against it, protest and polls."""

from sim.rules.compiler import rule
from sim.rules.dynamics.decay import MONTH
from sim.rules.dynamics.trends import AFFINITY, documented, documented_pair
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp, share
from sim.rules.world.chronicle import log_event
from sim.rules.world.lasting import scripted_turn
from sim.rules.world.memberships import move_opinion
from sim.rules.world.queries import is_member
from sim.rules.world.tables import setting as layout_setting

NEUTRAL = 0.5
"""The middle of an index from 0 to 1."""


@rule
def support_due(world, setting, state):
    """Return the level towards which a state's public support moves: the documented series, adjusted for this run.

    Credibility above one half raises it and grievance lowers it. Affinity for the leading power counts only where it deviates
    from its own documented series, since the documented support already reflects that series.
    """
    p = setting.parameters[0]
    focus = world.now[0].focus
    group = world.organisations[focus]
    seat = world.seats[focus, state]
    due = documented(world, setting, state, layout_setting.T_SUPPORT, seat.opinion)
    due += p.opinion_credibility * (group.credibility - NEUTRAL) - p.opinion_grievance * seat.grievance
    leading = group.leading
    if leading >= 0 and leading != state:
        affinity = world.pairs[state, leading].affinity
        due += p.opinion_affinity * (
            affinity - documented_pair(world, setting, state, second=leading, which=AFFINITY, otherwise=affinity)
        )
        due += p.opinion_affinity * scripted_turn(world, setting, state, leading)  # which that series has absorbed
    return share(due)


@rule
def protest_grows(world, setting, state):
    """Decay protest, add to it where legitimacy is low, and log an event when it crosses the reporting threshold."""
    p = setting.parameters[0]
    record = world.states[state]
    before = record.protest
    discontent = max(0.0, NEUTRAL - record.legitimacy)
    record.protest = clamp(before * world.retention[0].protest + p.protest_discontent * MONTH * discontent, 0.0, 1.0)
    if before < p.protest_told <= record.protest:
        log_event(world, kinds.E_PROTEST, who=state, value=record.protest)


@rule
def monthly(world, setting):
    """Update members' public support, and decay grievance and protest, for one month."""
    p = setting.parameters[0]
    focus = world.now[0].focus
    part = p.opinion_pull * MONTH
    for state in range(world.states.shape[0]):
        if world.states[state].present == 0:
            continue
        seat = world.seats[focus, state]
        seat.grievance *= world.retention[0].seat_grievance
        if is_member(world, focus, state):
            move_opinion(world, focus, state, part * (support_due(world, setting, state) - seat.opinion))
        protest_grows(world, setting, state)


@rule
def poll(world):
    """Log the public support in every member of the focus organisation."""
    focus = world.now[0].focus
    for state in range(world.states.shape[0]):
        if is_member(world, focus, state):
            log_event(world, kinds.E_POLL, who=state, organisation=focus, value=world.seats[focus, state].opinion)
