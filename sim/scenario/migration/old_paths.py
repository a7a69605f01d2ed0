"""Translate a path into a scenario from an older format, for the keys that take a path without a value."""

from sim.scenario.migration.charter_text import MOVED
from sim.scenario.migration.format1_law import OLD_KEYS
from sim.scenario.migration.upgrade_law import CHANGES
from sim.scenario.reader.renamed_keys import rename_path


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
    dotted = rename_path(dotted)
    head, keys = split_charter_path(dotted.split("."))
    if not keys or keys[0] not in OLD_KEYS:
        return dotted
    return ".".join([*head, *(word for key in keys for word in MOVED.get(key, (key,)))])
