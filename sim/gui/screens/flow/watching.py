"""The ways into and out of watching: loading a history, its full map, and taking a seat in it."""

import secrets
from dataclasses import replace
from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from sim.game.core.setup import Setup, start_of
from sim.game.watch.history import History
from sim.gui.kit.core import Ui
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.featured_starts import seat_taken, war_warning
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.routes import game_screen, map_screen
from sim.gui.screens.flow.settings_dialog import draw_settings
from sim.gui.screens.watch.screen import WatchScreen

if TYPE_CHECKING:
    from sim.gui.app import App


def load_history(setup: Setup, has_seed: bool) -> History:
    """Simulate a history and find its crises. Without `has_seed`, it is the scenario's own to watch, or else that of seed 1.

    Raises:
        ScenarioError, RecordError: The scenario or its record is invalid.
        ValueError: The seed is out of range, or the run fails.
    """
    if not has_seed:
        own = start_of(setup.scenario, setup.overrides, setup.crises, setup.uncertain).scenario.watch
        setup = replace(setup, seed=1 if own is None else own.seed)
    history = History(setup)
    _ = history.episodes, history.record, history.leaders_on(history.first_day)  # each takes longer than a frame
    return history


def watching(app: "App", setup: Setup, has_seed: bool = True, since: date | None = date.min) -> Loading[History]:
    """Return the screen that loads a history, as `load_history` does, and then shows it.

    It opens on the first crisis from `since` on, or else on the first that the scenario adds to its parent's.
    None stands for the day on which a variant diverges.
    """

    def show(history: History) -> WatchScreen:
        screen = WatchScreen(app, history, WatchExits(app))
        first = since or history.scenario.diverges or date.min
        if past := sum(episode.day < first.toordinal() for episode in history.episodes):
            screen.go_to(past)
        elif history.added and first == date.min:
            screen.go_to(next(act for act, episode in enumerate(history.episodes) if episode.serial in history.added))
        return screen

    return Loading(app, partial(load_history, setup, has_seed), show)


class WatchExits:
    """Opens the screens to which a `WatchScreen` leads."""

    def __init__(self, app: "App") -> None:
        self.app = app

    def open_map(self, history: History, day: int) -> None:
        """Show the full map on a day."""
        self.app.push(Loading(self.app, partial(history.game_on, day), partial(map_screen, self.app, is_over_scene=True)))

    def take_seat(self, history: History, day: int, state: str) -> None:
        """Let the spectator play a state from a day on. If the script has wars for that state, a briefing says so first."""
        make, first = partial(history.game_on, day, state), date.fromordinal(day)
        if warning := war_warning(history.scenario, state, first, date.fromordinal(history.last_day)):
            self.app.push(Briefing(self.app, seat_taken(history.scenario, state, first)._replace(warning=warning), make))
        else:
            self.app.push(Loading(self.app, make, partial(game_screen, self.app)))

    def watch_another(self, history: History) -> None:
        """Show the same scenario with a random seed."""
        self.app.replace(watching(self.app, replace(history.setup, seed=secrets.randbelow(10**6))))

    def watch_variant(self, scenario: str) -> None:
        """Show a variant's own history, from the day on which it diverges."""
        self.app.push(watching(self.app, Setup(scenario), has_seed=False, since=None))

    def open_settings(self, ui: Ui) -> bool:
        """Draw the settings, and return whether they were closed."""
        return draw_settings(ui, self.app)

    def leave(self) -> None:
        """Return to the screen below."""
        self.app.pop()
