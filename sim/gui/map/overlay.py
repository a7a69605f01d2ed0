"""Draw labels, the selection outline, capitals, bases, forces, deployments and crises over the map image.

Markers stay sharp at any zoom, because only their positions change. Each is a widget with a stable id (`map.crisis:4`), so it
supports hover, clicks and keyboard focus, and appears in the frame's text dump.
"""

from functools import partial
from itertools import dropwhile

import numpy as np
import pygame

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.painter import Note
from sim.gui.map import arcs, lane_drawing, marker_drawing
from sim.gui.map.base_layer import BaseLayer
from sim.gui.map.camera import Camera
from sim.gui.map.camera_control import ID
from sim.gui.map.garrison_markers import draw_garrisons
from sim.gui.map.lettering import MAIN
from sim.gui.map.marker_data import Marks
from sim.gui.map.pixel_paths import visible_shapes
from sim.gui.map.protocols import Viewport
from sim.gui.map.render import Scene

GOLD = (240, 200, 96)
CROWDED = 0.75
"""Below this fraction of the scale at which labels were placed, they would overlap, so they are hidden until placed again."""


class Overlay:
    """The marks of one map view."""

    def __init__(self, view: Viewport) -> None:
        self.view = view
        self.taken: list[pygame.FRect] = []
        self.chips: list[Box] = []
        self.named: dict[str, Box] = {}
        """The label box of each location, so that no location is labelled twice and labels do not touch."""
        self.words = 0
        """Number of leading entries in `taken` that are country names; the rest are markers."""
        self.mark = ""
        self.clicked = False
        self.outline: tuple[tuple, list] = ((), [])
        self.ends: list[tuple[str, pygame.FRect]] = []
        """The first and the last letter of each country name in view, with its state."""
        self.covered: frozenset[str] = frozenset()
        """The states whose names are left out, because a name without one of its ends reads as another word."""

    def find_covered(self, ui: Ui) -> None:
        """Find the names of which a marker or a panel covered an end in the last frame. Dialogs do not count."""
        later = [*dropwhile(lambda target: target.id != ID, ui.seen)]
        above = [pygame.FRect(target.box) for target in later[1:] if target.level == later[0].level]
        self.covered = frozenset(state for state, letter in self.ends if letter.collidelist(above) >= 0)

    def draw(self, ui: Ui, box: Box, marks: Marks) -> str:
        """Draw everything; returns the mark under the pointer as `kind:id`."""
        self.taken, self.chips, self.ends, self.mark = [], [], [], ""
        if self.view.drawn is None:
            # cards cover the lower part
            ui.middle_text(box._replace(h=box.h * 0.56), translate("drawing the map …"), 15, ui.colours.second)
            return ""
        self._outline(ui, box, marks.chosen)
        self.named = {}
        self._labels(ui, box, marks)
        self.words = len(self.taken)
        lane_drawing.draw(ui, self, box, marks)
        for deployment in marks.deployments:
            arcs.draw(ui, self, box, deployment)
        for base in marks.bases:
            marker_drawing.base(ui, self, box, base)
        for crisis in marks.crises:
            marker_drawing.crisis(ui, self, box, crisis)
        draw_garrisons(ui, self, box, marks.garrisons, marks.flags)
        for force in marks.forces:
            marker_drawing.force(ui, self, box, force, marks.flags)
        for mission in marks.missions:
            marker_drawing.mission(ui, self, box, mission)
        for capital in marks.capitals:
            marker_drawing.capital(ui, self, box, capital)
        for base in marks.bases:
            marker_drawing.base_name(ui, self, box, base)
        return self.mark

    def pulses(self, ui: Ui, box: Box, marks: Marks) -> None:
        """Draw the crisis animations, each as its own retained block so that the map need not be redrawn."""
        if self.view.drawn is None:
            return
        for crisis in marks.crises:
            point = self.point(ui, box, crisis.at)
            if point is not None:
                over = self.mark == f"crisis:{crisis.id}"
                area = marker_drawing.reach_of(ui, box, crisis, point, over)
                pulse = partial(marker_drawing.pulse, ui, box, crisis, point, over)
                ui.layers.retain(f"map.pulse.{crisis.id}", area, (crisis, point, over), pulse)

    # -- marker helpers --
    def point(self, ui: Ui, box: Box, place: tuple[float, float]) -> tuple[float, float] | None:
        """Return the screen position of a location, or None if it is well outside the box."""
        x, y = self.view.screen_of(ui, box, place)
        return (x, y) if box.x - 60 < x < box.right + 60 and box.y - 60 < y < box.bottom + 60 else None

    def hit(self, ui: Ui, kind: str, id: str, area: Box, text: str, tab: bool = True) -> bool:
        """Register a marker as a widget and return whether it is hovered or focused."""
        hit = ui.hit(f"map.{kind}:{id}", area, focusable=tab, text=text)
        ui.focus_ring(f"map.{kind}:{id}", area, 5)
        if hit.hovered or (hit.focused and ui.focus_shown) or hit.clicked:
            self.mark = f"{kind}:{id}"
            self.clicked = hit.clicked
        return hit.hovered or hit.focused

    def free(self, area: Box, room: float = 1.0) -> bool:
        """Whether nothing has been put into an area yet."""
        wider = pygame.FRect(area.x - room, area.y - room, area.w + 2 * room, area.h + 2 * room)
        return wider.collidelist(self.taken) < 0

    def clear(self, area: Box) -> bool:
        """Return whether an area is free of markers, ignoring country names."""
        return pygame.FRect(area).collidelist(self.taken[self.words :]) < 0

    def take(self, area: Box) -> None:
        """Reserve an area so that later labels avoid it."""
        self.taken.append(pygame.FRect(area))

    # -- names --------------------------------------------------------------------------------------------------------
    def _labels(self, ui: Ui, box: Box, marks: Marks) -> None:
        """Draw the country names placed by the worker, with the map mode's value below each."""
        camera, s, drawn = self.view.steered, ui.theme.scale, self.view.drawn
        if drawn is None or camera.scale < CROWDED * drawn.picture.camera.scale:
            return
        for label, image in drawn.labels:
            x, y = camera.to_screen(label.x, label.y)
            left, top = box.x + x / s - label.wide / 2, box.y + y / s - label.high / 2
            area = Box(left, top, label.wide, label.high)
            if not pygame.FRect(box).contains(area):
                continue
            x, y = (area.x + area.w / 2) * s - image.get_width() / 2, (area.y + area.h / 2) * s - image.get_height() / 2
            half = label.size / 2
            for start in (area.x + 2, area.right - 2 - half):
                self.ends.append((label.state, pygame.FRect(start, area.centre[1] - half / 2, half, half)))
            if label.state not in self.covered:
                ui.blit(image, (round(x), round(y)), 0)
                ui.notes.append(Note("", "text", area, label.text))
            self.take(area)  # even if it is left out, or the markers would move and uncover it
            value = marks.values.get(label.state)
            if value:
                self._value(ui, area, value)

    def _value(self, ui: Ui, above: Box, value: str) -> None:
        """A figure on a dark chip below a name."""
        wide = ui.text_width(value, 13, "medium") + 12
        chip = Box(above.x + above.w / 2 - wide / 2, above.bottom - 1, wide, 18)
        ui.box(chip, (12, 20, 30, 200), 5)
        ui.middle_text(chip, value, 13, MAIN, "medium")
        self.take(chip)

    def _outline(self, ui: Ui, box: Box, chosen: str) -> None:
        """The border of the chosen state in gold."""
        view = self.view
        if not chosen or view.scene is None or view.drawn is None:
            return
        camera, ground = view.steered, view.drawn.picture.ground
        key = (camera, chosen, id(ground))
        if self.outline[0] != key:
            self.outline = (key, self._border(view.scene, chosen, camera, ground))
        area = ui.device(box)
        for points in self.outline[1]:
            ui.run([(x + area.x, y + area.y) for x, y in points], GOLD, max(1, round(1.3 * ui.theme.scale)))

    def _border(self, scene: Scene, state: str, camera: Camera, ground: BaseLayer) -> list:
        """The lines that have the state on exactly one side."""
        own = np.array([owner == state for owner in ground.owners] + [False])
        edge = own[scene.atlas.sides[:, 0]] != own[scene.atlas.sides[:, 1]]
        return [points for _, points in visible_shapes(scene.plane.borders, camera, 1, False, edge) if len(points) > 1]
