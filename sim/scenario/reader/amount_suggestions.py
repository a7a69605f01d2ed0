"""Suggest the plain number that a scenario needs for an informal amount such as `9 million`, `1,200` or `2 weeks`."""

import re
from fractions import Fraction

_MILLIONS = {"thousand": 10**3, "million": 10**6, "mn": 10**6, "m": 10**6, "billion": 10**9, "bn": 10**9}
_DAYS = {"d": 1, "day": 1, "w": 7, "week": 7, "fortnight": 14, "month": 30, "m": 30, "quarter": 91, "year": 365, "y": 365}
"""Days per unit of time, approximated for delays: a month is 30 days and a year 365."""
_COUNTS = ("no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve")
_SPACES = "\u00a0\u2007\u2009\u202f"
"""Non-breaking spaces that programs use as thousands separators."""
LONGEST_AMOUNT = 80
"""Longer texts get no suggestion, because the patterns take quadratic time."""
_AMOUNT = re.compile(r"[$€£]?\s*([+-]?[0-9][0-9_ ,.'\u2019]*)\s*(%|[A-Za-z]*)(?:\s*(?:USD|dollars|persons|people))?")


def days_meant(text: str) -> str | None:
    """Suggest a number of days for a period such as `2 weeks` or `a month`. Other text is passed to `number_meant`."""
    if len(text) > LONGEST_AMOUNT:
        return None
    found = re.fullmatch(r"([0-9]+(?:[.,][0-9]+)?|[a-z]+)?\s*([a-z]+?)s?", text.strip().lower())
    if found is None or found.group(2) not in _DAYS:
        return number_meant(text)
    written = found.group(1) or "a"
    if written[0].isdigit():
        count = float(written.replace(",", "."))
    elif written in ("a", "an", *_COUNTS):
        count = 1 if written in ("a", "an") else _COUNTS.index(written)
    else:
        return None
    return f"write {round(count * _DAYS[found.group(2)])}"


def period_meant(text: str, unit: str) -> str | None:
    """Suggest a number of `months` or `years` for a period (`one year` is 12 months), or return None if it is not one."""
    days = days_meant(text)
    length = {"months": _DAYS["month"], "years": _DAYS["year"]}.get(unit)
    if days is None or length is None or re.fullmatch(r"[0-9., ]+", text):
        return days
    count = int(float(days.removeprefix("write "))) / (length if unit == "years" else _DAYS["year"] / 12)
    return f"write {max(1, round(count))}"


SCALE = {
    "very low": 0.1,
    "low": 0.2,
    "weak": 0.2,
    "medium": 0.5,
    "middling": 0.5,
    "strong": 0.8,
    "high": 0.8,
    "very high": 0.9,
    "full": 1,
}
"""Informal words for a share, with the nearest number."""


def share_meant(text: str) -> str | None:
    """Suggest a share for a word such as `high`, or return None."""
    found = SCALE.get(text.strip().lower())
    return f"a share is a number: write {found:g}" if found is not None else None


def rule_meant(text: str) -> str | None:
    """Suggest a decision rule for a text such as `50%`, `two thirds` or `simple_majority`, or return None."""
    plain = re.sub(r"[ _-]+", " ", text.strip().lower())
    said = next((rule for words, rule in RULES if re.search(words, plain)), None)
    percent = re.fullmatch(r"([0-9]{1,3})(?:[.,][0-9]+)? ?%?", plain)
    if said is None and percent and 50 < int(percent[1]) <= 100:
        share = Fraction(int(percent[1]), 100).limit_denominator(10)
        said = f"{share.numerator}/{share.denominator}"
    return f"write {said}" if said else None


RULES = (
    (r"two ?thirds|^6[67] ?%?$|^qualified", "2/3"),
    (r"three (?:quarters|fourths)", "3/4"),
    (r"majority|^half|^50 ?%?$|^51 ?%?$", "majority"),
    (r"unanim|^veto", "unanimity"),
    (r"everybody|everyone|^all$|agreement", "consensus"),
)
"""Patterns for informal names of decision rules."""


def without_separators(digits: str) -> str:
    """Remove the thousands separators from `1,200`, `1.200.000`, `1 200`, `1_200` or `1'200`."""
    plain = re.sub(r"[_ '\u2019]", "", digits)
    if re.fullmatch(r"[+-]?[0-9]{1,3}(?:\.[0-9]{3}){2,}(?:,[0-9]+)?", plain):
        return plain.replace(".", "").replace(",", ".")
    return re.sub(r",(?=[0-9]{3}(?:\D|$))", "", plain) if re.search(r",[0-9]{3}", plain) else plain.replace(",", ".")


def number_meant(text: str) -> str | None:
    """Suggest a number for a text such as `9,000,000`, `9_000_000`, `9 million` or `30%`, or return None."""
    if len(text) > LONGEST_AMOUNT:
        return None
    found = _AMOUNT.fullmatch(re.sub(f"[{_SPACES}]", " ", text.strip()))
    if found is None:
        return None
    digits, unit = found.group(1).strip(), found.group(2).lower()
    unit = "" if unit in ("usd", "dollars", "persons", "people") else unit
    plain = without_separators(digits)
    try:
        number = float(plain)
    except ValueError:
        return None
    if unit in ("day", "days"):
        unit = ""
    if unit and unit != "%" and unit not in _MILLIONS:
        return None
    number = number / 100 if unit == "%" else number * _MILLIONS.get(unit, 1)
    return f"write {number:.15g}"


def cut_number(line: str, offset: int) -> str | None:
    """Return the number that a thousands comma split just before `offset` (`1200` for `1,200`), or None."""
    before = re.search(r"(?<![0-9.])[1-9][0-9]{0,2}(?:,[0-9]{3}){0,5},$", line[:offset])
    rest = re.match(r"[0-9]{3}(?:,[0-9]{3})*(?![0-9])", line[offset:])
    return (before.group() + rest.group()).replace(",", "") if before and rest else None
