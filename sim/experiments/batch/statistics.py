"""The standard statistics of a run, with units and definitions: columns of `runs.parquet` and rows of the summary.

All refer to the organisation in focus, its members, council and forces. "End" is the scenario's last day. A test recomputes each
one from a batch's tables according to its printed definition.
"""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np

from sim.results import counts
from sim.results.counts import (
    CHAIN,
    arrivals_of,
    invocations,
    on_force,
    rapid_force_arrivals,
    requests_for,
    rulings_that,
)
from sim.results.crisis_answers import was_adopted
from sim.results.raw import RunResults
from sim.rules.vocab import kinds

IS_MEMBER = np.array(kinds.IS_IN, bool)
"""Whether each status counts as membership. For a million values, this lookup is 20 times faster than `np.isin`."""


class Statistic(NamedTuple):
    """A statistic of a run. `sort` is its aggregation: the proportion of runs in which it is 1, or the mean."""

    name: str
    unit: str
    sort: str  # share or mean
    meaning: str
    of: Callable[[RunResults], np.ndarray]


def at_end(lived: RunResults, field: str) -> np.ndarray:
    """Return a field of `years` from each run's last filled row."""
    filled = np.count_nonzero(lived.years["year"] > 0, axis=1)
    return lived.years[field][np.arange(len(lived.runs)), np.maximum(filled - 1, 0)]


def in_all(field: str) -> Callable[[RunResults], np.ndarray]:
    """Return a function that sums a field over all years."""
    return lambda lived: lived.years[field].sum(axis=1)


def ending(field: str) -> Callable[[RunResults], np.ndarray]:
    """Return a function that reads a field's final value."""
    return lambda lived: at_end(lived, field)


def lowest_credibility(lived: RunResults) -> np.ndarray:
    """Return each run's lowest year-end credibility."""
    return np.where(lived.years["year"] > 0, lived.years["credibility"], 1.0).min(axis=1)


def members_at_year_ends(lived: RunResults) -> np.ndarray:
    """Return year-end membership as a boolean array of shape (run, year, state)."""
    return IS_MEMBER[lived.seats["status"]] & (lived.years["year"] > 0)[:, :, np.newaxis]


def members_at_end(lived: RunResults) -> np.ndarray:
    """Return final membership as a boolean array of shape (run, state)."""
    filled = np.count_nonzero(lived.years["year"] > 0, axis=1)
    last = lived.seats["status"][np.arange(len(lived.runs)), np.maximum(filled - 1, 0)]
    return IS_MEMBER[last] & (filled > 0)[:, np.newaxis]


def exits(lived: RunResults) -> np.ndarray:
    """Count the states that were members at some year end but not at the end of the run, apart from those that ended."""
    exists = (lived.seats["status"] != kinds.ENDED).all(axis=1, where=(lived.years["year"] > 0)[:, :, np.newaxis])
    return (members_at_year_ends(lived).any(axis=1) & ~members_at_end(lived) & exists).sum(axis=1)


def among_all_members(field: str) -> Callable[[RunResults], np.ndarray]:
    """Return a function that averages a field over all states that were members at some year end (NaN if none).

    Former members are included because they are usually the least satisfied.
    """

    def of(lived: RunResults) -> np.ndarray:
        filled = np.count_nonzero(lived.years["year"] > 0, axis=1)
        values = lived.seats[field][np.arange(len(lived.runs)), np.maximum(filled - 1, 0)]
        counted = members_at_year_ends(lived).any(axis=1)
        count = counted.sum(axis=1)
        total = np.where(counted, values, 0.0).sum(axis=1)
        return np.where(count > 0, total / np.maximum(count, 1), np.nan)

    return of


def _count(name: str, meaning: str, of: counts.Count) -> Statistic:
    """Return a statistic that is a count, summarised by its mean."""
    return Statistic(name, "count", "mean", meaning, of)


