"""What a meter's tooltip lists adds up to its reading, and to its change."""

import pytest

from sim.game.turns.baselines import RandomPlayer
from sim.game.turns.table import Table
from sim.game.view.situation import (
    Situation,
)
from sim.gui.screens.common.cause_text import change_tip
from sim.gui.screens.play.header import header_of
from sim.rules.vocab.cards import LEVELS

pytestmark = pytest.mark.extended

MONTHS = 12


@pytest.mark.parametrize(
    ("bookmark", "seat"), [("bloody-january", "KAZ"), ("forty-four-days", "ARM"), ("four-nights-in-june", "KGZ")]
)
def test_what_is_listed_beside_a_level_adds_up_to_its_change(bookmark, seat):
    table = Table.start("real-timeline", seat, bookmark, 7, ask=("hand", "card"))
    player, seen, months = RandomPlayer(7), 0, set()
    while (question := table.question) is not None and len(months) < MONTHS:
        month = question.day.replace(day=1)
        changes = [] if month in months else [Situation(table.game, seat).recent_change(level) for level in LEVELS]
        tips = [change_tip(moved, "") for moved in changes if moved.by]
        tips += [gauge.causes for gauge in header_of(table.game, seat).gauges[:3]] if tips else []
        months.add(month)
        table.play(player(table))
        if table.question is None and table.game.cabinet.follow() is None:  # random answers may cost the office
            table.refresh()
        for tip in tips:
            *shares, total = (int(value.replace("−", "-") or 0) for value in (*(row.value for row in tip.rows), tip.total[1]))
            assert sum(shares) == total, tip
            seen += 1
    assert seen > 30
