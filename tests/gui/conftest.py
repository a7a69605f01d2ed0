"""Every frame that a test of a screen draws is checked by the kit itself: no press may mean two things (`Ui.check`).

Maps are drawn when a test waits for them (`on_demand.py`). And no game looks for garbage when it has been loaded: beside the
worlds of all other tests that takes a second, and what it then leaves out would never be given back.

A player's program keeps what one game needs. Here hundreds begin one after the other, in windows of many sizes: what they have
in common is kept for all of them, the worlds that were read too (a game in a real window lets them go: `test_window.py`).
"""

from functools import cache, lru_cache, partial

from gui.on_demand import OnDemand
from gui.window import display

from sim.gui.kit import scenes
from sim.gui.kit.cache import SurfaceCache, shared_surface_caches
from sim.gui.kit.core import Ui
from sim.gui.kit.portrait_drawing import render_bust
from sim.gui.map import render, view
from sim.gui.screens.flow import game_timeline, loading
from sim.gui.screens.scene import table
from sim.gui.screens.watch import programme

Ui.strict = True
game_timeline.Worker = view.Worker = OnDemand
loading.freeze_gc = loading.forget = loading.release_memory = lambda: None

shared_surface_caches()[0].usual = 64 << 20
render.scene_of = loading.scene_of = lru_cache(maxsize=8)(render.scene_of.__wrapped__)
scenes.picture = cache(scenes.picture)
view.coarse_picture = lru_cache(maxsize=24)(view.coarse_picture)
busts = SurfaceCache(32 << 20)
table.render_bust = lambda *arguments: busts.get(repr(arguments), partial(render_bust, *arguments))

# The share is only drawn here. `game/watch/test_history.py` checks it, on as many histories.
programme.others_follow_source = partial(programme.others_follow_source, count=30)

__all__ = ["display"]
