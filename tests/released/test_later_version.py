"""Every save keeps its past and results in a copy of the program whose rules, fields, goals, cards and scenarios differ."""

import json
import shutil
from pathlib import Path

import pytest
import reading
from changed_copy import changed_copy, run_in_copy

import sim.game.cards.catalog
import sim.game.core.goals
import sim.game.forecasting.crisis_outcomes
import sim.rules.dynamics.opinion
import sim.rules.living_history.meters
import sim.rules.orders.card_actions
import sim.rules.vocab.goals
import sim.rules.world.params.judgement
import sim.rules.world.tables.polity
from sim.game.session import Game
from sim.game.storage import saves
from sim.scenario.models.goals import GENERIC_FILE

pytestmark = pytest.mark.extended

HERE = Path(__file__).parent
ROOT = HERE.parents[1]
RELEASES = sorted(facts.parent.name for facts in HERE.glob("*/facts.json") if json.loads(facts.read_bytes())["saves"])
NEW_FIELD = r'\1        real("weariness", "index", UNIT, "a new field"),\n'
CHANGES = (
    (sim.rules.dynamics.opinion.__file__, r"p\.opinion_pull \* MONTH", r"1.01 * \g<0>"),
    (sim.rules.world.params.judgement.__file__, r'("vote_habit",\s+)0\.5,', r"\g<1>0.55,"),
    (sim.rules.world.tables.polity.__file__, r'( +flag\("present", .*\n)', NEW_FIELD),
    (sim.rules.world.tables.polity.__file__, r'( +flag\("peace", .*\n)', NEW_FIELD),  # this renumbers the later clauses
    (sim.rules.living_history.meters.__file__, r"MIDDLE_RISK = 0\.05", "MIDDLE_RISK = 0.02"),
    (sim.rules.orders.card_actions.__file__, r"(?m)^POINT = ", r"\g<0>1.1 * "),
    (sim.game.core.goals.__file__, r"return 100\.0 \* fsum", "return 10.0 + 80.0 * fsum"),
    (sim.game.forecasting.crisis_outcomes.__file__, r"(?m)^LIVES = \d+", "LIVES = 2"),  # the copy runs uncompiled
    (sim.rules.vocab.goals.__file__, r"(?m)^ROUNDS = \d+", "ROUNDS = 1"),
    (GENERIC_FILE, r"(?m)^(good-standing|no-coffins):", r"\1-renamed:"),
    (GENERIC_FILE, r"(?m)^  theme: home$", r"\g<0>\n  weight: 3"),
    (GENERIC_FILE, r'(?m)^(  condition: ")(.*)"$', r'\1not (\2)"'),
    (GENERIC_FILE, r'title: "', r"\g<0>Now: "),
    (sim.game.cards.catalog.DATA / "home.yaml", r"(?m)^( +days: )60$", r"\g<1>70"),
    (sim.game.cards.catalog.DATA / "home.yaml", r"(?ms)^(loan:.*?^    )borrow:", r"\1owe:"),
    (ROOT / "scenarios/real-timeline/bookmarks.yaml", r"until: 1994-08-31", "until: 1994-09-30"),
    (ROOT / "scenarios/real-timeline/scenario.yaml", r"(span:.*to: )2024-12-31", r"\g<1>2025-12-31"),
)


MOD = """
format: 3
id: calm
title: Calm
extends: tutorial
states:
  VAL:
    objectives:
      calm: {title: Calm, score: "home_meter(VAL) / 100", weight: 2}
      safe: {title: Safe, level: threat, at_most: 45}
"""


@pytest.fixture(scope="module")
def later_version(tmp_path_factory):
    return changed_copy(tmp_path_factory.mktemp("later"), CHANGES)


def check_saves(program, corpus):
    done = run_in_copy(program, "check.py", corpus, "saves", NUMBA_DISABLE_JIT="1")
    assert done.returncode == 0 and "PASS 0 of" not in done.stdout, done.stdout + done.stderr


def test_goals_scores_and_meters_stay_as_they_were(later_version, tmp_path):
    """Two saves of 0.2.0, one of them saved again, and a game of this version whose open goals read the meters."""
    released = json.loads((HERE / "7c13c6b.json").read_bytes())["standings"]
    (tmp_path / "saves").mkdir()
    facts = {}
    for name in ("saves/tutorial.article4", "saves/generic-goals.article4"):
        shutil.copy(HERE / "7c13c6b" / name, tmp_path / name)
        facts[name] = released[name]
    saves.save(saves.load(tmp_path / name), tmp_path / "again.article4")
    facts["again.article4"] = released[name]
    (tmp_path / "calm.yaml").write_text(MOD)
    game = Game.start(str(tmp_path / "calm.yaml"), 1, {"VAL": "person", "COS": "person"})
    game.pass_time(game.day + 40, answers=False)
    game.rewind(game.day - 5)
    game.branch_here()
    saves.save(game, tmp_path / "new.article4")
    facts["new.article4"] = reading.standings(game)
    assert 0 < game.score("VAL") < 100
    (tmp_path / "facts.json").write_text(json.dumps({"saves": {}, "standings": facts}))
    check_saves(later_version, tmp_path)


@pytest.mark.release(but=["0484325"])
@pytest.mark.parametrize("release", RELEASES)
def test_saves_open_with_the_same_past_and_play_on(later_version, release):
    check_saves(later_version, release)
