"""What the month's box lists beside a level adds up to the change that it shows: in words, however little room there is."""

import re

import pytest
from gui.stage import Stage

from sim.game.turns.baselines import RandomPlayer
from sim.game.turns.table import Table
from sim.game.view.meters import METER_NAMES
from sim.game.view.situation import (
    Situation,
)
from sim.gui.screens.common.cause_text import fit_causes
from sim.gui.screens.common.icons import signed

SHARE = re.compile(r"([+−]\d+)(?=,|$)")
MONTHS = 12
INNER = 346.0
"""The width of the month's box at 1280 x 800, within its edges."""


@pytest.mark.parametrize(
    ("bookmark", "seat"), [("bloody-january", "KAZ"), ("forty-four-days", "ARM"), ("four-nights-in-june", "KGZ")]
)
@pytest.mark.essential
def test_what_is_listed_beside_a_level_adds_up_to_its_change(bookmark, seat):
    table, ui = Table.start("real-timeline", seat, bookmark, 7, ask=("hand", "card")), Stage(size=(1280, 800)).ui
    player, seen, months = RandomPlayer(7), 0, set()
    while (question := table.question) is not None and len(months) < MONTHS:
        month = question.day.replace(day=1)
        changes = [] if month in months else Situation(table.game, seat).meter_changes()
        months.add(month)
        table.play(player(table))
        if table.question is None and table.game.cabinet.follow() is None:  # random answers may cost the office
            table.refresh()
        for moved in changes:
            beside = INNER - 34 - ui.text_width(f"{METER_NAMES[moved.level]} {signed(moved.by, 0)}", 14, "medium")
            for most in (1, 2, 3):
                lines = fit_causes(ui, moved, beside, 14, most)
                shares = [int(one.replace("−", "-")) for one in SHARE.findall(" ".join(lines))]
                assert sum(shares) == moved.by, f"{moved.level} {moved.by}: {lines}"
                for line in lines:
                    assert ui.text_width(line, ui.fitting(line, 14, beside, least=12)) <= beside, f"no room for {line}"
                seen += 1
    assert seen > 30
