"""Parse numbers, dates and truth values in table cells, in their common formats. Ambiguous values are rejected."""

import calendar
import math
import re
import unicodedata
from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from functools import lru_cache

from sim.utils.recognised_words import recognised

NOTHING = {
    "", ".", "..", "...", "-", "\u2013", "\u2014", "na", "n/a", "#n/a", "nan", "null", "none", "missing", "<na>", "n.a.",
    *recognised("missing"),
}  # fmt: skip
"""Markers of a missing value, as used by R, Stata, the World Bank and others."""
UNCALCULATED = "#UNCALCULATED"
"""Stands for a formula whose result the workbook does not hold."""
_ERROR = re.compile(r"#[^\W\d][\w/ ]{1,14}[!?]|Err:\d{3}")
"""Matches a spreadsheet's error values in any language, except `#N/A`, which marks a missing value."""
MISSING_CODES = {"-9", "-99", "-999", "-66", "-77", "-88", "-9.0", "-8"}
"""Numeric codes for a missing value in the Correlates of War and Polity data."""
YES = {"1", "1.0", "1,0", "true", "t", "yes", "y", "x", *recognised("true"), "wahr", "ja", "vrai", "oui", "\u2713"}
NO = {"0", "0.0", "0,0", "false", "f", "no", "n", *recognised("false"), "falsch", "nein", "faux", "non"}
"""Truth values as typed by hand and as written by R and by spreadsheets in several languages."""
_BLANKS = {**dict.fromkeys(map(ord, " \u00a0\u202f\u2009'\u2019$")), 0x2212: ord("-"), 0x2013: ord("-")}
"""A translation table that deletes thousands separators and dollar signs, and replaces typographic minus signs."""
_GROUPED = re.compile(r"[-+]?\d{1,3}(?:([.,])\d{3})(?:\1\d{3})*")
_ONE_MARK = re.compile(r"[-+]?\d*([.,])\d+(?:[eE][-+]?\d+)?")
_BOTH_MARKS = re.compile(r"[-+]?\d{1,3}(?:([.,])\d{3})+([.,])\d+")
_MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"]


class Unclear(ValueError):
    """A cell is invalid or ambiguous. Carries the message and a remedy."""

    def __init__(self, message: str, remedy: str) -> None:
        super().__init__(message)
        self.message, self.remedy = message, remedy


def is_nothing(cell: str) -> bool:
    """Return whether a cell marks a missing value."""
    return cell.casefold() in NOTHING


def is_error(cell: str) -> bool:
    """Return whether a cell holds a spreadsheet's error value, such as `#DIV/0!`."""
    return cell == UNCALCULATED or _ERROR.fullmatch(cell) is not None


def _refuse_error(cell: str) -> None:
    """Raise Unclear for a spreadsheet's error value."""
    if cell == UNCALCULATED:
        raise Unclear("this formula has no saved result", "open the workbook in a spreadsheet program and save it again")
    if is_error(cell):
        raise Unclear(f"{cell} is the error of a formula", "correct the formula, or empty the cell if the value is missing")


def decimal_mark(cells: Iterable[str]) -> str | None:
    """Infer a column's decimal mark (`.` or `,`), or return None if its cells are ambiguous."""
    for cell in cells:
        text = cell.translate(_BLANKS).removesuffix("%")
        if both := _BOTH_MARKS.fullmatch(text):
            return both[2] if both[1] != both[2] else None
        grouped = _GROUPED.fullmatch(text)
        if grouped and not re.match(r"[-+]?0[.,]", text):
            if text.count(grouped[1]) > 1:
                return "." if grouped[1] == "," else ","
            continue
        if one := _ONE_MARK.fullmatch(text):
            return one[1]
    return None


def number(cell: str, mark: str | None, whole: bool = False, example: str = "8000000") -> float:
    """Parse a number with the decimal mark `mark`. `whole` marks counts, which have no decimals.

    Raises Unclear, whose remedy shows `example` if the cell is not a number at all.
    """
    if mark == "." and cell[-1:].isdigit() and "," not in cell:  # fast path for most cells
        with suppress(ValueError):
            if math.isfinite(value := float(cell)):
                return value
    _refuse_error(cell)
    text = unicodedata.normalize("NFKC", cell).translate(_BLANKS)
    share = text.endswith("%")
    text = text.removesuffix("%")
    grouped = _GROUPED.fullmatch(text)
    if grouped and not re.match(r"[-+]?0[.,]", text):
        if mark is None and not whole:
            joined, parted = re.sub("[.,]", "", text), text.replace(",", ".")
            raise Unclear(f"{cell} may be {joined} or {parted}", f"write {joined} or {parted}0")
        if mark != grouped[1]:
            text = text.replace(grouped[1], "")
    elif mark and (other := "," if mark == "." else ".") in text:
        if not _BOTH_MARKS.fullmatch(text):
            raise Unclear(
                f"{cell} uses a different decimal mark from the rest of its column", f"write {text.replace(other, mark)}"
            )
        text = text.replace(other, "")
    try:
        found = float(text.replace(",", "."))
    except ValueError:
        raise Unclear(f'"{cell}" is not a number', f"write digits only, such as {example}") from None
    if found != found or abs(found) == float("inf"):
        raise Unclear(f'"{cell}" is not a number', f"write digits only, such as {example}")
    return found / 100 if share else found


