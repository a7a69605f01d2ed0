"""Decisions of the council.

12.1 (2002) Decisions are taken by consensus: nobody objects. The scenario may set unanimity or a ballot for each matter.
12.2 Each member has one vote; in a weighted ballot, its weight. A double majority needs a simple majority of the members, and a
     share of their population, GDP, armies or weight. The Charter has neither.
12.3 Questions of procedure are decided by simple majority: more than the stated share. A qualified majority is at least that
     share.
12.4 (2010) A decision may be taken in limited format when nobody objects: two or more members say yes and the others do not take
     part. A no is an objection to the format as well.
12.5 A member that took no part in a limited decision bears no duty under it; any other decision binds all.
12.6 No quorum appears in the texts consulted. Where one is set, that share of the voting members must be present, abstainers
     included.
12.7 Absence is no objection unless the procedure says so (Belarus claimed in 2009, and again in 2023, that it was).
12.8 Where parties to a dispute do not vote, neither side of a dispute between members does; a member attacked from outside votes.
     The Charter has no such rule.
12.9 An abstention counts in the denominator of a ballot only where the procedure says so.
12.10 A state named as holding a veto blocks any decision by its no, and so does a great power in an arbiter's council (6.3). The
     Charter names none.
12.11 There is no fund for aid to a member: material aid is granted when those in favour find the money for it. No text says so;
     the budget pays for the bodies alone (24.1).
12.12 Decisions are put into the national laws of each member. Not modelled: they bind from the day of the vote.
12.13 Where the charter allows dissent, a consensus on the use of force survives that many noes, which count as abstentions. The
     leading power's no still blocks. The Charter has no such rule; the OSCE's "consensus minus one" of 1992 is the model.

Source: Charter, Article 12 (2002, 2010); Secretariat of 14 August 2024; Armenia on the limited format, May 2024. That
non-participants have no duty, and that procedure is decided by majority, is general knowledge. The minimum of two members for a
limited format is an assumption.
"""

from sim.rules.charter.charter_19_membership import is_frozen_in_law
from sim.rules.charter.charter_20_suspension import is_own_case
from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.aid_costs import is_paid_for
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import (
    adds_obligations,
    has_limited_format,
    is_double,
    is_in_voting_body,
    is_member,
    noes_tolerated,
    weight_of_vote,
)
from sim.rules.world.row_types import WorldRows

HALF = 0.5


@rule
def vote_bar(world, motion, state):
    """Return (reason, legal function) if a member may not vote on a motion, else zeros. Clauses 12.8, 19.6, 20.3, 25.1."""
    proposal = world.proposals[motion]
    if is_frozen_in_law(world, proposal.organisation, state):
        return kinds.PARTICIPATION_FROZEN, law.EXIT
    if world.seats[proposal.organisation, state].vote_lost == 1:
        return kinds.VOTE_LOST_BY_ARREARS, law.ARREARS
    if world.states[state].occupied == 1:
        return kinds.UNDER_OCCUPATION, law.VOTES
    if is_own_case(world, motion, state):
        return kinds.OWN_CASE, law.SUSPENSION
    procedure = world.procedures[proposal.organisation, proposal.matter]
    crisis = crisis_slot(world, proposal.crisis)
    if crisis >= 0 and (procedure.parties_vote == 0 or procedure.aggressor_barred == 1):
        aggressor = world.crises[crisis].aggressor
        side = aggressor if state == aggressor or procedure.parties_vote == 1 else world.crises[crisis].target
        if state == side and aggressor >= 0 and is_member(world, proposal.organisation, aggressor):
            return kinds.PARTY_TO_THE_DISPUTE, law.VOTES
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def note_bars(world, motion):
    """Mark the barred members on the day before a vote, so that advance vote counts exclude them."""
    for state in range(world.states.shape[0]):
        if is_in_voting_body(world, motion, state):
            reason, _ = vote_bar(world, motion, state)
            world.votes[motion, state].choice = kinds.NO_CHOICE if reason == kinds.NO_REASON else kinds.BARRED


@rule
def collect_votes(world, motion):
    """Record each member's vote on a motion: its choice, ABSENT if it made none, or BARRED if it has no vote."""
    proposal = world.proposals[motion]
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.VOTE and decision.subject == proposal.serial:
            if kinds.YES <= decision.option <= kinds.ABSENT:
                world.votes[motion, decision.state].choice = decision.option
            world.votes[motion, decision.state].chosen_by = decision.chosen_by
    for state in range(world.states.shape[0]):
        vote = world.votes[motion, state]
        if not is_in_voting_body(world, motion, state):
            vote.choice = kinds.NO_CHOICE
            continue
        reason, _ = vote_bar(world, motion, state)
        if reason != kinds.NO_REASON:
            vote.choice = kinds.BARRED
        elif vote.choice == kinds.NO_CHOICE or vote.choice == kinds.BARRED:  # barred yesterday, and no longer
            vote.choice = kinds.ABSENT


@rule
def tally(world, motion):
    """Return the counts (yes, no, abstain, absent, barred) for a motion."""
    yes, no, abstain, absent, barred = 0, 0, 0, 0, 0
    for state in range(world.states.shape[0]):
        choice = world.votes[motion, state].choice
        if choice == kinds.YES:
            yes += 1
        elif choice == kinds.NO:
            no += 1
        elif choice == kinds.ABSTAIN:
            abstain += 1
        elif choice == kinds.ABSENT:
            absent += 1
        elif choice == kinds.BARRED:
            barred += 1
    return yes, no, abstain, absent, barred


