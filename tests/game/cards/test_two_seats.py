"""With two players, one seat's cards say nothing that the other seat's choice has made false."""

from datetime import date

from sim.game.review.card_contradictions import contradictions
from sim.game.session import Game


def test_the_chair_hears_of_no_troops_when_kazakhstan_calls_nobody():
    game = Game.start("real-timeline", 1, {"KAZ": "person", "ARM": "person"}, bookmark="bloody-january")
    for state, card, answer in (("KAZ", "the-airport-is-gone", "alone"), ("ARM", "four-in-the-morning", "sign")):
        cabinet = game.cabinets[state]
        cabinet.deal()
        assert cabinet.take(card, answer) is None
        cabinet.close()
    game.pass_time(date(2022, 1, 31), answers=False)
    assert not [event for event in game.events if event.kind == "force mobilised"]
    told = " ".join(result.text["en"] for result in game.cabinets["ARM"].ledger.told)
    assert "owe you a favour" in told and "aircraft" not in told and "troops" not in told
    assert contradictions(game) == []
