"""Convert a game snapshot to map data: the base layer for a map mode, and the day's markers."""

from collections.abc import Mapping
from datetime import date
from functools import lru_cache
from types import MappingProxyType

import numpy as np

from sim.game.core.snapshot import Snapshot
from sim.gui.date_format import format_with_pattern
from sim.gui.i18n import translate
from sim.gui.map.atlas import SEA, atlas
from sim.gui.map.base_layer import BaseLayer
from sim.gui.map.bases import base_place, base_slots
from sim.gui.map.blocs import united_in
from sim.gui.map.marker_anchors import land_at, spot_in
from sim.gui.map.marker_data import Base, Capital, CrisisMarker, Deployment, ForceMarker, Marks, Mission, Place
from sim.gui.map.modes import ModeResult
from sim.gui.map.territory import Territory
from sim.gui.map.territory_styles import membership
from sim.gui.number_format import format_number
from sim.narration.names import sentence_case
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.number_format import percent
from sim.rules.vocab.theatre import CONTESTED, LOST
from sim.scenario.geography.base_sites import towns_in
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import bodies
from sim.scenario.models.maps import Regions
from sim.scenario.models.schema import Scenario
from sim.utils.countries.flags import flag_code

VEHICLES = {contingents.ROAD: "truck", contingents.SEA: "ship"}
WAYS = (kinds.MOBILISING, kinds.MOVING, kinds.WITHDRAWING)


def base_layer_of(snapshot: Snapshot, territory: Territory, reading: ModeResult, palette: str) -> BaseLayer:
    """Return the base layer: owners, controllers, colours, alliance members and fronts."""
    owners, holders = territory.in_run(snapshot)
    names, world = snapshot.names, snapshot.world
    status = world.seats["status"][snapshot.focus]
    allied = frozenset(names.states[place] for place in np.flatnonzero(np.isin(status, kinds.BELONGING)))
    war = world.crises[(world.crises["stage"] == kinds.CRISIS_OPEN) & np.isin(world.crises["kind"], FIGHTS)]
    fronts = {frozenset((names.states[row["target"]], names.states[row["aggressor"]])) for row in war if row["aggressor"] >= 0}
    plain = membership(palette)["neutral"]
    looks = tuple(sorted(reading.looks.items()))
    pairs, united = frozenset(pair for pair in fronts if len(pair) == 2), united_in(snapshot, territory.union)
    return BaseLayer(owners, holders, looks, plain, allied, pairs, regions=territory.regions, united=united)


FIGHTS = (kinds.AGGRESSION, kinds.BORDER_CLASH)
"""Kinds of crises in which states fight over a border."""


def with_places(scenario: Scenario) -> frozenset[str]:
    """Return the events whose crises name their own locations.

    Other crises get generic locations by kind, which can be far from where the title suggests, so markers do not use them.
    """
    return frozenset(
        name
        for name, event in scenario.events.items()
        if any(isinstance(one, CrisisEffect) and one.places for one in (event.crisis, *bodies(event.do)))
    )


def marks(
    snapshot: Snapshot,
    territory: Territory,
    reading: ModeResult,
    capitals: dict[str, tuple[str, Place]],
    chosen: str = "",
    placed: frozenset[str] = frozenset(),
    sites: Mapping[str, Place] = MappingProxyType({}),
    landless: frozenset[str] = frozenset(),
    countries: Mapping[int, str] = MappingProxyType({}),
) -> Marks:
    """Return the map markers. `capitals` maps a state to (name, location); `placed` is the result of `with_places`.

    `sites` has the coordinates of the bases for which the scenario gives any. The capitals of `landless` governments,
    which are those of other states, are not marked. A crisis is marked in its target, unless `countries`
    (`Snapshot.crisis_countries`) names another state.
    """
    names, world = snapshot.names, snapshot.world
    present = [state for place, state in enumerate(names.states) if world.states["present"][place]]
    crises = tuple(crisis_markers(snapshot, territory, capitals, placed, countries))
    scenes = {one.id: one.at for one in crises}
    return Marks(
        capitals=tuple(Capital(state, *capitals[state]) for state in present if state in capitals and state not in landless),
        bases=tuple(_bases(snapshot, territory, capitals, sites)),
        forces=tuple(_forces(snapshot, capitals)),
        deployments=tuple(_deployments(snapshot, capitals, scenes)),
        missions=tuple(_missions(snapshot, territory, capitals, scenes)),
        crises=crises,
        values=reading.values,
        flags={state: flag_code(state, names.words("flags", state), date.fromordinal(snapshot.day)) for state in names.states},
        chosen=chosen,
    )


