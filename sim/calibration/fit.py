"""The weights that make what happened likeliest, within what was believed of them, and what the record tells of each.

Beside the weights each organisation has a habit of its own, to consent and to ask: some councils meet to agree, some never meet.
The fit is the mode of the posterior; its curvature gives the uncertainty (Laplace's approximation). The profile of a weight holds
it at a value, fits all others anew and asks how much less likely the record becomes: where that hardly moves, the record cannot
tell.
"""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from scipy.optimize import minimize

from sim.calibration.beliefs import Belief
from sim.calibration.subject import Question

HABITS = ("vote_habit", "appeal_habit")
"""The weights that each organisation has a habit of its own beside."""
HABIT_SPREAD = 1.0
"""How far habits differ between organisations, in logits: a judgement."""
LAPSE = 0.05
"""Share of answers that no weights explain: without it, one crisis that the rules cannot reach would bend all weights."""
LIKELY = 1.92
"""Logits by which the record may be less likely at the ends of a profile's 95 % interval: half the 95 % point of chi-square."""
GRID = 7
"""Values at which a profile is taken."""
STILL = (0.0, 0.0)
"""The bounds of what a fit may not move."""


class Restraint(NamedTuple):
    """How far a fit may go from what was believed, and whom it listens to."""

    reach: float = 1.0
    """Part of the spread of a belief that the records may use; at 0 only weights move whose size is open."""
    others: float = 1.0
    """What an occasion of another organisation counts beside one of the own (a power prior: Ibrahim and Chen, 2000)."""


class Fitted(NamedTuple):
    """The fit: weights in spreads from their middles, habits in logits by organisation, and minus the log of the posterior."""

    weights: np.ndarray
    habits: np.ndarray
    """A row an organisation, a column for each of `HABITS`."""
    loss: float


class Profile(NamedTuple):
    """What the record alone says of a weight."""

    low: float
    high: float
    tells: bool
    """Whether it rules anything in the range out."""


class Part(NamedTuple):
    """One kind of question (answers, or appeals) of the trials that are seen."""

    flat: np.ndarray
    """The slopes of the emulator, a row a trial and answer, without the constants."""
    slopes: np.ndarray
    happened: np.ndarray
    who: np.ndarray
    counts: np.ndarray
    """What each trial counts."""


class Record:
    """The chances of what happened, as a function of the weights."""

    def __init__(
        self, beliefs: Sequence[Belief], trials: Sequence[Question], answers: np.ndarray, appeals: np.ndarray, own: str = ""
    ) -> None:
        """`answers` and `appeals` are the emulators' weights for the trials; `own` is whose weights the believed ones are."""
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

    def parts(self, seen: np.ndarray, others: float = 1.0) -> list[Part]:
        """What a loss needs of the trials that are seen, looked up once a fit."""
        found, is_own = [], np.array([name == self.own for name in self.organisations])
        for emulator, came, known in self._channels:
            rows = np.flatnonzero(seen & known)
            slopes, answers, who = emulator[rows], emulator.shape[1], self._who[rows]
            flat = slopes[:, :, :-1].reshape(-1, len(self.beliefs))
            found.append(Part(flat, slopes, np.eye(answers)[came[rows]], who, np.where(is_own[who], 1.0, others)))
        return found

    def firmness(self, reach: float = 1.0) -> np.ndarray:
        """How firmly each weight and habit is held to zero (one by the square of its spread).

        The believed weights were set with a look at the own organisation, so its habits have no more room than they. A weight
        whose size is open has no belief to be held back to, and always has all its room.
        """
        habits = np.full((len(self.organisations), len(HABITS)), 1.0 / HABIT_SPREAD**2)
        for group, name in enumerate(self.organisations):
            if name == self.own:
                habits[group] /= reach**2
        return np.concatenate([[1.0 if one.is_open else 1.0 / reach**2 for one in self.beliefs], habits.ravel()])

    def loss(self, x: np.ndarray, parts: Sequence[Part], firmness: np.ndarray) -> tuple[float, np.ndarray]:
        """Minus the logarithm of the posterior, with its gradient. `firmness` is 0 for a weight whose belief is left out."""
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
        """The emulator's chance of each answer (a row a trial), for weights and each trial's own habits."""
        logits = (flat @ weights).reshape(slopes.shape[:2]) + slopes[:, :, -1]
        for place, shifted in enumerate(self._shifted):
            if shifted is not None:
                logits += slopes[:, :, shifted[0]] * (habits[:, place] / shifted[1])[:, None]
        shown = np.exp(logits - logits.max(axis=1, keepdims=True))
        return shown / shown.sum(axis=1, keepdims=True)

    def surprise(self, weights: np.ndarray, seen: np.ndarray, habits: np.ndarray | None = None) -> np.ndarray:
        """How surprising what happened is under some weights (-ln of its chance, answer and appeal together), a value a trial.

        `habits` are those of `Fitted`; without them no organisation has any.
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
        restraint: Restraint = Restraint(),  # noqa: B008 (a tuple of numbers)
    ) -> Fitted:
        """The likeliest weights and habits, from the trials seen; `held` keeps a weight at a value and leaves its belief out."""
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
        """The weights of an organisation, its habits included, in spreads from the middles; of one never seen for None."""
        weights = fitted.weights.copy()
        if organisation in self.organisations:
            for habit, shifted in zip(fitted.habits[self.organisations.index(organisation)], self._shifted, strict=True):
                if shifted is not None:
                    weights[shifted[0]] += habit / shifted[1]
        low, high = np.array([one.ends for one in self.beliefs]).T
        return np.clip(weights, low, high)

    def spreads(self, fitted: Fitted, seen: np.ndarray, organisation: str, others: float = 1.0) -> np.ndarray:
        """The standard deviation of each weight of an organisation, in spreads of its belief.

        It is that of the whole belief once the records have spoken, however firmly the fit itself was held back: that forecasts
        are best near the believed weights does not make them known.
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
        """How far a weight may go before the record becomes clearly less likely, in spreads from its middle."""
        grid, free = np.linspace(*self.beliefs[place].ends, GRID), Restraint(1.0, others)
        losses = np.array([self.fit(seen, fitted, (place, float(value)), free).loss for value in grid])
        fine = np.linspace(grid[0], grid[-1], 201)
        away = np.interp(fine, grid, losses - losses.min())
        within = fine[away <= LIKELY]
        return Profile(float(within.min()), float(within.max()), bool((away > LIKELY).any()))
