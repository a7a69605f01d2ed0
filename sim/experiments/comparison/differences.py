"""Compare scenarios run by run. Run i of each has the same seed, so unrelated randomness cancels out."""

import json
import math
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch.answers.questions import own_ids
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.files import write_error_message
from sim.experiments.batch.layout import FINDINGS
from sim.experiments.batch.measures import COLUMN, ENDING, QUESTION
from sim.experiments.batch.metadata_reader import check_format, damaged, read_run_metadata, read_summary, rules_label
from sim.experiments.batch.parameter_uncertainty import uncertainty_range
from sim.experiments.batch.parquet import column_names, read_table
from sim.experiments.batch.render import comparison_blocks
from sim.experiments.batch.request import FORMAT, json_text, sampled_inputs
from sim.experiments.batch.result_folders.claims import derived_files, move_to_earlier_results
from sim.experiments.batch.result_folders.kinds import COMPARISON
from sim.experiments.comparison.batch_places import place_of
from sim.experiments.formatting.tables import as_markdown
from sim.utils.atomic_files import write_atomically
from sim.utils.intervals import Difference, estimate_to_dict, paired_difference, paired_shares

MEMBER = "member_"
"""Prefix of the `runs.parquet` columns that say whether a state is a member at the end."""
COMPARISON_DATA, COMPARISON_TABLES = "comparison.json", "comparison.md"
CONSEQUENCES_DATA = "consequences.json"


class DerivedOutcomes(NamedTuple):
    """Outcomes that are not columns of `runs.parquet`."""

    entries: Sequence[Mapping[str, Any]]
    """The `name`, `meaning`, `unit`, `given` and `column` of each."""
    values: Mapping[str, pl.DataFrame]
    """Their columns for each batch that has them, in the order of its runs."""


class RunTable(NamedTuple):
    """One scenario's runs. Of the `summary`, only its outcomes and the ids of its `own` entries are read."""

    name: str
    columns: Sequence[str]
    read: Callable[[str], pl.Series]
    summary: Mapping[str, Any]


def compare_folders(
    out: Path,
    folders: Mapping[str, Path],
    derived: DerivedOutcomes | None = None,
    question: Sequence[str] = (),
    unlike: Mapping[str, Collection[str]] | None = None,
) -> dict[str, Any]:
    """Compare finished batches with the first one and write the comparison.

    Args:
        out: The folder for `comparison.json` and `comparison.md`.
        folders: The result folders by display name, baseline first.
        derived: Further outcomes, which are stored under `crises`.
        question: The names of the outcomes that the user asked about.
        unlike: The columns that each batch defines differently from the first.

    Returns:
        The contents of `comparison.json`.

    Raises:
        BatchError: A batch is missing, the seeds differ, or the comparison cannot be written.
    """
    names = list(folders)
    cards = {name: _card(folder) for name, folder in folders.items()}
    files = [folders[name] / "runs.parquet" for name in names]
    derived = derived or DerivedOutcomes((), {})
    others = [
        _against(files[0], file, (names[0], name), derived, (unlike or {}).get(name, ()))
        for file, name in zip(files[1:], names[1:], strict=True)
    ]
    comparison: dict[str, Any] = {"format": FORMAT, "first": names[0], "question": [*question], "others": others}
    comparison["rules"] = {name: rules_label(card) for name, card in cards.items()}
    if any(folder.resolve() != (out / name).resolve() for name, folder in folders.items()):
        comparison["folders"] = {name: place_of(out, folder) for name, folder in folders.items()}
    texts = {
        COMPARISON_DATA: json_text(comparison),
        COMPARISON_TABLES: as_markdown(comparison_blocks(comparison), summary_title(comparison)),
    }
    try:
        out.mkdir(parents=True, exist_ok=True)
        _keep_earlier(out, comparison)
        (out / CONSEQUENCES_DATA).unlink(missing_ok=True)  # it explains the comparison that is replaced
        for name, text in texts.items():
            write_atomically(out / name, text.encode())
    except OSError as error:
        raise write_error_message(Path(error.filename or out), error) from None
    return comparison


