"""How long frames take: `python tests/bench/bench_frames.py [WIDTHxHEIGHT SCALE]` prints a table for 1920x1080 and 3840x2160.

Each row is one way of playing, with everything open: the list of votes, outliner, event log,
timeline, legend, map modes, minimap and a pinned tooltip. The world is the real timeline on 6 January 2022.

at rest     time stands still and the hand lies still; a crisis on the map breathes
lists       the pointer goes from row to row of the outliner and the log, one row a frame
drag        the map is dragged, 4 pixels a frame
wheel       the map is zoomed, one notch a frame
flight      the map flies from one country to another and back
dialog      the menu is open over everything, and the pointer goes over its buttons
speed 3     time passes, 8 days a second: in one frame of seven the world has a new day
speed 5     time passes, 90 days a second: every frame has a new day

A frame is the whole of it: events, simulation of the days that pass, widgets, painting, handing over to the (dummy) window. `ms`
is time on the clock, with the map's worker and the forecast threads at work beside it; `CPU` is what the frame's own thread used,
which a busy machine disturbs less: judge by that. `anew` is the same when everything is drawn and painted anew in every frame.
"""

import itertools
import os
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from datetime import date
from pathlib import Path

os.environ.setdefault("ARTICLE4_HOME", tempfile.mkdtemp())
sys.path.insert(0, str(Path(__file__).parents[2]))
sys.path.insert(0, str(Path(__file__).parents[1]))

import pygame
from gui.games import leave_fights
from gui.stage import Stage

from sim.compiler.sources import rules_digest
from sim.game.session import Game
from sim.gui import screenshot
from sim.gui.memory_tuning import freeze_gc
from sim.gui.screens.flow.game_screen import GameScreen

FRAMES, ANEW = 200, 30
SIZES = (((1920, 1080), 1.0), ((3840, 2160), 2.0))
Way = Callable[[Stage], Iterator[list[pygame.event.Event] | None]]
"""The events of one frame after the other; None for a frame that is not measured."""


def opened(size: tuple[int, int], scale: float) -> Stage:
    """A game with everything open and every forecast lived."""
    game = Game.start("real-timeline", 7, {"KAZ": "person"})
    game.advance(date(2022, 1, 6), answers=False)
    stage = Stage(lambda app: GameScreen(app, game), size=size, scale=scale, pause_on=())
    leave_fights(stage)
    screenshot.open_place(stage.app.top, "votes", "")
    settle(stage)
    stage.point(*stage.ui.place_of("top.cohesion").centre)
    stage.key("left shift")
    freeze_gc()
    rules_digest()
    return stage


def settle(stage: Stage) -> None:
    """Wait for forecasts and map."""
    stage.step(count=5)
    screenshot.settle_forecasts(stage.app, stage.app.top.view)
    ground = stage.app.top.ground
    ground.wait()
    stage.step(count=3)
    ground.waiting = False
    stage.step(count=5)


def motion(stage: Stage, x: float, y: float) -> pygame.event.Event:
    """The pointer comes to a logical point."""
    s = stage.ui.theme.scale
    return pygame.event.Event(pygame.MOUSEMOTION, pos=(int(x * s), int(y * s)), rel=(0, 0), buttons=(0, 0, 0))


def at_rest(stage: Stage) -> Iterator[list[pygame.event.Event]]:
    """Nothing happens."""
    while True:
        yield []


def over_lists(stage: Stage) -> Iterator[list[pygame.event.Event]]:
    """From row to row."""
    rows = [note.id for note in stage.ui.notes if note.id.startswith(("outliner.members.", "log.list."))]
    for row in itertools.cycle(rows):
        box = stage.ui.place_of(row)
        yield [motion(stage, *box.centre)] if box is not None else []


