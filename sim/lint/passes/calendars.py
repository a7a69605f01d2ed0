"""Check that the conditions of a calendar's asks and calls can hold when they are read."""

from datetime import date, timedelta
from functools import partial

from sim.lint.context import LintContext
from sim.lint.finding import CERTAIN
from sim.lint.passes.goals import known_between
from sim.lint.reachability import Reachability
from sim.scenario.bytecode.satisfiability import is_possible

DAY = timedelta(days=1)


def occasions_that_never_arise(view: LintContext) -> None:
    """Report an ask whose `when` holds at the beginning of no act, and a call whose `when` cannot hold on its eve."""
    calendar = view.scenario.calendar
    if calendar is None:
        return
    beginnings = [calendar.opens, *(act.summit.day + DAY for act in calendar.acts[:-1])]
    for name, ask in calendar.asks.items():
        if ask.when is not None and not any(_can_hold(view, ask.when, day) for day in beginnings):
            message = "this ask is never shown: its condition cannot be true when an act begins"
            hint = f"acts begin on {', '.join(map(str, beginnings))}"
            view.tell("ask-never-arises", ("calendar", "asks", name, "when"), message, hint, confidence=CERTAIN)
        for index, call in enumerate(ask.calls):
            if call.when is not None and not _can_hold(view, call.when, call.day - DAY):
                message = f"this occasion cannot arise: its condition cannot be true on {call.day - DAY}"
                hint = "give it a later day, or look for parts that contradict each other"
                path = ("calendar", "asks", name, "calls", index, "when")
                view.tell("ask-never-arises", path, message, hint, confidence=CERTAIN)


def _can_hold(view: LintContext, condition: str, day: date) -> bool:
    return is_possible([[*view.rows(condition)]], partial(known_between, view, Reachability.of(view), day, day))
