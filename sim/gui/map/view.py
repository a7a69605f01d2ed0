"""The map widget: camera, the worker's image, labels and markers, and pointer handling.

Each frame shows the last full-quality image, shifted or scaled. A new one is requested when the camera stops, when the view
leaves the image, or when the base layer changes. Areas that it does not cover come from a quick draft, and beyond that from a
coarse image of the whole map.
"""

import math
from collections.abc import Hashable, Mapping
from typing import NamedTuple

import pygame

from sim.gui.kit import fonts
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.strokes import around
from sim.gui.kit.theme import SMALLEST_TEXT
from sim.gui.map import overlay, render
from sim.gui.map.base_layer import BaseLayer
from sim.gui.map.camera import Camera
from sim.gui.map.camera_control import ID, Steering
from sim.gui.map.image_scaling import stretch
from sim.gui.map.labels import Label, ReservedArea, place_labels
from sim.gui.map.lettering import lettered
from sim.gui.map.marker_data import Marks
from sim.gui.map.marker_drawing import BESIDE
from sim.gui.map.projections import Projection, place_on
from sim.gui.map.render import NOWHERE, Picture, Scene
from sim.gui.map.worker import Worker

MARGIN, TIGHT = 0.22, 0.06
"""Fraction by which the image exceeds the window. `TIGHT` applies above `LARGE` pixels, where rendering is expensive."""
LARGE = 4_000_000
REST = 0.12
"""Seconds without movement after which a crisp picture is drawn."""
DRAFT = 3
"""How many times coarser a draft is than the picture: it takes a tenth of the time."""
GRAIN, MOVING_GRAIN = 1.25, 4.0
"""Largest visible block size, in pixels, of a scaled image at rest and in motion."""
BACKDROP = 1500
"""Pixels across the coarse picture of everything."""
COLOURINGS = 2
"""Number of colour schemes whose last image is cached."""


class PointerTarget(NamedTuple):
    """What the pointer is on and what was clicked: ids of states, and a mark as `kind:id`."""

    state: str = ""
    mark: str = ""
    clicked: bool = False
    double: bool = False


class RenderSettings(NamedTuple):
    """The rendering inputs other than the camera: base layer, device pixels per logical pixel, and text size factor."""

    ground: BaseLayer
    density: float
    factor: float


PATCH = 0.6
"""Fraction of the window that a sharper image must cover to be shown over a coarser, complete one."""


class RenderResult(NamedTuple):
    """A rendering result from the worker."""

    look: RenderSettings
    picture: Picture
    labels: tuple[tuple[Label, pygame.Surface], ...]
    """Country labels with their rendered surfaces."""
    backdrop: Picture | None
    """All of the map; None in a draft, until it has been drawn."""
    is_draft: bool = False
    draft: Picture | None = None
    """The draft of the next picture, while that is drawn."""


