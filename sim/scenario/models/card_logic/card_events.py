"""The effects and triggers of cards that need an event, and the ids of the hidden events that carry them.

The engine finds the text of a message, the title of an ending, the places of a crisis and the end of a timed effect through an
event. `sim.scenario.merging.hidden_events` therefore copies such effects into events that only a card's outcome fires.

A card's trigger is copied into an event without effects. It is switched off except in a game in which its seat is played.
"""

import hashlib
from collections.abc import Mapping
from typing import Any

ALWAYS = ("message", "poll", "rename", "recognition", "end_game")
WITH_KEYS = {
    "pressure": ("days",), "leader": ("name",), "leader_exit": ("vacancy",),
    "crisis": ("places", "by", "ends", "unless", "in", "country"), "war": ("troops", "ends", "in", "country"),
}  # fmt: skip
"""Effects that need an event only if they have one of some keys, as written or as attributes."""
PREFIX = "card--"
TRIGGER_PREFIX = f"{PREFIX}-"
TRIGGER_NOTE = "the trigger of a card"
"""The `note` of such an event, which exempts it from having effects."""


def needs_event(key: str, body: Mapping[str, Any]) -> bool:
    """Return whether an effect, given by its key and its fields, can only be applied as part of an event."""
    return key in ALWAYS or any(body.get(field) for field in WITH_KEYS.get(key, ()))


def hidden_event_id(card: str, answer: str, way: str, state: str, whom: str = "") -> str:
    """Return the id of the event for one outcome of a card.

    Args:
        card: The card's id.
        answer: The answer's id, or "" for leaving the card.
        way: `works` or `fails`.
        state: The government that is asked.
        whom: The state that the card is about, if the effects name it.
    """
    digest = hashlib.sha256("/".join((card, answer, way, state, whom)).encode()).hexdigest()
    return f"{PREFIX}{card[:44]}-{digest[:12]}"


def trigger_event_id(card: str, state: str, whom: str = "") -> str:
    """Return the id of the event that triggers a card for the government `state`. `whom` is "" unless the trigger names it."""
    return hidden_event_id(f"-{card}", "", "trigger", state, whom)


def is_in_trigger_event(path: tuple[str | int, ...]) -> bool:
    """Return whether a path of a scenario lies in such an event."""
    return len(path) > 1 and path[0] == "events" and str(path[1]).startswith(TRIGGER_PREFIX)
