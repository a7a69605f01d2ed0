"""Line, fan and sparkline charts. Callers that need other axes draw their own."""

import math
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Tint, with_alpha


class Span(NamedTuple):
    """The value range of a chart axis."""

    low: float
    high: float

    def share(self, value: float) -> float:
        """Return the relative position of a value: 0 at the low edge, 1 at the high edge."""
        return (value - self.low) / (self.high - self.low) if self.high > self.low else 0.5

    def shares(self, values: np.ndarray) -> np.ndarray:
        """Return `share` for each value of an array."""
        return (values - self.low) / (self.high - self.low) if self.high > self.low else np.full(len(values), 0.5)


def span_of(values: Sequence[float], margin: float = 0.06) -> Span:
    """Return a span that covers all finite values, plus a margin."""
    finite = [value for value in values if math.isfinite(value)]
    if not finite:
        return Span(0.0, 1.0)
    low, high = min(finite), max(finite)
    room = (high - low) * margin or max(abs(high), 1.0) * margin
    return Span(low - room, high + room)


def ticks(span: Span, about: int = 5) -> list[float]:
    """Return roughly `about` round tick values within a span."""
    raw = (span.high - span.low) / max(1, about)
    if raw <= 0 or not math.isfinite(raw):
        return [span.low]
    size = 10.0 ** math.floor(math.log10(raw))
    step = next(size * factor for factor in (1, 2, 2.5, 5, 10) if size * factor >= raw)
    first = math.ceil(span.low / step)
    return [place * step for place in range(first, math.floor(span.high / step) + 1)]


def spark(ui: Ui, box: Box, values: Sequence[float], colour: Tint) -> None:
    """Draw a filled sparkline, oldest value first."""
    if len(values) < 2:
        return
    low, high = min(values), max(values)
    room = (high - low) or 1.0
    step = box.w / (len(values) - 1)
    points = [(box.x + place * step, box.bottom - (value - low) / room * box.h) for place, value in enumerate(values)]
    ui.polygon([*points, (box.right, box.bottom + 1), (box.x, box.bottom + 1)], with_alpha(colour, 50))
    ui.lines(points, colour)


def line_points(box: Box, across: Span, up: Span, xs: Sequence[float], ys: Sequence[float]) -> list[tuple[float, float]]:
    """Convert a series to points in a box, skipping values that are not finite."""
    values = np.asarray(ys, float)
    there = np.isfinite(values)
    x = box.x + across.shares(np.asarray(xs, float)[there]) * box.w
    y = box.bottom - np.clip(up.shares(values[there]), 0.0, 1.0) * box.h
    return list(zip(x.tolist(), y.tolist(), strict=True))


def line_chart(ui: Ui, box: Box, across: Span, up: Span, xs: Sequence[float], ys: Sequence[float], colour: Tint) -> None:
    """Draw a line chart."""
    ui.lines(line_points(box, across, up, xs, ys), colour, 1.5)


def fan(ui: Ui, box: Box, across: Span, up: Span, xs: Sequence[float], bands: Sequence[tuple[Sequence[float], Sequence[float]]],
        middle: Sequence[float], colour: Tint) -> None:  # fmt: skip
    """Draw a fan chart: `bands` from widest to narrowest, then the central line."""
    for place, (low, high) in enumerate(bands):
        lower, upper = line_points(box, across, up, xs, low), line_points(box, across, up, xs, high)
        if len(lower) > 1:
            ui.polygon([*upper, *reversed(lower)], with_alpha(colour, 60 + 45 * place))
    points = line_points(box, across, up, xs, middle)
    ui.lines(points, (220, 236, 252))


def axis(ui: Ui, box: Box, up: Span, unit: str = "", about: int = 4) -> None:
    """Draw horizontal grid lines, labelled on the left."""
    c = ui.colours
    for value in ticks(up, about):
        y = box.bottom - up.share(value) * box.h
        ui.line(box.x, y, box.right, y, (30, 43, 57))
        ui.text(box.x - 6, y - ui.line_height(13) / 2, f"{value:g}{unit}", 13, c.third, align="right")
