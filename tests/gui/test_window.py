"""A real window: menu, save and load, a card and a fight with mouse and keys, as a player would."""

import os
import re
import subprocess
import sys
import time

import pytest
from gui.window import PATIENCE, Player

pytestmark = [pytest.mark.extended, pytest.mark.needs("Xvfb", "xdotool")]

LATER_MONTH = re.compile(r"\d+ (?!January)\w+ 202\d")


@pytest.fixture
def player(tmp_path, display):
    made = Player(tmp_path, display)
    yield made
    made.close()


def test_menu_save_and_load_in_a_real_window(player, tmp_path):
    player.wait("Who comes?")
    player.click("opening.tutorial", until="#briefing.begin [")
    player.click("briefing.begin", until="#play.menu [")
    player.key("Escape", until="#menu.save [")
    player.click("menu.save")
    player.wait("Name of the save")
    player.click("save.do")
    player.wait("Saved:")
    assert list((tmp_path / "saves").glob("*.article4"))
    player.key("Escape")
    player.click("menu.load")
    player.click("load.rows.0")
    player.click("load.do")
    player.wait("#play.menu [")


def test_the_first_month_in_a_real_window(player):
    """From the first screen to the second month: a day, a card, an answer."""
    player.wait("#opening.free [")
    player.click("opening.free", until="Begin as ")
    player.click("opening.mark.bloody-january", until="Begin as Kazakhstan")
    player.click("opening.options", until="#opening.seed [")
    player.click("opening.seed")
    player.key("5")  # with this seed the council votes
    player.click("options.done")
    player.click("opening.begin", until="#briefing.begin [")
    player.click("briefing.begin", until="#play.on [")
    until = time.monotonic() + PATIENCE
    while not LATER_MONTH.search(said := player.screen()):
        assert time.monotonic() < until, said[:4000]
        if "#ending.follow [" in said:  # a change of the rules may make the government fall
            player.click("ending.follow")
        else:
            player.key("1" if "#play.answer." in said else "space")
        time.sleep(0.3)


def test_leaving_full_screen_restores_the_size_without_a_warning(display):
    script = """
import pygame
from sim.gui import display
for is_full in (False, True, False):
    display.open_window((900, 700), False, is_full)
    pygame.event.get()
print(display.surface().get_size())
"""
    environment = os.environ | {"DISPLAY": display, "SDL_VIDEODRIVER": "x11"}
    done = subprocess.run([sys.executable, "-c", script], env=environment, capture_output=True, text=True, timeout=PATIENCE)
    assert done.stdout.endswith("(900, 700)\n") and "Warning" not in done.stderr, done.stderr
