"""Compiled queries about a pending motion, for the user interface. They modify the world, so call them on a copy.

Votes are normally evaluated during the simulated day, but a screen needs them beforehand. These entry points call the same
functions (`weigh`, `verdict_on`, `motion_refusal`) and duplicate none of the logic.
"""

from typing import Annotated

import numpy as np

from sim.rules.charter.charter_12_decisions import tally, verdict_on, vote_bar
from sim.rules.charter.contributions import deploy
from sim.rules.charter.council import is_moot, motion_refusal
from sim.rules.charter.powers import owes_help
from sim.rules.compiler import entry, rule
from sim.rules.compiler.ffi import Reals, Wholes
from sim.rules.dynamics import diplomacy
from sim.rules.judgement.pledges import SURELY, pledge
from sim.rules.judgement.request import sought_by_target
from sim.rules.judgement.vote import HAND, PURSE, is_away, leaning_of, odds, weigh
from sim.rules.vocab import kinds
from sim.rules.world.aid_costs import aid_needed
from sim.rules.world.layout import Setting, World
from sim.rules.world.pools import crisis_slot, open_proposal
from sim.rules.world.queries import is_in_voting_body
from sim.rules.world.rng import L_VOTE, random_uniform

Bars = Annotated[np.ndarray, "i8[2]"]
"""For each state: the reason it cannot vote (`kinds.REASONS`) and the article that bars it."""
Shares = Annotated[np.ndarray, "f8[2]"]
"""A row of numbers from 0 to 1 for each state."""
MILLION = 1.0e6


@entry
def carry_out_initiatives(world: World, setting: Setting) -> None:
    """Apply today's initiatives, as the start of the day would."""
    diplomacy.apply_due_initiatives(world, setting)


@entry
def read_motion(world: World, setting: Setting, motion: int, bars: Bars) -> None:
    """Evaluate every member's vote on a motion into `world.votes[motion]`.

    `choice` becomes BARRED for a member without a vote, ABSENT for one that stays away, and NO_CHOICE for one that will vote.
    `bars[state]` receives (reason, article) for a barred member. The article is -1 for non-members.
    """
    for state in range(world.states.shape[0]):
        vote = world.votes[motion, state]
        vote.choice = kinds.NO_CHOICE
        bars[state, 0] = kinds.NO_REASON
        bars[state, 1] = -1
        if is_in_voting_body(world, motion, state):
            reason, article = vote_bar(world, motion, state)
            bars[state, 0] = reason
            bars[state, 1] = article
            weigh(world, setting, motion, state, leaning_of(world, setting, motion, state))
            if bars[state, 0] != kinds.NO_REASON:
                vote.choice = kinds.BARRED
            elif is_away(world, motion, state):
                vote.choice = kinds.ABSENT


@entry
def poll_council(world: World, setting: Setting, crisis: int, matter: int, measure: int, bars: Bars) -> int:
    """Evaluate how members would vote on a measure for a crisis if it were put to the council today.

    With `NO_INSTRUMENT` as the measure, use what the target would request. A motion for recognition is proposed by the target and
    is not attached to the crisis. `bars` is filled as in `read_motion`.

    Returns:
        The index of the motion, or -1 if none could be opened.
    """
    record = world.crises[crisis]
    if record.organisation < 0:
        record.organisation = world.now[0].focus
    record.owed = 1 if owes_help(world, record.organisation, crisis) else 0
    organisation, serial, subject, asked = record.organisation, record.serial, -1, measure
    if matter == kinds.RECOGNITION:
        serial, subject = 0, record.target
    elif measure == kinds.NO_INSTRUMENT:
        asked = sought_by_target(world, setting, crisis)
    about = matter if matter == kinds.RECOGNITION else kinds.MATTER_OF[asked]
    motion = open_proposal(
        world, organisation, matter=about, instrument=asked, sought=asked, crisis=serial, target=record.target,
        proposer=record.target, subject=subject, value=0.0, deadline=world.now[0].day + 1, occasion=record.occasion, attempt=0,
    )  # fmt: skip
    if motion >= 0:
        read_motion(world, setting, motion, bars)
    return motion


@entry
def law_on_motion(world: World, setting: Setting, motion: int, crisis: int) -> tuple[int, int]:
    """Return (reason, article) if the law would refuse a motion today, else zeros. `crisis` is its crisis index, or -1."""
    if is_moot(world, motion, crisis):
        return kinds.NOT_OPEN_TO_THIS_STATE, -1
    return motion_refusal(world, setting, motion, crisis)


