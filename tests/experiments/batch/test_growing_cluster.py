"""A real Dask cluster on loopback, whose workers join after the work has begun."""

import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from batch_world import MINIMAL, digests
from distributed import LocalCluster

from sim.cli.app import run_command_line

pytestmark = pytest.mark.extended

WORKERS = 4
LOOPBACK = {"host": "127.0.0.1", "protocol": "tcp", "dashboard_address": "127.0.0.1:0", "worker_dashboard_address": "127.0.0.1:0"}


class GatedThreads(ThreadPoolExecutor):
    """The workers' threads. No task runs until one has arrived on every worker, or a minute has passed."""

    def __init__(self):
        super().__init__(WORKERS)
        self.begun, self.all_busy, self.opened, self.arrivals = threading.Event(), threading.Event(), threading.Event(), []

    def submit(self, task, /, *arguments, **keywords):
        def gated():
            self.begun.set()
            self.arrivals.append(task)
            if len(self.arrivals) >= WORKERS and not self.opened.is_set():
                self.all_busy.set()
                self.opened.set()
            self.opened.wait(60)
            self.opened.set()
            return task(*arguments, **keywords)

        return super().submit(gated)


@pytest.mark.parametrize("experiment", ["batch --runs 12 --chunk 1", "sweep --vary vote_habit --points 12 --runs 1"])
def test_workers_that_join_late_are_used_and_change_no_byte(experiment, tmp_path, monkeypatch):
    monkeypatch.setattr("sim.experiments.sweep.runner.PIECE", 1)
    command, threads = [*experiment.split(), str(MINIMAL), "--quiet", "--out"], GatedThreads()
    assert run_command_line([*command, str(tmp_path / "home"), "--jobs", "1"]) == 0
    workers = {"n_workers": 1, "threads_per_worker": 1, "processes": False, "executor": threads, "memory_limit": 0}
    with LocalCluster(**LOOPBACK, **workers, silence_logs=50) as cluster:
        threading.Thread(target=lambda: threads.begun.wait(60) and cluster.scale(WORKERS), daemon=True).start()
        assert run_command_line([*command, str(tmp_path / "cluster"), "--cluster", cluster.scheduler_address]) == 0
    assert threads.all_busy.is_set()
    assert digests(tmp_path / "cluster")["runs.parquet"] == digests(tmp_path / "home")["runs.parquet"]
