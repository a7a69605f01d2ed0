"""The list of saves: read as a person reads it, the latest chosen, and a folder that refuses is told in it."""

import time
from pathlib import Path

import pytest
from gui.games import stage_on
from gui.stage import Stage

from sim.game.session import Game
from sim.gui.save_slots import autosaved, file_name, list_saves, save_game
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.save_dialogs import moment_words

pytestmark = pytest.mark.extended


@pytest.fixture
def stage(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    made = stage_on()
    assert autosaved(made.app.top.view.game) == ""
    made.app.top.view.dialog = ("load", None)
    made.step(count=3)
    yield made
    made.app.close()


@pytest.fixture
def short_game(tmp_path, monkeypatch):
    """A game that is quick to save many times."""
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    made = Stage(lambda app: GameScreen(app, Game.start("tutorial", 1, {"VAL": "person"})), size=(1280, 720))
    assert autosaved(made.app.top.view.game) == ""
    yield made
    made.app.close()


def test_the_latest_save_is_chosen_and_its_days_are_read_as_they_are_said(stage):
    assert stage.has("Autosave") and stage.has("The Collective Security Treaty, 1992 to 2024 · 4 Jan 2022")
    assert not stage.note("load.do").state.startswith("disabled")
    assert moment_words("long ago") == "long ago"


@pytest.mark.skipif(not hasattr(time, "tzset"), reason="this system does not change its clock's zone for a test")
@pytest.mark.parametrize(
    ("zone", "words"),
    [("UTC", "29 Nov 2026, 21:40"), ("Asia/Yerevan", "30 Nov 2026, 01:40"), ("America/New_York", "29 Nov 2026, 16:40")],
)
def test_the_hour_of_a_save_is_that_of_the_clock_on_the_wall(monkeypatch, zone, words):
    with monkeypatch.context() as patch:
        patch.setenv("TZ", zone)
        time.tzset()
        told = moment_words("2026-11-29T21:40:07+00:00")
    time.tzset()
    assert told == words


@pytest.mark.parametrize("title", ["autosave 1", "autosave-1", "Autosave", "quick save 1", "quick", "Quick save"])
def test_a_save_that_a_player_has_named_is_never_in_the_programs_way(short_game, title):
    view = short_game.app.top.view
    assert save_game(view.game, file_name(title), title) == ""
    first = view.game.today
    for _ in range(7):
        view.game.advance(view.game.day + 1, answers=False)
        assert autosaved(view.game) == ""
        view.quick_save()
    view.wait_for_autosave()
    assert [one.day for one in list_saves() if one.title == title and one.path.stem == file_name(title)] == [first]


def test_a_folder_that_refuses_to_delete_is_told_in_the_list(stage, tmp_path, monkeypatch):
    def refuse(self, missing_ok=False):
        raise PermissionError(13, "Permission denied")

    with monkeypatch.context() as patch:
        patch.setattr(Path, "unlink", refuse)
        stage.click("load.delete")
        assert stage.has("Press Delete again to delete it.")
        stage.click("load.delete")
    assert stage.has("It cannot be deleted: Permission denied.")
    assert (tmp_path / "saves" / "autosave 1.article4").exists()
    stage.click("load.delete")
    stage.click("load.delete")
    assert not (tmp_path / "saves" / "autosave 1.article4").exists() and stage.has("There are no saved games yet.")
