"""Compare the game with documented history: the recorded and the simulated outcome of each crisis."""

from datetime import date
from functools import cache, partial
from typing import Any, NamedTuple

from sim.game.core.objectives import localised_text
from sim.gui.date_format import format_with_pattern, short_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.screens.common.panel import body, head
from sim.gui.view_state import View
from sim.history.coding.record import SCENARIO, read
from sim.report.ruling_view import RulingView


class DocumentedCrisis(NamedTuple):
    """A documented crisis: what the organisation did, and how well that is known."""

    id: str
    title: str
    date: str
    outcome: str
    text: str
    confidence: str
    sources: int


@cache
def occasions() -> tuple[DocumentedCrisis, ...]:
    """The crises on record, by date."""
    found = [
        occasion(entry) for entry in read(SCENARIO / "record" / "decisions.yaml")["records"] if entry.get("type") == "crisis"
    ]
    return tuple(sorted(found, key=lambda one: one.date))


def occasion(entry: dict[str, Any]) -> DocumentedCrisis:
    """Convert one record to a `DocumentedCrisis`."""
    decision = entry.get("decision") or {}
    return DocumentedCrisis(
        str(entry["id"]), str(entry["title"]), str(entry["date"]), str(decision.get("outcome") or "none"),
        str(decision.get("text") or ""), str(entry.get("confidence") or ""), len(entry.get("sources") or ()),
    )  # fmt: skip


RUNGS = {
    "peacekeepers": "deployment", "rapid_reaction_force": "deployment", "collective_defence": "deployment",
    "material_aid": "material aid", "mission": "mission", "statement": "statement",
}  # fmt: skip
"""The record's name for each instrument. Consultation, which the treaty grants to any member that asks, has none."""


def outcome_here(rulings: list[RulingView]) -> str:
    """Return the strongest response that the councils granted, in the record's terms."""
    order = ("none", "statement", "mission", "material aid", "deployment")
    reached = [RUNGS.get(ruling.instrument, "none") for ruling in rulings if ruling.passed]
    return max(reached, key=order.index, default="none")


def known_here(view: View) -> list[DocumentedCrisis]:
    """Return the documented crises that are in the current scenario. A translated title is that of the scenario's event."""
    names = view.game.names
    return [
        one._replace(
            title=localised_text({**names.texts.get(("events", one.id), {}), "en": one.title}, one.title, names.language)
        )
        for one in occasions()
        if one.id in names.events
    ]


def format_record_date(day: str) -> str:
    """Format a record's date, which may be only a year or a month."""
    if len(day) >= 10:
        return short_day(date.fromisoformat(day[:10]))
    return format_with_pattern(date.fromisoformat(f"{day}-01"), "LLL y") if len(day) == 7 else day


def comparison_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the comparison."""
    c = ui.colours
    y = head(ui, view, box, "history", translate("Documented history"))
    known = known_here(view)
    if not known:
        ui.paragraph(
            Box(box.x + 16, y + 8, box.w - 32, 90),
            translate("This scenario has none of the documented crises, so there is nothing to compare."),
            14,
            c.second,
        )
        return
    by_event: dict[str, list[RulingView]] = {}
    for ruling in view.game.rulings:
        if ruling.event:
            by_event.setdefault(ruling.event, []).append(ruling)
    known = [one for one in known if one.date <= view.game.today.isoformat()]
    same = sum(outcome_here(by_event.get(one.id, [])) == one.outcome for one in known)
    ui.text(
        box.x + 16,
        y,
        translate("{same} of {all} cases ended as they did in history", same=same, all=len(known)),
        15,
        c.text,
        "medium",
    )
    with body(ui, "comparison", box, y + 30, box.bottom - 10) as flow:
        for one in known:
            here = outcome_here(by_event.get(one.id, []))
            row = flow.take(46)
            alike = here == one.outcome
            ui.icon("equal" if alike else "split", row.x, row.y + 5, 16, c.good if alike else c.gold)
            ui.text(row.x + 26, row.y, one.title, 14, c.text, "medium", most=row.w - 112)
            ui.text(row.right, row.y, format_record_date(one.date), 13, c.third, align="right")
            words = translate(
                "history: {record} · this game: {here}", record=translate_term(one.outcome), here=translate_term(here)
            )
            ui.text(row.x + 26, row.y + 20, words, 13, c.second if alike else c.gold, most=row.w - 30)
            id = f"comparison.{one.id}"
            hit = ui.hit(id, row, text=f"{one.title}: {words}", group="comparison.rows")
            ui.focus_ring(id, row, 4)
            note = (
                one.text
                + ("\n" if one.text else "")
                + translate("Confidence: {c}; sources: {n}.", c=translate_term(one.confidence), n=one.sources)
            )
            explain(ui, id, row, partial(Tip, one.title, format_record_date(one.date), note=note))
            if hit.clicked and one.id in by_event:
                view.open("vote", by_event[one.id][-1].serial)
