"""The player's view of a theatre: its named locations and their status, both sides, and reports of enemy plans.

Reports of the enemy's next move are correct two times in three. The view shows the report, never the actual plan.
"""

from collections.abc import Mapping
from datetime import date
from typing import Any, NamedTuple

import numpy as np

from sim.narration.standoffs import Standoff, read_standoff
from sim.rules.compiler import call
from sim.rules.fights.losses import theatre_is_pogrom
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.layout import World
from sim.scenario.models.battlefields import name_feature, sites_anywhere, sites_of
from sim.scenario.models.display_texts import written_crises
from sim.scenario.models.maps import MapEntry
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.utils.language.alphabet import ALPHABET
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import translate, translate_message

POGROM = "pogrom"
"""The aim shown for a crowd that attacks its neighbours. It seeks no territory and has its own wording."""
PlaceNames = Mapping[int, Mapping[Any, str]]
"""Location names by location number and language."""

SITES = translatable({
    "airport": "airport at {town}", "barracks": "barracks at {town}", "bridge": "bridge at {town}", "pass": "pass at {town}",
    "crossing": "crossing at {town}", "road": "road at {town}", "government quarter": "government quarter at {town}",
    "television": "television at {town}", "valley": "valley at {town}", "villages": "villages at {town}",
    "water intake": "water intake at {town}",
})  # fmt: skip
"""The kinds of location that a generated battlefield names after a town (`sim.scenario.models.battlefields.site_at`)."""
UNNAMED = translatable({
    "valley": "a valley abroad", "pass": "a pass abroad", "crossing": "a crossing abroad", "city": "a city abroad",
    "capital": "a capital abroad",
})  # fmt: skip
"""The locations of an insurgency in a country that the scenario lacks (`sim.narration.script.is_off_map`)."""


class PlaceSeen(NamedTuple):
    """A location: its name, its status, and the strength (troops times skill) of both sides there."""

    name: str
    kind: str
    status: str
    at: tuple[float, float]
    worth: float
    holders: float
    challengers: float
    guests: float
    is_threatened: bool


class SideSeen(NamedTuple):
    """A side: its name, its will to continue (0 to 1), its troops and its losses."""

    name: str
    will: float
    men: float
    lost: float
    reserve: float


class FormationSeen(NamedTuple):
    """A formation: its row index, owner, location, task and readiness (0 to 1)."""

    row: int
    owner: str
    side: str
    is_guest: bool
    place: str
    task: str
    men: float
    ready: float
    arrives: int


class TheatreView(NamedTuple):
    """The current state of a theatre.

    `dead` includes civilians, `turn_days` is the current length of a turn, and `month` is that in which the fight began.
    """

    crisis: int
    title: str
    aim: str
    day: int
    turn: int
    turn_days: int
    next_turn: int
    dead: float
    own_dead: float
    taken: float
    places: tuple[PlaceSeen, ...]
    sides: tuple[SideSeen, SideSeen]
    formations: tuple[FormationSeen, ...]
    standoff: Standoff | None = None
    month: int = 1


def place_names(scenario: Scenario, target: str | None = None) -> PlaceNames:
    """Return the names of all locations that the scenario's crises may be fought over, by location number.

    Given the `target` of one crisis, the generic locations of other states are left out, which is much quicker.
    """
    found: dict[int, Mapping[Any, str]] = {}
    for name in scenario.states if target is None else (target,):
        found |= {site.number: site.name for site in sites_anywhere(name, scenario.states[name])}
    for _, crisis in written_crises(scenario):
        found |= {site.number: site.name for site in sites_of(scenario, crisis)}
    return found


def dated_place_names(places: PlaceNames, entry: MapEntry, day: date) -> PlaceNames:
    """Return the names of locations as they are on a day. A feature such as "airport at Astana" follows its town."""
    found = dict(places)
    for number, name in places.items() if entry.place_names else ():
        feature, at, town = name.get("en", "").rpartition(" at ")
        if town in entry.place_names:
            usual = {language: text.removeprefix(f"{feature} at ") for language, text in name.items()}
            dated = entry.name_on(usual, day)
            found[number] = name_feature(feature, dated) if at else dated
    return found


def unnamed_places(world: World, slot: int, language: str) -> PlaceNames:
    """Return names without towns for the locations of a theatre that is off the map."""
    found = {int(row.number): words.PLACE_KINDS[row.kind] for row in world.theatre_places[slot]}
    return {number: {language: translate(UNNAMED.get(kind, kind), language)} for number, kind in found.items()}


