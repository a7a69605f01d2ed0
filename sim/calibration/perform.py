"""A calibration in its order: which weights matter, how, what fits, what that is worth on what was not seen."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import compress

import numpy as np

from sim.batch.trouble import Trouble
from sim.calibration.beliefs import Belief, belief, drawn, rows
from sim.calibration.emulator import joined
from sim.calibration.fit import Profile, Record, Restraint
from sim.calibration.habits import Habits, habits_beside
from sim.calibration.kept import Kept, Options
from sim.calibration.restraint import WAYS, Fold, chosen, surprises
from sim.calibration.subject import Question, Subject
from sim.hindcast.eves import Progress
from sim.hindcast.scores import Scores, scored

FEWEST = 20
"""Questions without which nothing is fitted."""
FAR = 1.5
"""Spreads by which each weight is moved, alone, to see whether it matters."""
FELT = 0.002
"""Mean change of the chances from which a weight matters, over the questions that any weight moves."""
MOST = 40
"""Weights that are fitted beside those whose size is open: the others matter least."""
CLOSER = 0.5
"""The second look lies around the first fit, with this part of the spread."""
LUCK = 0.01
"""Difference of two log scores that is but the luck of the runs behind them."""


@dataclass(frozen=True)
class Weight:
    """A fitted weight of the organisation in focus."""

    belief: Belief
    value: float
    spread: float
    """One standard deviation of what is known of it now, in its own unit."""
    profile: Profile
    kept: float
    """Its value where all that is believed stays: the believed one, or the fitted one where its size is open."""

    def within(self, spreads: float) -> tuple[float, float]:
        """So many standard deviations to each side of the value, held in the stated range."""
        return self.belief.around(self.value, spreads * self.spread)

    def told(self, away: float) -> float:
        """A place of the profile as a value."""
        return self.belief.value(away)


@dataclass(frozen=True)
class Calibration:
    """What a calibration finds."""

    weights: tuple[Weight, ...]
    unmoved: tuple[str, ...]
    """Weights that change no forecast, or hardly."""
    restraint: Restraint
    """How far the fit was held back."""
    tried: tuple[tuple[Restraint, float | None, float | None], ...]
    """Every way to hold it back, with how surprising what was left out was to it: of the own organisation, of the others."""
    habits: Habits | None
    """Those of the other organisations, beside the weights that a world is to have; None where there are none."""
    own: tuple[Scores, ...]
    """On the record of the organisation in focus, each year forecast from all others: fitted, as believed, the rival."""
    others: tuple[Scores, ...]
    """On the other organisations, each forecast from all others."""
    foreseen: tuple[tuple[str, float, float], ...]
    """Each question of its own with the chance of what happened, left out of the fit: with fitted weights, with believed ones."""

    @property
    def is_worth_it(self) -> bool:
        """Whether the fitted weights forecast what they had not seen no worse than the believed ones, on both records."""
        return are_no_worse(self.own, self.others)

    @property
    def is_moved(self) -> bool:
        """Whether the records have moved any weight that was believed, and to some purpose."""
        return self.restraint.reach > 0.0 and self.is_worth_it

    def taken(self, weight: Weight) -> float:
        """The value that a world is to have."""
        return weight.value if self.is_moved else weight.kept

    def row(self, parameters: np.ndarray) -> np.ndarray:
        """A row of parameters with these values."""
        made = parameters.copy()
        for weight in self.weights:
            made[weight.belief.name] = self.taken(weight)
        return made


def are_no_worse(*records: tuple[Scores, ...]) -> bool:
    """Whether the first forecaster is as good as the second on each record that has scores."""
    return all(scores[0].log.value <= scores[1].log.value + LUCK for scores in records if scores)


FITTED, BELIEVED, RATE = "fitted weights, left out", "weights as believed, left out", "base rate, left out"


def calibrate(
    subject: Subject, own: str, parameters: np.ndarray, kept: Kept, options: Options, progress: Progress
) -> Calibration:
    """Fit the weights of a subject to all its trials; `own` is the organisation whose habits the result has.

    `parameters` is the row of the world. Raises Trouble where the trials are too few.
    """
    trials = subject.trials
    if len(trials) < FEWEST:
        raise Trouble(f"{len(trials)} questions are too few to fit weights to; at least {FEWEST} are needed")
    beliefs, unmoved = those_that_matter(subject, parameters, kept, progress)
    everything, is_own = np.ones(len(trials), bool), np.array([trial.organisation == own for trial in trials])
    parts = folds(trials, own)
    centre, width, record, told, restraint = None, 1.0, None, None, WAYS[0]
    for look in ("first look", "second look"):
        points = drawn(beliefs, options.points, options.seed, centre, width)
        lived = kept.lived(subject, look, rows(beliefs, points, parameters), progress)
        asked = np.stack([1.0 - lived[:, :, -1], lived[:, :, -1]], axis=2)
        answers, appeals = (joined(points, shares, options.runs) for shares in (lived[:, :, :-1], asked))
        record = Record(beliefs, trials, answers, appeals, own)
        told = surprises(record, parts, is_own)
        restraint = chosen(told, everything, is_own)
        fitted = record.fit(everything, restraint=restraint)
        centre, width = fitted.weights, CLOSER
    assert record is not None and told is not None  # there were two looks
    spreads, at = record.spreads(fitted, everything, own, restraint.others), record.at(fitted, own)
    weights, believed = [], record.fit(everything, restraint=WAYS[0]).weights
    for place, one in enumerate(beliefs):
        profile = record.profile(fitted, everything, place, restraint.others)
        weights.append(Weight(one, one.value(at[place]), float(spreads[place]) * one.spread, profile, one.value(believed[place])))
        progress(place + 1, len(beliefs), "profiles")
    chances = left_out(subject, record, parts, told, parameters, options, progress)
    of_own, of_others = (_scored(subject, chances, part, own) for part in (is_own, ~is_own))
    foreseen = tuple((trials[one].id, *chances[:, one, trials[one].answer].tolist()) for one in np.flatnonzero(is_own).tolist())
    usual = fitted.weights if are_no_worse(of_own, of_others) else believed
    habits = habits_beside(record, usual, ~is_own) if of_others else None
    tried = tuple((way, _mean(row[is_own]), _mean(row[~is_own])) for way, row in zip(WAYS, told, strict=True))
    return Calibration(tuple(weights), unmoved, restraint, tried, habits, of_own, of_others, foreseen)


def _mean(values: np.ndarray) -> float | None:
    """The mean of some values, None of none."""
    return float(values.mean()) if len(values) else None


def those_that_matter(
    subject: Subject, parameters: np.ndarray, kept: Kept, progress: Progress
) -> tuple[list[Belief], tuple[str, ...]]:
    """The weights whose size is open or that move some forecast when they move alone, and the names of the others."""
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


def _group(trial: Question, own: str) -> str:
    """The name of what a trial is left out with."""
    return str(trial.year) if trial.organisation == own else trial.organisation


def folds(trials: Sequence[Question], own: str) -> list[Fold]:
    """What is left out together: every other organisation, and every year of the own one."""
    names = np.array([_group(trial, own) for trial in trials])
    crises = np.array([trial.crisis for trial in trials])
    parts = [names == one for one in dict.fromkeys(names.tolist())]
    return [Fold(part, part | np.isin(crises, crises[part])) for part in parts]


def left_out(
    subject: Subject,
    record: Record,
    parts: Sequence[Fold],
    told: np.ndarray,
    parameters: np.ndarray,
    options: Options,
    progress: Progress,
) -> np.ndarray:
    """Forecast each part of the records with weights fitted without it, by the simulation itself: two ways, trials, answers.

    In the first way all weights are fitted, and how far the fit is held back is chosen without the part too. In the second only
    those whose size is open are.
    """
    trials, seeds = subject.trials, range(options.seed + options.runs, options.seed + 11 * options.runs)
    is_own = np.array([trial.organisation == record.own for trial in trials])
    places, made = [], []
    for done, (part, hidden) in enumerate(parts, 1):
        fits = (record.fit(~hidden, restraint=way) for way in (chosen(told, ~hidden, is_own), WAYS[0]))
        points = np.array([record.at(fitted, record.own if is_own[part].all() else None) for fitted in fits])
        made.append([subject.forecast(part, row[None], seeds) for row in rows(record.beliefs, points, parameters)])
        places.append(np.flatnonzero(part))
        progress(done, len(parts), f"parts left out, {subject.name}")
    return np.concatenate(made, axis=1)[:, np.argsort(np.concatenate(places))]


def _scored(subject: Subject, chances: np.ndarray, part: np.ndarray, own: str) -> tuple[Scores, ...]:
    """Fitted weights, believed ones and the base rate on one record (a mask over the trials); nothing where it is empty."""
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
