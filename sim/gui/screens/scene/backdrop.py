"""The map behind the table: a camera that keeps the crisis clear of heads and panels, its places, and moving contingents."""

import math
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import chain, product

import numpy as np
import pygame

from sim.gui.kit import scenes
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.painter import overlap
from sim.gui.kit.scenes import NIGHT
from sim.gui.kit.theme import Colour, Palette
from sim.gui.kit.widgets import explain
from sim.gui.map import arcs, render
from sim.gui.map.camera import Camera
from sim.gui.map.projections import EARTH, Projection, place_on
from sim.gui.map.worker import Worker
from sim.gui.screens.scene.stage import Journey, MapView, Spot, Stage
from sim.gui.screens.scene.war.marks import WarMarks, projected
from sim.gui.screens.scene.war.roads import Roads, land_at_stake, paint_ground

FADE = 0.3
"""Seconds in which one map gives way to the next."""
SHADE = (205, 205, 212)
"""Dims the map, so that the table and the panels stand out."""
TAG_HIGH, DOT_GAP, LAST_STOP = 28.0, 11.0, 58.0
"""The height of a contingent's tag, the gap between the dots of the way ahead, and how near to the crisis a tag comes."""
FROM_NOWHERE = np.array((200.0, 40.0))
"""How far left of and above its goal a journey begins if it has no origin."""
Wanted = tuple[MapView, Camera]


def course_on(kind: Projection, journey: Journey) -> np.ndarray:
    """Return a journey on the plane of a projection."""
    return arcs.way_on(kind, *journey.course) if len(journey.course) == 2 else arcs.course_on(kind, journey.course)


def camera_for(ui: Ui, view: MapView, box: Box, free: Box) -> Camera:
    """Return the camera of a picture that fills `box` and has the view's subject within `free`."""
    points = np.array([place_on(view.kind, place) for place in view.subject])
    (left, low), (right, top) = points.min(axis=0), points.max(axis=0)
    inner, s = free.inset(*view.margin), ui.theme.scale
    scale = min(inner.w / max(right - left, view.narrowest / EARTH), inner.h / max(top - low, 1e-9)) * s
    across, down = (s * (inner.centre[axis] - box.centre[axis]) / scale for axis in (0, 1))
    return Camera(float(left + right) / 2 - across, float(low + top) / 2 + down, float(scale), *ui.device(box).size)


def render_view(view: MapView, camera: Camera, density: float) -> render.Picture:
    """Render a view's map. It takes tenths of a second."""
    scene = render.scene_of(view.kind, view.ground.regions)
    picture = render.picture(scene, view.ground, camera, density, finest=2 if density < 1.25 else 1)
    picture.surface.fill(SHADE, special_flags=pygame.BLEND_RGB_MULT)
    for geography, gained in view.occupied:
        roads = Roads(geography, partial(projected, picture, view.kind, density), None, True)
        if ground := paint_ground(roads, gained, land_at_stake(picture, roads, density), density, Palette.danger, True):
            picture.surface.blit(*ground, special_flags=pygame.BLEND_PREMULTIPLIED)
    return picture


def _read_illustration(name: str) -> None:
    scenes.picture(name)


def _blend(surface: pygame.Surface, image: pygame.Surface, at: tuple[int, int], alpha: int) -> None:
    image.set_alpha(alpha)
    surface.blit(image, at)
    image.set_alpha(None)


