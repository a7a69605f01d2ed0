"""Describe the type of a scenario key in Markdown, from its JSON Schema, with links to the sections of the reference."""

import re
from collections.abc import Iterable

from sim.authoring.schema_values import FRACTION
from sim.authoring.shared_definitions import Schema, alternatives, name_in

HEADINGS = {
    "AimEntry": "Goal of a seat",
    "ObjectiveEntry": "Goal of a state",
    "SeatEntry": "Member",
    "SeatStart": "Seat",
    "CallEntry": "Occasion",
    "FollowsEntry": "Follow-up",
    "WordsEntry": "Wording",
    "Coded": "Coded number",
    "ExpectEntry": "Expectation",
    "HookEntry": "Filtered hook",
}
"""The headings that do not follow from a model's name."""
NAMED_TYPES = {
    "Id": "id",
    "Text": "text",
    "Series": "[series](#types)",
    "Group": "[group](#types)",
    "CodedNumber": "number or [coded number](#coded-number)",
    "Expression": "[expression](#conditions-and-expressions)",
    "HookName": "[hook](#hooks)",
    "VotingRule": "[voting rule](#voting-rules)",
    "ScenarioName": "string",
    "Effect": "[effect](#effects)",
    "EffectWithoutChoice": "[effect](#effects) other than `choice`",
    "Parameters": "number or [coded number](#coded-number), by name",
    "ReferenceEntry": "a table that the program writes",
}
"""The definitions that have no table of keys."""


def heading_of(name: str) -> str:
    """Return the heading of a definition's section: `StateEntry` is `State`."""
    return HEADINGS.get(name) or re.sub(r"(?<=[a-z])(?=[A-Z])", " ", re.sub("(Entry|Effect)$", "", name)).capitalize()


def link_to(heading: str) -> str:
    """Return a link to a section of the same page."""
    return f"[{heading}](#{heading.lower().replace(' ', '-')})"


def quote_all(words: Iterable[object]) -> str:
    """Return values as a list of code spans."""
    return ", ".join(f"`{word}`" for word in words)


def describe_type(node: Schema) -> str:
    """Return what a schema accepts, such as `[state](#state) by id`."""
    ways = [way for way in alternatives(node) if way.get("type") != "null"]
    words = [word for way in ways for word in _words_of(way)]
    parts = [quote_all(words)] if words else []
    for way in ways:
        items = _words_of(way.get("items") or {})
        if items and set(items) <= set(words):
            parts.append("a list of these")
        elif not _words_of(way):
            parts.append(_describe_one(way))
    return " or ".join(dict.fromkeys(parts))


def _words_of(way: Schema) -> list[object]:
    return [way["const"]] if "const" in way else way.get("enum", [])


def _describe_one(way: Schema) -> str:
    """Describe a schema that is neither a union nor an enumeration."""
    if name := name_in(way):
        return NAMED_TYPES.get(name) or link_to(heading_of(name).lower())
    match way.get("type"):
        case list(kinds):
            return " or ".join(_describe_one(way | {"type": kind}) for kind in kinds if kind != "null")
        case "number" | "integer":
            return way["type"] + _describe_range(way)
        case "boolean":
            return "boolean"
        case "string":
            is_date = way.get("format") == "date" or way.get("pattern", "").startswith("^[0-9]{4}-")
            return "date" if is_date else "fraction" if way == FRACTION else "string"
        case "array" if "prefixItems" in way:
            if [item.get("maximum") for item in way["prefixItems"]] == [180, 90]:
                return "[location](#types)"
            return f"pair of {_describe_item({'anyOf': way['prefixItems']})}"
        case "array":
            return f"list of {_describe_item(way['items'])}"
        case "object":
            return _describe_mapping(way)
    return "any value"


def _describe_item(node: Schema) -> str:
    """Describe the items of a list or mapping, in brackets where the phrase would be ambiguous."""
    text = describe_type(node)
    return f"({text})" if " or " in text or " by " in text or "`, `" in text else text


def _describe_mapping(way: Schema) -> str:
    """Describe a mapping whose values are all of one type."""
    keys = way.get("propertyNames", {})
    pattern, values = next(iter(way.get("patternProperties", {}).items()), (keys.get("pattern", ""), way["additionalProperties"]))
    if values is True:  # only events are validated later, when their placeholders are filled in
        return link_to("event")
    by = quote_all(_words_of(keys)) or ("year or date" if "[0-9]{4}" in pattern else "id" if pattern else "name")
    return f"{_describe_item(values)} by {by}"


def _describe_range(way: Schema) -> str:
    low, above, high = (f"{way[key]:,.15g}" if key in way else "" for key in ("minimum", "exclusiveMinimum", "maximum"))
    if low and high:
        return f" from {low} to {high}"
    limits = [f" {words} {limit}" for words, limit in (("from", low), ("above", above), ("up to", high)) if limit]
    return " and".join(limits)
