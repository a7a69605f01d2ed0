"""The voting history: a filterable list of rulings, each of which opens its roll call."""

from sim.gui.date_format import short_day
from sim.gui.i18n import translate, translate_citation
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Hit, Ui
from sim.gui.kit.lists import virtual_list
from sim.gui.kit.textfield import text_field
from sim.gui.kit.widgets import choice_chip
from sim.gui.screens.common.icons import empty
from sim.gui.screens.common.panel import head
from sim.gui.screens.voting.vote_count import title_of, verdict_label, verdict_title
from sim.gui.view_state import View
from sim.narration.ruling_view import RulingView

FATE_TITLES = {"": "All", "passed": "Passed", "failed": "Failed"}


def votes_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the list of rulings, newest first."""
    c = ui.colours
    rulings = view.game.rulings
    y = head(ui, view, box, "vote", translate("Voting history"), str(len(rulings)))
    words = text_field(
        ui,
        "votes.search",
        Box(box.x + 16, y, box.w - 32, 30),
        str(ui.memory.get("votes.words", "")),
        translate("search"),
        "search",
    )
    ui.memory["votes.words"] = words
    x, only = box.x + 16, ui.memory.get("votes.only", "")
    for name in ("", "passed", "failed"):
        pressed, wide = choice_chip(
            ui,
            f"votes.only.{name or 'all'}",
            x,
            y + 38,
            translate(FATE_TITLES[name]),
            only == name,
        )
        if pressed:
            ui.memory["votes.only"] = only = name
        x += wide + 6
    shown = [ruling for ruling in reversed(rulings) if fits(ruling, words.casefold(), str(only))]
    area = Box(box.x + 12, y + 66, box.w - 20, box.bottom - y - 74)
    if not shown:
        empty(ui, area, translate("No decisions of this type yet."))
        return

    def draw(place: int, row: Box, hit: Hit) -> None:
        ruling = shown[place]
        if hit.hovered:
            ui.box(row, c.bar, 4)
        ui.icon("circle-check" if ruling.passed else "circle-x", row.x + 6, row.y + 6, 16, c.good if ruling.passed else c.bad)
        ui.text(row.x + 30, row.y + 2, title_of(ruling), 14, c.text, "medium", most=row.w - 120)
        ui.text(row.right - 6, row.y + 2, short_day(ruling.date), 13, c.third, align="right")
        counts = f"{ruling.yes}–{ruling.no}–{ruling.abstain}" if ruling.votes else translate("without a vote")
        result = verdict_label(ruling) if ruling.claim is None else verdict_title(ruling)
        ui.text(row.x + 30, row.y + 20, view.council_label(ruling.organisation, ruling.day), 13, c.second, most=row.w - 40)
        details = f"{result} · {counts} · {translate_citation(ruling.article)}"
        ui.text(row.x + 30, row.y + 37, details, 13, c.second, most=row.w - 40)

    def whole(place: int) -> str:
        return f"{title_of(shown[place])}. {shown[place].headline}"

    clicked = virtual_list(ui, "votes.list", area, len(shown), 59, draw, text=whole)
    if clicked >= 0:
        view.open("vote", shown[clicked].serial)


def fits(ruling: RulingView, words: str, only: str) -> bool:
    """Return whether a ruling matches the search text and the filter."""
    if only and (only == "passed") != ruling.passed:
        return False
    return not words or words in f"{ruling.headline} {title_of(ruling)}".casefold()
