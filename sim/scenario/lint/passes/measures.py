"""Check that every conditional measure can have a value."""

from datetime import date
from functools import partial

from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.bytecode.satisfiability import is_possible
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.lint.reachability import Reachability, known_between
from sim.scenario.models.encoder import Lookup


def measures_never_taken(view: LintContext) -> None:
    """Report measures whose `if` cannot hold on the day on which it is read."""
    scenario = view.scenario
    for name, measure in scenario.measures.items():
        if measure.given is None or not view.examines("measures", name):
            continue
        path, day = ("measures", name, "if"), measure.when if isinstance(measure.when, date) else scenario.span.last
        rows = compile_condition(measure.given, Lookup(scenario, view.names), path)
        if not is_possible([rows], partial(known_between, view, Reachability.of(view), day, day)):
            message = f"no run can have this measure: its condition cannot be true on {day}"
            hint = f"change the condition or the measure's `at`, or drop an inherited one with `remove: [measures.{name}]`"
            view.tell("measure-never-taken", path, message, hint, confidence=CERTAIN, about=path[:2])
