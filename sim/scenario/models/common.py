"""Basic schema types: ids, dates, quantities, series, texts and vocabulary enumerations.

They are separate from `schema` because the effects use them too, and the schema imports the effects.
"""

import re
from collections.abc import Callable, Iterable
from datetime import date
from functools import lru_cache
from typing import TYPE_CHECKING, Annotated, Any, Literal

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Discriminator,
    Field,
    Tag,
    WithJsonSchema,
    model_validator,
)
from pydantic_core import PydanticCustomError

from sim.rules.vocab import kinds, law
from sim.scenario.errors import LONGEST_LIST, did_you_mean, quote
from sim.scenario.reader.document import IDENTIFIER
from sim.scenario.reader.languages import LANGUAGE_CODES
from sim.scenario.unmodelled import remedy_for_nuclear

Identifier = Annotated[
    str, Field(pattern=f"^{IDENTIFIER.pattern}$", description="letters, digits, `_` and `-`; begins with a letter")
]
Share = Annotated[float, Field(ge=0.0, le=1.0)]
Signed = Annotated[float, Field(ge=-1.0, le=1.0)]
Positive = Annotated[float, Field(ge=0.0)]
Days = Annotated[int, Field(ge=0, le=100_000)]


_WRITTEN_DAY = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")
_WRITTEN_YEAR = re.compile(r"[0-9]{3,4}")
"""A year used as a key. Three digits are allowed because YAML reads 0480 as the number 480."""


def _day(value: object) -> object:
    if isinstance(value, date):
        return value
    if not isinstance(value, str) or not _WRITTEN_DAY.fullmatch(value):
        raise ValueError("a date is written YYYY-MM-DD, such as 2010-06-11")
    try:
        return date.fromisoformat(value)
    except ValueError as error:
        raise ValueError(f"{value} is not a day of the Gregorian calendar ({error})") from None


@lru_cache(maxsize=2000)  # a scenario uses a few hundred dates thousands of times
def first_day_of(moment: str) -> date:
    """Parse a series key: a date, or a year meaning its 1 January. Raises ValueError for other text."""
    if _WRITTEN_DAY.fullmatch(moment):
        return date.fromisoformat(moment)
    if _WRITTEN_YEAR.fullmatch(moment):
        return date(int(moment), 1, 1)
    raise ValueError("series keys are years or dates, such as 1992 or 1992-05-15")


def _moment(value: str) -> str:
    first_day_of(value)
    return value


Day = Annotated[date, BeforeValidator(_day)]


def day_or_word(*words: str) -> Callable[[object], object]:
    """Return a validator that accepts a date or one of `words`."""

    def chosen(value: object) -> object:
        if value in words:
            return value
        try:
            return _day(value)
        except ValueError as error:
            raise ValueError(f"{error}; {', '.join(words)} may also be used here") from None

    return chosen


class Strict(BaseModel):
    """Base model that is frozen, rejects unknown keys and never converts text to numbers."""

    model_config = ConfigDict(extra="forbid", strict=True, frozen=True, allow_inf_nan=False, defer_build=True)


class Coded(Strict):
    """A number with an optional uncertainty range and source."""

    value: float = Field(description="the number")
    range: tuple[float, float] | None = Field(
        None, description="lowest and highest defensible value; `--uncertain` samples from it", strict=False
    )
    source: str | None = Field(None, description="where it comes from, or `judgement: why`")

    @model_validator(mode="after")
    def _ordered(self) -> "Coded":
        if self.range and not self.range[0] <= self.value <= self.range[1]:
            raise ValueError(f"the range {self.range[0]:g} to {self.range[1]:g} does not contain the value {self.value:g}")
        return self


def _quantity_sort(value: Any) -> str | None:
    """Return the union tag of a quantity, so that an error is reported once and not for every alternative."""
    if isinstance(value, dict | Coded):
        return "coded"
    return "number" if isinstance(value, int | float) and not isinstance(value, bool) else None


def _series_sort(value: Any) -> str | None:
    """Return the union tag of a series."""
    if isinstance(value, dict) and (not value or any(str(key)[:1].isdigit() for key in value)):
        return "dated"
    return _quantity_sort(value)


UNKNOWN_WORD = "unknown_word"
"""The Pydantic error type for a word that is not in the vocabulary."""


