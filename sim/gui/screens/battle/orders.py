"""The battle's order bar: the selected unit, the six order kinds or one kind's options, and the drafted orders."""

from sim.game.battles.outlook import Outlook
from sim.game.view.battlefield import advised_order
from sim.gui.i18n import translate, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, explain
from sim.gui.number_format import format_number
from sim.gui.portrait_choice import local_face
from sim.gui.screens.battle.protocols import BattleControls
from sim.gui.screens.battle.side_panels import format_frequency
from sim.gui.screens.battle.state import BattleView, OrderOption
from sim.gui.screens.common.battle_text import (
    ORDER_ICONS,
    ORDER_MEANINGS,
    ORDER_TITLES,
    ORDERS,
    TASK_WORDS,
    begin_words,
    commander_words,
    format_troops,
    status_label,
)
from sim.report.names import sentence_case
from sim.vocab import theatre as words


def orders_bar(ui: Ui, operations: BattleControls, front: BattleView, box: Box) -> None:
    """Draw the order bar."""
    ui.panel(box)
    ui.block("operations.orders", box)
    inner = box.inset(14, 12)
    left = min(500.0, max(190.0, inner.w * (0.27 if inner.w >= 1400 else 0.2)))
    right = min(380.0, max(196.0, inner.w * 0.21))
    unit_part(ui, operations, front, Box(inner.x, inner.y, left - 12, inner.h))
    middle = Box(inner.x + left, inner.y, inner.w - left - right - 16, inner.h)
    if front.chosen:
        possibilities(ui, operations, front, middle)
    else:
        six_orders(ui, operations, front, middle)
    summary(ui, operations, front, Box(inner.right - right, inner.y, right, inner.h))


def unit_part(ui: Ui, operations: BattleControls, front: BattleView, box: Box) -> None:
    """Draw the selected unit."""
    c, view = ui.colours, operations.view
    unit = next((one for one in front.drafted_units() if one.row == front.unit), None)
    tall = box.h >= 130
    size = min(98.0, box.h - 20) if box.w >= 300 else 0.0
    x = box.x + (size + 16 if size else 0)
    wide = box.right - x
    if unit is None:
        ui.paragraph(Box(box.x, box.y, box.w, box.h), translate("Choose a unit on the map."), 15, c.second)
        return
    if size:
        draw_face(
            ui,
            local_face(view.game.scenario, "commander", unit.state or ""),
            c.gold,
            box.x,
            box.y + 2,
            size,
            view.flag(unit.state),
        )
    name = front.unit_label(unit.row)
    if ui.text_width(name, 11, "bold") > wide:
        name = translate("Contingent") if unit.is_guest else translate("Army brigade")
    ui.text(x, box.y, name, ui.fitting(name, 18 if tall else 15, wide, "bold", 11), c.text, "bold", most=wide)
    fatigue = translate("rested") if unit.ready >= 0.85 else translate("tired") if unit.ready >= 0.45 else translate("worn out")
    y = box.y + (27 if tall else 21)
    ui.text(x, y, translate("{n} men · {rest}", n=format_troops(unit.men), rest=fatigue), 14, c.second, most=wide)
    if tall:
        threatened = front.target == unit.stood
        line = commander_words(unit.ready, unit.lost, unit.arrives, threatened)
        ui.text(x, y + 24, line, 14, c.gold, most=wide)
    y = box.bottom - (48 if tall else 40)
    free = front.free_orders - sum(order.option not in words.PLANS for order in front.orders)
    for place in range(words.FREE_COMMANDS):
        spent = place >= max(0, free)
        ui.box((x + 24 * place, y + 4, 18, 11), c.gold if not spent else c.raised, 3, c.gold if not spent else c.edge)
    at = x + 24 * words.FREE_COMMANDS + 8
    ui.text(
        at,
        y,
        translate_plural("{n} order left", "{n} orders left", max(0, free)),
        14,
        c.text,
        "medium",
        most=box.right - at,
    )
    more = translate("a third costs a little influence") if free > 0 else translate("one more costs a little influence")
    ui.text(x, y + 20, more, 14, c.third, most=wide)


def six_orders(ui: Ui, operations: BattleControls, front: BattleView, box: Box) -> None:
    """Draw the six order kinds, and on a front the plan. Unavailable ones show why."""
    shown = ORDERS if front.battle.plans else ORDERS[:-1]
    for place, (kind, part) in enumerate(zip(shown, box.columns(len(shown), 8), strict=True)):
        offers = front.offers(kind)
        open_ones = [offer for offer in offers if not offer.refusal]
        # the most informative reason at a lost location
        attack = next((offer.refusal for offer in offers if offer.order.option == "assault"), "")
        reason = "" if open_ones else attack or (offers[0].refusal if offers else translate("choose a unit first"))
        drawn_up = any(offer.order in front.orders for offer in offers)
        title, meaning, reason, note = (
            translate(ORDER_TITLES[kind]),
            translate(ORDER_MEANINGS[kind]),
            "" if drawn_up else reason,
            "",
        )
        if kind in AT_ONCE and len(open_ones) == 1 and not drawn_up and (outcome := ends_words(front, open_ones[0])) != "…":
            meaning, note = outcome, f"{sentence_case(meaning)}: {outcome}"
        if tile(ui, f"operations.order.{kind}", part, place, title, ORDER_ICONS[place], meaning, reason, drawn_up, note):
            operations.choose(kind)


