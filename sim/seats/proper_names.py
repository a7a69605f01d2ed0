"""Find the proper names in a scenario's English texts, so that they can be masked.

No list of names is shipped, so any scenario can be masked. A word is a name if the scenario capitalises it inside a sentence or
in a `name`, and never writes it in lower case. A run of capitalised words inside a sentence is a name too ("Black Sea").
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

from sim.scenario.models.schema import Scenario

WORD = re.compile(r"[^\W\d_]+")
CAPITALISED = r"[A-ZÀ-ÖØ-Þ\u0100-\u017f][^\W\d_]*(?:-(?:[a-z]{1,2}-)?[A-Z][^\W\d_]*)*"
RUN = rf"\b{CAPITALISED}(?: {CAPITALISED})*\b"
"""Matches capitalised words that follow each other, such as "Ask Levon Ter-Petrosyan"."""

_GENERIC = """
i a monday tuesday wednesday thursday friday saturday sunday january february march april may june july august september
october november december threat home trust influence usd gdp article charter treaty council general staff secretary president
prime minister ministry defence finance energy agriculture housing emergencies peacekeeping agreement assembly parliamentary
army division fleet movement organisation organization republic the
"""
GENERIC = frozenset(_GENERIC.split())
"""Words that the game capitalises although they identify nothing."""

STEMS = ("", "istan", "stan", "ia", "a", "e", "ey", "y", "o")
ENDINGS = ("", "n", "an", "ian", "ean", "i", "ese", "ish")
"""A regular demonym is a state's name without one of `STEMS` and with one of `ENDINGS`."""
IRREGULAR = {
    "United States": ("American", "America", "US"), "United Kingdom": ("British", "Britain", "UK"), "France": ("French",),
    "Poland": ("Polish",), "Finland": ("Finnish",), "Spain": ("Spanish",), "Greece": ("Greek",), "Netherlands": ("Dutch",),
    "Azerbaijan": ("Azeri",), "Soviet Union": ("Soviet", "USSR"),
}  # fmt: skip
PREFIXES = frozenset(("North", "South", "East", "West", "Central", "New", "Lake"))
"""Ordinary words that belong to the name that follows them."""
PLACE_KEYS = frozenset(("towns", "front_towns", "places", "place", "pieces", "over", "headquarters"))
"""The scenario's keys under which names are those of places."""

Text = tuple[tuple[str, ...], str]
"""A text, after the keys that lead to it."""
Entry = tuple[str, tuple[str, str]]
"""An item of `ProperNames.known`."""


@dataclass(frozen=True)
class ProperNames:
    """The names of a scenario.

    Attributes:
        known: Maps a name to its sort and to the id of what it names. The sorts are `state`, `state code`, `people`,
            `capital`, `organisation`, `organisation code`, `place` and `name`. The last two are their own ids.
        ordinary: The words that the scenario writes in lower case, and `GENERIC`.
        ambiguous: Ordinary words that it also capitalises inside a sentence ("the West"). Only there are they names.
    """

    known: dict[str, tuple[str, str]]
    ordinary: frozenset[str]
    ambiguous: frozenset[str]


def is_inside_sentence(text: str, start: int) -> bool:
    """Return whether the word at an offset would be in lower case unless it were a name."""
    if start < 2 or text[start - 1] != " ":
        return False
    is_after_initial = re.fullmatch(r" [A-Z]\. ", text[max(0, start - 4) : start]) is not None
    return text[start - 2].islower() or text[start - 2] in ",;" or is_after_initial


def proper_names(scenario: Scenario) -> ProperNames:
    """Collect the names of a scenario."""
    data = scenario.model_dump(mode="json", exclude_defaults=True)
    texts = list(_english(data, ()))
    ordinary = GENERIC | {word for _, text in texts if " " in text for word in WORD.findall(text) if word.islower()}
    known: dict[str, tuple[str, str]] = {}
    # Earlier entries win, so that Niger is not a demonym of Nigeria, and a capital is not just a place.
    for name, meaning in (*_declared(data, texts), *_demonyms(data, ordinary)):
        known.setdefault(name, meaning)
    for name, meaning in _written(texts, ordinary, frozenset(known)):
        known.setdefault(name, meaning)
    inside = {run[0] for _, text in texts for run in re.finditer(RUN, text) if is_inside_sentence(text, run.start())}
    return ProperNames(
        known, ordinary, frozenset(word for word in inside if word.lower() in ordinary and word.lower() not in GENERIC)
    )


