"""Rules read without counting: an index says what it points at, long calls name their arguments, weights are parameters."""

import ast

import pytest
from rules.test_rule_sources import rules_of

from sim.rules.compiler.sources import rule_sources

pytestmark = pytest.mark.extended

MOST_POSITIONAL = 5
"""Arguments of a call that stand without their names."""
PLAIN_NUMBERS = {0.0, 0.5, 1.0, 2.0, 100.0}
"""What needs no reason: ends and middles of ranges, halves, doubles, hundredths."""
PLACES = ("ground_places", "theatre_places")
"""Tables of places on the map, which a rule may call a place."""


def unnamed(function: ast.FunctionDef) -> list[str]:
    """Indices that do not say what they point at, and calls in which arguments have to be counted."""
    found = []
    for node in ast.walk(function):
        if isinstance(node, ast.Call) and len(node.args) > MOST_POSITIONAL:
            found.append(f"line {node.lineno}: name the arguments of {ast.unparse(node.func)} beyond the first few")
        if isinstance(node, ast.Name | ast.arg) and (node.id if isinstance(node, ast.Name) else node.arg) == "slot":
            found.append(f"line {node.lineno}: a slot of what? call it motion, crisis, force, question")
        if isinstance(node, ast.Subscript) and isinstance(node.value, ast.Attribute) and node.value.attr not in PLACES:
            index = node.slice.elts[0] if isinstance(node.slice, ast.Tuple) else node.slice
            if (
                isinstance(index, ast.Name)
                and index.id == "place"
                and getattr(node.value.value, "id", "") in ("world", "setting")
            ):
                found.append(f"line {node.lineno}: a place in {node.value.attr}: call it after what lies there")
    return found


def bare_numbers(function: ast.FunctionDef) -> list[str]:
    """Weights that stand in a rule and not among the parameters, with unit, range and reason."""
    numbers = [node for node in ast.walk(function) if isinstance(node, ast.Constant) and isinstance(node.value, float)]
    return [f"line {node.lineno}: {node.value} belongs to the parameters" for node in numbers if node.value not in PLAIN_NUMBERS]


MATHEMATICS = ("arithmetic.py", "rng.py")
"""Series and hashes, whose numbers are no judgement."""


@pytest.mark.parametrize("path", rule_sources(), ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_a_rule_reads_without_counting(path):
    faults = [f"{function.name}: {fault}" for function in rules_of(path) for fault in unnamed(function)]
    if path.name not in MATHEMATICS:
        faults += [f"{function.name}: {fault}" for function in rules_of(path) for fault in bare_numbers(function)]
    assert faults == []


@pytest.mark.parametrize(
    ("line", "fault"),
    [
        ("y = world.crises[slot].kind", unnamed), ("y = world.crises[place].kind", unnamed), ("f(1, 2, 3, 4, 5, 6)", unnamed),
        ("y = 0.35 * x", bare_numbers),
    ],
)  # fmt: skip
def test_the_lint_sees_what_has_to_be_counted_or_guessed(line, fault):
    assert fault(ast.parse(f"@rule\ndef f(world, x):\n    {line}\n").body[0])
