"""Orders to troops, through the one door: who may order what, why not, and what comes of it."""

from datetime import date

import pytest

from sim.game.session import Game
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import packed
from sim.rules.vocab import theatre as words


@pytest.fixture(scope="module")
def january():
    """Kazakhstan, governed by a person, in the first days of January 2022."""
    game = Game.start("real-timeline", seed=3, governors={"KAZ": "person"})
    while game.day < date(2022, 1, 5).toordinal():
        game.advance(date(2022, 1, 5), answers=False)
    (serial,) = [int(row.crisis) for row in game.space.world.theatres if row.crisis and row.aim == words.PROTEST]
    return game, serial


def order(serial, option, value=0.0, state="KAZ"):
    return Order(state, "command", option, serial, value)


@pytest.mark.extended
def test_the_theatre_is_seen_with_names_sides_and_chances(january):
    game, serial = january
    seen, ends = game.theatre(serial), game.ends(serial)
    assert [place.name for place in seen.places] == ["Almaty", "Almaty airport", "Nur-Sultan", "Taraz"]
    assert seen.sides[0].name == "Kazakhstan" and seen.sides[1].name == "protesters"
    assert 0.95 <= sum(ends.values()) <= 1.01 and ends["held"] > 0.4
    assert seen.places[0].name == "Almaty" and next(iter(ends)) == "held"


@pytest.mark.extended
def test_looking_changes_nothing(january):
    game, serial = january
    before = game.digest()
    assert game.theatre(serial) and game.ends(serial) and game.actions("KAZ")
    assert game.digest() == before


@pytest.mark.parametrize(
    "option, value, state, reason",
    [
        ("guard", packed(1, 9), "KAZ", "no such location"),
        ("guard", packed(4, 0), "KAZ", "not under this state's command"),
        ("guard", packed(1, 0), "BLR", "not under this state's command"),
        ("guard", 1.5, "KAZ", "does not identify a formation"),
        ("separate", packed(1, 0), "KAZ", "a party to the fight"),
        ("assault", packed(1, 2), "KAZ", "already hold"),
        ("reinforce", 1e6, "KAZ", "reservists"),
        ("reinforce", 100.0, "BLR", "only the parties"),
        ("talks", 0.0, "BLR", "only the parties"),
        ("withdraw", 0.0, "KAZ", "no troops here"),
        ("none", 0.0, "KAZ", "no order was chosen"),
    ],
)
def test_what_makes_no_sense_is_refused_with_its_reason(january, option, value, state, reason):
    game, serial = january
    before = game.digest()
    assert reason in game.try_order(order(serial, option, value, state)).reason
    assert game.digest() == before


def test_an_order_is_carried_out_in_the_morning_and_stands_for_some_turns(january):
    game, serial = january
    reserve = game.theatre(serial).sides[0].reserve
    assert game.give(order(serial, "patrol", packed(1, 0))) is None
    assert game.give(order(serial, "reinforce", 500.0)) is None
    game.advance(game.day + 1, answers=False)
    seen = game.theatre(serial)
    patrol = next(formation for formation in seen.formations if formation.row == 1)
    assert (patrol.place, patrol.task) == ("Almaty", "patrol")
    assert seen.sides[0].reserve <= reserve - 500.0
