"""Format dates in the interface language."""

import re
from datetime import date
from functools import lru_cache

from sim.gui.i18n import chosen, translate, translate_term
from sim.narration.names import sentence_case
from sim.utils.dates import format_date
from sim.utils.language.messages import Message

LAYOUTS = {
    "d MMM": Message("{d} {MMM}", context="date"),
    "d MMM yy": Message("{d} {MMM} {yy}", context="date"),
    "d MMM y": Message("{d} {MMM} {y}", context="date"),
    "d MMMM": Message("{d} {MMMM}", context="date"),
    "d MMMM y": Message("{d} {MMMM} {y}", context="date"),
    "LLLL y": Message("{LLLL} {y}", context="date"),
    "MMMM y": Message("{MMMM} {y}", context="date"),
}
"""The layout that the catalogues translate for each English CLDR pattern."""

_format_cached = lru_cache(maxsize=20000)(format_date)


def format_with_pattern(day: date | int, pattern: str) -> str:
    """Format a date or ordinal with one of the patterns in `LAYOUTS`."""
    return _format_cached(day, LAYOUTS[pattern], chosen["language"])


def day_text(day: int) -> str:
    """Format a day, or "open" if it is unset or in the far future."""
    return short_day(day) if 1 <= day < 3_000_000 else translate("open")


def short_day(day: date | int) -> str:
    """Format a date in short form: 6 Jan 2022."""
    return format_with_pattern(day, "d MMM y")


def format_day(day: date | int, year: bool = True) -> str:
    """Format a date in full: 12 July 2010."""
    return format_with_pattern(day, "d MMMM y" if year else "d MMMM")


def format_month(day: date | int, within: bool = False) -> str:
    """Format a month and year: June 1993. With `within`, inflect the month as in a date, for use inside a sentence."""
    return format_with_pattern(day, "MMMM y") if within else sentence_case(format_with_pattern(day, "LLLL y"))


def translate_refusal(text: str) -> str:
    """Translate why an order is refused. Its dates, which programs get in ISO form, are written out."""
    return re.sub(r"\b\d{4}-\d\d-\d\d\b", lambda day: format_day(date.fromisoformat(day[0])), translate_term(text))
