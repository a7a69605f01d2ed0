"""Read the record of requests to an organisation and its responses (a scenario's `record/decisions.yaml`).

Each row is an "occasion": a crisis with the target's request and the result, or a change of membership.
`sim.scenario.record.record_schema` defines the keys.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path

from sim.scenario.errors import Diagnostic, quote
from sim.scenario.record.record_reader import RecordError as RecordError
from sim.scenario.record.record_reader import RecordSource, read_record, report, unknown_label
from sim.scenario.record.record_schema import OTHER_OUTCOMES, POSITIONS, SEAT_OUTCOMES, TYPES, DecisionRecord, Row
from sim.scenario.record.record_schema import RECOGNITION as RECOGNITION
from sim.scenario.record.record_values import states_in as states_in

ANSWERS = ("none", "words", "mission", "aid", "troops")
"""An organisation's possible responses to a crisis, mildest first. Consultation alone is procedure and counts as none."""
NONE, WORDS, MISSION, AID, TROOPS = range(5)

ANSWER_OF = {
    "none": NONE,
    "consultation": NONE,
    "statement": WORDS,
    "mission": MISSION,
    "sanctions": MISSION,
    "material aid": AID,
    "deployment": TROOPS,
}
"""Maps the record's outcome labels to `ANSWERS`. Sanctions rank with missions: above statements, below material help."""


@dataclass(frozen=True)
class Occasion:
    """A row of the record."""

    id: str
    event: str
    """Id of the scenario event that the row refers to."""
    type: str
    """`crisis`, `membership`, or another type that is only informational."""
    first: date
    """The earliest day consistent with the row's date, which may be partial."""
    end: date | None
    """The latest day consistent with the row's end date, if it has one."""
    targets: tuple[str, ...]
    asked_by: tuple[str, ...]
    """States that asked for help. An ousted leader does not count."""
    outcome: str
    decided: date | None
    stands: dict[str, str] = field(default_factory=dict)
    """Each state's position: `for`, `against`, `reluctant`, `neutral` and so on."""
    reported: frozenset[str] = frozenset()
    """States whose position a source reports individually. The other positions are inferred from the joint outcome."""
    measures: dict[str, str] = field(default_factory=dict)
    """The measure (one of `MEASURES`) that each state's position refers to, where coded."""
    ended: str | None = None
    """The outcome of the conflict (one of `sim.rules.vocab.theatre.OUTCOMES`), where coded."""
    troops: float | None = None
    contributors: tuple[str, ...] = ()
    source: RecordSource | None = field(default=None, compare=False, repr=False)
    """Where the row is written, if it was read from a file."""
    force: str | None = None
    """The kind of force that was sent (one of `sim.scenario.record.record_schema.FORCES`), where coded."""
    is_historical: bool = False
    """Whether its record is real history, and no fiction."""

    @property
    def answer(self) -> int:
        """The organisation's response, as an index into `ANSWERS`."""
        return ANSWER_OF[self.outcome]


def read_occasions(file: Path) -> tuple[Occasion, ...]:
    """Read the rows of a record in file order, issuing an `InputWarning` for each part that is ignored.

    States are returned as written; `sim.scenario.record.record_references` matches them with a scenario.

    Raises:
        RecordError: The file is not a valid record.
        OSError: The file cannot be read.
    """
    record, source, faults = read_record(file, DecisionRecord)
    rows = [(row, source.at("records", index)) for index, row in enumerate(record.records)]
    report([*faults, *(fault for row in rows for fault in _row_diagnostics(*row))])
    return tuple(_occasion(*row, record.historical) for row in rows)


def _occasion(row: Row, source: RecordSource, is_historical: bool) -> Occasion:
    """Convert a validated row."""
    is_offer = "offer" in str(source.at("requested_by").value).lower()
    return Occasion(
        id=row.id,
        event=str(row.event or row.id),
        type=row.type,
        first=row.date.first,
        end=row.end_date.last if row.end_date else None,
        targets=row.target,
        asked_by=() if is_offer else row.requested_by,
        outcome=row.decision.outcome,
        decided=row.decision.date.first if row.decision.date else None,
        stands={state: entry.position for state, entry in row.positions.items()},
        reported=frozenset(state for state, entry in row.positions.items() if entry.note),
        measures={state: entry.on for state, entry in row.positions.items() if entry.on},
        ended=row.ended,
        troops=row.troops.total,
        contributors=row.troops.contributors,
        source=source,
        force=row.troops.force,
        is_historical=is_historical,
    )


def _row_diagnostics(row: Row, source: RecordSource) -> Iterator[Diagnostic]:
    """Yield diagnostics for values that contradict each other, and for labels that would have no effect."""
    outcome, at_outcome = row.decision.outcome, source.at("decision", "outcome")
    if row.type == "crisis" and outcome not in ANSWER_OF:
        remedy = f"write one of {', '.join(ANSWER_OF)}"
        yield at_outcome.fault("unknown-name", f"cannot be {quote(outcome)} in a crisis", remedy)
    if row.type == "membership" and outcome not in (*SEAT_OUTCOMES, *OTHER_OUTCOMES, *ANSWER_OF):
        yield unknown_label(at_outcome, outcome, (*SEAT_OUTCOMES, "none"), "which changes no membership")
    if row.type not in TYPES:
        effect = "so the row is neither scored nor replayed"
        yield unknown_label(source.at("type"), row.type, ("crisis", "membership", "other"), effect)
    if row.type not in ("crisis", "membership"):
        return
    for state, entry in row.positions.items():
        if entry.position not in POSITIONS:
            yield unknown_label(source.at("positions", state), entry.position, POSITIONS, "which is ignored")
    if row.type == "crisis" and source.at("requested").value and "requested_by" not in source.value:
        cause = "is only a note, so this counts as no appeal"
        yield source.at("requested").fault("missing-key", cause, "name the state under requested_by", "warning", at_key=True)
    total = source.at("troops", "total")
    if isinstance(total.value, float):
        place = source.document.place(total.path)
        if grouped := re.match(r"([1-9][0-9]{0,2})\.([0-9]{3})\b", source.document.lines[place.line - 1][place.column - 1 :]):
            yield total.fault("bad-value", f"would be read as {total.value:g} soldiers", f"write {grouped[1]}{grouped[2]}")
    if row.end_date and row.end_date.last < row.date.first:
        yield source.at("end_date").fault("bad-value", f"is before the row's date, {row.date.first}", "correct one of the two")
    if row.type == "crisis" and row.decision.date and row.decision.date.last < row.date.first:
        cause = f"is before the crisis began, on {row.date.first}"
        yield source.at("decision", "date").fault("bad-value", cause, "correct one of the two", "warning")


def crises_of(occasions: Iterable[Occasion]) -> tuple[Occasion, ...]:
    """Return the rows of type `crisis`."""
    return tuple(occasion for occasion in occasions if occasion.type == "crisis")