def seen_theatre(
    world: World, slot: int, names: Names, places: Mapping[int, Mapping[Any, str]], language: str = "en"
) -> TheatreView:
    """Return the view of the theatre in row `slot` of the world state."""
    theatre, today = world.theatres[slot], int(world.now["day"][0])
    event, turn = int(theatre.event), int(theatre.turn)
    called = [place_name(places, int(row.number), language, names.known) for row in world.theatre_places[slot]]
    return TheatreView(
        crisis=int(theatre.crisis),
        title=names.title(event, language) or ("" if event in names.plain_events else names.text("events", event, language)),
        aim=POGROM if call(theatre_is_pogrom, world, slot) else words.AIMS[int(theatre.aim)],
        day=today - int(theatre.opened),
        turn=turn,
        turn_days=1 if turn < words.DAILY else 7 if turn < words.WEEKLY else words.LONG_TURN,
        next_turn=int(theatre.next_turn),
        dead=float(theatre.dead + theatre.civilians),
        own_dead=float(theatre.own_dead),
        taken=float(theatre.taken) / max(0.01, float(theatre.wanted)),
        places=tuple(seen_places(world, slot, called)),
        sides=(seen_side(world, slot, 0, names, language), seen_side(world, slot, 1, names, language)),
        formations=tuple(seen_formations(world, slot, names, called, language)),
        standoff=read_standoff(world, slot),
        month=date.fromordinal(max(1, int(theatre.opened))).month,
    )


def place_name(places: PlaceNames, number: int, language: str, known: Mapping[str, str] | None = None) -> str:
    """Return the name of a location, or "" if it has none. `known` translates towns that have only an English name."""
    texts, known = places.get(number, {}), known or {}
    name = ALPHABET.filter_text(texts, (language,)).get(language) or next(iter(texts.values()), "")
    kind, _, town = name.partition(" at ")
    if town and kind in SITES:
        return translate(SITES[kind], language, town=known.get(town, town))
    return known.get(name, name)


def seen_places(world: World, slot: int, called: list[str]) -> list[PlaceSeen]:
    """Return the locations of a theatre in order."""
    shown = int(world.theatre_sides["shown"][slot, 1])
    return [
        PlaceSeen(
            name=called[index],
            kind=words.PLACE_KINDS[int(row.kind)],
            status=words.STATUSES[int(row.status)],
            at=(float(row.longitude), float(row.latitude)),
            worth=float(row.worth),
            holders=float(row.guard0 + row.strike0),
            challengers=float(row.guard1 + row.strike1),
            guests=float(row.guests),
            is_threatened=index == shown,
        )
        for index, row in enumerate(world.theatre_places[slot])
        if float(row.worth) > 0.0
    ]


CROWDS = {words.PROTEST: Message("protesters"), words.RAID: Message("fighters"), words.POWER: Message("rebels")}
"""Names for a challenger that is not led by a state or a named group, by aim."""


def name_attackers(world: World, slot: int, names: Names, language: str) -> str:
    """Return the name of a challenger that fights for land and has no leader: rebels, with their sponsor if they have one."""
    crises = world.crises[world.crises["serial"] == world.theatres["crisis"][slot]]
    sponsors = crises["aggressor"][(crises["kind"] == kinds.INSURGENCY) & (crises["aggressor"] >= 0)]
    if not len(sponsors):
        return Message("rebels")
    return Message("rebels backed by {}", names.text("states", int(sponsors[0]), language))


def seen_side(world: World, slot: int, side: int, names: Names, language: str) -> SideSeen:
    """Return the view of one side."""
    row = world.theatre_sides[slot, side]
    name: str = CROWDS.get(int(world.theatres["aim"][slot]), "") or name_attackers(world, slot, names, language)
    name = translate_message(Message("crowds") if call(theatre_is_pogrom, world, slot) else name, language)
    if int(row.state) >= 0:
        name = names.text("states", int(row.state), language)
    elif int(row.actor) >= 0:
        name = names.text("actors", int(row.actor), language)
    return SideSeen(name, float(row.will), float(row.men), float(row.lost), float(row.reserve))


def seen_formations(world: World, slot: int, names: Names, called: list[str], language: str) -> list[FormationSeen]:
    """Return the formations of a theatre, including those in transit."""
    found = []
    for index in np.flatnonzero(world.formations["men"][slot] > 0.0):
        row = world.formations[slot, int(index)]
        owner = names.text("states", int(row.owner), language) if int(row.owner) >= 0 else ""
        found.append(
            FormationSeen(
                int(index), owner, words.SIDES[int(row.side)], bool(row.guest), called[int(row.place)],
                words.FORMATION_TASKS[int(row.task)], float(row.men), float(row.ready), int(row.arrives) % NEVER,
            )
        )  # fmt: skip
    return found
