"""Forecast how a crisis may end by rolling its theatre out many times, with seeds independent of the game's.

Only the theatre is simulated; the alliance's answer matters only through whether its force is present. Hundreds of rollouts take
a few milliseconds, so a screen can update them while the user moves a slider.
"""

from typing import Annotated

import numpy as np

from sim.compiler import entry, rule
from sim.theatre.setup import hide
from sim.theatre.standoff import expect_no_answer
from sim.theatre.turn import days_of, simulate_turn
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER
from sim.world.layout import Setting, World

Lives = Annotated[np.ndarray, "f8[2]"]
COLUMNS = ("outcome", "days", "turns", "dead", "own_dead", "taken")
"""The result columns of one rollout. The outcome is 0 if the crisis was still running at the horizon."""


@rule
def seed_of(number):
    """Convert an integer to an RNG seed."""
    return np.uint64(number)


@rule
def copy_theatre(world, source, to):
    """Copy a theatre, with its sides, locations and formations, to another row."""
    world.theatres[to] = world.theatres[source]
    for index in range(2):
        world.theatre_sides[to, index] = world.theatre_sides[source, index]
    for index in range(words.PLACES):
        world.theatre_places[to, index] = world.theatre_places[source, index]
    for index in range(words.FORMATIONS):
        world.formations[to, index] = world.formations[source, index]


@entry
def foresee(world: World, setting: Setting, theatre: int, first: int, longest: int, fog: float, lives: Lives) -> None:
    """Roll a theatre out once per row of `lives`. A recorded end is treated as certain.

    Call this on a copy of the world, because it overwrites another row of the theatre pool.

    Args:
        first: The first of the consecutive seeds.
        longest: The horizon in days.
        fog: The scale of the resampling of hidden values: 1 before a crisis, less once it has been observed.
        lives: Output, with the columns of `COLUMNS`.
    """
    now, spare = world.now[0], 1 if theatre == 0 else 0
    today = now.day
    copy_theatre(world, theatre, spare)
    for run in range(lives.shape[0]):
        copy_theatre(world, spare, theatre)
        contest, seed = world.theatres[theatre], seed_of(first + run)
        hide(world, setting, theatre, seed, fog)
        expect_no_answer(contest)
        now.day = today
        while contest.outcome == words.RUNNING and now.day - today < longest:
            simulate_turn(world, setting, theatre, seed)
            days = days_of(contest.turn - 1)
            if contest.until < NEVER and now.day < contest.until < now.day + days:
                days = contest.until - now.day
            now.day += days
        lives[run, 0] = contest.outcome
        lives[run, 1] = now.day - today
        lives[run, 2] = contest.turn
        lives[run, 3] = contest.dead + contest.civilians
        lives[run, 4] = contest.own_dead
        lives[run, 5] = contest.taken
    now.day = today
    copy_theatre(world, spare, theatre)
