"""The two panels over the map: the card at the left and the tally at the right."""

from collections.abc import Sequence

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.portraits import draw_bust, draw_face
from sim.gui.kit.scenes import draw_scene
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import bar, explain
from sim.gui.screens.scene.stage import Block, Card, Stance
from sim.gui.screens.scene.text import LEAST_TEXT, draw_text, size_within, text_height
from sim.rules.vocab.number_format import percent

MARGIN, PICTURE, LEAST_PICTURE, INDENT = 16.0, 92.0, 34.0, 30.0
TYPE_SIZES = ((27.0, 17.0, 15.0), (23.0, 16.0, 14.0), (20.0, 15.0, 14.0), (17.0, 14.0, 14.0))
"""The sizes of a card's title, text and note, for ever longer cards."""
WIDER = (1.0, 1.25, 1.5)
"""The factors on a card's width, for ever longer cards."""
BALLOTS_IN_ROW, FACE, BUST = 16, 84.0, 132.0
FLAGS_IN_ROW, FLAG_ROW, LEVEL = 6, 32.0, 11.0


def _card_height(ui: Ui, card: Card, width: float, sizes: tuple[float, float, float]) -> float:
    title, text, note = sizes
    height = text_height(ui, card.kicker.upper(), width, LEAST_TEXT, "bold") + 3.0
    height += text_height(ui, card.title, width, title, "bold") + 5.0 + text_height(ui, card.text, width, text)
    height += sum(text_height(ui, line, width - INDENT, text) + 5.0 for _, line in card.lines)
    return height + (text_height(ui, card.note, width - INDENT, note) + 19.0 if card.note else 0.0) + 14.0


def draw_card(ui: Ui, card: Card, room: Box) -> None:
    """Draw a card at the top of its `room`. A long one gets more width, then smaller type and less of its picture."""
    wider = (room._replace(w=room.w * factor) for factor in WIDER)
    fitting = (one for one in wider if _card_height(ui, card, one.w - 2 * MARGIN, TYPE_SIZES[1]) + LEAST_PICTURE <= room.h)
    room = next(fitting, room._replace(w=room.w * WIDER[-1]))
    c, width = ui.colours, room.w - 2 * MARGIN
    suitable = (sizes for sizes in TYPE_SIZES if _card_height(ui, card, width, sizes) + LEAST_PICTURE <= room.h)
    title, text, note = sizes = next(suitable, TYPE_SIZES[-1])
    needed = _card_height(ui, card, width, sizes)
    top = max(12.0, min(BUST if card.is_close else PICTURE - 10.0, room.h - needed))
    box = room._replace(h=top + needed)
    ui.panel(box, 10)
    if top >= LEAST_PICTURE:
        draw_scene(ui, card.picture, Box(box.x + 1, box.y + 1, box.w - 2, top + 10.0), 9, 0.55)
    if card.face and card.is_close and top >= LEAST_PICTURE:
        draw_bust(ui, card.face, box.centre[0] - top / 2, box.y + 1.0, top - 1.0)
        ui.flag(card.flag, box.centre[0] + top / 2, box.y + top - 34.0, 24)
    elif card.face:
        draw_face(ui, card.face, c.gold, box.right + 10.0, box.y, FACE, card.flag)
    line = Box(box.x + MARGIN, box.y + top, width, box.h)
    y = line.y + draw_text(ui, line, card.kicker.upper(), LEAST_TEXT, getattr(c, card.tone), "bold") + 3.0
    y += draw_text(ui, line._replace(y=y), card.title, title, c.text, "bold") + 5.0
    y += draw_text(ui, line._replace(y=y), card.text, text, c.text)
    indented = line._replace(x=line.x + INDENT, w=width - INDENT)
    for icon, sentence in card.lines:
        ui.icon(icon, line.x, y + 7.0, 18, c.gold)
        y += 5.0 + draw_text(ui, indented._replace(y=y + 5.0), sentence, text, c.text)
    if card.note:
        ui.line(line.x, y + 10.0, line.right, y + 10.0)
        ui.icon(card.note_icon, line.x, y + 20.0, 19, c.gold)
        draw_text(ui, indented._replace(y=y + 18.0), card.note, note, c.second)


def _result_size(ui: Ui, block: Block, width: float) -> float:
    return size_within(ui, block.result, width, 1, 21.0, "bold", least=17.0)


