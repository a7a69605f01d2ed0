"""The days on which one comes in: those of the world that was named, at once, and no thread of it outlives the program."""

import subprocess
import sys
from pathlib import Path

import pytest
from gui.scene import assert_readable
from gui.stage import Stage

from sim.gui import i18n, screenshot
from sim.gui.screens.flow import main_menu as opening
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.scenario_loader import ScenarioList
from sim.scenario.load import load

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def test_the_days_of_a_world_are_there_although_no_rule_is_compiled(monkeypatch):
    """Whoever has edited a rule would wait for minutes, with nothing on the screen that says so."""

    def compiles(*_):
        raise AssertionError("the opening has rules compiled")

    monkeypatch.setattr("sim.game.core.bookmarks.as_recorded", compiles)
    stage = Stage(lambda app: OpeningScreen(app, world="fourteen-votes"))
    stage.until(lambda: stage.app.top.scenario is not None)
    marks = [*load("fourteen-votes").scenario.bookmarks, "first-day"]
    assert [note.id for note in stage.ui.notes if note.id.startswith("opening.mark.")] == [f"opening.mark.{id}" for id in marks]
    stage.app.close()


def test_the_world_that_was_named_is_loaded_first():
    worlds = ScenarioList("siberia")
    worlds.load_next("siberia")
    worlds.thread.join()
    assert [*worlds.loaded] == ["siberia"] and worlds.ids.count("siberia") == 1


def test_a_world_that_cannot_be_shown_hides_no_other(monkeypatch):
    monkeypatch.setattr("sim.gui.screens.flow.scenario_loader.load", lambda id: {}[id])
    worlds = ScenarioList("mine")
    for id in ("mine", "tutorial"):
        worlds.load_next(id)
        worlds.thread.join()
    assert [*worlds.errors] == ["mine"] and [*worlds.loaded] == ["tutorial"]


def test_the_program_waits_for_what_is_done_beside_the_screen():
    """A thread in machine code while the interpreter is taken down would end the process with an abort."""
    work = (
        "import time; from sim.gui.background import start_background_thread; start_background_thread(lambda: "
        "print(time.sleep(0.5), 'done'), 'work')"
    )
    done = subprocess.run([sys.executable, "-c", work], capture_output=True, text=True, timeout=300)
    assert (done.returncode, done.stdout) == (0, "None done\n"), done.stderr
    for path in Path(opening.__file__).parents[1].rglob("*.py"):
        assert "Thread(" not in path.read_text(encoding="utf-8"), f"{path.name} begins a thread that nobody waits for"


def test_an_author_looks_at_a_card_of_his_own():
    name, card = next((name, card) for name, card in load("fourteen-votes").scenario.cards.items() if card.since)
    shown = screenshot.render_screen(screenshot.ScreenshotRequest("fourteen-votes", panel=f"card:{name}", size=(1280, 720)))
    assert next(iter(card.answers.values())).title["en"] in shown.ui.dump()
    shown.close()


def test_how_the_others_play_is_kept_from_game_to_game():
    stage = Stage(lambda app: OpeningScreen(app, world="fourteen-votes"))
    stage.until(lambda: stage.app.top.scenario is not None)
    stage.click("opening.options")
    stage.click("opening.rivals.keen")
    stage.app.home(OpeningScreen(stage.app, world="fourteen-votes"))
    stage.until(lambda: stage.app.top.scenario is not None)
    stage.click("opening.options")
    assert stage.note("opening.rivals.keen").state == "on"
    stage.app.close()


@pytest.mark.parametrize(("language", "opening_words"), [("en", "Adapted, with changes"), ("ru", "По мотивам")])
@pytest.mark.parametrize("start", ["", "first-day"])
def test_every_start_shows_the_scenarios_credit(start, language, opening_words):
    stage = Stage(lambda app: OpeningScreen(app, start, world="siberia"), language=language)
    try:
        stage.until(lambda: any(opening_words in text for text in stage.ui.texts()))
        shown = " ".join(stage.ui.texts())
        assert "1983: Doomsday" in shown and "Alternative History Wiki" in shown and "CC BY-SA 3.0" in shown
    finally:
        stage.app.close()
        i18n.choose("en")


@pytest.mark.parametrize("language", ["ru", "en"])
def test_the_picker_and_its_briefing_are_readable(monkeypatch, language):
    monkeypatch.setattr("sim.gui.screens.flow.loading.Loading._work", lambda _: None)
    monkeypatch.setattr("sim.gui.screens.flow.scenario_loader.own_folder", lambda create: Path("scenarios"))
    stage = Stage(lambda app: OpeningScreen(app, world="real-timeline"), (1280, 720), language=language)
    stage.until(lambda: stage.app.top.scenario is not None)
    assert_readable(stage)
    stage.click("opening.begin")
    assert_readable(stage)
    stage.app.close()
