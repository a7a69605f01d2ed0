"""Check for questions and rulers that are valid, but would not mean what their author wrote."""

from collections.abc import Iterator, Sequence
from datetime import date

from sim.rules.script import opcodes
from sim.scenario.bytecode.question_times import lacks_time, rows_of
from sim.scenario.models.effects import Choice, EffectEntry, bodies
from sim.scenario.models.effects.diplomacy import Leader
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.context import ValidationContext

OLDEST = 120
"""Years. Nobody older takes office."""


def check_questions(review: ValidationContext, names: Names) -> None:
    """Report a question whose time is unclear, and one about a main fight that no run has."""
    scenario = review.scenario
    for name, question in scenario.questions.items():
        path: KeyPath = ("questions", name, "expression")
        if lacks_time(question, scenario, names):
            message = "wars, crises and troops pass, and the question does not say when it is to be true"
            hint = "add `at: ever`, `at: always`, `at: end` or `at: DAY`"
            review.warn("unclear-question-time", path, message, hint)
        rows = rows_of(question.expression, scenario, names) if "fight_" in question.expression else ()
        is_override = bool(rows and review.written.origin(path)[1])  # a comparison asks the parent, which lacks the fight
        if any(opcodes.OPCODES[row.op].name.startswith("fight_") for row in rows) and not (is_override or _adds_fight(scenario)):
            message = "a run's main fight is the first that the scenario adds to the record, and it adds none"
            hint = "ask about `outcome(EVENT)`, `lost_land(STATE)`, `soldiers_lost(STATE)` or `place_held(PLACE)`"
            review.warn("no-main-fight", path, message, hint)


def _adds_fight(scenario: Scenario) -> bool:
    recorded = {*((scenario.reference and scenario.reference.script) or ())}
    return any(
        event.crisis is not None or any(body.key in ("crisis", "war") for body in bodies(event.do))
        for name, event in scenario.events.items()
        if name not in recorded
    )


def check_births(review: ValidationContext) -> None:
    """Report a ruler who would take office before being born, or at an age that nobody reaches."""
    first, last = review.scenario.span.first, review.scenario.span.last
    for name, state in review.scenario.states.items():
        day = max(first, state.appears or first)
        _check_birth(review, ("states", name, "government"), state.government.born, day, day)
    for name, event in review.scenario.events.items():
        for path, leader in _leaders(event.do, ("events", name, "do")):
            _check_birth(review, path, leader.born, event.at or first, event.at or last)


def _leaders(effects: Sequence[EffectEntry], path: KeyPath) -> Iterator[tuple[KeyPath, Leader]]:
    for index, effect in enumerate(effects):
        if type(body := effect.body()) is Leader:
            yield (*path, index, "leader"), body
        elif type(body) is Choice:
            for name, option in body.options.items():
                yield from _leaders(option.do, (*path, index, "choice", "options", name, "do"))


def _check_birth(review: ValidationContext, path: KeyPath, born: int | None, earliest: date, latest: date) -> None:
    if born is None or earliest.year - OLDEST <= born <= latest.year:
        return
    is_late = born > latest.year
    when = f"would not yet be born in {latest.year}" if is_late else f"would be {earliest.year - born} in {earliest.year}"
    is_age = not is_late and born <= OLDEST
    hint = f"`born` is a year: for the age {born}, write {earliest.year - born}" if is_age else "write the year of birth"
    review.warn("impossible-birth", (*path, "born"), f"a ruler born in {born} {when}", hint)
