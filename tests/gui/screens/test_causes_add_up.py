"""What the month's box lists beside a level adds up to the change that it shows: in words, however little room there is."""

import re
from datetime import date

import pytest
from gui.stage import Stage

from sim.game.session import Game
from sim.gui.screens.common.card_text import LEVEL_WORDS
from sim.gui.screens.common.cause_text import last_month
from sim.gui.screens.common.icons import signed

SHARE = re.compile(r"([+−]\d+)(?=,|$)")
INNER = 346.0
"""The width of the month's box at 1280 x 800, within its edges."""


@pytest.mark.parametrize(
    ("bookmark", "seat"), [("bloody-january", "KAZ"), ("forty-four-days", "ARM"), ("four-nights-in-june", "KGZ")]
)
def test_what_is_listed_beside_a_level_adds_up_to_its_change(bookmark, seat):
    game, ui = Game.start("real-timeline", 7, {seat: "person"}, bookmark=bookmark), Stage(size=(1280, 800)).ui
    seen = 0
    for _ in range(8):
        if game.out_of_office is not None:
            game.out_of_office.follow()
        month = game.today.year * 12 + game.today.month
        game.pass_time(date(month // 12, month % 12 + 1, 1), answers=False)
        for moved in last_month(game.cabinet):
            beside = INNER - 34 - ui.text_width(f"{LEVEL_WORDS[moved.level]} {signed(moved.by, 0)}", 14, "medium")
            for most in (1, 2, 3):
                lines = moved.why_in(ui, beside, 14, most)
                shares = [int(one.replace("−", "-")) for one in SHARE.findall(" ".join(lines))]
                assert sum(shares) == moved.by, f"{moved.level} {moved.by}: {lines}"
                for line in lines:
                    assert ui.text_width(line, ui.fitting(line, 14, beside, least=12)) <= beside, f"no room for {line}"
                seen += 1
    assert seen >= 9
