"""Documented crises in the real engine: January 2022 is fought over its own places, and the government mostly holds."""

from collections import Counter
from datetime import date

import numpy as np
import pytest
from rules.fights.rollouts import COLUMNS, foresee

from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.fights import setup
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.rng import hash_id
from sim.scenario.build import build
from sim.scenario.load import load

RUNS = 60


@pytest.fixture(scope="module")
def timeline():
    """The first day of the real timeline."""
    return build(load("real-timeline"))


def test_almaty_is_a_place_that_is_fought_over(timeline):
    run = Run(timeline, 3)
    day = next(event.at for name, event in timeline.scenario.events.items() if name == "kazakhstan_2022").toordinal()
    [*run.live(day + 1)]
    (slot,) = [row for row, theatre in enumerate(run.space.world.theatres) if theatre.kind == kinds.UNREST and theatre.crisis]
    places = run.space.world.theatre_places[slot]
    almaty = places[places["number"] == hash_id("almaty")][0]
    assert almaty.status == words.CONTESTED and almaty.worth == 0.4
    assert run.space.world.theatre_sides[slot, 0].state == timeline.names.state("KAZ")


@pytest.fixture(scope="module")
def outcomes(timeline):
    """How every crisis of some runs ended."""
    return [event for seed in range(1, RUNS + 1) for event in Run(timeline, seed).finish()[0] if event["kind"] == kinds.E_OUTCOME]


def test_the_war_of_2008_has_the_dead_of_the_record(timeline, outcomes):
    in_2008 = range(date(2008, 8, 7).toordinal(), date(2008, 9, 1).toordinal())
    dead = [row["value"] for row in outcomes if row["who"] == timeline.names.state("RUS") and row["day"] in in_2008]
    assert 600 <= np.median(dead) <= 1100, "some 850"


@pytest.mark.extended
@pytest.mark.parametrize(("kind", "intensity", "least", "most"), [
    ("border_clash", 0.2, 0.5, 10), ("border_clash", 0.4, 20, 100), ("border_clash", 0.55, 47, 280),
    ("terror", 0.2, 0.5, 10), ("insurgency", 0.4, 10, 100),
])  # fmt: skip
def test_a_small_fight_of_which_nothing_is_said_has_few_dead(timeline, kind, intensity, least, most):
    run = Run(timeline, 1)
    [*run.live(date(2005, 1, 1).toordinal())]
    world, lives = run.space.world, np.zeros((100, len(COLUMNS)))
    crisis = world.crises[-1]
    crisis.serial, crisis.kind, crisis.intensity = 999, kinds.CRISIS_KINDS.index(kind), intensity
    crisis.target, crisis.aggressor = timeline.names.state("KGZ"), timeline.names.state("TJK") if kind == "border_clash" else -1
    crisis.ground, crisis.event, crisis.until = -1, -1, NEVER
    theatre = call(setup.open_theatre, world, timeline.setting, crisis)
    foresee(world, timeline.setting, theatre, 1, 2_000, 1.0, lives)
    assert least <= np.median(lives[:, COLUMNS.index("dead")]) <= most


def test_the_government_holds_in_most_runs(timeline, outcomes):
    ends = Counter(words.OUTCOMES[int(row["detail"])] for row in outcomes if row["who"] == timeline.names.state("KAZ"))
    assert ends["held"] > 0.6 * RUNS and ends["government_fallen"] < 0.1 * RUNS
