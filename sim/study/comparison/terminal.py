"""What `article4 compare` prints, as a list of lines and tables with the answer and the main result first."""

from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

from sim.batch.compare import COMPARISON_TABLES, STORIES_DATA
from sim.batch.layout import FINDINGS
from sim.batch.metadata_reader import read_json
from sim.batch.render import unpaired_blocks
from sim.presentation.tables import Block
from sim.study.comparison.explanation import read_explanation
from sim.study.comparison.findings import Findings, Statement, all_findings, first_difference, titled_effects
from sim.study.tables import stored_divergence_sentence

MOST_CHANGES, MOST_OUTCOMES, MOST_CONSEQUENCES, MOST_LINES = 6, 8, 14, 14


class Text(NamedTuple):
    """A line of text."""

    text: str = ""
    is_heading: bool = False
    indent: int = 0


def comparison_text(out: Path, comparison: dict[str, Any]) -> Iterator[Text | Block]:
    """Yield the summary of the finished comparison in a folder.

    Raises:
        BatchError: One of its files is damaged.
    """
    explanation = read_explanation(out, [comparison["first"], *(other["scenario"] for other in comparison["others"])])
    findings, stories = all_findings(comparison, explanation), read_json(out / STORIES_DATA) or {}
    for one in findings:
        yield from (Text(), Text(f"{one.title}, against {one.baseline}", is_heading=True))
        *answer, main = one.results()
        for heading, statements in (*answer, ("What was changed", [*map(Statement, one.changes(MOST_CHANGES))]), main):
            yield Text(f"{heading}:")
            yield from _statements(statements)
    yield from _nuclear_caveat(out, comparison)
    if stories.get("effects"):
        yield titled_effects(comparison, explanation, stories, MOST_OUTCOMES)
    for one in findings:
        if len(findings) > 1:
            yield from (Text(), Text(one.title, is_heading=True))
        yield from _details(one, stories.get("others", {}).get(one.name))
    yield from (Text(), Text(f"{out / COMPARISON_TABLES} has every outcome, and article4 report writes a page with plots."))


def _nuclear_caveat(out: Path, comparison: dict[str, Any]) -> Iterator[Text]:
    """Yield a warning if two nuclear powers fight in any of the compared batches."""
    names = [comparison["first"], *(other["scenario"] for other in comparison["others"])]
    summaries = (read_json(out / comparison.get("folders", {}).get(name, name) / FINDINGS) or {} for name in names)
    if any(summary.get("runs_with", {}).get("nuclear_powers_fight") for summary in summaries):
        yield Text("Two nuclear powers fight in some of these runs, but nuclear war is not modelled.")


def _statements(statements: Iterable[Statement]) -> Iterator[Text]:
    for statement in statements:
        yield Text(statement.text, indent=2)
        yield from (Text(note, indent=4) for note in statement.notes)


def _details(findings: Findings, parting: dict[str, Any] | None) -> Iterator[Text | Block]:
    clear = [outcome for outcome in findings.outcomes if outcome.is_clear]
    if clear:
        part = f"The {MOST_OUTCOMES} largest of {len(clear)} clear" if len(clear) > MOST_OUTCOMES else "Clear"
        yield findings.outcome_block(f"{part} differences", clear[:MOST_OUTCOMES])
    yield from unpaired_blocks(findings.compared, MOST_OUTCOMES)
    for heading, chain in findings.chain_groups():
        yield findings.chain_block(heading, chain, MOST_CONSEQUENCES)
        yield from _statements(findings.path_statements(chain, MOST_CONSEQUENCES))
    if (typical := findings.typical_block(MOST_LINES)) is not None:
        yield typical
    yield from (Text(), Text(findings.chain_sentence()))
    if parting:
        yield Text(f"{stored_divergence_sentence(findings.first, findings.name, parting)} {first_difference(parting)}".rstrip())
