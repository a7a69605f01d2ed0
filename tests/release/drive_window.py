"""Play the game in a real window on the X display in `DISPLAY`, with xdotool as mouse and keyboard.

    python drive_window.py FOLDER SCALE COMMAND...

COMMAND starts `article4 play` so that it fills the display, whose size is `gui.window.SIZE` times SCALE. The check fails unless
the game draws at SCALE, clicks reach their widgets, and Ctrl+S saves. It leaves FOLDER/screenshot.png to look at.
"""

import os
import re
import sys
import time
from itertools import product
from pathlib import Path

from PIL import ImageGrab

sys.path.insert(0, str(Path(__file__).parents[1]))

from gui.window import Player

LAYOUT_SCALE = 1.0
"""The scale of the council scene in a window of `gui.window.SIZE` points."""


def drive(player: Player, folder: Path, density: float) -> None:
    """Start the tutorial, take a screenshot and quick-save."""
    player.wait("#opening.tutorial [")
    player.click("opening.tutorial", until="#briefing.begin [")
    player.click("briefing.begin", until="#play.menu [")
    scale = float(re.match(r"scale ([\d.]+)", player.screen()).group(1))
    assert abs(scale - LAYOUT_SCALE * density) < 0.01, f"the interface has scale {scale} on a screen of scale {density}"
    time.sleep(2)  # the map is painted in the background
    picture = ImageGrab.grab(xdisplay=player.environment["DISPLAY"])
    picture.save(folder / "screenshot.png")
    width, height = picture.size
    for left, top in product((0, width // 2), (0, height // 2)):
        quarter = picture.crop((left, top, left + width // 2, top + height // 2))
        assert quarter.getcolors(256) is None, f"the quarter of the window at {left}, {top} is blank"
    player.key("ctrl+s", until="Saved.")
    assert list((folder / "saves").glob("quick*.article4")), "Ctrl+S wrote no quick save"
    player.key("ctrl+l", until="#load.do [")


if __name__ == "__main__":
    home = Path(sys.argv[1])
    started = Player(home, os.environ["DISPLAY"], program=tuple(sys.argv[3:]))
    try:
        drive(started, home, float(sys.argv[2]))
    finally:
        started.close()
