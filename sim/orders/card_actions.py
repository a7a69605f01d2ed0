"""Card actions: their representation in the order log and their effects on the world.

An action is logged with the numbers it had on its day, so a replay needs no forecast, thread or price list. The meter changes
shown on a card (threat, home, trust) also apply to the simulated state: its crisis intensity, its stability, and its affinity
with the requesting state.
"""

from datetime import date
from typing import Any, NamedTuple, Protocol

import numpy as np

from sim.compiler import call
from sim.orders.edits import Refusal
from sim.script.effects import apply_effects
from sim.utils.messages import Message
from sim.vocab import cards as words
from sim.vocab import kinds
from sim.world.buffer import StateBuffer
from sim.world.chronicle import log_event, schedule_wakeup
from sim.world.layout import Setting

KIND = "card"
"""The `kind` of a card action in the log."""
KEYS = (
    "day", "by", "kind", "state", "card", "answer", "part", "whom", "threat", "home", "trust", "influence", "treasury", "million",
    "chance", "before", "after",
)  # fmt: skip
TEXTS = ("card", "answer", "part", "whom")
NUMBERS = KEYS[8:]

POINT = 9.0
"""Engine influence points per point of seasonal influence. A call to a member costs one seasonal point, a visit two."""
FELT_AT_HOME, FELT_IN_CRISES, FELT_IN_TIES = 0.002, 0.004, 0.003
"""Change in stability, crisis intensity and affinity per point of home, threat and trust.

These are assumptions: ten points are a tenth of the loss that topples a government, and a twentieth of the distance from a cool
ally to a close one.
"""

LATELY = 62
"""Days for which a government installed by a conflict still counts as new."""


class Act(NamedTuple):
    """A card action (`sim.vocab.cards.PARTS`) with its meter changes, influence and months of money spent, and chances."""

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

    @property
    def moves(self) -> tuple[float, float, float]:
        """The changes to threat, home and trust."""
        return self.threat, self.home, self.trust

    def entry(self, day: str, by: str = "person") -> dict[str, Any]:
        """Return the action as a log entry."""
        return {"day": day, "by": by, "kind": KIND, **self._asdict()}

    @classmethod
    def of(cls, entry: dict[str, Any]) -> "Act":
        """Create an action from a log entry."""
        return cls(**{name: entry[name] for name in cls._fields})


class Cards(Protocol):
    """A provider of compiled card effects (`sim.game.cards.card_script`)."""

    def effects_of(self, act: Act) -> tuple[Setting, int]:
        """Return static data that holds an act's effects and the index of their first instruction, or 0 if it has none."""
        ...


def check_act(number: int, entry: dict[str, Any]) -> None:
    """Raise ValueError if a log entry is not a valid card action."""
    if set(entry) != set(KEYS):
        raise ValueError(f"order {number} is about a card and needs {', '.join(KEYS)}, and nothing else")
    for key in KEYS:
        fits = isinstance(entry[key], (int, float) if key in NUMBERS else str) and not isinstance(entry[key], bool)
        if not fits or (key in NUMBERS and not np.isfinite(entry[key])):
            raise ValueError(f"order {number}: {key} cannot be {entry[key]!r}")
    if entry["part"] not in words.PARTS:
        raise ValueError(f"order {number}: unknown card action {entry['part']!r}; expected one of: {', '.join(words.PARTS)}")
    date.fromisoformat(entry["day"])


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
    money = world.states["treasury"]
    money[state] = max(0.0, float(money[state]) - act.million)
    if act.part == "closed" or (act.part == "dealt" and act.influence > 0.0):
        world.states["influence"][state] = max(0.0, POINT * act.influence)
    if act.part == "closed":
        if act.answer == "drawn":  # the historical record has ended; continue with random crises
            world.now["crises_mode"][0] = kinds.BOTH
    else:
        if act.part == "followed":
            change_leader(space, state)
        apply_meter_changes(space, state, states.index(act.whom) if act.whom else -1, act)
        setting, first = cards.effects_of(act)
        if first > 0:
            call(apply_effects, world, setting, first, -1)
    world.now["orders"][0] += 1
    call(schedule_wakeup, world, int(world.now["day"][0]))
    return None


def change_leader(space: StateBuffer, state: int) -> None:
    """Give a state a new leader today, unless its leader changed within the last `LATELY` days."""
    world = space.world
    today, since = int(world.now["day"][0]), world.states["leader_since"]
    if since[state] <= today - LATELY:
        since[state] = today
        call(log_event, world, kinds.E_LEADER, state, -1, -1, 0, 0, 0.0)


def apply_meter_changes(space: StateBuffer, state: int, whom: int, act: Act) -> None:
    """Apply an action's meter changes to the state's stability, crises and affinity."""
    world = space.world
    stability = world.states["stability"]
    stability[state] = min(1.0, max(0.0, float(stability[state]) + FELT_AT_HOME * act.home))
    if act.threat:
        mine = (world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["target"] == state)
        heat = world.crises["intensity"]
        heat[mine] = np.clip(heat[mine] + FELT_IN_CRISES * act.threat, 0.0, 1.0)
    if act.trust and whom >= 0 and whom != state:
        ties = world.pairs["affinity"]
        ties[state, whom] = ties[whom, state] = min(1.0, max(-1.0, float(ties[state, whom]) + FELT_IN_TIES * act.trust))