class Backdrop:
    """Renders maps in a thread, those of the coming stages ahead of time, and draws the present one with its marks."""

    def __init__(self) -> None:
        self._worker = Worker("scene map")
        self._pictures: dict[Wanted, render.Picture] = {}
        self._war: tuple[object, Camera, WarMarks] | None = None
        self.pressed = ""
        """The id of the town or the unit that was pressed in the last frame, or ""."""
        self._shown: pygame.Surface | None = None
        self._before: pygame.Surface | None = None
        self._shown_at, self._loaded = 0.0, ""
        self._camera: Camera | None = None
        """That of the last map that has faded in. Marks for another would stand on the wrong ground."""

    def close(self) -> None:
        """Stop the thread."""
        self._worker.close()

    def _fetch(self, ui: Ui, wanted: Sequence[Wanted], is_patient: bool) -> None:
        """Keep only the `wanted` pictures, and have the first missing one rendered."""
        is_idle = self._worker.idle
        self._pictures = {key: self._pictures[key] for key in wanted if key in self._pictures} | (self._worker.take() or {})
        missing = next((key for key in wanted if key not in self._pictures), None)
        if missing is not None and is_idle and (missing == wanted[0] or not is_patient):
            density = ui.theme.scale
            self._worker.want(lambda: {missing: render_view(*missing, density)})
        if is_patient and wanted[0] not in self._pictures:
            self._pictures |= self._worker.finish() or {}

    def _load_ahead(self, name: str) -> None:
        """Have an illustration read while the thread is free, since that takes a frame's time."""
        if name != self._loaded and self._worker.idle:
            self._loaded = name
            self._pictures |= self._worker.take() or {}
            self._worker.want(partial(_read_illustration, name))

    def draw(
        self,
        ui: Ui,
        boxes_of: Callable[[Stage], tuple[Box, Box]],
        stage: Stage,
        coming: Sequence[Stage],
        progress: float,
        is_patient: bool,
    ) -> bool:
        """Draw a stage's map, and return whether it was ready. Until then, the previous map stays, with only a fight's marks.

        Args:
            boxes_of: Returns the box of a stage's map, and the part of it that nothing covers.
            coming: The next stages.
            progress: How far the contingents have come, from 0 to 1.
            is_patient: Wait for the map, as a screenshot must.
        """
        wanted = [(one.map, camera_for(ui, one.map, *boxes_of(one))) for one in (stage, *coming)]
        (box, free), self.pressed = boxes_of(stage), ""
        self._fetch(ui, wanted, is_patient)
        if coming and not is_patient:
            self._load_ahead(coming[0].card.picture)
        picture, area = self._pictures.get(wanted[0]), ui.device(box)
        if picture is not None and picture.surface is not self._shown:
            self._before, self._shown, self._shown_at = self._shown, picture.surface, ui.instant
        share = 1.0 if ui.theme.reduced_motion or is_patient else (ui.instant - self._shown_at) / FADE
        below = self._before if share < 1.0 else self._shown
        if below is not None and below.get_size() == area.size:
            ui.blit(below, area, 0, solid=True)
        else:
            ui.fill(box, NIGHT)
        if share < 1.0 and self._shown is not None:
            ui.stroke(area, _blend, self._shown, area.topleft, round(255 * share))
        elif picture is not None:
            self._camera = wanted[0][1]
        is_ready = picture is not None and self._camera == wanted[0][1]
        with ui.clip(box):
            if picture is not None and is_ready and (war := stage.war) is not None:
                key, is_front = (picture.surface, war.geography, ui.theme.text_factor), war.days[0].is_front
                if self._war is None or self._war[0] != key:
                    self._war = key, wanted[0][1], WarMarks(ui, war.geography, is_front, picture, stage.map.kind, box, free)
                self.pressed = self._war[2].draw(ui, war, progress)
            elif is_ready:
                _draw_marks(ui, stage, partial(_on_screen, ui, box, wanted[0][1]), free, progress)
            elif stage.war is not None and self._war is not None:
                _, camera, marks = self._war
                if camera == self._camera and marks.box == box and marks.roads.geography.has_towns_of(stage.war.geography):
                    marks.draw(ui, stage.war, progress)
        return is_ready


def _on_screen(ui: Ui, box: Box, camera: Camera, points: np.ndarray) -> np.ndarray:
    return np.column_stack(camera.to_screen(points[:, 0], points[:, 1])) / ui.theme.scale + (box.x, box.y)


def _draw_marks(ui: Ui, stage: Stage, on_screen: "partial[np.ndarray]", free: Box, progress: float) -> None:
    kind = stage.map.kind
    ways = [
        on_screen(course_on(kind, one)) if one.arrives else _bow(on_screen(np.array([place_on(kind, at) for at in one.course])))
        for one in stage.journeys
    ]
    shares = [min(1.0, progress / one.arrives) if one.arrives else 0.0 for one in stage.journeys]
    for journey, way, share in zip(stage.journeys, ways, shares, strict=True):
        _draw_way(ui, way, share, getattr(ui.colours, journey.tone))
    taken: list[Box] = []
    points = [on_screen(np.array([place_on(kind, spot.at)]))[0].tolist() for spot in stage.spots]
    for spot, (x, y) in zip(stage.spots, points, strict=True):
        _draw_spot(ui, spot, x, y, free, taken)
    for index, (journey, way, share) in enumerate(zip(stage.journeys, ways, shares, strict=True)):
        if journey.troops:
            _draw_tag(ui, f"scene.journey.{index}", journey, way, share if journey.arrives else 0.5, free, taken)


def _bow(ends: np.ndarray) -> np.ndarray:
    """Return a flat arc between two points of the screen. A great circle might leave the picture."""
    start, end = ends[0] - (0.0 if len(ends) > 1 else FROM_NOWHERE), ends[-1]
    along = np.linspace(0.0, 1.0, 24)[:, None]
    return start + along * (end - start) - along * (1.0 - along) * (0.0, min(90.0, 0.35 * abs(end[0] - start[0])))


def _length(way: np.ndarray) -> float:
    return float(np.hypot(*np.diff(way, axis=0).T).sum())


def _draw_way(ui: Ui, way: np.ndarray, share: float, colour: Colour) -> None:
    """Draw the part of a way that has been covered as a line, and the rest as dots."""
    c, dots = ui.colours, max(2, int(_length(way) / DOT_GAP))
    points = np.array([arcs.point_along(way, step / dots) for step in range(dots + 1)])
    covered = round(share * dots) + 1
    arcs.stroke(ui, points[:covered], colour, 2.2)
    for x, y in points[covered:].tolist():
        ui.circle(x, y, 2.0, colour)
    x, y = way[0].tolist()
    ui.circle(x, y, 5.0, NIGHT)
    ui.circle(x, y, 3.6, c.text)


