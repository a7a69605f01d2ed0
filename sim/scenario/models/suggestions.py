"""Suggest corrections, ready to copy, for values of the wrong type and for unknown keys."""

import re
from calendar import monthrange
from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from typing import Any

from sim.rules.world.parameters import PARAMETERS
from sim.rules.world.tables.quantities import REGISTER
from sim.scenario.errors import nearest, quote
from sim.scenario.models.effects.quantities import ONLY_SET
from sim.scenario.models.introspection import Shape
from sim.scenario.reader.amount_suggestions import cut_number, days_meant, number_meant, period_meant, rule_meant, share_meant
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.languages import LANGUAGE_CODES
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.synonyms import meant_word
from sim.scenario.unmodelled import remedy_for_character, remedy_for_nuclear

SAID_OTHERWISE: dict[str, tuple[str, ...]] = {
    "alliance": ("focus", "organisation"),
    "amount": ("by",),
    "attacker": ("aggressor",),
    "sponsor": ("by",),
    "color": ("flag",),
    "colour": ("flag",),
    "chance": ("hazard", "weight", "per_year"),
    "condition": ("if", "when"),
    "country": ("state",),
    "date": ("at",),
    "day": ("at",),
    "description": ("summary", "definition", "text", "note"),
    "duration": ("days", "until"),
    "effect": ("do",),
    "effects": ("do",),
    "event": ("crisis", "of", "after"),
    "hook": ("what",),
    "if": ("condition",),
    "label": ("title",),
    "members": ("signatories",),
    "name": ("title", "organisation"),
    "notice": ("exit_months",),
    "probability": ("hazard", "weight", "per_year"),
    "rate": ("per_year",),
    "text": ("definition", "summary"),
    "troops": ("personnel",),
    "type": ("kind", "what"),
    "value": ("to", "by"),
    "victim": ("target",),
}
"""Keys that authors commonly try, with the likely intended keys. The first that is valid and still absent is suggested."""

SAID_ELSEWHERE: dict[str, tuple[str, str]] = {
    "to": ("shift", "`shift` adds an amount under `by`; `set` gives a value under `to`"),
    "option": ("on", "test it next to `on`: if: chosen(EVENT) == 'OPTION'"),
    "if": ("do", "write `if` beside the effect, not inside it: {if: CONDITION, EFFECT: {...}}"),
    "when": ("do", "write `if` beside the effect, not inside it: {if: CONDITION, EFFECT: {...}}"),
    "requires": ("do", "write `if` beside the effect, not inside it: {if: CONDITION, EFFECT: {...}}"),
    "delay": ("do", "an effect has no delay of its own: write another event with `after` and `delay`"),
}
"""Commonly misplaced keys, each with the parent key under which it is tried and the suggestion."""

SHOWN_ITEMS = 6
"""Maximum number of list items shown in a suggestion."""
_TRUTHS = {"yes": "true", "on": "true", "y": "true", "1": "true", "no": "false", "off": "false", "n": "false", "0": "false"}
_MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")


def id_called(written: MergedSource, name: str, sections: Iterable[str]) -> str | None:
    """Suggest the id for a display name (`write FER` for Ferrara) or the start of one state's name, or return None."""
    wanted, begun = name.casefold(), []
    for section in sections:
        entries = written.value((section,))
        for one, entry in entries.items() if isinstance(entries, dict) else ():
            told = entry.get("name") if isinstance(entry, dict) else None
            texts = told.values() if isinstance(told, dict) else [told]
            if any(isinstance(text, str) and text.casefold() == wanted for text in texts):
                return f"write {one}"
            if section == "states" and any(isinstance(text, str) and text.casefold().startswith(wanted) for text in texts):
                begun.append(one)
    return f"did you mean {quote(begun[0])}?" if len(begun) == 1 and len(wanted) >= 3 else None


