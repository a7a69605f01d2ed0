"""Translate a path into a scenario from an older format, for the options and keys that take a path without a value."""

from sim.scenario.migration.charter_text import MOVED
from sim.scenario.migration.format1_law import OLD_KEYS
from sim.scenario.migration.upgrade_law import CHANGES
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.renamed_keys import rename_path

DRAFT_KEYS: tuple[tuple[KeyPath, str], ...] = (
    (("map", "lon0"), "longitude"),
    (("map", "lat0"), "latitude"),
    (("organisations", "*", "charter", "council", "*", "minimum_present"), "quorum"),
    (("events", "*", "do", "*", "observe"), "observer"),
    (("events", "*", "crisis", "territory"), "treaty_territory"),
)
"""Draft keys and their current names; `*` matches any key or index."""


def rename_draft_key(path: KeyPath) -> str | None:
    """Return the current name of the last key in a draft's path, or None if it is unchanged."""
    for pattern, name in DRAFT_KEYS:
        if len(path) == len(pattern) and all(part in ("*", found) for part, found in zip(pattern, path, strict=True)):
            return name
    return None


def rename_draft_keys(dotted: str) -> str:
    """Return a dotted path with the names that format 1 gave to the keys of drafts."""
    parts = dotted.split(".")
    return ".".join(rename_draft_key(tuple(parts[:depth])) or part for depth, part in enumerate(parts, 1))


def split_charter_path(parts: list[str]) -> tuple[list[str], list[str]]:
    """Split a path into that of a charter or an amendment's `set`, and the keys below; the first is empty for other paths."""
    if parts[0] == "organisations" and parts[2:3] == ["charter"]:
        return parts[:3], parts[3:]
    for index, part in enumerate(parts[:-1]):
        if parts[0] == "events" and index > 2 and part in CHANGES:
            rest = parts[index + 1 :]
            if rest[0] == "set" or rest[0] in OLD_KEYS:
                return [*parts[: index + 1], "set"], rest[1:] if rest[0] == "set" else rest
    return [], []


def upgrade_path(dotted: str) -> str:
    """Return the path that holds the setting of an older format's path today. A current path is returned as it is."""
    dotted = rename_path(rename_draft_keys(dotted))
    head, keys = split_charter_path(dotted.split("."))
    if not keys or keys[0] not in OLD_KEYS:
        return dotted
    return ".".join([*head, *(word for key in keys for word in MOVED.get(key, (key,)))])
