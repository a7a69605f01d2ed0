"""The immediate-mode core: events in, hits out, one focus ring, and a dump of the frame as text.

A screen calls `hit(id, box)` for whatever can be pointed at, every frame, in the order in which it draws. Which of them is
under the pointer is decided from the frame before, whose order is known: the last drawn is on top. So nothing below a panel
is ever hit through it, and a click belongs to the thing that was seen when it was made.

The same holds for keys, letters and the wheel: only what is drawn on the level that was on top in the frame before hears them
(`Ui.hears`). What lies below a dialog hears nothing, nor does a dialog that comes up while a key is on its way.
"""

import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import NamedTuple

import pygame

from sim.play.kit.boxes import Box
from sim.play.kit.input import Input, Key, Target
from sim.play.kit.keys import BY_NAME, KeyMap
from sim.play.kit.layers import Block, Layers
from sim.play.kit.memory import Memory
from sim.play.kit.painter import Note
from sim.play.kit.theme import Theme


class Hit(NamedTuple):
    """What happened to a widget this frame."""

    clicked: bool = False
    hovered: bool = False
    focused: bool = False
    pressed: bool = False
    right: bool = False
    double: bool = False


class Unsound(AssertionError):
    """A frame in which an input could mean two things. Raised in tests alone (`Ui.strict`)."""


NO_HIT = Hit()


