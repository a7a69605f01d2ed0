"""Build the locations ("grounds") of crises: those that the scenario names, or a default layout for the kind of crisis.

Layouts are per kind because a mountain insurgency, a siege of parliament and a border war contest different things, but much the
same ones in every country. The worth, cover and civilian exposure of each kind of location are set by judgement, tuned together
with the constants of `sim.theatre` against documented crises.
"""

import math
from collections.abc import Iterator, Mapping
from functools import cache
from itertools import product
from typing import TYPE_CHECKING, Any, NamedTuple

from sim.scenario.models.crises import At, CrisisEffect, PlaceEntry
from sim.scenario.models.protocols import NameIndex, ScenarioView, StateView
from sim.vocab import theatre as words
from sim.world.rng_keys import hash_id

if TYPE_CHECKING:
    from sim.world.layout import Setting

SCENE, FLANK, CENTRE, CAPITAL, LARGEST = range(5)
"""Anchors of a layout's locations.

In order: the town where the fight starts and its neighbours, the flank (`Scene`), the largest other town of that region, the
capital, and the largest town of the state.
"""
REGION = 300.0 / words.KM_A_DEGREE
"""Radius of a fight around its starting point, in degrees of latitude. Set by judgement."""
FLANKS = (words.MARCH / words.KM_A_DEGREE, 700.0 / words.KM_A_DEGREE)
"""Distance range of a second axis of attack: beyond a day's march, but on the same front. Set by judgement."""


class Scene(NamedTuple):
    """The position of a fight within a state, as zero-based town indices."""

    town: int = 0
    flank: int | None = None
    """The town on the enemy's second axis of attack. A narrow country has none."""


class LocationDefaults(NamedTuple):
    """The default attributes of a kind of location."""

    worth: float
    cover: float
    people: float
    gate: bool = False


HABITS = {
    "capital": LocationDefaults(0.4, 1.3, 0.6),
    "government_quarter": LocationDefaults(0.45, 1.3, 0.6),
    "city": LocationDefaults(0.25, 1.1, 0.6),
    "town": LocationDefaults(0.25, 1.1, 0.4),
    "villages": LocationDefaults(0.2, 1.2, 0.4),
    "airport": LocationDefaults(0.15, 1.2, 0.1),
    "port": LocationDefaults(0.15, 1.2, 0.2),
    "crossing": LocationDefaults(0.2, 1.3, 0.2, gate=True),
    "corridor": LocationDefaults(0.2, 1.3, 0.3, gate=True),
    "pass": LocationDefaults(0.15, 1.8, 0.1, gate=True),
    "valley": LocationDefaults(0.15, 1.8, 0.4),
    "dam": LocationDefaults(0.15, 1.6, 0.1),
    "bridge": LocationDefaults(0.15, 1.2, 0.1),
    "road": LocationDefaults(0.15, 1.0, 0.2),
    "depot": LocationDefaults(0.1, 1.2, 0.1),
    "pipeline": LocationDefaults(0.1, 1.0, 0.1),
    "television": LocationDefaults(0.1, 1.1, 0.1),
    "water_intake": LocationDefaults(0.2, 1.2, 0.1),
    "barracks": LocationDefaults(0.2, 1.2, 0.1),
}


class Feature(NamedTuple):
    """One location of a layout."""

    kind: str
    where: int
    order: int
    worth: float
    cover: float
    people: float


