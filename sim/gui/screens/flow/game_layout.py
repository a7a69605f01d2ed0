"""Where the parts of the full map go."""

from sim.gui.kit.boxes import Box
from sim.gui.screens.scene.drawing import HEADER
from sim.gui.screens.watch.timeline import TIMELINE

GAP, BUTTONS, PANEL = 10.0, 56.0, 440.0
"""The margin, the height of the row of buttons, and the width of a panel."""


def lay_out(screen: Box) -> dict[str, Box]:
    """Return the boxes of the parts by name. `free` is the map within its margin."""
    buttons = Box(0.0, screen.h - BUTTONS, screen.w, BUTTONS)
    timeline = Box(GAP, buttons.y - GAP - TIMELINE, screen.w - 2 * GAP, TIMELINE)
    panel = Box(screen.w - GAP - PANEL, HEADER + GAP, PANEL, timeline.y - HEADER - 2 * GAP)
    return {
        "header": screen._replace(h=HEADER),
        "map": Box(0.0, HEADER, panel.x - GAP, panel.bottom - HEADER),
        "free": panel._replace(x=GAP, w=panel.x - 3 * GAP, h=panel.h - GAP),
        "panel": panel,
        "timeline": timeline,
        "buttons": buttons,
    }
