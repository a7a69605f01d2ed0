"""The text of `comparison.md`: the answer and the main result, and then every outcome."""

from collections.abc import Sequence
from typing import Any

from sim.experiments.batch.render import comparison_blocks
from sim.experiments.comparison.differences import summary_title
from sim.experiments.comparison.findings import Findings
from sim.experiments.formatting.tables import as_markdown
from sim.utils.escaping import for_markdown


def comparison_summary(comparison: dict[str, Any], findings: Sequence[Findings]) -> str:
    """Return the summary of a comparison as Markdown."""
    events = [one.chain_block(f"{heading}: {one.name}", chain) for one in findings for heading, chain in one.chain_groups()]
    head, *tables = as_markdown([*comparison_blocks(comparison), *events], summary_title(comparison)).partition("\n## ")
    lines = []
    for one in findings:
        for heading, statements in one.results():
            lines += ["", f"## {heading}{f': {for_markdown(one.name)}' * (len(findings) > 1)}", ""]
            for statement in statements:
                lines += [f"- {for_markdown(statement.text)}", *(f"  - {for_markdown(note)}" for note in statement.notes)]
    return "".join([head, *(f"{line}\n" for line in lines), *tables])
