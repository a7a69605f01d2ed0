"""Learn a calendar from random play, and compare the result with passing on other seeds.

    python docs/examples/linear_learner.py [TRAINING_GAMES [TEST_GAMES]]

A critic regresses the score on the position after the last move, which removes the luck of the last vote. An actor regresses the
critic's value on how the random moves differed from the average legal move, and then always plays the move that it values most.
"""

import sys
from collections.abc import Callable, Iterable
from typing import NamedTuple

import numpy as np
from gymnasium import Env
from scipy.stats import sem, t

from sim.seats import summits_v0

Observation = dict[str, np.ndarray]
Policy = Callable[[Observation], int]
FIRST_TEST_SEED = 2_000_001
POSITION = ("troops", "office", "independence")
IN_SEAT, IN_MOVE = ([names.index(name) for name in POSITION] for names in (summits_v0.SEAT_FEATURES, summits_v0.MOVE_FEATURES))
RIDGE = 3.0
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
    opening, differences = observation["seat"], np.zeros(len(summits_v0.MOVE_FEATURES))
    while True:
        action, seat, moves = policy(observation), observation["seat"], observation["moves"]
        differences += moves[action] - moves[observation["action_mask"] == 1].mean(axis=0)
        observation, reward, terminated, truncated, info = env.step(action)
        if truncated:
            raise RuntimeError(f"the simulation failed with seed {seed}: {info['failure']}")
        if terminated:
            return Episode(float(reward), opening, seat[IN_SEAT] + moves[action, IN_MOVE], differences)


def regress(inputs: np.ndarray, targets: np.ndarray) -> np.ndarray:
    """Return the weights of a ridge regression on standardised inputs, in the inputs' own units."""
    scale = np.maximum(inputs.std(axis=0), 1e-4)
    scaled = (inputs - inputs.mean(axis=0)) / scale
    return np.linalg.solve(scaled.T @ scaled + RIDGE * np.eye(len(scale)), scaled.T @ (targets - targets.mean())) / scale


def learn(env: Env, seeds: Iterable[int]) -> Policy:
    """Play at random, and return the greedy policy. The opening position is among the inputs to absorb noise."""
    rng = np.random.default_rng(0)
    games = [play(env, lambda seen: int(rng.choice(np.flatnonzero(seen["action_mask"]))), seed) for seed in seeds]
    scores, openings, closings, differences = map(np.array, zip(*games, strict=True))
    values = closings @ regress(closings, scores)
    weights = regress(np.hstack([differences, openings]), values)[: differences.shape[1]]
    return lambda seen: int(np.argmax(np.where(seen["action_mask"], seen["moves"] @ weights, -np.inf)))


def compare(training_games: int = 100, test_games: int = 40) -> tuple[np.ndarray, np.ndarray]:
    """Return the scores of the learner and of passing, on the same unseen seeds."""
    env, seeds = summits_v0.env(), range(FIRST_TEST_SEED, FIRST_TEST_SEED + test_games)
    policies = (learn(env, range(1, training_games + 1)), lambda _: 0)
    learner, passing = (np.array([play(env, policy, seed).score for seed in seeds]) for policy in policies)
    return learner, passing


if __name__ == "__main__":
    learner, passing = compare(*map(int, sys.argv[1:3]))
    lead = learner - passing
    margin = t.ppf(0.975, len(lead) - 1) * sem(lead)
    print(f"learner {learner.mean():.1f}, passing {passing.mean():.1f}, lead {lead.mean():+.1f} ± {margin:.1f}")
