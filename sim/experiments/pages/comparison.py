"""The sections of the HTML report that are about a comparison."""

from collections.abc import Iterable, Mapping, Sequence
from html import escape
from typing import Any

from sim.experiments.batch.render import unpaired_blocks
from sim.experiments.comparison.findings import (
    Entry,
    Findings,
    Statement,
    all_findings,
    first_difference,
    largest,
    titled_effects,
)
from sim.experiments.comparison.outcomes import COUNT, INDEX, SHARE, Outcome
from sim.experiments.comparison.tracing import SAMPLE
from sim.experiments.formatting.charts import IntervalRow, Panel, forest_panels
from sim.experiments.formatting.tables import Block
from sim.experiments.pages.document import folded, table

Data = Mapping[str, Any]
MOST_CHANGES, MOST_LISTED_CHANGES, MOST_EFFECTS, MOST_LINES, MOST_CONSEQUENCES = 6, 200, 8, 30, 40
HEADINGS = {SHARE: "Shares, in percentage points", INDEX: "Indices from 0 to 1", COUNT: "Counts per run", "": "Other numbers"}


def comparison_title(comparison: dict[str, Any], explanation: Data) -> str:
    """Return the title of a comparison's page."""
    first, *rest = all_findings(comparison, explanation)
    return f"{len(rest) + 1} scenarios against “{first.baseline}”" if rest else f"“{first.title}” against “{first.baseline}”"


def comparison_sections(comparison: dict[str, Any], explanation: Data, stories: Data) -> list[str]:
    """Render what follows a comparison's answers: the factorial effects, and then the folded details.

    Args:
        comparison: The contents of `comparison.json`.
        explanation: The contents of `consequences.json`.
        stories: The contents of `stories.json`, or {}.
    """
    findings = all_findings(comparison, explanation)
    intro = (
        f"Before: {findings[0].baseline}. Each run is paired with the run that has the same seed and the same random numbers, "
        "so the two are identical until the change matters. A difference is called a consequence only if a path leads to it "
        f"from the change. Paths are sought in up to {SAMPLE} of the pairs that differ, and their numbers are those of the seed "
        "named. Intervals cover chance, not errors in the model."
    )
    summaries = "".join(_summary(one, len(findings) > 1) for one in findings)
    parts = [folded("The exact change, and the paths from it", _paragraph("under", intro) + summaries)]
    if stories.get("effects"):
        short, whole = (titled_effects(comparison, explanation, stories, most) for most in (MOST_EFFECTS, None))
        effects = _with_rest(short, whole, "All effects")
        parts.insert(0, f"<section><h2>Effect of each change</h2>{effects}</section>")
    for one in findings:
        prefix = f"{one.title}: " if len(findings) > 1 else ""
        unpaired = "".join(map(table, unpaired_blocks(one.compared)))
        parts.append(_section(prefix, "outcomes before and after", _outcomes(one) + unpaired))
        heading = "chain of consequences" if "paths" in one.explained else "events before and after"
        parts.append(_section(prefix, heading, _chain(one)))
        parting = stories.get("others", {}).get(one.name)
        if parting and parting["stories"]:
            parts.append(_section(prefix, "first divergence", _divergences(one, parting)))
    return parts


def comparison_figures(comparison: dict[str, Any], explanation: Data) -> dict[str, str]:
    """Return the plots of a comparison by file stem."""
    figures = {}
    for one in all_findings(comparison, explanation):
        stem = one.name.replace("/", "-")
        figures[f"against-{stem}"] = _outcome_plot(one)
        for kind, chain in (("consequences", one.consequences()), ("differences", one.unexplained())):
            if chain:
                figures[f"{kind}-{stem}"] = _chain_plot(one, kind.capitalize(), chain)
    return figures


def _summary(findings: Findings, is_one_of_many: bool) -> str:
    level = "h3" if is_one_of_many else "h2"
    *answer, main = (f"<{level}>{heading}</{level}>{_statements(statements)}" for heading, statements in findings.results())
    parts = [f"<h2>{escape(findings.title)}</h2>" if is_one_of_many else "", *answer, f"<{level}>What was changed</{level}>"]
    parts += [_paragraph("", findings.explained["summary"]), _list(findings.changes(MOST_CHANGES))]
    changes = findings.explained["changes"]
    if len(changes) > MOST_CHANGES or any(change["detail"] for change in changes):
        rows = [(change["path"], change["detail"] or change["text"]) for change in changes[:MOST_LISTED_CHANGES]]
        note = f"{len(rows):,} of {len(changes):,}; each batch's scenario-used folder holds its whole scenario."
        parts.append(_details("Exact definitions", table(Block("Changes", note, ("place", "definition"), rows, (0, 1)))))
    parts += [main, _paragraph("note", findings.warning)]
    return f"<section>{''.join(parts)}</section>"


def _statements(statements: Iterable[Statement], css_class: str = "lead") -> str:
    items = (f"<li>{escape(one.text)}{''.join(_paragraph('note', note) for note in one.notes)}</li>" for one in statements)
    return f'<ul class="{css_class}">{"".join(items)}</ul>'


