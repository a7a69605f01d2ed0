"""The tables at the end of a model description: variables, parameters, constants, the day's functions and result columns."""

from collections.abc import Iterable, Sequence

from sim.experiments.batch.data_dictionary import TABLES
from sim.experiments.description.rule_constants import rule_constants
from sim.experiments.description.schedule import order_of_the_day
from sim.rules.charter.articles import ARTICLES
from sim.rules.world.parameters import PARAMETERS
from sim.rules.world.tables.quantities import REGISTER
from sim.scenario.build import Start


def markdown_table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> list[str]:
    """Return the lines of a Markdown table, and an empty one. A bar in a cell is escaped, unless it already is."""
    lines = [f"| {' | '.join(head)} |", f"|{' --- |' * len(head)}"]
    cells = ([cell.replace("\\|", "|").replace("|", "\\|") for cell in row] for row in rows)
    return [*lines, *(f"| {' | '.join(row)} |" for row in cells), ""]


def appendix(start: Start) -> list[str]:
    """Return the lines of the appendix, with the parameters' values in a scenario."""
    values = start.setting.parameters[0]
    variables = ((one.name, ", ".join(one.takes), one.column.unit, one.meaning) for one in REGISTER)
    parameters = (
        (p.name, f"{float(values[p.name]):g}", f"{p.low:g} to {p.high:g}", p.unit, p.meaning, p.source) for p in PARAMETERS
    )
    constants = ((one.module, one.assignments(), one.reason) for one in rule_constants())
    functions = ((step.rule.removeprefix("sim."), step.when or "every day") for step in order_of_the_day())
    articles = ((one.label, one.title, one.status.replace("_", " ")) for one in ARTICLES)
    lines = ["### A. State variables", "", *markdown_table(("quantity", "of", "unit", "meaning"), variables)]
    lines += ["### B. Parameters", "", *markdown_table(("parameter", "here", "range", "unit", "meaning", "source"), parameters)]
    lines += ["### C. Constants", "", "No scenario can set these. Units, codes and rounding tolerances are left out.", ""]
    lines += markdown_table(("module", "constant", "meaning and reason"), constants)
    lines += ["### D. The functions of a day", "", *markdown_table(("function, in order", "when"), functions)]
    lines += ["### E. Result tables", "", "Each file's metadata also describes its per-state columns and its measures.", ""]
    for table, columns in TABLES.items():
        rows = ((name, column.unit, column.meaning) for name, column in columns.items())
        lines += [f"#### `{table}.parquet`", "", *markdown_table(("column", "unit", "meaning"), rows)]
    lines += ["### F. The CSTO's articles in the model", "", "`article4 show rules` lists them clause by clause.", ""]
    return lines + markdown_table(("article", "title", "how well its text is known"), articles)
