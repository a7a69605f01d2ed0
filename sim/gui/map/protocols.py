"""What the parts of the map use of the view and the overlay that draw them."""

from typing import Protocol

import pygame

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.map.camera import Camera
from sim.gui.map.labels import Label
from sim.gui.map.projections import Projection
from sim.gui.map.render import Picture, Scene


class DrawnMap(Protocol):
    """The last finished rendering of a map."""

    @property
    def picture(self) -> Picture: ...
    @property
    def labels(self) -> tuple[tuple[Label, pygame.Surface], ...]: ...


class Viewport(Protocol):
    """The part of `sim.gui.map.view.MapView` that its overlay uses. The members are documented there."""

    @property
    def kind(self) -> Projection: ...
    @property
    def scene(self) -> Scene | None: ...
    @property
    def drawn(self) -> DrawnMap | None: ...
    @property
    def steered(self) -> Camera: ...
    def screen_of(self, ui: Ui, box: Box, place: tuple[float, float]) -> tuple[float, float]: ...


class MarkCanvas(Protocol):
    """The part of `sim.gui.map.overlay.Overlay` that arcs and signs use. The members are documented there."""

    view: Viewport
    chips: list[Box]
    named: dict[str, Box]
    mark: str

    def point(self, ui: Ui, box: Box, place: tuple[float, float]) -> tuple[float, float] | None: ...
    def hit(self, ui: Ui, kind: str, id: str, area: Box, text: str, tab: bool = True) -> bool: ...
    def free(self, area: Box, room: float = 1.0) -> bool: ...
    def clear(self, area: Box) -> bool: ...
    def take(self, area: Box) -> None: ...
