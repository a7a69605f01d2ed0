"""Compute the summary of a batch (`summary.json`): every figure with its interval.

Tables are read as they stream into the final files; only counts and a few columns stay in memory. Proportions are over completed
runs unless a table says otherwise. A failed run is counted and otherwise excluded.
"""

from array import array
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch import reliability, yearly_totals
from sim.experiments.batch.agent_records import as_field, stored_agents
from sim.experiments.batch.council.alliance_totals import AllianceTotals
from sim.experiments.batch.council.crisis_counts import count_crises
from sim.experiments.batch.council.crisis_entries import crisis_courses, crisis_totals, gravest_appeals, own_crisis, runs_with
from sim.experiments.batch.council.nuclear_powers import count_nuclear_wars
from sim.experiments.batch.council.variants import count_fortunes
from sim.experiments.batch.fronts.totals import count_fronts
from sim.experiments.batch.measures import MeasureSpec
from sim.experiments.batch.metadata_reader import display_names
from sim.experiments.batch.parameter_uncertainty import uncertainty_range
from sim.experiments.batch.parquet import column_names, read_table
from sim.experiments.batch.reliability import Promise, ReliabilitySums
from sim.experiments.batch.statistics import STATISTICS, Statistic
from sim.experiments.batch.yearly_totals import QUANTITIES, Tally
from sim.rules.charter.appeals import BY_STRENGTH
from sim.rules.vocab import kinds
from sim.utils.intervals import estimate_to_dict, mean, share

Data = dict[str, Any]
SECTIONS = ("measures", "endings", "questions")

COUNTED_COLUMNS = [
    "seed", "faulted", "organisation", "event", "crisis", "crisis_kind", "target", "asked_on", "asked", "granted", "verdict",
    "reason", "article", "last",
]  # fmt: skip
"""Those of `decisions` that the summary reads. Each filter would otherwise copy every state's ballot too."""
AT_ONCE = 1_000_000
"""Values read from the runs table at a time, in whole columns. Opening the file takes longer than reading a column."""


class AppealKey(NamedTuple):
    """The grouping key of an appeal: scripted event (None for a random crisis), kind, state concerned and organisation."""

    event: str | None
    crisis_kind: str | None
    target: str | None
    organisation: str


class RefusalSummary(NamedTuple):
    """Why a motion failed: the article, and the legal reason or verdict."""

    article: str | None
    reason: str


class DeploymentSummary(NamedTuple):
    """The grouping key of a deployment."""

    event: str | None
    instrument: str
    host: str | None
    organisation: str


class Sizes:
    """The strengths and durations of one group of deployments, in compact arrays because a batch may have millions."""

    def __init__(self) -> None:
        self.troops = array("d")
        self.days = array("d")
        self.gone = array("d")
        self.runs = 0
        self.still_there = 0

    def add(self, frame: pl.DataFrame) -> None:
        """Add rows of the deployments table."""
        self.troops.extend(frame["troops"].to_numpy())
        self.days.extend(frame["days_in_place"].drop_nulls().to_numpy())
        self.gone.extend(frame["days_until_gone"].drop_nulls().to_numpy())
        self.runs += frame["seed"].n_unique()
        self.still_there += int(frame["still_there"].sum())


