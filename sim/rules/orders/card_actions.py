"""Card actions: their representation in the order log and their effects on the world.

An action is logged with the numbers it had on its day, so a replay needs no forecast, thread or price list. It is paid for from
the state's own treasury and influence. Its `threat`, `home` and `trust` are small effects (`sim.rules.orders.meter_effects`).
"""

from datetime import date
from typing import Any, NamedTuple, Protocol

import numpy as np

from sim.rules.compiler import call
from sim.rules.orders.edits import Refusal
from sim.rules.orders.meter_effects import apply_points
from sim.rules.orders.meter_readings import read_meters
from sim.rules.script.effects import apply_effects
from sim.rules.vocab import cards as words
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.layout import Setting, World
from sim.utils.language.messages import Message

KIND = "card"
"""The `kind` of a card action in the log."""
KEYS = (
    "day", "by", "kind", "state", "card", "answer", "part", "whom", "threat", "home", "trust", "influence", "treasury", "million",
    "chance", "before", "after",
)  # fmt: skip
NUMBERS = KEYS[8:]

POINT = 9.0
"""Influence points of the model per point on a card."""
MOST_INFLUENCE = 100.0
RESULTS = ("works", "fails", "left", "kept", "broken")
"""The parts that have effects."""
UNPAID = ("dealt", "closed", "followed", "retired")
"""The parts that cost nothing. Logs of version 0.1.0 hold balances in their `influence` and `million`."""
CHANGES = ("threat_change", "home_change", "trust_change")
"""Keys that logs of version 0.1.0 lack."""


class Act(NamedTuple):
    """A card action (`sim.rules.vocab.cards.PARTS`) with its points, the influence and months of money spent, and chances."""

    state: str
    card: str
    answer: str
    part: str
    whom: str = ""
    threat: float = 0.0
    home: float = 0.0
    trust: float = 0.0
    influence: float = 0.0
    treasury: float = 0.0
    million: float = 0.0
    """The money in million USD."""
    chance: float = 1.0
    before: float = 0.0
    """Chance of achieving the goals before the action, in per cent."""
    after: float = 0.0
    """The same after it. For `followed`, the day of the fall."""
    threat_change: float = 0.0
    """How far the action moved the reading of Threat, as measured when it was applied. Likewise the next two."""
    home_change: float = 0.0
    trust_change: float = 0.0

    @property
    def moves(self) -> tuple[float, float, float]:
        """The card's points of threat, home and trust."""
        return self.threat, self.home, self.trust

    @property
    def changes(self) -> tuple[float, float, float]:
        """The changes of the three readings."""
        return self.threat_change, self.home_change, self.trust_change

    def entry(self, day: str, by: str = "person") -> dict[str, Any]:
        """Return the action as a log entry."""
        return {"day": day, "by": by, "kind": KIND, **self._asdict()}

    @classmethod
    def of(cls, entry: dict[str, Any]) -> "Act":
        """Create an action from a log entry."""
        changes = {name: entry[name.removesuffix("_change")] for name in CHANGES}  # in version 0.1.0 they were the same
        return cls(**changes | {name: entry[name] for name in cls._fields if name in entry})


class Cards(Protocol):
    """A provider of compiled card effects (`sim.game.cards.card_script`)."""

    def effects_of(self, act: Act) -> tuple[Setting, int]:
        """Return static data that holds an act's effects and the index of their first instruction, or 0 if it has none."""
        ...

    def event_of(self, act: Act) -> int:
        """Return the index of the hidden event with those effects of an act that need one, or -1."""
        ...


def check_act(number: int, entry: dict[str, Any]) -> None:
    """Raise ValueError if a log entry is not a valid card action."""
    if set(entry) - set(CHANGES) != set(KEYS):
        raise ValueError(f"order {number} is about a card and needs {', '.join(KEYS)}, and nothing else")
    for key in entry:
        is_number = key in NUMBERS + CHANGES
        fits = isinstance(entry[key], (int, float) if is_number else str) and not isinstance(entry[key], bool)
        if not fits or (is_number and not np.isfinite(entry[key])):
            raise ValueError(f"order {number}: {key} cannot be {entry[key]!r}")
    if entry["part"] not in words.PARTS:
        raise ValueError(f"order {number}: unknown card action {entry['part']!r}; expected one of: {', '.join(words.PARTS)}")
    date.fromisoformat(entry["day"])


def copy_balances(world: World, setting: Setting) -> None:
    """Let each budget's `balance` show what its holder's treasury holds now."""
    count = int(setting.resource_counts["budgets"][0])
    world.budgets["balance"][:count] = world.states["treasury"][setting.budget_definitions["payer"][:count]]


def carry(space: StateBuffer, cards: Cards, states: tuple[str, ...], act: Act) -> Refusal | None:
    """Apply a card action. Return None on success, or a `Refusal` with the world state unchanged."""
    world = space.world
    if act.state not in states or (act.whom and act.whom not in states):
        return Refusal(None, Message("there is no state {}", act.whom if act.state in states else act.state))
    state = states.index(act.state)
    if world.states["ended"][state]:
        return Refusal(None, "this state no longer exists")
    if not world.states["present"][state]:
        return Refusal(None, "this state does not exist yet")
    if act.part not in UNPAID:
        money, influence = world.states["treasury"], world.states["influence"]
        money[state] = max(0.0, float(money[state]) - act.million)
        influence[state] = min(MOST_INFLUENCE, max(0.0, float(influence[state]) - POINT * act.influence))
    if act.part in ("followed", "retired"):
        world.states["played"][state] = act.part == "followed"
    elif act.part == "closed":
        if act.answer == "drawn":  # the historical record has ended; continue with random crises
            world.now["crises_mode"][0] = kinds.BOTH
    else:
        if act.part in RESULTS:
            apply_points(world, state, states.index(act.whom) if act.whom else -1, act.moves)
        setting, first = cards.effects_of(act)
        copy_balances(world, setting)
        if first > 0:
            call(apply_effects, world, setting, first, -1)
        if (event := cards.event_of(act)) >= 0:
            fire_hidden_event(world, setting, event)
    world.now["orders"][0] += 1
    call(schedule_wakeup, world, int(world.now["day"][0]))
    return None


def fire_hidden_event(world: World, setting: Setting, event: int) -> None:
    """Apply the effects of a card's hidden event now, and schedule the ends of those that expire."""
    today = int(world.now["day"][0])
    world.events["last_day"][event] = today
    call(apply_effects, world, setting, int(setting.script["effects"][event]), event)
    world.events["fired"][event] += 1
    for follower in np.flatnonzero(setting.script["after"] == event):
        due = min(int(world.due_days["day"][follower]), today + int(setting.script["delay"][follower]))
        world.due_days["day"][follower] = due
        for field in ("events_due", "script_due"):
            world.now[field][0] = min(int(world.now[field][0]), due)


def carry_and_measure(space: StateBuffer, setting: Setting, cards: Cards, states: tuple[str, ...], act: Act) -> Act | Refusal:
    """Like `carry`, but on success return the action with the changes of the meters that it caused."""
    if act.part not in RESULTS or act.state not in states:
        refusal = carry(space, cards, states, act)
        return act if refusal is None else refusal
    before = read_meters(space.world, setting, states.index(act.state))
    refusal = carry(space, cards, states, act)
    if refusal is not None:
        return refusal
    threat, home, trust = read_meters(space.world, setting, states.index(act.state)).since(before)
    return act._replace(threat_change=round(threat, 2), home_change=round(home, 2), trust_change=round(trust, 2))
