"""Compile conditions, a small typed language over states, pairs, organisations, events, flags and variables.

    member(KGZ, CSTO) and stability(KGZ) < 0.4 and not fired(osh-2010)

The text is parsed by Python's parser but never evaluated by Python; the only output is instructions of
`sim.rules.script.opcodes`. All errors in a text are reported together, each with its column.
"""

import ast
import math

from sim.rules.script import opcodes
from sim.rules.script.opcodes import OPCODES, REGISTERS, Operation
from sim.rules.vocab.cards import ME
from sim.rules.world.tables.quantities import A_NUMBER, A_TRUTH, FLAG, VARIABLE
from sim.scenario.bytecode.expression_comparisons import COMPARISONS, Comparisons
from sim.scenario.bytecode.expression_functions import (
    FUNCTIONS,
    OF_TWO,
    QUANTIFIER_SIGNATURES,
    QUANTIFIERS,
    WORDS,
    conversion,
    signature,
)
from sim.scenario.bytecode.expression_history import compile_history_call
from sim.scenario.bytecode.expression_parser import NAME, NUMBER, TEXT, TOO_DEEP, ExpressionSyntaxError, parsed
from sim.scenario.bytecode.expression_quantifiers import Quantifiers
from sim.scenario.bytecode.expression_steps import CompilationAborted, ExpressionType, type_name, with_article
from sim.scenario.errors import did_you_mean, nearest, quote
from sim.scenario.models.card_logic.card_conditions import HISTORY_FUNCTIONS
from sim.scenario.models.encoder import ENDING, FACT, Instruction, Lookup
from sim.scenario.reader.document import KeyPath
from sim.scenario.unmodelled import remedy_for_nuclear

MAX_DEPTH = 100
"""Maximum nesting depth."""
MAX_FAULTS = 20
"""Maximum number of errors reported per condition."""

ARITHMETIC: dict[type[ast.operator], int] = {
    ast.Add: opcodes.ADD,
    ast.Sub: opcodes.SUBTRACT,
    ast.Mult: opcodes.MULTIPLY,
    ast.Div: opcodes.DIVIDE,
}
SAID_OTHERWISE = {
    "date": "write today",
    "now": "write today",
    "day": "write today",
    "random": "for a random chance, use a `hazard` in a separate event",
    "chance": "for a random chance, use a `hazard` in a separate event",
    "half": "write 0.5",
    "happened": "write fired(EVENT)",
    "war": "write at_war(STATE, STATE)",
    "owner": "write owns(STATE, PIECE)",
    "controls": "write holds(STATE, PIECE)",
    "is_member": "write member(STATE, ORGANISATION)",
    "character": "a condition reads a character by hardness(STATE), turn(STATE) or loyalty(STATE)",
    "option": "write chosen(EVENT) == 'OPTION'",
}
"""Names that authors commonly try in conditions, with the suggestion for each."""


def compile_condition(text: str, lookup: Lookup, path: KeyPath, wanted: tuple[str, ...] = (A_TRUTH,)) -> list[Instruction]:
    """Compile a condition to instructions ending in `end`. `wanted` lists the result types allowed.

    Errors are appended to `lookup.missteps`, in which case the returned rows must not be used.
    """
    compiler = _Compiler(text, lookup, path)
    told = len(lookup.missteps)
    try:
        tree = parsed(text)
        term = compiler.term(tree, 0, 0)
        if term.sort not in (None, *wanted):
            hint = f"compare it, as in `{text.strip()} > 0.5`" if wanted == (A_TRUTH,) and term.sort == A_NUMBER else None
            needed = " or ".join(map(type_name, wanted))
            compiler.tell("wrong-sort", tree, f"a {needed} is needed here, and this is {with_article(term.sort)}", hint)
    except ExpressionSyntaxError as found:
        compiler.tell(found.key, found.offset, found.message, found.suggestion)
    except CompilationAborted:
        pass
    del lookup.missteps[told + MAX_FAULTS :]
    return [*compiler.rows, Instruction(opcodes.END, a=compiler.deepest)]


