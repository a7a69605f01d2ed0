"""Tell a map's own `id`, `name`, `owner` and `within` from the columns that other programs write under those names.

A value is foreign if a scenario cannot use it and its feature names a state anyway. Otherwise it stays, and is reported as the
author's mistake.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from sim.scenario.errors import quote
from sim.scenario.reader.document import IDENTIFIER, as_mapping
from sim.scenario.reader.geojson import Doubts, Properties, feature_of, id_of, is_published, lands_in
from sim.scenario.reader.languages import is_by_language


@dataclass(frozen=True)
class ColumnFilter:
    """Removes foreign values from the features of a map. It is hashable, because it keys the cache of parsed maps."""

    states: tuple[tuple[str, tuple[str, ...]], ...]
    """The id and the names of each state of the scenario."""
    lands: frozenset[str]
    """The ids of the other countries that the scenario declares."""

    @classmethod
    def of(cls, layers: Iterable[Mapping[str, Any]]) -> "ColumnFilter":
        """Return the filter for a scenario, given the unvalidated data of its parents and then its own."""
        states: dict[str, tuple[str, ...]] = {}
        lands: set[str] = set()
        for data in layers:
            for id, state in as_mapping(data.get("states")).items():
                states[id] = names_of(state) or states.get(id, ())
            lands.update(*(as_mapping(as_mapping(data.get("map")).get(key)) for key in ("lands", "shown_as")))
        return cls(tuple(states.items()), frozenset(lands))

    def __call__(self, features: list[Properties]) -> tuple[list[Properties], Doubts]:
        """Return the features' properties without foreign values, and a warning for each column that may be the author's."""
        if not any(feature.keys() & {"owner", "within"} or not _is_name(feature.get("name", "")) for feature in features):
            return features, []
        from sim.scenario.geography.atlas import shipped_atlas  # deferred: imports NumPy

        atlas = shipped_atlas()
        pieces = {*atlas.pieces, *atlas.owners}
        countries = pieces | dict(self.states).keys() | self.lands
        owners = countries | set(filter(None, map(id_of, features)))
        spellings = {name.casefold() for name in (*owners, *atlas.names)}
        unusable = [_unusable_keys(feature, pieces, owners, spellings) for feature in features]
        if not any(unusable) and not any(map(_is_numbered, features)):
            return features, []
        return self._clean(features, unusable, countries, spellings)

    def _clean(
        self, features: list[Properties], unusable: list[set[str]], countries: set[str], spellings: set[str]
    ) -> tuple[list[Properties], Doubts]:
        """Remove those of each feature's `unusable` keys that are foreign. `spellings` are the folded ids and names of lands."""
        from sim.scenario.geography.feature_matching import StateMatcher  # deferred: slow to load

        matcher = StateMatcher(dict(self.states))
        matched = [matcher.state_of(feature_of(feature)) for feature in features]
        foreign = {key for keys, state in zip(unusable, matched, strict=True) if state for key in keys}
        if "owner" not in foreign:  # an unknown id is then a new country, which is only shown
            unusable = [
                keys - {"owner"} if _is_id(its.get("owner")) else keys for its, keys in zip(features, unusable, strict=True)
            ]
        usable = list(map(_without, features, unusable))
        is_whole_map = is_published(usable)  # where most features stand for no state
        cleaned: list[Properties] = []
        doubts: dict[str, tuple[int, str, str]] = {}
        for index, (feature, keys, rest) in enumerate(zip(features, unusable, usable, strict=True)):
            state = next((id for id in (id_of(rest), rest.get("owner"), matched[index]) if id in countries), None)
            ignored = keys if state else keys & foreign if is_whole_map else set()
            if is_whole_map and not rest.keys() & {"owner", "within"}:
                ignored = ignored - {"name"}  # it is only matched, in whatever form it has
            for key in sorted(ignored - {"name"}):
                if state and _resembles_an_id(feature[key], spellings):
                    doubts.setdefault(key, (index, *_doubt(key, feature[key])))
            own = _without(feature, ignored)
            cleaned.append(own | {"id": state} if state and _is_numbered(own) else own)
        return cleaned, list(doubts.values())


def names_of(state: object) -> tuple[str, ...]:
    """Return the names of an unvalidated state in all of its languages."""
    name = as_mapping(state).get("name")
    return tuple(text for text in (name, *as_mapping(name).values()) if isinstance(text, str))


def _unusable_keys(feature: Properties, pieces: set[str], owners: set[str], spellings: set[str]) -> set[str]:
    """Return the keys whose values have the wrong type or name nothing. A list that names any land is the author's."""
    within, owner = lands_in(feature.get("within")), feature.get("owner")
    is_by_name = isinstance(feature.get("within"), list) and any(str(land).casefold() in spellings for land in feature["within"])
    is_usable = {
        "name": _is_name(feature.get("name")),
        "owner": isinstance(owner, str) and owner in owners,
        "within": isinstance(within, list) and (not within or is_by_name or not pieces.isdisjoint(map(str, within))),
    }
    return {key for key in is_usable if key in feature and not is_usable[key]}


def _is_numbered(feature: Properties) -> bool:
    """Return whether a drawn feature has something else than an id under `id`, such as the number of its row."""
    return {"id", "within"} <= feature.keys() and id_of(feature) is None


def _is_id(value: object) -> bool:
    return isinstance(value, str) and IDENTIFIER.fullmatch(value) is not None


def _is_name(value: object) -> bool:
    return isinstance(value, str) or is_by_language(value)


def _without(feature: Properties, keys: set[str]) -> Properties:
    return {key: value for key, value in feature.items() if key not in keys}


def _resembles_an_id(value: object, spellings: set[str]) -> bool:
    """Return whether a value may be a mistyped id: it is in capitals, or is a country's name or its id in small letters."""
    texts = [text for text in (value if isinstance(value, list) else [value]) if isinstance(text, str)]
    return any(text.casefold() in spellings or (text.isupper() and _is_id(text)) for text in texts)


def _doubt(key: str, value: object) -> tuple[str, str]:
    shown = ", ".join(map(quote, value if isinstance(value, list) else [value]))
    message = f"`{key}` is ignored here, because {shown} is not the id of a country or piece of the map"
    return message, "write an id such as DEU; if another program made this column, rename or delete it"