def remedy_for_value(shape: Shape, value: Any) -> str | None:
    """Suggest how to write a value of the wrong type in the expected form, or return None if the intent is unclear."""
    if shape.is_dated_names():
        return _as_one(value)
    if isinstance(value, str) and (meant := meant_word(value, shape.choices())):
        return f"write {meant}"
    if shape.is_mapping() and not _may_be(shape, float):
        return _as_mapping(shape, value)
    if _may_be(shape, bool) and not _may_be(shape, float):
        found = _TRUTHS.get(str(value).lower())
        return f"write {found}" if found and not isinstance(value, bool) else None
    if isinstance(value, str) and (_may_be(shape, float) or _may_be(shape, int)):
        truth = _TRUTHS.get(value.lower()) if _may_be(shape, bool) else None
        between = re.fullmatch(r"([0-9.]+) ?(?:-|to|\.\.) ?([0-9.]+)", value)
        if between and "with its range" in shape.needed():
            low, high = sorted(float(part) for part in between.groups())
            return f"write {{value: {(low + high) / 2:g}, range: [{low:g}, {high:g}]}}"
        if "from 0 to 1" in shape.needed() and (share := share_meant(value)):
            return share
        return f"write {truth}" if truth else days_meant(value) if _may_be(shape, int) else number_meant(value)
    if shape.is_list():
        return _as_list(value, shape.child(1) is not None and shape.child(2) is None)
    return _as_one(value) if _may_be(shape, str) else None


def _as_one(value: Any) -> str | None:
    """Suggest a single name in place of a list of names."""
    if not isinstance(value, list) or not all(isinstance(one, str) for one in value):
        return None
    return f"write {value[0]}" if len(value) == 1 else "a single value, without brackets" if value else None


def _may_be(shape: Shape, kind: type) -> bool:
    return any(way.annotation is kind for way in shape.alternatives())


def _as_mapping(shape: Shape, value: Any) -> str | None:
    """Suggest a mapping in place of a list of names or a single word, or else show an example of the expected mapping."""
    entry = shape.child("x")
    if isinstance(value, list) and value and entry is not None and all(isinstance(one, str) for one in value):
        inside = "{}" if entry.is_mapping() else "false" if _may_be(entry, bool) else "0"
        return f"write {{{', '.join(f'{one}: {inside}' for one in value[:SHOWN_ITEMS])}}}"
    keys = shape.key_names()
    if tuple(keys[: len(LANGUAGE_CODES)]) == LANGUAGE_CODES:
        return "write the text after the colon" if value is None else "put the text in quotes"
    if isinstance(value, str):
        for key in keys:
            child = shape.child(key)
            if child is not None and value in child.choices():
                return f"write {{{key}: {value}}}"
    example = shape.example()
    if example is not None:
        return f"such as {example}"
    needed = [key for key in keys if (child := shape.child(key)) is not None and child.required] or list(keys)
    more = ", …" if len(needed) > SHOWN_ITEMS else ""
    return f"such as {{{', '.join(f'{key}: …' for key in needed[:SHOWN_ITEMS])}{more}}}" if needed else None


def _as_list(value: Any, is_pair: bool) -> str | None:
    """Suggest a list in place of a single item or of several in one string. `is_pair` asks for exactly two items."""
    if isinstance(value, dict):
        return "begin each item with a hyphen: " + " ".join(f"- {key}: …" for key in list(value)[:2]) if value else None
    if not isinstance(value, str):
        return None
    parts = [part.strip() for part in re.split(r"[,;]|\band\b", value)]
    if len(parts) == 1 and re.fullmatch(r"[A-Za-z]\w*-[A-Za-z]\w*", value):
        parts = value.split("-")
    if is_pair and len(parts) == 1:
        parts.append("…")
    return f"write [{', '.join(parts)}]" if all(parts) else None


OTHER_CALENDARS = "dates are Gregorian, such as 2010-06-11: convert those of another calendar first"


