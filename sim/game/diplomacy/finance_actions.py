"""The orders for garrisons and budgets that concern a state, each with its label, price and any refusal."""

from collections.abc import Iterator

from sim.game.core.finance_effects import members_of
from sim.game.diplomacy.available_orders import Action, OrderCatalogue, Price
from sim.rules.orders.order import Order
from sim.rules.vocab import finance
from sim.rules.world.campaigns.garrison_orders import garrison_bill, garrison_obstacle
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message

LABELS = {
    "pay_first": Message("pay first: {}"),
    "reduce": Message("reduce: {}"),
    "hand_over": Message("hand over to its host: {}"),
    "take_pay": Message("take over the pay: {}"),
    "advance_pay": Message("advance the back pay: {}"),
    "raise_transfer": Message("raise the transfer: {}"),
    "cut_transfer": Message("cut the transfer: {}"),
    "withhold": Message("withhold the contribution: {}"),
    "resume": Message("pay the contribution again: {}"),
}
FOREIGN = (finance.DISBANDED, finance.NOT_COMMANDED, finance.NO_CLAIM, finance.ALREADY_PAID, finance.NO_HOST)
"""Obstacles that show that an order does not concern a state, so that it is not listed."""


def describe_finance_order(names: Names, kind: str, option: str, subject: int, whom: str | None) -> Message:
    """Return the label of an order for a garrison or budget."""
    if kind == "garrison":
        return LABELS[option].fill(names.text("garrisons", subject))
    is_transfer = option.endswith("_transfer")
    return LABELS[option].fill(names.text("states", names.state(whom)) if is_transfer else names.text("budgets", subject))


def finance_actions(catalogue: OrderCatalogue) -> Iterator[Action]:
    """Yield a state's orders for the garrisons that it commands or could pay, and for the budgets that it holds or pays into."""
    space, setting, names, state = catalogue.space, catalogue.setting, catalogue.names, catalogue.index

    def action(kind: str, option: str, subject: int, whom: str | None = None, bill: float = 0.0) -> Action:
        points = float(catalogue.parameters.finance_influence)
        price = Price(points, bill, Message("{:g} points of influence", points))
        label = describe_finance_order(names, kind, option, subject, whom)
        return catalogue.action(Order(catalogue.state, kind, option, subject, whom=whom), "finance", label, price)

    for garrison in range(len(names.garrisons)):
        for number, option in enumerate(finance.GARRISON_ORDERS[1:], 1):
            if garrison_obstacle(space.world, setting, state, garrison, number) not in FOREIGN:
                yield action("garrison", option, garrison, bill=garrison_bill(space.world, setting, state, garrison, number))
    for budget in range(len(names.budgets)):
        members = members_of(space, setting, budget)
        if setting.budget_definitions["payer"][budget] == state:
            for member in members:
                yield from (action("finance", one, budget, names.states[member]) for one in ("raise_transfer", "cut_transfer"))
        elif state in members:
            yield action("finance", "resume" if space.world.budget_shares["withheld"][budget, state] else "withhold", budget)
