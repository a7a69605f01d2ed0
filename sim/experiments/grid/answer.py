"""Put a grid's rows into words: its question, its headline, where the designs differ, and what that rests on."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

import polars as pl

from sim.experiments.batch.answers.words import counted
from sim.experiments.batch.crisis_outcomes import PREFIX
from sim.experiments.formatting.numbers import percentage
from sim.experiments.grid.designs import changes_in, is_of_treaty
from sim.experiments.grid.estimates import CHAIN, LOST, MONEY, Sample, article_in, difference, measures_of
from sim.experiments.grid.parts import SHARE, Assumption, Cell, Grid, Measure, Row, World
from sim.experiments.grid.sizes import plain_name, resized_words
from sim.experiments.grid.table import CellRuns, row_of
from sim.narration.names import sentence_case
from sim.narration.phrases import with_article

Group = tuple[str, str, Sequence[CellRuns]]
"""A scenario's id, the words for its parameter values, and its cells."""
LEAST_SHIFT = 0.03
"""The smallest difference in a share of runs that is named as a reason."""
LEAST_SAVING = 0.1
"""The share of the best design's cost that another must save to be named beside it."""
LEAST_REFUSAL = 0.1
ASSUMED = {
    LOST: ("The worth of the force", "standby_share", "the losses"),
    "members_end": ("Membership", "treaty_obligations", "the number of members"),
    "defence_adopted": ("The council's answer", "vote_abstain_band", "adoption"),
}
"""For each link of the chain, a subject, the assumed size that enters it most directly, and the link in words."""


def build_grid(
    worlds: Mapping[str, World],
    groups: Sequence[Group],
    runs: int,
    asked: Mapping[Measure, str],
) -> Grid:
    """Return the answer of a grid.

    Args:
        worlds: The scenarios by id.
        groups: Its rows.
        runs: The number of runs in each cell.
        asked: The user's own measures, with their columns.
    """
    measures = measures_of(worlds.values()) | {one.name: one for one in asked}
    columns = {one.name: column for one, column in asked.items()}
    rows = [row_of(worlds[world], sizes, cells, measures, columns) for world, sizes, cells in groups]
    paths = {path for row in rows for cell in row.cells for path in cell.settings}
    has_threats = all(world.threat for world in worlds.values())
    is_pair = all(len(row.cells) == 2 for row in rows)
    ranks = any(map(is_of_treaty, paths)) and len(rows[0].cells) > 1 and (has_threats or not is_pair)
    if is_pair and not ranks:
        rows = [replace(row, why=_why(worlds[row.world], row, group[2])) for row, group in zip(rows, groups, strict=True)]
    sound = [row for row in rows if row.cells[row.reference].figures]
    shown = [
        name for name in dict.fromkeys((*columns, *CHAIN)) if any(name in cell.figures for row in rows for cell in row.cells)
    ]
    grid = Grid(_question(worlds, rows, runs), "", dict(worlds), measures, shown, sound, ranks)
    headline = _best_design(grid) if ranks else _effect(grid) if is_pair else _extremes(grid)
    return replace(grid, headline=headline, rows=rows, assumption=_assumption(rows, paths, ranks))


def _question(worlds: Mapping[str, World], rows: Sequence[Row], runs: int) -> str:
    paths, designs = {path for cell in rows[0].cells for path in cell.settings}, len(rows[0].cells)
    noun = "voting rule" if paths == {"voting"} else "design"
    subject = next(iter(worlds.values())).title if len(worlds) == 1 else counted(len(worlds), "scenario")
    return f"{subject}{f' under {counted(designs, noun)}' if designs > 1 else ' side by side'}: {counted(runs, 'run')} of each"


def _assumption(rows: Sequence[Row], paths: set[str], ranks_designs: bool) -> Assumption | None:
    """Return the size behind the first of `ASSUMED` that a varied lever clearly changes, in the cell that differs most."""
    levers = {LOST: any(path.startswith(("force", "units")) for path in paths), "defence_adopted": "voting" in paths}
    for name in (name for name in ASSUMED if levers.get(name, any(map(is_of_treaty, paths)))):
        changes = {
            (number, place): figure.change or 0.0
            for number, row in enumerate(rows)
            for place, cell in enumerate(row.cells)
            if (figure := cell.figures.get(name)) and figure.direction
        }
        gain = (lambda change: -change) if name == LOST and ranks_designs else abs
        if changes:
            return Assumption(ASSUMED[name][1], name, *max(changes, key=lambda cell: gain(changes[cell])))
    return None


