"""The start screen's map preview of a scenario on its first day, rendered once in a background thread and cached.

Members of the organisation in focus appear as members, possible recruits as joining, and other alliances with a pattern.
"""

from typing import NamedTuple

import numpy as np
import pygame

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.map import render
from sim.gui.map.base_layer import BaseLayer
from sim.gui.map.blocs import in_union, members
from sim.gui.map.camera import Camera
from sim.gui.map.framing import framing_of
from sim.gui.map.projections import EARTH, Projection, place_on
from sim.gui.map.territory import Territory
from sim.gui.map.territory_styles import UNION, WASTELAND, Look, membership
from sim.gui.map.worker import Worker
from sim.gui.screens.common.legend import swatch
from sim.scenario.models.maps import Regions
from sim.scenario.models.schema import Scenario

LOOK_WORDS = {
    "member": "Member", "suspended": "Frozen or suspended", "accession": "May join", "observer": "Observer",
    "rival": "Other alliance", "outside": "In the game", "neutral": "Not playing",
}  # fmt: skip
STATUS_LOOKS = {
    "outside": "accession", "frozen": "suspended", "suspended": "suspended", "observer": "observer", "partner": "observer",
}  # fmt: skip
"""The style key for each initial status. Any other status is drawn as a member."""


class PreviewData(NamedTuple):
    """A preview's data, independent of pygame: projection, view and the style of each country."""

    kind: Projection
    centre: tuple[float, float]
    width: float
    owners: tuple[str, ...]
    holders: tuple[str, ...]
    keys: tuple[tuple[str, str], ...]
    allied: frozenset[str]
    regions: Regions = ()
    united: frozenset[str] = frozenset()
    wastelands: tuple[str, ...] = ()

    def looks(self, palette: str) -> dict[str, Look]:
        """Return the style of each country that has one."""
        known = membership(palette)
        found = {code: in_union(known[key]) if code in self.united else known[key] for code, key in self.keys}
        return found | dict.fromkeys(self.wastelands, WASTELAND)


def land_of(scenario: Scenario, states: tuple[str, ...]) -> PreviewData:
    """Return the preview data for a scenario's first day."""
    day = scenario.span.first.toordinal()
    owners, holders = Territory(scenario.map, states).on(day)
    focus = scenario.organisations[scenario.focus]
    keys = {code: "outside" for code in states}
    for name, organisation in scenario.organisations.items():
        if organisation.kind == "alliance" and name != scenario.focus:
            inside = {code for code, seat in organisation.members.items() if str(seat.status) == "member"}
            keys |= {code: "rival" for code in inside | members(scenario.map, name, day)}
    keys |= {code: STATUS_LOOKS.get(str(seat.status), "member") for code, seat in focus.members.items()}
    allied = frozenset(code for code, key in keys.items() if key in ("member", "suspended"))
    return PreviewData(
        *framing_of(scenario), owners, holders, tuple(sorted(keys.items())), allied, scenario.map.regions,
        _first_united(scenario), scenario.map.wastelands,
    )  # fmt: skip


def _first_united(scenario: Scenario) -> frozenset[str]:
    """Return the members of the scenario's union on its first day."""
    if scenario.map.union is None:
        return frozenset()
    union, first = scenario.organisations[scenario.map.union], scenario.span.first
    if max(union.appears or first, union.in_force or first) > first:
        return frozenset()
    return frozenset(code for code, seat in union.members.items() if str(seat.status) in ("member", "frozen", "suspended"))


class Previews:
    """Preview images, cached by scenario, size and palette."""

    def __init__(self) -> None:
        self.worker = Worker("preview")
        self.kept: dict[tuple[str, tuple[int, int], str], pygame.Surface] = {}
        self.asked: tuple[str, tuple[int, int], str] | None = None

    def close(self) -> None:
        """End the worker."""
        self.worker.close()

    def draw(self, ui: Ui, box: Box, id: str, land: PreviewData) -> None:
        """Draw a scenario's preview, or a placeholder until it is rendered."""
        c = ui.colours
        done = self.worker.take()
        if done is not None:
            self.kept[done[0]] = done[1]
        size = ui.device(box).size
        key = (id, size, ui.theme.palette_name)
        picture = self.kept.get(key)
        if picture is None and self.asked != key:
            self.asked = key
            self.worker.want(lambda: (key, render_preview(land, size, key[2], ui.theme.scale)))
        ui.hit(
            "opening.map",
            box,
            focusable=False,
            text=translate("map of the first day"),
            state="drawn" if picture else "being drawn",
        )
        if picture is None:
            ui.box(box, c.bar, 6, c.line)
            ui.middle_text(box, translate("The map is being drawn …"), 13, c.third)
        else:
            ui.blit(picture, ui.device(box), 0)
            ui.box(box, (255, 255, 255, 0), 2, c.edge)

    def wait(self) -> None:
        """Wait until the picture that was asked for is painted."""
        done = self.worker.finish()
        if done is not None:
            self.kept[done[0]] = done[1]


def render_preview(land: PreviewData, size: tuple[int, int], palette: str, density: float) -> pygame.Surface:
    """Render a preview with the same hill shading, patterns and borders as the main map."""
    looks = membership(palette)
    ground = BaseLayer(
        land.owners,
        land.holders,
        tuple(land.looks(palette).items()),
        looks["neutral"],
        land.allied,
        regions=land.regions,
        united=land.united,
    )
    scene = render.scene_of(land.kind, land.regions)
    across = land.width / EARTH if land.width else 2 * np.pi * 0.87
    x, y = place_on(land.kind, land.centre)
    scale = max(size[0] / across, 1.0)
    camera = Camera(x, y, scale, *size)
    return render.picture(scene, ground, camera, max(0.6, 0.7 * density)).surface


def draw_legend(ui: Ui, box: Box, land: PreviewData) -> float:
    """Draw a wrapping legend of the styles in use. Return the y coordinate below."""
    c, looks = ui.colours, membership(ui.theme.palette_name)
    used = [key for key in LOOK_WORDS if key in {key for _, key in land.keys}] + ["neutral"]
    entries = [(UNION, UNION.title)] if land.united else []
    entries += [(looks[key], LOOK_WORDS[key]) for key in used]
    entries += [(WASTELAND, WASTELAND.title)] if land.wastelands else []
    x, y = box.x, box.y
    for look, title in entries:
        words = translate(title)
        wide = 20 + 7 + ui.text_width(words, 13) + 16
        if x + wide > box.right + 12 and x > box.x:
            x, y = box.x, y + 20
        swatch(ui, x, y + 3, look)
        ui.text(x + 27, y, words, 13, c.second)
        x += wide
    return y + 22
