"""A row of answers at the foot of the scene: each a tile with its title, its price and its first effects."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple

from sim.game.briefs.records import Caption
from sim.game.turns.questions import PASS
from sim.game.turns.text import effect_texts, sentences
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import explain
from sim.gui.screens.scene.drawing import EDGE, TALLY
from sim.gui.screens.scene.text import LEAST_TEXT, draw_text, line_step, size_within, text_height

PREFIX = "play.answer."
MARGIN, INDENT, GAP, WIDEST = 14.0, 32.0, 12.0, 520.0
MOST_EFFECTS = 3
TIP_ABOVE = 40.0
"""How far above the answers of a war their tooltips end. They keep to the right column, clear of the report and the map."""
MOST_WORDS, MOST_EFFECT_WORDS = 156, 48
"""The words that a screen has room for beside those of a preview, and those for effects. The tooltips have the rest."""


class Tile(NamedTuple):
    """An answer as it is shown: its move's id, its caption, and for a bargain its terms in full."""

    id: str
    caption: Caption
    details: str


def count_words(text: str) -> int:
    """Return the number of words in a text, without figures and arrows."""
    return sum(any(map(str.isalpha, word)) for word in text.split())


def words_drawn(ui: Ui) -> int:
    """Return the number of words that this frame has drawn so far, without figures."""
    return sum(count_words(note.text) for note in ui.notes if note.kind == "text")


def tile_in_view(ui: Ui) -> str:
    """Return the id of the answer under the pointer or, failing that, under the keyboard's focus; else ""."""
    ids = (ui.hot, ui.focus if ui.focus_shown else None)
    return next((id.removeprefix(PREFIX) for id in ids if id and id.startswith(PREFIX)), "")


def draw_tiles(
    ui: Ui, row: Box, tiles: Sequence[Tile], flag_of: Callable[[str], str], used: int | None, first: int = 1, lit: str = "",
    widest: float = WIDEST,
) -> str:  # fmt: skip
    """Draw some answers side by side, on a screen that has `used` words. With None, no effect is dropped to save words.

    Args:
        first: The number key of the first.
        lit: The id of one that is highlighted without the pointer.

    Returns:
        The id of the one that was pressed or whose number was typed, or "".
    """
    wide, pressed = min(row.w, widest * len(tiles)), ""
    boxes = row._replace(x=row.centre[0] - wide / 2, w=wide).columns(len(tiles), GAP) if tiles else ()
    captions = [tile.caption for tile in tiles]
    dock = Box(row.right - TALLY - 4.0, 0.0, TALLY + EDGE, row.y - TIP_ABOVE) if used is None else None
    if used is not None:
        used += sum(count_words(f"{caption.title} {caption.price}") for caption in captions)
        captions = _within(captions, min(MOST_EFFECT_WORDS, MOST_WORDS - used))
    for index, (tile, box) in enumerate(zip(tiles, boxes, strict=True)):
        id, c = PREFIX + tile.id, ui.colours
        hit = ui.hit(id, box, text=tile.caption.title, group="play.answers")
        is_lit = hit.hovered or tile.id == lit
        ui.box(box, mix_colours(c.panel, c.gold, 0.12) if is_lit else c.panel, 10, c.gold if is_lit else c.edge, 1.4)
        _draw_caption(ui, captions[index], box.inset(MARGIN, 9.0), flag_of, is_tight=used is None)
        ui.focus_ring(id, box, 10)
        explain(ui, id, box, partial(_tip_of, tile, index + first, dock))
        if hit.clicked or ui.take(str(index + first)) or (tile.id == PASS and ui.take("0")):
            pressed = tile.id
            ui.sounds.append("press")
    return pressed


def _within(captions: Sequence[Caption], words: int) -> list[Caption]:
    """Return some captions with their first effects, and then as many second and third ones as `words` allows."""
    kept = [1] * len(captions)
    words -= sum(count_words(effect.text) for caption in captions for effect in caption.effects[:1])
    for rank in range(1, MOST_EFFECTS):
        for index, caption in enumerate(captions):
            if kept[index] == rank < len(caption.effects) and (length := count_words(caption.effects[rank].text)) <= words:
                kept[index] += 1
                words -= length
    return [caption._replace(effects=caption.effects[:count]) for caption, count in zip(captions, kept, strict=True)]


def _tip_of(tile: Tile, key: int, dock: Box | None) -> Tip:
    """Return an answer's figures, with the effects for which its tile may have had no room. In a war, it has a `dock`."""
    caption = tile.caption
    effects = () if dock is not None or tile.details else effect_texts(caption.effects, caption.note)
    note = sentences(*effects, caption.note, tile.details)
    return Tip(caption.title, str(key), rows=[TipRow(*row) for row in caption.figures], note=note, dock=dock)


def _draw_caption(ui: Ui, caption: Caption, box: Box, flag_of: Callable[[str], str], is_tight: bool) -> None:
    """Draw the title with the price beside or below it, and as many whole effects as fit; `is_tight` sets them closer."""
    c, line = ui.colours, box._replace(x=box.x + INDENT, w=box.w - INDENT)
    size = size_within(ui, caption.title, line.w, 1, 21.0, "bold", least=15.0 if is_tight and caption.price else 17.0)
    size = size_within(ui, caption.title, line.w, 2, size, "bold")
    ui.icon(caption.icon, box.x, box.y + 2.0, 21, c.gold)
    y = box.y + draw_text(ui, line, caption.title, size, c.text, "bold") + 5.0
    effects = [(effect.text, effect.tone, "regular") for effect in caption.effects]
    if ui.text_width(caption.title, size, "bold") + ui.text_width(caption.price, 16, "bold") + 16.0 <= line.w:
        ui.text(
            line.right, box.y + 0.5 * (size - 16.0) + 1.0, caption.price, 16, c.gold, "bold", "right"
        ) if caption.price else None
    elif is_tight and caption.price:
        effects.insert(0, (caption.price, "gold", "bold"))
    else:
        y += draw_text(ui, line._replace(y=y - 3.0, h=box.bottom - y + 3.0), caption.price, 15, c.gold, "bold")
    y -= 6.0 * (is_tight and (y > box.y + 40.0 or len(effects) > MOST_EFFECTS))
    step = min(22.0, (box.bottom + 5.0 - y) / max(MOST_EFFECTS, len(effects)))
    for text, tone, weight in effects if is_tight else ():
        size = ui.fitting(text, 16.0 if step > 20.0 else 14.0, line.w + 8.0, weight, least=14.0)
        ui.text(line.x, y, text, size, getattr(c, tone), weight, most=line.w + 8.0)
        y += step
    for effect in () if is_tight else caption.effects:
        size = size_within(ui, effect.text, line.w, 1, 16.0, least=15.0)
        if y + text_height(ui, effect.text, line.w, size) > box.bottom + 4.0:
            break
        if effect.state:
            with ui.clip(Box(box.x, y, INDENT - 6.0, line_step(ui, LEAST_TEXT))):
                ui.flag(flag_of(effect.state), box.x, y + 4.0, 13)
        y += draw_text(ui, line._replace(y=y), effect.text, size, getattr(c, effect.tone)) + 3.0