def remedy_for_day(value: Any) -> str | None:
    """Suggest the ISO date for `3.5.1991`, `1991-5-3`, `1991/05/03`, `3 May 1991` or a bare year (its first day).

    For a date in another calendar or before the year 1, the suggestion explains the limit and a workaround.
    """
    text = str(value).strip()
    year_first = re.fullmatch(r"([0-9]{4})[-./]([0-9]{1,2})[-./]([0-9]{1,2})", text)
    day_first = re.fullmatch(r"([0-9]{1,2})\.([0-9]{1,2})\.([0-9]{4})", text)
    year = re.fullmatch(r"[0-9]{4}", text)
    named = re.fullmatch(r"(?:([0-9]{1,2})\.? )?([A-Za-z]{3})[a-z]*\.?(?: ([0-9]{1,2}),)? ([0-9]{4})", text)
    if early := _before_our_era(text):
        return early
    if readings := _readings_of_slashes(text):
        return f"write {' or '.join(readings)}{', whichever is meant' if len(readings) > 1 else ''}"
    try:
        if named and named.group(2).lower() in _MONTHS:
            month = 1 + _MONTHS.index(named.group(2).lower())
            return f"write {date(int(named.group(4)), month, int(named.group(1) or named.group(3) or 1)).isoformat()}"
        if year_first:
            return f"write {date(*(int(part) for part in year_first.groups())).isoformat()}"
        if day_first:
            day, month, of = (int(part) for part in day_first.groups())
            return f"write {date(of, month, day).isoformat()}"
        if year:
            return f"write {date(int(text), 1, 1).isoformat()}"
    except ValueError:
        return _leap_day_of_the_julian_calendar(text) or _last_of_month(text)
    return OTHER_CALENDARS if re.search(r"[0-9]", text) else None


def _readings_of_slashes(text: str) -> list[str]:
    """Return the ISO dates that `4/5/2000` or `4-5-2000` can mean, with the day-first reading first."""
    found = re.fullmatch(r"([0-9]{1,2})[-/]([0-9]{1,2})[-/]([0-9]{4})", text)
    if found is None:
        return []
    first, second, year = map(int, found.groups())
    readings = []
    for month, day in dict.fromkeys(((second, first), (first, second))):
        with suppress(ValueError):
            readings.append(date(year, month, day).isoformat())
    return readings


YEARS_ADDED = 1000
"""The suggested offset for making years before 1 representable."""


def _before_our_era(text: str) -> str | None:
    """Suggest a workaround for a year before 1, such as `431 BC` or its ISO 8601 form `-0430-04-12`, or return None."""
    signed = re.fullmatch(r"(-[0-9]{1,4}|0000)(-[0-9]{2}-[0-9]{2})?", text)
    worded = re.fullmatch(r"([0-9]{1,4}) ?(?:BC|BCE|B\.C\.)", text, re.IGNORECASE)
    if not signed and not worded:
        return None
    year = int(signed.group(1)) if signed else 1 - int(worded.group(1)) if worded else 0
    if year + YEARS_ADDED < 1:
        return "years before 1 cannot be written: count from an epoch of your own"
    day = (signed.group(2) if signed else None) or "-01-01"
    return f"years before 1 cannot be written: add {YEARS_ADDED} to every year of the scenario, here {year + YEARS_ADDED:04}{day}"


def _last_of_month(text: str) -> str | None:
    """Suggest the last day of the month for a date such as 2001-02-30, or return None."""
    parts = re.fullmatch(r"([0-9]{4})-(0[1-9]|1[0-2])-[0-9]{2}", text)
    if parts is None:
        return None
    year, month = int(parts.group(1)), int(parts.group(2))
    return f"the last day of that month is {year:04}-{month:02}-{monthrange(year, month)[1]}"


def _leap_day_of_the_julian_calendar(text: str) -> str | None:
    """Suggest the Gregorian date for a 29 February that exists only in the Julian calendar, as in 1700, or return None."""
    leap = re.fullmatch(r"([0-9]{2})00-02-29", text)
    if leap is None or leap.group(1) == "00":
        return None
    century = int(leap.group(1))
    behind = century - century // 4 - 2  # days the Julian calendar lags, since the previous such date
    return f"that day is Julian: write {date.fromordinal(date(century * 100, 2, 28).toordinal() + behind)}"