@rule
def share_of_yes(world, motion, chosen):
    """Return the share of yes among the votes that count, as the rule `chosen` weighs them. Clauses 12.2, 12.7, 12.9."""
    proposal = world.proposals[motion]
    procedure = world.procedures[proposal.organisation, proposal.matter]
    yes, base, abstention_counts = 0.0, 0.0, procedure.abstention_counts == 1 or adds_obligations(world, motion)
    for state in range(world.states.shape[0]):
        choice = world.votes[motion, state].choice
        weight = weight_of_vote(world, proposal.organisation, chosen, state)
        against = choice == kinds.NO or (choice == kinds.ABSENT and procedure.absence_blocks == 1)
        if choice == kinds.YES:
            yes += weight
        if choice == kinds.YES or against or (choice == kinds.ABSTAIN and abstention_counts):
            base += weight
    return ratio(yes, base)


@rule
def is_vetoed(world, setting, motion):
    """Return True if a state with a veto voted no. Clause 12.10."""
    proposal = world.proposals[motion]
    procedure = world.procedures[proposal.organisation, proposal.matter]
    great = procedure.great_powers_veto == 1 or world.organisations[proposal.organisation].kind == kinds.ARBITER
    for state in range(world.states.shape[0]):
        if world.votes[motion, state].choice == kinds.NO:
            named = (world.seats[proposal.organisation, state].vetoes >> proposal.matter) & 1 == 1
            if state == procedure.veto or named or (great and world.states[state].great_power == 1):
                return True
    return False


@rule
def wants_consent_of_all(world, motion):
    """Return True for a motion on a base that needs every member's consent, so that no majority rule applies. Clause 7.3."""
    proposal = world.proposals[motion]
    return proposal.matter == kinds.FOREIGN_BASE and world.charters[proposal.organisation].base_consent == 1


@rule
def count_by_rule(world, setting, motion, yes, no, abstain, absent):
    """Return the verdict under the voting rule alone, ignoring quorum, veto and limited format.

    Clauses 7.3, 12.1, 12.3, 12.7, 27.5.
    """
    proposal = world.proposals[motion]
    procedure = world.procedures[proposal.organisation, proposal.matter]
    chosen = procedure.rule
    if wants_consent_of_all(world, motion) and chosen > kinds.UNANIMITY:
        chosen = kinds.CONSENSUS
    if chosen <= kinds.UNANIMITY:
        if no > 0 or (absent > 0 and procedure.absence_blocks == 1):
            return kinds.OBJECTION
        reached = yes > 0 and (chosen == kinds.CONSENSUS or abstain + absent == 0)
        reached = reached and (abstain == 0 or not adds_obligations(world, motion))
    elif chosen == kinds.LEADING_POWER:
        leading = world.organisations[proposal.organisation].leading
        reached = leading >= 0 and world.votes[motion, leading].choice == kinds.YES
    elif chosen == kinds.SIMPLE_MAJORITY:
        reached = share_of_yes(world, motion, chosen) > procedure.majority
    else:
        reached = yes > 0 and share_of_yes(world, motion, chosen) >= procedure.majority - setting.parameters[0].ballot_rounding
        reached = reached and (not is_double(chosen) or share_of_yes(world, motion, kinds.SIMPLE_MAJORITY) > HALF)
    return kinds.ADOPTED if reached else kinds.NOT_ENOUGH_YES


@rule
def is_dissent_overruled(world: WorldRows, motion: int, no: int) -> bool:
    """Return True if there are noes, but too few to break the consensus. Clause 12.13."""
    proposal = world.proposals[motion]
    leading = world.organisations[proposal.organisation].leading
    if not 0 < no <= noes_tolerated(world, proposal.organisation, proposal.matter):
        return False
    return leading < 0 or world.votes[motion, leading].choice != kinds.NO


@rule
def verdict_on(world, setting, motion, yes, no, abstain, absent):
    """Return the verdict on the collected votes, including whether any aid is funded. Clauses 12.1, 12.4, 12.6, 12.10, 12.11."""
    proposal = world.proposals[motion]
    procedure = world.procedures[proposal.organisation, proposal.matter]
    present = yes + no + abstain
    if present == 0 or ratio(float(present), float(present + absent)) < procedure.quorum - setting.parameters[0].ballot_rounding:
        return kinds.NO_QUORUM
    if is_vetoed(world, setting, motion):
        return kinds.VETOED
    if is_dissent_overruled(world, motion, no):
        no, abstain = 0, abstain + no
    verdict = count_by_rule(world, setting, motion, yes, no, abstain=abstain, absent=absent)
    if not is_paid_for(world, setting, motion):
        return kinds.NOBODY_PAYS if verdict == kinds.ADOPTED or no == 0 else verdict
    if has_limited_format(world, motion) and no == 0 and yes > 1 and not wants_consent_of_all(world, motion):
        if verdict != kinds.ADOPTED or (procedure.rule <= kinds.UNANIMITY and abstain + absent > 0):
            return kinds.ADOPTED_LIMITED
    return verdict


@rule
def is_bound(world, motion, state, verdict):
    """Return True if an adopted motion binds a member. Clauses 12.4, 12.5, 19.6."""
    organisation = world.proposals[motion].organisation
    if not is_member(world, organisation, state) or is_frozen_in_law(world, organisation, state):
        return False
    return verdict == kinds.ADOPTED or (verdict == kinds.ADOPTED_LIMITED and world.votes[motion, state].choice == kinds.YES)
