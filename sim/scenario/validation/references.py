"""Check that every reference to a state, organisation, event or parameter names one that exists.

The check runs on the raw data instead of the validated scenario, so that misspelt ids are reported together with type errors.
References in effects and conditions are checked when those are compiled.
"""

from collections.abc import Collection, Iterable, Iterator
from typing import Any

from sim.rules.world.parameters import PARAMETERS
from sim.scenario.errors import Diagnostic, declare_or_use, did_you_mean, quote
from sim.scenario.models.event_search import suggest_event
from sim.scenario.models.suggestions import id_called
from sim.scenario.reader.document import IDENTIFIER, KeyPath
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.reader.pair_keys import split_pair
from sim.scenario.unmodelled import remedy_for_nuclear
from sim.scenario.validation.pydantic_errors import dotted

ANY, KEY = "*", "<key>"
"""Pattern wildcards: any entry of a mapping or list, and the key of any entry."""

STATES, ORGANISATIONS = ("states",), ("organisations",)
REFERENCES: tuple[tuple[tuple[str, ...], tuple[str, ...]], ...] = (
    (("focus",), ORGANISATIONS),
    (("play",), STATES),
    (("labels", KEY), ("flags", "variables")),
    (("states", ANY, "neighbours", ANY), STATES),
    (("disputes", ANY, "between", ANY), STATES),
    (("organisations", ANY, "leading"), STATES),
    (("organisations", ANY, "chair"), STATES),
    (("organisations", ANY, "secretary"), STATES),
    (("organisations", ANY, "secretaries", KEY), STATES),
    (("organisations", ANY, "members", KEY), STATES),
    (("organisations", ANY, "charter", "arbiter"), ORGANISATIONS),
    (("organisations", ANY, "charter", "votes", ANY, "veto", ANY), STATES),
    (("organisations", ANY, "charter", "force", "station"), STATES),
    (("organisations", ANY, "charter", "open_to", ANY), STATES),
    (("organisations", ANY, "charter", "organs", ANY, "held_by"), STATES),
    (("units", ANY, "organisation"), ORGANISATIONS),
    (("units", ANY, "owner"), STATES),
    (("units", ANY, "home"), STATES),
    (("bases", ANY, "host"), STATES),
    (("bases", ANY, "holder"), (*STATES, *ORGANISATIONS)),
    (("routes", ANY, "from"), STATES),
    *((("routes", ANY, key, ANY), STATES) for key in ("to", "through")),
    (("stocks", ANY, "state"), STATES),
    *((("supplies", ANY, key), STATES) for key in ("from", "to")),
    (("supplies", ANY, "stock"), ("stocks",)),
    (("budgets", ANY, "payer"), STATES),
    (("budgets", ANY, "organisation"), ORGANISATIONS),
    *((("budgets", ANY, key, KEY), STATES) for key in ("contributions", "transfers")),
    *((("garrisons", ANY, key), STATES) for key in ("location", "commander", "payer")),
    (("indicators", ANY, "states", ANY), STATES),
    (("clauses", ANY, "organisation"), ORGANISATIONS),
    (("clauses", ANY, "tabled_by", ANY), STATES),
    (("office_risks", ANY, "state"), STATES),
    (("choices", KEY), ("events",)),
    (("hazards", ANY, "state"), STATES),
    (("hazards", ANY, "aggressor"), STATES),
    (("expect", ANY, "measure"), ("measures",)),
    (("map", "pieces", ANY, "owner", ANY), STATES),
    (("map", "pieces", ANY, "control", ANY), STATES),
    (("map", "shown_as", KEY), STATES),
    (("map", "background", KEY), ORGANISATIONS),
    (("map", "union"), ORGANISATIONS),
    (("events", ANY, "after"), ("events",)),
    (("events", ANY, "on", "state"), STATES),
    (("events", ANY, "on", "other"), STATES),
    (("events", ANY, "on", "organisation"), ORGANISATIONS),
    (("events", ANY, "on", "crisis"), ("events",)),
    (("events", ANY, "decider"), STATES),
    (("events", ANY, "crisis", "target"), STATES),
    (("events", ANY, "crisis", "aggressor"), STATES),
    (("events", ANY, "crisis", "in"), STATES),
    (("actors", ANY, "sponsor"), STATES),
    (("actors", ANY, "base"), STATES),
    (("bookmarks", ANY, "seats", KEY), STATES),
    (("bookmarks", ANY, "fight"), ("events",)),
    (("cards", ANY, "bookmark"), ("bookmarks",)),
    (("cards", ANY, "also", ANY), ("bookmarks",)),
    (("cards", ANY, "seats", ANY), STATES),
)
"""The path pattern of each reference, with the sections in which its target must be a key."""

AT_HOME = ("station", "home")
"""The key and the word by which a rapid reaction force has no common station."""
OPTIONAL = ("measures", "flags", "variables", "stocks")
"""Sections that may be absent, in which case they count as empty."""
SINGULAR = {
    "states": "state", "organisations": "organisation", "events": "event", "measures": "measure", "flags": "flag",
    "variables": "variable", "bookmarks": "bookmark", "stocks": "stock",
}  # fmt: skip
Ways = dict[tuple[str, ...], list[tuple[KeyPath, Any]]]
"""A cache of the matches of each pattern prefix; the empty pattern matches the root. Many patterns share a costly prefix."""


