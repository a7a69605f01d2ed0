"""Extract the daily schedule from the engine's source, so that its description cannot go out of date."""

import ast
import inspect
from typing import Any, NamedTuple

from sim.rules.engine import day

WHEN = {
    "now.daily_readings > 0": "while a question about all days is open",
    "is_due": "when a decision, legal deadline or deployment step is due",
    "is_scripted": "on Mondays, and when a scripted event is due",
    "is_living and (now.history_due <= today or now.history_seed != now.seed)": "with living history, when a risk is due",
    "is_scripted and is_living": "with living history, when a scripted event is due",
    "is_living and now.next_dated > dated": "with living history, after dated events",
    "now.election_due <= today": "with living history, when an elected term ends",
    "is_living and (now.history_heard < now.chronicle_written or now.is_watching == 1)": (
        "with living history, when anything has happened"
    ),
    "is_week": "on Mondays",
    "is_month and has_clauses(world)": "on the first of a month, if the scenario declares clauses",
    "(is_busy or is_month) and has_clauses(world)": "monthly and on busy days, if the scenario declares clauses",
    "(is_busy or is_month) and world.office_risks[0].state >= 0": "monthly and on busy days, if an office is at risk",
    "is_week and setting.resource_counts[0].supplies > 0": "on Mondays, if the scenario has supply lines",
    "is_month": "on the first of a month",
    "is_fought": "when the next turn of a theatre is due",
    "is_week and is_troubled": "on Mondays while a crisis is open",
    "is_moving": "on Mondays while a force is deployed",
    "is_due or is_moving": "when something is due or a force is deployed",
    "is_busy": "after any of the above",
    "is_busy or is_month": "after any of the above, and on the first of a month",
    "is_busy or is_troubled": "after any of the above, and while a crisis is open",
    "has_resources and is_week": "on Mondays, if the scenario has lift, stocks, budgets or garrisons",
    "has_resources and is_month": "on the first of a month, in such a scenario",
    "has_resources and (is_busy or is_month or (is_week and now.heard < now.chronicle_written))": (
        "after any of the above, in such a scenario, except in a week in which nothing happened"
    ),
}
"""A description of each scheduling condition, keyed by its source text."""


class DayStep(NamedTuple):
    """One step of the daily schedule."""

    when: str
    """The description of its condition; "" for every day."""
    what: str
    """The first paragraph of the function's docstring."""
    rule: str
    """The function's qualified name."""


def order_of_the_day() -> list[DayStep]:
    """Return the steps of `sim.rules.engine.day.simulate_day` in order. Raises KeyError for a condition missing from `WHEN`."""
    function = ast.parse(inspect.getsource(inspect.unwrap(day.simulate_day))).body[0]
    assert isinstance(function, ast.FunctionDef)
    steps: list[DayStep] = []
    for node in function.body:
        if isinstance(node, ast.If):
            calls = [called for part in node.body if (called := _called(part)) is not None]
            steps += [_step(WHEN[ast.unparse(node.test)], call) for call in calls]
        elif (call := _called(node)) is not None:
            steps.append(_step("", call))
    return steps


def _called(node: ast.stmt) -> ast.expr | None:
    """Return the function that a statement calls on the world state, or None if it only updates the clock."""
    acts = isinstance(node, ast.Expr) or (isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == "is_busy")
    value = node.value if acts and isinstance(node, ast.Expr | ast.Assign) else None
    found = next((part for part in ast.walk(value) if isinstance(part, ast.Call)), None) if value is not None else None
    if found is None or len(found.args) < 1 or ast.unparse(found.args[0]) != "world":
        return None
    return found.func


def _step(when: str, name: ast.expr) -> DayStep:
    """Describe the call of one compiled function."""
    rule: Any = day
    for part in ast.unparse(name).split("."):
        rule = getattr(rule, part)
    sentence = " ".join((rule.__doc__ or "").strip().split("\n\n")[0].split())
    return DayStep(when, sentence, f"{rule.__module__}.{rule.__name__}")
