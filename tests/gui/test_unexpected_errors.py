"""The window after a failed simulation, after an unexpected error, and at sizes that no layout fits."""

from datetime import date
from pathlib import Path

import pygame
import pytest
from gui.scene import seated
from gui.stage import Stage, presses

from sim.cli import main
from sim.game.battles.war_plans import WarPlans
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.turns.questions import PLAN, Turn
from sim.game.turns.table import Table
from sim.gui import recovery
from sim.gui.background import start_background_thread
from sim.gui.save_slots import autosaved, list_saves, save_folder
from sim.gui.scaling import LEAST_LAYOUT
from sim.gui.screens.flow import game_screen, routes
from sim.gui.screens.flow.error_screens import ErrorScreen, FailureScreen
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.playing import play_screen
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.screenshot import CARDS, PLACES, ScreenshotRequest, render_screen

pytestmark = pytest.mark.extended

TESTS = Path(__file__).parents[1]
WITHDRAWAL = TESTS / "game" / "turns" / "withdrawal-0.2.0.article4"
SIZE = (1000, 620)
TINY = [(80, 600), (900, 80), (1, 1)]


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def stage_with(game, size=SIZE) -> Stage:
    return Stage(lambda app: GameScreen(app, game), size=size, reduced_motion=True)


def fail(*ignored):
    raise KeyError("seeded bug")


def run_until_reported(stage: Stage, monkeypatch) -> None:
    """Run the app's own loop until the error screen has been drawn, and leave that screen open."""

    def stop(ui):
        stage.app.running = not isinstance(stage.app.top, ErrorScreen)

    with monkeypatch.context() as patch:
        patch.setattr(stage.app, "above", [stop])
        patch.setattr(stage.app, "close", lambda: None)
        stage.app.run(ErrorScreen)
    stage.app.running = True
    stage.step(count=2)


def begin() -> Game:
    return Game.start("tutorial", 18, {"VAL": "person"}, bookmark="first-quarter")


def shown_text(stage: Stage) -> str:
    return "".join(stage.ui.texts()).replace(" ", "")


def test_a_failed_simulation_shows_its_cause_instead_of_an_ending_and_can_be_rewound(tmp_path, monkeypatch):
    monkeypatch.setattr("sim.game.core.setup.TRIAL_SEEDS", ())  # as when a player's moves cause the overflow
    game = Table.start(str(TESTS / "end_to_end" / "promises" / "overflowing.yaml"), "VAL", "first-quarter").game
    game.pass_time(game.last_day + 1, answers=False)
    stage, _ = seated(game)
    settings = stage.app.settings.model_dump()
    stage.step(count=3)
    stage.step(presses(pygame.K_RETURN))  # meant for the game
    assert isinstance(stage.app.top, FailureScreen) and stage.app.settings.model_dump() == settings
    assert stage.has("Too many crises were open at once.") and stage.has("Raise capacity.crises in the scenario above 4")
    save = saves.save(game, tmp_path / "failed.article4")
    stage.click("failure.rewind")
    assert isinstance(stage.app.top, PlayScreen) and (game.today, game.failure) == (date(2000, 12, 1), None)
    stage.app.home(routes.game_screen(stage.app, saves.load(save), is_loaded=True))
    stage.step(count=3)
    stage.click("failure.menu")
    assert isinstance(stage.app.top, OpeningScreen)
    stage.app.close()


def test_an_error_in_a_frame_saves_the_game_beside_the_autosave_and_play_goes_on_from_it(tmp_path, monkeypatch, capsys):
    game = begin()
    assert autosaved(game) == ""
    autosave = list_saves()[0].path
    before = autosave.read_bytes()
    game.pass_time(game.day + 2, answers=False)
    stage = stage_with(game)
    with monkeypatch.context() as patch:
        patch.setattr(game_screen, "draw_dialogs", fail)
        run_until_reported(stage, monkeypatch)
    save, report = save_folder() / "recovery 1.article4", tmp_path / "last-error.txt"
    assert saves.load(save).digest() == game.digest() and autosave.read_bytes() == before
    assert all(str(part).replace(" ", "") in shown_text(stage) for part in (save, report, "seeded bug"))
    assert "in fail" in report.read_text("utf-8") and f"The game is saved as {save}" in capsys.readouterr().err
    stage.click("error.continue")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen), seconds=120)
    assert stage.app.top.game.today == game.today
    stage.app.close()


