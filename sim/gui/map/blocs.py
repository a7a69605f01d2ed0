"""What a scenario's `map` adds to the colours of a map mode: background members, a union and wastelands.

Background members are countries that are not simulated but are drawn as members of a simulated alliance. The scenario lists them
with their accession dates. Simulated members, and those of the union, come from the world state.
"""

from datetime import date

import numpy as np

from sim.game.core.snapshot import Snapshot
from sim.gui.map.modes import ModeResult
from sim.gui.map.territory_styles import ALLIED_UNION, UNION, WASTELAND, Look, membership
from sim.rules.vocab import kinds
from sim.scenario.models.maps import MapEntry

LEGEND_ROOM = 10
"""The number of styles that fit into the legend."""


def members(entry: MapEntry, organisation: str, day: int) -> frozenset[str]:
    """Return the map codes of an alliance's background members on a day (ordinal)."""
    told = entry.background.get(organisation)
    steps = told.accessions if told is not None else {}
    return frozenset(code for since, codes in steps.items() if first_day(since) <= day for code in codes)


def first_day(moment: str) -> int:
    """The first day (ordinal) of a year or date of a scenario."""
    return date.fromisoformat(moment if len(moment) > 4 else f"{moment}-01-01").toordinal()


def with_background(reading: ModeResult, snapshot: Snapshot, entry: MapEntry, palette: str) -> ModeResult:
    """Add the background members of rival alliances to the colours of the membership mode."""
    found, rival = dict(reading.looks), membership(palette)["rival"]
    alliance = snapshot.world.organisations["kind"] == kinds.ALLIANCE
    for place in np.flatnonzero(alliance & (np.arange(len(alliance)) != snapshot.focus)).tolist():
        for code in members(entry, snapshot.names.organisations[place], snapshot.day):
            found.setdefault(code, rival)
    return reading._replace(looks=found)


def united_in(snapshot: Snapshot, union: str | None) -> frozenset[str]:
    """Return the states that belong to the organisation `union`: none if there is no such union or it is not yet in force."""
    if union is None:
        return frozenset()
    world, place = snapshot.world, snapshot.names.organisations.index(union)
    if not world.organisations["present"][place] or world.organisations["in_force"][place] > snapshot.day:
        return frozenset()
    inside = np.isin(world.seats["status"][place], kinds.BELONGING) & world.states["present"].astype(bool)
    return frozenset(snapshot.names.states[state] for state in np.flatnonzero(inside))


def in_union(look: Look) -> Look:
    """Return a membership style in the union's colour. It keeps its title, so that a tooltip tells the exact status."""
    return (ALLIED_UNION if look.key == "member" else UNION)._replace(title=look.title)


def with_union(reading: ModeResult, united: frozenset[str]) -> ModeResult:
    """Give the states in `united` the union's colour in a result of the membership mode."""
    looks = {state: in_union(look) for state, look in reading.looks.items() if state in united}
    return _extended(reading, looks, (UNION, ALLIED_UNION))


def with_wastelands(reading: ModeResult, entry: MapEntry) -> ModeResult:
    """Add a scenario's wastelands to the result of any mode."""
    return _extended(reading, dict.fromkeys(entry.wastelands, WASTELAND), (WASTELAND,))


def _extended(reading: ModeResult, looks: dict[str, Look], styles: tuple[Look, ...]) -> ModeResult:
    """Return a result with more looks, and with those of `styles` that they use in its legend. Unused entries make room."""
    every = reading.looks | looks
    used = {look.key for look in every.values()} | {"neutral"}
    legend = [*reading.legend, *(style for style in styles if style.key in used)]
    spare = [look for look in reversed(legend) if look.key not in used][: max(0, len(legend) - LEGEND_ROOM)]
    return reading._replace(looks=every, legend=tuple(look for look in legend if look not in spare))
