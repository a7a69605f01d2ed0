"""The order catalogue: a listed price is what the order takes from the state's budget, in every list that shows it."""

from datetime import date

import pytest

from sim.game.core.forks import fork_with_orders
from sim.game.diplomacy.available_orders import OrderCatalogue, available_orders
from sim.game.session import Game
from sim.rules.orders.prices import REWARD_STEP, free_influence, free_money


@pytest.fixture(scope="module")
def game():
    """Russia with a motion before the council."""
    game = Game.start("real-timeline", 1, {"RUS": "person"}, bookmark="bloody-january")
    game.pass_time(date(2022, 1, 6), answers=False)
    assert game.motions()
    return game


def spent_on(game, order):
    """Return the influence and money that an order takes from Russia's budget."""
    fork, state = fork_with_orders(game.space, game.setting, game.names, [order]), game.names.state("RUS")
    return [free(game.space, game.setting, state) - free(fork, game.setting, state) for free in (free_influence, free_money)]


def test_an_available_order_costs_its_price(game):
    offered = [one for one in available_orders(game.space, game.setting, game.names, "RUS") if one.refusal is None]
    assert {"lobby", "pay", "press", "budget", "membership"} <= {one.order.kind for one in offered}
    for one in offered:
        assert spent_on(game, one.order) == pytest.approx([one.price.influence, one.price.money]), one.label


def test_a_state_without_money_is_offered_aid_only_on_request_and_with_a_refusal(game):
    fork, armenia = game.space.fork(), game.names.state("ARM")
    fork.world.states["treasury"][game.names.state("RUS")] = 0.0
    catalogue = OrderCatalogue(fork, game.setting, game.names, "RUS", by="policy")
    assert catalogue.affordable_aid(armenia, 0.4) == []
    (aid,) = catalogue.affordable_aid(armenia, 0.4, otherwise=REWARD_STEP)
    assert (aid.order.value, aid.order.by) == (REWARD_STEP, "policy") and "available" in aid.refusal.text
