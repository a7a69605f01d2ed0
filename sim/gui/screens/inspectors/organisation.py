"""The organisation panel: its condition, members, voting rules and charter clauses."""

from functools import partial

from sim.game.view.law import AmendableClause, sort_clauses
from sim.gui.date_format import day_text
from sim.gui.game_reader import to_come
from sim.gui.i18n import translate, translate_citation, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import bar, button, drop_down, explain, tabs
from sim.gui.number_format import format_number
from sim.gui.office_holders import secretary_text
from sim.gui.screens.common.panel import Flow, body, head
from sim.gui.screens.inspectors.quantity_rows import share_row
from sim.gui.view_state import View
from sim.narration.names import UNSET_VALUES, clause_title, describe_clause, sentence_case
from sim.rules.vocab import kinds, law
from sim.rules.vocab.number_format import percent
from sim.scenario.start_dates import day_of_beginning

SHARES = ("credibility", "cohesion", "interoperability", "budget_paid", "channel", "air_defence", "arms_discount")


def organisation_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the panel of the organisation that is shown."""
    present = view.seen.law.organisations()
    code = view.shown if view.shown in present else view.focus
    if code not in present:
        words = to_come(view.organisation_name(code), day_of_beginning(view.game.scenario, code))
        Flow(ui, box.x + 16, head(ui, view, box, "shield", translate("Organisation")) + 10, box.w - 32).words(words + ".")
        return
    y = head(
        ui,
        view,
        box,
        "shield",
        translate("Organisation"),
        translate_term(kinds.ORGANISATION_KINDS[int(view.snapshot.organisation("kind", code))]),
    )
    titles = [view.organisation_name(one) for one in present]
    chosen = drop_down(ui, "organisation.which", Box(box.x + 16, y, box.w - 32, 32), titles, present.index(code))
    if present[chosen] != code:
        view.shown = present[chosen]
        return
    y += 42
    tab = ui.memory.get("organisation.tab", 0)
    tab = tabs(
        ui,
        "organisation.tab",
        Box(box.x + 16, y, box.w - 32, 30),
        [translate("Current status"), translate("Members"), translate("Decisions"), translate("Law")],
        tab if isinstance(tab, int) else 0,
    )
    ui.memory["organisation.tab"] = tab
    with body(ui, f"organisation.{code}.{tab}", box, y + 38, box.bottom - 10) as flow:
        (draw_status, draw_members, draw_voting_rules, draw_clauses)[tab](ui, view, code, flow)


def draw_status(ui: Ui, view: View, code: str, flow: Flow) -> None:
    """Draw the organisation's indicators, offices and dates."""
    index = view.game.names.organisation(code)
    for column in SHARES:
        value = view.snapshot.organisation(column, code)
        share_row(flow, "organisation", column, value, lambda name: view.game.history.organisation(name, index))
    flow.rule()
    for name, column in (
        (translate("leading power"), "leading"),
        (translate("in the chair"), "chair"),
        (translate("secretary general from"), "secretary"),
    ):
        flow.fact(name, view.state_name(view.code(int(view.snapshot.organisation(column, code)))) or "–")
    if secretary := secretary_text(view.game, code):
        flow.fact(translate("secretary general"), secretary)
    for name, column in (
        (translate("next session"), "next_session"),
        (translate("term ends"), "next_renewal"),
    ):
        flow.fact(name, day_text(int(view.snapshot.organisation(column, code))))
    since = int(view.snapshot.organisation("in_force", code))
    flow.fact(translate("in force since"), day_text(since) if since <= view.game.day else translate("not yet in force"))


def draw_members(ui: Ui, view: View, code: str, flow: Flow) -> None:
    """Draw every state that has a membership status."""
    c, names, world = ui.colours, view.game.names, view.snapshot.world
    place = names.organisation(code)
    flow.title(translate("Members"), translate("opinion · resentment"))
    for state, name in enumerate(names.states):
        status = int(world.seats["status"][place, state])
        if status == kinds.OUTSIDE or not world.states["present"][state]:
            continue
        row = flow.take(26)
        id = f"organisation.seat.{name}"
        hit = ui.hit(id, row, text=names.text("states", state), state=kinds.SEAT_STATUSES[status], group="organisation.seats")
        if hit.hovered:
            ui.box(row, c.bar, 4)
        ui.flag(view.flag(name), row.x, row.y + 7, 11)
        ui.text(row.x + 24, row.y + 3, names.text("states", state), 13, c.text, most=120)
        words = translate_term(kinds.SEAT_STATUSES[status])
        words += translate(", no vote") if int(world.seats["vote_lost"][place, state]) else ""
        ui.text(row.x + 150, row.y + 3, words, 13, c.second if status == kinds.MEMBER else c.gold, most=110)
        bar(ui, Box(row.right - 120, row.y + 11, 54, 4), float(world.seats["opinion"][place, state]), c.blue)
        bar(ui, Box(row.right - 58, row.y + 11, 54, 4), float(world.seats["grievance"][place, state]), c.bad)
        ui.focus_ring(id, row, 4)
        if hit.clicked:
            view.open("state", name)


