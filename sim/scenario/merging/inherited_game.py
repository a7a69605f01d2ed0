"""Adapt inherited bookmarks and cards to the scenario that extends them.

What no longer fits is left out, and each omission becomes a note that `article4 check` prints. An entry that the extending
scenario itself changes is never left out, so that its errors are reported.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.merging.removals import list_ids, names_in, note_left_out
from sim.scenario.models.card_logic.card_conditions import ANSWERED
from sim.scenario.reader.document import KeyPath, mapping_entries
from sim.scenario.reader.merged_source import MergedSource

GAME = ("bookmarks", "cards")
"""The sections that only games use."""
CARD, BOOKMARK, SEAT, GOAL, ANSWER = "card", "bookmark", "seat", "goal", "answer"
REQUIRED = {
    CARD: ("bookmark", "seats", "place", "speaker", "title", "text", "stake", "answers", "leave"),
    BOOKMARK: ("day", "until", "title", "summary", "briefing", "seats"),
    SEAT: ("summary", "goals"),
    GOAL: ("title", "won", "lost"),
    ANSWER: ("title", "works"),
}
"""Keys that a new entry must have. One with at most half of them is taken as a change of an inherited entry."""
SIMULATED = (
    "states", "pairs", "disputes", "organisations", "units", "bases", "hazards", "parameters", "history", "focus", "routes",
    "stocks", "supplies", "budgets", "garrisons", "clauses",
)  # fmt: skip
"""Sections in which a change alters history from the first day."""
ONLY_SHOWN = (
    "name", "short", "flag", "at", "briefing", "playable", "difficulty", "goals", "source", "note", "title", "secretaries",
)  # fmt: skip
"""Keys of their entries that no run reads."""
SHOWN_OF_EVENT = ("title", "presumes", "plain_title", "narrative", "in_article", "source", "note")
HISTORY_DIFFERS = "history differs since "
"""Begins the note on inherited bookmarks that begin after a variant's first change."""


def game_entries(data: dict[str, Any]) -> Iterator[tuple[str, KeyPath, dict[str, Any]]]:
    """Yield the kind, path and data of every bookmark, seat, goal and card."""
    for name, bookmark in mapping_entries(data.get("bookmarks")):
        yield BOOKMARK, ("bookmarks", name), bookmark
        for state, seat in mapping_entries(bookmark.get("seats")):
            yield SEAT, ("bookmarks", name, "seats", state), seat
            for aim, goal in mapping_entries(seat.get("goals")):
                yield GOAL, ("bookmarks", name, "seats", state, "goals", aim), goal
    for name, card in mapping_entries(data.get("cards")):
        yield CARD, ("cards", name), card


def changes_of_nothing(base: MergedSource, own: MergedSource) -> dict[KeyPath, Diagnostic]:
    """Return an error for each partial entry of `own` that the parents in `base` lack, by path."""
    faults: dict[KeyPath, Diagnostic] = {}
    cards = mapping_entries(own.data.get("cards"))
    answers = [
        (ANSWER, ("cards", name, "answers", key), one)
        for name, card in cards
        for key, one in mapping_entries(card.get("answers"))
    ]
    for kind, path, entry in (*game_entries(own.data), *answers):
        siblings = base.value(path[:-1]) or {}
        if not isinstance(siblings, dict) or path[-1] in siblings or (path[2:] and base.value(path[:-2]) is None):
            continue
        lacking = [key for key in REQUIRED[kind] if key not in entry]
        if 2 * len(lacking) >= len(REQUIRED[kind]):
            message = f"this changes the {kind} {quote(path[-1])}, but no such {kind} is inherited"
            new = f"a new {kind} also needs {', '.join(lacking)}"
            hint = f"{did_you_mean(path[-1], siblings) or '`article4 show scenario PARENT` shows the ids'} ({new})"
            faults[path] = own.fault("nothing-to-change", path, message, hint, at_key=True)
    return faults


def first_difference(base: MergedSource, own: MergedSource, cut: Iterable[KeyPath], first_day: str) -> str | None:
    """Return the first day on which `own` is certain to differ from its parents in `base`, or None.

    Added events without a date do not count, because they may never happen. `cut` are the paths that `own` removes or replaces.
    """
    days, paths = [], list(cut)
    for section in (*SIMULATED, "events"):
        written = own.data.get(section)
        if isinstance(written, dict):
            for name, entry in written.items():
                shown = SHOWN_OF_EVENT if section == "events" else ONLY_SHOWN
                if not isinstance(entry, dict) or not entry.keys() <= {*shown}:
                    paths.append((section, name))
        elif written not in (None, base.data.get(section)):
            paths.append((section,))
    for path in paths:
        if path[0] == "events":
            dates = [day for one in (base, own) if isinstance(day := one.value((*path[:2], "at")), str)]
            days += dates or ([first_day] if base.value(path[:2]) is not None else [])
        elif path[0] in SIMULATED:
            days.append(first_day)
    forced = own.data.get("choices")
    dates = (base.value(("events", name, "at")) for name in (forced if isinstance(forced, dict) else ()))
    days += [day for day in dates if isinstance(day, str)]
    start = own.value(("span", "from"))
    days += [min(start, first_day)] if isinstance(start, str) and start != first_day else []
    return min(days, default=None)


