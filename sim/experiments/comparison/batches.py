"""The finished batches of a comparison: their scenarios, and the outcomes that can be read from their tables."""

from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path

import polars as pl

from sim.experiments.batch.crisis_outcomes import COUNTS, CrisisOutcome, crisis_outcomes, per_run
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.layout import SCENARIO_COPY
from sim.experiments.batch.metadata_reader import read_summary
from sim.experiments.batch.parquet import column_names, read_table, scan_table
from sim.experiments.comparison.differences import DerivedOutcomes, read_column
from sim.experiments.comparison.outcome_names import CRISES, NamedOutcome, by_name, outcomes_of_batch, unlike
from sim.scenario.build import Start
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.reader.discovery import MAIN_FILE
from sim.scenario.record.late_start import build_at_start

CRISIS_TABLE = "crises.parquet"


class ComparedBatches:
    """Finished batches by name, baseline first.

    Args:
        folders: Their result folders.
        starts: Their initial states, if they can be simulated again. Otherwise their copies of the scenario give the names.
    """

    def __init__(self, folders: Mapping[str, Path], starts: Mapping[str, Start]) -> None:
        self.folders, self.starts = folders, starts
        self.without_crises = [name for name, folder in folders.items() if not (folder / CRISIS_TABLE).is_file()]
        """The batches from before format 3, which have no table of crises."""

    @cached_property
    def scenarios(self) -> dict[str, Start]:
        """The scenario of each batch that has a copy which this version can read."""
        known = {name: self.starts.get(name) or stored_scenario(folder) for name, folder in self.folders.items()}
        return {name: start for name, start in known.items() if start is not None}

    @cached_property
    def crisis_outcomes(self) -> dict[str, CrisisOutcome]:
        """The outcomes that tables of crises would give."""
        return crisis_outcomes([*self.scenarios.values()])

    @cached_property
    def stored_outcomes(self) -> list[list[NamedOutcome]]:
        """The outcomes in each batch's table of runs. Raises BatchError if a batch is unfinished or damaged."""
        summaries = {folder: read_summary(folder) for folder in self.folders.values()}
        if missing := [folder for folder, summary in summaries.items() if summary is None]:
            raise BatchError(f"{missing[0]} holds no finished batch; article4 batch writes one")
        scenarios = {name: start.scenario for name, start in self.scenarios.items()}
        return [
            [*outcomes_of_batch(summaries[folder] or {}, column_names(folder / "runs.parquet"), scenarios.get(name))]
            for name, folder in self.folders.items()
        ]

    @cached_property
    def unlike(self) -> dict[str, set[str]]:
        """The columns that each batch but the baseline defines differently from it."""
        first, *others = self.stored_outcomes
        return {name: unlike(first, other) for name, other in zip([*self.folders][1:], others, strict=True)}

    @cached_property
    def outcomes(self) -> dict[str, NamedOutcome]:
        """All outcomes by name."""
        return by_name((one for batch in self.stored_outcomes for one in batch), self.crisis_outcomes.values())

    def derived(self, question: Sequence[str]) -> DerivedOutcomes:
        """Return the counts of crises and the crisis outcomes among `question`, for the batches that have the table."""
        asked = [self.crisis_outcomes[name] for name in question if self.outcomes[name].kind == CRISES]
        wanted = [*{one.name: one for one in (*COUNTS, *asked)}.values()]
        entries = [
            {"name": one.name, "meaning": one.title, "unit": one.unit, "given": one.given, "column": one.column} for one in wanted
        ]
        return DerivedOutcomes(
            entries, {name: self._per_run(name, wanted) for name in self.folders if name not in self.without_crises}
        )

    def values(self, batch: str, outcome: NamedOutcome) -> pl.Series:
        """Return an outcome's value in each run of a batch, in the order of its table of runs."""
        if outcome.kind == CRISES:
            return self._per_run(batch, [self.crisis_outcomes[outcome.name]]).to_series()
        return read_column(self.folders[batch] / "runs.parquet", outcome.column).cast(pl.Float64)

    def _per_run(self, batch: str, outcomes: Sequence[CrisisOutcome]) -> pl.DataFrame:
        runs = read_table(self.folders[batch] / "runs.parquet", ["seed", "faulted"])
        return per_run(runs, scan_table(self.folders[batch] / CRISIS_TABLE), outcomes)


def stored_scenario(folder: Path) -> Start | None:
    """Return the scenario that a batch simulated, or None if the folder has no copy that this version can read."""
    copy = folder / SCENARIO_COPY / MAIN_FILE
    try:
        return build_at_start(load(copy)) if copy.is_file() else None
    except ScenarioError:
        return None
