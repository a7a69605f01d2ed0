"""Find and name the place that an event of a front is about. The event holds only the place's stable number."""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any, NamedTuple

from sim.narration.theatres import SITES
from sim.rules.vocab import kinds
from sim.rules.vocab.theatre import PLACE_KINDS
from sim.rules.world.rng_keys import hash_id
from sim.scenario.models.name_index import Names
from sim.utils.language.translation import get_language, translate

CAPTURES = (kinds.E_PLACE_FELL, kinds.E_PLACE_RETAKEN)
"""The kinds of event in which a place changes hands."""


class NamedPlace(NamedTuple):
    """A place of a fight. One that is generated has the `name` of its town, and its kind as `feature`."""

    id: str
    name: Mapping[Any, str]
    feature: str = ""


def find_place(names: Names, number: int, event: int, target: int) -> NamedPlace | None:
    """Return the place with a stable number, or None if the scenario has none.

    Args:
        names: The scenario's names.
        number: The place's number.
        event: The index of the scripted event that opened the crisis, or -1. Other events are searched last, because a
            calendar can open a crisis too.
        target: The index of the state attacked. Other states are searched after it, because an army may be attacked abroad.
    """
    state = names.states[target] if target >= 0 else ""
    written = f"{names.events[event]}/{state}" if 0 <= event < len(names.events) else ""
    if place := _written_place(names, written, number):
        return place
    for country in (state, *names.states):
        for town, name in names.place_texts.get(country, {}).items():
            if kind := _kinds_at(town).get(number):
                return NamedPlace(f"{town}-{kind}", name, kind.replace("_", " "))
    crises = (owner for owner in names.place_texts if owner.endswith(f"/{state}"))
    return next(filter(None, (_written_place(names, owner, number) for owner in crises)), None)


def _written_place(names: Names, crisis: str, number: int) -> NamedPlace | None:
    """Return the place with a number among those that are written for a crisis, given as `event/target`."""
    places = names.place_texts.get(crisis, {}).items()
    return next((NamedPlace(place, name) for place, name in places if hash_id(place) == number), None)


@lru_cache(maxsize=4096)
def _kinds_at(town: str) -> dict[int, str]:
    """Return the kind of each place that may be generated at a town, by its number."""
    return {hash_id(f"{town}-{kind}"): kind for kind in PLACE_KINDS}


def name_place(names: Names, place: NamedPlace, day: int, language: str) -> str:
    """Return what a place is called on a day (an ordinal), as it stands inside a sentence."""
    dated = names.texts.get(("place_names", place.name.get("en", "")), {})
    begun = [since for since in dated if since <= day]
    texts = dated[max(begun)] if begun else place.name
    usual = texts.get("en") or next(iter(texts.values()))
    name = texts.get(language) or get_language(language).names.get(usual, usual)
    if place.feature not in SITES:
        return name
    return translate("the {feature}", language, feature=translate(SITES[place.feature], language, town=name))
