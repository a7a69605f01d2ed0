"""Find the crises that omit a derived value. This needs no schema, so a scenario without any is printed quickly."""

from collections.abc import Iterator
from typing import Any

from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource

BETWEEN_STATES = ("aggression", "border_clash")
SECTIONS = ("events", "cards", "calendar")


def incomplete_crises(written: MergedSource) -> list[KeyPath]:
    """Return the path of each crisis and war that omits a value which can be derived."""
    paths = (path for section in SECTIONS for path in _crises_in(written.data.get(section), (section,)))
    return [path for path in paths if _needed_keys(given := written.value(path)) - given.keys()]


def _crises_in(node: Any, path: KeyPath) -> Iterator[KeyPath]:
    """Yield the path of each `crisis` and `war` effect, however deeply it is nested."""
    children = node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ()
    for key, child in children:
        if isinstance(child, dict) and ((key == "crisis" and "target" in child) or (key == "war" and "from" in child)):
            yield (*path, key)
        elif isinstance(child, dict | list):
            yield from _crises_in(child, (*path, key))


def _needed_keys(given: dict[str, Any]) -> set[str]:
    if "from" in given:
        return {"intensity"}
    return {"intensity", "external", "clarity"} | ({"delimited"} if given.get("kind") in BETWEEN_STATES else set())
