"""A state's position in a crisis: how far it is willing to go.

A state supports a measure if its motives, at that measure's exposure, outweigh its private reluctance. The reluctance is drawn
once per state and crisis, so its ruling, its vote on each measure, its contingent and its caveat follow from one position.

Each vote shows others a range in which the reluctance lies. Every chance in the crisis is conditional on that range, and a
forecast with another seed draws within it. A vote that a player or an agent casts moves the range, and so the position.
"""

from sim.rules.compiler import rule
from sim.rules.judgement.terms import is_nonstate, is_troops, is_war, weight_of
from sim.rules.vocab import kinds, law
from sim.rules.vocab.arithmetic import clamp
from sim.rules.vocab.theatre import LAND, POWER
from sim.rules.world.pools import IMAGINED
from sim.rules.world.queries import is_ruling
from sim.rules.world.rng import L_VOTE, derive_key, random_uniform
from sim.rules.world.row_types import CrisisRow, ProposalRow, SettingRows, WorldRows

TRUCE = 0.1
"""Maximum level of fire at which a truce is considered to hold."""
RELUCTANCE = 2
"""RNG step of a state's position."""
NARROWEST = 1e-9
"""The least width of a range of reluctance, so that chances within it are defined."""


@rule
def known_range(world: WorldRows, crisis: int, state: int) -> tuple[float, float]:
    """Return the quantiles between which a state's votes have shown its reluctance to lie. `crisis` is an index or -1."""
    if crisis < 0 or world.crises[crisis].serial == IMAGINED:
        return 0.0, 1.0
    position = world.positions[crisis, state]
    return position.excluded_below, 1.0 - position.excluded_above


@rule
def given_its_votes(world: WorldRows, crisis: int, state: int, chance: float) -> float:
    """Return the chance that a state's reluctance is below the quantile `chance`, as others see it who know its votes."""
    low, high = known_range(world, crisis, state)
    return clamp((chance - low) / (high - low), 0.0, 1.0)


@rule
def reluctance(world: WorldRows, crisis: int, state: int) -> float:
    """Return where a state's reluctance lies within its known range, from 0 to 1. Compare it with `given_its_votes`."""
    seed, occasion, number = world.now[0].seed, world.crises[crisis].occasion, world.states[state].number
    low, high = known_range(world, crisis, state)
    drawn = random_uniform(seed, L_VOTE, occasion, number, RELUCTANCE)
    if low <= drawn < high:
        return (drawn - low) / (high - low)
    within_range = derive_key(occasion, int(low / NARROWEST), int(high / NARROWEST))
    return random_uniform(seed, L_VOTE, within_range, number, RELUCTANCE)


@rule
def reveal(world: WorldRows, crisis: int, state: int, low: float, high: float) -> None:
    """Narrow a state's known range to what a vote has shown. A vote that contradicts the earlier ones replaces them."""
    known_low, known_high = known_range(world, crisis, state)
    if min(high, known_high) - max(low, known_low) >= NARROWEST:
        low, high = max(low, known_low), min(high, known_high)
    position = world.positions[crisis, state]
    position.excluded_below = min(low, 1.0 - NARROWEST)
    position.excluded_above = 1.0 - max(high, position.excluded_below + NARROWEST)


@rule
def is_truce(world: WorldRows, crisis: CrisisRow) -> bool:
    """Return True for a conflict over land or a civil war with almost no firing, which calls for an interposition force."""
    if crisis.theatre < 0:
        return False
    contest = world.theatres[crisis.theatre]
    return contest.fire <= TRUCE and (contest.aim == LAND or (contest.aim == POWER and crisis.kind == kinds.INSURGENCY))


@rule
def exposure(world: WorldRows, setting: SettingRows, crisis: CrisisRow, matter: int, measure: int) -> float:
    """Return what a measure demands, from 0 to 1. Troops are judged by what they would face, whatever they are called."""
    p = setting.parameters[0]
    if not is_troops(measure):
        return weight_of(setting, matter, measure)
    if is_truce(world, crisis):
        return p.weight_peacekeepers
    if is_war(crisis.kind):
        return p.weight_collective_defence  # another state's army
    if crisis.against == 1 or is_nonstate(crisis.kind):
        return p.weight_rapid_reaction_force  # armed groups, or the guards of a government
    return p.weight_peacekeepers  # a crowd or a disaster


@rule
def is_contested(crisis: CrisisRow, proposal: ProposalRow) -> bool:
    """Return True for a claim and for the troops that rest on it. A ruling changes the law, not a member's view of the facts."""
    return is_ruling(proposal) or (crisis.ruling == law.UPHELD and is_troops(proposal.instrument))
