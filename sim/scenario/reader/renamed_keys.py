"""The keys that format 4 renamed, and where each can stand.

This one table serves loading, `article4 upgrade` and source locations. It does not import the schema, which is slow to load; a
test checks that the two agree.
"""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from sim.scenario.reader.document import KeyPath

ROOT, EACH = "Scenario", "*"
"""The kind of a whole scenario, and the prefix for a list or a mapping by id of one kind."""


class Kind(NamedTuple):
    """A kind of mapping: its former keys with their successors, and the kinds below it by current key."""

    renamed: Mapping[str, str] = {}
    below: Mapping[str, str] = {}
    rung: str = ""
    """The key whose value names a rung of the ladder."""
    dropped: tuple[str, ...] = ()
    """Former keys without a successor or an effect."""


_GUARD_BESIDE_TRIGGER = {"requires": "if", "condition": "if"}
_GUARD = _GUARD_BESIDE_TRIGGER | {"when": "if"}
_EFFECTS = {"do": "*EffectEntry"}
_GOAL = {"level": "meter", "day": "at"}
_LOCATION = {"latitude": "at", "longitude": "at"}

KINDS: dict[str, Kind] = {
    ROOT: Kind({"words": "labels"}, {
        "states": "*StateEntry", "units": "*UnitEntry", "routes": "*RouteEntry", "supplies": "*SupplyEntry",
        "clauses": "*ClauseEntry", "events": "*EventEntry", "templates": "*EventEntry", "endings": "*EndingEntry",
        "measures": "*MeasureEntry", "expect": "*ExpectEntry", "calendar": "CalendarEntry", "bookmarks": "*BookmarkEntry",
        "cards": "*CardEntry", "map": "MapEntry",
    }),
    "StateEntry": Kind({"objectives": "goals"}, {"capital": "Capital", "goals": "*ObjectiveEntry"}),
    "Capital": Kind(_LOCATION),
    "MapEntry": Kind({}, {"former_capitals": "*FormerCapital"}),
    "FormerCapital": Kind(_LOCATION),
    "UnitEntry": Kind(rung="force"),
    "RouteEntry": Kind(_GUARD),
    "SupplyEntry": Kind(_GUARD),
    "ClauseEntry": Kind(_GUARD, {"levels": "*ClauseLevelEntry"}),
    "ClauseLevelEntry": Kind(_GUARD),
    "EventEntry": Kind(_GUARD_BESIDE_TRIGGER, _EFFECTS | {"on": "HookEntry", "then": "*EventEntry"}),
    "HookEntry": Kind({"instrument": "measure"}, rung="measure"),
    "EffectEntry": Kind({}, {"choice": "Choice", "force": "Force", "ask_mandate": "AskMandate", "propose": "Propose"}),
    "Choice": Kind({}, {"options": "*OptionEntry"}),
    "OptionEntry": Kind(_GUARD, _EFFECTS),
    "Force": Kind(rung="kind"),
    "AskMandate": Kind({"instrument": "measure"}, rung="measure"),
    "Propose": Kind(),
    "EndingEntry": Kind(_GUARD),
    "MeasureEntry": Kind({"when": "at", "given": "if"}),
    "ExpectEntry": Kind({"given": "if"}),
    "CalendarEntry": Kind({}, {"asks": "*AskEntry", "crisis": "AnnouncedCrisis"}),
    "AnnouncedCrisis": Kind(rung="measure"),
    "AskEntry": Kind(_GUARD, _EFFECTS | {"occasions": "*CallEntry"}),
    "CallEntry": Kind(_GUARD),
    "BookmarkEntry": Kind({
        "line": "summary", "story": "briefing", "scene": "picture", "heat": "difficulty", "more": "generic_cards",
        "more_share": "generic_share",
    }, {"seats": "*SeatStart"}),
    "SeatStart": Kind(
        {"line": "summary", "aims": "goals"}, {"goals": "*AimEntry"},
        dropped=("office", "begins", "drawn_to", "treasury", "income"),
    ),
    "AimEntry": Kind(_GOAL),
    "ObjectiveEntry": Kind(_GOAL),
    "GenericGoal": Kind(_GOAL | {"when": "if"}),
    "CardEntry": Kind(_GUARD | {"calls": "meter", "comes": "at", "follows": "after", "calm": "peacetime"}, {
        "after": "FollowsEntry", "speaker": "SpeakerEntry", "answers": "*AnswerEntry", "leave": "LeaveEntry",
        "variants": "*VariantEntry", "on": "HookEntry",
    }),
    "FollowsEntry": Kind({"after": "answers", "days": "delay", "went": "outcome"}),
    "SpeakerEntry": Kind({"called": "title"}),
    "AnswerEntry": Kind(_GUARD | {"act": "icon"}, {"works": "OutcomeEntry", "fails": "OutcomeEntry", "order": "OrderEntry"}),
    "OutcomeEntry": Kind(_GUARD | {"season": "influence"}, _EFFECTS),
    "OrderEntry": Kind(rung="option"),
    "LeaveEntry": Kind({"season": "influence"}, _EFFECTS),
    "VariantEntry": Kind(_GUARD),
}  # fmt: skip
"""The kinds by the name of their model."""

GUARDED = ("CardEntry", "AnswerEntry", "VariantEntry")
"""The kinds that had a second guard, `past`."""
REUSED = ("CardEntry", "when")
"""The one former key that has another meaning in format 4: a card's guard then, and its trigger now."""


def list_former_keys(key: str | int) -> list[str]:
    """Return the names that a key has had anywhere."""
    former = [old for kind in KINDS.values() for old, new in kind.renamed.items() if new == key]
    return [*former, "past"] if key == "if" else former


def walk(node: Any, kind: str = ROOT, path: KeyPath = ()) -> Iterator[tuple[KeyPath, str, dict[str, Any]]]:
    """Yield the path, kind and data of each mapping that has a kind, innermost first. Malformed values are passed over."""
    if kind.startswith(EACH):
        for key, item in node.items() if type(node) is dict else enumerate(node) if type(node) is list else ():
            yield from walk(item, kind[1:], (*path, key))
    elif kind and type(node) is dict:
        renamed, below, *_ = KINDS[kind]
        for key, item in node.items() if below else ():
            if inner := below.get(renamed.get(key, key)):
                yield from walk(item, inner, (*path, key))
        yield path, kind, node


def follow_path(path: KeyPath) -> tuple[KeyPath, str]:
    """Return a path of formats 2 and 3 with the current keys, and the kind of its value, or "" if that has none."""
    current: KeyPath = ()
    kind = ROOT
    for part in path:
        if not kind or kind.startswith(EACH):
            current, kind = (*current, part), kind[1:]
            continue
        key = KINDS[kind].renamed.get(str(part), part)
        current += (key, int(part == "latitude")) if key != part and part in _LOCATION else (key,)
        kind = KINDS[kind].below.get(str(key), "")
    return current, kind


def rename_path(dotted: str) -> str:
    """Return a dotted path of formats 2 and 3 with the current keys."""
    return ".".join(map(str, follow_path(tuple(dotted.split(".")))[0]))