def _label_size(ui: Ui, spot: Spot) -> tuple[float, float]:
    wide = max(ui.text_width(spot.label, 17 if spot.icon else 15, "bold"), ui.text_width(spot.detail, 14, "medium"))
    return wide + 12.0, 42.0 if spot.detail else 24.0


def _draw_label(ui: Ui, spot: Spot, label: Box) -> None:
    c, tone = ui.colours, getattr(ui.colours, spot.tone)
    if spot.label:
        ui.box(label, (*NIGHT, 205), 6)
        ui.middle_text(label._replace(h=24.0), spot.label, 17 if spot.icon else 15, c.text if spot.icon else tone, "bold")
    if spot.detail:
        ui.text(label.centre[0], label.y + 22.0, spot.detail, 14, tone if spot.tone == "danger" else c.second, "medium", "middle")


def _draw_spot(ui: Ui, spot: Spot, x: float, y: float, free: Box, taken: list[Box]) -> None:
    """Draw a place with its label on the first side where there is room. A place without an icon needs that room."""
    c, tone, reach = ui.colours, getattr(ui.colours, spot.tone), 26.0 if spot.icon else 9.0
    wide, high = _label_size(ui, spot)
    mark = Box(x - reach, y - reach, 2 * reach, 2 * reach).inset(4.0)
    beside, centred = y - high / 2, x - wide / 2
    corners = ((x + reach, beside), (x - reach - wide, beside), (centred, y + reach), (centred, y - reach - high))
    labels = [Box(left, top, wide, high) for left, top in corners]
    clear = [label for label in labels if label.within(free) == label and not any(overlap(label, other) for other in taken)]
    if not spot.icon and (not clear or any(overlap(mark, other) for other in taken)):
        return
    if spot.icon:
        pulse = 0.5 if ui.theme.reduced_motion else round(ui.instant % 2.0 * 8.0) / 16.0
        ui.circle(x, y, 17.0 + 22.0 * pulse, (*tone, round(150 * (1.0 - pulse))), 1.6)
        ui.circle(x, y, 24.0, (*tone, 60))
    ui.circle(x, y, 16.5 if spot.icon else 5.5, NIGHT)
    ui.circle(x, y, 14.5 if spot.icon else 4.0, tone if spot.icon else c.text)
    if spot.icon:
        ui.icon(spot.icon, x, y, 18, (255, 255, 255), centre=True)
    label = next(iter(clear), labels[0].within(free))
    _draw_label(ui, spot, label)
    taken += [mark, label]


def _boxes_around(wanted: Box, free: Box) -> Iterator[Box]:
    """Yield a grid of places for a box, the nearest first."""
    columns = range(int(free.x), int(free.right - wanted.w), 24)
    rows = range(int(free.y), int(free.bottom - wanted.h), 16)
    for x, y in sorted(product(columns, rows), key=lambda corner: math.dist(corner, wanted[:2])):
        yield wanted._replace(x=x, y=y)


def _draw_tag(ui: Ui, id: str, journey: Journey, way: np.ndarray, share: float, free: Box, taken: list[Box]) -> None:
    """Draw a contingent's flag, number and vehicle as near to its head as the other marks allow."""
    c, length = ui.colours, max(1.0, _length(way))
    tone, indent = getattr(c, journey.tone), 34.0 if journey.flag else 10.0
    wide, head = ui.text_width(journey.troops, 15, "bold") + indent + 32.0, min(share, max(0.0, 1.0 - LAST_STOP / length))
    points = [arcs.point_along(way, max(0.0, head - step * 6.0 / length)) for step in range(30)]
    x, y = points[0]
    points += [(x + 2 * radius * math.cos(turn), y + radius * math.sin(turn)) for radius in (34, 64, 94) for turn in range(1, 7)]
    boxes = [Box(x - wide / 2, y - TAG_HIGH / 2, wide, TAG_HIGH).within(free) for x, y in points]
    candidates = chain(boxes, _boxes_around(boxes[0], free))
    box = next((box for box in candidates if not any(overlap(box.inset(-2.0), other) for other in taken)), None)
    if box is None:  # its sender's tooltip has the same figures
        return
    taken.append(box)
    ui.box(box, c.panel, 6, tone, 1.4)
    with ui.clip(Box(box.x + 7.0, box.y, 24.0, box.h)):
        if journey.flag:
            ui.flag(journey.flag, box.x + 7.0, box.y + 7.0, 14)
    ui.text(box.x + indent, box.centre[1] - ui.line_height(15) / 2, journey.troops, 15, c.text, "bold")
    ui.icon("check" if share >= 1.0 else journey.icon, box.right - 15.0, box.centre[1], 16, tone, centre=True)
    ui.hit(id, box, focusable=False)
    explain(ui, id, box, lambda: journey.tip)
