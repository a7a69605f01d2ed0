"""Formats 2 and 3 to 4: one key for each thing, capitals located by `at`, and cards that come once unless they say otherwise.

The loader applies these changes to the data, and `article4 upgrade` applies the same ones to the text.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from typing import Any, NamedTuple

from sim.scenario.migration.upgrade_past import GUARDED, combine_guards, has_history
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.formats import FORMAT, FORMATS_WITH_NEW_KEYS, FORMATS_WITH_OLD_KEYS
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.reader.renamed_keys import KINDS, REUSED, ROOT, follow_path, rename_path, walk

Inherited = Callable[[KeyPath], Any]
"""Returns what a scenario inherits at a path, or None."""


class KeyChange(NamedTuple):
    """A change of one key of the mapping `holder`, at `path`. Without `old` it is added, and without `new` deleted."""

    path: KeyPath
    holder: dict[str, Any]
    old: str | None
    new: str | None
    value: Any = None
    """The new value, or None to keep it."""


def find_changes(data: Any, kind: str, is_old: bool, inherited: Inherited = lambda path: None) -> Iterator[KeyChange]:
    """Yield the changes that bring data to the current format.

    Args:
        data: A scenario, or a part of it.
        kind: Its kind in `renamed_keys`.
        is_old: Whether it is of an older format. Otherwise only old keys change, and no meaning.
        inherited: The values of its parents.
    """
    for path, name, entry in walk(data, kind):
        renamed = KINDS[name].renamed
        if is_old and name == "CardEntry" and "once" not in entry and "answers" in entry and inherited(path) is None:
            if not entry.keys() & {"comes", "at"}:  # a date comes only once
                yield KeyChange(path, entry, None, "once", False)
        if renamed.keys().isdisjoint(entry):
            continue
        if "latitude" in renamed:
            yield from _join_coordinates(path, entry, inherited((*path, "at")))
            continue
        taken = set(entry)
        for old in entry:
            if old not in renamed or ((name, old) == REUSED and not is_old):
                continue
            if old == "day" and entry[old] in (entry.get("at"), entry.get("by")):  # saved games have a goal's date twice
                yield KeyChange(path, entry, old, None)
            elif renamed[old] not in taken:  # otherwise validation reports the pair
                taken.add(renamed[old])
                yield KeyChange(path, entry, old, renamed[old])


def find_guard_changes(data: Any, kind: str, is_old: bool, inherited: Inherited, is_loading: bool = False) -> Iterator[KeyChange]:
    """Yield the changes that move `past` into the guard beside it. The first four arguments are those of `find_changes`.

    The schema still reads `past`, so with `is_loading` it moves only where it has to be merged with an inherited guard.
    """
    for path, name, entry in walk(data, kind):
        if name not in GUARDED or not ("past" in entry or (is_old and "when" in entry)):
            continue
        parent = None if name == "VariantEntry" else inherited(path)  # a list is replaced whole
        parent = parent if isinstance(parent, dict) else {}
        if parent.get("past") or not (has_history(parent.get("if")) or ("past" in entry and not is_loading)):
            continue
        keys = (key for key in entry if KINDS[name].renamed.get(key, key) == "if" and (is_old or (name, key) != REUSED))
        key = next(keys, None)
        if (guard := combine_guards(entry, key, parent.get("if"))) is not None:
            yield KeyChange(path, entry, key or "past", "if", guard)
            if key and "past" in entry:
                yield KeyChange(path, entry, "past", None)


def _join_coordinates(path: KeyPath, entry: dict[str, Any], inherited: Any) -> Iterator[KeyChange]:
    """Turn `longitude` and `latitude` into `at`. One of them may be inherited."""
    east, north = inherited if isinstance(inherited, list) and len(inherited) == 2 else (None, None)
    at = [entry.get("longitude", east), entry.get("latitude", north)]
    if "at" not in entry:
        first, *rest = (key for key in entry if key in ("longitude", "latitude"))
        yield KeyChange(path, entry, first, "at", at)
        yield from (KeyChange(path, entry, key, None) for key in rest)


def find_old_paths(data: Mapping[str, Any], is_old: bool) -> Iterator[tuple[KeyPath, str, str]]:
    """Yield the location, old form and new form of each outdated path under `remove`, `replace` or an expectation's `set`."""
    lists: dict[KeyPath, Any] = {(key,): data.get(key) for key in ("remove", "replace")}
    lists |= {(*path, "set"): entry.get("set") for path, _, entry in walk(data.get("expect"), "*ExpectEntry", ("expect",))}
    for path, listed in lists.items():
        for index, text in enumerate(listed if isinstance(listed, list) else ()):
            old = text.partition("=")[0].strip() if isinstance(text, str) else ""
            if (new := rename_path(old)) != old and (is_old or not is_reused(old)):
                yield (*path, index), old, new


