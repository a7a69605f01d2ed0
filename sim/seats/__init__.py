"""Programs as players: the game as PettingZoo and Gymnasium environments, JSON lines and an MCP server, and their benchmark."""

from typing import TYPE_CHECKING

from sim._public import export_lazily

if TYPE_CHECKING:  # for editors and type checkers
    from sim.seats.session import Played, SeatError, SeatSession, View

__getattr__, __dir__, __all__ = export_lazily(__name__)
