"""A run that tests advance to a date and question in the scenario language."""

from datetime import date

import numpy as np
from script_world import loaded

from sim.narration.chronicle import Chronicler
from sim.rules.engine.run import Ruling, Run
from sim.scenario.build import Start, build
from sim.scenario.evaluate import Expression


class WatchedRun:
    """One run, with its chronicle and rulings so far."""

    def __init__(self, source: str | Start, seed: int = 1) -> None:
        """Begin a run of a built scenario, or of `script_world` with some events."""
        self.start = build(loaded(source), crises="scripted") if isinstance(source, str) else source
        self.run, self.log, self.rulings = Run(self.start, seed), list[np.record](), list[Ruling]()

    def through(self, day: str | int) -> "WatchedRun":
        """Simulate to the end of a day, given as a date or an ordinal."""
        for part in self.run.live((date.fromisoformat(day).toordinal() if isinstance(day, str) else day) + 1):
            self.log.extend(part.events)
            self.rulings.extend(part.rulings)
        assert self.run.fault is None
        return self

    def __getitem__(self, text: str) -> float:
        """Return today's value of an expression."""
        return Expression(self.start.scenario, self.start.names, text).using(self.start.setting).value(self.run.space.world)

    def rows(self, kind: int, who: str | None = None) -> list[np.record]:
        """Return the chronicle's rows of a kind, optionally only those about a state."""
        return [row for row in self.log if row.kind == kind and (who is None or row.who == self.start.names.state(who))]

    def chronicle(self, language: str = "en") -> str:
        """Return the chronicle so far as text."""
        chronicler = Chronicler(self.start.scenario, self.start.names, language)
        return "\n".join(line.text for line in (*chronicler.tell(self.log, self.rulings), *chronicler.rest()))


def event(effects: str, day: str = "2000-02-01") -> str:
    """Return an event of `script_world` with some effects. Its id is `e` and its date."""
    return f"  e{day}: {{at: {day}, do: [{effects}]}}\n"
