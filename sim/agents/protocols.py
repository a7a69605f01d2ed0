"""What agents and observations use of the model that owns them."""

from typing import Any, Protocol

from sim.rules.orders.edits import Refusal
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names


class FocusView(Protocol):
    """The organisation in focus."""

    @property
    def index(self) -> int: ...
    @property
    def code(self) -> str: ...


class ModelView(Protocol):
    """The part of `sim.agents.model.AllianceModel` that its agents use. The members are documented there."""

    space: StateBuffer
    names: Names

    @property
    def focus(self) -> FocusView: ...
    def at(self, table: str, place: int) -> Any: ...
    def one(self, table: str, named: Any) -> Any: ...
    def edit(self, table: str, row: tuple[str, ...], field: str, value: float) -> None: ...
    def order(
        self, state: str, kind: str, subject: int, option: str, value: float, whom: str | None, organisation: str | None
    ) -> Refusal | None: ...
