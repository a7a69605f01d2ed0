"""Amounts as people write them, and the plain number that a scenario file needs: `9 million`, `1,200`, `2 weeks`."""

import re
from fractions import Fraction

_MILLIONS = {"thousand": 10**3, "million": 10**6, "mn": 10**6, "m": 10**6, "billion": 10**9, "bn": 10**9}
_DAYS = {"d": 1, "day": 1, "w": 7, "week": 7, "fortnight": 14, "month": 30, "m": 30, "quarter": 91, "year": 365, "y": 365}
"""Days in a period, as far as a delay needs them: a month counts 30, a year 365."""
_COUNTS = ("no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve")
_SPACES = "\u00a0\u2007\u2009\u202f"
"""Spaces that do not break a line, which programs put between thousands."""
_AMOUNT = re.compile(r"[$€£]?\s*([+-]?[0-9][0-9_ ,.'\u2019]*)\s*(%|[A-Za-z]*)(?:\s*(?:USD|dollars|persons|people))?")


def days_meant(text: str) -> str | None:
    """The number of days that a period means: `2 weeks`, `a month`, `14 days`; any other text as a number."""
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
    """The number of `months` or `years` that a period means: `one year` is 12 months; None for any other text."""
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
"""What people say of a share, and the number that comes nearest."""


def share_meant(text: str) -> str | None:
    """The share that a word means, `high`; None for other texts."""
    found = SCALE.get(text.strip().lower())
    return f"a share is a number: write {found:g}" if found is not None else None


def rule_meant(text: str) -> str | None:
    """The rule of decision that a text means: `50%`, `two thirds`, `simple_majority`; None for others."""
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
"""How people call rules of decision."""


def without_separators(digits: str) -> str:
    """The digits of a number without what divides its thousands: `1,200`, `1.200.000`, `1 200`, `1_200`, `1'200`."""
    plain = re.sub(r"[_ '\u2019]", "", digits)
    if re.fullmatch(r"[+-]?[0-9]{1,3}(?:\.[0-9]{3}){2,}(?:,[0-9]+)?", plain):
        return plain.replace(".", "").replace(",", ".")
    return re.sub(r",(?=[0-9]{3}(?:\D|$))", "", plain) if re.search(r",[0-9]{3}", plain) else plain.replace(",", ".")


def number_meant(text: str) -> str | None:
    """The number that a text means: `9,000,000`, `9_000_000`, `9 million`, `30%`."""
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
    """The number whose thousands a comma cut off at an offset of a line: `1200` for `1,200`; None for anything else."""
    before = re.search(r"(?<![0-9.])[1-9][0-9]{0,2}(?:,[0-9]{3})*,$", line[:offset])
    rest = re.match(r"[0-9]{3}(?:,[0-9]{3})*(?![0-9])", line[offset:])
    return (before.group() + rest.group()).replace(",", "") if before and rest else None