def summary_title(comparison: Mapping[str, Any]) -> str:
    """Return the title of `comparison.md`."""
    return f"{', '.join(other['scenario'] for other in comparison['others'])} against {comparison['first']}"


def _card(folder: Path) -> dict[str, Any]:
    card = read_run_metadata(folder)
    if card is None:
        raise BatchError(f"{folder} holds no finished batch; article4 batch writes one")
    return card


def _keep_earlier(out: Path, comparison: Mapping[str, Any]) -> None:
    """Move a comparison that was made under other rules out of the way; this installation cannot make it again."""
    try:
        before = json.loads((out / COMPARISON_DATA).read_text(encoding="utf-8"))
        rules = set(before.get("rules", {}).values())
    except (FileNotFoundError, ValueError, AttributeError):
        return  # none, or a damaged one
    check_format(before, out)
    if rules != set(comparison["rules"].values()):
        move_to_earlier_results(out, [*derived_files(out), *COMPARISON.names_in(out)])


def _against(
    first: Path, second: Path, names: tuple[str, str], derived: DerivedOutcomes, unlike: Collection[str]
) -> dict[str, Any]:
    """Return `compare_runs` for two stored tables."""
    if not read_column(first, "seed").equals(read_column(second, "seed")):
        raise BatchError(f"{first} and {second} do not hold the same seeds")
    # Names and units come from the stored summary: today's list of statistics may be another one.
    summary = read_summary(first.parent)
    if summary is None:
        raise damaged(first.parent / FINDINGS)
    sides = zip(names, (first, second), (summary, read_summary(second.parent) or {}), strict=True)
    before, after = (RunTable(name, column_names(file), partial(read_column, file), own) for name, file, own in sides)
    return compare_runs(before, after, derived, unlike)


def compare_runs(first: RunTable, second: RunTable, derived: DerivedOutcomes, unlike: Collection[str]) -> dict[str, Any]:
    """Return a scenario's item of `others` in `comparison.json`, over the seeds that failed in neither table.

    The columns in `unlike` answer different expressions in the two tables, and are not paired.
    """
    names, summary, second_summary = (first.name, second.name), first.summary, second.summary
    columns = [{*table.columns}.difference(unlike) for table in (first, second)]
    sound = ~(first.read("faulted") | second.read("faulted"))
    seeds = first.read("seed") if "parameters" in sampled_inputs(summary) else None
    compared = partial(_paired, sound=sound, seeds=seeds)

    def paired(column: str, sort: str, given: str | None = None) -> dict[str, Any]:
        return compared(first.read(column), second.read(column), sort=sort, given=given)

    conditions = {
        one["name"]: one["given"] for one in (*second_summary.get("measures", ()), *summary["measures"]) if "given" in one
    }
    rows = [
        {key: entry[key] for key in ("name", "unit", "sort")} | paired(entry["name"], sort=entry["sort"])
        for entry in summary["statistics"]
        if entry["name"] in columns[1]
    ]
    states = [column for column in first.columns if column.startswith(MEMBER) and column in columns[1]]
    members = [{"state": column.removeprefix(MEMBER), **paired(column, sort="share")} for column in states]
    measures = [
        {
            "name": entry["name"],
            "unit": entry["unit"],
            **paired(COLUMN + entry["name"], entry["sort"], conditions.get(entry["name"])),
        }
        for entry in summary["measures"]
        if COLUMN + entry["name"] in columns[1]
    ]
    explained = {one["name"]: one.get("explanation", "") for own in (summary, second_summary) for one in own.get("endings", ())}
    endings = [
        {"name": ending, "meaning": title, "explanation": explained.get(ending, ""), **paired(f"{ENDING}_{ending}", sort="share")}
        for ending, title in _comparable_endings(summary, second_summary).items()
        if f"{ENDING}_{ending}" not in unlike
    ]
    crises = [
        {key: entry[key] for key in ("name", "meaning", "unit")}
        | compared(*(derived.values[name][entry["column"]] for name in names), sort=entry["unit"], given=entry["given"])
        for entry in derived.entries
        if derived.values.keys() >= set(names)
    ]
    found = {"statistics": rows, "measures": measures, "members": members, "endings": endings, "crises": crises}
    found["questions"] = [*_questions(summary, second_summary, columns[0] & columns[1], partial(paired, sort="share"))]
    unpaired = [
        {"scenario": names[side], **entry}
        for side, own in ((1, second_summary), (0, summary))
        for entry in own.get("measures", ())
        if COLUMN + entry["name"] not in columns[1 - side]
    ]
    found |= {"unpaired": unpaired} if unpaired else {}
    return {"scenario": names[1], "runs": int(sound.sum()), **found}


