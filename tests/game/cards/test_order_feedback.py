"""What a government does on no card is heard of: who listened to it, who took its money, who was pressed."""

from datetime import date

import pytest

from sim.game.cards.catalog import MEASURE
from sim.game.forecasting.crisis_outcomes import Fight
from sim.game.session import Game
from sim.orders.order import Order
from sim.vocab import kinds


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


def test_a_mediation_is_told_with_what_it_changed(game):
    cabinet, war = game.cabinet, war_of(game)
    assert game.give(Order("KAZ", "mediate", "do", war)) is None
    left = cabinet.ledger.left
    game.pass_time(game.day + 1, answers=False)
    game.pass_time(game.day + 1, answers=False)
    told = [one for one in cabinet.ledger.told if one.card == MEASURE]
    assert [one.whom for one in told] == ["UKR"] and told[0].answer in ("calmed", "in-vain") and any(told[0].moves)
    assert cabinet.ledger.left == left, "it has been paid for once"
    game.pass_time(game.day + 40, answers=False)
    assert len([one for one in cabinet.ledger.told if one.card == MEASURE]) == 1, "it is heard once"


def test_who_is_heard_makes_an_agreement_likelier(game):
    fight = Fight.of(game, war_of(game))
    agreed = [sum(one.forecast().chance(end).value for end in ("settled", "frozen_line")) for one in (fight, fight.mediated())]
    assert agreed[1] >= agreed[0]


def test_what_the_script_does_is_nobodys_measure():
    game = Game.start("real-timeline", 1, {"RUS": "person"}, bookmark="bloody-january")
    game.pass_time(date(2022, 12, 1), answers=False)
    assert not [one for one in game.cabinet.ledger.told if one.card == MEASURE]
