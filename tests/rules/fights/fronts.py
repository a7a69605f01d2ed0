"""A front taken out of its world, so that the odds, the help and the plan can be set at will."""

from datetime import date
from functools import cache
from tempfile import TemporaryDirectory

import numpy as np
from rules.fights.arena import ROAD, arena, write_world
from rules.fights.rollouts import COLUMNS, foresee

from sim.rules.engine.run import Run
from sim.rules.vocab import theatre as words
from sim.scenario.build import build
from sim.scenario.load import load

OPENED = date(2000, 1, 10).toordinal()
ALLY = words.FIRST[2]


def start_with(world):
    with TemporaryDirectory() as folder:
        return build(load(write_world(world, folder)))


@cache
def road_war():
    return start_with(arena("war", {"places": ROAD, "men": 20_000, "holders": 20_000, "intensity": 0.8}))


def first_morning(start, seed=1):
    """Return a run on the morning of its only fight's first turn."""
    run = Run(start, seed)
    list(run.live(OPENED + 1))
    return run


def set_odds(world, theatre, odds):
    """Give both sides equal soldiers and a solid will, and the invader so many times the holder's numbers."""
    sides, troops = world.theatre_sides[theatre], world.formations[theatre]
    men = 30_000 / np.array([odds, 1.0])
    sides["men"], sides["start"], sides["power"], sides["reserve"], sides["distant"] = men, men, 0.8 * men, men, 0.0
    sides["will"], sides["cause"] = 0.7, 0.7
    troops["men"], troops["skill"][:ALLY], troops["tempo"][:ALLY] = 0.0, 0.8, 0.1
    troops["men"][:ALLY] = np.repeat(men / words.EACH_SIDE, words.EACH_SIDE)


def send_help(world, theatre, size, day):
    """Promise the holder allies with so many times the invader's power, who land at the objective on a day of the war."""
    contest, ally = world.theatres[theatre], world.formations[theatre, ALLY]
    ally["men"] = contest["need"] = size * world.theatre_sides["power"][theatre, words.CHALLENGER]
    ally["guest"], ally["may_assault"], ally["skill"], ally["ready"], ally["tempo"] = 1, 1, 1.0, 0.9, 0.1
    ally["promised"], ally["arrives"], ally["by_road"] = contest["opened"], *[contest["opened"] + day] * 2
    ally["place"] = ally["stood"] = contest["objective"]


def roll_out(run, theatre, odds, help=0.0, day=0, plan=words.NO_PLAN, runs=200):
    """Return the columns of a front's rollouts by name. The run is left unchanged."""
    morning, world, lives = run.space.content(), run.space.world, np.zeros((runs, len(COLUMNS)))
    set_odds(world, theatre, odds)
    if help:
        send_help(world, theatre, help, day)
    world.theatres["plan"][theatre] = plan
    foresee(world, run.setting, theatre, 1, 3650, 1.0, lives)
    run.space.take(morning)
    return dict(zip(COLUMNS, lives.T, strict=True))
