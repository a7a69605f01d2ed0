"""Small maps of the alliance at the end of each history. They are rendered in a background thread."""

import numpy as np
import pygame

from sim.game.core.snapshot import Snapshot
from sim.game.session import Game
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.map.blocs import united_in
from sim.gui.map.framing import framing_of, gathered
from sim.gui.map.projections import nearest_turn
from sim.gui.map.territory import Territory
from sim.gui.map.worker import Worker
from sim.gui.screens.common.map_preview import PreviewData, render_preview
from sim.vocab import kinds
from sim.vocab.theatre import KM_A_DEGREE

ACROSS = (1500.0, 6200.0)
"""Minimum and maximum map width in km."""
OVERSEAS = 60.0
"""Degrees of longitude beyond which an ally does not fit on one small map with the player's country."""
MARGIN = 1.7
"""Size of the view relative to the spread of the members' capitals."""
ALLIED = {kinds.MEMBER: "member", kinds.LEAVING: "member", kinds.FROZEN: "suspended", kinds.SUSPENDED: "suspended",
          kinds.OBSERVER: "observer", kinds.SIGNATORY: "accession", kinds.PARTNER: "observer"}  # fmt: skip


class AllianceMaps:
    """A map for each history, cached for each requested size."""

    def __init__(self, game: Game, home: str, snapshots: list[Snapshot]) -> None:
        """Create the maps of `snapshots`; `home` is the state to keep in view, or ""."""
        self.game, self.home, self.snapshots = game, home, snapshots
        self.worker = Worker("epilogue")
        self.kept: dict[tuple[int, int], list[pygame.Surface]] = {}
        self.asked: tuple[int, int] | None = None

    def wait(self) -> None:
        """Wait until the maps that were asked for are painted."""
        self.take(self.worker.finish())

    def take(self, done: tuple[tuple[int, int], list[pygame.Surface]] | None) -> None:
        """Cache the worker's result, if any."""
        if done is not None:
            self.kept[done[0]] = done[1]

    def close(self) -> None:
        """End the thread."""
        self.worker.close()

    def draw(self, ui: Ui, boxes: list[Box]) -> None:
        """Draw each map in its box, or a placeholder until they are ready."""
        c = ui.colours
        self.take(self.worker.take())
        size = ui.device(boxes[0]).size  # use one size for all, regardless of rounding
        if size not in self.kept and self.asked != size and size[0] > 8 and size[1] > 8:
            self.asked = size
            self.paint(size, ui.theme.palette_name, ui.theme.scale)
        for place, picture in enumerate(boxes):
            if size in self.kept:
                ui.blit(self.kept[size][place], ui.device(picture), 0)
            else:
                ui.fill(picture, c.bar)
                ui.middle_text(picture, translate("The map is being drawn …"), 13, c.third)
            ui.box(picture, (255, 255, 255, 0), 2, c.edge if place else c.gold)

    def paint(self, size: tuple[int, int], palette: str, density: float) -> None:
        """Ask the worker to render the maps at a size."""
        lands = [self.land(snapshot) for snapshot in self.snapshots]
        self.worker.want(lambda: (size, [render_preview(land, size, palette, density) for land in lands]))

    def land(self, snapshot: Snapshot) -> PreviewData:
        """Return the map data for a snapshot."""
        scenario, names = self.game.scenario, self.game.names
        owners, holders = Territory(scenario.map, names.states).in_run(snapshot)
        keys = {}
        for place, code in enumerate(names.states):
            if snapshot.world.states["present"][place]:
                keys[code] = ALLIED.get(int(snapshot.world.seats["status"][snapshot.focus, place]), "outside")
        allied = frozenset(code for code, key in keys.items() if key in ("member", "suspended"))
        centre, across = self.view()
        return PreviewData(
            framing_of(scenario).kind,
            centre,
            across,
            owners,
            holders,
            tuple(sorted(keys.items())),
            allied,
            scenario.map.regions,
            united_in(snapshot, scenario.map.union),
            scenario.map.wastelands,
        )

    def view(self) -> tuple[tuple[float, float], float]:
        """Return the centre and width that show the members' capitals: those around the player's, unless most lie overseas."""
        scenario = self.game.scenario
        members = [code for snapshot in self.snapshots for code in snapshot.members()]
        members += sorted({code for snapshot in self.snapshots for code in united_in(snapshot, scenario.map.union)})
        home = self.home or next(iter(members), self.game.names.states[0])
        codes = {*members, home}
        places = np.array([(scenario.states[code].capital.longitude, scenario.states[code].capital.latitude) for code in codes])
        own = scenario.states[home].capital
        places[:, 0] = [nearest_turn(longitude, own.longitude) for longitude in places[:, 0]]
        near = np.abs(places[:, 0] - own.longitude) < OVERSEAS
        if 2 * near.sum() < len(near) and np.ptp(gathered(places[~near])[:, 0]) < OVERSEAS:
            near = ~near
        shown = gathered(places[near])
        low, high = shown.min(axis=0), shown.max(axis=0)
        longitude, latitude = map(float, (low + high) / 2)
        wide, tall = (high - low) * KM_A_DEGREE
        across = max(float(wide) * np.cos(np.radians(latitude)), float(tall)) * MARGIN
        return (longitude, latitude), float(np.clip(across, *ACROSS))
