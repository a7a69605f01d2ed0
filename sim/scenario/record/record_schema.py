"""The schemas of the two kinds of historical record: one organisation's decisions, and crises of other organisations.

Keys outside the schema are allowed, because records carry their authors' notes. `sim.scenario.record.record_reader` tells those
from mistakes.
"""

import re
from collections.abc import Collection, Mapping
from functools import partial
from typing import Annotated, Any, ClassVar

from pydantic import BaseModel, BeforeValidator, ConfigDict, Field, PlainValidator, WithJsonSchema, model_validator

from sim.rules.vocab import kinds
from sim.rules.vocab.theatre import OUTCOMES
from sim.scenario.models.introspection import describe_value
from sim.scenario.record.record_values import NOBODY, Period, folded, invalid, label, period, state_names

CRISIS_OUTCOMES = ("none", "consultation", "statement", "mission", "sanctions", "material aid", "deployment")
SEAT_OUTCOMES = ("treaty", "accession", "renewal", "suspension", "freeze")
"""The outcomes of a membership row that change who is a member."""
OTHER_OUTCOMES = ("exercise", "rules", "charter", "arrears", "limited format", "status", "compromise", "pending")
TYPES = (
    "crisis", "membership", "charter_change", "operation", "statement", "partnership", "boycott", "exercise", "leadership",
    "mission", "other",
)  # fmt: skip
"""Only the first two are scored. The replay takes no more than an event's date from the others."""
POSITIONS = ("for", "against", "reluctant", "abstain", "neutral", "absent", "unknown")
RECOGNITION = "recognition"
MEASURES = (*kinds.INSTRUMENTS[1:], RECOGNITION)
"""The measures that a member's recorded position may refer to."""
FORCES = tuple(kinds.INSTRUMENTS[measure] for measure in kinds.TROOPS)
REQUESTS = ("none", "words", "mediation", "sanctions", "aid", "troops")
NOTES = ("title", "text", "note", "notes", "comment", "description", "source", "sources", "confidence")
"""Keys for readers that are expected in any mapping, like those that begin with `x-`."""


def _labels(known: Collection[str], is_open: bool = False) -> tuple[BeforeValidator, WithJsonSchema]:
    """Return the annotations of a field that holds one of some labels."""
    schema = {"type": "string", "examples" if is_open else "enum": [*known]}
    return BeforeValidator(partial(label, known=known, is_open=is_open)), WithJsonSchema(schema)


def _number(value: object, most: float | None = None) -> float:
    """Return a number from 0 to `most`. Raises PydanticCustomError for anything else."""
    if isinstance(value, str) and re.fullmatch(r"[0-9][0-9_]*|0\.[0-9]+|[0-9]+\.[0-9]{1,2}", value):  # "2.500" is ambiguous
        value = float(value.replace("_", ""))
    needed = "a number of 0 or more" if most is None else f"a number from 0 to {most:g}"
    if not isinstance(value, int | float):
        remedy = "write only digits and a decimal point, without units or thousands separators"
        raise invalid("wrong-type", f"must be {needed}, not {describe_value(value)}", remedy)
    if value < 0 or (most is not None and value > most):
        remedy = "write a share, not a percentage" if value > 0 else "remove the minus sign"
        raise invalid("out-of-range", f"must be {needed}, not {describe_value(value)}", remedy)
    return value


def _contributors(value: object) -> tuple[str, ...]:
    """Return the states in a list or text, or the keys of a mapping from states to notes."""
    return state_names([*value] if isinstance(value, dict) else value)


def _dated(value: object) -> int:
    """Return the year with which a date begins. Raises PydanticCustomError if it does not."""
    return int(str(value)[:4]) if re.match(r"[0-9]{4}(?![0-9])", str(value)) else period(value).first.year


def _request(value: object) -> object:
    """Return the label of a request. Any label but `none` counts as an appeal, so its synonyms matter."""
    return "none" if value is False or (isinstance(value, str) and folded(value) in NOBODY) else value


_DATE = WithJsonSchema({"type": ["string", "integer"], "examples": ["2022-01-05", "2022-01", 2022]})
_STATES = WithJsonSchema({"type": ["string", "array", "object", "null"]})
Start = Annotated[Period, PlainValidator(period), _DATE]
End = Annotated[Period, PlainValidator(partial(period, is_end=True)), _DATE]
States = Annotated[tuple[str, ...], PlainValidator(state_names), _STATES]
Contributors = Annotated[States, PlainValidator(_contributors), _STATES]
Amount = Annotated[float, PlainValidator(_number), WithJsonSchema({"type": "number", "minimum": 0})]
Share = Annotated[float, PlainValidator(partial(_number, most=1)), WithJsonSchema({"type": "number", "minimum": 0, "maximum": 1})]
Type = Annotated[str, *_labels(TYPES, is_open=True)]
Outcome = Annotated[str, *_labels((*CRISIS_OUTCOMES, *SEAT_OUTCOMES, *OTHER_OUTCOMES), is_open=True)]
CrisisOutcome = Annotated[str, *_labels(CRISIS_OUTCOMES)]
Ending = Annotated[str, *_labels(OUTCOMES[1:])]
Stance = Annotated[str, *_labels(POSITIONS, is_open=True)]
Measure = Annotated[str, *_labels(MEASURES)]
Force = Annotated[str, *_labels(FORCES)]
Request = Annotated[str, *_labels(REQUESTS, is_open=True), BeforeValidator(_request)]
CrisisKind = Annotated[str, *_labels((*kinds.CRISIS_KINDS[1:], "threat"))]


