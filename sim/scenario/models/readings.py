"""List a scenario's readings (its measures, its states' objectives and its endings) in the order of the world state's table."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sim.rules.script.opcodes import A_NUMBER, A_TRUTH
from sim.rules.vocab import readings
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.tables.script import ASKED
from sim.scenario.models.objectives import ALWAYS, END, EVER, MeasureEntry, ObjectiveEntry
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.document import KeyPath

WORDS = {
    END: readings.AT_END,
    "mean": readings.MEAN,
    "lowest": readings.LOWEST,
    "highest": readings.HIGHEST,
    "first": readings.FIRST,
    EVER: readings.ON_ANY_DAY,
    ALWAYS: readings.ON_EVERY_DAY,
}


class AskedRow(NamedTuple):
    """One reading as a row for the engine (`sim.rules.world.tables.script.ASKED`)."""

    way: int
    first: int
    day: int


if tuple(field.name for field in ASKED.fields) != AskedRow._fields:
    raise AssertionError("the rows of asked no longer match the layout")


class Reading(NamedTuple):
    """A measure or objective: its key path, its expression, the result types allowed, and when it is evaluated."""

    path: KeyPath
    text: str
    sorts: tuple[str, ...]
    way: int
    day: int

    @property
    def is_measure(self) -> bool:
        """True for a measure."""
        return self.path[0] == "measures" and not self.is_given

    @property
    def is_given(self) -> bool:
        """True for the condition under which a measure has a value."""
        return self.path[0] == "measures" and self.path[-1] == "if"

    @property
    def is_ending(self) -> bool:
        """True for the condition of a named ending."""
        return self.path[0] == "endings"

    @property
    def is_question(self) -> bool:
        """True for one of the world's questions."""
        return self.path[0] == "questions"


def readings_of(scenario: Scenario) -> Iterator[Reading]:
    """Yield the measures, each state's objectives, the condition of each ending, each measure's `if`, and the questions."""
    for name, measure in scenario.measures.items():
        yield _measure(("measures", name), measure)
    for state, entry in scenario.states.items():
        for name, objective in entry.objectives.items():
            yield _objective(("states", state, "goals", name), objective)
    for name, ending in scenario.endings.items():
        yield Reading(("endings", name, "if"), ending.condition or "true", (A_TRUTH,), readings.AT_END, NEVER)
    for name, measure in scenario.measures.items():
        if measure.given is not None:
            when = (readings.AT_DAY, measure.when.toordinal()) if isinstance(measure.when, date) else (readings.AT_END, NEVER)
            yield Reading(("measures", name, "if"), measure.given, (A_TRUTH,), *when)
    for name, question in scenario.questions.items():
        at = question.when or END
        when = (readings.AT_DAY, at.toordinal()) if isinstance(at, date) else (WORDS[at], NEVER)
        yield Reading(("questions", name, "expression"), question.expression, (A_TRUTH,), *when)


def first_ending(scenario: Scenario) -> int:
    """Return the index of the first ending in `readings_of`."""
    return len(scenario.measures) + sum(len(entry.objectives) for entry in scenario.states.values())


def _measure(path: KeyPath, measure: MeasureEntry) -> Reading:
    key = (*path, "expression")
    if isinstance(measure.when, date):
        return Reading(key, measure.expression, (A_NUMBER, A_TRUTH), readings.AT_DAY, measure.when.toordinal())
    sorts = (A_TRUTH,) if measure.when == "first" else (A_NUMBER, A_TRUTH)
    return Reading(key, measure.expression, sorts, WORDS[measure.when], NEVER)


def _objective(path: KeyPath, objective: ObjectiveEntry) -> Reading:
    day = objective.deadline.toordinal() if objective.deadline else NEVER
    on_the_day = readings.AT_DAY if objective.deadline else readings.AT_END
    way = readings.ALWAYS if objective.always else readings.BY_DAY if objective.by is not None else on_the_day
    sorts = (A_TRUTH,) if objective.score is None else (A_NUMBER, A_TRUTH)
    return Reading((*path, objective.key), objective.expression(str(path[1])), sorts, way, day)
