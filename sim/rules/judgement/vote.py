"""How a member votes: the terms are summed, stored as reasons, and compared with a random number.

The choice is an ordered logit on one uniform number: yes below P(yes), abstain in a band above it, and no beyond. Using one
number makes the vote monotone in every term, so paired runs differ only where a term differs. In a crisis that number is the
voter's position (`sim.rules.judgement.position`), and is the same for every motion.
"""

from sim.rules.compiler import rule
from sim.rules.judgement import pledges, position, terms
from sim.rules.judgement.imagined import allows_troops, weigh_troops
from sim.rules.judgement.motives import abstention_band, is_billed, may_not_abstain, weigh_motives
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp, logistic, share
from sim.rules.world.consultation import note_chance
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import is_boycotting
from sim.rules.world.rng import L_VOTE, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

HAND, PURSE = 0, 1
"""RNG steps of a vote: the choice, and whether the voter pays for the aid it supports."""


@rule
def weigh(world: WorldRows, setting: SettingRows, motion: int, voter: int, leaning: float) -> float:
    """Write a vote's terms, utility and probability of yes into `votes[motion, voter]`. Return the utility in logits.

    `leaning` is the leading power's leaning, from -1 to 1; pass 0 when evaluating the leading power itself.
    """
    vote = world.votes[motion, voter]
    weigh_motives(world, setting, motion, voter, leaning)
    if vote.pays == 0.0 and is_billed(world, motion, voter):
        vote.pays = chance_of_paying(world, setting, motion, voter, leaning)
    return vote.utility


@rule
def chance_of_paying(world: WorldRows, setting: SettingRows, motion: int, voter: int, leaning: float) -> float:
    """Return the chance that a voter pays for the aid that it supports. Who would back troops does not grudge supplies.

    That holds in full from the intensity at which governments ask for troops. In a lesser crisis, nobody makes the comparison.
    """
    proposal = world.proposals[motion]
    crisis = crisis_slot(world, proposal.crisis)
    chance = pledges.chance_to_pay(
        world, setting, proposal.organisation, state=voter, crisis=world.crises[crisis],
        shared_threat=world.votes[motion, voter].term_shared_threat,
    )  # fmt: skip
    gravity = share(world.crises[crisis].intensity / setting.parameters[0].sought_force_intensity)
    if (
        gravity * gravity <= chance
        or world.crises[crisis].organisation != proposal.organisation
        or not allows_troops(world, crisis)
    ):
        return chance
    row = weigh_troops(world, setting, crisis, voter, leaning)
    return max(chance, gravity * gravity * world.votes[row, voter].probability) if row >= 0 else chance


@rule
def leaning_of(world: WorldRows, setting: SettingRows, motion: int, voter: int) -> float:
    """Return the leading power's leaning as a voter sees it, from -1 (against) to 1 (in favour); 0 for that power itself."""
    return (
        0.0
        if world.organisations[world.proposals[motion].organisation].leading == voter
        else leader_leaning(world, setting, motion)
    )


@rule
def leader_leaning(world: WorldRows, setting: SettingRows, motion: int) -> float:
    """Return the leading power's leaning on a motion, from -1 to 1, excluding anticipation and the `resolve` multiplier."""
    leading = world.organisations[world.proposals[motion].organisation].leading
    if leading < 0:
        return 0.0
    wanted = weigh(world, setting, motion, leading, 0.0) - world.votes[motion, leading].term_anticipation
    plainness = terms.resolve(setting, world.proposals[motion].matter, leading, leading)
    return clamp(wanted / (plainness * setting.parameters[0].vote_pull_scale), -1.0, 1.0)


@rule
def vote_uniform(world: WorldRows, motion: int, voter: int, step: int) -> float:
    """Return a voter's uniform number for a step (`HAND` or `PURSE`). In a crisis, the hand follows its position."""
    crisis = crisis_slot(world, world.proposals[motion].crisis)
    if crisis >= 0 and step == HAND:
        return position.reluctance(world, crisis, voter)
    return random_uniform(world.now[0].seed, L_VOTE, world.proposals[motion].occasion, world.states[voter].number, step)


@rule
def odds(world: WorldRows, setting: SettingRows, motion: int, voter: int, utility: float) -> tuple[float, float]:
    """Return the probabilities of (yes, yes or abstain) for a voter with this utility, given its earlier votes in the crisis."""
    crisis = crisis_slot(world, world.proposals[motion].crisis)
    yes, bearable = thresholds(world, setting, motion, voter, utility)
    return position.given_its_votes(world, crisis, voter, yes), position.given_its_votes(world, crisis, voter, bearable)


@rule
def note_position(world: WorldRows, setting: SettingRows, motion: int, voter: int, choice: int) -> None:
    """Record what a vote in a crisis shows of the voter's position. Requires `weigh`."""
    proposal, vote = world.proposals[motion], world.votes[motion, voter]
    crisis = crisis_slot(world, proposal.crisis)
    if crisis < 0 or proposal.stage != kinds.PROPOSAL_OPEN or vote.choice == kinds.BARRED:
        return
    yes, bearable = thresholds(world, setting, motion, voter, vote.utility)
    if choice == kinds.YES:
        position.reveal(world, crisis, voter, 0.0, yes)
    elif choice == kinds.NO:
        position.reveal(world, crisis, voter, bearable, 1.0)
    elif choice == kinds.ABSTAIN:
        position.reveal(world, crisis, voter, yes, bearable)


@rule
def thresholds(world: WorldRows, setting: SettingRows, motion: int, voter: int, utility: float) -> tuple[float, float]:
    """Return the quantiles of reluctance below which a voter with this utility votes yes, and does not vote no."""
    wanted = logistic(utility)
    if may_not_abstain(world, motion, voter):
        return wanted, wanted
    return wanted, logistic(utility + abstention_band(world, setting, motion))


@rule
def choice_at(yes: float, bearable: float, u: float) -> int:
    """Return YES, ABSTAIN or NO, given the probabilities from `odds` and a uniform number."""
    if u < yes:
        return kinds.YES
    return kinds.ABSTAIN if u < bearable else kinds.NO


@rule
def is_away(world: WorldRows, motion: int, state: int) -> bool:
    """Return True if a member stays away from the vote on a motion. It always attends a vote about itself."""
    proposal = world.proposals[motion]
    return proposal.target != state and is_boycotting(world, proposal.organisation, state)


@rule
def judge_vote(world: WorldRows, setting: SettingRows, motion: int, voter: int, lead: float) -> int:
    """Return a voter's choice today; ABSENT if it boycotts the organisation. `lead` is the result of `leader_leaning`."""
    leaning = 0.0 if world.organisations[world.proposals[motion].organisation].leading == voter else lead
    utility = weigh(world, setting, motion, voter, leaning)
    pledges.pledge(world, setting, motion, voter, vote_uniform(world, motion, voter, PURSE))
    if is_away(world, motion, voter):
        note_chance(world, kinds.ABSENT, 1.0)
        return kinds.ABSENT
    yes, bearable = odds(world, setting, motion, voter, utility)
    note_chance(world, kinds.YES, yes)
    note_chance(world, kinds.ABSTAIN, bearable - yes)
    return choice_at(yes, bearable, vote_uniform(world, motion, voter, HAND))
