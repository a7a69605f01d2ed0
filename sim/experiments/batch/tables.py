"""Convert raw run results to the tables of a batch.

`runs` has one row per run, `crises` one per crisis, `decisions` one per council decision (with every vote), `deployments` one
per force, `deals` one per offer and `series` one per run and year. Rows of a failed run are marked `faulted`; its statistics
are null, so no mean includes it.
"""

from collections.abc import Callable, Sequence
from itertools import compress

import numpy as np
import polars as pl

from sim.experiments.batch.columns import dates, plain, where, where_by_column, words, words_by_column
from sim.experiments.batch.data_dictionary import REACTIONS
from sim.experiments.batch.fronts.columns import front_columns
from sim.experiments.batch.statistics import STATISTICS, members_at_end
from sim.results.crisis_answers import (
    answers,
    crisis_of_forces,
    crisis_runs,
    is_lost,
    was_adopted,
)
from sim.results.raw import RunResults
from sim.rules.vocab import deals as terms
from sim.rules.vocab import history, kinds, law, theatre
from sim.rules.vocab.calendar import NEVER
from sim.scenario.models.name_index import Names

HELP_MATTERS = (kinds.USE_OF_FORCE, kinds.AID, kinds.DECLARATION)
YEARLY = (
    "crises",
    "appeals",
    "granted_words",
    "granted_mission",
    "granted_aid",
    "granted_force",
    "refused",
    "deployments",
    "troops_peak",
    "deployment_days",
    "credibility",
    "cohesion",
    "interoperability",
    "members",
    "drugs_seized",
    "unit_cost",
    "deployment_cost",
    "members_lost",
)
"""The statistics of a year that `series` holds, as `sim.rules.world.tables.log.YEARS` defines them."""
SEAT_SERIES = ("opinion", "grievance", "stability")


Columns = dict[str, pl.Series]


def runs(lived: RunResults, ids: Names) -> pl.DataFrame:
    """Return one row per run: seed, error, statistics and each state's final status in the organisation in focus."""
    sound = lived.runs["fault"] == kinds.NO_FAULT
    columns: Columns = {
        "seed": plain(lived.runs["seed"]),
        "faulted": plain(~sound),
        "fault": words(lived.runs["fault"], kinds.FAULTS, none=kinds.NO_FAULT),
        "fault_day": dates(lived.runs["fault_day"]),
        "last_day": dates(lived.runs["last_day"]),
        "lost_deployments": plain(lived.runs["lost_deployments"]),
        "lost_deals": plain(lived.runs["offers"] - np.count_nonzero(lived.deals["number"], axis=1)),
    }
    for statistic in STATISTICS:
        values = statistic.of(lived)
        columns[statistic.name] = where(values, sound & ~np.isnan(values.astype(np.float64)))
    filled = np.maximum(np.count_nonzero(lived.years["year"] > 0, axis=1) - 1, 0)
    statuses = lived.seats["status"][np.arange(len(lived.runs)), filled]
    inside = members_at_end(lived)
    columns |= _by_state("member", where_by_column(inside, np.broadcast_to(sound[:, np.newaxis], inside.shape)), ids)
    columns |= _by_state("status", words_by_column(np.where(sound[:, np.newaxis], statuses, -1), kinds.SEAT_STATUSES), ids)
    columns |= _by_state("refusal", [plain(chances) for chances in lived.refusals.T], ids)
    return _frame(columns)


