"""Replace the names and years that a seat reads, because a language model may remember what happened next.

Masking hides words, not situations: months, numbers and the story of a card stay, and can still identify a famous crisis.
"""

import re
from collections.abc import Iterable, Mapping
from datetime import date
from random import Random
from typing import Any

from sim.game.session import Game
from sim.scenario.models.schema import Scenario
from sim.seats.proper_names import CAPITALISED, RUN, WORD, ProperNames, is_inside_sentence, proper_names
from sim.utils.language.translation import ENGLISH

FIRST_YEAR = 100
"""The number of the year in which a masked game begins. Earlier years stay positive."""
LABELS = {
    "state": "State-{}", "state code": "S{}", "people": "State-{} people", "capital": "Capital-{}",
    "organisation": "Organisation-{}", "organisation code": "O{}", "place": "Place-{}", "name": "Name-{}",
}  # fmt: skip
"""How each sort of name is written. A state, its code, its people and its capital share a number."""
SERIES = {"state code": "state", "people": "state", "capital": "state", "organisation code": "organisation"}

_COUNTED = "men|troops|soldiers|dead|enemy|more|fewer|million|people|points|days|km"
_YEAR = rf"(?<![\d.])(?<!\d,)(?:19|20)\d\d(?![\d%]|[.,]\d| (?:{_COUNTED})\b)"
_IDENTIFIER = r"(?<=\[)[\w-]+(?=\])|\b[A-Za-z][\w-]*(?::[\w.+-]*\w)+|\b[A-Za-z]\w*_\w+"
_MASKED = r"\b(?:(?:State|Capital|Organisation|Place|Name)-|[SOY])\d+\b"

_KEPT_SCENARIOS = 4
_names: list[tuple[Scenario, ProperNames, re.Pattern[str]]] = []


def _names_of(scenario: Scenario) -> tuple[ProperNames, re.Pattern[str]]:
    """Return a scenario's names and the pattern that finds what to mask. Scenarios cannot be hashed, hence the list."""
    for known, names, pattern in _names:
        if known is scenario:
            return names, pattern
    names = proper_names(scenario)
    unusual = sorted((name for name in names.known if not re.fullmatch(RUN, name)), key=len, reverse=True)
    whole = "|".join(map(re.escape, unusual)) or "(?!)"
    # A run stops before a name that has lower-case words in it, such as "Union State of Russia and Belarus".
    run = rf"\b{CAPITALISED}(?: (?!(?:{whole})\b){CAPITALISED})*\b"
    pattern = re.compile(rf"(?P<id>{_IDENTIFIER})|{_MASKED}|(?P<year>{_YEAR})|(?P<whole>\b(?:{whole})\b)|(?P<run>{run})")
    _names[:] = [(scenario, names, pattern), *_names[: _KEPT_SCENARIOS - 1]]
    return names, pattern


def require_maskable(language: str) -> None:
    """Raise ValueError unless the language is English. Elsewhere names inflect, and some of their forms would be missed."""
    if language != ENGLISH:
        raise ValueError(f"names can be masked only in English, not in {language!r}: choose English or real names")


