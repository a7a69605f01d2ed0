"""Retained blocks: parts of the screen that are drawn once and replayed until they change.

Screens are written as if everything were redrawn every frame. A block passed to `Layers.retain` is redrawn only when its key, its
input or its widgets' stored state changes. Otherwise its strokes, hit targets, notes and tooltips are replayed. Anything outside
a block is drawn every frame. In both cases only changed strokes are painted, and only their rectangles are sent to the window
(`painted`).
"""

import math
from collections.abc import Callable, Hashable, Sequence
from contextlib import AbstractContextManager
from typing import Protocol

import pygame

from sim.gui.kit.boxes import Box
from sim.gui.kit.input import Key, Target
from sim.gui.kit.keys import KeyMap
from sim.gui.kit.painter import Note
from sim.gui.kit.strokes import Sheet, Sheets, Stroke, changed, paint
from sim.gui.kit.theme import Colour, Theme
from sim.gui.kit.widget_state import Memory

AFTER = 2
"""Number of frames to redraw a block after an interaction, because the effect of a press appears one frame later."""
OLDEST = 1.0
"""Seconds after which a block is redrawn regardless."""
SPREAD = 18.0
"""Margin around a block for its shadow, in logical pixels."""
EMPTY = (9, 15, 23)
"""The background colour."""


class LayerHost(Protocol):
    """The frame state of `sim.gui.kit.core.Ui` that retained blocks record and replay. The members are documented there."""

    surface: pygame.Surface
    theme: Theme
    keymap: KeyMap
    memory: Memory
    strokes: list[Stroke]
    targets: list[Target]
    notes: list[Note]
    laters: list[Callable[[], None]]
    recording: "Block | None"
    unfolded: dict[str, int]
    clicks: dict[str, str]
    place: tuple[float, float]
    instant: float
    top_level: int
    hot: str | None
    hot_before: str | None
    composing: str
    composing_before: str
    held: str | None
    held_before: str | None
    focus: str | None
    focus_shown: bool

    @property
    def screen(self) -> Box: ...
    @property
    def keys(self) -> list[Key]: ...
    @property
    def typed(self) -> str: ...
    @property
    def wheel(self) -> float: ...
    def px(self, length: float) -> int: ...
    def device(self, box: Sequence[float]) -> pygame.Rect: ...
    def only(self, cut: pygame.Rect) -> AbstractContextManager[None]: ...
    def fill(self, box: Sequence[float], colour: Colour) -> None: ...


class Block:
    """The recording of a retained block."""

    def __init__(self, id: str, turn: int) -> None:
        self.id = id
        self.turn = turn
        self.key: Hashable = None
        self.look: Hashable = None
        self.box = Box(0.0, 0.0, 0.0, 0.0)
        self.sheet = Sheet([])
        self.targets: list[Target] = []
        self.notes: list[Note] = []
        self.offers: dict[str, Callable[[], None]] = {}
        self.ids: frozenset[str] = frozenset()
        self.asked: set[str] = set()
        self.unfolded: dict[str, int] = {}
        """Number of pieces drawn so far of each progressively drawn element (`Ui.unfold`)."""
        self.memory = -1
        self.remembered: set[object] = set()
        """The widget-state keys that the block used, so that typing in a dialog does not redraw the blocks below it."""
        self.mouse: tuple[float, float] | None = None
        self.until = -math.inf
        self.since = -math.inf
        self.again = 0
        self.focus: tuple[str | None, bool] = (None, False)
        self.top_level = 0

    def opened(self, ui: LayerHost) -> None:
        """Reset the recorded dependencies before the block is redrawn."""
        self.offers, self.asked, self.unfolded = {}, set(), {}
        self.memory, self.mouse = ui.memory.version, None
        self.until, self.since = math.inf, ui.instant
        self.focus, self.top_level = (ui.focus, ui.focus_shown), ui.top_level


