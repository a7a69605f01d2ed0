"""The clauses that a scenario declares, as they stand in a world state."""

from typing import NamedTuple

from sim.narration.names import describe_clause
from sim.rules.compiler import call
from sim.rules.world.law import FIRST_DECLARED, value_of_clause
from sim.rules.world.layout import World
from sim.scenario.models.name_index import Names


class DeclaredClause(NamedTuple):
    """A declared clause at its present level. Its texts are in the language of the names."""

    id: str
    number: int
    """The `subject` of an order or a motion that amends it."""
    organisation: str
    title: str
    level: int
    text: str
    """What it says at that level."""


def declared_clauses(world: World, names: Names) -> list[DeclaredClause]:
    """Return the scenario's own clauses in the order of its files; none for a scenario without `clauses`."""
    clauses = []
    for index, name in enumerate(names.clauses):
        number, place = FIRST_DECLARED + index, int(world.clauses["organisation"][index])
        level, organisation = int(call(value_of_clause, world, place, number)), names.organisations[place]
        text = describe_clause(number, level, names, names.language)
        clauses.append(DeclaredClause(name, number, organisation, names.text("clauses", index), level, text))
    return clauses
