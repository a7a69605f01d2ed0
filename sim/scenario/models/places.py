"""The names by which a condition can ask about a place, and which of them mean the same one."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from sim.rules.world.rng_keys import hash_id
from sim.scenario.models.battlefields import OF_TOWNS, capital_coordinates
from sim.scenario.models.crises import At, CrisisEffect
from sim.scenario.models.fronts import SAME_PLACE, capital_ids, km_between
from sim.scenario.models.protocols import EffectView, ScenarioView

WITH_KIND = re.compile(f"-({'|'.join(OF_TOWNS)})$")
"""What results add to the id of a town on a front, as in `bokhtar-city`."""


class PlaceRow(NamedTuple):
    """One name of a place (`sim.rules.world.tables.goals.PLACES`)."""

    number: int
    is_town: bool
    longitude: float
    latitude: float
    same_as: int
    lost: bool = False
    fell_with_government: bool = False


def named_places(scenario: ScenarioView) -> tuple[str, ...]:
    """Return the ids of a scenario's towns, its capitals and the places that its crises name.

    Saves refer to them by position. So those that every release has known come first, sorted.
    """
    crises, states = [*_crises_of(scenario)], scenario.states
    first = {name for state in states.values() for name in state.towns}
    first |= {name for crisis, is_optional in crises if not is_optional for name in crisis.places}
    others = [name for id, state in states.items() for name in (*state.front_towns, *capital_ids(id, state))]
    return tuple(dict.fromkeys((*sorted(first), *others, *(name for crisis, _ in crises for name in crisis.places))))


def place_number(scenario: ScenarioView, name: str) -> int:
    """Return the index of a name in `named_places`, or -1 if it is unknown."""
    known = named_places(scenario)
    return next((known.index(one) for one in (name, WITH_KIND.sub("", name)) if one in known), -1)


def place_rows(scenario: ScenarioView) -> list[PlaceRow]:
    """Return a row for each of `named_places`. A town at the capital is the capital, and a crisis's town at a town is that."""
    towns: dict[str, At] = {}
    meant: dict[str, str] = {}
    for id, state in scenario.states.items():
        capital = (*capital_ids(id, state),)
        towns |= {name: capital_coordinates(state) for name in capital if name not in towns}
        own = {name: town.at for name, town in {**state.front_towns, **state.towns}.items()}
        towns |= own
        meant |= {name: capital[0] for name in (*capital, *own) if km_between(towns[name], towns[capital[0]]) < SAME_PLACE}
    for crisis, _ in _crises_of(scenario):
        state = scenario.states[country := crisis.country or crisis.target]
        free = [*capital_ids(country, state)[:1], *state.towns, *state.front_towns]
        taken = {meant.get(name, name) for name in crisis.places}
        for name, place in crisis.places.items():
            at = place.at or (capital_coordinates(state) if place.kind == "capital" else None)
            if at is not None and place.kind in OF_TOWNS and name not in towns:
                km, town = min((km_between(at, towns[town]), meant.get(town, town)) for town in free)
                if km < SAME_PLACE and town not in taken:  # two places of one fight stay apart
                    meant[name] = town
                    taken.add(town)
    first: dict[str, int] = {}
    return [
        PlaceRow(hash_id(name), name in towns, *towns.get(name, (0.0, 0.0)), first.setdefault(meant.get(name, name), row))
        for row, name in enumerate(named_places(scenario))
    ]


def _crises_of(scenario: ScenarioView) -> Iterator[tuple[CrisisEffect, bool]]:
    """Yield each crisis that names places, and whether it is in an option of a choice."""
    for event in scenario.events.values():
        if isinstance(event.crisis, CrisisEffect) and event.crisis.places:
            yield event.crisis, False
        yield from _crises_in(event.do, is_optional=False)


def _crises_in(effects: Iterable[EffectView], *, is_optional: bool) -> Iterator[tuple[CrisisEffect, bool]]:
    for effect in effects:
        if (key := effect.key()) == "choice":  # its module imports this one
            for option in getattr(effect.body(), "options", {}).values():
                yield from _crises_in(option.do, is_optional=True)
        elif key == "crisis" and isinstance(crisis := effect.body(), CrisisEffect) and crisis.places:
            yield crisis, is_optional
