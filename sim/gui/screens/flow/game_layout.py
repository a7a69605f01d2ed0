"""Where the parts of the game screen go, for the window's size and the open panel."""

from sim.gui.kit.boxes import Box
from sim.gui.screens.battle.screen import PANEL, Operations
from sim.gui.screens.hud.indicators import STRIP
from sim.gui.screens.hud.topbar import HEIGHT
from sim.gui.screens.inspectors.convoys import HEIGHT as BOARD
from sim.gui.view_state import View


def lay_out(screen: Box, view: View, operations: Operations, outliner_open: bool | None) -> dict[str, Box]:
    """Return the boxes of the parts by name. `outliner_open` is None unless the player has opened or closed the outliner."""
    wide, high = screen.w, screen.h
    strip = {"indicators": Box(0, HEIGHT, wide, STRIP)} if view.seen.situation.indicators() else {}
    top = HEIGHT + STRIP * len(strip)
    if view.panel == PANEL and operations.front is not None:
        return operations.room(screen)
    if view.panel == "convoys":
        board = Box(10, high - 8 - min(BOARD, high - top - 20), wide - 20, min(BOARD, high - top - 20))
        sea = Box(0, top, wide, max(160.0, board.y + 8 - top))
        return {"screen": screen, "map": Box(0, top, wide, high - top), "free": sea, "panel": board, **strip}
    roomy = wide >= 1360 and high >= 760
    foot = 166.0 if high >= 760 else 0.0
    panel_wide = 440.0 if wide >= 1360 else min(410.0, wide * 0.42)
    if view.panel == "diplomacy":  # offers are tables
        panel_wide = min(600.0, wide - 20)
    low = high - 8 - foot
    places = {"screen": screen, "map": Box(0, top, wide, high - top), **strip}
    if view.panel:
        places["panel"] = Box(wide - 10 - panel_wide, top + 12, panel_wide, low - top - 12 - 8)
    usual = roomy or (wide >= 1000 and not view.panel)
    shown = outliner_open if outliner_open is not None else usual
    legend = 164.0 if high >= 900 else 0.0
    if shown:
        places["outliner"] = Box(10, top + 12, 268 if roomy else 240, low - top - 20 - legend)
    if legend and shown:
        places["legend"] = Box(10, low - 8 - 156, 268, 156)
    if foot:
        log_wide = 440.0 if wide >= 1360 else wide * 0.4
        places["timeline"] = Box(10, low, wide - 30 - log_wide, foot - 8)
        places["log"] = Box(wide - 10 - log_wide, low, log_wide, foot - 8)
    left = places["outliner"].right + 10 if shown else 10
    right = places["panel"].x - 10 if "panel" in places else wide - 10
    places["free"] = Box(left, top + 12, right - left, low - top - 20)
    return places
