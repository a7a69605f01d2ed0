"""The types of value that many scenario keys share, as JSON Schemas with what an editor needs to complete them."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from sim.authoring.shared_definitions import Schema
from sim.rules.script.opcodes import A_NUMBER, A_TRUTH, OPCODES
from sim.rules.vocab.hooks import HOOKS
from sim.scenario.bytecode.expression_functions import FUNCTIONS, QUANTIFIERS, WORDS, signature
from sim.scenario.bytecode.expression_steps import type_name
from sim.scenario.models.card_logic.card_conditions import HISTORY_FUNCTIONS
from sim.scenario.models.charters import DOUBLE_MAJORITY
from sim.scenario.reader.discovery import shipped

VOTING_RULES = {
    "consensus": "somebody votes yes and nobody no; abstentions do not block",
    "silence": "there is consensus, by default without a quorum",
    "unanimity": "every member votes yes",
    "majority": "more members vote yes than no",
    "leader": "the leading power votes yes",
    "2/3": "at least this share of the ayes and noes is yes; any fraction will do",
    "majority and 2/3 of population": "a majority votes yes, and has this share of the population, `gdp`, `army` or `weight`",
}
"""When each rule adopts a motion."""
QUANTIFIER_MEANINGS = {
    "any": ("condition", "whether the condition holds for at least one item"),
    "all": ("condition", "whether the condition holds for every item"),
    "count": ("condition", "for how many items the condition holds; without one, how many there are"),
    "sum": ("number", "the sum over the items"),
    "mean": ("number", "the mean over the items"),
    "most": ("number", "the highest value among the items"),
    "least": ("number", "the lowest value among the items"),
}
"""The second argument and the meaning of each quantifier."""
FRACTION = {"type": "string", "pattern": "^[0-9]+/[0-9]+$"}
DOUBLE = {"type": "string", "pattern": f"^{DOUBLE_MAJORITY.pattern}$"}


class Function(NamedTuple):
    """A function or bare name of the expression language."""

    name: str
    arguments: tuple[str, ...]
    result: str
    meaning: str

    @property
    def syntax(self) -> str:
        """How it is written, with all its overloads."""
        if self.name in FUNCTIONS:
            return signature(self.name)
        return f"{self.name}({', '.join(self.arguments)})" if self.arguments else self.name


def list_functions() -> Iterator[Function]:
    """Yield everything that an expression can call or read."""
    number, truth = type_name(A_NUMBER), type_name(A_TRUTH)
    for name, overloads in FUNCTIONS.items():
        first = overloads[0][1]
        meaning = "; ".join(dict.fromkeys(operation.meaning for _, operation in overloads))
        yield Function(name, tuple(first.takes), type_name(first.gives), meaning)
    for name, opcode in WORDS.items():
        yield Function(name, (), type_name(OPCODES[opcode].gives), OPCODES[opcode].meaning)
    yield Function("fact", ("fact",), truth, "the condition of one of the scenario's `facts`")
    yield Function("ending", ("ending",), truth, "whether this is the first of the scenario's `endings` that applies")
    yield Function("max", (number, number), number, "the greater of the two")
    yield Function("min", (number, number), number, "the lesser of the two")
    for name, result in QUANTIFIERS.items():
        argument, meaning = QUANTIFIER_MEANINGS[name]
        yield Function(name, ("items", argument), type_name(result), meaning)
    for name, one in HISTORY_FUNCTIONS.items():
        yield Function(name, one.takes, number if one.is_number else truth, f"only in a card's guards: {one.meaning}")


def completed_types() -> dict[str, Schema]:
    """Return the types whose values an editor offers. `defaultSnippets` and `enumDescriptions` are the editors' keywords."""
    return {
        "Expression": {"type": "string", "defaultSnippets": [_snippet(function) for function in list_functions()]},
        "HookName": _enumeration({hook.name: hook.meaning for hook in HOOKS}),
        "VotingRule": {"anyOf": [_enumeration({rule: VOTING_RULES[rule] for rule in VOTING_RULES}), FRACTION, DOUBLE]},
        "ScenarioName": {"anyOf": [{"enum": list(shipped())}, {"type": "string"}]},
    }


def _enumeration(meanings: Mapping[str, str]) -> Schema:
    return {"type": "string", "enum": list(meanings), "enumDescriptions": list(meanings.values())}


def _snippet(function: Function) -> Schema:
    """Return the completion of a function, with a tab stop at each argument."""
    stops = ", ".join(f"${{{number}:{argument}}}" for number, argument in enumerate(function.arguments, 1))
    return {"label": function.name, "description": function.meaning, "body": function.name + (f"({stops})" if stops else "")}
