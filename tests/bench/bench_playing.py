"""How smoothly a game plays: `python tests/bench/bench_playing.py`, at 1920x1080 with the window's threads.

It points at each answer of each question, gives the first, and watches every beat for a moment. `ready` is the time from an
answer until the next screen.
"""

import os
import tempfile
import time

os.environ.setdefault("ARTICLE4_HOME", tempfile.mkdtemp())

import numpy as np

from sim.game.session import Game
from sim.gui.app import FRAMES, App
from sim.gui.memory_tuning import freeze_gc
from sim.gui.screens.flow.featured_starts import featured_starts
from sim.gui.screens.flow.routes import game_screen
from sim.gui.settings import Settings

GAMES = [*((one.world.id, one.state, one.bookmark) for one in featured_starts()), ("real-timeline", "KAZ", "bloody-january")]


def measure(world, seat, bookmark, rounds=1000):
    """Return the milliseconds of each frame, and the seconds until each of the first `rounds` was ready."""
    app = App((1920, 1080), headless=True, settings=Settings())
    app.waits_for_queries = False
    app.push(screen := game_screen(app, Game.start(world, 1, {seat: "person"}, bookmark=bookmark)))
    freeze_gc()
    frames, waits = [], []

    def show(count):
        for _ in range(count):
            began = time.perf_counter()
            app.frame([], began)
            frames.append(time.perf_counter() - began)
            time.sleep(max(0.0, 1 / FRAMES - frames[-1]))

    while app.top is screen and len(waits) < rounds:
        asked = time.perf_counter()
        while screen.round is None:
            show(1)
        waits.append(time.perf_counter() - asked)
        while screen.beat < len(screen.round.beats):
            beat = screen.beat
            show(20 if screen.round.beats[beat].stage.war is None else 3 * FRAMES)
            screen.beat = max(screen.beat, beat + 1)  # days of fighting may have passed by themselves
        show(5)
        if (prompt := screen.round.prompt) is not None:
            for tile in prompt.pages[0].tiles[:4]:
                app.ui.focus, app.ui.focus_shown = f"play.answer.{tile.id}", True
                show(5)
            screen.answer(next((tile.id for tile in prompt.pages[0].tiles), "pass"))
    show(30)
    app.close()
    return 1000 * np.array(frames), waits


def report(world, clock, waits):
    print(
        f"{world:15} {len(clock):6} frames  ms: median {np.median(clock):.1f}, 99 % {np.percentile(clock, 99):.0f}, "
        f"worst {clock.max():.0f}, over 50: {(clock > 50).sum()}  ready: median {np.median(waits):.2f}, worst {max(waits):.2f} s"
    )


if __name__ == "__main__":
    for game in GAMES:
        report(game[0], *measure(*game))
