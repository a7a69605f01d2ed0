"""Invent the names of leaders whom no scenario names."""

from collections import Counter
from collections.abc import Mapping, Sequence
from functools import cache
from itertools import product
from typing import NamedTuple
from zlib import crc32

import yaml

from sim.utils.asset_paths import asset
from sim.utils.language.grammar import Person
from sim.utils.language.translation import translate_person

Name = Mapping[str, str]
"""A name by language."""
ONE_WOMAN_IN = 6
"""An assumption about peaceful successions, where a list has women's names."""


class NameList(NamedTuple):
    """The given names and surnames of a group of countries."""

    men: tuple[str, ...]
    women: tuple[str, ...]
    surnames: tuple[str, ...]
    is_surname_first: bool


@cache
def name_lists() -> dict[str, NameList]:
    """Return the lists of `assets/texts/leader_names.yaml` by state id."""
    text = asset("texts", "leader_names.yaml").read_text(encoding="utf-8")
    lists = {}
    for entry in yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)).values():
        men, women, surnames = (tuple(entry.get(key, "").split()) for key in ("men", "women", "surnames"))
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
        """Return a new name, in English unless it is one of `own`, or None if the state has no list or its list is used up.

        Args:
            state: The state's id.
            day: The day of accession. With the seed and the state, it decides the name.
            own: The scenario's names for this state, which are used first.
            is_peaceful: Whether the predecessor left peacefully. Juntas and rebels are led by men.
        """

        def rank(name: str) -> tuple[int, int]:
            """Order names at random, the least used first."""
            return self.used[name], self._draw(state, day, name)

        for name in sorted(own, key=lambda name: rank(_key(name))):
            if _key(name) not in self.used:
                self.used[_key(name)] += 1
                return name
        if (names := name_lists().get(state)) is None:
            return None
        is_woman = is_peaceful and bool(names.women) and self._draw(state, day, "woman") % ONE_WOMAN_IN == 0
        for surname, given in product(sorted(names.surnames, key=rank), sorted(names.women if is_woman else names.men, key=rank)):
            full = f"{surname} {given}" if names.is_surname_first else f"{given} {surname}"
            if full not in self.used:
                self.used.update((full, given, surname))
                return {"en": Person(full, "f" if is_woman else "m")}
        return None

    def _draw(self, state: str, day: int, about: str) -> int:
        # A checksum is linear, so one round would order the names alike on all days.
        return crc32(str(crc32(f"{self.seed} {state} {day} {about}".encode())).encode())


def spell(name: Name | None, language: str) -> str:
    """Return a person's name in a language, or "" for None."""
    own = (name or {}).get(language)
    return Person(own) if own else translate_person(next(iter((name or {}).values()), ""), language)


def _key(name: Name) -> str:
    return next(iter(name.values()))
