"""What a newcomer has to be able to read: names in whole, what bars measure, keys of buttons, nothing before its time."""

import pytest
from gui.games import stage_on

from sim.gui.screens.flow.game_shortcuts import OPENINGS

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


@pytest.fixture(scope="module")
def stage():
    made = stage_on("2022-01-06", tooltip_delay=0.0, reduced_motion=True)
    yield made
    made.app.close()


def test_what_opens_from_the_edge_shows_its_key(stage):
    view = stage.app.top.view
    view.leave()
    stage.step(count=3)
    for panel, _, action, _ in OPENINGS:
        stage.point(*stage.ui.place_of(f"open.{panel}").centre)
        assert stage.ui.hint(action) in stage.ui.texts()
        assert not stage.has("underlined words"), "nothing is underlined there"


def test_larger_text_keeps_its_middle():
    stage = stage_on("2022-01-06", text_factor=1.3, reduced_motion=True)
    stage.app.top.view.dialog = ("menu", None)
    stage.step(count=3)

    def box_of(words: str):
        found = [note.box for note in stage.ui.notes if note.kind == "text" and note.text.startswith(words)]
        assert found, words
        return found[-1]

    large = box_of("Handbook")
    middle = large.y + large.h / 2
    stage.app.settings.text_factor = 1.0
    stage.app.apply()
    stage.step(count=3)
    usual = box_of("Handbook")
    assert usual.h < large.h and abs(usual.y + usual.h / 2 - middle) < 1.1
    stage.app.close()


def test_the_log_tells_of_a_crisis_in_words(stage):
    texts = [event.text for event in stage.app.top.view.game.events if event.kind == "crisis opened"]
    assert "Unrest breaks out in Kazakhstan" in texts
    assert not any("0." in text for text in texts)


def test_from_settings_one_comes_back_to_the_menu_they_were_opened_from(stage):
    view = stage.app.top.view
    view.leave()
    view.dialog = ("menu", None)
    stage.step(count=3)
    stage.click("menu.settings")
    assert stage.has("Text size")
    stage.key("escape")
    assert view.dialog == ("menu", None)
    stage.key("escape")
    assert view.dialog is None
