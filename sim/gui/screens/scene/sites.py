"""Where a crisis is fought, by the name of its nearest town, and how its fight stands."""

import re
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.game.briefs.war_reports import is_description
from sim.gui.i18n import chosen, translate
from sim.gui.map.adapter import with_places
from sim.gui.map.marker_data import Place
from sim.gui.map.projections import degrees_apart
from sim.gui.place_names import localised_name
from sim.narration.script import is_off_map
from sim.narration.theatres import PlaceSeen, TheatreView, dated_place_names, place_names, seen_theatre
from sim.rules.world.layout import World
from sim.scenario.models.capitals import capital_on
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario

SETTLEMENTS = ("capital", "city", "town")
REACHED = 1.9
"""The factor on the worth of a place that the fight has reached, when the one to show is chosen."""
NEAR = 1.5
"""Degrees within which a town lends its name to a crisis."""


class Site(NamedTuple):
    """The weightiest place of a fight, the town there or "", and a line on how the fight stands."""

    at: Place
    town: str
    standing: str


def named_theatre(scenario: Scenario, names: Names, world: World, slot: int) -> TheatreView:
    """Return a theatre with the names that its places have today."""
    state, day = names.states[world.theatre_sides["state"][slot, 0]], date.fromordinal(int(world.now["day"][0]))
    return seen_theatre(
        world, slot, names, dated_place_names(place_names(scenario, state), scenario.map, day), chosen["language"]
    )


def site_of(scenario: Scenario, names: Names, world: World, crisis: int) -> Site | None:
    """Return the site of the crisis with this serial, or None if it has no fight today."""
    slots, rows = np.flatnonzero(world.theatres["crisis"] == crisis), world.crises[world.crises["serial"] == crisis]
    if not len(slots) or not len(rows) or is_off_map(scenario, names, world, crisis):
        return None
    day = date.fromordinal(int(world.now["day"][0]))
    state = names.states[int(rows["target"][0])]
    places = named_theatre(scenario, names, world, int(slots[0])).places
    if not places:
        return None
    if (named := _town_in_title(scenario, names, int(rows["event"][0]), state, day)) is not None:
        return named
    at = max(places, key=lambda place: place.worth * (1.0 if place.status == "held" else REACHED)).at
    worst = max(places, key=lambda place: (place.status == "lost", place.status != "held", place.worth))
    if world.theatres["is_front"][slots[0]]:  # its weightiest place lies far behind the fighting
        at = (places[0] if worst.status == "held" else worst).at
    towns = {place.name: place.at for place in places if place.kind in SETTLEMENTS and place.name}
    if rows["treaty_territory"][0]:
        capital = capital_on(scenario, state, day)
        own = [(town.name, town.at) for town in scenario.states[state].towns.values()]
        own += [(capital.name, (capital.longitude, capital.latitude))]
        towns |= {localised_name(scenario.map.name_on(name, day)): (place[0], place[1]) for name, place in own}
    town = min(towns, key=lambda name: degrees_apart(at, towns[name]), default="")
    town = town if town and degrees_apart(at, towns[town]) <= NEAR else ""
    return Site(at, town, _standing(worst, town))


def _town_in_title(scenario: Scenario, names: Names, event: int, state: str, day: date) -> Site | None:
    """Return the town that an event's title names, if its fight has only generic places, which may be far from there."""
    title = names.title(event, "en")
    for town in scenario.states[state].towns.values():
        name = scenario.map.name_on(town.name, day)
        if (
            "en" in name
            and re.search(rf"\b{re.escape(name['en'])}\b", title)
            and names.events[event] not in with_places(scenario)
        ):
            return Site((town.at[0], town.at[1]), localised_name(name), "")
    return None


def _standing(worst: PlaceSeen, town: str) -> str:
    if worst.status == "held":
        return translate("The line holds so far")
    if worst.name in (town, "") or is_description(worst.name):  # the label names it already, or it has no name of its own
        return translate("Ground is lost" if worst.status == "lost" else "Under attack")
    return translate("Lost: {place}" if worst.status == "lost" else "Under attack: {place}", place=worst.name)