def remedy_for_length(written: MergedSource, path: KeyPath) -> str | None:
    """Suggest a two-item list in place of one with fewer or more items. An integer may be half of a decimal number."""
    value = written.value(path)
    if not isinstance(value, list) or not value or not all(isinstance(one, str | int | float) for one in value):
        return None
    fault = written.fault("", path, "")
    line = fault.source_line[fault.place.column - 1 :] if fault.place and fault.source_line else ""
    # The text is read again, because the number 05 in `80,05` has lost its zero.
    number = r"([-+]?[0-9]+)(?:[.,]([0-9]+))?"
    pair = re.match(rf"\[\s*{number}(?:\s*[;,]\s*|\s+){number}\s*\]", line)
    if pair and ((pair[2] and pair[4]) or re.search(r"[;\s]", line[pair.end(1) : pair.start(3)])):
        first, second = (".".join(filter(None, pair.group(index, index + 1))) for index in (1, 3))
        return f"write [{first}, {second}], with a decimal point in a number and a comma between the two"
    if len(value) > 2 and any(isinstance(one, int) for one in value[:2]):
        return "write two numbers, each with a decimal point, not a comma"
    return f"write [{value[0]}, {value[1] if len(value) > 1 else '…'}]"


def remedy_for_position(written: MergedSource, path: KeyPath) -> str | None:
    """Suggest the pair for an `at` that is written as `[44.1° N, 79.8° E]` or `{lat: 44.1, lon: 79.8}`, or return None."""
    path = path[:-1] if path[-2:-1] == ("at",) else path
    value, degrees = written.value(path) if path[-1] == "at" else None, {}
    if isinstance(value, dict):
        degrees = {{"lon": "E", "lng": "E", "lat": "N"}.get(str(key)[:3]): number for key, number in value.items()}
    elif isinstance(value, list | str) and not re.search(r"°\s*[0-9]", str(value)):  # minutes would be taken for degrees
        for number, side in re.findall(r"(?<![0-9.,-])([0-9]+(?:\.[0-9]+)?)\s*°?\s*([NSEW])\b", str(value)):
            degrees["E" if side in "EW" else "N"] = f"{'-' * (side in 'WS')}{number}"
    return f"write [{degrees['E']}, {degrees['N']}], longitude first" if degrees.keys() == {"E", "N"} else None


def remedy_for_period(path: KeyPath, value: Any) -> str | None:
    """Suggest a number of months, years or km where the key names the unit, as in `exit_months: one year`."""
    unit = str(path[-1]).rpartition("_")[2]
    if unit == "km" and (number := re.fullmatch(r"([0-9.]+) ?km", str(value))):
        return f"write {number[1]}"
    return period_meant(value, unit) if isinstance(value, str) and unit in ("months", "years") else None


def remedy_for_range(written: MergedSource, path: KeyPath) -> str | None:
    """Suggest swapping latitude and longitude if that would bring the latitude into range."""
    place = written.value(path[:-1])
    if path[-2:] == ("at", 1) and isinstance(place, list):
        longitude, latitude = place[:2]
    elif path[-1] == "latitude" and isinstance(place, dict):
        latitude, longitude = place.get("latitude"), place.get("longitude")
    else:
        return None
    if not isinstance(latitude, int | float) or not isinstance(longitude, int | float):
        return None
    if abs(longitude) > 90 or abs(latitude) > 180:
        return None
    return f"the two are swapped: {remedy_for_swap(written, path, longitude, latitude)}"


def remedy_for_swap(written: MergedSource, path: KeyPath, longitude: float, latitude: float) -> str:
    """Suggest the swapped coordinates, in the form in which the file has the location at `path`."""
    if written.inside(path)[1][-1:] == ("latitude",):
        return f"write latitude: {longitude:g}, longitude: {latitude:g}"
    return f"write [{latitude:g}, {longitude:g}], longitude first"


