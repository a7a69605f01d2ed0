"""Compile the expressions of a scenario's own clauses and risks to office."""

from collections.abc import Callable, Mapping

from sim.rules.script.opcodes import A_NUMBER, A_TRUTH
from sim.scenario.bytecode.bounds import expression_bounds
from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.models.clauses import OTHERS
from sim.scenario.models.encoder import Instruction, Lookup, ScriptError
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.document import KeyPath


def compile_clauses(scenario: Scenario, lookup: Lookup, put: Callable[[list[Instruction]], int]) -> Mapping[KeyPath, int]:
    """Compile the conditions, interests and chances.

    Args:
        scenario: The scenario.
        lookup: Resolves its ids, and collects the errors.
        put: Appends rows to the script and returns the index of the first.

    Returns:
        The first instruction of each expression, by its key path. An interest of `others` is listed under each state.
    """
    first: dict[KeyPath, int] = {}
    never: set[KeyPath] = set()

    def add(path: KeyPath, text: str | None, sort: str) -> None:
        if text is None:
            return
        errors = len(lookup.missteps)
        rows = compile_condition(text, lookup, path, (sort,))
        first[path] = put(rows)
        if len(lookup.missteps) == errors and expression_bounds(rows).is_never:
            never.add(path)

    for name, clause in scenario.clauses.items():
        add(("clauses", name, "if"), clause.condition, A_TRUTH)
        for key, level in clause.levels.items():
            add(("clauses", name, "levels", key, "if"), level.condition, A_TRUTH)
            path, faulty = ("clauses", name, "levels", key, "interests"), set()
            for state in scenario.states:
                written = state if state in level.interests else OTHERS
                if written not in level.interests or written in faulty:  # an error is reported once, not for each state
                    continue
                interest, own = level.interests[written], Lookup(scenario, lookup.names, [], {("state", "me"): state})
                text = interest if isinstance(interest, str) else f"{interest:f}"
                first[*path, state] = put(compile_condition(text, own, (*path, written), (A_NUMBER,)))
                if own.missteps:
                    lookup.missteps += own.missteps
                    faulty.add(written)
        ways = [("clauses", name, "levels", key, "if") for key, level in clause.levels.items() if level.votable]
        if (whole := ("clauses", name, "if")) in never or (ways and never.issuperset(ways)):
            message = "no member can table this clause, because this condition never holds"
            lookup.missteps.append(ScriptError("bad-value", whole if whole in never else ways[0], message, "change or remove it"))
    for name, risk in scenario.office_risks.items():
        add(("office_risks", name, "chance"), risk.chance, A_NUMBER)
    return first