def _block_height(ui: Ui, block: Block, width: float, ballots: int) -> float:
    height = text_height(ui, block.heading, width, LEAST_TEXT) + text_height(ui, block.detail, width, 15.0)
    height += text_height(ui, block.result, width, _result_size(ui, block, width), "bold") + 5.0
    height += LEVEL * (block.level is not None)
    return (
        height + 25.0 * -(-ballots // BALLOTS_IN_ROW) + 27.0 * len(block.shares) + FLAG_ROW * -(-len(block.flags) // FLAGS_IN_ROW)
    )


def draw_tally(ui: Ui, blocks: Sequence[Block], ballots: Sequence[Stance | None], room: Box) -> None:
    """Draw the tally at the top of its `room`. Its first block has a mark for each of the `ballots`, blank for None."""
    if not blocks:
        return
    width = room.w - 2 * MARGIN
    heights = [_block_height(ui, block, width, 0 if index else len(ballots)) for index, block in enumerate(blocks)]
    ui.panel(room._replace(h=sum(heights) + 16.0 * len(blocks) + 8.0), 10)
    line = Box(room.x + MARGIN, room.y + 12.0, width, room.h)
    for index, (block, height) in enumerate(zip(blocks, heights, strict=True)):
        if index:
            ui.line(line.x, line.y - 8.0, line.right, line.y - 8.0)
        draw_block(ui, str(index), block, line, () if index else ballots)
        line = line._replace(y=line.y + height + 16.0)


def draw_block(ui: Ui, id: str, block: Block, line: Box, ballots: Sequence[Stance | None] = ()) -> None:
    """Draw a block from the top of `line` down."""
    c = ui.colours
    y = line.y + draw_text(ui, line, block.heading, LEAST_TEXT, c.second) + 2.0
    y += draw_text(ui, line._replace(y=y), block.result, _result_size(ui, block, line.w), getattr(c, block.tone), "bold") + 3.0
    if block.level is not None:
        bar(ui, Box(line.x, y, line.w, 6.0), block.level, getattr(c, block.tone))
        y += LEVEL
    y += _draw_ballots(ui, ballots, line._replace(y=y))
    y += draw_text(ui, line._replace(y=y), block.detail, 15.0, c.second)
    for number, (label, share) in enumerate(block.shares):
        _draw_share(ui, f"scene.share.{id}.{number}", label, share, Box(line.x, y + 27.0 * number, line.w, 24.0))
    draw_flags(ui, f"scene.flag.{id}", block.flags, line._replace(y=y))


def draw_flags(ui: Ui, id: str, flags: Sequence[tuple[str, Stance, Tip]], line: Box) -> None:
    """Draw rows of flags from the top of `line` down, each with a mark for its stance."""
    step = min(46.0, line.w / max(1, min(FLAGS_IN_ROW, len(flags))))
    for number, (flag, stance, tip) in enumerate(flags):
        row, column = divmod(number, FLAGS_IN_ROW)
        _draw_flag(ui, f"{id}.{number}", flag, stance, tip, Box(line.x + step * column, line.y + FLAG_ROW * row, 36.0, 30.0))


def _draw_flag(ui: Ui, id: str, flag: str, stance: Stance, tip: Tip, box: Box) -> None:
    c, (x, y) = ui.colours, (box.right - 7.0, box.bottom - 8.0)
    with ui.clip(box._replace(w=29.0)):
        ui.flag(flag, box.x, box.y + 3.0, 19)
    ui.circle(x, y, 9.5, c.panel)
    ui.circle(x, y, 8.0, getattr(c, stance.tone))
    ui.icon(stance.icon, x, y, 12, c.panel, centre=True)
    ui.hit(id, box, focusable=False, state=f"{tip.title}: {stance.label}")
    explain(ui, id, box, lambda: tip)


def _draw_ballots(ui: Ui, ballots: Sequence[Stance | None], line: Box) -> float:
    """Draw one mark for each ballot, and return the height used."""
    c, columns = ui.colours, min(BALLOTS_IN_ROW, max(6, len(ballots)))
    cells = line._replace(h=19.0).columns(columns, 5.0 if columns <= 8 else 2.0)
    for index, ballot in enumerate(ballots):
        cell = cells[index % columns]._replace(y=line.y + 2.0 + 25.0 * (index // columns))
        ui.box(cell, c.raised if ballot is None else getattr(c, ballot.tone), 4, c.line if ballot is None else None)
        if ballot is not None:
            ui.icon(ballot.icon, *cell.centre, min(13.0, cell.w - 2.0), c.panel, centre=True)
    return 25.0 * -(-len(ballots) // columns)


def _draw_share(ui: Ui, id: str, label: str, share: float, box: Box) -> None:
    c = ui.colours
    ui.box(box, c.raised, 4)
    ui.box(box._replace(w=max(3.0, box.w * share)), mix_colours(c.raised, c.blue, 0.55), 4)
    wide = ui.text(
        box.right - 6.0,
        box.y + 2.0,
        percent(round(share, 2)) if share >= 0.005 else f"<{percent(0.01)}",
        14,
        c.text,
        "bold",
        "right",
    )
    ui.text(box.x + 7.0, box.y + 2.0, label, 14, c.text, most=box.w - wide - 16.0)
    ui.hit(id, box, focusable=False)
    explain(ui, id, box, lambda: Tip(label, percent(share)))