def conjunction(first: list[Instruction], second: list[Instruction]) -> list[Instruction]:
    """Return the instructions of `first and second`, for two compiled conditions."""
    end = Instruction(opcodes.END, a=max(first[-1].a, second[-1].a))
    return [*first[:-1], Instruction(opcodes.SKIP_IF_FALSE, a=len(second) - 1), *second[:-1], end]


def is_condition(text: str, lookup: Lookup) -> bool:
    """Return whether a valid expression is Boolean rather than numeric. `lookup` is left unchanged."""
    quiet = Lookup(lookup.scenario, lookup.names, aliases=lookup.aliases)
    compile_condition(text, quiet, ())
    return not quiet.missteps


class _Compiler(Quantifiers, Comparisons):
    """Compiles one expression to instruction rows."""

    def term(self, node: ast.expr, register: int, depth: int) -> ExpressionType:
        """Emit the instructions that leave a node's value in `register`."""
        if register >= REGISTERS - 1 or depth > MAX_DEPTH:
            self.tell("deep-condition", node, TOO_DEEP)
            raise CompilationAborted
        self.deepest = max(self.deepest, register)
        if isinstance(node, ast.Constant):
            return self.constant(node, register)
        if isinstance(node, ast.Name):
            return self.word(node, register)
        if isinstance(node, ast.Call):
            return self.call(node, register, depth)
        if isinstance(node, ast.BoolOp):
            return self.logic(node, register, depth)
        if isinstance(node, ast.UnaryOp):
            return self.prefix(node, register, depth)
        if isinstance(node, ast.IfExp):
            return self.conditional(node, register, depth)
        if isinstance(node, ast.BinOp) and type(node.op) in ARITHMETIC:
            self.need(A_NUMBER, node.left, register, depth)
            self.need(A_NUMBER, node.right, register + 1, depth)
            self.rows.append(Instruction(ARITHMETIC[type(node.op)], c=register))
            return ExpressionType(A_NUMBER)
        if isinstance(node, ast.Compare) and all(type(op) in COMPARISONS for op in node.ops):
            return self.comparison(node, register, depth)
        hint = None
        if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name) and node.attr in FUNCTIONS:
            hint = f"write {node.attr}({self.source(node.value)})"
        return self.tell("condition-syntax", node, f"{quote(self.source(node))} is not allowed in a condition", hint)

    def need(self, sort: str, node: ast.expr, register: int, depth: int) -> None:
        """Compile a node that must have the type `sort`."""
        found = self.term(node, register, depth + 1)
        if found.sort not in (None, sort):
            message = f"{quote(self.source(node))} is {with_article(found.sort)}, and {with_article(sort)} is needed here"
            self.tell("wrong-sort", node, message, conversion(found.sort, sort, self.source(node)))

    def constant(self, node: ast.Constant, register: int) -> ExpressionType:
        """Compile a number, a string or a Boolean literal."""
        source = self.source(node)
        if isinstance(node.value, bool):
            self.rows.append(Instruction(opcodes.NUMBER, c=register, x=float(node.value)))
            return ExpressionType(A_TRUTH)
        if isinstance(node.value, str):
            match = TEXT.fullmatch(source)
            if match is None:
                return self.tell("condition-syntax", node, f"{source} is not a plain quoted string")
            return ExpressionType("text", match.group(1) if match.group(1) is not None else match.group(2))
        if not NUMBER.fullmatch(source) or not math.isfinite(float(source)):
            return self.tell("condition-syntax", node, f"{quote(source)} is not a plain number, such as 0.5")
        self.rows.append(Instruction(opcodes.NUMBER, c=register, x=float(source)))
        return ExpressionType(A_NUMBER)

    def word(self, node: ast.Name, register: int) -> ExpressionType:
        """Compile a bare name such as `year`, `true` or `false`, or report an unknown one."""
        name = self.source(node)
        if name in ("true", "false"):
            self.rows.append(Instruction(opcodes.NUMBER, c=register, x=float(name == "true")))
            return ExpressionType(A_TRUTH)
        if name in WORDS:
            self.rows.append(Instruction(WORDS[name], c=register))
            return ExpressionType(OPCODES[WORDS[name]].gives)
        for sort in (FLAG, VARIABLE):
            if self.lookup.number(sort, name) >= 0:
                return self.tell("condition-syntax", node, f"{name} is a {sort}", f"write {sort}({name})")
        if name in FUNCTIONS:
            takes = FUNCTIONS[name][0][1].takes
            of_it = self.bound and len(takes) == 1 and takes[0] == self.bound[-1][1]
            hint = f"write {name}(it)" if of_it else f"write {signature(name)}"
            return self.tell("condition-syntax", node, f"{name} is a function", hint)
        if name in QUANTIFIER_SIGNATURES:
            return self.tell("condition-syntax", node, f"{name} is a function", f"write {QUANTIFIER_SIGNATURES[name]}")
        said = SAID_OTHERWISE.get(name.casefold()) or remedy_for_nuclear(name)
        meant = said or did_you_mean(name, (*WORDS, *FUNCTIONS, "true", "false"))
        return self.tell("unknown-word", node, f"{quote(name)} is not defined here", meant)

    def call(self, node: ast.Call, register: int, depth: int) -> ExpressionType:
        """Compile a function call."""
        name = self.source(node.func)
        if name in QUANTIFIERS:
            return self.quantified(name, node, register, depth)
        if name == ENDING:
            return self.ending(node, register)
        if name == FACT:
            return self.fact(node, register)
        if name in HISTORY_FUNCTIONS:
            return compile_history_call(self, name, node, register)
        if name in OF_TWO:
            return self.of_two(name, node, register, depth)
        if name not in FUNCTIONS:
            if name in WORDS:
                return self.tell("condition-syntax", node, f"{name} is written without brackets")
            said = SAID_OTHERWISE.get(name.casefold()) or remedy_for_nuclear(name)
            of_cards = () if self.lookup.history_calls is None else HISTORY_FUNCTIONS
            hint = said or did_you_mean(name, (*FUNCTIONS, *QUANTIFIERS, *OF_TWO, *of_cards, ENDING, FACT))
            return self.tell("unknown-function", node, f"there is no function {quote(name)}", hint)
        ways = tuple(way for way in FUNCTIONS[name] if len(way[1].takes) == len(node.args))
        if node.keywords or not ways:
            return self.tell("wrong-operands", node, f"{name} is written {signature(name)}", self.meant_function(name, node))
        given = [self.meant(self.source(argument)) for argument in node.args]
        for number, way in ways:
            places = self.places(way, given)
            if min(places) >= 0:
                self.rows.append(Instruction(number, places[0], places[1] if len(places) > 1 else 0, register))
                return ExpressionType(way.gives)
        if min(self.places(ways[0][1], given[::-1])) >= 0:
            hint = f"write {name}({', '.join(given[::-1])})"
            self.tell("wrong-operands", node, f"the arguments of {name} are in the wrong order", hint)
        else:
            self.report_unknown_ids(node, ways, given)
        return ExpressionType(ways[0][1].gives)

    def ending(self, node: ast.Call, register: int) -> ExpressionType:
        """Compile `ending(ID)` as: no earlier ending holds, and this one does."""
        if node.keywords or len(node.args) != 1:
            return self.tell("wrong-operands", node, "ending is written ending(ending)")
        if self.path[:1] == ("facts",):
            return self.tell("condition-syntax", node, "a fact cannot refer to an ending", "write out its condition")
        if self.path[:1] == ("endings",):
            return self.tell(
                "condition-syntax", node, "an ending cannot refer to an ending", "the first match applies: reorder them"
            )
        name, endings = self.source(node.args[0]), self.lookup.scenario.endings
        if name not in endings:
            self.lookup.missteps.append(
                self.lookup.unknown((ENDING,), name, self.path, self.text, self.lead + node.args[0].col_offset)
            )
            return ExpressionType(A_TRUTH)
        conditions = [f"({entry.condition or 'true'})" for entry in endings.values()][: [*endings].index(name) + 1]
        text = " and ".join([*(f"not {earlier}" for earlier in conditions[:-1]), conditions[-1]])
        # Errors in the conditions are reported where the endings themselves are compiled.
        return self.inline(
            compile_condition(text, Lookup(self.lookup.scenario, self.lookup.names), ("endings", name)), node, register
        )

    def fact(self, node: ast.Call, register: int) -> ExpressionType:
        """Compile `fact(ID)` as the condition of that fact."""
        if node.keywords or len(node.args) != 1:
            return self.tell("wrong-operands", node, "fact is written fact(fact)")
        if self.path[:1] == ("facts",):
            return self.tell("condition-syntax", node, "a fact cannot refer to a fact", "write out its condition")
        name, scenario = self.source(node.args[0]), self.lookup.scenario
        if name not in scenario.facts:
            offset = self.lead + node.args[0].col_offset
            self.lookup.missteps.append(self.lookup.unknown((FACT,), name, self.path, self.text, offset))
            return ExpressionType(A_TRUTH)
        # Other errors in the condition are reported once, where the fact itself is compiled.
        inner = Lookup(scenario, self.lookup.names, aliases=self.lookup.aliases)
        rows = compile_condition(scenario.facts[name].condition or "true", inner, ("facts", name))
        if any(misstep.message.endswith(quote(ME)) for misstep in inner.missteps):
            message = f"the fact {name} is about `me`, and no government is asked here"
            return self.tell("unknown-state", node, message, "use it on a card or a choice, or name the state in a condition")
        return self.inline(rows, node, register)

    def inline(self, condition: list[Instruction], node: ast.Call, register: int) -> ExpressionType:
        """Append a condition that was compiled by itself, so that its result is in `register`."""
        *rows, end = condition
        self.deepest = max(self.deepest, register + end.a)
        if self.deepest >= REGISTERS - 1:
            self.tell("deep-condition", node, TOO_DEEP)
            raise CompilationAborted
        self.rows += [row._replace(c=row.c + register) for row in rows]
        return ExpressionType(A_TRUTH)

    def meant_function(self, name: str, node: ast.Call) -> str | None:
        """Suggest a similarly named function that accepts the given arguments."""
        given = [self.meant(self.source(argument)) for argument in node.args]
        fits = [
            other
            for other, ways in FUNCTIONS.items()
            for _, way in ways
            if other != name and len(way.takes) == len(given) > 0 and min(self.places(way, given)) >= 0
        ]
        near = nearest(name, [other for other in fits if other[:2] == name[:2] or not self.completed(name, given)], 1)
        return f"did you mean {near[0]}({', '.join(given)})?" if near else self.completed(name, given)

    def completed(self, name: str, given: list[str]) -> str | None:
        """Suggest a two-argument call when the second argument is missing or joined to the first by a hyphen."""
        for _, way in FUNCTIONS[name]:
            parts = given[0].replace(" ", "").split("-") if len(given) == 1 else []
            if len(way.takes) == 2 and len(parts) == 2 and min(self.places(way, parts)) >= 0:
                return f"write {name}({parts[0]}, {parts[1]})"
            if way.takes[1:] == ("organisation",) and len(parts) == 1 and self.lookup.number(way.takes[0], parts[0]) >= 0:
                return f"write {name}({parts[0]}, {self.lookup.scenario.focus})"
        return None

    def of_two(self, name: str, node: ast.Call, register: int, depth: int) -> ExpressionType:
        """Compile `max` or `min` of two numbers."""
        if node.keywords or len(node.args) != 2:
            return self.tell("wrong-operands", node, f"{name} is written {name}(number, number)")
        self.need(A_NUMBER, node.args[0], register, depth)
        self.need(A_NUMBER, node.args[1], register + 1, depth)
        self.rows.append(Instruction(OF_TWO[name], c=register))
        return ExpressionType(A_NUMBER)

    def places(self, way: Operation, given: list[str]) -> list[int]:
        """Return the indices of a function's arguments, with -1 for any that is not an id of the required type."""
        return [self.lookup.number(sort, name) for sort, name in zip(way.takes, given, strict=True)]

    def report_unknown_ids(self, node: ast.Call, ways: tuple[tuple[int, Operation], ...], given: list[str]) -> None:
        """Report every argument that is not an id of the required type."""
        for index, (argument, name) in enumerate(zip(node.args, given, strict=True)):
            sorts = tuple(dict.fromkeys(way.takes[index] for _, way in ways))
            if not NAME.fullmatch(name):
                needed = " or ".join(map(with_article, sorts))
                bare = name.strip("'\"")
                known = any(self.lookup.number(sort, bare) >= 0 for sort in sorts)
                hint = f"write {bare} without quotes" if known else None
                self.tell("wrong-operands", argument, f"the name of {needed} is needed, not {quote(name)}", hint)
            elif all(self.lookup.number(sort, name) < 0 for sort in sorts):
                offset = self.lead + argument.col_offset
                self.lookup.missteps.append(self.lookup.unknown(sorts, name, self.path, self.text, offset))

    def logic(self, node: ast.BoolOp, register: int, depth: int) -> ExpressionType:
        """Compile `and` or `or` with short-circuit evaluation."""
        skip = opcodes.SKIP_IF_FALSE if isinstance(node.op, ast.And) else opcodes.SKIP_IF_TRUE
        jumps = []
        for index, operand in enumerate(node.values):
            if index > 0:
                jumps.append(len(self.rows))
                self.rows.append(Instruction(skip, c=register))
            self.need(A_TRUTH, operand, register, depth)
        for jump in jumps:
            self.rows[jump] = Instruction(skip, len(self.rows) - jump - 1, 0, register)
        return ExpressionType(A_TRUTH)

    def conditional(self, node: ast.IfExp, register: int, depth: int) -> ExpressionType:
        """Compile `A if CONDITION else B`, for two numbers or two conditions."""
        sort = self.term(node.orelse, register, depth + 1).sort
        if sort is None:
            return ExpressionType(None)
        if sort not in (A_NUMBER, A_TRUTH):
            return self.tell(
                "wrong-sort", node.orelse, f"`if` chooses between numbers or conditions, and this is {with_article(sort)}"
            )
        self.need(A_TRUTH, node.test, register + 1, depth)
        jump = self.hole()
        self.need(sort, node.body, register, depth)
        self.fill(jump, opcodes.SKIP_IF_FALSE, register + 1)
        if sort == A_NUMBER:  # a last row that is a number would be taken for the whole value, as in `watches.levels_of`
            self.rows += [Instruction(opcodes.NUMBER, c=register + 1), Instruction(opcodes.ADD, c=register)]
        return ExpressionType(sort)

    def prefix(self, node: ast.UnaryOp, register: int, depth: int) -> ExpressionType:
        """Compile `not`, or a unary sign."""
        if isinstance(node.op, ast.Invert):
            return self.tell("condition-syntax", node, '"~" is not allowed in a condition')
        sort = A_TRUTH if isinstance(node.op, ast.Not) else A_NUMBER
        self.need(sort, node.operand, register, depth)
        if not isinstance(node.op, ast.UAdd):
            self.rows.append(Instruction(opcodes.NEGATION if sort == A_TRUTH else opcodes.NEGATE, c=register))
        return ExpressionType(sort)
