"""Drawing in the units of a page that grows with the window, so that the calendar fills any screen with the same layout."""

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Hit, Ui
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.scenes import draw_scene
from sim.gui.kit.theme import SMALLEST_TEXT, Colour, Tint
from sim.gui.kit.tooltips import Tell
from sim.gui.kit.widgets import button, explain

PAGE = (1280.0, 720.0)
"""The least size of the page. A window of another shape makes it wider or higher."""
LEAST_TEXT = 10.0
LEADING = 1.22
"""The distance between lines, as a multiple of the text's size."""


class Canvas:
    """A `Ui` whose lengths are page units. Text shrinks until it fits its box."""

    def __init__(self, ui: Ui) -> None:
        self.ui, self.colours = ui, ui.colours
        self.unit = min(ui.screen.w / PAGE[0], ui.screen.h / PAGE[1])
        """Logical pixels in a page unit."""
        self.page = Box(0.0, 0.0, ui.screen.w / self.unit, ui.screen.h / self.unit)

    def logical(self, box: Box) -> Box:
        """Convert a box to logical pixels."""
        return Box(*(length * self.unit for length in box))

    def _points(self, size: float) -> float:
        return max(SMALLEST_TEXT, round(size * self.unit))

    def width(self, text: str, size: float, weight: str = "regular") -> float:
        """Return the width of a line."""
        return self.ui.text_width(text, self._points(size), weight) / self.unit

    def text(self, box: Box, text: str, size: float, colour: Tint, weight: str = "regular", align: str = "left") -> float:
        """Draw one line, centred vertically in a box. Return its width."""
        ui, at = self.ui, self.logical(box)
        points = ui.fitting(text, self._points(size), at.w, weight, self._points(LEAST_TEXT))
        x = {"left": at.x, "middle": at.centre[0], "right": at.right}[align]
        return (
            ui.text(x, at.centre[1] - ui.line_height(points) / 2, text, points, colour, weight, align, most=at.w + 1) / self.unit
        )

    def paragraph(self, box: Box, text: str, size: float, colour: Tint, weight: str = "regular") -> float:
        """Draw wrapped text from the top of a box, in the largest size up to `size` that fits. Return the height used."""
        if not text:
            return 0.0
        ui, at, points = self.ui, self.logical(box), self._points(size)

        def room(points: float) -> int:
            return max(1, int(at.h / (LEADING * points * ui.theme.text_factor)))

        while points > self._points(LEAST_TEXT) and len(ui.lines_of(text, at.w, points, weight)) > room(points):
            points -= 1
        lines, step = ui.lines_within(room(points), text, at.w, points, weight), LEADING * points * ui.theme.text_factor
        for number, line in enumerate(lines):
            ui.text(at.x, at.y + step * (number + 0.5) - ui.line_height(points) / 2, line, points, colour, weight, most=at.w + 1)
        return len(lines) * step / self.unit

    def paragraphs(self, box: Box, *parts: tuple[str, float, Tint, str]) -> None:
        """Draw paragraphs below each other, each given as text, size, colour and weight. They shrink together until all fit."""
        ui, shown, less, y = self.ui, [part for part in parts if part[0]], 0, box.y

        def height(text: str, size: float, weight: str) -> float:
            points = self._points(max(LEAST_TEXT, size))
            return len(ui.lines_of(text, box.w * self.unit, points, weight)) * LEADING * points * ui.theme.text_factor / self.unit

        most = max((size for _, size, _, _ in shown), default=0.0) - LEAST_TEXT
        while less < most and sum(height(text, size - less, weight) for text, size, _, weight in shown) > box.h:
            less += 1
        for text, size, colour, weight in shown:
            y += self.paragraph(Box(box.x, y, box.w, box.bottom - y + 0.5), text, max(LEAST_TEXT, size - less), colour, weight)

    def box(self, box: Box, fill: Tint, radius: float = 7.0, edge: Tint | None = None, thick: float = 1.0) -> None:
        """Draw a rounded box."""
        self.ui.box(self.logical(box), fill, radius * self.unit, edge, thick * self.unit)

    def fill(self, box: Box, colour: Tint) -> None:
        """Fill a rectangle."""
        self.ui.fill(self.logical(box), colour)

    def disc(self, x: float, y: float, radius: float, colour: Tint, thick: float = 0.0) -> None:
        """Draw a disc, or a ring if `thick` is given."""
        self.ui.circle(x * self.unit, y * self.unit, radius * self.unit, colour, thick * self.unit)

    def diamond(self, x: float, y: float, radius: float, colour: Tint) -> None:
        """Draw a square that stands on a corner."""
        corners = ((x, y - radius), (x + radius, y), (x, y + radius), (x - radius, y))
        self.ui.polygon([(across * self.unit, down * self.unit) for across, down in corners], colour)

    def flag(self, code: str, x: float, y: float, high: float) -> float:
        """Draw a flag and return its width."""
        return self.ui.flag(code, x * self.unit, y * self.unit, high * self.unit) / self.unit

    def face(self, office: str, hue: Colour, x: float, y: float, size: float, flag: str) -> None:
        """Draw a portrait with its flag."""
        draw_face(self.ui, office, hue, x * self.unit, y * self.unit, size * self.unit, flag)

    def scene(self, name: str, box: Box, dim: float, radius: float = 0.0, into: Colour | None = None) -> None:
        """Draw an illustration, darkened by `dim` from 0 to 1 so that text can stand on it. It fades `into` a colour."""
        draw_scene(self.ui, name, self.logical(box), radius * self.unit, 0.0 if into is None else 0.6, into, dim)

    def hit(self, id: str, box: Box, text: str, is_on: bool = False, tell: Tell | None = None, focusable: bool = True) -> Hit:
        """Register a widget, with its focus ring and tooltip."""
        at = self.logical(box)
        hit = self.ui.hit(id, at, focusable, text=text, state="on" if is_on else "")
        self.ui.focus_ring(id, at, 7 * self.unit)
        if tell is not None:
            explain(self.ui, id, at, tell)
        return hit

    def button(self, id: str, box: Box, text: str, is_main: bool = False, reason: str = "", tell: Tell | None = None) -> bool:
        """Draw a button and return whether it was pressed. Enter presses the main one."""
        size = self._points(18 if is_main else 14)
        return button(self.ui, id, self.logical(box), text, primary=is_main, default=is_main, reason=reason, tell=tell, size=size)
