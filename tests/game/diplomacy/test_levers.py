"""What levers gain: each is measured on top of what was ordered today already, and what it promises is what it brings."""

import pytest
from gui.games import under_consensus

from sim.game.diplomacy.levers import DRAWS
from sim.game.diplomacy.motion_view import MotionFork
from sim.game.session import AN_ANSWER, Game
from sim.rules.orders.order import Order

pytestmark = pytest.mark.extended


@pytest.fixture
def game() -> Game:
    """A game on the morning before a vote on the force that Kazakhstan has asked for."""
    one = Game.start("real-timeline", seed=7, governors={"KAZ": "person"})
    one.advance(one.last_day - 1200, answers=False)
    under_consensus(one)
    while one.advance(one.last_day).why == AN_ANSWER:
        appeal = next((found for found in one.waiting() if found.kind == "appeal"), None)
        if appeal is not None:
            assert one.give(Order("KAZ", "appeal", "peacekeepers", appeal.subject, organisation=str(appeal.organisation))) is None
        elif any(found.kind == "vote" for found in one.waiting()) and one.motion(one.motions()[0]).proposer == "KAZ":
            return one
    raise AssertionError("Kazakhstan never asked")


def gains(game: Game, serial: int) -> dict[Order, float]:
    """What each lever that is open gains."""
    return {lever.order: lever.gain for lever in game.levers(serial, "KAZ") if lever.gain is not None}


def test_what_was_ordered_before_is_not_counted_as_the_gain_of_what_comes_next(game):
    serial = game.motions()[0]
    idle = next(order for order in gains(game, serial) if order.option == "postpone")
    for _ in range(3):
        found = gains(game, serial)
        assert found[idle] == 0.0, "to put a vote off wins nothing by itself"
        best = max((order for order in found if order.kind != "amend"), key=lambda order: found[order])
        before = MotionFork(game.space, game.setting, serial).chance(draws=DRAWS)
        assert game.give(best) is None
        after = MotionFork(game.space, game.setting, serial).chance(draws=DRAWS)
        assert after - before == pytest.approx(found[best]) and after > before, "the order brings what it promised, at once"


def read_today(game: Game, serial: int) -> dict[str, float]:
    """The chance of a yes of each voter who thinks about a motion; who stays away from the table has none, whatever it thinks."""
    voters = game.motion(serial).voters
    return {voter.state: voter.yes for voter in voters if voter.chosen is None and voter.barred is None and voter.yes > 0.0}


def test_what_is_read_is_what_the_vote_is_judged_by(game):
    """The chance of each voter today, with an order given, is the one with which it votes tomorrow."""
    serial = game.motions()[0]
    best = max(gains(game, serial).items(), key=lambda one: one[1])[0]
    assert game.give(best) is None
    read = read_today(game, serial)
    while serial in game.motions() and game.today < game.motion(serial).deadline:
        game.advance(game.day + 1, answers=False)
        read = read_today(game, serial)
    game.advance(game.day + 1, answers=False)
    ruling = next(ruling for ruling in game.rulings if ruling.serial == serial)
    voted = {reason.state: reason.probability for reason in ruling.votes if reason.state in read and reason.state != "KAZ"}
    assert voted == {state: pytest.approx(read[state]) for state in voted} and voted
