"""The zoom of a screen that has little on it, so that its type fills the window."""

from sim.gui.kit.core import Ui

WIDE, HIGH = 1280.0, 720.0
"""The size for which such a screen's lengths are written."""
LEAST, MOST = 0.7, 1.4


def zoom_of(ui: Ui) -> float:
    """Return the factor for every length and type size."""
    return max(LEAST, min(MOST, ui.screen.w / WIDE, ui.screen.h / HIGH))
