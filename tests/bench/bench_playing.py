"""How smoothly a game plays: `python tests/bench/bench_playing.py`, at 1920x1080 with the window's threads.

It points at each answer of each question, gives the first, and watches every beat for a moment. `ready` is the time from an
answer until the next screen. `--war` plays only the README's invasion, and fails if it misses 30 frames a second. The frames of
a war are also reported by what the screen is doing, with the CPU time of the window's thread, which other programs affect less.
"""

import os
import sys
import tempfile
import time
from collections import defaultdict
from pathlib import Path

os.environ.setdefault("ARTICLE4_HOME", tempfile.mkdtemp())

import numpy as np

from sim.game.session import Game
from sim.gui.app import FRAMES, App
from sim.gui.memory_tuning import freeze_gc
from sim.gui.screens.flow.featured_starts import featured_starts
from sim.gui.screens.flow.routes import game_screen
from sim.gui.settings import Settings

GAMES = [
    *((one.world.id, one.state, one.bookmark) for one in featured_starts()),
    ("real-timeline", "KAZ", "bloody-january"),
    ("kyrgyzstan-campaign", "KGZ", "six-battalions"),
    ("kazakhstan-campaign", "KAZ", "six-months"),
    ("siberia-campaign", "SIB", "six-convoys"),
]
INVASION = """format: 7
extends: real-timeline
start: 2023-03-01
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}
"""


def war_phase(screen):
    """Return what the screen of a war is doing."""
    return "forecast" if not screen.is_at_rest else "days pass" if screen.beat < len(screen.round.beats) else "question"


def measure(world, seat, bookmark, rounds=1000, war=None):
    """Return the milliseconds of each frame, and the seconds until each of the first `rounds` was ready.

    `war` collects the seconds and CPU seconds of the frames that show a war, by `war_phase`.
    """
    app = App((1920, 1080), headless=True, settings=Settings())
    app.waits_for_queries = False
    app.push(screen := game_screen(app, Game.start(world, 1, {seat: "person"}, bookmark=bookmark)))
    freeze_gc()
    frames, waits = [], []

    def show(count):
        for _ in range(count):
            began, used = time.perf_counter(), time.thread_time()
            app.frame([], began)
            frames.append(time.perf_counter() - began)
            if war is not None and app.ui.place_of("war.race.0"):
                war[war_phase(screen)].append((frames[-1], time.thread_time() - used))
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
            if prompt.plans is not None and prompt.partners:  # a unit's moves are forecast once it is selected
                screen.question.select(min(prompt.partners))
                show(5)
                while not screen.is_at_rest:
                    show(1)
            screen.answer(next((tile.id for tile in prompt.pages[0].tiles), "pass"))
    show(30)
    app.close()
    return 1000 * np.array(frames), waits


def report(world, clock, waits):
    print(
        f"{world:15} {len(clock):6} frames  ms: median {np.median(clock):.1f}, 99 % {np.percentile(clock, 99):.0f}, "
        f"worst {clock.max():.0f}, over 50: {(clock > 50).sum()}  ready: median {np.median(waits):.2f}, worst {max(waits):.2f} s"
    )


def report_war(war):
    """Print the frames of each phase, and return whether 95 % of each took no more than a 30th of a second."""
    for phase, frames in war.items():
        clock, cpu = (" / ".join(f"{ms:.0f}" for ms in row) for row in 1000 * np.percentile(frames, (50, 95, 100), axis=0).T)
        print(f"  {phase:13} {len(frames):6} frames  ms, median / 95 % / worst: {clock}, CPU {cpu}")
    return bool(war) and all(np.percentile(frames, 95, axis=0)[0] <= 1 / 30 for frames in war.values())


if __name__ == "__main__":
    (invasion := Path(tempfile.mkdtemp(), "invasion.yaml")).write_text(INVASION, "utf-8")
    for game in (*(() if "--war" in sys.argv else GAMES), (str(invasion), "TJK", "added-crisis")):
        report(Path(game[0]).stem, *measure(*game, war=(war := defaultdict(list))))
        is_smooth = report_war(war)
    sys.exit("--war" in sys.argv and not is_smooth)
