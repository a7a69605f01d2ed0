"""Locate a foreign base, for the rules and the map alike. `assets/map/towns.json` lists the towns that a name may mention."""

import json
import math
import re
from collections.abc import Sequence
from functools import cache

from sim.scenario.models.crises import At
from sim.scenario.models.fronts import km_between
from sim.scenario.models.schema import Scenario
from sim.utils.asset_paths import asset

SAME = 0.5
"""If a town is closer to the capital than this (degrees), prefer another town in the base's name."""
ABROAD = 500.0
"""A town that is more km than this from all of the host's is a namesake in another country. Set by judgement."""


@cache
def towns() -> dict[str, At]:
    """Return town coordinates by name."""
    read: dict[str, list[float]] = json.loads(asset("map", "towns.json").read_text(encoding="utf-8"))
    return {name: (place[0], place[1]) for name, place in read.items()}


def towns_in(name: str) -> list[At]:
    """Return the coordinates of the towns mentioned in `name`, in order of appearance."""
    matches = (re.search(rf"\b{re.escape(town)}\b", name) for town in towns() if town in name)
    return [towns()[match[0]] for match in sorted(filter(None, matches), key=lambda match: match.start())]


def main_site(sites: Sequence[At], capital: At) -> At:
    """Return the first of a base's sites that is clear of the capital, or else the first of all."""
    return next((site for site in sites if math.dist(site, capital) >= SAME), sites[0])


def base_site(scenario: Scenario, name: str) -> At:
    """Return the position of the base with the id `name`: its `at`, else a town in its name, else the host's capital."""
    base = scenario.bases[name]
    if base.at is not None:
        return base.at
    host = scenario.states[base.host]
    own = [host.capital.at, *(town.at for town in (*host.towns.values(), *host.front_towns.values()))]
    named = [at for at in towns_in(base.name.get("en", "")) if any(km_between(at, town) <= ABROAD for town in own)]
    return main_site(named or own[:1], host.capital.at)
