"""The members at their table: each with a face, a stance and a reason, or in groups by stance if they are many."""

import math
from collections import Counter
from collections.abc import Sequence
from functools import partial
from io import BytesIO

import pygame

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.portrait_drawing import render_bust
from sim.gui.kit.portraits import read_face
from sim.gui.kit.theme import Colour, mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.screens.scene.stage import Seat, Stance
from sim.gui.screens.scene.text import LEAST_TEXT, draw_text, size_within, text_height

MOST_SEATS = 8
"""More members than this are grouped by stance."""
BUST, CURVE, WIDEST_SEAT = 128.0, 22.0, 250.0
"""The height of a bust, how much lower the table is at the window's edges, and the most room that a member takes."""
FRONT_SEAT = 150.0
"""The room of a member who sits in front of its group."""
SURFACE: Colour = (15, 28, 42)
NEW_BUSTS = 2
"""The faces that one frame may render, since each takes some milliseconds."""


def edge_at(box: Box, x: float) -> float:
    """Return the height of the far edge of the table that fills `box`."""
    return box.y + CURVE * (2.0 * (x - box.x) / box.w - 1.0) ** 2


def _paint_edge(surface: pygame.Surface) -> None:
    wide, high = surface.get_size()
    unit = high / (CURVE + 40.0)
    low, ground = (CURVE + 1.0) * unit, "#" + bytes(SURFACE).hex()
    curve = f"M0 {low} Q{wide / 2} {low - 2 * CURVE * unit} {wide} {low}"
    svg = (
        f'<svg width="{wide}" height="{high}"><defs><linearGradient id="g" gradientUnits="userSpaceOnUse" x1="0" y1="0" x2="0" '
        f'y2="{high}"><stop offset="0" stop-color="#1d344b"/><stop offset="1" stop-color="{ground}"/></linearGradient></defs>'
        f'<path d="{curve} V{high} H0Z" fill="url(#g)"/>'
        f'<path d="{curve}" transform="translate(0 {3.5 * unit})" fill="none" stroke="#43341c" stroke-width="{6 * unit}"/>'
        f'<path d="{curve}" fill="none" stroke="#c9a04a" stroke-width="{1.6 * unit}"/></svg>'
    )
    surface.blit(pygame.image.load(BytesIO(svg.encode()), "table.svg"), (0, 0))
    surface.premul_alpha_ip()


def draw_stance(ui: Ui, stance: Stance, x: float, y: float, most: float) -> None:
    """Draw a stance as a pill that is centred on `x`."""
    c, tone = ui.colours, getattr(ui.colours, stance.tone)
    size = ui.fitting(stance.label, 15, most - 44.0, "bold", LEAST_TEXT)
    wide = min(most, ui.text_width(stance.label, size, "bold") + 44.0)
    ui.box((x - wide / 2, y, wide, 26.0), tone, 13)
    ui.icon(stance.icon, x - wide / 2 + 19.0, y + 13.0, 14, c.panel, centre=True)
    ui.text(x - wide / 2 + 32.0, y + 13.0 - ui.line_height(size) / 2, stance.label, size, c.panel, "bold", most=wide - 40.0)