def _questions(
    first: Mapping[str, Any], second: Mapping[str, Any], shared: Collection[str], paired: Callable[[str], dict[str, Any]]
) -> Iterator[dict[str, Any]]:
    """Yield the questions of two summaries. One whose column is not `shared` has the share of one side, and no difference."""
    own, after = {*own_ids(first), *own_ids(second)}, second.get("questions", ())
    only_before = [one for one in first.get("questions", ()) if all(one["name"] != other["name"] for other in after)]
    for side, entries in (("second", after), ("first", only_before)):
        for entry in entries:
            column = QUESTION + entry["name"]
            alone = dict.fromkeys(("first", "second", *Difference._fields)) | {"n": 0, side: entry["value"]}
            labels = {key: entry[key] for key in ("name", "meaning", "about", "date", "state")}
            yield labels | {"is_own": entry["name"] in own} | (paired(column) if column in shared else alone)


def _comparable_endings(first: Mapping[str, Any], second: Mapping[str, Any]) -> dict[str, str]:
    """Return the titles, by id, of all endings in two summaries, or nothing if they share none and so tell different stories."""
    before, after = ({entry["name"]: entry["meaning"] for entry in summary["endings"]} for summary in (first, second))
    return before | after | before if before.keys() & after.keys() else {}


def _paired(
    first: pl.Series, second: pl.Series, sound: pl.Series, sort: str, seeds: pl.Series | None, given: str | None
) -> dict[str, Any]:
    """Return both means of a column and their paired difference, skipping runs in which either value is null.

    `seeds` is given if parameters were sampled. `ignorance` is then the range of the difference for 90 % of the samples.

    An outcome with a condition also gets each scenario's own mean and count under `given`. Their difference is not the change's
    effect on the outcome, because the change may select the runs that meet the condition.
    """
    columns = {"first": first, "second": second} | ({} if seeds is None else {"seed": seeds})
    pair = pl.DataFrame(columns).filter(sound).drop_nulls()
    before, after = (pair[side].to_numpy().astype(np.float64) for side in ("first", "second"))
    difference = paired_shares(before, after) if sort == "share" else paired_difference(before, after)
    sides = {"first": _mean(before), "second": _mean(after)}
    sampled = (
        {} if seeds is None or pair.is_empty() else {"ignorance": uncertainty_range(pair["seed"].to_numpy(), after - before)}
    )
    result = sides | estimate_to_dict(difference) | sampled
    if given is None:
        return result
    alone = {side: columns[side].filter(sound).drop_nulls().cast(pl.Float64).to_numpy() for side in sides}
    return result | {"given": {"condition": given, **{side: {"n": len(own), "value": _mean(own)} for side, own in alone.items()}}}


def read_column(file: Path, name: str) -> pl.Series:
    """Read one column of a table of runs. No run has an ending that its scenario lacks."""
    if name.startswith(f"{ENDING}_") and name not in column_names(file):
        return pl.repeat(False, len(read_column(file, "seed")), eager=True)
    return read_table(file, columns=[name])[name]


def _mean(values: np.ndarray) -> float | None:
    """Return the mean, or None for an empty array."""
    return math.fsum(values) / len(values) if len(values) else None
