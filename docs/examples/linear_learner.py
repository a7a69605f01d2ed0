"""Learn a calendar by trial and error, and compare the result with passing on other seeds.

    python docs/examples/linear_learner.py [TRAINING_GAMES [TEST_GAMES]]

A critic regresses the score on the position after the last move, which removes the luck of the last vote. The actor is a softmax
over the moves' features. After each round of games it takes a step along the natural policy gradient, which is the regression of
the critic's values on how the moves made differed from those that it expected to make. In the test it plays its likeliest move.
"""

import sys
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

import numpy as np
from gymnasium import Env
from scipy.special import softmax
from scipy.stats import sem, t

from sim.seats import summits_v1

Observation = dict[str, np.ndarray]
Policy = Callable[[Observation], np.ndarray]
"""Gives the probability of each action."""
FIRST_TEST_SEED = 2_000_001
POSITION = ("troops", "office", "independence")
IN_SEAT = [summits_v1.SEAT_FEATURES.index(name) for name in POSITION]
IN_MOVE = [summits_v1.MOVE_FEATURES.index(f"change_{name}") for name in POSITION]
READ = [index for index, name in enumerate(summits_v1.MOVE_FEATURES) if name.startswith(("change_", "bill_", "offends"))]
"""The columns that the actor reads. Every further one would need more games."""
ROUNDS, STEP = 8, 0.6
RIDGE = 10.0
"""Shrinks the weights as much as this many games in which the features had no effect."""


class Episode(NamedTuple):
    """A game's score, its first position, the `POSITION` after its last move, and how its moves differed from the average."""

    score: float
    opening: np.ndarray
    closing: np.ndarray
    differences: np.ndarray


def play(env: Env, policy: Policy, seed: int) -> Episode:
    """Play one game."""
    observation, _ = env.reset(seed=seed)
    rng = np.random.default_rng(seed)
    opening, differences = summits_v1.split(observation["observation"])[0][IN_SEAT], np.zeros(len(READ))
    closing = opening
    while True:
        chances, (seat, _, moves) = policy(observation), summits_v1.split(observation["observation"])
        action = int(rng.choice(len(chances), p=chances))
        if moves[:, IN_MOVE].any():
            closing = seat[IN_SEAT] + moves[action, IN_MOVE]
        differences += moves[action, READ] - chances @ moves[:, READ]
        observation, reward, terminated, truncated, info = env.step(action)
        if truncated:
            raise RuntimeError(f"the simulation failed with seed {seed}: {info['failure']}")
        if terminated:
            return Episode(float(reward), opening, closing, differences)


def regress(inputs: np.ndarray, targets: np.ndarray) -> np.ndarray:
    """Return the weights of a ridge regression on standardised inputs, in the inputs' own units."""
    scale = np.maximum(inputs.std(axis=0), 1e-4)
    scaled = (inputs - inputs.mean(axis=0)) / scale
    return np.linalg.solve(scaled.T @ scaled + RIDGE * np.eye(len(scale)), scaled.T @ (targets - targets.mean())) / scale


def explore(weights: np.ndarray, seen: Observation) -> np.ndarray:
    """Return the actor's probability of each action. It passes unless the question is a step of the calendar."""
    moves = summits_v1.split(seen["observation"])[2]
    is_open = moves[:, READ].any(axis=1) & moves[:, IN_MOVE].any()
    is_open[0] = True
    return softmax(np.where(is_open, moves[:, READ] @ weights, -np.inf))


def learn(env: Env, count: int) -> Policy:
    """Train on `count` games, and return the greedy policy. The opening position is among the inputs to absorb noise."""
    weights, history = np.zeros(len(READ)), []
    for seeds in np.array_split(np.arange(1, count + 1), min(ROUNDS, count)):
        games = [play(env, partial(explore, weights), int(seed)) for seed in seeds]
        history += games
        critic = regress(np.array([game.closing for game in history]), np.array([game.score for game in history]))
        _, openings, closings, differences = map(np.array, zip(*games, strict=True))
        weights = weights + STEP * regress(np.hstack([differences, openings]), closings @ critic)[: len(weights)]
    return lambda seen: np.eye(len(seen["action_mask"]))[np.argmax(explore(weights, seen))]


def compare(training_games: int = 800, test_games: int = 200) -> tuple[np.ndarray, np.ndarray]:
    """Return the scores of the learner and of passing, on the same unseen seeds."""
    env, seeds = summits_v1.env(ask=["decision"]), range(FIRST_TEST_SEED, FIRST_TEST_SEED + test_games)
    policies = (learn(env, training_games), lambda seen: np.eye(len(seen["action_mask"]))[0])
    learner, passing = (np.array([play(env, policy, seed).score for seed in seeds]) for policy in policies)
    return learner, passing


if __name__ == "__main__":
    learner, passing = compare(*map(int, sys.argv[1:3]))
    lead = learner - passing
    margin = t.ppf(0.975, len(lead) - 1) * sem(lead)
    print(f"learner {learner.mean():.1f}, passing {passing.mean():.1f}, lead {lead.mean():+.1f} ± {margin:.1f}")
