"""Turn the events of a run into dated lines: `sim.narration.matters` groups them, and `sim.narration.matter_wording` words them.

A matter is dated to the day it began, so later lines are held back until it is closed.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

import numpy as np

from sim.narration.matter_wording import MatterWriter
from sim.narration.matters import Matter, MatterGrouper
from sim.narration.names import date_text, sentence_case
from sim.rules.engine.run import Ruling
from sim.rules.world.layout import World
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario

PATIENCE = 180
"""Days after which an open matter is closed: by then a force has arrived or an appeal has lapsed."""


class Line(NamedTuple):
    """A line of the chronicle."""

    day: int
    text: str

    def __str__(self) -> str:
        """Return the line prefixed with its date."""
        return f"{date_text(self.day)}  {self.text}"


class Chronicler(MatterGrouper):
    """Builds the chronicle of one run incrementally. Call `tell` with each batch of new events and `rest` at the end."""

    def __init__(self, scenario: Scenario, names: Names, language: str = "en", seed: int = 0, world: World | None = None) -> None:
        """Take the arguments of `MatterGrouper`."""
        super().__init__(scenario, names, language, seed, world)
        self.writer = MatterWriter(scenario, self)

    def tell(self, events: Iterable[np.record], rulings: Iterable[Ruling]) -> Iterator[Line]:
        """Process new events and rulings, and return the lines that are now complete, in date order."""
        today = 0
        self.rulings |= {int(one.ruling.serial): one for one in rulings}
        for row in events:
            self.take(row)
            today = int(row.day)
        for matter in self.matters:
            if matter.is_open and today - matter.day > PATIENCE:
                matter.is_open = False
        done = next((index for index, matter in enumerate(self.matters) if matter.is_open), len(self.matters))
        finished, self.matters = self.matters[:done], self.matters[done:]
        return self.lines(finished)

    def rest(self) -> Iterator[Line]:
        """Return the lines of the matters that were still open on the last day."""
        finished, self.matters = self.matters, []
        return self.lines(finished)

    def lines(self, matters: Iterable[Matter]) -> Iterator[Line]:
        """Yield a line for each matter that has any text."""
        for matter in matters:
            if text := self.describe(matter):
                yield Line(matter.day, sentence_case(text))

    def describe(self, matter: Matter) -> str:
        """Return a matter as a clause, with the names of its day, or "" if it has no text."""
        self.names = self.names.on(matter.day, matter.rows[0]["serial"])
        return self.writer.format_matter(matter)
