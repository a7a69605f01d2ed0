"""The AI for states that pursue objectives: it simulates each plan with the scripted future hidden and picks the best.

The forks are those of a player's forecast, with other seeds and the script hidden. All plans share their random numbers, so
comparisons are paired. A plan that does not beat the built-in decision model is dropped. Plans are tried in rounds with more and
more rollouts, and the weakest are eliminated in each (sequential halving).
"""

from math import fsum
from typing import NamedTuple

import numpy as np

from sim.game.ai.plans import LEAVE, Plan, is_day_of_plans, plans_on, plans_unasked
from sim.game.core.measures import Measure
from sim.game.core.objectives import Objective, general, mean_of_general, objectives_of
from sim.game.core.players import LOOK_AHEAD, OBJECTIVES
from sim.game.core.protocols import Played
from sim.game.forecasting.forecast import Forecast
from sim.game.forecasting.goal_chances import GoalOdds
from sim.game.forecasting.hidden_information import MaskedWorld
from sim.game.forecasting.rollouts import Rollouts
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.vocab.readings import AT_DAY, AT_END


class Depth(NamedTuple):
    """The search depth of an AI difficulty: the horizon in years, and the rollouts per plan in each round."""

    years: float
    rounds: tuple[int, ...]


DEPTHS = {OBJECTIVES: Depth(0.5, (12,)), LOOK_AHEAD: Depth(3.0, (8, 20, 60))}
"""Chosen so that a decision takes at most half a second on one core in the real timeline."""
SURE = 1.0
"""Standard errors by which a plan must beat the default decision."""
WORTH = 0.0005
"""The minimum expected gain that justifies an order."""
LEFT = 0.4
"""The proportion of plans that reach the next round; at least one does."""
OWN_WEIGHT = 0.9
"""The weight of a state's scenario objectives, if any. The general objectives get the rest because they respond sooner."""
LASTING = 4.0
"""The half-life, in years, of a gain between the horizon and the date on which an objective is assessed."""
QUARTER = 3
"""Months between samples of a rollout."""


class PlanEvaluation(NamedTuple):
    """A plan with its mean score, its gain over the default decision (-1 to 1) and the gain's standard error."""

    plan: Plan
    value: float
    gain: float
    error: float


class Computer:
    """Plays the AI-controlled states of a game."""

    def __init__(self, levels: dict[str, str]) -> None:
        """Create the AI. `levels` gives each state's difficulty."""
        self.levels = levels

    def think(self, game: Played) -> None:
        """Answer the decisions due today and, on planning days, take worthwhile initiatives."""
        for state in self._due(game):
            for decision in game.waiting(state):
                if decision.deadline.toordinal() <= game.day:
                    purpose = f"computer {decision.serial}"
                    self.decide(game, state, plans_on(game, decision), purpose)
        if is_day_of_plans(game.day):
            for state in self.levels:
                self.decide(game, state, plans_unasked(game, state), f"computer {state}")

    def _due(self, game: Played) -> list[str]:
        """Return the AI states with a decision due today."""
        rows = game.space.world.decisions
        due = (rows["serial"] > 0) & (rows["option"] < 0) & (rows["deadline"] <= game.day)
        waiting = {int(state) for state in rows["state"][due]}
        return [state for state in self.levels if game.names.state(state) in waiting]

    def decide(self, game: Played, state: str, plans: list[Plan], purpose: str) -> None:
        """Give the orders of the preferred plan."""
        for order in preferred(game, state, plans, self.levels[state], purpose).orders:
            game.give(order)


def preferred(game: Played, state: str, plans: list[Plan], level: str, purpose: str) -> Plan:
    """Return the best plan if it clearly beats the default decision, otherwise `LEAVE`."""
    if not plans:
        return LEAVE
    best = max(weigh(game, state, plans, DEPTHS[level], purpose), key=lambda one: one.value)
    return best.plan if best.gain > max(WORTH, SURE * best.error) else LEAVE


class PlanEvaluator:
    """Evaluates a state's plans with the scripted future hidden and common random numbers."""

    def __init__(self, game: Played, blind: MaskedWorld, key: int, state: str, years: float) -> None:
        """Prepare rollouts with the RNG key `key` that last `years`, or until the game ends."""
        self.game, self.rollouts, self.state, self.years = game, Rollouts(blind, game.names, key), state, years
        self.ordered, self.scratch = blind.space.fork(), blind.space.fork()
        self.aims = [Aim.of(game, state, objective) for objective in objectives_of(game.scenario, state)]

    def scores(self, plan: Plan, first: int, count: int) -> np.ndarray:
        """Return a plan's scores in `count` rollouts starting at `first`. Raises ValueError if an order is refused."""
        rollouts = self.rollouts.with_orders(plan.orders, self.ordered)
        if self.game.setup.bookmark:  # a state's objectives are for the scenario's whole span, not for this game
            goals = self.game.beginning.goal_book.read(self.game.space.world, self.state)
            return GoalOdds(rollouts, goals, first + count, self.years).run(first, self.scratch).scores()[first:] / 100.0
        ticket = rollouts.run(self.years, count, first, QUARTER, self.scratch)
        found = ticket.so_far()
        return score_of(self.game, found._replace(values=found.values[first:]), ticket.ends[first:], self.state, self.aims)


