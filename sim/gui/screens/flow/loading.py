"""The loading screen, shown while a scenario is built, the simulation is compiled or a save is replayed."""

import math
import traceback
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.save_file import SaveError
from sim.game.watch.history import History
from sim.gui.background import start_background_thread
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box, centred
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button
from sim.gui.map.framing import framing_of
from sim.gui.map.render import scene_of
from sim.gui.memory_tuning import freeze_gc, release_memory
from sim.gui.screens.common.emblem import emblem
from sim.gui.screens.flow.routes import game_screen
from sim.rules.compiler.sources import rules_digest
from sim.rules.engine.compiling import ABOUT_SECONDS, compile_rules, is_compiled
from sim.scenario.errors import ScenarioError
from sim.scenario.record.recorded_decisions import RecordError
from sim.scenario.result_cache import forget

if TYPE_CHECKING:
    from sim.gui.app import App


def compile_progress(seconds: float, ready: float) -> float:
    """Return the progress bar's fill after `seconds` of compiling, with the fraction `ready` done.

    Unchanged functions are ready at once and linking takes time after the last one, so the fill is capped by the typical
    duration: nine tenths after `ABOUT_SECONDS`, and never full before the end.
    """
    return min(1.0 - 0.1 ** (max(0.0, seconds) / ABOUT_SECONDS), 0.1 + 0.9 * ready)


Loaded = TypeVar("Loaded", Game, History)


class Loading(Generic[Loaded]):
    """Creates a game or a history in a background thread, then shows the next screen."""

    def __init__(self, app: "App", make: Callable[[], Loaded], show: Callable[[Loaded], Any]) -> None:
        """Start `make` in the background; `show` builds the next screen."""
        self.app, self.make, self.show = app, make, show
        self.loaded: Loaded | None = None
        self.fault = ""
        self.told = translate("Loading …")
        self.ready = 1.0
        """The reported fraction of the simulation that is compiled."""
        self.share = 0.0
        """The progress bar's fill; 0 unless compiling."""
        self.since = app.now
        self.compiles = False
        self.thread = start_background_thread(self._work, "loading")

    @staticmethod
    def of_save(app: "App", path: Path) -> "Loading[Game]":
        """Load a saved game."""
        return Loading(app, lambda: saves.load(path), lambda game: game_screen(app, game, is_loaded=True))

    def _work(self) -> None:
        """Compile the simulation if needed, then create the game. Errors are shown on the screen."""
        try:
            if not is_compiled():
                self.told = translate("First-time setup: about {n} s …", n=ABOUT_SECONDS)
                self.compiles = True
                compile_rules(self._progress)
                self.compiles = False
            self.told = translate("Loading …")
            game = self.make()
            scene_of(
                framing_of(game.scenario).kind, game.scenario.map.regions
            )  # preload, or the first map would appear seconds late
            if isinstance(game, Game):
                _ = rules_digest(), game.beginning.scenario_text, game.place_names, game.events  # each takes longer than a frame
            self.loaded = game
        except (ScenarioError, RecordError, SaveError, ValueError, OSError) as error:
            self.fault = str(error)
        except Exception as error:
            traceback.print_exc()
            self.fault = translate("Something went wrong: {error}", error=repr(error))

    def _progress(self, done: int, of: int) -> None:
        self.ready = done / max(1, of)

    def close(self) -> None:
        """Discard the game being loaded. The thread finishes on its own."""
        self.show = lambda game: None

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        c = ui.colours
        if self.loaded is not None:
            forget()
            release_memory()
            self.app.replace(self.show(self.loaded))
            freeze_gc()
            return
        box = centred(ui.screen, 560, 240)
        ui.panel(box, 10)
        emblem(ui, box.x + box.w / 2, box.y + 54, 1.6)
        if self.fault:
            ui.paragraph(Box(box.x + 24, box.y + 104, box.w - 48, 90), self.fault, 14, c.bad)
        else:
            ui.text(box.x + box.w / 2, box.y + 108, self.told, 15, c.second, align="middle", most=box.w - 40)
            track = Box(box.x + 40, box.y + 144, box.w - 80, 6)
            ui.fill(track, c.pressed)
            if self.compiles:
                self.share = max(self.share, compile_progress(ui.now - self.since, self.ready))
            if self.share:
                ui.fill((track.x, track.y, track.w * self.share, 6), c.gold)
            else:  # unknown duration: a bouncing segment, which cannot be mistaken for a restarting bar
                place = 0.5 if ui.theme.reduced_motion else 0.5 - 0.5 * math.cos(1.6 * ui.now)
                ui.fill((track.x + 0.75 * track.w * place, track.y, 0.25 * track.w, 6), c.gold)
        if button(
            ui, "loading.back", Box(box.x + box.w / 2 - 80, box.bottom - 56, 160, 38), translate("Back"), "arrow-left"
        ) or ui.take("escape"):
            self.app.pop()
