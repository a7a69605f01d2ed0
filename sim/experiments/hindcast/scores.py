"""Score forecasts: log score, Brier score, hit rate and AUC, each with a 95% interval, and reliability bins.

Intervals come from resampling the crises with replacement (the bootstrap of Efron, 1979). They reflect the small number of
crises, not the number of runs. A difference within them is noise.
"""

from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

import numpy as np

from sim.utils.intervals import NOTHING, Estimate, share

FLOOR = 0.005
"""Lower bound on the probability given to the actual outcome, so that one miss cannot dominate the log score."""
DRAWS = 2000
BANDS = (0.0, 0.05, 0.2, 0.4, 0.6, 0.8, 0.95, 1.0)
"""Edges of the probability bins in the reliability table."""


class Scores(NamedTuple):
    """A forecaster's scores. Lower is better for `log` and `brier`, higher for `hit` and `ranking`."""

    name: str
    log: Estimate
    """Mean negative natural logarithm of the probability given to the actual outcome."""
    brier: Estimate
    """Mean over questions of the squared error summed over all outcomes: 0 to 2."""
    hit: Estimate
    """Share of questions in which the most probable outcome occurred."""
    ranking: Estimate
    """Area under the ROC curve: the probability that a positive question is ranked above a negative one."""


class Baseline(NamedTuple):
    """The forecasts of a baseline model, with one row per question."""

    name: str
    chances: np.ndarray
    fitted_on: str
    is_constant: bool = False
    """Whether it gives every question the same forecast, apart from leaving that question out. It then has no AUC."""


class PairedScores(NamedTuple):
    """The simulation's scores minus those of a baseline model, paired by crisis. Negative favours the simulation."""

    question: str
    baseline: str
    fitted_on: str
    log: Estimate
    brier: Estimate


class ScoredQuestion(NamedTuple):
    """The scores of all forecasters for one question, and the simulation's difference from each baseline."""

    scores: tuple[Scores, ...] = ()
    differences: tuple[PairedScores, ...] = ()


class ReliabilityBin(NamedTuple):
    """A reliability bin: its edges, the mean forecast probability, and the observed frequency with its Wilson interval."""

    low: float
    high: float
    shown: float
    came: Estimate


class Panel(NamedTuple):
    """One panel of a reliability diagram: its title and its reliability bins."""

    title: str
    bands: Sequence[ReliabilityBin]


def scored(
    name: str, chances: np.ndarray, outcomes: np.ndarray, yes: Sequence[int], groups: Sequence[str], ranks: bool = True
) -> Scores:
    """Score forecasts against the actual outcomes.

    Args:
        name: Label of the forecaster.
        chances: Probabilities, with one row per question and one column per outcome.
        outcomes: The column of the actual outcome of each question.
        yes: The outcomes that count as positive for the AUC.
        groups: Questions in one group (one crisis faced by two organisations) are resampled together.
        ranks: False to omit the AUC, for a forecaster that gives every question the same forecast.
    """
    whole = chances / chances.sum(axis=1, keepdims=True)
    log, brier = losses(whole, outcomes)
    hit = (whole.argmax(axis=1) == outcomes).astype(float)
    times = bootstrap_counts(groups)
    ranked = ranking(whole[:, list(yes)].sum(axis=1), np.isin(outcomes, list(yes)), times) if ranks else NOTHING
    return Scores(name, mean(log, times), mean(brier, times), mean(hit, times), ranked)


def score_question(
    question: str,
    simulations: Mapping[str, np.ndarray],
    baselines: Sequence[Baseline],
    outcomes: np.ndarray,
    yes: Sequence[int],
    groups: Sequence[str],
) -> ScoredQuestion:
    """Score the forecasts of `simulations`, by name, and of the baselines; compare the first simulation with each baseline.

    The last three arguments are those of `scored`.
    """
    own = next(iter(simulations.values()))
    scores = [scored(name, chances, outcomes, yes, groups) for name, chances in simulations.items()]
    scores += [scored(one.name, one.chances, outcomes, yes, groups, not one.is_constant) for one in baselines]
    differences = (
        PairedScores(question, one.name, one.fitted_on, *paired_losses(own, one.chances, outcomes, groups)) for one in baselines
    )
    return ScoredQuestion(tuple(scores), tuple(differences))


