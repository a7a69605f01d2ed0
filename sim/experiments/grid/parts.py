"""The parts of a grid's answer, as results store them and as the screen and the page show them."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import Any

from pydantic import TypeAdapter, ValidationError

from sim.experiments.batch.council.findings import article_name
from sim.experiments.batch.council.recorded_events import charter_labels, common_title, state_names
from sim.experiments.batch.metadata_reader import damaged
from sim.experiments.formatting.numbers import fixed, percentage
from sim.scenario.build import Start

SHARE = "share"
YEARS = re.compile(r", \d{4} to \d{4}.*")


@dataclass(frozen=True)
class World:
    """The words for one scenario. `threat` is the id of the crisis that its author has added, and `target` that state's id."""

    id: str
    title: str
    period: str
    article: str
    force: str
    states: dict[str, str]
    crises: dict[str, str]
    threat: str = ""
    target: str = ""


def describe_world(name: str, start: Start, own_events: list[str], until: int | None = None) -> World:
    """Return the words for a scenario that runs to the day `until`, or to its end. `own_events` are its author's crises."""
    scenario, now, charter = start.scenario, start.space.world.now[0], charter_labels(start)
    first, last = (date.fromordinal(int(day)).year for day in (now["day"], until or now["last_day"]))
    crises = {name: one for name, one in scenario.events.items() if one.crisis and (one.at is None or one.at.year >= first)}
    titles = {name: common_title(start, name) + (f" ({one.at.year})" if one.at else "") for name, one in crises.items()}
    threat, target = next(
        ((name, one.crisis.target) for name in own_events if (one := crises.get(name)) and one.crisis), ("", "")
    )
    title = titles[threat] if threat else YEARS.sub("", scenario.title.get("en") or next(iter(scenario.title.values())))
    period = f"{first} to {last}" if first < last else str(first)
    article, force = article_name({"charter": charter}), charter["rapid_force"] or "the rapid force"
    return World(name, title, period, article, force, state_names(start)[0], titles, threat, target)


@dataclass(frozen=True)
class Measure:
    """A column of the answer. `name` is that of the runs' column from which it is counted."""

    name: str
    title: str
    caption: str
    unit: str

    def level(self, value: float | None) -> str:
        """Format a value without its unit, a share as a percentage."""
        if value is None:
            return "-"
        if self.unit == SHARE:
            return percentage(value)
        return fixed(
            value,
            0
            if self.unit == "million USD" or abs(value) >= (10 if self.unit == "days" else 100)
            else 1
            if abs(value) >= 1
            else 2,
        )


@dataclass(frozen=True)
class Figure:
    """An estimate from `n` runs, and its paired difference from the row's reference, each with a 95 % interval."""

    n: int
    value: float | None
    low: float | None
    high: float | None
    change: float | None = None
    change_low: float | None = None
    change_high: float | None = None

    @property
    def direction(self) -> int:
        """1 or -1 if it differs from the reference by more than chance, else 0."""
        if self.change_low is None or self.change_high is None:
            return 0
        return (self.change_low > 0.0) - (self.change_high < 0.0)


@dataclass(frozen=True)
class Cell:
    """One design in one row."""

    design: str
    settings: dict[str, str]
    figures: dict[str, Figure] = field(default_factory=dict)
    refusers: dict[str, float] | None = None
    """The chance that each member would refuse to ratify the design, or None if that was not judged."""
    is_unchanged: bool = False
    is_best: bool = False
    """Whether it is not clearly worse than the design that loses least."""
    is_unbeaten: bool = False
    failure: str = ""


@dataclass(frozen=True)
class Row:
    """The cells of one scenario at one set of parameter values, which are compared with each other."""

    world: str
    sizes: str
    cells: list[Cell]
    reference: int = 0
    why: str = ""

    @property
    def label(self) -> str:
        """The scenario's id and the parameter values."""
        return ", ".join(filter(None, (self.world, self.sizes)))


@dataclass(frozen=True)
class Resized:
    """A difference, with its interval, at half, once and twice an assumed size, on the first `pairs` seeds."""

    parameter: str
    unit: str
    pairs: int
    sizes: list[float]
    changes: list[tuple[float | None, float | None, float | None]]

    @property
    def is_steady(self) -> bool:
        """Whether the other sizes move the difference by less than a quarter."""
        half, same, twice = (value for value, _, _ in self.changes)
        return same is not None and all(one is not None and abs(one - same) < abs(same) / 4.0 for one in (half, twice))


@dataclass(frozen=True)
class Assumption:
    """The assumed size behind a measure's difference in one cell, and the command that varies it in all."""

    parameter: str
    measure: str
    row: int
    cell: int
    command: str = ""
    resized: Resized | None = None


@dataclass(frozen=True)
class Grid:
    """The answer. With `ranks_designs` it is about the best treaty, and otherwise about the chain from appeal to outcome."""

    question: str
    headline: str
    worlds: dict[str, World]
    measures: dict[str, Measure]
    shown: list[str]
    """The measures of the chain's table."""
    rows: list[Row]
    ranks_designs: bool = False
    assumption: Assumption | None = None

    def failures(self) -> Iterator[str]:
        """Yield a sentence for each cell that could not be simulated."""
        return (f"{row.label}, {cell.design}: {cell.failure}" for row in self.rows for cell in row.cells if cell.failure)


def stored_grid(content: Mapping[str, Any] | None, file: Path) -> Grid | None:
    """Return the grid in the content of a result file, if it has one. Raises BatchError if that is damaged."""
    try:
        return TypeAdapter(Grid).validate_python(content["grid"]) if content and "grid" in content else None
    except ValidationError:
        raise damaged(file) from None
