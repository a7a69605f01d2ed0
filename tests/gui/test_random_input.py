"""Random keys, clicks and resizes in every scenario, through all screens that they lead to: nothing crashes.

`RANDOM_PLAY_SEED=5 RANDOM_PLAY_FRAMES=2000 python -m pytest --release tests/gui/test_random_input.py` searches further.
"""

import os
import random
import threading

import pygame
import pytest
from gui.stage import Stage
from gui.test_monkey import random_events
from random_play import RandomPlayer, random_table

from sim.game.storage import saves
from sim.game.turns.questions import CARD, DECISION, PLAN, VOTE
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.routes import game_screen
from sim.scenario.reader.discovery import shipped

SEED = int(os.environ.get("RANDOM_PLAY_SEED", "1"))
FRAMES = int(os.environ.get("RANDOM_PLAY_FRAMES", "400"))
ROUNDS = 8
"""Random input seldom gets far in a game, so between its rounds a program plays on to a question of a random kind."""
AWAY = 25
"""The frames after which input that has left the game's screen is brought back."""
SIDES = (1, 80, 320, 530, 600, 800, 1024, 1280, 1920)


def resize(stage: Stage, chance: random.Random) -> None:
    """Give the window a random size, as a window manager would."""
    pygame.display.set_mode((chance.choice(SIDES), chance.choice(SIDES[:-1])))
    stage.app.resized()


def random_input(stage: Stage, chance: random.Random) -> list[pygame.event.Event]:
    """Return a whole click on a control, which separate random events would seldom make, or a few such events."""
    controls = [target for target in stage.ui.targets if target.focusable and target.box.w > 0]
    if not controls or chance.random() < 0.4:
        return [event for _ in range(chance.randint(1, 4)) for event in random_events(chance, stage)]
    spot = tuple(round(length * stage.ui.theme.scale) for length in chance.choice(controls).box.centre)
    stage.frame([pygame.event.Event(pygame.MOUSEMOTION, pos=spot, rel=(1, 1), buttons=(0, 0, 0))])
    stage.frame([pygame.event.Event(pygame.MOUSEBUTTONDOWN, pos=spot, button=1)])
    return [pygame.event.Event(pygame.MOUSEBUTTONUP, pos=spot, button=1)]


@pytest.mark.release
@pytest.mark.filterwarnings("error::pytest.PytestUnhandledThreadExceptionWarning")
@pytest.mark.parametrize("scenario", shipped())
def test_random_input_breaks_no_screen_of_any_scenario(scenario, tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    chance = random.Random(f"{scenario} {SEED} window")
    player, stage = RandomPlayer(random_table(scenario, chance), SEED, tmp_path), Stage(language=chance.choice(("en", "ru")))
    for _ in range(ROUNDS):
        stage.app.settings.nightly_orders = chance.random() < 0.5
        screen, away = game_screen(stage.app, player.table.game), 0
        stage.app.home(screen)
        for _ in range(FRAMES // ROUNDS):
            if chance.random() < 0.03:
                resize(stage, chance)
            stage.step(random_input(stage, chance), seconds=chance.choice((0.02, 0.25, 0.6)))
            away += stage.app.top is not screen and not isinstance(stage.app.top, GameScreen)
            if away > AWAY:
                break
        while stage.app.stack:
            stage.app.pop()
        for thread in threading.enumerate():
            if thread.name == "loading":
                thread.join()
        player.table.refresh()
        player.play(2)
        player.play_until(chance.choice((PLAN, PLAN, VOTE, DECISION, CARD)), 25)
    stage.app.close()
    player.verify()
    assert all(save.fault is None for save in saves.listing(tmp_path / "saves"))
