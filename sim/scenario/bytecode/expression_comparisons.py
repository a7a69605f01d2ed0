"""Compile comparisons of numbers, and of statuses, instruments, options and dates with quoted literals."""

import ast
from datetime import date

from sim.rules.script import opcodes
from sim.rules.world.tables.quantities import A_DATE, A_TRUTH
from sim.scenario.bytecode.expression_functions import (
    FUNCTIONS,
    NAMED_VALUES,
    UNORDERED,
)
from sim.scenario.bytecode.expression_parser import DAY
from sim.scenario.bytecode.expression_steps import ExpressionType, InstructionBuilder, with_article
from sim.scenario.errors import did_you_mean, list_briefly, quote
from sim.scenario.models.encoder import Instruction
from sim.scenario.models.rungs import shorten
from sim.scenario.models.suggestions import remedy_for_day

COMPARISONS: dict[type[ast.cmpop], int] = {
    ast.Eq: opcodes.EQUAL,
    ast.NotEq: opcodes.UNEQUAL,
    ast.Lt: opcodes.LESS,
    ast.LtE: opcodes.AT_MOST,
    ast.Gt: opcodes.GREATER,
    ast.GtE: opcodes.AT_LEAST,
}


class Comparisons(InstructionBuilder):
    """The comparison part of the expression compiler."""

    def term(self, node: ast.expr, register: int, depth: int) -> ExpressionType:
        """Emit the instructions that leave a node's value in `register`."""
        raise NotImplementedError

    def comparison(self, node: ast.Compare, register: int, depth: int) -> ExpressionType:
        """Compile a comparison, or a chain such as `0.2 < stability(KGZ) <= 0.5`, which holds if every link does."""
        operands = [node.left, *node.comparators]
        jumps = []
        for index, op in enumerate(node.ops):
            if index > 0:
                jumps.append(len(self.rows))
                self.rows.append(Instruction(opcodes.SKIP_IF_FALSE, c=register))
            self.link(operands[index], COMPARISONS[type(op)], operands[index + 1], register, depth)
        for jump in jumps:
            self.rows[jump] = Instruction(opcodes.SKIP_IF_FALSE, len(self.rows) - jump - 1, 0, register)
        return ExpressionType(A_TRUTH)

    def link(self, left: ast.expr, op: int, right: ast.expr, register: int, depth: int) -> None:
        """Compile one comparison of two values of the same type."""
        if self.is_bare_value(left, right) or self.is_bare_value(right, left):
            return
        first = self.term(left, register, depth + 1)
        begin = len(self.rows)
        second = self.term(right, register + 1, depth + 1)
        if first.literal is not None and second.sort in NAMED_VALUES:
            self.rows.insert(begin, Instruction(opcodes.NUMBER, c=register, x=self.named(left, first, second.sort)))
        elif second.literal is not None and first.sort in NAMED_VALUES:
            self.rows.append(Instruction(opcodes.NUMBER, c=register + 1, x=self.named(right, second, first.sort)))
        elif second.literal is not None and self.is_choice(left):
            self.rows.append(Instruction(opcodes.NUMBER, c=register + 1, x=self.option(left, right, second.literal)))
        elif first.literal is not None and self.is_choice(right):
            self.rows.insert(begin, Instruction(opcodes.NUMBER, c=register, x=self.option(right, left, first.literal)))
        elif first.sort is not None and second.sort is not None:
            self.check_sorts(left, first, second)
        for sort, plural in UNORDERED.items():
            if sort in (first.sort, second.sort) and op not in (opcodes.EQUAL, opcodes.UNEQUAL):
                self.tell("wrong-sort", left, f"{plural} have no order: compare them with == or !=")
        self.rows.append(Instruction(op, c=register))

    def is_bare_value(self, node: ast.expr, other: ast.expr) -> bool:
        """Report a status, instrument or option written without quotes, and return whether there was one."""
        if not isinstance(node, ast.Name) or not isinstance(other, ast.Call):
            return False
        function, word = self.source(other.func), self.source(node)
        sort = FUNCTIONS[function][0][1].gives if function in FUNCTIONS else None
        options = self.lookup.options(self.source(other.args[0])) if self.is_choice(other) else ()
        if word not in (*NAMED_VALUES.get(str(sort), ()), *options):
            return False
        self.tell("condition-syntax", node, f"{quote(word)} is a literal value, not a name", f"write '{word}' in quotes")
        return True

    def is_choice(self, node: ast.expr) -> bool:
        """Return whether a node is `chosen(event)`, whose options are compared by name."""
        return isinstance(node, ast.Call) and self.source(node.func) == "chosen" and len(node.args) == 1

    def option(self, node: ast.expr, at: ast.expr, name: str) -> float:
        """Return the one-based number of an option of the event in a `chosen(event)` node, or 0 after an error."""
        assert isinstance(node, ast.Call)
        event = self.source(node.args[0])
        options = self.lookup.options(event)
        if name in options:
            return 1.0 + options.index(name)
        if not options and getattr(self.lookup.scenario.events.get(event), "when", None) == "false":
            return -1.0  # the placeholder of a removed event, in which no option is ever chosen
        if self.lookup.number("event", event) >= 0:
            hint = did_you_mean(name, options) or (f"one of {', '.join(options)}" if options else None)
            self.tell("unknown-name", at, f"the choice of {event} has no option {quote(name)}", hint)
        return 0.0

    def check_sorts(self, left: ast.expr, first: ExpressionType, second: ExpressionType) -> None:
        """Report an error unless both values are numbers or named values of the same type."""
        if "text" in (first.sort, second.sort):
            other = second.sort if first.sort == "text" else first.sort
            message = (
                f"{with_article(other)} cannot be compared with a text; only status(...), granted(...), chosen(...) and today can"
            )
            said = str(first.literal if first.sort == "text" else second.literal).casefold()
            hint = f"remove the comparison: {('not ' if said in ('false', 'no') else '')}{self.source(left)}"
            self.tell("wrong-sort", left, message, hint if other == A_TRUTH and said in ("true", "yes", "false", "no") else None)
        elif first.sort != second.sort:
            self.tell("wrong-sort", left, f"{with_article(first.sort)} cannot be compared with {with_article(second.sort)}")
        elif first.sort == A_TRUTH:
            self.tell("wrong-sort", left, "a true or false value needs no comparison: write it alone, or with `not` before it")

    def named(self, node: ast.expr, term: ExpressionType, sort: str | None) -> float:
        """Convert a string literal to the number of a status, an instrument or a date."""
        if sort == A_DATE:
            return self.day(node, str(term.literal))
        values = NAMED_VALUES[str(sort)]
        if shorten(term.literal) not in values:
            hint = did_you_mean(term.literal, values) or f"one of {list_briefly(values)}"
            self.tell("unknown-name", node, f"there is no {sort} {quote(term.literal)}", hint)
            return 0.0
        return float(values.index(shorten(term.literal)))

    def day(self, node: ast.expr, text: str) -> float:
        """Convert a date literal to an ordinal, or report an error and return 0."""
        try:
            if DAY.fullmatch(text):
                return float(date.fromisoformat(text).toordinal())
        except ValueError:
            pass
        self.tell("bad-date", node, f"{quote(text)} is not a valid date, such as '2010-06-11'", remedy_for_day(text))
        return 0.0
