"""Layout of the battle screen: locations on the left, outlook on the right, orders at the bottom, the map between."""

from sim.gui.kit.boxes import Box
from sim.gui.screens.scene.drawing import HEADER

GAP = 12.0
ROOMY = (1500.0, 800.0)
"""Width and height from which everything has its full size."""


def battle_layout(screen: Box, count: int, guests: int, ends: int) -> dict[str, Box]:
    """Return the battle screen's boxes for `count` locations, `guests` allied contingents and `ends` outcomes."""
    wide, high = screen.w, screen.h
    roomy = wide >= ROOMY[0] and high >= ROOMY[1]
    low = 180.0 if roomy else 148.0 if high >= 640 else 118.0
    left = 304.0 if roomy else max(176.0, min(290.0, wide * 0.225))
    right = 416.0 if roomy else max(264.0, min(380.0, wide * 0.3))
    top = HEADER + GAP
    foot = Box(GAP, high - GAP - low, wide - 2 * GAP, low)
    middle = foot.y - GAP - top
    allies = min(46.0 + 62.0 * max(1, guests), middle * 0.42) if middle >= 420 else 0.0
    places = Box(GAP, top, left, min(middle - (allies + GAP if allies else 0.0), 108.0 + 56.0 * count))
    room = {
        "screen": screen,
        "map": Box(0, HEADER, wide, high - HEADER),
        "operations": screen,
        "header": screen._replace(h=HEADER),
        "places": places,
        "coming": Box(wide - GAP - right, top, right, min(middle, (390.0 + 74.0 * ends) if roomy else (340.0 + 74.0 * ends))),
        "orders": foot,
        "free": Box(places.right + GAP, top, wide - left - right - 4 * GAP, middle),
    }
    if allies:
        room["allies"] = Box(GAP, places.bottom + GAP, left, allies)
    return room