class MapView(Steering):
    """The map of one game."""

    def __init__(self, kind: Projection, centre: tuple[float, float] = (66.0, 50.0), width: float = 9600.0) -> None:
        super().__init__(kind, centre, width)
        self.worker = Worker("map")
        self.scene: Scene | None = None
        self.drawn: RenderResult | None = None
        self.asked: tuple[Camera, RenderSettings] | None = None
        self.last: dict[Hashable, RenderResult] = {}
        """The last image for each recent colour scheme, so that the previous map mode reappears at once."""
        self.backdrops: list[Picture] = []
        """Recent coarse images of the whole map, one per base layer. Used by the worker thread."""
        self.layer = overlay.Overlay(self)
        self.shown_marks = Marks()
        self.invented: frozenset[str] = frozenset()
        """The countries that the scenario makes up without simulating them."""

    def close(self) -> None:
        """End the worker."""
        self.worker.close()

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(
        self, ui: Ui, box: Box, ground: BaseLayer, names: Mapping[str, str], main: frozenset[str], marks: Marks,
        patient: bool = False,
    ) -> PointerTarget:  # fmt: skip
        """Draw the map, handle pointer and key input, and return what the pointer is on.

        `names` maps owner ids to country names. With `patient`, wait for the full-quality image, as screenshots and tests need.
        """
        area = ui.device(box)
        if area.w < 8 or area.h < 8:
            return PointerTarget()
        self._fit(area.size, ui.theme.scale)
        hit = ui.hit(ID, box, focusable=False)
        self._steer(ui, box, hit)
        found = self.worker.take() if self.flight is None or self.drawn is None else None
        if found is not None:
            self._accept(found)
        self.moved_at = -1e9 if patient else self.moved_at
        self._recolour(ground)
        self._ask(ground, names, main, marks, ui, patient)
        found = self.worker.finish() if patient else None
        if found is not None:
            self._accept(found)
        if self.shown_marks != marks:
            self.shown_marks = marks
        is_moving = self.flight is not None or ui.instant - self.moved_at < REST
        self.layer.find_covered(ui)
        key = (self.camera, id(self.drawn), id(self.shown_marks), self.layer.covered, is_moving)
        self.layer.clicked = False
        ui.layers.retain(ID, box, key, lambda: self._draw_all(ui, box, marks, MOVING_GRAIN if is_moving else GRAIN))
        self.layer.pulses(ui, box, marks)
        mark = self.layer.mark
        state = self.state_at(ui, box, ui.place) if hit.hovered and not mark else ""
        clicked = (hit.clicked and not self._dragged(ui)) or (bool(mark) and self.layer.clicked)
        return PointerTarget(state, mark, clicked, hit.double)

    def _draw_all(self, ui: Ui, box: Box, marks: Marks, grain: float) -> None:
        """Draw the map image and its overlay."""
        with ui.clip(box):
            self._show(ui, ui.device(box), grain)
            self.layer.draw(ui, box, marks)

    # -- the picture --------------------------------------------------------------------------------------------------
    def _accept(self, found: RenderResult) -> None:
        """Adopt a worker result. Keep the old backdrop until a new one arrives, and the old image while there is only a draft."""
        have = self.drawn
        if have is not None:
            found = found._replace(backdrop=found.backdrop or have.backdrop)
            if found.is_draft and have.look == found.look:
                found = have._replace(draft=found.picture, backdrop=found.backdrop)
        self.drawn = found
        looks = found.look.ground.looks
        others = [(key, one) for key, one in self.last.items() if key != looks]
        self.last = dict([*others, (looks, found)][-COLOURINGS:])

    def _recolour(self, ground: BaseLayer) -> None:
        """Show a cached image in the requested colours, if there is one, until the new image is ready."""
        have = self.drawn
        if have is not None and have.look.ground.looks != ground.looks and ground.looks in self.last:
            self.drawn = self.last[ground.looks]

    def _ask(
        self, ground: BaseLayer, names: Mapping[str, str], main: frozenset[str], marks: Marks, ui: Ui, patient: bool
    ) -> None:  # fmt: skip
        """Request a new image from the worker if one is needed."""
        camera = self.steered if self.flight is None else self.flight[1]
        density, factor = ui.theme.scale, ui.theme.text_factor
        look = RenderSettings(ground, density, factor)
        if (camera, look) == self.asked:
            return
        have = self.drawn
        if have is not None and have.look == look:
            if have.picture.camera.scale == camera.scale and covers(have.picture.camera, camera):
                return
            running_out = self.worker.idle and not covers(have.picture.camera, camera)
            if self.flight is None and ui.instant - self.moved_at < REST and not running_out:
                return
        self.asked = (camera, look)
        is_far = have is None or not covers(have.picture.camera, camera) or camera.scale > GRAIN * have.picture.camera.scale

        def job() -> RenderResult:
            return self._make(look, camera, dict(names), main, self._kept(marks), is_far and not patient)

        self.worker.want(job, instead=self.flight is not None or ui.instant - self.moved_at >= REST)

    def _kept(self, marks: Marks) -> tuple[ReservedArea, ...]:
        """Return the marker areas that country labels must avoid."""
        signs: list[tuple[tuple[float, float], tuple[float, float, float, float]]]
        signs = [(one.at, (-6, -6, 6, 6)) for one in marks.capitals]
        signs += [(one.at, (-12, -12, 12, 12)) for one in marks.bases]
        signs += [(one.at, (-36, -46, 36, -12)) for one in marks.forces]
        signs += [(one.at, (-16, -16, 16, 14)) for one in marks.crises]
        across, down = BESIDE[0]
        signs += [(one.at, (across - 12, down - 11, across + 150, down + 11)) for one in marks.missions]
        return tuple(ReservedArea(*place_on(self.kind, at), *sides) for at, sides in signs)

    def _make(
        self, look: "RenderSettings", camera: Camera, names: dict[str, str], main: frozenset[str], avoid: tuple[ReservedArea,
        ...],
        draft: bool,
    ) -> RenderResult:  # fmt: skip
        """Render the image, its labels and its backdrop, offering a draft first if `draft` is set. Runs in the worker."""
        if self.scene is None:
            self.scene = render.scene_of(self.kind, look[0].regions)
        ground, density, factor = look
        margin = MARGIN if camera.wide * camera.high <= LARGE else TIGHT
        larger = camera.grown(margin)
        first = None
        if draft:
            coarse = larger._replace(wide=larger.wide // DRAFT, high=larger.high // DRAFT, scale=larger.scale / DRAFT)
            known = next((one for one in self.backdrops if one.ground == ground), None)
            first = RenderResult(look, render.picture(self.scene, ground, coarse, density / DRAFT), (), known, is_draft=True)
            self.worker.offer(first)
        backdrop = self._backdrop(ground)
        if first is not None:
            self.worker.offer(first._replace(backdrop=backdrop))
        picture = render.picture(self.scene, ground, larger, density)

        def measure(text: str, size: float) -> float:
            return fonts.width(text, max(7, round(max(size, SMALLEST_TEXT) * factor * density)), "medium") / density

        labels = place_labels(
            picture.pieces, ground.owners, names, main, picture.camera, density, measure, avoid, ground.united, self.invented
        )
        words = tuple((label, lettered(label, density, factor)) for label in labels)
        return RenderResult(look, picture.thinned(int(density)), words, backdrop)

    def _backdrop(self, ground: BaseLayer) -> Picture:
        """Return the cached coarse image of the whole map for a base layer. Runs in the worker."""
        known = next((one for one in self.backdrops if one.ground == ground), None)
        found = known or coarse_picture(self.kind, ground, self._whole())
        self.backdrops = [*(one for one in self.backdrops if one is not found), found][-COLOURINGS:]
        return found

    def _whole(self) -> Camera:
        """A camera that sees the whole extent coarsely."""
        e = self.extent
        scale = BACKDROP / (e.right - e.left)
        return Camera((e.left + e.right) / 2, (e.low + e.top) / 2, scale, BACKDROP, round((e.top - e.low) * scale))

    def _show(self, ui: Ui, area: pygame.Rect, grain: float) -> None:
        """Show the finest picture there is of each part of the window."""
        drawn, left = self.drawn, [area]
        pictures = [one for one in (drawn.picture, drawn.draft, drawn.backdrop) if one is not None] if drawn is not None else []
        for picture in sorted(pictures, key=lambda one: one.camera.scale, reverse=True):
            inner, beyond = self._place(picture, area), []
            seen = inner.clip(area)
            if picture is not pictures[-1] and seen.w * seen.h < PATCH * area.w * area.h:
                continue  # a sharp patch in a blurred map looks like a glitch
            for part in left:
                self._put(ui, area, picture, inner.clip(part), grain)
                beyond += around(part, inner)
            left = beyond
        for part in left:
            ui.stroke(part, pygame.Surface.fill, render.SEA, solid=True)

    def _place(self, picture: Picture, area: pygame.Rect) -> pygame.Rect:
        """Where a picture lies for the present camera."""
        camera, there = self.steered, picture.camera
        ratio = camera.scale / there.scale
        x, y = camera.to_screen(*there.to_plane(0, 0))
        if abs(ratio - 1.0) < 1e-9:
            return picture.surface.get_rect().move(area.x + round(x), area.y + round(y))
        edge = math.ceil(ratio / 2) + 1  # half a pixel of a picture is lost where it is stretched smoothly
        left, top = area.x + round(x) + edge, area.y + round(y) + edge
        wide, high = picture.surface.get_size()
        return pygame.Rect(left, top, max(0, int(wide * ratio) - 2 * edge - 1), max(0, int(high * ratio) - 2 * edge - 1))

    def _put(self, ui: Ui, area: pygame.Rect, picture: Picture, part: pygame.Rect, grain: float) -> None:
        """Draw the part of an image that is visible in `part`, shifted or scaled."""
        camera, there = self.steered, picture.camera
        ratio = camera.scale / there.scale
        x, y = camera.to_screen(*there.to_plane(0, 0))
        if abs(ratio - 1.0) < 1e-9:
            ui.stroke(part, pygame.Surface.blit, picture.surface, (area.x + round(x), area.y + round(y)), solid=True)
        else:
            corner = (float(area.x + x), float(area.y + y))
            ui.stroke(part, stretch, picture.surface, corner, ratio, grain, solid=True)

    # -- queries --
    def piece_at(self, ui: Ui, box: Box, point: tuple[float, float]) -> int:
        """The piece under a logical point of the screen, `NOWHERE` for the sea or while nothing is drawn."""
        if self.drawn is None or self.camera is None or not box.contains(point):
            return NOWHERE
        scale = ui.theme.scale
        plane = self.camera.to_plane((point[0] - box.x) * scale, (point[1] - box.y) * scale)
        for picture in (self.drawn.picture, self.drawn.draft, self.drawn.backdrop):
            if picture is None:
                continue
            x, y = picture.camera.to_screen(*plane)
            if 0 <= x < picture.camera.wide and 0 <= y < picture.camera.high:
                return int(picture.pieces[int(x) // picture.step, int(y) // picture.step])
        return NOWHERE

    def state_at(self, ui: Ui, box: Box, point: tuple[float, float]) -> str:
        """Return the owner of the land under a logical point, or an empty string for the sea."""
        piece = self.piece_at(ui, box, point)
        return self.drawn.picture.ground.owners[piece] if self.drawn is not None and piece != NOWHERE else ""

    def screen_of(self, ui: Ui, box: Box, place: tuple[float, float]) -> tuple[float, float]:
        """The logical point at which a place (longitude, latitude) is seen, inside the box or not."""
        x, y = self.steered.to_screen(*place_on(self.kind, place))
        return box.x + float(x) / ui.theme.scale, box.y + float(y) / ui.theme.scale


def coarse_picture(kind: Projection, ground: BaseLayer, camera: Camera) -> Picture:
    """Render a coarse image for areas that no full-quality image covers yet."""
    return render.picture(render.scene_of(kind, ground.regions), ground, camera, 1.0, finest=1)


def covers(larger: Camera, camera: Camera) -> bool:
    """Whether the picture of one camera reaches to all sides of another's window."""
    left, top = larger.to_screen(*camera.to_plane(0, 0))
    right, low = larger.to_screen(*camera.to_plane(camera.wide, camera.high))
    return left >= 0 and top >= 0 and right <= larger.wide and low <= larger.high
