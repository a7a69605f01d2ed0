"""`python -m assets.recipe.animation`: record the README's animation of its what-if, `assets/pictures/watch.gif`."""

import tempfile
from pathlib import Path

import pygame
from PIL import Image

from assets.recipe.what_if import write_what_if
from sim.game.core.setup import Setup
from sim.game.watch.history import History
from sim.gui.app import App
from sim.gui.screens.flow.watching import WatchExits, load_history
from sim.gui.screens.watch.beats import APPEAL, FIGHTING
from sim.gui.screens.watch.programme import beats_of
from sim.gui.screens.watch.screen import WatchScreen
from sim.gui.settings import Settings

FILE = Path(__file__).parents[1] / "pictures" / "watch.gif"
SIZE, STEP, FRAME_MS = (960, 540), 0.3, 170
"""The animation's size, the scene's seconds between two of its frames, and the milliseconds for which each is shown."""
FASTER = 4
"""How many times faster the days of fighting pass than the other beats."""
SEED = 7
"""The war that the manual follows: the council sends KSOR, a wave comes, and an ally tires."""


def main() -> None:
    """Record the crisis on which `article4 watch invasion.yaml --seed 7` opens."""
    with tempfile.TemporaryDirectory() as folder:
        record(load_history(Setup(str(write_what_if(Path(folder))), seed=SEED), has_seed=True))


def record(history: History) -> None:
    """Write the animation of the first crisis that a what-if adds, from the appeal to the outcome."""
    act = next(act for act, one in enumerate(history.episodes) if one.serial in history.added)
    app = App((1280, 720), headless=True, settings=Settings())
    app.push(screen := WatchScreen(app, history, WatchExits(app)))
    screen.go_to(act, APPEAL)
    app.settle(8)
    frames, beats = [], beats_of(history, act, app.settings.palette)
    while screen.act == act:
        picture = Image.frombytes("RGB", app.surface.get_size(), pygame.image.tobytes(app.surface, "RGB"))
        frames.append(picture.resize(SIZE, Image.Resampling.LANCZOS))
        for _ in range(FASTER if beats[screen.beat].name == FIGHTING else 1):
            app.settle(1, app.now + STEP)
    app.close()
    samples = frames[:: len(frames) // 8]
    sheet = Image.new("RGB", (SIZE[0], SIZE[1] * len(samples)))
    for index, frame in enumerate(samples):
        sheet.paste(frame, (0, SIZE[1] * index))
    colours = sheet.quantize(255, method=Image.Quantize.MAXCOVERAGE, kmeans=2)  # one palette, so that only changes are stored
    first, *others = (frame.quantize(palette=colours, dither=Image.Dither.NONE) for frame in frames)
    first.save(FILE, save_all=True, append_images=others, duration=FRAME_MS, loop=0, optimize=True)
    print(f"{FILE.name} {FILE.stat().st_size / 1e6:.2f} MB")


if __name__ == "__main__":
    main()
