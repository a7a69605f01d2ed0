"""The rollout service: forks leave the game alone, orders apply in sequence, and rollouts can be continued."""

from pathlib import Path

import numpy as np
import pytest

from sim.game.forecasting.rollouts import Rollouts
from sim.game.session import Game, Order
from sim.rules.orders.order_log import OrderRefused
from sim.rules.orders.prices import free_money

SIX = str(Path(__file__).resolve().parents[2] / "worlds" / "six.yaml")


@pytest.fixture(scope="module")
def game():
    return Game.start(SIX, seed=5, governors={"CEL": "person"})


@pytest.fixture(scope="module")
def spending(game):
    """An order that the treasury covers once but not twice."""
    return Order("CEL", "budget", "do", value=0.6 * free_money(game.space, game.setting, game.names.state("CEL")))


def test_orders_change_the_rollouts_but_not_the_game_or_the_starting_point(game, spending):
    rollouts = Rollouts.of(game)
    before = game.digest(), rollouts.masked.space.digest()
    plain, ordered = (start.run(0.5, 2).result() for start in (rollouts, rollouts.with_orders([spending])))
    assert (ordered.fan("readiness", "CEL").quantiles[:, -1] > plain.fan("readiness", "CEL").quantiles[:, -1]).all()
    assert (game.digest(), rollouts.masked.space.digest()) == before


def test_an_order_is_checked_after_the_earlier_ones(game, spending):
    with pytest.raises(OrderRefused, match="million USD; only"):
        Rollouts.of(game).with_orders([spending, spending])


def test_a_reused_buffer_keeps_nothing_of_earlier_orders(game, spending):
    rollouts, buffer = Rollouts.of(game), game.space.fork()
    rollouts.with_orders([spending], buffer)
    assert rollouts.with_orders([], buffer).masked.space.digest() == rollouts.masked.space.digest()


def test_continued_rollouts_equal_those_of_one_long_call(game):
    rollouts = Rollouts.of(game)
    assert np.array_equal(rollouts.run(1.0, 2, first=3).values[3:], rollouts.run(1.0, 5).values[3:])


def test_each_purpose_and_branch_has_its_own_random_numbers(game):
    assert Rollouts.of(game).key == Rollouts.of(game, branch=0).key
    assert len({Rollouts.of(game).key, Rollouts.of(game, "cards").key, Rollouts.of(game, branch=1).key}) == 3
