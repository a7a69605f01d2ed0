"""How a state in a crisis remembers which members voted for help, which sent troops and which refused."""

from sim.compiler import rule
from sim.vocab import contingents, kinds
from sim.vocab.arithmetic import clamp, share
from sim.world.memberships import register_for_decay
from sim.world.pools import crisis_slot
from sim.world.troops import commitment_under


@rule
def ruling_on(world, serial):
    """Return the ring buffer index of the last ruling on a crisis, or -1."""
    now = world.now[0]
    size = world.rulings.shape[0]
    for back in range(min(size, now.rulings_written)):
        ruling = (now.rulings_written - 1 - back) % size
        if world.rulings[ruling].crisis == serial:
            return ruling
    return -1


@rule
def remember(world, target, state, favour, slight, reputation):
    """Add to the target's debt and grievance towards a state, and to that state's reputation."""
    pair = world.pairs[target, state]
    pair.debt = clamp(pair.debt + favour, -1.0, 1.0)
    pair.grievance = share(pair.grievance + slight)
    register_for_decay(world, target, state)
    world.states[state].reputation = share(world.states[state].reputation + reputation)


@rule
def remember_voters(world, setting, crisis, worth, binds):
    """Credit a favour for each yes vote and a grievance for each no. A no also costs reputation if help was obligatory."""
    p = setting.parameters[0]
    record = world.crises[crisis]
    ruling = ruling_on(world, record.serial)
    if ruling < 0:
        return
    for state in range(world.states.shape[0]):
        choice = world.ruling_votes[ruling, state].choice
        if state == record.target:
            continue
        if choice == kinds.YES:
            remember(
                world,
                record.target,
                state=state,
                favour=p.favour_of_vote * worth,
                slight=0.0,
                reputation=p.reputation_kept * worth,
            )
        elif choice == kinds.NO:
            lost = p.reputation_shirked * record.peak if binds else 0.0
            remember(world, record.target, state=state, favour=0.0, slight=p.slight_of_vote * record.peak, reputation=-lost)


@rule
def remember_senders(world, setting, force):
    """Credit a favour and reputation to members that sent troops, less under a caveat, and penalise those that refused.

    If the force opposes the host's government, that government owes nothing and resents the senders instead.
    """
    p = setting.parameters[0]
    deployment = world.deployments[force]
    crisis = crisis_slot(world, deployment.crisis)
    is_enemy = crisis >= 0 and world.crises[crisis].against == 1
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if state == deployment.host or contingent.answer == 0:
            continue
        if is_enemy:
            slight = p.slight_of_troops if contingent.answer == 1 and contingent.troops > 0.0 else 0.0
            remember(world, deployment.host, state=state, favour=0.0, slight=slight, reputation=0.0)
        elif contingent.answer == 1 and (contingent.troops > 0.0 or contingent.route == contingents.SEA):  # it may await lift
            part = commitment_under(setting, contingent.caveat)
            favour, reputation = part * p.favour_of_troops, part * p.reputation_kept
            remember(world, deployment.host, state=state, favour=favour, slight=0.0, reputation=reputation)
        else:
            remember(world, deployment.host, state=state, favour=0.0, slight=p.slight_of_troops, reputation=-p.reputation_shirked)
