"""Build the locations ("grounds") of crises: those that the scenario names, a front, or the layout for the kind of crisis.

Layouts are per kind because a mountain insurgency, a siege of parliament and a border clash contest different things, but much
the same ones in every country. The worth, cover and civilian exposure of each kind of location are set by judgement, tuned
together with the constants of `sim.rules.fights` against documented crises.
"""

import math
from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from sim.rules.vocab import theatre as words
from sim.rules.world.rng_keys import hash_id
from sim.scenario.models.crises import At, CrisisEffect, PlaceEntry
from sim.scenario.models.fronts import Country, Front, km_between
from sim.scenario.models.protocols import ScenarioView, StateView

SCENE, CENTRE, CAPITAL, LARGEST = range(4)
"""Anchors of a layout's locations.

In order: the town where the fight starts and its neighbours, the largest other town of that region, the capital, and the
largest town of the state.
"""
REGION = 300.0 / words.KM_A_DEGREE
"""Radius of a fight around its starting point, in degrees of latitude. Set by judgement."""
COVER = {"flat": 1.1, "rolling": 1.3, "rugged": 1.6}
"""The cover of a town on a front, by its terrain. Set by judgement."""
CITY = 100_000
"""The inhabitants from which a town on a front is a city."""
OBJECTIVE_WORTH, STAGE_WORTH, SECOND_AXIS_WORTH, REAR_WORTH = 0.4, 0.175, 0.25, 0.1
"""The relative worth of a front's objective, of each town before it, of the whole second axis, and of an airfield in the rear."""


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


LAYOUTS: dict[int, tuple[Feature, ...]] = {
    1: (
        Feature("crossing", SCENE, 0, 0.3, 1.1, 0.1),
        Feature("water_intake", SCENE, 1, 0.2, 1.2, 0.1),
        Feature("villages", SCENE, 0, 0.5, 1.2, 0.4),
    ),
    2: (
        Feature("television", CAPITAL, 0, 0.1, 1.1, 0.1),
        Feature("airport", CAPITAL, 0, 0.15, 1.2, 0.1),
        Feature("city", LARGEST, 0, 0.3, 1.0, 0.6),
        Feature("government_quarter", CAPITAL, 0, 0.45, 1.3, 0.6),
    ),
    3: (
        Feature("valley", SCENE, 0, 0.15, 1.8, 0.4),
        Feature("pass", SCENE, 1, 0.15, 1.8, 0.1),
        Feature("crossing", SCENE, 0, 0.15, 1.3, 0.2),
        Feature("city", CENTRE, 0, 0.2, 1.1, 0.8),
        Feature("capital", CAPITAL, 0, 0.35, 1.3, 0.7),
    ),
    4: (
        Feature("barracks", CAPITAL, 0, 0.2, 1.2, 0.1),
        Feature("television", CAPITAL, 0, 0.15, 1.1, 0.1),
        Feature("airport", CAPITAL, 0, 0.15, 1.2, 0.1),
        Feature("government_quarter", CAPITAL, 0, 0.5, 1.3, 0.4),
    ),
}
"""The layouts of a border clash, unrest, an insurgency and a coup by `LAYOUT_OF`, with locations in the order of contest."""
OF_CLASHES, OF_COUPS = 1, 4
INHABITANTS = {"capital": 800_000.0, "city": 250_000.0, "town": 60_000.0, "valley": 60_000.0, "villages": 20_000.0}
"""Default population by kind of location. Set by judgement."""
GATES = ("crossing", "corridor", "pass")
LANDINGS = ("airport", "port")
"""Kinds of location where help can arrive by air or sea."""
IN_THE_CAPITAL = ("capital", "government_quarter")
"""Kinds of location that lie at the capital unless they say otherwise."""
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
    km: float = 0.0
    landing: bool = False

    @property
    def number(self) -> int:
        """The stable number of the location."""
        return hash_id(self.id)


