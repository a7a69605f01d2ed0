"""Parse the values that people write in historical records: dates, states and labels."""

import re
import unicodedata
from calendar import monthrange
from collections.abc import Collection
from datetime import date
from typing import NamedTuple

from pydantic_core import PydanticCustomError

from sim.scenario.errors import did_you_mean, edit_distance, quote
from sim.scenario.models.introspection import describe_value
from sim.scenario.models.suggestions import remedy_for_day

STATE = re.compile(r"\b[A-Z]{3}\b")
NOBODY = ("", "-", "\u2013", "\u2014", "none", "nobody", "no_one", "no", "nothing", "null", "nil", "na", "n/a", "false")
"""Ways to write an empty value, as returned by `folded`."""

_DATE = re.compile(r"([0-9]{4})(?:(?P<mark>[-/.])([0-9]{1,2})(?:(?P=mark)([0-9]{1,2}))?)?(?![0-9])(?P<rest>.*)", re.DOTALL)
_MONTH_NAME = re.compile(r"\b(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)", re.IGNORECASE)
_REMARK = re.compile(r"\([^()]*\)")
_SEPARATOR = re.compile(r"(?:[,;/&+]|\band\b)(?![^()]{0,1000}\))")


class Period(NamedTuple):
    """The first and last day of a year, month or day."""

    first: date
    last: date


def invalid(code: str, cause: str, remedy: str) -> PydanticCustomError:
    """Return a validation error with a diagnostic code and a remedy. `cause` follows the key's name in the message."""
    return PydanticCustomError("record", "{cause}", {"code": code, "cause": cause, "remedy": remedy})


def folded(word: object) -> str:
    """Normalise the case and word separators of a label."""
    return re.sub(r"(?<=\w)[-\s]+(?=\w)", "_", unicodedata.normalize("NFKC", str(word)).strip().casefold())


def misspelling_of(word: object, known: Collection[str]) -> str | None:
    """Return the known word that differs from `word` by one typing error, or by two in a long word; otherwise None."""
    typed = folded(word)
    near = [(edit_distance(typed, folded(name)), name) for name in known if abs(len(name) - len(typed)) <= 2]
    return next((name for edits, name in sorted(near) if edits <= (2 if len(name) >= 8 else 1)), None)


def label(value: object, known: Collection[str], is_open: bool = False) -> str:
    """Return the known label that a value spells, whatever its case and separators.

    Args:
        value: The value in the file.
        known: The labels that have a meaning.
        is_open: Whether other labels are allowed. They are returned as written.

    Raises:
        PydanticCustomError: The label is not allowed.
    """
    by_spelling = {folded(name): name for name in known}
    if isinstance(value, str) and folded(value) in by_spelling:
        return by_spelling[folded(value)]
    if is_open and isinstance(value, str):
        return value
    shown = quote(value) if isinstance(value, str) else describe_value(value)
    raise invalid("unknown-name", f"cannot be {shown}", did_you_mean(value, known) or f"write one of {', '.join(known)}")


def period(value: object, is_end: bool = False) -> Period:
    """Parse a date that begins with its year. A remark may follow, unless it could be a part of the date.

    Args:
        value: The value in the file.
        is_end: Whether the last day is what counts, so that a range such as `1992 to 1994` would be misread.

    Raises:
        PydanticCustomError: The value is not such a date.
    """
    text = re.sub(r"^([0-9]{4})([0-9]{2})([0-9]{2})$", r"\1-\2-\3", str(value).strip())
    found = _DATE.fullmatch(text) if isinstance(value, str | int) else None  # as numbers, 2022.1 and 2022.10 are equal
    if found is not None:
        year, _, month, day, rest = found.groups()
        rest = _REMARK.sub("", rest)
        if not is_end:
            rest = re.sub(r"\b[0-9]{4}\b.*", "", rest)
        is_cut_short = re.search(r"[0-9]", rest) or _MONTH_NAME.search(rest)
        if not is_cut_short or (day and (not is_end or re.match(r"[T ][0-9]{1,2}:", rest))):
            try:
                last_month = int(month or 12)
                last = date(int(year), last_month, int(day or monthrange(int(year), last_month)[1]))
                return Period(date(int(year), int(month or 1), int(day or 1)), last)
            except ValueError:
                raise invalid("bad-value", f"{quote(value)} is not in the calendar", "write year-month-day") from None
    remedy = remedy_for_day(value) or ""
    if not re.fullmatch(r"write [0-9-]+", remedy):  # its other advice is for scenarios, which have no partial dates
        remedy = "write year-month-day, such as 2022-01-05, or 2022-01 or 2022 if the rest is not known"
    raise invalid("bad-value", f"must be a date, not {describe_value(value)}", remedy)


def state_names(value: object) -> tuple[str, ...]:
    """Return the states in a list, or in a text such as `KGZ, TJK` or `Kazakhstan (KAZ)`.

    A part without a three-letter code is returned as written, to be looked up in the scenario. An ousted leader is left out.

    Raises:
        PydanticCustomError: The value is a number or `true`.
    """
    if not value:
        return ()
    if isinstance(value, list):
        return tuple(name for item in value for name in state_names(item))
    if isinstance(value, dict):
        return states_in(value)
    if not isinstance(value, str):
        raise invalid("wrong-type", f"must name a state, not {describe_value(value)}", "write its id, such as KAZ, or null")
    names: list[str] = []
    for part in [] if folded(value) in NOBODY else _SEPARATOR.split(value):
        name = _REMARK.sub("", part).strip()
        if codes := states_in(part):
            names += codes
        elif folded(name) not in NOBODY and "ousted" not in part.lower():
            names.append(name)
    return tuple(names)


def states_in(text: object) -> tuple[str, ...]:
    """Return the state codes in a text such as `KGZ, TJK`."""
    return tuple(STATE.findall(str(text))) if text else ()
