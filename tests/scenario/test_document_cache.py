"""The document cache returns what the parser would, and never a damaged or outdated entry."""

import os
import sys
from collections import OrderedDict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.cli import main
from sim.scenario import result_cache
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.reader import cache as kept
from sim.scenario.reader.document import Places
from sim.scenario.reader.strict_yaml import read as read_anew

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
FILES = sorted(path for path in (ROOT / "scenarios").glob("*/*.yaml") if path.stat().st_size >= kept.WORTH_KEEPING)


@pytest.fixture
def cache(tmp_path, monkeypatch):
    """An empty cache folder and an empty memory; what other tests have read is theirs again afterwards."""
    monkeypatch.setenv("ARTICLE4_CACHE", str(tmp_path / "cache"))
    monkeypatch.setattr(kept, "_memory", OrderedDict())
    monkeypatch.setattr(result_cache, "_memory", OrderedDict())
    return tmp_path / "cache" / "documents"


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.name)
def test_a_kept_file_is_what_the_reader_gives(path, cache):
    anew = read_anew(path)
    assert kept.read(path) == anew
    kept._memory.clear()
    assert len(list(cache.iterdir())) == 1
    again = kept.read(path)
    assert again == anew
    assert list(again.places) == list(anew.places)
    assert kept.read(path) is again


def test_a_file_that_changed_is_read_anew(cache, tmp_path):
    path = tmp_path / "a.yaml"
    path.write_text("a: 1\n" + "# more\n" * 1000, encoding="utf-8")
    assert kept.read(path).data == {"a": 1}
    stamp = path.stat()
    path.write_text("a: 2\n" + "# more\n" * 1000, encoding="utf-8")
    os.utime(path, ns=(stamp.st_atime_ns, stamp.st_mtime_ns))
    assert kept.read(path).data == {"a": 2}


@pytest.mark.parametrize("damage", [b"", b"short", b"\0" * 5000])
def test_a_damaged_kept_file_is_not_used(cache, damage):
    expected = kept.read(FILES[0])
    (stored,) = cache.iterdir()
    whole = stored.read_bytes()
    for content in (damage, whole[:-10], whole[:40] + b"x" + whole[41:]):
        stored.write_bytes(content)
        kept._memory.clear()
        assert kept.read(FILES[0]) == expected


def test_a_file_with_a_fault_is_never_kept(cache, tmp_path):
    path = tmp_path / "a.yaml"
    path.write_text("a: 1\na: 2\n" + "# more\n" * 1000, encoding="utf-8")
    for _ in range(2):
        with pytest.raises(ScenarioError):
            kept.read(path)
    assert not cache.exists() or not list(cache.iterdir())


def test_the_same_bytes_under_another_name_keep_their_own_places(cache, tmp_path):
    for name in ("a.yaml", "b.yaml"):
        (tmp_path / name).write_text("a: 1\n" + "# more\n" * 1000, encoding="utf-8")
        assert kept.read(tmp_path / name).place(("a",)).file == str(tmp_path / name)


def test_old_kept_files_go(cache, tmp_path, monkeypatch):
    monkeypatch.setattr(kept, "KEPT_FILES", 3)
    for number in range(6):
        path = tmp_path / f"{number}.yaml"
        path.write_text(f"a: {number}\n" + "# more\n" * 1000, encoding="utf-8")
        kept.read(path)
    assert len(list(cache.iterdir())) == 3


def test_memory_is_bounded(cache, tmp_path, monkeypatch):
    monkeypatch.setattr(kept, "KEPT_NODES", 10)
    for number in range(9):
        path = tmp_path / f"{number}.yaml"
        path.write_text(f"a: [1, 2, 3, {number}]\n", encoding="utf-8")
        kept.read(path)
    assert sum(len(one.places) for one in kept._memory.values()) <= 10


def test_overrides_and_merging_leave_kept_documents_alone(cache):
    before = build(load("real-timeline")).digest
    load("real-timeline", ["states.KGZ.stability=0.1", "organisations.CSTO.charter.needs=[consent]"])
    assert build(load("real-timeline")).digest == before


def test_threads_may_read_side_by_side(cache, tmp_path, monkeypatch):
    """The page of worlds is filled by a thread while the player begins a game."""
    monkeypatch.setattr(kept, "KEPT_NODES", 20)
    files = [tmp_path / f"{number}.yaml" for number in range(40)]
    for file in files:
        file.write_text("a: 1\nb: 2\n", encoding="utf-8")
    before = sys.getswitchinterval()
    sys.setswitchinterval(1e-6)
    try:
        with ThreadPoolExecutor(4) as threads:
            found = [one.result() for one in [threads.submit(kept.read, file) for file in files * 10]]
    finally:
        sys.setswitchinterval(before)
    assert len(found) == 400


def test_where_a_kept_file_begins_is_known_without_the_places_of_the_rest(cache, tmp_path):
    path = tmp_path / "long.yaml"
    path.write_text("# a comment\n" + "\n".join(f"key-{number}: {number}" for number in range(2000)))
    kept.forget()
    first = kept.read(path)
    kept.forget()
    again = kept.read(path)
    assert isinstance(again.places, Places) and "_made" not in vars(again.places)
    assert again.place(()) == first.place(()) and again.files().keys() == first.files().keys()
    assert "_made" not in vars(again.places) and again.place(("key-7",)) == first.place(("key-7",))


def test_of_a_sound_world_no_included_file_is_unpacked_beyond_what_is_merged(cache):
    kept.forget()
    checked = report("real-timeline")
    included = [document for (name, _), document in kept._memory.items() if name in checked.files and "scenario.yaml" not in name]
    assert checked.findings == () and included
    unpacked = [document.name for document in included if {"data", "lines"} & vars(document).keys()]
    assert unpacked == [document.name for document in included if b"article4: ignore[" in document.content], "with a finding"


def test_check_sees_an_edit_and_repeats_its_findings(cache, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    assert main(["new", "mine"]) == 0
    assert main(["check", "mine"]) == main(["check", "mine"]) == 0
    file = tmp_path / "mine" / "scenario.yaml"
    file.write_text(file.read_text(encoding="utf-8").replace("title:", "titel:", 1), encoding="utf-8")
    capsys.readouterr()
    assert main(["check", "mine"]) == 1
    first = capsys.readouterr().out
    assert main(["check", "mine"]) == 1
    assert "titel" in first and capsys.readouterr().out == first