LAYOUTS: tuple[tuple[Feature, ...], ...] = (
    (
        Feature("road", SCENE, 0, 0.15, 1.0, 0.2),
        Feature("pass", FLANK, 0, 0.2, 1.6, 0.1),
        Feature("bridge", SCENE, 2, 0.15, 1.2, 0.1),
        Feature("town", SCENE, 0, 0.25, 1.1, 0.4),
        Feature("city", CENTRE, 0, 0.25, 1.3, 0.6),
    ),
    (
        Feature("crossing", SCENE, 0, 0.3, 1.1, 0.1),
        Feature("water_intake", SCENE, 1, 0.2, 1.2, 0.1),
        Feature("villages", SCENE, 0, 0.5, 1.2, 0.4),
    ),
    (
        Feature("television", CAPITAL, 0, 0.1, 1.1, 0.1),
        Feature("airport", CAPITAL, 0, 0.15, 1.2, 0.1),
        Feature("city", LARGEST, 0, 0.3, 1.0, 0.6),
        Feature("government_quarter", CAPITAL, 0, 0.45, 1.3, 0.6),
    ),
    (
        Feature("valley", SCENE, 0, 0.15, 1.8, 0.4),
        Feature("pass", SCENE, 1, 0.15, 1.8, 0.1),
        Feature("crossing", SCENE, 0, 0.15, 1.3, 0.2),
        Feature("city", CENTRE, 0, 0.2, 1.1, 0.8),
        Feature("capital", CAPITAL, 0, 0.35, 1.3, 0.7),
    ),
    (
        Feature("barracks", CAPITAL, 0, 0.2, 1.2, 0.1),
        Feature("television", CAPITAL, 0, 0.15, 1.1, 0.1),
        Feature("airport", CAPITAL, 0, 0.15, 1.2, 0.1),
        Feature("government_quarter", CAPITAL, 0, 0.5, 1.3, 0.4),
    ),
)
"""The layouts of a war, a border clash, unrest, an insurgency and a coup, with locations in the order they are contested."""
OF_COUPS = 4
INHABITANTS = {"capital": 800_000.0, "city": 250_000.0, "town": 60_000.0, "valley": 60_000.0, "villages": 20_000.0}
"""Default population by kind of location. Set by judgement."""
GATES = ("crossing", "corridor", "pass")
LANDINGS = ("airport", "port")
"""Kinds of location where help can arrive by air or sea."""
OF_TOWNS = ("city", "town", "capital")
"""Kinds of location that are named after their town alone."""


class Site(NamedTuple):
    """A resolved location, as used by the engine and the screens."""

    id: str
    name: Mapping[Any, str]
    kind: str
    at: tuple[float, float]
    worth: float
    cover: float
    people: float
    gate: bool
    status: int = -1
    wanted: bool = True
    kept: bool = False
    behind: int = -1
    inhabitants: float = 0.0
    piece: str | None = None

    @property
    def number(self) -> int:
        """The stable number of the location."""
        return hash_id(self.id)


def sites_of(scenario: ScenarioView, crisis: CrisisEffect) -> tuple[Site, ...]:
    """Return the locations of a scripted crisis: those that it names, or else the default layout for its kind."""
    country = crisis.country or crisis.target
    state = scenario.states[country]
    if not crisis.places:
        scene = scene_in(scenario.states, country, attacker_of(scenario, crisis))
        return default_sites(country, state, LAYOUTS[layout_of(crisis.kind)], scene)
    names = [*crisis.places]
    return tuple(
        written_site(name, entry, capital_coordinates(state), names.index(entry.behind) if entry.behind else -1)
        for name, entry in crisis.places.items()
    )


def attacker_of(scenario: ScenarioView, crisis: CrisisEffect) -> str | None:
    """Return the state behind a crisis: the named aggressor, the state that fights it, or the fighting group's sponsor."""
    if crisis.aggressor is not None or crisis.by is None:
        return crisis.aggressor
    group = scenario.actors.get(crisis.by)
    if group is not None:
        return group.sponsor if group.sponsor != crisis.target else None
    return crisis.by if crisis.by in scenario.states else None


def is_against_government(crisis: CrisisEffect) -> bool:
    """Return whether the alliance's help goes to the challenger."""
    return crisis.against == "government" or (crisis.against is None and crisis.kind in ("coup", "atrocities"))


def layout_of(kind: str) -> int:
    """Return the index in `LAYOUTS` for a kind of crisis."""
    from sim.vocab import kinds

    return words.LAYOUT_OF[kinds.CRISIS_KINDS.index(kind)]


def written_site(name: str, entry: PlaceEntry, capital: tuple[float, float], behind: int) -> Site:
    """Build a location named in the scenario, taking omitted values from the defaults of its kind."""
    habit = HABITS[entry.kind]
    return Site(
        id=name,
        name=name_of(name, entry),
        kind=entry.kind,
        at=entry.at or capital,
        worth=habit.worth if entry.worth is None else entry.worth,
        cover=entry.cover or habit.cover,
        people=habit.people if entry.people is None else entry.people,
        gate=habit.gate if entry.gate is None else entry.gate,
        status=-1 if entry.status is None else words.STATUSES.index(entry.status),
        wanted=entry.wanted,
        kept=entry.kept,
        behind=behind,
        inhabitants=INHABITANTS.get(entry.kind, 0.0) if entry.inhabitants is None else entry.inhabitants,
        piece=entry.piece,
    )


def name_of(name: str, entry: PlaceEntry) -> Mapping[Any, str]:
    """Return a location's name by language, derived from its id if the scenario gives none."""
    return entry.name or {"en": name.replace("_", " ").replace("-", " ").title()}


