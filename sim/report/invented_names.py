"""Invent the names of leaders whom no scenario names."""

from collections import Counter
from collections.abc import Mapping, Sequence
from functools import cache
from itertools import product
from typing import NamedTuple
from zlib import crc32

import yaml

from sim.utils.asset_paths import asset

Name = Mapping[str, str]
"""A name by language."""
ONE_WOMAN_IN = 6
"""An assumption about peaceful successions, where a list has women's names."""


class NameList(NamedTuple):
    """The given names and surnames of a group of countries."""

    men: tuple[Name, ...]
    women: tuple[Name, ...]
    surnames: tuple[Name, ...]
    is_surname_first: bool


@cache
def name_lists() -> dict[str, NameList]:
    """Return the lists of `assets/texts/leader_names.yaml` by state id."""
    text = asset("texts", "leader_names.yaml").read_text(encoding="utf-8")
    lists = {}
    for entry in yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)).values():
        men, women, surnames = (
            tuple(dict(zip(("en", "ru"), pair.split(), strict=True)) for pair in entry.get(key, "").split(",") if pair)
            for key in ("men", "women", "surnames")
        )
        lists |= dict.fromkeys(entry["states"], NameList(men, women, surnames, entry.get("surname_first", False)))
    return lists


class NameInventor:
    """Invents the names of one run. None is given twice, and a list's surnames return only when all have been used."""

    def __init__(self, seed: int) -> None:
        """Begin with no name used."""
        self.seed = seed
        self.used: Counter[str] = Counter()
        """How often each full name, given name and surname has been given."""

    def invent(self, state: str, day: int, own: Sequence[Name] = (), is_peaceful: bool = True) -> Name | None:
        """Return a new name, or None if the state has no list or its list is used up.

        Args:
            state: The state's id.
            day: The day of accession. With the seed and the state, it decides the name.
            own: The scenario's names for this state, which are used first.
            is_peaceful: Whether the predecessor left peacefully. Juntas and rebels are led by men.
        """

        def shuffled(names: Sequence[Name]) -> list[Name]:
            """Return names in a random order, the least used first."""
            return sorted(names, key=lambda name: (self.used[_key(name)], self._draw(state, day, _key(name))))

        for name in shuffled(own):
            if _key(name) not in self.used:
                self.used[_key(name)] += 1
                return name
        if (names := name_lists().get(state)) is None:
            return None
        is_woman = is_peaceful and bool(names.women) and self._draw(state, day, "woman") % ONE_WOMAN_IN == 0
        given_names = shuffled(names.women if is_woman else names.men)
        for surname, given in product(shuffled(names.surnames), given_names):
            first, last = (surname, given) if names.is_surname_first else (given, surname)
            name = {language: f"{first[language]} {last[language]}" for language in surname}
            if _key(name) not in self.used:
                self.used.update(map(_key, (name, given, surname)))
                return name
        return None

    def _draw(self, state: str, day: int, about: str) -> int:
        # A checksum is linear, so one round would order the names alike on all days.
        return crc32(str(crc32(f"{self.seed} {state} {day} {about}".encode())).encode())


def _key(name: Name) -> str:
    return next(iter(name.values()))