def crises(lived: RunResults, ids: Names) -> pl.DataFrame:
    """Return one row per crisis: its causes, the appeal and its answer, and how it ended."""
    rows, found = lived.crises, answers(lived)
    is_weighed, is_handled = rows["risk"] != history.NO_RISK, found.organisation >= 0
    is_attack = np.broadcast_to((is_weighed & (rows["risk"] <= history.WAR))[:, np.newaxis], lived.motives.shape)
    columns: Columns = {
        **_belonging(lived, crisis_runs(lived)),
        "crisis": plain(rows["serial"]),
        "date": dates(rows["opened"]),
        "event": words(rows["event"], ids.events),
        "kind": words(rows["kind"], kinds.CRISIS_KINDS),
        "target": words(rows["target"], ids.states),
        "aggressor": words(rows["aggressor"], ids.states),
        "intensity": plain(rows["intensity"]),
        "peak": plain(rows["peak"]),
        "risk": words(rows["risk"], history.RISKS, none=history.NO_RISK),
        "chance": where(rows["chance"], is_weighed),
        "expected_troops": where(rows["belief"], rows["belief"] >= 0.0),
        "appealed": plain(rows["first_asked"] >= 0),
        "organisation": words(found.organisation, ids.organisations),
        "also_asked": _also_asked(lived, found.organisation, ids),
        "sought": words(found.sought, kinds.INSTRUMENTS, none=kinds.NO_INSTRUMENT),
        "ruling": words(found.ruling, law.RULINGS, none=law.UNRULED),
        "response": words(np.where(is_handled, found.response, -1), kinds.INSTRUMENTS),
        "best_response": words(found.best_response, kinds.INSTRUMENTS),
        "troops_arrived": plain(found.troops_arrived),
        "own_help_arrived": plain(found.own_help_arrived),
        "rapid_force_arrived": plain(found.rapid_force_arrived),
        "days_to_half": where(found.days_to_half, ~np.isnan(found.days_to_half)),
        "help_bought": plain(rows["bought"] == 1),
        "price_paid": plain(rows["price"]),
        "renewals": plain(rows["renewals"]),
        "mandate_lapsed": plain(rows["lapsed"] == 1),
        "departures": plain(rows["departures"]),
        "reaction": words(rows["reaction"], REACTIONS, none=kinds.NO_ESCALATION),
        "ended": dates(rows["ended"]),
        "outcome": words(rows["outcome"], theatre.OUTCOMES),
        "lost": where(is_lost(rows), rows["outcome"] >= 0),
        "dead": where(rows["dead"], rows["outcome"] >= 0),
    }
    motives = zip(history.ATTACK_MOTIVES, where_by_column(lived.motives, is_attack), strict=True)
    return _frame(columns | {f"motive_{name}": column for name, column in motives} | front_columns(lived, ids))


def _also_asked(lived: RunResults, organisation: np.ndarray, ids: Names) -> pl.Series:
    """Return, for each crisis, the ids of the organisations that the target appealed to besides `organisation`."""
    others = (lived.requests > 0) & (np.arange(lived.requests.shape[1]) != organisation[:, np.newaxis])
    some = np.flatnonzero(others.any(axis=1))
    sets, which = np.unique(others[some], axis=0, return_inverse=True)
    numbers = np.full(len(others), -1)
    numbers[some] = which.ravel()
    return words(numbers, [" ".join(compress(ids.organisations, asked)) for asked in sets])


