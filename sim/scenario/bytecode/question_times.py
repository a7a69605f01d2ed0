"""Decide when a question without `at` is read. Wars and troops pass, so the last day seldom tells whether they came."""

import re

from sim.rules.script import opcodes
from sim.scenario.bytecode.bounds import NO, expression_bounds
from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.models.encoder import Instruction, Lookup
from sim.scenario.models.name_index import Names
from sim.scenario.models.objectives import ALWAYS, END, EVER, QuestionEntry
from sim.scenario.models.schema import Scenario

PASSING = frozenset(
    map(opcodes.named, ("at_war", "crisis_open", "crises", "deployed", "troops_sent", "troops_hosted", "troops_abroad"))
)
"""The functions that return to 0 when a crisis is over."""
SAYS_ALWAYS = re.compile(r"\b(never|(stays?|keeps?) out|avoids?)\b", re.IGNORECASE)
HAS_YEAR = re.compile(r"\b\d{4}\b")


def with_question_times(scenario: Scenario, names: Names) -> Scenario:
    """Return the scenario with an `at` for each question about something that passes, where its meaning is plain."""
    times = {name: _plain_time(question, scenario, names) for name, question in scenario.questions.items()}
    timed = {name: scenario.questions[name].model_copy(update={"when": when}) for name, when in times.items() if when}
    return scenario.model_copy(update={"questions": scenario.questions | timed}) if timed else scenario


def rows_of(expression: str, scenario: Scenario, names: Names) -> list[Instruction]:
    """Return the instructions of a condition, or none if it has errors, which the script's compiler reports."""
    rows = compile_condition(expression, lookup := Lookup(scenario, names), ())
    return [] if lookup.missteps else rows


def lacks_time(question: QuestionEntry, scenario: Scenario, names: Names) -> bool:
    """Return whether a question reads something that passes, and has no `at`. An ending is always that of the last day."""
    if question.when is not None or "ending(" in question.expression:
        return False
    return any(row.op in PASSING for row in rows_of(question.expression, scenario, names))


def _plain_time(question: QuestionEntry, scenario: Scenario, names: Names) -> str | None:
    if not lacks_time(question, scenario, names):
        return None
    if question.speaks_of_end(scenario.span.last):
        return END
    title = " ".join(question.title.values())
    in_peace = expression_bounds(rows_of(question.expression, scenario, names), lambda op, *_: NO if op in PASSING else None)
    if HAS_YEAR.search(title):
        return None
    return EVER if in_peace.is_never else ALWAYS if in_peace.is_always and SAYS_ALWAYS.search(title) else None
