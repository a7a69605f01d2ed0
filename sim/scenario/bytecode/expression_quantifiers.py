"""Compile quantifiers such as `any(members(CSTO), stability(it) < 0.3)` by unrolling them over all candidates."""

import ast
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.rules.script.opcodes import A_NUMBER, A_TRUTH
from sim.scenario.bytecode.expression_functions import QUANTIFIER_SIGNATURES, QUANTIFIERS
from sim.scenario.bytecode.expression_steps import CompilationAborted, ExpressionType, InstructionBuilder
from sim.scenario.errors import quote
from sim.scenario.models.encoder import Instruction

DOMAINS = "write states, organisations, a group, members(organisation) or neighbours(state)"
OVER = {"members": "organisation", "neighbours": "state"}
"""Domain functions, with the type of their argument."""
MAX_ROWS = 20_000
"""Maximum number of instructions of one unrolled quantifier."""


class Domain(NamedTuple):
    """The domain of a quantifier: candidate ids of one type, and the opcode that tests at run time whether each belongs."""

    sort: str
    elements: tuple[str, ...]
    guard: int
    operand: int


class Quantifiers(InstructionBuilder):
    """The quantifier part of the expression compiler."""

    def need(self, sort: str, node: ast.expr, register: int, depth: int) -> None:
        """Compile a node that must have the type `sort`."""
        raise NotImplementedError

    def quantified(self, name: str, node: ast.Call, register: int, depth: int) -> ExpressionType:
        """Compile a quantifier call by unrolling it over its domain."""
        sort = QUANTIFIERS[name]
        domain = self.domain(node.args[0]) if node.args and not node.keywords else None
        needed = (1, 2) if name == "count" else (2,)
        if node.keywords or len(node.args) not in needed:
            return self.tell("wrong-operands", node, f"{name} is written {QUANTIFIER_SIGNATURES[name]}")
        if domain is None:
            return ExpressionType(sort)
        body = node.args[1] if len(node.args) == 2 else None
        told = len(self.lookup.missteps)
        begin = len(self.rows)
        if name in ("any", "all"):
            self.any_or_all(name == "any", domain, body, register, depth)
        elif name in ("count", "sum"):
            self.total(name == "count", domain, body, register, depth)
        elif name == "mean":
            self.total(False, domain, body, register, depth)
            self.total(True, domain, None, register + 1, depth)
            self.rows.append(Instruction(opcodes.DIVIDE, c=register))
        else:
            self.extreme(name == "most", domain, body, register, depth)
        if len(self.rows) - begin > MAX_ROWS:
            self.tell("long-condition", node, f"expanded for {len(domain.elements)}, this has more than {MAX_ROWS} steps")
            raise CompilationAborted
        del self.lookup.missteps[told + 1 :]  # report an error once, not for each element
        return ExpressionType(sort)

    def domain(self, node: ast.expr) -> Domain | None:
        """Parse a domain: all states or organisations, a group, members or neighbours. None on error."""
        text = self.source(node)
        if isinstance(node, ast.Name) and text in ("states", "organisations"):
            present = opcodes.STATE_PRESENT if text == "states" else opcodes.ORGANISATION_PRESENT
            return Domain(text[:-1], self.lookup.known(text[:-1]), present, -1)
        if text in self.lookup.scenario.groups:
            return Domain("state", tuple(self.lookup.scenario.groups[text]), opcodes.STATE_PRESENT, -1)
        if isinstance(node, ast.Call) and len(node.args) == 1 and not node.keywords:
            function, name = self.source(node.func), self.meant(self.source(node.args[0]))
            sort = OVER.get(function)
            if sort is not None:
                place = self.lookup.number(sort, name)
                if place < 0:
                    offset = self.lead + node.args[0].col_offset
                    self.lookup.missteps.append(self.lookup.unknown((sort,), name, self.path, self.text, offset))
                    return None
                if function == "members":
                    return Domain("state", self.lookup.known("state"), opcodes.IS_MEMBER, place)
                return Domain("state", self.lookup.neighbours(name), opcodes.STATE_PRESENT, -1)
        meant = next((f"{word}({text})" for word, sort in OVER.items() if self.lookup.number(sort, text) >= 0), None)
        self.tell("wrong-operands", node, f"cannot iterate over {quote(text)}", f"write {meant}" if meant else DOMAINS)
        return None

    def guard(self, domain: Domain, element: str, register: int) -> None:
        """Emit the instruction that tests whether an element currently belongs to the domain."""
        place = self.lookup.number(domain.sort, element)
        self.rows.append(Instruction(domain.guard, place, max(0, domain.operand), register))

    def inside(self, body: ast.expr | None, sort: str, domain: Domain, element: str, register: int, depth: int) -> None:
        """Compile the body with `it` bound to one element. The enclosing quantifier's element becomes `outer`."""
        outer = [("outer", bound, one) for word, bound, one in self.bound if word == "it"][-1:]
        self.bound += [*outer, ("it", domain.sort, element)]
        if body is None:
            self.rows.append(Instruction(opcodes.NUMBER, c=register, x=1.0))
        else:
            self.need(sort, body, register, depth)
        del self.bound[len(self.bound) - 1 - len(outer) :]

    def any_or_all(self, is_any: bool, domain: Domain, body: ast.expr | None, register: int, depth: int) -> None:
        """Compile `any` or `all` with short-circuit evaluation."""
        assert body is not None
        stop = opcodes.SKIP_IF_TRUE if is_any else opcodes.SKIP_IF_FALSE
        self.deepest = max(self.deepest, register)
        self.rows.append(Instruction(opcodes.NUMBER, c=register, x=0.0 if is_any else 1.0))
        ends = []
        for element in domain.elements:
            ends.append(self.hole())
            self.guard(domain, element, register)
            if not is_any:
                self.rows.append(Instruction(opcodes.NEGATION, c=register))
            skip = self.hole()
            self.inside(body, A_TRUTH, domain, element, register, depth)
            self.fill(skip, opcodes.SKIP_IF_FALSE if is_any else opcodes.SKIP_IF_TRUE, register)
        for end in ends:
            self.fill(end, stop, register)

    def total(self, is_count: bool, domain: Domain, body: ast.expr | None, register: int, depth: int) -> None:
        """Compile a count or a sum over the domain."""
        self.deepest = max(self.deepest, register + 1)
        self.rows.append(Instruction(opcodes.NUMBER, c=register))
        for element in domain.elements:
            self.guard(domain, element, register + 1)
            skip = self.hole()
            self.inside(body, A_TRUTH if is_count else A_NUMBER, domain, element, register + 1, depth)
            self.fill(skip, opcodes.SKIP_IF_FALSE, register + 1)
            self.rows.append(Instruction(opcodes.ADD, c=register))

    def extreme(self, is_most: bool, domain: Domain, body: ast.expr | None, register: int, depth: int) -> None:
        """Compile the maximum or minimum over the domain. An empty domain gives 0."""
        self.total(True, domain, None, register, depth)
        self.rows += [Instruction(opcodes.NUMBER, c=register + 1), Instruction(opcodes.GREATER, c=register)]
        empty = self.hole()
        self.rows.append(Instruction(opcodes.NUMBER, c=register, x=-opcodes.ANY if is_most else opcodes.ANY))
        for element in domain.elements:
            self.guard(domain, element, register + 1)
            skip = self.hole()
            self.inside(body, A_NUMBER, domain, element, register + 1, depth)
            self.rows.append(Instruction(opcodes.GREATER_OF if is_most else opcodes.LESSER_OF, c=register))
            self.fill(skip, opcodes.SKIP_IF_FALSE, register + 1)
        self.fill(empty, opcodes.SKIP_IF_FALSE, register)
