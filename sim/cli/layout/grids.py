"""Lay out a grid's answer on one screen. What does not fit is left to the page."""

from collections.abc import Iterator, Sequence
from itertools import zip_longest

from rich.cells import set_cell_size

from sim.cli.layout.answers import HEIGHT, WIDTH, Line
from sim.cli.layout.wrapping import wrap
from sim.experiments.batch.answers.words import counted, short_title
from sim.experiments.grid.answer import notes_of, ranked, refusers
from sim.experiments.grid.estimates import CHAIN, DAYS, HELP, LOST, MONEY
from sim.experiments.grid.parts import SHARE, Cell, Grid
from sim.utils.escaping import columns, terminal_line

COLUMN, MOST_COLUMNS, MOST_FAILURES = 9, 6, 3
NAME, REFUSERS = 31, 20
"""The columns for a design's name, and for the members that would refuse it."""
HEADS = {
    "defence_adopted": ("adopted", "% runs"), "days_to_deploy": ("half of", "it, days"), "fights_lost": ("fights", "lost %"),
    "members_end": ("members", "at end"),
}  # fmt: skip


def grid_lines(grid: Grid, height: int = HEIGHT, width: int = WIDTH) -> list[Line]:
    """Return the answer in about `height` lines: its reasons give way first, and then its last rows."""
    failures = [*grid.failures()]
    top = [*_text(grid.question, width), Line(), *(line._replace(is_bold=True) for line in _text(grid.headline, width))]
    top += [line for one in failures[:MOST_FAILURES] for line in _text(f"Not simulated: {one}", width)]
    top += _text(f"The page names {counted(len(failures) - MOST_FAILURES, 'more failed cell')}.", width) * bool(
        failures[MOST_FAILURES:]
    )
    command = one.command if (one := grid.assumption) and not one.resized else ""
    end = _text(" ".join(notes_of(grid, is_brief=True)) + " To halve and double it:" * bool(command), width) + [
        Line(terminal_line(command))
    ] * bool(command)
    end += _text(f"A simulation, not a record. {_legend(grid)}".strip(), width)
    room = max(4, height - len(top) - sum(-(-columns(line.text) // WIDTH) for line in end))
    body = [*_design_lines(grid, has_beaten=True)] if grid.ranks_designs else chain_lines(grid)
    if grid.ranks_designs and len(body) > room:
        body = [*_design_lines(grid, has_beaten=False), Line("The page also has the designs that others beat.")]
    if len(body) > room:
        unchanged = [line for line in body[room - 2 :] if line.is_bold][:1] * (len(grid.rows) == 1)
        body = [*body[: room - 1 - len(unchanged)], *unchanged, Line("The page has the rest of the table.")]
    reasons = [line for row in grid.rows if row.why for line in _text(f"{row.label}: {row.why}", width, hanging=2)]
    shorter = [line for row in grid.rows if row.why for line in _text(f"{row.label}: {_first(row.why)}", width, hanging=2)]
    return [*top, *body, *next(lines for lines in (reasons, shorter, []) if not lines or len(body) + len(lines) <= room), *end]


def _first(reasons: str) -> str:
    return "".join(reasons.partition(" %.")[:2])


def _legend(grid: Grid) -> str:
    if grid.ranks_designs:
        return "+: no design beats it. Help: troops are granted. Days: until half are there. m USD: all members' cost."
    return "* differs by more than chance." * any(len(row.cells) > 1 for row in grid.rows)


def chain_lines(grid: Grid) -> list[Line]:
    """Return the chain as a table of at most `WIDTH` columns."""
    names = grid.shown[:MOST_COLUMNS]
    room, heads = WIDTH - COLUMN * len(names), [_head(grid, name) for name in names]
    corner = "" if grid.measures[CHAIN[0]].title.startswith("Article") else "Collective defence:", ""
    lines = [
        Line(set_cell_size(corner[part], room) + "".join(f"{terminal_line(head[part]):>{COLUMN}}"[-COLUMN:] for head in heads))
        for part in range(2)
    ]
    labels = [row.label if len(grid.rows) > 1 else "" for row in grid.rows]
    is_beside = max(map(columns, labels)) + 1 + max(columns(cell.design) for row in grid.rows for cell in row.cells) <= room
    for row, label in zip(grid.rows, labels, strict=True):
        lines += [Line(terminal_line(label))] * (bool(label) and not is_beside and len(row.cells) > 1)
        for place, cell in enumerate(sorted(row.cells, key=lambda cell, row=row: cell is not row.cells[row.reference])):
            lead = (
                set_cell_size(label * (place == 0), max(map(columns, labels)) + 1) if is_beside and label else " " * bool(label)
            )
            name = label if len(row.cells) == 1 and not cell.design else lead + cell.design
            figures = [cell.figures.get(one) for one in names]
            levels = (
                grid.measures[one].level(figure.value if figure else None) + ("*" if figure and figure.direction else " ")
                for one, figure in zip(names, figures, strict=True)
            )
            label_cell = set_cell_size(_cut(terminal_line(name), room), room)
            lines.append(Line((label_cell + "".join(f"{level:>{COLUMN}}" for level in levels)).rstrip()))
    return lines


def _head(grid: Grid, name: str) -> Sequence[str]:
    """Return the two lines of a column's heading."""
    title = grid.measures[name].title
    if name == "defence_invoked":
        return title.removesuffix(" is invoked") if title.startswith("Article") else "", "invoked %"
    if name == "rapid_force_fought":
        return "force" if title.startswith("The ") else _cut(title.partition(" goes")[0], COLUMN - 1), "fights %"
    return HEADS.get(name) or (name[: COLUMN - 1], name[COLUMN - 1 :][: COLUMN - 1] or "%" * (grid.measures[name].unit == SHARE))


def _design_lines(grid: Grid, has_beaten: bool) -> Iterator[Line]:
    """Yield each row's designs, those that lose least first."""
    yield Line(f"{'':<{NAME + 2}}{'help %':>7}{'days':>5}{'lost %':>7}{'m USD':>6}  would refuse")
    for row in grid.rows:
        yield from [Line(terminal_line(row.label))] * (len(grid.rows) > 1)
        for cell in (cell for cell in ranked(row) if has_beaten or _is_notable(grid, cell)):
            help, days, lost, money = (grid.measures[name].level(cell.figures[name].value) for name in (HELP, DAYS, LOST, MONEY))
            whom = refusers(cell, grid.worlds[row.world].states)
            whom = whom if columns(whom) <= REFUSERS else refusers(cell, {})
            mark, figures = "+" if cell.is_unbeaten else " ", f"{help:>7}{days:>5}{lost:>7}{money:>6}"
            design, whom = terminal_line(cell.design), terminal_line(whom.replace(" %", "%"))
            parts = zip_longest(wrap(design, NAME), wrap(whom, REFUSERS), fillvalue="")
            for name, refusing in parts:
                yield Line(f"{mark} {set_cell_size(name, NAME)}{figures}  {refusing}".rstrip(), cell.is_unchanged)
                mark, figures = " ", " " * len(figures)


def _is_notable(grid: Grid, cell: Cell) -> bool:
    return cell.is_unbeaten or cell.is_unchanged or f"“{cell.design}”" in grid.headline


def _cut(text: str, room: int) -> str:
    return text if columns(text) <= room else short_title(text.strip(), room)


def _text(text: str, width: int, hanging: int = 0) -> list[Line]:
    return [*map(Line, wrap(terminal_line(text), min(width, WIDTH), hanging))] if text else []
