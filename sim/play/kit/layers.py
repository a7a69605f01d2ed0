"""What stays on the screen: parts that are drawn once, kept with what they said, and repeated until something changes.

The screens are written as if everything were drawn anew in every frame. A part that is handed to `Layers.retain` with a key (all
that it shows) is drawn again only when the key, the input, or what its widgets remember changes something about it; else its
strokes, targets, notes and offers of tooltips are repeated. What is drawn outside of any part is drawn in every frame. In either
case only strokes that are new reach the screen, and only their rectangles the window (`painted`).
"""

import math
from collections.abc import Callable, Hashable
from typing import TYPE_CHECKING

import pygame

from sim.play.kit.boxes import Box
from sim.play.kit.painter import Note
from sim.play.kit.strokes import Sheet, Sheets, changed, paint

if TYPE_CHECKING:
    from sim.play.kit.core import Ui
    from sim.play.kit.input import Target

AFTER = 2
"""Frames for which a part is drawn on after it was used: what a press has changed is seen one frame later."""
OLDEST = 1.0
"""Seconds after which a part is drawn anew in any case."""
SPREAD = 18.0
"""Logical pixels around a part in which its shadow may lie."""
EMPTY = (9, 15, 23)
"""Where nothing is drawn."""


class Block:
    """One part as it was last drawn."""

    def __init__(self, id: str, turn: int) -> None:
        self.id = id
        self.turn = turn
        self.key: Hashable = None
        self.tick: Hashable = None
        self.look: Hashable = None
        self.box = Box(0.0, 0.0, 0.0, 0.0)
        self.sheet = Sheet([])
        self.targets: list[Target] = []
        self.notes: list[Note] = []
        self.offers: dict[str, Callable[[], None]] = {}
        self.ids: frozenset[str] = frozenset()
        self.asked: set[str] = set()
        self.unfolded: dict[str, int] = {}
        """How many pieces of what unfolds in it were drawn (`Ui.unfold`)."""
        self.memory = -1
        self.remembered: set[object] = set()
        """What of the memory of the widgets it has used: a letter written into a dialog is nothing to the parts below."""
        self.mouse: tuple[float, float] | None = None
        self.until = -math.inf
        self.since = -math.inf
        self.again = 0
        self.is_late = False
        """Whether it shows a moment that has passed, and waits for its turn."""
        self.focus: tuple[str | None, bool] = (None, False)
        self.top_level = 0

    def opened(self, ui: "Ui") -> None:
        """Forget what was seen, before it is drawn."""
        self.offers, self.asked, self.unfolded, self.is_late = {}, set(), {}, False
        self.memory, self.mouse = ui.memory.version, None
        self.until, self.since = math.inf, ui.instant
        self.focus, self.top_level = (ui.focus, ui.focus_shown), ui.top_level


