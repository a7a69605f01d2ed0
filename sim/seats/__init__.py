"""Seats for programs: the game as PettingZoo and Gymnasium environments, as JSON lines and as an MCP server."""

from typing import TYPE_CHECKING

from sim._public import export_lazily

if TYPE_CHECKING:  # for editors and type checkers
    from sim.seats.session import Played, SeatError, SeatSession, View

__getattr__, __dir__, __all__ = export_lazily(__name__)
