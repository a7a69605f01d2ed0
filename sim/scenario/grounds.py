"""What crises are fought over: the places that a scenario names, and those that a crisis of each kind has where it names none.

Why a list for each kind: a rising in the mountains, a siege of a parliament and a war over a border are fought over other things,
but over much the same ones from country to country. Worth, cover and people of each kind of place are judgements, set together
with the numbers of `sim.theatre` against documented crises.
"""

import math
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from sim.scenario.crisis_parts import At, CrisisEffect, PlaceEntry
from sim.words import theatre as words
from sim.world.luck_keys import number_of

if TYPE_CHECKING:
    from sim.scenario.names import Names
    from sim.scenario.schema import Scenario, StateEntry
    from sim.world.layout import Setting

BORDER, CAPITAL, REMOTE, LARGEST = range(4)
"""Where the places of a layout lie: at the towns nearest to the enemy, in the capital, far from it, or at the largest town."""


class Habit(NamedTuple):
    """What a kind of place is like where nobody says otherwise."""

    worth: float
    cover: float
    people: float
    gate: bool = False


HABITS = {
    "capital": Habit(0.4, 1.3, 0.6),
    "government_quarter": Habit(0.45, 1.3, 0.6),
    "city": Habit(0.25, 1.1, 0.6),
    "town": Habit(0.25, 1.1, 0.4),
    "villages": Habit(0.2, 1.2, 0.4),
    "airport": Habit(0.15, 1.2, 0.1),
    "port": Habit(0.15, 1.2, 0.2),
    "crossing": Habit(0.2, 1.3, 0.2, gate=True),
    "corridor": Habit(0.2, 1.3, 0.3, gate=True),
    "pass": Habit(0.15, 1.8, 0.1, gate=True),
    "valley": Habit(0.15, 1.8, 0.4),
    "dam": Habit(0.15, 1.6, 0.1),
    "bridge": Habit(0.15, 1.2, 0.1),
    "road": Habit(0.15, 1.0, 0.2),
    "depot": Habit(0.1, 1.2, 0.1),
    "pipeline": Habit(0.1, 1.0, 0.1),
    "television": Habit(0.1, 1.1, 0.1),
    "water_intake": Habit(0.2, 1.2, 0.1),
    "barracks": Habit(0.2, 1.2, 0.1),
}


class Feature(NamedTuple):
    """A place of a layout."""

    kind: str
    where: int
    order: int
    worth: float
    cover: float
    people: float


LAYOUTS: tuple[tuple[Feature, ...], ...] = (
    (
        Feature("road", BORDER, 0, 0.15, 1.0, 0.2),
        Feature("pass", BORDER, 1, 0.2, 1.6, 0.1),
        Feature("bridge", BORDER, 2, 0.15, 1.2, 0.1),
        Feature("town", BORDER, 0, 0.25, 1.1, 0.4),
        Feature("city", LARGEST, 0, 0.25, 1.3, 0.6),
    ),
    (
        Feature("crossing", BORDER, 0, 0.3, 1.1, 0.1),
        Feature("water_intake", BORDER, 1, 0.2, 1.2, 0.1),
        Feature("villages", BORDER, 0, 0.5, 1.2, 0.4),
    ),
    (
        Feature("television", CAPITAL, 0, 0.1, 1.1, 0.1),
        Feature("airport", CAPITAL, 0, 0.15, 1.2, 0.1),
        Feature("city", LARGEST, 0, 0.3, 1.0, 0.6),
        Feature("government_quarter", CAPITAL, 0, 0.45, 1.3, 0.6),
    ),
    (
        Feature("valley", REMOTE, 0, 0.15, 1.8, 0.4),
        Feature("pass", REMOTE, 1, 0.15, 1.8, 0.1),
        Feature("crossing", BORDER, 0, 0.15, 1.3, 0.2),
        Feature("city", LARGEST, 0, 0.2, 1.1, 0.8),
        Feature("capital", CAPITAL, 0, 0.35, 1.3, 0.7),
    ),
    (
        Feature("barracks", CAPITAL, 0, 0.2, 1.2, 0.1),
        Feature("television", CAPITAL, 0, 0.15, 1.1, 0.1),
        Feature("airport", CAPITAL, 0, 0.15, 1.2, 0.1),
        Feature("government_quarter", CAPITAL, 0, 0.5, 1.3, 0.4),
    ),
)
"""The places of a war, a border clash, unrest, a rising and a coup, in the order in which they are contested."""
OF_COUPS = 4
INHABITANTS = {"capital": 800_000.0, "city": 250_000.0, "town": 60_000.0, "valley": 60_000.0, "villages": 20_000.0}
"""Who lives at a place where the scenario does not say (persons; judgement)."""
GATES = ("crossing", "corridor", "pass")
LANDINGS = ("airport", "port")
"""Where help lands that does not come by road."""
OF_TOWNS = ("city", "town", "capital")
"""Kinds that are called by the town alone."""


class Site(NamedTuple):
    """A place as the rules and the screens know it."""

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
        """The stable number of the place."""
        return number_of(self.id)


