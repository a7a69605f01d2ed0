"""What is told as certain before the night is so in the morning: a forecast knows what it does not know."""

import pytest
from led_fights import Outlook, led_by

from sim.game.battles.battle import Battle, next_turn
from sim.game.session import Game
from sim.rules.orders.troop_orders import theatre_of

CERTAIN = 0.995
"""From here on a screen says 100 %."""


@pytest.mark.parametrize(("bookmark", "seat"), [("bloody-january", "KAZ"), ("forty-four-days", "ARM")])
def test_a_place_that_is_held_for_certain_is_held(bookmark, seat):
    told = 0
    for seed in (1, 8):
        game = Game.start("real-timeline", seed, {seat: "person"}, bookmark=bookmark)
        serial = led_by(game, seat)[0]
        for _ in range(3):
            game.advance(max(game.day, next_turn(game, serial)), answers=False)
            if theatre_of(game.space, serial) < 0:
                break
            battle = Battle(game, serial, seat)
            odds = Outlook(battle).places
            assert game.give(battle.order("lead")) is None
            game.advance(game.day + 1, answers=False)
            slot = theatre_of(game.space, serial)
            for place, chances in zip(battle.places, odds, strict=True) if slot >= 0 else ():
                status = int(game.space.world.theatre_places["status"][slot, place])
                told += max(chances) > CERTAIN
                assert chances[status] > 1.0 - CERTAIN, (seed, game.today, place, chances, status)
    assert told >= 6, "something is certain"
