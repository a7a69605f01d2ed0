"""What the parts of the main menu use of the screen that draws them."""

from collections.abc import Sequence
from typing import Protocol

from sim.game.storage.saves import SaveInfo
from sim.gui.app import App
from sim.scenario.models.schema import Scenario


class MenuState(Protocol):
    """The choices on the main menu. The members are documented on `sim.gui.screens.flow.main_menu.OpeningScreen`."""

    app: App
    read: dict[str, Scenario]
    world: str
    chosen: str
    length: str
    seat: str
    shared: bool
    beside: set[str]
    rivals: int
    seed: str
    crises: int
    uncertain: bool
    is_listing: bool
    is_featuring: bool
    seats: dict[str, str]
    dialog: str

    @property
    def worlds(self) -> Sequence[str]: ...
    @property
    def last(self) -> SaveInfo | None: ...
    @property
    def is_aside(self) -> bool: ...
    def choose_world(self, world: str) -> None: ...
    def begin(self) -> None: ...
    def watch(self) -> None: ...
    def leave(self) -> None: ...