class Ui(Input):
    """The state between frames that immediate-mode calls need, and the drawing surface."""

    strict = False
    """Whether each frame is checked for widgets that share an id, and levels on which two buttons want Enter. Tests set it."""

    def __init__(self, surface: pygame.Surface, theme: Theme, keymap: KeyMap | None = None) -> None:
        super().__init__(surface, theme)
        self.keymap = keymap or KeyMap()
        self.targets: list[Target] = []
        self.level = 0
        self.coming: str | None = None
        """The focus has moved to a widget that is scrolled to and will be drawn in the next frame."""
        self.drag = (0.0, 0.0)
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

    # -- what a part that stays may look at: looking is noted -----------------------------------------------------------
    @property
    def mouse(self) -> tuple[float, float]:
        """Where the pointer is. A part that looks is drawn anew when it moves."""
        if self.recording is not None:
            self.recording.mouse = self.place
        return self.place

    @property
    def now(self) -> float:
        """The clock of this frame, seconds. A part that looks is drawn in every frame."""
        if self.recording is not None:
            self.recording.until = self.instant
        return self.instant

    def beat(self, seconds: float) -> float:
        """The clock in steps of some seconds. A part that looks is drawn anew at the next step."""
        step = self.instant // seconds * seconds
        if self.recording is not None:
            self.recording.until = min(self.recording.until, step + seconds)
        return step

    def unfold(self, id: str, pieces: int) -> int:
        """How many pieces of something large may be drawn: one in the frame in which it comes up, one more in each after it.

        Words, faces and pictures that were never drawn before take longest; all at once they would hold the screen for a moment.
        """
        drawn = min(pieces, self.unfolded_before.get(id, 0) + 1)
        self.unfolded[id] = drawn
        self.layers.is_coming = self.layers.is_coming or drawn < pieces
        if self.recording is not None:
            self.recording.unfolded[id] = drawn
            if drawn < pieces:
                self.recording.until = self.instant
        return drawn

    # -- what only the top level hears --------------------------------------------------------------------------------
    @property
    def hears(self) -> bool:
        """Whether what is drawn now is on the level that was on top in the last frame: all input is meant for that."""
        return self.level == self.top_level

    @property
    def keys(self) -> list[Key]:
        """The keys that were pressed and not yet used; whoever uses one takes it out."""
        return self.pressed_keys if self.hears else []

    @property
    def typed(self) -> str:
        """The letters that were written."""
        return self.letters if self.hears else ""

    @property
    def wheel(self) -> float:
        """How far the wheel was turned, in notches; whoever uses it sets it to 0."""
        return self.turned if self.hears else 0.0

    @wheel.setter
    def wheel(self, left: float) -> None:
        """Leave so much of it to others."""
        self.turned = left

    @contextmanager
    def above_all(self) -> Iterator[None]:
        """What is asked inside lies above every dialog that is open: tooltips, and the keys of the window itself."""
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
        """Draw what was put off to lie on top, and finish the frame."""
        while self.laters:
            waiting, self.laters = self.laters, []
            for draw in waiting:
                draw()
        if self.focus is not None and not any(target.id == self.focus for target in self.targets):
            self.focus = self.focus if self.focus == self.coming else None
        self.coming = None
        self.level = 0
        self.layers.end()
        if self.strict:
            self.check()

    def check(self) -> None:
        """Raise Unsound where an input would mean two things: one id for two widgets, Enter for two buttons of a level."""
        ids = [target.id for target in self.targets]
        if len(set(ids)) < len(ids):
            twice = [id for id, count in Counter(ids).items() if count > 1]
            raise Unsound(f"a press on one of these would press all of its name: {', '.join(twice)}")
        for level, count in Counter(target.level for target in self.targets if target.default).items():
            if count > 1:
                names = [target.id for target in self.targets if target.default and target.level == level]
                raise Unsound(f"Enter is to press several buttons: {', '.join(names)}")

    def leave_covered(self) -> None:
        """Let go of what a dialog has covered: it neither keeps the focus nor is dragged on."""
        if self.top_level == 0:
            return
        covered = {target.id for target in self.seen if target.level != self.top_level}
        if self.focus in covered:
            self.focus = None
        if self.held in covered:
            self.held = None

    def forget(self) -> None:
        """Another screen comes: nothing of the last one can be hit any more."""
        self.targets, self.focus, self.held = [], None, None
        self.layers.forget(at_once=False)

    def hit(
        self, id: str, box: Box, focusable: bool = True, keeps: str = "", text: str = "", state: str = "", group: str = "",
        default: bool = False,
    ) -> Hit:  # fmt: skip
        """Point something out: was it clicked, is the pointer on it, does it have the focus?

        Widgets of a `group` are one stop of TAB. `keeps` names
        keys that it wants for itself when focused (`arrows`, `text`). `text` and `state` go to the dump. With `default`, Enter
        presses it when nothing has the focus.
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
        return Hit(how in ("click", "double"), hovered, focused, self.held == id, how == "right", how == "double")

    def block(self, id: str, box: Box) -> Hit:
        """A ground that nothing below is hit through, or seen: it is noted, for whoever asks which words can be read."""
        self.notes.append(Note(id, "ground", box, ""))
        return self.hit(id, box, focusable=False)

    def focus_ring(self, id: str, box: Box, radius: float = 6.0) -> None:
        """Show the focus around a widget that has it by keyboard."""
        if self.focus == id and self.focus_shown:
            ring = Box(box.x - 2, box.y - 2, box.w + 4, box.h + 4)
            self.box(ring, (255, 255, 255, 0), radius + 2, (255, 255, 255, 230), 1.6)

    # -- keys ---------------------------------------------------------------------------------------------------------
    def take(self, *names: str, repeats: bool = False) -> bool:
        """True when one of these keys was pressed and nobody has used it; it is used now. `repeats`: held keys count on.

        What the key writes is used with it: the shortcut that opens a field does not stand in it.
        """
        if self.recording is not None:
            self.recording.asked.update(names)
        for place, key in enumerate(self.keys):
            if key.name in names and (repeats or not key.repeats):
                del self.keys[place]
                self.letters = ""
                return True
        return False

    def ignore_keys(self, *but: str) -> None:
        """Let the keys of this frame mean nothing, except for some."""
        self.pressed_keys = [key for key in self.pressed_keys if key.name in but]

    def action(self, name: str) -> bool:
        """True when the key of an action was pressed, unless something is being written."""
        key = self.keymap.key(name)
        target = self.target(self.focus)
        if target is not None and "text" in target.keeps and key not in ("escape",):
            return False
        return bool(key) and self.take(key, repeats=BY_NAME[name].repeats)

    def hint(self, action: str) -> str:
        """The key of an action as it is shown."""
        return self.keymap.label(self.keymap.key(action))

    # -- layers -------------------------------------------------------------------------------------------------------
    @contextmanager
    def modal(self) -> Iterator[None]:
        """What is drawn inside is above everything; nothing outside is hit or focused while it is open."""
        self.level += 1
        try:
            yield
        finally:
            self.level -= 1

    def later(self, draw: Callable[[], None]) -> None:
        """Draw on top, after everything else of this frame, on the level of now."""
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
        """Ids, boxes, words, states and the focus of this frame, in the order of drawing."""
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
        """All words of this frame, in the order of drawing."""
        return [note.text for note in self.notes if note.text]

    def place_of(self, id: str) -> Box | None:
        """Where a widget of this frame is, as far as it is visible."""
        found = [target for target in self.targets if target.id == id]
        return found[-1].box if found else None
