"""Common queries on the world state, shared by all layers."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.row_types import CrisisRow, DecisionRow, ProposalRow, SettingRows, WorldRows

ALL_MEMBERS = 9
"""Organ number that selects the full council where another organ would otherwise decide."""


@rule
def is_member(world, organisation, state):
    """Return True if a state has the duties of a member (`kinds.IN`)."""
    return (kinds.IN_BITS >> world.seats[organisation, state].status) & 1 == 1


@rule
def has_ended(world: WorldRows, state: int) -> bool:
    """Return True for a state that has been dissolved, merged or split up. No state (a negative index) has not."""
    return state >= 0 and world.states[state].ended == 1


@rule
def belongs(world, organisation, state):
    """Return True for a member or a suspended member (`kinds.BELONGING`)."""
    return is_member(world, organisation, state) or world.seats[organisation, state].status == kinds.SUSPENDED


@rule
def is_boycotting(world, organisation, state):
    """Return True for a boycotting or frozen member, which does not vote, attend or send troops."""
    seat = world.seats[organisation, state]
    return seat.status == kinds.FROZEN or seat.boycott_until > world.now[0].day


@rule
def in_force(world, organisation):
    """Return True if the organisation exists and its treaty is in force today."""
    group = world.organisations[organisation]
    return group.present == 1 and group.in_force <= world.now[0].day


@rule
def is_dormant(world: WorldRows, organisation: int) -> bool:
    """Return True for an alliance or a union in force with fewer than two members. It does nothing until it gains another.

    Other kinds of organisation are exempt, because a scenario often models only one of their members, or none.
    """
    kind = world.organisations[organisation].kind
    if not (kind == kinds.ALLIANCE or kind == kinds.UNION) or not in_force(world, organisation):
        return False
    members = 0
    for state in range(world.states.shape[0]):
        if is_member(world, organisation, state):
            members += 1
            if members == 2:
                return False
    return True


@rule
def is_sanction(world, motion):
    """Return True for a motion that penalises a state: a ban, a recall of envoys, or involuntary suspension or expulsion."""
    proposal = world.proposals[motion]
    if proposal.matter == kinds.SANCTIONS or proposal.matter == kinds.SUSPENDING:
        return True
    takes_away = proposal.subject == kinds.SUSPENDED or proposal.subject == kinds.EXPELLED
    return proposal.matter == kinds.MEMBERSHIP and takes_away and proposal.proposer != proposal.target


@rule
def is_ruling(proposal: ProposalRow) -> bool:
    """Return True for a motion on what a crisis is. Its instrument is the measure that the ruling would make lawful."""
    return proposal.claim != 0


@rule
def has_limited_format(world: WorldRows, motion: int) -> bool:
    """Return True if a motion may bind only those that vote for it. A ruling or a new obligation binds all or none."""
    proposal = world.proposals[motion]
    is_divisible = not is_ruling(proposal) and not adds_obligations(world, motion)
    return world.procedures[proposal.organisation, proposal.matter].limited_format == 1 and is_divisible


@rule
def sits_in(world: WorldRows, organisation: int, organ: int, state: int) -> bool:
    """Return True if a member sits in an organ, counted from 1. All sit in the full council."""
    return organ == 0 or organ == ALL_MEMBERS or (world.seats[organisation, state].sits_in >> (organ - 1)) & 1 == 1


@rule
def is_in_voting_body(world, motion, state):
    """Return True if a state belongs to the body that votes on a motion: the full council or an organ."""
    proposal = world.proposals[motion]
    return is_member(world, proposal.organisation, state) and sits_in(world, proposal.organisation, proposal.organ, state)


@rule
def adds_obligations(world: WorldRows, motion: int) -> bool:
    """Return True for an amendment that adds to any member's obligations. Its votes must have been weighed."""
    for state in range(world.states.shape[0] if world.proposals[motion].matter == kinds.AMENDMENT else 0):
        if world.votes[motion, state].is_obliged == 1:
            return True
    return False


