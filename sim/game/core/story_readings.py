"""A scenario's named ending and indicators, as a game reads them."""

import re
from datetime import date
from typing import NamedTuple

from sim.rules.world.layout import World
from sim.scenario.build import Start
from sim.scenario.bytecode.expressions import is_condition
from sim.scenario.evaluate import Expression, read_out
from sim.scenario.models.common import Text
from sim.scenario.models.encoder import Lookup
from sim.scenario.models.endings import IndicatorEntry


class NamedEnding(NamedTuple):
    """One of a scenario's `endings`. Texts are by language."""

    name: str
    title: Text
    text: Text | None


class Indicator(NamedTuple):
    """The value of one of a scenario's `indicators` for a state."""

    name: str
    entry: IndicatorEntry
    value: float
    out_of: float | None
    is_truth: bool
    """Whether the value is that of a condition: 1 for yes, 0 for no."""

    @property
    def is_low(self) -> bool:
        """Whether the value calls for a warning."""
        return self.entry.warn_below is not None and self.value < self.entry.warn_below


def named_ending_of(start: Start, world: World, last_day: date) -> NamedEnding | None:
    """Return the ending of a game that ended on `last_day`, or None if none matches or the game was too short for it."""
    return describe_ending(start, read_out(start, world).ending, last_day)


def describe_ending(start: Start, name: str | None, last_day: date) -> NamedEnding | None:
    """Return the ending with this id, or None if there is no id or a game that ended on `last_day` was too short for it."""
    if name is None:
        return None
    entry = start.scenario.endings[name]
    return NamedEnding(name, entry.title, entry.text) if last_day >= (entry.games_from or date.min) else None


class IndicatorReader:
    """The compiled indicators of one state."""

    def __init__(self, start: Start, state: str) -> None:
        """Compile the indicators that the player of `state` sees. With "", those that name no `me` and no `states`."""
        scenario, names = start.scenario, start.names
        lookup = Lookup(scenario, names, aliases={("state", "me"): state})
        self._compiled: list[tuple[Indicator, Expression, Expression | None]] = []
        for name, entry in scenario.indicators.items():
            texts = [text for text in (entry.expression, entry.out_of) if text is not None]
            if (state in entry.states or not entry.states) and (state or not any(map(names_me, texts))):
                value, *out_of = (Expression(scenario, names, text, me=state).using(start.setting) for text in texts)
                blank = Indicator(name, entry, 0.0, None, is_condition(entry.expression, lookup))
                self._compiled.append((blank, value, out_of[0] if out_of else None))

    def read(self, world: World) -> tuple[Indicator, ...]:
        """Return the indicators' values in a world state."""
        return tuple(
            blank._replace(value=value.value(world), out_of=out_of.value(world) if out_of else None)
            for blank, value, out_of in self._compiled
        )


def names_me(text: str) -> bool:
    """Return whether an expression refers to the player's state."""
    return re.search(r"[(,]\s*me\s*[,)]", text) is not None
