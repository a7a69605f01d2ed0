"""While a calendar runs, its state wins votes only at visits and summits."""

from sim.game.session import Game
from sim.rules.orders.order import Order
from sim.rules.world.law import charter_clause


def test_lobbying_and_amendments_are_refused():
    game = Game.start("armenia-2020", 1, {"ARM": "person"}, bookmark="ceasefire")
    amendment = Order("ARM", "amend", "table_amendment", charter_clause("dissent"), 1.0, organisation="CSTO")
    for order in (Order("ARM", "lobby", "do", 1, 2.0, "RUS"), amendment):
        assert "only at its visits and summits" in game.give(order).text
    assert game.try_order(amendment._replace(state="RUS")) is None