class Layers:
    """The parts of one `Ui`, in the order in which they lie on one another."""

    def __init__(self, ui: "Ui") -> None:
        self.ui = ui
        self.blocks: dict[str, Block] = {}
        self.next: Block | None = None
        """The part whose turn it is: of those that only follow the days, one a frame is drawn, the oldest."""
        self.shown: list[Block] = []
        self.has_new = False
        """Whether a part has come up in this frame: others that may wait do so."""
        self.is_coming = False
        """Whether something of the screen comes up only in the frames after this one."""
        self.is_whole = False
        """Whether no part waits in this frame until others have come up."""
        self.are_covered = False
        """Whether something hides the whole screen: below it parts stay as they are, and none comes up."""
        self.sheets: Sheets = {}
        self.before: Sheets = {}
        self.painted: list[pygame.Rect] = []
        """The rectangles of the screen that the last frame has changed; none where all is as it was."""

    # -- a frame ------------------------------------------------------------------------------------------------------
    def begin(self) -> None:
        """Start a frame."""
        self.blocks = {block.id: block for block in self.shown}
        self.next = min((block for block in self.shown if block.is_late), key=lambda block: block.since, default=None)
        self.shown, self.sheets, self.has_new, self.is_coming = [], {}, False, False
        self._go_on("")
        self.ui.fill(self.ui.screen, EMPTY)

    def end(self) -> None:
        """Paint what is new."""
        surface = self.ui.surface
        self.painted = changed(self.before, self.sheets, surface.get_size())
        for area in self.painted:
            paint(surface, [*self.sheets.values()], area)
        self.before, self.is_whole = self.sheets, False

    def forget(self, at_once: bool = True) -> None:
        """Draw everything anew; `at_once`, all of it in the next frame, as when the window has another size."""
        self.shown, self.blocks, self.before, self.is_whole = [], {}, {}, at_once

    def _go_on(self, name: str) -> None:
        """Put what is drawn from now on above a part, on a sheet of its own."""
        self.ui.strokes = []
        self.sheets[f"above {name}"] = Sheet(self.ui.strokes)

    def take_turn(self) -> None:
        """Something else is heavy in this frame: what only follows the days waits for the next one."""
        self.next = None

    # -- the parts ----------------------------------------------------------------------------------------------------
    def retain(
        self, id: str, box: Box, key: Hashable, draw: Callable[[], None], tick: Hashable = None, patient: bool = False
    ) -> None:  # fmt: skip
        """Show a part: drawn by `draw` when something about it has changed, else as it was.

        `box` is its place without shadow, `key` all that it shows, `tick` the moment of the world that it shows; with
        `patient`, it waits for its turn when nothing else has changed but what other parts remember and the dialogs above, and
        comes up in a frame in which no other part does.
        """
        ui = self.ui
        if ui.recording is not None:
            draw()
            return
        if id not in self.blocks and ((patient and self.has_new and not self.is_whole) or self.are_covered):
            self.is_coming = self.is_coming or not self.are_covered
            return
        self.has_new = self.has_new or id not in self.blocks
        block = self.blocks.get(id) or Block(id, len(self.shown))
        if not self.are_covered and self._stale(block, box, key, tick, patient):
            block.key, block.tick, block.box, block.look = key, tick, box, self._look()
            self._record(block, draw)
        else:
            self._repeat(block)
        self.shown.append(block)
        self.sheets[id] = block.sheet
        self._go_on(id)

    def _look(self) -> Hashable:
        """What everything depends on: size of the screen, scale, palette, motion."""
        theme, keymap = self.ui.theme, self.ui.keymap
        return (
            self.ui.surface.get_size(), theme.scale, theme.text_factor, theme.palette_name, theme.reduced_motion, id(keymap)
        )  # fmt: skip

    def _stale(self, block: Block, box: Box, key: Hashable, tick: Hashable, patient: bool) -> bool:
        """Whether a part has to be drawn anew."""
        ui = self.ui
        if block.box != box or block.key != key or block.look != self._look() or ui.instant >= block.until:
            return True
        if self._touched(block):
            block.again = AFTER
            return True
        if block.again > 0:
            block.again -= 1
            return True
        if block.focus != (ui.focus, ui.focus_shown):
            return True
        if block.mouse is not None and block.mouse != ui.place:
            return True
        if (block.tick, block.top_level) != (tick, ui.top_level) or ui.memory.has_changed(block.remembered, block.memory):
            block.is_late = True
            return block is self.next or not patient
        return ui.instant - block.since > OLDEST + 0.11 * block.turn

    def _touched(self, block: Block) -> bool:
        """Whether the input of this frame concerns a part."""
        ui, ids = self.ui, block.ids
        if ui.hot != ui.hot_before and (ui.hot in ids or ui.hot_before in ids):
            return True
        if ui.held in ids or (ui.held != ui.held_before and (ui.held_before in ids or ui.hot in ids)):
            return True
        if ui.wheel and (ui.hot in ids or block.box.contains(ui.place)):
            return True
        if ui.focus in ids and (ui.typed or ui.keys):
            return True  # a field in it may be written in
        return any(id in ids for id in ui.clicks) or any(key.name in block.asked for key in ui.keys)

    def _repeat(self, block: Block) -> None:
        """Say again what a part said when it was drawn."""
        ui = self.ui
        ui.targets += block.targets
        ui.notes += block.notes
        ui.unfolded |= block.unfolded
        for id in (ui.hot, ui.focus):
            offer = block.offers.get(id) if id is not None else None
            if offer is not None:
                offer()

    def _record(self, block: Block, draw: Callable[[], None]) -> None:
        """Draw a part and keep what it said."""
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
