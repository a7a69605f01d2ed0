"""Action dialogs: choose an amount, confirm an action, reduce a motion, or amend a charter clause."""

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.ledger import season_price
from sim.game.view.council import Action, AmendableClause, Prospect
from sim.game.view.law import sort_clauses
from sim.gui.i18n import translate, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.lists import virtual_list
from sim.gui.kit.modal import dialog
from sim.gui.kit.textfield import text_field
from sim.gui.kit.widgets import button, drop_down, slider, toggle
from sim.gui.number_format import format_number
from sim.gui.screens.common.card_text import format_budget
from sim.gui.screens.common.icons import dollars, money
from sim.gui.screens.common.measure_text import effect_preview
from sim.gui.screens.inspectors.organisation import choice_label, clause_sentence, clause_value
from sim.gui.screens.voting.offer_rows import influence_words, visits_words
from sim.gui.view_state import View
from sim.orders.card_actions import POINT
from sim.orders.order import Order
from sim.orders.prices import price_of_reward
from sim.report.names import clause_title, sentence_case
from sim.vocab.number_format import percent

WIDE = 560.0
LIST = 420.0
"""Width of the list of clauses."""
TURN_WORDS = {
    "lobby": "A call to {capital} would make that {chance}.", "pay": "Aid for {capital} would make that {chance}.",
    "amend": "Asking for less would make that {chance}.",
}  # fmt: skip
"""Text for the lever that would rescue a lost motion, by order kind."""


def amount_dialog(ui: Ui, view: View, action: Action) -> None:
    """Draw a slider for an action's amount (influence, strength or money), with its cost."""
    low, high, step, unit = limits(view, action)
    key = f"amount.{action.order.kind}.{action.order.option}"
    known = ui.memory.get(key, action.order.value)
    value = min(high, max(low, float(known) if isinstance(known, (int, float)) else action.order.value))
    with dialog(ui, "amount", sentence_case(translate_term(action.label)), 560, 320, "sliders-horizontal") as opened:
        inner = opened.inner
        ui.text(inner.x, inner.y, translate("How much?"), 14, ui.colours.second)
        value = slider(ui, "amount.value", Box(inner.x, inner.y + 26, inner.w, 36), value, low, high, step, shown(value, unit))
        ui.memory[key] = value
        order = action.order._replace(value=round(value, 4))
        reason = view.refusal(order)
        if action.price.uses_visit:
            ui.text(inner.right, inner.y, visits_words(view), 14, ui.colours.gold, align="right")
        cost = with_visit(action, price(view, action, value))
        ui.text(inner.x, inner.y + 74, translate("Price: {price}", price=cost), 14, ui.colours.text)
        told = reason or effect_preview(view, action, value)
        ui.paragraph(Box(inner.x, inner.y + 98, inner.w, 66), told, 14, ui.colours.bad if reason else ui.colours.second)
        if confirm(ui, inner, "amount", translate("Order it"), reason) and view.give(order):
            opened.closed = True
            ordered(view, action)
    if opened.closed:
        view.dialog = None


def ordered(view: View, action: Action) -> None:
    """Confirm an order to the player. Its result is reported on later days."""
    view.tell(translate("Ordered: {what}. The result will be reported.", what=translate_term(action.label)))


