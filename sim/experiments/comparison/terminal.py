"""The parts of a comparison that the terminal prints below its answer, when a flag asks for them."""

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from sim.experiments.batch.render import unpaired_blocks
from sim.experiments.comparison.findings import Findings, Statement, all_findings, first_difference, titled_effects
from sim.experiments.comparison.tables import stored_divergence_sentence
from sim.experiments.formatting.tables import Block

Data = dict[str, Any]
MOST_CHANGES, MOST_EFFECTS, MOST_CONSEQUENCES, MOST_LINES = 6, 8, 14, 14


class Text(NamedTuple):
    """A line of text."""

    text: str = ""
    is_heading: bool = False
    indent: int = 0


class Details(NamedTuple):
    """What is wanted besides the answer: the outcomes that were asked for, the paths from the change, or every table."""

    outcomes: bool = False
    paths: bool = False
    tables: bool = False


def comparison_details(comparison: Data, explanation: Data, stories: Data, wanted: Details) -> Iterator[Text | Block]:
    """Yield the wanted parts and any factorial effects, given `comparison.json`, `consequences.json` and `stories.json`."""
    findings = all_findings(comparison, explanation)
    if stories.get("effects"):
        yield titled_effects(comparison, explanation, stories, None if wanted.tables else MOST_EFFECTS)
    for one in findings if any(wanted) else ():
        yield from (Text(), Text(f"{one.title}, in detail", is_heading=True))
        *sections, main = one.results()
        if wanted.paths or wanted.tables:
            sections += [("What was changed", [*map(Statement, one.changes(MOST_CHANGES))]), main]
        for heading, statements in sections:
            yield from (Text(f"{heading}:"), *_statements(statements))
        if wanted.tables:
            yield from (one.outcome_block("All outcomes", one.outcomes), *unpaired_blocks(one.compared))
        if wanted.paths or wanted.tables:
            yield from _paths(one, stories.get("others", {}).get(one.name))


def _statements(statements: Iterable[Statement]) -> Iterator[Text]:
    for statement in statements:
        yield Text(statement.text, indent=2)
        yield from (Text(note, indent=4) for note in statement.notes)


def _paths(findings: Findings, parting: Data | None) -> Iterator[Text | Block]:
    for heading, chain in findings.chain_groups():
        yield findings.chain_block(heading, chain, MOST_CONSEQUENCES)
        yield from _statements(findings.path_statements(chain, MOST_CONSEQUENCES))
    if (typical := findings.typical_block(MOST_LINES)) is not None:
        yield typical
    yield from (Text(), Text(findings.chain_sentence()))
    if parting:
        yield Text(f"{stored_divergence_sentence(findings.first, findings.name, parting)} {first_difference(parting)}".rstrip())
