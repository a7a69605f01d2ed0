"""Read and write charter clauses by number. Dated scenario facts and amendments both change the law through this module.

Clause numbers enumerate an organisation's fields in the law tables: `charters`, then `procedures` by matter, `powers` by case and
`rungs` by measure. An AMENDMENT motion has the clause number as `subject` and the new value as `value`. The tables are adjacent
in the buffer (`sim.rules.world.layout.WORLD`), so a clause is addressed by offset.

Order logs and move ids hold these numbers, so they must not change: fields added to `charters` are numbered after all others.
The clauses that a scenario declares are numbered from `FIRST_DECLARED`, and their values are levels, kept in variables.
"""

from typing import NamedTuple

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.chronicle import log_event
from sim.rules.world.fields import Field, Table
from sim.rules.world.row_types import WorldRows
from sim.rules.world.tables.polity import CHARTERS, NOW, ORGANISATIONS, POWERS, PROCEDURES, RUNGS, SEATS, STATES


class ClauseLocation(NamedTuple):
    """The location of a clause: its table, its row (the matter, case or measure, if any) and its field."""

    table: Table
    row: int
    field: Field
    name: str


FIRST_GENERAL = [field.name for field in CHARTERS.fields].index("contestable")
"""How many fields of `charters` are numbered first. The rest are numbered last."""


def _clauses() -> tuple[ClauseLocation, ...]:
    """Return all clauses in numerical order."""
    general = [ClauseLocation(CHARTERS, 0, field, field.name) for field in CHARTERS.fields]
    found = general[:FIRST_GENERAL]
    for table, title, names in (
        (PROCEDURES, "council", kinds.MATTERS), (POWERS, "in_case_of", law.POWERS), (RUNGS, "ladder", kinds.INSTRUMENTS),
    ):  # fmt: skip
        for row, name in enumerate(names):
            found += [ClauseLocation(table, row, field, f"{title}.{name}.{field.name}") for field in table.fields]
    return (*found, *general[FIRST_GENERAL:])


CLAUSE = _clauses()
CLAUSES = len(CLAUSE)
"""How many clauses can be amended."""
FIRST_DECLARED = 1000
"""The number of a scenario's first own clause. The gap leaves room for further fields of the charter."""
NUMBER = {clause.name: number for number, clause in enumerate(CLAUSE)}


def charter_clause(name: str) -> int:
    """Return the clause number of a charter field."""
    return NUMBER[name]


def procedure_clause(matter: int, name: str) -> int:
    """Return the clause number of a field of the council's procedure on a matter."""
    return NUMBER[f"council.{kinds.MATTERS[matter]}.{name}"]


def clause_name(clause: int) -> str:
    """Return a clause's name, such as `peace`, `council.use_of_force.rule` or `in_case_of.revolt.measures`."""
    return CLAUSE[clause].name


IS_REAL = tuple(int(clause.field.kind == "f8") for clause in CLAUSE)
WIDTH = {table.name: len(table.fields) for table in (NOW, STATES, SEATS, ORGANISATIONS, CHARTERS, PROCEDURES, POWERS, RUNGS)}
OF_NOW, OF_STATE, OF_SEAT, OF_ORGANISATION = (WIDTH[name] for name in ("now", "states", "seats", "organisations"))
IN_CHARTER = WIDTH["charters"]
IN_PROCEDURES = len(kinds.MATTERS) * WIDTH["procedures"]
IN_POWERS = len(law.POWERS) * WIDTH["powers"]
IN_RUNGS = len(kinds.INSTRUMENTS) * WIDTH["rungs"]
LAST_GENERAL = IN_CHARTER - FIRST_GENERAL


@rule
def word_of(world, organisation, clause):
    """Return the offset of a clause in the state buffer, in 8-byte words, or -1 if the number is too large."""
    states, organisations = world.states.shape[0], world.organisations.shape[0]
    begin = OF_NOW + OF_STATE * states + OF_SEAT * organisations * states + OF_ORGANISATION * organisations
    place = clause
    if CLAUSES - LAST_GENERAL <= clause < CLAUSES:
        place = IN_CHARTER - (CLAUSES - clause)
    elif clause >= FIRST_GENERAL:
        place = clause + LAST_GENERAL
    for width in (IN_CHARTER, IN_PROCEDURES, IN_POWERS, IN_RUNGS):
        if place < width:
            return begin + organisation * width + place
        begin += organisations * width
        place -= width
    return -1


@rule
def declared_level(world: WorldRows, index: int) -> int:
    """Return the level of a declared clause. An effect may give its variable any value, so this is the nearest level."""
    clause = world.clauses[index]
    return int(min(max(world.variables[clause.variable].value, 0.0), float(clause.levels - 1)) + 0.5)


@rule
def value_of_clause(world, organisation, clause):
    """Return the current value of an organisation's clause as a float."""
    if clause >= FIRST_DECLARED:
        return float(declared_level(world, clause - FIRST_DECLARED))
    word = word_of(world, organisation, clause)
    return world.reals[word] if IS_REAL[clause] == 1 else float(world.wholes[word])


@rule
def set_clause(world, organisation, clause, value):
    """Set the value of an organisation's clause. Values for integer clauses are truncated."""
    if clause >= FIRST_DECLARED:
        world.variables[world.clauses[clause - FIRST_DECLARED].variable].value = value
        return
    word = word_of(world, organisation, clause)
    if IS_REAL[clause] == 1:
        world.reals[word] = value
    else:
        world.wholes[word] = int(value)


@rule
def amend(world, organisation, clause, value):
    """Set a clause and log the amendment. Do nothing if the value is unchanged."""
    if value_of_clause(world, organisation, clause) != value:
        set_clause(world, organisation, clause, value)
        log_event(world, kinds.E_AMENDED, organisation=organisation, detail=clause, value=value)
