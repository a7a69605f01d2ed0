"""Suggest the event that an unknown id stands for, by its spelling or by the words of the events' titles."""

import re
from collections.abc import Mapping
from typing import Any

from sim.scenario.errors import did_you_mean, edit_distance, nearest, quote

WORD = re.compile(r"[^\W_]+")
FILLERS = frozenset({"a", "an", "and", "at", "by", "for", "in", "of", "on", "s", "the", "to"})
SHORTEST_STEM = 4
"""A word of this length also matches a longer one that begins with it, as `georgia` does `Georgian`."""
SHARED_STEM = 0.5
"""What a word counts that only begins like another, as `invasion` does like `invades`."""
TYPING_ERRORS = 2
"""An id within this many edits is meant, whatever the titles say."""
MOST_SUGGESTED = 3
MOST_WORDS = 12


def suggest_event(name: object, events: Mapping[str, Any]) -> str | None:
    """Return a suggestion for an unknown event id, or None. The events may be validated or as they are written."""
    text = str(name)
    if any(edit_distance(text.casefold(), one.casefold()) <= TYPING_ERRORS for one in nearest(text, events, 1)):
        return did_you_mean(text, events)
    wanted = [*dict.fromkeys(word for word in WORD.findall(text.casefold()) if word not in FILLERS)][:MOST_WORDS]
    titled = {id: titles for id, event in events.items() if (titles := _titles(event))}
    scores = {id: _score(wanted, id, titles, _field(events[id], "at")) for id, titles in titled.items()}
    best = max(scores.values(), default=(0.0, 0.0))
    if not wanted or best[0] < len(wanted):
        spelling = did_you_mean(text, events)
        if spelling or 2 * best[0] <= len(wanted):
            return spelling
    found = [f"{quote(id)} ({titled[id][0]})" for id, score in scores.items() if score == best]
    return f"did you mean {' or '.join(found[:MOST_SUGGESTED])}?"


def _field(event: Any, key: str) -> Any:
    return event.get(key) if isinstance(event, dict) else getattr(event, key, None)


def _titles(event: Any) -> list[str]:
    """Return an event's title in each of its languages, English first."""
    title = _field(event, "title")
    texts = [title.get("en"), *title.values()] if isinstance(title, Mapping) else [title]
    return [" ".join(text.split()) for text in texts if isinstance(text, str)]


def _score(wanted: list[str], id: str, titles: list[str], day: object) -> tuple[float, float]:
    """Return how many of the words an event's id, titles and year have, and how many its id has."""
    of_id = WORD.findall(id.casefold())
    return _matches(wanted, [*of_id, *WORD.findall(" ".join(titles).casefold()), str(day)[:4]]), _matches(wanted, of_id)


def _matches(wanted: list[str], words: list[str]) -> float:
    return sum(max((_likeness(word, other) for other in words), default=0.0) for word in wanted)


def _likeness(word: str, other: str) -> float:
    if word == other or (len(word) >= SHORTEST_STEM and other.startswith(word)):
        return 1.0
    return SHARED_STEM if word[:SHORTEST_STEM] == other[:SHORTEST_STEM] else 0.0
