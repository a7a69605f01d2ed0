"""Turn the `order` of a card's answer into an engine order, at the price that the engine charges everybody."""

from datetime import date
from typing import NamedTuple

import numpy as np

from sim.game.cards.government import Government
from sim.game.diplomacy.available_orders import STRENGTH, Action, OrderCatalogue, answer_order
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.orders.prices import open_crisis_index, price_of_reward
from sim.rules.vocab import kinds
from sim.rules.vocab.cards import INITIATIVES, WHOM
from sim.scenario.models.cards import OrderEntry
from sim.scenario.models.effects import choice_in
from sim.utils.language.messages import Message

GIFT_MONTHS = 2.0
"""The most that a reward of unstated strength costs, in months of discretionary funds."""
SMALLEST_GIFT = 0.05
"""The strength below which a reward is not worth offering."""
ANY_FORCE = ("rapid_reaction_force", "peacekeepers", "collective_defence")
FORCES = {
    kinds.AGGRESSION: ("collective_defence", "rapid_reaction_force", "peacekeepers"),
    kinds.BORDER_CLASH: ("peacekeepers", "rapid_reaction_force", "collective_defence"),
    kinds.UNREST: ("peacekeepers", "rapid_reaction_force"),
    kinds.DISASTER: ("rapid_reaction_force",),
    kinds.TRAFFICKING: ("rapid_reaction_force",),
}
"""The forces to ask for by kind of crisis, the most suitable first."""


class CardOrder(NamedTuple):
    """An answer's order today, or why it cannot be given. The price is in the engine's influence points and million USD."""

    order: Order | None
    refusal: str = ""
    influence: float = 0.0
    money: float = 0.0
    label: str = ""
    """Describes an initiative."""


def option_of(cabinet: Government, entry: OrderEntry) -> str:
    """Return the engine's name for an order's option."""
    if entry.kind != "choose":
        return entry.option
    choice = choice_in(cabinet.game.scenario.events[entry.of or ""].do)
    assert choice is not None  # checked when the scenario was loaded
    return f"option_{list(choice.options).index(entry.option) + 1}"


def crises_of(cabinet: Government, event: str) -> list[int]:
    """Return the serials of an event's open crises."""
    rows = cabinet.game.space.world.crises
    return rows["serial"][(rows["stage"] == kinds.CRISIS_OPEN) & (rows["event"] == cabinet.game.names.event(event))].tolist()


def urgency(decision: OpenDecision) -> tuple[date, int]:
    """Return the key by which open decisions are put to the player."""
    return decision.deadline, decision.serial


def decision_for(cabinet: Government, entry: OrderEntry) -> OpenDecision | None:
    """Return the most urgent open decision of the kind and on the subject that an order names, or None."""
    found = [one for one in cabinet.waiting() if one.kind == entry.kind]
    if found and entry.of is not None and entry.kind == "choose":
        found = [one for one in found if one.subject == cabinet.game.names.event(entry.of)]
    elif found and entry.of is not None and entry.kind in ("appeal", "escalate", "consent"):
        found = [one for one in found if one.subject in crises_of(cabinet, entry.of)]
    if entry.organisation is not None:
        found = [one for one in found if one.organisation == cabinet.script.organisation(entry.organisation)]
    return min(found, key=urgency, default=None)


def order_of(cabinet: Government, entry: OrderEntry, whom: str) -> CardOrder:
    """Return the order for an answer on a card about `whom`. Declining a decision that is not open needs no order."""
    decision = decision_for(cabinet, entry)
    if decision is not None and (option := option_of(cabinet, entry)) in decision.options:
        order = answer_order(decision, option)
        return CardOrder(order._replace(value=order.value * (entry.value or 1.0)))
    if entry.kind in INITIATIVES and entry.option != "stay":
        action = initiative(cabinet, entry, whom)
        if isinstance(action, str):
            return CardOrder(None, action)
        why = action.refusal.text if action.refusal is not None else ""
        label = Message("{}; uses a visit", action.label) if action.price.uses_visit else action.label
        return CardOrder(action.order, why, action.price.influence, action.price.money, label)
    if decision is not None and entry.kind == "choose":
        return CardOrder(None, Message("not possible as things stand"))
    if decision is not None:
        return CardOrder(None, Message("your treaty commitment leaves you no choice"))
    return CardOrder(None, "" if entry.declines or entry.option == "stay" else Message("that decision is not open today"))


def initiative(cabinet: Government, entry: OrderEntry, whom: str) -> Action | str:
    """Return an initiative with its price and refusal, or the reason why it has no object."""
    game, names = cabinet.game, cabinet.game.names
    catalogue = OrderCatalogue(game.space, game.setting, names, cabinet.state)
    if entry.kind == "budget":
        return catalogue.readiness((entry.value or 1.0) * cabinet.month_money)
    if entry.kind == "membership":
        organisation = names.organisation(cabinet.script.organisation(entry.organisation))
        return catalogue.membership(organisation, kinds.MEMBERSHIP_MOVES.index(entry.option))
    if entry.kind == "mediate":
        rows = game.space.world.crises
        fights = (rows["stage"] == kinds.CRISIS_OPEN) & (rows["aggressor"] >= 0)
        if entry.of is not None:
            fights &= rows["event"] == names.event(entry.of)
        else:
            party = names.state(cabinet.script.state(entry.whom or WHOM, whom))
            fights &= (rows["target"] == party) | (rows["aggressor"] == party)
        if not fights.any():
            return Message("there is no fight to mediate in")
        return catalogue.mediation(int(np.argmax(np.where(fights, rows["intensity"], -1.0))))
    other = names.state(cabinet.script.state(entry.whom or WHOM, whom))
    if entry.kind == "press":
        return catalogue.pressure(other, entry.option, entry.value or STRENGTH)
    if not catalogue.may_reward(other):
        return Message("you are fighting that state")
    full = price_of_reward(game.space, game.setting, other, 1.0)
    usual = max(SMALLEST_GIFT, min(STRENGTH, GIFT_MONTHS * cabinet.month_money / full)) if full > 0.0 else STRENGTH
    return catalogue.reward(other, entry.option, entry.value or usual)


def fitting_requests(cabinet: Government, decision: OpenDecision) -> set[str]:
    """Return what the generic appeal offers: no appeal, words, supplies, and the lawful force that suits the crisis."""
    rows = cabinet.game.space.world.crises
    kind = int(rows["kind"][open_crisis_index(cabinet.game.space, decision.subject)])
    force = next((one for one in FORCES.get(kind, ANY_FORCE) if one in decision.options), "mission")
    words = "statement" if "statement" in decision.options else "consultation"
    return {"none", words, "material_aid", force} & set(decision.options)