def draw_voting_rules(ui: Ui, view: View, code: str, flow: Flow) -> None:
    """Draw the current voting rule for each kind of matter."""
    for matter, name in enumerate(kinds.MATTERS):
        rule, article = view.seen.law.voting_rule(code, matter)
        flow.title(sentence_case(translate_term(name)), translate_citation(article))
        flow.words(translate_term(rule), 13)
    if button(ui, "organisation.article", flow.take(34), translate("Read the article"), "book-open", size=14):
        view.open("handbook", "Charter 12")


def draw_clauses(ui: Ui, view: View, code: str, flow: Flow) -> None:
    """Draw the current charter, clause by clause."""
    c = ui.colours
    if view.seat and button(
        ui, "organisation.amend", flow.take(36, 8), translate("Propose an amendment"), "file-pen-line", size=14
    ):
        view.dialog = ("amend", code)
    for clause in sort_clauses(view.seen.council.clauses(code)):
        row, title = flow.take(22), sentence_case(clause_title(clause.name, view.game.names.language))
        if row.bottom < ui.visible.y or row.y > ui.visible.bottom:
            continue
        ui.text(row.x, row.y, title, 13, c.second, most=row.w - 130)
        ui.text(row.right, row.y, clause_value(clause), 13, c.text, "bold", "right", most=124)
        id = f"organisation.clause.{clause.clause}"
        ui.hit(id, row, focusable=False)
        explain(ui, id, row, partial(Tip, title, note=clause_sentence(view, clause, clause.value)))


def clause_sentence(view: View, clause: AmendableClause, value: float) -> str:
    """Return what a clause says at a value, as a full sentence."""
    return sentence_case(describe_clause(clause.clause, value, view.game.names, view.game.names.language)) + "."


CHOICE_TITLES = {
    "free": "allowed", "not_against_members": "if not hostile", "none": "forbidden", "request": "a request",
    "consent": "the host's consent", "mandate": "a mandate", "border": "a border incident", "revolt": "a revolt",
    "terror": "terror",
}  # fmt: skip
"""Labels for the values of clauses whose identifiers are unclear on their own."""


def choice_label(choice: str) -> str:
    """Return the label of one of a clause's choices or parts."""
    return translate(CHOICE_TITLES[choice]) if choice in CHOICE_TITLES else translate_term(choice)


def clause_value(clause: AmendableClause, value: float | None = None) -> str:
    """Format a clause's current value, or another, in short form. The members of a set are counted."""
    value = clause.value if value is None else value
    if clause.parts:
        held = [int(value) >> bit & 1 for bit, part in enumerate(clause.parts) if part != "none"]
        is_default = clause.name.startswith("in_case_of.") and value == UNSET_VALUES.get(clause.name.rpartition(".")[2], 0)
        return translate("general rule") if is_default else translate("{n} of {all}", n=sum(held), all=len(held))
    if clause.name == "force_station" and value < 0:
        return translate("at home") if value == law.AT_OWNERS else translate("as listed")
    if clause.unit == "persons":
        return format_number(value)
    if clause.choices:
        return choice_label(clause.choices[int(value)]) if 0 <= value < len(clause.choices) else translate("none")
    if clause.unit in ("share", "index"):
        return percent(value)
    if clause.unit == "years":
        return translate_plural("{n} year", "{n} years", value, n=f"{value:g}")
    if clause.unit == "months":
        return translate_plural("{n} month", "{n} months", value, n=f"{value:g}")
    return translate_plural("{n} day", "{n} days", value, n=f"{value:g}") if clause.unit == "days" else f"{value:g}"
