"""A card does not deny a clause that the charter has gained, or blame allies who have come."""

from typing import Any

import pytest
from game.cards.written_cards import does, in_hand

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.country_history import Past
from sim.game.cards.dealing import wording
from sim.game.session import Game


def cabinet_of(seat: str, bookmark: str) -> Cabinet:
    """A government on the first day of a start of the real timeline."""
    return Game.start("real-timeline", 3, {seat: "person"}, bookmark=bookmark).cabinet


def amend(cabinet: Cabinet, clauses: dict[str, Any]) -> None:
    """Change the charter by a card's effect, without a vote."""
    assert in_hand(cabinet, does({"amend": {"organisation": "CSTO", "set": clauses}})).take("test", "it") is None


@pytest.mark.parametrize(
    ("seat", "bookmark", "card", "case", "denial"),
    [
        ("ARM", "forty-four-days", "asked-appeal-black-lake", "border", "only if the council first rules"),
        ("KGZ", "four-nights-in-june", "osh-burns", "revolt", "only against an attack from outside"),
    ],
)
def test_a_card_knows_that_the_charter_now_allows_troops(seat, bookmark, card, case, denial):
    cabinet = cabinet_of(seat, bookmark)
    before = cabinet.cards[card].worded(wording(cabinet, card, "")).text
    amend(cabinet, {"in_case_of": {case: "peacekeepers"}})
    after = cabinet.cards[card].worded(wording(cabinet, card, "")).text
    assert denial in before["en"] and denial not in after["en"]
    assert "charter allows troops" in after["en"] and after["ru"] != before["ru"]


@pytest.mark.parametrize(("helped", "guests", "is_dealt"), [(0, False, True), (1, False, False), (0, True, False)])
def test_allies_who_came_are_not_blamed_for_an_earlier_refusal(monkeypatch, helped, guests, is_dealt):
    cabinet = cabinet_of("ARM", "forty-four-days")
    world = cabinet.game.space.world
    seat = int(world.now["focus"][0]), cabinet.state_index
    world.seats["asked"][seat], world.seats["helped"][seat], world.seats["grievance"][seat] = 2, helped, 0.3
    monkeypatch.setattr(Cabinet, "past", Past(True, frozenset(), 0, guests=guests))
    assert (cabinet.find_subject("nobody-came") is not None) == is_dealt
