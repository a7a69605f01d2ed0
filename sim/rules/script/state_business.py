"""Close the pending business of a state that is ending: its crises, forces, motions and decisions.

Rows are freed at once and without an aftermath, so that nothing is decided or reported about the state afterwards.
"""

from sim.rules.compiler import rule
from sim.rules.script.ended_states import subject_is_state
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.forces import log_return, order_home, release_force
from sim.rules.world.pools import clear_vote, close_decision, crisis_slot, end_crisis, free_ended_crises, free_proposal
from sim.rules.world.row_types import WorldRows
from sim.rules.world.yearly_counters import count_days


@rule
def close_business(world: WorldRows, state: int) -> None:
    """Remove a state from every open crisis, deployment, motion and decision."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        is_duel = record.kind == kinds.AGGRESSION or record.kind == kinds.BORDER_CLASH or record.kind == kinds.PRESSURE
        if record.serial > 0 and (record.target == state or (record.aggressor == state and is_duel)):
            drop_crisis(world, crisis, state)
        elif record.serial > 0 and record.aggressor == state:  # rebels and terrorists outlive their sponsor
            record.aggressor = -1
    leave_theatres(world, state)
    for motion in range(world.now[0].proposals_used):
        if world.proposals[motion].serial > 0:
            leave_motion(world, motion, state)
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.whom == state and decision.kind == kinds.CONSENT and decision.organisation >= 0:
            decision.whom = -1  # the offer is the organisation's, not its leading power's
        if decision.serial > 0 and (decision.state == state or decision.whom == state):
            close_decision(world, question)
    for force in range(world.now[0].deployments_used):
        if world.deployments[force].serial > 0:
            leave_force(world, force, state)
    free_ended_crises(world)


@rule
def drop_crisis(world: WorldRows, crisis: int, state: int) -> None:
    """End a crisis of an ending state without an outcome, with its theatre, motions and decisions, and recall its forces."""
    record = world.crises[crisis]
    end_crisis(world, crisis)
    if record.theatre >= 0:
        world.theatres[record.theatre].crisis = 0
    record.theatre, record.settled, record.unheard = -1, 1, 0
    for motion in range(world.now[0].proposals_used):
        if world.proposals[motion].serial > 0 and world.proposals[motion].crisis == record.serial:
            free_proposal(world, motion)
    for question in range(world.now[0].decisions_used):
        if world.decisions[question].serial > 0 and is_about_crisis(world, question, record.serial):
            close_decision(world, question)
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == record.serial:
            deployment.crisis = 0
            if deployment.stage == kinds.MOBILISING or deployment.host == state:
                disband(world, force)
            elif deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE:
                order_home(world, force)
    record.serial, record.stage = 0, kinds.CRISIS_FREE


@rule
def is_about_crisis(world: WorldRows, question: int, serial: int) -> bool:
    """Return True if a decision concerns a crisis. Other kinds may hold an index in `subject` that equals its serial."""
    decision = world.decisions[question]
    kind = decision.kind
    if kind == kinds.CONSENT:
        return decision.organisation >= 0 and decision.subject == serial
    is_of_parties = kind == kinds.APPEAL or kind == kinds.ESCALATE or kind == kinds.COMMAND
    return (is_of_parties or kind in (kinds.MEDIATE, kinds.SPEAK, kinds.OWN_HELP, kinds.PRICE)) and decision.subject == serial


@rule
def leave_theatres(world: WorldRows, state: int) -> None:
    """Remove a state from the theatres that go on without it. Its allied formations leave; rebels that it backed stay."""
    for crisis in range(world.now[0].crises_used):
        if world.crises[crisis].stationed_by == state:
            world.crises[crisis].stationed_by = -1
    for theatre in range(world.theatres.shape[0]):
        if world.theatres[theatre].crisis > 0:
            if world.theatre_sides[theatre, words.CHALLENGER].state == state:
                world.theatre_sides[theatre, words.CHALLENGER].state = -1
            for index in range(words.FORMATIONS):
                formation = world.formations[theatre, index]
                if formation.owner == state:
                    formation.owner = -1
                    formation.men = 0.0 if formation.guest == 1 else formation.men


@rule
def leave_motion(world: WorldRows, motion: int, state: int) -> None:
    """Drop a motion by or about a state. One that answers another state's crisis goes on in that state's name."""
    proposal = world.proposals[motion]
    is_named = subject_is_state(proposal.matter) and proposal.subject == state
    is_its_base = proposal.matter == kinds.FOREIGN_BASE and proposal.subject >= 0 and has_base(world, proposal.subject, state)
    clear_vote(world.votes[motion, state])
    if proposal.target == state or is_its_base or (proposal.crisis == 0 and (is_named or proposal.proposer == state)):
        free_proposal(world, motion)
        return
    proposal.proposer = proposal.target if proposal.proposer == state else proposal.proposer
    proposal.subject = -1 if is_named else proposal.subject


@rule
def has_base(world: WorldRows, base: int, state: int) -> bool:
    """Return True if a state hosts or holds a base."""
    return world.bases[base].host == state or world.bases[base].holder == state


@rule
def leave_force(world: WorldRows, force: int, state: int) -> None:
    """Remove a state's contingent from a force. Disband a force that it hosts, or that has no other contributor."""
    deployment, contingent = world.deployments[force], world.contingents[force, state]
    took_part = contingent.asked > 0.0 or contingent.troops > 0.0
    deployment.troops = max(0.0, deployment.troops - contingent.troops)
    contingent.asked, contingent.troops, contingent.answer, contingent.arrives = 0.0, 0.0, 0, NEVER
    is_manned, first = False, NEVER
    for other in range(world.states.shape[0]):
        theirs = world.contingents[force, other]
        is_manned = is_manned or theirs.troops > 0.0 or (deployment.stage == kinds.MOBILISING and theirs.asked > 0.0)
        first = min(first, theirs.arrives)
    if deployment.host == state or (took_part and not is_manned):
        disband(world, force)
    elif took_part and deployment.stage == kinds.MOVING:
        deployment.arrives = first


@rule
def disband(world: WorldRows, force: int) -> None:
    """End a deployment today. If it never set out, the help granted counts as a statement, as when nobody sends troops."""
    deployment = world.deployments[force]
    crisis = crisis_slot(world, deployment.crisis)
    if deployment.stage == kinds.MOBILISING and crisis >= 0 and world.crises[crisis].granted == deployment.instrument:
        world.crises[crisis].granted = kinds.STATEMENT
    if deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE:
        order_home(world, force)
    if deployment.stage == kinds.WITHDRAWING and deployment.gone == NEVER:
        count_days(world, force, world.now[0].day - 1)
    if deployment.stage != kinds.GONE:
        log_return(world, force, deployment.peak)
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.CONTRIBUTE and decision.subject == deployment.serial:
            close_decision(world, question)
    release_force(world, force)