def notes_of(grid: Grid, is_brief: bool = False) -> Iterator[str]:
    """Yield what limits the answer; if `is_brief`, without the figures of a size that hardly matters."""
    if len(grid.worlds) > 1 and len(grid.rows[0].cells) > 1:
        yield "The scenarios have different crises: compare within each."
    if one := grid.assumption:
        row, (subject, _, measure) = grid.rows[one.row], ASSUMED[one.measure]
        verb = "may rest" if one.resized is None else "hardly depends" if one.resized.is_steady else "rests"
        yield f"{subject} {verb} on the assumed {plain_name(one.parameter)}."
        if one.resized and not (is_brief and one.resized.is_steady):
            where = f" in {row.label}" * (len(grid.rows) > 1)
            yield f"“{row.cells[one.cell].design}”{where} changes {measure} by {resized_words(one.resized)}."
    has_refusers = grid.ranks_designs and any(likely_refusers(cell) for row in grid.rows for cell in row.cells)
    if has_refusers and not (one and one.measure == "members_end"):
        yield "Refusals rest on the assumed weight of obligations."


def _effect(grid: Grid) -> str:
    """Return what the other of two designs does to the answer, the outcome and the members."""
    rows = [row for row in grid.rows if row.cells[1 - row.reference].figures]
    if not rows:
        return "No two designs could be compared."
    noun, article = "settings" if rows[0].sizes else "scenarios", article_in(grid.worlds.values())
    clauses = {
        "defence_adopted": (f"{article} is adopted more often", f"{article} is adopted less often", "adoption"),
        "fights_lost": ("fights are lost more often", "fights are lost less often", "the share of lost fights"),
        "members_end": ("more members stay", "fewer members stay", "membership"),
    }
    changes, steady = [], []
    for name, (more, less, subject) in clauses.items():
        directions = [row.cells[1 - row.reference].figures[name].direction for row in rows if name in row.cells[0].figures]
        for words, count in ((more, directions.count(1)), (less, directions.count(-1))):
            where = f" in {count} of {len(rows)}" + f" {noun}" * (not changes)
            changes += [words + where * (len(rows) > 1)] * (count > 0)
        steady += [subject] * (bool(directions) and not any(directions))
    first, second = (rows[0].cells[place].design for place in (rows[0].reference, 1 - rows[0].reference))
    opening = "Without the veto" if (first, second) == ("Consensus", "Ballot") else f"With “{second}” instead of “{first}”"
    if not changes:
        return f"{opening}, there is no clear change in {_listed(steady, 'or')}."
    return f"{opening}, {_listed(changes)}." + f" There is no clear change in {_listed(steady, 'or')}." * bool(steady)


def _extremes(grid: Grid) -> str:
    """Return the range of adoption and of the force's use over the cells."""
    sentences = []
    for name in grid.shown[:1] if grid.shown[0] not in CHAIN else CHAIN[1:3]:
        measure = grid.measures[name]
        values = {
            ", ".join(filter(None, (row.label * (len(grid.rows) > 1), cell.design))): figure.value
            for row in grid.rows
            for cell in row.cells
            if (figure := cell.figures.get(name)) and figure.value is not None
        }
        title = f"{sentence_case(article_in(grid.worlds.values()))} is adopted" if name == CHAIN[1] else measure.title
        unit = " % of runs" if measure.unit == SHARE else ""
        ends = [f"{measure.level(values[label])}{unit} ({label})" for label in sorted(values, key=values.__getitem__)]
        sentences += [f"{title}: from {ends[0]} to {ends[-1]}."] if ends else []
    return " ".join(sentences)


def ranked(row: Row) -> list[Cell]:
    """Return a row's designs that have a share of losses and a cost, those that lose least first."""
    cells = (cell for cell in row.cells if LOST in cell.figures and cell.figures[LOST].value is not None)
    return sorted(cells, key=lambda cell: (cell.figures[LOST].value, cell.figures[MONEY].value))


