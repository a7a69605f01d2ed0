"""Code domestic support for the focus organisation from polls up to the cut-off date, or by judgement where there are none."""

from typing import Any

from assets.recipe.coding.coded import Coded, Series, coded, plain_sum
from assets.recipe.coding.dates import first_day
from assets.recipe.coding.record import CodingSources

PERCENT = 100.0


def opinion(record: CodingSources, state: str) -> Series:
    """Return domestic support at each of the state's knots, from 0 to 1."""
    rule = record.rule["opinion"]
    knots = rule["knots"].get(state)
    if knots is None:
        return {record.beginning: _judged(rule, rule["elsewhere"])}
    return {first_day(day): _knot(record, entry) for day, entry in knots.items()}


def _knot(record: CodingSources, entry: dict[str, Any] | list[dict[str, Any]]) -> Coded:
    """Return the value at a knot: a judgement, or the mean of its poll readings."""
    rule = record.rule["opinion"]
    if isinstance(entry, dict):
        return _judged(rule, entry)
    readings = [_reading(record, reading) for reading in entry]
    told = [f"{_name(reading)} {value:.2f}" for reading, value in zip(entry, readings, strict=True)]
    return coded(plain_sum(readings) / len(readings), rule["half_range"], f"polls: {'; '.join(told)}")


def _name(reading: dict[str, Any]) -> str:
    """Return the source label of a poll reading: the question and the key path to its number."""
    return f"{reading['question']} ({' '.join(str(step) for step in reading['for'])})"


def _judged(rule: dict[str, Any], entry: dict[str, Any]) -> Coded:
    """Return a value set by judgement, with the reason as its source."""
    return coded(entry["judgement"], rule["half_range"], f"judgement: {entry['why']}")


def _reading(record: CodingSources, reading: dict[str, Any]) -> float:
    """Return the support measured by one poll, from 0 to 1."""
    rule = record.rule["opinion"]
    results = _poll(record, reading)["results_pct"]
    support = _number(results, reading["for"])
    if "against" in reading:
        support *= PERCENT / (support + _number(results, reading["against"]))
    factor = {"union": rule["factor_union"], "friend": rule["factor_friend"]}.get(reading.get("factor", ""), 1.0)
    return factor * support / PERCENT


def _poll(record: CodingSources, reading: dict[str, Any]) -> dict[str, Any]:
    """Find a poll by state, part of its question and optionally date. Raises ValueError unless exactly one matches."""
    state, question, when = reading["poll"], reading["question"], str(reading.get("when", ""))
    found = [
        poll
        for poll in record.polls
        if poll["state"] == state and question in poll["question"] and str(poll["date"]).startswith(when)
    ]
    if len(found) != 1:
        raise ValueError(f"opinion.yaml has {len(found)} polls of {state} that ask {question!r} {when}")
    return found[0]


def _number(results: Any, way: list[Any]) -> float:
    """Return the number at a key path."""
    for step in way:
        results = {str(key): value for key, value in results.items()}[str(step)]
    return float(results)
