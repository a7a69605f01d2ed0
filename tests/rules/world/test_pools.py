"""Pools and rings: what is full is a fault of the run and overwrites nothing; serials are never given twice."""

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from small_world import make

from sim.rules.charter.rulings import write_ruling
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.world import pools
from sim.rules.world.chronicle import fail, log_event, must_drain, new_serial
from sim.rules.world.layout import WORLD
from sim.scenario.build import build
from sim.scenario.load import load


def crisis(small):
    return call(
        pools.open_crisis, small.world, kinds.UNREST, small.state("KGZ"), -1, 0.5, 0.1, 0.5, 1, 1, 800_000, 0.1, -1, -1, 1
    )  # fmt: skip


def proposal(small):
    return call(
        pools.open_proposal, small.world, small.organisation("CSTO"), kinds.DECLARATION, kinds.STATEMENT, kinds.STATEMENT, 0,
        -1, small.state("RUS"), -1, 0.0, int(small.world.now[0].day) + 3, 1, 0,
    )  # fmt: skip


def deployment(small):
    csto, host = small.organisation("CSTO"), small.state("KGZ")
    return call(pools.open_deployment, small.world, csto, kinds.PEACEKEEPERS, 0, -1, host, kinds.GUARD, 100.0, 30.0, 1)


def decision(small):
    today, csto = int(small.world.now[0].day), small.organisation("CSTO")
    return call(pools.open_decision, small.world, small.state("KGZ"), kinds.RENEW, 0, csto, today + 1, 3)


POOLS = {
    "crises": (crisis, kinds.FULL_CRISES),
    "proposals": (proposal, kinds.FULL_PROPOSALS),
    "deployments": (deployment, kinds.FULL_DEPLOYMENTS),
    "decisions": (decision, kinds.FULL_DECISIONS),
}


def drained(small):
    now = small.world.now[0]
    now.chronicle_drained = now.chronicle_written
    if small.world.decisions["serial"].all():
        return
    small.world.decisions["serial"] = 0  # what the pool under test asks of governments is not what is tested
    now.decisions_used = 0


@pytest.mark.parametrize("name", POOLS)
def test_a_full_pool_is_a_fault_and_overwrites_nothing(name):
    opened, fault = POOLS[name]
    small = make()
    pool = getattr(small.world, name)
    for place in range(len(pool)):
        assert opened(small) == place
        if name != "decisions":
            drained(small)
    assert small.world.now[0].fault == kinds.NO_FAULT
    before = pool.copy()
    assert opened(small) == -1
    assert small.world.now[0].fault == fault
    assert small.world.now[0].fault_day == small.world.now[0].day
    assert pool.tobytes() == before.tobytes()


def test_the_first_fault_is_kept():
    small = make()
    for fault in (kinds.FULL_CRISES, kinds.FULL_DECISIONS):
        call(fail, small.world, fault)
    assert small.world.now[0].fault == kinds.FULL_CRISES


def test_a_place_that_is_used_again_has_another_serial():
    small = make()
    seen = set()
    for _ in range(5):
        slot = deployment(small)
        assert slot == 0
        serial = int(small.world.deployments["serial"][0])
        assert serial not in seen and call(pools.deployment_slot, small.world, serial) == 0
        seen.add(serial)
        call(pools.free_deployment, small.world, slot)
        assert call(pools.deployment_slot, small.world, serial) == -1
    assert call(new_serial, small.world) > max(seen)


def test_a_full_chronicle_asks_to_be_drained_and_then_is_a_fault():
    small = make()
    size = len(small.world.chronicle)
    for number in range(size):
        asked = call(must_drain, small.world)
        assert asked == (size - number < 96)
        call(log_event, small.world, kinds.E_VOTE, -1, -1, -1, 0, 0, float(number), 0, 0, -1)
    before = small.world.chronicle.copy()
    call(log_event, small.world, kinds.E_VOTE, -1, -1, -1, 0, 0, -1.0, 0, 0, -1)
    assert small.world.now[0].fault == kinds.CHRONICLE_OVERRUN
    assert small.world.chronicle.tobytes() == before.tobytes()


def test_a_whole_run_hands_over_every_event_and_every_ruling_once():
    run = Run(build(load("real-timeline"), crises="both"), 3)
    size = len(run.space.world.chronicle)
    events, rulings = run.finish()
    now = run.space.world.now[0]
    assert len(events) > size, "the ring must have come round"
    assert events["serial"].tolist() == list(range(1, int(now.chronicle_written) + 1))
    assert (np.diff(events["day"]) >= 0).all()
    assert len(rulings) == now.rulings_written
    assert run.fault is None


def ruling(small):
    return call(write_ruling, small.world, 0, kinds.AID, -1, 1, kinds.MISSION, kinds.MISSION, 5, 730_000)


def event(small):
    call(log_event, small.world, kinds.E_POLL, 1, -1, 0, 4, 0, 0.5, 0, 0, -1)
    return (int(small.world.now[0].chronicle_written) - 1) % len(small.world.chronicle)


HANDED_OUT = {
    "crises": (crisis, ("positions",)),
    "proposals": (proposal, ("votes", "riders")),
    "deployments": (deployment, ("contingents",)),
    "decisions": (decision, ()),
    "rulings": (ruling, ("ruling_votes",)),
    "chronicle": (event, ()),
}
"""Every table of which rows are used again, with the tables that have a row for each of its own."""


def test_every_pool_is_known():
    """A pool is a table whose rows have serials; what is spread over its dimension belongs to it."""
    found = {table.name: table for table in WORLD if any(field.name == "serial" for field in table.fields)}
    found = {name: table for name, table in found.items() if not name.startswith("spare_")}  # scratch copies for the meters
    del found["questions"]  # its serial is that of a decision
    assert set(found) == set(HANDED_OUT)
    for name, table in found.items():
        beside = {other.name for other in WORLD if other.shape[0] == table.shape[0] and other.name != name}
        assert beside == set(HANDED_OUT[name][1]), name


@pytest.mark.extended
@pytest.mark.parametrize("name", HANDED_OUT)
@given(seed=st.integers(0, 2**32 - 1))
@settings(max_examples=20)
def test_a_row_that_is_used_again_is_as_new(name, seed):
    """Whatever an older record has left in a free row and beside it, the next one to take it begins with the same bytes."""
    opened, beside = HANDED_OUT[name]
    left, fresh = make(), make()
    dice = np.random.default_rng(seed)
    for table in (name, *beside):
        rows = getattr(left.world, table)
        for field in rows.dtype.names:
            if field not in ("serial", "stage"):  # these say that a row is free
                rows[field] = dice.integers(1, 100, rows.shape)
    place = opened(left)
    assert opened(fresh) == place
    for table in (name, *beside):
        ours, theirs = getattr(left.world, table)[place], getattr(fresh.world, table)[place]
        changed = [field for field in theirs.dtype.names if not np.array_equal(ours[field], theirs[field])]
        assert not changed, f"{table} remembers {', '.join(changed)}"
