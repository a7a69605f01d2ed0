"""What a program of version 0.1.0 asked of a government still has an answer, and that answer is true now."""

import pytest

from sim import _aliases
from sim.game.diplomacy import crisis_status
from sim.game.forecasting import goal_chances
from sim.game.session import Game
from sim.rules.orders.order import Order
from sim.utils import deprecation

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


@pytest.fixture(autouse=True)
def _fresh_warnings(monkeypatch):
    monkeypatch.setattr(_aliases, "_warned", set())
    monkeypatch.setattr(deprecation, "_warned", set())


@pytest.fixture
def cabinet():
    cabinet = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january").cabinet
    cabinet.look_ahead(2).live()
    cabinet.weigh_all()
    cabinet.deal()
    return cabinet


def test_the_attributes_of_removed_rules_warn_and_say_that_nothing_applies(cabinet):
    ledger, offer = cabinet.ledger, cabinet.hand[0].offers[0]
    with pytest.warns(DeprecationWarning, match="Offer.worth"):
        assert (offer.worth, offer.is_worn, offer.like) == (1.0, False, "")
    assert (ledger.worth("talk"), ledger.worth_of("card", "talk"), ledger.alike("talk"), ledger.sorts) == (1.0, 1.0, [], [])
    assert not any((ledger.failed, ledger.learnt, ledger.later, ledger.dry, ledger.beyond, *ledger.war))
    assert (ledger.kept, ledger.broken) == (0, 0)
    assert (cabinet.outlook, cabinet.next_aims()) == (None, ())
    assert cabinet.choose_aim("quiet-nights") is not None


def test_prices_agree_with_the_present_calls(cabinet):
    for card in cabinet.hand:
        assert cabinet.left_price(card.name) == card.left_price
        assert cabinet.left(card.entry) == pytest.approx(cabinet.ministers_act(card.name, card.whom).moves)
    assert cabinet.beyond_purse() == pytest.approx(0.0, abs=1e-6)
    assert [bool(cabinet.too_dear(Order("KAZ", "lobby", "yes", 1, points))) for points in (1.0, 500.0)] == [False, True]
    assert "members" in cabinet.seat(None)


def test_there_is_a_chance_for_each_open_goal(cabinet):
    cabinet.game.advance(cabinet.game.last_day - 20, answers=False)
    aims = goal_chances.open_aims(cabinet.ledger)
    assert [*aims] == [goal.name for goal in cabinet.game.goals("KAZ") if goal.is_open] != []
    odds = cabinet.odds("the-order", None)
    assert len(odds) == len(aims) and ((odds >= 0.0) & (odds <= 1.0)).all()


def test_the_chances_of_a_fight_are_those_of_the_forecast(cabinet):
    game, theatres = cabinet.game, crisis_status
    crisis = next(serial for serial in game.space.world.theatres["crisis"].tolist() if serial > 0)
    assert theatres.chances(game.space, game.setting, crisis) == pytest.approx(game.ends(crisis), abs=0.12)
    assert sum(theatres.chances_if_heard(game.space, game.setting, crisis).values()) == pytest.approx(1.0, abs=0.05)
    assert theatres.chances(game.space, game.setting, 10**6) == {}