def remedy_for_rule(words: str, value: Any) -> str | None:
    """Suggest a fix for a value that failed a validator with the message `words`, or return None."""
    if words.startswith("a rule is "):
        return rule_meant(str(value))
    if not isinstance(value, dict):
        return None
    if words.startswith("an event needs exactly one of") and "when" in value and {"at", "after", "on"} & set(value):
        return "put an additional condition under `if`"
    percent = re.match("a share must be from 0 to 1, unlike (\\w+)", words)
    number = value.get(percent.group(1)) if percent else None
    return f"write {number / 100:g}" if isinstance(number, int | float) and 1 < number <= 100 else None


def remedy_for_key(written: MergedSource, path: KeyPath, shape: Shape | None) -> str | None:
    """Suggest a fix for an unknown key from its context: text cut off by a comma, a variable name, or a misplaced key."""
    key, value = str(path[-1]), written.value(path)
    if value is None:
        return _cut_by_a_comma(written, path)
    is_change = len(path) > 1 and path[-2] in ("shift", "set")
    if is_change:
        for sort, section in (("flag", "flags"), ("variable", "variables")):
            if key in (written.value((section,)) or {}):
                amount = "to" if path[-2] == "set" else "by"
                return f"{key} is a {sort}: write {path[-2]}: {{{sort}: {key}, {amount}: {_plain(value)}}}"
    if remedy := remedy_for_unmodelled(path, value if is_change else written.value((*path[:-1], "state"))):
        return remedy
    if is_change:
        if any(quantity.name == key and not quantity.is_written for quantity in REGISTER):
            return f"the model computes {key}, which conditions can read but no effect changes: remove this effect"
        if key in ONLY_SET:
            return f"{key} is no number: write set: {{{key}: {_plain(value)}, to: {'democracy' if key == 'regime' else 'true'}}}"
    if len(path) == 1 and any(parameter.name == key for parameter in PARAMETERS):
        return f"{key} is a parameter: write `parameters: {{{key}: {_plain(value)}}}`"
    if key in SAID_ELSEWHERE:
        place, remedy = SAID_ELSEWHERE[key]
        if place in path[-3:-1] or (place == "do" and len(path) > 4 and path[-4] == "do"):
            return remedy
    names = shape.key_names() if shape is not None else ()
    there = written.value(path[:-1]) or {}
    meant = next((name for name in SAID_OTHERWISE.get(key, ()) if name in names and name not in there), None)
    return f"did you mean {quote(meant)}?" if meant and not nearest(key, names, 1) else None


def remedy_for_unmodelled(path: KeyPath, state: object = None) -> str | None:
    """Return the remedy for an unknown key about a character or nuclear weapons, or None. `state` is the one that is meant."""
    key, holder = str(path[-1]), path[-2] if len(path) > 1 else None
    if path[0] == "states" and len(path) > 2:
        state, holder = path[1], "states" if len(path) == 3 else holder
    return remedy_for_character(key, holder, state) or remedy_for_nuclear(key)


def _plain(value: Any) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def _cut_by_a_comma(written: MergedSource, path: KeyPath) -> str | None:
    """Explain a key without a value that arose because a comma ended the previous value inside `{...}`."""
    fault = written.fault("", path, "", at_key=True)
    if fault.place is None or fault.source_line is None:
        return None
    before = fault.source_line[: fault.place.column - 1].rstrip()
    if not before.endswith(","):
        return None
    if number_cut := cut_number(fault.source_line, fault.place.column - 1):
        return f"a comma ends a value here: write {number_cut}"
    number = re.search(r"[-+]?(?<![0-9])[0-9]+,$", before)
    if number and str(path[-1]).isdigit():
        return f"a decimal is written with a point: {number.group()[:-1]}.{path[-1]}"
    return "a comma ends a value here: put the whole text in quotes"
