"""Find a fight to test, and read what orders do to it."""

import numpy as np

from sim.game.battles.battle import fights_of, is_left, next_turn
from sim.game.forecasting.crisis_outcomes import LIVES, FightForecast
from sim.rules.fights.order_preview import SEEN
from sim.rules.orders.troop_orders import packed
from sim.rules.vocab import theatre as words


def led_by(game, state):
    """Return the fights that a state commands itself, soonest turn first."""
    mine = [serial for serial in fights_of(game.space, game.names.state(state)) if not is_left(game, serial, state)]
    return sorted(mine, key=lambda serial: (next_turn(game, serial), serial))


class Outlook:
    """What the rollouts of a fight show after some orders, from the side of the state that gives them."""

    def __init__(self, battle, orders=(), lives=LIVES):
        self.rollouts = seen = battle.fight._replace(space=battle.with_orders(orders), is_spare=True).rollouts(lives)
        columns, forecast = dict(zip(SEEN, seen.T, strict=True)), FightForecast.of(seen)
        ground = np.where(columns["ground"] < 0.0, columns["kept"], columns["ground"])
        own = (lambda share: share) if battle.side == words.HOLDER else (lambda share: 1.0 - share)
        self.ends, self.dead, self.ended, self.keeps = forecast.ends, forecast.dead, columns["outcome"], own(columns["kept"])
        self.ground = 100.0 * own(ground).mean()
        self.places = [[np.mean(columns[f"place{place}"] == status) for status in range(3)] for place in battle.places]

    def __eq__(self, other):
        return np.array_equal(self.rollouts, other.rollouts)


def call_up(battle):
    """Return the order that calls up a quarter of a side's reserves."""
    return battle.order("reinforce", float(int(0.25 * battle.space.world.theatre_sides["reserve"][battle.slot, battle.side])))


def recall(battle, unit):
    return battle.order("recall", packed(unit, 0))


def give_all(game, orders):
    """Give some orders, and return the first refusal or None."""
    return next(filter(None, map(game.give, orders)), None)
