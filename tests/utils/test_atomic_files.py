"""File systems that can do less than others: no sync of folders, no locks, a new number for a file at every look.

Whatever the program writes is written there too. What a disk refuses for good, it says.
"""

import errno
import os
import stat
import sys
from pathlib import Path

import pytest

from sim.authoring.upgrade import upgraded, written
from sim.cli import main
from sim.experiments.batch.lock import TRIES, Lock
from sim.game.session import Game
from sim.game.storage import saves
from sim.gui.settings import Settings, load_settings, save_settings
from sim.utils.atomic_files import write_atomically

MINIMAL = Path(__file__).resolve().parents[1] / "worlds" / "minimal.yaml"
posix = pytest.mark.skipif(sys.platform == "win32", reason="folders are synced and files locked otherwise on Windows")


def refusing(number: int, of_folders_only: bool = False):
    """Something that a file system does not offer."""
    real = os.fsync

    def refuse(handle: int, *_: object) -> None:
        if not of_folders_only or stat.S_ISDIR(os.fstat(handle).st_mode):
            raise OSError(number, os.strerror(number))
        real(handle)

    return refuse


SHARES = {
    "folders are not synced": {"os.fsync": refusing(errno.EINVAL, of_folders_only=True)},
    "folders may not be opened": {"os.fsync": refusing(errno.EACCES, of_folders_only=True)},
    "nothing is locked": {"fcntl.flock": refusing(errno.ENOLCK)},
    "locks are unknown": {"fcntl.flock": refusing(errno.ENOSYS)},
}


@pytest.mark.extended
@posix
@pytest.mark.parametrize("share", SHARES)
def test_everything_is_written_on_a_share_that_can_do_less(share, tmp_path, monkeypatch, capsys):
    for name, function in SHARES[share].items():
        monkeypatch.setattr(name, function)
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    game = Game.start("tutorial")
    assert saves.load(saves.save(game, tmp_path / "a.article4")).digest() == game.digest()
    assert save_settings(Settings(palette="red-green")) and load_settings().palette == "red-green"
    draft = tmp_path / "draft.yaml"
    draft.write_text(MINIMAL.read_text(encoding="utf-8"), encoding="utf-8")
    written(upgraded(str(draft))[0])
    assert draft.read_text(encoding="utf-8").count("format: 9\n") == 1
    out = tmp_path / "out"
    assert main(["batch", str(MINIMAL), "--runs", "3", "--out", str(out)]) == 0
    assert (out / "card.json").exists()
    assert ("does not support locks" in capsys.readouterr().err) == ("lock" in share)
    assert not list(tmp_path.rglob("*part"))


@posix
@pytest.mark.parametrize("number", [errno.ENOSPC, errno.EIO, errno.EDQUOT])
def test_a_disk_that_fails_is_told_and_the_old_file_stays(number, tmp_path, monkeypatch):
    path = tmp_path / "file"
    write_atomically(path, b"old")
    monkeypatch.setattr(os, "fsync", refusing(number))
    with pytest.raises(OSError) as refused:
        write_atomically(path, b"new")
    assert (refused.value.errno, refused.value.filename) == (number, str(path))
    assert path.read_bytes() == b"old" and [*tmp_path.iterdir()] == [path]


@posix
def test_a_share_that_numbers_its_files_anew_at_every_look_is_no_endless_loop(tmp_path, monkeypatch):
    looks = []
    monkeypatch.setattr("sim.experiments.batch.lock._is_at", lambda handle, path: looks.append(path))
    lock = Lock(tmp_path / "lock")
    assert len(looks) == TRIES and not lock.is_held
    lock.release()


def test_without_a_home_there_are_the_usual_settings_and_a_word_where_one_saves(monkeypatch):
    for name in ("HOME", "XDG_DATA_HOME", "ARTICLE4_HOME"):
        monkeypatch.delenv(name, raising=False)
    from sim.gui.save_slots import list_saves, place_of
    from sim.gui.save_slots import save_game as saved

    if sys.platform != "linux":
        pytest.skip("other systems know the home of a user who has no HOME")
    assert load_settings() == Settings() and not save_settings(Settings()) and list_saves() == []
    for told in (saved(Game.start("tutorial"), "a", "a"), place_of("a")[1]):
        assert told == "there is no folder for settings and saves: set ARTICLE4_HOME to one"