def possibilities(ui: Ui, operations: BattleControls, front: BattleView, box: Box) -> None:
    """Draw the selected order's options (locations or tasks), each with its effect."""
    offers = front.offers(front.chosen)
    for place, part in enumerate(box.columns(len(offers) + 1, 8)):
        if place == len(offers):
            if tile(ui, "operations.back", part, -1, translate("Back"), "arrow-left", ui.hint("menu")):
                front.chosen = ""
            return
        offer = offers[place]
        outcome = effect(front, offer) if not offer.refusal else ""
        if front.chosen == "move" and outcome:
            outcome = translate("{does}: {what}", does=translate(TASK_WORDS[offer.order.option]), what=outcome)
        if tile(ui, f"operations.option.{place}", part, offer.key, offer.title, offer.icon, outcome, offer.refusal):
            operations.take(offer.order)


def tile(
    ui: Ui, id: str, box: Box, place: int, title: str, icon: str, below: str, reason: str = "", on: bool = False, note: str = ""
) -> bool:  # fmt: skip
    """Draw a large numbered button with an icon, title and caption. Return True if it was pressed and is enabled."""
    c = ui.colours
    state = f"disabled: {reason}" if reason else "on" if on else ""
    hit = ui.hit(id, box, text=title, state=state, group="operations.orders")
    ground = mix_colours(c.panel, c.gold, 0.18) if on else c.pressed if hit.hovered and not reason else c.raised
    ui.box(
        box,
        mix_colours(ground, c.panel, 0.6) if reason else ground,
        7,
        c.gold if on else c.line if reason else c.edge,
        1.4 if on else 1.0,
    )
    ink = c.third if reason else c.text
    tall = box.h >= 110
    if place >= 0 and box.w >= 50:
        ui.text(box.x + 8, box.y + 5, str(place + 1), 14, c.third, "medium")
    ui.icon(
        icon, box.x + box.w / 2, box.y + box.h * (0.3 if tall else 0.26), 26 if tall else 18, c.gold if on else ink, centre=True
    )
    size = 15 if tall else 14
    ui.text(box.x + box.w / 2, box.y + box.h * 0.5, title, size, ink, "bold", "middle", most=box.w - 8)
    said = reason or below
    room = max(1, int((box.h * 0.5 - 26) // 17))
    lines = list(ui.lines_of(said, box.w - 10, 14))
    is_cut = len(lines) > room
    if is_cut:
        lines = [*lines[: room - 1], f"{lines[room - 1]} …"]  # the tooltip has the full text
    for number, line in enumerate(lines):
        y = box.y + box.h * 0.5 + 24 + 17 * number
        ui.text(box.x + box.w / 2, y, line, 14, c.bad if reason else c.second, "regular", "middle", most=box.w - 8)
    ui.focus_ring(id, box, 7)
    if is_cut or (note and not reason):  # a tooltip that repeats the caption would only cover other buttons
        explain(ui, id, box, lambda: Tip(title, translate("cannot be done") if reason else "", note=reason or note or said))
    if hit.clicked:
        ui.sounds.append("press" if not reason else "refuse")
    return hit.clicked and not reason


SURE = 2.0
"""Number of standard errors from which a change in deaths is reported."""
AT_ONCE = ("reinforce", "home", "talks")
"""Orders that are drafted with one press, so their effect is shown on the button."""
CLEARLY = 5
"""Change in the outcome's value, in points out of 100, from which it is called clear instead of slight."""
UNMOVED = 0.005
"""If an order changes chances by less than this, its effect on deaths is shown instead."""


def effect(front: BattleView, offer: OrderOption) -> str:
    """Summarise an order's effect on its location, on deaths or on the outcome."""
    if front.is_planned(offer.order):
        return translate("as planned")
    before, after = front.ordered, front.weighing.look((*front.orders, offer.order))
    if before is None or after is None:
        return "…"
    option = offer.order.option
    if option in ("guard", "assault", "patrol", "separate", "assign") and offer.place >= 0:
        return change_at(front, offer.place, before, after)[0]
    if option in ("evacuate", "relief"):
        return lives_words(before, after)
    return ends_words(front, offer)


def change_at(front: BattleView, place: int, before: Outlook, after: Outlook) -> tuple[str, bool]:
    """Describe how orders change a location's chances, or else the deaths, and return whether that is an improvement."""
    one, other = front.chances_at(before, place), front.chances_at(after, place)
    status, gained, saved = words.HELD, abs(other[words.HELD] - one[words.HELD]), abs(other[words.LOST] - one[words.LOST])
    if max(gained, saved) < UNMOVED:
        return lives_words(before, after), after.dead <= before.dead
    if gained < saved / 2:  # a lost location becomes contested before it is held
        status = words.CONTESTED if front.status(place) == words.LOST else words.LOST
    old, new = one[status], other[status]
    text = translate(
        "{status} {before} → {after}",
        status=status_label(status, front.is_challenger),
        before=format_frequency(old),
        after=format_frequency(new),
    )
    return text, new <= old if status == words.LOST else new >= old


def lives_words(before: Outlook, after: Outlook) -> str:
    """Describe the change in deaths. A change within sampling noise gets no number."""
    more = after.dead - before.dead
    count = round(abs(more))
    if count < max(1.0, SURE * before.unsure):
        return translate("little change in deaths")
    return (
        translate_plural("{n} fewer death", "{n} fewer deaths", count, n=format_number(count))
        if more < 0
        else translate_plural("{n} more death", "{n} more deaths", count, n=format_number(count))
    )


def ends_words(front: BattleView, offer: OrderOption) -> str:
    """Describe how an order changes the expected outcome."""
    before, after = front.ordered, front.weighing.look((*front.orders, offer.order))
    if before is None or after is None:
        return "…"
    gain = round(after.worth - before.worth)
    if not gain:
        return lives_words(before, after)
    if gain > 0:
        return translate("a better outcome") if gain >= CLEARLY else translate("a slightly better outcome")
    return translate("a worse outcome") if -gain >= CLEARLY else translate("a slightly worse outcome")


def advice(ui: Ui, front: BattleView, box: Box) -> None:
    """Draw the General Staff's advice, which a click drafts, or a note that the commanders' plan stands."""
    c, order = ui.colours, advised_order(front.weighing.best)
    if order is None:
        ui.text(
            box.x, box.y, translate_term(front.plan) or translate("Your commanders follow their plan."), 14, c.second, most=box.w
        )
        return
    words_ = translate("The staff advises: {what}", what=front.said(order))
    hit = ui.hit("operations.advice", box._replace(h=20), text=words_)
    ui.icon("star", box.x, box.y + 3, 13, c.gold)
    ink = c.text if hit.hovered else c.gold
    if ui.text_width(words_, 12, "medium") > box.w - 20:  # wrap instead of truncating
        ui.paragraph(Box(box.x + 19, box.y, box.w - 20, box.h), words_, 14, ink)
    else:
        ui.text(box.x + 19, box.y, words_, ui.fitting(words_, 14, box.w - 20, "medium", 12), ink, "medium")
    ui.focus_ring("operations.advice", box._replace(h=20))
    if hit.clicked:
        front.draw_up(order)


def summary(ui: Ui, operations: BattleControls, front: BattleView, box: Box) -> None:
    """Draw the drafted orders, their effect and the button that starts the turn."""
    c, high = ui.colours, 52.0 if box.h >= 130 else 38.0
    y, room = box.y, int((box.h - high - 6) // 22)
    for place, order in enumerate(front.orders[: max(1, room)]):
        spot = Box(box.right - 22, y, 22, 20)
        said = front.said(order)
        ui.text(box.x, y, said, ui.fitting(said, 14, box.w - 28, "medium", 11), c.text, "medium", most=box.w - 28)
        if button(
            ui,
            f"operations.strike.{place}",
            spot,
            icon="x",
            quiet=True,
            tell=lambda: Tip(translate("Cancel this order"), "Backspace"),
        ):
            front.strike_out(order)
        y += 22
    if not front.orders:
        ui.text(box.x, y, translate("No orders"), 15, c.text, "medium", most=box.w)
        if room >= 2:
            advice(ui, front, Box(box.x, y + 22, box.w, 36))
    elif room > len(front.orders):
        plain, ordered = front.plain, front.ordered
        if plain is not None and ordered is not None:
            change, better = change_at(front, front.place, plain, ordered)
            text = translate("{place}: {what}", place=sentence_case(front.location_name(front.place)), what=change)
            if ui.text_width(text, 12, "medium") > box.w:  # drop the name; the location is marked on the map
                text = sentence_case(change)
            hue = c.good if better else c.bad
            ui.text(box.x, y, text, ui.fitting(text, 14, box.w, "medium", 12), hue, "medium", most=box.w)
    spot = Box(box.x, box.bottom - high, box.w, high)
    title = begin_words(front.theatre.turn_days) if front.is_due else translate("Give the orders")
    if button(
        ui, "operations.begin", spot, title, "moon" if front.theatre.turn_days == 1 else "play", primary=True, action="", size=16
    ):
        operations.begin()
