"""Find the major events in which two games with the same seed differ."""

from typing import NamedTuple

from sim.narration.events import ChronicleEvent

NEAR = 45
"""The maximum days apart at which two events of the same kind and states count as the same."""
WEIGHTY = frozenset(
    {
        "crisis opened", "appeal made", "no appeal made", "appeal inadmissible", "proposal passed", "proposal failed",
        "force mobilised", "joined", "left", "did not renew", "notice of withdrawal", "froze participation",
        "returned to participation", "suspended", "charter amended", "base opened", "base refused", "clash escalated",
        "expelled", "applied to join", "mandate granted", "mandate refused", "vote lost", "aid given", "protest",
        "claim upheld", "claim rejected", "attacker withdrew",
    }
)  # fmt: skip
"""Kinds of events that are compared one by one."""


class Change(NamedTuple):
    """An event that happened only in the first game (`is_yours`), or only in the other."""

    event: ChronicleEvent
    is_yours: bool


def changes(yours: list[ChronicleEvent], others: list[ChronicleEvent]) -> list[Change]:
    """Return the major events that have no counterpart in the other game, by day."""
    mine = [event for event in yours if event.kind in WEIGHTY]
    its = [event for event in others if event.kind in WEIGHTY]
    waiting: dict[tuple, list[ChronicleEvent]] = {}
    for event in its:
        waiting.setdefault(likeness(event), []).append(event)
    found = []
    for event in mine:
        alike = waiting.get(likeness(event), [])
        near = min(alike, key=lambda other: abs(other.day - event.day), default=None)
        if near is not None and abs(near.day - event.day) <= NEAR:
            alike.remove(near)
        else:
            found.append(Change(event, True))
    found += [Change(event, False) for left in waiting.values() for event in left]
    return sorted(found, key=lambda change: (change.event.day, not change.is_yours))


def likeness(event: ChronicleEvent) -> tuple:
    """Return the key by which events are matched between two games."""
    return event.kind, event.who, event.whom, event.organisation, event.detail