class SummaryAccumulator:
    """An accumulator of counts over a batch's tables, fed part by part in run order."""

    def __init__(self, labels: Mapping[str, Any]) -> None:
        """Start with empty counts. `labels` is from `sim.experiments.batch.runner`; an earlier release stored fewer, or none."""
        self._labels = labels
        self._alliance = AllianceTotals(labels["focus"]) if "charter" in labels else None
        self.faults: Counter[str] = Counter()
        self.rows: Counter[str] = Counter()
        self.lost_deployments = 0
        self._answers: dict[AppealKey, Counter[str]] = {}
        self._first_seen: dict[AppealKey, str] = {}
        self._refused_motions: Counter[RefusalSummary] = Counter()
        self._refused_runs: Counter[RefusalSummary] = Counter()
        self._forces: dict[DeploymentSummary, Sizes] = {}
        self._kept: dict[Promise, ReliabilitySums] = {}

    def take(self, name: str, frame: pl.DataFrame) -> None:
        """Accumulate the next part of the table `name`."""
        self.rows[name] += frame.height
        if self._alliance is not None:
            self._alliance.take(name, frame)
        if name == "runs":
            self._take_runs(frame)
        elif name == "decisions":
            frame = frame[COUNTED_COLUMNS].rechunk()
            self._take_answers(frame)
            self._take_refusals(frame)
            self._take_promises(frame)
        elif name == "deployments":
            self._take_forces(frame.drop_nulls("organisation"))  # a patron's own help is in `crisis_totals`

    def _take_runs(self, frame: pl.DataFrame) -> None:
        self.faults.update(frame["fault"].drop_nulls().to_list())
        self.lost_deployments += int(frame["lost_deployments"].sum())

    def _take_answers(self, frame: pl.DataFrame) -> None:
        """Count, for each crisis, the runs in which it was answered, by the strongest measure granted."""
        order = {kinds.INSTRUMENTS[measure]: rank for rank, measure in enumerate(BY_STRENGTH)}
        last = frame.filter(~pl.col("faulted") & pl.col("last") & (pl.col("crisis") > 0))
        ranked = last.with_columns(rank=pl.col("granted").replace_strict(order, default=0, return_dtype=pl.Int64))
        per_run = ranked.group_by("seed", *AppealKey._fields).agg(pl.max("rank"), pl.min("asked_on"))
        counts = per_run.group_by(*AppealKey._fields, "rank").agg(pl.len(), pl.min("asked_on"))
        for *parts, rank, runs, date in counts.iter_rows():
            affair = AppealKey(*parts)
            self._answers.setdefault(affair, Counter())[kinds.INSTRUMENTS[BY_STRENGTH[rank]]] += runs
            self._first_seen[affair] = min(self._first_seen.get(affair, "9999-12-31"), str(date))

    def _take_refusals(self, frame: pl.DataFrame) -> None:
        """Count failed motions, and the runs that had any, by cause."""
        failed = frame.filter(~pl.col("faulted") & ~pl.col("verdict").is_in(["adopted", "adopted_limited"]).fill_null(False))
        named = failed.select("seed", "article", reason=pl.coalesce("reason", "verdict"))
        counts = named.group_by("article", "reason").agg(motions=pl.len(), runs=pl.col("seed").n_unique())
        for article, reason, motions, runs in counts.filter(pl.col("reason").is_not_null()).iter_rows():
            self._refused_motions[RefusalSummary(article, reason)] += motions
            self._refused_runs[RefusalSummary(article, reason)] += runs

    def _take_promises(self, frame: pl.DataFrame) -> None:
        """Count commitments invoked and honoured."""
        for parts, runs in reliability.promises(frame).group_by(*Promise._fields):
            kept = self._kept.setdefault(Promise(*parts), ReliabilitySums())
            kept.add(runs["invoked"].to_numpy(), runs["honoured"].to_numpy())

    def _take_forces(self, frame: pl.DataFrame) -> None:
        """Accumulate every deployment that had troops."""
        out = frame.filter(~pl.col("faulted") & (pl.col("troops") > 0))
        for parts, forces in out.group_by(*DeploymentSummary._fields, maintain_order=True):
            self._forces.setdefault(DeploymentSummary(*parts), Sizes()).add(forces)

    # ------------------------------------------------------------------ the summary as data

    def counts(self, runs: int) -> Data:
        """Return the row and error counts for the run metadata."""
        faults = {word: self.faults[word] for word in kinds.FAULTS if self.faults[word]}
        counts = {"runs": runs, "faulted": sum(faults.values()), "lost_deployments": self.lost_deployments}
        for name in ("decisions", "deployments"):
            counts[name] = self.rows[name]
        return {"counts": counts, "faults": faults}

    def summary(
        self, asked: Data, states: Sequence[str], runs_file: Path, sums: Tally, measures: Sequence[MeasureSpec] = ()
    ) -> Data:
        """Return the complete summary."""
        runs = asked["seeds"]["runs"]
        sound = runs - sum(self.faults.values())
        drawn = "parameters" in asked["uncertain"]
        stored = set(column_names(runs_file))  # runs of an earlier release may lack a statistic
        statistics = [one for one in STATISTICS if one.name in stored]
        measures = sorted(measures, key=lambda one: SECTIONS.index(one.section))
        columns = _columns(runs_file, [*(one.name for one in statistics), *(one.column for one in measures)], runs)
        summary = {
            "scenario": asked["scenario"],
            "overrides": asked["overrides"],
            "crises": asked["crises"],
            "uncertain": asked["uncertain"],
            "seeds": asked["seeds"],
            **as_field(stored_agents(asked), with_sources=False),
            **self.counts(runs),
            "statistics": [_row(statistic, next(columns), drawn) for statistic in statistics],
            **{key: [_row(one, next(columns), drawn) for one in measures if one.section == key] for key in SECTIONS},
            "membership": _membership(sums, states),
            "years": _years(sums),
            "appeals": self._appeals(sound),
            "reliability": reliability.summary(self._kept, sound),
            "refusals": self._refusals(sound),
            "deployments": self._deployments(sound),
            "focus": self._labels.get("focus"),
        }
        passed_on = ("former_names", "own", "councils", "warnings", "record_until")
        summary |= {key: self._labels[key] for key in passed_on if key in self._labels}
        if variant := self._labels.get("variant"):
            wars = {war: day for war, day in self._labels["wars"].items() if variant["since"] <= day <= variant["until"]}
            is_scripted = asked["crises"] != "drawn"
            summary["variant"] = variant | {
                "wars": wars if is_scripted else {},
                "fortunes": count_fortunes(runs_file.parent, variant),
            }
        if self._alliance is not None:
            summary |= {key: self._labels[key] for key in ("history", "first_day", "charter", "record")}
            summary |= self._alliance.summary(sound)
            self._add_crises(summary, runs_file.parent)
        if fronts := count_fronts(runs_file.parent, self._labels.get("fronts", ())):
            summary["fronts"] = fronts
        names = display_names(summary, self._labels.get("names", {}))
        flags = {state: flag for state, flag in self._labels.get("flags", {}).items() if state in names["states"]}
        return summary | {"names": names, "flags": flags}

    def _add_crises(self, summary: Data, folder: Path) -> None:
        counts = count_crises(folder, summary["focus"])
        summary |= {"crisis_totals": crisis_totals(counts, summary["focus"]), "runs_with": runs_with(folder)}
        if nuclear_wars := count_nuclear_wars(folder, self._labels.get("great_powers", ())):
            summary["runs_with"]["nuclear_powers_fight"] = nuclear_wars
        summary["gravest_appeals"] = gravest_appeals(counts, summary, self._labels.get("wars", {}))
        summary["crisis_courses"] = crisis_courses(counts, summary)
        summary |= own_crisis(counts, summary, summary.get("own", {}).get("events", []))

    def _appeals(self, sound: int) -> list[Data]:
        """Return the outcomes of each crisis, ordered by the date it was first raised."""
        found = []
        for affair in sorted(self._answers, key=lambda affair: (self._first_seen[affair], _texts(affair))):
            granted = self._answers[affair]
            asked = sum(granted.values())
            found.append(
                {
                    **affair._asdict(),
                    "first": self._first_seen[affair],
                    "asked": _counted(asked, sound),
                    "granted": {word: _counted(granted[word], asked) for word in kinds.INSTRUMENTS if granted[word]},
                }
            )
        return found

    def _refusals(self, sound: int) -> list[Data]:
        """Return the causes of failed motions, most frequent first."""
        ranked = sorted(self._refused_motions.items(), key=lambda item: (-item[1], _texts(item[0])))
        return [
            {**refusal._asdict(), "motions": motions, "runs": estimate_to_dict(share(self._refused_runs[refusal], sound))}
            for refusal, motions in ranked
        ]

    def _deployments(self, sound: int) -> list[Data]:
        """Return the deployment groups, most frequent first. Durations are cut off at the end of the scenario."""
        found = []
        for force, sizes in sorted(self._forces.items(), key=lambda item: (-len(item[1].troops), _texts(item[0]))):
            forces = len(sizes.troops)
            found.append(
                {
                    **force._asdict(),
                    "forces": forces,
                    "runs": estimate_to_dict(share(sizes.runs, sound)),
                    "troops": estimate_to_dict(mean(np.frombuffer(sizes.troops))),
                    "days": estimate_to_dict(mean(np.array(sizes.days))),
                    "gone": estimate_to_dict(mean(np.array(sizes.gone))),
                    "still_there": estimate_to_dict(share(sizes.still_there, forces)),
                }
            )
        return found


