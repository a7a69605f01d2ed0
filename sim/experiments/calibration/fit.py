"""Fit the weights to the record under their priors, and measure how well the record constrains each weight.

Each organisation also has "habits": its own offsets to the propensity to consent and to appeal. The fit is the posterior mode,
and the curvature there gives the uncertainty (Laplace approximation). A weight's profile fixes it at a series of values, refits
all other weights and measures the loss of likelihood. A flat profile means that the record does not identify the weight.
"""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from scipy.optimize import minimize

from sim.experiments.calibration.fit_target import Observation
from sim.experiments.calibration.priors import Prior

HABITS = ("vote_habit", "appeal_habit")
"""The weights that have an offset per organisation."""
HABIT_SPREAD = 1.0
"""Prior standard deviation of the offsets between organisations, in logits. Set by judgement."""
LAPSE = 0.05
"""Share of outcomes that no weights explain. Without it, one crisis that the model cannot reproduce would distort all weights."""
LIKELY = 1.92
"""Drop in log-likelihood at the ends of a 95% profile interval: half the 95th percentile of chi-square."""
GRID = 7
"""Number of values at which a profile is evaluated."""
STILL = (0.0, 0.0)
"""Optimiser bounds of a fixed variable."""


class Regularisation(NamedTuple):
    """Regularisation settings: how far a fit may move from the prior, and how much other organisations count."""

    reach: float = 1.0
    """Factor on the prior standard deviations. At 0, only weights with `Prior.is_open` are fitted."""
    others: float = 1.0
    """Weight of another organisation's case relative to a focus case (a power prior: Ibrahim and Chen, 2000)."""


class Fitted(NamedTuple):
    """A fit: weights in prior standard deviations from their centres, offsets in logits, and the negative log posterior."""

    weights: np.ndarray
    habits: np.ndarray
    """One row per organisation and one column for each of `HABITS`."""
    loss: float


class Profile(NamedTuple):
    """The profile interval of a weight: what the record implies without the weight's prior."""

    low: float
    high: float
    tells: bool
    """Whether the record excludes any part of the range."""


class TrainingData(NamedTuple):
    """The training data for one kind of question (responses or appeals)."""

    flat: np.ndarray
    """The emulator's slopes without the intercepts, with one row per trial and outcome."""
    slopes: np.ndarray
    happened: np.ndarray
    who: np.ndarray
    counts: np.ndarray
    """The weight of each trial in the likelihood."""