def dragged(stage: Stage) -> Iterator[list[pygame.event.Event]]:
    """To the left and back, over and over."""
    x, y, s = 600.0, 380.0, stage.ui.theme.scale
    yield [motion(stage, x, y)]
    yield [pygame.event.Event(pygame.MOUSEBUTTONDOWN, pos=(int(x * s), int(y * s)), button=1)]
    for place in itertools.count():
        x += 4 if place % 80 < 40 else -4
        yield [motion(stage, x, y)]


def zoomed(stage: Stage) -> Iterator[list[pygame.event.Event]]:
    """Eight notches nearer, eight away."""
    yield [motion(stage, 600.0, 380.0)]
    for place in itertools.count():
        notch = 1.0 if place % 16 < 8 else -1.0
        yield [pygame.event.Event(pygame.MOUSEWHEEL, x=0, y=int(notch), precise_y=notch, flipped=False)]


def flown(stage: Stage) -> Iterator[list[pygame.event.Event]]:
    """To Astana, to Yerevan, and so on."""
    for place in itertools.cycle(((71.4, 51.1), (44.5, 40.2))):
        stage.app.top.ground.map.fly_to(stage.ui, place, 3000.0)
        yield from ([] for _ in range(30))


def passing(speed: int) -> Way:
    """Time passes at a speed; where something stops it, it goes on after a moment that is not measured."""

    def run(stage: Stage) -> Iterator[list[pygame.event.Event] | None]:
        view = stage.app.top.view
        while True:
            if not view.running:
                view.paused, view.speed, view.dialog = False, speed, None
                yield from (None for _ in range(5))
            yield []

    return run


def over_menu(stage: Stage) -> Iterator[list[pygame.event.Event]]:
    """The menu is open."""
    stage.app.top.view.dialog = ("menu", None)
    yield []
    for place in itertools.count():
        yield [motion(stage, 960.0, 330.0 + 7 * (place % 60))]


WAYS: dict[str, Way] = {
    "at rest": at_rest, "lists": over_lists, "drag": dragged, "wheel": zoomed, "flight": flown, "dialog": over_menu,
    "speed 3": passing(3), "speed 5": passing(5),
}  # fmt: skip


def measured(stage: Stage, way: Way, frames: int, anew: bool = False) -> tuple[list[float], list[float]]:
    """Milliseconds of frames on the clock and of their thread, both sorted; `anew`, with everything forgotten before each."""
    wall, own = [], []
    events = way(stage)
    for _ in range(10):
        stage.step(next(events) or [])
    while len(wall) < frames:
        now = next(events)
        if now is None:
            stage.step()
            continue
        if anew:
            stage.ui.layers.forget()
        start, began = time.perf_counter(), time.thread_time()
        stage.frame(now)
        stage.app.hand_over()
        wall.append(1000 * (time.perf_counter() - start))
        own.append(1000 * (time.thread_time() - began))
    released(stage)
    return sorted(wall), sorted(own)


def released(stage: Stage) -> None:
    """Hand and clock at rest again."""
    view = stage.app.top.view
    stage.step([pygame.event.Event(pygame.MOUSEBUTTONUP, pos=(5, 5), button=1)])
    view.paused, view.dialog = True, None
    stage.step(count=5)


def main() -> None:
    """Print the table."""
    given = sys.argv[1:]
    sizes = SIZES
    if given:
        wide, high = given[0].split("x")
        sizes = (((int(wide), int(high)), float(given[1]) if len(given) > 1 else 1.0),)
    print("size       way         ms median    99 %   CPU    99 %    anew")
    for size, scale in sizes:
        stage = opened(size, scale)
        for name, way in WAYS.items():
            wall, own = measured(stage, way, FRAMES)
            _, anew = measured(stage, way, ANEW, anew=True)
            far = int(0.99 * len(wall))
            figures = f"{statistics.median(wall):9.1f} {wall[far]:8.1f} {statistics.median(own):6.1f} {own[far]:6.1f}"
            print(f"{size[0]}x{size[1]:<5d} {name:10s} {figures} {statistics.median(anew):8.1f}", flush=True)
        stage.app.close()


if __name__ == "__main__":
    main()