def _columns(runs_file: Path, names: Sequence[str], runs: int) -> Iterator[tuple[np.ndarray, np.ndarray]]:
    """Yield the seeds and values of the non-null rows of each named column."""
    together = max(1, AT_ONCE // runs)
    for start in range(0, len(names), together):
        some = names[start : start + together]
        frame = read_table(runs_file, columns=["seed", *some])
        for name in some:
            known = frame[name].is_not_null().to_numpy()
            yield frame["seed"].to_numpy()[known], frame[name].drop_nulls().to_numpy()


def _row(told_of: Statistic | MeasureSpec, column: tuple[np.ndarray, np.ndarray], weights_drawn: bool) -> Data:
    """Return the summary row of a statistic or measure, over the completed runs that have a value."""
    seeds, values = column
    estimate = share(int(np.count_nonzero(values)), len(values)) if told_of.sort == "share" else mean(values)
    return {
        "name": told_of.name,
        "unit": told_of.unit,
        "sort": told_of.sort,
        "meaning": told_of.meaning,
        **({"given": told_of.given} if isinstance(told_of, MeasureSpec) and told_of.given else {}),
        **(told_of.notes or {} if isinstance(told_of, MeasureSpec) else {}),
        **estimate_to_dict(estimate),
        **({"ignorance": uncertainty_range(seeds, values)} if weights_drawn else {}),
    }


def _membership(sums: Tally, states: Sequence[str]) -> list[Data]:
    """Return the yearly membership probability of each state that was a member at any year end in any run."""
    years = _reached(sums)
    return [
        {
            "state": state,
            "years": [{"year": int(sums.years[y]), **estimate_to_dict(yearly_totals.membership(sums, y, place))} for y in years],
        }
        for place, state in enumerate(states)
        if sums.seats[:, place].any()
    ]


def _years(sums: Tally) -> Data:
    """Return the yearly quantities of the organisation in focus."""
    return {
        name: [{"year": int(sums.years[y]), **estimate_to_dict(yearly_totals.quantity(sums, y, name))} for y in _reached(sums)]
        for name in QUANTITIES
    }


def _reached(sums: Tally) -> list[int]:
    """Return the indices of the years that at least one completed run reached."""
    return [y for y in range(len(sums.years)) if sums.runs[y] > 0]


def _texts(parts: Iterable[str | None]) -> tuple[str, ...]:
    """Return a sort key in which None comes first."""
    return tuple(part or "" for part in parts)


def _counted(runs: int, of: int) -> Data:
    """Return a run count with its proportion and interval."""
    return {"runs": runs, **estimate_to_dict(share(runs, of))}
