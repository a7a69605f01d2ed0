"""Every way out of a game saves it, and a game that cannot be saved stays open."""

import signal

import pygame
import pytest
from gui.stage import Stage

from sim.cli import main
from sim.game.session import Game
from sim.game.storage import saves
from sim.gui import app as app_module
from sim.gui.app import App
from sim.gui.save_slots import list_saves
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.utils.stop_signals import NAMES

pytestmark = pytest.mark.extended

SIGNALS = [getattr(signal, name) for name in NAMES if hasattr(signal, name)]


class Blank:
    """A screen that shows nothing."""

    def __init__(self, game=None):
        self.game, self.closings = game, 0

    def draw(self, ui):
        pass

    def close(self):
        self.closings += 1


def begin(seed=1) -> Game:
    return Game.start("tutorial", seed, {"VAL": "person"})


def play(app: App) -> Blank:
    """Open a game with an ending on top of it, play two days, and return the game's screen."""
    screen = Blank(begin())
    app.push(screen)
    app.push(Blank(screen.game))
    screen.game.advance(screen.game.day + 2, answers=False)
    return screen


WAYS_OUT = {
    "home": lambda app: app.home(Blank()),
    "home, then another screen": lambda app: (app.home(Blank()), app.push(Blank())),
    "back": lambda app: (app.pop(), app.pop()),
    "replace": lambda app: (app.pop(), app.replace(Blank())),
    "another game": lambda app: app.push(Blank(begin(2))),
    "closing the window": lambda app: app.frame([pygame.event.Event(pygame.QUIT)], app.now),
}


@pytest.fixture
def stage(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    stage = Stage(Blank(), size=(800, 600))
    yield stage
    stage.app.close()


@pytest.fixture
def obstacle(tmp_path):
    """A file in the place of the folder of saves."""
    (tmp_path / "saves").touch()
    return tmp_path / "saves"


@pytest.fixture
def default_hang_up():
    """Undo `nohup`, under which the tests may run."""
    previous = {number: signal.signal(number, signal.SIG_DFL) for number in SIGNALS if number.name == "SIGHUP"}
    yield
    for number, handler in previous.items():
        signal.signal(number, handler)


def has_left(app: App, screen: Blank) -> bool:
    return app.unsaved is None and (not app.running or (screen.closings == 1 and screen not in app.stack))


@pytest.mark.parametrize("leave", WAYS_OUT.values(), ids=WAYS_OUT)
def test_a_game_is_saved_once_when_it_is_left(stage, leave):
    screen = play(stage.app)
    leave(stage.app)
    assert has_left(stage.app, screen)
    assert [saves.load(save.path).digest() for save in list_saves()] == [screen.game.digest()]


@pytest.mark.parametrize("leave", WAYS_OUT.values(), ids=WAYS_OUT)
@pytest.mark.parametrize("choice", ["retry", "discard"])
def test_a_game_that_cannot_be_saved_is_left_only_by_choice(stage, obstacle, leave, choice):
    screen = play(stage.app)
    leave(stage.app)
    stage.step(count=2)
    stage.click("unsaved.retry")
    assert stage.has("The game was not saved") and stage.app.running and screen.closings == 0
    obstacle.unlink()
    stage.click(f"unsaved.{choice}")
    assert has_left(stage.app, screen) and len(list_saves()) == (choice == "retry")


def test_going_back_to_an_unsaved_game_cancels_the_loading_of_another(stage, obstacle):
    screen, other = play(stage.app), Blank(begin(2))
    stage.app.push(Loading(stage.app, lambda: other.game, lambda _: other))
    stage.until(lambda: stage.has("The game was not saved"), seconds=120)
    stage.key("escape")
    assert stage.app.unsaved is None and stage.app.top.game is screen.game and (screen.closings, other.closings) == (0, 1)


def test_the_start_screen_continues_the_game_that_was_just_left(stage):
    screen = play(stage.app)
    stage.app.home(OpeningScreen(stage.app, world="tutorial"))
    assert stage.app.top.page.last.day == screen.game.today


@pytest.mark.usefixtures("default_hang_up")
@pytest.mark.parametrize("number", SIGNALS)
def test_a_signal_saves_the_game_even_if_it_is_repeated(stage, number):
    screen, handler = play(stage.app), signal.getsignal(number)
    stage.app.above += [lambda ui: signal.raise_signal(number)] * 2
    stage.app.run()
    assert [save.day for save in list_saves()] == [screen.game.today] and signal.getsignal(number) == handler


def test_ctrl_c_rescues_the_game_from_a_frame_that_hangs(stage, monkeypatch):
    monkeypatch.setattr(app_module, "STUCK_SECONDS", -1.0)
    screen = play(stage.app)
    stage.app.above += [lambda ui: signal.raise_signal(signal.SIGINT)] * 2
    with pytest.raises(KeyboardInterrupt):
        stage.app.run(lambda *_: Blank())
    assert [save.day for save in list_saves()] == [screen.game.today]


def test_a_signal_ends_the_command_with_an_error_if_the_game_cannot_be_saved(stage, obstacle, monkeypatch, capsys):
    def play_until_signal(ui):
        play(stage.app)
        signal.raise_signal(signal.SIGTERM)

    monkeypatch.setattr(app_module, "App", lambda *_, **__: stage.app)
    stage.app.above.append(play_until_signal)
    assert main(["play"]) == 1
    assert f"is lost: {obstacle}: Not a folder" in capsys.readouterr().err
