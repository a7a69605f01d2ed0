"""Format dates in the interface language, using Babel's Unicode CLDR data."""

from datetime import date
from functools import lru_cache

from babel.dates import format_date

from sim.gui.i18n import chosen
from sim.report.names import sentence_case


@lru_cache(maxsize=20000)
def _written(day: date, pattern: str, language: str) -> str:
    """Format a date with a CLDR pattern."""
    return format_date(day, pattern, locale=language)


def format_with_pattern(day: date | int, pattern: str) -> str:
    """Format a date or ordinal with a CLDR pattern such as `d MMM y`."""
    return _written(day if isinstance(day, date) else date.fromordinal(int(day)), pattern, chosen["language"])


def short_day(day: date | int) -> str:
    """Format a date in short form: 6 Jan 2022."""
    return format_with_pattern(day, "d MMM y")


def format_day(day: date | int, year: bool = True) -> str:
    """Format a date in full: 12 July 2010."""
    return format_with_pattern(day, "d MMMM y" if year else "d MMMM")


def month_name(day: date | int) -> str:
    """Return the standalone month name: July."""
    return sentence_case(format_with_pattern(day, "LLLL"))


def format_month(day: date | int, within: bool = False) -> str:
    """Format a month and year: June 1993. With `within`, inflect the month as in a date, for use inside a sentence."""
    return format_with_pattern(day, "MMMM y") if within else sentence_case(format_with_pattern(day, "LLLL y"))
