"""Starts the game from the folder that PyInstaller makes (`packaging/article4.spec`): `python tests/bench/start_folder.py DIR`.

It is started in a real window, by itself: no Python is on its path. It has to show the first scene of the tutorial.
"""

import os
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT), str(ROOT / "tests")]

from gui.window import Player, screen_without_monitor  # noqa: E402  (found by the folders above)


def main(folder: str) -> None:
    """Start it, begin the tutorial, and say how long that took."""
    program = Path(folder).resolve() / "article4"
    for name in ("PYTHONPATH", "PYTHONHOME", "VIRTUAL_ENV"):
        os.environ.pop(name, None)
    with screen_without_monitor() as display, tempfile.TemporaryDirectory() as home:
        began = time.monotonic()
        player = Player(Path(home), display, program=(str(program),))
        try:
            player.wait("#opening.tutorial [", 120)
            opened = time.monotonic() - began
            player.click("opening.tutorial", seconds=60)
            player.click("briefing.begin", seconds=60)
            player.wait("#play.menu [", 120)
        finally:
            player.close()
        size = sum(path.stat().st_size for path in program.parent.rglob("*") if path.is_file()) / 1e6
        print(f"{program}: {size:.0f} MB, first screen after {opened:.1f} s, first scene after {time.monotonic() - began:.1f} s")


if __name__ == "__main__":
    main(*sys.argv[1:])
