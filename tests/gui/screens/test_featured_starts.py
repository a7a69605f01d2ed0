"""The start screen leads with the featured starts, without loading them, and each is one click from its briefing."""

import pytest
from gui.stage import Stage

from sim.gui.kit.painter import CUT
from sim.gui.place_names import localised_name
from sim.gui.screens.flow import scenario_loader, start_page
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.featured_starts import featured_starts
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.settings import StartRecord, won_on

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def cut_texts(stage: Stage) -> list[str]:
    return [note.text for note in stage.ui.notes if note.state == CUT]


def test_play_opens_the_first_briefing_and_then_its_game():
    stage = Stage(OpeningScreen, size=(1280, 720))
    assert stage.app.top.worlds.thread is None and stage.note("opening.start.armenia-2021").state == "on"
    stage.click("opening.play.real-timeline")
    assert isinstance(stage.app.top, Briefing) and stage.has("3 appeals")
    assert "On record, only Kazakhstan got CSTO troops" in " ".join(stage.ui.texts())
    briefing = stage.app.top
    briefing.thread.join()
    stage.step()
    assert stage.app.top is briefing, "the game waits for the reader"
    stage.key("return")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    game = stage.app.top.game
    assert (game.seats.people, game.setup.bookmark) == (("ARM",), "one-brigade")
    assert (briefing.start.mark, briefing.start.crisis) == (game.scenario.bookmarks["one-brigade"], game.scenario.calendar.crisis)
    stage.app.close()


@pytest.mark.parametrize("language", ["en", "ru"])
def test_no_text_is_cut(monkeypatch, language):
    monkeypatch.setattr(Loading, "_work", lambda _: None)
    stage = Stage(OpeningScreen, size=(1280, 720), language=language)
    assert not cut_texts(stage)
    for start in featured_starts():
        stage.click(f"opening.start.{start.world.id}")
        assert not cut_texts(stage)
        stage.click(f"opening.play.{start.campaign or 'real-timeline'}")
        assert stage.has(localised_name(start.crisis.title)) and not cut_texts(stage)
        assert ("CC BY-SA" in " ".join(stage.ui.texts())) == (start.campaign == "siberia")
        stage.key("escape")


def test_free_play_stays_within_reach_of_a_damaged_start(monkeypatch):
    def damaged():
        raise ValueError("calendar.yaml is damaged")

    monkeypatch.setattr(start_page, "featured_starts", damaged)
    monkeypatch.setattr(scenario_loader.ScenarioList, "load_next", lambda *_: None)
    stage = Stage(OpeningScreen, size=(1280, 720))
    assert stage.has("calendar.yaml is damaged")
    stage.click("opening.free")
    assert stage.has("The Collective Security Treaty")
    stage.click("opening.featured")
    assert stage.has("Other scenarios")


def test_the_start_screen_counts_the_endings_that_a_start_still_has():
    start = featured_starts()[0]
    records = {
        won_on(start.world.id, start.bookmark, start.state): StartRecord(best=61.0, endings=[start.endings[0], "since-removed"])
    }
    assert Stage(OpeningScreen, size=(1280, 720), records=records).has(f"Best score: 61 · Endings: 1 of {len(start.endings)}")
