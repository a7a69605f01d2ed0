"""Run a calibration: screen the weights, build the emulator, fit, and cross-validate."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import compress

import numpy as np

from sim.experiments.batch.errors import BatchError
from sim.experiments.calibration.checkpoint import CalibrationOptions, CalibrationStore
from sim.experiments.calibration.emulator import fit_emulator
from sim.experiments.calibration.fit import Profile, RecordLikelihood, Regularisation
from sim.experiments.calibration.fit_target import Observation, Subject
from sim.experiments.calibration.organisation_effects import Habits, habits_beside
from sim.experiments.calibration.priors import Prior, belief, rows, sample_priors
from sim.experiments.calibration.regularisation import WAYS, Fold, choose_regularisation, held_out_losses
from sim.experiments.hindcast.conditional_forecasts import Progress
from sim.experiments.hindcast.scores import Scores, scored

FEWEST = 20
"""Minimum number of questions for a fit."""
FAR = 1.5
"""Prior standard deviations by which each weight is varied on its own during screening."""
FELT = 0.002
"""Screening threshold: the mean change in probabilities, over the questions that any weight affects."""
MOST = 40
"""Maximum number of weights fitted in addition to those with `Prior.is_open`. The least influential are dropped."""
CLOSER = 0.5
"""The second pass samples around the first fit, with this fraction of the prior standard deviation."""
LUCK = 0.01
"""Difference between two log scores that is attributed to Monte Carlo noise."""


@dataclass(frozen=True)
class Weight:
    """A fitted weight of the organisation in focus."""

    belief: Prior
    value: float
    spread: float
    """Posterior standard deviation, in the weight's own unit."""
    profile: Profile
    kept: float
    """The value if the priors are retained: the prior centre, or the fitted value of a weight with `Prior.is_open`."""

    def within(self, spreads: float) -> tuple[float, float]:
        """Return the interval of `spreads` standard deviations around the value, clipped to the declared range."""
        return self.belief.around(self.value, spreads * self.spread)

    def told(self, away: float) -> float:
        """Convert a position on the profile (in prior standard deviations) to a value of the weight."""
        return self.belief.value(away)


@dataclass(frozen=True)
class Calibration:
    """The results of a calibration."""

    weights: tuple[Weight, ...]
    unmoved: tuple[str, ...]
    """Weights with little or no effect on any forecast."""
    restraint: Regularisation
    """The chosen regularisation."""
    tried: tuple[tuple[Regularisation, float | None, float | None], ...]
    """Each regularisation setting with its held-out log loss on the focus organisation and on the others."""
    habits: Habits | None
    """The other organisations' offsets relative to the adopted weights, or None if there are no other organisations."""
    own: tuple[Scores, ...]
    """Leave-one-year-out scores on the focus organisation: fitted weights, prior weights and base rate."""
    others: tuple[Scores, ...]
    """Leave-one-organisation-out scores on the other organisations."""
    foreseen: tuple[tuple[str, float, float], ...]
    """For each focus question, its id and the held-out probability of its outcome under fitted and under prior weights."""

    @property
    def is_worth_it(self) -> bool:
        """Whether the fitted weights forecast held-out data no worse than the prior weights, on both records."""
        return are_no_worse(self.own, self.others)

    @property
    def is_moved(self) -> bool:
        """Whether the fit was allowed to move weights from their priors and passed cross-validation."""
        return self.restraint.reach > 0.0 and self.is_worth_it

    def taken(self, weight: Weight) -> float:
        """Return the value that a scenario should use for a weight."""
        return weight.value if self.is_moved else weight.kept

    def row(self, parameters: np.ndarray) -> np.ndarray:
        """Return a copy of a parameter row with the adopted values."""
        made = parameters.copy()
        for weight in self.weights:
            made[weight.belief.name] = self.taken(weight)
        return made


def are_no_worse(*records: tuple[Scores, ...]) -> bool:
    """Return whether the first forecaster is as good as the second, within `LUCK`, on every record that has scores."""
    return all(scores[0].log.value <= scores[1].log.value + LUCK for scores in records if scores)


FITTED, BELIEVED, RATE = "fitted weights, left out", "weights as believed, left out", "base rate, left out"


