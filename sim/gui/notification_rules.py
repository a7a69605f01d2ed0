"""Notification policies by event kind: log only, notify, or notify and pause."""

from collections.abc import Mapping
from typing import Literal, NamedTuple

from sim.report.events import COUNTED

Policy = Literal["log", "note", "pause"]
POLICIES: tuple[Policy, ...] = ("log", "note", "pause")


class Group(NamedTuple):
    """A group of event kinds that share a policy, with its default."""

    name: str
    usual: Policy
    kinds: tuple[str, ...]


AFTER_APPEAL = ("standoff", "attacker withdrew", "attacker held")
OF_EXPEDITIONS = ("troops sent", "fight joined", "troops arrived", "troops returned")
OF_OCCUPATIONS = ("state occupied", "state liberated")
GROUPS: tuple[Group, ...] = (
    Group("message", "pause", ("message",)),
    Group("story", "note", ("event happened", "option chosen", "route closed", "route opened", "lift added", "lift withdrawn")),
    Group("crisis", "pause", ("crisis opened",)),
    Group("escalation", "note", ("clash escalated", "ceasefire", "crisis ended", *OF_OCCUPATIONS, *AFTER_APPEAL)),
    Group("vote", "pause", ("proposal opened",)),
    Group("ruling", "note", (*COUNTED, "appeal inadmissible", "mandate granted", "mandate refused")),
    Group("force", "note", ("force mobilised", "force arrived", "force gone", "contribution refused", *OF_EXPEDITIONS)),
    Group(
        "membership", "note",
        ("signed", "did not sign", "invitation declined", "treaty in force",
         "joined", "left", "did not renew", "notice of withdrawal", "froze participation", "returned to participation",
         "suspended", "expelled", "applied to join", "vote lost", "seat inherited", "state dissolved", "state merged",
         "state split", "state renamed"),
    ),
    Group("history", "note", ("recorded event averted", "regime changed", "coup failed", "state realigned", "dispute settled")),
    Group("base", "log", ("base opened", "base closed", "base refused")),
    Group("office", "log", ("chair passed", "secretary general took office", "leader changed")),
    Group("home", "log", ("protest", "poll")),
    Group("exercise", "log", ("exercise held", "exercise boycotted", "exercise cancelled")),
)  # fmt: skip
"""The groups in the order of the settings."""


def policy_of(group: Group, chosen: Mapping[str, Policy]) -> Policy:
    """Return the policy for a group: the user's choice or the default."""
    return chosen.get(group.name, group.usual)


def kinds_with_policy(chosen: Mapping[str, Policy], policy: Policy) -> tuple[str, ...]:
    """Return the event kinds that have the given policy."""
    return tuple(kind for group in GROUPS if policy_of(group, chosen) == policy for kind in group.kinds)