def _english(data: Any, path: tuple[str, ...]) -> Iterator[Text]:
    """Yield each English text with the keys that lead to it. Places on a bookmark's map are named by their keys."""
    if isinstance(data, dict):
        for key, value in data.items():
            if path[-1:] == ("places",) and key[:1].isupper():
                yield (*path, "name"), key
            yield from _english(value, path if key == "en" and isinstance(value, str) else (*path, key))
            if key == "en" and isinstance(value, str) and path[-1] not in ("name", "place", "over"):
                yield path, value
    elif isinstance(data, list):
        for value in data:
            yield from _english(value, path)
    elif isinstance(data, str) and path[-1] in ("name", "place", "over"):
        yield path, data


def _declared(data: dict[str, Any], texts: list[Text]) -> Iterator[Entry]:
    """Yield the ids and names of states and organisations, the ids of territories, and the names of capitals and armed groups."""
    for path, text in texts:
        name = re.sub(r"^[Tt]he ", "", text)
        if path[0] == "states" and path[2:] == ("name",):
            yield name, ("state", path[1])
        elif path[0] == "organisations" and path[2] in ("name", "short", "treaty") and name != path[1]:
            yield name, ("organisation", path[1])
        elif path[0] == "actors" and path[2:] == ("name",):
            yield name, ("name", name)
    yield from ((id, ("state code", id)) for id in data["states"])
    yield from ((id, ("place", id)) for id in data.get("map", {}).get("pieces", ()) if id.isupper())
    for id in data.get("organisations", ()):
        yield from ((written, ("organisation code", id)) for written in (id, id.replace("_", " ")))
    yield from ((text, ("capital", path[1])) for path, text in texts if path[0] == "states" and path[2:] == ("capital", "name"))


def _demonyms(data: dict[str, Any], ordinary: frozenset[str]) -> Iterator[Entry]:
    """Yield the words that could describe each state or its people."""
    for id, state in data["states"].items():
        name = state["name"].get("en", "")
        regular = [name.removesuffix(stem) + ending for stem in STEMS if name.endswith(stem) for ending in ENDINGS]
        for word in (*IRREGULAR.get(name, ()), *(word for word in regular if name and word.lower() not in ordinary)):
            yield word, ("state", id)
            yield f"{word}s", ("people", id)


def _written(texts: list[Text], ordinary: frozenset[str], declared: frozenset[str]) -> Iterator[Entry]:
    """Yield the names that are not `declared`, by how they are written. Places come first."""

    def is_rare(word: str) -> bool:
        return not all(part.lower() in ordinary for part in word.split("-"))

    for path, text in sorted(texts, key=lambda found: PLACE_KEYS.isdisjoint(found[0])):
        is_name = path[-1] in ("name", "place", "over")
        sort = "place" if is_name and not PLACE_KEYS.isdisjoint(path) else "name"
        for run in re.finditer(RUN, text):
            words, is_inside = run[0].split(), is_inside_sentence(text, run.start())
            if re.match(r"-(?:19|20)\d\d\b", text[run.end() :]):  # an exercise, such as "Rubezh-2004"
                yield from [(run[0], (sort, run[0]))] if len(words) > 1 or is_rare(run[0]) else ()
            has_surname = len(words) > 1 and is_rare(words[1]) and words[1] not in declared
            is_sure = is_inside or is_name or has_surname or (len(words) == 1 and text.startswith("'s", run.end()))
            rare = [word for word in words[0 if is_sure else 1 :] if is_rare(word)]
            yield from ((word, (sort, word)) for word in rare)
            pairs = (" ".join(pair) for pair in pairwise(words) if pair[0] in PREFIXES and pair[1] in rare)
            yield from ((pair, (sort, pair)) for pair in pairs)
            is_person = len(rare) == len(words)  # each part keeps its own number, so a surname alone is recognised
            is_phrase = len(words) > 1 and (is_inside or (is_name and not rare and words[0] != "The"))
            if is_phrase and declared.isdisjoint(words) and not GENERIC.issuperset(map(str.lower, words)) and not is_person:
                yield run[0], (sort, run[0])
