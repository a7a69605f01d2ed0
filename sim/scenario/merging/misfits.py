"""Leave out the inherited material that an extending scenario has made invalid, such as the events of a removed state.

The smallest part that can go by itself goes: an id in a list, an effect, or an entry. What the scenario itself writes stays, and
so does a mistake in a user's own parent, so that their errors are reported.
"""

from collections.abc import Iterable

from sim.scenario.errors import Diagnostic
from sim.scenario.merging.inherited_game import GAME, fit_to_span, leave_out
from sim.scenario.merging.removals import UNKNOWN_ID, drop_dependents, kind_of, note_left_out, removed_ids, with_followers
from sim.scenario.models.card_logic.card_events import is_in_trigger_event
from sim.scenario.reader.discovery import is_shipped_file
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.validation.pydantic_errors import dotted

ID_LISTS = ("neighbours", "states", "signatories", "signed_by", "case_by_case", "tabled_by", "open_to", "veto", "to")
"""The keys of lists that keep their meaning without one of their ids."""
PARTIES = ("states", "organisations")
"""The sections whose entries lose only the key that does not fit."""
OUTDATED = {
    "events": ("bad-value", "early-crisis", "no-case"), "cards": ("bad-value",), "supplies": ("no-route",),
    "organisations": ("office-of-outsider", "early-member", "no-term", "outside-span"),
}  # fmt: skip
"""The errors, other than an unknown id, by which the inherited entries of a section can contradict a change."""


def leave_out_misfits(written: MergedSource, own: MergedSource, faults: Iterable[Diagnostic]) -> bool:
    """Drop the inherited parts that have errors, and record them for the note of `article4 check`.

    Args:
        written: The merged data, which is changed in place.
        own: What the extending scenario itself writes.
        faults: The diagnostics of `written`.

    Returns:
        Whether anything was dropped, in which case the rest has to be checked again.
    """
    misfits: dict[KeyPath, str] = {}
    for fault in faults:
        part = _part_of(written, fault.path) if _is_caused_by_change(fault, written, own) else ()
        if part and written.value(part) is not None and not _is_changed(own, part):
            misfits.setdefault(part, fault.message.removeprefix(f"{dotted(fault.path)}: "))
    # An amendment repeats the errors of its charter, so it is judged only once that is valid.
    misfits = {path: reason for path, reason in misfits.items() if path[2:3] == ("charter",)} or misfits
    events = with_followers(written, (str(path[1]) for path in misfits if path[0] == "events" and len(path) == 2))
    others = {path: reason for path, reason in misfits.items() if path[0] not in GAME}
    note_left_out(written, [(*_label(path), reason) for path, reason in others.items()])
    # Later items of a list go first, so that the indices of the earlier ones stay valid.
    for path in sorted(others, key=lambda path: [(str(part).zfill(9)) for part in path], reverse=True):
        _drop(written, path)
    for name in events:
        if own.value(("events", name)) is None:
            written.drop(("events", name))
    leave_out(written, own, {path: reason for path, reason in misfits.items() if path[0] in GAME})
    if events:
        fit_to_span(written, own, events)
        drop_dependents(written, own, events)
    return bool(misfits)


def _drop(written: MergedSource, path: KeyPath) -> None:
    """Delete a part. A presumption becomes false instead, so that its event takes its plain title."""
    holder = written.value(path[:-1])
    if path[-1] == "presumes":
        holder["presumes"] = "false"
    elif isinstance(holder, list):
        gone = holder.pop(int(path[-1]))
        if path[0] == "routes":
            written.drop((*path[:2], "branches", gone))
    else:
        written.drop(path)


def is_in_shipped_file(fault: Diagnostic) -> bool:
    """Return whether a diagnostic is located in a file of a shipped scenario."""
    return fault.place is not None and is_shipped_file(fault.place.file)


def _is_caused_by_change(fault: Diagnostic, written: MergedSource, own: MergedSource) -> bool:
    """Return whether an error may follow from what `own` changes. A shipped file is valid by itself, and another need not be."""
    if fault.severity != "error" or not fault.path[1:] or is_in_trigger_event(fault.path):
        return False
    is_unknown = fault.key.startswith("unknown-") and fault.key != "unknown-key"
    if is_unknown and fault.path[0] in GAME:
        return True
    if is_in_shipped_file(fault):
        return is_unknown or fault.key in OUTDATED.get(str(fault.path[0]), ())
    named = UNKNOWN_ID.search(fault.message)
    return named is not None and named[1] in removed_ids(own) | {name for _, name in written.left_out}


def _part_of(written: MergedSource, path: KeyPath) -> KeyPath:
    """Return the path of the smallest part around a value that can be left out, or () if there is none."""
    if path[0] in GAME:
        return path[: 2 if path[0] == "cards" else 6 if path[4:5] == ("goals",) else 4 if path[2:3] == ("seats",) else 2]
    if isinstance(path[-1], int) and path[-2] in ID_LISTS and len(written.value(path[:-1]) or ()) > 1:
        return path
    if path[0] == "events":
        effect = next((path[: depth + 2] for depth in reversed(range(len(path) - 1)) if path[depth] == "do"), path[:2])
        if path[2:3] == ("presumes",):
            return path[:3]
        return path[:2] if path[len(effect) : len(effect) + 1] == ("choice",) else effect  # an event is there for its choice
    if path[0] in PARTIES:
        return path[:4] if path[2:3] == ("goals",) else path[:-1] if isinstance(path[-1], int) else path if path[2:] else ()
    return path[: 3 if path[0] == "map" else 2]


def _is_changed(own: MergedSource, part: KeyPath) -> bool:
    """Return whether a scenario writes some of a part. A list is written as a whole."""
    whole = next((part[:depth] for depth, key in enumerate(part) if isinstance(key, int)), part)
    return own.value(whole) is not None


def _label(path: KeyPath) -> tuple[str, str]:
    """Return the kind and the id under which a part is listed."""
    if len(path) == 2 and path[0] != "map":
        return kind_of(str(path[0])), str(path[1])
    return "effect" if path[-2] == "do" else "value", ".".join(map(str, path))