def reference_errors(written: MergedSource) -> list[Diagnostic]:
    """Return an error for every reference to something that does not exist."""
    faults = []
    ways: Ways = {(): [((), written.data)]}
    for pattern, sections in REFERENCES:
        if not all(_is_sound(written, section) for section in sections):
            continue
        known = {name for section in sections for name in written.mapping(section)}
        for path, name in _named(ways, pattern):
            if isinstance(name, str) and name not in known and IDENTIFIER.fullmatch(name) and (path[-1], name) != AT_HOME:
                faults.append(_unknown(written, path, name, sections, pattern[-1] == KEY))
    if _is_sound(written, "states"):
        faults += pair_errors(written)
    faults += parameter_errors(written)
    return faults


def pair_errors(written: MergedSource) -> list[Diagnostic]:
    """Return errors for pairs that are not two different known states, or that occur twice."""
    states = written.mapping("states")
    faults: list[Diagnostic] = []
    seen: dict[frozenset[str], str] = {}
    for key in written.mapping("pairs"):
        path = ("pairs", key)
        two = split_pair(key, states)
        if two is None:
            faults += _bad_pair(written, path, key, states)
        elif two[0] == two[1]:
            faults.append(written.fault("self-pair", path, f"{quote(key)} pairs a state with itself", at_key=True))
        elif frozenset(two) in seen:
            message = f"{quote(key)} is the pair {quote(seen[frozenset(two)])} in the other order"
            hint = "one entry covers both directions: dependence_back, grievance_back"
            faults.append(written.fault("duplicate-pair", path, message, hint, at_key=True))
        else:
            seen[frozenset(two)] = key
    return faults


def _bad_pair(written: MergedSource, path: KeyPath, key: str, states: Collection[str]) -> list[Diagnostic]:
    """Return the errors for a pair key that is not two known states."""
    parts = key.split("-")
    if len(parts) != 2 or not all(parts):
        message = f"the key of a pair is two states joined by a hyphen, such as KGZ-RUS, not {quote(key)}"
        return [written.fault("bad-pair", path, message, at_key=True)]
    faults = []
    for part in dict.fromkeys(parts):
        if part not in states:
            message = f"{dotted(path)}: there is no state {quote(part)}"
            hint = did_you_mean(part, states) or declare_or_use(STATES, states)
            faults.append(written.fault("unknown-state", path, message, hint, at_key=True))
    return faults


def parameter_errors(written: MergedSource) -> list[Diagnostic]:
    """Return errors for unknown parameters and for values outside a parameter's declared range."""
    known = {parameter.name: parameter for parameter in PARAMETERS}
    faults = []
    for name, value in written.mapping("parameters").items():
        path: KeyPath = ("parameters", name)
        if name not in known:
            message = f"there is no parameter {quote(name)}"
            hint = remedy_for_nuclear(name) or did_you_mean(name, known)
            faults.append(written.fault("unknown-parameter", path, message, hint, at_key=True))
            continue
        low, high = known[name].low, known[name].high
        for inside, number in _numbers(value):
            if not low <= number <= high:
                message = f"{dotted(path)} is {number:g}, outside its range {low:g} to {high:g} ({known[name].meaning})"
                faults.append(written.fault("out-of-range", path + inside, message))
                break
    return faults


def _numbers(value: Any) -> Iterator[tuple[KeyPath, float]]:
    """Yield the numbers in a quantity with their relative paths."""
    if isinstance(value, dict):
        yield from _plain_number(value.get("value"), ("value",))
        bounds = value.get("range")
        for index, bound in enumerate(bounds if isinstance(bounds, list) else ()):
            yield from _plain_number(bound, ("range", index))
    yield from _plain_number(value, ())


def _plain_number(value: Any, path: KeyPath) -> Iterator[tuple[KeyPath, float]]:
    if isinstance(value, int | float) and not isinstance(value, bool):
        yield path, float(value)


def _is_sound(written: MergedSource, section: str) -> bool:
    """Return False for a section that is invalid as a whole. The schema reports that, and references to it are skipped."""
    found = written.data.get(section)
    return (isinstance(found, dict) and bool(found)) or (section in OPTIONAL and section not in written.data)


def _named(ways: Ways, pattern: tuple[str, ...]) -> list[tuple[KeyPath, Any]]:
    """Return every value (or key) that matches a pattern, with its path."""
    if pattern not in ways:
        above, part = _named(ways, pattern[:-1]), pattern[-1]
        if part == KEY:
            ways[pattern] = [((*path, key), key) for path, node in above if isinstance(node, dict) for key in node]
        elif part == ANY:
            ways[pattern] = [((*path, key), child) for path, node in above for key, child in _entries(node)]
        else:
            ways[pattern] = [((*path, part), node[part]) for path, node in above if isinstance(node, dict) and part in node]
    return ways[pattern]


def _entries(node: Any) -> Iterable[tuple[Any, Any]]:
    """Return the entries of a mapping or list, and none for anything else."""
    return node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ()


def _unknown(written: MergedSource, path: KeyPath, name: str, sections: tuple[str, ...], at_key: bool) -> Diagnostic:
    """Return the error for a reference to an unknown id."""
    candidates = [candidate for section in sections for candidate in written.mapping(section)]
    words = " or ".join(SINGULAR[section] for section in sections)
    message = f"{dotted(path[:-1] if at_key else path)}: there is no {words} {quote(name)}"
    key = f"unknown-{SINGULAR[sections[0]]}"
    meant = suggest_event(name, written.mapping("events")) if sections == ("events",) else did_you_mean(name, candidates)
    hint = id_called(written, name, sections) or meant or declare_or_use(sections, candidates)
    if "states" in sections and name in written.mapping("groups"):
        hint = f"{name} is a group: name one of its states here"
    return written.fault(key, path, message, hint, at_key=at_key)
