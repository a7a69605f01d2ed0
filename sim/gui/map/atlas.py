"""The atlas that the window draws, with a scenario's own regions, and its hill shading."""

from pathlib import Path

from sim.scenario.geography.atlas import SEA as SEA
from sim.scenario.geography.atlas import Atlas as Atlas
from sim.scenario.geography.atlas import shipped_atlas
from sim.scenario.models.maps import Regions
from sim.utils.asset_paths import asset


def atlas(regions: Regions = ()) -> Atlas:
    """Return the shipped atlas with some regions cut out of it. Raises AtlasError when its file is missing or damaged."""
    if not regions:
        return shipped_atlas()
    from sim.scenario.geography.border_cutting import cut  # deferred: imports Shapely

    return cut(regions).atlas


def shade() -> Path:
    """Return the path of the greyscale hill-shade image: the whole Earth from 180 W, 90 N, with flat ground at `LEVEL`."""
    return asset("map", "relief.jpg")


LEVEL = 200
"""Value of level ground in the hill-shade."""