def calibrate(
    subject: Subject, own: str, parameters: np.ndarray, kept: CalibrationStore, options: CalibrationOptions, progress: Progress
) -> Calibration:
    """Fit the weights of a subject to all its trials and cross-validate the fit.

    Args:
        subject: The questions and the weights to fit.
        own: The focus organisation, whose offsets are included in the resulting weights.
        parameters: The scenario's parameter row.
        kept: Storage for simulation results.
        options: Sample sizes, seed and threads.
        progress: Called as work completes.

    Raises:
        BatchError: There are fewer than `FEWEST` trials.
    """
    trials = subject.trials
    if len(trials) < FEWEST:
        raise BatchError(f"{len(trials)} questions are too few to fit weights to; at least {FEWEST} are needed")
    beliefs, unmoved = screen_weights(subject, parameters, kept, progress)
    everything, is_own = np.ones(len(trials), bool), np.array([trial.organisation == own for trial in trials])
    parts = folds(trials, own)
    centre, width, record, told, restraint = None, 1.0, None, None, WAYS[0]
    for look in ("first look", "second look"):
        points = sample_priors(beliefs, options.points, options.seed, centre, width)
        lived = kept.lived(subject, look, rows(beliefs, points, parameters), progress)
        asked = np.stack([1.0 - lived[:, :, -1], lived[:, :, -1]], axis=2)
        answers, appeals = (fit_emulator(points, shares, options.runs) for shares in (lived[:, :, :-1], asked))
        record = RecordLikelihood(beliefs, trials, answers, appeals, own)
        told = held_out_losses(record, parts, is_own)
        restraint = choose_regularisation(told, everything, is_own)
        fitted = record.fit(everything, restraint=restraint)
        centre, width = fitted.weights, CLOSER
    assert record is not None and told is not None  # the loop ran twice
    spreads, at = record.spreads(fitted, everything, own, restraint.others), record.at(fitted, own)
    weights, believed = [], record.fit(everything, restraint=WAYS[0]).weights
    for place, one in enumerate(beliefs):
        profile = record.profile(fitted, everything, place, restraint.others)
        weights.append(Weight(one, one.value(at[place]), float(spreads[place]) * one.spread, profile, one.value(believed[place])))
        progress(place + 1, len(beliefs), "profiles")
    chances = cross_validate(subject, record, parts, told, parameters, options, progress)
    of_own, of_others = (_scored(subject, chances, part, own) for part in (is_own, ~is_own))
    foreseen = tuple((trials[one].id, *chances[:, one, trials[one].answer].tolist()) for one in np.flatnonzero(is_own).tolist())
    usual = fitted.weights if are_no_worse(of_own, of_others) else believed
    habits = habits_beside(record, usual, ~is_own) if of_others else None
    tried = tuple((way, _mean(row[is_own]), _mean(row[~is_own])) for way, row in zip(WAYS, told, strict=True))
    return Calibration(tuple(weights), unmoved, restraint, tried, habits, of_own, of_others, foreseen)


def _mean(values: np.ndarray) -> float | None:
    """Return the mean, or None if there are no values."""
    return float(values.mean()) if len(values) else None


def screen_weights(
    subject: Subject, parameters: np.ndarray, kept: CalibrationStore, progress: Progress
) -> tuple[list[Prior], tuple[str, ...]]:
    """Screen the weights one at a time. Return the priors of those that are influential or open, and the names of the rest."""
    every = [belief(one, float(parameters[one.name][0])) for one in subject.weights]
    steps = np.zeros((2 * len(every) + 1, len(every)))
    for place in range(len(every)):
        steps[2 * place + 1, place], steps[2 * place + 2, place] = -FAR, FAR
    told = kept.lived(subject, "one by one", rows(every, steps, parameters), progress)
    moved = np.abs(told[:, 1:] - told[:, :1]).sum(axis=2) / 2.0
    felt = moved.sum(axis=0).reshape(-1, 2).max(axis=1) / max(1, moved.any(axis=1).sum())
    chosen = set(np.argsort(-felt)[:MOST]) & set(np.flatnonzero(felt >= FELT))
    chosen |= {place for place, one in enumerate(every) if one.is_open}
    return [every[place] for place in sorted(chosen)], tuple(one.name for place, one in enumerate(every) if place not in chosen)


def _group(trial: Observation, own: str) -> str:
    """Return the name of a trial's cross-validation fold."""
    return str(trial.year) if trial.organisation == own else trial.organisation


def folds(trials: Sequence[Observation], own: str) -> list[Fold]:
    """Return the cross-validation folds: one per other organisation and one per year of the focus organisation."""
    names = np.array([_group(trial, own) for trial in trials])
    crises = np.array([trial.crisis for trial in trials])
    parts = [names == one for one in dict.fromkeys(names.tolist())]
    return [Fold(part, part | np.isin(crises, crises[part])) for part in parts]


def cross_validate(
    subject: Subject,
    record: RecordLikelihood,
    parts: Sequence[Fold],
    told: np.ndarray,
    parameters: np.ndarray,
    options: CalibrationOptions,
    progress: Progress,
) -> np.ndarray:
    """Simulate each fold with weights fitted without it, and return probabilities of shape (2, trials, outcomes).

    The first variant fits all weights, with the regularisation also chosen without the fold. The second fits only the weights
    with `Prior.is_open`.
    """
    trials, seeds = subject.trials, range(options.seed + options.runs, options.seed + 11 * options.runs)
    is_own = np.array([trial.organisation == record.own for trial in trials])
    places, made = [], []
    for done, (part, hidden) in enumerate(parts, 1):
        fits = (record.fit(~hidden, restraint=way) for way in (choose_regularisation(told, ~hidden, is_own), WAYS[0]))
        points = np.array([record.at(fitted, record.own if is_own[part].all() else None) for fitted in fits])
        made.append([subject.forecast(part, row[None], seeds) for row in rows(record.beliefs, points, parameters)])
        places.append(np.flatnonzero(part))
        progress(done, len(parts), f"held-out folds, {subject.name}")
    return np.concatenate(made, axis=1)[:, np.argsort(np.concatenate(places))]


def _scored(subject: Subject, chances: np.ndarray, part: np.ndarray, own: str) -> tuple[Scores, ...]:
    """Score fitted weights, prior weights and the base rate on the trials in the mask `part`; empty if there are none."""
    asked = list(compress(subject.trials, part))
    if not asked:
        return ()
    outcomes, crises = np.array([trial.answer for trial in asked]), [trial.crisis for trial in asked]
    rate = subject.usual(part, [_group(trial, own) for trial in asked])
    return (
        scored(FITTED, chances[0, part], outcomes, subject.yes, crises),
        scored(BELIEVED, chances[1, part], outcomes, subject.yes, crises),
        scored(RATE, rate, outcomes, subject.yes, crises, ranks=False),
    )
