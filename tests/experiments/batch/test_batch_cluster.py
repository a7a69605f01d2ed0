"""A real Dask scheduler with two workers, one of which is killed in the middle: the same bytes as at home."""

import re
import subprocess
import sys
import threading
import time

import pytest
from batch_world import ROOT, SIX, Silent, digests, perform, request_for, start_of, surroundings

from sim.cli.app import run_command_line
from sim.experiments.batch.cluster import cluster_at
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.folder import Folder
from sim.experiments.batch.runner import Batch

pytestmark = pytest.mark.extended

RUNS = 400


class Part:
    """A scheduler or a worker in a process of its own, on this machine alone."""

    def __init__(self, what, *arguments):
        command = [sys.executable, "-m", f"distributed.cli.dask_{what}", *arguments]
        self.process = subprocess.Popen(command, stderr=subprocess.PIPE, text=True, **surroundings(PYTHONPATH=str(ROOT)))
        self.said = []
        threading.Thread(target=self._listen, daemon=True).start()

    def _listen(self):
        self.said.extend(iter(self.process.stderr.readline, ""))

    def wait_for(self, pattern):
        """What it prints of itself."""
        end = time.monotonic() + 300
        while time.monotonic() < end:
            if match := re.search(pattern, "".join(self.said)):
                return match[1]
            assert self.process.poll() is None, "".join(self.said)
            time.sleep(0.05)
        raise AssertionError("".join(self.said))

    def end(self):
        self.process.kill()
        self.process.wait()


@pytest.fixture(scope="module")
def scheduler():
    part = Part("scheduler", "--host", "127.0.0.1", "--port", "0", "--no-dashboard", "--no-show")
    part.address = part.wait_for(r"Scheduler at:\s+(tcp://\S+)")
    yield part
    part.end()


def worker(address):
    part = Part("worker", address, "--host", "127.0.0.1", "--nthreads", "1", "--no-dashboard", "--no-nanny")
    part.wait_for(r"(Registered to)")
    return part


class Watching(Silent):
    """Kills a worker when a quarter of the runs are there."""

    def __init__(self, victim):
        self.victim = victim

    def progress(self, done, wanted):
        if done >= wanted / 4:
            self.victim.end()


def test_a_worker_killed_in_the_middle_changes_no_byte(scheduler, tmp_path):
    start = start_of(SIX)
    perform(start, tmp_path / "home", RUNS)
    request = request_for(start, RUNS)
    with pytest.raises(BatchError, match="has no worker"), cluster_at(scheduler.address):
        pass
    workers = [worker(scheduler.address), worker(scheduler.address)]
    folder = Folder(tmp_path / "cluster", request)
    folder.open(replace=False)
    try:
        with cluster_at(scheduler.address) as cluster:
            assert cluster.places == 2
            Batch(start, request, folder, Watching(workers[0]), cluster).perform(1, 20)
    finally:
        folder.close()
        for part in workers:
            part.end()
    assert workers[0].process.returncode == -9, "it was there to be killed"
    assert digests(tmp_path / "cluster") == digests(tmp_path / "home")


def test_a_scheduler_that_goes_in_the_middle_is_told_and_what_is_finished_is_kept(scheduler, tmp_path, monkeypatch):
    monkeypatch.setattr("sim.experiments.batch.remote.PATIENCE", 1.0)
    start, part = start_of(SIX), worker(scheduler.address)
    request = request_for(start, 100 * RUNS)
    folder = Folder(tmp_path, request)
    folder.open(replace=False)
    watching = Watching(scheduler)
    watching.progress = lambda done, _: done and scheduler.end()
    try:
        with (
            pytest.raises(BatchError, match="finished runs are saved, run the same command again to resume"),
            cluster_at(scheduler.address) as cluster,
        ):
            Batch(start, request, folder, watching, cluster).perform(1, 20)
    finally:
        folder.close()
        part.end()
    folder.open(replace=False)
    assert folder.done() >= 20
    folder.close()


def test_no_cluster_at_an_address_is_one_clear_message(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr("sim.experiments.batch.cluster.TO_CONNECT", 0.5)
    address = "tcp://127.0.0.1:9"
    assert run_command_line(["batch", str(SIX), "--runs", "5", "--cluster", address, "--out", str(tmp_path / "out")]) == 1
    told = capsys.readouterr().err
    assert f"no cluster answers at {address}" in told and "Traceback" not in told
