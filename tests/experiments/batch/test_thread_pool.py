"""Sharing out runs: each is handed out once, whoever asks, in pieces that are worth writing whatever the load."""

import threading
from types import SimpleNamespace

import numpy as np
import pytest
from batch_world import SIX, start_of
from hypothesis import given
from hypothesis import strategies as st

from sim.experiments.batch import thread_pool
from sim.experiments.batch.thread_pool import PIECE, WORTH_WRITING, ChunkQueue, Cost, WorkerPool
from sim.experiments.batch.worker import LocalWorker

GAPS = st.lists(st.tuples(st.integers(1, 30), st.integers(1, 30)), min_size=1, max_size=6)


def gaps_of(lengths):
    """Gaps with some finished runs between them."""
    found, at = [], 0
    for length, between in lengths:
        found.append((at, at + length - 1))
        at += length + between
    return found


def taken(work, most, a_run=0.0, writing=0.0):
    """All pieces, one after another, at so many seconds a run and so many for writing a piece."""
    pieces = []
    while (piece := work.take(most)) is not None:
        pieces.append(piece)
        runs = piece[1] - piece[0] + 1
        work.note(Cost(runs, a_run * runs, writing))
    return pieces


@given(GAPS, st.integers(1, 50), st.none() | st.integers(1, 50), st.floats(0, 1), st.floats(0, 1))
def test_every_run_is_handed_out_once_in_order(lengths, most, size, a_run, writing):
    gaps = gaps_of(lengths)
    pieces = taken(ChunkQueue(gaps, 2, size), most, a_run, writing)
    runs = [run for first, last in pieces for run in range(first, last + 1)]
    assert runs == [run for first, last in gaps for run in range(first, last + 1)]
    assert all(last - first + 1 <= min(most, size or most) for first, last in pieces)


def test_threads_share_without_loss():
    work, found, lock = ChunkQueue([(0, 9_999)], 4, 3), [], threading.Lock()

    def take():
        mine = taken(work, 7)
        with lock:
            found.extend(mine)

    threads = [threading.Thread(target=take) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert sorted(run for first, last in found for run in range(first, last + 1)) == list(range(10_000))


def test_pieces_follow_the_pace():
    sizes = [last - first + 1 for first, last in taken(ChunkQueue([(0, 9_999)], 2), 10**6, a_run=0.001, writing=0.01)]
    assert sizes[0] == 1
    assert max(sizes) == pytest.approx(PIECE / 0.001)
    assert min(sizes[1:]) >= WORTH_WRITING * 0.01 / 0.001


@pytest.mark.parametrize("most", [150, 10**6])
@pytest.mark.parametrize("delay", [0, 70])
def test_two_threads_end_together(most, delay):
    """Time is counted in runs. One thread begins later, so it is in the middle of a chunk when the other takes its last."""
    for runs in range(1000, 1300, 10):
        work, ends, chunks = ChunkQueue([(0, runs - 1)], 2), [0, delay], []
        work.note(Cost(100, 1.0, 0.1))
        while piece := work.take(most, sum(min(size, min(ends) - began) for began, size in chunks)):
            now, size = min(ends), piece[1] - piece[0] + 1
            chunks.append((now, size))
            ends[ends.index(now)] += size
        assert max(ends) - min(ends) <= 21, "twice the time of writing a chunk"
        assert len(chunks) <= runs / 150 + 2


class Clock:
    """Time that passes only when something is said to take it."""

    def __init__(self):
        self.now = 0.0

    def monotonic(self):
        return self.now


class Simulating:
    """A lane whose runs take what they are said to take."""

    clock, a_run, each = Clock(), 0.0, staticmethod(lambda finished: None)

    def __init__(self, start):
        pass

    def most_runs(self, *_):
        return 10**6

    def live(self, seeds, go_on=lambda _finished: True):
        for finished in range(1, len(seeds) + 1):
            self.clock.now += self.a_run
            self.each(finished)
            if not go_on(finished):
                break
        return SimpleNamespace(runs=seeds[:finished])


def crew_of(monkeypatch, runs, keep, size=None):
    """One thread with such a lane."""
    monkeypatch.setattr(thread_pool, "time", Simulating.clock)
    return WorkerPool(
        [Simulating(None)], ChunkQueue([(0, runs - 1)], 1, size), keep, lambda first, last: np.arange(first, last + 1)
    )


def finish(crew):
    """Wait for the thread."""
    crew.begin()
    while crew.is_busy():
        crew.wait(1.0)
    assert crew.failure is None


@pytest.mark.parametrize(("processor", "disk"), [(1, 1), (10, 10), (10, 100), (1, 100)])
def test_simulating_takes_ten_times_as_long_as_writing_whatever_the_load(monkeypatch, processor, disk):
    """A busy machine slows down both, a slow disk writing alone. Costs as measured on the real timeline."""
    clock, written = Clock(), []

    def keep(first, last, _):
        took = 0.000_1 * processor * (last - first + 1) + 0.01 * disk
        clock.now += took
        written.append(took)

    monkeypatch.setattr(Simulating, "clock", clock)
    monkeypatch.setattr(Simulating, "a_run", 0.001_7 * processor)
    crew = crew_of(monkeypatch, 200_000, keep)
    finish(crew)
    assert clock.now - sum(written) >= 10 * sum(written)


def test_whoever_stops_waits_for_one_run_and_loses_none(monkeypatch):
    """However large the piece; and how far it is can be seen while it is simulated."""
    kept, seen = [], []

    def look(finished):
        seen.append(crew.simulated)
        if finished == 7:
            crew.stop()

    monkeypatch.setattr(Simulating, "each", staticmethod(look))
    crew = crew_of(monkeypatch, 10_000, lambda first, last, _: kept.append((first, last)), size=10_000)
    finish(crew)
    assert kept == [(0, 6)] and crew.kept == crew.simulated == 7
    assert seen == list(range(7))


@pytest.mark.parametrize("room", [0, 64])
def test_a_lane_that_is_stopped_returns_the_first_runs(monkeypatch, room):
    """Also when it is stopped while it makes room for more rulings."""
    monkeypatch.setattr("sim.experiments.batch.worker.FIRST_GUESS", room)
    monkeypatch.setattr("sim.experiments.batch.worker.SPARE", 1)
    seeds = np.arange(1, 9, dtype=np.uint64)
    whole = LocalWorker(start_of(SIX, crises="both")).live(seeds)
    for most in range(4):
        some = LocalWorker(start_of(SIX, crises="both")).live(seeds, lambda finished, most=most: finished < most)
        runs = len(some.runs)
        assert runs == most or (most, runs) == (0, 1), "the first run is begun without asking"
        assert np.array_equal(some.runs, whole.runs[:runs]) and np.array_equal(some.years, whole.years[:runs])
        assert np.array_equal(some.rulings, whole.rulings[whole.ruling_runs < runs])
