"""However a run is driven, small pools give the history that large ones give."""

import json
import pickle
from datetime import date
from functools import cache

import numpy as np
import pytest
from replaying import replay

from sim.agents.model import AllianceModel
from sim.agents.states import State
from sim.experiments.batch import tables
from sim.experiments.batch.worker import LocalWorker
from sim.experiments.hindcast.conditional_forecasts import futures
from sim.game.session import Game
from sim.game.storage import saves
from sim.rules.engine.pool_growth import POOLS, layout_with, resized
from sim.rules.engine.run import Run
from sim.rules.world.layout import WORLD
from sim.scenario.build import build
from sim.scenario.load import load_text
from sim.scenario.models.schema import Capacity
from sim.scenario.reader.formats import FORMAT
from sim.scenario.record.late_start import at_start

pytestmark = pytest.mark.extended

SMALL = {"crises": 4, "proposals": 4, "decisions": 16, "deployments": 1, "theatres": 1, "chronicle": 256, "rulings": 32}
LARGE = {"crises": 128, "proposals": 64, "decisions": 1024, "deployments": 64, "theatres": 64, "chronicle": 4096, "rulings": 256}
PAIRS = "TJK-AFG KGZ-AFG KAZ-TKM ARM-GEO BLR-TUR BLR-MDA ARM-AZE ARM-IRN BLR-UKR"
WARS = {
    f"w{number}": {"at": "2015-05-01", "crisis": {"kind": "aggression", "target": pair[:3], "by": pair[4:], "men": 8000}}
    for number, pair in enumerate(PAIRS.split())
}
SEEDS = (1, 2, 3)


def what_if(capacity):
    lines = {"extends": "real-timeline", "id": "wars", "start": "2015-03-01", "span": {"to": "2017-12-31"}, "events": WARS}
    return json.dumps({"format": FORMAT, **lines, "capacity": capacity})


@cache
def first_days():
    return [build(load_text(what_if(capacity))) for capacity in (SMALL, LARGE)]


@cache
def starts():
    """The record is replayed with the small pools too."""
    return [*map(at_start, first_days())]


def test_pools_grow_to_the_limits_of_capacity():
    limits = {name: field.metadata[-1].le for name, field in Capacity.model_fields.items()}
    assert {pool.name: pool.most for pool in POOLS.values()} == limits


def test_an_enlarged_world_has_the_tables_of_one_that_was_built_large():
    small, large = (start.space for start in first_days())
    enlarged = resized(small, layout_with(small.drawn, {name: len(getattr(large.world, name)) for name in LARGE}))
    for table in WORLD:
        assert np.array_equal(getattr(enlarged.world, table.name)[:64], getattr(large.world, table.name)[:64]), table.name


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("step", [1, 10_000])
def test_a_run_tells_every_event_once(seed, step):
    run, (events, rulings) = Run(starts()[0], seed), Run(starts()[1], seed).finish()
    parts = [part for day in range(run.day, run.last_day + 1, step) for part in run.live(min(day + step, run.last_day + 1))]
    assert run.fault is None and run.space.drawn.bytes > starts()[0].space.drawn.bytes
    assert b"".join(part.events.tobytes() for part in parts) == events.tobytes()
    assert [one.votes.tobytes() for part in parts for one in part.rulings] == [one.votes.tobytes() for one in rulings]


def test_a_batch_has_the_same_tables():
    small, large = (LocalWorker(start).live(np.arange(1, 11, dtype=np.uint64)) for start in starts())
    for name, rows in tables.TABLES:
        assert rows(small, starts()[0].names).equals(rows(large, starts()[0].names)), name


def test_a_pool_that_is_only_just_large_enough_changes_nothing():
    """Without a free row a state cannot imagine an attack, and the run does not fail."""
    for rows in (9, 10, 11):
        tight = at_start(build(load_text(what_if(LARGE | {"crises": rows}))))
        assert Run(tight, 1).finish()[0].tobytes() == Run(starts()[1], 1).finish()[0].tobytes(), rows


def test_the_futures_of_a_hindcast_are_the_same():
    end = date(2016, 1, 1).toordinal()
    small, large = (
        [b"".join(events.tobytes() for events, _ in parts) for _, parts in futures(start.space, start.setting, end, SEEDS)]
        for start in starts()
    )
    assert small == large


class Fickle(State):
    """Each call uses up a random number, so a question that is asked twice changes the run."""

    def decide(self, decision):
        return self.random.choice(["yes", None, None]) if decision.kind == "vote" else None


@pytest.mark.parametrize("options", [{}, {"state_class": Fickle}, {"policies": {"KAZ": lambda _, asked: asked.options[0]}}])
def test_mesa_goes_on_with_its_orders_and_can_be_copied_and_replayed(options):
    small, large = (AllianceModel(start, rng=1, **options) for start in starts())
    for model in (small, large):
        model.go_to("2016-01-01")
    assert small.fault is None and small.space.drawn.bytes > starts()[0].space.drawn.bytes
    assert small.chronicle == large.chronicle and small.orders.entries == large.orders.entries
    replayed = replay(small.start, 1, small.orders, small.day)
    assert np.array_equal(replayed.space.world.states, large.space.world.states)
    small.policies = {}
    assert pickle.loads(pickle.dumps(small)).space.digest() == small.space.digest()


@pytest.mark.parametrize("bookmark", ["", "first-day"])
def test_a_game_begins_with_the_room_that_it_needs_and_its_save_opens(bookmark, tmp_path):
    (tmp_path / "wars.yaml").write_text(what_if(SMALL), "utf-8")
    game = Game.start(str(tmp_path / "wars.yaml"), 1, {"ARM": "person"}, bookmark=bookmark)
    game.pass_time(date(2016, 1, 1), answers=False)
    assert game.failure is None and game.today == date(2016, 1, 1)
    assert saves.replay(saves.save(game, tmp_path / "game.article4")).digest == game.digest()
