"""The result objects that `sim.lab` returns."""

import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from pathlib import Path
from typing import Any

import polars as pl

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.answers.parts import Answer
from sim.experiments.batch.earlier_results import no_deals
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.measures import ENDING, QUESTION
from sim.experiments.batch.metadata_reader import read_run_metadata, read_summary
from sim.experiments.batch.parquet import column_names, read_table
from sim.experiments.batch.survival import Stay, membership_survival
from sim.experiments.comparison.answer import comparison_answers
from sim.experiments.comparison.differences import MEMBER
from sim.experiments.comparison.findings import chain_name
from sim.experiments.drivers.comparisons import ComparisonResult
from sim.experiments.grid.table import tidy_table
from sim.experiments.pages.answer import Flags
from sim.experiments.pages.report import notebook_frame, notebook_html
from sim.experiments.sweep.findings import SweepFindings
from sim.experiments.sweep.runner import POINTS, RUNS
from sim.experiments.sweep.sensitivity import Influence
from sim.utils.countries.state_lookup import state_id

INTERVAL = dict.fromkeys(("value", "low", "high"), pl.Float64)
NAMED = dict.fromkeys(("world", "outcome"), pl.String)


class Results:
    """The results of a batch: its tables as DataFrames, and its summary.

    Tables are read on first use; reading one raises `BatchError` if its file is damaged and `FileNotFoundError` if it is missing.
    In a notebook the object displays its main findings.
    """

    def __init__(self, folder: str | os.PathLike[str], owner: Any = None) -> None:
        """Open a finished batch written by any release.

        Args:
            folder: The result folder.
            owner: An object to keep alive with the results, such as their temporary directory.

        Raises:
            BatchError: The results are damaged or have a newer format.
        """
        self.folder = Path(folder)
        read_run_metadata(self.folder)
        self._owner = owner

    def _table(self, name: str) -> pl.DataFrame:
        return read_table(self.folder / f"{name}.parquet")

    @cached_property
    def runs(self) -> pl.DataFrame:
        """One row per run: its statistics, the scenario's measures and each state's final membership status."""
        return self._table("runs")

    @cached_property
    def crises(self) -> pl.DataFrame:
        """One row per crisis of every run: its causes, the appeal and its answer, and how it ended.

        Raises:
            BatchError: The batch was simulated before crises were recorded.
        """
        if "claim" not in column_names(self.folder / "decisions.parquet"):
            raise BatchError(f"{self.folder} was simulated by a version that kept no table of crises: run the batch again")
        return self._table("crises")

    @cached_property
    def decisions(self) -> pl.DataFrame:
        """One row per council decision, with every state's vote."""
        return self._table("decisions")

    @cached_property
    def deployments(self) -> pl.DataFrame:
        """One row per deployed force."""
        return self._table("deployments")

    @cached_property
    def deals(self) -> pl.DataFrame:
        """One row per offer or deal between states. It has no rows if the batch was simulated before states could bargain."""
        return self._table("deals") if "deals" in self.runs.columns else no_deals()

    @cached_property
    def years(self) -> pl.DataFrame:
        """Yearly means over all runs, with 95 % intervals."""
        return self._table("years")

    def survival(self, state: str | None = None) -> pl.DataFrame:
        """Estimate how long memberships last (Kaplan-Meier).

        Args:
            state: A state's id or name, or None to pool all states.

        Returns:
            One row per year since joining: `years`, `at_risk`, `left`, and the surviving `share` with its 95 % interval (`low`,
            `high`).

        Raises:
            FileNotFoundError: The batch was run without `series=True`.
            ValueError: The state is unknown.
        """
        if state is not None:
            state = state_id(state, {code: [name] for code, name in self.summary["names"]["states"].items()})
        return pl.DataFrame(membership_survival(self._table("series"), state), schema=Stay._fields, orient="row")

    @cached_property
    def summary(self) -> dict[str, Any]:
        """The contents of `summary.json`.

        Raises:
            FileNotFoundError: The folder contains no finished batch.
            BatchError: The summary is damaged.
        """
        summary = read_summary(self.folder)
        if summary is None:
            raise FileNotFoundError(f"{self.folder} contains no finished batch; run lab.batch with this folder as `out`")
        return summary

    def __repr__(self) -> str:
        return f"{self.summary['scenario']['title']}: {batch_answer(self.summary).in_brief}"

    def _repr_html_(self) -> str:
        return notebook_html(self.folder)


