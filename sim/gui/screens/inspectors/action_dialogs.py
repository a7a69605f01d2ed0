"""The dialogs that give an order: its confirmation with any amount, and the editor of a charter's clauses."""

from sim.game.view.council import Action, AmendableClause
from sim.game.view.law import sort_clauses
from sim.gui.i18n import translate, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.lists import virtual_list
from sim.gui.kit.modal import dialog
from sim.gui.kit.textfield import text_field
from sim.gui.kit.widgets import button, drop_down, slider, toggle
from sim.gui.screens.common.icons import men
from sim.gui.screens.common.measure_text import effect_preview, price_words, refusal_words
from sim.gui.screens.common.panel import Flow, body
from sim.gui.screens.inspectors.organisation import choice_label, clause_sentence, clause_value
from sim.gui.view_state import View
from sim.narration.names import clause_title, sentence_case
from sim.rules.orders.card_actions import POINT
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.vocab.number_format import percent

WIDE, HIGH = 600.0, 400.0
LIST = 420.0
"""Width of the list of clauses."""
ANSWER_WORDS = {"offered": "{capital} has not answered yet.", "refused": "{capital} refuses.", "agreed": "{capital} accepts."}


def confirm_dialog(ui: Ui, view: View, action: Action) -> None:
    """Draw an action with its price, its likely effects and a slider for any amount, and give it when it is confirmed."""
    with dialog(ui, "sure", translate("Give the order"), WIDE, HIGH, "signature") as opened:
        flow = Flow(ui, opened.inner.x, opened.inner.y, opened.inner.w)
        flow.words(sentence_case(translate_term(action.label)), 17, ui.colours.text)
        if action.value_span is not None:
            low, high, step = limits(view, action)
            kept = ui.memory.get("sure.chosen")
            value = min(high, max(low, kept[1] if isinstance(kept, tuple) and kept[0] == action.order else action.order.value))
            value = slider(ui, "sure.amount", flow.take(36, 4), value, low, high, step, amount_words(action.order, value))
            ui.memory["sure.chosen"] = (action.order, value)
            action = view.seen.council.with_amount(action, value)
        opened.closed = offer_order(ui, view, "sure", action, opened.inner._replace(y=flow.y, h=opened.inner.bottom - flow.y))
    if opened.closed:
        view.dialog = None