def truth(cell: str) -> bool:
    """Parse a yes or a no. A missing value is a no. Raises Unclear."""
    _refuse_error(cell)
    text = cell.casefold()
    if text not in YES and text not in NO and text not in NOTHING and text not in MISSING_CODES:
        raise Unclear(f'"{cell}" is neither yes nor no', "write 1 or 0, or TRUE or FALSE")
    return text in YES


def day_first(cells: Iterable[str]) -> bool | None:
    """Infer whether a column's dates such as 5/6/1955 put the day first, or return None if they are ambiguous."""
    for cell in cells:
        parts = re.match(r"(\d{1,2})[/-](\d{1,2})[/-]\d{4}", cell)
        if parts and int(parts[1]) > 12:
            return True
        if parts and int(parts[2]) > 12:
            return False
    return None


@lru_cache(maxsize=8192)
def day(cell: str, is_day_first: bool | None = None, last: bool = False) -> date:
    """Parse a date.

    Args:
        cell: A day, a month (`1992-05`, `199205`) or a year. A time of day is ignored.
        is_day_first: How to read 5/6/1955, or None if that is not known.
        last: Whether a month or a year means its last day rather than its first.

    Raises:
        Unclear: The cell is not a date, or is ambiguous.
    """
    _refuse_error(cell)
    text = re.sub(r"[T ]\d{1,2}:\d\d[\d:.]*\s?(?:[AP]M)?\s?(?:Z|UTC|[-+][\d:]+)?$", "", cell.strip())
    year, month, number_of_day = "", "", ""
    if parts := re.fullmatch(r"(\d)[, ]?(\d{3})(?:[.,]0+)?", text):
        year = parts[1] + parts[2]
    elif parts := re.fullmatch(r"(\d{4})[-/.]?(\d\d)(?:\.0)?", text):
        year, month = parts.groups()
    elif (parts := re.fullmatch(r"(\d{4})[-/.](\d{1,2})[-/.](\d{1,2})", text)) or (
        parts := re.fullmatch(r"(\d{4})(\d{2})(\d{2})", text)
    ):
        year, month, number_of_day = parts.groups()
    elif parts := re.fullmatch(r"(\d{1,2})[.:]\s?(\d{1,2})[.:]\s?(\d{4})", text):
        number_of_day, month, year = parts.groups()
    elif parts := re.fullmatch(r"(\d{1,2})[/-](\d{1,2})[/-](\d{4})", text):
        if is_day_first is None and int(parts[1]) != int(parts[2]):
            raise Unclear(f"{cell} may begin with the day or with the month", "write dates as 1992-05-15")
        number_of_day, month, year = parts.groups() if is_day_first else (parts[2], parts[1], parts[3])
    elif parts := re.fullmatch(r"(?:(\d{1,2})(?:st|nd|rd|th|\.)?[ -]?)?([A-Za-z]{3})[a-z]*\.?,?[ -]?(\d{4})", text):
        number_of_day, month, year = parts[1] or "", _month(parts[2]), parts[3]
    elif parts := re.fullmatch(r"([A-Za-z]{3})[a-z]*\.? (\d{1,2})(?:st|nd|rd|th)?,? ?(\d{4})", text):
        number_of_day, month, year = parts[2], _month(parts[1]), parts[3]
    elif re.fullmatch(r"\d{1,2}[-/. ]\w{1,3}[-/. ]\d\d", text):
        raise Unclear(f"{cell} has a year of two digits", "write dates as 1992-05-15")
    elif re.fullmatch(r"\d{5}(?:\.\d+)?", text):
        raise Unclear(f"{cell} is not a date; it may be a spreadsheet's day number", "format the column as dates: 1992-05-15")
    try:
        month_number = int(month or (12 if last else 1))
        return date(
            int(year), month_number, int(number_of_day or (calendar.monthrange(int(year), month_number)[1] if last else 1))
        )
    except ValueError:
        raise Unclear(f'"{cell}" is not a date', "write dates as 1992-05-15, or a year") from None


def _month(word: str) -> str:
    """Return the number of a month from its three-letter name, or the invalid "0" for other text."""
    short = word.casefold()
    return str(_MONTHS.index(short) + 1) if short in _MONTHS else "0"
