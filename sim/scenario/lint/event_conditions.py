"""Analyse what must hold when an event fires: the clauses of its conditions and the facts implied by its trigger."""

import ast
from collections.abc import Iterable, Sequence
from datetime import date
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.scenario.bytecode.bounds import NO, YES, Bounds
from sim.scenario.bytecode.expression_parser import parsed
from sim.scenario.bytecode.satisfiability import is_possible
from sim.scenario.lint.context import LintContext, conditions_of
from sim.scenario.models.encoder import Instruction

SHOWN = 3
"""Maximum number of clauses quoted in a message. The rest are counted."""


class Conjunct(NamedTuple):
    """One conjunct of a condition: its key in the event, the full text, its offset in that, its own text and its rows."""

    key: str
    text: str
    offset: int
    words: str
    rows: tuple[Instruction, ...]


class FiringConstraints:
    """The constraints on the day on which an event fires."""

    def __init__(self, view: LintContext, name: str, earliest: date) -> None:
        """`earliest` is the first day on which it could happen."""
        self.view = view
        self.name = name
        self.event = view.scenario.events[name]
        self.first = min(max(earliest, view.scenario.span.first), view.scenario.span.last)
        self.clauses = [
            clause for key, text in conditions_of(self.event) if (name, key) in view.conditions
            for clause in _clauses(view, key, str(text))
        ]  # fmt: skip

    def known(self, op: int, a: int, _b: int) -> Bounds | None:
        """Return the bounds that the trigger implies for a lookup on that day, or None."""
        if op == opcodes.TODAY:
            last = self.first if self.event.at is not None else self.view.scenario.span.last
            return Bounds(self.first.toordinal(), last.toordinal())
        if op == opcodes.YEAR:
            return Bounds(self.first.year, self.first.year if self.event.at is not None else self.view.scenario.span.last.year)
        if op == opcodes.FIRED and self.view.names.events[a] == self.event.after:
            return YES
        return NO if op == opcodes.FIRED and self.event.once and self.view.names.events[a] == self.name else None

    def allows(self, clauses: Iterable[Conjunct], *more: Sequence[Instruction]) -> bool:
        """Return False if no world state can satisfy these clauses and the extra conditions on that day."""
        return is_possible([*(clause.rows for clause in clauses), *more], self.known)

    def at_fault(self, *more: Sequence[Instruction]) -> tuple[Conjunct, ...] | None:
        """Return a minimal set of clauses that is unsatisfiable with the extra conditions, or None if all are satisfiable."""
        if self.allows(self.clauses, *more):
            return None
        core = list(self.clauses)
        for clause in self.clauses:
            others = [one for one in core if one is not clause]
            if not self.allows(others, *more):
                core = others
        return tuple(core)

    def why_never(self, core: tuple[Conjunct, ...]) -> str:
        """Explain why an unsatisfiable set of clauses cannot hold."""
        if len(core) > 1:
            return f"{quoted(core)} exclude each other"
        if not is_possible([clause.rows for clause in core]):
            return f"{quoted(core)} can never hold"
        if self.event.at is not None:
            return f"{quoted(core)} is false on {self.event.at}"
        if self.event.after is not None:
            return f"{quoted(core)} is false once {self.event.after} has happened, on {self.first} at the earliest"
        return f"{quoted(core)} is false until it has happened"


def quoted(clauses: Iterable[Conjunct]) -> str:
    """Quote clauses as the author wrote them."""
    words = [f"`{clause.words}`" for clause in clauses]
    if len(words) > SHOWN:
        words = [*words[:SHOWN], f"{len(words) - SHOWN} more"]
    return " and ".join(words)


def _clauses(view: LintContext, key: str, text: str) -> list[Conjunct]:
    """Split a valid condition at `and`, and compile each clause."""
    lead = len(text) - len(text.lstrip())
    found, waiting = [], [parsed(text)]
    while waiting:
        node = waiting.pop()
        if isinstance(node, ast.BoolOp) and isinstance(node.op, ast.And):
            waiting += reversed(node.values)
            continue
        begin = lead + node.col_offset
        words = text[begin : lead + (node.end_col_offset or 0)]
        found.append(Conjunct(key, text, begin, " ".join(words.split()), view.rows(words)))
    return found
