"""The immediate-mode core: event handling, hit testing, keyboard focus and a text dump of the frame.

Every frame, a screen calls `hit(id, box)` for each interactive widget, in drawing order. The widget under the pointer is
determined from the previous frame, where the last one drawn is on top. A click therefore never passes through a panel, and it
goes to the widget that was visible when the user clicked.

Keys, typed text and the wheel go only to the modal level that was on top in the previous frame (`Ui.hears`). Widgets below a
dialog receive no input, and a dialog does not receive a key that was pressed before it appeared.
"""

import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import NamedTuple

import pygame

from sim.gui.kit.boxes import Box
from sim.gui.kit.input import Input, Key, Target
from sim.gui.kit.keys import BY_NAME, KeyMap
from sim.gui.kit.painter import Note
from sim.gui.kit.retained_blocks import Block, Layers
from sim.gui.kit.theme import Theme
from sim.gui.kit.widget_state import Memory


class Hit(NamedTuple):
    """What happened to a widget this frame."""

    clicked: bool = False
    hovered: bool = False
    focused: bool = False
    pressed: bool = False
    double: bool = False


class AmbiguousInputError(AssertionError):
    """Raised when input to a frame would be ambiguous. Only checked in tests (`Ui.strict`)."""


NO_HIT = Hit()


