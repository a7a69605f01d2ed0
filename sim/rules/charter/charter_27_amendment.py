"""Amendment.

27.1 Any member may propose to change the charter; the council decides, and the change is made by protocol (Treaty 9, Charter
     27).
27.2 A change takes effect when it is adopted.
27.3 The council may change its own procedure on each matter in the same way.
27.4 Protocols are ratified. Where one adds to a member's obligations, each member decides by the next day, and one that refuses
     leaves. A longer wait is left to the dated facts of a scenario, and so is every exit from an organisation that is not in
     focus.
27.5 An amendment that adds to a member's obligations needs yes votes: an abstention counts against it. No text says so, but a
     protocol binds only the states that sign it.

What is changed is one or more clauses of the charter, or one that the scenario declares.
Source: Treaty, Article 9; Charter, Article 27; protocols of 10 December 2010 and 8 November 2018.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.chronicle import log_event
from sim.rules.world.law import CLAUSES, FIRST_DECLARED, amend
from sim.rules.world.memberships import set_status
from sim.rules.world.pools import open_decision
from sim.rules.world.queries import adds_obligations, is_member, is_ratification
from sim.rules.world.row_types import WorldRows

NO_OR_YES = 0b11


@rule
def amendment_refusal(world, organisation, clause):
    """Return (reason, article) if no clause with this number exists to amend, else zeros. Clause 27.1."""
    index = clause - FIRST_DECLARED
    is_declared = 0 <= index < world.clauses.shape[0] and world.clauses[index].organisation == organisation
    if not is_declared and (clause < 0 or clause >= CLAUSES):
        return kinds.UNKNOWN_TO_THE_CHARTER, law.AMENDMENT
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def enact_amendment(world: WorldRows, motion: int) -> None:
    """Give each clause of an adopted amendment its new value from today on. Clauses 27.1, 27.2, 27.3."""
    proposal = world.proposals[motion]
    amend(world, proposal.organisation, proposal.subject, proposal.value)
    for index in range(proposal.riders):
        amend(world, proposal.organisation, world.riders[motion, index].clause, world.riders[motion, index].value)
    if adds_obligations(world, motion) and proposal.organisation == world.now[0].focus:
        open_ratification(world, motion)


@rule
def open_ratification(world: WorldRows, motion: int) -> None:
    """Ask each member by tomorrow whether it ratifies an amendment. Those of one day are ratified together. Clause 27.4."""
    proposal, tomorrow = world.proposals[motion], world.now[0].day + 1
    organisation, is_new = proposal.organisation, True
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and is_ratification(decision) and decision.organisation == organisation:
            decision.value, is_new = decision.value + world.votes[motion, decision.state].treaty_gain, False
    if not is_new:
        return
    log_event(world, kinds.E_RATIFICATION_OPENED, organisation=organisation)
    for state in range(world.states.shape[0]):
        if is_member(world, organisation, state):
            question = open_decision(
                world, state, kind=kinds.RENEW, subject=tomorrow, organisation=organisation, deadline=tomorrow, legal=NO_OR_YES
            )
            if question >= 0:
                decision = world.decisions[question]
                decision.whom, decision.value = proposal.proposer, world.votes[motion, state].treaty_gain


@rule
def take_ratification(world: WorldRows, organisation: int, state: int, ratifies: bool) -> None:
    """Let a member that refuses an amendment leave. Clause 27.4."""
    if not ratifies and is_member(world, organisation, state):
        log_event(world, kinds.E_RATIFICATION_REFUSED, who=state, organisation=organisation)
        set_status(world, organisation, state, kinds.LEFT, kinds.E_LEFT)