@dataclass(frozen=True)
class Comparison:
    """The result of `compare`: several scenarios run with the same seeds."""

    results: Mapping[str, Results]
    """The batch results by scenario id, with the baseline first."""
    differences: pl.DataFrame
    """One row per other scenario and outcome: both means and their paired difference with its 95 % interval.

    The outcomes that were asked for come first, and then the files' own questions. A question that only one scenario can answer
    has only that mean. `pairs` is the number of seeds with a value in both scenarios. For an outcome with a condition,
    `first_alone` and `second_alone` are each scenario's own mean, over `first_runs` and `second_runs` runs.

    If parameters were sampled, `sampled_low` to `sampled_high` is the range of the difference for 90 % of the samples.
    """
    partings: pl.DataFrame
    """One row per other scenario and seed: the date and event of its first divergence from the baseline, or null if none."""
    effects: pl.DataFrame = field(default_factory=pl.DataFrame)
    """With `factorial`, one row per outcome and `effect` (`first`, `second` or `interaction`), with its 95 % interval."""
    events: pl.DataFrame = field(default_factory=pl.DataFrame)
    """One row per other scenario and event that is clearly more or less frequent: both means and their paired difference.

    `is_change` marks the change itself. Any other row is a consequence only if it has a `path`: the steps from the change to
    it. `path` is empty if none was found, and null if none was looked for. The `category` of a war on another day is `moved`.
    """

    @cached_property
    def _answers(self) -> list[Answer]:
        """The answer for each scenario but the baseline. There is none for a comparison that was put together by hand."""
        source: ComparisonResult | None = vars(self).get("_source")
        if source is None:
            return []
        return comparison_answers(source.comparison, source.consequences, self._summaries)

    @cached_property
    def _summaries(self) -> dict[str, dict[str, Any]]:
        """The summaries of the batches whose folders are still there."""
        return {name: summary for name, results in self.results.items() if (summary := read_summary(results.folder))}

    def __repr__(self) -> str:
        return "\n".join(f"{one.question}: {one.in_brief}" for one in self._answers) or f"Comparison({', '.join(self.results)})"

    def _repr_html_(self) -> str | None:
        flags = Flags(self._summaries.values())
        return "".join(notebook_frame(answer, flags) for answer in self._answers) or None


@dataclass(frozen=True)
class Swept:
    """The result of `sweep`: scenarios run at many parameter values."""

    runs: pl.DataFrame
    """One row per run, with its scenario (`world`) and design `point`."""
    points: pl.DataFrame
    """One row per design point, with the value of each parameter."""
    influences: Mapping[tuple[str, str], Sequence[Influence]]
    """The influence of each parameter, strongest first, keyed by (scenario id, outcome). Noise is included."""
    findings: pl.DataFrame = field(default_factory=pl.DataFrame)
    """The influences as one row per scenario, outcome and parameter. Only those that are `clear` exceed their `noise_floor`."""
    differences: pl.DataFrame = field(default_factory=pl.DataFrame)
    """One row per other scenario and outcome: the mean difference from the first.

    The scenarios differ at `differing` of the `points`, and `same_sign` is the share of those with the sign of the mean.
    """
    cautions: Sequence[str] = ()
    """What limits the findings, such as too few points or seeds."""
    table: pl.DataFrame = field(default_factory=pl.DataFrame)
    """In a sweep over lists of values, which has no influences: the rows of `grid.csv`."""


