"""One number for one thing: what it costs to leave a card is the same on the table and when it is opened."""

import re

from gui.games import THREE_CARDS

from sim.gui import screenshot
from sim.gui.screens.common.card_text import format_meter_changes


def words_on(panel: str):
    """What a screen says, line after line, and the cards on its table."""
    shown = screenshot.render_screen(screenshot.ScreenshotRequest(THREE_CARDS, panel=panel, size=(1280, 720)))
    said, cards = shown.ui.dump(), shown.top.view.game.cabinet.hand
    shown.close()
    return re.sub(r"\s+", " ", re.sub(r"\[[^]]*\]", "", said)), cards


def test_what_it_costs_to_leave_a_card_is_said_alike_on_the_table_and_inside():
    table, cards = words_on("table:spring")
    assert len(cards) == 3 and all(format_meter_changes(card.left) for card in cards), "each costs something"
    lacking = [card.name for card in cards if format_meter_changes(card.left) not in table]
    assert not lacking, table
    opened, cards = words_on("card:border")
    assert format_meter_changes(next(card.left for card in cards if card.name == "border")) in opened