STATISTICS: tuple[Statistic, ...] = (
    Statistic("survives", "", "share", "at least two members are left at the end", lambda d: at_end(d, "members") >= 2),
    Statistic("members_end", "states", "mean", "members at the end", ending("members")),
    Statistic("exits", "states", "mean", "states that were members at the end of some year but not at the end of the run", exits),
    Statistic("crises", "count", "mean", "crises that hit members", in_all("crises")),
    Statistic("appeals", "count", "mean", "crises that the council answered, including by sanctions", in_all("appeals")),
    Statistic("granted_words", "count", "mean", "appeals answered by a statement, mediation or award", in_all("granted_words")),
    Statistic("granted_mission", "count", "mean", "appeals answered by a mission", in_all("granted_mission")),
    Statistic("granted_aid", "count", "mean", "appeals answered by material aid", in_all("granted_aid")),
    Statistic("granted_force", "count", "mean", "appeals answered by troops", in_all("granted_force")),
    Statistic("refused", "count", "mean", "appeals that brought no more than consultation", in_all("refused")),
    Statistic("rulings", "count", "mean", "decisions of the council", rulings_that(lambda r: r["serial"] >= 0)),
    Statistic("adopted", "count", "mean", "motions that were carried", rulings_that(was_adopted)),
    Statistic("inadmissible", "count", "mean", "motions ruled inadmissible", rulings_that(lambda r: r["reason"] > 0)),
    Statistic("deals", "count", "mean", "deals between states, in any organisation", lambda d: d.runs["deals"]),
    Statistic("promises_broken", "count", "mean", "promises that were broken", lambda d: d.runs["promises_broken"]),
    Statistic("deployed", "", "share", "at least one force was deployed", lambda d: d.years["deployments"].sum(axis=1) > 0),
    Statistic("deployments", "count", "mean", "forces deployed", in_all("deployments")),
    Statistic(
        "deployment_days",
        "days",
        "mean",
        "days in place until the withdrawal order, summed over forces",
        in_all("deployment_days"),
    ),
    Statistic(
        "troops_peak",
        "persons",
        "mean",
        "most troops that had arrived with the forces out at one time",
        lambda d: d.years["troops_peak"].max(axis=1),
    ),
    Statistic("credibility_end", "index", "mean", "credibility at the end", ending("credibility")),
    Statistic("credibility_low", "index", "mean", "lowest year-end credibility", lowest_credibility),
    Statistic("cohesion_end", "index", "mean", "cohesion at the end", ending("cohesion")),
    Statistic(
        "interoperability_end", "index", "mean", "how well the forces work together at the end", ending("interoperability")
    ),
    Statistic(
        "opinion_end",
        "share",
        "mean",
        "domestic support at the end, or on leaving; mean over all states that were ever members",
        among_all_members("opinion"),
    ),
    Statistic(
        "grievance_end",
        "index",
        "mean",
        "disappointment at the end, mean over all states that were ever members",
        among_all_members("grievance"),
    ),
    Statistic("drugs_seized", "tonnes", "mean", "seizures by the standing operation", in_all("drugs_seized")),
    _count("defence_invoked", "crises in which collective defence was invoked", CHAIN["defence_invoked"]),
    _count("defence_ruled", "invocations of collective defence with a vote on a ruling", invocations(counts.is_ruled)),
    _count("defence_upheld", "invocations of collective defence whose claim was upheld", invocations(counts.is_upheld)),
    _count("defence_adopted", "crises in which collective defence was adopted", CHAIN["defence_adopted"]),
    _count("blocked", "motions with a majority that an objection stopped", rulings_that(counts.is_blocked_majority)),
    _count(
        "blocked_force",
        "motions on force with a majority that an objection stopped",
        rulings_that(on_force(counts.is_blocked_majority)),
    ),
    _count("outvoted", "motions carried over an objection", rulings_that(counts.is_outvoting)),
    _count("outvoted_force", "motions on force carried over an objection", rulings_that(on_force(counts.is_outvoting))),
    _count("withdrawn", "motions withdrawn before a vote", rulings_that(counts.is_withdrawn)),
    _count("withdrawn_force", "motions on force withdrawn before a vote", rulings_that(on_force(counts.is_withdrawn))),
    _count("rapid_force_asked", "requests for the rapid reaction force", requests_for(kinds.RAPID_REACTION_FORCE)),
    _count("rapid_force_deployed", "arrivals under the measure `rapid_reaction_force`", arrivals_of(kinds.RAPID_REACTION_FORCE)),
    _count("peacekeepers_asked", "requests for peacekeepers", requests_for(kinds.PEACEKEEPERS)),
    _count("peacekeepers_deployed", "arrivals of peacekeepers", arrivals_of(kinds.PEACEKEEPERS)),
    _count("rapid_force_served", "arrivals of the rapid reaction force, also in collective defence", CHAIN["rapid_force_served"]),
    _count("rapid_force_fought", "arrivals of the rapid reaction force in a fight", CHAIN["rapid_force_fought"]),
    _count("rapid_force_relief", "its arrivals in a crisis without fighting", rapid_force_arrivals(is_fight=False)),
    _count("own_help", "arrivals of a patron's own troops, in any alliance", counts.own_help_arrivals),
    _count("help_bought", "wars in which a state paid for a patron's own troops", counts.help_bought),
    _count("fights", "fights whose target appealed", CHAIN["fights"]),
    Statistic(
        "days_to_deploy",
        "days",
        "mean",
        "days from a vote until half of a force with rapid reaction units is in a fight",
        CHAIN["days_to_deploy"],
    ),
    _count("fights_lost", "fights lost after an appeal", CHAIN["fights_lost"]),
    Statistic("unit_cost", "million USD", "mean", "cost of keeping the assigned units", in_all("unit_cost")),
    Statistic(
        "money_spent",
        "million USD",
        "mean",
        "cost of the units, the forces sent and a patron's own help to members",
        lambda d: (d.years["unit_cost"] + d.years["deployment_cost"]).sum(axis=1),
    ),
    Statistic(
        "would_refuse", "states", "mean", "members expected to refuse the terms at the end", lambda d: d.refusals.sum(axis=1)
    ),
    _count("members_lost", "members that left, were suspended or were expelled", in_all("members_lost")),
)