def limits(view: View, action: Action) -> tuple[float, float, float, str]:
    """Return the minimum, maximum, step and unit of an action's amount."""
    low, high = action.value_span or (0.0, 1.0)
    if action.order.kind == "budget":
        free = max(1.0, view.snapshot.state("treasury", view.seat or ""))
        return 1.0, max(2.0, free), max(1.0, round(free / 100)), "money"
    if action.order.kind == "lobby":
        cabinet = view.game.cabinets.get(action.order.state)
        if cabinet is not None:  # whole season points, as shown in the top bar
            return POINT, POINT * max(1, min(high // POINT, cabinet.ledger.left)), POINT, "season"
        return 1.0, max(2.0, min(high, view.snapshot.state("influence", view.seat or ""))), 1.0, "points"
    return max(low, 0.05), high, 0.05, "strength"


def shown(value: float, unit: str) -> str:
    """Format an amount in its unit."""
    if unit == "money":
        return money(value)
    if unit in ("points", "season"):
        if unit == "season":
            return translate("{n} influence", n=format_number(season_price(value), 1))
        return translate_plural("{n} point", "{n} points", round(value))
    return percent(value)


def price(view: View, action: Action, value: float) -> str:
    """Format the cost of an action at the given amount."""
    game, cabinet = view.game, view.game.cabinets.get(action.order.state)
    if action.order.kind in ("pay", "budget"):
        whom = game.names.state(action.order.whom) if action.order.kind == "pay" else -1
        million = price_of_reward(game.space, game.setting, whom, value) if whom >= 0 else value
        return money(million) if cabinet is None else money_price(cabinet, million)
    if action.order.kind == "lobby" and cabinet is not None:
        return translate("{n} influence", n=format_number(season_price(value), 1))
    if action.order.kind == "lobby":
        return translate_plural(
            "{n} point of influence, and a favour owed", "{n} points of influence, and a favour owed", round(value)
        )
    if action.order.kind == "press":
        wear = float(view.game.setting.parameters["pressure_affinity"][0]) * value
        return translate("ties −{n}, and they resent it; trade is lost", n=f"{100 * wear:.1f}")
    return action.price.text


def with_visit(action: Action, cost: str) -> str:
    """Add the visit that an action uses, if any, to the words for its cost."""
    return translate("a visit and {cost}", cost=cost) if action.price.uses_visit else cost


def price_words(view: View, action: Action) -> str:
    """Format an action's cost, using the top bar's units in a card game."""
    cabinet = view.game.cabinets.get(action.order.state)
    if cabinet is None:
        return translate_term(action.price.text)
    points = cabinet.price_of(action.order._asdict())
    if points:
        return translate("{n} influence", n=format_number(points, 1))
    if action.price.influence and not action.price.money:
        return influence_words(view, action.price.influence)
    return money_price(cabinet, action.price.money) if action.price.money else translate_term(action.price.text)


def money_price(cabinet: Cabinet, million: float) -> str:
    """Format million USD in the top bar's money unit, with the dollar amount."""
    if cabinet.cash_unit:
        return dollars(million)
    return translate("{n} of your money ({dollars})", n=format_budget(million / cabinet.month_money), dollars=dollars(million))


def confirm(ui: Ui, inner: Box, id: str, text: str, reason: str = "") -> bool:
    """Draw a dialog's confirm button and return whether it was pressed."""
    return button(
        ui,
        f"{id}.do",
        Box(inner.right - 200, inner.bottom - 42, 200, 40),
        text,
        "check",
        primary=True,
        reason=reason,
        default=True,
    )


def confirm_dialog(ui: Ui, view: View, action: Action) -> None:
    """Draw the confirmation of an irreversible action, with its cost and likely effect."""
    told = effect_preview(view, action, action.order.value)
    high = ui.paragraph_height(WIDE - 40, told, 14) + 8 if told else 0.0
    with dialog(ui, "sure", sentence_case(translate_term(action.label)), WIDE, 230 + high, "signature") as opened:
        inner = opened.inner
        ui.paragraph(
            Box(inner.x, inner.y, inner.w, 60), translate("Price: {price}", price=price_words(view, action)), 14, ui.colours.text
        )
        ui.paragraph(Box(inner.x, inner.y + 28, inner.w, high), told, 14, ui.colours.text)
        ui.paragraph(
            Box(inner.x, inner.y + 28 + high, inner.w, 60),
            translate("The order takes effect at the start of today. Rewinding to change it starts a new branch."),
            13,
            ui.colours.second,
        )
        if confirm(ui, inner, "sure", translate("Order it")) and view.give(action.order):
            opened.closed = True
            if action.order.kind == "propose" or action.order.option == "table_amendment":
                tabled(view, action.order)
            else:
                ordered(view, action)
    if opened.closed:
        view.dialog = None


def lost_words(view: View, found: Prospect) -> str:
    """Say who would oppose a prospective motion and what would change that. Empty if the motion has a chance."""
    if not found.against:
        return ""
    lever = found.lever
    blocks = translate("{state} is likeliest to say no.", state=view.state_name(found.against))
    if lever is None or lever.gain is None:
        return f"{blocks} {translate('Calls and aid would not change that, but a deal might.')}"
    capital = view.capital(lever.order.whom or found.against)
    return f"{blocks} {translate(TURN_WORDS[lever.order.kind], capital=capital, chance=percent(found.chance + lever.gain))}"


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


def before_tabling(ui: Ui, view: View, order: Order, box: Box) -> None:
    """Draw an amendment's chance of passing, or who would block it."""
    found = view.latest(view.seen.council.amendment_prospect(order))
    if found is None:
        return
    words = lost_words(view, found) or translate("Chance of passing: {chance}.", chance=percent(found.chance))
    ui.paragraph(box, words, 14, ui.colours.bad if found.against else ui.colours.second)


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
        value = slider(ui, "amend.slider", Box(box.x, y, box.w, 36), value, clause.low, high, step, clause_value(clause, value))
    if value != clause.value:
        proposed = translate("Proposed: {value}", value=clause_sentence(view, clause, value))
        y += ui.paragraph(Box(box.x, y + 48, box.w, 120), proposed, 14, c.gold) + 6
    ui.memory["amend.value"] = value
    order = Order(view.seat or "", "amend", "table_amendment", clause.clause, value, None, organisation)
    same = translate("this wording is already in force") if value == clause.value else ""
    reason = same or view.refusal(order)
    if reason:
        ui.paragraph(Box(box.x, y + 48, box.w, 60), reason, 13, c.bad)
    else:
        cost = float(view.game.setting.parameters["lobby_cost"][0])
        ui.text(box.x, y + 48, translate("Price: {price}", price=influence_words(view, cost)), 14, c.text)
        if ui.memory.get("amend.tried") == value:  # skip while the slider is being dragged
            before_tabling(ui, view, order, Box(box.x, y + 74, box.w, 60))
    ui.memory["amend.tried"] = value
    if confirm(ui, box, "amend", translate("Propose it"), reason) and view.give(order):
        tabled(view, order)
        return True
    return False
