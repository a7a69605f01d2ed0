"""Six thousand inputs at random: nothing breaks, and the world can still be played back from its orders.

`MONKEY_INPUTS=20000 MONKEY_SEEDS=5 python -m pytest tests/gui/test_monkey.py` gives each of five seeds as many.
"""

import os
import random

import pygame
import pytest
from gui.stage import Stage

from sim.game.session import Game
from sim.game.storage import saves
from sim.gui.kit.keys import ACTIONS
from sim.gui.screens.flow.routes import game_screen
from sim.rules.orders.order import Order

SEEDS = range(11, 11 + int(os.environ.get("MONKEY_SEEDS", "3")))
INPUTS = int(os.environ.get("MONKEY_INPUTS", "2000"))
"""Per seed: three seeds make six thousand, with one person and with two."""
A_FRAME = 8
"""Inputs that are heard in one frame."""
SPARED = ("quick_load", "full_screen")
"""Actions that leave the game for another one."""


def random_events(chance: random.Random, stage: Stage) -> list[pygame.event.Event]:
    """A click on something that is there, a movement, a wheel, a key that may be held, or a letter."""
    event = random_event(chance, stage)
    if event.type != pygame.KEYDOWN or chance.random() < 0.1:
        return [event]
    return [event, pygame.event.Event(pygame.KEYUP, key=event.key, mod=event.mod)]


def random_event(chance: random.Random, stage: Stage) -> pygame.event.Event:
    """The first event of an input."""
    wide, high = stage.app.surface.get_size()
    roll = chance.random()
    spot = (chance.randrange(wide), chance.randrange(high))
    targets = [
        target for target in stage.ui.targets if target.box.w > 0 and target.id not in ("menu.quit", "menu.leave", "load.do")
    ]
    if targets and roll < 0.65:
        box = chance.choice(targets).box
        spot = (
            int((box.x + box.w * chance.random()) * stage.ui.theme.scale),
            int((box.y + box.h * chance.random()) * stage.ui.theme.scale),
        )
    if roll < 0.3:
        return pygame.event.Event(pygame.MOUSEMOTION, pos=spot, rel=(1, 1), buttons=(0, 0, 0))
    if roll < 0.5:
        return pygame.event.Event(pygame.MOUSEBUTTONDOWN, pos=spot, button=chance.choice((1, 1, 1, 3)))
    if roll < 0.75:
        return pygame.event.Event(pygame.MOUSEBUTTONUP, pos=spot, button=1)
    if roll < 0.8:
        return pygame.event.Event(pygame.MOUSEWHEEL, x=0, y=chance.choice((-3, -1, 1, 3)), precise_y=chance.choice((-1.0, 1.0)))
    if roll < 0.85:
        return pygame.event.Event(pygame.TEXTINPUT, text=chance.choice("aЖ7 %ß"))
    names = [action.key for action in ACTIONS if action.name not in SPARED] + [
        "tab",
        "shift+tab",
        "left",
        "right",
        "up",
        "down",
        "return",
        "escape",
        "backspace",
    ]
    *modifiers, name = chance.choice(names).split("+")
    mod = sum({"ctrl": pygame.KMOD_LCTRL, "shift": pygame.KMOD_LSHIFT, "alt": pygame.KMOD_LALT}[word] for word in modifiers)
    return pygame.event.Event(pygame.KEYDOWN, key=pygame.key.key_code(name), mod=mod, unicode="")


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.extended
def test_inputs_at_random_break_nothing_and_play_back(seed, tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    for way_out in ("home", "replace", "leave"):  # by keyboard it finds every door: those of the game are locked
        monkeypatch.setattr(f"sim.gui.app.App.{way_out}", lambda *ignored: None)
    monkeypatch.setattr("sim.gui.screens.flow.save_dialogs.load_now", lambda *ignored: None)
    chance = random.Random(seed)
    game = Game.start("real-timeline", seed, {"KAZ": "person", "ARM": "person"} if seed % 2 else {"KGZ": "person"})
    stage = Stage(lambda app: game_screen(app, game), size=(1280, 800))
    screen = stage.app.stack[0]
    assert game.give(Order(screen.view.seat, "budget", "do", value=1.0)) is None
    for _ in range(INPUTS // A_FRAME):
        stage.step([event for _ in range(A_FRAME) for event in random_events(chance, stage)], seconds=0.05)
        assert stage.app.stack[0] is screen, "the monkey left the game"
    path = saves.save(screen.view.game, tmp_path / "monkey.article4")
    digest = screen.view.game.digest()
    stage.app.close()
    assert saves.replay(path).digest == digest
