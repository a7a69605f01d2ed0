"""Suspension and expulsion.

20.1 A member may request its own suspension, where the charter provides for suspension; the council decides (Uzbekistan 2012).
20.2 A suspended member takes no part: it has no vote, fills no office, sends no troops, pays no dues, and has no claim to help.
20.3 A member that breaks the charter may be suspended, and expelled if it continues while suspended; the council decides without
     counting its vote. No text consulted says after how many breaches, so no motion is tabled automatically. A member that has
     given notice is allowed to leave.
20.4 A judged breach is closed: whether or not the council suspends the member, its count of breaches is reset.
20.5 Failure to implement a decision is a breach too. Not modelled: domestic implementation is not represented.
20.6 A motion on a membership that has changed in the meantime is refused: a state that has left is not suspended, a notice stays
     in effect, and a member is not admitted twice.
20.7 A government that causes the crisis itself, by a coup or by violence against its people, has no vote on the response.

Source: Charter, Article 20 (the number is inferred from the order of the chapters; the voting rule is general knowledge); Russian
foreign ministry on suspension and expulsion; Uzbekistan's request of June 2012. That a suspended member owes and is owed nothing
is inferred from Uzbekistan after 2012. Clause 20.7 is an assumption for the CSTO, whose texts do not cover the case; other
organisations have such a rule (African Union, Constitutive Act 30).
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.memberships import set_status
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import belongs, is_member, is_sanction

TOLD_AS = (
    kinds.E_STATUS_LAPSED,
    kinds.E_SIGNED,
    kinds.E_UNFROZE,
    kinds.E_SUSPENDED,
    kinds.E_FROZE,
    kinds.E_NOTICE,
    kinds.E_LEFT,
    kinds.E_APPLIED,
    kinds.E_OBSERVER,
    kinds.E_PARTNER,
    kinds.E_EXPELLED,
)
"""The event logged for each new status, in the order of `kinds.SEAT_STATUSES`."""


@rule
def is_suspended(world, organisation, state):
    """Return True if a state's membership is suspended. Clause 20.2."""
    return world.seats[organisation, state].status == kinds.SUSPENDED


@rule
def allows_against_a_government(world, organisation, measure):
    """Return True if a measure is on the ladder and the charter allows it in response to a member government's conduct."""
    may = 0
    for case in (law.COUP, law.ATROCITIES, law.BREACH):
        may |= world.powers[organisation, case - 1].measures
    return world.rungs[organisation, measure].rung > 0 and (may >> measure) & 1 == 1


@rule
def is_own_case(world, motion, state):
    """Return True if a motion is directed against the voter's own government, by sanction or intervention. Clauses 20.3, 20.7."""
    proposal = world.proposals[motion]
    if proposal.target != state:
        return False
    crisis = crisis_slot(world, proposal.crisis)
    return is_sanction(world, motion) or (crisis >= 0 and world.crises[crisis].against == 1)


@rule
def seat_refusal(world, motion):
    """Return (reason, article) if a change of status has made a membership motion obsolete, else (0, 0).

    Clauses 19.1, 20.3, 20.6.
    """
    proposal = world.proposals[motion]
    organisation, state = proposal.organisation, proposal.target
    status, member = world.seats[organisation, state].status, is_member(world, organisation, state)
    if proposal.subject == kinds.MEMBER and (member or status == kinds.SIGNATORY):
        return kinds.NOT_OPEN_TO_THIS_STATE, law.ACCESSION
    if proposal.subject == kinds.SUSPENDED or proposal.subject == kinds.EXPELLED:
        if not belongs(world, organisation, state):
            return kinds.NOT_A_MEMBER, law.SUSPENSION
        if status == kinds.LEAVING:
            return kinds.NOTICE_RUNNING, law.EXIT
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def settle_seat(world, motion, adopted):
    """Apply the outcome of a membership motion. Clauses 19.2, 19.8, 20.1, 20.2, 20.3, 20.4, 21.1, 21.2.

    An admitted state becomes a signatory first, unless it was only suspended. A refused applicant returns to non-member status.
    Breaches are reset once the council has judged them.
    """
    proposal = world.proposals[motion]
    organisation, state, status = proposal.organisation, proposal.target, proposal.subject
    seat = world.seats[organisation, state]
    if proposal.proposer != state and proposal.reason == kinds.NO_REASON:
        seat.breaches = 0
    if not adopted:
        status = kinds.OUTSIDE if seat.status == kinds.APPLICANT else seat.status
    elif status == kinds.MEMBER and seat.status != kinds.SUSPENDED:
        status = kinds.SIGNATORY
        seat.ratify_on = 0
    set_status(world, organisation, state, status, TOLD_AS[status])
