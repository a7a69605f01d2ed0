"""The name under which the full map opens the ending."""

from sim.gui.screens.flow.ending import ending_of

__all__ = ["ending_of"]
