"""The protocols through which the AI and lower layers use a game, whether a `Game` or a `LeanGame`."""

from collections.abc import Mapping
from datetime import date
from typing import Any, Protocol

from sim.game.core.branch import GameBranch
from sim.game.core.goals import Goal
from sim.game.core.setup import GameStart, Setup
from sim.game.core.snapshot import Snapshot
from sim.orders.card_actions import Act
from sim.orders.dispatch import OpenDecision
from sim.orders.edits import Refusal
from sim.orders.order import Order
from sim.report.events import ChronicleEvent
from sim.report.ruling_view import RulingView
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.world.buffer import StateBuffer
from sim.world.layout import Setting


class Numbered(Protocol):
    """A branch of a game."""

    @property
    def number(self) -> int:
        """The branch's index."""
        ...


class Played(Protocol):
    """The interface that the AI needs: the world state and orders."""

    beginning: GameStart
    space: StateBuffer
    setting: Setting
    names: Names
    scenario: Scenario
    setup: Setup

    @property
    def course(self) -> Numbered:
        """The branch that is being played."""
        ...

    @property
    def day(self) -> int:
        """Today as an ordinal."""
        ...

    def waiting(self, state: str) -> list[OpenDecision]:
        """Return the open decisions of a state."""
        ...

    def give(self, order: Order) -> Refusal | None:
        """Give an order. Return its refusal, or None if it is accepted."""
        ...

    def reading_place(self, state: str, objective: str) -> int:
        """Return the index of a state's objective among the readings."""
        ...


class GameView(Protocol):
    """The part of `sim.game.session.Game` that the layers below it use. The members are documented there."""

    beginning: GameStart
    space: StateBuffer
    setting: Setting
    names: Names
    scenario: Scenario
    setup: Setup
    course: GameBranch
    first_day: int
    last_day: int
    given_today: int
    seen_events: int
    seen_rulings: int
    seen_samples: int

    @property
    def day(self) -> int: ...
    @property
    def today(self) -> date: ...
    @property
    def is_over(self) -> bool: ...
    @property
    def snapshot(self) -> Snapshot: ...
    @property
    def events(self) -> list[ChronicleEvent]: ...
    @property
    def rulings(self) -> list[RulingView]: ...
    @property
    def place_names(self) -> Mapping[int, Mapping[Any, str]]: ...
    def goals(self, state: str) -> tuple[Goal, ...]: ...
    def give(self, order: Order) -> Refusal | None: ...
    def in_office(self, state: str) -> bool: ...
    def note_act(self, act: Act) -> Refusal | None: ...
    def rewind(self, to: int | date) -> None: ...
    def give_again(self, most: int | None = None) -> None: ...
    def branch_here(self, name: str | None = None) -> GameBranch: ...
