"""Keyboards that are not American, in a real window: shortcuts go by place and are shown as the keyboard says them."""

import re
import subprocess
import time

import pytest
from gui.window import PATIENCE, Player

from sim.game.session import Game
from sim.game.storage import saves

pytestmark = pytest.mark.needs("Xvfb", "xdotool", "setxkbmap")

L, F, V, BESIDE_1, BACKSPACE = 46, 41, 55, 49, 22
"""Numbers of keys on the keyboard, as X has them; the last but one stands left of 1."""
LAYOUTS = {
    "ru": ("д", "Д", "ё"),
    "kz": ("д", "Д", "("),
    "am": ("հ", "Հ", "՝"),
    "ge": ("ლ", "ლ", "„"),
    "fr": ("l", "L", "²"),
    "us": ("l", "L", "`"),
}
"""What the key that says L on an American keyboard writes, what is shown for it, and what the key beside 1 writes."""


@pytest.fixture
def player(tmp_path, display):
    saved = saves.save(Game.start("tutorial", 1, {}), tmp_path / "begun.article4")  # a spectator's opens on the map
    made = Player(tmp_path, display, saved, "--full-screen")
    yield made
    made.close()


def use(player: Player, layout: str) -> None:
    """Give the player another keyboard."""
    subprocess.run(["setxkbmap", "-layout", layout], env=player.environment, check=True, timeout=30)
    time.sleep(0.5)


def field(player: Player) -> str:
    """What stands in the search field of the history."""
    found = re.search(r"^#history\.search \[[^]]*\] (.*) \(field\)", player.screen(), re.M)
    return found.group(1) if found else ""


@pytest.mark.extended
def test_shortcuts_work_and_are_shown_and_every_letter_is_written(player):
    player.wait("#time.day [")
    for layout, (letter, label, beside) in LAYOUTS.items():
        use(player, layout)
        player.key(str(L), until="LEDGER")
        player.tool("mousemove", *player.centre_of("open.ledger", PATIENCE))
        player.wait(f"] {label}\n", 60)
        player.tool("mousemove", 1, 1)
        player.key("Escape")
        player.key(str(F), until="#history.search [")
        player.key(str(L))
        player.key(str(BESIDE_1))
        player.wait(f"] {letter}{beside} (field)", 60)
        assert "LEDGER" not in player.screen(), "a letter that is written is no shortcut"
        player.key("Escape")


@pytest.mark.extended
def test_held_keys_repeat_in_full_screen_and_the_option_does_not_stay(player, tmp_path):
    player.wait("#time.day [")
    player.key(str(F), until="#history.search [")
    player.tool("type", "--delay", "60", "collective")
    player.wait("] collective (field)")
    player.tool("keydown", BACKSPACE)
    shorter = time.monotonic() + PATIENCE
    while len(field(player)) > 4 and field(player) != "search":
        assert time.monotonic() < shorter, "a held key does not repeat"
        time.sleep(0.1)
    player.tool("keyup", BACKSPACE)
    player.key("Escape")
    player.key("Escape", until="#menu.settings [")
    player.click("menu.settings")
    player.click("settings.motion", until="(on)")
    end = time.monotonic() + PATIENCE
    while not (tmp_path / "settings.json").is_file() and time.monotonic() < end:
        time.sleep(0.1)  # it is written after the frame that shows it
    kept = (tmp_path / "settings.json").read_text()
    assert '"reduced_motion": true' in kept and '"full_screen": false' in kept
