"""The names that `--outcome` accepts in a comparison or a sweep."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from sim.experiments.batch.crisis_outcomes import PATTERNS, CrisisOutcome
from sim.experiments.batch.measures import COLUMN, ENDING, QUESTION, scenario_endings
from sim.experiments.batch.statistics import STATISTICS
from sim.experiments.comparison.definitions import definition_of
from sim.experiments.comparison.differences import MEMBER
from sim.experiments.formatting.tables import Block
from sim.experiments.sweep.worker import reached_measures, reached_questions
from sim.scenario.build import Start
from sim.scenario.errors import did_you_mean, nearest, quote
from sim.scenario.models.event_search import suggest_event
from sim.scenario.models.schema import Scenario

STATISTIC, MEASURE, AN_ENDING, MEMBERSHIP, CRISES = "statistic", "measure", "ending", "membership", "crises"
A_QUESTION = "question"
MOST_SUGGESTED = 4


class NamedOutcome(NamedTuple):
    """An outcome that a user can name, and its column in a table of runs."""

    name: str
    kind: str
    column: str
    title: str
    given: str | None = None
    """The condition without which it has no value."""
    is_listed: bool = True
    definition: str | None = None
    """What a question or a measure asks, if its scenario is known."""


def outcomes_of_scenario(start: Start, until: int | None = None) -> Iterator[NamedOutcome]:
    """Yield the outcomes in a scenario's table of runs, if the runs end on the day `until`."""
    yield from (NamedOutcome(one.name, STATISTIC, one.name, one.meaning) for one in STATISTICS)
    yield from (_measure(one.name, one.meaning, one.given, start.scenario) for one in reached_measures(start, until))
    yield from (_question(one.name, one.meaning, start.scenario) for one in reached_questions(start, until))
    yield from (_ending(one.name, one.meaning, start.scenario) for one in scenario_endings(start.scenario, start.names))
    yield from (_membership(state, start.names.text("states", index)) for index, state in enumerate(start.names.states))


def outcomes_of_batch(summary: Mapping[str, Any], columns: Iterable[str], scenario: Scenario | None) -> Iterator[NamedOutcome]:
    """Yield the outcomes in a finished batch's table of runs, which may come from another release and lack its scenario."""
    yield from (NamedOutcome(one["name"], STATISTIC, one["name"], one["meaning"]) for one in summary["statistics"])
    yield from (_measure(one["name"], one["meaning"], one.get("given"), scenario) for one in summary["measures"])
    yield from (_question(one["name"], one["meaning"], scenario) for one in summary["questions"])
    yield from (_ending(one["name"], one["meaning"], scenario) for one in summary["endings"])
    states = (column.removeprefix(MEMBER) for column in columns if column.startswith(MEMBER))
    yield from (_membership(state, summary["names"]["states"].get(state, state)) for state in states)


def _measure(name: str, title: str, given: str | None, scenario: Scenario | None) -> NamedOutcome:
    definition = definition_of(scenario.measures[name], scenario) if scenario and name in scenario.measures else None
    return NamedOutcome(name, MEASURE, COLUMN + name, title, given, definition=definition)


def _question(name: str, title: str, scenario: Scenario | None) -> NamedOutcome:
    definition = definition_of(scenario.questions[name], scenario) if scenario and name in scenario.questions else None
    return NamedOutcome(QUESTION + name, A_QUESTION, QUESTION + name, title, definition=definition)


def _ending(name: str, title: str, scenario: Scenario | None) -> NamedOutcome:
    entry, column = scenario and scenario.endings.get(name), f"{ENDING}_{name}"
    definition = definition_of(entry, scenario, {"condition"}) if scenario and entry else None
    return NamedOutcome(column, AN_ENDING, column, f"Ending: {title}", definition=definition)


def _membership(state: str, title: str) -> NamedOutcome:
    return NamedOutcome(MEMBER + state, MEMBERSHIP, MEMBER + state, f"{title} is a member at the end", is_listed=False)


def by_name(stored: Iterable[NamedOutcome], derived: Iterable[CrisisOutcome]) -> dict[str, NamedOutcome]:
    """Return outcomes by name. Of two with the same name, the earlier is meant, so a measure hides a crisis."""
    named: dict[str, NamedOutcome] = {}
    for one in (*stored, *(NamedOutcome(one.name, CRISES, one.column, one.title, one.given, one.is_listed) for one in derived)):
        named.setdefault(one.name, one)
    return named


def unlike(first: Iterable[NamedOutcome], second: Iterable[NamedOutcome]) -> set[str]:
    """Return the columns that two scenarios both have, but define differently.

    A measure is older than the copy of a scenario in a result folder, so it may lack its definition. A question must have one.
    """
    before = {one.column: one.definition for one in first}
    return {
        one.column
        for one in second
        if one.column in before
        and (one.kind == A_QUESTION if None in (one.definition, before[one.column]) else one.definition != before[one.column])
    }


def is_comparable(outcome: NamedOutcome, stored: Sequence[Sequence[NamedOutcome]]) -> bool:
    """Return whether the baseline and another scenario define an outcome alike. An ending needs only that they share some ending.

    A question is answered even if only one of them can be asked.
    """
    if outcome.kind in (CRISES, A_QUESTION):
        return True
    first, *others = (
        [one for one in batch if one.column == outcome.column or one.kind == outcome.kind == AN_ENDING] for batch in stored
    )
    return any({one.column for one in first} & {one.column for one in other} - unlike(first, other) for other in others)


def unknown_outcome(name: str, known: Mapping[str, NamedOutcome], starts: Iterable[Start], command: str) -> str:
    """Return the message for a name that is not among the `known` outcomes of some scenarios, in `compare` or `sweep`."""
    listing, event = f"article4 {command} with --list-outcomes lists them all", name.partition(".")[0]
    events = {id: one for start in starts for id, one in start.scenario.events.items()}
    if event not in known and event in events:
        reason = f"the event {event} opens no crisis in these runs, as no event does with --crises drawn"
        return f"no outcome is called {name}: {reason}; {listing}"
    # A crisis's aspects are spelled almost like it, and would push out every other suggestion.
    names = [other for other in known if ("." in other) == ("." in name)]
    longer = [quote(other) for other in names if name.lower() in other.lower().split("_")][:MOST_SUGGESTED]
    questions = [one.name.removeprefix(QUESTION) for one in known.values() if one.kind == A_QUESTION]
    # The prefix would make all questions look alike, and users leave it out.
    longer += [quote(QUESTION + one) for one in nearest(name.removeprefix(QUESTION), questions, 1)]
    by_title = None if "." in name else suggest_event(name, {id: events.get(id) for id in names})
    hint = f"did you mean {' or '.join(dict.fromkeys(longer))}?" if longer else by_title or did_you_mean(name, names)
    return f"no outcome is called {name}; {f'{hint} ' if hint else ''}{listing}"


def outcomes_block(outcomes: Sequence[NamedOutcome]) -> Block:
    """Return the table that `--list-outcomes` prints."""
    rows = [(one.name, one.kind, one.title + (f", if {one.given}" if one.given else "")) for one in outcomes if one.is_listed]
    return Block("Outcomes", PATTERNS, ("name", "kind", "meaning"), rows, (0, 1, 2))
