"""A card does not deny a clause that the charter has gained, or blame allies who have come."""

from typing import Any

import pytest
from game.cards.written_cards import does, in_hand

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.country_history import past_of
from sim.game.cards.dealing import wording
from sim.game.session import Game
from sim.rules.vocab import kinds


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


ASKS, REFUSES, GRANTS = (
    (kinds.E_APPEAL, kinds.PEACEKEEPERS),
    (kinds.E_ANSWERED, kinds.MISSION),
    (kinds.E_ANSWERED, kinds.PEACEKEEPERS),
)
COMES = (kinds.E_ARRIVED, 0)


@pytest.mark.parametrize(
    ("story", "is_dealt"),
    [
        ((ASKS, REFUSES), True),
        ((ASKS, GRANTS, COMES, ASKS, REFUSES), True),
        ((ASKS, REFUSES, ASKS), False),
        ((ASKS, REFUSES, ASKS, GRANTS), False),
        ((ASKS, COMES, REFUSES), False),
    ],
)
def test_allies_are_blamed_only_for_the_latest_appeal(monkeypatch, story, is_dealt):
    cabinet = cabinet_of("ARM", "forty-four-days")
    world, me = cabinet.game.space.world, cabinet.state_index
    world.seats["grievance"][int(world.now["focus"][0]), me] = 0.3
    ally = cabinet.game.names.state("RUS")
    events = [
        {"kind": kind, "detail": detail, "value": kinds.PEACEKEEPERS}
        | ({"who": ally, "whom": me} if kind == kinds.E_ARRIVED else {"who": me, "whom": -1})
        for kind, detail in story
    ]
    monkeypatch.setattr(cabinet.script.history, "read_past", lambda state: past_of(cabinet.game, me, events))
    assert (cabinet.find_subject("nobody-came") is not None) == is_dealt


@pytest.mark.parametrize(("unpaid", "is_dealt"), [("black-sea-fleet", True), ("yerevan-army", False)])
def test_the_carrier_is_for_sale_only_while_the_fleet_itself_is_unpaid(unpaid, is_dealt):
    cabinet = Game.start("preserved-ussr", 3, {"UNI": "person"}, bookmark="the-union-that-stayed").cabinet
    assert in_hand(cabinet, does({"set": {"back_pay": unpaid, "to": 2}})).take("test", "it") is None
    assert cabinet.script.holds("carrier-for-sale", "") == is_dealt