def _best_design(grid: Grid) -> str:
    """Return which design protects best, and whether that differs among the rows."""
    rows = [row for row in grid.rows if ranked(row)]
    if not rows:
        return "No fight follows an appeal in these runs, so no design protects better than another."
    if len(rows) > 1:
        shared = [place for place in range(len(rows[0].cells)) if all(row.cells[place].is_best for row in rows)]
        if not shared:
            return f"The best design differs: {'; '.join(f'“{ranked(row)[0].design}” for {row.label}' for row in rows)}."
        place = min(shared, key=lambda place: (len(changes_in(rows[0].cells[place].settings)), _cost(rows, place)))
        names = _listed([*dict.fromkeys(f"“{row.cells[place].design}”" for row in rows)], "or")
        return f"One design protects about as well as any in each of the {len(rows)} groups: {names}."
    (row,), world = rows, grid.worlds[rows[0].world]
    best, near, reference = ranked(row)[0], [cell for cell in ranked(row) if cell.is_best], row.cells[row.reference]
    whom = with_article(world.states[world.target]) if world.target in world.states else "the members"
    if len(near) == len(ranked(row)):
        return f"No design protects {whom} clearly better than another."
    shares = [f"{grid.measures[LOST].level(cell.figures[LOST].value)} %" for cell in (best, reference)]
    against = "as it is" if reference.is_unchanged else f"with “{reference.design}”"
    sentence = f"“{best.design}” protects {whom} best: {shares[0]} of fights are lost"
    sentence += "." if best is reference else f", against {shares[1]} {against}."
    if simpler := [cell for cell in near if changes_in(cell.settings) < changes_in(best.settings)]:
        simplest = min(simpler, key=lambda cell: len(changes_in(cell.settings)))
        return f"{sentence} “{simplest.design}” changes less, and is not clearly worse."
    cheapest = min(near, key=lambda cell: cell.figures[MONEY].value or 0.0)
    is_cheaper = (cheapest.figures[MONEY].value or 0.0) < (1.0 - LEAST_SAVING) * (best.figures[MONEY].value or 0.0)
    return sentence + f" “{cheapest.design}” costs less, and is not clearly worse." * is_cheaper


def _cost(rows: Sequence[Row], place: int) -> float:
    return sum(row.cells[place].figures[MONEY].value or 0.0 for row in rows)


def _why(world: World, row: Row, cells: Sequence[CellRuns]) -> str:
    """Return the grant of troops, the defeat and the seat that differ most between a row's two designs."""
    if not all(cell.figures for cell in row.cells):
        return ""
    kinds = {
        "troops": {f"{PREFIX}{name}.troops": f"“{title}” gets troops" for name, title in world.crises.items()},
        "defeat": {f"{PREFIX}{name}.lost": f"“{title}” is lost" for name, title in world.crises.items()},
        "seat": {f"member_{state}": f"{with_article(name)} remains a member" for state, name in world.states.items()},
    }
    columns = {*cells[0].runs.collect_schema().names()} & {*cells[1].runs.collect_schema().names()}
    wanted = pl.col(sorted(columns.intersection(name for subjects in kinds.values() for name in subjects)))
    frames = [
        cells[place].runs.select(wanted.cast(pl.Float64).fill_null(0.0)).collect() for place in (row.reference, 1 - row.reference)
    ]
    sentences = []
    for subjects in kinds.values():
        shifts = {}
        for column in subjects.keys() & columns:
            first, second = (frame[column].to_numpy() for frame in frames)
            change, low, high = difference(Sample(first, first * 0.0 + 1.0), Sample(second, first * 0.0 + 1.0), SHARE)
            if abs(change) >= LEAST_SHIFT and low * high > 0.0:
                shifts[column] = abs(change), percentage(second.mean()), percentage(first.mean()), change
        for column in sorted(shifts, key=lambda column: (-shifts[column][0], column))[:1]:
            way = "up" if shifts[column][3] > 0.0 else "down"
            sentences.append(
                sentence_case(f"{subjects[column]} in {shifts[column][1]} % of runs, {way} from {shifts[column][2]} %.")
            )
    return " ".join(sentences) or "No single crisis or seat differs clearly."


def likely_refusers(cell: Cell) -> dict[str, float]:
    """Return the members whose chance of refusing to ratify a design is at least `LEAST_REFUSAL`, the likeliest first."""
    chances = sorted((cell.refusers or {}).items(), key=lambda pair: -pair[1])
    return {state: chance for state, chance in chances if chance >= LEAST_REFUSAL}


def refusers(cell: Cell, names: Mapping[str, str]) -> str:
    """Name the `likely_refusers` with their chances; "" for a design that changes nothing or was not judged."""
    named = (f"{names.get(state, state)} {100.0 * chance:.0f} %" for state, chance in likely_refusers(cell).items())
    return "" if cell.refusers is None or cell.is_unchanged else ", ".join(named) or "nobody"


def _listed(names: Sequence[str], word: str = "and") -> str:
    return f"{', '.join(names[:-1])} {word} {names[-1]}" if len(names) > 1 else "".join(names)