def fit_to_span(base: MergedSource, own: MergedSource, lost_events: set[str]) -> None:
    """Leave out the inherited entries that lie outside the span of `own` or name an event that it has dropped."""
    first, last = (str(own.value(("span", key)) or usual) for key, usual in (("from", "0"), ("to", "9")))
    misfits: dict[KeyPath, str] = {}
    for kind, path, entry in game_entries(base.data):
        if kind == BOOKMARK and isinstance(entry.get("until"), str) and own.value((*path, "until")) is None:
            entry["until"] = min(entry["until"], last)
        if own.value(path) is not None:
            continue
        day = next((entry[key] for key in ("day", "by", "at", "since") if isinstance(entry.get(key), str)), "")
        if day[:1].isdigit() and (day > last or (kind == BOOKMARK and not first <= day < last)):
            misfits[path] = "dated outside the span"
        elif kind == BOOKMARK and str(entry.get("fight")) in lost_events:
            misfits[path] = f"the event {entry['fight']} is not in this scenario"
        elif kind in (CARD, GOAL) and lost_events and (named := names_in(entry) & lost_events):
            misfits[path] = f"the event {min(named)} is not in this scenario"
    leave_out(base, own, misfits)


def mark_differences(base: MergedSource, own: MergedSource, since: str | None) -> None:
    """Record in each later bookmark with an inherited story that history differs since a day, which the start screen tells."""
    marked = []
    for name, bookmark in mapping_entries(base.data.get("bookmarks")):
        if own.value(("bookmarks", name, "briefing")) is not None:
            if own.value(("bookmarks", name, "differs_since")) is None:
                bookmark.pop("differs_since", None)
        elif since is not None and since < str(bookmark.get("day")):
            bookmark["differs_since"] = min(since, str(bookmark.get("differs_since") or since))
            marked.append(name)
    if marked:
        base.notes += (
            f"{HISTORY_DIFFERS}{since}, before the inherited {list_ids(BOOKMARK, marked)}: the changes apply, governments "
            "otherwise decide as recorded until the game starts, and the briefing warns that it describes the original",
        )


def leave_out(base: MergedSource, own: MergedSource, misfits: dict[KeyPath, str]) -> None:
    """Drop some entries and then the inherited ones that cannot do without them, and add a note for each reason."""
    dropped: list[tuple[str, str, str]] = []
    while True:
        for path, reason in misfits.items():
            if base.value(path) is not None:
                kind = CARD if path[0] == "cards" else {2: BOOKMARK, 4: SEAT, 6: GOAL}[len(path)]
                dropped.append((kind, "/".join(map(str, path[1::2])), reason))
                base.drop(path)
        misfits = dict(_orphans(base, own))
        if not misfits:
            break
    note_left_out(base, dropped)


def _orphans(base: MergedSource, own: MergedSource) -> Iterator[tuple[KeyPath, str]]:
    """Yield the inherited entries that have lost all their goals, seats or bookmarks, or a card that they wait for.

    A card that has lost only some of its bookmarks or seats keeps the others.
    """
    bookmarks, cards, states = ({name for name, _ in mapping_entries(base.data.get(key))} for key in (*GAME, "states"))
    for kind, path, entry in game_entries(base.data):
        if kind == CARD:
            _narrow(entry, own.value(path) or {}, bookmarks, states)
        if own.value(path) is not None:
            continue
        if kind == BOOKMARK and entry.get("seats") == {}:
            yield path, "no seat is left"
        elif kind == SEAT and (entry.get("goals") == {} or path[-1] not in states):
            yield path, "no goal is left" if path[-1] in states else f"there is no state {path[-1]}"
        elif kind == CARD and str(entry.get("bookmark")) not in bookmarks:
            yield path, "the bookmark is not in this scenario"
        elif kind == CARD and entry.get("seats") == []:
            yield path, "no seat is left"
        elif kind == CARD and not _awaited(entry) <= cards:
            yield path, "an earlier card is not in this scenario"


def _narrow(card: dict[str, Any], changed: dict[str, Any], bookmarks: set[str], states: set[str]) -> None:
    """Remove the bookmarks and seats that no longer exist from a card, except from the keys that are `changed`."""
    if isinstance(card.get("seats"), list) and "seats" not in changed:
        card["seats"] = [state for state in card["seats"] if str(state) in states]
    if isinstance(card.get("also"), list) and "also" not in changed:
        card["also"] = [name for name in card["also"] if str(name) in bookmarks]
        if card["also"] and str(card.get("bookmark")) not in bookmarks and "bookmark" not in changed:
            card["bookmark"] = card["also"].pop(0)


def _awaited(card: dict[str, Any]) -> set[str]:
    """Return the cards that a card follows or needs an answer to."""
    follows, awaited = card.get("after"), {other for other, _ in ANSWERED.findall(str(card.get("if")))}
    return awaited | ({str(follows.get("card"))} if isinstance(follows, dict) else set())
