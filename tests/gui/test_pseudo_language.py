"""A language that is added as files alone translates the chronicle, the article, the text seat and the screens."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from gui.pseudo_language import CODE, LETTERS, fill_catalogue

from sim.cli import main
from sim.gui import catalogue_update

ROOT = Path(__file__).parents[2]
WORD = re.compile(r"(?<![\w.:/-])[A-Za-z]*[a-z]{2}[A-Za-z]*(?![\w])")
"""A word in Latin letters. The ids of states and organisations are in capitals."""
KEPT = {"Article", "Space", "Enter", "Esc", "Shift", "Tab", "Ctrl", "Backspace"}
"""The name of the game and the labels of keys."""


@pytest.mark.parametrize("extent", ["short", pytest.param("wide", marks=pytest.mark.release)])
@pytest.mark.extended
def test_no_english_word_is_left(extent, tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_TEXTS", str(tmp_path))
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path / "home"))
    if extent == "short":  # another test checks that the Russian catalogue has every message; extracting them takes seconds
        worlds = ["tutorial"]
        shutil.copy(ROOT / "assets" / "texts" / "ru.po", tmp_path / f"{CODE}.po")
    else:
        worlds = [path.parent.name for path in (ROOT / "scenarios").glob("*/scenario.yaml")]
        (tmp_path / f"{CODE}.po").touch()
        catalogue_update.main()
    fill_catalogue(tmp_path / f"{CODE}.po")
    assert main(["translate", CODE, *worlds, "--inherited", "--built-in"]) == 0
    for path in tmp_path.glob(f"*.{CODE}.po"):
        fill_catalogue(path)

    out = tmp_path / "shown.json"
    command = [sys.executable, "-W", "error::UserWarning", "-m", "gui.pseudo_language", extent, out]
    subprocess.run(command, env=os.environ | {"PYTHONPATH": os.pathsep.join(map(str, (ROOT / "tests", ROOT)))}, check=True)
    shown = json.loads(out.read_text(encoding="utf-8"))
    assert all(set(LETTERS) & {*"".join(lines)} for _, lines in shown) and len(shown) >= 10
    english = {line: place for place, lines in shown for line in lines if {*WORD.findall(line)} - KEPT}
    assert "\n".join(f"{place}: {line}" for line, place in english.items()) == ""