def is_reused(dotted: str) -> bool:
    """Return whether a path ends in the key whose meaning depends on the format."""
    *above, key = dotted.split(".")
    return (follow_path(tuple(above))[1], key) == REUSED


def apply_changes(changes: Iterable[KeyChange]) -> None:
    """Apply changes in place, keeping the order of the keys."""
    for _, holder, old, new, value in list(changes):
        if old is None:
            holder[str(new)] = value
        elif old in holder:  # a YAML alias yields the same mapping once for each use
            items = [(new, one if value is None else value) if key == old else (key, one) for key, one in holder.items()]
            holder.clear()
            holder.update((key, one) for key, one in items if key is not None)


def upgrade_entry(data: Any, kind: str) -> Any:
    """Return a copy of a card or goal from a saved game of any version, with the current keys."""
    data = deepcopy(data)
    apply_changes(change for change in find_changes(data, kind, True) if change.old is not None)
    return data


def look_up_in(parents: Sequence[Mapping[str, Any]], replaced: Any) -> Inherited:
    """Return a function that finds what a scenario inherits from `parents`, given its own list under `replace`."""
    cuts = [tuple(str(text).split(".")) for text in replaced] if isinstance(replaced, list) else []
    sources = [MergedSource(dict(parent)) for parent in reversed(parents)]

    def inherited(path: KeyPath) -> Any:
        if any(path[: len(cut)] == cut for cut in cuts):
            return None
        return next((value for source in sources if (value := source.value(path)) is not None), None)

    return inherited


def upgrade_source(own: MergedSource, parents: Sequence[Mapping[str, Any]]) -> None:
    """Bring a scenario's own data to the current format in place. A file of that format is warned of old keys."""
    number = own.data.get("format")
    is_old = number not in FORMATS_WITH_NEW_KEYS
    inherited = look_up_in(parents, own.data.get("replace"))
    changes = list(find_changes(own.data, ROOT, is_old, inherited))
    for path, _, old, new, value in () if is_old else changes:
        if old and new:
            remedy = f"write `{new}: {value}`" if value else f"write `{new}`"
            own.warnings += (own.fault(
                "renamed-key", (*path, old), f"`{old}` is an older key", f"{remedy}, or run `article4 upgrade`",
                at_key=True, severity="warning",
            ),)  # fmt: skip
    cards = {"cards": own.data.get("cards")}
    guards = list(find_guard_changes(cards, ROOT, is_old, inherited))
    for path, _, _, new, value in () if is_old else guards:
        if new:
            own.warnings += (own.fault(
                "renamed-key", (*path, "past"), "`past` is an older key", f"write `if: {value}`, or run `article4 upgrade`",
                at_key=True, severity="warning",
            ),)  # fmt: skip
    if guards:
        changes = [*find_guard_changes(cards, ROOT, is_old, inherited, is_loading=True), *changes]
    for path, old, new in list(find_old_paths(own.data, is_old)):
        own.value(path[:-1])[path[-1]] = own.value(path).replace(old, new, 1)
    renamed: dict[KeyPath, str] = {(*change.path, change.old): change.new for change in changes if change.old and change.new}
    if renamed:
        own.origins = {
            tuple(renamed.get(path[:depth], part) for depth, part in enumerate(path, 1)): origin
            for path, origin in own.origins.items()
        }
    apply_changes(changes)
    if type(number) is int and number in (*FORMATS_WITH_OLD_KEYS, *FORMATS_WITH_NEW_KEYS):
        own.data["format"] = FORMAT
