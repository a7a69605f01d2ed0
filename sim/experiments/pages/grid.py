"""The page of a grid: the chain from appeal to outcome, or the designs by what they protect and cost."""

from collections.abc import Iterator, Sequence
from html import escape

from sim.experiments.formatting.grid_plots import Dot, chain_plot, frontier_plot
from sim.experiments.grid.answer import notes_of, ranked, refusers
from sim.experiments.grid.estimates import DAYS, HELP, LOST, MONEY
from sim.experiments.grid.parts import SHARE, Cell, Grid, Row
from sim.experiments.grid.table import interval_block
from sim.experiments.pages.document import document, folded, font_style, paragraph, table, text

MOST_DRAWN = 48
"""The cells of the largest chain that is drawn. The tables have all."""
CLEAR = "Shaded figures differ beyond chance."
OTHER_MEASURES = "The force can also go to a fight under another article, as in a rising."
DESIGNS = (
    "No design beats a blue one on losses, cost or simplicity without losing or costing more. Help is how often a council grants "
    "troops, and Days how soon half of them are there; without an added threat, only a rapid force counts. Would refuse is each "
    "member's chance of refusing to ratify the change on the first day, from 10 %. The runs impose it on all of them."
)


def grid_page(grid: Grid, details: Sequence[str], style: str = "") -> str:
    """Return a grid's page, with further sections at its end and the `style` that they need."""
    header = paragraph("question", grid.question) + f"<h1>{text(grid.headline)}</h1><p>A simulation, not a record.</p>"
    parts = [paragraph("caution", f"Not simulated: {failure}") for failure in grid.failures()]
    if grid.ranks_designs:
        parts += [paragraph("note", DESIGNS), *(_designs(grid, row) for row in grid.rows if ranked(row)), _notes(grid)]
        parts.append(folded("From the appeal to the outcome, in all crises", chain_section(grid, has_heading=False)))
    else:
        parts += [chain_section(grid), paragraph("note", OTHER_MEASURES), _why(grid), _notes(grid)]
    parts.append(folded("All figures with their intervals, as in grid.csv", table(interval_block(grid))))
    return document(grid.question, [*parts, *details], header, style + font_style())


def chain_section(grid: Grid, has_heading: bool = True) -> str:
    """Return the chain as a table of bars, or "" if it has too many cells."""
    if sum(len(row.cells) for row in grid.rows) > MOST_DRAWN:
        return ""
    measures, has_designs = [grid.measures[name] for name in grid.shown], any(len(row.cells) > 1 for row in grid.rows)
    head = "".join(f'<th scope="col">{text(one.title)}<small>{text(one.caption)}</small></th>' for one in measures)
    groups = []
    for row in grid.rows:
        world, lines = grid.worlds[row.world], []
        about = ", ".join(filter(None, (world.period, row.sizes)))
        name = f'<th scope="rowgroup" rowspan="{len(row.cells)}">{text(world.title)}<small>{text(about)}</small></th>'
        for place, cell in enumerate(_in_order(row)):
            bars = "".join(_bar(grid, cell, one.name, place) for one in measures)
            design = f'<th scope="row">{text(cell.design)}</th>' * has_designs
            lines.append(f"<tr>{name * (place == 0)}{design}{bars}</tr>")
        groups.append(f"<tbody>{''.join(lines)}</tbody>")
    heading = "<h2>From the appeal to the outcome</h2>" * has_heading + paragraph("note", CLEAR * has_designs)
    chain = f'<table class="chain"><thead><tr>{"<td></td>" * (1 + has_designs)}{head}</tr></thead>{"".join(groups)}</table>'
    return f"<section>{heading}{chain}</section>"


def _in_order(row: Row) -> list[Cell]:
    return sorted(row.cells, key=lambda cell: cell is not row.cells[row.reference])


def _length(grid: Grid, cell: Cell, name: str) -> float:
    """Return a figure as a share of its column's scale."""
    values = [abs(one.figures[name].value or 0.0) for row in grid.rows for one in row.cells if name in one.figures]
    scale = 1.0 if grid.measures[name].unit == SHARE else max(values, default=0.0)
    return abs(cell.figures[name].value or 0.0) / scale if name in cell.figures and scale else 0.0


def _level(grid: Grid, cell: Cell, name: str) -> str:
    return grid.measures[name].level(cell.figures[name].value if name in cell.figures else None)


