"""Join the crises of raw run results with what councils decided on them and with the forces that were sent."""

from typing import NamedTuple

import numpy as np

from sim.results.raw import RunResults
from sim.rules.charter.appeals import BY_STRENGTH
from sim.rules.vocab import kinds, law, theatre

STRENGTH = np.argsort(BY_STRENGTH)
"""The position of each measure in `BY_STRENGTH`."""
SERIALS = 2**32
"""More serial numbers than a run uses."""


class Answers(NamedTuple):
    """What became of each crisis: one array per field, in the order of `RunResults.crises`."""

    organisation: np.ndarray
    """The one in focus if the target appealed to it, else the first that it appealed to, else the first that acted, else -1."""
    sought: np.ndarray
    ruling: np.ndarray
    response: np.ndarray
    best_response: np.ndarray
    troops_arrived: np.ndarray
    own_help_arrived: np.ndarray
    rapid_force_arrived: np.ndarray
    days_to_half: np.ndarray
    """From the crisis's first day until half of a council's force was in place, for the earliest force; NaN without one."""


def was_adopted(rulings: np.ndarray) -> np.ndarray:
    """Return whether each council decision adopted its motion."""
    return (rulings["verdict"] == kinds.ADOPTED) | (rulings["verdict"] == kinds.ADOPTED_LIMITED)


def was_voted_on(rulings: np.ndarray) -> np.ndarray:
    """Return whether each council decision has a verdict: its motion was neither inadmissible, nor moot, nor withdrawn."""
    return (rulings["verdict"] != kinds.NO_VERDICT) & (rulings["verdict"] != kinds.WITHDRAWN)


def is_grant(rulings: np.ndarray) -> np.ndarray:
    """Return whether each council decision granted a measure in a crisis. Neither a ruling nor an arbiter's mandate does."""
    return was_adopted(rulings) & (rulings["last"] == 1) & (rulings["crisis"] > 0)


def crisis_runs(chunk: RunResults) -> np.ndarray:
    """Return the index of each crisis's run."""
    return np.repeat(np.arange(len(chunk.runs)), chunk.runs["crises"])


def crisis_keys(chunk: RunResults) -> np.ndarray:
    """Return for each crisis a number that identifies it among those of all runs."""
    return crisis_runs(chunk) * SERIALS + chunk.crises["serial"]


def decision_keys(chunk: RunResults) -> np.ndarray:
    """Return for each council decision the key of its crisis, as in `crisis_keys`."""
    return chunk.ruling_runs * SERIALS + chunk.rulings["crisis"]


def run_of(keys: np.ndarray) -> np.ndarray:
    """Return the index of the run for each key of a crisis."""
    return keys // SERIALS


def crisis_of_decisions(chunk: RunResults) -> np.ndarray:
    """Return the index of each council decision's crisis, or -1."""
    return _crises_with(chunk, decision_keys(chunk))


def crisis_of_forces(chunk: RunResults, is_own_help: bool = False) -> np.ndarray:
    """Return for each stored force the index of its crisis. It is -1 for a patron's own help or, with `is_own_help`, the rest."""
    forces = chunk.deployments[chunk.kept]
    found = _crises_with(chunk, np.nonzero(chunk.kept)[0] * SERIALS + forces["crisis"])
    return np.where((forces["patron"] >= 0) == is_own_help, found, -1)


def _crises_with(chunk: RunResults, wanted: np.ndarray) -> np.ndarray:
    """Return the index of the crisis with each of these keys, or -1."""
    if len(chunk.crises) == 0:
        return np.full(len(wanted), -1)
    keys = crisis_keys(chunk)
    order = np.argsort(keys, kind="stable")
    found = order[np.searchsorted(keys, wanted, sorter=order).clip(max=len(keys) - 1)]
    return np.where(keys[found] == wanted, found, -1)


def has_rapid_units(forces: np.ndarray) -> np.ndarray:
    """Return whether each force has units of the rapid reaction force, under whichever measure."""
    return (forces["instrument"] == kinds.RAPID_REACTION_FORCE) | (forces["rapid_force"] > 0.0)


def is_lost(crises: np.ndarray) -> np.ndarray:
    """Return whether the target of each crisis lost land or its government."""
    return np.isin(crises["outcome"], theatre.LOST_OUTCOMES)


def answers(chunk: RunResults) -> Answers:
    """Return what became of each crisis."""
    rows, crisis, count = chunk.rulings, crisis_of_decisions(chunk), len(chunk.crises)
    grants = np.flatnonzero((crisis >= 0) & is_grant(rows))
    acted, first = np.unique(crisis[grants], return_index=True)
    organisation = np.full(count, -1)
    organisation[acted] = rows["organisation"][grants[first]]
    organisation = np.where(chunk.crises["first_asked"] >= 0, chunk.crises["first_asked"], organisation)
    organisation[chunk.requests[:, chunk.focus] > 0] = chunk.focus

    def strongest(chosen: np.ndarray) -> np.ndarray:
        strength = np.zeros(count, np.int64)
        np.maximum.at(strength, crisis[chosen], STRENGTH[rows["instrument"][chosen]])
        return np.take(BY_STRENGTH, strength)

    def own(chosen: np.ndarray) -> np.ndarray:
        return chosen[rows["organisation"][chosen] == organisation[crisis[chosen]]]

    ruling, ruled = np.full(count, law.UNRULED), own(np.flatnonzero((crisis >= 0) & (rows["claim"] > 0) & was_voted_on(rows)))
    ruling[crisis[ruled]] = law.REJECTED
    ruling[crisis[ruled[was_adopted(rows)[ruled]]]] = law.UPHELD
    is_there = chunk.deployments["arrived"][chunk.kept] > 0
    forces, served = chunk.deployments[chunk.kept], crisis_of_forces(chunk)
    arrived, rapid = (np.isin(np.arange(count), served[is_there & chosen]) for chosen in (True, has_rapid_units(forces)))
    days, is_half = np.full(count, np.nan), (served >= 0) & (forces["half_strength"] > 0)
    np.fmin.at(days, served[is_half], forces["half_strength"][is_half] - chunk.crises["opened"][served[is_half]])
    helped = np.isin(np.arange(count), crisis_of_forces(chunk, is_own_help=True)[is_there])
    sought = chunk.requests[np.arange(count), organisation]
    return Answers(organisation, sought, ruling, strongest(own(grants)), strongest(grants), arrived, helped, rapid, days)
