"""Leading a fight: what each order changes, what is known of the enemy, what it costs, and that it is kept and played back."""

import os
import subprocess
from datetime import date
from pathlib import Path

import pytest
from brief import python
from led_fights import Outlook, call_up, give_all, led_by, recall

from sim.game.battles.battle import Battle, is_left, next_turn
from sim.game.core.standing_orders import HANDED_OVER, given
from sim.game.session import Game
from sim.game.storage import saves
from sim.rules.orders.card_actions import POINT
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER

pytestmark = pytest.mark.extended

CAPITAL, AIRPORT = 2, 1


def january(seed: int, day: date) -> Game:
    """Kazakhstan in January 2022, whose staff has led until a day."""
    game = Game.start("real-timeline", seed, {"KAZ": "person"}, bookmark="bloody-january")
    game.advance(day, answers=False)
    return game


def battle_of(game: Game, state: str = "KAZ") -> Battle:
    return Battle(game, led_by(game, state)[0], state)


def threatened() -> Battle:
    """The crowd is reported to go for the capital, which lies next door here: it would not walk 900 km."""
    game = january(1, date(2022, 1, 6))
    places, slot = game.space.world.theatre_places, battle_of(game).slot
    for side in ("latitude", "longitude"):
        places[side][slot, CAPITAL] = places[side][slot, 0] + 0.2
    game.advance(date(2022, 1, 8), answers=False)
    troops = game.space.world.formations[slot]
    for column in ("place", "stood"):  # the police and their allies are all still in Almaty
        troops[column][troops["side"] == words.HOLDER] = 0
    return battle_of(game)


@pytest.fixture(scope="module")
def capital():
    """Nobody stands where the crowd is going."""
    battle = threatened()
    assert int(battle.space.world.theatre_sides["shown"][battle.slot, 1]) == CAPITAL
    return battle


@pytest.fixture(scope="module")
def streets():
    """Two places of Almaty are contested."""
    return battle_of(january(2, date(2022, 1, 6)))


# -- the six orders, each in sign ------------------------------------------------------------------------------------------------


def held(battle, place, *orders):
    return Outlook(battle, orders).places[battle.places.index(place)][words.HELD]


def test_who_is_moved_to_a_threatened_place_keeps_it(capital):
    assert held(capital, CAPITAL) < 0.1 and held(capital, CAPITAL, capital.task("guard", 1, CAPITAL)) > 0.7


def test_an_attack_frees_a_contested_place(streets):
    assert held(streets, AIRPORT) < 0.1 and held(streets, AIRPORT, streets.task("assault", 2, AIRPORT)) > 0.7


def test_who_brings_people_out_saves_lives_and_holds_less(capital):
    guard, evacuate = (capital.task(task, 1, CAPITAL) for task in ("guard", "evacuate"))
    assert Outlook(capital, (evacuate,), 3000).dead < Outlook(capital, (guard,), 3000).dead
    assert held(capital, CAPITAL, evacuate) < held(capital, CAPITAL, guard)


def test_a_brigade_and_reserves_win_ground(streets):
    plain = Outlook(streets).ground
    assert Outlook(streets, (streets.order("assign", AIRPORT),)).ground > plain
    assert Outlook(streets, (call_up(streets),)).ground > plain


def test_who_goes_home_gives_ground_up(streets):
    assert Outlook(streets, (recall(streets, 2),)).ground < Outlook(streets).ground


def test_an_offer_of_talks_makes_a_settlement_likelier_and_calls_the_staffs_attack_off(streets):
    talks = (streets.order("talks"),)
    assert Outlook(streets, talks, 3000).ends["settled"].value > Outlook(streets, (), 3000).ends["settled"].value
    assert held(streets, 0, *talks) < held(streets, 0)


# -- what cannot be ordered says why ---------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "option, value, reason",
    [
        ("guard", 1, "the garrison cannot leave"),
        ("assault", 2, "the garrison cannot leave"),
        ("assign", 9, "no such location"),
        ("assign", 3, "can only be attacked"),
        ("recall", 40, "not under this state's command"),
        ("recall", 0, "the garrison cannot leave"),
        ("reinforce", 1e9, "reservists"),
    ],
)
def test_what_cannot_be_ordered_says_why(streets, option, value, reason):
    assert reason in streets.refusal(streets.order(option, float(value)))


