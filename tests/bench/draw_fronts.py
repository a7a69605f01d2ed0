"""Draw the generated fronts of some states on their scenario's map, to check the data by eye. It needs Matplotlib.

    python tests/bench/draw_fronts.py SCENARIO FOLDER STATE...

writes a sheet for each state, with a panel for each distinct front. The main axis is red, the second orange, and a blue ring
marks where allies land. To include the real timeline's optional neighbours, give a scenario that names them.
"""

import math
import sys
import textwrap
from collections.abc import Sequence
from pathlib import Path

import numpy as np
from matplotlib.axes import Axes
from matplotlib.collections import PolyCollection
from matplotlib.figure import Figure

from sim.scenario.geography.atlas import shipped_atlas
from sim.scenario.geography.border_cutting import cut
from sim.scenario.geography.land_claims import LandClaims
from sim.scenario.load import load
from sim.scenario.models.battlefields import Site, front_sites
from sim.scenario.models.fronts import Country, Front
from sim.scenario.models.schema import Scenario


def draw_front(panel: Axes, sites: Sequence[Site], main: int) -> None:
    """Draw the places of a front, of which the first `main` are its main axis, and fit the panel to them."""
    for index, site in enumerate(sites):
        colour = "red" if index < main else "darkorange" if site.wanted else "blue"
        if site.behind >= 0:
            panel.plot(*zip(site.at, sites[site.behind].at, strict=True), color=colour)
        panel.plot(*site.at, "s" if site.kind == "capital" else "o", color=colour)
        if site.landing:
            panel.plot(*site.at, "o", markersize=13, fillstyle="none", color="blue")
        label = f"{site.name['en']} {site.km:.0f} km"
        panel.annotate(label, site.at, (7, 2), textcoords="offset points", size=8, rotation=20, in_layout=False)
    points = np.array([site.at for site in sites])
    x, y = (points.min(axis=0) + points.max(axis=0)) / 2
    squeeze = math.cos(math.radians(y))
    half = 0.6 * max(np.ptp(points, axis=0) * (squeeze, 1.0)) + 0.7
    panel.set(xlim=(x - half / squeeze, x + half / squeeze), ylim=(y - half, y + half), xticks=[], yticks=[])


def draw_sheet(scenario: Scenario, state: str) -> Figure:
    """Return the sheet of one state."""
    atlas = cut(scenario.map.regions).atlas if scenario.map.regions else shipped_atlas()
    owners = LandClaims(scenario.map, atlas).on(scenario.span.last.toordinal())[0]
    rings = [atlas.lines.points[atlas.rings.line(ring)] for ring in range(len(atlas.rings))]
    country = Country(scenario.states, state)
    enemies: dict[Front, list[str]] = {}
    for enemy in sorted(scenario.states.keys() - {state}, key=lambda name: (name not in country.approaches, name)):
        enemies.setdefault(country.front(enemy), []).append(enemy)
    columns = min(4, len(enemies))
    rows = math.ceil(len(enemies) / columns)
    sheet = Figure((4 * columns, 4.3 * rows), layout="constrained")
    for number, (front, names) in enumerate(enemies.items(), 1):
        panel = sheet.add_subplot(rows, columns, number, facecolor="lightblue")
        colours = [{state: "ivory", names[0]: "mistyrose"}.get(owners[piece], "gainsboro") for piece in atlas.ring_piece]
        panel.add_collection(PolyCollection(rings, facecolors=colours, edgecolors="grey", linewidths=0.4))
        panel.set_title(textwrap.fill(f"{state} attacked by {' '.join(names)}", 52), size=9)
        draw_front(panel, front_sites(country, front), len(front.axes[0].towns))
    return sheet


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    world, folder = load(sys.argv[1]).scenario, Path(sys.argv[2])
    folder.mkdir(parents=True, exist_ok=True)
    for name in sys.argv[3:]:
        draw_sheet(world, name).savefig(folder / f"{world.id}-{name}.png")