def sites_of(scenario: "Scenario", crisis: CrisisEffect) -> tuple[Site, ...]:
    """The places of a scripted crisis: those that it names, else those of its kind in the state."""
    if not crisis.places:
        rival = scenario.states.get(attacker_of(scenario, crisis) or "")
        return default_sites(crisis.target, scenario.states[crisis.target], LAYOUTS[layout_of(crisis.kind)], rival)
    names = [*crisis.places]
    capital = scenario.states[crisis.target].capital
    return tuple(
        written_site(name, entry, (capital.longitude, capital.latitude), names.index(entry.behind) if entry.behind else -1)
        for name, entry in crisis.places.items()
    )


def attacker_of(scenario: "Scenario", crisis: CrisisEffect) -> str | None:
    """The state behind a crisis: the aggressor that is named, a state that fights it, or the sponsor of the group that does."""
    if crisis.aggressor is not None or crisis.by is None:
        return crisis.aggressor
    group = scenario.actors.get(crisis.by)
    if group is not None:
        return group.sponsor if group.sponsor != crisis.target else None
    return crisis.by if crisis.by in scenario.states else None


def is_against_government(crisis: CrisisEffect) -> bool:
    """Whether the alliance's help goes to the challenger."""
    return crisis.against == "government" or (crisis.against is None and crisis.kind in ("coup", "atrocities"))


def layout_of(kind: str) -> int:
    """The place in `LAYOUTS` of a kind of crisis."""
    from sim.words import kinds

    return words.LAYOUT_OF[kinds.CRISIS_KINDS.index(kind)]


def written_site(name: str, entry: PlaceEntry, capital: tuple[float, float], behind: int) -> Site:
    """A place that the scenario names; what it leaves out comes from the kind."""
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
    """What a place is called; its id in plain words where the scenario gives no name."""
    return entry.name or {"en": name.replace("_", " ").replace("-", " ").title()}


def default_sites(
    state_id: str, state: "StateEntry", layout: tuple[Feature, ...], rival: "StateEntry | None"
) -> tuple[Site, ...]:
    """The places of a layout at the towns of a state; a state without towns has them all in its capital."""
    here = (state.capital.longitude, state.capital.latitude)
    capital = (f"{state_id}-capital", dict(state.capital.name), here)
    towns = towns_of(state) or [capital]
    enemy = (rival.capital.longitude, rival.capital.latitude) if rival else None
    by_border = sorted(towns, key=lambda town: way(town[2], enemy) if enemy else -way(town[2], here))
    by_way = sorted(towns, key=lambda town: -way(town[2], here))
    rows = {BORDER: by_border, CAPITAL: [capital], REMOTE: by_way, LARGEST: towns}
    sites = []
    for feature in layout:
        sites.append(site_at(feature, *rows[feature.where][feature.order % len(rows[feature.where])]))
    return tuple(sites)


def towns_of(state: "StateEntry") -> list[tuple[str, dict[Any, str], At]]:
    """The towns of a state: id, name, place."""
    return [(name, dict(town.name), town.at) for name, town in state.towns.items()]


def site_at(feature: Feature, town: str, name: Mapping[Any, str], at: At) -> Site:
    """A place of a layout at a town."""
    spoken: Mapping[Any, str] = name
    if feature.kind not in OF_TOWNS:
        spoken = {"en": f"{feature.kind.replace('_', ' ')} at {name.get('en', town)}"}
    gate = feature.kind in GATES
    site = Site(f"{town}-{feature.kind}", spoken, feature.kind, at, feature.worth, feature.cover, feature.people, gate)
    return site._replace(inhabitants=INHABITANTS.get(feature.kind, 0.0))


def sites_anywhere(state_id: str, state: "StateEntry") -> Iterator[Site]:
    """Every place that a layout may have in a state, whoever the enemy is: each of its kinds at each town and the capital."""
    features = {feature.kind: feature for layout in LAYOUTS for feature in layout}
    capital = (f"{state_id}-capital", dict(state.capital.name), (state.capital.longitude, state.capital.latitude))
    for town in (capital, *towns_of(state)):
        yield from (site_at(feature, *town) for feature in features.values())


def way(first: At, second: At) -> float:
    """How far two points lie apart, in degrees of latitude: enough to say which is nearer."""
    return math.hypot((first[0] - second[0]) * math.cos(math.radians(first[1])), first[1] - second[1])


def aim_of(crisis: CrisisEffect) -> int:
    """What a challenger wants, a place in `words.AIMS`; 0 leaves it to the kind.

    People without arms who want the government protest: they beat no army, and win when nobody fires on them.
    """
    if crisis.kind == "unrest" and crisis.aim == "power" and crisis.troops == "crowd":
        return words.PROTEST
    return 0 if crisis.aim is None else words.AIMS.index(crisis.aim)


def fill_grounds(setting: "Setting", scenario: "Scenario", names: "Names", scripted: tuple[CrisisEffect, ...]) -> None:
    """The grounds of scripted crises in the order of the script, then those of each layout in each state."""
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
        )
        write_sites(setting, names, row, sites_of(scenario, crisis))
    row = len(scripted)
    for name, state in scenario.states.items():
        for layout in LAYOUTS:
            against = layout is LAYOUTS[OF_COUPS]
            setting.grounds[row] = (0, -1, against, 0, False, False, False, False, 1.0, words.BY_KIND, 0.0, 0.0, 0.0, 0.0, 0.0)
            write_sites(setting, names, row, default_sites(name, state, layout, None))
            row += 1


def write_sites(setting: "Setting", names: "Names", row: int, sites: tuple[Site, ...]) -> None:
    """The places of a ground."""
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
        )
