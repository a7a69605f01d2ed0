"""Format a summary as tables, for both the terminal and `summary.md`."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from sim.experiments.batch.agent_records import agent_options
from sim.experiments.batch.answers.batch import own_crisis_block
from sim.experiments.batch.answers.questions import changing_overrides, own_ids
from sim.experiments.batch.council.crises_block import crises_block
from sim.experiments.batch.council.crisis_tables import HELP
from sim.experiments.batch.council.findings import findings_block
from sim.experiments.batch.request import sampled_inputs, seed_span
from sim.experiments.formatting.numbers import humanise, number, percentage, with_interval
from sim.experiments.formatting.tables import Block
from sim.utils.escaping import single_line
from sim.utils.intervals import share

Data = dict[str, Any]
STEP = 4
"""The interval between the years shown in a yearly table. The last year is always shown."""
CRISES = {"scripted": "the scenario's crises", "drawn": "generated crises", "both": "the scenario's and generated crises"}
LIVING_CRISES = "crises as scripted unless their causes change"


def blocks(summary: Data) -> list[Block]:
    """Return all non-empty tables of a summary."""
    questions, has_own = _questions(summary), bool(own_ids(summary))
    made = [
        *[questions] * has_own,
        own_crisis_block(summary),
        findings_block(summary),
        table_of_crises(summary),
        *[questions] * (not has_own),
        endings_of(summary),
        _membership(summary),
        _years(summary),
        _reliability(summary),
        _refusals(summary),
        _deployments(summary),
        _statistics(summary),
        measures_of(summary),
        _faults(summary),
    ]
    return [block for block in made if block.rows]


def headline(summary: Data) -> str:
    """Return one line with the scenario, the number of runs, the options and the number of failed runs."""
    first, runs = summary["seeds"]["first"], summary["seeds"]["runs"]
    faulted, span = summary["counts"]["faulted"], seed_span(summary["seeds"])
    gaps = " with gaps" if span > runs else ""
    is_living = (summary["crises"], summary.get("history")) == ("scripted", "living")
    line = f"{summary['scenario']['title']}: {runs:,} runs, seeds {first} to {first + span - 1}{gaps}"
    if summary.get("first_day", "")[:4] not in summary["scenario"]["title"]:  # a title may name only the years of interest
        line += f", from {summary['first_day']}"
    line += f", {LIVING_CRISES if is_living else CRISES[summary['crises']]}"
    if sampled_inputs(summary):
        drawn = {"coding": "coded quantities", "parameters": "decision weights"}
        line += f", {' and '.join(drawn[word] for word in sampled_inputs(summary))} sampled from their ranges"
    if overrides := changing_overrides(summary):
        line += f", with {', '.join(overrides)}"
    if agents := agent_options(summary):
        line += f", agents {', '.join(agents)}"
    if faulted:
        line += f"; {faulted:,} of them ended with an error and are excluded below"
    return single_line(line)


# ------------------------------------------------------------------------------------------------------- the tables


def _membership(summary: Data) -> Block:
    years = _shown(summary["years"]["members"])
    rows = [
        (entry["state"], *(with_interval(entry["years"][place]) for place in years))
        for entry in summary["membership"]
    ]  # fmt: skip
    note = "Share of runs in which a state is a member of the organisation in focus on the last day of a year."
    return Block("Membership by year", note, ("state", *_labels(summary, years)), rows)


def _years(summary: Data) -> Block:
    years = _shown(summary["years"]["members"])
    rows = [
        (name, *(number(course[place], 1 if name == "members" else 2) for place in years))
        for name, course in summary["years"].items()
        if years
    ]
    note = "Means on the last day of a year; all but the number of members are indices from 0 to 1."
    return Block("The organisation by year", note, ("quantity", *_labels(summary, years)), rows)


def table_of_crises(summary: Data) -> Block:
    """Return the table of crises. Results from before format 3 have only the answers of the councils."""
    if "crisis_totals" in summary:
        return crises_block(summary)
    classes = {"nothing": ("none", *HELP["talks"])} | {name: words for name, words in HELP.items() if name != "talks"}
    rows = []
    for entry in summary["appeals"]:
        cells = [_class_share(entry, words) for words in classes.values()]
        title = summary["names"]["events"].get(entry["event"]) or _cause(entry)
        rows.append((title, entry["target"] or "", entry["organisation"], with_interval(entry["asked"]), *cells))
    note = (
        "Share of runs in which a council answered a motion on the crisis, raised by the state concerned or "
        'offered by a member; then, among those runs, the strongest measure granted. "Words" means a statement '
        'or mediation; a consultation is a procedure and counts as nothing. "Troops" means peacekeepers, the '
        "rapid reaction force or collective defence."
    )
    head = ("crisis", "state", "council", "asked", *classes)
    return Block("Appeals and their outcomes", note, head, rows, texts=(0, 1, 2))


def _reliability(summary: Data) -> Block:
    runs = summary["counts"]["runs"] - summary["counts"]["faulted"]
    rows = [
        (
            entry["organisation"],
            humanise(entry["crisis_kind"]),
            f"{entry['invoked'] / runs:,.1f}",
            with_interval(entry["honoured"]),
        )
        for entry in summary["reliability"]
    ]
    note = (
        "Requests for help per run that a charter admitted (invoked), and the share that received material aid or "
        "troops (honoured). Real alliances honoured 66 % of wartime commitments before 1945 and "
        "22 % after (Berkemeier and Fuhrmann 2018)."
    )
    if "charter" not in summary:
        note += " This result is of an earlier version, which also counted missions and unrequested answers."
    return Block("How reliable alliances are", note, ("alliance", "crisis", "invoked", "honoured"), rows, texts=(0, 1))


def _class_share(entry: Data, words: Iterable[str]) -> str:
    """Format the proportion of outcomes in one class, with its interval."""
    hits = sum(entry["granted"][word]["runs"] for word in words if word in entry["granted"])
    return with_interval(share(hits, entry["asked"]["runs"])._asdict()) if hits else "-"


def _refusals(summary: Data) -> Block:
    rows = [
        (humanise(entry["reason"]), entry["article"] or "", f"{entry['motions']:,}", with_interval(entry["runs"]))
        for entry in summary["refusals"]
    ]
    note = "Failed motions by cause: a legal obstacle or the result of the vote."
    return Block("Why motions failed", note, ("reason", "article", "motions", "in runs"), rows, texts=(0, 1))


def _deployments(summary: Data) -> Block:
    rows = [
        (
            _cause({**entry, "crisis_kind": None}),
            humanise(entry["instrument"]),
            entry["host"] or "",
            entry["organisation"],
            f"{entry['forces']:,}",
            with_interval(entry["runs"]),
            number(entry["troops"], 0),
            number(entry["days"], 0),
            number(entry["gone"], 0),
            with_interval(entry["still_there"]),
        )
        for entry in summary["deployments"]
    ]
    note = (
        "Forces deployed and their mean peak strength (persons); mean days from the first arrival to the "
        "withdrawal order (or the end of the scenario), and to the completed withdrawal."
    )
    head = ("crisis", "force", "host", "sent by", "forces", "in runs", "troops", "days to order", "days to gone", "still there")
    return Block("Deployments", note, head, rows, texts=(0, 1, 2, 3))


def _statistics(summary: Data) -> Block:
    rows = [(entry["name"], _valued(entry), entry["unit"], entry["meaning"]) for entry in summary["statistics"]]
    note = "Shares or means over runs." + _about_ignorance(summary)
    return Block("Run statistics", note, ("statistic", "value", "unit", "meaning"), rows, texts=(0, 2, 3))


def _valued(entry: Data) -> str:
    """Format a statistic or measure with its interval and, if parameters were sampled, its uncertainty range."""
    is_share = entry["sort"] == "share"
    told = with_interval(entry) if is_share else number(entry)
    if not entry.get("ignorance"):
        return told
    low, high = entry["ignorance"]
    return f"{told}; {percentage(low)} to {percentage(high)} %" if is_share else f"{told}; {low:.3g} to {high:.3g}"


def _about_ignorance(summary: Data) -> str:
    """Return the note that explains the uncertainty range, or "" if parameters were not sampled."""
    if "parameters" not in sampled_inputs(summary):
        return ""
    return " After the semicolon: the range of the result for 90 % of parameter samples, with run-to-run noise removed."


def measures_of(summary: Data) -> Block:
    """Return the table of the scenario's own measures."""
    sound = summary["counts"]["runs"] - summary["counts"]["faulted"]
    rows = [
        (
            entry["name"],
            _valued(entry),
            entry["unit"],
            f"{entry['n']:,} of {sound:,}",
            f"{entry['meaning']}, given {entry['given']}" if entry.get("given") else entry["meaning"],
        )
        for entry in summary["measures"]
    ]
    note = "The scenario's `measures`: a share or a mean, over the runs that have a value."
    note += _about_ignorance(summary)
    return Block("The scenario's measures", note, ("measure", "value", "unit", "of runs", "meaning"), rows, texts=(0, 2, 3, 4))


