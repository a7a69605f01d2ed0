"""The table of offers, shared by the council and the diplomacy panel, and the words for an offer's answer."""

from collections.abc import Sequence
from typing import NamedTuple

from sim.game.cards.ledger import season_price
from sim.game.view.bargains import Deal, Offer
from sim.gui.date_format import translate_refusal
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import explain
from sim.gui.number_format import format_number
from sim.gui.screens.common.card_text import format_budget
from sim.gui.screens.common.icons import dollars, points, signed
from sim.gui.view_state import View
from sim.orders.order import Order
from sim.report.deals import term_words
from sim.report.names import sentence_case
from sim.vocab import deals
from sim.vocab.number_format import percent
from sim.world.calendars import MOST_VISITS

ROW, HEADER = 27.0, 25.0
NOTICEABLE = 0.005
"""The smallest chance, or change of one, that is shown as more than zero."""
ACCEPTS, PASSING = 68.0, 82.0
"""Widths of the last two columns."""
PAYMENT_ICONS = {
    "money": "banknote", "debt_relief": "piggy-bank", "gas": "fuel", "arms": "sword", "shorter_mandate": "hourglass",
    "support": "vote", "clause": "file-pen-line", "office": "landmark", "troops": "users", "base_open": "tent",
    "base_closed": "log-out",
}  # fmt: skip
MOTIVE_WORDS = {
    "worth": "what it gets", "reluctance": "what it gives up", "leverage": "bargaining power", "relations": "relations with you",
}  # fmt: skip
REFUSAL_WORDS = {
    "worth": "it gains too little", "reluctance": "it would give up too much", "leverage": "it holds out for better terms",
    "relations": "it does not trust you",
}  # fmt: skip
"""Why an offer was refused, by the motive that weighed most against it."""


class OfferRow(NamedTuple):
    """A row of the table. `acceptance` and `gain` are None where they do not apply, and a `reason` disables the row."""

    id: str
    order: Order
    icon: str
    label: str
    price: str
    acceptance: float | None
    gain: float | None
    reason: str
    tip: Tip


def influence_words(view: View, amount: float) -> str:
    """Format influence points in the unit of the top bar."""
    return translate("{n} influence", n=format_number(season_price(amount), 1) if view.game.cabinet else f"{amount:g}")


def price_words(view: View, million: float) -> str:
    """Format million USD in the unit of the top bar: months of budget in a card game, otherwise dollars."""
    if (cabinet := view.game.cabinets.get(view.seat or "")) is not None and not cabinet.cash_unit:
        return translate("{n} money", n=format_budget(million / cabinet.month_money))
    return dollars(million) if million >= 10.0 else translate("${n} m", n=format_number(million, 1 if million >= 0.1 else 2))


def offer_row(view: View, offer: Offer, prefix: str, has_motion: bool = True) -> OfferRow:
    """Return an offer or a demand as a row whose id is `prefix` and the order's option."""
    term = deals.TERMS.index(offer.give)
    is_promise = term > deals.SHORTER_MANDATE
    label = sentence_case(term_words(term, view.game.names.language))
    if term == deals.SUPPORT:
        label = translate("Your aye on its next motion" if offer.order.kind == "offer" else "Its aye on your next motion")
    price = translate("a promise") if is_promise else price_words(view, offer.money) if offer.money else ""
    is_person = view.seen.council.is_player(offer.whom)
    reason = translate_refusal(offer.refusal.text) if offer.refusal else ""
    if not reason and not is_person and offer.acceptance < NOTICEABLE:
        reason = translate("it would refuse these terms")
    rows = [] if is_person else [TipRow(translate(MOTIVE_WORDS[name]), signed(value, 1)) for name, value in offer.motives]
    exchange = {"payment": offer.text, "request": term_words(deals.TERMS.index(offer.get), view.game.names.language)}
    if offer.order.kind == "offer":
        what = translate("You give: {payment}. You get: {request}.", **exchange)
    else:
        what = translate("You get: {payment}. You give: {request}.", **exchange)
    risk = translate(
        "It uses a visit. A refusal also costs {cost}, and two end the talks.", cost=influence_words(view, offer.influence)
    )
    if offer.kept is not None and not is_person and not reason:
        risk = (
            f"{translate('If it accepts, the chance that it votes as promised is {chance}.', chance=percent(offer.kept))} {risk}"
        )
    tip = Tip(label, view.state_name(offer.whom), rows, f"{what}\n{reason or risk}")
    return OfferRow(
        f"{prefix}.{offer.order.option}", offer.order, PAYMENT_ICONS[offer.give], label, price or translate("no cost"),
        None if is_person else offer.acceptance, offer.gain if has_motion else None, reason, tip,
    )  # fmt: skip


