"""The worker that draws the map: the newest wish counts, a fault is handed over, and what nobody wants any more is given up."""

import subprocess
import sys
import threading

import pytest

from sim.gui.background import between_frames
from sim.gui.map.worker import Worker, raise_if_cancelled


@pytest.fixture
def worker():
    made = Worker("test")
    yield made
    made.close()


def test_what_is_wanted_meanwhile_replaces_what_waits(worker):
    begun, go_on, done = threading.Event(), threading.Event(), []

    def first():
        begun.set()
        assert go_on.wait(600)
        return "first"

    worker.want(first)
    assert begun.wait(600) and not worker.idle and worker.take() is None
    worker.want(lambda: done.append("second"))
    worker.want(lambda: "third")
    go_on.set()
    assert worker.finish() == "third" and done == []
    assert worker.idle and worker.take() is None


def test_what_nobody_wants_any_more_is_given_up(worker):
    begun = threading.Event()

    def endless():
        begun.set()
        while True:
            raise_if_cancelled()

    worker.want(endless)
    assert begun.wait(600)
    worker.want(lambda: "the next one", instead=True)
    assert worker.finish() == "the next one"
    begun.clear()
    worker.want(endless)
    assert begun.wait(600)
    worker.close()
    assert worker.idle, "a window closes at once"


def test_a_fault_comes_out_where_the_picture_is_taken(worker):
    worker.want(lambda: 1 // 0)
    with pytest.raises(ZeroDivisionError):
        worker.finish()
    worker.want(lambda: "the next one")
    assert worker.finish() == "the next one"


def test_a_closed_worker_leaves_no_thread_and_takes_nothing_more():
    worker, before = Worker("test"), threading.active_count()
    worker.want(lambda: None)
    worker.close()
    worker.want(lambda: pytest.fail("it is closed"))
    assert threading.active_count() == before and worker.idle


def test_what_pygame_loads_late_is_there_before_two_threads_can_ask_for_it():
    """The map and the small map began at the same moment, and the game ended: `surfarray` had no `pixels2d` yet."""
    asked = "import sim.gui.map.worker, pygame, types; assert type(pygame.surfarray) is types.ModuleType"
    assert subprocess.run([sys.executable, "-c", asked], capture_output=True, check=False).returncode == 0


def test_a_job_gives_way_to_a_frame_unless_that_frame_waits_for_it(worker, monkeypatch):
    monkeypatch.setattr("sim.gui.background.LONGEST_PAUSE", 60.0)
    begun = threading.Event()
    between_frames.clear()
    worker.want(lambda: begun.set() or "picture")
    has_begun = begun.wait(0.02)
    assert worker.finish() == "picture" and not has_begun
