"""Methods of a government in version 0.1.0 that the game itself no longer needs. Each warns and names its replacement."""

from collections.abc import Mapping

import numpy as np

from sim.game.cards.evaluation import MINISTERS, Advisers
from sim.game.cards.membership_feedback import seat_words
from sim.game.forecasting.goal_chances import GoalOdds
from sim.game.forecasting.rollouts import Rollouts
from sim.orders.edits import Refusal
from sim.orders.order import Order
from sim.scenario.models.cards import CardEntry
from sim.utils.deprecation import Retired, warn_deprecated
from sim.utils.messages import Message

NO_OUTLOOK = "dealing needs no forecast; use `game.foresight.goal_odds`"


class ReleasedCalls(Advisers):
    """The deprecated part of `Cabinet`."""

    outlook = Retired(None, NO_OUTLOOK)

    def odds(self, name: str, answer: str | None) -> np.ndarray:
        """Forecast each open goal's probability if an answer succeeds, or for None if ministers settle the card."""
        warn_deprecated("`Cabinet.odds`", "use `game.foresight.goal_odds(state, cabinet.world_after(card, answer))`")
        goals = tuple(goal for goal in self.game.goals(self.state) if goal.is_open)
        rollouts = Rollouts.of(self.game, "goals", self.world_after(name, answer), branch=0)
        return np.array([*GoalOdds(rollouts, goals).run().chances().values()])

    def weigh_all(self) -> None:
        """Do nothing: there are no probabilities to prepare."""
        warn_deprecated("`Cabinet.weigh_all`", NO_OUTLOOK)

    def foresee(self, outlook: object, stamp: tuple[int, ...]) -> None:
        """Do nothing: a government keeps no forecast."""
        warn_deprecated("`Cabinet.foresee`", NO_OUTLOOK)

    def hear_council(self, name: str, answer: str, chance: float) -> None:
        """Do nothing: forecasts simulate the council."""
        warn_deprecated("`Cabinet.hear_council`", NO_OUTLOOK)

    def left(self, card: CardEntry) -> tuple[float, float, float]:
        """Return the points of threat, home and trust that apply if a card is left to ministers."""
        warn_deprecated("`Cabinet.left`", "use `DealtCard.left`")
        if card.leave.answer is None:
            return card.leave.moves
        threat, home, trust = (MINISTERS * points for points in card.answers[card.leave.answer].works.moves)
        return threat, home, trust

    def left_price(self, name: str) -> float:
        """Return the months of budget that ministers spend if a card is left to them."""
        warn_deprecated("`Cabinet.left_price`", "use `DealtCard.left_price`")
        return self.ministers_act(name, self.whom_of(name)).treasury

    def seat(self, organisation: str | None) -> Mapping[str, str]:
        """Return the placeholders that describe the value of membership."""
        warn_deprecated("`Cabinet.seat`", "use `sim.game.cards.membership_feedback.seat_words`")
        return seat_words(self, organisation or self.game.scenario.focus)

    def too_dear(self, order: Order) -> str:
        """Return why the government's influence is not enough for an order, or "" if it is."""
        warn_deprecated("`Cabinet.too_dear`", "use `game.try_order`")
        price, influence = self.price_of(order._asdict()), self.ledger.influence
        return Message("it costs {} influence; you have {}", price, round(influence, 1)) if price > influence else ""

    def beyond_purse(self) -> float:
        """Return the part of the treasury that is committed to today's orders, in million USD."""
        warn_deprecated("`Cabinet.beyond_purse`", "the government's money is the state's treasury")
        return float(self.game.space.world.states["treasury"][self.place]) - self.ledger.money * self.month_money

    def next_aims(self) -> tuple[str, ...]:
        """Return no goals to choose from."""
        warn_deprecated("`Cabinet.next_aims`", "the engine sets the goals of later years; read `game.goals`")
        return ()

    def choose_aim(self, name: str) -> Refusal | None:
        """Refuse, as `next_aims` offers nothing."""
        warn_deprecated("`Cabinet.choose_aim`", "the engine sets the goals of later years; read `game.goals`")
        return Refusal(None, "this goal cannot be chosen now")
