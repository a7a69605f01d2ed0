"""The voting history: a filterable list of rulings, and one ruling with each vote and its motives."""

from functools import partial

from sim.gui.date_format import short_day
from sim.gui.i18n import translate, translate_citation, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import Segment, diverging
from sim.gui.kit.core import Hit, Ui
from sim.gui.kit.lists import virtual_list
from sim.gui.kit.textfield import text_field
from sim.gui.kit.widgets import button, chip, choice_chip, explain
from sim.gui.screens.common.icons import empty, pill
from sim.gui.screens.common.panel import body, empty_panel, head
from sim.gui.screens.voting.vote_count import VERDICT_WORDS, ballots, title_of, verdict_title, vote_tip, was_there
from sim.gui.view_state import View
from sim.report.positions.motives import icon_of
from sim.report.ruling_view import RulingView
from sim.vocab.number_format import percent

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
    shown = [ruling for ruling in reversed(rulings) if fits(view, ruling, words.casefold(), str(only))]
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
        result = translate(VERDICT_WORDS[ruling.verdict]) if ruling.claim is None else verdict_title(ruling)
        told = f"{translate_term(ruling.organisation)} · {result} · {counts} · {translate_citation(ruling.article)}"
        ui.text(row.x + 30, row.y + 20, told, 13, c.second, most=row.w - 40)

    def whole(place: int) -> str:
        return f"{title_of(shown[place])}. {shown[place].headline}"

    clicked = virtual_list(ui, "votes.list", area, len(shown), 42, draw, text=whole)
    if clicked >= 0:
        view.open("vote", shown[clicked].serial)


def fits(view: View, ruling: RulingView, words: str, only: str) -> bool:
    """Return whether a ruling matches the search text and the filter."""
    if only and (only == "passed") != ruling.passed:
        return False
    return not words or words in f"{ruling.headline} {title_of(ruling)}".casefold()


def vote_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw one ruling: what, how it ended and by which article, each vote with its reasons."""
    ruling = next((one for one in reversed(view.game.rulings) if one.serial == view.shown), None)
    if ruling is None:
        empty_panel(ui, view, box, "vote", translate("Decision"), translate("This decision belongs to another branch."))
        return
    c = ui.colours
    y = head(ui, view, box, "vote", translate("{name} decision", name=translate_term(ruling.organisation)), short_day(ruling.day))
    ui.text(
        box.x + 16, y, title_of(ruling), ui.fitting(title_of(ruling), 20, box.w - 32, "bold", 13), c.text, "bold", most=box.w - 32
    )
    colour = c.good if ruling.passed else c.bad
    words = verdict_title(ruling)
    ui.icon("circle-check" if ruling.passed else "circle-x", box.x + 16, y + 34, 18, colour)
    ui.text(box.x + 42, y + 31, words, 16, colour, "bold", most=box.w - 60)
    x = box.x + 16
    chips = [(translate_term(ruling.matter), "scroll-text")]
    if ruling.sought != "none":
        chips.append((translate("asked: {what}", what=translate_term(ruling.sought)), "megaphone"))
    for text, icon in chips:
        x += chip(ui, x, y + 60, text, icon) + 6
    if button(
        ui,
        "vote.article",
        Box(box.x + 16, y + 92, 220, 32),
        translate("Read {article}", article=translate_citation(ruling.article)),
        "book-open",
        size=14,
    ):
        view.open("handbook", ruling.article)
    if not ruling.votes:
        ui.text(box.x + 16, y + 138, translate("It was decided without a vote."), 14, c.second, most=box.w - 32)
        return
    with body(ui, f"vote.{ruling.serial}", box, y + 134, box.bottom - 10) as flow:
        flow.title(translate("Votes"), translate("motives · chance of an aye"))
        reach = max([1.0] + [sum(abs(v) for _, v in vote.terms if v * s > 0) for vote in ruling.votes for s in (1, -1)])
        for vote in ballots(view, ruling):
            row = flow.take(32)
            ui.flag(view.flag(vote.state), row.x, row.y + 8, 13)
            name = view.state_name(vote.state)
            if ui.text_width(name, 14, "medium") <= 96:
                ui.text(row.x + 25, row.y + 5, name, 14, c.text, "medium")
            else:
                ui.paragraph(Box(row.x + 25, row.y - 2, 96, 34), name, 12, c.text)
            pill(ui, row.x + 122, row.y + 4, vote.choice, known=True)
            middle = row.x + 222 + (row.w - 222 - 46) * 0.46
            room = min(middle - row.x - 220, row.right - 46 - middle)
            ui.line(middle, row.y, middle, row.y + 30, c.edge)
            parts = [Segment(value, icon_of(name), name) for name, value in vote.terms if abs(value) > 0.04]
            diverging(ui, middle, row.y + 7, parts, room / min(9.0, reach), most=room)
            ui.text(row.right - 2, row.y + 5, percent(vote.probability) if was_there(vote) else "–", 14, c.text, "bold", "right")
            id = f"vote.{vote.state}"
            hit = ui.hit(id, row, text=view.state_name(vote.state), state=vote.choice, group="vote.votes")
            ui.focus_ring(id, row, 4)
            explain(ui, id, row, partial(vote_tip, view, vote))
            if hit.clicked:
                view.open("state", vote.state)