def visits_words(view: View) -> str:
    """Say how many visits the player has left."""
    return translate("Visits left: {n} of {all}", n=view.seen.council.visits(), all=MOST_VISITS)


def draw_header(ui: Ui, view: View, box: Box, title: str, has_motion: bool = True) -> None:
    """Draw the titles of the columns, and the visits that the player has left."""
    c, y, visits = ui.colours, box.y + 4, view.seen.council.visits()
    x = box.x + ui.text(box.x, y, title, 13, c.third, "medium") + 14
    ui.text(x, y, visits_words(view), 13, c.gold if visits else c.bad, "medium")
    right = box.right - 8
    if has_motion:
        ui.text(right, y, translate("passing"), 13, c.third, "medium", "right")
        right -= PASSING
    ui.text(right, y, translate("accepts"), 13, c.third, "medium", "right")
    ui.text(right - ACCEPTS, y, translate("price"), 13, c.third, "medium", "right")


def draw_row(ui: Ui, view: View, row: OfferRow, box: Box, owner: str, has_motion: bool = True) -> None:
    """Draw a row and give its order when it is clicked.

    A deal removes its rows, so the focus then moves to the widget `owner`; otherwise the next Enter would go to the default
    button.
    """
    c = ui.colours
    accepts = "–" if row.acceptance is None else percent(row.acceptance)
    gain = "–" if row.gain is None else points(row.gain)
    said = " · ".join((row.label, row.price, accepts, gain)[: 4 if has_motion else 3])
    hit = ui.hit(row.id, box, text=said, state=f"disabled: {row.reason}" if row.reason else "", group="offers")
    ground = mix_colours(c.raised, c.panel, 0.5) if row.reason else c.pressed if hit.hovered else c.raised
    ui.box(box, ground, 5, c.line if row.reason else c.edge)
    ink, y, right = c.third if row.reason else c.text, box.y + (box.h - 18) / 2, box.right - 8
    if has_motion:
        change = row.gain or 0.0
        colour = c.third if row.reason or abs(change) < NOTICEABLE else c.good if change > 0 else c.bad
        ui.text(right, y, gain, 13, colour, "bold", "right", most=PASSING)
        right -= PASSING
    ui.text(right, y, accepts, 13, ink, "bold", "right")
    right -= ACCEPTS
    right -= ui.text(right, y, row.price, 13, c.third if row.reason else c.second, align="right") + 10
    ui.icon(row.icon, box.x + 8, y + 2, 14, c.third if row.reason else c.gold)
    ui.text(box.x + 30, y - 1, row.label, 14, ink, "medium", most=right - box.x - 30)
    ui.focus_ring(row.id, box, 5)
    explain(ui, row.id, box, lambda: row.tip)
    if hit.clicked and row.reason:
        ui.sounds.append("refuse")
    elif hit.clicked and view.give(row.order) and row.order.kind in ("offer", "demand"):
        deal = view.game.deals(row.order.state)[-1]
        if ui.focus == row.id and deal.stage != "refused":
            ui.focus = owner
        ui.sounds.append("refuse" if deal.stage == "refused" else "press")
        view.tell(answer_words(view, deal), "refusal" if deal.stage == "refused" else "info")


def last_offer(view: View, whom: str | None, requests: Sequence[str]) -> Deal | None:
    """Return the player's latest offer to a state, or its latest demand if `whom` is the player, for one of the requests."""
    mine = [one for one in view.seen.council.deals() if one.proposer == view.seat and one.taker == whom and one.get in requests]
    return mine[-1] if mine else None


def answer_words(view: View, deal: Deal) -> str:
    """Return the answer to the player's offer or demand, with its reason."""
    other = deal.taker if deal.proposer == deal.giver else deal.giver
    capital, motives = view.capital(other), dict(deal.motives)
    if deal.stage == "offered":
        return translate("{capital} has not answered yet.", capital=capital)
    if other in view.game.seats.people:  # a person's reasons are unknown
        return translate("{capital} refuses." if deal.stage == "refused" else "{capital} accepts.", capital=capital)
    if deal.stage == "refused":
        why = "leverage" if sum(motives.values()) > 0.0 else min(motives, key=motives.__getitem__)
        return translate("{capital} refuses: {why}.", capital=capital, why=translate(REFUSAL_WORDS[why]))
    if motives["relations"] > motives["worth"]:
        return translate("{capital} accepts, out of friendship.", capital=capital)
    return translate("{capital} accepts: the terms are worth it.", capital=capital)