def sites_of(scenario: ScenarioView, crisis: CrisisEffect, *, has_capital: bool = True) -> tuple[Site, ...]:
    """Return the locations of a scripted crisis: those that it names, or else a front or the layout for its kind.

    A kind of crisis without a fight has none by default. `has_capital` is as for `front_sites`.
    """
    name = crisis.country or crisis.target
    state = scenario.states[name]
    if crisis.places:
        return written_sites(crisis.places, capital_coordinates(state))
    if crisis.kind == "aggression":
        country, group = Country(scenario.states, name), scenario.actors.get(crisis.by or "")
        origin = group.base if group is not None and group.base not in (None, name) else attacker_of(scenario, crisis)
        sites = front_sites(country, country.front(origin), has_capital=has_capital)
        # Only the rules of a fight for land know distances.
        return sites if crisis.aim in (None, "land") else tuple(site._replace(behind=-1, km=0.0) for site in sites)
    layout = LAYOUTS.get(layout_of(crisis.kind), ())
    return default_sites(name, state, layout, scene_in(scenario.states, name, attacker_of(scenario, crisis)))


def front_sites(country: Country, front: Front, *, has_capital: bool = True) -> tuple[Site, ...]:
    """Return the locations of a front: its axes from the border inland, then any airfield in the rear.

    Without `has_capital`, the government may still sit elsewhere, so the capital counts as an ordinary city.
    """
    main = front.axes[0].towns
    links: dict[str, tuple[int, float, float]] = {}
    for axis in front.axes:
        for before, id in zip((None, *axis.towns), axis.towns, strict=False):
            worth = OBJECTIVE_WORTH if id == main[-1] else STAGE_WORTH if id in main else SECOND_AXIS_WORTH / len(axis.towns)
            links[id] = (-1, axis.km, worth) if before is None else (len(links) - 1, country.km(before, id), worth)
    wanted = {*links}
    links.setdefault(front.landing, (len(main) - 1, country.km(main[-1], front.landing), REAR_WORTH))
    total, sites = math.fsum(worth for *_, worth in links.values()), []
    for id, (behind, km, worth) in links.items():
        town = country.towns[id]
        kind = "city" if id == country.capital or (town.inhabitants or 0.0) >= CITY else "town"
        kind = "capital" if id == country.capital and has_capital else kind
        sites.append(
            Site(
                f"{id}-{kind}", town.name, kind, town.at, worth / total, COVER[town.terrain], HABITS[kind].people, False,
                wanted=id in wanted, behind=behind, km=max(1, round(km)), landing=id == front.landing,
                inhabitants=INHABITANTS[kind] if town.inhabitants is None else town.inhabitants,
            )
        )  # fmt: skip
    return tuple(sites)


def circles_in(behind: Mapping[str, str | None]) -> Iterator[list[str]]:
    """Yield each circle of places that lie behind each other, beginning with the one that is listed first."""
    seen: set[str] = set()
    for name in behind:
        chain = [name]
        while (before := behind.get(chain[-1])) is not None and before not in chain:
            chain.append(before)
        if before == name and name not in seen:
            seen.update(chain)
            yield chain


def positions_of(places: Mapping[str, PlaceEntry], capital: At) -> dict[str, At]:
    """Return where each place lies. Those without `at` lie evenly between two linked places, or else at the capital."""
    known = {name: entry.at or capital for name, entry in places.items() if entry.at or entry.kind in IN_THE_CAPITAL}
    for last in [*known]:
        chain = [last]
        while (before := places[chain[-1]].behind) is not None and before in places and before not in chain:
            chain.append(before)
            if before in known:
                (east, north), (to_east, to_north) = known[last], known[before]
                eastwards = (to_east - east + 180.0) % 360.0 - 180.0
                for step, name in enumerate(chain[1:-1], start=1):
                    share = step / (len(chain) - 1)
                    known[name] = (east + share * eastwards + 180.0) % 360.0 - 180.0, north + share * (to_north - north)
                break
    return {name: known.get(name, capital) for name in places}


def written_sites(places: Mapping[str, PlaceEntry], capital: At) -> tuple[Site, ...]:
    """Build the locations that a crisis names. A circle, of which `check` warns, is opened at its first place."""
    behind = {name: entry.behind for name, entry in places.items()}
    behind |= {circle[0]: None for circle in circles_in(behind)}
    sites, positions = [], positions_of(places, capital)
    for name, entry in places.items():
        before = behind[name]
        site = written_site(name, entry, positions[name], -1 if before is None else [*places].index(before))
        straight = 0 if before is None else round(km_between(site.at, positions[before]))
        sites.append(site._replace(km=straight if entry.km is None else entry.km))
    return tuple(sites)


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
    """Return the key in `LAYOUTS` for a kind of crisis, or 0 if it has no layout."""
    from sim.rules.vocab import kinds

    return words.LAYOUT_OF[kinds.CRISIS_KINDS.index(kind)]


