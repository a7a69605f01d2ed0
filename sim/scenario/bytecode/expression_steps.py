"""Shared state of the expression compiler: the instructions emitted and the errors reported."""

import ast
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.rules.world.tables.quantities import A_TRUTH
from sim.scenario.models.encoder import Instruction, Lookup, ScriptError
from sim.scenario.reader.document import KeyPath


class CompilationAborted(Exception):
    """Aborts compilation after an error has been recorded."""


class ExpressionType(NamedTuple):
    """The type of a subexpression (None after an error), and its text if it is a string literal."""

    sort: str | None
    literal: str | None = None


ANYTHING = ExpressionType(None)


class InstructionBuilder:
    """The instructions of one expression so far. `bound` holds the quantifier bindings as (variable, type, id)."""

    def __init__(self, text: str, lookup: Lookup, path: KeyPath):
        self.text = text
        self.lookup = lookup
        self.path = path
        self.rows: list[Instruction] = []
        self.deepest = 0
        self.lead = len(text) - len(text.lstrip())
        self.bound: list[tuple[str, str, str]] = []

    def tell(self, key: str, where: ast.AST | int, message: str, suggestion: str | None = None) -> ExpressionType:
        """Record an error at a node or an offset."""
        offset = where if isinstance(where, int) else self.lead + getattr(where, "col_offset", 0)
        self.lookup.missteps.append(ScriptError(key, self.path, message, suggestion, self.text, offset))
        return ANYTHING

    def source(self, node: ast.AST) -> str:
        """Return the source text of a node."""
        return self.text[self.lead + node.col_offset : self.lead + node.end_col_offset]  # type: ignore[attr-defined]

    def meant(self, name: str) -> str:
        """Resolve a quantifier variable to its innermost binding. Other names are returned unchanged."""
        return next((one for word, _, one in reversed(self.bound) if word == name), name)

    def hole(self) -> int:
        """Reserve a row for a jump whose length is not known yet, and return its index."""
        self.rows.append(Instruction(opcodes.MORE))
        return len(self.rows) - 1

    def fill(self, hole: int, op: int, register: int) -> None:
        """Patch a reserved row with a jump over all rows emitted since."""
        self.rows[hole] = Instruction(op, len(self.rows) - hole - 1, 0, register)


def type_name(sort: str | None) -> str:
    """Return the name under which an expression type is shown to authors."""
    return "boolean" if sort == A_TRUTH else str(sort)


def with_article(sort: str | None) -> str:
    """Prefix a type name with "a" or "an"."""
    return f"an {sort}" if str(sort)[0] in "aeio" else f"a {type_name(sort)}"