class RecordLikelihood:
    """The likelihood of the recorded outcomes as a function of the weights."""

    def __init__(
        self, beliefs: Sequence[Prior], trials: Sequence[Observation], answers: np.ndarray, appeals: np.ndarray, own: str = ""
    ) -> None:
        """`answers` and `appeals` are the emulator coefficients of the trials; `own` is the organisation the priors describe."""
        self.beliefs, self.own = beliefs, own
        self.organisations = tuple(dict.fromkeys(trial.organisation for trial in trials))
        self._who = np.array([self.organisations.index(trial.organisation) for trial in trials])
        names = [one.name for one in beliefs]
        self._shifted = [(names.index(name), beliefs[names.index(name)].spread) if name in names else None for name in HABITS]
        can_ask = np.array([trial.asked is not None for trial in trials])
        self._channels = (
            (answers, np.array([trial.answer for trial in trials]), np.ones(len(trials), bool)),
            (appeals, np.array([int(bool(trial.asked)) for trial in trials]), can_ask),
        )
        self.trials = len(trials)

    def parts(self, seen: np.ndarray, others: float = 1.0) -> list[TrainingData]:
        """Precompute the arrays that `loss` needs for the trials in the mask `seen`."""
        found, is_own = [], np.array([name == self.own for name in self.organisations])
        for emulator, came, known in self._channels:
            rows = np.flatnonzero(seen & known)
            slopes, answers, who = emulator[rows], emulator.shape[1], self._who[rows]
            flat = slopes[:, :, :-1].reshape(-1, len(self.beliefs))
            found.append(TrainingData(flat, slopes, np.eye(answers)[came[rows]], who, np.where(is_own[who], 1.0, others)))
        return found

    def firmness(self, reach: float = 1.0) -> np.ndarray:
        """Return the prior precision (inverse variance) of each weight and offset.

        The priors were set with the focus organisation in view, so its offsets are regularised by `reach` like the weights. A
        weight with `Prior.is_open` has no prior value to shrink towards and always keeps its full variance.
        """
        habits = np.full((len(self.organisations), len(HABITS)), 1.0 / HABIT_SPREAD**2)
        for group, name in enumerate(self.organisations):
            if name == self.own:
                habits[group] /= reach**2
        return np.concatenate([[1.0 if one.is_open else 1.0 / reach**2 for one in self.beliefs], habits.ravel()])

    def loss(self, x: np.ndarray, parts: Sequence[TrainingData], firmness: np.ndarray) -> tuple[float, np.ndarray]:
        """Return the negative log posterior and its gradient. A `firmness` of 0 removes a weight's prior."""
        count = len(self.beliefs)
        weights, habits = x[:count], x[count:].reshape(-1, len(HABITS))
        value, slope = 0.5 * float((firmness * x**2).sum()), firmness * x
        of_weights, of_habits = slope[:count], slope[count:].reshape(-1, len(HABITS))
        for flat, slopes, happened, who, counts in parts:
            shown = self.shown(flat, slopes, weights, habits[who])
            chance = (shown * happened).sum(axis=1)
            mixed = (1.0 - LAPSE) * chance + LAPSE / shown.shape[1]
            value -= float(counts @ np.log(mixed))
            pull = (counts * (1.0 - LAPSE) * chance / mixed)[:, None] * (shown - happened)
            of_weights += pull.ravel() @ flat
            for place, shifted in enumerate(self._shifted):
                if shifted is not None:
                    moved = (pull * slopes[:, :, shifted[0]]).sum(axis=1) / shifted[1]
                    of_habits[:, place] += np.bincount(who, moved, len(habits))
        return value, slope

    def shown(self, flat: np.ndarray, slopes: np.ndarray, weights: np.ndarray, habits: np.ndarray) -> np.ndarray:
        """Return the emulated probability of each outcome (one row per trial), given the weights and each trial's offsets."""
        logits = (flat @ weights).reshape(slopes.shape[:2]) + slopes[:, :, -1]
        for place, shifted in enumerate(self._shifted):
            if shifted is not None:
                logits += slopes[:, :, shifted[0]] * (habits[:, place] / shifted[1])[:, None]
        shown = np.exp(logits - logits.max(axis=1, keepdims=True))
        return shown / shown.sum(axis=1, keepdims=True)

    def surprise(self, weights: np.ndarray, seen: np.ndarray, habits: np.ndarray | None = None) -> np.ndarray:
        """Return the negative log-likelihood of each trial, summed over response and appeal.

        `habits` are offsets as in `Fitted`, and default to zero.
        """
        own = np.zeros((len(self.organisations), len(HABITS))) if habits is None else habits
        total = np.zeros(self.trials)
        for part, (_, _, known) in zip(self.parts(seen), self._channels, strict=True):
            shown = self.shown(part.flat, part.slopes, weights, own[part.who])
            chance = (shown * part.happened).sum(axis=1)
            total[seen & known] -= np.log((1.0 - LAPSE) * chance + LAPSE / shown.shape[1])
        return total

    def fit(
        self,
        seen: np.ndarray,
        start: Fitted | None = None,
        held: tuple[int, float] | None = None,
        restraint: Regularisation = Regularisation(),  # noqa: B008 (a tuple of numbers)
    ) -> Fitted:
        """Return the posterior mode for the trials in `seen`. `held` (index, value) fixes one weight and removes its prior."""
        count, groups = len(self.beliefs), len(self.organisations)
        is_free = restraint.reach > 0.0
        x = np.zeros(count + groups * len(HABITS)) if start is None else np.concatenate([start.weights, start.habits.ravel()])
        bounds: list[tuple[float | None, float | None]] = [one.ends if is_free or one.is_open else STILL for one in self.beliefs]
        firmness = self.firmness(restraint.reach if is_free else 1.0)
        if held is not None:
            place, value = held
            bounds[place], firmness[place], x[place] = (value, value), 0.0, value
        bounds += [(None, None) if is_free else STILL] * (groups * len(HABITS))
        given = self.parts(seen, restraint.others), firmness
        found = minimize(self.loss, x, given, jac=True, method="L-BFGS-B", bounds=bounds)
        return Fitted(found.x[:count], found.x[count:].reshape(groups, len(HABITS)), float(found.fun))

    def at(self, fitted: Fitted, organisation: str | None) -> np.ndarray:
        """Return an organisation's weights, offsets included, in prior standard deviations. None means an unseen organisation."""
        weights = fitted.weights.copy()
        if organisation in self.organisations:
            for habit, shifted in zip(fitted.habits[self.organisations.index(organisation)], self._shifted, strict=True):
                if shifted is not None:
                    weights[shifted[0]] += habit / shifted[1]
        low, high = np.array([one.ends for one in self.beliefs]).T
        return np.clip(weights, low, high)

    def spreads(self, fitted: Fitted, seen: np.ndarray, organisation: str, others: float = 1.0) -> np.ndarray:
        """Return the posterior standard deviation of each weight of an organisation, in prior standard deviations.

        This uses the full prior however strongly the fit was regularised: good forecasts near the prior centre do not imply that
        the weights are known precisely.
        """
        count = len(self.beliefs)
        x, firmness, step = np.concatenate([fitted.weights, fitted.habits.ravel()]), self.firmness(), 1e-3
        parts = self.parts(seen, others)
        rows = []
        for place in range(len(x)):
            ends = [self.loss(x + sign * step * np.eye(len(x))[place], parts, firmness)[1] for sign in (1.0, -1.0)]
            rows.append((ends[0] - ends[1]) / (2.0 * step))
        curvature = np.array(rows)
        values, vectors = np.linalg.eigh((curvature + curvature.T) / 2.0)
        covariance = (vectors / np.maximum(values, 0.1)) @ vectors.T
        into = np.zeros((count, len(x)))
        into[:, :count] = np.eye(count)
        group = self.organisations.index(organisation)
        for place, shifted in enumerate(self._shifted):
            if shifted is not None:
                into[shifted[0], count + group * len(HABITS) + place] = 1.0 / shifted[1]
        return np.sqrt(np.diag(into @ covariance @ into.T))

    def profile(self, fitted: Fitted, seen: np.ndarray, place: int, others: float = 1.0) -> Profile:
        """Return the 95% profile interval of the weight at index `place`, in prior standard deviations from its centre."""
        grid, free = np.linspace(*self.beliefs[place].ends, GRID), Regularisation(1.0, others)
        losses = np.array([self.fit(seen, fitted, (place, float(value)), free).loss for value in grid])
        fine = np.linspace(grid[0], grid[-1], 201)
        away = np.interp(fine, grid, losses - losses.min())
        within = fine[away <= LIKELY]
        return Profile(float(within.min()), float(within.max()), bool((away > LIKELY).any()))