def _bases(snapshot: Snapshot, territory: Territory, capitals: dict, sites: Mapping[str, Place]):
    """Yield the open bases, located by coordinates or by name if possible and otherwise in a ring around the host's capital."""
    names = snapshot.names
    taken: set[Place] = set()
    owners = territory.for_markers(snapshot)
    for place, row in enumerate(snapshot.world.bases):
        host = int(row["host"])
        there = host >= 0 and bool(snapshot.world.states["present"][host])
        if row["status"] != kinds.BASE_OPEN or not there or names.states[host] not in capitals:
            continue
        code = names.states[host]
        name = names.text("bases", place)
        at = sites.get(names.bases[place]) or base_place(owners, code, capitals[code][1], name, territory.regions)
        if at is None or at in taken:
            slots = base_slots(owners, code, capitals[code][1], territory.regions)
            at = next((slot for slot in slots if slot not in taken), slots[-1])
        taken.add(at)
        yield Base(names.bases[place], name, at)


def _forces(snapshot: Snapshot, capitals: dict):
    """Yield the forces that each state has assigned to the organisation in focus."""
    units, here, names = snapshot.units(), snapshot.assigned_units(), snapshot.names
    away = set(snapshot.units_away())
    for owner in np.unique(units["owner"][here]):
        state, rows = names.states[int(owner)], units[here & (units["owner"] == owner)]
        people = float(rows["personnel"].sum())
        if state in capitals and people > 0 and not snapshot.is_disarmed(int(owner)):
            ready = float((rows["personnel"] * rows["readiness"]).sum()) / people
            yield ForceMarker(
                state,
                capitals[state][1],
                len(rows),
                people,
                ready,
                bool(away & set(np.flatnonzero(here & (units["owner"] == owner)))),
            )


def _deployments(snapshot: Snapshot, capitals: dict, crises: dict[str, Place]):
    """Yield the contingents in transit, to or from their crisis while it lasts and otherwise the host's capital."""
    world, names = snapshot.world, snapshot.names
    for place, row in enumerate(world.deployments):
        if row["serial"] <= 0 or row["stage"] not in WAYS or row["host"] < 0:
            continue
        host = names.states[int(row["host"])]
        for sender in np.flatnonzero(world.contingents["troops"][place] > 0):
            state = names.states[int(sender)]
            if state == host or state not in capitals or host not in capitals:
                continue
            arrives = int(world.contingents["arrives"][place, sender])
            progress = _progress(row, arrives, snapshot.day)
            troops = float(world.contingents["troops"][place, sender])
            title = f"{names.text('states', int(sender))} → {names.text('states', int(row['host']))}"
            ends = (capitals[state][1], crises.get(str(int(row["crisis"])), capitals[host][1]))
            home = row["stage"] == kinds.WITHDRAWING
            way = ends[::-1] if home else ends
            there = int(row["gone"]) if home else arrives
            is_dated = progress >= 0 and there < NEVER  # troops that have not been dispatched have no day of arrival
            when = f" · {format_with_pattern(date.fromordinal(there), 'd MMM')}" if is_dated else ""
            journey = translate("{share} of the way home" if home else "{share} of the way", share=percent(progress))
            detail = f"{format_number(troops)} · {translate('mobilising') if progress < 0 else journey}{when}"
            vehicle = VEHICLES.get(int(world.contingents["route"][place, sender]), "plane")
            yield Deployment(f"{row['serial']}-{state}", title, detail, *way, progress, home, vehicle)


def _missions(snapshot: Snapshot, territory: Territory, capitals: dict, crises: dict[str, Place]):
    """Yield the deployed forces, located at their crisis while it lasts and otherwise in the host's territory."""
    names = snapshot.names
    owners = territory.for_markers(snapshot)
    for force, row in enumerate(snapshot.world.deployments):
        if row["serial"] <= 0 or row["stage"] != kinds.IN_PLACE or row["host"] < 0:
            continue
        host = names.states[int(row["host"])]
        if host in capitals and snapshot.world.contingents["troops"][force].any():
            title = f"{snapshot.sender_label(force)} · {float(row['troops']):,.0f}"
            title += f" · {translate('arriving')}" if snapshot.is_arriving(force) else ""
            at = crises.get(str(int(row["crisis"]))) or spot_in(
                owners, host, capitals[host][1], (capitals[host][1],), territory.regions
            )
            yield Mission(int(row["serial"]), title, at, is_attacking=bool(row["side"]))


