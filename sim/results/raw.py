"""The raw results of some runs."""

from typing import NamedTuple

import numpy as np

from sim.rules.engine.harvest import PER_CRISIS, Harvest, crises_through

PER_DEPLOYMENT, PER_DEAL = ("deployments", "senders"), ("deals", "promises")
"""The result arrays in which every run has its own rows."""


class RunResults(NamedTuple):
    """The raw results of some runs: a trimmed `sim.rules.engine.harvest.Harvest`. `kept` marks the filled deployment rows."""

    runs: np.ndarray
    years: np.ndarray
    seats: np.ndarray
    refusals: np.ndarray
    deployments: np.ndarray
    senders: np.ndarray
    kept: np.ndarray
    rulings: np.ndarray
    ruling_runs: np.ndarray
    votes: np.ndarray
    readings: np.ndarray
    """One row per run: measures and objectives in the order of `sim.scenario.models.readings.readings_of`."""
    focus: int
    """The organisation in focus."""
    deals: np.ndarray
    """One row per run and deal; a row that is not used has the number 0."""
    promises: np.ndarray
    crises: np.ndarray
    """One row per crisis, in the order of the runs, whose field `crises` counts them."""
    motives: np.ndarray
    requests: np.ndarray
    captures: np.ndarray


def trimmed(found: Harvest, runs: int, filled: int, readings: np.ndarray, focus: int) -> RunResults:
    """Trim the result buffers to their filled rows."""
    numbers = np.arange(found.deployments.shape[1])
    kept = numbers[np.newaxis, :] < found.runs["deployments"][:runs, np.newaxis]
    return RunResults(
        found.runs[:runs],
        found.years[:runs],
        found.seats[:runs],
        found.refusals[:runs],
        found.deployments[:runs],
        found.senders[:runs],
        kept,
        found.rulings[:filled],
        found.ruling_runs[:filled],
        found.votes[:filled],
        readings[:runs],
        focus,
        found.deals[:runs],
        found.promises[:runs],
        *(getattr(found, name)[: crises_through(found, runs)] for name in PER_CRISIS),
    )


def doubled(found: Harvest, names: tuple[str, ...]) -> Harvest:
    """Return the result buffers with twice the rows for each run in those that are named: `PER_DEPLOYMENT` or `PER_DEAL`."""
    arrays = zip(found._fields, found, strict=True)
    return Harvest(*(np.concatenate([rows, np.zeros_like(rows)], axis=1) if name in names else rows for name, rows in arrays))
