"""Check that every goal can be achieved within its time."""

from datetime import date
from functools import partial

from sim.rules.vocab.goals import BY_THE_DAY
from sim.scenario.bytecode.compile_goals import compile_goal
from sim.scenario.bytecode.satisfiability import is_possible
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, LIKELY
from sim.scenario.lint.reachability import Reachability, known_between
from sim.scenario.models.encoder import Lookup
from sim.scenario.models.goals import GoalSource, written_goals
from sim.scenario.models.schema import Scenario


def goals_that_never_hold(view: LintContext) -> None:
    """Report goals that are due outside their game, and conditions that no world satisfies when they are judged."""
    reach, scenario = Reachability.of(view), view.scenario
    for source in written_goals(scenario):
        entry, lookup = source.entry, Lookup(scenario, view.names)
        first = scenario.bookmarks[source.bookmark].day if source.bookmark else scenario.span.first
        if source.bookmark and entry.deadline is not None and entry.deadline < first:
            message = f"this goal is due on {entry.deadline}, before its bookmark begins on {first}"
            view.tell("goal-never-holds", source.path, message, "give it a later date", confidence=CERTAIN, at_key=True)
            continue
        if entry.deadline is not None and entry.deadline > (end := end_of_game(scenario, source))[0]:
            fate = "is judged on that day instead" if source.bookmark else "is left out"
            message = f"this goal is due on {entry.deadline}, but its game ends on {end[0]}, so it {fate}"
            hint = f"give it an earlier date, or write a later `{end[1]}`"
            view.tell("goal-after-game", source.path, message, hint, confidence=LIKELY, at_key=True)
        rows = compile_goal(source, lookup)
        if lookup.missteps or entry.score is not None:
            continue
        last = entry.deadline or scenario.span.last
        earliest = first if entry.way == BY_THE_DAY or entry.deadline is None else last
        if not is_possible([rows], partial(known_between, view, reach, earliest, last)):
            is_late = is_possible([rows], reach.known)
            cause = f"it cannot be true {'by' if earliest < last else 'on'} {last}" if is_late else "its condition is never true"
            hint = "give it a later date, or ask for something else" if is_late else "look for parts that contradict each other"
            path = (*source.path, entry.key)
            view.tell("goal-never-holds", path, f"this goal can never be won: {cause}", hint, confidence=CERTAIN)


def end_of_game(scenario: Scenario, source: GoalSource) -> tuple[date, str]:
    """Return the last day of the longest game that the author has written for a goal, and the key that sets it."""
    if not source.bookmark:
        return scenario.span.last, "span"
    mark = scenario.bookmarks[source.bookmark]
    return (mark.evening, "evening") if mark.evening else (mark.until, "until")
