"""The route to the game screen, which navigation comes back to.

Navigation is circular: the main menu opens the game screen, whose menu leads back to the main menu. A screen imports the
screens that it leads to. Where that would close a cycle, it goes through this module, which looks the target up by name.
"""

import pkgutil
from typing import Protocol

from sim.game.session import Game
from sim.gui.app import App, Screen
from sim.gui.screens.flow.tutorial import Tutorial
from sim.gui.view_state import View

GAME_SCREEN = "sim.gui.screens.flow.game_screen:GameScreen"
PLAY_SCREEN = "sim.gui.screens.flow.playing:play_screen"


class RunningGameScreen(Screen, Protocol):
    """The screen of a running game."""

    view: View


def play_screen(app: App, game: Game) -> RunningGameScreen:
    """Create the council scene for a game. The caller puts it on the screen stack."""
    screen: RunningGameScreen = pkgutil.resolve_name(PLAY_SCREEN)(app, game)
    return screen


def game_screen(app: App, game: Game, tutorial: Tutorial | None = None) -> RunningGameScreen:
    """Create the screen for a game, with an optional tutorial. The caller puts it on the screen stack."""
    screen: RunningGameScreen = pkgutil.resolve_name(GAME_SCREEN)(app, game, tutorial)
    return screen
