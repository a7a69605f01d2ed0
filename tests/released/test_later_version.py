"""Every save opens with the same past in a copy of the program whose rules, fields, cards and scenarios have changed."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

import sim.dynamics.opinion
import sim.game.cards.catalog
import sim.living.meters
import sim.world.params.judgement
import sim.world.tables.polity

HERE = Path(__file__).parent
ROOT = HERE.parents[1]
RELEASES = sorted(facts.parent.name for facts in HERE.glob("*/facts.json") if json.loads(facts.read_bytes())["saves"])
NEW_FIELD = r'\1        real("weariness", "index", UNIT, "a new field"),\n'
CHANGES = (
    (sim.dynamics.opinion.__file__, r"p\.opinion_pull \* MONTH", r"1.01 * \g<0>"),
    (sim.world.params.judgement.__file__, r'("vote_habit",\s+)0\.5,', r"\g<1>0.55,"),
    (sim.world.tables.polity.__file__, r'( +flag\("present", .*\n)', NEW_FIELD),
    (sim.world.tables.polity.__file__, r'( +flag\("peace", .*\n)', NEW_FIELD),  # this renumbers the later clauses
    (sim.living.meters.__file__, r"MIDDLE_RISK = 0\.05", "MIDDLE_RISK = 0.06"),
    (sim.game.cards.catalog.DATA / "home.yaml", r"(?m)^( +days: )60$", r"\g<1>70"),
    (sim.game.cards.catalog.DATA / "home.yaml", r"(?ms)^(loan:.*?^    )borrow:", r"\1owe:"),
    (ROOT / "scenarios/real-timeline/bookmarks.yaml", r"until: 1994-08-31", "until: 1994-09-30"),
    (ROOT / "scenarios/real-timeline/scenario.yaml", r"(span:.*to: )2024-12-31", r"\g<1>2025-12-31"),
)


@pytest.fixture(scope="module")
def later_version(tmp_path_factory):
    root = tmp_path_factory.mktemp("later")
    for part in ("sim", "scenarios", "assets"):
        shutil.copytree(ROOT / part, root / part, ignore=shutil.ignore_patterns("pictures", "recipe", "map", "scenes", "fonts"))
    for file, old, new in CHANGES:
        path = root / Path(file).relative_to(ROOT)
        text, count = re.subn(old, new, path.read_text(encoding="utf-8"))
        assert count, f"{old} is no longer in {path.name}"
        path.write_text(text, encoding="utf-8")
    return root


@pytest.mark.slow
@pytest.mark.parametrize("release", RELEASES)
def test_saves_open_with_the_same_past_and_play_on(later_version, release):
    environment = os.environ | {"PYTHONPATH": str(later_version), "NUMBA_DISABLE_JIT": "1", "PYTHONUTF8": "1"}
    command = [sys.executable, str(HERE / "check.py"), release, "saves"]
    done = subprocess.run(command, capture_output=True, encoding="utf-8", env=environment, cwd=later_version, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