@rule
def member_count(world, organisation):
    """Return the number of members of an organisation."""
    count = 0
    for state in range(world.states.shape[0]):
        if is_member(world, organisation, state):
            count += 1
    return count


@rule
def allied(world, first, second):
    """Return True if two states are members of the same alliance and its treaty is in force."""
    for organisation in range(world.organisations.shape[0]):
        kind = world.organisations[organisation].kind
        if kind == kinds.ALLIANCE and in_force(world, organisation) and is_member(world, organisation, first):
            if is_member(world, organisation, second):
                return True
    return False


@rule
def appeal_organisation(world, state):
    """Return the organisation that protects a state: the focus organisation, else another alliance, else a union, else -1.

    A state that has defected from a patron does not turn to a union which that patron leads.
    """
    focus = world.now[0].focus
    if is_member(world, focus, state) and in_force(world, focus) and not is_dormant(world, focus):
        return focus
    union = -1
    for organisation in range(world.organisations.shape[0]):
        if is_member(world, organisation, state) and in_force(world, organisation) and not is_dormant(world, organisation):
            if world.organisations[organisation].kind == kinds.ALLIANCE:
                return organisation
            if union < 0 and world.organisations[organisation].kind == kinds.UNION:
                leading = world.organisations[organisation].leading
                if leading < 0 or world.governments[state].defected_from != world.states[leading].number:
                    union = organisation
    return union


@rule
def is_in_alliance(world: WorldRows, organisation: int, state: int) -> bool:
    """Return True if an organisation is an alliance in force, of the state and at least one other."""
    is_alliance = world.organisations[organisation].kind == kinds.ALLIANCE
    is_in = is_alliance and is_member(world, organisation, state) and in_force(world, organisation)
    return is_in and not is_dormant(world, organisation)


@rule
def protects(world: WorldRows, organisation: int, state: int) -> bool:
    """Return True for an organisation to which a state under attack can appeal as a member."""
    return is_in_alliance(world, organisation, state) or organisation == appeal_organisation(world, state)


@rule
def hearing_organisation(world, state):
    """Return the organisation that would hear a state's appeal: its protector, else the focus for observers and partners.

    Observers and partners can request only what the charter allows them. Being heard gives them no deterrence.
    """
    protecting, focus = appeal_organisation(world, state), world.now[0].focus
    status = world.seats[focus, state].status
    if protecting < 0 and in_force(world, focus) and (status == kinds.OBSERVER or status == kinds.PARTNER):
        return -1 if is_dormant(world, focus) else focus
    return protecting


@rule
def peacekeeping_union(world, state):
    """Return a union in force that has peacekeepers and includes the state, or -1."""
    for organisation in range(world.organisations.shape[0]):
        if world.organisations[organisation].kind == kinds.UNION and in_force(world, organisation):
            if is_member(world, organisation, state) and has_measure(world, organisation, kinds.PEACEKEEPERS):
                return organisation
    return -1


@rule
def strength(world, state):
    """Return a state's available military strength in persons: ready forces that are neither abroad nor engaged."""
    record = world.states[state]
    return max(0.0, record.active_military - record.troops_abroad) * record.readiness * (1.0 - record.engaged)


@rule
def keeps_troops_home(world, state):
    """Return True if a state cannot send troops abroad, because it has no army or its own law forbids it."""
    record = world.states[state]
    return record.active_military <= 0.0 or record.occupied == 1 or 0 < record.at_home_since <= world.now[0].day


@rule
def governs_no_land(world: WorldRows, setting: SettingRows, state: int) -> bool:
    """Return True for a government without territory, or an occupied one. The model generates no crises against it."""
    return setting.traits[state].is_landless == 1 or world.states[state].occupied == 1


@rule
def can_attack(world, setting, state, kind, intensity):
    """Return False if a state cannot make this attack: it has no army, or it is a war and its law keeps its troops at home.

    A border clash does not count as sending troops abroad until it reaches the intensity of a war. Other kinds of crisis need no
    army, and a non-state attacker (-1) is unrestricted.
    """
    if state < 0 or (kind != kinds.AGGRESSION and kind != kinds.BORDER_CLASH):
        return True
    if kind == kinds.BORDER_CLASH and intensity < setting.parameters[0].clash_to_war:
        return world.states[state].active_military > 0.0 and world.states[state].occupied == 0
    return not keeps_troops_home(world, state)


