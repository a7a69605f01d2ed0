"""Generate the row types that compiled functions are annotated with: `python -m sim.rules.engine.write_row_types`."""

import keyword
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

import sim.rules.world
from sim.rules.compiler.tables import WORDS
from sim.rules.world.fields import Table
from sim.rules.world.layout import SETTING, WORLD, Setting, World
from sim.rules.world.tables.history import SPARE
from sim.rules.world.tables.questions import COPY
from sim.utils.atomic_files import write_atomically

TARGET = Path(sim.rules.world.__file__).with_name("row_types.py")
FAMILIES = {World.__name__: WORLD, Setting.__name__: SETTING}
NUMBER_TYPES = {"f8": "float", "i8": "int", "u8": "int"}
PLURAL_ENDINGS = (("crises", "crisis"), ("ies", "y"), ("ches", "ch"), ("ss", "ss"), ("s", ""))
"""Plural endings and their singular forms. The first match applies."""

HEADER = '''"""Static types of the tables and their rows, for annotating compiled functions. The classes are never instantiated.

Generated from the table and parameter definitions. Do not edit: run `python -m sim.rules.engine.write_row_types`.
"""

from typing import Annotated, Protocol, TypeVar

Index = TypeVar("Index", contravariant=True)
Item = TypeVar("Item")


class Rows(Protocol[Index, Item]):
    """A table as compiled code sees it: one index per dimension selects a row."""

    @property
    def shape(self) -> tuple[int, ...]: ...
    def __getitem__(self, index: Index, /) -> Item: ...
    def __setitem__(self, index: Index, value: Item, /) -> None: ...
'''


def row_name(table: str) -> str:
    """Return the name of a table's row type: `CrisisRow` for `crises`, `TheatreSideRow` for `theatre_sides`."""
    plural, singular = next((pair for pair in PLURAL_ENDINGS if table.endswith(pair[0])), ("", ""))
    return (table.removeprefix(SPARE).removeprefix(COPY).removesuffix(plural) + singular).title().replace("_", "") + "Row"


def _row_class(family: str, table: Table) -> Iterator[str]:
    yield f'\n\nclass {row_name(table.name)}:\n    """A row of `{family.lower()}.{table.name}`."""\n\n'
    for field in table.fields:
        if keyword.iskeyword(field.name) or not field.name.isidentifier():
            raise ValueError(f"field {field.name!r} of table {table.name} is not a valid attribute name: rename it")
        yield f"    {field.name}: {NUMBER_TYPES[field.kind]}\n"


def _family_class(family: str, tables: Sequence[Table]) -> Iterator[str]:
    # A protocol of read-only properties, so that Python callers can pass the real tables, whose members are NumPy arrays.
    yield f'\n\nclass {family}Tables(Protocol):\n    """The tables of a `{family}`. Annotate with `{family}Rows`."""\n\n'
    members = [(table.name, len(table.shape), row_name(table.name)) for table in tables]
    members += [(name, 1, NUMBER_TYPES[dtype.str[1:]]) for name, dtype in WORDS.items()]
    for name, dimensions, item in members:
        index = "int" if dimensions == 1 else f"tuple[{', '.join(['int'] * dimensions)}]"
        yield f"    @property\n    def {name}(self) -> Rows[{index}, {item}]: ...\n"
    # The string is the argument kind that an entry point reads from its annotation.
    yield f'\n\n{family}Rows = Annotated[{family}Tables, "{family}"]\n'


def module_source(families: Mapping[str, Sequence[Table]] = FAMILIES) -> str:
    """Return the source of the row types module.

    Args:
        families: The tables of each family, by the name of its class.

    Raises:
        ValueError: Two tables would get the same row type, or a field's name is not a valid attribute name.
    """
    parts, owners = [HEADER], {}
    for family, tables in families.items():
        for table in tables:
            if table.name.startswith((SPARE, COPY)):  # it has the rows of the table that it is named after
                continue
            name = row_name(table.name)
            if name in owners:
                raise ValueError(f"tables {owners[name]} and {table.name} would both have the row type {name}: rename one")
            owners[name] = table.name
            parts += _row_class(family, table)
        parts += _family_class(family, tables)
    return "".join(parts)


if __name__ == "__main__":
    write_atomically(TARGET, module_source().encode())
    print(f"wrote {TARGET}")
