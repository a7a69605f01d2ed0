"""Count, for each run, what the council in focus did about collective defence, its forces and its objectors."""

from collections.abc import Callable

import numpy as np

from sim.results.crisis_answers import (
    crisis_keys,
    crisis_of_forces,
    crisis_runs,
    decision_keys,
    has_rapid_units,
    is_grant,
    is_lost,
    run_of,
    was_adopted,
    was_voted_on,
)
from sim.results.raw import RunResults
from sim.rules.vocab import kinds

Test = Callable[[np.ndarray], np.ndarray]
"""Selects rows of council decisions."""
Count = Callable[[RunResults], np.ndarray]
"""Returns one number per run."""


def _own(chunk: RunResults, chosen: Test) -> np.ndarray:
    """Return whether each decision is one of the organisation in focus and satisfies `chosen`."""
    return (chunk.rulings["organisation"] == chunk.focus) & chosen(chunk.rulings)


def rulings_that(chosen: Test) -> Count:
    """Return a function that counts the decisions of the organisation in focus that satisfy `chosen`."""
    return lambda chunk: np.bincount(chunk.ruling_runs[_own(chunk, chosen)], minlength=len(chunk.runs))


def on_force(chosen: Test) -> Test:
    """Narrow a test to motions on the use of force: those for troops, and rulings."""
    return lambda rows: chosen(rows) & (rows["matter"] == kinds.USE_OF_FORCE)


def is_blocked_majority(rows: np.ndarray) -> np.ndarray:
    """Return whether an objection or a veto stopped a motion that had more votes for than against."""
    return ((rows["verdict"] == kinds.OBJECTION) | (rows["verdict"] == kinds.VETOED)) & (rows["yes"] > rows["no"])


def is_outvoting(rows: np.ndarray) -> np.ndarray:
    """Return whether a motion was adopted although a member voted against it."""
    return was_adopted(rows) & (rows["no"] > 0)


def is_withdrawn(rows: np.ndarray) -> np.ndarray:
    """Return whether a motion was withdrawn before its vote."""
    return rows["verdict"] == kinds.WITHDRAWN


def is_ruled(rows: np.ndarray) -> np.ndarray:
    """Return whether a decision is a vote on a ruling."""
    return (rows["claim"] > 0) & was_voted_on(rows)


def is_upheld(rows: np.ndarray) -> np.ndarray:
    """Return whether a decision is a ruling that upheld its claim."""
    return (rows["claim"] > 0) & was_adopted(rows)


def is_defence(rows: np.ndarray) -> np.ndarray:
    """Return whether a decision is about collective defence in a crisis."""
    return (rows["instrument"] == kinds.COLLECTIVE_DEFENCE) & (rows["crisis"] > 0)


def is_defence_adopted(rows: np.ndarray) -> np.ndarray:
    """Return whether a decision granted collective defence."""
    return is_defence(rows) & is_grant(rows)


def invocations(chosen: Test | None = None) -> Count:
    """Return a function that counts the crises in which collective defence was asked for or moved.

    With `chosen`, only those with a decision that satisfies it are counted.
    """

    def of(chunk: RunResults) -> np.ndarray:
        keys, asked = decision_keys(chunk), chunk.requests[:, chunk.focus] == kinds.COLLECTIVE_DEFENCE
        invoked = np.union1d(crisis_keys(chunk)[asked], keys[_own(chunk, is_defence)])
        counted = invoked if chosen is None else np.intersect1d(invoked, keys[_own(chunk, chosen)])
        return np.bincount(run_of(counted), minlength=len(chunk.runs))

    return of


def requests_for(measure: int) -> Count:
    """Return a function that counts the crises in which this measure was the most that the target asked for."""
    return lambda chunk: np.bincount(
        run_of(crisis_keys(chunk)[chunk.requests[:, chunk.focus] == measure]), minlength=len(chunk.runs)
    )


def arrivals_of(measure: int) -> Count:
    """Return a function that counts the forces of one kind that reached their host."""

    def of(chunk: RunResults) -> np.ndarray:
        forces = chunk.deployments
        is_own = (forces["organisation"] == chunk.focus) & (forces["instrument"] == measure)
        return (chunk.kept & is_own & (forces["arrived"] > 0)).sum(axis=1)

    return of


def rapid_force_arrivals(is_fight: bool | None = None) -> Count:
    """Return a function that counts the arrivals of the rapid reaction force: in fights, in other crises, or (None) in all."""

    def of(chunk: RunResults) -> np.ndarray:
        forces = chunk.deployments[chunk.kept]
        chosen = (forces["organisation"] == chunk.focus) & has_rapid_units(forces) & (forces["arrived"] > 0)
        if is_fight is not None:
            chosen &= np.append(chunk.crises["outcome"] >= 0, False)[crisis_of_forces(chunk)] == is_fight
        return np.bincount(np.nonzero(chunk.kept)[0][chosen], minlength=len(chunk.runs))

    return of


def _is_fight_with_appeal(chunk: RunResults) -> np.ndarray:
    return (chunk.crises["outcome"] >= 0) & (chunk.requests[:, chunk.focus] > 0)


def fights(chunk: RunResults) -> np.ndarray:
    """Count the fights whose target appealed to the organisation in focus."""
    return np.bincount(crisis_runs(chunk)[_is_fight_with_appeal(chunk)], minlength=len(chunk.runs))


def fights_lost(chunk: RunResults) -> np.ndarray:
    """Count those of them that the target lost."""
    return np.bincount(crisis_runs(chunk)[is_lost(chunk.crises) & _is_fight_with_appeal(chunk)], minlength=len(chunk.runs))


def days_to_deploy(chunk: RunResults) -> np.ndarray:
    """Return the mean days from the council's vote until half of a force with rapid units was in a fight; NaN if none was."""
    forces, runs = chunk.deployments[chunk.kept], np.nonzero(chunk.kept)[0]
    is_fight = np.append(chunk.crises["outcome"] >= 0, False)[crisis_of_forces(chunk)]
    chosen = is_fight & (forces["organisation"] == chunk.focus) & has_rapid_units(forces) & (forces["half_strength"] > 0)
    days = (forces["half_strength"] - forces["decided"])[chosen]
    total, count = (np.bincount(runs[chosen], weights, len(chunk.runs)) for weights in (days, None))
    return np.where(count > 0, total / np.maximum(count, 1), np.nan)


def own_help_arrivals(chunk: RunResults) -> np.ndarray:
    """Count the forces that a patron sent on its own and that reached their host, in any alliance."""
    return (chunk.kept & (chunk.deployments["patron"] >= 0) & (chunk.deployments["arrived"] > 0)).sum(axis=1)


def help_bought(chunk: RunResults) -> np.ndarray:
    """Count the crises whose target paid a price in independence for a patron's own troops."""
    return np.bincount(crisis_runs(chunk)[chunk.crises["bought"] == 1], minlength=len(chunk.runs))


CHAIN: dict[str, Count] = {
    "defence_invoked": invocations(),
    "defence_adopted": invocations(is_defence_adopted),
    "rapid_force_served": rapid_force_arrivals(),
    "rapid_force_fought": rapid_force_arrivals(is_fight=True),
    "days_to_deploy": days_to_deploy,
    "fights": fights,
    "fights_lost": fights_lost,
}
"""The steps from an appeal to its outcome, by their columns in `runs.parquet` and in Mesa's collector."""
