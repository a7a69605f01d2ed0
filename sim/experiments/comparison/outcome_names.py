"""The names that `--outcome` accepts in a comparison or a sweep."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from sim.experiments.batch.crisis_outcomes import PATTERNS, CrisisOutcome
from sim.experiments.batch.measures import COLUMN, ENDING, scenario_endings
from sim.experiments.batch.statistics import STATISTICS
from sim.experiments.comparison.differences import MEMBER
from sim.experiments.formatting.tables import Block
from sim.experiments.sweep.worker import reached_measures
from sim.scenario.build import Start
from sim.scenario.errors import did_you_mean, quote
from sim.scenario.models.event_search import suggest_event

STATISTIC, MEASURE, AN_ENDING, MEMBERSHIP, CRISES = "statistic", "measure", "ending", "membership", "crises"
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


def outcomes_of_scenario(start: Start, until: int | None = None) -> Iterator[NamedOutcome]:
    """Yield the outcomes in a scenario's table of runs, if the runs end on the day `until`."""
    yield from (NamedOutcome(one.name, STATISTIC, one.name, one.meaning) for one in STATISTICS)
    yield from (NamedOutcome(one.name, MEASURE, one.column, one.meaning, one.given) for one in reached_measures(start, until))
    yield from (_ending(one.name, one.meaning) for one in scenario_endings(start.scenario, start.names))
    yield from (_membership(state, start.names.text("states", index)) for index, state in enumerate(start.names.states))


def outcomes_of_batch(summary: Mapping[str, Any], columns: Iterable[str]) -> Iterator[NamedOutcome]:
    """Yield the outcomes in a finished batch's table of runs, which may come from another release."""
    for kind, key, prefix in ((STATISTIC, "statistics", ""), (MEASURE, "measures", COLUMN)):
        yield from (
            NamedOutcome(one["name"], kind, prefix + one["name"], one["meaning"], one.get("given")) for one in summary[key]
        )
    yield from (_ending(one["name"], one["meaning"]) for one in summary.get("endings", ()))
    states = (column.removeprefix(MEMBER) for column in columns if column.startswith(MEMBER))
    yield from (_membership(state, summary["names"]["states"].get(state, state)) for state in states)


def _ending(name: str, title: str) -> NamedOutcome:
    return NamedOutcome(f"{ENDING}_{name}", AN_ENDING, f"{ENDING}_{name}", f"Ending: {title}")


def _membership(state: str, title: str) -> NamedOutcome:
    return NamedOutcome(MEMBER + state, MEMBERSHIP, MEMBER + state, f"{title} is a member at the end", is_listed=False)


def by_name(stored: Iterable[NamedOutcome], derived: Iterable[CrisisOutcome]) -> dict[str, NamedOutcome]:
    """Return outcomes by name. Of two with the same name, the earlier is meant, so a measure hides a crisis."""
    named: dict[str, NamedOutcome] = {}
    for one in (*stored, *(NamedOutcome(one.name, CRISES, one.column, one.title, one.given, one.is_listed) for one in derived)):
        named.setdefault(one.name, one)
    return named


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
    by_title = None if "." in name else suggest_event(name, {id: events.get(id) for id in names})
    hint = f"did you mean {' or '.join(longer)}?" if longer else by_title or did_you_mean(name, names)
    return f"no outcome is called {name}; {f'{hint} ' if hint else ''}{listing}"


def outcomes_block(outcomes: Sequence[NamedOutcome]) -> Block:
    """Return the table that `--list-outcomes` prints."""
    rows = [(one.name, one.kind, one.title + (f", if {one.given}" if one.given else "")) for one in outcomes if one.is_listed]
    return Block("Outcomes", PATTERNS, ("name", "kind", "meaning"), rows, (0, 1, 2))