class Layers:
    """The retained blocks of one `Ui`, in stacking order."""

    def __init__(self, ui: LayerHost) -> None:
        self.ui = ui
        self.blocks: dict[str, Block] = {}
        self.shown: list[Block] = []
        self.is_coming = False
        """Whether part of the screen is deferred to a later frame."""
        self.sheets: Sheets = {}
        self.before: Sheets = {}
        self.painted: list[pygame.Rect] = []
        """The screen rectangles that the last frame changed."""

    # -- a frame ------------------------------------------------------------------------------------------------------
    def begin(self) -> None:
        """Start a frame."""
        self.blocks = {block.id: block for block in self.shown}
        self.shown, self.sheets, self.is_coming = [], {}, False
        self._go_on("")
        self.ui.fill(self.ui.screen, EMPTY)

    def end(self) -> None:
        """Paint the areas that changed."""
        surface = self.ui.surface
        self.painted = changed(self.before, self.sheets, surface.get_size())
        for area in self.painted:
            paint(surface, [*self.sheets.values()], area)
        self.before = self.sheets

    def forget(self) -> None:
        """Discard all recordings."""
        self.shown, self.blocks, self.before = [], {}, {}

    def _go_on(self, name: str) -> None:
        """Start a new sheet above the named block for the strokes that follow."""
        self.ui.strokes = []
        self.sheets[f"above {name}"] = Sheet(self.ui.strokes)

    # -- blocks --
    def retain(self, id: str, box: Box, key: Hashable, draw: Callable[[], None]) -> None:
        """Show a block, redrawing it only if it has changed.

        Args:
            id: Block id, stable between frames.
            box: Its area, without the shadow.
            key: A value that covers everything the block displays.
            draw: Draws the block.
        """
        ui = self.ui
        if ui.recording is not None:
            draw()
            return
        block = self.blocks.get(id) or Block(id, len(self.shown))
        if self._stale(block, box, key):
            block.key, block.box, block.look = key, box, self._look()
            self._record(block, draw)
        else:
            self._repeat(block)
        self.shown.append(block)
        self.sheets[id] = block.sheet
        self._go_on(id)

    def _look(self) -> Hashable:
        """Return the settings that affect every block: screen size, scale, text size, palette, motion and key map."""
        theme, keymap = self.ui.theme, self.ui.keymap
        return (
            self.ui.surface.get_size(), theme.scale, theme.text_factor, theme.palette_name, theme.reduced_motion, id(keymap)
        )  # fmt: skip

    def _stale(self, block: Block, box: Box, key: Hashable) -> bool:
        """Return whether a block must be redrawn."""
        ui = self.ui
        if block.box != box or block.key != key or block.look != self._look() or ui.instant >= block.until:
            return True
        if self._touched(block):
            block.again = AFTER
            return True
        if block.again > 0:
            block.again -= 1
            return True
        if block.focus != (ui.focus, ui.focus_shown) and not block.ids.isdisjoint((ui.focus, block.focus[0])):
            return True
        if block.mouse is not None and block.mouse != ui.place:
            return True
        if block.top_level != ui.top_level or ui.memory.has_changed(block.remembered, block.memory):
            return True
        return ui.instant - block.since > OLDEST + 0.11 * block.turn

    def _touched(self, block: Block) -> bool:
        """Return whether this frame's input affects a block."""
        ui, ids = self.ui, block.ids
        if ui.hot != ui.hot_before and (ui.hot in ids or ui.hot_before in ids):
            return True
        if ui.held in ids or (ui.held != ui.held_before and (ui.held_before in ids or ui.hot in ids)):
            return True
        if ui.wheel and (ui.hot in ids or block.box.contains(ui.place)):
            return True
        if ui.focus in ids and (ui.typed or ui.keys or ui.composing != ui.composing_before):
            return True  # the user may be typing in one of its fields
        return any(id in ids for id in ui.clicks) or any(key.name in block.asked for key in ui.keys)

    def _repeat(self, block: Block) -> None:
        """Replay a block's recorded hit targets, notes and tooltips."""
        ui = self.ui
        ui.targets += block.targets
        ui.notes += block.notes
        ui.unfolded |= block.unfolded
        for id in (ui.hot, ui.focus):
            offer = block.offers.get(id) if id is not None else None
            if offer is not None:
                offer()

    def _record(self, block: Block, draw: Callable[[], None]) -> None:
        """Draw a block and record its output."""
        ui = self.ui
        targets, notes, laters = len(ui.targets), len(ui.notes), len(ui.laters)
        room = 2 * ui.px(SPREAD)
        block.opened(ui)
        ui.strokes, ui.recording = [], block
        block.remembered = ui.memory.used = set()
        try:
            with ui.only(ui.device(block.box).inflate(room, room).clip(ui.surface.get_rect())):
                draw()
        finally:
            ui.recording, ui.memory.used = None, set()
        block.sheet = Sheet(ui.strokes)
        block.targets, block.notes = ui.targets[targets:], ui.notes[notes:]
        block.ids = frozenset([target.id for target in block.targets])
        if len(ui.laters) > laters:
            block.until = -math.inf
