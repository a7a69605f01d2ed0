"""Keep a mod loading when a shipped scenario has lost an id that the mod changes or refers to.

The mod's errors are compared with what the shipped scenario had in earlier releases (`released_keys`). An event, variable or flag
that has vanished gets a placeholder; for anything else, the mod's entry is left out. Each gives a warning. Other errors stay.
"""

import copy
import json
import re
from collections.abc import Callable, Iterator
from contextlib import suppress

from sim.scenario.errors import Diagnostic, SourceLocation, quote
from sim.scenario.merging.extends import Layer, ReadContext, Resolved, read_with_parents, translate_texts
from sim.scenario.merging.released_keys import GENERATED, KeyTree, add_keys, has_path, list_missing_paths, load_released_keys
from sim.scenario.merging.retired_entries import PLACEHOLDERS, Repairs, list_words
from sim.scenario.merging.templates import expand_shorthand
from sim.scenario.reader.discovery import find
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource

Reader = Callable[[ReadContext], Resolved]
"""Reads a scenario with its parents."""
NESTED = ("seats", "goals", "members")
"""The keys of a bookmark, state or organisation that hold entries of their own."""
_QUOTED = re.compile(r'"(?:[^"\\]|\\.)*"')


def collect_keys(scenario: str) -> KeyTree:
    """Return the keys that a shipped scenario has now. Raises ScenarioError."""
    written, layers = read_with_parents(find(scenario))
    translate_texts(written, layers)
    tree = add_keys({}, written.data)
    expand_shorthand(written)
    return tree | {GENERATED: {name: {} for name in written.data.get("events") or ()}}


def read_without_vanished(read: Reader, layers: tuple[Layer, ...]) -> Resolved | None:
    """Read a mod again, without what depends on ids that its shipped parents have lost.

    Args:
        read: Reads the mod.
        layers: Its layers, as they were first read.

    Returns:
        The mod with a warning for each repair, or None if it needs none.
    """
    if not layers[-1].shipped_parents:
        return None
    mod = _Mod(layers)
    lost = {word for _, word in list_words([*mod.lost], ())}
    if not any(word in lost for own in mod.files for _, word in list_words(own.data, ())):
        return None
    from sim.scenario.merging.diagnosis import diagnose  # deferred: `resolve` otherwise needs no schema

    while True:
        written, layers = read(ReadContext(repairs=mod.repairs))
        faults = [*expand_shorthand(written), *(fault for layer in layers for fault in layer.written.warnings)]
        faults += diagnose(written, layers[-1].written).faults
        known = copy.deepcopy(mod.repairs)
        for fault in faults:
            if fault.severity == "error":
                mod.repair(fault, known)
        if mod.repairs == known:
            return None if known == Repairs() else read(ReadContext(repairs=known))


class _Mod:
    """A mod's own files, what its shipped parents have lost, and the repairs found so far."""

    def __init__(self, layers: tuple[Layer, ...]) -> None:
        self.files = [layer.written for layer in layers if layer.shipped_parents]
        self.inherited: KeyTree = {}
        released: KeyTree = {}
        for parent in layers[-1].shipped_parents:
            add_keys(self.inherited, collect_keys(parent))
            add_keys(released, load_released_keys(parent))
        missing = list_missing_paths(released, self.inherited)
        self.vanished = {("events", *path[1:]) if path[0] == GENERATED else path for path in missing}
        self.lost = {str(path[-1]) for path in self.vanished}
        """The ids that no longer exist, including those of the mod's own entries that are left out."""
        self.repairs = Repairs()

    def repair(self, fault: Diagnostic, tried: Repairs) -> None:
        """Add the repair for an error that follows from a vanished id. `tried` are those in spite of which it arose."""
        path = self._locate(fault)
        if not path:
            return
        prefixes = (path[:depth] for depth in range(2, len(path) + 1))
        changed = next((one for one in prefixes if one in self.vanished and self._is_mapping(one)), None)
        if changed is not None:
            if len(changed) > 2 or not self._retire(str(changed[1]), tried):
                self._leave_out(changed, "the scenario that this one extends no longer has it")
        elif (name := next(self._list_lost_names(fault, path), None)) is not None and not self._retire(name, tried):
            self._leave_out(_entry_of(path), f"it needs {quote(name)}, which is gone since the extended scenario has changed")

    def _is_mapping(self, path: KeyPath) -> bool:
        return any(isinstance(own.value(path), dict) for own in self.files)

    def _list_lost_names(self, fault: Diagnostic, path: KeyPath) -> Iterator[str]:
        """Yield the ids that an error complains of and that no longer exist."""
        if fault.key.startswith("unknown-") and fault.key != "unknown-key":
            for text in _QUOTED.findall(fault.message):
                with suppress(ValueError):
                    yield from {json.loads(text)} & self.lost
        words = [str(path[-1]), *(word for _, word in list_words(fault.message, ()))]
        yield from (word for word in words if word in self.repairs.retired)

    def _retire(self, name: str, tried: Repairs) -> bool:
        """Ask for a placeholder. Return False if the id can have none, or if that has not helped."""
        section = next((section for section in PLACEHOLDERS if (section, name) in self.vanished), None)
        if section is None or name in tried.retired:
            return False
        self.repairs.retired[name] = section
        return True

    def _leave_out(self, entry: KeyPath, reason: str) -> None:
        """Leave out an entry of the mod, or the mod's own seat or bookmark if nothing would remain of that."""
        left_out = self.repairs.left_out
        while entry[0] == "bookmarks" and len(entry) > 2 and not has_path(self.inherited, entry[:-2]):
            siblings = ((*entry[:-1], name) for own in self.files for name in own.value(entry[:-1]) or ())
            if any(one != entry and one not in left_out for one in siblings):
                break
            entry = entry[:-2]
        left_out.setdefault(entry, reason)
        if not has_path(self.inherited, entry):
            self.lost |= {str(path[-1]) for path in list_missing_paths(self._keys_at(entry), {})}

    def _keys_at(self, entry: KeyPath) -> KeyTree:
        """Return the keys of one of the mod's entries, with the follow-up events that it defines."""
        tree: KeyTree = {}
        for own in self.files:
            add_keys(tree, {entry[-1]: own.value(entry)})
            add_keys(tree, {f"{entry[-1]}-{short}": None for short in own.value((*entry, "then")) or ()})
        return tree

    def _locate(self, fault: Diagnostic) -> KeyPath:
        """Return the path in the mod's files that an error is about, or () if it is not about them."""
        if fault.path[1:] and any(own.value(fault.path[:2]) is not None for own in self.files):
            return fault.path
        return _find_key(self.files, fault.place) if fault.place is not None else ()


def _find_key(files: list[MergedSource], place: SourceLocation) -> KeyPath:
    """Return the path of the last key at or before a location. Errors in generated events have no other trace of their source."""
    documents = {id(document): document for own in files for document, _ in own.origins.values()}
    keys = (item for document in documents.values() for item in document.key_places.items())
    before = [(where, path) for path, where in keys if where.file == place.file and where <= place]
    return tuple(map(str, max(before, key=lambda one: one[0])[1])) if before else ()


def _entry_of(path: KeyPath) -> KeyPath:
    """Return the path of the smallest entry that holds a value and can be left out by itself."""
    depth = 3 if path[0] == "map" else 2
    while path[0] in ("bookmarks", "states", "organisations") and len(path) > depth + 1 and path[depth] in NESTED:
        depth += 2
    return path[:depth]