class Ui(Input):
    """The drawing surface and the state that immediate-mode calls need between frames."""

    strict = False
    """Whether to check each frame for duplicate widget ids and for several default buttons on one level. Set by tests."""

    def __init__(self, surface: pygame.Surface, theme: Theme, keymap: KeyMap | None = None) -> None:
        super().__init__(surface, theme)
        self.keymap = keymap or KeyMap()
        self.translate: Callable[[str], str] = str
        """Translates the toolkit's own texts. The application sets it, because the catalogues are in a higher layer."""
        self.targets: list[Target] = []
        self.level = 0
        self.coming: str | None = None
        """The id of a newly focused widget that is being scrolled into view and will be drawn in the next frame."""
        self.memory = Memory()
        self.laters: list[Callable[[], None]] = []
        self.recording: Block | None = None
        self.layers = Layers(self)
        self.hot: str | None = None
        self.hot_before: str | None = None
        self.hot_since = 0.0
        self.writing = False
        self.sounds: list[str] = []
        self.unfolded: dict[str, int] = {}
        self.unfolded_before: dict[str, int] = {}

    # -- state whose use is recorded, so that retained blocks are redrawn when it changes --
    @property
    def mouse(self) -> tuple[float, float]:
        """The pointer position. A retained block that reads it is redrawn when the pointer moves."""
        if self.recording is not None:
            self.recording.mouse = self.place
        return self.place

    @property
    def now(self) -> float:
        """The frame time in seconds. A retained block that reads it is redrawn every frame."""
        if self.recording is not None:
            self.recording.until = self.instant
        return self.instant

    def beat(self, seconds: float) -> float:
        """Return the frame time rounded down to a multiple of `seconds`.

        A retained block that calls this is redrawn at each step.
        """
        step = self.instant // seconds * seconds
        if self.recording is not None:
            self.recording.until = min(self.recording.until, step + seconds)
        return step

    def unfold(self, id: str, pieces: int) -> int:
        """Return how many pieces of a large element to draw: one in its first frame, then one more per frame.

        Uncached text, portraits and pictures are slow to render, and rendering them all at once would stall the screen.
        """
        drawn = min(pieces, self.unfolded_before.get(id, 0) + 1)
        self.unfolded[id] = drawn
        self.layers.is_coming = self.layers.is_coming or drawn < pieces
        if self.recording is not None:
            self.recording.unfolded[id] = drawn
            if drawn < pieces:
                self.recording.until = self.instant
        return drawn

    # -- input, available only to the top modal level --
    @property
    def hears(self) -> bool:
        """Whether the current level receives input, that is, whether it was the top level in the previous frame."""
        return self.level == self.top_level

    @property
    def keys(self) -> list[Key]:
        """The pressed keys that are not yet handled. A handler removes its key from the list."""
        return self.pressed_keys if self.hears else []

    @property
    def typed(self) -> str:
        """The text typed in this frame."""
        return self.letters if self.hears else ""

    @property
    def focused_field(self) -> Target | None:
        """The text field that has the focus at the end of a frame, even in a retained block that was not redrawn."""
        return next((target for target in self.targets if target.id == self.focus and "text" in target.keeps), None)

    @property
    def wheel(self) -> float:
        """The wheel movement in notches. A handler sets it to 0."""
        return self.turned if self.hears else 0.0

    @wheel.setter
    def wheel(self, left: float) -> None:
        """Set the wheel movement that remains for other widgets."""
        self.turned = left

    @contextmanager
    def above_all(self) -> Iterator[None]:
        """Run the block at the level of the topmost dialog. Used for tooltips and window-wide shortcuts."""
        before, self.level = self.level, max((target.level for target in self.targets), default=0)
        try:
            yield
        finally:
            self.level = before

    # -- a frame ------------------------------------------------------------------------------------------------------
    def begin(self, events: Sequence[pygame.event.Event], now: float | None = None) -> None:
        """Start a frame with the events since the last one; `now` is a clock in seconds."""
        self.instant = time.monotonic() if now is None else now
        self.measure()
        self.hot_before, self.held_before = self.hot, self.held
        self.seen, self.targets = self.targets, []
        self.top_level = max((target.level for target in self.seen), default=0)
        self.notes, self.laters, self.sounds = [], [], []
        self.unfolded_before, self.unfolded = self.unfolded, {}
        self.clicks, self.pressed_keys, self.letters, self.turned = {}, [], "", 0.0
        self.dragged, self.free_press = {}, []
        self.composing_before = self.composing
        self.level = 0
        self.leave_covered()
        for event in events:
            self.listen(event)
        hot = self.under(self.place)
        if hot != self.hot:
            self.hot, self.hot_since = hot, self.instant
        self.writing = False
        self.layers.begin()

    def end(self) -> None:
        """Draw the deferred overlays and finish the frame."""
        while self.laters:
            waiting, self.laters = self.laters, []
            for draw in waiting:
                draw()
        if self.focus is not None and not any(target.id == self.focus for target in self.targets):
            self.focus = self.focus if self.focus == self.coming else None
        if self.composing and self.focused_field is None:
            self.composing = ""
        self.coming = None
        self.level = 0
        self.layers.end()
        if self.strict:
            self.check()

    def check(self) -> None:
        """Raise `AmbiguousInputError` if two widgets share an id or two buttons on one level are the default for Enter."""
        ids = [target.id for target in self.targets]
        if len(set(ids)) < len(ids):
            twice = [id for id, count in Counter(ids).items() if count > 1]
            raise AmbiguousInputError(f"a press on one of these would press all of its name: {', '.join(twice)}")
        for level, count in Counter(target.level for target in self.targets if target.default).items():
            if count > 1:
                names = [target.id for target in self.targets if target.default and target.level == level]
                raise AmbiguousInputError(f"Enter is to press several buttons: {', '.join(names)}")

    def leave_covered(self) -> None:
        """Release the focus and any drag from widgets that a dialog has covered."""
        if self.top_level == 0:
            return
        covered = {target.id for target in self.seen if target.level != self.top_level}
        if self.focus in covered:
            self.focus = None
        if self.held in covered:
            self.held = None

    def forget(self) -> None:
        """Discard the previous screen's widgets when switching screens."""
        self.targets, self.focus, self.held = [], None, None
        self.layers.forget()

    def hit(
        self, id: str, box: Box, focusable: bool = True, keeps: str = "", text: str = "", state: str = "", group: str = "",
        default: bool = False,
    ) -> Hit:  # fmt: skip
        """Register an interactive widget and return its click, hover and focus state.

        Args:
            id: Widget id, unique within a frame and stable between frames.
            box: The widget's area.
            focusable: Whether the keyboard can focus it.
            keeps: Keys that it captures while focused (`arrows`, `text`).
            text: Its label in the text dump.
            state: Its state in the text dump.
            group: Widgets of the same group form one Tab stop.
            default: Whether Enter activates it when nothing has the focus.
        """
        shown = box.common(self.visible)
        alive = shown.w > 0 and shown.h > 0
        if alive or focusable:
            self.targets.append(Target(id, shown, focusable, self.level, keeps, box, group, default))
        if alive and (text or state):
            self.notes.append(Note(id, "widget", box, text, state))
        if not alive and id not in self.clicks:
            return NO_HIT if id != self.focus else Hit(focused=True)
        how = self.clicks.get(id, "")
        focused = self.focus == id
        hovered = self.hot == id and self.held in (None, id)
        return Hit(how in ("click", "double"), hovered, focused, self.held == id, how == "double")

    def block(self, id: str, box: Box) -> Hit:
        """Register an opaque background that blocks clicks. It is recorded so that checks can tell which text is hidden."""
        self.notes.append(Note(id, "ground", box, ""))
        return self.hit(id, box, focusable=False)

    def focus_ring(self, id: str, box: Box, radius: float = 6.0) -> None:
        """Draw the focus ring if the widget has keyboard focus."""
        if self.focus == id and self.focus_shown:
            ring = Box(box.x - 2, box.y - 2, box.w + 4, box.h + 4)
            self.box(ring, (255, 255, 255, 0), radius + 2, (255, 255, 255, 230), 1.6)

    # -- keys ---------------------------------------------------------------------------------------------------------
    def take(self, *names: str, repeats: bool = False) -> bool:
        """Consume one of the named keys and return whether there was one.

        With `repeats`, auto-repeats count too. The frame's typed text is also consumed, so that a shortcut that opens a text
        field is not typed into it.
        """
        if self.recording is not None:
            self.recording.asked.update(names)
        for place, key in enumerate(self.keys):
            if key.name in names and (repeats or not key.repeats):
                del self.keys[place]
                self.letters = ""
                return True
        return False

    def action(self, name: str) -> bool:
        """Consume the key bound to an action and return whether it was pressed. While a text field has focus, only Esc counts."""
        key = self.keymap.key(name)
        target = self.target(self.focus)
        if target is not None and "text" in target.keeps and key not in ("escape",):
            return False
        keys = [one for one in (key, self.keymap.second_key(name)) if one]
        return bool(keys) and self.take(*keys, repeats=BY_NAME[name].repeats)

    def hint(self, action: str) -> str:
        """Return the display label of the key bound to an action."""
        return self.keymap.label(self.keymap.key(action))

    # -- layers -------------------------------------------------------------------------------------------------------
    @contextmanager
    def modal(self) -> Iterator[None]:
        """Open a modal level; widgets outside it cannot be clicked or focused."""
        self.level += 1
        try:
            yield
        finally:
            self.level -= 1

    def later(self, draw: Callable[[], None]) -> None:
        """Defer `draw` to the end of the frame so that it appears on top. It runs at the current modal level."""
        level = self.level

        def at_level() -> None:
            before, self.level = self.level, level
            try:
                with self.only(self.surface.get_rect()):
                    draw()
            finally:
                self.level = before

        self.laters.append(at_level)

    # -- the frame as text --------------------------------------------------------------------------------------------
    def dump(self) -> str:
        """Return the frame as text: ids, boxes, labels, states and focus, in drawing order."""
        lines = []
        for note in self.notes:
            if note.kind == "ground":
                continue
            box = note.box
            place = f"[{box.x:.0f},{box.y:.0f} {box.w:.0f}x{box.h:.0f}]"
            mark = " *" if note.id and note.id == self.focus else ""
            name = f"#{note.id} " if note.id else ""
            lines.append(f"{name}{place} {note.text}" + (f" ({note.state})" if note.state else "") + mark)
        return "\n".join(lines)

    def texts(self) -> list[str]:
        """Return all text of this frame in drawing order."""
        return [note.text for note in self.notes if note.text]

    def place_of(self, id: str) -> Box | None:
        """Return the visible part of a widget in this frame, or None if it is not registered."""
        found = [target for target in self.targets if target.id == id]
        return found[-1].box if found else None
