"""One fact stands in one place: what is written twice is found here, by its shape."""

import ast
from pathlib import Path

import pytest

import sim

PACKAGE = Path(sim.__file__).parent
FILES = sorted(PACKAGE.rglob("*.py"))
MEMBERS = {"MEMBER", "LEAVING", "FROZEN"}
BELONGING = {*MEMBERS, "SUSPENDED"}


def lists_members(node: ast.AST) -> bool:
    """Whether an expression spells out the statuses of a member, which `kinds.IN` and `kinds.BELONGING` list."""
    parts = node.elts if isinstance(node, ast.Tuple) else node.values if isinstance(node, ast.BoolOp) else ()
    if len(parts) not in (len(MEMBERS), len(BELONGING)):  # nearly every node of every source
        return False
    named = {inner.attr for part in parts for inner in ast.walk(part) if isinstance(inner, ast.Attribute)}
    named |= {part.value.upper() for part in parts if isinstance(part, ast.Constant) and isinstance(part.value, str)}
    whole = {len(statuses) for statuses in (MEMBERS, BELONGING) if named >= statuses}
    return len(parts) in whole and not (isinstance(node, ast.BoolOp) and isinstance(node.op, ast.And))


def edits_words(node: ast.AST) -> bool:
    """Whether words are taken out of a finished text and others put in. A template's NAME in capitals waits for that."""
    if not isinstance(node, ast.Call) or not isinstance(node.func, ast.Attribute) or node.func.attr != "replace":
        return False
    old = node.args[0] if node.args else None
    letters = (
        old.value
        if isinstance(old, ast.Constant) and isinstance(old.value, str)
        else "{}"
        if isinstance(old, ast.JoinedStr)
        else ""
    )
    return not letters.isupper() and sum(letter.isalnum() or letter in "{}" for letter in letters) > 1


LENGTHS = ((365.0, 366.0), (30.3, 30.5), (110.9, 111.4))
"""Between which numbers lie `calendar.DAYS_IN_YEAR`, `calendar.DAYS_IN_MONTH` and `theatre.KM_A_DEGREE`."""


def spells_a_length(node: ast.AST) -> bool:
    """Whether something is reckoned with the length of a year, a month or a degree as a number."""
    sides = (node.left, node.right) if isinstance(node, ast.BinOp) else ()
    numbers = [side.value for side in sides if isinstance(side, ast.Constant) and isinstance(side.value, float)]
    return any(low < number < high for number in numbers for low, high in LENGTHS)


FAULTS = (lists_members, edits_words, spells_a_length)


@pytest.fixture(scope="module")
def found():
    """Where each fault is, from one walk through the sources."""
    places = {fault: [] for fault in FAULTS}
    for path in FILES:
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            for fault in FAULTS:
                if fault(node):
                    places[fault].append(f"{path.relative_to(PACKAGE)}:{node.lineno}")
    return places


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.__name__)
@pytest.mark.extended
def test_no_fact_is_written_twice(fault, found):
    assert found[fault] == []


@pytest.mark.parametrize(
    ("fault", "line"),
    [
        (lists_members, "status == kinds.MEMBER or status == kinds.FROZEN or status == kinds.LEAVING"),
        (lists_members, "np.isin(status, (kinds.MEMBER, kinds.LEAVING, kinds.FROZEN))"),
        (lists_members, "seat.status in ('member', 'suspended', 'frozen', 'leaving')"),
        (spells_a_length, "looks * 7 / 365.2425"),
        (spells_a_length, "round(365.25 * years)"),
        (spells_a_length, "days / 30.44"),
        (spells_a_length, "111.2 * hypot(east, north)"),
        (edits_words, "told.replace('help for', 'troops for')"),
        (edits_words, "told.replace(f'{value:.2f})', f'{100 * value:.0f})')"),
    ],
)
def test_the_lint_sees_it(fault, line):
    assert any(fault(node) for node in ast.walk(ast.parse(line)))
