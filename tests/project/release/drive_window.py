"""Watch a history and play the tutorial in a real window on the X display in `DISPLAY`, with xdotool as mouse and keyboard.

    python drive_window.py FOLDER SCALE COMMAND...

COMMAND starts `article4 play` so that it fills the display, whose size is `gui.window.SIZE` times SCALE. The check fails unless
the game draws at SCALE, clicks reach their widgets, and Ctrl+S saves. It leaves three screenshots in FOLDER to look at.
"""

import os
import re
import sys
import time
from itertools import product
from pathlib import Path

from PIL import ImageGrab

sys.path.insert(0, str(Path(__file__).parents[2]))

from gui.window import PATIENCE, Player

LAYOUT_SCALE = 1.0
"""The scale of the council scene in a window of `gui.window.SIZE` points."""


def check_picture(player: Player, file: Path, density: float) -> None:
    """Save a screenshot, and check that the scene fills the window at the screen's scale."""
    scale = float(re.match(r"scale ([\d.]+)", player.screen()).group(1))
    assert abs(scale - LAYOUT_SCALE * density) < 0.01, f"the interface has scale {scale} on a screen of scale {density}"
    time.sleep(2)  # the map is painted in the background
    picture = ImageGrab.grab(xdisplay=player.environment["DISPLAY"])
    picture.save(file)
    width, height = picture.size
    for left, top in product((0, width // 2), (0, height // 2)):
        quarter = picture.crop((left, top, left + width // 2, top + height // 2))
        assert quarter.getcolors(256) is None, f"the quarter of the window at {left}, {top} is blank"


def play_until(player: Player, words: str) -> None:
    """Give the first answer to each question, and skip what is told between them, until the screen says `words`."""
    deadline = time.monotonic() + PATIENCE
    while words not in (said := player.screen()):
        assert time.monotonic() < deadline, f"{words!r} never came up:\n{said[:4000]}"
        player.check_alive()
        if "#play.answer." in said:
            player.key("1")
        elif "#play.on [" in said or "#play.end [" in said:
            player.key("space")
        time.sleep(0.3)


def watch(player: Player, folder: Path, density: float) -> None:
    """Watch the real timeline up to a roll call, and return to the start screen."""
    player.click("opening.watch.real-timeline", until="#watch.next [")
    player.click("watch.skip", until="#watch.usual [")
    player.wait("Roll call, by consensus")
    check_picture(player, folder / "watch.png", density)
    player.click("watch.leave", until="#opening.tutorial [")


def learn(player: Player, folder: Path, density: float) -> None:
    """Play the tutorial to its ending, saving and loading it at the first question."""
    player.click("opening.tutorial", until="#briefing.begin [")
    player.click("briefing.begin", until="#play.menu [")
    play_until(player, "Send your brigade")
    check_picture(player, folder / "appeal.png", density)
    player.key("ctrl+s", until="Saved.")
    assert list((folder / "saves").glob("quick*.article4")), "Ctrl+S wrote no quick save"
    player.key("ctrl+l", until="#load.do [")
    player.click("load.rows.0")
    player.click("load.do")
    play_until(player, "#ending.score.yours [")
    check_picture(player, folder / "ending.png", density)


if __name__ == "__main__":
    home = Path(sys.argv[1])
    started = Player(home, os.environ["DISPLAY"], program=tuple(sys.argv[3:]))
    try:
        started.wait("#opening.tutorial [")
        watch(started, home, float(sys.argv[2]))
        learn(started, home, float(sys.argv[2]))
    finally:
        started.close()
