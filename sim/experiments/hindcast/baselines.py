"""Baseline models that use no simulation. The simulation adds predictive value only if it beats them.

They are fitted on the simulation's own training data. Where the scored questions are that data, or there is none, each question
is forecast from the other questions, excluding other organisations' responses to the same crisis.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

import numpy as np
from scipy.optimize import minimize

from sim.experiments.hindcast.questions import FEWEST
from sim.experiments.hindcast.scores import Baseline

PRIOR = 0.5
"""Pseudo-count added to each outcome (Jeffreys prior), so that an unseen outcome remains possible."""
SHRINKAGE = 10.0
"""L2 penalty on the coefficients of standardised covariates, chosen for the best leave-one-alliance-out forecasts."""
BASE_RATE, PLAIN_FACTS = "base rate of the other crises", "plain facts of the day"


class Sample(NamedTuple):
    """The cases of one question: their outcomes, and optionally their covariates, one row per case."""

    outcomes: np.ndarray
    facts: np.ndarray | None = None


def fit_baselines(cases: Sample, training: Sample, answers: int, groups: Sequence[str], noun: str) -> list[Baseline]:
    """Return the forecasts of the base rate and, if the cases have covariates, of the regression.

    Args:
        cases: What is scored.
        training: What the baselines are fitted on. With fewer than `FEWEST` cases, they are fitted on the other groups instead.
        answers: The number of possible outcomes.
        groups: The crisis of each scored case.
        noun: What the cases are, in the plural.
    """
    is_trained = len(training.outcomes) >= FEWEST
    if is_trained:
        source = f"{len(training.outcomes)} training {noun}"
        rates = np.tile(frequencies(training.outcomes, answers), (len(groups), 1))
    else:
        source, rates = f"the other scored {noun}", base_rate(cases.outcomes, answers, groups)
    baselines = [Baseline(BASE_RATE, rates, source, is_constant=True)]
    if cases.facts is not None and training.facts is not None and is_trained:
        baselines.append(Baseline(PLAIN_FACTS, regression(training.facts, training.outcomes, answers, cases.facts), source))
    elif cases.facts is not None:
        baselines.append(Baseline(PLAIN_FACTS, from_facts(cases.facts, cases.outcomes, answers, groups), source))
    return baselines


def folds(groups: Sequence[str], crises: Sequence[str]) -> Iterator[tuple[np.ndarray, np.ndarray]]:
    """Yield a test mask and a training mask for each group.

    The training mask excludes the group itself and every question about a crisis that the group also faced.
    """
    names, events = np.array(groups), np.array(crises)
    for name in dict.fromkeys(groups):
        asked = names == name
        yield asked, ~asked & ~np.isin(events, events[asked])


def base_rate(outcomes: np.ndarray, answers: int, groups: Sequence[str], crises: Sequence[str] | None = None) -> np.ndarray:
    """Return, for each question, the smoothed frequency of each outcome in its training fold."""
    rows = np.zeros((len(outcomes), answers))
    for asked, known in folds(groups, crises or groups):
        rows[asked] = frequencies(outcomes[known], answers)
    return rows


def frequencies(outcomes: np.ndarray, answers: int) -> np.ndarray:
    """Return the smoothed frequency of each outcome."""
    counts = np.bincount(outcomes, minlength=answers) + PRIOR
    return counts / counts.sum()


def always(answer: int, questions: int, answers: int) -> np.ndarray:
    """Return forecasts that give `answer` probability 1 for every question."""
    return np.tile(np.eye(answers)[answer], (questions, 1))


def from_facts(
    facts: np.ndarray, outcomes: np.ndarray, answers: int, groups: Sequence[str], crises: Sequence[str] | None = None
) -> np.ndarray:
    """Return out-of-fold forecasts of a logistic regression on the covariates `facts` (one row per question)."""
    rows = np.zeros((len(outcomes), answers))
    for asked, known in folds(groups, crises or groups):
        rows[asked] = regression(facts[known], outcomes[known], answers, facts[asked])
    return rows


def regression(facts: np.ndarray, outcomes: np.ndarray, answers: int, new_facts: np.ndarray) -> np.ndarray:
    """Fit a logistic regression on standardised `facts`, and return its forecasts for `new_facts`."""
    middle, spread = facts.mean(axis=0), facts.std(axis=0)
    spread[spread == 0.0] = 1.0
    return chances(fitted((facts - middle) / spread, outcomes, answers), (new_facts - middle) / spread)


def chances(weights: np.ndarray, facts: np.ndarray) -> np.ndarray:
    """Return the probability of each outcome. The first column of `weights` is the intercept."""
    logits = weights[:, 0] + facts @ weights[:, 1:].T
    scaled = np.exp(logits - logits.max(axis=1, keepdims=True))
    return scaled / scaled.sum(axis=1, keepdims=True)


def fitted(facts: np.ndarray, outcomes: np.ndarray, answers: int) -> np.ndarray:
    """Fit a multinomial logistic regression. Slopes are shrunk towards zero, and intercepts towards each other by `PRIOR`."""
    came, shape = np.eye(answers)[outcomes], (answers, facts.shape[1] + 1)

    def loss(flat: np.ndarray) -> tuple[float, np.ndarray]:
        weights = flat.reshape(shape)
        shown = chances(weights, facts)
        middling = chances(weights, np.zeros((1, facts.shape[1])))[0]
        value = -np.log(shown[np.arange(len(outcomes)), outcomes]).sum() - PRIOR * np.log(middling).sum()
        slopes = shown - came
        gradient = np.column_stack([slopes.sum(axis=0) + PRIOR * (answers * middling - 1.0), slopes.T @ facts])
        gradient[:, 1:] += SHRINKAGE * weights[:, 1:]
        return value + 0.5 * SHRINKAGE * float((weights[:, 1:] ** 2).sum()), gradient.ravel()

    return minimize(loss, np.zeros(shape).ravel(), jac=True, method="L-BFGS-B").x.reshape(shape)