def test_a_save_that_would_not_open_is_not_kept(monkeypatch):
    stage = stage_with(begin())
    monkeypatch.setattr(game_screen, "draw_dialogs", fail)
    monkeypatch.setattr(recovery.saves, "restore", fail)
    run_until_reported(stage, monkeypatch)
    assert list_saves() == [] and stage.has("could not be saved") and stage.ui.place_of("error.continue") is None
    stage.click("error.quit")
    assert not stage.app.running
    stage.app.close()


def test_an_error_in_a_thread_is_reported_instead_of_being_waited_for(monkeypatch):
    stage = stage_with(begin())
    monkeypatch.setattr(game_screen, "draw_dialogs", lambda *_: start_background_thread(fail, "failing").join())
    run_until_reported(stage, monkeypatch)
    assert stage.has("seeded bug") and len(list_saves()) == 1
    stage.app.close()


def test_an_error_in_the_evaluation_of_a_fight_is_not_waited_for(monkeypatch):
    stage = Stage(size=SIZE)
    stage.app.waits_for_queries = False
    stage.app.push(screen := play_screen(stage.app, saves.load(WITHDRAWAL)))
    monkeypatch.setattr(WarPlans, "outlook", fail)
    screen.view.present(Turn("NIC", PLAN, 22))
    with pytest.raises(KeyError, match="seeded bug"):
        stage.until(lambda: screen.is_at_rest, 60)
    stage.app.close()


def test_an_ally_that_has_withdrawn_is_not_shown_the_fight():
    stage = stage_with(saves.load(WITHDRAWAL), (1000, 2000))
    view = stage.app.top.view
    for seat, is_asked in (("NIC", True), ("CUB", False)):
        view.take_seat(seat)
        view.open("actions", "forces")
        stage.step(count=2)
        assert (stage.ui.place_of("actions.forces.fight.22") is not None) == is_asked
        view.present(turn := Turn(seat, PLAN, 22))
        assert (turn in view.schedule.waiting()) == is_asked
    stage.app.close()


def test_the_same_order_for_two_units_has_two_buttons():
    stage = stage_with(saves.load(WITHDRAWAL), (1000, 4000))
    view = stage.app.top.view
    view.take_seat("NIC")
    actions = view.seen.council.actions()
    guards = [action for action in actions if action.order.option == "guard"]
    view.open("actions", "forces.units")
    stage.step(count=2)
    assert len({target.id for target in stage.ui.targets if ".command.guard." in target.id}) == len(guards) > 1
    stage.app.close()


def test_an_error_that_cannot_be_shown_is_raised_after_saving(monkeypatch):
    stage = stage_with(begin())
    stage.app.above.append(fail)
    with pytest.raises(KeyError, match="seeded bug"):
        stage.app.run(ErrorScreen)
    assert len(list_saves()) == 1


def test_a_window_of_any_size_shows_a_part_of_a_layout_that_fits():
    stage = stage_with(begin(), TINY[0])
    for size in (*TINY, SIZE):
        pygame.display.set_mode(size)
        stage.app.resized()
        for panel in ("state", "council", "ledger", ""):
            stage.app.top.view.open(panel, "VAL" if panel == "state" else None)
            stage.step(count=2)
        assert stage.ui.screen.w >= LEAST_LAYOUT[0] - 1 and stage.ui.screen.h >= LEAST_LAYOUT[1] - 1
        shown = stage.ui.surface.subsurface(stage.app.surface.get_rect())
        assert pygame.image.tobytes(stage.app.surface, "RGB") == pygame.image.tobytes(shown, "RGB")
    stage.app.close()


@pytest.mark.release
@pytest.mark.parametrize("panel", [*PLACES, *CARDS])
@pytest.mark.parametrize("size", [(80, 1400), (2600, 80), (1, 1)], ids=str)
def test_every_screen_can_be_drawn_at_any_size(panel, size):
    day = "2022-01-06" if panel == "operations" or panel not in CARDS else None
    name = f"{panel}:bloody-january" if panel in CARDS else panel
    scenario, name = ("kazakhstan-2021", panel) if panel == "calendar" else ("real-timeline", name)
    app = render_screen(ScreenshotRequest(scenario, 7, day, "KAZ", name, size))
    assert app.surface.get_size() == size and app.ui.texts()
    app.close()


@pytest.mark.parametrize("command", [["play"], ["shot", "tutorial", "--text"]])
@pytest.mark.parametrize("size", ["0x600", "800x-1", "99999x99999"])
def test_a_size_that_no_window_can_have_is_refused(command, size, capsys):
    assert main([*command, "--size", size]) == 2 and "1 to 16384 pixels" in capsys.readouterr().err
