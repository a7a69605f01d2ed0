"""No force between members, no alliances against them.

1.1 Members renounce the use and the threat of force between states. An attack by one on another is recorded as a breach, even
    while the attacker is suspended (20.3).
1.2 Disputes between members are settled by peaceful means: the organisation sends no troops and no arms to either side.
1.3 Members do not enter military alliances, groupings or actions directed against another member (the words of 1992).
1.4 On the strict reading, members enter no other military alliance or grouping at all.
1.5 If a wider system of security arises in Europe and Asia, members consult at once on changing the Treaty. Not modelled: no
    such system arose, and an amendment (27.1) would be the way.
1.6 The words of 1.1 cover states outside the alliance and the mere threat too. Not modelled: no case is on record in which
    the organisation held either against a member.
1.7 No agreement incompatible with the Treaty may be made (Treaty 8). Not modelled: alliances are the only agreements in the
    model.

A grouping is directed against a member when one of its own members is at war or in an open declared dispute with a member, or
when its leading power and the organisation's are rivals (affinity at or below `rival_affinity`). This definition is an
assumption. Source: Treaty of 1992, Articles 1 and 8.
"""

from sim.rules.charter.charter_20_suspension import is_suspended
from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.queries import is_member


@rule
def note_breach(world, organisation, crisis):
    """Record a breach by a member, even a suspended one, that used force against another. It counts once per crisis.

    Clauses 1.1, 20.3.
    """
    record = world.crises[crisis]
    forceful = record.kind == kinds.AGGRESSION or record.kind == kinds.BORDER_CLASH
    if world.charters[organisation].peace == 0 or not forceful or record.appeals > 1:
        return
    if record.aggressor < 0 or record.aggressor == record.target or not is_member(world, organisation, record.target):
        return
    if is_member(world, organisation, record.aggressor) or is_suspended(world, organisation, record.aggressor):
        world.seats[organisation, record.aggressor].breaches += 1


@rule
def is_directed_against(world, setting, organisation, state, other):
    """Return True if another grouping is directed against a member of the organisation other than `state`. Clause 1.3."""
    leading, rival = world.organisations[organisation].leading, world.organisations[other].leading
    if leading >= 0 and rival >= 0 and world.pairs[leading, rival].affinity <= setting.parameters[0].rival_affinity:
        return True
    for member in range(world.states.shape[0]):
        if member != state and is_member(world, organisation, member):
            for foe in range(world.states.shape[0]):
                if foe != state and foe != member and is_member(world, other, foe):
                    if at_war_with(world, member, foe) or is_disputed(world, member, foe):
                        return True
    return False


@rule
def is_disputed(world, first, second):
    """Return True if two states have an open declared dispute. Part of clause 1.3."""
    today = world.now[0].day
    for dispute in range(world.disputes.shape[0]):
        record = world.disputes[dispute]
        if record.since <= today < record.until:
            if (record.first == first and record.second == second) or (record.first == second and record.second == first):
                return True
    return False


@rule
def alliance_refusal(world, setting, organisation, state, other):
    """Return (reason, legal function) if an organisation bars its member from another grouping, else zeros. Clauses 1.3, 1.4."""
    allowed = world.charters[organisation].other_alliances
    kind = world.organisations[other].kind
    military = kind == kinds.ALLIANCE or kind == kinds.BLOC
    if other == organisation or not military or allowed == kinds.ANY_ALLIANCE:
        return kinds.NO_REASON, law.NO_FUNCTION
    if allowed == kinds.NO_OTHER_ALLIANCE:
        return kinds.NOT_OPEN_TO_THIS_STATE, law.OTHER_ALLIANCES
    if is_directed_against(world, setting, organisation, state, other):
        return kinds.DIRECTED_AGAINST_A_MEMBER, law.OTHER_ALLIANCES
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def other_alliances_refusal(world, setting, state, other):
    """Return (reason, legal function) if a state's current alliances conflict with joining `other`, else zeros.

    Clauses 1.3, 1.4. Either side's charter can cause the conflict. A member that has given notice stays bound until the notice
    expires.
    """
    for organisation in range(world.organisations.shape[0]):
        if organisation != other and is_member(world, organisation, state):
            reason, function = alliance_refusal(world, setting, organisation, state, other)
            if reason != kinds.NO_REASON:
                function = law.under_law_of(organisation, function)
            else:
                reason, function = alliance_refusal(world, setting, other, state, organisation)
            if reason != kinds.NO_REASON:
                if world.seats[organisation, state].status == kinds.LEAVING:
                    return kinds.NOTICE_RUNNING, law.under_law_of(organisation, law.EXIT)
                return reason, function
    return kinds.NO_REASON, law.NO_FUNCTION
