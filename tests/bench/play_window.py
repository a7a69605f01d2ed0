"""Plays in a real window, with mouse and keys, and keeps the saves: `python tests/bench/play_window.py [BOOKMARK=MONTHS ...]`.

The player is a program that does what a careful person does: it opens each card, tries every answer, reads on the screen what it
would do to the aims, and takes the two cards on which most hangs. It sees nothing but the screen. What it saves lies in
`tests/played/`; `article4 replay tests/played/NAME.article4 --decisions` prints its decisions with the seconds between them.
"""

import re
import shutil
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT), str(ROOT / "tests")]

from gui.window import Player, Unseen, screen_without_monitor  # noqa: E402  (found by the folders above)

PLAYED = ROOT / "tests" / "played"
BOOKMARKS = {"bloody-january": 10, "six-signatures": 5, "four-nights-in-june": 5}
"""What is played, and for how many months."""
READING = 0.35
"""Seconds after which the screen tells what a key has done."""
SPEED = ("4",)
"""Time passes at 24 days a second."""
LONGEST = 1500.0
"""Seconds after which a game is given up."""


def gains(said: str) -> float:
    """What the chosen answer on a card would do to the aim that it moves most, in points."""
    return max((float(after) - float(before) for before, after in re.findall(r"(\d+) % → (\d+) %", said)), default=0.0)


class Hand:
    """Somebody in front of the window."""

    def __init__(self, player: Player) -> None:
        self.player = player

    def press(self, *keys: str) -> str:
        """Press keys, one after another, and read what the screen says then."""
        for key in keys:
            self.player.tool("key", key)
            time.sleep(READING)
        return self.player.screen()

    def see(self, pattern: str, seconds: float = 6.0) -> str:
        """Read the screen until it says something, as far as one's patience goes."""
        until = time.monotonic() + seconds
        while not re.search(pattern, said := self.player.screen()) and time.monotonic() < until:
            time.sleep(0.1)
        return said

    def best_answer(self) -> tuple[float, int]:
        """Try every answer of the open card. Returns what the best would gain, and its number."""
        said = self.player.screen()
        count = len(set(re.findall(r"#event\.answer\.(\d)", said)))
        shut = {int(place) for place, state in re.findall(r"#event\.answer\.(\d) [^\n]*?(disabled)", said)}
        found = []
        for place in range(count):
            if place not in shut:
                self.player.tool("key", str(place + 1))
                found.append((gains(self.see(rf"#event\.answer\.{place} [^\n]*\(on\)")), -place))
        gain, place = max(found, default=(0.0, 0))
        return gain, -place

    def taken_up(self, place: int) -> bool:
        """Take a card up. False when it is not there, or a busy machine has lost the click."""
        if f"#table.open.{place} [" not in self.player.screen():
            return False
        self.player.click(f"table.open.{place}", seconds=20)
        return "#event.give [" in self.see(r"#event\.give \[")

    def month(self) -> None:
        """Look at each card, answer the two on which most hangs, and start the month."""
        places = sorted(set(re.findall(r"#table\.open\.(\d)", self.player.screen())))
        worth = []
        for place in places:
            if self.taken_up(int(place)):
                gain, answer = self.best_answer()
                worth.append((gain, int(place), answer))
                self.press("Escape")
        for _, place, answer in sorted(worth, reverse=True)[:2]:
            if self.taken_up(place):
                self.player.tool("key", str(answer + 1))
                self.see(rf"#event\.answer\.{answer} [^\n]*\(on\)")
                self.press("Return")
                if "#event.give [" in self.player.screen():  # it could not be given
                    self.press("Escape")
        self.press("space", *SPEED)

    def act(self) -> None:
        """Do what the screen asks for now."""
        said = self.player.screen()
        if "#count" in said or "#menu.go [" in said or "#aftermath.on [" in said or "#aim.on [" in said:
            self.press("Return")
        elif "#war.confirm [" in said:  # the first answer leaves a war as it is
            self.player.key("1")
            self.player.key("Return")
        elif "#event.give [" in said:
            _, answer = self.best_answer()
            self.press(str(answer + 1), "Return")
        elif "#council.call [" in said:
            if "#council.vote.yes [" in said:
                self.player.click("council.vote.yes", seconds=20)
            self.player.click("council.call", seconds=20)
        elif "#panel.close [" in said:
            self.press("Escape")
        elif "#table.start [" in said:
            if "You have time for" in said and "#table.open." in said:
                self.month()
            elif "#table.card." in said:
                self.press("space")  # the key was lost
        elif "paused" in said:
            self.press("space")
        time.sleep(READING)


def month_of(said: str) -> int:
    """Which month of the game the bar tells of."""
    found = re.search(r"month (\d+) of", said)
    return int(found.group(1)) if found is not None else 0


def play(bookmark: str, months: int, display: str) -> Path:
    """Play a bookmark for so many months, or to its end. Returns the save."""
    with tempfile.TemporaryDirectory() as folder:
        player = Player(Path(folder), display)
        try:
            player.click("opening.free", seconds=120)
            player.click("opening.free", seconds=120)
            player.click(f"opening.mark.{bookmark}", seconds=60)
            time.sleep(1)
            player.tool("key", "Return")
            player.wait("#table.open.0 [", 120)
            hand, until = Hand(player), time.monotonic() + LONGEST
            while "#epilogue.menu [" not in player.screen() and month_of(player.screen()) <= months:
                assert time.monotonic() < until, player.screen()[:3000]
                with suppress(Unseen):  # what was to be pressed has gone by itself
                    hand.act()
        finally:
            player.close()
        saves = sorted((Path(folder) / "saves").glob("*.article4"), key=lambda path: path.stat().st_mtime)
        PLAYED.mkdir(exist_ok=True)
        return Path(shutil.copy(saves[-1], PLAYED / f"{bookmark}.article4"))


def main(wanted: list[str]) -> None:
    """Play what is wanted on a screen without a monitor."""
    with screen_without_monitor() as display:
        for bookmark, months in [word.split("=") for word in wanted] or BOOKMARKS.items():
            began = time.monotonic()
            path = play(bookmark, int(months), display)
            print(f"{bookmark}: {time.monotonic() - began:.0f} s, {path.stat().st_size:,} bytes", flush=True)


if __name__ == "__main__":
    main(sys.argv[1:])