@rule
def may_escalate(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return whether the attacker in a crisis can make its attack one step graver."""
    return can_attack(world, setting, crisis.aggressor, crisis.kind, crisis.intensity + setting.parameters[0].escalation_step)


@rule
def rebels_govern(world: WorldRows, target: int, sponsor: int, kind: int) -> bool:
    """Return True for an insurgency by a sponsor's unnamed rebels in a state that those rebels already govern."""
    return kind == kinds.INSURGENCY and sponsor >= 0 and world.states[target].victors_sponsor == world.states[sponsor].number


@rule
def is_open_for_signature(world: WorldRows, organisation: int) -> bool:
    """Return True if an organisation's treaty exists: it is in force, or a state has signed it."""
    if in_force(world, organisation):
        return True
    for state in range(world.states.shape[0]):
        if world.seats[organisation, state].status == kinds.SIGNATORY or is_member(world, organisation, state):
            return True
    return False


@rule
def has_measure(world, organisation, measure):
    """Return True if a measure is on an organisation's ladder. A force counts once it is created, or the charter gives it men."""
    if measure == kinds.RAPID_REACTION_FORCE and world.charters[organisation].force_men >= 0.0:
        return world.charters[organisation].force_men > 0.0
    if world.rungs[organisation, measure].rung == 0:
        return False
    if measure == kinds.PEACEKEEPERS:
        return world.organisations[organisation].peacekeepers_created == 1
    return measure != kinds.RAPID_REACTION_FORCE or world.organisations[organisation].force_created == 1


@rule
def help_on_ladder(world, organisation):
    """Return a bit mask of the measures that a state may request from an organisation. Bit 0 (nothing) is always set."""
    found = 1
    for measure in range(kinds.CONSULTATION, kinds.COLLECTIVE_DEFENCE + 1):
        if has_measure(world, organisation, measure):
            found |= 1 << measure
    return found


@rule
def noes_tolerated(world: WorldRows, organisation: int, matter: int) -> int:
    """Return how many members without a veto of their own may vote no on a matter without breaking the consensus."""
    is_consensus = world.procedures[organisation, matter].rule == kinds.CONSENSUS
    return world.charters[organisation].dissent if matter == kinds.USE_OF_FORCE and is_consensus else 0


@rule
def is_ratification(decision: DecisionRow) -> bool:
    """Return True for a decision on an amendment. `whom` is its proposer, and `value` what the member gains by it in logits."""
    return decision.kind == kinds.RENEW and decision.whom >= 0


@rule
def power_in(world: WorldRows, organisation: int, case: int) -> int:
    """Return the index in `powers` that governs a case: its own entry, else the wider case's, else the default.

    Cases abroad and cases against a government never fall back to another entry.
    """
    written = world.powers[organisation, case - 1].measures != 0
    wider = law.WIDER_CASE[case]
    if written or case >= law.ABROAD:
        return case - 1
    if wider > 0 and world.powers[organisation, wider - 1].measures != 0:
        return wider - 1
    return law.OTHERWISE - 1


@rule
def is_double(decision_rule: int) -> bool:
    """Return True for a rule that needs a simple majority of the members, and also a share of their `weight_of_vote`."""
    return decision_rule >= kinds.AND_POPULATION


@rule
def weight_of_vote(world: WorldRows, organisation: int, decision_rule: int, state: int) -> float:
    """Return what a member's vote adds to the share that a rule requires."""
    if decision_rule < kinds.WEIGHTED_MAJORITY:
        return 1.0
    if decision_rule == kinds.AND_POPULATION:
        return world.states[state].population
    if decision_rule == kinds.AND_GDP:
        return world.states[state].gdp
    return world.states[state].active_military if decision_rule == kinds.AND_ARMY else world.seats[organisation, state].weight
