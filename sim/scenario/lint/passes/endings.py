"""Check that every named ending can be the ending of some run."""

from functools import partial

from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.bytecode.satisfiability import is_possible, negated
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.lint.reachability import Reachability, known_between
from sim.scenario.models.encoder import Instruction, Lookup


def endings_that_never_hold(view: LintContext) -> None:
    """Report endings whose condition cannot hold on the last day, or holds only when an earlier ending's does."""
    if not view.examines("endings"):
        return
    scenario = view.scenario
    known = partial(known_between, view, Reachability.of(view), scenario.span.last, scenario.span.last)
    earlier: dict[str, list[Instruction]] = {}
    for name, ending in scenario.endings.items():
        rows = compile_condition(ending.condition or "true", Lookup(scenario, view.names), ("endings", name))
        if not is_possible([rows], known):
            cause = f"its condition cannot be true on {scenario.span.last}"
            hint = "look for parts that contradict each other, or for events that cannot happen"
        elif not is_possible([rows, *earlier.values()], known):
            rival = next((other for other, unless in earlier.items() if not is_possible([rows, unless], known)), None)
            cause = f"{f'the earlier ending {rival}' if rival else 'one of the earlier endings'} always matches first"
            hint = "move it up, or narrow the earlier condition; `replace: [endings]` drops inherited endings"
        else:
            earlier[name] = negated(rows)
            if ending.condition is None:
                _report_early_default(view, name)
                return
            continue
        message = f"this ending can never be reached: {cause}"
        path = ("endings", name)
        view.tell("ending-never-holds", path, message, hint, confidence=CERTAIN, about=path, at_key=True)


def _report_early_default(view: LintContext, name: str) -> None:
    """Report the endings after one without a condition, once and at that one, which may be the only one in a mod's file."""
    names = [*view.scenario.endings]
    if later := names[names.index(name) + 1 :]:
        message = f"this ending has no condition and always matches, so {', '.join(later)} can never be reached"
        hint = "give it an `if`, or move it to the end; `replace: [endings]` drops inherited endings"
        view.tell("ending-never-holds", ("endings", name), message, hint, confidence=CERTAIN, at_key=True)
