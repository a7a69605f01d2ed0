"""What a card tells of a war is so on the map: it asks who holds the place that it speaks of."""

import re
from datetime import date

import pytest

from sim.game.cards.dealing import fits
from sim.game.session import Game
from sim.rules.vocab import theatre as words
from sim.rules.world.rng import hash_id
from sim.scenario.load import load

OF_THE_RECORD = ("a-page-from-istanbul", "a-street-in-a-suburb")
OTHERWISE = ("the-lifts-of-kyiv", "he-speaks-from-another-city")


def in_april(kyiv: int) -> Game:
    """Russia on 4 April 2022, with Kyiv as it is given."""
    game = Game.start("real-timeline", 1, {"RUS": "person"}, bookmark="bloody-january")
    game.pass_time(date(2022, 4, 4), answers=False)
    places = game.space.world.theatre_places
    places["status"][places["number"] == hash_id("kyiv")] = kyiv
    game._moved()  # the world was changed behind its back
    return game


@pytest.mark.parametrize(
    ("kyiv", "comes", "stays_away"), [(words.HELD, OF_THE_RECORD, OTHERWISE), (words.LOST, OTHERWISE, OF_THE_RECORD)]
)
def test_the_story_of_a_war_follows_the_front(kyiv, comes, stays_away):
    cabinet = in_april(kyiv).cabinet
    assert [name for name in (*comes, *stays_away) if fits(cabinet, name)] == [*comes]
    suburb = cabinet.script.holds("a-street-in-a-suburb", cabinet.whom_of("a-street-in-a-suburb"))
    assert suburb == (kyiv == words.HELD), "nobody has left a suburb of a city that he holds"


def test_cards_of_the_attacker_that_name_the_capital_ask_who_holds_it():
    """On record Kyiv stands: what its government does or is asked is told only where it does."""
    cards = load("real-timeline").scenario.cards
    telling = {
        name: card
        for name, card in cards.items()
        if re.search(r"\bKyiv\b", card.text["en"]) and "crisis_open(ukraine_2022)" in (card.when or "") and "RUS" in card.seats
    }
    assert set(telling) >= {*OF_THE_RECORD, *OTHERWISE}
    assert not [name for name, card in telling.items() if "place_lost(kyiv)" not in card.guard]
