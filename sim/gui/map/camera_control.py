"""Camera control: wheel, drag and keyboard input, and animated moves to a location."""

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Hit, Ui
from sim.gui.map.camera import Camera, Extent, extent_of
from sim.gui.map.projections import EARTH, Projection, place_on

WHEEL = 1.16
"""Factor of a notch of the wheel."""
ID = "map"


class Steering:
    """A player-controlled camera over a projection."""

    def __init__(self, kind: Projection, centre: tuple[float, float] = (66.0, 50.0), width: float = 9600.0) -> None:
        """Create a camera that initially shows `width` km around `centre`, or everything if `width` is 0."""
        self.kind = kind
        self.extent: Extent = extent_of(kind)
        self.first = (centre, width)
        self.camera: Camera | None = None
        self.moved_at = -1.0
        self.flight: tuple[Camera, Camera, float] | None = None

    @property
    def steered(self) -> Camera:
        """The camera. Raises RuntimeError before the first frame has given it a window."""
        if self.camera is None:
            raise RuntimeError("the map has not been drawn yet")
        return self.camera

    def _fit(self, size: tuple[int, int], density: float) -> None:
        """Keep the camera's window the size of the box."""
        if self.camera is None:
            (longitude, latitude), width = self.first
            x, y = place_on(self.kind, (longitude, latitude))
            scale = size[0] / (width / EARTH) if width else 1e-6
            self.camera = Camera(float(x), float(y), scale, *size)
        elif (self.camera.wide, self.camera.high) != size:
            grown = size[0] / self.camera.wide
            self.camera = self.camera._replace(wide=size[0], high=size[1], scale=self.camera.scale * grown)
        self.camera = self.camera.within(self.extent, density)

    def _steer(self, ui: Ui, box: Box, hit: Hit) -> None:
        """Apply wheel, drag and key input. Any such input cancels an animated move."""
        camera, scale = self.steered, ui.theme.scale
        spot = ((ui.place[0] - box.x) * scale, (ui.place[1] - box.y) * scale)
        if ui.wheel and hit.hovered:
            camera = camera.zoomed(WHEEL**ui.wheel, *spot)
            ui.wheel = 0.0
        drag = ui.dragged.get(ID)
        if drag:
            camera = camera.moved(drag[0] * scale, drag[1] * scale)
        camera = self._by_keys(ui, camera)
        if camera != self.camera:
            self.flight = None
        elif self.flight is not None:
            camera = self._flown(ui)
        camera = camera.within(self.extent, scale)
        if camera != self.camera:
            self.camera, self.moved_at = camera, ui.instant

    def _by_keys(self, ui: Ui, camera: Camera) -> Camera:
        """Apply one step of keyboard panning and zooming."""
        step = 90.0 * ui.theme.scale
        for action, dx, dy in (("pan_left", 1, 0), ("pan_right", -1, 0), ("pan_up", 0, 1), ("pan_down", 0, -1)):
            if ui.action(action):
                camera = camera.moved(dx * step, dy * step)
        for action, factor in (("zoom_in", WHEEL**2), ("zoom_out", WHEEL**-2)):
            if ui.action(action):
                camera = camera.zoomed(factor, camera.wide / 2, camera.high / 2)
        return camera

    def _dragged(self, ui: Ui) -> bool:
        """Whether the button was used to drag, not to click."""
        x, y = ui.held_at
        return abs(ui.place[0] - x) > 4 or abs(ui.place[1] - y) > 4

    def fly_to(self, ui: Ui, place: tuple[float, float]) -> None:
        """Move the camera to a place (longitude, latitude); at once with reduced motion."""
        if self.camera is None:
            self.first = (place, self.first[1])
            return
        x, y = place_on(self.kind, place)
        goal = self.camera._replace(x=float(x), y=float(y)).within(self.extent, ui.theme.scale)
        if ui.theme.reduced_motion:
            self.camera, self.moved_at = goal, ui.instant
        else:
            self.flight = (self.camera, goal, ui.instant)

    def _flown(self, ui: Ui) -> Camera:
        """Return the camera's current position in an animated move, with ease-in and ease-out."""
        if self.flight is None:
            return self.steered
        start, goal, since = self.flight
        share = min(1.0, (ui.instant - since) / 0.45)
        eased = share * share * (3 - 2 * share)
        if share >= 1.0:
            self.flight = None
            return goal
        scale = start.scale * (goal.scale / start.scale) ** eased
        return goal._replace(x=start.x + (goal.x - start.x) * eased, y=start.y + (goal.y - start.y) * eased, scale=scale)