def comparison_of(result: ComparisonResult, owner: Any = None) -> Comparison:
    """Return a comparison as data frames. `owner` is kept alive with it."""
    question = result.comparison["question"]
    differences = [
        {"world": other["scenario"], "outcome": entry["name"], "unit": entry["unit"]}
        | {key: entry[key] for key in ("first", "second", *INTERVAL)}
        | (dict(zip(("sampled_low", "sampled_high"), entry["ignorance"], strict=True)) if entry.get("ignorance") else {})
        | {"pairs": entry["n"]}
        | _alone(entry.get("given"))
        for other in result.comparison["others"]
        for entry in (*other["statistics"], *other["measures"], *_as_outcomes(other, question))
    ]
    own = (QUESTION + one["name"] for other in result.comparison["others"] for one in other["questions"] if one["is_own"])
    first = [*question, *own]
    differences.sort(key=lambda row: first.index(row["outcome"]) if row["outcome"] in first else len(first))
    partings = []
    for name, divergences in result.divergences.items():
        for one in divergences:
            event = one.first[0] if one.first else None
            partings.append((name, one.seed, *((event.date, event.text, not event.in_second) if event else (None, None, None))))
    effects = [
        (one.name, one.unit, kind, effect.value, effect.low, effect.high)
        for one in result.effects
        for kind, effect in (("first", one.first), ("second", one.second), ("interaction", one.interaction))
    ]
    comparison = Comparison(
        {name: Results(folder, owner) for name, folder in result.folders.items()},
        pl.DataFrame(differences, infer_schema_length=None),
        _frame(partings, {"world": pl.String, "seed": pl.UInt64, "date": pl.Date, "event": pl.String, "in_first": pl.Boolean}),
        _frame(effects, dict.fromkeys(("outcome", "unit", "effect"), pl.String) | INTERVAL),
        _events(result.consequences),
    )
    vars(comparison)["_source"] = result  # no field, because the fields are public
    return comparison


def _events(explanation: Mapping[str, Any]) -> pl.DataFrame:
    """Return the events that differ, given the contents of `consequences.json`."""
    rows = [
        (
            world, entry["title"], entry["category"], date.fromisoformat(entry["date"]), entry["is_change"],
            *(entry[key] for key in ("first", "second", *INTERVAL)),
            other.get("paths", {}).get(chain_name(entry["key"]), {}).get("steps"),
        )
        for world, other in explanation["others"].items()
        for entry in other.get("chain", ())
    ]  # fmt: skip
    labels = dict.fromkeys(("world", "event", "category"), pl.String) | {"date": pl.Date, "is_change": pl.Boolean}
    return _frame(rows, labels | dict.fromkeys(("first", "second"), pl.Float64) | INTERVAL | {"path": pl.List(pl.String)})


def _as_outcomes(other: Mapping[str, Any], question: Sequence[str]) -> list[dict[str, Any]]:
    """Return a scenario's questions, endings, crisis outcomes and the memberships that were asked for, under their names."""
    endings = [{**entry, "name": f"{ENDING}_{entry['name']}", "unit": "share"} for entry in other["endings"]]
    members = [{**entry, "name": MEMBER + entry["state"], "unit": "share"} for entry in other["members"]]
    questions = [{**entry, "name": QUESTION + entry["name"], "unit": "share"} for entry in other["questions"]]
    return [*questions, *endings, *other["crises"], *(entry for entry in members if entry["name"] in question)]


def _alone(given: Mapping[str, Any] | None) -> dict[str, Any]:
    """Return the columns for each scenario's own mean and count of an outcome with a condition."""
    sides = () if given is None else [(side, given[side]) for side in ("first", "second")]
    return {f"{side}_{column}": own[key] for side, own in sides for column, key in (("alone", "value"), ("runs", "n"))}


def swept_of(result: SweepFindings) -> Swept:
    """Return a sweep as data frames, which no longer need its folder."""
    findings = [
        (one.world, one.outcome, factor, effect.value, effect.low, effect.high, one.noise_floor, factor in one.clear)
        for one in result.influences
        for factor, effect in one.influences
    ]
    differences = [
        (
            one.world,
            one.outcome,
            one.difference.value,
            one.difference.low,
            one.difference.high,
            one.same_sign,
            one.differing,
            one.points,
        )
        for one in result.differences
    ]
    return Swept(
        read_table(result.folder / RUNS),
        read_table(result.folder / POINTS),
        {(one.world, one.outcome): one.influences for one in result.influences},
        _frame(findings, {**NAMED, "parameter": pl.String, **INTERVAL, "noise_floor": pl.Float64, "clear": pl.Boolean}),
        _frame(differences, {**NAMED, **INTERVAL, "same_sign": pl.Float64, "differing": pl.Int64, "points": pl.Int64}),
        tuple(result.cautions),
        pl.DataFrame() if result.grid is None else tidy_table(result.grid),
    )


def _frame(rows: Sequence[tuple[Any, ...]], schema: Mapping[str, Any]) -> pl.DataFrame:
    return pl.DataFrame(rows, schema=dict(schema), orient="row")
