"""A save of a release opens on a system whose maths library differs in the last bit from the one that wrote it."""

import os
from pathlib import Path

import pytest

from sim.game.storage import saves

OTHER_LIBRARY = """
import math
asin = math.asin
math.asin = lambda x: math.nextafter(asin(x), 0.0)
"""


@pytest.mark.extended
def test_a_game_begun_at_a_bookmark_opens_with_another_maths_library(tmp_path, monkeypatch):
    save = Path(__file__).with_name("e06bd7f") / "saves" / "cards-osh.article4"
    (tmp_path / "sitecustomize.py").write_text(OTHER_LIBRARY, encoding="utf-8")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)  # read by the converter's process
    monkeypatch.setenv("ARTICLE4_CACHE", str(tmp_path / "cache"))
    assert saves.load(save).day == saves.info(save).day.toordinal()
