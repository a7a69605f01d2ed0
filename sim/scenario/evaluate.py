"""Evaluate expressions, measures and objectives from Python, without changing the world state or its random numbers."""

import math
from typing import NamedTuple

import numpy as np

from sim.rules.script.opcodes import A_NUMBER, A_TRUTH, END, HOME_METER, THREAT_METER, TRUST_METER
from sim.rules.script.readings import readings_now, value_now
from sim.rules.vocab.readings import FIRST, NOT_YET
from sim.rules.world.buffer import empty_setting
from sim.rules.world.layout import Setting, World
from sim.rules.world.parameters import SETTING
from sim.rules.world.tables.quantities import rows_of
from sim.scenario.errors import ScenarioError
from sim.scenario.models.encoder import Instruction, Lookup
from sim.scenario.models.name_index import Names
from sim.scenario.models.readings import readings_of
from sim.scenario.models.schema import Scenario
from sim.scenario.start import Start

METERS = (THREAT_METER, HOME_METER, TRUST_METER)


class Expression:
    """A compiled expression of the scenario language that can be evaluated on any world state of one scenario."""

    def __init__(self, scenario: Scenario, names: Names, text: str, wanted: tuple[str, ...] = (A_TRUTH, A_NUMBER), me: str = ""):
        """Compile `text` for the state `me`. Raises ScenarioError with all its errors, which have no source location."""
        from sim.scenario.bytecode.compile_script import to_diagnostic  # deferred: reading a run's ending needs no compiler
        from sim.scenario.bytecode.expressions import compile_condition

        lookup = Lookup(scenario, names, aliases={("state", "me"): me} if me else {})
        rows = [Instruction(END), *compile_condition(text, lookup, ("expression",), wanted)]
        if lookup.missteps:
            raise ScenarioError(to_diagnostic(misstep, None) for misstep in lookup.missteps)
        self.text = text
        self._needs_setting = any(row.op in METERS for row in rows)
        sizes = {letter: 1 for table in SETTING for letter in table.shape if not letter.isdigit()}
        self._buffer, self._setting = empty_setting(SETTING, {**sizes, "I": len(rows)})
        for index, row in enumerate(rows):
            self._setting.instructions[index] = row
        self._knows_places = False

    def using(self, setting: Setting) -> "Expression":
        """Evaluate with a built scenario's static data from now on, which the meters need. Return this expression."""
        own = self._setting.instructions
        self._setting = Setting(*(own if name == "instructions" else getattr(setting, name) for name in Setting._fields))
        self._knows_places, self._needs_setting = True, False
        return self

    def value(self, world: World) -> float:
        """Return the value in a world state. A Boolean is 1 or 0. Raises ValueError for a meter before `using` is called."""
        if self._needs_setting:
            raise ValueError(f"{self.text!r} reads a meter, which needs the scenario's static data: call using(start.setting)")
        if not self._knows_places:
            self._setting.quantities[:], self._knows_places = rows_of(world), True
        return float(value_now(world, self._setting, 1))

    def holds(self, world: World) -> bool:
        """Return whether the value is true (non-zero) in a world state."""
        return self.value(world) != 0.0


class Readings(NamedTuple):
    """The results of a run: measures by id, and each state's objectives by id (1 if met, 0 if not, or a score)."""

    measures: dict[str, float]
    objectives: dict[str, dict[str, float]]
    ending: str | None = None
    """The id of the first named ending whose condition holds, or None."""


def read_out(start: Start, world: World) -> Readings:
    """Return the measures, objectives and ending as if the run ended now.

    A measure is NaN if its `given` does not hold, or if it is a `first` that never held.
    """
    found = read_array(start.setting, world)
    taken = Readings({}, {})
    for reading, number in zip(readings_of(start.scenario), found.tolist(), strict=False):
        if reading.is_measure:
            taken.measures[str(reading.path[1])] = math.nan if reading.way == FIRST and number == NOT_YET else number
        elif reading.is_given:
            if not number:
                taken.measures[str(reading.path[1])] = math.nan
        elif reading.is_ending:
            taken = taken._replace(ending=str(reading.path[1])) if number and taken.ending is None else taken
        elif not reading.is_question:
            taken.objectives.setdefault(str(reading.path[1]), {})[str(reading.path[3])] = number
    return taken


def read_array(setting: Setting, world: World) -> np.ndarray:
    """Return all readings in the order of `readings_of`, or one placeholder number if the scenario has none."""
    found = np.zeros(setting.asked.shape[0])
    readings_now(world, setting, found)
    return found
