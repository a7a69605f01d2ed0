"""An ally's withdrawal in a hot-seat game ends its part in the fight, for the table and the window alike."""

from pathlib import Path

import pytest

from sim.game.battles.battle import Battle, fights_of
from sim.game.turns.table import Table
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import commands_of, theatre_of

pytestmark = pytest.mark.extended

SAVE = Path(__file__).with_name("withdrawal-0.2.0.article4")
"""Written by release 0.2.0 just after Cuba withdrew, on a day on which the host's commanders had dropped their plan."""
CRISIS = 22


def test_a_save_of_that_moment_opens_and_plays_on():
    table = Table.load(SAVE)
    game, day = table.game, table.game.day
    cuba = game.names.state("CUB")
    assert commands_of(game.space, theatre_of(game.space, CRISIS), cuba)
    assert CRISIS not in fights_of(game.space, cuba)
    assert all(turn.seat != "CUB" for turn in table.schedule.waiting() if turn.kind == "plan")
    while table.question.day.toordinal() == day:
        table.play("pass")
    assert not commands_of(game.space, theatre_of(game.space, CRISIS), cuba)


def test_a_fight_is_listed_for_exactly_the_states_that_can_open_it():
    game = Table.load(SAVE).game
    for leaving in ("SIB", None):
        for state in game.names.states:
            if CRISIS in fights_of(game.space, game.names.state(state)):
                battle = Battle(game, CRISIS, state)
                assert battle.is_party or battle.units
            else:
                with pytest.raises(ValueError, match="has no units"):
                    Battle(game, CRISIS, state)
        if leaving is not None:
            assert game.give(Order(leaving, "command", "withdraw", CRISIS)) is None
