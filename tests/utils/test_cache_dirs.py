"""Which folder is trusted with compiled code, and what happens to files that are damaged."""

import os
import stat
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

from sim.cli import main
from sim.scenario import result_cache
from sim.scenario.reader import zip_archive
from sim.utils import cache_dirs

posix = pytest.mark.skipif(not hasattr(os, "getuid"), reason="this system keeps users apart by itself")


@pytest.fixture
def cache(tmp_path, monkeypatch):
    """A cache folder of the test's own."""
    monkeypatch.setenv("ARTICLE4_CACHE", str(tmp_path / "cache"))
    return tmp_path / "cache"


@posix
def test_a_user_without_a_home_is_told_to_name_a_cache(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    for name in ("ARTICLE4_CACHE", "XDG_CACHE_HOME", "HOME"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr("pwd.getpwuid", {}.__getitem__)
    with pytest.raises(OSError, match="set ARTICLE4_CACHE"):
        cache_dirs.usable_folder("forms")
    assert not [*tmp_path.iterdir()]


@pytest.mark.skipif(sys.platform != "linux", reason="elsewhere the platform's own place is taken")
def test_caches_lie_where_a_user_has_them(monkeypatch, tmp_path):
    monkeypatch.delenv("ARTICLE4_CACHE", raising=False)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    assert cache_dirs.cache_home() == tmp_path / "article4"
    monkeypatch.setenv("ARTICLE4_CACHE", str(tmp_path / "mine"))
    assert cache_dirs.cache_home() == tmp_path / "mine"


@posix
def test_what_is_made_is_for_this_user_alone(cache):
    made = cache_dirs.usable_folder("forms")
    assert made == cache / "forms"
    assert stat.S_IMODE(made.stat().st_mode) == 0o700


@pytest.mark.parametrize("command", ["check tutorial", "run tutorial", "batch tutorial --runs 2"])
def test_a_cache_that_cannot_be_written_is_one_message(cache, command):
    cache.write_text("a file where a folder should be")
    done = subprocess.run([sys.executable, "-m", "sim.cli", *command.split()], cwd=cache.parent, capture_output=True, text=True)
    assert done.returncode == 1 and done.stderr.count("set ARTICLE4_CACHE") == 1 and "Traceback" not in done.stderr


@posix
@pytest.mark.parametrize("trap", ["link", "open to all", "somebody else's"])
def test_a_folder_that_somebody_else_prepared_is_not_used(cache, tmp_path, monkeypatch, trap):
    cache.mkdir()
    prepared = tmp_path / "prepared"
    prepared.mkdir()
    if trap == "link":
        (cache / "forms").symlink_to(prepared)
    else:
        (cache / "forms").mkdir()
        (cache / "forms").chmod(0o777 if trap == "open to all" else 0o755)
    if trap == "somebody else's":
        if os.getuid() == 0:
            os.chown(cache / "forms", 12345, 12345)
        else:
            own = os.getuid()
            monkeypatch.setattr(os, "getuid", lambda: own + 1)
    with pytest.raises(OSError, match="set ARTICLE4_CACHE"):
        cache_dirs.usable_folder("forms")


@pytest.mark.parametrize("damage", [lambda whole: whole[:-1], lambda whole: b"", lambda whole: whole[:40] + b"x" + whole[41:]])
def test_a_damaged_file_is_as_good_as_none(tmp_path, damage):
    path = tmp_path / "sealed"
    assert cache_dirs.read_checksummed(path) is None
    assert cache_dirs.write_checksummed(path, b"content" * 9)
    assert cache_dirs.read_checksummed(path) == b"content" * 9
    path.write_bytes(damage(path.read_bytes()))
    assert cache_dirs.read_checksummed(path) is None


@pytest.mark.skipif(sys.platform == "win32" or not Path("/dev/full").exists(), reason="there is no full disk to write to")
def test_a_full_disk_costs_time_only(tmp_path, monkeypatch):
    def write_to_full_disk(path, content):
        with open("/dev/full", "wb", 0) as disk:
            disk.write(content)

    monkeypatch.setattr(Path, "write_bytes", write_to_full_disk)
    assert not cache_dirs.write_checksummed(tmp_path / "sealed", b"content")
    assert [*tmp_path.iterdir()] == []


def aged_entries(folder, count=5):
    """Write cache entries, the newest first."""
    paths = [folder / (str(age) * 32) for age in range(count)]
    for age, path in enumerate(paths):
        cache_dirs.write_checksummed(path, b"content")
        os.utime(path, (1_000_000 - age, 1_000_000 - age))
    return paths


def test_the_newest_files_are_kept(tmp_path):
    entries = aged_entries(tmp_path)
    for left in (f".{entries[4].name}.lock", f".{entries[4].name}.1234"):
        (tmp_path / left).touch()
        os.utime(tmp_path / left, (1, 1))
    cache_dirs.prune_oldest(tmp_path, 2)
    assert sorted(tmp_path.iterdir()) == entries[:2]


def test_an_old_file_that_is_still_read_is_kept(tmp_path):
    entries = aged_entries(tmp_path)
    assert cache_dirs.read_checksummed(entries[4]) == b"content"
    cache_dirs.prune_oldest(tmp_path, 2)
    assert sorted(tmp_path.iterdir()) == [entries[0], entries[4]]


def test_files_that_the_cache_did_not_write_are_kept(tmp_path):
    entries = aged_entries(tmp_path)
    others = [tmp_path / name for name in ("essay.yaml", ".notes.1", "f" * 32, "f" * 64 + ".yaml")]
    for path in others:
        path.write_text("format: 5")
        os.utime(path, (1, 1))
    cache_dirs.prune_oldest(tmp_path, 2)
    assert {*tmp_path.iterdir()} == {*entries[:2], *others}


def test_only_unchanged_unpacked_scenarios_are_evicted(cache, tmp_path, monkeypatch):
    monkeypatch.setattr(zip_archive, "KEPT", 1)
    own = cache_dirs.usable_folder("worlds") / "mine"
    own.mkdir()
    (own / "scenario.yaml").write_text("format: 5")
    os.utime(own, (1, 1))
    mains = []
    for age, title in enumerate(("edited", "unchanged", "newest"), 2):
        with zipfile.ZipFile(tmp_path / f"{title}.zip", "w") as archive:
            archive.writestr("scenario.yaml", f"title: {title}")
            archive.writestr("parts/states.yaml", "states: {}")
        mains.append(zip_archive.unpacked(tmp_path / f"{title}.zip", register=False))
        if title == "edited":
            mains[-1].write_text("title: my own")
        os.utime(mains[-1].parent, (age, age))
    assert [path.exists() for path in (own, *mains)] == [True, True, False, True]


def test_installed_scenarios_survive_a_check_in_a_folder_that_is_cache_and_home(cache, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(cache))
    monkeypatch.setattr(result_cache, "ON_DISK", 1)
    monkeypatch.setattr(result_cache, "_written", {})  # a process stores only its first few scenarios
    (cache / "scenarios").mkdir(parents=True, mode=0o700)
    essays = [cache / "scenarios" / f"essay-{number}.yaml" for number in range(3)]
    for essay in essays:
        essay.write_text("format: 5\nextends: tutorial\n")
    assert main(["check", "essay-2"]) == 0
    assert sorted((cache / "scenarios").iterdir()) == essays
    assert len([*(cache / result_cache.FOLDER).iterdir()]) == 1
