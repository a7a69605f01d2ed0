"""Build the hindcast questions: each documented crisis, on the day it began."""

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from sim.experiments.batch.errors import BatchError
from sim.scenario.build import Start
from sim.scenario.errors import Diagnostic, quote
from sim.scenario.load import LoadedScenario, load, load_extension
from sim.scenario.models.event_search import suggest_event
from sim.scenario.models.schema import Scenario
from sim.scenario.record.late_start import RECORD as RECORD
from sim.scenario.record.late_start import record_beside
from sim.scenario.record.record_reader import report
from sim.scenario.record.record_references import unknown_state_diagnostics, with_state_ids
from sim.scenario.record.recorded_decisions import Occasion, RecordError, crises_of

ALLIANCES = Path("alliances") / "alliances.yaml"
"""Path of the record of other organisations, relative to the record's folder."""
FURTHER = Path("further-crises") / "fitted"
"""Folder, next to the record, of unscripted crises that calibration may use (`record.yaml` and `events.yaml`)."""
FEWEST = 3
"""Minimum number of questions for a meaningful score."""


class RecordMismatch(RecordError, BatchError):
    """A record refers to an event or a state that the scenario does not have."""


@dataclass(frozen=True)
class Question:
    """A documented crisis for which the target's appeal and the organisation's response are forecast."""

    occasion: Occasion
    event: int
    """Index of its event in the script."""
    day: int
    """The day on which the crisis begins in the scenario, as an ordinal."""

    @property
    def id(self) -> str:
        """The id of the record."""
        return self.occasion.id


def record_of(world: str) -> Path:
    """Return the path of the record of a scenario, or of a scenario that it extends. Raises BatchError if there is none."""
    file = record_beside(world)
    if file is None:
        raise BatchError(f"{world} has no historical record ({RECORD} in its folder); `hindcast` takes one with `--record FILE`")
    return file


def alliances_beside(world: str) -> Path | None:
    """Return the path of the record of other organisations that belongs to a scenario, or None."""
    record = record_beside(world)
    return record.parent / ALLIANCES if record is not None and (record.parent / ALLIANCES).is_file() else None


def world_with(world: str, events: Path | None, overrides: tuple[str, ...]) -> LoadedScenario:
    """Load a scenario, merging in the events of an optional file. Raises ScenarioError or OSError."""
    if events is None:
        return load(world, overrides)
    events.open("rb").close()  # the scenario reader would turn the OSError into a diagnostic
    return load_extension(world, events, "further crises", overrides)


def questions_of(start: Start, occasions: tuple[Occasion, ...], record: Path, first: int | None = None) -> tuple[Question, ...]:
    """Return the crises of a record as questions sorted by start day, omitting those before the ordinal day `first`.

    An `InputWarning` is issued for each state that is left out and each row that does not fit its event.

    Raises:
        RecordMismatch: An event is unknown or undated, or an appealing state does not exist.
        BatchError: There are fewer than `FEWEST` questions.
    """
    scenario, found = start.scenario, []
    occasions = with_state_ids(occasions, scenario)
    crises = crises_of(occasions)
    faults = [*unknown_state_diagnostics(occasions, scenario, is_scored=True), *_event_diagnostics(crises, scenario, record)]
    report(faults, RecordMismatch)
    for occasion in crises:
        day = scenario.events[occasion.event].at
        if day is not None and (first is None or day.toordinal() >= first):
            found.append(Question(occasion, start.names.event(occasion.event), day.toordinal()))
    if len(found) < FEWEST:
        raise BatchError(f"{record}: too few crises to score anything: {len(found)}, and at least {FEWEST} are needed")
    return tuple(sorted(found, key=lambda question: (question.day, question.id)))


def _event_diagnostics(crises: tuple[Occasion, ...], scenario: Scenario, record: Path) -> Iterator[Diagnostic]:
    """Yield a diagnostic for each row whose event is unusable, is used twice or has another target than the appeal."""
    rows: dict[str, str] = {}
    for one in crises:
        event, name = scenario.events.get(one.event), quote(one.event)
        if event is None or event.at is None:
            hint = suggest_event(one.event, scenario.events) or "give it with `--events FILE`, or name its event under `event`"
            problem = "and the scenario has no such event" if event is None else "which has no date and so no forecast origin"
            cause, remedy = f"is about {name}, {problem}", hint if event is None else "give the event an `at`"
            if one.source is None:
                yield Diagnostic("error", "unknown-name", None, f"{record}: {one.id} {cause}", remedy)
            else:
                yield one.source.fault("unknown-name", cause, remedy)
        elif one.source is not None:
            if rows.setdefault(one.event, one.id) != one.id:
                cause = f"is about {name}, like {rows[one.event]}, so that crisis is scored twice"
                yield one.source.fault("duplicate-key", cause, "remove one of the two rows, or correct `event`", "warning")
            target = event.crisis.target if event.crisis is not None else None
            others_ask = target not in one.asked_by and not scenario.states.keys().isdisjoint(one.asked_by)
            if target in scenario.states and others_ask and "(" not in str(one.source.at("requested_by").value):
                cause = f"does not name {target}, the target of {name}, so this counts as no appeal"
                remedy = f"write {target}, or add a remark in parentheses"
                yield one.source.at("requested_by").fault("bad-value", cause, remedy, "warning")
