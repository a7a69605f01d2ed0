"""The build lock excludes other holders where locks work, and never waits where they do not."""

import errno
import os
import sys
import threading

import pytest

from sim.experiments.batch.lock import Lock, supports_locks
from sim.utils.file_locks import file_build_lock


def start_building(path):
    """Take the lock in another thread, and return an event that is set once it is held."""
    entered = threading.Event()

    def build():
        with file_build_lock(path):
            entered.set()

    threading.Thread(target=build, daemon=True).start()
    return entered


def test_a_second_builder_waits_for_the_first(tmp_path):
    with file_build_lock(tmp_path / "program"):
        entered = start_building(tmp_path / "program")
        assert not entered.wait(0.3)
    assert entered.wait(10)


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no flock")
@pytest.mark.parametrize("number", [errno.ENOSYS, errno.ENOLCK, errno.EOPNOTSUPP, errno.EINVAL, errno.EIO, 524])
def test_a_lock_file_left_by_another_machine_is_ignored_without_flock(number, tmp_path, monkeypatch):
    def refuse(*_):
        raise OSError(number, os.strerror(number))

    left = tmp_path / ".program.lock"
    left.touch()
    monkeypatch.setattr("fcntl.flock", refuse)
    assert not supports_locks(tmp_path)
    assert start_building(tmp_path / "program").wait(10)
    assert [*tmp_path.iterdir()] == [left]
    folder_lock = Lock(tmp_path)
    folder_lock.release()
    assert not folder_lock.is_held
