"""The routes to a game's screens, which navigation comes back to.

Navigation is circular: the main menu opens a game, whose menu leads back to the main menu. A screen imports the screens that
it leads to. Where that would close a cycle, it goes through this module, which looks the target up by name.
"""

import pkgutil
from typing import Protocol

from sim.game.session import Game
from sim.game.turns.saved_schedule import restore_schedule
from sim.gui.app import App, Screen
from sim.gui.view_state import View

MAP_SCREEN = "sim.gui.screens.flow.game_screen:GameScreen"
PLAY_SCREEN = "sim.gui.screens.flow.playing:play_screen"


class RunningGameScreen(Screen, Protocol):
    """The screen of a running game."""

    view: View


def map_screen(app: App, game: Game, is_over_scene: bool = False) -> RunningGameScreen:
    """Create the full map of a game. The caller puts it on the screen stack."""
    screen: RunningGameScreen = pkgutil.resolve_name(MAP_SCREEN)(app, game, is_over_scene=is_over_scene)
    return screen


def game_screen(app: App, game: Game, is_loaded: bool = False) -> RunningGameScreen:
    """Create the council scene for a game with players, or else its map. The caller puts it on the screen stack.

    A game that `is_loaded` opens at the question at which it was saved.
    """
    if not game.seats.people:
        return map_screen(app, game)
    screen: RunningGameScreen = pkgutil.resolve_name(PLAY_SCREEN)(app, game)
    if is_loaded:
        restore_schedule(screen.view.schedule, screen.view.schedule.ask)
    return screen
