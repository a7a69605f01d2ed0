"""A batch split over jobs and put together again, or simulated elsewhere, gives the same bytes as one batch at home."""

import shutil
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest
from batch_world import SIX, Silent, digests, perform, request_for, start_of

from sim.cli.app import run_command_line
from sim.experiments.batch import remote
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.folder import Folder
from sim.experiments.batch.runner import Batch

pytestmark = pytest.mark.extended

RUNS = 30


def share(number, out, *more):
    """One job of three."""
    return run_command_line(
        ["batch", str(SIX), "--runs", str(RUNS), "--shard", f"{number}/3", "--out", str(out), "--quiet", *more]
    )


@pytest.fixture(scope="module")
def whole(tmp_path_factory):
    """The batch in one piece."""
    folder = tmp_path_factory.mktemp("whole")
    perform(start_of(SIX), folder, RUNS)
    return digests(folder)


@pytest.fixture(scope="module")
def shares(tmp_path_factory):
    """The three shares of three jobs."""
    folder = tmp_path_factory.mktemp("jobs") / "out"
    assert [share(number, folder) for number in (3, 1, 2)] == [0, 0, 0]
    return folder


def test_shares_become_one_batch(shares, whole, tmp_path, capsys):
    assert run_command_line(["merge", str(shares), "--world", str(SIX), "--out", str(tmp_path / "all")]) == 0
    assert digests(tmp_path / "all") == whole
    assert "3 partitions merged" in capsys.readouterr().err


def test_a_missing_share_is_named_and_the_rest_is_kept(shares, whole, tmp_path, capsys):
    here = tmp_path / "out"
    shutil.copytree(shares, here)
    shutil.rmtree(here / "shard-2-of-3")
    assert run_command_line(["merge", str(here), "--world", str(SIX), "--quiet"]) == 1
    assert (
        "runs 11 to 20 of 30 are missing; the finished runs are saved\nrun article4 batch again with --shard 2/3"
        in capsys.readouterr().err
    )
    shutil.rmtree(here / "shard-1-of-3")  # it was taken over before
    assert share(2, here) == 0
    assert run_command_line(["merge", str(here), "--world", str(SIX), "--quiet"]) == 0
    assert {name: found for name, found in digests(here).items() if not name.startswith("shard-")} == whole


def test_a_share_of_another_request_is_refused(shares, tmp_path, capsys):
    here = tmp_path / "out"
    shutil.copytree(shares, here)
    shutil.rmtree(here / "shard-3-of-3")
    assert share(3, here, "--seed", "50") == 0
    assert run_command_line(["merge", str(here), "--world", str(SIX), "--quiet"]) == 1
    assert "shard-3-of-3 holds runs of a different request:\n  --seed: 50 there, 1 now" in capsys.readouterr().err


def test_a_folder_without_shares_and_a_share_that_does_not_exist(tmp_path, capsys):
    assert run_command_line(["merge", str(tmp_path)]) == 1
    assert "holds no partitions of a batch" in capsys.readouterr().err
    for wrong in ("0/3", "4/3", "3", "1/31", "a/b"):
        assert run_command_line(["batch", str(SIX), "--runs", "30", "--shard", wrong, "--out", str(tmp_path)]) == 2
    assert "write 3/16 for the third of sixteen" in " ".join(capsys.readouterr().err.replace("│", " ").split())


@pytest.fixture
def workers():
    """Threads that take calls as a cluster does."""
    with ThreadPoolExecutor(2) as executor:
        yield SimpleNamespace(executor=executor, places=2, losses=(EOFError,), still_there=lambda: None)


def elsewhere(path, workers):
    """A batch whose runs are simulated elsewhere."""
    start = start_of(SIX)
    folder = Folder(path, request_for(start, RUNS))
    folder.open(replace=False)
    try:
        Batch(start, request_for(start, RUNS), folder, Silent(), workers).perform(1, 7)
    finally:
        folder.close()


def test_runs_simulated_elsewhere_are_the_same_bytes(tmp_path, workers, whole):
    elsewhere(tmp_path, workers)
    assert digests(tmp_path) == whole


def test_a_worker_with_another_version_is_refused_by_name(tmp_path, workers, monkeypatch):
    ours = remote.identity()
    monkeypatch.setattr(remote, "identity", lambda: {**ours, "rules": "of yesterday"} if _on_worker() else ours)
    with pytest.raises(BatchError, match=r"the worker with process id \d+ .*: rules of yesterday there.*install the same"):
        elsewhere(tmp_path, workers)


def test_a_piece_that_kills_every_worker_is_one_sentence(tmp_path, workers, monkeypatch):
    def lost(*_):
        raise EOFError("died five times")

    monkeypatch.setattr(remote, "simulate", lost)
    with pytest.raises(BatchError, match=r"too often \(died five times\); finished runs are saved.*ALLOWED_FAILURES"):
        elsewhere(tmp_path, workers)


def _on_worker():
    """Whether this is a thread of the executor."""
    import threading

    return threading.current_thread().name.startswith("ThreadPoolExecutor")
