"""Somebody in front of a real window, for tests: Xvfb is the screen, xdotool the hand on mouse and keys.

The game writes what its screen says into a file after each frame (`ARTICLE4_DUMP`), which is how the player knows where things
are; nothing else is told to it.
"""

import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

SIZE = (1280, 800)
PATIENCE = 300.0
"""Seconds for the slowest step on a loaded machine. Less than a test's time limit, so that a failure shows the screen."""
TRIES = 4
"""How often a key or a click that was lost on a loaded machine is given again within that time."""


class Unseen(AssertionError):
    """What should be on the screen did not come up."""


class Player:
    """Somebody with a mouse and a keyboard in front of a window."""

    def __init__(self, folder: Path, display: str, *arguments: object, program: tuple[str, ...] = ()) -> None:
        """Start the program in a folder of its own; `arguments` are those of `article4 play`, which `program` stands for."""
        self.dump = folder / "screen.txt"
        self.environment = os.environ | {"DISPLAY": display, "ARTICLE4_HOME": str(folder), "ARTICLE4_DUMP": str(self.dump)}
        self.environment["SDL_VIDEO_WINDOW_POS"] = "0,0"
        self.environment.pop("SDL_VIDEODRIVER", None)
        self.log = (folder / "game.log").open("w")
        program = program or (sys.executable, "-m", "sim.cli", "play")
        command = [*program, "--size", f"{SIZE[0]}x{SIZE[1]}", *map(str, arguments)]
        self.game = subprocess.Popen(command, env=self.environment, stdout=self.log, stderr=self.log)

    def screen(self) -> str:
        """What the screen says now."""
        return self.dump.read_text(encoding="utf-8") if self.dump.exists() else ""

    def wait(self, words: str, seconds: float = PATIENCE) -> str:
        """Wait until the screen says something."""
        until = time.monotonic() + seconds
        while time.monotonic() < until:
            said = self.screen()
            if words in said:
                return said
            self.check_alive()
            time.sleep(0.1)
        raise Unseen(f"{words!r} never came up:\n{self.screen()[:4000]}")

    def check_alive(self) -> None:
        """Raises AssertionError with the game's last words where it has ended: nobody waits ten minutes for a dead one."""
        assert self.game.poll() is None, f"the game ended: {Path(self.log.name).read_text()[-2000:]}"

    def tool(self, *arguments: object) -> None:
        """Move the mouse or press a key."""
        self.check_alive()
        subprocess.run(["xdotool", *map(str, arguments)], env=self.environment, check=True, timeout=PATIENCE)

    def until(self, words: str, act: Callable[[], None]) -> None:
        """Act, and act again as a player does who sees that nothing came of it, until the screen says something."""
        for _ in range(TRIES):
            with suppress(Unseen):
                act()
                self.wait(words, PATIENCE / TRIES)
                return
        raise Unseen(f"{words!r} never came up:\n{self.screen()[:4000]}")

    def centre_of(self, id: str, seconds: float) -> tuple[int, int]:
        """Wait for a widget, and return its centre in pixels."""
        said = self.wait(f"#{id} [", seconds)
        scale = float(re.search(r"^scale ([\d.]+)", said, re.M).group(1))
        x, y, w, h = map(float, re.search(rf"^#{re.escape(id)} \[(-?\d+),(-?\d+) (\d+)x(\d+)\]", said, re.M).groups())
        return int((x + w / 2) * scale), int((y + h / 2) * scale)

    def click(self, id: str, until: str = "", seconds: float = PATIENCE) -> None:
        """Click on a widget, again where the screen does not come to say `until`."""
        if until:
            self.until(until, lambda: self.click(id, seconds=PATIENCE / TRIES))
            return
        spot = None
        for _ in range(TRIES):  # follow a widget that is still sliding into place
            before, spot = spot, self.centre_of(id, seconds)
            if spot == before:
                break
            self.tool("mousemove", *spot)
            time.sleep(0.6)  # what has come up by itself hears nothing in its first half second
        self.tool("mousedown", 1)
        time.sleep(0.15)
        self.tool("mouseup", 1)
        time.sleep(0.3)

    def key(self, name: str, until: str = "") -> None:
        """Press a key, again where the screen does not come to say `until`."""
        if until:
            self.until(until, lambda: self.key(name))
            return
        self.tool("key", name)
        time.sleep(0.3)

    def close(self) -> None:
        """End the game."""
        self.game.terminate()
        self.game.wait(PATIENCE)
        self.log.close()


@contextmanager
def screen_without_monitor() -> Iterator[str]:
    """A screen that nobody sees, on a number that is free."""
    for tool in ("Xvfb", "xdotool"):
        assert shutil.which(tool), f"{tool} is missing: apt-get install xvfb xdotool"
    reading, writing = os.pipe()
    command = ["Xvfb", "-displayfd", str(writing), "-screen", "0", f"{SIZE[0]}x{SIZE[1] + 60}x24", "-nolisten", "tcp", "-noreset"]
    server = subprocess.Popen(command, pass_fds=(writing,), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    os.close(writing)
    number = os.read(reading, 16).decode().strip()
    try:
        yield f":{number}"
    finally:
        server.terminate()
        server.wait(20)


@pytest.fixture
def display():
    """The same for a test."""
    with screen_without_monitor() as number:
        yield number
