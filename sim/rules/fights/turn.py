"""One turn of a theatre: deployment, combat, losses, will, verdict, plans and orders. Turns of any length use the same steps."""

from sim.rules.compiler import rule
from sim.rules.fights.allied_defaults import employ
from sim.rules.fights.battle import fight, gather
from sim.rules.fights.commitment import weigh_commitment
from sim.rules.fights.coups import declare
from sim.rules.fights.losses import reckon, relieve_garrison
from sim.rules.fights.outcome import feel, verdict
from sim.rules.fights.plans import command, plan
from sim.rules.fights.protests import swell
from sim.rules.fights.standoff import keeps_standing_off, pause_if_awaited, sample_reaction
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import share
from sim.rules.vocab.calendar import WEEK
from sim.rules.world.rng import L_COURSE, derive_key, partial_key
from sim.rules.world.row_types import TheatreRow, WorldRows

REFUSED_OFFER = 0.05
"""Will lost by a side whose offer of talks is rejected, and gained by the side that rejects it."""


@rule
def days_of(turn):
    """Return the length of a turn in days. Turns get longer as a crisis continues."""
    if turn < words.DAILY:
        return 1
    return WEEK if turn < words.WEEKLY else words.LONG_TURN


@rule
def days_ahead(contest: TheatreRow) -> int:
    """Return the days from a theatre's coming step to the one after it."""
    return 1 if contest.is_front == 1 else days_of(contest.turn)


@rule
def next_fighting(contest: TheatreRow) -> int:
    """Return the next day on which a theatre is simulated."""
    return contest.next_step if contest.is_front == 1 else contest.next_turn


@rule
def weigh_refused_offer(world: WorldRows, theatre: int) -> None:
    """Move will from a side that has offered talks alone to its enemy."""
    contest, holder, challenger = world.theatres[theatre], world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    if 0 < contest.offer < words.BOTH_OFFER:
        asked = 1.0 if contest.offer == 1 else -1.0
        holder.will = share(holder.will - asked * REFUSED_OFFER)
        challenger.will = share(challenger.will + asked * REFUSED_OFFER)


@rule
def make_plans(world, setting, theatre, key):
    """Make both sides' plans and issue their automatic orders."""
    plan(world, setting, theatre, key, words.CHALLENGER)
    plan(world, setting, theatre, key, words.HOLDER)
    command(world, setting, theatre, words.CHALLENGER)
    command(world, setting, theatre, words.HOLDER)
    employ(world, theatre)


@rule
def simulate_turn(world, setting, theatre, seed):
    """Simulate one turn: planned moves, losses and will, then the outcome or the next plans.

    `seed` is the run's seed, or that of a forecast rollout.
    """
    contest = world.theatres[theatre]
    key = partial_key(seed, L_COURSE, derive_key(contest.occasion, contest.turn, 0))
    days = float(days_of(contest.turn))
    holder, challenger = world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    lost0, lost1 = holder.lost, challenger.lost
    weigh_commitment(world, setting, theatre)
    sample_reaction(world, setting, theatre, key)
    if keeps_standing_off(world, theatre):
        contest.commands, contest.offer, contest.turn = 0, 0, contest.turn + 1
        return
    relieve_garrison(world, theatre)
    gather(world, setting, theatre)
    contest.quiet = 0 if fight(world, setting, theatre, key) > 0 else contest.quiet + 1
    reckon(world, setting, theatre, days)
    feel(world, setting, theatre, words.HOLDER, lost_before=lost0, days=days)
    feel(world, setting, theatre, words.CHALLENGER, lost_before=lost1, days=days)
    declare(world, setting, theatre, key)
    swell(world, setting, theatre, days)
    contest.outcome = verdict(world, setting, theatre, key, days)
    pause_if_awaited(world, theatre)
    weigh_refused_offer(world, theatre)
    contest.commands, contest.offer = 0, 0
    if contest.outcome == words.RUNNING and contest.standoff == words.RUNNING:
        make_plans(world, setting, theatre, key)
    contest.turn += 1
