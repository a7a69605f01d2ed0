"""An ending names the answers that moved something, and praises none that failed."""

from sim.game.cards.ledger import CardResult, Ledger, Turn
from sim.game.review.epilogue import turning_points
from sim.orders.meter_readings import Meters


def test_an_answer_that_failed_is_no_turn_for_the_better():
    ledger = Ledger(Meters(50.0, 50.0, 50.0), 1.0, 6)
    praised, harmful, small = Turn(1, "vote", "run", 30, 46), Turn(2, "war", "wait", 46, 40), Turn(3, "bread", "buy", 40, 43)
    ledger.turns += [praised, harmful, small]
    assert turning_points(ledger) == [praised, harmful, small], "nobody knows yet what comes of them"
    ledger.told += [
        CardResult(day, card, part, {}, "", (0.0, 0.0, 0.0), {})
        for day, card, part in ((4, "vote", "fails"), (5, "war", "fails"))
    ]
    assert turning_points(ledger) == [harmful, small]
