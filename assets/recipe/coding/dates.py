"""Parse the record's dates and years, which may be partial."""

import re
from calendar import monthrange
from datetime import date
from typing import Any


def first_day(text: Any) -> date:
    """Return the first day covered by `1992`, `1992-05` or `1992-05-15`. Trailing text is ignored."""
    year, month, day = _parts(text)
    return date(year, month or 1, day or 1)


def last_day(text: Any) -> date:
    """Return the last day covered by a possibly partial date, or `date.max` for None."""
    if text is None:
        return date.max
    year, month, day = _parts(text)
    month = month or 12
    return date(year, month, day or monthrange(year, month)[1])


def _parts(text: Any) -> tuple[int, int | None, int | None]:
    """Return the year, month and day of a possibly partial date. Raises ValueError if it is not a date."""
    found = re.match(r"(\d{4})(?:-(\d{2}))?(?:-(\d{2}))?", str(text))
    if found is None:
        raise ValueError(f"{text!r} is no date")
    year, month, day = found.groups()
    return int(year), int(month) if month else None, int(day) if day else None


def years_of(spans: list[Any]) -> set[int]:
    """Return the years covered by a list such as `[1994-1996, '1999']`."""
    years: set[int] = set()
    for span in spans:
        first, _, last = str(span).partition("-")
        years.update(range(int(first), int(last or first) + 1))
    return years
