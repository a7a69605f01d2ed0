"""Log the course of a front."""

from sim.compiler import rule
from sim.world.row_types import WorldRows


@rule
def log_capture(world: WorldRows, theatre: int, index: int) -> None:
    """Log that a place has fallen today, or has been retaken."""


@rule
def log_advance(world: WorldRows, theatre: int) -> None:
    """Log how far the invader came."""
