"""Layout of the council screen: the panel on the right, the stakes at the bottom left."""

from sim.gui.kit.boxes import Box
from sim.gui.screens.hud.topbar import HEIGHT

GAP = 10.0
NARROWEST, WIDEST = 560.0, 1010.0
"""Widths of the council's panel."""
BESIDE = (430.0, 600.0)
"""Minimum free width and window height for a separate stakes panel."""
OUTLINER = 268.0


def council_layout(screen: Box, with_outliner: bool, strip: float = 0.0) -> dict[str, Box]:
    """Return the boxes of the council screen by name, below a strip of indicators that is `strip` high."""
    wide, high = screen.w, screen.h
    top = HEIGHT + strip + 12
    left = GAP + (OUTLINER + GAP if with_outliner else 0.0)
    panel_wide = min(max(NARROWEST, min(WIDEST, 0.54 * wide)), wide - left - GAP)
    panel = Box(wide - GAP - panel_wide, top, panel_wide, high - top - GAP)
    places = {"screen": screen, "map": Box(0, HEIGHT + strip, wide, high - HEIGHT - strip), "panel": panel}
    if with_outliner:
        places["outliner"] = Box(GAP, top, OUTLINER, panel.h)
    beside = panel.x - GAP - left
    low = panel.bottom
    if beside >= BESIDE[0] and high >= BESIDE[1]:
        stakes_high = min(470.0, 0.52 * high)
        low = panel.bottom - stakes_high - GAP
        places["stakes"] = Box(left, low + GAP, beside, stakes_high)
    places["free"] = Box(left, top, max(0.0, beside), low - top)
    return places
