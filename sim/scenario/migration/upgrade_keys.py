"""Formats 2 and 3 to 4: one key for each thing, capitals located by `at`, and cards that come once unless they say otherwise.

The loader applies these changes to the data, and `article4 upgrade` applies the same ones to the text.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from functools import reduce
from typing import Any, NamedTuple

from sim.scenario.migration.upgrade_past import combine_guards, has_history
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.formats import FORMAT, FORMATS_WITH_NEW_KEYS, FORMATS_WITH_OLD_KEYS
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.reader.renamed_keys import GUARDED, KINDS, REUSED, ROOT, follow_path, rename_path, walk

Inherited = Callable[[KeyPath], Any]
"""Returns what a scenario inherits at a path, or None."""
FLAMES = {1: "easy", 2: "middling", 3: "hard"}
"""The name of each difficulty that was a number."""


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
        yield from (KeyChange(path, entry, key, None) for key in KINDS[name].dropped if key in entry)
        for key in ("heat", "difficulty") if name == "BookmarkEntry" else ():
            if type(entry.get(key)) is int and entry[key] in FLAMES:
                yield KeyChange(path, entry, key, key, FLAMES[entry[key]])
        if name == "Propose" and entry.get("measure") is None and entry.keys() & {"matter", "instrument"}:
            yield from _name_measure(path, entry)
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


def _name_measure(path: KeyPath, entry: dict[str, Any]) -> Iterator[KeyChange]:
    """Turn a motion's `instrument` into `measure`. Its `matter` stays only if it is not the one that follows from that."""
    from sim.rules.vocab import kinds  # deferred: reading a scenario does not otherwise need the rules or Pydantic
    from sim.scenario.models.rungs import HELP, shorten

    measure, matter = shorten(entry.get("instrument") or "statement"), entry.get("matter", "statement")
    if "instrument" in entry:
        yield KeyChange(path, entry, "instrument", "measure" if entry["instrument"] else None, measure)
    is_implied = measure in HELP and matter == kinds.MATTERS[kinds.MATTER_OF[HELP.index(measure)]]
    if is_implied and "matter" in entry:
        yield KeyChange(path, entry, "matter", None)
    elif not is_implied and "matter" not in entry:
        yield KeyChange(path, entry, None, "matter", matter)


def find_guard_changes(data: Any, kind: str, is_old: bool, inherited: Inherited = lambda path: None) -> Iterator[KeyChange]:
    """Yield the changes that move `past` into the guard beside it. The arguments are those of `find_changes`."""
    for path, name, entry in walk(data, kind):
        if name not in GUARDED or not ("past" in entry or (is_old and "when" in entry)):
            continue
        parent = None if name == "VariantEntry" else inherited(path)  # a list is replaced whole
        parent = parent if isinstance(parent, dict) else {}
        if "past" not in entry and not has_history(parent.get("if")):
            continue
        if not entry.get("past", True) and not has_history(parent.get("if")):  # saved games have an empty one on each card
            yield KeyChange(path, entry, "past", None)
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
    apply_changes(find_guard_changes(data, kind, True))
    apply_changes(change for change in find_changes(data, kind, True) if change.new != "once")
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


def find_former_removals(data: Mapping[str, Any]) -> Iterator[str]:
    """Yield the paths under `remove` that name a key which an upgraded parent no longer has."""
    for text in data["remove"] if isinstance(data.get("remove"), list) else ():
        *above, key = str(text).split(".")
        kind = follow_path(tuple(above))[1]
        if (kind in ("CardEntry", "AnswerEntry") and key == "past") or (kind in KINDS and key in KINDS[kind].dropped):
            yield text


def _remove_former_keys(data: dict[str, Any]) -> None:
    """Take those paths out of `remove`. To remove `past` is to set it to null."""
    for text in [*find_former_removals(data)]:
        data["remove"].remove(text)
        *above, key = text.split(".")
        if key == "past":
            reduce(lambda entry, part: entry.setdefault(part, {}), above, data).setdefault("past", None)


def upgrade_source(own: MergedSource, parents: Sequence[Mapping[str, Any]]) -> None:
    """Bring a scenario's own data to the current format in place. A file of format 4 or later is warned of old keys."""
    number = own.data.get("format")
    if number == FORMAT:
        return
    is_old = number not in FORMATS_WITH_NEW_KEYS
    _remove_former_keys(own.data)
    inherited = look_up_in(parents, own.data.get("replace"))
    guards = find_guard_changes({"cards": own.data.get("cards")}, ROOT, is_old, inherited)
    changes = [*guards, *find_changes(own.data, ROOT, is_old, inherited)]
    for path, holder, old, new, value in () if is_old else changes:
        if old and new and (old != new or "past" in holder):
            key, remedy = "past" if old == new else old, f"write `{new}: {value}`" if value else f"write `{new}`"
            own.warnings += (own.fault(
                "renamed-key", (*path, key), f"`{key}` is an older key", f"{remedy}, or run `article4 upgrade`",
                at_key=True, severity="warning",
            ),)  # fmt: skip
    if dropped := next((one for one in changes if one.old in KINDS["SeatStart"].dropped), None):
        message, remedy = f"a seat's `{dropped.old}` has no effect", "remove it, or run `article4 upgrade`"
        own.warnings += (own.fault("stray-key", (*dropped.path, str(dropped.old)), message, remedy, severity="warning"),)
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
