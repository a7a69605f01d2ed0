"""Make a refusal hold: an answer that declines closes the engine's decision, and ministers do not reverse it later."""

from collections.abc import Iterator

from sim.game.cards.card_orders import decision_for
from sim.game.cards.government import Government
from sim.game.diplomacy.available_orders import answer_order
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.rules.vocab.cards import DECLINES
from sim.scenario.models.cards import CardEntry, OrderEntry


def passed_over(card: CardEntry, answer: str) -> list[OrderEntry]:
    """Return the orders that other answers give for decisions which this answer declines by ignoring them."""
    chosen = card.answers[answer].order
    others = [one.order for one in card.answers.values() if one.order is not None and one.order.kind in DECLINES]
    return [order for order in others if chosen is None or chosen.kind != order.kind]


def implied_refusals(cabinet: Government, card: CardEntry, answer: str) -> Iterator[Order]:
    """Yield the orders that decline the open decisions which a card offers and the chosen answer ignores."""
    for decision in dict.fromkeys(decision_for(cabinet, order) for order in passed_over(card, answer)):
        if decision is not None and DECLINES[decision.kind] in decision.options:
            yield answer_order(decision, DECLINES[decision.kind])


def declines_appeal(card: CardEntry, answer: str) -> bool:
    """Return whether an answer turns down the call to a council."""
    if answer not in card.answers:
        return False
    order = card.answers[answer].order
    return (order is not None and order.kind == "appeal" and order.declines) or any(
        one.asks_council for one in passed_over(card, answer)
    )


def keep_refusals(cabinet: Government, is_asked: bool) -> bool:
    """Decline today's appeal decisions for the crises in which the player has declined to appeal.

    Args:
        is_asked: Whether the clock will stop for today's decisions. The player then decides again about a crisis that has
            lasted, and the refusal applies only if there is no answer.

    Returns:
        Whether such a crisis is still open, so that this has to be repeated tomorrow.
    """
    game, log = cabinet.game, cabinet.card_log
    rows = game.space.world.crises
    mine = (rows["stage"] == kinds.CRISIS_OPEN) & (rows["target"] == cabinet.state_index)
    if not mine.any():
        return False
    last = {
        entry["subject"]: entry
        for entry in game.branch.entries
        if entry["kind"] == "appeal" and entry["state"] == cabinet.state and entry["by"] == "person"
    }
    days = [log.answered_on[name][0] for name, answer in log.answers.items() if declines_appeal(cabinet.cards[name], answer)]
    refused = set()
    for serial, opened in zip(rows["serial"][mine].tolist(), rows["opened"][mine].tolist(), strict=True):
        if last[serial]["option"] == DECLINES["appeal"] if serial in last else any(day >= opened for day in days):
            refused.add(serial)
    for decision in cabinet.waiting() if refused else ():
        is_due = decision.kind == "appeal" and decision.subject in refused and decision.deadline.toordinal() <= game.day
        if is_due and not (is_asked and decision.subject in last):
            game.give(answer_order(decision, DECLINES["appeal"]))
    return bool(refused)