def _bar(grid: Grid, cell: Cell, name: str, place: int) -> str:
    measure, direction = grid.measures[name], cell.figures[name].direction if name in cell.figures else 0
    spoken = f'<span class="spoken">, clearly {"more" if direction > 0 else "less"}</span>' * (direction != 0)
    bar = f'<i class="tone{min(place, 1)}" style="--length:{_length(grid, cell, name):.3f}"></i>'
    label = escape(", ".join(filter(None, (measure.title, measure.caption))))
    return f'<td data-name="{label}"{' class="differs"' * (direction != 0)}>{bar}{text(_level(grid, cell, name))}{spoken}</td>'


def _why(grid: Grid) -> str:
    rows = (row for row in grid.rows if row.why)
    items = [
        f"<p><b>{text(', '.join(filter(None, (grid.worlds[row.world].title, row.sizes))))}.</b> {text(row.why)}</p>"
        for row in rows
    ]
    return f'<section class="why"><h2>Where it differs most</h2>{"".join(items)}</section>' * bool(items)


def _notes(grid: Grid) -> str:
    notes, command = " ".join(notes_of(grid)), grid.assumption and grid.assumption.command
    test = f" To halve and double it in every cell:<pre>{escape(command)}</pre>" if command else ""
    return f'<div class="caution"><b>What this rests on.</b> {text(notes)}{test}</div>' * bool(notes)


def _designs(grid: Grid, row: Row) -> str:
    world, lines = grid.worlds[row.world], []
    for number, cell in enumerate(ranked(row), start=1):
        levels = (_level(grid, cell, name) + " %" * (grid.measures[name].unit == SHARE) for name in (HELP, DAYS, LOST, MONEY))
        figures = "".join(f'<td class="n">{text(level.replace("- %", "-"))}</td>' for level in levels)
        unbeaten = '<span class="spoken">, not beaten</span>' * cell.is_unbeaten
        name = f'<th scope="row"><span class="{_tone(cell)}">{number}</span> {text(cell.design)}{unbeaten}</th>'
        lines.append(
            f"<tr{' class="today"' * cell.is_unchanged}>{name}{figures}<td>{text(refusers(cell, world.states))}</td></tr>"
        )
    head = "".join(f'<th scope="col" class="n">{name}</th>' for name in ("Help", "Days", "Lost", "Million USD"))
    head = f'<thead><tr><th scope="col">Design</th>{head}<th scope="col">Would refuse</th></tr></thead>'
    title = ", ".join(filter(None, (world.title, row.sizes)))
    listed = f"<table>{head}<tbody>{''.join(lines)}</tbody></table>"
    listed = f'<div class="wide" tabindex="0" role="region" aria-label="{escape(title)}">{listed}</div>'
    heading = f"<h2>{text(title)}</h2>" * (len(grid.rows) > 1)
    return f'<section>{heading}<div class="designs">{_frontier(grid, row)}{listed}</div></section>'


def _tone(cell: Cell) -> str:
    return "unchanged" if cell.is_unchanged else "unbeaten" if cell.is_unbeaten else "beaten"


def _frontier(grid: Grid, row: Row) -> str:
    world, dots = grid.worlds[row.world], []
    for number, cell in enumerate(ranked(row), start=1):
        lost, cost = cell.figures[LOST], cell.figures[MONEY].value or 0.0
        dots.append(
            Dot(number, cell.design, cost, lost.value or 0.0, lost.low or 0.0, lost.high or 0.0, _tone(cell), cell.is_unbeaten)
        )
    title = f"{world.states[world.target]} loses the fight" if world.target in world.states else "Fights lost after an appeal"
    return frontier_plot(title, f"What the members spend on units and troops, {world.period}, in million USD", dots)


def grid_drawings(grid: Grid) -> dict[str, str]:
    """Return a grid's pictures by file stem."""

    def lines() -> Iterator[tuple[str, int, list[tuple[float, str, bool]]]]:
        for row in grid.rows:
            for place, cell in enumerate(_in_order(row)):
                clear = [name in cell.figures and cell.figures[name].direction != 0 for name in grid.shown]
                bars = [
                    (_length(grid, cell, name), _level(grid, cell, name), one)
                    for name, one in zip(grid.shown, clear, strict=True)
                ]
                yield ", ".join(filter(None, (row.label, cell.design))), place, bars

    drawings = {}
    if sum(len(row.cells) for row in grid.rows) <= MOST_DRAWN:
        heads = [(grid.measures[name].title, grid.measures[name].caption) for name in grid.shown]
        drawings["chain"] = chain_plot(grid.question, heads, [*lines()])
    for number, row in enumerate(filter(ranked, grid.rows) if grid.ranks_designs else (), start=1):
        drawings["designs" + f"-{number}" * (len(grid.rows) > 1)] = _frontier(grid, row)
    return drawings