def unmet_conditions(summary: Data) -> str:
    """Return one message about the measures whose `given` held in no run, or ""."""
    sound = summary["counts"]["runs"] - summary["counts"]["faulted"]
    unmet = [entry for entry in summary["measures"] if entry.get("given") and not entry["n"]]
    if not unmet or not sound:
        return ""
    if summary["crises"] == "drawn":
        names, remedy = (entry["name"] for entry in unmet), "an `if` that names a recorded crisis needs --crises both"
    else:
        names = (f"{entry['name']} (given: {entry['given']})" for entry in unmet)
        remedy = "change the condition, or raise --runs if it is rare"
    return single_line(f"{summary['scenario']['id']}: none of {sound:,} runs has a value for {', '.join(names)}: {remedy}")


def endings_of(summary: Data) -> Block:
    """Return the table of the scenario's named endings."""
    rows = [(entry["meaning"], _valued(entry), entry["name"]) for entry in summary["endings"]]
    note = "The share of runs with each of the scenario's `endings`: the first whose condition holds on the last day."
    return Block("Endings", note + _about_ignorance(summary), ("ending", "share of runs", "id"), rows, texts=(0, 2))


def _questions(summary: Data) -> Block:
    entries = sorted(summary["questions"], key=lambda entry: entry["name"] not in own_ids(summary))
    rows = [(entry["meaning"], _valued(entry), entry["name"]) for entry in entries]
    note = "The share of runs in which each of the scenario's `questions` holds."
    return Block("Questions", note + _about_ignorance(summary), ("question", "share of runs", "id"), rows, texts=(0, 2))


