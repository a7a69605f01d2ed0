"""Rectangles in logical pixels, with layout helpers."""

from typing import NamedTuple


class Box(NamedTuple):
    """A rectangle: left, top, width, height, in logical pixels."""

    x: float
    y: float
    w: float
    h: float

    @property
    def right(self) -> float:
        """The right edge."""
        return self.x + self.w

    @property
    def bottom(self) -> float:
        """The bottom edge."""
        return self.y + self.h

    @property
    def centre(self) -> tuple[float, float]:
        """The centre point."""
        return self.x + self.w / 2, self.y + self.h / 2

    def contains(self, point: tuple[float, float]) -> bool:
        """True when a point lies inside; left and top edges belong to the box."""
        return self.x <= point[0] < self.x + self.w and self.y <= point[1] < self.y + self.h

    def inset(self, by: float, vertically: float | None = None) -> "Box":
        """Return the box shrunk by a margin on all sides; `vertically` overrides the top and bottom margin."""
        high = by if vertically is None else vertically
        return Box(self.x + by, self.y + high, max(0.0, self.w - 2 * by), max(0.0, self.h - 2 * high))

    def common(self, other: "Box") -> "Box":
        """Return the intersection of two boxes; its width or height is 0 if they do not overlap."""
        x, y = max(self.x, other.x), max(self.y, other.y)
        right, bottom = min(self.x + self.w, other.x + other.w), min(self.y + self.h, other.y + other.h)
        return Box(x, y, max(0.0, right - x), max(0.0, bottom - y))

    def columns(self, count: int, gap: float = 0.0) -> list["Box"]:
        """Split the box into equal columns."""
        wide = (self.w - gap * (count - 1)) / max(1, count)
        return [Box(self.x + place * (wide + gap), self.y, wide, self.h) for place in range(count)]

    def within(self, outer: "Box") -> "Box":
        """Return the box moved inside `outer` as far as possible, without resizing it."""
        x = max(outer.x, min(self.x, outer.right - self.w))
        y = max(outer.y, min(self.y, outer.bottom - self.h))
        return Box(x, y, self.w, self.h)


def centred(outer: Box, width: float, height: float) -> Box:
    """Return a box of the given size centred in `outer` and no larger than it."""
    w, h = min(width, outer.w), min(height, outer.h)
    return Box(outer.x + (outer.w - w) / 2, outer.y + (outer.h - h) / 2, w, h)
