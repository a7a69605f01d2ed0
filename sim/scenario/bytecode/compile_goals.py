"""Compile goals into definitions that the engine judges, and into the wants by which governments pursue them."""

from collections.abc import Callable
from typing import NamedTuple

from sim.rules.script.opcodes import A_NUMBER, A_TRUTH
from sim.rules.vocab import goals
from sim.rules.world.tables.goals import GOAL_DEFINITIONS, GOAL_WANTS
from sim.rules.world.tables.quantities import ORGANISATION, STATE
from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.bytecode.goal_analysis import Want, wants_in
from sim.scenario.models.encoder import Instruction, Lookup
from sim.scenario.models.goals import GenericGoal, GoalSource, goals_of
from sim.scenario.models.schema import Scenario


class Definition(NamedTuple):
    """A row of `sim.rules.world.tables.goals.GOAL_DEFINITIONS`."""

    number: int
    way: int
    first: int
    weight: float
    theme: int = 0
    when: int = 0
    names_rival: int = 0
    first_want: int = 0
    last_want: int = 0


for _table, _row in ((GOAL_DEFINITIONS, Definition), (GOAL_WANTS, Want)):
    if tuple(field.name for field in _table.fields) != _row._fields:
        raise AssertionError(f"the rows of {_table.name} no longer match the layout")


class CompiledGoals(NamedTuple):
    """The rows of the two static tables of goals."""

    definitions: tuple[Definition, ...] = ()
    wants: tuple[Want, ...] = ()


class GenericLookup(Lookup):
    """Resolves the names by which a generic goal refers to its state, that state's opponent and the organisation in focus."""

    def number(self, sort: str, name: str) -> int:
        """Return the index of an id, or the operand that stands for a state."""
        if sort == STATE:
            return {"me": goals.ME, "rival": goals.RIVAL}.get(name, -1)
        return super().number(sort, self.scenario.focus if sort == ORGANISATION else name)


def compile_goal(source: GoalSource, lookup: Lookup) -> list[Instruction]:
    """Compile a goal's condition or score. Errors are appended to `lookup.missteps`."""
    entry = source.entry
    sorts = (A_TRUTH,) if entry.score is None else (A_NUMBER, A_TRUTH)
    return compile_condition(entry.expression(source.state or "me"), lookup, (*source.path, entry.key), sorts)


def compile_goals(scenario: Scenario, lookup: Lookup, put: Callable[[list[Instruction]], int]) -> CompiledGoals:
    """Compile all goals of a scenario. `put` stores instructions and returns the index of the first.

    The errors of aims are appended to `lookup.missteps`. Those of objectives are reported where they are compiled as readings.
    """
    generic, quiet = GenericLookup(scenario, lookup.names), Lookup(scenario, lookup.names)
    definitions: list[Definition] = []
    wants: list[Want] = []
    for source in goals_of(scenario):
        entry = source.entry
        rows = compile_goal(source, lookup if source.bookmark else quiet if source.state else generic)
        row = Definition(source.number, entry.way, put(rows), entry.weight)
        if isinstance(entry, GenericGoal):
            when = compile_condition(entry.when, generic, (*source.path, "if")) if entry.when else []
            names_rival = any(goals.RIVAL in (step.a, step.b) for step in (*rows, *when))
            row = row._replace(theme=goals.THEMES.index(entry.theme), when=put(when) if when else 0, names_rival=int(names_rival))
        elif source.bookmark and not lookup.missteps:
            own = wants_in(rows, lookup.number(STATE, source.state), lookup)
            row = row._replace(first_want=len(wants), last_want=len(wants) + len(own))
            wants += own
        definitions.append(row)
    lookup.missteps += generic.missteps if not lookup.missteps and lookup.number(ORGANISATION, scenario.focus) >= 0 else []
    return CompiledGoals(tuple(definitions), tuple(wants))