def written_site(name: str, entry: PlaceEntry, at: At, behind: int) -> Site:
    """Build a location named in the scenario, taking omitted values from the defaults of its kind."""
    habit = HABITS[entry.kind]
    return Site(
        id=name,
        name=name_of(name, entry),
        kind=entry.kind,
        at=entry.at or at,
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


def scene_in(states: Mapping[str, StateView], target: str, enemy: str | None) -> int:
    """Choose the town of the target state at which a layout begins, and return its index in `towns`.

    Against a neighbour it is the town closest to one of the enemy's. Against a non-neighbour it is the town closest to the
    enemy's capital. Without an enemy it is the first `restive` town, or else the one farthest from the capital.
    """
    state, towns = states[target], [*states[target].towns.values()]
    if len(towns) < 2:
        return 0
    if enemy is None or enemy == target or enemy not in states:
        ways = [-math.inf if town.restive else -distance_degrees(town.at, capital_coordinates(state)) for town in towns]
        return ways.index(min(ways))
    theirs = [capital_coordinates(states[enemy])]
    if enemy in state.neighbours or target in states[enemy].neighbours:
        theirs += [town.at for town in states[enemy].towns.values()]
    return min((distance_degrees(town.at, at), index) for index, town in enumerate(towns) for at in theirs)[1]


def most_grounds(states: Mapping[str, StateView]) -> int:
    """Return an upper bound on the number of grounds for generated crises, from the pairs of a scene and a front."""
    borders = {pair for name, state in states.items() for other in state.neighbours for pair in ((name, other), (other, name))}
    neighbours, pairs = Counter(name for name, _ in borders), 0
    for name, state in states.items():
        # A distant enemy takes an approach, or else enters at the scene's town, at the capital or at a front town.
        ways = sum(map(len, state.approaches.values())) + 1 + bool(state.towns) + len(state.front_towns)
        pairs += min(len(states), 1 + neighbours[name] + ways * (len(state.towns) or 1))
    return pairs * words.LAYOUTS + len(states) * words.RISING_SCENES


def rising_scene(state: StateView, day: int) -> int:
    """Choose where a generated rising without a state sponsor begins on a day (an ordinal).

    It is one of the `restive` towns or, if none is marked, one of the half of the towns that is farther from the capital.
    """
    towns = [*state.towns.values()]
    remote = sorted(range(len(towns)), key=lambda town: -distance_degrees(towns[town].at, capital_coordinates(state)))
    choices = [index for index, town in enumerate(towns) if town.restive] or remote[: (len(towns) + 1) // 2] or [0]
    return choices[day % words.RISING_SCENES % len(choices)]


def default_sites(state_id: str, state: StateView, layout: tuple[Feature, ...], scene: int) -> tuple[Site, ...]:
    """Place a layout's locations at a state's towns. A state without towns has them all in its capital."""
    capital = (f"{state_id}-capital", dict(state.capital.name), capital_coordinates(state))
    towns = towns_of(state) or [capital]
    first = towns[scene]
    region = [town for town in towns if distance_degrees(first[2], town[2]) <= REGION]
    around = sorted(region, key=lambda town: distance_degrees(first[2], town[2]))
    rows = {
        SCENE: around,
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
    """Yield a location with the id and name of each that a front or a layout may have in a state."""
    # A war in a save of 0.5.0 or earlier also has a road and a bridge.
    kinds = dict.fromkeys((*(feature.kind for layout in LAYOUTS.values() for feature in layout), *OF_TOWNS, "road", "bridge"))
    features = {kind: Feature(kind, SCENE, 0, *HABITS[kind][:3]) for kind in kinds}
    for id, entry in state.front_towns.items():
        yield from (site_at(features[kind], id, entry.name, entry.at) for kind in ("city", "town"))
    capital = (f"{state_id}-capital", dict(state.capital.name), capital_coordinates(state))
    for town in (capital, *towns_of(state)):
        yield from (site_at(feature, *town) for feature in features.values())


def distance_degrees(first: At, second: At) -> float:
    """Return the distance in degrees of latitude, as in `sim.rules.fights.marches`. It is accurate enough within a country."""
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
