"""Draw a reliability diagram. Dots on the diagonal are calibrated, lines are 95% intervals, and size shows the count."""

from collections.abc import Sequence
from typing import Protocol

from sim.experiments.formatting.svg import element, inline, text
from sim.utils.escaping import for_markdown

SIDE, LEFT, TOP, GAP = 240, 56, 40, 72
"""In pixels: the side of a panel, its left and top margins, and the gap between panels."""
INK, PALE, DOT = "#57606a", "#d0d7de", "#0969da"
"""Colours that are legible on both light and dark backgrounds."""


class Bin(Protocol):
    """Forecasts of similar probability."""

    @property
    def shown(self) -> float:
        """The mean forecast."""

    @property
    def came(self) -> tuple[int, float, float, float]:
        """The number of forecasts, the observed frequency and the two ends of its interval."""


Panels = Sequence[tuple[str, Sequence[Bin]]]
"""The title and the bins of each panel."""


def picture(panels: Panels) -> str:
    """Return the panels side by side as a standalone SVG document."""
    width, height = _size(panels)
    size = {"width": width, "height": height, "viewBox": f"0 0 {width} {height}"}
    style = {"font_family": "sans-serif", "font_size": 12, "fill": INK}
    return element("svg", _markup(panels), xmlns="http://www.w3.org/2000/svg", **size, **style) + "\n"


def drawing(panels: Panels, told: str) -> str:
    """Return the panels as an inline SVG element for a page with its own styles. `told` is the screen-reader label."""
    return inline("bands", *_size(panels), told, _markup(panels))


def _size(panels: Panels) -> tuple[int, int]:
    """Width and height in pixels."""
    return LEFT + len(panels) * (SIDE + GAP), TOP + SIDE + 48


def _markup(panels: Panels) -> str:
    """Return the SVG elements of all panels, one per line."""
    parts = [part for place, (title, bins) in enumerate(panels) for part in _panel(title, bins, LEFT + place * (SIDE + GAP))]
    return "\n".join(["", *parts, ""])


def _panel(title: str, bins: Sequence[Bin], left: int) -> list[str]:
    """Return the SVG elements of one panel: frame, diagonal, axes and dots."""
    bottom = TOP + SIDE
    parts = [
        element("text", for_markdown(title), x=left, y=TOP - 14, font_weight="bold"),
        element("rect", x=left, y=TOP, width=SIDE, height=SIDE, fill="none", stroke=PALE),
        element("line", x1=left, y1=bottom, x2=left + SIDE, y2=TOP, stroke=PALE, stroke_dasharray="4 4"),
        text("forecast probability", x=left + SIDE / 2, y=bottom + 34, text_anchor="middle"),
        text("observed frequency", transform=f"translate({left - 38} {TOP + SIDE / 2}) rotate(-90)", text_anchor="middle"),
    ]
    for percent in (0, 50, 100):
        away = SIDE * percent // 100
        parts.append(text(f"{percent} %", x=left + away, y=bottom + 16, text_anchor="middle"))
        parts.append(text(str(percent), x=left - 6, y=bottom - away + 4, text_anchor="end"))
    for one in bins:
        count, *shares = one.came
        x, y, low, high = left + SIDE * float(one.shown), *(bottom - SIDE * float(share) for share in shares)
        parts.append(element("line", x1=x, y1=low, x2=x, y2=high, stroke=DOT, stroke_opacity=0.5))
        parts.append(element("circle", cx=x, cy=y, r=3.0 + min(count, 64) ** 0.5 / 2, fill=DOT))
    return parts