def unknown_word(sort: str, word: object, known: Iterable[str], hint: str | None = None) -> PydanticCustomError:
    """Return the error for a word that is not in `known`, with a suggestion."""
    known = tuple(known)
    listed = f"one of {', '.join(known)}" if len(known) <= LONGEST_LIST else f"the guide lists every {sort}"
    meant = hint or remedy_for_nuclear(word) or did_you_mean(word, known) or listed
    return PydanticCustomError(UNKNOWN_WORD, "there is no {sort} {word}", {"sort": sort, "word": quote(word), "hint": meant})


def _one_of(sort: Any, needed: str) -> Discriminator:
    return Discriminator(sort, custom_error_type="wrong_sort", custom_error_message=needed)


Quantity = Annotated[
    Annotated[float, Tag("number")] | Annotated[Coded, Tag("coded")],
    _one_of(_quantity_sort, "a number, or a number with its range and source"),
]
Moment = Annotated[
    str, AfterValidator(_moment), Field(json_schema_extra={"pattern": "^([0-9]{3,4}|[0-9]{4}-[0-9]{2}-[0-9]{2})$"})
]
Series = Annotated[
    Annotated[float, Tag("number")]
    | Annotated[Coded, Tag("coded")]
    | Annotated[dict[Moment, Quantity], Field(min_length=1), Tag("dated")],
    _one_of(_series_sort, "a number, a number with its range and source, or numbers by year or date"),
]
"""One number for the whole span, or numbers by year or date (`1992:` means 1 January 1992), interpolated linearly."""


if TYPE_CHECKING:  # a type checker cannot evaluate these Literal values
    Language = str
else:
    Language = Annotated[Literal[LANGUAGE_CODES], WithJsonSchema({"type": "string", "pattern": "^[a-z]{2}$"})]


def _english(written: Any) -> Any:
    """Treat a plain string as English text."""
    return {"en": written} if isinstance(written, str) else written


Text = Annotated[
    dict[Language, str],
    Field(min_length=1),
    BeforeValidator(_english, json_schema_input_type=str | dict[Language, str]),
]
"""A text by language, such as `{en: The Pact, de: Der Pakt}`, with any codes of ISO 639-1; a plain text is English."""


def _one_name(written: Any) -> Any:
    """Expand an undated name, in one or several languages, to a dated mapping that has always applied."""
    is_one = isinstance(written, str) or (isinstance(written, dict) and set(written) <= {*LANGUAGE_CODES})
    return {"0001": written} if is_one else written


Written = str | dict[Language, str]
"""The input type of a text."""

Called = Annotated[
    dict[Moment, Text],
    Field(min_length=1),
    BeforeValidator(_one_name, json_schema_input_type=Written | dict[Moment, Written]),
]
"""A name: a text, or texts keyed by the year or date from which each applies."""


def expand_undated(written: Any) -> Any:
    """Expand a plain string to a dated mapping that has always applied."""
    return {"0001": written} if isinstance(written, str) else written


def _one_a_day(written: dict[str, str]) -> dict[str, str]:
    """Reject two texts for the same day, such as 2000 and 2000-01-01."""
    begun: dict[date, str] = {}
    for moment in written:
        other = begun.setdefault(first_day_of(moment), moment)
        if other != moment:
            raise ValueError(f"{other} and {moment} are the same day, so only one of the two texts can apply")
    return written


Cited = Annotated[
    dict[Moment, Annotated[str, Field(min_length=1, max_length=80)]],
    Field(min_length=1),
    AfterValidator(_one_a_day),
    BeforeValidator(expand_undated, json_schema_input_type=str | dict[Moment, str]),
]
"""The citation of an article: a text, or texts keyed by the year or date from which each applies."""

if TYPE_CHECKING:  # a type checker cannot evaluate these Literal values
    Matter = str
    CrisisKind = str
    SeatStatus = str
    OrganisationKind = str
    Function = str
else:
    Matter = Literal[kinds.MATTERS]
    CrisisKind = Literal[kinds.CRISIS_KINDS[1:]]
    SeatStatus = Literal[kinds.SEAT_STATUSES[: kinds.ENDED]]
    OrganisationKind = Literal[kinds.ORGANISATION_KINDS]
    Function = Literal[law.FUNCTIONS]