class Mask:
    """The replacements of one game: Kazakhstan becomes `State-7`, KAZ `S7`, Astana `Capital-7` and its first year `Y100`.

    The numbers are shuffled by the game's seed, so they are the same throughout a game and differ between games. Only English
    is masked.
    """

    def __init__(self, game: Game) -> None:
        """Draw the numbers for a game's states, organisations, places, other names and cards."""
        self._names, self._pattern = _names_of(game.scenario)
        self._year = date.fromordinal(game.first_day).year
        dice = Random(f"mask {game.setup.seed}")
        series: dict[str, set[str]] = {"card": set(game.scenario.cards), "name": set()}
        for sort, id in self._names.known.values():
            series.setdefault(SERIES.get(sort, sort), set()).add(id)
        self._numbers = {sort: _shuffled(ids, dice) for sort, ids in sorted(series.items())}
        ordinary = self._names.ordinary
        self._in_ids = {name.lower(): name for name in self._names.known if name.lower() not in ordinary}
        self._parts: dict[str, str] = {}
        self._originals: dict[str, str] = {}
        for part in (*game.names.states, *game.names.organisations, *game.scenario.cards):
            self._part(part)

    def text(self, text: str) -> str:
        """Mask a text, including the move ids in it."""
        return self._pattern.sub(self._replacement, text)

    def data(self, data: Any) -> Any:
        """Mask the strings in JSON data, such as a question's facts. Of the keys, only ids of states and organisations change."""
        if isinstance(data, str):
            return self.move_id(data) if re.fullmatch(r"[a-z][\w:.+-]*", data) else self.text(data)
        if isinstance(data, Mapping):
            return {self._label(key) if key in self._names.known else key: self.data(value) for key, value in data.items()}
        return [self.data(value) for value in data] if isinstance(data, list | tuple) else data

    def move_id(self, id: str) -> str:
        """Mask the id of a move, card, state or organisation. Different ids stay different."""
        card, *rest = id.split(":")
        return ":".join([self._part(card), *(self._part(part, is_first=False) for part in rest)])

    def unmask(self, id: str) -> str | None:
        """Return the id that `move_id` masks as this one, or None if it has a real name in it and so belongs to no move."""
        original = ":".join(self._originals.get(part, part) for part in id.split(":"))
        return original if self.move_id(original) == id else None

    def _part(self, part: str, is_first: bool = True) -> str:
        """Mask one part of an id. Cards are numbered, because their ids retell their titles."""
        if is_first and part in self._numbers["card"]:
            masked = f"card-{self._numbers['card'][part]}"
            self._originals[masked] = part
            return masked
        if part not in self._parts:
            if part in self._names.known:
                masked = self._label(part).replace(" ", "-")
            elif re.fullmatch(r"[\d.e+-]*", part):
                masked = part
            else:
                masked = WORD.sub(lambda word: self._word_of_id(word[0]), part)
                masked = re.sub(_YEAR, lambda year: self._masked_year(year[0]), masked)
            while self._originals.setdefault(masked, part) != part and masked != part:
                masked += "b"
            self._parts[part] = masked
        return self._parts[part]

    def _word_of_id(self, word: str) -> str:
        name = word if word in self._names.known else self._in_ids.get(word)
        return word if name is None else self._label(name).replace(" ", "-")

    def _label(self, name: str) -> str:
        """Return the replacement of a name. One that the scenario does not contain gets the next free number."""
        sort, id = self._names.known.get(name, ("name", name))
        numbers = self._numbers[SERIES.get(sort, sort)]
        return LABELS[sort].format(numbers.setdefault(id, len(numbers) + 1))

    def _masked_year(self, year: str) -> str:
        return f"Y{int(year) - self._year + FIRST_YEAR}"

    def _replacement(self, found: re.Match[str]) -> str:
        match found.lastgroup:
            case "id":
                return self.move_id(found[0])
            case "year":
                return self._masked_year(found[0])
            case "whole":
                return self._label(found[0])
            case "run":
                return self._run(found[0].split(" "), is_inside_sentence(found.string, found.start()))
        return found[0]

    def _run(self, words: list[str], is_inside: bool) -> str:
        """Mask capitalised words, the longest names first. An unknown word is masked unless it may just begin a sentence."""
        known, masked, start = self._names.known, [], 0
        while start < len(words):
            end = next((end for end in range(len(words), start, -1) if " ".join(words[start:end]) in known), start + 1)
            name = " ".join(words[start:end])
            is_rare = not all(part.lower() in self._names.ordinary for part in name.split("-"))
            is_placed = is_inside or start > 0
            if name in known or (is_rare and (is_placed or name.isupper())) or (is_placed and name in self._names.ambiguous):
                masked.append(self._label(name))
            else:
                masked.append(WORD.sub(lambda word: self._label(word[0]) if word[0] in known else word[0], name))
            start = end
        return " ".join(masked)


def _shuffled(ids: Iterable[str], dice: Random) -> dict[str, int]:
    """Number some ids from 1 in a random order."""
    order = sorted(ids)
    dice.shuffle(order)
    return {id: number for number, id in enumerate(order, 1)}