def _outcomes(findings: Findings) -> str:
    clear = sum(outcome.is_clear for outcome in findings.outcomes)
    note = (
        f"Of {len(findings.outcomes)} outcomes, {clear} differ clearly over {findings.runs:,} pairs of runs: their 95 % interval "
        "excludes 0 (filled dots). Of outcomes that do not differ, about one in twenty would appear so by chance. Rows in one "
        "unit share a scale. Open dots are measures of the scenario, or outcomes asked for, without a clear difference. "
        "These are differences, not consequences: most sum or average many events, so no single path leads to them."
    )
    rows = table(findings.outcome_block(f"All outcomes of {findings.title}", findings.outcomes))
    return _paragraph("note", note) + _figure(_outcome_plot(findings), findings.name) + _details("All outcomes as a table", rows)


def _outcome_plot(findings: Findings) -> str:
    others = (one for one in findings.outcomes if one not in findings.asked)
    shown = [*findings.asked, *(one for one in others if one.is_clear or (one.is_measure and one.value != 0.0))]
    panels = [_panel(unit, [one for one in shown if one.unit == unit]) for unit in dict.fromkeys(one.unit for one in shown)]
    return forest_panels(f"{findings.title} against {findings.baseline}", panels)


def _panel(unit: str, outcomes: Sequence[Outcome]) -> Panel:
    """Return the rows of one unit. The axis spans the scale of the one that changes most, so a small change looks small."""
    factor = 100.0 if unit == SHARE else 1.0
    rows = [_row(one.label, one, factor) for one in outcomes]
    reach = factor * max(outcomes, key=lambda one: one.size).scale
    return Panel(HEADINGS.get(unit, f"In {unit}"), rows, reach)


def _row(title: str, outcome: Outcome, factor: float) -> IntervalRow:
    low, high = (outcome.value if bound is None else bound for bound in (outcome.low, outcome.high))
    levels = f"{outcome.level(outcome.first).removesuffix(f' {outcome.unit}')} to {outcome.level(outcome.second)}"
    return IntervalRow(title, factor * outcome.value, factor * low, factor * high, outcome.difference(), levels, outcome.is_clear)


def _chain(findings: Findings) -> str:
    parts = [_paragraph("note", findings.chain_sentence())]
    for heading, chain in findings.chain_groups():
        parts.append(f"<h3>{heading}</h3>{_figure(_chain_plot(findings, heading, chain), f'{heading}: {findings.name}')}")
        parts.append(_details("All as a table", table(findings.chain_block(heading, chain))))
        if paths := findings.path_statements(chain):
            parts.append(_details("The path to each", _statements(paths, "")))
    short, whole = findings.typical_block(MOST_LINES), findings.typical_block()
    if short is not None and whole is not None:
        parts.append(_with_rest(short, whole, "The whole pair of runs"))
    return "".join(parts)


def _chain_plot(findings: Findings, title: str, chain: Sequence[Entry]) -> str:
    shown = largest(chain, MOST_CONSEQUENCES)
    part = f" (the {len(shown)} largest of {len(chain)})" if len(shown) < len(chain) else ""
    panels = []
    for unit, heading, factor in ((SHARE, f"Share of runs, by date{part}", 100.0), (COUNT, "Times per run", 1.0)):
        own = [(entry, one) for entry, one in shown if one.unit == unit]
        rows = [_row(f"{entry['date'][:7]} · {findings.chain_label(entry, one)}", one, factor) for entry, one in own]
        if rows:
            panels.append(Panel(heading, rows, factor * max(one.scale for _, one in own)))
    return forest_panels(f"{title}: {findings.title}", panels)


def _divergences(findings: Findings, parting: Data) -> str:
    tables = []
    for story in parting["stories"]:
        rows = [
            (line["date"], *((line["event"], "") if line["only_in"] == findings.first else ("", line["event"])))
            for line in story["lines"]
        ]
        like = f", and {story['seeds'] - 1} like it" if story["seeds"] > 1 else ""
        tables.append(
            table(Block(f"Seed {story['seed']}{like}", "", ("day", "only before", "only after"), rows, (0, 1, 2)))
        )
    when = f"The runs diverge in {parting['parted']} of {parting['seeds']} seeds, half of them by {parting['middle']}."
    when += " The changed events and their direct effects are not counted."
    return _paragraph("", f"{when} {first_difference(parting)}") + _details("Step by step", "".join(tables))


def _with_rest(short: Block, whole: Block, summary: str) -> str:
    """Render a shortened table, followed by the whole one, folded away, if that is longer."""
    if len(whole.rows) == len(short.rows):
        return table(short)
    return table(short) + _details(summary, table(whole._replace(title=f"{whole.title}, in full")))


def _section(prefix: str, heading: str, markup: str) -> str:
    return folded(prefix + heading if prefix else heading.capitalize(), markup)


def _figure(drawing: str, label: str) -> str:
    return f'<div class="wide" tabindex="0" role="region" aria-label="Plot: {escape(label)}">{drawing}</div>'


def _details(summary: str, markup: str) -> str:
    return f"<details><summary>{summary}</summary>{markup}</details>"


def _paragraph(css_class: str, text: str) -> str:
    return f'<p class="{css_class}">{escape(text)}</p>' if text else ""


def _list(items: Iterable[str]) -> str:
    return f"<ul>{''.join(f'<li>{escape(item)}</li>' for item in items)}</ul>"