def _progress(row, arrives: int, day: int) -> float:
    """Return the completed fraction of a journey, or -1 while mobilising."""
    if row["stage"] == kinds.MOBILISING:
        return -1.0
    begins, ends = (row["leaves"], row["gone"]) if row["stage"] == kinds.WITHDRAWING else (row["decided"], arrives)
    return float(np.clip((day - begins) / max(1, ends - begins), 0.02, 0.98))


def crisis_markers(
    snapshot: Snapshot, territory: Territory, capitals: dict, placed: frozenset[str], countries: Mapping[int, str]
):
    """Yield the open crises, each at a distinct location in the affected territory."""
    names, crises = snapshot.names, snapshot.world.crises
    owners = territory.for_markers(snapshot)
    taken: list[Place] = []
    for row in crises[crises["stage"] == kinds.CRISIS_OPEN]:
        target = names.states[int(row["target"])]
        country = countries.get(int(row["serial"]), target)
        if country not in capitals:
            continue
        kind = kinds.CRISIS_KINDS[int(row["kind"])]
        event = int(row["event"])
        title = names.title(event)
        words = title or f"{sentence_case(kind.replace('_', ' '))}, {names.text('states', int(row['target']))}"
        other = names.states[int(row["aggressor"])] if row["aggressor"] >= 0 and row["kind"] in FIGHTS else ""
        has_places = row["theatre"] >= 0 and (names.events[event] in placed if event >= 0 else not other)
        has_places = has_places or (row["theatre"] >= 0 and snapshot.world.theatres["is_front"][row["theatre"]])
        fought = scene_of_the_fight(snapshot.world.theatre_places[int(row["theatre"])]) if has_places else None
        capital, is_inside = capitals[country][1], country != target or bool(row["treaty_territory"])
        enemy = target if other == country else other
        land, near = crisis_location(owners, title, country, enemy, capital, is_inside, fought, territory.regions)
        at = spot_in(owners, land, near, (*taken, capital), territory.regions)
        taken.append(at)
        yield CrisisMarker(str(int(row["serial"])), words, at, float(row["intensity"]))


def scene_of_the_fight(places: np.ndarray) -> Place | None:
    """Return a theatre's most valuable location, preferring contested and then lost ones. Return None if it has none."""
    there = (place for place in places if place["worth"] > 0.0)
    chief = max(there, key=lambda place: (place["status"] == CONTESTED, place["status"] == LOST, place["worth"]), default=None)
    return None if chief is None else (float(chief["longitude"]), float(chief["latitude"]))


def crisis_location(
    owners: tuple[str, ...],
    title: str,
    target: str,
    other: str,
    capital: Place,
    at_home: bool,
    fought: Place | None = None,
    regions: Regions = (),
) -> tuple[str, Place]:
    """Return the state in whose territory a crisis is, and a location near it.

    With `at_home` the crisis is in the target's territory, otherwise in another state's. The location is, in order of preference:
    a town named in the title, `fought`, the border shared with `other`, or the capital.
    """
    for told in towns_in(title):
        land = land_at(owners, told, regions)
        if land == target or (land and not at_home):
            return land, told
    if fought is not None:
        return target if at_home else land_at(owners, fought, regions) or target, fought
    border = border_between(owners, target, other, regions) if other else None
    return (other if border and not at_home else target), border or capital


@lru_cache(maxsize=256)
def border_between(owners: tuple[str, ...], first: str, second: str, regions: Regions = ()) -> Place | None:
    """The middle of the longest stretch of border between two states, None when they share none."""
    held = atlas(regions)
    codes = np.array([*owners, ""])
    left, right = codes[held.sides[:, 0]], codes[held.sides[:, 1]]
    shared = (held.sides != SEA).all(axis=1) & (((left == first) & (right == second)) | ((left == second) & (right == first)))
    lines = np.flatnonzero(shared)
    if not len(lines):
        return None
    longest = max(lines, key=lambda line: held.lines.start[line + 1] - held.lines.start[line])
    points = held.lines.line(int(longest))
    x, y = points[len(points) // 2]
    return float(x), float(y)
