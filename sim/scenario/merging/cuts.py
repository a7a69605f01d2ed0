"""Delete the inherited entries that a scenario lists under `remove` and `replace`."""

from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from sim.scenario.errors import Diagnostic, ScenarioError, did_you_mean, quote
from sim.scenario.merging.inherited_states import fit_to_own_states
from sim.scenario.merging.released_keys import has_path, load_released_keys
from sim.scenario.merging.removals import drop_endings_about
from sim.scenario.merging.retired_entries import Repairs
from sim.scenario.models.event_search import suggest_event
from sim.scenario.reader.discovery import MAIN_FILE
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import (
    MergedSource,
)

TAKEN_OUT = ("remove", "replace")


class Cut(NamedTuple):
    """An entry deleted from the parents: its path, and its position under `remove` or `replace`."""

    path: KeyPath
    by: KeyPath


def cut_entries(
    own: MergedSource, base: MergedSource, deleted: list[Cut], shipped: list[str], repairs: Repairs
) -> tuple[Cut, ...]:
    """Delete removed and replaced entries from the parents, and return them.

    Args:
        own: The extending file.
        base: Its merged parents, which are changed in place.
        deleted: What the user's files among the parents have already deleted.
        shipped: The shipped scenarios that a user's file extends.
        repairs: What is left out of that file to fit them.

    Raises:
        ScenarioError: For each that does not exist, unless one of the `shipped` parents had it in an earlier release.
    """
    cuts: list[Cut] = []
    faults: list[Diagnostic] = []
    parties = _parties(base)
    for key in TAKEN_OUT:
        listed = own.data.get(key)
        for index, text in enumerate(listed if isinstance(listed, list) else ()):
            if not isinstance(text, str):
                continue
            cut = Cut(_current_path(base, text), (key, index))
            is_default = cut.path != path_of(text) and not _has(base, cut.path) and _has(base, cut.path[:2])
            if is_default or (key == "replace" and _is_within(cut.path, repairs.left_out)):
                continue
            fault = _cut_fault(own, base, cut, text)
            if fault is None:
                cuts.append(cut)
                base.drop(cut.path)
            elif _has_vanished(base, cut.path, shipped) and not _is_within(cut.path, [one.path for one in (*deleted, *cuts)]):
                message = f"there is no {quote(text)} to {key}: the scenario that this one extends no longer has it"
                own.warnings += (own.fault("retired-entry", cut.by, message, f"delete it from `{key}`", severity="warning"),)
            else:
                faults.append(fault)
    if faults:
        raise ScenarioError(faults)
    drop_endings_about(base, own, parties - _parties(base))
    fit_to_own_states(base, own, parties - _parties(base))
    return tuple(cuts)


def _current_path(base: MergedSource, text: str) -> KeyPath:
    """Parse the path of an entry to delete. One of an older format is translated."""
    if _has(base, path_of(text)):
        return path_of(text)
    from sim.scenario.migration.old_paths import upgrade_path  # slow to import, and rarely needed

    return path_of(upgrade_path(text))


def _has_vanished(base: MergedSource, path: KeyPath, shipped: list[str]) -> bool:
    """Return whether the parents lack a path that one of the `shipped` ones had in an earlier release."""
    return not _has(base, path) and any(has_path(load_released_keys(parent), path) for parent in shipped)


def _is_within(path: KeyPath, entries: Iterable[KeyPath]) -> bool:
    """Return whether a path is that of one of some entries, or lies below it."""
    return any(path[: len(entry)] == entry for entry in entries)


def _parties(source: MergedSource) -> set[str]:
    """Return the ids of the states and organisations."""
    sections = (source.data.get(key) for key in ("states", "organisations"))
    return {name for section in sections if isinstance(section, dict) for name in section}


def path_of(text: str) -> KeyPath:
    """Parse a dotted path, such as `events.osh-2010.when`."""
    return tuple(text.split("."))


def _cut_fault(own: MergedSource, base: MergedSource, cut: Cut, text: str) -> Diagnostic | None:
    """Return the error if an entry to delete does not exist or conflicts with the file's own data; otherwise None."""
    verb = str(cut.by[0])
    depth = next((depth for depth in range(len(cut.path)) if not _has(base, cut.path[: depth + 1])), None)
    if depth is not None:
        above = cut.path[:depth]
        known = base.value(above) if above else base.data
        where = base.where(above) if above else _files(base)
        message = f"there is no {quote(text)} to {verb}: looked for it in {where}"
        suggest = suggest_event if above == ("events",) else did_you_mean
        hint = _full_path(base, cut.path) or (suggest(cut.path[depth], known) if isinstance(known, dict) else None)
        return own.fault(f"empty-{'removal' if verb == 'remove' else 'replacement'}", cut.by, message, hint)
    if verb == "remove" and _has(own, cut.path):
        message = f"{quote(text)} is removed here and given in {own.where(cut.path)}"
        return own.fault("removed-and-given", cut.by, message, "to replace the inherited entry, list it under `replace`")
    if verb == "replace" and not _has(own, cut.path):
        return own.fault(
            "empty-replacement", cut.by, f"no replacement is given for {quote(text)}", "define it, or list it under `remove`"
        )
    return None


def _full_path(base: MergedSource, path: KeyPath) -> str | None:
    """Return the full path of an entry that was named without its section."""
    found = [section for section, entries in base.data.items() if isinstance(entries, dict) and path[0] in entries]
    return f"write {'.'.join(map(str, (found[0], *path)))}" if found else None


def _has(written: MergedSource, path: KeyPath) -> bool:
    """Return whether the key at a path exists, even with the value null."""
    holder = written.value(path[:-1]) if len(path) > 1 else written.data
    return isinstance(holder, dict) and path[-1] in holder


def _files(written: MergedSource) -> str:
    """Format the names of a scenario's main files."""
    files = dict.fromkeys(document.place(()).file for document, _ in written.origins.values())
    mains = [file for file in files if Path(file).name == MAIN_FILE]
    return ", ".join(mains or files)