def decisions(lived: RunResults, ids: Names) -> pl.DataFrame:
    """Return one row per council decision: the motion, its admissibility, the verdict and each state's vote."""
    rows = lived.rulings
    helps = np.isin(rows["matter"], HELP_MATTERS) | (rows["instrument"] > kinds.NO_INSTRUMENT)
    is_measure = helps & (rows["claim"] == law.NO_FUNCTION)
    granted = np.where(was_adopted(rows), rows["instrument"], kinds.NO_INSTRUMENT)
    columns: Columns = {
        **_belonging(lived, lived.ruling_runs),
        "date": dates(rows["day"]),
        "organisation": words(rows["organisation"], ids.organisations),
        "event": words(rows["event"], ids.events),
        "crisis": plain(rows["crisis"]),
        "crisis_kind": words(rows["crisis_kind"], kinds.CRISIS_KINDS, none=kinds.NO_CRISIS),
        "target": words(rows["target"], ids.states),
        "aggressor": words(rows["aggressor"], ids.states),
        "matter": words(rows["matter"], kinds.MATTERS),
        "motion": plain(rows["serial"]),
        "business": words(rows["business"], terms.BUSINESS, none=terms.NO_BUSINESS),
        "seat": words(np.where(rows["matter"] == kinds.MEMBERSHIP, rows["subject"], -1), kinds.SEAT_STATUSES),
        "asked_on": dates(rows["asked_on"]),
        "asked": words(np.where(helps, rows["sought"], -1), kinds.INSTRUMENTS),
        "claim": words(rows["claim"] - 1, law.CASES),
        "instrument": words(np.where(is_measure, rows["instrument"], -1), kinds.INSTRUMENTS),
        "granted": words(np.where(is_measure, granted, -1), kinds.INSTRUMENTS),
        "verdict": words(rows["verdict"], kinds.VERDICTS, none=kinds.NO_VERDICT),
        "reason": words(rows["reason"], kinds.REASONS, none=kinds.NO_REASON),
        "article": articles(rows, ids),
        "function": words(rows["article"] % law.ELSEWHERE, ("", *law.FUNCTIONS), none=0),
        "holdout": words(rows["holdout"] - 1, ids.states),
        "attempt": plain(rows["attempt"]),
        "last": plain(rows["last"] == 1),
        **{name: plain(rows[name]) for name in ("yes", "no", "abstain", "absent", "barred")},
    }
    choices = lived.votes["choice"].astype(np.int16)  # narrow, because it is read several times
    chances, reasons = lived.votes["probability"], lived.votes["reason"].astype(np.int16)
    columns |= _by_state("vote", words_by_column(choices, kinds.CHOICES, none=kinds.NO_CHOICE), ids)
    judged = (choices != kinds.NO_CHOICE) & (choices != kinds.BARRED) & (choices != kinds.ABSENT)
    columns |= _by_state("p", where_by_column(chances, judged), ids)
    columns |= _by_state("why", words_by_column(np.where(judged, reasons, -1), kinds.VOTE_TERMS), ids)
    columns["opponents"] = _listed_motives(np.where(judged, -1, reasons), ids)
    columns["stated_reasons"] = _listed_motives(lived.votes["stated"], ids)
    for place, state in enumerate(ids.states):
        if ids.words("agents", state):
            columns[f"agent_{state}"] = where(lived.votes["chosen_by"][:, place] == kinds.BY_POLICY, judged[:, place])
        if name := ids.words("motives", state):
            columns[f"motive_{name.replace(' ', '_')}_{state}"] = where(lived.votes["own_motive"][:, place], judged[:, place])
    return _frame(columns)


def _listed_motives(reasons: np.ndarray, ids: Names) -> pl.Series:
    """Return for each motion the states that have a reason, as `STATE:motive` with spaces between; null without any."""
    listed = [
        words(reasons[:, place], [f"{ids.states[place]}:{term}" for term in kinds.VOTE_TERMS])
        for place in np.flatnonzero((reasons >= 0).any(axis=0))
    ]
    if not listed:
        return pl.Series(dtype=pl.String).clear(len(reasons))
    joined = pl.concat_str(listed, separator=" ", ignore_nulls=True)
    return pl.select(pl.when(joined != "").then(joined)).to_series()


def articles(rows: np.ndarray, ids: Names) -> pl.Series:
    """Return the citation of each ruling's deciding article, looking up each (organisation, article, day) only once."""
    asked = np.stack([rows["organisation"], rows["article"], rows["day"]], axis=1)
    keys = (rows["article"] * len(ids.organisations) + rows["organisation"]) * NEVER + rows["day"]  # rows would sort slowly
    _, firsts, which = np.unique(keys, return_index=True, return_inverse=True)
    texts = pl.Series([ids.article(*row) or None for row in asked[firsts].tolist()], dtype=pl.String)
    return texts[pl.Series(which.ravel().astype(np.uint32))]


def deployments(lived: RunResults, ids: Names) -> pl.DataFrame:
    """Return one row per force: sender, host, dates and strength."""
    run_of, _ = np.nonzero(lived.kept)
    rows = lived.deployments[lived.kept]
    ended = np.where(rows["left"] > 0, rows["left"], lived.runs["last_day"][run_of] + 1)
    arrived, crisis, helped = rows["arrived"] > 0, rows["crisis"], crisis_of_forces(lived, is_own_help=True)
    event = np.where(helped >= 0, np.append(lived.crises["event"], -1)[helped], rows["event"])
    columns: Columns = {
        **_belonging(lived, run_of),
        "organisation": words(rows["organisation"], ids.organisations),
        "instrument": words(rows["instrument"], kinds.INSTRUMENTS, none=kinds.NO_INSTRUMENT),
        "host": words(rows["host"], ids.states),
        "event": words(event, ids.events),
        "crisis": where(crisis, crisis > 0),
        "decided": dates(rows["decided"]),
        "arrived": dates(rows["arrived"]),
        "half_strength": dates(rows["half_strength"]),
        "left": dates(rows["left"]),
        "gone": dates(rows["gone"]),
        "planned": plain(rows["planned"]),
        "troops": plain(rows["troops"]),
        "rapid_force_troops": where(rows["rapid_force"], rows["instrument"] == kinds.COLLECTIVE_DEFENCE),
        "days_in_place": where(np.maximum(ended - rows["arrived"], 0), arrived),
        "days_until_gone": where(np.maximum(rows["gone"] - rows["arrived"], 0), arrived & (rows["gone"] > 0)),
        "still_there": plain(arrived & (rows["left"] == 0)),
    }
    return _frame(columns | _by_state("sent", [plain(troops) for troops in lived.senders[lived.kept].T], ids))


