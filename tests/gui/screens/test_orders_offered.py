"""The orders that a fight offers: one key for one order, and a march that is named like the plan does what the plan does."""

from datetime import date

import pytest

from sim.game.battles.battle import led_by
from sim.game.session import Game
from sim.gui.screens.battle.orders import effect
from sim.gui.screens.battle.state import BattleView
from sim.gui.screens.common.battle_text import TASK_TITLES
from sim.vocab import theatre as words


def front_of(day: date, seed: int = 2) -> BattleView:
    game = Game.start("real-timeline", seed, {"KAZ": "person"}, bookmark="bloody-january")
    game.advance(day, answers=False)
    return BattleView(game, led_by(game, "KAZ")[0], "KAZ")


@pytest.fixture(scope="module")
def front():
    """Almaty on the sixth of January 2022."""
    found = front_of(date(2022, 1, 6))
    yield found
    found.close()


def test_an_order_has_the_same_key_for_every_unit(front):
    keys: dict[tuple[str, str], set[int]] = {}
    for unit in front.drafted_units():
        front.unit = unit.row
        for kind in ("task", "move", "assign"):
            offers = front.offers(kind)
            assert len({offer.key for offer in offers}) == len(offers), "no two share a key"
            for offer in offers:
                keys.setdefault((kind, offer.title), set()).add(offer.key)
    assert all(len(found) == 1 for found in keys.values())
    assert keys["task", "Attack"] == {list(TASK_TITLES).index("assault")}


def test_who_is_moved_where_he_was_to_attack_attacks_there(front):
    battle = front.battle
    rows = battle.space.world.formations[battle.slot]
    unit = next(unit for unit in front.drafted_units() if unit.obeys and not unit.is_guest and unit.row % words.EACH_SIDE)
    goal = next(place for place in battle.places if place != unit.stood and front.status(place) == words.CONTESTED)
    rows["place"][unit.row], rows["task"][unit.row] = goal, words.ASSAULT
    del front.units
    front.unit = unit.row
    front.offered.clear()
    moves = {offer.place: offer for offer in front.offers("move")}
    assert moves[goal].order.option == "assault" and effect(front, moves[goal]) == "as planned"
    rows["task"][unit.row] = words.GUARD
    del front.units
    front.offered.clear()
    assert next(offer for offer in front.offers("move") if offer.place == goal).order.option == "guard"