def scene_in(states: Mapping[str, StateView], target: str, enemy: str | None) -> Scene:
    """Choose where in the target state a fight takes place.

    Against a neighbour it is the town closest to one of the enemy's; a flank town must be closer to the enemy than the capital
    is, and closer to the enemy than to any other neighbour. Against a non-neighbour it is the town closest to the enemy's
    capital. Without an enemy it is the first `restive` town, or else the one farthest from the capital.
    """
    state, towns = states[target], [*states[target].towns.values()]
    if len(towns) < 2:
        return Scene()
    if enemy is None or enemy == target or enemy not in states:
        ways = [-math.inf if town.restive else -distance_degrees(town.at, capital_coordinates(state)) for town in towns]
        return Scene(ways.index(min(ways)))
    if enemy not in state.neighbours and target not in states[enemy].neighbours:
        ways = [distance_degrees(town.at, capital_coordinates(states[enemy])) for town in towns]
        return Scene(ways.index(min(ways)))

    @cache
    def way_to(name: str, here: At) -> float:
        return min(
            distance_degrees(here, at)
            for at in (capital_coordinates(states[name]), *(one.at for one in states[name].towns.values()))
        )

    neighbours = [name for name, other in states.items() if name in state.neighbours or target in other.neighbours]
    first, *others = sorted(range(len(towns)), key=lambda town: way_to(enemy, towns[town].at))
    apart = (town for town in others if FLANKS[0] < distance_degrees(towns[first].at, towns[town].at) <= FLANKS[1])
    facing = (town for town in apart if way_to(enemy, towns[town].at) <= min(way_to(name, towns[town].at) for name in neighbours))
    return Scene(
        first, next((town for town in facing if way_to(enemy, towns[town].at) < way_to(enemy, capital_coordinates(state))), None)
    )


def most_scenes(states: Mapping[str, StateView]) -> int:
    """Return an upper bound on the number of scenes: one per town, plus one with a flank on each side of each border."""
    borders = {frozenset((name, other)) for name, state in states.items() for other in state.neighbours}
    flanks = sum(len(states[name].towns) > 1 for border in borders for name in border if name in states)
    return flanks + sum(len(state.towns) or 1 for state in states.values())


def most_grounds(states: Mapping[str, StateView]) -> int:
    """Return an upper bound on the number of grounds for generated crises."""
    return most_scenes(states) * len(LAYOUTS) + len(states) * words.RISING_SCENES


