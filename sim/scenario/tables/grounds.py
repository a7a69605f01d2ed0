"""Fill the tables that say where each crisis is fought."""

from datetime import date
from functools import cache

import numpy as np

from sim.rules.vocab import theatre as words
from sim.rules.world.layout import Setting
from sim.scenario.models.battlefields import (
    CAPITAL,
    LANDINGS,
    LAYOUTS,
    OF_COUPS,
    Site,
    aim_of,
    default_sites,
    front_sites,
    is_against_government,
    rising_scene,
    scene_in,
    sites_of,
)
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.fronts import Country, Front
from sim.scenario.models.protocols import NameIndex
from sim.scenario.models.schema import Scenario

NO_SITE = (0, 0, 0.0, 0.0, 0, False, False, -1, 0, 0.0, 0.0, 0.0, 0.0, 0, 0.0)
"""The row of `ground_places` for a location that a ground does not use."""


def fill_grounds(setting: Setting, scenario: Scenario, names: NameIndex, scripted: tuple[CrisisEffect, ...]) -> None:
    """Fill the grounds: scripted crises in script order, then the generated ones of each state."""
    days = {id(event.crisis): event.at for event in scenario.events.values() if isinstance(event.at, date)}
    for row, crisis in enumerate(scripted):
        setting.grounds[row] = (
            aim_of(crisis),
            names.place("actors", crisis.by) if crisis.by in names.actors else -1,
            is_against_government(crisis),
            0 if crisis.ends is None else words.OUTCOMES.index(crisis.ends),
            crisis.united,
            crisis.modest,
            crisis.aged_ruler,
            crisis.minority,
            crisis.enough,
            words.BY_KIND if crisis.fire is None else crisis.fire,
            crisis.men or 0.0,
            crisis.holders or 0.0,
            0.0 if crisis.troops is None else words.SKILLS[words.TROOPS.index(crisis.troops)],
            crisis.cause or 0.0,
            crisis.loyalty or 0.0,
            0 if crisis.country is None else 1 + names.place("states", crisis.country),
        )
        has_capital = _has_capital(scenario, crisis.country or crisis.target, days.get(id(crisis)))
        setting.ground_places[row] = _rows(names, sites_of(scenario, crisis, has_capital=has_capital))
    row = len(scripted)
    for name in scenario.states:
        row = _fill_state(setting, scenario, names, name, row)


def _fill_state(setting: Setting, scenario: Scenario, names: NameIndex, name: str, first: int) -> int:
    """Fill a state's grounds from the row `first` on, in the order that `ground_of` expects. Return the next free row."""
    state, target, country = scenario.states[name], names.state(name), Country(scenario.states, name)
    built: list[tuple[Site, ...]] = []

    @cache
    def war(front: Front) -> int:
        built.append(front_sites(country, front, has_capital=_has_capital(scenario, name, None)))
        return len(built) - 1

    @cache
    def other(layout: int, scene: int) -> int:
        built.append(default_sites(name, state, LAYOUTS[layout], scene))
        return len(built) - 1

    pairs = [(country.front(enemy), scene_in(scenario.states, name, enemy)) for enemy in scenario.states]
    order: list[int] = []
    firsts = {}
    for front, scene in sorted(dict.fromkeys(pairs), key=pairs[target].__eq__):  # its own comes last, before those of risings
        firsts[front, scene] = first + len(order)
        order += [war(front), *(other(key, 0 if layout[0].where == CAPITAL else scene) for key, layout in LAYOUTS.items())]
    order += [other(words.RISING_LAYOUT, rising_scene(state, day)) for day in range(words.RISING_SCENES)]
    end = first + len(order)
    setting.fronts["ground"][target] = [firsts[pair] for pair in pairs]
    setting.grounds[first:end] = (0, -1, False, 0, False, False, False, False, 1.0, words.BY_KIND, 0.0, 0.0, 0.0, 0.0, 0.0, 0)
    setting.grounds["against"][[row + OF_COUPS for row in firsts.values()]] = True
    setting.ground_places[first:end] = np.array([_rows(names, sites) for sites in built], setting.ground_places.dtype)[order]
    return end


def _has_capital(scenario: Scenario, state: str, day: date | None) -> bool:
    """Return whether a state's government sits in its `capital` on a day or, if that is unknown, on every day of the span."""
    former = scenario.map.former_capitals.get(scenario.states[state].capital.name.get("en", ""))
    return former is None or former.until <= (day or scenario.span.first)


def _rows(names: NameIndex, sites: tuple[Site, ...]) -> list[tuple[float, ...]]:
    """Return the rows of `ground_places` for one ground."""
    rows: list[tuple[float, ...]] = [
        (
            site.number,
            words.PLACE_KINDS.index(site.kind),
            *site.at,
            site.status,
            site.wanted,
            site.kept,
            site.behind,
            words.GATE if site.gate else words.LANDING if site.landing or site.kind in LANDINGS else words.NO_USE,
            site.worth,
            site.cover,
            site.people,
            site.inhabitants,
            names.place("pieces", site.piece) if site.piece in names.pieces else -1,
            site.km,
        )
        for site in sites
    ]
    return rows + [NO_SITE] * (words.PLACES - len(rows))
