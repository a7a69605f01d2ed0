"""What a government's stated character adds to its decisions in the alliance. Without one, every term is 0."""

from sim.rules.compiler import always_inlined, rarely_called, rule
from sim.rules.judgement.terms import is_troops
from sim.rules.vocab import history, kinds
from sim.rules.world.alignment import sides_with_rival
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import ProposalRow, SettingRows, WorldRows


@always_inlined
@rule
def loyalty_to(world: WorldRows, organisation: int, state: int) -> float:
    """Return the loyalty of a government's character, from -1 to 1. It concerns only the organisation in focus."""
    return history.LOYALTY[world.governments[state].character] if organisation == world.now[0].focus else 0.0


@always_inlined
@rule
def character_term(world: WorldRows, setting: SettingRows, proposal: ProposalRow, voter: int, state: int, served: float) -> float:
    """Return a vote's term: loyalty backs whatever serves another `state`, and hardness backs troops for it."""
    p, character = setting.parameters[0], world.governments[voter].character
    if character == history.NO_CHARACTER or state < 0 or state == voter or proposal.proposer == voter:
        return 0.0
    hardness = history.HARDNESS[character] if is_troops(proposal.instrument) else 0.0
    return (p.character_vote * loyalty_to(world, proposal.organisation, voter) + p.character_force * hardness) * served


@always_inlined
@rule
def new_since(world: WorldRows, state: int) -> int:
    """Return the day on which a government last got a new leader or a character."""
    return max(world.states[state].leader_since, world.governments[state].character_since)


@always_inlined
@rule
def is_under_review(world: WorldRows, setting: SettingRows, organisation: int, state: int, move: int) -> bool:
    """Return whether a new government is inclined to freeze, resume or seek a membership, and has yet to move.

    Its character inclines it, and so does its standing on the side of the leading power's rival.
    """
    has_character = world.governments[state].character != history.NO_CHARACTER
    return (has_character or move == kinds.FREEZE) and is_inclined(world, setting, organisation, state, move)


@rarely_called
@rule
def is_inclined(world: WorldRows, setting: SettingRows, organisation: int, state: int, move: int) -> bool:
    """Return `is_under_review` where it may hold. That is rare, so this stays out of the monthly loop."""
    seat, since = world.seats[organisation, state], new_since(world, state)
    loyalty = loyalty_to(world, organisation, state)
    if (
        loyalty == 0.0
        and since > seat.joined
        and sides_with_rival(world, setting, state, world.organisations[organisation].leading)
    ):
        loyalty = -1.0
    if loyalty == 0.0 or seat.moved_on > since or world.now[0].day - since >= setting.parameters[0].occasion_days:
        return False
    if loyalty < 0.0:
        return move == kinds.FREEZE and seat.status == kinds.MEMBER
    if move == kinds.APPLY:
        return seat.status == kinds.OUTSIDE or seat.status == kinds.LEFT or seat.status == kinds.SUSPENDED
    return move == kinds.UNFREEZE and seat.status == kinds.FROZEN


@rule
def rival_grouping(world: WorldRows, organisation: int, state: int) -> int:
    """Return an alliance or bloc that a state belongs to and the leading power of `organisation` does not, or -1."""
    leading = world.organisations[organisation].leading
    for other in range(world.organisations.shape[0]):
        is_military = world.organisations[other].kind in (kinds.ALLIANCE, kinds.BLOC)
        if is_military and is_member(world, other, state) and not is_member(world, other, leading):
            return other
    return -1