def paired_losses(own: np.ndarray, other: np.ndarray, outcomes: np.ndarray, groups: Sequence[str]) -> tuple[Estimate, Estimate]:
    """Return the log score and the Brier score of the forecasts `own` minus those of `other`, resampling the same crises."""
    times = bootstrap_counts(groups)
    log, brier = (ours - theirs for ours, theirs in zip(losses(own, outcomes), losses(other, outcomes), strict=True))
    return mean(log, times), mean(brier, times)


def verdict_on(change: Estimate) -> str:
    """Return what the interval of a difference of scores supports. Lower scores are better."""
    low, high = change.low or 0.0, change.high or 0.0
    return "better" if high < 0.0 else "worse" if low > 0.0 else "the same" if low == high else "not clearly different"


def losses(chances: np.ndarray, outcomes: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """Return the log score and the Brier score of each question. The arguments are those of `scored`."""
    log = -np.log(np.maximum(chances[np.arange(len(outcomes)), outcomes], FLOOR))
    return log, ((chances - np.eye(chances.shape[1])[outcomes]) ** 2).sum(axis=1)


def bootstrap_counts(groups: Sequence[str]) -> np.ndarray:
    """Return how often each question (column) occurs in each bootstrap sample of whole groups (row). The seed is fixed."""
    names = np.array(groups)
    members = np.array([names == name for name in dict.fromkeys(groups)], float)
    generator = np.random.default_rng(4)
    return generator.multinomial(len(members), np.full(len(members), 1.0 / len(members)), DRAWS) @ members


def mean(values: np.ndarray, times: np.ndarray) -> Estimate:
    """Return the mean over all questions with its 95% bootstrap interval."""
    return _estimate(len(values), float(values.mean()), times @ values / times.sum(axis=1))


def factors(came: np.ndarray, told: np.ndarray) -> tuple[Estimate, Estimate]:
    """Return the geometric mean error factors of size forecasts (days, troops) and of a baseline. A factor of 1 is exact.

    `came` holds the actual sizes and `told` the forecasts; 1 is added to each. The baseline forecasts the median of all other
    sizes, so at least two are required.
    """
    usual = np.array([np.median(np.delete(came, place)) for place in range(len(came))])
    times = bootstrap_counts([str(place) for place in range(len(came))])
    own, rival = (mean(np.abs(np.log1p(said) - np.log1p(came)), times) for said in (told, usual))
    return Estimate(own.n, *np.exp(own[1:]).tolist()), Estimate(rival.n, *np.exp(rival[1:]).tolist())


def ranking(chances: np.ndarray, came: np.ndarray, times: np.ndarray) -> Estimate:
    """Return the AUC, counting ties as half, or `NOTHING` if all outcomes are positive or all are negative."""
    if came.all() or not came.any():
        return NOTHING
    with_it, without = chances[came][:, None], chances[~came][None, :]
    won = (with_it > without) + 0.5 * (with_it == without)
    pairs = times[:, came].sum(axis=1) * times[:, ~came].sum(axis=1)
    total = ((times[:, came] @ won) * times[:, ~came]).sum(axis=1)
    return _estimate(len(chances), float(won.mean()), total[pairs > 0] / pairs[pairs > 0])


def _estimate(n: int, value: float, draws: np.ndarray) -> Estimate:
    """Return a value with the central 95% interval of its bootstrap samples."""
    low, high = np.quantile(draws, [0.025, 0.975])
    return Estimate(n, value, float(low), float(high))


def bands(chances: np.ndarray, came: np.ndarray) -> list[ReliabilityBin]:
    """Bin the forecast probabilities and return the observed frequency in each non-empty bin."""
    found = []
    for low, high in pairwise(BANDS):
        inside = (chances >= low) & ((chances < high) | (high == 1.0))
        if inside.any():
            found.append(
                ReliabilityBin(low, high, float(chances[inside].mean()), share(int(came[inside].sum()), int(inside.sum())))
            )
    return found
