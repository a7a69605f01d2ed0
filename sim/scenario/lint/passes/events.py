"""Check event triggers: flags that are never set, events that can never fire, and conditions that are always true."""

import re

from sim.scenario.bytecode.bounds import expression_bounds
from sim.scenario.bytecode.satisfiability import is_possible, negated
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, LIKELY, POSSIBLE
from sim.scenario.lint.reachability import Reachability
from sim.scenario.merging.removals import names_in
from sim.scenario.validation.pydantic_errors import dotted

EXPRESSIONS = (
    "when", "presumes", "if", "times", "condition", "weight", "expression", "score", "share", "mean",
)  # fmt: skip
"""Keys whose texts are expressions."""
_OPERANDS = re.compile(r"\b(?!(?:and|or|not)\b)[a-z_]+\s*\(\s*[A-Za-z][\w-]*(?:\s*,\s*[A-Za-z][\w-]*)*\s*\)")
"""A call whose operands are ids. An event or a state named there may have the same name as a flag."""
PLURAL = {"flag": "flags", "variable": "variables"}
AS_SET = {"flag": "set: {{flag: {name}, to: true}}", "variable": "shift: {{variable: {name}, by: 1}}"}


def unused_own(view: LintContext) -> None:
    """Report flags that are read but never set, and flags and variables that are never read."""
    for sort, section in PLURAL.items():
        for name in getattr(view.scenario, section):
            path = (section, name)
            read, written = view.readings.get((sort, name), []), view.writings.get((sort, name), [])
            if read and not written:
                where = dotted(read[0].path)
                message = f"read by {where}, but no event ever sets it"
                confidence = LIKELY if sort == "flag" else POSSIBLE
                hint = "an effect sets it: " + AS_SET[sort].format(name=name)
                if sort == "flag":
                    view.tell("flag-never-set", path, message, hint, confidence=confidence, about=path, at_key=True)
            elif not read and _is_mentioned(view, name):
                continue  # read without `flag(...)`; that condition's error is already reported
            elif written and not read:
                message = f"set by {dotted(written[0].path[:2])}, but nothing ever reads it"
                hint = f"a condition reads it: {sort}({name})"
                view.tell("flag-never-read", path, message, hint, about=path, at_key=True)
            elif not written:
                view.tell("flag-unused", path, f"nothing sets or reads this {sort}", about=path, at_key=True)


def _is_mentioned(view: LintContext, name: str) -> bool:
    """Return whether the name occurs as a bare word in any expression."""
    word = re.compile(rf"(?<![\w-]){re.escape(name)}(?![\w-])")
    found = (value for _, mapping in view.mappings for key, value in mapping.items() if key in EXPRESSIONS)
    return any(isinstance(text, str) and word.search(_OPERANDS.sub("", text)) for text in found)


def dead_events(view: LintContext) -> None:
    """Report events that can never fire."""
    reach = Reachability.of(view)
    for name, death in reach.dead.items():
        if name in reach.left_out:
            continue
        path = ("events", name, *death.key.split("."))
        message = f"{name} can never happen: {death.reason}"
        view.tell(
            "event-cannot-fire", path, message, death.hint, confidence=CERTAIN, about=("events", name), because=death.because,
            inside=death.inside,
        )  # fmt: skip


def always_true_conditions(view: LintContext) -> None:
    """Report conditions that are always true: such a `when` fires on the first Monday, and such an `if` is redundant."""
    reach = Reachability.of(view)
    for (name, key), rows in view.conditions.items():
        if name in reach.dead or not (
            expression_bounds(rows, reach.known).is_always or not is_possible([negated(rows)], reach.known)
        ):
            continue
        if names_in(view.written.value(("events", name, *key.split(".")))) & reach.left_out:
            continue  # it refers to an inherited event that was dropped
        means = "it holds from the first day" if key == "when" else "it restricts nothing"
        view.tell("condition-always-true", ("events", name, *key.split(".")), f"this is always true: {means}", confidence=CERTAIN)
