"""List the numbers that the rules assume but a scenario cannot set, from the source files and their docstrings."""

import ast
import importlib
from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

from sim.rules.compiler.sources import PACKAGE, rule_sources

TECHNICAL_MODULES = (
    "sim.rules.compiler",
    "sim.rules.vocab.arithmetic",
    "sim.rules.vocab.calendar.",
    "sim.rules.world.rng",
    "sim.rules.script.opcodes",
)
TECHNICAL = frozenset(
    """
    MILLION MONTH DAYS DAYS_IN_YEAR YEAR_DAYS HALF_YEAR QUARTER MONTHLY DECADE SIXTY FULL THOUSANDTHS KM_A_DEGREE RADIANS_A_DEGREE
    HALF THIRD EVEN NORMAL PRESSURE_SIGN

    TOLERANCE ROUNDING TINY NARROWEST LEAST_SPREAD LEAST_FLOW LOW_DIGITS ANY LARGEST UNLIMITED FOR_EVER NO_ROAD LARGEST_LOGIT
    LEAST_CHANCE LEAST_CHANGE LONGEST_FLOW NO_STREAM NO_VOTES

    MOST_ACTS MOST_TERMS MOST_MOTIONS DEAL_ROWS INTEREST_ROWS ROWS OPTIONS ANSWER_ROWS RESERVED_ROWS MARGIN COLUMNS MOTIVES PLACES
    FORMATIONS FIRST LAYOUTS DEPLOYMENTS_KEPT DEALS_KEPT DEALS_READ_DAYS BRIGADES RISING_SCENES PACKED MOST_STEPS

    NOTHING FIRST_CAVEAT SEND SEND_TO_GUARD TERM_BASE REFERENCE_VERSION ASKED_IN NO_FUNCTION NEEDS_REQUEST NEEDS_CONSENT
    NEEDS_MANDATE NEEDS_AS_USUAL ELSEWHERE RULINGS CRISES DEALS NOT_YET BY_KIND BOTH_OFFER FIRST_TASK LAST_TASK RISING_LAYOUT
    LAYOUT_OF NO_OR_YES AFFINITY DEPENDENCE FIRST_DECLARED NO_LINK ALL_CLOSED ALL_MEMBERS CODING PARAMETERS ANSWER_YES ANSWER_NO
    NOTHING_MORE THE_CHAIR GREAT_POWERS REFUSED SURELY SECRETARY TO_BE_DRAWN OF_SEVERAL PLACE KEPT LEFT TURNS SECURITY OUSTED
    RELIEVED REACHED FELL order_preview.DEEPEST GUESTS_LOST SAVED BLANK CONSTANT HALF_DEMOCRACY INCOME GROWTH CONFLICT HEAT
    POPULATION SENDS REFUSES REARGUARD

    WHO_BEGINS HOW_HARD REACTION RELUCTANCE VOICE HAND PURSE GUESSED SIZE RIVALRY CONTAGION REGIME ORIENTATION SANCTION INTENSITY
    SUCCESS ELECTION
    """.split()  # noqa: SIM905  # a list would need quotes on over a hundred names
)
"""Units, tolerances, sizes of tables, codes and steps of the random numbers, which assume nothing. So do the `DRAW_` names."""


class Constant(NamedTuple):
    """One or more numbers that a module defines together.

    Attributes:
        module: The module's name, without `sim.`.
        values: Each number or tuple of numbers, by name.
        reason: Their docstring on one line; "" if they have none.
    """

    module: str
    values: dict[str, float | tuple[float, ...]]
    reason: str

    def assignments(self) -> str:
        """Return the names with their values, as in `CORPS = 50000, DAILY_LOSS = 0.01`."""
        return ", ".join(f"{name} = {_number_text(value)}" for name, value in self.values.items())


def rule_constants() -> list[Constant]:
    """Return the rules' constants in the order of their files. A new one is listed unless it is named in `TECHNICAL`."""
    found = []
    for path in rule_sources():
        module = ".".join(path.relative_to(PACKAGE.parent).with_suffix("").parts)
        if f"{module}.".startswith(TECHNICAL_MODULES):
            continue
        for statement, following in pairwise([*ast.parse(path.read_bytes()).body, None]):
            if names := [name for name in _numbers_defined(statement) if not _is_technical(path.stem, name)]:
                scope, reason = vars(importlib.import_module(module)), _docstring(following)
                found.append(Constant(module.removeprefix("sim."), {name: scope[name] for name in names}, reason))
    return found


def _is_technical(module: str, name: str) -> bool:
    return name in TECHNICAL or f"{module}.{name}" in TECHNICAL or name.startswith("DRAW_")


def _numbers_defined(statement: ast.stmt | None) -> Iterator[str]:
    """Yield the names to which a statement assigns written numbers. Bit masks, enumerations and derived values have none."""
    if not isinstance(statement, ast.Assign | ast.AnnAssign) or statement.value is None:
        return
    parts = [*ast.walk(statement.value)]
    literals = [part.value for part in parts if isinstance(part, ast.Constant)]
    is_table = isinstance(statement.value, ast.Tuple) and any(isinstance(one, float) for one in literals)
    foreign = (
        (ast.Call, ast.Attribute, ast.LShift, ast.Pow) if is_table else (ast.Call, ast.Attribute, ast.LShift, ast.Pow, ast.Name)
    )
    if literals and all(type(one) in (int, float) for one in literals) and not any(isinstance(part, foreign) for part in parts):
        target = statement.targets[0] if isinstance(statement, ast.Assign) else statement.target
        yield from (part.id for part in ast.walk(target) if isinstance(part, ast.Name))


def _docstring(statement: ast.stmt | None) -> str:
    if isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant):
        return " ".join(str(statement.value.value).split())
    return ""


def _number_text(value: float | tuple[float, ...]) -> str:
    return f"({', '.join(map(_number_text, value))})" if isinstance(value, tuple) else f"{value:g}"