@rule
def odds_of(world, setting, motion, state, aims):
    """Return a voter's probabilities of voting yes, of yes or abstaining, and of attending. Requires `read_motion`.

    `aims[choice]` is the share of cases in which the state's goals dictate that choice. In the remaining cases it decides as in
    `sim.rules.judgement.vote.judge_vote`, where a member that stays away is absent.
    """
    yes, bearable = aims[kinds.YES], aims[kinds.YES] + aims[kinds.ABSTAIN]
    settled = bearable + aims[kinds.NO]
    if is_away(world, motion, state):
        return yes, bearable, settled
    utility, left = world.votes[motion, state].utility, 1.0 - settled
    for_it, not_against = odds(world, setting, motion, state, utility)
    return yes + left * for_it, bearable + left * not_against, 1.0


@entry
def odds_on_motion(world: World, setting: Setting, motion: int, aims: Shares, odds: Shares) -> None:
    """Write the result of `odds_of` for every state into `odds[state]`. Requires `read_motion`."""
    for state in range(world.states.shape[0]):
        yes, bearable, there = odds_of(world, setting, motion, state, aims[state])
        odds[state, 0] = yes
        odds[state, 1] = bearable
        odds[state, 2] = there


@entry
def sample_votes(
    world: World, setting: Setting, motion: int, key: np.uint64, draw: int, bars: Bars, fixed: Wholes, aims: Shares
) -> int:
    """Sample every vote on a motion and return the verdict. Requires `read_motion`.

    The random numbers depend only on `key`, `draw` and the voter, so two worlds that differ in one lever use common random
    numbers. A yes to aid that a player or a state's aims order always pays; for any other the payment is sampled as usual.

    Args:
        bars: As filled by `read_motion`.
        fixed: For each state, a predetermined choice or NO_CHOICE.
        aims: For each state, the shares described in `odds_of`.
    """
    for state in range(world.states.shape[0]):
        if bars[state, 1] < 0 or bars[state, 0] != kinds.NO_REASON:
            continue
        vote = world.votes[motion, state]
        purse = random_uniform(key, L_VOTE, draw, world.states[state].number, PURSE)
        u = random_uniform(key, L_VOTE, draw, world.states[state].number, HAND)
        is_aimed = fixed[state] == kinds.NO_CHOICE and u < aims[state, kinds.YES]
        pays = is_aimed or (fixed[state] == kinds.YES and world.states[state].played == 1)
        pledge(world, setting, motion, state, SURELY if pays else purse)
        if fixed[state] != kinds.NO_CHOICE:
            vote.choice = fixed[state]
        else:
            yes, bearable, there = odds_of(world, setting, motion, state, aims[state])
            vote.choice = kinds.ABSENT
            if u < yes:
                vote.choice = kinds.YES
            elif u < bearable:
                vote.choice = kinds.ABSTAIN
            elif u < there:
                vote.choice = kinds.NO
    yes, no, abstain, absent, _ = tally(world, motion)
    return verdict_on(world, setting, motion, yes=yes, no=no, abstain=abstain, absent=absent)


@entry
def sample_verdicts(
    world: World,
    setting: Setting,
    motion: int,
    key: np.uint64,
    draws: int,
    bars: Bars,
    fixed: Wholes,
    aims: Shares,
    counts: Wholes,
) -> None:
    """Sample the votes on a motion `draws` times, incrementing `counts[verdict]` for each outcome."""
    for draw in range(draws):
        counts[sample_votes(world, setting, motion, key=key, draw=draw, bars=bars, fixed=fixed, aims=aims)] += 1


@entry
def read_task(world: World, setting: Setting, motion: int, task: Reals, asked: Reals) -> None:
    """Compute what a motion would require of the members if all of them agreed.

    `task` receives troops, mandate length in days, and cost in million USD. `asked[state]` receives the troops requested of each
    state. The cost of a force is its transport plus upkeep for the whole mandate. A motion for neither troops nor aid requires
    nothing.
    """
    proposal, p = world.proposals[motion], setting.parameters[0]
    task[2] = aid_needed(world, setting, motion)
    crisis, first = crisis_slot(world, proposal.crisis), world.now[0].next_serial
    if crisis < 0 or proposal.instrument < kinds.PEACEKEEPERS or proposal.instrument > kinds.COLLECTIVE_DEFENCE:
        return
    proposal.verdict = kinds.ADOPTED
    deploy(world, setting, motion, crisis)
    for force in range(world.deployments.shape[0]):
        deployment = world.deployments[force]
        if deployment.serial >= first:
            task[0] = deployment.planned
            task[1] = float(deployment.mandate_until - deployment.decided)
            task[2] = deployment.planned * (p.mobilisation_cost + p.upkeep_cost * task[1] / MILLION)
            for state in range(world.states.shape[0]):
                asked[state] = world.contingents[force, state].asked