def rising_scene(state: StateView, day: int) -> Scene:
    """Choose where a generated rising without a state sponsor begins on a day (an ordinal).

    It is one of the `restive` towns or, if none is marked, one of the half of the towns that is farther from the capital.
    """
    towns = [*state.towns.values()]
    remote = sorted(range(len(towns)), key=lambda town: -distance_degrees(towns[town].at, capital_coordinates(state)))
    choices = [index for index, town in enumerate(towns) if town.restive] or remote[: (len(towns) + 1) // 2] or [0]
    return Scene(choices[day % words.RISING_SCENES % len(choices)])


def default_sites(state_id: str, state: StateView, layout: tuple[Feature, ...], scene: Scene) -> tuple[Site, ...]:
    """Place a layout's locations at a state's towns. A state without towns has them all in its capital."""
    capital = (f"{state_id}-capital", dict(state.capital.name), capital_coordinates(state))
    towns = towns_of(state) or [capital]
    first = towns[scene.town]
    region = [town for town in towns if distance_degrees(first[2], town[2]) <= REGION]
    around = sorted(region, key=lambda town: distance_degrees(first[2], town[2]))
    rows = {
        SCENE: around,
        FLANK: around[1:] + around if scene.flank is None else [towns[scene.flank]],
        CENTRE: [town for town in region if town is not first] or region,
        CAPITAL: [capital],
        LARGEST: towns,
    }
    return tuple(site_at(feature, *rows[feature.where][feature.order % len(rows[feature.where])]) for feature in layout)


def capital_coordinates(state: StateView) -> At:
    """Return the longitude and latitude of a state's capital."""
    return state.capital.longitude, state.capital.latitude


def towns_of(state: StateView) -> list[tuple[str, dict[Any, str], At]]:
    """Return the (id, name, coordinates) of each town of a state."""
    return [(name, dict(town.name), town.at) for name, town in state.towns.items()]


def name_feature(kind: str, town: Mapping[Any, str]) -> dict[Any, str]:
    """Return "airport at Astana" with the town's name in each of its languages. The rest is translated when it is shown."""
    return {language: f"{kind} at {name}" for language, name in town.items()}


def site_at(feature: Feature, town: str, name: Mapping[Any, str], at: At) -> Site:
    """Build one location of a layout at a town."""
    spoken: Mapping[Any, str] = name
    if feature.kind not in OF_TOWNS:
        spoken = name_feature(feature.kind.replace("_", " "), {"en": town, **name})
    gate = feature.kind in GATES
    id, inhabitants = f"{town}-{feature.kind}", INHABITANTS.get(feature.kind, 0.0)
    return Site(id, spoken, feature.kind, at, feature.worth, feature.cover, feature.people, gate, inhabitants=inhabitants)


def sites_anywhere(state_id: str, state: StateView) -> Iterator[Site]:
    """Yield every location that any layout may have in a state: each kind at each town and at the capital."""
    features = {feature.kind: feature for layout in LAYOUTS for feature in layout}
    capital = (f"{state_id}-capital", dict(state.capital.name), capital_coordinates(state))
    for town in (capital, *towns_of(state)):
        yield from (site_at(feature, *town) for feature in features.values())


def distance_degrees(first: At, second: At) -> float:
    """Return the distance in degrees of latitude, as in `sim.theatre.marches`. It is accurate enough within a country."""
    middle = math.radians((first[1] + second[1]) / 2)
    # Rounded so that the last bit of the system's cosine cannot decide between equally distant towns.
    return round(math.hypot((first[0] - second[0]) * math.cos(middle), first[1] - second[1]), 9)


def aim_of(crisis: CrisisEffect) -> int:
    """Return the challenger's aim as an index into `words.AIMS`, or 0 for the default of the kind.

    An unarmed crowd that seeks power is treated as a protest: it cannot defeat an army, and wins if it is not fired on.
    """
    if crisis.kind == "unrest" and crisis.aim == "power" and crisis.troops == "crowd":
        return words.PROTEST
    return 0 if crisis.aim is None else words.AIMS.index(crisis.aim)


def fill_grounds(setting: "Setting", scenario: ScenarioView, names: NameIndex, scripted: tuple[CrisisEffect, ...]) -> None:
    """Fill the grounds: scripted crises in script order, then each layout at each scene of each state."""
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
        write_sites(setting, names, row, sites_of(scenario, crisis))
    row = len(scripted)
    for target, (name, state) in enumerate(scenario.states.items()):
        scenes = [scene_in(scenario.states, name, enemy) for enemy in scenario.states]
        distinct = sorted(dict.fromkeys(scenes), key=scenes[target].__eq__)  # its own comes last, before those of risings
        firsts = {scene: row + order * len(LAYOUTS) for order, scene in enumerate(distinct)}
        setting.fronts["ground"][target] = [firsts[scene] for scene in scenes]
        risings = [(rising_scene(state, day), LAYOUTS[words.RISING_LAYOUT]) for day in range(words.RISING_SCENES)]
        written: dict[tuple[Scene, tuple[Feature, ...]], int] = {}
        for scene, layout in (*product(firsts, LAYOUTS), *risings):
            against = layout is LAYOUTS[OF_COUPS]
            setting.grounds[row] = (0, -1, against, 0, False, False, False, False, 1.0, words.BY_KIND, 0.0, 0.0, 0.0, 0.0, 0.0, 0)
            if (earlier := written.setdefault((scene, layout), row)) == row:
                write_sites(setting, names, row, default_sites(name, state, layout, scene))
            else:
                setting.ground_places[row] = setting.ground_places[earlier]
            row += 1


def write_sites(setting: "Setting", names: NameIndex, row: int, sites: tuple[Site, ...]) -> None:
    """Write the locations of one ground."""
    setting.ground_places["behind"][row] = -1
    for index, site in enumerate(sites):
        setting.ground_places[row, index] = (
            site.number,
            words.PLACE_KINDS.index(site.kind),
            *site.at,
            site.status,
            site.wanted,
            site.kept,
            site.behind,
            words.GATE if site.gate else words.LANDING if site.kind in LANDINGS else words.NO_USE,
            site.worth,
            site.cover,
            site.people,
            site.inhabitants,
            names.place("pieces", site.piece) if site.piece in names.pieces else -1,
            0.0 if site.behind < 0 else round(words.KM_A_DEGREE * distance_degrees(site.at, sites[site.behind].at)),
        )