class Entry(BaseModel):
    """A mapping in a record. An optional key with an empty value counts as omitted."""

    model_config = ConfigDict(extra="allow", frozen=True, defer_build=True)

    NOTE_KEYS: ClassVar[tuple[str, ...]] = ()
    """Keys for readers that are expected here, besides `NOTES`."""
    MISTAKEN_KEYS: ClassVar[Mapping[str, str]] = {}
    """Keys that people write instead of a field, with that field's path from this mapping."""

    @model_validator(mode="before")
    @classmethod
    def _without_empty_values(cls, data: Any) -> Any:
        if not isinstance(data, dict):
            return data
        optional = {name for name, field in cls.model_fields.items() if not field.is_required()}
        return {str(key): value for key, value in data.items() if value or key not in optional}


class Decision(Entry):
    """The organisation's response."""

    MISTAKEN_KEYS = {"result": "outcome", "answer": "outcome", "response": "outcome", "decided": "date"}

    outcome: Outcome = Field("none", description=f"for a crisis, one of {', '.join(CRISIS_OUTCOMES)}")
    date: Start | None = Field(None, description="the day of the decision")


class Troops(Entry):
    """The force that was sent."""

    total: Amount | None = Field(None, description="its greatest strength")
    force: Force | None = Field(None, description="the kind of force; by default the least that the charter allows")
    contributors: Contributors = Field(
        default_factory=tuple, description="the states that sent troops, as a list or as keys with notes"
    )


class Position(Entry):
    """A member's position."""

    MISTAKEN_KEYS = {"measure": "on"}

    position: Stance
    on: Measure | None = Field(None, description="the measure that the position refers to")
    note: Any = Field(None, description="what a source reports; only positions with a note are scored")

    @model_validator(mode="before")
    @classmethod
    def _from_label(cls, data: Any) -> Any:
        entry = data if isinstance(data, dict) else {"position": data}
        return entry | {"position": "unknown"} if entry.get("position", "") is None else entry


class Row(Entry):
    """A crisis, a change of membership, or another occasion."""

    NOTE_KEYS = ("cause", "on_treaty_territory", "requested", "instrument", "background_facts", "criterion")
    MISTAKEN_KEYS = {
        "asked_by": "requested_by", "requester": "requested_by", "appealed_by": "requested_by", "end": "end_date",
        "until": "end_date", "date_end": "end_date", "outcome": "decision.outcome", "answer": "decision",
        "response": "decision", "result": "decision", "total": "troops.total", "contributors": "troops.contributors",
        "votes": "positions", "stands": "positions", "event_id": "event",
    }  # fmt: skip

    id: str = Field(min_length=1, description="unique in the record")
    event: str | int | None = Field(None, description="the scenario event that it is about; defaults to `id`")
    type: Type = "crisis"
    date: Start = Field(description="when it began")
    end_date: End | None = Field(None, description="when it ended")
    target: States = Field(default_factory=tuple, description="the state in crisis, or those whose membership changes")
    requested_by: States = Field(default_factory=tuple, description="the states that asked for help")
    decision: Decision = Field(default_factory=Decision)
    troops: Troops = Field(default_factory=Troops)
    positions: dict[str, Annotated[Position, WithJsonSchema({"type": ["string", "object"]})]] = Field(
        default_factory=dict, description=f"by state: one of {', '.join(POSITIONS)}, or a mapping of `position`, `on` and `note`"
    )
    ended: Ending | None = Field(None, description="how the conflict ended for the target")


class DecisionRecord(Entry):
    """A record of requests to an organisation and its responses."""

    NOTE_KEYS = ("conventions", "format")

    historical: bool = Field(False, description="the rows are real history; otherwise reports call them the source")
    records: list[Row] = Field(min_length=1)


class Organisation(Entry):
    """An organisation in a record of alliances."""

    NOTE_KEYS = ("leader",)

    leader_share: Share = Field(description="the leading power's share of the members' strength")
    decision_rule: str = Field(description="a text that mentions consensus, unanimity or two thirds")


class Cause(Entry):
    """The facts of a crisis on its first day."""

    kind: CrisisKind
    author: Any = Field(description="who caused it; a three-letter code in the text names the responsible state")
    author_is_member: bool
    external: Share = Field(description="foreign involvement")
    intensity: Share
    clarity: Share = Field(description="agreement on the facts and the blame")


class Leader(Entry):
    """The organisation's leading power at the time."""

    NOTE_KEYS = ("stand",)

    state: str
    engaged_elsewhere: bool
    dependence: Share = Field(description="the target's dependence on it")
    distance_km: Amount = Field(description="the distance between its capital and the target's")


class Answer(Entry):
    """The organisation's response."""

    NOTE_KEYS = ("side", "days", "troops", "months", "authorised_only", "outside")

    outcome: CrisisOutcome


class AllianceRow(Entry):
    """A crisis that one organisation faced."""

    NOTE_KEYS = ("batch", "positions")

    id: str = Field(min_length=1, description="unique in the record")
    organisation: str = Field(description="a key of `organisations`")
    crisis: str | int | None = Field(None, description="shared by rows about the same crisis; defaults to `id`")
    date: Annotated[int, PlainValidator(_dated), _DATE] = Field(description="only the year is used")
    target: str
    cause: Cause
    on_treaty_territory: bool
    disputed_land: bool
    asked_for: Request
    leader: Leader
    answer: Answer


class AllianceRecord(Entry):
    """A record of crises of other organisations."""

    NOTE_KEYS = DecisionRecord.NOTE_KEYS

    organisations: dict[str, Organisation]
    records: list[AllianceRow] = Field(min_length=1)