def test_nobody_attacks_while_his_envoys_talk(streets):
    assault = streets.task("assault", 2, AIRPORT)
    assert "talks cannot be offered" in streets.refusal(streets.order("talks"), (assault,))


def test_the_last_formation_stays():
    game = january(1, date(2022, 1, 6))
    game.space.world.formations["garrison"][battle_of(game).slot] = 0
    battle = battle_of(game)
    for unit in (1, 2):
        assert game.give(recall(battle, unit)) is None
    game.advance(game.day + 1, answers=False)
    left = battle_of(game)
    (last,) = left.units
    assert "our last troops" in left.refusal(recall(left, last))


# -- what is known ---------------------------------------------------------------------------------------------------------------


def test_nothing_of_the_enemys_real_plans_is_in_the_odds(capital):
    before = Outlook(capital, (), 40)
    other = threatened()
    world, slot = other.space.world, other.slot
    world.theatre_sides["target"][slot, 1] = AIRPORT  # the report stays what it was
    assert Outlook(other, (), 40) == before


def test_looking_changes_nothing_and_gives_the_same_twice():
    game = january(1, date(2022, 1, 6))
    digest, battle = game.digest(), battle_of(game)
    orders = (battle.task("guard", 1, AIRPORT),)
    assert Outlook(battle, orders) == Outlook(battle_of(game), orders) != Outlook(battle) and game.digest() == digest


# -- leading ---------------------------------------------------------------------------------------------------------------------


def test_who_leads_is_not_bound_to_the_recorded_end_and_a_third_order_costs_influence():
    game = january(1, date(2022, 1, 6))
    battle = battle_of(game)
    slot = theatre_of(game.space, battle.serial)
    assert game.space.world.theatres["until"][slot] < NEVER
    orders = (battle.task("guard", 1, AIRPORT), battle.task("guard", 2, AIRPORT), battle.order("reinforce", 100.0))
    two = january(1, date(2022, 1, 6))
    assert give_all(two, orders[:2]) is None
    assert battle.price(orders) == 1 and give_all(game, orders) is None
    for one in (game, two):
        one.advance(one.day + 1, answers=False)
    assert game.cabinet.ledger.influence == pytest.approx(two.cabinet.ledger.influence - 1.0 / POINT)
    assert game.space.world.theatres["until"][slot] == NEVER


def test_a_fight_is_saved_loaded_and_played_back(tmp_path):
    game = january(1, date(2022, 1, 6))
    serial = led_by(game, "KAZ")[0]
    assert game.give(battle_of(game).task("guard", 1, AIRPORT)) is None
    game.advance(game.day + 1, answers=False)
    assert game.give(Order("KAZ", "command", "lead", serial)) is None and given(game, serial, "KAZ")[-1] == "lead"
    game.advance(next_turn(game, serial), answers=False)
    assert game.give(Order("KAZ", "command", HANDED_OVER, serial)) is None
    game.advance(game.day + 3, answers=False)
    path = saves.save(game, tmp_path / "fight.article4")
    loaded = saves.load(path)
    assert loaded.digest() == game.digest() == saves.replay(path).digest
    assert is_left(loaded, serial, "KAZ") and not led_by(loaded, "KAZ")


PLAIN = """
import hashlib, sys
import numpy as np
sys.path.insert(0, "tests")
from rules.fights.cases import laid_out
from sim.rules.compiler import call
from sim.rules.fights.order_preview import SEEN, look_ahead

small, seen = laid_out("Karabakh 2020"), np.zeros((3, len(SEEN)))
look_ahead(small.world, small.setting, 0, 0, 5, 90, 0.5, np.zeros((0, 2)), seen)
print(hashlib.sha256(seen.tobytes()).hexdigest())
"""


def test_compiled_and_plain_see_the_same():
    root, said = Path(__file__).resolve().parents[3], []
    for plain in ("0", "1"):
        done = subprocess.run(python(PLAIN), cwd=root, env={**os.environ, "NUMBA_DISABLE_JIT": plain},
                              capture_output=True, text=True, check=True)  # fmt: skip
        said.append(done.stdout)
    assert said[0] == said[1] and len(said[0]) > 60


def test_a_state_that_only_watches_leads_nothing():
    game = Game.start("real-timeline", 1, {"BLR": "person"})
    assert not led_by(game, "BLR")
    with pytest.raises(ValueError, match="no units in crisis"):
        Battle(game, 1, "BLR")
