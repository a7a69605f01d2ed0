"""`python -m assets.recipe.animation`: record the README's animations of its what-if and of a summit, in `assets/pictures`."""

import os
import tempfile
from pathlib import Path
from unittest.mock import patch

import pygame
from PIL import Image

from assets.recipe.pictures import FOLDER, request_for
from assets.recipe.what_if import write_what_if
from sim.game.core.setup import Setup
from sim.game.watch.history import History
from sim.gui import screenshot
from sim.gui.app import App
from sim.gui.screens.flow.watching import WatchExits, load_history
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.screens.watch.beats import APPEAL, FIGHTING
from sim.gui.screens.watch.programme import beats_of
from sim.gui.screens.watch.screen import WatchScreen
from sim.gui.settings import Settings

SIZE, STEP, FRAME_MS = (960, 540), 0.3, 170
"""The animation's size, the scene's seconds between two of its frames, and the milliseconds for which each is shown."""
FASTER = 4
"""How many times faster the days of fighting pass than the other beats."""
READING = 16
"""The frames for which a screen of the summit stays."""
SEED = 7
"""The war that the manual follows: the council sends KSOR, a wave comes, and an ally tires."""


def main() -> None:
    """Record the crisis on which `article4 watch invasion.yaml --seed 7` opens, and the summit of the manual's picture."""
    with tempfile.TemporaryDirectory() as folder, patch.dict(os.environ, ARTICLE4_HOME=folder):
        record(load_history(Setup(str(write_what_if(Path(folder))), seed=SEED), has_seed=True))
        record_summit(screenshot.render_screen(request_for("summit", Path(folder))))


def frame_of(app: App) -> Image.Image:
    """Return what the window shows, in the size of an animation."""
    picture = Image.frombytes("RGB", app.surface.get_size(), pygame.image.tobytes(app.surface, "RGB"))
    return picture.resize(SIZE, Image.Resampling.LANCZOS)


def record_summit(app: App) -> None:
    """Write the animation of a summit: each proposal in turn, the price of the most opposed one, and its roll call."""
    screen, frames = app.top, []
    assert isinstance(screen, PlayScreen) and screen.summit is not None

    def hold(count: int) -> None:
        for _ in range(count):
            app.settle(1, app.now + STEP)
            frames.append(frame_of(app))

    def give(id: str) -> None:
        screen.answer(id)
        while screen.round is None:
            app.settle()

    question = screen.table.question
    assert question is not None
    offered = [move for chip in screen.summit.offered if chip and (move := question.move(chip.move))]
    offered.sort(key=lambda move: len(move.facts["demands"]))
    for move in offered:
        screen.summit.shown = move.id
        hold(READING)
    give(offered[-1].id)
    hold(READING)
    give("summit:pay_all")
    hold(2 * READING)
    app.close()
    write(frames, FOLDER / "summit.gif")


def record(history: History) -> None:
    """Write the animation of the first crisis that a what-if adds, from the appeal to the outcome."""
    act = next(act for act, one in enumerate(history.episodes) if one.serial in history.added)
    app = App((1280, 720), headless=True, settings=Settings())
    app.push(screen := WatchScreen(app, history, WatchExits(app)))
    screen.go_to(act, APPEAL)
    app.settle(8)
    frames, beats = [], beats_of(history, act, app.settings.palette)
    while screen.act == act:
        frames.append(frame_of(app))
        for _ in range(FASTER if beats[screen.beat].name == FIGHTING else 1):
            app.settle(1, app.now + STEP)
    app.close()
    write(frames, FOLDER / "watch.gif")


def write(frames: list[Image.Image], file: Path) -> None:
    """Write frames as a GIF that repeats."""
    samples = frames[:: len(frames) // 8]
    sheet = Image.new("RGB", (SIZE[0], SIZE[1] * len(samples)))
    for index, frame in enumerate(samples):
        sheet.paste(frame, (0, SIZE[1] * index))
    colours = sheet.quantize(255, method=Image.Quantize.MAXCOVERAGE, kmeans=2)  # one palette, so that only changes are stored
    first, *others = (frame.quantize(palette=colours, dither=Image.Dither.NONE) for frame in frames)
    first.save(file, save_all=True, append_images=others, duration=FRAME_MS, loop=0, optimize=True)
    print(f"{file.name} {file.stat().st_size / 1e6:.2f} MB")


if __name__ == "__main__":
    main()
