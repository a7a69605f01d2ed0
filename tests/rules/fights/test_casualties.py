"""How many die: of the order on record, at the recorded length, and hardly anybody where trouble stays small.

Tolls are those of `scenarios/real-timeline/record/regimes.yaml`, which has its sources; those marked (b) are background.
"""

from collections import defaultdict
from datetime import date
from functools import cache

import numpy as np
import pytest
from rules.fights.rollouts import COLUMNS, foresee

from sim.game.session import Game
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.fights.setup import open_theatre
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis
from sim.scenario.build import Start, build
from sim.scenario.load import load

RUNS = 40
FACTOR = 3.0
"""What is still of the same order."""
DEAD = {
    "kyrgyz_april_2010": 90, "kyrgyz_june_2010": 470, "rasht_2010": 28, "kazakhstan_2022": 238, "kyrgyz_tajik_2021": 55,
    "kyrgyz_tajik_sept_2022": 140, "georgia_war_2008": 850, "karabakh_2020": 7_000, "tajik_civil_war": 50_000,
    "karabakh_1992_94": 28_000,  # (b)
    "batken_1999": 100,  # (b)
    "donbas_2014": 14_000,  # (b) to the end of 2021
    "armenia_sept_2022": 300,  # (b)
    "karabakh_2023": 400,  # (b)
}  # fmt: skip
LONGEST = 60


@cache
def world() -> Start:
    return build(load("real-timeline"))


@cache
def tolls() -> dict[str, float]:
    """The median of the dead of each scripted crisis."""
    start, found = world(), defaultdict(list)
    for seed in range(1, RUNS + 1):
        run = Run(start, seed)
        events, _ = run.finish()
        opened = {int(serial): place for place, serial in enumerate(run.space.world.events["crisis"]) if serial > 0}
        for row in events[events["kind"] == kinds.E_OUTCOME]:
            place = opened.get(int(row.subject), len(start.names.events))
            if place < len(start.names.events):
                found[start.names.events[place]].append(float(row.value))
    return {name: float(np.median(values)) for name, values in found.items()}


@pytest.mark.parametrize("name", DEAD)
def test_as_many_die_as_on_record(name):
    assert DEAD[name] / FACTOR < tolls()[name] < DEAD[name] * FACTOR


@cache
def morning() -> Run:
    run = Run(world(), 1)
    for _ in run.live(date(2012, 1, 2).toordinal()):
        pass
    return run


def unwritten(kind: int, intensity: float, state: str) -> float:
    """The median of the dead of a crisis of which the scenario says nothing but its intensity."""
    space, start = morning().space.fork(), world()
    target = start.names.states.index(state)
    slot = call(open_crisis, space.world, kind, target, -1, intensity, 0.1, 0.7, 1, 1, NEVER, 0.0, -1, -1, 77)
    theatre, lives = call(open_theatre, space.world, start.setting, space.world.crises[slot]), np.zeros((100, len(COLUMNS)))
    foresee(space.world, start.setting, theatre, 1, LONGEST, 1.0, lives)
    return float(np.median(lives[:, COLUMNS.index("dead")]))


@pytest.mark.extended
@pytest.mark.parametrize("state", ["KGZ", "KAZ", "RUS"])
@pytest.mark.parametrize("kind", [kinds.UNREST, kinds.COUP])
def test_small_trouble_at_home_costs_hardly_a_life_and_grave_trouble_hundreds(kind, state):
    """A dispersed protest; Zhanaozen (14), Nukus (21), Baku in 1995 (45); Moscow in 1993 (150), Ankara in 2016 (250)."""
    small, middling, grave = (unwritten(kind, intensity, state) for intensity in (0.25, 0.5, 0.8))
    assert small <= 5.0
    assert 3.0 < middling < 90.0
    assert 40.0 < grave < 600.0


def test_a_day_of_battle_costs_an_army_few_in_a_hundred_and_a_week_costs_it_more():
    """Russia in Ukraine: the first turns are days, and later ones weeks."""
    game = Game.start("real-timeline", 1, {"RUS": "person"}, bookmark="bloody-january")
    game.advance(date(2022, 2, 26), answers=False)
    world = game.space.world
    slot = int(np.argmax(world.theatre_sides["start"].sum(axis=1) * (world.theatres["crisis"] > 0)))
    worst = {1: 0.0, 7: 0.0}
    for _ in range(40):
        own, turn = world.formations[slot].copy(), int(world.theatres["turn"][slot])
        game.advance(date.fromordinal(game.day + 1), answers=False)
        world = game.space.world
        if int(world.theatres["turn"][slot]) > turn and turn < words.WEEKLY:
            armies = own["men"] > 30_000.0
            part = (world.formations["lost"][slot] - own["lost"])[armies] / own["men"][armies]
            days = 1 if turn < words.DAILY else 7
            worst[days] = max(worst[days], float(part.max()))
    # The worst day of the worst-hit army costs it 2 %, wounded included. `war_losses` sets this from the recorded tolls of wars.
    assert 0.0 < worst[1] < 0.03 < worst[7]
