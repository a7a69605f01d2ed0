"""Compile the functions of a game's history (`sim.scenario.models.card_logic.card_conditions`).

The world state does not hold that history. Each call becomes a placeholder row, which the game replaces by today's value before
it evaluates the condition.
"""

import ast

from sim.rules.script.opcodes import A_NUMBER, A_TRUTH, OPCODES
from sim.scenario.bytecode.expression_parser import NAME
from sim.scenario.bytecode.expression_steps import ExpressionType, InstructionBuilder
from sim.scenario.errors import did_you_mean, quote
from sim.scenario.models.card_logic.card_conditions import HISTORY_FUNCTIONS
from sim.scenario.models.encoder import Instruction

HISTORY = len(OPCODES)
"""The opcode of a placeholder. Its operand `a` is an index into `Lookup.history_calls`."""


def compile_history_call(builder: InstructionBuilder, name: str, node: ast.Call, register: int) -> ExpressionType:
    """Emit the placeholder for a call of the function `name`, or record its errors, and return its type."""
    function, lookup = HISTORY_FUNCTIONS[name], builder.lookup
    calls = lookup.history_calls
    if calls is None:
        message = f"{name} reads the history of a player's game, which events, effects and triggers cannot"
        return builder.tell("unknown-function", node, message, "use it in the `if` of a card, an answer or a variant")
    given = [builder.meant(builder.source(argument)) for argument in node.args]
    if node.keywords or len(given) != len(function.takes) or not all(map(NAME.fullmatch, given)):
        return builder.tell("wrong-operands", node, f"{name} is written {name}({', '.join(function.takes)}), without quotes")
    for sort, id, argument in zip(function.takes, given, node.args, strict=True):
        if sort == "place" and lookup.number(sort, id) < 0:
            hint = did_you_mean(id, lookup.known(sort)) or "name a town, or one of the `places` of a crisis"
            builder.tell("unknown-place", argument, f"no crisis is fought over a place {quote(id)}", hint)
        elif name != "answered" and lookup.number(sort, id) < 0:  # `compile_cards.answers_unknown` knows the cards
            lookup.missteps.append(lookup.unknown((sort,), id, builder.path, builder.text, builder.lead + argument.col_offset))
    call = (name, *(lookup.aliases.get((sort, id), id) for sort, id in zip(function.takes, given, strict=True)))
    if call not in calls:
        calls.append(call)
    builder.rows.append(Instruction(HISTORY, calls.index(call), c=register))
    return ExpressionType(A_NUMBER if function.is_number else A_TRUTH)