def _faults(summary: Data) -> Block:
    rows = [(fault, f"{count:,}") for fault, count in summary["faults"].items()]
    lost = summary["counts"]["lost_deployments"]
    if lost:
        rows.append(("deployments omitted because a run's list was full", f"{lost:,}"))
    note = "These runs ended early with an error. They appear in `runs.parquet` but are excluded from every figure above."
    return Block("Failed runs", note, ("fault", "runs"), rows)


def comparison_blocks(comparison: Data) -> list[Block]:
    """Return one table for each scenario compared with the baseline."""
    made = []
    for other in comparison["others"]:
        title = f"{other['scenario']} against {comparison['first']}"
        note = (
            f"Means over the same {other['runs']:,} seeds and their paired difference. The variance column gives the "
            "variance of the difference relative to independent runs, without common random numbers."
        )
        if any(entry.get("ignorance") for entry in (*other["statistics"], *other["measures"], *other["members"])):
            note += " After the semicolon: the range of the difference for 90 % of parameter samples."
        if warning := rules_warning(comparison, other["scenario"]):
            note += f" {warning}"
        questions = sorted(other.get("questions", ()), key=lambda entry: not entry.get("is_own"))
        rows = [(f"question: {entry['meaning']}", *_compared(entry), "") for entry in questions]
        rows += [(entry["name"], *_compared(entry), entry["unit"]) for entry in other["statistics"]]
        own = (*other["measures"], *other.get("crises", ()))
        rows += [(_paired_name(entry, other["runs"]), *_compared(entry), entry["unit"]) for entry in own]
        rows += [(f"{entry['state']} a member at the end", *_compared(entry), "") for entry in other["members"]]
        rows += [(f"ending: {entry['meaning']}", *_compared(entry), "") for entry in other.get("endings", ())]
        head = ("statistic", comparison["first"], other["scenario"], "difference", "variance", "unit")
        made.append(Block(title, note, head, rows, texts=(0, 5)))
        made += unpaired_blocks(other)
    return made


def unpaired_blocks(other: Mapping[str, Any]) -> list[Block]:
    """Return a table for each side of an item of `others` in a comparison, if it has measures which the other side lacks."""
    rows: dict[str, list[tuple[str, ...]]] = {}
    for entry in other.get("unpaired", ()):
        title = (entry["meaning"] or entry["name"]) + (f", given {entry['given']}" if entry.get("given") else "")
        rows.setdefault(entry["scenario"], []).append((title, _valued(entry), entry["unit"]))
    note = "Not compared. To compare a measure, define it alike in both scenarios."
    return [Block(f"Measured only in {name}", note, ("measure", "value", "unit"), own, (0, 2)) for name, own in rows.items()]


def rules_warning(comparison: Data, name: str) -> str:
    """Return a warning if the batch `name` and the first of a comparison were simulated under different rules, else ""."""
    first, other = (comparison.get("rules", {}).get(one) for one in (comparison["first"], name))
    if first == other:
        return ""
    return (
        f"{comparison['first']} ({first}) and {name} ({other}) were simulated by different versions: "
        "the differences include every change of rules between them."
    )


def _paired_name(entry: Data, runs: int) -> str:
    """Return the name of a compared measure, with the number of pairs if some runs lack it."""
    return entry["name"] if entry["n"] == runs else f"{entry['name']} ({entry['n']:,} of {runs:,} pairs have it)"


def _compared(entry: Data) -> tuple[str, str, str, str]:
    """Format both means, their difference and the variance reduction."""
    sides = [number({"value": entry[side], "low": None}).removesuffix(" [n = 1]") for side in ("first", "second")]
    gain = f"1/{entry['reduction']:.1f}" if entry["reduction"] is not None else "-"
    sampled = "; {:.3g} to {:.3g}".format(*entry["ignorance"]) if entry.get("ignorance") else ""
    return sides[0], sides[1], number(entry) + sampled, gain


def _shown(course: Sequence[Data]) -> list[int]:
    """Return the indices of the years to show: the first, and every `STEP`th counting back from the last."""
    count = len(course)
    return sorted({*range(count - 1, -1, -STEP)} | ({0} if count else set()))


def _labels(summary: Data, years: Iterable[int]) -> list[str]:
    """Return the column headings for some year indices."""
    return [str(summary["years"]["members"][place]["year"]) for place in years]


def _cause(entry: Data) -> str:
    """Return the id of a row's scripted event, or the kind of a randomly generated crisis."""
    if entry["event"]:
        return entry["event"]
    return f"random: {humanise(entry['crisis_kind'])}" if entry["crisis_kind"] else "random"
