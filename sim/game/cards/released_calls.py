"""Methods of a government in version 0.1.0 that the game itself no longer needs. `Cabinet` offers each under its name."""

from collections.abc import Mapping

import numpy as np

from sim.game.cards.evaluation import MINISTERS, Advisers
from sim.game.cards.membership_feedback import seat_words
from sim.game.cards.previews import world_after_answer
from sim.game.forecasting.goal_chances import BRANCHES, GoalOdds
from sim.game.forecasting.rollouts import Rollouts
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.scenario.models.cards import CardEntry
from sim.utils.deprecation import warn_deprecated
from sim.utils.language.messages import Message

NO_OUTLOOK = "dealing needs no forecast; use `game.foresight.goal_odds`"


def look_ahead(cabinet: Advisers, branches: int = BRANCHES, about: str = "") -> GoalOdds:
    """Prepare a forecast of the government's goals, with the card `about` left to ministers. `GoalOdds.run` computes it."""
    space = world_after_answer(cabinet, about, None) if about else None
    return GoalOdds(Rollouts.of(cabinet.game, "goals", space, branch=0), cabinet.game.goals(cabinet.state), branches)


def odds(cabinet: Advisers, name: str, answer: str | None) -> np.ndarray:
    """Forecast each open goal's probability if an answer succeeds, or for None if ministers settle the card."""
    warn_deprecated("`Cabinet.odds`", "use `game.foresight.goal_odds(state, cabinet.world_after(card, answer))`")
    goals = tuple(goal for goal in cabinet.game.goals(cabinet.state) if goal.is_open)
    rollouts = Rollouts.of(cabinet.game, "goals", world_after_answer(cabinet, name, answer), branch=0)
    return np.array([*GoalOdds(rollouts, goals).run().chances().values()])


def weigh_all(cabinet: Advisers) -> None:
    """Do nothing: there are no probabilities to prepare."""
    warn_deprecated("`Cabinet.weigh_all`", NO_OUTLOOK)


def foresee(cabinet: Advisers, outlook: object, stamp: tuple[int, ...]) -> None:
    """Do nothing: a government keeps no forecast."""
    warn_deprecated("`Cabinet.foresee`", NO_OUTLOOK)


def hear_council(cabinet: Advisers, name: str, answer: str, chance: float) -> None:
    """Do nothing: forecasts simulate the council."""
    warn_deprecated("`Cabinet.hear_council`", NO_OUTLOOK)


def left(cabinet: Advisers, card: CardEntry) -> tuple[float, float, float]:
    """Return the points of threat, home and trust that apply if a card is left to ministers."""
    warn_deprecated("`Cabinet.left`", "use `DealtCard.left`")
    if card.leave.answer is None:
        return card.leave.moves
    threat, home, trust = (MINISTERS * points for points in card.answers[card.leave.answer].works.moves)
    return threat, home, trust


def left_price(cabinet: Advisers, name: str) -> float:
    """Return the months of budget that ministers spend if a card is left to them."""
    warn_deprecated("`Cabinet.left_price`", "use `DealtCard.left_price`")
    return cabinet.ministers_act(name, cabinet.whom_of(name)).treasury


def seat(cabinet: Advisers, organisation: str | None) -> Mapping[str, str]:
    """Return the placeholders that describe the value of membership."""
    warn_deprecated("`Cabinet.seat`", "use `sim.game.cards.membership_feedback.seat_words`")
    return seat_words(cabinet, organisation or cabinet.game.scenario.focus)


def too_dear(cabinet: Advisers, order: Order) -> str:
    """Return why the government's influence is not enough for an order, or "" if it is."""
    warn_deprecated("`Cabinet.too_dear`", "use `game.try_order`")
    price, influence = cabinet.price_of(order._asdict()), cabinet.ledger.influence
    return Message("it costs {} influence; you have {}", price, round(influence, 1)) if price > influence else ""


def beyond_purse(cabinet: Advisers) -> float:
    """Return the part of the treasury that is committed to today's orders, in million USD."""
    warn_deprecated("`Cabinet.beyond_purse`", "the government's money is the state's treasury")
    return float(cabinet.game.space.world.states["treasury"][cabinet.state_index]) - cabinet.ledger.money * cabinet.month_money


def next_aims(cabinet: Advisers) -> tuple[str, ...]:
    """Return no goals to choose from."""
    warn_deprecated("`Cabinet.next_aims`", "the engine sets the goals of later years; read `game.goals`")
    return ()


def choose_aim(cabinet: Advisers, name: str) -> Refusal | None:
    """Refuse, as `next_aims` offers nothing."""
    warn_deprecated("`Cabinet.choose_aim`", "the engine sets the goals of later years; read `game.goals`")
    return Refusal(None, "this goal cannot be chosen now")
