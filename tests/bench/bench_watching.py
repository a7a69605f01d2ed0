"""How smoothly a history plays: `python tests/bench/bench_watching.py [SCENARIO...]`, at 1920x1080 with the window's threads.

It plays each history at the fast pace in real time, and then presses *Next crisis* through it with a second between presses.
`CPU` is the time of the frame's own thread, and `ready` that from a press until the next crisis stands on its own map.
"""

import os
import sys
import tempfile
import time

os.environ.setdefault("ARTICLE4_HOME", tempfile.mkdtemp())

import numpy as np

from sim.game.core.setup import Setup
from sim.gui.app import FRAMES, App
from sim.gui.map.framing import framing_of
from sim.gui.map.render import scene_of
from sim.gui.memory_tuning import freeze_gc
from sim.gui.screens.flow.watching import WatchExits, load_history
from sim.gui.screens.watch.programme import OPENING
from sim.gui.screens.watch.screen import WatchScreen
from sim.gui.settings import Settings

HASTE = 2.0
"""How much faster than real time the history is played, on top of its fast pace."""


def measure(world):
    history = load_history(Setup(world), has_seed=False)
    scene_of(framing_of(history.scenario).kind, history.scenario.map.regions)
    app = App((1920, 1080), headless=True, settings=Settings())
    app.waits_for_queries = False
    app.push(screen := WatchScreen(app, history, WatchExits(app)))
    freeze_gc()
    screen.speed, frames, waits = 2, [], []

    def frame():
        began, cpu = time.perf_counter(), time.thread_time()
        app.frame([], HASTE * began)
        frames.append((time.perf_counter() - began, time.thread_time() - cpu))
        time.sleep(max(0.0, 1 / FRAMES - frames[-1][0]))

    while screen.act < screen.last_act:
        frame()
    screen.close()
    app.replace(screen := WatchScreen(app, history, WatchExits(app)))
    screen.is_paused = True
    for act in range(OPENING, screen.last_act):
        screen.go_to(act)
        pressed = time.perf_counter()
        while screen.played == 0.0:
            frame()
        waits.append(time.perf_counter() - pressed)
        while time.perf_counter() < pressed + waits[-1] + 1.0:
            frame()
    app.close()
    clock, cpu = 1000 * np.array(frames).T
    print(
        f"{world:15} {len(frames):6} frames  ms: median {np.median(clock):.1f}, 99 % {np.percentile(clock, 99):.0f}, "
        f"worst {clock.max():.0f}, over 50: {(clock > 50).sum()}  CPU: worst {cpu.max():.0f}  ready: worst {max(waits[1:]):.2f} s"
    )


if __name__ == "__main__":
    for name in sys.argv[1:] or ("real-timeline", "siberia", "preserved-ussr", "nato"):
        measure(name)