def limits(view: View, action: Action) -> tuple[float, float, float]:
    """Return the minimum, maximum and step of an action's amount."""
    order, (low, high) = action.order, action.value_span or (0.0, 1.0)
    if order.kind == "budget":
        free = view.snapshot.state("treasury", order.state)
        return 1.0, max(2.0, free), max(1.0, round(free / 100))
    if order.kind == "lobby" and (cabinet := view.game.cabinets.get(order.state)):  # whole points, as in the header
        return POINT, POINT * max(1, min(high // POINT, cabinet.ledger.left)), POINT
    step = 0.05 if high <= 1.0 else max(1.0, round(high / 20)) if order.kind == "contribute" else 1.0
    return max(low, step), high, step


def amount_words(order: Order, value: float) -> str:
    """Format an order's amount. Empty if the amount is its price."""
    if order.kind in ("budget", "lobby"):
        return ""
    if order.option == "postpone":
        return translate_plural("{n} day", "{n} days", round(value))
    return men(value) if order.kind == "contribute" else percent(value)


def offer_order(ui: Ui, view: View, id: str, action: Action, box: Box) -> bool:
    """Draw an action's price, its effects or its refusal, and the button that gives it. Return whether it was given."""
    order, reason = action.order, refusal_words(view, action.refusal)
    with body(ui, f"{id}.effects", box.inset(-16, 0), box.y, box.bottom - 48) as flow:
        flow.words(sentence_case(price_words(view, action)), 15, ui.colours.gold)
        if reason:
            flow.words(reason, 15, ui.colours.bad)
        elif ui.held not in ("sure.amount", "amend.slider"):  # no forecasts for the values that a slider passes
            for effect in effect_preview(view, order):
                flow.words(sentence_case(effect), 15)
    place = Box(box.right - 200, box.bottom - 42, 200, 40)
    is_pressed = button(ui, f"{id}.do", place, translate("Order it"), "check", primary=True, reason=reason, default=True)
    if not is_pressed or not view.give(order):
        return False
    if order.kind == "propose" or order.option == "table_amendment":
        tabled(view, order)
    elif order.kind == "offer":
        stage = view.game.deals(order.state)[-1].stage
        answer = translate(ANSWER_WORDS.get(stage, ANSWER_WORDS["agreed"]), capital=view.capital(str(order.whom)))
        view.tell(answer, "refusal" if stage == "refused" else "info")
    elif action.group in ("council", "diplomacy", "membership"):  # the panel shows the result of the others
        view.tell(translate("Ordered: {what}. The result will be reported.", what=translate_term(action.label)))
    return True


def tabled(view: View, order: Order) -> None:
    """Open the council on the motion that an order has just tabled, or say that it opens tomorrow."""
    pending = [view.motion(serial) for serial in view.motions()]
    mine = [one for one in pending if one.proposer == order.state and one.opened.toordinal() == view.game.day]
    if mine and (order.kind == "propose" or mine[-1].clause == order.subject):
        view.show_motion(mine[-1].serial)
    else:
        view.tell(translate("Your motion comes before the council tomorrow."))


def amend_dialog(ui: Ui, view: View, organisation: str) -> None:
    """Draw the dialog that proposes an amendment to a charter clause."""
    if view.seat is None:
        view.dialog = None
        return
    with dialog(
        ui, "amend", translate("Amend the charter of {name}", name=translate_term(organisation)), 960, 640, "file-pen-line"
    ) as opened:
        inner = opened.inner
        words = text_field(
            ui,
            "amend.search",
            Box(inner.x, inner.y, LIST, 32),
            str(ui.memory.get("amend.words", "")),
            translate("search the clauses"),
            "search",
        )
        ui.memory["amend.words"] = words
        titles: dict[int, str] = view.read(
            ("clause titles", language := view.game.names.language),
            lambda: {
                one.clause: sentence_case(clause_title(one.name, language)) for one in view.seen.council.clauses(organisation)
            },
        )
        offered = [
            one for one in view.seen.council.clauses(organisation) if not one.name.startswith("ladder.none.")
        ]  # that is no measure
        found = [
            clause
            for clause in sort_clauses(offered)
            if words.casefold() in f"{titles[clause.clause]} {clause.name}".replace("_", " ").casefold()
        ]
        area = Box(inner.x, inner.y + 40, LIST, inner.h - 40)

        def draw(place: int, row: Box, hit) -> None:
            clause = found[place]
            on = ui.memory.get("amend.clause") == clause.clause
            if hit.hovered or on:
                ui.box(row, ui.colours.pressed if on else ui.colours.bar, 4)
            ui.text(
                row.x + 8,
                row.y + 2,
                titles[clause.clause],
                13,
                ui.colours.gold if on else ui.colours.text,
                most=row.w - 110,
            )
            ui.text(row.right - 6, row.y + 2, clause_value(clause), 13, ui.colours.third, align="right", most=100)

        def clause_words(place: int) -> str:
            return f"{titles[found[place].clause]}: {clause_value(found[place])}"

        chosen = virtual_list(ui, "amend.list", area, len(found), 25, draw, text=clause_words)
        if chosen >= 0:
            ui.memory["amend.clause"] = found[chosen].clause
            ui.memory.pop("amend.value", None)
        clause = next((one for one in offered if one.clause == ui.memory.get("amend.clause")), None)
        right = Box(inner.x + LIST + 24, inner.y, inner.w - LIST - 24, inner.h)
        if clause is None:
            ui.paragraph(
                right,
                translate(
                    "Choose a clause. Any member may propose new wording, and the council votes on it at its next session."
                ),
                14,
                ui.colours.second,
            )
        elif clause_editor(ui, view, organisation, clause, right):
            opened.closed = True
    if opened.closed:
        view.dialog = None


def chosen_parts(ui: Ui, clause: AmendableClause, value: int, box: Box) -> tuple[int, float]:
    """Draw a switch for each member of a set-valued clause, in two columns. Return the new bit mask and the height used."""
    bits, chosen = [bit for bit, part in enumerate(clause.parts) if part != "none"], value
    for index, bit in enumerate(bits):
        place = Box(box.x, box.y + 26 * (index // 2), box.w, 24).columns(2, 8)[index % 2]
        on = toggle(ui, f"amend.part.{bit}", place, choice_label(clause.parts[bit]), bool(value >> bit & 1))
        chosen = chosen | 1 << bit if on else chosen & ~(1 << bit)
    if chosen != value:  # a higher bit stands for the general rule, which a choice replaces
        chosen &= (1 << len(clause.parts)) - 1
    return chosen, 26.0 * ((len(bits) + 1) // 2)


LARGE_FORCE = 60_000.0
"""The men up to which a player can propose a rapid reaction force, however small it is today."""


def clause_editor(ui: Ui, view: View, organisation: str, clause: AmendableClause, box: Box) -> bool:
    """Draw the editor for one clause. Return True if the amendment was proposed."""
    c = ui.colours
    ui.text(box.x, box.y, sentence_case(clause_title(clause.name, view.game.names.language)), 18, c.text, "bold", most=box.w)
    in_force = translate("In force: {value}", value=clause_sentence(view, clause, clause.value))
    y = box.y + 44 + ui.paragraph(Box(box.x, box.y + 32, box.w, 120), in_force, 14, c.second)
    known = ui.memory.get("amend.value", clause.value)
    value = float(known) if isinstance(known, (int, float)) else clause.value
    if clause.parts:
        mask, used = chosen_parts(ui, clause, int(value), Box(box.x, y, box.w, 24))
        value, y = float(mask), y + used - 40
    elif clause.choices:
        first = min(0, int(clause.low))  # -1 stands for nobody
        labels = [clause_value(clause, one) for one in range(first, len(clause.choices))]
        value = float(first + drop_down(ui, "amend.choice", Box(box.x, y, box.w, 34), labels, int(value) - first))
    else:
        high = min(clause.high, max(10.0, clause.value * 3)) if clause.unit != "share" else min(1.0, clause.high)
        step = 1.0 if clause.is_whole or high > 3 else 0.01
        if clause.unit == "persons":
            high, step = min(clause.high, max(LARGE_FORCE, 4.0 * clause.value)), 500.0
        value = slider(ui, "amend.slider", Box(box.x, y, box.w, 36), value, clause.low, high, step, clause_value(clause, value))
    if value != clause.value:
        proposed = translate("Proposed: {value}", value=clause_sentence(view, clause, value))
        y += ui.paragraph(Box(box.x, y + 48, box.w, 120), proposed, 14, c.gold) + 6
    ui.memory["amend.value"] = value
    action = view.seen.council.amendment(organisation, clause.clause, value)
    if value == clause.value:
        action = action._replace(refusal=clause.refusal or Refusal(None, "this wording is already in force"))
    return offer_order(ui, view, "amend", action, Box(box.x, y + 48, box.w, box.bottom - y - 48))