def deals(lived: RunResults, ids: Names) -> pl.DataFrame:
    """Return one row per offer or deal: the parties, both sides with their fate, and the motives of the state that answered."""
    run_of, place = np.nonzero(lived.deals["number"])
    rows, sides = lived.deals[run_of, place], lived.promises[run_of, place]
    give, get = sides[:, terms.GIVE], sides[:, terms.GET]
    columns: Columns = {
        **_belonging(lived, run_of),
        "date": dates(rows["opened"]),
        "organisation": words(rows["organisation"], ids.organisations),
        **{party: words(rows[party], ids.states) for party in ("giver", "taker", "proposer")},
        "give": words(give["term"], terms.TERMS),
        "money": plain(rows["money"]),
        "get": words(get["term"], terms.TERMS, none=terms.NOTHING),
        "motion": where(get["subject"], np.isin(get["term"], (terms.YES, terms.NO))),
        "accepted": plain(np.isin(rows["stage"], (terms.AGREED, terms.CLOSED))),
        "probability": plain(rows["probability"]),
        "give_status": words(give["status"], terms.STATUSES, none=terms.NOT_OWED),
        "get_status": words(get["status"], terms.STATUSES, none=terms.NOT_OWED),
        "finished": dates(rows["finished"]),
        **{f"motive_{name}": plain(rows[f"motive_{name}"]) for name in terms.MOTIVES},
    }
    return _frame(columns)


def series(lived: RunResults, ids: Names) -> pl.DataFrame:
    """Return one row per run and year: the yearly statistics and each state's year-end membership data."""
    run_of, year_of = np.nonzero(lived.years["year"] > 0)
    rows, seats = lived.years[run_of, year_of], lived.seats[run_of, year_of]
    columns: Columns = {**_belonging(lived, run_of), "year": plain(rows["year"])}
    for name in YEARLY:
        columns[name] = plain(rows[name])
    columns |= _by_state("status", words_by_column(seats["status"], kinds.SEAT_STATUSES), ids)
    for field in SEAT_SERIES:
        for place, state in enumerate(ids.states):
            columns[f"{field}_{state}"] = plain(seats[field][:, place])
    return _frame(columns)


def _frame(columns: Columns) -> pl.DataFrame:
    """Return the columns as a table. Given a mapping, Polars would inspect every value while it holds the GIL."""
    return pl.DataFrame([column.alias(name) for name, column in columns.items()])


def _by_state(name: str, found: Sequence[pl.Series], ids: Names) -> Columns:
    """Name one column per state as `name_STATE`."""
    return {f"{name}_{state}": column for state, column in zip(ids.states, found, strict=True)}


def _belonging(lived: RunResults, run_of: np.ndarray) -> Columns:
    """Return the `seed` and `faulted` columns that link rows to their run."""
    return {
        "seed": plain(lived.runs["seed"][run_of]),
        "faulted": plain(lived.runs["fault"][run_of] != kinds.NO_FAULT),
    }


TABLES: tuple[tuple[str, Callable[[RunResults, Names], pl.DataFrame]], ...] = (
    ("runs", runs),
    ("crises", crises),
    ("decisions", decisions),
    ("deployments", deployments),
    ("deals", deals),
    ("series", series),
)
"""Every table by name. `series` is written on request only."""


def names_of(with_series: bool) -> Sequence[str]:
    """Return the names of a batch's tables."""
    return [name for name, _ in TABLES if with_series or name != "series"]
