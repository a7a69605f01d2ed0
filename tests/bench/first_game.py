"""Open the game without a display, begin to play at once, and exit after the first frame. `figures.py compiling` times this."""

import os
import sys

os.environ |= {"SDL_VIDEODRIVER": "dummy", "SDL_AUDIODRIVER": "dummy"}

from sim.cli.options import preload_rules

preload_rules()

from sim.game.session import Game  # noqa: E402
from sim.gui.app import App  # noqa: E402
from sim.gui.screens.flow.loading import Loading, game_screen  # noqa: E402

app = App((1600, 900), headless=True)
loading = Loading(app, lambda: Game.start("real-timeline", 1, {"RUS": "person"}), lambda game: game_screen(app, game))
app.push(loading)
loading.thread.join()
if loading.fault:
    sys.exit(loading.fault)
app.frame([], 0.0)
app.frame([], 0.1)
os._exit(0)  # as the command does, without waiting for forecasts
