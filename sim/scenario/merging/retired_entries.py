"""Keep a scenario working when it names an event, variable or flag that the scenario it extends no longer has.

The parent lists such entries under `retired`; for a shipped parent, `vanished_entries` also finds them. Each one that the
extending file names gets a placeholder and a warning.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from sim.scenario.errors import Diagnostic, quote
from sim.scenario.merging.assembly import PROSE
from sim.scenario.merging.removals import NEVER
from sim.scenario.merging.templates import TRIGGERS
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource

PLACEHOLDERS: dict[str, tuple[Any, str]] = {
    "events": (NEVER, "it never happens"),
    "variables": (0.0, "it starts at 0, and no inherited event uses it"),
    "flags": (False, "it starts false, and no inherited event uses it"),
}
"""For each section, what stands in for a retired entry, and how the warning describes that."""
NOT_NAMES = (*PROSE, "retired", "include", "extends", "id")
"""Keys whose values name no entry."""
_WORD = re.compile(r"[A-Za-z][A-Za-z0-9_-]*")


@dataclass
class Repairs:
    """How to read a mod whose shipped parents have lost some ids.

    Attributes:
        retired: The section of each id that needs a placeholder.
        left_out: The reason for each of the mod's entries that is ignored, by path.
    """

    retired: dict[str, str] = field(default_factory=dict)
    left_out: dict[KeyPath, str] = field(default_factory=dict)


def ignore_entries(own: MergedSource, left_out: dict[KeyPath, str]) -> None:
    """Delete some entries from a mod's file, and add a warning for each."""
    for path, reason in left_out.items():
        if own.value(path) is not None:
            message = f"{quote('.'.join(map(str, path)))} is ignored: {reason}"
            hint = "adapt or remove it; `article4 show scenario PARENT` shows the present ids"
            own.warnings += (own.fault("retired-entry", path, message, hint, at_key=True, severity="warning"),)
            own.drop(path)


def stand_in_for_retired(
    base: MergedSource, own: MergedSource, parents: Iterable[MergedSource], more: dict[str, str]
) -> list[Diagnostic]:
    """Add a placeholder to the inherited data for each retired entry that the extending file names.

    Args:
        base: The inherited data, which is changed in place.
        own: The extending file.
        parents: Every file that it extends, directly or not.
        more: The section of each further retired entry, by name.

    Returns:
        One warning for each placeholder, at the first use of its name.
    """
    listed = more | {name: section for parent in parents for section, name in _listed(parent)}
    retired = {name: section for name, section in listed.items() if base.value((section, name)) is None}
    warnings = []
    for path, name in list_words(own.data, ()) if retired else ():
        section = retired.pop(name, None)
        if section is None or _is_defined_anew(own, section, name):
            continue
        value, effect = PLACEHOLDERS[section]
        base.data.setdefault(section, {})[name] = dict(value) if section == "events" else value
        base.origins[section, name] = own.origin(())
        if section == "events" and f"events.{name}" not in (own.data.get("replace") or ()):
            base.never.add(name)
        message = f"{quote(f'{section}.{name}')} has been removed from the scenario that this one extends: {effect}"
        hint = "remove what refers to it, or define it in full in this scenario"
        warnings.append(own.fault("retired-entry", path, message, hint, at_key=path[-1] == name, severity="warning"))
    return warnings


def undo_changes_to_retired(merged: MergedSource, own: MergedSource, names: Iterable[str]) -> None:
    """Restore the placeholders, among `names`, over which the extending file has merged some keys of an event."""
    for name in names:
        if own.value(("events", name)) is not None and merged.value(("events", name)) is not None:
            merged.drop(("events", name))
            merged.data["events"][name] = dict(NEVER)
            merged.origins["events", name] = own.origin(())


def _listed(parent: MergedSource) -> Iterator[tuple[str, str]]:
    """Yield the section and name of each entry that a file has retired. Validation reports a malformed list."""
    sections = parent.data.get("retired")
    for section, names in sections.items() if isinstance(sections, dict) else ():
        if section in PLACEHOLDERS and isinstance(names, list):
            yield from ((section, name) for name in names if isinstance(name, str))


def _is_defined_anew(own: MergedSource, section: str, name: str) -> bool:
    """Return whether the file has a complete entry of that name, which needs nothing from its parents."""
    entry = own.value((section, name))
    if entry is None or f"{section}.{name}" in (own.data.get("replace") or ()):
        return False
    if not isinstance(entry, dict):
        return True
    return "like" in entry or (any(key in entry for key in TRIGGERS) and ("do" in entry or "crisis" in entry))


def list_words(node: Any, path: KeyPath) -> Iterator[tuple[KeyPath, str]]:
    """Yield every key, and every word of a value that is not display text, with its path."""
    if isinstance(node, dict):
        for key, value in node.items():
            if key not in NOT_NAMES:
                yield (*path, key), str(key)
                yield from list_words(value, (*path, key))
    elif isinstance(node, list):
        for index, value in enumerate(node):
            yield from list_words(value, (*path, index))
    elif isinstance(node, str):
        yield from ((path, word) for word in _WORD.findall(node))