def weigh(game: Played, state: str, plans: list[Plan], depth: Depth, purpose: str) -> list[PlanEvaluation]:
    """Evaluate plans by sequential halving, and return `LEAVE` and those that reached the last round."""
    rollouts = Rollouts.of(game, purpose)
    trial = PlanEvaluator(game, rollouts.masked, rollouts.key, state, depth.years)
    scores: dict[Plan, np.ndarray] = {plan: np.zeros(0) for plan in (LEAVE, *plans)}
    lived = 0
    for count in depth.rounds:
        if lived:
            scores = promising(scores)
        if len(scores) == 1:
            break
        scores = {plan: np.append(found, trial.scores(plan, lived, count)) for plan, found in scores.items()}
        lived += count
    return [compared(plan, found, scores[LEAVE]) for plan, found in scores.items()]


def promising(scores: dict[Plan, np.ndarray]) -> dict[Plan, np.ndarray]:
    """Return the scores of `LEAVE` and of the best plans whose gain exceeds `WORTH`."""
    gains = {plan: float((found - scores[LEAVE]).mean()) for plan, found in scores.items() if plan != LEAVE}
    most = max(1, round(LEFT * len(gains)))
    best = sorted((plan for plan, gain in gains.items() if gain > WORTH), key=lambda plan: -gains[plan])[:most]
    return {plan: scores[plan] for plan in (LEAVE, *best)}


def compared(plan: Plan, scores: np.ndarray, left: np.ndarray) -> PlanEvaluation:
    """Compare a plan with the default decision, paired by rollout."""
    gains = scores - left
    error = float(gains.std(ddof=1) / np.sqrt(len(gains))) if len(gains) > 1 else 0.0
    return PlanEvaluation(plan, float(scores.mean()), float(gains.mean()), error)


class Aim(NamedTuple):
    """An objective with its reading index and final assessment day; these are -1 and 0 for a general objective."""

    objective: Objective
    place: int
    day: int

    @classmethod
    def of(cls, game: Played, state: str, objective: Objective) -> "Aim":
        """Look up a state's objective in a game."""
        if objective.is_general:
            return cls(objective, -1, 0)
        place = game.reading_place(state, objective.name)
        asked = game.setting.asked[place]
        last = int(game.space.world.now["last_day"][0])
        return cls(objective, place, last if asked.way == AT_END else int(asked.day) if asked.way == AT_DAY else 0)

    def lasting(self, horizon: int) -> float:
        """Return the fraction of a gain at the horizon that remains on the assessment day."""
        return float(0.5 ** (max(0, self.day - horizon) / DAYS_IN_YEAR / LASTING))


def score_of(game: Played, forecast: Forecast, ends: np.ndarray, state: str, aims: list[Aim]) -> np.ndarray:
    """Return a state's score in each rollout, from 0 to 1."""
    group = game.names.organisations[int(game.space.world.now["focus"][0])]
    values, places = forecast.values.transpose(1, 0, 2), forecast.places
    parts = general(lambda name: values[:, :, places[Measure(name, state)]], values[:, :, places[Measure("credibility", group)]])
    common = mean_of_general(parts)
    if aims[0].objective.is_general:
        return common
    own = np.zeros(len(ends))
    passing = float(forecast.days[-1] - forecast.days[0]) / span_of(game)
    for aim in aims:
        if aim.objective.is_general:  # averaged over the whole game, so weight it by the horizon's part of that
            own += aim.objective.weight * passing * parts[aim.objective.name]
        else:
            own += aim.objective.weight * aim.lasting(int(forecast.days[-1])) * np.clip(ends[:, aim.place], 0.0, 1.0)
    whole = fsum(aim.objective.weight for aim in aims)
    return OWN_WEIGHT * own / whole + (1.0 - OWN_WEIGHT) * passing * common


def span_of(game: Played) -> float:
    """Return the length of the game in days."""
    now = game.space.world.now
    return float(now["last_day"][0] + 1 - now["first_day"][0])
