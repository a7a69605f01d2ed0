"""A mediation is paid for once, is reported in the chronicle, and makes an agreement likelier."""

from datetime import date

import pytest

from sim.game.forecasting.crisis_outcomes import Fight
from sim.game.session import Game
from sim.rules.orders.card_actions import POINT
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds


@pytest.fixture
def game() -> Game:
    """March 2022, while two of Kazakhstan's neighbours fight."""
    game = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january")
    game.pass_time(date(2022, 3, 2), answers=False)
    return game


def war_of(game: Game) -> int:
    """The serial of the war in Ukraine."""
    rows = game.space.world.crises
    open_ones = rows[(rows["stage"] == kinds.CRISIS_OPEN) & (rows["aggressor"] == game.names.state("RUS"))]
    return int(open_ones["serial"].max())


def test_a_mediation_is_paid_for_once_and_reported(game):
    cabinet, before = game.cabinet, game.cabinet.ledger.influence
    assert game.give(Order("KAZ", "mediate", "do", war_of(game))) is None
    paid = before - cabinet.ledger.influence
    assert paid == pytest.approx(float(game.setting.parameters["mediation_cost"][0]) / POINT)
    game.pass_time(game.day + 2, answers=False)
    assert cabinet.ledger.influence == pytest.approx(before - paid)
    assert [one.whom for one in game.events if one.kind == "mediated" and one.who == "KAZ"] == ["UKR"]


def test_who_is_heard_makes_an_agreement_likelier(game):
    fight = Fight.of(game, war_of(game))
    agreed = [sum(one.forecast().chance(end).value for end in ("settled", "frozen_line")) for one in (fight, fight.mediated())]
    assert agreed[1] >= agreed[0]