class Table:
    """Draws the members. It keeps the faces that it has rendered for as long as they are at the table."""

    def __init__(self) -> None:
        self._busts: dict[tuple[str, Colour, int], pygame.Surface] = {}
        self._last: dict[str, pygame.Surface] = {}
        """Each member's latest bust, which stands in while a new one waits for its turn."""
        self._budget = 0

    def draw(self, ui: Ui, box: Box, seats: Sequence[Seat], hidden: Sequence[str], lit: str) -> str:
        """Draw the table from the top of `box` to the foot of the window. Return the member that was pressed, or "".

        Args:
            box: Its height is the room for names, stances and reasons.
            hidden: The members whose stance is yet to be shown.
            lit: The member that is speaking or selected.
        """
        self._budget = NEW_BUSTS
        faces = {face for seat in seats for face in (seat.face, seat.face_after)}
        self._busts = {key: image for key, image in self._busts.items() if key[0] in faces and key[2] == ui.px(BUST)}
        seats = [seat._replace(stance=None, reason="", face_after=seat.face) if seat.state in hidden else seat for seat in seats]
        if len(seats) > MOST_SEATS:
            return self._draw_groups(ui, box, seats, lit)
        wide = min(box.w - 24.0, WIDEST_SEAT * len(seats))
        columns = Box(box.centre[0] - wide / 2, box.y, wide, box.h).columns(len(seats))
        for seat, column in zip(seats, columns, strict=True):
            self._draw_bust(ui, seat, column.centre[0], edge_at(box, column.centre[0]), seat.state == lit)
        self._draw_surface(ui, box)
        pressed = [seat.state for seat, column in zip(seats, columns, strict=True) if self._draw_seat(ui, seat, box, column, lit)]
        return next(iter(pressed), "")

    def _draw_surface(self, ui: Ui, box: Box) -> None:
        ui.put(ui.picture("table's edge", (box.w, CURVE + 40.0), _paint_edge), box.x, box.y - 1.0)
        ui.fill((box.x, box.y + CURVE + 38.0, box.w, ui.screen.bottom - box.y - CURVE - 38.0), SURFACE)

    def _draw_bust(self, ui: Ui, seat: Seat, x: float, edge: float, is_lit: bool) -> None:
        c, foot = ui.colours, edge + 7.0
        is_objector = seat.stance is not None and seat.stance.tone == "danger"
        for radius, alpha in ((84.0, 14), (72.0, 16), (60.0, 20)) if is_lit or is_objector else ():
            ui.circle(x, foot - 48.0, radius, (*(c.danger if is_objector else c.gold), alpha))
        ui.box((x - 43.0, foot - 90.0, 86.0, 110.0), (27, 40, 57), 22, c.gold if is_lit else c.edge, 1.6 if is_lit else 1.0)
        if seat.face_after:
            self._draw_face(ui, seat, x, foot)
        ui.line(x + 52.0, foot - 50.0, x + 52.0, foot + 10.0, c.second, 1.5)
        ui.flag(seat.flag, x + 53.5, foot - 49.0, 17)

    def _draw_face(self, ui: Ui, seat: Seat, x: float, foot: float) -> None:
        key = (seat.face_after, getattr(ui.colours, seat.hue), ui.px(BUST))
        if key not in self._busts and self._budget > 0:
            self._budget -= 1
            self._busts[key] = render_bust(*read_face(key[0]), key[1], key[2])
        ui.layers.is_coming |= key not in self._busts
        image = self._busts.get(key) or self._last.get(seat.state)
        if image is not None and image.width == key[2]:
            self._last[seat.state] = image
            ui.put(image, x - BUST / 2, foot - BUST)

    def _draw_seat(self, ui: Ui, seat: Seat, box: Box, column: Box, lit: str) -> bool:
        """Draw a member's name, stance and reason, and return whether it was pressed."""
        c, x, room = ui.colours, column.centre[0], column.w - 8.0
        y = edge_at(box, x) + 11.0
        size = ui.fitting(seat.name, 18, room, "bold", LEAST_TEXT)
        name_lines = Box(column.x + 4.0, y + (18 - size) / 2, room, 2.5 * size)
        y += (
            max(24.0, draw_text(ui, name_lines, seat.name, size, c.gold if seat.state == lit else c.text, "bold", "middle")) + 2.0
        )
        if seat.stance is not None:
            draw_stance(ui, seat.stance, x, y, room)
            y += 30.0
        size = size_within(ui, seat.reason, room, 1 if seat.demand else 2, 15.0)
        y += draw_text(ui, Box(column.x + 4.0, y, room, box.bottom - y), seat.reason, size, c.second, align="middle")
        if seat.demand:
            size = ui.fitting(seat.demand, 15, room - 16.0, "medium", LEAST_TEXT)
            wide = min(room, ui.text_width(seat.demand, size, "medium") + 20.0)
            ui.box(tag := Box(x - wide / 2, y + 2.0, wide, 25.0), mix_colours(SURFACE, c.gold, 0.14), 6, c.gold)
            ui.middle_text(tag, seat.demand, size, c.gold, "medium")
        return _offer_seat(ui, seat, Box(column.x + 2.0, box.y - BUST + 30.0, column.w - 4.0, box.h + BUST - 30.0))

    def _draw_groups(self, ui: Ui, box: Box, seats: Sequence[Seat], lit: str) -> str:
        """Draw a group for each stance: its first members' faces, and the flags of all."""
        groups: dict[Stance | None, list[Seat]] = {}
        for seat in seats:
            groups.setdefault(seat.stance, []).append(seat)
        weights = {stance: 2.0 + len(members) ** 0.75 for stance, members in groups.items()}
        x, columns = box.x + 24.0, {}
        for stance in sorted(groups, key=lambda stance: (stance is None, stance and stance.tone != "good")):
            columns[stance] = Box(x, box.y, (box.w - 48.0) * weights[stance] / sum(weights.values()), box.h)
            x = columns[stance].right
        fronts = {stance: groups[stance][: max(1, int(column.w // FRONT_SEAT))] for stance, column in columns.items()}
        placed = [
            pair for stance, front in fronts.items() for pair in zip(front, columns[stance].columns(len(front)), strict=True)
        ]
        pressed = []
        for seat, place in placed:
            x, edge = place.centre[0], edge_at(box, place.centre[0])
            self._draw_bust(ui, seat, x, edge, seat.state == lit)
            face = Box(x - BUST / 3, edge - BUST + 30.0, 2 * BUST / 3, BUST - 30.0)
            if ui.hit(id := f"scene.face.{seat.state}", face, focusable=False).clicked:  # the keyboard reaches its flag
                pressed.append(seat.state)
            explain(ui, id, face, partial(_tip_of, seat))
        self._draw_surface(ui, box)
        for seat, place in placed:
            if ui.text_width(seat.name, LEAST_TEXT, "bold") <= place.w:
                x = place.centre[0]
                ui.text(x, edge_at(box, x) + 8.0, seat.name, LEAST_TEXT, ui.colours.text, "bold", "middle")
        pressed += [_draw_group(ui, stance, groups[stance], column.inset(10.0, 0.0), lit) for stance, column in columns.items()]
        return next(filter(None, pressed), "")


def _draw_group(ui: Ui, stance: Stance | None, members: Sequence[Seat], column: Box, lit: str) -> str:
    """Draw a stance with the flags of its members, and their commonest reason if it fits. Return the one that was pressed."""
    c, y, pressed = ui.colours, column.y + CURVE + 28.0, ""
    if stance is not None:
        draw_stance(ui, stance, column.centre[0], y, column.w)
        y += 30.0
    rows = math.ceil(len(members) / max(1, column.w // 44.0))
    in_row, step = math.ceil(len(members) / rows), min(30.0, (column.bottom - y) / rows)
    for index, seat in enumerate(members):
        row, place = divmod(index, in_row)
        left = column.centre[0] - 22.0 * min(in_row, len(members) - row * in_row)
        cell = Box(left + 44.0 * place, y + step * row, 42.0, step - 2.0)
        ui.box(cell, mix_colours(SURFACE, c.gold, 0.5) if seat.state == lit else c.raised, 5)
        with ui.clip(cell):
            ui.flag(seat.flag, cell.x + 7.0, cell.centre[1] - 10.0, 20)
        pressed = seat.state if _offer_seat(ui, seat, cell) else pressed
    ((reason, count),) = Counter(seat.reason for seat in members).most_common(1)
    words = reason if count == len(members) else translate("Most often: {reason}", reason=reason) if reason and count > 1 else ""
    below = column._replace(y=y + step * rows, h=column.bottom + 4.0 - y - step * rows)
    if text_height(ui, words, below.w, LEAST_TEXT) <= below.h:
        draw_text(ui, below, words, LEAST_TEXT, c.second, align="middle")
    return pressed


def _offer_seat(ui: Ui, seat: Seat, box: Box) -> bool:
    """Make a member focusable, with its tooltip. Return whether it was pressed."""
    id = f"scene.seat.{seat.state}"
    hit = ui.hit(id, box, text=seat.name, state=seat.stance.label if seat.stance else "", group="scene.seats")
    ui.focus_ring(id, box, 8)
    explain(ui, id, box, partial(_tip_of, seat))
    return hit.clicked


def _tip_of(seat: Seat) -> Tip:
    """Return a member's tooltip, which gives no stance away before it is shown."""
    return seat.tip if seat.stance is not None else Tip(seat.tip.title, flag=seat.flag)
