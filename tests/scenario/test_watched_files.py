"""`--watch` notices every file that a scenario depends on, whether or not the scenario loads."""

import os

import pytest

from sim.cli import main
from sim.scenario.watched_files import WatchedFiles

CHANGES = {
    "a missing include": ({"scenario.yaml": "include: [more.yaml]"}, "more.yaml"),
    "an include with a syntax error": ({"scenario.yaml": "include: [more.yaml]", "more.yaml": "a: ["}, "more.yaml"),
    "a main file with a syntax error": ({"scenario.yaml": "a: ["}, "scenario.yaml"),
    "a missing main file": ({}, "scenario.yaml"),
    "a missing parent": ({"scenario.yaml": "extends: base"}, "base.yaml"),
    "a missing parent folder": ({"scenario.yaml": "extends: [tutorial, base]"}, "base/scenario.yaml"),
    "an include of a parent": ({"scenario.yaml": "extends: base", "base.yaml": "include: [more.yaml]"}, "more.yaml"),
    "borders": ({"scenario.yaml": "map: {borders: lines.geojson}", "lines.geojson": "{}"}, "lines.geojson"),
    "a missing picture of an include": (
        {"scenario.yaml": "include: [more.yaml]", "more.yaml": "bookmarks: {start: {scene: art/a.png}}"},
        "art/a.png",
    ),
    "a flag of a parent": ({"scenario.yaml": "extends: base", "base.yaml": "states: {A: {flag: {picture: a.svg}}}"}, "a.svg"),
    "a cycle": ({"scenario.yaml": "extends: base", "base.yaml": "extends: scenario"}, "base.yaml"),
}


@pytest.mark.parametrize("case", CHANGES)
def test_writing_a_needed_file_is_a_change(tmp_path, case):
    files, written = CHANGES[case]
    for name, text in files.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    watched = WatchedFiles([str(tmp_path)])
    (tmp_path / written).parent.mkdir(exist_ok=True)
    (tmp_path / "unrelated.yaml").touch()
    assert not watched.have_changed()
    (tmp_path / written).write_text("states: {}\n", encoding="utf-8")
    assert watched.have_changed()


def test_a_file_saved_with_its_old_time_is_a_change(tmp_path):
    path = tmp_path / "world.yaml"
    path.write_text("id: a", encoding="utf-8")
    watched, status = WatchedFiles([str(path)]), path.stat()
    path.write_text("id: ab", encoding="utf-8")
    os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))
    assert watched.have_changed()


def test_check_runs_again_when_a_missing_include_appears(tmp_path, monkeypatch, capsys):
    (tmp_path / "scenario.yaml").write_text("format: 2\nid: w\ntitle: W\nextends: tutorial\ninclude: [more.yaml]\n", "utf-8")

    def sleep(_seconds):
        if (tmp_path / "more.yaml").exists():
            raise KeyboardInterrupt
        (tmp_path / "more.yaml").write_text("parameters: {}\n", encoding="utf-8")

    monkeypatch.setattr("sim.cli.commands.check.time.sleep", sleep)
    assert main(["check", str(tmp_path), "--watch"]) == 130
    printed = capsys.readouterr().out
    assert 'there is no file "more.yaml"' in printed and "error" not in printed.splitlines()[-1]
